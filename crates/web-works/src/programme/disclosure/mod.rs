//! Village disclosures: the list of outstanding and posted ones, and the committee's form. A posted disclosure is an
//! announcement like any other, except that it cannot be taken down early.

mod forms;
mod list;

use app::{Error, Result};
use civic::id::DisclosureId;
use civic::people::standing::Action;
use web::{Mark, MenuEntry, Route};

pub(super) fn routes() -> Vec<Route> {
    vec![
        Route::get("/disclosures", Action::ReadPublic, MenuEntry::Disclosures, list::list_disclosures)
            .with_page_caching(),
        Route::get(
            "/disclosures/{id}/hang-out",
            Action::Post,
            MenuEntry::Disclosures,
            forms::show_publish_disclosure_form,
        ),
        Route::post("/disclosures/{id}/hang-out", Action::Post, forms::publish_disclosure)
            .texts(super::announcement::ANNOUNCEMENT_TEXTS)
            .marked(Mark::Discloses),
    ]
}

/// Parses the id from the URL. An invalid id gives 404.
fn parse_disclosure_id(text: &str) -> Result<DisclosureId> {
    DisclosureId::parse(text).ok_or(Error::NotFound)
}
