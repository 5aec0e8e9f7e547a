//! Tables and questionnaires come in as offices have them, without an edit.

use crate::field_survey::{host_form, paste_form};
use crate::page::{Form, Page};
use crate::resolution::committee;
use crate::setup_tables::preview;
use crate::table_review::answer_questions;
use crate::town::on_both;
use civic::people::standing::StaffRole;

pub fn write_workbook(sheets: &[(&str, &str)]) -> Vec<u8> {
    let mut book = rust_xlsxwriter::Workbook::new();
    for (name, text) in sheets {
        let rows = text.lines().map(|line| line.split(','));
        book.add_worksheet().set_name(*name).unwrap().write_row_matrix(0, 0, rows).unwrap();
    }
    book.save_to_buffer().unwrap()
}

fn upload_sheets(form: Form, sheets: &[(&str, &str)]) -> Page {
    let asked = form.upload("file", "a.xlsx", "application/octet-stream", &write_workbook(sheets)).send();
    asked.is(422).form_ending("/import").set("sheet", "all").send()
}

#[test]
fn shares_come_by_member_under_merged_headings_and_on_several_sheets() {
    on_both(|town| {
        let cash = crate::cash::opened(town, "1000");
        let form = |table| crate::sharing::import_form(town, cash, table);

        let members = "股权证号,姓名,与户主关系,股数\nB7,禾小满,子,7\n,禾立秋,户主,7\nB8,谷雨生,户主,5";
        answer_questions(form(members).send(), &["once"]).ok().says("7股").hides("14股");
        answer_questions(form(members).send(), &["add"])
            .ok()
            .says("14股")
            .without_grid()
            .says("禾立秋")
            .hides("禾小满");
        form("股权证号,户主,股数\nB7,禾立秋,7\nB7,谷雨生,5").send().is(422).says("写过了");

        let mistyped = form("股权证号,姓名,股数\nB7,禾立秋,7\nB7,谷雨生,5").send();
        answer_questions(mistyped, &["apart"]).is(422).says("写过了");

        let twice = form("股权证号,姓名,股数\nB7,禾立秋,7\nB7,禾小满,6\nB7,禾小满,6").send();
        answer_questions(twice, &["add", "skip"]).ok().says("13股");
        form("股权证号,姓名,关系,股数\nB7,禾立秋,户主,7\n,谷雨生,户主,5")
            .send()
            .is(422)
            .says("第3行")
            .omits("table-answer-add-up");

        let merged = form("股权证号,户主,股份,,\n,,基本股,土地股,小计\nB7,禾立秋,4,9,13").send();
        answer_questions(merged.says("股份土地股"), &["4"]).ok().says("13股").says("按“股份（小计）”这一列算");

        let kinds = form("股权证号,户主,股数,土地股\nB7,禾立秋,4,9.5\nB8,谷雨生,6,/\n合计,,10,9.5").send();
        answer_questions(kinds, &["sum"]).ok().says("13.5股").says("6股").omits("table-unread");
        let unnamed = form("股权证号,户主,基本股,农龄股\nB7,禾立秋,4,9").send().is(422).form_ending("/import");
        answer_questions(unnamed.set("ask-column-2", "股数").send(), &["sum"]).ok().says("13股");

        let with_members = form("股权证号,户主,成员姓名,人头份\nB7,禾立秋,禾立秋,4\nB7,禾立秋,禾小满,9").send();
        let chosen = with_members
            .is(422)
            .shows("shares-shares")
            .omits("row-error-column-twice")
            .form_ending("/import")
            .set("ask-column-3", "股数");
        answer_questions(chosen.send(), &["add"]).ok().says("禾立秋，13股");

        let by_group = || form("组,股权证号,户主,股数\n一组,1,禾立秋,7\n二组,1,谷雨生,5").send();
        answer_questions(by_group(), &["group"]).ok().says("一组-1").says("二组-1");
        answer_questions(by_group(), &["keep"]).is(422).says("写过了");

        let sheets = [
            ("一组", "股权证号,户主,股数\nB7,禾立秋,7\n合计,,7"),
            ("二组", "二组名册\n户主,股份,股权证号,备注\n谷雨生,5,B8\n合计,5,"),
        ];
        upload_sheets(form(""), &sheets).ok().says("禾立秋").says("谷雨生").form_ending("/import").send().is(303);
    });
}

#[test]
fn a_households_total_and_a_repeated_sheet_count_once() {
    on_both(|town| {
        let cash = crate::cash::opened(town, "1000");
        let form = |table| crate::sharing::import_form(town, cash, table);

        let repeated = "股权证号,户主,成员姓名,股数,户合计股数\nB7,禾立秋,禾立秋,7,13\nB7,禾立秋,禾小满,6,13";
        let asked = answer_questions(form(repeated).send().omits("table-answer-add-up"), &["4"]);
        answer_questions(asked.shows("table-answer-once"), &["once", "4"]).ok().says("禾立秋，13股");

        let mut book = rust_xlsxwriter::Workbook::new();
        let rows = [["股权证号", "姓名", "股数", "土地股"], ["B7", "禾立秋", "7", ""], ["B7", "禾小满", "6", ""]];
        let sheet = book.add_worksheet().write_row_matrix(0, 0, rows).unwrap();
        sheet.merge_range(1, 3, 2, 3, "20", &rust_xlsxwriter::Format::new()).unwrap();
        let merged = form("").upload("file", "a.xlsx", "application/octet-stream", &book.save_to_buffer().unwrap());
        answer_questions(answer_questions(merged.send(), &["sum"]), &["add", "sum"]).ok().says("禾立秋，33股");

        let sheets =
            [("总表", "股权证号,户主,股数\nB7,禾立秋,7\nB8,谷雨生,5"), ("一组", "股权证号,户主,股数\nB7,禾立秋,7")];
        answer_questions(upload_sheets(form(""), &sheets).says("算两遍"), &["skip"]).ok().hides("一组-B7");

        let subheadings = form("股权证号,户主,股数\n一组\n1,禾立秋,7\n二组\n1,谷雨生,5").send();
        answer_questions(subheadings, &["group"]).ok().says("一组-1").says("二组-1");
    });
}

#[test]
fn an_unknown_place_is_asked_about_once_and_any_name_gets_a_login() {
    on_both(|town| {
        let officer = town.staff(StaffRole::Township, town.township);
        let asked =
            preview(&officer, "/standings/import", "村,姓名,职务\n梨元村,古丽·买买提,网格员\n梨元村,谷雨生,会计");

        answer_questions(asked, &["429990101202"]).ok().says("梨园村 谷雨生").form("/standings/import").send().is(303);
    });
}

#[test]
fn staff_come_with_a_village_in_its_first_row_and_several_names_in_a_cell() {
    on_both(|town| {
        let officer = town.staff(StaffRole::Township, town.township);
        let send = |table| preview(&officer, "/standings/import", table);

        let asked = send(
            "村,姓名,职务\n竹溪村,禾立秋,会计\n,孟冬,委员\n,谷雨生、麦冬青,委员\n梨园村,桑白露,会计\n,禾小满,网格员",
        );
        let shown = answer_questions(asked, &["above", "add"]).ok();
        let shown = shown.says("竹溪村 孟冬").says("竹溪村 谷雨生").says("竹溪村 麦冬青").says("梨园村 禾小满");
        shown.form("/standings/import").send().is(303).follow().ok();

        let headed = send("村,姓名,职务\n竹溪村,,\n,葛春分,会计\n梨园村,,\n,葛夏至,委员");
        answer_questions(headed, &["above"]).ok().says("竹溪村 葛春分").says("梨园村 葛夏至");

        let outside =
            send("序号,村,姓名,职务\n1,竹溪村,葛小暑,会计\n二、梨园村,,,\n2,,葛大暑,委员\n借调,,,\n3,,葛白露,委员");
        answer_questions(outside, &["above", "429990101201"]).ok().says("梨园村 葛大暑").says("竹溪村 葛白露");

        let without_column =
            send("序号,姓名,职务\n（一）竹溪村,,\n1,葛秋分,会计\n二、梨园村,,共1人\n2,,主任\n3,葛寒露,委员");
        answer_questions(without_column, &["above", "skip"]).ok().says("竹溪村 葛秋分").says("梨园村 葛寒露");
        send("姓名,职务\n葛霜降,会计").is(422).shows("table-doubt-place");

        let mixed = send("乡镇,村,姓名,职务\n官桥镇,竹溪村,任兰,会计\n官桥镇,,孟霞,副镇长\n,,潘丽琴,会计")
            .omits("table-answer-place-above");
        answer_questions(mixed, &["skip", "429990101202"]).ok().says("梨园村 潘丽琴").hides("竹溪村 潘丽琴");
    });
}

#[test]
fn heads_of_one_name_keep_their_own_households() {
    on_both(|town| {
        let table = "塆,户主,姓名,关系,年龄\n柳塆,禾立秋,禾立秋,户主,60\n,,桑白露,妻,58\n柳塆,谷雨生,谷雨生,户主,58\n\
                     柳塆,禾立秋,麦冬青,妻,33\n柳塆,禾立秋,禾立秋,户主,35\n柳塆,禾立秋,禾立秋,户主,71";
        let send =
            || committee(town).get("/roll/import?village=429990101201").form("/roll/import").set("table", table).send();

        let shown = answer_questions(send().says("同名"), &["5", "skip"]).ok().says("禾立秋（6）");
        shown.form("/roll/import/take").send().is(303).follow().says("在册3户，5人");
    });
}

#[test]
fn flats_with_one_number_stay_apart() {
    on_both(|town| {
        let form = || committee(town).get("/roll/import?village=429990101201").form("/roll/import");
        for (table, label) in [
            ("所住大楼,房号,姓名,年龄\n1,201,禾立秋,40\n2,201,谷雨生,50", "2栋201"),
            ("栋,梯,房号,姓名,年龄\n1,1,201,禾立秋,40\n1,2,201,谷雨生,50", "1栋2单元201"),
            ("分期,栋,房号,姓名,年龄\n三期,1,201,禾立秋,40\n四期,1,201,谷雨生,50", "1栋四期201"),
        ] {
            let page = form().set("table", table).send();
            let page = if page.status == 422 { answer_questions(page, &["429990101201-H01"]) } else { page };
            page.ok().says(label).says("新增户 2");
        }

        let estates = "小区,栋,房号,姓名,年龄\n荷香苑,1,201,禾立秋,40\n柳岸小区,1,201,谷雨生,50";
        let filed = answer_questions(form().set("table", estates).send(), &["429990101201-H01"; 2]);
        filed.ok().says("荷香苑1栋201").says("柳岸1栋201");

        let subheadings =
            "单元,房号,姓名,年龄\n5号楼\n1,201,禾立秋,40\n6号楼\n2,201,谷雨生,50\n同上,202,,\n同上,203,麦冬青,60";
        answer_questions(form().set("table", subheadings).send(), &["skip"])
            .ok()
            .says("5栋1单元201")
            .says("6栋2单元203");
        let dashed = "栋,单元,房号,姓名,年龄\n3,1,101,禾立秋,40\n3,1,1-101,禾小满,19\n3,1,3-1-101,禾芒种,20\n3,1,2-101,谷雨生,50";
        form().set("table", dashed).send().ok().says("3栋1单元101").says("3栋1单元2-101").without_grid().hides("1-101");

        let by_building = [("5栋", "房号,姓名,年龄\n201,禾立秋,40"), ("6栋", "房号,姓名,年龄\n201,谷雨生,50")];
        upload_sheets(form(), &by_building).ok().says("5栋201").says("6栋201");

        let first = "楼号,单元,室号,姓名,年龄\n1,1,201,禾立秋,40\n1号楼,一单元,201室,禾小满,19\n,2,201,谷雨生,50\n2,1,201,麦冬青,60";
        let sheets = [("柳塆", first), ("石埠", "楼号,单元,室号,姓名,年龄\n1,1,201,桑白露,33")];
        let saved = upload_sheets(form(), &sheets).ok().form("/roll/import/take").send().is(303);
        saved.follow().says("在册4户，5人").says("1栋2单元201");
    });
}

#[test]
fn a_host_corrects_guessed_types_and_jumps_and_a_second_reader_clears_a_question() {
    on_both(|town| {
        let host = committee(town);
        let text = "赶集\n1. 常去吗？\n○常去 ○不去（跳过下题）\n2. 一月去__回\n3. 集上有残疾人厕位吗？[单选题]\n○有 ○没有\n4. 您信教吗？\n○信 ○不信\n5. 重病人数[填空题]\n6. 家中重病人几位[填空题]\n7. 家中有失能的人吗[填空题]";
        let page = paste_form(&host).set("text", text).send().is(303).follow().shows("survey-finding-unread_branch");
        assert_eq!(page.text().matches("题型为自动推测").count(), 1);

        let form = page.forms().into_iter().rfind(|form| form.action.ends_with("/questions")).unwrap();
        let keys: Vec<_> = surveys::import::parse_pasted_text(text).readings.into_iter().map(|one| one.key).collect();
        let form = form.set(&format!("type-{}", keys[1]), "number").set(&format!("to-{}-0", keys[0]), &keys[2]);
        form.send().is(422);

        let form = form
            .set(&format!("if-{}-0", keys[0]), "2")
            .tick(&format!("keep-{}", keys[2]), "1")
            .smuggle(&format!("keep-{}", keys[3]), "1");
        form.send()
            .is(303)
            .follow()
            .hides("题型为自动推测")
            .omits("members-line")
            .omits("row-error-kind")
            .shows("survey-kind-number");

        let survey = page.path.trim_end_matches("/keep");
        let open = || host_form(&host, survey, "/open").set("coverage", "all");
        crate::survey::households(town, 12);
        crate::own_words::pass_second_reader(town, &open());
        open().send().is(303).follow().says("残疾人厕位").hides("信教").hides("重病").hides("失能");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn tasks_come_with_unknown_helpers_and_everyday_deadlines() {
    on_both(|town| {
        let (county, programme) = crate::programme::programme(town);
        town.put_organisation(civic::people::organisation::OrganisationKind::Chamber, "县商会", town.root);
        let path = format!("{programme}/tasks/import");
        let table =
            "工作任务,牵头单位,配合单位,完成时限\n疏通水渠,县商会,有关部门,6月底前\n巡河,县商会,有关部门,长期坚持";

        let read = answer_questions(preview(&county, &path, table), &["none"]).ok();
        read.form(&path).send().is(303).follow().says("疏通水渠").says("6月30日").shows("task-standing");
    });
}

#[test]
fn no_total_ditto_or_unseen_remark_changes_who_gets_how_much() {
    on_both(|town| {
        let cash = crate::cash::opened(town, "1000");
        let send = |rows: &str| {
            crate::sharing::import_form(town, cash, &format!("股权证号,户主,成员姓名,股数,备注\n{rows}")).send()
        };
        let first = "B7,禾立秋,禾立秋,7\n同上,同上,禾小满,6\n,,禾芒种,/";

        for total in [",,,18", ",,全组总共,18", ",,户计,5"] {
            let asked = send(&format!("{first}\nB8,谷雨生,谷雨生,5\n{total}"));
            answer_questions(asked, &["add", "skip"]).ok().says("禾立秋，13股").says("谷雨生，5股");
        }
        send("B7,禾立秋,禾立秋,7\n,集体股,,99").ok().says("禾立秋，7股").says("集体股，不发放分红（1）");
        send("B7,禾立秋,禾立秋,7\n,,集体股,99").is(422).says("第3行").omits("table-answer-add-up");

        let asked = send("B7,禾立秋,禾小满,6\n,,禾立秋,7,去世");
        answer_questions(asked, &["add", "skip"]).is(422).shows("table-ask-next-holder");

        let many: Vec<_> = (1..80).map(|n| format!("B{n},禾立秋,禾立秋,7,见附表{n}")).collect();
        let asked = send(&(many.join("\n") + "\nC1,谷雨生,谷雨生,5,孙子迁出\nC2,麦冬青,麦冬青,5,归到B1"));
        answer_questions(asked.says("第71行：见附表70").says("孙子迁出"), &["keep", "keep", "skip"]).ok();
    });
}

#[test]
fn a_question_may_stand_below_its_number_or_without_one_on_sqlite() {
    let read =
        |text| Vec::from_iter(surveys::import::parse_pasted_text(text).readings.into_iter().map(|one| one.label));

    assert_eq!(read("赶集\n1.\n常去吗？\n常去\n不去\n2。\n怎么去\n走路\n坐车"), ["1. 常去吗？", "2. 怎么去"]);
    assert_eq!(read("赶集\n常去吗？\n常去\n不去\n请您给集市打分\n好\n差"), ["1. 常去吗？", "2. 请您给集市打分"]);
}
