//! A levy's plan: its purpose, rates, period and other funding (form F10).

use super::{LEVY_LINE_CHARS_MAX, LEVY_TEXT_CHARS_MAX, LevyRate, LevyRefusal, require_levy_terms};
use crate::build::project::{ConstructionType, FundingSourceKind, PROJECT_TITLE_CHARS_MAX};
use crate::build::workday::Workdays;
use crate::money::Fen;
use crate::record::AuditFieldWriter;
use crate::refusal::{TextFieldError, ValidationErrors};
use crate::rules::RulesInForce;
use crate::rules::levy::to_fraction;
use crate::time::Day;
use crate::{str_enum, text};

str_enum! {
    /// The kinds of works for which a village may raise a levy (R-L-3). Debts, administration and enterprises are
    /// excluded.
    pub enum LevyPurpose = "levy-aim" {
        /// Roads within the village.
        Road = "road",
        /// Ditches, ponds and other small water works.
        Water = "water",
        /// Drinking water.
        Drinking = "drinking",
        /// Trees and green space.
        Greening = "greening",
        /// Waste, drains and lamps.
        Environment = "environment",
        /// Places for culture and sports.
        Culture = "culture",
        /// Another public work that residents want.
        Other = "other",
    }
    /// The proposer of a levy (R-L-2).
    pub enum LevyProposerKind = "levy-proposer" {
        /// The villagers' committee.
        Committee = "committee",
        /// Proposed by at least the legally required share of the villagers.
        Villagers = "villagers",
        /// Proposed by at least the legally required share of the villagers' representatives.
        Representatives = "representatives",
    }
}

/// The funding sources other than the levy that a plan lists, each with its form field.
pub const OTHER_FUNDING_SOURCES: [(FundingSourceKind, &str); 5] = [
    (FundingSourceKind::FiscalAward, "award"),
    (FundingSourceKind::Donation, "donation"),
    (FundingSourceKind::Collective, "collective"),
    (FundingSourceKind::Pooled, "pooled"),
    (FundingSourceKind::Other, "other"),
];

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LevyPlan {
    /// Pages print it through [`crate::title::Titled`], which adds the ground.
    pub bare_title: String,
    pub aim: LevyPurpose,
    pub nature: ConstructionType,
    pub spot: String,
    pub scale: String,
    /// How the works are run and later maintained.
    pub upkeep: String,
    pub rate: LevyRate,
    /// The amounts of [`OTHER_FUNDING_SOURCES`].
    pub others: [Fen; 5],
    /// The first day of the period for payment and work. The period lies within one calendar year, whose caps apply.
    pub from: Day,
    pub until: Day,
    /// The person who keeps the money (R-L-17).
    pub keeper: String,
    /// The head and members of the group that audits the money.
    pub checkers: String,
    pub proposer: LevyProposerKind,
    /// Number of proposers; zero if the committee proposed the levy.
    pub proposers: u32,
}

/// Form input for a plan. Empty amounts mean zero.
#[derive(Clone, Copy, Debug)]
pub struct LevyPlanForm<'a> {
    pub title: &'a str,
    pub aim: LevyPurpose,
    pub nature: ConstructionType,
    pub spot: &'a str,
    pub scale: &'a str,
    pub upkeep: &'a str,
    /// The yuan owed per person; `each_days` is the days owed per labourer.
    pub each: &'a str,
    pub each_days: &'a str,
    pub others: [&'a str; 5],
    pub from: Day,
    pub until: Day,
    pub keeper: &'a str,
    pub checkers: &'a str,
    pub proposer: LevyProposerKind,
    pub proposers: u32,
    /// Whether the committee declares that the levy will not pay for debts, administration or enterprises, and that its
    /// labour is used only in the village.
    pub lawful: bool,
}

/// The village's head counts, from which the required number of proposers is computed.
#[derive(Clone, Copy, Debug, Default)]
pub struct VillageHeadcount {
    pub adults: i64,
    pub representatives: i64,
}

fn parse_optional_amount(typed: &str, field: &'static str) -> Result<Fen, LevyRefusal> {
    if typed.trim().is_empty() {
        return Ok(Fen::default());
    }
    Fen::parse_yuan(typed).filter(|amount| *amount >= Fen::default()).ok_or(LevyRefusal::Amount { field })
}

/// Parses a plan and validates it against the county's terms. `check_yearly_caps_per_person` checks the caps across all levies.
pub fn parse_levy_plan(
    form: &LevyPlanForm<'_>,
    village: VillageHeadcount,
    rules: &RulesInForce<'_>,
) -> Result<LevyPlan, Vec<LevyRefusal>> {
    let terms = require_levy_terms(rules).map_err(|refusal| vec![refusal])?;
    let mut faults = ValidationErrors::<LevyRefusal>::default();
    let title = faults.take_value_or_add_error(
        text::parse_line(form.title, PROJECT_TITLE_CHARS_MAX).map_err(TextFieldError::for_field("title")),
    );
    let spot = faults.take_value_or_add_error(
        text::parse_line(form.spot, LEVY_LINE_CHARS_MAX).map_err(TextFieldError::for_field("spot")),
    );
    let scale = faults.take_value_or_add_error(
        text::parse_line(form.scale, LEVY_LINE_CHARS_MAX).map_err(TextFieldError::for_field("scale")),
    );
    let upkeep = faults.take_value_or_add_error(
        text::parse_multiline_text(form.upkeep, LEVY_TEXT_CHARS_MAX).map_err(TextFieldError::for_field("upkeep")),
    );
    let keeper = faults.take_value_or_add_error(
        text::parse_line(form.keeper, LEVY_LINE_CHARS_MAX).map_err(TextFieldError::for_field("keeper")),
    );
    let checkers = faults.take_value_or_add_error(
        text::parse_line(form.checkers, LEVY_LINE_CHARS_MAX).map_err(TextFieldError::for_field("checkers")),
    );
    let each = faults.take_value_or_add_error(parse_optional_amount(form.each, "each"));
    let days =
        if form.each_days.trim().is_empty() { Some(Workdays::default()) } else { Workdays::parse(form.each_days) };
    let days = faults.take_value_or_add_error(days.ok_or(LevyRefusal::Days { field: "each_days" }));
    let mut others = [Fen::default(); 5];
    for ((amount, typed), (_, field)) in others.iter_mut().zip(form.others).zip(OTHER_FUNDING_SOURCES) {
        *amount = faults.take_value_or_add_error(parse_optional_amount(typed, field)).unwrap_or_default();
    }
    if each == Some(Fen::default()) && days == Some(Workdays::default()) {
        faults.add(LevyRefusal::Nothing);
    }
    let busy = |month: &&u8| (form.from.month().unsigned_abs()..=form.until.month().unsigned_abs()).contains(*month);
    if form.until < form.from || form.until.year() != form.from.year() {
        faults.add(LevyRefusal::Period);
    } else if form.until < rules.day() {
        faults.add(LevyRefusal::Over);
    } else if let Some(month) = terms.value.busy_months.iter().find(busy).filter(|_| days > Some(Workdays::default())) {
        faults.add(LevyRefusal::Busy {
            month: *month,
            source: rules.legal_source(&terms.rule),
            rule: terms.rule.clone().into(),
        });
    }
    let bar = match form.proposer {
        LevyProposerKind::Committee => None,
        LevyProposerKind::Villagers => Some((terms.value.villagers, village.adults)),
        LevyProposerKind::Representatives => Some((terms.value.representatives, village.representatives)),
    };
    if let Some((least, all)) = bar {
        let needed = to_fraction(least, false).min_count_needed(all);
        if !(needed..=all).contains(&i64::from(form.proposers)) {
            faults.add(LevyRefusal::Proposers { needed, all });
        }
    }
    if !form.lawful {
        faults.add(LevyRefusal::Undeclared);
    }
    let plan = (|| {
        Some(LevyPlan {
            bare_title: title?,
            aim: form.aim,
            nature: form.nature,
            spot: spot?,
            scale: scale?,
            upkeep: upkeep?,
            rate: LevyRate { each: each?, days: days?, both: terms.value.both },
            others,
            from: form.from,
            until: form.until,
            keeper: keeper?,
            checkers: checkers?,
            proposer: form.proposer,
            proposers: if bar.is_some() { form.proposers } else { 0 },
        })
    })();
    faults.into_result(plan)
}

impl LevyPlan {
    /// Total funding of the works: `levied` plus the other sources. Labour is not priced.
    pub fn total_funding(&self, levied: Fen) -> Fen {
        self.others.iter().fold(levied, |all, one| all.plus(*one))
    }

    pub(super) fn write_audit_fields(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_text_digest("title", &self.bare_title);
        sheet.write_enum("aim", self.aim);
        sheet.write_enum("nature", self.nature);
        sheet.write_text_digest("spot", &self.spot);
        sheet.write_text_digest("scale", &self.scale);
        sheet.write_text_digest("upkeep", &self.upkeep);
        sheet.write_money("each", self.rate.each);
        sheet.write_int("each_quarters", self.rate.days.to_quarter_days());
        sheet.write_bool("both", self.rate.both);
        for ((_, field), amount) in OTHER_FUNDING_SOURCES.into_iter().zip(self.others) {
            sheet.write_money(field, amount);
        }
        sheet.write_day("from", self.from);
        sheet.write_day("until", self.until);
        sheet.write_text_digest("keeper", &self.keeper);
        sheet.write_text_digest("checkers", &self.checkers);
        sheet.write_enum("proposer", self.proposer);
        sheet.write_int("proposers", self.proposers);
    }
}
