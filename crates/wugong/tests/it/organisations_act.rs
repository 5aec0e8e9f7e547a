//! What an organisation may do by its kind and its role, and the tables that fill the register and the plan.

use crate::page::{Form, Page, Visitor};
use crate::resolution::committee;
use crate::responsibility::assign;
use crate::table_review::answer_questions;
use crate::town::{Town, on_both};
use civic::id::OrganisationId;
use civic::people::organisation::OrganisationKind;
use civic::people::standing::StaffRole;

pub fn chamber(town: &Town) -> (OrganisationId, Visitor) {
    let id = town.put_organisation(OrganisationKind::Chamber, "官桥镇商会", town.township);
    (id, town.signed_in(town.term_account(id)))
}

pub fn import(who: &Visitor, path: &str, table: &str) -> Page {
    who.get(path).ok().form(path).set("table", table).send()
}

pub fn confirm(preview: &Page) -> Page {
    preview
        .forms()
        .into_iter()
        .find(|form| form.value("confirm").is_some() || form.buttons().contains(&("confirm", "1")))
        .unwrap()
        .insist("confirm", "1")
        .send()
}

/// An association and its 18 branches, from one table.
pub fn eighteen_branches(town: &Town) -> (OrganisationId, Vec<OrganisationId>) {
    let (county, parent) = (
        town.staff(StaffRole::County, town.root),
        town.put_organisation(OrganisationKind::Intellectuals, "县知联会", town.root),
    );
    let rows: Vec<_> = (1..=18).map(|n| format!("{n},第{n}分会,官桥镇,县知联会,2025年3月1日")).collect();
    let table = format!("序号,名称,乡镇,总会,成立时间\n{}", rows.join("\n"));
    confirm(&import(&county, "/organisations/import", &table).ok().says("新增18条")).is(303);
    import(&county, "/organisations/import", &table).ok().omits("work-plan-import-new");
    (
        parent,
        town.read(move |tx| store::people::organisation::list_by_parent(tx, parent))
            .iter()
            .map(|one| one.organisation.id)
            .collect(),
    )
}

fn past_talk(who: &Visitor, owner: &str) -> Form {
    let form = who.get("/talks/new?at=429990101201-H01").ok().form("/talks/new").set("talk_form", "yard");
    let owner = form.values("taken_by_0").into_iter().find(|name| name.contains(owner)).unwrap_or(owner).to_owned();
    form.set("point_0", "借一台抽水机").insist("taken_by_0", &owner).set("due_on_0", "2026-04-20")
}

#[test]
fn one_table_registers_the_branches_and_a_training_reaches_exactly_its_guests() {
    on_both(|town| {
        let (parent, branches) = eighteen_branches(town);
        assert_eq!(branches.len(), 18);
        let account = |id| town.signed_in(town.term_account(id));
        let (host, guests): (_, Vec<_>) = (account(parent), branches[..4].iter().copied().map(account).collect());
        let form = host
            .get(&format!("/organisations/{parent}/activity"))
            .ok()
            .form_ending("/activity")
            .set("kind", "training")
            .set("open_to", "invited");
        let form = form
            .set("purpose", "学主持屋场会")
            .set("held", "2026-04-20")
            .set("time", "14:30")
            .set("venue", "文化站")
            .upload("files", "a.jpg", "image/jpeg", &crate::resolution::photo(1));
        branches[..3].iter().fold(form, |form, id| form.tick("invited", &id.to_string())).send().is(303);
        let invited: Vec<_> =
            guests.iter().map(|one| one.get("/work/organisation").ok().text().contains("学主持屋场会")).collect();
        assert_eq!(invited, [true, true, true, false]);
        let file = guests[0]
            .get("/work/organisation")
            .click("学主持屋场会")
            .ok()
            .says("14:30")
            .says("文化站")
            .click("材料1")
            .ok()
            .path;
        guests[3].get(&file).is(403);
        let page = format!("/organisations/{}", branches[0]);
        crate::organisation::activity(&host, &page, "service", "").is(303);
        guests[1].get(&format!("{page}/activity")).is(403);
        import(&town.staff(StaffRole::County, town.root), "/organisations/import", "名称,总会\n新分会,县商会")
            .shows("row-error-parent-association");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn an_associations_talk_promises_only_for_itself_and_a_given_promise_can_be_handed_back() {
    on_both(|town| {
        let ((id, chamber), staff) = (chamber(town), committee(town));
        past_talk(&chamber, "村委会").send().is(422).shows("talk-promises-for-itself");
        past_talk(&chamber, "商会")
            .set("form_name", "井台会")
            .send()
            .is(303)
            .follow()
            .says("官桥镇商会约的")
            .says("井台会")
            .says("记录人 官桥镇商会");
        let own = chamber.get("/work/organisation").ok().click("借一台抽水机").ok().omits("promise-hand-back-send");
        staff.get(&own.path).is(403);
        town.visitor().get(&format!("/organisations/{id}")).ok().says("井台会").says("借一台抽水机");
        assert!(staff.get("/talks/new").html().contains(r#"<option value="官桥镇商会">"#));
        past_talk(&staff, "村委会").set("point_0", "清井").set("form_name", "井台会").send().is(303);
        past_talk(&staff, "官桥镇商会")
            .set("point_0", "捐十盏灯")
            .set("own_form", "井台会")
            .send()
            .is(303)
            .follow()
            .says("井台会");
        let back = chamber.get("/work/organisation").ok().click("捐十盏灯").ok().form_ending("/hand-back");
        let done = back.action.replace("hand-back", "done");
        staff.get(&done).form(&done).set("note", "装好了").send().is(303).follow().says("承办：官桥镇商会");
        let back = chamber.get(done.trim_end_matches("/done")).open("/promises/{id}/done").form_ending("/hand-back");
        back.send().is(422);
        back.set("reason", "没有商量过").send().is(303).follow().says("官桥镇商会退回：没有商量过");
        chamber.get("/work/organisation").ok().hides("捐十盏灯");
        staff.get("/work?kind=point_settle").ok().says("捐十盏灯");
        let notice = chamber
            .get("/announcements/new")
            .ok()
            .form("/announcements/new")
            .set("at", "429990101201")
            .set("title", "义诊")
            .set("plain", "周六上午义诊。");
        notice.clone().forge("at", "429990000000").send().is(403);
        notice.send().is(303);
        town.visitor().get("/announcements?at=429990101201").ok().says("官桥镇商会：义诊");
        chamber.get("/roll").is(403);
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_lead_prepares_the_matter_until_its_line_ends_and_an_adviser_writes_one_note() {
    on_both(|town| {
        let (staff, number) = (committee(town), town.public_matter(town.village, "村口修桥"));
        let (page, (lead_id, lead), (adviser_id, adviser)) =
            (format!("/m/{number}"), town.office("公路站", town.township), town.office("水管站", town.township));
        assign(&staff, &page, "lead", lead_id)
            .is(303)
            .follow()
            .open("/responsibilities/{id}")
            .form_ending("/end")
            .set("day", "2026-07-01")
            .send()
            .is(303);
        assign(&staff, &page, "advise", adviser_id).is(303);
        crate::topic::make_topic(&lead, &number);
        crate::conversation::made(&lead, &number);
        lead.get(&format!("/talks/call?matter={number}")).ok();
        adviser.get(&format!("{page}/prepare")).is(403);
        let note = || {
            adviser
                .get(&page)
                .open("/m/{number}/options")
                .form_ending("/note")
                .set("verdict", "conditional")
                .set("text", "要避开汛期")
        };
        adviser.get("/work/organisation").shows("work-kind-option_advise");
        let (first, second, option) = (note(), note(), note().values("option")[0].to_owned());
        first.set("option", &option).send().is(303).follow().says("水管站的意见：有条件可行。要避开汛期");
        second.set("option", &option).send().is(422).shows("option-note-once");
        for (day, status) in [("2026-06-30 23:00", 200), ("2026-07-01 0:10", 403)] {
            town.at(day);
            town.signed_in(town.term_account(lead_id)).get(&format!("{page}/prepare")).is(status);
        }
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_lead_is_not_offered_the_correction_of_a_published_case() {
    on_both(|town| {
        let (staff, number) = (committee(town), town.public_matter(town.village, "村口修桥"));
        let (lead_id, lead) = town.office("公路站", town.township);
        assign(&staff, &format!("/m/{number}"), "lead", lead_id).is(303);
        crate::survey::waive(town, &number, "share", &["acceptance", "account"]);
        let form = format!("/m/{number}/case");
        lead.get(&form).ok().form_ending("/case");

        crate::survey::published(&staff, &number);

        lead.get(&form).ok().shows("case-committee-corrects").offers_no("/case");
        staff.get(&form).ok().form_ending("/case");
    });
}

#[test]
fn the_leading_group_keeps_the_plan_and_only_a_related_record_finishes_a_task() {
    on_both(|town| {
        let ((county, programme), (id, chamber)) = (crate::programme::programme(town), chamber(town));
        let group = town.put_organisation(OrganisationKind::LeadingGroup, "领导小组", town.root);
        assign(&county, &programme, "lead", group).is(303);
        let (group, path) = (town.signed_in(town.term_account(group)), format!("{programme}/tasks/import"));
        let table = |owner: &str, due: &str| format!("序号,工作任务,牵头单位,完成时限\n1,下村服务一次,{owner},{due}");
        import(&group, &path, &table("商会", "2026-06-30")).shows("task-ask-owner");
        import(&group, &path, &table("官桥镇商会", "尽快")).says("尽快”不能确定");
        confirm(&import(&group, &path, &table("官桥镇商会", "2026年6月底前")).ok()).is(303);
        import(&group, &path, &table("官桥镇商会", "2026-06-30")).ok().says("有1行已经有了");
        let close = county.get(&format!("{programme}/keep")).form_ending("/close").set("outcome", "办完了");
        close.send().is(422).shows("programme-has-open-tasks");
        let promise = town
            .visitor()
            .get(&programme)
            .open("/programmes/{id}")
            .links("")
            .into_iter()
            .find(|href| href.starts_with("/promises/"))
            .unwrap();
        let done = format!("{promise}/done");
        chamber.get(&done).shows("task-evidence-first");
        let fields = [("note", "去过了"), ("csrf", &chamber.csrf()), ("form", &town.id::<()>().to_string())];
        chamber.post(&done, &fields).is(422).shows("task-evidence-first");
        crate::organisation::activity(&chamber, &format!("/organisations/{id}"), "service", "").is(303);
        let (show, number) = (
            chamber.get("/work/organisation").click("下村服务一次").form_ending("/show").set("way", "whole"),
            town.public_matter(town.village, "村口修桥"),
        );
        show.clone().set("evidence", &number).send().is(422).shows("task-evidence-unrelated");
        let base = committee(town).get("/bases/new?at=429990101201").form("/bases/new").set("host", &id.to_string());
        let base = base.set("name", "挂牌基地").set("theme", "care").set("services", "看护").send().is(303);
        show.clone().set("evidence", base.location()).send().is(422).shows("task-evidence-unfinished");
        let talk = chamber.get("/talks/call?at=429990101201").form("/talks/call").set("venue", "晒谷场").send().is(303);
        show.clone()
            .set("evidence", talk.location().split('?').next().unwrap())
            .send()
            .is(422)
            .shows("task-evidence-unfinished");
        let record =
            |form: &Form| form.boxes().iter().find(|(_, href)| href.starts_with("/activities/")).unwrap().1.to_owned();
        show.clone()
            .tick("ticked_links", &record(&show))
            .send()
            .is(422)
            .says("看不出")
            .form_ending("/show")
            .tick("fits", "1")
            .send()
            .is(303)
            .follow()
            .click("帮着量水沟")
            .ok();
        chamber
            .get(record(&show).trim_end_matches("/details"))
            .form_ending("/strike")
            .set("reason", "记错了")
            .send()
            .is(303);
        close.send().is(422).shows("programme-has-open-tasks");
        crate::organisation::activity(&chamber, &format!("/organisations/{id}"), "service", "").is(303);
        let show = chamber.get("/work/organisation").click("下村服务一次").form_ending("/show").set("way", "whole");
        let warned = show.clone().tick("ticked_links", &record(&show)).send().is(422).form_ending("/show");
        let (name, value) = *warned.boxes().last().unwrap();
        warned.clone().tick(name, value).send().is(303);
        group
            .get(&programme)
            .open("/programmes/{id}/matters")
            .form_ending("/matters")
            .set("number", &number)
            .send()
            .is(303)
            .follow()
            .click("村口修桥")
            .says("属于“共同缔造活动”");
        close.send().is(303);
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn the_county_sets_what_counts_as_effective_coverage() {
    on_both(|town| {
        let form = town
            .staff(StaffRole::County, town.root)
            .get("/overlays/coverage")
            .ok()
            .form("/overlays/coverage")
            .set("source", "县统〔2026〕2号")
            .set("months", "6")
            .set("activities", "7");
        form.clone().set("handled", "8").send().is(422).shows("overlay-coverage-more");
        form.set("handled", "2").send().ok().form("/overlays/coverage").press("step", "adopt").is(303);
        town.visitor().get("/rules").ok().says("县统〔2026〕2号");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn an_association_cannot_speak_as_the_village_and_reaches_an_invited_committee() {
    on_both(|town| {
        let ((id, chamber), staff) = (chamber(town), committee(town));
        town.villager(town.village_2, town.household(town.village_2, "外村1号"), "石大山");
        let call = || chamber.get("/talks/call?at=429990101201").ok().form("/talks/call").set("venue", "晒谷场");
        for name in ["村民代表会", "村民大會", "小組會議"] {
            call().set("form_name", name).send().is(422).shows("talk-name-is-formal");
        }
        call().set("subject", "每户本周交200元").send().is(422).shows("wording-second-reader");
        call().set("subject", "村民代表会议：水塘承包").send().is(422).shows("talk-name-is-formal");
        call().set("subject", "请石大山来").send().is(422);
        let talk = call().set("form_name", "井台会").send().is(303).location().split('?').next().unwrap().to_owned();
        town.visitor().get(&format!("{talk}/loud")).says("官桥镇商会约的");
        assert!(staff.get("/talks/call").form("/talks/call").values("own_form").is_empty());
        let guest = town.put_organisation(OrganisationKind::VillagersCommittee, "竹溪村村民委员会", town.village);
        let form = chamber
            .get(&format!("/organisations/{id}/activity"))
            .form_ending("/activity")
            .set("kind", "training")
            .set("open_to", "invited");
        form.set("purpose", "学记账").set("held", "2026-04-20").tick("invited", &guest.to_string()).send().is(303);
        staff.get("/work").click("学记账").ok();
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn while_a_levy_runs_a_second_body_reads_an_associations_announcement_with_a_given_name() {
    on_both(|town| {
        let (_, chamber) = chamber(town);
        town.villager(town.hamlet, town.household(town.hamlet, "西巷3号"), "葛长山");
        let announce = || {
            let form = chamber.get("/announcements/new").ok().form("/announcements/new").set("at", "429990101201");
            form.set("title", "义诊").set("plain", "周六在长山家门口义诊。").send()
        };
        announce().is(303);
        crate::levy::laid(town);
        announce().is(422).shows("wording-second-reader");
    });
}

#[test]
fn a_register_may_use_the_everyday_names_of_kinds() {
    on_both(|town| {
        let county = town.staff(StaffRole::County, town.root);
        let table = |kind| format!("名称,类别,所在乡镇,总会\n县知联会,{kind},,\n官桥分会,{kind},官桥镇,县知联会");
        import(&county, "/organisations/import", &table("联谊")).is(422).shows("row-error-parent-kind");
        let untidy = "名称,类别,成立时间,状态\n甲商会,商会,筹备中,正常\n乙商会,同上,,\n丙商会（已撤销）,同上,,\n丁商会,同上,2026-01-05,筹备中";
        answer_questions(import(&county, "/organisations/import", untidy), &["skip", "skip"]).ok().says("新增2条");
        confirm(
            &import(&county, "/organisations/import", &table("知联会"))
                .ok()
                .shows("organisation-kind-intellectuals")
                .omits("table-doubt-asked")
                .omits("table-unread"),
        )
        .is(303);
    });
}

#[test]
fn a_council_shows_only_the_money_of_its_own_place() {
    on_both(|town| {
        let (cash, (staff, _, project)) = (crate::cash::opened(town, "7777"), crate::project::building(town));
        cash.put_in(town, civic::cash::purse::FundPurpose::Public(Some(crate::cash::project_id(&project))), "650");
        for (at, name, shown) in
            [("429990101201-H01", "柳塆理事会", "余额650元"), ("429990101201-H02", "邻塆理事会", "暂无专款")]
        {
            town.visitor()
                .get(&crate::organisation::enter(&staff, at, "villagers_council", name))
                .says(shown)
                .hides("7,777");
        }
    });
}
