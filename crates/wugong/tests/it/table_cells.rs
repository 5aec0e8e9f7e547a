//! A cell is read for all that it says, and a question quotes it truly or not at all.

use crate::own_files::write_workbook;
use crate::page::{Page, Visitor};
use crate::people_roll::import;
use crate::people_tables::take;
use crate::resolution::committee;
use crate::setup_tables::preview;
use crate::table_grid::find_grid;
use crate::table_review::answer_questions;
use crate::town::Town;
use civic::people::organisation::OrganisationKind;
use civic::people::standing::StaffRole;

fn add(clerk: &Visitor, table: &str) -> Page {
    import(clerk, table, "additions")
}

fn upload_sheets(clerk: &Visitor, sheets: &[(&str, &str)]) -> Page {
    let form = crate::people_tables::form(clerk);
    form.upload("file", "a.xlsx", "application/octet-stream", &write_workbook(sheets)).send().is(422)
}

#[test]
fn a_cell_that_names_lead_and_partners_loses_none_of_them_on_sqlite() {
    let town = &Town::on_sqlite();
    town.at("2026-04-20 9:00");
    let (county, programme) = crate::programme::programme(town);
    let path = format!("{programme}/tasks/import");
    let water_office = town.put_organisation(OrganisationKind::Office, "县水利局", town.root);
    town.put_organisation(OrganisationKind::Office, "县林业局", town.root);
    let send = |cell: &str| preview(&county, &path, &format!("工作任务,责任单位,完成时限\n疏通水渠,\"{cell}\",全年"));

    for cell in ["牵头：县水利局\n配合：县林业局", "县林业局、县水利局（牵头）", "县水利局牵头，县林业局按职责分工负责"]
    {
        send(cell)
            .ok()
            .without_grid()
            .says("疏通水渠，县水利局")
            .says("县林业局")
            .says("12月31日")
            .omits("task-standing");
    }

    let unknown_lead = send("河长办牵头，县林业局配合").says("“河长办”");
    let shown = answer_questions(unknown_lead, &[&water_office.to_string()]).ok();
    shown.without_grid().says("疏通水渠，县水利局").says("县林业局");

    let townships = send("牵头：县水利局\n配合：县林业局、各乡镇").omits("task-ask-owner").says("“各乡镇”");
    answer_questions(townships, &["none"]).ok().form(&path).send().is(303).follow().says("疏通水渠").says("12月31日");
}

#[test]
fn sheets_with_equal_headings_are_joined_before_their_columns_are_marked_on_sqlite() {
    let town = &Town::on_sqlite();
    let clerk = committee(town);
    let hamlets = [
        ("柳塆", "柳塆底册\n户号,本人,几岁\n1,荆立夏,70\n1,芦小满,68"),
        ("石埠", "户号,本 人,几岁\n1,蒲芒种,50\n户号,本 人,几岁\n2,竹寒露,40"),
    ];

    let joined = upload_sheets(&clerk, &hamlets).shows("table-all-sheets").form_ending("/import").set("sheet", "all");
    let marked = find_grid(&joined.send()).set("ask-column-1", "姓名").set("ask-column-2", "年龄").send();
    take(marked.says("柳塆 0 1 0 2 石埠 0 2 0 2")).says("在册3户，4人");

    let summary = ("汇总", "片区,户数\n东片,3");
    upload_sheets(&clerk, &[summary, hamlets[0], hamlets[1]]).says("不含栏目对不上的：汇总");
    upload_sheets(&clerk, &[summary, hamlets[0]]).shows("table-sheets-differ").omits("table-all-sheets");
}

#[test]
fn a_warning_is_quoted_whole_or_not_at_all_on_sqlite() {
    let town = &Town::on_sqlite();
    let clerk = committee(town);
    let send = |heading: &str, first: &str, second: &str| {
        add(&clerk, &format!("塆,户号,姓名,年龄,{heading}\n柳塆,1,芦小满,80,{first}\n柳塆,2,竹寒露,30,{second}"))
            .is(422)
    };

    send("去向", "老伴去世", "出嫁，户口还在").says("芦小满 去向：老伴去世").says("竹寒露 去向：出嫁，户口还在");
    send("老伴", "已故", "").says("芦小满 老伴：已故");
    send("备注", "老伴去世", "低保").says("芦小满可能不该算").says("未必说的是本人").hides("芦小满 去世").hides("低保");
    send("低保", "取消", "").says("芦小满可能不该算").hides("低保：取消");
    send("备注", &format!("{}户口还在", "常年在外，".repeat(9)), "").says("…”");
}

#[test]
fn a_second_age_belongs_to_a_spouse_and_a_word_in_her_place_is_nobody_on_sqlite() {
    let town = &Town::on_sqlite();
    let clerk = committee(town);
    let table = "塆,姓名,年龄,老伴,年龄\n柳塆,荆立夏,70,芦小满,68\n柳塆,蒲芒种,60,麦霜降,59\n柳塆,竹寒露,80,已故,";

    let confirmed = find_grid(&add(&clerk, table).shows("table-doubt-blocks").omits("table-advice-doubled")).send();
    confirmed.ok().says("柳塆 0 3 0 5").says("第4行有一格姓名只写着“已故”").hides("已故 已故");

    let bracketed = add(&clerk, "塆,户号,姓名,年龄\n柳塆,1,荆立夏,70\n柳塆,1,（待补）,");
    bracketed.is(422).says("“（待补）”没有年龄");
    add(&clerk, "塆,户号,姓名,年龄,同住,年龄\n柳塆,1,荆立夏,70,Ann,68").is(422).says("都选成“姓名”");
}

#[test]
fn whoever_filled_in_the_table_is_no_resident_on_sqlite() {
    let town = &Town::on_sqlite();
    let clerk = committee(town);
    let table = "序号,塆,户号,姓名,年龄,其他\n1,柳塆,1,荆立夏,70,";

    for footer in [
        "2,,,填表人：桑白露",
        "竹溪村委会,,,填表人：桑白露,,2026年3月1日",
        "以上属实,,,填表人：桑白露",
        "以上属实,,制表人：,桑白露",
        ",,填表人,桑白露,20260301",
        "联系电话：6320000,,,村长：麦霜降,,填表人：桑白露",
    ] {
        add(&clerk, &format!("{table}\n{footer}")).ok().says("柳塆 0 1 0 1").omits("table-ask-no-age");
    }
    add(&clerk, &format!("{table}填表人：桑白露")).ok().says("柳塆 0 1 0 1");
}

#[test]
fn a_title_stays_as_typed_beside_the_post_that_was_chosen_for_it_on_sqlite() {
    let town = &Town::on_sqlite();
    let officer = town.staff(StaffRole::Township, town.township);

    let asked = preview(&officer, "/standings/import", "村,姓名,职务\n竹溪村,芦小满,支委、民兵连长");
    let shown = answer_questions(asked, &["committee"]).ok().says("芦小满，支委、民兵连长 → 村委会");

    shown.form("/standings/import").send().is(303);
    officer.get("/standings?at=429990101201").ok().says("芦小满");
}
