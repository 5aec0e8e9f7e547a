//! Renders cash book transactions (movements) as list rows, and the three totals shown above the list.

use app::cash::names::{account_display_name, fund_display_name, movement_title};
use app::cash::slots::{MovementSourceDocument, load_movement_source_documents};
use app::{Locale, Result};
use civic::cash::movement::{AccountFundPair, CategoryGroup, Movement, MovementDirection};
use civic::cash::till::Till;
use civic::id::{CashbookId, MovementId};
use civic::money::Fen;
use civic::time::Day;
use std::collections::BTreeMap;
use store::Tx;
use store::cash::purse::{self, FundWithTitle};
use store::cash::{movement, till};
use web::parts::cashbook::fund_movement_href;

pub(super) struct MovementRowView {
    pub(super) href: Option<String>,
    pub(super) title: String,
    /// The formatted amount with its unit; empty if it is hidden from the current user.
    pub(super) amount: String,
    pub(super) text: String,
}

/// Pairs of a label and a formatted amount without its unit.
pub(super) type LabelledAmounts = Vec<(String, String)>;

/// Pairs three labels with their sums, such as income, spending and balance.
pub(super) fn label_amounts(labels: [String; 3], sums: [Fen; 3]) -> LabelledAmounts {
    labels.into_iter().zip(sums.map(|sum| sum.to_string())).collect()
}

/// The accounts, funds and documents needed to display a set of movements of one book.
pub(super) struct MovementDisplayData {
    pub(super) tills: Vec<Till>,
    pub(super) purses: Vec<FundWithTitle>,
    pub(super) papers: BTreeMap<MovementId, MovementSourceDocument>,
    reversed: Vec<MovementId>,
}

impl MovementDisplayData {
    /// Loads the lookup data with a fixed number of queries, however many movements there are.
    pub(super) fn load(tx: &mut Tx<'_>, book: CashbookId, movements: &[Movement]) -> Result<Self> {
        let numbers = || movements.iter().map(|one| one.number);
        Ok(Self {
            tills: till::list_by_book(tx, book)?,
            purses: purse::list_by_book(tx, book)?,
            papers: load_movement_source_documents(tx, movements)?,
            reversed: match numbers().min().zip(numbers().max()) {
                Some((first, last)) => movement::list_reversed_ids(tx, book, first, last)?,
                None => Vec::new(),
            },
        })
    }

    /// The name of the fund that a movement comes from or goes to.
    pub(super) fn fund_label(&self, w: &Locale, end: Option<AccountFundPair>) -> String {
        let found = self.purses.iter().find(|named| Some(named.purse.id) == end.map(|cell| cell.purse));
        found.map(|named| fund_display_name(w, named)).unwrap_or_default()
    }

    /// The name of the account that a movement comes from or goes to.
    pub(super) fn account_label(&self, w: &Locale, end: Option<AccountFundPair>) -> String {
        let found = self.tills.iter().find(|one| Some(one.id) == end.map(|cell| cell.till));
        found.map(|one| account_display_name(w, one)).unwrap_or_default()
    }

    /// Names a movement's fund, or a transfer's source and destination.
    pub(super) fn describe_fund_or_transfer(&self, w: &Locale, one: &Movement) -> String {
        match one.direction() {
            MovementDirection::In | MovementDirection::Out => self.fund_label(w, one.from.or(one.to)),
            MovementDirection::BetweenTills => {
                w.t2("cash-from-to", "from", self.account_label(w, one.from), "to", self.account_label(w, one.to))
            }
            MovementDirection::BetweenPurses => {
                w.t2("cash-from-to", "from", self.fund_label(w, one.from), "to", self.fund_label(w, one.to))
            }
        }
    }

    /// Builds a movement's row. `numbered` adds its number and direction, for a list that mixes directions.
    pub(super) fn build_row(&self, w: &Locale, today: Day, one: &Movement, numbered: bool) -> MovementRowView {
        let paper = self.papers.get(&one.id);
        let handler = paper.and_then(|paper| paper.handler.as_ref()).map(|name| w.t1("cash-handled-by", "name", name));
        let signers = paper.map(|paper| paper.signers.len()).filter(|n| *n > 0).map(|n| w.t1("cash-signed-n", "n", n));
        let state = match (one.reverses.is_some(), self.reversed.contains(&one.id)) {
            (true, _) => w.t("cash-is-reversal"),
            (_, true) => w.t("cash-was-reversed"),
            _ => String::new(),
        };
        let (number, amount) = match (numbered, one.item.category_group()) {
            (false, _) => (String::new(), w.format_money(&one.signed_amount_in_category())),
            (true, CategoryGroup::Transfer) => (w.t1("cash-number", "n", one.number), w.format_money(&one.amount)),
            (true, _) => {
                let key = match (one.reverses, one.to) {
                    (Some(_), _) => "cash-amount-reversed",
                    (_, None) if one.cause.is_project_opening() => "cash-amount-less",
                    (_, Some(_)) if one.cause.is_project_opening() => "cash-amount-more",
                    (_, Some(_)) => "cash-amount-in",
                    _ => "cash-amount-out",
                };
                (w.t1("cash-number", "n", one.number), w.t1(key, "money", w.format_money(&one.amount)))
            }
        };
        let (handler, signers) = (handler.unwrap_or_default(), signers.unwrap_or_default());
        let text = w.join_list(&[
            &number,
            &state,
            &self.describe_fund_or_transfer(w, one),
            &w.format_day(&one.day, &today),
            &handler,
            &signers,
            &paper.and_then(|paper| paper.describe_late_approval(w)).unwrap_or_default(),
        ]);
        MovementRowView { href: Some(fund_movement_href(one.id)), title: movement_title(w, one), amount, text }
    }
}
