//! After a backup was restored: erases again what persons had erased since it was made. `erased.log` in the folder of data names them,
//! by ids alone; it is the one file that is taken over from before the restore and not from the backup.

use crate::Failure;
use crate::custody::changes;
use crate::installation::{self};
use anyhow::{Context, anyhow};
use civic::id::{AccountId, CountyId, FileId, NeedId, PlaceId, QuestionId, RemovalId, ResidentId};
use std::path::Path;
use store::people::{county::County, erasure};
use store::{Db, Deed, Error};

/// What the worker writes down, and what is read back here.
pub const NAME: &str = "erased.log";

/// What one run did.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Done {
    /// Persons, sign-ins, needs and questions that were erased again.
    pub erased: usize,
    /// Those that need nothing: erased already, or not yet there when the backup was made.
    pub left: usize,
}

/// Whom or what one line names.
#[derive(Clone, Debug)]
enum Whom {
    Resident(ResidentId),
    Account(AccountId),
    Need(NeedId),
    Question(QuestionId),
    Photo(FileId),
    /// Sentences that were taken down at a place, by their marks.
    Sentences(PlaceId, RemovalId, Vec<String>),
}

/// Reads the lines of a file and erases each again. May be run as often as one likes. It passes over moves and closings,
/// because an old or foreign log must not stop a county that runs.
pub fn run(db: &Db, path: &Path) -> Result<Done, Failure> {
    let source = std::fs::read_to_string(path)
        .with_context(|| format!("{} cannot be read", path.display()))
        .map_err(Failure::usage)?;
    let counties = installation::counties(db)?;
    let mut done = Done::default();
    for (n, line) in (1..).zip(source.lines()).filter(|(_, line)| !line.trim().is_empty() && !changes::is_one(line)) {
        let (county, named) = parse(line)
            .ok_or_else(|| Failure::usage(anyhow!("line {n} of {} names nothing that was erased", path.display())))?;
        let Some(county) = counties.iter().find(|one| one.id == county) else {
            done.left += named.len();
            continue;
        };
        for whom in named {
            if erase(db, county, whom)? {
                done.erased += 1;
            } else {
                done.left += 1;
            }
        }
    }
    Ok(done)
}

/// `COUNTY {"accounts":[id..],"at":milliseconds,"need":id,"question":id,"resident":id or null}`. A removal has `place`, `removal`
/// and `sentences`. A withdrawn photo has `photo`.
fn parse(line: &str) -> Option<(CountyId, Vec<Whom>)> {
    let (county, payload) = line.split_once(' ')?;
    let payload: serde_json::Value = serde_json::from_str(payload).ok()?;
    let id = |name: &str| payload.get(name)?.as_str();
    let mut named = Vec::new();
    // The resident first: it takes along the sign-ins that serve nobody else.
    named.extend(id("resident").and_then(ResidentId::parse).map(Whom::Resident));
    for account in payload.get("accounts")?.as_array()? {
        named.push(Whom::Account(AccountId::parse(account.as_str()?)?));
    }
    named.extend(id("need").and_then(NeedId::parse).map(Whom::Need));
    named.extend(id("question").and_then(QuestionId::parse).map(Whom::Question));
    named.extend(id("photo").and_then(FileId::parse).map(Whom::Photo));
    if let Some(removal) = id("removal").and_then(RemovalId::parse) {
        let marks = serde_json::from_value(payload.get("sentences")?.clone()).ok()?;
        named.push(Whom::Sentences(PlaceId::parse(id("place")?)?, removal, marks));
    }
    (!named.is_empty()).then_some((CountyId::parse(county)?, named))
}

/// Whether there was something to erase.
fn erase(db: &Db, county: &County, whom: Whom) -> Result<bool, Failure> {
    let erased = installation::deed(&db.unfenced(), county, move |deed| {
        again(deed, whom.clone()).map(|()| !deed.written().is_empty())
    });
    match erased {
        Ok(erased) => Ok(erased),
        // Came after the backup was made, so the backup has brought nothing back.
        Err(Error::Missing) => Ok(false),
        Err(error) => Err(error.into()),
    }
}

fn again(deed: &mut Deed<'_, '_>, whom: Whom) -> store::Result<()> {
    match whom {
        Whom::Resident(id) => erasure::resident(deed, id),
        Whom::Account(id) => erasure::account(deed, id),
        Whom::Photo(id) => store::revision::withdraw_again(deed, id),
        Whom::Sentences(place, id, marks) => site::wording::remove(deed, place, id, &marks),
        Whom::Question(id) => {
            let question = deed.get(id)?;
            erasure::question(deed, &question)
        }
        Whom::Need(id) => {
            let need = deed.get(id)?;
            if need.erased() == need { Ok(()) } else { erasure::need(deed, &need) }
        }
    }
}
