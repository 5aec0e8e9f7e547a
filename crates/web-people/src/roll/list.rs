//! The list of a village's households, with the form that adds one.

use super::{VillageContext, load_authorised_village};
use app::export::IntoCell;
use app::{Error, Result, cells};
use askama::Template;
use axum::response::Response;
use civic::id::{HouseholdId, PlaceId};
use civic::people::place::Place;
use civic::people::standing::{Action, roles_permitted_for_action};
use store::Tx;
use store::people::household::{self as rows, HouseholdCursor, HouseholdFilter, ListedHousehold};
use store::people::{account, name_request, place};
use web::pattern::{Address, Cell, Column, Head, Link, List, ListPage, ListQuery, ListWords, Views};
use web::{ExportFormat, FormState, Page, PageLayout, RequestContext, export_whole_table, redirect_see_other};

/// The button says how many requests wait, up to this number of each kind.
const COUNTED_REQUESTS_MAX: u32 = 100;
/// As many as a snapshot of the roll holds.
const EXPORTED_HOUSEHOLDS_MAX: u32 = 10_000;

#[derive(Template)]
#[template(path = "people/roll/add.html")]
struct NewHouseholdForm<'a> {
    layout: &'a PageLayout,
    form: FormState,
    code: String,
    places: Vec<(String, String)>,
}

/// Lists the villages whose household register the user may see.
async fn list_readable_villages(ctx: &RequestContext) -> Result<Vec<Place>> {
    let today = ctx.today;
    let places: Vec<PlaceId> = ctx
        .principal()
        .standings
        .iter()
        .filter(|s| roles_permitted_for_action(Action::ReadRoll).contains(&s.role))
        .map(|s| s.place)
        .collect();
    ctx.read_transaction(move |tx| {
        let mut villages = Vec::new();
        for id in &places {
            villages.extend(place::list_villages(tx, *id, today, "", 1000)?);
        }
        villages.sort_by_key(|v| v.code);
        villages.dedup_by_key(|v| v.id);
        Ok(villages)
    })
    .await
}

async fn list_villages(ctx: &RequestContext, asked: &FormState) -> Result<Response> {
    ctx.authorise_at_any_place()?;
    let villages = list_readable_villages(ctx).await?;
    if let [only] = villages.as_slice() {
        return Ok(redirect_see_other(&format!("/roll?village={}", only.code)));
    }

    let found = ListQuery::parse(asked).without_export().select(villages, &|village| village.name.clone());
    let words = ListWords { search_hint: "finder-by-place", empty: "needs-none" };
    let mut list = List::new(ctx, Head::new(ctx.locale().t("roll-title")), &Address::new("/roll"), words, found);
    list.add_column(Column::title("finder-villages"), |village| {
        Cell::new(&village.name).linked(format!("/roll?village={}", village.code))
    });
    list.add_column(Column::fact("column-code"), |village| village.code.to_string());
    list.respond(PageLayout::new(ctx)).await
}

pub(super) async fn list_households(ctx: RequestContext, asked: FormState) -> Result<Response> {
    if asked.value("village").is_empty() {
        return list_villages(&ctx, &asked).await;
    }

    let (village, _) = load_authorised_village(&ctx, asked.value("village")).await?;
    if let Some(file) = ExportFormat::from_query(&asked) {
        return export_resident_register(&ctx, &village, &asked, file).await;
    }

    let form = FormState::empty(&ctx.app).with_value("label", "");
    build_household_list_page(&ctx, &village, form, &asked).await?.render_ok()
}

fn parse_hamlet(village: &VillageContext, asked: &FormState) -> Option<PlaceId> {
    PlaceId::parse(asked.value("hamlet")).filter(|id| village.hamlets.iter().any(|hamlet| hamlet.id == *id))
}

/// Exports the households that the list shows, with the import's columns, so that importing them again changes nothing.
async fn export_resident_register(
    ctx: &RequestContext,
    village: &VillageContext,
    asked: &FormState,
    file: ExportFormat,
) -> Result<Response> {
    let id = village.own.id;
    let today = ctx.today;
    let hamlet = parse_hamlet(village, asked);
    let text = civic::text::strip_name_padding(ListQuery::parse(asked).words());
    let load = move |tx: &mut Tx<'_>| {
        let mut held = store::people::roll_import::load_snapshot(tx, id, today)?;
        if hamlet.is_some() || !text.is_empty() {
            let shown =
                rows::list_page(tx, id, today, HouseholdFilter { hamlet, text: &text }, None, EXPORTED_HOUSEHOLDS_MAX)?;
            held.keep_households(&shown.iter().map(|row| row.household.id).collect());
        }
        Ok::<_, Error>(held)
    };
    let held = ctx.read_transaction(load).await?;

    let w = ctx.locale();
    let head = ["hamlet", "household", "name", "adult"].map(|key| w.t(&format!("roll-file-{key}"))).to_vec();
    let yes = w.t("roll-file-yes");
    let rows = importers::roll::reading::export_resident_register_rows(&held.as_current_register(), today)
        .into_iter()
        .map(|line| {
            let adult = line.adult_from.map_or_else(|| yes.clone().into_cell(), IntoCell::into_cell);
            Vec::from(cells![line.hamlet, line.household, line.name, adult])
        });
    export_whole_table(file, &format!("roll-{}", village.own.code), head, rows.collect()).await
}

async fn build_head(ctx: &RequestContext, village: &VillageContext, may_keep: bool) -> Result<Head> {
    let id = village.own.id;
    let today = ctx.today;
    let ((households, people), waiting) = ctx
        .read_transaction(move |tx| {
            let waiting = account::list_unconfirmed_registrations(tx, id, None, COUNTED_REQUESTS_MAX)?.len()
                + name_request::list_by_village(tx, id, COUNTED_REQUESTS_MAX)?.len();
            Ok((rows::count_village_households_and_people(tx, id, today)?, waiting))
        })
        .await?;

    let w = ctx.locale();
    let code = village.own.code;
    let mut head = Head::new(w.t("roll-title"));
    head.facts = vec![w.t2("roll-counts", "households", households, "people", people)];
    head.add_more([Link::new(format!("/roll/members?village={code}"), w.t("members-link"))], &w);

    if may_keep {
        let confirm = Link::new(format!("/roll/waiting?village={code}"), w.t1("roll-waiting-n", "n", waiting));
        head.action = Some(Link::new(format!("/roll/import?village={code}"), w.t("roll-import")));
        head.add_more([Link::new(format!("/places?at={code}"), w.t("places-link"))], &w);
        if waiting > 0 { head.button = Some(confirm) } else { head.add_more([confirm], &w) }
    }
    Ok(head)
}

fn load_cursor(tx: &mut Tx<'_>, after: HouseholdId) -> store::Result<HouseholdCursor> {
    let last = tx.get(after)?;
    Ok(HouseholdCursor { code: tx.get(last.place)?.code.to_string(), label: last.label, id: last.id })
}

pub(super) async fn build_household_list_page(
    ctx: &RequestContext,
    village: &VillageContext,
    form: FormState,
    asked: &FormState,
) -> Result<Page<ListPage>> {
    let id = village.own.id;
    let today = ctx.today;
    let hamlet = parse_hamlet(village, asked);
    let after = HouseholdId::parse(asked.value("after"));
    let query = ListQuery::parse(asked).searched_by_store();
    let found = ctx
        .read_transaction(move |tx| {
            let after = after.map(|after| load_cursor(tx, after)).transpose()?;
            let text = civic::text::strip_name_padding(query.words());
            let filter = HouseholdFilter { hamlet, text: &text };
            query.load(
                tx,
                Views::NONE,
                after.as_ref(),
                &|_: &ListedHousehold| String::new(),
                |tx, (), after, rows_max| rows::list_page(tx, id, today, filter, after, rows_max),
            )
        })
        .await?;

    let code = village.own.code;
    let may_keep = ctx.is_allowed(Action::KeepRoll, &village.place_path());
    let here =
        Address::new("/roll").with("village", code).with("hamlet", hamlet.map(|id| id.to_string()).unwrap_or_default());
    let words = ListWords { search_hint: "roll-search", empty: "roll-none" };
    let mut list = List::new(ctx, build_head(ctx, village, may_keep).await?, &here, words, found);
    list.set_cursor(|here, last| here.with("after", last.household.id));
    // The file has a row for each person, so that it can be imported again.
    list.page.file_name = Some(format!("roll-{code}"));
    list.page.add_filter(
        "hamlet",
        "finder-hamlets",
        village.hamlets.iter().map(|hamlet| (hamlet.id.to_string(), hamlet.name.clone())).collect(),
    );

    let layout = village.page_layout(ctx);
    if may_keep {
        let is_refused = !form.is_valid();
        let html = NewHouseholdForm { layout: &layout, form, code: code.to_string(), places: village.place_options() }
            .render()?;
        list.page.place_form(html, is_refused);
    }

    list.add_column(Column::title("roll-label"), |row| {
        Cell::new(&row.household.label).linked(format!("/roll/household/{}", row.household.id))
    });
    list.add_column(Column::fact("roll-hamlet"), |row| row.place_name.clone());
    list.add_column(Column::fact("column-members"), |row| {
        row.people.iter().map(|(_, name)| name.as_str()).collect::<Vec<_>>().join(" ")
    });
    list.add_column(Column::figure("roll-people-n"), |row| row.people.len().to_string());
    Ok(Page(list.into_page(layout)))
}
