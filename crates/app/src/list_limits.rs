//! This module truncates query results to one page and clamps numbers for charts.

/// Clamps a number to the range of `u32`, for drawing a chart.
pub fn clamp_for_chart(n: i64) -> u32 {
    u32::try_from(n.max(0)).unwrap_or(u32::MAX)
}

/// A limit of rows as the length of a list.
pub fn to_length(rows: u32) -> usize {
    usize::try_from(rows).unwrap_or(usize::MAX)
}

/// Truncates `rows` to one page, and returns whether more follow. Callers query one row more than a page holds.
pub fn truncate_to_page<T>(rows: &mut Vec<T>, rows_max: u32) -> bool {
    let max = to_length(rows_max);
    let more = rows.len() > max;
    rows.truncate(max);
    more
}
