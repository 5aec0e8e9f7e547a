//! The moderation check for public text. It runs inside a form's transaction, after the handler has authorised and
//! validated, and rolls back if a flagged sentence has not been cleared by a review. So only somebody who may publish
//! at a place can learn that a name is in its household register.

use super::author::Author;
use crate::parts::notification::notify_once_per_day;
use crate::{FormState, Mark, RequestContext, StoredText, Texts};
use app::moderation::forms::FieldVisibility;
use app::moderation::gate::{FormBlockedByModeration, ModerationClearanceKey, PublicFormText};
use app::{Error, Result};
use civic::id::{AccountId, MeetingId, NeedId, PlaceId, PointId, QuestionId};
use civic::moderation::clearance::{
    ClearanceState, FINDINGS_PER_TEXT_MAX, TextAwaitingClearance, initial_clearance_state, is_finding_already_cleared,
};
use civic::moderation::speaker::Speaker;
use civic::moderation::{
    HarmKind, KnownResidents, ModerationFinding, find_hardship_in_title, find_harmful_content, may_concern_collection,
    normalise_letters, suggest_harmless_text,
};
use civic::people::notification::ActionOnBehalfKind;
use civic::people::place::find_village;
use civic::programme::question::QuestionSubject;
use civic::record::{AuditVerb, Auditable, DossierTextVisibility, EntityKind};
use std::collections::BTreeMap;
use store::decide::conversation;
use store::moderation::{clearance, known, published};
use store::people::place;
use store::{RowWithExtraColumn, Tx};
use uuid::Uuid;

/// The button with which a talk's keeper notes that the named host or volunteer agreed on the spot.
pub(super) const SPOKEN_CONSENT_BUTTON_NAME: &str = "named_agreed";

/// How much of an announcement names its review.
const REVIEW_TITLE_CHARS_MAX: usize = 60;

/// The columns that name a matter or its result in lists and galleries.
const TITLE_COLUMNS: [(EntityKind, &[&str]); 4] = [
    (EntityKind::Matter, &["title", "result_name"]),
    (EntityKind::Project, &["title", "result"]),
    (EntityKind::Facility, &["name"]),
    (EntityKind::Case, &["title", "result"]),
];

/// The moderation check for one submitted form.
pub struct FormModerationCheck {
    form: Texts,
    fields: FormState,
    attached_texts: Vec<(String, String)>,
    ctx: RequestContext,
    /// The sender's account and place, if the sender acts in a staff role.
    officer: Option<(AccountId, PlaceId)>,
}

impl FormModerationCheck {
    /// Builds the gate for a submitted form; `None` if its route publishes no text.
    pub(crate) fn for_request(ctx: &RequestContext, fields: &FormState) -> Option<Self> {
        let officer = ctx.account().ok().zip(ctx.authorised_place());
        Some(Self {
            form: ctx.properties().texts?,
            fields: FormState::from_pairs(fields.pairs().to_vec()),
            attached_texts: fields.attached_texts.clone(),
            officer,
            ctx: ctx.clone(),
        })
    }

    fn find_speaker(&self) -> Speaker {
        let is_resident = self.officer.is_none() && self.ctx.acting_organisation().is_none();
        match self.form.stored {
            Some(StoredText::Draft(EntityKind::Idea)) => Speaker::ReviewedResident,
            Some(StoredText::Statement) => Speaker::Resident,
            _ if is_resident => Speaker::Resident,
            _ => Speaker::InPower,
        }
    }

    /// The form's venues that a public meeting has already, so that nobody is asked about a host twice. Call it before the write.
    pub(crate) fn list_known_venues(&self, tx: &mut Tx<'_>) -> Result<Vec<String>> {
        let Some((_, at)) = self.officer else { return Ok(Vec::new()) };
        let mut known = Vec::new();

        for (_, text) in
            self.fields.pairs().iter().filter(|(name, text)| !text.is_empty() && self.form.may_name_host(Some(name)))
        {
            known.extend(store::decide::talk::is_known_venue(tx, at, text.trim())?.then(|| text.clone()));
        }
        Ok(known)
    }

    /// Checks the public text of the write that produced the audit log `entries`. Returns `Error::Stopped` if a flagged
    /// sentence has not been cleared.
    pub(crate) fn check_write(
        &self,
        tx: &mut Tx<'_>,
        entries: &[(EntityKind, AuditVerb, Uuid)],
        known_venues: &[String],
    ) -> Result<()> {
        let own = match self.officer {
            Some((_, at)) => Some(at),
            None => find_informal_meeting_place(tx, entries)?,
        };
        let ancestors = own.map(|at| place::ancestors(tx, at)).transpose()?.unwrap_or_default();
        let at = find_village(&ancestors).or(ancestors.first());
        // Only staff can request a review (clearance) of flagged text, because the request records the author's
        // account.
        let place = at.map(|at| at.id).filter(|_| self.officer.is_some());
        let mut parts = self.collect_public_texts(tx, entries, place)?;
        let join =
            |parts: &[PublicFormText]| parts.iter().map(|part| part.text.as_str()).collect::<Vec<_>>().join("\n");
        // A file has a second reader in any case, so only the typed text can ask for one.
        let typed = join(&parts);
        parts.extend(self.collect_attached_texts());
        if parts.is_empty() {
            return Ok(());
        }
        let text = join(&parts);
        // An organisation's text is compared with its whole area. Village by village, it could find out where somebody is registered.
        let organisation = self.ctx.acting_organisation();
        let area = ancestors.iter().rev().take(2).find(|above| organisation.is_some_and(|own| own.place == above.id));
        let speaker = self.find_speaker();
        let known = match area.or(at) {
            None => KnownResidents::default(),
            Some(at) if speaker == Speaker::InPower => known::load_known_residents(tx, at, &text)?,
            Some(at) => known::load_private_persons(tx, at, &text, self.ctx.today)?,
        };

        let author =
            self.officer.map(|(account, _)| Author::load(tx, account, &text, self.ctx.today)).transpose()?.flatten();
        let known = known.without_office_holders(&Vec::from_iter(author.as_ref().map(|author| author.name.clone())));
        // Maps each flagged sentence to the state of its review; `None` if it is already cleared.
        let mut subjects: BTreeMap<ModerationClearanceKey, Option<ClearanceState>> = BTreeMap::new();
        let writes_announcement = place.is_some() && writes_to_announcement_page(tx, entries)?;
        let announces = writes_announcement && !self.ctx.is_marked(Mark::Discloses);
        let collections = match place.filter(|_| announces) {
            Some(village) => store::cash::levy::list_running_collections(tx, village)?,
            None => Vec::new(),
        };
        let organisation_calls =
            organisation.is_some() && (writes_announcement || self.ctx.is_marked(Mark::CallsMeeting));
        // A listed word names its own cause, and brings its own review.
        let is_doubtful = announces
            && entries.iter().any(|(kind, ..)| *kind == EntityKind::Announcement)
            && civic::synonyms::may_put_pressure(&typed)
            && find_harmful_content(&typed, &known).is_empty();
        let needs_second_reader = is_doubtful
            || self.opens_doubtful_survey(tx, entries)?
            || (!collections.is_empty() && may_concern_collection(&typed, &known))
            || collections.iter().any(|title| app::intake::need::mentions_subject(&typed, title))
            || (organisation_calls && may_concern_collection(&typed, &KnownResidents::default()));
        let agreed = self.officer.is_some() && self.fields.has_value(SPOKEN_CONSENT_BUTTON_NAME, "1");
        let titles = match place.filter(|_| speaker == Speaker::InPower && !find_hardship_in_title(&typed).is_empty()) {
            Some(place) => list_written_titles(tx, entries, place)?,
            None => Vec::new(),
        };
        for part in &mut parts {
            let is_title = titles.contains(&normalise_letters(&part.text));
            let is_signed = part.reach == FieldVisibility::Signed
                || (self.form.may_name_host(part.field.as_deref()) && known_venues.contains(&part.text));
            let check = |text: &str| {
                let mut alarms = find_harmful_content(text, &known);
                if is_title {
                    alarms.extend(find_hardship_in_title(text));
                    alarms.sort_by_key(|alarm| alarm.sentence.start);
                }

                alarms.retain(|alarm| speaker.is_bound_by(alarm.harm) && !(is_signed && alarm.harm == HarmKind::Name));
                alarms.retain(|alarm| !author.as_ref().is_some_and(|author| author.gives_own_number(text, alarm)));
                alarms
            };

            let mut alarms = check(&part.text);
            if !alarms.is_empty() && part.field.is_some() {
                part.suggestion = suggest_harmless_text(&part.text, check);
            }
            if needs_second_reader {
                let whole = 0..part.text.len();
                alarms.push(ModerationFinding {
                    harm: HarmKind::Collection,
                    resident: None,
                    sentence: whole.clone(),
                    words: whole,
                });
            }
            for alarm in alarms {
                if let Some(who) = alarm.resident.filter(|_| agreed && self.form.may_name_host(part.field.as_deref())) {
                    notify_once_per_day(tx, &self.ctx, who, ActionOnBehalfKind::Named, &self.ctx.path)?;
                    continue;
                }
                // The second reader reads the whole announcement once, so all its fields share one review.
                let sentence = match alarm.harm {
                    HarmKind::Collection => text.chars().take(REVIEW_TITLE_CHARS_MAX).collect(),
                    _ => part.text.get(alarm.sentence.clone()).unwrap_or_default().to_owned(),
                };
                let subject = (sentence, alarm.harm, alarm.resident);
                if !subjects.contains_key(&subject) && subjects.len() <= FINDINGS_PER_TEXT_MAX {
                    let mut earlier = list_earlier_review_outcomes(tx, place, &subject)?;
                    earlier.retain(|(_, read)| alarm.harm != HarmKind::Collection || *read == text);
                    subjects.insert(
                        subject.clone(),
                        (!is_finding_already_cleared(&earlier, &text)).then(|| initial_clearance_state(&earlier)),
                    );
                }
                if subjects.get(&subject) != Some(&None) {
                    part.alarms.push(alarm);
                }
            }
        }
        parts.retain(|part| !part.alarms.is_empty());
        if !parts.is_empty() {
            let place = place.filter(|_| subjects.len() <= FINDINGS_PER_TEXT_MAX);
            let open = subjects.into_iter().filter_map(|(subject, state)| Some((subject, state?))).collect();
            return Err(Error::Stopped(Box::new(FormBlockedByModeration { parts, text, open, place })));
        }
        if let Some((author, _)) = self.officer.filter(|_| !subjects.is_empty()) {
            for held in clearance::list_held_texts_by_author(tx, author)?.into_iter().filter(|held| held.text == text) {
                clearance::upsert_held_text(tx, &TextAwaitingClearance { form: None, ..held })?;
            }
        }
        Ok(())
    }

    fn opens_doubtful_survey(&self, tx: &mut Tx<'_>, entries: &[(EntityKind, AuditVerb, Uuid)]) -> Result<bool> {
        let opens = matches!(self.form.stored, Some(StoredText::Draft(EntityKind::Survey)));
        let Some((.., id)) = entries.iter().find(|(kind, ..)| opens && *kind == EntityKind::Survey) else {
            return Ok(false);
        };

        Ok(tx.get(civic::id::SurveyId::from(*id))?.needs_second_reader())
    }

    fn collect_attached_texts(&self) -> impl Iterator<Item = PublicFormText> {
        self.attached_texts.iter().filter_map(|(field, text)| {
            let reach = self.form.field_visibility(field).unwrap_or(FieldVisibility::Public);
            let part = PublicFormText { file_field: Some(field.clone()), ..PublicFormText::new(None, text, reach) };

            (reach != FieldVisibility::Private && !text.trim().is_empty()).then_some(part)
        })
    }

    /// The texts that this write makes public.
    fn collect_public_texts(
        &self,
        tx: &mut Tx<'_>,
        entries: &[(EntityKind, AuditVerb, Uuid)],
        place: Option<PlaceId>,
    ) -> Result<Vec<PublicFormText>> {
        let mut parts = Vec::new();
        let mut add = |field: Option<&String>, text: &str, reach| {
            if reach != FieldVisibility::Private && !text.trim().is_empty() {
                parts.push(PublicFormText::new(field.cloned(), text, reach));
            }
        };
        let written =
            |noun| entries.iter().find(|(of, verb, _)| *of == noun && *verb != AuditVerb::End).map(|(.., id)| *id);
        match self.form.stored {
            None => {}
            Some(StoredText::TriagedRows) => {
                for (name, value) in self.fields.pairs() {
                    if name
                        .strip_prefix("title-")
                        .is_some_and(|row| self.fields.all_values(&format!("sorting-{row}")).any(|way| !way.is_empty()))
                    {
                        add(Some(name), value, FieldVisibility::Public);
                    }
                }
                return Ok(parts);
            }
            Some(StoredText::Need) => {
                if let Some(id) = written(EntityKind::Need)
                    && tx.get(NeedId::from(id))?.shown() == DossierTextVisibility::Nothing
                {
                    return Ok(Vec::new());
                }
            }
            Some(StoredText::Draft(noun)) => {
                let texts =
                    place.map(|place| published::list_texts(tx, place, Some(noun))).transpose()?.unwrap_or_default();
                for one in texts.iter().filter(|text| {
                    entries.iter().any(|(of, verb, id)| (*of, *id) == (noun, text.id) && *verb != AuditVerb::End)
                }) {
                    add(None, &one.text, self.form.field_visibility(one.column).unwrap_or(FieldVisibility::Public));
                }
            }
            Some(StoredText::Statement) => {
                if let Some(id) = written(EntityKind::Conversation).filter(|_| self.fields.has_value("find", "show")) {
                    let position = self.fields.value("position").parse::<i64>().ok();
                    for one in conversation::list_statements(tx, id.into())?
                        .iter()
                        .filter(|one| Some(one.position) == position)
                    {
                        add(None, &one.text, FieldVisibility::Public);
                    }
                }
            }
        }
        for (name, value) in self.fields.pairs() {
            add(Some(name), value, self.form.field_visibility(name).unwrap_or(FieldVisibility::Private));
        }
        Ok(parts)
    }
}

/// The letters of the titles of what this write saved. They are found by their columns, because a correction, a batch and a
/// promise each call the field otherwise.
fn list_written_titles(
    tx: &mut Tx<'_>,
    entries: &[(EntityKind, AuditVerb, Uuid)],
    place: PlaceId,
) -> Result<Vec<String>> {
    let mut titles = Vec::new();

    for (noun, columns) in TITLE_COLUMNS.into_iter().filter(|(noun, _)| entries.iter().any(|(kind, ..)| kind == noun)) {
        let texts = published::list_texts(tx, place, Some(noun))?.into_iter();
        let written =
            texts.filter(|text| columns.contains(&text.column) && entries.iter().any(|(.., id)| *id == text.id));
        titles.extend(written.map(|title| normalise_letters(&title.text)));
    }
    Ok(titles)
}

/// Whether the write puts words on an announcement's page, by whichever form: its text, a correction, or an answer below it.
fn writes_to_announcement_page(tx: &mut Tx<'_>, entries: &[(EntityKind, AuditVerb, Uuid)]) -> Result<bool> {
    Ok(match entries.iter().find(|(kind, ..)| matches!(kind, EntityKind::Announcement | EntityKind::Question)) {
        Some((EntityKind::Question, _, id)) => {
            matches!(tx.get(QuestionId::from(*id))?.about, QuestionSubject::Announcement(_))
        }
        found => found.is_some(),
    })
}

/// Finds the place of the informal meeting (talk) that a resident is writing to. The text is checked against that
/// village's names, like staff text.
fn find_informal_meeting_place(tx: &mut Tx<'_>, entries: &[(EntityKind, AuditVerb, Uuid)]) -> Result<Option<PlaceId>> {
    let talk = match entries.iter().find(|(noun, ..)| matches!(noun, EntityKind::Meeting | EntityKind::Point)) {
        Some((EntityKind::Point, _, id)) => tx.get(PointId::from(*id))?.meeting,
        Some((_, _, id)) => MeetingId::from(*id),
        None => return Ok(None),
    };
    Ok(Some(tx.get(talk)?.place))
}

/// Lists the earlier review outcomes for the same flagged sentence, each with the whole text that contained it.
fn list_earlier_review_outcomes(
    tx: &mut Tx<'_>,
    place: Option<PlaceId>,
    subject: &ModerationClearanceKey,
) -> Result<Vec<(ClearanceState, String)>> {
    let (Some(place), (sentence, harm, resident)) = (place, subject) else { return Ok(Vec::new()) };
    let rows = clearance::list_by_sentence(tx, place, *harm, sentence)?.into_iter();
    Ok(rows
        .filter(|RowWithExtraColumn(one, _)| one.resident == *resident)
        .map(|RowWithExtraColumn(one, text)| (one.state, text))
        .collect())
}
