use super::*;
use civic::time::Day;

fn folder(name: &str) -> FileStore {
    FileStore::open(&std::env::temp_dir().join(format!("wugong-demo-{name}-{}", std::process::id()))).unwrap()
}

fn at(day: &str, hour: i8, minute: i8) -> Timestamp {
    CountyTimeZone::china().instant_at(Day::parse(day).unwrap(), hour, minute)
}

#[test]
#[ignore = "slow: generates many demos"]
fn the_county_can_be_made_with_every_seed_around_every_day() {
    let files = folder("days");
    let moments = [
        // The first day on which it can be made, the middle of the night, the end of a day.
        at("2026-04-07", 9, 0),
        at("2026-05-04", 0, 3),
        at("2026-06-21", 23, 58),
        // In and after the longest holidays, over the turn of the year.
        at("2026-10-08", 7, 30),
        at("2027-01-15", 18, 45),
        at("2027-02-09", 12, 0),
        at("2027-11-16", 20, 0),
        // Deadlines that leave the national calendar, a leap day, and years far beyond it.
        at("2027-12-30", 10, 0),
        at("2028-02-29", 10, 0),
        at("2031-01-01", 8, 0),
        at("2045-10-02", 16, 0),
    ];
    for (seed, now) in (100..).zip(moments) {
        let made = generate_write_batches(&files, seed, now, DemoCountySize::MINIMAL, &mut |_| {}, &mut |_, _| Ok(()));
        assert!(made.is_ok(), "seed {seed} around {:?}: {:?}", CountyTimeZone::china().local_day_of(now), made.err());
    }
}

#[test]
fn where_no_rules_or_calendars_are_known_it_says_so() {
    let files = folder("years");
    for now in [at("2026-04-06", 12, 0), at("2025-06-01", 12, 0)] {
        let said = generate_write_batches(&files, 1, now, DemoCountySize::MINIMAL, &mut |_| {}, &mut |_, _| Ok(()))
            .err()
            .map(|error| error.to_string())
            .unwrap_or_default();
        assert!(said.contains("calendars"), "{said}");
    }
}

#[test]
fn the_programmes_year_is_the_last_one_until_the_running_one_is_nearly_over() {
    for (today, from, until) in [
        ("2026-06-21", "2026-01-01", "2026-06-21"),
        ("2027-01-01", "2026-01-01", "2026-12-31"),
        ("2027-10-31", "2026-01-01", "2026-12-31"),
        ("2027-11-01", "2027-01-01", "2027-11-01"),
        ("2028-02-29", "2027-01-01", "2027-12-31"),
    ] {
        let when = Timeline::new(at(today, 12, 0)).unwrap();
        assert_eq!([when.year.from.to_string(), when.year.until.to_string()], [from, until], "{today}");
        assert!(when.county_creation_day() < when.year.from, "{today}");
    }
}

#[test]
fn a_demo_knows_how_old_it_is() {
    let set_up = CountyTimeZone::china()
        .local_day_of(at("2026-11-24", 9, 0))
        .plus_days(timeline::COUNTY_CREATED_DAYS_AGO.saturating_neg());
    let created_at = CountyTimeZone::china().instant_at(set_up, 9, 0);
    assert_eq!(demo_county_age_in_days(created_at, at("2026-11-24", 15, 0)), 0);
    assert_eq!(demo_county_age_in_days(created_at, at("2026-12-01", 0, 1)), 7);
}

#[test]
fn provisional_calendars_cover_the_years_that_the_demo_can_reach_and_the_national_pack_lacks() {
    for (today, expected) in [
        ("2026-12-31", vec![]),
        ("2027-01-01", vec![2028]),
        ("2028-02-01", vec![2028, 2029]),
        ("2031-01-01", vec![2030, 2031, 2032]),
        ("2045-12-01", vec![2045, 2046, 2047]),
    ] {
        let when = Timeline::new(at(today, 12, 0)).unwrap();
        let (world, _) = base_data::create_county(&mut WriteQueue::new(1), when, DemoCountySize::MINIMAL).unwrap();
        let added = world.rules.packs().iter().filter(|pack| civic::rules::overlay::is_form_created_pack(&pack.name));
        let years: Vec<i16> = added.flat_map(|pack| &pack.calendars).map(|calendar| calendar.year).collect();
        assert_eq!(years, expected, "{today}");
        assert!(
            years.iter().all(|year| world.rules.is_calendar_provisional(Day::new(*year, 12, 31).unwrap())),
            "{today}"
        );
    }
}
