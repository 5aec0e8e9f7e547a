//! Histories of bills that many people make at once, and the invariants of the cash book that hold after each of them.
//! `kill_cash` makes such a history while the program is killed. `cash_contest` adds months, awards, levies and gifts in kind.

use crate::cash;
use crate::town::on_both;
use civic::cash::balance::Balances;
use civic::cash::bill::{Bill, BillForm, BillState, SignerRole};
use civic::cash::movement::{AccountFundPair, CashCategory, Movement};
use civic::cash::period::Period;
use civic::cash::purse::FundPurpose;
use civic::cash::till::Till;
use civic::id::{AccountId, BillId, CashbookId, Entropy, PlaceId, PurseId, TillId};
use civic::money::Fen;
use civic::people::standing::{Appointment, StaffRole};
use civic::record::{Actor, AuditVerb};
use civic::rules::Rules;
use importers::ledger::vouchers::{DraftVouchersBuilder, LedgerAccount};
use std::collections::{BTreeMap, BTreeSet};
use store::cash::bill::{self, BillChargeTarget};
use store::cash::{balance, movement, purse, till};
use store::files::{self, FileKind, FileRow, FileStore};
use store::{Tx, UnitOfWork};
use uuid::Uuid;

/// The fen of each payment. Each bill asks for one yuan, so a payment frees a rest.
const PAID: i64 = 90;

/// One form on a bill's page.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Step {
    Approve,
    Return,
    Pay,
    TakeBack,
    Withdraw,
}

impl Step {
    pub const ALL: [Self; 5] = [Self::Approve, Self::Return, Self::Pay, Self::TakeBack, Self::Withdraw];

    /// Its path, and its fields without the form's key and token.
    pub fn form(self, id: BillId, till: TillId, day: &str) -> (String, Vec<(&'static str, String)>) {
        let (till, amount) = (till.to_string(), format!("0.{PAID}"));
        let first_edition = web::encode_shown_content(&0);
        let (name, fields): (&str, Vec<(&'static str, &str)>) = match self {
            Self::Approve => ("approve", vec![(web::SHOWN_FIELD, first_edition.as_str())]),
            Self::Return => ("approve", vec![("step", "back"), ("reason", "方数没写")]),
            Self::Pay => {
                ("pay", vec![("amount", amount.as_str()), ("day", day), ("till", till.as_str()), ("reference", "ZZ1")])
            }
            Self::TakeBack => ("take-back", vec![("reason", "退票"), ("day", day)]),
            Self::Withdraw => ("withdraw", vec![("reason", "不买了")]),
        };
        (format!("/bills/{id}/{name}"), fields.into_iter().map(|(name, value)| (name, value.to_owned())).collect())
    }
}

/// A member of staff in a post.
pub fn staff(deed: &mut UnitOfWork<'_, '_>, place: PlaceId, post: StaffRole, name: &str) -> store::Result<AccountId> {
    let (today, account, id): (_, AccountId, _) = (deed.today, deed.new_id(), deed.new_id());
    let login = format!("staff-{}", &account.uuid().simple().to_string()[14..]);
    deed.insert(
        &civic::people::account::create_staff_account(account, &login, name, place, today).unwrap(),
        AuditVerb::Create,
    )?;
    let standing = Appointment {
        id,
        account,
        place,
        organisation: None,
        role: post,
        from: today,
        until: None,
        namesake_on: None,
        document: None,
    };
    deed.insert(&standing, AuditVerb::Create)?;
    Ok(account)
}

/// Bills of one yuan of own money that lack only their approval. The `approver` wrote every fifth, and may not approve it.
pub fn checked(
    deed: &mut UnitOfWork<'_, '_>,
    folder: &FileStore,
    (book, approver): (CashbookId, AccountId),
    many: usize,
) -> store::Result<Vec<BillId>> {
    let bill =
        |n: usize| ((n % 5 == 4).then_some(approver), BillForm { payee: format!("{n}号店"), ..BillForm::default() });
    checked_of(deed, folder, (book, FundPurpose::Own), &(0..many).map(bill).collect::<Vec<_>>())
}

/// Bills of one yuan of a purse that lack only their approval. Each has its payee, and perhaps a handler of its own.
pub fn checked_of(
    deed: &mut UnitOfWork<'_, '_>,
    folder: &FileStore,
    (book, earmark): (CashbookId, FundPurpose),
    payees: &[(Option<AccountId>, BillForm)],
) -> store::Result<Vec<BillId>> {
    let (place, rules) = (deed.get(book)?.village, Rules::default());
    let purse = purse::get_or_create_fund(deed, book, earmark)?.id;
    let handler = staff(deed, place, StaffRole::Committee, "何经手")?;
    let checker = staff(deed, place, StaffRole::Supervision, "宋监委")?;
    let mut bills = Vec::new();
    for (n, (own_handler, payee)) in payees.iter().enumerate() {
        let bytes = format!("%PDF-1.4\n% {purse} {n}\n%%EOF\n").into_bytes();
        let file = FileRow {
            id: deed.new_id(),
            digest: folder.save(&bytes).unwrap(),
            media_type: "application/pdf".into(),
            bytes_len: i64::try_from(bytes.len()).unwrap(),
            kind: FileKind::Scan,
            created_at: deed.now,
        };
        files::insert(deed.tx, &file)?;
        let form = BillForm {
            purpose: "碎石".into(),
            amount: "1".into(),
            day: Some(deed.today),
            purse: Some(purse),
            item: Some(CashCategory::Office),
            witness: "任师傅".into(),
            another: true,
            ..payee.clone()
        };
        deed.actor = Actor { account: Some(own_handler.unwrap_or(handler)), role: Some(StaffRole::Committee) };
        let id = bill::insert_new_bill(deed, &rules, book, BillChargeTarget::Book, &form, &[file.id])?.unwrap().id;
        deed.actor = Actor { account: Some(checker), role: Some(StaffRole::Supervision) };
        bill::sign_bill(deed, &rules, id, SignerRole::Checker)?.unwrap();
        bills.push(id);
    }
    Ok(bills)
}

/// A county's only book, as the database has it.
pub struct History {
    pub journal: Vec<Movement>,
    balances: Balances,
    tills: Vec<Till>,
    purses: BTreeMap<PurseId, FundPurpose>,
    bills: Vec<Bill>,
    /// Id, bill, state, purse, held fen and paid fen.
    holds: Vec<(Uuid, Uuid, String, PurseId, i64, i64)>,
}

impl History {
    pub fn read(tx: &mut Tx<'_>, book: CashbookId) -> store::Result<Self> {
        let mut journal = movement::list_after_number(tx, book, movement::MovementFilter::Book, 0, 1_000_000)?;
        journal.sort_by_key(|one| one.number);
        Ok(Self {
            journal,
            balances: balance::load_current_balances(tx, book)?,
            tills: till::list_by_book(tx, book)?,
            purses: purse::list_by_book(tx, book)?.iter().map(|one| (one.purse.id, one.purse.earmark)).collect(),
            bills: bill::list_page(tx, book, 0, 1000)?,
            holds: tx.fetch_all(
                "SELECT id, cause_id, state, purse_id, amount_fen, paid_fen FROM hold WHERE county_id = $1",
                &[],
            )?,
        })
    }

    /// Asserts what holds at every instant.
    pub fn is_sound(&self) {
        let (mut cells, mut reversed) = (BTreeMap::<AccountFundPair, i64>::new(), BTreeSet::new());
        for (number, one) in (1_i64..).zip(&self.journal) {
            assert!(one.number == number && one.amount.as_i64() > 0 && one.from != one.to, "{one:?}");
            for (end, change) in [(one.from, -one.amount.as_i64()), (one.to, one.amount.as_i64())] {
                let Some(cell) = end else { continue };
                assert!(
                    self.purses.contains_key(&cell.purse) && self.tills.iter().any(|till| till.id == cell.till),
                    "{one:?}"
                );
                let sum = cells.entry(cell).or_default();
                *sum += change;
                assert!(*sum >= 0, "a cell is below zero after movement {number}");
            }
            if let Some(old) = one.corrects.and_then(|id| self.journal.iter().find(|old| old.id == id)) {
                let back: i64 =
                    self.journal.iter().filter(|it| it.corrects == one.corrects).map(|it| it.amount.as_i64()).sum();
                assert!(back <= old.amount.as_i64(), "{one:?}");
            }
            if let Some(id) = one.reverses {
                let old = self.journal.iter().find(|old| old.id == id).unwrap();
                assert!(reversed.insert(id) && old.reverses.is_none(), "{one:?}");
                assert_eq!((old.from, old.to, old.amount, old.cause), (one.to, one.from, one.amount, one.cause));
            }
        }
        cells.iter().for_each(|(cell, sum)| assert_eq!(self.balances.account_and_fund_balance(*cell).as_i64(), *sum));
        let all: i64 = cells.values().sum();
        assert_eq!(self.balances.total().as_i64(), all);
        assert_eq!(self.drafted(), all, "accounts 101 and 102 of the drafts are the tills");
        for purse in self.purses.keys() {
            let there: i64 = cells.iter().filter(|(cell, _)| cell.purse == *purse).map(|(_, sum)| *sum).sum();
            let open = self.holds.iter().filter(|(_, _, state, of, ..)| state == "open" && of == purse);
            let held: i64 = open.map(|(.., fen, _)| *fen).sum();
            assert!(held <= there, "{held} fen are held of {there}");
            assert_eq!(self.balances.unreserved_amount(*purse), Fen::new(there - held));
        }
        self.bills.iter().for_each(|one| self.agrees_with(one));
    }

    /// The fen on accounts 101 and 102 of the draft vouchers.
    fn drafted(&self) -> i64 {
        let period = Period::year_to_date(self.journal.iter().map(|one| one.day).max().unwrap());
        let tills = self.tills.iter().map(|one| (one.id, one.kind)).collect();
        let mut drafting = DraftVouchersBuilder::new(period, tills, self.purses.clone(), BTreeMap::new()).unwrap();
        self.journal.iter().for_each(|one| drafting.add_movement(one).unwrap());
        let drafts = drafting.finish(None).unwrap();
        let money = |account: &LedgerAccount| i64::from(["101", "102"].contains(&account.code));
        let brought: i64 = drafts.brought.iter().map(|(account, one)| money(account) * one.balance).sum();
        let lines = drafts.lines.iter().map(|line| (money(&line.debit) - money(&line.credit)) * line.amount.as_i64());
        brought + lines.sum::<i64>()
    }

    /// The payments of a bill, and their mirrors.
    fn moved(&self, bill: &Bill) -> (Vec<&Movement>, Vec<&Movement>) {
        self.journal.iter().filter(|one| one.cause.id == Some(bill.id.uuid())).partition(|one| one.reverses.is_none())
    }

    fn agrees_with(&self, bill: &Bill) {
        let (payments, mirrors) = self.moved(bill);
        if bill.is_payout() {
            let out: i64 =
                payments.iter().map(|one| if one.from.is_some() { 1 } else { -1 } * one.amount.as_i64()).sum();
            assert_eq!(bill.paid.as_ref().map_or(0, |paid| paid.amount.as_i64()), out);
            assert_eq!(self.balances.fund_balance(bill.says.purse).as_i64(), bill.says.amount.as_i64() - out);
            return;
        }
        // However often it was paid and taken back, only the payment that the bill names stands.
        let stands = payments.iter().filter(|one| mirrors.iter().all(|mirror| mirror.reverses != Some(one.id)));
        let stands: Vec<_> = stands.map(|one| (one.id, one.amount.as_i64())).collect();
        assert_eq!(stands, Vec::from_iter(bill.paid.as_ref().map(|paid| (paid.movement, PAID))), "{bill:?}");
        assert_eq!(bill.paid.is_some(), bill.state == BillState::Paid, "{bill:?}");

        let holds = || self.holds.iter().filter(|(_, of, ..)| *of == bill.id.uuid());
        let open: Vec<Uuid> = holds().filter(|(_, _, state, ..)| state == "open").map(|(id, ..)| *id).collect();
        assert_eq!(open, Vec::from_iter(bill.hold.map(|id| id.uuid())), "{bill:?}");
        assert_eq!(bill.hold.is_some(), bill.state == BillState::Approved, "{bill:?}");
        assert_eq!(holds().count(), usize::from(bill.approver.is_some()) + mirrors.len(), "{bill:?}");
        // A payment that was taken back holds at least its own money again, so each payment has a hold of its own.
        let paid: Vec<i64> = holds().map(|(.., paid)| *paid).filter(|paid| *paid > 0).collect();
        assert_eq!(paid, vec![PAID; payments.len()], "{bill:?}");

        let signers: Vec<AccountId> =
            bill.signing_order().into_iter().filter_map(|role| bill.signature(role)?.account).collect();
        assert_eq!(signers.iter().collect::<BTreeSet<_>>().len(), signers.len(), "{bill:?}");
    }

    /// Asserts that each acknowledged step had its one effect on the bills of own money, and that no other step had any.
    pub fn has_only(&self, acknowledged: &[(BillId, Step)]) {
        for bill in self.bills.iter().filter(|bill| self.purses[&bill.says.purse] == FundPurpose::Own) {
            let times = |step: Step| acknowledged.iter().filter(|one| **one == (bill.id, step)).count();
            let (payments, mirrors) = self.moved(bill);
            assert_eq!(times(Step::Approve), usize::from(bill.approver.is_some()), "{bill:?}");
            assert_eq!((times(Step::Pay), times(Step::TakeBack)), (payments.len(), mirrors.len()), "{bill:?}");
            assert_eq!(times(Step::Withdraw), usize::from(bill.state == BillState::Withdrawn), "{bill:?}");
            assert!(times(Step::Approve) + times(Step::Return) <= 1, "{bill:?}");
            if bill.state != BillState::Withdrawn {
                assert_eq!(times(Step::Return), usize::from(bill.state == BillState::Returned), "{bill:?}");
            }
        }
    }
}

#[test]
#[ignore = "ci: needs fonts"]
fn sixty_four_people_on_ten_bills_hold_pay_and_take_back_each_yuan_once() {
    on_both(|town| {
        let cash = cash::opened(town, "5");
        let folder = town.app.setup().files.clone();
        let bills = town.deed(move |deed| checked(deed, &folder, (cash.id, cash.reporter), 10));
        let (who, day) = (town.signed_in(cash.reporter), town.today().to_string());
        let csrf = who.csrf();
        let send = |id: BillId, step: Step, key: &str| {
            let (path, own) = step.form(id, cash.bank, &day);
            let mut fields = vec![("form", key), ("csrf", csrf.as_str())];
            fields.extend(own.iter().map(|(name, value)| (*name, value.as_str())));
            let status = (0..100).map(|_| who.call(&path, &fields).status.as_u16()).find(|status| *status != 503);
            assert!(matches!(status, Some(303 | 422)), "{path}: {status:?}");
            (status == Some(303)).then_some((id, step))
        };
        let mut acknowledged = Vec::new();
        // Without a step, each person draws one by lot.
        let mut together = |step: Option<Step>| {
            let drawn = || Step::ALL[usize::try_from(town.chance().below(5)).unwrap()];
            let forms: Vec<(BillId, Step, String)> =
                (0..64).map(|n| (bills[n % 10], step.unwrap_or_else(drawn), town.id::<()>().to_string())).collect();
            let done: Vec<(BillId, Step)> = std::thread::scope(|scope| {
                let people: Vec<_> = forms.iter().map(|one| scope.spawn(|| send(one.0, one.1, &one.2))).collect();
                people.into_iter().filter_map(|one| one.join().unwrap()).collect()
            });
            acknowledged.extend_from_slice(&done);
            let history = town.read(move |tx| History::read(tx, cash.id));
            history.is_sound();
            history.has_only(&acknowledged);
            done.len()
        };
        // Eight bills may be approved, and the purse covers five.
        for step in [Step::Approve, Step::Pay, Step::TakeBack, Step::Pay] {
            assert_eq!(together(Some(step)), 5, "{step:?}");
        }
        assert_eq!(cash.free(town, FundPurpose::Own), Fen::new(500 - 5 * PAID));
        assert!(together(None) + together(None) > 0);
        assert_eq!(town.verify().problems, []);
    });
}
