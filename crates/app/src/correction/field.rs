//! 修改: the typed values and public texts of a page, each with the rule that checks a new one.

use super::{
    Change, Scene, Write, decisions, meetings, money, needs, parse_day, parse_sum, programme, register, works, write,
};
use crate::error::OrRefuse;
use crate::{Error, Result};
use civic::people::standing::Action;
use civic::record::EntityKind;
use civic::revision::mistake::Obstacle;
use civic::revision::value::{TypedValue, ValueInput, ValueReach};
use civic::revision::{RevisableField, RevisablePageKind, Revision, RevisionRefusal};
use civic::token::StrEnum;
use store::entity::Entity;
use store::revision::{RevisableItem, RevisableItemContent, RevisionChange, list_revisable_items, quote_in_history};
use store::{Tx, UnitOfWork};
use uuid::Uuid;

/// Checks the right value by the record's own rule.
type Rule = Box<dyn FnOnce(&Scene, &str) -> Result<Write> + Send>;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FieldName {
    Text(RevisableField),
    Value(TypedValue),
}

pub struct Field {
    pub name: FieldName,
    pub noun: EntityKind,
    pub subject: Uuid,
    /// Today's value, as it is typed. A choice is its Chinese label.
    pub value: String,
    pub choices: Vec<String>,
    /// The permission that changes it, if that is not the page's own.
    pub action: Option<Action>,
    rule: std::result::Result<Rule, Obstacle>,
}

impl FieldName {
    pub fn token(self) -> &'static str {
        match self {
            Self::Text(text) => text.field,
            Self::Value(value) => value.as_str(),
        }
    }

    pub const fn input(self) -> ValueInput {
        match self {
            Self::Text(text) if text.lines => ValueInput::Lines,
            Self::Text(_) => ValueInput::Line,
            Self::Value(value) => value.input(),
        }
    }

    pub fn reach(self) -> ValueReach {
        match self {
            Self::Text(text) if ["doer", "seen"].contains(&text.field) => ValueReach::Signed,
            Self::Text(_) => ValueReach::Public,
            Self::Value(value) => value.reach(),
        }
    }
}

impl Field {
    pub(super) fn new<K: Entity>(
        name: TypedValue,
        of: &K,
        value: impl Into<String>,
        rule: impl FnOnce(K, &Scene, &str) -> Result<Write> + Send + 'static,
    ) -> Self {
        let own = of.clone();
        Self {
            name: FieldName::Value(name),
            noun: K::NOUN,
            subject: of.noun_id(),
            value: value.into(),
            choices: Vec::new(),
            action: None,
            rule: Ok(Box::new(|scene, typed| rule(own, scene, typed))),
        }
    }

    /// `options` have a label each. Today's value is offered in any case.
    pub(super) fn choice<K: Entity, T: Send + 'static>(
        name: TypedValue,
        of: &K,
        value: String,
        options: Vec<(String, T)>,
        rule: impl FnOnce(K, &Scene, T) -> Result<Write> + Send + 'static,
    ) -> Self {
        let mut choices: Vec<String> = options.iter().map(|(label, _)| label.clone()).collect();
        if !choices.contains(&value) {
            choices.insert(0, value.clone());
        }

        let field = Self::new(name, of, value, move |own, scene, typed| {
            let chosen = options.into_iter().find(|(label, _)| label == typed);
            rule(own, scene, chosen.ok_or_else(|| Error::invalid("field-choose", Some("text")))?.1)
        });
        Self { choices, ..field }
    }

    /// A value that the form shows only to say why it stays.
    pub(super) fn locked<K: Entity>(name: TypedValue, of: &K, value: String, obstacle: Obstacle) -> Self {
        Self::new(name, of, value, |_, _, _| Err(Error::Forbidden)).provided(Err(obstacle))
    }

    fn from_text(item: RevisableItem) -> Option<Self> {
        let RevisableItemContent::Text(part, before) = item.content.clone() else { return None };
        let (noun, subject, value) = (item.noun, item.subject, before.clone());
        let is_open = Obstacle::Voted.refuse_if(item.fixed);

        let rule: Rule = Box::new(move |scene, typed| {
            let (text, origin) = (part.parse(typed).refuse()?, scene.origin);
            Ok(write(move |uow, reason| {
                if let Some(matter) = origin.matter {
                    crate::intake::proposal::check_text_is_no_proposal(uow.tx, matter, &before)?;
                }
                if part.field == "beneficiaries" {
                    crate::build::job_result::check_beneficiaries_fit_roll(uow, origin.place, &text)?;
                }
                Ok(item.apply_revision(uow, origin, &RevisionChange::Text(part, text), reason)?)
            }))
        });
        let name = FieldName::Text(part);
        Some(Self { name, noun, subject, value, choices: Vec::new(), action: None, rule: is_open.map(|()| rule) })
    }

    #[must_use]
    pub(super) fn provided(self, is_open: std::result::Result<(), Obstacle>) -> Self {
        Self { rule: is_open.and(self.rule), ..self }
    }

    #[must_use]
    pub(super) fn needing(self, action: Action) -> Self {
        Self { action: Some(action), ..self }
    }

    pub fn obstacle(&self) -> Option<Obstacle> {
        self.rule.as_ref().err().copied()
    }

    pub(super) fn is_subject_of(&self, asked: &Revision) -> bool {
        asked.subject == self.subject
            && asked.field.as_deref() == Some(self.name.token())
            && asked.before.as_ref() == Some(&self.value)
    }

    /// The typed value as it would be stored, so that 5万 and 50000 are the same.
    fn normalise(&self, typed: &str) -> Result<String> {
        Ok(match self.name.input() {
            ValueInput::Day => parse_day(typed)?.to_string(),
            ValueInput::Sum => parse_sum(typed)?.to_string(),
            ValueInput::Line | ValueInput::Lines | ValueInput::Choice => typed.trim().replace("\r\n", "\n"),
        })
    }

    pub fn check(self, scene: &Scene, typed: &str) -> Result<Write> {
        self.rule.map_err(|obstacle| RevisionRefusal::Closed { obstacle }).refuse()?(scene, typed)
    }
}

impl Scene {
    /// The fields of each record stand together, in the order of the records.
    pub fn list_fields(&self, tx: &mut Tx<'_>, kind: RevisablePageKind) -> Result<Vec<Field>> {
        let mut fields = match kind {
            RevisablePageKind::Matter => needs::list_fields_of_matter(tx, self)?,
            RevisablePageKind::Need => needs::list_fields_of_need(tx, self)?,
            RevisablePageKind::Talk => meetings::list_fields(tx, self)?,
            RevisablePageKind::Promise => decisions::list_fields_of_promise(tx, self)?,
            RevisablePageKind::Resolution => decisions::list_fields_of_resolution(tx, self)?,
            RevisablePageKind::Project => works::list_fields_of_project(tx, self)?,
            RevisablePageKind::Doorstep => works::list_fields_of_job(tx, self)?,
            RevisablePageKind::Works => works::list_fields_of_diary_note(tx, self)?,
            RevisablePageKind::WorkOrder => works::list_fields_of_work_order(tx, self)?,
            RevisablePageKind::Bill => money::list_fields_of_bill(tx, self)?,
            RevisablePageKind::Task => programme::list_fields_of_task(tx, self)?,
            RevisablePageKind::Organisation => register::list_fields_of_organisation(tx, self)?,
            _ => Vec::new(),
        };
        fields.extend(list_revisable_items(tx, kind, self.origin.page)?.into_iter().filter_map(Field::from_text));

        let mut ranks = std::collections::BTreeMap::new();
        for field in &fields {
            let next = ranks.len();
            ranks.entry(field.subject).or_insert(next);
        }
        fields.sort_by_key(|field| (ranks.get(&field.subject).copied(), matches!(field.name, FieldName::Value(_))));
        Ok(fields)
    }

    /// Saves one field, or asks the second post to. Returns whether it waits for that post.
    pub fn correct(&self, uow: &mut UnitOfWork<'_, '_>, field: Field, typed: &str, reason: &str) -> Result<bool> {
        let after = field.normalise(typed)?;
        if after == field.value {
            return Ok(false);
        }

        // A text writes its own revision, as the edit forms of topics and facilities do.
        let FieldName::Value(value) = field.name else {
            return field.check(self, &after)?(uow, reason).map(|()| false);
        };

        let is_masked = matches!(value.reach(), ValueReach::Public | ValueReach::Host);
        let mut quote = |text: &str| {
            if is_masked { quote_in_history(uow.tx, self.origin.place, text) } else { Ok(text.to_owned()) }
        };
        let change = Change {
            noun: field.noun,
            subject: field.subject,
            token: value.as_str(),
            before: quote(&field.value)?,
            after: quote(&after)?,
            is_public: value.is_public(),
            needs_agreement: value.needs_agreement(&field.value, &after),
        };
        Ok(self.write_or_ask(uow, change, field.check(self, &after)?, reason)?.asked_by.is_some())
    }
}
