//! The committed index: for each writing route, the steps of stories that get through it, and what they typed.

use super::answers::Answers;
use crate::crawl::ROUTES;
use serde::{Deserialize, Serialize};
use std::path::PathBuf;
use std::sync::LazyLock;

pub const STATES_PER_ROUTE: usize = 2;

/// The writing routes without a state, each with its reason.
const UNRECORDED: &[(&str, &str)] = &[
    ("/distributions/{id}/photos/settle", "it needs a doubtful photo, and the stories settle those of other sheets"),
    ("/factors/passkey", "the browser's authenticator signs a fresh challenge"),
    ("/held-access", "it follows a restore, whose database a state does not hold"),
    ("/kit/{kit}/files/{sha256}", "the kit's script uploads it, without a page"),
    ("/kit/{kit}/jottings", "the kit's script sends its notes, without a page"),
    ("/map/picker", "the map's script asks it, and it writes nothing"),
    ("/meetings/{id}/kit", "the kit's script asks for its pack, without a page"),
    ("/needs/alike", "the script asks it while somebody types, and it writes nothing"),
    ("/open311/v2/{file}", "a partner's program sends it"),
    ("/operator/mended", "it needs a fault of the clock or of a service, which a state does not hold"),
    ("/operator/services", "it needs a mock of the service, which a state does not hold"),
    ("/partners/{id}/endpoint", "it needs a mock of the partner, which a state does not hold"),
    ("/polls/{id}/photos/settle", "it needs a doubtful photo, and the stories settle those of other sheets"),
    ("/sign-in", "it only carries a form through the sign-in, and writes nothing"),
    ("/sign-in/code", "the code is drawn anew, and arrives by text message"),
    ("/sign-in/register", "it follows a code that arrives by text message"),
    ("/talks/kit", "the kit's script asks for a blank pack, without a page"),
];

/// The moment before a story sends one of its forms.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Start {
    pub route: String,
    pub story: String,
    /// Counts the story's forms of this route alone, so that other changes to the story do not move it.
    pub step: usize,
}

#[derive(Serialize, Deserialize)]
pub struct Entry {
    #[serde(flatten)]
    pub start: Start,
    /// The route of the page that shows the form.
    pub page: String,
    pub typed: Answers,
}

fn path() -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("tests/it/simulator/index.jsonl")
}

static INDEX: LazyLock<Vec<Entry>> = LazyLock::new(|| {
    std::fs::read_to_string(path()).unwrap().lines().map(|line| serde_json::from_str(line).unwrap()).collect()
});

pub fn save(entries: &[Entry]) {
    let lines = entries.iter().map(|entry| serde_json::to_string(entry).unwrap() + "\n");
    std::fs::write(path(), String::from_iter(lines)).unwrap();
}

pub fn list_entries(route: &str) -> Vec<&'static Entry> {
    INDEX.iter().filter(|entry| entry.start.route == route).collect()
}

pub fn list_writing_routes() -> Vec<&'static str> {
    let mut routes: Vec<_> = ROUTES.iter().filter(|route| route.method == "POST").map(|route| route.path).collect();
    routes.sort_unstable();
    routes
}

pub fn find_reason(route: &str) -> Option<&'static str> {
    UNRECORDED.iter().find(|(own, _)| *own == route).map(|(_, reason)| *reason)
}

#[test]
fn every_writing_route_has_a_state_or_a_reason_on_sqlite() {
    let routes = list_writing_routes();
    let undecided: Vec<_> =
        routes.iter().filter(|route| list_entries(route).is_empty() == find_reason(route).is_none()).collect();
    assert!(undecided.is_empty(), "send these forms in a story and run ./x simulate --index: {undecided:#?}");

    let named = INDEX.iter().map(|entry| &*entry.start.route).chain(UNRECORDED.iter().map(|(route, _)| *route));
    assert_eq!(Vec::from_iter(named.filter(|route| !routes.contains(route))), [""; 0], "these routes are gone");

    let listing = std::process::Command::new(std::env::current_exe().unwrap()).arg("--list").output().unwrap().stdout;
    let stories = String::from_utf8(listing).unwrap();
    for Entry { start, .. } in &*INDEX {
        assert!(
            stories.contains(&format!("{}: test", start.story)),
            "{} is gone: run ./x simulate --index",
            start.story
        );
    }
}
