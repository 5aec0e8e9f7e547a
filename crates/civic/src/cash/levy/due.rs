//! A due is one household's share of a levy, with its signature (form F11) and its exemptions. Only the household and
//! the committee can read it.

use super::{Levy, LevyRefusal, LevyState, require_levy_terms};
use crate::build::workday::Workdays;
use crate::id::{DueId, HouseholdId, LevyId, MatterId, ResidentId};
use crate::money::Fen;
use crate::persons::{ErasurePolicy, HasPersonalData, PersonalDataColumns, PersonalDataKind, RetentionPeriod};
use crate::record::{AuditFieldWriter, Auditable, EntityKind};
use crate::rules::RulesInForce;
use crate::rules::levy::LevyTerms;
use crate::time::Day;
use crate::token::StrEnum;
use crate::wait::never_waits;
use crate::{small_counts, str_enum};
use std::collections::BTreeMap;
use std::fmt::Write;
use uuid::Uuid;

str_enum! {
    /// The code of an exemption. Each code covers several legal grounds, so the database never reveals which one
    /// applies (limits E8, E9).
    pub enum LevyExemptionCode = "levy-exemption" {
        /// Exempt from money and labour (R-L-7, R-L-9).
        A = "a",
        /// Exempt from labour (R-L-8).
        B = "b",
        /// Exempt from money (R-L-9).
        C = "c",
    }
    /// The opinion that a household states when it signs a levy plan.
    pub enum HouseholdLevyOpinion = "levy-opinion" {
        Agree = "agree",
        Disagree = "disagree",
        Other = "other",
    }
    /// How a signature was captured.
    pub enum SignatureSource = "levy-signed" {
        /// Signed online by a household member, from their own account.
        Own = "own",
        /// Read from a photo of the paper signature sheet.
        Photo = "photo",
        /// Typed in by staff from the paper signature sheet.
        Typed = "typed",
    }
}

/// An amount of money and a number of workdays, never converted into each other.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct MoneyAndDays {
    pub money: Fen,
    pub days: Workdays,
}

impl MoneyAndDays {
    #[must_use]
    pub const fn plus(self, other: Self) -> Self {
        Self {
            money: Fen::new(self.money.as_i64().saturating_add(other.money.as_i64())),
            days: self.days.plus(other.days),
        }
    }

    /// Subtracts `other`, stopping at zero.
    #[must_use]
    pub fn saturating_minus(self, other: Self) -> Self {
        Self {
            money: Fen::new(self.money.as_i64().saturating_sub(other.money.as_i64()).max(0)),
            days: Workdays::from_quarter_days(
                self.days.to_quarter_days().saturating_sub(other.days.to_quarter_days()).max(0),
            ),
        }
    }

    /// Refuses money or days that exceed the outstanding amount `open`.
    pub(super) fn check_within_outstanding(self, open: Self) -> Result<(), LevyRefusal> {
        if self.money > open.money {
            return Err(LevyRefusal::MoneyOver { open: open.money });
        }
        if self.days > open.days { Err(LevyRefusal::DaysOver { open: open.days.to_string() }) } else { Ok(()) }
    }

    /// Parses the form field `amount` as a positive number of days or yuan.
    pub(super) fn parse(typed: &str, as_days: bool) -> Result<Self, LevyRefusal> {
        if as_days {
            let days = Workdays::parse(typed).filter(|days| *days > Workdays::default());
            Ok(Self { days: days.ok_or(LevyRefusal::Days { field: "amount" })?, ..Self::default() })
        } else {
            let money = Fen::parse_positive_yuan(typed);
            Ok(Self { money: money.ok_or(LevyRefusal::Amount { field: "amount" })?, ..Self::default() })
        }
    }
}

/// A levy's rate: the money owed per person, and the days owed per labourer.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct LevyRate {
    pub each: Fen,
    pub days: Workdays,
    /// Whether a person who owes labour must also pay the money (R-L-6).
    pub both: bool,
}

/// One person of a household.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct HouseholdMember {
    pub resident: ResidentId,
    /// Whether the committee marked the person as of working age (R-L-5). Nobody is a labourer by default.
    pub labourer: bool,
    pub exemption: Option<LevyExemptionCode>,
}

impl HouseholdMember {
    /// Returns what the person owes at `rate`.
    pub fn amount_owed(&self, rate: LevyRate) -> MoneyAndDays {
        let called = self.labourer && rate.days > Workdays::default();
        let works = called && !matches!(self.exemption, Some(LevyExemptionCode::A | LevyExemptionCode::B));
        // A labourer who is exempt from labour does not have to pay instead, because nobody may be forced to pay money
        // in place of labour.
        let pays =
            !matches!(self.exemption, Some(LevyExemptionCode::A | LevyExemptionCode::C)) && (rate.both || !called);
        MoneyAndDays {
            money: if pays { rate.each } else { Fen::default() },
            days: if works { rate.days } else { Workdays::default() },
        }
    }
}

/// A household's signature on a levy plan. It always identifies the household and is not a secret vote (limit E6).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HouseholdSignature {
    pub opinion: HouseholdLevyOpinion,
    pub how: SignatureSource,
    pub on: Day,
    /// The representative who collected the signature, as named on the paper.
    pub asked_by: Option<String>,
}

/// One household's obligation in one levy.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HouseholdLevyDue {
    pub id: DueId,
    pub levy: LevyId,
    pub matter: MatterId,
    pub household: HouseholdId,
    /// The household's members, ordered by id. Empty if the household left the register before the plan was posted, or
    /// if the levy ended.
    pub heads: Vec<HouseholdMember>,
    pub signature: Option<HouseholdSignature>,
    /// A keyed digest of the sign-in that signed online. Only that sign-in sees and changes the opinion.
    pub signer: Option<String>,
    /// Money and days waived by a meeting, including days converted into money.
    pub less: MoneyAndDays,
    /// Money owed in place of days, at the household's request.
    pub instead: Fen,
    pub version: i64,
}

/// The totals over all households of a levy, which may be published.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct DueTotals {
    pub households: i64,
    /// Numbers of persons who owe money and who owe labour.
    pub payers: i64,
    pub labourers: i64,
    /// Number of persons with an exemption; `None` if too small to publish.
    pub exempt: Option<i64>,
    pub owed: MoneyAndDays,
}

impl DueTotals {
    pub fn from_dues(dues: &[HouseholdLevyDue], rate: LevyRate) -> Self {
        let (mut sums, mut exempt) = (Self::default(), 0);
        for due in dues.iter().filter(|due| !due.heads.is_empty()) {
            sums.households += 1;
            sums.owed = sums.owed.plus(due.total_owed(rate));
            for head in &due.heads {
                let owed = head.amount_owed(rate);
                sums.payers += i64::from(owed.money > Fen::default());
                sums.labourers += i64::from(owed.days > Workdays::default());
                exempt += i64::from(head.exemption.is_some());
            }
        }
        Self { exempt: small_counts::publishable_group_size(exempt), ..sums }
    }

    /// What the rate alone gives. Waivers, and money in place of labour, make `owed` differ from it.
    pub const fn before_reliefs(&self, rate: LevyRate) -> MoneyAndDays {
        MoneyAndDays {
            money: Fen::new(rate.each.as_i64().saturating_mul(self.payers)),
            days: rate.days.times(self.labourers),
        }
    }
}

/// Refuses a levy by which one person would exceed a yearly cap. `elsewhere` holds every person's shares in the year's
/// other levies.
///
/// A reduction for a household does not count, because it cannot be attributed to one member.
pub fn check_yearly_caps_per_person(
    rate: LevyRate,
    dues: &[HouseholdLevyDue],
    elsewhere: &[(HouseholdMember, LevyRate)],
    rules: &RulesInForce<'_>,
) -> Result<(), LevyRefusal> {
    let terms = require_levy_terms(rules)?;
    let (source, rule) = (rules.legal_source(&terms.rule), terms.rule);
    let cap = MoneyAndDays { money: terms.value.money_cap(), days: terms.value.labour_days_cap() };
    let mut taken: BTreeMap<ResidentId, MoneyAndDays> = BTreeMap::new();
    for (head, rate) in elsewhere {
        let sum = taken.entry(head.resident).or_default();
        *sum = sum.plus(head.amount_owed(*rate));
    }
    let mut free = cap;
    for head in dues.iter().flat_map(|due| &due.heads) {
        let (owed, room) =
            (head.amount_owed(rate), cap.saturating_minus(taken.get(&head.resident).copied().unwrap_or_default()));
        if owed.money > Fen::default() {
            free.money = free.money.min(room.money);
        }
        if owed.days > Workdays::default() {
            free.days = free.days.min(room.days);
        }
    }
    if rate.each > free.money {
        return Err(LevyRefusal::MoneyCap { cap: cap.money, free: free.money, source, rule: rule.into() });
    }
    if rate.days > free.days {
        return Err(LevyRefusal::DaysCap {
            cap: cap.days.to_string(),
            free: free.days.to_string(),
            source,
            rule: rule.into(),
        });
    }
    let twice = rate.both && rate.each > Fen::default() && rate.days > Workdays::default();
    if twice && !terms.value.both { Err(LevyRefusal::Both { source, rule: rule.into() }) } else { Ok(()) }
}

/// Returns one household's share of a refunded surplus. `before` is the money paid by households with lower ids, so
/// that all shares add up to `rest`.
pub fn share_of_surplus(rest: Fen, (before, own, all): (Fen, Fen, Fen)) -> Fen {
    let up_to = |paid: i128| (i128::from(rest.as_i64()) * paid).checked_div(all.as_i64().into()).unwrap_or_default();
    let (before, own) = (i128::from(before.as_i64()), i128::from(own.as_i64()));
    Fen::new(i64::try_from(up_to(before + own) - up_to(before)).unwrap_or_default())
}

impl HouseholdLevyDue {
    /// Creates a household's due with no members yet.
    pub fn new(id: DueId, levy: &Levy, household: HouseholdId) -> Self {
        Self {
            id,
            levy: levy.id,
            matter: levy.matter,
            household,
            heads: Vec::new(),
            signature: None,
            signer: None,
            less: MoneyAndDays::default(),
            instead: Fen::default(),
            version: 1,
        }
    }

    /// Returns what the household owes at `rate`.
    pub fn total_owed(&self, rate: LevyRate) -> MoneyAndDays {
        let whole = self.heads.iter().fold(MoneyAndDays::default(), |all, head| all.plus(head.amount_owed(rate)));
        // If an exemption or amendment reduces the days owed, reduce the money owed in place of those days
        // proportionally.
        let taken_off = self.less.days.to_quarter_days();
        let left = whole.days.to_quarter_days().min(taken_off);
        let instead = self.instead.as_i64().saturating_mul(left).checked_div(taken_off).unwrap_or_default();
        whole.saturating_minus(self.less).plus(MoneyAndDays { money: Fen::new(instead), ..MoneyAndDays::default() })
    }

    /// Replaces the members with those in today's household register. Remaining members keep their labourer flag and
    /// exemption.
    #[must_use]
    pub fn with_current_members(&self, people: &[ResidentId]) -> Self {
        let head = |resident: &ResidentId| {
            let known = self.heads.iter().find(|head| head.resident == *resident).copied();
            known.unwrap_or(HouseholdMember { resident: *resident, labourer: false, exemption: None })
        };
        let mut heads: Vec<HouseholdMember> = people.iter().map(head).collect();
        heads.sort_by_key(|head| head.resident);
        heads.dedup_by_key(|head| head.resident);
        Self { heads, ..self.clone() }
    }

    /// Sets the labourer flag and exemption of the household's members found in `marks`. `paid` is the sum of its
    /// receipts.
    pub fn set_labourer_and_exemption_flags(
        &self,
        levy: &Levy,
        marks: &[HouseholdMember],
        paid: MoneyAndDays,
        terms: &LevyTerms,
    ) -> Result<Self, LevyRefusal> {
        if !levy.is_in_progress() {
            return Err(LevyRefusal::State { state: levy.state });
        }
        let mut next = self.clone();
        for head in &mut next.heads {
            let Some(mark) = marks.iter().find(|mark| mark.resident == head.resident) else { continue };
            if mark.labourer != head.labourer && levy.state != LevyState::Draft {
                return Err(LevyRefusal::Raised);
            }
            if mark.exemption == Some(LevyExemptionCode::C) && mark.exemption != head.exemption && !terms.exempts_poor {
                return Err(LevyRefusal::Exemption);
            }
            *head = *mark;
        }
        paid.check_within_outstanding(next.total_owed(levy.plan.rate)).map_err(|_| LevyRefusal::BelowPaid)?;
        Ok(next)
    }

    /// Replaces the household's single signature, or removes it with `None`. Staff cannot change a signature that the
    /// household gave online.
    pub fn set_signature(
        &self,
        levy: &Levy,
        signature: Option<HouseholdSignature>,
        today: Day,
    ) -> Result<Self, LevyRefusal> {
        levy.check_state(&[LevyState::Posted])?;
        if self.heads.is_empty() {
            return Err(LevyRefusal::NotAsked);
        }
        let from = levy.posted.map_or(today, |(from, _)| from);
        if signature.as_ref().is_some_and(|one| one.on < from || one.on > today) {
            return Err(LevyRefusal::Day { from, until: today });
        }
        let own = |one: &Option<HouseholdSignature>| one.as_ref().is_some_and(|one| one.how == SignatureSource::Own);
        if own(&self.signature) && !own(&signature) {
            return Err(LevyRefusal::SignedOwn);
        }
        Ok(Self { signature, signer: None, ..self.clone() })
    }

    /// Clears members, exemption codes and signature once the levy has ended.
    #[must_use]
    pub fn clear_personal_data(&self) -> Self {
        // List every field instead of using `..`, so that a new field does not compile until it is explicitly erased
        // or kept.
        let kept = self.clone();
        Self {
            heads: Vec::new(),
            signature: None,
            signer: None,
            less: MoneyAndDays::default(),
            instead: Fen::default(),
            id: kept.id,
            levy: kept.levy,
            matter: kept.matter,
            household: kept.household,
            version: kept.version,
        }
    }
}

impl HasPersonalData for HouseholdLevyDue {
    fn persons() -> Vec<PersonalDataColumns> {
        let kept = |holding, fields, purpose| {
            PersonalDataColumns::new(holding, fields, RetentionPeriod::Files, purpose)
                .with_erasure_policy(ErasurePolicy::Stays)
                .visible_to_any_sign_in()
        };
        vec![
            kept(
                PersonalDataKind::HouseholdLevy,
                "due.household_id",
                "to count a signature once, and to prove what a household owed and paid",
            ),
            kept(PersonalDataKind::Levy, "due_head.resident_id", "to keep the cap of each person and year"),
            PersonalDataColumns::for_names_in_public_documents(
                "due.asked_by",
                "the representative who asked a household for its signature",
            ),
        ]
    }
}

never_waits!(HouseholdLevyDue);

impl Auditable for HouseholdLevyDue {
    const NOUN: EntityKind = EntityKind::Due;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        vec![self.matter]
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_id("levy", self.levy);
        // Log everything as one salted hash, so that the audit log reveals neither the household nor which of its
        // fields changed.
        let (less, days) = (self.less.money.as_i64(), self.less.days.to_quarter_days());
        let mut all = format!("{} {less} {days} {}", self.household, self.instead.as_i64());
        for head in &self.heads {
            let _ =
                write!(all, "\n{} {} {}", head.resident, head.labourer, head.exemption.map_or("-", StrEnum::as_str));
        }
        if let Some(HouseholdSignature { opinion, how, on, asked_by }) = &self.signature {
            let _ =
                write!(all, "\n{} {} {on} {}", opinion.as_str(), how.as_str(), asked_by.as_deref().unwrap_or_default());
        }
        if let Some(signer) = &self.signer {
            let _ = write!(all, "\n{signer}");
        }
        sheet.write_text_digest("part", &all);
    }
}
