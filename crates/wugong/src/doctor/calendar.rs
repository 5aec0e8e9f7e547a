//! Warns if a county lacks the official holiday calendar for this year or, from November on, for next year.

use super::DoctorFindings;
use crate::health::text;
use anyhow::Result;
use civic::health::Check;
use civic::rules::calendar::HolidayCalendarGap;
use civic::rules::{Pack, Rules, overlay};
use civic::time::{Day, Timestamp};
use installation::packs;
use installation::sentence::Sentence;
use installation::settings::Settings;
use store::Db;
use store::people::county::County;

/// Checks a county's holiday calendars. A gap is only a warning, because deadlines are still set without a calendar.
pub(super) fn check_calendars(f: &mut DoctorFindings, settings: &Settings, db: &Db, county: &County, now: Timestamp) {
    let (name, today) = (&county.name, app::App::county_time_zone(county).local_day_of(now));
    // An unreadable rule pack is reported by another check.
    let Ok(installed) = packs::load_all_rule_packs(settings.rules.as_deref(), today) else { return };
    match load_calendar_gaps(&installed, db, county, today) {
        Ok(gaps) if gaps.is_empty() => f.add_ok(Check::Calendar, text!("health-calendar-known", name)),
        Ok(gaps) => {
            for HolidayCalendarGap { year, provisional } in gaps {
                let state =
                    if provisional { text!("health-calendar-provisional") } else { text!("health-calendar-missing") };
                f.add_warning(
                    Check::Calendar,
                    text!("health-calendar-gap", name, year, state),
                    &text!("health-enter-calendar"),
                );
            }
        }
        Err(error) => {
            let remedy = text!("health-check-packs");
            f.add_warning(
                Check::Calendar,
                text!("health-rules-unreadable", name, error = Sentence::of_error(&error)),
                &remedy,
            );
        }
    }
}

fn load_calendar_gaps(installed: &[Pack], db: &Db, county: &County, today: Day) -> Result<Vec<HolidayCalendarGap>> {
    let (root, own, activations) = db.read_blocking(county.id, |tx| {
        let root = store::people::place::get_root(tx)?.id;
        Ok::<_, store::Error>((root, store::rules::overlay::list_all(tx)?, store::rules::list_activations(tx)?))
    })?;
    let rules = Rules::new(overlay::merge_installed_and_local_packs(installed, &own)?, activations)?;
    Ok(rules.rules_in_force_at(&[root], today).list_years_without_official_calendar())
}
