//! 修改 corrects names, days and links of records that later steps rest on.

use crate::correction::agree;
use crate::need::{code_of, filled, row};
use crate::page::Visitor;
use crate::resolution::{committee, resolved_and_posted};
use crate::revision::{edit, name_field, open_edit_form};
use crate::town::{Town, on_both};
use crate::{bill, cash, doorstep, month_end, need_work, organisation, programme};
use civic::people::standing::StaffRole::{County, Supervision};

fn find_meeting(town: &Town) -> String {
    format!("/meetings/{}", crate::survey::ids(town, "SELECT id FROM meeting WHERE county_id = $1")[0])
}

#[track_caller]
fn choose(who: &Visitor, page: &str, field: &str, part: &str) -> crate::page::Form {
    let form = open_edit_form(who, page);
    let name = name_field(&form, field);
    form.pick_like(&name, part)
}

#[test]
fn a_chair_and_a_teller_are_corrected_after_the_resolution_is_posted() {
    on_both(|town| {
        let (clerk, ..) = resolved_and_posted(town);
        let meeting = find_meeting(town);

        let form = edit(&clerk, &meeting, "主持人", "柳全福");
        let [recorder, teller] = ["记录人", "计票人"].map(|label| name_field(&form, label));
        form.set(&recorder, "何春")
            .set(&teller, "孔正华")
            .send()
            .is(303)
            .follow()
            .shows("revision-done")
            .says("抄错了");

        town.visitor().get(&meeting).ok().says("柳全福").open("/history/{kind}/{key}").says("孔正华");
        clerk.get(&format!("{meeting}/minutes")).ok().says("柳全福").says("孔正华");
        edit(&clerk, &meeting, "监票人", "孔正华").send().is(422);
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_second_editor_keeps_her_input_and_overwrites_nothing() {
    on_both(|town| {
        let clerk = committee(town);
        let talk = doorstep::held(&clerk);
        let late = edit(&committee(town), &talk, "记录人", "孔正华");
        let venue = name_field(&late, "地点");

        edit(&clerk, &talk, "地点", "晒场").send().is(303);
        let again = late.send().is(422).shows("error-changed-text").form_ending("/edit");
        assert_eq!(again.value(&venue), Some("晒场"));

        again.send().is(303);
        town.visitor().get(&talk).ok().says("孔正华").says("晒场").hides("小熊");
    });
}

#[test]
fn only_a_need_that_staff_typed_changes_its_raiser_and_its_history_is_private() {
    on_both(|town| {
        let clerk = committee(town);
        let typed = row(town, need_work::helped(town));
        let page = format!("/needs/{}", typed.id);

        edit(&clerk, &page, "反映人", "郭婆婆").send().is(303).follow().says("郭");
        clerk.get(&page).ok().says("郭婆婆");
        town.visitor().get(&format!("/history/need/{}", typed.id)).is(404);
        assert_eq!(town.tables_with("葛婆婆"), [""; 0]);

        let resident = town.resident(town.villager(town.hamlet, town.household(town.hamlet, "1号"), "周秀英"));
        let own = row(town, code_of(&filled(&resident, "沟堵了", "村口").send()));
        let form = open_edit_form(&clerk, &format!("/needs/{}", own.id));
        assert_eq!((*form.page).clone().shows("obstacle-residents_own").form_ending("/edit").typed(), ["reason"]);
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_task_and_a_forgotten_branch_are_corrected() {
    on_both(|town| {
        let (county, programme) = programme::programme(town);
        let task = programme::task(&county, &programme);
        let task = task.split('#').next().unwrap();

        edit(&county, task, "完成期限", "2026-07-31").send().is(303);
        town.visitor().get(&format!("{programme}?list=tasks")).ok().says("7月31日");
        town.at("2026-08-02 9:00");
        let office = town.staff(County, town.root);
        edit(&office, task, "完成期限", "2026-12-31").send().is(422).shows("refusal-revision-hides-lateness");

        organisation::enter(&office, "429990000000", "chamber", "青渡县商会");
        let branch = organisation::enter(&office, "429990101000", "chamber", "官桥镇商会");
        choose(&office, &branch, "上级组织", "青渡县商会的分会").send().is(303);
        town.visitor().get(&branch).ok().says("青渡县商会").shows("organisation-branch");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_bill_of_a_closed_month_moves_to_its_job_once_supervision_agrees() {
    on_both(|town| {
        let book = cash::opened(town, "20万");
        let page = format!("/bills/{}", bill::paid(town, book.id, "", bill::own(town, book), "900"));
        let job = doorstep::laid(town, &doorstep::held(&committee(town)));
        town.at("2026-05-02 9:00");
        let april = format!("/month-ends/{}/sheet", month_end::closed(town, book, true));

        let read_april = || town.visitor().get(&april).ok().says("月末余额 199,100元");
        let read_total = || {
            town.read(|tx| {
                tx.fetch_number("SELECT CAST(SUM(change_fen) AS BIGINT) FROM cash_cell WHERE county_id = $1", &[])
            })
        };
        let total = read_total();
        read_april();

        let form = choose(&committee(town), &page, "所属事项或科目", "补台阶");
        (*form.page).clone().shows("obstacle-signed");
        form.send().is(303).follow().shows("revision-asked");
        town.visitor().get(&job).ok().hides("900元");

        agree(town, Supervision);
        town.visitor().get(&job).ok().says("900元");
        read_april().says("后来在2026年5月更正过");
        assert_eq!(read_total(), total);

        town.at("2026-06-02 9:00");
        let may = format!("/month-ends/{}/sheet", month_end::closed(town, book, true));
        town.visitor().get(&may).ok().says("更正").says("900");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_need_that_was_settled_on_the_spot_is_taken_back() {
    on_both(|town| {
        let clerk = committee(town);
        let form = clerk.get("/needs/spot").ok().form("/needs/spot").set("what", "屋顶漏雨");
        let form = form.set("outcome", "do").set("reply", "修好了。").set("title", "补屋顶");
        let slip = form.tick("is_done", "1").tick("helped", "1").send().is(303).follow().ok();
        town.visitor().get("/p/429990101201/results").ok().says("补屋顶");

        let step = slip.open("/steps/{id}").ok();
        step.form(&step.path).set("reason", "点错了").send().ok().shows("step-done");

        town.visitor().get("/p/429990101201/results").ok().hides("补屋顶");
        clerk.get("/needs").ok().says("屋顶漏雨");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_talk_moves_to_the_right_hamlet() {
    on_both(|town| {
        let clerk = committee(town);
        let talk = doorstep::held(&clerk);
        let hamlet = town.hamlet_2;
        let right = town.read(move |tx| tx.get(hamlet));

        edit(&clerk, &talk, "所在塆组", &right.name).send().is(303);
        town.visitor().get(&talk).ok().says(&right.name);
        assert_eq!(town.verify().problems, []);
    });
}
