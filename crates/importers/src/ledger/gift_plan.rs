//! Plans an import of contributions by comparing its rows with those already recorded for the project. Each existing
//! entry matches at most one row; the other rows are validated like the single-entry form.

use super::gifts::GiftRow;
use civic::build::contribution::{
    self as law, Contribution, ContributionContent, ContributionEntryMetadata, ContributionKind,
    ContributionReceivedForm, ContributionRefusal, ContributionState, Giver, GiverKind, ReceivingAccountKind,
};
use civic::build::givers::GiversByName;
use civic::build::project::Project;
use civic::ground::Grounded;
use civic::people::table::RowError;
use civic::time::Day;
use std::collections::BTreeMap;
use table::plain;

/// The maximum number of entries that one import writes, because its transaction blocks other writers.
pub const ENTRIES_WRITTEN_PER_IMPORT_MAX: usize = 1000;

/// The existing data that an import is compared with.
pub struct ExistingContributions<'a> {
    pub project: &'a Project,
    /// Every recorded contribution of the project, with its giver's name.
    pub entries: &'a [(Contribution, Option<String>)],
    pub givers: &'a GiversByName,
    /// Kind and name of the bank account that received the newly imported money.
    pub account: (Option<ReceivingAccountKind>, &'a str),
}

/// The changes that an import would make. The plan may be applied only if `faults` and `refusals` are empty.
#[derive(Debug, Default)]
pub struct GiftImportPlan {
    /// New entries with their row numbers. The caller assigns each its own id.
    pub new: Vec<(usize, Contribution)>,
    /// Pledges that a row fulfils, in their updated state.
    pub fulfilled: Vec<(usize, Contribution)>,
    /// The numbers of the rows that are already recorded, with their giver if the row names one.
    pub known: Vec<(usize, Option<Giver>)>,
    /// Warnings to review before confirming.
    pub notes: Vec<RowError>,
    pub faults: Vec<RowError>,
    pub refusals: Vec<(usize, ContributionRefusal)>,
    pub entry_count_before: usize,
}

impl GiftImportPlan {
    /// All entries that the import inserts or updates.
    pub fn entries_to_write(&self) -> impl Iterator<Item = &(usize, Contribution)> {
        self.new.iter().chain(&self.fulfilled)
    }
}

/// The key that matches a row to a recorded contribution: its kind, and its normalised task or item and amount.
type ContributionMatchKey = (ContributionKind, String, String);

fn match_key_for_entry(given: &ContributionContent) -> ContributionMatchKey {
    let (what, measure) = match given {
        ContributionContent::Cash(amount) => ("", amount.to_string()),
        ContributionContent::Labour { task, days, .. } => (task.as_str(), days.to_string()),
        ContributionContent::Thing { item, quantity, .. } => (item.as_str(), plain(quantity)),
    };
    (given.kind(), plain(what), measure)
}

fn match_key_for_row(row: &GiftRow) -> ContributionMatchKey {
    (row.kind, plain(&row.what), plain(&row.measure))
}

/// Normalises a receipt number, because spreadsheets drop leading zeros.
fn normalise_receipt_number(receipt: &str) -> String {
    plain(receipt).trim_start_matches("no.").trim_start_matches('0').to_owned()
}

struct MatchCandidate<'a> {
    entry: &'a Contribution,
    name: String,
    receipt: String,
}

/// Matches rows to existing entries, by row number.
fn match_rows_to_existing_entries<'a>(
    rows: &[GiftRow],
    book: &ExistingContributions<'a>,
) -> BTreeMap<usize, &'a Contribution> {
    let mut free: BTreeMap<(bool, Day, ContributionMatchKey), Vec<MatchCandidate<'a>>> = BTreeMap::new();
    for (entry, name) in book.entries {
        for (pledge, day) in [(true, entry.pledged_on), (false, entry.given_on)] {
            let Some(day) = day else { continue };
            let (name, receipt) = (
                plain(name.as_deref().unwrap_or_default()),
                normalise_receipt_number(entry.receipt.as_deref().unwrap_or_default()),
            );
            free.entry((pledge, day, match_key_for_entry(&entry.contributed))).or_default().push(MatchCandidate {
                entry,
                name,
                receipt,
            });
        }
    }
    // Match rows with a receipt or a name first, so that an anonymous row ("a resident") does not take a named row's
    // entry.
    let mut rows: Vec<&GiftRow> = rows.iter().collect();
    rows.sort_by_key(|row| (row.receipt.is_empty(), row.giver.is_empty()));
    let take = |row: &GiftRow| {
        let alike = free.get_mut(&(row.state == Some(ContributionState::Pledged), row.day, match_key_for_row(row)))?;
        let (name, receipt) = (plain(&row.giver), normalise_receipt_number(&row.receipt));
        let fits = |one: &MatchCandidate<'_>| {
            let giver = if name.is_empty() { row.giver_kind == Some(one.entry.giver.kind()) } else { name == one.name };
            // With a matching receipt number, also accept an entry without a name: the giver's name may have been
            // erased since the spreadsheet was made.
            if receipt.is_empty() {
                giver
            } else {
                receipt == one.receipt && (giver || (one.name.is_empty() && !is_withdrawn(one.entry)))
            }
        };
        let (at, _) =
            alike.iter().enumerate().filter(|(_, one)| fits(one)).min_by_key(|(_, one)| is_withdrawn(one.entry))?;
        Some((row.row, alike.swap_remove(at).entry))
    };
    rows.into_iter().filter_map(take).collect()
}

fn is_withdrawn(entry: &Contribution) -> bool {
    entry.state == ContributionState::Withdrawn
}

/// Decides what each row does. The only existing entries it changes are pledges that arrive, and it never changes a
/// giver's choice about being named.
pub fn plan_import(
    rows: &[GiftRow],
    book: &ExistingContributions<'_>,
    with: &ContributionEntryMetadata,
) -> GiftImportPlan {
    let (mut plan, matched, mut seen) =
        (GiftImportPlan::default(), match_rows_to_existing_entries(rows, book), BTreeMap::new());
    let mut live: Vec<&Contribution> =
        book.entries.iter().map(|(one, _)| one).filter(|one| !is_withdrawn(one)).collect();
    // Maps each receipt number to the row that uses it; `None` if an existing entry uses it.
    let mut receipts: BTreeMap<String, Option<usize>> =
        live.iter().filter_map(|one| Some((normalise_receipt_number(one.receipt.as_ref()?), None))).collect();
    for row in rows {
        let said = |key, found: &str| RowError::new(row.row, 0, key, found);
        let receipt = normalise_receipt_number(&row.receipt);
        let who = (plain(&row.giver), row.giver_kind, receipt.clone());
        let first = *seen.entry((row.day, match_key_for_row(row), who)).or_insert(row.row);
        if let Some(entry) = matched.get(&row.row) {
            plan.known.push((row.row, (!row.giver.is_empty()).then(|| entry.giver.clone())));
            plan.notes.extend(is_withdrawn(entry).then(|| said("ledger-row-struck", "")));
            continue;
        }
        let fault = match (!receipt.is_empty()).then(|| *receipts.entry(receipt).or_insert(Some(row.row))) {
            _ if first != row.row => Some(said("ledger-row-twice", "").with_other_row(first)),
            Some(None) => Some(said("ledger-row-receipt-booked", &row.receipt)),
            Some(Some(other)) if other != row.row => {
                Some(said("ledger-row-receipt-twice", &row.receipt).with_other_row(other))
            }
            _ if matches!(row.state, Some(ContributionState::Withdrawn | ContributionState::Returned)) => {
                Some(said("ledger-row-ended", ""))
            }
            _ if row.giver.is_empty() && row.giver_kind != Some(GiverKind::Unnamed) => {
                Some(said("ledger-row-no-name", ""))
            }
            _ => None,
        };
        if let Some(fault) = fault {
            plan.faults.push(fault);
        } else if let Err(refusals) = plan_new_row(&mut plan, row, &mut live, book, with) {
            plan.refusals.extend(refusals.into_iter().map(|refusal| (row.row, refusal)));
        }
        if plan.new.len() + plan.fulfilled.len() > ENTRIES_WRITTEN_PER_IMPORT_MAX {
            plan.faults.push(said("ledger-row-too-many", &ENTRIES_WRITTEN_PER_IMPORT_MAX.to_string()));
            break;
        }
    }
    plan
}

fn plan_new_row(
    plan: &mut GiftImportPlan,
    row: &GiftRow,
    live: &mut Vec<&Contribution>,
    book: &ExistingContributions<'_>,
    with: &ContributionEntryMetadata,
) -> Result<(), Vec<ContributionRefusal>> {
    let (giver, name) =
        book.givers.find_giver(row.giver_kind, &row.giver, [row.day, with.today]).map_err(|refusal| vec![refusal])?;
    if giver.resident_or_household_id().is_some() && name != row.giver {
        plan.notes.push(RowError::new(row.row, 0, "ledger-row-spelling", &name));
    }
    if row.state == Some(ContributionState::Pledged) {
        if row.day > with.today {
            return Err(vec![ContributionRefusal::DayToCome]);
        }
        plan.new.push((
            row.row,
            law::create_pledge(
                &book.project.in_force().map_err(|fallen| vec![ContributionRefusal::from(fallen)])?,
                (giver, row.named),
                &row.as_form(),
                &ContributionEntryMetadata { today: row.day, ..*with },
            )?,
        ));
        return Ok(());
    }
    let (form, (account, account_name)) = (row.as_form(), book.account);
    let arrival = ContributionReceivedForm {
        day: Some(row.day),
        receipt: &row.receipt,
        account,
        account_name,
        paper: form.paper,
    };
    let made = law::create_received_contribution(book.project, (giver, row.named), &form, &arrival, with)?;
    let own = |one: &Contribution| one.giver == made.giver && one.contributed.kind() == row.kind;
    let open = |one: &Contribution| own(one) && one.state == ContributionState::Pledged && one.giver != Giver::Unnamed;
    if let Some(at) = live.iter().position(|one| {
        open(one) && one.pledged_on <= made.given_on && match_key_for_entry(&one.contributed) == match_key_for_row(row)
    }) {
        plan.fulfilled.push((row.row, live.swap_remove(at).record_pledge_received(&arrival, with.by, with.today)?));
        return Ok(());
    }
    if live.iter().any(|one| open(one) || (own(one) && one.given_on == made.given_on)) {
        plan.notes.push(RowError::new(row.row, 0, "ledger-row-similar", ""));
    }
    plan.new.push((row.row, made));
    Ok(())
}
