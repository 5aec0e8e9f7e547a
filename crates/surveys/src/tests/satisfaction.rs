use super::july;
use crate::refusal::SurveyRefusal as R;
use crate::satisfaction::{SurveyForm, draft_satisfaction_survey};
use crate::survey::{ResponsesPerChannel, SamplingFrame, Survey, SurveyState, SurveyStep};
use crate::tally::{Fieldwork, Tally};
use civic::evaluate::survey::{parse_rating_counts, serialise_rating_counts};
use civic::lifecycle::code::PublicNumber;
use civic::lifecycle::matter::Category;
use civic::lifecycle::matter::{Matter, create_public_matter};
use civic::stage::{Stage, StageCondition, StageRefusal};
use civic::time::quarter_bounds;
use civic::time::{Day, Timestamp};
use civic::token::StrEnum;
use uuid::Uuid;

fn day(month: i8, day: i8) -> Day {
    Day::new(2026, month, day).unwrap()
}

fn matter() -> Matter {
    create_public_matter(
        Uuid::nil().into(),
        Uuid::nil().into(),
        "修路",
        &[Category::Road],
        PublicNumber::parse("ZX-2026-0001").unwrap(),
        july(1),
    )
    .unwrap()
}

fn form() -> SurveyForm<'static> {
    SurveyForm {
        frame: SamplingFrame::Household,
        agreed_on: july(1),
        agreed_by: "柳塆塆会",
        from: july(10),
        until: july(20),
        own: "路好不好走\n\n沟通不通",
    }
}

fn draft_for(about: &Matter, form: SurveyForm<'_>, counts: (i64, i64)) -> Result<Survey, Vec<R>> {
    draft_satisfaction_survey(about, &form, counts, None, (Uuid::nil().into(), Timestamp::from_millis(0), july(9)))
}

fn draft(form: SurveyForm<'_>, counts: (i64, i64)) -> Result<Survey, Vec<R>> {
    draft_for(&matter().open_stage(Stage::Evaluate, &[StageCondition::Acceptance], &[]).unwrap(), form, counts)
}

fn survey() -> Survey {
    draft(form(), (48, 0)).unwrap().open().unwrap()
}

fn count(lines: &str, on: Day) -> Result<Survey, R> {
    let mut tally = Tally::default();
    tally.add(0, &survey().parse_typed_sheets(lines, "")?, &Fieldwork::default());
    survey().count_and_close(&tally, on)
}

#[test]
fn a_survey_is_made_with_measures_agreed_beforehand_in_an_open_stage_and_not_too_often() {
    assert_eq!((survey().count_rated_items(), survey().delete_on), (5, day(10, 18)));
    assert!(draft(SurveyForm { agreed_on: july(10), ..form() }, (48, 0)).is_ok());
    for (form, counts, why) in [
        (SurveyForm { agreed_on: july(11), ..form() }, (48, 0), R::AgreedLate),
        (SurveyForm { until: july(9), ..form() }, (48, 0), R::Days),
        (SurveyForm { own: "一\n二\n三\n四\n五\n六", ..form() }, (48, 0), R::TooManyItems),
        (form(), (0, 0), R::NobodyThere),
        (form(), (48, 2), R::AskedEnough { max: 2, rule: None }),
    ] {
        assert_eq!(draft(form, counts).unwrap_err(), [why]);
    }
    assert_eq!(draft_for(&matter(), form(), (48, 0)).unwrap_err(), [R::Stage(StageRefusal::NotOpen)]);
    assert_eq!(survey().on(july(9)).check_step(SurveyStep::Answer), Err(R::NotYet { from: july(10) }));
    assert_eq!(survey().on(july(21)).check_step(SurveyStep::Answer), Err(R::Over { until: july(20) }));
}

#[test]
fn a_quarter_ends_where_the_next_one_begins() {
    assert_eq!(quarter_bounds(july(10)), (july(1), day(9, 30)));
    assert_eq!(quarter_bounds(day(12, 31)), (day(10, 1), day(12, 31)));
    assert_eq!(quarter_bounds(day(2, 28)), (day(1, 1), day(3, 31)));
}

#[test]
fn a_line_is_one_sheet_and_the_box_holds_no_more_than_were_noted() {
    let sums = survey().parse_typed_sheets("5 4 3 2 1\n５，５，－，0 1\n\n", "沟盖板翘").unwrap();
    assert_eq!(
        (sums.sheets, sums.remarks.len(), sums.counters["gain"].boxes[4], sums.counters["security"].valid),
        (2, 1, 2, 1)
    );
    assert_eq!(survey().parse_typed_sheets("54321\n5432", ""), Err(R::Line { line: 2 }));
    assert_eq!(survey().parse_typed_sheets("54361", ""), Err(R::Line { line: 1 }));
    let check = |more, phone, paper| {
        Survey { sheets: 2, ..survey() }
            .check_sheets_within_respondent_count(more, ResponsesPerChannel { phone, paper })
    };
    assert_eq!(
        [check(3, 10, 5), check(5, 10, 5), check(1, 46, 0)],
        [Ok(()), Err(R::Surplus { n: 2 }), Err(R::TooMany { invited: 48 })]
    );
}

#[test]
fn nobody_sees_how_it_stands_before_the_last_day_is_over_and_ten_have_answered() {
    let nine = "54320\n".repeat(9);
    assert_eq!(count(&nine, july(20)), Err(R::Running { until: july(20) }));
    assert!(count(&nine, july(21)).unwrap().public_outcome().is_none());
    let [outcome, other] =
        ["54321", "14321"].map(|last| count(&(nine.clone() + last), july(21)).unwrap().outcome.unwrap());
    assert_eq!(outcome.items, [[0, 0, 0, 0, 10], [0, 0, 0, 10, 0], [0, 0, 10, 0, 0], [0, 10, 0, 0, 0], [0; 5]]);
    assert_ne!(outcome.root, other.root);
    assert_eq!(parse_rating_counts(&serialise_rating_counts(&outcome.items)).unwrap(), outcome.items);
    assert_eq!(parse_rating_counts("1,2"), None);
}

#[test]
fn the_diagram_draws_what_a_survey_can_do() {
    let (at, mut possible) = (|state| Survey { state, ..survey() }, Vec::new());
    for one in SurveyState::ALL.iter().copied().map(at) {
        let late = day(10, 18);
        let steps = [
            one.clone().with_title("问卷"),
            one.clone().open(),
            one.on(late).check_step(SurveyStep::TypeSheets).map(|()| one.clone()),
            one.count_and_close(&Tally::default(), late),
            one.mark_answers_deleted(late),
        ];
        possible.extend(
            steps.into_iter().flatten().map(|next| format!("{} --> {}", one.state.as_str(), next.state.as_str())),
        );
    }
    let page = include_str!("../../../../docs/reference/surveys.md");
    let diagram = page.split("<!-- diagram: survey -->").nth(1).unwrap().split("```").nth(1).unwrap();
    let lines = diagram.lines().filter(|line| line.contains("-->") && !line.contains("[*]"));
    assert_eq!(lines.map(|line| line.split(':').next().unwrap().trim()).collect::<Vec<_>>(), possible);
    assert_eq!(at(SurveyState::Closed).mark_answers_deleted(day(10, 17)), Err(R::Kept { until: day(10, 18) }));
}
