//! The pages on which staff move a levy to its next state: one for the village committee, one for the township and
//! county.

use super::labels::build_relief_view;
use super::lists::list_household_names;
use super::pages::{LevySummaryView, LevyTermsView, load_summary_view, load_terms_view};
use super::{LevyPageHeader, MultiFormState, load_authorised_levy, operations};
use app::cash::levy::operations::check_adoption;
use app::cash::levy::{LevyWithMatterAndPlace, load_levy_with_matter_and_place};
use app::{Error, Lang, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::cash::levy::{LevyRefusal, LevyState, LevyStep, SurplusUse};
use civic::cash::movement::CashCategory;
use civic::ground::Ground;
use civic::id::{ProjectId, ResolutionId};
use civic::money::Fen;
use civic::steps::Steps;
use civic::token::StrEnum;
use store::RowWithExtraColumn;
use store::cash::bill::find_unpaid_refund;
use store::cash::cashbook;
use store::cash::levy::{self, relief};

use web::{FormState, ListItemLinkView, Page, PageLayout, RequestContext, idempotent_write};

/// Maximum number of pending relief requests listed on the page.
const LISTED_RELIEFS_MAX: usize = 50;

#[derive(Template)]
#[template(path = "cash/levy/keep.html")]
struct ManageLevyPage {
    /// The receipts and requests that hold up the close.
    /// Says how many receipts and requests keep the levy open.
    waiting: Option<String>,
    layout: PageLayout,
    frame: LevyPageHeader,
    forms: MultiFormState,
    contents: LevySummaryView,
    /// The levy's state, as stored in the database.
    state: &'static str,
    number: String,
    labour: bool,
    /// The resolutions or the projects to choose from.
    choices: Vec<(String, String)>,
    /// The URL of the form that opens a cash book, if the village has none.
    no_book: Option<String>,
    /// The surplus money left in the fund of a closed levy.
    rest: Option<String>,
    /// The unpaid bill that gives it back.
    refund: Vec<ListItemLinkView>,
    uses: Vec<(String, String)>,
    is_stopped: bool,
    steps: Vec<LevyStep>,
    requests: Vec<ListItemLinkView>,
    more: usize,
}

impl ManageLevyPage {
    fn offers(&self, step: LevyStep) -> bool {
        self.steps.contains(&step)
    }
}

async fn build_manage_page(
    ctx: &RequestContext,
    loaded: &LevyWithMatterAndPlace,
    form: FormState,
) -> Result<Page<ManageLevyPage>> {
    let (w, today, own) = (ctx.locale(), ctx.today, loaded.clone());
    let rules = ctx.app.rules(ctx.county.id).await?;
    let own_rules = rules.clone();
    let (resolved, unfit, projects, has_book, rest, requests, names) = ctx
        .read_transaction(move |tx| {
            let (one, mut resolved, mut rest) = (&own.levy, Vec::new(), Fen::default());
            let mut unfit = None;
            if let (LevyState::Posted, Some((_, until))) = (one.state, one.posted) {
                let later = store::effect::list_valid_resolutions(tx, own.matter.id)?
                    .into_iter()
                    .filter(|it| it.resolved_on > until);
                for resolution in later {
                    match app::error::find_refusal(check_adoption(tx, &own_rules, &own, &resolution))? {
                        Some(refusal) => unfit = Some(refusal),
                        None => resolved.push((resolution.id, resolution.resolved_on, resolution.bare_text)),
                    }
                }
            } else if let (LevyState::Closed, Some(project)) = (one.state, one.project) {
                let citable = operations::list_surplus_resolutions(tx, &own, project)?.into_iter().rev();
                resolved
                    .extend(citable.map(|resolution| (resolution.id, resolution.resolved_on, resolution.bare_text)));
                rest = levy::get_levy_fund_balance(tx, project)?;
            }
            let projects = store::build::project::list_by_matter(tx, own.matter.id)?;
            let has_book = cashbook::find_serving(tx, one.place)?.is_some();
            Ok((
                resolved,
                unfit,
                projects,
                has_book,
                rest,
                relief::list_pending(tx, one.id)?,
                list_household_names(tx, one.id)?,
            ))
        })
        .await?;
    let one = &loaded.levy;
    let choices: Vec<(String, String)> = if one.state == LevyState::Approved {
        projects.into_iter().filter(|it| it.takes_help()).map(|it| (it.id.to_string(), it.plan.bare_title)).collect()
    } else {
        let words =
            |day, text: String| w.join_list(&[&w.format_day(&day, &today), &text.chars().take(80).collect::<String>()]);
        resolved.into_iter().map(|(id, day, text)| (id.to_string(), words(day, text))).collect()
    };
    let more = requests.len().saturating_sub(LISTED_RELIEFS_MAX);
    let line = |RowWithExtraColumn(request, household)| ListItemLinkView {
        href: format!("{}/households/{household}", loaded.href()),
        name: names.iter().find(|(id, _)| *id == household).map(|(_, name)| name.clone()).unwrap_or_default(),
        text: build_relief_view(&w, &request, today).what,
    };
    ctx.set_access_log_subjects(
        requests.iter().take(LISTED_RELIEFS_MAX).map(|RowWithExtraColumn(_, household)| household.uuid()),
    );
    let requests = requests.into_iter().take(LISTED_RELIEFS_MAX).map(line).collect();
    let (layout, frame) = super::build_levy_header(loaded, ctx);
    let village = civic::people::place::find_village(&loaded.ancestors).filter(|_| !has_book);
    let path = loaded.place_and_ancestor_ids();
    let levy = one.clone();
    let waiting = ctx.read_transaction(move |tx| super::operations::count_waiting(tx, &levy)).await?;
    let refund = match one.project.filter(|_| rest > Fen::default()) {
        Some(id) => ctx.read_transaction(move |tx| Ok(find_unpaid_refund(tx, id.uuid(), CashCategory::Levy)?)).await?,
        None => None,
    };

    let uses: Vec<SurplusUse> = SurplusUse::ALL
        .iter()
        .copied()
        .filter(|use_of| !choices.is_empty() || one.find_refund_basis(*use_of).is_some())
        .collect();

    Ok(Page(ManageLevyPage {
        layout: if one.state == LevyState::Draft {
            layout.barring("next", &one.publish_plan(&rules.rules_in_force_at(&path, today)).err())
        } else {
            layout.barring("next", &unfit)
        },
        refund: web::parts::bill::build_bill_items(ctx, &path, refund.as_slice()),
        waiting: (waiting > 0)
            .then(|| w.refusal_message(&civic::cash::levy::LevyRefusal::Waiting { n: waiting }, &today)),
        steps: one.list_steps(|action| ctx.is_allowed(action, &path)),
        contents: load_summary_view(ctx, loaded).await?,
        forms: MultiFormState::new(ctx, form).showing_content(&one.plan),
        state: one.state.as_str(),
        number: loaded.number(),
        labour: one.plan.rate.days.to_quarter_days() > 0,
        no_book: village.map(|place| format!("/cashbooks?at={}", place.code)),
        rest: (rest > Fen::default()).then(|| w.format_money(&rest)),
        is_stopped: one.ground == Ground::Stopped,
        uses: w.enum_select_options(&uses),
        choices,
        requests,
        more,
        frame,
    }))
}

pub(super) async fn show_manage_page(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    build_manage_page(&ctx, &load_authorised_levy(&ctx, &id).await?.0, FormState::default()).await?.render_ok()
}

pub(super) async fn advance_levy(ctx: RequestContext, Path(id): Path<String>, mut form: FormState) -> Result<Response> {
    let (loaded, role) = load_authorised_levy(&ctx, &id).await?;
    let (id, rules, zh) = (loaded.levy.id, ctx.app.rules(ctx.county.id).await?, ctx.app.locale(Lang::Zh));
    let use_of =
        if form.has_value("step", "rest") { form.parse_enum::<SurplusUse>("use", &ctx.locale()) } else { None };
    if !["post", "amend", "adopt", "start", "close", "end", "rest"].contains(&form.value("step")) {
        form.add_error("step", ctx.locale().t("field-choose"));
    }
    let refund = use_of.and_then(|use_of| loaded.levy.find_refund_basis(use_of));
    if form.has_value("step", "rest") && form.value("resolution").is_empty() && refund.is_none() {
        form.add_error("resolution", ctx.locale().t("levy-rest-choose"));
    }
    if !form.is_valid() {
        return build_manage_page(&ctx, &loaded, form).await?.render_unprocessable();
    }
    let typed = form.clone();
    let app = ctx.app.clone();
    let written = idempotent_write(&ctx, role, &form, move |uow| {
        let resolution =
            || ResolutionId::parse(typed.value("resolution")).or(refund).ok_or(LevyRefusal::Resolution).refuse();
        let project = || ProjectId::parse(typed.value("project")).ok_or(LevyRefusal::Project).refuse();
        match (typed.value("step"), use_of) {
            ("post", _) => {
                let plan = uow.get(id)?.plan;
                app::cash::levy::operations::publish_levy_plan(uow, (&rules, &zh), id)?;
                typed.read_shown().check_content(&plan)
            }
            ("amend", _) => operations::return_plan_to_draft(uow, id, typed.value("reason")),
            ("adopt", _) => app::cash::levy::operations::adopt_levy_plan(uow, &rules, id, resolution()?),
            ("start", _) => app::cash::levy::operations::start_collection(uow, (&rules, &zh), id, project()?),
            ("close", _) => operations::close_collection(uow, id),
            ("end", _) => operations::withdraw_or_refuse_levy(uow, id, typed.value("reason")),
            (_, Some(use_of)) => match operations::use_surplus(uow, (&rules, &zh), id, use_of, resolution()?)? {
                Some(refund) => return web::parts::bill::announce_new_bill(uow, &app, &refund),
                None => Ok(()),
            },
            (_, None) => Err(Error::Malformed),
        }?;
        Ok(format!(
            "/levies/{id}{}",
            if typed.has_value("step", "amend") {
                "/edit"
            } else if uow.get(id)?.is_public() {
                ""
            } else {
                "/keep"
            }
        ))
    })
    .await;
    form.respond_or_redisplay_form(written, "step", &ctx, |form| build_manage_page(&ctx, &loaded, form)).await
}

#[derive(Template)]
#[template(path = "cash/levy/office.html")]
struct OfficeDecisionPage {
    layout: PageLayout,
    frame: LevyPageHeader,
    forms: MultiFormState,
    contents: LevySummaryView,
    terms: LevyTermsView,
    county: bool,
    /// Whether the levy awaits a decision by the township or county office that is viewing the page.
    open: bool,
}

/// `awaited` is the state in which this office decides: adopted for the township, reviewed for the county.
async fn build_office_page(
    ctx: &RequestContext,
    loaded: &LevyWithMatterAndPlace,
    awaited: LevyState,
    form: FormState,
) -> Result<Page<OfficeDecisionPage>> {
    let (layout, frame) = super::build_levy_header(loaded, ctx);
    Ok(Page(OfficeDecisionPage {
        contents: load_summary_view(ctx, loaded).await?,
        terms: load_terms_view(ctx, &loaded.place_and_ancestor_ids()).await?,
        forms: MultiFormState::new(ctx, form),
        county: awaited == LevyState::Reviewed,
        open: loaded.levy.state == awaited,
        layout,
        frame,
    }))
}

pub(super) async fn show_office_form(
    ctx: RequestContext,
    Path(id): Path<String>,
    awaited: LevyState,
) -> Result<Response> {
    build_office_page(&ctx, &load_authorised_levy(&ctx, &id).await?.0, awaited, FormState::default()).await?.render_ok()
}

/// Records the township's or county's decision: it approves the levy, or refuses it with a public reason.
pub(super) async fn record_office_decision(
    ctx: RequestContext,
    Path(id): Path<String>,
    form: FormState,
    state: LevyState,
) -> Result<Response> {
    let (loaded, role) = load_authorised_levy(&ctx, &id).await?;
    let (id, rules, typed) = (loaded.levy.id, ctx.app.rules(ctx.county.id).await?, form.clone());
    let written = idempotent_write(&ctx, role, &form, move |uow| {
        load_levy_with_matter_and_place(uow.tx, id)?.levy.check_state(&[state]).refuse()?;
        match (typed.has_value("step", "pass"), state) {
            (true, LevyState::Adopted) => app::cash::levy::operations::review_levy(uow, &rules, id),
            (true, _) => app::cash::levy::operations::approve_levy(uow, &rules, id, typed.value("document")),
            (false, _) => operations::withdraw_or_refuse_levy(uow, id, typed.value("reason")),
        }?;
        Ok(format!("/levies/{id}"))
    })
    .await;
    form.respond_or_redisplay_form(written, "step", &ctx, |form| build_office_page(&ctx, &loaded, state, form)).await
}
