//! The user's own pages: their submissions, and viewing, correcting, exporting and erasing their data or withdrawing
//! consent (Personal Information Protection Law art. 44-50).

mod data;
mod lists;
mod openings;
mod submissions;

use app::{Error, Result};
use askama::Template;
use axum::response::Response;
use civic::people::account::{AccountKind, AccountState};
use civic::people::departure::Departure;
use civic::people::standing::{Action, Visibility};
use store::decide::poll_paper;
use store::people::{account, notification, place};
use web::{
    FormState, Mark, MenuEntry, Page, PageLayout, RequestContext, Route, SignedInUser, WayBack, staff_role_label,
};

/// Maximum number of notifications on the page. "My data" lists them all.
const LISTED_NOTIFICATIONS_MAX: u32 = 20;

pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/mine", Action::OwnThings, MenuEntry::Mine, show_personal_page)
            .marked(Mark::OwnThings)
            .marked(Mark::DisplaySettings),
        Route::get("/privacy", Action::EnterSite, MenuEntry::Help, data::privacy::show_privacy_rules)
            .with_page_caching(),
        Route::get("/mine/data", Action::OwnThings, MenuEntry::Mine, data::show_my_data).marked(Mark::OwnThings),
        Route::get("/mine/openings", Action::OwnThings, MenuEntry::Mine, openings::show_access_log),
        Route::post("/mine/name", Action::OwnThings, data::request_name_change).no_public_text(),
        Route::get("/mine/export", Action::OwnThings, MenuEntry::Mine, data::download_own_data),
        Route::post("/mine/consent", Action::OwnThings, data::withdraw_consent).no_public_text(),
        Route::get("/mine/erase", Action::OwnThings, MenuEntry::Mine, data::show_erase_form),
        Route::post("/mine/erase", Action::OwnThings, data::erase_own_data)
            .way_back(WayBack::FinalForOthers("way-back-erasure"))
            .no_public_text(),
    ]
}

struct AppointmentView {
    post: String,
    place: String,
    until: String,
}

struct OwnDepartureView {
    departure: Departure,

    can_confirm: bool,
    form: FormState,
}

async fn load_own_departure(ctx: &RequestContext, signed: &SignedInUser) -> Result<Option<OwnDepartureView>> {
    let Some(who) = signed.resident.as_ref().filter(|one| one.own).map(|one| one.id) else { return Ok(None) };
    let by = signed.account_kind;
    let today = ctx.today;
    let form = FormState::empty(&ctx.app);

    ctx.read_transaction(move |tx| {
        let Some(departure) = store::people::departure::find_for_resident(tx, who)? else { return Ok(None) };

        let can_confirm = store::people::departure::can_confirm_own(tx, &departure, by, today)?;
        Ok(Some(OwnDepartureView { departure, can_confirm, form: form.clone() }))
    })
    .await
}

#[derive(Template)]
#[template(path = "people/mine/mine.html")]
struct PersonalPage {
    layout: PageLayout,
    done: Option<String>,
    name: String,
    home: String,
    waiting: bool,
    departure: Option<OwnDepartureView>,
    helping: bool,
    resident: bool,
    family: bool,
    /// Number of sentences held back by moderation that name the user and await the user's consent.
    texts_n: i64,
    staff: bool,
    login: Option<String>,
    posts: Vec<AppointmentView>,
    things: lists::PersonalPageLists,
    told: Vec<String>,
    followed: Vec<web::ListItemLinkView>,
    sent_for_relatives: Vec<web::ListItemLinkView>,
    /// Votes in which an organiser asks to replace the user's ballot with a paper one.
    asking: Vec<(civic::id::PollId, String)>,
}

/// Returns the confirmation message selected by `?done=`.
fn success_message_from_query(ctx: &RequestContext, fields: &FormState) -> Option<String> {
    let known = ["password", "name", "consent", "account", "note"];
    known
        .into_iter()
        .find(|word| *word == fields.value("done"))
        .map(|word| ctx.locale().t(&format!("mine-done-{word}")))
}

/// Loads the validity period (term) of an organisation's account, even if it has not begun yet.
async fn load_account_term_view(ctx: &RequestContext) -> Result<Option<AppointmentView>> {
    let (id, w) = (ctx.account()?, ctx.locale());
    let read = ctx.read_transaction(move |tx| {
        let term = store::people::term::find_by_account(tx, id)?;
        Ok(term.map(|term| tx.get(term.organisation).map(|own| (term, own.name))).transpose()?)
    });
    let note = w.t(if ctx.acting_organisation().is_some() { "term-mine" } else { "term-mine-outside" });
    Ok(read.await?.map(|(term, place)| AppointmentView {
        post: String::new(),
        place,
        until: w.join_list(&[&web_people::term::format_term_period(&term, &w), &note]),
    }))
}

async fn show_personal_page(ctx: RequestContext, fields: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let signed = ctx.signed.clone().ok_or(Error::SignIn)?;
    let (own, reader, today) = (signed.clone(), ctx.clone(), ctx.today);
    let (login, serves, home, posts, things, told, asking) = ctx
        .read_transaction(move |tx| {
            // The session has all else of the account.
            let login = if own.account_kind == AccountKind::Staff { tx.get(own.account)?.login } else { None };
            let serves = account::list_linked_residents(tx, own.account, today)?;
            let home = match own.resident.as_ref().and_then(|r| r.home.first()) {
                Some(home) => place::ancestors(tx, *home)?,
                None => tx.get(own.account).and_then(|account| place::ancestors(tx, account.place))?,
            };
            let mut posts = Vec::new();
            for standing in &own.standings {
                posts.push((standing.clone(), tx.get(standing.place)?.name));
            }
            if let Some(resident) = own.resident.as_ref().filter(|one| one.own) {
                lists::cache_empty_lists(tx, &reader, resident.id)?;
            }
            let things = tx.pipeline_reads(|tx| lists::load_personal_page_lists(tx, &reader, &own))?;
            let (told, asking) = match &own.resident {
                Some(resident) => {
                    let mut told = notification::list_by_resident(tx, resident.id, LISTED_NOTIFICATIONS_MAX)?;
                    if !told.is_empty() {
                        let age = web::parts::sign_in_age::SignInMethodLinkedSince::load(tx, &own, resident.id)?;
                        web::parts::own_data::hide_notices_of_hidden_complaints(tx, &age, resident.id, &mut told)?;
                    }
                    (told, poll_paper::list_polls_open_to_objection(tx, resident.id, today)?)
                }
                None => (Vec::new(), Vec::new()),
            };
            Ok((login, serves, home, posts, things, told, asking))
        })
        .await?;
    let w = ctx.locale();
    let helping = signed.helped.is_some();
    let texts_n = crate::moderation::count_pending_consents(&ctx).await?;
    let term = if signed.account_kind == AccountKind::Staff && posts.is_empty() {
        load_account_term_view(&ctx).await?
    } else {
        None
    };
    let page = PersonalPage {
        done: success_message_from_query(&ctx, &fields),
        name: signed
            .resident
            .as_ref()
            .or(signed.helped.as_ref().map(|helped| &helped.resident))
            .and_then(|r| r.name.clone())
            .or_else(|| signed.shown_name.clone())
            .unwrap_or_else(|| w.t("nav-mine")),
        // Outermost place first, without the county: 官桥镇竹溪村柳塆.
        home: home.iter().rev().skip(usize::from(home.len() > 1)).map(|p| p.name.as_str()).collect(),
        departure: load_own_departure(&ctx, &signed).await?,
        waiting: signed.account_state == AccountState::Waiting,
        helping,
        resident: signed.resident.is_some(),
        texts_n,
        family: serves.len() > 1 && !helping,
        staff: signed.account_kind == AccountKind::Staff,
        login,
        posts: posts
            .iter()
            .map(|(standing, place)| AppointmentView {
                post: staff_role_label(&w, Some(standing.role)),
                place: place.clone(),
                until: standing
                    .until
                    .map(|d| w.t1("mine-post-until", "day", w.format_full_day(&d)))
                    .unwrap_or_default(),
            })
            .chain(term)
            .collect(),
        things,
        sent_for_relatives: submissions::list_sent_for_relatives(&ctx, &signed).await?,
        followed: crate::lifecycle::matter::follow::list_followed_matters(&ctx).await?,
        told: told.iter().map(|one| web::parts::notification::format_notification(&w, one)).collect(),
        asking,
        layout: PageLayout::new(&ctx),
    };
    Page(page).render_ok()
}
