//! Offices often name a hamlet only in its first row or in a subheading, but a household can also stand directly under
//! the village.

use super::columns::{
    HAMLET_COLUMN, HOUSEHOLD_HEAD_COLUMN, HOUSEHOLD_LABEL_COLUMN, HOUSEHOLD_NUMBER_COLUMN, NAME_COLUMN,
};
use super::grouping::is_head;
use super::reading::find_hamlet;
use crate::subheading::{add_title_to_subheadings, read_place_subheading, read_subheading, write_subheadings};
use civic::people::place::PlaceCode;
use civic::people::roll_import::CurrentResidentRegister;
use civic::people::table::{RowError, mask_long_numbers, rewrite_column};
use civic::people::table_review::TableReview;
use civic::time::Day;
use std::collections::BTreeMap;
use table::{Table, plain};

/// What last named a hamlet, or may have.
#[derive(Clone, Copy)]
enum Above<'t> {
    Nothing,
    Hamlet(&'t str),
    UnknownSubheading { row: usize },
}

struct Household<'t> {
    rows: Vec<usize>,
    /// Label, number and head of its first row.
    marks: [String; 3],
    hamlet: &'t str,
    above: Above<'t>,
    has_head: bool,
}

/// Puts each subheading that names a hamlet into the column of hamlets, which the table may lack.
pub(super) fn move_hamlet_subheadings(table: &mut Table, roll: &CurrentResidentRegister<'_>, today: Day) {
    let Some(name_at) = table.header.index(NAME_COLUMN) else { return };

    let mut hamlets = BTreeMap::new();
    for row in table.rows.iter().filter(|row| table.text(row, HAMLET_COLUMN).is_empty()) {
        let known = read_place_subheading(row, name_at, |text| find_hamlet(text, roll, today).is_some());
        let hamlet = known.or_else(|| read_subheading(row, name_at).filter(|text| text.ends_with(['塆', '湾', '组'])));
        hamlets.extend(hamlet.map(|name| (row.number, name.to_owned())));
    }

    let names: Vec<_> = roll.hamlets.iter().filter(|one| one.is_valid_on(today)).map(|one| one.name.as_str()).collect();
    add_title_to_subheadings(table, HAMLET_COLUMN, &names, &roll.village.name, &mut hamlets);
    write_subheadings(table, HAMLET_COLUMN, "塆组", &hamlets);
}

fn list_households(table: &Table, name_at: usize) -> Vec<Household<'_>> {
    let mut households: Vec<Household<'_>> = Vec::new();
    let mut above = Above::Nothing;
    let mut follows_subheading = false;

    for row in &table.rows {
        let hamlet = table.text(row, HAMLET_COLUMN);
        if !hamlet.is_empty() {
            above = Above::Hamlet(hamlet);
        }
        if row.get(name_at).is_empty() {
            if hamlet.is_empty() && read_subheading(row, name_at).is_some() {
                above = Above::UnknownSubheading { row: row.number };
            }
            follows_subheading |= !hamlet.is_empty();
            continue;
        }

        let marks = [HOUSEHOLD_LABEL_COLUMN, HOUSEHOLD_NUMBER_COLUMN, HOUSEHOLD_HEAD_COLUMN]
            .map(|wanted| plain(table.text(row, wanted)));
        let is_head = is_head(table, row);
        let continues = |last: &Household<'_>| {
            // The head's row names the hamlet also for a wife who is listed before him.
            let shares_hamlet = ["", last.hamlet].contains(&hamlet) || (is_head && last.hamlet.is_empty());
            let shares_marks = marks.iter().zip(&last.marks).all(|(own, its)| own.is_empty() || own == its);
            shares_hamlet && shares_marks && !(is_head && last.has_head)
        };

        if std::mem::take(&mut follows_subheading) || !households.last().is_some_and(continues) {
            households.push(Household { rows: Vec::new(), marks, hamlet, above, has_head: false });
        }
        if let Some(last) = households.last_mut() {
            last.rows.push(row.number);
            last.has_head |= is_head;
            if last.hamlet.is_empty() {
                last.hamlet = hamlet;
            }
        }
    }
    households
}

fn ask_for_hamlet(
    household: &Household<'_>,
    review: &mut TableReview,
    roll: &CurrentResidentRegister<'_>,
    today: Day,
) -> Option<String> {
    let first_row = *household.rows.iter().find(|row| !review.skipped_rows.contains(*row))?;
    let places = || roll.hamlets.iter().chain([roll.village]).filter(|one| one.is_valid_on(today));

    match household.above {
        Above::Nothing => None,
        Above::Hamlet(hamlet) => {
            let code = PlaceCode::parse(hamlet);
            let name = places().find(|one| Some(one.code) == code).map_or(hamlet, |one| one.name.as_str());
            let about = RowError::new(first_row, 0, "table-ask-no-hamlet", &mask_long_numbers(name));
            let options = [("above", "table-answer-place-above"), ("village", "table-answer-no-hamlet")];

            let answer = review.ask_plainly(("ask-row-", ""), about, &options)?;
            Some(if answer == "above" { hamlet.to_owned() } else { roll.village.code.to_string() })
        }
        Above::UnknownSubheading { row } => {
            let about = RowError::new(first_row, 0, "table-ask-which-hamlet", "");
            let options =
                || places().map(|one| (one.code.to_string(), "table-answer-named", one.name.clone())).collect();
            review.ask(("ask-row-", &row.to_string()), about, options)
        }
    }
}

/// Writes each household's hamlet into its first row, and removes the subheadings of hamlets.
pub(super) fn ask_about_empty_hamlets(
    table: &mut Table,
    review: &mut TableReview,
    roll: &CurrentResidentRegister<'_>,
    today: Day,
) {
    let Some((column, name_at)) = table.header.index(HAMLET_COLUMN).zip(table.header.index(NAME_COLUMN)) else {
        return;
    };

    let mut hamlets = BTreeMap::new();
    for household in list_households(table, name_at) {
        let hamlet = match household.hamlet {
            "" => ask_for_hamlet(&household, review, roll, today),
            own => Some(own.to_owned()),
        };
        hamlets.extend(household.rows.first().copied().zip(hamlet));
    }

    rewrite_column(table, column, &hamlets);
    table.rows.retain(|row| row.get(column).is_empty() || read_subheading(row, name_at).is_none());
}
