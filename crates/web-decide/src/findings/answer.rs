//! The committee answers an open difference or a point of advice.

use super::{FindingSource, load_findings};
use app::evaluate::MatterWithPlace;
use app::{Error, Locale, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::decide::conversation::{Conversation, Statement};
use civic::decide::meeting::OFFICER_NAME_CHARS_MAX;
use civic::decide::point::{DiscussionPoint, DiscussionPointOutcome, assign_point_to_owner, record_point_outcome};
use civic::decide::promise::source::PromiseTerms;
use civic::decide::promise::{PROMISE_NOTE_CHARS_MAX, validate_promised_day};
use civic::id::MotionId;
use civic::record::AuditVerb;
use civic::time::Day;
use store::UnitOfWork;
use store::decide::{conversation, promise};
use web::parts::matter::load_authorised_matter;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};

#[derive(Clone)]
enum FindingAnswer {
    /// The action, its owner and its due date. For advice, the point itself is the action.
    Promise(String, String, Day),
    Reason(String),
    Resolution(MotionId),
}

#[derive(Template)]
#[template(path = "decide/findings/answer.html")]
struct AnswerPage {
    layout: PageLayout,
    form: FormState,
    action: String,
    text: String,
    verdict: String,
    is_advice: bool,
    ways: Vec<(String, String)>,
}

async fn build_page(
    ctx: &RequestContext,
    about: &MatterWithPlace,
    key: &str,
    form: FormState,
) -> Result<Page<AnswerPage>> {
    let (id, words, today, w) = (about.matter.id, ctx.locale(), ctx.today, ctx.locale());
    let (all, resolutions) = ctx
        .read_transaction(move |tx| {
            Ok((load_findings(tx, id, &words, today)?, store::effect::list_valid_resolutions(tx, id)?))
        })
        .await?;
    let one = all.into_iter().find(|one| one.key == key).ok_or(Error::NotFound)?;
    let is_advice = matches!(one.source, FindingSource::Advice(_));
    let mut ways = vec![
        ("promise".to_owned(), w.t("finding-way-promise")),
        ("reason".to_owned(), w.t(if is_advice { "finding-way-refuse" } else { "finding-way-open" })),
    ];
    ways.extend(
        resolutions
            .iter()
            .filter(|_| is_advice)
            .map(|own| (own.motion.to_string(), w.t1("finding-resolved", "text", w.format_title(own)))),
    );
    Ok(Page(AnswerPage {
        layout: PageLayout::for_place(ctx, &about.ancestors),
        form,
        action: ctx.path.clone(),
        text: one.text,
        verdict: one.verdict,
        is_advice,
        ways,
    }))
}

pub(super) async fn show_form(ctx: RequestContext, Path((number, key)): Path<(String, String)>) -> Result<Response> {
    let (about, _) = load_authorised_matter(&ctx, &number).await?;
    build_page(&ctx, &about, &key, FormState::empty(&ctx.app)).await?.render_ok()
}

fn parse_answer(AnswerPage { form, ways, is_advice, .. }: &mut AnswerPage, w: &Locale) -> Option<FindingAnswer> {
    match ways.iter().map(|(way, _)| way.as_str()).find(|way| form.has_value("way", way)) {
        Some("promise") => {
            let what = if *is_advice {
                Some(String::new())
            } else {
                form.parse_single_line_text("what", PROMISE_NOTE_CHARS_MAX, w)
            };
            let (who, due) =
                (form.parse_single_line_text("taken_by", OFFICER_NAME_CHARS_MAX, w), form.parse_day("due", w));
            Some(FindingAnswer::Promise(what?, who?, due?))
        }
        Some("reason") if form.value("reason").chars().filter(|c| c.is_alphanumeric()).count() < 2 => {
            form.add_error("reason", w.t("finding-reason-needed"));
            None
        }
        Some("reason") => form.parse_single_line_text("reason", PROMISE_NOTE_CHARS_MAX, w).map(FindingAnswer::Reason),
        Some(motion) => MotionId::parse(motion).map(FindingAnswer::Resolution),
        None => {
            form.add_error("way", w.t("field-choose"));
            None
        }
    }
}

fn answer_advice(uow: &mut UnitOfWork<'_, '_>, one: DiscussionPoint, answer: FindingAnswer) -> Result<()> {
    let after = match answer {
        FindingAnswer::Promise(_, who, due) => assign_point_to_owner(
            &one,
            &uow.get(one.meeting)?,
            who,
            Some(validate_promised_day(due, uow.today).refuse()?),
        ),
        FindingAnswer::Reason(why) => record_point_outcome(&one, DiscussionPointOutcome::NotAdopted, Some(why)),
        FindingAnswer::Resolution(motion) => record_point_outcome(
            &DiscussionPoint { motion: Some(motion), ..one },
            DiscussionPointOutcome::Adopted,
            None,
        ),
    };
    uow.update(&after.refuse()?, AuditVerb::Answer)?;
    Ok(())
}

fn answer_difference(
    uow: &mut UnitOfWork<'_, '_>,
    of: &Conversation,
    one: &Statement,
    answer: FindingAnswer,
) -> Result<()> {
    // A conversation that an earlier release closed has no marks.
    let id = one.difference.unwrap_or_else(|| uow.new_id());
    let stays_open = match answer {
        FindingAnswer::Promise(what, who, due) => {
            let terms = PromiseTerms::from_difference(id, of, (what, who, due), uow.today).refuse()?;
            terms.to_promise(uow.new_id()).map(|new| promise::source::insert_promise(uow, new)).transpose()?;
            None
        }
        FindingAnswer::Reason(why) => Some(why),
        FindingAnswer::Resolution(_) => return Err(Error::Malformed),
    };
    conversation::mark_difference(uow.tx, (of.id, one.position), id, stays_open.as_deref())?;
    uow.update(of, AuditVerb::Answer)?;
    Ok(())
}

pub(super) async fn answer_finding(
    ctx: RequestContext,
    Path((number, key)): Path<(String, String)>,
    form: FormState,
) -> Result<Response> {
    let ((about, role), w) = (load_authorised_matter(&ctx, &number).await?, ctx.locale());
    let mut page = build_page(&ctx, &about, &key, form).await?;
    let Some(answer) = parse_answer(&mut page.0, &w) else { return page.render_unprocessable() };
    let written = idempotent_write(&ctx, role, &page.0.form, move |uow| {
        let found = load_findings(uow.tx, about.matter.id, &w, uow.today)?
            .into_iter()
            .find(|one| one.key == key && one.awaits_answer);
        match found.ok_or_else(|| Error::refused(&civic::decide::point::DiscussionPointRefusal::Answered))?.source {
            FindingSource::Advice(one) => answer_advice(uow, *one, answer.clone()),
            FindingSource::Statement(of, one) => answer_difference(uow, &of, &one, answer.clone()),
        }?;
        uow.touch_matter_last_activity(about.matter.id)?;
        Ok(format!("/m/{}/findings", about.number()))
    })
    .await;
    page.0.form.catch_refusal_as_field_error(written, "way", &ctx)?.map_or_else(|| page.render_unprocessable(), Ok)
}
