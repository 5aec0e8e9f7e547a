//! Organisations: a public register by place and kind, their activities, and statistics on which places have
//! associations. Nothing is stored about members (requirement E1).

mod activities;
mod activity_list;
mod board;
mod coverage;
mod forms;
mod import;
mod invitation;
mod own_affairs;
mod pages;
mod register;
mod should_build;
pub mod work;

use civic::people::standing::Action;
use civic::retirement::RetirableFeature;
use web::{MenuEntry, Route, Texts, WayBack};

pub(crate) use forms::{
    PlaceChoices, authorise_chosen_place, authorise_keeper, load_kept_organisation, load_place_choices,
};

const ORGANISATION_TEXTS: Texts = Texts::public("name contact document purpose venue reason")
    .private("matter files")
    .in_templates("people/organisation/");

pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/organisations", Action::ReadPublic, MenuEntry::Organisations, register::list_organisations)
            .with_page_caching(),
        Route::get("/organisations/new", Action::KeepOrganisation, MenuEntry::Organisations, forms::show_create_form),
        Route::post("/organisations/new", Action::KeepOrganisation, forms::new)
            .texts(ORGANISATION_TEXTS)
            .retires_with(RetirableFeature::Installation),
        Route::get("/organisations/{id}", Action::ReadPublic, MenuEntry::Organisations, board::show_organisation)
            .with_page_caching(),
        Route::get(
            "/organisations/{id}/keep",
            Action::KeepOrganisation,
            MenuEntry::Organisations,
            forms::show_manage_page,
        ),
        Route::post("/organisations/{id}/move", Action::KeepOrganisation, forms::change_organisation_state)
            .way_back(WayBack::FinalForOthers("way-back-organisation"))
            .no_public_text(),
        Route::get(
            "/organisations/{id}/activity",
            Action::KeepOrganisation,
            MenuEntry::Organisations,
            activities::show_activity_form,
        ),
        Route::post("/organisations/{id}/activity", Action::KeepOrganisation, activities::new)
            .texts(ORGANISATION_TEXTS)
            .retires_with(RetirableFeature::Installation)
            .with_file_uploads(),
        Route::get(
            "/activities/{id}",
            Action::KeepOrganisation,
            MenuEntry::Organisations,
            activities::show_manage_activity_page,
        ),
        Route::post("/activities/{id}/held", Action::KeepOrganisation, activities::record_turnout).no_public_text(),
        Route::post("/activities/{id}/strike", Action::KeepOrganisation, activities::cancel_activity)
            .texts(ORGANISATION_TEXTS),
        Route::get(
            web::parts::organisation::WORK_LIST_PATH,
            Action::ActForOrganisation,
            MenuEntry::Work,
            work::show_work_list,
        ),
        Route::get("/mine/contact", Action::ActForOrganisation, MenuEntry::Mine, work::show_contact_form),
        Route::post("/mine/contact", Action::ActForOrganisation, work::update_contact).texts(ORGANISATION_TEXTS),
        Route::get("/coverage", Action::ReadPublic, MenuEntry::Organisations, coverage::show_association_coverage)
            .with_page_caching(),
        Route::get(
            "/coverage/judge",
            Action::KeepOrganisation,
            MenuEntry::Organisations,
            should_build::show_judgement_form,
        ),
        Route::post("/coverage/judge", Action::KeepOrganisation, should_build::record_judgements)
            .texts(ORGANISATION_TEXTS),
        Route::get("/activities/{id}/details", Action::ReadPublic, MenuEntry::Organisations, invitation::show_activity),
        Route::get(
            "/activities/{id}/files/{file}",
            Action::KeepOrganisation,
            MenuEntry::Organisations,
            invitation::download_file,
        ),
        Route::get(
            "/organisations/import",
            Action::KeepOrganisation,
            MenuEntry::Organisations,
            import::show_import_form,
        ),
        Route::post("/organisations/import", Action::KeepOrganisation, import::import_organisations)
            .texts(Texts::public("rows").private("table table_note"))
            .retires_with(RetirableFeature::Installation)
            .with_table_upload(),
    ]
}
