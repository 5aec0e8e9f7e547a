//! Complaints (needs that the township or the county handles), and the register of private cases.

pub mod author;
mod case;
mod dividend;
pub(super) mod hand_over;
pub(super) mod pass;
mod register;

use civic::id::PlaceId;
use civic::intake::complaint::GovernmentLevel;
use civic::people::opening::AccessedDataKind;
use civic::people::standing::Action;
use web::{MenuEntry, RequestContext, Route};

pub(super) use case::find_accessible_complaint;

pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/complaints", Action::HandleComplaints, MenuEntry::Complaints, register::list_complaints),
        Route::post("/complaints/{id}/take", Action::HandleComplaints, register::take_over_complaint).no_public_text(),
        Route::get("/complaints/{id}", Action::HandleComplaints, MenuEntry::Complaints, case::show_complaint)
            .always_logged(AccessedDataKind::Complaint),
        Route::get(
            "/complaints/{id}/voice",
            Action::HandleComplaints,
            MenuEntry::Complaints,
            case::download_voice_note,
        )
        .always_logged(AccessedDataKind::Complaint),
        Route::get("/complaints/{id}/photo", Action::HandleComplaints, MenuEntry::Complaints, case::download_photo)
            .always_logged(AccessedDataKind::Complaint),
        Route::get("/complaints/{id}/note", Action::HandleComplaints, MenuEntry::Complaints, case::show_hand_over_note)
            .always_logged(AccessedDataKind::Complaint),
        Route::post("/complaints/{id}/hand-over", Action::HandleComplaints, case::hand_over_complaint)
            .no_public_text()
            .always_logged(AccessedDataKind::Complaint),
        Route::post("/complaints/{id}/answer", Action::HandleComplaints, case::submit_answer)
            .no_public_text()
            .always_logged(AccessedDataKind::Complaint),
        Route::post("/complaints/{id}/arrived", Action::HandleComplaints, case::record_answer_delivery)
            .no_public_text()
            .always_logged(AccessedDataKind::Complaint),
        Route::post("/complaints/{id}/pass", Action::HandleComplaints, case::escalate_complaint)
            .no_public_text()
            .always_logged(AccessedDataKind::Complaint),
    ]
}

/// Whether the current user holds the staff role of the handling office `desk` at one of the places in `path`.
fn is_officer_of_handling_level(ctx: &RequestContext, desk: GovernmentLevel, path: &[PlaceId]) -> bool {
    ctx.principal().standings.iter().any(|one| one.role == desk.staff_role() && path.contains(&one.place))
}
