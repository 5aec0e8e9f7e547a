//! The acts that a restore repeats, by table. Add none: a restore lists every other change (`crate::restore`).

use super::Target;
use crate::entity::{self, Entity};
use crate::intake::escalation::LoggedEscalation;
use crate::people::{account, erasure, factor_rule, follower, password_link, subscription, wechat_link};
use crate::{Result, UnitOfWork, args, files, sql};
use civic::build::contribution::Contribution;
use civic::build::resource::Resource;
use civic::cash::levy::HouseholdLevyDue;
use civic::decide::annex::MinutesAnnex;
use civic::decide::kit::OfflineKit;
use civic::decide::point::DiscussionPoint;
use civic::grant::{Granting, Revocation};
use civic::id::{FileId, NeedId, PlaceId, QuestionId, ResidentId};
use civic::intake::duty_phone::DutyPhone;
use civic::intake::follow_up::FollowUp;
use civic::intake::open311::partner::Partner;
use civic::map::layer::Layer;
use civic::people::account::Account;
use civic::people::card::Card;
use civic::people::consent::Consent;
use civic::people::credential::Credential;
use civic::people::standing::Appointment;
use civic::people::term::TermOfOffice;
use civic::programme::announcement::Announcement;
use civic::record::AuditVerb;
use civic::share::honour::Honour;
use civic::time::Day;
use civic::token::StrEnum;
use std::any::Any;

pub(super) type Repeat = fn(&mut UnitOfWork<'_, '_>, Target<'_>) -> Result<()>;
type Watch = fn(&mut UnitOfWork<'_, '_>, &dyn Any) -> Result<()>;

pub(super) struct GrantingTable {
    pub name: &'static str,
    /// The released field of `erased.log` that names its rows.
    pub erasure_field: Option<&'static str>,
    /// Sees every update of an entity. Other tables note a revocation where they delete.
    pub watch: Option<Watch>,
    pub repeat: Repeat,
}

const fn erased(name: &'static str, field: &'static str, repeat: Repeat) -> GrantingTable {
    GrantingTable { name, erasure_field: Some(field), watch: None, repeat }
}

const fn rows(name: &'static str, repeat: Repeat) -> GrantingTable {
    GrantingTable { name, erasure_field: None, watch: None, repeat }
}

const fn watched<K: Entity + Granting>(repeat: Repeat) -> GrantingTable {
    GrantingTable { name: K::TABLE, erasure_field: None, watch: Some(watch::<K>), repeat }
}

const fn changed<K: Entity + Granting>() -> GrantingTable {
    watched::<K>(|uow, target| revoke::<K>(uow, target, AuditVerb::Change).map(drop))
}

/// The resident goes first, because that also erases the accounts that serve nobody else.
pub(super) const GRANTING_TABLES: &[GrantingTable] = &[
    erased("resident", "resident", |uow, target| erasure::erase_resident(uow, target.id.into())),
    erased("account", "accounts", |uow, target| erasure::close_account(uow, target.id.into())),
    erased("need", "need", |uow, target| {
        let need = uow.get(NeedId::from(target.id))?;
        if need.erase_personal_data() == need { Ok(()) } else { erasure::erase_need(uow, &need) }
    }),
    erased("need", "escalated", |uow, target| {
        LoggedEscalation::parse(target.fields).ok_or_else(|| target.corrupt_error("escalated"))?.replay(uow)
    }),
    erased("question", "question", |uow, target| {
        let question = uow.get(QuestionId::from(target.id))?;
        erasure::erase_question(uow, &question)
    }),
    erased("file", "photo", |uow, target| crate::revision::withdraw_photo_after_backup_restore(uow, target.id.into())),
    erased("removal", "removal", remove_sentences),
    changed::<Account>(),
    changed::<Appointment>(),
    changed::<Card>(),
    changed::<Contribution>(),
    changed::<Credential>(),
    changed::<DutyPhone>(),
    changed::<FollowUp>(),
    changed::<HouseholdLevyDue>(),
    changed::<OfflineKit>(),
    changed::<Partner>(),
    changed::<TermOfOffice>(),
    watched::<Consent>(|uow, target| {
        let consent = revoke(uow, target, AuditVerb::End)?;
        crate::intake::need::apply_consent_withdrawal(uow, &consent)
    }),
    watched::<Honour>(|uow, target| revoke::<Honour>(uow, target, AuditVerb::Erase).map(drop)),
    watched::<Resource>(|uow, target| revoke::<Resource>(uow, target, AuditVerb::Erase).map(drop)),
    watched::<MinutesAnnex>(|uow, target| {
        let annex: MinutesAnnex = revoke(uow, target, AuditVerb::Erase)?;
        delete_files(uow, annex.file)
    }),
    watched::<DiscussionPoint>(|uow, target| {
        let point: DiscussionPoint = revoke(uow, target, AuditVerb::Erase)?;
        delete_files(uow, point.voice.into_iter().chain(point.photo))
    }),
    watched::<Announcement>(|uow, target| {
        let announcement: Announcement = revoke(uow, target, AuditVerb::Change)?;
        delete_files(uow, announcement.attachments.files)
    }),
    watched::<Layer>(|uow, target| {
        let layer: Layer = entity::load_by_id(uow.tx, target.id.into())?;
        if layer.ended { Ok(()) } else { crate::map::deactivate_layer(uow, &layer) }
    }),
    rows("matter", |uow, target| crate::lifecycle::privacy::make_private(uow, target.id.into())),
    rows("account_resident", end_link),
    rows("factor_rule", |uow, target| factor_rule::require_at_least(uow, target.read("required", StrEnum::parse)?)),
    rows("password_link", |uow, target| password_link::delete_by_account(uow.tx, target.id.into())),
    rows("wechat_link", |uow, target| wechat_link::delete(uow.tx, target.id.into())),
    rows("subscription", |uow, target| subscription::unsubscribe(uow.tx, target.id.into())),
    rows("digest_phone", |uow, target| crate::wait::digest::delete_phone(uow.tx, target.id.into())),
    // A note that named the matter would show for good who followed it, so all of the account's go.
    rows("matter_follower", |uow, target| follower::delete_by_account(uow.tx, target.id.into())),
    rows("credential_key", |uow, target| {
        delete(
            uow,
            target,
            sql!("DELETE FROM credential_key WHERE county_id = $1 AND credential_id = $2 RETURNING credential_id"),
        )
    }),
    rows("panel_volunteer", |uow, target| {
        delete(
            uow,
            target,
            sql!(
                "DELETE FROM panel_volunteer WHERE county_id = $1 AND resident_id = $2 AND number IS NULL RETURNING resident_id"
            ),
        )
    }),
    rows("sign_up", |uow, target| {
        delete(uow, target, sql!("DELETE FROM sign_up WHERE county_id = $1 AND id = $2 RETURNING id"))
    }),
    rows("booking", |uow, target| {
        delete(uow, target, sql!("DELETE FROM booking WHERE county_id = $1 AND id = $2 RETURNING id"))
    }),
    rows("idea_support", |uow, target| {
        delete(uow, target, sql!("DELETE FROM idea_support WHERE county_id = $1 AND id = $2 RETURNING id"))
    }),
    rows("we_too", |uow, target| {
        delete(uow, target, sql!("DELETE FROM we_too WHERE county_id = $1 AND id = $2 RETURNING id"))
    }),
    rows("visit_note", |uow, target| {
        delete(uow, target, sql!("DELETE FROM visit_note WHERE county_id = $1 AND id = $2 RETURNING id"))
    }),
];

fn watch<K: Entity + Granting>(uow: &mut UnitOfWork<'_, '_>, after: &dyn Any) -> Result<()> {
    let Some(after) = after.downcast_ref::<K>() else { return Ok(()) };
    let Some(before) = uow.tx.fetch_optional::<K>(K::SELECT_BY_ID, args![after.noun_id()])? else { return Ok(()) };
    let by = Revocation { on: after.last_day().unwrap_or(uow.today), now: uow.now };

    if before.is_revoked_in(after, by) { super::note_entity(uow.tx, K::TABLE, after.noun_id(), by.on) } else { Ok(()) }
}

/// Returns the entity as it was.
fn revoke<K: Entity + Granting>(uow: &mut UnitOfWork<'_, '_>, target: Target<'_>, verb: AuditVerb) -> Result<K> {
    let before: K = entity::load_by_id(uow.tx, target.id.into())?;
    let after = before.revoke(Revocation { on: target.read("on", Day::parse)?, now: uow.now });

    if after != before {
        if verb == AuditVerb::Erase { uow.save_erased_entity(&after) } else { uow.update(&after, verb) }?;
    }
    Ok(before)
}

fn delete(uow: &mut UnitOfWork<'_, '_>, target: Target<'_>, statement: &'static str) -> Result<()> {
    uow.tx.revoke_rows(statement, args![target.id]).map(drop)
}

fn delete_files(uow: &mut UnitOfWork<'_, '_>, ids: impl IntoIterator<Item = FileId>) -> Result<()> {
    ids.into_iter().try_for_each(|id| files::delete(uow.tx, id))
}

fn end_link(uow: &mut UnitOfWork<'_, '_>, target: Target<'_>) -> Result<()> {
    let resident = target.read("for", ResidentId::parse)?;
    let ended_on = target.read("on", Day::parse)?.plus_days(1);

    for link in account::list_links_by_account(uow.tx, target.id.into())? {
        if link.resident == resident && link.is_valid_on(ended_on) {
            account::update_resident_link(uow.tx, &link.end_immediately(ended_on))?;
        }
    }
    Ok(())
}

fn remove_sentences(uow: &mut UnitOfWork<'_, '_>, target: Target<'_>) -> Result<()> {
    let place = target.read("place", PlaceId::parse)?;
    let marks = target.fields.get("sentences").cloned().unwrap_or_default();
    let marks: Vec<String> = serde_json::from_value(marks).map_err(|_| target.corrupt_error("sentences"))?;

    crate::moderation::published::remove_sentences_by_digest(uow, place, target.id.into(), &marks).map(drop)
}
