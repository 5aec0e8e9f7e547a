//! The authorisation matrix: every route, asked by everybody, about a thing at each place, public and as a draft.
//!
//! # To add a route
//! 1. Add its row to [`TABLE`]: method, path as the site declares it, who may (in words, not by the action: the table is the
//!    second opinion), and for each `{part}` of the path a sample in [`Scene`]. The test fails while a route has no row.
//! 2. A path with parts names a thing. Make one in [`Scene::make`] at 竹溪村 (or its hamlet 柳塆) and answer its path in
//!    [`Scene::path`]; where the thing can be a draft, make a second one and add `drafts` to the row.
//! 3. What is expected follows from the row:
//!    - who may: a page (200) or a way onward (303, not to the sign-in); a form answers anything but 401, 403, 404: it is sent with
//!      the right token and nothing else, so 400 and 422 are right answers of somebody who was let in;
//!    - nobody signed in: a page leads to the sign-in (303), a form answers 401;
//!    - signed in and not allowed: 403, and 404 where the thing is a draft, unless a post of that place makes one know of it.

use crate::page::{Page, Visitor};
use crate::town::{Town, on_both};
use civic::id::{OrganisationId, PlaceId};
use civic::people::standing::StaffRole;
use civic::rules::DecisionBody;
use std::collections::BTreeSet;

/// Who may.
#[derive(Clone, Copy, Debug)]
enum Who {
    /// Anybody, signed in or not.
    Anybody,
    /// Whoever is signed in.
    SignedIn,
    /// Whoever is signed in with a staff account; for everybody else it is not there.
    Staff,
    /// These posts, where their standing reaches the thing.
    Here(&'static [StaffRole]),
    /// As `Here`, and for every other post of the place it is not there.
    Only(&'static [StaffRole]),
    /// As `Anywhere`, and for everybody else it is not there. The write itself asks whose case it is.
    Above(&'static [StaffRole]),
    /// These posts, where they are held in the county itself: the thing is the county's own.
    Root(&'static [StaffRole]),
    /// Residents of the place.
    Neighbour,
    /// The account of an organisation during its term.
    Organisation,
    /// These posts, wherever they hold them: the page is about no single place.
    Anywhere(&'static [StaffRole]),
    /// As `Anywhere`, and every resident at home.
    AtHome(&'static [StaffRole]),
}

const WRITERS: [StaffRole; 5] =
    [StaffRole::Facilitator, StaffRole::Committee, StaffRole::Supervision, StaffRole::Township, StaffRole::County];

struct Row {
    method: &'static str,
    path: &'static str,
    who: Who,
    /// Whether the scene has a draft for this path as well.
    drafts: bool,
    /// Whether the thing is never public: there is a draft and nothing else.
    private: bool,
    /// A status that an empty form of somebody who was let in may get besides.
    also: u16,
}

const fn get(path: &'static str, who: Who) -> Row {
    Row { method: "GET", path, who, drafts: false, private: false, also: 0 }
}
const fn post(path: &'static str, who: Who) -> Row {
    Row { method: "POST", path, who, drafts: false, private: false, also: 0 }
}
const fn also(status: u16, row: Row) -> Row {
    Row { also: status, ..row }
}
const fn drafts(row: Row) -> Row {
    Row { drafts: true, ..row }
}

/// What is known of people is no public thing: to whoever has no post there it does not exist.
const fn private(row: Row) -> Row {
    Row { drafts: true, private: true, ..row }
}

const READ_CASH: &[StaffRole] =
    &[StaffRole::Committee, StaffRole::Supervision, StaffRole::Township, StaffRole::County, StaffRole::Auditor];

const HOST_SURVEYS: &[StaffRole] =
    &[StaffRole::Committee, StaffRole::Supervision, StaffRole::Township, StaffRole::County];

const TABLE: &[Row] = &[
    // The frame
    get("/assets/{name}", Who::Anybody),
    get("/set", Who::Anybody),
    get("/outbox", Who::Anybody),
    get("/outbox/writer", Who::Anybody),
    get("/worker.js", Who::Anybody),
    // Places and matters
    get("/", Who::Anybody),
    get("/p/{code}", Who::Anybody),
    get("/p/{code}/matters", Who::Anybody),
    get("/p/{code}/week", Who::Anybody),
    get("/p/{code}/week/loud", Who::Anybody),
    get("/p/{code}/loud", Who::Anybody),
    get("/p/{code}/week/card", Who::Anybody),
    get("/p/{code}/week/card.jpg", Who::Anybody),
    get("/m/{number}/card", Who::Anybody),
    get("/m/{number}/card.jpg", Who::Anybody),
    get("/talks/{id}/card", Who::Anybody),
    get("/talks/{id}/card.jpg", Who::Anybody),
    get("/meetings/{id}/card", Who::Anybody),
    get("/meetings/{id}/card.jpg", Who::Anybody),
    get("/card", Who::Anybody),
    get("/card.jpg", Who::Anybody),
    get("/m/{number}/chat-list", Who::Here(&[StaffRole::Committee, StaffRole::Facilitator])),
    post("/m/{number}/chat-list", Who::Here(&[StaffRole::Committee, StaffRole::Facilitator])),
    get("/meetings/{id}/chat-list", Who::Here(&[StaffRole::Committee, StaffRole::Facilitator])),
    post("/meetings/{id}/chat-list", Who::Here(&[StaffRole::Committee, StaffRole::Facilitator])),
    get("/meetings/{id}/motion/{motion}/chat-list", Who::Here(&[StaffRole::Committee, StaffRole::Facilitator])),
    post("/meetings/{id}/motion/{motion}/chat-list", Who::Here(&[StaffRole::Committee, StaffRole::Facilitator])),
    get("/projects/{id}/chat-list", Who::Here(&[StaffRole::Committee, StaffRole::Supervision, StaffRole::Facilitator])),
    post(
        "/projects/{id}/chat-list",
        Who::Here(&[StaffRole::Committee, StaffRole::Supervision, StaffRole::Facilitator]),
    ),
    get("/stop", Who::Anybody),
    post("/stop", Who::Anybody),
    get("/messages", Who::SignedIn),
    post("/messages", Who::SignedIn),
    get("/p/{code}/overview", Who::Anybody),
    get("/p/{code}/figures/{measure}", Who::Anybody),
    // The menu's own lists, and the manual
    get("/p/{code}/public", Who::Anybody),
    get("/surveys", Who::Anybody),
    get("/levies", Who::Anybody),
    get("/help", Who::Anybody),
    get("/help/{task}", Who::Anybody),
    get("/help/pictures/{name}", Who::Anybody),
    get("/p/{code}/leaflet", Who::Anybody),
    // The cash book
    get("/cashbooks", Who::Anybody),
    get("/cashbooks/{id}", Who::Anybody),
    get("/cashbooks/{id}/journal", Who::Anybody),
    get("/movements/{id}", Who::Anybody),
    get("/api/v1/cashbooks", Who::Anybody),
    get("/api/v1/cashbooks/{id}", Who::Anybody),
    get("/api/v1/cashbooks/{id}/movements", Who::Anybody),
    get("/api/v1/movements/{id}", Who::Anybody),
    get("/p/{code}/cashbook", Who::Here(&[StaffRole::Committee])),
    get("/cashbooks/{id}/enter", Who::Here(&[StaffRole::Committee])),
    get("/cashbooks/{id}/keep", Who::Here(&[StaffRole::Committee])),
    post("/p/{code}/cashbook", Who::Here(&[StaffRole::Committee])),
    get("/p/{code}/start", Who::Here(&[StaffRole::Committee])),
    post("/p/{code}/start", Who::Here(&[StaffRole::Committee])),
    post("/cashbooks/{id}/enter", Who::Here(&[StaffRole::Committee])),
    post("/cashbooks/{id}/tills", Who::Here(&[StaffRole::Committee])),
    post("/cashbooks/{id}/tills/close", Who::Here(&[StaffRole::Committee])),
    post("/cashbooks/{id}/reporter", Who::Here(&[StaffRole::Committee])),
    post("/cashbooks/{id}/projects", Who::Here(&[StaffRole::Committee])),
    post("/movements/{id}/reverse", Who::Here(&[StaffRole::Committee])),
    // Bills
    get("/cashbooks/{id}/bills", Who::Anybody),
    get("/cashbooks/{id}/bills/new", Who::Here(&[StaffRole::Committee, StaffRole::Facilitator])),
    post("/cashbooks/{id}/bills/new", Who::Here(&[StaffRole::Committee, StaffRole::Facilitator])),
    get("/cashbooks/{id}/bundles", Who::Here(&POSTS)),
    post("/cashbooks/{id}/bundles", Who::Here(&[StaffRole::Committee])),
    post("/cashbooks/{id}/take", Who::Here(&[StaffRole::Township])),
    get("/cashbooks/{id}/bundles/{n}", Who::Here(&POSTS)),
    get("/bills/{id}", Who::Anybody),
    get("/api/v1/cashbooks/{id}/bills", Who::Anybody),
    get("/api/v1/bills/{id}", Who::Anybody),
    get("/bills/{id}/paper/{n}", Who::Here(&POSTS)),
    private(get("/bills/{id}/correct", Who::Here(&[StaffRole::Committee, StaffRole::Facilitator]))),
    post("/bills/{id}/correct", Who::Here(&[StaffRole::Committee, StaffRole::Facilitator])),
    post("/bills/{id}/witness", Who::Here(&[StaffRole::Committee, StaffRole::Facilitator, StaffRole::Supervision])),
    post("/bills/{id}/check", Who::Here(&[StaffRole::Supervision, StaffRole::Township])),
    post("/promises/{id}/ruling", Who::Here(&[StaffRole::Township, StaffRole::County])),
    get("/bills/{id}/slips", Who::Here(&[StaffRole::Committee])),
    get("/bill-signing", Who::Anywhere(&[StaffRole::County])),
    post("/bill-signing", Who::Anywhere(&[StaffRole::County])),
    post("/cashbooks/{id}/signing", Who::Here(&[StaffRole::County])),
    post("/cashbooks/{id}/end", Who::Here(&[StaffRole::Township])),
    get("/month-ends/{id}/list", Who::Here(&[StaffRole::Committee, StaffRole::Township, StaffRole::County])),
    post("/month-ends/{id}/list", Who::Here(&[StaffRole::Committee, StaffRole::Township, StaffRole::County])),
    post("/month-ends/{id}/totals", Who::Here(&[StaffRole::Township, StaffRole::County])),
    post("/month-ends/{id}/ties", Who::Here(&[StaffRole::Committee])),
    post("/bills/{id}/settle", Who::Here(&[StaffRole::Township, StaffRole::County])),
    post("/bills/{id}/agreed", Who::Here(&[StaffRole::Committee, StaffRole::Township])),
    post("/bills/{id}/resolution", Who::Here(&[StaffRole::Committee, StaffRole::Township])),
    post("/bills/{id}/approve", Who::Here(&[StaffRole::Committee, StaffRole::Township])),
    also(409, post("/bills/{id}/bank", Who::Here(&[StaffRole::Committee]))),
    post("/bills/{id}/pay", Who::Here(&[StaffRole::Committee])),
    post("/bills/{id}/take-back", Who::Here(&[StaffRole::Committee])),
    post("/bills/{id}/withdraw", Who::Here(&[StaffRole::Committee, StaffRole::Facilitator])),
    post("/bills/{id}/answer", Who::Here(&[StaffRole::Committee, StaffRole::Facilitator])),
    post("/bills/{id}/take", Who::Here(&[StaffRole::Township])),
    // The month end
    get("/cashbooks/{id}/months", Who::Anybody),
    get("/month-ends/{id}/sheet", Who::Anybody),
    get("/month-ends/{id}/print", Who::Anybody),
    get("/api/v1/cashbooks/{id}/months", Who::Anybody),
    get("/api/v1/month-ends/{id}/sheet", Who::Anybody),
    get("/api/v1/movements/{id}/questions", Who::Anybody),
    get("/movements/{id}/ask", Who::Anybody),
    post("/movements/{id}/ask", Who::Anybody),
    get("/movements/{id}/ask-for", Who::Anywhere(&HANDS)),
    post("/movements/{id}/ask-for", Who::Anywhere(&HANDS)),
    get(
        "/month-ends/{id}",
        Who::Here(&[
            StaffRole::Committee,
            StaffRole::Supervision,
            StaffRole::Township,
            StaffRole::County,
            StaffRole::Auditor,
        ]),
    ),
    get(
        "/month-ends/{id}/tills/{till}",
        Who::Here(&[
            StaffRole::Committee,
            StaffRole::Supervision,
            StaffRole::Township,
            StaffRole::County,
            StaffRole::Auditor,
        ]),
    ),
    get("/month-ends/{id}/tills/{till}/name", Who::Here(&[StaffRole::Committee])),
    get("/month-ends/{id}/tills/{till}/book", Who::Here(&[StaffRole::Committee])),
    post("/month-ends/{id}/close", Who::Here(&[StaffRole::Committee])),
    post("/month-ends/{id}/check", Who::Here(&[StaffRole::Supervision])),
    post("/month-ends/{id}/tills/{till}/balance", Who::Here(&[StaffRole::Committee])),
    post("/month-ends/{id}/tills/{till}/export", Who::Here(&[StaffRole::Committee])),
    post("/month-ends/{id}/tills/{till}/drop", Who::Here(&[StaffRole::Committee])),
    post("/month-ends/{id}/tills/{till}/name", Who::Here(&[StaffRole::Committee])),
    post("/month-ends/{id}/tills/{till}/book", Who::Here(&[StaffRole::Committee])),
    // Maps
    get("/p/{code}/map", Who::Anybody),
    post("/map/picker", Who::Anybody),
    get("/m/{number}/point", Who::Here(&[StaffRole::Committee])),
    get("/m/{number}/private", Who::Here(&[StaffRole::Committee, StaffRole::Township, StaffRole::County])),
    post("/m/{number}/private", Who::Here(&[StaffRole::Committee, StaffRole::Township, StaffRole::County])),
    post("/m/{number}/point", Who::Here(&[StaffRole::Committee])),
    get("/f/{number}/point", Who::Here(&[StaffRole::Committee])),
    post("/f/{number}/point", Who::Here(&[StaffRole::Committee])),
    get("/layers", Who::Root(&[StaffRole::County])),
    post("/layers", Who::Root(&[StaffRole::County])),
    post("/layers/tiles", Who::Root(&[StaffRole::County])),
    post("/layers/remove", Who::Root(&[StaffRole::County])),
    get("/m/{number}", Who::Anybody),
    get("/m/{number}/we-too", Who::Anybody),
    post("/m/{number}/we-too", Who::Neighbour),
    get("/visits", Who::Anywhere(&[StaffRole::Facilitator, StaffRole::Committee, StaffRole::Supervision])),
    post("/visits", Who::Anywhere(&[StaffRole::Facilitator, StaffRole::Committee, StaffRole::Supervision])),
    get("/visits/new", Who::Anywhere(&[StaffRole::Facilitator, StaffRole::Committee])),
    post("/visits/new", Who::Anywhere(&[StaffRole::Facilitator, StaffRole::Committee])),
    post("/mine/visits", Who::SignedIn),
    // For programs
    get("/open", Who::Anybody),
    get("/open311/v2/{file}", Who::Anybody),
    // Without a partner's key it answers 403.
    also(403, post("/open311/v2/{file}", Who::Anybody)),
    get("/open311/v2/services/{file}", Who::Anybody),
    get("/open311/v2/requests/{file}", Who::Anybody),
    get("/open311/v2/tokens/{file}", Who::Anybody),
    get("/partners", Who::Root(&[StaffRole::County])),
    get("/partners/{id}", Who::Root(&[StaffRole::County])),
    post("/partners/{id}/key", Who::Root(&[StaffRole::County])),
    post("/partners/{id}/revoke", Who::Root(&[StaffRole::County])),
    post("/partners/{id}/fallback", Who::Root(&[StaffRole::County])),
    post("/partners/{id}/endpoint", Who::Root(&[StaffRole::County])),
    post("/partners/{id}/codes", Who::Root(&[StaffRole::County])),
    post("/partners/{id}/disconnect", Who::Root(&[StaffRole::County])),
    get("/api/v1/openapi.json", Who::Anybody),
    get("/api/v1/places", Who::Anybody),
    get("/api/v1/places/{code}", Who::Anybody),
    get("/api/v1/organisations", Who::Anybody),
    get("/api/v1/organisations/{id}", Who::Anybody),
    get("/api/v1/organisations/{id}/activities", Who::Anybody),
    get("/api/v1/bases", Who::Anybody),
    get("/api/v1/bases/{id}", Who::Anybody),
    get("/api/v1/matters", Who::Anybody),
    get("/api/v1/matters/{number}", Who::Anybody),
    get("/api/v1/resolutions", Who::Anybody),
    get("/api/v1/resolutions/{id}", Who::Anybody),
    get("/api/v1/postings", Who::Anybody),
    get("/api/v1/postings/{id}", Who::Anybody),
    get("/api/v1/meetings", Who::Anybody),
    get("/api/v1/meetings/{id}", Who::Anybody),
    get("/api/v1/matters/{number}/gates", Who::Anybody),
    get("/api/v1/waivers", Who::Anybody),
    get("/api/v1/projects", Who::Anybody),
    get("/api/v1/projects/{id}", Who::Anybody),
    get("/api/v1/projects/{id}/book", Who::Anybody),
    get("/api/v1/projects/{id}/works", Who::Anybody),
    get("/api/v1/projects/{id}/acceptances", Who::Anybody),
    get("/api/v1/projects/{id}/claims", Who::Anybody),
    get("/api/v1/projects/{id}/accounts", Who::Anybody),
    get("/api/v1/facilities", Who::Anybody),
    get("/api/v1/facilities/{number}", Who::Anybody),
    get("/api/v1/facilities/{number}/conventions", Who::Anybody),
    get("/api/v1/facilities/{number}/rosters", Who::Anybody),
    get("/api/v1/rosters/{id}", Who::Anybody),
    get("/api/v1/surveys/{id}", Who::Anybody),
    get("/api/v1/rectifications/{id}", Who::Anybody),
    get("/api/v1/cases", Who::Anybody),
    get("/api/v1/cases/{id}", Who::Anybody),
    get("/api/v1/annual-reports", Who::Anybody),
    get("/api/v1/annual-reports/{id}", Who::Anybody),
    get("/api/v1/programmes", Who::Anybody),
    get("/api/v1/programmes/{id}", Who::Anybody),
    get("/api/v1/announcements", Who::Anybody),
    get("/api/v1/announcements/{id}", Who::Anybody),
    get("/api/v1/announcements/{id}/questions", Who::Anybody),
    get("/api/v1/disclosures", Who::Anybody),
    get("/api/v1/record", Who::Anybody),
    get("/api/v1/public", Who::Anybody),
    get("/p/{code}/public.atom", Who::Anybody),
    get("/p/{code}/feed.atom", Who::Anybody),
    get("/m/{number}/feed.atom", Who::Anybody),
    get("/p/{code}/meetings.ics", Who::Anybody),
    get("/meetings/{id}/calendar.ics", Who::Anybody),
    get("/rosters/{id}/turns.ics", Who::Anybody),
    get("/p/{code}/facilities.geojson", Who::Anybody),
    get("/p/{code}/matters.geojson", Who::Anybody),
    get("/search", Who::Anybody),
    // Gates between the stages
    get("/p/{code}/stages/{stage}", Who::Anybody),
    get("/m/{number}/stages/{stage}", Who::Anybody),
    post("/m/{number}/stages/{stage}/kind", Who::Here(&[StaffRole::Committee, StaffRole::Township, StaffRole::County])),
    post("/m/{number}/stages/{stage}/waive", Who::Here(&[StaffRole::Township, StaffRole::County])),
    get("/waivers", Who::Anybody),
    // Projects
    get("/m/{number}/project", Who::Here(&[StaffRole::Committee])),
    post("/m/{number}/project", Who::Here(&[StaffRole::Committee])),
    get("/projects", Who::Anybody),
    get("/projects/{id}", Who::Anybody),
    drafts(get("/projects/{id}/edit", Who::Here(&[StaffRole::Committee]))),
    drafts(post("/projects/{id}/edit", Who::Here(&[StaffRole::Committee]))),
    drafts(post("/projects/{id}/publish", Who::Here(&[StaffRole::Committee]))),
    get("/projects/{id}/change", Who::Here(&[StaffRole::Committee])),
    post("/projects/{id}/change", Who::Here(&[StaffRole::Committee])),
    get("/projects/{id}/state", Who::Here(&[StaffRole::Committee])),
    post("/projects/{id}/begin", Who::Here(&[StaffRole::Committee])),
    post("/projects/{id}/built", Who::Here(&[StaffRole::Committee])),
    post("/projects/{id}/stop", Who::Here(&[StaffRole::Committee])),
    post("/projects/{id}/resolution", Who::Here(&[StaffRole::Committee])),
    get("/projects/{id}/change/import", Who::Here(&[StaffRole::Committee])),
    post("/projects/{id}/change/import", Who::Here(&[StaffRole::Committee])),
    get("/projects/{id}/acceptance/import", Who::Here(&[StaffRole::Committee, StaffRole::Township, StaffRole::County])),
    post(
        "/projects/{id}/acceptance/import",
        Who::Here(&[StaffRole::Committee, StaffRole::Township, StaffRole::County]),
    ),
    // The procedure of a project. The scene's project has no tender.
    get("/projects/{id}/procedure", Who::Anybody),
    get("/api/v1/projects/{id}/procedure", Who::Anybody),
    post("/projects/{id}/appraisal", Who::Here(&[StaffRole::Committee])),
    post("/projects/{id}/review", Who::Here(&[StaffRole::Township])),
    post("/projects/{id}/approve", Who::Here(&[StaffRole::County])),
    also(404, post("/projects/{id}/tender/offer", Who::Here(&[StaffRole::Committee]))),
    also(404, post("/projects/{id}/tender/strike", Who::Here(&[StaffRole::Committee]))),
    also(404, post("/projects/{id}/tender/fewer", Who::Here(&[StaffRole::Township]))),
    also(404, post("/projects/{id}/tender/choose", Who::Here(&[StaffRole::Committee]))),
    also(404, post("/projects/{id}/tender/sign", Who::Here(&[StaffRole::Committee]))),
    // Doorstep jobs
    get("/doorstep", Who::Anybody),
    get("/api/v1/doorstep", Who::Anybody),
    get("/api/v1/doorstep/{id}", Who::Anybody),
    get("/talks/{id}/doorstep", Who::Here(&[StaffRole::Facilitator, StaffRole::Committee])),
    post("/talks/{id}/doorstep", Who::Here(&[StaffRole::Facilitator, StaffRole::Committee])),
    get("/doorstep/{id}", Who::Anybody),
    get("/m/{number}/job", Who::Here(&[StaffRole::Facilitator, StaffRole::Committee])),
    post("/m/{number}/job", Who::Here(&[StaffRole::Facilitator, StaffRole::Committee])),
    get("/m/{number}/check", Who::Here(&[StaffRole::Supervision])),
    get("/projects/{id}/done", Who::Here(&[StaffRole::Committee])),
    post("/projects/{id}/done", Who::Here(&[StaffRole::Committee])),
    get("/doorstep/{id}/photo/{n}", Who::Anybody),
    post("/doorstep/{id}/done", Who::Here(&[StaffRole::Facilitator, StaffRole::Committee])),
    post("/doorstep/{id}/look", Who::Here(&[StaffRole::Supervision])),
    also(409, post("/doorstep/{id}/free", Who::Here(&[StaffRole::Facilitator, StaffRole::Committee]))),
    post("/doorstep/{id}/drop", Who::Here(&[StaffRole::Facilitator, StaffRole::Committee])),
    // Contributions
    get("/projects/{id}/book", Who::Anybody),
    get("/projects/{id}/pledge", Who::SignedIn),
    post("/projects/{id}/pledge", Who::SignedIn),
    get("/projects/{id}/pledge/print", Who::Anybody),
    get("/projects/{id}/gifts", Who::Here(&[StaffRole::Committee, StaffRole::Supervision, StaffRole::Facilitator])),
    get("/m/{number}/project/import", Who::Here(&[StaffRole::Committee])),
    post("/m/{number}/project/import", Who::Here(&[StaffRole::Committee])),
    get("/projects/{id}/budget/import", Who::Here(&[StaffRole::Committee])),
    post("/projects/{id}/budget/import", Who::Here(&[StaffRole::Committee])),
    get("/projects/{id}/account/import", Who::Here(&[StaffRole::Committee])),
    post("/projects/{id}/account/import", Who::Here(&[StaffRole::Committee])),
    get(
        "/projects/{id}/gifts/import",
        Who::Here(&[StaffRole::Committee, StaffRole::Supervision, StaffRole::Facilitator]),
    ),
    post(
        "/projects/{id}/gifts/import",
        Who::Here(&[StaffRole::Committee, StaffRole::Supervision, StaffRole::Facilitator]),
    ),
    get("/projects/{id}/statement", Who::Here(&[StaffRole::Committee, StaffRole::Supervision, StaffRole::Facilitator])),
    post(
        "/projects/{id}/statement",
        Who::Here(&[StaffRole::Committee, StaffRole::Supervision, StaffRole::Facilitator]),
    ),
    get("/projects/{id}/gifts/new", Who::Here(&[StaffRole::Committee, StaffRole::Supervision, StaffRole::Facilitator])),
    post(
        "/projects/{id}/gifts/new",
        Who::Here(&[StaffRole::Committee, StaffRole::Supervision, StaffRole::Facilitator]),
    ),
    get("/gifts/{id}", Who::Here(&[StaffRole::Committee, StaffRole::Supervision, StaffRole::Facilitator])),
    post("/gifts/{id}/receive", Who::Here(&[StaffRole::Committee, StaffRole::Supervision, StaffRole::Facilitator])),
    post("/projects/{id}/gifts/confirm", Who::Here(&[StaffRole::Supervision, StaffRole::Committee])),
    post("/gifts/{id}/confirm", Who::Here(&[StaffRole::Supervision, StaffRole::Committee])),
    post("/gifts/{id}/strike", Who::Here(&[StaffRole::Committee, StaffRole::Supervision, StaffRole::Facilitator])),
    post("/gifts/{id}/return", Who::Here(&[StaffRole::Committee, StaffRole::Supervision, StaffRole::Facilitator])),
    post("/gifts/{id}/unname", Who::Here(&[StaffRole::Committee, StaffRole::Supervision, StaffRole::Facilitator])),
    get("/mine/gifts", Who::SignedIn),
    also(404, post("/mine/gifts/{id}/take-back", Who::SignedIn)),
    also(404, post("/mine/gifts/{id}/name", Who::SignedIn)),
    // Acceptances and defects
    get("/projects/{id}/acceptance", Who::Anybody),
    get("/projects/{id}/acceptance/new", Who::Here(&[StaffRole::Committee, StaffRole::Township, StaffRole::County])),
    post("/projects/{id}/acceptance/new", Who::Here(&[StaffRole::Committee, StaffRole::Township, StaffRole::County])),
    get("/acceptances/{id}/print", Who::Anybody),
    get("/acceptances/{id}/paper/{n}", Who::Here(&[StaffRole::Supervision, StaffRole::Township, StaffRole::County])),
    post("/acceptances/{id}/confirm", Who::Here(&[StaffRole::Supervision, StaffRole::Township, StaffRole::County])),
    post("/acceptances/{id}/refuse", Who::Here(&[StaffRole::Supervision, StaffRole::Township, StaffRole::County])),
    post("/defects/{id}/mended", Who::Here(&[StaffRole::Facilitator, StaffRole::Committee])),
    post("/defects/{id}/rechecked", Who::Here(&[StaffRole::Supervision, StaffRole::Township, StaffRole::County])),
    post("/defects/{id}/again", Who::Here(&[StaffRole::Supervision, StaffRole::Township, StaffRole::County])),
    // Awards
    get("/awards", Who::Anybody),
    get("/projects/{id}/award", Who::Anybody),
    get("/projects/{id}/award/claim", Who::Here(&[StaffRole::Committee])),
    also(404, post("/projects/{id}/award/claim", Who::Here(&[StaffRole::Committee]))),
    get("/projects/{id}/bridge", Who::Here(&[StaffRole::Committee])),
    post("/projects/{id}/bridge", Who::Here(&[StaffRole::Committee])),
    post("/projects/{id}/bridge/repay", Who::Here(&[StaffRole::Committee])),
    get("/claims/{id}", Who::Anybody),
    post("/claims/{id}/review", Who::Here(&[StaffRole::Township])),
    post("/claims/{id}/approve", Who::Here(&[StaffRole::Township, StaffRole::County])),
    post("/claims/{id}/refuse", Who::Here(&[StaffRole::Township, StaffRole::County])),
    post("/claims/{id}/settle", Who::Here(&[StaffRole::Township, StaffRole::County])),
    get("/claims/{id}/pay", Who::Here(&[StaffRole::Township, StaffRole::County])),
    post("/claims/{id}/pay", Who::Here(&[StaffRole::Township, StaffRole::County])),
    post("/claims/{id}/confirm", Who::Here(&[StaffRole::Supervision, StaffRole::Committee])),
    post("/claims/{id}/dispute", Who::Here(&[StaffRole::Supervision, StaffRole::Committee])),
    // Final accounts
    get("/projects/{id}/account", Who::Anybody),
    get("/projects/{id}/rest", Who::Here(&[StaffRole::Committee])),
    post("/projects/{id}/rest", Who::Here(&[StaffRole::Committee])),
    also(404, post("/projects/{id}/tender/end", Who::Here(&[StaffRole::Committee]))),
    get("/r/{id}/payments", Who::Here(&[StaffRole::Township])),
    post("/r/{id}/payments", Who::Here(&[StaffRole::Township])),
    get("/projects/{id}/account/new", Who::Here(&[StaffRole::Committee])),
    post("/projects/{id}/account/new", Who::Here(&[StaffRole::Committee])),
    // What only one person wrote down is there for those who keep it alone.
    get("/final-accounts/{id}/print", Who::Anybody),
    get("/final-accounts/{id}/answers", Who::Anybody),
    get("/final-accounts/{id}/object", Who::Anybody),
    post("/final-accounts/{id}/object", Who::Anybody),
    get(
        "/final-accounts/{id}/object-for",
        Who::Here(&[StaffRole::Supervision, StaffRole::Committee, StaffRole::Facilitator]),
    ),
    post(
        "/final-accounts/{id}/object-for",
        Who::Here(&[StaffRole::Supervision, StaffRole::Committee, StaffRole::Facilitator]),
    ),
    post("/final-accounts/{id}/check", Who::Here(&[StaffRole::Supervision])),
    post("/final-accounts/{id}/refuse", Who::Here(&[StaffRole::Supervision])),
    get("/m/{number}/levies", Who::Anybody),
    get("/m/{number}/levies/new", Who::Here(&[StaffRole::Committee])),
    post("/m/{number}/levies/new", Who::Here(&[StaffRole::Committee])),
    get("/levies/{id}", Who::Anybody),
    get("/levies/{id}/sheet", Who::Anybody),
    get("/levies/{id}/answers", Who::Anybody),
    get("/levies/{id}/object", Who::Anybody),
    post("/levies/{id}/object", Who::Anybody),
    get("/levies/{id}/object-for", Who::Here(&[StaffRole::Supervision, StaffRole::Committee, StaffRole::Facilitator])),
    post("/levies/{id}/object-for", Who::Here(&[StaffRole::Supervision, StaffRole::Committee, StaffRole::Facilitator])),
    get("/levies/{id}/edit", Who::Here(&[StaffRole::Committee])),
    post("/levies/{id}/edit", Who::Here(&[StaffRole::Committee])),
    get("/levies/{id}/keep", Who::Here(&[StaffRole::Committee])),
    post("/levies/{id}/keep", Who::Here(&[StaffRole::Committee])),
    get("/levies/{id}/labourers", Who::Here(&[StaffRole::Committee])),
    post("/levies/{id}/labourers", Who::Here(&[StaffRole::Committee])),
    get("/levies/{id}/review", Who::Here(&[StaffRole::Township])),
    post("/levies/{id}/review", Who::Here(&[StaffRole::Township])),
    get("/levies/{id}/approve", Who::Here(&[StaffRole::County])),
    post("/levies/{id}/approve", Who::Here(&[StaffRole::County])),
    get("/levies/{id}/households", Who::Here(&[StaffRole::Committee, StaffRole::Facilitator])),
    post("/levies/{id}/households", Who::Here(&[StaffRole::Committee, StaffRole::Facilitator])),
    get("/levies/{id}/signatures", Who::Here(&[StaffRole::Committee, StaffRole::Facilitator])),
    get("/levies/{id}/photos", Who::Here(&[StaffRole::Committee, StaffRole::Facilitator])),
    post("/levies/{id}/photos", Who::Here(&[StaffRole::Committee, StaffRole::Facilitator])),
    post("/levies/{id}/photos/settle", Who::Here(&[StaffRole::Committee, StaffRole::Facilitator])),
    post("/levies/{id}/photos/confirm", Who::Here(&[StaffRole::Committee, StaffRole::Facilitator])),
    get("/levies/{id}/households/{household}", Who::Here(&[StaffRole::Committee])),
    post("/levies/{id}/households/{household}", Who::Here(&[StaffRole::Committee])),
    get("/levies/{id}/signed", Who::Here(&[StaffRole::Supervision, StaffRole::Township])),
    get("/levies/{id}/checks", Who::Here(&[StaffRole::Supervision])),
    post("/levies/{id}/checks", Who::Here(&[StaffRole::Supervision])),
    private(get("/receipts/{id}/photo", Who::Here(&[StaffRole::Committee, StaffRole::Supervision]))),
    private(get("/reliefs/{id}/photo", Who::Here(&[StaffRole::Committee]))),
    get("/mine/levies", Who::SignedIn),
    get("/mine/levies/{id}", Who::SignedIn),
    also(404, post("/mine/levies/{id}", Who::SignedIn)),
    // The works diary
    get("/projects/{id}/works", Who::Anybody),
    get("/projects/{id}/works/new", Who::Here(&[StaffRole::Facilitator, StaffRole::Committee])),
    post("/projects/{id}/works/new", Who::Here(&[StaffRole::Facilitator, StaffRole::Committee])),
    get("/works/{id}/photo/{n}", Who::Anybody),
    // The sample is an announcement; revision.rs tries the other pages.
    get("/history/{kind}/{key}", Who::Anybody),
    get(
        "/history",
        Who::Anywhere(&[
            StaffRole::Facilitator,
            StaffRole::Committee,
            StaffRole::Supervision,
            StaffRole::Township,
            StaffRole::County,
        ]),
    ),
    // A step that is not the reader's own looks like one that is closed; step.rs tries who may take one back.
    get("/steps", Who::Anywhere(&WRITERS)),
    get("/steps/{id}", Who::Anywhere(&WRITERS)),
    post("/steps/{id}", Who::Anywhere(&WRITERS)),
    get("/history/{kind}/{key}/edit", Who::Here(&OFFICES)),
    post("/history/{kind}/{key}/edit", Who::Here(&OFFICES)),
    get("/history/{kind}/{key}/correct", Who::Here(&OFFICES)),
    post("/history/{kind}/{key}/correct", Who::Here(&OFFICES)),
    // Facilities and what is kept of them
    get("/facilities", Who::Anybody),
    get("/m/{number}/facility", Who::Here(&[StaffRole::Committee])),
    post("/m/{number}/facility", Who::Here(&[StaffRole::Committee])),
    get("/p/{code}/facility", Who::Here(&[StaffRole::Committee])),
    post("/p/{code}/facility", Who::Here(&[StaffRole::Committee])),
    get("/f/{number}", Who::Anybody),
    get("/f/{number}/photo/{n}", Who::Anybody),
    get("/f/{number}/plate", Who::Anybody),
    get("/f/{number}/edit", Who::Here(&[StaffRole::Committee])),
    post("/f/{number}/edit", Who::Here(&[StaffRole::Committee])),
    post("/f/{number}/photos", Who::Here(&[StaffRole::Committee])),
    post("/f/{number}/close", Who::Here(&[StaffRole::Committee])),
    post("/f/{number}/reopen", Who::Here(&[StaffRole::Committee])),
    post("/f/{number}/remove", Who::Here(&[StaffRole::Committee])),
    get("/f/{number}/convention", Who::Here(&[StaffRole::Committee])),
    post("/f/{number}/convention", Who::Here(&[StaffRole::Committee])),
    get("/conventions/{id}", Who::Anybody),
    get("/conventions/{id}/print", Who::Anybody),
    drafts(get("/conventions/{id}/edit", Who::Here(&[StaffRole::Committee]))),
    drafts(post("/conventions/{id}/edit", Who::Here(&[StaffRole::Committee]))),
    drafts(post("/conventions/{id}/force", Who::Here(&[StaffRole::Committee]))),
    get("/conventions/{id}/end", Who::Here(&[StaffRole::Committee])),
    post("/conventions/{id}/end", Who::Here(&[StaffRole::Committee])),
    get("/f/{number}/roster", Who::Here(&[StaffRole::Committee])),
    post("/f/{number}/roster", Who::Here(&[StaffRole::Committee])),
    get("/rosters/{id}", Who::Anybody),
    get("/rosters/{id}/print", Who::Here(&[StaffRole::Committee])),
    get("/rosters/{id}/slots", Who::Here(&[StaffRole::Committee])),
    post("/rosters/{id}/slots", Who::Here(&[StaffRole::Committee])),
    post("/rosters/{id}/close", Who::Here(&[StaffRole::Committee])),
    post("/rosters/{id}/slots/{slot}/off", Who::Here(&[StaffRole::Committee])),
    // Who acts for no resident, or for one of another village, is told so.
    also(403, post("/rosters/{id}/slots/{slot}/take", Who::SignedIn)),
    also(403, post("/rosters/{id}/slots/{slot}/over", Who::SignedIn)),
    also(403, post("/rosters/{id}/slots/{slot}/offer", Who::SignedIn)),
    also(403, post("/rosters/{id}/slots/{slot}/leave", Who::SignedIn)),
    get("/api/v1/projects/{id}/milestones", Who::Anybody),
    get("/api/v1/facilities/{number}/upkeep", Who::Anybody),
    get("/api/v1/facilities/{number}/bookables", Who::Anybody),
    get("/projects/{id}/milestones", Who::Anybody),
    get("/f/{number}/upkeep", Who::Anybody),
    get("/bookables/{id}", Who::Anybody),
    get("/projects/{id}/roster", Who::Here(&[StaffRole::Committee])),
    post("/projects/{id}/roster", Who::Here(&[StaffRole::Committee])),
    get("/f/{number}/inspection-plan", Who::Here(&[StaffRole::Committee])),
    post("/f/{number}/inspection-plan", Who::Here(&[StaffRole::Committee])),
    get("/f/{number}/work-order", Who::Here(&[StaffRole::Committee])),
    post("/f/{number}/work-order", Who::Here(&[StaffRole::Committee])),
    get("/f/{number}/money", Who::Here(&[StaffRole::Committee])),
    post("/f/{number}/money", Who::Here(&[StaffRole::Committee])),
    get("/f/{number}/bookable", Who::Here(&[StaffRole::Committee])),
    post("/f/{number}/bookable", Who::Here(&[StaffRole::Committee])),
    get("/bookables/{id}/edit", Who::Here(&[StaffRole::Committee])),
    post("/bookables/{id}/edit", Who::Here(&[StaffRole::Committee])),
    get("/bookables/{id}/keep", Who::Here(&[StaffRole::Committee])),
    post("/bookables/{id}/keep", Who::Here(&[StaffRole::Committee])),
    get("/rosters/{id}/worked", Who::SignedIn),
    post("/rosters/{id}/worked", Who::SignedIn),
    get("/milestones/{id}", Who::Here(&[StaffRole::Facilitator, StaffRole::Committee])),
    get("/works/{id}", Who::Here(&[StaffRole::Facilitator, StaffRole::Committee])),
    get("/works/{id}/voice", Who::Here(&[StaffRole::Facilitator, StaffRole::Committee])),
    post("/projects/{id}/milestones", Who::Here(&[StaffRole::Facilitator, StaffRole::Committee])),
    post("/milestones/{id}/move", Who::Here(&[StaffRole::Facilitator, StaffRole::Committee])),
    post("/milestones/{id}/drop", Who::Here(&[StaffRole::Facilitator, StaffRole::Committee])),
    post("/works/{id}/transcript", Who::Here(&[StaffRole::Facilitator, StaffRole::Committee])),
    get("/milestones/{id}/check", Who::Here(&[StaffRole::Supervision, StaffRole::Township, StaffRole::County])),
    post("/milestones/{id}/check", Who::Here(&[StaffRole::Supervision, StaffRole::Township, StaffRole::County])),
    get("/inspection-plans/{id}", Who::Here(&[StaffRole::Committee])),
    get("/work-orders/{id}", Who::Anybody),
    post("/inspection-plans/{id}/done", Who::Here(&[StaffRole::Committee])),
    post("/inspection-plans/{id}/end", Who::Here(&[StaffRole::Committee])),
    post("/work-orders/{id}/done", Who::Here(&[StaffRole::Committee])),
    post("/work-orders/{id}/cancel", Who::Here(&[StaffRole::Committee])),
    also(403, post("/bookables/{id}/book", Who::SignedIn)),
    also(403, post("/bookables/{id}/leave", Who::SignedIn)),
    get("/f/{number}/report", Who::Anybody),
    post("/f/{number}/report", Who::Anybody),
    get("/reports/{code}", Who::Anybody),
    private(get("/faults/{id}", Who::Here(&[StaffRole::Committee]))),
    private(get("/faults/{id}/photo", Who::Here(&[StaffRole::Committee]))),
    private(get("/faults/{id}/voice", Who::Here(&[StaffRole::Committee]))),
    private(post("/faults/{id}/transcript", Who::Here(&[StaffRole::Committee]))),
    private(post("/faults/{id}/answer", Who::Here(&[StaffRole::Committee]))),
    private(post("/faults/{id}/mend", Who::Here(&[StaffRole::Committee]))),
    private(post("/faults/{id}/dismiss", Who::Here(&[StaffRole::Committee]))),
    // Surveys and what is put right
    get("/m/{number}/poll", Who::Here(&[StaffRole::Committee])),
    post("/m/{number}/poll", Who::Here(&[StaffRole::Committee])),
    get("/polls/{id}", Who::Anybody),
    get("/polls/{id}/sheet", Who::Anybody),
    get("/polls/{id}/ballots.pb", Who::Anybody),
    get("/polls/{id}/result.json", Who::Anybody),
    get("/polls/{id}/recount", Who::Anybody),
    get("/polls/{id}/ballot", Who::Neighbour),
    post("/polls/{id}/ballot", Who::Neighbour),
    post("/polls/{id}/withdraw", Who::Neighbour),
    post("/polls/{id}/object", Who::Neighbour),
    get("/polls/{id}/check", Who::Here(&[StaffRole::Supervision, StaffRole::Township])),
    post("/polls/{id}/witness", Who::Here(&[StaffRole::Supervision, StaffRole::Township])),
    post("/polls/{id}/check", Who::Here(&[StaffRole::Supervision, StaffRole::Township])),
    get("/polls/{id}/keep", Who::Here(&[StaffRole::Committee])),
    get("/polls/{id}/photos", Who::Here(&[StaffRole::Committee])),
    post("/polls/{id}/photos", Who::Here(&[StaffRole::Committee])),
    post("/polls/{id}/photos/settle", Who::Here(&[StaffRole::Committee])),
    post("/polls/{id}/photos/confirm", Who::Here(&[StaffRole::Committee])),
    post("/polls/{id}/paper", Who::Here(&[StaffRole::Committee])),
    post("/polls/{id}/sheets", Who::Here(&[StaffRole::Committee])),
    post("/polls/{id}/close", Who::Here(&[StaffRole::Committee])),
    post("/polls/{id}/lot", Who::Here(&[StaffRole::Committee])),
    get("/m/{number}/panel", Who::Here(&[StaffRole::Committee])),
    post("/m/{number}/panel", Who::Here(&[StaffRole::Committee])),
    get("/panels/{id}", Who::Anybody),
    get("/panels/{id}/book.json", Who::Anybody),
    get("/panels/{id}/categories.csv", Who::Anybody),
    get("/panels/{id}/respondents.csv", Who::Anybody),
    get("/panels/{id}/recount", Who::Anybody),
    get("/panels/{id}/print", Who::Anybody),
    post("/panels/{id}/join", Who::Neighbour),
    post("/panels/{id}/leave", Who::Neighbour),
    get("/panels/{id}/keep", Who::Here(&[StaffRole::Committee])),
    post("/panels/{id}/volunteer", Who::Here(&[StaffRole::Committee])),
    post("/panels/{id}/put-off", Who::Here(&[StaffRole::Committee])),
    post("/panels/{id}/lists", Who::Here(&[StaffRole::Committee])),
    post("/panels/{id}/draw", Who::Here(&[StaffRole::Committee])),
    post("/panels/{id}/gone", Who::Here(&[StaffRole::Committee])),
    get("/m/{number}/conversation", Who::Here(&[StaffRole::Committee])),
    post("/m/{number}/conversation", Who::Here(&[StaffRole::Committee])),
    get("/conversations/{id}", Who::Anybody),
    get("/conversations/{id}/result.json", Who::Anybody),
    get("/conversations/{id}/map.svg", Who::Anybody),
    get("/conversations/{id}/answer", Who::Neighbour),
    post("/conversations/{id}/answer", Who::Neighbour),
    post("/conversations/{id}/statement", Who::Neighbour),
    get("/conversations/{id}/keep", Who::Here(&[StaffRole::Committee])),
    post("/conversations/{id}/look", Who::Here(&[StaffRole::Committee])),
    get("/m/{number}/survey", Who::Here(&[StaffRole::Committee])),
    post("/m/{number}/survey", Who::Here(&[StaffRole::Committee])),
    get("/brands", Who::Anybody),
    get("/surveys/new", Who::Anywhere(HOST_SURVEYS)),
    post("/surveys/new", Who::Anywhere(HOST_SURVEYS)),
    post("/surveys/{id}/questions", Who::Here(&[StaffRole::Committee])),
    post("/surveys/{id}/open", Who::Here(&[StaffRole::Committee])),
    post("/surveys/{id}/draw", Who::Here(&[StaffRole::Committee])),
    get("/surveys/{id}/paper", Who::Here(&[StaffRole::Committee])),
    get("/surveys/{id}/collectors", Who::Here(&OFFICES)),
    post("/surveys/{id}/collectors", Who::Here(&OFFICES)),
    get("/surveys/{id}/visit", Who::Here(&[StaffRole::Committee])),
    post("/surveys/{id}/visit", Who::Here(&[StaffRole::Committee])),
    get("/surveys/{id}/words", Who::Here(&[StaffRole::Committee, StaffRole::Supervision])),
    post("/surveys/{id}/words", Who::Here(&[StaffRole::Committee, StaffRole::Supervision])),
    get("/surveys/{id}/entry", Who::Anywhere(&[StaffRole::Committee])),
    post("/surveys/{id}/entry", Who::Anywhere(&[StaffRole::Committee])),
    get("/surveys/{id}/score", Who::Root(&[StaffRole::County])),
    post("/surveys/{id}/score", Who::Root(&[StaffRole::County])),
    post("/surveys/{id}/post", Who::Root(&[StaffRole::County])),
    post("/surveys/{id}/confirm", Who::Root(&[StaffRole::County])),
    post("/surveys/{id}/reply", Who::Here(&[StaffRole::Township])),
    get("/surveys/{id}/object", Who::Anybody),
    post("/surveys/{id}/object", Who::Anybody),
    get("/surveys/{id}/object-for", Who::Root(HOST_SURVEYS)),
    post("/surveys/{id}/object-for", Who::Root(HOST_SURVEYS)),
    get("/surveys/{id}/answers", Who::Anybody),
    get("/surveys/{id}", Who::Anybody),
    get("/surveys/{id}/sheet", Who::Anybody),
    get("/surveys/{id}/answer", Who::Neighbour),
    post("/surveys/{id}/answer", Who::Neighbour),
    post("/surveys/{id}/dispute", Who::Neighbour),
    post("/surveys/{id}/retype", Who::Here(&[StaffRole::Committee])),
    get("/surveys/{id}/keep", Who::Here(&[StaffRole::Committee])),
    get("/surveys/{id}/photos", Who::Here(&[StaffRole::Committee])),
    post("/surveys/{id}/photos", Who::Here(&[StaffRole::Committee])),
    post("/surveys/{id}/photos/settle", Who::Here(&[StaffRole::Committee])),
    post("/surveys/{id}/photos/confirm", Who::Here(&[StaffRole::Committee])),
    post("/surveys/{id}/paper", Who::Here(&[StaffRole::Committee])),
    post("/surveys/{id}/hand-out", Who::Here(&[StaffRole::Committee])),
    post("/surveys/{id}/close", Who::Here(&[StaffRole::Committee])),
    get("/m/{number}/rectify", Who::Here(&[StaffRole::Committee])),
    post("/m/{number}/rectify", Who::Here(&[StaffRole::Committee])),
    get("/rectifications/{id}", Who::Anybody),
    post("/rectifications/{id}/done", Who::Here(&[StaffRole::Committee])),
    post("/rectifications/{id}/recheck", Who::Here(&[StaffRole::Supervision, StaffRole::Township])),
    // What is shared
    get("/m/{number}/benefit", Who::Here(&[StaffRole::Committee])),
    post("/m/{number}/benefit", Who::Here(&[StaffRole::Committee])),
    get("/m/{number}/case", Who::Here(&[StaffRole::Committee])),
    post("/m/{number}/case", Who::Here(&[StaffRole::Committee])),
    post("/m/{number}/case/publish", Who::Here(&[StaffRole::Committee])),
    get("/m/{number}/honour", Who::Here(&[StaffRole::Committee])),
    post("/m/{number}/honour", Who::Here(&[StaffRole::Committee])),
    post("/m/{number}/honour/{id}/agreed", Who::Here(&[StaffRole::Committee])),
    post("/m/{number}/honour/{id}/remove", Who::Here(&[StaffRole::Committee])),
    get("/p/{code}/honours", Who::Anybody),
    get("/mine/honours", Who::SignedIn),
    also(404, post("/mine/honours/allow", Who::SignedIn)),
    also(404, post("/mine/honours/{id}/agree", Who::SignedIn)),
    also(404, post("/mine/honours/{id}/remove", Who::SignedIn)),
    get("/p/{code}/results", Who::Anybody),
    get("/cases", Who::Anybody),
    get("/cases/{id}", Who::Anybody),
    // Promises. The scene's is that of a point, on which a facilitator reports too.
    get("/promises", Who::Anybody),
    get("/promises/{id}", Who::Anybody),
    get("/promises/{id}/photo", Who::Anybody),
    get("/api/v1/promises", Who::Anybody),
    get("/api/v1/promises/{id}", Who::Anybody),
    get("/promises/{id}/done", Who::Here(&[StaffRole::Facilitator, StaffRole::Committee])),
    post("/promises/{id}/done", Who::Here(&[StaffRole::Facilitator, StaffRole::Committee])),
    post("/promises/{id}/later", Who::Here(&[StaffRole::Facilitator, StaffRole::Committee])),
    post("/promises/{id}/give-up", Who::Here(&[StaffRole::Facilitator, StaffRole::Committee])),
    post("/promises/{id}/remind", Who::Neighbour),
    post("/promises/{id}/verdict", Who::SignedIn),
    get("/promises/{id}/doubt", Who::SignedIn),
    also(409, post("/promises/{id}/doubt", Who::SignedIn)),
    post("/promises/{id}/check", Who::Here(&[StaffRole::Supervision, StaffRole::Township, StaffRole::County])),
    get("/doubts/{code}", Who::Anybody),
    post("/doubts/{code}/lift", Who::Anybody),
    post("/s/{code}/promises/{id}", Who::Anybody),
    post("/s/{code}/mended", Who::Anybody),
    post("/s/{code}/ask-me", Who::Anybody),
    get("/follow-ups", Who::Anywhere(&[StaffRole::Committee])),
    post("/follow-ups", Who::Anywhere(&[StaffRole::Committee])),
    // Topics and talks
    get("/m/{number}/prepare", Who::Here(&[StaffRole::Committee])),
    post("/m/{number}/topic", Who::Here(&[StaffRole::Committee])),
    get("/m/{number}/end", Who::Here(&[StaffRole::Committee])),
    post("/m/{number}/end", Who::Here(&[StaffRole::Committee])),
    post("/m/{number}/option", Who::Here(&[StaffRole::Committee])),
    post("/m/{number}/option/{id}/withdraw", Who::Here(&[StaffRole::Committee])),
    post("/m/{number}/step", Who::Here(&[StaffRole::Committee])),
    get("/m/{number}/body", Who::Anybody),
    post("/m/{number}/body", Who::Here(&[StaffRole::Committee])),
    get("/p/{code}/authorisations", Who::Anybody),
    post("/p/{code}/authorisations", Who::Here(&[StaffRole::Committee])),
    post("/authorisations/{id}/withdraw", Who::Here(&[StaffRole::Committee])),
    get("/talks/new", Who::AtHome(&[StaffRole::Facilitator, StaffRole::Committee])),
    post("/talks/new", Who::AtHome(&[StaffRole::Facilitator, StaffRole::Committee])),
    get("/talks/call", Who::AtHome(&[StaffRole::Facilitator, StaffRole::Committee])),
    post("/talks/call", Who::AtHome(&[StaffRole::Facilitator, StaffRole::Committee])),
    get("/talks/{id}", Who::Anybody),
    get("/talks/{id}/call", Who::Here(&[StaffRole::Facilitator, StaffRole::Committee])),
    post("/talks/{id}/call", Who::Here(&[StaffRole::Facilitator, StaffRole::Committee])),
    get("/talks/{id}/off", Who::Here(&[StaffRole::Facilitator, StaffRole::Committee])),
    post("/talks/{id}/off", Who::Here(&[StaffRole::Facilitator, StaffRole::Committee])),
    get("/talks/{id}/note", Who::Here(&[StaffRole::Facilitator, StaffRole::Committee])),
    get("/talks/{id}/end", Who::Here(&[StaffRole::Facilitator, StaffRole::Committee])),
    post("/talks/{id}/end", Who::Here(&[StaffRole::Facilitator, StaffRole::Committee])),
    get("/talks/{id}/point/{point}", Who::Here(&[StaffRole::Facilitator, StaffRole::Committee])),
    post("/talks/{id}/point/{point}/correct", Who::Here(&[StaffRole::Facilitator, StaffRole::Committee])),
    post("/talks/{id}/point/{point}/strike", Who::Here(&[StaffRole::Facilitator, StaffRole::Committee])),
    post("/talks/{id}/point/{point}/pass", Who::Here(&[StaffRole::Facilitator, StaffRole::Committee])),
    get("/talks/{id}/point/{point}/voice", Who::Here(&[StaffRole::Facilitator, StaffRole::Committee])),
    get("/talks/{id}/point/{point}/photo", Who::Here(&[StaffRole::Facilitator, StaffRole::Committee])),
    get("/talks/{id}/notice", Who::Anybody),
    get("/talks/{id}/doors", Who::Anybody),
    get("/talks/{id}/loud", Who::Anybody),
    get("/talks/{id}/wall", Who::Anybody),
    get("/talks/{id}/point/{point}/slip", Who::Anybody),
    post("/talks/{id}/point", Who::Here(&[StaffRole::Facilitator, StaffRole::Committee])),
    post("/talks/{id}/point/{point}", Who::Here(&[StaffRole::Facilitator, StaffRole::Committee])),
    // Meetings
    get("/meetings", Who::Anybody),
    get("/meetings/new", Who::Here(&[StaffRole::Committee])),
    post("/meetings/new", Who::Here(&[StaffRole::Committee])),
    get("/meetings/{id}", Who::Anybody),
    drafts(get("/meetings/{id}/call", Who::Here(&[StaffRole::Committee]))),
    drafts(post("/meetings/{id}/call", Who::Here(&[StaffRole::Committee]))),
    drafts(get("/meetings/{id}/agenda", Who::Here(&[StaffRole::Committee]))),
    drafts(post("/meetings/{id}/agenda", Who::Here(&[StaffRole::Committee]))),
    get("/meetings/{id}/freeze", Who::Here(&[StaffRole::Committee])),
    post("/meetings/{id}/freeze", Who::Here(&[StaffRole::Committee])),
    drafts(get("/meetings/{id}/off", Who::Here(&[StaffRole::Committee]))),
    drafts(post("/meetings/{id}/off", Who::Here(&[StaffRole::Committee]))),
    post("/meetings/{id}/reconvene", Who::Here(&[StaffRole::Committee])),
    get("/meetings/{id}/notice", Who::Anybody),
    get("/kit/", Who::Anybody),
    get("/kit/worker.js", Who::Anybody),
    get("/kit/manifest.json", Who::Anybody),
    get("/kit/{meeting}", Who::Anybody),
    get("/meetings/{id}/sign-in", Who::Here(&[StaffRole::Committee, StaffRole::Facilitator])),
    get("/meetings/{id}/photos", Who::Here(&[StaffRole::Committee, StaffRole::Facilitator])),
    post("/meetings/{id}/photos", Who::Here(&[StaffRole::Committee, StaffRole::Facilitator])),
    post("/meetings/{id}/photos/settle", Who::Here(&[StaffRole::Committee, StaffRole::Facilitator])),
    post("/meetings/{id}/photos/confirm", Who::Here(&[StaffRole::Committee, StaffRole::Facilitator])),
    get("/meetings/{id}/motion/{motion}/ballot", Who::Here(&[StaffRole::Committee, StaffRole::Facilitator])),
    get("/meetings/{id}/motion/{motion}/photos", Who::Here(&[StaffRole::Committee, StaffRole::Facilitator])),
    post("/meetings/{id}/motion/{motion}/photos", Who::Here(&[StaffRole::Committee, StaffRole::Facilitator])),
    post("/meetings/{id}/motion/{motion}/photos/settle", Who::Here(&[StaffRole::Committee, StaffRole::Facilitator])),
    post("/meetings/{id}/motion/{motion}/photos/confirm", Who::Here(&[StaffRole::Committee, StaffRole::Facilitator])),
    get("/meetings/{id}/tally", Who::Here(&[StaffRole::Committee, StaffRole::Facilitator])),
    get("/meetings/{id}/minutes", Who::Here(&[StaffRole::Committee, StaffRole::Facilitator])),
    // Needs
    get("/need", Who::Anybody),
    post("/need", Who::Anybody),
    get("/need/help", Who::Anywhere(&[StaffRole::Facilitator, StaffRole::Committee])),
    post("/need/help", Who::Anywhere(&[StaffRole::Facilitator, StaffRole::Committee])),
    post("/needs/alike", Who::Anybody),
    get("/needs", Who::Anywhere(&[StaffRole::Facilitator, StaffRole::Committee, StaffRole::Supervision])),
    get("/needs/answers", Who::Anywhere(&[StaffRole::Facilitator, StaffRole::Committee, StaffRole::Supervision])),
    get("/needs/answers/print", Who::Anywhere(&[StaffRole::Facilitator, StaffRole::Committee, StaffRole::Supervision])),
    // Above a village, these posts have no place for the page.
    also(404, get("/needs/spot", Who::Anywhere(&[StaffRole::Committee]))),
    also(404, post("/needs/spot", Who::Anywhere(&[StaffRole::Committee]))),
    also(404, get("/needs/private", Who::Anywhere(&[StaffRole::Supervision]))),
    also(404, post("/needs/private", Who::Anywhere(&[StaffRole::Supervision]))),
    private(post("/needs/{id}/back", Who::Here(&[StaffRole::Supervision]))),
    private(post("/needs/{id}/pass-on", Who::Here(&[StaffRole::Committee]))),
    get("/needs/sort", Who::Anywhere(&[StaffRole::Committee])),
    post("/needs/sort", Who::Anywhere(&[StaffRole::Committee])),
    post("/needs/answers", Who::Anywhere(&[StaffRole::Committee])),
    private(get("/needs/{id}", Who::Here(&[StaffRole::Facilitator, StaffRole::Committee, StaffRole::Supervision]))),
    private(get(
        "/needs/{id}/voice",
        Who::Here(&[StaffRole::Facilitator, StaffRole::Committee, StaffRole::Supervision]),
    )),
    private(get(
        "/needs/{id}/photo",
        Who::Here(&[StaffRole::Facilitator, StaffRole::Committee, StaffRole::Supervision]),
    )),
    private(post("/needs/{id}/transcript", Who::Here(&[StaffRole::Committee]))),
    private(get("/needs/{id}/publish", Who::Here(&[StaffRole::Committee]))),
    private(post("/needs/{id}/publish", Who::Here(&[StaffRole::Committee]))),
    get("/m/{number}/photo/{n}", Who::Anybody),
    get("/m/{number}/pictures", Who::Here(&[StaffRole::Committee])),
    post("/m/{number}/pictures", Who::Here(&[StaffRole::Committee])),
    private(post("/needs/{id}/sort", Who::Here(&[StaffRole::Committee]))),
    private(post("/needs/{id}/merge", Who::Here(&[StaffRole::Committee]))),
    private(post("/needs/{id}/answer", Who::Here(&[StaffRole::Committee]))),
    private(post("/needs/{id}/arrived", Who::Here(&[StaffRole::Committee]))),
    private(post(
        "/needs/{id}/pass",
        Who::Here(&[StaffRole::Facilitator, StaffRole::Committee, StaffRole::Supervision]),
    )),
    private(post("/needs/{id}/hand-over", Who::Here(&[StaffRole::Committee]))),
    private(get("/needs/{id}/note", Who::Only(&[StaffRole::Committee]))),
    get("/complaints", Who::Anywhere(&[StaffRole::Township, StaffRole::County])),
    post("/complaints/{id}/take", Who::Anywhere(&[StaffRole::Township, StaffRole::County])),
    private(get("/complaints/{id}", Who::Only(&[StaffRole::Township]))),
    private(get("/complaints/{id}/voice", Who::Only(&[StaffRole::Township]))),
    private(get("/complaints/{id}/photo", Who::Only(&[StaffRole::Township]))),
    private(get("/complaints/{id}/note", Who::Only(&[StaffRole::Township]))),
    private(post("/complaints/{id}/hand-over", Who::Above(&[StaffRole::Township, StaffRole::County]))),
    private(post("/complaints/{id}/answer", Who::Above(&[StaffRole::Township, StaffRole::County]))),
    private(post("/complaints/{id}/arrived", Who::Above(&[StaffRole::Township, StaffRole::County]))),
    private(post("/complaints/{id}/pass", Who::Above(&[StaffRole::Township, StaffRole::County]))),
    get("/look-up", Who::Anybody),
    post("/look-up", Who::Anybody),
    get("/s/{code}", Who::Anybody),
    get("/s/{code}/photo", Who::Anybody),
    get("/s/{code}/slip", Who::Anybody),
    post("/s/{code}/pass", Who::Anybody),
    post("/s/{code}/danger", Who::Anybody),
    post("/s/{code}/back", Who::Anybody),
    post("/s/{code}/private", Who::Anybody),
    post("/s/{code}/same", Who::Anybody),
    post("/s/{code}/unpublish", Who::Anybody),
    post("/s/{code}/withdraw", Who::Anybody),
    // The room of a meeting: names are for who keeps it
    get("/meetings/{id}/roll", Who::Here(&[StaffRole::Facilitator, StaffRole::Committee])),
    post("/meetings/{id}/open", Who::Here(&[StaffRole::Facilitator, StaffRole::Committee])),
    post("/meetings/{id}/kit", Who::Here(&[StaffRole::Facilitator, StaffRole::Committee])),
    post("/talks/kit", Who::Anywhere(&[StaffRole::Facilitator, StaffRole::Committee])),
    // Without its pass a letterbox does not exist.
    also(404, post("/kit/{kit}/jottings", Who::Anybody)),
    also(404, post("/kit/{kit}/files/{sha256}", Who::Anybody)),
    get("/meetings/{id}/join", Who::Here(&[StaffRole::Facilitator, StaffRole::Committee])),
    post("/meetings/{id}/join", Who::Here(&[StaffRole::Facilitator, StaffRole::Committee])),
    post("/meetings/{id}/lost", Who::Here(&[StaffRole::Facilitator, StaffRole::Committee])),
    post("/meetings/{id}/lifebelt", Who::Here(&[StaffRole::Facilitator, StaffRole::Committee])),
    post("/meetings/{id}/attend", Who::Here(&[StaffRole::Facilitator, StaffRole::Committee])),
    post("/meetings/{id}/attendance/{attendance}", Who::Here(&[StaffRole::Facilitator, StaffRole::Committee])),
    get("/meetings/{id}/motions", Who::Here(&[StaffRole::Facilitator, StaffRole::Committee])),
    post("/meetings/{id}/motions", Who::Here(&[StaffRole::Facilitator, StaffRole::Committee])),
    post("/meetings/{id}/motion/{motion}/recuse", Who::Here(&[StaffRole::Facilitator, StaffRole::Committee])),
    post("/meetings/{id}/motion/{motion}/count", Who::Here(&[StaffRole::Facilitator, StaffRole::Committee])),
    post("/meetings/{id}/motion/{motion}/withdraw", Who::Here(&[StaffRole::Facilitator, StaffRole::Committee])),
    post("/meetings/{id}/motion/{motion}/amend", Who::Here(&[StaffRole::Facilitator, StaffRole::Committee])),
    get("/meetings/{id}/signed-page", Who::Here(&[StaffRole::Facilitator, StaffRole::Committee])),
    post("/meetings/{id}/signed-page", Who::Here(&[StaffRole::Facilitator, StaffRole::Committee])),
    get("/meetings/{id}/notes", Who::Here(&[StaffRole::Facilitator, StaffRole::Committee])),
    post("/meetings/{id}/point", Who::Here(&[StaffRole::Facilitator, StaffRole::Committee])),
    post("/meetings/{id}/point/{point}", Who::Here(&[StaffRole::Facilitator, StaffRole::Committee])),
    get("/meetings/{id}/point/{point}/voice", Who::Here(&[StaffRole::Facilitator, StaffRole::Committee])),
    get("/meetings/{id}/point/{point}/photo", Who::Here(&[StaffRole::Facilitator, StaffRole::Committee])),
    post("/meetings/{id}/observer", Who::Here(&[StaffRole::Facilitator, StaffRole::Committee])),
    post("/meetings/{id}/dissenter", Who::Here(&[StaffRole::Facilitator, StaffRole::Committee])),
    post("/meetings/{id}/signed-paper", Who::Here(&[StaffRole::Facilitator, StaffRole::Committee])),
    get("/meetings/{id}/annex/{annex}", Who::Here(&[StaffRole::Facilitator, StaffRole::Committee])),
    post("/meetings/{id}/annex/{annex}/strike", Who::Here(&[StaffRole::Facilitator, StaffRole::Committee])),
    post("/meetings/{id}/close", Who::Here(&[StaffRole::Facilitator, StaffRole::Committee])),
    // The record and the rules
    get("/record", Who::Anybody),
    get("/record/leaves", Who::Anybody),
    get("/record/checkpoint", Who::Anybody),
    get("/record/proof", Who::Anybody),
    get("/record/export", Who::Anywhere(&[StaffRole::Supervision, StaffRole::County, StaffRole::Auditor])),
    get("/openings", Who::Anywhere(&[StaffRole::Supervision, StaffRole::County, StaffRole::Auditor])),
    get("/m/{number}/dossier", Who::Here(&[StaffRole::Supervision, StaffRole::County, StaffRole::Auditor])),
    post("/m/{number}/dossier", Who::Here(&[StaffRole::Supervision, StaffRole::County, StaffRole::Auditor])),
    get("/dossiers/{id}", Who::Here(&[StaffRole::Supervision, StaffRole::County, StaffRole::Auditor])),
    // Files of the cash book, and audit bundles
    post("/cashbooks/{id}/cash-seen", Who::Here(&[StaffRole::Supervision])),
    post("/cashbooks/{id}/cash-limit", Who::Here(&[StaffRole::Township, StaffRole::County])),
    post("/month-ends/{id}/review", Who::Here(&[StaffRole::Township, StaffRole::County])),
    post("/month-ends/{id}/tills/{till}/pair", Who::Here(&[StaffRole::Committee])),
    get("/cashbooks/{id}/distributions", Who::Anybody),
    post("/cashbooks/{id}/distributions", Who::Here(&[StaffRole::Committee])),
    get("/cashbooks/{id}/shares", Who::Here(READ_CASH)),
    get("/cashbooks/{id}/shares/import", Who::Here(&[StaffRole::Committee])),
    post("/cashbooks/{id}/shares/import", Who::Here(&[StaffRole::Committee])),
    get("/distributions/{id}", Who::Anybody),
    get("/distributions/{id}/keep", Who::Here(READ_CASH)),
    post("/distributions/{id}/keep", Who::Here(&[StaffRole::Committee])),
    post("/distributions/{id}/check", Who::Here(&[StaffRole::Supervision])),
    post("/distributions/{id}/review", Who::Here(&[StaffRole::Township])),
    post("/distributions/{id}/answer", Who::Here(&[StaffRole::Committee])),
    get("/distributions/{id}/paper", Who::Here(READ_CASH)),
    get("/distributions/{id}/lines", Who::Here(READ_CASH)),
    get("/distributions/{id}/signatures", Who::Here(&[StaffRole::Committee])),
    get("/distributions/{id}/photos", Who::Here(&[StaffRole::Committee])),
    post("/distributions/{id}/photos", Who::Here(&[StaffRole::Committee])),
    post("/distributions/{id}/photos/settle", Who::Here(&[StaffRole::Committee])),
    post("/distributions/{id}/photos/confirm", Who::Here(&[StaffRole::Committee])),
    get("/mine/shares", Who::SignedIn),
    get("/f/{number}/award", Who::Anybody),
    post("/f/{number}/award", Who::Here(&[StaffRole::Committee])),
    get("/upkeep-awards/{id}", Who::Anybody),
    post("/upkeep-awards/{id}/decide", Who::Here(&[StaffRole::Township, StaffRole::County])),
    post("/upkeep-awards/{id}/receive", Who::Here(&[StaffRole::Committee])),
    get("/cashbooks/{id}/files", Who::Here(READ_CASH)),
    get("/cashbooks/{id}/compare/{table}", Who::Here(READ_CASH)),
    post("/cashbooks/{id}/compare/{table}", Who::Here(READ_CASH)),
    get("/cashbooks/{id}/import", Who::Here(&[StaffRole::Committee])),
    post("/cashbooks/{id}/import", Who::Here(&[StaffRole::Committee])),
    get("/cashbooks/{id}/voucher-numbers", Who::Here(&[StaffRole::Township])),
    post("/cashbooks/{id}/voucher-numbers", Who::Here(&[StaffRole::Township])),
    get("/cash-reports", Who::Here(READ_CASH)),
    get("/audit-bundles", Who::Here(&[StaffRole::Supervision, StaffRole::County, StaffRole::Auditor])),
    post("/audit-bundles", Who::Root(&[StaffRole::Supervision, StaffRole::County, StaffRole::Auditor])),
    get("/audit-bundles/{id}", Who::Here(&[StaffRole::Supervision, StaffRole::County, StaffRole::Auditor])),
    get("/sample", Who::Anybody),
    // The operator
    get("/operator", Who::Anywhere(&[StaffRole::County])),
    post("/operator/mended", Who::Anywhere(&[StaffRole::County])),
    also(404, post("/operator/again", Who::Anywhere(&[StaffRole::County]))),
    get("/retirements", Who::Anybody),
    get("/privacy", Who::Anybody),
    post("/operator/name", Who::Anywhere(&[StaffRole::County])),
    get("/operator/retirements", Who::Anywhere(&[StaffRole::County])),
    post("/operator/retirements", Who::Anywhere(&[StaffRole::County])),
    post("/operator/retirements/call-off", Who::Anywhere(&[StaffRole::County])),
    get("/danger", Who::Anybody),
    post("/danger", Who::Anybody),
    get(
        "/dangers",
        Who::Anywhere(&[
            StaffRole::Facilitator,
            StaffRole::Committee,
            StaffRole::Supervision,
            StaffRole::Township,
            StaffRole::County,
            StaffRole::Auditor,
        ]),
    ),
    get(
        "/heard",
        Who::Anywhere(&[
            StaffRole::Facilitator,
            StaffRole::Committee,
            StaffRole::Supervision,
            StaffRole::Township,
            StaffRole::County,
            StaffRole::Auditor,
        ]),
    ),
    get("/duty-phones", Who::Anywhere(&[StaffRole::Committee, StaffRole::Township, StaffRole::County])),
    post("/duty-phones", Who::Anywhere(&[StaffRole::Committee, StaffRole::Township, StaffRole::County])),
    private(post("/referrals/{id}/danger", Who::Here(&[StaffRole::Committee, StaffRole::Township, StaffRole::County]))),
    get("/ideas", Who::Anybody),
    private(get("/needs/{id}/option", Who::Here(&[StaffRole::Committee]))),
    private(post("/needs/{id}/option", Who::Here(&[StaffRole::Committee]))),
    get("/remits", Who::Anybody),
    post("/remits", Who::Root(&[StaffRole::County])),
    private(post(
        "/referrals/{id}/progress",
        Who::Here(&[StaffRole::Committee, StaffRole::Township, StaffRole::County]),
    )),
    private(get("/referrals/{id}", Who::Here(&[StaffRole::Committee, StaffRole::Township, StaffRole::County]))),
    private(get("/referrals/{id}/photo", Who::Here(&[StaffRole::Committee, StaffRole::Township, StaffRole::County]))),
    private(get("/referrals/{id}/voice", Who::Here(&[StaffRole::Committee, StaffRole::Township, StaffRole::County]))),
    private(post("/referrals/{id}/answer", Who::Here(&[StaffRole::Committee, StaffRole::Township, StaffRole::County]))),
    private(post(
        "/referrals/{id}/hand-on",
        Who::Here(&[StaffRole::Committee, StaffRole::Township, StaffRole::County]),
    )),
    get("/rules", Who::Anybody),
    get("/overlays/clocks", Who::Anywhere(&[StaffRole::County])),
    get("/overlays/levy", Who::Anywhere(&[StaffRole::County])),
    post("/overlays/clocks", Who::Anywhere(&[StaffRole::County])),
    post("/overlays/levy", Who::Anywhere(&[StaffRole::County])),
    get("/overlays/spending", Who::Anywhere(&[StaffRole::County])),
    post("/overlays/spending", Who::Anywhere(&[StaffRole::County])),
    get("/overlays/award", Who::Anywhere(&[StaffRole::County])),
    post("/overlays/award", Who::Anywhere(&[StaffRole::County])),
    get("/overlays/thresholds", Who::Anywhere(&[StaffRole::County])),
    post("/overlays/thresholds", Who::Anywhere(&[StaffRole::County])),
    get("/overlays/calendar", Who::Anywhere(&[StaffRole::County])),
    post("/overlays/calendar", Who::Root(&[StaffRole::County])),
    get("/rules/{pack}", Who::Anybody),
    also(404, post("/rules/{pack}", Who::Anywhere(&[StaffRole::County]))),
    also(404, post("/rules/{pack}/end", Who::Anywhere(&[StaffRole::County]))),
    // Signing in
    get("/sign-in", Who::Anybody),
    post("/sign-in", Who::Anybody),
    post("/sign-in/phone", Who::Anybody),
    post("/sign-in/code", Who::Anybody),
    post("/sign-in/register", Who::Anybody),
    post("/sign-in/card", Who::Anybody),
    post("/sign-in/staff", Who::Anybody),
    get("/sign-in/who", Who::SignedIn),
    post("/sign-in/who", Who::SignedIn),
    get("/staff-link/{token}", Who::Anybody),
    post("/staff-link/{token}", Who::Anybody),
    get("/password", Who::Staff),
    post("/password", Who::Staff),
    post("/sign-in/factor", Who::Anybody),
    get("/sign-in/provider", Who::Anybody),
    get("/sign-in/wechat", Who::Anybody),
    get("/in-browser", Who::Anybody),
    also(404, get("/MP_verify_{name}", Who::Anybody)),
    get("/sign-in/provider/back", Who::Anybody),
    get("/own-phone", Who::Staff),
    post("/own-phone", Who::Staff),
    get("/factors", Who::Staff),
    post("/factors/confirm", Who::Staff),
    get("/factors/app", Who::Staff),
    post("/factors/app", Who::Staff),
    post("/factors/passkey", Who::Staff),
    post("/factors/recovery", Who::Staff),
    post("/factors/remove", Who::Staff),
    get("/operator/factors", Who::Anywhere(&[StaffRole::County])),
    post("/operator/factors", Who::Anywhere(&[StaffRole::County])),
    get("/demo", Who::Anybody),
    also(404, post("/demo", Who::Anybody)),
    post("/demo/days", Who::Anybody),
    // Helping and mine
    get("/helper", Who::Anywhere(&[StaffRole::Facilitator, StaffRole::Committee])),
    private(get("/helper/{resident}", Who::Here(&[StaffRole::Facilitator, StaffRole::Committee]))),
    private(post("/helper/{resident}", Who::Here(&[StaffRole::Facilitator, StaffRole::Committee]))),
    post("/helper/leave", Who::SignedIn),
    get("/notifications", Who::Anywhere(&[StaffRole::Supervision, StaffRole::Township])),
    get("/notifications/print", Who::Anywhere(&[StaffRole::Supervision, StaffRole::Township])),
    post("/notifications", Who::Anywhere(&[StaffRole::Supervision, StaffRole::Township])),
    get("/lost-phone", Who::Anywhere(&[StaffRole::Township])),
    post("/lost-phone", Who::Anywhere(&[StaffRole::Township])),
    get("/mine", Who::SignedIn),
    get("/mine/data", Who::SignedIn),
    get("/mine/openings", Who::SignedIn),
    also(404, post("/mine/name", Who::SignedIn)),
    also(404, post("/mine/departure", Who::SignedIn)),
    get("/held-access", Who::Anywhere(&[StaffRole::Township, StaffRole::County])),
    also(404, post("/held-access", Who::Anywhere(&[StaffRole::Township, StaffRole::County]))),
    get("/departures", Who::Anywhere(&[StaffRole::Township, StaffRole::County])),
    post("/departures", Who::Anywhere(&[StaffRole::Township, StaffRole::County])),
    private(post("/roll/person/{resident}/scheduled", Who::Here(&[StaffRole::Committee]))),
    private(post("/roll/person/{resident}/stay", Who::Here(&[StaffRole::Committee]))),
    get("/mine/quiet", Who::SignedIn),
    get("/mine/wechat", Who::SignedIn),
    post("/mine/wechat", Who::SignedIn),
    get("/operator/services", Who::Anywhere(&[StaffRole::County])),
    post("/operator/services", Who::Anywhere(&[StaffRole::County])),
    get("/m/{number}/follow", Who::SignedIn),
    post("/m/{number}/follow", Who::SignedIn),
    get("/mine/relatives", Who::SignedIn),
    post("/mine/relatives", Who::SignedIn),
    post("/mine/quiet", Who::SignedIn),
    get("/mine/export", Who::SignedIn),
    also(404, post("/mine/consent", Who::SignedIn)),
    get("/mine/erase", Who::SignedIn),
    post("/mine/erase", Who::SignedIn),
    // The roll
    get("/roll", Who::Anywhere(&[StaffRole::Committee, StaffRole::Supervision])),
    also(404, post("/roll/household", Who::Anywhere(&[StaffRole::Committee]))),
    private(get("/roll/household/{household}", Who::Here(&[StaffRole::Committee, StaffRole::Supervision]))),
    private(post("/roll/household/{household}/label", Who::Here(&[StaffRole::Committee]))),
    private(post("/roll/household/{household}/end", Who::Here(&[StaffRole::Committee]))),
    private(post("/roll/household/{household}/person", Who::Here(&[StaffRole::Committee]))),
    private(get("/roll/person/{resident}", Who::Here(&[StaffRole::Committee, StaffRole::Supervision]))),
    private(post("/roll/person/{resident}/correct", Who::Here(&[StaffRole::Committee]))),
    private(post("/roll/person/{resident}/since", Who::Here(&[StaffRole::Committee]))),
    private(post("/roll/person/{resident}/leave", Who::Here(&[StaffRole::Committee]))),
    private(post("/roll/person/{resident}/move", Who::Here(&[StaffRole::Committee]))),
    private(post("/roll/person/{resident}/phone", Who::Here(&[StaffRole::Committee]))),
    private(post("/roll/person/{resident}/erase", Who::Here(&[StaffRole::Committee]))),
    private(post("/roll/person/{resident}/card", Who::Here(&[StaffRole::Committee]))),
    private(get("/roll/import", Who::Here(&[StaffRole::Committee]))),
    also(404, post("/roll/import", Who::Anywhere(&[StaffRole::Committee]))),
    also(404, post("/roll/import/take", Who::Anywhere(&[StaffRole::Committee]))),
    private(get("/roll/members", Who::Here(&[StaffRole::Committee, StaffRole::Supervision]))),
    also(404, post("/roll/members", Who::Anywhere(&[StaffRole::Committee]))),
    private(post("/roll/members/{membership}/end", Who::Here(&[StaffRole::Committee]))),
    private(get("/roll/waiting", Who::Here(&[StaffRole::Committee]))),
    also(404, post("/roll/waiting/account", Who::Anywhere(&[StaffRole::Committee]))),
    also(404, post("/roll/waiting/name", Who::Anywhere(&[StaffRole::Committee]))),
    // What follows a passed motion
    get("/resolutions", Who::Anybody),
    get("/r/{id}", Who::Anybody),
    get("/r/{id}/scan/{n}", Who::Here(&[StaffRole::Committee, StaffRole::Facilitator])),
    get("/meetings/{id}/resolve", Who::Here(&[StaffRole::Committee])),
    post("/meetings/{id}/resolve", Who::Here(&[StaffRole::Committee])),
    get("/m/{number}/resolve", Who::Here(&[StaffRole::Committee])),
    post("/m/{number}/resolve", Who::Here(&[StaffRole::Committee])),
    get("/r/{id}/certify", Who::Here(&[StaffRole::Committee, StaffRole::Facilitator])),
    post("/r/{id}/certify", Who::Here(&[StaffRole::Committee, StaffRole::Facilitator])),
    get("/r/{id}/post", Who::Here(&[StaffRole::Committee])),
    post("/r/{id}/post", Who::Here(&[StaffRole::Committee])),
    get("/postings", Who::Anybody),
    get("/postings/{id}", Who::Anybody),
    get("/postings/{id}/print", Who::Anybody),
    get("/postings/{id}/answers", Who::Anybody),
    get("/postings/{id}/correct", Who::Here(&[StaffRole::Committee])),
    post("/postings/{id}/correct", Who::Here(&[StaffRole::Committee])),
    get("/postings/{id}/object", Who::Anybody),
    post("/postings/{id}/object", Who::Anybody),
    get(
        "/postings/{id}/object-for",
        Who::Here(&[StaffRole::Supervision, StaffRole::Committee, StaffRole::Facilitator]),
    ),
    post(
        "/postings/{id}/object-for",
        Who::Here(&[StaffRole::Supervision, StaffRole::Committee, StaffRole::Facilitator]),
    ),
    get("/objections/{id}", Who::Here(&[StaffRole::Committee])),
    post("/objections/{id}", Who::Here(&[StaffRole::Committee])),
    get("/objections/{id}/voice", Who::Here(&[StaffRole::Committee])),
    post("/objections/{id}/transcript", Who::Here(&[StaffRole::Committee])),
    // Organisations, what they do, where they should be, practice bases
    get("/organisations", Who::Anybody),
    get("/organisations/new", Who::Anywhere(&OFFICES)),
    post("/organisations/new", Who::Anywhere(&OFFICES)),
    get("/organisations/{id}", Who::Anybody),
    get("/organisations/{id}/keep", Who::Here(&OFFICES)),
    post("/organisations/{id}/move", Who::Here(&OFFICES)),
    get("/organisations/{id}/activity", Who::Here(&OFFICES)),
    post("/organisations/{id}/activity", Who::Here(&OFFICES)),
    get("/activities/{id}", Who::Here(&OFFICES)),
    post("/activities/{id}/held", Who::Here(&OFFICES)),
    post("/activities/{id}/strike", Who::Here(&OFFICES)),
    get("/organisations/{id}/terms", Who::Here(&OFFICES)),
    post("/organisations/{id}/terms", Who::Here(&OFFICES)),
    private(get("/terms/{id}", Who::Here(&OFFICES))),
    private(post("/terms/{id}/link", Who::Here(&OFFICES))),
    private(get("/terms/{id}/factors", Who::Here(&OFFICES))),
    private(post("/terms/{id}/factors", Who::Here(&OFFICES))),
    private(post("/terms/{id}/until", Who::Here(&OFFICES))),
    private(post("/terms/{id}/hand-over", Who::Here(&OFFICES))),
    private(post("/terms/{id}/end", Who::Here(&OFFICES))),
    get("/work/organisation", Who::Organisation),
    get("/activities/{id}/details", Who::Anybody),
    get("/activities/{id}/files/{file}", Who::Here(&OFFICES)),
    get("/organisations/accounts", Who::Anywhere(&OFFICES)),
    post("/organisations/accounts", Who::Anywhere(&OFFICES)),
    get("/organisations/import", Who::Anywhere(&OFFICES)),
    post("/organisations/import", Who::Anywhere(&OFFICES)),
    post("/promises/{id}/hand-back", Who::Organisation),
    get("/programmes/{id}/matters", Who::Anybody),
    post("/programmes/{id}/matters", Who::Root(&[StaffRole::Township, StaffRole::County])),
    get("/programmes/{id}/tasks/import", Who::Root(&[StaffRole::Township, StaffRole::County])),
    post("/programmes/{id}/tasks/import", Who::Root(&[StaffRole::Township, StaffRole::County])),
    get("/overlays/coverage", Who::Anywhere(&[StaffRole::County])),
    post("/overlays/coverage", Who::Anywhere(&[StaffRole::County])),
    get("/cases/{id}/copy", Who::Anywhere(&[StaffRole::Committee])),
    get("/ideas/new", Who::AtHome(&[])),
    post("/ideas/new", Who::AtHome(&[])),
    get("/ideas/{id}", Who::Anybody),
    post("/ideas/{id}/support", Who::Neighbour),
    get("/ideas/{id}/review", Who::Here(&[StaffRole::Supervision, StaffRole::Township, StaffRole::County])),
    post("/ideas/{id}/review", Who::Here(&[StaffRole::Supervision, StaffRole::Township, StaffRole::County])),
    get("/ideas/{id}/signatures", Who::Here(&[StaffRole::Township, StaffRole::County])),
    post("/ideas/{id}/signatures", Who::Here(&[StaffRole::Township, StaffRole::County])),
    get("/ideas/{id}/option", Who::Here(&[StaffRole::Committee])),
    post("/ideas/{id}/option", Who::Here(&[StaffRole::Committee])),
    post("/s/{code}/appeal", Who::Anybody),
    get("/m/{number}/options", Who::Anybody),
    post("/m/{number}/options/note", Who::Organisation),
    get("/m/{number}/findings", Who::Anybody),
    get("/m/{number}/findings/{id}", Who::Here(&[StaffRole::Committee])),
    post("/m/{number}/findings/{id}", Who::Here(&[StaffRole::Committee])),
    get("/m/{number}/reach", Who::Anybody),
    get("/conversations/{id}/refusals", Who::Here(&[StaffRole::Supervision, StaffRole::Township, StaffRole::County])),
    post("/conversations/{id}/refusals", Who::Here(&[StaffRole::Supervision, StaffRole::Township, StaffRole::County])),
    get("/panels/{id}/advice", Who::Here(&[StaffRole::Facilitator])),
    post("/panels/{id}/advice", Who::Here(&[StaffRole::Facilitator])),
    post("/panels/{id}/advice/{point}", Who::Here(&[StaffRole::Facilitator])),
    get("/offers", Who::Anybody),
    get("/offers/new", Who::AtHome(&[])),
    post("/offers/new", Who::AtHome(&[])),
    get("/offers/own", Who::AtHome(&[])),
    post("/offers/own", Who::AtHome(&[])),
    get("/offers/want", Who::Anywhere(&[StaffRole::Committee])),
    post("/offers/want", Who::Anywhere(&[StaffRole::Committee])),
    get("/offers/{id}", Who::Anybody),
    post("/offers/{id}", Who::Here(&[StaffRole::Committee])),
    get("/annual-reports", Who::Anybody),
    get("/annual-reports/new", Who::Anywhere(&OFFICES)),
    post("/annual-reports/new", Who::Anywhere(&OFFICES)),
    get("/annual-reports/{id}", Who::Anybody),
    post("/annual-reports/{id}", Who::Root(&[StaffRole::County])),
    get("/annual-reports/{id}/{figure}", Who::Anybody),
    get("/mine/contact", Who::Organisation),
    post("/mine/contact", Who::Organisation),
    get("/contacts", Who::Anybody),
    get("/matrix/{kind}/{key}", Who::Anybody),
    post("/matrix/{kind}/{key}", Who::Here(&OFFICES)),
    get("/matrix/{kind}/{key}/print", Who::Anybody),
    get("/responsibilities/{id}", Who::Here(&OFFICES)),
    post("/responsibilities/{id}/hand-over", Who::Here(&OFFICES)),
    post("/responsibilities/{id}/end", Who::Here(&OFFICES)),
    get("/api/v1/matrix/{kind}/{key}", Who::Anybody),
    get("/api/v1/organisations/{id}/responsibilities", Who::Anybody),
    get("/coverage", Who::Anybody),
    get("/coverage/judge", Who::Anywhere(&OFFICES)),
    post("/coverage/judge", Who::Anywhere(&OFFICES)),
    get("/bases", Who::Anybody),
    get("/bases/new", Who::Anywhere(&OFFICES)),
    post("/bases/new", Who::Anywhere(&OFFICES)),
    get("/bases/{id}", Who::Anybody),
    get("/bases/{id}/keep", Who::Here(&OFFICES)),
    post("/bases/{id}/change", Who::Here(&OFFICES)),
    post("/bases/{id}/move", Who::Here(&OFFICES)),
    // Programmes: the sample is the county's own, which only a standing in the county itself reaches
    get("/programmes", Who::Anybody),
    get("/programmes/import", Who::Anywhere(&[StaffRole::Township, StaffRole::County])),
    post("/programmes/import", Who::Anywhere(&[StaffRole::Township, StaffRole::County])),
    get("/programmes/new", Who::Anywhere(&[StaffRole::Township, StaffRole::County])),
    post("/programmes/new", Who::Anywhere(&[StaffRole::Township, StaffRole::County])),
    get("/programmes/{id}", Who::Anybody),
    get("/programmes/{id}/keep", Who::Root(&[StaffRole::Township, StaffRole::County])),
    post("/programmes/{id}/join", Who::Root(&[StaffRole::Township, StaffRole::County])),
    post("/programmes/{id}/close", Who::Root(&[StaffRole::Township, StaffRole::County])),
    get("/programmes/{id}/task", Who::Root(&[StaffRole::Township, StaffRole::County])),
    post("/programmes/{id}/task", Who::Root(&[StaffRole::Township, StaffRole::County])),
    get("/tasks/{id}", Who::Root(&OFFICES)),
    post("/tasks/{id}/show", Who::Root(&OFFICES)),
    post("/tasks/{id}/drop", Who::Root(&[StaffRole::Township, StaffRole::County])),
    // The wording of public texts
    get("/mine/texts", Who::SignedIn),
    post("/mine/texts/answer", Who::SignedIn),
    post("/mine/texts/drop", Who::SignedIn),
    private(get("/clearances/{id}", Who::Here(&[StaffRole::Supervision, StaffRole::Township, StaffRole::County]))),
    private(post("/clearances/{id}", Who::Here(&[StaffRole::Supervision, StaffRole::Township, StaffRole::County]))),
    get("/removal", Who::Anybody),
    post("/removal", Who::Anybody),
    get("/removal/{code}", Who::Anybody),
    private(get("/removals/{id}", Who::Here(&[StaffRole::Township, StaffRole::County]))),
    private(post("/removals/{id}", Who::Here(&[StaffRole::Township, StaffRole::County]))),
    // Announcements and questions
    get("/announcements", Who::Anybody),
    get("/announcements/new", Who::Anywhere(&OFFICES)),
    post("/announcements/new", Who::Anywhere(&OFFICES)),
    get("/announcements/{id}", Who::Anybody),
    get("/announcements/{id}/print", Who::Anybody),
    get("/announcements/{id}/loud", Who::Anybody),
    get("/announcements/{id}/correct", Who::Here(&OFFICES)),
    post("/announcements/{id}/correct", Who::Here(&OFFICES)),
    get("/announcements/{id}/files", Who::Here(&FILE_KEEPERS)),
    post("/announcements/{id}/files", Who::Here(&FILE_KEEPERS)),
    get("/announcements/{id}/files/{file}", Who::Anybody),
    get("/announcements/{id}/end", Who::Here(&OFFICES)),
    post("/announcements/{id}/end", Who::Here(&OFFICES)),
    get("/announcements/{id}/ask", Who::Anybody),
    post("/announcements/{id}/ask", Who::Anybody),
    get("/announcements/{id}/ask-for", Who::Anywhere(&HANDS)),
    post("/announcements/{id}/ask-for", Who::Anywhere(&HANDS)),
    get("/questions/{id}", Who::Here(&OFFICES)),
    post("/questions/{id}", Who::Here(&OFFICES)),
    get("/questions/{id}/voice", Who::Here(&OFFICES)),
    post("/questions/{id}/transcript", Who::Here(&OFFICES)),
    post("/questions/{id}/told", Who::Here(&OFFICES)),
    get("/q/{code}", Who::Anybody),
    post("/q/{code}/withdraw", Who::Anybody),
    // The affairs of villages
    get("/disclosures", Who::Anybody),
    get("/disclosures/{id}/hang-out", Who::Here(&[StaffRole::Committee])),
    post("/disclosures/{id}/hang-out", Who::Here(&[StaffRole::Committee])),
    // Work lists
    get("/work", Who::Anywhere(&POSTS)),
    get("/work/digest", Who::Anywhere(&POSTS)),
    post("/work/digest", Who::Anywhere(&POSTS)),
    get("/work.csv", Who::Anywhere(&POSTS)),
    get("/taken-back", Who::Anywhere(&POSTS)),
    // Posts
    get("/places", Who::Anywhere(&[StaffRole::Committee, StaffRole::Township, StaffRole::County])),
    get("/places/hamlets", Who::Anywhere(&[StaffRole::Committee, StaffRole::Township, StaffRole::County])),
    post("/places/hamlets", Who::Anywhere(&[StaffRole::Committee, StaffRole::Township, StaffRole::County])),
    also(404, post("/places", Who::Anywhere(&[StaffRole::Committee, StaffRole::Township, StaffRole::County]))),
    get("/places/phone", Who::Anywhere(&[StaffRole::Committee, StaffRole::Township, StaffRole::County])),
    also(404, post("/places/phone", Who::Anywhere(&[StaffRole::Committee, StaffRole::Township, StaffRole::County]))),
    get("/places/import", Who::Root(&[StaffRole::County])),
    post("/places/import", Who::Root(&[StaffRole::County])),
    post("/places/import/take", Who::Root(&[StaffRole::County])),
    private(post("/places/{place}/name", Who::Here(&[StaffRole::Committee, StaffRole::Township, StaffRole::County]))),
    private(post("/places/{place}/end", Who::Here(&[StaffRole::Committee, StaffRole::Township, StaffRole::County]))),
    private(get("/places/{place}/end", Who::Here(&OFFICES))),
    get("/organisations/{id}/hand-over", Who::Here(&OFFICES)),
    post("/organisations/{id}/hand-over", Who::Here(&OFFICES)),
    get(
        "/hand-overs",
        Who::Anywhere(&[
            StaffRole::Facilitator,
            StaffRole::Committee,
            StaffRole::Supervision,
            StaffRole::Township,
            StaffRole::County,
            StaffRole::Auditor,
        ]),
    ),
    post("/hand-overs", Who::Anywhere(&OFFICES)),
    get("/standings", Who::Anywhere(&[StaffRole::Township, StaffRole::County])),
    get("/standings/import", Who::Anywhere(&[StaffRole::Township, StaffRole::County])),
    post("/standings/import", Who::Anywhere(&[StaffRole::Township, StaffRole::County])),
    also(404, post("/standings", Who::Anywhere(&[StaffRole::Township, StaffRole::County]))),
    also(404, post("/standings/scheduled", Who::Anywhere(&[StaffRole::Township, StaffRole::County]))),
    also(404, post("/standings/change", Who::Anywhere(&[StaffRole::Township, StaffRole::County]))),
    get("/standings/links", Who::Anywhere(&[StaffRole::Township, StaffRole::County])),
    also(404, post("/standings/links", Who::Anywhere(&[StaffRole::Township, StaffRole::County]))),
    private(post("/standings/{standing}/end", Who::Here(&[StaffRole::Township, StaffRole::County]))),
    private(get("/standings/account/{account}", Who::Here(&[StaffRole::Township, StaffRole::County]))),
    private(post("/standings/account/{account}/link", Who::Here(&[StaffRole::Township, StaffRole::County]))),
    private(post("/standings/account/{account}/name", Who::Here(&[StaffRole::Township, StaffRole::County]))),
    private(post("/standings/account/{account}/reset", Who::Here(&[StaffRole::Township, StaffRole::County]))),
    private(post("/standings/account/{account}/own-phone", Who::Here(&[StaffRole::Township, StaffRole::County]))),
    private(post("/standings/account/{account}/close", Who::Here(&[StaffRole::Township, StaffRole::County]))),
    // The last row: it ends the sessions of everybody who asks.
    post("/sign-out", Who::Anybody),
];

/// The paths of the pages that residents open, and whether one has to be signed in for it.
pub fn pages_of_residents() -> impl Iterator<Item = (&'static str, bool)> {
    TABLE.iter().filter(|row| row.method == "GET" && row.also != 404).filter_map(|row| match row.who {
        Who::Anybody => Some((row.path, false)),
        Who::SignedIn => Some((row.path, true)),
        Who::Organisation | Who::AtHome(_) => None,
        Who::Staff | Who::Neighbour | Who::Here(_) | Who::Root(_) | Who::Anywhere(_) | Who::Only(_) | Who::Above(_) => {
            None
        }
    })
}

/// A route with the address of its thing in the scene, and somebody who may go there.
pub struct Way {
    pub get: bool,
    pub route: &'static str,
    pub path: String,
    pub who: Visitor,
}

/// Every route, each with one of seven people, so that forms are found where somebody may send them.
pub fn ways(town: &Town, scene: &Scene) -> Vec<Way> {
    let home = town.household(town.hamlet, "南巷1号");
    let resident = town.resident(town.villager(town.hamlet, home, "柳南一"));
    let staff: Vec<(StaffRole, Visitor)> = HANDS
        .into_iter()
        .map(|post| {
            let place = match post {
                StaffRole::County => town.root,
                StaffRole::Township => town.township,
                _ => town.village,
            };
            (post, town.staff(post, place))
        })
        .collect();
    let anybody = town.visitor();
    let (_, office) = town.office("村卫生室", town.village);
    let of = |posts: &[StaffRole]| staff.iter().find(|(post, _)| posts.contains(post)).unwrap().1.clone();
    let mut ways = Vec::new();
    for row in TABLE {
        let who = match row.who {
            Who::Anybody => anybody.clone(),
            Who::SignedIn | Who::Neighbour => resident.clone(),
            Who::Staff | Who::AtHome(_) => of(&[StaffRole::Committee]),
            Who::Organisation => office.clone(),
            Who::Root(_) => of(&[StaffRole::County]),
            // Whoever did something does not confirm it: supervision confirms, and the committee does most else.
            Who::Here(posts) | Who::Anywhere(posts)
                if posts.contains(&StaffRole::Committee) && posts.first() != Some(&StaffRole::Supervision) =>
            {
                of(&[StaffRole::Committee])
            }
            Who::Here(posts) | Who::Anywhere(posts) | Who::Only(posts) | Who::Above(posts) => of(posts),
        };
        for draft in [false, true] {
            if (draft && row.drafts) || (!draft && !row.private) {
                let path = scene.path(row.path, draft).unwrap();
                ways.push(Way { get: row.method == "GET", route: row.path, path, who: who.clone() });
            }
        }
    }
    ways
}

/// The things that rows with parts in their path are about.
pub struct Scene {
    /// Each route's pattern, or its beginning, with the sample for it.
    county_half: Vec<(&'static str, String)>,
    style: String,
    pub number: String,
    /// A partner, and its ticket.
    partner: (String, String),
    staff_link: String,
    resident: String,
    pub topic_number: String,
    option: String,
    authorisation: String,
    pub talk: String,
    promise: String,
    promise_kept: String,
    doubt: String,
    point: String,
    /// A talk that is still to come, and its point.
    called: (String, String),
    doorstep: String,
    pub room: String,
    attendance: String,
    /// A point of the open meeting, and two of its photos: one to look at and one to strike.
    minutes: [String; 3],
    motion: String,
    slip: String,
    household: String,
    representative: String,
    /// `/r/..`, `/postings/..`, `/objections/..`.
    resolution: String,
    pub posting: String,
    pub project: String,
    project_draft: String,
    contribution: String,
    works: String,
    acceptance: String,
    claim: String,
    pub cash: crate::cash::Cash,
    /// A bill that lies with the agency, and an unsigned one.
    bills: (String, String),
    months: [String; 3],
    movement: String,
    account: String,
    defect: String,
    pub facility: String,
    convention: String,
    convention_draft: String,
    roster: String,
    slot: String,
    /// Milestones, a spoken note and the upkeep of the facility, by the beginnings of their routes.
    together: Vec<(&'static str, String)>,
    report: String,
    fault: String,
    objection: String,
    survey: String,
    /// Other surveys, with the last parts of the paths that they serve.
    surveys: Vec<(&'static str, String)>,
    secret_motion: String,
    /// `/polls/..`: one that runs, and one with its result.
    poll: String,
    poll_result: String,
    /// `/conversations/..`: one that runs, and one with its map.
    conversation: String,
    conversation_map: String,
    /// `/panels/..`: one that looks for people, and one with its lists.
    panel: String,
    panel_lists: String,
    rectification: String,
    case: String,
    pub honour: String,
    pub levy: crate::levy::Laid,
    /// `/dossiers/..`.
    dossier: String,
    audit_bundle: String,
    meeting: String,
    meeting_draft: String,
    need: String,
    complaint: String,
    handed: String,
    climbed: String,
    officer: String,
    standing: String,
    hamlet: String,
    /// `/announcements/..`, `/questions/..`, `/q/..`.
    pub announcement: String,
    question: String,
    question_slip: String,
    /// `/clearances/..`, `/removals/..`, `/removal/..`.
    wording: [String; 3],
    /// `/disclosures/../hang-out`.
    disclosure: String,
    /// `/organisations/..`, `/activities/..`, `/bases/..`, `/programmes/..`, `/tasks/..`.
    pub organisation: String,
    activity: String,
    pub base: String,
    pub programme: String,
    task: String,
    /// `/terms/..`, `/responsibilities/..`.
    term: String,
    responsibility: String,
}

impl Scene {
    pub fn make(town: &Town) -> Self {
        let home = town.visitor().get("/").ok().html();
        let style = home.split('"').find(|part| part.starts_with("/assets/") && part.ends_with(".css")).unwrap();
        let number = town.public_matter(town.hamlet, "柳塆巷子排水");
        let officer = town.staff_account(StaffRole::Committee, town.village);
        let (now, chance) = (town.now(), town.chance());
        let token = town.write(move |tx| {
            let token = store::people::password_link::issue_link(tx, officer, now, &mut chance.clone())?;
            Ok(tx.commit_unaudited(store::UnauditedWriteReason::Session, token))
        });
        let household = town.household(town.hamlet, "东巷3号");
        let resident = town.villager(town.hamlet, household, "李秀英");
        let topic_number = town.public_matter(town.hamlet, "西巷一下雨就淹");
        let committee = town.staff(StaffRole::Committee, town.village);
        crate::picture::add(&committee, &format!("/m/{topic_number}"), "before", &crate::resolution::photo(2));
        crate::topic::make_topic(&committee, &topic_number);
        let talk = crate::topic::hold_talk(&committee, &topic_number);
        let promise = crate::promise::newest(town);
        committee
            .get(&talk)
            .ok()
            .form_ending("/point")
            .set("point", "巷口垫碎石")
            .set("taken_by", "村委会")
            .send()
            .is(303);
        let promise_kept = crate::promise::newest(town);
        crate::promise::done(&committee, &promise_kept)
            .upload("photo", "lane.jpg", "image/jpeg", &crate::resolution::photo(9))
            .send()
            .is(303);
        let action = |page: &str, part: &str| {
            let forms = committee.get(page).ok().forms();
            forms.into_iter().map(|f| f.action.clone()).find(|a| a.contains(part)).unwrap()
        };
        let members = committee.get("/roll/members?village=429990101201").ok().form("/roll/members");
        members.set("people", "李秀英").set("from", "2026-01-01").send().is(303);
        let representative = action("/roll/members?village=429990101201", "/roll/members/");
        let representative = representative.split('/').nth(3).unwrap().to_owned();
        let option = action(&format!("/m/{topic_number}/prepare"), "/option/");
        crate::competence::authorise(&committee, &["construction"], "2026-01-10", "2026-12-31").is(303);
        let authorisation = action("/p/429990101201/authorisations", "/withdraw");
        let point = action(&talk, "/point/");
        let called = crate::talk::called(town, &committee);
        let doorstep = crate::doorstep::laid(town, &talk);
        let form = town.visitor().get("/need?at=429990101201-H01&door=need").need_form();
        let passed = town.passed(DecisionBody::GroupMeeting, "2026-04-12", 35);
        let resolution = crate::resolution::resolve(&committee, &passed);
        let sheet = committee.get(&format!("{resolution}/certify")).ok().form_ending("/certify");
        sheet.upload("photo", "sheet.jpg", "image/jpeg", &crate::resolution::photo(7)).send().is(303);
        let posting = crate::resolution::post(&committee, &resolution, "2026-04-12");
        crate::voice::spoken(&town.visitor(), &format!("{posting}/object")).set("text", "水往后墙排").send().is(303);
        let objection = committee.get(&posting).ok().links("去答复").remove(0);
        let project = crate::project::publish(&committee, &crate::project::draft(&committee, &passed.number, ""));
        let project_draft = crate::project::draft(&committee, &passed.number, "");
        let contribution = crate::contribution::entered(&committee, &project, "75000");
        let works = crate::works::laid(town, &project);
        let (acceptance, defect) = crate::acceptance::laid(town, &project);
        let (_, facility) = crate::manage::old(town);
        let pictures = committee.get(&format!("{facility}/edit")).ok().form_ending("/photos");
        pictures.upload("photo", "road.jpg", "image/jpeg", &crate::resolution::photo(4)).send().is(303);
        let convention = crate::manage::draft(&committee, &facility);
        committee.get(&convention).ok().form_ending("/force").send().is(303);
        let convention_draft = crate::manage::draft(&committee, &facility);
        let roster = crate::manage::roster(town, &committee, &facility, "2");
        let slot = action(&roster, "/off").trim_end_matches("/off").to_owned();
        let together =
            [crate::together::laid(town, &project), crate::upkeep::laid(town, &committee, &facility)].concat();
        let told = town.visitor().get(&format!("{facility}/report")).ok().form_ending("/report");
        let told = told.set("finding", "defect").upload("photo", "lid.jpg", "image/jpeg", &crate::resolution::photo(5));
        let told = told.upload("say", "v.wav", "audio/wav", &crate::need::sound());
        let report = told.send().is(303).location().split('?').next().unwrap().to_owned();
        let fault = crate::manage::fault(&committee, &facility);
        let survey = crate::survey::made(town, &committee, &passed.number);
        let poll = crate::poll::made(&committee, &number);
        let poll_result = crate::poll::counted(town, &committee, &number);
        let conversation = crate::conversation::made(&committee, &number);
        let conversation_map = crate::conversation::mapped(town, &number);
        let panel = crate::panel::made(&committee, &number);
        let panel_lists = crate::panel::listed(town, &committee, &number);
        let rounds = [("entry", 0), ("score", 2), ("post", 3), ("object object-for answers", 4), ("confirm", 20)];
        let surveys = rounds.map(|(ends, day)| (ends, crate::judging::selection_on_day(town, day))).into();
        let rectification = crate::survey::noted(&committee, &passed.number);
        let case = crate::survey::written(town, &committee, &passed.number);
        let honour = crate::honour::asked(town, &committee, &passed.number);
        let levy = crate::levy::laid(town);
        let dossier = crate::dossier::laid(town, &number);
        let claim = crate::award::laid(town, &project);
        let account = crate::account::laid(town, &project);
        let meeting = crate::meeting::call_for_the_next_days(&committee, &topic_number);
        let meeting_draft = crate::meeting::draft_of_a_failed_one(town, &committee, &topic_number);
        let (announcement, question, question_slip) = crate::announcement::scene(town, town.village);
        let (keeper, base) = crate::practice_base::base(town);
        let organisation = keeper.get(&base).ok().links("竹溪村知联会分会").remove(0);
        crate::organisation::activity(&keeper, &organisation, "service", "").is(303);
        let activity =
            keeper.get(&organisation).open("/organisations/{id}?list=activities").links("补记、作废").remove(0);
        let (county, programme) = crate::programme::programme(town);
        let task = crate::programme::task(&county, &programme);
        let term = committee.get(&format!("{organisation}/terms")).ok().form_ending("/terms").send().is(303);
        let term = term.location().split('?').next().unwrap().to_owned();
        let advised = crate::responsibility::assign(&committee, &facility, "advise", "committee").is(303);
        let responsibility = advised.follow().ok().links("交接或撤下").remove(0);
        // Last, since it moves the clock to the evening of the meeting.
        let (keeper, room, _) = crate::room::opened(town, 3);
        crate::room::come(&keeper, &room, 1);
        crate::room::motion(&keeper, &room);
        let action = |page: &str, part: &str| {
            let forms = keeper.get(page).ok().forms();
            forms.into_iter().map(|f| f.action.clone()).find(|a| a.contains(part)).unwrap()
        };
        let minutes = crate::minutes::scene(&keeper, &room);
        let attendance = action(&format!("{room}/roll"), "/attendance/");
        let motion = action(&format!("{room}/motions"), "/motion/").rsplit_once('/').unwrap().0.to_owned();
        let secret_motion = crate::pile::secret_motion(&keeper, &room);
        let form = form.set("what", "塘埂缺了一截").set("where", "塘边");
        let form = form.upload("photo", "a.jpg", "image/jpeg", &crate::resolution::photo(6));
        let sent = form.upload("say", "v.wav", "audio/wav", &crate::need::sound()).send();
        let code = crate::need::code_of(&sent);
        let need = town.read(move |tx| store::intake::need::get_by_receipt_code(tx, code)).id;
        let (cash, movement) = crate::cash::scene(town);
        let bills = crate::bill::scene(town, cash);
        let months = crate::month_end::scene(town, cash);
        let mut county_half = make_county_half(town, &topic_number, &organisation, &county);
        county_half.extend(crate::sharing::scene(town, cash));
        Self {
            organisation,
            county_half,
            activity,
            base,
            programme,
            task,
            term,
            responsibility,
            announcement,
            question,
            question_slip,
            wording: crate::harm_pillory::scene(town),
            disclosure: crate::disclosure::owed(town, town.village),
            room,
            attendance,
            minutes,
            motion,
            meeting,
            meeting_draft,
            topic_number,
            option,
            authorisation,
            talk,
            promise,
            doubt: crate::doubt::lay_slip(town, &promise_kept),
            promise_kept,
            point,
            called,
            doorstep,
            resolution,
            posting,
            project,
            contribution,
            works,
            acceptance,
            claim,
            cash,
            months,
            movement,
            bills,
            account,
            defect,
            project_draft: project_draft.trim_end_matches("/edit").to_owned(),
            facility,
            convention: convention.trim_end_matches("/edit").to_owned(),
            convention_draft: convention_draft.trim_end_matches("/edit").to_owned(),
            roster,
            slot,
            together,
            report,
            fault,
            objection,
            survey,
            surveys,
            secret_motion,
            poll,
            poll_result,
            conversation,
            conversation_map,
            panel,
            panel_lists,
            rectification,
            case,
            honour,
            levy,
            dossier,
            audit_bundle: crate::audit::laid(&town.staff(StaffRole::Auditor, town.root)),
            style: style.to_owned(),
            number,
            staff_link: format!("/staff-link/{token}"),
            resident: resident.to_string(),
            household: household.to_string(),
            representative,
            slip: format!("/s/{}", code.to_digit_string()),
            need: format!("/needs/{need}"),
            complaint: crate::harm_complaint::at_township(town).id.to_string(),
            partner: crate::open311::scene(town),
            handed: crate::harm_complaint::at_village(town, "mediation").id.to_string(),
            climbed: crate::referral::at_county(town, need).to_string(),
            officer: officer.to_string(),
            standing: town.read(move |tx| store::people::standing::list_all_by_account(tx, officer))[0].id.to_string(),
            hamlet: town.hamlet.to_string(),
        }
    }

    /// An address for every page of the site, drafts too.
    pub fn pages(&self) -> Vec<String> {
        let pages = TABLE.iter().filter(|row| row.method == "GET");
        pages.flat_map(|row| [false, true].map(|draft| self.path(row.path, draft))).flatten().collect()
    }

    /// The address of a row's thing; `None` where a path has no sample yet.
    pub fn path(&self, path: &'static str, draft: bool) -> Option<String> {
        if let Some((start, sample)) = self.county_half.iter().find(|(start, _)| path.starts_with(start)) {
            return Some(path.replace(start, sample).replace("{figure}", "talks"));
        }
        Some(match (path, draft) {
            ("/cases/{id}/copy", false) => format!("{}/copy", self.case),
            ("/panels/{id}/advice/{point}", false) => format!("{}/advice/{}", self.panel, uuid::Uuid::nil()),
            ("/assets/{name}", false) => self.style.clone(),
            ("/MP_verify_{name}", false) => "/MP_verify_a.txt".to_owned(),
            ("/open311/v2/{file}", false) => "/open311/v2/requests.json".to_owned(),
            ("/open311/v2/services/{file}", false) => "/open311/v2/services/road.xml".to_owned(),
            (path, false) if path.starts_with("/open311/") => {
                path.replace("{file}", &format!("{}.json?api_key={}", self.partner.1, crate::open311::KEY))
            }
            (path, false) if path.starts_with("/partners/{id}") => path.replace("{id}", &self.partner.0),
            ("/p/{code}", false) => "/p/429990101201-H01".to_owned(),
            ("/p/{code}/figures/{measure}", false) => "/p/429990101201/figures/matters".to_owned(),
            ("/p/{code}/stages/{stage}", false) => "/p/429990101201/stages/build".to_owned(),
            ("/p/{code}/matters", false) => "/p/429990101201/matters".to_owned(),
            ("/p/{code}/loud", false) => "/p/429990101201/loud".to_owned(),
            (week, false) if week.starts_with("/p/{code}/week") => week.replace("{code}", "429990101201"),
            (card, false) if card.starts_with("/m/{number}/card") => card.replace("{number}", &self.number),
            (card, false) if card.starts_with("/talks/{id}/card") => card.replace("/talks/{id}", &self.talk),
            ("/card" | "/card.jpg", false) => format!("{path}?of={}", self.project),
            ("/m/{number}/chat-list", false) => format!("/m/{}/chat-list", self.topic_number),
            ("/meetings/{id}/motion/{motion}/chat-list", false) => format!("{}/chat-list", self.motion),
            ("/p/{code}/map", false) => "/p/429990101201/map".to_owned(),
            ("/m/{number}/point" | "/m/{number}/private", false) => path.replace("{number}", &self.topic_number),
            ("/p/{code}/overview" | "/p/{code}/results" | "/p/{code}/public" | "/p/{code}/leaflet", false) => {
                path.replace("{code}", "429990101201")
            }
            ("/help/{task}", false) => "/help/find-your-way".to_owned(),
            ("/help/pictures/{name}", false) => "/help/pictures/home.jpg".to_owned(),
            ("/m/{number}", false) => format!("/m/{}", self.number),
            ("/m/{number}/option/{id}/withdraw", false) => self.option.clone(),
            (gate, false) if gate.starts_with("/m/{number}/stages/{stage}") => {
                gate.replace("{number}", &self.topic_number).replace("{stage}", "build")
            }
            ("/m/{number}/photo/{n}", false) => format!("/m/{}/photo/1", self.topic_number),
            ("/m/{number}/we-too", false) => format!("/m/{}/we-too", self.topic_number),
            ("/m/{number}/pictures", false) => format!("/m/{}/pictures", self.topic_number),
            ("/m/{number}/prepare", false) => format!("/m/{}/prepare", self.topic_number),
            ("/m/{number}/end", false) => format!("/m/{}/end", self.topic_number),
            ("/m/{number}/topic", false) => format!("/m/{}/topic", self.topic_number),
            ("/m/{number}/option", false) => format!("/m/{}/option", self.topic_number),
            ("/m/{number}/step", false) => format!("/m/{}/step", self.topic_number),
            ("/m/{number}/body", false) => format!("/m/{}/body", self.topic_number),
            ("/p/{code}/authorisations", false) => "/p/429990101201/authorisations".to_owned(),
            ("/authorisations/{id}/withdraw", false) => self.authorisation.clone(),
            (path, false) if path.starts_with("/meetings/{id}/photos") => path.replace("/meetings/{id}", &self.room),
            (path, false) if path.contains("{motion}/photos") || path.ends_with("{motion}/ballot") => {
                path.replace("/meetings/{id}/motion/{motion}", &self.secret_motion)
            }
            ("/m/{number}/follow", false) => format!("/m/{}/follow", self.topic_number),
            ("/meetings/{id}/roll", false) => format!("{}/roll", self.room),
            ("/meetings/{id}/open", false) => format!("{}/open", self.room),
            ("/kit/{kit}/jottings" | "/kit/{kit}/files/{sha256}", false) => {
                path.replace("{kit}", &uuid::Uuid::nil().to_string()).replace("{sha256}", "00")
            }
            ("/meetings/{id}/attend", false) => format!("{}/attend", self.room),
            ("/kit/{meeting}", false) => self.room.replace("/meetings/", "/kit/"),
            ("/meetings/{id}/close", false) => format!("{}/close", self.room),
            ("/meetings/{id}/motions", false) => format!("{}/motions", self.room),
            ("/meetings/{id}/motion/{motion}/amend", false) => format!("{}/amend", self.motion),
            ("/meetings/{id}/annex/{annex}", false) => self.minutes[1].clone(),
            ("/meetings/{id}/annex/{annex}/strike", false) => format!("{}/strike", self.minutes[2]),
            (path, false) if path.starts_with("/meetings/{id}/point/") => {
                path.replace("/meetings/{id}/point/{point}", &self.minutes[0])
            }
            (path, false) if crate::minutes::ROUTES.contains(&path) => path.replace("/meetings/{id}", &self.room),
            ("/meetings/{id}/attendance/{attendance}", false) => self.attendance.clone(),
            ("/meetings/{id}/motion/{motion}/recuse", false) => format!("{}/recuse", self.motion),
            ("/meetings/{id}/motion/{motion}/count", false) => format!("{}/count", self.motion),
            ("/meetings/{id}/motion/{motion}/withdraw", false) => format!("{}/withdraw", self.motion),
            ("/promises/{id}/photo", false) => format!("{}/photo", self.promise_kept),
            (path, false) if path.contains("/promises/{id}") => {
                path.replace("/promises/{id}", &self.promise).replace("/s/{code}", &self.slip)
            }
            (path, false) if path.starts_with("/doorstep/{id}") => {
                path.replace("/doorstep/{id}", &self.doorstep).replace("{n}", "1")
            }
            ("/talks/{id}", false) => self.talk.clone(),
            ("/talks/{id}/point", false) => format!("{}/point", self.talk),
            ("/talks/{id}/point/{point}", false) => self.point.clone(),
            ("/talks/{id}/wall", false) => format!("{}/wall", self.talk),
            (path, false) if path.starts_with("/talks/{id}/") => {
                path.replace("/talks/{id}/point/{point}", &self.called.1).replace("/talks/{id}", &self.called.0)
            }
            ("/meetings/new", false) => format!("/meetings/new?matter={}", self.topic_number),
            (meeting, false) if meeting.starts_with("/meetings/{id}") => {
                meeting.replace("/meetings/{id}", &self.meeting)
            }
            (meeting, true) if meeting.starts_with("/meetings/{id}") => {
                meeting.replace("/meetings/{id}", &self.meeting_draft)
            }
            ("/needs/{id}/note", true) => format!("/needs/{}/note", self.handed),
            (path, _) if path.starts_with("/referrals/{id}") => path.replace("{id}", &self.climbed),
            (path, _) if path.starts_with("/complaints/{id}") => path.replace("{id}", &self.complaint),
            (need, true) if need.starts_with("/needs/{id}") => need.replace("/needs/{id}", &self.need),
            (slip, false) if slip.starts_with("/s/{code}") => slip.replace("/s/{code}", &self.slip),
            ("/staff-link/{token}", false) => self.staff_link.clone(),
            ("/rules/{pack}", false) => "/rules/national-2026".to_owned(),
            ("/rules/{pack}/end", false) => "/rules/national-2026/end".to_owned(),
            ("/helper/{resident}", true) => format!("/helper/{}", self.resident),
            ("/roll/import" | "/roll/waiting" | "/roll/members", true) => format!("{path}?village=429990101201"),
            (bare, true) if bare.starts_with("/places/") => bare.replace("{place}", &self.hamlet),
            (bare, true) if bare.starts_with("/standings/") => {
                bare.replace("{standing}", &self.standing).replace("{account}", &self.officer)
            }
            (bare, true) if bare.starts_with("/roll/") => bare
                .replace("{household}", &self.household)
                .replace("{resident}", &self.resident)
                .replace("{membership}", &self.representative),
            ("/m/{number}/dossier", false) => format!("/m/{}/dossier", self.number),
            ("/audit-bundles/{id}", false) => self.audit_bundle.clone(),
            ("/audit-bundles" | "/cash-reports", false) => format!("{path}?at=429990101201"),
            ("/cashbooks/{id}/compare/{table}", false) => format!("{}/compare/balances", self.cash.path()),
            ("/dossiers/{id}", false) => self.dossier.clone(),
            ("/m/{number}/resolve", false) => format!("/m/{}/resolve", self.number),
            ("/r/{id}/scan/{n}", false) => format!("{}/scan/1", self.resolution),
            (path, false) if path.starts_with("/objections/{id}") => path.replace("/objections/{id}", &self.objection),
            (path, false) if path.starts_with("/gifts/{id}") => path.replace("/gifts/{id}", &self.contribution),
            (path, false) if path.starts_with("/mine/gifts/{id}") => path.replace("/gifts/{id}", &self.contribution),
            ("/m/{number}/facility", false) => format!("/m/{}/facility", self.number),
            ("/p/{code}/facility", false) => "/p/429990101201-H01/facility".to_owned(),
            ("/f/{number}/photo/{n}", false) => format!("{}/photo/1", self.facility),
            (path, false) if path.starts_with("/f/{number}") => path.replace("/f/{number}", &self.facility),
            (path, false) if path.starts_with("/conventions/{id}") => {
                path.replace("/conventions/{id}", &self.convention)
            }
            (path, true) if path.starts_with("/conventions/{id}") => {
                path.replace("/conventions/{id}", &self.convention_draft)
            }
            (path, false) if path.starts_with("/rosters/{id}/slots/{slot}") => {
                path.replace("/rosters/{id}/slots/{slot}", &self.slot)
            }
            (path, false) if path.starts_with("/rosters/{id}") => path.replace("/rosters/{id}", &self.roster),
            ("/reports/{code}", false) => self.report.clone(),
            (path, true) if path.starts_with("/faults/{id}") => path.replace("/faults/{id}", &self.fault),
            ("/m/{number}/project" | "/m/{number}/project/import" | "/m/{number}/job" | "/m/{number}/check", false) => {
                path.replace("{number}", &self.number)
            }
            ("/acceptances/{id}/paper/{n}", false) => format!("{}/paper/1", self.acceptance),
            (path, false) if path.starts_with("/acceptances/{id}") => {
                path.replace("/acceptances/{id}", &self.acceptance)
            }
            (path, false) if path.starts_with("/claims/{id}") => path.replace("/claims/{id}", &self.claim),
            (path, false) if path.starts_with("/m/{number}/levies") => path.replace("{number}", &self.number),
            (path, false) if path.contains("/levies/{id}") => {
                path.replace("/levies/{id}", &self.levy.path).replace("{household}", &self.levy.household)
            }
            ("/receipts/{id}/photo", true) => self.levy.receipt.clone(),
            ("/reliefs/{id}/photo", true) => self.levy.relief.clone(),
            (path, false) if path.starts_with("/final-accounts/{id}") => {
                path.replace("/final-accounts/{id}", &self.account)
            }
            (path, false) if path.starts_with("/defects/{id}") => path.replace("/defects/{id}", &self.defect),
            ("/steps/{id}", false) => format!("/steps/{}", uuid::Uuid::nil()),
            (path, false) if path.starts_with("/history/") => {
                path.replace("/{kind}/{key}", &self.announcement.replace("announcements", "announcement"))
            }
            ("/works/{id}/photo/{n}", false) => format!("{}/photo/1", self.works),
            (path, false) if self.together.iter().any(|(start, _)| path.starts_with(start)) => self
                .together
                .iter()
                .find_map(|(start, sample)| Some(format!("{sample}{}", path.strip_prefix(start)?)))?,
            (path, false) if path.starts_with("/projects/{id}") => path.replace("/projects/{id}", &self.project),
            (path, true) if path.starts_with("/projects/{id}") => path.replace("/projects/{id}", &self.project_draft),
            (path, false) if path.starts_with("/surveys/{id}") => {
                let other = self
                    .surveys
                    .iter()
                    .find(|(ends, _)| ends.split(' ').any(|end| path == format!("/surveys/{{id}}/{end}")));
                path.replace("/surveys/{id}", other.map_or(&self.survey, |(_, own)| own))
            }
            ("/polls/{id}/ballots.pb" | "/polls/{id}/result.json" | "/polls/{id}/recount", false) => {
                path.replace("/polls/{id}", &self.poll_result)
            }
            (path, false) if path.starts_with("/polls/{id}") => path.replace("/polls/{id}", &self.poll),
            (
                "/panels/{id}/book.json"
                | "/panels/{id}/categories.csv"
                | "/panels/{id}/respondents.csv"
                | "/panels/{id}/recount"
                | "/panels/{id}/print",
                false,
            ) => path.replace("/panels/{id}", &self.panel_lists),
            ("/conversations/{id}/result.json" | "/conversations/{id}/map.svg", false) => {
                path.replace("/conversations/{id}", &self.conversation_map)
            }
            (path, false) if path.starts_with("/conversations/{id}") => {
                path.replace("/conversations/{id}", &self.conversation)
            }
            (path, false) if path.starts_with("/panels/{id}") => path.replace("/panels/{id}", &self.panel),
            (path, false) if path.starts_with("/rectifications/{id}") => {
                path.replace("/rectifications/{id}", &self.rectification)
            }
            ("/clearances/{id}", true) => self.wording[0].clone(),
            ("/removals/{id}", true) => self.wording[1].clone(),
            (path, false) if path.starts_with("/doubts/{code}") => path.replace("/doubts/{code}", &self.doubt),
            ("/removal/{code}", false) => self.wording[2].clone(),
            ("/cases/{id}", false) => self.case.clone(),
            (path, false) if path.starts_with("/m/{number}/honour/{id}") => {
                path.replace("/m/{number}/honour/{id}", &self.honour)
            }
            (path, false) if path.starts_with("/mine/honours/{id}") => path
                .replace("/mine/honours/{id}", &format!("/mine/honours/{}", self.honour.rsplit('/').next().unwrap())),
            ("/api/v1/places/{code}", false) => "/api/v1/places/429990101201".to_owned(),
            ("/api/v1/matters/{number}", false) => format!("/api/v1/matters/{}", self.number),
            ("/m/{number}/feed.atom", false) => format!("/m/{}/feed.atom", self.number),
            ("/api/v1/postings/{id}", false) => format!("/api/v1{}", self.posting),
            ("/api/v1/projects/{id}", false) => format!("/api/v1{}", self.project),
            ("/api/v1/surveys/{id}", false) => format!("/api/v1{}", self.survey),
            ("/api/v1/facilities/{number}", false) => self.facility.replace("/f/", "/api/v1/facilities/"),
            (path, false) if path.starts_with("/api/v1/facilities/{number}/") => {
                path.replace("/api/v1/facilities/{number}", &self.facility.replace("/f/", "/api/v1/facilities/"))
            }
            ("/api/v1/matters/{number}/gates", false) => format!("/api/v1/matters/{}/gates", self.topic_number),
            ("/api/v1/resolutions/{id}", false) => self.resolution.replace("/r/", "/api/v1/resolutions/"),
            // Everything else has its answer under the name of its page.
            (path, false) if path.starts_with("/api/v1/") && path.contains('{') => {
                format!("/api/v1{}", self.path(&path["/api/v1".len()..], false)?)
            }
            ("/p/{code}/feed.atom" | "/p/{code}/public.atom" | "/p/{code}/meetings.ics", false)
            | ("/p/{code}/facilities.geojson" | "/p/{code}/matters.geojson", false) => {
                path.replace("{code}", "429990101201")
            }
            ("/p/{code}/honours", false) => "/p/429990101201/honours".to_owned(),
            (path, false)
                if [
                    "conversation",
                    "poll",
                    "panel",
                    "survey",
                    "rectify",
                    "benefit",
                    "case",
                    "case/publish",
                    "honour",
                ]
                .iter()
                .any(|end| path == format!("/m/{{number}}/{end}")) =>
            {
                path.replace("{number}", &self.number)
            }
            (path, false) if path.starts_with("/r/{id}") => path.replace("/r/{id}", &self.resolution),
            (path, false) if path.starts_with("/postings/{id}") => path.replace("/postings/{id}", &self.posting),
            (path, false) if path.starts_with("/organisations/{id}") => {
                path.replace("/organisations/{id}", &self.organisation)
            }
            (path, true) if path.starts_with("/terms/{id}") => path.replace("/terms/{id}", &self.term),
            (path, false) if path.starts_with("/responsibilities/{id}") => {
                path.replace("/responsibilities/{id}", &self.responsibility)
            }
            (path, false) if path.starts_with("/matrix/") => {
                path.replace("/matrix/{kind}/{key}", &crate::responsibility::matrix_of(&self.facility))
            }
            (path, false) if path.starts_with("/activities/{id}") => path.replace("/activities/{id}", &self.activity),
            (path, false) if path.starts_with("/bases/{id}") => path.replace("/bases/{id}", &self.base),
            (path, false) if path.starts_with("/programmes/{id}") => path.replace("/programmes/{id}", &self.programme),
            (path, false) if path.starts_with("/tasks/{id}") => path.replace("/tasks/{id}", &self.task),
            (path, false) if path.starts_with("/announcements/{id}") => {
                path.replace("/announcements/{id}", &self.announcement)
            }
            (path, false) if path.starts_with("/disclosures/{id}") => self.disclosure.clone(),
            (path, false) if path.starts_with("/questions/{id}") => path.replace("/questions/{id}", &self.question),
            (path, false) if path.starts_with("/q/{code}") => path.replace("/q/{code}", &self.question_slip),
            ("/cashbooks/{id}/bundles/{n}", false) => format!("{}/bundles/1", self.cash.path()),
            (path, draft) if path.contains("/bills/{id}") => {
                path.replace("/bills/{id}", if draft { &self.bills.1 } else { &self.bills.0 }).replace("{n}", "1")
            }
            ("/p/{code}/cashbook" | "/p/{code}/start", false) => path.replace("{code}", "429990101201"),
            (path, false) if path.contains("/cashbooks/{id}") && path.matches('{').count() == 1 => {
                path.replace("/cashbooks/{id}", &self.cash.path())
            }
            (path, false) if path.contains("/movements/{id}") => path.replace("/movements/{id}", &self.movement),
            (path, false) if path.contains("/month-ends/{id}") => match path.rsplit('/').next() {
                Some("sheet" | "print") => path.replace("/month-ends/{id}", &self.months[0]),
                _ => path
                    .replace("/month-ends/{id}/tills/{till}", &self.months[2])
                    .replace("/month-ends/{id}", &self.months[1]),
            },
            (bare, false) if !bare.contains('{') => bare.to_owned(),
            _ => return None,
        })
    }
}

/// Somebody who asks.
struct Asking {
    name: String,
    visitor: Visitor,
    /// The post, and whether it reaches 竹溪村.
    post: Option<(StaffRole, bool)>,
    signed_in: bool,
    /// For the account of a term: the routes that it opens beside those of everybody who is signed in.
    opens: Option<Vec<&'static str>>,
}

/// What every organisation opens during its term. A route without a method stands for both.
const IN_TERM: &[&str] = &[
    "/steps",
    "/steps/{id}",
    "/work",
    "/work/organisation",
    "/mine/contact",
    "/dangers",
    "/duty-phones",
    "/offers/new",
    "/offers/own",
    "/offers/want",
    "/annual-reports/new",
];

/// What the organisation opens that [`Scene::holder`] made responsible for the scene's things.
const HELD: &[&str] = &[
    "/talks/new",
    "/talks/call",
    "/offers/{id}",
    "/bases/{id}/keep",
    "/bases/{id}/change",
    "/bases/{id}/move",
    "/announcements/new",
    "/activities/{id}/files/{file}",
    "/m/{number}/prepare",
    "/m/{number}/topic",
    "/m/{number}/option",
    "/m/{number}/options/note",
    "/organisations/{id}/activity",
    "/activities/{id}",
    "/activities/{id}/held",
    "/activities/{id}/strike",
    "/referrals/{id}",
    "/referrals/{id}/photo",
    "/referrals/{id}/voice",
    "/referrals/{id}/answer",
    "/referrals/{id}/hand-on",
    "/referrals/{id}/danger",
    "/referrals/{id}/progress",
    "/promises/{id}/done",
    "/promises/{id}/later",
    "/projects/{id}/works/new",
    "/defects/{id}/mended",
    "GET /f/{number}/edit",
    "/f/{number}/photos",
    "/f/{number}/close",
    "/f/{number}/reopen",
    "/f/{number}/convention",
    "/conventions/{id}/edit",
    "/f/{number}/roster",
    "/rosters/{id}/slots",
    "/rosters/{id}/close",
    "/rosters/{id}/slots/{slot}/off",
    "/works/{id}",
    "/works/{id}/voice",
    "/works/{id}/transcript",
    "/projects/{id}/roster",
    "/projects/{id}/milestones",
    "/milestones/{id}",
    "/milestones/{id}/move",
    "/milestones/{id}/drop",
    "/f/{number}/inspection-plan",
    "/inspection-plans/{id}",
    "/inspection-plans/{id}/done",
    "/inspection-plans/{id}/end",
    "/f/{number}/work-order",
    "/work-orders/{id}/done",
    "/work-orders/{id}/cancel",
    "/f/{number}/bookable",
    "/bookables/{id}/edit",
    "/bookables/{id}/keep",
];

impl Scene {
    /// Lets the scene's organisation lead a matter, build the project, keep the facility and hold a need.
    pub fn holder(&self, town: &Town) -> OrganisationId {
        let id = OrganisationId::parse(self.organisation.trim_start_matches("/organisations/")).unwrap();
        let committee = town.staff(StaffRole::Committee, town.village);
        for (page, role) in [
            (&format!("/m/{}", self.topic_number), "lead"),
            (&format!("/m/{}", self.topic_number), "advise"),
            (&self.project, "do"),
            (&self.facility, "do"),
        ] {
            crate::responsibility::assign(&committee, page, role, id).is(303);
        }
        let hand = committee.get(&format!("/referrals/{}", self.climbed)).ok().form_ending("/hand-on");
        hand.set("office", &id.to_string()).send().is(303);
        id
    }

    /// The accounts of terms: of the holder, of the task's owner, of another organisation, and one that ran out.
    fn organisations(&self, town: &Town) -> [Asking; 4] {
        let task = civic::id::TaskId::parse(self.task.trim_start_matches("/tasks/")).unwrap();
        let (holder, owner) = (self.holder(town), town.read(move |tx| tx.get(task)).owner.doer.organisation().unwrap());
        let account = |of| town.signed_in(town.term_account(of));
        [
            ("the organisation that holds it", account(holder), [IN_TERM, HELD, &["/surveys/new"]].concat()),
            ("the owner of the task", account(owner), [IN_TERM, &["/tasks/{id}", "/tasks/{id}/show"]].concat()),
            ("another organisation", town.office("供电所", town.village).1, IN_TERM.to_vec()),
            ("the holder after its term", town.expired(holder), vec!["/work"]),
        ]
        .map(|(name, visitor, opens)| Asking {
            name: name.into(),
            visitor,
            post: None,
            signed_in: true,
            opens: Some(opens),
        })
    }
}

/// The posts of committees, townships and the county.
const OFFICES: [StaffRole; 3] = [StaffRole::Committee, StaffRole::Township, StaffRole::County];

const FILE_KEEPERS: [StaffRole; 4] =
    [StaffRole::Committee, StaffRole::Supervision, StaffRole::Township, StaffRole::County];

/// The posts that write down for others.
const HANDS: [StaffRole; 5] =
    [StaffRole::Facilitator, StaffRole::Committee, StaffRole::Supervision, StaffRole::Township, StaffRole::County];

const POSTS: [StaffRole; 6] = [
    StaffRole::Facilitator,
    StaffRole::Committee,
    StaffRole::Supervision,
    StaffRole::Township,
    StaffRole::County,
    StaffRole::Auditor,
];

/// Everybody: nobody, residents, and each post at the village itself, beside it, above it and in another county.
fn everybody(town: &Town) -> Vec<Asking> {
    let mut all = Vec::new();
    let mut add = |name: String, visitor: Visitor, post: Option<(StaffRole, bool)>, signed_in: bool| {
        all.push(Asking { name, visitor, post, signed_in, opens: None });
    };
    add("nobody".into(), town.visitor(), None, false);
    for (name, place) in [("a resident there", town.hamlet), ("a resident elsewhere", town.village_2)] {
        let household = town.household(place, name);
        let resident = town.villager(place, household, "葛长山");
        add(name.into(), town.resident(resident), None, true);
    }
    let places: [(&str, PlaceId, bool); 4] = [
        ("there", town.village, true),
        ("beside it", town.village_2, false),
        ("in the township above", town.township, true),
        ("in the county above", town.root, true),
    ];
    for post in POSTS {
        for (where_to, place, reaches) in places {
            add(format!("{post:?} {where_to}"), town.staff(post, place), Some((post, reaches)), true);
        }
    }
    // The same cookie that opens another county of the installation opens nothing here.
    let other = town.another_county();
    for post in POSTS {
        add(format!("{post:?} of another county"), other(post), None, false);
    }
    all
}

#[test]
fn every_route_has_its_row_and_every_row_its_route() {
    let routes: BTreeSet<(String, &str)> =
        site::routes().iter().map(|route| (route.method.to_string(), route.path)).collect();
    let rows: BTreeSet<(String, &str)> = TABLE.iter().map(|row| (row.method.to_owned(), row.path)).collect();
    let lacking: Vec<_> = routes.difference(&rows).collect();
    assert!(lacking.is_empty(), "routes without a row in the matrix (see the top of this file): {lacking:#?}");
    let stale: Vec<_> = rows.difference(&routes).collect();
    assert!(stale.is_empty(), "rows without a route: {stale:#?}");
    assert_eq!(rows.len(), TABLE.len(), "a row stands there twice");
    assert_eq!(routes.len(), site::routes().len(), "a route stands there twice");
}

#[test]
fn everybody_gets_at_every_route_what_the_table_says() {
    on_both(|town| {
        let scene = Scene::make(town);
        let mut people = everybody(town);
        people.extend(scene.organisations(town));
        let mut wrong = Vec::new();
        for (turn, row) in TABLE.iter().enumerate() {
            for draft in [false, true] {
                if (draft && !row.drafts) || (!draft && row.private) {
                    continue;
                }
                let path = scene.path(row.path, draft);
                let path = path.unwrap_or_else(|| panic!("{} has no sample in the scene (draft: {draft})", row.path));
                for (at, asking) in people.iter().enumerate() {
                    if !may(row, asking) && !in_turn(town, turn, at) {
                        continue;
                    }
                    let send = || ask(row, &path, &asking.visitor);
                    let (page, excess) = if row.method == "GET" {
                        crate::statement_limits::measure_page(town, row.path, send)
                    } else {
                        (send(), None)
                    };
                    wrong.extend(excess);
                    if let Some(expected) = breach(row, draft, asking, &page) {
                        wrong.push(format!(
                            "{} {path}{} by {}: {} {}, expected {expected}",
                            row.method,
                            if draft { " (draft)" } else { "" },
                            asking.name,
                            page.status.as_u16(),
                            page.header("location").unwrap_or_default(),
                        ));
                    }
                }
            }
        }
        assert!(wrong.is_empty(), "{} cells differ:\n{}", wrong.len(), wrong.join("\n"));
    });
}

fn ask(row: &Row, path: &str, visitor: &Visitor) -> Page {
    match row.method {
        "GET" => visitor.get(path),
        _ => visitor.call(path, &[("csrf", &visitor.csrf())]),
    }
}

/// Whether somebody who is to be refused asks at a route of this town: everybody on SQLite. Who may is decided in one place for both engines,
/// and what the second one adds are its statements: there one in four asks, and others at the next route.
fn in_turn(town: &Town, route: usize, person: usize) -> bool {
    town.engine == "sqlite" || one_in_four(route, person)
}

fn one_in_four(route: usize, person: usize) -> bool {
    (route + person).is_multiple_of(4)
}

/// Whether the table lets somebody in.
fn may(row: &Row, asking: &Asking) -> bool {
    let names = |route: &&str| *route == row.path || route.split_once(' ') == Some((row.method, row.path));
    match row.who {
        _ if asking.opens.iter().flatten().any(names) => true,
        Who::Organisation => false,
        // Only the post that represents its place's level writes that place's report.
        _ if row.path == "/annual-reports/new" => {
            ["Committee there", "Committee beside it", "Township in the township above", "County in the county above"]
                .iter()
                .any(|name| asking.name == *name)
        }
        // A file is read for the place whose programme it becomes.
        _ if names(&"POST /programmes/import") => ["Township in the ", "County in the "]
            .iter()
            .any(|post| ["township above", "county above"].iter().any(|at| asking.name == format!("{post}{at}"))),
        Who::Anybody => true,
        Who::SignedIn => asking.signed_in,
        Who::Neighbour => asking.name == "a resident there",
        Who::Staff => asking.post.is_some() || asking.opens.is_some(),
        Who::Here(posts) | Who::Only(posts) => {
            asking.post.is_some_and(|(post, reaches)| reaches && posts.contains(&post))
        }
        Who::Root(posts) => {
            asking.name.ends_with("in the county above") && asking.post.is_some_and(|(post, _)| posts.contains(&post))
        }
        Who::AtHome(_) if asking.name.starts_with("a resident") => true,
        Who::Anywhere(posts) | Who::Above(posts) | Who::AtHome(posts) => {
            asking.post.is_some_and(|(post, _)| posts.contains(&post))
        }
    }
}

/// What was expected, when the answer is another.
fn breach(row: &Row, draft: bool, asking: &Asking, page: &Page) -> Option<&'static str> {
    let status = page.status.as_u16();
    let sign_in = page.header("location").is_some_and(|to| to.starts_with("/sign-in?"));
    // An auditor sees no drafts, but does read a bill before its approval.
    let audited = row.path.starts_with("/bills/");
    let knows = asking.post.is_some_and(|(post, reaches)| reaches && (audited || post != StaffRole::Auditor));
    let (fits, expected) = match (may(row, asking), asking.signed_in, row.method) {
        (true, _, "GET") if row.path.ends_with("/card.jpg") && !crate::town::has_fonts() => {
            (status == 503, "to hear that no font is installed")
        }
        (true, _, "GET") => (status == 200 || status == row.also || (status == 303 && !sign_in), "to be let in"),
        (true, ..) => {
            let let_in = !matches!(status, 401 | 403 | 404) && status < 500 && !sign_in;
            (let_in || status == row.also, "to be let in")
        }
        (false, false, "GET") => (status == 303 && sign_in, "the way to the sign-in"),
        (false, false, _) => (status == 401, "401"),
        (false, true, _) if (draft && !knows) || matches!(row.who, Who::Staff | Who::Only(_) | Who::Above(_)) => {
            (status == 404, "404")
        }
        (false, true, _) => (status == 403, "403"),
    };
    (!fits).then_some(expected)
}

#[test]
fn every_form_refuses_a_wrong_token_and_another_origin() {
    on_both(|town| {
        let scene = Scene::make(town);
        let people = everybody(town);
        for (turn, row) in TABLE.iter().filter(|row| row.method == "POST").enumerate() {
            let path = scene.path(row.path, row.private).unwrap();
            // Both are looked at before anybody asks who it is, so that one in four says as much as all, and others at the next route.
            let asks = people.iter().enumerate().filter(|(at, _)| one_in_four(turn, *at)).map(|(_, asking)| asking);
            // A letterbox takes a pass instead, and a session gives no right there.
            for asking in asks.clone().filter(|asking| asking.signed_in && !row.path.starts_with("/kit/{kit}/")) {
                // Even who may do nothing here hears of the token alone.
                for token in ["0123", ""] {
                    let page = asking.visitor.post(&path, &[("csrf", token)]);
                    let refused = page.status.as_u16() == 403 && page.text().contains("页面打开太久了");
                    assert!(refused, "{path} takes a wrong token from {}: {}", asking.name, page.status);
                }
            }
            for asking in asks {
                let request = axum::http::Request::post(&path)
                    .header("content-type", "application/x-www-form-urlencoded")
                    .header("origin", "https://evil.example");
                let body = format!("csrf={}", asking.visitor.csrf());
                let page = asking.visitor.ask(request, axum::body::Body::from(body));
                assert_eq!(page.status.as_u16(), 403, "{path} takes a form of another origin from {}", asking.name);
            }
        }
    });
}

#[test]
fn a_county_that_nobody_asked_for_by_name_is_not_guessed() {
    on_both(|town| {
        drop(town.another_county());
        let stranger = town.visitor().at_host("elsewhere.test");
        stranger.get("/").is(404);
    });
}

fn make_county_half(town: &Town, number: &str, organisation: &str, county: &Visitor) -> Vec<(&'static str, String)> {
    let staff = town.staff(StaffRole::Committee, town.village);
    let author = town.resident(town.villager(town.hamlet, town.household(town.hamlet, "桥头41号"), "闵秋生"));
    let (slip, proposal) = crate::proposal::shown(town, &crate::proposal::proposal_form(&author, "", "公开水塘承包款"));
    let form = staff
        .get(&format!("{organisation}/activity"))
        .form_ending("/activity")
        .set("kind", "training")
        .set("open_to", "invited")
        .set("purpose", "学记账")
        .set("held", &town.today().plus_days(3).to_string());
    let file = form
        .upload("files", "a.jpg", "image/jpeg", &crate::resolution::photo(7))
        .send()
        .is(303)
        .follow()
        .click("学记账")
        .links("材料1")
        .remove(0);
    let talk =
        crate::topic::hold_talk(&staff, number).rsplit('/').next().and_then(civic::id::MeetingId::parse).unwrap();
    let advice = town.deed(move |uow| {
        let mut point = store::decide::point::list_by_meeting(uow.tx, talk)?.remove(0);
        point.advice = Some(civic::decide::point::PanelAdvice::CommonGround);
        uow.update(&point, civic::record::AuditVerb::Change)
    });
    let report = crate::annual_report::publish(&crate::annual_report::report_form(county)).path;
    vec![
        ("/ideas/{id}", proposal),
        ("/announcements/{id}/files/{file}", crate::attachment::publish_a_file(town)),
        ("/api/v1/annual-reports/{id}", format!("/api/v1{report}")),
        ("/s/{code}/appeal", slip.replace("?sent=1", "/appeal")),
        ("/activities/{id}/files/{file}", file),
        ("/m/{number}/options", format!("/m/{number}/options")),
        ("/m/{number}/reach", format!("/m/{number}/reach")),
        ("/m/{number}/findings/{id}", format!("/m/{number}/findings/{}", advice.id)),
        ("/m/{number}/findings", format!("/m/{number}/findings")),
        ("/offers/{id}", crate::resource::want(&staff, "matter", "wiring", "1")),
        ("/annual-reports/{id}", report),
    ]
}

#[test]
fn every_route_of_a_witness_is_for_anybody_and_no_post_gets_more() {
    crate::town::on_both(|town| {
        town.visitor().get("/witness").is(404);
        app::record::witness::WitnessFolder::create(&town.data, ["江临市", ""], "https://city.example", [1; 32])
            .unwrap();
        // In the order of the routes. No county is registered, and the last one takes only a POST.
        let (routes, statuses) = (site::list_witness_routes(), [200, 200, 200, 404, 404, 404, 400]);
        assert_eq!(routes.len(), statuses.len());
        let everybody =
            [town.visitor(), town.staff(StaffRole::Committee, town.village), town.staff(StaffRole::County, town.root)];
        for ((path, _), status) in routes.into_iter().zip(statuses) {
            let path = path.replace("{token}", "x");
            let answers = everybody
                .each_ref()
                .map(|who| if status == 400 { who.post(&path, &[]) } else { who.get(&path) }.is(status).bytes);
            assert!(answers.iter().all(|one| *one == answers[0]), "{path}");
        }
    });
}
