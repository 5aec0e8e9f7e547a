//! Staff and hamlets come from an office's tables.

use crate::page::{Page, Visitor};
use crate::table_review::answer_questions;
use crate::town::on_both;
use civic::people::standing::StaffRole;

pub fn preview(who: &Visitor, path: &str, table: &str) -> Page {
    who.get(path).ok().form(path).set("table", table).send()
}

#[test]
fn a_township_appoints_its_villages_staff_from_a_list_once() {
    on_both(|town| {
        let (officer, path) = (town.staff(StaffRole::Township, town.township), "/standings/import");
        let table = "序号,村,姓名,职务,政治面貌\n1,竹溪村,孟 霞,村委会主任,党员\n2,竹溪,潘丽琴,监委会主任,群众\n";
        for (row, why) in [
            ("3,,任兰,会计", "和上面一样"),
            ("3,河东村,任兰,会计", "河东村”不能确定"),
            ("3,竹溪村,孟霞,监委", "写过了"),
        ] {
            preview(&officer, path, &format!("{table}{row},\n")).is(422).says(why);
        }
        let shown =
            preview(&officer, path, table).ok().says("监委会主任 → 村务监督委员会").says("孟霞，村委会主任 → 村委会");
        assert!(!shown.html().contains("党员"));
        shown.form(path).send().is(303).follow().ok().form("/standings/links").send().ok().says("孟霞");
        preview(&officer, path, table).ok().shows("setup-import-existing").omits("staff-import-new");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_subheading_names_the_village_of_hamlets_and_a_signature_does_not() {
    on_both(|town| {
        let clerk = crate::resolution::committee(town);
        let send = |table| preview(&clerk, "/places/hamlets", table);

        send("序号,塆组\n1,张家塆\n竹溪村村民委员会,").ok().says("张家塆");
        send("竹溪村塆组一览表,\n序号,塆组\n1,张家塆").ok().says("张家塆");
        send("官桥镇梨园村塆组一览表,\n序号,塆组\n1,李家塆").is(422).says("梨园村”不能确定");

        let asked = send("序号,塆组\n一、竹溪村,\n1,张家塆\n二、梨园村,\n2,李家塆").says("梨园村”不能确定");
        answer_questions(asked, &["above", "skip"]).ok().without_grid().says("张家塆").hides("李家塆");

        let among_hamlets = "塆组,组长\n张家塆,孟冬\n梨园村,共1个\n李家塆,谷雨生";
        answer_questions(send(among_hamlets), &["heading"]).is(422).says("梨园村”不能确定");
        answer_questions(send(among_hamlets), &["keep"]).ok().says("竹溪村 梨园村");
    });
}

#[test]
fn a_committee_adds_its_hamlets_from_a_column_of_names() {
    on_both(|town| {
        let (clerk, path, table) =
            (crate::resolution::committee(town), "/places/hamlets", "塆组\n柳塆\n新屋塆\n三组\n第3组\n无\n柳湾\n");
        preview(&town.staff(StaffRole::Township, town.township), path, table).is(422).says("哪个村");
        answer_questions(preview(&clerk, path, table), &["skip"; 3])
            .ok()
            .says("新增地方：2个")
            .form(path)
            .send()
            .is(303)
            .follow()
            .says("新屋塆")
            .says("三组");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_row_with_a_remark_or_an_odd_title_gets_no_account_unless_somebody_chooses_its_post() {
    on_both(|town| {
        let (officer, path) = (town.staff(StaffRole::Township, town.township), "/standings/import");
        let table = "村,姓名,职务,备注\n竹溪村,钱老,主任,已故\n竹溪村,任兰,纪检委员,\n竹溪村,空缺,会计,\n429990101000,孙强,镇长,\n";
        let asked = preview(&officer, path, table).is(422);

        answer_questions(asked, &["skip", "supervision", "skip", "skip"]).ok().form(path).send().is(303);
        officer.get("/standings?at=429990101201").ok().says("任兰").hides("钱老").hides("空缺");
    });
}

#[test]
fn a_title_gives_a_post_only_if_every_word_of_it_is_known() {
    on_both(|town| {
        let officer = town.staff(StaffRole::Township, town.township);
        let read =
            |title: &str| preview(&officer, "/standings/import", &format!("村,姓名,职务\n竹溪村,任兰,{title}\n"));
        for title in "卫生室主任 村主任助理 原村主任 村委委员、监委会委员 村主任兼监委".split(' ')
        {
            read(title).is(422).shows("table-ask-post");
        }
        for title in "支书兼主任 村委委员 村民委员会副主任 村务监督委员会委员".split(' ') {
            read(title).shows("staff-import-new");
        }
    });
}
