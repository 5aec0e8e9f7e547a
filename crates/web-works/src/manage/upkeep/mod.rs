//! The upkeep of a facility: its inspection plan, its work orders and its yearly account.

mod money;
mod order;
mod page;
mod plan;

use civic::people::standing::Action;
use web::{MenuEntry, Route};

pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/f/{number}/upkeep", Action::ReadPublic, MenuEntry::Facilities, page::show_upkeep)
            .with_page_caching(),
        Route::get("/f/{number}/money", Action::KeepCash, MenuEntry::Facilities, money::show_upkeep_transaction_form),
        Route::post("/f/{number}/money", Action::KeepCash, money::record_upkeep_transaction),
        Route::get("/f/{number}/inspection-plan", Action::KeepFacility, MenuEntry::Facilities, plan::show_new_form),
        Route::post("/f/{number}/inspection-plan", Action::KeepFacility, plan::create_plan_line),
        Route::get("/inspection-plans/{id}", Action::KeepFacility, MenuEntry::Facilities, plan::show_inspection_plan),
        Route::post("/inspection-plans/{id}/done", Action::KeepFacility, plan::record_inspection),
        Route::post("/inspection-plans/{id}/end", Action::KeepFacility, plan::end_inspection_plan),
        Route::get("/f/{number}/work-order", Action::KeepFacility, MenuEntry::Facilities, order::show_new_form),
        Route::post("/f/{number}/work-order", Action::KeepFacility, order::create_work_order),
        Route::get("/work-orders/{id}", Action::ReadPublic, MenuEntry::Facilities, order::show_work_order),
        Route::post("/work-orders/{id}/done", Action::KeepFacility, order::finish_work_order),
        Route::post("/work-orders/{id}/cancel", Action::KeepFacility, order::cancel_work_order),
    ]
}
