//! In a town, a household is estate, building, unit and flat together.

use super::columns::{
    BUILDING_COLUMN, ESTATE_COLUMN, FLAT_COLUMN, HAMLET_COLUMN, HOUSEHOLD_LABEL_COLUMN, HOUSEHOLD_NUMBER_COLUMN,
    NAME_COLUMN, UNIT_COLUMN,
};
use civic::people::table::{RowError, mask_long_numbers, move_subheadings_to_column, set_cell};
use civic::people::table_review::TableReview;
use table::Table;

fn take_column(table: &mut Table, wanted: usize) -> Option<usize> {
    table.header.columns.get_mut(wanted)?.take()
}

fn assign_column(table: &mut Table, wanted: usize, at: usize, heading: &str) {
    set_cell(&mut table.header.row, at, heading);
    if let Some(column) = table.header.columns.get_mut(wanted) {
        *column = Some(at);
    }
}

/// 3, 03, 三栋 and 3号楼 are one building, and 竹园 and 竹园小区 one estate.
pub(super) fn format_part(text: &str, ending: &str) -> String {
    let text = table::narrow(text);
    let bare = text.trim_end_matches(['栋', '幢', '号', '楼', '#', '单', '元', '室']);

    match table::whole(bare) {
        Ok(number) => format!("{number}{ending}"),
        Err(_) if matches!(bare, "" | "-" | "/" | "无") => String::new(),
        Err(_) if bare.is_ascii() => format!("{}{ending}", bare.to_uppercase()),
        Err(_) => text.trim_end_matches("小区").to_owned(),
    }
}

/// Offices also write flat 101 of unit 1 as 1-101, and in building 3 as 3-1-101.
fn strip_repeated_parts<'t>(flat: &'t str, building: &str, unit: &str) -> &'t str {
    let Some((front, room)) = flat.rsplit_once('-').filter(|(_, room)| room.len() > 2) else { return flat };

    let repeats = match front.split_once('-') {
        Some((first, second)) => format_part(first, "栋") == building && format_part(second, "单元") == unit,
        None if unit.is_empty() => format_part(front, "栋") == building,
        None => format_part(front, "单元") == unit,
    };
    if repeats { room } else { flat }
}

/// The label of a flat whose estate is filed under a place of another name. Other estates there have the same numbers.
pub(super) fn qualify_label(label: &str, estate: &str, place_name: &str) -> String {
    let estate = format_part(estate, "区");
    if label.is_empty() || place_name.contains(&estate) { label.to_owned() } else { mask_long_numbers(&estate) + label }
}

/// Turns subheadings such as 1号楼 into a column, and asks about flats in which nobody lives.
fn read_rows_without_people(table: &mut Table, review: &mut TableReview) {
    move_subheadings_to_column(table, BUILDING_COLUMN, "楼栋", |cell| {
        cell.ends_with(['栋', '幢', '楼']) && format_part(cell, "").is_ascii()
    });

    for row in table.rows.iter().filter(|row| !table.text(row, FLAT_COLUMN).is_empty()) {
        let name = table.text(row, NAME_COLUMN);
        if name.is_empty() || name.starts_with('空') {
            review.ask_to_skip(name, RowError::new(row.number, 0, "table-ask-vacant", ""));
        }
    }
}

/// A spreadsheet turns the flat 3-1 into the first of March, and 12-3-1 into a day of 2012.
fn list_flats_behind_date(cell: &str) -> Option<Vec<(String, String)>> {
    let date =
        table::date(cell).ok().filter(|date| cell.contains(['-', '/', '年']) && (1900..2100).contains(&date.year))?;
    let short = format!("{}-{}", date.month, date.day);
    let long = format!("{}-{short}", date.year % 100);

    Some([short, long, cell.to_owned()].map(|flat| (flat.clone(), flat)).into())
}

/// Rewrites the table so that the estate is its hamlet, and the rest its household's label.
pub(super) fn join_addresses(table: &mut Table, review: &mut TableReview) {
    review.ask_about_values(table, FLAT_COLUMN, |table, row| list_flats_behind_date(table.text(row, FLAT_COLUMN)));
    if table.has(FLAT_COLUMN) {
        read_rows_without_people(table, review);
    }

    let [mut estate, building, unit, flat] =
        [ESTATE_COLUMN, BUILDING_COLUMN, UNIT_COLUMN, FLAT_COLUMN].map(|wanted| take_column(table, wanted));
    if let Some(at) = estate.take_if(|_| !table.has(HAMLET_COLUMN)) {
        assign_column(table, HAMLET_COLUMN, at, "组别");
    }

    // Beside a building, 户号 is often the flat.
    let label = table.header.index(HOUSEHOLD_LABEL_COLUMN);
    let Some(flat) = flat.or(label).or_else(|| building.and_then(|_| take_column(table, HOUSEHOLD_NUMBER_COLUMN)))
    else {
        return;
    };
    let street_number = label.filter(|at| *at != flat && table.header.row.get(*at).contains("门牌"));

    let outer = [(estate, "区"), (street_number, "号"), (building, "栋"), (unit, "单元")];
    if outer.iter().all(|(at, _)| at.is_none()) {
        if label.is_none() {
            assign_column(table, HOUSEHOLD_LABEL_COLUMN, flat, "门牌");
        }
        return;
    }

    let hamlet = table.header.index(HAMLET_COLUMN);
    let mut last_hamlet = String::new();
    let mut parts: [String; 4] = Default::default();
    for row in &mut table.rows {
        // An empty cell continues the one above, until a larger part changes.
        let own_hamlet = hamlet.map_or("", |at| row.get(at));
        let mut has_moved =
            !own_hamlet.is_empty() && own_hamlet != std::mem::replace(&mut last_hamlet, own_hamlet.to_owned());
        for (part, (at, ending)) in parts.iter_mut().zip(outer) {
            let text = at.map_or("", |at| row.get(at));
            if has_moved || !text.is_empty() {
                let own = format_part(text, ending);
                has_moved |= own != *part;
                *part = own;
            }
        }

        if has_moved && row.get(flat).is_empty() {
            review.ask_to_skip("", RowError::new(row.number, 0, "table-ask-no-flat", ""));
        }
        if let Some(at) = hamlet.filter(|_| !row.get(flat).is_empty()) {
            set_cell(row, at, &last_hamlet);
        }
        if has_moved || !row.get(flat).is_empty() {
            let [_, _, building, unit] = &parts;
            let room = format_part(strip_repeated_parts(&table::narrow(row.get(flat)), building, unit), "");
            set_cell(row, flat, &(parts.concat() + &room));
        }
    }
    assign_column(table, HOUSEHOLD_LABEL_COLUMN, flat, "门牌");
}
