//! The demo county: the same seed makes the same county, nothing in it is out of order, and every state that a person can meet is
//! there.

use crate::town::Town;
use civic::build::project::ProjectState;
use civic::decide::attendance::AttendanceState;
use civic::decide::meeting::{InformalMeetingFormat, MeetingState};
use civic::decide::motion::{BallotMode, MotionState, VoteOutcome};
use civic::decide::objection::{ObjectionOutcome, ObjectionState};
use civic::decide::point::DiscussionPointOutcome;
use civic::decide::resolution::ResolutionState;
use civic::decide::topic::TopicState;
use civic::id::CountyId;
use civic::intake::answer::AnswerDeliveryState;
use civic::intake::need::{AdoptionDecision, NeedState, SubmissionChannel, TriageDecision};
use civic::lifecycle::matter::DecisionStageState;
use civic::manage::convention::UpkeepAgreementState;
use civic::manage::facility::{FacilityKind, FacilityState};
use civic::manage::inspection::InspectionState;
use civic::manage::roster::{RosterState, ShiftState};
use civic::people::activity::{ActivityKind, ActivityState};
use civic::people::card::SignInCardState;
use civic::people::membership::MembershipKind;
use civic::people::organisation::OrganisationState;
use civic::programme::announcement::AnnouncementState;
use civic::programme::question::{QuestionChannel, QuestionState};
use civic::programme::work_plan::TaskState;
use civic::rules::DecisionBody;
use civic::token::StrEnum;
use demo::{DemoCountySize, DemoSummary, generate_demo_county};
use std::collections::BTreeSet;
use std::sync::LazyLock;
use store::Error;
use store::files::FileStore;
use store::record::verify::VerifyReport;

/// A demo county that is made once for all who only read it: making it takes longer than most of them.
struct Made {
    town: Town,
    summary: DemoSummary,
    /// The last entry of its record when it was made, and what a check of all of them found.
    head: (i64, Vec<u8>),
    report: VerifyReport,
}

impl Made {
    fn of(town: Town, seed: u64, size: DemoCountySize) -> Self {
        town.at("2026-11-24 15:40");
        let files = FileStore::open(&town.data.join("files")).unwrap();
        let summary = generate_demo_county(&town.db, &files, seed, town.now(), size, &mut |_| {}).unwrap();
        let head = town.db.read_blocking(summary.county, |tx| {
            tx.fetch_one::<(i64, Vec<u8>)>("SELECT seq, hash FROM entry_head WHERE county_id = $1", &[])
        });
        let report = store::record::verify::verify_county(&town.db, summary.county).unwrap();
        assert_eq!(report.problems, [], "{}", town.engine);
        for store::entity::EntityDescriptor { name, swapped, .. } in store::entity::describe_entities() {
            let columns = town.db.read_blocking(summary.county, swapped).unwrap();
            assert!(columns.is_empty(), "FIELDS and FromRow of {name} disagree on {}: {columns:?}", town.engine);
        }
        Self { head: head.unwrap(), report, summary, town }
    }

    /// As `of` the usual seed, open to browsers.
    fn served(town: Town) -> Self {
        let made = Self::of(town, 7, DemoCountySize::MINIMAL);
        made.town.name_county(made.summary.county, "demo.test");
        // A server that runs already looks for new counties after a while.
        made.town.wait_minutes(1);
        made.town.db.take_repeated_statements();
        made
    }
}

fn on_sqlite() -> &'static Made {
    static MADE: LazyLock<Made> = LazyLock::new(|| Made::served(Town::on_sqlite()));
    &MADE
}

fn on_every_engine() -> impl Iterator<Item = &'static Made> {
    static MADE: LazyLock<Made> = LazyLock::new(|| Made::served(Town::on_postgres()));
    [on_sqlite(), &MADE].into_iter()
}

pub fn shared_on_every_engine() -> impl Iterator<Item = &'static Town> {
    on_every_engine().map(|made| &made.town)
}

/// A demo county for a test that writes to it.
pub fn serve_own(town: Town) -> Town {
    Made::served(town).town
}

pub fn shared() -> (&'static Town, CountyId) {
    (&on_sqlite().town, on_sqlite().summary.county)
}

/// What a statement finds in the demo county, as words.
fn words(town: &Town, county: CountyId, sql: &'static str) -> BTreeSet<String> {
    let rows: Vec<(String,)> = town.db.read_blocking(county, move |tx| tx.fetch_all::<(String,)>(sql, &[])).unwrap();
    rows.into_iter().map(|(word,)| word).collect()
}

fn number(town: &Town, county: CountyId, sql: &'static str) -> i64 {
    town.db.read_blocking(county, move |tx| tx.fetch_number(sql, &[])).unwrap()
}

/// Every value of an enum stands somewhere in a column.
fn all<T: StrEnum>(town: &Town, county: CountyId, sql: &'static str) {
    let found = words(town, county, sql);
    let missing: Vec<&str> = T::ALL.iter().map(|token| token.as_str()).filter(|word| !found.contains(*word)).collect();
    assert_eq!(missing, [""; 0], "{} in {}", T::NAME, town.engine);
}

#[test]
#[ignore = "ci: generates the demo"]
fn the_same_seed_makes_the_same_county_on_every_engine_and_its_record_verifies() {
    let expected = on_sqlite();
    for made in on_every_engine() {
        let engine = made.town.engine;
        let (summary, same) = (&made.summary, &expected.summary);
        assert_eq!((summary.county, summary.entries), (same.county, same.entries), "{engine}");
        assert_eq!(made.head, expected.head, "{engine}");
        let sealed = usize::try_from(made.report.sealed).unwrap();
        assert_eq!((made.report.waiting, sealed), (0, summary.entries), "{engine}");
    }
}

#[test]
#[ignore = "long: generates the demo"]
fn the_usual_county_has_twenty_thousand_residents() {
    let made = Made::of(Town::on_sqlite(), 7, DemoCountySize::REALISTIC_VILLAGES).summary;
    assert!((20_000..24_000).contains(&made.residents), "{made}");
    assert!((330..430).contains(&made.matters), "{made}");
}

#[test]
#[ignore = "long: generates the demo"]
fn another_seed_makes_another_county_and_any_size_is_reached() {
    let size = DemoCountySize { residents: 9_000, matters: 250, ..DemoCountySize::MINIMAL };
    let (first, second) = (on_sqlite(), Made::of(Town::on_sqlite(), 3, size));
    assert_ne!(first.head, second.head);
    let (small, large) = (&first.summary, &second.summary);
    assert!((2_000..3_200).contains(&small.households), "{small}");
    assert!((7_000..9_000).contains(&small.residents), "{small}");
    assert!((330..430).contains(&small.matters), "{small}");
    assert!((size.residents..13_000).contains(&large.residents), "{large}");
    assert!((small.matters + 1..520).contains(&large.matters), "{large}");
}

#[test]
#[ignore = "ci: generates the demo"]
fn every_state_that_a_person_can_meet_is_there() {
    let (town, county) = shared();
    assert_eq!(number(town, county, "SELECT COUNT(*) FROM revision WHERE county_id = $1"), 1);
    all::<DecisionStageState>(town, county, "SELECT DISTINCT plan FROM matter WHERE county_id = $1");
    all::<NeedState>(town, county, "SELECT DISTINCT state FROM need WHERE county_id = $1");
    all::<SubmissionChannel>(town, county, "SELECT DISTINCT via FROM need WHERE county_id = $1");
    all::<TriageDecision>(
        town,
        county,
        "SELECT DISTINCT sorting FROM need WHERE county_id = $1 AND sorting IS NOT NULL",
    );
    all::<AdoptionDecision>(
        town,
        county,
        "SELECT DISTINCT adoption FROM need WHERE county_id = $1 AND adoption IS NOT NULL",
    );
    all::<AnswerDeliveryState>(town, county, "SELECT DISTINCT state FROM answer WHERE county_id = $1");
    all::<TopicState>(town, county, "SELECT DISTINCT state FROM topic WHERE county_id = $1");
    all::<MeetingState>(town, county, "SELECT DISTINCT state FROM meeting WHERE county_id = $1 AND body IS NOT NULL");
    all::<InformalMeetingFormat>(
        town,
        county,
        "SELECT DISTINCT form FROM meeting WHERE county_id = $1 AND form IS NOT NULL",
    );
    // The demo's collectives are too small for representatives.
    all::<DecisionBody>(
        town,
        county,
        "SELECT body FROM meeting WHERE county_id = $1 AND body IS NOT NULL UNION SELECT 'collective_rep_meeting'",
    );
    all::<DiscussionPointOutcome>(
        town,
        county,
        "SELECT DISTINCT outcome FROM point WHERE county_id = $1 AND outcome IS NOT NULL",
    );
    all::<AttendanceState>(town, county, "SELECT DISTINCT state FROM attendance WHERE county_id = $1");
    all::<MotionState>(town, county, "SELECT DISTINCT state FROM motion WHERE county_id = $1");
    all::<BallotMode>(town, county, "SELECT DISTINCT ballot_mode FROM motion WHERE county_id = $1");
    all::<VoteOutcome>(
        town,
        county,
        "SELECT DISTINCT outcome FROM motion WHERE county_id = $1 AND outcome IS NOT NULL",
    );
    all::<ResolutionState>(town, county, "SELECT DISTINCT state FROM resolution WHERE county_id = $1");
    all::<ProjectState>(town, county, "SELECT DISTINCT state FROM project WHERE county_id = $1");
    // What follows the works, in every state in which a visitor has something to look at or to do.
    let ended = [
        "SELECT COUNT(*) FROM matter WHERE county_id = $1 AND kind = 'service' AND share = 'open'",
        "SELECT COUNT(*) FROM defect WHERE county_id = $1 AND state = 'open'",
        "SELECT COUNT(*) FROM claim WHERE county_id = $1 AND state = 'claimed'",
        "SELECT COUNT(*) FROM claim WHERE county_id = $1 AND state = 'approved'",
        "SELECT COUNT(*) FROM payment WHERE county_id = $1 AND state = 'entered'",
        "SELECT COUNT(*) FROM payment WHERE county_id = $1 AND state = 'confirmed'",
        "SELECT COUNT(*) FROM final_account WHERE county_id = $1 AND state = 'checked'",
    ];
    for sql in ended {
        assert!(number(town, county, sql) > 0, "nothing for {sql}");
    }
    let bare = "SELECT COUNT(*) FROM project p WHERE p.county_id = $1 AND p.state = 'accepted'
        AND NOT EXISTS (SELECT 1 FROM acceptance a WHERE a.county_id = $1 AND a.project_id = p.id AND a.passed_on IS NOT NULL)";
    assert_eq!(number(town, county, bare), 0, "what was accepted has its acceptance");

    all::<ObjectionState>(town, county, "SELECT DISTINCT state FROM objection WHERE county_id = $1");
    all::<ObjectionOutcome>(
        town,
        county,
        "SELECT DISTINCT outcome FROM objection WHERE county_id = $1 AND outcome IS NOT NULL",
    );
    all::<ActivityKind>(town, county, "SELECT DISTINCT kind FROM activity WHERE county_id = $1");
    all::<ActivityState>(town, county, "SELECT DISTINCT state FROM activity WHERE county_id = $1");
    all::<TaskState>(town, county, "SELECT DISTINCT state FROM task WHERE county_id = $1");
    all::<AnnouncementState>(town, county, "SELECT DISTINCT state FROM announcement WHERE county_id = $1");
    all::<QuestionState>(town, county, "SELECT DISTINCT state FROM question WHERE county_id = $1");
    all::<QuestionChannel>(town, county, "SELECT DISTINCT channel FROM question WHERE county_id = $1");
    all::<FacilityState>(town, county, "SELECT DISTINCT state FROM facility WHERE county_id = $1");
    all::<FacilityKind>(town, county, "SELECT DISTINCT kind FROM facility WHERE county_id = $1");
    all::<UpkeepAgreementState>(town, county, "SELECT DISTINCT state FROM convention WHERE county_id = $1");
    all::<RosterState>(town, county, "SELECT DISTINCT state FROM roster WHERE county_id = $1");
    all::<ShiftState>(town, county, "SELECT DISTINCT state FROM roster_slot WHERE county_id = $1");
    all::<InspectionState>(town, county, "SELECT DISTINCT state FROM inspection WHERE county_id = $1");
    all::<SignInCardState>(town, county, "SELECT DISTINCT state FROM card WHERE county_id = $1");
    all::<MembershipKind>(
        town,
        county,
        "SELECT kind FROM membership WHERE county_id = $1 UNION SELECT 'collective_rep'",
    );
    let states = words(town, county, "SELECT DISTINCT state FROM organisation WHERE county_id = $1");
    assert!(states.len() + 1 >= OrganisationState::ALL.len(), "{states:?}");
    let branches =
        "SELECT COUNT(*) FROM organisation WHERE county_id = $1 AND branch AND kind IN ('intellectuals', 'new_strata')";
    assert_eq!(number(town, county, branches), 18, "the eighteen branches of the two associations");
    // A meeting that was taken up again, one held on paper, one put off and called a second time, a recount.
    for sql in [
        "SELECT COUNT(*) FROM meeting WHERE county_id = $1 AND reconvened_from_id IS NOT NULL AND state = 'closed'",
        "SELECT COUNT(*) FROM meeting WHERE county_id = $1 AND on_paper AND body IS NOT NULL AND state = 'closed'",
        "SELECT COUNT(*) FROM convocation c WHERE county_id = $1 AND EXISTS (SELECT 1 FROM convocation d
         WHERE d.county_id = $1 AND d.meeting_id = c.meeting_id AND d.id > c.id)",
        "SELECT COUNT(*) FROM motion_count WHERE county_id = $1 AND turn > 1",
        "SELECT COUNT(*) FROM motion_count WHERE county_id = $1 AND in_favour = against AND outcome = 'not_passed'",
        "SELECT COUNT(*) FROM posting_correction WHERE county_id = $1 AND substantial",
        "SELECT COUNT(*) FROM posting_correction WHERE county_id = $1 AND NOT substantial",
        "SELECT COUNT(*) FROM matter WHERE county_id = $1 AND merged_into IS NOT NULL",
        // A place that needs an association and has none, one that needs none; a base at work, one that is not yet; a late task.
        "SELECT COUNT(*) FROM should_build WHERE county_id = $1 AND should AND kind = 'chamber'",
        "SELECT COUNT(*) FROM should_build WHERE county_id = $1 AND NOT should",
        "SELECT COUNT(*) FROM practice_base WHERE county_id = $1 AND state = 'running'",
        "SELECT COUNT(*) FROM practice_base WHERE county_id = $1 AND state = 'preparing'",
        "SELECT COUNT(*) FROM task WHERE county_id = $1 AND state = 'open' AND due_on < '2026-11-24' AND evidence <> ''",
        "SELECT COUNT(*) FROM local_brand WHERE county_id = $1",
        // A question that the office forgot, one that it answered late, an announcement that was corrected.
        "SELECT COUNT(*) FROM question WHERE county_id = $1 AND state = 'waiting' AND due_on < '2026-11-24'",
        "SELECT COUNT(*) FROM question WHERE county_id = $1 AND state = 'answered' AND answered_on > due_on",
        "SELECT COUNT(*) FROM announcement WHERE county_id = $1 AND corrections > 0",
        // Somebody who only spoke, and somebody whose words stand beside the voice.
        "SELECT COUNT(*) FROM need n JOIN file f ON f.county_id = n.county_id AND f.id = n.audio_id
         WHERE n.county_id = $1 AND f.kind = 'voice' AND n.what IS NULL",
        "SELECT COUNT(*) FROM need n JOIN file f ON f.county_id = n.county_id AND f.id = n.audio_id
         WHERE n.county_id = $1 AND f.kind = 'voice' AND n.what IS NOT NULL",
        "SELECT COUNT(*) FROM membership WHERE county_id = $1 AND represents IS NOT NULL",
    ] {
        assert!(number(town, county, sql) > 0, "{sql}");
    }
}

#[test]
#[ignore = "ci: generates the demo"]
fn the_demo_is_alive_on_the_day_on_which_it_is_made() {
    let (town, county) = shared();
    for sql in [
        "SELECT COUNT(*) FROM referral WHERE county_id = $1 AND step = 'answered' AND from_organisation_id IS NOT NULL",
        "SELECT COUNT(*) FROM referral WHERE county_id = $1 AND step = 'climbed' AND organisation_id IS NOT NULL",
        "SELECT COUNT(*) FROM matter WHERE county_id = $1 AND before_photo_id IS NOT NULL",
        "SELECT COUNT(*) FROM need WHERE county_id = $1 AND state IN ('raised', 'sorted') AND due_on = '2026-11-24'",
        "SELECT COUNT(*) FROM need WHERE county_id = $1 AND state IN ('raised', 'sorted') AND due_on < '2026-11-24'",
        "SELECT COUNT(*) FROM objection WHERE county_id = $1 AND state = 'waiting' AND due_on < '2026-11-24'",
        "SELECT COUNT(*) FROM point WHERE county_id = $1 AND outcome IS NULL AND due_on < '2026-11-24'",
        "SELECT COUNT(*) FROM posting WHERE county_id = $1 AND state = 'up' AND until_on > '2026-11-28'",
        "SELECT COUNT(*) FROM posting WHERE county_id = $1 AND state = 'up' AND until_on = '2026-11-24'",
        "SELECT COUNT(*) FROM meeting WHERE county_id = $1 AND state = 'convened' AND held_on = '2026-11-24'",
        "SELECT COUNT(*) FROM meeting WHERE county_id = $1 AND state = 'convened' AND held_on > '2026-11-30'",
        "SELECT COUNT(*) FROM meeting WHERE county_id = $1 AND state = 'closed' AND held_on < '2026-10-24'",
    ] {
        assert!(number(town, county, sql) > 0, "{sql}");
    }
    // Nothing lies in the future but what was announced, and nothing is due that could have been settled by itself.
    for sql in [
        "SELECT COUNT(*) FROM need WHERE county_id = $1 AND (raised_on > '2026-11-24' OR answered_on > '2026-11-24')",
        "SELECT COUNT(*) FROM meeting WHERE county_id = $1 AND state = 'closed' AND held_on > '2026-11-24'",
        "SELECT COUNT(*) FROM posting WHERE county_id = $1 AND posted_on > '2026-11-24'",
    ] {
        assert_eq!(number(town, county, sql), 0, "{sql}");
    }
    let due = town.db.read_blocking(county, move |tx| {
        let today = civic::time::Day::parse("2026-11-24").ok_or(Error::Missing)?;
        store::decide::posting::list_matters_ready_to_disclose(tx, today, None, 100)
    });
    assert_eq!(due.unwrap(), []);
}

#[test]
#[ignore = "ci: generates the demo"]
fn everybody_whom_a_visitor_can_play_is_there_and_every_village_has_its_posts() {
    let (town, county) = shared();
    let today = town.today();
    let roles = town.db.read_blocking(county, move |tx| store::people::account::list_demo_roles(tx, today)).unwrap();
    let named: Vec<&str> = roles.iter().map(|role| role.role).collect();
    assert_eq!(named, store::people::account::DEMO_LOGINS);
    let places: Vec<&str> = roles.iter().map(|role| role.place_name.as_str()).collect();
    assert_eq!(
        places,
        [
            "柳塆",
            "柳塆",
            "竹溪村",
            "竹溪村",
            "竹溪村",
            "官桥镇",
            "青渡县",
            "青渡县",
            "官桥镇",
            "官桥镇",
            "青渡县",
            "官桥镇"
        ]
    );
    for post in ["committee", "facilitator", "supervision"] {
        let without = format!(
            "SELECT COUNT(*) FROM place p WHERE county_id = $1 AND kind IN ('village', 'community') AND NOT EXISTS
             (SELECT 1 FROM standing s WHERE s.county_id = $1 AND s.place_id = p.id AND s.post = '{post}')"
        );
        assert_eq!(number(town, county, without.leak()), 0, "{post}");
    }
    // Nobody signs in with a name and a password: there is none.
    assert_eq!(number(town, county, "SELECT COUNT(*) FROM account WHERE county_id = $1 AND password IS NOT NULL"), 0);
    // No page of a village is empty.
    let empty = "SELECT COUNT(*) FROM place p WHERE county_id = $1 AND kind IN ('village', 'community') AND NOT EXISTS
         (SELECT 1 FROM matter m WHERE m.county_id = $1 AND m.village_id = p.id)";
    assert_eq!(number(town, county, empty), 0);
}

#[test]
#[ignore = "ci: generates the demo"]
fn the_demo_says_nothing_that_nobody_may_be_asked_and_shows_nobodys_words() {
    let (town, county) = shared();
    let touchy = [
        "党", "政治", "佛", "庙", "民族", "生病", "病人", "残疾", "低保", "贫困", "罚", "排名", "签到", "评比", "选举",
        "捐款",
    ];
    for sql in [
        "SELECT title FROM matter WHERE county_id = $1 AND title IS NOT NULL",
        "SELECT title || background || affected || COALESCE(reason, '') FROM topic WHERE county_id = $1",
        "SELECT COALESCE(title, '') || COALESCE(venue, '') || COALESCE(reason, '') FROM meeting WHERE county_id = $1",
        "SELECT text || COALESCE(taken_by, '') || COALESCE(reason, '') FROM point WHERE county_id = $1",
        "SELECT text FROM motion WHERE county_id = $1",
        "SELECT text || hangs_at FROM posting WHERE county_id = $1",
        "SELECT text || COALESCE(answer, '') FROM objection WHERE county_id = $1",
        "SELECT COALESCE(document, '') FROM standing WHERE county_id = $1",
    ] {
        for text in words(town, county, sql) {
            assert!(!touchy.iter().any(|word| text.contains(word)), "{text}");
        }
    }
    let ids = town.db.read_blocking(county, |tx| {
        tx.fetch_all::<(civic::id::NeedId,)>("SELECT id FROM need WHERE county_id = $1", &[])
    });
    for (id,) in ids.unwrap() {
        let need = town.db.read_blocking(county, move |tx| tx.get(id)).unwrap();
        // What the committee wrote for everybody is not what somebody said.
        assert!(need.public_text.is_none() || need.public_text != need.what);
        let text: String = [need.what, need.public_text, need.reply, need.reason].into_iter().flatten().collect();
        assert!(!touchy.iter().any(|word| text.contains(word)), "{text}");
    }
}

#[test]
#[ignore = "ci: generates the demo"]
fn the_demos_public_texts_pass_the_check() {
    use civic::moderation::{HarmKind, find_harmful_content};
    let (town, county) = shared();
    let signed = ["kept_by", "recorder", "mover", "seconder", "teller", "scrutineer", "safety", "name"];
    let sql = "SELECT id FROM place WHERE county_id = $1 AND (village_id IS NULL OR village_id = id)";
    let mut stopped = BTreeSet::new();
    for (place,) in town.db.read_blocking(county, move |tx| tx.fetch_all::<(civic::id::PlaceId,)>(sql, &[])).unwrap() {
        let texts = town.db.write_blocking(county, move |tx| {
            let (at, mut texts) = (tx.get(place)?, store::moderation::published::list_texts(tx, place, None)?);
            let known = store::moderation::known::load_known_residents(
                tx,
                &at,
                &texts.iter().map(|one| one.text.as_str()).collect::<String>(),
            )?;
            texts.retain(|one| {
                find_harmful_content(&one.text, &known)
                    .iter()
                    .any(|alarm| alarm.harm != HarmKind::Name || !signed.contains(&one.column))
            });
            Ok::<_, store::Error>(tx.commit_unaudited(store::UnauditedWriteReason::Nothing, texts))
        });
        stopped.extend(texts.unwrap().into_iter().map(|one| (one.column, one.text)));
    }
    assert_eq!(stopped, BTreeSet::new());
}

/// The addresses of this site to which a page leads, without what stands behind `#`.
fn leads_to(page: &crate::page::Page) -> Vec<String> {
    let html = page.html();
    let found = html.split("href=\"").skip(1).filter_map(|rest| rest.split('"').next());
    let own = found.filter(|href| href.starts_with('/') && !href.starts_with("/assets") && !href.starts_with("/set?"));
    own.map(|href| href.split('#').next().unwrap_or(href).replace("&amp;", "&")).collect()
}

/// Looks at the demo county as a visitor who follows every link, breadth first, and says where one leads to nothing.
fn walk(town: &Town, visitor: &crate::page::Visitor, from: &[&str], pages_max: usize) -> Vec<String> {
    let mut seen: BTreeSet<String> = from.iter().map(|path| (*path).to_owned()).collect();
    // Each with the page that leads to it.
    let mut queue: std::collections::VecDeque<(String, String)> =
        seen.iter().map(|path| (path.clone(), String::new())).collect();
    let (mut lost, mut looked) = (Vec::new(), 0);
    while let Some((path, from)) = queue.pop_front() {
        if looked == pages_max {
            break;
        }
        looked += 1;
        let page = visitor.get(&path);
        lost.extend(town.db.take_repeated_statements().into_iter().map(|sql| format!("{path} asks row by row: {sql}")));
        match page.status.as_u16() {
            200 => {
                for next in leads_to(&page) {
                    if seen.insert(next.clone()) {
                        queue.push_back((next, path.clone()));
                    }
                }
            }
            // Signing in, or choosing who one is.
            303 => {}
            status => lost.push(format!("{status} {path} on {from}")),
        }
    }
    lost
}

#[test]
#[ignore = "ci: generates the demo"]
fn whoever_follows_the_links_of_the_demo_finds_a_page_behind_each() {
    let Made { town, summary: made, .. } = on_sqlite();
    let mut lost = Vec::new();
    for role in [None].into_iter().chain(store::people::account::DEMO_LOGINS.map(Some)) {
        let visitor = town.visitor().at_host("demo.test");
        if let Some(role) = role {
            visitor.get("/demo").ok().form("/demo").press("role", role).is(303);
        }
        let tour = format!("/m/{}", made.tour.number);
        let found = walk(town, &visitor, &["/", &tour, "/p/429921100201"], 150);
        lost.extend(found.into_iter().map(|line| format!("{} {line}", role.unwrap_or("anybody"))));
    }
    assert_eq!(lost, [""; 0], "links that lead to nothing, or to a wasteful page");
}

#[test]
#[ignore = "long: generates the demo"]
fn the_fullest_pages_take_few_round_trips() {
    let Some(Made { town, summary, .. }) = on_every_engine().nth(1) else { return };
    // Other tests read this county at the same time, so this one counts on a connection of its own.
    let db = store::Db::open(&store::DbOptions { url: town.db.url().to_owned(), threads: 1 }).unwrap();
    let app = town.app_with(|setup| setup.db = db.clone());
    let visitor = crate::page::Visitor::new(site::build_router(app), town.runtime.clone(), "demo.test");
    let numbers = words(town, summary.county, "SELECT number FROM matter WHERE county_id = $1 AND build <> 'ahead'");
    let count = |path: &str| {
        // The first request prepares the statements.
        visitor.get(path).ok();
        let before = db.round_trip_count();
        visitor.get(&format!("{path}{}uncached", if path.contains('?') { '&' } else { '?' })).ok();
        db.round_trip_count() - before
    };
    assert_eq!((count("/"), numbers.iter().map(|number| count(&format!("/m/{number}"))).max()), (7, Some(7)));
    assert!(numbers.iter().all(|number| count(&format!("/m/{number}?all=1&map=1")) <= 13));
}

/// The first id that a statement finds in the demo county.
fn id(town: &Town, county: CountyId, sql: &'static str) -> uuid::Uuid {
    let found: Option<(uuid::Uuid,)> = town.db.read_blocking(county, move |tx| tx.fetch_optional(sql, &[])).unwrap();
    found.unwrap_or_else(|| panic!("nothing: {sql}")).0
}

#[test]
#[ignore = "long: generates the demo"]
fn every_list_of_the_demo_goes_out_as_files_with_the_lines_of_its_page() {
    for Made { town, summary, .. } in on_every_engine() {
        let id = |sql| id(town, summary.county, sql);
        let announcement =
            id("SELECT announcement_id FROM question WHERE county_id = $1 AND answer IS NOT NULL LIMIT 1");
        let survey = id("SELECT id FROM survey WHERE county_id = $1 AND answered >= 10 LIMIT 1");
        let programme = id("SELECT programme_id FROM task WHERE county_id = $1 LIMIT 1");
        let organisation = id("SELECT organisation_id FROM activity WHERE county_id = $1 LIMIT 1");
        let diary = id("SELECT project_id FROM works WHERE county_id = $1 LIMIT 1");
        let village = "429921100201";
        let lists = [
            (None, format!("/p/{village}/matters")),
            (None, format!("/p/{village}/stages/decide")),
            (None, format!("/meetings?at={village}&past=1")),
            (None, format!("/resolutions?at={village}")),
            (None, format!("/postings?at={village}")),
            (None, "/projects".to_owned()),
            (None, format!("/projects/{diary}/works")),
            (None, format!("/facilities?at={village}")),
            (None, "/organisations".to_owned()),
            (None, format!("/organisations/{organisation}?list=activities")),
            (None, "/coverage".to_owned()),
            (None, "/bases".to_owned()),
            (None, format!("/programmes/{programme}?list=tasks")),
            (None, format!("/announcements?at={village}")),
            (None, format!("/announcements/{announcement}")),
            (None, format!("/surveys/{survey}")),
            (None, "/cases".to_owned()),
            (Some("demo-committee"), format!("/needs?v={village}&tab=answered")),
            (Some("demo-committee"), "/work?tab=all".to_owned()),
            (Some("demo-committee"), format!("/roll?village={village}")),
            (Some("demo-committee"), format!("/roll/members?village={village}&as=representative")),
            (Some("demo-township"), "/standings".to_owned()),
        ];
        for (role, path) in lists {
            let visitor = town.visitor().at_host("demo.test");
            if let Some(role) = role {
                visitor.get("/demo").ok().form("/demo").press("role", role).is(303);
            }
            let page = visitor.get(&path).ok();
            let file = page.choose("list-xlsx").ok();
            let rows = crate::workbook::rows(&file.bytes);
            let csv = page.choose("list-csv").ok().html();
            assert!(rows.len() > 1 && csv.lines().count() >= rows.len(), "{path} in {}", town.engine);
            // The first lines of the file are those of the page.
            let text = page.text();
            let on_page = |row: &Vec<String>| row.iter().any(|cell| cell.chars().count() > 1 && text.contains(cell));
            assert!(rows.iter().skip(1).take(3).all(on_page), "{path}: {:?}\n{text}", rows.get(1..4));
        }
    }
}

#[test]
#[ignore = "ci: generates the demo"]
fn the_demo_has_a_talk_that_two_phones_held_without_a_network() {
    let talk = shared().0.visitor().at_host("demo.test").get("/demo").ok().click("两部手机").ok();
    talk.says("2部手机").says("塘边留个小门").says("后山的沟").hides("好下去洗衣");
}

#[test]
#[ignore = "ci: generates the demo"]
fn the_demos_home_page_shows_pictures_of_places() {
    let visitor = shared().0.visitor().at_host("demo.test");
    let html = visitor.get("/").ok().html();
    let source =
        html.split("src=\"").filter_map(|rest| rest.split('"').next()).find(|to| to.contains("/photo")).unwrap();
    assert_eq!(visitor.get(source).ok().header("content-type"), Some("image/jpeg"));
}

#[test]
#[ignore = "ci: generates the demo"]
fn the_demos_proposal_lacks_one_household() {
    let (town, county) = shared();
    let count = |sql| town.db.read_blocking(county, move |tx| tx.fetch_number(sql, &[])).unwrap();
    assert_eq!(
        count("SELECT COUNT(DISTINCT household_id) FROM idea_support WHERE county_id = $1"),
        count("SELECT MAX(support) FROM idea WHERE county_id = $1") + 4
    );
}
