//! The link, title and summary of a search result, shared by the search page, the feed and the API.

use app::Locale;
use civic::id::Id;
use civic::public::SearchListingKind;
use store::search::{SearchDocument, SearchHit};
use uuid::Uuid;

/// Maximum length of a summary, in characters.
const SUMMARY_CHARS_MAX: usize = 300;

/// The URL path of the page that shows the hit.
pub fn build_href(hit: &SearchHit) -> String {
    format_href(hit.kind, hit.id, hit.parent, hit.number.as_deref())
}

pub fn build_document_href(document: &SearchDocument) -> String {
    format_href(document.kind, document.id, document.parent, document.number.as_deref())
}

fn format_href(kind: SearchListingKind, id: Uuid, parent: Option<Uuid>, number: Option<&str>) -> String {
    let parent = parent.unwrap_or_default();
    let number = number.unwrap_or_default();

    match kind {
        SearchListingKind::Matter => format!("/m/{number}"),
        SearchListingKind::Resolution => format!("/r/{id}"),
        SearchListingKind::Posting => format!("/postings/{id}"),
        SearchListingKind::Announcement => format!("/announcements/{id}"),
        SearchListingKind::Case => format!("/cases/{id}"),
        SearchListingKind::Proposal => format!("/ideas/{id}"),
        SearchListingKind::Poll => format!("/polls/{id}"),
        SearchListingKind::Conversation => format!("/conversations/{id}"),
        SearchListingKind::Panel => format!("/panels/{id}"),
        SearchListingKind::Meeting => format!("/meetings/{id}"),
        SearchListingKind::Talk => format!("/talks/{id}"),
        SearchListingKind::Project => format!("/projects/{id}"),
        SearchListingKind::Bill => format!("/bills/{id}"),
        SearchListingKind::Doorstep => format!("/doorstep/{id}"),
        SearchListingKind::Works => format!("/projects/{parent}/works"),
        SearchListingKind::Acceptance => format!("/projects/{parent}/acceptance"),
        SearchListingKind::Claim => format!("/claims/{id}"),
        SearchListingKind::FinalAccount => format!("/projects/{parent}/account"),
        SearchListingKind::Facility => format!("/f/{number}"),
        SearchListingKind::Convention => format!("/conventions/{id}"),
        SearchListingKind::Roster => format!("/rosters/{id}"),
        SearchListingKind::Survey => format!("/surveys/{id}"),
        SearchListingKind::Rectification => format!("/rectifications/{id}"),
        SearchListingKind::Organisation => format!("/organisations/{id}"),
        SearchListingKind::Activity => format!("/organisations/{parent}"),
        SearchListingKind::PracticeBase => format!("/bases/{id}"),
        SearchListingKind::Programme => format!("/programmes/{id}"),
        SearchListingKind::LocalBrand | SearchListingKind::Task => format!("/programmes/{parent}?list=tasks"),
        SearchListingKind::Retirement => "/retirements".to_owned(),
    }
}

/// The hit's title, or the name of its kind if it has none.
pub fn display_title(hit: &SearchHit, w: &Locale) -> String {
    if hit.title.is_empty() { w.enum_label(hit.kind) } else { hit.title.clone() }
}

/// The beginning of the hit's text.
pub fn summarise_text(hit: &SearchHit) -> String {
    civic::text::truncate(&hit.text, SUMMARY_CHARS_MAX)
}

/// A stable alias of the search result's id, for API clients. A matter's real id would reveal the order in which needs
/// came in.
pub fn stable_public_id(hit: &SearchHit) -> Uuid {
    Id::<()>::from(hit.id).public_alias()
}
