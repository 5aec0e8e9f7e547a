//! The net of associations: down from the leading group, and across through the townships.
//!
//! The places stand in the order of their codes, and no column has a total (AF7).

use app::Locale;
use askama::Template;
use civic::id::PlaceId;
use civic::people::organisation::{Organisation, OrganisationKind, OrganisationState};
use civic::people::place::{Place, PlaceLevel};
use civic::token::StrEnum;
use store::people::organisation::PlacedAssociation;
use web::pattern::Link;

/// What a phone shows side by side. More places continue in a further table.
const COLUMNS_MAX: usize = 9;

/// Of several organisations in one place, the knot shows the one that has come furthest.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Progress {
    /// Also one that has paused, which `Measure::Branches` leaves out too.
    Preparing,
    Established,
    Active,
}

impl Progress {
    const ALL: [Self; 3] = [Self::Active, Self::Established, Self::Preparing];

    const fn class(self) -> &'static str {
        match self {
            Self::Preparing => "knot soon",
            Self::Established => "knot",
            Self::Active => "knot runs",
        }
    }

    const fn key(self) -> &'static str {
        match self {
            Self::Preparing => "network-preparing",
            Self::Established => "network-established",
            Self::Active => "network-active",
        }
    }
}

struct Knot {
    href: String,
    label: String,
    progress: Progress,
}

struct Strand {
    link: Link,
    /// Only the first table has it, since it counts all places.
    count: Option<String>,
    knots: Vec<Option<Knot>>,
}

struct NetTable {
    columns: Vec<String>,
    strands: Vec<Strand>,
}

/// The leading group.
pub(super) struct Apex {
    pub link: Link,
    pub facts: Vec<String>,
}

#[derive(Template)]
#[template(path = "programme/programme/network.html")]
pub(super) struct Network {
    w: Locale,
    apex: Option<Apex>,
    tables: Vec<NetTable>,
}

pub(super) struct NetworkInput<'a> {
    pub own: &'a Place,
    pub children: &'a [Place],
    pub associations: &'a [PlacedAssociation],
    pub is_active: &'a dyn Fn(&Organisation) -> bool,
}

pub(super) fn name_kind(kind: OrganisationKind, w: &Locale) -> String {
    w.t(&format!("network-kind-{}", kind.as_str()))
}

impl NetworkInput<'_> {
    fn list_of_kind(&self, kind: OrganisationKind) -> impl Iterator<Item = &PlacedAssociation> {
        self.associations.iter().filter(move |placed| placed.listed.organisation.kind == kind)
    }

    fn find_progress(&self, association: &Organisation) -> Progress {
        match association.state {
            OrganisationState::Preparing | OrganisationState::Dormant | OrganisationState::Dissolved => {
                Progress::Preparing
            }
            _ if (self.is_active)(association) => Progress::Active,
            _ => Progress::Established,
        }
    }

    fn build_knot(&self, kind: OrganisationKind, place: &Place, w: &Locale) -> Option<Knot> {
        let column: Option<PlaceId> = Some(place.id).filter(|id| *id != self.own.id);
        let there: Vec<_> = self
            .list_of_kind(kind)
            .filter(|placed| placed.below == column)
            .map(|placed| &placed.listed.organisation)
            .collect();
        let progress = there.iter().map(|association| self.find_progress(association)).max()?;

        let (href, name) = match there[..] {
            [only] => (format!("/organisations/{}", only.id), only.name.clone()),
            _ => (
                format!("/organisations?at={}&kind={}", place.code, kind.as_str()),
                w.join_list(&[&place.name, &name_kind(kind, w)]),
            ),
        };
        Some(Knot { href, label: w.t2("survey-labelled", "label", name, "text", w.t(progress.key())), progress })
    }

    fn describe_count(&self, kind: OrganisationKind, w: &Locale) -> String {
        let existing: Vec<_> = self
            .list_of_kind(kind)
            .map(|placed| &placed.listed.organisation)
            .filter(|association| self.find_progress(association) != Progress::Preparing)
            .collect();

        match existing.iter().filter(|association| association.branch).count() {
            0 => w.t1("network-count", "n", existing.len()),
            branches => w.t1("network-count-branches", "n", branches),
        }
    }

    fn build_table(&self, places: &[&Place], is_first: bool, w: &Locale) -> NetTable {
        let kinds = [
            OrganisationKind::Intellectuals,
            OrganisationKind::NewStrata,
            OrganisationKind::Chamber,
            OrganisationKind::Worthies,
        ];
        let build_strand = |kind: OrganisationKind| Strand {
            link: Link::new(format!("/organisations?at={}&kind={}", self.own.code, kind.as_str()), name_kind(kind, w)),
            count: is_first.then(|| self.describe_count(kind, w)),
            knots: places.iter().map(|place| self.build_knot(kind, place, w)).collect(),
        };
        let name = |place: &&Place| {
            if place.kind.level() == PlaceLevel::County { w.t("network-county") } else { place.name.clone() }
        };

        NetTable {
            columns: places.iter().map(name).collect(),
            strands: kinds
                .into_iter()
                .filter(|kind| self.list_of_kind(*kind).next().is_some())
                .map(build_strand)
                .collect(),
        }
    }
}

impl Network {
    /// `None` if there is neither a leading group nor an association.
    pub(super) fn build(input: &NetworkInput<'_>, apex: Option<Apex>, w: &Locale) -> Option<Self> {
        let places: Vec<_> = std::iter::once(input.own).chain(input.children).collect();
        let columns = places.len().div_ceil(places.len().div_ceil(COLUMNS_MAX));

        let mut tables: Vec<_> =
            places.chunks(columns).enumerate().map(|(at, places)| input.build_table(places, at == 0, w)).collect();
        tables.retain(|table| !table.strands.is_empty());

        (apex.is_some() || !tables.is_empty()).then(|| Self { w: w.clone(), apex, tables })
    }
}
