//! Tells from a statement's text which rows it will write.

use super::journal::CHANGES_MAX;
use super::table::{Table, get_table};
use std::collections::BTreeMap;
use std::sync::{Mutex, PoisonError};

/// Positions count the arguments that follow the county.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum Reach {
    /// An insert of one row, which with `ON CONFLICT` may be there already.
    Key { positions: Vec<usize>, may_exist: bool },
    /// An update or a delete of the rows that this query finds.
    Query { text: String, positions: Vec<usize> },
}

/// The statements are literals of the program, so their number is bounded.
static REACHES: Mutex<BTreeMap<&'static str, Option<&'static Reach>>> = Mutex::new(BTreeMap::new());

pub(super) fn find_written_table(sql: &str) -> Option<&str> {
    let mut words = sql.split_whitespace();
    match words.next()? {
        "UPDATE" => words.next(),
        "INSERT" | "DELETE" => words.nth(1),
        _ => None,
    }
}

/// `None` if the text does not show all rows that it may write.
pub(super) fn find_reach(sql: &'static str) -> Option<&'static Reach> {
    let mut known = REACHES.lock().unwrap_or_else(PoisonError::into_inner);
    *known.entry(sql).or_insert_with(|| parse(sql).map(|reach| &*Box::leak(Box::new(reach))))
}

fn parse(sql: &str) -> Option<Reach> {
    let table = get_table(find_written_table(sql)?).ok()?;
    let words: Vec<_> = sql.split_whitespace().take_while(|word| *word != "RETURNING").collect();
    let text = words.join(" ");

    if words.first() == Some(&"INSERT") { parse_insert(table, &text) } else { parse_filter(table, &text) }
}

fn parse_parameter(text: &str) -> Option<usize> {
    text.trim().strip_prefix('$')?.parse::<usize>().ok()?.checked_sub(2)
}

fn parse_insert(table: &Table, text: &str) -> Option<Reach> {
    let (columns, rest) = text.split_once('(')?.1.split_once(") VALUES (")?;
    let (values, rest) = rest.split_once(')')?;

    let key: Vec<_> = table.list_key_columns().map(|column| column.name.as_str()).collect();
    let updates_own_row = rest.starts_with(&format!(" ON CONFLICT (county_id, {}) ", key.join(", ")));
    let may_exist = updates_own_row || (rest.starts_with(" ON CONFLICT") && rest.ends_with("DO NOTHING"));
    if values.contains('(') || !(rest.is_empty() || may_exist) {
        return None;
    }

    let find = |name: &&str| columns.split(',').zip(values.split(',')).find(|(column, _)| column.trim() == *name);
    let positions = key.iter().map(|name| parse_parameter(find(name)?.1)).collect::<Option<_>>()?;
    Some(Reach::Key { positions, may_exist })
}

fn parse_filter(table: &Table, text: &str) -> Option<Reach> {
    let (head, filter) = text.split_once(" WHERE ")?;
    let assigned = head.split_once(table.name)?.1;
    let moves_row = table.list_key_columns().any(|column| assigned.contains(&format!(" {} =", column.name)));
    if moves_row || assigned.contains(" FROM ") || !(assigned.is_empty() || assigned.starts_with(" SET ")) {
        return None;
    }

    // Both engines refuse an argument that a statement does not use, so the filter's are numbered anew.
    let mut positions = Vec::new();
    let mut pieces = filter.split('$');
    let mut renumbered = pieces.next()?.to_owned();
    for piece in pieces {
        let rest = piece.trim_start_matches(|c: char| c.is_ascii_digit());
        let number = match piece.strip_suffix(rest)?.parse::<usize>().ok()?.checked_sub(2) {
            Some(position) => {
                positions.push(position);
                positions.len() + 1
            }
            None => 1,
        };
        renumbered = format!("{renumbered}${number}{rest}");
    }

    let names: Vec<_> = table.columns.iter().map(|column| column.name.as_str()).collect();
    let text = format!("SELECT {} FROM {} WHERE {renumbered} LIMIT {}", names.join(", "), table.name, CHANGES_MAX + 1);
    Some(Reach::Query { text, positions })
}

/// Whether a step can keep the rows that this statement writes.
#[doc(hidden)]
pub fn is_readable_write(sql: &str) -> bool {
    parse(sql).is_some()
}
