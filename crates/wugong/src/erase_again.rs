//! After a restore, replays the erasures made since the backup. `erased.log` in the data folder lists them by id only;
//! it is the one file that is kept from before the restore rather than taken from the backup.

use crate::custody::changes;
use anyhow::{Context, anyhow};
use civic::id::{AccountId, CountyId, FileId, NeedId, PlaceId, QuestionId, RemovalId, ResidentId};
use installation::CommandFailure;
use std::path::Path;
use store::intake::escalation::LoggedEscalation;
use store::people::county::County;
use store::people::erasure;
use store::{Db, Error, UnitOfWork};

/// The file that the worker appends erasures to.
pub const ERASURE_LOG_FILE_NAME: &str = "erased.log";

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ErasureReplayCounts {
    /// The number of persons, accounts, needs and questions that were erased again.
    pub erased: usize,
    /// The number of items that needed no action: already erased, or created after the backup.
    pub left: usize,
}

#[derive(Clone, Debug)]
enum ErasureTarget {
    Resident(ResidentId),
    Account(AccountId),
    Need(NeedId),
    Question(QuestionId),
    Photo(FileId),
    /// A need that was taken away from a lower office.
    Escalation(LoggedEscalation),
    /// Sentences that were removed from the texts of one place, such as a village, identified by their hashes.
    Sentences(PlaceId, RemovalId, Vec<String>),
}

/// Replays each erasure in the file. Idempotent. Lines about a county's hosting state are skipped, because an old or
/// foreign log must not stop a running county.
pub fn replay_erasures(db: &Db, path: &Path) -> Result<ErasureReplayCounts, CommandFailure> {
    let source = std::fs::read_to_string(path)
        .with_context(|| format!("{} cannot be read", path.display()))
        .map_err(CommandFailure::from_usage_error)?;
    let counties = installation::list_counties(db)?;
    let mut done = ErasureReplayCounts::default();
    for (n, line) in
        (1..).zip(source.lines()).filter(|(_, line)| !line.trim().is_empty() && !changes::is_hosting_state_line(line))
    {
        let (county, named) = parse_erasure_line(line).ok_or_else(|| {
            CommandFailure::from_usage_error(anyhow!("line {n} of {} names nothing that was erased", path.display()))
        })?;
        let Some(county) = counties.iter().find(|one| one.id == county) else {
            done.left += named.len();
            continue;
        };
        for whom in named {
            if erase_if_present(db, county, whom)? {
                done.erased += 1;
            } else {
                done.left += 1;
            }
        }
    }
    Ok(done)
}

/// Parses a line of `erased.log`: `COUNTY {"accounts":[id..],"at":milliseconds,"need":id,"question":id,"resident":id or
/// null}`. A text removal has `place`, `removal` and `sentences`. A withdrawn photo has `photo`.
fn parse_erasure_line(line: &str) -> Option<(CountyId, Vec<ErasureTarget>)> {
    let (county, payload) = line.split_once(' ')?;
    let payload: serde_json::Value = serde_json::from_str(payload).ok()?;
    let id = |name: &str| payload.get(name)?.as_str();
    let mut named = Vec::new();
    // The resident goes first, because that also erases the accounts that serve nobody else.
    named.extend(id("resident").and_then(ResidentId::parse).map(ErasureTarget::Resident));
    for account in payload.get("accounts")?.as_array()? {
        named.push(ErasureTarget::Account(AccountId::parse(account.as_str()?)?));
    }
    named.extend(id("need").and_then(NeedId::parse).map(ErasureTarget::Need));
    named.extend(id("question").and_then(QuestionId::parse).map(ErasureTarget::Question));
    named.extend(id("photo").and_then(FileId::parse).map(ErasureTarget::Photo));
    named.extend(LoggedEscalation::parse(&payload).map(ErasureTarget::Escalation));
    if let Some(removal) = id("removal").and_then(RemovalId::parse) {
        let marks = serde_json::from_value(payload.get("sentences")?.clone()).ok()?;
        named.push(ErasureTarget::Sentences(PlaceId::parse(id("place")?)?, removal, marks));
    }
    (!named.is_empty()).then_some((CountyId::parse(county)?, named))
}

/// Erases one target and returns whether anything changed.
fn erase_if_present(db: &Db, county: &County, whom: ErasureTarget) -> Result<bool, CommandFailure> {
    let erased = installation::write_as_operator(&db.to_operator_handle(), county, move |uow| {
        erase_target(uow, whom.clone()).map(|()| !uow.written_audit_entries().is_empty())
    });
    match erased {
        Ok(erased) => Ok(erased),
        // The target was created after the backup, so the restore did not bring it back.
        Err(Error::Missing) => Ok(false),
        Err(error) => Err(error.into()),
    }
}

fn erase_target(uow: &mut UnitOfWork<'_, '_>, whom: ErasureTarget) -> store::Result<()> {
    match whom {
        ErasureTarget::Escalation(logged) => logged.replay(uow),
        ErasureTarget::Resident(id) => erasure::erase_resident(uow, id),
        ErasureTarget::Account(id) => erasure::close_account(uow, id),
        ErasureTarget::Photo(id) => store::revision::withdraw_photo_after_backup_restore(uow, id),
        ErasureTarget::Sentences(place, id, marks) => {
            app::moderation::decision::remove_marked_sentences(uow, place, id, &marks)
        }
        ErasureTarget::Question(id) => {
            let question = uow.get(id)?;
            erasure::erase_question(uow, &question)
        }
        ErasureTarget::Need(id) => {
            let need = uow.get(id)?;
            if need.erase_personal_data() == need { Ok(()) } else { erasure::erase_need(uow, &need) }
        }
    }
}
