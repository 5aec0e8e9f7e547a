//! A priority vote (participatory budgeting) on which options a sum of money funds. Households or persons tick options
//! online, through a helper or on paper. The money is allocated by the method of equal shares (`count::budget`), and
//! the result is advice to the meeting that decides.
//!
//! The vote is confidential, not secret: until the count, a ballot is linked to its voter so that it can be changed.
//! Then the link is deleted for good. States and limits: `docs/reference/votes.md`.

use crate::decide::poll_paper::PaperBallotCounts;
use crate::evaluate::survey::SamplingFrame;
use crate::id::{Entropy, MatterId, PlaceId, PollId};
use crate::lifecycle::code::PublicNumber;
use crate::lifecycle::matter::Matter;
use crate::money::Fen;
use crate::persons::{ErasurePolicy, HasPersonalData, PersonalDataColumns, PersonalDataKind, RetentionPeriod};
use crate::public::{Public, SearchListing, SearchListingKind, SearchResultHeading};
use crate::record::extension::{LostDays, RestoreExtension};
use crate::record::{AuditFieldWriter, Auditable, DossierTextVisibility, EntityKind};
use crate::refusal::{TextFieldError, ValidationErrors};
use crate::small_counts::{PublishedCountKind, is_large_enough_to_publish};
use crate::steps::Steps;
use crate::time::{Day, Timestamp};
use crate::wait::{PendingTask, PendingTaskAddressee, PendingTaskKind, PendingTaskVisibility, Waits};
use crate::{refusals, str_enum, text};
use uuid::Uuid;

/// Maximum length of a title, in characters.
pub const POLL_TITLE_CHARS_MAX: usize = 40;
/// Maximum length of an option's name, in characters.
pub const OPTION_NAME_CHARS_MAX: usize = 30;
/// Maximum length of an option's note, in characters.
pub const OPTION_NOTE_CHARS_MAX: usize = 40;
/// Maximum length of the name of the deciding meeting, in characters.
pub const DECIDING_MEETING_NAME_CHARS_MAX: usize = 40;
/// Maximum number of options on one ballot. Voters would not read a longer list on a phone.
pub const BALLOT_OPTIONS_MAX: usize = 40;
/// Maximum length of the voting period, in days.
pub const VOTING_DAYS_MAX: i32 = 60;
/// Maximum number of paper ballots typed in at once.
pub const PAPER_BALLOTS_PER_BATCH_MAX: usize = 200;
/// For how many days after voting ends paper ballots can be entered. Then the vote is counted automatically, which
/// unlinks voters from ballots.
pub const AUTO_COUNT_AFTER_DAYS: u16 = 14;
/// The minimum number of ballots for a result to be shown.
pub const BALLOTS_TO_SHOW_RESULT_MIN: i64 = PublishedCountKind::Answers.min_group_size();
/// Maximum number of digits of a tie-break number.
pub const TIE_BREAK_DIGITS_MAX: usize = 40;

str_enum! {
    pub enum PollState = "poll-state" {
        /// Accepts ballots during the voting period.
        Open = "open",
        /// Counted, with a tie that must be broken by lot.
        Tied = "tied",
        /// The result is final.
        Closed = "closed",
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PollOption {
    pub name: String,
    pub cost: Fen,
    /// Further information for voters.
    pub note: Option<String>,
    /// The matter from which the option comes, if any.
    pub matter: Option<MatterId>,
}

/// One parsed line of the form's list of options.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ParsedOptionLine {
    /// A new option.
    New(PollOption),
    /// An existing matter by public number, with cost and note. Its title becomes the option's name.
    Of(PublicNumber, Fen, Option<String>),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PollOutcome {
    /// How many ballots were counted. `None` if they were too few to show.
    pub ballots: Option<i64>,
    /// SHA-256 of the ballots file. `None` if the file is not published.
    pub file: Option<String>,
    /// The numbers of paper ballots handed out, returned and disputed; `None` for votes that predate this field.
    pub paper: Option<PaperBallotCounts>,
    /// The funded options by ballot position (from 1), in order of selection. For a tie, the tied options.
    pub chosen: Vec<usize>,
    /// The publicly drawn number that broke a tie.
    pub lot: Option<String>,
    /// The day of the count.
    pub closed_on: Day,
}

/// The ballots that go into a count.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Turnout {
    /// The number of online ballots.
    pub pages: i64,
    /// The number of paper ballots.
    pub sheets: i64,
    /// SHA-256 of the file of all ballots.
    pub file: String,
    /// The numbers of paper ballots handed out, returned and disputed.
    pub paper: PaperBallotCounts,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Poll {
    pub id: PollId,
    /// The matter that the vote belongs to.
    pub matter: MatterId,
    /// The place whose residents vote.
    pub place: PlaceId,
    /// The question asked.
    pub title: String,
    pub budget: Fen,
    /// Whether households or persons vote.
    pub frame: SamplingFrame,
    /// The number of eligible voters on the day the vote was created.
    pub invited: i64,
    /// The name of the meeting that makes the final decision after this advisory vote.
    pub decided_by: String,
    /// First day to vote.
    pub from: Day,
    /// Last day to vote.
    pub until: Day,
    pub extension: Option<RestoreExtension>,
    /// The options, in ballot order.
    pub options: Vec<PollOption>,
    /// The number of paper ballots counted; set only if the result is public.
    pub sheets: i64,
    pub state: PollState,
    /// The result, once counted.
    pub outcome: Option<PollOutcome>,
    pub created_at: Timestamp,
    pub version: i64,
}

impl HasPersonalData for Poll {
    fn persons() -> Vec<PersonalDataColumns> {
        vec![
            PersonalDataColumns::new(
                PersonalDataKind::Ballot,
                "poll_ballot.voter_id",
                RetentionPeriod::AfterEnd(AUTO_COUNT_AFTER_DAYS.into()),
                "to give each voter one ballot",
            )
            .with_erasure_policy(ErasurePolicy::Stays),
            PersonalDataColumns::for_staff_accounts(
                "poll_teller.account_id",
                "to keep the two tellers apart, until the count",
            ),
        ]
    }
}

/// An anonymous paper ballot.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PaperBallot {
    /// A random id that reveals neither the time nor the order of entry.
    pub id: Uuid,
    /// The ballot positions of the ticked options.
    pub picks: Vec<usize>,
}

/// How a voter has taken part so far.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum VoterParticipation {
    /// The voter has not voted yet.
    None,
    /// The voter cast an online ballot, which can still be changed.
    Page,
    /// The voter received a paper ballot.
    Paper,
}

refusals! {
    pub enum PollRefusal {
        /// An option line is not in the form "name, cost, optional note".
        OptionLine { line: i64 } => Invalid("refusal-poll-option-line").field("options").values(line),
        /// Fewer than two options, or more than `BALLOT_OPTIONS_MAX`.
        Options => Invalid("refusal-poll-options").field("options").values(max = BALLOT_OPTIONS_MAX),
        /// No matter has that number.
        NoSuchMatter { number: String } => Invalid("refusal-poll-no-such-matter").field("options").values(number),
        /// Two options have the same name.
        Twice { name: String } => Invalid("refusal-poll-twice").field("options").values(name),
        /// The budget is not a positive amount.
        Budget => Invalid("refusal-poll-budget").field("budget"),
        /// The last day is before the first one or too far away.
        Days => Invalid("refusal-poll-days").field("until"),
        /// The place has no eligible voters.
        NobodyThere => Invalid("refusal-poll-nobody-there"),
        /// Voting has not started.
        NotYet { from: Day } => Conflict("refusal-poll-not-yet").values(day = from),
        /// Voting has ended.
        Over { until: Day } => Conflict("refusal-poll-over").values(day = until),
        /// The voter is not eligible for this vote.
        NotAsked => Forbidden("refusal-poll-not-asked"),
        /// The voter has received a paper ballot.
        OnPaper => Conflict("refusal-poll-on-paper"),
        /// Nothing was ticked.
        Nothing => Invalid("refusal-poll-nothing").field("pick"),
        /// A line of the typed paper ballots is invalid.
        Line { line: i64 } => Invalid("refusal-poll-line").field("sheets").values(line),
        /// More paper ballots were entered than were handed out.
        TooMany { handed: i64 } => Invalid("refusal-poll-too-many").field("sheets").values(n = handed),
        /// Voting is still running; no interim result is shown.
        Running { until: Day } => Conflict("refusal-poll-running").values(day = until),
        /// More than `PAPER_BALLOTS_PER_BATCH_MAX` paper ballots were entered in one form.
        Batch => Invalid("refusal-poll-batch").values(max = PAPER_BALLOTS_PER_BATCH_MAX),
        /// The second teller (checker) typed in more paper ballots than they counted as returned.
        MoreThanBack => Invalid("refusal-poll-more-than-back"),
        /// More paper ballots were returned than were handed out, or fewer than the checker typed in.
        Back => Invalid("refusal-poll-back").field("came_back"),
        /// The organiser and the checker must be different people.
        SamePerson => Invalid("refusal-poll-same-person"),
        /// The paper ballots typed in by the two tellers do not match.
        Unchecked => Invalid("refusal-poll-unchecked"),
        /// There is no online or paper ballot to withdraw or to object to.
        NoBallot => Invalid("refusal-poll-no-ballot"),
        /// The vote was already counted.
        Counted => Conflict("refusal-poll-counted"),
        /// The tie-break number must consist of digits only.
        Lot => Invalid("refusal-poll-lot").field("lot"),
    } wraps {
        /// A text field is invalid.
        Text(TextFieldError),
    }
}

crate::steps! {
    PollStep for PollOnDay = Poll::on(poll, today: Day) -> PollRefusal;
    Vote(CastBallot) needs TypeSheets: if poll.state != PollState::Open || today > poll.until => Over { until: poll.until };
    // Paper ballots are typed in and checked until the count.
    TypeSheets(KeepPoll) | CheckSheets(CheckPoll):
        if poll.state != PollState::Open => Counted,
        if today < poll.from => NotYet { from: poll.from };
    Count(KeepPoll):
        if poll.state != PollState::Open => Counted,
        if today <= poll.until => Running { until: poll.until };
    BreakTie(KeepPoll): if poll.state != PollState::Tied => Counted;
}

/// The form that creates a priority vote, without its options.
#[derive(Clone, Copy, Debug)]
pub struct PollForm<'a> {
    /// The question asked.
    pub title: &'a str,
    /// The budget in yuan, as typed.
    pub budget: &'a str,
    /// Whether households or persons vote.
    pub frame: SamplingFrame,
    /// The name of the meeting that makes the final decision after this advisory vote.
    pub decided_by: &'a str,
    /// First day to vote.
    pub from: Day,
    /// Last day to vote.
    pub until: Day,
}

/// Parses the options, one per line: a name or a matter's public number, the cost in yuan, and an optional note,
/// separated by commas or tabs.
pub fn parse_option_lines(lines: &str) -> Result<Vec<ParsedOptionLine>, PollRefusal> {
    let read = |line: &str| -> Option<ParsedOptionLine> {
        let line = strip_thousands_commas(line);
        let mut cells = line.splitn(3, [',', '，', '\t', ';', '；']).map(str::trim);
        let (name, cost) = (cells.next()?, Fen::parse_positive_yuan(cells.next()?)?);
        let note = text::parse_optional_line(cells.next().unwrap_or_default(), OPTION_NOTE_CHARS_MAX).ok()?;
        match PublicNumber::parse(name) {
            Ok(number) => Some(ParsedOptionLine::Of(number, cost, note)),
            Err(_) => Some(ParsedOptionLine::New(PollOption {
                name: text::parse_line(name, OPTION_NAME_CHARS_MAX).ok()?,
                cost,
                note,
                matter: None,
            })),
        }
    };
    let typed = (1..).zip(lines.lines()).filter(|(_, line)| !line.trim().is_empty());
    typed.map(|(n, line)| read(line).ok_or(PollRefusal::OptionLine { line: n })).collect()
}

/// Removes thousands separators, so that `1,200,000` is one cell rather than three.
fn strip_thousands_commas(line: &str) -> String {
    let mut pieces = line.split(',');
    let mut last = pieces.next().unwrap_or_default();
    let (mut out, mut joined) = (last.to_owned(), false);
    for piece in pieces {
        let left = last.bytes().rev().take_while(u8::is_ascii_digit).count();
        // A thousands comma is followed by three digits that end the number. In `300瓦` the digits start a new cell
        // instead.
        let ends = |next: char| ".元，；;\t ".contains(next);
        let group =
            piece.bytes().take(3).filter(u8::is_ascii_digit).count() == 3 && piece.chars().nth(3).is_none_or(ends);
        joined = group && if joined { (left, last.len()) == (3, 3) } else { (1..=3).contains(&left) };
        if !joined {
            out.push(',');
        }
        out.push_str(piece);
        last = piece;
    }
    out
}

/// Validates the form and creates a priority vote. `invited` is the number of eligible voters.
pub fn create_poll(
    matter: &Matter,
    form: &PollForm<'_>,
    options: Vec<PollOption>,
    invited: i64,
    (id, now, today): (PollId, Timestamp, Day),
) -> Result<Poll, Vec<PollRefusal>> {
    let mut faults = ValidationErrors::<PollRefusal>::default();
    let title = faults.take_value_or_add_error(
        text::parse_line(form.title, POLL_TITLE_CHARS_MAX).map_err(TextFieldError::for_field("title")),
    );
    let decided_by = faults.take_value_or_add_error(
        text::parse_line(form.decided_by, DECIDING_MEETING_NAME_CHARS_MAX)
            .map_err(TextFieldError::for_field("decided_by")),
    );
    if !(2..=BALLOT_OPTIONS_MAX).contains(&options.len()) {
        faults.add(PollRefusal::Options);
    }
    let same =
        |at: usize, one: &PollOption| options.iter().take(at).any(|before| text::looks_same(&before.name, &one.name));
    if let Some((_, twice)) = options.iter().enumerate().find(|(at, one)| same(*at, one)) {
        faults.add(PollRefusal::Twice { name: twice.name.clone() });
    }
    let budget = Fen::parse_positive_yuan(form.budget);
    if budget.is_none() {
        faults.add(PollRefusal::Budget);
    }
    if form.until < form.from || form.from < today || form.from.days_until(form.until) > VOTING_DAYS_MAX {
        faults.add(PollRefusal::Days);
    }
    if invited < 1 {
        faults.add(PollRefusal::NobodyThere);
    }
    let poll = (|| {
        Some(Poll {
            id,
            matter: matter.id,
            place: matter.place,
            title: title?,
            budget: budget?,
            frame: form.frame,
            invited,
            decided_by: decided_by?,
            from: form.from,
            until: form.until,
            extension: None,
            options,
            sheets: 0,
            state: PollState::Open,
            outcome: None,
            created_at: now,
            version: 1,
        })
    })();
    faults.into_result(poll)
}

impl Poll {
    /// `None` if the restore lost none of its days.
    pub fn extend_after_restore(&self, lost: LostDays) -> Option<Self> {
        let (until, extension) = lost.extend(self.from, self.until, self.extension)?;
        (self.state == PollState::Open).then(|| Self { until, extension: Some(extension), ..self.clone() })
    }

    /// Sorts and deduplicates the picks; `None` if there are none or one is not on the ballot.
    fn normalise_selected_options(&self, mut picks: Vec<usize>) -> Option<Vec<usize>> {
        picks.sort_unstable();
        picks.dedup();
        let known = picks.iter().all(|pick| (1..=self.options.len()).contains(pick));
        (known && !picks.is_empty()).then_some(picks)
    }

    /// Validates a new or replacement online ballot. `picks` are ballot positions from 1, and `asked` says whether the
    /// voter is eligible.
    pub fn validate_online_ballot(
        &self,
        picks: Vec<usize>,
        (asked, part): (bool, VoterParticipation),
        today: Day,
    ) -> Result<Vec<usize>, PollRefusal> {
        self.on(today).check_step(PollStep::Vote)?;
        if !asked {
            return Err(PollRefusal::NotAsked);
        }
        if part == VoterParticipation::Paper {
            return Err(PollRefusal::OnPaper);
        }
        self.normalise_selected_options(picks).ok_or(PollRefusal::Nothing)
    }

    /// Checks that a paper ballot can be handed to a voter. If they voted online, the checks in `poll_paper` apply too.
    pub fn check_can_hand_out_paper_ballot(
        &self,
        (asked, part): (bool, VoterParticipation),
        today: Day,
    ) -> Result<(), PollRefusal> {
        self.on(today).check_step(PollStep::Vote)?;
        match (asked, part) {
            (false, _) => Err(PollRefusal::NotAsked),
            (true, VoterParticipation::Paper) => Err(PollRefusal::OnPaper),
            (true, _) => Ok(()),
        }
    }

    /// Parses paper ballots, one per line: the ticked numbers separated by spaces or commas, or `0` for a blank or
    /// spoiled one.
    pub fn parse_paper_ballots(
        &self,
        lines: &str,
        today: Day,
        chance: &mut dyn Entropy,
    ) -> Result<Vec<PaperBallot>, PollRefusal> {
        self.on(today).check_step(PollStep::TypeSheets)?;
        let mut sheets = Vec::new();
        for (line, typed) in (1..).zip(lines.lines()).filter(|(_, line)| !line.trim().is_empty()) {
            let digits = text::to_half_width(typed);
            let numbers = digits.split([' ', ',', '，', '、', '\t', '\r', '.']).filter(|part| !part.is_empty());
            let picks: Option<Vec<usize>> = numbers.map(|part| part.parse().ok()).collect();
            let picks = picks
                .and_then(|picks| if picks == [0] { Some(Vec::new()) } else { self.normalise_selected_options(picks) })
                .ok_or(PollRefusal::Line { line })?;
            sheets.push(PaperBallot { id: uuid::Builder::from_random_bytes(chance.salt()).into_uuid(), picks });
        }
        if sheets.is_empty() {
            return Err(PollRefusal::Line { line: 1 });
        }
        if sheets.len() > PAPER_BALLOTS_PER_BATCH_MAX {
            return Err(PollRefusal::Batch);
        }
        Ok(sheets)
    }

    /// Records the count. `found` holds ballot positions: the funded options (`Ok`) or the tied ones (`Err`). With too
    /// few ballots, no result is stored.
    pub fn record_count(
        &self,
        turnout: Turnout,
        found: Result<Vec<usize>, Vec<usize>>,
        today: Day,
    ) -> Result<Self, PollRefusal> {
        self.on(today).check_step(PollStep::Count)?;
        let Turnout { pages, sheets, file, paper } = turnout;
        let nothing =
            PollOutcome { ballots: None, file: None, paper: None, chosen: Vec::new(), lot: None, closed_on: today };
        if !is_large_enough_to_publish(PublishedCountKind::Answers, pages + sheets) {
            return Ok(Self { state: PollState::Closed, sheets: 0, outcome: Some(nothing), ..self.clone() });
        }
        let (state, mut chosen) = match found {
            Ok(chosen) => (PollState::Closed, chosen),
            Err(equal) => (PollState::Tied, equal),
        };
        // Do not publish the ballots file if there are only a few online ballots: the two tellers could subtract the
        // paper ballots and see how those few voted.
        let file = (pages == 0 || is_large_enough_to_publish(PublishedCountKind::Answers, pages)).then_some(file);
        if file.is_none() {
            chosen.sort_unstable();
        }
        let outcome = PollOutcome { ballots: Some(pages + sheets), file, paper: Some(paper), chosen, ..nothing };
        Ok(Self { state, sheets, outcome: Some(outcome), ..self.clone() })
    }

    /// Parses the publicly drawn tie-break number. The ballots are fixed before the draw, so that nobody can search for
    /// a convenient number.
    pub fn parse_tie_break_number(&self, typed: &str) -> Result<String, PollRefusal> {
        self.on(self.until).check_step(PollStep::BreakTie)?;
        let digits: String = text::to_half_width(typed).chars().filter(|c| !c.is_whitespace()).collect();
        let good =
            (1..=TIE_BREAK_DIGITS_MAX).contains(&digits.len()) && digits.bytes().all(|byte| byte.is_ascii_digit());
        if good { Ok(digits) } else { Err(PollRefusal::Lot) }
    }

    /// Records the funded options after a tie was broken by lot.
    pub fn record_tie_break(&self, lot: String, mut chosen: Vec<usize>) -> Result<Self, PollRefusal> {
        if !self.are_ballots_published() {
            chosen.sort_unstable();
        }
        self.on(self.until).check_step(PollStep::BreakTie)?;
        let outcome = PollOutcome { chosen, lot: Some(lot), ..self.outcome.clone().ok_or(PollRefusal::Counted)? };
        Ok(Self { state: PollState::Closed, outcome: Some(outcome), ..self.clone() })
    }

    /// The outcome, once the vote is counted with at least `BALLOTS_TO_SHOW_RESULT_MIN` ballots.
    pub fn public_outcome(&self) -> Option<&PollOutcome> {
        self.outcome.as_ref().filter(|outcome| outcome.ballots.is_some())
    }

    /// Whether the ballots file and each option's votes are public.
    pub fn are_ballots_published(&self) -> bool {
        self.public_outcome().is_some_and(|outcome| outcome.file.is_some())
    }
}

/// Encodes ballot positions as text: `1,4`.
pub fn encode_selected_options(picks: &[usize]) -> String {
    picks.iter().map(ToString::to_string).collect::<Vec<_>>().join(",")
}

/// The inverse of `encode_selected_options`.
pub fn decode_selected_options(text: &str) -> Option<Vec<usize>> {
    text.split(',').filter(|part| !part.is_empty()).map(|part| part.parse().ok()).collect()
}

impl Waits for Poll {
    /// Whether paper ballots still await the check by the second vote counter.
    type Known = bool;
    fn waits(&self, unchecked: &bool) -> Vec<PendingTask> {
        let duty =
            |kind| PendingTask::new_staff_task(kind, self.place).with_matter(self.matter).with_title(&self.title);
        let afterwards = self.on(self.until.plus_days(1));
        if !afterwards.allows(PollStep::Count) {
            return duty(PendingTaskKind::PollLot)
                .with_pending_since_day(self.until)
                .into_vec_if(afterwards.allows(PollStep::BreakTie));
        }

        let counted_by = self.until.period_end(AUTO_COUNT_AFTER_DAYS);
        let mut waits = vec![
            PendingTask::new_participation_opportunity(
                PendingTaskKind::PollVote,
                PendingTaskAddressee::Everybody,
                self.place,
                self.until,
            )
            .with_matter(self.matter)
            .with_title(&self.title)
            .with_first_shown_day(self.from),
            duty(PendingTaskKind::PollCount)
                .with_first_shown_day(self.until.plus_days(1))
                .with_due_day(counted_by)
                .with_pending_since_day(self.until),
            PendingTask::new_background_worker_task(self.place, counted_by.plus_days(1)),
        ];
        waits.extend(
            duty(PendingTaskKind::PollCheck)
                .with_visibility(PendingTaskVisibility::Staff)
                .with_pending_since_day(self.from)
                .into_vec_if(*unchecked),
        );
        waits
    }
}

impl Auditable for Poll {
    const NOUN: EntityKind = EntityKind::Poll;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        vec![self.matter]
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_id("place", self.place);
        sheet.write_text_digest("title", &self.title);
        sheet.write_money("budget_fen", self.budget);
        sheet.write_enum("frame", self.frame);
        sheet.write_int("invited", self.invited);
        sheet.write_text_digest("decided_by", &self.decided_by);
        sheet.write_day("from", self.from);
        sheet.write_day("until", self.until);
        if let Some(extension) = self.extension {
            extension.write_facts(sheet);
        }
        let line =
            |one: &PollOption| format!("{}, {}, {}", one.name, one.cost, one.note.as_deref().unwrap_or_default());
        sheet.write_text_digest("options", &self.options.iter().map(line).collect::<Vec<_>>().join("\n"));
        if self.outcome.is_none() || self.public_outcome().is_some() {
            sheet.write_int("sheets", self.sheets);
        }
        sheet.write_enum("state", self.state);
        if let Some(outcome) = &self.outcome {
            if let Some(ballots) = outcome.ballots {
                sheet.write_int("ballots", ballots);
            }
            if let Some(file) = &outcome.file {
                sheet.write_unsalted_str("file", file);
            }
            if let Some(paper) = outcome.paper {
                sheet.write_int("paper_handed", paper.handed);
                sheet.write_optional_int("paper_out", paper.out);
                sheet.write_optional_int("paper_back", paper.back);
                sheet.write_int("paper_differing", paper.differing);
                sheet.write_int("paper_retyped", paper.retyped);
                sheet.write_int("paper_denied", paper.denied);
            }
            sheet.write_unsalted_str("chosen", &encode_selected_options(&outcome.chosen));
            sheet.write_optional_unsalted_str("lot", outcome.lot.as_deref());
            sheet.write_day("closed_on", outcome.closed_on);
        }
    }
    fn shown(&self) -> DossierTextVisibility {
        DossierTextVisibility::Texts(&["title", "decided_by", "options"])
    }
}

impl Public for Poll {
    fn public(&self) -> Option<SearchListing> {
        // Index the options' notes only while voting is open, because the result page shows the options without them.
        let open = self.state == PollState::Open;
        let options =
            self.options.iter().flat_map(|one| std::iter::once(&one.name).chain(one.note.as_ref().filter(|_| open)));
        Some(
            SearchResultHeading::new(SearchListingKind::Poll, self.from)
                .with_title(&self.title)
                .with_place(self.place)
                .into_child_listing(self.matter)
                .with_searchable_texts(options),
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lifecycle::matter::tests::{day, public};
    use crate::states;
    use crate::token::StrEnum;

    struct Counter(u8);
    impl Entropy for Counter {
        fn fill(&mut self, bytes: &mut [u8]) {
            for byte in bytes {
                self.0 = self.0.wrapping_mul(5).wrapping_add(3);
                *byte = self.0;
            }
        }
    }
    const LINES: &str = "路灯，12000，太阳能\n老井清淤, 9000\n\nZX-2026-017\t15000\t60米";

    fn options() -> Vec<PollOption> {
        let one = |typed| match typed {
            ParsedOptionLine::New(option) => option,
            ParsedOptionLine::Of(number, cost, note) => {
                PollOption { name: number.to_string(), cost, note, matter: None }
            }
        };
        parse_option_lines(LINES).unwrap().into_iter().map(one).collect()
    }
    fn form() -> PollForm<'static> {
        PollForm {
            title: "今年6万元，先办哪几件",
            budget: "60,000元",
            frame: SamplingFrame::Household,
            decided_by: "8月20日组会",
            from: day("2026-08-01"),
            until: day("2026-08-10"),
        }
    }
    fn made(form: &PollForm<'_>, options: Vec<PollOption>, invited: i64) -> Result<Poll, Vec<PollRefusal>> {
        let with = (PollId::from(Uuid::from_u128(1)), Timestamp::from_millis(0), day("2026-08-01"));
        create_poll(&public(1), form, options, invited, with)
    }
    fn poll() -> Poll {
        made(&form(), options(), 48).unwrap()
    }
    fn pages(pages: i64) -> Turnout {
        Turnout { pages, file: "ab".into(), ..Turnout::default() }
    }
    fn at(state: PollState) -> Poll {
        let outcome = PollOutcome {
            ballots: Some(40),
            file: Some("ab".into()),
            paper: None,
            chosen: vec![1, 2],
            lot: None,
            closed_on: day("2026-08-11"),
        };
        Poll { state, outcome: (state != PollState::Open).then_some(outcome), ..poll() }
    }

    #[test]
    fn what_can_be_ticked_is_read_as_people_type_it() {
        let read = parse_option_lines(LINES).unwrap();
        assert_eq!(read.len(), 3);
        assert!(
            matches!(&read[0], ParsedOptionLine::New(one) if one.cost == Fen::new(1_200_000) && one.note.is_some())
        );
        assert!(matches!(&read[2], ParsedOptionLine::Of(number, ..) if number.to_string() == "ZX-2026-017"));
        let cost = |line: &str| match parse_option_lines(line).unwrap().remove(0) {
            ParsedOptionLine::New(one) => (one.cost.to_string(), one.note.unwrap_or_default()),
            ParsedOptionLine::Of(..) => panic!("{line}"),
        };
        assert_eq!(cost("路灯,1,200,000,300瓦"), ("1,200,000".into(), "300瓦".into()));
        assert_eq!(cost("路灯,12000,300瓦"), ("12,000".into(), "300瓦".into()));
        for (lines, line) in [("路灯", 1), ("路灯，一两万", 1), ("路灯，0", 1), ("路灯，5\n，5", 2)] {
            assert_eq!(parse_option_lines(lines), Err(PollRefusal::OptionLine { line }), "{lines}");
        }
    }

    #[test]
    fn a_vote_has_something_to_choose_from_money_and_days() {
        assert_eq!(made(&form(), options()[..1].to_vec(), 48).unwrap_err(), [PollRefusal::Options]);
        let twice = vec![options()[0].clone(), options()[0].clone()];
        assert_eq!(made(&form(), twice, 48).unwrap_err(), [PollRefusal::Twice { name: "路灯".into() }]);
        for budget in ["", "0", "五六万"] {
            let poor = PollForm { budget, ..form() };
            assert_eq!(made(&poor, options(), 48).unwrap_err(), [PollRefusal::Budget], "{budget}");
        }
        for until in ["2026-07-31", "2026-10-01"] {
            let days = PollForm { until: day(until), ..form() };
            assert_eq!(made(&days, options(), 48).unwrap_err(), [PollRefusal::Days], "{until}");
        }
        assert_eq!(made(&form(), options(), 0).unwrap_err(), [PollRefusal::NobodyThere]);
    }

    #[test]
    fn a_ballot_can_be_changed_until_the_last_day_and_is_one_however_it_comes() {
        let cast = |picks: &[usize], who, on: &str| poll().validate_online_ballot(picks.to_vec(), who, day(on));
        assert_eq!(cast(&[3, 1, 3], (true, VoterParticipation::None), "2026-08-10"), Ok(vec![1, 3]));
        assert_eq!(cast(&[2], (true, VoterParticipation::Page), "2026-08-10"), Ok(vec![2]));
        assert_eq!(cast(&[2], (true, VoterParticipation::Paper), "2026-08-10"), Err(PollRefusal::OnPaper));
        assert_eq!(cast(&[2], (false, VoterParticipation::None), "2026-08-10"), Err(PollRefusal::NotAsked));
        for picks in [&[][..], &[0], &[1, 4]] {
            assert_eq!(
                cast(picks, (true, VoterParticipation::None), "2026-08-10"),
                Err(PollRefusal::Nothing),
                "{picks:?}"
            );
        }
        let over = PollRefusal::Over { until: day("2026-08-10") };
        assert_eq!(cast(&[2], (true, VoterParticipation::None), "2026-08-11"), Err(over.clone()));
        let hand = |part, on: &str| poll().check_can_hand_out_paper_ballot((true, part), day(on));
        assert_eq!(
            (hand(VoterParticipation::Page, "2026-08-01"), hand(VoterParticipation::None, "2026-08-01")),
            (Ok(()), Ok(()))
        );
        assert_eq!(hand(VoterParticipation::Paper, "2026-08-01"), Err(PollRefusal::OnPaper));
        assert_eq!(hand(VoterParticipation::None, "2026-08-11"), Err(over));
    }

    #[test]
    fn sheets_are_read_as_people_type_them() {
        let typed = |lines: &str| poll().parse_paper_ballots(lines, day("2026-08-12"), &mut Counter(1));
        let sheets = typed("0\n２，１\n\n").unwrap();
        assert_eq!((sheets[0].picks.len(), sheets[1].picks.as_slice()), (0, &[1, 2][..]));
        assert_ne!(sheets[0].id, sheets[1].id);
        assert_eq!(typed(&"1\n".repeat(PAPER_BALLOTS_PER_BATCH_MAX + 1)).unwrap_err(), PollRefusal::Batch);
        for (lines, line) in [("1\n4", 2), ("x", 1), ("", 1)] {
            assert_eq!(typed(lines).unwrap_err(), PollRefusal::Line { line }, "{lines}");
        }
    }

    #[test]
    fn nobody_sees_how_it_stands_before_the_last_day_is_over_and_ten_have_voted() {
        let count = |ballots, on: &str| poll().record_count(pages(ballots), Ok(vec![2, 1]), day(on));
        assert_eq!(count(40, "2026-08-10").unwrap_err(), PollRefusal::Running { until: day("2026-08-10") });
        assert_eq!(count(10, "2026-08-11").unwrap().public_outcome().unwrap().chosen, [2, 1]);
        let few = count(9, "2026-08-11").unwrap();
        assert!(few.public_outcome().is_none());
        assert!(few.outcome.unwrap().chosen.is_empty(), "not even the record tells what nine wanted");
    }

    #[test]
    fn equals_are_told_apart_by_a_number_that_everybody_saw() {
        let tied = poll().record_count(pages(40), Err(vec![1, 3]), day("2026-08-11")).unwrap();
        assert_eq!(tied.state, PollState::Tied);
        assert_eq!(tied.parse_tie_break_number(" ４１７ 2"), Ok("4172".into()));
        for typed in ["", "4-1", "七", &"1".repeat(41)] {
            assert_eq!(tied.parse_tie_break_number(typed), Err(PollRefusal::Lot), "{typed}");
        }
        let drawn = tied.record_tie_break("4172".into(), vec![3, 2]).unwrap();
        assert_eq!((drawn.state, drawn.public_outcome().unwrap().lot.as_deref()), (PollState::Closed, Some("4172")));
        assert_eq!(drawn.parse_tie_break_number("1"), Err(PollRefusal::Counted));
        assert_eq!(decode_selected_options(&encode_selected_options(&[3, 12])), Some(vec![3, 12]));
        assert_eq!(decode_selected_options(""), Some(Vec::new()));
    }

    #[test]
    fn the_diagram_draws_what_a_vote_can_do() {
        let late = day("2026-08-11");
        let steps = states::collect_transitions(
            PollState::ALL,
            &[
                &|from| at(from).record_count(pages(40), Ok(vec![1]), late).map(|poll| poll.state),
                &|from| at(from).record_count(pages(40), Err(vec![1, 2]), late).map(|poll| poll.state),
                &|from| at(from).parse_paper_ballots("1", late, &mut Counter(1)).map(|_| from),
                &|from| at(from).record_tie_break("1".into(), vec![1]).map(|poll| poll.state),
            ],
        );
        let page = include_str!("../../../../docs/reference/votes.md");
        states::assert_matches_diagram(page, "poll", PollState::ALL, &[PollState::Open], steps);
    }
}
