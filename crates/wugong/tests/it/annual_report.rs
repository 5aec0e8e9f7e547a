//! The year's report, whose figures open their records.

use crate::page::{Form, Page, Visitor};
use crate::resolution::committee;
use crate::town::on_both;
use crate::wind_up::Works;
use civic::people::standing::StaffRole;
use civic::programme::annual_report::{AnnualReport, decode_figures};
use civic::record::AuditVerb;
use wugong::city_report::{SumReports, write_city_report};

pub fn report_form(who: &Visitor) -> Form {
    who.get("/annual-reports/new").ok().form("/annual-reports/new")
}

pub fn publish(form: &Form) -> Page {
    let draft = form.send().is(303).follow().ok();
    draft.form(&draft.path).send().is(303).follow().ok()
}

#[test]
fn each_figure_opens_its_records_and_a_correction_changes_no_published_number() {
    on_both(|town| {
        let ((parent, branches), anybody) = (crate::organisations_act::eighteen_branches(town), town.visitor());
        let host = town.signed_in(town.term_account(parent));
        for id in branches.iter().cycle().take(72) {
            crate::organisation::activity(&host, &format!("/organisations/{id}"), "service", "").is(303);
        }
        let draft = report_form(&host).set("opening", "一年<&>过去了").send().is(303);
        town.staff(StaffRole::County, town.root).get(draft.location()).is(404);
        let path = publish(&report_form(&host))
            .says("一年<&>过去了")
            .says("县知联会的18个分会开展活动72次")
            .hides("第1分会")
            .path;
        let list = anybody.get(&path).choose("annual-figure-activities");
        assert_eq!(crate::overview_figures::add_up_rows(&anybody, &list.path), 72);
        let rows = list.links("帮着量水沟");
        let word = || anybody.get(&format!("{path}?as=docx")).ok().bytes;
        let first = word();
        host.get(rows[0].trim_end_matches("/details")).form_ending("/strike").set("reason", "记重了").send().is(303);
        town.at("2026-05-02 9:00");
        assert!(first == word());
        assert_eq!(anybody.get(&path).choose("annual-figure-activities").text().matches("现在不算在内").count(), 1);
        for figure in civic::programme::annual_report::Measure::list_reported() {
            anybody.get(&format!("{path}/{}", civic::token::StrEnum::as_str(figure))).ok();
        }
        report_form(&host).send().is(422);
        report_form(&host).set("reason", "更正").set("month", "2026-01").send().is(422).shows("annual-period-shorter");
        publish(&report_form(&host).set("reason", "有一次记重了"))
            .says("开展活动71次")
            .click("第1版")
            .says("开展活动72次");
        town.at("2027-04-20 9:00");
        publish(&report_form(&town.staff(StaffRole::County, town.root)))
            .says("上年同期")
            .says("71")
            .omits("settlement-cut");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn problems_cannot_be_left_out_and_households_are_a_lower_bound() {
    on_both(|town| {
        let (staff, people, number) =
            (committee(town), crate::survey::households(town, 13), town.public_matter(town.hamlet, "西巷排水"));
        town.villager(town.hamlet, town.household(town.hamlet, "北巷1号"), "喻红霞");
        report_form(&staff)
            .set("month", "2025-12")
            .send()
            .is(303)
            .follow()
            .says("一、存在的问题")
            .omits("annual-section-next_steps")
            .omits("minutes-attached");
        for (name, bad) in [("month", "2026-05"), ("opening", "坏\u{7}字"), ("problems", "喻红霞不肯出工")] {
            report_form(&staff).forge(name, bad).send().is(422);
        }
        let county = town.staff(StaffRole::County, town.root);
        report_form(&county).forge("subject", &town.village.to_string()).send().is(422);
        crate::topic::hold_talk(&staff, &number);
        let tap = |who: &Visitor| who.get(&format!("/m/{number}")).form_ending("/we-too").send().is(303);
        // The second tap takes the first back.
        for day in ["2026-04-30 9:00", "2026-05-31 9:00"] {
            for who in &people {
                tap(who);
            }
            town.at(day);
            crate::proposal::pass_night(town);
        }
        let report =
            publish(&report_form(&county)).says("到期没办到的承诺1项").says("至少10户参与议事").hides("门前沟");
        report.click("参与议事的户").says("不留名单").hides("柳春");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn states_count_as_of_the_periods_end_and_long_waits_are_problems() {
    on_both(|town| {
        let county = town.staff(StaffRole::County, town.root);
        let (_, branches) = crate::organisations_act::eighteen_branches(town);
        crate::promise::raised(town, &town.visitor());
        report_form(&county).send().is(303).follow().omits("annual-clause-unsorted_needs");

        town.at("2027-01-20 9:00");
        let county = town.staff(StaffRole::County, town.root);
        crate::organisation::start_running(town, &format!("/organisations/{}", branches[0]));
        for (id, state) in branches[1..].iter().zip(["dormant", "dissolved"]) {
            crate::organisation::move_on(&county, &format!("/organisations/{id}"), state, "2027-01-10").is(303);
        }
        let late = crate::organisation::enter(&county, "429990000000", "chamber", "县商会");
        crate::organisation::move_on(&county, &late, "established", "2027-01-20").is(303);

        let year = publish(&report_form(&county).set("month", "2026-12")).says("分会18个");
        year.choose("annual-figure-organisations").says("：19");
        year.click("1条已公开的反映超过30天").says("巷口的坑");
        publish(&report_form(&county).set("month", "2027-01"))
            .says("分会16个")
            .choose("annual-figure-organisations")
            .says("：18");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_report_of_the_first_layout_keeps_its_wording() {
    on_both(|town| {
        let draft = AnnualReport::continue_or_begin(None, town.id(), (town.root, None), town.today());
        let old =
            AnnualReport { figures: decode_figures("matters 3 1,talks 2 0").unwrap(), ..draft }.publish().unwrap();
        let path = format!("/annual-reports/{}", old.id);
        town.deed(move |uow| uow.insert(&old, AuditVerb::Create));

        let text = read_word(&town.visitor().get(&format!("{path}?as=docx")).ok().bytes);
        assert!(text.contains("公开的事项3件（上年同期1）；商量2场。") && text.contains("数字的口径"), "{text}");
        town.visitor().get(&format!("/api/v1{path}")).says("talks").hides("given_money");
    });
}

#[test]
fn a_report_of_the_second_layout_keeps_its_wording_and_its_measures() {
    on_both(|town| {
        let draft = AnnualReport::continue_or_begin(None, town.id(), (town.root, None), town.today());
        let counted = AnnualReport { figures: decode_figures("talks 2 0 yard=2").unwrap(), ..draft };
        let old = counted.with_texts(|_| "").unwrap().publish().unwrap();
        let path = format!("/annual-reports/{}", old.id);
        town.deed(move |uow| uow.insert(&old, AuditVerb::Create));

        town.visitor()
            .get(&path)
            .shows("annual-section-decide")
            .says("组织群众议事2场，其中屋场会2次。")
            .shows("annual-nothing");
        town.visitor().get(&format!("/api/v1{path}")).says("given_money").hides("spent");
    });
}

pub fn read_word(bytes: &[u8]) -> String {
    let mut zip = zip::ZipArchive::new(std::io::Cursor::new(bytes)).unwrap();
    std::io::read_to_string(zip.by_name("word/document.xml").unwrap()).unwrap()
}

#[test]
fn one_sum_of_money_stands_in_report_overview_and_the_citys_file() {
    on_both(|town| {
        crate::meeting::lane(town, 3);
        let works = Works::plan(town);
        let gift = crate::contribution::receipted(crate::contribution::paper(&works.clerk, &works.path, "cash"));
        crate::contribution::confirm(
            &town.staff(StaffRole::Supervision, town.village),
            gift.set("amount", "200.25").send().is(303).location(),
        );

        let page = publish(&report_form(&town.staff(StaffRole::County, town.root)).set("build_text", "钱都上了墙。"))
            .says("钱都上了墙")
            .says("自愿出资500.25元");
        page.choose("annual-row-given_money").says("500.25元");
        store::overview::refresh_totals(&town.db, town.county, town.today()).unwrap();
        town.visitor().get("/p/429990000000/overview?view=places").click("500.25").says("合计500.25元");

        let get = |path: String| town.visitor().get(&path).ok();
        let workbook = page.open("/annual-reports/{id}?as=xlsx").ok().bytes;
        let json = get(format!("/api/v1{}", page.path)).html().replace("429990", "429991").replace("嘉禾", "邻近");
        let csv = get(format!("{}?as=csv", page.path)).html().replace("429990", "429992");
        let out = town.data.join("city.docx");
        let sum = |contents: &[&[u8]]| {
            let files: Vec<_> = (0..contents.len()).map(|n| town.data.join(format!("report-{n}"))).collect();
            files.iter().zip(contents).for_each(|(path, bytes)| std::fs::write(path, bytes).unwrap());
            write_city_report(
                &SumReports { name: "江临市".to_owned(), out: out.clone(), files, lang: "zh-CN".to_owned() },
                town.today(),
            )
        };

        let cut = csv.lines().take(50).collect::<Vec<_>>().join("\n");
        let last_year = json.replace("2026-", "2025-");
        for (bad, cause) in [
            (&workbook[..], "重叠"),
            (&workbook[..2000], "不完整"),
            (cut.as_bytes(), "不完整"),
            (b"a,b\n1,2", "这不是"),
            (last_year.as_bytes(), "同一个月"),
        ] {
            let said = format!("{:#}", sum(&[&workbook, bad]).unwrap_err());
            assert!(said.contains(cause) && said.contains("report-1") && !out.exists(), "{said}");
        }

        sum(&[&workbook, json.as_bytes(), csv.as_bytes()]).unwrap();
        let text = read_word(&std::fs::read(&out).unwrap());
        assert!(text.contains("500.75元") && text.contains("邻近县") && !text.contains("500.25"), "{text}");
    });
}

#[test]
fn only_subjects_that_came_up_again_are_told_as_frequent_on_sqlite() {
    use civic::programme::measure::{CountedFigure, Measure};

    let w = app::Locale::new(app::locale::Translations::load(), app::Lang::Zh);
    let key = |text| civic::synonyms::Subject::find(text, &[]).unwrap().key().to_owned();
    let figure = CountedFigure {
        kinds: [(key("排水沟堵了"), 3), (key("路灯不亮"), 1)].into(),
        ..CountedFigure::new(Measure::Matters, 4)
    };

    let told = app::programme::report::tell_sentence(&[Measure::Matters], &[figure], "", &w);
    assert!(app::programme::report::join_spans(told).ends_with("反映较多的是排水沟（3件）。"));
}
