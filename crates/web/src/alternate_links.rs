//! Links in a page's head to its machine-readable versions, so that a feed reader or a calendar finds them from the
//! page's own URL.

use uuid::Uuid;

const ATOM_MEDIA_TYPE: &str = "application/atom+xml";
const CALENDAR_MEDIA_TYPE: &str = "text/calendar";
const JSON_MEDIA_TYPE: &str = "application/json";
const GEOJSON_MEDIA_TYPE: &str = "application/geo+json";

/// The list pages that are filtered by place, and that have an API endpoint filtered in the same way.
const PER_PLACE_LIST_KINDS: [&str; 9] = [
    "postings",
    "resolutions",
    "promises",
    "projects",
    "organisations",
    "bases",
    "announcements",
    "disclosures",
    "waivers",
];
/// Entity types that have an API endpoint for each detail page.
const DETAIL_ENDPOINT_KINDS: [&str; 6] =
    ["promises", "organisations", "bases", "programmes", "announcements", "rectifications"];

/// Returns the machine-readable versions of a page, as (media type, URL). `home` is the page of the place in the
/// header.
pub fn list_machine_readable_links(path: &str, home: &str) -> Vec<(&'static str, String)> {
    let steps: Vec<&str> = path.trim_matches('/').split('/').collect();
    let code = home.strip_prefix("/p/").unwrap_or_default();
    match steps.as_slice() {
        [_, "new"] => Vec::new(),
        [""] | ["p", _] if !code.is_empty() => vec![
            (ATOM_MEDIA_TYPE, format!("{home}/feed.atom")),
            (ATOM_MEDIA_TYPE, format!("{home}/public.atom")),
            (CALENDAR_MEDIA_TYPE, format!("{home}/meetings.ics")),
            (GEOJSON_MEDIA_TYPE, format!("{home}/matters.geojson")),
            (JSON_MEDIA_TYPE, format!("/api/v1/places/{code}")),
        ],
        ["p", _, "matters"] => {
            vec![
                (ATOM_MEDIA_TYPE, format!("{home}/feed.atom")),
                (JSON_MEDIA_TYPE, format!("/api/v1/matters?at={code}")),
            ]
        }
        ["m", number] => {
            vec![(ATOM_MEDIA_TYPE, format!("{path}/feed.atom")), (JSON_MEDIA_TYPE, format!("/api/v1/matters/{number}"))]
        }
        ["meetings"] => {
            vec![
                (CALENDAR_MEDIA_TYPE, format!("{home}/meetings.ics")),
                (JSON_MEDIA_TYPE, format!("/api/v1/meetings?at={code}")),
            ]
        }
        ["meetings" | "talks", id] if Uuid::try_parse(id).is_ok() => {
            vec![(CALENDAR_MEDIA_TYPE, format!("/meetings/{id}/calendar.ics"))]
        }
        ["rosters", id] if Uuid::try_parse(id).is_ok() => {
            vec![(CALENDAR_MEDIA_TYPE, format!("{path}/turns.ics")), (JSON_MEDIA_TYPE, format!("/api/v1{path}"))]
        }
        ["facilities"] => {
            vec![
                (GEOJSON_MEDIA_TYPE, format!("{home}/facilities.geojson")),
                (JSON_MEDIA_TYPE, format!("/api/v1/facilities?at={code}")),
            ]
        }
        ["cashbooks"] => vec![(JSON_MEDIA_TYPE, format!("/api/v1/cashbooks?at={code}"))],
        ["cashbooks" | "movements", _] => vec![(JSON_MEDIA_TYPE, format!("/api/v1{path}"))],
        ["cashbooks", id, "journal"] => vec![(JSON_MEDIA_TYPE, format!("/api/v1/cashbooks/{id}/movements"))],
        ["cashbooks", _, "bills"] => vec![(JSON_MEDIA_TYPE, format!("/api/v1{path}"))],
        ["doorstep"] => vec![(JSON_MEDIA_TYPE, format!("/api/v1/doorstep?at={code}"))],
        ["doorstep", id] | ["projects", id, "procedure"] if Uuid::try_parse(id).is_ok() => {
            vec![(JSON_MEDIA_TYPE, format!("/api/v1{path}"))]
        }
        ["f", number] => vec![(JSON_MEDIA_TYPE, format!("/api/v1/facilities/{number}"))],
        ["cashbooks", _, "months"] | ["month-ends", _, "sheet"] => vec![(JSON_MEDIA_TYPE, format!("/api/v1{path}"))],
        ["cases" | "programmes"] => vec![(JSON_MEDIA_TYPE, format!("/api/v1{path}"))],
        [list] if PER_PLACE_LIST_KINDS.contains(list) => vec![(JSON_MEDIA_TYPE, format!("/api/v1/{list}?at={code}"))],
        ["r", id] if Uuid::try_parse(id).is_ok() => vec![(JSON_MEDIA_TYPE, format!("/api/v1/resolutions/{id}"))],
        ["postings" | "projects" | "surveys", _] => vec![(JSON_MEDIA_TYPE, format!("/api/v1{path}"))],
        [kind, id] if DETAIL_ENDPOINT_KINDS.contains(kind) && Uuid::try_parse(id).is_ok() => {
            vec![(JSON_MEDIA_TYPE, format!("/api/v1{path}"))]
        }
        _ => Vec::new(),
    }
}
