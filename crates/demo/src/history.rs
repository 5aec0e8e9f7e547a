//! Generates ten years of closed matters before the demo county's last three months, for benchmarks (docs/reference/measurements.md).
//!
//! It runs after those three months are written, and goes through the years day by day. Only the villages and a few
//! batches are held in memory, however many matters it generates.

use super::WriteBatchCallback;
use super::corpus::story::VillageTerrain;
use super::matters::past::{self, PastMatterEnding, SCENARIO_DURATION_DAYS_MAX};
use super::sheet::StoredMedia;
use super::world::{CountyModel, Village};
use super::write_queue::WriteQueue;
use anyhow::{Context, Result};
use civic::id::{CountyId, Entropy, PlaceId};
use civic::lifecycle::code::ReceiptCode;
use civic::people::place::PlaceAbbreviation;
use civic::rules::{RuleKind, Rules};
use civic::time::Day;
use store::{Db, Error, UnauditedWriteReason};

/// The number of days between the villages' founding and the start of the demo's last three months.
pub(super) const HISTORY_DAYS: i32 = 3_653;
/// The number of days over which past matters are spread. The two days before them are reserved for creating the
/// household registers and phone accounts.
const PAST_MATTER_DATE_RANGE_DAYS: usize = 3_650;
/// XORed into the seed, so that past years get random values independent of those of the last three months.
const HISTORY_SEED_MASK: u64 = 0x6869_7374_6f72_7921;

/// How often each ending occurs per thousand matters.
const MATTER_ENDINGS_PER_THOUSAND: [(PastMatterEnding, usize); 10] = [
    (PastMatterEnding::Built, 12),
    (PastMatterEnding::Resolved, 8),
    (PastMatterEnding::Talked, 20),
    (PastMatterEnding::Mediated, 30),
    (PastMatterEnding::Withdrawn, 50),
    (PastMatterEnding::Merged, 60),
    (PastMatterEnding::Declined, 130),
    (PastMatterEnding::HandedOn, 120),
    (PastMatterEnding::Answered, 270),
    (PastMatterEnding::AtOnce, 300),
];
/// The step by which successive matters move through `MATTER_ENDINGS_PER_THOUSAND`. It is coprime to the total weight, so that every
/// ending occurs within a few hundred matters.
const MATTER_ENDING_SELECTION_STEP: usize = 617;

/// The number of receipt lookup codes (slip codes) generated per batch.
const RECEIPT_CODES_PER_BATCH_MAX: usize = 2_000;
const RECEIPT_CODES_PER_STORY_MAX: usize = 8;

/// Adds at least `many` matters and at most two more, and returns their number. `progress` is called for each year and
/// for each story that a rule refused.
pub(super) fn generate_history(
    db: &Db,
    (mut world, scans): (CountyModel, &[StoredMedia]),
    (seed, many): (u64, usize),
    progress: &mut dyn FnMut(&str),
    write: WriteBatchCallback<'_>,
) -> Result<usize> {
    let (county, present, first) = (world.county, world.when.today, world.when.county_creation_day().plus_days(2));
    world.rules = backdate_rules(&world.rules, first)?;
    for village in world.townships.iter_mut().flat_map(|town| &mut town.villages) {
        // The elderly resident's account and consent exist only in the present.
        (village.elder, village.standing) = (None, None);
    }
    let mut book = WriteQueue::for_past_years(seed ^ HISTORY_SEED_MASK, reserve_last_public_numbers(db, &world)?);
    let booked = list_villages_with_cash_book(db, &world)?;
    let mut slips = ReceiptCodeSequence(book.draw.below(ReceiptCode::POSSIBLE_CODE_COUNT));
    let (mut made, mut turn, mut year) = (0_usize, 0_usize, 0_i16);
    while made < many {
        let day = first.plus_days(i32::try_from(made * PAST_MATTER_DATE_RANGE_DAYS / many)?);
        if day.year() != year {
            year = day.year();
            progress(&format!("{year}: {made} older matters so far"));
        }
        // Each scenario runs up to the timeline's "today", so set that to the last day of this past scenario.
        world.when.today = day.plus_days(SCENARIO_DURATION_DAYS_MAX);
        world.when.now = world.when.zone.instant_at(world.when.today, 23, 0);
        if book.slips.len() < RECEIPT_CODES_PER_STORY_MAX {
            book.slips = slips.next_codes(
                db,
                county,
                (many - made + RECEIPT_CODES_PER_STORY_MAX).min(RECEIPT_CODES_PER_BATCH_MAX),
            )?;
        }
        let ending = ending_for_matter_index(turn);
        // A community has no group meeting, and a cash book accepts nothing dated before its first day.
        let fits = |one: &&Village| {
            !ending.needs_meeting() || (one.ground != VillageTerrain::Town && !booked.contains(&one.place.id))
        };
        let all: Vec<&Village> = all_villages(&world).filter(fits).collect();
        let village = *all.get(turn % all.len().max(1)).context("a village")?;
        let tell =
            |book: &mut WriteQueue, ending| past::generate_past_matter(book, (&world, village, scans), ending, present);
        let told = if ending.needs_meeting() {
            book.run_and_discard_writes_on_error(|book| tell(book, ending))
        } else {
            tell(&mut book, ending)
        };
        made += match told {
            Ok(matters) => matters,
            // A rule may refuse an odd combination of generated sums and texts; that must not abort the whole history.
            Err(error) if ending.needs_meeting() => {
                progress(&format!("a rule refused a story of {day}, and a plain answer takes its place: {error:#}"));
                tell(&mut book, PastMatterEnding::Answered)?
            }
            Err(error) => return Err(error.context(format!("a matter of {day}: {ending:?}"))),
        };
        turn += 1;
        if let Some(unit) = book.take_batch(made >= many) {
            write(county, unit)?;
        }
    }
    Ok(made)
}

fn all_villages(world: &CountyModel) -> impl Iterator<Item = &Village> {
    world.townships.iter().flat_map(|town| &town.villages)
}

fn ending_for_matter_index(turn: usize) -> PastMatterEnding {
    let mut card =
        turn * MATTER_ENDING_SELECTION_STEP % MATTER_ENDINGS_PER_THOUSAND.iter().map(|(_, often)| often).sum::<usize>();
    for (ending, often) in MATTER_ENDINGS_PER_THOUSAND {
        if card < often {
            return ending;
        }
        card -= often;
    }
    PastMatterEnding::AtOnce
}

/// Copies today's rules as if they had applied since `first`. Years without a calendar have only weekends off. Award
/// schemes are left out, because an award's retained part would stay on the work lists.
fn backdate_rules(rules: &Rules, first: Day) -> Result<Rules> {
    let mut packs = rules.packs().to_vec();
    for pack in &mut packs {
        pack.rules.retain(|rule| rule.kind != RuleKind::AwardScheme);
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

/// Each village's last public number for this year and last year. Reading one consumes a number, which is fine because
/// gaps are allowed.
fn reserve_last_public_numbers(db: &Db, world: &CountyModel) -> Result<Vec<((PlaceAbbreviation, i16), u32)>> {
    let year = world.when.today.year();
    let series: Vec<(PlaceAbbreviation, i16)> = all_villages(world)
        .flat_map(|village| [year - 1, year].map(|year| (village.abbreviation.clone(), year)))
        .collect();
    let last = db.write_blocking(world.county, move |tx| {
        let mut last = Vec::new();
        for (letters, year) in &series {
            last.push((
                (letters.clone(), *year),
                store::people::number_series::allocate_public_number_serial(tx, letters, *year)?,
            ));
        }
        Ok::<_, Error>(tx.commit_unaudited(UnauditedWriteReason::Nothing, last))
    });
    last.context("the public numbers of the present")
}

fn list_villages_with_cash_book(db: &Db, world: &CountyModel) -> Result<Vec<PlaceId>> {
    let all: Vec<PlaceId> = all_villages(world).map(|village| village.place.id).collect();
    let found = db.read_blocking(world.county, move |tx| {
        let mut found = Vec::new();
        for village in &all {
            if !store::cash::cashbook::list_by_village(tx, *village)?.is_empty() {
                found.push(*village);
            }
        }
        Ok::<_, Error>(found)
    });
    found.context("the cash books of the present")
}

/// A sequence of receipt lookup codes (slip codes) that never repeats. Among 400,000 random codes, a collision would be
/// more likely than not.
#[derive(Clone, Copy)]
struct ReceiptCodeSequence(u64);

impl ReceiptCodeSequence {
    /// The step between codes. It is coprime to `ReceiptCode::POSSIBLE_CODE_COUNT`, so that no code repeats.
    const STEP_BETWEEN_CODES: u64 = 61_803_398_867;

    /// The next `many` codes that no existing need has.
    fn next_codes(&mut self, db: &Db, county: CountyId, many: usize) -> Result<Vec<ReceiptCode>> {
        let from = *self;
        let (after, codes) = db.read_blocking(county, move |tx| {
            let (mut slips, mut codes) = (from, Vec::new());
            for _ in 0..many {
                codes.push(store::intake::need::generate_unused_receipt_code(tx, &mut slips)?);
            }
            Ok::<_, Error>((slips, codes))
        })?;
        *self = after;
        Ok(codes)
    }
}

impl Entropy for ReceiptCodeSequence {
    fn fill(&mut self, bytes: &mut [u8]) {
        bytes.fill_with(|| u8::try_from(self.below(251)).unwrap_or_default());
    }
    fn below(&mut self, below: u64) -> u64 {
        self.0 = (self.0 + Self::STEP_BETWEEN_CODES) % ReceiptCode::POSSIBLE_CODE_COUNT;
        self.0 % below.max(1)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;

    #[test]
    fn a_thousand_turns_deal_the_deck_and_three_hundred_deal_every_ending() {
        for (ending, often) in MATTER_ENDINGS_PER_THOUSAND {
            assert_eq!((0..1_000).filter(|turn| ending_for_matter_index(*turn) == ending).count(), often);
            assert!((0..300).any(|turn| ending_for_matter_index(turn) == ending), "{ending:?}");
        }
    }

    #[test]
    fn no_slip_of_ten_years_comes_twice() {
        let mut slips = ReceiptCodeSequence(7);
        let drawn: BTreeSet<u64> = (0..500_000).map(|_| slips.below(ReceiptCode::POSSIBLE_CODE_COUNT)).collect();
        assert_eq!(drawn.len(), 500_000);
    }
}
