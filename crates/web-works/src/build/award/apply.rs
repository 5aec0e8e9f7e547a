//! The form for claiming an award, based on the project's bookkeeping figures.

use super::pages::{build_scheme_view, scheme_url_key};
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::build::award::{AwardInputs, calculate_award};
use civic::build::claim::{self as law, ClaimForm};
use civic::build::contribution::ReceivingAccountKind;
use civic::ground::Grounded;
use civic::people::standing::StaffRole;
use civic::record::AuditVerb;
use civic::rules::award::AwardScheme;
use civic::rules::{Rules, ValueWithRuleRef};
use civic::token::StrEnum;
use std::sync::Arc;
use store::build::claim;
use web::parts::award::figures::{applicable_schemes, load_award_calculation_data, village_for_yearly_claim_cap};
use web::parts::award::settle::recalculate_project_claims;
use web::parts::place::build_place_header;
use web::parts::project::{ProjectData, load_project_data, parse_project_id};
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write, redirect_see_other};

#[derive(Template)]
#[template(path = "build/award/claim.html")]
struct NewClaimPage {
    layout: PageLayout,
    form: FormState,
    about: String,
    title: String,
    back: String,
    action: String,
    scheme: String,
    would: String,
    lines: Vec<String>,
    gaps: Vec<String>,
    later: Vec<String>,
    accounts: Vec<(String, String)>,
}

struct ClaimFormContext {
    loaded: ProjectData,
    role: Option<StaffRole>,
    ruled: ValueWithRuleRef<AwardScheme>,
    known: AwardInputs,
    rules: Arc<Rules>,
}

/// Loads the project and the requested scheme, and authorises the request. `None` if no scheme of that name applies to
/// the project.
async fn load_form_context(ctx: &RequestContext, id: &str, form: &FormState) -> Result<Option<ClaimFormContext>> {
    let id = parse_project_id(id)?;
    let (rules, today, name) = (ctx.app.rules(ctx.county.id).await?, ctx.today, form.value("scheme").to_owned());
    let force = rules.clone();
    let (loaded, found) = ctx
        .read_transaction(move |tx| {
            let loaded = load_project_data(tx, id)?;
            let found =
                applicable_schemes(&force, &loaded, today).into_iter().find(|one| scheme_url_key(&one.rule) == name);
            let found = match found {
                Some(ruled) => {
                    let known = load_award_calculation_data(tx, &loaded, &force, None)?
                        .inputs_for_scheme(tx, &loaded, &ruled, today)?;
                    Some((ruled, known))
                }
                None => None,
            };
            Ok((loaded, found))
        })
        .await?;
    let role = ctx.authorise(&loaded.place_path(), loaded.visibility())?;
    Ok(found.map(|(ruled, known)| ClaimFormContext { loaded, role, ruled, known, rules }))
}

fn build_claim_form_page(ctx: &RequestContext, asked: &ClaimFormContext, form: FormState) -> Page<NewClaimPage> {
    let w = ctx.locale();
    let (loaded, brand) = (&asked.loaded, build_place_header(&asked.loaded.ancestors));
    let shown = build_scheme_view(&w, &asked.rules, &asked.ruled, &asked.known);
    let id = loaded.project.id;
    Page(NewClaimPage {
        about: loaded.matter_caption(&w),
        title: w.format_title(&loaded.project),
        back: format!("/projects/{id}/award"),
        action: format!("/projects/{id}/award/claim"),
        scheme: scheme_url_key(&asked.ruled.rule),
        would: shown.would,
        lines: shown.formula,
        gaps: shown.gaps,
        later: shown.later,
        accounts: ReceivingAccountKind::ALL.iter().map(|one| (one.as_str().to_owned(), w.enum_label(*one))).collect(),
        form,
        layout: PageLayout::new(ctx).with_place_header_and_phone(&brand),
    })
}

/// Shows the claim form, prefilled with figures from the project's books.
pub(super) async fn show_claim_form(ctx: RequestContext, Path(id): Path<String>, form: FormState) -> Result<Response> {
    let Some(asked) = load_form_context(&ctx, &id, &form).await?.filter(|asked| asked.loaded.project.ground.holds())
    else {
        return Ok(redirect_see_other(&format!("/projects/{}/award", parse_project_id(&id)?)));
    };
    let (mut known, project) = (FormState::empty(&ctx.app), parse_project_id(&id)?);
    let last =
        ctx.read_transaction(move |tx| Ok(store::build::contribution::find_last_receiving_account(tx, project)?));
    if let Some((kind, name)) = last.await? {
        known = known.with_value("account", kind).with_value("account_name", name);
    }
    build_claim_form_page(&ctx, &asked, known).render_ok()
}

pub(super) async fn create_claim(ctx: RequestContext, Path(id): Path<String>, f: FormState) -> Result<Response> {
    let asked = load_form_context(&ctx, &id, &f).await?.ok_or(Error::NotFound)?;
    let of = asked.loaded.project.id;
    let (typed, ruled, rules) = (f.clone(), asked.ruled.clone(), asked.rules.clone());
    let written = idempotent_write(&ctx, asked.role, &f, move |uow| {
        // Reload inside the transaction, so that two concurrent claims cannot exceed a cap.
        let loaded = load_project_data(uow.tx, of)?;
        let project = loaded.project.in_force().refuse()?;
        let village = village_for_yearly_claim_cap(&loaded);
        recalculate_project_claims(uow, &rules, of)?;
        let figures = load_award_calculation_data(uow.tx, &loaded, &rules, None)?;
        law::check_schemes_combinable(&ruled, &figures.claims).refuse()?;
        let known = figures.inputs_for_scheme(uow.tx, &loaded, &ruled, uow.today)?;
        let reckoned = calculate_award(&ruled.value, &known);
        let form = ClaimForm {
            account: ReceivingAccountKind::parse(typed.value("account")),
            account_name: typed.value("account_name"),
        };
        let before = claim::list_by_project(uow.tx, of)?;
        let with = (uow.new_id(), uow.actor.account, uow.now, uow.today);
        let one = law::create_claim((&project, village), (&ruled.rule, &reckoned, &known), &form, &before, with)?;
        store::cash::follow::check_claim_account(uow, &one)?.refuse()?;
        uow.insert(&one, AuditVerb::Create)?;
        uow.touch_matter_last_activity(one.matter)?;
        Ok(format!("/claims/{}", one.id))
    })
    .await;
    f.respond_or_redisplay_form(written, "scheme", &ctx, async |f| Ok(build_claim_form_page(&ctx, &asked, f))).await
}
