//! Steps of the county's year that take one form, however many organisations, places or remarks they concern.

use crate::field_survey::{host_form, opened, paste_form};
use crate::organisations_act::{confirm, import};
use crate::page::{Form, Page, Visitor};
use crate::programme::programme;
use crate::responsibility::assign;
use crate::town::{Town, on_both};
use crate::wind_up::take_task;
use civic::id::{OrganisationId, PlaceId};
use civic::people::organisation::OrganisationKind;
use civic::people::standing::StaffRole::{Committee, County, Township};
use serde_json::json;
use std::collections::BTreeSet;

const PLAN_IN_WORD: &[u8] = include_bytes!("../../../table/tests/files/python-docx.docx");
const SHEET: &str = "/organisations/accounts";
const DESK: &str = "/work/organisation";
const LONG_REMARK: &str = "孙家到李家畈的路坑多，下雨天骑车不好走";

fn list_password_links(slips: &Page) -> BTreeSet<String> {
    let links = slips.links("/staff-link/").into_iter();
    links.map(|link| link[link.find("/staff-link/").unwrap()..].to_owned()).collect()
}

fn name_field(id: OrganisationId) -> String {
    format!("name-{}", id.uuid().as_u128())
}

#[test]
fn six_organisations_get_their_accounts_on_one_sheet_of_slips() {
    on_both(|town| {
        let office = town.put_organisation(OrganisationKind::Office, "县文明办", town.root);
        let branches = (1..=5)
            .map(|n| town.put_organisation(OrganisationKind::Intellectuals, &format!("第{n}分会"), town.township));
        let all: Vec<_> = branches.chain([office]).collect();
        let county = town.staff(County, town.root);
        let count_terms = || town.read(|tx| tx.fetch_number("SELECT COUNT(*) FROM term WHERE county_id = $1", &[]));

        let blank = county.get("/organisations").open("/organisations/accounts").form(SHEET);
        assert_eq!(blank.typed(), [name_field(office).as_str(), "until"], "an association names no person");
        let form = all.iter().fold(blank, |form, id| form.tick("organisation", &id.to_string()));
        form.send().is(422);
        let form = form.set(&name_field(office), "孟霞");
        form.clone().set("until", "2040-01-01").send().is(422);
        assert_eq!(count_terms(), 0);

        let links = list_password_links(&form.send().ok().says("孟霞").says("第5分会"));
        assert_eq!(links.len(), 6);
        form.send().is(422).shows("links-nobody");
        assert_eq!(count_terms(), 6);

        let password = "shui guan zhan 8 hao men";
        let link = links.first().unwrap();
        let entry = town.visitor().get(link).ok().form(link).set("password", password).set("again", password);
        entry.send().is(303).follow().is(303).follow().says("您代表");

        // A lost sheet is made anew, but never for an account that is in use.
        form.clone().forge("renew", "1").send().is(422).shows("accounts-not-offered");
        let blank = county.get(SHEET).form(SHEET).tick("renew", "1");
        let again =
            blank.values("organisation").into_iter().fold(blank.clone(), |form, id| form.tick("organisation", id));
        assert_eq!(list_password_links(&again.send().ok()).len(), 5);
        assert_ne!(town.visitor().get(links.last().unwrap()).status, 200);
        assert_eq!(count_terms(), 6);
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn the_sheet_offers_only_the_organisations_that_its_user_keeps() {
    on_both(|town| {
        town.put_organisation(OrganisationKind::Worthies, "乡贤会", town.village);
        let supervision = town.put_organisation(OrganisationKind::SupervisionCommittee, "竹溪监督小组", town.village);
        let next_door = town.put_organisation(OrganisationKind::Worthies, "梨园乡贤会", town.village_2);
        let committee = town.staff(Committee, town.village);

        let form = committee.get(SHEET).says("乡贤会").hides("竹溪监督小组").hides("梨园乡贤会").form(SHEET);
        for foreign in [supervision, next_door] {
            form.clone().forge("organisation", &foreign.to_string()).send().is(422).shows("accounts-not-offered");
        }
        committee.get(&format!("{SHEET}?at=429990000000")).is(403);
        town.staff(Township, town.township).get(SHEET).hides("竹溪监督小组").says("梨园乡贤会");
    });
}

#[test]
fn one_form_says_where_which_associations_are_needed() {
    on_both(|town| {
        let county = town.staff(County, town.root);
        let open = || county.get("/coverage").open("/coverage/judge");
        let blank = open().form("/coverage/judge");
        let places = blank.values("at");
        assert!(places.len() > 1);

        let form = blank
            .clone()
            .tick("kind", "chamber")
            .tick("kind", "intellectuals")
            .set("should", "yes")
            .set("reason", "方案第二条");
        form.send().is(422);
        form.clone().forge("at", "429990101201").send().is(422);
        let form = places.iter().fold(form, |form, code| form.tick("at", code));
        assert_eq!(form.clone().set("reason", "").send().is(422).form("/coverage/judge").values("at"), places);
        form.send().is(303).follow().says(&format!("{}个里有0个", 2 * places.len()));
        open().shows("coverage-judge-now");

        county
            .get("/coverage/judge?at=429990101000")
            .form("/coverage/judge")
            .tick("at", "429990101201")
            .tick("kind", "worthies")
            .set("should", "yes")
            .set("reason", "在外的人多")
            .send()
            .is(303)
            .follow()
            .says("3个里有0个");
        assert_eq!(town.verify().problems, []);
    });
}

/// Eleven households of a village answer at the door. Eight are content.
fn collect_remarks(town: &Town, village: PlaceId, remarks: &[&str]) {
    let blank = take_task(&town.staff(Committee, village), "survey_collect").form_ending("/visit");
    let remarks: Vec<_> = remarks.iter().map(|words| json!([3, words])).collect();
    let sums = json!({"sheets": 11, "counters": {"q3": {"valid": 11, "boxes": [8, 3]}}, "not_asked": {}, "invalid": {}, "remarks": remarks});

    let form = blank.boxes().iter().fold(blank.clone(), |form, (name, id)| form.tick(name, id));
    form.add_by_script("batch", &json!({"fieldwork": {}, "sums": sums}).to_string()).send().is(303);
}

fn settle_two_villages(town: &Town) {
    for (at, lane) in [(town.hamlet, "南巷"), (town.village_2, "北巷")] {
        for n in 0..11 {
            town.villager(at, town.household(at, &format!("{lane}{n}号")), "葛秋");
        }
    }
}

/// The group of the page that holds a remark.
struct Group(usize);

impl Group {
    fn find(page: &Page, remark: &str) -> Self {
        Self(page.html().split("<section class=\"slip\">").skip(1).position(|part| part.contains(remark)).unwrap())
    }

    fn field(&self, name: &str) -> String {
        if self.0 == 0 { name.to_owned() } else { format!("{name}-{}", self.0) }
    }

    fn spot(&self, village: PlaceId) -> String {
        format!("{}-{}", self.field("spot"), village.uuid().as_u128())
    }

    fn decide(&self, form: Form, outcome: &str, summary: &str) -> Form {
        form.set(&self.field("outcome"), outcome).set(&self.field("summary"), summary)
    }
}

fn open_need(committee: &Visitor, summary: &str) -> Page {
    committee.get("/needs").click(summary).ok()
}

#[test]
fn twenty_remarks_take_one_form_and_each_village_learns_the_survey_and_its_own_spot() {
    on_both(|town| {
        settle_two_villages(town);
        let county = town.staff(County, town.root);
        let survey = opened(town, paste_form(&county));
        let shared = ["路灯不亮", "路灯太少", "想通公交", "垃圾没人收", "水压低", "想要个球场", "没有快递点", "信号差"];
        collect_remarks(town, town.village, &[&shared[..], &[LONG_REMARK, "天一黑就不敢出门"]].concat());
        collect_remarks(town, town.village_2, &[&shared[..], &["巷口路灯坏了", "想学跳舞"]].concat());

        town.at("2026-04-27 9:00");
        let county = town.staff(County, town.root);
        host_form(&county, &survey, "/close")
            .send()
            .is(303)
            .follow()
            .says("答这题的22份里有16份，占73%")
            .shows("survey-share-households");

        let page = county.get(&format!("{survey}/words")).ok();
        let blank = page.form_ending("/words");
        assert_eq!(blank.boxes().len(), 20);
        blank.send().is(422).shows("survey-groups-none");

        let [lamps, road, dark] = ["路灯不亮", LONG_REMARK, "天一黑"].map(|remark| Group::find(&page, remark));
        let join = |form: Form| {
            form.set(&dark.field("outcome"), &format!("group-{}", lamps.0)).set(&dark.field("summary"), "")
        };
        join(blank.clone()).send().is(422).shows("survey-group-undecided");
        blank.clone().set(&road.field("summary"), "道路坑洼").send().is(422);

        let groups = blank.picked().into_iter().filter(|name| name.starts_with("outcome")).count();
        let form = (0..groups).map(Group).fold(blank.clone(), |form, group| {
            group.decide(form, "reason", &format!("第{}类愿望", group.0)).set(&group.field("reason"), "明年再议")
        });
        let form = road.decide(lamps.decide(join(form), "need", "夜里没有照明"), "need", "道路坑洼");
        let form = form.set(&lamps.spot(town.village), "石桥头").set(&lamps.spot(town.village_2), "北巷口");

        // A fault stands at its own group, and saves none of the others.
        form.clone().set(&road.spot(town.village), LONG_REMARK).send().is(422).shows("refusal-survey-verbatim");
        let refused =
            form.clone().set(&road.field("summary"), LONG_REMARK).send().is(422).shows("refusal-survey-verbatim");
        assert!(refused.html().contains(&format!("href=\"#f-{}\"", road.field("summary"))));
        town.visitor().get(&survey).hides("夜里没有照明");

        form.set(&road.spot(town.village), "孙家到李家畈").send().is(303).follow().shows("survey-remarks-none");
        town.visitor().get(&survey).says("道路坑洼").says("明年再议").hides("李家畈").hides("石桥头");

        let committee = town.staff(Committee, town.village);
        let need = open_need(&committee, "道路坑洼").says("孙家到李家畈").hides("骑车").omits("raised-via-paper");
        assert_eq!(need.links("来自调研“赶集”"), [survey]);
        open_need(&committee, "夜里没有照明").says("石桥头").hides("北巷口");
        open_need(&town.staff(Committee, town.village_2), "夜里没有照明").says("北巷口").hides("石桥头");

        // Nobody raised a survey's need, so it shares the answer of the matter that it joins.
        let answer = need.form_ending("/sort").set("outcome", "do").set("title", "修村里的路").set("reply", "我们来办");
        answer.send().is(303);
        let merge = open_need(&committee, "夜里没有照明").form_ending("/merge").untick("share_answer", "1");
        merge.set("number", "ZX-2026-001").send().is(303).follow().says("我们来办");
        let open = "SELECT COUNT(*) FROM wait WHERE county_id = $1 AND kind = 'need_answer'";
        assert_eq!(town.read(move |tx| tx.fetch_number(open, &[])), 0);
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_talk_that_agreed_before_the_matter_existed_counts_once_its_point_is_merged() {
    for has_agreed in [true, false] {
        on_both(|town| {
            crate::procedure::adopt(town, &[("doorstep", "3000")]);
            let clerk = town.staff(Committee, town.village);
            let call = clerk
                .get("/talks/call?at=429990101201-H01")
                .form("/talks/call")
                .set("venue", "葛家院子")
                .send()
                .is(303);
            let talk = call.location().split('?').next().unwrap();
            let note = clerk.get(&format!("{talk}/note")).form_ending("/point");
            note.set("point", "修六级石台阶，花2500元").set("kind", "need").send().is(303);
            let end = clerk.get(&format!("{talk}/end")).form_ending("/end").set("kept_by", "小熊");
            end.press("agreed", if has_agreed { "1" } else { "0" }).is(303);

            let raised = crate::need::filled(&town.visitor(), "塘边不好走", "塘边").send().is(303);
            let sort = crate::need_work::page_of(&clerk, &crate::need::row(town, crate::need::code_of(&raised)))
                .form_ending("/sort");
            sort.set("outcome", "discuss").set("title", "塘边要修").set("reply", "大家商量").send().is(303);
            let job = || {
                let form = clerk.get("/m/ZX-2026-001/job").form_ending("/job");
                form.set("doer", "村委会").set("due", "2026-04-30").insist("is_agreed", "1")
            };
            job().set("title", "修台阶").set("estimate", "2500").send().is(422).shows("refusal-job-needs-talk");

            open_need(&clerk, "修六级石台阶").form_ending("/merge").set("number", "ZX-2026-001").send().is(303);
            if !has_agreed {
                job().send().is(422).shows("refusal-job-needs-talk");
                return;
            }
            job().set("estimate", "2900").send().is(422).says("2,500元");
            job().send().is(303).follow().says("预算2,500元");
            assert_eq!(town.read(|tx| tx.fetch_number("SELECT COUNT(*) FROM meeting WHERE county_id = $1", &[])), 1);
            assert_eq!(town.verify().problems, []);
        });
    }
}

#[test]
fn an_office_announces_surveys_and_selects_while_it_owns_a_task() {
    on_both(|town| {
        settle_two_villages(town);
        let (county, plan) = programme(town);
        let [office, firm] = [(OrganisationKind::Office, "县文明办"), (OrganisationKind::Firm, "嘉禾米业")]
            .map(|(kind, name)| town.signed_in(town.term_account(town.put_organisation(kind, name, town.root))));
        let is_barred = |who: &Visitor| {
            who.get(DESK).omits("survey-begin");
            for path in ["/announcements/new", "/surveys/new"] {
                who.get(path).is(403);
            }
        };
        is_barred(&office);

        let table = "工作任务,牵头单位,完成时限\n开展大调研,县文明办,2026-06-30\n收购稻谷,嘉禾米业,2026-06-30";
        confirm(&import(&county, &format!("{plan}/tasks/import"), table).ok()).is(303);
        is_barred(&firm);

        let desk = office.get(DESK).ok();
        let notice = office
            .get(desk.links("").iter().find(|link| *link == "/announcements/new").unwrap())
            .form("/announcements/new");
        let notice =
            notice.set("at", "429990000000").set("title", "大调研开始了").set("plain", "四月里各村入户问意见。");
        notice.send().is(303).follow().says("县文明办：大调研开始了");

        let selection = desk
            .open("/surveys/new")
            .open("/surveys/new?template=selection")
            .form("/surveys/new")
            .set("title", "一村一特色")
            .set("level", "village");
        let selection = selection
            .set("bar", "70")
            .set("criteria", "实惠 60\n长久 40")
            .set("paper_judges", "甲镇代表\n乙镇代表\n丙镇代表");
        selection
            .set("entries_until", "2026-04-28")
            .set("until", "2026-04-30")
            .send()
            .is(303)
            .follow()
            .says("县文明办");

        // The villages collect. Nobody can show the office the households, and it speaks for no resident.
        let survey = opened(town, paste_form(&office));
        collect_remarks(town, town.village, &[]);
        assert!(county.get(&survey).forms().iter().all(|form| !form.action.ends_with("/confirm")));
        office.get(&format!("{survey}/visit?area=0")).is(303).follow().hides("南巷").shows("survey-release-never");
        office.get("/talks/call?at=429990101201").is(403);

        let task = office.get(DESK).click("开展大调研").path;
        county.get(&task).form_ending("/drop").set("reason", "改由别处办").send().is(303);
        is_barred(&office);
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn the_leading_group_continues_its_programme_once_and_its_draft_report_reaches_the_office() {
    on_both(|town| {
        let (county, plan) = programme(town);
        let [id, other] =
            ["领导小组", "别的小组"].map(|name| town.put_organisation(OrganisationKind::LeadingGroup, name, town.root));
        assign(&county, &plan, "lead", id).is(303);
        let group = town.signed_in(town.term_account(id));

        let next = group.get(&plan).open("/programmes/new").ok();
        town.signed_in(town.term_account(other)).get(&next.path).is(403);
        group.get("/programmes/new").is(403);
        let form = next.form("/programmes/new");
        form.clone().forge("follows", "").send().is(403);
        form.clone().forge("at", "429990101000").send().is(422);
        form.clone().set("from", "2025-01-01").send().is(422).says("要晚于");

        let continued = form.send().is(303).follow().says("领导小组");
        group.get(&next.path).form("/programmes/new").send().is(422).shows("refusal-programme-continued");
        continued.open("/programmes/new").form("/programmes/new").send().is(422).shows("refusal-programme-not-begun");

        let report =
            group.get("/annual-reports/new").form("/annual-reports/new").set("subject", &town.root.to_string());
        let draft = report.send().is(303).location().to_owned();
        let township = town.staff(Township, town.township);
        assert!(!township.get("/work").html().contains(&draft));
        let duty = county.get("/work").shows("work-kind-report_publish");
        assert!(duty.links("").contains(&draft));

        county.get(&draft).form(&draft).send().is(303);
        county.get("/work").omits("work-kind-report_publish");

        let below =
            township.get("/annual-reports/new").form("/annual-reports/new").send().is(303).location().to_owned();
        assert!(township.get("/work?kind=report_publish").html().contains(&below));
        assert!(!county.get("/work?kind=report_publish").html().contains(&below), "no office sees a draft from below");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_plan_in_word_is_read_from_its_table() {
    on_both(|town| {
        town.put_organisation(OrganisationKind::Intellectuals, "县知联会", town.root);
        town.put_organisation(OrganisationKind::LeadingGroup, "领导小组", town.root);
        let county = town.staff(County, town.root);
        let upload =
            |form: Form, bytes: &[u8]| form.upload("file", "方案.docx", "application/octet-stream", bytes).send();
        let blank = || county.get("/programmes/import").form("/programmes/import");

        let without_table = pdf::document::render_docx(&pdf::document::PrintableDocument::default()).unwrap();
        upload(blank(), &without_table).is(422).shows("table-word-unread");
        upload(paste_form(&county), PLAN_IN_WORD).is(422).shows("survey-file-other");

        let draft = upload(blank(), PLAN_IN_WORD).ok().form("/programmes/new");
        let draft =
            draft.set("name", "同心行动").set("brand", "一起办").set("goals", "把小事办好").set("plan", "江办1号");
        let page = draft.send().is(303).follow().hides("内部掌握").hides("摸底");
        for told in ["建好18个分会", "举办骨干培训", "开展大调研", "开展综合评选", "各乡镇", "6月30日"]
        {
            assert!(page.text().contains(told), "{told}");
        }
    });
}
