//! The page and actions of one complaint, for the officers of the township or county that handles it.

use super::dividend::{DividendLinks, load_dividend_links};
use super::pass::{self, HandlingLevelOptionView};
use super::{hand_over, is_officer_of_handling_level};
use crate::need::{AnswerView, build_answer_view, build_deadline_view, save_manual_answer_delivery};
use app::intake::complaint::format_office_name;
use app::intake::need::refusals_to_error;
use app::intake::need::{check_handler_is_not_named, is_account_named};
use app::message::{COLLECT_COMPLAINT_ANSWER_AT_OFFICE, COMPLAINT_ANSWER_LINK};
use app::{Error, Lang, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::http::HeaderMap;
use axum::response::Response;
use civic::id::NeedId;
use civic::intake::answer::{AnswerDelivery, ReplyChannel, create_answer_delivery};
use civic::intake::complaint::answer_complaint as answered;
use civic::intake::need::{Need, NeedEntryPoint, NeedState};
use civic::people::place::{Place, format_full_place_name};
use civic::record::AuditVerb;
use store::intake::{answer, complaint};
use store::messages::{self, TextMessage};
use store::people::place;
use store::{Tx, UnitOfWork, files};
use web::parts::voice_note;
use web::pattern::{Record, TagKind};
use web::{FormState, ListItemLinkView, Page, PageLayout, RequestContext, idempotent_write, serve_private_photo};

/// Finds the complaint if the current user's office handles it and it cannot be about that user.
pub(crate) fn find_accessible_complaint(tx: &mut Tx<'_>, ctx: &RequestContext, id: NeedId) -> Result<Option<Need>> {
    let Ok(reader) = ctx.account() else { return Ok(None) };
    let line = complaint::find_visible_to_account(tx, reader, ctx.today, id)?;
    Ok(line
        .filter(|line| line.need.is_complaint() && is_officer_of_handling_level(ctx, line.need.desk, &line.path))
        .map(|line| line.need))
}

/// Checks the staff role before any query, so that a refusal does not reveal whether the case exists.
fn authorise_and_parse_id(ctx: &RequestContext, id: &str) -> Result<NeedId> {
    ctx.account()?;
    ctx.authorise_at_any_place().map_err(|_| Error::NotFound)?;
    NeedId::parse(id).ok_or(Error::NotFound)
}

struct ComplaintData {
    need: Need,
    ancestors: Vec<Place>,
    answer: Option<AnswerDelivery>,
    /// Whether browsers can play the voice note; `None` if there is none.
    plays: Option<bool>,
    /// Whether the complaint names the reader, who may then only pass it up.
    names_reader: bool,
    escalation_targets: &'static [civic::intake::complaint::GovernmentLevel],
    dividends: DividendLinks,
    /// The small map, as HTML.
    map: String,
}

/// The accused must not receive a complaint or learn its author (Regulations on Petition Work art. 30).
fn hide_content_and_author(need: Need) -> Need {
    Need { what: None, spot: None, name: None, phone: None, audio: None, photo: None, point: None, reply: None, ..need }
}

async fn load_complaint(ctx: &RequestContext, id: &str) -> Result<ComplaintData> {
    let (id, own) = (authorise_and_parse_id(ctx, id)?, ctx.clone());
    ctx.set_access_log_subjects([id.uuid()]);
    let read = move |tx: &mut Tx<'_>| {
        let need = find_accessible_complaint(tx, &own, id)?.ok_or(Error::NotFound)?;
        let names_reader = is_account_named(tx, own.account()?, &need, own.today)?;
        let escalation_targets = need.escalation_targets();
        let need = if names_reader { hide_content_and_author(need) } else { need };
        let file = need.audio.map(|audio| files::get(tx, audio)).transpose()?;
        let ancestors = place::ancestors(tx, need.place)?;
        Ok::<_, Error>(ComplaintData {
            dividends: load_dividend_links(tx, &own, &need, &ancestors)?,
            names_reader,
            escalation_targets,
            ancestors,
            answer: answer::find_by_need(tx, id)?,
            plays: file.map(|file| voice_note::is_playable_in_browser(&file.media_type)),
            need,
            map: String::new(),
        })
    };
    let loaded = ctx.read_transaction(read).await?;

    let households = loaded.dividends.households.iter().map(|household| household.uuid());
    ctx.set_access_log_subjects([id.uuid()].into_iter().chain(households));
    Ok(ComplaintData { map: web::map::figure::render_small_map(ctx, loaded.need.point).await?, ..loaded })
}

#[derive(Template)]
#[template(path = "intake/complaint/case.html")]
struct ComplaintPage {
    record: Record,
    layout: PageLayout,
    /// One form state shared by all the page's forms, which works because their field names differ.
    form: FormState,
    note: Option<String>,
    href: String,
    is_danger: bool,
    what: Option<String>,
    pictured: bool,
    map: String,
    plays: Option<bool>,
    facts: Vec<(String, String)>,
    answer: Option<AnswerView>,
    phone: Option<String>,
    waits: bool,
    names_reader: bool,
    dividends: Vec<ListItemLinkView>,
    withdrawn: bool,
    handed: Option<String>,
    prints: bool,
    ways: Vec<(String, String)>,
    desks: Vec<HandlingLevelOptionView>,
}

fn build_complaint_page(
    ctx: &RequestContext,
    loaded: &ComplaintData,
    form: FormState,
    note: Option<String>,
) -> Page<ComplaintPage> {
    let (w, today, need) = (ctx.locale(), ctx.today, &loaded.need);
    let facts = [
        ("needs-spot", need.spot.clone()),
        ("needs-place", Some(format_full_place_name(&loaded.ancestors))),
        ("needs-who", Some(need.name.clone().unwrap_or_else(|| w.enum_label(need.who)))),
        ("needs-raised", Some(w.join_list(&[&w.format_day(&need.raised, &today), &w.enum_label(need.via)]))),
        ("needs-helper", need.is_hidden_from_receipt_holder().then(|| w.t("complaint-helped"))),
        ("needs-channel", Some(w.enum_label(need.reply_channel))),
        ("complaint-passed-on", need.passed.map(|day| w.format_day(&day, &today))),
        ("complaint-earlier-answer", need.reply.clone().filter(|_| need.is_open())),
    ];

    let mut record = Record::new(w.t("complaint-title"), &w);
    record.set_state(w.enum_label(need.state), TagKind::open_if(need.is_open()));
    record.next_step =
        build_deadline_view(need, &w, today).map(|clock| clock.into_next_step(need, !loaded.names_reader));

    Page(ComplaintPage {
        record,
        form,
        note,
        href: format!("/complaints/{}", need.id),
        is_danger: need.is_open() && need.door == NeedEntryPoint::Danger,
        what: need.what.clone(),
        plays: loaded.plays,
        pictured: need.photo.is_some(),
        map: loaded.map.clone(),
        facts: facts.into_iter().filter_map(|(key, value)| Some((w.t(key), value?))).collect(),
        answer: build_answer_view(need, loaded.answer.as_ref(), &w, today),
        phone: loaded.answer.as_ref().and_then(|one| one.number_to_call(need)).map(str::to_owned),
        waits: need.is_open(),
        names_reader: loaded.names_reader,
        dividends: loaded.dividends.items.clone(),
        withdrawn: need.state == NeedState::Withdrawn,
        handed: hand_over::describe_hand_over(need, &w, today),
        prints: need.handed.is_some(),
        ways: hand_over::list_hand_over_options(&w),
        desks: pass::build_handling_level_options(loaded.escalation_targets, &loaded.ancestors, &w),
        layout: PageLayout::new(ctx),
    })
}

pub(super) async fn show_complaint(ctx: RequestContext, Path(id): Path<String>, fields: FormState) -> Result<Response> {
    let loaded = load_complaint(&ctx, &id).await?;
    let done = ["handed", "answered", "arrived"].into_iter().find(|word| fields.has_value("done", word));
    let note = done.map(|word| ctx.locale().t(&format!("needs-done-{word}")));
    build_complaint_page(&ctx, &loaded, FormState::empty(&ctx.app), note).render_ok()
}

pub(super) async fn download_voice_note(
    ctx: RequestContext,
    Path(id): Path<String>,
    headers: HeaderMap,
) -> Result<Response> {
    let loaded = load_complaint(&ctx, &id).await?;
    voice_note::serve_voice_note(&ctx, loaded.need.audio.filter(|_| !voice_note::asks_for_draft(&ctx)), &headers).await
}

pub(super) async fn download_photo(ctx: RequestContext, Path(id): Path<String>, asked: FormState) -> Result<Response> {
    let loaded = load_complaint(&ctx, &id).await?;
    serve_private_photo(&ctx, loaded.need.photo, &asked).await
}

pub(super) async fn show_hand_over_note(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let ComplaintData { need, ancestors, .. } = load_complaint(&ctx, &id).await?;
    hand_over::render_hand_over_note(&ctx, &need, &ancestors, format!("/complaints/{}", need.id))
}

/// Handles one of the page's forms. Access is checked inside the transaction, because the case may be escalated at any
/// moment.
async fn handle_complaint_form<F>(
    ctx: &RequestContext,
    typed_id: &str,
    mut fields: FormState,
    write: F,
) -> Result<Response>
where
    F: Fn(&mut UnitOfWork<'_, '_>, &RequestContext, &Need, &FormState) -> Result<String> + Send + 'static,
{
    let (id, own, typed) = (authorise_and_parse_id(ctx, typed_id)?, ctx.clone(), fields.clone());
    let done = idempotent_write(ctx, None, &fields, move |uow| {
        let need = find_accessible_complaint(uow.tx, &own, id)?.ok_or(Error::NotFound)?;
        uow.actor.role = Some(need.desk.staff_role());
        write(uow, &own, &need, &typed)
    })
    .await;
    match done {
        Err(error) if error.status().as_u16() == 422 => {
            fields.attach_refusal_or_propagate(error, "reply", &ctx.locale(), &ctx.today)?
        }
        done => return done,
    }
    build_complaint_page(ctx, &load_complaint(ctx, typed_id).await?, fields, None).render_unprocessable()
}

pub(super) async fn hand_over_complaint(
    ctx: RequestContext,
    Path(id): Path<String>,
    fields: FormState,
) -> Result<Response> {
    handle_complaint_form(&ctx, &id, fields, |uow, ctx, need, typed| {
        check_handler_is_not_named(uow, need)?;
        hand_over::save_hand_over(uow, ctx, need, typed)?;
        Ok(format!("/complaints/{}?done=handed", need.id))
    })
    .await
}

pub(super) async fn escalate_complaint(
    ctx: RequestContext,
    Path(id): Path<String>,
    fields: FormState,
) -> Result<Response> {
    let rules = ctx.app.rules(ctx.county.id).await?;
    handle_complaint_form(&ctx, &id, fields, move |uow, _, need, typed| {
        pass::save_escalation(uow, &rules, need, pass::parse_handling_level(typed)?)?;
        Ok("/complaints?done=passed".to_owned())
    })
    .await
}

/// Builds the SMS for an answered complaint. It only says that there is an answer, because other people may read the
/// phone.
fn build_answer_sms(ctx: &RequestContext, need: &Need, phone: &str, ancestors: &[Place]) -> TextMessage {
    let w = ctx.locale().with_language(Lang::Zh);
    if need.is_hidden_from_receipt_holder() {
        return COLLECT_COMPLAINT_ANSWER_AT_OFFICE.build_message(
            &w,
            phone,
            [&format_office_name(need.desk, ancestors, &w)],
        );
    }
    COMPLAINT_ANSWER_LINK.build_message(
        &w,
        phone,
        [&ctx.absolute_url_for(&format!("/s/{}", need.code.to_digit_string()))],
    )
}

pub(super) async fn submit_answer(ctx: RequestContext, Path(id): Path<String>, fields: FormState) -> Result<Response> {
    handle_complaint_form(&ctx, &id, fields, |uow, ctx, old, typed| {
        check_handler_is_not_named(uow, old)?;
        let before = uow.get(old.matter)?;
        let (new, after) = answered(old, &before, typed.value("reply"), ctx.account()?, uow.today)
            .map_err(|faults| refusals_to_error(&faults))?;
        uow.update(&new, AuditVerb::Answer)?;
        if after != before {
            uow.update(&after, AuditVerb::Answer)?;
        }
        let one = create_answer_delivery(uow.new_id(), &new).refuse()?;
        // A need has only one answer delivery record, so this replaces the lower office's record.
        let one = answer::upsert(uow, one)?;
        if let (ReplyChannel::Sms, Some(phone)) = (one.channel, &new.phone) {
            let text = build_answer_sms(ctx, &new, phone, &place::ancestors(uow.tx, new.place)?);
            messages::enqueue(uow.tx, &TextMessage { answer: Some(one.id), ..text }, uow.now, uow.chance)?;
        }
        Ok(format!("/complaints/{}?done=answered", new.id))
    })
    .await
}

/// Records that the officer delivered the answer today, and erases the phone number.
pub(super) async fn record_answer_delivery(
    ctx: RequestContext,
    Path(id): Path<String>,
    fields: FormState,
) -> Result<Response> {
    handle_complaint_form(&ctx, &id, fields, |uow, ctx, need, _| {
        let one = answer::find_by_need(uow.tx, need.id)?.filter(|_| !need.is_open()).ok_or(Error::NotFound)?;
        save_manual_answer_delivery(uow, &one, false, ctx.account()?, uow.today)?;
        Ok(format!("/complaints/{}?done=arrived", need.id))
    })
    .await
}
