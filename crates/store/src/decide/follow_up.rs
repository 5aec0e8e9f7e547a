//! Follow-ups: their rows, the needs and faults that may be due for one, and the list that the committee carries.

use crate::decide::{matter, need, promise};
use crate::kept::{Field, Kept, fixed, open};
use crate::wait::Load;
use crate::{Deed, FromRow, Reader, Result, Tx, args, sql};
use civic::decide::follow_up::{AFTER_DAYS, FollowUp, LATEST_DAYS, Report};
use civic::decide::referral::About;
use civic::id::{FollowUpId, PlaceId, ResidentId};
use civic::record::{Noun, Verb};
use civic::time::Day;
use civic::token::Token;

impl FromRow for FollowUp {
    const TABLE: &'static str = "follow_up";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        Ok(Self {
            id: row.get()?,
            subject: About::from_row(row)?,
            place: row.get()?,
            state: row.token()?,
            carried: row.get()?,
            phone: row.get()?,
            promise: row.get()?,
            until: row.get()?,
            version: row.get()?,
        })
    }
}

impl Kept for FollowUp {
    type Id = FollowUpId;
    const FIELDS: &[Field<Self>] = &[
        fixed("id", |one| one.id.into()),
        fixed("noun", |one| {
            if matches!(one.subject, About::Fault(_)) { Noun::Inspection } else { Noun::Need }.as_str().into()
        }),
        fixed("subject_id", |one| one.subject.uuid().into()),
        fixed("place_id", |one| one.place.into()),
        open("state", |one| one.state.as_str().into()),
        open("carried", |one| one.carried.into()),
        open("phone", |one| one.phone.as_deref().into()),
        open("promise_id", |one| one.promise.into()),
        open("until_on", |one| one.until.into()),
        fixed("version", |one| one.version.into()),
    ];
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);
}

impl Load<FollowUp> for Option<ResidentId> {
    fn load(tx: &mut Tx<'_>, one: &FollowUp) -> Result<Self> {
        Ok(match one.subject {
            About::Need(id) => tx.get(id)?.resident,
            About::Fault(id) => tx.get(id)?.resident,
        })
    }
}

/// The follow-up of a need or fault, once it has one.
pub fn of_subject(tx: &mut Tx<'_>, subject: About) -> Result<Option<FollowUp>> {
    tx.optional(
        sql!(FollowUp, "SELECT {} FROM follow_up WHERE county_id = $1 AND subject_id = $2"),
        args![subject.uuid()],
    )
}

/// Writes a `new` follow-up, or a changed one.
pub fn save(deed: &mut Deed<'_, '_>, one: &FollowUp, new: bool) -> Result<()> {
    if new { deed.put(one, Verb::Create) } else { deed.change(one, Verb::Change).map(drop) }
}

/// The facts of a need or fault as they are now.
pub fn report(tx: &mut Tx<'_>, subject: About) -> Result<Report> {
    Ok(match subject {
        About::Need(id) => {
            let one = tx.get(id)?;
            let living = matter::living(tx, one.matter)?;
            Report::of_need(&one, &living, &need::of_matter(tx, living.id)?, &promise::of_matter(tx, living.id)?)
        }
        About::Fault(id) => {
            let one = tx.get(id)?;
            Report::of_fault(&one, &tx.get(one.facility)?)
        }
    })
}

/// Up to 200 needs and faults for the worker to look at, by id, from behind `after`. They were reported done a few weeks ago, or have
/// an open question or a number.
pub fn candidates(tx: &mut Tx<'_>, today: Day, after: Option<About>) -> Result<Vec<About>> {
    tx.all(
        sql!(
            "SELECT c.noun, c.id FROM (
                 SELECT id, CAST('need' AS TEXT) AS noun FROM need WHERE county_id = $1 AND answered_on >= $2 AND answered_on <= $3
                 UNION SELECT id, 'inspection' FROM inspection WHERE county_id = $1 AND settled_on >= $2 AND settled_on <= $3
                 UNION SELECT n.id, 'need' FROM promise p CROSS JOIN matter o CROSS JOIN matter m CROSS JOIN need n
                     WHERE p.county_id = $1 AND p.shelf = 'kept' AND p.shelf_on >= $2 AND p.shelf_on <= $3 AND o.county_id = $1 AND o.id = p.matter_id
                         AND m.county_id = $1 AND (m.id = COALESCE(o.merged_into, o.id) OR m.merged_into = COALESCE(o.merged_into, o.id))
                         AND n.county_id = $1 AND n.matter_id = m.id
                 UNION SELECT subject_id, noun FROM follow_up WHERE county_id = $1 AND state = 'asked'
                 UNION SELECT subject_id, noun FROM follow_up WHERE county_id = $1 AND state = 'waiting' AND phone IS NOT NULL
                 LIMIT 1000000
             ) c WHERE c.id > $4 ORDER BY c.id LIMIT 200"
        ),
        args![today.plus(-LATEST_DAYS), today.plus(-AFTER_DAYS), after.map(About::uuid).unwrap_or_default()],
    )
}

/// The follow-ups of a resident's faults, and of their needs from the need `since` on. Show them to that resident only.
pub fn of_resident(tx: &mut Tx<'_>, resident: ResidentId, since: civic::id::NeedId) -> Result<Vec<FollowUp>> {
    tx.all(
        sql!(
            FollowUp,
            "SELECT {} FROM follow_up WHERE county_id = $1 AND subject_id IN (SELECT id FROM need WHERE county_id = $1 AND resident_id = $2
                 AND id >= $3 UNION ALL SELECT id FROM inspection WHERE county_id = $1 AND resident_id = $2) ORDER BY until_on DESC LIMIT 200"
        ),
        args![resident, since],
    )
}

/// A question that the committee has to bring.
pub struct Carried {
    pub follow_up: FollowUp,
    /// The name that the raiser gave.
    pub name: Option<String>,
    pub place_name: String,
    /// The public title of the matter or facility.
    pub title: Option<String>,
    pub raised: Day,
}

impl FromRow for Carried {
    const TABLE: &'static str = "follow_up";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        Ok(Self {
            follow_up: FollowUp::from_row(row)?,
            name: row.get()?,
            place_name: row.get()?,
            title: row.get()?,
            raised: row.get()?,
        })
    }
}

/// The 50 oldest questions to bring in a village or hamlet.
pub fn carried(tx: &mut Tx<'_>, place: PlaceId, today: Day) -> Result<Vec<Carried>> {
    tx.all(
        sql!(
            FollowUp,
            "SELECT {u}, COALESCE(n.name, r.name), p.name, COALESCE(l.title, f.name), COALESCE(n.raised_on, i.noted_on)
             FROM follow_up u JOIN place p ON p.county_id = $1 AND p.id = u.place_id
                 LEFT JOIN need n ON n.county_id = $1 AND n.id = u.subject_id LEFT JOIN matter m ON m.county_id = $1 AND m.id = n.matter_id
                 LEFT JOIN matter l ON l.county_id = $1 AND l.id = COALESCE(m.merged_into, m.id)
                 LEFT JOIN inspection i ON i.county_id = $1 AND i.id = u.subject_id LEFT JOIN facility f ON f.county_id = $1 AND f.id = i.facility_id
                 LEFT JOIN resident r ON r.county_id = $1 AND r.id = i.resident_id
             WHERE u.county_id = $1 AND u.state = 'asked' AND u.carried AND u.until_on >= $3 AND $2 IN (p.id, p.village_id)
                 AND COALESCE(n.desk, 'village') = 'village'
             ORDER BY u.until_on, u.id LIMIT 50"
        ),
        args![place, today],
    )
}

/// Deletes the number and ends the duty to carry. Call it after the need or fault lost its name, so that the raiser's wait goes too.
pub fn erase(deed: &mut Deed<'_, '_>, subject: About) -> Result<()> {
    match of_subject(deed.tx, subject)? {
        Some(one) if one.unreachable() != one => deed.change(&one.unreachable(), Verb::Erase).map(drop),
        Some(one) => crate::wait::again(deed.tx, one.id),
        None => Ok(()),
    }
}
