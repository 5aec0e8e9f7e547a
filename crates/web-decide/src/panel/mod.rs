//! Panels drawn by lot (docs/reference/votes.md): residents volunteer, numbered lists are published, and a publicly drawn
//! number selects one.

mod advice;
mod forms;
mod manage;
mod pages;

use app::evaluate::MatterWithPlace;
use app::{Error, Result};
use civic::decide::panel::Panel;
use civic::id::{PanelId, PlaceId, ResidentId};
use civic::people::errand::DelegatedTask;
use civic::people::standing::{Action, StaffRole, Visibility};
use civic::retirement::RetirableFeature;
use store::Tx;
use store::lifecycle::matter;
use store::people::place;
use web::{MenuEntry, RequestContext, Route, Texts};

pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/m/{number}/panel", Action::KeepPanel, MenuEntry::Matters, forms::show_panel_form),
        Route::post("/m/{number}/panel", Action::KeepPanel, forms::create_panel)
            .texts(Texts::public("title task draw_by").in_templates("decide/panel/new"))
            .retires_with(RetirableFeature::Panel),
        Route::get("/panels/{id}", Action::ReadPublic, MenuEntry::Consultations, pages::show_panel)
            .serves_errand(DelegatedTask::Panel),
        Route::get(
            "/panels/{id}/book.json",
            Action::ReadPublic,
            MenuEntry::Consultations,
            pages::download_candidate_lists,
        ),
        Route::get("/panels/{id}/categories.csv", Action::ReadPublic, MenuEntry::Consultations, pages::download_quotas),
        Route::get(
            "/panels/{id}/respondents.csv",
            Action::ReadPublic,
            MenuEntry::Consultations,
            pages::download_volunteers,
        ),
        Route::get("/panels/{id}/recount", Action::ReadPublic, MenuEntry::Consultations, pages::show_verify_draw_page),
        Route::get("/panels/{id}/print", Action::ReadPublic, MenuEntry::Consultations, pages::print_candidate_lists),
        Route::post("/panels/{id}/join", Action::JoinPanel, forms::volunteer_for_panel).no_public_text(),
        Route::post("/panels/{id}/leave", Action::JoinPanel, forms::leave_panel).no_public_text(),
        Route::get("/panels/{id}/keep", Action::KeepPanel, MenuEntry::Consultations, manage::show_manage_page),
        Route::post("/panels/{id}/volunteer", Action::KeepPanel, manage::record_volunteer).no_public_text(),
        Route::post("/panels/{id}/put-off", Action::KeepPanel, manage::extend_volunteering_period).no_public_text(),
        Route::post("/panels/{id}/lists", Action::KeepPanel, manage::publish_candidate_lists).no_public_text(),
        Route::post("/panels/{id}/draw", Action::KeepPanel, manage::record_drawn_number).no_public_text(),
        Route::post("/panels/{id}/gone", Action::KeepPanel, manage::record_dropout).no_public_text(),
        Route::get("/panels/{id}/advice", Action::HoldTalk, MenuEntry::Consultations, advice::show_form),
        Route::post("/panels/{id}/advice", Action::HoldTalk, advice::record_sitting)
            .texts(Texts::public("point_#").in_templates("decide/panel/advice")),
        Route::post("/panels/{id}/advice/{point}", Action::HoldTalk, advice::object_to_point).no_public_text(),
    ]
}

/// A panel with its matter and its place.
struct PanelData {
    panel: Panel,
    about: MatterWithPlace,
}

impl PanelData {
    fn place_path(&self) -> Vec<PlaceId> {
        self.about.place_and_ancestor_ids()
    }

    /// Volunteers and members stay on the panel when their hamlet merges, and then live at its successor.
    fn list_current_places(&self) -> Vec<PlaceId> {
        self.about.ancestors.iter().filter(|place| place.valid_until.is_none()).map(|place| place.id).collect()
    }

    fn href(&self) -> String {
        format!("/panels/{}", self.panel.id)
    }
}

fn load_panel(tx: &mut Tx<'_>, id: PanelId) -> store::Result<PanelData> {
    let panel = tx.get(id)?;
    let matter = matter::get_following_merge(tx, panel.matter)?;
    let ancestors = place::ancestors(tx, panel.place)?;
    Ok(PanelData { panel, about: MatterWithPlace { matter, ancestors } })
}

/// Loads the panel with the id in the URL, and authorises the route's action at its place.
async fn load_authorised_panel(ctx: &RequestContext, id: &str) -> Result<(PanelData, Option<StaffRole>)> {
    let id = PanelId::parse(id).ok_or(Error::NotFound)?;
    let loaded = ctx.read_transaction(move |tx| Ok(load_panel(tx, id)?)).await?;
    let role = ctx.authorise(&loaded.place_path(), Visibility::Public)?;
    Ok((loaded, role))
}

/// The resident who is signed in, or in whose name a helper acts, if any.
fn find_current_resident(ctx: &RequestContext) -> Option<ResidentId> {
    ctx.signed.as_ref()?.resident.as_ref().map(|one| one.id)
}
