//! Asks in one statement which kinds of record a matter has. Most have few, so their pages skip the other lists.

use crate::{FromRow, Result, RowReader, Tx, args, sql};
use civic::id::MatterId;

/// `false` means that neither the matter nor one merged into it has such a record.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct MatterParts {
    pub merged: bool,
    pub topics: bool,
    pub steps: bool,
    pub rounds: bool,
    pub meetings: bool,
    pub motions: bool,
    pub points: bool,
    pub conversations: bool,
    pub polls: bool,
    pub panels: bool,
    pub resolutions: bool,
    pub promises: bool,
    pub objections: bool,
    pub waivers: bool,
    pub projects: bool,
    pub jobs: bool,
    pub diary_notes: bool,
    pub facilities: bool,
    pub surveys: bool,
    pub rectifications: bool,
    pub benefits: bool,
    pub cases: bool,
    pub honours: bool,
    pub revisions: bool,
    pub levies: bool,
    pub straw_polls: bool,
    pub supporters: bool,
    pub ideas: bool,
    pub options_from_ideas: bool,
    pub personal_tasks: bool,
    pub responsibilities: bool,
}

/// The values of `PARTS_SQL`: only the matter itself has such records, or a merged one does.
const OWN: i64 = 1;
const MERGED: i64 = 2;

/// It avoids `EXISTS`, which PostgreSQL may answer by hashing all rows of the county.
const PARTS_SQL: &str = sql!(
    "SELECT NULLIF(MAX(m.owner), 1),
        MAX((SELECT m.owner FROM topic WHERE county_id = $1 AND matter_id = m.id LIMIT 1)),
        MAX((SELECT m.owner FROM prior_step WHERE county_id = $1 AND matter_id = m.id LIMIT 1)),
        MAX((SELECT m.owner FROM competence WHERE county_id = $1 AND matter_id = m.id LIMIT 1)),
        MAX((SELECT m.owner FROM meeting_matter WHERE county_id = $1 AND matter_id = m.id LIMIT 1)),
        MAX((SELECT m.owner FROM motion WHERE county_id = $1 AND matter_id = m.id LIMIT 1)),
        MAX((SELECT m.owner FROM point WHERE county_id = $1 AND matter_id = m.id LIMIT 1)),
        MAX((SELECT m.owner FROM conversation WHERE county_id = $1 AND matter_id = m.id LIMIT 1)),
        MAX((SELECT m.owner FROM poll WHERE county_id = $1 AND matter_id = m.id LIMIT 1)),
        MAX((SELECT m.owner FROM panel WHERE county_id = $1 AND matter_id = m.id LIMIT 1)),
        MAX((SELECT m.owner FROM resolution WHERE county_id = $1 AND matter_id = m.id LIMIT 1)),
        MAX((SELECT m.owner FROM promise WHERE county_id = $1 AND matter_id = m.id LIMIT 1)),
        MAX((SELECT m.owner FROM objection WHERE county_id = $1 AND matter_id = m.id LIMIT 1)),
        MAX((SELECT m.owner FROM waiver WHERE county_id = $1 AND matter_id = m.id LIMIT 1)),
        MAX((SELECT m.owner FROM project WHERE county_id = $1 AND matter_id = m.id LIMIT 1)),
        MAX((SELECT m.owner FROM doorstep WHERE county_id = $1 AND matter_id = m.id LIMIT 1)),
        MAX((SELECT m.owner FROM works WHERE county_id = $1 AND matter_id = m.id LIMIT 1)),
        MAX((SELECT m.owner FROM facility WHERE county_id = $1 AND matter_id = m.id LIMIT 1)),
        MAX((SELECT m.owner FROM survey WHERE county_id = $1 AND matter_id = m.id LIMIT 1)),
        MAX((SELECT m.owner FROM rectification WHERE county_id = $1 AND matter_id = m.id LIMIT 1)),
        MAX((SELECT m.owner FROM benefit WHERE county_id = $1 AND matter_id = m.id LIMIT 1)),
        MAX((SELECT m.owner FROM matter_case WHERE county_id = $1 AND matter_id = m.id LIMIT 1)),
        MAX((SELECT m.owner FROM honour WHERE county_id = $1 AND matter_id = m.id LIMIT 1)),
        MAX((SELECT m.owner FROM revision WHERE county_id = $1 AND matter_id = m.id AND kind NOT IN ('asked', 'declined') LIMIT 1)),
        MAX((SELECT m.owner FROM levy WHERE county_id = $1 AND matter_id = m.id LIMIT 1)),
        MAX((SELECT m.owner FROM sounding WHERE county_id = $1 AND matter_id = m.id LIMIT 1)),
        MAX((SELECT m.owner FROM we_too WHERE county_id = $1 AND matter_id = m.id LIMIT 1)),
        MAX((SELECT m.owner FROM idea WHERE county_id = $1 AND matter_id = m.id LIMIT 1)),
        MAX((SELECT m.owner FROM topic_option o CROSS JOIN idea i
            WHERE o.county_id = $1 AND o.matter_id = m.id AND i.county_id = $1 AND i.option_id = o.id LIMIT 1)),
        MAX((SELECT m.owner FROM wait WHERE county_id = $1 AND matter_id = m.id AND audience = 'addressee' LIMIT 1)),
        MAX((SELECT m.owner FROM responsibility WHERE county_id = $1 AND about_id = m.id LIMIT 1))
    FROM (SELECT id, CAST(CASE WHEN id = $2 THEN 1 ELSE 2 END AS BIGINT) AS owner FROM matter WHERE county_id = $1 AND (id = $2 OR merged_into = $2)) m"
);

/// The parts whose value is at least `LEAST`.
struct PartsRow<const LEAST: i64>(MatterParts);

impl<const LEAST: i64> FromRow for PartsRow<LEAST> {
    const TABLE: &'static str = "matter";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        let mut next = || row.get::<Option<i64>>().map(|owner| owner >= Some(LEAST));
        Ok(Self(MatterParts {
            merged: next()?,
            topics: next()?,
            steps: next()?,
            rounds: next()?,
            meetings: next()?,
            motions: next()?,
            points: next()?,
            conversations: next()?,
            polls: next()?,
            panels: next()?,
            resolutions: next()?,
            promises: next()?,
            objections: next()?,
            waivers: next()?,
            projects: next()?,
            jobs: next()?,
            diary_notes: next()?,
            facilities: next()?,
            surveys: next()?,
            rectifications: next()?,
            benefits: next()?,
            cases: next()?,
            honours: next()?,
            revisions: next()?,
            levies: next()?,
            straw_polls: next()?,
            supporters: next()?,
            ideas: next()?,
            options_from_ideas: next()?,
            personal_tasks: next()?,
            responsibilities: next()?,
        }))
    }
}

/// A page can call this often, because its transaction keeps the answer.
pub fn find_parts(tx: &mut Tx<'_>, matter: MatterId) -> Result<MatterParts> {
    Ok(tx.fetch_one::<PartsRow<OWN>>(PARTS_SQL, args![matter])?.0)
}

/// Gives an empty value unless the matter `has` such records.
pub fn load_if<T: Default, E>(
    has: bool,
    load: impl FnOnce() -> std::result::Result<T, E>,
) -> std::result::Result<T, E> {
    if has { load() } else { Ok(T::default()) }
}

/// Widens a statement's `matter_id = $2` to the matters that were merged into that one.
#[doc(hidden)]
pub fn include_merged_matters(sql: &str) -> String {
    sql.replace(
        "matter_id = $2",
        "matter_id IN (SELECT id FROM matter WHERE county_id = $1 AND (id = $2 OR merged_into = $2))",
    )
}

/// Like `sql!`, for `Tx::fetch_by_matter`.
macro_rules! matter_sql {
    ($($statement:tt)*) => {{
        const OWN: &str = $crate::sql!($($statement)*);
        static WITH_MERGED: std::sync::LazyLock<String> =
            std::sync::LazyLock::new(|| $crate::lifecycle::matter_parts::include_merged_matters(OWN));
        (OWN, WITH_MERGED.as_str())
    }};
}
pub(crate) use matter_sql;

impl Tx<'_> {
    /// Lists the rows of a matter and of those merged into it. `part` picks a part without which a matter has no such rows.
    ///
    /// If the request knows that no merged matter has that part, the statement leaves the table `matter` out (decision 0540).
    pub(crate) fn fetch_by_matter<T: FromRow>(
        &mut self,
        (own, with_merged): (&'static str, &'static str),
        matter: MatterId,
        part: fn(MatterParts) -> bool,
    ) -> Result<Vec<T>> {
        let merged = self.find_cached::<PartsRow<MERGED>>(PARTS_SQL, args![matter])?;
        self.fetch_all(if merged.is_none_or(|row| part(row.0)) { with_merged } else { own }, args![matter])
    }
}
