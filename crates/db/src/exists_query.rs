//! Combines queries into one statement that tells which of them have rows.

use crate::query_cache::Query;
use std::collections::BTreeMap;
use std::sync::Mutex;

/// Prepared statements are cached by `&'static str`, so each combination is leaked once.
const COMBINATIONS_MAX: usize = 64;

static SQL_BY_QUERIES: Mutex<BTreeMap<Vec<&'static str>, &'static str>> = Mutex::new(BTreeMap::new());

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

fn format_exists_sql(queries: &[Query]) -> String {
    let (mut columns, mut offset) = (Vec::new(), 0);
    for (sql, args) in queries {
        columns.push(format!("EXISTS ({})", shift_parameters(sql, offset)));
        offset += args.len();
    }
    format!("SELECT {}", columns.join(", "))
}

/// Its row has one boolean for each query. `None` for a new combination beyond the limit.
pub(crate) fn build_exists_query(queries: &[Query]) -> Option<Query> {
    let key: Vec<_> = queries.iter().map(|(sql, _)| *sql).collect();
    let mut known = SQL_BY_QUERIES.lock().ok().filter(|all| all.len() < COMBINATIONS_MAX || all.contains_key(&key))?;
    let sql = *known.entry(key).or_insert_with(|| format_exists_sql(queries).leak());
    Some((sql, queries.iter().flat_map(|(_, args)| args).cloned().collect()))
}
