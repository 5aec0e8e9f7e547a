//! What the daily message to a member of staff counts. It follows from her tasks alone, and never from what she has
//! opened, so it is no read receipt (limit AF1).

use super::work::PendingTaskKind;
use crate::time::Day;
use std::ops::Range;

/// The tasks that other people bring. She knows of those that follow from her own steps or from the calendar.
pub const ANNOUNCED_KINDS: [PendingTaskKind; 14] = [
    PendingTaskKind::NeedSort,
    PendingTaskKind::NeedAnswer,
    PendingTaskKind::ComplaintAnswer,
    PendingTaskKind::StepIn,
    PendingTaskKind::FaultMend,
    PendingTaskKind::ObjectionAnswer,
    PendingTaskKind::ObjectionLate,
    PendingTaskKind::QuestionAnswer,
    PendingTaskKind::BillWitness,
    PendingTaskKind::BillCheck,
    PendingTaskKind::BillApprove,
    PendingTaskKind::BillMend,
    PendingTaskKind::BillPay,
    PendingTaskKind::BillTake,
];

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct NewWork {
    pub needs: i64,
    pub others: i64,
}

impl NewWork {
    /// Counts a task that has waited `since` that day. A need is new until somebody takes it up. Anything else is new
    /// once: if it came on one of the `days` that no message has covered.
    pub fn count_task(&mut self, kind: PendingTaskKind, since: Option<Day>, days: &Range<Day>) {
        let came_lately = since.is_some_and(|day| days.contains(&day));

        match kind {
            PendingTaskKind::NeedSort => self.needs += 1,
            PendingTaskKind::NeedAnswer if came_lately => self.needs += 1,
            _ if came_lately && ANNOUNCED_KINDS.contains(&kind) => self.others += 1,
            _ => {}
        }
    }

    pub fn is_empty(self) -> bool {
        self == Self::default()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_untouched_need_stays_new_and_other_work_is_new_once() {
        let day = |n| Day::new(2026, 4, n).unwrap();
        let count = |kind, since| {
            let mut work = NewWork::default();
            work.count_task(kind, Some(day(since)), &(day(10)..day(12)));
            (work.needs, work.others)
        };

        assert_eq!(count(PendingTaskKind::NeedSort, 1), (1, 0));
        assert_eq!([9, 10].map(|since| count(PendingTaskKind::NeedAnswer, since)), [(0, 0), (1, 0)]);
        assert_eq!([9, 10, 11, 12].map(|since| count(PendingTaskKind::BillCheck, since).1), [0, 1, 1, 0]);
        assert_eq!(count(PendingTaskKind::PromiseKeep, 11), (0, 0));
    }
}
