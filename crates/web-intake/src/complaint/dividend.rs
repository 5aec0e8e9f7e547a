//! Leads from a complaint about a dividend to the money.

use app::Result;
use app::cash::household_payouts::{HouseholdPayout, list_household_payouts};
use civic::id::{DistributionId, HouseholdId};
use civic::intake::need::Need;
use civic::people::place::{Place, find_village};
use civic::people::standing::Action;
use store::Tx;
use store::cash::distribution;
use web::{ListItemLinkView, RequestContext};

/// The village's newest dividends. An older line is found on its list.
const DIVIDENDS_SHOWN_MAX: usize = 3;

#[derive(Default)]
pub(super) struct DividendLinks {
    /// The lines of the author's household, or else each dividend's whole list.
    pub(super) items: Vec<ListItemLinkView>,
    /// The households whose lines are shown, for the access log.
    pub(super) households: Vec<HouseholdId>,
}

fn link_payout(
    ctx: &RequestContext,
    (dividend, title): (DistributionId, &str),
    payout: &HouseholdPayout,
    may_inquire: bool,
) -> ListItemLinkView {
    let locale = ctx.locale();
    let HouseholdPayout { number, line, holding } = payout;
    let money = locale.format_money(&line.amount);
    let name =
        locale.t3("sharing-line", "n", number.to_string(), "holder", &holding.certificate.holder, "money", money);

    let query = if may_inquire && line.takes_inquiry() { format!("?dispute={number}#dispute") } else { String::new() };
    ListItemLinkView {
        href: format!("/distributions/{dividend}/keep{query}"),
        name: locale.join_list(&[title, &name]),
        text: locale.enum_label(line.state),
    }
}

/// Gives nothing unless the complaint speaks of a dividend, so that another complaint shows nobody's money.
pub(super) fn load_dividend_links(
    tx: &mut Tx<'_>,
    ctx: &RequestContext,
    need: &Need,
    ancestors: &[Place],
) -> Result<DividendLinks> {
    let mut links = DividendLinks::default();
    let path: Vec<_> = ancestors.iter().map(|place| place.id).collect();
    let is_offered = need.mentions_dividend() && ctx.is_allowed(Action::ReadCash, &path);
    let Some(village) = find_village(ancestors).filter(|_| is_offered) else { return Ok(links) };

    let locale = ctx.locale();
    let may_inquire = ctx.is_allowed(Action::TakeBill, &path);
    let dividends = distribution::list_by_village(tx, village.id)?;

    for dividend in dividends.iter().filter(|dividend| dividend.is_public()).take(DIVIDENDS_SHOWN_MAX) {
        let title = locale.t1("sharing-title", "year", dividend.year.to_string());
        let payouts = match need.find_named_author() {
            Some(author) => list_household_payouts(tx, dividend, author, ctx.today)?,
            None => Vec::new(),
        };

        links.households.extend(payouts.iter().filter_map(|payout| payout.holding.household));
        links.items.extend(payouts.iter().map(|payout| link_payout(ctx, (dividend.id, &title), payout, may_inquire)));
        if payouts.is_empty() {
            let href = format!("/distributions/{}/lines", dividend.id);
            links.items.push(ListItemLinkView { href, name: title, text: locale.t("sharing-lines") });
        }
    }
    Ok(links)
}
