//! Combines queries into one statement that tells which of them have rows, or how many.

use crate::query_cache::Query;
use std::collections::BTreeMap;
use std::sync::{Mutex, PoisonError};

/// Prepared statements are cached by `&'static str`, so each combination is leaked once.
type SqlByQueries = Mutex<BTreeMap<Vec<&'static str>, &'static str>>;

/// These combinations depend on the data, so they need a limit.
const EXISTS_COMBINATIONS_MAX: usize = 64;

static EXISTS_SQL: SqlByQueries = Mutex::new(BTreeMap::new());
/// The views of each list are fixed, and so are these combinations.
static COUNT_SQL: SqlByQueries = Mutex::new(BTreeMap::new());

/// Raises each parameter's number by `offset`. `$1` is the county, which all queries share.
fn shift_parameters(sql: &str, offset: usize) -> String {
    let shift = |piece: &str| {
        let (digits, rest) = piece.split_at(piece.bytes().take_while(u8::is_ascii_digit).count());
        match digits.parse::<usize>() {
            Ok(number @ 2..) => format!("${}{rest}", number + offset),
            _ => format!("${piece}"),
        }
    };
    let mut pieces = sql.split('$');
    pieces.next().map(str::to_owned).into_iter().chain(pieces.map(shift)).collect()
}

fn format_combined_sql(queries: &[Query], format_column: fn(&str) -> String) -> String {
    let mut columns = Vec::new();
    let mut offset = 0;
    for (sql, args) in queries {
        columns.push(format_column(&shift_parameters(sql, offset)));
        offset += args.len();
    }
    format!("SELECT {}", columns.join(", "))
}

fn list_texts(queries: &[Query]) -> Vec<&'static str> {
    queries.iter().map(|(sql, _)| *sql).collect()
}

fn join_arguments(sql: &'static str, queries: &[Query]) -> Query {
    (sql, queries.iter().flat_map(|(_, args)| args).cloned().collect())
}

/// Its row has one boolean for each query. `None` for a new combination beyond the limit.
pub(crate) fn build_exists_query(queries: &[Query]) -> Option<Query> {
    let key = list_texts(queries);
    let mut known =
        EXISTS_SQL.lock().ok().filter(|all| all.len() < EXISTS_COMBINATIONS_MAX || all.contains_key(&key))?;

    let sql = known.entry(key).or_insert_with(|| format_combined_sql(queries, |sql| format!("EXISTS ({sql})")).leak());
    Some(join_arguments(sql, queries))
}

/// Its row has the number of rows of each query.
pub fn build_count_query(queries: &[Query]) -> Query {
    let mut known = COUNT_SQL.lock().unwrap_or_else(PoisonError::into_inner);
    let format_column = |sql: &str| format!("(SELECT COUNT(*) FROM ({sql}) counted)");

    let sql = known.entry(list_texts(queries)).or_insert_with(|| format_combined_sql(queries, format_column).leak());
    join_arguments(sql, queries)
}
