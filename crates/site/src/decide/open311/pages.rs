//! The county's list of partners, and the page of one partner.

use super::BASE;
use crate::frame::{Error, Fields, ItemView, Page, Result, View, Visit, W, see_other};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::decide::matter::Category;
use civic::decide::open311::outbound::{OutboundRequest, Problem};
use civic::decide::open311::partner::{Endpoint, Partner};
use civic::id::OrganisationId;
use civic::people::organisation::{Organisation, OrganisationKind};
use civic::people::place::{Level, Place};
use civic::people::standing::{Post, Visibility};
use civic::token::Token;
use store::Beside;
use store::decide::open311::{outbound, partner};
use store::people::{organisation, place};

/// The kinds of organisation that the list offers.
const KINDS: [OrganisationKind; 3] = [OrganisationKind::Office, OrganisationKind::Utility, OrganisationKind::Firm];
const ORGANISATIONS_MAX: u32 = 500;

/// Partners are the whole county's, so the post must be held there.
async fn guard(visit: &Visit) -> Result<(Place, Option<Post>)> {
    let root = visit.read(|tx| Ok(place::root(tx)?)).await?;
    let post = visit.may(&[root.id], Visibility::Public)?;
    Ok((root, post))
}

/// A problem in one sentence, with the partner's own words.
pub(super) fn problem(problem: Problem, detail: Option<&str>, w: &W) -> String {
    w.token(problem) + &detail.map(|detail| format!(" ({detail})")).unwrap_or_default()
}

#[derive(Template)]
#[template(path = "decide/open311/partners.html")]
struct PartnersPage {
    v: View,
    f: Fields,
    rows: Vec<ItemView>,
    organisations: Vec<(String, String)>,
}

pub(super) async fn list(visit: Visit, asked: Fields) -> Result<Response> {
    let (root, w) = (guard(&visit).await?.0.id, visit.w());
    if let Some(id) = OrganisationId::parse(asked.value("organisation")) {
        return Ok(see_other(&format!("/partners/{id}")));
    }
    let (partners, failing, listed) = visit
        .read(move |tx| {
            let mut listed = Vec::new();
            for kind in KINDS {
                listed.extend(organisation::list(tx, root, Some(kind), None, None, ORGANISATIONS_MAX)?);
            }
            Ok((partner::all(tx)?, outbound::failing(tx)?, listed))
        })
        .await?;
    let row = |Beside(one, name): &Beside<Partner, String>| {
        let failed = failing.iter().find(|(id, n)| *id == one.organisation && *n > 0);
        let says = [
            one.key.as_ref().map(|_| w.t("partners-sends")),
            one.endpoint.as_ref().map(|_| w.t("partners-receives")),
            failed.map(|(_, n)| w.t1("partners-failing", "n", *n)),
        ];
        let says: Vec<&str> = says.iter().flatten().map(String::as_str).collect();
        let href = format!("/partners/{}", one.organisation);
        (!says.is_empty()).then(|| ItemView { href, name: name.clone(), text: w.list(&says) })
    };
    let mut organisations = vec![(String::new(), w.t("referral-choose"))];
    organisations.extend(listed.into_iter().map(|one| (one.organisation.id.to_string(), one.organisation.name)));
    let rows = partners.iter().filter_map(row).collect();
    Page(PartnersPage { rows, organisations, f: Fields::default(), v: View::new(&visit) }).ok()
}

/// An organisation before an officer of the county.
pub(super) struct Loaded {
    pub(super) organisation: Organisation,
    pub(super) partner: Option<Partner>,
    /// The id and the name of each village.
    pub(super) villages: Vec<(String, String)>,
    pub(super) post: Option<Post>,
    requests: Vec<OutboundRequest>,
}

impl Loaded {
    pub(super) fn endpoint(&self) -> Option<&Endpoint> {
        self.partner.as_ref()?.endpoint.as_ref()
    }
}

pub(super) async fn load(visit: &Visit, id: &str) -> Result<Loaded> {
    let ((_, post), today) = (guard(visit).await?, visit.today);
    let id = OrganisationId::parse(id).ok_or(Error::Hidden)?;
    visit
        .read(move |tx| {
            let mut places = place::ever(tx)?;
            places.retain(|one| one.holds_on(today) && one.kind.level() != Level::Hamlet);
            let named = |one: &Place| {
                let above = places.iter().find(|above| Some(above.id) == one.parent);
                (one.id.to_string(), above.map(|above| above.name.clone()).unwrap_or_default() + &one.name)
            };
            Ok(Loaded {
                organisation: tx.get(id)?,
                partner: partner::of_organisation(tx, id)?,
                villages: places.iter().filter(|one| one.kind.level() == Level::Village).map(named).collect(),
                requests: outbound::live_at(tx, id)?,
                post,
            })
        })
        .await
}

#[derive(Template)]
#[template(path = "decide/open311/partner.html")]
pub(super) struct PartnerPage {
    v: View,
    f: Fields,
    note: Option<String>,
    /// A key that was issued just now.
    pub(super) key: Option<String>,
    href: String,
    name: String,
    /// The address of our own server.
    base: String,
    /// The day on which the present key was issued.
    issued: Option<String>,
    villages: Vec<(String, String)>,
    /// The origins that the operator allows.
    origins: String,
    connected: bool,
    /// The field and the name of each category.
    categories: Vec<(String, String)>,
    offers: Vec<(String, String)>,
    requests: Vec<ItemView>,
}

/// The field with the service code of a category.
pub(super) fn code_field(category: Category) -> String {
    format!("offer_{}", category.as_str())
}

/// Adds the stored values of the forms that were not sent.
fn filled(mut f: Fields, loaded: &Loaded) -> Fields {
    let mut stored = Vec::new();
    stored
        .extend(loaded.partner.as_ref().and_then(|one| one.fallback).map(|id| ("fallback".to_owned(), id.to_string())));
    if let Some(one) = loaded.endpoint() {
        if one.updates && f.all("address").next().is_none() {
            f.push("updates", "1");
        }
        stored.extend([
            ("address".to_owned(), one.address.clone()),
            ("jurisdiction".to_owned(), one.jurisdiction.clone()),
        ]);
        stored
            .extend(Category::ALL.iter().filter_map(|of| Some((code_field(*of), one.codes.get(of.as_str())?.clone()))));
    }
    // A field shows its first value, so what was typed wins.
    stored.into_iter().fold(f, |f, (name, value)| f.with(&name, value))
}

pub(super) fn page(visit: &Visit, loaded: &Loaded, f: Fields) -> Page<PartnerPage> {
    let (w, today) = (visit.w(), visit.today);
    let first = |key: &str| (String::new(), w.t(key));
    let offers = loaded.endpoint().map(|one| one.offers.as_slice()).unwrap_or_default();
    let offers = offers.iter().map(|one| (one.code.clone(), format!("{} ({})", one.name, one.code)));
    let request = |one: &OutboundRequest| ItemView {
        href: format!("/referrals/{}", one.about.uuid()),
        name: w.list(&[w.day(&one.day, &today).as_str(), w.token(one.state).as_str()]),
        text: match (one.attempt.problem, &one.reference) {
            (Some(kind), _) => problem(kind, one.attempt.detail.as_deref(), &w),
            (None, Some(id)) => w.t1("open311-number", "id", id),
            (None, None) => String::new(),
        },
    };
    Page(PartnerPage {
        note: None,
        key: None,
        href: format!("/partners/{}", loaded.organisation.id),
        name: loaded.organisation.name.clone(),
        base: visit.address(BASE),
        issued: loaded.partner.as_ref().and_then(|one| one.key.as_ref()).map(|(_, day)| w.day(day, &today)),
        villages: [first("partner-fallback-none")].into_iter().chain(loaded.villages.iter().cloned()).collect(),
        origins: visit.app.setup().open311.origins().join(" "),
        connected: loaded.endpoint().is_some(),
        categories: Category::ALL.iter().map(|one| (code_field(*one), w.token(*one))).collect(),
        offers: [first("partner-code-none")].into_iter().chain(offers).collect(),
        requests: loaded.requests.iter().map(request).collect(),
        f: filled(f, loaded),
        v: View::new(visit),
    })
}

pub(super) async fn show(visit: Visit, Path(id): Path<String>, asked: Fields) -> Result<Response> {
    let mut page = page(&visit, &load(&visit, &id).await?, Fields::empty(&visit.app));
    let done = ["revoked", "saved", "connected", "disconnected"].into_iter().find(|word| asked.is("done", word));
    page.0.note = done.map(|word| visit.w().t(&format!("partner-done-{word}")));
    page.ok()
}
