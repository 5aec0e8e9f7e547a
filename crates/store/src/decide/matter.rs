//! Matters: the spine.

use crate::kept::{self, Field, Kept, fixed, open};
use crate::{FromRow, Reader, Result, Tx, args, sql, wait};
use civic::decide::code::PublicNumber;
use civic::decide::matter::{Category, Matter, PlanState};
use civic::decide::picture::Picture;
use civic::decide::resolution::Resolution;
use civic::id::{FileId, MatterId, PlaceId};
use civic::people::place::{Level, Place, village_of};
use civic::point::Point;
use civic::stage::{Stage, StageState, Stages};
use civic::time::{Day, Timestamp};
use civic::token::{self, Token};
use uuid::Uuid;

pub(crate) fn stages(row: &mut Reader<'_>) -> Result<Stages> {
    Ok(Stages { build: row.token()?, manage: row.token()?, evaluate: row.token()?, share: row.token()? })
}

/// Reads the columns `lon` and `lat`.
pub(crate) fn point(row: &mut Reader<'_>) -> Result<Option<Point>> {
    let (lon, lat): (Option<i64>, Option<i64>) = (row.get()?, row.get()?);
    Ok(lon.zip(lat).map(|(lon, lat)| Point { lon, lat }))
}

fn picture(row: &mut Reader<'_>) -> Result<Option<Picture>> {
    let (file, on): (Option<FileId>, Option<Day>) = (row.get()?, row.get()?);
    Ok(file.zip(on).map(|(file, on)| Picture { file, on, need: None }))
}

impl FromRow for Matter {
    const TABLE: &'static str = "matter";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        let (id, place, title) = (row.get()?, row.get()?, row.get()?);
        let number: Option<String> = row.get()?;
        let number = number.map(|n| PublicNumber::parse(&n).map_err(|_| row.corrupt())).transpose()?;
        let categories: String = row.get()?;
        let categories = token::split(&categories).ok_or_else(|| row.corrupt())?;
        Ok(Self {
            id,
            place,
            title,
            number,
            categories,
            kind: row.token()?,
            plan: row.token()?,
            stages: Stages { build: row.token()?, manage: row.token()?, evaluate: row.token()?, share: row.token()? },
            merged_into: row.get()?,
            created: row.get()?,
            point: point(row)?,
            before: {
                let (before, need) = (picture(row)?, row.get()?);
                before.map(|before| Picture { need, ..before })
            },
            after: picture(row)?,
            version: row.get()?,
        })
    }
}

impl Kept for Matter {
    type Id = MatterId;
    const FIELDS: &[Field<Self>] = &[
        fixed("id", |one| one.id.into()),
        open("place_id", |one| one.place.into()),
        open("title", |one| one.title.as_deref().into()),
        open("number", |one| one.number.as_ref().map(ToString::to_string).into()),
        open("categories", |one| token::join(&one.categories).into()),
        open("kind", |one| one.kind.as_str().into()),
        open("plan", |one| one.plan.as_str().into()),
        open("build", |one| one.stages.build.as_str().into()),
        open("manage", |one| one.stages.manage.as_str().into()),
        open("evaluate", |one| one.stages.evaluate.as_str().into()),
        open("share", |one| one.stages.share.as_str().into()),
        open("merged_into", |one| one.merged_into.into()),
        fixed("created_on", |one| one.created.into()),
        open("lon", |one| one.point.map(|point| point.lon).into()),
        open("lat", |one| one.point.map(|point| point.lat).into()),
        open("before_photo_id", |one| one.before.map(|picture| picture.file).into()),
        open("before_on", |one| one.before.map(|picture| picture.on).into()),
        open("before_need_id", |one| one.before.and_then(|picture| picture.need).into()),
        open("after_photo_id", |one| one.after.map(|picture| picture.file).into()),
        open("after_on", |one| one.after.map(|picture| picture.on).into()),
        fixed("version", |one| one.version.into()),
    ];
    const BESIDE: &[&str] = &["township_id", "village_id", "moved_at"];
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);
    const MISPLACED: Option<&str> = kept::misplaced::<Self>();

    fn put(&self, tx: &mut Tx<'_>, now: Timestamp) -> Result<()> {
        let (township, village) = levels(tx, self.place)?;
        kept::insert(tx, self, args![township, village, now])?;
        if let Some(now) = counted(self) {
            count(tx, self, now, 1)?;
        }
        Ok(())
    }

    fn change(&self, tx: &mut Tx<'_>, now: Timestamp) -> Result<()> {
        // The place changes only during sorting, within one village. So the levels stay, and no count holds the old place.
        let old = tx.get(self.id)?;
        let (before, after) = (counted(&old), counted(self));
        kept::update(tx, self)?;
        super::need_count::follow_matter(tx, &old, self)?;
        moved(tx, self.id, now)?;
        if before != after {
            for (states, more) in [(before, -1), (after, 1)] {
                if let Some(states) = states {
                    count(tx, self, states, more)?;
                }
            }
        }
        Ok(())
    }

    fn touch(&self, tx: &mut Tx<'_>) -> Result<()> {
        if let Some(survivor) = self.merged_into {
            super::promise::waits::touch_raisers(tx, survivor)?;
            crate::effect::touch_matter(tx, survivor)?;
        }
        if self.plan < PlanState::Topic {
            return Ok(());
        }
        wait::again_all::<Resolution>(
            tx,
            sql!("SELECT id FROM resolution WHERE county_id = $1 AND matter_id = $2 LIMIT 10000"),
            self.id,
        )
    }
}

/// The township and the village of a place (itself, when it is one).
pub fn levels(tx: &mut Tx<'_>, place: PlaceId) -> Result<(Option<PlaceId>, Option<PlaceId>)> {
    tx.one(sql!("SELECT township_id, village_id FROM place WHERE county_id = $1 AND id = $2"), args![place])
}

/// The matter that goes on with what belongs to one: itself, or the one that it was merged into.
pub fn living(tx: &mut Tx<'_>, id: MatterId) -> Result<Matter> {
    let own = tx.get(id)?;
    if own.merged_into.is_some() { tx.get(own.living()) } else { Ok(own) }
}

/// A matter by its public number.
pub fn by_number(tx: &mut Tx<'_>, number: &PublicNumber) -> Result<Matter> {
    tx.one(sql!(Matter, "SELECT {} FROM matter WHERE county_id = $1 AND number = $2"), args![number.to_string()])
}

/// The matters that were merged into one.
pub fn under(tx: &mut Tx<'_>, survivor: MatterId) -> Result<Vec<Matter>> {
    tx.all(
        sql!(
            Matter,
            "SELECT {} FROM matter WHERE county_id = $1 AND merged_into = $2 ORDER BY created_on, id LIMIT 1000"
        ),
        args![survivor],
    )
}

/// Where a list of matters looks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Within {
    /// The whole county.
    County,
    /// A township and what is under it.
    Township(PlaceId),
    /// A village and its hamlets.
    Village(PlaceId),
    /// A hamlet, and what concerns its whole village.
    Near(PlaceId, PlaceId),
}

impl Within {
    /// What a list of a place shows, from the place and those above it, innermost first.
    pub fn of(line: &[Place]) -> Self {
        let village = village_of(line).map(|p| p.id);
        match (line.first().map(|p| (p.kind.level(), p.id)), village) {
            (Some((Level::Hamlet, id)), Some(village)) => Self::Near(id, village),
            (Some((Level::Village, id)), _) => Self::Village(id),
            (Some((Level::Township, id)), _) => Self::Township(id),
            _ => Self::County,
        }
    }
}

/// The places of a list as bounds of a statement. A village and what lies in it is one index, the township and the county another.
pub(super) enum Bounds {
    /// The village, whether all of it is asked for, and else the hamlet.
    Near(Uuid, bool, Uuid),
    /// Whether the whole county is asked for, and else the township.
    Wide(bool, Uuid),
}

impl Bounds {
    pub(super) fn of(within: Within) -> Self {
        match within {
            Within::County => Self::Wide(true, Uuid::nil()),
            Within::Township(township) => Self::Wide(false, township.uuid()),
            Within::Village(village) => Self::Near(village.uuid(), true, village.uuid()),
            Within::Near(hamlet, village) => Self::Near(village.uuid(), false, hamlet.uuid()),
        }
    }
}

/// One line of a list of public matters.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ListedMatter {
    pub matter: Matter,
    /// When something last happened to it.
    pub moved_at: Timestamp,
    pub place_name: String,
}

impl FromRow for ListedMatter {
    const TABLE: &'static str = "matter";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        let matter = Matter::from_row(row)?;
        Ok(Self { matter, moved_at: row.get()?, place_name: row.get()? })
    }
}

/// How far the matters of a list are.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Far<'a> {
    /// Wherever they are.
    Anywhere,
    /// In one of these states of the first stage.
    Plans(&'a [PlanState]),
    /// Come to this stage, at work or done.
    In(Stage),
    /// At work in any stage after the first.
    AtWork,
}

impl Far<'_> {
    /// Its states as one text with marks around each, so that one statement does whatever is asked; nothing takes all.
    pub(super) fn words(self) -> String {
        let at = |stage: &Stage, states: &[StageState]| -> String {
            states.iter().map(|state| format!("{}.{},", stage.as_str(), state.as_str())).collect()
        };
        let words: String = match self {
            Self::Anywhere | Self::In(Stage::Decide) => String::new(),
            Self::Plans(plans) => plans.iter().map(|plan| format!("{},", plan.as_str())).collect(),
            Self::In(stage) => at(&stage, &[StageState::Open, StageState::Done]),
            Self::AtWork => Stage::GATED.iter().map(|stage| at(stage, &[StageState::Open])).collect(),
        };
        format!(",{words}")
    }
}

/// Public matters that still stand for themselves, the one that moved last first, after the line `after`. `category` filters by
/// what they are about.
pub fn list(
    tx: &mut Tx<'_>,
    within: Within,
    far: Far<'_>,
    category: Option<Category>,
    after: Option<(Timestamp, MatterId)>,
    rows_max: u32,
) -> Result<Vec<ListedMatter>> {
    let (at, id) = match after {
        Some((at, alias)) if alias.is_alias() => (at.millis(), behind(tx, at, alias.uuid())?),
        Some((at, id)) => (at.millis(), id.uuid()),
        None => (i64::MAX, Uuid::max()),
    };
    // Where fewer are so far than are asked for, the way through all the others ends with the last of them.
    let rows_max = match far {
        Far::Anywhere => rows_max,
        _ => u32::try_from(counts(tx, within)?.of(far)).map_or(rows_max, |n| rows_max.min(n)),
    };
    if rows_max == 0 {
        return Ok(Vec::new());
    }
    let states = far.words();
    let any = states == ",";
    let category = category.map(Token::as_str);
    if let Some(rows) = super::matter_few::list(tx, within, far, category, (at, id), rows_max)? {
        return Ok(rows);
    }
    match within {
        Within::County if let Far::Plans([plan]) = far => tx.all(
            sql!(Matter, "SELECT {m}, m.moved_at, p.name FROM matter m JOIN place p ON p.county_id = m.county_id AND p.id = m.place_id
                 WHERE m.county_id = $1 AND m.plan = $4 AND m.number IS NOT NULL AND m.merged_into IS NULL
                   AND (m.moved_at, m.id) < ($2, $3)
                   AND (CAST($6 AS TEXT) IS NULL OR ',' || m.categories || ',' LIKE '%,' || $6 || ',%')
                 ORDER BY m.moved_at DESC, m.id DESC LIMIT $5"
            ),
            args![at, id, plan.as_str(), rows_max, category],
        ),
        Within::County => tx.all(
            sql!(Matter, "SELECT {m}, m.moved_at, p.name FROM matter m JOIN place p ON p.county_id = m.county_id AND p.id = m.place_id
                 WHERE m.county_id = $1 AND m.number IS NOT NULL AND m.merged_into IS NULL AND (m.moved_at, m.id) < ($2, $3)
                   AND ($4 OR CAST($5 AS TEXT) LIKE '%,' || m.plan || ',%'
                     OR CAST($5 AS TEXT) LIKE '%,build.' || m.build || ',%'
                     OR CAST($5 AS TEXT) LIKE '%,manage.' || m.manage || ',%'
                     OR CAST($5 AS TEXT) LIKE '%,evaluate.' || m.evaluate || ',%'
                     OR CAST($5 AS TEXT) LIKE '%,share.' || m.share || ',%')
                   AND (CAST($7 AS TEXT) IS NULL OR ',' || m.categories || ',' LIKE '%,' || $7 || ',%')
                 ORDER BY m.moved_at DESC, m.id DESC LIMIT $6"
            ),
            args![at, id, any, states, rows_max, category],
        ),
        Within::Township(place) => tx.all(
            sql!(Matter, "SELECT {m}, m.moved_at, p.name FROM matter m JOIN place p ON p.county_id = m.county_id AND p.id = m.place_id
                 WHERE m.county_id = $1 AND m.township_id = $8 AND m.number IS NOT NULL AND m.merged_into IS NULL
                   AND (m.moved_at, m.id) < ($2, $3)
                   AND ($4 OR CAST($5 AS TEXT) LIKE '%,' || m.plan || ',%'
                     OR CAST($5 AS TEXT) LIKE '%,build.' || m.build || ',%'
                     OR CAST($5 AS TEXT) LIKE '%,manage.' || m.manage || ',%'
                     OR CAST($5 AS TEXT) LIKE '%,evaluate.' || m.evaluate || ',%'
                     OR CAST($5 AS TEXT) LIKE '%,share.' || m.share || ',%')
                   AND (CAST($7 AS TEXT) IS NULL OR ',' || m.categories || ',' LIKE '%,' || $7 || ',%')
                 ORDER BY m.moved_at DESC, m.id DESC LIMIT $6"
            ),
            args![at, id, any, states, rows_max, category, place],
        ),
        Within::Village(place) => tx.all(
            sql!(Matter, "SELECT {m}, m.moved_at, p.name FROM matter m JOIN place p ON p.county_id = m.county_id AND p.id = m.place_id
                 WHERE m.county_id = $1 AND m.village_id = $8 AND m.number IS NOT NULL AND m.merged_into IS NULL
                   AND (m.moved_at, m.id) < ($2, $3)
                   AND ($4 OR CAST($5 AS TEXT) LIKE '%,' || m.plan || ',%'
                     OR CAST($5 AS TEXT) LIKE '%,build.' || m.build || ',%'
                     OR CAST($5 AS TEXT) LIKE '%,manage.' || m.manage || ',%'
                     OR CAST($5 AS TEXT) LIKE '%,evaluate.' || m.evaluate || ',%'
                     OR CAST($5 AS TEXT) LIKE '%,share.' || m.share || ',%')
                   AND (CAST($7 AS TEXT) IS NULL OR ',' || m.categories || ',' LIKE '%,' || $7 || ',%')
                 ORDER BY m.moved_at DESC, m.id DESC LIMIT $6"
            ),
            args![at, id, any, states, rows_max, category, place],
        ),
        Within::Near(hamlet, village) => tx.all(
            sql!(Matter, "SELECT {m}, m.moved_at, p.name FROM matter m JOIN place p ON p.county_id = m.county_id AND p.id = m.place_id
                 WHERE m.county_id = $1 AND m.place_id IN ($8, $9) AND m.number IS NOT NULL AND m.merged_into IS NULL
                   AND (m.moved_at, m.id) < ($2, $3)
                   AND ($4 OR CAST($5 AS TEXT) LIKE '%,' || m.plan || ',%'
                     OR CAST($5 AS TEXT) LIKE '%,build.' || m.build || ',%'
                     OR CAST($5 AS TEXT) LIKE '%,manage.' || m.manage || ',%'
                     OR CAST($5 AS TEXT) LIKE '%,evaluate.' || m.evaluate || ',%'
                     OR CAST($5 AS TEXT) LIKE '%,share.' || m.share || ',%')
                   AND (CAST($7 AS TEXT) IS NULL OR ',' || m.categories || ',' LIKE '%,' || $7 || ',%')
                 ORDER BY m.moved_at DESC, m.id DESC LIMIT $6"
            ),
            args![at, id, any, states, rows_max, category, hamlet, village],
        ),
    }
}

/// The id behind the alias in a link to the next page. If that matter has moved since, the page begins with all matters of that moment.
fn behind(tx: &mut Tx<'_>, moved_at: Timestamp, alias: Uuid) -> Result<Uuid> {
    let ids: Vec<(MatterId,)> = tx.all(
        sql!("SELECT id FROM matter WHERE county_id = $1 AND number IS NOT NULL AND moved_at = $2 ORDER BY id LIMIT 100000"),
        args![moved_at],
    )?;
    Ok(ids.into_iter().find(|(id,)| id.alias() == alias).map_or(Uuid::max(), |(id,)| id.uuid()))
}

/// As [`moved`], for an act of a resident: an objection, a fault report, a pledge. Feeds and the API publish this time, so it is only the day.
pub fn moved_by_resident(tx: &mut Tx<'_>, id: MatterId, now: Timestamp) -> Result<()> {
    let in_attic: Option<(bool,)> = tx.optional(
        sql!("UPDATE matter SET moved_at = $3 WHERE county_id = $1 AND id = $2 AND moved_at < $3 RETURNING in_attic"),
        args![id, now.whole_day()],
    )?;
    if in_attic == Some((true,)) { crate::attic::bring_back(tx, id) } else { Ok(()) }
}

/// Notes that something happened to a matter that did not change its own row (a meeting over it, an answer).
pub fn moved(tx: &mut Tx<'_>, id: MatterId, now: Timestamp) -> Result<()> {
    let (in_attic,): (bool,) = tx.one(
        sql!("UPDATE matter SET moved_at = $3 WHERE county_id = $1 AND id = $2 RETURNING in_attic"),
        args![id, now],
    )?;
    if in_attic { crate::attic::bring_back(tx, id) } else { Ok(()) }
}

/// How many public matters are how far: their state in the first stage and in those after it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Counts(Vec<(PlanState, Stages, i64)>);

impl Counts {
    /// How many of them are so far.
    pub fn of(&self, far: Far<'_>) -> i64 {
        let fits = |(plan, stages, _): &&(PlanState, Stages, i64)| match far {
            Far::Anywhere | Far::In(Stage::Decide) => true,
            Far::Plans(plans) => plans.contains(plan),
            Far::In(stage) => matches!(stages.get(stage), StageState::Open | StageState::Done),
            Far::AtWork => Stage::GATED.iter().any(|stage| stages.get(*stage) == StageState::Open),
        };
        self.0.iter().filter(fits).map(|(.., n)| n).sum()
    }

    /// How many are at work in a stage after the first.
    pub fn at_work(&self, stage: Stage) -> i64 {
        self.0.iter().filter(|(_, stages, _)| stages.get(stage) == StageState::Open).map(|(.., n)| n).sum()
    }
}

/// How many public matters stand in which states within a county, a township, a village or near a hamlet. They are kept counted: a
/// county of twenty thousand matters answers as soon as a village.
pub fn counts(tx: &mut Tx<'_>, within: Within) -> Result<Counts> {
    struct Row(PlanState, Stages, i64);
    impl FromRow for Row {
        const TABLE: &'static str = "matter_count";
        fn from_row(row: &mut Reader<'_>) -> Result<Self> {
            Ok(Self(row.token()?, stages(row)?, row.get()?))
        }
    }
    let (whole, one, other) = match within {
        Within::County => (true, tx.county().uuid(), tx.county().uuid()),
        Within::Township(place) | Within::Village(place) => (true, place.uuid(), place.uuid()),
        Within::Near(hamlet, village) => (false, hamlet.uuid(), village.uuid()),
    };
    let rows: Vec<Row> = tx.all(
        sql!(
            "SELECT plan, build, manage, evaluate, share, CAST(SUM(n) AS BIGINT) FROM matter_count
             WHERE county_id = $1 AND within_id IN ($2, $3) AND whole = $4 AND n > 0
             GROUP BY plan, build, manage, evaluate, share ORDER BY plan, build, manage, evaluate, share LIMIT 1000"
        ),
        args![one, other, whole],
    )?;
    Ok(Counts(rows.into_iter().map(|row| (row.0, row.1, row.2)).collect()))
}

/// In which states a matter is counted; one that no list shows is not.
fn counted(matter: &Matter) -> Option<(PlanState, Stages)> {
    (matter.number.is_some() && matter.merged_into.is_none()).then_some((matter.plan, matter.stages))
}

/// Counts one more or one less of these states in the place of a matter and in all above it.
fn count(tx: &mut Tx<'_>, matter: &Matter, (plan, stages): (PlanState, Stages), more: i64) -> Result<()> {
    let (township, village) = levels(tx, matter.place)?;
    let above = [Some(tx.county().uuid()), township.map(|id| id.uuid()), village.map(|id| id.uuid())];
    let above = above.into_iter().flatten().map(|within| (within, true));
    for (within, whole) in above.chain([(matter.place.uuid(), false)]) {
        tx.run(
            sql!(
                "INSERT INTO matter_count (county_id, within_id, whole, plan, build, manage, evaluate, share, n)
                 VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9)
                 ON CONFLICT (county_id, within_id, whole, plan, build, manage, evaluate, share)
                 DO UPDATE SET n = matter_count.n + excluded.n"
            ),
            args![
                within,
                whole,
                plan.as_str(),
                stages.build.as_str(),
                stages.manage.as_str(),
                stages.evaluate.as_str(),
                stages.share.as_str(),
                more
            ],
        )?;
    }
    Ok(())
}
