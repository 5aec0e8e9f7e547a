//! One history page and one form for all corrections.

mod form;
mod history;
mod load;
mod mistake;
mod step;
mod step_list;
mod way_back;

use app::Locale;
use civic::people::standing::Action;
use civic::record::EntityKind;
use civic::token::StrEnum;
use web::{MenuEntry, Route, Texts, WayBack};

/// The routes of revisions. `{key}` is the public number of a matter or facility, else the id.
pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/history", Action::Revise, MenuEntry::Matters, way_back::show_ways_back),
        Route::get("/history/{kind}/{key}", Action::ReadPublic, MenuEntry::Matters, history::show_history)
            .with_page_caching(),
        Route::get("/history/{kind}/{key}/correct", Action::Revise, MenuEntry::Matters, form::show_correction_form),
        Route::post("/history/{kind}/{key}/correct", Action::Revise, form::submit_correction)
            .texts(Texts::public("text reason").in_templates("revision/"))
            .with_file_uploads(),
        Route::get("/steps", Action::Revise, MenuEntry::Work, step_list::show_steps),
        Route::get("/steps/{id}", Action::Revise, MenuEntry::Work, step::show_step),
        Route::post("/steps/{id}", Action::Revise, step::submit_step)
            .way_back(WayBack::Final("way-back-undo"))
            .texts(Texts::public("reason")),
    ]
}

/// The label of a correctable text field, the same as on the form where it was first entered. `field` is `None` for a
/// photo.
fn format_field_label(w: &Locale, noun: EntityKind, field: Option<&str>) -> String {
    let key = match (noun, field) {
        (_, None) => "works-photo".to_owned(),
        (EntityKind::Option, Some("title")) => "revision-field-title".to_owned(),
        (EntityKind::Matter | EntityKind::Need | EntityKind::Promise, Some(field)) => format!("revision-field-{field}"),
        (_, Some(field)) => format!("{}-{}", noun.as_str(), field.replace('_', "-")),
    };
    w.t2("revision-label", "noun", w.enum_label(noun), "field", w.t(&key))
}
