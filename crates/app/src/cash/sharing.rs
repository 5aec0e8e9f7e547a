//! The steps of a distribution that read other rows or set money apart.

use crate::{Error, Locale, OrRefuse, Result};
use accounting::sharing::SharingRefusal;
use accounting::sharing::distribution::{Distribution, DistributionState, check_year};
use accounting::sharing::plan::PlanTerms;
use civic::build::award::remaining_amount;
use civic::cash::bill::BillState;
use civic::cash::cashbook::{Cashbook, LegalBody};
use civic::cash::movement::{AccountFundPair, MovementCause, MovementCauseKind, MovementDraft, Voucher};
use civic::cash::purse::FundPurpose;
use civic::decide::competence::{DecidingBodyAnswerRound, DecidingBodyAnswers};
use civic::decide::resolution::{PaymentVerdict, Resolution};
use civic::ground::Grounded;
use civic::id::{MatterId, ResolutionId};
use civic::lifecycle::matter::{DecisionStageState, Matter};
use civic::money::Fen;
use civic::people::standing::StaffRole;
use civic::record::AuditVerb;
use civic::rules::{DecisionSubject, RulesInForce};
use civic::stage::MatterKind;
use civic::time::Day;
use store::cash::{self, balance, distribution, holding, purse};
use store::lifecycle::matter;
use store::{Tx, UnitOfWork};

/// The committee's book distributes only where the village has no book of the collective.
pub fn find_distributing_book(tx: &mut Tx<'_>, book: &Cashbook) -> Result<Cashbook> {
    Ok(cash::cashbook::list_by_village(tx, book.village)?
        .into_iter()
        .find(|one| one.body == LegalBody::Collective)
        .unwrap_or_else(|| book.clone()))
}

/// Begins the distribution of a past year, and leaves its matter to the collective's members.
pub fn begin(uow: &mut UnitOfWork<'_, '_>, book: &Cashbook, matter: MatterId, year: i64) -> Result<Distribution> {
    let earlier = distribution::list_by_village(uow.tx, book.village)?;
    check_year(year, &earlier, uow.today).refuse()?;
    if find_distributing_book(uow.tx, book)?.id != book.id
        || distribution::list_open_matters(uow.tx, book.village)?.iter().all(|(id, ..)| *id != matter)
    {
        return Err(Error::invalid("field-choose", Some("matter")));
    }
    let round = store::decide::competence::load_context(uow.tx, matter)?.rounds.last().map_or(1, |last| last.round + 1);
    let answers = DecidingBodyAnswers { affair: DecisionSubject::Distribution, whole_village: true, levy: false };
    let answered =
        DecidingBodyAnswerRound { id: uow.new_id(), matter, round, answers, reason: None, answered_on: uow.today };
    uow.insert(&answered, AuditVerb::Create)?;
    let one = Distribution::new(uow.new_id(), book, matter, year, uow.today);
    uow.insert(&one, AuditVerb::Create)?;
    Ok(one)
}

fn check_money_is_there(tx: &mut Tx<'_>, one: &Distribution) -> Result<()> {
    if tx.get(one.cashbook)?.unchecked.is_some() {
        return Err(SharingRefusal::BookUnchecked).refuse();
    }
    let balances = balance::load_current_balances(tx, one.cashbook)?;
    let free =
        purse::find_fund_by_earmark(tx, one.cashbook, FundPurpose::Own)?.map(|own| balances.unreserved_amount(own.id));
    one.plan.iter().try_for_each(|plan| plan.check_covered(free.unwrap_or_default())).refuse()
}

/// Computes the plan from the holdings of its key day.
pub fn draft_plan(
    tx: &mut Tx<'_>,
    rules: &RulesInForce<'_>,
    one: Distribution,
    terms: PlanTerms,
) -> Result<Distribution> {
    let holdings = holding::list_by_book(tx, one.cashbook, Some(terms.key_day))?;
    let percent = rules.spending_rule().and_then(|rule| rule.value.reserve_percent).unwrap_or(0);
    let planned = one.record_plan(terms, holdings, percent, rules.day()).refuse()?;
    check_money_is_there(tx, &planned)?;
    Ok(planned)
}

/// Shows the plan for `days`, and opens its matter for discussion so that a meeting can be called.
pub fn show_plan(uow: &mut UnitOfWork<'_, '_>, one: Distribution, days: u16, zh: &Locale) -> Result<Distribution> {
    if is_plan_stale(uow.tx, &one)? {
        return Err(SharingRefusal::Stale).refuse();
    }
    let about = matter::get_following_merge(uow.tx, one.matter)?;
    if about.plan < DecisionStageState::Topic {
        crate::decide::topic::get_or_open_topic(uow, &about, &zh.t("sharing-about"), &zh.t("sharing-affected"))?;
    }
    uow.touch_matter_last_activity(one.matter)?;
    one.show(days, uow.today).refuse()
}

/// Only an allocation can have a distribution, so other matters cost no query.
pub fn find_distribution(tx: &mut Tx<'_>, about: &Matter) -> store::Result<Option<Distribution>> {
    if about.kind == MatterKind::Allocation { distribution::find_by_matter(tx, about.id) } else { Ok(None) }
}

/// Lists the resolutions that hold today and were passed after the days on show.
pub fn list_resolutions(tx: &mut Tx<'_>, one: &Distribution, today: Day) -> Result<Vec<Resolution>> {
    let living = matter::get_following_merge(tx, one.matter)?.id;
    let all = store::effect::list_valid_resolutions(tx, living)?.into_iter();
    Ok(all
        .filter(|it| it.effective_on <= today && one.shown.is_some_and(|(_, first)| first <= it.resolved_on))
        .collect())
}

/// What the township ruled, if the dividend's resolution was overturned.
pub fn find_payment_verdict(tx: &mut Tx<'_>, one: &Distribution) -> Result<Option<PaymentVerdict>> {
    let overturned =
        one.resolution.filter(|_| !one.ground.holds()).map(|id| store::decide::resolution::get_for_citation(tx, id));
    Ok(overturned.transpose()?.and_then(|it| it.payment_verdict()))
}

/// Adopts the plan, and moves the collective's own money into the reserve and to the members.
pub fn adopt(uow: &mut UnitOfWork<'_, '_>, one: Distribution, id: Option<ResolutionId>) -> Result<Distribution> {
    let resolution = list_resolutions(uow.tx, &one, uow.today)?.into_iter().find(|it| Some(it.id) == id);
    let resolution = resolution.ok_or_else(|| Error::invalid("field-choose", Some("resolution")))?;
    let body = uow.get(resolution.meeting)?.sort.deciding_body().ok_or(SharingRefusal::Body).refuse()?;
    let holdings =
        distribution::list_holdings(uow.tx, &one)?.iter().map(|it| i64::from(it.certificate.members != Some(0))).sum();
    if is_plan_stale(uow.tx, &one)? {
        return Err(SharingRefusal::Stale).refuse();
    }
    super::sharing_motion::check_motion_adopts_plan(&one, &resolution.bare_text).refuse()?;
    let resolution = resolution.in_force().refuse()?;
    let one = one.adopt(&resolution, (body, uow.get(resolution.count)?.roll.units), holdings, uow.today).refuse()?;
    set_money_apart(uow, &one)?;
    Ok(one)
}

/// Takes from the fullest account first.
pub fn set_money_apart(uow: &mut UnitOfWork<'_, '_>, one: &Distribution) -> Result<()> {
    check_money_is_there(uow.tx, one)?;
    let own = purse::get_or_create_fund(uow, one.cashbook, FundPurpose::Own)?.id;
    let mut cells: Vec<_> = balance::load_current_balances(uow.tx, one.cashbook)?
        .balances_by_account_and_fund()
        .filter(|(cell, _)| cell.purse == own)
        .collect();
    cells.sort_by_key(|(_, there)| std::cmp::Reverse(*there));
    let (cause, mut lines) = (MovementCause::with_id(MovementCauseKind::Distribution, one.id), Vec::new());
    for (earmark, mut rest) in
        one.plan.iter().flat_map(|plan| [(FundPurpose::Distribution, plan.total), (FundPurpose::Reserve, plan.reserve)])
    {
        let purse = purse::get_or_create_fund(uow, one.cashbook, earmark)?.id;
        for (cell, there) in &mut cells {
            let part = rest.min(*there);
            (rest, *there) = (remaining_amount(rest, part), remaining_amount(*there, part));
            lines.extend(
                (part > Fen::default())
                    .then(|| MovementDraft::new_transfer(*cell, AccountFundPair { purse, ..*cell }, part, cause)),
            );
        }
    }
    cash::book_voucher(uow, &Voucher { cashbook: one.cashbook, day: uow.today, lines, hold: None })?.refuse().map(drop)
}

/// Withdraws the plan with its bill, unless that one has movements, and gives back what was set apart.
pub fn withdraw(
    uow: &mut UnitOfWork<'_, '_>,
    one: Distribution,
    reason: &str,
    role: StaffRole,
) -> Result<Distribution> {
    let one = one.withdraw(reason.to_owned(), role, uow.today).refuse()?;
    if let Some(id) = one.bill
        && uow.get(id).map(|bill| bill.state != BillState::Withdrawn && bill.paid.is_none())?
    {
        cash::bill::withdraw(uow, id, reason)??;
    }
    if let Some(first) = cash::movement::list_by_cause(uow.tx, one.id.uuid())?.first() {
        cash::reverse_voucher(uow, first.id, uow.today, None)?.map_err(|why| match why {
            civic::cash::CashRefusal::CellShort { .. } => Error::refused(&SharingRefusal::MoneyMoved),
            other => Error::refused(&other),
        })?;
    }
    Ok(one)
}

/// A word cannot complete an allocation of money: the book must show that it was paid.
pub fn check_allocation_is_paid(tx: &mut Tx<'_>, id: ResolutionId) -> Result<()> {
    let resolution = tx.get(id)?;
    let about = matter::get_following_merge(tx, resolution.matter)?;
    let is_paid = match distribution::find_by_matter(tx, about.id)? {
        Some(one) => one.state == DistributionState::Closed,
        None if about.kind != MatterKind::Allocation => true,
        // Stalls and plots are allocated too, and their resolutions can name a rent.
        None => {
            let pays = ["分红", "发", "分给", "分到", "分配"].iter().any(|word| resolution.bare_text.contains(word))
                && !importers::cues::list_amounts(&resolution.bare_text).is_empty();
            (!pays && resolution.sum.is_none_or(|sum| sum == Fen::default()))
                || distribution::sum_paid_on_resolution(tx, id)? > Fen::default()
        }
    };
    if is_paid { Ok(()) } else { Err(SharingRefusal::NotPaid).refuse() }
}

/// Whether the register was corrected for the key day after an undecided plan was computed.
pub fn is_plan_stale(tx: &mut Tx<'_>, one: &Distribution) -> Result<bool> {
    let Some((year, plan)) = one.result.zip(one.plan.as_ref()).filter(|_| one.is_undecided()) else { return Ok(false) };
    let holdings = holding::list_by_book(tx, one.cashbook, Some(plan.terms.key_day))?;
    Ok(!accounting::sharing::plan::Plan::compute(&year, plan.terms.clone(), holdings)
        .is_ok_and(|(_, lines)| lines == one.lines))
}

/// Quotes what else the members passed on the matter. It may restrict the plan, which only a person can judge.
/// These are motions, because the committee could leave an unwelcome one without its resolution.
pub fn list_other_passed_motions(tx: &mut Tx<'_>, one: &Distribution) -> Result<Vec<String>> {
    let living = matter::get_following_merge(tx, one.matter)?.id;
    let all = store::decide::motion::list_by_matter_without_recusals(tx, living)?;
    let passed = all.iter().filter(|it| it.needs_resolution()).map(|it| it.current_wording().to_owned());
    Ok(passed.filter(|text| super::sharing_motion::check_motion_adopts_plan(one, text).is_err()).collect())
}
