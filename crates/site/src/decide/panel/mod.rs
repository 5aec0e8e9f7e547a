//! Panels drawn by lot among those who said yes (docs/states/panel.md): people put their names down, numbered lists are published, a number that
//! everybody sees chooses one.

pub mod chain;
mod forms;
mod keep;
mod lottery;
mod pages;

use crate::evaluate::About;
use crate::frame::{Error, Result, Route, Visit};
use civic::decide::panel::Panel;
use civic::id::{PanelId, PlaceId, ResidentId};
use civic::people::standing::{Action, Post, Visibility};
use store::Tx;
use store::decide::matter;
use store::people::place;

pub use keep::sweep;

/// The routes of panels.
pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/m/{number}/panel", Action::KeepPanel, forms::new_form),
        Route::post("/m/{number}/panel", Action::KeepPanel, forms::create),
        Route::get("/panels/{id}", Action::ReadPublic, pages::show),
        Route::get("/panels/{id}/book.json", Action::ReadPublic, pages::book),
        Route::get("/panels/{id}/categories.csv", Action::ReadPublic, pages::categories),
        Route::get("/panels/{id}/respondents.csv", Action::ReadPublic, pages::respondents),
        Route::get("/panels/{id}/recount", Action::ReadPublic, pages::recount),
        Route::get("/panels/{id}/print", Action::ReadPublic, pages::print),
        Route::post("/panels/{id}/join", Action::JoinPanel, forms::join),
        Route::post("/panels/{id}/leave", Action::JoinPanel, forms::leave),
        Route::get("/panels/{id}/keep", Action::KeepPanel, keep::form),
        Route::post("/panels/{id}/volunteer", Action::KeepPanel, keep::volunteer),
        Route::post("/panels/{id}/put-off", Action::KeepPanel, keep::put_off),
        Route::post("/panels/{id}/lists", Action::KeepPanel, keep::lists),
        Route::post("/panels/{id}/draw", Action::KeepPanel, keep::draw),
        Route::post("/panels/{id}/gone", Action::KeepPanel, keep::gone),
    ]
}

/// A panel with its matter and its place.
struct Loaded {
    panel: Panel,
    about: About,
}

impl Loaded {
    fn path(&self) -> Vec<PlaceId> {
        self.about.path()
    }
    /// The address of its page.
    fn here(&self) -> String {
        format!("/panels/{}", self.panel.id)
    }
}

fn load(tx: &mut Tx<'_>, id: PanelId) -> store::Result<Loaded> {
    let panel = tx.get(id)?;
    let matter = matter::living(tx, panel.matter)?;
    let line = place::line(tx, panel.place)?;
    Ok(Loaded { panel, about: About { matter, line } })
}

/// The panel of an address, for whoever may do there what the route declared.
async fn loaded(visit: &Visit, id: &str) -> Result<(Loaded, Option<Post>)> {
    let id = PanelId::parse(id).ok_or(Error::Hidden)?;
    let loaded = visit.read(move |tx| Ok(load(tx, id)?)).await?;
    let post = visit.may(&loaded.path(), Visibility::Public)?;
    Ok((loaded, post))
}

/// The resident who is signed in, or in whose name a helper acts, if any.
fn reader(visit: &Visit) -> Option<ResidentId> {
    visit.signed.as_ref()?.resident.as_ref().map(|one| one.id)
}
