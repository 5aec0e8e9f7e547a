//! Reads everything that one visitor can reach: it follows links, sends search forms and unpacks downloads.

use crate::page::{Page, Visitor};
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::io::Read;
use std::sync::LazyLock;
use testkit::route::RouteIndex;

/// Links followed for one route with the same names in its query. Calendars and filters would go on without end.
const ALIKE_MAX: usize = 3;

/// One answer that the visitor got.
pub struct Seen {
    /// The route as the site declares it.
    pub route: &'static str,
    pub path: String,
    /// The whole body; of a workbook or an archive, all its parts.
    pub body: String,
}

pub static ROUTES: LazyLock<Vec<web::Route>> = LazyLock::new(site::routes);

/// The route that answers a request.
pub fn route_of(method: &str, path: &str) -> Option<&'static web::Route> {
    static INDEX: LazyLock<RouteIndex> =
        LazyLock::new(|| RouteIndex::new(ROUTES.iter().map(|route| (route.method.as_str(), route.path)).collect()));
    INDEX.find_matching_route(method, path).map(|at| &ROUTES[at])
}

/// The text of a body. A PDF has none here: it holds glyphs, and is set from the same data as its page.
pub fn unpacked(bytes: &[u8]) -> String {
    if !bytes.starts_with(b"PK") {
        return String::from_utf8(bytes.to_vec()).unwrap_or_default();
    }
    let mut zip = zip::ZipArchive::new(std::io::Cursor::new(bytes)).unwrap();
    let parts = zip.len();
    let part = |at| {
        let mut part = Vec::new();
        zip.by_index(at).unwrap().read_to_end(&mut part).unwrap();
        unpacked(&part)
    };
    (0..parts).map(part).collect()
}

/// Where a page leads: its links, and its search forms filled with each of `searches`.
fn onward(page: &Page, searches: &[&str]) -> Vec<String> {
    let here = page.path.split('?').next().unwrap();
    let whole = |link: &str| if link.starts_with('/') { link.to_owned() } else { format!("{here}{link}") };
    let links = page.links("").into_iter().filter(|link| link.starts_with(['/', '?']));
    let mut found: Vec<String> = links.map(|link| whole(link.split('#').next().unwrap())).collect();
    for form in page.forms().iter().filter(|form| !form.writes()) {
        let Some(field) = form.typed().first().copied() else { continue };
        for words in searches {
            let action = whole(form.action.split(['?', '#']).next().unwrap());
            found.push(format!("{action}?{}", form.clone().set(field, words).query()));
        }
    }
    found
}

/// Opens every path of `seeds`, and what these lead to.
pub fn everything(who: &Visitor, seeds: &[String], searches: &[&str]) -> Vec<Seen> {
    follow_links(|path| who.get(path), seeds, searches)
}

pub fn follow_links(mut get: impl FnMut(&str) -> Page, seeds: &[String], searches: &[&str]) -> Vec<Seen> {
    let mut known = BTreeSet::new();
    let mut next: VecDeque<String> = seeds.iter().filter(|path| known.insert((*path).clone())).cloned().collect();
    let (mut seen, mut alike) = (Vec::new(), BTreeMap::<_, usize>::new());
    while let Some(path) = next.pop_front() {
        let route = route_of("GET", &path).unwrap_or_else(|| panic!("no route for {path}")).path;
        // `/set` would change the language half-way.
        if ["/set", "/assets/{name}"].contains(&route) || path.contains("as=pdf") || path.contains("as=docx") {
            continue;
        }
        let page = get(&path);
        assert!(!page.status.is_server_error(), "{path} answers {}", page.status);
        if !page.status.is_success() {
            continue;
        }
        if page.header("content-type").is_some_and(|kind| kind.starts_with("text/html")) {
            for link in onward(&page, searches).into_iter().filter(|link| known.insert(link.clone())) {
                let Some(to) = route_of("GET", &link) else { continue };
                let names: String = link.split(['?', '&']).skip(1).filter_map(|pair| pair.split('=').next()).collect();
                let followed = alike.entry((to.path, names)).or_default();
                *followed += 1;
                if *followed <= ALIKE_MAX {
                    next.push_back(link);
                }
            }
        }
        seen.push(Seen { route, path, body: unpacked(&page.bytes) });
    }
    seen
}
