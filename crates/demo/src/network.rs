//! Generates the organisations' work: activities, judgements of whether a place needs an association, practice bases,
//! and a programme with its work plan. These link to matters and meetings generated earlier.

use super::corpus::body::ASSOCIATION_BRANCHES;
use super::corpus::network::{
    ASSOCIATION_NEED_ASSESSMENTS, AssessedAssociationKind, BRANCH_ACTIVITY_TEXTS, BRANCH_STUDY_TOPICS,
    PLANNED_ACTIVITY_TEXTS, PROGRAMME_SLOGANS_BY_PLACE, WORK_PLAN_TASKS, WorkPlanTaskOutcome, WorkPlanTaskSpec,
};
use super::world::{CountyModel, Township};
use super::write_queue::{ExpectAllowed, WriteQueue};
use anyhow::{Context, Result};
use civic::decide::meeting::MeetingState;
use civic::id::PlaceId;
use civic::lifecycle::matter::{DecisionStageState, Matter};
use civic::people::activity::{self, ActivityAudience, ActivityForm, ActivityKind, ActivityTurnout};
use civic::people::doer::Doer;
use civic::people::organisation::{Organisation, OrganisationKind, OrganisationState};
use civic::people::place::PlaceLevel;
use civic::people::practice_base::{self, PracticeBaseForm, PracticeBaseState, PracticeBaseTheme};
use civic::people::should_build;
use civic::programme::annual_report::first_day_of_year;
use civic::programme::evidence::EvidenceLink;
use civic::programme::programme::{self, ParticipatingPlace, ProgrammeForm};
use civic::programme::work_plan::{self, Deadline, TaskForm, TaskOwner};
use civic::record::{Actor, AuditVerb};
use civic::time::Day;

pub(super) fn generate_organisation_work(book: &mut WriteQueue, world: &CountyModel) -> Result<()> {
    generate_activities(book, world)?;
    generate_association_need_assessments(book, world)?;
    generate_innovation_pilot_sites(book, world)?;
    generate_work_programme(book, world)
}

fn get_organisation_by_name<'w>(world: &'w CountyModel, name: &str) -> Result<&'w Organisation> {
    world.organisations.iter().find(|one| one.name == name).with_context(|| format!("the organisation {name}"))
}

/// The id of the township or village with that code.
fn get_place_id(world: &CountyModel, code: &str) -> Result<PlaceId> {
    let places = world
        .townships
        .iter()
        .flat_map(|town| town.villages.iter().map(|village| &village.place).chain(std::iter::once(&town.place)));
    let found = places.into_iter().find(|place| place.code.to_string() == code);
    Ok(found.with_context(|| format!("the place {code}"))?.id)
}

/// The township that contains a place; its officer enters the data.
fn find_township_containing_place(world: &CountyModel, place: PlaceId) -> Result<&Township> {
    let within = |town: &&Township| town.place.id == place || town.villages.iter().any(|v| v.path.contains(&place));
    world.townships.iter().find(within).context("the township of a place")
}

/// A township's answered public matters, oldest first.
fn list_answered_matters(book: &WriteQueue, town: &Township, before: Day) -> Vec<Matter> {
    let near = |place: PlaceId| {
        town.villages.iter().any(|v| v.place.id == place || v.hamlets.iter().any(|h| h.place.id == place))
    };
    let open = [DecisionStageState::Raised, DecisionStageState::Sorted];
    let fits = |one: &&Matter| {
        one.is_public()
            && one.merged_into.is_none()
            && !open.contains(&one.plan)
            && one.created < before
            && near(one.place)
    };
    book.matters().filter(fits).cloned().collect()
}

fn generate_activities(book: &mut WriteQueue, world: &CountyModel) -> Result<()> {
    for (number, branch) in ASSOCIATION_BRANCHES.iter().enumerate() {
        let own = get_organisation_by_name(world, branch.name)?.clone();
        let town = find_township_containing_place(world, own.place)?;
        let matters = list_answered_matters(book, town, world.when.today);
        let actor = town.officer.to_audit_actor();
        let many = match own.state {
            OrganisationState::Running => 2 + (number * 7) % 5,
            OrganisationState::Dormant => 1,
            OrganisationState::Established | OrganisationState::Preparing | OrganisationState::Dissolved => 0,
        };
        for turn in 0..many {
            let ago = book.draw.random_int_in_range(2..=88);
            let kind = match turn % 4 {
                0 => ActivityKind::Service,
                1 => ActivityKind::MatterHandled,
                2 => ActivityKind::Study,
                _ => ActivityKind::Activity,
            };
            let matter = matters.get((number + turn) % matters.len().max(1));
            let (kind, matter) = match (kind, matter) {
                (ActivityKind::MatterHandled, Some(matter)) => (kind, Some(matter)),
                (ActivityKind::MatterHandled, None) => (ActivityKind::Service, None),
                (kind, _) => (kind, None),
            };
            let purpose = match kind {
                ActivityKind::Service => branch.offers.to_owned(),
                ActivityKind::MatterHandled => format!("上门看了现场，{}", branch.offers),
                ActivityKind::Study | ActivityKind::Training => {
                    (*book.draw.pick_random_item(BRANCH_STUDY_TOPICS)?).to_owned()
                }
                ActivityKind::Activity | ActivityKind::Deployment | ActivityKind::Fellowship => {
                    (*book.draw.pick_random_item(BRANCH_ACTIVITY_TEXTS)?).to_owned()
                }
            };
            let open_to = *book.draw.pick_random_item(&[
                ActivityAudience::Everybody,
                ActivityAudience::Residents,
                ActivityAudience::Residents,
                ActivityAudience::Invited,
            ])?;
            let form = ActivityForm {
                kind,
                held: world.when.days_ago(ago),
                place: pick_activity_place(book, town, &own, matter)?,
                purpose,
                open_to,
                matter: matter.map(|one| one.id),
                came: Some(ActivityTurnout {
                    organisations: u32::try_from(book.draw.random_int_in_range(1..=3)).unwrap_or(1),
                    people: u32::try_from(book.draw.random_int_in_range(4..=46)).unwrap_or(4),
                }),
            };
            enter_activity(book, world, &own, &form, world.when.days_ago(ago.saturating_sub(1)), actor)?;
        }
        if own.state == OrganisationState::Running && number % 4 == 1 {
            let ahead = book.draw.random_int_in_range(3..=20);
            let form = ActivityForm {
                kind: ActivityKind::Service,
                held: world.when.today.plus_days(ahead),
                place: own.place,
                purpose: (*book.draw.pick_random_item(PLANNED_ACTIVITY_TEXTS)?).to_owned(),
                open_to: ActivityAudience::Everybody,
                matter: None,
                came: None,
            };
            let planned = enter_activity(book, world, &own, &form, world.when.days_ago(1), actor)?;
            // One planned activity is cancelled.
            if number == 5 {
                let mut off = planned.cancel("师傅那天不得空，另定日子").allowed("an activity that is struck out")?;
                book.queue_update(
                    &mut off,
                    AuditVerb::Cancel,
                    actor,
                    world.when.timestamp_capped_at_now(world.when.today, 8, 30),
                );
            }
        }
    }
    Ok(())
}

fn pick_activity_place(
    book: &mut WriteQueue,
    town: &Township,
    own: &Organisation,
    matter: Option<&Matter>,
) -> Result<PlaceId> {
    if let Some(matter) = matter {
        return Ok(matter.place);
    }
    let own_village = town.villages.iter().find(|village| village.place.id == own.place);
    let village = match own_village {
        Some(village) => village,
        None => book.draw.pick_random_item(&town.villages)?,
    };
    Ok(if own_village.is_some() { book.draw.pick_random_item(&village.hamlets)?.place.id } else { village.place.id })
}

fn enter_activity(
    book: &mut WriteQueue,
    world: &CountyModel,
    own: &Organisation,
    form: &ActivityForm,
    on: Day,
    actor: Actor,
) -> Result<activity::Activity> {
    let at = world.when.timestamp_capped_at_now(on, 17, 40);
    let made = activity::create_activity(book.new_id(at), own, form, on, at).allowed("an activity")?;
    book.queue_insert(&made, AuditVerb::Create, actor, at);
    Ok(made)
}

fn generate_association_need_assessments(book: &mut WriteQueue, world: &CountyModel) -> Result<()> {
    for (number, (code, kind, should, reason)) in (0..).zip(ASSOCIATION_NEED_ASSESSMENTS) {
        let place = get_place_id(world, code)?;
        let kind = match kind {
            AssessedAssociationKind::Intellectuals => OrganisationKind::Intellectuals,
            AssessedAssociationKind::NewStrata => OrganisationKind::NewStrata,
            AssessedAssociationKind::Chamber => OrganisationKind::Chamber,
            AssessedAssociationKind::Worthies => OrganisationKind::Worthies,
        };
        // Most assessments of whether a place needs an association open the programme's year; every sixth is later.
        let day = world.when.year.start_at(if number % 6 == 5 { 60 } else { 1 }, 0);
        let at = world.when.timestamp_capped_at_now(day, 16, 0);
        let made = should_build::create_association_judgement(book.new_id(at), place, kind, *should, reason, day, at)
            .allowed("a judgement")?;
        book.queue_insert(
            &made,
            AuditVerb::Create,
            find_township_containing_place(world, place)?.officer.to_audit_actor(),
            at,
        );
    }
    Ok(())
}

/// The meetings held at any of the places `near` before that day, as evidence links.
fn list_held_meetings(book: &WriteQueue, near: &[PlaceId], before: Day) -> Vec<EvidenceLink> {
    let held = |one: &&civic::decide::meeting::Meeting| {
        one.state == MeetingState::Closed && near.contains(&one.place) && one.held_on.is_some_and(|on| on < before)
    };
    book.meetings().filter(held).map(|one| EvidenceLink::Meeting(one.id)).collect()
}

fn generate_innovation_pilot_sites(book: &mut WriteQueue, world: &CountyModel) -> Result<()> {
    let town = world.townships.first().context("the main town")?;
    let village =
        town.villages.iter().find(|v| v.abbreviation.as_str() == "ZX").context("the village that is shown")?;
    let hamlet = village.hamlets.first().context("a hamlet")?;
    let actor = village.committee.to_audit_actor();
    let (entered, written) = (world.when.days_ago(60), world.when.days_ago(3));
    let host = get_organisation_by_name(world, "官桥镇竹溪村知联会分会")?.clone();
    let partners =
        ["官桥镇新联会分会", "竹溪村村民委员会"].map(|name| get_organisation_by_name(world, name).map(|one| one.id));
    let partners = partners.into_iter().collect::<Result<Vec<_>>>()?;
    let form = PracticeBaseForm {
        name: format!("{}实践创新基地", hamlet.place.name),
        theme: PracticeBaseTheme::Industry,
        partners,
        services: "每周三下午，有人在晒场边的老仓房看果树、看虫、算账。\n农忙时改到晚上。\n想学的，带上自家的枝叶来。"
            .to_owned(),
        results: String::new(),
        links: Vec::new(),
    };
    let at = world.when.timestamp_capped_at_now(entered, 10, 30);
    let mut base = practice_base::create_practice_base(book.new_id(at), hamlet.place.id, &host, &form, entered)
        .allowed("a practice base")?;
    book.queue_insert(&base, AuditVerb::Create, actor, at);
    let near: Vec<PlaceId> =
        std::iter::once(village.place.id).chain(village.hamlets.iter().map(|h| h.place.id)).collect();
    let served = book
        .matters()
        .filter(|one| {
            let settled = matches!(
                one.plan,
                DecisionStageState::Disclosed
                    | DecisionStageState::Decided
                    | DecisionStageState::Closed
                    | DecisionStageState::Posted
            );
            one.is_public()
                && settled
                && near.contains(&one.place)
                && one.created < written
                && one.merged_into.is_none()
        })
        .take(4)
        .map(|one| EvidenceLink::Matter(one.id));
    let mut links: Vec<EvidenceLink> = served.collect();
    links.extend(list_held_meetings(book, &near, written).into_iter().take(3));
    let form = PracticeBaseForm {
        links,
        results: "救活了三十来棵烂根的树，十棵没救活，改种了桃。\n两家合着买了一台粉枝机，谁用谁出油钱。\n想办的冷库没办成，电不够。".to_owned(),
        ..form
    };
    let at = world.when.timestamp_capped_at_now(written, 15, 20);
    base = base.update(&form).allowed("a base written anew")?;
    book.queue_update(&mut base, AuditVerb::Change, actor, at);
    base = base.transition_to(PracticeBaseState::Running, written, written).allowed("a base that works")?;
    book.queue_update(&mut base, AuditVerb::Change, actor, at);

    // A second practice base is still being set up: it has served nobody, so it does not count as running.
    let host = get_organisation_by_name(world, "白湖镇知联会分会")?.clone();
    let lake = find_township_containing_place(world, host.place)?;
    let place = lake.villages.first().context("a village by the lake")?.place.id;
    let day = world.when.days_ago(9);
    let at = world.when.timestamp_capped_at_now(day, 11, 0);
    let form = PracticeBaseForm {
        name: "白湖看水点".to_owned(),
        theme: PracticeBaseTheme::Environment,
        partners: Vec::new(),
        services: "拿一瓶塘水来，当场看。哪天有人，贴在塘口。".to_owned(),
        results: String::new(),
        links: Vec::new(),
    };
    let second =
        practice_base::create_practice_base(book.new_id(at), place, &host, &form, day).allowed("a practice base")?;
    book.queue_insert(&second, AuditVerb::Create, lake.officer.to_audit_actor(), at);
    Ok(())
}

fn generate_work_programme(book: &mut WriteQueue, world: &CountyModel) -> Result<()> {
    let actor = world.officer.to_audit_actor();
    let day = world.when.year.from;
    // It runs to the end of the year in which its last task is due.
    let last_due = WORK_PLAN_TASKS.iter().map(|task| task.due).max().unwrap_or_default();
    let until = first_day_of_year(world.when.today.plus_days(last_due)).plus_years(1).plus_days(-1);
    let at = world.when.timestamp_capped_at_now(day, 9, 0);
    let form = ProgrammeForm {
        name: "同心聚力·共同缔造".to_owned(),
        brand: "房前屋后的事，大家商量着办".to_owned(),
        goals: "房前屋后的事，乡亲自己提、自己定、自己管。\n县里和两个联谊会出主意、出手艺，不替乡亲做主。\n办成的、没办成的，都写出来。".to_owned(),
        plan: "青共缔〔方案〕1号".to_owned(),
        from: day,
        until,
    };
    let programme = programme::create_programme(book.new_id(at), world.root.id, &form).allowed("a programme")?;
    book.queue_insert(&programme, AuditVerb::Create, actor, at);
    let mut brands: Vec<ParticipatingPlace> = Vec::new();
    for (number, (code, text)) in (0..).zip(PROGRAMME_SLOGANS_BY_PLACE) {
        let day = programme.from.plus_days(number / 4);
        let at = world.when.timestamp_capped_at_now(day, 10, 10);
        let joined = programme
            .add_participating_place(book.new_id(at), get_place_id(world, code)?, text, &brands, day)
            .allowed("a place that joins")?;
        book.queue_insert(&joined, AuditVerb::Create, actor, at);
        brands.push(joined);
    }
    for one in WORK_PLAN_TASKS {
        generate_work_plan_task(book, world, &programme, one, actor)?;
    }
    Ok(())
}

fn place_level(world: &CountyModel, place: PlaceId) -> PlaceLevel {
    if place == world.root.id {
        PlaceLevel::County
    } else if world.townships.iter().any(|town| town.place.id == place) {
        PlaceLevel::Township
    } else {
        PlaceLevel::Village
    }
}

fn generate_work_plan_task(
    book: &mut WriteQueue,
    world: &CountyModel,
    programme: &programme::Programme,
    one: &WorkPlanTaskSpec,
    actor: Actor,
) -> Result<()> {
    let (owner, seat) = match world.townships.iter().find(|town| town.place.name == one.owner) {
        Some(town) => (TaskOwner { doer: Doer::Office(town.place.id), is_for_each: false }, town.place.id),
        None if one.owner == "各乡镇" => {
            (TaskOwner { doer: Doer::Office(world.root.id), is_for_each: true }, world.root.id)
        }
        None => get_organisation_by_name(world, one.owner).map(|own| (own.id.into(), own.place))?,
    };

    let day = world.when.days_ago(89);
    let at = world.when.timestamp_capped_at_now(day, 9, 30);
    let helpers = one
        .helpers
        .iter()
        .map(|name| get_organisation_by_name(world, name).map(|one| one.id))
        .collect::<Result<Vec<_>>>()?;
    let form = TaskForm {
        goal: one.goal.to_owned(),
        owner,
        owner_level: place_level(world, seat),
        helpers,
        due: Deadline::On(world.when.today.plus_days(one.due)),
        document: one.document.to_owned(),
        funding: one.funding.to_owned(),
    };
    let mut task = work_plan::create_work_plan_task(book.new_id(at), programme, &form).allowed("a task")?;
    book.queue_insert(&task, AuditVerb::Create, actor, at);

    if let WorkPlanTaskOutcome::Dropped(ago, reason) = one.then {
        let day = world.when.days_ago(ago);
        task = task.abandon(reason, day).allowed("a task that is dropped")?;
        book.queue_update(&mut task, AuditVerb::Cancel, actor, world.when.timestamp_capped_at_now(day, 14, 0));
    }
    Ok(())
}
