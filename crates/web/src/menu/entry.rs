//! The menu's entries: where each leads, who may open it, and which further pages it offers.

use civic::people::standing::Action;

civic::str_enum! {
    /// A list with the pages under it. The manual's pages name entries by these words.
    pub enum MenuEntry = "menu-entry" {
        Work = "work",
        Place = "place",
        Programmes = "programmes",
        Cases = "cases",
        AnnualReports = "annual_reports",
        Offers = "offers",
        Matters = "matters",
        Needs = "needs",
        Complaints = "complaints",
        Promises = "promises",
        Helper = "helper",
        Meetings = "meetings",
        Consultations = "asking",
        Works = "works",
        Facilities = "facilities",
        Cash = "cash",
        Bills = "bills",
        Months = "months",
        Levies = "levies",
        Sharing = "sharing",
        Awards = "awards",
        Notices = "notices",
        Postings = "postings",
        Disclosures = "disclosures",
        Rules = "rules",
        Record = "record",
        Roll = "roll",
        Organisations = "organisations",
        Contacts = "contacts",
        Appointments = "standings",
        LostPhone = "lost_phone",
        Departures = "departures",
        Places = "setup",
        Operator = "operator",
        Mine = "mine",
        Help = "frame",
    }
}

/// A link's URL pattern, the translation key of its text, and the permission that it needs.
type RelatedLink = (&'static str, &'static str, Action);

impl MenuEntry {
    /// The entry's first page and its permission. `{code}` stands for a place, and `{id}` for its cash book.
    pub(super) const fn target(self) -> (&'static str, Action) {
        match self {
            Self::Work => ("/work", Action::ReadWork),
            Self::Place => ("/p/{code}/overview", Action::ReadPublic),
            Self::Programmes => ("/programmes?skip=1", Action::ReadPublic),
            Self::AnnualReports => ("/annual-reports?at={code}", Action::ReadPublic),
            Self::Offers => ("/offers?at={code}", Action::ReadPublic),
            Self::Cases => ("/p/{code}/results", Action::ReadPublic),
            Self::Matters => ("/p/{code}/matters", Action::ReadPublic),
            Self::Needs => ("/needs", Action::ReadNeeds),
            Self::Complaints => ("/complaints", Action::HandleComplaints),
            Self::Promises => ("/promises?at={code}", Action::ReadPublic),
            Self::Helper => ("/helper", Action::HelpRaise),
            Self::Meetings => ("/meetings?at={code}", Action::ReadPublic),
            Self::Consultations => ("/surveys?at={code}", Action::ReadPublic),
            Self::Works => ("/projects?at={code}", Action::ReadPublic),
            Self::Facilities => ("/facilities?at={code}", Action::ReadPublic),
            Self::Cash => ("/cashbooks?at={code}", Action::ReadPublic),
            Self::Bills => ("/cashbooks/{id}/bills", Action::ReadPublic),
            Self::Months => ("/cashbooks/{id}/months", Action::ReadPublic),
            Self::Sharing => ("/cashbooks/{id}/distributions", Action::ReadPublic),
            Self::Levies => ("/levies?at={code}", Action::ReadPublic),
            Self::Awards => ("/awards", Action::ReadPublic),
            Self::Notices => ("/announcements?at={code}", Action::ReadPublic),
            Self::Postings => ("/postings?at={code}", Action::ReadPublic),
            Self::Disclosures => ("/disclosures?at={code}", Action::ReadPublic),
            Self::Rules => ("/rules?at={code}", Action::ReadPublic),
            Self::Record => ("/record", Action::ReadPublic),
            Self::Roll => ("/roll", Action::ReadRoll),
            Self::Organisations => ("/organisations?at={code}", Action::ReadPublic),
            Self::Contacts => ("/contacts?at={code}", Action::ReadPublic),
            Self::Appointments => ("/standings", Action::GrantStanding),
            Self::Departures => ("/departures", Action::ConfirmDeparture),
            Self::LostPhone => ("/lost-phone", Action::ConfirmLostPhone),
            Self::Places => ("/places", Action::ArrangePlaces),
            Self::Operator => ("/operator", Action::Operate),
            Self::Mine => ("/mine", Action::ReadPublic),
            Self::Help => ("/help", Action::ReadPublic),
        }
    }

    /// Whether `route` is a page that the menu opens for this entry. Such a page shows the section's other entries.
    pub(super) fn is_first_page(self, route: &str) -> bool {
        self.target().0.split('?').next() == Some(route)
    }

    /// At most three further pages for each reader, that the entry's first page links to.
    pub(super) const fn related_links(self) -> &'static [RelatedLink] {
        match self {
            Self::Work => &[("/steps", "steps-title", Action::Revise)],
            Self::Matters => &[
                ("/p/{code}/map", "map-link", Action::ReadPublic),
                ("/ideas?at={code}", "idea-of-matter", Action::ReadPublic),
            ],
            Self::Needs => &[
                ("/needs/sort", "needs-batch-title", Action::HandleNeeds),
                ("/needs/private", "needs-private-title", Action::OverseeAnswers),
                ("/heard", "heard-link", Action::ReadWork),
                ("/look-up", "nav-look-up", Action::ReadPublic),
            ],
            Self::Notices => &[
                ("/p/{code}/week", "week-link", Action::ReadPublic),
                ("/p/{code}/loud", "loud-today", Action::ReadPublic),
                ("/p/{code}/week/card", "week-share", Action::ReadPublic),
            ],
            Self::Organisations => &[
                ("/organisations/import", "organisation-import", Action::KeepOrganisation),
                ("/organisations/accounts", "accounts-title", Action::KeepOrganisation),
            ],
            Self::Consultations => &[("/surveys/new", "survey-begin", Action::HostSurvey)],
            Self::Record => {
                &[("/open", "nav-open", Action::ReadPublic), ("/taken-back", "taken-back-title", Action::ReadWork)]
            }
            Self::Departures => &[("/held-access", "held-access-title", Action::ConfirmDeparture)],
            Self::Contacts => &[
                ("/duty-phones", "noun-duty_phone", Action::StepIn),
                ("/places/phone", "office-phone", Action::ArrangePlaces),
            ],
            Self::Appointments => &[("/standings/import", "staff-import", Action::GrantStanding)],
            Self::Operator => &[("/partners", "partners-title", Action::KeepPartners)],
            Self::Places => &[
                ("/p/{code}/start", "start-title", Action::KeepCash),
                ("/layers", "layers-title", Action::KeepLayers),
                ("/places/hamlets", "hamlet-import", Action::ArrangePlaces),
                ("/rules", "nav-overlays", Action::ActivateRules),
            ],
            Self::Help => &[("/p/{code}/leaflet", "leaflet-title", Action::ReadPublic)],
            _ => &[],
        }
    }
}
