//! Reads what a page offers.

use crate::crawl::route_of;
use crate::page::{Form, Page};

pub struct Offer {
    pub route: &'static str,
    pub form: Form,
}

pub struct Link {
    pub route: &'static str,
    pub href: String,
}

pub fn name_route(method: &str, address: &str) -> &'static str {
    route_of(method, address.split('#').next().unwrap()).map_or("an unknown route", |route| route.path)
}

/// The page of the thing to which an address belongs, such as `/projects/7` for `/projects/7/state`.
pub fn cut_to_thing(address: &str) -> String {
    Vec::from_iter(address.split(['?', '#']).next().unwrap().split('/').take(3)).join("/")
}

pub fn is_html(page: &Page) -> bool {
    page.header("content-type").is_some_and(|kind| kind.contains("html"))
}

pub fn list_offers(page: &Page) -> Vec<Offer> {
    let forms = page.forms().into_iter().filter(Form::writes);
    let sendable = forms.filter(|form| form.has_plain_button() || !form.buttons().is_empty());

    sendable.map(|form| Offer { route: name_route("POST", &form.action), form }).collect()
}

/// The links of the page's own content and of a print's tools, files included.
pub fn list_links(page: &Page) -> Vec<Link> {
    let html = page.html();
    let cut = |start, end| html.split_once(start).map_or("", |(_, rest)| rest.split(end).next().unwrap());
    let main = [cut("<p class=\"tools\">", "</p>"), cut("<main", "</main>")].concat();
    let here = page.path.split('?').next().unwrap();

    let complete = |href: String| if href.starts_with('?') { format!("{here}{href}") } else { href };
    let hrefs = testkit::html::find_links(&main, "").into_iter().map(complete).filter(|href| href.starts_with('/'));
    let links =
        hrefs.map(|href| Link { route: name_route("GET", &href), href: href.split('#').next().unwrap().to_owned() });
    // It would change the language of all later pages.
    links.filter(|link| link.route != "/set").collect()
}

/// The errors above a form, or the beginning of an error page.
pub fn read_errors(page: &Page) -> String {
    let html = page.html();
    let list =
        html.rsplit_once("bad-sum\" role").or(html.split_once("<main")).and_then(|(_, rest)| rest.split_once('>'));
    let text = testkit::html::extract_text(list.map_or("", |(_, rest)| rest.split("</ul>").next().unwrap()));

    text.chars().take(140).collect()
}

/// The beginning of what the page says below its heading.
pub fn read_beginning(page: &Page) -> String {
    let html = page.html();
    let main = html.find("<h1").map_or("", |start| html[start..].split("</main>").next().unwrap());

    testkit::html::extract_text(main).chars().take(400).collect()
}

/// A record's history rightly names earlier states, and steps that were taken back.
pub fn remove_history(html: &str) -> String {
    let Some((before, rest)) = html.split_once("<section id=\"record-history\">") else { return html.to_owned() };
    let after = rest.split_once("</section>").map_or("", |(_, after)| after);

    format!("{before}{after}")
}
