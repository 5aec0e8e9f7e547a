//! A county officer enters the days off of a year that the national pack lacks. The dates of 2028 here are invented.

use crate::need::{code_of, filled, row};
use crate::page::{Form, Page};
use crate::town::{Town, on_both};
use civic::people::standing::StaffRole;
use civic::time::Day;
use civic::token::StrEnum;
use installation::settings::{Flags, Settings};
use wugong::health::{Occasion, check_health};

const CALENDAR: &str = "/overlays/calendar";

fn fill_form(town: &Town) -> Form {
    let form = town.staff(StaffRole::County, town.root).get(CALENDAR).ok().form(CALENDAR);
    form.set("year", "2028")
        .set("days_off", "1月1日（周六）至3日（周一）\r\n10月1日至8日")
        .set("workdays", "1月8日（周六）")
        .set("source", "国办发明电〔2027〕9号")
        .set("evidence", "V1")
}

fn adopt_form(form: &Form) -> Page {
    form.send().ok().form(CALENDAR).press("step", "adopt").is(303).follow().ok()
}

/// The county answers within five days, and a deadline on a day off moves to the next working day.
fn raise_need_and_read_deadline(town: &Town) -> String {
    row(town, code_of(&filled(&town.visitor(), "路灯不亮了", "村口").send())).due.unwrap().day.to_string()
}

fn is_2028_provisional(town: &Town) -> bool {
    town.runtime.block_on(town.app.rules(town.county)).unwrap().is_calendar_provisional(Day::new(2028, 1, 4).unwrap())
}

fn ask_doctor(town: &Town) -> Vec<String> {
    let server = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    let flags = Flags {
        data: Some(town.data.display().to_string()),
        database: Some(town.url.clone()),
        listen: Some(server.local_addr().unwrap().to_string()),
        ..Flags::default()
    };
    let findings =
        check_health(&Settings::from_sources(&flags, &Default::default(), None).unwrap(), town.now(), Occasion::Doctor);
    let about = findings.iter().filter(|one| one.check == civic::health::Check::Calendar);
    about.map(|one| format!("{} {}", one.grade.as_str(), one.found.en)).collect()
}

#[test]
fn an_officer_is_reminded_in_november_enters_the_next_year_and_corrects_it() {
    on_both(|town| {
        town.at("2027-10-31 9:00");
        town.staff(StaffRole::County, town.root).get("/work").ok().omits_filled("days-off-enter", &["2028"]);
        town.at("2027-11-01 9:00");
        town.staff(StaffRole::County, town.root).get("/work").ok().says("还没有2028年的放假安排");
        town.staff(StaffRole::Committee, town.village).get("/work").ok().omits_filled("days-off-enter", &["2028"]);
        town.visitor().get("/rules").ok().says("2028年：还没有放假安排").omits_filled("days-off-enter", &["2028"]);

        town.at("2027-12-28 9:00");
        assert_eq!(raise_need_and_read_deadline(town), "2028-01-03", "2 January is a Sunday");
        filled(&town.visitor(), "沟堵了", "村口").send().follow().ok().says("这个期限是暂定的");
        let officer = town.staff(StaffRole::County, town.root);
        let blank = officer.get("/work").ok().open("/overlays/calendar").ok().form(CALENDAR);
        assert_eq!((blank.value("year"), blank.value("evidence")), (Some("2028"), None));

        let form = fill_form(town);
        let preview =
            form.send().ok().shows("overlay-unsaved").says("10月1日（周日）至10月8日（周日）").says("放假11天");
        assert!(preview.form(CALENDAR).press("step", "back").ok().form(CALENDAR).content().ends_with(&form.content()));
        assert_eq!(town.read(store::rules::overlay::list_all), []);
        let page = adopt_form(&form)
            .says("本县2028年的放假安排")
            .says("1月8日（周六）")
            .omits("rules-overlay-note")
            .omits("rules-activate");
        assert_eq!(raise_need_and_read_deadline(town), "2028-01-04");
        officer.get("/work").ok().omits_filled("days-off-enter", &["2028"]);
        town.visitor().get("/rules").ok().says("国办发明电〔2027〕9号");

        let correction = page.open("/overlays/calendar").ok().form(CALENDAR);
        assert_eq!(correction.value("days_off"), Some("1月1日至1月3日\r\n10月1日至10月8日"));
        assert_eq!(correction.value("evidence"), None);
        adopt_form(&correction.set("days_off", "1月1日至4日").set("evidence", "V1")).says("第2版");
        assert_eq!(raise_need_and_read_deadline(town), "2028-01-05");
        town.seal();
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_provisional_calendar_keeps_the_reminder_and_the_doctors_warning_on_sqlite() {
    let town = Town::on_sqlite();
    town.at("2027-12-01 9:00");
    assert_eq!(
        ask_doctor(&town),
        ["look 嘉禾县: the days off of 2028 are missing, so deadlines skip only weekends and 1 January"]
    );
    adopt_form(&fill_form(&town));
    assert!(!is_2028_provisional(&town));
    assert_eq!(ask_doctor(&town), ["good 嘉禾县: the days off are known"]);

    adopt_form(&fill_form(&town).set("evidence", "M"));
    assert!(is_2028_provisional(&town), "the replaced version no longer counts as an announcement");
    town.staff(StaffRole::County, town.root).get("/work").ok().says("2028年的放假安排还是暂定的");
    assert_eq!(ask_doctor(&town), ["look 嘉禾县: the days off of 2028 are only provisional"]);
}

#[test]
fn a_wrong_calendar_gets_its_cause_beside_the_field_and_loses_nothing_on_sqlite() {
    let town = Town::on_sqlite();
    town.at("2027-12-01 9:00");
    let form = fill_form(&town);
    for (name, value, cause) in [
        ("days_off", "国庆节", "看不懂“国庆节”"),
        ("days_off", "1月1日（周四）", "星期和2028年的日历对不上"),
        ("days_off", "2月30日", "没有这一天"),
        ("days_off", "2027年12月31日至2028年1月2日", "不在2028年"),
        ("days_off", "10月7日至1日", "比开始的早"),
        ("days_off", "1月1日至10月3日", "超过了20天"),
        ("days_off", "关于2028年部分节假日安排的通知", "删去标题"),
        ("days_off", "1月8日、\r\n1月9日上班", "是放假还是上班"),
        ("days_off", "10月1日至3日放假，共7天", "按日期算是3天"),
        ("days_off", "3月1日至20日、4月1日至20日、5月1日至20日", "最多只能填40天"),
        ("days_off", "、", "至少要填一个"),
        ("workdays", "1月5日", "不是周六、周日"),
        ("workdays", "10月7日", "也填在放假的日期里"),
    ] {
        let page = form.clone().set(name, value).forge("step", "adopt").send().is(422).says(cause);
        assert!(page.html().contains(&format!("id=\"f-{name}-e\"")), "{value}: {}", page.text());
        assert_eq!(page.form(CALENDAR).content(), form.clone().set(name, value).content());
    }
    for (name, value) in [("year", "2030"), ("evidence", "D"), ("source", "")] {
        let page = form.clone().forge(name, value).forge("step", "adopt").send().is(422);
        assert!(page.html().contains(&format!("id=\"f-{name}-e\"")), "{name}: {}", page.text());
    }
    let this_year = form.set("year", "2027").set("days_off", "1月1日").set("workdays", "");
    this_year.set("evidence", "M").send().is(422).shows("days-off-announced-already");
    assert_eq!(town.read(store::rules::overlay::list_all), []);
}

#[test]
fn a_county_can_correct_an_announced_calendar_in_either_language_on_sqlite() {
    let town = Town::on_sqlite();
    let officer = town.staff(StaffRole::County, town.root);
    let href = officer.get("/rules").ok().links("更正").into_iter().find(|href| href.contains("year=2026")).unwrap();
    for (lang, summary) in [("zh-CN", "放假33天，周末上班6天"), ("en", "days off: 33; working days on weekends: 6")]
    {
        officer.set_cookie("lang", lang);
        let form = officer.get(&href).ok().form(CALENDAR).set("source", "嘉办发〔2026〕7号").set("evidence", "V2");
        adopt_form(&form).says(summary);
    }
}

#[test]
fn a_preview_shows_the_days_that_go_and_is_not_adopted_over_a_newer_calendar() {
    on_both(|town| {
        town.at("2027-12-01 9:00");
        let stale = fill_form(town).set("days_off", "5月1日").send().ok().form(CALENDAR);
        let notice = "一、元旦：1月1日（周六）至3日（周一）放假，共3天。1月9日（周日）上班。";
        let preview = fill_form(town).set("days_off", notice).set("workdays", "无").send().ok().form(CALENDAR);
        preview.clone().press("step", "adopt").is(303).follow().says("放假3天").says("1月9日（周日）");
        preview.press("step", "adopt").is(303);

        let again = stale.press("step", "adopt").shows("refusal-days-off-stale").omits("error-typed").form(CALENDAR);
        assert_eq!(town.read(store::rules::overlay::list_all).len(), 1);
        again.send().ok().shows("days-off-dropped").says("1月1日（周六）至1月3日（周一）").shows("days-off-added");
        let second = adopt_form(&again).says("第2版");
        let first = second.path.replace("v=2&done=1", "v=1");
        second.visitor.get("/rules").ok().hides(&first);
        second.visitor.get(&first).ok().says("第1版").omits("rules-activate");
    });
}
