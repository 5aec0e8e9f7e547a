//! Awards for a facility's upkeep: the committee claims for last year, an office decides, and the money goes to the facility's purse.

use super::labels::{describe_formula, describe_unmet_condition};
use super::pages::scheme_url_key;
use crate::manage::facility::load_authorised_facility;
use accounting::upkeep_award::{UpkeepAward, UpkeepAwardStep};
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::build::award::{AwardInputs, NonAwardFunding, calculate_award, remaining_amount};
use civic::build::claim::{CLAIM_LINE_CHARS_MAX, CLAIM_TEXT_CHARS_MAX, ClaimRefusal, ClaimState};
use civic::cash::Month;
use civic::cash::movement::{
    AccountFundPair, CashCategory, CategoryGroup, MovementCause, MovementCauseKind, MovementDraft, Voucher,
};
use civic::cash::purse::{FundKind, FundPurpose};
use civic::id::{FacilityId, UpkeepAwardId};
use civic::money::{Fen, sum_amounts};
use civic::people::standing::{Action, StaffRole, Visibility};
use civic::record::AuditVerb;
use civic::rules::award::{AwardCalculationBase, AwardRequirement, AwardScheme};
use civic::rules::{Rules, ValueWithRuleRef};
use civic::steps::Steps;
use civic::time::Day;
use store::cash::{self, upkeep_award};
use web::parts::facility::{FacilityData, load_facility_data_by_id};
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};

/// Lists the schemes for upkeep, each with last year's figures. Empty once that year is claimed.
/// With `again`, lists them for that award as if it were not claimed.
fn list_offers(
    tx: &mut store::Tx<'_>,
    rules: &Rules,
    id: FacilityId,
    today: Day,
    again: Option<&UpkeepAward>,
) -> Result<Vec<(ValueWithRuleRef<AwardScheme>, AwardInputs)>> {
    let (data, year) = (load_facility_data_by_id(tx, id)?, again.map_or((today.year() - 1).into(), |one| one.year));
    let mut claimed = upkeep_award::list_by_year(tx, year)?;
    claimed.retain(|one| again.is_none_or(|own| own.id != one.id));
    let Some(book) =
        cash::cashbook::find_serving(tx, &data.facility)?.filter(|_| claimed.iter().all(|one| one.facility != id))
    else {
        return Ok(Vec::new());
    };
    let [from, until] = ["01", "12"]
        .map(|month| Day::parse(&format!("{year}-{month}-01")).map(Month::from_day).ok_or(Error::Malformed));
    let sums = cash::sums::sum_cost_of_facility(tx, id, from?, until?)?;
    let cost = remaining_amount(
        sums.category_group_total(CategoryGroup::Spending),
        sums.spending_of_fund_kind(FundKind::Public),
    );
    let met = data.project.iter().flat_map(|it| {
        [
            it.resolution.filter(|_| it.ground.holds()).map(|_| AwardRequirement::Resolution),
            (it.state == civic::build::project::ProjectState::Accepted).then_some(AwardRequirement::Acceptance),
            it.plan.upkeep.as_ref().map(|_| AwardRequirement::Upkeep),
        ]
    });
    let others = Some(NonAwardFunding { money: sums.category_total(CashCategory::Subsidy), awards: Fen::default() });
    let known = AwardInputs {
        cost: Some(cost),
        planned: cost,
        others,
        there: met.flatten().collect(),
        ..AwardInputs::default()
    };
    let schemes = rules.rules_in_force_at(&data.place_path(), today).award_schemes().into_iter();
    Ok(schemes
        .filter(|one| one.value.base == AwardCalculationBase::UpkeepCost)
        .map(|ruled| {
            let same = || {
                claimed.iter().filter(|one| (&one.scheme.pack, &one.scheme.id) == (&ruled.rule.pack, &ruled.rule.id))
            };
            let village_has = sum_amounts(same().filter(|one| one.village == book.village).map(|one| one.award));
            let known =
                AwardInputs { village_has, all_have: sum_amounts(same().map(|one| one.award)), ..known.clone() };
            (ruled, known)
        })
        .collect())
}

/// A refund or a reversal can lower the cost after the claim. The award falls with it, down to what was received.
fn recalculate_award(tx: &mut store::Tx<'_>, rules: &Rules, id: UpkeepAwardId) -> Result<UpkeepAward> {
    let one = tx.get(id)?;
    let mut offers = list_offers(tx, rules, one.facility, one.moved_on, Some(&one))?.into_iter();
    let lower = offers.find(|(ruled, known)| {
        (&ruled.rule.pack, &ruled.rule.id) == (&one.scheme.pack, &one.scheme.id) && known.planned < one.cost
    });
    Ok(match lower {
        None => one,
        Some((ruled, known)) => UpkeepAward {
            cost: known.planned,
            award: calculate_award(&ruled.value, &known).award.min(one.award).max(one.received),
            ..one
        },
    })
}

#[derive(Template)]
#[template(path = "build/award/upkeep.html")]
struct UpkeepAwardPage {
    layout: PageLayout,
    form: FormState,
    href: String,
    about: String,
    /// Each with its heading, its formula, and its key if the user can claim it.
    offers: Vec<(String, Vec<String>, Option<String>)>,
    awards: Vec<(String, String)>,
    to_decide: Option<UpkeepAwardId>,
    to_receive: Option<UpkeepAwardId>,
}

/// The forms are for the oldest award that waits.
async fn build_page(ctx: &RequestContext, data: &FacilityData, form: FormState) -> Result<Page<UpkeepAwardPage>> {
    let (w, id, today, rules) = (ctx.locale(), data.facility.id, ctx.today, ctx.app.rules(ctx.county.id).await?);
    let (offers, awards, stored) = ctx
        .read_transaction(move |tx| {
            let stored = upkeep_award::list_by_facility(tx, id)?;
            let awards = stored.iter().map(|one| recalculate_award(tx, &rules, one.id)).collect::<Result<Vec<_>>>()?;
            Ok((list_offers(tx, &rules, id, today, None)?, awards, stored))
        })
        .await?;
    let [claims, decides, is_county] = [Action::ClaimAward, Action::DecideAward, Action::ApproveAward]
        .map(|action| ctx.is_allowed(action, &data.place_path()));
    let role = if is_county { StaffRole::County } else { StaffRole::Township };
    let describe = |year: i64, cost: Fen, award: Fen| {
        w.t3(
            "upkeep-award-is",
            "year",
            year.to_string(),
            "cost",
            w.format_money(&cost),
            "award",
            w.format_money(&award),
        )
    };
    let offer = |(ruled, known): &(ValueWithRuleRef<AwardScheme>, AwardInputs)| {
        let (scheme, found) = (&ruled.value, calculate_award(&ruled.value, known));
        let mut lines = vec![describe((today.year() - 1).into(), known.planned, found.award)];
        lines.extend(
            describe_formula(&w, scheme, known, &found)
                .into_iter()
                .chain(found.gaps.iter().map(|gap| describe_unmet_condition(&w, scheme, *gap))),
        );
        (scheme.document.clone(), lines, (claims && found.is_claimable()).then(|| scheme_url_key(&ruled.rule)))
    };
    let state = |one: &UpkeepAward| {
        w.join_list(&[
            &w.enum_label(one.state),
            &one.reason
                .clone()
                .unwrap_or_else(|| w.t1("upkeep-award-received", "money", w.format_money(&one.received))),
        ])
    };
    Ok(Page(UpkeepAwardPage {
        layout: data.page_layout(ctx),
        form,
        href: data.href(),
        about: data.caption(&w),
        offers: offers.iter().map(offer).collect(),
        awards: awards.iter().map(|one| (describe(one.year, one.cost, one.award), state(one))).collect(),
        to_decide: awards
            .iter()
            .rfind(|one| decides && !claims && (*one).clone().decide(role, None, today).is_ok())
            .map(|one| one.id),
        to_receive: stored.iter().rfind(|one| claims && one.allows(UpkeepAwardStep::Receive)).map(|one| one.id),
    }))
}

async fn load_by_award(ctx: &RequestContext, id: &str) -> Result<(UpkeepAwardId, FacilityData, Option<StaffRole>)> {
    let id = UpkeepAwardId::parse(id).ok_or(Error::NotFound)?;
    let data = ctx
        .read_transaction(move |tx| {
            let facility = tx.get(id)?.facility;
            load_facility_data_by_id(tx, facility)
        })
        .await?;
    let role = ctx.authorise(&data.place_path(), Visibility::Public)?;
    Ok((id, data, role))
}

pub(super) async fn show_awards(ctx: RequestContext, Path(number): Path<String>) -> Result<Response> {
    build_page(&ctx, &load_authorised_facility(&ctx, &number).await?.0, FormState::empty(&ctx.app)).await?.render_ok()
}

pub(super) async fn show_award(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    build_page(&ctx, &load_by_award(&ctx, &id).await?.1, FormState::empty(&ctx.app)).await?.render_ok()
}

pub(super) async fn claim_award(ctx: RequestContext, Path(number): Path<String>, form: FormState) -> Result<Response> {
    let ((data, role), rules) = (load_authorised_facility(&ctx, &number).await?, ctx.app.rules(ctx.county.id).await?);
    let (facility, key) = (data.facility.id, form.value("scheme").to_owned());
    let village = civic::people::place::find_village(&data.ancestors).ok_or(Error::NotFound)?.id;
    let written = idempotent_write(&ctx, role, &form, move |uow| {
        let offer = list_offers(uow.tx, &rules, facility, uow.today, None)?
            .into_iter()
            .find(|(ruled, _)| scheme_url_key(&ruled.rule) == key);
        let (ruled, known) = offer.ok_or_else(|| Error::refused(&ClaimRefusal::NoUpkeepScheme))?;
        let found = calculate_award(&ruled.value, &known);
        if !found.is_claimable() {
            return Err(Error::refused(
                &found.gaps.first().map_or(ClaimRefusal::Nothing, |gap| ClaimRefusal::Gap(*gap)),
            ));
        }
        let one = UpkeepAward {
            id: uow.new_id(),
            facility,
            village,
            year: (uow.today.year() - 1).into(),
            scheme: ruled.rule,
            township_first: found.township_first,
            cost: known.planned,
            award: found.award,
            received: Fen::default(),
            state: ClaimState::Claimed,
            moved_on: uow.today,
            reason: None,
            version: 1,
        };
        uow.insert(&one, AuditVerb::Create)?;
        Ok(format!("/upkeep-awards/{}", one.id))
    })
    .await;
    form.respond_or_redisplay_form(written, "scheme", &ctx, |form| build_page(&ctx, &data, form)).await
}

pub(super) async fn decide_award(ctx: RequestContext, Path(id): Path<String>, mut form: FormState) -> Result<Response> {
    let (id, data, role) = load_by_award(&ctx, &id).await?;
    let rules = ctx.app.rules(ctx.county.id).await?;
    let office = role.filter(|_| !ctx.is_allowed(Action::ClaimAward, &data.place_path())).ok_or(Error::Forbidden)?;
    let reason = if form.has_value("step", "approve") {
        None
    } else {
        form.parse_multiline_text("reason", CLAIM_TEXT_CHARS_MAX, &ctx.locale())
    };
    if !form.is_valid() {
        return build_page(&ctx, &data, form).await?.render_unprocessable();
    }
    let written = idempotent_write(&ctx, role, &form, move |uow| {
        let decided = recalculate_award(uow.tx, &rules, id)?.decide(office, reason.clone(), uow.today).refuse()?;
        uow.update(&decided, AuditVerb::Answer)?;
        Ok(format!("/upkeep-awards/{id}"))
    })
    .await;
    form.respond_or_redisplay_form(written, "reason", &ctx, |form| build_page(&ctx, &data, form)).await
}

pub(super) async fn book_receipt(ctx: RequestContext, Path(id): Path<String>, mut form: FormState) -> Result<Response> {
    let ((id, data, role), w) = (load_by_award(&ctx, &id).await?, ctx.locale());
    let Some((day, reference)) =
        form.parse_day("day", &w).zip(form.parse_reference("reference", CLAIM_LINE_CHARS_MAX, &w))
    else {
        return build_page(&ctx, &data, form).await?.render_unprocessable();
    };
    let rules = ctx.app.rules(ctx.county.id).await?;
    let (amount, facility) = (Fen::parse_positive_yuan(form.value("amount")), data.facility.clone());
    let written = idempotent_write(&ctx, role, &form, move |uow| {
        let now = recalculate_award(uow.tx, &rules, id)?;
        // An award that fell to nothing is settled by receiving nothing.
        if amount.is_none() && now.outstanding() == Fen::default() && now != uow.get(id)? {
            uow.update(&now, AuditVerb::Change)?;
            return Ok(format!("/upkeep-awards/{id}"));
        }
        let amount = amount.ok_or(ClaimRefusal::Amount).refuse()?;
        let (one, book) = (
            now.receive(amount).refuse()?,
            cash::cashbook::find_serving(uow.tx, &facility)?.ok_or(Error::NotFound)?.id,
        );
        let to = AccountFundPair {
            till: cash::till::main(uow.tx, book)?.id,
            purse: cash::purse::get_or_create_fund(uow, book, FundPurpose::Upkeep(facility.id))?.id,
        };
        let line = MovementDraft {
            reference: Some(reference.clone()),
            ..MovementDraft::new_incoming(
                to,
                amount,
                CashCategory::Award,
                MovementCause::with_id(MovementCauseKind::AwardPayment, id),
            )
        };
        civic::cash::typed::check_reference_not_booked(
            &line,
            &cash::movement::list_by_reference(uow.tx, book, &reference)?,
        )
        .refuse()?;
        cash::book_voucher(uow, &Voucher::from_single_movement(book, day, line))?.refuse()?;
        uow.update(&one, AuditVerb::Confirm)?;
        Ok(format!("/upkeep-awards/{id}"))
    })
    .await;
    form.respond_or_redisplay_form(written, "amount", &ctx, |form| build_page(&ctx, &data, form)).await
}
