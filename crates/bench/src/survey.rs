//! Measures a survey's answers over HTTP: their cost by the number of earlier ones, and their rate against that of needs.

use super::annual_report::list_values_after;
use super::child::{ServerProcess, read_cpu_time};
use super::http::{add_session_cookie, build_form_post_request, build_get_request};
use super::load::{LoadStats, count_to_f64, run_saturating_load};
use super::pages::{BenchPages, fetch_body};
use super::table::{BaselineComparison, BenchReport, pick_median};
use super::{CONCURRENT_WRITERS, LoadDurationAndRounds, start_demo_server, start_server_without_worker, write};
use anyhow::{Context, Result};
use app::OrRefuse;
use app::evaluate::survey::{Respondent, record_online_answer};
use civic::id::{HouseholdId, SurveyId};
use civic::people::account::create_account_for_phone;
use civic::people::membership::MembershipKind;
use civic::people::sign_in::SessionLifetime;
use civic::people::standing::StaffRole;
use civic::record::AuditVerb;
use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::sync::Arc;
use std::time::Duration;
use store::UnitOfWork;
use store::evaluate::survey;
use store::people::{account, membership, place};
use surveys::answer::RawAnswer;
use surveys::survey::{Survey, SurveyHost, SurveyTemplate};

/// So many answers give one cost. With few earlier answers they spread over `SMALL_SURVEYS`, so that none grows past 200.
const COSTED_ANSWERS: usize = 2_000;
const SMALL_SURVEYS: usize = 20;
const COST_RATIO_MAX: f64 = 1.25;
const RATE_RATIO_MIN: f64 = 0.5;
const CHOICE_QUESTIONS: usize = 9;
const REMARK: &str = "一下雨，门前的巷子就积水";

/// Opens a survey of the whole county. Its roll gains `earlier` invented households, which have all answered.
fn open_answered_survey(uow: &mut UnitOfWork<'_, '_>, earlier: usize) -> app::Result<SurveyId> {
    let (root, today) = (place::get_root(uow.tx)?, uow.today);
    let mut roll = survey::load_roll(uow.tx, root.id, &[], (today, today), u16::MAX, today)?;
    let invented: BTreeSet<HouseholdId> = (0..earlier).map(|_| uow.chance.key().into()).collect();
    let places = roll.households.len();
    roll.households
        .values_mut()
        .enumerate()
        .for_each(|(at, homes)| homes.extend(invented.iter().skip(at).step_by(places)));
    let questions: Vec<String> =
        (1..=CHOICE_QUESTIONS).map(|n| format!("{n}. 这样办好不好？\n○很好 ○好 ○一般 ○不好")).collect();
    let pasted =
        surveys::import::parse_pasted_text(&format!("问卷\n{}\n10. 还想说什么？[填空题]", questions.join("\n")));
    let host = SurveyHost { place: root.id, role: StaffRole::County, organisation: None, name: root.name };
    let (planned, numbered) = Survey::new_draft(SurveyTemplate::Field, &host, (uow.new_id(), uow.now, today))
        .with_questions(&pasted, "")
        .and_then(|it| it.with_days(today, today.plus_days(9), today))
        .and_then(|it| it.freeze_roll(roll, None, today, uow.chance))
        .refuse()?;
    let one = planned.open().refuse()?;
    uow.insert(&one, AuditVerb::Create)?;
    survey::insert_roll(uow.tx, one.id, &numbered)?;
    for (n, home) in invented.into_iter().enumerate() {
        let mut sheet = vec![RawAnswer { ticks: [n / places % 4].into(), text: String::new() }; CHOICE_QUESTIONS];
        sheet.push(RawAnswer { text: REMARK.to_owned(), ..RawAnswer::default() });
        let by = Respondent::find(uow.tx, &one, home.uuid())?;
        record_online_answer(uow, &one, by, &one.questionnaire().clean_sheet(&sheet))?;
    }
    Ok(one.id)
}

/// Signs in one member of each household.
fn create_sessions(uow: &mut UnitOfWork<'_, '_>) -> app::Result<Vec<String>> {
    let (root, mut homes, mut sessions) = (place::get_root(uow.tx)?.id, BTreeMap::new(), Vec::new());
    for village in place::list_villages(uow.tx, root, uow.today, "", 1000)? {
        let members = membership::list_by_kind(uow.tx, village.id, MembershipKind::Villager, 50_000)?
            .into_iter()
            .map(|one| one.membership);
        homes.extend(members.filter(|one| one.until.is_none()).filter_map(|one| Some((one.household?, one))));
    }
    for (n, one) in homes.into_values().enumerate() {
        let own = create_account_for_phone(uow.new_id(), &format!("199{n:08}"), one.place, uow.today).refuse()?;
        uow.insert(&own, AuditVerb::Create)?;
        account::upsert_resident_link(uow.tx, &own.link_resident(one.resident, &[], uow.today).refuse()?)?;
        sessions.push(web::begin_session(
            uow.tx,
            own.id,
            Some(one.resident),
            SessionLifetime::Long,
            uow.now,
            uow.chance,
        )?);
    }
    Ok(sessions)
}

/// Returns a server, and each household's filled form. The worker is off, because its time would count for the answers.
fn prepare_county(folder: &Path, surveys: usize, earlier: usize) -> Result<(ServerProcess, Vec<Vec<u8>>)> {
    let database = folder.join("wugong.db").display().to_string();
    start_demo_server(&[], &[], folder, &database)?.stop()?;
    let db = crate::open_database(&database, 1)?;
    let prepare = move |uow: &mut UnitOfWork<'_, '_>| -> app::Result<(Vec<SurveyId>, Vec<String>)> {
        Ok((
            (0..surveys).map(|_| open_answered_survey(uow, earlier)).collect::<app::Result<_>>()?,
            create_sessions(uow)?,
        ))
    };
    let prepared =
        installation::write_as_operator(&db, &installation::select_county(&db, None)?, move |uow| Ok(prepare(uow)))?;
    let (ids, sessions) = prepared.map_err(|error| anyhow::anyhow!("preparing the surveys: {error:?}"))?;
    drop(db);
    let server = start_server_without_worker(folder, &database)?;
    let (host, mut requests) = (server.address.to_string(), Vec::new());
    let names: Vec<String> = (1..=CHOICE_QUESTIONS).map(|n| format!("pick-{n}")).collect();
    for (session, id) in sessions.iter().zip(ids.iter().cycle()) {
        let path = format!("/surveys/{id}/answer");
        let html = fetch_body(server.address, add_session_cookie(build_get_request(&path, &host), Some(session)))?;
        let mut fields =
            ["csrf", "form"].map(|name| (name, list_values_after(&html, name).next().unwrap_or_default())).to_vec();
        fields.extend(names.iter().map(|name| (name.as_str(), "2")).chain([("text-10", REMARK)]));
        requests.push(add_session_cookie(build_form_post_request(&path, &host, "192.0.2.1", &fields), Some(session)));
    }
    Ok((server, requests))
}

fn send_answers(server: &ServerProcess, requests: &[Vec<u8>]) -> Result<LoadStats> {
    let requests: Arc<[Vec<u8>]> = requests.into();
    let next = move |person: usize, turn: usize| requests.get(turn * CONCURRENT_WRITERS + person).cloned();
    run_saturating_load(server.address, CONCURRENT_WRITERS, Duration::MAX, next, |answer| {
        answer.header("location").is_some_and(|to| to.ends_with("?answered=1"))
    })
}

pub(super) fn measure_answers(table: &mut BenchReport, times: LoadDurationAndRounds, folder: &Path) -> Result<()> {
    const TURN: usize = COSTED_ANSWERS / 5;
    table.begin_section("A survey of ten questions with 100 and with 100,000 answers (SQLite)");
    let mut counties =
        [prepare_county(&folder.join("few"), SMALL_SURVEYS, 100)?, prepare_county(&folder.join("many"), 1, 100_000)?];
    let mut costs = [0.0; 2];
    for _ in 0..COSTED_ANSWERS / TURN {
        for ((server, requests), cost) in counties.iter_mut().zip(&mut costs) {
            let before = read_cpu_time(server.pid())?;
            send_answers(server, &requests.split_off(requests.len().checked_sub(TURN).context("too few households")?))?;
            *cost += read_cpu_time(server.pid())?.saturating_sub(before).as_secs_f64() * 1000.0
                / count_to_f64(COSTED_ANSWERS);
        }
    }
    table.report_growth_against_limit("CPU ms for one answer", &costs, COST_RATIO_MAX);
    let [_, (server, requests)] = &counties;
    let (village, mut sent, mut turns) = (BenchPages::discover(server.address)?.village, 0, Vec::new());
    for round in requests.chunks(requests.len().div_ceil(times.rounds.try_into()?).max(1)) {
        turns.push(BaselineComparison {
            ours: send_answers(server, round)?,
            baseline: write::send_needs(server, &village, times, &mut sent)?,
        });
    }
    table.report_ratio_against_goal(
        "answers, against needs",
        &pick_median(turns).context("no turn was measured")?,
        RATE_RATIO_MIN,
    );
    Ok(())
}
