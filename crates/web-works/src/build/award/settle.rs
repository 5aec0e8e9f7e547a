//! An office's request to settle an award, and the sentences about awards for other pages.

use super::claim::{load_claim_data, render_claim_page};
use app::{Error, Locale, Result};
use axum::extract::Path;
use axum::response::Response;
use civic::build::award::{
    AwardInputs, FundingForecast, calculate_funding_forecast, remaining_amount, sum_available_money,
};
use civic::build::claim::{self as law, ClaimRefusal, Payment};
use civic::build::final_account::{FinalAccount, FinalAccountState};
use civic::build::project::FundingSourceKind;
use civic::money::{Fen, sum_amounts};
use civic::rules::Rules;
use civic::time::Day;
use store::Tx;
use store::build::claim;
use web::parts::award::figures::{AwardCalculationData, applicable_schemes, load_award_calculation_data};
use web::parts::award::settle::recalculate_project_claims;
use web::parts::project::{ProjectData, load_project_data};
use web::{FormState, RequestContext, idempotent_write};

/// Handles an office's request to recalculate (settle) a claim. The project's other claims are settled too.
pub(super) async fn recalculate_award_claim(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let found = load_claim_data(&ctx, &id).await?;
    let role = ctx.authorise(&found.loaded.place_path(), found.loaded.visibility())?;
    let (rules, one) = (found.rules.clone(), found.claim.clone());
    let written = idempotent_write(&ctx, role, &form, move |uow| {
        if !recalculate_project_claims(uow, &rules, one.project)? {
            return Err(Error::from_refusals(&[ClaimRefusal::Settled]));
        }
        uow.touch_matter_last_activity(one.matter)?;
        Ok(format!("/claims/{}", one.id))
    })
    .await;
    match form.catch_refusal_as_field_error(written, "settle", &ctx)? {
        Some(done) => Ok(done),
        None => render_claim_page(&ctx, &found, form),
    }
}

/// Calculates the sum that a project must still raise; `None` if the project needs no money or accepts no more gifts.
pub(super) fn calculate_amount_to_raise(
    tx: &mut Tx<'_>,
    loaded: &ProjectData,
    (rules, figures): (&Rules, &AwardCalculationData),
    today: Day,
) -> store::Result<Option<FundingForecast>> {
    let budget = &loaded.project.budget;
    if !loaded.project.is_planned_or_under_way() || budget.total_money() <= Fen::default() {
        return Ok(None);
    }

    let available = sum_available_money(&figures.sources, &figures.books);
    if figures.active_claims().next().is_some() {
        return Ok(Some(calculate_funding_forecast(budget.total_money(), available, figures.total_awards(), &[])));
    }
    let mut offers = Vec::new();
    for ruled in applicable_schemes(rules, loaded, today) {
        let known = figures.inputs_for_scheme(tx, loaded, &ruled, today)?;
        offers.push((ruled, AwardInputs { cash: figures.books.residents, ..known }));
    }
    let promised = budget
        .sources
        .iter()
        .filter(|one| one.kind == FundingSourceKind::FiscalAward && !one.is_requested_but_unconfirmed());
    let promised = if offers.is_empty() { sum_amounts(promised.filter_map(|one| one.amount)) } else { Fen::default() };
    Ok(Some(calculate_funding_forecast(budget.total_money(), available, promised, &offers)))
}

/// Returns a heading with the sum that the project must still raise, and a sentence that explains the sum.
pub(super) fn format_funding_outlook(w: &Locale, one: &FundingForecast) -> (String, String) {
    let head = match one.to_raise.as_i64() {
        0 => w.t("award-raised"),
        _ => w.t1("award-to-raise", "money", w.format_money(&one.to_raise)),
    };
    let (budget, there, award) = (w.format_money(&one.budget), w.format_money(&one.there), w.format_money(&one.award));
    (head, w.t3("award-to-raise-why", "budget", budget, "there", there, "award", award))
}

/// For a project's page: the sum that the village must still raise, and why.
pub async fn describe_amount_to_raise(ctx: &RequestContext, loaded: &ProjectData) -> Result<Option<(String, String)>> {
    if !loaded.project.takes_help() {
        return Ok(None);
    }
    let (rules, id, today) = (ctx.app.rules(ctx.county.id).await?, loaded.project.id, ctx.today);
    let read = ctx.read_transaction(move |tx| {
        let loaded = load_project_data(tx, id)?;
        let figures = load_award_calculation_data(tx, &loaded, &rules, None)?;
        Ok(calculate_amount_to_raise(tx, &loaded, (&rules, &figures), today)?)
    });
    Ok(read.await?.map(|one| format_funding_outlook(&ctx.locale(), &one)))
}

/// For the page of final accounts: each award that this account changes, as a sentence and the claim's URL.
pub async fn describe_award_changes(ctx: &RequestContext, account: &FinalAccount) -> Result<Vec<(String, String)>> {
    let project = account.project;
    if ctx.read_transaction(move |tx| Ok(claim::list_by_project(tx, project)?)).await?.is_empty() {
        return Ok(Vec::new());
    }
    let (rules, one) = (ctx.app.rules(ctx.county.id).await?, account.clone());
    let read = ctx.read_transaction(move |tx| {
        let loaded = load_project_data(tx, one.project)?;
        Ok((
            load_award_calculation_data(tx, &loaded, &rules, Some(&one))?,
            claim::list_project_payments(tx, one.project)?,
        ))
    });
    let ((figures, payments), w) = (read.await?, ctx.locale());
    let key = if account.state == FinalAccountState::Entered { "award-will-change" } else { "award-changed" };
    let mut said = Vec::new();
    for (one, _, now) in figures.active_claims().filter(|(one, _, now)| now.award != one.award) {
        let own: Vec<Payment> = payments.iter().filter(|payment| payment.claim == one.id).cloned().collect();
        let (href, over) =
            (format!("/claims/{}", one.id), remaining_amount(law::undisputed_payments_total(&own), now.award));
        let mut text = w.t2(key, "before", w.format_money(&one.award), "money", w.format_money(&now.award));
        if over > Fen::default() {
            text = format!("{text} {}", w.t1("claim-over", "money", w.format_money(&over)));
        }
        said.push((text, href));
    }
    Ok(said)
}
