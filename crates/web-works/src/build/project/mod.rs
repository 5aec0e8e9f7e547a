//! Projects: written by the committee, published with budget and sources, and changed by public change orders.

mod forms;
mod import;
mod list;
mod load;
mod pages;
mod rows;
mod transitions;

use civic::people::standing::{Action, StaffRole};
use civic::record::EntityKind;
use civic::retirement::RetirableFeature;
use web::{Mark, MenuEntry, Route, StoredText, Texts, WayBack};

pub use load::load_authorised_project;
pub use pages::{LedgerRow, amount_to_bar_length, source_label};

const PROJECT_TEXTS: Texts = Texts::public(
    "title what spot lead partners scale upkeep result reason approved_by line-#-name line-#-quantity
    source-#-whose source-#-document",
)
.signed("safety")
.in_templates("build/project/");

pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/m/{number}/project", Action::PlanProject, MenuEntry::Matters, forms::show_new_project_form)
            .marked(Mark::AsksForDoer),
        Route::post("/m/{number}/project", Action::PlanProject, forms::create_project)
            .texts(PROJECT_TEXTS)
            .retires_with(RetirableFeature::Installation),
        Route::get("/projects", Action::ReadPublic, MenuEntry::Works, list::list_projects).with_page_caching(),
        Route::get("/projects/{id}", Action::ReadPublic, MenuEntry::Works, pages::show_project).with_page_caching(),
        Route::get("/projects/{id}/edit", Action::PlanProject, MenuEntry::Works, forms::show_edit_form)
            .marked(Mark::AsksForDoer),
        Route::post("/projects/{id}/edit", Action::PlanProject, forms::update_project_draft).texts(PROJECT_TEXTS),
        Route::post("/projects/{id}/publish", Action::PlanProject, transitions::publish_project)
            .texts(Texts::stored(StoredText::Draft(EntityKind::Project)).signed("safety")),
        Route::get("/projects/{id}/change", Action::PlanProject, MenuEntry::Works, forms::show_change_order_form),
        Route::post("/projects/{id}/change", Action::PlanProject, forms::create_change_order).texts(PROJECT_TEXTS),
        Route::get(
            "/m/{number}/project/import",
            Action::PlanProject,
            MenuEntry::Matters,
            import::show_new_project_import,
        ),
        Route::post("/m/{number}/project/import", Action::PlanProject, import::preview_new_project_import)
            .no_public_text()
            .with_table_upload(),
        Route::get("/projects/{id}/budget/import", Action::PlanProject, MenuEntry::Works, import::show_budget_import),
        Route::post("/projects/{id}/budget/import", Action::PlanProject, import::preview_budget_import)
            .no_public_text()
            .with_table_upload(),
        Route::get(
            "/projects/{id}/change/import",
            Action::PlanProject,
            MenuEntry::Works,
            import::show_budget_changes_import,
        ),
        Route::post("/projects/{id}/change/import", Action::PlanProject, import::preview_budget_changes_import)
            .no_public_text()
            .with_table_upload(),
        Route::get("/projects/{id}/state", Action::PlanProject, MenuEntry::Works, transitions::show_state_form),
        Route::post("/projects/{id}/begin", Action::PlanProject, transitions::begin_works).no_public_text(),
        Route::post("/projects/{id}/built", Action::PlanProject, transitions::finish_works)
            .way_back(WayBack::SecondPost(StaffRole::Supervision))
            .no_public_text(),
        Route::post("/projects/{id}/stop", Action::PlanProject, transitions::stop_project)
            .way_back(WayBack::SecondPost(StaffRole::Supervision))
            .texts(PROJECT_TEXTS),
        Route::post("/projects/{id}/resolution", Action::PlanProject, transitions::replace_resolution).no_public_text(),
    ]
}
