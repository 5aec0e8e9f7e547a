//! The desk: the user's own tasks with one row for each matter, and the most pressing rows first.

use super::pages::{load_own_promises, load_own_tasks};
use super::row::{WorkRowView, log_quoted_needs};
use app::{Error, Result};
use askama::Template;
use axum::response::Response;
use civic::health::Finding;
use civic::id::MeetingId;
use civic::lifecycle::status::Caveat;
use civic::people::place::{Place, PlaceLevel};
use civic::people::standing::Action;
use civic::time::Day;
use civic::token::StrEnum;
use civic::wait::{PendingTaskKind, PendingTaskVisibility};
use std::cmp::Reverse;
use std::collections::BTreeMap;
use store::lifecycle::work::TaskListRow;
use store::wait::ListedPendingTask;
use web::parts::danger::list::DangersOfPosts;
use web::parts::meeting::parse_time_of_day;
use web::{FormState, ListItemLinkView, Page, PageLayout, RequestContext, pending_task, redirect_see_other};

/// The desk chooses among this many tasks: the urgent ones and those that are due first.
const TASKS_MAX: u32 = 200;
const DANGERS_MAX: u32 = 50;
const TODAY_ROWS: usize = 5;
const LATER_ROWS: usize = 6;
const SIMILAR_KINDS_MAX: usize = 3;

struct DeskRowView {
    first: WorkRowView,
    /// The matter's further tasks.
    others: Vec<WorkRowView>,
}

#[derive(Template)]
#[template(path = "lifecycle/work/desk.html")]
struct DeskPage {
    layout: PageLayout,
    /// The URLs and labels of what the user begins most often.
    shortcuts: Vec<(String, String)>,
    /// The HTML of the open dangers.
    dangers: String,
    /// The HTML of what a restore has made public again.
    public_again: String,
    faults: Vec<Finding>,
    lacks_clocks: bool,
    lacks_thresholds: bool,
    lacks_signing: bool,
    calendar_reminders: Vec<crate::record::MissingCalendarReminder>,
    lacks_factor_rule: bool,
    setup: Option<ListItemLinkView>,
    today: Vec<DeskRowView>,
    later: Vec<DeskRowView>,
    /// How many rows follow today's, with a plus if the count was cut off.
    later_count: String,
    meetings: Vec<ListItemLinkView>,
    similar: Vec<ListItemLinkView>,
    /// For a township or the county: the code and name of each place below that has overdue work.
    late_places: Vec<(String, String)>,
    is_desk_only: bool,
    /// On a phone that stayed signed in: the kinds of task that it does not show, with their numbers.
    behind_password: Vec<ListItemLinkView>,
    /// The places of the user's further posts, each of which has its own whole list.
    other_places: Vec<Place>,
    /// The HTML of the offer to take the offline kit.
    kit: String,
}

/// After the dangers comes late work, and then what is marked as pressing.
fn compute_priority(task: &ListedPendingTask, today: Day) -> (u8, bool, Option<Day>) {
    let is_late = task.is_overdue(today);
    let caveat = task.matter_status.and_then(|status| status.caveat);
    let class = match task.kind {
        _ if is_late && task.urgent => 0,
        PendingTaskKind::NeedSort if is_late => 1,
        kind if is_late && kind.owes_an_answer() => 1,
        // Its raiser has waited for one answer already, and the new deadline is the latest on the desk.
        PendingTaskKind::NeedAnswer if caveat == Some(Caveat::RaisedAgain) => 2,
        // A held text has no deadline, but may announce something for tomorrow.
        PendingTaskKind::TextClear | PendingTaskKind::TextSend | PendingTaskKind::AttachmentRead => 2,
        // These vanish on their day, so they must not wait behind all that is late.
        PendingTaskKind::ActivityAttend
        | PendingTaskKind::OfferAgreed
        | PendingTaskKind::SurveyCollect
        | PendingTaskKind::SelectionEnter
        | PendingTaskKind::JurySeat
            if task.due <= Some(today.plus_days(7)) =>
        {
            2
        }
        _ if is_late => 3,
        _ if task.urgent => 4,
        _ => 5,
    };
    (class, task.due.is_none(), task.due.or(task.since))
}

/// Groups tasks by their matter, or by their page if they have no public matter. Keeps their order.
fn group_by_matter(lines: &[TaskListRow]) -> Vec<Vec<&TaskListRow>> {
    let mut groups: Vec<Vec<&TaskListRow>> = Vec::new();
    let mut positions = BTreeMap::new();
    for line in lines {
        let number = line.wait.number.as_deref();
        let at = *positions.entry((number, number.is_none().then_some(line.wait.of))).or_insert(groups.len());
        match groups.get_mut(at) {
            Some(group) => group.push(line),
            None => groups.push(vec![line]),
        }
    }
    groups
}

/// The page that does many tasks of one kind with one form. Signing, approving, paying and answering have none.
const fn find_batch_path(kind: PendingTaskKind) -> Option<&'static str> {
    match kind {
        PendingTaskKind::NeedSort => Some("/needs/sort"),
        PendingTaskKind::AnswerHand => Some("/needs/answers"),
        PendingTaskKind::MatterDecide => Some("/meetings/new"),
        PendingTaskKind::FollowUpCarry => Some("/follow-ups"),
        _ => None,
    }
}

/// Links to the kinds of task that can be done in one go, and then to those that occur most often.
fn list_similar_work(lines: &[TaskListRow], ctx: &RequestContext) -> Vec<ListItemLinkView> {
    let mut counts = BTreeMap::<PendingTaskKind, usize>::new();
    for line in lines {
        *counts.entry(line.wait.kind).or_default() += 1;
    }
    let mut counts: Vec<_> = counts.into_iter().filter(|(_, n)| *n > 1).collect();
    counts.sort_by_key(|(kind, n)| (find_batch_path(*kind).is_none(), Reverse(*n)));
    let w = ctx.locale();
    let link = |(kind, n): (PendingTaskKind, usize)| ListItemLinkView {
        href: find_batch_path(kind).map_or_else(|| format!("/work?who=me&kind={}", kind.as_str()), str::to_owned),
        name: w.enum_label(kind),
        text: w.t1("stage-n", "n", n),
    };
    counts.into_iter().take(SIMILAR_KINDS_MAX).map(link).collect()
}

fn is_ordinary_need(task: &ListedPendingTask) -> bool {
    // A promise and a job are public texts, and the phone can report on them.
    matches!(
        task.kind,
        PendingTaskKind::NeedSort
            | PendingTaskKind::NeedAnswer
            | PendingTaskKind::AnswerHand
            | PendingTaskKind::PromiseKeep
            | PendingTaskKind::DoorstepDo
    ) && matches!(task.audience, PendingTaskVisibility::Public | PendingTaskVisibility::Staff)
}

/// Takes all but ordinary needs out of `lines` and counts them by kind. A lost phone then shows no name, sum
/// or title of other work.
fn withhold_other_work(lines: &mut Vec<TaskListRow>, ctx: &RequestContext) -> Vec<ListItemLinkView> {
    let mut counts = BTreeMap::<PendingTaskKind, usize>::new();
    for line in lines.iter().filter(|line| !is_ordinary_need(&line.wait)) {
        *counts.entry(line.wait.kind).or_default() += 1;
    }
    lines.retain(|line| is_ordinary_need(&line.wait));

    let w = ctx.locale();
    let link = |(kind, n): (PendingTaskKind, usize)| ListItemLinkView {
        href: format!("/work?tab=all&who=me&kind={}", kind.as_str()),
        name: w.enum_label(kind),
        text: w.t1("stage-n", "n", n),
    };
    counts.into_iter().map(link).collect()
}

fn has_danger_words(line: &TaskListRow) -> bool {
    let titles = line.wait.title.iter().chain(&line.wait.matter_title).map(|title| &title.bare);
    titles.chain(&line.words).any(|text| app::intake::need::find_danger_words(text).is_some())
}

/// A matter that a meeting takes up today leads to that meeting, because nobody can report its promise as kept before.
async fn put_meetings_before_promises(
    ctx: &RequestContext,
    meetings: &[TaskListRow],
    lines: &mut Vec<TaskListRow>,
) -> Result<()> {
    for meeting in meetings {
        let id = MeetingId::from(meeting.wait.id);
        let numbers = ctx.read_transaction(move |tx| Ok(store::decide::meeting::list_matter_numbers(tx, id)?)).await?;

        for (number,) in numbers {
            let is_its_promise = |line: &&TaskListRow| {
                line.wait.kind == PendingTaskKind::PromiseKeep && line.wait.number.as_ref() == Some(&number)
            };
            let Some((at, promise)) = lines.iter().enumerate().find(|(_, line)| is_its_promise(line)) else { continue };

            let matter_title = promise.wait.matter_title.clone();
            let wait = ListedPendingTask { number: Some(number), matter_title, ..meeting.wait.clone() };
            lines.insert(at, TaskListRow { wait, ..meeting.clone() });
        }
    }
    Ok(())
}

/// Shows the desk. With `next=1`, opens its first danger or task instead.
pub(super) async fn show_desk(ctx: &RequestContext, query: &FormState) -> Result<Response> {
    let (mut loaded, w) = (load_own_tasks(ctx, TASKS_MAX + 1).await?, ctx.locale());
    let is_cut_off = loaded.lines.len() > usize::try_from(TASKS_MAX).unwrap_or(usize::MAX);
    let place = loaded.ancestors.first().ok_or(Error::NotFound)?;
    let is_desk_only = ctx.is_desk_only();
    let mut similar = list_similar_work(&loaded.lines, ctx);
    let mut promised = load_own_promises(ctx, TASKS_MAX).await?.lines;
    // A small job is often done long before its day.
    promised.retain(|one| one.wait.is_small_matter || has_danger_words(one));
    promised
        .retain(|one| loaded.lines.iter().all(|line| (line.wait.id, line.wait.kind) != (one.wait.id, one.wait.kind)));
    loaded.lines.extend(promised);

    let mut behind_password = Vec::new();
    if is_desk_only {
        behind_password = withhold_other_work(&mut loaded.lines, ctx);
        similar = list_similar_work(&loaded.lines, ctx);
    }

    // An older or a partner's need was never asked whether it is a danger, and an answer with a day mends nothing yet.
    for line in &mut loaded.lines {
        line.wait.urgent |= matches!(
            line.wait.kind,
            PendingTaskKind::NeedSort | PendingTaskKind::NeedAnswer | PendingTaskKind::PromiseKeep
        ) && has_danger_words(line);
    }
    loaded.lines.sort_by_cached_key(|line| {
        (
            !(line.wait.urgent && (line.wait.kind == PendingTaskKind::ComplaintAnswer || has_danger_words(line))),
            !(line.wait.kind == PendingTaskKind::NeedSort
                && line.words.as_deref().is_some_and(civic::synonyms::may_tell_of_danger)),
            compute_priority(&line.wait, ctx.today),
        )
    });
    let (mut meetings, mut lines): (Vec<_>, Vec<_>) = std::mem::take(&mut loaded.lines)
        .into_iter()
        .partition(|line| line.wait.kind == PendingTaskKind::MeetingKeep && line.wait.due == Some(ctx.today));
    // The detail of a meeting begins with its hour.
    meetings.sort_by_key(|line| parse_time_of_day(line.wait.about.as_deref()?.split(' ').next()?));
    put_meetings_before_promises(ctx, &meetings, &mut lines).await?;
    // A danger stands above the rows, and not among them again.
    let dangers =
        DangersOfPosts::load(ctx, std::iter::once(&loaded.ancestors).chain(&loaded.other_posts).collect(), DANGERS_MAX)
            .await?;
    lines.retain(|line| !dangers.contains(line.wait.id));
    if query.has_value("next", "1") {
        let danger = dangers.find_first_unanswered_href();
        if let Some(href) =
            danger.or_else(|| lines.iter().find_map(|line| pending_task::href_for_user(&line.wait, ctx)))
        {
            return Ok(redirect_see_other(&href));
        }
    }

    let groups = group_by_matter(&lines);
    log_quoted_needs(ctx, groups.iter().take(TODAY_ROWS + LATER_ROWS).flatten().copied());
    let view = |line: &TaskListRow| WorkRowView::new(line, &loaded.holders, ctx);
    let build_rows = |skipped: usize, n: usize| -> Vec<DeskRowView> {
        let rows = groups.iter().skip(skipped).take(n).filter_map(|group| group.split_first());
        rows.map(|(first, others)| DeskRowView {
            first: view(first),
            others: others.iter().copied().map(view).collect(),
        })
        .collect()
    };
    let (today, later) = (build_rows(0, TODAY_ROWS), build_rows(TODAY_ROWS, LATER_ROWS));
    let meetings = meetings
        .iter()
        .filter_map(|line| {
            let row = view(line);
            let text = w.join_list(&[&row.place, line.wait.about.as_deref().unwrap_or_default()]);
            Some(ListItemLinkView { href: row.href?, name: row.title, text })
        })
        .collect();
    let shortcuts = [
        ("/needs/spot", "needs-spot-title", Action::HandleNeeds),
        ("/need/help", "desk-note-need", Action::HelpRaise),
        ("/talks/call", "talk-call", Action::HoldTalk),
        ("/announcements/new", "announcement-new", Action::Announce),
    ];
    let shortcuts = shortcuts
        .into_iter()
        .filter(|(.., action)| ctx.is_allowed(*action, &[place.id]))
        .map(|(path, key, _)| (format!("{path}?at={}", place.code), w.t(key)))
        .collect();
    let later_count = format!("{}{}", groups.len().saturating_sub(TODAY_ROWS), if is_cut_off { "+" } else { "" });

    let mut faults = Vec::new();
    if lines.iter().any(|line| line.wait.kind == PendingTaskKind::OperatingMend) {
        faults = ctx.read_transaction(|tx| Ok(store::health::find_report(tx)?)).await?.unwrap_or_default().findings;
        faults.retain(|finding| finding.is_duty() || finding.lacks_second_place());
    }

    let mut late_places = Vec::new();
    if place.kind.level() <= PlaceLevel::Township && !is_desk_only {
        let parent = place.id;
        let day = ctx.today;
        late_places = ctx.read_transaction(move |tx| Ok(store::overview::list_late_children(tx, parent, day)?)).await?;
    }

    Page(DeskPage {
        late_places,
        faults,
        dangers: dangers.render_html(&w)?,
        public_again: web::parts::public_again::render_for_desk(ctx).await?,
        lacks_clocks: crate::record::needs_deadline_setup(ctx).await?,
        lacks_thresholds: ctx.is_allowed(civic::people::standing::Action::ActivateRules, &[place.id])
            && ctx
                .app
                .rules(ctx.county.id)
                .await?
                .rules_in_force_at(&[place.id], ctx.today)
                .works_thresholds()
                .is_none(),
        lacks_signing: ctx.is_allowed(civic::people::standing::Action::ActivateRules, &[place.id])
            && ctx.read_transaction(|tx| Ok(store::cash::cashbook::find_county_signing(tx)?)).await?.is_none(),
        calendar_reminders: crate::record::list_calendar_reminders(ctx).await?,
        lacks_factor_rule: web_people::needs_second_factor_policy(ctx).await?,
        // The periodic disclosures stand on a new village's desk from its first day, so the desk is never quite empty.
        setup: if today.len() < TODAY_ROWS && !is_desk_only {
            super::setup::find_next_step(ctx, place).await?
        } else {
            None
        },
        kit: if is_desk_only { String::new() } else { web_decide::kit_shell::render_unscheduled_kit_offer(ctx, None)? },
        layout: PageLayout::for_place(ctx, &loaded.ancestors).with_compact_table_style(),
        shortcuts,
        today,
        later,
        later_count,
        meetings,
        similar,
        is_desk_only,
        behind_password,
        other_places: loaded.other_posts.iter().filter_map(|ancestors| ancestors.first().cloned()).collect(),
    })
    .render_ok()
}
