//! The limits that belong to spending itself. Money leaves a book by a bill, whatever it pays for, and each bill passes here.

use super::{Bill, BillHistoryEntryKind, BillRefusal, BillState, SignerRole};
use crate::cash::Month;
use crate::cash::cashbook::LegalBody;
use crate::cash::movement::CashCategory;
use crate::cash::purse::FundPurpose;
use crate::money::{Fen, sum_amounts};
use crate::people::standing::StaffRole;
use crate::rules::DecisionBody;
use crate::rules::thresholds::ProjectCostThresholds;
use crate::rules::thresholds::RequiredApprovalSteps;
use crate::time::Day;

/// How far a resolution justifies a bill that needs one.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ResolutionCover {
    #[default]
    Full,
    /// It names no sum, or the program cannot tell whose money this is. The township must confirm it.
    Doubtful,
    /// A part of the village decided on the whole village's money.
    OtherBody,
}

impl ResolutionCover {
    /// A group decides only on its own property (Villagers' Committees Law art. 32), and the collective's members on theirs.
    pub fn judge(decided_by: DecisionBody, names_sum: bool, owner: LegalBody, purse: FundPurpose) -> Self {
        let is_earmarked = purse.project().is_some() || purse.facility().is_some();
        let may_spend = match decided_by {
            _ if is_earmarked => true,
            DecisionBody::GroupMeeting | DecisionBody::OwnersAssembly => match purse {
                FundPurpose::Held | FundPurpose::Land => false,
                _ => return Self::OtherBody,
            },
            DecisionBody::CollectiveAssembly | DecisionBody::CollectiveReps => owner == LegalBody::Collective,
            _ => owner == LegalBody::Committee,
        };

        if may_spend && names_sum { Self::Full } else { Self::Doubtful }
    }
}

#[derive(Clone, Copy, Debug, Default)]
pub struct SpendingLimits {
    pub cover: ResolutionCover,
    /// What other bills and projects leave of the sum that the bill's resolution decided.
    pub resolution_left: Option<Fen>,
    /// What the project's contract leaves, if the bill pays somebody other than the contractor.
    pub left_beside_contract: Option<Fen>,
    /// The unpaid part of the settlement, if the payee's contract ended early.
    pub left_of_settlement: Option<Fen>,
    /// Whether a bill written now needs the township: the ground has fallen, or the works are between two contracts.
    pub is_interrupted: bool,
    pub thresholds: Option<ProjectCostThresholds>,
    /// The approved bills of the same project. Without a project: those with the same payee, purpose, resolution, job or facility.
    pub related: Fen,
    /// The part of `related` that bought something: paid to firms or to the same person, and not from money held for others.
    pub related_purchases: Fen,
    /// One household can be owed any sum of this.
    pub is_land_compensation: bool,
    /// The budget with which the bill's project passed the thresholds.
    pub budget: Fen,
    /// The village's approved works outside projects with this bill, if the township must see that sum.
    pub village_works: Option<Fen>,
}

impl super::BillInvoiceDetails {
    /// Wages are no purchase. They recur, so only those of one month add up.
    pub fn find_wage_month(&self) -> Option<Month> {
        (self.personal && self.item == CashCategory::Pay).then(|| Month::from_day(self.dated))
    }

    /// The handler picks the category, so a vague one does not outweigh the words.
    fn has_vague_category(&self) -> bool {
        matches!(self.item, CashCategory::OtherSpending | CashCategory::Welfare | CashCategory::Office)
    }

    /// The category by which an earmarked purse takes or refuses the bill.
    pub fn category_for_earmark(&self) -> CashCategory {
        let entertains =
            ["接待", "招待", "宴请", "烟酒"].iter().any(|word| self.purpose.replace("接待中心", "").contains(word));
        if entertains && self.has_vague_category() { CashCategory::Receptions } else { self.item }
    }
}

impl Bill {
    /// Whether it pays for building or repairs outside a project.
    pub fn is_unplanned_works(&self) -> bool {
        let builds = self.says.purpose.starts_with('建')
            || ["盖", "修", "工程", "施工", "新建", "建筑", "硬化"].iter().any(|word| {
                self.says.purpose.contains(word) || self.says.public_payee().is_some_and(|firm| firm.contains(word))
            });
        self.project.is_none()
            && (matches!(self.says.item, CashCategory::Works | CashCategory::Upkeep)
                || (self.says.has_vague_category() && builds))
    }

    /// Adds the bill to the village's `approved` works outside projects, whoever is paid. Returns the sum each time that it
    /// passes the threshold anew, so the township sees one bill for each such amount and small jobs stay quick.
    pub fn find_works_past_threshold(&self, approved: &[Self], rule: &ProjectCostThresholds) -> Option<Fen> {
        let step = rule.tender.or(rule.township).filter(|_| self.is_unplanned_works())?.as_i64();
        let before =
            sum_amounts(approved.iter().filter(|bill| bill.is_unplanned_works()).map(Self::paid_or_requested_amount));

        let after = sum_amounts([before, self.says.amount]);
        (after.as_i64().checked_div(step) > before.as_i64().checked_div(step)).then_some(after)
    }

    /// The sum with its related bills and the steps for it, if it passes a threshold that no project's budget has passed.
    pub fn find_passed_thresholds(&self, limits: &SpendingLimits) -> Option<(Fen, RequiredApprovalSteps)> {
        let (rule, sum) = (
            limits.thresholds?,
            sum_amounts([self.says.amount, limits.related]).max(self.says.whole.unwrap_or_default()),
        );
        let steps = rule.required_steps_for_amount(sum.max(limits.budget));
        (steps != rule.required_steps_for_amount(limits.budget)).then_some((sum, steps))
    }

    /// Whether firms, or one person, get so much that the county must approve. Many small wages are no such purchase.
    fn is_large_purchase(&self, limits: &SpendingLimits) -> bool {
        let says = &self.says;
        let is_owed = says.item == CashCategory::Dividend || (says.personal && limits.is_land_compensation);
        let largest_line = says.payees.lines().filter_map(|line| Fen::parse_yuan(line.rsplit_once(' ')?.1)).max();
        let sum = largest_line
            .unwrap_or(sum_amounts([says.amount, limits.related_purchases]).max(says.whole.unwrap_or_default()));
        !is_owed && limits.thresholds.is_some_and(|rule| rule.required_steps_for_amount(sum).county)
    }

    /// Works past a threshold need a project with its approvals and offers. The handler picks the label, so other bills meet limits too.
    pub fn check_spending_limits(&self, limits: &SpendingLimits, approver: StaffRole) -> Result<(), BillRefusal> {
        if let Some(left) = limits.left_beside_contract.filter(|left| self.says.amount > *left) {
            return Err(BillRefusal::ReservedForContractor { left });
        }

        if let Some(left) = limits.left_of_settlement.filter(|left| self.says.amount > *left) {
            return Err(BillRefusal::AboveSettled { left });
        }

        // Money held for others has its own purse, and is not the village's to decide.
        let is_plain = self.project.is_none() && self.says.item != CashCategory::HeldPaidOut;
        match (self.find_passed_thresholds(limits), limits.resolution_left) {
            (Some((sum, _)), _) if self.is_unplanned_works() || (is_plain && self.is_large_purchase(limits)) => {
                Err(BillRefusal::NeedsProject { sum })
            }
            _ if limits.cover == ResolutionCover::OtherBody => Err(BillRefusal::DecidedByOtherBody),
            (_, Some(left)) if self.says.amount > left => Err(BillRefusal::ResolutionUsed { left }),
            (Some((sum, steps)), None) if is_plain && (steps.tender || steps.county) => {
                Err(BillRefusal::NeedsDecidedSum { sum })
            }
            (Some((sum, _)), _) if approver != StaffRole::Township => Err(BillRefusal::NeedsTownship { sum }),
            _ if limits.cover == ResolutionCover::Doubtful && approver != StaffRole::Township => {
                Err(BillRefusal::ResolutionDoubtful)
            }
            _ if approver == StaffRole::Township => Ok(()),
            _ if self.is_late() => Err(BillRefusal::Late),
            _ => {
                let works = limits.village_works.map(|sum| BillRefusal::WorksAddUp { sum });
                self.find_reason_for_township().or(works).map_or(Ok(()), Err)
            }
        }
    }

    /// Gives the township its task as soon as a bill that only it may approve is ready for that.
    pub fn refer_if_past_threshold(mut self, limits: &SpendingLimits, (role, on): (StaffRole, Day)) -> Self {
        if self.next_signer_role() == Some(SignerRole::Approver)
            && !self.is_referred_to_township()
            && self.notes.len() < super::BILL_HISTORY_ENTRIES_MAX
            && (self.is_late()
                || limits.village_works.is_some()
                || self.find_passed_thresholds(limits).is_some()
                || limits.cover == ResolutionCover::Doubtful)
        {
            self.notes.push(super::BillHistoryEntry {
                kind: BillHistoryEntryKind::Referred,
                body: None,
                on,
                role,
                words: None,
            });
        }
        self
    }

    /// The day on a receipt is typed, so only the moment of writing counts.
    #[must_use]
    pub fn mark_if_late(mut self, limits: &SpendingLimits, (role, on): (StaffRole, Day)) -> Self {
        let note = super::BillHistoryEntry { kind: BillHistoryEntryKind::Late, body: None, on, role, words: None };
        self.notes.extend(limits.is_interrupted.then_some(note));
        self
    }

    pub fn is_late(&self) -> bool {
        self.has_note_since_rewrite(BillHistoryEntryKind::Late)
    }

    pub fn is_referred_to_township(&self) -> bool {
        self.has_note_since_rewrite(BillHistoryEntryKind::Referred) || self.find_reason_for_township().is_some()
    }

    pub(super) fn has_note_since_rewrite(&self, kind: BillHistoryEntryKind) -> bool {
        self.notes
            .iter()
            .rev()
            .take_while(|note| note.kind != BillHistoryEntryKind::Rewritten)
            .any(|note| note.kind == kind)
    }

    /// Gives the approval's task to the township, because of the sum or because the committee is paid itself.
    pub fn refer_to_township(&self, reason: &str, by: (StaffRole, Day)) -> Result<Self, BillRefusal> {
        self.check_step(super::BillStep::Refer)?;
        self.transition_with_note(BillState::Signing, BillHistoryEntryKind::Referred, reason, by)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_resolution_covers_only_the_money_of_its_body_and_only_with_a_sum() {
        let gifts = FundPurpose::Gifts(uuid::Uuid::nil().into());
        for (body, names_sum, purse, cover) in [
            (DecisionBody::VillagersReps, true, FundPurpose::Own, ResolutionCover::Full),
            (DecisionBody::VillagersReps, false, FundPurpose::Own, ResolutionCover::Doubtful),
            (DecisionBody::CollectiveAssembly, true, FundPurpose::Own, ResolutionCover::Doubtful),
            (DecisionBody::GroupMeeting, true, FundPurpose::Own, ResolutionCover::OtherBody),
            (DecisionBody::GroupMeeting, true, FundPurpose::Land, ResolutionCover::Doubtful),
            (DecisionBody::GroupMeeting, true, gifts, ResolutionCover::Full),
        ] {
            assert_eq!(ResolutionCover::judge(body, names_sum, LegalBody::Committee, purse), cover);
        }
    }
}
