//! The pages of a signed-in organisation: its work list and its public contact.

use super::pages::{OrganisationWithPlace, load_organisation};
use crate::responsibility;
use app::list_limits::truncate_to_page;
use app::{Error, Result};
use askama::Template;
use axum::response::Response;
use civic::people::standing::{Action, StaffRole, Visibility};
use civic::record::AuditVerb;
use civic::time::Day;
use civic::wait::PendingTaskKind;
use store::people::term;
use store::wait::ListedPendingTask;
use uuid::Uuid;
use web::parts::matrix_permissions::{find_announcer, find_survey_host};
use web::parts::organisation::WORK_LIST_PATH;
use web::{
    FormState, ListItemLinkView, Page, PageLayout, RequestContext, idempotent_write, pending_task, redirect_see_other,
};

/// Number of tasks per page.
const TASKS_PER_PAGE: u32 = 20;

/// Redirects an organisation's account from the staff work list to the organisation's work list. Outside the account's
/// term of validity, redirects to `/mine`, which shows the term's dates.
pub async fn redirect_organisation_account(ctx: &RequestContext) -> Result<Option<Response>> {
    let Some(signed) = ctx.signed.as_ref().filter(|signed| signed.standings.is_empty()) else { return Ok(None) };
    let account = signed.account;
    if ctx.read_transaction(move |tx| Ok(term::find_by_account(tx, account)?)).await?.is_none() {
        return Ok(None);
    }
    ctx.with_checked_action(Action::OwnThings).authorise(&[], Visibility::Public)?;
    Ok(Some(redirect_see_other(if signed.organisation.is_some() { WORK_LIST_PATH } else { "/mine" })))
}

/// Loads the current user's organisation and authorises the request.
async fn load_own_organisation(ctx: &RequestContext) -> Result<(OrganisationWithPlace, Option<StaffRole>)> {
    ctx.account()?;
    let id = ctx.acting_organisation().ok_or(Error::Forbidden)?.id;
    let loaded = ctx.read_transaction(move |tx| load_organisation(tx, id)).await?;
    let role = ctx.authorise_with_owning_organisation(Some(id), &loaded.place_path(), Visibility::Public)?;
    Ok((loaded, role))
}

struct TaskView {
    href: Option<String>,
    title: String,
    what: String,
    button: String,
    details: String,
    due: String,
    over: bool,
    urgent: bool,
}

fn build_task_view(one: &ListedPendingTask, ctx: &RequestContext) -> TaskView {
    let w = ctx.locale();
    let href = match one.kind {
        PendingTaskKind::TermRenew => Some("/mine".to_owned()),
        PendingTaskKind::TaskDo
        | PendingTaskKind::ActivityReport
        | PendingTaskKind::PromiseKeep
        | PendingTaskKind::InspectionDue
        | PendingTaskKind::WorkOrderDo
        | PendingTaskKind::MilestoneReach
        | PendingTaskKind::MilestoneCheck => pending_task::task_form_href(one),
        kind if matches!(kind.required_permission(), Action::HandleNeeds | Action::KeepFacility) => {
            Some(format!("/referrals/{}", one.id))
        }
        kind if kind.required_permission() == Action::HostSurvey => {
            pending_task::task_form_href(one).or_else(|| pending_task::public_href(one))
        }
        _ => pending_task::href_for_user(one, ctx),
    };
    // A facility's name or a promise's text is more informative than the title of the matter.
    let title = one
        .title
        .as_ref()
        .map_or_else(|| app::pending_task::format_task_subject_title(one, &w), |title| w.format_title(title));
    let details = [Some(one.place_name.as_str()), one.about.as_deref(), one.number.as_deref()];
    TaskView {
        button: w.t(if one.kind == PendingTaskKind::TermRenew {
            "wait-go-see"
        } else {
            pending_task::find_verb_key(one.kind)
        }),
        href,
        title,
        what: if one.kind == PendingTaskKind::TermRenew { w.t("office-term-ends") } else { w.enum_label(one.kind) },
        details: w.join_list(&details.map(Option::unwrap_or_default)),
        due: one.due.map(|due| w.format_days_left(ctx.today.days_until(due))).unwrap_or_default(),
        over: one.is_overdue(ctx.today),
        urgent: one.urgent,
    }
}

fn format_cursor(last: &ListedPendingTask) -> String {
    format!("{}~{}~{}", u8::from(last.urgent), last.due.map(|day| day.to_string()).unwrap_or_default(), last.id)
}

fn parse_cursor(text: &str) -> Option<(bool, Option<Day>, Uuid)> {
    let (urgent, rest) = text.split_once('~')?;
    let (due, id) = rest.split_once('~')?;
    Some((urgent == "1", Day::parse(due), Uuid::try_parse(id).ok()?))
}

#[derive(Template)]
#[template(path = "people/organisation/work.html")]
struct OrganisationTaskListPage {
    layout: PageLayout,
    saved: bool,
    /// Rendered HTML of the list of unresolved danger reports.
    dangers: String,
    /// The HTML of what a restore has made public again.
    public_again: String,
    id: String,
    lines: Vec<TaskView>,
    first: Option<String>,
    next: Option<String>,
    answers_for: Vec<ListItemLinkView>,
    more: Option<String>,
    contact: String,
    /// What the organisation can begin: a link and the key of its text.
    actions: Vec<(String, &'static str)>,
}

pub(super) async fn show_work_list(ctx: RequestContext, asked: FormState) -> Result<Response> {
    let (loaded, _) = load_own_organisation(&ctx).await?;
    let (id, account, today, after) = (loaded.noun.id, ctx.account()?, ctx.today, parse_cursor(asked.value("after")));
    let read = ctx.read_transaction(move |tx| {
        let dangers = store::intake::danger::list_open_by_place_or_office(tx, id.uuid(), None, TASKS_PER_PAGE)?;
        Ok((store::wait::list_by_organisation(tx, (id, account), today, after, TASKS_PER_PAGE + 1)?, dangers))
    });
    let (mut lines, dangers) = read.await?;
    let goes_on = truncate_to_page(&mut lines, TASKS_PER_PAGE);
    let (answers_for, more) = responsibility::list_organisation_responsibilities(&ctx, id, None).await?;
    let is_preparing = loaded.noun.state == civic::people::organisation::OrganisationState::Preparing;
    let mut actions =
        Vec::from_iter((!is_preparing).then(|| (format!("/organisations/{id}/activity"), "activity-new")));
    actions.push(("/offers/new".to_owned(), "offer-new"));
    let is_organiser = loaded.noun.organises_residents_at(&loaded.place_path());
    let offers = [
        (is_organiser, "/talks/call", "talk-call"),
        (find_announcer(&ctx).await?.is_some(), "/announcements/new", "announcement-new"),
        (is_organiser, "/need", "organisation-raise"),
        (find_survey_host(&ctx).await?.is_some(), "/surveys/new", "survey-begin"),
    ];
    actions.extend(offers.into_iter().filter(|(is_open, ..)| *is_open).map(|(_, href, key)| (href.to_owned(), key)));
    actions.retain(|(href, _)| ctx.is_link_target_active(href));
    let page = OrganisationTaskListPage {
        dangers: web::parts::danger::list::render_danger_rows(&ctx, &[], None, TASKS_PER_PAGE).await?,
        public_again: web::parts::public_again::render_for_desk(&ctx).await?,
        saved: asked.has_value("saved", "1"),
        id: id.to_string(),
        first: after.map(|_| WORK_LIST_PATH.to_owned()),
        next: lines.last().filter(|_| goes_on).map(|last| format!("{WORK_LIST_PATH}?after={}", format_cursor(last))),
        // A danger stands above the rows, and not among them again.
        lines: lines
            .iter()
            .filter(|one| dangers.iter().all(|open| open.danger.subject.uuid() != one.id))
            .map(|one| build_task_view(one, &ctx))
            .collect(),
        answers_for,
        more,
        contact: loaded.noun.contact.clone().unwrap_or_else(|| ctx.locale().t("office-phone-none")),
        actions,
        layout: loaded
            .page_layout(&ctx)
            .barring_with_reasons("begin", is_preparing.then(|| ctx.locale().t("office-preparing"))),
    };
    Page(page).render_ok()
}

#[derive(Template)]
#[template(path = "people/organisation/contact.html")]
struct ContactPage {
    layout: PageLayout,
    form: FormState,
}

pub(super) async fn show_contact_form(ctx: RequestContext) -> Result<Response> {
    let (loaded, _) = load_own_organisation(&ctx).await?;
    let form = FormState::empty(&ctx.app).showing(&list_contact_values(loaded.noun.contact.as_deref()));
    Page(ContactPage { layout: loaded.page_layout(&ctx), form }).render_ok()
}

pub(super) async fn update_contact(ctx: RequestContext, form: FormState) -> Result<Response> {
    let (loaded, role) = load_own_organisation(&ctx).await?;
    let (id, contact, shown) = (loaded.noun.id, form.value("contact").to_owned(), form.read_shown());
    let written = idempotent_write(&ctx, role, &form, move |uow| {
        let old = uow.get(id)?;
        shown.check(&list_contact_values(old.contact.as_deref()))?;

        let parent = old.parent.map(|id| uow.get(id)).transpose()?;
        let entry = civic::people::organisation::OrganisationForm { contact: &contact, ..old.to_form(parent.as_ref()) };
        uow.update(&old.correct(&entry)?, AuditVerb::Change)?;
        Ok(format!("{WORK_LIST_PATH}?saved=1"))
    })
    .await;
    form.respond_or_redisplay_form(written, "contact", &ctx, async |form| {
        Ok(Page(ContactPage { layout: loaded.page_layout(&ctx), form }))
    })
    .await
}

fn list_contact_values(contact: Option<&str>) -> FormState {
    FormState::default().with_value("contact", contact.unwrap_or_default())
}
