//! Staff and hamlets come from an office's tables.

use crate::page::{Page, Visitor};
use crate::town::on_both;
use civic::people::standing::StaffRole;

fn preview(who: &Visitor, path: &str, table: &str) -> Page {
    who.get(path).ok().form(path).set("table", table).send()
}

#[test]
fn a_township_appoints_its_villages_staff_from_a_list_once() {
    on_both(|town| {
        let (officer, path) = (town.staff(StaffRole::Township, town.township), "/standings/import");
        let table = "序号,村,姓名,职务,政治面貌\n1,竹溪村,孟 霞,村委会主任,党员\n2,竹溪,潘丽琴,监委会主任,群众\n";
        for (row, why) in [
            ("3,河东村,任兰,会计", "没有“河东村”"),
            ("3,竹溪村,任兰,保洁员", "什么身份"),
            ("3,竹溪村,任兰,原会计", "不在任"),
            ("3,竹溪村,孟霞,监委", "写过了"),
            ("3,429990101000,任兰,镇长", "由县里开"),
        ] {
            preview(&officer, path, &format!("{table}{row},\n")).is(422).says(why);
        }
        let shown = preview(&officer, path, table).ok().says("潘丽琴，村务监督委员会").says("孟霞，村（居）委会");
        assert!(!shown.html().contains("党员"));
        shown.form(path).send().is(303).follow().ok().form("/standings/links").send().ok().says("孟霞");
        preview(&officer, path, table).ok().says("已经有的").hides("新开账号");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_committee_adds_its_hamlets_from_a_column_of_names() {
    on_both(|town| {
        let (clerk, path, table) =
            (crate::resolution::committee(town), "/places/hamlets", "塆组\n柳塆\n新屋塆\n三组\n");
        preview(&town.staff(StaffRole::Township, town.township), path, table).is(422).says("哪个村");
        preview(&clerk, path, table)
            .ok()
            .says("新的地方：2个")
            .form(path)
            .send()
            .is(303)
            .follow()
            .says("新屋塆")
            .says("三组");
        assert_eq!(town.verify().problems, []);
    });
}
