//! Whose file a month copies, what an upload leaves out, and what a second one keeps.

use super::*;

const ROWS: &str = "4月20日,记1,买扫帚,,100,99900\n4月21日,记2,电费,,50,99850\n";

#[test]
fn the_townships_upload_of_the_same_file_keeps_the_ties_and_closes_the_month() {
    on_both(|town| {
        let (cash, month) = open_on_paper(town);
        town.at("2026-05-04 9:00");
        upload(&committee(town), &month, ROWS).is(303).follow().shows("agency-source-village");
        tie(town).set("item-1", "upkeep").set("words-1", "扫帚").send().is(303);

        township(town).get(&format!("{month}/list")).shows("agency-upload-go-township");
        upload(&township(town), &month, ROWS).is(303);

        assert_eq!(cash.balances(town).total(), yuan("99850"));
        let sheet = check(town).shows("agency-copied-from-township").says("扫帚");
        town.visitor().get(&format!("/api/v1{}", sheet.path)).says(r#""uploaded_by":"township""#);
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_changed_file_keeps_the_ties_of_its_unchanged_lines_and_the_townships_wins() {
    on_both(|town| {
        let (_, month) = open_on_paper(town);
        town.at("2026-05-04 9:00");
        upload(&committee(town), &month, ROWS).is(303);
        tie(town).set("item-1", "upkeep").set("words-1", "扫帚").send().is(303);

        // It begins with another balance, so it is not confirmed.
        let stale = committee(town).get(&format!("{month}/list")).form_ending("/list");
        let longer = "4月19日,记0,招待费,,500,99400\n4月20日,记1,买扫帚,,100,99300\n4月21日,记2,电费,,50,99250\n";
        upload(&township(town), &month, longer).is(303).follow().shows("agency-partly-tied");
        stale.set("table", &format!("{HEAD}{ROWS}")).send().shows("refusal-agency-confirmed");

        let form = tie(town);
        let kept = ["item-1", "item-2", "words-2"].map(|name| form.value(name).unwrap());
        assert_eq!(kept, ["receptions", "upkeep", "扫帚"]);
    });
}

#[test]
fn supervision_agrees_to_a_villages_file_only_after_comparing_it_with_the_agencys_paper() {
    on_both(|town| {
        let (_, month) = open_on_paper(town);
        town.at("2026-05-04 9:00");
        upload(&committee(town), &month, ROWS).is(303);
        tie(town).set("item-1", "office").send().is(303);
        fill_totals(town, "150", "1").send().is(422).shows("refusal-agency-closing").hides("99,850");
        fill_totals(town, "150", "99850").send().is(303);

        let page = town.staff(StaffRole::Supervision, town.village).get(&month).shows("agency-check-says-village");
        let form = || page.form_ending("/check");
        form().set("verdict", "agreed").send().is(422).shows("refusal-agency-not-compared");

        let doubted = form().set("verdict", "doubted").set("remark", "没有拿到纸质账").send().is(303);
        town.visitor().get(doubted.location()).shows("agency-copied-from-village");
    });
}

#[test]
fn a_stray_date_stops_the_upload_and_the_page_names_what_was_left_out() {
    on_both(|town| {
        let (_, month) = open_on_paper(town);
        town.at("2026-05-04 9:00");
        let rows = "4月20日,记1,电费,,50,99950\n2025-04-21,记2,水渠维修,,7000,92950\n4月22日,记3,水费,,50,92900\n\
                    ,,本月合计,,7100,92900\n5月2日,记4,电费,,60,92840\n";

        let asked = upload(&committee(town), &month, rows).is(422).shows("agency-ask-enclosed").says("第3行");
        let page = answer_questions(&asked, "move").is(303).follow().says("支出 7,100元");
        page.shows("agency-left-out-total").shows("agency-left-out-later").says("第6行").says("支出60元");
    });
}

#[test]
fn small_private_payments_warn_the_checkers_together() {
    on_both(|town| {
        let (_, month) = open_on_paper(town);
        town.at("2026-05-04 9:00");
        let rows = "4月20日,记1,大病救助,,2400,97600\n4月21日,记2,助学,,2400,95200\n";
        upload(&committee(town), &month, rows).is(303);
        township(town).get(&month).hides("4,800");

        upload(&committee(town), &month, &format!("{rows}4月22日,记3,慰问,,2400,92800\n")).is(303);
        township(town).get(&month).shows("agency-doubt-hidden").says("7,200元");
    });
}

#[test]
fn a_notice_with_income_and_spending_side_by_side_is_read_as_two_lists() {
    on_both(|town| {
        let (_, month) = open_on_paper(town);
        town.at("2026-05-04 9:00");
        let table = "日期,摘要,收入,日期,摘要,支出\n,上月结余,100000,4月21日,电费,50\n4月20日,鱼塘租金,600,4月22日,打印费,30\n\
                     ,本月结余,100520,,,\n";

        let form = committee(town).get(&format!("{month}/list")).form_ending("/list");
        let asked = form.set("table", table).send().is(422).shows("table-doubt-blocks");
        asked.form_ending("/list").send().is(303).follow().says("收入 600元").says("支出 80元").says("100,520元");
    });
}

#[test]
fn a_book_on_paper_claims_neither_an_account_nor_a_check_that_it_does_not_know() {
    on_both(|town| {
        let (cash, month) = open_on_paper(town);
        town.at("2026-05-04 9:00");
        upload(&township(town), &month, "4月20日,记1,收捐款,300,,100300\n4月21日,记2,电费,,50,100250\n").is(303);
        tie(town).send().is(303);

        let book = town.visitor().get(&format!("{}?month=2026-04", cash.path())).ok();
        let book = book.shows("agency-all-accounts").shows("agency-with-difference").omits("cash-gifts-n");
        book.click("水电").omits("demo-text-bank");
    });
}
