//! What a route declares besides its action. The guards and the layout ask these properties, and never the route's text.

use crate::Route;
use app::moderation::forms::FieldVisibility;
use civic::people::errand::DelegatedTask;
use civic::people::opening::AccessedDataKind;
use civic::people::responsibility::ResponsibilityRole;
use civic::record::EntityKind;
use civic::retirement::RetirableFeature;
use std::collections::HashMap;
use std::fmt::Debug;

/// A page and the form that is sent to its address share their properties, so either of them declares one.
#[derive(Clone, Debug, Default)]
pub struct RouteProperties {
    pub texts: Option<Texts>,
    pub retires_with: Option<RetirableFeature>,
    pub access_log: Option<AccessLog>,
    pub roles: Option<&'static [ResponsibilityRole]>,
    pub errand: Option<DelegatedTask>,
    pub way_back: Option<crate::WayBack>,
    marks: Vec<Mark>,
}

impl RouteProperties {
    pub fn has(&self, mark: Mark) -> bool {
        self.marks.contains(&mark)
    }

    fn merge(&mut self, other: &Self, path: &str) {
        declare(&mut self.texts, other.texts, path);
        declare(&mut self.retires_with, other.retires_with, path);
        declare(&mut self.access_log, other.access_log, path);
        declare(&mut self.roles, other.roles, path);
        declare(&mut self.errand, other.errand, path);
        declare(&mut self.way_back, other.way_back, path);
        self.marks.extend(&other.marks);
    }
}

/// Stops the program at its start if the route says two things, because one of two guards would be lost in silence.
pub(crate) fn declare<T: Copy + Debug + PartialEq>(property: &mut Option<T>, value: Option<T>, path: &str) {
    if let (Some(first), Some(second)) = (*property, value) {
        assert!(first == second, "the route {path} is declared with both {first:?} and {second:?}");
    }
    *property = property.or(value);
}

/// The properties of each path pattern.
pub fn collect_properties(routes: &[Route]) -> HashMap<&'static str, RouteProperties> {
    let mut table = HashMap::<_, RouteProperties>::new();
    for route in routes {
        table.entry(route.path).or_default().merge(&route.properties, route.path);
    }
    table
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mark {
    /// Refused where the browser would drop the session's cookie, so that no one-time link, card or code is used up.
    SignInStep,
    /// Open to an account that still lacks its second factor.
    EnrolsFactor,
    /// Retirement closes the form, and leaves the page.
    OutlivesRetirement,
    /// The page can have a "who does it" field (`field::doer`, `field::body`).
    AsksForDoer,
    /// The form can report a danger, so its error page gives the emergency numbers.
    TakesDangers,
    /// An organisation's text here is read for hidden collections of money.
    CallsMeeting,
    /// The form posts the accounts, which speak of collections without asking for money.
    Discloses,
    /// Posters and chat messages lead here, so the page brings its style along on a first visit.
    InlinesStyle,
    /// The page lists a resident's own things, and so tells of a restore.
    OwnThings,
    /// A slip's code opens the page, which tells of a restore that is in doubt.
    Slip,
    /// The English demo translates the invented texts here.
    Showcase,
    /// The page shows its section's entries, although no entry of the menu leads to it.
    FirstPage,
    /// The page says by itself what this site is.
    Home,
    /// A visitor's tab "mine" leads here, so the page has the display settings.
    DisplaySettings,
}

/// An exception to the access log, which by default notes each page whose action concerns persons.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AccessLog {
    Always(AccessedDataKind),
    As(AccessedDataKind),
    Never,
}

/// Which fields of a form become public. Lists are separated by spaces, and `#` in a name stands for a row's number.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Texts {
    /// Path prefixes of the form's templates. A test fails if they have a text field that is not declared.
    pub templates: &'static str,
    public: &'static str,
    signed: &'static str,
    private: &'static str,
    hosts: &'static str,
    pub(crate) stored: Option<StoredText>,
}

/// Which stored data the check of public texts reads, besides the submitted fields.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StoredText {
    /// The form's fields are public only if the need that it concerns is public.
    Need,
    /// The form publishes texts that were saved earlier.
    Draft(EntityKind),
    /// The form approves a resident's conversation statement, which makes its stored text public.
    Statement,
    /// The form publishes only the rows for which a way of triage was chosen.
    TriagedRows,
}

impl Texts {
    pub const fn public(fields: &'static str) -> Self {
        Self { templates: "", public: fields, signed: "", private: "", hosts: "", stored: None }
    }

    pub const fn stored(stored: StoredText) -> Self {
        Self::public("").reading(stored)
    }

    #[must_use]
    pub const fn reading(self, stored: StoredText) -> Self {
        Self { stored: Some(stored), ..self }
    }

    /// Public fields that exist to name a person.
    #[must_use]
    pub const fn signed(self, fields: &'static str) -> Self {
        Self { signed: fields, ..self }
    }

    #[must_use]
    pub const fn private(self, fields: &'static str) -> Self {
        Self { private: fields, ..self }
    }

    /// Public fields that may name a host or a volunteer who agreed on the spot.
    #[must_use]
    pub const fn hosts(self, fields: &'static str) -> Self {
        Self { hosts: fields, ..self }
    }

    #[must_use]
    pub const fn in_templates(self, prefixes: &'static str) -> Self {
        Self { templates: prefixes, ..self }
    }

    /// `None` if the field is not declared.
    pub fn field_visibility(&self, field: &str) -> Option<FieldVisibility> {
        let lists = [
            (self.public, FieldVisibility::Public),
            (self.signed, FieldVisibility::Signed),
            (self.private, FieldVisibility::Private),
        ];
        lists.into_iter().find(|(list, _)| names_field(list, field)).map(|(_, visibility)| visibility)
    }

    pub fn may_name_host(&self, field: Option<&str>) -> bool {
        field.is_some_and(|field| names_field(self.hosts, field))
    }
}

fn names_field(list: &str, field: &str) -> bool {
    let field = field.replace(|c: char| c.is_ascii_digit(), "");
    list.split_whitespace().any(|name| name.replace('#', "") == field)
}

/// A writing route that has yet to say which of its texts become public. No table of routes takes it before that.
#[must_use]
pub struct UndeclaredTexts(pub(crate) Route);

impl UndeclaredTexts {
    pub fn texts(mut self, texts: Texts) -> Route {
        self.0.properties.texts = Some(texts);
        self.0
    }

    /// A resident's statement, proposal or pledge also counts as none: it is checked when an officer shows or confirms it.
    pub fn no_public_text(self) -> Route {
        self.0
    }
}

impl Route {
    /// For a route that begins something new. Every other route stays open after a retirement.
    #[must_use]
    pub fn retires_with(mut self, feature: RetirableFeature) -> Self {
        declare(&mut self.properties.retires_with, Some(feature), self.path);
        self
    }

    /// The page names somebody, although its action does not concern persons.
    #[must_use]
    pub fn always_logged(mut self, kind: AccessedDataKind) -> Self {
        declare(&mut self.properties.access_log, Some(AccessLog::Always(kind)), self.path);
        self
    }

    /// Says which data the page shows, when the action that was checked concerns persons.
    #[must_use]
    pub fn logged_as(mut self, kind: AccessedDataKind) -> Self {
        declare(&mut self.properties.access_log, Some(AccessLog::As(kind)), self.path);
        self
    }

    /// The action concerns persons, but the page is a form or a sheet without names.
    #[must_use]
    pub fn never_logged(mut self) -> Self {
        declare(&mut self.properties.access_log, Some(AccessLog::Never), self.path);
        self
    }

    /// Lets `authorise_by_responsibility_role` admit an organisation with one of these roles. The page must show no resident's data.
    #[must_use]
    pub fn open_to_roles(mut self, roles: &'static [ResponsibilityRole]) -> Self {
        declare(&mut self.properties.roles, Some(roles), self.path);
        self
    }

    /// For a public page with buttons that a helper may press for a resident.
    #[must_use]
    pub fn serves_errand(mut self, errand: DelegatedTask) -> Self {
        declare(&mut self.properties.errand, Some(errand), self.path);
        self
    }

    #[must_use]
    pub fn marked(mut self, mark: Mark) -> Self {
        self.properties.marks.push(mark);
        self
    }
}
