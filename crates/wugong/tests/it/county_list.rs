//! Many counties from one list.

use crate::program::{Ended, Place};
use crate::trouble::on_empty;
use serde_json::Value;
use std::os::unix::fs::PermissionsExt;

const HEADER: &str = "code,name,address,telephone,places,officer\n";
const BASE: &str = "https://jia.test";

/// The row of a county whose file of places lies beside the list.
fn row(place: &Place, code: &str, name: &str, address: &str) -> String {
    std::fs::write(
        place.file(&format!("{code}.csv")),
        format!("code,name\n{code}000000,{name}\n{code}101000,官桥镇\n"),
    )
    .unwrap();
    format!("{code},{name},{address},0715-6300000,{code}.csv,柳清\n")
}

fn create_all(place: &Place, url: &str, rows: &str, more: &[&str]) -> Ended {
    let list = place.file("list.csv");
    std::fs::write(&list, format!("{HEADER}{rows}")).unwrap();
    place.run(&[&["county", "create-all", &list, "--database", url, "--base-url", BASE], more].concat())
}

#[test]
#[ignore = "ci: starts the program"]
fn every_fault_of_a_list_is_named_by_row_and_column_and_nothing_is_made() {
    on_empty("county_faults", |_, place, url| {
        let rows = [
            row(place, "429981", "甲县", "jia.test"),
            "12,乙县,http://yi.test,,429981.csv,柳清\n".to_owned(),
            row(place, "429981", "丙县", "https://JIA.test"),
            "429984,丁县,ding.test,call me,gone.csv,\n".to_owned(),
            "429985,戊县,wu.test,,429981.csv,柳清\n".to_owned(),
        ];
        let refused = create_all(place, url, &rows.concat(), &[]);
        assert_eq!((refused.code, refused.out.as_str()), (2, ""), "{refused:?}");
        let named: Vec<&str> = refused
            .err
            .lines()
            .filter(|line| line.starts_with("Row "))
            .map(|line| line.split(':').next().unwrap())
            .collect();
        let expected = [
            "Row 3, column 1 (code)",
            "Row 3, column 3 (address)",
            "Row 4, column 1 (code)",
            "Row 4, column 3 (address)",
            "Row 5, column 4 (telephone)",
            "Row 5, column 6 (officer)",
            "Row 5, column 5 (places)",
            "Row 6, column 5 (places)",
        ];
        assert_eq!(named, expected, "{refused:?}");
        assert_eq!(create_all(place, url, &rows[0], &["--check"]).code, 0);
        assert_eq!(place.run(&["county", "list", "--database", url]).code, 4, "there is still no database");
    });
}

#[test]
#[ignore = "ci: starts the program"]
fn a_list_that_is_run_again_makes_only_what_is_missing() {
    on_empty("county_again", |engine, place, url| {
        let rows =
            [("429981", "甲县", "jia.test"), ("429982", "乙县", "https://yi.test/"), ("429983", "丙县", "bing.test")];
        let rows = rows.map(|(code, name, address)| row(place, code, name, address));
        let links = place.file("links.tsv");
        let run = |count: usize| create_all(place, url, &rows[..count].concat(), &["--links", &links]);
        let (begun, all) = if engine == "sqlite" { (1, 1) } else { (2, 3) };
        if engine == "sqlite" {
            assert!(run(3).err.contains("several need PostgreSQL"));
        }
        std::fs::write(&links, "").unwrap();
        std::fs::set_permissions(&links, std::fs::Permissions::from_mode(0o644)).unwrap();
        assert!(run(begun).err.contains("chmod 600"));
        std::fs::remove_file(&links).unwrap();

        // An interrupted run leaves the first counties of its list.
        for count in [begun, all, all] {
            let ended = run(count);
            assert_eq!((ended.code, ended.out.as_str()), (0, ""), "{ended:?}");
            assert!(!ended.err.contains("/staff-link/"), "{ended:?}");
            assert_eq!(std::fs::read_to_string(&links).unwrap().lines().count(), count);
        }
        assert_eq!(std::fs::metadata(&links).unwrap().permissions().mode() & 0o777, 0o600);
        let listed = place.run(&["county", "list", "--json", "--database", url, "--base-url", BASE]);
        let listed: Vec<Value> = serde_json::from_str(&listed.out).unwrap();
        assert_eq!(listed.len(), all);
        let written = std::fs::read_to_string(&links).unwrap();
        for ((line, county), host) in written.lines().zip(&listed).zip(["jia.test", "yi.test", "bing.test"]) {
            let (code, name) = (county["code"].as_str().unwrap(), county["name"].as_str().unwrap());
            assert!(line.starts_with(&format!("{code}\t{name}\tofficer\thttps://{host}/staff-link/")), "{line}");
            assert_eq!(county["address"], format!("https://{host}"));
            assert_eq!(county["phone"], "0715-6300000");
        }
        let renamed = create_all(place, url, &rows[0].replace("甲县", "丁县"), &[]);
        assert!(renamed.err.contains("Row 2, column 2 (name): 429981000000 is there already as 甲县"), "{renamed:?}");
        assert_eq!(place.run(&["verify", "--database", url]).code, 0);
    });
}

#[test]
#[ignore = "ci: starts the program"]
fn a_workbook_makes_a_county_whose_link_opens_and_whose_address_the_doctor_reaches() {
    let place = Place::new();
    row(&place, "429981", "甲县", "");
    let mut book = rust_xlsxwriter::Workbook::new();
    let sheet = book.add_worksheet();
    sheet.write_row(0, 0, ["代码", "名称", "网址", "区划文件", "管理员"]).unwrap();
    sheet.write_number(1, 0, 429_981.0).unwrap();
    sheet.write_row(1, 1, ["甲县", "127.0.0.1", "429981.csv", "柳清"]).unwrap();
    std::fs::write(place.file("list.xlsx"), book.save_to_buffer().unwrap()).unwrap();
    let made = place.run(&["county", "create-all", &place.file("list.xlsx")]);
    assert_eq!((made.code, made.out.lines().count()), (0, 1), "{made:?}");
    let server = place.serve(&["serve"]);
    assert_eq!(server.get(&crate::newcomer::staff_link(&made.out)).0, 200);
    let base = format!("http://{}", server.address);
    let doctor = place.run(&["doctor", "--listen", &server.address, "--base-url", &base]);
    assert!(doctor.out.contains(&format!("甲县: {base} answers")), "{doctor:?}");
}
