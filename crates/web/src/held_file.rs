//! A file that waits between two requests. It is encrypted, and only the browser gets the key, so the server keeps nothing
//! that it can read. No row names it, so it is in no backup and goes with the other orphans.

use crate::{FormState, RequestContext};
use app::blocking::run_blocking;
use app::{Error, Result};
use civic::hex::{decode_hex_exact, encode_hex};
use civic::id::Entropy;
use store::cipher;

const UPLOAD_SECONDS: i64 = 86_400;
/// The form field with the token of an upload.
pub(crate) const UPLOAD_FIELD: &str = "upload_kept";

/// Returns the token that opens the file for `seconds`, and only for the same `purpose`.
pub(crate) async fn hold_file(ctx: &RequestContext, purpose: &str, bytes: Vec<u8>, seconds: i64) -> Result<String> {
    let (key, until, folder) =
        (ctx.app.entropy().token(), ctx.now.plus_seconds(seconds).millis(), ctx.app.setup().files.clone());
    let context = format!("{} {until} {purpose}", ctx.county.id);
    let save =
        move || Ok::<_, Error>(folder.save(&cipher::encrypt_once(&key, &context, bytes).ok_or(Error::TooLarge)?)?);
    Ok(format!("{}x{}x{until}", encode_hex(&run_blocking(save).await?), encode_hex(&key)))
}

pub(crate) async fn open_file(ctx: &RequestContext, purpose: &str, token: &str) -> Option<Vec<u8>> {
    let mut parts = token.split('x');
    let (digest, key) = (decode_hex_exact(parts.next()?)?, decode_hex_exact(parts.next()?)?);
    let until = parts.next()?.parse::<i64>().ok().filter(|until| ctx.now.millis() < *until)?;
    let (context, folder) = (format!("{} {until} {purpose}", ctx.county.id), ctx.app.setup().files.clone());
    run_blocking(move || folder.read(&digest).map(|bytes| cipher::decrypt_once(&key, &context, bytes))).await.ok()?
}

/// Lets the same person send the form again without choosing the file again.
pub async fn hold_upload(ctx: &RequestContext, form: &mut FormState, bytes: &[u8]) -> Result<()> {
    form.remove_field(UPLOAD_FIELD);
    form.push_value(UPLOAD_FIELD, &hold_file(ctx, &ctx.idempotency_key_owner(), bytes.to_vec(), UPLOAD_SECONDS).await?);
    Ok(())
}

pub async fn open_upload(ctx: &RequestContext, form: &FormState) -> Option<Vec<u8>> {
    open_file(ctx, &ctx.idempotency_key_owner(), form.value(UPLOAD_FIELD)).await
}
