//! The controls of a cash book: limits of spending, cash, pairs and payees.

use crate::bill;
use crate::cash::{self, Cash};
use crate::month_end::{booked, open_month};
use crate::page::{Form, Page, Visitor};
use crate::resolution::committee;
use crate::town::{Town, on_both};
use civic::cash::movement::CashCategory;
use civic::cash::purse::FundPurpose;
use civic::id::Entropy;
use civic::people::standing::StaffRole;
use civic::record::AuditVerb;

pub fn enter(who: &Visitor, cash: Cash, kind: &str) -> Form {
    who.get(&format!("{}/enter?kind={kind}", cash.path())).ok().form_ending("/enter")
}

pub fn send_statement(town: &Town, cash: Cash, digits: &str, rows: &str) -> Page {
    let form =
        committee(town).get(&format!("{}/tills/{}", open_month(town, cash), cash.bank)).ok().form_ending("/export");
    form.set("table", &format!("账号：8201000000001{digits}\n交易日期,收入,支出,余额,流水号\n{rows}")).send()
}

fn bill_form(town: &Town, cash: Cash, amount: &str) -> Form {
    bill::form(town, &committee(town), cash.id, "", amount)
        .set("purse", &bill::own(town, cash).to_string())
        .set("witness", "任师傅")
}

#[test]
fn a_guessed_pair_needs_a_person_and_another_accounts_statement_is_refused() {
    on_both(|town| {
        let cash = cash::opened(town, "10000");
        booked(town, cash, town.today(), CashCategory::Office, "900", "桌椅");
        town.at("2026-05-02 9:00");
        let rows = "2026-04-20,,600,9400,A1\n2026-04-21,,300,9100,A2";
        send_statement(town, cash, "7001", rows).is(422).says("尾号7001");
        send_statement(town, cash, "6688", rows).is(303);
        let (who, month) = (committee(town), open_month(town, cash));
        who.get(&month).shows("refusal-month-guessed");
        let apart = who
            .get(&format!("{month}/tills/{}", cash.bank))
            .shows("month-pair-sum")
            .form_ending("/pair")
            .press("step", "undo")
            .is(303);
        let join = apart.follow().omits("month-guess").form_ending("/pair");
        let tick =
            |n| join.values("lines").into_iter().take(n).fold(join.clone(), |form, key| form.tick("lines", key)).send();
        tick(2).is(422);
        tick(3).is(303).follow().says("手工匹配");
        who.get(&month).form_ending("/close").send().is(303);
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn cash_has_a_limit_and_a_second_person() {
    on_both(|town| {
        let ((cash, _), who) = (cash::scene(town), committee(town));
        let draw = |amount| enter(&who, cash, "tills").set("amount", amount).send();
        draw("3000").is(303);
        draw("3000").is(422).says("现金限额");
        let supervisor = town.staff(StaffRole::Supervision, town.village);
        supervisor.get("/work?tab=all").shows("work-kind-cash_confirm");
        supervisor.get(&cash.path()).form_ending("/cash-seen").send().is(303).follow().omits("cash-drawn");
        town.staff(StaffRole::Township, town.township)
            .get(&cash.path())
            .form_ending("/cash-limit")
            .set("amount", "6000")
            .send()
            .is(303);
        draw("3000").is(303);
    });
}

#[test]
fn the_payee_rule_holds_on_each_line_of_a_list() {
    on_both(|town| {
        let cash = cash::opened(town, "1000");
        let form = bill_form(town, cash, "500").set("payee", "");
        form.clone().set("person", "村干部").send().is(422).shows("refusal-bill-unlisted");
        let form = form.set("payees", "序号\t姓名\t金额\n1\t江远城\t200\n2、柳村官 300\n合计 500");
        form.clone().set("witness", "网格员柳村官").send().is(422);
        form.clone().set("witness", "无").send().is(422).shows("refusal-bill-no-witness");
        form.clone().set("amount", "501").send().is(422).shows("refusal-bill-payee-sum");
        let path = bill::sent(&form);
        let signer = civic::cash::bill::Signer { account: town.id(), name: "柳村官".into(), household: Vec::new() };
        let one = town.read(move |tx| tx.get(bill::id_of(&path)));
        assert_eq!(
            one.check_signer_may_sign(one.next_signer_role().unwrap(), &signer),
            Err(civic::cash::bill::BillRefusal::Own)
        );
    });
}

#[test]
fn no_random_route_of_spending_passes_its_resolution_threshold_or_signers() {
    on_both(|town| {
        let (who, supervisor, _, project) = crate::acceptance::finished(town);
        let (cash, township, deputy) =
            (cash::opened(town, "90000000"), town.staff(StaffRole::Township, town.township), committee(town));
        cash.take_in(town, &project);
        let job = crate::doorstep::laid(town, &crate::doorstep::held(&who));
        let order = crate::upkeep::ordered(town, &who, &format!("{}/work-order", crate::manage::old(town).1), "换盖板");
        who.get(&order).form_ending("/done").set("result", "换好了").set("cost", "900000").send().is(303);
        crate::procedure::adopt(town, &[("doorstep", "3000"), ("township", "20万")]);
        let resolution = crate::survey::ids(town, "SELECT id FROM resolution WHERE county_id = $1")[0].into();
        // Each route with its category, the largest bill that is drawn, and the most that it may spend, in yuan.
        let routes = [
            (String::new(), "office", 900_000, 2_000_000 - 150_000),
            (String::new(), "works", 120_000, 199_999),
            (project.replace("/projects/", "project="), "", 900_000, 2_000_000),
            (job.replace("/doorstep/", "job="), "", 2000, 3000),
            (order.replace("/work-orders/", "work_order="), "", 120_000, 199_999),
        ];
        let draw = |below: usize| usize::try_from(town.chance().below(below as u64)).unwrap();
        let (mut spent, mut refused) = ([0; 5], 0);
        for n in 0..60 {
            // Each route begins with a bill that must pass.
            let (at, by) = if n < 5 { (n, 1) } else { (draw(5), draw(5)) };
            let ((about, item, largest, most), approver) = (&routes[at], [&who, &deputy, &township][by.min(2)]);
            let amount = if n < 5 { 100 } else { 1 + draw(*largest) };
            if n >= 5 && who.get(&format!("{}/bills/new?{about}", cash.path())).text().contains("现在不能报账") {
                continue;
            }

            let form = bill::form(town, &who, cash.id, about, &amount.to_string())
                .set("purse", &bill::own(town, cash).to_string())
                .set("witness", "任师傅")
                .set("payee", &format!("第{at}商店"))
                .set("purpose", &format!("第{n}批"));
            let written = if item.is_empty() { form } else { form.set("item", item) }.send();
            if written.status.as_u16() == 422 && n >= 5 {
                refused += 1;
                continue;
            }
            let path = written.is(303).location().split('?').next().unwrap().to_owned();
            let id = bill::id_of(&path);
            if at == 0 {
                town.deed(move |uow| {
                    let linked = uow.get(id)?.link_resolution(resolution).unwrap();
                    uow.update(&linked, AuditVerb::Change)
                });
            }
            let sign = |by: &Visitor, step| by.insist(&path, &format!("{path}/{step}"), &[]).status.is_redirection();
            let is_checked = (n < 5 || draw(6) > 0) && sign(&supervisor, "check");
            let is_approved = sign(approver, "approve");
            // Supervision signs a doorstep job's bill last.
            let is_checked = is_checked || (at == 3 && is_approved && sign(&supervisor, "check"));
            assert!(is_approved || n >= 5, "route {at}");
            if is_approved {
                spent[at] += amount;
                assert!(by > 0 && is_checked, "bill {n} of route {at} lacks a signer");
                assert!(spent[at] <= *most && spent[0] + spent[2] <= 2_000_000, "{spent:?}");
                assert!(spent[at] < 200_000 || by > 1, "{spent:?} without the township");
            }
            if !is_approved || draw(5) == 0 {
                bill::step(&who, &path, "withdraw").set("reason", "不买了").send().is(303);
                spent[at] -= amount * usize::from(is_approved);
            }
        }
        assert!(refused > 0);
        assert_eq!(
            cash.free(town, FundPurpose::Own),
            cash::yuan(&(90_000_000 - spent.iter().sum::<usize>()).to_string())
        );
    });
}

#[test]
fn a_lifted_earmark_stands_on_the_first_screen_until_a_second_person_confirms_it() {
    on_both(|town| {
        let (cash, who, supervisor) =
            (cash::opened(town, "100"), committee(town), town.staff(StaffRole::Supervision, town.village));
        let grant = || {
            bill::sent(
                &enter(&who, cash, "in")
                    .set("item", "subsidy")
                    .set("purse", "public")
                    .set("amount", "880000")
                    .set("words", "衔接资金"),
            )
        };
        let [_, second] = [grant(), grant()];
        town.visitor().get(&cash.path()).omits("cash-unchecked");
        enter(&who, cash, "purses")
            .set("purse", "public")
            .set("to", "own")
            .set("corrects", "2")
            .set("amount", "880000")
            .set("words", "记错了")
            .send()
            .is(303);
        let seen = supervisor.get(&cash.path()).form_ending("/cash-seen");
        who.get(&second).form_ending("/reverse").set("words", "记重了").send().is(303);
        seen.send().is(303);
        town.visitor().get(&cash.path()).shows("cash-unchecked");
        supervisor.get("/work?tab=all").shows("work-kind-transfer_confirm");
        supervisor.get(&cash.path()).form_ending("/cash-seen").send().is(303).follow().omits("cash-unchecked");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn one_invoice_draws_on_two_purses_and_no_further() {
    on_both(|town| {
        let cash = cash::opened(town, "1000");
        let public = cash.put_in(town, FundPurpose::Public(None), "1000").to.unwrap().purse.to_string();
        let part = |amount| bill_form(town, cash, amount).set("receipt", "0012345").set("whole", "900");
        bill::sign(town, &bill::sent(&part("600")));
        part("301").set("purse", &public).send().is(422);
        bill::sign(town, &bill::sent(&part("300").set("purse", &public)));
        assert_eq!(
            [FundPurpose::Own, FundPurpose::Public(None)].map(|purse| cash.free(town, purse)),
            ["400", "700"].map(cash::yuan)
        );
    });
}

#[test]
fn an_equal_reference_with_another_amount_is_an_alarm_that_no_typed_balance_erases() {
    on_both(|town| {
        let cash = cash::opened(town, "10000");
        bill::paid(town, cash.id, "", bill::own(town, cash), "8400");
        town.at("2026-05-02 9:00");
        let till =
            send_statement(town, cash, "6688", "2026-04-12,,5000,5000,ZZ1\n2026-04-13,,3400,1600,X2").is(303).follow();
        till.form_ending("/export")
            .set("table", "交易日期,支出\n2026-04-12,8400")
            .tick("anew", "1")
            .send()
            .is(422)
            .shows("month-alarm-missing");
        till.omits("month-all-matched").form_ending("/balance").set("balance", "1600").send().is(422);
    });
}

#[test]
fn works_past_a_threshold_need_a_project_under_any_vague_category() {
    on_both(|town| {
        let cash = cash::opened(town, "900000");
        town.activate("demo-thresholds", 1, town.root, "2026-04-12");
        for item in ["works", "upkeep", "other_spending"] {
            bill_form(town, cash, "450000").set("purpose", "盖仓库").set("item", item).send().is(422).says("立项目");
        }
    });
}

#[test]
fn a_doubt_waits_with_the_township_until_it_publishes_a_finding() {
    on_both(|town| {
        let (cash, _) = cash::scene(town);
        let month = format!("/month-ends/{}", crate::month_end::closed(town, cash, false));
        let check = town.staff(StaffRole::Supervision, town.village).get(&month).form_ending("/check");
        check.set("verdict", "doubted").set("remark", "没有看到回单").send().is(303);
        let township = town.staff(StaffRole::Township, town.township);
        township.get("/work?tab=all").shows("work-kind-month_doubt");
        town.visitor().get(&cash.path()).shows("refusal-answer-none-yet");
        township.get(&month).form_ending("/review").set("finding", "回单已经补齐").send().is(303);
        town.visitor().get(&format!("{}/months", cash.path())).says("回单已经补齐");
        township.get(&cash.path()).omits("refusal-answer-none-yet");
    });
}

#[test]
fn no_label_takes_a_large_bill_past_the_county_or_the_assembly() {
    on_both(|town| {
        let (cash, township) = (cash::opened(town, "900000"), town.staff(StaffRole::Township, town.township));
        town.staff(StaffRole::County, town.root).get("/work").shows("thresholds-advice");
        crate::procedure::adopt(town, &[("township", "2万"), ("county", "20万")]);
        let form = bill_form(town, cash, "300000").set("purpose", "材料及人工");
        for item in form.values("item").into_iter().filter(|item| !["", "held_paid_out"].contains(item)) {
            form.clone().set("item", item).send().is(422).says("立项目");
        }
        let form = form.set("item", "welfare").set("payee", "");
        form.clone().set("person", "戊建筑有限公司").send().is(422).shows("refusal-bill-firm-as-person");
        form.clone().set("person", "江远城").send().is(422).says("立项目");
        form.clone().set("payees", "江远城 299999\n葛长河 1").send().is(422).says("立项目");
        let path = bill::sent(&form.set("payees", "江远城 150000\n葛长河 150000"));
        bill::step(&town.staff(StaffRole::Supervision, town.village), &path, "check").send().is(303);
        township.get("/work").click("材料及人工").shows("refusal-bill-needs-decided-sum").shows("bill-past-tender");
        let fields = [("csrf", &*township.csrf()), ("form", &town.id::<()>().to_string())];
        township.post(&format!("{path}/approve"), &fields).is(422);
        for purse in [FundPurpose::Public(None), FundPurpose::Land] {
            let purse = cash.put_in(town, purse, "1000").to.unwrap().purse.to_string();
            let form = bill_form(town, cash, "800").set("purse", &purse);
            form.clone().set("item", "receptions").send().shows("refusal-cash-not-from-earmark");
            form.set("item", "welfare").set("purpose", "招待检查组").send().shows("refusal-cash-not-from-earmark");
        }
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_bookkeeper_cannot_hide_a_gap_by_pairing_replacing_waiting_or_reversing() {
    on_both(|town| {
        let cash = cash::opened(town, "10000");
        let rent = bill::sent(
            &enter(&committee(town), cash, "in").set("item", "rent").set("amount", "800").set("words", "塘租"),
        );
        town.at("2026-05-02 9:00");
        let rows = "2026-04-13,800,,10800,A1\n2026-04-20,,5000,5800,A2\n2026-04-28,5000,,10800,A3";
        let till = send_statement(town, cash, "6688", rows).is(303).follow();
        let undo = till.forms().into_iter().rfind(|form| form.action.ends_with("/pair")).unwrap();
        let join = undo.press("step", "undo").is(303).follow().form_ending("/pair");
        join.values("lines")
            .into_iter()
            .fold(join.clone(), |form, key| form.tick("lines", key))
            .send()
            .is(422)
            .shows("refusal-month-both-directions");
        till.form_ending("/balance").set("balance", "10000").send().is(303);
        town.staff(StaffRole::Supervision, town.village).get(&open_month(town, cash)).says("4月20日 −5,000");
        town.visitor().get(&cash.path()).says("对账差额为800元");
        town.at("2026-06-15 9:00");
        assert_eq!(
            town.staff(StaffRole::Township, town.township)
                .get("/work")
                .shows("work-kind-cash_late")
                .open("/cashbooks/{id}")
                .path,
            cash.path()
        );
        committee(town).get(&rent).form_ending("/reverse").set("words", "记错").send().is(303);
        town.visitor().get(&cash.path()).shows("cash-unchecked");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_reversal_explains_no_debit_of_the_bank() {
    on_both(|town| {
        let (cash, who) = (cash::opened(town, "10000"), committee(town));
        let rent = bill::sent(&enter(&who, cash, "in").set("item", "rent").set("amount", "8000").set("words", "塘租"));
        who.get(&rent).form_ending("/reverse").set("words", "记错").send().is(303);
        town.at("2026-05-02 9:00");
        let upload = || {
            send_statement(town, cash, "6688", "2026-04-13,,8000,2000,A1\n2026-04-16,8000,,10000,A2").is(303).follow()
        };
        upload().form_ending("/balance").set("balance", "10000").send().is(303);
        town.staff(StaffRole::Supervision, town.village)
            .get(&open_month(town, cash))
            .says("4月13日 −8,000")
            .omits("month-unbilled-debit");
        let till = upload();
        till.shows("month-guess").form_ending("/pair").send().is(303);
        let month = open_month(town, cash);
        committee(town).get(&month).form_ending("/close").send().is(303);
        town.staff(StaffRole::Supervision, town.village)
            .get(&month)
            .says("4月13日 −8,000")
            .shows("month-unbilled-debit");
    });
}

#[test]
fn a_payment_before_its_approval_is_marked_wherever_its_signers_stand() {
    on_both(|town| {
        let (cash, day) = (cash::opened(town, "1000"), town.today().to_string());
        let early = bill::written(town, cash, "", "供电所", "100");
        town.at("2026-04-15 9:00");
        bill::sign(town, &early);
        let who = committee(town);
        bill::step(&who, &early, "pay").set("day", &day).set("reference", "ZZ1").send().is(303);
        for page in [cash.path(), format!("{}/bills", cash.path()), open_month(town, cash)] {
            who.get(&page).shows("bill-approved-late");
        }
    });
}
