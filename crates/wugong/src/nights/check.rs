//! Finds damaged pieces and the nights that they spoil.

use super::folder::{Damaged, Folder, Name};
use super::night::{self, Night};
use crate::Failure;
use crate::cli::say;
use anyhow::{Result, anyhow};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;

/// What an examination of a folder found.
#[derive(Debug, Default)]
pub struct Findings {
    /// The file names of the nights without damage.
    pub whole: Vec<String>,
    /// Each damage in words, with the file names of the nights that it spoils.
    pub damage: BTreeMap<String, Vec<String>>,
}

impl Findings {
    /// One line for each damage.
    pub fn lines(&self) -> String {
        let mut text = String::new();
        for (damage, nights) in &self.damage {
            let _ = writeln!(text, "Damage: {damage}. It spoils {}.", nights.join(", "));
        }
        text
    }
}

/// Reads every index and all contents, and verifies each `suspect` piece once.
pub fn examine(folder: &Folder, suspect: impl Fn(Name) -> bool) -> Result<Findings> {
    let mut findings = Findings::default();
    let mut verdicts: BTreeMap<Name, Option<Damaged>> = BTreeMap::new();
    for path in folder.nights()? {
        let (pieces, mut found) = match Night::open(folder, &path) {
            Ok(opened) => (opened.pieces(), BTreeSet::new()),
            Err(damaged) => {
                (night::read_index(&path).unwrap_or_default().into_iter().collect(), BTreeSet::from([damaged.0]))
            }
        };
        for piece in pieces.into_iter().filter(|piece| suspect(*piece)) {
            let verdict = verdicts.entry(piece).or_insert_with(|| folder.read(piece).err());
            found.extend(verdict.as_ref().map(Damaged::to_string));
        }
        let name = path.file_name().unwrap_or_default().to_string_lossy().into_owned();
        if found.is_empty() {
            findings.whole.push(name);
        } else {
            for damage in found {
                findings.damage.entry(damage).or_default().push(name.clone());
            }
        }
    }
    Ok(findings)
}

/// `wugong nights check`.
///
/// # Errors
/// Code 5 for any damage, and for a folder without a night.
pub fn run(folder: &Folder) -> Result<(), Failure> {
    let findings = examine(folder, |_| true)?;
    say(&findings.lines())?;
    for name in &findings.whole {
        say(&format!("{name} is whole.\n"))?;
    }
    if !findings.damage.is_empty() {
        return Err(Failure::unfit(anyhow!(
            "some nights are spoiled. Check the disk, then make a backup or take the named files from a copy of the folder"
        )));
    }
    if findings.whole.is_empty() {
        return Err(Failure::unfit(anyhow!("{} holds no night", folder.root().display())));
    }
    Ok(())
}
