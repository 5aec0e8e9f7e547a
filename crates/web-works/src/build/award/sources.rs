//! The table of a project's cost and all its other money. An office reads it before it approves an award.

use crate::build::final_account::income_label;
use crate::build::project::source_label;
use app::Locale;
use civic::build::award::remaining_amount;
use civic::build::project::{FundingSourceKind, ProjectState};
use civic::id::ClaimId;
use civic::money::{Fen, sum_amounts};
use web::parts::award::figures::AwardCalculationData;
use web::parts::project::ProjectData;

pub(super) struct FundingSourcesView {
    /// (label, amount) rows: first the cost, then each sum subtracted from it.
    pub(super) rows: Vec<(String, String)>,
    pub(super) room: String,
    /// Notes on money that is not counted, and on the cash book's figure.
    pub(super) notes: Vec<String>,
}

/// Builds the table of the project's funding sources, leaving out the award claim whose id is `but`.
pub(super) fn build_sources_view(
    w: &Locale,
    loaded: &ProjectData,
    figures: &AwardCalculationData,
    but: Option<ClaimId>,
) -> FundingSourcesView {
    let known = &figures.known;
    let cost = known.cost.unwrap_or(known.planned);
    let basis = match known.cost {
        None => "award-cost-budget",
        Some(_) if figures.accounted => "award-cost-account",
        Some(_) if loaded.project.state == ProjectState::Stopped => "award-cost-stopped",
        Some(_) => "award-cost-acceptance",
    };
    let money = figures.sources.iter().map(|row| (income_label(row, w), row.amount.unwrap_or_default()));
    let awards = figures.active_claims().filter(|(one, ..)| Some(one.id) != but).map(|(one, scheme, now)| {
        (w.t2("award-source", "document", &scheme.value.document, "state", w.enum_label(one.state)), now.award)
    });
    let taken: Vec<(String, Fen)> = money.chain(awards).collect();
    let room = remaining_amount(cost, sum_amounts(taken.iter().map(|(_, amount)| *amount)));
    let mut rows = vec![(w.t(basis), cost.to_string())];
    rows.extend(taken.into_iter().map(|(name, amount)| (w.t1("award-less", "name", name), amount.to_string())));
    let sought = loaded
        .project
        .budget
        .sources
        .iter()
        .filter(|one| one.is_requested_but_unconfirmed() && one.kind != FundingSourceKind::FiscalAward);
    let mut notes: Vec<String> = sought
        .filter(|_| !figures.accounted)
        .map(|one| {
            w.t2("award-sought", "name", source_label(one, w), "money", w.format_money(&one.amount.unwrap_or_default()))
        })
        .collect();
    notes.extend(
        figures.books.cash.as_ref().map(|cash| w.t1("award-spent-so-far", "money", w.format_money(&cash.spent))),
    );
    FundingSourcesView { rows, room: room.to_string(), notes }
}
