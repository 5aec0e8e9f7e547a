//! A project's tables leave as files that reckon, and come in as offices and banks save them.

use crate::contribution::{confirm, entered, paper, receipted};
use crate::page::{Form, Page, Visitor};
use crate::project::{building, draft, resolved, said};
use crate::town::{Town, on_both};
use crate::workbook;
use civic::people::standing::StaffRole;

const CASH: &str = "修路捐款名单\n\n序号;捐款人;金额（元）;收据号;日期;同意公开名字\n1;陈 秀英;12,500;0031;2026/5/4;\n\
    2;葛长山;4.4万元;0032;2026年5月4日;是\n3;匿名;0.5;0033;20260505;\n合计;;56500.5\n制表人：会计\n";
const WORK: &str =
    "日期,姓名,做什么,工日,人数\n2026-05-04,东巷3号,=1+1,两天,2\n2026-05-05,陈秀英,清淤,半天,\n合计,,,2.5,\n";
const THINGS: &str = "日期,姓名,东西,数量,单位,个人还是组织\n2026-05-04,青山石料厂,石料,22,方,组织\n";

fn village(town: &Town) -> (Visitor, String) {
    let (who, _, project) = building(town);
    let household = town.household(town.hamlet, "东巷3号");
    for name in ["陈秀英", "葛长山"] {
        town.villager(town.hamlet, household, name);
    }
    (who, project)
}

fn upload(who: &Visitor, path: &str, bytes: impl AsRef<[u8]>) -> Form {
    who.get(path).ok().form(path).upload("file", "table", "application/octet-stream", bytes.as_ref())
}

fn gifts(who: &Visitor, project: &str, bytes: impl AsRef<[u8]>) -> Page {
    upload(who, &format!("{project}/gifts/import"), bytes).set("account_name", "竹溪村经济合作社").send()
}

fn take(preview: Page) {
    preview.ok().form_ending("/import").send().is(303);
}

/// A table in both formats and both languages. `path` ends with `?` or `&`.
fn exports(town: &Town, path: &str) -> Vec<Vec<u8>> {
    let readers = [town.staff(StaffRole::Committee, town.village), town.staff(StaffRole::Committee, town.village)];
    readers[1].set_cookie("lang", "en");
    let all: Vec<Vec<u8>> = readers
        .iter()
        .flat_map(|who| ["csv", "xlsx"].map(|kind| who.get(&format!("{path}as={kind}")).ok().bytes.to_vec()))
        .collect();
    assert_ne!(all[0], all[2]);
    all
}

#[test]
fn an_exported_ledger_sums_and_only_keepers_get_its_receipts() {
    on_both(|town| {
        let (who, project) = village(town);
        take(
            gifts(&who, &project, encoding_rs::GB18030.encode(CASH).0).says("户册上写的是“陈秀英”").says("56,500.50元"),
        );
        take(gifts(&who, &project, WORK));
        confirm(&town.staff(StaffRole::Supervision, town.village), &entered(&who, &project, "五百"));
        let file = |who: &Visitor, ledger: &str| who.get(&format!("{project}/book?ledger={ledger}&as=xlsx")).ok().bytes;
        let (cash, work) = (file(&who, "cash"), file(&who, "labour"));
        assert_eq!(
            [workbook::sum(&cash, "元"), workbook::sum(&cash, "核对过、算进账的"), workbook::sum(&work, "工日")],
            ["57000.5", "500", "2.5"]
        );
        let rows = workbook::rows(&cash);
        assert_eq!(rows[0][..5], ["日子", "谁", "元", "备注", "谁核对"]);
        assert_eq!(rows[1][0], "2026-05-04");
        let has = |rows: &[Vec<String>]| ["0031", "葛长山", "陈秀英"].map(|text| rows.concat().concat().contains(text));
        assert_eq!(has(&rows), [true, true, false]);
        assert_eq!(has(&workbook::rows(&file(&town.visitor(), "cash"))), [false, true, false]);
        assert!(who.get(&format!("{project}/book?ledger=labour&as=csv")).html().contains(",'=1+1,2,"));
        assert!(town.verify().problems.is_empty());
    });
}

#[test]
fn no_table_of_gifts_doubles_an_entry() {
    on_both(|town| {
        let (who, project) = village(town);
        for table in [CASH, WORK, THINGS] {
            let [first, second] = [(); 2].map(|()| gifts(&who, &project, table).ok().form_ending("/import"));
            first.send().is(303);
            first.send().is(303);
            second.send().is(422).shows("ledger-import-changed");
            gifts(&who, &project, table).ok().shows("ledger-import-same");
        }
        paper(&who, &project, "cash").set("stage", "pledged").set("amount", "70").send().is(303);
        for page in ["book?ledger=cash&", "book?ledger=labour&", "book?ledger=thing&", "gifts?"] {
            for file in exports(town, &format!("{project}/{page}")) {
                gifts(&who, &project, file).ok().shows("ledger-import-same");
            }
        }
        let public = town.visitor().get(&format!("{project}/book?ledger=cash&as=csv")).html();
        gifts(&who, &project, &public).ok().shows("ledger-import-same").hides("陈秀英");
        gifts(&who, &project, public.replace("12500", "1250")).is(422).shows("ledger-row-no-name");
        let longer = CASH.replace(";003", ";3").replace("合计;;56500.5", "4;匿名;9;34;2026-05-05");
        gifts(&who, &project, longer).ok().says("要记1笔：钱9元");
        gifts(&who, &project, CASH.replace("2026/5/4", "2026/5/3")).is(422).says("收据0031已经记过");
    });
}

#[test]
fn a_wrong_list_of_gifts_is_refused_with_its_row() {
    on_both(|town| {
        let (who, project) = village(town);
        for (right, wrong, sentence) in [
            ("12,500", "12,50", "第4行第3列：“12,50”看不准"),
            ("12,500", "1250", "照各行算出来是45,250.50"),
            ("合计;;56500.5", "合计：5万元", "照各行算出来是56,500.50"),
            ("0032", "31", "在第4行已经用过了"),
            ("葛长山", "葛长水", "户册上找不到"),
            ("2026/5/4", "04/05/2026", "看不准是哪一天"),
            ("2026/5/4", "2027/5/4", "这个日期还没有到"),
        ] {
            gifts(&who, &project, CASH.replace(right, wrong)).is(422).says(sentence);
        }
        gifts(&who, &project, WORK.repeat(2)).is(422).says("和第2行重复了");
        let priced = "日期,姓名,做什么,工日,金额\n2026-05-04,陈秀英,清淤,1,120\n";
        let asked = gifts(&who, &project, priced).is(422).shows("ledger-row-mixed");
        asked.form_ending("/import").set("kind", "labour").send().ok().says("钱0元，工1个工日");
        receipted(paper(&who, &project, "cash")).set("amount", "12,50").send().is(422);
        who.get(&format!("{project}/gifts")).says("现在没有");
    });
}

#[test]
fn a_row_fulfils_a_pledge_and_does_not_revive_a_struck_entry() {
    on_both(|town| {
        let (who, project) = village(town);
        let form =
            paper(&who, &project, "cash").set("stage", "pledged").set("amount", "4.4万").set("day", "2026-05-03");
        let pledge = form.set("giver_kind", "resident").set("giver", "葛长山").send().is(303).location().to_owned();
        take(gifts(&who, &project, CASH).shows("ledger-import-fulfilled"));
        who.get(&pledge)
            .says("0032")
            .shows("gift-not-named")
            .form_ending("/strike")
            .set("reason", "记错了")
            .send()
            .is(303);
        gifts(&who, &project, CASH).ok().shows("ledger-row-struck").shows("ledger-import-same");
        assert!(town.verify().problems.is_empty());
    });
}

#[test]
fn a_total_says_when_only_some_rows_are_listed() {
    on_both(|town| {
        let (who, project) = village(town);
        let rows: String = (1..=21).map(|n| format!("\n2026-05-04,陈秀英,清第{n}段沟,1")).collect();
        take(gifts(&who, &project, format!("日期,姓名,做什么,工日{rows}")));

        let book = town.visitor().get(&format!("{project}/book")).shows("book-sum-with-unlisted");
        book.open("/projects/{id}/book").says("清第21段沟").omits("book-sum-with-unlisted");
    });
}

#[test]
fn imported_texts_pass_the_check_of_public_texts() {
    on_both(|town| {
        let (who, project) = village(town);
        let table = WORK.replace("清淤", "清淤找13912345678");
        let stopped = gifts(&who, &project, &table).ok().form_ending("/import").send().is(422);
        upload(&who, &format!("{project}/gifts/import"), &table).forge("take", "2+0").send().is(422);
        stopped.form_ending("/import").send().is(303);
        town.visitor().get(&format!("{project}/book")).says("清淤").hides("13912345678");
    });
}

#[test]
fn an_exported_budget_comes_back_unchanged() {
    on_both(|town| {
        let (who, _, project) = building(town);
        let (files, path) = (exports(town, &format!("{project}?")), format!("{project}/budget/import"));
        assert_eq!(workbook::sum(&files[1], "多少"), "300028");
        for file in files {
            upload(&who, &path, file).send().ok().shows("ledger-import-same");
        }
        let preview = upload(&who, &path, "名称,金额\n混凝土,11万\n").send().ok().says("存了就去掉了：边沟");
        preview.form_ending("/change").set("reason", "改短了").set("approved_by", "村民代表会议").send().is(303);
        town.visitor().get(&project).says("要110,000元");
    });
}

#[test]
fn the_budget_of_an_office_fills_a_new_project_or_a_draft() {
    on_both(|town| {
        let (who, passed) = resolved(town);
        let table = "预算表\n单位：万元\n项目名称,单位,数量,金额,工日\n水泥,吨,20,1.25,\n清沟,米,300,0.2,两天\n合计,,,1.45,2\n村集体,,,1.45,\n";
        let path = format!("/m/{}/project/import", passed.number);
        upload(&who, &path, table.replace("1.25", "1.2")).send().is(422).shows("ledger-row-sum");
        let form = upload(&who, &path, table).send().ok().form_ending("/project");
        let values =
            ["line-1-amount", "line-1-quantity", "line-3-cover", "source-1-kind"].map(|name| form.value(name).unwrap());
        assert_eq!(values, ["12,500", "20吨", "labour", "collective"]);
        said(form).send().is(303).follow().says("需要14,500元，来源已落实");
        let path = draft(&who, &passed.number, "").replace("/edit", "/budget/import");
        upload(&who, &path, table).send().ok().form_ending("/edit").send().is(303).follow().says("要14,500元");
    });
}

#[test]
fn a_final_account_comes_from_a_table_and_from_its_own_export() {
    on_both(|town| {
        let (who, supervision, _, project) = crate::acceptance::finished(town);
        crate::award::accepted(&who, &supervision, &project, "150000");
        let path = format!("{project}/account/import");
        let table = "项目\t决算金额\t凭证号\n边 沟\t29,999.5\t007\n混凝土\t120000.5\t记2\n清淤搬料\t14\n石料\t20方\n合计\t15万\n";
        upload(&who, &path, table.replace("15万", "16万")).send().is(422).shows("ledger-row-sum");
        upload(&who, &path, table.replace("混凝土", "钢筋")).send().is(422).says("预算里没有“钢筋”");
        upload(&who, &path, table).send().ok().form_ending("/account/new").send().is(303);
        let files = exports(town, &format!("{project}/account?"));
        assert_eq!(workbook::sum(&files[1], "实际"), "300014");
        for file in files {
            let form = upload(&who, &path, file).send().ok().omits("ledger-row-books").form_ending("/account/new");
            assert_eq!(
                ["amount-2", "voucher-2", "amount-3", "quantity-4"].map(|name| form.value(name).unwrap()),
                ["29,999.50", "007", "14", "20方"]
            );
            form.send().is(422).shows("refusal-final-account-waiting");
        }
    });
}

#[test]
fn a_bank_statement_is_checked_against_itself_and_compared_with_the_book() {
    on_both(|town| {
        let (who, project) = village(town);
        take(gifts(&who, &project, CASH));
        let compare = |table: &str| {
            let page = upload(&who, &format!("{project}/statement"), encoding_rs::GB18030.encode(table).0).send();
            page.hides("04000123").hides("王某")
        };
        let with_footer = "账户明细\n账号:17-5101 04000123 4,币种:人民币\n交易日期,交易时间戳,收入金额,支出金额,本次余额,对方账号,对方户名\n\
            20260505,1,\"56,500.00\",,\"57,500.00\",6228480400012345,王某\n20260506,2,,200.00,57300.00,,\n20260506,3,,200.00,57100.00,,\n\
            总收入笔数,总收入金额,总支出笔数,总支出金额\n1,56500.00,2,400.00\n";
        let newest_first = "[HISTORYDETAIL]\n本方账号,交易时间,借/贷,借方发生额,贷方发生额,余额\n1804000123456,2026-05-06 10:00:00,借,200,,57100\n\
            1804000123456,2026-05-06 09:00:00,借,200,,57300\n1804000123456,2026-05-05 09:00:00,贷,,56500,57500\n";
        let signed = "日期,摘要,借贷标志,交易金额,余额\n2026-05-01,期初余额,,,1000\n2026-05-05,王某,贷,56500,57500\n2026-05-06,,借,-200,57300\n2026-05-06,,借,-200,57100\n";
        for table in [with_footer, newest_first, signed] {
            let page =
                compare(table).ok().says("余额从1,000元到57,100元").says("对上的：2笔").says("流水里没有的：1笔");
            page.says("照票据看：2笔").hides("陈秀英");
            compare(&table.replace("57100", "56900")).is(422).says("应该是57,100");
        }
        compare(&with_footer.replace("1,56500.00", "1,56600.00")).is(422).says("照各行算出来是56,500");
        compare(&with_footer.replace("20260506,3,,200.00,57100.00,,\n", "")).is(422).says("照各行算出来是200");
        compare(&signed.replace(",1000", ",900")).is(422).says("照各行算出来是1,000");
    });
}
