//! The page of a project's claim for a government award, on which an office reviews, approves or refuses the claim.

use super::labels::{describe_claim_state, describe_formula, describe_recalculated_formula};
use super::sources::{FundingSourcesView, build_sources_view};
use app::record::rules::labels::rule_href;
use app::{Error, Locale, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::build::award::{calculate_award, remaining_amount};
use civic::build::claim::{
    self as law, Claim, ClaimOnGround, ClaimRefusal, ClaimStep, Payment, PaymentKind, PaymentStep, Settlement,
};
use civic::build::project::{Project, ProjectState};
use civic::ground::Grounded;
use civic::id::{AccountId, ClaimId};
use civic::money::Fen;
use civic::people::second_party::took_part;
use civic::people::standing::StaffRole;
use civic::record::AuditVerb;
use civic::rules::Rules;
use civic::rules::award::AwardScheme;
use civic::steps::Steps;
use civic::time::Day;
use std::sync::Arc;
use store::build::{claim, settlement};
use web::parts::award::figures::{AwardCalculationData, find_claim_scheme, load_award_calculation_data};
use web::parts::award::settle::recalculate_project_claims;
use web::parts::project::{ProjectData, load_project_data};
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};

/// A claim with its project and its payments.
pub(super) struct ClaimData {
    pub(super) claim: Claim,
    pub(super) payments: Vec<Payment>,
    pub(super) loaded: ProjectData,
    /// The scheme as it was at the time of the claim; `None` if that version is no longer available.
    pub(super) scheme: Option<AwardScheme>,
    pub(super) rules: Arc<Rules>,
    /// The part of the project's cost that a further payment may still cover.
    pub(super) uncovered: Option<Fen>,
    figures: AwardCalculationData,
    settlements: Vec<Settlement>,
}

/// How much of an award may have been paid in total by today under its scheme. If the scheme is unavailable, the whole
/// award is payable.
pub(super) fn award_amount_payable_by_today(
    scheme: Option<&AwardScheme>,
    award: Fen,
    project: &Project,
    today: Day,
) -> Fen {
    let accepted = project.ended_on.filter(|_| project.state == ProjectState::Accepted);
    scheme.map_or(award, |scheme| law::award_payable_by_today(scheme, award, project.begun_on, accepted, today))
}

impl ClaimData {
    /// The award calculated with today's figures. It limits payments, because recording a payment first recalculates
    /// (settles) the claim, unless its resolution is overturned.
    pub(super) fn recalculated_award_amount(&self) -> Fen {
        self.figures
            .recalculation_for_claim(self.claim.id)
            .filter(|_| !self.loaded.project.ground.is_overturned())
            .map_or(self.claim.settled_or_claimed_award(), |now| now.award)
    }
}

/// Loads the claim with the id from the URL. The caller must authorise the request.
pub(super) async fn load_claim_data(ctx: &RequestContext, id: &str) -> Result<ClaimData> {
    let id = ClaimId::parse(id).ok_or(Error::NotFound)?;
    let rules = ctx.app.rules(ctx.county.id).await?;
    ctx.read_transaction(move |tx| {
        let one = tx.get(id)?;
        let loaded = load_project_data(tx, one.project)?;
        let figures = load_award_calculation_data(tx, &loaded, &rules, None)?;
        let all = claim::list_project_payments(tx, one.project)?;
        Ok(ClaimData {
            scheme: find_claim_scheme(&rules, &one),
            uncovered: law::unfunded_cost(&figures.known, &all),
            figures,
            settlements: settlement::list_by_claim(tx, id)?,
            payments: all.into_iter().filter(|payment| payment.claim == id).collect(),
            rules: rules.clone(),
            loaded,
            claim: one,
        })
    })
    .await
}

struct PaymentView {
    n: i64,
    when: String,
    what: String,
    under: String,
    amount: String,
    state: String,
    confirm: bool,
    /// Why the payment is taken back, or why the village disputed it.
    because: Option<String>,
}

#[derive(Template)]
#[template(path = "build/award/one.html")]
struct ClaimPage {
    layout: PageLayout,
    form: FormState,
    id: String,
    title: String,
    award: String,
    state: String,
    facts: Vec<(String, String)>,
    lines: Vec<String>,
    amount: String,
    scheme: String,
    scheme_href: String,
    reason: Option<String>,
    /// Warnings above the formula: the ground fell, somebody else must decide, the award is an advance, or money must be returned.
    alerts: Vec<String>,
    /// The heading and formula of the award recalculated with today's figures, if it differs from the last recorded
    /// calculation.
    afresh: Option<(String, Vec<String>)>,
    settles: bool,
    /// The heading and formula of each recorded recalculation (settlement) of the award, newest first.
    settlements: Vec<(String, Vec<String>)>,
    cut: bool,
    sources: Option<FundingSourcesView>,
    /// Whether to show the form with which the township passes the claim to the county.
    review: bool,
    decide: bool,
    refuse: bool,
    payments: Vec<PaymentView>,
    paid: String,
    rest: String,
    pay: bool,
    dispute: Vec<(String, String)>,
    open: (bool, bool),
}

fn describe_payment(one: &Payment, w: &Locale) -> String {
    match one.corrects {
        Some(n) => w.t2("payment-corrects", "kind", w.enum_label(one.kind), "n", n),
        None => w.enum_label(one.kind),
    }
}

fn build_claim_detail_rows(found: &ClaimData, w: &Locale, today: Day) -> Vec<(String, String)> {
    let one = &found.claim;
    let known = &one.known;
    let mut facts = vec![
        (w.t("claim-on"), w.format_day(&one.claimed_on, &today)),
        (w.t("claim-account"), w.join_list(&[&w.enum_label(one.account), &one.account_name])),
        (w.t("claim-cash"), w.format_money(&known.cash)),
        (w.t("claim-days"), w.t1("project-days", "days", known.labour.to_string())),
        (w.t("claim-planned"), w.format_money(&known.planned)),
    ];
    let mut add = |key: &str, text: Option<String>| {
        if let Some(text) = text {
            facts.push((w.t(key), text));
        }
    };
    add("claim-cost", known.cost.map(|cost| w.format_money(&cost)));
    add("award-people", known.people.map(|n| n.to_string()));
    add("award-households", known.households.map(|n| n.to_string()));
    add("claim-other", known.others.map(|others| w.format_money(&others.money)));
    add("claim-came", known.came.map(|(came, roll)| format!("{came}/{roll}")));
    let shown = known.content.and_then(civic::small_counts::publishable_ratio);
    add("claim-content", shown.map(|(content, asked)| format!("{content}/{asked}")));
    facts
}

pub(super) fn render_claim_page(ctx: &RequestContext, found: &ClaimData, form: FormState) -> Result<Response> {
    let (w, today, path) = (ctx.locale(), ctx.today, found.loaded.place_path());
    let one = &found.claim;
    let project = &found.loaded.project;
    let reader = ctx.account().ok();
    let steps = one.on_ground(project.ground).list_steps(|action| ctx.is_allowed(action, &path));
    let may_refuse = steps.contains(&ClaimStep::Refuse) || steps.contains(&ClaimStep::RefuseReviewed);
    let own_part = reader.filter(|_| may_refuse).and_then(|by| one.check_second_person(by).err());
    let offers = |step| own_part.is_none() && steps.contains(&step);

    let lines = found
        .scheme
        .as_ref()
        .map(|scheme| describe_formula(&w, scheme, &one.known, &calculate_award(scheme, &one.known)));
    let (paid, has) = (law::confirmed_total(&found.payments), law::undisputed_payments_total(&found.payments));
    let mut all = build_claim_detail_rows(found, &w, today);
    if let Some(seen) = &one.review {
        let said = seen.opinion.as_deref().unwrap_or_default();
        all.push((
            w.t("claim-reviewed"),
            w.join_list(&[&w.format_day(&seen.on, &today), &w.enum_label(StaffRole::Township), said]),
        ));
    }
    if let (Some(day), Some((_, role))) = (one.decided_on, one.decided_by) {
        all.push((w.t("claim-decided"), w.join_list(&[&w.format_day(&day, &today), &w.enum_label(role)])));
    }
    let waits = |payment: &&Payment| {
        !took_part(reader, [payment.entered_by])
            && payment.list_steps(|action| ctx.is_allowed(action, &path)).contains(&PaymentStep::ConfirmOrDispute)
    };
    let again = |known: &civic::build::award::AwardInputs| {
        found
            .scheme
            .as_ref()
            .map(|scheme| describe_recalculated_formula(&w, scheme, known, one.award))
            .unwrap_or_default()
    };
    let (now, over) =
        (found.figures.recalculation_for_claim(one.id), remaining_amount(has, one.settled_or_claimed_award()));
    let mut alerts = Vec::from_iter(project.in_force().err().map(|fall| w.refusal_message(&fall, &today)));
    alerts.extend(project.ground.is_overturned().then(|| w.t("project-overturned")));
    alerts.extend(own_part.as_ref().map(|refusal| w.refusal_message(refusal, &today)));
    alerts.extend((over > Fen::default()).then(|| w.t1("claim-over", "money", w.format_money(&over))));
    alerts.extend((one.provisional && now.is_some()).then(|| w.t("claim-provisional")));
    let settled = |each: &Settlement| {
        (
            w.t2(
                if each.is_provisional() { "settlement-head-provisional" } else { "settlement-head" },
                "day",
                w.format_day(&each.settled_on, &today),
                "money",
                w.format_money(&each.award),
            ),
            again(&each.known),
        )
    };

    // A day's last figure on the budget supersedes its earlier ones.
    let mut settlements: Vec<&Settlement> = found.settlements.iter().collect();
    settlements.dedup_by(|older, newer| {
        older.is_provisional() && newer.is_provisional() && older.settled_on == newer.settled_on
    });

    let page = ClaimPage {
        alerts,
        afresh: now
            .filter(|now| now.requires_settlement_of(one))
            .map(|now| (w.t1("claim-afresh", "money", w.format_money(&now.award)), again(&now.known))),
        settles: offers(ClaimStep::Settle),
        settlements: settlements.into_iter().map(settled).collect(),
        cut: u32::try_from(found.settlements.len()) == Ok(settlement::SHOWN_SETTLEMENTS_MAX),
        sources: now.map(|_| build_sources_view(&w, &found.loaded, &found.figures, Some(one.id))),
        id: one.id.to_string(),
        title: w.format_title(&found.loaded.project),
        award: format!("/projects/{}/award", one.project),
        state: describe_claim_state(&w, one),
        facts: all,
        lines: lines.unwrap_or_default(),
        amount: w.format_money(&one.award),
        scheme: format!("{}/{}", one.scheme.pack, one.scheme.id),
        scheme_href: rule_href(&one.scheme),
        reason: one.reason.clone(),
        review: offers(ClaimStep::Review),
        decide: offers(ClaimStep::Approve) || offers(ClaimStep::ApproveReviewed),
        refuse: may_refuse && own_part.is_none(),
        payments: found
            .payments
            .iter()
            .map(|payment| PaymentView {
                n: payment.position,
                when: w.format_day(&payment.paid_on, &today),
                what: describe_payment(payment, &w),
                under: w.join_list(&[&payment.office, &payment.voucher]),
                amount: match payment.kind {
                    PaymentKind::Paid => payment.amount.to_string(),
                    PaymentKind::Back => Fen::new(payment.amount.as_i64().saturating_neg()).to_string(),
                },
                state: w.enum_label(payment.state),
                confirm: waits(&payment),
                because: payment.refused_because.clone().or_else(|| payment.reason.clone()),
            })
            .collect(),
        paid: w.format_money(&paid),
        rest: w.format_money(&remaining_amount(
            found.recalculated_award_amount(),
            law::used_award_amount(&found.payments),
        )),
        pay: offers(ClaimStep::Pay),
        dispute: found
            .payments
            .iter()
            .filter(waits)
            .map(|payment| (payment.position.to_string(), w.t1("payment-n", "n", payment.position)))
            .collect(),
        open: (
            form.error_for("reason").is_some(),
            form.error_for("because").is_some() || form.error_for("position").is_some(),
        ),
        layout: PageLayout::for_place(ctx, &found.loaded.ancestors).with_matter(&found.loaded.matter),
        form,
    };
    if page.form.errors().is_empty() { Page(page).render_ok() } else { Page(page).render_unprocessable() }
}

/// Shows a claim: its inputs, the offices' decisions, and its payments.
pub(super) async fn show_claim(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let found = load_claim_data(&ctx, &id).await?;
    ctx.authorise(&found.loaded.place_path(), found.loaded.visibility())?;
    let form = FormState::empty(&ctx.app);
    render_claim_page(&ctx, &found, form)
}

async fn transition_claim<F>(
    ctx: &RequestContext,
    id: &str,
    mut form: FormState,
    verb: AuditVerb,
    step: F,
) -> Result<Response>
where
    F: Fn(ClaimOnGround<'_>, (AccountId, StaffRole), Day) -> std::result::Result<Claim, ClaimRefusal> + Send + 'static,
{
    let found = load_claim_data(ctx, id).await?;
    let role = ctx.authorise(&found.loaded.place_path(), found.loaded.visibility())?;
    let by = (ctx.account()?, role.ok_or(Error::Forbidden)?);
    let (id, rules) = (found.claim.id, found.rules.clone());
    let written = idempotent_write(ctx, role, &form, move |uow| {
        let before = uow.get(id)?;
        let ground = uow.get(before.project)?.ground;
        let after = step(before.on_ground(ground), by, uow.today).refuse()?;
        uow.update(&after, verb)?;
        recalculate_project_claims(uow, &rules, after.project)?;
        uow.touch_matter_last_activity(after.matter)?;
        Ok(format!("/claims/{id}"))
    })
    .await;
    match form.catch_refusal_as_field_error(written, "reason", ctx)? {
        Some(done) => Ok(done),
        None => render_claim_page(ctx, &found, form),
    }
}

/// The township endorses the claim and passes it to the county.
pub(super) async fn endorse_claim_as_township(
    ctx: RequestContext,
    Path(id): Path<String>,
    form: FormState,
) -> Result<Response> {
    let note = form.value("note").to_owned();
    transition_claim(&ctx, &id, form, AuditVerb::Confirm, move |one, (by, _), today| {
        one.record_township_review(by, &note, today)
    })
    .await
}

pub(super) async fn approve_claim(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    // Validate the note here. The claim stores it in `reason`, so an error would otherwise appear on the `reason`
    // field of the refusal form.
    if form.parse_optional_multiline_text("note", law::CLAIM_TEXT_CHARS_MAX, &ctx.locale()).is_none() {
        let found = load_claim_data(&ctx, &id).await?;
        ctx.authorise(&found.loaded.place_path(), found.loaded.visibility())?;
        return render_claim_page(&ctx, &found, form);
    }
    let note = form.value("note").to_owned();
    transition_claim(&ctx, &id, form, AuditVerb::Certify, move |one, by, today| one.approve(by, &note, today)).await
}

pub(super) async fn refuse_claim(ctx: RequestContext, Path(id): Path<String>, form: FormState) -> Result<Response> {
    let reason = form.value("reason").to_owned();
    transition_claim(&ctx, &id, form, AuditVerb::End, move |one, by, today| one.reject(by, &reason, today)).await
}
