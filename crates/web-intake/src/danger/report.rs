//! The page for reporting a danger: phone numbers first, then a short form. No account is needed.

use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::response::Response;
use civic::id::{PlaceId, ResidentId};
use civic::intake::answer::ReplyChannel;
use civic::intake::complaint::GovernmentLevel;
use civic::intake::danger::{DEFAULT_DANGER_DEADLINE_HOURS, HazardKind};
use civic::intake::need::{NEED_TEXT_MAX, NameDisclosure, NeedEntryPoint, NewNeedInput};
use civic::intake::referral::TicketId;
use civic::people::place::{Place, PlaceCode, PlaceLevel, find_village};
use civic::people::standing::Visibility;
use civic::record::Actor;
use civic::token::StrEnum;
use store::files::FileKind;
use store::intake::{danger, need};
use store::limit;
use store::people::place;
use store::people::presence::load_presence;
use web::parts::danger::left_out::{LeftOutParts, ReportAttachments, fill_missing_words};
use web::parts::danger::{EmergencyNumber, load_emergency_numbers};
use web::parts::need::compute_reply_deadline;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};

/// Maximum danger reports from one IP address or session per `RATE_WINDOW_MS`. Set high because many phones share an
/// address; alert messages are limited separately by `RecentAlertCounts`.
const REPORTS_PER_RATE_WINDOW_MAX: i64 = 60;
const RATE_WINDOW_MS: i64 = 10 * 60_000;
const LISTED_PLACES_MAX: u32 = 200;

struct DangerFormContext {
    ancestors: Vec<Place>,
    path: Vec<PlaceId>,
    numbers: Vec<EmergencyNumber>,
    is_village_open: bool,
    /// The places to choose from. The form is shown only when this is `None`.
    below: Option<Vec<Place>>,
}

const fn is_village_or_hamlet(place: &Place) -> bool {
    matches!(place.kind.level(), PlaceLevel::Village | PlaceLevel::Hamlet)
}

/// Loads the form's place: the requested place, else the user's own, else the county. An unknown code is not an error,
/// because the phone numbers must always be shown.
async fn load_danger_form_context(ctx: &RequestContext, asked: &FormState) -> Result<DangerFormContext> {
    let under = PlaceCode::parse(asked.value("under"));
    let code = under.or(PlaceCode::parse(asked.value("at")));
    let home = ctx.signed.as_ref().and_then(|signed| signed.home_place_ids().first().copied());
    let (cookie, today) = (ctx.cookie("place").and_then(PlaceCode::parse), ctx.today);
    let ground = ctx.read_transaction(move |tx| {
        let own = match (code.or(cookie.filter(|_| home.is_none())), home) {
            (Some(code), _) => place::get_by_code(tx, code, today).map(|own| own.id),
            (None, home) => home.ok_or(store::Error::Missing),
        };
        let own = match own {
            Err(store::Error::Missing) => place::get_root(tx)?.id,
            own => own?,
        };
        let ancestors = place::ancestors(tx, own)?;
        let chooses = under.is_some() || !ancestors.first().is_some_and(is_village_or_hamlet);
        Ok(DangerFormContext {
            below: chooses.then(|| place::list_children(tx, own, today, "", LISTED_PLACES_MAX)).transpose()?,
            path: ancestors.iter().map(|place| place.id).collect(),
            numbers: load_emergency_numbers(tx, &ancestors)?,
            is_village_open: chooses || load_presence(tx, &ancestors, today)?.is_staffed(GovernmentLevel::Village),
            ancestors,
        })
    });
    let ground = ground.await?;
    ctx.authorise(&ground.path, Visibility::Public)?;
    Ok(ground)
}

/// The signed-in resident's id and name. A helper's report stays anonymous, because there is no time to ask for
/// consent.
fn find_reporter(ctx: &RequestContext) -> Option<(ResidentId, String)> {
    let own = ctx.signed.as_ref()?.resident.as_ref().filter(|one| one.own)?;
    Some((own.id, own.name.clone()?))
}

#[derive(Template)]
#[template(path = "intake/danger/report.html")]
struct ReportDangerPage {
    layout: PageLayout,
    form: FormState,
    numbers: Vec<EmergencyNumber>,
    is_village_open: bool,
    /// Links and names of the places to choose from; `None` once the place is known.
    places: Option<Vec<(String, String)>>,
    at: String,
    place: String,
    change: String,
    hours: u16,
    hazards: Vec<(String, String)>,
    who: Vec<(String, String)>,
    max: usize,
}

async fn build_report_danger_page(
    ctx: &RequestContext,
    ground: &DangerFormContext,
    form: FormState,
) -> Result<Page<ReportDangerPage>> {
    let (w, own) = (ctx.locale(), ground.ancestors.first().ok_or(Error::NotFound)?);
    let rules = ctx.app.rules(ctx.county.id).await?;
    let places = ground.below.as_ref().map(|below| {
        let whole = is_village_or_hamlet(own)
            .then(|| (format!("/danger?at={}", own.code), w.t1("need-whole-village", "name", &own.name)));
        let down = below.iter().map(|one| (format!("/danger?at={}", one.code), one.name.clone()));
        let up = ground
            .ancestors
            .get(1)
            .map(|up| (format!("/danger?under={}", up.code), w.t1("need-choose-up", "name", &up.name)));
        whole.into_iter().chain(down).chain(up).collect()
    });
    let who = find_reporter(ctx).map(|(_, name)| {
        vec![
            (NameDisclosure::Named.as_str().to_owned(), w.t1("need-who-named", "name", name)),
            (NameDisclosure::Anonymous.as_str().to_owned(), w.t("need-who-anonymous")),
        ]
    });
    Ok(Page(ReportDangerPage {
        numbers: ground.numbers.clone(),
        is_village_open: ground.is_village_open,
        places,
        at: own.code.to_string(),
        place: own.name.clone(),
        change: format!("/danger?under={}", find_village(&ground.ancestors).unwrap_or(own).code),
        hours: rules
            .rules_in_force_at(&ground.path, ctx.today)
            .danger_deadline_hours()
            .map_or(DEFAULT_DANGER_DEADLINE_HOURS, |ruled| ruled.value),
        hazards: web::parts::danger::list_hazard_options(&w, None),
        who: who.unwrap_or_default(),
        max: NEED_TEXT_MAX,
        form,
        layout: PageLayout::for_place(ctx, &ground.ancestors),
    }))
}

pub(super) async fn show_danger_form(ctx: RequestContext, asked: FormState) -> Result<Response> {
    let ground = load_danger_form_context(&ctx, &asked).await?;
    build_report_danger_page(&ctx, &ground, FormState::empty(&ctx.app)).await?.render_ok()
}

pub(super) async fn report_danger(ctx: RequestContext, mut form: FormState) -> Result<Response> {
    let ground = load_danger_form_context(&ctx, &form).await?;
    let place = ground.path.first().copied().filter(|_| ground.below.is_none()).ok_or(Error::Malformed)?;
    let attachments = ReportAttachments::read(&ctx, &mut form).await;
    // A tap on the map also sends the form.
    if form.picker.pressed {
        return build_report_danger_page(&ctx, &ground, form).await?.render_unprocessable();
    }

    let mut left_out = LeftOutParts::default();
    let mut what = left_out.fit_text(&form, "what", NEED_TEXT_MAX);
    left_out.waive_errors(&mut form, &attachments);

    // Only a form on which nothing at all was entered is refused.
    let hazard = HazardKind::parse(form.value("hazard"));
    if hazard.is_some() || !left_out.is_empty() {
        what = fill_missing_words(what, &attachments, &left_out, &ctx.locale());
    }

    let hazard = hazard.unwrap_or(HazardKind::Other);
    let ReportAttachments { photo, voice: spoken, point, .. } = attachments;
    let named = find_reporter(&ctx).filter(|_| form.has_value("who", NameDisclosure::Named.as_str()));
    let limited = ctx.user_write_rate_limit_key("danger");
    let zone = ctx.zone.clone();
    let rules = ctx.app.rules(ctx.county.id).await?;
    let (due, actor) = (compute_reply_deadline(&rules, &ground.path, ctx.today), ctx.audit_actor(None));
    // Write anonymously: a row linking the account to the receipt code would identify an anonymous reporter.
    let written = idempotent_write(&ctx.to_anonymous(), None, &form, move |uow| {
        if let Some(subject) = &limited
            && !limit::try_consume_attempt(uow.tx, subject, uow.now, RATE_WINDOW_MS, REPORTS_PER_RATE_WINDOW_MAX)?
        {
            return Err(Error::TooMany);
        }
        let mut intake = NewNeedInput {
            door: NeedEntryPoint::Danger,
            point,
            category: (hazard != HazardKind::Other).then(|| hazard.routing_category()),
            audio: spoken.as_ref().map(|kept| kept.insert_row(uow)).transpose()?,
            photo: photo
                .as_ref()
                .map(|one| one.insert_row(uow.tx, FileKind::Photo, uow.now, uow.chance))
                .transpose()?,
            ..NewNeedInput::new(place, &what)
        };
        if let Some((id, name)) = &named {
            intake = NewNeedInput {
                who: NameDisclosure::Named,
                name,
                resident: Some(*id),
                reply: ReplyChannel::Site,
                ..intake
            };
            uow.actor = actor;
        }
        let id = uow.new_id();
        let raised =
            need::insert_with_matter(uow, id, &intake, due.clone())?.map_err(|faults| Error::from_refusals(&faults))?;
        uow.actor = Actor::ANONYMOUS_OR_SYSTEM;
        danger::mark_as_danger(uow, TicketId::Need(id), hazard, &rules, &zone)?.refuse()?;
        Ok(format!("/s/{}?sent=1{}", raised.code.to_digit_string(), left_out.to_query()))
    })
    .await;
    if matches!(written, Err(Error::TooMany)) {
        form.add_error("what", ctx.locale().t("danger-too-many"));
        return build_report_danger_page(&ctx, &ground, form)
            .await?
            .render_with_status(axum::http::StatusCode::TOO_MANY_REQUESTS);
    }
    form.respond_or_redisplay_form(written, "what", &ctx, |form| build_report_danger_page(&ctx, &ground, form)).await
}
