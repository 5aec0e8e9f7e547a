//! Tasks of work plans.

use crate::entity::{self, Entity, entity_table};
use crate::people::{organisation, place};
use crate::{Result, Tx, args, sql};
use civic::id::{OrganisationId, PlaceId, ProgrammeId, TaskId};
use civic::people::doer::Doer;
use civic::people::place::{Place, PlaceLevel};
use civic::programme::evidence;
use civic::programme::programme::Programme;
use civic::programme::work_plan::{NamedOwner, Task, TaskOwner};
use civic::time::Day;
use civic::time::Timestamp;
use std::collections::{BTreeMap, BTreeSet};

entity_table! {
    Task in "task", |row, one| {
        id: fixed,
        programme: fixed "programme_id",
        goal: mutable,
        owner: {
            owner_id: mutable -> Option<OrganisationId> = one.owner.doer.organisation(),
            office_id: mutable -> Option<PlaceId> = one.owner.doer.office(),
            is_for_each: mutable = one.owner.is_for_each,
        } => TaskOwner {
            doer: owner_id.map(Doer::Organisation).or(office_id.map(Doer::Office)).ok_or_else(|| row.corrupt_error())?,
            is_for_each,
        },
        is_standing: mutable,
        helpers: {
            helper_ids: fixed -> String = evidence::join_ids_with_commas(&one.helpers),
        } => evidence::parse_comma_separated_ids(&helper_ids).ok_or_else(|| row.corrupt_error())?,
        due: mutable "due_on",
        document: mutable,
        funding: mutable,
        evidence: {
            evidence: mutable -> String = evidence::join_evidence_links(&one.evidence),
        } => evidence::parse_evidence_links(&evidence).ok_or_else(|| row.corrupt_error())?,
        state: mutable as token,
        ended: mutable "ended_on",
        reason: mutable,
        version: fixed,
        stage: mutable as token_or_none,
    }
}

impl Entity for Task {
    type Id = TaskId;
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);

    /// A former owner keeps its link, so that its page still shows the task.
    fn change(&self, tx: &mut Tx<'_>, _: Timestamp) -> Result<()> {
        link_organisations(tx, self)?;
        entity::update(tx, self)
    }

    fn put(&self, tx: &mut Tx<'_>, _: Timestamp) -> Result<()> {
        entity::insert(tx, self, &[])?;
        link_organisations(tx, self)
    }

    fn cascade(&self, uow: &mut crate::UnitOfWork<'_, '_>, verb: civic::record::AuditVerb) -> Result<()> {
        crate::decide::promise::source::sync_promise_with_task(uow, self, verb)
    }
}

/// Lists a programme's tasks by deadline.
pub fn list_by_programme(tx: &mut Tx<'_>, programme: ProgrammeId) -> Result<Vec<Task>> {
    tx.fetch_all(
        sql!(Task, "SELECT {} FROM task WHERE county_id = $1 AND programme_id = $2 ORDER BY due_on, id LIMIT 200"),
        args![programme],
    )
}

/// Lists the tasks that an organisation owns or helps with, by deadline.
pub fn list_by_organisation(tx: &mut Tx<'_>, organisation: OrganisationId) -> Result<Vec<Task>> {
    tx.fetch_all(
        sql!(
            Task,
            "SELECT {t} FROM task_organisation l JOIN task t ON t.county_id = l.county_id AND t.id = l.task_id
             WHERE l.county_id = $1 AND l.organisation_id = $2 ORDER BY t.due_on, t.id LIMIT 50"
        ),
        args![organisation],
    )
}

/// Whether an organisation leads an open programme, or owns one of its tasks that was not dropped.
pub fn carries_open_programme(tx: &mut Tx<'_>, organisation: OrganisationId, today: civic::time::Day) -> Result<bool> {
    let found = tx.fetch_number(
        sql!(
            "SELECT COUNT(*) FROM programme g WHERE g.county_id = $1 AND g.state = 'open' AND g.id IN (
                 SELECT t.programme_id FROM task_organisation k CROSS JOIN task t WHERE k.county_id = $1 AND k.organisation_id = $2
                     AND t.county_id = $1 AND t.id = k.task_id AND t.owner_id = $2 AND t.state <> 'dropped'
                 UNION ALL SELECT r.about_id FROM responsibility r WHERE r.county_id = $1 AND r.organisation_id = $2 AND r.role = 'lead'
                     AND r.from_day <= $3 AND COALESCE(r.until_day, $3) >= $3)"
        ),
        args![organisation, today],
    )?;
    Ok(found > 0)
}

fn link_organisations(tx: &mut Tx<'_>, task: &Task) -> Result<()> {
    for organisation in task.owner.doer.organisation().iter().chain(&task.helpers) {
        tx.execute(
            sql!("INSERT INTO task_organisation (county_id, task_id, organisation_id) VALUES ($1, $2, $3) ON CONFLICT DO NOTHING"),
            args![task.id, *organisation],
        )?;
    }
    Ok(())
}

const REGISTER_ROWS_MAX: u32 = 20_000;

/// Lists the organisations and offices at and below a place. Each has a name of its own.
pub fn list_owners(tx: &mut Tx<'_>, within: PlaceId, today: Day) -> Result<Vec<NamedOwner>> {
    let places: BTreeMap<_, _> = place::list_all_including_ended(tx)?.into_iter().map(|one| (one.id, one)).collect();
    let register = organisation::list(tx, within, None, None, None, REGISTER_ROWS_MAX)?;
    let parents: BTreeSet<_> =
        register.iter().filter(|one| one.organisation.branch).filter_map(|one| one.organisation.parent).collect();

    let mut all = Vec::new();
    let mut add = |doer, has_members, name: &str, at: &Place| {
        for is_for_each in [false, true].into_iter().filter(|each| !each || has_members) {
            all.push(NamedOwner::new(TaskOwner { doer, is_for_each }, name, at.clone()));
        }
    };

    let own = tx.get(within)?;
    add(Doer::Office(within), own.kind.level() == PlaceLevel::County, &own.name, &own);
    for one in register.iter().map(|listed| &listed.organisation) {
        add(Doer::Organisation(one.id), parents.contains(&one.id), &one.name, places.get(&one.place).unwrap_or(&own));
    }
    for below in place::list_places_below(tx, within, today)? {
        add(Doer::Office(below.id), false, &below.name, &below);
    }

    let mut uses = BTreeMap::<String, usize>::new();
    all.iter().for_each(|one| *uses.entry(one.name.clone()).or_default() += 1);
    for one in all.iter_mut().filter(|one| uses.get(&one.name) > Some(&1)) {
        let above = one.place.parent.and_then(|id| places.get(&id)).map_or("", |place| &place.name);
        let seat = if one.name == one.place.name { "" } else { &one.place.name };
        one.name = format!("{}（{above}{seat}）", one.name);
    }
    Ok(all)
}

pub fn name_owner(tx: &mut Tx<'_>, owner: TaskOwner) -> Result<NamedOwner> {
    let (name, at) = match owner.doer {
        Doer::Organisation(id) => tx.get(id).map(|one| (one.name, one.place))?,
        Doer::Office(id) => (tx.get(id)?.name, id),
    };

    Ok(NamedOwner::new(owner, &name, tx.get(at)?))
}

/// The names of the organisations and offices in some tasks, read with two statements.
pub struct TaskNames {
    organisations: Vec<(OrganisationId, String)>,
    offices: Vec<Place>,
}

impl TaskNames {
    pub fn load(tx: &mut Tx<'_>, tasks: &[Task]) -> Result<Self> {
        let ids: Vec<_> =
            tasks.iter().flat_map(|one| one.helpers.iter().copied().chain(one.owner.doer.organisation())).collect();
        let has_offices = tasks.iter().any(|task| task.owner.doer.office().is_some());
        let offices = crate::lifecycle::matter_parts::load_if(has_offices, || {
            tx.fetch_whole(
            sql!(Place, "SELECT DISTINCT {p} FROM task t CROSS JOIN place p
                 WHERE t.county_id = $1 AND t.id BETWEEN $2 AND $3 AND p.county_id = $1 AND p.id = t.office_id LIMIT 10000"),
            args![tasks.iter().map(|one| one.id).min(), tasks.iter().map(|one| one.id).max()],
        )
        })?;

        Ok(Self { organisations: crate::people::organisation::list_names(tx, &ids)?, offices })
    }

    pub fn find_office(&self, owner: TaskOwner) -> Option<&Place> {
        self.offices.iter().find(|place| owner.doer == Doer::Office(place.id))
    }

    pub fn name(&self, owner: TaskOwner) -> String {
        let organisation = self.organisations.iter().find(|(id, _)| owner.doer == Doer::Organisation(*id));
        let own_name = organisation.map(|(_, name)| name).or(self.find_office(owner).map(|place| &place.name));

        owner.name(own_name.map_or("", String::as_str))
    }

    pub fn name_helpers(&self, task: &Task) -> Vec<String> {
        task.helpers.iter().map(|id| self.name((*id).into())).collect()
    }
}

/// Lists who acts in a task beside its owner: the helpers, and each township or branch.
pub fn list_other_doers(tx: &mut Tx<'_>, task: &Task) -> Result<Vec<Doer>> {
    let mut all: Vec<_> = task.helpers.iter().copied().map(Doer::Organisation).collect();

    match task.owner.doer {
        _ if !task.owner.is_for_each => {}
        Doer::Office(id) => {
            let townships = crate::people::place::list_children_including_ended(tx, id)?;
            all.extend(townships.iter().filter(|one| one.valid_until.is_none()).map(|one| Doer::Office(one.id)));
        }
        Doer::Organisation(id) => {
            let below = crate::people::organisation::list_by_parent(tx, id)?.into_iter().map(|one| one.organisation);
            all.extend(below.filter(|one| one.branch && one.is_at_work()).map(|one| Doer::Organisation(one.id)));
        }
    }

    all.sort();
    all.dedup();
    Ok(all)
}

/// Called when a township or a branch begins or ends.
pub(crate) fn refresh_tasks_for_each(tx: &mut Tx<'_>) -> Result<()> {
    let ids: Vec<(TaskId,)> = tx.fetch_whole(
        sql!("SELECT id FROM task WHERE county_id = $1 AND state = 'open' AND is_for_each LIMIT 10000"),
        &[],
    )?;
    ids.into_iter().try_for_each(|(id,)| crate::wait::refresh_pending_tasks(tx, id))
}

/// Lists the goals in the same place's open programmes that begin later.
pub fn list_later_goals(tx: &mut Tx<'_>, after: &Programme) -> Result<Vec<String>> {
    let rows: Vec<(String,)> = tx.fetch_whole(
        sql!(
            "SELECT t.goal FROM programme g CROSS JOIN task t
             WHERE g.county_id = $1 AND g.state = 'open' AND g.from_on > $2 AND g.place_id = $3
                 AND t.county_id = $1 AND t.programme_id = g.id LIMIT 100000"
        ),
        args![after.from, after.place],
    )?;
    Ok(rows.into_iter().map(|(goal,)| goal).collect())
}
