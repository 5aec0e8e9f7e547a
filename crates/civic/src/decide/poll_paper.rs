//! The paper ballots of a priority vote. A keeper and a checker each count and type them. A sheet counts only if both typed it alike
//! (docs/decisions/0136-paper-ballots.md).

use super::poll::PollRefusal;
use crate::time::Day;
use std::collections::BTreeMap;

/// The whole days that a voter has to object before paper replaces a phone ballot.
pub const OBJECTION_DAYS: u16 = 2;

/// One of the two people who count.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Teller {
    /// Hands the sheets out.
    Keeper,
    /// Counts along and checks.
    Checker,
}

/// A keeper's request to replace a phone ballot by paper.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Request {
    /// The day of the message. `None` if there is none, or if it failed.
    pub asked_on: Option<Day>,
    /// Whether the message left the program.
    pub sent: bool,
    /// Whether the voter objected.
    pub objected: bool,
}

/// What follows when a keeper wants to hand out a sheet.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Step {
    /// The sheet goes out.
    Hand,
    /// The voter gets a message first.
    Ask,
    /// The time to object is running.
    Wait,
    /// The ballot stands unless the voter withdraws it.
    Stands,
}

impl Request {
    /// The next step. `reachable` says whether the phone that cast the ballot still serves the voter; `until` is the last day of the vote.
    pub fn step(&self, reachable: bool, today: Day, until: Day) -> Step {
        let from = self.asked_on.unwrap_or(today).earliest_after_notice(OBJECTION_DAYS);
        match self.asked_on {
            _ if self.objected || !reachable || from > until => Step::Stands,
            None => Step::Ask,
            Some(_) if self.sent && today >= from => Step::Hand,
            Some(_) => Step::Wait,
        }
    }
}

/// The public account of the paper.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct PaperCount {
    /// Sheets that the keeper noted as handed out.
    pub handed: i64,
    /// Sheets that the checker saw go out.
    pub out: Option<i64>,
    /// Sheets that the checker saw come back.
    pub back: Option<i64>,
    /// Sheets that the two did not type alike.
    pub differing: i64,
    /// How often one of them started typing again.
    pub retyped: i64,
    /// Voters who say that they got no sheet.
    pub denied: i64,
}

/// The paper of a vote that is not counted yet.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Papers {
    /// Its numbers.
    pub count: PaperCount,
    /// For each way to tick, how many such sheets the keeper and the checker typed. A blank sheet has no ticks.
    pub sheets: BTreeMap<Vec<usize>, (i64, i64)>,
}

impl Papers {
    /// Compares what the two typed.
    pub fn new(count: PaperCount, sheets: BTreeMap<Vec<usize>, (i64, i64)>) -> Self {
        let alike: i64 = sheets.values().map(|(keeper, checker)| *keeper.min(checker)).sum();
        let mut papers = Self { count, sheets };
        papers.count.differing = papers.typed(Teller::Keeper).max(papers.typed(Teller::Checker)) - alike;
        papers
    }

    /// How many sheets one of them typed.
    pub fn typed(&self, teller: Teller) -> i64 {
        self.sheets.values().map(|(keeper, checker)| if teller == Teller::Keeper { keeper } else { checker }).sum()
    }

    /// Whether one of them may type so many more.
    pub fn takes(&self, teller: Teller, more: usize) -> Result<(), PollRefusal> {
        let all = self.typed(teller).saturating_add(i64::try_from(more).unwrap_or(i64::MAX));
        match teller {
            Teller::Keeper if all > self.count.handed => Err(PollRefusal::TooMany { handed: self.count.handed }),
            Teller::Checker if all > self.count.back.unwrap_or(0) => Err(PollRefusal::MoreThanBack),
            _ => Ok(()),
        }
    }

    /// With the checker's numbers.
    pub fn witnessed(&self, out: i64, back: Option<i64>) -> Result<PaperCount, PollRefusal> {
        if !(self.typed(Teller::Checker)..=out).contains(&back.unwrap_or(0)) {
            return Err(PollRefusal::Back);
        }
        Ok(PaperCount { out: Some(out), back, ..self.count })
    }

    /// Whether the keeper may count the vote: there was no paper, or both typed every sheet that came back alike.
    pub fn settled(&self) -> Result<(), PollRefusal> {
        let none = self.count.handed == 0 && self.sheets.is_empty() && self.count.out.unwrap_or(0) == 0;
        let alike = self.count.differing == 0 && self.count.back == Some(self.typed(Teller::Checker));
        if none || alike { Ok(()) } else { Err(PollRefusal::Unchecked) }
    }

    /// The sheets that count.
    pub fn agreed(&self) -> Vec<Vec<usize>> {
        let ticked = self.sheets.iter().filter(|(picks, _)| !picks.is_empty());
        ticked.flat_map(|(picks, (keeper, checker))| (0..*keeper.min(checker)).map(|_| picks.clone())).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::decide::matter::tests::day;

    #[test]
    fn paper_replaces_a_ballot_only_two_whole_days_after_a_message_that_left() {
        let (on, until) = (day("2026-08-01"), day("2026-08-10"));
        let asked = Request { asked_on: Some(on), sent: true, objected: false };
        assert_eq!([2, 3].map(|days| asked.step(true, on.plus(days), until)), [Step::Wait, Step::Hand]);
        assert_eq!(Request { sent: false, ..asked }.step(true, until, until), Step::Wait);
        assert_eq!(Request { objected: true, ..asked }.step(true, until, until), Step::Stands);
        assert_eq!(asked.step(false, until, until), Step::Stands);
        assert_eq!(
            [-3, -2].map(|days| Request::default().step(true, until.plus(days), until)),
            [Step::Ask, Step::Stands]
        );
    }

    #[test]
    fn only_sheets_that_both_typed_alike_count() {
        let count = PaperCount { handed: 4, out: Some(4), back: Some(4), ..PaperCount::default() };
        let papers = Papers::new(count, [(vec![], (1, 1)), (vec![1], (3, 2)), (vec![2], (0, 1))].into());
        assert_eq!((papers.agreed(), papers.count.differing), (vec![vec![1], vec![1]], 1));
        assert_eq!(papers.settled(), Err(PollRefusal::Unchecked));
        assert_eq!(papers.takes(Teller::Keeper, 1), Err(PollRefusal::TooMany { handed: 4 }));
        assert_eq!(papers.takes(Teller::Checker, 1), Err(PollRefusal::MoreThanBack));
        assert_eq!([3, 4, 5].map(|back| papers.witnessed(4, Some(back)).is_ok()), [false, true, false]);
    }
}
