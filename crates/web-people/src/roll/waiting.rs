//! Requests pending with the committee: self-registrations and name corrections.

use super::{VillageContext, load_authorised_village};
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::response::Response;
use civic::id::{AccountId, ResidentId};
use civic::people::account::{Account, AccountStep};
use civic::people::household::LABEL_CHARS_MAX;
use civic::people::notification;
use civic::record::AuditVerb;
use civic::steps::Steps;
use store::people::name_request::{self, PendingNameChangeRequest};
use store::people::resident::{self, ResidentMatch};
use store::people::{account, erasure, session, signed};
use store::{UnauditedWriteReason, messages};
use web::parts::notification::notify_resident;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write, redirect_see_other};

/// Maximum number of requests on the page. More appear once these are decided.
const PENDING_REQUESTS_MAX: u32 = 20;
/// Maximum number of residents suggested for a registrant from a search.
const SEARCH_RESULTS_MAX: u32 = 8;
const SAME_NAME_RESIDENTS_MAX: usize = 8;

struct RegistrationView {
    id: String,
    name: String,
    phone: String,
    place: String,
    when: String,
    people: Vec<(String, String)>,
    searched: String,
}

struct NameChangeRequestView {
    id: String,
    now: String,
    asked: String,
    when: String,
}

#[derive(Template)]
#[template(path = "people/roll/waiting.html")]
struct PendingRequestsPage {
    layout: PageLayout,
    form: FormState,
    code: String,
    accounts: Vec<RegistrationView>,
    names: Vec<NameChangeRequestView>,
    done: Option<String>,
}

async fn build_pending_page(
    ctx: &RequestContext,
    village: &VillageContext,
    form: FormState,
    asked: &FormState,
) -> Result<PendingRequestsPage> {
    let (id, today) = (village.own.id, ctx.today);
    let wanted = AccountId::parse(asked.value("for"));
    let text = civic::text::parse_line(asked.value("q"), LABEL_CHARS_MAX).unwrap_or_default();
    let searched = text.clone();
    type Rows = (Vec<(Account, String, Vec<ResidentMatch>)>, Vec<PendingNameChangeRequest>);
    let (accounts, names): Rows = ctx
        .read_transaction(move |tx| {
            let waiting = account::list_unconfirmed_registrations(tx, id, None, PENDING_REQUESTS_MAX)?;
            let typed: Vec<&str> = waiting.iter().filter_map(|(one, _)| one.name.as_deref()).collect();
            let named = resident::list_by_names(tx, id, today, &typed)?;
            let looked_for = match searched.as_str() {
                "" => Vec::new(),
                text => resident::search_in_village(tx, id, today, text, SEARCH_RESULTS_MAX)?,
            };
            let accounts = waiting.into_iter().map(|(one, place)| {
                // Suggest the committee's search results, or else residents with the same name.
                let people = if wanted == Some(one.id) && !searched.is_empty() {
                    looked_for.clone()
                } else {
                    let same = named.iter().filter(|found| {
                        one.name.as_deref().is_some_and(|name| civic::text::looks_same(name, &found.name))
                    });
                    same.take(SAME_NAME_RESIDENTS_MAX).cloned().collect()
                };
                (one, place, people)
            });
            Ok((accounts.collect(), name_request::list_by_village(tx, id, PENDING_REQUESTS_MAX)?))
        })
        .await?;
    let w = ctx.locale();
    let accounts = accounts
        .into_iter()
        .map(|(one, place, people)| RegistrationView {
            name: one.name.clone().unwrap_or_default(),
            phone: one.phone.clone().unwrap_or_default(),
            place,
            when: w.format_full_day(&one.created),
            people: people
                .into_iter()
                .map(|p| {
                    let home = [Some(p.place_name), p.label].into_iter().flatten().collect::<Vec<_>>().join(" ");
                    (p.id.to_string(), format!("{} {home}", p.name))
                })
                .collect(),
            searched: if wanted == Some(one.id) { text.clone() } else { String::new() },
            id: one.id.to_string(),
        })
        .collect();
    let names = names
        .into_iter()
        .map(|one| NameChangeRequestView {
            id: one.request.resident.to_string(),
            now: one.name_now,
            asked: one.request.name,
            when: w.format_full_day(&ctx.zone.local_day_of(one.request.asked)),
        })
        .collect();
    let known = ["yes", "no", "name"];
    let done = known.into_iter().find(|d| *d == asked.value("done")).map(|d| w.t(&format!("waiting-done-{d}")));
    Ok(PendingRequestsPage {
        layout: village.page_layout(ctx),
        form,
        code: village.own.code.to_string(),
        accounts,
        names,
        done,
    })
}

pub(super) async fn list_pending_requests(ctx: RequestContext, fields: FormState) -> Result<Response> {
    let (village, _) = load_authorised_village(&ctx, fields.value("village")).await?;
    let form = FormState::empty(&ctx.app);
    Page(build_pending_page(&ctx, &village, form, &fields).await?).render_ok()
}

/// Links a registrant to a resident, or rejects them as unknown. Either way, an SMS notifies the registrant.
pub(super) async fn decide_registration(ctx: RequestContext, mut fields: FormState) -> Result<Response> {
    ctx.authorise_at_any_place()?;
    let (village, role) = load_authorised_village(&ctx, fields.value("village")).await?;
    let id = AccountId::parse(fields.value("account")).ok_or(Error::Malformed)?;
    let w = ctx.locale();
    let yes = fields.has_value("do", "yes");
    let who = ResidentId::parse(fields.value("resident"));
    if yes && who.is_none() {
        fields.add_error("resident", w.t("waiting-choose"));
        let asked = FormState::default().with_value("for", id.to_string()).with_value("q", fields.value("q"));
        return Page(build_pending_page(&ctx, &village, fields, &asked).await?).render_unprocessable();
    }
    // The person's page asks the first phone for its yes, and confirms the registration too.
    if let Some(who) = who.filter(|_| yes) {
        let (village_id, today) = (village.own.id, ctx.today);
        let taken = ctx.read_transaction(move |tx| {
            let here = signed::find_name_and_home(tx, who, today)?.is_some_and(|(_, home)| home.contains(&village_id));
            Ok(here && account::list_by_resident(tx, who, today)?.iter().any(|one| one.id != id && one.phone.is_some()))
        });
        if taken.await? {
            fields.add_error("resident", w.t("waiting-has-phone"));
            let asked = FormState::default().with_value("for", id.to_string()).with_value("q", fields.value("q"));
            return Page(build_pending_page(&ctx, &village, fields, &asked).await?).render_unprocessable();
        }
    }
    let to = format!("/roll/waiting?village={}&done={}", village.own.code, if yes { "yes" } else { "no" });
    let (own, path, name) = (ctx.clone(), village.place_path(), village.own.name.clone());
    let village_id = village.own.id;
    idempotent_write(&ctx, role, &fields, move |uow| {
        let before = uow.get(id)?;
        // Only the registrant's own village may decide.
        if !store::people::place::ancestor_ids(uow.tx, before.place)?.contains(&village_id) {
            return Err(Error::NotFound);
        }
        if !before.allows(AccountStep::Confirm) {
            return Err(Error::Store(store::Error::Clash));
        }
        let phone = before.phone.clone().unwrap_or_default();
        let words = own.locale();
        let text = if let Some(who) = who.filter(|_| yes) {
            let (_, home) = signed::find_name_and_home(uow.tx, who, uow.today)?.ok_or(Error::NotFound)?;
            if !home.iter().any(|place| path.first() == Some(place)) {
                return Err(Error::NotFound);
            }
            let confirmed = before.confirm_registration().refuse()?;
            let link = confirmed.link_resident(who, &[], uow.today).refuse()?;
            uow.update(&confirmed, AuditVerb::Change)?;
            notify_resident(uow.tx, &own, who, notification::ActionOnBehalfKind::Phone)?;
            account::upsert_resident_link(uow.tx, &link)?;
            // The registrant may already be signed in, so attach the resident to their existing sessions.
            session::set_resident_on_unlinked_sessions(uow.tx, confirmed.id, who)?;
            app::message::REGISTRATION_CONFIRMED.build_message(&words, &phone, [&name])
        } else {
            erasure::close_account(uow, id)?;
            app::message::REGISTRATION_REFUSED.build_message(&words, &phone, [&name])
        };
        messages::enqueue(uow.tx, &text, uow.now, uow.chance)?;
        Ok(to.clone())
    })
    .await
}

/// Accepts or rejects a name correction.
pub(super) async fn decide_name_change_request(ctx: RequestContext, fields: FormState) -> Result<Response> {
    ctx.authorise_at_any_place()?;
    let (village, role) = load_authorised_village(&ctx, fields.value("village")).await?;
    let who = ResidentId::parse(fields.value("resident")).ok_or(Error::Malformed)?;
    let to = format!("/roll/waiting?village={}&done=name", village.own.code);
    let village_id = village.own.id;
    if !fields.has_value("do", "yes") {
        ctx.app
            .db()
            .write(ctx.county.id, move |tx| {
                if name_request::find_by_resident(tx, who)?.is_none_or(|asked| asked.village != village_id) {
                    return Err(Error::NotFound);
                }
                name_request::delete(tx, who)?;
                Ok(tx.commit_unaudited(UnauditedWriteReason::Wish, ()))
            })
            .await?;
        return Ok(redirect_see_other(&to));
    }
    idempotent_write(&ctx, role, &fields, move |uow| {
        let asked =
            name_request::find_by_resident(uow.tx, who)?.filter(|a| a.village == village_id).ok_or(Error::NotFound)?;
        let before = uow.get(who)?;
        let right = before.correct_name_and_adulthood_date(&asked.name, before.adult_from, uow.today);
        let right = right.map_err(|refusals| refusals.first().map_or(Error::Malformed, |r| Error::refused(r)))?;
        uow.update(&right, AuditVerb::Correct)?;
        name_request::delete(uow.tx, who)?;
        Ok(to.clone())
    })
    .await
}
