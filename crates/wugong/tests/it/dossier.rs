//! The dossier of a matter: taken by who may, checked without a database, and every byte of it speaks when it is touched.

use crate::page::Visitor;
use crate::program::Place;
use crate::resolution::{photo, resolved_and_posted};
use crate::town::{Town, on_both};
use app::locale::Translations;
use app::{Lang, Locale};
use civic::people::standing::StaffRole;
use civic::record::EntityKind;
use importers::dossier::DossierProblem;
use std::collections::BTreeMap;
use std::io::{Cursor, Read, Write};
use std::path::{Path, PathBuf};
use wugong::verify::dossier::{self, DossierAuditLogComparison, VerifiedDossier};
use zip::write::SimpleFileOptions;
use zip::{ZipArchive, ZipWriter};

fn words() -> Locale {
    Locale::new(Translations::load(), Lang::Zh)
}

/// A dossier that was taken; the path of its archive.
pub fn laid(town: &Town, number: &str) -> String {
    let auditor = town.staff(StaffRole::Auditor, town.root);
    let page = auditor.get(&format!("/m/{number}/dossier")).ok();
    page.form_ending("/dossier").send().is(303).follow().ok().links("保存文件").remove(0)
}

/// Takes the dossier of a matter and saves it beside the town's data, where no database is opened.
pub fn taken(town: &Town, who: &Visitor, number: &str) -> PathBuf {
    let page = who.get(&format!("/m/{number}/dossier")).ok();
    let saved = page.form_ending("/dossier").send().is(303).follow().ok().open("/dossiers/{id}").ok();
    assert_eq!(saved.header("content-type"), Some("application/zip"));
    // Its entry was sealed at the latest when it was saved.
    who.get(&format!("/m/{number}/dossier")).ok().says("封条第");
    keep(town, &saved.bytes)
}

fn keep(town: &Town, bytes: &[u8]) -> PathBuf {
    let path = town.data.join("dossier.zip");
    std::fs::write(&path, bytes).unwrap();
    path
}

/// The parts of an archive.
pub fn parts(path: &Path) -> BTreeMap<String, Vec<u8>> {
    let mut zip = ZipArchive::new(Cursor::new(std::fs::read(path).unwrap())).unwrap();
    let names: Vec<String> = zip.file_names().map(|name| name.unwrap().into_owned()).collect();
    let mut read = |name: &String| {
        let mut bytes = Vec::new();
        zip.by_name(name).unwrap().read_to_end(&mut bytes).unwrap();
        bytes
    };
    names.iter().map(|name| (name.clone(), read(name))).collect()
}

/// The same archive of other parts, as somebody makes one who has the tools.
pub fn packed(town: &Town, parts: &BTreeMap<String, Vec<u8>>) -> PathBuf {
    let mut zip = ZipWriter::new(Cursor::new(Vec::new()));
    for (name, bytes) in parts {
        zip.start_file(name.as_str(), SimpleFileOptions::default()).unwrap();
        zip.write_all(bytes).unwrap();
    }
    keep(town, &zip.finish().unwrap().into_inner())
}

pub fn check(path: &Path) -> VerifiedDossier {
    dossier::verify_dossier_file(path).unwrap()
}

/// A matter with everything that makes a dossier hard: a merged need, a raiser who erased everything, a corrected posting, a signed sheet.
fn eventful(town: &Town) -> (String, Visitor) {
    let (committee, passed, resolution, posting) = resolved_and_posted(town);
    let house = town.household(town.hamlet, "北巷7号");
    let who = town.villager(town.hamlet, house, "魏长庚");
    let visitor = town.resident(who);
    let form = visitor.get("/need?at=429990101201-H01&door=need").ok().need_form();
    let sent = crate::need::named(form)
        .set("what", "北巷也淹，我家灶屋进水")
        .set("where", "北巷")
        .set("reply", "slip")
        .send()
        .is(303);
    let need = crate::need::row(town, crate::need::code_of(&sent));
    let page = committee.get(&format!("/needs/{}", need.id)).ok();
    page.form_ending("/merge").set("number", &passed.number).send().is(303);
    visitor.get("/mine/erase").form("/mine/erase").set("what", "all").tick("sure", "1").send().is(303);

    let sheet = committee.get(&format!("{resolution}/certify")).ok().form_ending("/certify");
    sheet.upload("photo", "sheet.jpg", "image/jpeg", &photo(9)).send().is(303);
    town.at("2026-04-14 9:00");
    let form = committee.get(&format!("{posting}/correct")).ok().form_ending("/correct");
    let text = form.value("text").unwrap().replace("西巷", "西项");
    form.set("text", &text).set("reason", "地名写错了").set("substantial", "yes").send().is(303);
    (passed.number, committee)
}

#[test]
fn a_dossier_verifies_without_a_database_and_holds_nothing_of_persons() {
    on_both(|town| {
        let (number, committee) = eventful(town);
        let auditor = town.staff(StaffRole::Auditor, town.root);
        committee.get(&format!("/m/{number}")).ok().omits("dossier-read");
        auditor.get(&format!("/m/{number}")).ok().open("/m/{number}/dossier").ok().omits("dossier-papers");
        let path = taken(town, &auditor, &number);
        let found = check(&path);
        assert_eq!(found.report.faults, [], "{}", town.engine);
        assert!(found.report.entries > 10 && found.report.texts > 10 && found.report.withheld > 3, "{found:?}");
        assert_eq!(found.report.results, 1, "the vote was reckoned again");
        let said = dossier::format_report(&found, &words());
        assert!(said.contains("案卷没有任何改动") && said.contains(&number), "{said}");

        let parts = parts(&path);
        // The raiser's words, names and the signed sheet stay at home; what was erased is nowhere.
        for (name, bytes) in &parts {
            let text = String::from_utf8_lossy(bytes);
            for kept in ["魏长庚", "灶屋", "熊桂香", "陈秀英", "北巷7号"] {
                assert!(!text.contains(kept), "{name} holds {kept}");
            }
            assert!(!name.starts_with("files/"), "{name}");
        }
        let text = |name: &str| String::from_utf8(parts[name].clone()).unwrap();
        assert!(text("about.json").contains("\"left_out\": \"signed\""));
        let index = text("index.html");
        for shown in ["西巷水泥路", "地名写错了", "西项", "35", "国家规则2026版"] {
            assert!(index.contains(shown), "the page inside does not show {shown}");
        }
        assert!(!index.contains("src=\"/") && !index.contains("href=\"/"), "nothing in it needs the site");
        assert!(!index.contains("fact-") && !index.contains("<script"));
        // Any tool for digests checks the list, and the rule that decided lies there as it was published.
        assert!(text("SHA256SUMS").lines().all(|line| line.len() > 66 && line.as_bytes()[64..66] == *b"  "));
        assert_eq!(text("rules/national-2026-1.toml"), civic::rules::NATIONAL_2026_TOML);
        assert_eq!(town.verify().problems, []);

        // The whole record beside it: the seal stands there, and nothing of the matter is missing.
        let record = auditor.get("/record/export").ok().bytes;
        let (report, against) = dossier::compare_with_audit_log(&found, record.as_slice()).unwrap();
        assert!(report.is_intact());
        assert_eq!(against, DossierAuditLogComparison::Same { seq: found.report.seal.clone().unwrap().0 });
        let early: Vec<u8> = record.split_inclusive(|byte| *byte == b'\n').take(5).flatten().copied().collect();
        assert_eq!(
            dossier::compare_with_audit_log(&found, early.as_slice()).unwrap().1,
            DossierAuditLogComparison::Short { last: 4 }
        );
    });
}

#[test]
fn an_edited_byte_is_named_with_its_part_and_what_it_changed() {
    on_both(|town| {
        let (number, _) = eventful(town);
        let auditor = town.staff(StaffRole::Auditor, town.root);
        let whole = parts(&taken(town, &auditor, &number));
        let edited = |name: &str, from: &str, to: &str| {
            let mut parts = whole.clone();
            let text = String::from_utf8(parts[name].clone()).unwrap();
            assert!(text.contains(from), "{name} lacks {from}");
            parts.insert(name.to_owned(), text.replacen(from, to, 1).into_bytes());
            check(&packed(town, &parts)).report.faults
        };
        let altered = |part: &str| DossierProblem::Altered { part: part.to_owned() };
        let says = |faults: &[DossierProblem], expected: &str| {
            let mut found = VerifiedDossier::default();
            found.report.faults = faults.to_vec();
            let said = dossier::format_report(&found, &words());
            assert!(said.contains(expected) && said.contains("有改动"), "{said}");
        };

        let faults = edited("things.jsonl", "两边做排水沟", "一边做排水沟");
        assert_eq!(faults[0], altered("things.jsonl"));
        assert!(
            matches!(&faults[1], DossierProblem::Text { noun: EntityKind::Promise, field, .. } if field == "what"),
            "{faults:?}"
        );
        says(&faults, "做什么");

        let faults = edited("things.jsonl", "\"in_favour\":35", "\"in_favour\":36");
        let DossierProblem::Fact { noun: EntityKind::Count, there, sealed, .. } = &faults[1] else {
            panic!("{faults:?}")
        };
        assert_eq!((there.as_str(), sealed.as_str()), ("36", "35"));
        says(&faults, "计票的“赞成”改过：现在是36，封存的是35");

        let faults = edited("record.jsonl", "\"in_favour\":35", "\"in_favour\":15");
        assert!(matches!(faults[1], DossierProblem::Entry { noun: Some(EntityKind::Count), .. }), "{faults:?}");
        let faults = edited("rules/national-2026-1.toml", "national-2026", "national-2027");
        assert!(faults.contains(&altered("rules/national-2026-1.toml")));
        assert!(faults.iter().any(|fault| matches!(fault, DossierProblem::Rule { .. })), "{faults:?}");
        assert_eq!(edited("index.html", "西巷", "东巷"), [altered("index.html")]);
        assert_eq!(edited("about.json", &number, "ZX-2026-999999"), [altered("about.json")]);
        assert!(edited("SHA256SUMS", "a", "b").contains(&DossierProblem::Sums));
        assert_eq!(edited("seal.json", "\"turn\": 1", "\"turn\": 2"), [DossierProblem::Seal]);

        // Whoever corrects the list as well still lacks the seal.
        let mut parts = whole.clone();
        let index = String::from_utf8(parts["index.html"].clone()).unwrap().replacen("西巷", "东巷", 1).into_bytes();
        let digest = |bytes: &[u8]| {
            use sha2::{Digest, Sha256};
            civic::hex::encode_hex(&Sha256::digest(bytes))
        };
        let sums = String::from_utf8(parts["SHA256SUMS"].clone()).unwrap();
        let sums = sums.replace(&digest(&parts["index.html"]), &digest(&index));
        parts.insert("index.html".to_owned(), index);
        parts.insert("SHA256SUMS".to_owned(), sums.into_bytes());
        assert_eq!(check(&packed(town, &parts)).report.faults, [DossierProblem::Sums]);

        let mut parts = whole.clone();
        parts.remove("things.jsonl");
        parts.insert("more.txt".to_owned(), b"x".to_vec());
        let faults = check(&packed(town, &parts)).report.faults;
        assert!(faults.contains(&DossierProblem::Missing { part: "things.jsonl".to_owned() }), "{faults:?}");
        assert!(faults.contains(&DossierProblem::More { part: "more.txt".to_owned() }), "{faults:?}");
    });
}

#[test]
fn a_damaged_or_foreign_file_is_a_clear_error_on_sqlite() {
    let town = Town::on_sqlite();
    let (number, _) = eventful(&town);
    let path = taken(&town, &town.staff(StaffRole::Auditor, town.root), &number);
    let bytes = std::fs::read(&path).unwrap();
    let error = |bytes: &[u8]| dossier::verify_dossier_file(&keep(&town, bytes)).unwrap_err().to_string();
    assert!(error(&bytes[..bytes.len() / 2]).contains("cut short or damaged"));
    let other = |name: &str| {
        let parts = BTreeMap::from([(name.to_owned(), b"{}".to_vec())]);
        dossier::verify_dossier_file(&packed(&town, &parts)).unwrap_err().to_string()
    };
    assert!(other("manifest.json").contains("wugong restore"));
    assert!(other("photo.jpg").contains("no dossier of this program"));
    // A byte that the disk lost, in the middle of a part: the part is named.
    let mut broken = bytes.clone();
    let at = broken.windows(12).position(|window| window == b"record.jsonl").unwrap() + 400;
    broken[at] ^= 1;
    let faults = check(&keep(&town, &broken)).report.faults;
    assert!(faults.contains(&DossierProblem::Altered { part: "record.jsonl".to_owned() }), "{faults:?}");
}

#[test]
fn photos_go_along_and_signed_papers_only_for_who_may_see_them() {
    on_both(|town| {
        let (committee, supervision, number, project) = crate::acceptance::finished(town);
        let accepted = crate::acceptance::said(crate::acceptance::form(&committee, &project));
        accepted.set("verdict", "pass").send().is(303);
        supervision.get(&format!("{project}/acceptance")).ok().form_ending("/confirm").send().is(303);
        let page = supervision.get(&format!("/m/{number}/dossier")).ok().shows("dossier-papers");
        let there = page.form_ending("/dossier").tick("papers", "yes").send().is(303).follow().ok();
        let saved = there.says("签了字的单子").open("/dossiers/{id}").ok();
        let found = check(&keep(town, &saved.bytes));
        assert_eq!(found.report.faults, []);
        assert!(parts(&town.data.join("dossier.zip")).keys().any(|name| name.starts_with("files/")));
        town.runtime.block_on(app::access_log::flush_access_log(&town.app));
        let opened = "SELECT COUNT(*) FROM opening WHERE county_id = $1 AND kind = 'papers'";
        assert_eq!(town.read(move |tx| tx.fetch_number(opened, &[])), 1, "the village sees that names were opened");
        let auditor = town.staff(StaffRole::Auditor, town.root);
        let own = auditor.get(&format!("/m/{number}/dossier")).ok().omits("dossier-papers").omits("dossier-save");
        own.form_ending("/dossier").smuggle("papers", "yes").send().is(303);
        let path = auditor.get(&format!("/m/{number}/dossier")).ok().open("/dossiers/{id}").ok().bytes;
        let path = keep(town, &path);
        assert_eq!(check(&path).report.faults, []);
        assert!(parts(&path).keys().all(|name| !name.starts_with("files/")), "asked for by hand and still not there");
    });
}

/// As an auditor's office does it: the keeper of the machine takes the dossier with its signed papers, another machine checks the file.
#[test]
#[ignore = "ci: starts the program"]
fn the_program_takes_a_dossier_with_every_paper_and_checks_it_elsewhere() {
    let town = Town::on_sqlite();
    let (committee, supervision, number, project) = crate::acceptance::finished(&town);
    let accepted = crate::acceptance::said(crate::acceptance::form(&committee, &project));
    accepted.set("verdict", "pass").send().is(303);
    supervision.get(&format!("{project}/acceptance")).ok().form_ending("/confirm").send().is(303);
    town.seal();
    let (keeper, elsewhere) = (Place::new(), Place::new());
    std::os::unix::fs::symlink(&town.data, keeper.0.join("data")).unwrap();
    let (bare, whole) = (keeper.file("bare.zip"), keeper.file("whole.zip"));
    let take = |file: &str, more: &[&str]| {
        let asked = ["record", "dossier", &number, file];
        let ended = keeper.run(&[&asked[..], more].concat());
        assert_eq!(ended.code, 0, "{ended:?}");
    };
    take(&bare, &[]);
    take(&whole, &["--papers"]);
    let papers = |file: &str| parts(Path::new(file)).keys().filter(|name| name.starts_with("files/")).count();
    assert!(papers(&whole) > papers(&bare), "the signed papers are in it");
    let again = keeper.run(&["record", "dossier", &number, &whole]);
    assert_eq!(again.code, 2, "nothing is overwritten: {again:?}");

    let checked = elsewhere.run(&["verify", &whole]);
    assert_eq!(checked.code, 0, "{checked:?}");
    let mut changed = parts(Path::new(&whole));
    changed.insert("more.txt".to_owned(), b"x".to_vec());
    let changed = packed(&town, &changed).display().to_string();
    assert_eq!(elsewhere.run(&["verify", &changed]).code, 3);
    let bytes = std::fs::read(&whole).unwrap();
    let cut = elsewhere.file("cut.zip");
    std::fs::write(&cut, &bytes[..bytes.len() / 2]).unwrap();
    assert_eq!(elsewhere.run(&["verify", &cut]).code, 5);
    assert!(!elsewhere.0.join("data").exists(), "checking a file needs and makes no database");
}
