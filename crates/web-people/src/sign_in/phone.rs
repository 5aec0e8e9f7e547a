//! Signing in by a code sent to a phone, and registering with it.

use super::{
    FirstSignInStepOutcome, SignInMethod, SignInPage, complete_first_step, parse_session_lifetime,
    record_attempt_within_limits,
};
use app::connections::TextService;
use app::{Error, Result};
use askama::Template;
use axum::response::Response;
use civic::hex::encode_hex;
use civic::id::{AccountId, PlaceId};
use civic::people::account::{AccountRefusal, create_self_registered_account as note};
use civic::people::place::PlaceLevel;
use civic::people::sign_in::{
    PHONE_CODE_VALID_SECONDS, SignInRefusal, generate_phone_code, hmac_length_prefixed_parts,
};
use civic::people::standing::Visibility;
use civic::record::AuditVerb;
use civic::text;
use civic::time::Timestamp;
use store::UnauditedWriteReason;
use store::messages::{self, TextMessage};
use store::people::{account, phone_code, place};
use subtle::ConstantTimeEq;
use web::{FormState, Page, PageLayout, RequestContext, SENT, local_path_or_root};

/// Time allowed for completing the registration form after a valid code.
const PHONE_PROOF_VALID_SECONDS: i64 = 30 * 60;
/// Maximum number of villages offered in the registration form.
const VILLAGE_OPTIONS_MAX: u32 = 1000;

#[derive(Template)]
#[template(path = "people/sign_in/code.html")]
struct EnterSmsCodePage {
    layout: PageLayout,
    form: FormState,
    phone: String,
    shown: String,
    minutes: i64,
    texts: TextService,
    /// A demo sends no SMS, so the page shows the code.
    demo_code: Option<String>,
}

#[derive(Template)]
#[template(path = "people/sign_in/register.html")]
struct RegisterPage {
    layout: PageLayout,
    form: FormState,
    villages: Vec<(String, String)>,
}

enum SendCodeOutcome {
    Code(String),
    Refused(SignInRefusal),
    TooMany,
}

/// Masks a phone number for pages that others may see: `139 **** 1234`.
pub(crate) fn mask_phone(phone: &str) -> String {
    let part = |range: std::ops::Range<usize>| phone.get(range).unwrap_or_default();
    format!("{} **** {}", part(0..3), part(7..11))
}

async fn build_enter_sms_code_page(
    ctx: &RequestContext,
    form: FormState,
    phone: &str,
    demo_code: Option<String>,
) -> Result<EnterSmsCodePage> {
    Ok(EnterSmsCodePage {
        texts: TextService::load(&ctx.app, ctx.county.id).await?,
        layout: PageLayout::new(ctx),
        form,
        phone: phone.to_owned(),
        shown: mask_phone(phone),
        minutes: PHONE_CODE_VALID_SECONDS / 60,
        demo_code: demo_code.filter(|_| ctx.app.setup().demo),
    })
}

/// Sends a code. The response does not reveal whether the number is registered.
pub(super) async fn send_phone_code(ctx: RequestContext, mut fields: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let w = ctx.locale();
    let Some(phone) = text::parse_phone(fields.value("phone")) else {
        fields.add_refusal_error(&AccountRefusal::Phone, "phone", &w, &ctx.today);
        return Page(SignInPage::load(&ctx, fields, SignInMethod::Phone).await?).render_unprocessable();
    };
    let (own, number, secret) = (ctx.clone(), phone.clone(), ctx.app.code_hashing_secret(ctx.county.id));
    let sent = ctx
        .write_transaction(None, UnauditedWriteReason::Code, move |uow| {
            let limits = [(format!("code-to:{number}"), 24 * 60, 10), (format!("code-from:{}", own.client), 60, 60)];
            if !record_attempt_within_limits(uow.tx, &own, &limits)? {
                return Ok(SendCodeOutcome::TooMany);
            }
            let before = phone_code::find_by_phone(uow.tx, &number)?;
            let sent = match generate_phone_code(&number, before.as_ref(), &secret, uow.now, uow.chance) {
                Err(refusal) => SendCodeOutcome::Refused(refusal),
                Ok((code, kept)) => {
                    phone_code::save(uow.tx, &kept)?;
                    let text = app::message::SIGN_IN_CODE.build_message(
                        &own.locale(),
                        &number,
                        [&code, &(PHONE_CODE_VALID_SECONDS / 60).to_string()],
                    );
                    let until = uow.now.plus_seconds(PHONE_CODE_VALID_SECONDS);
                    messages::enqueue(
                        uow.tx,
                        &TextMessage { until: Some(until), at_once: true, ..text },
                        uow.now,
                        uow.chance,
                    )?;
                    SendCodeOutcome::Code(code)
                }
            };
            Ok(sent)
        })
        .await?;
    match sent {
        SendCodeOutcome::TooMany => Err(Error::TooMany),
        SendCodeOutcome::Code(code) => {
            Page(build_enter_sms_code_page(&ctx, fields, &phone, Some(code)).await?).render_ok()
        }
        // Sending was refused, for example after a double submission. The code sent earlier is still valid.
        SendCodeOutcome::Refused(refusal) => {
            fields.add_refusal_error(&refusal, "code", &w, &ctx.today);
            Page(build_enter_sms_code_page(&ctx, fields, &phone, None).await?).render_unprocessable()
        }
    }
}

enum VerifyCodeOutcome {
    In(FirstSignInStepOutcome),
    Unknown,
    Refused(SignInRefusal),
    TooMany,
}

/// Verifies a code. A known phone is signed in, and an unknown one may register.
pub(super) async fn verify_phone_code(ctx: RequestContext, mut fields: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let phone = text::parse_phone(fields.value("phone")).ok_or(Error::Malformed)?;
    let (own, number, secret) = (ctx.clone(), phone.clone(), ctx.app.code_hashing_secret(ctx.county.id));
    let (typed, back, lasting) =
        (fields.value("code").to_owned(), fields.value("back").to_owned(), parse_session_lifetime(&fields));
    let checked = ctx
        .write_transaction(None, UnauditedWriteReason::Session, move |uow| {
            if !record_attempt_within_limits(uow.tx, &own, &[(format!("code-try:{}", own.client), 10, 120)])? {
                return Ok(VerifyCodeOutcome::TooMany);
            }
            let Some(kept) = phone_code::find_by_phone(uow.tx, &number)? else {
                return Ok(VerifyCodeOutcome::Refused(SignInRefusal::CodeGone));
            };
            let (kept, result) = kept.verify(&typed, &secret, uow.now);
            phone_code::save(uow.tx, &kept)?;
            let checked = match (result, account::find_by_phone(uow.tx, &number)?) {
                (Err(refusal), _) => VerifyCodeOutcome::Refused(refusal),
                (Ok(()), None) => VerifyCodeOutcome::Unknown,
                (Ok(()), Some(known)) => {
                    VerifyCodeOutcome::In(complete_first_step(uow.tx, &own, known.id, lasting, &back, uow.chance)?)
                }
            };
            Ok(checked)
        })
        .await?;
    match checked {
        VerifyCodeOutcome::TooMany => Err(Error::TooMany),
        VerifyCodeOutcome::In(signed) => signed.to_response(&ctx, &fields),
        VerifyCodeOutcome::Unknown => {
            let until = ctx.now.plus_seconds(PHONE_PROOF_VALID_SECONDS);
            let form = FormState::default()
                .with_value("phone", &phone)
                .with_value("until", until.millis().to_string())
                .with_value("proof", sign_verified_phone_token(&ctx, &phone, until))
                .with_value("back", fields.value("back"))
                .with_value("shared", fields.value("shared"))
                .with_value(SENT, fields.value(SENT));
            Page(build_register_page(&ctx, form).await?).render_ok()
        }
        VerifyCodeOutcome::Refused(refusal) => {
            fields.add_refusal_error(&refusal, "code", &ctx.locale(), &ctx.today);
            Page(build_enter_sms_code_page(&ctx, fields, &phone, None).await?).render_unprocessable()
        }
    }
}

/// Creates a signed token which proves, until `until`, that a phone number was verified. The registration form carries
/// the token, so nothing is stored about a user who abandons the form.
fn sign_verified_phone_token(ctx: &RequestContext, phone: &str, until: Timestamp) -> String {
    let secret = ctx.app.code_hashing_secret(ctx.county.id);
    let hash =
        hmac_length_prefixed_parts(&secret, "wugong.phone-proof.1", &[phone.as_bytes(), &until.millis().to_be_bytes()]);
    encode_hex(&hash)
}

async fn build_register_page(ctx: &RequestContext, form: FormState) -> Result<RegisterPage> {
    let today = ctx.today;
    let villages = ctx
        .read_transaction(move |tx| {
            let root = place::get_root(tx)?;
            let townships = place::list_children(tx, root.id, today, "", 200)?;
            let villages = place::list_villages(tx, root.id, today, "", VILLAGE_OPTIONS_MAX)?;
            Ok((townships, villages))
        })
        .await?;
    let (townships, villages) = villages;
    let above = |parent: Option<PlaceId>| {
        townships.iter().find(|t| Some(t.id) == parent).map(|t| t.name.clone()).unwrap_or_default()
    };
    let mut options = vec![(String::new(), ctx.locale().t("choose"))];
    options.extend(villages.iter().map(|v| (v.id.to_string(), format!("{}{}", above(v.parent), v.name))));
    // The village of the home page that the person came from.
    let visited = villages
        .iter()
        .find(|village| ctx.cookie("place").is_some_and(|code| code.starts_with(&village.code.to_string())));
    let form = match visited.filter(|_| form.value("village").is_empty() && form.is_valid()) {
        Some(village) => form.with_replaced_value("village", village.id.to_string()),
        None => form,
    };
    Ok(RegisterPage { layout: PageLayout::new(ctx), form, villages: options })
}

/// Registers an account with a verified phone, a name and a village. The village then has to confirm it.
pub(super) async fn register_account(ctx: RequestContext, mut fields: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let w = ctx.locale();
    let phone = text::parse_phone(fields.value("phone")).ok_or(Error::Malformed)?;
    let until = Timestamp::from_millis(fields.value("until").parse().map_err(|_| Error::Malformed)?);
    let proved =
        bool::from(sign_verified_phone_token(&ctx, &phone, until).as_bytes().ct_eq(fields.value("proof").as_bytes()));
    if !proved || ctx.now >= until {
        return Err(Error::refused(&SignInRefusal::CodeGone));
    }
    let village = PlaceId::parse(fields.value("village"));
    let known = match village {
        None => None,
        Some(id) => {
            let found = ctx.read_transaction(move |tx| Ok(tx.get(id)?)).await;
            found.ok().filter(|p| p.kind.level() == PlaceLevel::Village && p.is_valid_on(ctx.today)).map(|p| p.id)
        }
    };
    if known.is_none() {
        fields.add_error("village", w.t("field-choose"));
    }
    let (id, place) =
        (AccountId::generate(ctx.now, &mut ctx.app.entropy()), known.unwrap_or_else(|| uuid::Uuid::nil().into()));
    let noted = note(id, &phone, fields.value("name"), place, ctx.today);
    for refusal in noted.as_ref().err().into_iter().flatten() {
        fields.add_refusal_error(refusal, "name", &w, &ctx.today);
    }
    let (Ok(new), true) = (noted, fields.is_valid()) else {
        return Page(build_register_page(&ctx, fields).await?).render_unprocessable();
    };
    let (own, back, lasting) =
        (ctx.clone(), local_path_or_root(fields.value("back")).to_owned(), parse_session_lifetime(&fields));
    let signed = ctx
        .write_transaction(None, UnauditedWriteReason::Session, move |uow| {
            // The form was sent twice, or the village has entered this phone meanwhile. The phone is verified, so sign
            // in.
            if let Some(known) = account::find_by_phone(uow.tx, &phone)? {
                return Ok(complete_first_step(uow.tx, &own, known.id, lasting, &back, uow.chance)?);
            }
            uow.actor.account = Some(new.id);
            uow.insert(&new, AuditVerb::Create)?;
            Ok(complete_first_step(uow.tx, &own, new.id, lasting, "/mine", uow.chance)?)
        })
        .await?;
    signed.to_response(&ctx, &fields)
}
