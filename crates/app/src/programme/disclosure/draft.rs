//! Drafts a disclosure (a village's periodic public report) from the stored data. The committee reviews it, adds what
//! the system does not hold, and posts it.

use super::format_disclosure_title;
use crate::cash::month_end::disclosure::{MonthDisclosureText, load_month_disclosure_texts};
use crate::decide::promise::format_status_line;
use crate::{Lang, Locale, Result};
use civic::build::workday::Workdays;
use civic::cash::Month;
use civic::decide::promise::Promise;
use civic::id::MatterId;
use civic::money::Fen;
use civic::programme::announcement::{ORIGINAL_TEXT_CHARS_MAX, PLAIN_TEXT_CHARS_MAX};
use civic::programme::disclosure::{Disclosure, DisclosureKind, ReportingPeriod};
use civic::title::Title;
use std::collections::BTreeMap;
use store::Tx;
use store::cash::month_end::disclosure::load_months_in_disclosure;
use store::programme::disclosure::{self, ContributionSummary, DisclosurePeriodData, MatterAmount};

/// The number of characters that a generated draft leaves free for the village committee's own additions.
const CHARS_RESERVED_FOR_COMMITTEE_TEXT: usize = 1_000;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DisclosureDraft {
    pub title: String,
    /// A few short sentences for reading aloud.
    pub plain: String,
    /// The detail lines for the notice board.
    pub details: String,
    /// Whether the detail lines come from a cash book. If so, the committee can add lines but not change these.
    pub from_book: bool,
    /// The unchecked cash book month that blocks the disclosure, and the URL of that book's month list.
    pub waiting: Option<(Month, String)>,
}

/// Collects detail lines up to a character budget, and counts those that do not fit.
struct LengthLimitedLineBuffer {
    text: String,
    left: usize,
    out: usize,
}

impl LengthLimitedLineBuffer {
    fn push_heading(&mut self, text: &str) {
        if !self.text.is_empty() {
            self.text.push('\n');
        }
        self.push(text);
    }
    fn push(&mut self, line: &str) {
        let length = line.chars().count() + 1;
        if length > self.left {
            self.out += 1;
            return;
        }
        self.left -= length;
        self.text.push_str(line);
        self.text.push('\n');
    }
}

fn sum_amounts(all: &[MatterAmount]) -> Fen {
    Fen::new(all.iter().map(|one| one.amount.as_i64()).fold(0, i64::saturating_add))
}

/// Formats money, labour and goods, each in its own unit. They are never added together.
fn format_contributions(w: &Locale, cash: Fen, quarters: i64, things: i64) -> String {
    let cash = (cash.as_i64() != 0).then(|| w.t1("disclosure-cash", "money", w.format_money(&cash)));
    let work =
        (quarters != 0).then(|| w.t1("disclosure-work", "days", Workdays::from_quarter_days(quarters).to_string()));
    let things = (things != 0).then(|| w.t1("disclosure-things", "n", things));
    let parts: Vec<String> = [cash, work, things].into_iter().flatten().collect();
    w.join_list(&parts.iter().map(String::as_str).collect::<Vec<_>>())
}

/// Drafts a disclosure. Money in the village's cash books is itemised, and projects outside them appear as totals.
pub fn build_disclosure_draft(tx: &mut Tx<'_>, w: &Locale, one: &Disclosure) -> Result<DisclosureDraft> {
    let (mut told, covered) =
        (disclosure::load_period_report(tx, one.village, one.period)?, load_months_in_disclosure(tx, one)?);
    let books = load_month_disclosure_texts(tx, w, &covered.checked)?;
    let outside = |number: &String| !books.iter().any(|part| part.matters.contains(number));
    told.given.retain(|given| outside(&given.number));
    told.awards.retain(|moved| outside(&moved.number));
    let waiting =
        covered.waiting.map(|(month, book)| (month, format!("{}/months", crate::cash::names::cashbook_href(book))));
    let mut draft = DisclosureDraft { waiting, ..compose_draft(w, one.kind, one.period, &told, &books) };
    let village = tx.get(one.village)?;
    if village.became.is_some() {
        draft.plain.insert_str(0, &w.t1("disclosure-after-merger", "place", village.name));
    }
    Ok(draft)
}

/// The sheet can be too short for everything, so its lines stand in the order of their weight.
#[derive(Default)]
struct HandledLines {
    /// The matters that have a cost.
    with_cost: Vec<String>,
    /// The other matters, and then the promises that say more than a matter's title.
    others: Vec<String>,
}

fn list_handled_lines(w: &Locale, period: ReportingPeriod, told: &DisclosurePeriodData) -> HandledLines {
    let describe_standing = |promise: &Promise| {
        let is_late = promise.is_late(period.until.plus_days(1));
        let late = if is_late { w.t("disclosure-promise-late") } else { String::new() };
        w.join_list(&[&format_status_line(promise, w, |day| w.format_full_day(day)), &late])
    };
    // Quote the promise in full, because a request to remove a sentence would not match a truncated copy.
    let quote = |promise: &Promise| {
        w.t2("disclosure-promise", "what", promise.what.replace('\n', " "), "text", describe_standing(promise))
    };

    let mut by_matter: BTreeMap<Option<MatterId>, Vec<&Promise>> = BTreeMap::new();
    for promise in &told.promises {
        by_matter.entry(promise.matter).or_default().push(promise);
    }

    let mut lines = HandledLines::default();
    let mut details = Vec::new();
    for matter in &told.matters {
        let mut promises = by_matter.remove(&Some(matter.id)).unwrap_or_default();
        let namesake = promises.iter().position(|promise| promise.what == matter.title).map(|at| promises.remove(at));

        let kept = promises.iter().filter(|promise| promise.is_fulfilled()).count();
        let count = || w.t2("disclosure-promise-count", "n", promises.len(), "kept", kept);
        let spent = matter.spent.map(|spent| w.t1("disclosure-spent", "money", w.format_money(&spent)));
        let text = w.join_list(&[&spent.unwrap_or_default(), &namesake.map_or_else(count, describe_standing)]);

        let line = w.t2("disclosure-promise", "what", format!("{} {}", matter.number, matter.title), "text", text);
        if matter.spent.is_some() { &mut lines.with_cost } else { &mut lines.others }.push(line);
        details.extend(promises.into_iter().map(|promise| format!("{} {}", matter.number, quote(promise))));
    }

    lines.others.extend(details);
    lines.others.extend(by_matter.into_values().flatten().map(quote));
    lines
}

fn compose_draft(
    w: &Locale,
    kind: DisclosureKind,
    period: ReportingPeriod,
    told: &DisclosurePeriodData,
    books: &[MonthDisclosureText],
) -> DisclosureDraft {
    let general = kind == DisclosureKind::General;
    let title = format_disclosure_title(w, kind, period);
    let total = |of: fn(&ContributionSummary) -> i64| told.given.iter().map(of).fold(0, i64::saturating_add);
    let (quarters, things) = (total(|one| one.quarters), total(|one| one.things));
    let given = if general {
        format_contributions(w, Fen::new(total(|one| one.cash.as_i64())), quarters, things)
    } else {
        format_contributions(w, Fen::new(total(|one| one.cash.as_i64())), 0, 0)
    };
    let mut plain = vec![w.t1("disclosure-says", "title", title.as_str())];
    for part in books {
        if plain.iter().chain(&part.plain).map(|text| text.chars().count() + 1).sum::<usize>()
            < PLAIN_TEXT_CHARS_MAX * 2 / 3
        {
            plain.extend_from_slice(&part.plain);
        }
    }
    if general && told.raised > 0 {
        plain.push(w.t1("disclosure-says-raised", "n", told.raised));
    }
    if general && !told.decided.is_empty() {
        plain.push(w.t1("disclosure-says-decided", "n", told.decided.len()));
    }
    if general && !told.promises.is_empty() {
        let kept = told.promises.iter().filter(|one| one.is_fulfilled()).count();
        plain.push(w.t2("disclosure-says-promises", "n", told.promises.len(), "kept", kept));
    }
    let spent = civic::money::sum_amounts(told.matters.iter().filter_map(|matter| matter.spent));
    if general && spent > Fen::default() {
        plain.push(w.t1("disclosure-says-spent", "money", w.format_money(&spent)));
    }
    if !given.is_empty() {
        plain.push(w.t1("disclosure-says-given", "what", given));
    }
    if !told.awards.is_empty() {
        plain.push(w.t1("disclosure-says-awards", "money", w.format_money(&sum_amounts(&told.awards))));
    }
    if !told.accounts.is_empty() {
        plain.push(w.t1("disclosure-says-accounts", "money", w.format_money(&sum_amounts(&told.accounts))));
    }
    if plain.len() == 1 {
        plain.push(w.t("disclosure-says-nothing"));
    }
    let mut lines = LengthLimitedLineBuffer {
        text: String::new(),
        left: ORIGINAL_TEXT_CHARS_MAX - CHARS_RESERVED_FOR_COMMITTEE_TEXT,
        out: 0,
    };

    // The summary names the matters' total, so the books must leave room for its parts.
    let handled = if general { list_handled_lines(w, period, told) } else { HandledLines::default() };
    let heading = w.t("disclosure-part-promises");
    let needed: usize = handled.with_cost.iter().chain([&heading]).map(|line| line.chars().count() + 1).sum();
    let reserved = if handled.with_cost.is_empty() { 0 } else { needed.min(lines.left / 2) };
    lines.left -= reserved;

    for (at, part) in books.iter().enumerate() {
        // Limit this month to an equal share of the remaining space, so that later months fit too. A month's totals
        // come before its items.
        let share = lines.left / (books.len() - at);
        let kept = lines.left - share;
        lines.left = share;
        lines.push_heading(&part.name);
        for line in &part.lines {
            lines.push(line);
        }
        lines.left += kept;
    }
    let about = |number: &str, title: &Title, text: &str| {
        w.t3("disclosure-line", "number", number, "title", w.format_title(title), "text", text)
    };
    if general && !told.decided.is_empty() {
        lines.push_heading(&w.t("disclosure-part-decided"));
        for one in &told.decided {
            lines.push(&about(&one.number, &one.title, &w.format_full_day(&one.on)));
        }
    }
    let given = told.given.iter().map(|one| {
        let (quarters, things) = if general { (one.quarters, one.things) } else { (0, 0) };
        (one, format_contributions(w, one.cash, quarters, things))
    });
    let given: Vec<_> = given.filter(|(_, text)| !text.is_empty()).collect();
    if !given.is_empty() {
        lines.push_heading(&w.t("disclosure-part-given"));
        for (one, text) in &given {
            lines.push(&about(&one.number, &one.title, text));
        }
    }
    for (key, moved) in [("disclosure-part-awards", &told.awards), ("disclosure-part-accounts", &told.accounts)] {
        if moved.is_empty() {
            continue;
        }
        lines.push_heading(&w.t(key));
        for one in moved {
            lines.push(&about(&one.number, &one.title, &w.format_money(&one.amount)));
        }
    }

    lines.left += reserved;
    if general && !told.promises.is_empty() {
        lines.push_heading(&heading);
        for line in handled.with_cost.iter().chain(&handled.others) {
            lines.push(line);
        }
    }

    let mut details = lines.text.trim_end().to_owned();
    if lines.out > 0 {
        details.push('\n');
        details.push_str(&w.t1("disclosure-more", "n", lines.out));
    }
    plain.push(w.t(if details.is_empty() { "disclosure-says-ask" } else { "disclosure-says-details" }));
    let end = if w.lang == Lang::Zh { "" } else { " " };
    DisclosureDraft { title, plain: plain.join(end), details, from_book: !books.is_empty(), waiting: None }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::locale::Translations;
    use civic::programme::announcement::{PLAIN_TEXT_CHARS_MAX, SENTENCE_CHARS_MAX, TITLE_CHARS_MAX, split_sentences};
    use civic::time::Day;
    use store::programme::disclosure::ResolutionSummary;

    fn period() -> ReportingPeriod {
        let day = |text| Day::parse(text).unwrap();
        ReportingPeriod { from: day("2026-10-01"), until: day("2026-12-31"), due: day("2027-03-31") }
    }

    fn much(n: i64) -> DisclosurePeriodData {
        let on = Day::parse("2026-11-12").unwrap();
        let each = (0..n).map(|at| (format!("ABCDEF-2026-{at:03}"), Title::without_ground("题".repeat(40))));
        let moved = |(number, title)| MatterAmount { number, title, amount: Fen::new(999_999_999_900) };
        DisclosurePeriodData {
            raised: 99_999,
            promises: Vec::new(),
            matters: Vec::new(),
            decided: each.clone().map(|(number, title)| ResolutionSummary { number, title, on }).collect(),
            given: each
                .clone()
                .map(|(number, title)| ContributionSummary {
                    number,
                    title,
                    cash: Fen::new(123_450),
                    quarters: 57,
                    things: 3,
                })
                .collect(),
            awards: each.clone().map(moved).collect(),
            accounts: each.map(moved).collect(),
        }
    }

    #[test]
    fn what_the_books_tell_is_taken_as_it_is_however_much_it_is() {
        let words = Translations::load();
        for lang in [Lang::Zh, Lang::En] {
            let w = Locale::new(words.clone(), lang);
            for kind in [DisclosureKind::General, DisclosureKind::Finance] {
                for told in [much(0), much(1), much(40), DisclosurePeriodData::default()] {
                    let made = compose_draft(&w, kind, period(), &told, &[]);
                    assert!(made.title.chars().count() <= TITLE_CHARS_MAX, "{}", made.title);
                    assert!(made.plain.chars().count() <= PLAIN_TEXT_CHARS_MAX, "{}", made.plain);
                    assert!(
                        made.details.chars().count()
                            <= ORIGINAL_TEXT_CHARS_MAX - CHARS_RESERVED_FOR_COMMITTEE_TEXT + 80,
                        "{}",
                        made.details
                    );
                    for sentence in split_sentences(&made.plain) {
                        assert!(sentence.chars().count() <= SENTENCE_CHARS_MAX || lang == Lang::En, "{sentence}");
                    }
                }
            }
        }
    }

    #[test]
    fn money_work_and_things_stand_side_by_side() {
        let w = Locale::new(Translations::load(), Lang::Zh);
        let made = compose_draft(&w, DisclosureKind::General, period(), &much(2), &[]);
        assert!(
            made.plain.contains("2,469元") && made.plain.contains("28.5天") && made.plain.contains("6样"),
            "{}",
            made.plain
        );
        let money = compose_draft(&w, DisclosureKind::Finance, period(), &much(2), &[]);
        assert!(money.plain.contains("2,469元") && !money.plain.contains("天"), "{}", money.plain);
        let none = compose_draft(&w, DisclosureKind::General, period(), &DisclosurePeriodData::default(), &[]);
        assert!(none.details.is_empty() && none.plain.contains("没有"), "{}", none.plain);
    }
}
