//! Recovery codes: a printed sheet of codes that each replace the second factor once.

use app::{OrRefuse, Result};
use askama::Template;
use axum::response::Response;
use civic::people::credential::{self as law, CredentialKind};
use civic::people::sign_in::hmac_length_prefixed_parts;
use civic::record::AuditVerb;
use store::UnitOfWork;
use store::people::credential::{self, CredentialKey};
use web::{Page, PageLayout, RequestContext};

/// Code length, giving 53 bits. Digits only, so that one numeric field accepts both app codes and recovery codes.
pub(super) const CODE_DIGITS: usize = 16;
const CODES_PER_SHEET: usize = 10;

pub(super) fn hash_recovery_code(ctx: &RequestContext, digits: &str) -> [u8; 32] {
    hmac_length_prefixed_parts(
        &ctx.app.code_hashing_secret(ctx.county.id),
        "wugong.recovery-code.1",
        &[digits.as_bytes()],
    )
}

/// Replaces the user's recovery codes and returns the new ones, formatted for printing.
pub(super) fn issue_recovery_codes(uow: &mut UnitOfWork<'_, '_>, ctx: &RequestContext) -> Result<Vec<String>> {
    let account = ctx.account()?;
    let held = credential::list_active(uow.tx, account)?;
    let sheet = law::add_credential(uow.new_id(), account, CredentialKind::Recovery, &held, uow.today).refuse()?;
    for old in held.iter().filter(|one| one.kind == CredentialKind::Recovery) {
        uow.update(&old.end(uow.today, false), AuditVerb::End)?;
    }
    let mut draw = || [(); CODE_DIGITS / 4].map(|()| format!("{:04}", uow.chance.below(10_000)));
    let codes: Vec<_> = (0..CODES_PER_SHEET).map(|_| draw()).collect();
    let keys = codes
        .iter()
        .map(|code| CredentialKey { hash: hash_recovery_code(ctx, &code.concat()), ..CredentialKey::default() });
    credential::insert_with_keys(uow, &sheet, &keys.collect::<Vec<_>>())?;
    Ok(codes.iter().map(|code| code.join(" ")).collect())
}

#[derive(Template)]
#[template(path = "people/sign_in/recovery.html")]
struct RecoveryCodesPage {
    layout: PageLayout,
    login: String,
    codes: Vec<String>,
}

/// Shows the codes. Only their hashes are stored, so they can never be shown again.
pub(super) fn render_recovery_sheet(
    ctx: &RequestContext,
    login: Option<String>,
    codes: Vec<String>,
) -> Result<Response> {
    Page(RecoveryCodesPage {
        layout: super::build_layout_with_return_url(ctx, "/factors"),
        login: login.unwrap_or_default(),
        codes,
    })
    .render_ok()
}
