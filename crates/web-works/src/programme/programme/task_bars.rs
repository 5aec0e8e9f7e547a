//! The tasks on a programme's board, each with a bar from its entry to its due day.

use app::Locale;
use askama::Template;
use civic::programme::programme::Programme;
use civic::programme::work_plan::{Task, TaskState};
use civic::time::Day;
use civic::token::StrEnum;
use store::programme::work_plan::TaskNames;
use web::pattern::{Tag, TagKind};

const TASKS_SHOWN: usize = 6;
/// Positions are percentages of the programme's period. Nearer than this, two labels of the ruler would overlap.
const LABEL_GAP: i32 = 18;
const BAR_WIDTH_MIN: i32 = 3;

struct TaskBar {
    href: String,
    goal: String,
    stage: Option<&'static str>,
    evidence: Option<String>,
    owner: String,
    start: i32,
    width: i32,
    class: &'static str,
    tag: Tag,
    day: String,
}

struct RulerLabel {
    position: i32,
    text: String,
}

#[derive(Template)]
#[template(path = "programme/programme/task-bars.html")]
pub(super) struct TaskBars {
    w: Locale,
    bars: Vec<TaskBar>,
    labels: Vec<RulerLabel>,
    /// `None` outside the programme's period.
    today: Option<i32>,
}

/// The open tasks that are due first, and the last ones done. Each get half of the rows, if there are enough.
/// `tasks` and the answer are in the order of their deadlines.
pub(super) fn choose_shown(tasks: &[Task]) -> Vec<Task> {
    let open = tasks.iter().filter(|task| task.state == TaskState::Open);
    let done = tasks.iter().rev().filter(|task| task.state == TaskState::Done);
    let dropped = tasks.iter().filter(|task| task.state == TaskState::Dropped);
    let open_max = TASKS_SHOWN - done.clone().count().min(TASKS_SHOWN / 2);

    let mut shown: Vec<_> = open.take(open_max).chain(done).chain(dropped).take(TASKS_SHOWN).cloned().collect();
    shown.sort_by_key(|task| (task.due, task.id));
    shown
}

fn find_position(day: Day, of: &Programme) -> i32 {
    (of.from.days_until(day) * 100 / of.from.days_until(of.until).max(1)).clamp(0, 100)
}

fn build_tag(task: &Task, of: &Programme, w: &Locale, today: Day) -> Tag {
    let (text, kind) = match task.state {
        TaskState::Open if of.closed.is_some() => (w.t("task-left-unfinished"), TagKind::Idle),
        TaskState::Open if task.is_overdue(today) && !task.is_standing => {
            (w.format_days_left(today.days_until(task.due)), TagKind::Late)
        }
        TaskState::Open => (w.enum_label(task.state), TagKind::Open),
        TaskState::Done => (w.enum_label(task.state), TagKind::Ended),
        TaskState::Dropped => (w.enum_label(task.state), TagKind::Idle),
    };

    Tag { text, kind }
}

fn build_bar(task: &Task, of: &Programme, names: &TaskNames, w: &Locale, today: Day) -> TaskBar {
    let end = find_position(task.due, of).max(BAR_WIDTH_MIN);
    let start = find_position(task.first_day(of), of).min(end - BAR_WIDTH_MIN);
    let tag = build_tag(task, of, w, today);

    TaskBar {
        href: format!("{}#task-{}", super::plan::format_href(of.id), task.id),
        goal: task.goal.clone(),
        stage: task.stage.map(StrEnum::as_str),
        evidence: (!task.evidence.is_empty()).then(|| w.t1("task-evidence-count", "n", task.evidence.len())),
        owner: names.name(task.owner),
        start,
        width: end - start,
        class: match tag.kind {
            TagKind::Open | TagKind::Yours => "on",
            TagKind::Late => "amb",
            TagKind::Idle | TagKind::Ended => "was",
        },
        tag,
        day: task.ended.map_or_else(
            || super::task::describe_deadline(task.deadline(), w, today),
            |day| w.format_day(&day, &today),
        ),
    }
}

/// Labels at most four months or years, and keeps clear of the label for today.
fn list_ruler_labels(of: &Programme, today: Option<i32>, w: &Locale) -> Vec<RulerLabel> {
    let months =
        (1..).take_while(|months| of.from.plus_months(*months + 1) <= of.until.plus_days(1)).last().unwrap_or(0) + 1;
    let step = if months > 24 { 12 } else { months.div_ceil(4) };
    let label = |day: Day| RulerLabel {
        position: find_position(day, of),
        text: if months > 24 || (months > 12 && day.month() == of.from.month()) {
            day.year().to_string()
        } else {
            w.t1("place-month", "n", i64::from(day.month()))
        },
    };

    let labels = (0..months).step_by(step.into()).map(|months| label(of.from.plus_months(months)));
    labels
        .filter(|label| today.is_none_or(|today| !(-LABEL_GAP / 2..LABEL_GAP).contains(&(today - label.position))))
        .collect()
}

impl TaskBars {
    pub(super) fn build(tasks: &[Task], of: &Programme, names: &TaskNames, w: &Locale, today: Day) -> Self {
        let now = (of.from..=of.last_day()).contains(&today).then(|| find_position(today, of));

        Self {
            w: w.clone(),
            bars: tasks.iter().map(|task| build_bar(task, of, names, w, today)).collect(),
            labels: list_ruler_labels(of, now, w),
            today: now,
        }
    }

    fn has_seals(&self) -> bool {
        self.bars.iter().any(|bar| bar.stage.is_some())
    }
}
