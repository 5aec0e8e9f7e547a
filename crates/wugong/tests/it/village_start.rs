//! A village joins: its officers get their links, it gets its telephone number, and it is not late before that.

use crate::need::{code_of, filled};
use crate::page::Page;
use crate::town::{HOST, Town, on_both};
use civic::overview::Period;
use civic::people::standing::StaffRole;
use civic::programme::measure::Measure;
use wugong::work::Worker;

const VILLAGE: &str = "429990101201";

#[test]
fn a_village_shows_its_own_number_on_its_pages_and_papers() {
    on_both(|town| {
        let (who, anybody) = (crate::resolution::committee(town), town.visitor());
        let form = || who.get("/work").ok().menu(&["名册", "联系方式", "村里的电话"]).ok().form("/places/phone");
        form().set("office", "问村长").send().is(422).shows("refusal-place-no-phone");
        form().set("office", "13900001234").send().is(422);
        form().forge("at", "429990101202").set("office", "12345").send().is(404);
        form().set("office", "\u{202d}（０７１５） 6312345\u{202c}").send().is(303);
        let passed = town.passed(civic::rules::DecisionBody::GroupMeeting, "2026-04-12", 35);
        let posting = crate::resolution::post(&who, &crate::resolution::resolve(&who, &passed), "2026-04-12");
        let slip = format!("/s/{}", code_of(&filled(&anybody, "路灯不亮了", "村口").send()).to_digit_string());
        let home = format!("/p/{VILLAGE}");
        for path in [
            format!("{home}-H01"),
            format!("{home}/week"),
            format!("/m/{}", passed.number),
            format!("{posting}/print"),
            format!("{slip}/slip"),
            slip,
            home.clone(),
        ] {
            anybody.get(&path).ok().says("0715-6312345");
        }
        let complaint = crate::harm_complaint::at_township(town).code;
        for end in ["", "/slip"] {
            anybody.get(&format!("/s/{}{end}", complaint.to_digit_string())).ok().hides("6312345");
        }
        anybody.get("/p/429990101202").ok().hides("6312345");
        town.staff(StaffRole::Township, town.township)
            .get("/places/phone")
            .ok()
            .says("0715-6312345")
            .shows("office-phone-none");
        assert_eq!(town.verify().problems, []);
        form().set("office", "").send().is(303);
        anybody.get(&home).ok().hides("6312345");
        assert_eq!(town.verify().problems, []);
    });
}

/// The late duties of 竹溪村 in the public overview.
fn late(town: &Town) -> i64 {
    Worker::new(town.app.clone()).recompute_overview_totals().unwrap();
    let township = town.township;
    let today = town.today();
    let query = store::overview::TotalsQuery {
        root: town.root,
        place: township,
        level: civic::people::place::PlaceLevel::Township,
        period: Period::of_running_year(today),
        today,
    };
    let all = town.read(move |tx| store::overview::load_totals(tx, query, store::overview::FigureSet::Export));
    [Measure::LateDuties, Measure::LatePrivateDuties]
        .into_iter()
        .filter_map(|what| all.get(&town.village)?.month_end_snapshot(today, what))
        .sum()
}

#[test]
fn a_village_is_not_publicly_late_for_the_time_before_its_first_account() {
    on_both(|town| {
        let (worker, anybody) = (Worker::new(town.app.clone()), town.visitor());
        // An older version opened this sheet.
        crate::disclosure::owed(town, town.village);
        filled(&anybody, "路灯不亮了", "村口").send().is(303);
        town.at("2026-10-05 9:00");
        let pages = [
            format!("/p/{VILLAGE}"),
            format!("/p/{VILLAGE}-H01"),
            format!("/p/{VILLAGE}/week"),
            format!("/disclosures?at={VILLAGE}"),
            "/disclosures?at=429990101000".into(),
            "/disclosures?at=429990000000".into(),
        ];
        let not_late = || {
            assert_eq!((worker.create_due_disclosures().unwrap(), late(town)), (0, 0));
            for path in &pages {
                anybody.get(path).ok().omits("days-over");
            }
        };
        not_late();
        town.staff(StaffRole::Township, town.township).get("/work?tab=all").ok().shows("demo-text-village").says("超");
        // The post dates from January, the account from today.
        town.staff_account(StaffRole::Committee, town.village);
        not_late();
        town.at("2027-01-01 9:00");
        assert_eq!(worker.create_due_disclosures().unwrap(), 1);
        town.at("2027-04-05 9:00");
        assert_eq!(late(town), 1);
        for path in &pages {
            anybody.get(path).ok().says("已超5天");
        }
    });
}

fn links(sheet: &Page) -> Vec<String> {
    sheet.links("/staff-link/").iter().map(|link| link.split_once(HOST).unwrap().1.to_owned()).collect()
}

#[test]
fn a_township_prints_one_slip_for_each_officer_without_a_password() {
    on_both(|town| {
        let elsewhere = town.put_place("429990102000", "高铁镇", "GT", Some(town.root));
        for (post, place) in [
            (StaffRole::Committee, town.village),
            (StaffRole::Facilitator, town.hamlet),
            (StaffRole::Supervision, town.village_2),
            (StaffRole::Facilitator, elsewhere),
        ] {
            town.staff_account(post, place);
        }
        // A county officer who also sits on a committee: the township must not get into this account.
        let above = town.staff_account(StaffRole::County, town.root);
        let (login, county) = (town.read(move |tx| tx.get(above)).login.unwrap(), town.signed_in(above));
        let form = county.get(&format!("/standings?at={VILLAGE}")).ok().form("/standings");
        form.set("post", "committee")
            .set("name", "柳县官")
            .set("login", &login)
            .set("document", "选举公告")
            .send()
            .is(303);

        let township = town.staff(StaffRole::Township, town.township);
        let form = township
            .get("/standings")
            .ok()
            .open("/standings/links")
            .ok()
            .says("还没设密码的3人")
            .form("/standings/links");
        form.clone().forge("at", "429990102000").send().is(404);
        let sheet = form.send().ok().says("梨园村").says("4月19日").hides(&login);
        assert!(sheet.header("cache-control").unwrap().contains("no-store"));
        let first = links(&sheet);
        assert_eq!(first.len(), 3);
        sheet.leads(&first[0]);
        form.send().ok().shows("links-nobody");
        let password = "竹溪村的水很清很甜呀";
        town.visitor()
            .get(&first[0])
            .ok()
            .form(&first[0])
            .set("password", password)
            .set("again", password)
            .send()
            .is(303);

        let second = links(&form.tick("renew", "1").send().ok());
        assert_eq!(second.len(), 2);
        town.visitor().get(&first[1]).is(409);
        town.visitor().get(&second[0]).ok();
        let other = county.get("/standings/links").ok().click("高铁镇").ok().form("/standings/links");
        assert_eq!(links(&other.send().ok()).len(), 1);
    });
}

#[test]
fn one_form_starts_a_village_and_its_desk_asks_for_the_book_until_it_is_opened_or_declined() {
    on_both(|town| {
        let clerk = town.staff(StaffRole::Committee, town.village_2);
        let desk = || clerk.get("/work").ok();
        let form = desk().open("/p/{code}/start").ok().form_ending("/start");
        form.send().is(422).shows("start-nothing");

        let faulty = form.clone().set("hamlets", &"长".repeat(99)).set("office", "问村长").set("phone", "6312345");
        let shown = faulty
            .set("name", "农商银行")
            .send()
            .is(422)
            .says("太长")
            .shows("refusal-place-no-phone")
            .shows("cash-open-amount-wrong");
        assert_eq!(shown.form_ending("/start").value("phone"), Some("6312345"));

        let form = form.set("hamlets", "上塆、下塆\r\n上塆").set("office", "0715-6312345").set("phone", "13900001234");
        let with_book = form.clone().set("body", "committee").set("name", "农商银行").set("amount", "100");
        with_book.clone().tick("no_book", "1").send().is(422).shows("start-book-or-none");
        with_book.set("digits", "6222021234567890").send().is(422).says("最后4位");
        town.visitor().get("/p/429990101202").ok().hides("上塆").hides("6312345");

        form.send().is(303);
        form.send().is(303).follow().says("导入户册");
        town.visitor().get("/p/429990101202-H02").ok().says("下塆").says("0715-6312345").hides("13900001234");
        town.visitor().get("/p/429990101202-H03").is(404);

        town.household(town.village_2, "北巷1号");
        let book = desk()
            .shows("setup-book-text")
            .omits("setup-leaflet-text")
            .open("/p/{code}/start")
            .ok()
            .form_ending("/start");
        assert!(!book.asks().contains(&"office"));
        book.tick("no_book", "1").send().is(303).follow().shows("setup-leaflet-text");
        assert_eq!(town.verify().problems, []);

        let again = || desk().menu(&["名册", "区划、制度", "开通本村"]).ok();
        let book = again().form_ending("/start").untick("no_book", "1").set("body", "committee");
        book.set("name", "农商银行")
            .set("digits", "6688")
            .set("amount", "100")
            .send()
            .is(303)
            .follow()
            .shows("setup-leaflet-text");
        again().shows("start-over");
        town.visitor().get("/cashbooks?at=429990101202").follow().ok().says("100元");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn an_import_prints_slips_once_and_only_for_its_own_people() {
    on_both(|town| {
        town.staff_account(StaffRole::Committee, town.village);
        let officer = town.staff(StaffRole::County, town.root);
        let table = "单位,姓名,职务\n官桥镇,孙强,镇长\n竹溪村,王芳,会计";
        let form = crate::setup_tables::preview(&officer, "/standings/import", table).ok().form("/standings/import");

        let sheet = form.clone().press("go_on", "1").ok().says("孙强").says("王芳").hides("柳村官");
        assert!(sheet.header("cache-control").unwrap().contains("no-store"));
        assert_eq!(links(&sheet).len(), 2);

        form.press("go_on", "1").ok().hides("/staff-link/");
        town.visitor().get(&links(&sheet)[0]).ok();
    });
}

#[test]
fn a_new_county_adopts_its_sums_with_its_deadlines_or_later_on_sqlite() {
    for has_sums in [true, false] {
        let town = Town::with_places_alone("2026-04-01");
        let officer = town.staff(StaffRole::County, town.root);
        let mut form = officer.get("/work").ok().open("/overlays/clocks").ok().form("/overlays/clocks");

        if has_sums {
            let refused =
                form.set("doorstep", "3000").set("township", "2000").send().is(422).shows("thresholds-disorder");
            form = refused.form("/overlays/clocks").set("township", "50000");
        }
        let preview = form.send().ok();
        assert_eq!(preview.text().contains("不超过3,000元"), has_sums);

        preview.form("/overlays/clocks").press("step", "adopt").is(303);
        let desk = officer.get("/work").ok().omits("overlay-lacking-go");
        assert_eq!(desk.text().contains("还没有规定报批"), !has_sums);
        assert_eq!(town.verify().problems, []);
    }
}
