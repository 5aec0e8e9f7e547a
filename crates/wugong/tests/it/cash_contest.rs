//! Waves of forms, drawn from a seed, that contend for a month, a bill, an award or a levy's cap. `cash_rows` checks the limits after each
//! wave. Here 64 people send each wave at once; `kill_cash` sends the waves to a program that it kills.
//!
//! One person sends the forms of a course in order. Each wave has fixed courses that ask for more than a limit allows. So in any order of
//! the people some forms are accepted, and some are refused because of that limit.

use crate::cash::{self, Cash, yuan};
use crate::cash_history::{self, History, Step};
use crate::cash_rows::{Claimed, Rows};
use crate::lot::{Lot, seeds};
use crate::page::Visitor;
use crate::town::{Town, on_both};
use crate::{acceptance, award, contribution, levy};
use civic::cash::bill::BillForm;
use civic::cash::movement::{AccountFundPair, CashCategory, MovementCause, MovementCauseKind, MovementDraft, Voucher};
use civic::cash::purse::FundPurpose;
use civic::id::{BillId, HouseholdId, ResidentId};
use civic::money::Fen;
use civic::people::standing::StaffRole;
use civic::time::{Day, Timestamp};
use std::collections::BTreeMap;
use std::sync::Mutex;

/// Wave `n` contends for month `n + 1` of 2026.
pub const WAVES: usize = 4;
/// Two schemes that combine. For four people they give 100 and 20 yuan, and other money leaves 110 of the cost.
const SCHEMES: [&str; 2] = ["R-A-3-above", "R-A-3-town"];
/// Each payee, and whether it is a private person. The keeper is 柳村官 and lives with 陈秀英.
const PAYEES: [(&str, bool); 4] = [("柳村官", true), ("陈秀英", true), ("陈秀英五金店", false), ("葛长山", true)];

/// The sender of a form, as a place among the visitors of [`Contest::laid`].
#[derive(Clone, Copy)]
pub enum Who {
    Keeper,
    Deputy,
    Supervision,
    Township,
}

/// The kind of a form.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum What {
    Correct,
    Income,
    Close,
    KeeperApproves,
    DeputyApproves,
    Claim,
    RivalClaim,
    Pay,
    PayBack,
    PostLevy,
    GiveInKind,
    ConfirmInKind,
    ReturnWork,
    ReturnShare,
    SendShare,
    Refund,
    Deposit,
    /// A form that prepares or disturbs the others.
    Other,
}

/// The refusal that forms of a kind must meet at least once.
const REFUSALS: [(What, &str); 8] = [
    (What::Correct, "和以前的账已经结了"),
    (What::Close, "这个月已经结账了"),
    (What::KeeperApproves, "收钱的是您自己或者您家里人"),
    (What::Claim, "一个办法只奖一次"),
    (What::RivalClaim, "两个办法不能同时奖"),
    (What::Pay, "超过奖补金额了"),
    (What::PostLevy, "超过上限了"),
    (What::ReturnWork, "已经出的工不能退还"),
];

/// One form without its key and token.
pub struct Sent {
    what: What,
    pub by: Who,
    pub path: String,
    fields: Vec<(String, String)>,
}

impl Sent {
    fn new(what: What, by: Who, path: String, fields: &[(&str, &str)]) -> Self {
        let fields = fields.iter().map(|(name, value)| ((*name).to_owned(), (*value).to_owned())).collect();
        Self { what, by, path, fields }
    }

    /// Its fields with a key and a token.
    pub fn fields<'a>(&'a self, key: &'a str, csrf: &'a str) -> Vec<(&'a str, &'a str)> {
        let own = self.fields.iter().map(|(name, value)| (name.as_str(), value.as_str()));
        own.chain([("form", key), ("csrf", csrf)]).collect()
    }
}

/// Forms that one person sends in order.
pub type Course = Vec<Sent>;

/// The answers to the forms of one kind.
#[derive(Clone, Copy, Debug, Default)]
struct Tally {
    answered: usize,
    accepted: usize,
    /// Those with the refusal of [`REFUSALS`].
    refused: usize,
}

struct DraftLevy {
    path: String,
    /// What the form that posts it says it showed.
    shown: String,
}

/// A village with something to contend for, and the answers so far.
pub struct Contest {
    pub cash: Cash,
    /// The paths of the accepted road and of a gift that waits.
    project: String,
    late_gift: String,
    levies: Vec<DraftLevy>,
    /// The number of an income that was booked on public money, and that people correct fen by fen.
    mistake: i64,
    /// A distribution with the number of its batch, and the number of a payment of one yuan.
    payout: (String, i64),
    payment: i64,
    bills: Vec<BillId>,
    people: Vec<(HouseholdId, ResidentId)>,
    tallies: Mutex<BTreeMap<What, Tally>>,
}

fn shuffle<T>(all: &mut [T], lot: &mut Lot) {
    for at in 1..all.len() {
        all.swap(at, lot.below(at + 1));
    }
}

impl Contest {
    /// Builds the road in the spring of 2026, and then goes on at `now` if that is later. Answers a visitor for each [`Who`].
    pub fn laid(town: &Town, now: Timestamp, lot: &mut Lot) -> (Self, [Visitor; 4]) {
        let (who, supervision, _, project) = acceptance::finished(town);
        let first = Day::new(2026, 1, 1).unwrap();
        let cash = cash::opened_on(town, "0", first);
        cash.take_in(town, &project);
        let mistake = town.deed(move |deed| {
            let public = AccountFundPair {
                till: cash.bank,
                purse: store::cash::purse::get_or_create_fund(deed, cash.id, FundPurpose::Public(None))?.id,
            };
            let line = MovementDraft::new_incoming(
                public,
                yuan("1000"),
                CashCategory::Subsidy,
                MovementCause::without_id(MovementCauseKind::Typed),
            );
            Ok(store::cash::book_voucher(deed, &Voucher::from_single_movement(cash.id, first, line))?.unwrap()[0]
                .number)
        });
        // The road costs 148,000.50 yuan, so these two gifts leave 110.
        let late_gift = contribution::entered(&who, &project, "5");
        award::accepted(&who, &supervision, &project, "147885.50");
        town.activate("award-schemes", 1, town.township, "2026-01-01");
        levy::confirm_caps(town);
        let mut people = Vec::new();
        for (label, names) in [("塘边1号", ["柳村官", "陈秀英"]), ("塘边2号", ["葛长山", "葛小军"])] {
            let home = town.household(town.hamlet, label);
            people.extend(names.map(|name| (home, town.villager(town.hamlet, home, name))));
        }

        town.put_clock(now.max(town.now()));
        let (village, reporter) = (town.village, town.staff_account(StaffRole::Committee, town.village));
        let deputy = town.deed(move |deed| cash_history::staff(deed, village, StaffRole::Committee, "周副主任"));
        let keeper = town.signed_in(reporter);
        // The levies collect next year, so that their period is open on any day. Any four of them exceed the cap.
        let [from, until] = ["03-01", "08-31"].map(|day| format!("{}-{day}", town.today().year() + 1));
        let levies = ["门口塘清淤", "村口装路灯", "东巷修沟", "晒场硬化", "祠堂前栽树", "水井加盖"].map(|title| {
            let plan = levy::plan(&keeper, &town.public_matter(town.hamlet, title), &(6 + lot.below(6)).to_string());
            let path = levy::drafted(plan.set("from", &from).set("until", &until));
            let forms = keeper.get(&format!("{path}/keep")).ok().forms();
            let shown = forms.iter().find_map(|form| form.value("shown")).unwrap().to_owned();
            DraftLevy { path, shown }
        });
        let bill = |n: usize| match PAYEES[n % PAYEES.len()] {
            (name, true) => (None, BillForm { person: name.into(), ..BillForm::default() }),
            (name, false) => (None, BillForm { payee: name.into(), ..BillForm::default() }),
        };
        let (mut forms, folder): (Vec<_>, _) = ((0..2 * WAVES).map(bill).collect(), town.app.setup().files.clone());
        shuffle(&mut forms, lot);
        let bills = town
            .deed(move |deed| cash_history::checked_of(deed, &folder, (cash.id, FundPurpose::Public(None)), &forms));
        let visitors = [
            keeper,
            town.signed_in(deputy),
            town.staff(StaffRole::Supervision, village),
            town.staff(StaffRole::Township, town.township),
        ];
        let (cash, levies) = (Cash { reporter, ..cash }, levies.into());
        let (payout, payment) = (
            crate::sharing::lay_sent_batch(town, cash),
            cash.book(town, FundPurpose::Public(None), yuan("1"), CashCategory::Works, MovementCauseKind::Bill).number,
        );
        (
            Self {
                payout,
                payment,
                cash,
                project,
                late_gift,
                levies,
                mistake,
                bills,
                people,
                tallies: Mutex::default(),
            },
            visitors,
        )
    }

    /// Notes the final answer to a form.
    pub fn note(&self, sent: &Sent, status: u16, html: &str) {
        assert!(matches!(status, 303 | 422), "{} {:?}: {status}\n{html}", sent.path, sent.fields);
        let refused = REFUSALS.iter().any(|(what, words)| *what == sent.what && html.contains(words));
        let mut tallies = self.tallies.lock().unwrap();
        let tally = tallies.entry(sent.what).or_default();
        tally.answered += 1;
        tally.accepted += usize::from(status == 303);
        tally.refused += usize::from(status == 422 && refused);
    }

    /// The forms that were answered so far.
    pub fn answered(&self) -> usize {
        self.tallies.lock().unwrap().values().map(|tally| tally.answered).sum()
    }

    fn tally(&self, what: What) -> Tally {
        self.tallies.lock().unwrap().get(&what).copied().unwrap_or_default()
    }

    /// Runs all waves, each with at least `least` courses. `read` answers the rows and the day. `race` returns once it has noted every answer.
    pub fn run(&self, lot: &mut Lot, least: usize, read: impl Fn() -> (Rows, Day), mut race: impl FnMut(Vec<Course>)) {
        let (mut rows, mut today) = read();
        for n in 0..WAVES {
            let mut wave = Wave { contest: self, n, rows: &rows, today: today.to_string(), lot: &mut *lot };
            let mut courses = wave.fixed();
            while courses.len() < least {
                courses.push(vec![wave.drawn()]);
            }
            shuffle(&mut courses, lot);
            race(courses);
            let before = rows;
            (rows, today) = read();
            rows.keep_the_limits(&before);
            self.has_only_what_was_accepted(&rows);
        }
        self.was_contended(&rows);
    }

    fn has_only_what_was_accepted(&self, rows: &Rows) {
        let between_purses =
            rows.movements.iter().filter(|one| one.from.zip(one.to).is_some_and(|(from, to)| from != to));
        let ours = |(payee, _): &&(String, String)| PAYEES.iter().any(|(name, _)| *name == payee.as_str());
        let approved = |name: &str| rows.approved.iter().filter(ours).filter(|(_, by)| by == name).count();
        let kept = [
            (What::Correct, between_purses.count()),
            (What::Income, rows.movements.iter().filter(|one| one.month == "2026-04" && one.from.is_none()).count()),
            (What::Close, rows.months.len() - 1),
            (What::KeeperApproves, approved("柳村官")),
            (What::DeputyApproves, approved("周副主任")),
            (What::Claim, rows.claims.len()),
            (What::RivalClaim, 0),
            (What::Pay, rows.payments.iter().filter(|one| one.fen > 0).count()),
            (What::PayBack, rows.payments.iter().filter(|one| one.fen < 0).count()),
            (What::GiveInKind, rows.gifts.iter().filter(|one| one.kind != "cash").count()),
            (What::ConfirmInKind, rows.gifts.iter().filter(|one| one.kind != "cash" && one.state != "entered").count()),
            (What::ReturnWork, 0),
            (What::Deposit, rows.movements.iter().filter(|one| one.month == "2026-05" && one.from.is_none()).count()),
        ];
        for (what, kept) in kept {
            assert_eq!(self.tally(what).accepted, kept, "{what:?}");
        }
    }

    fn was_contended(&self, rows: &Rows) {
        for (what, words) in REFUSALS {
            assert!(self.tally(what).refused > 0, "no {what:?} was refused with {words}: {:?}", self.tally(what));
        }
        let accepted = |what: What| self.tally(what).accepted;
        for what in [What::Correct, What::Pay, What::PostLevy, What::ConfirmInKind] {
            assert!(accepted(what) > 0, "no {what:?} was accepted");
        }
        // In the last wave an income keeps the month open, or the closing shuts every income out.
        assert_eq!(accepted(What::Close), WAVES - usize::from(accepted(What::Income) > 0));
        // The keeper approves the neighbour's two bills, and the deputy the other six.
        assert_eq!(
            [What::KeeperApproves, What::DeputyApproves, What::Claim, What::PayBack].map(accepted),
            [2, 6, 2, 2]
        );
        assert_eq!(
            [What::ReturnShare, What::SendShare, What::Refund, What::Deposit].map(accepted),
            [WAVES, WAVES, 3, 2 * WAVES]
        );
        // The cost cut the awards to the fen. Work and things took no room, although each thing is worth far more.
        assert_eq!((rows.claims.iter().map(|one| one.current).sum::<i64>(), rows.room()), (11_000, 11_000));
    }
}

/// Draws the forms of wave `n` from the rows before it.
struct Wave<'a> {
    contest: &'a Contest,
    n: usize,
    rows: &'a Rows,
    today: String,
    lot: &'a mut Lot,
}

impl Wave<'_> {
    fn fixed(&mut self) -> Vec<Course> {
        let (contest, rows) = (self.contest, self.rows);
        let mut all = self.month();
        all.extend([0, 1].map(|rival| self.money_back(rival)));
        for bill in &contest.bills[2 * self.n..2 * self.n + 2] {
            all.push(vec![self.approve(What::KeeperApproves, *bill), self.approve(What::DeputyApproves, *bill)]);
        }
        if self.n == 0 {
            for [one, other] in [SCHEMES, [SCHEMES[1], SCHEMES[0]]] {
                let rival = self.claim(What::RivalClaim, "R-A-2-cost");
                all.push(vec![self.claim(What::Claim, one), self.claim(What::Claim, other), rival]);
            }
            all.push(vec![Sent::new(What::Other, Who::Supervision, format!("{}/confirm", contest.late_gift), &[])]);
            all.extend(contest.levies.iter().map(|levy| vec![post(levy)]));
            all.extend(["labour", "thing"].map(|kind| vec![self.give(kind)]));
        }
        for claim in &rows.claims {
            all.extend(self.award(claim));
        }
        for gift in rows.gifts.iter().filter(|one| one.kind != "cash" && one.state == "entered") {
            let mut course =
                vec![Sent::new(What::ConfirmInKind, Who::Supervision, format!("/gifts/{}/confirm", gift.id), &[])];
            let what = if gift.kind == "labour" { What::ReturnWork } else { What::Other };
            if what == What::ReturnWork || self.lot.percent(30) {
                let fields = [("reason", "用不上了"), ("day", self.today.as_str())];
                course.push(Sent::new(what, Who::Keeper, format!("/gifts/{}/return", gift.id), &fields));
            }
            all.push(course);
        }
        all
    }

    /// Any form that cannot take the contest from the fixed courses.
    fn drawn(&mut self) -> Sent {
        let (contest, rows) = (self.contest, self.rows);
        let (levy, bill) = (self.lot.pick(&contest.levies).unwrap(), *self.lot.pick(&contest.bills).unwrap());
        let (either, month, position) = (self.lot.below(2), self.lot.below(self.n + 1), 2 + self.lot.below(4));
        // There are claims from the second wave on. By then the cap has refused a levy, so levies may make room again.
        match (self.lot.below(10), self.lot.pick(&rows.claims)) {
            (0, _) => self.approve(What::KeeperApproves, bill),
            (1, _) => self.give(["labour", "thing"][either]),
            (2 | 3, _) => post(levy),
            (4, None) => self.claim(What::Claim, SCHEMES[either]),
            (4, Some(claim)) => self.pay(claim),
            (5, Some(claim)) if self.n > 1 => judge(claim, ["confirm", "dispute"][either], position),
            (6, Some(_)) => Sent::new(
                What::Other,
                Who::Keeper,
                format!("{}/keep", levy.path),
                &[("step", "amend"), ("reason", "再商量")],
            ),
            (7, Some(_)) => {
                let (home, person) = self.lot.pick(&contest.people).unwrap();
                let field = format!("code-{person}");
                let fields = [("step", "marks"), (field.as_str(), ["a", ""][either])];
                Sent::new(What::Other, Who::Keeper, format!("{}/households/{home}", levy.path), &fields)
            }
            _ => self.correct(month),
        }
    }

    /// A correction leaves the bank's balance as it is, so the month closes. An income does not, so it races only in the last wave.
    fn month(&self) -> Vec<Course> {
        let (end, bank) = (&self.rows.months[self.n], self.contest.cash.bank.to_string());
        let (path, balance) = (format!("/month-ends/{}", end.id), Fen::new(self.rows.balance(&end.month)).to_string());
        let state = || {
            Sent::new(
                What::Other,
                Who::Keeper,
                format!("{path}/tills/{bank}/balance"),
                &[("balance", balance.as_str())],
            )
        };
        let close = || Sent::new(What::Close, Who::Keeper, format!("{path}/close"), &[]);
        if self.n + 1 < WAVES {
            return (0..2).map(|_| vec![state(), self.correct(self.n), close(), self.correct(self.n)]).collect();
        }
        let income = || self.book(What::Income, self.n, &[("kind", "in"), ("item", "interest"), ("purse", "own")]);
        vec![vec![state(), close()], vec![state(), close()], vec![state(), income()], vec![state(), income()]]
    }

    /// The bank returns one share, which is sent again. A payee refunds 30 fen, and a deposit comes in.
    fn money_back(&self, rival: usize) -> Course {
        let (Contest { cash, payout: (plan, batch), payment, .. }, line) = (self.contest, (self.n + 1).to_string());
        let (till, reference) = (cash.bank.to_string(), format!("DF{line}{rival}"));
        let sent = |what, path, own: &[(&str, &str)]| {
            Sent::new(
                what,
                Who::Keeper,
                path,
                &[own, &[("day", &self.today), ("till", &till), ("numbers", &line)]].concat(),
            )
        };
        vec![
            sent(What::ReturnShare, format!("{plan}/answer"), &[("batch", &batch.to_string())]),
            sent(
                What::SendShare,
                format!("{plan}/keep"),
                &[("step", "send"), ("amount", "1"), ("reference", &reference)],
            ),
            sent(
                What::Refund,
                format!("{}/enter", cash.path()),
                &[("kind", "refund"), ("corrects", &payment.to_string()), ("amount", "0.30"), ("words", "退货")],
            ),
            self.book(What::Deposit, WAVES, &[("item", "deposit"), ("purse", "held"), ("words", "押金")]),
        ]
    }

    /// Books one fen in the month of a wave.
    fn book(&self, what: What, wave: usize, own: &[(&str, &str)]) -> Sent {
        let (day, till) = (format!("2026-{:02}-15", wave + 1), self.contest.cash.bank.to_string());
        let mut fields = vec![("amount", "0.01"), ("day", day.as_str()), ("till", till.as_str())];
        fields.extend_from_slice(own);
        Sent::new(what, Who::Keeper, format!("{}/enter", self.contest.cash.path()), &fields)
    }

    fn correct(&self, wave: usize) -> Sent {
        let number = self.contest.mistake.to_string();
        let fields = [
            ("kind", "purses"),
            ("purse", "public"),
            ("to", "own"),
            ("corrects", number.as_str()),
            ("words", "记错了"),
        ];
        self.book(What::Correct, wave, &fields)
    }

    fn approve(&self, what: What, bill: BillId) -> Sent {
        let (path, fields) = Step::Approve.form(bill, self.contest.cash.bank, &self.today);
        let fields = fields.into_iter().map(|(name, value)| (name.to_owned(), value)).collect();
        Sent { what, by: if what == What::KeeperApproves { Who::Keeper } else { Who::Deputy }, path, fields }
    }

    fn claim(&self, what: What, scheme: &str) -> Sent {
        let scheme = format!("award-schemes/1/{scheme}");
        let fields = [("scheme", scheme.as_str()), ("account", "collective"), ("account_name", "竹溪村集体")];
        Sent::new(what, Who::Keeper, format!("{}/award/claim", self.contest.project), &fields)
    }

    /// A claim is approved and paid; then its first payment is confirmed; then that payment goes back and is paid again too early.
    fn award(&mut self, claim: &Claimed) -> Vec<Course> {
        let approve = || Sent::new(What::Other, Who::Township, format!("/claims/{}/approve", claim.id), &[]);
        match self.n {
            1 => (0..2).map(|_| vec![approve(), self.pay(claim), self.pay(claim), self.pay(claim)]).collect(),
            2 => vec![vec![judge(claim, "confirm", 1)], vec![self.pay(claim)]],
            _ => {
                let own: Vec<i64> =
                    self.rows.payments.iter().filter(|one| one.claim == claim.id).map(|one| one.fen).collect();
                let [back, again] = [What::PayBack, What::Pay].map(|what| self.payment(what, claim, own[0]));
                vec![vec![back, again, judge(claim, self.lot.word(&["confirm", "dispute"]), own.len() + 1)]]
            }
        }
    }

    /// A quarter to a half of the claim: one such payment fits, and six do not.
    fn pay(&mut self, claim: &Claimed) -> Sent {
        let quarter = claim.award / 4;
        let more = self.lot.below(usize::try_from(quarter).unwrap());
        self.payment(What::Pay, claim, quarter + i64::try_from(more).unwrap())
    }

    fn payment(&self, what: What, claim: &Claimed, fen: i64) -> Sent {
        let amount = Fen::new(fen).to_string();
        let mut fields = vec![
            ("amount", amount.as_str()),
            ("day", self.today.as_str()),
            ("office", "镇财政所"),
            ("voucher", "记账12号"),
        ];
        if what == What::PayBack {
            fields.extend([("kind", "back"), ("corrects", "1"), ("reason", "记错了")]);
        } else {
            fields.push(("kind", "paid"));
        }
        Sent::new(what, Who::Township, format!("/claims/{}/pay", claim.id), &fields)
    }

    /// A day of work, or stones that are worth 5,000 yuan. The form also carries an amount, which it must not read.
    fn give(&self, kind: &str) -> Sent {
        let mut fields = vec![
            ("kind", kind),
            ("giver_kind", "unnamed"),
            ("stage", "arrived"),
            ("day", "2026-06-20"),
            ("amount", "500"),
        ];
        if kind == "labour" {
            fields.extend([("task", "清淤"), ("days", "1")]);
        } else {
            fields.extend([("item", "石料"), ("quantity", "22方"), ("worth", "5000")]);
        }
        Sent::new(What::GiveInKind, Who::Keeper, format!("{}/gifts/new", self.contest.project), &fields)
    }
}

fn post(levy: &DraftLevy) -> Sent {
    Sent::new(What::PostLevy, Who::Keeper, format!("{}/keep", levy.path), &[("step", "post"), ("shown", &levy.shown)])
}

/// The village confirms or disputes the payment at a position.
fn judge(claim: &Claimed, verdict: &str, position: usize) -> Sent {
    let position = position.to_string();
    let fields = [("position", position.as_str()), ("because", "账上没有这一笔")];
    Sent::new(What::Other, Who::Supervision, format!("/claims/{}/{verdict}", claim.id), &fields)
}

#[test]
#[ignore = "ci: needs fonts"]
fn a_crowd_of_64_changes_no_closed_month_and_exceeds_no_limit_on_money() {
    for seed in seeds(&[26]).0 {
        eprintln!("WUGONG_TEST_SEED={seed}");
        on_both(|town| {
            let mut lot = Lot::new(seed);
            let (contest, visitors) = Contest::laid(town, town.now(), &mut lot);
            let person = |course: &Course| {
                for sent in course {
                    let (who, key) = (&visitors[sent.by as usize], town.id::<()>().to_string());
                    let csrf = who.csrf();
                    let mut pages = (0..100).map(|_| who.call(&sent.path, &sent.fields(&key, &csrf)));
                    let page = pages.find(|page| page.status.as_u16() != 503).unwrap();
                    contest.note(sent, page.status.as_u16(), &page.html());
                }
            };
            let book = contest.cash.id;
            let race = |courses: Vec<Course>| {
                let person = &person;
                std::thread::scope(|scope| {
                    for course in &courses {
                        scope.spawn(move || person(course));
                    }
                });
                town.read(move |tx| History::read(tx, book)).is_sound();
            };
            contest.run(&mut lot, 64, || (town.read(Rows::read), town.today()), race);
            let ledgers = town.visitor().get(&format!("{}/book", contest.project));
            ledgers.ok().says("收到147,890.50元");
            assert_eq!(town.verify().problems, []);
        });
    }
}
