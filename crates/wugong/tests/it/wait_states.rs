//! No state is forgotten: each one that `docs/reference` draws waits for somebody or for a day, is final, or may last for a stated reason.

use civic::build::acceptance::{Acceptance, Defect};
use civic::build::claim::{Claim, Payment};
use civic::build::contribution::Contribution;
use civic::build::final_account::FinalAccount;
use civic::build::procedure::appraisal::Appraisal;
use civic::build::procedure::tender::Tender;
use civic::build::project::Project;
use civic::decide::conversation::{Conversation, StatementBacklog};
use civic::decide::meeting::Meeting;
use civic::decide::objection::Objection;
use civic::decide::panel::Panel;
use civic::decide::poll::Poll;
use civic::decide::posting::PublicNotice;
use civic::decide::promise::Promise;
use civic::decide::resolution::Resolution;
use civic::evaluate::rectification::Rectification;
use civic::intake::need::Need;
use civic::lifecycle::matter::{DecisionStageState, Matter};
use civic::manage::convention::UpkeepAgreement;
use civic::manage::facility::Facility;
use civic::manage::inspection::Inspection;
use civic::manage::roster::{Roster, RosterShift};
use civic::people::account::Account;
use civic::people::activity::Activity;
use civic::people::card::Card;
use civic::people::organisation::Organisation;
use civic::people::practice_base::PracticeBase;
use civic::programme::announcement::Announcement;
use civic::programme::disclosure::Disclosure;
use civic::programme::programme::Programme;
use civic::programme::question::Question;
use civic::programme::work_plan::Task;
use civic::share::case::CaseStudy;
use civic::share::honour::Honour;
use civic::stage::StageStates;
use civic::token::StrEnum;
use civic::wait::{PendingTask, PendingTaskKind, PendingTaskParent};
use std::collections::BTreeSet;
use store::{Entity, args};
use surveys::survey::Survey;
use uuid::Uuid;

/// States in which another noun waits on this one's behalf. Each is `page.state`.
const THROUGH: &[(&str, &str)] = &[
    ("facility.faulty", "inspection.open"),
    ("matter.raised", "need.raised"),
    ("matter.sorted", "need.sorted"),
    ("matter.decided", "resolution.certified"),
    ("matter.posted", "posting.up"),
];

/// States that can be left, but in which nobody owes a step.
const LASTING: &[(&str, &str)] = &[
    ("account.active facility.in_service organisation.running practice_base.running", "it is in use"),
    ("survey.draft", "only its host knows of it"),
    ("roster.open", "it is in use; its turns wait"),
    ("activity.held case.published", "it is finished; only a correction follows"),
    ("card.issued", "nobody has to sign in, and the card expires without a write"),
    ("contribution.pledged", "a pledge is not binding, so nobody is reminded"),
    ("facility.closed", "it is shut for a public reason; its faults wait"),
    ("matter.answered", "the raiser has the answer; what it promised waits as a promise"),
    (
        "organisation.preparing organisation.established organisation.dormant",
        "a duty to be active would be a target from above",
    ),
    ("practice_base.preparing practice_base.paused", "the same"),
];

fn token<T: StrEnum>(word: &str) -> T {
    T::parse(word).unwrap_or_else(|| panic!("{word} is no {}", T::NAME))
}

/// The waits of the demo's rows of a noun, after `set` put each into a state.
fn ask<K: Entity>(known: &K::Known, set: impl Fn(&mut K)) -> Vec<PendingTask> {
    let (town, county) = crate::demo::shared();
    let sql: &'static str = format!("SELECT id FROM {} WHERE county_id = $1 ORDER BY id LIMIT 50", K::TABLE).leak();
    let ids: Vec<(Uuid,)> = town.db.read_blocking(county, move |tx| tx.fetch_all(sql, &[])).unwrap();
    assert!(!ids.is_empty(), "the demo has no {}", K::TABLE);
    let waits = |(id,): (Uuid,)| {
        let mut one: K =
            town.db.read_blocking(county, move |tx| tx.fetch_one::<K>(K::SELECT_BY_ID, args![id])).unwrap();
        set(&mut one);
        one.waits(known)
    };
    ids.into_iter().flat_map(waits).collect()
}

/// Whether the real `waits()` answers anything in a state of the `nth` diagram of a page.
fn waits_in(page: &str, nth: usize, state: &str) -> bool {
    let (town, _) = crate::demo::shared();
    let parent = PendingTaskParent { place: town.village, title: None, day: None, open: true };
    let waits = match (page, nth) {
        ("acceptance", 0) => ask(&parent, |one: &mut Acceptance| one.state = token(state)),
        ("acceptance", 1) => ask(&parent, |one: &mut Defect| one.state = token(state)),
        ("account", 0) => ask(&(), |one: &mut Account| one.state = token(state)),
        ("activity", 0) => ask(&(parent, Vec::new()), |one: &mut Activity| one.state = token(state)),
        ("announcement", 0) => ask(&(), |one: &mut Announcement| one.state = token(state)),
        ("bill", 0) => ask(&(), |one: &mut civic::cash::bill::Bill| one.state = token(state)),
        ("card", 0) => ask(&(), |one: &mut Card| one.state = token(state)),
        ("case", 0) => ask(&parent, |one: &mut CaseStudy| one.state = token(state)),
        ("claim", 0) => {
            ask(&(parent, (civic::ground::Ground::Holds, civic::money::Fen::default())), |one: &mut Claim| {
                one.state = token(state)
            })
        }
        ("claim", 1) => ask(&parent, |one: &mut Payment| one.state = token(state)),
        ("contribution", 0) => ask(&parent, |one: &mut Contribution| one.state = token(state)),
        ("conversation", 0) => ask(&StatementBacklog::default(), |one: &mut Conversation| one.state = token(state)),
        ("disclosure", 0) => ask(&false, |one: &mut Disclosure| one.state = token(state)),
        ("facility", 0) => ask(&(), |one: &mut Facility| one.state = token(state)),
        ("final_account", 0) => ask(&parent, |one: &mut FinalAccount| one.state = token(state)),
        ("honour", 0) => ask(&(), |one: &mut Honour| one.state = token(state)),
        ("levy", 0) => ask(&(), |one: &mut civic::cash::levy::Levy| one.state = token(state)),
        ("inspection", 0) => ask(&(parent, None), |one: &mut Inspection| one.state = token(state)),
        ("meeting", _) => ask(&(), |one: &mut Meeting| one.state = token(state)),
        ("month_end", 0) => {
            let county = crate::demo::shared().1;
            let books = town.db.read_blocking(county, |tx| store::cash::cashbook::list_page(tx, None, 1)).unwrap();
            ask(&books[0], |one: &mut accounting::month_end::MonthEnd| one.state = token(state))
        }
        ("need", 0) => ask(&Default::default(), |one: &mut Need| one.state = token(state)),
        ("objection", 0) => ask(&parent, |one: &mut Objection| one.state = token(state)),
        ("organisation", 0) => ask(&(), |one: &mut Organisation| one.state = token(state)),
        ("panel", 0) => ask(&false, |one: &mut Panel| one.state = token(state)),
        ("poll", 0) => ask(&false, |one: &mut Poll| one.state = token(state)),
        ("posting", 0) => ask(&Default::default(), |one: &mut PublicNotice| one.state = token(state)),
        ("practice_base", 0) => ask(&(), |one: &mut PracticeBase| one.state = token(state)),
        ("programme", 0) => ask(&(), |one: &mut Programme| one.state = token(state)),
        ("proposal", 0) => ask(&Default::default(), |one: &mut civic::intake::idea::IdeaLinks| {
            one.proposal.iter_mut().for_each(|own| own.state = token(state));
        }),
        ("project", 0) => ask(
            &civic::build::project::ProjectWaitContext { taken_up: false, rest: Default::default() },
            |one: &mut Project| one.state = token(state),
        ),
        ("appraisal", 0) => ask(&parent, |one: &mut Appraisal| one.state = token(state)),
        ("tender", 0) => ask(&(parent, (None, false)), |one: &mut Tender| one.state = token(state)),
        ("doorstep", 0) => ask(&false, |one: &mut civic::build::doorstep::HouseholdWorksJob| one.state = token(state)),
        ("promise", 0) => ask(&false, |one: &mut Promise| one.state = token(state)),
        ("question", 0) => ask(&parent, |one: &mut Question| one.state = token(state)),
        ("rectification", 0) => ask(&parent, |one: &mut Rectification| one.state = token(state)),
        ("resolution", 0) => ask(
            &civic::decide::resolution::ResolutionWaitContext { unposted: true, has_open_payments: false },
            |one: &mut Resolution| one.state = token(state),
        ),
        ("roster", 0) => ask(&(), |one: &mut Roster| one.state = token(state)),
        ("roster", 1) => ask(&parent, |one: &mut RosterShift| one.state = token(state)),
        ("milestone", 0) => ask(&parent, |one: &mut civic::build::milestone::Milestone| one.state = token(state)),
        ("work_order", 0) => ask(&parent, |one: &mut civic::manage::work_order::WorkOrder| one.state = token(state)),
        ("survey", 0) => ask(&(), |one: &mut Survey| one.state = token(state)),
        ("task", 0) => ask(&(parent, Vec::new()), |one: &mut Task| one.state = token(state)),
        ("convention", 0) => {
            ask(&parent, |one: &mut UpkeepAgreement| (one.state, one.terms.until) = (token(state), Some(town.today())))
        }
        ("conversation", 1) => {
            let waits = ask(
                &StatementBacklog { unread: state == "waiting", ..Default::default() },
                |one: &mut Conversation| one.state = token("open"),
            );
            waits.into_iter().filter(|wait| wait.kind == PendingTaskKind::StatementLook).collect()
        }
        ("matter", 0) => ask(&civic::stage::MatterProgress::default(), |one: &mut Matter| {
            one.is_small = false;
            (one.plan, one.stages) = (token(state), StageStates::NONE_STARTED)
        }),
        ("stage", 0) => ask(&civic::stage::MatterProgress::default(), |one: &mut Matter| {
            one.is_small = false;
            one.plan = DecisionStageState::Disclosed;
            one.stages = StageStates { build: token(state), ..StageStates::NONE_STARTED };
        }),
        _ => panic!("say here which noun diagram {nth} of `{page}` shows"),
    };
    !waits.is_empty()
}

#[test]
#[ignore = "ci: generates the demo"]
fn every_state_waits_or_is_final() {
    let mut silent = BTreeSet::new();
    for file in std::fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/../../docs/reference")).unwrap() {
        let text = std::fs::read_to_string(file.unwrap().path()).unwrap();
        for marked in text.split("<!-- diagram: ").skip(1) {
            let (name, rest) = marked.split_once(" -->").unwrap();
            let (page, nth) = name.strip_suffix("-2").map_or((name, 0), |noun| (noun, 1));

            let diagram = rest.split("```").nth(1).unwrap();
            let arrows = diagram.lines().filter_map(|line| line.split(':').next()?.split_once("-->"));
            let steps: Vec<(&str, &str)> = arrows.map(|(from, to)| (from.trim(), to.trim())).collect();
            let states: BTreeSet<&str> = steps.iter().flat_map(|(from, to)| [*from, *to]).collect();
            for state in states.into_iter().filter(|state| *state != "[*]" && !steps.contains(&(*state, "[*]"))) {
                if !waits_in(page, nth, state) {
                    silent.insert(format!("{page}.{state}"));
                }
            }
        }
    }

    // A final state can wait too: a posting is open to objections until its days are over.
    for (page, state) in THROUGH.iter().filter_map(|(_, other)| other.split_once('.')) {
        assert!(waits_in(page, 0, state), "{page}.{state} waits for nobody");
    }

    let excused: BTreeSet<String> =
        THROUGH.iter().chain(LASTING).flat_map(|(states, _)| states.split(' ')).map(str::to_owned).collect();
    let wrong: Vec<_> = silent.symmetric_difference(&excused).collect();
    assert!(wrong.is_empty(), "these wait for nobody, or are excused without need: {wrong:?}");
}
