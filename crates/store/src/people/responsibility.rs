//! The responsibility matrices of matters, projects and facilities.

use crate::entity::{Entity, entity_table};
use crate::wait::LoadWaitContext;
use crate::{FromRow, Result, RowReader, Tx, UnitOfWork, args, sql};
use civic::id::{OrganisationId, PlaceId, ResponsibilityId};
use civic::people::organisation::Organisation;
use civic::people::place::find_village;
use civic::people::responsibility::{Responsibility, ResponsibilityRole, ResponsibilitySubject};
use civic::record::AuditVerb;
use civic::time::Day;
use civic::title::Title;
use civic::token::StrEnum;
use civic::wait::PendingTaskParent;
use uuid::Uuid;

entity_table! {
    Responsibility in "responsibility", |row, one| {
        id: fixed,
        subject: {
            kind: fixed "subject" as token = one.subject.kind.as_str(),
            id: fixed "about_id" = one.subject.id,
            place: fixed "place_id" = one.subject.place,
            matter: fixed "matter_id" = one.subject.matter,
        } => ResponsibilitySubject { kind, id, place, matter },
        role: fixed as token,
        organisation: fixed "organisation_id",
        from: fixed "from_day",
        until: mutable "until_day",
        follows: fixed "follows_id",
        vacant: mutable,
        version: fixed,
    }
}

impl Entity for Responsibility {
    type Id = ResponsibilityId;
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);

    fn change(&self, tx: &mut Tx<'_>, _: civic::time::Timestamp) -> Result<()> {
        crate::entity::update(tx, self)?;
        self.organisation.map_or(Ok(()), |id| crate::step::delete_by_organisation(tx, id))
    }
}

impl LoadWaitContext<Responsibility> for PendingTaskParent {
    fn load(tx: &mut Tx<'_>, one: &Responsibility) -> Result<Self> {
        let dissolved = one.organisation.filter(|_| one.vacant).map(|id| tx.get(id)).transpose()?;
        Ok(Self { place: one.subject.place, title: dissolved.map(|own| own.name), day: None, open: one.vacant })
    }
}

/// A responsibility with its organisation's name and contact. Both are `None` for the committee.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ResponsibilityWithOrganisation {
    pub line: Responsibility,
    pub name: Option<String>,
    pub contact: Option<String>,
}

impl FromRow for ResponsibilityWithOrganisation {
    const TABLE: &'static str = "responsibility";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self { line: Responsibility::from_row(row)?, name: row.get()?, contact: row.get()? })
    }
}

/// Lists up to 200 responsibilities for a matter, project or facility: the open ones first, then the most recently
/// ended.
pub fn list_with_organisations(tx: &mut Tx<'_>, subject: Uuid) -> Result<Vec<ResponsibilityWithOrganisation>> {
    tx.fetch_all(
        sql!(
            Responsibility,
            "SELECT {r}, o.name, o.contact FROM responsibility r LEFT JOIN organisation o ON o.county_id = r.county_id AND o.id = r.organisation_id
             WHERE r.county_id = $1 AND r.about_id = $2 ORDER BY r.vacant DESC, COALESCE(r.until_day, '9999') DESC, r.id LIMIT 200"
        ),
        args![subject],
    )
}

/// Like `list_with_organisations`, without the organisation details.
pub fn list_by_subject(tx: &mut Tx<'_>, subject: Uuid) -> Result<Vec<Responsibility>> {
    Ok(list_with_organisations(tx, subject)?.into_iter().map(|one| one.line).collect())
}

/// A responsibility with the title of its matter, project or facility, and the public number if it has one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ResponsibilityWithSubject {
    pub line: Responsibility,
    pub title: Option<Title>,
    pub number: Option<String>,
}

impl FromRow for ResponsibilityWithSubject {
    const TABLE: &'static str = "responsibility";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self { line: Responsibility::from_row(row)?, title: row.get_title_or_none()?, number: row.get()? })
    }
}

/// Lists an organisation's current and future responsibilities, newest first, after the cursor `before`.
pub fn list_by_organisation(
    tx: &mut Tx<'_>,
    organisation: OrganisationId,
    today: Day,
    before: Option<ResponsibilityId>,
    rows_max: u32,
) -> Result<Vec<ResponsibilityWithSubject>> {
    tx.fetch_all(
        sql!(
            Responsibility,
            "SELECT {r}, COALESCE(f.name, p.title, m.title, g.name), COALESCE(p.ground, m.ground), COALESCE(f.number, m.number) FROM responsibility r
                 LEFT JOIN matter m ON m.county_id = r.county_id AND m.id = r.about_id
                 LEFT JOIN project p ON p.county_id = r.county_id AND p.id = r.about_id
                 LEFT JOIN facility f ON f.county_id = r.county_id AND f.id = r.about_id
                 LEFT JOIN programme g ON g.county_id = r.county_id AND g.id = r.about_id
             WHERE r.county_id = $1 AND r.organisation_id = $2 AND r.id < $4
                 AND (r.until_day IS NULL OR (r.until_day >= $3 AND r.until_day >= r.from_day)) ORDER BY r.id DESC LIMIT $5"
        ),
        args![organisation, today, before.map_or_else(Uuid::max, |id| id.uuid()), rows_max],
    )
}

/// Lists the organisations that can take a role at a place, by name: those offered in the routing table, and those of
/// the village's hamlets.
pub fn list_candidate_organisations(
    tx: &mut Tx<'_>,
    path: &[PlaceId],
    village: Option<PlaceId>,
) -> Result<Vec<Organisation>> {
    let mut all = crate::intake::remit::list_referable_offices(tx, path)?;
    let near: Vec<Organisation> = tx.fetch_all(
        sql!(
            Organisation,
            "SELECT {} FROM organisation WHERE county_id = $1 AND place_id IN (SELECT p.id FROM place p WHERE p.county_id = $1 AND p.parent_id = $2)
                 AND state <> 'dissolved' LIMIT 200"
        ),
        args![village],
    )?;
    all.extend(near);
    all.sort_by(|a, b| (&a.name, a.id).cmp(&(&b.name, b.id)));
    all.dedup_by_key(|one| one.id);
    Ok(all)
}

/// Marks the current and future responsibilities of a dissolved organisation as vacant.
pub(crate) fn vacate_responsibilities(uow: &mut UnitOfWork<'_, '_>, organisation: OrganisationId) -> Result<()> {
    loop {
        let open = list_by_organisation(uow.tx, organisation, uow.today, None, 500)?;
        if open.is_empty() {
            return Ok(());
        }
        for one in open {
            uow.update(&one.line.end_for_dissolved_organisation(uow.today), AuditVerb::End)?;
        }
    }
}

/// Lists the organisations that a "who does it" field at `place` can name.
pub fn list_register_at(tx: &mut Tx<'_>, place: PlaceId) -> Result<Vec<Organisation>> {
    let ancestors = super::place::ancestors(tx, place)?;
    let path: Vec<_> = ancestors.iter().map(|one| one.id).collect();
    list_candidate_organisations(tx, &path, find_village(&ancestors).map(|village| village.id))
}

/// Whether `organisation` holds one of `roles` for a subject on `day`.
pub fn holds_role(
    tx: &mut Tx<'_>,
    organisation: OrganisationId,
    subject: Uuid,
    roles: &[ResponsibilityRole],
    day: Day,
) -> Result<bool> {
    Ok(list_by_subject(tx, subject)?
        .iter()
        .any(|one| one.organisation == Some(organisation) && roles.contains(&one.role) && one.is_valid_on(day)))
}

impl LoadWaitContext<Responsibility> for Option<Day> {
    fn load(tx: &mut Tx<'_>, one: &Responsibility) -> Result<Self> {
        // Citus cannot plan this statement with a NULL, and only an organisation gets the task.
        let Some(adviser) = one.organisation.filter(|_| one.role == ResponsibilityRole::Advise) else {
            return Ok(None);
        };
        let (newest,) = tx.fetch_one(
            sql!("SELECT MAX(o.created_on) FROM topic_option o CROSS JOIN topic t
                 WHERE o.county_id = $1 AND o.matter_id = $2 AND o.withdrawn_on IS NULL AND t.county_id = $1 AND t.id = o.topic_id AND t.state = 'open'
                 AND NOT EXISTS (SELECT 1 FROM motion x WHERE x.county_id = $1 AND x.matter_id = $2 AND x.outcome = 'passed'
                     AND NOT EXISTS (SELECT 1 FROM resolution r WHERE r.county_id = $1 AND r.motion_id = x.id))
                 AND NOT EXISTS (SELECT 1 FROM option_note n WHERE n.county_id = $1 AND n.matter_id = $2 AND n.option_id = o.id AND n.organisation_id = $3)"),
            args![one.subject.id, adviser],
        )?;
        Ok(newest)
    }
}

pub(crate) fn refresh_adviser_tasks(tx: &mut Tx<'_>, matter: civic::id::MatterId) -> Result<()> {
    let ids =
        sql!("SELECT id FROM responsibility WHERE county_id = $1 AND about_id = $2 AND role = 'advise' LIMIT 1000");
    crate::wait::refresh_child_pending_tasks::<Responsibility>(tx, ids, matter)
}

/// The organisation that a "who does it" field names. `None` is the place's own office.
pub fn find_doer(tx: &mut Tx<'_>, place: PlaceId, name: &str) -> Result<Option<Organisation>> {
    let mut named = list_register_at(tx, place)?;
    named.retain(|one| one.name == name);
    Ok(named.pop().filter(|_| named.is_empty()))
}
