//! An audit bundle is checked without a database, and each altered, missing or added piece is named.

use crate::cash;
use crate::dossier::{packed, parts};
use crate::page::Visitor;
use crate::program::Place;
use crate::town::{Town, on_both};
use civic::cash::audit_bundle::AuditBundleListKind;
use civic::cash::purse::FundPurpose;
use civic::people::standing::StaffRole;
use importers::audit_bundle::BundleDiscrepancy;
use std::path::{Path, PathBuf};
use wugong::verify::audit_bundle::{self, BundleReport};

/// Takes the bundle of the town's village, which must have a book, and answers the path of its archive.
pub fn laid(who: &Visitor) -> String {
    let form = who.get("/audit-bundles?at=429990101201").ok().form("/audit-bundles");
    let page = form.send().is(303).follow().ok().says("封条第");
    form.send().is(303);
    page.links("保存文件").remove(0)
}

fn taken(town: &Town, who: &Visitor) -> PathBuf {
    let path = town.data.join("audit.zip");
    std::fs::write(&path, who.get(&laid(who)).ok().bytes).unwrap();
    path
}

fn check(path: &Path) -> BundleReport {
    audit_bundle::verify_bundle(path, None).unwrap().unwrap()
}

fn against(who: &Visitor, found: &BundleReport) -> audit_bundle::BundleAuditLogComparison {
    audit_bundle::compare_with_audit_log(found, who.get("/record/export").ok().html().as_bytes()).unwrap().1
}

#[test]
fn the_bundle_of_a_village_holds_the_book_of_one_that_joined_it() {
    on_both(|town| {
        cash::opened(town, "1000");
        let end = town
            .staff(StaffRole::County, town.root)
            .get(&format!("/places/{}/end", town.village))
            .ok()
            .form_ending("/end");
        let end = end.set("became", &town.village_2.to_string()).set("day", &town.today().to_string());
        end.set("document", "县里的批复").set("consent", "两边的村民会议").send().is(303);

        laid(&town.staff(StaffRole::Supervision, town.village_2));
    });
}

#[test]
fn an_audit_bundle_names_what_was_changed_in_the_file_or_in_the_database() {
    on_both(|town| {
        let who = town.staff(StaffRole::Supervision, town.village);
        who.get("/audit-bundles?at=429990101201").ok().shows("refusal-audit-bundle-no-book").omits("export-until");
        let cash = cash::opened(town, "1000");
        let rents = ["20", "30"].map(|amount| cash.put_in(town, FundPurpose::Own, amount));
        crate::bill::paid(town, cash.id, "", rents[0].to.unwrap().purse, "400");
        let path = taken(town, &who);
        let (found, whole) = (check(&path), parts(&path));
        assert_eq!(found.faults, []);
        assert_eq!([AuditBundleListKind::Journal, AuditBundleListKind::Bills].map(|list| found.rows[&list]), [4, 1]);
        assert!(against(&who, &found).is_intact());
        assert!(String::from_utf8_lossy(&whole["balances.csv"]).ends_with(",0,1050,400,650\n"));

        let paper = whole.keys().find(|name| name.starts_with("papers/")).unwrap().clone();
        assert!(String::from_utf8_lossy(&whole["bills/00001.csv"]).contains(&paper));
        let (name, mut changed) = ("journal/00001.csv".to_owned(), whole.clone());
        let text = String::from_utf8(whole[&name].clone()).unwrap();
        let lines: Vec<&str> = text.lines().collect();
        let rows = [lines[0], lines[1], &lines[2].replace(",20,", ",2,"), lines[4], "5,x,2026-04-12,9"].join("\n");
        changed.insert(name.clone(), rows.into_bytes());
        changed.remove(&paper);
        changed.insert("papers/new.jpg".to_owned(), vec![1]);
        let expected = [
            BundleDiscrepancy::PartAltered(name.clone()),
            BundleDiscrepancy::PartMissing(paper),
            BundleDiscrepancy::PartAdded("papers/new.jpg".to_owned()),
            BundleDiscrepancy::RowAdded(name, 5),
            BundleDiscrepancy::RowAltered(AuditBundleListKind::Journal, 2),
            BundleDiscrepancy::RowMissing(AuditBundleListKind::Journal, 3),
        ];
        assert_eq!(check(&packed(town, &changed)).faults, expected);
        for (part, fault) in [("SHA256SUMS", BundleDiscrepancy::Sums), ("seal.json", BundleDiscrepancy::Seal)] {
            let mut changed = whole.clone();
            changed.get_mut(part).unwrap().push(b'x');
            assert_eq!(check(&packed(town, &changed)).faults, [fault]);
        }

        let [edited, deleted] = rents.map(|one| one.id);
        town.write(move |tx| {
            tx.execute(
                "UPDATE movement SET amount_fen = 1, words = 'x' WHERE county_id = $1 AND id = $2",
                store::args![edited],
            )?;
            tx.execute("DELETE FROM movement WHERE county_id = $1 AND id = $2", store::args![deleted])?;
            Ok(tx.commit_unaudited(store::UnauditedWriteReason::Nothing, ()))
        });
        let found = check(&taken(town, &who));
        assert_eq!(
            found.faults,
            [BundleDiscrepancy::RowUnrecorded(
                AuditBundleListKind::Journal,
                2,
                vec!["amount".to_owned(), "words".to_owned()]
            )]
        );
        let against = against(&who, &found);
        assert!(against.stands && against.missing.len() == 1 && against.other.is_empty(), "{against:?}");
    });
}

/// `audit-1.zip` is a bundle of the demo in the first format. Later programs must still check it, and draw the same rows.
#[test]
#[ignore = "ci: starts the program"]
fn the_kept_audit_bundle_verifies_and_gives_the_sample_of_the_public_page() {
    let (place, kept) = (Place::new(), concat!(env!("CARGO_MANIFEST_DIR"), "/tests/it/audit-1.zip"));
    let ended = place.run(&["verify", kept, "--seed", "35412663", "--sample", "3", "--lang", "en"]);
    assert_eq!(ended.code, 0, "{ended:?}");
    let drawn = ended.out.lines().filter_map(|line| line.strip_prefix("Drawn: Journal, row ")?.split(':').next());
    let (drawn, rows) = (drawn.collect::<Vec<_>>(), check(Path::new(kept)).rows[&AuditBundleListKind::Journal]);
    assert_eq!(drawn.len(), 3, "{ended:?}");
    let town = Town::on_sqlite();
    let page = town.visitor().get(&format!("/sample?seed=35412663&rows={rows}&size=3")).ok();
    assert!(page.html().contains(&format!("<b>{}</b>", drawn.join("</b>, <b>"))));
    town.visitor().get("/sample?seed=&rows=x&size=0").is(422);

    let mut changed = parts(Path::new(kept));
    changed.remove("journal/00001.csv");
    let ended = place.run(&["verify", packed(&town, &changed).to_str().unwrap(), "--lang", "en"]);
    assert!(ended.code == 3 && ended.out.contains("Journal: row 1 is missing."), "{ended:?}");
    assert_eq!(place.run(&["verify", kept, "--seed", " "]).code, 2);
}
