//! The gate before a stage: what must be there, what is let pass and by whom, and the register of it.

use crate::town::on_both;
use civic::people::standing::StaffRole;
use civic::rules::DecisionBody;

#[test]
fn building_waits_for_what_must_be_there_and_a_township_lets_pass_with_name_and_reason() {
    on_both(|town| {
        let committee = town.staff(StaffRole::Committee, town.village);
        let township = town.staff(StaffRole::Township, town.township);
        let passed = town.passed(DecisionBody::GroupMeeting, "2026-04-12", 35);
        let matter = format!("/m/{}", passed.number);
        let gate = format!("{matter}/stages/build");

        // Nothing is decided in writing yet: everything is missing, nobody can begin, everybody can read why.
        town.visitor()
            .get(&matter)
            .ok()
            .choose("stage-build")
            .ok()
            .shows("condition-resolution")
            .shows("condition-missing");
        committee.get(&gate).ok().shows("gate-missing-note");
        crate::resolution::resolve(&committee, &passed);
        committee.get(&gate).ok().shows("gate-missing-note").shows("condition-notice");

        // The committee is held by the gate; the township lets pass, each condition by itself and with its reason.
        committee.force(&format!("{gate}/waive"), &[("condition", "notice")]).is(403);
        let waive = || township.get(&gate).ok().form(&format!("{gate}/waive"));
        let empty = waive().set("condition", "notice").set("name", " ").send().is(422);
        empty.shows("condition-missing");
        let notice = waive().set("condition", "notice").set("name", "李国平 副镇长").set("reason", "汛期到了");
        notice.send().is(303);
        notice.send().is(303);
        waive().set("condition", "funding").set("name", "李国平 副镇长").set("reason", "镇里先垫").send().is(303);
        let late = [("condition", "notice"), ("name", "李国平"), ("reason", "再来一次")];
        township.force(&format!("{gate}/waive"), &late).is(422).shows("refusal-stage-waived");
        let needless = [("condition", "resolution"), ("name", "李国平"), ("reason", "不用等")];
        township.force(&format!("{gate}/waive"), &needless).is(422).shows("refusal-stage-holds");

        let register = town.visitor().get("/waivers").ok().says("李国平 副镇长").says("镇里先垫");
        assert_eq!(register.text().matches("汛期到了").count(), 1, "one form, one waiver");

        let page = town.visitor().get(&gate).ok();
        page.says("李国平 副镇长").says("汛期到了").omits("condition-missing");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn the_later_stages_say_that_they_wait_for_the_acceptance() {
    on_both(|town| {
        let committee = town.staff(StaffRole::Committee, town.village);
        let passed = town.passed(DecisionBody::GroupMeeting, "2026-04-12", 35);
        crate::resolution::resolve(&committee, &passed);

        for stage in ["manage", "evaluate", "share"] {
            let gate = committee.get(&format!("/m/{}/stages/{stage}", passed.number)).ok();
            gate.says("未开始").shows("condition-acceptance").shows("condition-missing");
        }
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn the_register_of_waivers_is_filtered_paged_and_taken_as_a_file() {
    on_both(|town| {
        let township = town.staff(StaffRole::Township, town.township);
        let waived = |place, title: &str, reason: &str| {
            let number = town.public_matter(place, title);
            let gate = format!("/m/{number}/stages/build");
            let form = township.get(&gate).ok().form(&format!("{gate}/waive")).set("condition", "funding");
            form.set("name", "李国平 副镇长").set("reason", reason).send().is(303);
            number
        };
        for n in 0..31 {
            town.wait_minutes(1);
            waived(town.hamlet, &format!("西巷第{n}段"), &format!("汛期到了，第{n}次"));
        }
        town.at("2026-05-02 9:00");
        let far = waived(town.village_2, "梨园水井", "井塌了");

        let anybody = town.visitor();
        let first = anybody.get("/waivers").ok().says("井塌了").says("第30次").hides("第0次");
        first.open("/waivers?before").ok().says("第0次").says("第1次").hides("井塌了");
        let village = anybody.get("/waivers?at=429990101202").ok().says("井塌了").hides("汛期到了");
        village.click("梨园水井").ok().says("梨园水井");
        anybody.get("/waivers?until=2026-04-30").ok().hides("井塌了").says("汛期到了");
        anybody.get("/waivers?condition=notice").ok().shows("waivers-none");
        let wrong = anybody.get("/waivers?from=昨天").is(422).says("日期");
        assert!(wrong.html().contains("昨天"), "what was typed stays");
        anybody.get("/waivers?at=429990101999").is(404);
        // From its matter one comes to the day on which it was let pass, whatever came after.
        let matter = anybody.get(&format!("/m/{far}")).ok();
        let link = matter.links("特批记录").remove(0);
        anybody.get(link.split('#').next().unwrap()).ok().says("井塌了").hides("汛期到了");

        let file = anybody.get("/waivers?at=429990101201&as=csv").ok();
        let text = file.text();
        assert_eq!(file.html().lines().count(), 32, "all pages in one file");
        for column in ["李国平 副镇长", "每项支出都有资金来源", "https://wugong.test/m/"] {
            assert!(text.contains(column), "{column} is missing in\n{text}");
        }
        assert!(anybody.get("/waivers?as=xlsx").ok().bytes.starts_with(b"PK"));
    });
}
