//! Checks a certificate against the ballots. It knows nothing of how a result is found and shares no code with what finds it: it holds
//! every purse as a whole number and follows the purchases that the certificate names.

use super::certificate::{Bought, Certificate, Equal, SCHEMA, fraction, hex};
use super::completion::Pool;
use super::election::{Election, Mark, Utility, ZeroPoints};
use super::pabulib::AMOUNT_MAX;
use crate::said::{Said, said};
use num_bigint::BigInt;
use num_integer::Integer;
use num_rational::BigRational;
use num_traits::{ToPrimitive, Zero};
use sha2::{Digest, Sha256};
use std::cmp::Ordering;

/// What was found, or why a certificate does not hold.
type Checked<T = ()> = Result<T, Said>;

fn must(holds: bool, what: impl FnOnce() -> Said) -> Checked {
    if holds { Ok(()) } else { Err(what()) }
}

/// Sums of floating point numbers this near to each other are compared exactly. The error of adding a million of them is a thousandth of it;
/// what payments rounded comes on top ([`Purses::off`]).
const NEAR: f64 = 1e-9;

/// One supporter of a project: the ballot and its worth.
type Backer = (usize, i64);

/// The election as the checker needs it.
struct Facts<'a> {
    election: &'a Election,
    backers: Vec<Vec<Backer>>,
    /// By project: about what it is worth to all its supporters together.
    worths: Vec<f64>,
    /// By project: the ballots that name it with at least 0 points, and with at least 1.
    votes: Vec<[i64; 2]>,
    keys: &'a [String],
}

impl Facts<'_> {
    fn cost(&self, at: usize) -> i64 {
        self.election.projects.get(at).map_or(0, |project| project.cost)
    }
    fn id(&self, at: usize) -> &str {
        self.election.projects.get(at).map_or("", |project| project.id.as_str())
    }
    fn many(&self, ballot: usize) -> i64 {
        self.election.ballots.get(ballot).map_or(0, |ballot| ballot.many)
    }
    fn of(&self, at: usize) -> &[Backer] {
        self.backers.get(at).map_or(&[], Vec::as_slice)
    }
    fn place(&self, id: &str) -> Checked<usize> {
        match self.election.projects.iter().position(|project| project.id == id) {
            Some(at) => Ok(at),
            None => Err(said!("没有 {id} 这个项目", "there is no project {id}")),
        }
    }
    /// Ballots that name a project with at least so many points, 0 or 1, whatever it is worth to them.
    fn votes(&self, at: usize, points: i64) -> i64 {
        self.votes.get(at).map_or(0, |[named, pointed]| if points > 0 { *pointed } else { *named })
    }

    /// Whether the winner of those that stood equal is the one that the keys give, and the tie is told as it was.
    fn tie(&self, winner: usize, mut equal: Vec<usize>, told: Option<&Equal>) -> Checked {
        let id = self.id(winner);
        equal.sort_unstable();
        equal.dedup();
        if equal.len() < 2 {
            return must(told.is_none(), || said!("{id} 没有和别的项目打平", "{id} stood equal with no other project"));
        }
        let Some(told) = told else {
            return Err(said!("{id} 和别的项目打平了，没有写出来", "{id} stood equal with others, and no tie is told"));
        };
        let between: Vec<&str> = equal.iter().map(|at| self.id(*at)).collect();
        let all = between.join(", ");
        must(told.between == between, || said!("打平的是：{all}", "these stood equal: {all}"))?;
        let mut left = equal;
        for key in self.keys {
            let value = |at: &usize| -> Option<(i64, Vec<u8>)> {
                Some(match key.split_once(':') {
                    None if key == "min-cost" => (self.cost(*at), Vec::new()),
                    None if key == "max-cost" => (-self.cost(*at), Vec::new()),
                    None if key == "max-votes" => (-self.votes(*at, 0), Vec::new()),
                    None if key == "id" => (0, self.id(*at).as_bytes().to_vec()),
                    Some(("lot", seed)) => (0, Sha256::digest(format!("{seed}\n{}", self.id(*at))).to_vec()),
                    _ => return None,
                })
            };
            let Some(best) = left.iter().filter_map(value).min() else {
                return Err(said!("{key} 定不了先后", "{key} decides nothing"));
            };
            left.retain(|at| value(at).as_ref() == Some(&best));
            if let [only] = left.as_slice() {
                let won = self.id(*only);
                must(*only == winner, || said!("打平以后该 {won} 先，不是 {id}", "{won} wins the tie and not {id}"))?;
                return must(&told.by == key, || said!("{id} 先是因为 {key}", "{key} decided for {id}"));
            }
        }
        Err(said!("没有办法定 {id} 的先后", "nothing decides the tie that {id} won"))
    }
}

/// Whether something of that name can decide between equal projects.
fn is_key(key: &str) -> bool {
    let lot = key.strip_prefix("lot:").is_some_and(|seed| !seed.is_empty());
    lot || matches!(key, "min-cost" | "max-cost" | "max-votes" | "id" | "refuse")
}

/// An integer as a float; what comes near to a limit is reckoned exactly.
#[expect(clippy::as_conversions, reason = "rounds to the nearest")]
const fn float(n: i64) -> f64 {
    n as f64
}

/// What one supporter pays in full. Mostly it is worth the same to the next one.
struct Part<'a> {
    price: &'a BigInt,
    worth: i64,
    whole: BigInt,
}

impl<'a> Part<'a> {
    fn new(price: &'a BigInt) -> Self {
        Self { price, worth: 0, whole: BigInt::ZERO }
    }

    fn of(&mut self, worth: i64) -> &BigInt {
        if worth != self.worth {
            (self.worth, self.whole) = (worth, self.price * worth);
        }
        &self.whole
    }
}

/// What the supporters of a project give together at a price, beside what it costs.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Gives {
    /// It cannot be had for that.
    Less,
    /// Exactly its cost, and less at any lower price.
    All,
    /// It could be had for less.
    More,
}

/// The people of one ballot, in floating point numbers: sums over supporters read nothing else.
#[derive(Clone, Copy)]
struct About {
    many: f64,
    holds: f64,
}

/// An amount that the people of some ballots each hold, because they have paid for the same so far.
struct Purse {
    held: BigInt,
    ballots: usize,
}

/// The index of the purse of everybody who has nothing left.
const EMPTY: usize = 0;

/// Supporters of a project who hold the same, and to whom it is worth the same.
struct Alike {
    purse: usize,
    worth: i64,
    people: i64,
    ballots: usize,
}

/// What everybody holds, as whole numbers over one denominator, and about the same as floating point numbers.
struct Purses<'a> {
    facts: &'a Facts<'a>,
    denominator: BigInt,
    purses: Vec<Purse>,
    /// By ballot: the index of its purse.
    purse_of: Vec<usize>,
    about: Vec<About>,
    /// By project: the price at which it was last asked what its supporters give, about how much that was, and its worth to those who could give more.
    asked: Vec<(f64, f64, f64)>,
    /// What floating point numbers can be wrong by in a sum over everybody: each payment rounds once more.
    off: f64,
    off_by: f64,
}

impl<'a> Purses<'a> {
    fn new(facts: &'a Facts<'a>, endowment: &BigRational, prices: &[BigRational]) -> Self {
        let denominator = prices.iter().fold(endowment.denom().clone(), |all, price| all.lcm(price.denom()));
        let held = endowment.numer() * (&denominator / endowment.denom());
        let ballots = &facts.election.ballots;
        let about = endowment.to_f64().unwrap_or(f64::MAX);
        let off = about * float(facts.election.voters) * f64::EPSILON * 4.0;
        let asked = facts.worths.iter().map(|all| (0.0, 0.0, *all)).collect();
        let purse_of = vec![usize::from(!held.is_zero()); ballots.len()];
        let purses = vec![Purse { held: BigInt::ZERO, ballots: 0 }, Purse { held, ballots: ballots.len() }];
        let about = ballots.iter().map(|ballot| About { many: float(ballot.many), holds: about }).collect();
        Self { facts, denominator, purses, purse_of, about, asked, off, off_by: off }
    }

    /// A price over the common denominator.
    fn scaled(&self, price: &BigRational) -> BigInt {
        price.numer() * (&self.denominator / price.denom())
    }

    fn held(&self, purse: usize) -> &BigInt {
        const NOTHING: &BigInt = &BigInt::ZERO;
        self.purses.get(purse).map_or(NOTHING, |purse| &purse.held)
    }

    /// The supporters of a project who still hold something, in groups. `member` hears the ballot, its worth and its group.
    fn alike(&self, at: usize, mut member: impl FnMut(Backer, usize)) -> Vec<Alike> {
        let (mut groups, mut last) = (Vec::<Alike>::new(), vec![usize::MAX; self.purses.len()]);
        for &(ballot, worth) in self.facts.of(at) {
            let purse = self.purse_of.get(ballot).copied().unwrap_or(EMPTY);
            let Some(last) = last.get_mut(purse).filter(|_| purse != EMPTY) else { continue };
            let people = self.facts.many(ballot);
            if let Some(group) = groups.get_mut(*last).filter(|group| group.worth == worth) {
                (group.people, group.ballots) = (group.people + people, group.ballots + 1);
            } else {
                *last = groups.len();
                groups.push(Alike { purse, worth, people, ballots: 1 });
            }
            member((ballot, worth), *last);
        }
        groups
    }

    /// What the supporters of a project hold together.
    fn all(&self, at: usize) -> BigInt {
        self.alike(at, |_, _| {}).iter().fold(BigInt::ZERO, |sum, group| self.and(sum, group))
    }

    /// A sum with what everybody of a group holds. Often that is one person.
    fn and(&self, sum: BigInt, group: &Alike) -> BigInt {
        match group.people {
            1 => sum + self.held(group.purse),
            people => sum + self.held(group.purse) * people,
        }
    }

    /// Whether the supporters of a project hold together what it costs.
    fn enough(&self, at: usize) -> bool {
        let about =
            |(ballot, _): &Backer| self.about.get(*ballot).map_or(f64::MAX, |people| people.many * people.holds);
        let (sum, cost) = (self.facts.of(at).iter().map(about).sum::<f64>(), self.facts.cost(at));
        sum + self.off >= float(cost) * (1.0 - NEAR) && self.all(at) >= &self.denominator * cost
    }

    /// What the supporters of a project that was not bought give at a price.
    fn gives(&mut self, at: usize, price: &BigInt, about: f64) -> Gives {
        let cost = self.facts.cost(at);
        // Nobody holds more than before, and at a higher price each gives at most that much more.
        let (then, gave, all) = self.asked.get(at).copied().unwrap_or((0.0, f64::MAX, 0.0));
        if gave + (about - then).max(0.0) * all + self.off < float(cost) * (1.0 - NEAR) {
            return Gives::Less;
        }
        let (mut sum, mut able) = (0.0, 0.0);
        for (ballot, worth) in self.facts.of(at) {
            let Some(About { many, holds }) = self.about.get(*ballot) else { continue };
            let (worth, part) = (float(*worth), about * float(*worth));
            sum += many * holds.min(part);
            able += many * worth * f64::from(u8::from(*holds >= part));
        }
        if let Some(asked) = self.asked.get_mut(at) {
            *asked = (about, sum * (1.0 + NEAR), able * (1.0 + NEAR));
        }
        if sum + self.off < float(cost) * (1.0 - NEAR) {
            return Gives::Less;
        }
        if sum - self.off > float(cost) * (1.0 + NEAR) {
            return Gives::More;
        }
        self.exactly(at, price)
    }

    /// The same without rounding, also for the project that is bought.
    fn exactly(&self, at: usize, price: &BigInt) -> Gives {
        // Who pays in full is counted by worth, and that is multiplied once.
        let (mut poor, mut rich, mut part) = (BigInt::ZERO, 0_i128, Part::new(price));
        for group in self.alike(at, |_, _| {}) {
            if self.held(group.purse) >= part.of(group.worth) {
                rich += i128::from(group.people) * i128::from(group.worth);
            } else {
                poor = self.and(poor, &group);
            }
        }
        match (poor + price * rich).cmp(&(&self.denominator * self.facts.cost(at))) {
            Ordering::Less => Gives::Less,
            Ordering::Equal if rich > 0 => Gives::All,
            // Where nobody pays in full, a lower price brings in as much.
            Ordering::Equal | Ordering::Greater => Gives::More,
        }
    }

    /// Lets the supporters pay; answers how many did, and how many have nothing left.
    fn pay(&mut self, at: usize, price: &BigInt, about: f64) -> (i64, i64) {
        let (mut payers, mut spent, mut part) = (0, 0, Part::new(price));
        let (mut members, mut next) = (Vec::with_capacity(self.facts.of(at).len()), Vec::new());
        for group in self.alike(at, |backer, group| members.push((backer, group))) {
            let (part, new) = (part.of(group.worth), self.purses.len());
            let Some(purse) = self.purses.get_mut(group.purse) else { continue };
            payers += group.people;
            if &purse.held <= part {
                spent += group.people;
                purse.ballots -= group.ballots;
                next.push(EMPTY);
            } else if purse.ballots == group.ballots {
                purse.held -= part;
                next.push(group.purse);
            } else {
                purse.ballots -= group.ballots;
                let held = &purse.held - part;
                self.purses.push(Purse { held, ballots: group.ballots });
                next.push(new);
            }
        }
        for ((ballot, worth), group) in members {
            if let (Some(purse), Some(near), Some(next)) =
                (self.purse_of.get_mut(ballot), self.about.get_mut(ballot), next.get(group))
            {
                *purse = *next;
                near.holds = if *next == EMPTY { 0.0 } else { (near.holds - about * float(worth)).max(0.0) };
            }
        }
        self.off += self.off_by;
        (payers, spent)
    }
}

/// Follows the purchases from an endowment; answers the purses at the end, what was bought and what that costs.
fn follow<'a>(
    facts: &'a Facts<'a>,
    endowment: &BigRational,
    rounds: &[Bought],
) -> Checked<(Purses<'a>, Vec<usize>, i64)> {
    let mut prices = Vec::new();
    for round in rounds {
        let price = fraction(&round.price).filter(|price| *price >= BigRational::zero());
        let Some(price) = price else {
            let price = &round.price;
            return Err(said!("`{price}` 不是约分过的价格", "`{price}` is no price in lowest terms"));
        };
        prices.push(price);
    }
    let mut purses = Purses::new(facts, endowment, &prices);
    let mut bought: Vec<usize> = Vec::new();
    let free: Vec<usize> =
        (0..facts.election.projects.len()).filter(|at| facts.cost(*at) == 0 && !facts.of(*at).is_empty()).collect();
    for (round, price) in rounds.iter().zip(&prices) {
        let (id, at) = (&round.project, facts.place(&round.project)?);
        must(!bought.contains(&at), || said!("{id} 买了两次", "{id} is bought twice"))?;
        if let Some(next) = free.get(bought.len()) {
            let plain = price.is_zero() && (round.payers, round.spent) == (0, 0) && round.tie.is_none();
            let first = facts.id(*next);
            must(at == *next && plain, || {
                said!("{first} 不花钱，该在最前面", "{first} costs nothing and comes first")
            })?;
            bought.push(at);
            continue;
        }
        let (scaled, about) = (purses.scaled(price), price.to_f64().unwrap_or(f64::MAX));
        let exact = purses.exactly(at, &scaled) == Gives::All;
        let said = &round.price;
        must(exact, || said!("按 {said} 付不是正好付清 {id}", "{id} is not paid exactly at {said}"))?;
        let mut equal = vec![at];
        for other in (0..facts.election.projects.len()).filter(|other| *other != at && !bought.contains(other)) {
            if facts.of(other).is_empty() {
                continue;
            }
            match purses.gives(other, &scaled, about) {
                Gives::All => equal.push(other),
                Gives::More => {
                    let other = facts.id(other);
                    return Err(said!("{other} 比 {id} 便宜，该先买", "{other} could be had for less than {id}"));
                }
                Gives::Less => {}
            }
        }
        facts.tie(at, equal, round.tie.as_ref())?;
        let (payers, spent) = purses.pay(at, &scaled, about);
        must((payers, spent) == (round.payers, round.spent), || {
            said!(
                "{id} 有 {payers} 人付，其中 {spent} 人付完了",
                "{payers} pay for {id}, and {spent} of them have nothing left"
            )
        })?;
        bought.push(at);
    }
    must(bought.len() >= free.len(), || said!("不花钱的项目没有写上", "what costs nothing is missing"))?;
    for at in (0..facts.election.projects.len()).filter(|at| !bought.contains(at) && !facts.of(*at).is_empty()) {
        let id = facts.id(at);
        must(!purses.enough(at), || said!("{id} 还付得起", "{id} can still be paid"))?;
    }
    let cost = bought.iter().map(|at| facts.cost(*at)).sum();
    Ok((purses, bought, cost))
}

/// How everybody came to hold what they held, and why there was no further step.
fn given(facts: &Facts<'_>, one: &Certificate, endowment: &BigRational, bought: &[usize], cost: i64) -> Checked {
    let election = facts.election;
    let whole = |n: i64| BigRational::from_integer(n.into());
    let equal = match election.voters {
        0 => BigRational::zero(),
        voters => whole(election.budget) / whole(voters),
    };
    must(cost <= election.budget, || said!("花的钱超过预算", "it costs more than the budget"))?;
    let Some(given) = &one.given else {
        must(one.over.is_none(), || said!("没有加过份额", "nothing was given beyond the budget"))?;
        return must(*endowment == equal, || {
            said!("每人的份额是 {equal}", "everybody's part of the budget is {equal}")
        });
    };
    let unit = whole(election.scale);
    let start = match given.start.as_str() {
        "exact" => equal,
        "floor" => (&equal / &unit).floor() * &unit,
        other => return Err(said!("没有 {other} 这种起点", "there is no start {other}")),
    };
    must((1..=AMOUNT_MAX).contains(&given.step), || said!("每步要大于零", "a step is more than nothing"))?;
    let pool = match (given.stop.as_str(), given.pool.as_deref()) {
        ("exhaustive", Some("all")) => Some(Pool::All),
        ("exhaustive", Some("supported")) => Some(Pool::Supported),
        ("overspend", None) => None,
        _ => return Err(said!("没有写什么时候停", "it is not said when to stop")),
    };
    let step = whole(given.step) * unit;
    must(*endowment == &start + &step * whole(given.steps.into()), || {
        let steps = given.steps;
        said!("加 {steps} 步不是 {endowment}", "{steps} steps do not lead to {endowment}")
    })?;
    if let Some(over) = &one.over {
        let (_, _, cost) = follow(facts, &(endowment + step), over)?;
        return must(cost > election.budget, || said!("再加一步也没有超预算", "the next step stays within the budget"));
    }
    // Without a project that anybody wants, or without voters, more money would have changed nothing.
    let left = || (0..election.projects.len()).filter(|at| !bought.contains(at));
    if election.voters == 0 || left().all(|at| facts.of(at).is_empty()) {
        return Ok(());
    }
    let more = left().find(|at| {
        let fits = facts.cost(*at) <= election.budget - cost;
        match pool {
            Some(Pool::All) => fits,
            Some(Pool::Supported) => fits && facts.cost(*at) > 0 && !facts.of(*at).is_empty(),
            None => !facts.of(*at).is_empty(),
        }
    });
    let id = more.map_or("", |at| facts.id(at));
    must(more.is_none(), || said!("停早了，{id} 还能再买", "it stopped while {id} could still be had"))
}

/// What was added afterwards, the best first.
fn added(facts: &Facts<'_>, one: &Certificate, bought: &mut Vec<usize>, mut cost: i64) -> Checked<i64> {
    let Some(by) = one.filled.as_deref() else {
        must(one.added.is_empty() && one.unvoted.is_none(), || {
            said!("后面加了项目，没有写按什么加", "something was added, and it is not said by what")
        })?;
        return Ok(cost);
    };
    must(matches!(by, "votes" | "utility"), || said!("没有 {by} 这种加法", "nothing is added by {by}"))?;
    let projects = 0..facts.election.projects.len();
    let own = |(ballot, worth): &Backer| i128::from(facts.many(*ballot)) * i128::from(*worth);
    let mut worths: Vec<i128> = projects.clone().map(|at| facts.of(at).iter().map(own).sum()).collect();
    if by == "votes" {
        // A vote is worth the cost of the project, so that each counts the same for a dear and a cheap one.
        let least = i64::from(one.zero_points != "support");
        worths = projects.map(|at| i128::from(facts.votes(at, least)) * i128::from(facts.cost(at).max(1))).collect();
    }
    let worth = |at: usize| worths.get(at).copied().unwrap_or(0);
    // First what costs nothing and is wanted, then by worth for the money, of which there is none where nobody wants it.
    let infinite = |at: usize| facts.cost(at) == 0 && worth(at) > 0;
    let better = |a: usize, b: usize| match (infinite(a), infinite(b)) {
        (false, false) => {
            (worth(a) * i128::from(facts.cost(b).max(1))).cmp(&(worth(b) * i128::from(facts.cost(a).max(1))))
        }
        (a, b) => a.cmp(&b),
    };
    must(one.unvoted.as_deref().is_none_or(|word| word == "skip"), || {
        said!("`unvoted` 只能是 skip", "`unvoted` can only be skip")
    })?;
    let voted = |at: usize| worth(at) > 0 || facts.votes(at, i64::from(one.zero_points != "support")) > 0;
    let eligible: Vec<usize> = (0..worths.len()).filter(|at| one.unvoted.is_none() || voted(*at)).collect();
    let budget = facts.election.budget;
    let mut next = one.added.iter();
    loop {
        let open = eligible.iter().copied().filter(|at| !bought.contains(at));
        let open: Vec<usize> = open.filter(|at| facts.cost(*at) <= budget - cost).collect();
        let best = open.iter().copied().max_by(|a, b| better(*a, *b));
        match (best, next.next()) {
            (None, None) => return Ok(cost),
            (Some(best), Some(told)) => {
                let at = facts.place(&told.project)?;
                let equal: Vec<usize> = open.into_iter().filter(|at| better(*at, best).is_eq()).collect();
                let (first, id) = (facts.id(best), &told.project);
                must(equal.contains(&at), || said!("{first} 该在 {id} 前面", "{first} comes before {id}"))?;
                facts.tie(at, equal, told.tie.as_ref())?;
                cost += facts.cost(at);
                bought.push(at);
            }
            (Some(best), None) => {
                let id = facts.id(best);
                return Err(said!("{id} 还放得下", "{id} still fits"));
            }
            (None, Some(told)) => {
                let id = &told.project;
                return Err(said!("{id} 放不下了", "{id} no longer fits"));
            }
        }
    }
}

/// Reads a certificate and checks it against the file that it names; answers what was chosen, in order.
///
/// It shows that the purchases follow the rule at that endowment, that the next step was not to be had, and that what was added follows its
/// order. That no earlier step would have ended it only a recount shows, which tries them all.
///
/// # Errors
/// The first thing that is not as the certificate says.
pub fn verify(text: &str, input: &[u8], election: &Election) -> Checked<Vec<String>> {
    let one: Certificate = match serde_json::from_str(text) {
        Ok(one) => one,
        Err(error) => return Err(said!("这不是凭证：{error}", "this is no certificate: {error}")),
    };
    let kind = &one.schema;
    must(kind == SCHEMA, || said!("这是另一种凭证：{kind}", "this is a certificate of another kind: {kind}"))?;
    must(one.text() == text.trim_end(), || said!("写法不对", "it is not written as certificates are"))?;
    must(one.digest == one.sum(), || said!("校验和对不上：被改过", "its digest does not fit: it was altered"))?;
    must(one.input == hex(&Sha256::digest(input)), || {
        said!("这是另一份选票的凭证", "it belongs to another file of ballots")
    })?;
    let own = (election.voters, election.budget, election.scale);
    must((one.voters, one.budget, one.unit) == own, || {
        said!("票数或者预算和选票文件不一样", "ballots or budget are not those of the file")
    })?;
    let (Some(utility), Some(zero)) = (Utility::of(&one.utility), ZeroPoints::of(&one.zero_points)) else {
        return Err(said!("没有写项目对支持的人值多少", "it does not say what a project is worth to its supporters"));
    };
    if let Some(key) = one.ties.iter().find(|key| !is_key(key)) {
        return Err(said!("{key} 定不了先后", "{key} decides nothing"));
    }
    let mut backers: Vec<Vec<Backer>> = vec![Vec::new(); election.projects.len()];
    let (mut votes, mut worths) = (vec![[0; 2]; backers.len()], vec![0.0; backers.len()]);
    for (at, ballot) in election.ballots.iter().enumerate() {
        for mark in &ballot.marks {
            if let Some([named, pointed]) = votes.get_mut(mark.project()) {
                *named += ballot.many * i64::from(mark.points >= 0);
                *pointed += ballot.many * i64::from(mark.points > 0);
            }
            let cost = election.projects.get(mark.project()).map_or(0, |project| project.cost);
            let worth = worth(mark, utility, zero, cost, ballot.marks.len());
            if let Some((backers, all)) =
                backers.get_mut(mark.project()).zip(worths.get_mut(mark.project())).filter(|_| worth > 0)
            {
                backers.push((at, worth));
                *all += float(ballot.many) * float(worth);
            }
        }
    }
    let facts = Facts { election, worths, backers, votes, keys: &one.ties };
    let (mut bought, mut cost) = (Vec::new(), 0);
    if let Some(endowment) = &one.endowment {
        let Some(endowment) = fraction(endowment) else {
            return Err(said!("份额不是约分过的分数", "the endowment is no fraction in lowest terms"));
        };
        let (purses, all, costs) = follow(&facts, &endowment, &one.rounds)?;
        let lost = (0..election.projects.len()).filter(|at| !all.contains(at) && !facts.of(*at).is_empty());
        let lost: Vec<(&str, String)> = lost
            .map(|at| (facts.id(at), BigRational::new(purses.all(at), purses.denominator.clone()).to_string()))
            .collect();
        let told: Vec<(&str, String)> =
            one.left.iter().map(|lost| (lost.project.as_str(), lost.held.clone())).collect();
        must(lost == told, || {
            said!("没有选上的项目，支持的人剩的钱不对", "what the supporters of the others hold is not as it says")
        })?;
        given(&facts, &one, &endowment, &all, costs)?;
        (bought, cost) = (all, costs);
    } else {
        let bare = one.rounds.is_empty() && one.left.is_empty() && one.given.is_none() && one.over.is_none();
        must(bare && one.filled.as_deref() == Some("utility"), || {
            said!("没有份额，却有人付钱", "nobody held anything, and yet paid")
        })?;
    }
    let cost = added(&facts, &one, &mut bought, cost)?;
    must(cost == one.cost, || said!("一共要花 {cost}", "it costs {cost}"))?;
    Ok(bought.into_iter().map(|at| facts.id(at).to_owned()).collect())
}

/// What a project is worth to whoever marked it so; written here once more, so that a mistake there is found here.
fn worth(mark: &Mark, utility: Utility, zero: ZeroPoints, cost: i64, length: usize) -> i64 {
    let after = i64::try_from(length).unwrap_or(0) - i64::try_from(mark.place()).unwrap_or(0) - 1;
    let supports = match zero {
        ZeroPoints::Support => mark.points >= 0,
        ZeroPoints::Ignore => mark.points > 0,
    };
    let priced = if cost == 0 { 1 } else { cost };
    match utility {
        Utility::Cost => i64::from(supports) * priced,
        Utility::Cardinality => i64::from(supports),
        Utility::Score => mark.points,
        Utility::ScoreTimesCost => mark.points.saturating_mul(priced),
        Utility::Borda0 => after,
        Utility::Borda1 => after + 1,
    }
}
