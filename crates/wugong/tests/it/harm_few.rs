//! A resident answers in confidence among few others. No number and no digest tells what she said.

use crate::resolution::committee;
use crate::survey::{answer, begun, households, noted, waive};
use crate::town::{Town, on_both};
use crate::{conversation, dossier, poll};
use civic::id::Entropy;
use civic::people::standing::StaffRole;
use civic::record::AuditVerb;
use serde_json::Value as Json;
use std::collections::BTreeMap;
use std::path::Path;
use std::sync::Mutex;
use surveys::satisfaction::{SurveyForm, draft_satisfaction_survey};
use surveys::survey::{SamplingFrame, Survey};

/// A matter of a place that can be judged; its number.
pub fn judged(town: &Town, place: civic::id::PlaceId) -> String {
    let number = town.public_matter(place, "西巷水泥路");
    waive(town, &number, "evaluate", &["acceptance"]);
    number
}

/// A survey of ten days, made without regard to the limit of a quarter.
pub fn survey(town: &Town, number: &str) -> Survey {
    let number = civic::lifecycle::code::PublicNumber::parse(number).unwrap();
    let matter = town.read(move |tx| store::lifecycle::matter::get_by_number(tx, &number));
    if matter.stages.evaluate == civic::stage::StageState::Ahead {
        crate::stage_kind::begin_stage(town, matter.id, civic::stage::Stage::Evaluate);
    }
    let matter = town.read(move |tx| tx.get(matter.id));

    let from = town.today();
    let form = SurveyForm {
        frame: SamplingFrame::Household,
        agreed_on: from,
        agreed_by: "塆会",
        from,
        until: from.plus_days(10),
        own: "路好不好走",
    };
    let made = draft_satisfaction_survey(&matter, &form, (12, 0), None, (town.id(), town.now(), from)).unwrap();
    // Without a plan, as the released programs stored it.
    let made = Survey { state: surveys::survey::SurveyState::Open, ..made };
    town.deed(move |deed| deed.insert(&made, AuditVerb::Create).map(|()| made.clone()))
}

/// The texts of an archive, by part.
pub fn texts(path: &Path) -> BTreeMap<String, String> {
    dossier::parts(path).into_iter().map(|(name, bytes)| (name, String::from_utf8_lossy(&bytes).into_owned())).collect()
}

/// The parts of a backup that the program makes now.
pub fn backup(town: &Town) -> BTreeMap<String, String> {
    let place = crate::program::Place::new();
    std::os::unix::fs::symlink(&town.data, place.0.join("data")).unwrap();
    let file = place.file("backup.zip");
    let ended = place.run(&["backup", &file, "--database", &town.url]);
    assert_eq!(ended.code, 0, "{ended:?}");
    texts(Path::new(&file))
}

/// A text without what differs by chance: ids and salted digests. Numbers and bare digests stay.
fn plain(text: &str) -> String {
    let by_chance = |word: &&str| uuid::Uuid::try_parse(word).is_ok() || word.starts_with("sha256:");
    text.split(['"', '\\', '/']).filter(|word| !by_chance(word)).collect()
}

/// Everything that some files say of one thing.
fn trace(files: &BTreeMap<String, String>, id: &str) -> Vec<String> {
    let mut found = Vec::new();
    for (name, text) in files.iter().filter(|(name, _)| name.ends_with(".jsonl")) {
        for line in text.lines().filter(|line| line.contains(id)) {
            // Number and seal differ from entry to entry, so the facts stand for an entry.
            let row: Json = serde_json::from_str(line).unwrap();
            let said = if name == "tables/entry.jsonl" { &row[9] } else { row.pointer("/entry/facts").unwrap_or(&row) };
            found.push(format!("{name} {}", plain(&said.to_string())));
        }
    }
    found.sort();
    found
}

/// The property: with one to nine answers, everything that leaves the program is the same as with none.
#[test]
#[ignore = "ci: starts the program"]
fn too_few_answers_leave_the_same_traces_as_no_answer() {
    on_both(|town| {
        let log = town.data.join("log.txt");
        let writer = Mutex::new(std::fs::File::create(&log).unwrap());
        let _logging = tracing::subscriber::set_default(wugong::log::build_subscriber(
            true,
            false,
            "site=trace,wugong=trace".into(),
            writer,
        ));
        let (who, people, mut chance) = (committee(town), households(town, 12), town.chance());
        let number = judged(town, town.hamlet);
        let mut asked = Vec::new();
        for answers in 0..=12 {
            let three = [
                format!("/surveys/{}", survey(town, &number).id),
                poll::made(&who, &number),
                conversation::made(&who, &number),
            ];
            for person in &people[..answers] {
                let picks = [(); 4].map(|()| 1 + u8::try_from(chance.below(5)).unwrap());
                answer(person, &three[0], picks).is(303);
                let ballot = person.get(&format!("{}/ballot", three[1])).ok().form_ending("/ballot");
                ballot.tick("pick", &picks[0].to_string()).send().is(303);
                conversation::say(
                    person,
                    &three[2],
                    &picks.map(|pick| ["a", "d", "p"][usize::from(pick % 3)]).concat(),
                )
                .is(303);
            }
            asked.push(three);
        }
        town.at(&format!("{} 9:00", town.today().plus_days(26)));
        wugong::work::Worker::new(town.app.clone()).run_end_of_day_transitions().unwrap();
        let who = committee(town);
        for [survey, ..] in &asked {
            who.get(&format!("{survey}/keep")).ok().form_ending("/close").send().is(303);
        }

        let auditor = town.staff(StaffRole::Auditor, town.root);
        let dossier = texts(&dossier::taken(town, &auditor, &number));
        let export = BTreeMap::from([("export.jsonl".to_owned(), auditor.get("/record/export").ok().html())]);
        let (backup, log) = (backup(town), std::fs::read_to_string(log).unwrap());
        let traces = |path: &str| {
            let id = path.rsplit('/').next().unwrap();
            assert!(!log.contains(id), "the log names {path}");
            [trace(&dossier, id), trace(&export, id), trace(&backup, id), vec![town.visitor().get(path).ok().text()]]
        };
        for kind in 0..3 {
            let none = traces(&asked[0][kind]);
            for (answers, three) in asked.iter().enumerate() {
                for (some, none) in traces(&three[kind]).iter().zip(&none) {
                    assert_eq!(
                        some == none,
                        answers < 10,
                        "{answers} answers to {}:\n{some:#?}\n{none:#?}",
                        three[kind]
                    );
                }
            }
        }
        assert!(log.contains("/surveys/{id}/answer"), "the log was not heard");
        assert!(["pick", "agree", "ballots", "people"].iter().all(|word| !log.contains(word)), "{log}");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_question_that_she_alone_answered_has_no_count() {
    on_both(|town| {
        let (who, people) = (committee(town), households(town, 10));
        let number = judged(town, town.hamlet);
        let (survey, talk) = (begun(&who, &number), conversation::made(&who, &number));
        answer(&people[0], &survey, [5, 5, 5, 1]).is(303);
        conversation::say(&people[0], &talk, "ad").is(303);
        who.get(&format!("{survey}/keep")).ok().form_ending("/paper").set("sheets", &"5550\n".repeat(9)).send().is(303);
        for other in &people[1..] {
            conversation::say(other, &talk, "a").is(303);
        }
        town.at(&format!("{} 9:00", town.today().plus_days(11)));
        wugong::work::Worker::new(town.app.clone()).run_end_of_day_transitions().unwrap();
        committee(town).get(&format!("{survey}/keep")).ok().form_ending("/close").send().is(303);

        let anybody = town.visitor();
        anybody.get(&survey).ok().says("答这题的10份").says("答的不到10人").omits_filled("survey-share", &["1"]);
        anybody.get(&format!("/m/{number}")).ok().says("一共10人").says("答的不到10人").hides("一共1人");
        anybody.get(&talk).ok().says("10人同意").says("答的不到10人").says("钱不够就分两年").hides("1人不同意");
        let api: Json = serde_json::from_slice(&anybody.get(&format!("/api/v1{survey}")).ok().bytes).unwrap();
        assert_eq!(api["items"][3]["steps"], serde_json::json!([]));
        assert!(anybody.get(&survey).click("CSV").ok().html().contains("路好不好走,,,,,,10,10"));
        assert_eq!(town.tables_with("1,0,0,0,0"), [""; 0]);
        assert!(crate::survey::ids(town, "SELECT id FROM survey_choice WHERE county_id = $1").is_empty());
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn four_of_five_content_is_neither_published_nor_kept() {
    on_both(|town| {
        let (who, supervision, number, project) = crate::acceptance::finished(town);
        let form = crate::acceptance::said(crate::acceptance::form(&who, &project));
        form.set("content", "4").set("asked", "5").set("verdict", "pass").send().is(303);
        supervision.get(&format!("{project}/acceptance")).ok().form_ending("/confirm").send().is(303);
        town.visitor().get(&format!("{project}/acceptance")).ok().shows("acceptance-opinion-few").hides("4人满意");

        let other = judged(town, town.hamlet);
        let repair = noted(&who, &other);
        who.get(&repair).ok().form_ending("/done").set("evidence", "换了盖板").send().is(303);
        let look = supervision.get(&repair).ok().shows("acceptance-opinion-hint").form_ending("/recheck");
        look.set("finding", "踩上去不动").set("right", "yes").set("asked", "5").set("content", "4").send().is(303);
        town.visitor().get(&repair).ok().says("答的不到10人").hides("4人满意");

        waive(town, &other, "share", &["acceptance", "account"]);
        let form = who.get(&format!("/m/{other}/benefit")).ok().form_ending("/benefit");
        let form = form.set("households", "46").set("persons", "171").set("disabled", "3").set("gave_nothing", "45");
        form.set("basis", "按户册数的").send().is(303);
        assert_eq!(town.visitor().get(&format!("/m/{other}")).ok().text().matches("不足5，不公布").count(), 2);

        assert_eq!(town.tables_with("\"asked\":5"), [""; 0]);
        for kept in [
            "SELECT COUNT(*) FROM acceptance WHERE county_id = $1 AND asked + content > 0",
            "SELECT COUNT(*) FROM rectification WHERE county_id = $1 AND asked + content > 0",
            "SELECT COUNT(*) FROM benefit WHERE county_id = $1 AND (disabled = 3 OR gave_nothing = 45)",
        ] {
            assert_eq!(town.read(move |tx| tx.fetch_number(kept, &[])), 0, "{kept}");
        }

        let people = households(town, 1);
        let panel = crate::panel::made(&who, &number);
        people[0].get(&panel).ok().form_ending("/join").send().is(303);
        town.visitor().get(&panel).ok().says("不到5人");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_small_hamlet_learns_it_before_it_asks_and_can_ask_the_village() {
    on_both(|town| {
        let (who, neighbours) = (committee(town), households(town, 10));
        town.villager(town.hamlet_2, town.household(town.hamlet_2, "石埠1号"), "石大山");
        let (small, large) = (judged(town, town.hamlet_2), judged(town, town.hamlet));
        let forms: [(_, _, &[_]); 3] = [
            ("survey", "answer", &[("agreed_by", "塆会"), ("agreed_on", "2026-04-01")]),
            (
                "poll",
                "ballot",
                &[
                    ("title", "先办哪件"),
                    ("budget", "900"),
                    ("options", "路灯，500\n护栏，800"),
                    ("decided_by", "塆会"),
                ],
            ),
            ("conversation", "answer", &[("title", "怎么排水"), ("statements", "先修沟\n先修路\n分两年")]),
        ];
        for (kind, answering, fields) in forms {
            who.get(&format!("/m/{large}/{kind}")).ok().omits("few-households");
            let page = who.get(&format!("/m/{small}/{kind}")).ok().says("不会有结果");
            page.open("/talks/new").ok().says("西巷水泥路").form("/talks/new");
            let wider = page.click("改问整个竹溪村").ok().omits("few-households").form_ending(kind);
            let wider = wider.send().is(422).says("这次问整个竹溪村").form_ending(kind);
            let filled = fields.iter().fold(wider, |form, (name, value)| form.set(name, value));
            filled.clone().forge("circle", "429990101000").send().is(403);
            neighbours[0].get(&format!("{}/{answering}", filled.send().is(303).location())).ok();
        }
        assert_eq!(town.verify().problems, []);
    });
}

/// AF15. The rules of the test county allow three.
#[test]
fn no_household_gets_more_surveys_in_a_quarter_than_the_rule_allows() {
    on_both(|town| {
        let who = committee(town);
        households(town, 1);
        town.villager(town.hamlet_2, town.household(town.hamlet_2, "石埠1号"), "石大山");
        let [ours, theirs, village] = [town.hamlet, town.hamlet_2, town.village].map(|place| judged(town, place));
        // Five surveys, three for each household.
        for number in [&ours, &ours, &theirs, &theirs, &village] {
            begun(&who, number);
        }
        for number in [&ours, &theirs, &village] {
            let form = who.get(&format!("/m/{number}/survey")).ok().form_ending("/survey");
            let form = form.set("agreed_by", "塆会").set("agreed_on", "2026-04-01").set("until", "2026-07-10");
            form.clone().set("from", "2026-06-30").send().is(422).says("已调查过这些住户3次");
            form.set("from", "2026-07-01").send().is(303);
        }
    });
}
