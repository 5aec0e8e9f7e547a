//! Real conversations held again: half of the people are known, and the others answer one statement after the other, chosen for them out of those that they
//! really saw. How soon is it known where they stand?

use super::{Dice, inside, small, table, two_minds};
use count::opinion::{Asked, Classic, Count, Map, Point, Reason, Sums, Tally, Votes, clustered, priority};

/// After so many answers it is looked where people stand.
const LOOKS: [usize; 3] = [3, 7, 15];
/// Who answered fewer statements says too little about where they really stand.
const ANSWERS_MIN: usize = 30;

/// How the next statement is chosen.
#[derive(Clone, Copy, Debug, PartialEq)]
enum By {
    Chance,
    Polis,
    Us,
}

/// Half of a conversation.
struct Known {
    map: Map,
    table: Vec<Vec<Count>>,
    all: Vec<Count>,
    /// How urgent Polis finds each statement.
    urgent: Vec<f64>,
}

impl Known {
    fn new(half: &Votes, map: Map) -> Self {
        let table = map.table(half);
        let add = |at: usize| table.iter().fold(Count::default(), |sum, group| sum.with(group[at]));
        let all = (0..half.statements().len()).map(add).collect();
        let people = clustered(half);
        let counted = half.some(|at| people.contains(&small(at))).tallies();
        let extremity = Classic::new(half, None).extremity;
        let urgent = counted.iter().zip(extremity).map(|(tally, far): (&Tally, f64)| priority(*tally, far)).collect();
        Self { map, table, all, urgent }
    }

    /// Where somebody stands by some answers, and the nearest group.
    fn place(&self, answers: &[(u32, f64)]) -> (Point, usize) {
        let factors = &self.map.plane.factors;
        let mut sums = Sums::default();
        answers.iter().for_each(|(at, vote)| sums.add(factors.statements[usize::try_from(*at).unwrap()], *vote, 1.0));
        let at = self.map.plane.at(&factors.place(&sums));
        let far = |centre: &Point| (centre[0] - at[0]).powi(2) + (centre[1] - at[1]).powi(2);
        let nearest = (0..self.map.centres.len())
            .min_by(|a, b| far(&self.map.centres[*a]).total_cmp(&far(&self.map.centres[*b])));
        (at, nearest.unwrap())
    }

    /// The next of the statements that somebody saw, as a place in `answers`.
    fn next(&self, by: By, answers: &[(u32, f64)], given: &[(u32, f64)], dice: &mut Dice) -> usize {
        let open: Vec<usize> = (0..answers.len()).filter(|at| !given.contains(&answers[*at])).collect();
        match by {
            By::Chance => open[dice.below(open.len())],
            By::Polis => {
                let urgent = |at: &usize| self.urgent[usize::try_from(answers[*at].0).unwrap()];
                let mut left = dice.part() * open.iter().map(urgent).sum::<f64>();
                let drawn = open.iter().find(|at| {
                    left -= urgent(at);
                    left < 0.0
                });
                drawn.copied().unwrap_or(open[0])
            }
            By::Us => {
                let never: Vec<u32> =
                    (0..small(self.all.len())).filter(|at| answers.iter().all(|(own, _)| own != at)).collect();
                let near = &self.table[self.place(given).1];
                let asked = Asked { plane: &self.map.plane, answered: given, never: &never, near, all: &self.all };
                dice.at += 1;
                let (next, _) = asked.next(1, u64::from(dice.at))[0];
                answers.iter().position(|(at, _)| *at == small(next)).unwrap()
            }
        }
    }
}

/// After each number of answers the share of people who stand in the same group as with all their answers, and how far they stand from there.
fn replay(votes: &Votes, known: &Known, by: By) -> [[f64; 2]; LOOKS.len()] {
    let mut found = [[0.0; 2]; LOOKS.len()];
    let mut people = 0.0;
    let mut dice = Dice::new(11);
    for row in votes.rows().skip(1).step_by(2).filter(|row| row.len() >= ANSWERS_MIN) {
        let answers: Vec<(u32, f64)> = row.iter().map(|cell| (small(cell.statement()), cell.vote().number())).collect();
        let (there, group) = known.place(&answers);
        let mut given = Vec::new();
        for (at, sums) in LOOKS.into_iter().zip(&mut found) {
            while given.len() < at {
                given.push(answers[known.next(by, &answers, &given, &mut dice)]);
            }
            let (here, nearest) = known.place(&given);
            let far = ((here[0] - there[0]).powi(2) + (here[1] - there[1]).powi(2)).sqrt();
            *sums = [sums[0] + f64::from(nearest == group), sums[1] + far];
        }
        people += 1.0;
    }
    found.map(|sums| sums.map(|sum| sum / people))
}

#[test]
#[ignore = "slow: compares with reference data"]
fn three_answers_find_the_group_of_most_people_in_the_references() {
    let names = [
        "scoop-hivemind.biodiversity",
        "vtaiwan.uberx",
        "austria-climate.5twd2jsnkf.2022-08-08",
        "american-assembly.bowling-green",
    ];
    for name in &names[..if table::all() { 4 } else { 1 }] {
        let Some(votes) = inside(name) else { return };
        let half = votes.some(|person| person % 2 == 0);
        let known = Known::new(&half, Map::plain(&half, 2));
        let [chance, polis, us] = [By::Chance, By::Polis, By::Us].map(|by| {
            let found = replay(&votes, &known, by);
            eprintln!("{name:40} {by:?} {found:.3?}");
            found
        });
        assert!(us[0][0] >= 0.85, "{name}: {us:?}");
        assert!(us[0][0] > polis[0][0] && us[0][1] < chance[0][1], "{name}: {us:?}, {polis:?}, {chance:?}");
    }
}

/// So many people come to a new conversation, one after the other, and answer so many statements that they are shown.
const PEOPLE: u32 = 240;
const ANSWERS: u32 = 10;

#[test]
fn every_group_is_asked_about_every_statement() {
    let before = two_minds(200);
    let map = Map::plain(&before, 2);
    let (mut counts, mut free) = (vec![vec![Count::default(); 30]; 2], 0);
    for person in 0..PEOPLE {
        let mut answered: Vec<(u32, f64)> = Vec::new();
        let mut near = 0;
        for turn in 0..ANSWERS {
            let all: Vec<Count> = (0..30).map(|at| counts[0][at].with(counts[1][at])).collect();
            let asked = Asked { plane: &map.plane, answered: &answered, never: &[], near: &counts[near], all: &all };
            let (next, why) = asked.next(1, u64::from(person * 100 + turn))[0];
            free += u32::from(why == Reason::Chance);
            let yes = next >= 20 || (person % 3 == 0) == (next % 2 == 0);
            answered.push((small(next), if yes { 1.0 } else { -1.0 }));
            let mut sums = Sums::default();
            answered.iter().for_each(|(at, vote)| {
                sums.add(map.plane.factors.statements[usize::try_from(*at).unwrap()], *vote, 1.0);
            });
            let at = map.plane.at(&map.plane.factors.place(&sums));
            let far = |centre: &Point| (centre[0] - at[0]).powi(2) + (centre[1] - at[1]).powi(2);
            near = usize::from(far(&map.centres[1]) < far(&map.centres[0]));
        }
        for (at, vote) in answered {
            let count = &mut counts[near][usize::try_from(at).unwrap()];
            let agree = f64::midpoint(vote, 1.0);
            *count = count.with(Count { agree, disagree: 1.0 - agree, seen: 1.0 });
        }
    }
    let least = counts.iter().flatten().map(|count| count.seen).fold(f64::INFINITY, f64::min);
    let fewest = (0..30).map(|at| counts[0][at].with(counts[1][at]).seen).fold(f64::INFINITY, f64::min);
    let free = f64::from(free) / f64::from(PEOPLE * ANSWERS);
    eprintln!(
        "at least {least} votes by each group on each statement, {fewest} by all; {free:.3} of the draws were free"
    );
    // So many votes a statement needs before anything is said about it.
    assert!(least >= 8.0 && fewest >= 30.0, "{least} {fewest} {counts:?}");
    assert!((0.1..0.2).contains(&free), "{free}");
}
