//! The table VOTES of a Pabulib file.

use super::Part;
use crate::budget::election::Ballots;
use crate::flaw::Flaw;
use crate::input::Stream;
use crate::parts::each;
use crate::said::{Fault, Said, said};
use rustc_hash::{FxBuildHasher, FxHashMap};
use std::borrow::Cow;
use std::collections::hash_map::Entry;
use std::hash::BuildHasher as _;
use table::{Column, Header};

/// So many bytes of ballots are worth a part that another thread may read.
const PART: usize = 1 << 20;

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
}

/// The ballots that were read.
#[derive(Default)]
pub(super) struct Cast {
    pub ballots: Ballots,
    /// The most points that any ballot gives.
    pub points: i64,
    /// A number for each voter. Equal ids have equal numbers.
    voters: Vec<u64>,
    overlong: bool,
    named: Vec<(usize, i64)>,
}

/// The points that a project was given.
fn given(text: &str) -> Result<i64, Said> {
    match text.parse().or_else(|_| table::number(text)?.scaled(0)) {
        Ok(points) => Ok(points),
        Err(_) if text.is_empty() => Err(said!("项目比分数多", "there are more projects than points")),
        Err(_) => Err(said!("`{text}` 不是整数的分数", "`{text}` is no whole number of points")),
    }
}

/// Numeric ids keep their value, so that the usual ascending list needs no sorting.
fn voter_number(id: &str) -> u64 {
    id.parse().unwrap_or_else(|_| {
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

    /// Reads all ballots, and adds the flaws of single rows.
    pub fn read(&self, flaws: &mut Vec<Flaw>) -> Result<Cast, Fault> {
        let parts = parts(self.text);
        let read = each(parts.len(), |part| self.part(parts.get(part).copied().unwrap_or_default()));
        let joined = read.into_iter().try_fold(Cast::default(), |mut all, cast| {
            let cast = cast?;
            all.voters.extend(cast.voters);
            let (points, overlong) = (all.points.max(cast.points), all.overlong || cast.overlong);
            Ok(Cast { ballots: all.ballots.and(cast.ballots), points, overlong, ..all })
        });
        // A part may end inside a quoted cell. One pass over the whole text settles that, and finds the line of a real fault.
        let whole = joined.or_else(|_: Fault| self.part(self.text));
        let mut cast = whole.map_err(|fault| Fault { line: self.header.row.line + fault.line, ..fault })?;
        cast.voters.sort_unstable();
        if cast.overlong || !cast.voters.is_sorted_by(|a, b| a < b) {
            self.flawed_rows(flaws)?;
        }
        Ok(cast)
    }

    fn advance(&self, rows: &mut Stream<'_>) -> Result<bool, Fault> {
        // Ids such as `v17` have a digit; headers and labels of totals have none.
        rows.advance_to_data(&self.header, |rows| {
            rows.get(0).is_ascii() && rows.get(0).bytes().any(|byte| byte.is_ascii_digit())
        })
    }

    fn is_overlong(&self, rows: &Stream<'_>) -> bool {
        rows.cells.iter().skip(self.header.row.cells.len()).any(|cell| !cell.trim().is_empty())
    }

    fn part(&self, text: &str) -> Result<Cast, Fault> {
        let mut cast = Cast { ballots: Ballots::new(self.ranked), ..Cast::default() };
        // Most ballots repeat an earlier one letter for letter.
        let mut heard: FxHashMap<(&str, &str), Option<usize>> = FxHashMap::default();
        let [vote, points, voter] = self.columns();
        let mut rows = Stream::new(text, self.separator);
        while self.advance(&mut rows)? {
            if rows.get(1).is_empty() && Part::begun(rows.get(0)).is_some() {
                return Err(rows.fault(None, said!("VOTES 这张表必须在最后", "the table VOTES has to stand last")));
            }
            cast.overlong |= self.is_overlong(&rows);
            cast.voters.extend(Some(rows.get(voter)).filter(|id| !id.is_empty()).map(voter_number));
            let borrowed = |index| match rows.cells.get(index) {
                Some(Cow::Borrowed(cell)) => Some(*cell),
                Some(Cow::Owned(_)) => None,
                None => Some(""),
            };
            let entry = borrowed(vote).zip(borrowed(points)).map(|key| heard.entry(key));
            if let Some(Entry::Occupied(same)) = &entry {
                cast.ballots.again(*same.get());
                continue;
            }
            self.marks(&rows, &mut cast.named)?;
            cast.points = cast.named.iter().map(|(_, points)| *points).fold(cast.points, i64::max);
            // A project with negative points is not named.
            let place = cast.ballots.add(cast.named.iter().copied().filter(|(_, points)| *points >= 0));
            if let Some(entry) = entry {
                entry.or_insert(place);
            }
        }
        Ok(cast)
    }

    /// Replaces `named` with the projects and points of this row.
    fn marks(&self, rows: &Stream<'_>, named: &mut Vec<(usize, i64)>) -> Result<(), Fault> {
        named.clear();
        let [vote, points, _] = self.columns();
        let wrong = |what| rows.fault(Some(vote), what);
        let pointed = !rows.get(points).trim().is_empty();
        let mut points = rows.get(points).split(',').map(str::trim);
        for id in rows.get(vote).split(',').map(str::trim).filter(|id| !id.is_empty()) {
            let project = self.known.get(id).or_else(|| self.known.get(&table::narrow(id)));
            let project = project.ok_or_else(|| wrong(said!("没有 `{id}` 这个项目", "there is no project `{id}`")))?;
            named.push((*project, if pointed { given(points.next().unwrap_or_default()).map_err(wrong)? } else { 1 }));
        }
        if pointed && points.next().is_some() {
            return Err(wrong(said!("分数比项目多", "there are more points than projects")));
        }
        Ok(())
    }

    /// A second, slow pass that names repeated voters and rows with too many cells.
    fn flawed_rows(&self, flaws: &mut Vec<Flaw>) -> Result<(), Fault> {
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
            if self.is_overlong(&rows) {
                flaws.push(super::controls::extra_cells(line));
            }
        }
        Ok(())
    }

    /// Mentions and points of each project as they are written, including repeated mentions and negative points.
    pub fn written(&self) -> Vec<[i64; 2]> {
        let mut sums = vec![[0_i64; 2]; self.known.len()];
        let (mut rows, mut named) = (Stream::new(self.text, self.separator), Vec::new());
        while self.advance(&mut rows) == Ok(true) && self.marks(&rows, &mut named).is_ok() {
            for (project, points) in &named {
                if let Some([mentions, score]) = sums.get_mut(*project) {
                    (*mentions, *score) = (*mentions + 1, score.saturating_add(*points));
                }
            }
        }
        sums
    }
}

/// A text in parts of whole lines.
fn parts(text: &str) -> Vec<&str> {
    let mut parts = Vec::new();
    let mut rest = text;
    while let Some(end) = rest.as_bytes().iter().skip(PART).position(|byte| *byte == b'\n') {
        let (part, more) = rest.split_at(PART + end + 1);
        parts.push(part);
        rest = more;
    }
    parts.push(rest);
    parts
}
