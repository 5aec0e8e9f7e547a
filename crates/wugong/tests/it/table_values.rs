//! A table's values raise the questions that its headings cannot, and the page puts them where the clerk looks.

use crate::own_files::write_workbook;
use crate::page::{Page, Visitor};
use crate::people_roll::import;
use crate::people_tables::take;
use crate::resolution::committee;
use crate::setup_tables::preview;
use crate::step::find_latest;
use crate::table_grid::find_grid;
use crate::table_review::answer_questions;
use crate::town::{Town, on_both};
use civic::people::standing::StaffRole;

const STAFF: &str = "/standings/import";

fn add(clerk: &Visitor, table: &str) -> Page {
    import(clerk, table, "additions")
}

#[test]
fn an_ordinary_roll_raises_no_question_on_sqlite() {
    let town = &Town::on_sqlite();
    let table = "序号,组别,姓名,与户主关系,性别,年龄,文化程度,职业,籍贯,家庭人口,是否党员,网格员\n\
        1,柳塆,周立冬,户主,男,50,高中,务农,黄冈市,2,是,陈建国\n2,柳塆,李小梅,妻,女,48,初中,务工,武汉市,2,否,陈建国\n\
        3,石埠,吴小雪,户主,女,71,小学,务农,孝感市,1,否,陈建国";

    add(&committee(town), table).ok().says("柳塆 0 1 0 2 石埠 0 1 0 1");
}

#[test]
fn columns_of_yes_and_no_share_one_question_whose_answer_is_remembered() {
    on_both(|town| {
        let officer = town.staff(StaffRole::Township, town.township);
        let table = "村,姓名,职务,参加培训,还干不干\n竹溪村,荆立夏,会计,√,是\n竹溪村,芦小满,委员,,否";

        let asked = preview(&officer, STAFF, table).says("参加培训、还干不干");
        answer_questions(asked.clone(), &["keep"]).ok().without_grid().says("芦小满");
        let shown = answer_questions(asked, &["no-4"]).ok();
        shown.clone().without_grid().says("荆立夏").hides("芦小满");

        shown.form(STAFF).send().is(303);
        preview(&officer, STAFF, table).ok().shows("table-left-out");
    });
}

#[test]
fn a_column_of_states_is_known_by_its_values_on_sqlite() {
    let town = &Town::on_sqlite();
    let officer = town.staff(StaffRole::Township, town.township);

    let asked = preview(&officer, STAFF, "村,姓名,职务,届别\n竹溪村,荆立夏,会计,现任\n竹溪村,芦小满,会计,上届");
    answer_questions(asked.says("届别：上届"), &["skip"]).ok().without_grid().says("荆立夏").hides("芦小满");
}

#[test]
fn people_in_an_unused_column_are_asked_about_and_so_is_their_age_on_sqlite() {
    let town = &Town::on_sqlite();
    let clerk = committee(town);
    let table = "塆,户号,姓名,年龄,老伴\n柳塆,1,荆立夏,70,芦小满\n柳塆,2,蒲芒种,64,无\n石埠,1,竹寒露,66,麦霜降";

    answer_questions(add(&clerk, table), &["unused"]).ok().says("柳塆 0 2 0 2 石埠 0 1 0 1");

    let beside_others = add(&clerk, "塆,户主,年龄,老伴,儿女\n柳塆,荆立夏,70,芦小满,荆谷雨、荆白露");
    find_grid(&beside_others).send().shows("table-ask-further-names");

    let ageless = answer_questions(add(&clerk, table).says("“老伴”"), &["姓名"]).says("第4行：麦霜降");
    let shown = answer_questions(ageless, &["adult"]);
    take(shown.says("荆立夏 芦小满")).says("在册3户，5人");
}

#[test]
fn a_code_that_groups_people_otherwise_than_their_order_is_asked_about_on_sqlite() {
    let town = &Town::on_sqlite();
    let clerk = committee(town);
    let write = |rows: [&str; 4]| format!("塆,姓名,关系,年龄,档案\n柳塆,{}", rows.join("\n柳塆,"));
    let [first, second, wife, son] = ["荆立夏,户主,70,K1", "蒲芒种,户主,60,K2", "芦小满,妻,59,K1", "蒲谷雨,子,30,K2"];

    add(&clerk, &write([first, wife, second, son])).ok().says("荆立夏 芦小满");

    let by_age = write([first, second, wife, son]);
    answer_questions(add(&clerk, &by_age), &["unused"]).ok().says("蒲芒种 芦小满 蒲谷雨");
    answer_questions(add(&clerk, &by_age), &["户号"]).ok().says("荆立夏 芦小满").says("蒲芒种 蒲谷雨");
}

#[test]
fn a_word_in_place_of_a_number_joins_no_strangers_on_sqlite() {
    let town = &Town::on_sqlite();
    let clerk = committee(town);

    for heading in ["户号", "门牌", "房号"] {
        for word in ["0", "—", "待编", "9999", "缺"] {
            let table =
                format!("塆,{heading},姓名,年龄\n柳塆,12,荆立夏,70\n柳塆,{word},芦小满,68\n柳塆,{word},蒲芒种,50");
            let asked = add(&clerk, &table);
            answer_questions(asked.clone(), &["apart"]).ok().says("柳塆 0 3 0 3");
            answer_questions(asked, &["keep"]).ok().says("柳塆 0 2 0 3");
        }
    }

    let related = "塆,户号,姓名,关系,年龄\n柳塆,12,荆立夏,户主,70\n柳塆,/,蒲芒种,户主,50\n柳塆,/,芦小满,妻,48";
    add(&clerk, related).ok().says("柳塆 0 2 0 3");
    let two_families = add(&clerk, &format!("{related}\n柳塆,/,竹寒露,户主,80"));
    answer_questions(two_families, &["apart"]).ok().says("柳塆 0 3 0 4").says("蒲芒种 芦小满");
}

#[test]
fn a_roll_without_a_column_of_households_says_where_they_begin_on_sqlite() {
    let town = &Town::on_sqlite();
    let clerk = committee(town);

    let spaced = add(&clerk, "塆,姓名,年龄\n柳塆,荆立夏,70\n柳塆,芦小满,68\n\n柳塆,蒲芒种,50");
    answer_questions(spaced.clone(), &["gaps"]).ok().says("柳塆 0 2 0 3");
    answer_questions(spaced, &["each"]).ok().says("柳塆 0 3 0 3");

    let counted =
        add(&clerk, "塆,人口,姓名,年龄\n柳塆,1,蒲芒种,50\n柳塆,2,荆立夏,70\n柳塆,,芦小满,68\n柳塆,1,竹寒露,80");
    answer_questions(find_grid(&counted).send(), &["1"]).ok().says("柳塆 0 3 0 4").says("荆立夏 芦小满");

    let other_word = add(&clerk, "塆,姓名,称谓,年龄\n柳塆,荆立夏,当家,70\n柳塆,芦小满,妻,68\n柳塆,蒲芒种,当家,不详");
    answer_questions(other_word, &["0", "adult"]).ok().says("柳塆 0 2 0 3");
}

#[test]
fn a_name_that_sounds_known_is_asked_about_and_a_masked_one_is_refused_on_sqlite() {
    let town = &Town::on_sqlite();
    let clerk = committee(town);
    let table = "塆,户主,姓名,年龄\n柳塆,荆常青,荆常青,70\n柳塆,荆常青,芦小满,68";
    take(add(&clerk, table));

    let respelled = add(&clerk, &table.replace("常青", "长清").replace("小满", "晓曼"));
    answer_questions(respelled.clone(), &["same", "same"]).ok().shows("import-empty");
    answer_questions(respelled, &["other", "other"]).ok().says("柳塆 1 2 2 4");
    add(&clerk, "塆,户主,姓名,年龄\n石埠,荆长清,荆长清,30").ok().says("石埠 0 1 0 1");

    for masked in ["荆*青", "荆某", "荆Ｘ青"] {
        add(&clerk, &table.replace("荆常青", masked)).is(422).shows("row-error-name-masked");
    }
}

#[test]
fn staff_get_no_second_account_by_a_second_post_or_spelling_on_sqlite() {
    let town = &Town::on_sqlite();
    let officer = town.staff(StaffRole::Township, town.township);

    let asked = preview(&officer, STAFF, "村,姓名,职务\n竹溪村,荆立夏,网格员\n竹溪村,荆立夏,会计");
    let shown = answer_questions(asked, &["second"]).ok().says("荆立夏，会计").hides("荆立夏，网格员");
    shown.form(STAFF).send().is(303);

    preview(&officer, STAFF, "村,姓名,职务\n竹溪村,荆丽霞,监委")
        .ok()
        .shows("staff-import-respelled")
        .omits("staff-import-new");
    preview(&officer, STAFF, "村,姓名,职务\n竹溪村,荆*夏,监委").is(422).shows("row-error-name-masked");
}

#[test]
fn a_post_is_found_above_its_names_or_by_its_values_on_sqlite() {
    let town = &Town::on_sqlite();
    let officer = town.staff(StaffRole::Township, town.township);

    let merged =
        "所辖,会计,,监委会主任,\n,姓名,手机,姓名,手机\n竹溪村,荆立夏,13900000001,芦小满,13900000002\n梨园村,蒲芒种,,,/";
    let confirmed = find_grid(&preview(&officer, STAFF, merged).shows("table-doubt-blocks")).send();
    let shown = answer_questions(confirmed, &["skip"]).ok().hides("13900000001");
    shown.says("荆立夏，会计 → 村委会").says("芦小满，监委会主任 → 村务监督委员会").says("梨园村 蒲芒种，会计");

    let by_party_post = preview(&officer, STAFF, "村,党支部书记,会计\n竹溪村,荆立夏,芦小满");
    find_grid(&by_party_post).send().ok().says("荆立夏，党支部书记").says("芦小满，会计");

    let unknown = "所辖,干部,担任\n竹溪村,荆立夏,党支部书记\n梨园村,蒲芒种,会计";
    preview(&officer, STAFF, unknown).ok().says("竹溪村 荆立夏，党支部书记").says("梨园村 蒲芒种，会计");
    preview(&officer, STAFF, "村,姓名\n竹溪村,荆立夏").is(422).says("少了“职务”").says("请在文件里加上这一列");
}

#[test]
fn shares_without_certificates_get_numbers_that_a_second_import_keeps() {
    on_both(|town| {
        let cash = crate::cash::opened(town, "1000");
        let send = |table| crate::sharing::import_form(town, cash, table).send();

        let first = send("股东,股数\n荆立夏,4\n芦小满,3\n集体股,9").ok().shows("row-note-numbers-assigned");
        first.says("自编1，荆立夏，4股").says("自编2，芦小满，3股").form_ending("/import").send().is(303);

        let second = send("股东,股数\n蒲芒种,1\n芦小满,3\n荆立夏,5\n集体股,9").ok();
        second.without_grid().says("自编3，蒲芒种").says("自编1，荆立夏，5股").hides("芦小满，3股");

        let partly = send("股权证号,姓名,股数\nA1,竹寒露,2\n未发,麦霜降,6\n未发,桑白露,7");
        answer_questions(partly, &["assign"]).ok().says("麦霜降，6股").says("桑白露，7股");

        let namesakes = answer_questions(send("户主,股数\n麦霜降,6\n麦霜降,7"), &["apart"]).ok();
        namesakes.says("麦霜降，6股").says("麦霜降，7股");

        let coded = || send("序号,红本,股东,股数\n1,K07,竹寒露,2\n2,K09,麦霜降,6");
        answer_questions(coded(), &["unused"]).ok().says("自编3，竹寒露");
        answer_questions(coded(), &["股权证号"]).ok().says("K07，竹寒露").hides("自编3");
    });
}

#[test]
fn whoever_marks_the_column_of_shares_is_not_asked_for_it_again_on_sqlite() {
    let town = &Town::on_sqlite();
    let cash = crate::cash::opened(town, "1000");
    let send =
        |table, column| find_grid(&crate::sharing::import_form(town, cash, table).send()).set(column, "股数").send();

    send("股权证号,户主,人口股,土地股,量化股\nA1,荆立夏,3,2,5", "ask-column-4").ok().says("荆立夏，5股");

    let kinds = send("股权证号,户主,人口股,土地股,股金\nA1,荆立夏,3,2,500", "ask-column-2");
    answer_questions(kinds.says("人口股 + 土地股"), &["sum"]).ok().says("荆立夏，5股");
}

#[test]
fn each_card_of_a_household_keeps_the_hamlet_of_its_caption_on_sqlite() {
    let town = &Town::on_sqlite();
    let clerk = committee(town);
    let cards = [("柳塆", "荆立夏", "芦小满"), ("石埠", "蒲芒种", "竹寒露"), ("柳塆", "麦霜降", "桑白露")];
    let write = |write_card: &dyn Fn(&str, &str, &str) -> String| {
        cards.map(|(hamlet, head, member)| write_card(hamlet, head, member)).join("\n")
    };

    for caption in ["{hamlet}", "户主,{head},住址,{hamlet}", "户主：{head},,,竹溪村{hamlet}8号"] {
        let table = write(&|hamlet, head, member| {
            let caption = caption.replace("{hamlet}", hamlet).replace("{head}", head);
            format!("{caption}\n姓名,关系,年龄\n{member},母,80\n{head},户主,50")
        });
        add(&clerk, &table).ok().says("柳塆 0 2 0 4 石埠 0 1 0 2").says("桑白露 麦霜降");
    }

    // A row that is left out stands first in each card.
    let table = write(&|hamlet, head, _| format!("住址：{hamlet}\n姓名,关系,年龄\n家庭成员\n{head},户主,50"));
    let marked = [3, 7, 11]
        .iter()
        .fold(find_grid(&add(&clerk, &table)), |form, row| form.set(&format!("ask-mark-{row}"), "left_out"));
    let shown = marked.send().says("柳塆 0 2 0 2 石埠 0 1 0 1");
    take(shown).says("在册3户，3人");
}

#[test]
fn hamlets_are_looked_up_on_another_sheet_or_the_page_says_what_to_change_on_sqlite() {
    let town = &Town::on_sqlite();
    let upload = |households| {
        let members = "家庭码,姓名,关系,年龄\nF2,蒲芒种,户主,50\nF1,荆立夏,户主,70\nF1,芦小满,妻,68";
        let bytes = write_workbook(&[("各户", households), ("成员", members)]);
        crate::people_tables::form(&committee(town)).upload("file", "a.xlsx", "application/octet-stream", &bytes).send()
    };

    let joined = upload("家庭码,组别\nF1,柳塆\nF2,石埠");
    joined.ok().shows("table-column-looked-up").says("柳塆 0 1 0 2 石埠 0 1 0 1");
    upload("家庭码,组别\nF1,柳塆\nF1,石埠").is(422).shows("table-ask-hamlets-elsewhere");
}

#[test]
fn taking_an_import_back_forgets_its_marks_and_answers() {
    on_both(|town| {
        let clerk = committee(town);
        let table = "塆,户号,姓名,年龄,联系,在家\n柳塆,1,荆立夏,70,Ann,是\n柳塆,2,芦小满,68,Bob,否";

        let asked = find_grid(&add(&clerk, table)).set("ask-column-2", "").set("ask-column-4", "姓名").send();
        take(answer_questions(asked, &["no-5"])).says("Ann").hides("Bob");
        add(&clerk, table).ok().shows("table-columns-remembered");

        let step = find_latest(&clerk);
        clerk.get(&step).form(&step).set("reason", "选错了列").send().is(303);
        let again = add(&clerk, table).omits("table-columns-remembered");
        answer_questions(again, &["keep"]).ok().without_grid().says("荆立夏").says("芦小满").hides("Ann");
    });
}

#[test]
fn open_questions_stand_above_the_grid_and_unused_columns_fold_on_sqlite() {
    let town = &Town::on_sqlite();
    let rows = (0..70).map(|n| {
        let remark = if n == 65 { "搬走了" } else { "" };
        format!("\n{n},柳塆,{},{},男,40,{remark}", n + 1, crate::roll_layouts::invent_name(n))
    });
    let table = "人口底册\n序号,塆,户号,姓名,性别,年龄,备注".to_owned() + &rows.collect::<String>();

    let asked = add(&committee(town), &table).is(422).says("未使用的列（3）：序号、性别、备注");
    let html = asked.html();
    let (above, grid) = html.split_once("<div class=\"scroll\"").unwrap();
    assert!(above.contains("搬走了") && above.contains(&crate::roll_layouts::invent_name(65)));
    assert!(above.contains("ask-column-4") && !grid.contains("ask-column-4") && !grid.contains("···"));

    // The title stands in an unused column.
    find_grid(&asked).press("grid", "all-0").says("人口底册").says("搬走了");
}

#[test]
fn addresses_in_other_villages_share_one_question_and_an_arrival_raises_none_on_sqlite() {
    let town = &Town::on_sqlite();
    let clerk = committee(town);
    let table = "塆,户号,姓名,年龄,原住址\n柳塆,1,荆立夏,50,世居\n柳塆,1,芦小满,48,白果村二组\n柳塆,2,蒲芒种,40,河东村";

    let asked = add(&clerk, table).says("第3行：芦小满 白果村二组").says("第4行：蒲芒种 河东村");
    answer_questions(asked, &["keep"]).ok().says("柳塆 0 2 0 3");
    add(&clerk, &table.replace("二组", "嫁入").replace("河东村", "由河东村迁来")).ok();
}

#[test]
fn a_child_by_her_number_stays_out_whatever_a_rough_age_says_on_sqlite() {
    let town = &Town::on_sqlite();
    town.at("2026-04-20 9:00");
    let clerk = committee(town);

    for (heading, adult, child) in [("年龄", "46", "14"), ("出生年", "1980", "2011")] {
        let table = format!(
            "塆,户号,姓名,身份证号,{heading}\n柳塆,1,荆立夏,990000198002031234,{adult}\n柳塆,1,荆幼苗,990000201209011234,{child}"
        );
        add(&clerk, &table).ok().says("柳塆 0 1 0 1");
    }
}

#[test]
fn tasks_come_under_subheadings_and_with_further_measures_on_sqlite() {
    let town = &Town::on_sqlite();
    let (county, programme) = crate::programme::programme(town);
    town.put_organisation(civic::people::organisation::OrganisationKind::Chamber, "县商会", town.root);
    let table = "要办的事,措施,牵头单位,完成时限\n一、公共服务,,,\n改善教学点,换课桌,县商会,长期\n,修围墙,,";

    let unknown = preview(&county, &format!("{programme}/tasks/import"), table);
    let shown = answer_questions(find_grid(&unknown).set("ask-column-0", "任务").send(), &["skip", "above"]).ok();
    shown.without_grid().says("改善教学点：换课桌").says("改善教学点：修围墙，县商会").hides("公共服务");
}
