//! Builds the links of one page's menu.

use super::MenuEntry;
use super::section::{BOARD, MONEY, MenuSection, RESIDENT, Sections, find_staff_sections};
use crate::pattern::Link;
use crate::{ListItemLinkView, Mark, NavLink, RequestContext};
use app::Result;
use civic::id::CashbookId;
use civic::people::place::{PlaceCode, PlaceLevel};
use civic::people::standing::{Action, roles_permitted_for_action};
use civic::token::StrEnum;
use store::cash::{cashbook, levy};

/// How many of a section's entries the side navigation names under it.
const HINTED_ENTRIES_MAX: usize = 3;

fn strip_hamlet(code: &str) -> &str {
    code.split('-').next().unwrap_or(code)
}

/// The menu of one user on one page.
#[derive(Clone)]
pub struct Menu {
    ctx: RequestContext,
    staff_sections: Option<Sections>,
    /// The code of the place where the user works or lives, or that a visitor opened last.
    own_place: String,
    /// The code of the place whose lists the entries open.
    place: String,
    /// Without a book or a levy, the menu offers no entry for it.
    book: Option<CashbookId>,
    has_levy: bool,
}

impl Menu {
    pub(crate) fn new(ctx: &RequestContext) -> Self {
        let own = ctx.signed.as_ref().map(|signed| signed.own_place);
        let own = own.or_else(|| ctx.cookie("place").and_then(PlaceCode::parse));
        let own_place = own.map_or_else(|| format!("{:0<12}", ctx.county.division_code), |code| code.to_string());
        Self {
            staff_sections: find_staff_sections(ctx),
            place: own_place.clone(),
            own_place,
            book: None,
            has_levy: false,
            ctx: ctx.clone(),
        }
    }

    /// Follows the page's place. A county's announcement must not lead a villager to the county's lists, so a place above
    /// the user's own counts only if the URL asks for it.
    pub(crate) fn set_page_place(&mut self, code: &str) {
        let is_above = self.own_place.starts_with(code.trim_end_matches("000"));
        if !is_above || self.ctx.here.contains(code) {
            code.clone_into(&mut self.place);
        }
    }

    pub(crate) async fn load_money_entries(&mut self, book: Option<CashbookId>) -> Result<()> {
        let (Some(code), today) = (PlaceCode::parse(strip_hamlet(&self.place)), self.ctx.today) else { return Ok(()) };
        let read = self.ctx.read_transaction(move |tx| {
            if let Some(id) = book {
                // The book's own page has read this row already.
                let village = tx.get(id)?.village;
                return Ok((book, !levy::list_public_within_place(tx, village, None, 1)?.is_empty()));
            }
            let place = match store::people::place::get_by_code(tx, code, today) {
                Err(store::Error::Missing) => return Ok((book, false)),
                found => found?,
            };
            let needs_book = place.kind.level() == PlaceLevel::Village;
            let books = if needs_book { cashbook::list_within_place(tx, place.id, None, 10)? } else { Vec::new() };
            let book = books.iter().min_by_key(|row| row.0.body).map(|row| row.0.id);
            Ok((book, !levy::list_public_within_place(tx, place.id, None, 1)?.is_empty()))
        });
        (self.book, self.has_levy) = read.await?;
        Ok(())
    }

    pub const fn is_for_staff(&self) -> bool {
        self.staff_sections.is_some()
    }

    pub fn body_class(&self) -> String {
        format!(
            "framed{}{}",
            if self.is_for_staff() { " staff" } else { "" },
            if self.url_without_help().is_some() { " with-help" } else { "" }
        )
    }

    pub fn is_at(&self, entry: MenuEntry) -> bool {
        self.ctx.menu_entry == entry
    }

    fn sections(&self) -> Sections {
        self.staff_sections.unwrap_or(RESIDENT)
    }

    fn may_open(&self, action: Action) -> bool {
        let mut posts = self.ctx.signed.iter().flat_map(|signed| &signed.standings);
        let is_host = self.ctx.acting_organisation().is_some_and(|own| own.kind.can_host_surveys());
        action == Action::ReadPublic
            || (action == Action::HostSurvey && is_host)
            || posts.any(|one| roles_permitted_for_action(action).contains(&one.role))
    }

    fn build_href(&self, entry: MenuEntry, place: &str) -> Option<String> {
        let (pattern, action) = entry.target();
        let is_organisation = self.ctx.acting_organisation().is_some();
        Some(match entry {
            MenuEntry::Work if is_organisation => crate::parts::organisation::WORK_LIST_PATH.to_owned(),
            MenuEntry::Needs if is_organisation => format!("/ideas?at={place}"),
            MenuEntry::Needs if !self.is_for_staff() => format!("/need?at={place}"),
            MenuEntry::Needs if !self.may_open(action) => "/heard".to_owned(),
            MenuEntry::Sharing | MenuEntry::Bills | MenuEntry::Months => {
                pattern.replace("{id}", &self.book?.to_string())
            }
            MenuEntry::Levies if !self.has_levy && !self.is_at(entry) => return None,
            // A hamlet's residents use the whole village's facilities.
            MenuEntry::Facilities => pattern.replace("{code}", strip_hamlet(place)),
            _ if !self.may_open(action) => return None,
            _ => pattern.replace("{code}", place),
        })
    }

    /// The link to an entry with its one-line description, if the user may open it.
    pub fn describe_entry(&self, entry: MenuEntry) -> Option<ListItemLinkView> {
        let w = self.ctx.locale();
        let text = w.t(&format!("menu-hint-{}", entry.as_str()));
        Some(ListItemLinkView { href: self.build_href(entry, &self.place)?, name: w.enum_label(entry), text })
    }

    /// The entries of the residents' notice board.
    pub fn list_board_entries(&self) -> Vec<ListItemLinkView> {
        let describe = |entry: &MenuEntry| {
            Some(ListItemLinkView { name: self.format_entry_name(*entry, BOARD), ..self.describe_entry(*entry)? })
        };
        BOARD.iter().filter_map(describe).collect()
    }

    fn format_entry_name(&self, entry: MenuEntry, siblings: &[MenuEntry]) -> String {
        let w = self.ctx.locale();
        if entry == MenuEntry::Cash && siblings != MONEY { w.t("cash-title") } else { w.enum_label(entry) }
    }

    fn contains_current_entry(&self, entries: &[MenuEntry]) -> bool {
        let current = self.ctx.menu_entry;
        entries.contains(if MONEY.contains(&current) { &MenuEntry::Cash } else { &current })
    }

    fn build_section_href(&self, section: MenuSection, entries: &[MenuEntry]) -> Option<String> {
        let place = if self.is_for_staff() { &self.own_place } else { &self.place };
        match section {
            MenuSection::Near if self.ctx.signed.is_some() => Some(format!("/p/{}", self.own_place)),
            // Reading about another hamlet must not file a resident's next need there.
            MenuSection::Say if self.ctx.signed.is_some() => self.build_href(MenuEntry::Needs, &self.own_place),
            MenuSection::Near => Some(format!("/p/{place}")),
            MenuSection::Public if !self.is_for_staff() => Some(format!("/p/{place}/public")),
            MenuSection::Organisation => Some(format!("/organisations/{}", self.ctx.acting_organisation()?.id)),
            _ => entries.iter().find_map(|entry| self.build_href(*entry, place)),
        }
    }

    /// Each section's link, with a hint at its entries for staff.
    pub(crate) fn list_sections(&self) -> Vec<(NavLink, String)> {
        let w = self.ctx.locale();
        let link = |(section, entries): &(MenuSection, &[MenuEntry])| {
            let href = self.build_section_href(*section, entries)?;
            let text = w.enum_label(*section);
            let open = entries.iter().filter(|entry| self.is_for_staff() && self.build_href(**entry, "").is_some());
            let names: Vec<String> =
                open.map(|entry| w.enum_label(*entry)).filter(|name| *name != text).take(HINTED_ENTRIES_MAX).collect();
            let hint = w.join_names(&names);
            Some((NavLink { href, text, here: self.contains_current_entry(entries) }, hint))
        };
        self.sections().iter().filter_map(link).collect()
    }

    fn is_on_first_page(&self) -> bool {
        let is_own =
            self.ctx.acting_organisation().is_some_and(|own| self.ctx.path == format!("/organisations/{}", own.id));
        is_own || self.ctx.is_marked(Mark::FirstPage) || self.ctx.menu_entry.is_first_page(&self.ctx.route)
    }

    /// The entries of the current section. Empty on the pages below an entry, and in a section of one entry.
    pub(crate) fn list_entries(&self) -> Vec<NavLink> {
        let mut groups = std::iter::once(MONEY).chain(self.sections().iter().map(|(_, entries)| *entries));
        let entries = groups.find(|entries| entries.contains(&self.ctx.menu_entry));
        let entries = entries.filter(|entries| entries.len() > 1 && self.is_on_first_page()).unwrap_or_default();
        let link = |entry: &MenuEntry| {
            let (href, text) = (self.build_href(*entry, &self.place)?, self.format_entry_name(*entry, entries));
            Some(NavLink { href, text, here: self.is_at(*entry) })
        };
        entries.iter().filter_map(link).collect()
    }

    /// The first page of this page's entry. A resident's menu has few entries, so only staff are led there.
    pub(crate) fn find_list_above(&self) -> Option<Link> {
        let entry = self.ctx.menu_entry;
        let href = self.build_href(entry, &self.place).filter(|_| self.is_for_staff() && !self.is_on_first_page())?;
        Some(Link::new(href, self.ctx.locale().enum_label(entry)))
    }

    pub fn list_related_links(&self) -> Vec<Link> {
        let links = if self.is_on_first_page() { self.ctx.menu_entry.related_links() } else { &[] };
        links
            .iter()
            .filter(|(pattern, _, action)| self.may_open(*action) && *pattern != self.ctx.route)
            .map(|(pattern, key, _)| Link::new(pattern.replace("{code}", &self.place), self.ctx.locale().t(key)))
            .collect()
    }

    /// The manual's page for the task on this page.
    pub(crate) fn build_help_href(&self) -> String {
        let task = crate::manual::find_task_for_page(&self.ctx.route, self.ctx.menu_entry, self.is_for_staff());
        format!("{}?at={}", task.map_or_else(|| "/help".to_owned(), crate::manual::ManualPage::href), self.place)
    }

    /// `None` unless the URL asks for the help panel.
    fn url_without_help(&self) -> Option<&str> {
        self.ctx.here.strip_suffix("help")?.strip_suffix(['?', '&'])
    }

    /// Opens the panel beside an entry's first page. Any other page may be the answer to a form, which a link cannot reload.
    pub(crate) fn build_help_panel_href(&self) -> String {
        let here = &self.ctx.here;
        if !self.is_on_first_page() || self.is_at(MenuEntry::Help) || self.url_without_help().is_some() {
            return self.build_help_href();
        }
        format!("{here}{}help", if here.contains('?') { '&' } else { '?' })
    }

    /// This page's task, and the URL that closes the panel.
    pub(crate) fn find_help_panel(&self) -> Option<(&'static crate::manual::ManualPage, &str)> {
        let close = crate::local_path_or_root(self.url_without_help()?);
        let task = crate::manual::find_task_for_page(&self.ctx.route, self.ctx.menu_entry, self.is_for_staff())?;
        Some((task, close))
    }

    /// Whether a visitor came by a link, and has not seen a home page that says what this site is.
    pub(crate) fn introduces_site(&self) -> bool {
        let explains_itself = self.ctx.is_marked(Mark::Home)
            || matches!(self.ctx.menu_entry, MenuEntry::Needs | MenuEntry::Mine | MenuEntry::Help);
        self.ctx.signed.is_none() && self.ctx.cookie("place").is_none() && !explains_itself
    }

    pub fn place_code(&self) -> &str {
        &self.place
    }

    /// A visitor's tab "mine" opens the sign-in page, so the display settings stand there too.
    pub(crate) fn shows_display_settings(&self) -> bool {
        self.ctx.is_marked(Mark::DisplaySettings)
    }
}
