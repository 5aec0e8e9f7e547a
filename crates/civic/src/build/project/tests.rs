use super::*;
use crate::build::workday::Workdays;
use crate::decide::resolution::ResolutionState;
use crate::decide::trial;
use crate::lifecycle::matter::tests::{day, public};
use crate::refusal::Refuse;
use crate::stage::WaiverForm;
use crate::states;
use crate::token::StrEnum;

pub(crate) fn id<T>(n: u128) -> crate::id::Id<T> {
    crate::id::Id::from(Uuid::from_u128(n))
}
fn now() -> Timestamp {
    Timestamp::from_millis(0)
}
fn money(name: &str, yuan: &str) -> BudgetLine {
    parse_budget_line(&BudgetLineForm { name, quantity: "", cover: BudgetResourceKind::Money, amount: yuan }).unwrap()
}
fn from(kind: FundingSourceKind, amount: &str, document: &str) -> FundingSource {
    let whose = if kind == FundingSourceKind::InKind { "石料22方" } else { "" };
    parse_funding_source(&FundingSourceForm { kind, whose, amount, document }).unwrap()
}
fn road(document: &str) -> Budget {
    Budget {
        lines: vec![
            money("混凝土", "120000"),
            money("边沟", "30000"),
            parse_budget_line(&BudgetLineForm {
                name: "清淤",
                quantity: "",
                cover: BudgetResourceKind::Labour,
                amount: "14",
            })
            .unwrap(),
            parse_budget_line(&BudgetLineForm {
                name: "石料",
                quantity: "22方",
                cover: BudgetResourceKind::Things,
                amount: "",
            })
            .unwrap(),
        ],
        sources: vec![
            from(FundingSourceKind::ResidentCash, "75000", ""),
            from(FundingSourceKind::FiscalAward, "75000", document),
            from(FundingSourceKind::ResidentLabour, "14", ""),
            from(FundingSourceKind::InKind, "", ""),
        ],
    }
}
const FORM: PlanForm<'static> = PlanForm {
    title: "西巷水泥路",
    what: "修路180米",
    spot: "西巷",
    lead: "村委会",
    partners: "",
    nature: ConstructionType::New,
    purpose: ProjectPurpose::Public,
    scale: "180米",
    from: None,
    until: None,
    upkeep: "每年清沟",
    safety: "葛守田",
    result: "",
};
fn form() -> PlanForm<'static> {
    PlanForm { from: Some(day("2026-05-06")), until: Some(day("2026-06-30")), ..FORM }
}
fn caused() -> (Matter, Resolution) {
    (public(1), trial::sample_resolution())
}
pub(crate) fn planned() -> Project {
    let (matter, resolution) = caused();
    let draft =
        create_draft(&matter, Some(&resolution), &[], parse_plan(&form()).unwrap(), road("批文"), (id(5), now()))
            .unwrap();
    draft.publish(Some(&resolution), &[], day("2026-04-30")).unwrap()
}
fn at(state: ProjectState) -> Project {
    Project { state, begun_on: Some(day("2026-05-06")), built_on: Some(day("2026-05-07")), ..planned() }
}

#[test]
fn money_work_and_things_are_covered_each_by_its_own_and_never_added() {
    assert!(road("批文").funding_status().is_fully_funded());
    let funding = road("批文").funding_status();
    assert_eq!((funding.money_needed, funding.money_there), (Fen::new(15_000_000), Fen::new(15_000_000)));
    assert_eq!(funding.days_there, Workdays::from_quarter_days(56));
    // A hundred days of work pay for no concrete, and all the money in the world is no day of work.
    let mut budget = road("批文");
    budget.sources[0].amount = Some(Fen::new(1));
    budget.sources[2].days = Workdays::parse("1000");
    assert!(!budget.funding_status().is_fully_funded());
    let mut budget = road("批文");
    budget.sources[0].amount = Some(Fen::MAX);
    budget.sources[2].days = Workdays::parse("13.75");
    assert!(!budget.funding_status().is_fully_funded());
    let mut budget = road("批文");
    budget.sources.pop();
    assert!(!budget.funding_status().is_fully_funded(), "nobody brings stones");
    assert!(!Budget::default().funding_status().is_fully_funded(), "nothing is covered by nothing");
}

#[test]
fn public_money_that_was_asked_for_covers_nothing_until_a_document_promises_it() {
    let funding = road("").funding_status();
    assert_eq!(funding.money_shortfall(), Some(Fen::new(7_500_000)));
    assert_eq!(funding.money_sought, Fen::new(7_500_000));
    assert!(!funding.is_fully_funded() && road("嘉财农〔2026〕8号").funding_status().is_fully_funded());
}

#[test]
fn things_have_no_number_that_could_be_taken_for_a_price() {
    let things = BudgetLineForm { name: "石料", quantity: "22方", cover: BudgetResourceKind::Things, amount: "300" };
    assert_eq!(parse_budget_line(&things).unwrap_err(), [ProjectRefusal::Amount]);
    for amount in ["", "0", "-1", "abc"] {
        let form = BudgetLineForm { name: "混凝土", quantity: "", cover: BudgetResourceKind::Money, amount };
        assert_eq!(parse_budget_line(&form).unwrap_err(), [ProjectRefusal::Amount], "{amount}");
        let form = FundingSourceForm { kind: FundingSourceKind::ResidentLabour, whose: "", amount, document: "" };
        assert_eq!(parse_funding_source(&form).unwrap_err(), [ProjectRefusal::Days], "{amount}");
    }
    let nameless = FundingSourceForm { kind: FundingSourceKind::InKind, whose: " ", amount: "", document: "" };
    assert!(matches!(parse_funding_source(&nameless).unwrap_err()[..], [ProjectRefusal::Text(_)]));
}

#[test]
fn a_project_has_a_resolution_that_holds_or_the_waiver_of_one() {
    let (matter, resolution) = caused();
    let try_with = |cause: Option<&Resolution>, waivers: &[StageConditionWaiver]| {
        create_draft(&matter, cause, waivers, parse_plan(&form()).unwrap(), road(""), (id(5), now()))
    };
    assert!(try_with(Some(&resolution), &[]).is_ok());
    assert_eq!(try_with(None, &[]), Err(ProjectRefusal::NoResolution));
    let void =
        Resolution { state: ResolutionState::Void, ground: crate::ground::Ground::Overturned, ..resolution.clone() };
    assert_eq!(try_with(Some(&void), &[]), Err(ProjectRefusal::NoResolution));
    let waive = |condition| {
        let form = WaiverForm { stage: Stage::Build, condition, name: "周林 副镇长", reason: "抢险" };
        let with = (id(9), crate::people::standing::StaffRole::Township, now(), day("2026-04-12"));
        crate::stage::waive_condition(&matter, &form, &[], &[], with).unwrap()
    };
    assert!(try_with(None, &[waive(StageCondition::Resolution)]).is_ok());
    assert_eq!(try_with(None, &[waive(StageCondition::Funding)]), Err(ProjectRefusal::NoResolution));
    let drafted = try_with(Some(&resolution), &[]).unwrap();
    assert_eq!(drafted.publish(Some(&void), &[], day("2026-04-30")).unwrap_err(), [ProjectRefusal::NoResolution]);
}

#[test]
fn a_plan_without_upkeep_safety_or_budget_is_not_published() {
    let (matter, resolution) = caused();
    let bare = PlanForm { upkeep: "", safety: " ", ..form() };
    let drafted =
        create_draft(&matter, Some(&resolution), &[], parse_plan(&bare).unwrap(), Budget::default(), (id(5), now()))
            .unwrap();
    let refused = drafted.publish(Some(&resolution), &[], day("2026-04-30")).unwrap_err();
    let fields: Vec<_> = refused.iter().filter_map(Refuse::field).collect();
    assert_eq!(fields, ["lines", "sources", "upkeep", "safety"]);
}

#[test]
fn works_begin_when_the_matters_stage_is_open_and_not_before() {
    let matter = public(1);
    let on = day("2026-05-06");
    assert_eq!(planned().begin_works(&matter, on, on), Err(StageRefusal::NotOpen.into()));
    let open = matter.open_stage(Stage::Build, StageCondition::ALL, &[]).unwrap();
    assert_eq!(planned().begin_works(&open, on, on).unwrap().state, ProjectState::Building);
    assert_eq!(planned().begin_works(&open, on, day("2026-05-05")), Err(ProjectRefusal::DayToCome));
    let early = day("2026-04-29");
    assert_eq!(planned().begin_works(&open, early, on), Err(ProjectRefusal::TooEarly { day: day("2026-04-30") }));
}

#[test]
fn a_budget_changes_by_an_order_with_reason_office_and_both_editions() {
    let project = planned();
    let form = ChangeOrderForm {
        reason: "暗沟加12米",
        approved_by: "村民代表会议",
        approved_on: Some(day("2026-05-20")),
        until: None,
    };
    let with = || (id(6), now(), day("2026-05-20"));
    let same = project.change_budget(&form, project.budget.clone(), with()).unwrap_err();
    assert_eq!(same, [ProjectRefusal::Same]);
    let mut more = project.budget.clone();
    more.lines.push(money("暗沟", "2040"));
    let (changed, order) = project.change_budget(&form, more.clone(), with()).unwrap();
    assert_eq!((changed.edition, order.edition), (2, 2));
    assert_eq!((order.before, order.after), (project.budget.clone(), more.clone()));
    let silent = ChangeOrderForm { reason: " ", approved_by: "", approved_on: None, ..form };
    let fields: Vec<_> =
        project.change_budget(&silent, more.clone(), with()).unwrap_err().iter().filter_map(Refuse::field).collect();
    assert_eq!(fields, ["reason", "approved_by", "day"]);
    for state in [ProjectState::Draft, ProjectState::Built, ProjectState::Accepted, ProjectState::Stopped] {
        assert_eq!(
            at(state).change_budget(&form, more.clone(), with()).unwrap_err(),
            [ProjectRefusal::State { state }]
        );
    }
}

#[test]
fn a_matter_is_funded_when_every_plan_that_stands_is_covered() {
    let bare = Project { budget: road(""), ..planned() };
    assert!(
        !are_all_projects_funded(&[], &[])
            && are_all_projects_funded(&[planned()], &[])
            && !are_all_projects_funded(&[planned(), bare.clone()], &[])
    );
    let stopped = Project { state: ProjectState::Stopped, ..bare.clone() };
    assert!(are_all_projects_funded(&[planned(), stopped], &[]));
    let draft = Project { state: ProjectState::Draft, published_on: None, ..planned() };
    assert!(!are_all_projects_funded(&[draft], &[]), "a plan that nobody has seen covers nothing");
}

#[test]
fn the_diagram_draws_what_a_project_can_do() {
    let (matter, resolution) = caused();
    let open = matter.open_stage(Stage::Build, StageCondition::ALL, &[]).unwrap();
    let on = day("2026-05-20");
    let plan = || parse_plan(&form()).unwrap();
    let order = ChangeOrderForm {
        reason: "改",
        approved_by: "代表会议",
        approved_on: Some(on),
        until: Some(day("2026-07-15")),
    };
    let one = |result: Result<Project, ProjectRefusal>| result.map(|project| project.state).map_err(|_| ());
    let steps = states::collect_transitions(
        ProjectState::ALL,
        &[
            &|s| one(at(s).edit_draft(Some(&resolution), &[], plan(), road(""))),
            &|s| at(s).publish(Some(&resolution), &[], on).map(|p| p.state).map_err(|_| ()),
            &|s| at(s).change_budget(&order, road("批文"), (id(6), now(), on)).map(|(p, _)| p.state).map_err(|_| ()),
            &|s| one(at(s).begin_works(&open, on, on)),
            &|s| one(at(s).finish_works(on, on)),
            &|s| one(at(s).resume_works()),
            &|s| one(at(s).mark_accepted(on, on)),
            &|s| one(at(s).abandon("不建了", on)),
        ],
    );
    let page = include_str!("../../../../../docs/reference/projects.md");
    states::assert_matches_diagram(page, "project", ProjectState::ALL, &[ProjectState::Draft], steps);
}
