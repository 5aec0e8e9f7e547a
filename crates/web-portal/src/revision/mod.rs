//! The history of a page, its form 修改, and the ways back.

mod edit;
mod history;
mod load;
mod mistake;
mod photo;
mod step;
mod step_list;
mod way_back;

use app::Locale;
use civic::people::standing::Action;
use civic::record::EntityKind;
use civic::revision::Revision;
use civic::revision::value::TypedValue;
use civic::token::StrEnum;
use web::{MenuEntry, Route, Texts, WayBack};

/// The routes of revisions. `{key}` is the public number of a matter or facility, else the id.
pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/history", Action::Revise, MenuEntry::Matters, way_back::show_ways_back),
        Route::get("/history/{kind}/{key}", Action::ReadPublic, MenuEntry::Matters, history::show_history)
            .with_page_caching(),
        Route::get("/history/{kind}/{key}/edit", Action::Revise, MenuEntry::Matters, edit::show_edit_form),
        Route::post("/history/{kind}/{key}/edit", Action::Revise, edit::submit_edit_form).texts(edit::EDIT_TEXTS),
        Route::get("/history/{kind}/{key}/correct", Action::Revise, MenuEntry::Matters, photo::show_form),
        Route::post("/history/{kind}/{key}/correct", Action::Revise, photo::submit_form)
            .texts(Texts::public("reason").in_templates("revision/"))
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
    w.t2("revision-label", "noun", w.enum_label(noun), "field", name_text_field(w, noun, field))
}

fn name_text_field(w: &Locale, noun: EntityKind, field: Option<&str>) -> String {
    let key = match (noun, field) {
        (_, None) => "works-photo".to_owned(),
        (EntityKind::Option, Some("title")) => "revision-field-title".to_owned(),
        (EntityKind::Matter | EntityKind::Need | EntityKind::Promise, Some(field)) => format!("revision-field-{field}"),
        (_, Some(field)) => format!("{}-{}", noun.as_str(), field.replace('_', "-")),
    };
    w.t(&key)
}

/// Says what a revision corrected.
fn name_revision(revision: &Revision, w: &Locale) -> String {
    match (revision.mistake(), revision.typed_value()) {
        (Some(mistake), _) => w.enum_label(mistake),
        (_, Some(value)) => w.enum_label(value),
        _ if revision.is_about_step() => w.t("step-taken-back"),
        _ => format_field_label(w, revision.noun, revision.field.as_deref()),
    }
}

/// What to mind about a value, if anything.
fn find_hint(value: TypedValue, w: &Locale) -> Option<String> {
    w.try_translate(&format!("value-hint-{}", value.as_str()))
}
