//! Every public noun reaches the search, the feed and the API's list. Drafts, private words and names reach none of them.

use crate::matrix::Scene;
use crate::resolution::committee;
use crate::search::look;
use crate::town::{Town, on_both};
use civic::people::standing::StaffRole;
use civic::programme::programme::ParticipatingPlace;
use civic::public::SearchListingKind;
use civic::record::AuditVerb;
use civic::retirement::{RetirableFeature, RetirementNotice};
use civic::token::StrEnum;
use serde_json::Value;
use store::record::verify::VerifyProblem;

/// All pages of the API's list.
fn listed(town: &Town, query: &str) -> Vec<Value> {
    crate::open_agree::items(town, &format!("public?{query}"))
}

fn run(town: &Town, sql: &'static str) {
    town.write(move |tx| {
        assert!(tx.execute(sql, &[])? > 0, "{sql}");
        Ok(tx.commit_unaudited(store::UnauditedWriteReason::Index, ()))
    });
}

fn texts(town: &Town, sql: &'static str) -> Vec<String> {
    let rows: Vec<(String,)> = town.read(move |tx| tx.fetch_all(sql, &[]));
    assert!(!rows.is_empty(), "{sql}");
    rows.into_iter().map(|(text,)| text).collect()
}

fn indexed(town: &Town) -> String {
    texts(town, "SELECT title || ' ' || text FROM search_text WHERE county_id = $1 ORDER BY seat").join("\n")
}

#[test]
fn a_hamlet_finds_the_open_ballot_of_its_village_by_everyday_words() {
    on_both(|town| {
        crate::survey::households(town, 1);
        let poll = crate::poll::made(&committee(town), &town.public_matter(town.village, "今年的钱怎么花"));
        for (asked, marked) in [("路灯", "<mark>路灯</mark>"), ("厕所", "<mark>公厕</mark>")] {
            let found = look(&town.visitor(), &[("q", asked), ("at", "429990101201-H01")]).ok().says("找到1条");
            assert!(found.html().contains(marked), "{asked}");
            assert_eq!(found.links("今年6万元"), [poll.as_str()]);
            look(&town.visitor(), &[("q", asked), ("at", "429990101202")]).ok().shows("error-missing-title");
        }
    });
}

#[test]
fn every_kind_is_found_listed_and_fed_and_leads_to_a_page_with_its_words() {
    on_both(|town| {
        let scene = Scene::make(town);
        let programme = civic::id::ProgrammeId::parse(scene.programme.rsplit('/').next().unwrap()).unwrap();
        let (place, root, today) = (town.village, town.root, town.today());
        let brand =
            ParticipatingPlace {
                id: town.id(), programme, place, text: "竹编之乡".into(), joined: today, version: 1
            };
        let notice = RetirementNotice {
            id: town.id(),
            place: root,
            function: RetirableFeature::Honour,
            reason: "一年没有人用".into(),
            alternative: "贴在村务栏".into(),
            announced_on: today,
            until: today.plus_days(90),
            called_off_on: None,
            version: 1,
        };
        town.deed(move |deed| {
            deed.insert(&brand, AuditVerb::Create)?;
            deed.insert(&notice, AuditVerb::Create)
        });
        let author = town.resident(town.villager(town.hamlet, town.household(town.hamlet, "南巷9号"), "喻红霞"));
        crate::proposal::shown(town, &crate::proposal::proposal_form(&author, "", "留半间做快递点"));

        let (anybody, mut wrong) = (town.visitor(), Vec::new());
        for kind in SearchListingKind::ALL.iter().map(|kind| kind.as_str()) {
            let items = listed(town, &format!("kind={kind}"));
            wrong.extend(items.is_empty().then(|| format!("the scene has no public {kind}")));
            let feed = anybody.get(&format!("/p/429990000000/public.atom?kind={kind}")).is(200).html();
            assert_eq!(feed.matches("<entry>").count(), items.len(), "{kind}");
            for item in items {
                let [id, title, summary, path] =
                    ["id", "title", "summary", "page"].map(|field| item[field].as_str().unwrap());
                assert!(feed.contains(id) && feed.contains(path), "{item}");
                let page = anybody.get(path).ok().text();
                let lacking = summary.trim_end_matches('…').lines().filter(|line| !page.contains(*line));
                wrong.extend(lacking.map(|line| format!("{path} does not say {line}")));
                let found = look(&anybody, &[("q", summary.lines().next().unwrap_or(title)), ("kind", kind)]).ok();
                assert!(found.html().contains(&format!("href=\"{path}\"")), "{item}");
            }
        }
        assert_eq!(town.verify().problems, []);
        let before = (listed(town, ""), indexed(town));
        run(town, "DELETE FROM listing WHERE county_id = $1");
        run(town, "UPDATE search_text SET text = '' WHERE county_id = $1");
        store::search::rebuild_index(&town.db, town.county).unwrap();
        assert_eq!((listed(town, ""), indexed(town)), before, "the rebuild gives what the deeds gave");
        assert_eq!(wrong, [""; 0]);
    });
}

#[test]
fn no_draft_no_private_text_and_no_name_is_findable() {
    on_both(|town| {
        let scene = Scene::make(town);
        town.wait_minutes(11);
        town.villager(town.hamlet, town.household(town.hamlet, "北巷2号"), "柳春生");
        let project = crate::open::second_project(town, &scene);
        let gift = crate::contribution::receipted(crate::contribution::paper(&committee(town), &project, "cash"));
        let gift = gift.set("amount", "500").set("giver_kind", "resident").set("giver", "柳春生").tick("named", "1");
        crate::contribution::confirm(&town.staff(StaffRole::Supervision, town.village), gift.send().is(303).location());
        town.visitor().get(&format!("{project}/book")).ok().says("柳春生");

        let all = Value::from(listed(town, "")).to_string() + &indexed(town);
        for draft in ["/meetings/{id}", "/projects/{id}", "/conventions/{id}"] {
            assert!(!all.contains(&scene.path(draft, true).unwrap()), "{draft}");
        }
        for name in texts(town, "SELECT name FROM resident WHERE county_id = $1 AND name IS NOT NULL") {
            assert!(!all.contains(&name), "{name}");
        }
        for sql in [
            "UPDATE need SET what = 'hush', name = 'hush', spot = 'hush' WHERE county_id = $1",
            "UPDATE objection SET text = 'hush' WHERE county_id = $1",
            "UPDATE question SET text = 'hush' WHERE county_id = $1",
            "UPDATE inspection SET words = 'hush' WHERE county_id = $1",
            "UPDATE honour SET name = 'hush', words = 'hush', state = 'shown' WHERE county_id = $1",
            "UPDATE meeting SET kept_by = 'hush', recorder = 'hush' WHERE county_id = $1",
            "UPDATE motion SET mover = 'hush', seconder = 'hush' WHERE county_id = $1",
            "UPDATE motion_count SET teller = 'hush', scrutineer = 'hush', dissent = 'hush' WHERE county_id = $1",
            "UPDATE acceptance SET members = 'hush' WHERE county_id = $1",
            "UPDATE waiver SET name = 'hush' WHERE county_id = $1",
            "UPDATE works SET seen = 'hush' WHERE county_id = $1",
            "UPDATE convention SET parties = 'hush' WHERE county_id = $1",
            "UPDATE facility SET contact = 'hush', kept_by = 'hush' WHERE county_id = $1",
        ] {
            run(town, sql);
        }
        store::search::rebuild_index(&town.db, town.county).unwrap();
        assert_eq!(Value::from(listed(town, "")).to_string() + &indexed(town), all);
    });
}

#[test]
fn a_dropped_draft_of_a_topic_hides_its_options_too() {
    on_both(|town| {
        let number = town.public_matter(town.hamlet, "塘边");
        let bare = indexed(town);
        crate::topic::make_topic(&committee(town), &number);
        let options = texts(town, "SELECT title FROM topic_option WHERE county_id = $1");
        assert!(options.iter().all(|option| indexed(town).contains(option)));
        town.deed(|deed| {
            let (id,): (civic::id::TopicId,) = deed.tx.fetch_one("SELECT id FROM topic WHERE county_id = $1", &[])?;
            let mut topic = deed.get(id)?;
            (topic.state, topic.opened) = (civic::decide::topic::TopicState::Dropped, None);
            deed.update(&topic, AuditVerb::Change)
        });
        assert_eq!(indexed(town), bare);
    });
}

#[test]
fn the_list_of_a_place_is_paged_and_holds_nothing_of_its_neighbours() {
    on_both(|town| {
        for n in 0..52 {
            town.public_matter(town.hamlet, &format!("第{n}盏灯"));
        }
        town.public_matter(town.village, "村部的灯");
        town.public_matter(town.put_place("429990101201-H09", "远塆", "", Some(town.village)), "远塆的灯");
        for (at, n) in
            [("429990101201-H01", 53), ("429990101201", 54), ("429990101000", 54), ("429990101202", 0), ("", 54)]
        {
            assert_eq!(listed(town, &format!("at={at}&kind=matter")).len(), n, "{at}");
            assert!(listed(town, &format!("at={at}&kind=poll")).is_empty(), "{at}");
        }
        town.visitor().get("/p/429990101201/public.atom?kind=honour").is(400);
    });
}

#[test]
fn verify_finds_an_altered_index_and_the_rebuild_mends_it() {
    on_both(|town| {
        town.public_matter(town.hamlet, "巷口的灯不亮");
        for sql in [
            "UPDATE listing SET title = 'x' WHERE county_id = $1",
            "UPDATE listing SET kind = 'x' WHERE county_id = $1",
            "UPDATE listing SET noun = 'poll' WHERE county_id = $1",
            "UPDATE search_text SET words = 'x' WHERE county_id = $1",
            "UPDATE search_text SET village_id = NULL WHERE county_id = $1",
            "UPDATE search_text SET kind = 'poll' WHERE county_id = $1",
            "DELETE FROM search_text WHERE county_id = $1",
            "DELETE FROM listing WHERE county_id = $1",
        ] {
            run(town, sql);
            assert!(matches!(town.verify().problems[..], [VerifyProblem::Index { .. }]), "{sql}");
            store::search::rebuild_index(&town.db, town.county).unwrap();
            assert_eq!(town.verify().problems, [], "{sql}");
            look(&town.visitor(), &[("q", "巷口")]).ok().says("找到1条");
        }
        // After an upgrade the listings are missing and the job waits.
        run(town, "DELETE FROM listing WHERE county_id = $1");
        run(
            town,
            "INSERT INTO job (county_id, id, kind, payload, state, due_at, attempts, claimed_until, created_at)
             VALUES ($1, $1, 'search', '', 'waiting', 0, 0, 0, 0)",
        );
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn coming_days_do_not_push_today_out_of_a_feed() {
    on_both(|town| {
        let today = town.today();
        for n in 0..51 {
            town.put_clock(town.now().plus_seconds(86_400));
            town.public_matter(town.hamlet, &format!("第{n}盏灯"));
        }
        town.at(&format!("{today} 9:00"));
        town.public_matter(town.hamlet, "今天停水");
        let feed = town.visitor().get("/p/429990000000/public.atom").is(200).html();
        assert!(feed.contains("今天停水") && feed.contains("第50盏灯") && feed.contains("<title>嘉禾县"), "{feed}");
    });
}
