//! Postings.

use super::convocation::{rule, rule_or_none};
use super::matter::{Bounds, Within};
use crate::kept::{self, Field, Kept, fixed, open};
use crate::{FromRow, Reader, Result, Tx, args, sql, wait};
use civic::decide::posting::Posting;
use civic::id::{MatterId, PostingId, ResolutionId};
use civic::time::{Day, Timestamp};
use civic::token::Token;
use uuid::Uuid;

impl FromRow for Posting {
    const TABLE: &'static str = "posting";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        Ok(Self {
            id: row.get()?,
            matter: row.get()?,
            place: row.get()?,
            resolution: row.get()?,
            posted_on: row.get()?,
            until: row.get()?,
            objections_until: row.get()?,
            text: row.get()?,
            hangs_at: row.get()?,
            state: row.token()?,
            taken_down_on: row.get()?,
            corrections: row.int()?,
            posting_rule: rule(row)?,
            objection_rule: rule_or_none(row)?,
            created_at: row.get()?,
            version: row.get()?,
        })
    }
}

impl Kept for Posting {
    type Id = PostingId;
    const FIELDS: &[Field<Self>] = &[
        fixed("id", |one| one.id.into()),
        fixed("matter_id", |one| one.matter.into()),
        fixed("place_id", |one| one.place.into()),
        fixed("resolution_id", |one| one.resolution.into()),
        fixed("posted_on", |one| one.posted_on.into()),
        open("until_on", |one| one.until.into()),
        open("objections_until_on", |one| one.objections_until.into()),
        open("text", |one| one.text.as_str().into()),
        fixed("hangs_at", |one| one.hangs_at.as_str().into()),
        open("state", |one| one.state.as_str().into()),
        open("taken_down_on", |one| one.taken_down_on.into()),
        open("corrections", |one| one.corrections.into()),
        open("posting_rule", |one| one.posting_rule.to_string().into()),
        open("objection_rule", |one| one.objection_rule.as_ref().map(ToString::to_string).into()),
        fixed("created_at", |one| one.created_at.into()),
        fixed("version", |one| one.version.into()),
    ];
    const BESIDE: &[&str] = kept::LEVELS;
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);
    const MISPLACED: Option<&str> = kept::misplaced::<Self>();

    /// A resolution that hangs out already is a clash.
    fn put(&self, tx: &mut Tx<'_>, _: Timestamp) -> Result<()> {
        kept::insert_at(tx, self, self.place)
    }

    fn touch(&self, tx: &mut Tx<'_>) -> Result<()> {
        wait::again(tx, self.resolution)
    }
}

/// The posting of a resolution, once it hangs.
pub fn of_resolution(tx: &mut Tx<'_>, resolution: ResolutionId) -> Result<Option<Posting>> {
    tx.optional(sql!(Posting, "SELECT {} FROM posting WHERE county_id = $1 AND resolution_id = $2"), args![resolution])
}

/// The postings in a matter and in those merged into it, oldest first.
pub fn of_matter(tx: &mut Tx<'_>, matter: MatterId) -> Result<Vec<Posting>> {
    tx.all(
        sql!(
            Posting,
            "SELECT {p} FROM posting p JOIN matter m ON m.county_id = p.county_id AND m.id = p.matter_id
             WHERE p.county_id = $1 AND (m.id = $2 OR m.merged_into = $2) ORDER BY p.posted_on, p.id LIMIT 100"
        ),
        args![matter],
    )
}

/// One line of a list of postings.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ListedPosting {
    pub posting: Posting,
    /// Its matter's title.
    pub title: Option<String>,
    /// Its matter's public number.
    pub number: Option<String>,
    pub place_name: String,
}

impl FromRow for ListedPosting {
    const TABLE: &'static str = "posting";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        let posting = Posting::from_row(row)?;
        Ok(Self { posting, title: row.get()?, number: row.get()?, place_name: row.get()? })
    }
}

/// Postings that still hang on `today`, the one that ends first at the head, after the line `after`.
pub fn hanging(
    tx: &mut Tx<'_>,
    within: Within,
    today: Day,
    after: Option<(Day, PostingId)>,
    rows_max: u32,
) -> Result<Vec<ListedPosting>> {
    let (until, id) = after.map_or((String::new(), Uuid::nil()), |(day, id)| (day.to_string(), id.uuid()));
    match Bounds::of(within) {
        Bounds::Near(village, whole, hamlet) => tx.all(
            sql!(Posting, "SELECT {p}, m.title, m.number, l.name
                 FROM posting p JOIN matter m ON m.county_id = p.county_id AND m.id = p.matter_id
                     JOIN place l ON l.county_id = p.county_id AND l.id = p.place_id
                 WHERE p.county_id = $1 AND p.village_id = $6 AND ($7 OR p.place_id IN ($6, $8))
                   AND p.until_on >= $2 AND (p.until_on, p.id) > ($3, $4)
                 ORDER BY p.until_on, p.id LIMIT $5"
            ),
            args![today, until, id, rows_max, village, whole, hamlet],
        ),
        Bounds::Wide(whole, township) => tx.all(
            sql!(Posting, "SELECT {p}, m.title, m.number, l.name
                 FROM posting p JOIN matter m ON m.county_id = p.county_id AND m.id = p.matter_id
                     JOIN place l ON l.county_id = p.county_id AND l.id = p.place_id
                 WHERE p.county_id = $1 AND ($6 OR p.township_id = $7) AND p.until_on >= $2 AND (p.until_on, p.id) > ($3, $4)
                 ORDER BY p.until_on, p.id LIMIT $5"
            ),
            args![today, until, id, rows_max, whole, township],
        ),
    }
}

/// Postings whose days are over on `today`, the one that ended last at the head, after the line `after`.
pub fn over(
    tx: &mut Tx<'_>,
    within: Within,
    today: Day,
    after: Option<(Day, PostingId)>,
    rows_max: u32,
) -> Result<Vec<ListedPosting>> {
    let (until, id) = after.map_or(("9999".to_owned(), Uuid::max()), |(day, id)| (day.to_string(), id.uuid()));
    match Bounds::of(within) {
        Bounds::Near(village, whole, hamlet) => tx.all(
            sql!(
                Posting,
                "SELECT {p}, m.title, m.number, l.name
                 FROM posting p JOIN matter m ON m.county_id = p.county_id AND m.id = p.matter_id
                     JOIN place l ON l.county_id = p.county_id AND l.id = p.place_id
                 WHERE p.county_id = $1 AND p.village_id = $6 AND ($7 OR p.place_id IN ($6, $8))
                   AND p.until_on < $2 AND (p.until_on, p.id) < ($3, $4)
                 ORDER BY p.until_on DESC, p.id DESC LIMIT $5"
            ),
            args![today, until, id, rows_max, village, whole, hamlet],
        ),
        Bounds::Wide(true, _) => tx.all(
            sql!(
                Posting,
                "SELECT {p}, m.title, m.number, l.name
                 FROM posting p JOIN matter m ON m.county_id = p.county_id AND m.id = p.matter_id
                     JOIN place l ON l.county_id = p.county_id AND l.id = p.place_id
                 WHERE p.county_id = $1 AND p.until_on < $2 AND (p.until_on, p.id) < ($3, $4)
                 ORDER BY p.until_on DESC, p.id DESC LIMIT $5"
            ),
            args![today, until, id, rows_max],
        ),
        Bounds::Wide(false, township) => tx.all(
            sql!(
                Posting,
                "SELECT {p}, m.title, m.number, l.name
                 FROM posting p JOIN matter m ON m.county_id = p.county_id AND m.id = p.matter_id
                     JOIN place l ON l.county_id = p.county_id AND l.id = p.place_id
                 WHERE p.county_id = $1 AND p.township_id = $6 AND p.until_on < $2 AND (p.until_on, p.id) < ($3, $4)
                 ORDER BY p.until_on DESC, p.id DESC LIMIT $5"
            ),
            args![today, until, id, rows_max, township],
        ),
    }
}

/// Matters that stand posted, with every resolution hung out, all postings over on `today` and every objection answered: what the daily step moves on to
/// *disclosed*. After the matter `after`, at most `rows_max`.
pub fn due_to_disclose(tx: &mut Tx<'_>, today: Day, after: Option<MatterId>, rows_max: u32) -> Result<Vec<MatterId>> {
    let rows: Vec<(MatterId,)> = tx.all(
        sql!(
            "SELECT m.id FROM matter m
             WHERE m.county_id = $1 AND m.plan = 'posted' AND m.id > $3
               AND EXISTS (SELECT 1 FROM resolution r WHERE r.county_id = $1 AND r.matter_id = m.id AND r.state <> 'void')
               AND NOT EXISTS (SELECT 1 FROM resolution r WHERE r.county_id = $1 AND r.matter_id = m.id AND r.state <> 'void'
                   AND NOT EXISTS (SELECT 1 FROM posting p WHERE p.county_id = $1 AND p.resolution_id = r.id))
               AND NOT EXISTS (SELECT 1 FROM posting p WHERE p.county_id = $1 AND p.matter_id = m.id AND p.until_on >= $2)
               AND NOT EXISTS (SELECT 1 FROM objection o WHERE o.county_id = $1 AND o.matter_id = m.id AND o.posting_id IS NOT NULL
                   AND o.state = 'waiting')
             ORDER BY m.id LIMIT $4"
        ),
        args![today, after.map_or(Uuid::nil(), |id| id.uuid()), rows_max],
    )?;
    Ok(rows.into_iter().map(|(id,)| id).collect())
}
