//! A month is compared with the bank, closed, checked and hung out. People ask at its lines, and later months correct it.

use crate::cash::{self, Cash, yuan};
use crate::page::Page;
use crate::town::{Town, on_both};
use accounting::month_end::SupervisionVerdict;
use civic::cash::Month;
use civic::cash::movement::{
    AccountFundPair, CashCategory, Movement, MovementCause, MovementCauseKind, MovementDraft, Voucher,
};
use civic::cash::purse::FundPurpose;
use civic::cash::till::{self, CashOrBankKind};
use civic::id::MonthEndId;
use civic::people::standing::StaffRole;
use civic::record::{Actor, AuditVerb};
use civic::time::Day;
use rust_xlsxwriter::Workbook;
use serde_json::Value;
use store::cash::{month_end, purse};
use wugong::work::Worker;

/// Closes the book's first open month, which must be over, and with `checked` lets a supervisor agree.
pub fn closed(town: &Town, cash: Cash, checked: bool) -> MonthEndId {
    let id = town.deed(move |deed| Ok(month_end::close_month_for_generated_data(deed, cash.id)?.unwrap().id));
    if checked {
        let account = Some(town.staff_account(StaffRole::Supervision, town.village));
        town.deed(move |deed| {
            deed.actor = Actor { account, role: Some(StaffRole::Supervision) };
            month_end::record_supervision_verdict(deed, id, SupervisionVerdict::Agreed, "").map(Result::unwrap)
        });
    }
    id
}

/// The path of the book's first open month.
pub fn open_month(town: &Town, cash: Cash) -> String {
    format!("/month-ends/{}", town.read(move |tx| month_end::list_by_book(tx, cash.id, None, 1))[0].id)
}

/// Used by the matrix, on a book that is three months old: the paths of a checked month, a closed one, and a till of an open one.
pub fn scene(town: &Town, cash: Cash) -> [String; 3] {
    let first = town.read(move |tx| tx.get(cash.id)).opened_on;
    booked(town, cash, first, CashCategory::Rent, "600", "晒谷场租金");
    let [checked, closed] = [true, false].map(|checked| format!("/month-ends/{}", closed(town, cash, checked)));
    [checked, closed, format!("{}/tills/{}", open_month(town, cash), cash.bank)]
}

pub fn booked(town: &Town, cash: Cash, day: Day, item: CashCategory, amount: &str, words: &str) -> Movement {
    let (amount, words) = (yuan(amount), Some(words.to_owned()));
    town.deed(move |deed| {
        let cell =
            AccountFundPair { till: cash.bank, purse: purse::get_or_create_fund(deed, cash.id, FundPurpose::Own)?.id };
        let line = if item == CashCategory::Rent { MovementDraft::new_incoming } else { MovementDraft::new_outgoing };
        let draft = MovementDraft {
            words: words.clone(),
            ..line(cell, amount, item, MovementCause::without_id(MovementCauseKind::Typed))
        };
        Ok(store::cash::book_voucher(deed, &Voucher::from_single_movement(cash.id, day, draft))?.unwrap().remove(0))
    })
}

fn json(page: Page) -> Value {
    serde_json::from_str(&page.ok().html()).unwrap()
}

#[test]
fn a_month_is_named_closed_checked_disclosed_questioned_and_corrected() {
    on_both(|town| {
        town.at("2026-05-01 9:00");
        let cash = cash::opened(town, "12,345.67");
        town.at("2026-05-20 9:00");
        booked(town, cash, town.today(), CashCategory::Rent, "7,000", "门面租金");
        let wrong = booked(town, cash, town.today(), CashCategory::Utilities, "3,210.50", "路灯的电费");
        cash.put_in(town, FundPurpose::Public(None), "1,000");
        let (anybody, month) = (town.visitor(), open_month(town, cash));
        let till = format!("{month}/tills/{}", cash.bank);
        let reporter = town.signed_in(cash.reporter);
        assert!(!reporter.get("/work?tab=all").ok().html().contains(&month));
        let early = reporter.get(&till).ok().says("5月31日才过完");
        assert!(early.forms().iter().all(|form| !form.action.ends_with("/balance")));
        reporter.force(&format!("{till}/balance"), &[("balance", "1")]).is(422).says("5月31日才过完");

        town.at("2026-06-02 9:00");
        let (reporter, supervisor) = (town.signed_in(cash.reporter), town.staff(StaffRole::Supervision, town.village));
        assert!(reporter.get("/work?tab=all").ok().shows("work-kind-month_close").html().contains(&month));
        let form = reporter
            .get(&month)
            .ok()
            .shows("refusal-month-unstated")
            .open("/month-ends/{id}/tills/{till}")
            .form_ending("/balance");
        form.clone().set("balance", "17,03").send().is(422).shows("refusal-month-balance");
        let page = form.set("balance", "17,035.17").send().follow().says("17,135.17").says("+100");
        let early = [
            ("form", reporter.get(&till).form_ending("/balance").value("form").unwrap().to_owned()),
            ("csrf", reporter.csrf()),
        ];
        let early: Vec<(&str, &str)> = early.iter().map(|(name, value)| (*name, value.as_str())).collect();
        reporter.post(&format!("{month}/close"), &early).is(422).says("和账上差100元");
        let name = page
            .open("/month-ends/{id}/tills/{till}/name")
            .says("账上多100元")
            .form_ending("/name")
            .set("name", "支票还没进账");
        name.clone().send().is(422);
        let page = name.set("kind", "not_paid_out").send().follow().says("+200");
        let page = page.form_ending("/drop").press("at", "0").follow().hides("支票还没进账");
        let name = page.open("/month-ends/{id}/tills/{till}/name").form_ending("/name").set("name", "支票还没进账");
        name.set("kind", "not_paid_in").send().is(303);
        let stale = reporter.get(&till).form_ending("/balance");
        let close = reporter.get(&month).ok().shows("month-ready").form_ending("/close");
        assert_eq!(close.send().is(303).location(), close.send().is(303).location());
        stale.set("balance", "1").send().is(422).shows("refusal-month-closed");

        // Nothing hangs out before the check.
        let sheet = format!("{month}/sheet");
        anybody.get(&sheet).is(404);
        anybody.get(&format!("/api/v1{sheet}")).is(404);
        supervisor.get(&sheet).ok().shows("month-sheet-unchecked");
        assert_eq!(Worker::new(town.app.clone()).create_due_disclosures().unwrap(), 1);
        let owed = || reporter.get("/disclosures?at=429990101201").ok().click("2026年5月财务公开").ok();
        assert!(owed().shows("refusal-month-unchecked").forms().iter().all(|form| !form.action.ends_with("/hang-out")));
        assert!(supervisor.get("/work?tab=all").ok().html().contains(&month));
        assert!(crate::wind_up::list_tasks(&reporter, "disclose_finance").is_empty());
        let check = supervisor.get(&month).ok().form_ending("/check").set("verdict", "doubted");
        check.clone().send().is(422);
        assert_eq!(check.set("remark", "电费比上月多").send().is(303).location(), sheet);
        crate::wind_up::take_task(&reporter, "disclose_finance").form_ending("/hang-out");
        let page = anybody
            .get(&cash.path())
            .open("/cashbooks/{id}/months")
            .click("2026年5月")
            .ok()
            .says("12,345.67元")
            .says("17,135.17元");
        let page = page.says("收入7,000元").says("支出3,210.50元").says("支票还没进账").says("电费比上月多");
        page.open("/month-ends/{id}/print").ok().says("支出3,210.50元").leads(&sheet);
        let hung = owed().says("路灯的电费").form_ending("/hang-out").set("original", "另有一袋水泥。").send().follow();
        // A correction changes the typed lines, and never those of the book.
        let correct = crate::resolution::committee(town).get(&format!("{}/correct", hung.path)).form_ending("/correct");
        assert_eq!(correct.value("original"), Some("另有一袋水泥。"));
        let hung = correct.set("original", "另有一袋水泥，没有用。").set("reason", "补充").send().is(303).follow();
        hung.says("支出3,210.50元").says("收了8,000元").says("另有一袋水泥").click("村委会收支").ok().says("月末余额");

        // A question stands at its line, and only its answer makes its words public.
        let ask = anybody
            .get(&format!("/movements/{}", wrong.id))
            .open("/movements/{id}/ask")
            .says("路灯的电费")
            .form_ending("/ask");
        let slip = ask.set("text", "我家门口的灯不亮，怎么还这么贵").send().follow();
        anybody.get(&sheet).says("有人问").hides("我家门口");
        reporter.get("/work?tab=all").shows("work-title-line");
        let answer = reporter.get(&sheet).open("/questions/{id}").says("我家门口").forms();
        let answer = answer.into_iter().find(|form| form.action.starts_with("/questions/")).unwrap();
        let answer = answer.set("public_text", "电费怎么这么贵？").set("answer", "是三个月的。");
        answer.send().follow().says("路灯的电费").says("是三个月的");
        slip.click("路灯的电费").says("是三个月的");
        for path in [sheet.clone(), format!("{month}/print")] {
            anybody.get(&path).says("是三个月的").hides("我家门口");
        }

        // 520 yuan came from the wrong purse. June puts it right, and May's figures stay.
        let before = json(anybody.get(&format!("/api/v1{sheet}")));
        assert_eq!(before["month_end"]["totals"]["closing_fen"], 1_713_517);
        let asked = json(anybody.get(before["lines"][1]["questions"].as_str().unwrap()));
        assert_eq!(asked["items"][0]["answer"], "是三个月的。");
        let on_paper =
            reporter.get(&format!("/movements/{}", wrong.id)).open("/movements/{id}/ask-for").form_ending("/ask-for");
        on_paper.set("channel", "paper").set("text", "灯是谁管的").send().is(303);
        reporter.get(&sheet).open("/questions/{id}").says("灯是谁管的");
        town.deed(move |deed| {
            let public = AccountFundPair {
                till: cash.bank,
                purse: purse::get_or_create_fund(deed, cash.id, FundPurpose::Public(None))?.id,
            };
            let line = MovementDraft::new_transfer(
                public,
                wrong.from.unwrap(),
                yuan("520"),
                MovementCause::without_id(MovementCauseKind::Correction),
            );
            let line = MovementDraft { corrects: Some(wrong.id), ..line };
            assert!(
                store::cash::book_voucher(deed, &Voucher::from_single_movement(cash.id, wrong.day, line.clone()))?
                    .is_err()
            );
            store::cash::book_voucher(deed, &Voucher::from_single_movement(cash.id, deed.today, line))
                .map(Result::unwrap)
        });
        town.at("2026-07-01 9:00");
        let june = format!("/month-ends/{}/sheet", closed(town, cash, true));
        let page = anybody.get(&june).ok().says("转520元").says("17,135.17元");
        assert_eq!(page.links("这个月更正了2026年5月的账"), std::slice::from_ref(&sheet));
        assert_eq!(anybody.get(&sheet).links("后来在2026年6月更正过"), [june]);
        let after = json(anybody.get(&format!("/api/v1{sheet}")));
        assert!(["month_end", "lines", "purses"].iter().all(|part| before[part] == after[part]));
        assert_eq!(after["corrections"][0]["in_month"], "2026-06");
        assert!(town.verify().problems.is_empty());
    });
}

const ICBC: &str = "[HISTORYDETAIL]\n凭证号,本方账号,对方账号,交易时间,借/贷,借方发生额,贷方发生额,对方行号,摘要,用途,对方单位名称,余额,个性化信息\n\
    000000000,1804000126688,6228480400012345,2026-05-06 09:00:00,贷,,\"7,000.00\",102,王某房租,,王某,\"17,000.00\",\n\
    000000000,1804000126688,6228480400012345,2026-05-12 09:00:00,借,200.00,,102,转账,,王某,\"16,800.00\",\n";
const ABC_A: &str = "账户明细\n交易时间,收入金额,支出金额,账户余额,交易行名,对方省市,对方账号,对方户名,交易用途\n\
    2026-05-12 09:00:00,,200.00,\"16,800.00\",支行,湖北,6228480400012345,王某,转账\n\
    2026-05-12 09:05:00,,200.00,\"16,600.00\",支行,湖北,6228480400012345,王某,转账\n\
    2026-05-21 00:00:00,3.25,,\"16,603.25\",支行,,,,结息\n\
    汇总收入金额,3.25,汇总支出金额,400.00\n";
const ABC_B: [&str; 4] = [
    "交易日期,交易时间戳,收入金额,支出金额,本次余额,手续费总额,交易方式,交易行名,交易类别,对方省市,对方账号,对方户名,交易说明,交易摘要,交易附言",
    "20260521,1,3.25,,16603.25,0,,支行,,,,,,利息,",
    "20260529,2,,15,16588.25,0,,支行,,,6228480400012345,王某,,账户管理费,",
    "20260603,3,,1540,15048.25,0,,支行,,,6228480400012345,王某,,电费,",
];

fn workbook(rows: &[&str]) -> Vec<u8> {
    let mut book = Workbook::new();
    let sheet = book.add_worksheet();
    for (row, text) in (1..).zip(rows) {
        for (column, cell) in (0..).zip(text.split(',')) {
            match cell.parse::<f64>() {
                Ok(number) if cell.len() < 12 => sheet.write(row, column, number),
                _ => sheet.write(row, column, cell),
            }
            .unwrap();
        }
    }
    book.save_to_buffer().unwrap()
}

#[test]
fn three_overlapping_exports_are_matched_and_a_payment_in_transit_clears_next_month() {
    on_both(|town| {
        town.at("2026-05-01 9:00");
        let cash = cash::opened(town, "10,000");
        town.at("2026-06-04 9:00");
        let may = |day: i32| Month::from_day(town.today()).previous().first_day().plus_days(day - 1);
        booked(town, cash, may(5), CashCategory::Rent, "7,000", "门面租金");
        for (day, amount, words) in [(11, "200", "灯头"), (11, "200", "灯头"), (31, "1,540", "水泵的电费")] {
            booked(town, cash, may(day), CashCategory::Utilities, amount, words);
        }
        let (reporter, month) = (town.signed_in(cash.reporter), open_month(town, cash));
        let till = format!("{month}/tills/{}", cash.bank);
        let send = |who: &crate::page::Visitor, till: &str, bytes: &[u8]| {
            let page =
                who.get(till).ok().form_ending("/export").upload("file", "t", "application/octet-stream", bytes).send();
            page.hides("0400012345").hides("1804000").hides("王某")
        };
        let turned = ICBC.replace("借方发生额,贷方发生额", "贷方发生额,借方发生额");
        send(&reporter, &till, turned.as_bytes()).is(422).shows("ledger-row-turned");
        send(&reporter, &till, ICBC.replace("2026-05", "2026-04").as_bytes())
            .is(422)
            .shows("refusal-month-other-month");
        send(&reporter, &till, &encoding_rs::GBK.encode(ICBC).0).follow().says("新增2行");
        send(&reporter, &till, &workbook(&ABC_B)).is(422).says("接不上");
        send(&reporter, &till, ABC_A.as_bytes()).follow().says("新增2行，已上传过的1行");
        let page = send(&reporter, &till, &workbook(&ABC_B)).follow().says("新增1行，已上传过的1行，不属于本月的1行");
        let mut page = page.says("银行流水共5行，已匹配3行").says("16,588.25");
        for item in ["interest", "bank_fee"] {
            let form = reporter.get(&page.links("入账")[0]).form_ending("/book");
            assert_eq!(form.value("item"), Some(item));
            let second = reporter.get(&page.links("入账")[0]).form_ending("/book");
            page = form.send().follow();
            second.send().is(422).shows("refusal-month-no-line");
        }
        let name = page.shows("month-all-matched").open("/month-ends/{id}/tills/{till}/name").form_ending("/name");
        assert_eq!((name.value("name"), name.value("kind")), (Some("水泵的电费"), Some("not_paid_out")));
        name.send().follow().says("−1,540").omits("month-gap");

        // Cash that is drawn after the comparison keeps the month open until the bank has it and the box is counted.
        let close = reporter.get(&month).form_ending("/close");
        let drawn = may(31);
        let cash_box = town.deed(move |deed| {
            let cash_box =
                till::open_till((deed.new_id(), cash.id), CashOrBankKind::CashBox, ("钱箱", ""), &[]).unwrap();
            deed.insert(&cash_box, AuditVerb::Create)?;
            let own = AccountFundPair {
                till: cash.bank,
                purse: purse::get_or_create_fund(deed, cash.id, FundPurpose::Own)?.id,
            };
            let line = MovementDraft::new_transfer(
                own,
                AccountFundPair { till: cash_box.id, ..own },
                yuan("340"),
                MovementCause::without_id(MovementCauseKind::Typed),
            );
            store::cash::book_voucher(deed, &Voucher::from_single_movement(cash.id, drawn, line))?.unwrap();
            Ok(cash_box.id)
        });
        close.send().is(422).says("和账上差340元").says("钱箱：还没有填");
        reporter.get(&till).open("/month-ends/{id}/tills/{till}/name?line").form_ending("/name").send().is(303);
        let count =
            reporter.get(&format!("{month}/tills/{cash_box}")).form_ending("/balance").set("balance", "三百三十");
        let name = count.send().follow().open("/month-ends/{id}/tills/{till}/name").form_ending("/name");
        name.set("kind", "short").set("name", "找零找错了").send().is(303);
        reporter.get(&month).form_ending("/close").send().follow().shows("month-end-state-closed").says("14,708.25");
        reporter.get(&format!("{month}/tills/{}", cash.id)).is(404);

        town.at("2026-07-02 9:00");
        let (reporter, till) =
            (town.signed_in(cash.reporter), format!("{}/tills/{}", open_month(town, cash), cash.bank));
        send(&reporter, &till, &workbook(&ABC_B))
            .follow()
            .says("银行流水共1行，全部匹配")
            .shows("month-carried")
            .says("340元")
            .says("水泵的电费 银行，6月3日");
        assert!(town.verify().problems.is_empty());
    });
}
