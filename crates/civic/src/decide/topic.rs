//! A topic: a public matter opened for discussion, with its background and its options.

use crate::decide::meeting::Meeting;
use crate::decide::option::{OPTIONS_PER_TOPIC_MAX, TopicOption};
use crate::id::{MatterId, NeedId, PlaceId, TopicId};
use crate::intake::need::Need;
use crate::lifecycle::matter::MatterStep;
use crate::lifecycle::matter::{DecisionStageState, Matter, MatterRefusal};
use crate::public::{Public, SearchListing};
use crate::record::{AuditFieldWriter, Auditable, DossierTextVisibility, EntityKind};
use crate::refusal::{TextFieldError, ValidationErrors};
use crate::time::Day;
use crate::wait::never_waits;
use crate::{refusals, str_enum, text};
use uuid::Uuid;

/// Maximum length of a topic's title, in characters.
pub const TOPIC_TITLE_CHARS_MAX: usize = 60;
/// Maximum length of a topic's background text, in characters.
pub const TOPIC_BACKGROUND_CHARS_MAX: usize = 2000;
/// Maximum length of the description of the affected households, in characters.
pub const AFFECTED_HOUSEHOLDS_TEXT_CHARS_MAX: usize = 200;
/// Maximum number of households that a topic can affect.
pub const AFFECTED_HOUSEHOLDS_MAX: u32 = 100_000;

str_enum! {
    pub enum TopicState = "topic-state" {
        /// Still being written; visible only to the staff who prepare it.
        Draft = "draft",
        /// Public and open for discussion.
        Open = "open",
        /// Decided by a meeting.
        Decided = "decided",
        /// Abandoned, with a stated reason.
        Dropped = "dropped",
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Topic {
    pub id: TopicId,
    pub matter: MatterId,
    /// The need that the topic comes from, if any.
    pub need: Option<NeedId>,
    /// The place where the topic is discussed.
    pub place: PlaceId,
    /// The topic's subject, phrased as a question or a proposal.
    pub title: String,
    /// Background information that residents need to join the discussion.
    pub background: String,
    pub affected_households: Option<u32>,
    /// The affected households as free text (`西巷口12户`), so that they can be consulted.
    pub affected: String,
    pub state: TopicState,
    pub created: Day,
    pub opened: Option<Day>,
    /// The day on which the topic was decided or dropped.
    pub ended: Option<Day>,
    /// Why the topic was dropped.
    pub reason: Option<String>,
    pub version: i64,
}

refusals! {
    pub enum TopicRefusal {
        /// The household count is not a valid number up to `max`.
        Households { max: u32 } => Invalid("refusal-topic-households").field("affected_households").values(max),
        /// The need belongs to another matter.
        OtherMatter => Conflict("refusal-topic-other-matter"),
        /// The topic's state does not allow this action.
        State { at: TopicState } => Conflict("refusal-topic-state").values(at),
        /// The topic has no option to choose or agree to.
        NoOption => Conflict("refusal-topic-no-option"),
    } wraps {
        /// A text field is invalid.
        Text(TextFieldError),
        /// The matter's state does not allow this action.
        Matter(MatterRefusal),
    }
}

/// The raw input of the topic form.
#[derive(Clone, Copy, Debug)]
pub struct TopicForm<'a> {
    pub title: &'a str,
    pub background: &'a str,
    /// The number of affected households, as typed. May be empty if nobody counted them.
    pub affected_households: &'a str,
    /// The affected households as free text.
    pub affected: &'a str,
}

struct ValidTopicFields {
    title: String,
    background: String,
    affected_households: Option<u32>,
    affected: String,
}

fn validate_form(
    form: &TopicForm<'_>,
    mut faults: ValidationErrors<TopicRefusal>,
) -> Result<ValidTopicFields, Vec<TopicRefusal>> {
    let title = faults.take_value_or_add_error(
        text::parse_line(form.title, TOPIC_TITLE_CHARS_MAX).map_err(TextFieldError::for_field("title")),
    );
    let background = faults.take_value_or_add_error(
        text::parse_multiline_text(form.background, TOPIC_BACKGROUND_CHARS_MAX)
            .map_err(TextFieldError::for_field("background")),
    );
    let affected = faults.take_value_or_add_error(
        text::parse_line(form.affected, AFFECTED_HOUSEHOLDS_TEXT_CHARS_MAX)
            .map_err(TextFieldError::for_field("affected")),
    );
    let affected_households = match form.affected_households.trim() {
        "" => Some(None),
        typed => faults.take_value_or_add_error(
            text::parse_count(typed, AFFECTED_HOUSEHOLDS_MAX)
                .map(Some)
                .ok_or(TopicRefusal::Households { max: AFFECTED_HOUSEHOLDS_MAX }),
        ),
    };
    let whole = (|| {
        Some(ValidTopicFields {
            title: title?,
            background: background?,
            affected_households: affected_households?,
            affected: affected?,
        })
    })();
    faults.into_result(whole)
}

/// Creates a draft topic for a public matter. `need` is the need behind it, if any, with that need's own matter, which
/// must be `matter` or be merged into it.
pub fn create_draft_topic(
    id: TopicId,
    matter: &Matter,
    need: Option<(&Need, &Matter)>,
    form: &TopicForm<'_>,
    today: Day,
) -> Result<Topic, Vec<TopicRefusal>> {
    let mut faults = ValidationErrors::<TopicRefusal>::default();
    if matter.merged_into.is_some() {
        faults.add(MatterRefusal::Merged);
    } else if !matter.is_public() {
        faults.add(MatterRefusal::NotPublic);
    }
    if need.is_some_and(|(need, own)| need.matter != own.id || own.merge_target_or_own_id() != matter.id) {
        faults.add(TopicRefusal::OtherMatter);
    }
    let ValidTopicFields { title, background, affected_households, affected } = validate_form(form, faults)?;
    Ok(Topic {
        id,
        matter: matter.id,
        need: need.map(|(need, _)| need.id),
        place: matter.place,
        title,
        background,
        affected_households,
        affected,
        state: TopicState::Draft,
        created: today,
        opened: None,
        ended: None,
        reason: None,
        version: 1,
    })
}

/// Ends a discussion that leads to no work. The reason stands on the matter's topic, or on a new one if none is open.
pub fn end_discussion(
    matter: &Matter,
    (topics, meetings): (&[Topic], &[Meeting]),
    reason: &str,
    id: TopicId,
    today: Day,
) -> Result<(Topic, Matter), TopicRefusal> {
    matter.check_step(MatterStep::EndDiscussion)?;
    if meetings.iter().any(|meeting| meeting.state.is_ahead()) {
        return Err(MatterRefusal::NotOnlyDiscussed.into());
    }

    let title = matter.title.clone().unwrap_or_default();
    let topic = topics.iter().rfind(|topic| topic.state == TopicState::Open).cloned().unwrap_or_else(|| Topic {
        id,
        matter: matter.id,
        need: None,
        place: matter.place,
        background: title.clone(),
        title,
        affected_households: None,
        affected: String::new(),
        state: TopicState::Open,
        created: today,
        opened: Some(today),
        ended: None,
        reason: None,
        version: 1,
    });
    Ok((topic.abandon(reason, today)?, matter.close(0)?))
}

impl Topic {
    /// Edits a draft or an open topic. Text that was public stays in the history.
    pub fn edit(&self, form: &TopicForm<'_>) -> Result<Self, Vec<TopicRefusal>> {
        let mut faults = ValidationErrors::<TopicRefusal>::default();
        if !matches!(self.state, TopicState::Draft | TopicState::Open) {
            faults.add(TopicRefusal::State { at: self.state });
        }
        let ValidTopicFields { title, background, affected_households, affected } = validate_form(form, faults)?;
        Ok(Self { title, background, affected_households, affected, ..self.clone() })
    }

    /// Publishes the topic and advances its matter to `DecisionStageState::Topic`. No option is needed yet, since options may
    /// come from the discussion.
    pub fn publish(&self, matter: &Matter, today: Day) -> Result<(Self, Matter), TopicRefusal> {
        if self.matter != matter.id {
            return Err(TopicRefusal::OtherMatter);
        }
        if self.state != TopicState::Draft {
            return Err(TopicRefusal::State { at: self.state });
        }
        let matter = matter.advance_to_state(DecisionStageState::Topic)?;
        Ok((Self { state: TopicState::Open, opened: Some(today), ..self.clone() }, matter))
    }

    /// Checks that a meeting can be called to decide the topic: it is open and has 1 to 5 active options.
    pub fn check_ready_for_decision(&self, options: &[TopicOption]) -> Result<(), TopicRefusal> {
        if self.state != TopicState::Open {
            return Err(TopicRefusal::State { at: self.state });
        }
        let standing = options.iter().filter(|option| option.topic == self.id && option.is_active()).count();
        if (1..=OPTIONS_PER_TOPIC_MAX).contains(&standing) { Ok(()) } else { Err(TopicRefusal::NoOption) }
    }

    pub fn mark_decided(&self, on: Day) -> Result<Self, TopicRefusal> {
        self.end_with_state(TopicState::Decided, on, None)
    }

    /// Reopens a topic whose resolution was overturned.
    pub fn reopen(&self) -> Result<Self, TopicRefusal> {
        match self.state {
            TopicState::Decided => Ok(Self { state: TopicState::Open, ended: None, ..self.clone() }),
            at => Err(TopicRefusal::State { at }),
        }
    }

    /// Drops the topic. A reason is required, to inform the residents who were waiting for it.
    pub fn abandon(&self, reason: &str, today: Day) -> Result<Self, TopicRefusal> {
        let reason = text::parse_multiline_text(reason, TOPIC_BACKGROUND_CHARS_MAX)
            .map_err(TextFieldError::for_field("reason"))?;
        self.end_with_state(TopicState::Dropped, today, Some(reason))
    }

    fn end_with_state(&self, state: TopicState, on: Day, reason: Option<String>) -> Result<Self, TopicRefusal> {
        match (self.state, state) {
            (TopicState::Open, _) | (TopicState::Draft, TopicState::Dropped) => {
                Ok(Self { state, ended: Some(on), reason, ..self.clone() })
            }
            (at, _) => Err(TopicRefusal::State { at }),
        }
    }

    /// Whether the topic has been published.
    pub fn is_public(&self) -> bool {
        self.opened.is_some()
    }
}

never_waits!(Topic);

impl Auditable for Topic {
    const NOUN: EntityKind = EntityKind::Topic;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        vec![self.matter]
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_optional_id("need", self.need);
        sheet.write_id("place", self.place);
        sheet.write_text_digest("title", &self.title);
        sheet.write_text_digest("background", &self.background);
        sheet.write_optional_int("affected_households", self.affected_households);
        sheet.write_text_digest("affected", &self.affected);
        sheet.write_enum("state", self.state);
        sheet.write_day("created", self.created);
        sheet.write_optional_day("opened", self.opened);
        sheet.write_optional_day("ended", self.ended);
        sheet.write_optional_text_digest("reason", self.reason.as_deref());
    }
    fn shown(&self) -> DossierTextVisibility {
        match self.state {
            TopicState::Draft => DossierTextVisibility::Draft,
            _ => DossierTextVisibility::Texts(&["title", "background", "affected", "reason"]),
        }
    }
}

impl Public for Topic {
    fn public(&self) -> Option<SearchListing> {
        self.is_public().then(|| {
            SearchListing::new_part_of_parent(self.matter)
                .with_searchable_texts([&self.title, &self.background])
                .with_searchable_texts(&self.reason)
        })
    }
}

#[cfg(test)]
pub(crate) mod tests {
    use super::*;
    use crate::decide::option;
    use crate::intake::need::tests::answered_need;
    use crate::lifecycle::matter::merge_matters;
    use crate::lifecycle::matter::tests::{day, public, raised};
    use crate::refusal::Refuse;

    fn form() -> TopicForm<'static> {
        TopicForm {
            title: "西巷口怎么排水",
            background: "老沟窄，一下雨就淹。",
            affected_households: "１２",
            affected: "西巷口12户",
        }
    }
    pub(crate) fn topic() -> Topic {
        create_draft_topic(TopicId::from(Uuid::from_u128(70)), &public(1), None, &form(), day("2026-04-06")).unwrap()
    }

    #[test]
    fn a_topic_opens_its_matter_to_everybody() {
        let topic = topic();
        assert!(!topic.is_public());
        assert_eq!(topic.affected_households, Some(12));
        let (open, matter) = topic.publish(&public(1), day("2026-04-07")).unwrap();
        assert!(open.is_public());
        assert_eq!(matter.plan, DecisionStageState::Topic);
        assert!(open.publish(&matter, day("2026-04-08")).is_err());
        assert_eq!(topic.publish(&public(2), day("2026-04-07")), Err(TopicRefusal::OtherMatter));
    }

    #[test]
    fn a_topic_comes_from_a_need_of_its_matter_also_of_a_merged_one() {
        let need = answered_need();
        let id = topic().id;
        let from = create_draft_topic(id, &public(1), Some((&need, &public(1))), &form(), day("2026-04-06")).unwrap();
        assert_eq!(from.need, Some(need.id));
        let merged = merge_matters(&public(1), &public(2), &[]).unwrap().merged;
        assert!(create_draft_topic(id, &public(2), Some((&need, &merged)), &form(), day("2026-04-06")).is_ok());
        let stranger = create_draft_topic(id, &public(2), Some((&need, &public(1))), &form(), day("2026-04-06"));
        assert_eq!(stranger.unwrap_err(), [TopicRefusal::OtherMatter]);
        assert!(create_draft_topic(id, &merged, None, &form(), day("2026-04-06")).is_err());
    }

    #[test]
    fn nothing_that_is_not_public_becomes_a_topic() {
        let faults = create_draft_topic(topic().id, &raised(1), None, &form(), day("2026-04-06")).unwrap_err();
        assert_eq!(faults, [TopicRefusal::Matter(MatterRefusal::NotPublic)]);
    }

    #[test]
    fn a_form_shows_all_its_faults_at_once() {
        let empty = TopicForm { title: "", background: "", affected_households: "许多", affected: "" };
        let faults = create_draft_topic(topic().id, &public(1), None, &empty, day("2026-04-06")).unwrap_err();
        let fields: Vec<_> = faults.iter().filter_map(Refuse::field).collect();
        assert_eq!(fields, ["title", "background", "affected", "affected_households"]);
    }

    #[test]
    fn nothing_is_put_to_a_decision_without_an_option_that_stands() {
        let (open, _) = topic().publish(&public(1), day("2026-04-07")).unwrap();
        assert_eq!(open.check_ready_for_decision(&[]), Err(TopicRefusal::NoOption));
        let option = option::tests::added(&open, &[]);
        assert!(open.check_ready_for_decision(std::slice::from_ref(&option)).is_ok());
        let withdrawn = option.withdraw(&open, day("2026-04-08")).unwrap();
        assert_eq!(open.check_ready_for_decision(&[withdrawn]), Err(TopicRefusal::NoOption));
        assert!(topic().check_ready_for_decision(&[option]).is_err(), "a draft is not decided");
    }

    #[test]
    fn a_topic_ends_decided_or_dropped_with_a_reason() {
        let (open, _) = topic().publish(&public(1), day("2026-04-07")).unwrap();
        assert!(open.abandon(" ", day("2026-04-08")).is_err());
        assert!(open.abandon("镇里统一修", day("2026-04-08")).unwrap().mark_decided(day("2026-04-09")).is_err());
        let decided = open.mark_decided(day("2026-04-12")).unwrap();
        assert!(decided.edit(&form()).is_err());
        assert_eq!(decided.reopen().unwrap(), open);
        assert!(topic().mark_decided(day("2026-04-12")).is_err());
    }
}
