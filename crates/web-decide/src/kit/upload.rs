//! Upload endpoints of the offline meeting app. The upload token allows sending offline events and files, but not
//! reading the meeting. An event is never refused for its content.

use super::build_json_response;
use crate::talk::media::DiscussionPointMedia;

use app::decide::kit::replay::{self, MergeDecisions, ReplayOutcome};
use app::decide::talk::commands::DiscussionPointInput;
use app::{Error, Result};
use axum::extract::{Path, Request};
use axum::http::{HeaderMap, StatusCode, header};
use axum::response::Response;
use civic::decide::kit::jotting::{AttachmentKind, OfflineEventPayload, UnparsedOfflineEvent};
use civic::decide::kit::{
    self as law, FILES_PER_OFFLINE_KIT_MAX, OFFLINE_EVENTS_PER_KIT_MAX, OfflineKit, OfflineKitRefusal,
};
use civic::hex::{decode_hex_exact, encode_hex};
use civic::id::KitId;
use civic::people::sign_in::hash_token;
use civic::people::standing::Visibility;
use serde_json::{Value, json};
use sha2::{Digest, Sha256};
use store::UnauditedWriteReason;
use store::decide::kit;
use subtle::ConstantTimeEq;
use web::RequestContext;

/// Limits on the number of offline events and bytes in one request.
const OFFLINE_EVENTS_PER_REQUEST_MAX: usize = 200;
const OFFLINE_EVENTS_REQUEST_BYTES_MAX: usize = 256 * 1024;
const UPLOADED_FILE_BYTES_MAX: usize = 4 * 1024 * 1024;

/// Loads the kit if `pass` is its upload token; returns `Error::NotFound` otherwise.
pub(super) async fn load_kit_by_token(ctx: &RequestContext, id: &str, pass: &str) -> Result<OfflineKit> {
    let (id, pass): (KitId, [u8; 32]) = KitId::parse(id).zip(decode_hex_exact(pass)).ok_or(Error::NotFound)?;
    let kit = ctx.read_transaction(move |tx| Ok(tx.get(id)?)).await?;
    if bool::from(kit.pass.ct_eq(&hash_token(&pass))) { Ok(kit) } else { Err(Error::NotFound) }
}

async fn authenticate_upload(ctx: &RequestContext, id: &str, headers: &HeaderMap) -> Result<OfflineKit> {
    ctx.authorise(&[], Visibility::Public)?;
    let pass = headers.get(header::AUTHORIZATION).and_then(|value| value.to_str().ok()?.strip_prefix("Kit "));
    Some(load_kit_by_token(ctx, id, pass.unwrap_or_default()).await?)
        .filter(|kit| ctx.today <= kit.until)
        .ok_or(Error::NotFound)
}

/// Stores the offline events from an upload request or a rescue file. `clock` is the phone's current time, if known.
pub(super) async fn store_offline_events(
    ctx: &RequestContext,
    id: KitId,
    sent: &Value,
    most: usize,
    clock: Option<i64>,
) -> Result<OfflineKit> {
    let all = sent.get("jottings").and_then(Value::as_array).filter(|all| all.len() <= most).ok_or(Error::Malformed)?;
    let jottings: Vec<UnparsedOfflineEvent> =
        all.iter().map(UnparsedOfflineEvent::from_json).collect::<Option<_>>().ok_or(Error::Malformed)?;
    let last = sent.get("last").and_then(Value::as_u64).and_then(|last| u32::try_from(last).ok()).unwrap_or_default();
    let write = ctx.write_transaction(None, UnauditedWriteReason::Jottings, move |uow| {
        let before = uow.get(id)?;
        // While events are pending, keep the clock offset that differs most from the offset at download, so that a
        // clock change is not missed.
        let far = |offset: i64| offset.abs_diff(before.offset_taken);
        let offset = clock
            .filter(|_| jottings.iter().any(|one| one.n > before.upto))
            .map(|phone| law::compute_clock_offset(uow.now, phone));
        let offset_sent =
            offset.filter(|offset| !before.has_pending_offline_events() || far(*offset) > far(before.offset_sent));
        let offset_sent = offset_sent.unwrap_or(before.offset_sent);
        let last = before.last.max(last.min(OFFLINE_EVENTS_PER_KIT_MAX));
        if jottings.is_empty() && last == before.last {
            return Ok(before);
        }
        let after =
            kit::insert_offline_events(uow.tx, OfflineKit { offset_sent, last, ..before }, &jottings, uow.today)?;
        // Allow twice the event limit, because a phone may resend an event's serial number with different content.
        if after.arrived > 2 * OFFLINE_EVENTS_PER_KIT_MAX {
            Err(Error::refused(&OfflineKitRefusal::Full))
        } else {
            Ok(after)
        }
    });
    write.await
}

/// Enters a talk once all of it has arrived and the merge page would ask nothing. Returns the kit as it is afterwards.
async fn enter_undisputed_talk(ctx: &RequestContext, own: OfflineKit) -> Result<OfflineKit> {
    if !own.has_pending_offline_events() || own.upto < own.last {
        return Ok(own);
    }
    let (rules, zone, id, meeting) = (ctx.app.rules(ctx.county.id).await?, ctx.zone.clone(), own.id, own.meeting);
    let anonymous = ctx.to_anonymous();
    let entered = anonymous.write_transaction(None, UnauditedWriteReason::Jottings, move |uow| {
        let formal = uow.tx.find(meeting)?.is_some_and(|one| one.sort.deciding_body().is_some());
        // A silent phone holds nothing back, because every phone that shows the talk's page takes a kit. If it sends
        // another answer to the reading back later, a person is asked.
        if formal
            || matches!(
                replay::apply_offline_events(uow, &rules, &zone, meeting, &MergeDecisions::default())?,
                ReplayOutcome::Refused(_)
            )
        {
            return Err(Error::refused(&OfflineKitRefusal::Unsettled));
        }
        Ok(uow.get(id)?)
    });
    match entered.await {
        // What needs a person waits for the merge page.
        Err(Error::Refused(_) | Error::Faults(_)) => Ok(own),
        entered => entered,
    }
}

pub(super) async fn upload_offline_events(
    ctx: RequestContext,
    Path(id): Path<String>,
    request: Request,
) -> Result<Response> {
    let id = authenticate_upload(&ctx, &id, request.headers()).await?.id;
    let bytes = axum::body::to_bytes(request.into_body(), OFFLINE_EVENTS_REQUEST_BYTES_MAX)
        .await
        .map_err(|_| Error::TooLarge)?;
    let sent: Value = serde_json::from_slice(&bytes).map_err(|_| Error::Malformed)?;
    let own =
        store_offline_events(&ctx, id, &sent, OFFLINE_EVENTS_PER_REQUEST_MAX, sent.get("now").and_then(Value::as_i64))
            .await?;
    let own = enter_undisputed_talk(&ctx, own).await?;
    let files = ctx.read_transaction(move |tx| Ok(kit::list_files(tx, id)?)).await?;
    let said = json!({
        "kit": id.to_string(), "upto": own.upto, "now": ctx.now.millis(), "lost": own.lost_after.is_some(),
        "entered": own.over && !own.has_pending_offline_events() && own.upto >= own.last,
        "files": files.iter().map(|one| encode_hex(&one.sha256)).collect::<Vec<_>>(),
    });
    Ok(build_json_response(StatusCode::OK, &said))
}

/// Stores a file that an uploaded offline event refers to. The inner `Err` is the translation key of a permanent
/// refusal.
pub(super) async fn store_file(
    ctx: &RequestContext,
    id: KitId,
    bytes: Vec<u8>,
) -> Result<std::result::Result<(), &'static str>> {
    let sha256: [u8; 32] = Sha256::digest(&bytes).into();
    let (jottings, files) =
        ctx.read_transaction(move |tx| Ok((kit::list_offline_events(tx, id)?, kit::list_files(tx, id)?))).await?;
    if files.iter().any(|one| one.sha256 == sha256) {
        return Ok(Ok(()));
    }
    let announced = jottings.iter().rev().find_map(|one| match one.read {
        Some((_, _, OfflineEventPayload::File { kind, sha256: named, .. })) if named == sha256 => {
            Some((kind, one.entered))
        }
        _ => None,
    });
    let checked = match announced {
        None => Err("kit-file-unknown"),
        Some((_, true)) => Err("kit-file-late"),
        Some(_) if files.len() >= FILES_PER_OFFLINE_KIT_MAX => Err("refusal-kit-full"),
        Some((AttachmentKind::Voice, _)) => DiscussionPointMedia::from_voice_bytes(ctx, bytes).await?,
        Some(_) => DiscussionPointMedia::from_photo_bytes(ctx, bytes).await?,
    };
    let media = match checked {
        Ok(media) => media,
        Err(key) => return Ok(Err(key)),
    };
    let write = ctx.write_transaction(None, UnauditedWriteReason::Jottings, move |uow| {
        if kit::list_files(uow.tx, id)?.iter().all(|one| one.sha256 != sha256) {
            let DiscussionPointInput { voice, photo, .. } =
                media.attach_to_point_input(uow, DiscussionPointInput::default())?;
            kit::insert_file(uow.tx, id, sha256, voice.or(photo).ok_or(Error::Malformed)?, uow.today)?;
        }
        Ok(())
    });
    write.await.map(Ok)
}

pub(super) async fn upload_file(
    ctx: RequestContext,
    Path((id, named)): Path<(String, String)>,
    request: Request,
) -> Result<Response> {
    let own = authenticate_upload(&ctx, &id, request.headers()).await?;
    let id = own.id;
    let bytes =
        axum::body::to_bytes(request.into_body(), UPLOADED_FILE_BYTES_MAX).await.map_err(|_| Error::TooLarge)?;
    // A hash mismatch means that the upload was corrupted in transit. The phone will send it again.
    if encode_hex(&Sha256::digest(&bytes)) != named {
        return Err(Error::Malformed);
    }
    Ok(match store_file(&ctx, id, bytes.to_vec()).await? {
        Ok(()) => {
            enter_undisputed_talk(&ctx, own).await?;
            build_json_response(StatusCode::OK, &json!({ "kit": id.to_string(), "sha256": named }))
        }
        Err(key) => build_json_response(
            StatusCode::UNPROCESSABLE_ENTITY,
            &json!({ "kit": id.to_string(), "error": ctx.locale().t(key) }),
        ),
    })
}
