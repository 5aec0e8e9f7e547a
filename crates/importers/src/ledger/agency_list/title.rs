//! Asks about a journal whose title names another village, year or month.

use super::JournalTarget;
use civic::cash::Month;
use civic::people::table::{RowError, mask_long_numbers};
use civic::people::table_review::TableReview;
use civic::people::table_shape::find_other_village;
use table::{Table, plain};

/// A cell with one of these tells when the file was made.
const PRINTING_WORDS: [&str; 5] = ["打印", "制表", "导出", "填报", "公布"];

fn list_numbers_before(text: &str, unit: char) -> Vec<i16> {
    let parts = text.split_inclusive(unit).filter_map(|part| part.strip_suffix(unit));
    parts.filter_map(|part| part.rsplit(|letter: char| !letter.is_ascii_digit()).next()?.parse().ok()).collect()
}

fn names_other_period(title: &str, month: Month) -> bool {
    let years = list_numbers_before(title, '年');
    let is_range = title.contains(['-', '~', '至', '到', '、']);

    let is_other_year = !years.is_empty() && years.iter().all(|year| year % 100 != month.year() % 100);
    let is_other_month = matches!(list_numbers_before(title, '月').as_slice(), [only] if !is_range && *only != i16::from(month.number()));
    is_other_year || is_other_month
}

pub(super) fn ask_about_title(table: &Table, review: &mut TableReview, target: &JournalTarget) {
    let village = target.village.trim_end_matches('村').trim_end_matches("社区");
    let names_own_village = table.header.above.iter().any(|row| plain(&row.text()).contains(village));

    for row in &table.header.above {
        let cells = row.filled().filter(|cell| !PRINTING_WORDS.iter().any(|word| cell.contains(word)));
        let title = cells.collect::<Vec<_>>().join(" ");

        let is_other_village = !names_own_village && find_other_village(&title, village).is_some();
        if is_other_village || names_other_period(&plain(&title), target.month()) {
            let about = RowError::new(row.number, 0, "agency-ask-title", &mask_long_numbers(&title));
            review.ask_plainly(("ask-row-", &title), about, &[("keep", "agency-answer-title")]);
        }
    }
}
