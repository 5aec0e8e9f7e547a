//! The months of a cash book, and their sheets.

use serde::Serialize;
use utoipa::ToSchema;

/// One month of a cash book. The sums are there once it is closed, and never change.
#[derive(Serialize, ToSchema)]
pub struct MonthEnd {
    /// A stable UUID.
    pub id: String,
    /// `YYYY-MM`.
    pub month: String,
    /// Its state: `open`, `closed`, `checked`.
    pub state: String,
    /// Its sums.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub totals: Option<MonthTotals>,
    /// `true` if its figures are copied from the agency's list, and its bills were signed on paper.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub copied: Option<bool>,
    /// Who uploaded that list: `township` or `village`. Absent without an upload, and where it was not recorded.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub uploaded_by: Option<String>,
    /// The day of the supervision committee's check.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub checked_on: Option<String>,
    /// The verdict: `agreed`, `doubted`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub verdict: Option<String>,
    /// The supervision committee's remark.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub remark: Option<String>,
    /// The address of its sheet, once it is checked.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub sheet: Option<String>,
}

/// The sums of a closed month: opening + came - went = closing.
#[derive(Serialize, ToSchema)]
pub struct MonthTotals {
    /// The day on which the month was closed.
    pub closed_on: String,
    /// The first balance.
    pub opening_fen: i64,
    /// Income, less refunds.
    pub came_fen: i64,
    /// Spending, less reversals.
    pub went_fen: i64,
    /// The last balance.
    pub closing_fen: i64,
}

/// The sheet of a checked month.
#[derive(Serialize, ToSchema)]
pub struct MonthSheet {
    /// The month.
    pub month_end: MonthEnd,
    /// The address of its cash book.
    pub cashbook: String,
    /// One page of its lines.
    pub lines: Vec<MonthLine>,
    /// The path of the next page of lines; missing on the last one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub next: Option<String>,
    /// The purses that hold money at the month's end.
    pub purses: Vec<MonthPurse>,
    /// The named differences between the book and its tills.
    pub differences: Vec<MonthDifference>,
    /// Its corrections of earlier months and later corrections of it; at most 100 of each.
    pub corrections: Vec<MonthCorrection>,
}

/// A movement, or all gifts or levy receipts of one purse.
#[derive(Serialize, ToSchema)]
pub struct MonthLine {
    /// The group under which it is disclosed, such as `rent` or `works`.
    pub item: String,
    /// The sum to which it counts: `income`, `spending`, `transfer`.
    pub side: String,
    /// Below zero for a refund or a reversal.
    pub amount_fen: i64,
    /// The number of its movements.
    pub count: i64,
    /// The id of the purse that it leaves, or else of the purse that it enters.
    pub purse: String,
    /// The words of a single movement.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub words: Option<String>,
    /// The address of a single movement.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub movement: Option<String>,
    /// The address of the questions about it.
    pub questions: String,
}

/// A purse at a month's end.
#[derive(Serialize, ToSchema)]
pub struct MonthPurse {
    /// Its id in the cash book.
    pub id: String,
    /// Its last balance.
    pub balance_fen: i64,
}

/// An amount that only the book or only a till has at the month's end.
#[derive(Serialize, ToSchema)]
pub struct MonthDifference {
    /// `not_paid_out`, `not_paid_in`, `out_not_booked`, `in_not_booked`, `short` or `over`.
    pub kind: String,
    /// Missing for one household's levy.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub amount_fen: Option<i64>,
    /// Its reason.
    pub name: String,
}

/// A movement of a later month that puts a closed month right.
#[derive(Serialize, ToSchema)]
pub struct MonthCorrection {
    /// The month of the wrong movement, as `YYYY-MM`.
    pub of_month: String,
    /// The month of the correction.
    pub in_month: String,
    /// The address of the correction; missing for one household's levy.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub movement: Option<String>,
}
