//! An award for what a facility's upkeep cost in a past year. It has no project, so it needs no forecast and no settlement.

use civic::build::award::remaining_amount;
use civic::build::claim::{ClaimRefusal, ClaimState};
use civic::id::{FacilityId, MatterId, PlaceId, UpkeepAwardId};
use civic::money::{Fen, sum_amounts};
use civic::people::standing::StaffRole;
use civic::persons::{HasPersonalData, PersonalDataColumns};
use civic::public::{Public, SearchListing};
use civic::record::{AuditFieldWriter, Auditable, EntityKind};
use civic::rules::RuleRef;
use civic::steps::Steps;
use civic::time::Day;
use civic::wait::{PendingTask, PendingTaskAddressee, PendingTaskKind, Waits};
use uuid::Uuid;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UpkeepAward {
    pub id: UpkeepAwardId,
    pub facility: FacilityId,
    pub village: PlaceId,
    pub year: i64,
    pub scheme: RuleRef,
    pub township_first: bool,
    /// What the cash book shows for the year, without what public money paid.
    pub cost: Fen,
    pub award: Fen,
    pub received: Fen,
    pub state: ClaimState,
    pub moved_on: Day,
    pub reason: Option<String>,
    pub version: i64,
}

civic::steps! {
    UpkeepAwardStep for UpkeepAward(award) -> ClaimRefusal;
    Decide(DecideAward): if award.state != ClaimState::Claimed => State { state: award.state };
    DecideReviewed(ApproveAward): if award.state != ClaimState::Reviewed => State { state: award.state };
    Receive(ClaimAward): if award.outstanding() <= Fen::default() => TooMuch { left: award.outstanding() };
}

impl UpkeepAward {
    /// Approves the claim or passes it on to the county. With a reason, refuses it.
    pub fn decide(self, role: StaffRole, reason: Option<String>, today: Day) -> Result<Self, ClaimRefusal> {
        self.check_step(UpkeepAwardStep::Decide).or_else(|_| self.check_step(UpkeepAwardStep::DecideReviewed))?;

        let state = match self.state {
            ClaimState::Reviewed if role != StaffRole::County => return Err(ClaimRefusal::CountyDecides),
            _ if reason.is_some() => ClaimState::Refused,
            ClaimState::Claimed if self.township_first && role == StaffRole::County => {
                return Err(ClaimRefusal::TownshipFirst);
            }
            ClaimState::Claimed if self.township_first => ClaimState::Reviewed,
            _ => ClaimState::Approved,
        };
        Ok(Self { state, reason, moved_on: today, ..self })
    }

    pub fn outstanding(&self) -> Fen {
        if self.state == ClaimState::Approved { remaining_amount(self.award, self.received) } else { Fen::default() }
    }

    pub fn receive(self, amount: Fen) -> Result<Self, ClaimRefusal> {
        if amount > self.outstanding() {
            return Err(ClaimRefusal::TooMuch { left: self.outstanding() });
        }
        Ok(Self { received: sum_amounts([self.received, amount]), ..self })
    }
}

impl Waits for UpkeepAward {
    type Known = ();
    fn waits(&self, (): &()) -> Vec<PendingTask> {
        let next = self.find_first_allowed([
            (UpkeepAwardStep::Decide, (PendingTaskKind::UpkeepAwardDecide, StaffRole::Township)),
            (UpkeepAwardStep::DecideReviewed, (PendingTaskKind::UpkeepAwardDecide, StaffRole::County)),
            (UpkeepAwardStep::Receive, (PendingTaskKind::UpkeepAwardReceive, StaffRole::Committee)),
        ]);
        let Some((kind, role)) = next else { return Vec::new() };

        let amount = remaining_amount(self.award, self.received);
        let task = PendingTask { amount: Some(amount), ..PendingTask::new_staff_task(kind, self.village) };
        vec![task.with_addressee(PendingTaskAddressee::Post(role)).with_pending_since_day(self.moved_on)]
    }
}

impl Public for UpkeepAward {
    // Search finds its facility.
    const LISTED: bool = false;
    fn public(&self) -> Option<SearchListing> {
        Some(SearchListing::UNINDEXED)
    }
}

impl HasPersonalData for UpkeepAward {
    fn persons() -> Vec<PersonalDataColumns> {
        Vec::new()
    }
}

impl Auditable for UpkeepAward {
    const NOUN: EntityKind = EntityKind::UpkeepAward;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        Vec::new()
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_id("facility", self.facility);
        sheet.write_id("village", self.village);
        sheet.write_int("year", self.year);
        sheet.write_unsalted_str("scheme", &self.scheme.to_string());
        sheet.write_bool("township_first", self.township_first);
        sheet.write_money("cost", self.cost);
        sheet.write_money("award", self.award);
        sheet.write_money("received", self.received);
        sheet.write_enum("state", self.state);
        sheet.write_day("moved_on", self.moved_on);
        sheet.write_optional_text_digest("reason", self.reason.as_deref());
    }
}
