//! Every public page has a card for the chat group, and nothing private gets onto one.

use crate::matrix::{Scene, pages_of_residents};
use crate::page::Page;
use crate::town::{HOST, on_both};
use civic::people::standing::StaffRole;
use std::collections::BTreeSet;

/// Beginnings of the routes for anybody that have no card.
const WITHOUT: &[(&str, &str)] = &[
    ("/s/ /q/ /reports/ /removal/ /staff-link/", "the address is somebody's secret"),
    ("/search /look-up /sample", "the page answers what somebody typed"),
    ("/need /danger /removal /stop /sign-in /demo", "a form"),
    ("/in-browser", "the way out of WeChat"),
    ("/talks/{id}/point/", "the slip of one speaker"),
];

/// A preview tag, as a chat program reads it.
fn tag(page: &Page, name: &str) -> Option<String> {
    let html = page.html();
    let (head, _) = html.split_once("</head>")?;
    let (_, rest) = head.split_once(&format!("<meta property=\"og:{name}\" content=\""))?;
    Some(rest.split('"').next()?.replace("&#38;", "&"))
}

fn path_of(address: &str) -> &str {
    address.strip_prefix(&format!("https://{HOST}")).unwrap_or_else(|| panic!("{address} is no whole address"))
}

/// The address in the code of a card.
fn scanned(picture: &Page) -> String {
    assert_eq!(picture.header("content-type"), Some("image/jpeg"), "{}", picture.path);
    let grey = image::load_from_memory(&picture.bytes).unwrap().into_luma8();
    let [wide, high] = [grey.width(), grey.height()].map(|side| usize::try_from(side).unwrap());
    let mut scan = rqrr::PreparedImage::prepare_from_greyscale(wide, high, |x, y| grey.as_raw()[y * wide + x]);
    let read = scan.detect_grids().iter().find_map(|grid| grid.decode().ok());
    read.unwrap_or_else(|| panic!("{} has no code that can be read", picture.path)).1
}

#[test]
#[ignore = "long: needs fonts"]
fn every_kind_of_public_page_has_a_card_that_is_the_same_for_all_and_opens_a_light_page() {
    on_both(|town| {
        let scene = Scene::make(town);
        let (anybody, committee) = (town.visitor(), town.staff(StaffRole::Committee, town.village));
        let (mut wrong, mut drawn) = (Vec::new(), BTreeSet::new());
        for (route, _) in pages_of_residents().filter(|(route, signed_in)| !signed_in && !route.contains('.')) {
            let path = scene.path(route, false).unwrap();
            let page = anybody.get(&path);
            if page.status != 200 || !page.header("content-type").is_some_and(|kind| kind.starts_with("text/html")) {
                continue;
            }
            let tags = |page: &Page| ["title", "description", "image", "url"].map(|name| tag(page, name));
            let reads =
                crate::crawl::route_of("GET", &path).unwrap().action == civic::people::standing::Action::ReadPublic;
            if !reads || WITHOUT.iter().flat_map(|(starts, _)| starts.split(' ')).any(|start| route.starts_with(start))
            {
                assert_eq!(tag(&page, "url"), None, "{route}");
                continue;
            }
            let [Some(title), Some(line), Some(picture), Some(to)] = tags(&page) else {
                wrong.push(format!("{route} has no tags"));
                continue;
            };
            assert!(!title.is_empty() && !line.is_empty() && !line.contains('\n'), "{route}: {title}, {line}");
            // The first page shows the place that its reader looked at last.
            if route != "/" && tags(&committee.get(&path)) != tags(&page) {
                wrong.push(format!("{route} tells something else to an officer"));
            }
            assert!(anybody.weight(path_of(&to)) <= 14 * 1024, "{to}");
            if !route.ends_with("/card") && !["/", "/p/{code}", "/p/{code}/week"].contains(&route) {
                let card =
                    anybody.get(&page.links("发到群里").pop().unwrap_or_else(|| panic!("{route} has no button"))).ok();
                assert!(card.html().contains(&format!("src=\"{}\"", path_of(&picture))), "{route}");
                card.hides("李秀英").hides("葛长");
            }
            // Drawing is the dear part, and does not depend on the engine.
            if drawn.insert(route.split('/').nth(1).unwrap()) && town.engine.eq_ignore_ascii_case("sqlite") {
                assert!(to.starts_with(&scanned(&anybody.get(path_of(&picture)).ok())), "{route}");
            }
        }
        assert_eq!(wrong, [""; 0]);
        assert!(drawn.len() > 30, "{drawn:?}");

        let drafts = ["/meetings/{id}/call", "/projects/{id}"].map(|route| scene.path(route, true).unwrap());
        let [meeting, project] = drafts.each_ref().map(|path| path.trim_end_matches("/call"));
        let slip = scene.path("/s/{code}", false).unwrap();
        for private in
            [meeting, project, slip.as_str(), "/roll", "/meetings/new", "//elsewhere.example", "/rules/<b>", ""]
        {
            committee.get(&format!("/card?of={}", private.replace('<', "%3C").replace('>', "%3E"))).is(404);
        }
        committee.get(&format!("{meeting}/card.jpg")).is(404);
        assert_eq!(tag(&committee.get(project), "title"), None);
    });
}

#[test]
#[ignore = "ci: needs fonts"]
fn an_invitation_says_day_hour_yard_and_matter_and_its_code_opens_the_meeting() {
    on_both(|town| {
        let (committee, number) = crate::meeting::topic(town);
        let called = crate::meeting::call_form(&committee, &number, "2026-04-12", "2026-04-16").send().is(303);
        let (meeting, anybody) = (crate::meeting::address(&called), town.visitor());
        let matter = tag(&anybody.get(&format!("/m/{number}")), "title").unwrap();
        for page in [meeting.clone(), format!("{meeting}/notice")] {
            let card = anybody.get(&anybody.get(&page).ok().links("发到群里")[0]).ok();
            card.says("4月16日").says("19:30").says("地点：葛家院子").says(&matter);
        }
        for page in [meeting, crate::topic::hold_talk(&committee, &number)] {
            assert_eq!(path_of(&scanned(&anybody.get(&format!("{page}/card.jpg")).ok())), page);
        }
    });
}
