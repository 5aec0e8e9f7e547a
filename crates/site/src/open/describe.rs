//! What the JSON answers look like, for programs and for the people who write them: made from the handlers and shapes themselves.

use super::json::{build, decide, evaluate, manage, meeting, people, programme, promise, public, record, share, stage};
use utoipa::OpenApi;

#[derive(OpenApi)]
#[openapi(
    info(
        title = "Wugong",
        description = "Everything that a visitor without an account may read. Money is whole fen, work is quarters of a day, days are \
                       YYYY-MM-DD, moments are milliseconds since 1970 in UTC. Every answer has an ETag. An error is a problem document \
                       (RFC 9457)."
    ),
    paths(
        public::everything,
        people::county,
        people::one_place,
        people::organisations,
        people::one_organisation,
        people::activities,
        people::bases,
        people::one_base,
        decide::matters,
        decide::one_matter,
        decide::resolutions,
        decide::one_resolution,
        decide::postings,
        decide::one_posting,
        meeting::meetings,
        meeting::one_meeting,
        promise::promises,
        promise::one_promise,
        stage::gates,
        stage::waivers,
        build::projects,
        build::one_project,
        build::book,
        build::diary,
        build::acceptances,
        build::claims,
        build::accounts,
        manage::facilities,
        manage::one_facility,
        manage::conventions,
        manage::rosters,
        manage::one_roster,
        evaluate::one_survey,
        evaluate::one_rectification,
        share::cases,
        share::one_case,
        programme::programmes,
        programme::one_programme,
        programme::announcements,
        programme::one_announcement,
        programme::questions,
        programme::disclosures,
        record::head
    )
)]
struct Description;

/// The description (OpenAPI 3.1).
pub fn description() -> utoipa::openapi::OpenApi {
    Description::openapi()
}
