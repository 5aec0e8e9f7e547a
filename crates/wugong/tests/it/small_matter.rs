//! Small matters go from a need to their end, by what desks and pages offer. The three roads count their forms.

mod result;

use crate::page::{Form, Page, Visitor};
use crate::resolution::{photo, sweep};
use crate::town::{Town, on_both};
use civic::lifecycle::code::PublicNumber;
use civic::people::organisation::OrganisationKind;
use civic::people::standing::StaffRole;
use civic::stage::StageState::{self, Ahead, Done, Open};
use std::cell::Cell;

const HOME: &str = "/p/429990101201-H01";
const MATTER: &str = "/m/ZX-2026-001";
const COUNCIL: &str = "柳塆理事会";

struct Road<'t> {
    town: &'t Town,
    clerk: Visitor,
    chair: Visitor,
    supervisor: Visitor,
    council: Visitor,
    council_account: civic::id::AccountId,
    neighbour: Visitor,
    slip: String,
    forms: Cell<usize>,
    values: Cell<usize>,
}

fn attach(form: Form, field: &str, shade: u8) -> Form {
    form.upload(field, "a.jpg", "image/jpeg", &photo(shade))
}

/// Follows the desk's link whose address holds `part`.
#[track_caller]
fn take_task(who: &Visitor, part: &str) -> Page {
    follow(who, &who.get("/work").ok(), part)
}

#[track_caller]
fn follow(who: &Visitor, page: &Page, part: &str) -> Page {
    let link = page.links("").into_iter().find(|link| link.contains(part));
    who.get(&link.unwrap_or_else(|| panic!("{} offers no {part}: {}", page.path, page.text()))).ok()
}

impl<'t> Road<'t> {
    /// A need that the clerk has answered, without a day.
    fn begin(town: &'t Town, outcome: &str) -> Self {
        crate::cash::opened(town, "20000");
        Self::begin_without_book(town, outcome)
    }

    fn begin_without_book(town: &'t Town, outcome: &str) -> Self {
        crate::procedure::adopt(town, &[("doorstep", "3000"), ("township", "50000")]);
        let residents: Vec<_> = crate::meeting::lane(town, 12).into_iter().map(|(_, resident)| resident).collect();
        let council = town.put_organisation(OrganisationKind::VillagersCouncil, COUNCIL, town.hamlet);
        let council_account = town.term_account(council);
        let mut road = Self {
            town,
            clerk: town.staff(StaffRole::Committee, town.village),
            chair: town.staff(StaffRole::Committee, town.village),
            supervisor: town.staff(StaffRole::Supervision, town.village),
            council: town.signed_in(council_account),
            council_account,
            neighbour: town.resident(residents[0]),
            slip: String::new(),
            forms: Cell::new(0),
            values: Cell::new(0),
        };

        let form = town.visitor().get(HOME).ok().open("/need").ok().need_form();
        road.slip = road.send(form, &[("what", "塘边的东西坏了")]).path;

        let form = take_task(&road.clerk, "/needs/5").form_ending("/sort").set("outcome", outcome);
        road.send(form, &[("title", "塘边要修"), ("reply", "我们来办")]);
        road
    }

    /// Counts the form and what is typed into it, days too. Choices and photos are not typed.
    #[track_caller]
    fn send(&self, form: Form, typed: &[(&str, &str)]) -> Page {
        self.forms.set(self.forms.get() + 1);
        self.values.set(self.values.get() + typed.len());
        typed.iter().fold(form, |form, (name, value)| form.set(name, value)).send().is(303).follow().ok()
    }

    fn stages(&self) -> [StageState; 4] {
        let number = PublicNumber::parse("ZX-2026-001").unwrap();
        let stages = self.town.read(move |tx| store::lifecycle::matter::get_by_number(tx, &number)).stages;
        [stages.build, stages.manage, stages.evaluate, stages.share]
    }

    fn public(&self, path: &str) -> Page {
        self.town.visitor().get(path).ok()
    }

    fn job_page(&self) -> Page {
        self.clerk.get(MATTER).ok().open("/m/{number}/job").ok()
    }

    fn talk(&self, point: &str) {
        self.send(
            follow(&self.clerk, &self.job_page(), "/talks/new").form("/talks/new").tick("agreed", "1"),
            &[("point_0", point)],
        );
    }

    fn arrange(&self, doer: &str) {
        self.send(self.prepare_job(doer), &[("due", "2026-04-30")]);
    }

    fn prepare_job(&self, doer: &str) -> Form {
        self.talk("修六级石台阶，花2500元");
        attach(self.job_page().form_ending("/job"), "before", 1).set("doer", doer).tick("is_agreed", "1")
    }

    fn report(&self, page: &Page, more: &[(&str, &str)]) {
        let form = attach(attach(page.form_ending("/done"), "after", 2), "photos", 3).set("keeper", COUNCIL);
        self.send(
            form,
            &[&[("payee", "石矶砂石场"), ("witness", "任大山"), ("beneficiaries", "塘边12户")], more].concat(),
        );
    }

    fn approve(&self) {
        self.send(take_task(&self.chair, "/bills/").form_ending("/approve"), &[]);
    }

    fn pay(&self) {
        self.send(take_task(&self.clerk, "/bills/").form_ending("/pay"), &[("reference", "ZZ1")]);
    }

    fn supervise(&self, acts: &[&str]) {
        acts.iter()
            .fold(take_task(&self.supervisor, "-001/check"), |page, act| self.send(page.form_ending(act), &[]))
            .shows("job-check-none");
    }

    fn verdict_form(page: &Page) -> Option<Form> {
        page.forms().into_iter().find(|form| form.action.contains("/promises/"))
    }

    fn vote(&self) {
        let clerk = &self.clerk;
        let question = follow(clerk, &self.job_page(), "/meetings/new").form_ending("/body");
        let call = self
            .send(question.set("affair", "construction"), &[])
            .form("/meetings/new")
            .set("mode", "group_meeting.household");
        let meeting = self.send(call, &[("held_on", "2026-04-27"), ("venue", "葛家院子")]).path;

        self.town.at("2026-04-27 19:30");
        let room = self.send(
            follow(clerk, &clerk.get(&meeting), &format!("{}/roll", meeting.split('?').next().unwrap()))
                .form_ending("/open"),
            &[("chair", "葛家老大")],
        );
        self.send(follow(clerk, &room, "/signed-page").form_ending("/signed-page"), &[("signatures", "12")]);
        let put = self.send(
            follow(clerk, &room, "/motions")
                .form_ending("/motions")
                .set("affair", "construction")
                .set("ballot_mode", "hands"),
            &[],
        );
        let hands =
            [("in_favour", "11"), ("against", "1"), ("abstained", "0"), ("teller", "葛长2"), ("scrutineer", "葛长3")];
        self.send(put.form_ending("/count"), &hands);
        let closed = self.send(clerk.get(&room.path).form_ending("/close"), &[]);

        let resolve = attach(closed.open("/meetings/{id}/resolve").form_ending("/resolve"), "photo", 4)
            .set("who_acts0", "村委会");
        self.send(resolve, &[("deadline0", "2026-05-30"), ("hangs_at", "村务公开栏")]);
    }

    /// The raiser says that it is done. Returns the forms and the typed values of all people together.
    fn finish(&self, name: &str) -> (usize, usize) {
        assert_eq!(self.stages()[2], Ahead, "silence is no praise");
        let slip = self.public(&self.slip).shows("need-slip-done");
        assert!(slip.html().contains("/photo"));
        self.send(Self::verdict_form(&slip).unwrap().pressed("is", "done"), &[]);

        self.public(MATTER)
            .shows("status-completed")
            .shows("summary-confirmed")
            .says("受益的是塘边12户")
            .omits("stage-later");
        self.public(HOME).click("已办结1件").ok().says("塘边要修");
        self.public("/p/429990101201/overview").says("全部1件");
        self.public(&format!("{HOME}/week")).shows("status-completed");
        self.public(&format!("{HOME}/stages/decide")).hides("塘边要修");
        assert_eq!(self.town.verify().problems, []);

        println!("{name}: {} forms, {} typed values", self.forms.get(), self.values.get());
        (self.forms.get(), self.values.get())
    }
}

#[test]
fn a_lamp_is_mended_without_money() {
    on_both(|town| {
        let road = Road::begin(town, "do");
        assert_eq!(road.stages(), [Open, Ahead, Ahead, Ahead]);
        road.send(
            attach(take_task(&road.clerk, "/done").form_ending("/done"), "photo", 2),
            &[("beneficiaries", "塘边12户")],
        );

        assert_eq!(road.finish("a lamp"), (4, 4));
        assert_eq!(road.stages(), [Done, Ahead, Done, Done]);
        road.public(MATTER).shows("summary-no-meeting").shows("stage-not-needed");
        road.clerk.get("/work").ok().hides("塘边要修");
    });
}

#[test]
fn a_job_of_2500_yuan_follows_the_yards_yes() {
    on_both(|town| {
        let road = Road::begin(town, "discuss");
        road.arrange("村委会");
        road.report(&take_task(&road.clerk, "/doorstep/"), &[]);
        road.approve();
        road.supervise(&["/look", "/check"]);
        road.pay();

        assert_eq!(road.finish("2,500 yuan"), (10, 9));
        assert_eq!(road.stages(), [Done, Open, Done, Done]);
        road.public(MATTER).says("预算2,500元，支出2,500元").says("由柳塆理事会管护");
        road.council.get("/f/ZX-2026-002/edit").ok();
    });
}

#[test]
fn a_job_of_5000_yuan_keeps_its_vote_postings_and_signatures() {
    on_both(|town| {
        let road = Road::begin(town, "discuss");
        road.talk("修六级石台阶，花5000元");
        road.job_page()
            .form_ending("/job")
            .set("doer", "村委会")
            .set("due", "2026-04-30")
            .send()
            .is(422)
            .shows("refusal-job-needs-vote");
        road.vote();

        let chosen = |page: Page| {
            attach(page.form_ending("/job"), "before", 1).set("source", "collective").set("nature", "repair")
        };
        chosen(road.job_page()).send().is(422).shows("refusal-job-needs-notice");
        town.at("2026-05-14 9:00");
        sweep(town);
        let form = chosen(take_task(&road.clerk, "/stages/build").open("/m/{number}/job").ok());
        for (sum, cause) in [("0", "请填写预算"), ("5001", "5,000元")] {
            form.clone().set("estimate", sum).send().is(422).says(cause);
        }
        road.send(form, &[]);

        town.at("2026-05-20 9:00");
        let page = take_task(&road.clerk, "/done");
        attach(page.form_ending("/done"), "after", 2).set("amount", "5001").send().is(422).says("最多能花5,000元");
        road.report(&page, &[("note", "六级都砌好了"), ("members", "村委会、理事会")]);
        assert_eq!(road.stages(), [Open, Ahead, Ahead, Ahead], "nobody has confirmed the acceptance");

        road.supervise(&["/confirm", "/check"]);
        road.approve();
        road.pay();
        road.supervise(&["/check"]);

        assert_eq!(road.finish("5,000 yuan"), (19, 21));
        assert_eq!(road.stages(), [Done, Open, Done, Done]);
        let project = follow(&town.visitor(), &road.public(MATTER).says("支出5,000元"), "/projects/");
        road.public(&format!("{}/account", project.path)).says("5月20日起公示");
        road.draft_disclosure().says("塘边要修（支出：5,000元");
    });
}

#[test]
fn jobs_of_one_matter_count_together_and_a_vote_brings_the_gates_back() {
    on_both(|town| {
        let road = Road::begin(town, "discuss");
        let more = || {
            road.job_page()
                .form_ending("/job")
                .set("title", "加个扶手")
                .set("doer", "村委会")
                .set("due", "2026-04-30")
                .set("estimate", "600")
                .send()
        };
        more().is(422).shows("refusal-job-needs-talk");
        road.arrange("村委会");
        more().is(422).says("合计3,100元");

        road.vote();
        assert_eq!(road.stages(), [Ahead; 4]);
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn the_doer_reports_and_only_a_neighbours_own_word_counts() {
    on_both(|town| {
        let road = Road::begin(town, "discuss");
        road.arrange(COUNCIL);
        let job = follow(&road.council, &road.council.get("/work/organisation").ok(), "/doorstep/");
        road.send(attach(job.form_ending("/done"), "after", 2), &[]);
        road.clerk.get("/work").ok().shows("work-kind-doorstep_bill");
        assert_eq!(road.stages(), [Done, Ahead, Ahead, Ahead]);

        let promise = road.public(MATTER).links("还没有人评").remove(0);
        for staff in [&road.clerk, &road.council] {
            Road::verdict_form(&staff.get(&road.slip)).unwrap().forge("is", "done").send().is(403);
        }

        Road::verdict_form(&road.neighbour.get(&promise)).unwrap().press("is", "done").is(303);
        assert_eq!(road.stages(), [Done, Ahead, Done, Ahead]);
        crate::doubt::say_not_yet(&road.neighbour, &promise);
        road.supervisor.get(&promise).form_ending("/check").press("is", "not").is(303);
        road.supervise(&["/look"]);
        assert_eq!(road.stages(), [Open, Ahead, Ahead, Ahead]);
        road.public(&road.slip).omits("status-completed");
        road.public(MATTER).omits("days-over");
        road.public(&job.path).shows("promise-disputed");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_job_that_a_release_finished_shows_as_finished_after_the_upgrade() {
    on_both(|town| {
        let road = Road::begin(town, "discuss");
        road.arrange("村委会");
        road.send(attach(take_task(&road.clerk, "/doorstep/").form_ending("/done"), "after", 2), &[]);
        town.deed(|deed| {
            let tx = &mut *deed.tx;
            tx.execute("DELETE FROM promise WHERE county_id = $1", &[])?;
            tx.execute("UPDATE matter SET is_small = FALSE, build = 'ahead' WHERE county_id = $1", &[])?;

            store::decide::promise::source::backfill_missing_promises(deed, uuid::Uuid::nil())?;
            deed.derive_stages()
        });
        assert_eq!(road.stages(), [Done, Ahead, Ahead, Ahead]);
        road.public(&road.slip).shows("need-slip-done");
    });
}

#[test]
fn the_yards_sum_limits_the_job_and_supervisions_doubt_holds_its_bill() {
    on_both(|town| {
        let road = Road::begin(town, "discuss");
        road.talk("清沟，花300元");
        let form =
            road.job_page().says("清沟，花300元").form_ending("/job").set("doer", "村委会").set("due", "2026-04-30");
        form.send().is(422).says("请打勾");
        let form = form.tick("is_agreed", "1");
        form.clone().set("estimate", "301").send().is(422).says("说的是300元");
        road.send(form, &[]);

        let job = take_task(&road.clerk, "/doorstep/");
        road.report(&job, &[]);
        let approval = take_task(&road.chair, "/bills/").form_ending("/approve");
        road.supervisor
            .get(&job.path)
            .form_ending("/look")
            .set("opinion", "根本没做")
            .press("verdict", "query")
            .is(303);
        road.send(road.clerk.get(&job.path).form_ending("/done"), &[("note", "已整改")]);
        approval.send().is(422).shows("refusal-bill-job-doubted");
        road.public(MATTER).says("根本没做").omits("status-completed");

        road.supervise(&["/look"]);
        road.approve();
        road.supervise(&["/check"]);
        road.pay();
        road.public(MATTER).shows("status-completed");
    });
}

#[test]
fn on_the_day_of_its_meeting_a_matters_row_leads_to_the_meeting() {
    on_both(|town| {
        let road = Road::begin(town, "do");
        let call = road.clerk.get("/talks/call?matter=ZX-2026-001").ok().form("/talks/call");
        call.set("venue", "葛家院子").set("held_on", "2026-04-13").send().is(303);
        let buttons = |label| road.clerk.get("/work").ok().links(label);

        town.at("2026-04-13 9:00");

        assert_eq!(buttons("记录会议").len(), 1);
        assert!(buttons("登记结果").is_empty());
    });
}

impl Road<'_> {
    /// A second raiser gets a promise with a day.
    fn promise_more(&self) {
        let form = self.public("/need?at=429990101201-H01&door=need").need_form().set("what", "塘边不好走");
        let need = crate::need::row(self.town, crate::need::code_of(&form.send().is(303)));
        let merge = crate::need_work::page_of(&self.clerk, &need).form_ending("/merge").untick("share_answer", "1");
        let answer = merge.set("number", "ZX-2026-001").send().is(303).follow().form_ending("/answer");
        answer.set("outcome", "do").set("due", "2026-04-15").send().is(303);
    }

    /// The job is only a part of what the second raiser was promised.
    fn arrange_part(&self, doer: &str) {
        self.send(self.prepare_job(doer).tick("is_part", "1"), &[("due", "2026-04-30")]);
    }

    fn draft_disclosure(&self) -> Page {
        self.town.at("2026-07-01 9:00");
        wugong::work::Worker::new(self.town.app.clone()).create_due_disclosures().unwrap();

        let clerk = self.town.staff(StaffRole::Committee, self.town.village);
        clerk.get("/disclosures?at=429990101201").ok().click("4月到6月村务公开").ok()
    }

    fn count_open_promises(&self) -> i64 {
        self.town
            .read(|tx| tx.fetch_number("SELECT COUNT(*) FROM promise WHERE county_id = $1 AND state = 'open'", &[]))
    }
}

#[test]
fn whoever_confirms_a_job_settles_the_ticked_promises_and_their_lateness_stays() {
    for is_unticked in [false, true] {
        on_both(|town| {
            let road = Road::begin(town, "discuss");
            road.promise_more();
            road.arrange_part(COUNCIL);
            assert_eq!(road.count_open_promises(), 2);

            town.at("2026-04-25 9:00");
            let council = town.signed_in(road.council_account);
            let form = attach(
                follow(&council, &council.get("/work/organisation"), "/doorstep/").form_ending("/done"),
                "after",
                2,
            );
            let other = form.value("also").unwrap().to_owned();
            let form = if is_unticked { form.untick("also", &other) } else { form };
            let refused = form.clone().set("day", "2026-05-01").send().is(422);
            assert_eq!(refused.form_ending("/done").value("also").is_none(), is_unticked);
            form.set("day", "2026-04-18").send().is(303);
            assert_eq!(road.count_open_promises(), i64::from(is_unticked));

            let supervisor = town.staff(StaffRole::Supervision, town.village);
            take_task(&supervisor, "-001/check").shows("job-unbilled").form_ending("/look").send().is(303);
            assert_eq!(road.count_open_promises(), 0);
            let verdicts =
                road.public(&road.slip).forms().into_iter().filter(|form| form.action.contains("/promises/"));
            assert_eq!(verdicts.map(|form| form.buttons().len()).sum::<usize>(), 3, "one yes, and a no for each");
            road.public(&format!("/promises/{other}")).says("4月18日报告完成").says("超期3天");

            let clerk = town.staff(StaffRole::Committee, town.village);
            take_task(&clerk, "#bill").shows("job-unbilled").form_ending("/free").send().is(303);
            assert!(!clerk.get("/work").ok().html().contains("#bill"));
            assert_eq!(town.verify().problems, []);
        });
    }
}

#[test]
fn no_result_settles_a_promise_with_a_residents_no() {
    on_both(|town| {
        let road = Road::begin(town, "discuss");
        road.promise_more();
        let other = crate::promise::newest(town);
        road.arrange_part("村委会");
        crate::promise::done(&road.clerk, &other).send().is(303);
        road.public(&road.slip).form_ending(&other).press("is", "not").is(303);

        let form = attach(take_task(&road.clerk, "/doorstep/").form_ending("/done"), "after", 2);
        assert_eq!(form.values("also"), [""; 0]);
        form.smuggle("also", other.trim_start_matches("/promises/")).send().is(303);

        road.public(&other).shows("promise-disputed");
        assert_eq!(road.count_open_promises(), 1);
    });
}

#[test]
fn a_book_that_opens_later_asks_for_the_bill_and_the_disclosure_counts_the_cost_once() {
    on_both(|town| {
        let road = Road::begin_without_book(town, "discuss");
        road.arrange("村委会");
        let form = attach(take_task(&road.clerk, "/doorstep/").form_ending("/done"), "after", 2);
        road.send(form, &[("cost", "2400")]);
        road.supervise(&["/look"]);
        assert!(!road.clerk.get("/work").ok().html().contains("#bill"));

        let book = crate::cash::opened_on(town, "20000", town.today().plus_days(-12));
        let form = follow(&road.clerk, &take_task(&road.clerk, "#bill"), &format!("{}/bills/new", book.path()));
        let form = attach(form.form_ending("/bills/new"), "photos", 3).set("amount", "2450");
        road.send(form, &[("purpose", "砂石"), ("payee", "石矶砂石场"), ("witness", "任大山")]);
        assert!(!road.clerk.get("/work").ok().html().contains("#bill"));
        road.approve();
        road.supervise(&["/check"]);
        road.pay();
        road.public(MATTER).says("支出2,450元");

        road.draft_disclosure().says("ZX-2026-001 塘边要修（支出：2,450元").hides("我们来办");
    });
}

#[test]
fn an_acceptance_settles_what_the_report_left_open() {
    on_both(|town| {
        let road = Road::begin(town, "discuss");
        road.talk("修六级石台阶，花5000元");
        road.vote();
        crate::promise::store_yes(town, road.slip.trim_start_matches("/s/"), "2026-05-01");
        town.at("2026-05-14 9:00");
        sweep(town);
        let job = attach(road.job_page().form_ending("/job"), "before", 1);
        road.send(job.set("source", "collective").set("nature", "repair"), &[]);

        let report = attach(take_task(&road.clerk, "/projects/").form_ending("/done"), "after", 2);
        assert_eq!(report.values("also").len(), 1, "the resolution is not offered");
        let other = report.first("also");
        road.send(report.untick("also", &other), &[("note", "砌好了"), ("members", "村委会")]);
        assert_eq!(road.count_open_promises(), 2);

        take_task(&road.supervisor, "-001/check").form_ending("/confirm").send().is(303);
        assert_eq!(road.count_open_promises(), 0);
    });
}

#[test]
fn the_two_committees_spend_only_within_the_countys_total_for_a_quarter() {
    on_both(|town| {
        let road = Road::begin(town, "do");
        let arrange = |estimate: &str| {
            let form = attach(road.job_page().form_ending("/job"), "before", 1).insist("by_committees", "1");
            form.set("title", "塘边要修")
                .set("doer", "村委会")
                .set("estimate", estimate)
                .set("due", "2026-04-30")
                .send()
        };
        road.job_page().omits("job-by-committees");
        assert_ne!(arrange("800").status, 303);

        crate::procedure::adopt(town, &[("doorstep", "3000"), ("township", "50000"), ("committee", "1000")]);
        arrange("1200").is(422).says("只剩1,000元");
        arrange("800").is(303).follow().ok().shows("summary-committees");
        let job = take_task(&road.clerk, "/doorstep/").shows("doorstep-by-committees");

        let township = town.staff(StaffRole::Township, town.township);
        township.get("/doorstep?at=429990101000").ok().choose("doorstep-list-committees").says("塘边要修");

        road.send(attach(road.clerk.get(&job.path).form_ending("/done"), "after", 2), &[]);
        let bill = follow(&road.clerk, &take_task(&road.clerk, "#bill"), "/bills/new").form_ending("/bills/new");
        let bill = attach(bill, "photos", 3).set("purpose", "石料").set("payee", "石矶砂石场").set("witness", "任大山");
        bill.clone().set("amount", "850").send().is(422);

        // Supervision signs before the payment, as for any other bill.
        let bill = bill.set("amount", "800").send().is(303).location().to_owned();
        road.chair.get(&bill).ok().offers_no("/approve");
        road.supervisor.get(&bill).form_ending("/check").send().is(303);
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_wrong_report_is_taken_back_once_its_bill_is_withdrawn() {
    on_both(|town| {
        let road = Road::begin(town, "discuss");
        road.arrange(COUNCIL);
        let job = take_task(&road.clerk, "/doorstep/");
        road.report(&job, &[]);
        road.public(MATTER).shows("status-completed");
        road.clerk.get(&job.path).choose("revision-link-write").shows("obstacle-billed");

        let bill = road.clerk.get(&job.path).open("/bills/{id}").form_ending("/withdraw");
        bill.set("reason", "还没办完").send().is(303);
        crate::correction::slip(&road.clerk, &job.path, "报告完成").send().is(303);

        road.public(MATTER).omits("status-completed");
        assert_eq!((road.count_open_promises(), town.verify().problems), (1, vec![]));
    });
}
