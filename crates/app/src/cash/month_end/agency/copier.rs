//! Books the entries of the agency's list: movements, copied bills, and payments of bills that were written here.

use super::find_contractor;
use crate::{Error, Locale, OrRefuse, Result};
use accounting::month_end::MonthEnd;
use civic::cash::agency_list::{AgencyLine, EarlierEntry, Entry, EntryKind, KnownEntries, Tie, rank_purse};
use civic::cash::bill::{BILL_LINE_CHARS_MAX, Bill, BillInvoiceDetails, BillRefusal, BillSubjectKind};
use civic::cash::movement::{AccountFundPair, CategoryGroup, MovementCause, MovementCauseKind, MovementDraft, Voucher};
use civic::cash::till::CashOrBankKind;
use civic::cash::{CashRefusal, Month};
use civic::id::{PurseId, TillId};
use civic::money::{Fen, sum_amounts};
use civic::rules::Rules;
use store::cash::bill::{self, BillChargeTarget, CopiedPayment};
use store::cash::{balance, hold, purse, till};
use store::{Tx, UnitOfWork};

const AGENCY_CAUSE: MovementCause = MovementCause::without_id(MovementCauseKind::Agency);

/// What one purse pays of an entry, from one account.
struct Share {
    cell: AccountFundPair,
    amount: Fen,
    /// The purse is kept for something else, but no other had the money.
    lifts_earmark: bool,
}

/// What a copied bill is charged to, and what the public reads of it.
struct Charge {
    target: BillChargeTarget,
    contractor: Option<String>,
    purpose: String,
}

pub(super) struct Copier<'a> {
    rules: &'a Rules,
    zh: &'a Locale,
    end: &'a MonthEnd,
    known: &'a KnownEntries,
    /// The book does not follow the agency's accounts, so money comes and goes through the first that has it.
    tills: Vec<TillId>,
}

fn find_voucher(line: &AgencyLine) -> Option<String> {
    Some(line.voucher.clone()).filter(|voucher| !voucher.is_empty())
}

impl<'a> Copier<'a> {
    pub(super) fn new(
        tx: &mut Tx<'_>,
        rules: &'a Rules,
        zh: &'a Locale,
        end: &'a MonthEnd,
        known: &'a KnownEntries,
    ) -> Result<Self> {
        let mut tills = till::list_by_book(tx, end.cashbook)?;
        tills.retain(|till| till.is_open());
        tills.sort_by_key(|till| till.kind != CashOrBankKind::Bank);

        Ok(Self { rules, zh, end, known, tills: tills.iter().map(|till| till.id).collect() })
    }

    pub(super) fn book_entry(&self, uow: &mut UnitOfWork<'_, '_>, entry: &Entry) -> Result<()> {
        let is_payment = entry.amount < Fen::default() && entry.item.category_group() == CategoryGroup::Spending;

        match &entry.kind {
            EntryKind::Reversal(id) => {
                self.book_reversal(uow, entry, self.known.find_earlier(*id).ok_or(Error::NotFound)?)
            }
            EntryKind::PaysBill(id, line) => {
                let unpaid = uow.get(*id)?;
                self.pay_bill(uow, entry, line, &unpaid)
            }
            EntryKind::Line(_) | EntryKind::Sum if is_payment => {
                let charge = self.load_charge(uow.tx, entry)?;
                self.book_payment(uow, entry, &charge, None)
            }
            EntryKind::Line(_) | EntryKind::Sum | EntryKind::Difference => {
                let words = self.describe(entry, None);
                let drafts = self.draft_movements(uow, entry, None)?;
                self.book_movements(uow, entry, drafts, &words)
            }
        }
    }

    /// A line without public words is told by the title of its job, or else by its category.
    fn describe(&self, entry: &Entry, title: Option<&str>) -> String {
        let category = self.zh.enum_label(entry.item);

        match &entry.kind {
            EntryKind::Line(line) if line.is_reworded() => self.zh.t1("agency-reworded", "words", &line.public_words),
            EntryKind::Line(line) if !line.public_words.is_empty() => line.public_words.clone(),
            EntryKind::Sum => self.zh.t1("agency-sum", "item", category),
            EntryKind::Difference => self.zh.t("agency-difference"),
            _ => title.map_or(category, |title| title.chars().take(BILL_LINE_CHARS_MAX).collect()),
        }
    }

    fn load_charge(&self, tx: &mut Tx<'_>, entry: &Entry) -> Result<Charge> {
        let (target, title) = match entry.tie {
            Some(Tie::Job(id)) => (BillChargeTarget::Subject(BillSubjectKind::Job, id.uuid()), Some(tx.get(id)?.title)),
            Some(Tie::Project(id) | Tie::Contractor(id)) => {
                (BillChargeTarget::Project(id), Some(tx.get(id)?.plan.bare_title))
            }
            None => (BillChargeTarget::Book, None),
        };
        let contractor = if let Some(Tie::Contractor(id)) = entry.tie { find_contractor(tx, id)? } else { None };

        Ok(Charge { target, contractor, purpose: self.describe(entry, title.as_deref()) })
    }

    /// Divides a payment among the purses, beginning with `first_purse`.
    fn spread(&self, tx: &mut Tx<'_>, entry: &Entry, first_purse: Option<PurseId>) -> Result<Vec<Share>> {
        let funds = purse::list_by_book(tx, self.end.cashbook)?;
        let mut purses: Vec<(Option<u8>, PurseId)> =
            funds.iter().map(|fund| (rank_purse(fund.purse.earmark, entry), fund.purse.id)).collect();
        purses.sort_by_key(|(rank, purse)| (Some(*purse) != first_purse, rank.unwrap_or(u8::MAX)));

        let cells =
            purses.iter().flat_map(|&(_, purse)| self.tills.iter().map(move |&till| AccountFundPair { till, purse }));
        let balances = balance::load_current_balances(tx, self.end.cashbook)?;
        let parts = balances.spread_withdrawal(cells, entry.size(), Month::from_day(entry.day));

        let free = sum_amounts(parts.iter().map(|(_, part)| *part));
        if free != entry.size() {
            return Err(CashRefusal::PurseShort { free }).refuse();
        }

        let lifts_earmark = |purse| Some(purse) != first_purse && purses.contains(&(None, purse));
        let shares =
            parts.into_iter().map(|(cell, amount)| Share { cell, amount, lifts_earmark: lifts_earmark(cell.purse) });
        Ok(shares.collect())
    }

    /// For an entry that needs no bill. Income goes to `first_purse` if there is one.
    fn draft_movements(
        &self,
        uow: &mut UnitOfWork<'_, '_>,
        entry: &Entry,
        first_purse: Option<PurseId>,
    ) -> Result<Vec<MovementDraft>> {
        if entry.amount < Fen::default() {
            let draft = |share: Share| MovementDraft::new_outgoing(share.cell, share.amount, entry.item, AGENCY_CAUSE);
            return Ok(self.spread(uow.tx, entry, first_purse)?.into_iter().map(draft).collect());
        }

        let purse = match first_purse {
            Some(purse) => purse,
            None => purse::get_or_create_fund(uow, self.end.cashbook, entry.find_earmark())?.id,
        };
        let to = AccountFundPair { till: *self.tills.first().ok_or(Error::NotFound)?, purse };
        Ok(vec![MovementDraft::new_incoming(to, entry.amount, entry.item, AGENCY_CAUSE)])
    }

    fn book_movements(
        &self,
        uow: &mut UnitOfWork<'_, '_>,
        entry: &Entry,
        mut lines: Vec<MovementDraft>,
        words: &str,
    ) -> Result<()> {
        lines.iter_mut().for_each(|line| line.words = Some(words.to_owned()));

        let voucher = Voucher { cashbook: self.end.cashbook, day: entry.day, lines, hold: None };
        store::cash::book_voucher(uow, &voucher)?.refuse()?;
        Ok(())
    }

    /// The money returns to the purse that paid it, and the bill keeps only what stays paid.
    fn book_reversal(&self, uow: &mut UnitOfWork<'_, '_>, entry: &Entry, earlier: &EarlierEntry) -> Result<()> {
        for (reversed, amount) in earlier.divide_reversal(entry.size()) {
            let signed = if earlier.is_payment() { amount } else { Fen::new(-amount.as_i64()) };
            let part = Entry { amount: signed, ..entry.clone() };
            let purse = reversed.from.or(reversed.to).map(|cell| cell.purse);

            let mut drafts = self.draft_movements(uow, &part, purse)?;
            for draft in &mut drafts {
                (draft.corrects, draft.project, draft.facility) =
                    (Some(reversed.id), reversed.project, reversed.facility);
            }

            let paid = reversed.cause.id.filter(|_| reversed.cause.kind == MovementCauseKind::Bill);
            let paid: Option<Bill> = paid.map(|id| uow.get(civic::id::BillId::from(id))).transpose()?;
            let words = paid.as_ref().map(|bill| bill.says.purpose.clone()).or_else(|| reversed.words.clone());
            let words = words.unwrap_or_else(|| self.zh.enum_label(reversed.item));
            let words: String = words.chars().take(BILL_LINE_CHARS_MAX).collect();
            self.book_movements(uow, &part, drafts, &self.zh.t1("agency-reversal", "words", words))?;

            if let Some(bill) = paid {
                let note = self.zh.t1("cash-amount-reversed", "money", self.zh.format_money(&amount));
                bill::deduct_red_ink(uow, bill, amount, note)?;
            }
        }
        Ok(())
    }

    /// A bill keeps its signatures only if they cover the payment. Any other gives way to a copy, which the limits judge.
    fn pay_bill(&self, uow: &mut UnitOfWork<'_, '_>, entry: &Entry, line: &AgencyLine, unpaid: &Bill) -> Result<()> {
        if let Some(held) = unpaid.hold {
            hold::release_reserved_money(uow, held)?.refuse()?;
        }
        let entry = Entry { tie: unpaid.project.map(Tie::Project), ..entry.clone() };

        let shares = self.spread(uow.tx, &entry, Some(unpaid.says.purse))?;
        if bill::may_be_paid_as_signed(uow.tx, unpaid, entry.size())? && shares.iter().all(|share| !share.lifts_earmark)
        {
            let parts: Vec<_> = shares.iter().map(|share| (share.cell, share.amount)).collect();
            return Ok(bill::pay_from_agency_line(uow, unpaid, entry.day, &parts, find_voucher(line))??);
        }

        bill::give_way_to_copy(uow, unpaid, &self.zh.t("agency-bill-replaced"))??;
        let charge = Charge {
            target: BillChargeTarget::from_bill(unpaid),
            contractor: unpaid.says.public_payee().map(str::to_owned),
            purpose: unpaid.says.purpose.clone(),
        };
        self.book_payment(uow, &entry, &charge, Some(unpaid.says.purse))
    }

    fn book_payment(
        &self,
        uow: &mut UnitOfWork<'_, '_>,
        entry: &Entry,
        charge: &Charge,
        first_purse: Option<PurseId>,
    ) -> Result<()> {
        let line = match &entry.kind {
            EntryKind::Line(line) | EntryKind::PaysBill(_, line) => Some(line),
            _ => None,
        };
        let first_filled = |texts: [Option<&String>; 3]| {
            texts.into_iter().flatten().find(|text| !text.is_empty()).unwrap_or(&charge.purpose).clone()
        };
        let words = line.map(|line| &line.words);

        for share in self.spread(uow.tx, entry, first_purse)? {
            let says = BillInvoiceDetails {
                // The list does not say whether a payee is a firm, so only a known contractor is named in public.
                personal: charge.contractor.is_none(),
                payee: first_filled([charge.contractor.as_ref(), line.map(|line| &line.payee), words]),
                // The limits add up bills of one purpose, and many lines are public only under their category.
                purpose: first_filled([words, None, None]),
                amount: share.amount,
                whole: Some(entry.size()).filter(|whole| *whole != share.amount),
                dated: entry.day,
                receipt: None,
                purse: share.cell.purse,
                item: entry.item,
                line: None,
                payees: String::new(),
            };

            let (mut draft, breach) = bill::draft_copied_bill(uow, self.rules, self.end.cashbook, charge.target, says)?;
            draft.says.purpose.clone_from(&charge.purpose);

            let breach = share.lifts_earmark.then_some(BillRefusal::Cash(CashRefusal::NotFromEarmark)).or(breach);
            let payment = CopiedPayment {
                till: share.cell.till,
                words: match breach {
                    Some(_) => self.zh.t1("agency-marked", "words", &charge.purpose),
                    None => charge.purpose.clone(),
                },
                voucher: line.and_then(find_voucher),
                breach: breach.map(|refusal| self.zh.refusal_message(&refusal, &uow.today)),
            };
            bill::book_copied_bill(uow, draft, payment)??;
        }
        Ok(())
    }
}
