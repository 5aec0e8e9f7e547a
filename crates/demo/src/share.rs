//! Generates the last stages of a demo matter: the facility, the satisfaction survey, a rectification, the list of
//! beneficiaries and the case study. Every step goes through the rules in `civic`.

use super::corpus::programme_works::MendedFault;
use super::manage::{committee_contact, random_coordinates_text};
use super::matter_run::MatterSimulation;
use super::world::HouseholdWithMembers;
use super::write_queue::{ExpectAllowed, WriteQueue};
use anyhow::Result;
use civic::build::project::Project;
use civic::evaluate::rectification::{self, RectificationCause as From, RectificationForm};
use civic::manage::facility::{self, FacilityForm, FacilityKind, FacilityOrigin, UpkeepMode};
use civic::record::AuditVerb;
use civic::share::benefit::{self, BeneficiaryCountsForm};
use civic::share::case::{self, CaseStudyForm};
use civic::share::honour::{self, HonourConsent};
use civic::stage::{self, MatterProgress, Stage, StageCondition, WaiverForm};
use civic::time::Day;
use surveys::satisfaction::{SurveyForm, draft_satisfaction_survey};
use surveys::survey::{ResponseChannel, SamplingFrame, Survey};
use surveys::tally::{Fieldwork, Tally};

const MENDED_FAULTS: [MendedFault; 6] = [
    MendedFault {
        issue: "转弯的地方天黑看不清", fix: "装了两根反光桩", recheck: "晚上去看了，照得到"
    },
    MendedFault { issue: "盖板踩上去响", fix: "垫了橡皮条", recheck: "踩了一遍，不响了" },
    MendedFault {
        issue: "雨大时沟口还是慢", fix: "清了沟口的石头", recheck: "下了一场雨，流得快了"
    },
    MendedFault {
        issue: "没出工的人家不敢来用", fix: "开了塆会，说明白人人都能用", recheck: "问了五户，都说敢用了"
    },
    MendedFault { issue: "路边没有地方让车", fix: "加宽了两处", recheck: "两辆车会得了" },
    MendedFault {
        issue: "垃圾又堆在老地方", fix: "换了牌子，加了一个桶", recheck: "三天去看了两次，没有再堆"
    },
];

/// Texts for the "what did not work" section of a case study.
const CASE_STUDY_FAILURE_TEXTS: [&str; 8] = [
    "头一次会只来了九户，没有算数，第二次改到晚上才够。",
    "预算少算了运费，后来开会加的，应该早点问司机。",
    "施工那几天挡了两家的路，没有提前说，人家有意见。",
    "本来说好轮流看护，头一个月有两回没人来，后来改成谁有空谁报名。",
    "砂石买多了，剩下的堆了半个月才拉走。",
    "有一户一直不同意，最后绕开了，路多走了三十米。",
    "账贴晚了五天，大家问了才贴，以后当天贴。",
    "照片拍少了，基脚那一层没有留下来。",
];

/// Texts for entries on the honour board.
const HONOUR_BOARD_TEXTS: [&str; 6] = [
    "连着三天帮着抬石头",
    "借了水泵，烧了茶水",
    "让出门口两尺地",
    "带着大家量尺寸、放线",
    "每天晚上记账，贴在墙上",
    "出了车，跑了六趟",
];

/// Opens the stages *manage* and *evaluate*, registers the facility, and starts a survey on the given days.
pub(super) fn begin_upkeep_and_survey(
    book: &mut WriteQueue,
    course: &mut MatterSimulation<'_>,
    project: &Project,
    (on, until): (Day, Day),
) -> Result<Survey> {
    open_stage(book, course, Stage::Manage, on, &[StageCondition::Acceptance])?;
    register_facility(book, course, project, on)?;
    open_stage(book, course, Stage::Evaluate, on, &[StageCondition::Acceptance])?;
    start_survey(book, course, (on, until))
}

/// Starts a survey of the households.
pub(super) fn start_survey(
    book: &mut WriteQueue,
    course: &mut MatterSimulation<'_>,
    (on, until): (Day, Day),
) -> Result<Survey> {
    let (at, today) = course.advance_clock_to(on, 19, 30);
    let form = SurveyForm {
        frame: SamplingFrame::Household,
        agreed_on: today,
        agreed_by: "塆会",
        from: today,
        until: until.max(today),
        own: "用起来方便不方便",
    };
    let invited = i64::try_from(surveyed_homes(course).len()).unwrap_or(i64::MAX);
    let with = (book.new_id(at), at, today);
    let made = draft_satisfaction_survey(&course.matter, &form, (invited, 0), None, with)
        .allowed("a survey")?
        .open()
        .allowed("its opening")?;
    book.queue_insert(&made, AuditVerb::Create, course.committee_actor(), at);
    course.update_last_activity_time(book, at);
    Ok(made)
}

/// The households that the survey asks.
fn surveyed_homes<'w>(course: &MatterSimulation<'w>) -> Vec<&'w HouseholdWithMembers> {
    if course.matter.place == course.hamlet.place.id {
        course.hamlet.homes.iter().collect()
    } else {
        course.village.hamlets.iter().flat_map(|hamlet| &hamlet.homes).collect()
    }
}

/// Opens a stage of the matter; `met` gives the conditions that hold.
pub(super) fn open_stage(
    book: &mut WriteQueue,
    course: &mut MatterSimulation<'_>,
    stage: Stage,
    on: Day,
    met: &[StageCondition],
) -> Result<()> {
    // The acceptance of the works may have opened the stage already.
    if course.matter.check_stage_open(stage).is_ok() {
        return Ok(());
    }
    let (at, _) = course.advance_clock_to(on, 9, 0);
    course.matter = course.matter.open_stage(stage, met, &[]).allowed("a gate")?;
    let committee = course.committee_actor();
    book.queue_update(&mut course.matter, AuditVerb::Open, committee, at);
    course.update_last_activity_time(book, at);
    Ok(())
}

/// Registers the finished project as a facility.
fn register_facility(
    book: &mut WriteQueue,
    course: &mut MatterSimulation<'_>,
    project: &Project,
    on: Day,
) -> Result<()> {
    let (at, today) = course.advance_clock_to(on, 10, 0);
    let village = &course.village.place.name;
    let owner = format!("{village}集体");
    let (contact, point) = (committee_contact(course.village), random_coordinates_text(book, course.hamlet.place.code));
    let form = FacilityForm {
        name: &course.story.result_names.of_works,
        kind: course.story.works.map_or(FacilityKind::Other, |works| works.facility),
        spot: &course.story.spot,
        owner: &owner,
        user: "用得着的各户",
        manager: "塆里理事会",
        contact: &contact,
        standard: "能用，干净，坏了三天内有人看",
        mode: UpkeepMode::SelfManaged,
        cost: "300",
        cost_source: "村集体",
        warranty_until: None,
        at: &point,
    };
    let sheet = facility::parse_facility_details(&form).allowed("a facility")?;
    let number = book.next_public_number(&course.village.abbreviation, today.year());
    let cause = FacilityOrigin::Project(&course.matter, project);
    let one = facility::register_facility(cause, sheet, (book.new_id(at), number, today))
        .allowed("entering what was built")?;
    book.queue_insert(&one, AuditVerb::Create, course.committee_actor(), at);
    course.update_last_activity_time(book, at);
    Ok(())
}

/// If the survey's last day is over, lets most households answer and closes it.
pub(super) fn close_survey(
    book: &mut WriteQueue,
    course: &mut MatterSimulation<'_>,
    made: &mut Survey,
    on: Day,
) -> Result<()> {
    let (_, today) = course.advance_clock_to(on.max(made.until.plus_days(1)), 8, 0);
    // The last day is not over yet, so the survey stays open.
    if today <= made.until {
        return Ok(());
    }
    let asked = surveyed_homes(course);
    // The programme's works are the ones that went best.
    let least_lot = if course.story.works.is_some() { 24 } else { 1 };
    let (mut lines, mut takers, mut tally) = (Vec::<String>::new(), Vec::new(), Tally::default());
    for home in asked {
        if book.draw.is_true_with_percent_chance(72) {
            lines.push((0..made.count_rated_items()).map(|_| random_rating(book, least_lot).to_string()).collect());
            // Released demos drew an id here. A seed must keep giving the same county.
            civic::id::Entropy::salt(&mut book.draw);
            takers.push(home.household.id.uuid());
        }
    }
    tally.add(
        0,
        &made.add_up_rating_lines(lines.iter().map(String::as_str)).allowed("the answers")?,
        &Fieldwork::default(),
    );
    let survey = made.id;
    book.queue_unaudited_write(move |tx| {
        takers.iter().try_for_each(|taker| {
            store::evaluate::survey::insert_participation(tx, survey, *taker, ResponseChannel::Phone)
        })
    });
    let (at, today) = course.advance_clock_to(today, 9, 0);
    *made = made.count_and_close(&tally, today).allowed("the count of a survey")?;
    book.queue_update(made, AuditVerb::Close, course.committee_actor(), at);
    Ok(())
}

/// Closes the survey and records a rectification, which is fixed and rechecked if `right` is set.
pub(super) fn close_survey_and_record_fix(
    book: &mut WriteQueue,
    course: &mut MatterSimulation<'_>,
    made: &mut Survey,
    (on, right): (Day, bool),
) -> Result<()> {
    close_survey(book, course, made, on)?;
    let Some(today) = made.outcome.as_ref().map(|outcome| outcome.closed_on) else { return Ok(()) };
    let (at, today) = course.advance_clock_to(today, 10, 0);
    let MendedFault { issue, fix: done, recheck: seen } = match course.story.works {
        Some(works) => works.fault,
        None => *book.draw.pick_random_item(&MENDED_FAULTS)?,
    };
    let owner = format!("{}{}", course.village.place.name, course.village.committee_name());
    let form = RectificationForm {
        cause: From::Survey,
        survey: Some(made.id),
        issue,
        owner: &owner,
        due: today.plus_days(20),
    };
    let with = (book.new_id(at), at, today);
    let mut wrong =
        rectification::create_rectification(&course.matter, &form, with).allowed("something to be put right")?;
    book.queue_insert(&wrong, AuditVerb::Create, course.committee_actor(), at);
    if right {
        let (at, today) = course.advance_clock_to(today.plus_days(1), 16, 0);
        wrong = wrong.mark_done(done, course.village.committee.account, today).allowed("put right")?;
        book.queue_update(&mut wrong, AuditVerb::Change, course.committee_actor(), at);
        let (at, today) = course.advance_clock_to(today, 17, 0);
        let supervision = &course.village.supervision;
        let again = wrong.record_recheck((seen, Some((11, 12)), true), supervision.account, today);
        wrong = again.allowed("a second look")?;
        book.queue_update(&mut wrong, AuditVerb::Change, supervision.to_audit_actor(), at);
        let progress =
            MatterProgress { surveys: vec![made.state], rectifications: vec![wrong], ..MatterProgress::default() };
        course.advance_stages(book, StageCondition::Rectified, &progress, course.committee_actor());
    }
    course.update_last_activity_time(book, at);
    Ok(())
}

/// A random rating from 1 to 5, mostly high; 0 skips the item. A `least_lot` above 1 leaves out the worst.
fn random_rating(book: &mut WriteQueue, least_lot: i32) -> u8 {
    match book.draw.random_int_in_range(least_lot..=100) {
        1..=4 => 0,
        5..=8 => 1,
        9..=15 => 2,
        16..=30 => 3,
        31..=66 => 4,
        _ => 5,
    }
}

/// Publishes the beneficiaries and returns the number of households.
pub(super) fn publish_beneficiaries(book: &mut WriteQueue, course: &mut MatterSimulation<'_>, on: Day) -> Result<i64> {
    let (at, today) = course.advance_clock_to(on, 10, 0);
    let all = surveyed_homes(course);
    let households = i64::from(course.households).min(i64::try_from(all.len()).unwrap_or(i64::MAX)).max(1);
    let people = |homes: usize| all.iter().take(homes).map(|home| home.people.len()).sum::<usize>();
    let persons = i64::try_from(people(usize::try_from(households).unwrap_or(usize::MAX))).unwrap_or(i64::MAX);
    let form = BeneficiaryCountsForm {
        households,
        persons: persons.max(households),
        elderly: Some(persons / 5),
        children: Some(persons / 7),
        disabled: None,
        gave_nothing: households / 6,
        basis: "照户册数的，在塆会上念过",
        reason: "",
    };
    let with = (book.new_id(at), at, today);
    let one =
        benefit::publish_beneficiary_counts(&course.matter, None, &form, with).allowed("who has something of it")?;
    book.queue_insert(&one, AuditVerb::Create, course.committee_actor(), at);
    Ok(households)
}

/// Opens the last stage with a public waiver of the township.
fn open_sharing_with_waiver(book: &mut WriteQueue, course: &mut MatterSimulation<'_>, on: Day) -> Result<()> {
    let (at, today) = course.advance_clock_to(on, 9, 30);
    let officer = &course.township()?.officer;
    let name = format!("{} 副镇长", officer.name);
    let met = [StageCondition::Acceptance];
    let reason = "决算还在墙上公示，先把哪些人家受益写出来，账目有变再更正。";
    let form = WaiverForm { stage: Stage::Share, condition: StageCondition::Account, name: &name, reason };
    let with = (book.new_id(at), officer.role, at, today);
    let waiver = stage::waive_condition(&course.matter, &form, &met, &[], with).allowed("a waiver")?;
    book.queue_insert(&waiver, AuditVerb::Waive, officer.to_audit_actor(), at);

    let (at, _) = course.advance_clock_to(on, 9, 40);
    course.matter = course.matter.open_stage(Stage::Share, &met, &[waiver]).allowed("the gate before sharing")?;
    let committee = course.committee_actor();
    book.queue_update(&mut course.matter, AuditVerb::Open, committee, at);
    Ok(())
}

/// Writes the beneficiaries, the case study and an honour, after the final account is posted.
pub(super) fn generate_benefit_sharing_stage(
    book: &mut WriteQueue,
    course: &mut MatterSimulation<'_>,
    project: &Project,
    on: Day,
) -> Result<()> {
    let told = course.story.works;
    if told.is_some() {
        open_stage(book, course, Stage::Share, on, &[StageCondition::Acceptance, StageCondition::Account])?;
    } else {
        open_sharing_with_waiver(book, course, on)?;
    }

    let (households, all) = (publish_beneficiaries(book, course, on)?, surveyed_homes(course));

    let (at, today) = course.advance_clock_to(on, 15, 0);
    let title = format!("{}：{}", course.village.place.name, course.story.result_names.of_works);
    let process = format!("先一家一户问，再开会商量，定下来公示，大家出钱出工办起来，{}户都能用上。", households);
    let contact = format!("{}{}", course.village.place.name, course.village.committee_name());
    let failed = *book.draw.pick_random_item(&CASE_STUDY_FAILURE_TEXTS)?;
    let problem = course.matter.title.clone().unwrap_or_default();
    let money = format!(
        "预算{}元：各户自愿出四成，申请以奖代补四成，村集体出两成，另有群众投工{}个。决算贴在公示栏。",
        project.budget.total_money().as_i64() / 100,
        course.workdays()
    );
    let plain = CaseStudyForm {
        title: &title.chars().take(case::CASE_TITLE_CHARS_MAX).collect::<String>(),
        problem: &problem,
        process: &process,
        money: &money,
        result: &format!("工程通过验收，{households}户用得上。"),
        failed,
        contact: &contact,
    };
    let form = told.map_or(plain, |works| works.case.to_form(&money, &contact));
    let story = case::parse_case_content(&form).allowed("a case")?;
    let mut written =
        case::create_draft(&course.matter, &[], story, (book.new_id(at), at)).allowed("the draft of a case")?;
    book.queue_insert(&written, AuditVerb::Create, course.committee_actor(), at);
    written = written.publish(today).allowed("a published case")?;
    book.queue_update(&mut written, AuditVerb::Post, course.committee_actor(), at);
    book.run_with_isolated_rng_and_state(|book| {
        let progress = MatterProgress { cases: vec![written], ..MatterProgress::default() };
        course.advance_stages(book, StageCondition::Case, &progress, course.committee_actor());
        Ok(())
    })?;

    // Add an honour board entry that thanks one resident, with that resident's consent.
    let (at, today) = course.advance_clock_to(on, 16, 0);
    let person = all.iter().flat_map(|home| &home.people).nth(1).map(|one| &one.resident);
    if let Some(person) = person {
        let words = *book.draw.pick_random_item(&HONOUR_BOARD_TEXTS)?;
        let with = (book.new_id(at), at, today);
        let mut one =
            honour::create_honour(&course.matter, Some(person.id), (&person.name, words), with).allowed("thanks")?;
        book.queue_insert(&one, AuditVerb::Create, course.committee_actor(), at);
        one = one.record_consent(HonourConsent::Spoken, today, today).allowed("a yes")?;
        book.queue_update(&mut one, AuditVerb::Post, course.committee_actor(), at);
    }
    course.update_last_activity_time(book, at);
    Ok(())
}
