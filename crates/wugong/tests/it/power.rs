//! No check on the committee rests on the committee's own word.

use crate::bill::{self, step};
use crate::cash::{self, Cash};
use crate::page::Visitor;
use crate::resolution::committee;
use crate::town::{Town, on_both};
use crate::wind_up::{Works, list_tasks, take_task};
use crate::{doorstep, promise, survey};
use civic::people::resident::Resident;
use civic::people::standing::StaffRole;
use civic::record::AuditVerb;

fn township(town: &Town) -> Visitor {
    town.staff(StaffRole::Township, town.township)
}

fn supervision(town: &Town) -> Visitor {
    town.staff(StaffRole::Supervision, town.village)
}

/// A finished small job, and its bill with the committee's three signatures.
fn approve_small_job(town: &Town, cash: Cash) -> (String, String) {
    let job = doorstep::laid(town, &doorstep::held(&committee(town)));
    let bill = bill::written(town, cash, &format!("job={}", &job["/doorstep/".len()..]), "石矶砂石场", "1000");

    step(&committee(town), &bill, "approve").send().is(303);
    (job, bill)
}

#[test]
fn a_small_job_is_paid_only_after_supervision_and_its_later_doubt_stays_with_the_township() {
    on_both(|town| {
        let cash = cash::opened(town, "5000");
        let (job, bill) = approve_small_job(town, cash);
        let payment =
            [("amount", "1000"), ("day", "2026-04-12"), ("till", &*cash.bank.to_string()), ("reference", "ZZ1")];
        committee(town).get(&bill).offers_no("/pay");
        committee(town).force(&format!("{bill}/pay"), &payment).is(422);

        step(&supervision(town), &bill, "check").send().is(303);
        step(&committee(town), &bill, "pay").set("reference", "ZZ1").send().is(303);

        let look = supervision(town).get(&job).form_ending("/look");
        let (field, no) =
            look.buttons().into_iter().last().map(|(field, no)| (field.to_owned(), no.to_owned())).unwrap();
        let text = look.typed()[0].to_owned();
        look.set(&text, "台阶根本没有补").press(&field, &no).is(303);
        committee(town).get(&job).form_ending("/done").set("note", "已核实").send().is(303);

        take_task(&township(town), "bill_doubt").form_ending("/settle").set("reason", "看过了，已补好").send().is(303);
        assert!(list_tasks(&township(town), "bill_doubt").is_empty());
    });
}

#[test]
fn a_refusal_follows_its_paper_into_a_new_bill() {
    on_both(|town| {
        let cash = cash::opened(town, "5000");
        let township = township(town);
        let clerk = committee(town);
        let write = |purpose: &str| {
            let form = bill::form(town, &clerk, cash.id, "", "800").set("receipt", "0042").set("witness", "任师傅");
            bill::sent(&form.set("purpose", purpose))
        };

        let dinner = write("吃饭");
        step(&supervision(town), &dinner, "check").set("reason", "不该报").press("step", "back").is(303);
        step(&clerk, &dinner, "withdraw").set("reason", "重写").send().is(303);

        let again = write("碎石");
        supervision(town).get(&again).says("不该报").form_ending("/check").send().is(303);
        step(&committee(town), &again, "approve").send().is(422);
        take_task(&township, "bill_approve").says("不该报");
    });
}

#[test]
fn the_township_checks_an_allowance_that_pays_every_supervisor_and_each_payee_has_a_slip() {
    on_both(|town| {
        let cash = cash::opened(town, "5000");
        let supervisor = supervision(town);
        let township = township(town);
        let form = bill::form(town, &committee(town), cash.id, "", "300").set("item", "pay").set("witness", "任师傅");
        let bill = bill::sent(&form.set("payee", "").set("payees", "柳监委 100\n葛长山 200"));

        supervisor.get(&bill).offers_no("/check");
        take_task(&township, "bill_check").form_ending("/check").send().is(303);
        step(&committee(town), &bill, "approve").send().is(303);

        let html = committee(town).get(&bill).open("/bills/{id}/slips").ok().html();
        let slips: Vec<_> = html.split("class=\"coupon\"").skip(1).collect();
        assert_eq!(
            slips.iter().map(|slip| [slip.contains("柳监委"), slip.contains("葛长山")]).collect::<Vec<_>>(),
            [[true, false], [false, true]]
        );
    });
}

#[test]
fn the_township_takes_in_a_bundle_with_one_form() {
    on_both(|town| {
        let cash = cash::opened(town, "5000");
        for amount in ["10", "20"] {
            bill::paid(town, cash.id, "", bill::own(town, cash), amount);
        }
        bill::handed(&committee(town), cash);

        let form = take_task(&township(town), "bill_take").open("/cashbooks/{id}/bundles").form_ending("/take");
        form.set("voucher", "记字第1号").send().is(303);
        assert!(list_tasks(&township(town), "bill_take").is_empty());
    });
}

#[test]
fn a_residents_no_stands_until_she_or_the_township_lifts_it() {
    on_both(|town| {
        let (code, path) = promise::asking(town, &town.visitor());
        let contest = || {
            promise::judge(town, code, &path, "not");
            promise::done(&committee(town), &path).send().is(303);

            town.visitor().get(&path).shows("promise-no-stands");
            assert!(town.visitor().get(&format!("/api/v1{path}")).html().contains("disputed_on"));
        };

        contest();
        committee(town).get(&path).offers_no("/ruling");
        promise::judge(town, code, &path, "done").omits("promise-no-stands");
        assert!(list_tasks(&township(town), "promise_dispute").is_empty());

        contest();
        take_task(&township(town), "promise_dispute").form_ending("/ruling").press("is", "done").is(303);
        town.visitor().get(&path).shows("promise-no-lifted").omits("promise-no-stands");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_nameless_slip_that_was_merged_in_praises_nothing() {
    on_both(|town| {
        let (first, path) = promise::asking(town, &town.visitor());
        let planted =
            crate::need::code_of(&crate::need::filled(&town.visitor(), "巷口还有个坑", "西巷口").send().is(303));

        let matter = crate::need::row(town, first).matter;
        let number = town.read(move |tx| tx.get(matter)).number.unwrap().to_string();
        let page = crate::need_work::page_of(&committee(town), &crate::need::row(town, planted));
        page.form_ending("/merge").set("number", &number).send().is(303);

        let form = town.visitor().get(&format!("/s/{}", planted.to_digit_string())).form_ending(&path);
        assert_eq!(form.buttons(), [("is", "not")]);
        assert!(!form.forge("is", "done").send().status.is_redirection());
    });
}

#[test]
fn an_objection_that_staff_enter_late_is_answered_above_the_village() {
    on_both(|town| {
        let works = Works::plan(town);
        town.at("2026-08-20 9:00");
        let slip = committee(town).get(&format!("{}/object-for", works.posting)).form_ending("/object-for");
        slip.set("channel", "phone").set("received_on", "2026-04-14").set("text", "不同意").send().is(303);

        town.visitor().get(&works.posting).shows("objection-owed-above");
        assert!(list_tasks(&committee(town), "objection_answer").is_empty());
        let page = take_task(&township(town), "objection_late").shows("objection-came-late");

        let answer = [("outcome", "to_meeting"), ("answer", "再议"), ("answered_on", "2026-04-15")];
        committee(town).force(&page.path, &answer).is(403);
        page.form(&page.path).set("outcome", "stays").set("answer", "查无此事。").send().is(303);
    });
}

#[test]
fn an_adult_who_is_entered_as_a_minor_gets_his_vote_back_by_saying_no() {
    on_both(|town| {
        let who = town.villager(town.hamlet, town.household(town.hamlet, "西巷3号"), "柳建平");
        let is_adult = || town.read(move |tx| tx.get(who)).is_adult_on(town.today());
        let make_minor = || {
            let form = committee(town).get(&format!("/roll/person/{who}")).form_ending("/correct");
            form.set("adult", "from").set("adult_from", "2027-01-01").send()
        };

        make_minor().is(303);
        assert!(!is_adult());
        township(town).get("/departures").shows("departure-kind-minor");

        town.resident(who).get("/mine").form("/mine/departure").press("answer", "stay").is(303);
        assert!(is_adult());
        make_minor().is(422).shows("refusal-resident-entry-waits");

        crate::departure::decide_departures(town, "confirm");
        assert!(!is_adult());
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_hamlet_with_households_is_merged_by_the_township() {
    on_both(|town| {
        town.household(town.hamlet, "西巷3号");
        let path = format!("/places/{}/end", town.hamlet);
        let form = township(town).get(&path).ok().form(&path);
        let into = form.first("became");

        let papers = [("became", &*into), ("day", "2026-04-12"), ("document", "村两委研究")];
        committee(town).get(&path).shows("refusal-succession-needs-office").offers_no("/end");
        committee(town).force(&path, &papers).is(422);
        papers.iter().fold(form, |form, (name, value)| form.set(name, value)).send().is(303);
    });
}

#[test]
fn a_known_name_is_asked_about_and_nobody_supervises_her_own_committee() {
    on_both(|town| {
        let page = township(town).get("/standings?at=429990101201").ok();
        page.form("/standings").set("name", "孔正华").set("post", "committee").set("document", "选举结果").send();
        let page = page.visitor.get(&page.path);
        let form = page.form("/standings").set("name", "孔正华").set("post", "supervision").set("document", "选举结果");

        let asked = form.send().is(422).shows("standing-is-same").form("/standings");
        asked.clone().set("same_person", "yes").send().is(422).shows("refusal-standing-excluded");
        assert!(asked.set("same_person", "no").send().status.as_u16() < 400);

        let county = town.staff(StaffRole::County, town.root);
        take_task(&county, "post_namesake").shows("standing-namesake");
        let above = county.get("/standings?at=429990101000").ok().form("/standings").set("name", "孔正华");
        above.set("post", "township").set("document", "任职通知").send().is(422).shows("standing-is-same");
    });
}

#[test]
fn a_supervisor_whom_the_handler_notes_as_witness_can_still_return_the_bill() {
    on_both(|town| {
        let cash = cash::opened(town, "5000");
        let supervisor = supervision(town);
        let bill = bill::sent(&bill::form(town, &committee(town), cash.id, "", "800").set("witness", "柳监委"));

        let form = supervisor.get(&bill).shows("bill-on-paper").says("请退回").form_ending("/check");
        assert!(!form.has_plain_button());
        form.set("reason", "我没有签过").press("step", "back").is(303);
    });
}

#[test]
fn a_consent_that_the_approver_types_for_supervision_counts_for_nothing() {
    on_both(|town| {
        let cash = cash::opened(town, "20000");
        town.activate("qunfeng-2024", 1, town.village, "2026-01-01");
        let clerk = committee(town);
        let bill = bill::written(town, cash, "", "石矶砂石场", "6000");

        let form = step(&clerk, &bill, "agreed");
        assert!(!form.values("body").contains(&"supervision"));
        form.smuggle("body", "supervision").set("minutes", "记录本第12页").send().is(303);

        clerk.get(&bill).says("监督委员会尚未").offers_no("/pay");
        supervision(town).get(&bill).form_ending("/check").set("reason", "不同意").press("step", "back").is(303);
        clerk.get(&bill).offers_no("/approve").offers_no("/pay");
    });
}

#[test]
fn a_job_that_is_dropped_after_its_payment_goes_to_the_township() {
    on_both(|town| {
        let cash = cash::opened(town, "5000");
        crate::procedure::adopt(town, &[("doorstep", "3000")]);
        let clerk = committee(town);
        let talk = doorstep::held(&clerk);
        doorstep::agree(&clerk, &talk);

        let opening = doorstep::opening(&clerk, &talk, "补台阶", "3000");
        let job = bill::sent(&opening.upload("before", "a.jpg", "image/jpeg", &bill::photo(town)));
        bill::paid(town, cash.id, &format!("job={}", &job["/doorstep/".len()..]), bill::own(town, cash), "3000");

        let form = clerk.get(&job).form_ending("/drop");
        let reason = form.typed()[0].to_owned();
        form.set(&reason, "不办了").send().is(303);
        take_task(&township(town), "bill_doubt").shows("bill-doubt-dropped");
    });
}

#[test]
fn a_new_name_on_the_roll_takes_no_bill_back_from_the_township() {
    on_both(|town| {
        let cash = cash::opened(town, "5000");
        let home = town.household(town.hamlet, "南巷9号");
        town.villager(town.hamlet, home, "孔正华");
        let wife = town.villager(town.hamlet, home, "孟春霞");
        let chair = bill::named(town, StaffRole::Committee, "孔正华");

        let form = bill::form(town, &committee(town), cash.id, "", "600").set("witness", "任师傅");
        let bill = bill::sent(&form.set("payee", "").set("person", "孟春霞"));
        step(&supervision(town), &bill, "check").send().is(303);
        step(&chair, &bill, "approve").press("step", "refer").is(303);

        town.deed(move |deed| {
            let renamed = Resident { name: "孟春夏".to_owned(), ..deed.get(wife)? };
            deed.update(&renamed, AuditVerb::Change).map(drop)
        });
        step(&chair, &bill, "approve").send().is(422).shows("refusal-bill-referred");
        take_task(&township(town), "bill_approve");
    });
}

#[test]
fn answers_by_card_to_the_committees_own_survey_count_as_its_entries() {
    on_both(|town| {
        let clerk = committee(town);
        let people: Vec<_> = (1..=11)
            .map(|n| {
                town.villager(town.hamlet, town.household(town.hamlet, &format!("南巷{n}号")), &format!("柳春{n}"))
            })
            .collect();
        let path = survey::made(town, &clerk, &town.public_matter(town.hamlet, "修沟"));

        for resident in people {
            survey::answer(&crate::harm_do::sign_in_by_card(town, &town.card(resident)), &path, [5; 4]).is(303);
        }

        town.at("2026-04-23 9:00");
        let result = clerk.get(&format!("{path}/keep")).form_ending("/close").send().follow();
        result.says("其中11份由村委会代录");
        take_task(&supervision(town), "survey_check");
    });
}

#[test]
fn small_works_outside_projects_add_up_whoever_is_paid() {
    on_both(|town| {
        let cash = cash::opened(town, "20000");
        town.activate("demo-thresholds-low", 1, town.village, "2026-01-01");
        let township = township(town);
        let approve = |n: u8| {
            let form = bill::form(town, &committee(town), cash.id, "", "900").set("item", "works");
            let form = form.set("payee", &format!("第{n}砂石场")).set("purpose", &format!("第{n}段路基"));
            let bill = bill::sent(&form.set("witness", "任师傅"));

            step(&supervision(town), &bill, "check").send().is(303);
            step(&committee(town), &bill, "approve").send()
        };

        for n in 1..=5 {
            approve(n).is(303);
        }
        approve(6).is(422).says("一共5,400元");
        take_task(&township, "bill_approve");
    });
}

#[test]
fn a_monthly_wage_sheet_is_no_split_purchase() {
    on_both(|town| {
        let cash = cash::opened(town, "90000");
        town.activate("qunfeng-2024", 1, town.village, "2026-01-01");
        let write = |day: &str| {
            town.at(&format!("{day} 9:00"));
            let form = bill::form(town, &committee(town), cash.id, "", "17000").set("item", "pay").set("payee", "");
            bill::sent(&form.set("payees", "葛长山 9000\n葛小军 8000").set("witness", "任师傅"))
        };

        for day in ["2026-04-25", "2026-05-25", "2026-06-25"] {
            let wages = write(day);
            bill::sign(town, &wages);
            committee(town).get(&wages).says("按17,000元计").form_ending("/pay");
        }

        let twice = write("2026-06-26");
        committee(town).get(&twice).says("按34,000元计");
    });
}
