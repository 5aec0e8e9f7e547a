//! The tables of a cash book go out as workbooks and come back. calamine alone reads them.

use crate::cash::{self, Cash};
use crate::page::{Page, Visitor};
use crate::project::building;
use crate::town::{Town, on_both};
use calamine::{Data, Reader as _, Xlsx};
use civic::build::project::{Project, ProjectState};
use civic::cash::purse::FundPurpose;
use civic::people::standing::StaffRole;
use civic::record::AuditVerb;

/// One sheet as text, with cells between bars, and the number of its formulas.
pub fn sheet(bytes: &[u8], at: usize) -> (String, usize) {
    let mut book: Xlsx<_> = Xlsx::new(std::io::Cursor::new(bytes)).unwrap();
    let name = book.sheet_names().remove(at);
    let text = |cell: &Data| match cell {
        Data::DateTime(at) => {
            let (year, month, day, ..) = at.to_ymd_hms_milli();
            format!("{year}-{month:02}-{day:02}")
        }
        Data::String(text) => format!("'{text}"),
        other => other.to_string(),
    };
    let range = book.worksheet_range(&name).unwrap();
    let rows = range.rows().map(|row| row.iter().map(text).collect::<Vec<_>>().join("|") + "\n");
    (rows.collect(), book.worksheet_formula(&name).unwrap().used_cells().count())
}

#[track_caller]
pub fn holds(text: &str, parts: &[&str]) {
    for part in parts {
        assert!(text.contains(part), "{part} is not in\n{text}");
    }
}

/// The file of one table for this year.
pub fn file(who: &Visitor, cash: Cash, table: &str) -> Vec<u8> {
    let path = format!("{}/files", cash.path());
    who.get(&format!("{path}?table={table}")).ok().bytes.to_vec()
}

pub fn sent(who: &Visitor, path: &str, bytes: impl AsRef<[u8]>) -> Page {
    who.get(path).ok().form(path).upload("file", "table", "application/octet-stream", bytes.as_ref()).send()
}

/// Sends a table back in both languages, and finds no difference.
#[track_caller]
pub fn comes_back(town: &Town, cash: Cash, table: &str, rows: usize) {
    let [reader, english] = [(); 2].map(|()| town.staff(StaffRole::Committee, town.village));
    english.set_cookie("lang", "en");
    for who in [&reader, &english] {
        let path = format!("{}/compare/{table}", cash.path());
        sent(&reader, &path, file(who, cash, table)).ok().says(&format!("{rows}行都和账一样"));
    }
}

#[test]
fn a_journal_goes_into_a_book_once_and_a_changed_row_is_refused() {
    on_both(|town| {
        let (cash, who) = (cash::opened(town, "100"), town.staff(StaffRole::Committee, town.village));
        let (path, day) = (format!("{}/import", cash.path()), town.today());
        let table =
            |rows: &str| format!("日期,摘要,收支项目,收入,支出,凭据号\n{}", rows.replace('@', &day.to_string()));
        let list = table("@,=1+1,租金,4.4万,,0031\n@,,利息,0.1,,\n@,,利息,0.1,,\n合计,,,44000.2,,\n");
        let [first, second] = [(); 2].map(|()| sent(&who, &path, &list).ok().says("要新记3笔").form(&path));
        first.send().is(303);
        first.send().is(303);
        second.send().is(422).shows("ledger-import-changed");
        sent(&who, &path, &list).ok().shows("ledger-import-same");
        sent(&who, &path, table("@,,利息,0.1,,\n@,,利息,0.1,,\n@,,利息,0.1,,\n")).ok().says("要新记1笔");
        assert_eq!(cash.balances(town).total(), cash::yuan("44100.2"));

        let workbook = file(&who, cash, "journal");
        let (text, formulas) = sheet(&workbook, 0);
        holds(
            &text,
            &[
                &format!("2|{day}|'=1+1|'租金和承包款|44000|"),
                "|'0031|",
                "|44100.2\n'合计（不含期初余额）||||44000.2|0|0|",
            ],
        );
        assert_eq!(formulas, 4 + 3);
        let english = town.staff(StaffRole::Committee, town.village);
        english.set_cookie("lang", "en");
        let csv = String::from_utf8(file(&who, cash, "journal-csv")).unwrap();
        for bytes in [workbook, file(&english, cash, "journal"), csv.clone().into_bytes()] {
            sent(&who, &path, bytes).ok().shows("ledger-import-same");
        }
        for (wrong, says) in [
            (csv.replace(",44000,", ",4400,"), "第4行第5列：和账里的第2笔不一样"),
            (format!("{csv}{}\n", csv.lines().last().unwrap()), "和第6行重了"),
            (table("@,别的,租金,5,,0031\n"), "第2笔已经用过"),
            (table("@,买茶叶,接待,,50,\n"), "开支走报账单"),
            (table("@,捐款,gift,50,,\n"), "不能用表来记"),
            (table("@,,租金,5,5,\n"), "要正好填一个"),
            (table("@,,租金,很多,,\n"), "很多"),
            (table("2099-01-01,晒场,租金,5,,\n"), "第2行"),
            (table("@,,租金,5,,\n"), "第2行：摘要"),
            (table("2020-01-01,,期初余额,5,,\n"), "建账的那一天"),
            (table("@,,租金,5,,\n合计,,,6,,\n"), "第3行第4列"),
        ] {
            sent(&who, &path, wrong).is(422).says(says);
        }
        assert_eq!(cash.balances(town).total(), cash::yuan("44100.2"));

        for (table, rows) in [("balances", 1), ("journal", 4), ("months", 4)] {
            comes_back(town, cash, table, rows);
        }
        let theirs =
            format!("日期,存放处,专款,余额\n{day},农商银行（尾号6688）,村里平常用,4.41万\n{day},抽屉,村里平常用,5\n");
        let compared = sent(&who, &format!("{}/compare/balances", cash.path()), theirs).ok();
        compared.says("D2格：表里是“4.41万”，账里是“44100.20”").says("抽屉").says("有2处不一样");
        who.get(&format!("{}/files?table=journal&from=2026-03-01&until=2026-02-01", cash.path()))
            .is(422)
            .says("不能早于");
        who.get(&format!("{}/files?table=dues", cash.path())).is(404);
        assert!(town.verify().problems.is_empty());
    });
}

#[test]
fn the_agency_gets_drafts_and_bills_and_the_township_its_forms() {
    on_both(|town| {
        let cash = cash::opened(town, "0");
        let (who, _, project) = building(town);
        let (id, agency) = (cash::project_id(&project), town.staff(StaffRole::Township, town.township));
        let purse = cash.put_in(town, FundPurpose::Levy(id), "30000").to.unwrap().purse;
        let bill = crate::bill::paid(town, cash.id, &format!("project={id}"), purse, "800");
        for _ in 0..20 {
            cash.pay(town, FundPurpose::Levy(id), "1360");
        }
        crate::award::laid(town, &project);
        crate::account::laid(town, &project);
        town.deed(move |deed| {
            let accepted = Project { state: ProjectState::Accepted, ended_on: Some(deed.today), ..deed.get(id)? };
            deed.update(&accepted, AuditVerb::Change)?;
            deed.complete_stages_awaiting_condition(accepted.matter, civic::stage::StageCondition::Acceptance)?;
            deed.derive_stages()
        });

        let drafts = file(&agency, cash, "drafts");
        let (vouchers, ledger) = (sheet(&drafts, 0).0, sheet(&drafts, 1).0);
        holds(
            &vouchers,
            &["草稿，须经会计逐笔确认", "财会〔2023〕14号", "'514 公益支出|", "|28000|\n", "'231 一事一议资金"],
        );
        holds(&ledger, &["'过次页|30000|22560|'借|7440\n", "'承前页|30000|22560|'借|7440\n"]);
        holds(&ledger, &["'本年累计|30000|28000|'借|2000\n", "'本月合计|28000|28000|'平|0\n"]);
        let files = format!("{}/files?table=drafts", cash.path());
        agency.get(&format!("{files}&price=45")).is(422).shows("refusal-day-price-no-document");
        agency.get(&format!("{files}&from=2025-12-01")).is(422).shows("refusal-drafts-two-years");
        holds(&sheet(&file(&who, cash, "balances"), 0).0, &["'农商银行（尾号6688）|2000|2000\n'合计|2000|2000\n"]);

        comes_back(town, cash, "bills", 1);
        let (path, day) = (format!("{}/voucher-numbers", cash.path()), town.today());
        let list = |amount: &str, voucher: &str| {
            format!("报账单号,票据日期,报账金额,记账凭证号\n1,{day},{amount},{voucher}\n")
        };
        sent(&agency, &path, list("800", "记-17")).is(422).says("第2行");
        town.deed(move |deed| {
            let handed = deed.get(bill)?.submit_to_accounting_agency(1, deed.today).unwrap();
            deed.update(&handed, AuditVerb::Change).map(drop)
        });
        sent(&agency, &path, list("880", "记-17")).is(422).says("账里是“800”");
        sent(&agency, &path, list("800", "记-17")).ok().says("要收下1张").form(&path).send().is(303);
        assert_eq!(town.read(move |tx| tx.get(bill)).voucher.as_deref(), Some("记-17"));
        sent(&agency, &path, file(&agency, cash, "bills")).ok().shows("ledger-import-same");
        sent(&agency, &path, list("800", "记-18")).is(422).says("账里是“记-17”");

        let township = town.township;
        let reports = format!("/cash-reports?at={}", town.read(move |tx| tx.get(township)).code);
        agency.get(&reports).ok().says("奖补1项，共75,000元").says("工程1个。钱共150,000元");
        agency.get("/cash-reports").is(403);
        let form =
            |table: &str| sheet(&agency.get(&format!("{reports}&table={table}&price=45&document=X")).ok().bytes, 0).0;
        holds(
            &form("awards"),
            &[
                "'序号|'乡镇(街道)|'行政村|'湾组|'计划建设内容|'完成情况|'拟奖补资金(万元)",
                "1|'官桥镇|'竹溪村|",
                "'合计||||||7.5|",
            ],
        );
        holds(&form("sources"), &["'合计|||0|15|0|0|0|0|0|0|15|0|15|0\n"]);
    });
}
