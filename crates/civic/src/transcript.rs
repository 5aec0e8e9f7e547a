//! Transcripts of voice notes, typed by staff. A transcript is appended to the speaker's own text after a marker, so
//! that nobody mistakes it for what the speaker wrote.

use crate::id::FileId;
use crate::refusal::TextFieldError;
use crate::refusals;
use crate::text;

/// The marker that starts a transcript, meaning "written down from the recording". It is stored with the text, so it is
/// not translated.
const TRANSCRIPT_PREFIX: &str = "（照录音记）";

refusals! {
    /// Why a transcript is rejected.
    #[derive(Copy)]
    pub enum TranscriptRefusal {
        /// There is no voice note, or it was erased.
        NoVoice => Conflict("refusal-transcript-no-voice"),
    } wraps {
        Text(TextFieldError),
    }
}

/// Appends the transcript `heard` to `said`, replacing an earlier transcript. The result has at most `max` characters.
///
/// # Errors
/// If there is no voice note, or if the transcript is empty or too long (reported for the field `heard`).
pub fn append_transcript(
    said: &str,
    audio: Option<FileId>,
    heard: &str,
    max: usize,
) -> Result<String, TranscriptRefusal> {
    audio.ok_or(TranscriptRefusal::NoVoice)?;
    let own = said.split(TRANSCRIPT_PREFIX).next().unwrap_or_default().trim_end();
    let head = if own.is_empty() { TRANSCRIPT_PREFIX.to_owned() } else { format!("{own}\n{TRANSCRIPT_PREFIX}") };
    let heard = text::parse_multiline_text(heard, max.saturating_sub(head.chars().count()))
        .map_err(TextFieldError::for_field("heard"))?;
    Ok(head + &heard)
}

/// Adds a line to the speaker's own words. It stands before the transcript, which a later one replaces.
pub fn add_own_words(said: &str, line: &str) -> String {
    let (own, heard) = said.split_at(said.find(TRANSCRIPT_PREFIX).unwrap_or(said.len()));
    let parts = [own.trim_end(), line, heard];

    parts.into_iter().filter(|part| !part.is_empty()).collect::<Vec<_>>().join("\n")
}

/// The transcript within a stored text, without the speaker's own words.
pub fn find_transcript(said: &str) -> Option<&str> {
    Some(said.split_once(TRANSCRIPT_PREFIX)?.1)
}

#[cfg(test)]
mod tests {
    use super::*;
    use uuid::Uuid;

    #[test]
    fn a_transcript_never_replaces_the_speakers_own_words() {
        let audio = Some(FileId::from(Uuid::from_u128(8)));
        assert_eq!(append_transcript("", audio, " 沟堵了 ", 20).unwrap(), "（照录音记）沟堵了");
        let first = append_transcript("西巷", audio, "狗堵了", 20).unwrap();
        assert_eq!(append_transcript(&first, audio, "沟堵了", 20).unwrap(), "西巷\n（照录音记）沟堵了");
        assert!(
            append_transcript("西巷", audio, "沟堵了", 12).is_ok()
                && append_transcript("西巷", audio, "沟堵了", 11).is_err()
        );
        assert!(append_transcript("西巷", audio, " ", 20).is_err());
        assert_eq!(append_transcript("西巷", None, "沟堵了", 20), Err(TranscriptRefusal::NoVoice));
    }
}
