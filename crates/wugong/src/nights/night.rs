//! One night: its index names the pieces of its contents, and the contents name the pieces of every part.

use super::folder::{BYTES_MAX, Damaged, Folder, Name};
use super::tier::{Lines, TIERS_MAX, Tiers};
use crate::archive::{Manifest, Part};
use anyhow::Result;
use civic::hex::hex;
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};
use std::collections::{BTreeMap, BTreeSet};
use std::fs::File;
use std::io::{self, Read};
use std::path::Path;

/// The first line of an index.
const FORMAT: &str = "wugong.night.1";

/// The text of an index that names these pieces of contents.
pub fn index_text(pieces: &[Name]) -> String {
    let mut text = format!("{FORMAT}\n");
    for piece in pieces {
        text.push_str(&piece.to_string());
        text.push('\n');
    }
    format!("{text}end {}\n", Name::of(text.as_bytes()))
}

/// The pieces of contents that an index names, in their order.
pub fn read_index(path: &Path) -> Result<Vec<Name>, Damaged> {
    let damaged = |why: &str| Damaged(format!("the index {} {why}", path.display()));
    let mut text = String::new();
    File::open(path)
        .and_then(|file| file.take(BYTES_MAX).read_to_string(&mut text))
        .map_err(|error| damaged(&format!("cannot be read ({error})")))?;
    let pieces: Vec<Name> = text.lines().filter_map(Name::parse).collect();
    match text.split_once('\n') {
        _ if text == index_text(&pieces) => Ok(pieces),
        Some((format, _)) if format != FORMAT && format.starts_with("wugong.night.") => {
            Err(damaged("has another format: a newer program made it"))
        }
        _ => Err(damaged("is cut short or damaged")),
    }
}

/// What a night holds.
#[derive(Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Contents {
    /// As in an archive.
    pub manifest: Manifest,
    /// The tiers of each table, by the name of its part. Every other part is the one piece that its SHA-256 names.
    pub tiers: BTreeMap<String, Tiers>,
}

impl Contents {
    /// Gives the bytes of a part to `take`, and compares them with the manifest.
    ///
    /// # Errors
    /// [`Damaged`], or the error of `take`. The caller must then drop what it took.
    pub fn read(&self, folder: &Folder, part: &Part, take: &mut dyn FnMut(&[u8]) -> io::Result<()>) -> Result<()> {
        let altered = || Damaged(format!("the part {} does not match the manifest", part.name));
        let Some(tiers) = self.tiers.get(&part.name) else {
            let name = Name::parse(&part.sha256).ok_or_else(altered)?;
            return Ok(take(&folder.read(name)?)?);
        };
        let (mut lines, mut hash) = (Lines::new(folder, tiers), Sha256::new());
        while let Some(line) = lines.next_line()? {
            hash.update(&line);
            take(&line)?;
        }
        if hex(&hash.finalize()) == part.sha256 { Ok(()) } else { Err(altered().into()) }
    }
}

/// A night whose index and contents were verified.
#[derive(Debug)]
pub struct Night {
    /// The pieces of its contents.
    pub index: Vec<Name>,
    pub contents: Contents,
}

impl Night {
    /// Reads the index at `path` and the contents that it names.
    pub fn open(folder: &Folder, path: &Path) -> Result<Self, Damaged> {
        let index = read_index(path)?;
        let damaged = |why: &str| Damaged(format!("the contents of {} {why}", path.display()));
        let mut text = Vec::new();
        for piece in &index {
            text.extend(folder.read(*piece)?);
        }
        let contents: Contents = serde_json::from_slice(&text)
            .map_err(|error| damaged(&format!("do not read; a newer program may have made them ({error})")))?;
        if contents.tiers.values().any(|tiers| tiers.len() > TIERS_MAX) {
            return Err(damaged("have too many tiers"));
        }
        Ok(Self { index, contents })
    }

    /// Every piece that it needs.
    pub fn pieces(&self) -> BTreeSet<Name> {
        let Contents { manifest, tiers } = &self.contents;
        let of_tables = tiers.values().flatten().flatten().map(|cut| cut.piece);
        let others = manifest.parts.iter().filter(|part| !tiers.contains_key(&part.name));
        let others = others.filter_map(|part| Name::parse(&part.sha256));
        self.index.iter().copied().chain(of_tables).chain(others).collect()
    }
}
