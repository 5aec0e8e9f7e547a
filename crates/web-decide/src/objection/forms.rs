//! The forms for objections. An objection counts if it is received by 24:00 of the last day, on any channel. A later
//! one is refused with a message that gives both dates, and the typed text is kept
//! (docs/reference/postings.md).

use super::target::{
    ObjectionTargetData, ObjectionTargetId, load_authorised_target, load_objection_target, load_target_for_recording,
};
use app::intake::need::is_account_named_in_text;
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::http::HeaderMap;
use axum::response::Response;
use civic::build::final_account::FinalAccountState;
use civic::decide::objection::{
    self as law, OBJECTION_TEXT_CHARS_MAX, Objection, ObjectionChannel, ObjectionInput, ObjectionOutcome,
    ObjectionStep, ObjectionTarget,
};
use civic::id::{FinalAccountId, ObjectionId, ResidentId};
use civic::people::standing::Action;
use civic::people::standing::StaffRole;
use civic::record::{Actor, AuditVerb};
use civic::rules::Rules;
use civic::steps::Steps;
use civic::token::StrEnum;
use store::lifecycle::matter;
use store::people::resident;
use store::people::second_party::find_office_above;
use store::{UnitOfWork, limit};
use web::parts::named_staff::{StaffNames, ask_about_named_staff};
use web::parts::{transcript, voice_note};
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write, write_unless_duplicate_text};

/// Maximum objections from one IP address or account per hour.
const OBJECTIONS_PER_HOUR_MAX: i64 = 10;
const HOUR_MS: i64 = 3_600_000;

#[derive(Template)]
#[template(path = "decide/objection/object.html")]
struct ObjectionFormPage {
    layout: PageLayout,
    about: String,
    form: FormState,
    action: String,
    back: String,
    text: String,
    until: String,
    /// Whether the objection period is over. If so, the page offers to report a need instead of showing the form.
    late: bool,
    raise: String,
    /// The signed-in resident's name, which they may choose to give.
    name: Option<String>,
    who: Vec<(String, String)>,
}

fn build_objection_page(ctx: &RequestContext, hung: &ObjectionTargetData, form: FormState) -> Page<ObjectionFormPage> {
    let w = ctx.locale();
    let resident = ctx.signed.as_deref().and_then(|s| s.resident.as_ref());
    let name = resident.and_then(|r| r.name.clone());
    let code = hung.ancestors.first().map(|p| p.code.to_string()).unwrap_or_default();
    Page(ObjectionFormPage {
        about: hung.matter_label(&w),
        action: format!("{}/object", hung.base_href()),
        back: hung.page_href(),
        text: hung.summary(&w),
        until: w.format_day(&hung.hanging.until, &ctx.today),
        late: !hung.hanging.accepts_objections_on(ctx.today),
        raise: format!("/need?at={code}"),
        who: match &name {
            Some(name) => vec![
                ("named".to_owned(), w.t1("objection-who-named", "name", name)),
                ("unnamed".to_owned(), w.t("objection-who-unnamed")),
            ],
            None => Vec::new(),
        },
        name,
        form,
        layout: hung.page_layout(ctx),
    })
}

/// Shows the objection form, which needs neither a sign-in nor a name.
pub(super) async fn show_objection_form<T: ObjectionTargetId>(
    ctx: RequestContext,
    Path(id): Path<String>,
) -> Result<Response> {
    let (hung, _) = load_authorised_target::<T>(&ctx, &id).await?;
    build_objection_page(&ctx, &hung, FormState::empty(&ctx.app)).render_ok()
}

fn save_objection(
    uow: &mut UnitOfWork<'_, '_>,
    rules: &Rules,
    what: ObjectionTarget,
    objected: ObjectionInput,
) -> Result<Objection> {
    let hung = load_objection_target(uow.tx, what)?;
    let path = hung.place_path();
    let in_force = rules.rules_in_force_at(&path, objected.received_on);
    let new = uow.new_id();
    let mut made = law::create_objection(hung.hanging, objected, &in_force, uow.today, new, uow.now).refuse()?;

    if let Some(place) = path.first().filter(|_| hung.hanging.needs_office_on(uow.today)) {
        made.decided_by = find_office_above(uow.tx, *place, uow.today)?;
    }
    uow.insert(&made, AuditVerb::Object)?;
    if let Some(id) = made.matter {
        matter::touch_last_activity_by_resident(uow.tx, id, uow.now)?;
    }
    Ok(made)
}

/// Accepts an objection from anybody, dated today. An objection entered by a helper counts as the resident's own.
pub(super) async fn submit_objection<T: ObjectionTargetId>(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let (hung, _) = load_authorised_target::<T>(&ctx, &id).await?;
    let w = ctx.locale();
    let spoken = voice_note::store_voice_note_from_form(&ctx, &mut form).await?;
    let text = if spoken.is_some() || form.error_for("say").is_some() {
        form.parse_optional_multiline_text("text", OBJECTION_TEXT_CHARS_MAX, &w).map(Option::unwrap_or_default)
    } else {
        form.parse_multiline_text("text", OBJECTION_TEXT_CHARS_MAX, &w)
    };
    let drops_name = ask_about_named_staff(&ctx, &mut form, "text", &hung.ancestors).await?;
    let resident = ctx.signed.as_deref().and_then(|s| s.resident.clone());
    let (channel, resident): (ObjectionChannel, Option<ResidentId>) = match resident {
        Some(resident) => {
            let named = match form.value("who") {
                "named" => !drops_name,
                "unnamed" => false,
                _ => {
                    form.add_error("who", w.t("field-choose"));
                    false
                }
            };
            let channel = if resident.own { ObjectionChannel::Web } else { ObjectionChannel::Helper };
            (channel, named.then_some(resident.id))
        }
        None => (ObjectionChannel::Web, None),
    };
    if let (Some(text), true) = (text, form.is_valid()) {
        let objected = ObjectionInput { resident, channel, received_on: ctx.today, text, audio: None };
        // Do not record the account of an anonymous objector in the audit log.
        let actor = if resident.is_some() || channel == ObjectionChannel::Helper {
            ctx.audit_actor(None)
        } else {
            Actor::ANONYMOUS_OR_SYSTEM
        };
        let rules = ctx.app.rules(ctx.county.id).await?;
        let (subject, what, page) = (ctx.user_write_rate_limit_key("object"), hung.hanging.what, hung.page_href());
        // An idempotency key tied to the account would identify an anonymous objector by its timestamp alone.
        let written = write_unless_duplicate_text(
            &ctx,
            None,
            resident.is_some(),
            &form,
            |_, _| Ok(true),
            move |uow| {
                if let Some(subject) = &subject
                    && !limit::try_consume_attempt(uow.tx, subject, uow.now, HOUR_MS, OBJECTIONS_PER_HOUR_MAX)?
                {
                    return Err(Error::TooMany);
                }
                uow.actor = actor;
                let audio = spoken.as_ref().map(|kept| kept.insert_row(uow)).transpose()?;
                let made = save_objection(uow, &rules, what, ObjectionInput { audio, ..objected.clone() })?;
                // The redirect URL is stored with the idempotency key, so it must not contain the id of an anonymous
                // objection.
                let mark = if made.resident.is_some() { made.id.to_string() } else { "yes".to_owned() };
                Ok(format!("{page}?objected={mark}"))
            },
        )
        .await;
        match written {
            Err(error) => {
                // This form has no date field, so show every error next to the text.
                let mut shown = FormState::default();
                shown.attach_refusal_or_propagate(error, "text", &w, &ctx.today)?;
                for (_, sentence) in shown.errors() {
                    form.add_error("text", sentence.clone());
                }
            }
            done => return done,
        }
    }
    build_objection_page(&ctx, &hung, form).render_unprocessable()
}

#[derive(Template)]
#[template(path = "decide/objection/record.html")]
struct RecordObjectionPage {
    layout: PageLayout,
    about: String,
    form: FormState,
    action: String,
    back: String,
    text: String,
    span: String,
    channels: Vec<(String, String)>,
}

fn build_record_objection_page(
    ctx: &RequestContext,
    hung: &ObjectionTargetData,
    form: FormState,
) -> Page<RecordObjectionPage> {
    let w = ctx.locale();
    let channels = [ObjectionChannel::Said, ObjectionChannel::Phone, ObjectionChannel::Paper];
    Page(RecordObjectionPage {
        about: hung.matter_label(&w),
        action: format!("{}/object-for", hung.base_href()),
        back: hung.page_href(),
        text: hung.summary(&w),
        span: w.t2(
            "objection-record-span",
            "from",
            w.format_day(&hung.hanging.posted_on, &ctx.today),
            "until",
            w.format_last_day(&hung.hanging.posted_on, &hung.hanging.until, &ctx.today),
        ),
        channels: channels.iter().map(|c| (c.as_str().to_owned(), w.enum_label(*c))).collect(),
        form,
        layout: hung.page_layout(ctx),
    })
}

/// Shows the staff form for an objection received on paper, by phone or in person. The form stays available after the
/// deadline, because a paper handed in on time may be typed in later.
pub(super) async fn show_record_objection_form<T: ObjectionTargetId>(
    ctx: RequestContext,
    Path(id): Path<String>,
) -> Result<Response> {
    let (hung, _) = load_target_for_recording::<T>(&ctx, &id).await?;
    let form = FormState::empty(&ctx.app).with_value("received_on", ctx.today.to_string());
    build_record_objection_page(&ctx, &hung, form).render_ok()
}

/// Records an objection received offline, with its actual date of receipt.
pub(super) async fn record_objection<T: ObjectionTargetId>(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let (hung, role) = load_target_for_recording::<T>(&ctx, &id).await?;
    let w = ctx.locale();
    let text = form.parse_multiline_text("text", OBJECTION_TEXT_CHARS_MAX, &w);
    let received_on = form.parse_day("received_on", &w);
    let channel = form.parse_enum::<ObjectionChannel>("channel", &w);
    if channel.is_some_and(|c| matches!(c, ObjectionChannel::Web | ObjectionChannel::Helper)) {
        form.add_error("channel", w.t("field-choose"));
    }
    if let (Some(text), Some(received_on), Some(channel), true) = (text, received_on, channel, form.is_valid()) {
        let objected = ObjectionInput { resident: None, channel, received_on, text, audio: None };
        let rules = ctx.app.rules(ctx.county.id).await?;
        let (what, page) = (hung.hanging.what, hung.page_href());
        let written = idempotent_write(&ctx, role, &form, move |uow| {
            let made = save_objection(uow, &rules, what, objected.clone())?;
            Ok(format!("{page}?objected={}", made.id))
        })
        .await;
        if let Some(done) = form.catch_refusal_as_field_error(written, "text", &ctx)? {
            return Ok(done);
        }
    }
    build_record_objection_page(&ctx, &hung, form).render_unprocessable()
}

#[derive(Template)]
#[template(path = "decide/objection/answer.html")]
struct AnswerObjectionPage {
    layout: PageLayout,
    about: String,
    form: FormState,
    action: String,
    back: String,
    text: String,
    spoken: bool,
    came: String,
    who: Option<String>,
    due: Option<String>,
    left: Option<String>,
    over: bool,
    answered: bool,
    names_user: bool,
    outcomes: Vec<(String, String)>,
}

struct ObjectionAnswerContext {
    objection: Objection,
    hung: ObjectionTargetData,
    name: Option<String>,
    names_user: bool,
    role: Option<StaffRole>,
}

async fn load_answer_context(ctx: &RequestContext, id: &str) -> Result<ObjectionAnswerContext> {
    let (reader, today) = (ctx.account().ok(), ctx.today);
    let id = ObjectionId::parse(id).ok_or(Error::NotFound)?;
    let (objection, hung, name, names_user, names_staff) = ctx
        .read_transaction(move |tx| {
            let objection = tx.get(id)?;
            let hung = load_objection_target(tx, objection.against)?;
            let names_user = is_account_named_in_text(tx, reader, &objection.text, today)?;
            let names_staff = StaffNames::load(tx, &hung.ancestors, today)?.find_named_post(&objection.text).is_some();
            let name = match objection.resident {
                Some(_) if names_user => None,
                // An erased resident has no name.
                Some(id) if !resident::is_erased(tx, id)? => Some(tx.get(id)?.name),
                _ => None,
            };
            Ok((objection, hung, name, names_user, names_staff))
        })
        .await?;
    // An objection's existence is public, but only the staff who answer it may see its text and author.
    // If it names staff, the offices above may answer too, without learning the author. They also answer for their selections.
    let role = if objection.decided_by.is_some() {
        hung.authorise(&ctx.with_checked_action(Action::SettleDispute))?
    } else if names_staff || hung.matter.is_none() {
        hung.authorise(&ctx.with_checked_action(Action::StepIn))?
    } else {
        hung.authorise(ctx)?
    };
    let name = name.filter(|_| role == Some(StaffRole::Committee));
    ctx.set_access_log_subjects([id.uuid()]);
    Ok(ObjectionAnswerContext { objection, hung, name, names_user, role })
}

fn build_answer_page(
    ctx: &RequestContext,
    answering: &ObjectionAnswerContext,
    form: FormState,
) -> Page<AnswerObjectionPage> {
    let w = ctx.locale();
    let one = &answering.objection;
    let over = one.is_overdue(ctx.today);
    Page(AnswerObjectionPage {
        about: answering.hung.matter_label(&w),
        action: format!("/objections/{}", one.id),
        back: answering.hung.page_href(),
        text: one.text.clone(),
        spoken: one.audio.is_some(),
        came: w.t2(
            if one.decided_by.is_some() { "objection-came-late" } else { "objection-came" },
            "day",
            w.format_day(&one.received_on, &ctx.today),
            "channel",
            w.enum_label(one.channel),
        ),
        names_user: answering.names_user,
        who: answering.name.clone(),
        due: one.due_on.map(|due| w.t1("objection-owed-by", "day", w.format_day(&due, &ctx.today))),
        left: one.due_on.map(|due| {
            let days = ctx.today.days_until(due);
            w.format_days_left(days)
        }),
        over,
        answered: !one.allows(ObjectionStep::Answer),
        outcomes: one
            .against
            .allowed_outcomes()
            .iter()
            .filter(|o| answering.hung.allows_outcome(**o))
            .map(|o| (o.as_str().to_owned(), w.enum_label(*o)))
            .collect(),
        form,
        layout: answering.hung.page_layout(ctx),
    })
}

/// Shows the objection's text and the answer form.
pub(super) async fn show_answer_form(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let answering = load_answer_context(&ctx, &id).await?;
    let form = FormState::empty(&ctx.app).with_value("answered_on", ctx.today.to_string());
    build_answer_page(&ctx, &answering, form).render_ok()
}

pub(super) async fn download_voice_note(
    ctx: RequestContext,
    Path(id): Path<String>,
    headers: HeaderMap,
) -> Result<Response> {
    let answering = load_answer_context(&ctx, &id).await?;
    voice_note::serve_voice_note(&ctx, answering.objection.audio, &headers).await
}

pub(super) async fn save_transcript(ctx: RequestContext, Path(id): Path<String>, form: FormState) -> Result<Response> {
    let answering = load_answer_context(&ctx, &id).await?;
    let id = answering.objection.id;
    transcript::save_transcript(&ctx, answering.role, form, format!("/objections/{id}"), move |uow, heard| {
        let one = uow.get(id)?;
        let text =
            civic::transcript::append_transcript(&one.text, one.audio, heard, OBJECTION_TEXT_CHARS_MAX).refuse()?;
        uow.update(&Objection { text, ..one }, AuditVerb::Change)?;
        Ok(())
    })
    .await
}

/// Marks a project's final account as disputed, unless a later account has replaced it.
fn mark_final_account_disputed(uow: &mut UnitOfWork<'_, '_>, id: FinalAccountId) -> Result<()> {
    let before = uow.get(id)?;
    if before.state == FinalAccountState::Checked {
        uow.update(&before.mark_disputed().refuse()?, AuditVerb::Change)?;
    }
    Ok(())
}

/// Answers an objection. `ToMeeting` sends the matter back to deliberation; `Changed` redirects to the form for a
/// correction or a new final account, if the reader may send that.
pub(super) async fn submit_answer(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let answering = load_answer_context(&ctx, &id).await?;
    let w = ctx.locale();
    let text = form.parse_multiline_text("answer", OBJECTION_TEXT_CHARS_MAX, &w);
    let outcome = form.parse_enum::<ObjectionOutcome>("outcome", &w);
    let on = form.parse_day("answered_on", &w);
    if let (Some(text), Some(outcome), Some(on)) = (text, outcome, on) {
        let id = answering.objection.id;
        let change = answering.hung.find_change_form(&ctx).filter(|_| outcome == ObjectionOutcome::Changed);
        let to = change.unwrap_or_else(|| format!("{}#o-{}", answering.hung.page_href(), id.public_alias()));
        let names_user = answering.names_user;
        let written = idempotent_write(&ctx, answering.role, &form, move |uow| {
            let waiting = uow.get(id)?;
            let is_reopened = !load_objection_target(uow.tx, waiting.against)?.allows_outcome(outcome);
            waiting.check_outcome(outcome, names_user, is_reopened).refuse()?;
            let answered = law::answer_objection(&waiting, text.clone(), outcome, on, uow.today).refuse()?;
            uow.update(&answered, AuditVerb::Answer)?;
            if let (ObjectionTarget::FinalAccount(account), ObjectionOutcome::Changed) = (answered.against, outcome) {
                mark_final_account_disputed(uow, account)?;
            }

            if let Some(about) = answered.matter {
                let living = matter::get_following_merge(uow.tx, about)?;
                uow.touch_matter_last_activity(living.id)?;
            }
            Ok(to.clone())
        })
        .await;
        if let Some(done) = form.catch_refusal_as_field_error(written, "answer", &ctx)? {
            return Ok(done);
        }
    }
    build_answer_page(&ctx, &answering, form).render_unprocessable()
}
