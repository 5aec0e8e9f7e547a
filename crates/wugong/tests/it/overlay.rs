//! A county officer enters clocks and award schemes by form, and every county has the national days off.

use crate::need::{code_of, filled, row};
use crate::page::{Form, Page, Visitor};
use crate::town::{HOST, Town, on_both};
use civic::people::standing::StaffRole;
use civic::record::SealHash;
use civic::rules::{
    DECISION_POWERS_2026_TOML, DEMO_LOCAL_PACK_TOML, NATIONAL_2026_TOML, NATIONAL_CALENDAR_TOML, Pack, Rules,
};
use civic::time::Day;
use std::sync::Arc;

const CLOCKS: &str = "/overlays/clocks";
const AWARD: &str = "/overlays/award";

fn fill(form: Form, fields: &[(&str, &str)]) -> Form {
    fields.iter().fold(form, |form, (name, value)| form.set(name, value))
}

pub fn form(town: &Town, path: &str, fields: &[(&str, &str)]) -> Form {
    fill(town.staff(StaffRole::County, town.root).get(path).ok().form(path).set("source", "嘉办发〔2026〕7号"), fields)
}

pub fn adopt(form: &Form) -> Page {
    form.send().ok().form(&form.action).press("step", "adopt").is(303).follow().ok()
}

fn rules(town: &Town) -> Arc<Rules> {
    town.runtime.block_on(town.app.rules(town.county)).unwrap()
}

/// The deadline of a need raised now.
fn due(town: &Town) -> Option<String> {
    row(town, code_of(&filled(&town.visitor(), "路灯不亮了", "村口").send())).due.map(|due| due.day.to_string())
}

#[test]
fn a_county_without_clocks_gets_a_proposal_that_counts_once_adopted() {
    on_both(|town| {
        let page = town.staff(StaffRole::County, town.root).get("/rules/demo-county").ok();
        page.form_ending("/end").set("reason", "不用了").send().is(303);
        town.at("2027-02-03 9:00");
        town.staff(StaffRole::Committee, town.village).get("/work").ok().omits("overlay-lacking-go");
        let officer = town.staff(StaffRole::County, town.root);
        let form = officer.get("/work").ok().open("/overlays/clocks").ok().form(CLOCKS);
        form.send().ok().says("5个工作日").shows("overlay-unsaved");
        assert_eq!(due(town), None);
        adopt(&form).shows("overlay-trial");
        assert_eq!(due(town).unwrap(), "2027-02-17", "4 February, then Sunday 14 February and three more days");
        officer.get("/work").ok().omits("overlay-lacking-go");
    });
}

#[test]
fn announced_days_off_replace_expected_ones_and_published_packs_keep_their_digests_on_sqlite() {
    let town = Town::on_sqlite();
    town.at("2027-02-03 9:00");
    assert_eq!(due(&town).unwrap(), "2027-02-14", "the demo's own calendar would say 9 February");
    assert!(!rules(&town).is_calendar_provisional(town.today()));
    town.visitor().get("/rules").ok().click("全国放假安排").ok().says("国办发明电〔2026〕10号");
    for (text, digest) in [
        (NATIONAL_2026_TOML, "f82c65804c870f9c"),
        (DECISION_POWERS_2026_TOML, "c43684324d733a4e"),
        (civic::rules::NATIONAL_2026_V2_TOML, "f105962dcb5bfead"),
        (civic::rules::DECISION_POWERS_2026_V4_TOML, "b45050b86c496637"),
        (DEMO_LOCAL_PACK_TOML, "799aa259e155b76d"),
        (NATIONAL_CALENDAR_TOML, "240289b6e3a371bf"),
    ] {
        assert!(SealHash(Pack::parse(text).unwrap().digest).to_hex().starts_with(digest), "{digest}");
    }
}

#[test]
fn a_fault_stands_beside_its_field_and_nothing_weaker_than_national_law_is_adopted_on_sqlite() {
    let town = Town::on_sqlite();
    let (clocks, award) = (form(&town, CLOCKS, &[]), form(&town, AWARD, &[("scheme", "巷道奖补"), ("rate", "50")]));
    for (form, name, value, beside) in [
        (&clocks, "posting", "14", "posting"),
        (&clocks, "notice-villagers-assembly", "9", "notice-villagers-assembly"),
        (&clocks, "notice-owners-assembly", "14", "notice-owners-assembly"),
        (&clocks, "reply", "0", "reply"),
        (&clocks, "reply", "367", "reply"),
        (&clocks, "source", "", "source"),
        (&clocks, "from", "2026-04-11", "from"),
        (&award, "rate", "0.4", "rate"),
        (&award, "rate", "", "rate"),
        (&award, "base", "flat", "amount"),
        (&award, "amount", "100", "amount"),
        (&award, "tier-1-rate", "30", "tier-1-rate"),
        (&award, "content", "80", "asked"),
        (&award, "pay-begin", "30", "pay-acceptance"),
    ] {
        let page = form.clone().set(name, value).forge("step", "adopt").send().is(422);
        assert!(page.html().contains(&format!("id=\"f-{beside}-e\"")), "{name} = {value}: {}", page.text());
        assert_eq!(page.form(&form.action).value(name), Some(value));
    }
    assert_eq!(town.read(store::rules::overlay::list_all), []);
    adopt(&fill(
        clocks,
        &[("posting", "15"), ("notice-owners-assembly", "15"), ("notice-collective-assembly", "１２")],
    ))
    .says("12天");
}

#[test]
fn typed_text_stays_text_in_the_file_on_sqlite() {
    let town = Town::on_sqlite();
    for text in [r#"a" } [[rule]] id = "x" # b"#, r"C:\new\u0041\", "''' \"\"\" <b>𠮷"] {
        let page = adopt(&form(&town, AWARD, &[("scheme", text), ("source", text), ("rate", "50")]));
        let pack = Pack::parse(&page.open("/rules/{pack}").ok().html()).unwrap();
        assert_eq!((pack.rules.len(), pack.title.zh.as_str(), pack.rules[0].source.en.as_str()), (1, text, text));
        page.says(&SealHash(pack.digest).to_hex());
    }
}

#[test]
fn a_changed_scheme_replaces_its_earlier_version_from_its_day() {
    on_both(|town| {
        let fields = [
            ("scheme", "巷道奖补"),
            ("labour", "80"),
            ("tier-1-to", "50,000"),
            ("tier-1-rate", "60%"),
            ("tier-2-rate", "1/3"),
            ("cap-project", "90,000"),
            ("cap-village", "150,000"),
            ("budget", "2,000,000"),
            ("own", "20%"),
            ("came", "2/3"),
            ("content", "80%"),
            ("asked", "12"),
            ("approval", "either"),
            ("pay-begin", "30%"),
            ("pay-acceptance", "65%"),
            ("retention", "5%"),
            ("months", "12"),
        ];
        let first = form(town, AWARD, &fields).tick("needs-diary", "1");
        assert_eq!(first.send().ok().form(AWARD).press("step", "back").ok().form(AWARD).content(), first.content());
        let second = adopt(&first).open("/overlays/award").ok().form(AWARD);
        for (name, value) in fields.into_iter().chain([("needs-diary", "1")]) {
            assert_eq!(second.value(name), Some(value), "{name}");
        }
        town.visitor().get("/awards?cash=80000&planned=100000").ok().says("40,000元");
        let second = second.set("cap-project", "70000").set("from", "2026-05-01");
        second.send().ok().shows("overlay-replaced").says("90,000元");
        let page = adopt(&second);
        page.form("/rules/form-award-1").send().is(422).says("5月1日起才算数");
        adopt(&page.open("/overlays/award").ok().form(AWARD).set("place", &town.township.to_string()));
        page.form_ending("/end").set("until", "2026-05-31").set("reason", "钱用完了").send().is(303);
        let versions = |path: &[_], day| -> Vec<u32> {
            let schemes = rules(town).rules_in_force_at(path, Day::parse(day).unwrap()).award_schemes();
            schemes.iter().filter(|one| one.rule.pack == "form-award-1").map(|one| one.rule.version).collect()
        };
        assert_eq!(
            ["2026-04-30", "2026-05-01", "2026-06-01"].map(|day| versions(&[town.root], day)),
            [vec![1], vec![2], vec![]]
        );
        assert_eq!(versions(&[town.township, town.root], "2026-05-01"), [3]);
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn the_text_reaches_another_server_a_restart_and_a_backup() {
    on_both(|town| {
        let server = |app| Visitor::new(site::build_router(app), town.runtime.clone(), HOST);
        let other = server(town.app_with(|_| ()));
        other.get("/rules").ok().hides("嘉办发");
        let preview = form(town, CLOCKS, &[("reply", "9")]).send().ok().form(CLOCKS).pressed("step", "adopt");
        let page = preview.send().is(303);
        assert_eq!(preview.send().is(303).location(), page.location(), "a second press writes no second version");
        let text = other.get(page.location()).ok().open("/rules/{pack}").ok().html();
        other.get("/rules").ok().says("嘉办发");
        // The operator also put the downloaded file into the folder of packs.
        server(town.app_with(|setup| setup.packs.push(Pack::parse(&text).unwrap()))).get("/rules").ok().says("嘉办发");

        let (from, data) = (crate::backup::settings(&town.data, &town.url), town.data.join("restored"));
        let made = wugong::backup::create_backup(&from, &town.data.join("copy.zip"), town.now()).unwrap();
        std::fs::create_dir(&data).unwrap();
        let url = data.join("wugong.db").display().to_string();
        let options = wugong::restore::Restore {
            file: made.path,
            erased: None,
            keep_altered: false,
            skip_damaged_files: false,
            lang: None,
        };
        wugong::restore::restore_archive(
            &crate::backup::settings(&data, &url),
            &options,
            &town.app.locale(app::Lang::En),
        )
        .unwrap();
        let db = store::Db::open(&store::DbOptions { url, threads: 1 }).unwrap();
        assert_eq!(server(town.app_with(|setup| setup.db = db)).get("/rules/form-clocks?as=toml").ok().html(), text);
    });
}

#[test]
fn a_dossier_holds_the_text_and_verify_finds_an_altered_one() {
    on_both(|town| {
        let text = adopt(&form(town, CLOCKS, &[("posting", "20")])).open("/rules/{pack}").ok().bytes;
        let (who, passed) = (
            crate::resolution::committee(town),
            town.passed(civic::rules::DecisionBody::GroupMeeting, "2026-04-12", 35),
        );
        crate::resolution::post(&who, &crate::resolution::resolve(&who, &passed), "2026-04-12");
        let dossier = crate::dossier::taken(town, &town.staff(StaffRole::Auditor, town.root), &passed.number);
        assert!(crate::dossier::parts(&dossier).values().any(|part| *part == text));
        assert_eq!(crate::dossier::check(&dossier).report.faults, []);
        town.write(|tx| {
            tx.execute("UPDATE overlay SET toml = REPLACE(toml, 'days = 20', 'days = 16') WHERE county_id = $1", &[])?;
            Ok(tx.commit_unaudited(store::UnauditedWriteReason::Nothing, ()))
        });
        assert!(format!("{:?}", town.verify().problems).contains("Overlay"));
    });
}
