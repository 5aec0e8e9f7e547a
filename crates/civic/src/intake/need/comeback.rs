//! What the raiser can say to a private answer, so that it hides nothing from her or her neighbours.
//! See `docs/reference/needs.md`.

use super::{Need, NeedRefusal, NeedState, ReplyDeadline, TriageDecision};
use crate::id::MatterId;
use crate::intake::complaint::GovernmentLevel;
use crate::intake::referral::HandlingParty;
use crate::refusal::TextFieldError;
use crate::time::Day;
use crate::{str_enum, text, transcript};

pub const COMEBACK_NOTE_CHARS_MAX: usize = 200;
/// The days for the next answer where no rule sets a deadline. Without one, the need could never climb.
const COMEBACK_DEFAULT_DAYS: i32 = 15;
/// From this "not settled" on, the township answers.
const TOWNSHIP_FROM_TIMES: i64 = 2;

str_enum! {
    pub enum ComebackReason = "comeback" {
        NotSettled = "not_settled",
        Neighbours = "neighbours",
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Comeback {
    /// How often the raiser said "not settled".
    pub times: i64,
    /// The last day on which she said something.
    pub on: Day,
    pub concerns_neighbours: bool,
    /// Whether supervision entered her last word.
    pub is_relayed: bool,
}

#[derive(Clone, Copy, Debug)]
pub struct ComebackForm<'a> {
    pub reason: ComebackReason,
    /// Her own words, which join those of the need. May be empty.
    pub note: &'a str,
    pub is_relayed: bool,
}

/// The marker is stored with her words, so it is not translated.
fn format_note_marker(day: Day) -> String {
    format!("（{}月{}日补充）", day.month(), day.day())
}

impl Need {
    /// The start of what the raiser added when she last came back. A stranger may find her slip, so it is as short as her first words there.
    pub fn find_comeback_note_excerpt(&self) -> Option<String> {
        let marker = format_note_marker(self.comeback?.on);
        let words = self.what.as_deref().filter(|_| !self.is_confidential())?;

        words.lines().rev().find_map(|line| line.strip_prefix(&marker)).map(super::views::cut_excerpt)
    }

    /// Whether the need stays between its raiser and the one who answers. Unlike a confidential case, it keeps every guard.
    pub fn is_household_affair(&self) -> bool {
        self.sorted.is_some() && !self.is_public() && !self.is_confidential()
    }

    /// Its answer is counted and contested like a private one, but its words stay with the committee.
    pub fn is_in_mediation(&self) -> bool {
        self.sorting == Some(TriageDecision::Mediation) && !self.is_complaint()
    }

    pub fn is_answered_privately(&self) -> bool {
        self.state == NeedState::Answered && self.is_household_affair()
    }

    /// The raiser's comeback, while it still waits for an answer.
    pub fn open_comeback(&self) -> Option<Comeback> {
        self.comeback.filter(|_| self.is_open() && self.is_household_affair())
    }

    /// Whether only public work or a public refusal can end the need.
    pub fn must_become_public(&self) -> bool {
        self.open_comeback().is_some_and(|said| said.concerns_neighbours)
    }

    /// Whether its raiser came back. Merged into another matter, it would vanish under that one's title.
    pub fn needs_own_answer(&self) -> bool {
        self.open_comeback().is_some()
    }

    pub fn awaits_answer_to_comeback(&self) -> bool {
        self.needs_own_answer() || (self.comeback.is_some() && self.is_in_mediation() && self.is_open())
    }

    /// The lowest level whose answer ends the need.
    pub fn lowest_desk(&self) -> GovernmentLevel {
        let is_repeated = |said: Comeback| said.times >= TOWNSHIP_FROM_TIMES && !said.concerns_neighbours;

        if self.open_comeback().is_some_and(is_repeated) { GovernmentLevel::Township } else { GovernmentLevel::Village }
    }

    /// Refuses an answer that would pass over what the raiser said.
    pub fn check_may_be_answered_by(&self, party: HandlingParty) -> Result<(), NeedRefusal> {
        if party.government_level().unwrap_or(GovernmentLevel::Village) < self.lowest_desk() {
            return Err(NeedRefusal::TownshipsDuty);
        }
        if party == HandlingParty::COMMITTEE && self.must_become_public() {
            return Err(NeedRefusal::MustBePublic);
        }
        Ok(())
    }

    /// What the raiser can say now. An erased need has nothing left that anybody could answer.
    pub fn list_comeback_reasons(&self, is_relayed: bool) -> &'static [ComebackReason] {
        let has_words = self.what.is_some() || self.audio.is_some() || self.photo.is_some();
        let was_answered = self.reply.is_some();
        let is_private = self.is_household_affair() || self.is_in_mediation();

        // "It concerns my neighbours" ends the mediation, and supervision must not open its words by its own entry.
        let stays_in_mediation = is_relayed && self.is_in_mediation();
        match self.state {
            _ if !has_words || !was_answered || !is_private || self.must_become_public() => &[],
            NeedState::Answered if stays_in_mediation => &[ComebackReason::NotSettled],
            NeedState::Answered => &[ComebackReason::NotSettled, ComebackReason::Neighbours],
            _ if stays_in_mediation => &[],
            _ => &[ComebackReason::Neighbours],
        }
    }

    /// `due` is the deadline that the rules give from today. A need that is open already keeps its own.
    pub fn come_back(
        &self,
        form: &ComebackForm<'_>,
        due: Option<ReplyDeadline>,
        today: Day,
    ) -> Result<Self, NeedRefusal> {
        if !self.list_comeback_reasons(form.is_relayed).contains(&form.reason) {
            return Err(NeedRefusal::NoPrivateAnswer);
        }
        let note = text::parse_optional_multiline_text(form.note, COMEBACK_NOTE_CHARS_MAX)
            .map_err(TextFieldError::for_field("note"))?;

        let earlier = self.comeback;
        let comeback = Comeback {
            times: earlier.map_or(0, |said| said.times) + i64::from(form.reason == ComebackReason::NotSettled),
            on: today,
            concerns_neighbours: form.reason == ComebackReason::Neighbours
                || earlier.is_some_and(|said| said.concerns_neighbours),
            is_relayed: form.is_relayed,
        };

        let default = || ReplyDeadline { day: today.plus_days(COMEBACK_DEFAULT_DAYS), rule: "comeback".to_owned() };
        let open =
            if self.is_open() { self.clone() } else { self.reopen(self.matter, due.or_else(|| Some(default()))) };

        let addition = note.map(|note| format_note_marker(today) + &note);
        let said = self.what.as_deref().unwrap_or_default();
        let what = addition.map(|addition| transcript::add_own_words(said, &addition)).or_else(|| self.what.clone());

        let stays_in_mediation = self.is_in_mediation() && form.reason == ComebackReason::NotSettled;
        let sorting = if stays_in_mediation { TriageDecision::Mediation } else { TriageDecision::Household };
        Ok(Self { comeback: Some(comeback), sorting: Some(sorting), what, ..open })
    }

    /// Reopens the need after its raiser's no to a follow-up or a hotline. To a private answer, that is a "not settled".
    pub fn reopen_after_no(&self, living: MatterId, due: Option<ReplyDeadline>, today: Day) -> Self {
        let form = ComebackForm { reason: ComebackReason::NotSettled, note: "", is_relayed: false };
        self.come_back(&form, due.clone(), today).unwrap_or_else(|_| self.reopen(living, due))
    }
}
