//! The second QR code of a printed sheet, which carries the county's signed receipt to its witness.

use crate::RequestContext;
use app::record::log::proof::sign_receipt;
use app::{Error, Result};
use civic::people::place::{Place, find_village};
use civic::record::EntityKind;
use uuid::Uuid;

pub struct SignedReceipt {
    pub url: String,
    pub qr: String,
}

/// A fault of a key file must not keep a slip from its owner, so the sheet then comes without a receipt.
pub async fn load_signed_receipt(
    ctx: &RequestContext,
    noun: EntityKind,
    id: Uuid,
    ancestors: &[Place],
) -> Option<SignedReceipt> {
    let village = find_village(ancestors).or(ancestors.first()).map_or("", |place| &place.name);
    let render = |url: String| -> Result<SignedReceipt> {
        let qr = paper::qr::render_svg(&url, &ctx.locale().t("proof-scan"))
            .map_err(|error| Error::Internal(error.to_string()))?;
        Ok(SignedReceipt { url, qr })
    };
    let signed =
        sign_receipt(&ctx.app, &ctx.county, noun, id, village).await.and_then(|url| url.map(render).transpose());
    signed.inspect_err(|error| tracing::error!(?error, "a sheet is printed without its receipt")).ok()?
}
