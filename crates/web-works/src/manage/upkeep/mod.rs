//! The upkeep of a facility: its inspection plan, its work orders and its yearly account.

mod money;
mod order;
mod page;
mod plan;

use civic::people::standing::{Action, StaffRole};
use web::parts::matrix_permissions::MAINTENANCE_RESPONSIBILITY_ROLES;
use web::{Mark, MenuEntry, Route, Texts, WayBack};

const UPKEEP_TEXTS: Texts =
    Texts::public("what result reason").signed("doer").private("cost words amount").in_templates("manage/upkeep/");

pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/f/{number}/upkeep", Action::ReadPublic, MenuEntry::Facilities, page::show_upkeep)
            .with_page_caching(),
        Route::get("/f/{number}/money", Action::KeepCash, MenuEntry::Facilities, money::show_upkeep_transaction_form),
        Route::post("/f/{number}/money", Action::KeepCash, money::record_upkeep_transaction).no_public_text(),
        Route::get("/f/{number}/inspection-plan", Action::KeepFacility, MenuEntry::Facilities, plan::show_new_form)
            .open_to_roles(MAINTENANCE_RESPONSIBILITY_ROLES)
            .marked(Mark::AsksForDoer),
        Route::post("/f/{number}/inspection-plan", Action::KeepFacility, plan::create_plan_line).texts(UPKEEP_TEXTS),
        Route::get("/inspection-plans/{id}", Action::KeepFacility, MenuEntry::Facilities, plan::show_inspection_plan)
            .open_to_roles(MAINTENANCE_RESPONSIBILITY_ROLES),
        Route::post("/inspection-plans/{id}/done", Action::KeepFacility, plan::record_inspection)
            .no_public_text()
            .open_to_roles(MAINTENANCE_RESPONSIBILITY_ROLES),
        Route::post("/inspection-plans/{id}/end", Action::KeepFacility, plan::end_inspection_plan)
            .no_public_text()
            .open_to_roles(MAINTENANCE_RESPONSIBILITY_ROLES),
        Route::get("/f/{number}/work-order", Action::KeepFacility, MenuEntry::Facilities, order::show_new_form)
            .open_to_roles(MAINTENANCE_RESPONSIBILITY_ROLES)
            .marked(Mark::AsksForDoer),
        Route::post("/f/{number}/work-order", Action::KeepFacility, order::create_work_order).texts(UPKEEP_TEXTS),
        Route::get("/work-orders/{id}", Action::ReadPublic, MenuEntry::Facilities, order::show_work_order),
        Route::post("/work-orders/{id}/done", Action::KeepFacility, order::finish_work_order)
            .way_back(WayBack::SecondPost(StaffRole::Supervision))
            .texts(UPKEEP_TEXTS)
            .open_to_roles(MAINTENANCE_RESPONSIBILITY_ROLES),
        Route::post("/work-orders/{id}/cancel", Action::KeepFacility, order::cancel_work_order)
            .texts(UPKEEP_TEXTS)
            .open_to_roles(MAINTENANCE_RESPONSIBILITY_ROLES),
    ]
}
