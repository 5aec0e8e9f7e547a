//! Announcements from a county, township or village to the places below, in wording that can be read aloud. There are
//! no read receipts, and readers are not counted (limit AF1).

use crate::id::{AnnouncementCorrectionId, AnnouncementId, MatterId, OrganisationId, PlaceId};
use crate::people::organisation::Organisation;
use crate::people::place::PlaceLevel;
use crate::people::standing::{StaffRole, role_representing_place_level};
use crate::programme::attachment::Attachments;
use crate::programme::evidence::join_ids_with_commas;
use crate::public::{Public, SearchListing, SearchListingKind, SearchResultHeading};
use crate::record::public_parts::PublicPartKind;
use crate::record::{AuditFieldWriter, Auditable, EntityKind};
use crate::refusal::{TextFieldError, ValidationErrors};
use crate::refusals;
use crate::str_enum;
use crate::text;
use crate::time::{Day, Timestamp};
use crate::wait::{PendingTask, PendingTaskAddressee, PendingTaskKind, Waits, never_waits};
use uuid::Uuid;

pub const TITLE_CHARS_MAX: usize = 40;
/// Maximum length of the plain-language text, in characters: one sheet of paper in type that is legible from two paces.
pub const PLAIN_TEXT_CHARS_MAX: usize = 600;
/// Maximum sentence length in a plain text, since listeners lose track of longer ones. A run of Latin letters or digits
/// counts as one character.
pub const SENTENCE_CHARS_MAX: usize = 45;
pub const ORIGINAL_TEXT_CHARS_MAX: usize = 4_000;
/// Maximum length of the source document's number or title, in characters.
pub const DOCUMENT_REF_CHARS_MAX: usize = 80;
/// The longest reason for a correction or for an early end, in characters.
pub const REASON_CHARS_MAX: usize = 200;
/// Maximum duration of an announcement. Anything longer is a rule, not an announcement.
pub const DURATION_DAYS_MAX: i32 = 366;
/// It leaves room for a new period within [`DURATION_DAYS_MAX`].
const DISCLOSURE_CORRECTION_DAYS: i32 = 300;

str_enum! {
    /// The state of an announcement. There is no "expired" state, because expiry is computed from the date.
    pub enum AnnouncementState = "announcement-state" {
        /// Valid until its last day.
        Standing = "standing",
        /// Ended early, with a reason. The page stays visible.
        Ended = "ended",
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Announcement {
    pub id: AnnouncementId,
    /// The issuing place. The announcement is shown there and in all places below it.
    pub place: PlaceId,
    pub title: String,
    /// The text in plain words and short sentences, for the notice board and the loudspeaker.
    pub plain: String,
    /// The official wording that the plain-language text is based on, if there is one.
    pub original: Option<String>,
    /// Number or title of the source document.
    pub document: Option<String>,
    pub published: Day,
    /// The last day of validity.
    pub until: Day,
    /// The date of the announced event, or of its start. Lies between `published` and `until`.
    pub happens: Option<Day>,
    pub state: AnnouncementState,
    /// The day of an early end.
    pub ended: Option<Day>,
    /// The reason for an early end.
    pub reason: Option<String>,
    /// Number of corrections.
    pub corrections: u32,
    pub created_at: Timestamp,
    /// The association or council that speaks, if not the place's office.
    pub organisation: Option<OrganisationId>,
    pub attachments: Attachments,
    pub version: i64,
}

/// A correction of an announcement. The previous text stays visible.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AnnouncementCorrection {
    pub id: AnnouncementCorrectionId,
    pub announcement: AnnouncementId,
    /// The 1-based sequence number.
    pub turn: u32,
    /// The plain-language text before the correction.
    pub before: String,
    /// The plain-language text after the correction.
    pub after: String,
    /// The last day of validity before the correction.
    pub until_before: Day,
    /// The last day of validity after the correction.
    pub until_after: Day,
    /// The event date ([`Announcement::happens`]) before and after the correction.
    pub happens: (Option<Day>, Option<Day>),
    pub reason: String,
    /// The day of the correction.
    pub corrected: Day,
    pub recorded_at: Timestamp,
    /// [`Announcement::original`] before and after the correction. Both are `None` if it stayed.
    pub original_before: Option<String>,
    pub original_after: Option<String>,
}

refusals! {
    pub enum AnnouncementRefusal {
        NoFileWaits => Conflict("attachment-none-waits"),
        OwnFile => Invalid("attachment-own"),
        /// A sentence of the plain text is too long to be understood when it is heard.
        LongSentence { begins: String } => Invalid("refusal-announcement-long-sentence").field("plain").values(begins, max = SENTENCE_CHARS_MAX),
        /// Only the role that represents a place may announce in its name, and hamlets issue no announcements.
        NotInItsName => Invalid("refusal-announcement-not-in-its-name").field("at"),
        /// The last day is in the past.
        EndsBefore { from: Day } => Invalid("refusal-announcement-ends-before").field("until").values(from),
        /// The last day of validity is too far in the future.
        TooLong { until: Day } => Invalid("refusal-announcement-too-long").field("until").values(until),
        /// The event date is outside the period in which the announcement is shown.
        HappensOutside { from: Day, until: Day } => Invalid("refusal-announcement-happens-outside").field("happens").values(from, until),
        /// A correction that changes nothing.
        Same => Invalid("refusal-announcement-same").field("plain"),
        /// The announcement has expired.
        Over { until: Day } => Conflict("refusal-announcement-over").values(until),
        /// The announcement was ended early.
        Ended { on: Day } => Conflict("refusal-announcement-ended").values(day = on),
    } wraps {
        Text(TextFieldError),
    }
}

crate::steps! {
    AnnouncementStep for AnnouncementOnDay = Announcement::on(announcement, today: Day) -> AnnouncementRefusal;
    Correct(Announce) | End(Announce):
        if announcement.state == AnnouncementState::Ended => Ended { on: announcement.ended.unwrap_or(today) },
        if announcement.until < today => Over { until: announcement.until };
    // A wrong figure in a disclosure may be found after its last day, and is then posted again.
    CorrectDisclosure(Announce):
        if announcement.state == AnnouncementState::Ended => Ended { on: announcement.ended.unwrap_or(today) },
        if announcement.until.max(announcement.published.plus_days(DISCLOSURE_CORRECTION_DAYS)) < today => Over { until: announcement.until };
}

impl AnnouncementStep {
    pub const fn correcting(is_disclosure: bool) -> Self {
        if is_disclosure { Self::CorrectDisclosure } else { Self::Correct }
    }
}

#[derive(Clone, Debug)]
pub struct NewAnnouncementInput {
    /// The issuing place.
    pub place: PlaceId,
    pub level: PlaceLevel,
    /// The author's staff role.
    pub role: Option<StaffRole>,
    pub title: String,
    pub plain: String,
    /// The original text; empty when there is none.
    pub original: String,
    /// The source document's number or title, or empty if there is none.
    pub document: String,
    pub until: Day,
    pub happens: Option<Day>,
}

pub fn create_announcement(
    id: AnnouncementId,
    said: &NewAnnouncementInput,
    today: Day,
    now: Timestamp,
) -> Result<Announcement, Vec<AnnouncementRefusal>> {
    let mut faults = ValidationErrors::<AnnouncementRefusal>::default();
    if !said
        .role
        .is_some_and(|role| role == StaffRole::Organisation || Some(role) == role_representing_place_level(said.level))
    {
        faults.add(AnnouncementRefusal::NotInItsName);
    }
    let title = faults.take_value_or_add_error(
        text::parse_line(&said.title, TITLE_CHARS_MAX).map_err(TextFieldError::for_field("title")),
    );
    let plain = faults.take_value_or_add_error(validate_plain_language_text(&said.plain));
    let original = faults.take_value_or_add_error(
        text::parse_optional_multiline_text(&said.original, ORIGINAL_TEXT_CHARS_MAX)
            .map_err(TextFieldError::for_field("original")),
    );
    let document = faults.take_value_or_add_error(
        text::parse_optional_line(&said.document, DOCUMENT_REF_CHARS_MAX)
            .map_err(TextFieldError::for_field("document")),
    );
    let until = faults.take_value_or_add_error(check_expiry_day(said.until, today, today));
    let happens = faults.take_value_or_add_error(check_event_day(said.happens, today, said.until));
    let announcement = (|| {
        Some(Announcement {
            id,
            place: said.place,
            title: title?,
            plain: plain?,
            original: original?,
            document: document?,
            published: today,
            until: until?,
            happens: happens?,
            state: AnnouncementState::Standing,
            ended: None,
            reason: None,
            corrections: 0,
            created_at: now,
            version: 1,
            organisation: None,
            attachments: Attachments::default(),
        })
    })();
    faults.into_result(announcement)
}

/// Checks that a plain text fits one sheet and that each sentence is short enough to be read aloud.
fn validate_plain_language_text(typed: &str) -> Result<String, AnnouncementRefusal> {
    let plain = text::parse_multiline_text(typed, PLAIN_TEXT_CHARS_MAX).map_err(TextFieldError::for_field("plain"))?;
    match split_sentences(&plain)
        .into_iter()
        .find(|sentence| sentence_length_when_spoken(sentence) > SENTENCE_CHARS_MAX)
    {
        Some(long) => Err(AnnouncementRefusal::LongSentence { begins: long.chars().take(12).collect() }),
        None => Ok(plain),
    }
}

fn check_expiry_day(until: Day, published: Day, today: Day) -> Result<Day, AnnouncementRefusal> {
    let latest = published.plus_days(DURATION_DAYS_MAX);
    if until < today {
        return Err(AnnouncementRefusal::EndsBefore { from: today });
    }
    if until > latest {
        return Err(AnnouncementRefusal::TooLong { until: latest });
    }
    Ok(until)
}

fn check_event_day(happens: Option<Day>, from: Day, until: Day) -> Result<Option<Day>, AnnouncementRefusal> {
    match happens {
        Some(day) if day < from || until < day => Err(AnnouncementRefusal::HappensOutside { from, until }),
        _ => Ok(happens),
    }
}

/// Splits a text into sentences, for reading aloud.
pub fn split_sentences(plain: &str) -> Vec<&str> {
    let ends = |c: char| matches!(c, '。' | '！' | '？' | '!' | '?' | '；' | ';' | '\n');
    let mut parts: Vec<&str> = plain.split_inclusive(ends).map(str::trim).collect();
    parts.retain(|sentence| !sentence.is_empty());
    parts
}

/// Counts a sentence's characters, with a run of Latin letters or digits as one.
fn sentence_length_when_spoken(sentence: &str) -> usize {
    let mut run = false;
    let mut n = 0;
    for c in sentence.chars() {
        let latin = c.is_ascii_alphanumeric();
        if !(c.is_whitespace() || latin && run) {
            n += 1;
        }
        run = latin;
    }
    n
}

impl Announcement {
    /// Puts the organisation's name before the title, so that no list, sheet or message passes its words off as the office's.
    pub fn attribute_to(self, author: &Organisation) -> Self {
        Self { organisation: Some(author.id), title: format!("{}：{}", author.name, self.title), ..self }
    }

    pub fn is_valid_on(&self, today: Day) -> bool {
        self.state == AnnouncementState::Standing && today <= self.until
    }

    /// Returns the deadline for answering a question asked on `asked`: the day before the announced event, or the event
    /// day if the question was asked on that day. `None` after the event, without an event day, or if the announcement
    /// has ended.
    pub fn question_answer_deadline(&self, asked: Day) -> Option<Day> {
        self.happens.filter(|day| asked <= *day && self.is_valid_on(asked)).map(|day| day.plus_days(-1).max(asked))
    }

    /// Corrects the texts or dates. Also returns the correction, which preserves the old values.
    pub fn apply_correction(
        &self,
        typed: &CorrectionInput,
        id: AnnouncementCorrectionId,
        today: Day,
        now: Timestamp,
    ) -> Result<(Self, AnnouncementCorrection), Vec<AnnouncementRefusal>> {
        let step = AnnouncementStep::correcting(typed.posted_again_until.is_some());
        self.on(today).check_step(step).map_err(|refusal| vec![refusal])?;
        let mut faults = ValidationErrors::<AnnouncementRefusal>::default();

        let original = match &typed.original {
            Some(typed) => faults.take_value_or_add_error(
                text::parse_optional_multiline_text(typed, ORIGINAL_TEXT_CHARS_MAX)
                    .map_err(TextFieldError::for_field("original")),
            ),
            None => Some(self.original.clone()),
        };
        let has_new_details = original.as_ref() != Some(&self.original);
        let last_day =
            typed.posted_again_until.filter(|_| has_new_details).map_or(typed.until, |day| day.max(typed.until));

        let after = faults.take_value_or_add_error(validate_plain_language_text(&typed.plain));
        let until = faults.take_value_or_add_error(check_expiry_day(last_day, self.published, today));
        let reason = faults.take_value_or_add_error(
            text::parse_line(&typed.reason, REASON_CHARS_MAX).map_err(TextFieldError::for_field("reason")),
        );
        let happens = faults.take_value_or_add_error(check_event_day(typed.happens, self.published, last_day));
        if !has_new_details
            && after.as_ref() == Some(&self.plain)
            && until == Some(self.until)
            && typed.happens == self.happens
        {
            faults.add(AnnouncementRefusal::Same);
        }
        let corrected = (|| {
            let (after, until_after) = (after?, until?);
            let next = Self {
                plain: after.clone(),
                original: original?,
                until: until_after,
                happens: happens?,
                corrections: self.corrections.saturating_add(1),
                ..self.clone()
            };
            let correction = AnnouncementCorrection {
                id,
                announcement: self.id,
                turn: next.corrections,
                before: self.plain.clone(),
                after,
                until_before: self.until,
                until_after,
                happens: (self.happens, next.happens),
                reason: reason?,
                corrected: today,
                recorded_at: now,
                original_before: self.original.clone().filter(|_| has_new_details),
                original_after: next.original.clone().filter(|_| has_new_details),
            };
            Some((next, correction))
        })();
        faults.into_result(corrected)
    }

    /// Ends the announcement early, with a reason. Its page and questions stay.
    pub fn end_early(&self, reason: &str, today: Day) -> Result<Self, AnnouncementRefusal> {
        self.on(today).check_step(AnnouncementStep::End)?;
        let reason = text::parse_line(reason, REASON_CHARS_MAX).map_err(TextFieldError::for_field("reason"))?;
        Ok(Self { state: AnnouncementState::Ended, ended: Some(today), reason: Some(reason), ..self.clone() })
    }
}

/// The form input for correcting an announcement.
#[derive(Clone, Debug)]
pub struct CorrectionInput {
    /// The corrected plain text.
    pub plain: String,
    /// `None` leaves the original text, which holds the details of a disclosure.
    pub original: Option<String>,
    /// For a disclosure: the end of a new posting period. Corrected details stay at least that long.
    pub posted_again_until: Option<Day>,
    /// The corrected last day.
    pub until: Day,
    pub happens: Option<Day>,
    pub reason: String,
}

impl Waits for Announcement {
    type Known = ();
    fn waits(&self, (): &()) -> Vec<PendingTask> {
        PendingTask::new_participation_opportunity(
            PendingTaskKind::AnnouncementRead,
            PendingTaskAddressee::Everybody,
            self.place,
            self.until,
        )
        .with_due_day(self.happens)
        .with_title(&self.title)
        .with_first_shown_day(self.published)
        .with_pending_since_day(self.published)
        .into_vec_if(self.state == AnnouncementState::Standing)
        .into_iter()
        .chain(self.ask_second_reader())
        .collect()
    }
}

impl Auditable for Announcement {
    const NOUN: EntityKind = EntityKind::Announcement;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        Vec::new()
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_id("place", self.place);
        sheet.write_text_digest("title", &self.title);
        sheet.write_text_digest("plain", &self.plain);
        sheet.write_optional_text_digest("original", self.original.as_deref());
        sheet.write_optional_text_digest("document", self.document.as_deref());
        sheet.write_day("published", self.published);
        sheet.write_day("until", self.until);
        // Omit the field if there is no event date, so that older rows still match their audit log entries.
        if let Some(day) = self.happens {
            sheet.write_day("happens", day);
        }
        sheet.write_enum("state", self.state);
        sheet.write_optional_day("ended", self.ended);
        sheet.write_optional_text_digest("reason", self.reason.as_deref());
        sheet.write_int("corrections", self.corrections);
        sheet.write_timestamp("created_at", self.created_at);
        if !self.attachments.files.is_empty() {
            sheet.write_unsalted_str("files", &join_ids_with_commas(&self.attachments.files));
            sheet.write_optional_text_digest(
                "uploaded_by",
                self.attachments.uploaded_by.map(|id| id.to_string()).as_deref(),
            );
            sheet.write_unsalted_str(
                "awaited_post",
                self.attachments.awaited_post.map_or("", crate::token::StrEnum::as_str),
            );
        }
        if let Some(organisation) = self.organisation {
            sheet.write_id("organisation", organisation);
        }
    }
}

impl Public for Announcement {
    fn public(&self) -> Option<SearchListing> {
        let heading = SearchResultHeading::new(SearchListingKind::Announcement, self.published)
            .with_title(&self.title)
            .with_place(self.place);
        Some(
            heading
                .into_root_listing()
                .with_searchable_texts([&self.plain])
                .with_searchable_texts(&self.original)
                .with_searchable_texts(&self.document),
        )
    }

    fn list_unindexed_parts(&self) -> Vec<(PublicPartKind, String)> {
        let is_in_force = self.state == AnnouncementState::Standing;
        is_in_force.then(|| (PublicPartKind::Whole, "in force".to_owned())).into_iter().collect()
    }
}

impl AnnouncementCorrection {
    pub const fn has_new_details(&self) -> bool {
        self.original_before.is_some() || self.original_after.is_some()
    }
}

never_waits!(AnnouncementCorrection);

impl Auditable for AnnouncementCorrection {
    const NOUN: EntityKind = EntityKind::AnnouncementCorrection;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        Vec::new()
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_id("announcement", self.announcement);
        sheet.write_int("turn", self.turn);
        sheet.write_text_digest("before", &self.before);
        sheet.write_text_digest("after", &self.after);
        sheet.write_day("until_before", self.until_before);
        sheet.write_day("until_after", self.until_after);
        if self.happens != (None, None) {
            sheet.write_optional_day("happens_before", self.happens.0);
            sheet.write_optional_day("happens_after", self.happens.1);
        }
        sheet.write_text_digest("reason", &self.reason);
        sheet.write_day("corrected", self.corrected);
        sheet.write_timestamp("recorded_at", self.recorded_at);
        if self.has_new_details() {
            sheet.write_optional_text_digest("original_before", self.original_before.as_deref());
            sheet.write_optional_text_digest("original_after", self.original_after.as_deref());
        }
    }
}

impl Public for AnnouncementCorrection {
    fn public(&self) -> Option<SearchListing> {
        Some(SearchListing::new_part_of_parent(self.announcement).with_searchable_texts([&self.reason]))
    }
}

#[cfg(test)]
pub(super) mod tests {
    use super::*;
    use crate::states;
    use crate::token::StrEnum;

    pub(in crate::programme) fn day(text: &str) -> Day {
        Day::parse(text).unwrap()
    }
    pub(in crate::programme) fn now() -> Timestamp {
        Timestamp::from_millis(1_775_000_000_000)
    }
    fn said() -> NewAnnouncementInput {
        NewAnnouncementInput {
            place: PlaceId::from(Uuid::from_u128(1)),
            level: PlaceLevel::Village,
            role: Some(StaffRole::Committee),
            title: "周三停水".into(),
            plain: "周三早上8点到下午5点停水。请先接好水。".into(),
            original: String::new(),
            document: " 水务函2026年12号 ".into(),
            until: day("2026-04-15"),
            happens: None,
        }
    }
    pub(in crate::programme) fn announced() -> Announcement {
        create_announcement(AnnouncementId::from(Uuid::from_u128(2)), &said(), day("2026-04-12"), now()).unwrap()
    }
    fn refused(said: &NewAnnouncementInput) -> Vec<AnnouncementRefusal> {
        create_announcement(AnnouncementId::from(Uuid::from_u128(2)), said, day("2026-04-12"), now()).unwrap_err()
    }
    fn correction(
        announcement: &Announcement,
        plain: &str,
        until: &str,
        today: &str,
    ) -> Option<AnnouncementCorrection> {
        let typed = CorrectionInput {
            plain: plain.into(),
            original: None,
            posted_again_until: None,
            until: day(until),
            happens: None,
            reason: "改到周四".into(),
        };
        let id = AnnouncementCorrectionId::from(Uuid::from_u128(3));
        announcement.apply_correction(&typed, id, day(today), now()).ok().map(|(_, correction)| correction)
    }

    #[test]
    fn what_is_announced_is_announced_in_the_name_of_ones_own_place() {
        assert_eq!(announced().document.as_deref(), Some("水务函2026年12号"));
        for (level, role) in [
            (PlaceLevel::Village, Some(StaffRole::Township)),
            (PlaceLevel::Township, Some(StaffRole::Committee)),
            (PlaceLevel::County, Some(StaffRole::Township)),
            (PlaceLevel::Hamlet, Some(StaffRole::Facilitator)),
            (PlaceLevel::Hamlet, None),
            (PlaceLevel::Village, None),
        ] {
            assert_eq!(refused(&NewAnnouncementInput { level, role, ..said() }), [AnnouncementRefusal::NotInItsName]);
        }
    }

    #[test]
    fn a_sentence_that_is_forgotten_before_it_ends_is_not_taken() {
        let just = format!("{}。", "水".repeat(SENTENCE_CHARS_MAX - 1));
        assert!(
            create_announcement(
                announced().id,
                &NewAnnouncementInput { plain: just.clone(), ..said() },
                day("2026-04-12"),
                now()
            )
            .is_ok()
        );
        let begins = "水".repeat(12);
        assert_eq!(
            refused(&NewAnnouncementInput { plain: format!("停水。水{just}"), ..said() }),
            [AnnouncementRefusal::LongSentence { begins }]
        );
        assert_eq!(sentence_length_when_spoken("8点 to 17:00, 0715 6300000"), 9);
        assert_eq!(split_sentences("停水。请接水！\n打电话 0715。 "), ["停水。", "请接水！", "打电话 0715。"]);
    }

    #[test]
    fn it_ends_on_a_day_that_is_not_past_and_not_years_away() {
        for (until, fits) in [("2026-04-11", false), ("2026-04-12", true), ("2027-04-13", true), ("2027-04-14", false)]
        {
            let made = create_announcement(
                announced().id,
                &NewAnnouncementInput { until: day(until), ..said() },
                day("2026-04-12"),
                now(),
            );
            assert_eq!(made.is_ok(), fits, "{until}");
        }
        let announcement = announced();
        assert!(announcement.is_valid_on(day("2026-04-15")) && !announcement.is_valid_on(day("2026-04-16")));
    }

    #[test]
    fn a_correction_keeps_what_was_said_and_needs_a_difference() {
        let announcement = announced();
        let first = correction(&announcement, "改到周四停水。", "2026-04-16", "2026-04-13").unwrap();
        assert_eq!((first.turn, first.before.as_str()), (1, announcement.plain.as_str()));
        assert!(correction(&announcement, &announcement.plain, "2026-04-15", "2026-04-13").is_none());
        assert!(correction(&announcement, &announcement.plain, "2026-04-18", "2026-04-13").is_some());
        assert!(
            correction(&announcement, "改到周四停水。", "2026-04-16", "2026-04-16").is_none(),
            "its last day is over"
        );
    }

    #[test]
    fn the_diagram_draws_what_an_announcement_can_do() {
        let first = announced();
        let at = |state| Announcement {
            state,
            ended: (state == AnnouncementState::Ended).then(|| day("2026-04-12")),
            ..first.clone()
        };
        let steps = states::collect_transitions(
            AnnouncementState::ALL,
            &[&|s| at(s).end_early("不停了", day("2026-04-13")).map(|one| one.state)],
        );
        let page = include_str!("../../../../docs/reference/postings.md");
        states::assert_matches_diagram(page, "announcement", AnnouncementState::ALL, &[first.state], steps);
    }
}
