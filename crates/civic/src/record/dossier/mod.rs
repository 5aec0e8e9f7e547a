//! A dossier: everything of one matter that can be checked, taken as one archive. Taking one is an entry of its own, which holds the
//! digest of the list of all parts. So one seal of the county's record speaks for every byte of the archive, and whoever has that seal
//! needs neither the rest of the record nor the county (docs/decisions/0100-dossier.md).

mod check;

pub use check::{Fault, Parts, Report, check};

use super::{Hash, Noun, Recorded, Sheet};
use crate::decide::matter::Matter;
use crate::id::{DossierId, MatterId};
use crate::people::standing::{Action, Post};
use crate::refusals;
use crate::time::{Day, Timestamp};
use crate::wait::never_waits;
use uuid::Uuid;

/// What the part with the seal calls the archive.
pub const FORMAT: &str = "wugong.dossier.2";
/// The formats that are read. The first has no withheld entries.
pub const FORMATS: [&str; 2] = ["wugong.dossier.1", FORMAT];
/// The part that says which entry seals the archive.
pub const SEAL: &str = "seal.json";
/// The list of every other part with its SHA-256, as `sha256sum` writes and checks it.
pub const SUMS: &str = "SHA256SUMS";
/// What the archive is about, and its files.
pub const ABOUT: &str = "about.json";
/// The entries of the matter.
pub const RECORD: &str = "record.jsonl";
/// Everything that they are about, as it stands now.
pub const THINGS: &str = "things.jsonl";
/// For people.
pub const INDEX: &str = "index.html";
/// The folder of rule packs.
pub const RULES: &str = "rules/";
/// The folder of photos and papers.
pub const FILES: &str = "files/";

/// What a file of a matter shows; it decides for whom the archive holds it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Shows {
    /// A place, for everybody.
    Place,
    /// The signed sheet of a meeting: names and signatures.
    Minutes,
    /// The signed paper of an acceptance.
    Acceptance,
}

impl Shows {
    /// What somebody has to be allowed there to see it; nothing for what everybody sees.
    pub const fn asks(self) -> Option<Action> {
        match self {
            Self::Place => None,
            Self::Minutes => Some(Action::KeepMeeting),
            Self::Acceptance => Some(Action::ConfirmWorks),
        }
    }
}

/// The facts in which a noun names files.
pub const FILE_FACTS: &[(&str, Shows)] =
    &[("photos", Shows::Place), ("scans", Shows::Minutes), ("papers", Shows::Acceptance)];

/// The entries that one archive holds at most: a matter with many large meetings has some thousands.
pub const ENTRIES_MAX: i64 = 50_000;

/// That a dossier was taken.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Dossier {
    pub id: DossierId,
    pub matter: MatterId,
    /// How many entries it holds.
    pub entries: i64,
    /// SHA-256 of [`SUMS`].
    pub sums: [u8; 32],
    /// SHA-256 of the archive before its seal was added.
    pub body: [u8; 32],
    /// Whether papers with names and signatures are in it.
    pub papers: bool,
    /// In which post it was taken; `None` for who keeps the machine.
    pub post: Option<Post>,
    pub taken_on: Day,
    pub recorded_at: Timestamp,
}

refusals! {
    /// Why no dossier is taken.
    #[derive(Copy)]
    pub enum DossierRefusal {
        /// The matter is not public, or goes on in another one.
        NotHere => Conflict("refusal-dossier-not-here"),
        /// It has too many entries for one archive.
        TooLarge { max: i64 } => Conflict("refusal-dossier-too-large").values(max),
        /// Something happened to the matter while it was put together.
        Moved => Conflict("refusal-dossier-moved"),
        /// The archive lay here for some days and is gone.
        Gone => Conflict("refusal-dossier-gone"),
    }
}

/// Whether a dossier of a matter with so many entries can be taken.
pub fn may_take(matter: &Matter, entries: i64) -> Result<(), DossierRefusal> {
    if !matter.is_public() || matter.merged_into.is_some() {
        return Err(DossierRefusal::NotHere);
    }
    if entries > ENTRIES_MAX {
        return Err(DossierRefusal::TooLarge { max: ENTRIES_MAX });
    }
    Ok(())
}

never_waits!(Dossier);

impl Recorded for Dossier {
    const NOUN: Noun = Noun::Dossier;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        vec![self.matter]
    }
    fn facts(&self, sheet: &mut Sheet<'_>) {
        sheet.id("matter", self.matter);
        sheet.int("entries", self.entries);
        sheet.word("sums", &Hash(self.sums).hex());
        sheet.word("body", &Hash(self.body).hex());
        sheet.yes("papers", self.papers);
        sheet.token_or_none("post", self.post);
        sheet.day("taken_on", self.taken_on);
        sheet.at("recorded_at", self.recorded_at);
    }
}
