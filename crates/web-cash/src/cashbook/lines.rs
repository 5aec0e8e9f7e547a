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

    /// Whether a movement was reversed, who handled it, and how many signed it.
    pub(super) fn describe_checks(&self, w: &Locale, movement: &Movement) -> String {
        let paper = self.papers.get(&movement.id);
        let state = match (movement.reverses.is_some(), self.reversed.contains(&movement.id)) {
            (true, _) => Some(w.t("cash-is-reversal")),
            (_, true) => Some(w.t("cash-was-reversed")),
            _ => None,
        };
        let handler = paper.and_then(|paper| paper.handler.as_ref()).map(|name| w.t1("cash-handled-by", "name", name));
        let signers = paper.map(|paper| paper.signers.len()).filter(|n| *n > 0).map(|n| w.t1("cash-signed-n", "n", n));
        let late = paper.and_then(|paper| paper.describe_late_approval(w));

        w.join_list(&[&state, &handler, &signers, &late].map(|part| part.as_deref().unwrap_or_default()))
    }

    /// Builds a movement's row. `numbered` adds its number and direction, for a list that mixes directions.
    pub(super) fn build_row(&self, w: &Locale, today: Day, movement: &Movement, numbered: bool) -> MovementRowView {
        let (number, amount) = if numbered {
            (w.t1("cash-number", "n", movement.number), format_directed_amount(w, movement))
        } else {
            (String::new(), w.format_money(&movement.signed_amount_in_category()))
        };
        let text = w.join_list(&[
            &number,
            &self.describe_fund_or_transfer(w, movement),
            &w.format_day(&movement.day, &today),
            &self.describe_checks(w, movement),
        ]);

        MovementRowView {
            href: Some(fund_movement_href(movement.id)),
            title: movement_title(w, movement),
            amount,
            text,
        }
    }
}

/// The amount with the word for its direction.
pub(super) fn format_directed_amount(w: &Locale, movement: &Movement) -> String {
    let money = w.format_money(&movement.amount);
    let key = match (movement.reverses, movement.to) {
        _ if movement.item.category_group() == CategoryGroup::Transfer => return money,
        (Some(_), _) => "cash-amount-reversed",
        (_, None) if movement.cause.is_project_opening() => "cash-amount-less",
        (_, Some(_)) if movement.cause.is_project_opening() => "cash-amount-more",
        (_, Some(_)) => "cash-amount-in",
        _ => "cash-amount-out",
    };
    w.t1(key, "money", money)
}
