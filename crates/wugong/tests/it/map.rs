//! Maps: the county's layers, the page of a place, and picking a point. The crate `atlas` tests the formats.

use crate::manage;
use crate::need::{code_of, filled, row};
use crate::need_work::page_of;
use crate::page::{Form, Page, Visitor};
use crate::resolution::{committee, photo};
use crate::town::{Town, on_both};
use civic::lifecycle::code::PublicNumber;
use civic::lifecycle::matter::Matter;
use civic::people::standing::StaffRole;
use civic::point::GeoPoint;
use civic::record::AuditVerb;
use serde_json::{Value, json};

const MAP: &str = "/p/429990101201/map";
const VILLAGE: &[u8] = include_bytes!("../../../atlas/tests/it/files/gauss-zone-gbk.zip");
const ROAD: &[u8] = include_bytes!("../../../atlas/tests/it/files/road-gcj02.geojson");
/// The middle of the village's outline.
const MIDDLE: GeoPoint = GeoPoint { lon: 113_915_000, lat: 29_972_500 };

fn upload(county: &Visitor, kind: &str, bytes: &[u8]) -> Form {
    let form = county.get("/layers").ok().form("/layers").set("kind", kind).set("datum", "wgs84");
    form.upload("file", "a", "application/octet-stream", bytes)
}

fn surveyed(town: &Town) -> Visitor {
    let county = town.staff(StaffRole::County, town.root);
    upload(&county, "outline", VILLAGE).send().is(303).follow().ok().says("Shapefile, GBK, Gauss-Krüger 114°E");
    county
}

fn collection(features: impl IntoIterator<Item = (Value, &'static str, Value)>) -> Vec<u8> {
    let feature = |(properties, kind, coordinates)| {
        let geometry = json!({"type": kind, "coordinates": coordinates});
        json!({"type": "Feature", "properties": properties, "geometry": geometry})
    };
    let features: Vec<Value> = features.into_iter().map(feature).collect();
    json!({"type": "FeatureCollection", "features": features}).to_string().into_bytes()
}

fn opened(form: Form) -> Form {
    let action = form.action.clone();
    form.press("map_go", "open").is(422).form(&action)
}

fn tap(form: Form, x: &str, y: &str) -> Page {
    form.tap("map_tap", x, y).is(422)
}

fn pieces(town: &Town) -> i64 {
    town.read(|tx| tx.fetch_number("SELECT COUNT(*) FROM layer_piece WHERE county_id = $1", &[]))
}

#[test]
fn the_county_uploads_replaces_and_removes_a_layer_and_learns_why_a_file_is_refused() {
    on_both(|town| {
        let (county, anybody) = (surveyed(town), town.visitor());
        assert!(anybody.get(MAP).ok().html().contains("class=\"m-own\""));
        let outlines = pieces(town);
        let first = upload(&county, "road", ROAD).send().is(303).follow().ok().says("竹溪路").hides("葛长山");
        let (id, shifted) = (first.form("/layers/remove").value("layer").unwrap().to_owned(), anybody.get(MAP).html());
        upload(&county, "water", ROAD).set("replaces", &id).send().is(422).shows("refusal-layer-other-kind");
        let second = upload(&county, "road", ROAD).set("datum", "gcj02").set("replaces", &id).send().is(303).follow();
        assert_eq!(county.get("/layers").links("道路").len(), 1);
        assert_ne!(anybody.get(MAP).ok().says("竹溪路").html(), shifted);
        first.form("/layers/remove").send().is(409);
        second.form("/layers/remove").send().is(303);
        anybody.get(MAP).ok().hides("竹溪路");
        for (kind, bytes, cause) in [
            ("outline", include_bytes!("../../../atlas/tests/it/files/xian-1980.zip").as_slice(), "西安80"),
            ("outline", include_bytes!("../../../atlas/tests/it/files/no-prj.zip"), ".prj"),
            ("outline", ROAD, "未闭合的线"),
            ("landmark", ROAD, "没有这种图层能用的图形"),
            ("road", b"a,b", "无法识别这个文件"),
            ("road", b"", "请选一个文件"),
        ] {
            upload(&county, kind, bytes).send().is(422).says(cause);
        }
        assert_eq!((pieces(town), town.verify().problems), (outlines, vec![]));
    });
}

#[test]
fn no_home_and_no_name_of_a_resident_gets_onto_a_map() {
    on_both(|town| {
        let county = surveyed(town);
        town.villager(town.hamlet, town.household(town.hamlet, "西巷3号"), "葛长山");
        let point = |properties: Value| (properties, "Point", json!([113.91, 29.97]));
        let named =
            ["竹溪小学", "葛长山鱼塘", "张三家", "小卖部13900001234", ""].map(|name| point(json!({"name": name})));
        upload(&county, "landmark", &collection(named))
            .send()
            .is(303)
            .follow()
            .says("5个图形，采用1个")
            .says("3个，因为");
        let homes = collection([point(json!({"name": "西巷3号", "户主": "葛长山"}))]);
        upload(&county, "landmark", &homes).send().is(422).says("不能上地图");
        let names: Vec<(String,)> = town.read(|tx| {
            tx.fetch_all("SELECT DISTINCT name FROM layer_piece WHERE county_id = $1 AND name IS NOT NULL", &[])
        });
        assert_eq!(names, [("竹溪小学".to_owned(),)]);
        town.visitor().get(MAP).ok().says("竹溪小学");
    });
}

#[test]
fn a_tap_without_script_keeps_words_and_photo_and_the_point_stays_private_until_it_is_published() {
    on_both(|town| {
        surveyed(town);
        let (anybody, who) = (town.visitor(), committee(town));
        filled(&anybody, "", "").press("map_go", "open").is(422).shows("map-pick-tap").omits("need-bad");
        let form = opened(filled(&anybody, "护栏断了", "塘边").tick("show_media", "1").upload(
            "photo",
            "a.jpg",
            "image/jpeg",
            &photo(3),
        ));
        let coarse = tap(form, "144", "160").shows("map-pick-set").need_form();
        let first = GeoPoint::parse(coarse.value("map_point").unwrap()).unwrap();
        assert!((first.lon - MIDDLE.lon).abs() < 5 && (first.lat - MIDDLE.lat).abs() < 5, "{first}");
        let fine = tap(coarse.press("map_go", "east").need_form(), "144", "100").need_form();
        assert_eq!(fine.clone().press("map_go", "clear").need_form().value("map_point"), Some(""));
        for far in ["114.06,22.54", "2.35,48.85", "NaN"] {
            fine.clone().set_by_script("map_point", far).send().is(422).shows("map-pick-far");
        }
        let need = row(town, code_of(&fine.send().is(303)));
        let point = need.point.unwrap();
        assert!(point.lon > first.lon + 1000 && point.lat > first.lat + 500, "{point}");
        assert_eq!(
            (need.what.as_deref(), need.spot.as_deref(), need.photo.is_some()),
            (Some("护栏断了"), Some("塘边"), true)
        );

        page_of(&who, &need).says(&point.to_string());
        crate::need_work::take_up(&who, &need, "塘边护栏", "护栏断了一截。").is(303);
        anybody.get(MAP).ok().hides("塘边护栏");
        let publish = who.get(&format!("/needs/{}/publish", need.id)).form_ending("/publish");
        publish.tick("show_point", "1").send().is(303);
        let (rounded, matter) = (point.rounded_for_public().to_string(), anybody.get(MAP).ok().click("塘边护栏").ok());
        let matter = matter.open("/m/{number}").ok();
        crate::resolution::committee(town).get(&matter.hides(&rounded).path).ok().says(&rounded);
        anybody
            .get("/p/429990101201/matters.geojson")
            .says(&civic::point::format_degrees(point.rounded_for_public().lon));
    });
}

#[test]
fn without_map_files_handlers_type_a_point_and_residents_pick_beside_it() {
    on_both(|town| {
        let ((who, facility), anybody) = (manage::old(town), town.visitor());
        let point = |page: &str| who.get(page).ok().choose("map-set").ok().form_ending("/point");
        point(&facility).set_by_script("map_point", "").send().is(303);
        anybody.get(MAP).ok().shows("map-nothing");
        filled(&anybody, "", "").press("map_go", "open").shows("map-pick-none");
        point(&facility).set("numbers", "东头").send().is(422);
        point(&facility)
            .set("numbers", "113.915, 29.9725")
            .set("datum", "wgs84")
            .send()
            .is(303)
            .follow()
            .says(&MIDDLE.to_string());

        let matter = format!("/m/{}", town.public_matter(town.hamlet, "巷口的灯不亮"));
        tap(point(&matter), "40", "60").form_ending("/point").send().is(303);
        anybody.get(MAP).ok().shows("map-bare").says("巷口的灯不亮");
        let short = anybody.get(&matter).ok();
        assert!(!short.html().contains("map-small") && short.open("/m/{number}").ok().html().contains("map-small"));

        let report = anybody.get(&format!("{facility}/report")).form_ending("/report").set("words", "塌了一块");
        let form = tap(opened(report), "200", "160").form_ending("/report");
        let at = form.value("map_point").unwrap().to_owned();
        form.send().is(303);
        let fault = manage::fault(&who, &facility);
        who.get(&fault).ok().says(&at);
        who.get(&fault.replace("faults", "referrals")).ok().says(&at);
        anybody.get(&facility).ok().hides(&at);
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn only_pages_with_tiles_may_load_from_the_countys_tile_server() {
    on_both(|town| {
        let (county, anybody) = (town.staff(StaffRole::County, town.root), town.visitor());
        let policy = |path: &str| anybody.get(path).ok().header("content-security-policy").unwrap().to_owned();
        let usual = policy(MAP);
        let form = county.get("/layers").form("/layers/tiles").set("grid", "wgs84").set("centre", "113.91, 29.97");
        form.clone().set("address", "https://a; script-src */{z}/{x}/{y}").send().is(422).says("地址要以");
        let sent =
            form.set("address", "https://tiles.example/{z}/{x}/{y}.png").set("credit", "县测绘队").send().is(303);
        assert!(
            anybody.get(MAP).says("县测绘队").html().contains("<image href=\"https://tiles.example/10/836/422.png\"")
        );
        assert_eq!(policy(MAP), usual.replace("img-src", "img-src https://tiles.example"));
        assert_eq!(policy("/need?at=429990101201&door=need"), usual);
        anybody.call("/map/picker", &[("map_go", "open")]).is(204);
        sent.follow().form("/layers/remove").send().is(303);
        assert_eq!(policy(MAP), usual);
    });
}

#[test]
fn a_map_page_stays_under_14_kib_with_a_detailed_file_and_more_matters_than_fit_on_sqlite() {
    let town = &Town::on_sqlite();
    let (county, mut state) = (surveyed(town), 7_u32);
    let mut chance = move || {
        state = state.wrapping_mul(1_664_525).wrapping_add(1_013_904_223);
        state >> 8
    };
    let words = |n: usize, chance: &mut dyn FnMut() -> u32| -> String {
        (0..n).map(|_| char::from_u32(0x5c00 + chance() % 3000).unwrap()).collect()
    };
    for (kind, geometry) in [("road", "LineString"), ("water", "LineString"), ("water", "Polygon")] {
        let lines: Vec<_> = (0..300)
            .map(|_| {
                let mut at = [113.9 + f64::from(chance() % 3000) / 1e5, 29.96 + f64::from(chance() % 2500) / 1e5];
                let step = |_| {
                    at = at.map(|number| number + (f64::from(chance() % 101) - 50.0) / 1e5);
                    at
                };
                let line: Vec<_> = (0..150).map(step).collect();
                (
                    json!({"name": words(9, &mut chance)}),
                    geometry,
                    if geometry == "Polygon" { json!([line]) } else { json!(line) },
                )
            })
            .collect();
        upload(&county, kind, &collection(lines)).send().is(303);
    }
    let (who, facility) = manage::old(town);
    let model =
        town.read(move |tx| store::manage::facility::get_by_number(tx, &PublicNumber::parse(&facility[3..]).unwrap()));
    for n in 0..40 {
        let point = Some(GeoPoint { lon: 113_901_000 + n % 7 * 4000, lat: 29_961_000 + n / 7 * 4000 });
        if n % 8 < 3 {
            let mut one = model.clone();
            (one.id, one.number) = (town.id(), PublicNumber::parse(&format!("ZX-2025-{:03}", n + 1)).unwrap());
            (one.sheet.name, one.sheet.at) = (words(40, &mut chance), point);
            town.deed(move |deed| deed.insert(&one, AuditVerb::Create));
        } else {
            let number = PublicNumber::parse(&town.public_matter(town.hamlet, &words(40, &mut chance))).unwrap();
            town.deed(move |deed| {
                let one = store::lifecycle::matter::get_by_number(deed.tx, &number)?;
                deed.update(&Matter { point, ..one }, AuditVerb::Change)
            });
        }
    }
    assert!(who.get(MAP).ok().shows("map-more").html().matches("m-pin").count() > 25);
    let matter = who.get(MAP).html().split("href=\"/m/").nth(1).unwrap().split('"').next().unwrap().to_owned();
    for path in [
        MAP,
        "/p/429990101201-H01/map",
        "/p/429990000000/map",
        &format!("/m/{matter}?map=1"),
        &format!("/m/{matter}/point"),
    ] {
        let bytes = who.weight(path);
        println!("{path}: {bytes} bytes");
        assert!(bytes < 14 * 1024, "{path}: {bytes} bytes");
    }
}

#[test]
#[ignore = "ci: generates the demo"]
fn the_demo_has_four_layers_and_a_point_for_most_matters() {
    let (town, county) = crate::demo::shared();
    let number = |sql: &'static str| town.db.read_blocking(county, move |tx| tx.fetch_number(sql, &[])).unwrap();
    assert_eq!(number("SELECT COUNT(*) FROM layer WHERE county_id = $1 AND kept > 0"), 4);
    let (all, placed) = (
        number("SELECT COUNT(*) FROM matter WHERE county_id = $1 AND number IS NOT NULL"),
        number("SELECT COUNT(*) FROM matter WHERE county_id = $1 AND lon IS NOT NULL"),
    );
    println!("{placed} of {all} public matters have a point");
    assert!(placed * 3 > all * 2, "{placed} of {all}");
}

#[test]
#[ignore = "ci: generates the demo"]
fn the_countys_home_draws_each_township() {
    for town in crate::demo::shared_on_every_engine() {
        let html = town.visitor().at_host("demo.test").get("/").ok().html();
        assert_eq!(html.matches("class=\"m-own\"").count(), 8, "{}", town.engine);
    }
}

#[test]
fn a_name_in_traditional_characters_is_known_across_the_county() {
    on_both(|town| {
        let (county, home) = (surveyed(town), town.household(town.hamlet, "西巷3号"));
        for name in ["郑丽华", "陳麗雲"] {
            town.villager(town.hamlet, home, name);
        }
        let named = ["竹溪小学", "鄭麗華魚塘", "陳麗雲果園"]
            .map(|name| (json!({"name": name}), "Point", json!([113.91, 29.97])));
        upload(&county, "landmark", &collection(named)).send().is(303).follow().says("3个图形，采用1个");
    });
}
