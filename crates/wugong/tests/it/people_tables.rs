//! Rolls, lists of members and places as offices save them, and names and numbers as people see them.

use crate::page::{Form, Page, Visitor};
use crate::town::{Town, on_both};
use civic::people::standing::StaffRole;
use rust_xlsxwriter::{Format, Workbook, Worksheet};

const LIST: &str = "/roll?village=429990101201";
const PLAIN: &str = "塆,户,姓名,成年\n柳塆,A1号,何川,是\n柳塆,A1号,何小川,是\n石埠,B2号,杜梅,是\n";
const OFFICE: &str = "竹溪村人口名册\n\n序号,组别,户号,户主姓名,姓名,与户主关系,民族,政治面貌,身份证号码\n\
    1,柳塆,1,何川,何　川,户主,土家族,群众,990000197003041234\n\
    2,柳塆,2,何川,何川,户主,土家族,群众,990000550607123\n\
    3,柳塆,1,何川,何小川,子,土家族,群众,99000020090102123X\n\
    4,柳塆,2,何川,何幼,孙,土家族,群众,990000202001021234\n\
    5\n合计,2户,4人\n填表人：杜会计\n";

fn clerk(town: &Town) -> Visitor {
    town.staff(StaffRole::Committee, town.village)
}

pub fn form(who: &Visitor) -> Form {
    who.get("/roll/import?village=429990101201").form("/roll/import")
}

fn paste(who: &Visitor, table: &str) -> Page {
    form(who).set("table", table).send()
}

fn upload(who: &Visitor, bytes: &[u8]) -> Page {
    form(who).upload("file", "roll", "application/octet-stream", bytes).send()
}

pub fn take(preview: Page) -> Page {
    preview.ok().form_ending("/import/take").send().is(303).follow()
}

fn sheet<'b>(book: &'b mut Workbook, name: &str, csv: &str) -> &'b mut Worksheet {
    let sheet = book.add_worksheet().set_name(name).unwrap();
    for (row, line) in (0..).zip(csv.lines()) {
        sheet.write_row(row, 0, line.split(',')).unwrap();
    }
    sheet
}

fn discreet(page: Page) -> Page {
    for secret in ["19700304", "550607123", "20090102", "土家族", "群众"] {
        assert!(!page.html().contains(secret), "{secret} in {}", page.html());
    }
    page
}

#[test]
fn an_office_register_gives_households_and_days_of_coming_of_age() {
    on_both(|town| {
        let who = clerk(town);
        let preview =
            upload(&who, &encoding_rs::GB18030.encode(OFFICE).0).shows("row-note-skipped").shows("table-unread");
        take(discreet(preview)).says("在册2户，3人").says("何川（2）").click("何川").says("2027年1月2日");
        // In another order, each of the two households under a 何川 keeps its people.
        let mut lines: Vec<&str> = OFFICE.lines().collect();
        lines.swap(3, 4);
        paste(&who, &lines.join("\n")).ok().shows("import-empty");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn no_refusal_gives_back_an_identity_number_or_an_unused_column() {
    on_both(|town| {
        let who = clerk(town);
        for (from, to, sentence) in [
            ("4人", "5人", "合计写的是5人，表里数出来是4"),
            ("2户", "3户", "合计写的是3户"),
            ("身份证号码", "出生日期", "看不出是哪年"),
            ("03041234", "0304", "第4行第9列：证件号码不全"),
            ("990000550607123", "990000197003041234", "在第4行已经有了"),
            ("何小川,子", "何小川,户主", "户主或户名不是同一个"),
            ("3,柳塆", "3,\"柳塆", "引号"),
        ] {
            let table = OFFICE.replace(from, to);
            discreet(paste(&who, &table)).is(422).says(sentence);
            discreet(upload(&who, table.as_bytes())).is(422).says(sentence);
        }
        for (from, to) in [(",姓名,", ",称呼,"), ("身份证号码", "号码")] {
            discreet(paste(&who, &OFFICE.replace(from, to))).ok().says("新增人员 3");
        }
        discreet(paste(&who, "户,姓名,成年,民族\n1,何川,也许,土家族")).is(422);
        discreet(form(&who).set("table", OFFICE).forge("csrf", "stale").send()).omits("import-preview");
    });
}

#[test]
fn a_sheet_is_chosen_without_the_file_and_hidden_parts_are_named() {
    on_both(|town| {
        let mut book = Workbook::new();
        sheet(&mut book, "去年", OFFICE);
        let now = sheet(&mut book, "今年", "塆,户,姓名,年龄\n,1号,何川,50\n,2号,杜梅,18岁");
        now.merge_range(1, 0, 2, 0, "柳塆", &Format::new()).unwrap().set_row_hidden(2).unwrap();
        sheet(&mut book, "底稿", PLAIN).set_hidden(true);
        sheet(&mut book, "填表说明", "请如实填写");
        let asked = discreet(upload(&clerk(town), &book.save_to_buffer().unwrap())).is(422);
        assert!(!asked.text().contains("填表说明"));
        let again = asked.form("/roll/import").send().is(422).shows("table-choose-sheet");
        let preview = again.form("/roll/import").set("sheet", "1").send();
        take(preview.says("第3行在文件里是隐藏的").says("底稿").says("柳塆 2号")).says("在册2户，2人");
    });
}

#[test]
fn long_household_numbers_stay_apart_and_a_heads_identity_number_is_no_label() {
    on_both(|town| {
        let table = "户,姓名,成年\n990000197003041234,何川,是\n4299901012010001,何山,是\n4299901012010002,何水,是\n990000197003041234,杜梅,是";
        let who = clerk(town);
        discreet(take(discreet(paste(&who, table)).says("何川 杜梅"))).says("在册3户，4人");
        paste(&who, table).shows("import-empty");
    });
}

#[test]
fn heads_alone_make_households() {
    on_both(|town| {
        let table = "姓名,与户主关系,出生年月\n何川,户主,1970.03\n杜梅,妻,197105\n何山,户主,01/02/1980";
        take(paste(&clerk(town), table).says("何川 杜梅").shows("row-note-by-relation")).says("在册2户，3人");
    });
}

#[test]
fn six_thousand_people_with_fifteen_columns_fit_and_their_common_fault_is_one_sentence_on_sqlite() {
    let town = Town::on_sqlite();
    let unused: String = (0..11).map(|n| format!("\t其他{n}")).collect();
    let rows: String = (0..6000).map(|n| format!("\n柳塆\t{}\t何{n}\t40岁{unused}", n / 4 + 1)).collect();
    let (who, table) = (clerk(&town), format!("组别\t户号\t姓名\t年龄{unused}{rows}"));
    paste(&who, &table.replace("40岁", "不详")).is(422).says("有1处错误").says("第3–6001行");
    paste(&who, &table).ok().says("6000").says("1500");
}

#[test]
fn another_spelling_makes_no_second_person_household_or_place() {
    on_both(|town| {
        let who = clerk(town);
        take(paste(&who, PLAIN));
        let padded = PLAIN.replace("何川", "何\u{3000}\u{200b}川").replace("A1", "ａ１ ").replace("柳塆", "柳 塆");
        for extent in ["additions", "whole"] {
            let preview = form(&who).set("table", &padded).set("extent", extent).send();
            preview.ok().shows("import-empty").shows("row-note-same-person").shows("row-note-same-household");
        }
        paste(&who, &format!("{PLAIN}石埠,b2号,杜 梅,是")).is(422).says("在第4行已经有了");
        let home = who.get(LIST).form("/roll/household").set("place", &town.hamlet.to_string());
        home.set("label", "ａ１ 号").set("from", "2026-01-01").send().is(422).shows("refusal-household-label-taken");
        let asked = who.get(LIST).click("A1号").form_ending("/person").set("name", "何 川").send().is(422);
        asked.shows("refusal-resident-namesake").form_ending("/person").tick("namesake", "1").send().is(303);
        who.get(LIST).says("在册2户，4人");
        who.get("/places?at=429990101201").form("/places").set("name", "柳　塆").send().is(422);
    });
}

#[test]
fn one_hamlet_as_the_whole_roll_warns_and_offers_to_keep_the_others() {
    on_both(|town| {
        let who = clerk(town);
        take(paste(&who, PLAIN));
        town.at("2026-05-01 9:00");
        let one = form(&who).set("table", "塆,户,姓名,成年\n柳塆,A1号,何川,是").set("extent", "whole");
        let warned = one.send().says("石埠：1人").shows("import-strike-others").omits("import-take");
        take(warned.form("/roll/import").send().hides("杜梅")).says("杜梅").hides("何小川");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_list_of_members_is_pasted_with_its_header() {
    on_both(|town| {
        let who = clerk(town);
        take(paste(&who, PLAIN));
        let form = who.get("/roll/members?village=429990101201&as=collective").form("/roll/members");
        let list = "成员名单\n民族\t户名\t姓名\n土家族\tａ1号\t何　川\n土家族\t\t杜梅\n合计\t2人";
        discreet(form.clone().set("people", &list.replace("杜梅", "杜兰")).send()).is(422).says("第4行");
        form.set("people", list).send().is(303).follow().says("何川").says("杜梅");
    });
}

#[test]
fn a_number_from_an_address_book_is_taken() {
    on_both(|town| {
        let number = "\u{202d}139\u{a0}0000 1234\u{202c}\u{200b}";
        let need = crate::need::filled(&town.visitor(), &format!("沟堵了，找{number}"), "西巷");
        need.set("reply", "sms").set("phone", number).send().is(303);
        town.visitor().get("/sign-in?by=phone").form("/sign-in/phone").set("phone", number).send().ok();
    });
}

const PLACES: &str =
    "区划代码表\n名称,城乡分类代码,统计用区划代码\n湖北省,,420000\n新河村,220,429990188201\n新河镇,,429990188\n";

#[test]
fn the_county_adds_places_from_the_official_list() {
    on_both(|town| {
        let who = town.staff(StaffRole::County, town.read(store::people::place::get_root).id);
        let send = |table: &str| who.get("/places/import").form("/places/import").set("table", table).send();
        send(&PLACES.replace("429990188201", "4.2999E+11")).is(422).says("第4行第3列").shows("row-error-lost-digits");
        send("代码,名称\n429990101201-H09,柳 塆").is(422).shows("row-error-place-taken");
        let stale = send(PLACES).form_ending("/take");
        take(send(PLACES).says("新增地方：2个")).click("新河镇").says("新河村");
        stale.send().is(422).shows("places-import-changed").says("新增地方：0个");
        clerk(town).get("/places/import").is(403);
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
#[ignore = "ci: starts the program"]
fn a_county_is_made_from_a_workbook_without_its_own_row() {
    let (folder, mut book) = (crate::program::Place::new(), Workbook::new());
    sheet(&mut book, "去年", PLACES);
    sheet(&mut book, "今年", PLACES).set_row_hidden(3).unwrap();
    let file = folder.file("places.xlsx");
    book.save(&file).unwrap();
    let create = ["county", "create", "--name", "嘉禾县", "--code", "429990", "--officer", "柳清", "--places", &file];
    let run = |more: &[&str]| folder.run(&[&create[..], more].concat());
    assert!(run(&[]).err.contains("去年, 今年"));
    assert!(run(&["--sheet", "今年"]).err.contains("Rows 4 are hidden"));
    let made = run(&["--sheet", "今年", "--accept-hidden"]);
    assert!(made.out.contains("with 3 places"), "{made:?}");
}

#[test]
fn no_row_is_lost_or_misread_in_silence() {
    on_both(|town| {
        let who = clerk(town);
        for (table, sentence) in [
            ("1,杜梅,是,土家族\n户,姓名,成年,民族\n2,何川,是,土家族", "第1行不算作记录"),
            ("序号,户号,姓名,年龄\n一组\n1,1,何川,50", "第2行不算作记录"),
            ("户,姓名,成年,备注\n1,何川,是,\"外出\n2,杜梅,是,\n3,葛春,是,\"在家", "引号"),
            ("户,身份证号码,姓名,身份证号\n1,990000197003041234,何小川,990000201803041234", "第4列"),
            ("户,姓名,成年\n何川（990000197003041234）,何川,是", "导入前请核对"),
        ] {
            discreet(paste(&who, table)).says(sentence);
        }
        let repeated = format!("x\n备注{}户,姓名,成年\n{}", ",".repeat(8000), "x\n".repeat(19_000));
        upload(&who, repeated.as_bytes()).is(422);
    });
}

#[test]
fn a_roll_in_other_spellings_keeps_its_hamlets_and_asks_about_its_names() {
    on_both(|town| {
        let clerk = town.staff(StaffRole::Committee, town.village);
        town.villager(town.hamlet, town.household(town.hamlet, "1号"), "陳麗雲");

        let asked = form(&clerk).set("table", "塆,户,姓名,成年\n柳灣,1号,陈丽云,是").set("extent", "whole").send();

        asked.omits("table-ask-hamlet").says("陳麗雲").shows("table-answer-other");
    });
}

#[test]
fn a_table_past_a_limit_gets_that_limit_on_a_small_page_on_sqlite() {
    let town = Town::on_sqlite();
    let who = clerk(&town);

    for count in [101, 450, 600] {
        let mut book = Workbook::new();
        (0..count).for_each(|n| _ = sheet(&mut book, &format!("表{n}"), PLAIN));
        upload(&who, &book.save_to_buffer().unwrap()).is(422).says("最多100张");
    }

    let long = "长".repeat(2_000_000);
    for file in
        [PLAIN.replace("杜梅", &long), format!("<table><tr><td>塆<tr><td>一<tr><td>二<tr><td>三<td>四<td>{long}")]
    {
        let page = upload(&who, file.as_bytes()).is(422).says("第4行第3列太长了");
        assert!(page.html().len() < 50_000);
    }
}

#[test]
fn a_new_kind_of_formula_error_and_a_value_in_cdata_are_read_on_sqlite() {
    let mut book = Workbook::new();
    sheet(&mut book, "名册", &PLAIN.replace("成年", "成年,鞋码"))
        .write_formula(1, 4, rust_xlsxwriter::Formula::new("=1/0").set_result("#DIV/0!"))
        .unwrap();
    let mut saved = zip::ZipArchive::new(std::io::Cursor::new(book.save_to_buffer().unwrap())).unwrap();
    let mut edited = paper::archive::InMemoryZipArchive::default();

    for at in 0..saved.len() {
        let part = saved.by_index(at).unwrap();
        let name = String::from_utf8_lossy(part.name_raw()).into_owned();
        let xml =
            std::io::read_to_string(part).unwrap().replace("#DIV/0!", "#SPILL!").replace("鞋码", "<![CDATA[鞋码]]>");
        edited.add_entry(&name, xml.as_bytes(), true).unwrap();
    }

    let town = Town::on_sqlite();
    let preview = upload(&clerk(&town), &edited.finish().unwrap()).ok().form("/roll/import/take");
    preview.set("ask-column-4", "state").send().says("第2行写着“鞋码：#SPILL!”");
}
