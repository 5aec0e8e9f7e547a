//! Reader and writer of the files that Polis exports of a conversation: `comments.csv`, `votes.csv`, `participants-votes.csv` and `summary.csv`
//! (compdemocracy/openData). +1 is agree.

use super::cells::{Cells, write};
use super::votes::{STATEMENT_MAX, Vote, Votes};
use crate::said::{Fault, said};
use rustc_hash::{FxHashMap, FxHashSet};
use std::fmt::Write;

/// A statement, as `comments.csv` has it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Comment {
    /// When it was made, in milliseconds since 1970.
    pub at: i64,
    pub id: u32,
    /// Who made it.
    pub author: u32,
    /// 1 accepted, 0 not looked at, -1 moderated out.
    pub moderated: i8,
    pub text: String,
}

/// A vote, as `votes.csv` has it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Cast {
    /// When, in milliseconds since 1970.
    pub at: i64,
    pub statement: u32,
    pub person: u32,
    /// What was said.
    pub vote: Vote,
}

/// A conversation as it is exported.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Export {
    /// Names and values of `summary.csv`, in their order.
    pub summary: Vec<(String, String)>,
    /// The statements.
    pub comments: Vec<Comment>,
    /// All votes with all changes of mind. Votes from a matrix have no time.
    pub cast: Vec<Cast>,
    /// The group that was published for somebody, where one was.
    pub groups: FxHashMap<u32, u32>,
}

/// Where the columns of a table stand that must be there.
fn columns<const N: usize>(cells: &mut Cells<'_>, names: [&str; N]) -> Result<[usize; N], Fault> {
    let head = cells.head();
    let mut found = [0; N];
    for (at, name) in found.iter_mut().zip(names) {
        let missing = || cells.wrong(said!("表里没有 `{name}` 这一列", "the table has no column `{name}`"));
        *at = head.iter().position(|cell| cell.trim() == name).ok_or_else(missing)?;
    }
    Ok(found)
}

fn vote(cells: &Cells<'_>, cell: &str) -> Result<Vote, Fault> {
    let wrong = || cells.wrong(said!("`{cell}` 不是 1、0 或 -1", "`{cell}` is neither 1, 0 nor -1"));
    Vote::of(cells.number(cell)?).ok_or_else(wrong)
}

fn statement(cells: &Cells<'_>, cell: &str) -> Result<u32, Fault> {
    let id = cells.number(cell)?;
    let large = || cells.wrong(said!("编号 {id} 太大", "the id {id} is too large"));
    (id <= STATEMENT_MAX).then_some(id).ok_or_else(large)
}

impl Export {
    /// Reads `comments.csv`.
    ///
    /// # Errors
    /// The first place that cannot be read.
    pub fn read_comments(&mut self, input: &[u8]) -> Result<(), Fault> {
        let cells = &mut Cells::new(input)?;
        let [at, id, author, out, text] =
            columns(cells, ["timestamp", "comment-id", "author-id", "moderated", "comment-body"])?;
        while cells.row() {
            let mut comment = Comment::default();
            let mut column = 0;
            while let Some(cell) = cells.cell() {
                match column {
                    here if here == at => comment.at = cells.number(&cell)?,
                    here if here == id => comment.id = statement(cells, &cell)?,
                    here if here == author => comment.author = cells.number(&cell)?,
                    here if here == out => comment.moderated = cells.number(&cell)?,
                    here if here == text => comment.text = cell.into_owned(),
                    _ => {}
                }
                column += 1;
            }
            self.comments.push(comment);
        }
        Ok(())
    }

    /// Reads `votes.csv`.
    ///
    /// # Errors
    /// The first place that cannot be read.
    pub fn read_votes(&mut self, input: &[u8]) -> Result<(), Fault> {
        let cells = &mut Cells::new(input)?;
        let wanted = columns(cells, ["timestamp", "comment-id", "voter-id", "vote"])?;
        self.cast.reserve(input.len() / 56);
        while cells.row() {
            let mut cast = Cast { at: 0, statement: 0, person: 0, vote: Vote::Pass };
            let (mut column, mut found) = (0, 0);
            while let Some(cell) = cells.cell() {
                let which = wanted.iter().position(|at| *at == column);
                match which {
                    Some(0) => cast.at = cells.number(&cell)?,
                    Some(1) => cast.statement = statement(cells, &cell)?,
                    Some(2) => cast.person = cells.number(&cell)?,
                    Some(_) => cast.vote = vote(cells, &cell)?,
                    None => {}
                }
                found += usize::from(which.is_some());
                column += 1;
            }
            if found < wanted.len() {
                return Err(cells.wrong(said!("这一行少了几格", "cells are missing in this row")));
            }
            self.cast.push(cast);
        }
        Ok(())
    }

    /// Reads `participants-votes.csv`: a row for everybody, a column for each statement. Its votes are only taken where none are there yet.
    ///
    /// # Errors
    /// The first place that cannot be read.
    pub fn read_matrix(&mut self, input: &[u8]) -> Result<(), Fault> {
        let cells = &mut Cells::new(input)?;
        let head = cells.head();
        let ids: Vec<Option<u32>> =
            head.iter().map(|name| name.trim().parse().ok().filter(|id| *id <= STATEMENT_MAX)).collect();
        let at = |name: &str| head.iter().position(|cell| cell.trim() == name);
        let Some(who) = at("participant") else {
            return Err(cells.wrong(said!("表里没有 `participant` 这一列", "the table has no column `participant`")));
        };
        let (group, alone) = (at("group-id"), self.cast.is_empty());
        while cells.row() {
            let mut person = 0;
            let mut column = 0;
            while let Some(cell) = cells.cell() {
                if column == who {
                    person = cells.number(&cell)?;
                } else if cell.is_empty() {
                    // Not seen, or in no group.
                } else if Some(column) == group {
                    self.groups.insert(person, cells.number(&cell)?);
                } else if let Some(Some(statement)) = ids.get(column).filter(|_| alone) {
                    let vote = match &*cell {
                        "1" => Vote::Agree,
                        "-1" => Vote::Disagree,
                        "0" => Vote::Pass,
                        other => vote(cells, other)?,
                    };
                    self.cast.push(Cast { at: 0, statement: *statement, person, vote });
                }
                column += 1;
            }
        }
        Ok(())
    }

    /// Reads `summary.csv`.
    ///
    /// # Errors
    /// The file is no text.
    pub fn read_summary(&mut self, input: &[u8]) -> Result<(), Fault> {
        let cells = &mut Cells::new(input)?;
        loop {
            let name = cells.cell().unwrap_or_default().into_owned();
            let value = cells.cell().unwrap_or_default().into_owned();
            if !name.is_empty() {
                self.summary.push((name, value));
            }
            if !cells.row() {
                return Ok(());
            }
        }
    }

    /// One vote for each person and statement: the one with the largest time, and of equal times the one that stands later.
    pub fn votes(&self) -> Votes {
        let out: FxHashSet<u32> =
            self.comments.iter().filter(|comment| comment.moderated < 0).map(|comment| comment.id).collect();
        let pass = |cast: &Cast| (cast.person, cast.statement, cast.vote);
        if self.cast.is_sorted_by_key(|cast| cast.at) {
            return Votes::new(self.cast.iter().map(pass), &out);
        }
        let mut cast = self.cast.clone();
        cast.sort_by_key(|cast| cast.at);
        Votes::new(cast.iter().map(pass), &out)
    }

    /// Writes `comments.csv`. Agrees and disagrees count everybody's last vote.
    pub fn write_comments(&self) -> String {
        let votes = self.votes();
        let tallies: FxHashMap<u32, _> = votes.statements().iter().map(|one| one.id).zip(votes.tallies()).collect();
        let mut out = "timestamp,datetime,comment-id,author-id,agrees,disagrees,moderated,comment-body\n".to_owned();
        for Comment { at, id, author, moderated, text } in &self.comments {
            let tally = tallies.get(id).copied().unwrap_or_default();
            let (when, agree, disagree) = (date(*at), tally.agree, tally.disagree);
            let _ = write!(out, "{at},{when},{id},{author},{agree},{disagree},{moderated},");
            write(&mut out, text);
            out.push('\n');
        }
        out
    }

    /// Writes `votes.csv`.
    pub fn write_votes(&self) -> String {
        let mut out = "timestamp,datetime,comment-id,voter-id,vote\n".to_owned();
        for Cast { at, statement, person, vote } in &self.cast {
            let _ = writeln!(out, "{at},{},{statement},{person},{}", date(*at), vote.number());
        }
        out
    }

    /// Writes `participants-votes.csv`.
    pub fn write_matrix(&self) -> String {
        let votes = self.votes();
        let mut out = "participant,group-id,n-comments,n-votes,n-agree,n-disagree".to_owned();
        for statement in votes.statements() {
            let _ = write!(out, ",{}", statement.id);
        }
        let mut made: FxHashMap<u32, u32> = FxHashMap::default();
        for comment in &self.comments {
            *made.entry(comment.author).or_default() += 1;
        }
        for (person, row) in votes.people().iter().zip(votes.rows()) {
            let group = self.groups.get(person).map(ToString::to_string).unwrap_or_default();
            let count = |what: Vote| row.iter().filter(|cell| cell.vote() == what).count();
            let (made, agree, disagree) =
                (made.get(person).copied().unwrap_or(0), count(Vote::Agree), count(Vote::Disagree));
            let _ = write!(out, "\n{person},{group},{made},{},{agree},{disagree}", row.len());
            let mut row = row.iter().peekable();
            for at in 0..votes.statements().len() {
                out.push(',');
                if let Some(cell) = row.next_if(|cell| cell.statement() == at) {
                    let _ = write!(out, "{}", cell.vote().number());
                }
            }
        }
        out.push('\n');
        out
    }

    /// Writes `summary.csv`.
    pub fn write_summary(&self) -> String {
        let mut out = String::new();
        for (name, value) in &self.summary {
            write(&mut out, name);
            out.push(',');
            write(&mut out, value);
            out.push('\n');
        }
        out
    }
}

/// Reads pairs of participant and statement: columns with these names, or with those that the exports give them; otherwise the first two.
/// A head may be missing.
///
/// # Errors
/// The first place that cannot be read.
pub fn pairs(input: &[u8]) -> Result<Vec<(u32, u32)>, Fault> {
    let mut cells = Cells::new(input)?;
    let head = cells.head();
    let find = |names: [&str; 5]| head.iter().position(|cell| names.contains(&cell.trim()));
    let person = find(["participant", "voter-id", "participant_id", "participant-id", "pid"]).unwrap_or(0);
    let statement = find(["statement", "comment-id", "statement_id", "statement-id", "tid"]).unwrap_or(1);
    if head.iter().all(|cell| cell.trim().parse::<u32>().is_ok()) {
        cells = Cells::new(input)?;
    } else if !cells.row() {
        return Ok(Vec::new());
    }
    let mut found = Vec::new();
    loop {
        let (mut pair, mut column) = ([None; 2], 0);
        while let Some(cell) = cells.cell() {
            for (id, at) in pair.iter_mut().zip([person, statement]) {
                if at == column {
                    *id = Some(cells.number(&cell)?);
                }
            }
            column += 1;
        }
        let [Some(person), Some(statement)] = pair else {
            return Err(cells.wrong(said!("这一行少了几格", "cells are missing in this row")));
        };
        found.push((person, statement));
        if !cells.row() {
            return Ok(found);
        }
    }
}

/// An instant as the exports write it, in UTC: `Wed Jun 18 01:16:54 UTC 2014`.
fn date(millis: i64) -> String {
    const DAYS: [&str; 7] = ["Thu", "Fri", "Sat", "Sun", "Mon", "Tue", "Wed"];
    const MONTHS: [&str; 12] = ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"];
    let seconds = millis.div_euclid(1000);
    let (days, second) = (seconds.div_euclid(86_400), seconds.rem_euclid(86_400));
    // Years that begin in March have their odd day last; 719,468 days lie between the first of them and 1970.
    let since = days + 719_468;
    let (era, day) = (since.div_euclid(146_097), since.rem_euclid(146_097));
    let year = (day - day / 1460 + day / 36_524 - day / 146_096) / 365;
    let day = day - (365 * year + year / 4 - year / 100);
    let month = (5 * day + 2) / 153;
    let date = day - (153 * month + 2) / 5 + 1;
    let name =
        |names: &[&'static str], at: i64| usize::try_from(at).ok().and_then(|at| names.get(at).copied()).unwrap_or("");
    let (weekday, month_name) = (name(&DAYS, days.rem_euclid(7)), name(&MONTHS, (month + 2) % 12));
    let year = year + era * 400 + i64::from(month >= 10);
    let (hour, minute, second) = (second / 3600, second / 60 % 60, second % 60);
    format!("{weekday} {month_name} {date:02} {hour:02}:{minute:02}:{second:02} UTC {year}")
}

#[cfg(test)]
mod tests {
    #[test]
    fn dates_are_written_as_the_exports_do() {
        assert_eq!(super::date(1_403_054_214_196), "Wed Jun 18 01:16:54 UTC 2014");
        assert_eq!(super::date(951_782_400_000), "Tue Feb 29 00:00:00 UTC 2000");
        assert_eq!(super::date(-1), "Wed Dec 31 23:59:59 UTC 1969");
    }
}
