//! 记错了: 修改 corrects a page's typed values, and 撤回 takes one of its older steps back. The pages and the second post
//! use the same lists.

mod decisions;
mod field;
mod meetings;
mod money;
mod needs;
mod programme;
mod register;
mod step;
mod works;

pub use field::{Field, FieldName};
pub use register::check_organisation_name_is_free;
pub use step::OlderStep;

use crate::error::OrRefuse;
use crate::{Error, Locale, Result};
use civic::id::PlaceId;
use civic::money::Fen;
use civic::record::{AuditVerb, EntityKind};
use civic::refusal::TextFieldError;
use civic::revision::{Revision, RevisionKind, RevisionRefusal};
use civic::rules::{Rules, RulesInForce};
use civic::time::{CountyTimeZone, Day};
use std::sync::Arc;
use store::entity::Entity;
use store::revision::RevisedPageRef;
use store::{Tx, UnitOfWork};
use uuid::Uuid;

/// The page on which corrections are made. Their before and after are stored in the words of `zh`.
#[derive(Clone)]
pub struct Scene {
    pub origin: RevisedPageRef,
    pub path: Vec<PlaceId>,
    /// The place of the user's highest post on that path.
    pub seat: PlaceId,
    pub rules: Arc<Rules>,
    pub zh: Locale,
    pub today: Day,
    pub zone: CountyTimeZone,
}

/// Saves a checked correction, given its reason.
type Write = Box<dyn FnOnce(&mut UnitOfWork<'_, '_>, &str) -> Result<()> + Send>;

/// What a correction says in the history.
struct Change {
    noun: EntityKind,
    subject: Uuid,
    token: &'static str,
    before: String,
    after: String,
    is_public: bool,
    needs_agreement: bool,
}

fn write(then: impl FnOnce(&mut UnitOfWork<'_, '_>, &str) -> Result<()> + Send + 'static) -> Write {
    Box::new(then)
}

fn save(uow: &mut UnitOfWork<'_, '_>, one: &impl Entity) -> Result<()> {
    Ok(uow.update(one, AuditVerb::Correct).map(drop)?)
}

fn write_one(one: impl Entity) -> Write {
    write(move |uow, _| save(uow, &one))
}

fn parse_day(typed: &str) -> Result<Day> {
    Day::parse(typed).ok_or_else(|| Error::invalid("revision-no-day", Some("text")))
}

fn parse_sum(typed: &str) -> Result<Fen> {
    Fen::parse_yuan(typed).ok_or_else(|| Error::invalid("revision-no-sum", Some("text")))
}

fn parse_line(typed: &str, max: usize) -> Result<String> {
    civic::text::parse_line(typed, max)
        .map_err(|error| RevisionRefusal::Text(TextFieldError::for_field("text")(error)))
        .refuse()
}

fn format_optional_day(day: Option<Day>) -> String {
    day.map(|day| day.to_string()).unwrap_or_default()
}

impl Scene {
    fn rules_today(&self) -> RulesInForce<'_> {
        self.rules.rules_in_force_at(&self.path, self.today)
    }

    /// Puts it right, or asks the second post to. A new request takes the place of an earlier one.
    fn write_or_ask(
        &self,
        uow: &mut UnitOfWork<'_, '_>,
        change: Change,
        write: Write,
        reason: &str,
    ) -> Result<Revision> {
        let revision = Revision {
            id: uow.new_id(),
            place: self.origin.place,
            matter: self.origin.matter.filter(|_| change.is_public),
            page: self.origin.page,
            noun: change.noun,
            subject: change.subject,
            field: Some(change.token.to_owned()),
            kind: if change.needs_agreement { RevisionKind::Asked } else { RevisionKind::Corrected },
            before: Some(change.before),
            after: Some(change.after),
            reason: Some(reason.to_owned()),
            on: uow.today,
            role: uow.actor.role,
            asked_by: uow.actor.account.filter(|_| change.needs_agreement),
        };

        let is_replaced = |asked: &Revision| (asked.subject, &asked.field) == (revision.subject, &revision.field);
        for earlier in store::revision::list_asked(uow.tx, self.origin.page)?.into_iter().filter(is_replaced) {
            uow.update(&Revision { kind: RevisionKind::Declined, ..earlier }, AuditVerb::End)?;
        }
        if !change.needs_agreement {
            write(uow, reason)?;
        }

        uow.insert(&revision, AuditVerb::Create)?;
        Ok(revision)
    }

    /// Runs the rule once more, because things may have moved on since the request.
    pub fn check_request(&self, tx: &mut Tx<'_>, asked: &Revision) -> Result<Write> {
        let kind = asked.find_page_kind().ok_or(Error::NotFound)?;

        if asked.typed_value().is_some() {
            let field = self.list_fields(tx, kind)?.into_iter().find(|field| field.is_subject_of(asked));
            field.ok_or(RevisionRefusal::Outdated).refuse()?.check(self, asked.after.as_deref().unwrap_or_default())
        } else {
            let step = self.list_steps(tx, kind)?.into_iter().find(|step| step.is_subject_of(asked));
            step.ok_or(RevisionRefusal::Outdated).refuse()?.check()
        }
    }
}
