//! The public list of the powers that an assembly has delegated (authorisations), with the committee's forms
//! to record and withdraw them.

use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::decide::authorisation::{self as law, Authorisation, AuthorisationScope, WITHDRAWAL_REASON_CHARS_MAX};
use civic::decide::competence::find_representatives;
use civic::decide::prior_step::DOCUMENT_REFERENCE_CHARS_MAX;
use civic::id::{AuthorisationId, PlaceId};
use civic::people::place::{Place, PlaceCode, PlaceKind};
use civic::people::standing::{Action, Visibility};
use civic::record::AuditVerb;
use civic::rules::{DecisionSubject, RulesInForce};
use civic::token::StrEnum;
use store::Tx;
use store::decide::authorisation;
use store::people::place;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write, write_unless_duplicate_text};

struct VillageAuthorisations {
    own: Place,
    ancestors: Vec<Place>,
    path: Vec<PlaceId>,
    given: Vec<Authorisation>,
}

fn load_village_authorisations(tx: &mut Tx<'_>, own: Place) -> Result<VillageAuthorisations> {
    if !matches!(own.kind, PlaceKind::Village | PlaceKind::Community) {
        return Err(Error::NotFound);
    }
    let ancestors = place::ancestors(tx, own.id)?;
    let path = ancestors.iter().map(|place| place.id).collect();
    Ok(VillageAuthorisations { given: authorisation::list_by_village(tx, own.id)?, own, ancestors, path })
}

async fn load_village_by_code(ctx: &RequestContext, code: &str) -> Result<VillageAuthorisations> {
    let (code, today) = (PlaceCode::parse(code).ok_or(Error::NotFound)?, ctx.today);
    ctx.read_transaction(move |tx| {
        let own = place::get_by_code(tx, code, today)?;
        load_village_authorisations(tx, own)
    })
    .await
}

fn list_delegable_subjects(force: &RulesInForce<'_>, ancestors: &[Place]) -> Vec<DecisionSubject> {
    find_representatives(ancestors)
        .and_then(|(body, _)| force.decidable_subjects(body, DecisionSubject::Other))
        .map(|ruled| ruled.value)
        .unwrap_or_default()
}

struct AuthorisationRow {
    id: AuthorisationId,
    /// The prefix of the HTML ids of this row's form fields.
    at: String,
    state: String,
    span: String,
    affairs: Vec<String>,
    document: String,
    reason: Option<String>,
    withdraw: Option<FormState>,
}

#[derive(Template)]
#[template(path = "decide/competence/authorisations.html")]
struct AuthorisationsPage {
    layout: PageLayout,
    form: FormState,
    title: String,
    action: String,
    rows: Vec<AuthorisationRow>,
    edits: bool,
    /// Checkboxes as (value, label, checked).
    affairs: Vec<(String, String, bool)>,
}

/// Builds the page. `came` is a rejected form to show again: the withdrawal form of the authorisation with the given
/// id, or the creation form if the id is `None`.
async fn build_authorisations_page(
    ctx: &RequestContext,
    village: &VillageAuthorisations,
    came: Option<(Option<AuthorisationId>, FormState)>,
) -> Result<Page<AuthorisationsPage>> {
    let (w, today) = (ctx.locale(), ctx.today);
    let rules = ctx.app.rules(ctx.county.id).await?;
    let edits = ctx.is_allowed(Action::Convene, &village.path);
    let typed = |of: Option<AuthorisationId>| came.as_ref().filter(|(id, _)| *id == of).map(|(_, form)| form.clone());
    let row = |(n, one): (usize, &Authorisation)| AuthorisationRow {
        id: one.id,
        at: format!("w{n}"),
        state: match one.withdrawn_on {
            Some(day) => w.t1("authorisation-withdrawn", "day", w.format_day(&day, &today)),
            None => w.t(if one.is_in_force_on(today) { "authorisation-holds" } else { "authorisation-over" }),
        },
        span: w.t2(
            "authorisation-span",
            "from",
            w.format_full_day(&one.grant.given_on),
            "until",
            w.format_full_day(&one.grant.until),
        ),
        affairs: one.grant.affairs.iter().map(|affair| w.enum_label(*affair)).collect(),
        document: w.t1("step-document", "text", &one.grant.document),
        reason: one.reason.clone(),
        withdraw: typed(Some(one.id)).or_else(|| {
            (edits && one.is_in_force_on(today))
                .then(|| FormState::empty(&ctx.app).with_value("withdrawn_on", today.to_string()))
        }),
    };
    let form = typed(None).unwrap_or_else(|| FormState::empty(&ctx.app));
    let ticked = |one: DecisionSubject| {
        (one.as_str().to_owned(), w.enum_label(one), form.all_values("affairs").any(|v| v == one.as_str()))
    };
    Ok(Page(AuthorisationsPage {
        title: w.t1("authorisations-title", "place", &village.own.name),
        action: format!("/p/{}/authorisations", village.own.code),
        rows: village.given.iter().enumerate().map(row).collect(),
        edits,
        affairs: list_delegable_subjects(&rules.rules_in_force_at(&village.path, today), &village.ancestors)
            .into_iter()
            .map(ticked)
            .collect(),
        form,
        layout: PageLayout::for_place(ctx, &village.ancestors),
    }))
}

pub(super) async fn list_authorisations(ctx: RequestContext, Path(code): Path<String>) -> Result<Response> {
    let village = load_village_by_code(&ctx, &code).await?;
    ctx.authorise(&village.path, Visibility::Public)?;
    build_authorisations_page(&ctx, &village, None).await?.render_ok()
}

pub(super) async fn create_authorisation(
    ctx: RequestContext,
    Path(code): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let village = load_village_by_code(&ctx, &code).await?;
    let role = ctx.authorise(&village.path, Visibility::Public)?;
    let w = ctx.locale();
    let affairs: Vec<DecisionSubject> = form.all_values("affairs").filter_map(DecisionSubject::parse).collect();
    if affairs.is_empty() {
        form.add_refusal_error(&law::AuthorisationRefusal::NoAffair, "affairs", &w, &ctx.today);
    }
    let read = (
        form.parse_day("given_on", &w),
        form.parse_day("until", &w),
        form.parse_single_line_text("document", DOCUMENT_REFERENCE_CHARS_MAX, &w),
    );
    let ((Some(given_on), Some(until), Some(document)), true) = (read, form.is_valid()) else {
        return build_authorisations_page(&ctx, &village, Some((None, form))).await?.render_unprocessable();
    };
    let grant = AuthorisationScope { affairs, given_on, until, document };
    let may = list_delegable_subjects(
        &ctx.app.rules(ctx.county.id).await?.rules_in_force_at(&village.path, ctx.today),
        &village.ancestors,
    );
    let (place, code) = (village.own.id, village.own.code);
    let stands = |tx: &mut Tx<'_>, to: &str| {
        let Some(id) = to.rsplit_once("#a-").and_then(|(_, id)| AuthorisationId::parse(id)) else { return Ok(false) };
        Ok(tx.get(id)?.withdrawn_on.is_none())
    };
    let written = write_unless_duplicate_text(&ctx, role, true, &form, stands, move |uow| {
        let given = law::grant_authorisation(uow.new_id(), place, grant.clone(), &may, uow.today).refuse()?;
        uow.insert(&given, AuditVerb::Create)?;
        Ok(format!("/p/{code}/authorisations#a-{}", given.id))
    })
    .await;
    form.respond_or_redisplay_form(written, "affairs", &ctx, |form| {
        build_authorisations_page(&ctx, &village, Some((None, form)))
    })
    .await
}

pub(super) async fn withdraw_authorisation(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let id = AuthorisationId::parse(&id).ok_or(Error::NotFound)?;
    let village = ctx
        .read_transaction(move |tx| {
            let place = tx.get(id)?.place;
            let own = tx.get(place)?;
            load_village_authorisations(tx, own)
        })
        .await?;
    let role = ctx.authorise(&village.path, Visibility::Public)?;
    let w = ctx.locale();
    let (Some(on), Some(reason)) =
        (form.parse_day("withdrawn_on", &w), form.parse_single_line_text("reason", WITHDRAWAL_REASON_CHARS_MAX, &w))
    else {
        return build_authorisations_page(&ctx, &village, Some((Some(id), form))).await?.render_unprocessable();
    };
    let code = village.own.code;
    let written = idempotent_write(&ctx, role, &form, move |uow| {
        let ended = uow.get(id)?.withdraw(on, reason.clone(), uow.today).refuse()?;
        uow.update(&ended, AuditVerb::End)?;
        Ok(format!("/p/{code}/authorisations#a-{id}"))
    })
    .await;
    form.respond_or_redisplay_form(written, "withdrawn_on", &ctx, |form| {
        build_authorisations_page(&ctx, &village, Some((Some(id), form)))
    })
    .await
}
