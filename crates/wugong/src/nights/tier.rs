//! Cuts lines into pieces, and puts them together again (decision 0456).
//!
//! A piece of the night before stays in use while all its lines are still there. New lines between them move to the tier above,
//! each with its position. That tier is cut in the same way. So scattered new rows do not cost a piece each.

use super::folder::{Damaged, Folder, Name};
use super::intake::Intake;
use fastcdc::v2020::FastCDC;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use std::io;

/// Least, usual and greatest length of a cut in bytes. A piece then goes on to the end of its line.
const CUT_MIN: usize = 4 * 1024;
const CUT_USUAL: usize = 16 * 1024;
const CUT_MAX: usize = 64 * 1024;
/// The most tiers that a table has.
pub const TIERS_MAX: usize = 4;

/// A piece as its tier names it. With `bytes` and `first`, a backup finds the lines of a piece that it cannot read.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Cut {
    pub piece: Name,
    /// Its length before compression.
    pub bytes: usize,
    /// The first 16 digits of the SHA-256 of its first line.
    pub first: String,
}

/// The pieces of each tier of a table, lowest tier first.
pub type Tiers = Vec<Vec<Cut>>;

fn mark(line: &[u8]) -> String {
    Name::of(line).short()
}

/// The first line with its end, or all the bytes if they have none.
fn first_line(bytes: &[u8]) -> &[u8] {
    bytes.split_inclusive(|byte| *byte == b'\n').next().unwrap_or_default()
}

/// Splits a line of an upper tier: the short name of a piece, the number of its lines that come first, and the line itself.
fn position(line: &[u8]) -> Option<(&[u8], usize, &[u8])> {
    let mut fields = line.splitn(3, |byte| *byte == b' ');
    Some((fields.next()?, std::str::from_utf8(fields.next()?).ok()?.parse().ok()?, fields.next()?))
}

/// A piece of the night before whose lines are being looked for.
struct Attempt {
    cut: Cut,
    /// Its bytes; `None` when it is damaged.
    content: Option<Vec<u8>>,
    /// Its lines that have come, and their number.
    own: Vec<u8>,
    own_lines: usize,
    /// The lines between them, as the tier above takes them.
    between: Vec<Vec<u8>>,
    /// Both kinds in their order, for when the attempt fails.
    all: Vec<u8>,
}

/// One tier that is being written, with those above it. It holds the bytes of a few pieces at most.
pub struct Tier {
    /// The pieces of the night before, by the mark of their first line.
    starts: BTreeMap<String, Cut>,
    /// The tiers above in the night before, and the marks of their lines. Only a damaged piece needs them.
    above: Tiers,
    marks_above: Option<BTreeSet<String>>,
    attempt: Option<Attempt>,
    /// Lines that belong to no piece yet.
    loose: Vec<u8>,
    cuts: Vec<Cut>,
    upper: Option<Box<Tier>>,
}

impl Tier {
    /// The lowest tier of a table that had the tiers `before`. Without them, the pieces depend on the lines alone.
    pub fn new(before: &[Vec<Cut>]) -> Self {
        Self::with_room(before, TIERS_MAX)
    }

    fn with_room(before: &[Vec<Cut>], tiers: usize) -> Self {
        let above = before.get(1..).unwrap_or_default();
        Self {
            starts: before.first().into_iter().flatten().map(|cut| (cut.first.clone(), cut.clone())).collect(),
            above: above.to_vec(),
            marks_above: None,
            attempt: None,
            loose: Vec::new(),
            cuts: Vec::new(),
            upper: (tiers > 1).then(|| Box::new(Self::with_room(above, tiers - 1))),
        }
    }

    /// Takes the next line, with its end.
    pub fn push(&mut self, intake: &mut Intake, line: &[u8]) -> io::Result<()> {
        if let Some(mut attempt) = self.attempt.take() {
            if self.fits(&mut attempt, line) {
                return self.settle(intake, attempt);
            }
            self.loosen(intake, &attempt.all)?;
        }
        let start = if self.starts.is_empty() { None } else { self.starts.remove(&mark(line)) };
        let Some(cut) = start else { return self.loosen(intake, line) };
        let content = intake.reuse(cut.piece);
        if content.is_none() && self.marks_above.is_none() {
            self.marks_above = Some(marks(&intake.folder, &self.above));
        }
        let attempt =
            Attempt { cut, content, own: line.to_vec(), own_lines: 1, between: Vec::new(), all: line.to_vec() };
        self.settle(intake, attempt)
    }

    /// Stores what is left, and answers this tier and those above it that hold anything.
    pub fn finish(mut self, intake: &mut Intake) -> io::Result<Tiers> {
        if let Some(attempt) = self.attempt.take() {
            self.loosen(intake, &attempt.all)?;
        }
        self.cut(intake, 1)?;
        if self.cuts.is_empty() {
            return Ok(Vec::new());
        }
        let mut tiers = vec![self.cuts];
        if let Some(upper) = self.upper {
            tiers.extend(upper.finish(intake)?);
        }
        Ok(tiers)
    }

    /// Adds a line to the attempt. Answers `false` when the piece cannot stay.
    fn fits(&self, attempt: &mut Attempt, line: &[u8]) -> bool {
        let own = match &attempt.content {
            Some(content) => content.get(attempt.own.len()..).is_some_and(|rest| rest.starts_with(line)),
            None => {
                let found = mark(line);
                !self.starts.contains_key(&found) && !self.marks_above.as_ref().is_some_and(|all| all.contains(&found))
            }
        };
        if own {
            attempt.own.extend_from_slice(line);
            attempt.own_lines += 1;
        } else {
            // A piece that has grown by half is cut anew. That keeps each tier smaller than the one below.
            let grown = attempt.all.len() - attempt.own.len() + line.len() > attempt.cut.bytes / 2;
            if grown || self.upper.is_none() || self.starts.contains_key(&mark(line)) {
                return false;
            }
            let mut placed = format!("{} {} ", attempt.cut.piece.short(), attempt.own_lines).into_bytes();
            placed.extend_from_slice(line);
            attempt.between.push(placed);
        }
        attempt.all.extend_from_slice(line);
        true
    }

    /// Ends the attempt if enough lines have come.
    fn settle(&mut self, intake: &mut Intake, attempt: Attempt) -> io::Result<()> {
        if attempt.own.len() < attempt.cut.bytes {
            self.attempt = Some(attempt);
            return Ok(());
        }
        let same = match &attempt.content {
            Some(content) => *content == attempt.own,
            None => Name::of(&attempt.own) == attempt.cut.piece,
        };
        if same && attempt.content.is_none() {
            intake.keep(&attempt.own, true)?;
        }
        // A short piece joins the new lines beside it. Otherwise every night would leave one more at the table's end.
        if !same || attempt.cut.bytes < CUT_MIN {
            return self.loosen(intake, &attempt.all);
        }
        self.cut(intake, 1)?;
        self.cuts.push(attempt.cut);
        if let Some(upper) = &mut self.upper {
            for line in &attempt.between {
                upper.push(intake, line)?;
            }
        }
        Ok(())
    }

    fn loosen(&mut self, intake: &mut Intake, lines: &[u8]) -> io::Result<()> {
        self.loose.extend_from_slice(lines);
        self.cut(intake, CUT_MAX)
    }

    /// Cuts pieces off the loose lines while these have at least `bytes_min` bytes.
    fn cut(&mut self, intake: &mut Intake, bytes_min: usize) -> io::Result<()> {
        while self.loose.len() >= bytes_min {
            let chunk = FastCDC::new(&self.loose, CUT_MIN, CUT_USUAL, CUT_MAX).next();
            let last = chunk.map_or(self.loose.len(), |chunk| chunk.length).saturating_sub(1);
            let bytes = last + first_line(self.loose.get(last..).unwrap_or_default()).len();
            let rest = self.loose.split_off(bytes);
            let piece = std::mem::replace(&mut self.loose, rest);
            self.cuts.push(Cut { piece: intake.keep(&piece, true)?, bytes, first: mark(first_line(&piece)) });
        }
        Ok(())
    }
}

/// The marks of the lines that upper tiers add, as far as these can be read.
fn marks(folder: &Folder, above: &[Vec<Cut>]) -> BTreeSet<String> {
    let mut marks = BTreeSet::new();
    let mut lines = Lines::new(folder, above);
    while let Ok(Some(line)) = lines.next_line() {
        marks.extend(position(&line).map(|(_, _, line)| mark(line)));
    }
    marks
}

/// Reads the lines of a table in their order. It holds one piece of each tier.
pub struct Lines<'a> {
    folder: &'a Folder,
    cuts: std::slice::Iter<'a, Cut>,
    /// The piece that is being read, its short name, and how many of its bytes and lines are done.
    piece: Vec<u8>,
    short: String,
    bytes_done: usize,
    lines_done: usize,
    upper: Option<Box<Lines<'a>>>,
    /// The next line of the tier above.
    waiting: Option<Vec<u8>>,
}

impl<'a> Lines<'a> {
    /// Before the first line.
    pub fn new(folder: &'a Folder, tiers: &'a [Vec<Cut>]) -> Self {
        let above = tiers.get(1..).filter(|above| !above.is_empty());
        Self {
            folder,
            cuts: tiers.first().map(Vec::as_slice).unwrap_or_default().iter(),
            piece: Vec::new(),
            short: String::new(),
            bytes_done: 0,
            lines_done: 0,
            upper: above.map(|above| Box::new(Self::new(folder, above))),
            waiting: None,
        }
    }

    /// The next line with its end; `None` after the last.
    pub fn next_line(&mut self) -> Result<Option<Vec<u8>>, Damaged> {
        if self.waiting.is_none()
            && let Some(upper) = &mut self.upper
        {
            self.waiting = upper.next_line()?;
        }
        if let Some((short, after, line)) = self.waiting.as_deref().and_then(position)
            && after == self.lines_done
            && short == self.short.as_bytes()
        {
            let line = line.to_vec();
            self.waiting = None;
            return Ok(Some(line));
        }
        while self.bytes_done >= self.piece.len() {
            let Some(cut) = self.cuts.next() else { return Ok(None) };
            self.piece = self.folder.read(cut.piece)?;
            (self.short, self.bytes_done, self.lines_done) = (cut.piece.short(), 0, 0);
        }
        let line = first_line(self.piece.get(self.bytes_done..).unwrap_or_default()).to_vec();
        self.bytes_done += line.len();
        self.lines_done += 1;
        Ok(Some(line))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::path::{Path, PathBuf};

    struct Scratch(PathBuf);

    impl Scratch {
        fn new(name: &str) -> Self {
            let root = std::env::temp_dir().join(format!("wugong-tier-{name}-{}", std::process::id()));
            let _ = std::fs::remove_dir_all(&root);
            std::fs::create_dir_all(&root).unwrap();
            Self(root)
        }
    }

    impl Drop for Scratch {
        fn drop(&mut self) {
            let _ = std::fs::remove_dir_all(&self.0);
        }
    }

    /// Rows whose order has nothing to do with their numbers.
    fn rows(numbers: std::ops::Range<u32>) -> BTreeSet<String> {
        numbers.map(|n| format!("[\"{}\",\"row {n}\"]\n", Name::of(&n.to_be_bytes()))).collect()
    }

    /// Stores the rows and reads them back. Answers their tiers and the bytes that were written.
    fn night(root: &Path, before: &[Vec<Cut>], rows: &BTreeSet<String>) -> (Tiers, u64) {
        let mut intake = Intake::new(Folder::filling(root).unwrap(), BTreeSet::new());
        let mut tier = Tier::new(before);
        for row in rows {
            tier.push(&mut intake, row.as_bytes()).unwrap();
        }
        let tiers = tier.finish(&mut intake).unwrap();
        let mut lines = Lines::new(&intake.folder, &tiers);
        for row in rows {
            assert_eq!(lines.next_line().unwrap().as_deref(), Some(row.as_bytes()));
        }
        assert_eq!(lines.next_line().unwrap(), None);
        (tiers, intake.written)
    }

    #[test]
    fn a_month_of_scattered_rows_costs_a_fraction_of_full_copies() {
        let scratch = Scratch::new("month");
        let mut all = rows(0..3000);
        let (mut tiers, first) = night(&scratch.0, &[], &all);
        assert_eq!(night(&scratch.0, &tiers, &all), (tiers.clone(), 0), "a night without changes writes nothing");
        let (mut month, mut deepest) = (0_u64, 0_usize);
        for day in 0..30 {
            all.extend(rows(3000 + day * 30..3030 + day * 30));
            let (next, written) = night(&scratch.0, &tiers, &all);
            assert!(day > 0 || written * 25 < first, "{written} of {first}");
            month += written;
            deepest = deepest.max(next.len());
            tiers = next;
        }
        assert!(month * 5 < 30 * first, "{month} against 30 times {first}");
        assert!(deepest >= 3, "{deepest}");
    }

    #[test]
    fn no_piece_of_a_night_holds_a_row_that_is_gone() {
        let scratch = Scratch::new("gone");
        let (mut all, mut tiers) = (rows(0..1500), Tiers::new());
        all.insert(format!("[\"8{}\"]\n", "a row longer than any cut ".repeat(4000)));
        for day in 0..8 {
            let mut gone = rows(day * 7..day * 7 + 2);
            // Rows of the day before lie in upper tiers.
            gone.extend(rows(1490 + day * 100..1492 + day * 100));
            gone.extend(all.first().cloned().into_iter().chain(all.last().cloned()));
            all.extend(rows(1500 + day * 100..1600 + day * 100));
            all.retain(|row| !gone.contains(row));
            tiers = night(&scratch.0, &tiers, &all).0;
            let folder = Folder::filling(&scratch.0).unwrap();
            for cut in tiers.iter().flatten() {
                let text = String::from_utf8(folder.read(cut.piece).unwrap()).unwrap();
                assert!(gone.iter().all(|row| !text.contains(row.as_str())), "day {day}");
            }
        }
        assert_eq!(night(&scratch.0, &tiers, &BTreeSet::new()), (Tiers::new(), 0));
    }

    #[test]
    fn a_lost_piece_of_any_tier_is_written_anew_from_its_rows() {
        let scratch = Scratch::new("lost");
        let mut tiers = Tiers::new();
        for end in [800, 950, 970] {
            tiers = night(&scratch.0, &tiers, &rows(0..end)).0;
        }
        assert!(tiers.len() >= 2, "{tiers:?}");
        let all = rows(0..970);
        for cut in tiers.iter().flatten() {
            let path = Folder::filling(&scratch.0).unwrap().path(cut.piece);
            std::fs::remove_file(&path).unwrap();
            night(&scratch.0, &tiers, &all);
            assert!(Folder::filling(&scratch.0).unwrap().read(cut.piece).is_ok(), "{cut:?}");
        }
    }
}
