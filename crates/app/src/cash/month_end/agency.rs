//! Books the agency's list of a month, and closes that month.

use crate::{Error, Locale, OrRefuse, Result};
use accounting::month_end::MonthEnd;
use civic::build::doorstep::HouseholdWorksState;
use civic::cash::agency_list::{AgencyList, Entry, EntryKind, Tie, rank_purse};
use civic::cash::bill::{BillInvoiceDetails, BillRefusal, BillSubjectKind};
use civic::cash::cashbook::Cashbook;
use civic::cash::movement::{AccountFundPair, CategoryGroup, MovementCause, MovementCauseKind, MovementDraft, Voucher};
use civic::cash::till::CashOrBankKind;
use civic::cash::{CashRefusal, Month};
use civic::id::{PurseId, TillId};
use civic::money::{Fen, sum_amounts};
use civic::record::AuditVerb;
use civic::rules::Rules;
use store::build::{doorstep, project, tender};
use store::cash::bill::{self, BillChargeTarget, CopiedPayment};
use store::cash::{balance, cashbook, month_end, purse, till};
use store::{Tx, UnitOfWork};

/// The newest jobs, and the newest projects, that a line can be tied to.
const TIE_CHOICES_MAX: u32 = 40;

pub struct TieChoice {
    pub tie: Tie,
    pub label: String,
    /// A line with these words, or this payee, is preset to it.
    pub clue: String,
}

pub fn list_tie_choices(tx: &mut Tx<'_>, book: &Cashbook, w: &Locale) -> Result<Vec<TieChoice>> {
    let village = store::people::place::get_answering(tx, book.village)?;
    let mut choices = Vec::new();

    for job in doorstep::list_by_place(tx, village, None, TIE_CHOICES_MAX)?.into_iter().map(|row| row.0) {
        if job.state != HouseholdWorksState::Dropped
            && job.estimate > Fen::default()
            && cashbook::serves(tx, book, &job)?
        {
            let label = w.join_list(&[&job.title, &w.format_money(&job.estimate)]);
            choices.push(TieChoice { tie: Tie::Job(job.id), label, clue: job.title });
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
            let label = w.t2("agency-tie-contractor", "title", &title, "name", &name);
            choices.push(TieChoice { tie: Tie::Contractor(works.id), label, clue: name });
        }
        choices.push(TieChoice { tie: Tie::Project(works.id), label: title, clue: works.plan.bare_title });
    }
    Ok(choices)
}

fn find_contractor(tx: &mut Tx<'_>, project: civic::id::ProjectId) -> Result<Option<String>> {
    let tender = tender::find_by_project(tx, project)?;
    Ok(tender.and_then(|tender| tender.list_claims().first().map(|claim| claim.contractor.to_owned())))
}

/// Saves the month's list. Once it is both confirmed and tied, books it and closes the month.
pub fn save_list(
    uow: &mut UnitOfWork<'_, '_>,
    rules: &Rules,
    zh: &Locale,
    end: MonthEnd,
    list: AgencyList,
) -> Result<()> {
    let verb =
        if end.is_list_confirmed() || list.confirmed_on.is_none() { AuditVerb::Change } else { AuditVerb::Confirm };
    let end = uow.update(&MonthEnd { agency: Some(list.clone()), ..end }, verb)?;
    if !list.is_ready() {
        return Ok(());
    }

    let opening = month_end::load_opening(uow.tx, &end)?;
    let entries = list.plan_entries(end.month, opening, &month_end::list_movements(uow.tx, &end)?);

    let mut tills = till::list_by_book(uow.tx, end.cashbook)?;
    tills.retain(|till| till.is_open());
    tills.sort_by_key(|till| till.kind != CashOrBankKind::Bank);

    let copier = Copier { rules, zh, end: &end, tills: tills.iter().map(|till| till.id).collect() };
    entries.iter().try_for_each(|entry| copier.book_entry(uow, entry))?;

    let list = AgencyList { gap: Entry::sum_differences(&entries), ..list };
    month_end::close_month(uow, &MonthEnd { agency: Some(list), ..end })??;
    Ok(())
}

struct Copier<'a> {
    rules: &'a Rules,
    zh: &'a Locale,
    end: &'a MonthEnd,
    /// The list names no account, so money comes and goes through the first that has it.
    tills: Vec<TillId>,
}

impl Copier<'_> {
    fn describe(&self, entry: &Entry) -> String {
        match &entry.kind {
            EntryKind::Line(line) if line.public_words.is_empty() => self.zh.enum_label(entry.item),
            EntryKind::Line(line) if line.is_reworded() => self.zh.t1("agency-reworded", "words", &line.public_words),
            EntryKind::Line(line) => line.public_words.clone(),
            EntryKind::Sum => self.zh.t1("agency-sum", "item", self.zh.enum_label(entry.item)),
            EntryKind::Difference => self.zh.t("agency-difference"),
        }
    }

    fn book_movement(&self, uow: &mut UnitOfWork<'_, '_>, entry: &Entry, draft: MovementDraft) -> Result<()> {
        let draft = MovementDraft { words: Some(self.describe(entry)), ..draft };
        store::cash::book_voucher(uow, &Voucher::from_single_movement(self.end.cashbook, entry.day, draft))?
            .refuse()?;
        Ok(())
    }

    fn book_entry(&self, uow: &mut UnitOfWork<'_, '_>, entry: &Entry) -> Result<()> {
        let cause = MovementCause::without_id(MovementCauseKind::Agency);
        if entry.amount > Fen::default() {
            let purse = purse::get_or_create_fund(uow, self.end.cashbook, entry.find_earmark())?.id;
            let to = AccountFundPair { till: *self.tills.first().ok_or(Error::NotFound)?, purse };
            return self.book_movement(uow, entry, MovementDraft::new_incoming(to, entry.amount, entry.item, cause));
        }

        let funds = purse::list_by_book(uow.tx, self.end.cashbook)?;
        let mut purses: Vec<(Option<u8>, PurseId)> =
            funds.iter().map(|fund| (rank_purse(fund.purse.earmark, entry), fund.purse.id)).collect();
        purses.sort_by_key(|(rank, _)| rank.unwrap_or(u8::MAX));

        for (cell, amount) in self.spread(uow.tx, entry, &purses)? {
            if entry.kind == EntryKind::Difference || entry.item.category_group() != CategoryGroup::Spending {
                self.book_movement(uow, entry, MovementDraft::new_outgoing(cell, amount, entry.item, cause))?;
            } else {
                self.book_payment(uow, entry, (cell, amount), purses.contains(&(None, cell.purse)))?;
            }
        }
        Ok(())
    }

    fn spread(
        &self,
        tx: &mut Tx<'_>,
        entry: &Entry,
        purses: &[(Option<u8>, PurseId)],
    ) -> Result<Vec<(AccountFundPair, Fen)>> {
        let cells =
            purses.iter().flat_map(|&(_, purse)| self.tills.iter().map(move |&till| AccountFundPair { till, purse }));
        let balances = balance::load_current_balances(tx, self.end.cashbook)?;
        let parts = balances.spread_withdrawal(cells, entry.size(), Month::from_day(entry.day));

        let free = sum_amounts(parts.iter().map(|(_, part)| *part));
        if free == entry.size() { Ok(parts) } else { Err(CashRefusal::PurseShort { free }).refuse() }
    }

    fn book_payment(
        &self,
        uow: &mut UnitOfWork<'_, '_>,
        entry: &Entry,
        (cell, amount): (AccountFundPair, Fen),
        lifts_earmark: bool,
    ) -> Result<()> {
        let purpose = self.describe(entry);
        let line = if let EntryKind::Line(line) = &entry.kind { Some(line) } else { None };
        let (about, contractor) = match entry.tie {
            Some(Tie::Job(id)) => (BillChargeTarget::Subject(BillSubjectKind::Job, id.uuid()), None),
            Some(Tie::Project(id)) => (BillChargeTarget::Project(id), None),
            Some(Tie::Contractor(id)) => (BillChargeTarget::Project(id), find_contractor(uow.tx, id)?),
            None => (BillChargeTarget::Book, None),
        };

        // The list does not say whether a payee is a firm, so only a known contractor is named in public.
        let listed = line.iter().flat_map(|line| [&line.payee, &line.words]).find(|text| !text.is_empty());
        let says = BillInvoiceDetails {
            personal: contractor.is_none(),
            payee: contractor.or(listed.cloned()).unwrap_or_else(|| purpose.clone()),
            purpose: purpose.clone(),
            amount,
            whole: Some(entry.size()).filter(|whole| *whole != amount),
            dated: entry.day,
            receipt: None,
            purse: cell.purse,
            item: entry.item,
            line: None,
            payees: String::new(),
        };

        let (draft, breach) = bill::draft_copied_bill(uow, self.rules, self.end.cashbook, about, says)?;
        let breach = lifts_earmark.then_some(BillRefusal::Cash(CashRefusal::NotFromEarmark)).or(breach);
        let payment = CopiedPayment {
            till: cell.till,
            words: if breach.is_some() { self.zh.t1("agency-marked", "words", &purpose) } else { purpose },
            voucher: line.map(|line| line.voucher.clone()).filter(|voucher| !voucher.is_empty()),
            breach: breach.map(|refusal| self.zh.refusal_message(&refusal, &uow.today)),
        };
        Ok(bill::book_copied_bill(uow, draft, payment)??)
    }
}
