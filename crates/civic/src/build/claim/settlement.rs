//! Settlements: an award recalculated after the project's cost or other funding changed. The original claim keeps its
//! figures. Each settlement stores the new figures, so that anybody can verify the calculation.

use super::{Claim, ClaimState};
use crate::build::award::{AwardCalculation, AwardInputs, NonAwardFunding, calculate_award};
use crate::id::{ClaimId, MatterId, SettlementId};
use crate::money::{Fen, sum_amounts};
use crate::public::{Public, SearchListing};
use crate::record::{AuditFieldWriter, Auditable, DossierTextVisibility, EntityKind};
use crate::rules::award::AwardScheme;
use crate::rules::{RuleRef, ValueWithRuleRef};
use crate::time::{Day, Timestamp};
use crate::wait::never_waits;
use uuid::Uuid;

/// A claim's award, recalculated with today's figures.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RecalculatedAward {
    pub known: AwardInputs,
    pub award: Fen,
}

impl AwardCalculation {
    pub fn is_claimable(&self) -> bool {
        self.gaps.is_empty() && self.award > Fen::default()
    }

    /// The recalculated award, capped at `claimed`; zero while a condition of the scheme is not met.
    pub fn award_capped_at_claimed_amount(&self, claimed: Fen) -> Fen {
        if self.gaps.is_empty() { self.award.min(claimed) } else { Fen::default() }
    }
}

/// Recalculates a project's claims, oldest first; a refused claim gives `None`. Older claims have priority for the
/// uncovered cost.
///
/// The household register's counts and the yearly caps keep their values from the day of the claim. All other inputs
/// come from `now`.
pub fn recalculate_claims(
    claims: &[(Claim, ValueWithRuleRef<AwardScheme>)],
    now: &AwardInputs,
) -> Vec<Option<RecalculatedAward>> {
    let (money, mut awards) = (now.others.unwrap_or_default().money, Fen::default());
    let mut all = Vec::new();
    for (claim, scheme) in claims {
        if claim.state == ClaimState::Refused {
            all.push(None);
            continue;
        }
        let AwardInputs { people, households, village_has, all_have, .. } = claim.known;
        let others = Some(NonAwardFunding { money, awards });
        let known = AwardInputs { people, households, village_has, all_have, others, ..now.clone() };
        let award = calculate_award(&scheme.value, &known).award_capped_at_claimed_amount(claim.award);
        awards = sum_amounts([awards, award]);
        all.push(Some(RecalculatedAward { known, award }));
    }
    all
}

impl RecalculatedAward {
    /// Whether the claim needs a settlement: the amount differs, or the actual cost is known for the first time.
    pub fn requires_settlement_of(&self, claim: &Claim) -> bool {
        self.award != claim.settled_or_claimed_award() || (claim.provisional && self.known.cost.is_some())
    }
}

/// An immutable recalculation of a claim.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Settlement {
    pub id: SettlementId,
    pub claim: ClaimId,
    pub matter: MatterId,
    pub scheme: RuleRef,
    pub settled_on: Day,
    pub known: AwardInputs,
    /// The award as it was claimed.
    pub claimed: Fen,
    /// The new award; may be zero.
    pub award: Fen,
    pub recorded_at: Timestamp,
}

impl Settlement {
    /// Whether it still rests on the budget, so that the settlement proper is yet to come.
    pub const fn is_provisional(&self) -> bool {
        self.known.cost.is_none()
    }
}

/// Recalculates (settles) a claim and returns the updated claim with its settlement record; `None` if today's figures
/// change nothing.
pub fn settle_claim(
    claim: &Claim,
    afresh: &RecalculatedAward,
    (id, now, today): (SettlementId, Timestamp, Day),
) -> Option<(Claim, Settlement)> {
    afresh.requires_settlement_of(claim).then(|| {
        let settlement = Settlement {
            id,
            claim: claim.id,
            matter: claim.matter,
            scheme: claim.scheme.clone(),
            settled_on: today,
            known: afresh.known.clone(),
            claimed: claim.award,
            award: afresh.award,
            recorded_at: now,
        };
        (Claim { settled: Some(afresh.award), provisional: afresh.known.cost.is_none(), ..claim.clone() }, settlement)
    })
}

never_waits!(Settlement);

impl Auditable for Settlement {
    const NOUN: EntityKind = EntityKind::Settlement;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        vec![self.matter]
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_id("claim", self.claim);
        sheet.write_id("matter", self.matter);
        sheet.write_unsalted_str("scheme", &self.scheme.to_string());
        sheet.write_day("settled_on", self.settled_on);
        self.known.write_audit_fields(sheet);
        sheet.write_money("claimed", self.claimed);
        sheet.write_money("award", self.award);
        sheet.write_timestamp("recorded_at", self.recorded_at);
    }
    fn shown(&self) -> DossierTextVisibility {
        DossierTextVisibility::Nothing
    }
}

impl Public for Settlement {
    const LISTED: bool = false;
    fn public(&self) -> Option<SearchListing> {
        Some(SearchListing::UNINDEXED)
    }
}
