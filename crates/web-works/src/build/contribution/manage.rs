//! Pages for the bookkeepers: they record contributions made on paper and their arrival, and a second person confirms
//! them.

use super::confirm::{list_confirmable_gifts, load_user_residents_and_households};
use super::form::{ContributionFormOptions, read_contribution_form};
use super::give_back::{find_unpaid_refund, load_refund_effects};
use super::labels::{describe_contributed_item, format_amount, format_entry_footnote, staff_giver_label};
use crate::build::project::load_authorised_project;
use app::list_limits::truncate_to_page;
use app::{Error, Locale, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::steps::Steps;

use civic::build::contribution::{
    self as law, Contribution, ContributionChannel, ContributionContent, ContributionEntryMetadata, ContributionKind,
    ContributionReceivedForm, ContributionRefusal, ContributionStep, Giver, GiverKind, InKindGiftKind,
    ReceivingAccountKind,
};
use civic::cash::rest::RestRefusal;
use civic::ground::Grounded;
use civic::id::ContributionId;
use civic::people::notification::ActionOnBehalfKind;
use civic::people::place::{Place, find_village};
use civic::people::standing::{Action, StaffRole};
use civic::record::AuditVerb;
use civic::text;
use civic::time::Day;
use civic::token::StrEnum;
use store::build::contribution::{self, ContributionWithDonorName};
use store::build::final_account;
use store::cash::follow;
use store::people::{household, resident};
use store::{Tx, UnitOfWork};
use web::parts::notification::notify_resident;
use web::parts::project::{ProjectData, load_project_data};
use web::parts::refund::RefundEffects;
use web::{ExportFormat, FormState, Page, PageLayout, RequestContext, idempotent_write, query_row_limit};

const PENDING_CONTRIBUTIONS_MAX: u32 = 100;

struct PendingContributionView {
    href: String,
    what: String,
    who: String,
    state: String,
    turn: bool,
}

#[derive(Template)]
#[template(path = "build/contribution/list.html")]
pub(super) struct PendingContributionsPage {
    layout: PageLayout,
    form: FormState,
    is_done: bool,
    /// The gifts that the reader may confirm.
    confirmable: Vec<(String, String)>,
    about: String,
    title: String,
    back: String,
    here: String,
    book: String,
    kinds: Vec<(String, String)>,
    takes_pledges: bool,
    items: Vec<PendingContributionView>,
    full: bool,
}

fn build_item_view(shown: &ContributionWithDonorName, w: &Locale, today: Day) -> PendingContributionView {
    let one = &shown.contribution;
    let day = one.day_for_sorting().map(|day| w.format_day(&day, &today)).unwrap_or_default();
    PendingContributionView {
        href: format!("/gifts/{}", one.id),
        what: w.join_list(&[&describe_contributed_item(&one.contributed, w), &format_amount(&one.contributed, w)]),
        who: w.join_list(&[&staff_giver_label(shown, w), &day]),
        state: w.enum_label(one.state),
        turn: one.allows(ContributionStep::Confirm),
    }
}

/// Lists the pledges that have not arrived and the unconfirmed entries.
pub(super) async fn list_pending_contributions(
    ctx: RequestContext,
    Path(id): Path<String>,
    asked: FormState,
) -> Result<Response> {
    let (loaded, _) = load_authorised_project(&ctx, &id).await?;
    if let Some(file) = ExportFormat::from_query(&asked) {
        let (id, rows_max) = (loaded.project.id, query_row_limit(Some(file), PENDING_CONTRIBUTIONS_MAX));
        let rows = ctx.read_transaction(move |tx| Ok(contribution::list_pending(tx, id, rows_max)?)).await?;
        log_givers(&ctx, &rows);
        return super::export::export_pending_contributions(&ctx.locale(), file, &rows).await;
    }

    let Page(page) = build_pending_page(&ctx, &loaded, FormState::empty(&ctx.app)).await?;
    Page(PendingContributionsPage { is_done: asked.has_value("done", "1"), ..page }).render_ok()
}

fn log_givers(ctx: &RequestContext, rows: &[ContributionWithDonorName]) {
    ctx.set_access_log_subjects(rows.iter().filter_map(|row| row.contribution.giver.resident_or_household_id()));
}

pub(super) async fn build_pending_page(
    ctx: &RequestContext,
    loaded: &ProjectData,
    form: FormState,
) -> Result<Page<PendingContributionsPage>> {
    let (id, w, today) = (loaded.project.id, ctx.locale(), ctx.today);
    let confirmer = ctx.account().ok().filter(|_| ctx.is_allowed(Action::ConfirmContribution, &loaded.place_path()));
    let (mut rows, closure, confirmable) = ctx
        .read_transaction({
            let w = w.clone();
            move |tx| {
                let rows = contribution::list_pending(tx, id, query_row_limit(None, PENDING_CONTRIBUTIONS_MAX))?;
                let boxes = confirmer.map(|reader| list_confirmable_gifts(tx, &rows, reader, &w, today)).transpose()?;
                Ok((rows, final_account::find_closure(tx, id)?, boxes.unwrap_or_default()))
            }
        })
        .await?;
    log_givers(ctx, &rows);

    let full = truncate_to_page(&mut rows, PENDING_CONTRIBUTIONS_MAX);
    let page = PendingContributionsPage {
        about: loaded.matter_caption(&w),
        title: w.format_title(&loaded.project),
        back: format!("/projects/{id}"),
        here: format!("/projects/{id}/gifts"),
        book: format!("/projects/{id}/book"),
        takes_pledges: loaded.project.takes_help(),
        kinds: ContributionKind::ALL
            .iter()
            .map(|kind| (format!("/projects/{id}/gifts/new?kind={}", kind.as_str()), w.enum_label(*kind)))
            .collect(),
        items: rows.iter().map(|one| build_item_view(one, &w, ctx.today)).collect(),
        full,
        layout: PageLayout::for_place(ctx, &loaded.ancestors).barring("enter", &closure),
        form,
        is_done: false,
        confirmable,
    };
    Ok(Page(page))
}

#[derive(Template)]
#[template(path = "build/contribution/enter.html")]
struct EntryFormPage {
    layout: PageLayout,
    form: FormState,
    about: String,
    title: String,
    back: String,
    action: String,
    choices: ContributionFormOptions,
    givers: Vec<(String, String)>,
    accounts: Vec<(String, String)>,
    stages: Vec<(String, String)>,
}

pub(super) fn receiving_account_options(w: &Locale) -> Vec<(String, String)> {
    ReceivingAccountKind::ALL.iter().map(|one| (one.as_str().to_owned(), w.enum_label(*one))).collect()
}

fn build_entry_page(
    ctx: &RequestContext,
    loaded: &ProjectData,
    kind: ContributionKind,
    form: FormState,
) -> Page<EntryFormPage> {
    let w = ctx.locale();
    let id = loaded.project.id;
    Page(EntryFormPage {
        about: loaded.matter_caption(&w),
        title: w.format_title(&loaded.project),
        back: format!("/projects/{id}/gifts"),
        action: format!("/projects/{id}/gifts/new"),
        choices: ContributionFormOptions::new(&loaded.project, kind, &w),
        givers: GiverKind::ALL
            .iter()
            .map(|one| (one.as_str().to_owned(), w.t(&format!("giver-is-{}", one.as_str()))))
            .collect(),
        accounts: receiving_account_options(&w),
        stages: std::iter::once(("arrived".to_owned(), w.t(&format!("gift-arrived-{}", kind.as_str()))))
            .chain(loaded.project.takes_help().then(|| ("pledged".to_owned(), w.t("gift-only-pledged"))))
            .collect(),
        form,
        layout: PageLayout::for_place(ctx, &loaded.ancestors),
    })
}

/// Prefills a form with today and with the account that the project's money last went to (limit AF2).
pub(super) async fn default_form_state(ctx: &RequestContext, project: civic::id::ProjectId) -> Result<FormState> {
    let last = ctx.read_transaction(move |tx| Ok(contribution::find_last_receiving_account(tx, project)?)).await?;
    let (kind, name) = last.unwrap_or_else(|| (ReceivingAccountKind::Collective.as_str().to_owned(), String::new()));
    Ok(FormState::empty(&ctx.app)
        .with_value("day", ctx.today.to_string())
        .with_value("account", kind)
        .with_value("account_name", name))
}

/// Shows the form for a contribution made on paper or in person.
pub(super) async fn show_entry_form(ctx: RequestContext, Path(id): Path<String>, asked: FormState) -> Result<Response> {
    let (loaded, _) = load_authorised_project(&ctx, &id).await?;
    let project = loaded.project.id;
    if ctx.read_transaction(move |tx| Ok(final_account::find_closure(tx, project)?)).await?.is_some() {
        return Ok(web::redirect_see_other(&format!("/projects/{project}/gifts")));
    }

    let kind = ContributionKind::parse(asked.value("kind")).unwrap_or(ContributionKind::Cash);
    let form = default_form_state(&ctx, loaded.project.id)
        .await?
        .with_value("kind", kind.as_str())
        .with_value("stage", "arrived");
    build_entry_page(&ctx, &loaded, kind, form).render_ok()
}

/// Finds the giver from the typed text: a resident of the village by full name, or a household by its label. Searches
/// the household register as of each of the `days` in turn, because the giver may have left since, or the register may
/// have been entered later.
fn resolve_giver(tx: &mut Tx<'_>, ancestors: &[Place], kind: GiverKind, typed: &str, days: [Day; 2]) -> Result<Giver> {
    let refused = |refusal: ContributionRefusal| Error::from_refusals(&[refusal]);
    if kind == GiverKind::Unnamed {
        return Ok(Giver::Unnamed);
    }
    let name = text::parse_line(typed, law::GIFT_LINE_CHARS_MAX)
        .map_err(civic::refusal::TextFieldError::for_field("giver"))
        .map_err(|fault| refused(fault.into()))?;
    if kind == GiverKind::Organisation {
        return Ok(Giver::Organisation(name));
    }
    let village = find_village(ancestors).map(|place| place.id).ok_or_else(|| refused(ContributionRefusal::NoGiver))?;
    for day in days {
        let found: Vec<Giver> = if kind == GiverKind::Resident {
            resident::list_ids_by_name(tx, village, day, &name)?.into_iter().map(Giver::Resident).collect()
        } else {
            household::list_ids_by_label(tx, village, day, &name)?.into_iter().map(Giver::Household).collect()
        };
        match found.as_slice() {
            [one] => return Ok(one.clone()),
            [] => {}
            _ => return Err(refused(ContributionRefusal::Several)),
        }
    }
    Err(refused(ContributionRefusal::NoGiver))
}

fn read_pledge_delivery_form(form: &FormState, day: Option<Day>) -> ContributionReceivedForm<'_> {
    ContributionReceivedForm {
        day,
        receipt: form.value("receipt"),
        account: ReceivingAccountKind::parse(form.value("account")),
        account_name: form.value("account_name"),
        paper: form.value("paper"),
    }
}

pub(super) async fn create_contribution(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut f: FormState,
) -> Result<Response> {
    let (loaded, role) = load_authorised_project(&ctx, &id).await?;
    let w = ctx.locale();
    let kind = ContributionKind::parse(f.value("kind")).ok_or(Error::Malformed)?;
    let who = f.parse_enum::<GiverKind>("giver_kind", &w);
    let arrived = match f.value("stage") {
        "arrived" => true,
        "pledged" => false,
        _ => {
            f.add_error("stage", w.t("field-choose"));
            true
        }
    };
    let on = f.parse_optional_day("day", &w).flatten();
    if let (Some(who), true) = (who, f.is_valid()) {
        let (own, id, sent) = (ctx.clone(), loaded.project.id, f.clone());
        let ancestors = loaded.ancestors.clone();
        let written = idempotent_write(&ctx, role, &f, move |uow| {
            let planned = uow.get(id)?;
            final_account::find_closure(uow.tx, id)?.map_or(Ok(()), Err).refuse()?;
            let day = on.unwrap_or(uow.today).min(uow.today);
            let giver = resolve_giver(uow.tx, &ancestors, who, sent.value("giver"), [day, uow.today])?;
            let named = sent.has_value("named", "1");
            let with = ContributionEntryMetadata {
                id: uow.new_id(),
                by: uow.actor.account,
                channel: ContributionChannel::Paper,
                // A paper pledge keeps the date typed into the form, not the date of entry.
                today: if arrived { uow.today } else { day },
                now: uow.now,
            };
            let form = read_contribution_form(&sent, kind);
            let made = if arrived {
                law::create_received_contribution(
                    &planned,
                    (giver, named),
                    &form,
                    &read_pledge_delivery_form(&sent, on),
                    &with,
                )
            } else {
                law::create_pledge(&planned.in_force().refuse()?, (giver, named), &form, &with)
            };
            let made = made?;
            follow::check_gift_account(uow.tx, &made)?.refuse()?;
            uow.insert(&made, AuditVerb::Create)?;
            if let Giver::Resident(who) = made.giver {
                notify_resident(uow.tx, &own, who, ActionOnBehalfKind::Contribution)?;
            }
            uow.touch_matter_last_activity(made.matter)?;
            Ok(format!("/gifts/{}", made.id))
        })
        .await;
        if let Some(done) = f.catch_refusal_as_field_error(written, "giver", &ctx)? {
            return Ok(done);
        }
    }
    build_entry_page(&ctx, &loaded, kind, f).render_unprocessable()
}

pub(super) struct ContributionData {
    /// The unpaid bill that gives it back.
    refund: Option<civic::cash::bill::Bill>,
    refund_effects: Option<RefundEffects>,
    return_obstacle: Option<RestRefusal>,
    /// Whether the reader neither gave nor entered it.
    is_second_person: bool,
    pub(super) shown: ContributionWithDonorName,
    loaded: ProjectData,
    pub(super) role: Option<StaffRole>,
}

pub(super) async fn load_authorised_contribution(ctx: &RequestContext, id: &str) -> Result<ContributionData> {
    let id = ContributionId::parse(id).ok_or(Error::NotFound)?;
    let reader = ctx.account().ok();
    let today = ctx.today;
    let (shown, loaded, return_obstacle, is_second_person) = ctx
        .read_transaction(move |tx| {
            let shown = contribution::get_with_donor_name(tx, id)?;
            let loaded = load_project_data(tx, shown.contribution.project)?;
            let obstacle = store::cash::rest::find_return_obstacle(tx, &loaded.project, &shown.contribution)?;
            let is_second_person = match reader.filter(|_| shown.contribution.allows(ContributionStep::Confirm)) {
                Some(account) => {
                    let (residents, households) = load_user_residents_and_households(tx, account, today)?;
                    shown.contribution.check_second_person(account, &residents, &households).is_ok()
                }
                None => false,
            };
            Ok((shown, loaded, obstacle, is_second_person))
        })
        .await?;
    let role = ctx.authorise(&loaded.place_path(), loaded.visibility())?;
    ctx.set_access_log_subjects(shown.contribution.giver.resident_or_household_id());

    let rules = ctx.app.rules(ctx.county.id).await?;
    let gift = shown.contribution.clone();
    let read =
        ctx.read_transaction(move |tx| Ok((find_unpaid_refund(tx, &gift)?, load_refund_effects(tx, &rules, &gift)?)));
    let (refund, refund_effects) = read.await?;

    Ok(ContributionData { refund, refund_effects, return_obstacle, is_second_person, shown, loaded, role })
}

#[derive(Template)]
#[template(path = "build/contribution/gift.html")]
pub(super) struct ContributionPage {
    refund: Vec<web::ListItemLinkView>,
    layout: PageLayout,
    form: FormState,
    about: String,
    project: String,
    back: String,
    heading: String,
    state: String,
    facts: Vec<(String, String)>,
    cash: bool,
    land: bool,
    receive: Option<String>,
    confirm: Option<String>,
    /// Why the current user cannot confirm.
    not_you: Option<String>,
    strike: Option<String>,
    give_back: Option<String>,
    /// What giving it back would bring about.
    refund_effects: Vec<String>,
    unname: Option<String>,
    accounts: Vec<(String, String)>,
}

fn build_contribution_detail_rows(found: &ContributionData, w: &Locale, today: Day) -> Vec<(String, String)> {
    let one = &found.shown.contribution;
    let mut facts = Vec::new();
    let mut fact = |key: &str, text: String| {
        if !text.is_empty() {
            facts.push((w.t(key), text));
        }
    };
    let day = |day: Option<Day>| day.map(|day| w.format_day(&day, &today)).unwrap_or_default();
    fact("gift-giver", staff_giver_label(&found.shown, w));
    fact("gift-how", w.enum_label(one.channel));
    fact("gift-note", format_entry_footnote(one, w));
    // The contribution's line number refers to the budget as it was on that day. After a change order, it may point to
    // a different line.
    let budget = &found.loaded.project.budget;
    let number = one.line.filter(|_| found.loaded.project.edition == 1).and_then(|n| usize::try_from(n - 1).ok());
    let line = number.and_then(|n| budget.lines.get(n));
    fact("gift-line", line.map(|line| line.name.clone()).unwrap_or_default());
    fact("gift-conditions", one.conditions.clone().unwrap_or_default());
    fact("gift-pledged-on", day(one.pledged_on));
    fact("gift-given-on", day(one.given_on));
    fact("gift-receipt", one.receipt.clone().unwrap_or_default());
    if let Some((kind, name)) = &one.account {
        fact("gift-account", w.join_list(&[&w.enum_label(*kind), name]));
    }
    if let ContributionContent::Thing { paper: Some(paper), .. } = &one.contributed {
        fact("gift-paper", paper.clone());
    }
    if let (Some((_, role)), Some(on)) = (one.confirmed_by, one.confirmed_on) {
        fact("gift-confirmed", w.join_list(&[&w.enum_label(role), &w.format_day(&on, &today)]));
    }
    fact("gift-reason", one.reason.clone().unwrap_or_default());
    fact("gift-ended-on", day(one.ended_on));
    facts
}

pub(super) fn build_contribution_page(
    ctx: &RequestContext,
    found: &ContributionData,
    form: FormState,
) -> Page<ContributionPage> {
    let w = ctx.locale();
    let one = &found.shown.contribution;
    let at = |part: &str| format!("/gifts/{}/{part}", one.id);
    let path = found.loaded.place_path();
    let steps = one.list_steps(|action| ctx.is_allowed(action, &path));
    let offer = |step, part| steps.contains(&step).then(|| at(part));
    let confirm = offer(ContributionStep::Confirm, "confirm").filter(|_| found.is_second_person);

    Page(ContributionPage {
        layout: PageLayout::for_place(ctx, &found.loaded.ancestors)
            .barring("return", found.return_obstacle.as_ref().filter(|_| one.allows(ContributionStep::Return))),
        about: found.loaded.matter_caption(&w),
        project: w.format_title(&found.loaded.project),
        back: format!("/projects/{}/gifts", one.project),
        heading: w.join_list(&[&describe_contributed_item(&one.contributed, &w), &format_amount(&one.contributed, &w)]),
        state: w.enum_label(one.state),
        facts: build_contribution_detail_rows(found, &w, ctx.today),
        cash: matches!(one.contributed, ContributionContent::Cash(_)),
        land: matches!(one.contributed, ContributionContent::Thing { sort: InKindGiftKind::Land, .. }),
        receive: offer(ContributionStep::Receive, "receive"),
        not_you: (one.allows(ContributionStep::Confirm) && confirm.is_none()).then(|| w.t("gift-not-you")),
        confirm,
        strike: offer(ContributionStep::Strike, "strike"),
        give_back: offer(ContributionStep::Return, "return")
            .filter(|_| found.return_obstacle.is_none() && found.refund.is_none()),
        refund: web::parts::bill::build_bill_items(ctx, &path, found.refund.as_slice()),
        refund_effects: found.refund_effects.iter().flat_map(|effects| effects.describe(&w)).collect(),
        unname: one.named.then(|| at("unname")),
        accounts: receiving_account_options(&w),
        form,
    })
}

/// Shows one contribution to the bookkeepers.
pub(super) async fn show_contribution(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let found = load_authorised_contribution(&ctx, &id).await?;
    let form = default_form_state(&ctx, found.shown.contribution.project).await?;
    build_contribution_page(&ctx, &found, form).render_ok()
}

/// Applies `f_step` to a contribution and redirects to its page, or shows the error there.
pub(super) async fn apply_transition<F>(
    ctx: &RequestContext,
    id: &str,
    form: FormState,
    verb: AuditVerb,
    fallback: &str,
    f_step: F,
) -> Result<Response>
where
    F: Fn(&mut UnitOfWork<'_, '_>, &Contribution) -> Result<Contribution> + Send + 'static,
{
    let found = load_authorised_contribution(ctx, id).await?;
    let (id, role) = (found.shown.contribution.id, found.role);
    let written = idempotent_write(ctx, role, &form, move |uow| {
        let before = uow.get(id)?;
        let after = f_step(uow, &before)?;
        uow.update(&after, verb)?;
        uow.touch_matter_last_activity(after.matter)?;
        Ok(format!("/gifts/{id}"))
    })
    .await;
    form.respond_or_redisplay_form(written, fallback, ctx, async |form| Ok(build_contribution_page(ctx, &found, form)))
        .await
}

/// Records the arrival of a pledged contribution.
pub(super) async fn record_pledge_delivery(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let on = form.parse_optional_day("day", &ctx.locale()).flatten();
    if !form.is_valid() {
        return build_contribution_page(&ctx, &load_authorised_contribution(&ctx, &id).await?, form)
            .render_unprocessable();
    }
    let sent = form.clone();
    apply_transition(&ctx, &id, form, AuditVerb::Change, "day", move |uow, before| {
        let received =
            before.record_pledge_received(&read_pledge_delivery_form(&sent, on), uow.actor.account, uow.today)?;
        follow::check_gift_account(uow.tx, &received)?.refuse()?;
        Ok(received)
    })
    .await
}

/// Cancels a wrong entry or a pledge that will not arrive.
pub(super) async fn cancel_contribution(
    ctx: RequestContext,
    Path(id): Path<String>,
    form: FormState,
) -> Result<Response> {
    let reason = form.value("reason").to_owned();
    apply_transition(&ctx, &id, form, AuditVerb::End, "reason", move |uow, before| {
        before.cancel_with_reason(&reason, uow.today).refuse()
    })
    .await
}

/// Hides the giver's name at their request, for givers without a phone.
pub(super) async fn hide_giver_name(ctx: RequestContext, Path(id): Path<String>, form: FormState) -> Result<Response> {
    apply_transition(&ctx, &id, form, AuditVerb::Change, "named", |_, before| before.with_name_shown(false).refuse())
        .await
}
