//! `wugong backup FOLDER --pieces`: stores the parts of a backup as pieces, and gives the night its index last.

use super::check;
use super::folder::{Folder, Name};
use super::intake::Intake;
use super::night::{self, Contents, Night};
use super::tier::{Tier, Tiers};
use crate::archive::{Manifest, Target, Writer};
use crate::backup::{self, Made};
use crate::installation;
use crate::settings::Settings;
use anyhow::{Result, bail};
use civic::time::Timestamp;
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::io;
use std::path::{Path, PathBuf};
use std::rc::Rc;

/// Tables that keep who answered apart from what was answered. They are cut without regard to the night before, because tiers would
/// tell which rows came on the same day, even after that day's night is pruned.
pub const WITHOUT_TIERS: [&str; 4] = ["poll_sheet", "survey_choice", "survey_part", "survey_remark"];

/// A night that was stored. It is whole, whatever was found in older ones.
#[derive(Debug)]
pub struct Stored {
    /// As for an archive. `path` is the index, and `bytes` counts all pieces of the night, new or not.
    pub made: Made,
    /// Bytes that this backup wrote.
    pub written: u64,
    /// Pieces that were damaged and are sound again.
    pub mended: Vec<PathBuf>,
    /// One line for each damage that the backup met and could not mend, with the nights that it spoils. Empty without any.
    pub spoiled: String,
}

impl Stored {
    /// What the terminal says of it, after the words of [`backup::words`].
    pub fn words(&self) -> String {
        let mut text = format!("This night added {} KiB to the folder.\n", self.written.div_ceil(1024));
        for path in &self.mended {
            let _ = writeln!(text, "The piece {} was damaged and is written anew. Check the disk.", path.display());
        }
        text + &self.spoiled
    }
}

/// Stores a night of what the settings name in the folder `root`. Waits for other commands that use the folder.
///
/// # Errors
/// When the database cannot be read or the folder cannot be written. Older nights stay as they were.
pub fn run(settings: &Settings, root: &Path, now: Timestamp) -> Result<Stored> {
    // Opening what is not there would make it.
    if let Some(file) = installation::file_of(settings).filter(|file| !file.exists()) {
        bail!("there is no database at {}, so {}", file.display(), installation::NO_COUNTY);
    }
    let folder = Folder::filling(root)?;
    let mut at = now;
    while folder.index(at).symlink_metadata().is_ok() {
        at = at.plus_seconds(1);
    }
    let path = folder.index(at);
    let mut earlier = folder.nights()?;
    earlier.retain(|other| *other < path);
    let last = earlier.iter().rev().find_map(|other| Night::open(&folder, other).ok());
    let last_unreadable = earlier.last().is_some_and(|other| Night::open(&folder, other).is_err());
    let (known, before) = last.map(|last| (last.pieces(), last.contents.tiers)).unwrap_or_default();
    let intake = Intake::new(folder, known);
    let draft = Draft { intake, path: path.clone(), before, tiers: BTreeMap::new(), open: None, pending: Vec::new() };
    let draft = Rc::new(RefCell::new(draft));
    let made = backup::fill(settings, Writer::onto(Box::new(Rc::clone(&draft))), root, now, None);
    let mut draft = draft.borrow_mut();
    let intake = &mut draft.intake;
    let made = Made { path, ..made.inspect_err(|_| intake.abandon())? };
    // The night is there whatever comes of its note.
    if let Err(error) = backup::note(settings, &made, now) {
        tracing::warn!("the backup is whole and could not be noted: {error:#}");
    }
    let Intake { folder, damaged, written, .. } = &*intake;
    let mended: Vec<PathBuf> =
        damaged.iter().filter(|name| folder.read(**name).is_ok()).map(|name| folder.path(*name)).collect();
    let spoiled = if last_unreadable || mended.len() < damaged.len() {
        check::examine(folder, |name| damaged.contains(&name))?.lines()
    } else {
        String::new()
    };
    Ok(Stored { made, written: *written, mended, spoiled })
}

/// The part that is being written.
enum Open {
    Table { name: String, tier: Box<Tier> },
    Other { compress: bool },
}

/// A night that is being written.
struct Draft {
    intake: Intake,
    /// Where its index will lie.
    path: PathBuf,
    /// The tiers of the night before and of this one, by part.
    before: BTreeMap<String, Tiers>,
    tiers: BTreeMap<String, Tiers>,
    open: Option<Open>,
    /// Of a table, the line that has not ended yet. Of another part, all its bytes so far.
    pending: Vec<u8>,
}

impl Draft {
    fn begin(&mut self, name: &str, compress: bool) -> io::Result<()> {
        self.close()?;
        self.open = Some(match name.strip_prefix("tables/").and_then(|name| name.strip_suffix(".jsonl")) {
            Some(table) => {
                let before = self.before.remove(name).filter(|_| !WITHOUT_TIERS.contains(&table)).unwrap_or_default();
                Open::Table { name: name.to_owned(), tier: Box::new(Tier::new(&before)) }
            }
            None => Open::Other { compress },
        });
        Ok(())
    }

    fn more(&mut self, bytes: &[u8]) -> io::Result<()> {
        let Some(Open::Table { tier, .. }) = &mut self.open else {
            self.pending.extend_from_slice(bytes);
            return Ok(());
        };
        for line in bytes.split_inclusive(|byte| *byte == b'\n') {
            self.pending.extend_from_slice(line);
            if line.ends_with(b"\n") {
                tier.push(&mut self.intake, &self.pending)?;
                self.pending.clear();
            }
        }
        Ok(())
    }

    fn close(&mut self) -> io::Result<()> {
        let pending = std::mem::take(&mut self.pending);
        match self.open.take() {
            Some(Open::Table { name, mut tier }) => {
                if !pending.is_empty() {
                    tier.push(&mut self.intake, &pending)?;
                }
                self.tiers.insert(name, tier.finish(&mut self.intake)?);
            }
            Some(Open::Other { compress }) => {
                self.intake.keep(&pending, compress)?;
            }
            None => {}
        }
        Ok(())
    }

    /// Stores the contents and the index. Answers the bytes of all pieces of the night on the disk.
    fn publish(&mut self, manifest: Manifest) -> io::Result<u64> {
        self.close()?;
        let contents = Contents { manifest, tiers: std::mem::take(&mut self.tiers) };
        // A check verifies pieces only. So a night gets no index unless its pieces add up to its tables.
        for part in contents.manifest.parts.iter().filter(|part| contents.tiers.contains_key(&part.name)) {
            contents.read(&self.intake.folder, part, &mut |_| Ok(())).map_err(io::Error::other)?;
        }
        let mut tier = Tier::new(&[]);
        for line in serde_json::to_vec_pretty(&contents)?.split_inclusive(|byte| *byte == b'\n') {
            tier.push(&mut self.intake, line)?;
        }
        let index: Vec<Name> = tier.finish(&mut self.intake)?.iter().flatten().map(|cut| cut.piece).collect();
        let text = night::index_text(&index);
        let (night, mut bytes) = (Night { index, contents }, 0);
        for piece in night.pieces() {
            bytes += self.intake.folder.path(piece).metadata()?.len();
        }
        self.intake.publish(&self.path, text.as_bytes())?;
        Ok(bytes)
    }
}

/// The writer owns its target, and [`run`] needs the draft afterwards.
impl Target for Rc<RefCell<Draft>> {
    fn begin(&mut self, name: &str, compress: bool) -> io::Result<()> {
        self.borrow_mut().begin(name, compress)
    }
    fn more(&mut self, bytes: &[u8]) -> io::Result<()> {
        self.borrow_mut().more(bytes)
    }
    fn seal(self: Box<Self>, manifest: Manifest) -> io::Result<u64> {
        let mut draft = self.borrow_mut();
        draft.publish(manifest)
    }
}
