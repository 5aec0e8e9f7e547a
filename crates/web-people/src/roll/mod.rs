//! The household register (roll) of a village: households and their members, table import, sign-in cards, and requests
//! pending with the committee.

pub(crate) mod approval;
mod card;
mod departures;
mod held_access;
mod household;
mod import;
mod lost_phone;
mod members;
mod person;
mod waiting;

use app::export::IntoCell;
use app::{Error, Result, cells};
use askama::Template;
use axum::response::Response;
use civic::id::{HouseholdId, PlaceId};
use civic::people::opening::AccessedDataKind;
use civic::people::place::{Place, PlaceCode};
use civic::people::resident::placeholder_adulthood_date;
use civic::people::standing::{Action, StaffRole, Visibility, roles_permitted_for_action};
use civic::retirement::RetirableFeature;
use civic::time::Day;
use store::people::household::{self as rows, HOUSEHOLDS_PER_PAGE, HouseholdCursor, HouseholdFilter, SEARCH_CHARS_MAX};
use store::people::{account, name_request, place};
use web::parts::place::build_place_header;
use web::{
    ExportFormat, FormState, MenuEntry, Page, PageLayout, RequestContext, Route, WayBack, export_whole_table,
    redirect_see_other,
};

/// Maximum number of hamlets loaded per village.
const HAMLETS_MAX: u32 = 200;

pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/roll", Action::ReadRoll, MenuEntry::Roll, list_households).logged_as(AccessedDataKind::Roll),
        Route::post("/roll/household", Action::KeepRoll, household::create_household).no_public_text(),
        Route::get("/roll/household/{household}", Action::ReadRoll, MenuEntry::Roll, household::show_household)
            .logged_as(AccessedDataKind::Household),
        Route::post("/roll/household/{household}/label", Action::KeepRoll, household::relabel_household)
            .no_public_text(),
        Route::post("/roll/household/{household}/end", Action::KeepRoll, household::end_household).no_public_text(),
        Route::post("/roll/household/{household}/person", Action::KeepRoll, household::add_person).no_public_text(),
        Route::get("/roll/person/{resident}", Action::ReadRoll, MenuEntry::Roll, person::show_person)
            .logged_as(AccessedDataKind::Resident),
        Route::post("/roll/person/{resident}/correct", Action::KeepRoll, person::correct_person).no_public_text(),
        Route::post("/roll/person/{resident}/since", Action::KeepRoll, person::correct_membership_start_day)
            .no_public_text(),
        Route::post("/roll/person/{resident}/leave", Action::KeepRoll, person::record_departure).no_public_text(),
        Route::post("/roll/person/{resident}/move", Action::KeepRoll, person::move_to_household).no_public_text(),
        Route::post("/roll/person/{resident}/phone", Action::KeepRoll, person::set_sign_in_phone).no_public_text(),
        Route::post("/roll/person/{resident}/erase", Action::KeepRoll, person::erase_person)
            .way_back(WayBack::FinalForOthers("way-back-erasure"))
            .no_public_text(),
        Route::post("/roll/person/{resident}/card", Action::KeepRoll, card::issue_card).no_public_text(),
        Route::post("/roll/person/{resident}/stay", Action::KeepRoll, person::cancel_departure).no_public_text(),
        Route::get("/departures", Action::ConfirmDeparture, MenuEntry::Departures, departures::list_departures)
            .logged_as(AccessedDataKind::Roll),
        Route::post("/departures", Action::ConfirmDeparture, departures::decide_departures).no_public_text(),
        Route::post("/mine/departure", Action::OwnThings, departures::answer_own_departure).no_public_text(),
        Route::get("/held-access", Action::ConfirmDeparture, MenuEntry::Departures, held_access::list_held_persons),
        Route::post("/held-access", Action::ConfirmDeparture, held_access::release_person).no_public_text(),
        Route::get("/lost-phone", Action::ConfirmLostPhone, MenuEntry::LostPhone, lost_phone::show_lost_phone_form),
        Route::post("/lost-phone", Action::ConfirmLostPhone, lost_phone::detach_lost_phone).no_public_text(),
        Route::get("/roll/import", Action::KeepRoll, MenuEntry::Roll, import::show_import_form).never_logged(),
        Route::post("/roll/import", Action::KeepRoll, import::preview_import)
            .no_public_text()
            .retires_with(RetirableFeature::Installation)
            .with_table_upload(),
        Route::post("/roll/import/take", Action::KeepRoll, import::apply_import)
            .no_public_text()
            .retires_with(RetirableFeature::Installation)
            .with_table_upload(),
        Route::get("/roll/members", Action::ReadRoll, MenuEntry::Roll, members::list_members)
            .logged_as(AccessedDataKind::Roll),
        Route::post("/roll/members", Action::KeepRoll, members::add_members).no_public_text(),
        Route::post("/roll/members/{membership}/end", Action::KeepRoll, members::end_membership).no_public_text(),
        Route::get("/roll/waiting", Action::KeepRoll, MenuEntry::Roll, waiting::list_pending_requests),
        Route::post("/roll/waiting/account", Action::KeepRoll, waiting::decide_registration).no_public_text(),
        Route::post("/roll/waiting/name", Action::KeepRoll, waiting::decide_name_change_request).no_public_text(),
    ]
}

/// A village with its ancestors and hamlets.
struct VillageContext {
    ancestors: Vec<Place>,
    own: Place,
    hamlets: Vec<Place>,
}

impl VillageContext {
    fn place_path(&self) -> Vec<PlaceId> {
        self.ancestors.iter().map(|p| p.id).collect()
    }
    fn page_layout(&self, ctx: &RequestContext) -> PageLayout {
        let brand = build_place_header(&self.ancestors);
        PageLayout::new(ctx).with_place_header_and_phone(&brand)
    }
    /// The hamlets as select options, or the village itself if it has none.
    fn place_options(&self) -> Vec<(String, String)> {
        let places = if self.hamlets.is_empty() { std::slice::from_ref(&self.own) } else { &self.hamlets };
        places.iter().map(|p| (p.id.to_string(), p.name.clone())).collect()
    }
}

/// Loads a village by code and authorises the request for it.
async fn load_authorised_village(ctx: &RequestContext, code: &str) -> Result<(VillageContext, Option<StaffRole>)> {
    ctx.account()?;
    let code = PlaceCode::parse(code).ok_or(Error::NotFound)?;
    let today = ctx.today;
    let village = ctx
        .read_transaction(move |tx| {
            let (own, ancestors) = place::get_place_and_ancestors(tx, code, today)?;
            let hamlets = place::list_children(tx, own.id, today, "", HAMLETS_MAX)?;
            Ok(VillageContext { ancestors, own, hamlets })
        })
        .await?;
    if village.own.code.level() != civic::people::place::PlaceLevel::Village {
        return Err(Error::NotFound);
    }
    let role = ctx.authorise(&village.place_path(), Visibility::Draft)?;
    Ok((village, role))
}

struct HouseholdView {
    href: String,
    hamlet: String,
    label: String,
    people: String,
    n: usize,
}

#[derive(Template)]
#[template(path = "people/roll/list.html")]
struct HouseholdListPage {
    layout: PageLayout,
    form: FormState,
    code: String,
    counts: (i64, i64),
    keeps: bool,
    waiting_n: usize,
    hamlets: Vec<(String, String)>,
    places: Vec<(String, String)>,
    households: Vec<HouseholdView>,
    first: Option<String>,
    next: Option<String>,
}

#[derive(Template)]
#[template(path = "people/roll/villages.html")]
struct VillagesPage {
    layout: PageLayout,
    villages: Vec<(String, String)>,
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

fn url_encode(text: &str) -> String {
    form_urlencoded::byte_serialize(text.as_bytes()).collect()
}

async fn list_households(ctx: RequestContext, fields: FormState) -> Result<Response> {
    if fields.value("village").is_empty() {
        ctx.authorise_at_any_place()?;
        let villages = list_readable_villages(&ctx).await?;
        if let [one] = villages.as_slice() {
            return Ok(redirect_see_other(&format!("/roll?village={}", one.code)));
        }
        let villages = villages.iter().map(|v| (format!("/roll?village={}", v.code), v.name.clone())).collect();
        return Page(VillagesPage { layout: PageLayout::new(&ctx), villages }).render_ok();
    }
    let (village, _) = load_authorised_village(&ctx, fields.value("village")).await?;
    if let Some(file) = ExportFormat::from_query(&fields) {
        return export_resident_register(&ctx, &village, file).await;
    }
    let form = FormState::empty(&ctx.app).with_value("label", "");
    build_household_list_page(&ctx, &village, form, &fields).await?.render_ok()
}

/// Exports the whole household register with the import's columns, so that importing it again changes nothing.
async fn export_resident_register(
    ctx: &RequestContext,
    village: &VillageContext,
    file: ExportFormat,
) -> Result<Response> {
    let (id, today) = (village.own.id, ctx.today);
    let load =
        move |tx: &mut store::Tx<'_>| store::people::roll_import::load_snapshot(tx, id, today).map_err(Error::from);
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

/// Builds the household list with the form for adding one.
async fn build_household_list_page(
    ctx: &RequestContext,
    village: &VillageContext,
    form: FormState,
    asked: &FormState,
) -> Result<Page<HouseholdListPage>> {
    let keeps = ctx.is_allowed(Action::KeepRoll, &village.place_path());
    let (id, today) = (village.own.id, ctx.today);
    let hamlet = PlaceId::parse(asked.value("hamlet")).filter(|id| village.hamlets.iter().any(|h| h.id == *id));
    let text = civic::text::parse_line(asked.value("q"), SEARCH_CHARS_MAX).unwrap_or_default();
    let after = HouseholdId::parse(asked.value("after"));
    let searched = text.clone();
    let (lines, counts, waiting_n) = ctx
        .read_transaction(move |tx| {
            let after = match after {
                None => None,
                Some(after) => {
                    let last = tx.get(after)?;
                    let code = tx.get(last.place)?.code.to_string();
                    Some(HouseholdCursor { code, label: last.label, id: last.id })
                }
            };
            let lines = rows::list_page(tx, id, today, HouseholdFilter { hamlet, text: &searched }, after.as_ref())?;
            let counts = rows::count_village_households_and_people(tx, id, today)?;
            let waiting = account::list_unconfirmed_registrations(tx, id, None, 100)?.len()
                + name_request::list_by_village(tx, id, 100)?.len();
            Ok((lines, counts, waiting))
        })
        .await?;
    let full = lines.len() >= usize::try_from(HOUSEHOLDS_PER_PAGE).unwrap_or(usize::MAX);
    let same = format!(
        "/roll?village={}&hamlet={}&q={}",
        village.own.code,
        hamlet.map(|h| h.to_string()).unwrap_or_default(),
        url_encode(&text)
    );
    let next = lines.last().filter(|_| full).map(|last| format!("{same}&after={}", last.household.id));
    let w = ctx.locale();
    let mut hamlets = vec![(String::new(), w.t("roll-all-hamlets"))];
    hamlets.extend(village.hamlets.iter().map(|h| (h.id.to_string(), h.name.clone())));
    let households = lines
        .into_iter()
        .map(|line| HouseholdView {
            href: format!("/roll/household/{}", line.household.id),
            hamlet: line.place_name,
            label: line.household.label,
            n: line.people.len(),
            people: line.people.iter().map(|(_, name)| name.as_str()).collect::<Vec<_>>().join(" "),
        })
        .collect();
    let form = form.with_value("q", text).with_value("hamlet", hamlet.map(|h| h.to_string()).unwrap_or_default());
    Ok(Page(HouseholdListPage {
        layout: village.page_layout(ctx).with_compact_table_style(),
        form,
        code: village.own.code.to_string(),
        counts,
        keeps,
        waiting_n,
        hamlets,
        places: village.place_options(),
        households,
        first: after.map(|_| same),
        next,
    }))
}

/// Parses the day on which a person comes of age. The field `adult` is `yes` for a long-time adult, or `from` if the
/// day is given in `adult_from`.
fn parse_coming_of_age_day(fields: &mut FormState, ctx: &RequestContext) -> Option<Day> {
    match fields.value("adult") {
        "yes" => placeholder_adulthood_date(),
        "from" => fields.parse_day("adult_from", &ctx.locale()),
        _ => {
            fields.add_error("adult", ctx.locale().t("field-choose"));
            None
        }
    }
}
