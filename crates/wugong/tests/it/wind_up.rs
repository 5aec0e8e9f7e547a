//! Works stop, or lose their resolution, after money has moved.

use crate::cash::{self, Cash, project_id, yuan};
use crate::page::{Form, Page, Visitor};
use crate::resolution::committee;
use crate::town::{Town, on_both};
use crate::{bill, contribution, levy, project};
use civic::cash::levy::{Levy, LevyState};
use civic::cash::purse::FundPurpose;
use civic::id::LevyId;
use civic::people::standing::StaffRole;
use civic::record::AuditVerb;

pub struct Works<'t> {
    town: &'t Town,
    pub clerk: Visitor,
    pub township: Visitor,
    pub cash: Cash,
    pub number: String,
    pub path: String,
    pub posting: String,
    pub passed: crate::passed::Passed,
}

pub fn uphold(town: &Town, posting: &str) {
    crate::resolution::object(&town.visitor(), posting, "没有通知东头的人").is(303);

    let forms = committee(town).get(posting).open("/objections/{id}").forms();
    let form = forms.into_iter().find(|form| form.action.starts_with("/objections/")).unwrap();
    form.set("outcome", "to_meeting").set("answer", "再开一次会。").send().is(303);
}

pub fn rule(town: &Town, verdict: &str) {
    let form = take_task(&town.staff(StaffRole::Township, town.township), "payments_rule").form_ending("/payments");
    form.set("verdict", verdict).set("reason", "查过了").send().is(303).follow().shows("fact-ruling_reason");
}

pub fn list_tasks(who: &Visitor, kind: &str) -> Vec<String> {
    crate::work_list::rows(&who.get(&format!("/work?tab=all&who=me&kind={kind}")).ok())
}

#[track_caller]
pub fn take_task(who: &Visitor, kind: &str) -> Page {
    who.get(&testkit::html::find_links(list_tasks(who, kind).first().expect(kind), "")[0]).ok()
}

impl<'t> Works<'t> {
    /// A published road of 150,000 yuan with gifts of 100 and 200 yuan. Its resolution still takes objections.
    pub fn plan(town: &'t Town) -> Self {
        Self::plan_with_book(town, false)
    }

    fn plan_with_book(town: &'t Town, is_book_younger: bool) -> Self {
        let older_book = (!is_book_younger).then(|| cash::opened(town, "20万"));
        let (clerk, passed) = project::resolved(town);
        let path = project::publish(&clerk, &project::draft(&clerk, &passed.number, "嘉财农〔2026〕8号"));
        for amount in ["100", "200"] {
            let form = contribution::receipted(contribution::paper(&clerk, &path, "cash"))
                .set("amount", amount)
                .set("receipt", amount);
            contribution::confirm(&town.staff(StaffRole::Supervision, town.village), form.send().is(303).location());
        }

        let cash = older_book.unwrap_or_else(|| {
            town.at("2026-04-14 9:00");
            cash::opened(town, "20万")
        });
        let first = |sql| crate::survey::ids(town, sql)[0];
        Self {
            posting: format!("/postings/{}", first("SELECT id FROM posting WHERE county_id = $1")),
            township: town.staff(StaffRole::Township, town.township),
            number: passed.number.clone(),
            passed,
            town,
            clerk,
            cash,
            path,
        }
    }

    pub fn form(&self, page: &str, end: &str) -> Form {
        self.clerk.get(&format!("{}/{page}", self.path)).ok().form_ending(end)
    }

    pub fn begin(&self) {
        project::disclosed(self.town);
        self.town.at("2026-05-06 8:00");
        self.form("state", "/begin").send().is(303);
    }

    pub fn collect_levy(&self) -> String {
        let path = levy::drafted(levy::plan(&self.clerk, &self.number, "15").set("from", "2026-04-13"));
        levy::keep(&self.clerk, &path, "post").send().is(303);
        let id = LevyId::parse(path.trim_start_matches("/levies/")).unwrap();
        let project = project_id(&self.path);
        self.town.deed(move |deed| {
            let adopted = deed.get(project)?.resolution.zip(Some(deed.today));
            let started = Levy {
                state: LevyState::Collecting,
                project: Some(project),
                started_on: Some(deed.today),
                adopted,
                ..deed.get(id)?
            };
            deed.update(&started, AuditVerb::Open).map(drop)
        });
        path
    }

    pub fn stop(&self) {
        self.form("state", "/stop").set("reason", "路改线了").send().is(303);
    }

    pub fn bill(&self, amount: &str) -> Form {
        let form =
            bill::form(self.town, &self.clerk, self.cash.id, &format!("project={}", project_id(&self.path)), amount);
        let gifts = crate::survey::ids(self.town, "SELECT id FROM purse WHERE county_id = $1 AND kind = 'gifts'")[0];
        form.set("purse", &gifts.to_string()).set("witness", "任师傅")
    }

    pub fn payment(&self, path: &str) -> Form {
        bill::step(&self.clerk, path, "pay").set("reference", &path[path.len() - 6..])
    }

    fn pay_through_township(&self, path: &str) {
        bill::step(&self.town.staff(StaffRole::Supervision, self.town.village), path, "check").send().is(303);
        let chair = committee(self.town);
        chair.force(&format!("{path}/approve"), &[]).is(422).shows("refusal-bill-late");
        let row = list_tasks(&self.township, "bill_approve").remove(0);
        assert!(row.contains(">我"), "{row}");
        take_task(&self.township, "bill_approve").form_ending("/approve").send().is(303);
        self.payment(path).send().is(303);
    }

    /// Pages of the matter print its `status`, and those of the project its `label`.
    fn expect_everywhere(&self, status: &str, label: &str) {
        let anybody = self.town.visitor();
        for (page, label) in [
            ("/p/429990101201/matters", status),
            ("/p/429990101201/matters?as=csv", status),
            (&format!("/m/{}", self.number), status),
            ("/projects?at=429990101201", label),
            (&self.path, label),
        ] {
            anybody.get(page).ok().says(label).omits("matter-next-build").hides("/pledge");
        }
        anybody.get("/p/429990101201-H01").ok().hides("/pledge");
        anybody.get("/p/429990101201/stages/build").ok().hides("/pledge");
        anybody.get("/api/v1/projects").ok().says("ground").hides("holds");
        assert_eq!(self.town.verify().problems, []);
    }
}

#[test]
fn stopped_works_pay_their_debts_and_return_the_gifts_in_proportion() {
    on_both(|town| {
        let works = Works::plan(town);
        works.begin();
        let earlier = bill::sent(&works.bill("150"));
        works.stop();
        works.expect_everywhere("已终止", "已停建");

        bill::sign(town, &earlier);
        works.payment(&earlier).send().is(303);
        works.pay_through_township(&bill::sent(&works.bill("50")));

        let account = take_task(&works.clerk, "account_write").form_ending("/account/new").set("amount-3", "0");
        account.clone().set("rest_use", "留给村里").send().is(422).says("决议");
        let first = |sql| crate::survey::ids(town, sql)[0].to_string();
        let kept = account.clone().set("rest_use", "留给村里").set("givers", "没问过");
        kept.set("resolution", &first("SELECT id FROM resolution WHERE county_id = $1"))
            .send()
            .is(422)
            .shows("refusal-final-account-earlier-resolution");

        let gift = format!("/gifts/{}", first("SELECT id FROM contribution WHERE county_id = $1"));
        works.clerk.get(&gift).ok().hides("/return");
        works.clerk.force(&format!("{gift}/return"), &[("reason", "亲戚"), ("day", "2026-05-06")]).says("按比例");

        account.send().is(303);
        works.clerk.get(&format!("{}/rest", works.path)).shows("refusal-rest-no-account");
        take_task(&town.staff(StaffRole::Supervision, town.village), "account_check")
            .form_ending("/check")
            .send()
            .is(303);

        for (share, left) in [("退33.33元", "66.67"), ("退66.67元", "0")] {
            let form = take_task(&works.clerk, "rest_return").says(share).form_ending("/rest");
            let first = form.first("share");
            crate::bill::pay_refund(town, &form.tick("share", &first).send().is(303));
            assert_eq!(works.cash.free(town, FundPurpose::Gifts(project_id(&works.path))), yuan(left));
        }
        assert!(list_tasks(&works.clerk, "rest_return").is_empty());
        town.visitor().get(&format!("{}/account", works.path)).shows("rest-goes-back");

        // Only the 200 yuan that were spent count against a successor.
        project::publish(&works.clerk, &project::draft(&works.clerk, &works.number, ""));
        town.visitor().get("/p/429990101201/matters").omits("ground-stopped");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn gifts_outside_the_book_are_taken_in_and_returned_after_the_account() {
    on_both(|town| {
        let works = Works::plan_with_book(town, true);
        works.stop();
        let account =
            take_task(&works.clerk, "account_write").shows("final-account-voucher-hint").form_ending("/account/new");
        let sums: Vec<String> = account
            .asks()
            .iter()
            .filter(|name| name.starts_with("amount-") || name.starts_with("income-"))
            .map(ToString::to_string)
            .collect();
        sums.iter().fold(account, |form, name| form.set(name, "0")).set("rest_use", "退给捐款人").send().is(303);
        take_task(&town.staff(StaffRole::Supervision, town.village), "account_check")
            .form_ending("/check")
            .send()
            .is(303);

        works.clerk.get(&works.cash.path()).ok().says("捐款300元");
        let page = take_task(&works.clerk, "rest_return").says("还有300元捐款要退").open("/cashbooks/{id}/keep").ok();
        let form = page.form_ending("/projects").set("apart", "0");
        form.clone().set("amount", "50").send().is(422).says("照决算");
        form.set("amount", "0").send().is(303);

        for share in ["退100元", "退200元"] {
            let form = take_task(&works.clerk, "rest_return").says(share).form_ending("/rest");
            let first = form.first("share");
            crate::bill::pay_refund(town, &form.tick("share", &first).send().is(303));
        }
        assert!(list_tasks(&works.clerk, "rest_return").is_empty());
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_levy_that_ended_before_the_stop_asks_for_its_refund() {
    on_both(|town| {
        levy::confirm_caps(town);
        crate::meeting::lane(town, 3);
        let works = Works::plan(town);
        let path = works.collect_levy();
        works.cash.put_in(town, FundPurpose::Levy(project_id(&works.path)), "120");
        levy::keep(&works.clerk, &path, "close").send().is(303);
        works.stop();

        take_task(&works.clerk, "rest_return").says("120元");
        levy::keep(&works.clerk, &path, "rest").set("use", "back").send().is(303);
        assert!(list_tasks(&works.clerk, "rest_return").is_empty());
    });
}

#[test]
fn the_rest_of_a_levy_leads_to_its_meeting_and_back_to_the_refund() {
    on_both(|town| {
        levy::confirm_caps(town);
        crate::meeting::lane(town, 3);
        let works = Works::plan(town);
        let path = works.collect_levy();
        works.cash.put_in(town, FundPurpose::Levy(project_id(&works.path)), "36");
        levy::keep(&works.clerk, &path, "close").send().is(303);
        works.begin();
        town.at("2026-06-22 10:00");
        works.form("state", "/built").set("day", "2026-06-20").send().is(303);

        let undecided = works.clerk.get(&format!("{path}/keep")).ok().shows("levy-rest-undecided");
        undecided.offers_no("/keep").choose("levy-call").ok().form("/meetings/new");

        let passed = town.passed_again(&works.passed, town.today(), "筹资剩下的按比例退给各户");
        let resolution = crate::resolution::resolve_without_sum(&works.clerk, &passed);
        let rest = levy::keep(&works.clerk, &path, "rest").set("use", "back");
        crate::bill::pay_refund(town, &rest.set("resolution", resolution.trim_start_matches("/r/")).send().is(303));

        town.visitor().get(&path).says("剩下的36元");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn stopped_works_leave_the_budget_and_are_quoted_with_their_ground() {
    on_both(|town| {
        let works = Works::plan(town);
        let matter = format!("/m/{}", works.number);
        works.begin();
        town.visitor().get(&matter).says("预算15");
        works.stop();
        town.visitor().get(&matter).hides("预算15");
        works.clerk.get(&format!("{matter}/job")).ok().says("（工程已停建）");

        town.at("2026-07-01 8:00");
        wugong::work::Worker::new(town.app.clone()).create_due_disclosures().unwrap();
        let draft =
            committee(town).get("/disclosures?at=429990101201").click("4月到6月村务公开").form_ending("/hang-out");
        assert_eq!(
            draft.value("original").unwrap().matches("（工程已停建）：").count(),
            2,
            "{:?}",
            draft.value("original")
        );
    });
}

#[test]
fn an_overturn_shows_everywhere_and_the_township_rules_on_payments() {
    on_both(|town| {
        let works = Works::plan(town);
        let earlier = bill::sent(&works.bill("150"));
        let giver = town.resident(crate::meeting::lane(town, 1)[0].1);
        let pledge = giver.get(&format!("{}/pledge?kind=cash", works.path)).form_ending("/pledge").set("amount", "50");
        uphold(town, &works.posting);

        works.expect_everywhere("决议失效", "已失效");
        pledge.send().is(422).shows("refusal-ground-fallen");
        town.visitor().get(&format!("/api/v1{}", works.path)).says(r#""state":"planned","ground":"overturned""#);

        bill::sign(town, &earlier);
        let payment = works.payment(&earlier);
        rule(town, "hold");
        payment.send().is(422).shows("ruling-hold");
        rule(town, "pay");
        payment.send().is(303);
        works.pay_through_township(&bill::sent(&works.bill("50")));
        works.expect_everywhere("决议失效", "已失效");
    });
}

#[test]
fn a_stop_halts_the_levy_and_its_rest_goes_back_without_a_vote() {
    on_both(|town| {
        levy::confirm_caps(town);
        crate::meeting::lane(town, 3);
        let works = Works::plan(town);
        let path = works.collect_levy();
        let project = project_id(&works.path);
        works.cash.put_in(town, FundPurpose::Levy(project), "30");

        works.stop();
        for page in [&path, "/p/429990101201-H01"] {
            town.visitor().get(page).says("不用再交").omits("levy-state-collecting");
        }
        levy::form_of(take_task(&works.clerk, "levy_close"), "close").send().is(303);
        assert_eq!(levy::keep(&works.clerk, &path, "rest").values("use"), ["back"]);
        levy::keep(&works.clerk, &path, "rest").forge("use", "village").send().is(422);
        let form = levy::keep(&works.clerk, &path, "rest").set("use", "back");
        let refund = form.send().is(303);
        assert_eq!(works.cash.free(town, FundPurpose::Levy(project)), yuan("30"));
        town.visitor().get(&path).hides("剩下的30元");
        refund.follow().offers_no("/pay");

        crate::bill::pay_refund(town, &refund);
        assert_eq!(works.cash.free(town, FundPurpose::Levy(project)), yuan("0"));
        town.visitor().get(&path).says("剩下的30元");
        town.visitor().get(refund.location()).says("没收到").says("柳监委");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_contract_that_ends_before_the_works_begin_is_paid() {
    on_both(|town| {
        crate::procedure::adopt(town, &[("tender", "50000")]);
        let works = Works::plan(town);
        for bidder in ["甲建筑队", "乙建筑队", "丙建筑队"] {
            works
                .form("procedure", "/offer")
                .set("bidder", bidder)
                .set("price", "15万")
                .set("days", "30")
                .send()
                .is(303);
        }
        works
            .form("procedure", "/choose")
            .set("offer", "1")
            .set("why", "工期短")
            .set("chosen_by", "村两委")
            .send()
            .is(303);
        works.form("procedure", "/sign").send().is(303);
        works.form("procedure", "/tender/end").set("struck_because", "人走了").set("earned", "200").send().is(303);

        take_task(&works.clerk, "contract_pay");
        let owed = bill::sent(&works.bill("200").set("payee", "甲建筑队"));
        bill::sign(town, &owed);
        works.payment(&owed).send().is(303);
        assert!(list_tasks(&works.clerk, "contract_pay").is_empty());
    });
}

#[test]
fn a_contract_ends_with_what_is_owed_and_the_works_choose_again() {
    on_both(|town| {
        crate::procedure::adopt(town, &[("tender", "50000")]);
        let works = Works::plan(town);
        let offer = |bidder, price| {
            works.form("procedure", "/offer").set("bidder", bidder).set("price", price).set("days", "30").send().is(303)
        };
        let choose = |n| {
            works.form("procedure", "/choose").set("offer", n).set("why", "工期短").set("chosen_by", "村两委").send()
        };
        for bidder in ["甲建筑队", "乙建筑队", "丙建筑队"] {
            offer(bidder, "15万");
        }
        choose("1").is(303);
        works.form("procedure", "/sign").send().is(303);
        works.begin();

        let ending = works.form("procedure", "/tender/end").set("struck_because", "人走了");
        ending.clone().set("earned", "150001").send().is(422);
        ending.set("earned", "200").send().is(303).follow().says("结算200元");
        works.bill("201").set("payee", "甲建筑队").send().is(422).says("最多还能报200元");
        works.pay_through_township(&bill::sent(&works.bill("50")));

        take_task(&works.clerk, "contract_pay");
        let owed = bill::sent(&works.bill("200").set("payee", "甲建筑队"));
        bill::sign(town, &owed);
        works.payment(&owed).send().is(303);
        assert!(list_tasks(&works.clerk, "contract_pay").is_empty());

        offer("丁建筑队", "14万");
        choose("2").is(422).says("149,800元");
        choose("4").is(303);
        works.form("procedure", "/sign").set("from", "2026-05-07").send().is(303);
        works.stop();
        take_task(&works.clerk, "contract_end").form_ending("/tender/end");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn verify_finds_a_stale_ground_and_an_upgrade_derives_it() {
    on_both(|town| {
        let works = Works::plan(town);
        works.stop();
        town.write(|tx| {
            tx.execute("UPDATE project SET ground = 'holds' WHERE county_id = $1", &[])?;
            tx.execute("UPDATE matter SET ground = 'holds' WHERE county_id = $1", &[])?;
            tx.execute("DELETE FROM wait WHERE county_id = $1", &[])?;
            Ok(tx.commit_unaudited(store::UnauditedWriteReason::Index, ()))
        });
        assert!(format!("{:?}", town.verify().problems).contains("ground"));

        store::wait::rebuild_pending_tasks(&town.db, town.county).unwrap();
        take_task(&works.clerk, "account_write");
        works.expect_everywhere("已终止", "已停建");
    });
}

#[test]
fn a_whole_read_that_reaches_its_limit_is_an_error() {
    on_both(|town| {
        let read = |sql| town.read(move |tx| Ok(tx.fetch_whole::<(String,)>(sql, &[]).is_ok()));
        assert!(read("SELECT name FROM place WHERE county_id = $1 LIMIT 100"));
        assert!(!read("SELECT name FROM place WHERE county_id = $1 LIMIT 2"));
    });
}

#[test]
fn an_overturn_reaches_the_matters_wants_conventions_and_funds() {
    on_both(|town| {
        let (clerk, number, facility) = crate::manage::road(town);
        let cash = cash::opened(town, "0");
        let find_id = |sql| crate::survey::ids(town, sql)[0];
        cash.put_in(
            town,
            FundPurpose::Public(Some(find_id("SELECT id FROM project WHERE county_id = $1").into())),
            "500",
        );

        let meeting = find_id("SELECT meeting_id FROM resolution WHERE county_id = $1").to_string();
        let terms = crate::manage::agreed(clerk.get(&format!("{facility}/convention")).form_ending("/convention"));
        let draft = terms.set("meeting", &meeting).send().is(303);
        let adoption = draft.follow().form_ending("/force");
        let matter = format!("matter:{}", find_id("SELECT matter_id FROM project WHERE county_id = $1"));
        let want = clerk.get("/offers/want").form("/offers/want").forge("target", &matter);

        let posting = find_id("SELECT id FROM posting WHERE county_id = $1");
        let slip = clerk.get(&format!("/postings/{posting}/object-for")).form_ending("/object-for");
        slip.set("channel", "paper").set("received_on", "2026-04-14").set("text", "没有通知东头的人").send().is(303);
        let answer = take_task(&town.staff(StaffRole::Township, town.township), "objection_late")
            .forms()
            .into_iter()
            .find(|form| form.action.starts_with("/objections/"));
        answer.unwrap().set("outcome", "to_meeting").set("answer", "再开一次会。").send().is(303);

        adoption.send().is(422).shows("resolution-overturned");
        want.set("trade", "wiring").set("units", "5").set("until", "2026-07-31").send().is(422);
        clerk.get("/offers/want").hides(&number);
        town.visitor().get(&cash.path()).says("上级专项资金（决议已失效）");
    });
}
