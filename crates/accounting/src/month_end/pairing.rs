//! Pairs the book's lines with the bank's. Each pair has its ground, and a guess counts only once a person confirms it.

use super::comparison::{AccountReconciliation, UNMATCHED_LINES_SEARCHED_MAX, UnmatchedLine};
use super::{MonthEnd, MonthEndRefusal, MonthEndStep};
use civic::build::reconciliation::pair_by_amount_and_day;
use civic::id::{AccountId, TillId};
use civic::money::Fen;
use civic::time::Day;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet, VecDeque};

const DISCARDED_LINES_MAX: usize = 20;

civic::str_enum! {
    #[derive(Serialize, Deserialize)]
    pub enum PairGround = "month-pair" {
        /// The same serial number and amount.
        Serial = "serial",
        /// The same amount within a few days, and no serial number against it.
        Day = "day",
        /// A movement and its reversal, neither of which reached the bank.
        Reversal = "reversal",
        /// Only the amount is the same.
        Amount = "amount",
        /// Several lines add up to the other side, or to nothing.
        Sum = "sum",
        Hand = "hand",
    }
}

/// What a person said about some lines. It lapses if one of them is gone.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PairDecision {
    pub till: TillId,
    pub keys: Vec<String>,
    /// `None` if the lines were taken apart.
    pub ground: Option<PairGround>,
    pub by: AccountId,
    pub on: Day,
    /// Day and signed fen of bank lines that had no sure pair when the person replaced their statement.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub discarded: Vec<(Day, i64)>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Pair {
    pub book: Vec<UnmatchedLine>,
    pub bank: Vec<UnmatchedLine>,
    pub ground: PairGround,
    pub confirmed: Option<(AccountId, Day)>,
}

impl Pair {
    fn new(lines: impl IntoIterator<Item = UnmatchedLine>, ground: PairGround) -> Self {
        let (book, bank) = lines.into_iter().partition(|one| one.kind.is_only_in_book());
        Self { book, bank, ground, confirmed: None }
    }

    pub fn is_unconfirmed_guess(&self) -> bool {
        self.confirmed.is_none()
            && (matches!(self.ground, PairGround::Amount | PairGround::Sum) || self.find_unbilled_debit().is_some())
    }

    /// A reversal corrects the book and moves no money, so a debit that it explains has left the bank without a bill.
    pub fn find_unbilled_debit(&self) -> Option<&UnmatchedLine> {
        let reverses_income = self.book.iter().any(|one| one.reverses && one.signed_fen() < 0);
        self.bank.iter().find(|one| reverses_income && one.signed_fen() < 0)
    }

    pub fn list_keys(&self) -> Vec<String> {
        self.book.iter().chain(&self.bank).map(|one| one.key.clone()).collect()
    }

    /// The signed sums of the book's and of the bank's side.
    pub fn sum_sides(&self) -> [Fen; 2] {
        [&self.book, &self.bank].map(|side| Fen::new(side.iter().map(UnmatchedLine::signed_fen).sum()))
    }

    fn is_balanced(&self) -> bool {
        matches!(self.sum_sides(), [book, bank] if book == bank)
    }
}

/// The pairs, and the lines that are left on each side.
#[derive(Default)]
pub(super) struct Pairing {
    pub book: Vec<UnmatchedLine>,
    pub bank: Vec<UnmatchedLine>,
    pub pairs: Vec<Pair>,
    pub conflicts: Vec<Pair>,
}

impl Pairing {
    fn take_lines(&mut self, keys: &BTreeSet<String>) -> Vec<UnmatchedLine> {
        [&mut self.book, &mut self.bank]
            .into_iter()
            .flat_map(|side| side.extract_if(.., |one| keys.contains(&one.key)))
            .collect()
    }

    fn accept(&mut self, pairs: Vec<Pair>) {
        self.take_lines(&pairs.iter().flat_map(Pair::list_keys).collect());
        self.pairs.extend(pairs);
    }

    /// Groups the lines by a key that both sides have.
    fn group_by_key<K: Ord>(&self, key: impl Fn(&UnmatchedLine) -> Option<K>, ground: PairGround) -> Vec<Pair> {
        let mut groups: BTreeMap<K, Vec<UnmatchedLine>> = BTreeMap::new();
        for (found, one) in self.book.iter().chain(&self.bank).filter_map(|one| Some((key(one)?, one))) {
            groups.entry(found).or_default().push(one.clone());
        }
        groups
            .into_values()
            .map(|lines| Pair::new(lines, ground))
            .filter(|it| !it.book.is_empty() && !it.bank.is_empty())
            .collect()
    }

    /// Pairs single lines with equal keys, oldest first.
    fn pair_by_key<K: Ord>(&mut self, key: impl Fn(&UnmatchedLine) -> Option<K>, ground: PairGround) {
        let singles = self.group_by_key(key, ground).into_iter().flat_map(|it| it.book.into_iter().zip(it.bank));
        self.accept(singles.map(|(book, bank)| Pair::new([book, bank], ground)).collect());
    }

    /// Pairs by serial number, and returns the groups whose amounts differ.
    fn pair_by_serial(&mut self) -> Vec<Pair> {
        self.pair_by_key(|one| Some((one.serial?, one.signed_fen())), PairGround::Serial);
        let (balanced, conflicts) =
            self.group_by_key(|one| one.serial, PairGround::Serial).into_iter().partition(Pair::is_balanced);
        self.accept(balanced);
        conflicts
    }

    fn pair_by_day(&mut self) {
        let lines = self.bank.iter().map(|one| (one.day, Fen::new(one.signed_fen()), one));
        let (found, ..) = pair_by_amount_and_day(lines, self.book.iter().collect(), |one| {
            (one.day, Fen::new(one.signed_fen()), one.signed_fen() > 0)
        });
        let pairs = found.chunk_by(|a, b| a.1.key == b.1.key).map(|group| {
            let ground = match group {
                [(book, bank)] if book.serial.is_none() || bank.serial.is_none() => PairGround::Day,
                [_] => PairGround::Amount,
                _ => PairGround::Sum,
            };
            Pair::new(group.iter().map(|it| it.0).chain(group.first().map(|it| it.1)).cloned(), ground)
        });
        self.accept(pairs.collect());
    }

    /// Finds a reversal or a carried difference, with the opposite amount on its own side.
    fn find_offset(&self) -> Option<Pair> {
        [&self.book, &self.bank].into_iter().find_map(|side| {
            side.iter().filter(|one| one.reverses || one.carried).find_map(|one| {
                let other = side.iter().find(|other| other.signed_fen() == -one.signed_fen())?;
                Some(Pair::new(
                    [other.clone(), one.clone()],
                    if one.reverses || other.reverses { PairGround::Reversal } else { PairGround::Sum },
                ))
            })
        })
    }

    /// Finds a line that equals consecutive lines of the other side, such as several days' receipts in one deposit.
    fn find_sum(&self) -> Option<Pair> {
        [(&self.bank, &self.book), (&self.book, &self.bank)].into_iter().find_map(|(wholes, parts)| {
            wholes.iter().find_map(|whole| {
                let (mut run, mut sum) = (VecDeque::new(), 0);
                for one in parts.iter().filter(|one| one.signed_fen().signum() == whole.signed_fen().signum()) {
                    run.push_back(one);
                    sum += one.amount.as_i64();
                    while sum > whole.amount.as_i64() {
                        sum -= run.pop_front()?.amount.as_i64();
                    }
                    if sum == whole.amount.as_i64() {
                        return Some(Pair::new(run.into_iter().chain([whole]).cloned(), PairGround::Sum));
                    }
                }
                None
            })
        })
    }
}

/// People's decisions come first. A line that was taken apart, or whose serial number has another amount, is never guessed at.
pub(super) fn pair_lines<'d>(
    mut book: Vec<UnmatchedLine>,
    mut bank: Vec<UnmatchedLine>,
    decisions: impl Iterator<Item = &'d PairDecision>,
    has_statement: bool,
) -> Pairing {
    book.sort_by_key(|one| (one.day, one.signed_fen() < 0));
    bank.sort_by_key(|one| one.day);
    // No decision silences this alarm.
    let conflicts = Pairing { book: book.clone(), bank: bank.clone(), ..Pairing::default() }.pair_by_serial();
    let (mut apart, mut decided): (BTreeSet<String>, _) =
        (conflicts.iter().flat_map(Pair::list_keys).collect(), Vec::new());
    let by_key: BTreeMap<&String, &UnmatchedLine> = book.iter().chain(&bank).map(|one| (&one.key, one)).collect();
    for one in decisions {
        match (one.ground, one.keys.iter().map(|key| by_key.get(key).copied().cloned()).collect::<Option<Vec<_>>>()) {
            (Some(ground), Some(lines)) => {
                decided.push(Pair { confirmed: Some((one.by, one.on)), ..Pair::new(lines, ground) })
            }
            (None, Some(_)) => apart.extend(one.keys.iter().cloned()),
            (_, None) => {}
        }
    }
    let mut all = Pairing { book, bank, conflicts, pairs: Vec::new() };
    all.accept(decided);
    let unguessed = Pair::new(all.take_lines(&apart), PairGround::Hand);
    all.pair_by_serial();
    all.pair_by_day();
    all.pair_by_key(|one| Some(one.signed_fen()), PairGround::Amount);
    while all.book.len().max(all.bank.len()) <= UNMATCHED_LINES_SEARCHED_MAX
        && let Some(found) = all.find_offset().or_else(|| all.find_sum().filter(|_| has_statement))
    {
        all.accept(vec![found]);
    }
    all.book.extend(unguessed.book);
    all.bank.extend(unguessed.bank);
    all.pairs.sort_by_key(|one| {
        (
            !one.is_unconfirmed_guess(),
            one.confirmed.is_none(),
            one.bank.iter().chain(&one.book).map(|line| line.day).next(),
        )
    });
    all
}

impl MonthEnd {
    /// Confirms the pair of these lines or takes it apart. Lines without a pair become one if their sums agree.
    pub fn decide_pair(
        mut self,
        found: &AccountReconciliation,
        keys: &[&str],
        holds: bool,
        (by, on): (AccountId, Day),
    ) -> Result<Self, MonthEndRefusal> {
        self.check_step(MonthEndStep::Reconcile)?;
        let made =
            Pair::new(found.unmatched.iter().filter(|one| keys.contains(&one.key.as_str())).cloned(), PairGround::Hand);
        let pair = match found.pairs.iter().find(|one| one.list_keys() == keys) {
            Some(pair) => pair,
            None if !holds || found.matched.is_none() || made.list_keys().len() != keys.len().max(2) => {
                return Err(MonthEndRefusal::NoPair);
            }
            None if made.book.is_empty() && made.bank.iter().all(|one| !one.carried) => {
                return Err(MonthEndRefusal::NoPair);
            }
            // Money that left the bank and came back is two events, and must not cancel out inside another pair.
            None if [true, false]
                .iter()
                .all(|is_in| made.bank.iter().any(|one| !one.carried && (one.signed_fen() > 0) == *is_in)) =>
            {
                return Err(MonthEndRefusal::BothDirections);
            }
            None => &made,
        };
        if let [book, bank] = pair.sum_sides()
            && book != bank
        {
            return Err(MonthEndRefusal::Unequal { book, bank });
        }
        let (till, keys) = (found.till.id, pair.list_keys());
        let is_replaced = |old: &PairDecision| {
            old.keys == keys || (old.ground.is_some() && old.keys.iter().any(|key| keys.contains(key)))
        };
        self.pairs.retain(|old| old.till != till || !is_replaced(old));
        self.pairs.push(PairDecision {
            till,
            keys,
            ground: holds.then_some(pair.ground),
            by,
            on,
            discarded: Vec::new(),
        });
        Ok(self)
    }

    /// Keeps the doubtful lines of `before` that the till's new statement lacks, so that the checker still sees them.
    pub fn record_discarded_lines(mut self, before: &AccountReconciliation, (by, on): (AccountId, Day)) -> Self {
        let till = before.till.id;
        let unsure = before
            .pairs
            .iter()
            .filter(|one| {
                !matches!(one.ground, PairGround::Serial | PairGround::Day) || one.find_unbilled_debit().is_some()
            })
            .flat_map(|one| &one.bank);
        let lines = before.unmatched.iter().chain(unsure).filter(|one| !one.carried && !one.kind.is_only_in_book());
        let mut discarded = self.list_lines_missing_from_statement(till, lines.map(|one| (one.day, one.signed_fen())));
        discarded.truncate(DISCARDED_LINES_MAX);
        if !discarded.is_empty() {
            self.pairs.push(PairDecision { till, keys: Vec::new(), ground: None, by, on, discarded });
        }
        self
    }

    pub fn list_discarded_lines(&self, till: TillId) -> Vec<(Day, i64)> {
        self.list_lines_missing_from_statement(
            till,
            self.pairs.iter().filter(|one| one.till == till).flat_map(|one| one.discarded.iter().copied()),
        )
    }

    /// The largest first.
    fn list_lines_missing_from_statement(
        &self,
        till: TillId,
        lines: impl Iterator<Item = (Day, i64)>,
    ) -> Vec<(Day, i64)> {
        let present = self
            .statement_for_account(till)
            .into_iter()
            .flat_map(|one| &one.lines)
            .map(|line| (line.day, line.amount.as_i64()));
        let mut missing = Vec::from_iter(&lines.collect::<BTreeSet<_>>() - &present.collect());
        missing.sort_by_key(|(_, fen)| -fen.abs());
        missing
    }

    pub fn serialise_pairs(&self) -> String {
        serde_json::to_string(&self.pairs).unwrap_or_default()
    }
}
