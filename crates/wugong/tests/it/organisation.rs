//! Organisations: a register by place and kind, what they do in numbers, and how far associations are where they should be.

use crate::page::{Page, Visitor};
use crate::revision::{edit, name_field};
use crate::town::{Town, on_both};
use civic::people::standing::StaffRole;

/// Enters an organisation and takes it to work; its page.
pub fn enter(staff: &Visitor, at: &str, kind: &str, name: &str) -> String {
    let page = staff.get(&format!("/organisations/new?at={at}")).ok();
    let form = page.form("/organisations/new").set("at", at).set("kind", kind).set("name", name);
    form.set("contact", "村部办公室").send().is(303).location().to_owned()
}

/// Moves an organisation on, from that day.
pub fn move_on(staff: &Visitor, page: &str, to: &str, since: &str) -> Page {
    let form = staff.get(&format!("{page}/keep")).ok().form_ending("/move");
    form.insist("state", to).set("since", since).send()
}

/// Marks an organisation as running, as its first activity does, without one that would count.
pub fn start_running(town: &Town, page: &str) {
    let id = civic::id::OrganisationId::parse(page.trim_start_matches("/organisations/")).unwrap();
    town.deed(move |uow| {
        let running = uow.get(id)?.mark_active().unwrap();
        uow.update(&running, civic::record::AuditVerb::Change)
    });
}

/// An association of the county at work, and its branch in 竹溪村 that is at work too.
pub fn association(town: &Town) -> (Visitor, String, String) {
    let county = town.staff(StaffRole::County, town.root);
    let whole = enter(&county, "429990000000", "intellectuals", "嘉禾县知联会");
    let id = whole.trim_start_matches("/organisations/").to_owned();
    let committee = town.staff(StaffRole::Committee, town.village);
    let form = committee.get("/organisations/new?at=429990101201").ok().form("/organisations/new");
    let form = form.set("kind", "intellectuals").set("name", "竹溪村知联会分会").set("contact", "村部办公室");
    let branch = form.set("parent", &id).tick("branch", "1").send().is(303).location().to_owned();
    for page in [&whole, &branch] {
        move_on(&county, page, "established", "2026-04-12").is(303);
        start_running(town, page);
    }
    (committee, whole, branch)
}

/// Enters an activity that was held.
pub fn activity(staff: &Visitor, page: &str, kind: &str, matter: &str) -> Page {
    let form = staff.get(&format!("{page}/activity")).ok().form_ending("/activity");
    let form = form.set("kind", kind).set("purpose", "帮着量水沟").set("open_to", "residents").set("matter", matter);
    form.set("people", "14").set("organisations", "2").send()
}

#[test]
fn a_register_counts_by_kind_and_place_and_leads_down_to_each_one() {
    on_both(|town| {
        let (committee, whole, _) = association(town);
        enter(&committee, "429990101201-H01", "villagers_council", "柳塆理事会");
        let visitor = town.visitor();
        let county = visitor.get("/organisations").ok().says("共3条").shows("organisation-kind-intellectuals");
        county.choose("demo-text-town").ok().says("竹溪村知联会分会").shows("demo-text-council").hides("嘉禾县知联会");
        visitor
            .get("/organisations?at=429990101201&kind=intellectuals")
            .ok()
            .shows("demo-branch-title")
            .omits("demo-text-council");
        visitor.get("/organisations?state=preparing").ok().shows("demo-text-council").omits("demo-branch-title");
        let hamlet = visitor.get("/organisations?at=429990101201-H02").ok().shows("organisations-none");
        hamlet.shows("organisations-nearest").says("竹溪村知联会分会").says("村部办公室");
        visitor.get(&whole).ok().shows("organisation-branches").click("竹溪村知联会分会").ok().says("村部办公室");
        // One below does not keep what is above, and one beside not what is here.
        committee.get(&format!("{whole}/keep")).is(403);
        committee.get("/organisations/new?at=429990101000").is(403);
        town.staff(StaffRole::Committee, town.village_2).get(&format!("{whole}/keep")).is(403);
        assert!(town.verify().problems.is_empty());
    });
}

#[test]
fn an_organisation_goes_along_its_life_and_says_since_when() {
    on_both(|town| {
        let committee = town.staff(StaffRole::Committee, town.village);
        let form = committee.get("/organisations/new?at=429990101201").ok().form("/organisations/new");
        form.clone().send().is(422).says("请填写这一项");
        let form = form.set("name", "帮一把小队").set("kind", "volunteer_team");
        form.clone().tick("branch", "1").send().is(422).shows("refusal-organisation-branch");
        form.clone().forge("at", "429990101202").send().is(403);
        let page = form.send().is(303).location().to_owned();
        let keep = committee.get(&format!("{page}/keep")).ok().omits("organisation-to-running");
        keep.form_ending("/move").forge("state", "running").send().is(422).shows("refusal-organisation-out-of-order");
        move_on(&committee, &page, "established", "2026-04-13").is(422).says("还没到");
        move_on(&committee, &page, "established", "2026-04-12").is(303);
        edit(&committee, &page, "名称", "").send().is(422);
        let change = edit(&committee, &page, "名称", "帮一把志愿队");
        let contact = name_field(&change, "联系方式");
        change.set(&contact, "村部").send().is(303);
        town.visitor().get(&page).ok().says("帮一把志愿队").says("村部");
        move_on(&committee, &page, "dissolved", "2026-04-12").is(303);
        committee.get(&format!("{page}/keep")).ok().shows("organisation-move-none");
        town.visitor().get("/organisations").ok().hides("帮一把");
        town.visitor().get("/organisations?state=dissolved").ok().says("帮一把志愿队");
        assert!(town.verify().problems.is_empty());
    });
}

#[test]
fn what_an_organisation_does_is_told_in_numbers_and_served_matters_lead_on() {
    on_both(|town| {
        let (committee, _, branch) = association(town);
        let number = town.public_matter(town.hamlet, "柳塆巷子排水");
        activity(&committee, &branch, "matter_handled", "").is(422).shows("refusal-activity-no-matter");
        activity(&committee, &branch, "matter_handled", "ZX-2026-999999").is(422).shows("activity-matter-unknown");
        activity(&committee, &branch, "matter_handled", &number).is(303);
        let form = committee.get(&format!("{branch}/activity")).ok().form_ending("/activity");
        let form = form.set("kind", "study").set("purpose", "学看图纸").set("open_to", "everybody");
        form.clone().send().is(422).says("请写0到10000的数");
        form.clone()
            .set("held", "2026-04-20")
            .set("people", "5")
            .set("organisations", "1")
            .send()
            .is(422)
            .says("请暂不填写人数");
        form.set("held", "2026-04-20").send().is(303);
        let page = town
            .visitor()
            .get(&branch)
            .says("学看图纸")
            .open("/organisations/{id}?list=activities")
            .says("未开始")
            .says("学看图纸")
            .says("来了14人，2个组织");
        page.click("柳塆巷子排水").ok().says(&number);
        page.omits("activity-keep");
        let keep = committee.get(&branch).open("/organisations/{id}?list=activities").open("/activities/{id}").ok();
        keep.form_ending("/strike").send().is(422);
        town.at("2026-04-20 20:00");
        let path = keep.path.clone();
        let keep = committee.get(&path).ok().form_ending("/held");
        keep.clone().set("people", "很多").set("organisations", "1").send().is(422);
        keep.set("people", "9").set("organisations", "1").send().is(303).follow().ok().says("来了9人");
        let strike = committee.get(&path).ok().form_ending("/strike").set("reason", "记错了日子");
        strike.send().is(303).follow().ok().says("已作废：记错了日子").says("学看图纸");
        strike.send().is(303);
        assert!(town.verify().problems.is_empty());
    });
}

#[test]
fn coverage_is_two_shares_with_their_definitions_beside_its_own_past_and_the_county() {
    on_both(|town| {
        let (committee, _, branch) = association(town);
        let judge = |kind: &str, should: &str, reason: &str| {
            let form = committee.get("/coverage/judge?at=429990101201").ok().form("/coverage/judge");
            form.tick("at", "429990101201").tick("kind", kind).set("should", should).set("reason", reason).send()
        };
        judge("intellectuals", "yes", "").is(422);
        let form = committee.get("/coverage/judge?at=429990101201").ok().form("/coverage/judge");
        let form = form
            .tick("at", "429990101201")
            .forge("kind", "villagers_committee")
            .set("should", "yes")
            .set("reason", "x");
        form.send().is(422).shows("refusal-should-build-no-association");
        judge("intellectuals", "yes", "好几个老师住在村里").is(303);
        judge("chamber", "yes", "有十来家店").is(303);
        judge("chamber", "no", "店都搬到镇上去了").is(303);
        judge("worthies", "yes", "在外的人多").is(303);
        let visitor = town.visitor();
        let page = visitor.get("/coverage?at=429990101201").ok().says("2个里有1个").shows("coverage-gap");
        page.says("无需建立：店都搬到镇上去了").says("统计口径").shows("coverage-lead").says("嘉禾县");
        // Four activities, one of which carried a matter on to its answer.
        let number = town.public_matter(town.hamlet, "柳塆巷子排水");
        for _ in 0..3 {
            activity(&committee, &branch, "service", "").is(303);
        }
        activity(&committee, &branch, "matter_handled", &number).is(303);
        visitor.get("/coverage?at=429990101201").ok().shows("coverage-works-not").says("1个里有0个");
        let answered = number.clone();
        town.deed(move |deed| {
            let number = civic::lifecycle::code::PublicNumber::parse(&answered).unwrap();
            let matter = store::lifecycle::matter::get_by_number(deed.tx, &number)?;
            deed.update(&matter.close(0).unwrap(), civic::record::AuditVerb::Close)
        });
        visitor.get("/coverage?at=429990101201").ok().says("有效运转的数量").says("1个里有1个");
        // A quarter later the past stands beside it, and what was done long ago counts no more after a year.
        town.at("2026-07-20 9:00");
        visitor.get("/coverage?at=429990101201").ok().shows("coverage-quarter").says("1个里有1个");
        town.at("2027-05-20 9:00");
        visitor.get("/coverage?at=429990101201").ok().says("1个里有0个").says("一年前");
        move_on(&town.staff(StaffRole::County, town.root), &branch, "dissolved", "2027-05-20").is(303);
        let text = visitor.get("/coverage?at=429990101201").ok().says("2个里有0个").text();
        assert_eq!(text.matches("2个里有1个").count(), 2, "both earlier days keep their figure: {text}");
        assert!(town.verify().problems.is_empty());
    });
}

#[test]
fn a_committee_keeps_neither_the_entry_nor_the_accounts_of_its_supervision() {
    on_both(|town| {
        let id = town.put_organisation(
            civic::people::organisation::OrganisationKind::SupervisionCommittee,
            "监委会",
            town.village,
        );
        let page = format!("/organisations/{id}");
        let committee = town.staff(StaffRole::Committee, town.village);
        let township = town.staff(StaffRole::Township, town.township);

        assert!(!committee.get(&page).ok().html().contains(&format!("{page}/keep")));
        for part in ["keep", "terms", "hand-over", "activity"] {
            committee.get(&format!("{page}/{part}")).is(403);
            township.get(&format!("{page}/{part}")).ok();
        }

        let own = town.put_organisation(civic::people::organisation::OrganisationKind::Chamber, "商会", town.village);
        for mut form in committee.get(&format!("/organisations/{own}/keep")).forms() {
            if form.action.contains(&own.to_string()) {
                form.action = form.action.replace(&own.to_string(), &id.to_string());
                form.send().is(403);
            }
        }
        move_on(&township, &page, "dissolved", &town.today().to_string()).is(303);
    });
}

#[test]
fn an_organisation_is_registered_once_in_its_place() {
    on_both(|town| {
        let office = town.staff(StaffRole::County, town.root);
        enter(&office, "429990101000", "chamber", "官桥镇商会");
        let other = enter(&office, "429990101000", "chamber", "官桥镇青年商会");

        let again = office.get("/organisations/new").ok().form("/organisations/new").set("at", "429990101000");
        again.set("kind", "chamber").set("name", "官桥镇商会").send().is(422).shows("refusal-organisation-name-taken");

        let rename = edit(&office, &other, "名称", "官桥镇商会");
        rename.send().is(422).shows("refusal-organisation-name-taken");
    });
}
