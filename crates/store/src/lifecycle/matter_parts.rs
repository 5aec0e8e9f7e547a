//! Asks in one statement which kinds of record a matter has. Most have few, so their pages skip the other lists.

use crate::{FromRow, Result, RowReader, Tx, args, sql};
use civic::id::MatterId;

/// `false` means that neither the matter nor one merged into it has such a record.
#[derive(Clone, Copy, Debug)]
pub struct MatterParts {
    pub merged: bool,
    pub topics: bool,
    pub steps: bool,
    pub meetings: bool,
    pub consultations: bool,
    pub resolutions: bool,
    pub promises: bool,
    pub objections: bool,
    pub waivers: bool,
    pub projects: bool,
    pub facilities: bool,
    pub evaluations: bool,
    pub shares: bool,
    pub revisions: bool,
    pub levies: bool,
    pub straw_polls: bool,
    pub supporters: bool,
    pub responsibilities: bool,
}

impl FromRow for MatterParts {
    const TABLE: &'static str = "matter";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        let mut next = || row.get::<bool>();
        Ok(Self {
            merged: next()?,
            topics: next()?,
            steps: next()?,
            meetings: next()?,
            consultations: next()?,
            resolutions: next()?,
            promises: next()?,
            objections: next()?,
            waivers: next()?,
            projects: next()?,
            facilities: next()?,
            evaluations: next()?,
            shares: next()?,
            revisions: next()?,
            levies: next()?,
            straw_polls: next()?,
            supporters: next()?,
            responsibilities: next()?,
        })
    }
}

/// A page can call this often, because its transaction keeps the answer.
///
/// It avoids `EXISTS`, which PostgreSQL may answer by hashing all rows of the county.
pub fn find_parts(tx: &mut Tx<'_>, matter: MatterId) -> Result<MatterParts> {
    tx.fetch_one(
        sql!(
            "SELECT COUNT(*) > 1,
                 COUNT((SELECT 1 FROM topic WHERE county_id = $1 AND matter_id = m.id LIMIT 1)) > 0,
                 COUNT(COALESCE((SELECT 1 FROM prior_step WHERE county_id = $1 AND matter_id = m.id LIMIT 1),
                     (SELECT 1 FROM competence WHERE county_id = $1 AND matter_id = m.id LIMIT 1))) > 0,
                 COUNT(COALESCE((SELECT 1 FROM meeting_matter WHERE county_id = $1 AND matter_id = m.id LIMIT 1),
                     (SELECT 1 FROM point WHERE county_id = $1 AND matter_id = m.id LIMIT 1))) > 0,
                 COUNT(COALESCE((SELECT 1 FROM conversation WHERE county_id = $1 AND matter_id = m.id LIMIT 1),
                     (SELECT 1 FROM poll WHERE county_id = $1 AND matter_id = m.id LIMIT 1),
                     (SELECT 1 FROM panel WHERE county_id = $1 AND matter_id = m.id LIMIT 1))) > 0,
                 COUNT((SELECT 1 FROM resolution WHERE county_id = $1 AND matter_id = m.id LIMIT 1)) > 0,
                 COUNT((SELECT 1 FROM promise WHERE county_id = $1 AND matter_id = m.id LIMIT 1)) > 0,
                 COUNT((SELECT 1 FROM objection WHERE county_id = $1 AND matter_id = m.id LIMIT 1)) > 0,
                 COUNT((SELECT 1 FROM waiver WHERE county_id = $1 AND matter_id = m.id LIMIT 1)) > 0,
                 COUNT(COALESCE((SELECT 1 FROM project WHERE county_id = $1 AND matter_id = m.id LIMIT 1),
                     (SELECT 1 FROM doorstep WHERE county_id = $1 AND matter_id = m.id LIMIT 1),
                     (SELECT 1 FROM works WHERE county_id = $1 AND matter_id = m.id LIMIT 1))) > 0,
                 COUNT((SELECT 1 FROM facility WHERE county_id = $1 AND matter_id = m.id LIMIT 1)) > 0,
                 COUNT(COALESCE((SELECT 1 FROM survey WHERE county_id = $1 AND matter_id = m.id LIMIT 1),
                     (SELECT 1 FROM rectification WHERE county_id = $1 AND matter_id = m.id LIMIT 1))) > 0,
                 COUNT(COALESCE((SELECT 1 FROM benefit WHERE county_id = $1 AND matter_id = m.id LIMIT 1),
                     (SELECT 1 FROM matter_case WHERE county_id = $1 AND matter_id = m.id LIMIT 1),
                     (SELECT 1 FROM honour WHERE county_id = $1 AND matter_id = m.id LIMIT 1))) > 0,
                 COUNT((SELECT 1 FROM revision WHERE county_id = $1 AND matter_id = m.id LIMIT 1)) > 0,
                 COUNT((SELECT 1 FROM levy WHERE county_id = $1 AND matter_id = m.id LIMIT 1)) > 0,
                 COUNT((SELECT 1 FROM sounding WHERE county_id = $1 AND matter_id = m.id LIMIT 1)) > 0,
                 COUNT((SELECT 1 FROM we_too WHERE county_id = $1 AND matter_id = m.id LIMIT 1)) > 0,
                 COUNT((SELECT 1 FROM responsibility WHERE county_id = $1 AND about_id = m.id LIMIT 1)) > 0
             FROM matter m WHERE m.county_id = $1 AND (m.id = $2 OR m.merged_into = $2)"
        ),
        args![matter],
    )
}

/// Gives an empty value unless the matter `has` such records.
pub fn load_if<T: Default, E>(
    has: bool,
    load: impl FnOnce() -> std::result::Result<T, E>,
) -> std::result::Result<T, E> {
    if has { load() } else { Ok(T::default()) }
}
