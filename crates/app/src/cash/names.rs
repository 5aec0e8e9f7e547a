//! This module builds a cash book's URL and the display names of purses (funds), tills (accounts), movements
//! (entries) and months.

use crate::Locale;
use civic::cash::Month;
use civic::cash::movement::{CashCategory, Movement, MovementCauseKind};
use civic::cash::till::Till;
use civic::ground::Ground;
use civic::id::CashbookId;
use civic::people::vocabulary::Vocabulary;
use civic::title::Title;
use civic::token::StrEnum;
use store::build::contribution::ContributionWithDonorName;
use store::cash::purse::FundWithTitle;
use table::Table;

/// URL of a cash book's page.
pub fn cashbook_href(book: CashbookId) -> String {
    format!("/cashbooks/{book}")
}

/// A fund's name on pages, which says when its project has fallen.
pub fn fund_display_name(w: &Locale, named: &FundWithTitle) -> String {
    let ground = named.title.as_ref().map_or(Ground::Holds, |title| title.ground);
    w.format_title(&Title::new(fund_table_name(w, named), ground))
}

/// A fund's name in tables, which are imported and compared by it: its purpose, with its project or facility.
pub fn fund_table_name(w: &Locale, named: &FundWithTitle) -> String {
    let kind = w.t(&named.purse.earmark.kind().key());
    match &named.title {
        Some(title) => w.t2("cash-purse-name", "title", &title.bare, "kind", kind),
        None => kind,
    }
}

/// Today's names of funds, and those that tables of earlier releases hold.
const FORMER_FUND_NAMES: [(&str, &str); 5] = [
    ("日常经费", "村里平常用"),
    ("捐款", "大家捐的"),
    ("一事一议筹资款", "一事一议筹的"),
    ("上级专项资金", "上级专项拨的"),
    ("管护经费", "管护用"),
];

/// Replaces a former name at the end of a table's cell, where `fund_table_name` puts it.
fn renew_fund_name(cell: &str) -> Option<String> {
    FORMER_FUND_NAMES.iter().find_map(|(name, former)| {
        let former =
            [false, true].map(|is_community| Vocabulary { is_community, ..Vocabulary::default() }.reword(former));
        let title = former.iter().find_map(|former| cell.trim_end().strip_suffix(former.as_ref()))?;
        Some(format!("{title}{name}"))
    })
}

/// Gives the funds in an uploaded table today's names, so that an earlier export can still be imported and compared.
pub fn renew_fund_names(table: &mut Table) {
    let headings = table.header.row.cells.clone();
    for row in &mut table.rows {
        for (cell, _) in row.cells.iter_mut().zip(&headings).filter(|(_, heading)| heading.contains("专款")) {
            if let Some(renewed) = renew_fund_name(cell) {
                *cell = renewed;
            }
        }
    }
}

/// The display name of an account (till), with the last digits if it is a bank account.
pub fn account_display_name(w: &Locale, till: &Till) -> String {
    match &till.digits {
        Some(digits) => w.t2("cash-till-name", "name", till.name.clone(), "digits", digits.clone()),
        None => till.name.clone(),
    }
}

/// Returns the public description of a cash book entry (movement), or else the name of its item. A transfer is named
/// after its cause or direction.
pub fn movement_title(w: &Locale, movement: &Movement) -> String {
    movement.words.clone().unwrap_or_else(|| match (movement.item, movement.cause.kind) {
        (CashCategory::Transfer, MovementCauseKind::Typed) => w.enum_label(movement.direction()),
        (CashCategory::Transfer, MovementCauseKind::Opening) => w.t("cash-opening-advanced"),
        (CashCategory::Transfer, cause)
        | (
            _,
            cause @ (MovementCauseKind::GiftReturned | MovementCauseKind::RestReturned | MovementCauseKind::LevyRest),
        ) => w.enum_label(cause),
        (CashCategory::Opening, MovementCauseKind::Opening) if movement.to.is_none() == movement.reverses.is_none() => {
            w.t(if movement.project.is_some() { "cash-opening-spent" } else { "cash-opening-set-apart" })
        }
        (CashCategory::Opening, _) if movement.cause.is_project_opening() => {
            w.t(if movement.project.is_some() { "cash-opening-received" } else { "cash-opening-own-part" })
        }
        (item, _) => w.enum_label(item),
    })
}

/// Formats a month with its year.
pub fn month_name(w: &Locale, month: Month) -> String {
    w.format_month_range(&month.first_day(), &month.first_day())
}

/// The giver's name if they consent, otherwise the kind of giver.
pub fn public_giver_label(shown: &ContributionWithDonorName, w: &Locale) -> String {
    match (&shown.name, shown.contribution.named) {
        (Some(name), true) => name.clone(),
        _ => w.enum_label(shown.contribution.giver.kind()),
    }
}

/// The receipt's number tells whom to pay, so a giver who wants no name shown gets none here either.
pub fn name_refund_payee(
    gifts: &[ContributionWithDonorName],
    source: uuid::Uuid,
    item: CashCategory,
    w: &Locale,
) -> String {
    let Some(gift) = gifts.iter().find(|gift| gift.contribution.id.uuid() == source) else { return w.enum_label(item) };
    let receipt = gift.contribution.receipt.as_ref().map(|number| w.t1("work-receipt", "number", number));

    w.join_list(&[&public_giver_label(gift, w), &receipt.unwrap_or_default()])
}
