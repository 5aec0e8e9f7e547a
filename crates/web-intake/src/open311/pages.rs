//! The county's list of partners, and the page of one partner.

use super::API_BASE_PATH;
use app::{Error, Locale, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::id::OrganisationId;
use civic::intake::open311::outbound::{EndpointProblem, OutboundRequest};
use civic::intake::open311::partner::{Endpoint, Partner};
use civic::lifecycle::matter::Category;
use civic::people::organisation::{Organisation, OrganisationKind};
use civic::people::place::{Place, PlaceLevel};
use civic::people::standing::{StaffRole, Visibility};
use civic::token::StrEnum;
use store::RowWithExtraColumn;
use store::intake::open311::{outbound, partner};
use store::people::{organisation, place};
use web::{FormState, ListItemLinkView, Page, PageLayout, RequestContext, redirect_see_other};

/// The kinds of organisation that can be chosen as partners.
const PARTNER_KINDS: [OrganisationKind; 3] =
    [OrganisationKind::Office, OrganisationKind::Utility, OrganisationKind::Firm];
const ORGANISATION_OPTIONS_MAX: u32 = 500;

/// Authorises the request at county level, because Open311 partners apply to the whole county.
async fn authorise_at_county(ctx: &RequestContext) -> Result<(Place, Option<StaffRole>)> {
    let root = ctx.read_transaction(|tx| Ok(place::get_root(tx)?)).await?;
    let role = ctx.authorise(&[root.id], Visibility::Public)?;
    Ok((root, role))
}

/// Describes a problem in one sentence, with the partner's error message.
pub(super) fn describe_endpoint_problem(problem: EndpointProblem, detail: Option<&str>, w: &Locale) -> String {
    w.enum_label(problem) + &detail.map(|detail| format!(" ({detail})")).unwrap_or_default()
}

#[derive(Template)]
#[template(path = "intake/open311/partners.html")]
struct PartnersPage {
    layout: PageLayout,
    form: FormState,
    rows: Vec<ListItemLinkView>,
    organisations: Vec<(String, String)>,
}

pub(super) async fn list_partners(ctx: RequestContext, asked: FormState) -> Result<Response> {
    let (root, w) = (authorise_at_county(&ctx).await?.0.id, ctx.locale());
    if let Some(id) = OrganisationId::parse(asked.value("organisation")) {
        return Ok(redirect_see_other(&format!("/partners/{id}")));
    }
    let (partners, failing, listed) = ctx
        .read_transaction(move |tx| {
            let mut listed = Vec::new();
            for kind in PARTNER_KINDS {
                listed.extend(organisation::list(tx, root, Some(kind), None, None, ORGANISATION_OPTIONS_MAX)?);
            }
            Ok((partner::list_with_names(tx)?, outbound::count_failing_per_partner(tx)?, listed))
        })
        .await?;
    let row = |RowWithExtraColumn(one, name): &RowWithExtraColumn<Partner, String>| {
        let failed = failing.iter().find(|(id, n)| *id == one.organisation && *n > 0);
        let says = [
            one.key.as_ref().map(|_| w.t("partners-sends")),
            one.endpoint.as_ref().map(|_| w.t("partners-receives")),
            failed.map(|(_, n)| w.t1("partners-failing", "n", *n)),
        ];
        let says: Vec<&str> = says.iter().flatten().map(String::as_str).collect();
        let href = format!("/partners/{}", one.organisation);
        (!says.is_empty()).then(|| ListItemLinkView { href, name: name.clone(), text: w.join_list(&says) })
    };
    let mut organisations = vec![(String::new(), w.t("referral-choose"))];
    organisations.extend(listed.into_iter().map(|one| (one.organisation.id.to_string(), one.organisation.name)));
    let rows = partners.iter().filter_map(row).collect();
    Page(PartnersPage { rows, organisations, form: FormState::default(), layout: PageLayout::new(&ctx) }).render_ok()
}

/// The data for one organisation's partner page.
pub(super) struct PartnerData {
    pub(super) organisation: Organisation,
    pub(super) partner: Option<Partner>,
    /// The id and the name of each village.
    pub(super) villages: Vec<(String, String)>,
    pub(super) role: Option<StaffRole>,
    requests: Vec<OutboundRequest>,
}

impl PartnerData {
    pub(super) fn endpoint(&self) -> Option<&Endpoint> {
        self.partner.as_ref()?.endpoint.as_ref()
    }
}

pub(super) async fn load_partner(ctx: &RequestContext, id: &str) -> Result<PartnerData> {
    let ((_, role), today) = (authorise_at_county(ctx).await?, ctx.today);
    let id = OrganisationId::parse(id).ok_or(Error::NotFound)?;
    ctx.read_transaction(move |tx| {
        let mut places = place::list_all_including_ended(tx)?;
        places.retain(|one| one.is_valid_on(today) && one.kind.level() != PlaceLevel::Hamlet);
        let named = |one: &Place| {
            let above = places.iter().find(|above| Some(above.id) == one.parent);
            (one.id.to_string(), above.map(|above| above.name.clone()).unwrap_or_default() + &one.name)
        };
        Ok(PartnerData {
            organisation: tx.get(id)?,
            partner: partner::find_by_organisation(tx, id)?,
            villages: places.iter().filter(|one| one.kind.level() == PlaceLevel::Village).map(named).collect(),
            requests: outbound::list_active_by_partner(tx, id)?,
            role,
        })
    })
    .await
}

#[derive(Template)]
#[template(path = "intake/open311/partner.html")]
pub(super) struct PartnerPage {
    layout: PageLayout,
    form: FormState,
    note: Option<String>,
    /// A newly issued key, shown only in this response.
    pub(super) key: Option<String>,
    href: String,
    name: String,
    /// The address of our own server.
    base: String,
    /// The day on which the present key was issued.
    issued: Option<String>,
    villages: Vec<(String, String)>,
    /// The URL origins that the server's operator allows for partner endpoints.
    origins: String,
    connected: bool,
    /// The form field and label of each category.
    categories: Vec<(String, String)>,
    offers: Vec<(String, String)>,
    requests: Vec<ListItemLinkView>,
}

/// The name of the form field for a category's service code.
pub(super) fn service_code_field_name(category: Category) -> String {
    format!("offer_{}", category.as_str())
}

/// The stored values of the page's forms.
pub(super) fn list_partner_values(partner: Option<&civic::intake::open311::partner::Partner>) -> FormState {
    let fallback = partner.and_then(|partner| partner.fallback).map(|id| id.to_string());
    let mut values = FormState::default().with_value("fallback", fallback.unwrap_or_default());
    let Some(endpoint) = partner.and_then(|partner| partner.endpoint.as_ref()) else { return values };

    values.push_value("address", &endpoint.address);
    values.push_value("jurisdiction", &endpoint.jurisdiction);
    if endpoint.updates {
        values.push_value("updates", "1");
    }
    for category in Category::ALL {
        values.push_value(
            &service_code_field_name(*category),
            endpoint.codes.get(category.as_str()).map_or("", |code| code),
        );
    }
    values
}

/// Fills the forms that were not submitted with the stored values.
fn prefill_partner_forms(mut form: FormState, loaded: &PartnerData) -> FormState {
    // An unticked box is not sent, and must not get its stored tick back.
    if form.all_values("address").next().is_some() && !form.has_value("updates", "1") {
        form.push_value("updates", "");
    }
    form.completed_from(&FormState::default().showing(&list_partner_values(loaded.partner.as_ref())))
}

pub(super) fn build_partner_page(ctx: &RequestContext, loaded: &PartnerData, form: FormState) -> Page<PartnerPage> {
    let (w, today) = (ctx.locale(), ctx.today);
    let first = |key: &str| (String::new(), w.t(key));
    let offers = loaded.endpoint().map(|one| one.offers.as_slice()).unwrap_or_default();
    let offers = offers.iter().map(|one| (one.code.clone(), format!("{} ({})", one.name, one.code)));
    let request = |one: &OutboundRequest| ListItemLinkView {
        href: format!("/referrals/{}", one.about.uuid()),
        name: w.join_list(&[w.format_day(&one.day, &today).as_str(), w.enum_label(one.state).as_str()]),
        text: match (one.attempt.problem, &one.reference) {
            (Some(kind), _) => describe_endpoint_problem(kind, one.attempt.detail.as_deref(), &w),
            (None, Some(id)) => w.t1("open311-number", "id", id),
            (None, None) => String::new(),
        },
    };
    Page(PartnerPage {
        note: None,
        key: None,
        href: format!("/partners/{}", loaded.organisation.id),
        name: loaded.organisation.name.clone(),
        base: ctx.absolute_url_for(API_BASE_PATH),
        issued: loaded.partner.as_ref().and_then(|one| one.key.as_ref()).map(|(_, day)| w.format_day(day, &today)),
        villages: [first("partner-fallback-none")].into_iter().chain(loaded.villages.iter().cloned()).collect(),
        origins: ctx.app.setup().open311.origins().join(" "),
        connected: loaded.endpoint().is_some(),
        categories: Category::ALL.iter().map(|one| (service_code_field_name(*one), w.enum_label(*one))).collect(),
        offers: [first("partner-code-none")].into_iter().chain(offers).collect(),
        requests: loaded.requests.iter().map(request).collect(),
        form: prefill_partner_forms(form, loaded),
        layout: PageLayout::new(ctx),
    })
}

pub(super) async fn show_partner(ctx: RequestContext, Path(id): Path<String>, asked: FormState) -> Result<Response> {
    let mut page = build_partner_page(&ctx, &load_partner(&ctx, &id).await?, FormState::empty(&ctx.app));
    let done = ["revoked", "saved", "connected", "disconnected"].into_iter().find(|word| asked.has_value("done", word));
    page.0.note = done.map(|word| ctx.locale().t(&format!("partner-done-{word}")));
    page.render_ok()
}
