//! Each kind of matter passes the five stages on its own conditions. The committee chooses kind and place while it sorts.

use crate::need::{code_of, filled, row};
use crate::need_work::{answer, page_of};
use crate::page::{Page, Visitor};
use crate::passed::Passed;
use crate::resolution::{committee, post, resolve, resolved_and_posted, sweep};
use crate::survey;
use crate::town::{Town, on_both};
use civic::lifecycle::matter::Matter;
use civic::people::standing::StaffRole;
use civic::rules::DecisionBody;
use civic::stage::{Stage, StageState, StageStates};
use civic::token::StrEnum;
use store::lifecycle::matter::{self, PlaceListScope, ProgressFilter};

fn change_kind(who: &Visitor, number: &str, kind: &str) -> Page {
    let gate = format!("/m/{number}/stages/build");
    who.insist(&gate, &format!("{gate}/kind"), &[("kind", kind)])
}

/// Opens a stage as its first fact does, without such a fact.
pub fn begin_stage(town: &Town, matter: civic::id::MatterId, stage: Stage) {
    town.deed(move |uow| Ok(uow.enter_stage(matter, stage)?.unwrap()));
}

/// A matter that builds nothing, on its way through the stages.
struct Walk<'t> {
    town: &'t Town,
    passed: Passed,
}

impl<'t> Walk<'t> {
    /// Resolved and posted on 12 April.
    fn posted(town: &'t Town, kind: &str) -> Self {
        town.at("2026-04-12 21:00");
        survey::settle(town, 12);
        let walk = Self { town, passed: town.passed(DecisionBody::GroupMeeting, "2026-04-12", 35) };
        walk.page("/stages/build").form_ending("/kind").set("kind", kind).send().is(303);
        let who = committee(town);
        post(&who, &resolve(&who, &walk.passed), "2026-04-12");
        walk.shut("build", "决议公示期满");
        walk
    }

    fn disclosed(town: &'t Town, kind: &str) -> Self {
        let walk = Self::posted(town, kind);
        town.at("2026-04-29 9:00");
        assert_eq!(sweep(town), 1);
        walk
    }

    fn managed(town: &'t Town, kind: &str) -> Self {
        let walk = Self::disclosed(town, kind);
        walk.shut("manage", "“共建”已经开始");
        walk.keep_promise();
        assert_eq!(walk.matter().stages.build, StageState::Done);
        assert!(walk.page("?all=1").html().contains("id=\"build\""), "the kept promise stands under its stage");
        walk
    }

    /// A service whose only promise the committee gave up.
    fn given_up(town: &'t Town) -> Self {
        let walk = Self::disclosed(town, "service");
        walk.begin(Stage::Build);
        walk.page("/stages/build")
            .open("/promises/{id}/done")
            .ok()
            .form_ending("/give-up")
            .set("reason", "请不到人")
            .send()
            .is(303);
        walk.page("").shows("matter-given-up").shows("status-stopped");
        walk.shut("manage", "决议里答应的事都办到了");
        assert_eq!(walk.matter().stages.build, StageState::Open);
        walk
    }

    fn waive_promises(&self) {
        let gate = self
            .town
            .staff(StaffRole::Township, self.town.township)
            .get(&format!("/m/{}/stages/manage", self.passed.number))
            .ok();
        gate.form_ending("/waive")
            .set("condition", "promises")
            .set("name", "李国平 副镇长")
            .set("reason", "改由学校来办")
            .send()
            .is(303);
    }

    fn answer_need(&self) {
        let (town, id) = (self.town, self.passed.matter);
        let needs = town.read(move |tx| store::intake::need::list_by_matter(tx, id));
        // The fixture's owner has no account, so the need's page would not open.
        let need = civic::intake::need::Need { owner: None, ..needs[0].clone() };
        town.deed(move |deed| deed.update(&need, civic::record::AuditVerb::Change));
        answer(&committee(town), &needs[0], "照决议办").is(303);
    }

    fn matter(&self) -> Matter {
        let id = self.passed.matter;
        self.town.read(move |tx| tx.get(id))
    }

    fn page(&self, tail: &str) -> Page {
        committee(self.town).get(&format!("/m/{}{tail}", self.passed.number)).ok()
    }

    /// The kinds of the matter's own waits that have begun.
    fn next(&self) -> Vec<String> {
        let (id, today) = (self.passed.matter, self.town.today());
        let sql = "SELECT kind FROM wait WHERE county_id = $1 AND noun_id = $2 AND from_on <= $3";
        let kinds: Vec<(String,)> = self.town.read(move |tx| tx.fetch_all(sql, store::args![id, today]));
        kinds.into_iter().map(|(kind,)| kind).collect()
    }

    fn keep_promise(&self) {
        let id = self.passed.matter;
        if self.matter().kind == civic::stage::MatterKind::Allocation {
            let (town, cash) = (self.town, crate::cash::opened(self.town, "900"));
            let (who, bill) = (committee(town), crate::bill::written(town, cash, "", "石矶粮店", "900"));
            let link = crate::bill::step(&who, &bill, "resolution");
            link.clone().set("resolution", &link.first("resolution")).send().is(303);
            crate::bill::sign(town, &bill);
            crate::bill::step(&who, &bill, "pay").set("reference", "ZZ1").send().is(303);
        }
        let promise = self.town.read(move |tx| store::decide::promise::list_by_matter(tx, id))[0].id;
        committee(self.town)
            .get(&format!("/promises/{promise}/done"))
            .ok()
            .form_ending("/done")
            .set("note", "照决议办了")
            .send()
            .is(303);
    }

    fn shut(&self, stage: &str, missing: &str) {
        let gate = committee(self.town).get(&format!("/m/{}/stages/{stage}", self.passed.number)).ok();
        gate.says(missing).hides(&format!("{missing}已满足")).shows("gate-missing-note");
    }

    fn may_open(&self, stage: &str) {
        committee(self.town).get(&format!("/m/{}/stages/{stage}", self.passed.number)).ok().omits("condition-missing");
        self.says_nothing_of_works();
    }

    fn begin(&self, stage: Stage) {
        self.may_open(stage.as_str());
        begin_stage(self.town, self.passed.matter, stage);
    }

    fn says_nothing_of_works(&self) {
        let tails = [
            "",
            "/stages/build",
            "/stages/manage",
            "/stages/evaluate",
            "/stages/share",
            "/survey",
            "/rectify",
            "/benefit",
            "/case",
        ];
        for page in tails.map(|tail| self.page(tail)) {
            ["验收", "决算", "建好", "建设中", "开工", "项目"].into_iter().fold(page, Page::hides);
        }
    }

    fn surveyed(&self) {
        assert_eq!(self.next(), ["matter_evaluate"]);
        assert!(self.page("/stages/evaluate").links("").contains(&format!("/m/{}/survey", self.passed.number)));
        let path = survey::begun(&committee(self.town), &self.passed.number);
        self.shut("share", "做过满意度调查");
        self.town.at("2026-06-01 9:00");
        committee(self.town).get(&format!("{path}/keep")).ok().form_ending("/close").send().is(303);
    }

    fn shared(&self, manage: StageState) {
        assert!(self.page("/stages/share").links("").contains(&format!("/m/{}/case", self.passed.number)));

        let who = committee(self.town);
        let case_form = || who.get(&format!("/m/{}/case", self.passed.number)).ok();
        assert_eq!(crate::statement_limits::measure_page(self.town, "/m/{number}/case", case_form).1, None);

        survey::published(&who, &self.passed.number);
        self.says_nothing_of_works();
        let done = StageState::Done;
        assert_eq!(self.matter().stages, StageStates { build: done, manage, evaluate: done, share: done });
        self.town.visitor().get("/waivers").ok().shows("waivers-none");
        assert_eq!(self.town.verify().problems, []);
    }
}

#[test]
fn a_service_that_was_given_up_is_carried_out_after_all() {
    on_both(|town| {
        let walk = Walk::given_up(town);
        walk.page("/stages/build")
            .open("/promises/{id}/done")
            .ok()
            .omits("promise-give-up-send")
            .omits("promise-later-day");
        walk.keep_promise();
        assert_eq!(walk.matter().stages.build, StageState::Done);
        walk.may_open("manage");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_waiver_ends_the_building_of_a_service_that_was_given_up() {
    on_both(|town| {
        let walk = Walk::given_up(town);
        walk.waive_promises();
        assert_eq!(walk.matter().stages.build, StageState::Done);
        walk.page("").shows("matter-given-up-waived").shows("promise-state-given_up");
        walk.may_open("manage");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_waiver_does_not_end_the_building_while_a_promise_is_owed() {
    on_both(|town| {
        let walk = Walk::disclosed(town, "service");
        walk.begin(Stage::Build);
        walk.waive_promises();
        assert_eq!(walk.matter().stages.build, StageState::Open);
    });
}

#[test]
fn a_service_gets_a_keeper_and_is_shared_without_a_waiver() {
    on_both(|town| {
        let walk = Walk::managed(town, "service");
        walk.shut("evaluate", "已登记管护方");
        assert_eq!(walk.next(), ["matter_manage"]);
        let form = walk
            .page("/stages/manage")
            .open("/m/{number}/facility")
            .ok()
            .hides("项目")
            .omits("facility-warranty")
            .form_ending("/facility");
        let form = form
            .set("name", "课后照看")
            .set("kind", "venue")
            .set("spot", "活动室")
            .set("owner", "村集体")
            .set("user", "有娃的各户");
        let form = form.set("manager", "村委会").set("contact", "村部").set("standard", "开到天黑");
        form.send().is(303).follow().ok().says("课后照看");
        walk.surveyed();
        walk.shared(StageState::Open);
    });
}

#[test]
fn a_rule_is_tried_for_thirty_days_and_shared_without_a_waiver() {
    on_both(|town| {
        let walk = Walk::managed(town, "rule");
        town.at("2026-05-12 23:00");
        walk.shut("evaluate", "试行期满了");
        walk.page("/stages/evaluate").says("要等到5月13日");
        walk.page("").shows("status-completed");
        assert!(walk.next().is_empty());
        town.at("2026-05-13 0:10");
        walk.surveyed();
        walk.shared(StageState::Open);
    });
}

#[test]
fn an_allocation_answers_everybody_and_is_shared_without_a_waiver() {
    on_both(|town| {
        let walk = Walk::managed(town, "allocation");
        // The end of the work has answered its need.
        walk.may_open("evaluate");
        walk.surveyed();
        walk.shared(StageState::Done);
    });
}

#[test]
fn a_promise_kept_early_skips_no_gate() {
    on_both(|town| {
        let walk = Walk::posted(town, "service");
        walk.keep_promise();
        walk.shut("manage", "“共建”已经开始");

        town.at("2026-04-29 9:00");
        sweep(town);
        assert_eq!(walk.matter().stages.build, StageState::Done);
        walk.may_open("build");
        assert_eq!(walk.matter().stages.build, StageState::Done);
    });
}

#[test]
fn works_with_a_project_stay_works_whoever_asks() {
    on_both(|town| {
        let (who, passed, _) = crate::project::building(town);
        for who in [who, town.staff(StaffRole::Township, town.township)] {
            who.get(&format!("/m/{}/stages/manage", passed.number)).ok().omits("kind-wrong");
            change_kind(&who, &passed.number, "service").is(422).shows("refusal-kind-project");
        }
    });
}

#[test]
fn after_a_resolution_only_the_township_drops_the_conditions_of_works_and_no_project_follows() {
    on_both(|town| {
        let (who, passed, ..) = resolved_and_posted(town);
        let draft = crate::project::draft(&who, &passed.number, "青农财〔2026〕15号");
        let another = who.get(&format!("/m/{}/project", passed.number)).ok().form_ending("/project");
        change_kind(&who, &passed.number, "service").is(422).shows("refusal-kind-decided");
        change_kind(&town.staff(StaffRole::Township, town.township), &passed.number, "service").is(303);
        town.visitor().get(&format!("/m/{}", passed.number)).ok().says("按服务类程序办理");
        who.get(&draft).ok().form_ending("/publish").send().shows("refusal-project-not-works");
        crate::project::road(crate::project::said(another), "").send().is(422).shows("refusal-project-not-works");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_service_that_turns_out_to_be_works_passes_the_gates_of_works() {
    on_both(|town| {
        let walk = Walk::managed(town, "service");
        change_kind(&committee(town), &walk.passed.number, "works").is(303);
        assert_eq!(walk.matter().stages, StageStates::NONE_STARTED);
        walk.shut("build", "每项支出都有资金来源");
        walk.shut("manage", "工程验收合格");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn sorting_chooses_the_place_and_lists_counts_and_search_follow() {
    on_both(|town| {
        let (who, anybody) = (committee(town), town.visitor());
        let need = row(town, code_of(&filled(&anybody, "娃放学没人管", "活动室").send().is(303)));
        let form = page_of(&who, &need).ok().says("整个竹溪村").form_ending("/sort").set("outcome", "discuss");
        let form = form.set("title", "课后照看").set("public_text", "想让活动室开到天黑");
        let again = form.clone().forge("place", "429990101202").send().is(422).says("请选择一项");
        assert_eq!(again.form_ending("/sort").value("title"), Some("课后照看"));

        form.set("place", "429990101201-H02").send().is(303);
        let (id, village) = (need.matter, town.village);
        let sorted = town.read(move |tx| tx.get(id));
        assert_eq!((need.place, sorted.place), (town.hamlet, town.hamlet_2));
        let places = [
            PlaceListScope::Near(town.hamlet, village),
            PlaceListScope::Near(town.hamlet_2, village),
            PlaceListScope::Village(village),
        ];
        assert_eq!(
            places.map(|within| town
                .read(move |tx| matter::count_by_state(tx, within))
                .count_matching(ProgressFilter::Anywhere)),
            [0, 1, 1]
        );
        anybody.get("/p/429990101201-H01/matters").ok().hides("课后照看");
        anybody.get("/p/429990101201-H02/matters").ok().says("课后照看");
        anybody.get("/search?q=照看&at=429990101201-H02").ok().says("天黑");
        anybody.get("/search?q=照看&at=429990101201-H01").ok().says("柳塆没有找到");
        who.get("/work").ok().says("课后照看");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_past_stage_leaves_the_matters_page_only_while_nothing_is_owed() {
    on_both(|town| {
        let walk = Walk::disclosed(town, "service");
        let shown = |page: Page| ["decide", "build"].map(|id| page.html().contains(&format!("<li id=\"{id}\"")));
        assert_eq!(shown(walk.page("").omits("matter-whole")), [true, false]);
        walk.begin(Stage::Build);
        assert_eq!(shown(walk.page("")), [true, true], "the need has no answer");
        walk.answer_need();
        assert_eq!(shown(walk.page("").says("会上定的").says("前面还有：共谋")), [false, true]);
        assert_eq!(shown(walk.page("").open("/m/{number}").ok().omits("matter-whole")), [true, true]);
        assert_eq!(shown(walk.page("/stages/decide").says("会上定的")), [true, false]);
        crate::poll::made(&committee(town), &walk.passed.number);
        assert_eq!(shown(walk.page("")), [true, true], "a poll runs");
        town.at("2026-12-30 9:00");
        walk.waive_promises();
        walk.begin(Stage::Manage);
        assert_eq!(shown(walk.page("")), [true, true], "the promise is late");
    });
}

#[test]
fn works_that_go_on_by_waivers_show_each_one_and_are_not_called_built() {
    on_both(|town| {
        let (_, passed, ..) = resolved_and_posted(town);
        let (township, matter) = (town.staff(StaffRole::Township, town.township), format!("/m/{}", passed.number));
        for stage in [Stage::Build, Stage::Manage] {
            let gate = format!("{matter}/stages/{}", stage.as_str());
            while let Some(form) = township.get(&gate).forms().into_iter().find(|form| form.action.ends_with("/waive"))
            {
                form.clone()
                    .set("condition", &form.first("condition"))
                    .set("name", "李国平")
                    .set("reason", "汛期快到了")
                    .send()
                    .is(303);
            }
            begin_stage(town, passed.matter, stage);
        }
        let html = town
            .visitor()
            .get(&matter)
            .shows("matter-now-not-accepted")
            .omits("status-completed")
            .omits("matter-next-manage")
            .html();
        let later = html.split_once("<li id=\"build\"").unwrap().1;
        assert!(later.matches("id=\"waiver-").count() > 2 && !later.contains("class=\"fold\""), "{later}");
    });
}
