//! Saves the agency's list of a month, and closes that month once both the township and the clerk are done.

mod copier;

use crate::{Locale, Result};
use accounting::month_end::MonthEnd;
use civic::build::doorstep::HouseholdWorksState;
use civic::cash::agency_list::{AgencyList, Entry, Tie, TieClue};
use civic::cash::cashbook::Cashbook;
use civic::id::ProjectId;
use civic::money::Fen;
use civic::record::AuditVerb;
use civic::rules::Rules;
use copier::Copier;
use store::build::{doorstep, project, tender};
use store::cash::{cashbook, month_end};
use store::{Tx, UnitOfWork};

/// The newest jobs, and the newest projects, that a line can be tied to.
const TIE_CHOICES_MAX: u32 = 40;

pub struct TieChoice {
    pub label: String,
    pub clue: TieClue,
}

pub fn list_tie_choices(tx: &mut Tx<'_>, book: &Cashbook, w: &Locale) -> Result<Vec<TieChoice>> {
    let village = store::people::place::get_answering(tx, book.village)?;
    let mut choices = Vec::new();
    let mut offer = |tie, label, words| choices.push(TieChoice { label, clue: TieClue { tie, words } });

    for job in doorstep::list_by_place(tx, village, None, TIE_CHOICES_MAX)?.into_iter().map(|row| row.0) {
        if job.state != HouseholdWorksState::Dropped
            && job.estimate > Fen::default()
            && cashbook::serves(tx, book, &job)?
        {
            offer(Tie::Job(job.id), w.join_list(&[&job.title, &w.format_money(&job.estimate)]), job.title);
        }
    }

    for works in
        project::list_by_place(tx, village, None, None, None, TIE_CHOICES_MAX)?.into_iter().map(|row| row.project)
    {
        if !cashbook::serves(tx, book, &works)? {
            continue;
        }

        let title = w.format_title(&works);
        if let Some(name) = find_contractor(tx, works.id)? {
            offer(Tie::Contractor(works.id), w.t2("agency-tie-contractor", "title", &title, "name", &name), name);
        }
        offer(Tie::Project(works.id), title, works.plan.bare_title);
    }
    Ok(choices)
}

fn find_contractor(tx: &mut Tx<'_>, project: ProjectId) -> Result<Option<String>> {
    let tender = tender::find_by_project(tx, project)?;
    Ok(tender.and_then(|tender| tender.list_claims().first().map(|claim| claim.contractor.to_owned())))
}

/// Saves the month's list. Once it is both confirmed and tied, books it and closes the month.
pub fn save_list(
    uow: &mut UnitOfWork<'_, '_>,
    rules: &Rules,
    zh: &Locale,
    (end, verb): (MonthEnd, AuditVerb),
    list: AgencyList,
) -> Result<()> {
    let known = month_end::known::load_known_entries(uow.tx, &end, &list)?;

    // The book can change after the clerk's form: she may pay a bill by hand, which then resembles a line.
    let needs_new_answers = list.tied_on.is_some() && !list.list_faults(&known).is_empty();
    let list = if needs_new_answers { list.reopen_ties() } else { list };

    let end = uow.update(&MonthEnd { agency: Some(list.clone()), ..end }, verb)?;
    if !list.is_ready() {
        return Ok(());
    }

    let entries = list.plan_entries(end.month, &known);
    let copier = Copier::new(uow.tx, rules, zh, &end, &known)?;
    entries.iter().try_for_each(|entry| copier.book_entry(uow, entry))?;
    for (bill, voucher) in list.list_received_bills(&known) {
        store::cash::bill::note_agency_booking(uow, bill, Some(voucher).filter(|voucher| !voucher.is_empty()))?;
    }

    let list = AgencyList { gap: Entry::sum_differences(&entries), ..list };
    month_end::close_month(uow, &MonthEnd { agency: Some(list), ..end })??;
    Ok(())
}
