//! This crate generates the demo county 青渡县: invented places, people and matters, scaled by `Size`. Every step goes
//! through `civic` and is stored with its audit log entries, so a refused step aborts `generate`. The same seed and
//! moment give the same county, down to the head of its audit log. The crate may depend on `app` and the crates
//! below it, but not on a web crate or `wugong`.
//!
//! To add a scenario for a matter, add a variant of `MatterScenario` in `matters/mod.rs` with the days that it takes, its
//! steps in `run`, and an entry in one of the lists.

use anyhow::{Context, Result, anyhow};
use base_data::VillageWithoutResidents;
use civic::id::CountyId;
use civic::time::{CountyTimeZone, Timestamp};
use corpus::place::TOWNSHIPS;
use matters::MatterGenerator;
use sheet::StoredMedia;
use std::fmt;
use std::sync::mpsc::sync_channel;
use store::files::FileStore;
use store::record::seal;
use store::{Db, UnauditedWriteReason};
use timeline::Timeline;
use world::CountyModel;
use write_queue::{WriteBatch, WriteQueue};

mod after_school;
mod association;
mod base_data;
mod bill;
mod bridge;
mod build;
mod calendar;
mod cash;
mod competence;
mod complaint;
mod corpus;
mod county_year;
mod danger;
mod disclosure;
mod field_survey;
mod formal_meeting;
mod history;
mod hotline;
mod idea;
mod judging;
mod kit;
mod lane;
mod levy;
mod manage;
mod map;
mod matter_run;
mod matters;
mod month_end;
mod network;
mod offices;
mod people;
mod picture;
mod poll;
mod procedure;
mod programme;
mod programme_year;
mod promise;
mod referral;
mod responsibility;
mod rng;
mod share;
mod sharing;
mod sheet;
mod size;
mod small_jobs;
mod timeline;
mod tour;
mod upkeep;
mod voice;
mod works;
mod world;
mod write_queue;

pub use size::DemoCountySize;
pub use tour::DemoTour;

/// Counts of what was generated.
#[derive(Clone, Debug)]
pub struct DemoSummary {
    pub county: CountyId,
    /// Number of villages and communities.
    pub villages: usize,
    pub households: usize,
    pub residents: usize,
    pub matters: usize,
    /// Number of audit log entries.
    pub entries: usize,
    /// The showcase matter to look at first.
    pub tour: DemoTour,
}

/// The number of audit log entries added to the hash chain per transaction. It can be large, because no other writer
/// exists yet.
const LOG_ENTRIES_PER_SEAL_BATCH_MAX: i64 = 20_000;

/// Generates the demo county in an empty, migrated database, and hash-chains its audit log. `progress` receives status
/// messages.
///
/// One thread generates the data village by village while another writes the finished batches. An interruption leaves a
/// partial county, so the caller marks the folder beforehand and discards an unfinished run.
///
/// # Errors
///
/// If `now` is before the national rules begin, if a rule refuses a step, or if writing to the database or the file
/// folder fails.
pub fn generate_demo_county(
    db: &Db,
    files: &FileStore,
    seed: u64,
    now: Timestamp,
    size: DemoCountySize,
    progress: &mut dyn FnMut(&str),
) -> Result<DemoSummary> {
    let (mut summary, world, scans) =
        with_writer_thread(db, |write| generate_write_batches(files, seed, now, size, progress, write))?;
    let county = summary.county;
    let lane = summary.tour.number.clone();
    let when = &Timeline::new(now)?;

    programme_year::bring_associations_to_works(db, files, &world, seed)?;
    picture::attach_before_and_after_pictures(db, files, &summary, seed, when)?;
    promise::generate_promise_outcomes(db, county, seed, when)?;
    summary.matters += referral::generate_referrals(db, county, seed, when)?;
    summary.matters += hotline::generate_hotline(db, county, seed, when)?;
    summary.matters += danger::generate_danger_reports(db, county, seed, when)?;
    summary.matters += idea::generate_ideas(db, county, seed, when)?;
    map::generate_map(db, county, seed, when)?;
    let talk = kit::generate_offline_informal_meeting(db, county, &lane, seed, when)?;
    responsibility::generate_responsibility_matrices(db, county, &lane, seed, when)?;

    cash::generate_cash_book(db, county, &lane, seed, when)?;
    summary.matters += levy::generate_levies(db, files, county, seed, when)?;
    upkeep::generate_milestones_and_upkeep(db, county, &lane, seed, when)?;
    bridge::generate_bridge_financing(db, county, &lane, seed, when)?;
    bill::generate_bills(db, files, county, &lane, seed, when)?;
    procedure::generate_procurement_data(db, files, county, talk, seed, when)?;
    summary.matters += small_jobs::generate_small_jobs(db, files, &summary, seed, when)?;
    summary.matters += programme_year::generate_programme_year(db, files, &world, seed)?;
    month_end::close_first_cash_book_month(db, county, &lane, seed, when)?;

    summary.entries += disclosure::generate_disclosures(db, county, seed, when)?;
    summary.matters += field_survey::generate_field_surveys(db, county, seed, when)?;
    judging::generate_judging(db, county, seed, when)?;
    summary.matters += sharing::generate_distribution(db, files, county, seed, when)?;
    // The report counts results, which follow from the stages.
    small_jobs::derive_all_stages(db, county, seed, when)?;
    store::lifecycle::status::rebuild_statuses(db, county)?;
    summary.matters += county_year::generate_county_year(db, county, seed, when)?;
    if size.history > 0 {
        summary.matters += with_writer_thread(db, |write| {
            history::generate_history(db, (world, &scans), (seed, size.history), progress, write)
        })?;
        store::lifecycle::status::rebuild_statuses(db, summary.county)?;
        progress("sealing the record of ten years");
    } else {
        progress(&format!("sealing about {} entries of the record", summary.entries));
    }
    // Count the audit log entries again, because follow-on changes in the store create entries that the write queue
    // does not count.
    summary.entries = 0;
    while let sealed @ 1.. = db
        .write_blocking(summary.county, |tx| seal::seal_batch(tx, LOG_ENTRIES_PER_SEAL_BATCH_MAX))
        .context("sealing the record")?
    {
        summary.entries += sealed;
    }
    if size.history > 0 {
        progress("moving what is old to the attic");
        store::attic::archive_all_due(db, summary.county, now).context("moving what is old to the attic")?;
    }
    db.write_blocking(summary.county, |tx| {
        tx.set_bulk_write_mode(false)?;
        Ok::<_, store::Error>(tx.commit_unaudited(UnauditedWriteReason::Nothing, ()))
    })?;
    Ok(summary)
}

/// Callback that receives a batch that is ready to be written.
type WriteBatchCallback<'w> = &'w mut dyn FnMut(CountyId, WriteBatch) -> Result<()>;

/// Runs `make` while another thread writes the batches that it produces.
fn with_writer_thread<T>(db: &Db, make: impl FnOnce(WriteBatchCallback<'_>) -> Result<T>) -> Result<T> {
    let (send, ready) = sync_channel::<(CountyId, WriteBatch)>(1);
    std::thread::scope(|scope| {
        let writer = scope.spawn(move || {
            let mut turns = 1..;
            ready.iter().try_for_each(|(county, unit)| {
                unit.write_in_one_transaction(db, county, turns.next().unwrap_or(u32::MAX))
            })
        });
        let made = make(&mut |county, unit| send.send((county, unit)).context("nothing more can be written"));
        drop(send);
        // Report the writer thread's error first, because it would also have caused any error of the generator.
        writer.join().map_err(|_| anyhow!("the thread that writes the demo county broke"))??;
        made
    })
}

/// How many days ago a demo county was generated, derived from its row's creation time. After a few days, none of its
/// deadlines falls on the current day.
pub fn demo_county_age_in_days(created_at: Timestamp, now: Timestamp) -> i32 {
    let zone = CountyTimeZone::china();
    zone.local_day_of(created_at).days_until(zone.local_day_of(now)).saturating_sub(timeline::COUNTY_CREATED_DAYS_AGO)
}

/// Generates all data and passes finished batches to `write`. It writes only the photos and voice notes itself.
fn generate_write_batches(
    files: &FileStore,
    seed: u64,
    now: Timestamp,
    size: DemoCountySize,
    progress: &mut dyn FnMut(&str),
    write: WriteBatchCallback<'_>,
) -> Result<(DemoSummary, CountyModel, Vec<StoredMedia>)> {
    let mut when = Timeline::new(now)?;
    if size.history > 0 {
        when.history_days = history::HISTORY_DAYS;
    }
    let mut book = WriteQueue::new(seed);
    let (mut world, sites) = base_data::create_county(&mut book, when, size)?;
    world.voices = voice::generate_voice_notes(&mut book, files)?;
    world.pictures = lane::store_pictures(files)?;
    let scans = sheet::generate_signed_sheet_images(&mut book, files)?;
    let mut teller = MatterGenerator::new(size);
    let all: usize = sites.iter().map(VillageWithoutResidents::planned_household_count).sum();
    let (mut planned, mut households, mut residents) = (0, 0, 0);
    for (turn, site) in sites.into_iter().enumerate() {
        let township = site.township;
        planned += site.planned_household_count();
        let mut village = base_data::populate_village(&mut book, &world, site)?;
        households += village.household_count();
        residents += village.resident_count();
        matters::past::generate_programme_works(&mut book, &mut world, &village, &scans)?;
        teller.generate_village_matters(
            &mut book,
            &world,
            &village,
            &scans,
            (size.matters * planned).div_ceil(all.max(1)),
        )?;
        manage::generate_facilities(&mut book, &world, &village, turn)?;
        poll::generate_polls_panel_and_conversation(&mut book, &world, &village)?;
        teller.generate_service_matter(&mut book, &world, &village, &scans)?;
        // Free the residents from memory, unless the history needs them.
        if size.history == 0 {
            village.free_resident_data();
        }
        let town = world.townships.get_mut(township).context("the township of a village")?;
        town.villages.push(village);
        if TOWNSHIPS.get(township).is_some_and(|told| told.villages.len() == town.villages.len()) {
            let (name, made) = (&town.place.name, teller.made);
            progress(&format!("{name}: {residents} residents and {made} matters so far"));
        }
        if let Some(unit) = book.take_batch(false) {
            write(world.county, unit)?;
        }
    }
    world.organisations = base_data::create_organisations(&mut book, &world)?;
    programme::generate_announcements(&mut book, &world)?;
    network::generate_organisation_work(&mut book, &world)?;
    let complaints = complaint::generate_complaints(&mut book, &world)?;
    book.run_with_isolated_rng_and_state(|book| offices::create_office_accounts(book, &world))?;
    if let Some(unit) = book.take_batch(true) {
        write(world.county, unit)?;
    }
    let summary = DemoSummary {
        county: world.county,
        villages: world.townships.iter().map(|town| town.villages.len()).sum(),
        households,
        residents,
        matters: teller.made + world.programme_works.len() + complaints,
        entries: book.audit_entry_count(),
        tour: teller.tour.context("the flooded lane")?,
    };
    Ok((summary, world, scans))
}

impl fmt::Display for DemoSummary {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(
            f,
            "青渡县: {} villages, {} households, {} residents, {} matters, {} entries",
            self.villages, self.households, self.residents, self.matters, self.entries
        )?;
        write!(f, "Larger works: {}, the flooded lane", self.tour.number)?;
        if let Some(slip) = self.tour.slips.first() {
            write!(f, ", and its first slip: {slip}")?;
        }
        Ok(())
    }
}

/// Fails if no demo can be made around that time.
pub fn check_start_time(now: Timestamp) -> Result<()> {
    Timeline::new(now).map(drop)
}

#[cfg(test)]
mod tests;

/// The maximum number of days that the demo clock can be advanced. The working-day calendars generated with the demo
/// county reach this far.
pub const CLOCK_ADVANCE_DAYS_MAX: u32 = 366;
