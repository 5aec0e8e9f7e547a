//! Work orders: one job at a facility, who does it, by when, and what it cost.
//!
//! Creating an order for a fault report counts as the answer to that report, and finishing the order marks the fault as
//! repaired. The reporter then gets the usual follow-up question (`intake::follow_up`). States:
//! `docs/reference/upkeep.md`.

use super::facility::{Facility, FacilityRefusal, FacilityState};
use super::inspection::Inspection;
use crate::id::{FacilityId, InspectionId, MatterId, PlaceId, WorkOrderId};
use crate::money::Fen;
use crate::persons::{HasPersonalData, PersonalDataColumns};
use crate::public::{Public, SearchListing};
use crate::record::{AuditFieldWriter, Auditable, DossierTextVisibility, EntityKind};
use crate::refusal::{TextFieldError, ValidationErrors};
use crate::rules::thresholds::ProjectCostThresholds;
use crate::steps::Steps;
use crate::time::Day;
use crate::wait::{PendingTask, PendingTaskKind, PendingTaskParent, Waits};
use crate::{refusals, str_enum, text};
use uuid::Uuid;

/// The maximum length of the job description and of the contractor's name (`doer`), in characters.
pub const ORDER_LINE_CHARS_MAX: usize = 60;
/// Maximum length of the result or reason, in characters.
pub const ORDER_TEXT_CHARS_MAX: usize = 300;
/// Maximum number of open orders of one facility.
pub const OPEN_WORK_ORDERS_MAX: usize = 30;
/// Maximum cost of a job: one million yuan. A larger amount is a project or a typo.
pub const WORK_ORDER_COST_FEN_MAX: Fen = Fen::new(100_000_000);

str_enum! {
    pub enum WorkOrderState = "work-order-state" {
        /// Assigned and not yet done.
        Open = "open",
        Done = "done",
        /// Cancelled, with a public reason.
        Cancelled = "cancelled",
    }
}

/// One repair or upkeep job at a facility.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WorkOrder {
    pub id: WorkOrderId,
    pub facility: FacilityId,
    /// The matter (village issue) that the facility belongs to.
    pub matter: Option<MatterId>,
    /// The facility's place.
    pub place: PlaceId,
    /// The fault report that the order answers; `None` for routine upkeep.
    pub fault: Option<InspectionId>,
    pub what: String,
    /// The firm, organisation or person that does the job. Shown publicly.
    pub doer: String,
    pub ordered_on: Day,
    pub due_on: Day,
    pub state: WorkOrderState,
    /// The day on which the job was done or cancelled.
    pub ended_on: Option<Day>,
    /// The cost of a job that is done; zero if it was free.
    pub cost: Option<Fen>,
    /// How the job was done, or why it was cancelled.
    pub result: Option<String>,
    pub version: i64,
}

refusals! {
    /// Why creating or changing a work order is refused.
    pub enum WorkOrderRefusal {
        /// The day is outside `from..=until`.
        Day { from: Day, until: Day } => Invalid("refusal-milestone-day").field("day").values(from, until),
        /// The cost is not an amount between zero and `max`.
        Cost { max: Fen } => Invalid("refusal-work-order-cost").field("cost").values(max),
        /// The fault report is already closed, or belongs to another facility.
        Fault => Invalid("refusal-work-order-fault").field("fault"),
        /// The report already has an open work order.
        Ordered => Invalid("refusal-work-order-ordered").field("fault"),
        /// Too many orders are open.
        TooMany { max: usize } => Conflict("refusal-work-order-too-many").values(max),
        /// The order has already ended.
        State { state: WorkOrderState } => Conflict("refusal-work-order-state").values(state),
    } wraps {
        /// A text field failed validation.
        Text(TextFieldError),
        /// The facility was removed.
        Facility(FacilityRefusal),
    }
}

fn check_day_within(day: Day, from: Day, until: Day) -> Result<Day, WorkOrderRefusal> {
    if (from..=until).contains(&day) { Ok(day) } else { Err(WorkOrderRefusal::Day { from, until }) }
}

/// Form input for a work order.
#[derive(Clone, Copy, Debug)]
pub struct WorkOrderForm<'a> {
    pub fault: Option<&'a Inspection>,
    pub what: &'a str,
    pub doer: &'a str,
    pub due: Day,
}

/// Validates the form and creates a work order. `open` holds the facility's open orders.
pub fn create_work_order(
    facility: &Facility,
    form: &WorkOrderForm<'_>,
    open: &[WorkOrder],
    (id, today): (WorkOrderId, Day),
) -> Result<WorkOrder, Vec<WorkOrderRefusal>> {
    let mut faults = ValidationErrors::<WorkOrderRefusal>::default();
    if facility.state == FacilityState::Removed {
        faults.add(FacilityRefusal::State { state: facility.state });
    }
    if open.len() >= OPEN_WORK_ORDERS_MAX {
        faults.add(WorkOrderRefusal::TooMany { max: OPEN_WORK_ORDERS_MAX });
    }
    match form.fault {
        Some(fault) if fault.facility != facility.id || !fault.is_open() => faults.add(WorkOrderRefusal::Fault),
        Some(fault) if open.iter().any(|one| one.fault == Some(fault.id)) => faults.add(WorkOrderRefusal::Ordered),
        _ => {}
    }
    faults.take_value_or_add_error(check_day_within(form.due, today, today.plus_years(1)));
    let what = faults.take_value_or_add_error(
        text::parse_line(form.what, ORDER_LINE_CHARS_MAX).map_err(TextFieldError::for_field("what")),
    );
    let doer = faults.take_value_or_add_error(
        text::parse_line(form.doer, ORDER_LINE_CHARS_MAX).map_err(TextFieldError::for_field("doer")),
    );
    faults.into_result(what.zip(doer).map(|(what, doer)| WorkOrder {
        id,
        facility: facility.id,
        matter: facility.matter,
        place: facility.place,
        fault: form.fault.map(|fault| fault.id),
        what,
        doer,
        ordered_on: today,
        due_on: form.due,
        state: WorkOrderState::Open,
        ended_on: None,
        cost: None,
        result: None,
        version: 1,
    }))
}

crate::steps! {
    WorkOrderStep for WorkOrder(order) -> WorkOrderRefusal;
    FinishOrCancel(KeepFacility): if order.state != WorkOrderState::Open => State { state: order.state };
    Bill(WriteBill): if order.cost <= Some(Fen::default()) => State { state: order.state };
}

impl WorkOrder {
    /// Work that costs enough for an office's approval or a tender must be a project.
    pub fn check_cost(&self, rule: Option<&ProjectCostThresholds>) -> Result<(), WorkOrderRefusal> {
        let thresholds = rule.into_iter().flat_map(|one| [one.township, one.county, one.tender]).flatten();
        let max = thresholds.map(|from| Fen::new(from.as_i64() - 1)).fold(WORK_ORDER_COST_FEN_MAX, Ord::min);

        if self.cost > Some(max) { Err(WorkOrderRefusal::Cost { max }) } else { Ok(()) }
    }

    /// Records that the job was done on `on`. `cost` is raw input in yuan; a free job needs an explicit `0`, because an
    /// empty field may be an oversight.
    pub fn finish(&self, on: Day, cost: &str, result: &str, today: Day) -> Result<Self, Vec<WorkOrderRefusal>> {
        let mut faults = ValidationErrors::<WorkOrderRefusal>::default();
        faults.take_value_or_add_error(self.check_step(WorkOrderStep::FinishOrCancel));
        let ended_on = faults.take_value_or_add_error(check_day_within(on, self.ordered_on, today));
        let cost = Fen::parse_yuan(cost).filter(|cost| *cost <= WORK_ORDER_COST_FEN_MAX);
        let cost = faults.take_value_or_add_error(cost.ok_or(WorkOrderRefusal::Cost { max: WORK_ORDER_COST_FEN_MAX }));
        let result = faults.take_value_or_add_error(
            text::parse_multiline_text(result, ORDER_TEXT_CHARS_MAX).map_err(TextFieldError::for_field("result")),
        );
        faults.into_result(Some(Self { state: WorkOrderState::Done, ended_on, cost, result, ..self.clone() }))
    }

    /// The part of the order's cost that no bill covers. Bills cannot claim more than the published cost.
    pub fn unbilled_cost(&self, bills: impl IntoIterator<Item = Fen>) -> Fen {
        let cost = self.cost.unwrap_or_default().as_i64();
        Fen::new(bills.into_iter().map(Fen::as_i64).fold(cost, i64::saturating_sub).max(0))
    }

    /// Cancels the order. Its fault report stays open.
    pub fn cancel(&self, reason: &str, today: Day) -> Result<Self, WorkOrderRefusal> {
        self.check_step(WorkOrderStep::FinishOrCancel)?;
        let reason =
            text::parse_multiline_text(reason, ORDER_TEXT_CHARS_MAX).map_err(TextFieldError::for_field("reason"))?;
        Ok(Self { state: WorkOrderState::Cancelled, ended_on: Some(today), result: Some(reason), ..self.clone() })
    }
}

impl Waits for WorkOrder {
    /// The facility data needed to list the order as a pending task. Its `open` flag is false while the order's own
    /// fault report is pending, so that the same job is not listed twice.
    type Known = PendingTaskParent;
    fn waits(&self, facility: &PendingTaskParent) -> Vec<PendingTask> {
        PendingTask::new_staff_task(PendingTaskKind::WorkOrderDo, self.place)
            .with_page(self.facility)
            .with_title(&facility.title)
            .with_detail(&self.what)
            .with_pending_since_day(self.ordered_on)
            .with_due_day(self.due_on)
            .into_vec_if(self.allows(WorkOrderStep::FinishOrCancel) && facility.open)
    }
}

impl HasPersonalData for WorkOrder {
    fn persons() -> Vec<PersonalDataColumns> {
        vec![PersonalDataColumns::for_names_in_public_documents(
            "work_order.doer",
            "who does a job at a facility; public",
        )]
    }
}

impl Auditable for WorkOrder {
    const NOUN: EntityKind = EntityKind::WorkOrder;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        self.matter.into_iter().collect()
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_id("facility", self.facility);
        sheet.write_id("place", self.place);
        // A fault report's id reveals when a resident sent it, so the audit log stores the id as a salted hash.
        sheet.write_optional_text_digest("fault", self.fault.map(|id| id.to_string()).as_deref());
        sheet.write_text_digest("what", &self.what);
        sheet.write_text_digest("doer", &self.doer);
        sheet.write_day("ordered_on", self.ordered_on);
        sheet.write_day("due_on", self.due_on);
        sheet.write_enum("state", self.state);
        sheet.write_optional_day("ended_on", self.ended_on);
        sheet.write_optional_money("cost", self.cost);
        sheet.write_optional_text_digest("result", self.result.as_deref());
    }
    fn shown(&self) -> DossierTextVisibility {
        DossierTextVisibility::Texts(&["what", "doer", "result"])
    }
}

impl Public for WorkOrder {
    const LISTED: bool = false;
    fn public(&self) -> Option<SearchListing> {
        Some(SearchListing::UNINDEXED)
    }
}

#[cfg(test)]
mod tests {
    use super::super::facility::tests::old;
    use super::super::inspection::tests::defect;
    use super::*;
    use crate::decide::trial::{parse_day, test_id};
    use crate::states;
    use crate::token::StrEnum;

    fn today() -> Day {
        parse_day("2026-07-06")
    }
    fn given(fault: Option<&Inspection>, open: &[WorkOrder]) -> Result<WorkOrder, Vec<WorkOrderRefusal>> {
        create_work_order(
            &old(),
            &WorkOrderForm { fault, what: "换盖板", doer: "施工队", due: today() },
            open,
            (test_id(1), today()),
        )
    }

    #[test]
    fn an_open_report_of_the_facility_gets_one_order_at_a_time() {
        let first = given(Some(&defect()), &[]).unwrap();
        assert_eq!(given(Some(&defect()), std::slice::from_ref(&first)), Err(vec![WorkOrderRefusal::Ordered]));
        let mended = defect().mark_repaired("好了", today(), today()).unwrap();
        for other in [mended, Inspection { facility: test_id(999), ..defect() }] {
            assert_eq!(given(Some(&other), &[]), Err(vec![WorkOrderRefusal::Fault]));
        }
        assert!(given(None, &vec![first.clone(); OPEN_WORK_ORDERS_MAX - 1]).is_ok());
        assert!(given(None, &vec![first; OPEN_WORK_ORDERS_MAX]).is_err());
    }

    #[test]
    fn a_cost_is_read_as_people_write_it_and_is_never_guessed() {
        let one = given(None, &[]).unwrap();
        let cost = |typed: &str| one.finish(today(), typed, "换好了", today()).ok().and_then(|done| done.cost);
        for (typed, fen) in [("0", 0), ("180.5", 18_050), ("4.4万", 4_400_000), ("1000000", 100_000_000)] {
            assert_eq!(cost(typed), Some(Fen::new(fen)), "{typed}");
        }
        for typed in ["", "-1", "几百", "1000000.01"] {
            assert_eq!(cost(typed), None, "{typed}");
        }
        for on in [today().plus_days(-1), today().plus_days(1)] {
            assert!(one.finish(on, "0", "换好了", today()).is_err());
        }
    }

    #[test]
    fn the_diagram_draws_what_a_work_order_can_do() {
        let at = |state| WorkOrder { state, ..given(None, &[]).unwrap() };
        let steps = states::collect_transitions(
            WorkOrderState::ALL,
            &[&|s| at(s).finish(today(), "0", "好了", today()).map(|one| one.state).map_err(drop), &|s| {
                at(s).cancel("不用修了", today()).map(|one| one.state).map_err(drop)
            }],
        );
        let page = include_str!("../../../../docs/reference/upkeep.md");
        states::assert_matches_diagram(page, "work_order", WorkOrderState::ALL, &[WorkOrderState::Open], steps);
    }
}
