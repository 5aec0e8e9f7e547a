//! The lines of dividends that are due to a resident's household.

use crate::Result;
use accounting::sharing::distribution::Distribution;
use accounting::sharing::holding::Holding;
use accounting::sharing::payout::PayoutLine;
use civic::id::ResidentId;
use civic::time::Day;
use store::Tx;
use store::cash::holding;
use store::people::membership;

pub struct HouseholdPayout {
    /// The line's 1-based number on the list.
    pub number: usize,
    pub line: PayoutLine,
    pub holding: Holding,
}

/// Lists the lines of the household to which the resident belonged on the plan's key day.
pub fn list_household_payouts(
    tx: &mut Tx<'_>,
    dividend: &Distribution,
    resident: ResidentId,
    today: Day,
) -> Result<Vec<HouseholdPayout>> {
    // The roll may be younger than a key day.
    let enrolled = membership::list_by_resident(tx, resident)?.iter().map(|stay| stay.from).min().unwrap_or(today);
    let key_day = dividend.plan.as_ref().map_or(today, |plan| plan.terms.key_day);
    let holdings = holding::list_by_resident(tx, resident, key_day.max(enrolled))?;

    let payouts = (1..).zip(&dividend.lines).filter_map(|(number, line)| {
        let holding = holdings.iter().find(|holding| holding.id == line.holding)?;
        Some(HouseholdPayout { number, line: *line, holding: holding.clone() })
    });
    Ok(payouts.collect())
}
