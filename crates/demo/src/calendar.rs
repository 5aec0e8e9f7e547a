//! Provisional holiday calendars for the years that no built-in rule pack covers.
//!
//! They are stored as rows of the demo county, so no real county can adopt them by mistake.

use super::timeline::{COUNTY_CREATED_DAYS_AGO, DAYS_SCHEDULED_AHEAD_MAX, Timeline};
use super::write_queue::WriteQueue;
use crate::CLOCK_ADVANCE_DAYS_MAX;
use anyhow::Result;
use civic::id::PlaceId;
use civic::record::{Actor, AuditVerb};
use civic::rules::overlay::LocalPackVersion;
use civic::rules::{ActivationRecord, BilingualText, HolidayCalendar, Pack, PackActivation, Rules, SourceReliability};
use civic::time::Day;

/// A demo generated in this year gets no provisional calendars: the national pack reaches a year beyond it, and extra
/// entries would change what each seed generates.
const FIRST_DEMO_YEAR: i16 = 2026;
/// Month and day of the statutory holidays that do not follow the lunar calendar or the solar terms.
const FIXED_HOLIDAYS: [(i8, i8); 6] = [(1, 1), (5, 1), (5, 2), (10, 1), (10, 2), (10, 3)];

/// Adds calendars for every year that the scenarios touch or that the clock can be advanced to, and returns `rules`
/// with the new packs in force.
pub(super) fn add_provisional_calendars(
    book: &mut WriteQueue,
    rules: Rules,
    when: &Timeline,
    root: PlaceId,
    officer: Actor,
) -> Result<Rules> {
    if when.today.year() == FIRST_DEMO_YEAR {
        return Ok(rules);
    }
    let from = when.county_creation_day();
    let at = when.timestamp_capped_at_now(from, 9, 0);
    let last_day = when.today.plus_days(i32::try_from(CLOCK_ADVANCE_DAYS_MAX)?).plus_days(DAYS_SCHEDULED_AHEAD_MAX);
    let (mut packs, mut activations) = (rules.packs().to_vec(), rules.activations().to_vec());
    for year in when.days_ago(COUNTY_CREATED_DAYS_AGO).min(when.year.from).year()..=last_day.year() {
        if packs.iter().flat_map(|pack| &pack.calendars).any(|calendar| calendar.year == year) {
            continue;
        }
        let pack = build_provisional_calendar_pack(year)?;
        let overlay = LocalPackVersion {
            id: book.new_id(at),
            pack: pack.name.clone(),
            version: pack.version,
            text: pack.text.clone(),
        };
        book.queue_insert(&overlay, AuditVerb::Create, officer, at);
        let activation =
            PackActivation { pack: pack.name.clone(), version: pack.version, place: root, from, until: None };
        let activated = ActivationRecord { id: book.new_id(at), activation: activation.clone(), reason: None };
        book.queue_insert(&activated, AuditVerb::Activate, officer, at);
        packs.push(pack);
        activations.push(activation);
    }
    Ok(Rules::new(packs, activations)?)
}

fn build_provisional_calendar_pack(year: i16) -> Result<Pack> {
    let title = BilingualText {
        zh: format!("{year}年放假安排（演示用，暂定）"),
        en: format!("Days off in {year} (provisional, for the demo)"),
    };
    let source = BilingualText {
        zh: "演示用，不是正式安排：只算元旦、劳动节和国庆节，没有其他节日和调休".to_owned(),
        en: "For the demo, not official: only New Year, Labour Day and National Day, without make-up days".to_owned(),
    };
    let calendar = HolidayCalendar {
        year,
        holidays: FIXED_HOLIDAYS.iter().filter_map(|(month, day)| Day::new(year, *month, *day)).collect(),
        workdays: [].into(),
        source,
        // Marked as unconfirmed, so that pages warn that a deadline may move and an officially announced calendar
        // takes precedence.
        evidence: SourceReliability::Memory,
    };
    Ok(Pack::parse(&calendar.to_pack_toml(1, &title, "demo"))?)
}
