//! Honours (public thanks): shown only with consent, never ranked, and removable at any time.
//!
//! States and omissions: `docs/reference/cases.md`.

use crate::id::{HonourId, MatterId, PlaceId, ResidentId};
use crate::lifecycle::matter::Matter;
use crate::persons::{HasPersonalData, PersonalDataColumns, PersonalDataKind, RetentionPeriod};
use crate::record::{AuditFieldWriter, Auditable, EntityKind};
use crate::refusal::{TextFieldError, ValidationErrors};
use crate::stage::StageRefusal;
use crate::steps::Steps;
use crate::time::{Day, Timestamp};
use crate::wait::{PendingTask, PendingTaskAddressee, PendingTaskKind, Waits};
use crate::{refusals, str_enum, text};
use uuid::Uuid;

/// Maximum length of the name, in characters.
pub const HONOUR_NAME_CHARS_MAX: usize = 40;
/// Maximum length of the text of thanks, in characters.
pub const THANKS_TEXT_CHARS_MAX: usize = 200;
/// Days for which public thanks stay on the notice board.
pub const HONOUR_BOARD_DISPLAY_DAYS: u16 = 365;
/// Days for which public thanks wait for the consent of the person thanked.
pub const CONSENT_WAIT_DAYS: u16 = 60;
/// Days for which a resident who declined is not asked again.
pub const PAUSE_AFTER_DECLINE_DAYS: u16 = 365;

/// Words that rank or score people. An honour may do neither (limit E1).
const FORBIDDEN_COMPARISON_WORDS: [&str; 13] = [
    "积分",
    "得分",
    "打分",
    "评分",
    "排名",
    "名次",
    "第一名",
    "第二名",
    "第三名",
    "ranking",
    "ranked",
    "points",
    "score",
];

str_enum! {
    /// How the person thanked gave consent.
    pub enum HonourConsent = "honour-consent" {
        /// Online, with their own sign-in.
        Own = "own",
        /// Orally, to the committee.
        Spoken = "spoken",
    }
    pub enum HonourState = "honour-state" {
        /// Written and awaiting consent; not public.
        Asked = "asked",
        /// Visible to everybody.
        Shown = "shown",
        /// Ended; name and text are erased.
        Ended = "ended",
    }
}

/// A public thank-you to one person or organisation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Honour {
    pub id: HonourId,
    /// The matter for which thanks are given.
    pub matter: MatterId,
    /// The matter's place, on whose board the honour is shown.
    pub place: PlaceId,
    /// The resident thanked; `None` for an organisation.
    pub resident: Option<ResidentId>,
    /// The displayed name; `None` once ended.
    pub name: Option<String>,
    /// The text of thanks; `None` once ended.
    pub words: Option<String>,
    pub asked_on: Day,
    /// How and on which day consent was given.
    pub consent: Option<(HonourConsent, Day)>,
    /// The last day on which the honour is shown or waits for consent.
    pub until: Option<Day>,
    pub state: HonourState,
    pub created_at: Timestamp,
    pub version: i64,
}

impl HasPersonalData for Honour {
    fn persons() -> Vec<PersonalDataColumns> {
        vec![
            PersonalDataColumns::new(
                PersonalDataKind::Honour,
                "honour.resident_id",
                RetentionPeriod::AfterYes(HONOUR_BOARD_DISPLAY_DAYS.into()),
                "to ask the person who is thanked",
            )
            .visible_to_any_sign_in(),
        ]
    }
}

refusals! {
    /// Why creating, showing or removing an honour is refused.
    pub enum HonourRefusal {
        /// The text ranks or scores people.
        Ranks => Invalid("refusal-honour-ranks").field("words"),
        /// No resident with that name is in the village's household register.
        Nobody => Invalid("refusal-honour-nobody").field("name"),
        /// Several residents have that name.
        Several => Invalid("refusal-honour-several").field("name"),
        /// The resident recently declined an honour and may not be asked again yet.
        Paused => Invalid("refusal-honour-paused").field("name"),
        /// The day of consent is in the future, or before the honour was written.
        Day => Invalid("refusal-honour-day").field("day"),
        /// The honour is not awaiting consent.
        NotAsked => Conflict("refusal-honour-not-asked"),
        /// The honour has already ended.
        Over => Conflict("refusal-honour-over"),
    } wraps {
        /// A text field failed validation.
        Text(TextFieldError),
        /// The matter's "share" stage is not open.
        Stage(StageRefusal) where _ => field(None),
    }
}

crate::steps! {
    HonourStep for Honour(honour) -> HonourRefusal;
    Agree(WriteCase): if honour.state != HonourState::Asked => NotAsked;
    Remove(WriteCase): if honour.state == HonourState::Ended => Over;
}

/// Creates an honour that awaits its recipient's consent. `resident` is `None` for an organisation.
pub fn create_honour(
    matter: &Matter,
    resident: Option<ResidentId>,
    (name, words): (&str, &str),
    (id, now, today): (HonourId, Timestamp, Day),
) -> Result<Honour, Vec<HonourRefusal>> {
    let mut faults = ValidationErrors::<HonourRefusal>::default();
    faults.take_value_or_add_error(super::case::check_share_stage_open_or_done(matter));
    let name = faults.take_value_or_add_error(
        text::parse_line(name, HONOUR_NAME_CHARS_MAX).map_err(TextFieldError::for_field("name")),
    );
    let said = faults.take_value_or_add_error(
        text::parse_multiline_text(words, THANKS_TEXT_CHARS_MAX).map_err(TextFieldError::for_field("words")),
    );
    if said.as_ref().is_some_and(|said| has_forbidden_comparison_words(said)) {
        faults.add(HonourRefusal::Ranks);
    }
    let honour = (|| {
        Some(Honour {
            id,
            matter: matter.id,
            place: matter.place,
            resident,
            name: Some(name?),
            words: Some(said?),
            asked_on: today,
            consent: None,
            until: Some(today.period_end(CONSENT_WAIT_DAYS)),
            state: HonourState::Asked,
            created_at: now,
            version: 1,
        })
    })();
    faults.into_result(honour)
}

/// Rejects a new honour for a resident who declined one, until `pause`, the last day of the waiting period, is over
/// (limit E7).
pub fn check_pause_after_decline_over(pause: Option<Day>, today: Day) -> Result<(), HonourRefusal> {
    if pause.is_some_and(|until| today <= until) { Err(HonourRefusal::Paused) } else { Ok(()) }
}

fn has_forbidden_comparison_words(words: &str) -> bool {
    let lower = words.to_lowercase();
    FORBIDDEN_COMPARISON_WORDS.iter().any(|word| lower.contains(word))
}

impl Honour {
    /// Records consent given on the day `on`, which makes the honour public.
    pub fn record_consent(&self, consent: HonourConsent, on: Day, today: Day) -> Result<Self, HonourRefusal> {
        self.check_step(HonourStep::Agree)?;
        if on > today || on < self.asked_on {
            return Err(HonourRefusal::Day);
        }
        Ok(Self {
            consent: Some((consent, on)),
            until: Some(today.period_end(HONOUR_BOARD_DISPLAY_DAYS)),
            state: HonourState::Shown,
            ..self.clone()
        })
    }

    /// Ends an honour that is withdrawn or declined, and erases name and text.
    pub fn withdraw_and_erase(&self) -> Result<Self, HonourRefusal> {
        self.check_step(HonourStep::Remove)?;
        Ok(self.clear_personal_data())
    }

    /// Ends an honour whose last day has passed.
    pub fn expire(&self, today: Day) -> Result<Self, HonourRefusal> {
        match self.until {
            Some(until) if until < today => self.withdraw_and_erase(),
            _ => Err(HonourRefusal::Over),
        }
    }

    fn clear_personal_data(&self) -> Self {
        // Lists every field instead of using `..`, so that adding a field fails to compile until somebody decides
        // whether to erase it.
        let kept = self.clone();
        Self {
            resident: None,
            name: None,
            words: None,
            until: None,
            state: HonourState::Ended,
            id: kept.id,
            matter: kept.matter,
            place: kept.place,
            asked_on: kept.asked_on,
            consent: kept.consent,
            created_at: kept.created_at,
            version: kept.version,
        }
    }
}

impl Waits for Honour {
    type Known = ();
    fn waits(&self, (): &()) -> Vec<PendingTask> {
        let Some(until) = self.until.filter(|_| self.allows(HonourStep::Remove)) else { return Vec::new() };
        let asked = self.resident.filter(|_| self.allows(HonourStep::Agree));
        let agree = asked.map(|who| {
            PendingTask::new_participation_opportunity(
                PendingTaskKind::HonourAgree,
                PendingTaskAddressee::Person(who),
                self.place,
                until,
            )
            .with_matter(self.matter)
        });
        agree.into_iter().chain([PendingTask::new_background_worker_task(self.place, until.plus_days(1))]).collect()
    }
}

impl Auditable for Honour {
    const NOUN: EntityKind = EntityKind::Honour;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        vec![self.matter]
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_id("place", self.place);
        // The audit log stores the recipient's name and id as salted hashes, so that nobody can find out who declined.
        sheet.write_optional_text_digest("resident", self.resident.map(|id| id.to_string()).as_deref());
        sheet.write_optional_text_digest("name", self.name.as_deref());
        sheet.write_optional_text_digest("words", self.words.as_deref());
        sheet.write_day("asked_on", self.asked_on);
        sheet.write_optional_enum("consent", self.consent.map(|(consent, _)| consent));
        sheet.write_optional_day("consent_on", self.consent.map(|(_, day)| day));
        sheet.write_optional_day("until", self.until);
        sheet.write_enum("state", self.state);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lifecycle::matter::tests::{day, public};
    use crate::stage::{Stage, StageCondition};
    use crate::states;
    use crate::token::StrEnum;

    fn with() -> (HonourId, Timestamp, Day) {
        (HonourId::from(Uuid::from_u128(1)), Timestamp::from_millis(0), day("2026-08-01"))
    }
    fn shared() -> Matter {
        public(1).open_stage(Stage::Share, &[StageCondition::Acceptance, StageCondition::Account], &[]).unwrap()
    }
    fn asked() -> Honour {
        let who = ResidentId::from(Uuid::from_u128(7));
        create_honour(&shared(), Some(who), ("柳春生", "连着三天帮着抬石头"), with()).unwrap()
    }

    #[test]
    fn thanks_neither_rank_nor_count_people() {
        for words in ["出工第一名", "积分最高", "Ranked first", "全村排名靠前"] {
            let refused = create_honour(&shared(), None, ("葛家理事会", words), with()).unwrap_err();
            assert_eq!(refused, [HonourRefusal::Ranks], "{words}");
        }
        let empty = create_honour(&public(1), None, (" ", ""), with()).unwrap_err();
        assert_eq!(empty.len(), 3, "the stage, the name, the words: {empty:?}");
    }

    #[test]
    fn it_stands_there_a_year_after_a_yes_and_leaves_nothing() {
        let today = day("2026-08-05");
        assert_eq!(asked().record_consent(HonourConsent::Spoken, day("2026-08-06"), today), Err(HonourRefusal::Day));
        assert_eq!(asked().record_consent(HonourConsent::Spoken, day("2026-07-31"), today), Err(HonourRefusal::Day));
        let shown = asked().record_consent(HonourConsent::Spoken, day("2026-08-03"), today).unwrap();
        let until = shown.until.unwrap();
        assert_eq!(until, today.period_end(HONOUR_BOARD_DISPLAY_DAYS));
        assert_eq!(shown.expire(until), Err(HonourRefusal::Over), "its last day is its own");
        let over = shown.expire(until.plus_days(1)).unwrap();
        assert_eq!((over.state, &over.name, &over.words, over.resident), (HonourState::Ended, &None, &None, None));
        assert_eq!(over.withdraw_and_erase(), Err(HonourRefusal::Over));
    }

    #[test]
    fn the_diagram_draws_what_an_honour_can_do() {
        let at = |state| Honour { state, ..asked() };
        let steps = states::collect_transitions(
            HonourState::ALL,
            &[
                &|from| {
                    at(from)
                        .record_consent(HonourConsent::Own, day("2026-08-02"), day("2026-08-02"))
                        .map(|one| one.state)
                },
                &|from| at(from).withdraw_and_erase().map(|one| one.state),
                &|from| at(from).expire(day("2028-01-01")).map(|one| one.state),
            ],
        );
        let page = include_str!("../../../../docs/reference/cases.md");
        states::assert_matches_diagram(page, "honour", HonourState::ALL, &[HonourState::Asked], steps);
    }
}
