//! A book whose bills are signed on paper copies the agency's list each month.

mod invented;
mod layout;
mod links;
mod quarters;
mod uploads;

use crate::cash::{self, Cash, yuan};
use crate::month_end::open_month;
use crate::page::{Form, Page, Visitor};
use crate::resolution::committee;
use crate::town::{Town, on_both};
use crate::wind_up::{list_tasks, take_task};
use civic::cash::purse::FundPurpose;
use civic::money::Fen;
use civic::people::standing::StaffRole;

const HEAD: &str = "日期,凭证号,摘要,收入,支出,余额\n";

fn township(town: &Town) -> Visitor {
    town.staff(StaffRole::Township, town.township)
}

fn sign_on_paper(town: &Town) {
    let form = town.staff(StaffRole::County, town.root).get("/bill-signing").ok().form("/bill-signing");
    form.set("way", "paper").send().is(303);
}

/// A book of 100,000 yuan from April, and the address of that month.
fn open_on_paper(town: &Town) -> (Cash, String) {
    sign_on_paper(town);
    let cash = cash::opened(town, "10万");
    (cash, open_month(town, cash))
}

fn upload(who: &Visitor, month: &str, rows: &str) -> Page {
    who.get(&format!("{month}/list")).ok().form_ending("/list").set("table", &format!("{HEAD}{rows}")).send()
}

/// Gives the same answer to each question of the grid.
fn answer_questions(asked: &Page, answer: &str) -> Page {
    let form = asked.form_ending("/list");
    let questions = form.picked().into_iter().filter(|name| form.values(name).contains(&answer));
    let questions: Vec<String> = questions.map(str::to_owned).collect();

    assert!(!questions.is_empty(), "{}", asked.text());
    questions.iter().fold(form, |form, name| form.set(name, answer)).send()
}

/// Chooses the answer for a line whose value begins like this.
fn link(form: Form, number: usize, kind: &str) -> Form {
    let field = format!("link-{number}");
    let answer = form.values(&field).into_iter().find(|value| value.starts_with(kind)).expect(kind).to_owned();

    form.set(&field, &answer)
}

/// A book of 100,000 yuan whose bills are signed here in April, and on paper from May.
fn open_before_switch(town: &Town) -> Cash {
    let cash = cash::opened(town, "10万");
    sign_on_paper(town);

    let form = town.staff(StaffRole::County, town.root).get(&cash.path()).form_ending("/signing");
    form.press("way", "paper").is(303);
    cash
}

fn sum_paid_for_job(town: &Town, job: &str) -> Fen {
    let id = uuid::Uuid::parse_str(job.trim_start_matches("/doorstep/")).unwrap();
    let bills = town.read(move |tx| store::cash::bill::list_by_job_or_work_order(tx, id));

    civic::build::job::sum_spent(&[], &[], &bills).unwrap_or_default()
}

fn fill_totals(town: &Town, went: &str, closing: &str) -> Form {
    take_task(&township(town), "month_list").form_ending("/totals").set("went", went).set("closing", closing)
}

fn tie(town: &Town) -> Form {
    take_task(&committee(town), "month_close").form_ending("/ties")
}

fn check(town: &Town) -> Page {
    let form = take_task(&town.staff(StaffRole::Supervision, town.village), "month_check").form_ending("/check");
    let form = if form.boxes().contains(&("compared", "1")) { form.tick("compared", "1") } else { form };

    town.visitor().get(form.set("verdict", "agreed").send().is(303).location()).ok()
}

#[test]
fn the_list_is_booked_only_with_the_townships_word_and_keeps_persons_private() {
    on_both(|town| {
        let (cash, month) = open_on_paper(town);
        let job = crate::doorstep::laid(town, &crate::doorstep::held(&committee(town)));
        assert!(list_tasks(&committee(town), "doorstep_bill").is_empty());
        committee(town)
            .get(&format!("{}/bills/new", cash.path()))
            .shows("refusal-cash-on-paper")
            .offers_no("/bills/new");

        town.at("2026-05-04 9:00");
        let rows = "4月20日,记1,鱼塘租金,600,,100600\n4月21日,记2,补台阶,,1100,99500\n\
                    4月22日,记3,慰问葛长山,,200,99300\n4月23日,记4,救助何小妹,,300,99000\n";
        upload(&committee(town), &month, &rows.replace("99300", "99400")).is(422).says("第4行").says("99,300");
        upload(&committee(town), &month, rows).is(303);
        tie(town).tick("copy-1", "鱼塘租金").send().is(303);
        committee(town).force(&format!("{month}/close"), &[]).is(422);
        assert_eq!(cash.free(town, FundPurpose::Own), yuan("10万"));

        fill_totals(town, "1500", "99000").send().is(422).shows("refusal-agency-went").hides("1,600");
        fill_totals(town, "1600", "99000").send().is(303);
        assert_eq!(cash.free(town, FundPurpose::Own), yuan("99000"));

        let sheet = check(town).shows("agency-copied-from-village").says("鱼塘租金").shows("drafts-month").says("500");
        let bill = town
            .visitor()
            .get(&job)
            .says("1,100元")
            .click("补台阶，1,100元")
            .shows("bill-way-agency")
            .omits("bill-not-yet");
        for page in
            [sheet, bill, town.visitor().get(&cash.path()), town.visitor().get(&format!("{}/bills", cash.path()))]
        {
            page.ok().hides("葛长山").hides("何小妹").omits("bill-role-handler");
        }
        assert!(list_tasks(&township(town), "bill_doubt").is_empty());
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_broken_limit_and_a_missing_gift_are_booked_and_go_to_the_township() {
    on_both(|town| {
        crate::procedure::adopt(town, &[("tender", "50000")]);
        sign_on_paper(town);
        let works = crate::wind_up::Works::plan(town);
        let month = open_month(town, works.cash);

        town.at("2026-05-04 9:00");
        let rows = "4月20日,记1,捐款,100,,200100\n4月21日,记2,村部围墙施工,,60000,140100\n";
        upload(&township(town), &month, rows).is(303).follow().says("少200元").offers_no("/totals");
        assert!(committee(town).get(&format!("{month}/list")).status.is_redirection());
        tie(town).tick("copy-2", "村部围墙施工").send().is(303);

        assert_eq!(works.cash.balances(town).total(), yuan("140100"));
        town.staff(StaffRole::Supervision, town.village).get(&month).shows("agency-doubt-over-limit");
        check(town).says("村部围墙施工（超限");
        take_task(&township(town), "month_gap").says("差了200元");

        let doubt = take_task(&township(town), "bill_doubt").form_ending("/settle");
        doubt.set("reason", "已责令补办手续").send().is(303);
        assert!(list_tasks(&township(town), "bill_doubt").is_empty());
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn the_checkers_are_warned_of_what_the_clerk_has_refiled_or_reworded() {
    on_both(|town| {
        let (_, month) = open_on_paper(town);
        town.at("2026-05-04 9:00");
        let rows = "4月20日,记1,招待餐费,,800,99200\n4月21日,记2,付柳村官借款,,500,98700\n\
                    4月22日,记3,电费,,860,97840\n4月23日,记4,冲销电费,,-860,98700\n4月24日,记5,付劳务费,,45000,53700\n";
        upload(&committee(town), &month, rows).is(303);
        tie(town).set("item-1", "welfare").set("item-2", "other_spending").set("words-2", "抗旱抽水").send().is(303);

        township(town).get(&month).says("记成了“公益和福利”").says("涉及村委会成员柳村官").says("改写为“抗旱抽水”");
        township(town).get(&month).shows("agency-doubt-hidden").says("本月共45,000元");
        fill_totals(town, "46300", "53700").send().is(303);
        check(town).says("抗旱抽水（摘要由村里另写）").says("46,300元").hides("47,160");
    });
}

#[test]
fn another_books_list_is_not_confirmed_by_its_upload_and_an_idle_month_needs_none() {
    on_both(|town| {
        let (cash, month) = open_on_paper(town);
        town.at("2026-05-04 9:00");
        upload(&township(town), &month, "3月2日,记1,电费,,50,950\n").is(422).says("表里没有2026-04");
        upload(&township(town), &month, "4月20日,记1,电费,,50,950\n").is(303).follow().shows("agency-opening-differs");

        let stale = tie(town);
        upload(&township(town), &month, "4月20日,记1,电费,,50,99950\n").is(303);
        stale.send().is(422).shows("refusal-agency-changed");
        tie(town).send().is(303);

        town.at("2026-06-04 9:00");
        fill_totals(town, "0", "99950").send().is(303);
        assert_eq!(town.read(move |tx| tx.get(cash.id)).closed.unwrap().to_string(), "2026-05");
    });
}

#[test]
fn only_the_county_changes_a_books_way_and_only_from_the_next_month() {
    on_both(|town| {
        let cash = cash::opened(town, "1000");
        sign_on_paper(town);
        let takes_bills = || committee(town).get(&format!("{}/bills", cash.path())).ok().html().contains("/bills/new");

        township(town).get(&cash.path()).offers_no("/signing");
        let form = town.staff(StaffRole::County, town.root).get(&cash.path()).form_ending("/signing");
        form.press("way", "paper").is(303).follow().says("从2026年5月起");

        town.at("2026-05-04 9:00");
        assert!(takes_bills());
        crate::bill::form(town, &committee(town), cash.id, "", "10").send().is(422).shows("refusal-cash-day-on-paper");
        crate::month_end::closed(town, cash, true);
        assert!(!takes_bills());
    });
}

#[test]
fn the_township_ends_an_empty_book_and_its_duties_stop() {
    on_both(|town| {
        let cash = cash::opened(town, "0");
        let end = |step| township(town).get(&cash.path()).form_ending("/end").press("step", step).is(303);
        committee(town).get(&cash.path()).offers_no("/end");
        end("end");

        town.at("2026-07-04 9:00");
        town.visitor().get(&cash.path()).shows("services-remove").omits("cash-month-open");
        assert!(list_tasks(&committee(town), "month_close").is_empty());
        assert!(list_tasks(&township(town), "cash_late").is_empty());

        end("resume");
        assert_eq!(list_tasks(&committee(town), "month_close").len(), 1);
        cash.put_in(town, FundPurpose::Own, "1");
        township(town).get(&cash.path()).offers_no("/end");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn the_agencys_words_become_public_only_with_a_tick_and_pass_the_check_for_names() {
    on_both(|town| {
        let (cash, month) = open_on_paper(town);
        town.at("2026-05-04 9:00");
        let rows = "4月20日,记1,垫付周德发打印费,,80,99920\n4月21日,记2,抽水机电费,,20,99900\n\
                    4月22日,记3,买扫帚,,10,99890\n4月23日,记4,维修费找13812345678,,90,99800\n";
        upload(&township(town), &month, rows).is(303);

        tie(town).send().is(422).shows("agency-fault-no-category");
        let form = || tie(town).set("item-3", "office").tick("copy-2", "抽水机电费");
        form().set("words-2", "电费").send().is(422).shows("agency-words-twice");
        assert_ne!(form().tick("copy-4", "维修费找13812345678").send().status, 303);
        form().send().is(303);

        let sheet = check(town).shows("agency-copied-from-township").says("抽水机电费");
        for page in [sheet, town.visitor().get(&format!("{}/bills", cash.path()))] {
            page.ok().hides("周德发").hides("扫帚");
        }
    });
}

#[test]
fn a_month_of_three_hundred_lines_takes_one_form_on_sqlite() {
    let town = &Town::on_sqlite();
    let (cash, month) = open_on_paper(town);
    crate::doorstep::laid(town, &crate::doorstep::held(&committee(town)));
    town.at("2026-05-04 9:00");

    let list_rows = |count: u32| -> String {
        (1..=count).map(|number| format!("4月20日,记{number},慰问{number}号,,1,{}\n", 100_000 - number)).collect()
    };
    upload(&township(town), &month, &list_rows(301)).is(422).shows("agency-row-too-many");
    upload(&township(town), &month, &list_rows(300)).is(303);

    tie(town).send().is(303);
    assert_eq!(cash.balances(town).total(), yuan("99700"));
}
