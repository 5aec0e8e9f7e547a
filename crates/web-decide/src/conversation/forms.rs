//! Forms to create a conversation, answer it, and add a statement.

use super::load_authorised_conversation;
use crate::caster::BallotSubmitterComparison;
use app::decide::conversation::ConversationWithStatements;
use app::evaluate::MatterWithPlace;
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::{IntoResponse, Response};
use civic::decide::conversation::{self as law, ConversationStep, StatementStance, StatementState};
use civic::evaluate::survey::SamplingFrame;
use civic::people::standing::Action;
use civic::steps::Steps;
use civic::token::StrEnum;
use store::decide::conversation;
use store::evaluate::survey;
use store::{Tx, UnauditedWriteReason};
use web::parts::matter::parse_date_fields;
use web::small_counts::{PolledAudienceNotice, load_matter_with_audience};
use web::{
    DelegatedTaskContinuesMarker, FormState, Page, PageLayout, RequestContext, idempotent_write, redirect_see_other,
};

const STATEMENTS_PER_PAGE: usize = 6;

#[derive(Template)]
#[template(path = "decide/conversation/new.html")]
struct NewConversationPage {
    circle: PolledAudienceNotice,
    layout: PageLayout,
    form: FormState,
    number: String,
}

async fn build_new_conversation_page(
    ctx: &RequestContext,
    about: &MatterWithPlace,
    form: FormState,
) -> Result<Page<NewConversationPage>> {
    Ok(Page(NewConversationPage {
        circle: PolledAudienceNotice::load(ctx, about, Action::KeepConversation).await?,
        number: about.number(),
        form,
        layout: PageLayout::for_place(ctx, &about.ancestors).with_matter(&about.matter),
    }))
}

pub(super) async fn show_conversation_form(
    ctx: RequestContext,
    Path(number): Path<String>,
    asked: FormState,
) -> Result<Response> {
    let (about, _) = load_matter_with_audience(&ctx, &number, &asked).await?;
    let form = FormState::empty(&ctx.app).with_value("until", ctx.today.plus_days(10).to_string());
    build_new_conversation_page(&ctx, &about, form).await?.render_ok()
}

pub(super) async fn create_conversation(
    ctx: RequestContext,
    Path(number): Path<String>,
    mut f: FormState,
) -> Result<Response> {
    let (about, role) = load_matter_with_audience(&ctx, &number, &f).await?;
    let circle = web::small_counts::polled_place_id(&about);
    let w = ctx.locale();
    if let Some([until]) = parse_date_fields(&mut f, ["until"], &w) {
        let id = about.matter.id;
        let sent = f.clone();
        let written = idempotent_write(&ctx, role, &f, move |uow| {
            let own = uow.get(id)?;
            let with = (uow.new_id(), uow.now, uow.today);
            let form = (sent.value("title"), sent.value("statements"), until);
            let (made, statements) = law::create_conversation(&own, form, with)?;
            let made = law::Conversation { place: circle, ..made };
            conversation::insert_with_statements(uow, &made, &statements)?;
            uow.touch_matter_last_activity(own.id)?;
            Ok(format!("/conversations/{}", made.id))
        })
        .await;
        if let Some(done) = f.catch_refusal_as_field_error(written, "statements", &ctx)? {
            return Ok(done);
        }
    }
    build_new_conversation_page(&ctx, &about, f).await?.render_unprocessable()
}

#[derive(Template)]
#[template(path = "decide/conversation/answer.html")]
struct AnswerPage {
    layout: PageLayout,
    form: FormState,
    title: String,
    here: String,
    said: String,
    /// Pairs of form field name and statement text.
    statements: Vec<(String, String)>,
    says: Vec<(String, String)>,
    /// Link to the next page of statements.
    others: Option<String>,
    faults: Vec<String>,
}

/// Builds one page of the answer form. `from` is the offset of the page's first statement among the approved
/// statements.
async fn build_answer_page(
    ctx: &RequestContext,
    loaded: &ConversationWithStatements,
    from: usize,
    form: FormState,
) -> Result<Page<AnswerPage>> {
    let w = ctx.locale();
    let id = loaded.one.id;
    let writer = ctx.require_acting_resident_id()?;
    let own = ctx.read_transaction(move |tx| Ok(conversation::count_statements_by_writer(tx, id, writer)?)).await?;
    let all = i64::try_from(loaded.statements.len()).unwrap_or(i64::MAX);
    let obstacle = loaded.one.check_can_suggest(all, own, ctx.today).err().filter(|_| form.error_for("text").is_none());

    let mut shown: Vec<_> = loaded.statements.iter().filter(|one| one.state == StatementState::Shown).collect();
    shown.sort_by_key(|one| {
        form.value("order").split('.').position(|at| at.parse() == Ok(one.position)).unwrap_or(usize::MAX)
    });
    let some = shown.iter().skip(from).take(STATEMENTS_PER_PAGE);
    let here = loaded.href();
    Ok(Page(AnswerPage {
        layout: PageLayout::for_place(ctx, &loaded.about.ancestors).barring("add", &obstacle),
        title: loaded.one.title.clone(),
        said: w.t3(
            "conversation-progress",
            "from",
            (from + 1).min(shown.len()),
            "to",
            (from + STATEMENTS_PER_PAGE).min(shown.len()),
            "all",
            shown.len(),
        ),
        statements: some.map(|one| (format!("say-{}", one.position), one.text.clone())).collect(),
        says: StatementStance::ALL.iter().map(|say| (say.as_str().to_owned(), w.enum_label(*say))).collect(),
        others: (from + STATEMENTS_PER_PAGE < shown.len()).then(|| format_next_page_url(&here, from, &form)),
        faults: law::StatementDeclineReason::ALL.iter().map(|fault| w.enum_label(*fault)).collect(),
        here,
        form,
    }))
}

fn parse_offset(form: &FormState) -> usize {
    form.value("from").parse().unwrap_or(0)
}

/// Shows a page of statements, prefilled with earlier answers from the same sign-in.
pub(super) async fn show_answer_form(
    ctx: RequestContext,
    Path(id): Path<String>,
    asked: FormState,
) -> Result<Response> {
    let (loaded, _) = load_authorised_conversation(&ctx, &id).await?;
    if !loaded.one.on(ctx.today).allows(ConversationStep::Answer) {
        return Ok(redirect_see_other(&loaded.href()));
    }
    let (who, own) = (ctx.require_acting_resident_id()?, loaded.one.id);
    let (reader, subject) = (ctx.clone(), (own.uuid(), ctx.zone.local_day_of(loaded.one.created_at)));
    let read = move |tx: &mut Tx<'_>| {
        let reads = BallotSubmitterComparison::load(tx, &reader, subject, who.uuid())?.can_read_existing_choice();
        Ok::<_, Error>(if reads { conversation::list_resident_answers(tx, own, who)? } else { Vec::new() })
    };
    let said = ctx.read_transaction(read).await?;
    let form = said.iter().fold(FormState::empty(&ctx.app), |form, (position, say)| {
        form.with_value(&format!("say-{position}"), say.as_str())
    });
    let from = parse_offset(&asked);
    // The first page fixes the order, so that answering does not shuffle the later pages.
    let order = if from > 0 {
        asked.value("order").to_owned()
    } else {
        let counts = ctx.read_transaction(move |tx| Ok(conversation::count_answers_by_position(tx, own)?)).await?;
        let mut positions: Vec<_> =
            loaded.statements.iter().filter(|one| one.state == StatementState::Shown).map(|one| one.position).collect();
        // In fives, so that the order does not show what one person answered.
        positions.sort_by_key(|at| (said.iter().any(|(own, _)| own == at), counts.get(at).map_or(0, |n| n / 5)));
        positions.iter().map(i64::to_string).collect::<Vec<_>>().join(".")
    };
    let form = form.with_value("order", order);
    build_answer_page(&ctx, &loaded, from, form.with_value("from", from.to_string())).await?.render_ok()
}

/// Saves a resident's answers to a conversation. As with a ballot, no record of the form submission is stored.
pub(super) async fn submit_answers(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let (loaded, _) = load_authorised_conversation(&ctx, &id).await?;
    let (today, who, own, from) = (ctx.today, ctx.require_acting_resident_id()?, loaded.one.id, parse_offset(&form));
    let shown = loaded.statements.iter().filter(|one| one.state == StatementState::Shown);
    let shown: Vec<i64> = shown.map(|one| one.position).collect();
    let said: Vec<(i64, StatementStance)> = shown
        .iter()
        .filter_map(|position| Some((*position, StatementStance::parse(form.value(&format!("say-{position}")))?)))
        .collect();
    let (many, sender) = (shown.len(), ctx.clone());
    let written: Result<()> = ctx
        .app
        .db()
        .write(ctx.county.id, move |tx| {
            let one = tx.get(own)?;
            let asked = survey::find_respondent_id(tx, (one.place, SamplingFrame::Person), who, today)?.is_some();
            let before = conversation::list_resident_answers(tx, own, who)?;
            let casting = BallotSubmitterComparison::load(
                tx,
                &sender,
                (own.uuid(), sender.zone.local_day_of(one.created_at)),
                who.uuid(),
            )?;
            // A different login starts with no answers. Otherwise, submitting one answer would let it read all the
            // earlier answers.
            let kept = if casting.is_same_sign_in() { before.as_slice() } else { &[] };
            let all = one.merge_answers(kept, &said, (asked, &shown), today).refuse()?;
            casting.set_current_login_as_submitter(tx, &sender, !before.is_empty())?;
            conversation::upsert_answers(tx, own, who, &all)?;
            Ok::<_, Error>(tx.commit_unaudited(UnauditedWriteReason::Secret, ()))
        })
        .await;
    match written {
        Ok(()) if from + STATEMENTS_PER_PAGE < many => {
            let next = redirect_see_other(&format_next_page_url(&loaded.href(), from, &form));
            Ok((axum::Extension(DelegatedTaskContinuesMarker), next).into_response())
        }
        Ok(()) => Ok(redirect_see_other(&format!("{}?said=1", loaded.href()))),
        Err(error) => {
            let first = loaded.statements.iter().find(|one| one.state == StatementState::Shown);
            let field = first.map(|one| format!("say-{}", one.position)).unwrap_or_default();
            form.attach_refusal_or_propagate(error, &field, &ctx.locale(), &ctx.today)?;
            build_answer_page(&ctx, &loaded, from, form).await?.render_unprocessable()
        }
    }
}

/// Adds a resident's statement for the committee to review.
pub(super) async fn submit_statement(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let (loaded, _) = load_authorised_conversation(&ctx, &id).await?;
    let (today, who, own, typed) =
        (ctx.today, ctx.require_acting_resident_id()?, loaded.one.id, form.value("text").to_owned());
    let written: Result<()> = ctx
        .app
        .db()
        .write(ctx.county.id, move |tx| {
            let one = tx.get(own)?;
            let asked = survey::find_respondent_id(tx, (one.place, SamplingFrame::Person), who, today)?.is_some();
            let all = i64::try_from(conversation::list_statements(tx, own)?.len()).unwrap_or(i64::MAX);
            let with = (asked, all, conversation::count_statements_by_writer(tx, own, who)?);
            let statement = one.add_statement(&typed, with, today).refuse()?;
            conversation::insert_statement(tx, own, &statement, Some(who))?;
            Ok::<_, Error>(tx.commit_unaudited(UnauditedWriteReason::Secret, ()))
        })
        .await;
    match written {
        Ok(()) => Ok(redirect_see_other(&format!("{}?added=1", loaded.href()))),
        Err(error) => {
            form.attach_refusal_or_propagate(error, "text", &ctx.locale(), &ctx.today)?;
            build_answer_page(&ctx, &loaded, 0, form).await?.render_unprocessable()
        }
    }
}

fn format_next_page_url(here: &str, from: usize, form: &FormState) -> String {
    let order = form.value("order").replace(|c: char| c != '.' && !c.is_ascii_digit(), "");
    format!("{here}/answer?from={}&order={order}", from + STATEMENTS_PER_PAGE)
}
