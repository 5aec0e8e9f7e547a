//! Removals: a person asks for published words to come down, and the office above their author decides.

use super::bare::{ENDS, letters, replaced, sentences, spans};
use crate::decide::code::SlipCode;
use crate::hex::hex;
use crate::id::{MatterId, PlaceId, RemovalId};
use crate::people::standing::Post;
use crate::persons::{Holding, Mention, Persons, Until};
use crate::record::{Noun, Recorded, Sheet, text_digest};
use crate::refusal::TextFault;
use crate::refusals;
use crate::time::Day;
use crate::wait::{Audience, Wait, Waits, Whom, WorkKind};
use crate::{text, tokens};
use uuid::Uuid;

/// The days within which the office answers. After them the county sees the request too. This is the program's promise, not a law's.
pub const ANSWER_DAYS: i32 = 5;
/// The longest text of a request or its answer, in characters.
pub const TEXT_MAX: usize = 300;
/// What stands in the place of a removed sentence.
pub const REMOVED: &str = "（此句已撤下）";
/// A sentence of so many letters is also removed where a longer sentence quotes it.
const QUOTED_MIN: usize = 8;

tokens! {
    /// How far a request is.
    pub enum RemovalState = "removal-state" {
        /// The office has not answered.
        Waiting = "waiting",
        /// Sentences were removed.
        Granted = "granted",
        /// The text stays, and the answer says why.
        Refused = "refused",
    }
}

/// A request to take words down. It does not say who asked.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Removal {
    pub id: RemovalId,
    pub code: SlipCode,
    /// The village, township or county among whose texts the words stand.
    pub place: PlaceId,
    /// The township or county that decides.
    pub office: PlaceId,
    /// The name or words complained of; empty once answered.
    pub words: String,
    /// Where they stand and why they harm; empty once answered.
    pub note: String,
    /// The last day for the answer.
    pub due: Day,
    pub state: RemovalState,
    /// The office's answer, for the holder of the slip.
    pub answer: Option<String>,
    pub version: i64,
}

impl Persons for Removal {
    fn persons() -> Vec<Mention> {
        vec![
            Mention::new(
                Holding::Slip,
                "removal.words",
                Until::Request,
                "to find a published name; the words go with the answer",
            )
            .described(),
            Mention::office(
                "removal_recusal.account_id",
                "to hide a request from an officer who had a hand in the text",
            ),
        ]
    }
}

refusals! {
    /// Why a request is not answered so.
    #[derive(Copy)]
    pub enum RemovalRefusal {
        /// It was granted, but no published sentence was chosen.
        Nothing => Invalid("refusal-removal-nothing"),
        /// It is answered already.
        Answered => Conflict("refusal-removal-answered"),
    } wraps {
        /// The answer is not taken.
        Text(TextFault) where _ => field(None),
    }
}

impl Removal {
    /// The office answers. The words of the request have served their purpose and go.
    pub fn answered(&self, granted: bool, answer: &str) -> Result<Self, RemovalRefusal> {
        if self.state != RemovalState::Waiting {
            return Err(RemovalRefusal::Answered);
        }
        let answer = text::block(answer, TEXT_MAX).map_err(TextFault::at("answer")).map_err(RemovalRefusal::Text)?;
        let state = if granted { RemovalState::Granted } else { RemovalState::Refused };
        Ok(Self { state, answer: Some(answer), words: String::new(), note: String::new(), ..self.clone() })
    }
}

/// The words of a request as they are looked for: the letters of each sentence. A single letter would find everything.
pub fn sought(words: &str) -> Vec<String> {
    sentences(words).map(letters).filter(|one| one.chars().count() > 1).collect()
}

/// Whether a text holds any of the [`sought`] words.
pub fn holds(text: &str, sought: &[String]) -> bool {
    let text = letters(text);
    sought.iter().any(|words| text.contains(words))
}

/// Names a sentence without its words, in the office's form and in the log that a restore replays.
pub fn mark(removal: RemovalId, sentence: &str) -> String {
    hex(&text_digest(removal.uuid().as_bytes(), &letters(sentence))).chars().take(16).collect()
}

/// The text without the sentences whose letters stand in `gone`; `None` when it holds none of them. Lines stay lines.
pub fn without(text: &str, gone: &[String]) -> Option<String> {
    let part = |span: std::ops::Range<usize>| {
        let sentence = text.get(span.clone())?.trim_end_matches(ENDS);
        let own = letters(sentence);
        let goes = gone.iter().any(|one| *one == own || (one.chars().count() >= QUOTED_MIN && own.contains(one)));
        (goes && sentence != REMOVED).then(|| (span.start..span.start + sentence.len(), REMOVED.to_owned()))
    };
    let parts: Vec<_> = spans(text).into_iter().filter_map(part).collect();
    (!parts.is_empty()).then(|| replaced(text, parts))
}

impl Waits for Removal {
    /// Whether its office is the county.
    type Known = bool;
    fn waits(&self, by_county: &bool) -> Vec<Wait> {
        let post = if *by_county { Post::County } else { Post::Township };
        Wait::duty(WorkKind::RemovalDecide, self.place)
            .to(Whom::Post(post))
            .seen_by(Audience::Addressee)
            .by(self.due)
            .when(self.state == RemovalState::Waiting)
    }
}

impl Recorded for Removal {
    const NOUN: Noun = Noun::Removal;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        Vec::new()
    }
    fn facts(&self, sheet: &mut Sheet<'_>) {
        // Places are salted: a reader of the record must not learn whose text somebody complained of.
        sheet.text("about", &format!("{} {}", self.place, self.office));
        sheet.text("words", &self.words);
        sheet.text("note", &self.note);
        sheet.day("due", self.due);
        sheet.token("state", self.state);
        sheet.text_or_none("answer", self.answer.as_deref());
    }
}
