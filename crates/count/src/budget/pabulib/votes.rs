//! The table VOTES of a Pabulib file.

use super::approvals::{Approvals, PROJECTS_MAX};
use super::limits::Limits;
use super::short_ids::ShortIds;
use super::{Notes, Part};
use crate::budget::{Ballot, Ballots};
use crate::flaw::Flaw;
use crate::input::Stream;
use crate::said::{Fault, Said, said};
use rustc_hash::{FxBuildHasher, FxHashMap};
use std::borrow::Cow;
use std::hash::BuildHasher as _;
use table::{Column, Header};

pub(super) const COLUMNS: &[Column] =
    &[Column::needed(&["vote"]), Column::optional(&["points"]), Column::optional(&["voter_id"])];

/// The rows below the header, and how they are read.
pub(super) struct Votes<'a> {
    pub text: &'a str,
    pub separator: char,
    pub header: Header,
    pub ranked: bool,
    /// The index of each project by its id.
    pub known: &'a FxHashMap<String, usize>,
    pub limits: Limits,
}

/// The sums of one project as the rows have them, including repeated mentions and negative points.
#[derive(Clone, Copy, Default)]
pub(super) struct Written {
    pub mentions: i64,
    pub points: i64,
    /// The last project of a ballot gets 1, the one before it 2, and so on.
    pub places: i64,
}

/// The ballots that were read.
pub(super) struct Cast {
    /// Equal ones once, empty ones not at all.
    pub ballots: Vec<Ballot>,
    pub voters: i64,
    /// By project: the ballots that name it. Empty unless collecting them has counted that anyway.
    pub named: Vec<i64>,
    /// The most points that any ballot gives, at least 1.
    pub points: i64,
}

/// The points that a project was given.
fn given(text: &str) -> Result<i64, Said> {
    match text.parse().or_else(|_| table::number(text)?.scaled(0)) {
        Ok(points) => Ok(points),
        Err(_) if text.is_empty() => Err(said!("项目比分数多", "there are more projects than points")),
        Err(_) => Err(said!("`{text}` 不是整数的分数", "`{text}` is no whole number of points")),
    }
}

/// Sets the points of each project from plain numbers. Answers `false` for anything else.
fn plain_points(cell: &str, named: &mut [(usize, i64)]) -> bool {
    let digit = |sum: i64, byte: &u8| byte.is_ascii_digit().then(|| sum * 10 + i64::from(byte - b'0'));
    let mut items = cell.as_bytes().split(|byte| *byte == b',');
    for (_, points) in named {
        let item = items.next().filter(|item| (1..=18).contains(&item.len()));
        let Some(number) = item.and_then(|item| item.iter().try_fold(0, digit)) else { return false };
        *points = number;
    }
    items.next().is_none()
}

/// Numeric ids keep their value, so that the usual ascending list needs no sorting.
#[inline]
fn voter_number(id: &str) -> u64 {
    let digit =
        |sum: u64, byte: u8| byte.is_ascii_digit().then(|| sum.wrapping_mul(10).wrapping_add(u64::from(byte & 15)));
    let plain = if id.len() < 20 { id.bytes().try_fold(0, digit) } else { None };
    plain.unwrap_or_else(|| {
        let id =
            if id.bytes().all(|byte| byte.is_ascii_graphic()) { Cow::Borrowed(id) } else { table::narrow(id).into() };
        id.parse().unwrap_or_else(|_| FxBuildHasher.hash_one(&id))
    })
}

impl Votes<'_> {
    /// The indexes of vote, points and voter. A missing column lies beyond every row.
    fn columns(&self) -> [usize; 3] {
        [0, 1, 2].map(|wanted| self.header.index(wanted).unwrap_or(usize::MAX))
    }

    fn placed(&self, fault: Fault) -> Fault {
        Fault { line: self.header.row.line + fault.line, ..fault }
    }

    /// Reads all ballots, and notes the flaws of single rows.
    pub fn read(&self, notes: &mut Notes) -> Result<Cast, Fault> {
        if !self.ranked && self.header.index(1).is_none() && self.known.len() <= PROJECTS_MAX {
            let mut all = Approvals::new(self.text.len());
            let cast = self.each(notes, |named| all.add(named))?;
            let (ballots, named) = all.ballots();
            return Ok(Cast { ballots, named, ..cast });
        }
        let mut all = Ballots::new(self.ranked);
        let cast = self.each(notes, |named| {
            // A project with negative points is not named.
            all.add(named.iter().copied().filter(|(_, points)| *points >= 0));
        })?;
        Ok(Cast { ballots: all.different(), ..cast })
    }

    /// Hands the projects and points of each row to `add`. The answer has no ballots.
    fn each(&self, notes: &mut Notes, mut add: impl FnMut(&[(usize, i64)])) -> Result<Cast, Fault> {
        let mut cast = Cast { ballots: Vec::new(), voters: 0, named: Vec::new(), points: 1 };
        let (ids, mut named, mut voters) = (ShortIds::new(self.text, self.known), Vec::new(), Vec::new());
        let ([vote, points, voter], width) = (self.columns(), self.header.row.cells.len());
        let mut rows = Stream::new(self.text, self.separator);
        while self.advance(&mut rows)? {
            let line = self.header.row.line + rows.records.line();
            if rows.get(1).is_empty() && Part::begun(rows.get(0)).is_some() {
                let what = said!("VOTES 这张表必须在最后", "the table VOTES has to stand last");
                return Err(self.placed(rows.fault(None, what)));
            }
            if rows.cells.len() != width {
                notes.flaws.extend(self.misshapen(&rows, line));
            }
            voters.extend(Some(rows.get(voter)).filter(|id| !id.is_empty()).map(voter_number));
            let given = rows.get(points);
            let plain = ids.read(rows.get(vote), &mut named) && (given.is_empty() || plain_points(given, &mut named));
            let length = if plain { named.len() } else { self.marks(&rows, &mut named, notes)? };
            self.limits.check((&named, length), !given.is_empty() && !given.trim().is_empty(), line, notes);
            if !given.is_empty() {
                cast.points = named.iter().map(|(_, points)| *points).fold(cast.points, i64::max);
            }
            cast.voters += 1;
            add(&named);
        }
        voters.sort_unstable();
        if !voters.is_sorted_by(|a, b| a < b) {
            self.repeated_voters(&mut notes.flaws)?;
        }
        Ok(cast)
    }

    #[inline]
    fn advance(&self, rows: &mut Stream<'_>) -> Result<bool, Fault> {
        // Ids such as `v17` have a digit; headers and labels of totals have none.
        let plain = |rows: &Stream<'_>| rows.get(0).is_ascii() && rows.get(0).bytes().any(|byte| byte.is_ascii_digit());
        rows.advance_to_data(&self.header, plain).map_err(|fault| self.placed(fault))
    }

    /// The flaw of a row that is longer than the header, or in which the file ends. Spreadsheets drop empty cells at the end of other rows.
    fn misshapen(&self, rows: &Stream<'_>, line: usize) -> Option<Flaw> {
        let width = self.header.row.cells.len();
        if rows.cells.len() < width && rows.records.rest().is_empty() && !self.text.ends_with(['\n', '\r']) {
            return Some(Flaw::new(
                "cut-off",
                line,
                said!("文件在这一行中间断了", "the file ends in the middle of this row"),
            ));
        }
        rows.cells.iter().skip(width).any(|cell| !cell.trim().is_empty()).then(|| super::controls::extra_cells(line))
    }

    /// Replaces `named` with the projects and points of a row in any spelling. Answers how many ids the row has, known or not.
    fn marks(&self, rows: &Stream<'_>, named: &mut Vec<(usize, i64)>, notes: &mut Notes) -> Result<usize, Fault> {
        named.clear();
        let [vote, points, _] = self.columns();
        let mut wrong = |name, what| notes.fault(name, self.placed(rows.fault(Some(vote), what)));
        let pointed = !rows.get(points).trim().is_empty();
        let (mut points, mut length) = (rows.get(points).split(',').map(str::trim), 0);
        for id in rows.get(vote).split(',').map(str::trim).filter(|id| !id.is_empty()) {
            length += 1;
            let project = self.known.get(id).or_else(|| self.known.get(&table::narrow(id)));
            if project.is_none() {
                wrong("unknown-project", said!("没有 `{id}` 这个项目", "there is no project `{id}`"))?;
            }
            let points = if pointed { given(points.next().unwrap_or_default()) } else { Ok(1) };
            let points = points.or_else(|what| wrong("points", what).map(|()| 0))?;
            named.extend(project.map(|project| (*project, points)));
        }
        if pointed && points.next().is_some() {
            wrong("points", said!("分数比项目多", "there are more points than projects"))?;
        }
        Ok(length)
    }

    /// A second, slow pass that adds up each project.
    pub fn written(&self) -> Vec<Written> {
        let (mut all, mut named) = (vec![Written::default(); self.known.len()], Vec::new());
        let (mut rows, mut ignored) =
            (Stream::new(self.text, self.separator), Notes { thorough: true, ..Notes::default() });
        while self.advance(&mut rows) == Ok(true) && self.marks(&rows, &mut named, &mut ignored).is_ok() {
            for ((project, points), place) in named.iter().rev().zip(1..) {
                if let Some(sums) = all.get_mut(*project) {
                    *sums = Written {
                        mentions: sums.mentions + 1,
                        points: sums.points.saturating_add(*points),
                        places: sums.places + place,
                    };
                }
            }
        }
        all
    }

    /// A second, slow pass that names repeated voters.
    fn repeated_voters(&self, flaws: &mut Vec<Flaw>) -> Result<(), Fault> {
        let [.., voter] = self.columns();
        let (mut rows, mut seen) = (Stream::new(self.text, self.separator), FxHashMap::default());
        while self.advance(&mut rows)? {
            let (line, id) = (self.header.row.line + rows.records.line(), table::narrow(rows.get(voter)));
            if let Some(first) = seen.insert(id.clone(), line).filter(|_| !id.is_empty()) {
                let what = said!(
                    "投票人 {id} 写了两次，第 {first} 行也有",
                    "voter {id} stands here twice, also in line {first}"
                );
                flaws.push(Flaw::new("voter-twice", line, what));
            }
        }
        Ok(())
    }
}
