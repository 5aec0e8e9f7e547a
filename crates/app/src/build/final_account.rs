//! This module describes the surplus or deficit of a project's final account.

use crate::Locale;
use civic::build::final_account::FinalAccount;
use civic::money::Fen;

/// Describes the final account's surplus or deficit in one sentence.
pub fn describe_surplus_or_deficit(one: &FinalAccount, w: &Locale) -> String {
    describe_rest(one.surplus_or_deficit(), w)
}

/// `rest` is negative for a deficit.
pub fn describe_rest(rest: Fen, w: &Locale) -> String {
    let rest = rest.as_i64();
    let money = w.format_money(&Fen::new(rest.saturating_abs()));
    match rest {
        0 => w.t("final-account-even"),
        1.. => w.t1("final-account-left", "money", money),
        _ => w.t1("final-account-short", "money", money),
    }
}
