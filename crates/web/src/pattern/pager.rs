//! The foot of a list or a gallery.

use super::head::Link;
use app::Locale;
use askama::Template;

#[derive(Clone, Debug)]
struct PageLink {
    link: Link,
    is_current: bool,
}

/// The foot of a list: its total, and the links to its other pages.
#[derive(Clone, Debug, Template)]
#[template(path = "pattern/pager.html")]
pub struct Pager {
    total: String,
    pages: Vec<PageLink>,
    next: Option<Link>,
    label: String,
}

impl Pager {
    /// How many pages are offered on each side of the current one.
    const REACH: u32 = 2;

    /// Reads the query field `page`, which counts from 1.
    pub fn parse_page(text: &str) -> u32 {
        text.parse().ok().filter(|page| (1..=100_000).contains(page)).unwrap_or(1)
    }

    /// Numbered pages, for a list that is loaded whole. The first page is always offered.
    pub fn new(href: &str, current: u32, page_count: u32, total: String, w: &Locale) -> Self {
        let href_of = |page: u32| format!("{href}{}page={page}", if href.contains('?') { '&' } else { '?' });
        let near = current.saturating_sub(Self::REACH).max(2)..=page_count.min(current + Self::REACH);
        let first = (page_count > 1 || current > 1).then_some(1);

        let pages = first
            .into_iter()
            .chain(near)
            .map(|page| PageLink { link: Link::new(href_of(page), page.to_string()), is_current: page == current });
        Self {
            pages: pages.collect(),
            ..Self::by_key(None, (current < page_count).then(|| href_of(current + 1)), total, w)
        }
    }

    /// For a list that grows with the years. It goes on from the key of its last row, so a late page costs no more than the first.
    pub fn by_key(first: Option<String>, next: Option<String>, total: String, w: &Locale) -> Self {
        Self {
            total,
            pages: first
                .into_iter()
                .map(|href| PageLink { link: Link::new(href, w.t("pager-first")), is_current: false })
                .collect(),
            next: next.map(|href| Link::new(href, w.t("pager-next"))),
            label: w.t("pager-label"),
        }
    }
}
