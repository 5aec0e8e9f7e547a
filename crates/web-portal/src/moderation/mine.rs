//! The user's page for texts held back by moderation: texts that name the user, and texts that the user wrote.

use app::{Error, Result};
use askama::Template;
use axum::response::Response;
use civic::id::{ClearanceId, HeldTextId, ResidentId};
use civic::moderation::clearance::{ClearanceState, FindingClearance, TextAwaitingClearance};
use civic::moderation::{HarmKind, KnownResidents, find_harmful_content, mask_harmful_content};
use civic::people::standing::Visibility;
use civic::record::AuditVerb;
use civic::token::StrEnum;
use store::moderation::clearance;
use store::{RowWithExtraColumn, Tx, UnauditedWriteReason};
use web::moderation::stopped::FormResubmissionData;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_unaudited_write, idempotent_write};

/// Maximum number of sentences shown about one person.
const SHOWN_MENTIONS_MAX: u32 = 100;

/// A text held back by moderation because it names a person. Other people's names are masked, so that this person may
/// read it.
pub(crate) struct MentionView {
    id: ClearanceId,
    pub(crate) sentence: String,
    text: String,
    pub(crate) state: ClearanceState,
}

/// Lists the texts held back by moderation that name this resident.
pub(crate) fn list_mentions(tx: &mut Tx<'_>, who: ResidentId) -> Result<Vec<MentionView>> {
    let rows = clearance::list_by_resident(tx, who, SHOWN_MENTIONS_MAX)?;
    let roll = if rows.is_empty() { Vec::new() } else { clearance::list_residents_named_in_same_texts(tx, who)? };
    let read = |text: &str| {
        let mut alarms = find_harmful_content(text, &KnownResidents::for_text(text, &roll, Vec::new()));
        let (own, others): (Vec<_>, Vec<_>) =
            alarms.iter().filter(|one| one.harm == HarmKind::Name).cloned().partition(|one| one.resident == Some(who));
        alarms.retain(|one| match one.harm {
            HarmKind::Name | HarmKind::Phone | HarmKind::Identity => !own.iter().any(|mine| mine.words == one.words),
            _ => {
                others.iter().any(|name| name.sentence == one.sentence)
                    && !own.iter().any(|name| name.sentence == one.sentence)
            }
        });
        mask_harmful_content(text, &alarms)
    };
    let view = rows.into_iter().map(|RowWithExtraColumn(one, text)| MentionView {
        id: one.id,
        sentence: read(&one.sentence),
        text: read(&text),
        state: one.state,
    });
    Ok(view.collect())
}

/// How many sentences wait for the current user's consent.
pub(crate) async fn count_pending_consents(ctx: &RequestContext) -> Result<i64> {
    let Ok(Some(who)) = ctx.signed_in_resident_id() else { return Ok(0) };
    ctx.read_transaction(move |tx| Ok(clearance::count_awaiting_consent(tx, who)?)).await
}

struct HeldTextView {
    id: HeldTextId,
    text: String,
    /// Each flagged sentence with the state of its review.
    lines: Vec<(String, String)>,
    /// The form for submitting the text again; set once every flagged sentence has been cleared.
    ready: Option<FormResubmissionData>,
}

#[derive(Template)]
#[template(path = "moderation/mine.html")]
struct MyHeldTextsPage {
    layout: PageLayout,
    form: FormState,
    named: Vec<MentionView>,
    held: Vec<HeldTextView>,
}

/// Shows the user's held texts and consent requests. A helper cannot open this page, because consent must be given
/// personally.
pub(super) async fn show_my_held_texts(ctx: RequestContext) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let (who, account, w) = (ctx.signed_in_resident_id()?, ctx.account()?, ctx.locale());
    let read = move |tx: &mut Tx<'_>| {
        let mut views = Vec::new();
        for held in clearance::list_held_texts_by_author(tx, account)? {
            let all = clearance::list_by_held_text(tx, held.id)?;
            let lines = all.iter().map(|one| {
                // Show a refused consent as "waiting", so that the author cannot tell a refusal from no answer and
                // cannot blame the person.
                let state = if one.state == ClearanceState::Declined { ClearanceState::Waiting } else { one.state };
                let reason = one.reason.as_deref().filter(|_| state != ClearanceState::Waiting).unwrap_or_default();
                let outcome = super::clearance::format_review_outcome(one, state, &w);
                (one.sentence.clone(), w.join_list(&[&w.enum_label(one.harm), &outcome, reason]))
            });
            let form = held.form.filter(|_| all.iter().all(|one| one.state.allows_publishing()));
            let ready = form.and_then(|form| serde_json::from_str(&form).ok());
            views.push(HeldTextView { id: held.id, text: held.text, lines: lines.collect(), ready });
        }
        Ok::<_, Error>((who.map(|who| list_mentions(tx, who)).transpose()?.unwrap_or_default(), views))
    };
    let (named, held) = ctx.read_transaction(read).await?;
    Page(MyHeldTextsPage { layout: PageLayout::new(&ctx), form: FormState::empty(&ctx.app), named, held }).render_ok()
}

/// Records whether the person named in a withheld sentence consents to its publication.
pub(super) async fn answer_mention_consent_request(ctx: RequestContext, form: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let id = ClearanceId::parse(form.value("id")).ok_or(Error::Malformed)?;
    let (who, yes) = (ctx.signed_in_resident_id()?.ok_or(Error::NotFound)?, form.has_value("say", "yes"));
    idempotent_write(&ctx, None, &form, move |uow| {
        let asked = uow.get(id)?;
        if asked.resident != Some(who) {
            return Err(Error::NotFound);
        }
        // Consenting lifts the person's earlier refusal of the same sentence.
        let before =
            clearance::list_by_sentence(uow.tx, asked.place, asked.harm, &asked.sentence)?.into_iter().map(|row| row.0);
        let before = before
            .filter(|one| yes && one.id != id && one.resident == Some(who) && one.state == ClearanceState::Declined);
        for one in before
            .map(|one| FindingClearance { state: ClearanceState::Waiting, ..one })
            .chain([asked.record_named_person_consent(yes)])
        {
            uow.update(&one, AuditVerb::Answer)?;
        }
        Ok("/mine/texts".to_owned())
    })
    .await
}

/// Lets the author discard a text held back by moderation, which removes it from all work lists.
pub(super) async fn discard_held_text(ctx: RequestContext, form: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let (id, account) = (HeldTextId::parse(form.value("id")).ok_or(Error::Malformed)?, ctx.account()?);
    idempotent_unaudited_write(&ctx, &form, UnauditedWriteReason::Wish, move |tx| {
        let held =
            Some(clearance::get_held_text(tx, id)?).filter(|held| held.author == account).ok_or(Error::NotFound)?;
        clearance::upsert_held_text(tx, &TextAwaitingClearance { form: None, ..held })?;
        Ok("/mine/texts".to_owned())
    })
    .await
}
