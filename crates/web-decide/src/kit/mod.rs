//! Server side of the offline meeting app (kit): a phone downloads the kit and uploads its offline events, and a person
//! applies them on the merge page.

mod download;
mod join;
mod notice;
mod pack;
mod question;
mod upload;

use axum::http::{StatusCode, header};
use axum::response::{IntoResponse, Response};
use civic::people::standing::Action;
use web::{MenuEntry, Route, Texts};

pub(crate) use notice::render_recorded_offline_notice;

const KIT_TEXTS: Texts = Texts::public("said-# host-#")
    .signed("signed-#")
    .private("private-# reason")
    .hosts("host-#")
    .in_templates("decide/kit/");

pub fn routes() -> Vec<Route> {
    vec![
        Route::post("/meetings/{id}/kit", Action::KeepMeeting, download::issue_meeting_kit).no_public_text(),
        Route::post("/talks/kit", Action::KeepMeeting, download::issue_kit_for_unscheduled_meeting).no_public_text(),
        Route::post("/kit/{kit}/jottings", Action::EnterSite, upload::upload_offline_events).no_public_text(),
        Route::post("/kit/{kit}/files/{sha256}", Action::EnterSite, upload::upload_file).no_public_text(),
        Route::get("/meetings/{id}/join", Action::KeepMeeting, MenuEntry::Meetings, join::show_merge_page),
        Route::post("/meetings/{id}/join", Action::KeepMeeting, join::save_merged_meeting).texts(KIT_TEXTS),
        Route::post("/meetings/{id}/lost", Action::KeepMeeting, join::report_phone_lost).no_public_text(),
        Route::post("/meetings/{id}/lifebelt", Action::KeepMeeting, join::upload_phone_backup_file)
            .no_public_text()
            .with_file_uploads(),
    ]
}

fn build_json_response(status: StatusCode, value: &serde_json::Value) -> Response {
    (status, [(header::CONTENT_TYPE, "application/json")], value.to_string()).into_response()
}
