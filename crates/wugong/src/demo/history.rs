//! Ten years of closed matters before the demo county's three months, for the bench (decision 0475).
//!
//! It runs when the present is written, and goes through the years day by day. It holds the villages and a few units of work, however many
//! matters it makes.

use super::Write;
use super::book::Book;
use super::corpus::story::Ground;
use super::matters::past::{self, Ending, LASTS};
use super::sheet::Scan;
use super::world::{Village, World};
use anyhow::{Context, Result};
use civic::decide::code::SlipCode;
use civic::id::{Chance, CountyId, PlaceId};
use civic::people::place::Abbreviation;
use civic::rules::{Kind, Rules};
use civic::time::Day;
use store::{Db, Error, Quiet};

/// The days from the founding of the villages to the demo's three months.
pub(super) const DAYS: i32 = 3_653;
/// The days on which matters begin. The two before them take in the rolls and the phones.
const SPREAD: usize = 3_650;
/// Sets the chance of the history apart from that of the present.
const APART: u64 = 0x6869_7374_6f72_7921;

/// How a thousand stories end.
const DECK: [(Ending, usize); 10] = [
    (Ending::Built, 12),
    (Ending::Resolved, 8),
    (Ending::Talked, 20),
    (Ending::Mediated, 30),
    (Ending::Withdrawn, 50),
    (Ending::Merged, 60),
    (Ending::Declined, 130),
    (Ending::HandedOn, 120),
    (Ending::Answered, 270),
    (Ending::AtOnce, 300),
];
/// It shares no factor with the size of the deck, and deals every ending within a few hundred turns.
const STRIDE: usize = 617;

/// The slips that are drawn at once, and the most that one story and its substitute use.
const SLIPS_MAX: usize = 2_000;
const SLIPS_OF_STORY: usize = 8;

/// Adds at least `many` matters, and at most two more. Answers how many. `progress` hears of each year, and of each story that a rule refused.
pub(super) fn add(
    db: &Db,
    (mut world, scans): (World, &[Scan]),
    (seed, many): (u64, usize),
    progress: &mut dyn FnMut(&str),
    write: Write<'_>,
) -> Result<usize> {
    let (county, present, first) = (world.county, world.when.today, world.when.founded().plus(2));
    world.rules = backdated(&world.rules, first)?;
    for village in world.townships.iter_mut().flat_map(|town| &mut town.villages) {
        // The old resident's account and consent are of the present.
        (village.elder, village.standing) = (None, None);
    }
    let mut book = Book::of_past(seed ^ APART, last_serials(db, &world)?);
    let booked = with_cash_books(db, &world)?;
    let mut slips = Slips(book.draw.below(SlipCode::SPACE));
    let (mut made, mut turn, mut year) = (0_usize, 0_usize, 0_i16);
    while made < many {
        let day = first.plus(i32::try_from(made * SPREAD / many)?);
        if day.year() != year {
            year = day.year();
            progress(&format!("{year}: {made} older matters so far"));
        }
        // The builders tell everything up to their today, so each story gets a today of its own.
        world.when.today = day.plus(LASTS);
        world.when.now = world.when.zone.at(world.when.today, 23, 0);
        if book.slips.len() < SLIPS_OF_STORY {
            book.slips = slips.more(db, county, (many - made + SLIPS_OF_STORY).min(SLIPS_MAX))?;
        }
        let ending = deal(turn);
        // A community has no group meeting, and a cash book takes nothing from before its first day.
        let fits = |one: &&Village| !ending.meets() || (one.ground != Ground::Town && !booked.contains(&one.place.id));
        let all: Vec<&Village> = villages(&world).filter(fits).collect();
        let village = *all.get(turn % all.len().max(1)).context("a village")?;
        let tell = |book: &mut Book, ending| past::tell(book, (&world, village, scans), ending, present);
        let told = if ending.meets() { book.attempt(|book| tell(book, ending)) } else { tell(&mut book, ending) };
        made += match told {
            Ok(matters) => matters,
            // One odd combination of made-up sums and words must not cost the whole history.
            Err(error) if ending.meets() => {
                progress(&format!("a rule refused a story of {day}, and a plain answer takes its place: {error:#}"));
                tell(&mut book, Ending::Answered)?
            }
            Err(error) => return Err(error.context(format!("a matter of {day}: {ending:?}"))),
        };
        turn += 1;
        if let Some(unit) = book.unit(made >= many) {
            write(county, unit)?;
        }
    }
    Ok(made)
}

fn villages(world: &World) -> impl Iterator<Item = &Village> {
    world.townships.iter().flat_map(|town| &town.villages)
}

/// The ending of the story of that turn.
fn deal(turn: usize) -> Ending {
    let mut card = turn * STRIDE % DECK.iter().map(|(_, often)| often).sum::<usize>();
    for (ending, often) in DECK {
        if card < often {
            return ending;
        }
        card -= often;
    }
    Ending::AtOnce
}

/// Today's rules as if they had held since `first`, with weekends as the only days off of the years that have no calendar.
/// Award schemes are left out: the part of an award that is held back would stay on the work lists.
fn backdated(rules: &Rules, first: Day) -> Result<Rules> {
    let mut packs = rules.packs().to_vec();
    for pack in &mut packs {
        pack.rules.retain(|rule| rule.kind != Kind::AwardScheme);
        for rule in &mut pack.rules {
            rule.valid_from = rule.valid_from.min(first);
        }
        let Some(mut plain) = pack.calendars.iter().min_by_key(|one| one.year).cloned() else { continue };
        plain.holidays.clear();
        plain.workdays.clear();
        while plain.year > first.year() {
            plain.year -= 1;
            pack.calendars.push(plain.clone());
        }
    }
    Ok(Rules::new(packs, rules.activations().to_vec())?)
}

/// Where the present left each village's public numbers of this year and the last. Asking takes one number, and gaps are allowed.
fn last_serials(db: &Db, world: &World) -> Result<Vec<((Abbreviation, i16), u32)>> {
    let year = world.when.today.year();
    let series: Vec<(Abbreviation, i16)> =
        villages(world).flat_map(|village| [year - 1, year].map(|year| (village.abbreviation.clone(), year))).collect();
    let last = db.write_now(world.county, move |tx| {
        let mut last = Vec::new();
        for (letters, year) in &series {
            last.push(((letters.clone(), *year), store::people::place::next_serial(tx, letters, *year)?));
        }
        Ok::<_, Error>(tx.commit_quiet(Quiet::Nothing, last))
    });
    last.context("the public numbers of the present")
}

/// The villages that keep a cash book.
fn with_cash_books(db: &Db, world: &World) -> Result<Vec<PlaceId>> {
    let all: Vec<PlaceId> = villages(world).map(|village| village.place.id).collect();
    let found = db.read_now(world.county, move |tx| {
        let mut found = Vec::new();
        for village in &all {
            if !store::cash::cashbook::of_village(tx, *village)?.is_empty() {
                found.push(*village);
            }
        }
        Ok::<_, Error>(found)
    });
    found.context("the cash books of the present")
}

/// Steps through all slip codes without meeting one twice. Of 400,000 random codes, two are the same more often than not.
#[derive(Clone, Copy)]
struct Slips(u64);

impl Slips {
    /// It shares no factor with [`SlipCode::SPACE`].
    const STEP: u64 = 61_803_398_867;

    /// The next codes that no need of the present has.
    fn more(&mut self, db: &Db, county: CountyId, many: usize) -> Result<Vec<SlipCode>> {
        let from = *self;
        let (after, codes) = db.read_now(county, move |tx| {
            let (mut slips, mut codes) = (from, Vec::new());
            for _ in 0..many {
                codes.push(store::decide::need::fresh_code(tx, &mut slips)?);
            }
            Ok::<_, Error>((slips, codes))
        })?;
        *self = after;
        Ok(codes)
    }
}

impl Chance for Slips {
    fn fill(&mut self, bytes: &mut [u8]) {
        bytes.fill_with(|| u8::try_from(self.below(251)).unwrap_or_default());
    }
    fn below(&mut self, below: u64) -> u64 {
        self.0 = (self.0 + Self::STEP) % SlipCode::SPACE;
        self.0 % below.max(1)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;

    #[test]
    fn a_thousand_turns_deal_the_deck_and_three_hundred_deal_every_ending() {
        for (ending, often) in DECK {
            assert_eq!((0..1_000).filter(|turn| deal(*turn) == ending).count(), often);
            assert!((0..300).any(|turn| deal(turn) == ending), "{ending:?}");
        }
    }

    #[test]
    fn no_slip_of_ten_years_comes_twice() {
        let mut slips = Slips(7);
        let drawn: BTreeSet<u64> = (0..500_000).map(|_| slips.below(SlipCode::SPACE)).collect();
        assert_eq!(drawn.len(), 500_000);
    }
}
