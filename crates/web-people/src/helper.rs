//! Helper mode: a helper does one task (errand) in a resident's name, and a banner on every page says so. Residents can
//! always sign in by phone or card without a helper.

use crate::roll::approval::{ApprovedStep, require_phone_approval};
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::id::{PlaceId, ResidentId};
use civic::people::consent::{ConsentInput, ConsentKind, ConsentMethod, give_consent};
use civic::people::errand::DelegatedTask;
use civic::people::notification::ActionOnBehalfKind;
use civic::people::opening::AccessedDataKind;
use civic::people::standing::{Action, Visibility};
use civic::time::Day;
use civic::token::StrEnum;
use store::people::{consent, place, resident, session, signed};
use store::{UnauditedWriteReason, UnitOfWork};
use web::parts::notification::notify_resident;
use web::parts::resident_search::{
    RESIDENT_MATCHES_MAX, ResidentMatchView, parse_search_text, resolve_places_to_villages,
};
use web::{
    FormState, MenuEntry, Page, PageLayout, RequestContext, Route, end_single_task_consents, idempotent_write,
    redirect_see_other,
};

pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/helper", Action::HelpRaise, MenuEntry::Helper, show_resident_search)
            .logged_as(AccessedDataKind::Resident),
        Route::get("/helper/{resident}", Action::HelpRaise, MenuEntry::Helper, show_consent_form)
            .logged_as(AccessedDataKind::Resident),
        Route::post("/helper/{resident}", Action::HelpRaise, start_helping).no_public_text(),
        Route::post("/helper/leave", Action::OwnThings, stop_helping).no_public_text(),
    ]
}

#[derive(Template)]
#[template(path = "people/helper/find.html")]
struct HelperSearchPage {
    layout: PageLayout,
    form: FormState,
    searched: bool,
    people: Vec<ResidentMatchView>,
    full: bool,
}

async fn show_resident_search(ctx: RequestContext, fields: FormState) -> Result<Response> {
    ctx.authorise_at_any_place()?;
    let text = parse_search_text(fields.value("q"));
    let searched = !text.is_empty();
    let own = ctx.clone();
    let found = match searched {
        false => Vec::new(),
        true => {
            ctx.read_transaction(move |tx| {
                let places: Vec<PlaceId> = own.principal().standings.iter().map(|s| s.place).collect();
                let mut found = Vec::new();
                for village in resolve_places_to_villages(tx, &places, own.today)? {
                    let above = place::ancestor_ids(tx, village)?;
                    for one in resident::search_in_village(tx, village, own.today, &text, RESIDENT_MATCHES_MAX)? {
                        // A helper appointed to one hamlet may find only that hamlet's residents.
                        let path: Vec<PlaceId> = std::iter::once(one.place).chain(above.iter().copied()).collect();
                        if own.is_allowed(Action::HelpRaise, &path) {
                            found.push(one);
                        }
                    }
                }
                Ok(found)
            })
            .await?
        }
    };
    ctx.set_access_log_subjects(found.iter().map(|one| one.id.uuid()));
    let full = found.len() >= usize::try_from(RESIDENT_MATCHES_MAX).unwrap_or(usize::MAX);
    let people = found.into_iter().map(ResidentMatchView::from).collect();
    let form = FormState::default().with_value("q", fields.value("q"));
    Page(HelperSearchPage { layout: PageLayout::new(&ctx), form, searched, people, full }).render_ok()
}

#[derive(Template)]
#[template(path = "people/helper/ask.html")]
struct HelperConsentPage {
    layout: PageLayout,
    form: FormState,
    action: String,
    name: String,
    errands: Vec<(String, String)>,
    /// Descriptions of the lasting consents.
    standing: Vec<String>,
}

struct ResidentToHelp {
    name: String,
    home: Vec<PlaceId>,
    /// The tasks that the resident has given the helper lasting consent for, each with the consent's start date.
    standing: Vec<(DelegatedTask, Day)>,
}

async fn load_resident_to_help(ctx: &RequestContext, id: ResidentId) -> Result<ResidentToHelp> {
    let (today, now, helper, zone) = (ctx.today, ctx.now, ctx.account()?, ctx.zone.clone());
    ctx.read_transaction(move |tx| {
        let (name, home) = signed::find_name_and_home(tx, id, today)?.ok_or(Error::NotFound)?;
        let lasting = consent::list_delegated_task_consents(tx, helper, id)?
            .into_iter()
            .filter(|one| one.lasting && one.is_valid_at(now));
        let standing = lasting.filter_map(|one| Some((one.errand?, zone.local_day_of(one.given)))).collect();
        Ok(ResidentToHelp { name: name.unwrap_or_default(), home, standing })
    })
    .await
}

fn build_consent_page(ctx: &RequestContext, person: ResidentToHelp, form: FormState) -> Page<HelperConsentPage> {
    let w = ctx.locale();
    let since = |(errand, day): &(DelegatedTask, Day)| {
        w.t2("helper-since", "errand", w.enum_label(*errand), "day", w.format_day(day, &ctx.today))
    };
    Page(HelperConsentPage {
        layout: PageLayout::new(ctx),
        form,
        action: ctx.path.clone(),
        errands: DelegatedTask::ALL.iter().map(|errand| (errand.as_str().to_owned(), w.enum_label(*errand))).collect(),
        standing: person.standing.iter().map(since).collect(),
        name: person.name,
    })
}

async fn show_consent_form(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let id = ResidentId::parse(&id).ok_or(Error::NotFound)?;
    let person = load_resident_to_help(&ctx, id).await?;
    ctx.authorise(&person.home, Visibility::Draft)?;
    build_consent_page(&ctx, person, FormState::empty(&ctx.app)).render_ok()
}

/// Ends the helper's current task and switches the session to another resident, or to none.
fn switch_helped_resident(uow: &mut UnitOfWork<'_, '_>, ctx: &RequestContext, next: Option<ResidentId>) -> Result<()> {
    let own = &ctx.signed.as_ref().ok_or(Error::SignIn)?.session;
    session::set_acting_resident(uow.tx, own.hash, own.resident, next)?;
    for who in own.helping.into_iter().chain(next) {
        end_single_task_consents(uow, ctx.account()?, who)?;
    }
    Ok(())
}

/// Runs `switch_helped_resident` in its own transaction, for when there is no new consent to record.
pub(crate) async fn switch_without_new_consent(ctx: &RequestContext, next: Option<ResidentId>) -> Result<()> {
    let own = ctx.clone();
    ctx.write_transaction(None, UnauditedWriteReason::Session, move |uow| switch_helped_resident(uow, &own, next)).await
}

async fn start_helping(ctx: RequestContext, Path(id): Path<String>, mut fields: FormState) -> Result<Response> {
    let id = ResidentId::parse(&id).ok_or(Error::NotFound)?;
    let person = load_resident_to_help(&ctx, id).await?;
    let role = ctx.authorise(&person.home, Visibility::Draft)?;
    let w = ctx.locale();
    let errand = fields.parse_enum::<DelegatedTask>("errand", &w);
    if person.standing.iter().any(|(named, _)| Some(*named) == errand) {
        switch_without_new_consent(&ctx, Some(id)).await?;
        return Ok(redirect_see_other("/"));
    }
    let way = ConsentMethod::parse(fields.value("agreed")).filter(|way| *way != ConsentMethod::Site);
    if way.is_none() {
        fields.add_error("agreed", w.t("helper-agreed-missing"));
    }

    // A resident can replace a helper's ballot or pledge, but a survey keeps only sums.
    if errand == Some(DelegatedTask::Survey) && way == Some(ConsentMethod::Spoken) {
        require_phone_approval(&ctx, &mut fields, (id, person.name.clone()), ApprovedStep::AnswerSurvey).await?;
    }
    let Some((errand, way)) = errand.zip(way).filter(|_| fields.is_valid()) else {
        return build_consent_page(&ctx, person, fields).render_unprocessable();
    };
    let (own, lasting) = (ctx.clone(), fields.has_value("lasting", "1"));
    let key = if lasting { "helper-wording-lasting" } else { "helper-wording" };
    let wording = w.t2(key, "errand", w.enum_label(errand), "way", w.enum_label(way));
    let written = idempotent_write(&ctx, None, &fields, move |uow| {
        let given = ConsentInput {
            kind: ConsentKind::HelperActs,
            resident: Some(id),
            need: None,
            helper: Some(own.account()?),
            way,
        };
        let consent = give_consent(uow.new_id(), given, uow.now);
        let consent = consent.and_then(|one| one.restrict_to_delegated_task(errand, lasting)).refuse()?;
        // Set the audit log's staff role only after ending the previous tasks, so that only the new consent is logged
        // with the helper's role.
        switch_helped_resident(uow, &own, Some(id))?;
        uow.actor.role = role;
        consent::insert(uow, &consent, &wording)?;
        if lasting {
            notify_resident(uow.tx, &own, id, ActionOnBehalfKind::Consent)?;
        }

        Ok(match errand {
            DelegatedTask::Subscription => "/messages",
            DelegatedTask::VisitNote => "/visits/new",
            _ => "/",
        }
        .to_owned())
    })
    .await;
    if let Some(done) = fields.catch_refusal_as_field_error(written, "lasting", &ctx)? {
        return Ok(done);
    }
    build_consent_page(&ctx, person, fields).render_unprocessable()
}

/// Leaves helper mode. `FormState` is extracted only to check the form token.
async fn stop_helping(ctx: RequestContext, _: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    switch_without_new_consent(&ctx, None).await?;
    Ok(redirect_see_other(if ctx.principal().standings.is_empty() { "/" } else { "/helper" }))
}
