//! Honours (public thanks): written by the committee, shown once the person thanked consents, and removed with one
//! click.

use crate::gate::{ShutGate, find_shut_gate};
use app::evaluate::MatterWithPlace;
use app::lifecycle::matter::format_status;
use app::list_limits::truncate_to_page;
use app::{Error, Locale, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::id::{HonourId, ResidentId};
use civic::people::notification::ActionOnBehalfKind;
use civic::people::place::{Place, PlaceCode, find_village};
use civic::people::standing::{Action, Visibility};
use civic::record::AuditVerb;
use civic::retirement::RetirableFeature;
use civic::share::honour::{self as law, Honour, HonourConsent, HonourRefusal, HonourState, HonourStep};
use civic::stage::Stage;
use civic::steps::Steps;
use civic::text;
use civic::time::Day;
use store::people::{place, resident};
use store::share::{honour, honour_pause};
use store::{Tx, UnitOfWork};
use web::parts::matter::load_authorised_matter;
use web::parts::notification::notify_resident;
use web::parts::place::build_place_header;
use web::{
    FormState, Mark, MenuEntry, Page, PageLayout, RequestContext, Route, Texts, idempotent_unaudited_write,
    idempotent_write,
};

/// Maximum number of honours on one page of a board.
const HONOURS_PER_PAGE: u32 = 20;

pub(super) fn routes() -> Vec<Route> {
    vec![
        // The committee needs the page after a retirement, to remove the honour of a person without a phone.
        Route::get("/m/{number}/honour", Action::WriteCase, MenuEntry::Matters, show_honour_form)
            .marked(Mark::OutlivesRetirement),
        Route::post("/m/{number}/honour", Action::WriteCase, create_honour)
            .texts(Texts::public("words").signed("name").in_templates("share/honour-form"))
            .retires_with(RetirableFeature::Honour),
        Route::post("/m/{number}/honour/{id}/agreed", Action::WriteCase, record_oral_consent).no_public_text(),
        Route::post("/m/{number}/honour/{id}/remove", Action::WriteCase, remove_honour).no_public_text(),
        Route::get("/p/{code}/honours", Action::ReadPublic, MenuEntry::Cases, show_honour_board).with_page_caching(),
        Route::get("/mine/honours", Action::OwnThings, MenuEntry::Mine, list_own_honours),
        Route::post("/mine/honours/allow", Action::OwnThings, end_own_honour_cooldown).no_public_text(),
        Route::post("/mine/honours/{id}/agree", Action::OwnThings, consent_to_own_honour).no_public_text(),
        Route::post("/mine/honours/{id}/remove", Action::OwnThings, remove_own_honour).no_public_text(),
    ]
}

struct HonourView {
    id: String,
    name: String,
    words: String,
    state: String,
    /// URL and title of the matter, on pages that are not about a single matter.
    about: Option<(String, String)>,
    /// URL that records consent, while the honour awaits it.
    agree: Option<String>,
    remove: String,
}

fn build_honour_view(one: &Honour, w: &Locale, today: Day, here: &str, agree: &str) -> HonourView {
    let at = format!("{here}/{}", one.id);
    let day =
        |key: &str, day: Option<Day>| w.t1(key, "day", day.map(|day| w.format_day(&day, &today)).unwrap_or_default());
    HonourView {
        id: one.id.to_string(),
        name: one.name.clone().unwrap_or_default(),
        words: one.words.clone().unwrap_or_default(),
        state: match one.state {
            HonourState::Asked => day("honour-waits-until", one.until),
            HonourState::Shown | HonourState::Ended => day("honour-shown-until", one.until),
        },
        about: None,
        agree: one.allows(HonourStep::Agree).then(|| format!("{at}/{agree}")),
        remove: format!("{at}/remove"),
    }
}

#[derive(Template)]
#[template(path = "share/honour-form.html")]
struct HonourFormPage {
    gate: Option<ShutGate>,
    layout: PageLayout,
    form: FormState,
    /// Id of the honour whose form was submitted, or `"f"` if it was the form for a new honour.
    at: String,
    /// Default state for the forms of all other honours.
    fresh: FormState,
    number: String,
    there: Vec<HonourView>,
    wholes: Vec<(String, String)>,
    /// Whether new honours can be created.
    runs: bool,
}

impl HonourFormPage {
    /// Returns the form state to show for one honour.
    fn form_state_for(&self, one: &HonourView) -> &FormState {
        if one.id == self.at { &self.form } else { &self.fresh }
    }
}

async fn build_form_page(
    ctx: &RequestContext,
    about: &MatterWithPlace,
    form: FormState,
    at: Option<HonourId>,
) -> Result<Page<HonourFormPage>> {
    let id = about.matter.id;
    let there = ctx.read_transaction(move |tx| Ok(honour::list_by_matter(tx, id)?)).await?;
    ctx.set_access_log_subjects(there.iter().filter_map(|one| one.resident).map(|id| id.uuid()));
    let (w, today, number) = (ctx.locale(), ctx.today, about.number());
    let here = format!("/m/{number}/honour");
    Ok(Page(HonourFormPage {
        gate: find_shut_gate(ctx, about, Stage::Share, &form).await?,
        there: there.iter().map(|one| build_honour_view(one, &w, today, &here, "agreed")).collect(),
        wholes: ["resident", "organisation"]
            .map(|whom| (whom.to_owned(), w.t(&format!("honour-whom-{whom}"))))
            .to_vec(),
        number,
        form,
        at: at.map_or_else(|| "f".to_owned(), |id| id.to_string()),
        fresh: default_form_state(ctx),
        runs: ctx.is_feature_active(civic::retirement::RetirableFeature::Honour),
        layout: PageLayout::for_place(ctx, &about.ancestors).with_matter(&about.matter),
    }))
}

fn default_form_state(ctx: &RequestContext) -> FormState {
    FormState::empty(&ctx.app).with_value("day", ctx.today.to_string()).with_value("whom", "resident")
}

async fn show_honour_form(ctx: RequestContext, Path(number): Path<String>) -> Result<Response> {
    let (about, _) = load_authorised_matter(&ctx, &number).await?;
    build_form_page(&ctx, &about, default_form_state(&ctx), None).await?.render_ok()
}

/// Finds a resident by full name in the household register of the matter's village. Refuses if several residents share
/// the name.
fn find_resident_by_name(tx: &mut Tx<'_>, ancestors: &[Place], typed: &str, today: Day) -> Result<Option<ResidentId>> {
    let refused = |refusal: HonourRefusal| Error::from_refusals(&[refusal]);
    // `law::create_honour` reports an invalid name together with the other errors.
    let Ok(name) = text::parse_line(typed, law::HONOUR_NAME_CHARS_MAX) else { return Ok(None) };
    let village = find_village(ancestors).map(|place| place.id).ok_or_else(|| refused(HonourRefusal::Nobody))?;
    match resident::list_ids_by_name(tx, village, today, &name)?.as_slice() {
        [one] => law::check_pause_after_decline_over(honour_pause::find_pause_last_day(tx, *one)?, today)
            .map(|()| Some(*one))
            .map_err(refused),
        [] => Err(refused(HonourRefusal::Nobody)),
        _ => Err(refused(HonourRefusal::Several)),
    }
}

async fn create_honour(ctx: RequestContext, Path(number): Path<String>, mut form: FormState) -> Result<Response> {
    let (about, role) = load_authorised_matter(&ctx, &number).await?;
    let on_roll = form.value("whom") == "resident";
    if !on_roll && form.value("whom") != "organisation" {
        form.add_error("whom", ctx.locale().t("field-choose"));
        return build_form_page(&ctx, &about, form, None).await?.render_unprocessable();
    }
    let (id, ancestors, typed) = (about.matter.id, about.ancestors.clone(), form.clone());
    let written = idempotent_write(&ctx, role, &form, move |uow| {
        let (name, words) = (typed.value("name"), typed.value("words"));
        let who = if on_roll { find_resident_by_name(uow.tx, &ancestors, name, uow.today)? } else { None };
        let matter = uow.enter_stage(id, Stage::Share)?.refuse()?;
        let one = law::create_honour(&matter, who, (name, words), (uow.new_id(), uow.now, uow.today))?;
        uow.insert(&one, AuditVerb::Create)?;
        Ok(format!("/m/{number}/honour"))
    })
    .await;
    form.respond_or_redisplay_form(written, "name", &ctx, |form| build_form_page(&ctx, &about, form, None)).await
}

/// Publishes an honour to which the person thanked consented on the day `on`.
fn publish_honour(uow: &mut UnitOfWork<'_, '_>, one: &Honour, consent: HonourConsent, on: Day) -> Result<()> {
    uow.update(&one.record_consent(consent, on, uow.today).refuse()?, AuditVerb::Post)?;
    Ok(uow.touch_matter_last_activity(one.matter)?)
}

/// Erases an honour, and starts the waiting period in which the committee cannot offer that resident another one.
fn erase_honour_and_start_cooldown(uow: &mut UnitOfWork<'_, '_>, one: &Honour) -> Result<()> {
    uow.save_erased_entity(&one.withdraw_and_erase().refuse()?)?;
    if let Some(who) = one.resident {
        honour_pause::upsert(uow.tx, who, uow.today.period_end(law::PAUSE_AFTER_DECLINE_DAYS))?;
    }
    Ok(uow.touch_matter_last_activity(one.matter)?)
}

/// Runs a committee action on an honour. Returns 404 for an honour of another matter.
async fn run_committee_action<F>(
    ctx: &RequestContext,
    number: String,
    id: &str,
    form: FormState,
    step: F,
) -> Result<Response>
where
    F: Fn(&mut UnitOfWork<'_, '_>, &Honour) -> Result<()> + Send + 'static,
{
    let (about, role) = load_authorised_matter(ctx, &number).await?;
    let (id, matter) = (HonourId::parse(id).ok_or(Error::NotFound)?, about.matter.id);
    let written = idempotent_write(ctx, role, &form, move |uow| {
        let one = Some(uow.get(id)?).filter(|one| one.matter == matter).ok_or(Error::NotFound)?;
        step(uow, &one)?;
        Ok(format!("/m/{number}/honour"))
    })
    .await;
    form.respond_or_redisplay_form(written, "day", ctx, |form| build_form_page(ctx, &about, form, Some(id))).await
}

/// Records consent that the person thanked gave orally to the committee.
async fn record_oral_consent(
    ctx: RequestContext,
    Path((number, id)): Path<(String, String)>,
    mut form: FormState,
) -> Result<Response> {
    let Some(on) = form.parse_day("day", &ctx.locale()) else {
        let (about, _) = load_authorised_matter(&ctx, &number).await?;
        return build_form_page(&ctx, &about, form, HonourId::parse(&id)).await?.render_unprocessable();
    };
    let own = ctx.clone();
    run_committee_action(&ctx, number, &id, form, move |uow, one| {
        if let Some(who) = one.resident {
            notify_resident(uow.tx, &own, who, ActionOnBehalfKind::Honour)?;
        }
        publish_honour(uow, one, HonourConsent::Spoken, on)
    })
    .await
}

/// The committee removes an honour at the request of the person thanked.
async fn remove_honour(
    ctx: RequestContext,
    Path((number, id)): Path<(String, String)>,
    form: FormState,
) -> Result<Response> {
    run_committee_action(&ctx, number, &id, form, erase_honour_and_start_cooldown).await
}

#[derive(Template)]
#[template(path = "share/honour-mine.html")]
struct OwnHonoursPage {
    layout: PageLayout,
    form: FormState,
    there: Vec<HonourView>,
    pause: Option<String>,
}

async fn build_own_honours_page(ctx: &RequestContext, form: FormState) -> Result<Page<OwnHonoursPage>> {
    let (rows, pause) = match ctx.signed_in_resident_id()? {
        None => (Vec::new(), None),
        Some(who) => {
            ctx.read_transaction(move |tx| {
                Ok((honour::list_by_resident(tx, who)?, honour_pause::find_pause_last_day(tx, who)?))
            })
            .await?
        }
    };
    let (w, today) = (ctx.locale(), ctx.today);
    let there = rows
        .into_iter()
        .map(|line| HonourView {
            about: Some((format!("/m/{}", line.number), w.join_list(&[&line.title, &format_status(line.status, &w)]))),
            ..build_honour_view(&line.honour, &w, today, "/mine/honours", "agree")
        })
        .collect();
    let pause = pause.map(|until| w.t1("honour-pause", "day", w.format_full_day(&until)));
    Ok(Page(OwnHonoursPage { there, pause, form, layout: PageLayout::new(ctx) }))
}

async fn list_own_honours(ctx: RequestContext) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    build_own_honours_page(&ctx, FormState::empty(&ctx.app)).await?.render_ok()
}

/// Runs an action of the resident whom an honour thanks. Returns 404 for an honour of another person.
async fn run_honoured_resident_action(
    ctx: &RequestContext,
    id: &str,
    form: FormState,
    step: fn(&mut UnitOfWork, &Honour) -> Result<()>,
) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let (who, id) = ctx.signed_in_resident_id()?.zip(HonourId::parse(id)).ok_or(Error::NotFound)?;
    let written = idempotent_write(ctx, None, &form, move |uow| {
        let one = Some(uow.get(id)?).filter(|one| one.resident == Some(who)).ok_or(Error::NotFound)?;
        step(uow, &one)?;
        Ok("/mine/honours".to_owned())
    })
    .await;
    form.respond_or_redisplay_form(written, "honour", ctx, |form| build_own_honours_page(ctx, form)).await
}

async fn consent_to_own_honour(ctx: RequestContext, Path(id): Path<String>, form: FormState) -> Result<Response> {
    run_honoured_resident_action(&ctx, &id, form, |uow, one| publish_honour(uow, one, HonourConsent::Own, uow.today))
        .await
}

async fn remove_own_honour(ctx: RequestContext, Path(id): Path<String>, form: FormState) -> Result<Response> {
    run_honoured_resident_action(&ctx, &id, form, erase_honour_and_start_cooldown).await
}

/// Ends the current resident's waiting period (pause), so that they may be offered an honour again.
async fn end_own_honour_cooldown(ctx: RequestContext, form: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let who = ctx.signed_in_resident_id()?.ok_or(Error::NotFound)?;
    idempotent_unaudited_write(&ctx, &form, store::UnauditedWriteReason::Preference, move |tx| {
        honour_pause::delete(tx, who)?;
        Ok("/mine/honours".to_owned())
    })
    .await
}

struct HonourBoardItemView {
    name: String,
    words: String,
    href: String,
    title: String,
}

#[derive(Template)]
#[template(path = "share/honours.html")]
struct HonourBoardPage {
    layout: PageLayout,
    place: String,
    lines: Vec<HonourBoardItemView>,
    after: Option<String>,
    first: Option<String>,
}

/// Shows a place's honour board, newest first and never in any other order.
async fn show_honour_board(ctx: RequestContext, Path(code): Path<String>, asked: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let code = PlaceCode::parse(&code).ok_or(Error::NotFound)?;
    let before = HonourId::parse(asked.value("before"));
    let today = ctx.today;
    let (ancestors, mut rows) = ctx
        .read_transaction(move |tx| {
            let (own, ancestors) = place::get_place_and_ancestors(tx, code, today)?;
            let rows = honour::list_for_honour_board(tx, own.id, before, HONOURS_PER_PAGE + 1)?;
            Ok((ancestors, rows))
        })
        .await?;
    let more = truncate_to_page(&mut rows, HONOURS_PER_PAGE);
    let brand = build_place_header(&ancestors);
    let here = format!("{}/honours", brand.href);
    let page = HonourBoardPage {
        place: ancestors.first().map(|place| place.name.clone()).unwrap_or_default(),
        after: rows.last().filter(|_| more).map(|last| format!("{here}?before={}", last.honour.id)),
        first: before.map(|_| here),
        lines: rows
            .into_iter()
            .map(|line| HonourBoardItemView {
                name: line.honour.name.unwrap_or_default(),
                words: line.honour.words.unwrap_or_default(),
                href: format!("/m/{}", line.number),
                title: ctx.locale().join_list(&[&line.title, &format_status(line.status, &ctx.locale())]),
            })
            .collect(),
        layout: PageLayout::new(&ctx).with_place_header_and_phone(&brand),
    };
    Page(page).render_ok()
}
