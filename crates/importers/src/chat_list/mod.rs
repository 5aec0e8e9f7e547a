//! A chat list (接龙) is a numbered sign-up list that neighbours extend in their chat group. This module matches a
//! pasted list against the resident register and previews what would be counted. A person confirms the preview, and
//! the text is never stored. See `docs/formats/chat-lists.md`.

#[cfg(test)]
mod fuzz;
mod lines;
mod names;
mod said;
#[cfg(test)]
mod tests;

pub use civic::people::resident::RegisteredAdult;
pub use lines::{ChatList, ChatListEntry, LIST_ENTRIES_MAX, PASTED_TEXT_CHARS_MAX, parse_chat_list};
pub use names::ResidentNameIndex;
pub use said::{ChatVote, ParsedPledge};

use civic::build::contribution::{Contribution, ContributionContent, ContributionKind, ContributionState, Giver};
use civic::decide::attendance::AttendanceMode;
use civic::decide::meeting::{Meeting, MeetingKind, MeetingState};
use civic::decide::motion::{BallotMode, Motion, MotionState};
use civic::id::{OptionId, ResidentId};
use civic::rules::VoteCountingMode;
use civic::{refusals, str_enum};
use sha2::{Digest, Sha256};
use std::collections::{BTreeMap, BTreeSet};
use uuid::Uuid;

refusals! {
    #[derive(Copy)]
    pub enum ChatListRefusal {
        /// The text has no entry.
        Empty => Invalid("refusal-chat-list-empty").field("list"),
        /// The text has too many characters.
        TooLong { max: i64 } => Invalid("field-too-long").field("list").values(max),
        /// The text has too many entries.
        TooMany { max: i64 } => Invalid("refusal-chat-list-too-many").field("list").values(max),
        /// The meeting, motion, matter or project does not accept a list in its current state.
        Over => Conflict("refusal-chat-list-over"),
        /// The vote is secret, and a list with names would reveal how people voted (limits E5, E6).
        Secret => Conflict("refusal-chat-list-secret"),
        /// The place has no household register (roll) to match names against.
        NoRoll => Conflict("refusal-chat-list-no-roll"),
        /// No entry can be counted.
        Nothing => Invalid("refusal-chat-list-nothing").field("list"),
        /// The pasted text or the resident register has changed since the organiser saw the preview.
        Changed => Conflict("refusal-chat-list-changed").field("list"),
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ChatListPurpose {
    /// Counts the households that plan to attend.
    Coming,
    /// Records attendance at a formal meeting in progress.
    Attending(AttendanceMode),
    /// An advisory poll, on one option or on the whole proposal.
    Sounding(Option<OptionId>),
    /// Collects the votes of online attendees for the vote counters.
    Voting,
    /// Pledges to a project.
    Giving,
}

/// Lists what a chat list can be used for at a meeting. `online` says whether the body's rules allow online attendance.
///
/// # Errors
/// The meeting has not been called yet, or is over.
pub fn list_chat_list_uses_for_meeting(
    meeting: &Meeting,
    online: bool,
) -> Result<Vec<ChatListPurpose>, ChatListRefusal> {
    match (meeting.state, meeting.sort) {
        (MeetingState::Convened, _) | (MeetingState::Open, MeetingKind::Talk(_)) => Ok(vec![ChatListPurpose::Coming]),
        (MeetingState::Open, MeetingKind::Formal { .. }) => Ok([AttendanceMode::There]
            .into_iter()
            .chain(online.then_some(AttendanceMode::Online))
            .map(ChatListPurpose::Attending)
            .collect()),
        _ => Err(ChatListRefusal::Over),
    }
}

/// Lists what a chat list can be used for on a motion. It can only replace a show of hands, and not one weighted by
/// area.
///
/// # Errors
/// The vote is secret, or the motion is not open for voting.
pub fn list_chat_list_uses_for_motion(
    meeting: &Meeting,
    motion: &Motion,
    online: bool,
) -> Result<Vec<ChatListPurpose>, ChatListRefusal> {
    if motion.ballot_mode == BallotMode::Secret {
        return Err(ChatListRefusal::Secret);
    }
    if meeting.state != MeetingState::Open || motion.state != MotionState::Put {
        return Err(ChatListRefusal::Over);
    }
    let votes = online
        && motion.ballot_mode == BallotMode::Hands
        && meeting.sort.counting_mode() != Some(VoteCountingMode::Area);
    // An advisory poll (sounding) is published under the motion's original wording, so it is not allowed on an amended
    // motion.
    let sounding = motion.amended.is_none().then_some(ChatListPurpose::Sounding(None));
    let all: Vec<ChatListPurpose> = sounding.into_iter().chain(votes.then_some(ChatListPurpose::Voting)).collect();
    if all.is_empty() { Err(ChatListRefusal::Over) } else { Ok(all) }
}

/// The data needed to interpret a chat list.
pub struct ChatListContext<'a> {
    pub purpose: ChatListPurpose,
    pub names: ResidentNameIndex<'a>,
    /// Whether entries are counted per household rather than per person.
    pub by_household: bool,
    /// Ids of households or persons. For attendance: those already marked present. For a vote: those who attend online
    /// and are not recused.
    pub units: &'a BTreeSet<Uuid>,
    /// The project's existing contributions. Used only when the list collects pledges.
    pub book: &'a [Contribution],
    /// Whether a name alone means "in favour", and a number alone means yuan.
    pub bare: bool,
    /// The default task name for a pledge of labour that only gives a number of days.
    pub task: String,
}

/// The organiser's clarification of one entry.
#[derive(Clone, Copy, Debug, Default)]
pub struct EntryClarification<'a> {
    /// The resident picked from the suggestions.
    pub picked: Option<ResidentId>,
    /// A name or address, spelled as in the resident register.
    pub name: &'a str,
    /// What the entry means, typed by the organiser in the wording of a chat entry.
    pub said: &'a str,
    pub left_out: bool,
}

/// One statement parsed from an entry.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum EntryStatement {
    /// The person will attend.
    Comes,
    /// The person will not attend. This statement is never stored.
    Stays,
    /// A vote.
    Hand(ChatVote),
    /// A pledge.
    Gives(ParsedPledge),
}

str_enum! {
    /// Whether a statement is counted, and if not, why.
    pub enum StatementCountStatus = "chat-fate" {
        Counts = "counts",
        /// The author has not been identified yet.
        Open = "open",
        /// The organiser excluded the entry, or it says that the person will not attend.
        LeftOut = "left_out",
        /// Duplicate: an earlier entry from the same household or person says the same.
        Again = "again",
        /// Conflict: another entry from the same household or person says something else. Neither entry counts.
        Differs = "differs",
        /// The statement is already recorded.
        Known = "known",
        /// The project already has a different contribution of this kind from the household.
        OtherInBook = "other_in_book",
        /// The household or person does not attend online, or is recused from the motion.
        NoVoice = "no_voice",
    }
}

/// The resident to whom an entry is attributed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct EntryAuthor<'a> {
    pub person: &'a RegisteredAdult,
    /// Whether the entry speaks for the person's whole household.
    pub whole: bool,
    /// Id of the household or person; each unit is counted once.
    pub unit: Uuid,
}

impl EntryAuthor<'_> {
    pub fn contributor(&self) -> Giver {
        self.person.household.filter(|_| self.whole).map_or(Giver::Resident(self.person.resident), Giver::Household)
    }
}

/// One entry with its interpretation.
#[derive(Clone, Debug)]
pub struct PreviewRow<'a> {
    pub line: &'a ChatListEntry,
    /// The author is ambiguous, so the organiser must be asked.
    pub asks_who: bool,
    /// The meaning is ambiguous, so the organiser must be asked.
    pub asks_what: bool,
    /// Candidate residents to suggest.
    pub choices: Vec<&'a RegisteredAdult>,
    pub who: Option<EntryAuthor<'a>>,
    /// The parsed statements, each with its outcome. Empty while the entry's meaning is unclear.
    pub parts: Vec<(EntryStatement, StatementCountStatus)>,
}

/// A preview of what confirming the list would record.
#[derive(Clone, Debug)]
pub struct ChatListPreview<'a> {
    pub rows: Vec<PreviewRow<'a>>,
    /// A digest of how the list was parsed, before the organiser's clarifications. The confirmation must send the same
    /// digest, to prove that nothing changed.
    pub seen: Uuid,
}

/// Returns the key under which a household may have only one pledge: the kind of contribution and, for goods, the item
/// name.
fn make_pledge_key(gift: &ContributionContent) -> (ContributionKind, String) {
    let item = if let ContributionContent::Thing { item, .. } = gift { table::plain(item) } else { String::new() };
    (gift.kind(), item)
}

fn is_same_contribution(one: &ContributionContent, other: &ContributionContent) -> bool {
    match (one, other) {
        (ContributionContent::Labour { days: one, .. }, ContributionContent::Labour { days: other, .. }) => {
            one == other
        }
        (ContributionContent::Thing { quantity: one, .. }, ContributionContent::Thing { quantity: other, .. }) => {
            civic::text::looks_same(one, other)
        }
        _ => one == other,
    }
}

impl EntryStatement {
    /// Whether two statements from the same household or person contradict each other. `one_person` is true if the same
    /// person wrote both.
    fn contradicts(&self, other: &Self, one_person: bool) -> bool {
        match (self, other) {
            (Self::Comes, Self::Stays) => one_person,
            (Self::Hand(one), Self::Hand(other)) => one != other,
            (Self::Gives(one), Self::Gives(other)) => {
                make_pledge_key(&one.value) == make_pledge_key(&other.value)
                    && !is_same_contribution(&one.value, &other.value)
            }
            _ => false,
        }
    }

    fn is_duplicate_of(&self, other: &Self) -> bool {
        match (self, other) {
            (Self::Gives(one), Self::Gives(other)) => make_pledge_key(&one.value) == make_pledge_key(&other.value),
            _ => self == other,
        }
    }
}

impl<'a> ChatListContext<'a> {
    fn household_or_resident_id(&self, person: &RegisteredAdult) -> Uuid {
        person.household.filter(|_| self.by_household).map_or(person.resident.uuid(), |id| id.uuid())
    }

    fn parse_statements(&self, before: &str, after: &str, bare: bool) -> Option<Vec<EntryStatement>> {
        let all = format!("{before} {after}");
        match self.purpose {
            ChatListPurpose::Coming | ChatListPurpose::Attending(_) => {
                Some(vec![if said::parse_attendance(&all)? { EntryStatement::Comes } else { EntryStatement::Stays }])
            }
            ChatListPurpose::Sounding(_) | ChatListPurpose::Voting => {
                Some(vec![EntryStatement::Hand(said::parse_vote(&all, bare)?)])
            }
            ChatListPurpose::Giving => {
                // The pledge stands on one side of the name. A word on the other side may reverse it: 退还 张三 200元.
                let (text, other) =
                    if after.contains(char::is_alphanumeric) { (after, before) } else { (before, after) };
                if !said::is_fully_explained(other) {
                    return None;
                }
                Some(said::parse_pledges(text, bare, &self.task)?.into_iter().map(EntryStatement::Gives).collect())
            }
        }
    }

    /// Builds the preview row of one chat entry, and adds how it was parsed (before any clarification) to the digest
    /// `seen`.
    fn build_preview_row(
        &self,
        line: &'a ChatListEntry,
        answer: EntryClarification<'_>,
        seen: &mut Sha256,
    ) -> PreviewRow<'a> {
        let people = self.names.people;
        let mut found = self.names.match_entry(&line.text, self.by_household);
        // The person's own hamlet is part of the name. If no name was found, the organiser is asked anyway.
        let home = found
            .people
            .first()
            .and_then(|at| people.get(*at))
            .map(|one| one.home.as_str())
            .filter(|home| !home.is_empty());
        let strip = |text: &str| home.map_or_else(|| text.to_owned(), |home| text.replace(home, " "));
        let read = self.parse_statements(&strip(&found.before), &strip(&found.after), self.bare);
        // A short word in which no name was found is a nickname. The organiser says whose.
        let nickname = found.after.trim() == line.text && said::is_only_nickname(&line.text, !found.people.is_empty());
        let read = read.or_else(|| self.parse_statements("", "", self.bare).filter(|_| nickname));
        let is_known =
            |said: &EntryStatement| !matches!(said, EntryStatement::Gives(gift) if !gift.is_usual(&self.task));
        let goes_on =
            line.line_below.as_ref().is_some_and(|below| !self.names.match_entry(below, self.by_household).sure);
        let read = read.filter(|all| !line.under_doubtful_heading && !goes_on && all.iter().all(is_known));
        let (asks_who, asks_what) = (!found.sure || line.loose, read.is_none());
        let first =
            |found: &names::NameMatch| found.people.first().and_then(|at| people.get(*at)).filter(|_| found.sure);
        let mut person = first(&found).filter(|_| !asks_who);
        seen.update(format!("{} {:?} {asks_what};", line.key, person.map(|one| one.resident)));
        if asks_who {
            if !answer.name.trim().is_empty() {
                found = self.names.match_entry(&answer.name.chars().take(80).collect::<String>(), self.by_household);
                person = first(&found);
            }
            let offered = || found.people.iter().filter_map(|at| people.get(*at));
            person = person.or_else(|| offered().find(|one| Some(one.resident) == answer.picked));
        }
        let typed = table::narrow(&answer.said.chars().take(80).collect::<String>()).to_lowercase();
        let said =
            read.or_else(|| self.parse_statements("", &typed, true).filter(|_| !typed.is_empty())).unwrap_or_default();
        let fate = |said: &EntryStatement| match person {
            _ if answer.left_out || *said == EntryStatement::Stays => StatementCountStatus::LeftOut,
            Some(_) => StatementCountStatus::Counts,
            None => StatementCountStatus::Open,
        };
        PreviewRow {
            line,
            asks_who,
            asks_what,
            choices: found.people.iter().filter_map(|at| people.get(*at)).filter(|_| asks_who).collect(),
            who: person.map(|person| EntryAuthor {
                person,
                whole: found.whole,
                unit: self.household_or_resident_id(person),
            }),
            parts: said.into_iter().map(|said| (said.clone(), fate(&said))).collect(),
        }
    }

    /// Groups the project's contributions by contributing household or person.
    fn contributions_by_giver(&self) -> BTreeMap<Uuid, Vec<&'a Contribution>> {
        let units: BTreeMap<Uuid, Uuid> =
            self.names.people.iter().map(|one| (one.resident.uuid(), self.household_or_resident_id(one))).collect();
        let mut booked = BTreeMap::<Uuid, Vec<_>>::new();
        for one in self.book {
            if let Some(giver) = one.giver.resident_or_household_id() {
                booked.entry(units.get(&giver).copied().unwrap_or(giver)).or_default().push(one);
            }
        }
        booked
    }

    /// Returns the reason, if any, why an unambiguous statement is still not counted.
    fn find_exclusion_reason(
        &self,
        unit: Uuid,
        said: &EntryStatement,
        booked: &[&Contribution],
    ) -> Option<StatementCountStatus> {
        match (self.purpose, said) {
            (ChatListPurpose::Attending(_), _) => self.units.contains(&unit).then_some(StatementCountStatus::Known),
            (ChatListPurpose::Voting, _) => (!self.units.contains(&unit)).then_some(StatementCountStatus::NoVoice),
            (_, EntryStatement::Gives(gift)) => {
                let own =
                    || booked.iter().filter(|one| make_pledge_key(&one.contributed) == make_pledge_key(&gift.value));
                // A withdrawn pledge also counts as already recorded, so that pasting an old list cannot restore it.
                if own().any(|one| is_same_contribution(&one.contributed, &gift.value)) {
                    return Some(StatementCountStatus::Known);
                }
                own().any(|one| one.state != ContributionState::Withdrawn).then_some(StatementCountStatus::OtherInBook)
            }
            _ => None,
        }
    }

    /// Interprets every entry. `answers` returns the organiser's clarification for a line's key.
    pub fn build_preview<'f>(
        &self,
        list: &'a ChatList,
        answers: impl Fn(u32) -> EntryClarification<'f>,
    ) -> ChatListPreview<'a> {
        let mut seen = Sha256::new();
        seen.update(format!("{:?} {};", self.purpose, self.bare));
        let mut rows: Vec<PreviewRow<'a>> =
            list.lines.iter().map(|line| self.build_preview_row(line, answers(line.key), &mut seen)).collect();
        let mut by_unit = BTreeMap::<Uuid, Vec<(ResidentId, EntryStatement)>>::new();
        for row in rows.iter().filter(|row| !answers(row.line.key).left_out) {
            if let Some(who) = row.who {
                let said = row.parts.iter().map(|(said, _)| (who.person.resident, said.clone()));
                by_unit.entry(who.unit).or_default().extend(said);
            }
        }
        let (booked, mut counted) = (self.contributions_by_giver(), BTreeMap::<Uuid, Vec<EntryStatement>>::new());
        for row in &mut rows {
            let Some(who) = row.who else { continue };
            let earlier = counted.entry(who.unit).or_default();
            for (said, fate) in row.parts.iter_mut().filter(|(_, fate)| *fate == StatementCountStatus::Counts) {
                let mut others = by_unit.get(&who.unit).into_iter().flatten();
                if let Some(barred) =
                    self.find_exclusion_reason(who.unit, said, booked.get(&who.unit).map_or(&[], Vec::as_slice))
                {
                    *fate = barred;
                } else if others.any(|(resident, other)| said.contradicts(other, *resident == who.person.resident)) {
                    *fate = StatementCountStatus::Differs;
                } else if earlier.iter().any(|other| said.is_duplicate_of(other)) {
                    *fate = StatementCountStatus::Again;
                } else {
                    earlier.push(said.clone());
                }
            }
        }
        ChatListPreview {
            rows,
            seen: Uuid::from_slice(seen.finalize().get(..16).unwrap_or_default()).unwrap_or_default(),
        }
    }
}

impl<'a> ChatListPreview<'a> {
    /// The statements that are counted, in list order.
    pub fn counted_statements(&self) -> impl Iterator<Item = (EntryAuthor<'a>, &EntryStatement)> {
        self.rows.iter().flat_map(|row| {
            let parts = row.parts.iter().filter(|(_, fate)| *fate == StatementCountStatus::Counts);
            parts.filter_map(|(said, _)| Some((row.who?, said)))
        })
    }

    /// Counts the households or people in favour, against and abstaining. "Will attend" statements are included in the
    /// first number.
    pub fn for_against_abstain_counts(&self) -> [i64; 3] {
        self.counted_statements().fold([0; 3], |[yes, no, neither], (_, said)| match said {
            EntryStatement::Hand(ChatVote::No) => [yes, no + 1, neither],
            EntryStatement::Hand(ChatVote::Abstain) => [yes, no, neither + 1],
            _ => [yes + 1, no, neither],
        })
    }

    /// Checks that the preview can be confirmed.
    ///
    /// # Errors
    /// The interpretation has changed since, or no entry is counted.
    pub fn check_can_be_confirmed(&self, is_as_shown: bool) -> Result<(), ChatListRefusal> {
        if !is_as_shown {
            return Err(ChatListRefusal::Changed);
        }
        self.counted_statements().next().map(drop).ok_or(ChatListRefusal::Nothing)
    }
}
