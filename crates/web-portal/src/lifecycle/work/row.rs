//! One row of a work list: subject, due day, task, who may do it, and a button.

use app::Locale;
use civic::lifecycle::work::{PendingTaskKind, WhoMustAct};
use civic::people::standing::{Action, StaffRole, roles_permitted_for_action};
use store::lifecycle::work::{StaffMemberWithRole, TaskListRow};
use store::wait::ListedPendingTask;
use web::{RequestContext, pending_task};

/// Maximum characters of a text that a row quotes.
const QUOTE_CHARS_MAX: usize = 30;
/// Maximum number of people that a row names.
const NAMES_PER_ROW_MAX: usize = 4;

pub(super) struct WorkRowView {
    pub(super) turn: &'static str,
    pub(super) due: String,
    pub(super) over: bool,
    pub(super) urgent: bool,
    pub(super) title: String,
    pub(super) about: String,
    pub(super) href: Option<String>,
    pub(super) button: String,
    pub(super) number: String,
    pub(super) place: String,
    pub(super) what: String,
    pub(super) who: String,
    pub(super) only_me: bool,
}

impl WorkRowView {
    /// The resident's original text, if the current user may read it.
    pub(super) fn visible_original_text<'l>(line: &'l TaskListRow, ctx: &RequestContext) -> Option<&'l str> {
        // A list lies open on the desk, so a private case shows its words only on its own page.
        let is_private = line.wait.audience == civic::wait::PendingTaskVisibility::Committee;
        line.words
            .as_deref()
            .filter(|_| !is_private && !line.key.others && ctx.is_allowed(Action::ReadNeeds, &line.wait.path))
    }

    /// Builds the row. `holders` are the staff members who may be named as the confirming second person.
    pub(super) fn new(line: &TaskListRow, holders: &[StaffMemberWithRole], ctx: &RequestContext) -> Self {
        let (one, w, mine) = (&line.wait, ctx.locale(), !line.key.others);
        let title = match Self::visible_original_text(line, ctx).filter(|_| one.matter_title.is_none()) {
            Some(words) => format_quote(words, &w),
            None => app::pending_task::format_task_subject_title(one, &w),
        };
        let place = match &line.village_name {
            Some(village) => w.t2("work-place", "village", village, "name", &one.place_name),
            None => one.place_name.clone(),
        };
        let named = line.organisation.clone().or_else(|| format_possible_confirmers(one, holders, ctx));
        Self {
            turn: match one.kind.who_must_act(mine, one.due, ctx.today) {
                _ if mine && one.urgent => "act",
                WhoMustAct::Mine => "act",
                WhoMustAct::Theirs => "wait",
                WhoMustAct::Calm => "",
            },
            due: match one.due.map(|due| ctx.today.days_until(due)) {
                None => w.t("work-due-none"),
                Some(0) => w.t("work-due-today"),
                Some(days) if days < 0 => w.t1("work-due-over", "n", days.abs()),
                Some(days) => w.t1("work-due-left", "n", days),
            },
            over: one.is_overdue(ctx.today),
            urgent: one.urgent,
            about: format_distinguishing_details(line, &title, &place, ctx),
            title,
            href: pending_task::href_for_user(one, ctx),
            button: if mine { pending_task::button_label(one, ctx) } else { w.t("wait-go-see") },
            number: one.number.clone().unwrap_or_default(),
            place,
            what: w.enum_label(one.kind),
            only_me: mine && named.is_none(),
            who: named.unwrap_or_else(|| {
                if mine { w.t("work-who-me") } else { app::pending_task::format_responsible_body(one, &w) }
            }),
        }
    }
}

/// Tells the access log whose words these rows quote.
pub(super) fn log_quoted_needs<'l>(ctx: &RequestContext, lines: impl Iterator<Item = &'l TaskListRow>) {
    let quoted: Vec<_> = lines.filter(|line| WorkRowView::visible_original_text(line, ctx).is_some()).collect();
    if let Some(first) = quoted.first() {
        ctx.log_staff_access_to_names(Action::ReadNeeds, &first.wait.path, quoted.iter().map(|line| line.wait.id));
    }
}

fn format_quote(text: &str, w: &Locale) -> String {
    w.t1("work-quoted", "words", civic::text::truncate(text, QUOTE_CHARS_MAX))
}

/// Formats the details that distinguish a work list row from other rows with the same title.
fn format_distinguishing_details(line: &TaskListRow, title: &str, place: &str, ctx: &RequestContext) -> String {
    let (one, w) = (&line.wait, ctx.locale());
    let gift = one.kind == PendingTaskKind::GiftConfirm;
    // Only staff who manage the project's contributions see the details of an unconfirmed contribution.
    let open = !gift || ctx.is_allowed(Action::KeepBook, &one.path);
    let own_title = one.title.as_ref().map(|own| w.format_title(own));
    let is_matters = |own: &str| one.matter_title.as_ref().is_some_and(|matter| matter.bare == own);

    let words = WorkRowView::visible_original_text(line, ctx)
        .or(one.about.as_deref())
        .or(own_title.as_deref().filter(|own| *own != title && !is_matters(own)))
        .filter(|words| open && format_quote(words, &w) != title);
    let parts = [
        Some(place.to_owned()),
        one.matter_status.map(|status| app::lifecycle::matter::format_status(status, &w)),
        one.amount.filter(|_| open).map(|amount| w.format_money(&amount)),
        words.map(|words| {
            if gift && one.amount.is_some() { w.t1("work-receipt", "number", words) } else { format_quote(words, &w) }
        }),
        one.since.filter(|day| *day <= ctx.today).map(|day| w.t1("work-since", "day", w.format_day(&day, &ctx.today))),
        one.barred.filter(|barred| ctx.account().is_ok_and(|me| me == *barred)).map(|_| w.t("work-barred")),
    ];
    w.join_list(&parts.iter().flatten().map(String::as_str).collect::<Vec<_>>())
}

/// Names the staff who can give the required second confirmation for a task: those of the village, or else those of the
/// higher offices. The township's task names nobody from the village.
fn format_possible_confirmers(
    one: &ListedPendingTask,
    holders: &[StaffMemberWithRole],
    ctx: &RequestContext,
) -> Option<String> {
    let (barred, w) = (one.barred.filter(|_| one.kind != PendingTaskKind::TextClear)?, ctx.locale());
    let here: Vec<&StaffMemberWithRole> = holders.iter().filter(|holder| one.path.contains(&holder.place)).collect();
    let in_village = |role: StaffRole| matches!(role, StaffRole::Committee | StaffRole::Supervision);
    // Name nobody if the village's staff were not loaded, as happens in the county-wide list.
    if one.role.is_some_and(in_village) && !here.iter().any(|holder| in_village(holder.role)) {
        return None;
    }
    let mut may: Vec<&StaffMemberWithRole> = here
        .into_iter()
        .filter(|holder| {
            holder.account != barred
                && roles_permitted_for_action(one.kind.required_permission()).contains(&holder.role)
        })
        .collect();
    if one.role == Some(StaffRole::Township) {
        may.retain(|holder| !in_village(holder.role));
    } else if may.iter().any(|holder| in_village(holder.role)) {
        may.retain(|holder| in_village(holder.role));
    }
    may.dedup_by_key(|holder| holder.account);
    let me = ctx.account().ok();
    may.sort_by_key(|holder| Some(holder.account) != me);
    let names = may
        .iter()
        .take(NAMES_PER_ROW_MAX)
        .map(|holder| if Some(holder.account) == me { w.t("work-who-me") } else { holder.name.clone() });
    names.reduce(|first, second| w.t2("work-who-or", "first", first, "second", second))
}
