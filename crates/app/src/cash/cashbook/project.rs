//! A project's available, spent and remaining money, for the pages of the project and of its matter.

use crate::Locale;
use crate::cash::names::cashbook_href;
use civic::build::project::Project;
use civic::cash::cashbook::SigningWay;
use civic::cash::movement::CategoryGroup;
use civic::id::{CashbookId, ProjectId};
use civic::money::Fen;
use civic::time::Day;
use store::Tx;
use store::cash::{balance, cashbook, sums};

/// The money totals of a project whose finances are kept in a cash book.
#[derive(Clone, Copy, Debug)]
pub struct ProjectFinances {
    pub book: CashbookId,
    pub project: ProjectId,
    pub spent: Fen,
    /// The money left in the project's funds (purses), including reserved money.
    pub left: Fen,
    /// The date of the project's last cash book entry.
    pub moved_on: Option<Day>,
    /// Whether the book's oldest open month is signed on paper, so that no bill is typed.
    pub is_on_paper: bool,
}

impl ProjectFinances {
    /// The total money made available from all sources. The organisation's own money counts once it is spent or
    /// advanced as bridge financing.
    pub fn total_available(&self) -> Fen {
        Fen::new(self.spent.as_i64().saturating_add(self.left.as_i64()))
    }
    pub fn journal_url(&self) -> String {
        format!("{}/journal?project={}", cashbook_href(self.book), self.project)
    }
    pub fn bills_url(&self) -> String {
        crate::cash::bill::filtered_bill_list_url(self.book, store::cash::bill::BillChargeTarget::Project(self.project))
    }
    /// States the available, spent and remaining money in one sentence.
    pub fn summary_sentence(&self, w: &Locale) -> String {
        let [came, spent, left] = [self.total_available(), self.spent, self.left].map(|sum| w.format_money(&sum));
        let totals = w.t3("cash-project-say", "came", came, "spent", spent, "left", left);

        if self.is_on_paper { w.join_list(&[&totals, &w.t("cash-on-paper")]) } else { totals }
    }
}

/// The money of a project; `None` if it is in no cash book.
pub fn load_project_finances(tx: &mut Tx<'_>, project: &Project) -> store::Result<Option<ProjectFinances>> {
    let Some(book) = cashbook::find_serving(tx, project)? else { return Ok(None) };
    let (left, moved_on) = balance::load_by_project(tx, book.id, project.id)?;

    Ok(Some(ProjectFinances {
        book: book.id,
        is_on_paper: book.signing_in(book.first_open_month()) == SigningWay::Paper,
        project: project.id,
        spent: sums::sum_by_project(tx, project.id)?.category_group_total(CategoryGroup::Spending),
        left,
        moved_on,
    }))
}
