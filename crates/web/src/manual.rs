//! The Chinese manual, embedded from `docs/manual`. `docs/developing/navigation.md` describes its front matter.

use crate::MenuEntry;
use civic::spelling::fold_spelling;
use civic::synonyms::TextIndex;
use civic::token::StrEnum;
use pulldown_cmark::{Event, Parser, Tag, TagEnd};
use std::borrow::Cow;
use std::sync::LazyLock;

#[derive(rust_embed::RustEmbed)]
#[folder = "../../docs/manual/"]
struct ManualFiles;

/// The page for one task.
pub struct ManualPage {
    pub slug: String,
    pub title: String,
    /// The task begins at the first entry.
    pub entries: Vec<MenuEntry>,
    pub routes: Vec<String>,
    keywords: Vec<String>,
    readers: String,
    markdown: String,
}

/// The pages, in the order of the table of contents.
static PAGES: LazyLock<Vec<ManualPage>> = LazyLock::new(|| {
    let contents = read_text("README.md").unwrap_or_default();
    let pages = Parser::new(&contents).filter_map(|event| match event {
        Event::Start(Tag::Link { dest_url, .. }) => ManualPage::load(&dest_url),
        _ => None,
    });
    pages.collect()
});

fn read_text(name: &str) -> Option<String> {
    String::from_utf8(ManualFiles::get(name)?.data.into_owned()).ok()
}

impl ManualPage {
    fn load(name: &str) -> Option<Self> {
        let text = read_text(name)?;
        let (front_matter, markdown) = text.strip_prefix("---")?.split_once("\n---")?;
        let values = |key: &str| -> Vec<String> {
            let line = front_matter.lines().find_map(|line| line.strip_prefix(key));
            line.unwrap_or_default().split_whitespace().map(str::to_owned).collect()
        };
        Some(Self {
            slug: name.strip_suffix(".md")?.to_owned(),
            title: markdown.lines().find_map(|line| line.strip_prefix("# "))?.to_owned(),
            entries: values("entries:").iter().filter_map(|word| MenuEntry::parse(word)).collect(),
            routes: values("routes:"),
            keywords: values("keywords:"),
            readers: values("readers:").concat(),
            markdown: markdown.to_owned(),
        })
    }

    pub fn href(&self) -> String {
        format!("/help/{}", self.slug)
    }

    pub fn is_written_for(&self, staff: bool) -> bool {
        self.readers != if staff { "residents" } else { "staff" }
    }

    /// Whether the whole query is part of the title, or a keyword.
    fn is_about(&self, query: &str) -> bool {
        fold_spelling(&self.title).contains(query) || self.keywords.iter().any(|word| fold_spelling(word) == query)
    }

    /// `query` must be folded.
    pub fn is_named_in(&self, query: &str) -> bool {
        self.is_about(query) || self.keywords.iter().any(|word| query.contains(&fold_spelling(word)))
    }

    /// The page without its title.
    pub fn render_body(&self) -> String {
        render_markdown(&self.markdown)
    }
}

/// Renders a page without its title, and turns its links between files into the site's URLs.
fn render_markdown(markdown: &str) -> String {
    let after_title =
        Parser::new(markdown).skip_while(|event| !matches!(event, Event::End(TagEnd::Heading(_)))).skip(1);
    let events = after_title.map(|mut event| {
        if let Event::Start(Tag::Link { dest_url, .. } | Tag::Image { dest_url, .. }) = &mut event {
            *dest_url = format!("/help/{}", dest_url.trim_end_matches(".md")).into();
        }
        event
    });
    let mut html = String::new();
    pulldown_cmark::html::push_html(&mut html, events);
    html
}

pub fn render_contents() -> String {
    render_markdown(&read_text("README.md").unwrap_or_default())
}

pub fn list_pages() -> &'static [ManualPage] {
    &PAGES
}

pub fn find_page(slug: &str) -> Option<&'static ManualPage> {
    PAGES.iter().find(|page| page.slug == slug)
}

pub fn find_picture(name: &str) -> Option<Cow<'static, [u8]>> {
    let path = ManualFiles::iter().find(|path| path.strip_prefix("pictures/") == Some(name))?;
    ManualFiles::get(&path).map(|file| file.data)
}

/// The task that names the route, or else the first task of its menu entry. Staff get their own tasks first.
pub(crate) fn find_task_for_page(route: &str, entry: MenuEntry, staff: bool) -> Option<&'static ManualPage> {
    let names_route = |page: &ManualPage| page.routes.iter().any(|named| named == route);
    let fitting =
        PAGES.iter().filter(|page| names_route(page) || (entry != MenuEntry::Help && page.entries.contains(&entry)));
    fitting.min_by_key(|page| {
        (!page.is_written_for(staff), !names_route(page), page.entries.first() != Some(&entry), page.readers != "staff")
    })
}

/// Ranks whole pages, the nearest first. Title and keywords count three times. `query` must be folded.
///
/// Staff also help residents, so their own pages only count half as much again. Anybody else gets the staff's pages last,
/// unless the query names one exactly, as that of a clerk who cannot sign in.
pub fn search_tasks(query: &str, staff: bool) -> Vec<&'static ManualPage> {
    static INDEX: LazyLock<TextIndex> = LazyLock::new(|| {
        let texts =
            PAGES.iter().map(|page| format!("{} {} ", page.title, page.keywords.join(" ")).repeat(3) + &page.markdown);
        TextIndex::new(texts.map(|text| fold_spelling(&text)))
    });

    let weights = INDEX.weigh_texts(query).into_iter();
    let mut found: Vec<_> = weights.filter_map(|(at, weight)| Some((PAGES.get(at)?, weight))).collect();
    found.sort_by_cached_key(|(page, weight)| {
        let is_own = page.is_written_for(staff);
        let is_last = !staff && !is_own && !page.is_about(query);
        (is_last, -weight * if is_own { 3 } else { 2 })
    });
    found.into_iter().map(|(page, _)| page).collect()
}
