//! Questions about an announcement or a cash book line: asking online or through staff, answering in public, and the
//! asker's receipt (slip).

use super::subject::{self, AskedAbout, QuestionSubjectView, load_subject_from_url};
use app::intake::need::is_account_named_in_text;
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::http::HeaderMap;
use axum::response::Response;
use civic::id::QuestionId;
use civic::lifecycle::code::ReceiptCode;
use civic::people::standing::{StaffRole, Visibility};
use civic::programme::question::{
    self as law, ANSWER_CHARS_MAX, QUESTION_CHARS_MAX, Question, QuestionChannel, QuestionInput, QuestionStep,
    QuestionSubject,
};
use civic::record::{Actor, AuditVerb};
use civic::rules::Rules;
use civic::steps::Steps;
use civic::token::StrEnum;
use store::people::{erasure, place};
use store::programme::question;
use store::{Tx, UnitOfWork, limit};
use web::parts::named_staff::ask_about_named_staff;
use web::parts::need::{ReceiptKind, find_receipt_kind_by_code};
use web::parts::place::EntityWithPlace;
use web::parts::revision::describe_undo;
use web::parts::{transcript, voice_note};
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};

/// Rate limit per IP address or account.
const QUESTIONS_PER_HOUR_MAX: i64 = 20;
const HOUR_MS: i64 = 3_600_000;

type QuestionSubjectWithPlace = EntityWithPlace<QuestionSubjectView>;

/// Loads the subject from the URL and authorises the request.
async fn load_authorised_subject(
    ctx: &RequestContext,
    about: AskedAbout,
    id: &str,
) -> Result<QuestionSubjectWithPlace> {
    let loaded = load_subject_from_url(ctx, about, id).await?;
    ctx.authorise(&loaded.place_path(), Visibility::Public)?;
    Ok(loaded)
}

#[derive(Template)]
#[template(path = "programme/announcement/ask.html")]
struct QuestionFormPage {
    layout: PageLayout,
    form: FormState,
    about: String,
    plain: String,
    action: String,
    back: String,
    due: Option<String>,
    helped: bool,
    max: usize,
}

fn is_helper_mode(ctx: &RequestContext) -> bool {
    ctx.signed.as_deref().and_then(|s| s.resident.as_ref()).is_some_and(|resident| !resident.own)
}

async fn build_question_page(
    ctx: &RequestContext,
    loaded: &QuestionSubjectWithPlace,
    form: FormState,
) -> Result<Page<QuestionFormPage>> {
    let rules = ctx.app.rules(ctx.county.id).await?;
    let w = ctx.locale();
    let owed = loaded.noun.answer_deadline(&rules.rules_in_force_at(&loaded.place_path(), ctx.today), ctx.today);
    let one = &loaded.noun;
    Ok(Page(QuestionFormPage {
        about: one.title.clone(),
        plain: one.plain.clone(),
        action: format!("{}/ask", one.own),
        back: one.href.clone(),
        due: owed.map(|due| w.t1("question-due", "day", w.format_day(&due, &ctx.today))),
        helped: is_helper_mode(ctx),
        max: QUESTION_CHARS_MAX,
        form,
        layout: loaded.page_layout(ctx),
    }))
}

/// Shows the question form. Needs no sign-in and no name.
pub(super) async fn show_question_form(
    ctx: RequestContext,
    Path(id): Path<String>,
    about: AskedAbout,
) -> Result<Response> {
    let loaded = load_authorised_subject(&ctx, about, &id).await?;
    build_question_page(&ctx, &loaded, FormState::empty(&ctx.app)).await?.render_ok()
}

/// Inserts a question and returns the lookup code for its receipt.
fn insert_question(
    uow: &mut UnitOfWork<'_, '_>,
    rules: &Rules,
    about: QuestionSubject,
    asked: &QuestionInput,
) -> Result<ReceiptCode> {
    let code = question::generate_unused_slip_code(uow.tx, uow.chance)?;
    let made = match about {
        QuestionSubject::Announcement(id) => {
            let about = uow.get(id)?;
            let path = place::ancestor_ids(uow.tx, about.place)?;
            law::create_announcement_question(
                &about,
                asked,
                &rules.rules_in_force_at(&path, asked.received),
                code,
                uow.new_id(),
                uow.today,
                uow.now,
            )?
        }
        QuestionSubject::Line(id, village) => {
            let (movement, path) = (uow.get(id)?, place::ancestor_ids(uow.tx, village)?);
            let force = rules.rules_in_force_at(&path, asked.received);
            law::create_cash_movement_question(
                (&movement, village),
                asked,
                &force,
                (code, uow.new_id()),
                uow.today,
                uow.now,
            )?
        }
    };
    uow.insert(&made, AuditVerb::Create)?;
    Ok(code)
}

/// Creates a question asked on the site. The asker is stored nowhere: not in the row, the audit log or the idempotency
/// key.
pub(super) async fn create_question(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
    about: AskedAbout,
) -> Result<Response> {
    let loaded = load_authorised_subject(&ctx, about, &id).await?;
    let spoken = voice_note::store_voice_note_from_form(&ctx, &mut form).await?;
    let drops_phone = ask_about_named_staff(&ctx, &mut form, "text", &loaded.ancestors).await?;
    if !form.is_valid() {
        return build_question_page(&ctx, &loaded, form).await?.render_unprocessable();
    }
    let (channel, actor) = if is_helper_mode(&ctx) {
        // A helper's action is logged under the helper.
        (QuestionChannel::Helper, ctx.audit_actor(None))
    } else {
        (QuestionChannel::Web, Actor::ANONYMOUS_OR_SYSTEM)
    };
    let (text, phone) = (form.value("text").to_owned(), if drops_phone { "" } else { form.value("phone") }.to_owned());
    let asked = QuestionInput { channel, received: ctx.today, text, audio: None, phone };
    let rules = ctx.app.rules(ctx.county.id).await?;
    let (own, id) = (ctx.clone(), loaded.noun.about);
    let written = idempotent_write(&ctx.to_anonymous(), None, &form, move |uow| {
        if let Some(subject) = own.user_write_rate_limit_key("ask")
            && !limit::try_consume_attempt(uow.tx, &subject, uow.now, HOUR_MS, QUESTIONS_PER_HOUR_MAX)?
        {
            return Err(Error::TooMany);
        }
        uow.actor = actor;
        let audio = spoken.as_ref().map(|kept| kept.insert_row(uow)).transpose()?;
        let code = insert_question(uow, &rules, id, &QuestionInput { audio, ..asked.clone() })?;
        Ok(format!("/q/{}?sent=1", code.to_digit_string()))
    })
    .await;
    form.respond_or_redisplay_form(written, "text", &ctx, |form| build_question_page(&ctx, &loaded, form)).await
}

#[derive(Template)]
#[template(path = "programme/announcement/ask-for.html")]
struct RecordQuestionPage {
    layout: PageLayout,
    form: FormState,
    about: String,
    action: String,
    back: String,
    channels: Vec<(String, String)>,
    max: usize,
}

/// Loads the question's subject for staff who record a question. A staff role at any place suffices, since a villager
/// may ask about a county announcement.
async fn load_subject_for_staff(
    ctx: &RequestContext,
    about: AskedAbout,
    id: &str,
) -> Result<(QuestionSubjectWithPlace, Option<StaffRole>)> {
    let role = ctx.authorise_at_any_place()?;
    Ok((load_subject_from_url(ctx, about, id).await?, role))
}

fn build_record_question_page(
    ctx: &RequestContext,
    loaded: &QuestionSubjectWithPlace,
    form: FormState,
) -> Page<RecordQuestionPage> {
    let w = ctx.locale();
    let channels = [QuestionChannel::Said, QuestionChannel::Phone, QuestionChannel::Paper];
    let one = &loaded.noun;
    Page(RecordQuestionPage {
        about: one.title.clone(),
        action: format!("{}/ask-for", one.own),
        back: one.href.clone(),
        channels: channels.iter().map(|c| (c.as_str().to_owned(), w.enum_label(*c))).collect(),
        max: QUESTION_CHARS_MAX,
        form,
        layout: loaded.page_layout(ctx),
    })
}

/// The form for a question that came by telephone, on paper or by word of mouth.
pub(super) async fn show_record_question_form(
    ctx: RequestContext,
    Path(id): Path<String>,
    about: AskedAbout,
) -> Result<Response> {
    let (loaded, _) = load_subject_for_staff(&ctx, about, &id).await?;
    let form = FormState::empty(&ctx.app).with_value("received", ctx.today.to_string());
    build_record_question_page(&ctx, &loaded, form).render_ok()
}

/// Records a question from another channel, with its actual date of receipt.
pub(super) async fn record_question(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
    about: AskedAbout,
) -> Result<Response> {
    let (loaded, role) = load_subject_for_staff(&ctx, about, &id).await?;
    let w = ctx.locale();
    let received = form.parse_day("received", &w);
    let channel = form.parse_enum::<QuestionChannel>("channel", &w);
    if channel.is_some_and(|c| matches!(c, QuestionChannel::Web | QuestionChannel::Helper)) {
        form.add_error("channel", w.t("field-choose"));
    }
    if let (Some(received), Some(channel), true) = (received, channel, form.is_valid()) {
        let (text, phone) = (form.value("text").to_owned(), form.value("phone").to_owned());
        let asked = QuestionInput { channel, received, text, audio: None, phone };
        let rules = ctx.app.rules(ctx.county.id).await?;
        let id = loaded.noun.about;
        let written = idempotent_write(&ctx, role, &form, move |uow| {
            let code = insert_question(uow, &rules, id, &asked)?;
            Ok(format!("/q/{}?sent=1", code.to_digit_string()))
        })
        .await;
        if let Some(done) = form.catch_refusal_as_field_error(written, "text", &ctx)? {
            return Ok(done);
        }
    }
    build_record_question_page(&ctx, &loaded, form).render_unprocessable()
}

#[derive(Template)]
#[template(path = "programme/announcement/answer.html")]
struct AnswerPage {
    layout: PageLayout,
    form: FormState,
    about: String,
    action: String,
    back: String,
    text: String,
    spoken: bool,
    came: String,
    due: Option<String>,
    left: Option<String>,
    over: bool,
    waits: bool,
    names_user: bool,
    /// The phone number on which to call the asker back. `tell` is the URL of the form that records the call.
    phone: Option<String>,
    tell: Option<String>,
    answer: Option<String>,
    question_max: usize,
    answer_max: usize,
}

struct AnswerContext {
    names_user: bool,
    question: Question,
    loaded: QuestionSubjectWithPlace,
    role: Option<StaffRole>,
}

async fn load_answer_context(ctx: &RequestContext, id: &str) -> Result<AnswerContext> {
    let (w, id) = (ctx.locale(), QuestionId::parse(id).ok_or(Error::NotFound)?);
    let (reader, today) = (ctx.account().ok(), ctx.today);
    let (names_user, question, loaded) = ctx
        .read_transaction(move |tx| {
            let question = tx.get(id)?;
            let loaded = subject::load_subject(tx, &w, question.about)?;
            Ok((is_account_named_in_text(tx, reader, &question.text, today)?, question, loaded))
        })
        .await?;
    // A question's existence is public. Its original text and callback number are only for answering staff.
    let role = ctx.authorise(&loaded.place_path(), Visibility::Public)?;
    Ok(AnswerContext { question, loaded, names_user, role })
}

fn build_answer_page(ctx: &RequestContext, answering: &AnswerContext, form: FormState) -> Page<AnswerPage> {
    let (w, today) = (ctx.locale(), ctx.today);
    let one = &answering.question;
    let over = one.is_overdue(today);
    let waits = one.allows(QuestionStep::Answer);
    let tells = one.allows(QuestionStep::Tell) && !answering.names_user;
    let due = one.due.filter(|_| waits);
    Page(AnswerPage {
        about: answering.loaded.noun.title.clone(),
        action: format!("/questions/{}", one.id),
        back: answering.loaded.noun.href.clone(),
        text: one.text.clone(),
        spoken: one.audio.is_some(),
        came: w.join_list(&[
            &w.t1("question-came", "day", w.format_day(&one.received, &today)),
            &w.enum_label(one.channel),
        ]),
        due: due.map(|due| w.t1("question-owed-by", "day", w.format_day(&due, &today))),
        left: due.map(|due| w.format_days_left(today.days_until(due))),
        over,
        waits,
        names_user: answering.names_user,
        phone: one.phone.clone().filter(|_| tells),
        tell: tells.then(|| format!("/questions/{}/told", one.id)),
        answer: one.answer.clone(),
        question_max: QUESTION_CHARS_MAX,
        answer_max: ANSWER_CHARS_MAX,
        form,
        layout: answering.loaded.page_layout(ctx),
    })
}

/// Shows the asker's original text and the answer form to staff.
pub(super) async fn show_answer_form(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let answering = load_answer_context(&ctx, &id).await?;
    // Log the access under the question's id. The asker is anonymous, so it is counted but appears in no resident's
    // access log.
    ctx.set_access_log_subjects([answering.question.id.uuid()]);
    let form = FormState::empty(&ctx.app).with_value("public_text", answering.question.text.as_str());
    build_answer_page(&ctx, &answering, form).render_ok()
}

/// Serves the question's voice note to answering staff.
pub(super) async fn download_voice_note(
    ctx: RequestContext,
    Path(id): Path<String>,
    headers: HeaderMap,
) -> Result<Response> {
    let answering = load_answer_context(&ctx, &id).await?;
    ctx.set_access_log_subjects([answering.question.id.uuid()]);
    voice_note::serve_voice_note(&ctx, answering.question.audio, &headers).await
}

/// Saves the transcript of the question's voice note.
pub(super) async fn save_transcript(ctx: RequestContext, Path(id): Path<String>, form: FormState) -> Result<Response> {
    let answering = load_answer_context(&ctx, &id).await?;
    let id = answering.question.id;
    transcript::save_transcript(&ctx, answering.role, form, format!("/questions/{id}"), move |uow, heard| {
        let one = uow.get(id)?;
        let text = civic::transcript::append_transcript(&one.text, one.audio, heard, QUESTION_CHARS_MAX).refuse()?;
        uow.update(&Question { text, ..one }, AuditVerb::Change)?;
        Ok(())
    })
    .await
}

pub(super) async fn publish_answer(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let answering = load_answer_context(&ctx, &id).await?;
    let (id, about) = (answering.question.id, answering.loaded.noun.href.clone());
    let (public_text, answer) = (form.value("public_text").to_owned(), form.value("answer").to_owned());
    let (calls_back, names_user) = (answering.question.phone.is_some(), answering.names_user);
    let written = idempotent_write(&ctx, answering.role, &form, move |uow| {
        let waiting = uow.get(id)?;
        if names_user {
            return Err(Error::refused(&civic::programme::question::QuestionRefusal::HandlerNamed));
        }
        let answered = waiting.publish_answer(&public_text, &answer, uow.today)?;
        uow.update(&answered, AuditVerb::Answer)?;
        let to = if calls_back { format!("/questions/{id}") } else { format!("{about}#q-{}", id.public_alias()) };
        Ok(to)
    })
    .await;
    if let Some(done) = form.catch_refusal_as_field_error(written, "answer", &ctx)? {
        return Ok(done);
    }
    build_answer_page(&ctx, &answering, form).render_unprocessable()
}

/// Records that the answer was given by phone, and erases the number.
pub(super) async fn record_answer_given_by_phone(
    ctx: RequestContext,
    Path(id): Path<String>,
    form: FormState,
) -> Result<Response> {
    let answering = load_answer_context(&ctx, &id).await?;
    let (id, about) = (answering.question.id, answering.loaded.noun.href.clone());
    idempotent_write(&ctx, answering.role, &form, move |uow| {
        let told = uow.get(id)?.record_answered_by_phone(uow.today).refuse()?;
        uow.update(&told, AuditVerb::Deliver)?;
        Ok(format!("{about}#q-{}", id.public_alias()))
    })
    .await
}

/// Loads a question by the lookup code on its receipt. An unknown code counts against the IP address's rate limit.
async fn load_question_by_receipt_code(
    ctx: &RequestContext,
    code: &str,
) -> Result<(Question, QuestionSubjectWithPlace)> {
    ctx.authorise(&[], Visibility::Public)?;
    let code = ReceiptCode::parse(code).map_err(|_| Error::NotFound)?;
    if find_receipt_kind_by_code(ctx, code).await? != Some(ReceiptKind::Question) {
        return Err(Error::NotFound);
    }
    let w = ctx.locale();
    let read = move |tx: &mut Tx<'_>| {
        let question = question::get_by_code(tx, code)?;
        let loaded = subject::load_subject(tx, &w, question.about)?;
        Ok::<_, Error>((question, loaded))
    };
    ctx.read_transaction(read).await
}

#[derive(Template)]
#[template(path = "programme/announcement/slip.html")]
struct QuestionReceiptPage {
    layout: PageLayout,
    form: FormState,
    sent: bool,
    code: String,
    digits: String,
    qr: String,
    state: String,
    about: String,
    about_href: String,
    text: Option<String>,
    due: Option<String>,
    left: Option<String>,
    over: bool,
    answer: Option<String>,
    answered: Option<String>,
    waits: bool,
}

fn build_question_receipt_page(
    ctx: &RequestContext,
    question: &Question,
    loaded: &QuestionSubjectWithPlace,
    sent: bool,
    form: FormState,
) -> Result<Page<QuestionReceiptPage>> {
    let (w, today) = (ctx.locale(), ctx.today);
    let to = web::slip_address::build_printed_url(ctx, question.code);
    let qr = paper::qr::render_svg(&to, &w.t("question-qr")).map_err(|error| Error::Internal(error.to_string()))?;
    let waits = question.allows(QuestionStep::Withdraw);
    let over = question.is_overdue(today);
    let due = question.due.filter(|_| waits);
    Ok(Page(QuestionReceiptPage {
        sent,
        code: question.code.to_string(),
        digits: question.code.to_digit_string(),
        qr,
        state: w.enum_label(question.state),
        about: loaded.noun.title.clone(),
        about_href: format!("{}#q-{}", loaded.noun.href, question.id.public_alias()),
        text: Some(question.text.clone())
            .filter(|text| !text.is_empty())
            .or_else(|| question.audio.map(|_| w.t("need-spoken"))),
        due: due.map(|due| w.t1("question-owed-by", "day", w.format_day(&due, &today))),
        left: due.map(|due| w.format_days_left(today.days_until(due))),
        over,
        answer: question.answer.clone(),
        answered: question.answered.map(|on| w.t1("question-answer-on", "day", w.format_day(&on, &today))),
        waits,
        form,
        layout: loaded.page_layout(ctx),
    }))
}

pub(super) async fn show_question_receipt(
    ctx: RequestContext,
    Path(code): Path<String>,
    asked: FormState,
) -> Result<Response> {
    let (question, loaded) = load_question_by_receipt_code(&ctx, &code).await?;
    let mut page = build_question_receipt_page(
        &ctx,
        &question,
        &loaded,
        asked.has_value("sent", "1"),
        FormState::empty(&ctx.app),
    )?;

    page.0.layout.undo_notice =
        describe_undo(&ctx, civic::record::EntityKind::Question, question.id.uuid(), question.version).await?;
    page.render_ok()
}

/// Withdraws an unanswered question and erases its text.
pub(super) async fn withdraw_question(
    ctx: RequestContext,
    Path(code): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let (question, loaded) = load_question_by_receipt_code(&ctx, &code).await?;
    let w = ctx.locale();
    if !form.has_value("sure", "1") {
        form.add_error("sure", w.t("question-withdraw-unsure"));
        return build_question_receipt_page(&ctx, &question, &loaded, false, form)?.render_unprocessable();
    }
    let (id, digits) = (question.id, question.code.to_digit_string());
    idempotent_write(&ctx.to_anonymous(), None, &form, move |uow| {
        let old = uow.get(id)?;
        old.withdraw().refuse()?;
        // Holding the receipt is enough to withdraw, and the audit log names nobody.
        erasure::erase_question(uow, &old)?;
        Ok(format!("/q/{digits}"))
    })
    .await
}
