//! Finds the records in which a task's organisations took part, so that only those count as its evidence.

use crate::UnitOfWork;
use crate::people::place;
use crate::{Result, Tx, args, sql};
use civic::decide::promise::source::PromiseSource;
use civic::decide::promise::{Promise, PromiseState};
use civic::id::MatterId;
use civic::people::activity::Activity;
use civic::people::organisation::{Organisation, OrganisationKind};
use civic::programme::evidence::EvidenceLink;
use civic::programme::work_plan::Task;
use civic::record::AuditVerb;
use uuid::Uuid;

const OWN_RECORDS_PER_KIND: usize = 15;

/// The owner, the helpers, and their branches.
fn list_task_organisations(tx: &mut Tx<'_>, task: &Task) -> Result<Vec<Organisation>> {
    tx.fetch_all(
        sql!(
            Organisation,
            "SELECT DISTINCT {o} FROM task_organisation l CROSS JOIN organisation o WHERE l.county_id = $1 AND l.task_id = $2
               AND o.county_id = $1 AND (o.id = l.organisation_id OR o.parent_id = l.organisation_id) LIMIT 5000"
        ),
        args![task.id],
    )
}

/// Lists the latest activities, talks, bases and cases of the owner and the helpers.
pub fn list_own_records(tx: &mut Tx<'_>, task: &Task) -> Result<Vec<EvidenceLink>> {
    let rows: Vec<(String, Uuid)> = tx.fetch_all(
        sql!(
            "WITH own AS (SELECT organisation_id FROM task_organisation WHERE county_id = $1 AND task_id = $2
               UNION SELECT o.id FROM task_organisation l CROSS JOIN organisation o
                 WHERE l.county_id = $1 AND l.task_id = $2 AND o.county_id = $1 AND o.parent_id = l.organisation_id)
             SELECT 'activity', id FROM activity WHERE county_id = $1 AND organisation_id IN (SELECT organisation_id FROM own) AND state = 'held'
                 AND held_on >= (SELECT from_on FROM programme WHERE county_id = $1 AND id = $3)
             UNION SELECT 'meeting', id FROM meeting WHERE county_id = $1 AND organisation_id IN (SELECT organisation_id FROM own) AND state = 'closed'
                 AND held_on >= (SELECT from_on FROM programme WHERE county_id = $1 AND id = $3)
             UNION SELECT 'base', base_id FROM practice_base_organisation WHERE county_id = $1 AND organisation_id IN (SELECT organisation_id FROM own)
             UNION SELECT 'case', id FROM matter_case WHERE county_id = $1 AND state = 'published' AND matter_id IN (
               SELECT matter_id FROM responsibility WHERE county_id = $1 AND organisation_id IN (SELECT organisation_id FROM own))
             UNION SELECT 'case', c.id FROM organisation o CROSS JOIN matter m CROSS JOIN matter_case c
               WHERE o.county_id = $1 AND o.id IN (SELECT organisation_id FROM own) AND o.kind IN ('villagers_committee', 'residents_committee')
                 AND m.county_id = $1 AND m.village_id = o.place_id AND m.number IS NOT NULL AND c.county_id = $1 AND c.matter_id = m.id
               AND c.state = 'published'
             ORDER BY 1 DESC, 2 DESC LIMIT 5000"
        ),
        args![task.id, task.programme],
    )?;
    // Many talks must not crowd out the one case.
    let latest = rows.chunk_by(|a, b| a.0 == b.0).flat_map(|of_kind| of_kind.iter().take(OWN_RECORDS_PER_KIND));
    Ok(latest.filter_map(|(kind, id)| EvidenceLink::parse(&format!("{kind}:{id}"))).collect())
}

fn took_part_in_matter(tx: &mut Tx<'_>, one: &Organisation, matter: MatterId) -> Result<bool> {
    Ok(tx.fetch_number(
        sql!(
            "SELECT (SELECT COUNT(*) FROM responsibility WHERE county_id = $1 AND organisation_id = $2 AND matter_id = $3)
               + (SELECT COUNT(*) FROM activity WHERE county_id = $1 AND organisation_id = $2 AND matter_id = $3 AND state = 'held')
               + (SELECT COUNT(*) FROM promise WHERE county_id = $1 AND organisation_id = $2 AND matter_id = $3)
               + (SELECT COUNT(*) FROM contribution WHERE county_id = $1 AND matter_id = $3 AND state = 'confirmed' AND named AND giver_name = $4)"
        ),
        args![one.id, matter, one.name.as_str()],
    )? > 0)
}

/// Whether the task's owner, a helper or one of their branches took part in what `link` shows.
pub fn involves_task_organisations(tx: &mut Tx<'_>, link: EvidenceLink, task: &Task) -> Result<bool> {
    let own = list_task_organisations(tx, task)?;
    let (hosts, matters) = match link {
        EvidenceLink::Activity(id) => (vec![tx.get(id)?.organisation], Vec::new()),
        EvidenceLink::Base(id) => tx.get(id).map(|one| ([vec![one.host], one.partners].concat(), Vec::new()))?,
        EvidenceLink::Meeting(id) => tx.get(id).map(|one| (Vec::from_iter(one.organisation), one.matters))?,
        EvidenceLink::Matter(id) => (Vec::new(), vec![id]),
        EvidenceLink::Case(id) => (Vec::new(), vec![tx.get(id)?.matter]),
        EvidenceLink::Posting(id) => (Vec::new(), vec![tx.get(id).and_then(|one| tx.get(one.resolution))?.matter]),
    };
    for matter in matters {
        let path = tx.get(matter).and_then(|one| place::ancestor_ids(tx, one.place))?;
        for one in &own {
            // These run the matters of their place without a line in the matrix.
            let governs = matches!(
                one.kind,
                OrganisationKind::VillagersCommittee
                    | OrganisationKind::ResidentsCommittee
                    | OrganisationKind::VillagersCouncil
            );
            if (governs && path.contains(&one.place)) || took_part_in_matter(tx, one, matter)? {
                return Ok(true);
            }
        }
    }
    Ok(own.iter().any(|one| hosts.contains(&one.id)))
}

/// Whether the event behind `link` has taken place, and not before the task's programme began.
pub fn happened_during_programme(tx: &mut Tx<'_>, link: EvidenceLink, task: &Task) -> Result<bool> {
    // A base lists its work itself, so one of those records must count on its own.
    if let EvidenceLink::Base(id) = link {
        for own in tx.get(id)?.links.into_iter().filter(|own| !matches!(own, EvidenceLink::Base(_))) {
            if involves_task_organisations(tx, own, task)? && happened_during_programme(tx, own, task)? {
                return Ok(true);
            }
        }
        return Ok(false);
    }
    if let EvidenceLink::Meeting(id) = link
        && tx.get(id)?.state != civic::decide::meeting::MeetingState::Closed
    {
        return Ok(false);
    }
    let from = tx.get(task.programme)?.from;
    Ok(super::evidence::resolve_links(tx, &[link])?.pop().is_some_and(|one| one.day.is_none_or(|day| from <= day)))
}

/// Takes a struck activity out of every task's evidence, and reopens a task that has no other.
pub(crate) fn remove_struck_evidence(uow: &mut UnitOfWork<'_, '_>, struck: &Activity) -> Result<()> {
    let (link, parent) = (EvidenceLink::Activity(struck.id), uow.get(struck.organisation)?.parent);
    let tasks: Vec<Task> = uow.tx.fetch_all(
        sql!(
            Task,
            "SELECT DISTINCT {t} FROM task_organisation l CROSS JOIN task t WHERE l.county_id = $1 AND l.organisation_id IN ($2, $3)
               AND t.county_id = $1 AND t.id = l.task_id AND t.evidence LIKE $4 LIMIT 1000"
        ),
args![struck.organisation, parent, format!("%{}%", struck.id)])?;
    for mut task in tasks {
        task.evidence.retain(|other| *other != link);
        uow.update(&task, AuditVerb::Correct)?;
        // The task follows its promise.
        if task.evidence.is_empty()
            && let Some(kept) = crate::decide::promise::find_by_source(uow.tx, PromiseSource::Task(task.id))?
                .filter(Promise::is_fulfilled)
        {
            uow.update(&Promise { state: PromiseState::Open, ended: None, ..kept }, AuditVerb::Change)?;
        }
    }
    Ok(())
}
