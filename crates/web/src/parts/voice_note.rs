//! Voice notes: uploaded with a need, objection, question or fault report, and played to its handlers.

use crate::{FormState, RequestContext, check_upload_limit};
use app::blocking::run_blocking;
use app::{Error, Result};
use axum::http::{HeaderMap, HeaderValue, StatusCode, header};
use axum::response::{IntoResponse, Response};
use civic::hex::{decode_hex_exact, encode_hex};
use civic::id::FileId;
use paper::PaperError;
use paper::file_format::{FormatFamily, detect_format};
use store::UnitOfWork;
use store::files::{self, FileKind, FileRow};

/// Maximum recordings that one IP address or account may upload in ten minutes.
const VOICE_UPLOADS_PER_WINDOW_MAX: i64 = 30;

/// A voice note saved on disk that has no database row yet.
#[derive(Clone, Debug)]
pub struct StoredVoiceNote {
    pub digest: [u8; 32],
    pub media_type: &'static str,
    pub bytes_len: i64,
}

impl StoredVoiceNote {
    pub fn insert_row(&self, uow: &mut UnitOfWork<'_, '_>) -> store::Result<FileId> {
        let file = FileRow {
            id: uow.new_id(),
            digest: self.digest,
            media_type: self.media_type.to_owned(),
            bytes_len: self.bytes_len,
            kind: FileKind::Voice,
            created_at: uow.now,
        };
        files::insert(uow.tx, &file)?;
        Ok(file.id)
    }

    /// The voice note's digest in hexadecimal, with which a redisplayed form refers to the upload.
    pub(super) fn digest_hex(&self) -> String {
        encode_hex(&self.digest)
    }
}

pub(super) enum VoiceUploadOutcome {
    /// No voice note.
    None,
    /// A valid voice note.
    Kept(StoredVoiceNote),
    /// An invalid upload, with the translation key of the reason.
    Refused(&'static str),
}

/// Takes a form's voice note: a new upload, or the one from an earlier submit of the same form. The file is saved
/// before any row refers to it; a periodic job deletes orphans.
pub(super) async fn receive_voice_note_upload(ctx: &RequestContext, fields: &FormState) -> Result<VoiceUploadOutcome> {
    let upload = fields.uploads("say").next().map(|upload| upload.bytes.clone());
    let before = decode_hex_exact(fields.value("kept"));
    if upload.is_none() && before.is_none() {
        return Ok(VoiceUploadOutcome::None);
    }
    if upload.is_some() {
        check_upload_limit(ctx, "voice", VOICE_UPLOADS_PER_WINDOW_MAX).await?;
    }
    sanitise_and_store_voice_note(ctx, upload.map(|bytes| bytes.to_vec()), before).await
}

/// Stores a voice note that came without a form. The inner `Err` is the translation key of the error.
pub async fn store_voice_note_from_bytes(
    ctx: &RequestContext,
    bytes: Vec<u8>,
) -> Result<std::result::Result<StoredVoiceNote, &'static str>> {
    Ok(match sanitise_and_store_voice_note(ctx, Some(bytes), None).await? {
        VoiceUploadOutcome::Kept(kept) => Ok(kept),
        VoiceUploadOutcome::Refused(key) => Err(key),
        VoiceUploadOutcome::None => Err("need-voice-none"),
    })
}

async fn sanitise_and_store_voice_note(
    ctx: &RequestContext,
    upload: Option<Vec<u8>>,
    before: Option<[u8; 32]>,
) -> Result<VoiceUploadOutcome> {
    let folder = ctx.app.setup().files.clone();
    // Sanitising and syncing to disk are slow, so they must not block the request threads.
    run_blocking(move || -> std::io::Result<VoiceUploadOutcome> {
        let cleaned = match (&upload, &before) {
            (Some(bytes), _) => paper::audio::strip_metadata(bytes),
            // The digest comes from the client and may name any stored file, or none, so accept the file only if it
            // parses as audio.
            (None, Some(digest)) => match folder.read(digest) {
                Ok(bytes) => paper::audio::strip_metadata(&bytes),
                Err(_) => return Ok(VoiceUploadOutcome::None),
            },
            (None, None) => return Ok(VoiceUploadOutcome::None),
        };
        let sound = match cleaned {
            Ok(sound) => sound,
            Err(_) if upload.is_none() => return Ok(VoiceUploadOutcome::None),
            Err(PaperError::TooLarge { .. }) => return Ok(VoiceUploadOutcome::Refused("need-voice-too-large")),
            Err(PaperError::NotASound)
                if upload.as_deref().and_then(detect_format).is_some_and(|it| it.family == FormatFamily::Sound) =>
            {
                return Ok(VoiceUploadOutcome::Refused("need-voice-format"));
            }
            Err(PaperError::NotASound) => return Ok(VoiceUploadOutcome::Refused("need-voice-none")),
            Err(_) => return Ok(VoiceUploadOutcome::Refused("need-voice-broken")),
        };
        Ok(VoiceUploadOutcome::Kept(StoredVoiceNote {
            digest: folder.save(&sound.bytes)?,
            media_type: sound.media_type,
            bytes_len: i64::try_from(sound.bytes.len()).unwrap_or(i64::MAX),
        }))
    })
    .await
}

/// Stores a form's voice note. Errors go on the field `say`. The field `kept` carries the note's digest if the form is
/// shown again.
pub async fn store_voice_note_from_form(ctx: &RequestContext, form: &mut FormState) -> Result<Option<StoredVoiceNote>> {
    let taken = receive_voice_note_upload(ctx, form).await?;
    form.remove_field("kept");
    Ok(match taken {
        VoiceUploadOutcome::None => None,
        VoiceUploadOutcome::Kept(kept) => {
            form.push_value("kept", &kept.digest_hex());
            Some(kept)
        }
        VoiceUploadOutcome::Refused(key) => {
            form.add_error("say", ctx.locale().t(key));
            None
        }
    })
}

/// Whether browsers can play this media type. Every type is also offered as a download.
pub fn is_playable_in_browser(media_type: &str) -> bool {
    !matches!(media_type, "audio/amr" | "audio/amr-wb" | "audio/3gpp")
}

/// The file extension by which a phone picks an app for a downloaded note.
pub(super) fn file_extension(media_type: &str) -> &str {
    match media_type.trim_start_matches("audio/") {
        "mp4" => "m4a",
        "mpeg" => "mp3",
        "3gpp" => "3gp",
        "matroska" => "mka",
        "amr-wb" => "awb",
        same => same,
    }
}

/// A complaint's handlers check this first: its recording never goes to a recogniser.
pub fn asks_for_draft(ctx: &RequestContext) -> bool {
    ctx.here.ends_with("?draft=1")
}

/// Serves a voice note, or its draft. The caller must authorise the request.
pub async fn serve_voice_note(ctx: &RequestContext, audio: Option<FileId>, headers: &HeaderMap) -> Result<Response> {
    let audio = audio.ok_or(Error::NotFound)?;
    let file = ctx.read_transaction(move |tx| Ok(files::get(tx, audio)?)).await?;
    let folder = ctx.app.setup().files.clone();
    let bytes = run_blocking(move || folder.read(&file.digest)).await?;
    if asks_for_draft(ctx) {
        return super::speech_draft::serve_draft(ctx, file.media_type, bytes).await;
    }
    Ok(build_audio_response(headers, &file.media_type, bytes))
}

/// Builds the response with range support, which some browsers need to play audio (RFC 9110 §14).
fn build_audio_response(headers: &HeaderMap, media_type: &str, bytes: Vec<u8>) -> Response {
    let how = if is_playable_in_browser(media_type) { "inline" } else { "attachment" };
    let disposition = HeaderValue::try_from(format!("{how}; filename=\"voice.{}\"", file_extension(media_type)));
    let len = bytes.len();
    let part = headers.get(header::RANGE).and_then(|v| v.to_str().ok()).and_then(|v| parse_byte_range(v, len));
    let kind = HeaderValue::try_from(media_type).unwrap_or(HeaderValue::from_static("application/octet-stream"));
    let head = [
        (header::CONTENT_TYPE, kind),
        (header::CONTENT_DISPOSITION, disposition.unwrap_or(HeaderValue::from_static(how))),
        (header::ACCEPT_RANGES, HeaderValue::from_static("bytes")),
        (header::CACHE_CONTROL, HeaderValue::from_static("no-store")),
    ];
    match part.and_then(|(from, until)| Some((from, until, bytes.get(from..=until)?.to_vec()))) {
        None => (head, bytes).into_response(),
        Some((from, until, bytes)) => {
            let said = HeaderValue::try_from(format!("bytes {from}-{until}/{len}"));
            let said = said.unwrap_or(HeaderValue::from_static("bytes */*"));
            (StatusCode::PARTIAL_CONTENT, head, [(header::CONTENT_RANGE, said)], bytes).into_response()
        }
    }
}

/// Parses `bytes=a-b`, `bytes=a-` or `bytes=-n` into the first and last byte of a file of `len` bytes; `None` for
/// anything else.
fn parse_byte_range(asked: &str, len: usize) -> Option<(usize, usize)> {
    let (from, until) = asked.strip_prefix("bytes=")?.split_once('-')?;
    let last = len.checked_sub(1)?;
    let (from, until) = match (from, until) {
        ("", n) => (len.saturating_sub(n.parse().ok()?), last),
        (from, "") => (from.parse().ok()?, last),
        (from, until) => (from.parse().ok()?, until.parse::<usize>().ok()?.min(last)),
    };
    (from <= until && from <= last).then_some((from, until))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_part_is_given_as_it_was_asked_for() {
        assert_eq!(parse_byte_range("bytes=0-1", 10), Some((0, 1)));
        assert_eq!(parse_byte_range("bytes=4-", 10), Some((4, 9)));
        assert_eq!(parse_byte_range("bytes=-3", 10), Some((7, 9)));
        assert_eq!(parse_byte_range("bytes=8-99", 10), Some((8, 9)));
        for none in ["bytes=10-", "bytes=5-4", "bytes=a-b", "lines=1-2", "bytes=0-1,4-5", "bytes=-"] {
            assert_eq!(parse_byte_range(none, 10), None, "{none}");
        }
        assert_eq!(parse_byte_range("bytes=0-", 0), None);
    }
}
