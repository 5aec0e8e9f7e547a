//! A county's cost thresholds, which decide the procedure that a construction job must follow.

use super::ThresholdFraction;
use super::pack::PackErrorKind;
use crate::money::Fen;
use serde::Deserialize;

/// Default minimum number of offers in a tender.
pub const DEFAULT_MIN_TENDER_OFFERS: u16 = 3;
/// The largest number of offers that a rule may ask for.
pub const OFFERS_REQUIRED_MAX: u16 = 10;
/// Default time window, in days, within which the parts of one job are added together.
pub const DEFAULT_COST_SUMMING_WINDOW_DAYS: u16 = 365;
/// The longest time window for adding up parts of one job that a rule may set, in days.
pub const COST_SUMMING_WINDOW_DAYS_MAX: u16 = 1_096;

/// The cost thresholds that decide which procedure a construction job needs. All bounds are inclusive (Civil Code art.
/// 1259).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ProjectCostThresholds {
    /// Maximum cost of a small job that needs no formal meeting. `None` disables such jobs.
    pub doorstep: Option<Fen>,
    /// What a village may spend in a quarter on small jobs that only its two committees decided. `None` allows none.
    pub committee_quarter: Option<Fen>,
    /// From this amount, a project needs the township's approval.
    pub township: Option<Fen>,
    /// From this amount, a project needs the township's and then the county's approval.
    pub county: Option<Fen>,
    /// From this amount, a project needs offers and a contract.
    pub tender: Option<Fen>,
    /// Minimum number of offers, from 2 to `OFFERS_REQUIRED_MAX`.
    pub offers: u16,
    /// The largest share of a contract's sum that may be held back.
    pub retention: Option<ThresholdFraction>,
    /// The costs of parts of one job are added together if they begin at most this many days apart.
    pub together_days: u16,
}

/// The approvals and tender that a project's cost requires, in addition to its resolution.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct RequiredApprovalSteps {
    pub township: bool,
    /// Whether the county's approval is required. The county decides only after the township.
    pub county: bool,
    pub tender: bool,
}

impl ProjectCostThresholds {
    pub fn required_steps_for_amount(&self, sum: Fen) -> RequiredApprovalSteps {
        let reached = |from: Option<Fen>| from.is_some_and(|from| sum >= from);
        let county = reached(self.county);
        RequiredApprovalSteps { township: county || reached(self.township), county, tender: reached(self.tender) }
    }

    /// The name of the first threshold that is out of order. The cap for small jobs (`doorstep`) must be below all
    /// others, and the county's threshold not below the township's.
    pub fn find_misordered_threshold(&self) -> Option<&'static str> {
        let upper = [("township", self.township), ("county", self.county), ("tender", self.tender)];
        let below_cap =
            upper.into_iter().find(|(_, from)| from.zip(self.doorstep).is_some_and(|(from, cap)| from <= cap));
        let crossed = self.county.zip(self.township).is_some_and(|(county, township)| county < township);
        below_cap.map(|(name, _)| name).or(crossed.then_some("county"))
    }
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct ThresholdsToml {
    doorstep_fen: Option<i64>,
    committee_quarter_fen: Option<i64>,
    township_fen: Option<i64>,
    county_fen: Option<i64>,
    tender_fen: Option<i64>,
    offers: Option<u16>,
    retention: Option<ShareToml>,
    together_days: Option<u16>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct ShareToml {
    num: u32,
    den: u32,
}

impl ThresholdsToml {
    pub(super) fn into_thresholds(self) -> Result<ProjectCostThresholds, PackErrorKind> {
        let money = |fen: Option<i64>| match fen {
            Some(fen) if !(1..=Fen::MAX.as_i64()).contains(&fen) => {
                Err(PackErrorKind::Range { field: "fen", least: 1, most: u32::MAX })
            }
            fen => Ok(fen.map(Fen::new)),
        };
        let within = |field, n: u16, least: u16, most: u16| {
            (least..=most).contains(&n).then_some(n).ok_or(PackErrorKind::Range {
                field,
                least: least.into(),
                most: most.into(),
            })
        };
        let share = |ShareToml { num, den }: ShareToml| {
            let fits = 0 < num && num <= den && den <= 1000;
            fits.then_some(ThresholdFraction { num, den, strict: false }).ok_or(PackErrorKind::Share { num, den })
        };
        let read = ProjectCostThresholds {
            doorstep: money(self.doorstep_fen)?,
            committee_quarter: money(self.committee_quarter_fen)?,
            township: money(self.township_fen)?,
            county: money(self.county_fen)?,
            tender: money(self.tender_fen)?,
            offers: within("offers", self.offers.unwrap_or(DEFAULT_MIN_TENDER_OFFERS), 2, OFFERS_REQUIRED_MAX)?,
            retention: self.retention.map(share).transpose()?,
            together_days: within(
                "together_days",
                self.together_days.unwrap_or(DEFAULT_COST_SUMMING_WINDOW_DAYS),
                1,
                COST_SUMMING_WINDOW_DAYS_MAX,
            )?,
        };
        match read.find_misordered_threshold() {
            Some(name) => {
                Err(PackErrorKind::Toml { message: format!("`{name}_fen` is not above the thresholds before it") })
            }
            None => Ok(read),
        }
    }
}
