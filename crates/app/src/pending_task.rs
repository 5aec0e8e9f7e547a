//! This module formats the title, step and responsible body of a wait (pending task), and lists the entities that
//! the background worker has to advance today.

use crate::{App, Locale, Result};
use civic::people::standing::StaffRole;
use civic::wait::{PendingTaskKind, PendingTaskVisibility};
use store::Entity;
use store::people::county::County;
use store::wait::ListedPendingTask;
use uuid::Uuid;

/// Formats the title of a pending task. A staff task prefers its matter's title, and an invitation to take part prefers
/// its own.
pub fn format_task_subject_title(wait: &ListedPendingTask, w: &Locale) -> String {
    let own = wait.title.as_ref().map(|title| w.format_title(title));
    let matter = wait.matter_title.as_ref().map(|title| w.format_title(title));
    let title = if wait.role.is_some() { matter.or(own) } else { own.or(matter) };
    title.unwrap_or_else(|| {
        w.t(match wait.kind {
            PendingTaskKind::NeedSort => "work-title-new",
            PendingTaskKind::ComplaintAnswer if wait.urgent => "complaint-danger-title",
            PendingTaskKind::NeedAnswer | PendingTaskKind::StepIn if wait.audience == PendingTaskVisibility::Staff => {
                "work-title-unanswered"
            }
            PendingTaskKind::PointSettle
            | PendingTaskKind::MeetingKeep
            | PendingTaskKind::MeetingCall
            | PendingTaskKind::MeetingCome => "work-title-talk",
            PendingTaskKind::KitEnter => "noun-kit",
            PendingTaskKind::ReportPublish => "noun-annual_report",
            PendingTaskKind::ProposalReview | PendingTaskKind::PetitionCheck => "proposals-title",
            PendingTaskKind::OfferAnswer => "menu-entry-offers",
            PendingTaskKind::OperatingMend => "operator-title",
            PendingTaskKind::DepartureConfirm => "menu-entry-departures",
            PendingTaskKind::NotificationDeliver => "notification-title",
            PendingTaskKind::DiscloseGeneral | PendingTaskKind::DiscloseFinance => "work-title-disclosure",
            PendingTaskKind::MonthClose
            | PendingTaskKind::MonthCheck
            | PendingTaskKind::MonthList
            | PendingTaskKind::MonthDoubt
            | PendingTaskKind::MonthGap => "noun-month_end",
            PendingTaskKind::UpkeepAwardDecide | PendingTaskKind::UpkeepAwardReceive => "noun-upkeep_award",
            PendingTaskKind::CashConfirm
            | PendingTaskKind::CashLate
            | PendingTaskKind::TransferConfirm
            | PendingTaskKind::ReporterName => "noun-cashbook",
            PendingTaskKind::QuestionAnswer | PendingTaskKind::QuestionTell => "work-title-line",
            PendingTaskKind::TextClear | PendingTaskKind::TextSend | PendingTaskKind::TextAgree => "wording-mine",
            PendingTaskKind::FollowUpCarry | PendingTaskKind::FollowUpAnswer => "follow-up-title",
            PendingTaskKind::RemovalDecide => "noun-removal",
            PendingTaskKind::RegistrationConfirm => "work-title-registration",
            _ => "work-title-private",
        })
    })
}

/// Names the body responsible for a staff task. Empty if the item only invites residents to take part.
pub fn format_responsible_body(wait: &ListedPendingTask, w: &Locale) -> String {
    let Some(role) = wait.role else { return String::new() };
    if let Some(office) = &wait.office {
        return office.replace('，', "、");
    }
    w.t(match (wait.kind, role) {
        (PendingTaskKind::MeetingKeep | PendingTaskKind::KitEnter, _) | (_, StaffRole::Facilitator) => {
            "work-who-keepers"
        }
        (PendingTaskKind::ClaimDecide | PendingTaskKind::ClaimSettle | PendingTaskKind::AwardReturn, _) => {
            "work-who-offices"
        }
        (_, StaffRole::Committee) => "work-who-committee",
        (_, StaffRole::Supervision) => "work-who-supervision",
        (_, StaffRole::Township) => "work-who-township",
        (_, StaffRole::County | StaffRole::Auditor) => "work-who-county",
        (_, StaffRole::Organisation) => "post-organisation",
    })
}

/// Ids of the entities of type `K` that the worker has to advance today.
pub(crate) fn list_entity_ids_due_today<K: Entity<Id: From<Uuid> + Send + 'static>>(
    app: &App,
    county: &County,
) -> Result<Vec<K::Id>> {
    let today = App::county_time_zone(county).local_day_of(app.now());
    Ok(app.db().read_blocking(county.id, move |tx| store::wait::list_due_for_background_worker::<K>(tx, today))?)
}
