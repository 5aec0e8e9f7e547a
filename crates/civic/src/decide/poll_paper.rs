//! The paper ballots of a priority vote. An organiser (keeper) and a checker each count them and type them in. A ballot
//! counts only if both typed it identically (docs/reference/votes.md).

use super::poll::PollRefusal;
use crate::time::Day;
use std::collections::BTreeMap;

/// How many full days a voter has to object before a paper ballot replaces their online one.
pub const PAPER_BALLOT_OBJECTION_DAYS: u16 = 2;

/// One of the two people who count the paper ballots.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BallotCounterRole {
    /// The organiser, who hands out the ballots.
    Keeper,
    /// The second teller, who checks the count.
    Checker,
}

/// An organiser's request to replace an online ballot with a paper one.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct SwitchToPaperBallotRequest {
    /// The day on which the voter was told by message that a paper ballot is to replace their online one. `None` if no
    /// message was sent, or if it failed.
    pub asked_on: Option<Day>,
    /// Whether the message has been sent.
    pub sent: bool,
    /// Whether the voter objected to a paper ballot replacing their online one.
    pub objected: bool,
}

/// The next step when an organiser wants to hand out a paper ballot.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PaperBallotHandOutStep {
    /// Hand out the ballot.
    Hand,
    /// Send the voter a message first.
    Ask,
    /// Wait, because the voter still has time to object to a paper ballot replacing their online one.
    Wait,
    /// No paper ballot is handed out: the online ballot stays valid unless the voter withdraws it.
    Stands,
}

impl SwitchToPaperBallotRequest {
    /// Decides the next step for handing out the paper ballot. `reachable` is true if the phone that cast the online
    /// ballot still belongs to the voter; `until` is the last day of the vote.
    pub fn next_step(&self, reachable: bool, today: Day, until: Day) -> PaperBallotHandOutStep {
        let from = self.asked_on.unwrap_or(today).earliest_day_after_notice(PAPER_BALLOT_OBJECTION_DAYS);
        match self.asked_on {
            _ if self.objected || !reachable || from > until => PaperBallotHandOutStep::Stands,
            None => PaperBallotHandOutStep::Ask,
            Some(_) if self.sent && today >= from => PaperBallotHandOutStep::Hand,
            Some(_) => PaperBallotHandOutStep::Wait,
        }
    }
}

/// The published counts that account for all paper ballots of a vote.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct PaperBallotCounts {
    /// Ballots that the organiser recorded as handed out.
    pub handed: i64,
    /// Number of paper ballots that the checker saw being handed out.
    pub out: Option<i64>,
    /// Number of paper ballots that the checker saw being returned.
    pub back: Option<i64>,
    /// Ballots that the two tellers typed differently.
    pub differing: i64,
    /// How many times a teller discarded their typed ballots and started again.
    pub retyped: i64,
    /// Number of voters who report that they received no paper ballot.
    pub denied: i64,
}

/// The paper ballots of a vote that has not been counted yet.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct UncountedPaperBallots {
    pub count: PaperBallotCounts,
    /// For each set of ticks, how many such ballots the organiser and the checker typed. A blank ballot has no ticks.
    pub sheets: BTreeMap<Vec<usize>, (i64, i64)>,
}

impl UncountedPaperBallots {
    /// Builds the value, computing `count.differing` from the two tellers' entries.
    pub fn new(count: PaperBallotCounts, sheets: BTreeMap<Vec<usize>, (i64, i64)>) -> Self {
        let alike: i64 = sheets.values().map(|(keeper, checker)| *keeper.min(checker)).sum();
        let mut papers = Self { count, sheets };
        papers.count.differing = papers
            .ballots_entered_by(BallotCounterRole::Keeper)
            .max(papers.ballots_entered_by(BallotCounterRole::Checker))
            - alike;
        papers
    }

    pub fn ballots_entered_by(&self, teller: BallotCounterRole) -> i64 {
        self.sheets
            .values()
            .map(|(keeper, checker)| if teller == BallotCounterRole::Keeper { keeper } else { checker })
            .sum()
    }

    /// Checks that the teller may type `more` further ballots.
    pub fn check_can_enter_more(&self, teller: BallotCounterRole, more: usize) -> Result<(), PollRefusal> {
        let all = self.ballots_entered_by(teller).saturating_add(i64::try_from(more).unwrap_or(i64::MAX));
        match teller {
            BallotCounterRole::Keeper if all > self.count.handed => {
                Err(PollRefusal::TooMany { handed: self.count.handed })
            }
            BallotCounterRole::Checker if all > self.count.back.unwrap_or(0) => Err(PollRefusal::MoreThanBack),
            _ => Ok(()),
        }
    }

    /// Returns the counts updated with how many ballots the checker saw handed out (`out`) and returned (`back`).
    pub fn with_witnessed_counts(&self, out: i64, back: Option<i64>) -> Result<PaperBallotCounts, PollRefusal> {
        if !(self.ballots_entered_by(BallotCounterRole::Checker)..=out).contains(&back.unwrap_or(0)) {
            return Err(PollRefusal::Back);
        }
        Ok(PaperBallotCounts { out: Some(out), back, ..self.count })
    }

    /// Checks that the vote can be counted: there were no paper ballots, or both tellers typed every returned ballot
    /// identically.
    pub fn check_reconciled(&self) -> Result<(), PollRefusal> {
        let none = self.count.handed == 0 && self.sheets.is_empty() && self.count.out.unwrap_or(0) == 0;
        let alike =
            self.count.differing == 0 && self.count.back == Some(self.ballots_entered_by(BallotCounterRole::Checker));
        if none || alike { Ok(()) } else { Err(PollRefusal::Unchecked) }
    }

    /// The non-blank ballots that both tellers typed identically.
    pub fn ballots_entered_identically(&self) -> Vec<Vec<usize>> {
        let ticked = self.sheets.iter().filter(|(picks, _)| !picks.is_empty());
        ticked.flat_map(|(picks, (keeper, checker))| (0..*keeper.min(checker)).map(|_| picks.clone())).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lifecycle::matter::tests::day;

    #[test]
    fn paper_replaces_a_ballot_only_two_whole_days_after_a_message_that_left() {
        let (on, until) = (day("2026-08-01"), day("2026-08-10"));
        let asked = SwitchToPaperBallotRequest { asked_on: Some(on), sent: true, objected: false };
        assert_eq!(
            [2, 3].map(|days| asked.next_step(true, on.plus_days(days), until)),
            [PaperBallotHandOutStep::Wait, PaperBallotHandOutStep::Hand]
        );
        assert_eq!(
            SwitchToPaperBallotRequest { sent: false, ..asked }.next_step(true, until, until),
            PaperBallotHandOutStep::Wait
        );
        assert_eq!(
            SwitchToPaperBallotRequest { objected: true, ..asked }.next_step(true, until, until),
            PaperBallotHandOutStep::Stands
        );
        assert_eq!(asked.next_step(false, until, until), PaperBallotHandOutStep::Stands);
        assert_eq!(
            [-3, -2].map(|days| SwitchToPaperBallotRequest::default().next_step(true, until.plus_days(days), until)),
            [PaperBallotHandOutStep::Ask, PaperBallotHandOutStep::Stands]
        );
    }

    #[test]
    fn only_sheets_that_both_typed_alike_count() {
        let count = PaperBallotCounts { handed: 4, out: Some(4), back: Some(4), ..PaperBallotCounts::default() };
        let papers = UncountedPaperBallots::new(count, [(vec![], (1, 1)), (vec![1], (3, 2)), (vec![2], (0, 1))].into());
        assert_eq!((papers.ballots_entered_identically(), papers.count.differing), (vec![vec![1], vec![1]], 1));
        assert_eq!(papers.check_reconciled(), Err(PollRefusal::Unchecked));
        assert_eq!(papers.check_can_enter_more(BallotCounterRole::Keeper, 1), Err(PollRefusal::TooMany { handed: 4 }));
        assert_eq!(papers.check_can_enter_more(BallotCounterRole::Checker, 1), Err(PollRefusal::MoreThanBack));
        assert_eq!([3, 4, 5].map(|back| papers.with_witnessed_counts(4, Some(back)).is_ok()), [false, true, false]);
    }
}
