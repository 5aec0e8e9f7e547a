//! A static copy of a county's public pages that opens in a browser without the program (limit AF10).
//!
//! The site is crawled in this process as an anonymous visitor, so the copy holds nothing that the pages withhold.

use crate::progress::ProgressLine;
use anyhow::{Result, bail};
use app::{App, Lang};
use axum::body::Body;
use axum::http::{Method, Request, header};
use civic::people::standing::Action;
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::path::Path;
use store::people::county::County;
use tower::ServiceExt;
use web::matches_route;

/// The crawl limit, far above the number of URLs in a large county. Reaching it is an error, never a silent truncation.
const CRAWLED_URLS_MAX: usize = 2_000_000;
/// Public routes that are skipped: pages that only respond to input, and share cards whose QR codes would lead to the
/// closed site.
const SKIPPED_ROUTES: [&str; 7] =
    ["/search", "/look-up", "/removal", "/card", "/card.jpg", "/talks/{id}/card", "/meetings/{id}/card"];
/// Query parameters that are skipped, because they only export or filter a list that is copied whole.
const SKIPPED_PARAMS: [&str; 3] = ["as", "category", "q"];
/// CSS that hides buttons whose target is not in the static copy, and shows other dead links as plain text.
const DEAD_LINK_STYLE: &str = "<style>a:not([href]){color:inherit}\
    a.btn:not([href]),nav a:not([href]),.foot a:not([href]){display:none!important}</style></head>";

/// Writes the copy into a new folder, with `index.html` as its home page. Returns the number of files.
pub fn write_static_site_copy(app: &App, county: &County, folder: &Path) -> Result<usize> {
    std::fs::create_dir(folder)?;
    let names = crawl_site(app, county, folder)?;
    let w = app.locale(Lang::Zh);
    let note =
        w.t1("retirement-copy", "day", w.format_full_day(&App::county_time_zone(county).local_day_of(app.now())));
    let body = format!("<body><div class=\"strip screen\"><div class=\"wrap\"><p>{note}</p></div></div>");
    let files: BTreeSet<&String> = names.values().collect();
    for path in files.iter().filter(|name| name.ends_with(".html")).map(|name| folder.join(name)) {
        let page = rewrite_links(&std::fs::read_to_string(&path)?, |link| names.get(link.address).cloned());
        let page = page.replacen("</head>", DEAD_LINK_STYLE, 1);
        std::fs::write(&path, strip_elements(&strip_elements(&page, "script"), "form").replacen("<body>", &body, 1))?;
    }
    let list: Vec<String> = names.iter().map(|(address, name)| format!("{address}\t{name}\n")).collect();
    std::fs::write(folder.join("addresses.tsv"), list.concat())?;
    Ok(files.len())
}

/// Crawls and saves every linked public page. Returns the file name for each URL.
fn crawl_site(app: &App, county: &County, folder: &Path) -> Result<BTreeMap<String, String>> {
    let public: Vec<&str> = site::routes()
        .iter()
        .filter(|route| route.method == Method::GET && route.action == Action::ReadPublic)
        .map(|route| route.path)
        .filter(|path| {
            !path.starts_with("/api/")
                && !path.ends_with(".atom")
                && !path.ends_with(".ics")
                && !SKIPPED_ROUTES.contains(path)
        })
        .chain(["/assets/{name}"])
        .collect();
    let wanted = |address: &str| {
        let mut fields = address.split(['?', '&']).skip(1).filter_map(|pair| pair.split_once('='));
        !fields.any(|(name, value)| SKIPPED_PARAMS.contains(&name) && !value.is_empty())
            && public.iter().any(|route| matches_route(route, address))
    };
    let mut seen: BTreeSet<String> =
        public.iter().filter(|path| !path.contains('{')).map(|path| (*path).to_owned()).collect();
    let mut queue: VecDeque<String> = seen.iter().cloned().collect();
    let (mut names, mut moved) = (BTreeMap::new(), Vec::new());
    let runtime = tokio::runtime::Builder::new_multi_thread().worker_threads(1).enable_all().build()?;
    let router = site::build_router(app.clone());
    let progress = ProgressLine::start_counter("Copying public pages", None);

    while let Some(address) = queue.pop_front() {
        progress.increment_counter();
        if seen.len() > CRAWLED_URLS_MAX {
            bail!("there are more than {CRAWLED_URLS_MAX} public addresses; the copy is not whole");
        }
        let request = Request::get(&address).header(header::HOST, county.host.as_deref().unwrap_or("localhost"));
        let (head, bytes) = runtime.block_on(async {
            let (head, body) = router.clone().oneshot(request.body(Body::empty())?).await?.into_parts();
            anyhow::Ok((head, axum::body::to_bytes(body, usize::MAX).await?))
        })?;
        let said =
            |name: header::HeaderName| head.headers.get(name).and_then(|value| value.to_str().ok()).unwrap_or_default();
        let mut follow = |next: &str| {
            if wanted(next) && seen.insert(next.to_owned()) {
                queue.push_back(next.to_owned());
            }
        };
        match head.status.as_u16() {
            200 => {
                let ending = file_extension_for_media_type(said(header::CONTENT_TYPE));
                if ending == "html" {
                    rewrite_links(&String::from_utf8_lossy(&bytes), |link| {
                        if !link.is_nofollow {
                            follow(link.address);
                        }
                        None
                    });
                }
                let name = if address == "/" { "index.html".to_owned() } else { format!("{}.{ending}", names.len()) };
                std::fs::write(folder.join(&name), &bytes)?;
                names.insert(address, name);
            }
            300..=399 => {
                let to = said(header::LOCATION).split('#').next().unwrap_or_default();
                follow(to);
                moved.push((address, to.to_owned()));
            }
            401 | 403 | 404 if address != "/" => {}
            status => bail!("{address} answered {status}; the copy is not whole"),
        }
    }
    for (from, to) in moved.into_iter().rev() {
        if let Some(name) = names.get(&to).cloned() {
            names.insert(from, name);
        }
    }
    Ok(names)
}

fn file_extension_for_media_type(media_type: &str) -> &'static str {
    let known = ["html", "css", "svg", "jpeg", "png", "webp", "json", "csv", "pdf", "toml"];
    known.into_iter().find(|ending| media_type.contains(ending)).unwrap_or("txt")
}

struct FoundLink<'p> {
    address: &'p str,
    /// Lists mark their filters and empty views so. Their combinations are hundreds of pages for each place.
    is_nofollow: bool,
}

/// Replaces each URL of this site by its file name, or drops the attribute if there is no file. Templates quote every
/// attribute and escape quotes in user text, so no text is mistaken for a link.
fn rewrite_links(page: &str, mut file_of: impl FnMut(FoundLink<'_>) -> Option<String>) -> String {
    [" href=\"", " src=\""].into_iter().fold(page.to_owned(), |page, attribute| {
        let mut pieces = page.split(attribute);
        let mut out = pieces.next().unwrap_or_default().to_owned();
        for piece in pieces {
            let Some((link, rest)) = piece.split_once('"').filter(|(link, _)| link.starts_with('/')) else {
                out.extend([attribute, piece]);
                continue;
            };
            let link = link.replace("&amp;", "&").replace("&#38;", "&");
            let (address, fragment) = link.split_at(link.find('#').unwrap_or(link.len()));
            let is_nofollow = rest.starts_with(" rel=\"nofollow\"");
            if let Some(file) = file_of(FoundLink { address, is_nofollow }) {
                out.extend([attribute, file.as_str(), fragment, "\""]);
            }
            out.push_str(rest);
        }
        out
    })
}

/// Removes all elements with this tag name, which must not nest.
fn strip_elements(page: &str, element: &str) -> String {
    let (open, close) = (format!("<{element}"), format!("</{element}>"));
    page.split(&close).filter_map(|piece| piece.split(&open).next()).collect()
}
