//! The correctable texts and photos of each entity type.

use super::RevisionRefusal;
use crate::build::{doorstep, project, works};
use crate::decide::motion::{Motion, MotionState, VoteOutcome};
use crate::decide::resolution::Resolution;
use crate::decide::topic::{self, Topic, TopicState};
use crate::decide::{option, point, promise};
use crate::id::FileId;
use crate::intake::need;
use crate::lifecycle::matter;
use crate::lifecycle::picture::Picture;
use crate::manage::facility;
use crate::programme::announcement;
use crate::refusal::TextFieldError;
use crate::text;

/// A correctable text field of an entity, with the limits of the form that first wrote it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RevisableField {
    /// The field's name in the entity's audit log entries.
    pub field: &'static str,
    /// Whether the text may have several lines.
    pub lines: bool,
    max: usize,
}

const fn single_line_field(field: &'static str, max: usize) -> RevisableField {
    RevisableField { field, lines: false, max }
}

const fn multiline_field(field: &'static str, max: usize) -> RevisableField {
    RevisableField { field, lines: true, max }
}

impl RevisableField {
    pub fn parse(self, typed: &str) -> Result<String, RevisionRefusal> {
        let read = if self.lines { text::parse_multiline_text } else { text::parse_line };
        Ok(read(typed, self.max).map_err(TextFieldError::for_field("text"))?)
    }
}

/// An entity whose public texts and photos can be corrected. Amounts, dates and states change by the entity's own
/// rules.
pub trait Revisable {
    /// The text fields, always in the same order; `None` for an unset one.
    fn texts(&mut self) -> Vec<(RevisableField, Option<&mut String>)>;
    /// The public photos by position; `None` for an empty position.
    fn photos(&self) -> Vec<Option<FileId>> {
        Vec::new()
    }
    /// Sets the photos, by the same positions that `photos` returns.
    fn set_photos(&mut self, _photos: Vec<Option<FileId>>) {}
}

fn filter_topic_motions<'m>(topic: &Topic, motions: &'m [Motion]) -> impl Iterator<Item = &'m Motion> {
    motions.iter().filter(|one| one.topic == Some(topic.id) && one.state != MotionState::Withdrawn)
}

/// Whether a topic's options went to a vote, which locks their wording permanently.
pub fn are_options_locked(topic: &Topic, motions: &[Motion]) -> bool {
    topic.state == TopicState::Decided || filter_topic_motions(topic, motions).next().is_some()
}

/// Whether a vote locks a topic's wording. After a failed or overturned vote, the committee may rewrite it for the next
/// meeting.
pub fn is_topic_locked(topic: &Topic, motions: &[Motion], resolutions: &[Resolution]) -> bool {
    let unwritten =
        |one: &Motion| one.outcome == Some(VoteOutcome::Passed) && resolutions.iter().all(|made| made.motion != one.id);
    topic.state == TopicState::Decided
        || filter_topic_motions(topic, motions).any(|one| one.state == MotionState::Put || unwritten(one))
}

impl Revisable for matter::Matter {
    fn texts(&mut self) -> Vec<(RevisableField, Option<&mut String>)> {
        vec![
            (single_line_field("title", matter::MATTER_TITLE_CHARS_MAX), self.title.as_mut()),
            (single_line_field("beneficiaries", doorstep::JOB_LINE_CHARS_MAX), self.beneficiaries.as_mut()),
            (
                single_line_field("result_name", crate::lifecycle::result::RESULT_NAME_CHARS_MAX),
                self.result_name.as_mut(),
            ),
        ]
    }
    fn photos(&self) -> Vec<Option<FileId>> {
        [self.before, self.after].map(|side| side.map(|picture| picture.file)).to_vec()
    }
    fn set_photos(&mut self, photos: Vec<Option<FileId>>) {
        for (side, file) in [&mut self.before, &mut self.after].into_iter().zip(photos) {
            *side = side.zip(file).map(|(picture, file)| Picture { file, ..picture });
        }
    }
}

impl Revisable for need::Need {
    fn texts(&mut self) -> Vec<(RevisableField, Option<&mut String>)> {
        vec![
            (multiline_field("public_text", need::PUBLIC_TEXT_CHARS_MAX), self.public_text.as_mut()),
            (single_line_field("referred_to", need::OFFICE_NAME_CHARS_MAX), self.referred_to.as_mut()),
            (multiline_field("reply", need::REPLY_CHARS_MAX), self.reply.as_mut()),
            (multiline_field("reason", need::REPLY_CHARS_MAX), self.reason.as_mut()),
        ]
    }
}

impl Revisable for Topic {
    fn texts(&mut self) -> Vec<(RevisableField, Option<&mut String>)> {
        vec![
            (single_line_field("title", topic::TOPIC_TITLE_CHARS_MAX), Some(&mut self.title)),
            (multiline_field("background", topic::TOPIC_BACKGROUND_CHARS_MAX), Some(&mut self.background)),
            (single_line_field("affected", topic::AFFECTED_HOUSEHOLDS_TEXT_CHARS_MAX), Some(&mut self.affected)),
        ]
    }
}

impl Revisable for option::TopicOption {
    fn texts(&mut self) -> Vec<(RevisableField, Option<&mut String>)> {
        vec![
            (
                single_line_field("title", option::OPTION_TITLE_CHARS_MAX),
                (!self.is_proposed).then_some(&mut self.title),
            ),
            (multiline_field("benefits", option::OPTION_TEXT_CHARS_MAX), Some(&mut self.benefits)),
            (multiline_field("pays", option::OPTION_TEXT_CHARS_MAX), Some(&mut self.pays)),
            (multiline_field("upkeep", option::OPTION_TEXT_CHARS_MAX), Some(&mut self.upkeep)),
            (multiline_field("feasibility", option::OPTION_TEXT_CHARS_MAX), Some(&mut self.feasibility)),
        ]
    }
}

impl Revisable for point::DiscussionPoint {
    fn texts(&mut self) -> Vec<(RevisableField, Option<&mut String>)> {
        vec![
            // The committee answers a panel's advice, and must not reword it.
            (multiline_field("text", point::POINT_TEXT_CHARS_MAX), self.advice.is_none().then_some(&mut self.text)),
            (multiline_field("reason", point::POINT_TEXT_CHARS_MAX), self.reason.as_mut()),
        ]
    }
}

impl Revisable for project::Project {
    fn texts(&mut self) -> Vec<(RevisableField, Option<&mut String>)> {
        vec![
            (single_line_field("title", project::PROJECT_TITLE_CHARS_MAX), Some(&mut self.plan.bare_title)),
            (multiline_field("what", project::PLAN_TEXT_CHARS_MAX), Some(&mut self.plan.what)),
            (single_line_field("spot", project::PLAN_LINE_CHARS_MAX), Some(&mut self.plan.spot)),
            (single_line_field("lead", project::PLAN_LINE_CHARS_MAX), Some(&mut self.plan.lead)),
            (multiline_field("partners", project::PLAN_TEXT_CHARS_MAX), self.plan.partners.as_mut()),
            (single_line_field("scale", project::PLAN_LINE_CHARS_MAX), Some(&mut self.plan.scale)),
            (multiline_field("upkeep", project::PLAN_TEXT_CHARS_MAX), self.plan.upkeep.as_mut()),
            (multiline_field("result", project::PLAN_TEXT_CHARS_MAX), self.plan.result.as_mut()),
        ]
    }
}

impl Revisable for works::WorksDiaryNote {
    fn texts(&mut self) -> Vec<(RevisableField, Option<&mut String>)> {
        vec![
            (multiline_field("progress", works::NOTE_TEXT_CHARS_MAX), Some(&mut self.progress)),
            (multiline_field("quality", works::NOTE_TEXT_CHARS_MAX), self.quality.as_mut()),
            (multiline_field("safety", works::NOTE_TEXT_CHARS_MAX), self.safety.as_mut()),
            (multiline_field("material", works::NOTE_TEXT_CHARS_MAX), self.material.as_mut()),
            (single_line_field("seen", works::WITNESS_NAMES_CHARS_MAX), self.seen.as_mut()),
        ]
    }
    fn photos(&self) -> Vec<Option<FileId>> {
        self.photos.iter().copied().map(Some).collect()
    }
    fn set_photos(&mut self, photos: Vec<Option<FileId>>) {
        self.photos = photos.into_iter().flatten().collect();
    }
}

impl Revisable for doorstep::HouseholdWorksJob {
    fn texts(&mut self) -> Vec<(RevisableField, Option<&mut String>)> {
        vec![
            (single_line_field("title", doorstep::JOB_LINE_CHARS_MAX), Some(&mut self.title)),
            (single_line_field("spot", doorstep::JOB_LINE_CHARS_MAX), Some(&mut self.spot)),
            (single_line_field("doer", doorstep::JOB_LINE_CHARS_MAX), Some(&mut self.doer)),
            (multiline_field("note", doorstep::JOB_TEXT_CHARS_MAX), self.note.as_mut()),
        ]
    }
    fn photos(&self) -> Vec<Option<FileId>> {
        vec![self.before, self.after]
    }
    fn set_photos(&mut self, photos: Vec<Option<FileId>>) {
        for (side, file) in [&mut self.before, &mut self.after].into_iter().zip(photos) {
            *side = file;
        }
    }
}

impl Revisable for announcement::Announcement {
    fn texts(&mut self) -> Vec<(RevisableField, Option<&mut String>)> {
        vec![
            (single_line_field("title", announcement::TITLE_CHARS_MAX), Some(&mut self.title)),
            (single_line_field("document", announcement::DOCUMENT_REF_CHARS_MAX), self.document.as_mut()),
        ]
    }
}

impl Revisable for facility::Facility {
    fn texts(&mut self) -> Vec<(RevisableField, Option<&mut String>)> {
        vec![
            (single_line_field("name", facility::FACILITY_NAME_CHARS_MAX), Some(&mut self.sheet.name)),
            (single_line_field("spot", facility::FACILITY_LINE_CHARS_MAX), Some(&mut self.sheet.spot)),
            (single_line_field("owner", facility::FACILITY_LINE_CHARS_MAX), Some(&mut self.sheet.owner)),
            (single_line_field("user", facility::FACILITY_LINE_CHARS_MAX), Some(&mut self.sheet.user)),
            (single_line_field("contact", facility::FACILITY_LINE_CHARS_MAX), Some(&mut self.sheet.contact)),
            (multiline_field("standard", facility::FACILITY_TEXT_CHARS_MAX), Some(&mut self.sheet.standard)),
            (single_line_field("cost_source", facility::FACILITY_LINE_CHARS_MAX), self.sheet.cost_source.as_mut()),
        ]
    }
    fn photos(&self) -> Vec<Option<FileId>> {
        self.photos.iter().copied().map(Some).collect()
    }
    fn set_photos(&mut self, photos: Vec<Option<FileId>>) {
        self.photos = photos.into_iter().flatten().collect();
    }
}

impl Revisable for promise::Promise {
    fn texts(&mut self) -> Vec<(RevisableField, Option<&mut String>)> {
        // Any other promise quotes a source, which is corrected instead.
        let own_words = (self.source == promise::source::PromiseSource::Job(None)).then_some(&mut self.what);
        vec![
            (single_line_field("note", promise::PROMISE_NOTE_CHARS_MAX), self.note.as_mut()),
            (single_line_field("what", doorstep::JOB_LINE_CHARS_MAX), own_words),
        ]
    }
    fn photos(&self) -> Vec<Option<FileId>> {
        vec![self.photo]
    }
    fn set_photos(&mut self, photos: Vec<Option<FileId>>) {
        self.photo = photos.first().copied().flatten();
    }
}
