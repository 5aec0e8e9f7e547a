//! Money and workdays as they stand in the sealed lines of budgets, acceptances and final accounts.
//!
//! The record holds digests of these bytes, so changing one makes `wugong verify` report every such row as altered.

use super::workday::Workdays;
use crate::money::Fen;

/// Fen and quarter days in two columns.
pub(super) fn format_columns(amount: Option<Fen>, days: Option<Workdays>) -> String {
    format_numbers(amount, days).join("\t")
}

/// Fen and quarter days in one column.
pub(super) fn format_pair(amount: Option<Fen>, days: Option<Workdays>) -> String {
    format!("({})", format_numbers(amount, days).join(", "))
}

fn format_numbers(amount: Option<Fen>, days: Option<Workdays>) -> [String; 2] {
    [amount.map(Fen::as_i64), days.map(Workdays::to_quarter_days)]
        .map(|number| number.map_or_else(|| "None".to_owned(), |number| format!("Some({number})")))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_bytes_are_those_that_releases_sealed() {
        let amount = Some(Fen::new(500_000));
        let days = Some(Workdays::from_quarter_days(6));

        assert_eq!(format_columns(amount, None), "Some(500000)\tNone");
        assert_eq!(format_pair(None, days), "(None, Some(6))");
    }
}
