//! The head of a page: where it stands, its title and state, at most one solid button, and folds for the rest.

use super::address::Address;
use crate::PageLayout;
use app::Locale;
use askama::Template;
use std::fmt::Display;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Link {
    pub href: String,
    pub text: String,
}

impl Link {
    pub fn new(href: impl Into<String>, text: impl Into<String>) -> Self {
        Self { href: href.into(), text: text.into() }
    }
}

/// A fold without links is left out.
#[derive(Clone, Debug)]
pub struct Fold {
    pub label: String,
    pub links: Vec<Link>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TagKind {
    Open,
    /// An office owes something.
    Late,
    /// The reader must act.
    Yours,
    /// Not begun, or not done.
    Idle,
    /// It has no ground, so that open things stand out.
    Ended,
}

impl TagKind {
    pub const fn open_if(is_open: bool) -> Self {
        if is_open { Self::Open } else { Self::Ended }
    }
}

/// A state, always as a word and never as a colour alone.
#[derive(Clone, Debug, Template)]
#[template(path = "pattern/tag.html")]
pub struct Tag {
    pub text: String,
    pub kind: TagKind,
}

impl Tag {
    pub fn new(text: impl Into<String>, kind: TagKind) -> Self {
        Self { text: text.into(), kind }
    }

    const fn class(&self) -> &'static str {
        match self.kind {
            TagKind::Open => "tag",
            TagKind::Late => "tag late",
            TagKind::Yours => "tag yours",
            TagKind::Idle => "tag idle",
            TagKind::Ended => "tag ended",
        }
    }
}

#[derive(Clone, Debug, Default, Template)]
#[template(path = "pattern/head.html")]
pub struct Head {
    pub title: String,
    /// Whether the title is set in the Song face, as on pages that are shown to guests.
    pub is_display: bool,
    /// The first crumb of a page that belongs to a matter.
    pub matter: Option<Link>,
    pub crumbs: Vec<Link>,
    /// The last crumb, which is no link.
    pub location: Option<String>,
    pub tag: Option<Tag>,
    pub lead: Option<String>,
    /// Short facts in one line.
    pub facts: Vec<String>,
    pub folds: Vec<Fold>,
    /// A plain button beside the folds, such as 投屏.
    pub button: Option<Link>,
    /// The one solid button.
    pub action: Option<Link>,
}

impl Head {
    pub fn new(title: impl Into<String>) -> Self {
        Self { title: title.into(), ..Self::default() }
    }

    /// Leads back to the page of the thing that this page is about.
    #[must_use]
    pub fn under(self, href: impl Display, text: impl Display) -> Self {
        Self { crumbs: vec![Link::new(href.to_string(), text.to_string())], ..self }
    }

    /// Adds a short fact under the title.
    #[must_use]
    pub fn about(mut self, fact: impl Display) -> Self {
        self.facts.push(fact.to_string());
        self
    }

    /// Puts further pages into the fold 更多.
    pub fn add_more(&mut self, links: impl IntoIterator<Item = Link>, w: &Locale) {
        let mut links: Vec<Link> = links.into_iter().collect();
        if links.is_empty() {
            return;
        }

        let label = w.t("board-more");
        match self.folds.iter_mut().find(|fold| fold.label == label) {
            Some(fold) => fold.links.append(&mut links),
            None => self.folds.push(Fold { label, links }),
        }
    }

    pub fn add_exports(&mut self, here: &Address, w: &Locale) {
        let links = [("xlsx", "list-xlsx"), ("csv", "list-csv")];
        let links = links.map(|(format, key)| Link::new(here.with("as", format).href(), w.t(key)));
        self.folds.push(Fold { label: w.t("board-export"), links: links.into() });
    }

    /// Adds what the layout knows about this page: its matter or the list above it, and the further pages of a menu entry.
    pub fn add_menu_links(&mut self, layout: &PageLayout) {
        self.add_more(layout.menu.list_related_links(), &layout.w);
        self.matter.clone_from(&layout.matter);
        if self.crumbs.is_empty() && self.matter.is_none() {
            self.crumbs.extend(layout.menu.find_list_above());
        }
    }

    fn list_crumbs(&self) -> Vec<&Link> {
        let is_other = |crumb: &&Link| self.matter.as_ref().is_none_or(|matter| matter.href != crumb.href);
        self.matter.iter().chain(self.crumbs.iter().filter(is_other)).collect()
    }

    fn has_buttons(&self) -> bool {
        self.button.is_some() || self.action.is_some()
    }

    fn has_acts(&self) -> bool {
        self.folds.iter().any(|fold| !fold.links.is_empty()) || self.has_buttons()
    }
}
