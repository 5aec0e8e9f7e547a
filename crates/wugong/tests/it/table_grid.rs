//! The grid draws the clerk's table, and her marks decide how it is read.

use crate::page::{Form, Page, Visitor};
use crate::people_roll::import;
use crate::people_tables::take;
use crate::resolution::committee;
use crate::setup_tables::preview;
use crate::table_review::answer_questions;
use crate::town::{Town, on_both};
use civic::people::standing::StaffRole;
use rust_xlsxwriter::{Color, Format, Note, Workbook};

const LIST: &str = "/roll?village=429990101201";

/// The form that holds the grid.
pub fn find_grid(page: &Page) -> Form {
    page.forms().into_iter().find(|form| form.value("grid_kept").is_some()).expect("a grid")
}

fn add(clerk: &Visitor, table: &str) -> Page {
    import(clerk, table, "additions")
}

fn upload_workbook(clerk: &Visitor, mut book: Workbook) -> Page {
    let form = crate::people_tables::form(clerk);
    form.upload("file", "a.xlsx", "application/octet-stream", &book.save_to_buffer().unwrap()).send()
}

fn write_long_roll(count: usize) -> String {
    let rows = (0..count).map(|n| format!("\n柳塆,{n},{},40", crate::roll_layouts::invent_name(n)));
    "塆,户号,姓名,年龄".to_owned() + &rows.collect::<String>()
}

#[test]
fn columns_are_guessed_by_their_values_on_sqlite() {
    let town = &Town::on_sqlite();
    let clerk = committee(town);

    for (table, balance) in [
        ("片区,户号,姓名,年龄\n柳塆,1,荆立夏,50\n石埠,1,蒲芒种,50", "柳塆 0 1 0 1 石埠 0 1 0 1"),
        ("塆,户主,姓名,年龄\n柳塆,户主,荆立夏,70\n柳塆,,芦小满,68\n柳塆,户主,蒲芒种,64", "柳塆 0 2 0 3"),
        (
            "塆,姓名,年龄,关系,住址\n柳塆,荆立夏,70,户主,东1号\n柳塆,芦小满,68,妻,东1号\n柳塆,蒲芒种,30,租客,东8号",
            "柳塆 0 2 0 3",
        ),
        ("塆,门牌,姓名,年龄,门牌,姓名,年龄\n柳塆,1,荆立夏,70,3,芦小满,60\n柳塆,2,蒲芒种,64,,,", "柳塆 0 3 0 3"),
    ] {
        let page = add(&clerk, table);
        let page = if page.status == 422 { find_grid(&page.shows("table-doubt-blocks")).send() } else { page };
        page.ok().says(balance);
    }
}

#[test]
fn people_are_found_wherever_an_office_writes_them_on_sqlite() {
    let town = &Town::on_sqlite();
    let clerk = committee(town);

    for (table, marks, balance) in [
        (
            "序号,姓名,关系,年龄\n甲、柳塆\n1,荆立夏,户主,50\n小计,1人\n二、石埠\n2,蒲芒种,户主,50",
            "",
            "柳塆 0 1 0 1 石埠 0 1 0 1",
        ),
        ("塆,户主姓名,姓名,年龄\n柳塆,荆立夏,,50\n,,芦小满,48\n石埠,蒲芒种,,70", "", "柳塆 0 1 0 2 石埠 0 1 0 1"),
        ("塆,甲,乙,年龄\n柳塆,荆立夏,,50\n,,芦小满,48\n石埠,蒲芒种,,70", "塆 姓名 姓名", "柳塆 0 1 0 2 石埠 0 1 0 1"),
        (
            "塆,甲,年龄,乙\n柳塆,荆立夏,50,芦小满（妻，48岁）、荆幼（孙，3岁）、荆芒种20岁\n石埠,蒲芒种,70,无",
            "塆 姓名 年龄 姓名",
            "柳塆 0 1 0 3 石埠 0 1 0 1",
        ),
        (
            "塆,户号,姓名,男,女\n柳塆,1,荆立夏,50,\n柳塆,1,芦小满,,48\n柳塆,1,荆幼,,3",
            "塆 户号 姓名 年龄 年龄",
            "柳塆 0 1 0 2",
        ),
        ("塆,姓名,年龄,姓名,年龄\n柳塆,荆立夏,50,芦小满,48", "塆", "柳塆 0 2 0 2"),
        (
            "塆,户主,姓名,证件号\n柳塆,√,荆立夏,990000197503******\n柳塆,,荆幼,990000202003******\n柳塆,√,蒲芒种,99000019600304123442",
            "",
            "柳塆 0 2 0 2",
        ),
        ("户号,姓名,年龄,住址\n1,荆立夏,50,嘉禾县竹溪村柳塆12号\n2,蒲芒种,70,石埠组", "", "柳塆 0 1 0 1 石埠 0 1 0 1"),
    ] {
        let first = add(&clerk, table);
        let marked = marks.split_terminator(' ').enumerate();
        let form = marked.fold(find_grid(&first), |form, (at, meaning)| form.set(&format!("ask-column-{at}"), meaning));

        let page = if first.status == 422 { form.send() } else { form.press("grid", "again") };
        page.ok().says(balance);
    }
}

#[test]
fn a_relation_or_a_phone_number_beside_a_name_makes_no_second_person_on_sqlite() {
    let town = &Town::on_sqlite();
    let clerk = committee(town);
    take(add(&clerk, "塆,户号,姓名,年龄\n柳塆,1,荆立夏13900000001,70\n柳塆,1,芦小满,68").hides("13900000001"));

    add(&clerk, "塆,户号,姓名,年龄\n柳塆,1,荆立夏 男,70\n柳塆,1,芦小满（配偶）,68").ok().shows("import-empty");
    add(&clerk, "塆,户号,姓名,年龄\n柳塆,1,荆立夏（老）,70").is(422).shows("table-ask-spelling");
}

#[test]
fn nothing_private_comes_with_a_name_or_beside_a_private_remark_on_sqlite() {
    let town = &Town::on_sqlite();
    let clerk = committee(town);

    let table = "塆,户号,姓名,年龄,备注\n柳塆,1,荆立夏（党员）,70,残疾\n柳塆,1,芦小满（耳背）,68,腿脚不便";
    let asked = add(&clerk, table).hides("党员").hides("腿脚");
    take(answer_questions(asked, &["keep", "keep"])).says("在册1户，2人").hides("党员").hides("耳背");
}

#[test]
fn names_that_are_split_stay_in_their_own_flat_on_sqlite() {
    let town = &Town::on_sqlite();
    let first = add(&committee(town), "塆,房号,姓名,共有人\n柳塆,101,荆立夏,芦小满\n柳塆,201,蒲芒种、竹寒露,");

    let marked = find_grid(&first).set("ask-column-3", "姓名").set("ask-new-value", "是").send();
    answer_questions(marked, &["add"]).ok().says("柳塆 0 2 0 4");
}

#[test]
fn a_wrong_mark_is_forgotten_unless_it_was_saved_on_sqlite() {
    let town = &Town::on_sqlite();
    let clerk = committee(town);
    let table = "塆,户号,姓名,年龄\n柳塆,1,荆立夏,70";

    find_grid(&add(&clerk, table)).set("ask-column-0", "户").send();
    assert_eq!(find_grid(&add(&clerk, table)).value("ask-column-0"), Some("塆"));
}

#[test]
fn a_row_holds_a_household_and_one_value_fills_a_column() {
    on_both(|town| {
        let clerk = committee(town);

        let couples = add(&clerk, "塆,户主姓名,年龄,配偶姓名,配偶年龄\n柳塆,荆立夏,70,芦小满,17\n柳塆,蒲芒种,64,,");
        take(find_grid(&couples.is(422).shows("table-doubt-blocks")).send()).says("在册2户，3人");

        let owners = find_grid(&add(&clerk, "塆,门牌,业主姓名\n石埠,301,竹寒露\n石埠,302,麦霜降").is(422));
        assert_eq!(owners.value("ask-new-meaning"), Some("成年"));
        take(owners.set("ask-new-value", "是").send()).says("在册4户，5人");
    });
}

#[test]
fn a_table_without_headings_keeps_its_first_person_and_her_secrets_on_sqlite() {
    let town = &Town::on_sqlite();
    let clerk = committee(town);
    let table = "柳塆,荆立夏,户主,1961-04-02,畲族,13900000001\n柳塆,芦小满,妻,1963-09-30,畲族,13900000002\n\
        石埠,蒲芒种,户主,1970-01-09,畲族,13900000003";

    let page = add(&clerk, table).is(422).shows("table-header-added").hides("畲族").hides("13900000001");
    let form = find_grid(&page).set("ask-column-3", "出生日期");
    let as_header = form.clone().set("ask-mark-2", "headings").send();
    as_header.hides("畲族").hides("13900000001");
    take(form.send().says("柳塆 0 1 0 2 石埠 0 1 0 1")).says("在册2户，3人");
}

#[test]
fn she_can_say_that_the_first_row_is_a_person_on_sqlite() {
    let town = &Town::on_sqlite();
    let page = add(&committee(town), "柳塆,荆立夏,东头,61,党员\n石埠,蒲芒种,西头,57,").is(422).hides("党员");

    let lettered = find_grid(&page).set("ask-mark-1", "headless").send().hides("党员");
    let marks = ["塆", "姓名", "户", "年龄"].into_iter().enumerate();
    let form = marks.fold(find_grid(&lettered), |form, (at, meaning)| form.set(&format!("ask-column-{at}"), meaning));
    form.send().ok().says("柳塆 0 1 0 1 石埠 0 1 0 1");
}

#[test]
fn a_header_with_numbered_members_is_no_record_on_sqlite() {
    let town = &Town::on_sqlite();
    let table = "组别,户主,性别,成员1,关系\n柳塆,荆立夏,男,荆小满,长子\n柳塆,蒲芒种,男,蒲谷雨,长子";
    assert_eq!(find_grid(&add(&committee(town), table)).value("ask-column-0"), Some("塆"));
}

#[test]
fn a_head_above_her_members_needs_no_age_if_all_are_adults_on_sqlite() {
    let town = &Town::on_sqlite();
    let table = "塆,户主姓名,成员姓名,关系\n柳塆,荆立夏,,\n,,芦小满,妻（残疾）\n石埠,蒲芒种,,";

    let page = find_grid(&add(&committee(town), table)).set("ask-new-value", "是").send();
    assert!(!page.ok().says("柳塆 0 1 0 2 石埠 0 1 0 1").html().contains("残疾"));
}

#[test]
fn calling_the_headings_a_record_uncovers_no_column_on_sqlite() {
    let town = &Town::on_sqlite();
    let page = add(&committee(town), "塆,户号,姓名,年龄,健康状况\n柳塆,1,荆立夏,70,耳背");

    let lettered = find_grid(&page).set("ask-mark-1", "headless").press("grid", "again");
    find_grid(&lettered).press("grid", "again").hides("耳背");
}

#[test]
fn a_row_marked_as_headings_below_an_added_header_uncovers_no_column_on_sqlite() {
    let town = &Town::on_sqlite();
    let table = "塆,户号,姓名,年龄,健康状况\n柳塆,1,荆立夏,70,耳背\n柳塆,2,芦小满,68,耳背";

    let mut page = add(&committee(town), table);
    for (field, mark) in [("ask-mark-2", "headings"), ("ask-mark-2", "headless"), ("ask-mark-3", "headings")] {
        page = find_grid(&page).set(field, mark).send().hides("耳背");
    }
}

#[test]
fn each_subheading_keeps_its_rows_on_sqlite() {
    let town = &Town::on_sqlite();
    let clerk = committee(town);
    let hamlets = ["429990101201-H01", "429990101201-H02"];

    let banners =
        "第一小组（组长：某）\n序号,姓名,关系,年龄\n1,荆立夏,户主,50\n小计,1人\n第二小组（组长：某）\n2,蒲芒种,户主,50";
    answer_questions(add(&clerk, banners), &hamlets).ok().says("柳塆 0 1 0 1 石埠 0 1 0 1");

    let addresses =
        "塆,姓名,关系,年龄\n北山3组1号,荆立夏,户主,50\n北山3组2号,芦小满,户主,50\n北山4组1号,蒲芒种,户主,50";
    answer_questions(add(&clerk, addresses), &hamlets).ok().says("柳塆 0 2 0 2 石埠 0 1 0 1");

    let second_only = add(&clerk, "序号,姓名,关系,年龄\n1,荆立夏,户主,50\n石埠\n2,蒲芒种,户主,50");
    let filled = find_grid(&second_only).set("ask-new-meaning", "塆").set("ask-new-value", "柳塆");
    filled.send().ok().says("柳塆 0 1 0 1 石埠 0 1 0 1");
}

#[test]
fn a_struck_row_asks_also_about_its_further_record_on_sqlite() {
    let town = &Town::on_sqlite();
    let mut book = Workbook::new();
    let sheet = book.add_worksheet();
    sheet.write_row(0, 0, ["塆", "户主姓名", "配偶姓名", "成年"]).unwrap();
    sheet.write_row(1, 0, ["柳塆", "荆立夏", "", "是"]).unwrap();
    sheet.write_row_with_format(2, 2, ["芦小满", "是"], &Format::new().set_font_strikethrough()).unwrap();

    let page = upload_workbook(&committee(town), book);
    find_grid(&page).send().is(422).shows("table-ask-struck").says("第3行芦小满");
}

#[test]
fn posts_stand_in_the_headings_on_sqlite() {
    let town = &Town::on_sqlite();
    let officer = town.staff(StaffRole::Township, town.township);

    let page = preview(&officer, "/standings/import", "村,主任,会计\n竹溪村,荆立夏,芦小满\n梨园村,蒲芒种,").is(422);
    let marked = find_grid(&page).set("ask-column-1", "姓名").set("ask-column-2", "姓名").send();
    marked.ok().says("竹溪村 荆立夏，主任").says("竹溪村 芦小满，会计").says("梨园村 蒲芒种，主任");
}

#[test]
fn a_changed_mark_draws_the_preview_again_and_saves_nothing() {
    on_both(|town| {
        let clerk = committee(town);
        let shown =
            add(&clerk, "塆,户号,姓名,年龄\n柳塆,1,荆立夏,70\n柳塆,1,芦小满,68\n柳塆,1,蒲芒种,30\n柳塆,2,竹寒露,50");

        let marked = find_grid(&shown.says("柳塆 0 2 0 4")).set("ask-mark-4", "begins").set("ask-mark-5", "left_out");
        let again = marked.send().ok().says("柳塆 0 2 0 3");
        clerk.get(LIST).says("在册0户");

        take(again).says("在册2户，3人").hides("竹寒露");
    });
}

#[test]
fn a_long_table_is_paged_and_keeps_the_marks_of_other_pages_on_sqlite() {
    let town = &Town::on_sqlite();
    let first = add(&committee(town), &write_long_roll(130)).ok();
    let last = find_grid(&first).set("ask-mark-2", "left_out").press("grid", "all-2").ok();
    assert!(find_grid(&last).value("ask-mark-2").is_none());

    let again = find_grid(&last).set("ask-mark-131", "left_out").send();
    take(again).says("在册128户，128人");
}

#[test]
fn no_mark_unmasks_a_private_column_on_sqlite() {
    let town = &Town::on_sqlite();
    let table = "塆,户号,姓名,年龄,民族,甲,联系,乙,本人情况\n柳塆,1,荆立夏,70,苗族,党员,139 0000 0001,苹果,肾炎\n柳塆,2,芦小满,68,苗族,党员,13900000002,橘子,正常";
    let shown = add(&committee(town), table).ok().hides("苹果");

    let mut pages = vec![find_grid(&shown).press("review", "1").says("苹果")];
    for meaning in ["姓名", "户", "塆", "state"] {
        pages.extend([4, 5, 6, 8].map(|at| find_grid(&shown).smuggle(&format!("ask-column-{at}"), meaning).send()));
    }
    pages.extend(["headings", "subheading", "note"].map(|mark| find_grid(&shown).smuggle("ask-mark-2", mark).send()));

    for page in pages {
        page.hides("苗族").hides("党员").hides("1390000000").hides("139 0000").hides("肾炎");
    }
}

#[test]
fn comments_and_colours_show_in_their_row_and_are_never_stored() {
    on_both(|town| {
        let mut book = Workbook::new();
        let rows =
            ["塆,户号,姓名,年龄", "柳塆,1,荆立夏,70", "柳塆,2,芦小满,68", "柳塆,3,蒲芒种,50", "柳塆,4,竹寒露,40"];
        let sheet = book.add_worksheet().write_row_matrix(0, 0, rows.map(|row| row.split(','))).unwrap();
        sheet.insert_note(1, 2, &Note::new("在外打工")).unwrap().insert_note(2, 2, &Note::new("重病，已故")).unwrap();
        sheet.write_with_format(3, 2, "蒲芒种", &Format::new().set_background_color(Color::Red)).unwrap();

        let asked = upload_workbook(&committee(town), book);
        let asked = asked.says("在外打工").says("芦小满可能不该算").hides("重病").shows("table-sign-coloured");

        take(answer_questions(asked, &["keep", "skip"])).says("在册3户，3人");
        assert!(town.tables_with("在外打工").is_empty());
    });
}

#[test]
fn saving_waits_for_a_household_of_unusual_size_and_not_for_idle_columns_on_sqlite() {
    let town = &Town::on_sqlite();
    let clerk = committee(town);

    let crowd = (0..16).map(|n| format!("\n柳塆,1,{},40", crate::roll_layouts::invent_name(n)));
    add(&clerk, &("塆,户号,姓名,年龄".to_owned() + &crowd.collect::<String>()))
        .is(422)
        .shows("table-ask-large-household");
    add(&clerk, "塆,户号,姓名,年龄,是否有电梯,照片\n柳塆,1,荆立夏,70,有,a.jpg\n柳塆,2,芦小满,68,否,b.jpg").ok();
}

#[test]
fn a_flat_that_became_a_date_is_asked_about_on_sqlite() {
    let town = &Town::on_sqlite();
    let asked = add(&committee(town), "塆,房号,姓名,年龄\n柳塆,2026-03-01,荆立夏,70\n柳塆,3-102,芦小满,68");
    take(answer_questions(asked, &["3-1"])).says("3-1 ").hides("2026-03-01");
}

#[test]
fn a_holding_of_no_shares_is_left_out_with_a_note_on_sqlite() {
    let town = &Town::on_sqlite();
    let cash = crate::cash::opened(town, "1000");

    let page =
        crate::sharing::import_form(town, cash, "股权证号,户主,股数\nA1,荆立夏,3\nA2,芦小满,0\n合计,2户,3").send();
    page.ok().shows("row-note-no-shares").says("1本股权证").form_ending("/import").send().is(303);
}

#[test]
fn a_table_of_tasks_registers_its_bureaus() {
    on_both(|town| {
        let (county, programme) = crate::programme::programme(town);
        let path = format!("{programme}/tasks/import");
        let table =
            "工作任务,牵头单位,配合单位,完成时限\n疏通水渠,县水利局,县林业局、荆立夏,长期坚持\n巡河,县水利局,,长期坚持";

        let asked = preview(&county, &path, table).hides("add:荆立夏");
        let form = find_grid(&asked);
        let mut questions: Vec<&str> = form.picked().into_iter().filter(|name| name.starts_with("ask-row")).collect();
        let mut answered = form.clone();
        for answer in ["add:县水利局", "add:县林业局"] {
            let html = asked.html();
            let field = html.split(&format!("value=\"{answer}\"")).next().unwrap().rsplit("name=\"").next().unwrap();
            let field = field.split('"').next().unwrap();
            questions.retain(|name| *name != field);
            answered = answered.set(field, answer);
        }

        let read = answered.set(questions[0], "none").send().ok();
        read.form(&path).send().is(303).follow().says("疏通水渠").says("县水利局");
        county.get("/organisations").ok().says("县林业局");
        assert_eq!(town.verify().problems, []);
    });
}
