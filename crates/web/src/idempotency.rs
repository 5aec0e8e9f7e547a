//! Idempotent form writes: one effect per form, however often it is sent. Every such write passes the `moderation`
//! check for public text.

use super::form_state::FormState;
use super::request_context::RequestContext;
use crate::moderation::gate::FormModerationCheck;
use crate::way_back::{StepDraft, refuse_if_reopened};
use app::state::DUPLICATE_SUBMISSION_WINDOW_MS;
use app::{Error, Result};
use axum::http::{HeaderValue, StatusCode, header};
use axum::response::{IntoResponse, Response};
use civic::hex::decode_hex;
use civic::id::StepId;
use civic::lifecycle::code::PublicNumber;
use civic::people::sign_in::{CodeHashingKey, hmac_length_prefixed_parts};
use civic::people::standing::StaffRole;
use civic::record::Actor;
use civic::record::{AuditVerb, EntityKind};
use sha2::{Digest, Sha256};
use store::cipher::StoredSecretCipher;
use store::{Tx, UnauditedWriteReason, UnitOfWork, WriteOutcome, form_key};
use uuid::Uuid;

/// The digest of a form's content, without its idempotency key and CSRF token.
pub fn form_digest(path: &str, fields: &FormState) -> [u8; 32] {
    let mut hasher = Sha256::new();
    let mut add = |part: &[u8]| {
        hasher.update(u64::try_from(part.len()).unwrap_or(u64::MAX).to_be_bytes());
        hasher.update(part);
    };
    add(path.as_bytes());
    for (name, value) in fields.pairs() {
        // Each sending of the same file gets another token.
        if !["form", "csrf", super::held_file::UPLOAD_FIELD].contains(&name.as_str()) {
            add(name.as_bytes());
            add(value.as_bytes());
        }
    }
    for upload in fields.files() {
        add(upload.name.as_bytes());
        add(&upload.bytes);
    }
    hasher.finalize().into()
}

/// Derives a form's idempotency key from its key field and its path. All forms on a page share one key field, so the
/// path keeps them distinct.
pub fn derive_idempotency_key(path: &str, fields: &FormState) -> Result<Uuid> {
    let key = fields.key().ok_or(Error::Malformed)?;
    let mut hasher = Sha256::new();
    hasher.update(key.as_bytes());
    hasher.update(path.as_bytes());
    Ok(digest_to_uuid(hasher.finalize().into()))
}

/// Returns the first half of a digest as a UUID.
fn digest_to_uuid(digest: [u8; 32]) -> Uuid {
    let mut bytes = [0; 16];
    for (byte, from) in bytes.iter_mut().zip(digest) {
        *byte = from;
    }
    Uuid::from_bytes(bytes)
}

/// Encrypts the redirect target that is stored with a form's idempotency key. It is kept for 90 days and may contain a
/// receipt code, which gives access to what its author wrote.
///
/// The cipher key derives from both the idempotency key, which only the sender has, and the installation's secret. So
/// neither a database copy nor a request log alone reveals the target.
#[derive(Clone)]
pub struct StoredRedirectCipher(CodeHashingKey);

impl StoredRedirectCipher {
    /// Derives the cipher for a form sent to `path`.
    pub fn for_form(secret: &CodeHashingKey, path: &str, fields: &FormState) -> Result<Self> {
        let key = fields.key().ok_or(Error::Malformed)?;
        Ok(Self(CodeHashingKey(hmac_length_prefixed_parts(
            secret,
            "wugong.form-answer.1",
            &[key.as_bytes(), path.as_bytes()],
        ))))
    }

    /// Applies an HMAC to the digest of a form's content, so that only the form's sender can reproduce it. Otherwise a
    /// phone number in the form could be brute-forced from the stored digest.
    fn keyed_digest(&self, digest: [u8; 32]) -> [u8; 32] {
        hmac_length_prefixed_parts(&self.0, "wugong.form-digest.1", &[&digest])
    }

    /// Encrypts the redirect target with an authenticated cipher. The nonce is derived from the target, so a retried
    /// transaction writes the same row and two targets never share a nonce.
    pub fn encrypt(&self, answer: &str) -> String {
        let digest = hmac_length_prefixed_parts(&self.0, "wugong.form-answer-nonce.2", &[answer.as_bytes()]);
        let sealed = digest
            .first_chunk()
            .and_then(|nonce| StoredSecretCipher::FORM_REDIRECT_TARGET.encrypt_with_nonce(&self.0, "", answer, *nonce));
        format!("{ENCRYPTED_PREFIX}{}", sealed.unwrap_or_default())
    }

    /// Decrypts the stored redirect target; `/` if it cannot be read. Also reads rows of earlier releases, which stored
    /// it in plain text or under a stream cipher.
    pub fn decrypt(&self, kept: &str) -> String {
        let answer = match kept.strip_prefix(ENCRYPTED_PREFIX) {
            Some(sealed) => StoredSecretCipher::FORM_REDIRECT_TARGET.decrypt(&self.0, "", sealed),
            None if kept.starts_with('/') => Some(kept.to_owned()),
            None => self.decrypt_legacy_response(kept),
        };
        answer.filter(|answer| answer.starts_with('/')).unwrap_or_else(|| "/".to_owned())
    }

    /// Decrypts a stored redirect target in the format of release `4bc8a7e9`. Such rows expire 90 days after the
    /// upgrade.
    fn decrypt_legacy_response(&self, kept: &str) -> Option<String> {
        let mut bytes = decode_hex(kept)?;
        for (n, chunk) in (0_u64..).zip(bytes.chunks_mut(32)) {
            let block = hmac_length_prefixed_parts(&self.0, "wugong.form-answer-block.1", &[&n.to_be_bytes()]);
            chunk.iter_mut().zip(block).for_each(|(byte, mask)| *byte ^= mask);
        }
        String::from_utf8(bytes).ok()
    }
}

/// Marks a stored response as encrypted with the authenticated cipher. No path and no hex string starts with this
/// prefix.
const ENCRYPTED_PREFIX: &str = "2:";

/// The query parameter that marks a page as the response to a duplicate submission. `View` reads it.
const DUPLICATE_SUBMISSION_PARAM: (&str, &str) = ("again", "1");

/// Whether a URL carries the duplicate-submission mark.
pub(super) fn has_duplicate_submission_param(here: &str) -> bool {
    has_query_param(here, DUPLICATE_SUBMISSION_PARAM)
}

pub(crate) fn has_query_param(here: &str, param: (&str, &str)) -> bool {
    let query = here.split_once('?').map_or("", |(_, query)| query);
    form_urlencoded::parse(query.as_bytes()).any(|(name, value)| (name.as_ref(), value.as_ref()) == param)
}

/// Adds the duplicate-submission mark to a URL.
fn add_duplicate_submission_param(to: &str) -> String {
    add_query_param(to, DUPLICATE_SUBMISSION_PARAM)
}

pub(crate) fn add_query_param(to: &str, (name, value): (&str, &str)) -> String {
    let (page, part) = to.split_once('#').map_or((to, None), |(page, part)| (page, Some(part)));
    let joint = if page.contains('?') { '&' } else { '?' };
    let part = part.map(|part| format!("#{part}")).unwrap_or_default();
    format!("{page}{joint}{name}={value}{part}")
}

/// The key for detecting that a session sends the same text twice. It derives from the session's cookie, which is not
/// in the database, so nobody can trace a text to its sender by trying all accounts.
#[derive(Clone)]
struct DuplicateSubmissionKey {
    mark: Uuid,
    digest: [u8; 32],
    cover: StoredRedirectCipher,
}

impl DuplicateSubmissionKey {
    /// Derives the duplicate-detection key of a form. `None` if nobody is signed in: the browser then restores the page
    /// with the same idempotency key (see `Route`).
    fn for_submission(ctx: &RequestContext, fields: &FormState) -> Option<Self> {
        let (signed, token) = (ctx.signed.as_ref()?, ctx.session_token()?);
        // Include the resident: a helper may enter the same text for several neighbours in turn.
        let who = signed.resident.as_ref().map(|resident| resident.id.to_string()).unwrap_or_default();
        let secret = ctx.app.code_hashing_secret(ctx.county.id);
        // Include the query string, which may be the only difference: two meetings on one day can be announced with
        // the same text.
        let content = form_digest(&ctx.path, fields);
        let own = CodeHashingKey(hmac_length_prefixed_parts(
            &secret,
            "wugong.form-told.1",
            &[token.as_bytes(), who.as_bytes(), ctx.here.as_bytes(), &content],
        ));
        Some(Self {
            mark: digest_to_uuid(hmac_length_prefixed_parts(&own, "wugong.form-told-mark.1", &[])),
            digest: hmac_length_prefixed_parts(&own, "wugong.form-told-digest.1", &[]),
            cover: StoredRedirectCipher(own),
        })
    }
}

/// Runs a form's write once per idempotency key. A repeated form gets the same response. The same key with different
/// content shows what was saved and keeps the new input.
///
/// `role` is the staff role in which the user acts; `None` for a resident. `f` returns the path to redirect to. It may
/// run more than once, so it must generate its ids inside.
pub async fn idempotent_write<F>(
    ctx: &RequestContext,
    role: Option<StaffRole>,
    fields: &FormState,
    f: F,
) -> Result<Response>
where
    F: Fn(&mut UnitOfWork<'_, '_>) -> Result<String> + Send + 'static,
{
    run_idempotent(ctx, ctx.audit_actor(role), fields, None, None, Box::new(f)).await
}

/// Like `idempotent_write`, for the fixed set of writes (`UnauditedWriteReason`) that have no audit entry. `f` returns the
/// path to redirect to.
pub async fn idempotent_unaudited_write<F>(
    ctx: &RequestContext,
    fields: &FormState,
    why: UnauditedWriteReason,
    f: F,
) -> Result<Response>
where
    F: Fn(&mut Tx<'_>) -> Result<String> + Send + 'static,
{
    run_idempotent(ctx, Actor::ANONYMOUS_OR_SYSTEM, fields, None, Some(why), Box::new(move |uow| f(uow.tx))).await
}

/// The write that a form performs; returns the path to redirect to.
type FormWriteCallback = Box<dyn Fn(&mut UnitOfWork<'_, '_>) -> Result<String> + Send>;

/// Checks whether the entity at a URL still exists.
type EntityExistsCallback = Box<dyn Fn(&mut Tx<'_>, &str) -> Result<bool> + Send>;

/// Like `idempotent_write`, but also detects the same text sent with a new idempotency key, as happens when a phone
/// without JavaScript goes back. The same text from the same session within `DUPLICATE_SUBMISSION_WINDOW_MS` redirects to the
/// first result. Use it for forms whose free text creates a new entity, not for forms that may rightly repeat their
/// content, such as several people's paper slips or a count.
///
/// `named` is false if nothing may be traceable to the sending account. `stands` checks that the first result still
/// exists; if it was withdrawn, the text is not a duplicate.
pub async fn write_unless_duplicate_text<S, F>(
    ctx: &RequestContext,
    role: Option<StaffRole>,
    named: bool,
    fields: &FormState,
    stands: S,
    f: F,
) -> Result<Response>
where
    S: Fn(&mut Tx<'_>, &str) -> Result<bool> + Send + 'static,
    F: Fn(&mut UnitOfWork<'_, '_>) -> Result<String> + Send + 'static,
{
    let told = DuplicateSubmissionKey::for_submission(ctx, fields)
        .map(|told| -> (DuplicateSubmissionKey, EntityExistsCallback) { (told, Box::new(stands)) });
    let ctx = if named { ctx } else { &ctx.to_anonymous() };
    run_idempotent(ctx, ctx.audit_actor(role), fields, told, None, Box::new(f)).await
}

async fn run_idempotent(
    ctx: &RequestContext,
    actor: Actor,
    fields: &FormState,
    told: Option<(DuplicateSubmissionKey, EntityExistsCallback)>,
    quiet: Option<UnauditedWriteReason>,
    f: FormWriteCallback,
) -> Result<Response> {
    refuse_if_reopened(fields)?;
    if fields.table_step.is_redrawn {
        return Err(Error::invalid("table-marks-changed", None));
    }

    let key = derive_idempotency_key(&ctx.path, fields)?;
    let cover = StoredRedirectCipher::for_form(&ctx.app.code_hashing_secret(ctx.county.id), &ctx.path, fields)?;
    let digest = cover.keyed_digest(form_digest(&ctx.path, fields));
    let owner = ctx.idempotency_key_owner();
    let (app, now, today) = (ctx.app.clone(), ctx.now, ctx.today);
    let staff = actor.role.map(|_| ctx.clone());
    let gate = FormModerationCheck::for_request(ctx, fields);
    let draft = StepDraft::for_request(ctx, fields);
    let table_choices = fields.table_step.choices_to_save.clone();

    let written = ctx
        .app
        .db()
        .write(ctx.county.id, move |tx| -> Result<WriteOutcome<(String, FormEffect)>> {
            match form_key::get_idempotency_key_status(tx, &owner, key, digest)? {
                form_key::IdempotencyKeyStatus::Same(answer) => {
                    Ok(tx.commit_unaudited(UnauditedWriteReason::Nothing, (cover.decrypt(&answer), FormEffect::Saved)))
                }
                form_key::IdempotencyKeyStatus::Other(answer) => Ok(
                    tx.commit_unaudited(UnauditedWriteReason::Nothing, (cover.decrypt(&answer), FormEffect::KeyReused))
                ),
                form_key::IdempotencyKeyStatus::Fresh => {
                    if let Some((told, stands)) = &told {
                        let since = now.plus_millis(-DUPLICATE_SUBMISSION_WINDOW_MS);
                        let answer = form_key::find_response_to_duplicate_text(tx, told.mark, told.digest, since)?;
                        let first = answer.map(|answer| told.cover.decrypt(&answer));
                        if let Some(first) = first
                            && stands(tx, &first)?
                        {
                            let to = add_duplicate_submission_param(&first);
                            // Store the response under this form's key too, so that it is replayed even after the
                            // duplicate window.
                            form_key::insert_response(tx, &owner, key, digest, &cover.encrypt(&to), now)?;
                            return Ok(tx.commit_unaudited(UnauditedWriteReason::Again, (to, FormEffect::Saved)));
                        }
                    }
                    let mut chance = app.entropy();
                    let mut uow = UnitOfWork::new(tx, actor, now, today, &mut chance);
                    if draft.is_some() {
                        uow.begin_step();
                    }

                    let known_venues =
                        gate.as_ref().map(|gate| gate.list_known_venues(uow.tx)).transpose()?.unwrap_or_default();
                    let to = f(&mut uow)?;
                    if let Some(choices) = &table_choices {
                        choices.save(uow.tx)?;
                    }
                    if let Some(staff) = &staff {
                        crate::parts::notification::notify_roll_changes(&mut uow, staff)?;
                    }
                    if let Some(gate) = &gate {
                        let written = uow.written_audit_entries().to_vec();
                        gate.check_write(uow.tx, &written, &known_venues)?;
                    }
                    uow.derive_stages()?;
                    app::intake::outcome::let_needs_follow_works(&mut uow, &app)?;

                    form_key::insert_response(uow.tx, &owner, key, digest, &cover.encrypt(&to), now)?;
                    if let Some((told, _)) = &told {
                        form_key::upsert_response_to_sent_text(
                            uow.tx,
                            told.mark,
                            told.digest,
                            &told.cover.encrypt(&to),
                            now,
                        )?;
                    }

                    let step = draft.as_ref().map(|draft| draft.keep(&mut uow, &to)).transpose()?.flatten();

                    let has_slip = |noun| {
                        matches!(
                            noun,
                            EntityKind::Need | EntityKind::Inspection | EntityKind::Question | EntityKind::Removal
                        )
                    };
                    let made_slip = uow
                        .written_audit_entries()
                        .iter()
                        .any(|(noun, verb, _)| has_slip(*noun) && *verb == AuditVerb::Create);
                    let unkept = if made_slip { FormEffect::SlipMade } else { FormEffect::Saved };
                    let effect = step.map_or(unkept, FormEffect::StepKept);
                    match quiet {
                        Some(why) => Ok(uow.finish_unaudited(why, (to, effect))),
                        None => Ok(uow.finish((to, effect))?),
                    }
                }
            }
        })
        .await;
    let (to, effect) = match written {
        Err(Error::Stopped(stopped)) => {
            return crate::moderation::stopped::respond_to_blocked_form(*stopped, ctx, fields).await;
        }
        written => written?,
    };
    if effect == FormEffect::KeyReused {
        return Err(Error::Reused { saved: to });
    }

    if let FormEffect::StepKept(step) = effect {
        ctx.kept_step.get_or_init(|| step);
    }

    // Supervision signs several things from one page.
    if let Ok(number) = PublicNumber::parse(fields.value("then_check")) {
        return Ok(redirect_see_other(&format!("/m/{number}/check")));
    }

    let mut response = redirect_see_other(&to);
    if effect == FormEffect::SlipMade {
        crate::slip_address::vouch_for_new_slip(ctx, &to, &mut response);
    }
    Ok(response)
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum FormEffect {
    Saved,
    StepKept(StepId),
    SlipMade,
    KeyReused,
}

/// Finds the stored redirect target of a form that the current user already sent to `path` with this idempotency key,
/// whether it was stored under their account or anonymously.
pub(super) async fn find_stored_redirect(ctx: &RequestContext, path: &str, key: &str) -> Result<Option<String>> {
    let fields = FormState::from_pairs(vec![("form".to_owned(), key.to_owned())]);
    let (form, cover) = (
        derive_idempotency_key(path, &fields)?,
        StoredRedirectCipher::for_form(&ctx.app.code_hashing_secret(ctx.county.id), path, &fields)?,
    );
    let (own, nobody) = (ctx.idempotency_key_owner(), ctx.to_anonymous().idempotency_key_owner());
    let kept = ctx
        .read_transaction(move |tx| {
            Ok(form_key::find_stored_response(tx, &own, form)?.or(form_key::find_stored_response(tx, &nobody, form)?))
        })
        .await?;
    Ok(kept.map(|kept| cover.decrypt(&kept)))
}

/// An address can hold Chinese, such as the words of a search, and a header only ASCII.
pub(crate) fn format_location(to: &str) -> HeaderValue {
    let encoded = percent_encoding::utf8_percent_encode(to, &percent_encoding::AsciiSet::EMPTY).to_string();
    HeaderValue::try_from(encoded).unwrap_or_else(|_| HeaderValue::from_static("/"))
}

/// Builds a 303 redirect to a path of this site.
pub fn redirect_see_other(to: &str) -> Response {
    (StatusCode::SEE_OTHER, [(header::LOCATION, format_location(to))]).into_response()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_redirect_keeps_the_chinese_of_its_address() {
        assert_eq!(format_location("/search?q=路%20灯#top"), "/search?q=%E8%B7%AF%20%E7%81%AF#top");
    }

    #[test]
    fn an_address_says_that_it_was_sent_before_whatever_else_it_says() {
        for (to, marked) in [
            ("/m/ZX-2026-001", "/m/ZX-2026-001?again=1"),
            ("/s/123456789012?sent=1&alike=", "/s/123456789012?sent=1&alike=&again=1"),
            ("/meetings/1/motions#m-2", "/meetings/1/motions?again=1#m-2"),
        ] {
            assert_eq!(add_duplicate_submission_param(to), marked);
            assert!(
                !has_duplicate_submission_param(to)
                    && has_duplicate_submission_param(marked.split('#').next().unwrap()),
                "{marked}"
            );
        }
        assert!(!has_duplicate_submission_param("/m/1?again=0") && !has_duplicate_submission_param("/again=1"));
    }

    #[test]
    fn an_answer_is_read_with_its_form_alone() {
        let secret = CodeHashingKey([7; 32]);
        let form = |n: u128| FormState::from_pairs(vec![("form".to_owned(), Uuid::from_u128(n).to_string())]);
        let cover = StoredRedirectCipher::for_form(&secret, "/need", &form(1)).unwrap();
        for answer in ["/", "/s/123456789012?sent=1&alike=ZX-2026-017,ZX-2026-018", "/m/竹溪-2026-001"] {
            let kept = cover.encrypt(answer);
            assert!(kept.len() == 2 + (12 + answer.len() + 16) * 2 && !kept.contains("1234"), "{kept}");
            let altered = format!("{}{}", &kept[..kept.len() - 1], if kept.ends_with('0') { 1 } else { 0 });
            assert_eq!(cover.decrypt(&altered), "/");
            assert_eq!(cover.decrypt(&kept), answer);
            for other in [
                StoredRedirectCipher::for_form(&secret, "/need", &form(2)).unwrap(),
                StoredRedirectCipher::for_form(&secret, "/needs", &form(1)).unwrap(),
                StoredRedirectCipher::for_form(&CodeHashingKey([8; 32]), "/need", &form(1)).unwrap(),
            ] {
                assert_ne!(other.encrypt(answer), kept);
            }
        }
        let from_key_stream = "8bd648ea8e2aa0e4100ba2011e705b0c52a23ba8fac1a148dff4cfb117b25c662aaf934bf956681b";
        assert_eq!(cover.decrypt(from_key_stream), "/s/123456789012?sent=1&alike=ZX-2026-017");
        assert_eq!(cover.decrypt("/kept/openly"), "/kept/openly");
        assert_eq!(
            (cover.decrypt("xyz"), cover.decrypt("é"), cover.decrypt("00")),
            ("/".into(), "/".into(), "/".into())
        );
    }
}
