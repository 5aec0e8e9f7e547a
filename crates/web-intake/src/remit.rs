//! The page of a place's routing table, which says which office handles each category of need. It is public, and the
//! county edits it on the same page.

use app::{Error, Result};
use askama::Template;
use axum::response::Response;
use civic::id::PlaceId;
use civic::intake::remit::{self as law, RoutingRule, RoutingRuleRefusal};
use civic::lifecycle::matter::Category;
use civic::people::organisation::Organisation;
use civic::people::place::Place;
use civic::people::standing::{Action, Visibility};
use civic::token::StrEnum;
use store::intake::remit;
use store::people::place;
use web::parts::place::read_at_requested_place;
use web::parts::remit::{COMMITTEE_OFFICE_FORM_VALUE, parse_office_field};
use web::{FormState, ListItemLinkView, MenuEntry, Page, PageLayout, RequestContext, Route, idempotent_write};

/// The value of the form field `office` that removes a place's own routing entry, so that the entry of the place above
/// applies.
const INHERIT_OFFICE_FORM_VALUE: &str = "above";
const LISTED_PLACES_MAX: u32 = 200;

pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/remits", Action::ReadPublic, MenuEntry::Contacts, show_office_routing),
        Route::post("/remits", Action::KeepRemits, set_office_for_category).no_public_text(),
    ]
}

struct OfficeRoutingTable {
    ancestors: Vec<Place>,
    path: Vec<PlaceId>,
    rows: Vec<RoutingRule>,
    offices: Vec<Organisation>,
    below: Vec<Place>,
}

async fn load_routing_table(ctx: &RequestContext, asked: &FormState) -> Result<OfficeRoutingTable> {
    let today = ctx.today;
    let (ancestors, (rows, offices, below, path)) = read_at_requested_place(ctx, asked, move |tx, own, ancestors| {
        let path: Vec<PlaceId> = ancestors.iter().map(|place| place.id).collect();
        Ok((
            remit::list_routing_rules_for_places(tx, &path)?,
            remit::list_referable_offices(tx, &path)?,
            place::list_children(tx, own.id, today, "", LISTED_PLACES_MAX)?,
            path,
        ))
    })
    .await?;
    Ok(OfficeRoutingTable { ancestors, path, rows, offices, below })
}

#[derive(Template)]
#[template(path = "intake/referral/remits.html")]
struct OfficeRoutingPage {
    layout: PageLayout,
    form: FormState,
    done: bool,
    title: String,
    at: String,
    rows: Vec<ListItemLinkView>,
    /// The names of the categories that are routed to no office, and so are answered by the committee.
    rest: String,
    edits: bool,
    categories: Vec<(String, String)>,
    offices: Vec<(String, String)>,
    places: Vec<(String, String)>,
}

fn build_office_routing_page(
    ctx: &RequestContext,
    table: &OfficeRoutingTable,
    form: FormState,
    done: bool,
) -> Result<Page<OfficeRoutingPage>> {
    let (w, own) = (ctx.locale(), table.ancestors.first().ok_or(Error::NotFound)?);
    let (mut rows, mut rest) = (Vec::new(), Vec::new());
    for category in Category::ALL.iter().copied() {
        let Some(row) = law::find_nearest_routing_rule(&table.rows, category, &table.path) else {
            rest.push(w.enum_label(category));
            continue;
        };
        let office = table.offices.iter().find(|one| Some(one.id) == row.organisation);
        let set_for = table.ancestors.iter().find(|place| place.id == row.place).unwrap_or(own);
        let source = w.t2("remits-source", "place", &set_for.name, "day", w.format_day(&row.since, &ctx.today));
        let who = office.map_or_else(|| w.t("work-who-committee"), |one| one.name.clone());
        let details: Vec<&str> =
            office.and_then(|one| one.contact.as_deref()).into_iter().chain([source.as_str()]).collect();
        rows.push(ListItemLinkView {
            href: office.map_or_else(|| format!("/p/{}", own.code), |one| format!("/organisations/{}", one.id)),
            name: w.t2("remits-row", "what", w.enum_label(category), "who", who),
            text: w.join_list(&details),
        });
    }
    let fixed = [
        ("", "referral-choose"),
        (COMMITTEE_OFFICE_FORM_VALUE, "referral-party-village"),
        (INHERIT_OFFICE_FORM_VALUE, "remits-above"),
    ];
    let mut offices: Vec<(String, String)> = fixed.map(|(value, key)| (value.to_owned(), w.t(key))).into();
    offices.extend(table.offices.iter().map(|one| (one.id.to_string(), one.name.clone())));
    Ok(Page(OfficeRoutingPage {
        title: w.t1("remits-title", "place", &own.name),
        at: own.code.to_string(),
        rows,
        rest: rest.join(&w.t("remits-between")),
        edits: ctx.is_allowed(Action::KeepRemits, &table.path),
        categories: Category::ALL.iter().map(|one| (one.as_str().to_owned(), w.enum_label(*one))).collect(),
        offices,
        places: table
            .ancestors
            .iter()
            .skip(1)
            .chain(&table.below)
            .map(|one| (one.code.to_string(), one.name.clone()))
            .collect(),
        done,
        form,
        layout: PageLayout::for_place(ctx, &table.ancestors),
    }))
}

async fn show_office_routing(ctx: RequestContext, asked: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let table = load_routing_table(&ctx, &asked).await?;
    build_office_routing_page(&ctx, &table, FormState::empty(&ctx.app), asked.has_value("done", "1"))?.render_ok()
}

async fn set_office_for_category(ctx: RequestContext, mut form: FormState) -> Result<Response> {
    let table = load_routing_table(&ctx, &form).await?;
    let role = ctx.authorise(&table.path, Visibility::Public)?;
    let (w, ends) = (ctx.locale(), form.value("office") == INHERIT_OFFICE_FORM_VALUE);
    let office = if ends { None } else { parse_office_field(&mut form, &table.offices, &w).map(|one| one.id) };
    let category = form.parse_enum::<Category>("category", &w);
    let Some(category) = category.filter(|_| form.is_valid()) else {
        return build_office_routing_page(&ctx, &table, form, false)?.render_unprocessable();
    };
    let (place, code) = table.ancestors.first().map(|own| (own.id, own.code)).ok_or(Error::NotFound)?;
    let written = idempotent_write(&ctx, role, &form, move |uow| {
        if !ends {
            remit::upsert_routing_rule(uow, place, category, office)?;
        } else if !remit::end_own_routing_rule(uow, place, category)? {
            return Err(Error::refused(&RoutingRuleRefusal::NoOwnRow));
        }
        Ok(format!("/remits?at={code}&done=1"))
    })
    .await;
    form.respond_or_redisplay_form(written, "office", &ctx, async |form| {
        build_office_routing_page(&ctx, &table, form, false)
    })
    .await
}
