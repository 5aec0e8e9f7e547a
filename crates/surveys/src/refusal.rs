//! Why a step of a survey is refused.

use civic::refusal::TextFieldError;
use civic::refusals;
use civic::rules::RuleRef;
use civic::stage::StageRefusal;
use civic::time::Day;

refusals! {
    pub enum SurveyRefusal {
        NoPhoto => Invalid("survey-evidence-no-photo").field("evidence"),
        NoThirdParty => Conflict("survey-no-third-party"),
        WorksUnfinished => Conflict("survey-works-unfinished"),
        NoPanel => Conflict("survey-no-panel"),
        MeetingNotHeld => Conflict("survey-appraisal-after-meeting"),
        /// The last day is before the first one or too far away.
        Days => Invalid("refusal-survey-days").field("from"),
        /// The questions must be agreed by the survey's first day.
        AgreedLate => Invalid("refusal-survey-agreed-late").field("agreed_on"),
        /// The survey has more than `CUSTOM_QUESTIONS_MAX` custom items.
        TooManyItems => Invalid("refusal-survey-too-many-items").field("own"),
        /// The place's household register is empty.
        NobodyThere => Invalid("refusal-survey-nobody-there"),
        /// These households have reached the quarter's limit of surveys.
        AskedEnough { max: u16, rule: Option<RuleRef> } => Conflict("refusal-survey-asked-enough").field("from").values(max).rule(rule),
        /// The answering period has not started.
        NotYet { from: Day } => Conflict("refusal-survey-not-yet").values(day = from),
        /// The answering period is over.
        Over { until: Day } => Conflict("refusal-survey-over").values(day = until),
        /// The respondent is not eligible for this survey.
        NotAsked => Forbidden("refusal-survey-not-asked"),
        /// The household or person has already answered. An answer is final.
        Answered => Conflict("refusal-survey-answered"),
        /// Staff recorded a paper sheet for the household or person.
        HasSheet => Conflict("refusal-survey-has-sheet"),
        /// The collection box holds `n` more sheets than staff recorded as handed out.
        Surplus { n: i64 } => Invalid("refusal-survey-surplus").field("sheets").values(n),
        /// No item was rated.
        Nothing => Invalid("refusal-survey-nothing").field("pick-1"),
        /// A line of the entered sheets cannot be parsed.
        Line { line: i64 } => Invalid("refusal-survey-line").field("sheets").values(line),
        /// There would be more answers than invited respondents.
        TooMany { invited: i64 } => Invalid("refusal-survey-too-many").field("sheets").values(n = invited),
        /// The answering period is not over. Nobody sees interim results.
        Running { until: Day } => Conflict("refusal-survey-running").values(day = until),
        /// The survey is already counted, or its answers are deleted.
        Counted => Conflict("refusal-survey-counted"),
        /// The retention period of the answers is not over.
        Kept { until: Day } => Conflict("refusal-survey-kept").values(day = until),
        /// The plan is fixed once the survey opens.
        Opened => Conflict("refusal-survey-opened"),
        /// The questionnaire has a finding that blocks it.
        Faulty => Conflict("refusal-survey-faulty"),
        /// The step belongs to another template or state.
        WrongStep => Conflict("refusal-survey-wrong-step"),
        Size { least: i64, households: i64 } => Invalid("refusal-survey-size").field("size").values(least, households),
        /// The public text of a lot must be unknown when the plan is fixed.
        LotTooSoon => Invalid("refusal-survey-lot-too-soon").field("from"),
        NotDrawn => Conflict("refusal-survey-not-drawn"),
        /// There is no second draw.
        Drawn => Conflict("refusal-survey-drawn"),
        /// The households' numbers are no longer those of the plan.
        RollChanged => Conflict("refusal-survey-roll-changed"),
        ImpossibleSums => Invalid("refusal-survey-impossible-sums"),
        PageMissing { page: i64 } => Invalid("refusal-survey-page-missing").field("sheets").values(page),
        /// A theme repeats a remark, whose wording could give its author away.
        Verbatim => Invalid("refusal-survey-verbatim").field("summary"),
        Full { max: i64 } => Conflict("refusal-survey-full").values(max),
        Criterion { line: i64 } => Invalid("refusal-survey-criterion").field("criteria").values(line),
        /// A criterion counts likes, users, photos or articles (limit AF1).
        ShowCriterion { line: i64 } => Invalid("refusal-survey-show-criterion").field("criteria").values(line),
        Weights { sum: i64 } => Invalid("refusal-survey-weights").field("criteria").values(sum),
        Judges => Invalid("refusal-survey-judges").field("judges"),
        EntryDays => Invalid("refusal-survey-entry-days").field("entries_until"),
        /// A second typist must not replace a sheet unseen.
        Typed => Conflict("refusal-survey-typed"),
        NotVisited => Conflict("refusal-survey-not-visited"),
        StandsBack => Conflict("refusal-survey-stands-back"),
        /// A tie at the last place needs the public text.
        Tie => Invalid("refusal-survey-tie").field("lot_text"),
        Posted { until: Day } => Conflict("refusal-survey-posted").values(day = until),
        ObjectionsOpen => Conflict("refusal-survey-objections-open"),
        /// Each upheld objection strikes at most one entry, and together they strike at least one.
        Struck { upheld: i64 } => Invalid("refusal-survey-struck").field("struck").values(upheld),
        Votes { present: i64 } => Invalid("refusal-survey-votes").values(present),
        OutcomeMissing => Invalid("refusal-survey-outcome-missing"),
        /// The chair's outcome contradicts the votes.
        OutcomeAgainstVotes => Invalid("refusal-survey-outcome-against-votes"),
        SampleOfPersons => Invalid("survey-sample-households").field("size"),
    } wraps {
        /// A text field failed validation.
        Text(TextFieldError),
        /// The matter's evaluation stage is not open.
        Stage(StageRefusal) where _ => field(None),
    }
}
