//! The page for a form that moderation blocked. It shows the flagged sentences; the author can submit the masked text,
//! rewrite it, or request a review (clearance).

use crate::{FormState, Page, PageLayout, RequestContext, redirect_see_other};
use app::moderation::gate::{FormBlockedByModeration, PublicFormText};
use app::{Error, Result};
use askama::Template;
use axum::response::Response;
use civic::id::{AccountId, PlaceId};
use civic::moderation::HarmKind;
use civic::moderation::clearance::{FINDINGS_PER_TEXT_MAX, FindingClearance, TextAwaitingClearance};
use civic::record::AuditVerb;
use serde::{Deserialize, Serialize};
use store::moderation::clearance;
use store::{UnauditedWriteReason, UnitOfWork};

/// The name of the submit button that requests a review (clearance) of the flagged sentences.
const REQUEST_REVIEW_BUTTON_NAME: &str = "clearance";

/// A form's data, for resubmission.
#[derive(Clone, Deserialize, Serialize)]
pub struct FormResubmissionData {
    pub to: String,
    pub pairs: Vec<(String, String)>,
    /// The fields whose files have to be picked again.
    pub files: Vec<String>,
}

impl FormResubmissionData {
    fn from_request(ctx: &RequestContext, fields: &FormState) -> Self {
        let pairs = fields
            .pairs()
            .iter()
            .filter(|(name, _)| name != "csrf" && name != REQUEST_REVIEW_BUTTON_NAME)
            .cloned()
            .collect();
        let mut files: Vec<_> =
            fields.files().iter().filter(|one| !one.bytes.is_empty()).map(|one| one.name.clone()).collect();
        files.dedup();
        Self { to: ctx.here.clone(), pairs, files }
    }
}

#[derive(Template)]
#[template(path = "moderation/stopped.html")]
struct BlockedFormPage {
    layout: PageLayout,
    form: FormState,
    /// Each flagged sentence, with the reasons why it was flagged. Empty if the text only needs a second reader.
    sentences: Vec<(String, Vec<String>)>,
    typed: FormResubmissionData,
    /// The form with the masked texts, and those texts for display.
    mended: Option<(FormResubmissionData, Vec<String>)>,
    /// The field of a Word file that holds flagged sentences.
    file_field: Option<String>,
    may_ask: bool,
    /// Whether only a host or a volunteer is named, so that the keeper may note their spoken consent.
    may_note_consent: bool,
}

/// Responds to a form that moderation blocked: shows the flagged sentences, or stores the form if the author requested
/// a review.
pub(crate) async fn respond_to_blocked_form(
    stopped: FormBlockedByModeration,
    ctx: &RequestContext,
    fields: &FormState,
) -> Result<Response> {
    let typed = FormResubmissionData::from_request(ctx, fields);
    let Some(place) = stopped.place.filter(|_| fields.has_value(REQUEST_REVIEW_BUTTON_NAME, "ask")) else {
        return render_blocked_form_page(&stopped, ctx, typed);
    };
    let form = serde_json::to_string(&typed).map_err(|error| Error::Internal(error.to_string()))?;
    let author = ctx.account()?;
    ctx.write_transaction(None, UnauditedWriteReason::Again, move |uow| {
        hold_form_for_moderation_review(&stopped, uow, author, place, &form)
    })
    .await?;
    Ok(redirect_see_other("/mine/texts"))
}

/// Stores a blocked form and opens a review (clearance) for each flagged sentence. Resubmitting the same text opens no
/// duplicates.
fn hold_form_for_moderation_review(
    stopped: &FormBlockedByModeration,
    uow: &mut UnitOfWork<'_, '_>,
    author: AccountId,
    place: PlaceId,
    form: &str,
) -> Result<()> {
    let same = clearance::list_held_texts_by_author(uow.tx, author)?
        .into_iter()
        .find(|held| held.text == stopped.text && held.place == place);
    let id = same.map_or_else(|| uow.new_id(), |held| held.id);
    let (text, form) = (stopped.text.clone(), Some(form.to_owned()));
    clearance::upsert_held_text(uow.tx, &TextAwaitingClearance { id, place, author, text, form, asked: uow.today })?;
    let there = clearance::list_by_held_text(uow.tx, id)?;
    for ((sentence, harm, resident), state) in stopped.open.iter().cloned() {
        if !there.iter().any(|one| one.sentence == sentence && one.harm == harm && one.resident == resident) {
            let one = FindingClearance {
                id: uow.new_id(),
                held: Some(id),
                place,
                harm,
                resident,
                sentence,
                state,
                reason: None,
                version: 1,
            };
            uow.insert(&one, AuditVerb::Create)?;
        }
    }
    Ok(())
}

fn render_blocked_form_page(
    stopped: &FormBlockedByModeration,
    ctx: &RequestContext,
    typed: FormResubmissionData,
) -> Result<Response> {
    let w = ctx.locale();
    let mut form = FormState::from_pairs(typed.pairs.clone());
    let (mut sentences, mut mended, mut texts) = (Vec::new(), typed.clone(), Vec::new());
    for part in &stopped.parts {
        let cut = |span: &std::ops::Range<usize>| part.text.get(span.clone()).unwrap_or_default().to_owned();
        let harmful: Vec<_> = part.alarms.iter().filter(|one| one.harm != HarmKind::Collection).cloned().collect();
        if harmful.is_empty() {
            continue;
        }
        for own in harmful.chunk_by(|a, b| a.sentence == b.sentence).take(FINDINGS_PER_TEXT_MAX) {
            let mut said: Vec<String> = own
                .iter()
                .take(FINDINGS_PER_TEXT_MAX)
                .map(|one| {
                    w.t3(
                        "wording-alarm",
                        "words",
                        cut(&one.words),
                        "why",
                        w.enum_label(one.harm),
                        "law",
                        &*w.vocabulary().reword(one.harm.legal_basis()),
                    )
                })
                .collect();
            said.dedup();
            sentences.extend(own.first().map(|one| (cut(&one.sentence), said)));
        }
        let Some(field) = &part.field else { continue };
        form.add_error(field, w.t("wording-rewrite-here"));

        // Several fields can share a name.
        let is_part = |(name, value): &&mut (String, String)| {
            name == field && PublicFormText::new(None, value, part.reach).text == part.text
        };
        if let (Some(suggestion), Some((_, value))) = (&part.suggestion, mended.pairs.iter_mut().find(is_part)) {
            value.clone_from(suggestion);
            texts.push(suggestion.clone());
        }
    }
    let names_helper = |part: &PublicFormText| {
        ctx.properties().texts.is_some_and(|texts| texts.may_name_host(part.field.as_deref()))
            && part.alarms.iter().all(|one| one.harm == HarmKind::Name)
    };
    let may_note_consent = stopped.place.is_some() && stopped.parts.iter().all(names_helper);
    let harmful = stopped.parts.iter().filter(|part| part.alarms.iter().any(|one| one.harm != HarmKind::Collection));
    let file_field = harmful.clone().find_map(|part| part.file_field.clone());
    let mended = (texts.len() == harmful.count()).then_some((mended, texts));
    Page(BlockedFormPage {
        layout: PageLayout::new(ctx),
        form,
        sentences,
        typed,
        mended,
        file_field,
        may_ask: stopped.place.is_some(),
        may_note_consent,
    })
    .render_unprocessable()
}
