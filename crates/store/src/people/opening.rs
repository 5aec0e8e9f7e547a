//! Who opened what is kept of persons. A row says the post and a keyed digest of the account, never a name; whoever is concerned sees day
//! and post, auditors see numbers.

use crate::{Beside, FromRow, Reader, Result, Tx, args, sql};
use civic::id::ResidentId;
use civic::people::opening::Opened;
use civic::people::standing::Post;
use civic::persons::Holding;
use civic::time::Day;
use civic::token::Token;
use uuid::Uuid;

/// One opening.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Opening {
    /// The place, household, resident or need whose data it was.
    pub subject: Uuid,
    pub day: Day,
    pub kind: Opened,
    pub post: Post,
    /// The account, as a digest under the county's secret.
    pub actor: [u8; 32],
}

/// Notes an opening. The same once more on one day is counted in its row.
pub fn put(tx: &mut Tx<'_>, opening: &Opening) -> Result<()> {
    tx.run(
        sql!(
            "INSERT INTO opening (county_id, subject_id, day, kind, post, actor, times) VALUES ($1, $2, $3, $4, $5, $6, 1)
             ON CONFLICT (county_id, subject_id, day, kind, post, actor) DO UPDATE SET times = opening.times + 1"
        ),
        args![opening.subject, opening.day, opening.kind.as_str(), opening.post.as_str(), opening.actor],
    )?;
    Ok(())
}

/// What the person concerned sees of it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Seen {
    pub day: Day,
    pub kind: Opened,
    pub post: Post,
    /// How often on that day.
    pub times: i64,
}

impl FromRow for Seen {
    const TABLE: &'static str = "opening";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        Ok(Self { day: row.get()?, kind: row.token()?, post: row.token()?, times: row.get()? })
    }
}

/// The openings of a resident: of the person's own page, of the households and of the rolls of the places where the person stands or stood,
/// newest first, at most `rows_max`.
fn of_resident(tx: &mut Tx<'_>, resident: ResidentId, rows_max: u32) -> Result<Vec<Seen>> {
    tx.all(
        sql!(
            "SELECT o.day, o.kind, o.post, CAST(SUM(o.times) AS BIGINT) FROM opening o WHERE o.county_id = $1 AND o.subject_id IN (
                 SELECT r.id FROM resident r WHERE r.county_id = $1 AND r.id = $2
                 UNION SELECT m.household_id FROM membership m
                     WHERE m.county_id = $1 AND m.resident_id = $2 AND m.household_id IS NOT NULL
                 UNION SELECT u.id FROM membership m JOIN place p ON p.county_id = m.county_id AND p.id = m.place_id
                     JOIN place u ON u.county_id = p.county_id AND u.id IN (p.id, p.village_id, p.township_id, p.root_id)
                     WHERE m.county_id = $1 AND m.resident_id = $2)
             GROUP BY o.day, o.kind, o.post ORDER BY o.day DESC, o.kind, o.post LIMIT $3"
        ),
        args![resident, rows_max],
    )
}

/// The newest `rows_max` openings of one kind of a resident's data. Of needs and objections, only those in `visible` count.
pub fn of_holding(
    tx: &mut Tx<'_>,
    holding: Holding,
    resident: ResidentId,
    visible: &[Uuid],
    rows_max: u32,
) -> Result<Vec<Seen>> {
    let statement = match holding {
        Holding::Membership => return of_resident(tx, resident, rows_max),
        Holding::Need => sql!(
            "SELECT o.day, o.kind, o.post, CAST(SUM(o.times) AS BIGINT), n.id FROM need n
             JOIN opening o ON o.county_id = n.county_id AND o.subject_id = n.id
             WHERE n.county_id = $1 AND n.resident_id = $2 GROUP BY n.id, o.day, o.kind, o.post ORDER BY o.day DESC LIMIT $3"
        ),
        Holding::Objection => sql!(
            "SELECT o.day, o.kind, o.post, CAST(SUM(o.times) AS BIGINT), n.id FROM objection n
             JOIN opening o ON o.county_id = n.county_id AND o.subject_id = n.id
             WHERE n.county_id = $1 AND n.resident_id = $2 GROUP BY n.id, o.day, o.kind, o.post ORDER BY o.day DESC LIMIT $3"
        ),
        other => return Err(crate::persons::unwritten(other)),
    };
    let rows: Vec<Beside<Seen, Uuid>> = tx.all(statement, args![resident, rows_max])?;
    Ok(rows.into_iter().filter(|Beside(_, id)| visible.contains(id)).map(|Beside(seen, _)| seen).collect())
}

/// How often each kind was opened in each post from one day until another, both counted in, for auditors.
/// Complaints are left out: a village's supervision committee reads these numbers too.
pub fn counts(tx: &mut Tx<'_>, from: Day, until: Day) -> Result<Vec<(String, String, i64)>> {
    tx.all(
        sql!(
            "SELECT kind, post, CAST(SUM(times) AS BIGINT) FROM opening WHERE county_id = $1 AND day >= $2 AND day <= $3 AND kind <> 'complaint'
             GROUP BY kind, post ORDER BY kind, post LIMIT 200"
        ),
        args![from, until],
    )
}

/// Days forgotten in one unit of work.
const DAYS_MAX: usize = 32;

/// Forgets openings of days before `before`, day by day, at most `rows_max` of a day.
pub fn forget(tx: &mut Tx<'_>, before: Day, rows_max: u32) -> Result<u64> {
    let mut gone = 0;
    for _ in 0..DAYS_MAX {
        let day: Option<(Day,)> = tx.optional(
            sql!("SELECT day FROM opening WHERE county_id = $1 AND day < $2 ORDER BY day LIMIT 1"),
            args![before],
        )?;
        let Some((day,)) = day else { break };
        gone += tx.run(
            sql!(
                "DELETE FROM opening WHERE county_id = $1 AND day = $2 AND subject_id IN
                 (SELECT subject_id FROM opening WHERE county_id = $1 AND day = $2 ORDER BY subject_id LIMIT $3)"
            ),
            args![day, rows_max],
        )?;
    }
    Ok(gone)
}
