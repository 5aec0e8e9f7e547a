//! The head of a page: where it stands, its title and state, at most one solid button, and folds for the rest.

use askama::Template;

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
    /// Not begun, or not done.
    Idle,
    /// It has no ground, so that open things stand out.
    Ended,
}

/// A state, always as a word and never as a colour alone.
#[derive(Clone, Debug, Template)]
#[template(path = "pattern/tag.html")]
pub struct Tag {
    pub text: String,
    pub kind: TagKind,
}

impl Tag {
    const fn class(&self) -> &'static str {
        match self.kind {
            TagKind::Open => "tag",
            TagKind::Late => "tag late",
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

    fn has_acts(&self) -> bool {
        self.folds.iter().any(|fold| !fold.links.is_empty()) || self.button.is_some() || self.action.is_some()
    }
}
