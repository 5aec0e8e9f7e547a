//! A doubt or a lasting difference goes to the township, and then to the county, until one of them publishes what it found.

use super::difference::ExplainedDifference;
use super::{CHECK_REMARK_CHARS_MAX, MonthEnd, MonthEndRefusal, MonthEndStep, SupervisionVerdict};
use civic::money::sum_amounts;
use civic::people::standing::StaffRole;
use civic::refusal::TextFieldError;
use civic::steps::Steps;
use civic::time::Day;
use civic::wait::{PendingTask, PendingTaskAddressee, PendingTaskKind, PendingTaskVisibility};

/// The township's days after a doubt, and after a difference arose. No law sets them.
const DOUBT_DAYS: u16 = 15;
const DIFFERENCE_DAYS: u16 = 45;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OfficeReview {
    pub on: Day,
    pub role: StaffRole,
    pub finding: String,
}

impl MonthEnd {
    fn find_doubt_day(&self) -> Option<Day> {
        self.check.as_ref().filter(|one| one.verdict == SupervisionVerdict::Doubted).map(|one| one.on)
    }

    /// Only a movement of this month can simply be on its way to the bank.
    fn list_lasting_differences(&self) -> impl Iterator<Item = &ExplainedDifference> {
        self.differences.iter().filter(|one| one.movement.is_none() || one.day < self.month.first_day())
    }

    pub(super) fn awaits_review(&self) -> bool {
        self.closing.is_some()
            && self.review.is_none()
            && (self.find_doubt_day().is_some()
                || self.find_list_gap().is_some()
                || self.list_lasting_differences().next().is_some())
    }

    pub fn record_review(self, finding: &str, role: StaffRole, on: Day) -> Result<Self, MonthEndRefusal> {
        self.check_step(MonthEndStep::Review)?;
        let finding = civic::text::parse_multiline_text(finding, CHECK_REMARK_CHARS_MAX)
            .map_err(TextFieldError::for_field("finding"))?;
        Ok(Self { review: Some(OfficeReview { on, role, finding }), ..self })
    }

    /// A difference that still stands is in the latest closed month too, and raises its task there.
    pub(super) fn list_review_tasks(&self, is_latest: bool) -> Vec<PendingTask> {
        let lasting = || self.list_lasting_differences().filter(|_| is_latest);
        let gaps = || lasting().map(|difference| (difference.day, difference.amount)).chain(self.find_list_gap());
        let causes = [
            (PendingTaskKind::MonthDoubt, self.find_doubt_day(), DOUBT_DAYS, None),
            (
                PendingTaskKind::MonthGap,
                gaps().map(|(day, _)| day).min(),
                DIFFERENCE_DAYS,
                Some(sum_amounts(gaps().map(|(_, amount)| amount))),
            ),
        ];
        let mut tasks = Vec::new();
        for (kind, since, days, amount) in causes {
            let Some(since) = since.filter(|_| self.allows(MonthEndStep::Review)) else { continue };
            let task = PendingTask { amount, ..PendingTask::new_staff_task(kind, self.village) }
                .with_detail(&self.month.to_string())
                .with_visibility(PendingTaskVisibility::Staff)
                .with_pending_since_day(since)
                .with_due_day(since.period_end(days));
            tasks.push(task.clone().with_addressee(PendingTaskAddressee::Post(StaffRole::Township)));
            tasks.push(
                task.with_addressee(PendingTaskAddressee::Post(StaffRole::County))
                    .with_first_shown_day(since.period_end(days).plus_days(1)),
            );
        }
        tasks
    }
}
