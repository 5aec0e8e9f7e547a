//! Deletes old nights, and then every piece that no night names.

use super::folder::{Folder, Name, is_dated};
use super::night::Night;
use anyhow::{Context, Result, bail};
use civic::time::Timestamp;
use std::collections::BTreeSet;
use std::fs::File;
use std::io;
use std::path::Path;

/// What a prune did to the nights of a folder.
#[derive(Debug, Default)]
pub struct Pruned {
    /// For the terminal. Empty for a folder without nights.
    pub said: String,
    /// When the newest whole night was made, in milliseconds.
    pub whole_at: Option<i64>,
    /// What could not be deleted, and why.
    pub problems: Vec<String>,
}

/// Deletes the nights from before `limit`, except the newest whole one. Waits for other commands that use the folder.
pub fn run(root: &Path, limit: Timestamp, now: Timestamp) -> Pruned {
    let mut pruned = Pruned::default();
    if Folder::exists(root)
        && let Err(error) = prune(root, limit, now, &mut pruned)
    {
        pruned.problems.push(format!("{error:#}"));
    }
    pruned
}

fn prune(root: &Path, limit: Timestamp, now: Timestamp, pruned: &mut Pruned) -> Result<()> {
    let folder = Folder::changing(root)?;
    // The name tells a night's age. A copy of the folder has other file times, and a damaged index tells nothing.
    let (limit, tomorrow) = (folder.index(Timestamp::from_millis(limit.millis().max(0))), now.plus_seconds(86_400));
    let tomorrow = folder.index(tomorrow);
    let mut nights = folder.nights()?;
    if nights.is_empty() && has_pieces(&folder)? {
        bail!(
            "all pieces stay, because {} holds no index of a night. Bring the .night files back, or make a backup",
            root.display()
        );
    }
    nights.retain(|path| {
        let why = match (is_dated(path), *path > tomorrow) {
            (true, false) => return true,
            (true, true) => "it is dated in the future. Check the clock, or delete that file",
            (false, _) => "its name tells no age. Save it with `wugong nights archive`, then delete that file",
        };
        pruned.problems.push(format!("{} stays, because {why}", path.display()));
        false
    });
    let whole = nights.iter().rev().find_map(|path| {
        let night = Night::open(&folder, path).ok()?;
        let sound = night.pieces().into_iter().all(|piece| folder.read(piece).is_ok());
        sound.then_some((path, night.contents.manifest.made_at))
    });
    pruned.whole_at = whole.map(|(_, at)| at);
    let mut deleted = 0;
    for path in nights.iter().filter(|path| **path < limit) {
        match whole {
            None => pruned.problems.push(format!("{} stays, because no night is whole; make a backup", path.display())),
            Some((newest, _)) if newest == path => {}
            Some(_) => deleted += remove(path, &mut pruned.problems),
        }
    }
    // After a loss of power, no index may come back without its pieces.
    crate::backup::sync_folder(&limit).context("the folder of nights")?;
    let swept = sweep(&folder, &named(&folder)?, &mut pruned.problems);
    let swept = swept.with_context(|| format!("the pieces in {}", folder.pieces().display()))?;
    pruned.said = format!("Old nights deleted: {deleted}. Pieces deleted: {swept}.\n");
    Ok(())
}

/// Whether there is any piece. A first backup that failed leaves none.
fn has_pieces(folder: &Folder) -> Result<bool> {
    let unread = || format!("the pieces in {}", folder.pieces().display());
    for (_, shelf) in folder.shelves().with_context(unread)? {
        if std::fs::read_dir(shelf).with_context(unread)?.next().is_some() {
            return Ok(true);
        }
    }
    Ok(false)
}

/// The pieces that any night needs.
fn named(folder: &Folder) -> Result<BTreeSet<Name>> {
    let mut named = BTreeSet::new();
    for path in folder.nights()? {
        match Night::open(folder, &path) {
            Ok(night) => named.extend(night.pieces()),
            Err(damaged) => bail!(
                "all pieces stay, because {} may need any of them: {damaged}. Take that file from a copy, or delete the night",
                path.display()
            ),
        }
    }
    Ok(named)
}

/// Deletes the pieces that are not `named`, and says how many.
fn sweep(folder: &Folder, named: &BTreeSet<Name>, problems: &mut Vec<String>) -> io::Result<usize> {
    remove(&folder.incoming(), problems);
    let mut swept = 0;
    for (start, shelf) in folder.shelves()? {
        let before = swept;
        for entry in std::fs::read_dir(&shelf)? {
            let entry = entry?;
            let name = Name::parse(&format!("{start}{}", entry.file_name().to_string_lossy()));
            if name.is_some_and(|name| !named.contains(&name)) {
                swept += remove(&entry.path(), problems);
            }
        }
        if swept > before {
            File::open(&shelf)?.sync_all()?;
        }
    }
    Ok(swept)
}

/// Deletes a file, and answers 1 if it did.
fn remove(path: &Path, problems: &mut Vec<String>) -> usize {
    match std::fs::remove_file(path) {
        Ok(()) => 1,
        Err(error) if error.kind() == io::ErrorKind::NotFound => 0,
        Err(error) => {
            problems.push(format!("{}: {error}", path.display()));
            0
        }
    }
}
