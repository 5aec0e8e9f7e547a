//! The household register (roll) of a village: households and their members, table import, sign-in cards, and requests
//! pending with the committee.

pub(crate) mod approval;
mod card;
mod departures;
mod held_access;
mod household;
mod import;
mod import_preview;
mod list;
mod lost_phone;
mod members;
mod person;
mod reschedule;
mod waiting;

use app::{Error, Result};
use civic::id::PlaceId;
use civic::people::opening::AccessedDataKind;
use civic::people::place::{Place, PlaceCode};
use civic::people::resident::placeholder_adulthood_date;
use civic::people::standing::{Action, StaffRole, Visibility};
use civic::retirement::RetirableFeature;
use civic::time::Day;
use store::people::place;
use web::parts::place::build_place_header;
use web::{FormState, MenuEntry, PageLayout, RequestContext, Route, WayBack};

/// Maximum number of hamlets loaded per village.
const HAMLETS_MAX: u32 = 200;

pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/roll", Action::ReadRoll, MenuEntry::Roll, list::list_households).logged_as(AccessedDataKind::Roll),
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
        Route::post("/roll/person/{resident}/scheduled", Action::KeepRoll, reschedule::reschedule_person)
            .no_public_text(),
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
