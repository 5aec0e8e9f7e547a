//! The county's half as it stands today: coming talks, a proposal, introductions, the running tasks and the year's report.

use super::association::{Register, hosted_by, post_resource};
use super::danger::load_main_village;
use super::offices::{CHAMBER_LOGIN, SCHOOL_LOGIN, WATER_STATION_LOGIN};
use super::poll::PLAYABLE_RESIDENT_NAME;
use super::referral::get_office_by_login;
use super::responsibility::assign_role;
use super::rng::SeededRng;
use super::timeline::Timeline;
use crate::corpus::network::{TaskEvidence, WORK_PLAN_TASKS, WorkPlanTaskOutcome};
use crate::corpus::programme_works::PROGRAMME_WORKS;
use app::build::resource::answer_introduction;
use app::intake::proposal::{count_proposal_support, load_support_threshold, send_proposal};
use app::locale::Translations;
use app::{Error, Lang, Locale, OrRefuse, Result};
use civic::build::resource::{Resource, ResourceSide, Trade};
use civic::decide::meeting::{InformalMeetingFormat, announce_informal_meeting, draft_informal_meeting};
use civic::decide::option::{AdviserNote, Feasibility};
use civic::decide::topic::Topic;
use civic::id::{CountyId, IdeaId, PlaceId};
use civic::intake::complaint::GovernmentLevel;
use civic::intake::need::ReplyDeadline;
use civic::intake::proposal::{Proposal, ProposalKind};
use civic::lifecycle::matter::{DecisionStageState, Matter};
use civic::manage::convention;
use civic::people::membership::MembershipKind;
use civic::people::responsibility::{ResponsibilityRole, ResponsibilitySubject, ResponsibilitySubjectKind};
use civic::programme::annual_report::AnnualReport;
use civic::programme::evidence::EvidenceLink;
use civic::programme::programme::Programme;
use civic::record::{Actor, AuditVerb};
use civic::rules::Rules;
use store::intake::proposal;
use store::lifecycle::matter::{PlaceListScope, ProgressFilter};
use store::people::place;
use store::programme::stage_households;
use store::{Db, UnitOfWork};

/// In how many days each of the branches' coming talks is held.
const COMING_TALKS: [(i32, InformalMeetingFormat); 3] =
    [(1, InformalMeetingFormat::Yard), (3, InformalMeetingFormat::Evening), (5, InformalMeetingFormat::Bench)];

/// The school advises on the empty classroom, and the water station still can.
fn advise_on_options(uow: &mut UnitOfWork<'_, '_>, topic: &Topic) -> Result<()> {
    let subject = ResponsibilitySubject {
        kind: ResponsibilitySubjectKind::Matter,
        id: topic.matter.uuid(),
        place: topic.place,
        matter: Some(topic.matter),
    };
    let school = get_office_by_login(uow, SCHOOL_LOGIN)?;
    for adviser in [&school, &get_office_by_login(uow, WATER_STATION_LOGIN)?] {
        assign_role(uow, subject, ResponsibilityRole::Advise, Some(adviser))?;
    }
    let option = store::decide::option::list_by_topic(uow.tx, topic.id)?.pop().ok_or(Error::NotFound)?;
    let note = AdviserNote {
        organisation: school.id,
        name: school.name,
        verdict: Feasibility::Conditional,
        text: "烧水的地方要和孩子隔开。".to_owned(),
        written: uow.today,
    };
    Ok(store::decide::option::insert_note(uow, &option, &note)?)
}

/// A shown proposal that lacks one household, so that a visitor can be the one who backs it.
fn propose_beside_options(uow: &mut UnitOfWork<'_, '_>, topic: &Topic, rules: &Rules) -> Result<IdeaId> {
    let one = Proposal::new(
        topic.place,
        ProposalKind::Option,
        ("留半间做快递点", "取快递要跑到镇上。隔出半间放货架，看门的老人顺手就管了。"),
        uow.today,
    )?;
    let due = ReplyDeadline::from_rules(rules, &place::ancestor_ids(uow.tx, topic.place)?, uow.today);
    let (_, idea) = send_proposal(uow, one.clone(), Some(topic.matter), None, due)?;
    proposal::save(uow, &idea, one.show(GovernmentLevel::Village, uow.today).refuse()?, AuditVerb::Sort)?;
    let (needed, _) = load_support_threshold(uow.tx, rules, &one, uow.today)?;
    let roll = store::people::membership::list_by_kind(uow.tx, topic.place, MembershipKind::Villager, 5000)?;
    let own = roll
        .iter()
        .find(|one| one.name.as_deref() == Some(PLAYABLE_RESIDENT_NAME))
        .and_then(|one| one.membership.household);
    let homes: std::collections::BTreeMap<_, _> =
        roll.iter().filter_map(|one| Some((one.membership.household?, one.membership.resident))).collect();
    for ((home, who), _) in homes.into_iter().filter(|(home, _)| Some(*home) != own).zip(1..needed) {
        let id = uow.new_id();
        proposal::insert_support(uow.tx, id, idea.id, (who, home), uow.today)?;
    }
    Ok(idea.id)
}

/// The chamber has promised a truck, is asked for cement, and has an excavator that nobody asked for yet.
fn introduce_resources(uow: &mut UnitOfWork<'_, '_>, topic: &Topic, zh: &Locale) -> Result<()> {
    let (chamber, path) = (get_office_by_login(uow, CHAMBER_LOGIN)?, place::ancestor_ids(uow.tx, topic.place)?);
    let for_matter = |one: Resource| Resource { matter: Some(topic.matter), ..one };
    let of_chamber = |one: Resource| Resource { organisation: Some(chamber.id), places: vec![chamber.place], ..one };
    for terms @ (trade, units) in [(Trade::Truck, 1), (Trade::Cement, 10)] {
        let want = post_resource(uow, (ResourceSide::Want, topic.place), terms, for_matter)?;
        let offer = post_resource(uow, (ResourceSide::Offer, chamber.place), (trade, units * 3), of_chamber)?;
        uow.update(&offer.introduce(&want, &path, units, uow.today).refuse()?, AuditVerb::Change)?;
        if trade == Trade::Truck {
            answer_introduction(uow, offer.id, want.id, true, zh)?;
        }
    }
    post_resource(uow, (ResourceSide::Want, topic.place), (Trade::Wiring, 1), for_matter)?;
    post_resource(uow, (ResourceSide::Offer, chamber.place), (Trade::Excavator, 4), of_chamber).map(drop)
}

/// Gives other villages something to copy from each case.
fn adopt_conventions_for_cases(uow: &mut UnitOfWork<'_, '_>, county: PlaceId, when: &Timeline) -> Result<()> {
    for listed in store::manage::facility::list_by_place(uow.tx, county, None, None, None, 300)? {
        let Some(matter) = listed.facility.matter else { continue };
        if store::share::case::list_by_matter(uow.tx, matter)?.is_empty()
            || !store::manage::convention::list_by_matter(uow.tx, matter)?.is_empty()
        {
            continue;
        }

        let works = PROGRAMME_WORKS.iter().find(|works| works.thing == listed.facility.sheet.name);
        when.set_write_day(uow, listed.facility.entered_on);
        let form = convention::UpkeepAgreementForm {
            parties: "用得着的各户",
            area: &listed.facility.sheet.name,
            what: works.map_or("各管门前一段，坏了当天报", |works| works.upkeep),
            how_often: "每周一次",
            money: "小修由村集体出",
            trouble: "先由理事会调解",
            from: Some(uow.today),
            until: None,
            village_rules: false,
            filing: "",
            meeting: None,
            agreed_by: "用得着的各户",
        };
        let draft = convention::create_draft_agreement(
            &listed.facility,
            convention::parse_upkeep_agreement_terms(&form, None)?,
            None,
            (uow.new_id(), uow.now),
        )
        .refuse()?;
        uow.insert(&draft.put_in_force(None, &[], uow.today)?, AuditVerb::Activate)?;
    }
    Ok(())
}

/// Picks among what each task's own page suggests.
fn show_work_on_tasks(uow: &mut UnitOfWork<'_, '_>, of: &Programme) -> Result<()> {
    for task in store::programme::work_plan::list_by_programme(uow.tx, of.id)? {
        let Some(planned) = WORK_PLAN_TASKS.iter().find(|planned| planned.goal == task.goal) else { continue };
        let (wanted, is_done) = match planned.then {
            WorkPlanTaskOutcome::Part(wanted) => (wanted, false),
            WorkPlanTaskOutcome::Done(wanted) => (wanted, true),
            _ => continue,
        };

        let mut links = Vec::new();
        for link in store::programme::involvement::list_own_records(uow.tx, &task)? {
            let fits = match (wanted, link) {
                (TaskEvidence::FinishedMatters, EvidenceLink::Matter(id)) => {
                    let matter = uow.get(id)?;
                    let places = store::people::place::ancestors(uow.tx, matter.place)?;
                    matter.is_work_done() && places.iter().any(|place| place.name == planned.owner)
                }
                (TaskEvidence::HandledMatters, EvidenceLink::Activity(id)) => uow.get(id)?.matter.is_some(),
                (TaskEvidence::Bases, EvidenceLink::Base(_)) => true,
                _ => false,
            };
            links.extend((fits && links.len() < 4).then_some(link));
        }

        if !links.is_empty() {
            uow.update(&task.record_evidence(&links, is_done, uow.today).refuse()?, AuditVerb::Change)?;
        }
    }
    Ok(())
}

/// Three branches invite to talks about matters that people are still discussing.
fn announce_branch_talks(uow: &mut UnitOfWork<'_, '_>, register: &Register) -> Result<()> {
    let filter = ProgressFilter::Plans(&[DecisionStageState::Deliberated]);
    let discussed = store::lifecycle::matter::list_public(uow.tx, PlaceListScope::County, filter, None, None, 100)?;
    // The main town's matters are the visitor's to take further.
    let mut townships: Vec<PlaceId> = load_main_village(uow)?.parent.into_iter().collect();
    let mut dates = COMING_TALKS.into_iter();

    for matter in discussed.into_iter().map(|listed| listed.matter) {
        let Some(township) = place::ancestor_ids(uow.tx, matter.place)?.into_iter().nth_back(1) else { continue };
        let branch = register.pick_branch(township, townships.len(), uow.today);
        let Some(branch) = branch.filter(|_| !townships.contains(&township)) else { continue };
        let Some((days_ahead, format)) = dates.next() else { break };
        townships.push(township);

        let draft =
            hosted_by(draft_informal_meeting(uow.new_id(), matter.place, vec![matter.id], format, uow.now), branch);
        let day = uow.today.plus_days(days_ahead);
        let talk =
            announce_informal_meeting(&draft, day, Some(19 * 60), Some("晒谷场".to_owned()), uow.today).refuse()?;
        uow.insert(&draft, AuditVerb::Create)?;
        uow.update(&talk, AuditVerb::Convene)?;
    }
    Ok(())
}

/// The report on a year that is over comes out in January.
fn publish_report(uow: &mut UnitOfWork<'_, '_>, county: PlaceId, when: &Timeline) -> Result<()> {
    let counted_on = when.year.until.plus_days(1).min(when.today);
    let year = (when.timestamp_capped_at_now(when.year.from, 0, 0), when.timestamp_capped_at_now(counted_on, 0, 0));
    for (village,) in stage_households::list_uncounted_villages(uow.tx, counted_on)? {
        stage_households::count_village(uow.tx, village, counted_on, year)?;
    }

    let texts = |field: &str| match field {
        "opening" => {
            "一年来，我县以“同心聚力·共同缔造”活动为抓手，组织知联会、新联会分会下到村湾，同群众一起把房前屋后的事议起来、办起来。现将有关情况总结如下。"
        }
        "decide_text" => "坚持把会开到塆里、开在晚上，办什么、怎么办由群众商量决定。",
        "problems" => "有的事答应在前、核实在后，最后没有办成。山区乡镇的分会人手少，活动还不经常。",
        "next_steps" => "先把到期的承诺办完，再开新的。答应群众以前，先把用地、水源等条件问清楚。",
        _ => "",
    };
    when.set_write_day(uow, when.year.until.plus_days(10).min(when.today));
    let report = AnnualReport::continue_or_begin(None, uow.new_id(), (county, None), when.year.until)
        .with_texts(texts)?
        .publish()
        .refuse()?;
    app::programme::narrative::count_and_save(uow, report, AuditVerb::Post)?;
    Ok(())
}

/// Returns the number of new matters.
pub(super) fn generate_county_year(db: &Db, county: CountyId, seed: u64, when: &Timeline) -> anyhow::Result<usize> {
    let (rules, when, zh) =
        (super::base_data::load_rules(db, county)?, when.clone(), Locale::new(Translations::load(), Lang::Zh));
    let written = db.write_blocking(county, move |tx| {
        let (draw, moment) = (&mut SeededRng::new(seed ^ 0x0451), |ago: i32| {
            (when.timestamp_capped_at_now(when.days_ago(ago), 10, 0), when.days_ago(ago))
        });
        let (now, day) = moment(2);
        let mut uow = UnitOfWork::new(tx, Actor::ANONYMOUS_OR_SYSTEM, now, day, draw);
        let register = Register::load(uow.tx)?;
        let programme = &register.programme;

        let village = load_main_village(&mut uow)?;
        let topic = store::intake::idea::list_open_topics(uow.tx, village.id)?
            .into_iter()
            .find(|one| one.title == super::idea::TOPIC_TITLE)
            .ok_or(Error::NotFound)?;
        let about = uow.get(topic.matter)?;
        uow.update(&Matter { programme: Some(programme.id), ..about }, AuditVerb::Change)?;
        advise_on_options(&mut uow, &topic)?;
        introduce_resources(&mut uow, &topic, &zh)?;
        let proposed = propose_beside_options(&mut uow, &topic, &rules)?;

        (uow.now, uow.today) = moment(0);
        count_proposal_support(&mut uow, &rules, proposed)?;
        announce_branch_talks(&mut uow, &register)?;
        show_work_on_tasks(&mut uow, programme)?;
        adopt_conventions_for_cases(&mut uow, programme.place, &when)?;
        publish_report(&mut uow, programme.place, &when)?;
        Ok::<_, Error>(uow.finish(1)?)
    });
    written.map_err(|error| anyhow::anyhow!("the county's year: {error:?}"))
}
