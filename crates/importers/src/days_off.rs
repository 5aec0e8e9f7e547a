//! Reads a year's days off and make-up working days, as typed dates or as the sentences of the State Council's notice.

use crate::compile_pattern;
use civic::rules::calendar::HOLIDAY_RANGE_DAYS_MAX;
use civic::time::Day;
use civic::{refusals, text};
use regex::{Captures, Regex};
use std::collections::BTreeSet;
use std::sync::LazyLock;

/// Maximum number of characters of the invalid entry that an error message quotes.
const ERROR_QUOTE_CHARS_MAX: usize = 30;
/// The national holidays take about 19 days from Monday to Friday, and autonomous regions add some. Far more would stretch deadlines.
const WEEKDAYS_OFF_MAX: usize = 40;
/// From Monday to Sunday.
const WEEKDAY_NAMES: [&str; 7] = ["一", "二", "三", "四", "五", "六", "日"];

/// A bracket without digits. A bracket with digits may hold a date, so the parser refuses its entry.
static REMARK_PATTERN: LazyLock<Regex> = LazyLock::new(|| compile_pattern(r"\([^()\n0-9]*\)"));
/// A date in Chinese numerals. Only a date of the lunar calendar (农历) is a mere remark.
static SPELLED_DATE_PATTERN: LazyLock<Regex> =
    LazyLock::new(|| compile_pattern("[一二三四五六七八九十]月[一二三四五六七八九十]|[一二三四五六七八九十][日号]"));
static WEEKDAY_PATTERN: LazyLock<Regex> = LazyLock::new(|| compile_pattern("(?:周|星期)([一二三四五六日天])"));
static STATED_COUNT_PATTERN: LazyLock<Regex> = LazyLock::new(|| compile_pattern("([0-9]+)天"));
/// The words of the notice around its dates: an item's number, a holiday's name, and what happens on the days.
static WORDING_PATTERN: LazyLock<Regex> = LazyLock::new(|| {
    compile_pattern(
        r"^[^:0-9]*:|^\s*[一二三四五六七八九十]+、|共?[0-9]+天|与周末连休|不?调休|放假|补休|上班|^\s*无\s*$",
    )
});

refusals! {
    /// Why the entered dates are not a valid holiday calendar.
    pub enum CalendarRefusal {
        /// An entry is neither a day nor a range.
        Unreadable { entry: String } => Invalid("refusal-days-off-unreadable").values(entry),
        /// The date does not exist, such as 30 February.
        NoSuchDay { entry: String } => Invalid("refusal-days-off-no-such-day").values(entry),
        /// The date is in another year. The holiday notice sometimes includes days of the previous December.
        OtherYear { entry: String, year: i16 } => Invalid("refusal-days-off-other-year").values(entry, year = year.to_string()),
        /// A range ends before it begins.
        Backwards { entry: String } => Invalid("refusal-days-off-backwards").values(entry),
        /// The range is longer than any holiday.
        TooLong { entry: String } => Invalid("refusal-days-off-too-long").values(entry, max = HOLIDAY_RANGE_DAYS_MAX),
        /// The typed weekday is not that of the date, which suggests the notice of another year.
        WrongWeekday { entry: String, year: i16 } => Invalid("refusal-days-off-weekday").values(entry, year = year.to_string()),
        /// The title, opening or closing of the notice was pasted with its items.
        WholeNotice => Invalid("refusal-days-off-whole-notice"),
        /// A line of weekend days stands before a line that says 上班, so it may be the first half of that sentence.
        BrokenSentence { entry: String } => Invalid("refusal-days-off-broken").values(entry),
        /// A sentence states another number of days than its dates give.
        WrongCount { entry: String, found: usize } => Invalid("refusal-days-off-count").values(entry, found),
        /// More days from Monday to Friday are off than any year has holidays.
        TooMany { found: usize } => Invalid("refusal-days-off-too-many").values(found, max = WEEKDAYS_OFF_MAX),
        /// No days off were entered, but every year has public holidays.
        NoDaysOff => Invalid("refusal-days-off-none"),
        /// A make-up working day lies between Monday and Friday.
        NotWeekend { day: Day } => Invalid("refusal-days-off-not-weekend").values(day),
        /// A make-up working day is listed as a day off too.
        AlsoDayOff { day: Day } => Invalid("refusal-days-off-also-off").values(day),
    }
}

/// The days that a text names.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct CalendarDays {
    pub days_off: BTreeSet<Day>,
    pub workdays: BTreeSet<Day>,
}

/// Parses the days off in `year`; at least one is required. The days of a sentence that says 上班 are make-up working days.
///
/// An entry is a day (`10月1日`, `10-1`, `2028-10-01`) or a range (`10月1日至7日`, `9-30 to 10-7`). Newlines or commas
/// separate the entries.
pub fn parse_days_off(typed: &str, year: i16) -> Result<CalendarDays, Vec<CalendarRefusal>> {
    let days = parse_sentences(typed, year)?;
    if days.days_off.is_empty() {
        return Err(vec![CalendarRefusal::NoDaysOff]);
    }
    let found = days.days_off.iter().filter(|day| day.weekday() <= 5).count();
    if found > WEEKDAYS_OFF_MAX {
        return Err(vec![CalendarRefusal::TooMany { found }]);
    }
    check_workdays(&days.workdays, &days.days_off).map(|()| days)
}

/// Parses the make-up working days, in the same format as [`parse_days_off`]. A year may have none.
pub fn parse_makeup_workdays(
    typed: &str,
    year: i16,
    days_off: &BTreeSet<Day>,
) -> Result<BTreeSet<Day>, Vec<CalendarRefusal>> {
    let days = parse_sentences(typed, year)?;
    let workdays = &days.days_off | &days.workdays;
    check_workdays(&workdays, days_off).map(|()| workdays)
}

/// Each make-up working day must be a Saturday or Sunday that is not a day off.
fn check_workdays(workdays: &BTreeSet<Day>, days_off: &BTreeSet<Day>) -> Result<(), Vec<CalendarRefusal>> {
    let find_fault = |&day: &Day| {
        if day.weekday() <= 5 {
            Some(CalendarRefusal::NotWeekend { day })
        } else {
            days_off.contains(&day).then_some(CalendarRefusal::AlsoDayOff { day })
        }
    };
    let faults: Vec<CalendarRefusal> = workdays.iter().filter_map(find_fault).collect();
    if faults.is_empty() { Ok(()) } else { Err(faults) }
}

/// Removes the remarks in brackets, except a weekday and anything that may be a date.
fn strip_remarks(typed: &str) -> String {
    let shorten_remark = |remark: &Captures<'_>| {
        let remark = remark.get(0).map_or("", |whole| whole.as_str());
        if SPELLED_DATE_PATTERN.is_match(remark) && !remark.contains("农历") {
            return remark.to_owned();
        }
        let weekday = WEEKDAY_PATTERN.captures(remark).and_then(|found| found.get(1));
        weekday.map(|name| format!("(周{})", name.as_str().replace('天', "日"))).unwrap_or_default()
    };
    REMARK_PATTERN.replace_all(&text::to_half_width(typed), shorten_remark).into_owned()
}

fn parse_sentences(typed: &str, year: i16) -> Result<CalendarDays, Vec<CalendarRefusal>> {
    if typed.contains("通知") {
        return Err(vec![CalendarRefusal::WholeNotice]);
    }
    let (mut days, mut faults) = (CalendarDays::default(), Vec::new());
    for sentence in strip_remarks(typed).split([';', '。']) {
        let mut lines = sentence.lines().filter(|line| !line.trim().is_empty()).peekable();
        while let Some(line) = lines.next() {
            let found = parse_line(line, year, &mut faults);
            if line.contains("上班") {
                days.workdays.extend(found);
                continue;
            }
            let may_be_workdays =
                !line.contains("放假") && !found.is_empty() && found.iter().all(|day| day.weekday() > 5);
            if may_be_workdays && lines.peek().is_some_and(|next| next.contains("上班")) {
                faults.push(CalendarRefusal::BrokenSentence { entry: quote_entry(line) });
            }
            days.days_off.extend(found);
        }
    }
    // In the notice of another year every weekday is wrong, and one example shows it.
    let mut wrong_weekdays = 0..;
    faults.retain(|fault| !matches!(fault, CalendarRefusal::WrongWeekday { .. }) || wrong_weekdays.next() == Some(0));
    if faults.is_empty() { Ok(days) } else { Err(faults) }
}

/// Returns the days that one line names, and adds its mistakes to `faults`.
fn parse_line(line: &str, year: i16, faults: &mut Vec<CalendarRefusal>) -> BTreeSet<Day> {
    let (mut days, mut month, earlier_faults) = (BTreeSet::new(), None, faults.len());
    if line.contains("不上班") || (line.contains("上班") && line.contains("放假")) {
        faults.push(CalendarRefusal::Unreadable { entry: quote_entry(line) });
        return days;
    }
    let dates = WORDING_PATTERN.replace_all(line, "");
    for entry in dates.split([',', '、', '\t']).map(str::trim).filter(|entry| !entry.is_empty()) {
        match parse_range(entry, year, month) {
            Ok((first, last)) => {
                month = Some(last.month().into());
                days.extend((0..=first.days_until(last)).map(|offset| first.plus_days(offset)));
            }
            Err(fault) => faults.push(fault),
        }
    }
    let stated = STATED_COUNT_PATTERN.captures_iter(line).last().and_then(|found| found.get(1)?.as_str().parse().ok());
    if faults.len() == earlier_faults && !days.is_empty() && stated.is_some_and(|stated: usize| stated != days.len()) {
        faults.push(CalendarRefusal::WrongCount { entry: quote_entry(line), found: days.len() });
    }
    days
}

fn quote_entry(entry: &str) -> String {
    entry.trim().chars().take(ERROR_QUOTE_CHARS_MAX).collect()
}

/// `month` is that of the sentence's previous entry, for lists such as `10月1、2、3日`.
fn parse_range(entry: &str, year: i16, month: Option<i16>) -> Result<(Day, Day), CalendarRefusal> {
    // A hyphen also occurs inside a date, so alone it separates a range only if the dates use another sign.
    let hyphen = entry.contains(['月', '.', '/']).then_some("-");
    let ends =
        ["至", "到", "~", "—", "to", " - "].into_iter().chain(hyphen).find_map(|separator| entry.split_once(separator));
    let Some((first, last)) = ends else { return parse_day(entry, entry, year, month).map(|day| (day, day)) };
    let first = parse_day(first, entry, year, month)?;
    let last = parse_day(last, entry, year, Some(first.month().into()))?;
    match first.days_until(last) {
        ..0 => Err(CalendarRefusal::Backwards { entry: quote_entry(entry) }),
        HOLIDAY_RANGE_DAYS_MAX.. => Err(CalendarRefusal::TooLong { entry: quote_entry(entry) }),
        _ => Ok((first, last)),
    }
}

/// Parses one end of `entry`. `known_month` completes a day that is typed without its month.
fn parse_day(typed: &str, entry: &str, year: i16, known_month: Option<i16>) -> Result<Day, CalendarRefusal> {
    let entry = quote_entry(entry);
    let (date, weekday) = match typed.trim().strip_suffix(')').and_then(|rest| rest.split_once("(周")) {
        Some((date, weekday)) => (date, Some(weekday)),
        None => (typed, None),
    };
    let parts = date.trim().trim_end_matches(['日', '号']).split(['-', '/', '.', '年', '月']);
    let numbers: Option<Vec<i16>> = parts.map(|number| number.trim().parse().ok()).collect();
    let (typed_year, month, day) = match (numbers.as_deref(), known_month) {
        (Some(&[typed_year @ 1000..=9999, month, day]), _) => (typed_year, month, day),
        (Some(&[month, day]), _) | (Some(&[day]), Some(month)) => (year, month, day),
        _ => return Err(CalendarRefusal::Unreadable { entry }),
    };
    if typed_year != year {
        return Err(CalendarRefusal::OtherYear { entry, year });
    }
    let found =
        i8::try_from(month).ok().zip(i8::try_from(day).ok()).and_then(|(month, day)| Day::new(year, month, day));
    let Some(day) = found else { return Err(CalendarRefusal::NoSuchDay { entry }) };
    let is_its_weekday =
        |typed: &str| (1..).zip(WEEKDAY_NAMES).any(|(number, name)| name == typed && day.weekday() == number);
    if weekday.is_none_or(is_its_weekday) { Ok(day) } else { Err(CalendarRefusal::WrongWeekday { entry, year }) }
}

#[cfg(test)]
mod tests {
    use super::*;
    use civic::rules::calendar::group_into_ranges;
    use civic::rules::{NATIONAL_CALENDAR_TOML, Pack};

    #[test]
    fn typed_dates_and_the_sentences_of_a_notice_give_the_national_calendar() {
        let national = Pack::parse(NATIONAL_CALENDAR_TOML).unwrap().calendars.remove(0);
        let typed = "1月1日（周四）至3日（周六）\r\n2月15日（农历腊月二十八、周日）至23日（农历正月初七、周一）\n\
                     ４月４日-６日；5-1 to 5-5, 2026-06-19 ~ 2026-06-21\n\n9/25 - 9/27。10月1号到10月7号";
        assert_eq!(parse_days_off(typed, 2026).unwrap().days_off, national.holidays);
        let typed = "1月4日（周日）、2月14、28日、5.9、9-20、2026年10月10日";
        assert_eq!(parse_makeup_workdays(typed, 2026, &national.holidays), Ok(national.workdays.clone()));
        assert_eq!(parse_makeup_workdays("无", 2026, &national.holidays), Ok(BTreeSet::new()));
        let notice = "一、元旦：1月1日（周四）至3日（周六）放假调休，共3天。1月4日（周日）上班。\n\
                      二、春节：2月15日至23日放假，共9天。2月14日（周六）、2月28日（星期六）上班。\n\
                      清明节：4.4-4.6\n5月1日至5日放假；5月9日上班；6月19、20、21日\n\
                      六、中秋节、国庆节：9月25日至27日、10月1日至7日放假，不调休。9月20日，10月10日上班。";
        let expected = CalendarDays { days_off: national.holidays.clone(), workdays: national.workdays.clone() };
        assert_eq!(parse_days_off(notice, 2026), Ok(expected));
        assert_eq!(group_into_ranges(&national.holidays).len(), 7);
        let title = national.source.clone();
        assert_eq!(Pack::parse(&national.to_pack_toml(1, &title, "a \"b\"")).unwrap().calendars, [national]);
    }

    #[test]
    fn no_line_break_in_a_notice_changes_its_days() {
        let notice = "二、春节：2月15日（周日）至23日（周一）放假调休，共9天。2月14日（周六）、2月28日（周六）上班。";
        let expected = parse_days_off(notice, 2026).unwrap();
        for (at, _) in notice.char_indices() {
            let broken = format!("{}\n{}", &notice[..at], &notice[at..]);
            assert!(parse_days_off(&broken, 2026).map_or(true, |days| days == expected), "{broken}");
        }
    }

    #[test]
    fn no_date_is_swallowed_and_every_mistake_is_named() {
        let unreadable = |entry: &str| CalendarRefusal::Unreadable { entry: entry.to_owned() };
        let typed = "1月1日（周四\n5月1日）\n10月1日至7日（9月20日不休）\n5月1日放假，5月9日上班\n1月1日（周六）\n10月1日（九月二十日不休）";
        let faults = vec![
            unreadable("1月1日(周四"),
            unreadable("5月1日)"),
            unreadable("10月1日至7日(9月20日不休)"),
            unreadable("5月1日放假,5月9日上班"),
            CalendarRefusal::WrongWeekday { entry: "1月1日(周六)".to_owned(), year: 2026 },
            unreadable("10月1日(九月二十日不休)"),
        ];
        assert_eq!(parse_days_off(typed, 2026), Err(faults));
    }
}
