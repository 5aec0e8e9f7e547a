//! Volunteer rosters: the committee opens them, residents sign up voluntarily, and a sheet is printed for the notice
//! board.

mod contribute;
mod forms;
mod pages;
mod turns;

use civic::people::errand::DelegatedTask;
use civic::people::standing::Action;
use civic::retirement::RetirableFeature;
use web::parts::matrix_permissions::MAINTENANCE_RESPONSIBILITY_ROLES;
use web::{MenuEntry, Route, Texts};

const ROSTER_TEXTS: Texts = Texts::public("title care task").in_templates("manage/roster/");

pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/f/{number}/roster", Action::KeepFacility, MenuEntry::Facilities, forms::show_facility_roster_form)
            .open_to_roles(MAINTENANCE_RESPONSIBILITY_ROLES),
        Route::post("/f/{number}/roster", Action::KeepFacility, forms::create_for_facility)
            .texts(ROSTER_TEXTS)
            .retires_with(RetirableFeature::Roster),
        Route::get("/projects/{id}/roster", Action::PlanProject, MenuEntry::Works, forms::show_project_roster_form)
            .open_to_roles(MAINTENANCE_RESPONSIBILITY_ROLES),
        Route::post("/projects/{id}/roster", Action::PlanProject, forms::create_for_works)
            .texts(ROSTER_TEXTS)
            .retires_with(RetirableFeature::Roster),
        Route::get(
            "/rosters/{id}/worked",
            Action::Contribute,
            MenuEntry::Facilities,
            contribute::show_shift_contribution_form,
        ),
        Route::post("/rosters/{id}/worked", Action::Contribute, contribute::record_shift_as_contribution)
            .no_public_text(),
        Route::get("/rosters/{id}", Action::ReadPublic, MenuEntry::Facilities, pages::show_roster)
            .serves_errand(DelegatedTask::Turn)
            .with_page_caching(),
        Route::get("/rosters/{id}/print", Action::KeepFacility, MenuEntry::Facilities, pages::print_roster),
        Route::get("/rosters/{id}/slots", Action::KeepFacility, MenuEntry::Facilities, forms::show_add_shifts_form)
            .open_to_roles(MAINTENANCE_RESPONSIBILITY_ROLES),
        Route::post("/rosters/{id}/slots", Action::KeepFacility, forms::add_shifts)
            .texts(ROSTER_TEXTS)
            .retires_with(RetirableFeature::Roster),
        Route::post("/rosters/{id}/close", Action::KeepFacility, forms::close_roster)
            .no_public_text()
            .open_to_roles(MAINTENANCE_RESPONSIBILITY_ROLES),
        Route::post("/rosters/{id}/slots/{slot}/off", Action::KeepFacility, forms::cancel_shift)
            .no_public_text()
            .open_to_roles(MAINTENANCE_RESPONSIBILITY_ROLES),
        Route::post("/rosters/{id}/slots/{slot}/take", Action::SignUp, turns::sign_up_for_turn).no_public_text(),
        Route::post("/rosters/{id}/slots/{slot}/over", Action::SignUp, turns::take_over_turn).no_public_text(),
        Route::post("/rosters/{id}/slots/{slot}/offer", Action::SignUp, turns::set_shift_offered_to_others)
            .no_public_text(),
        Route::post("/rosters/{id}/slots/{slot}/leave", Action::SignUp, turns::withdraw_from_shift).no_public_text(),
    ]
}
