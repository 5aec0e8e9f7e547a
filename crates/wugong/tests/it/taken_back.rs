//! A restore says what it took back, keeps ended access out, and asks for a look at the bank (docs/operating/moving-a-county.md).

use crate::backup::settings;
use crate::need::{code_of, filled};
use crate::page::{Page, Visitor};
use crate::program::Place;
use crate::public_log::ends;
use crate::revocation::run_in;
use crate::town::{Town, on_both, on_both_unshared};
use crate::{bill, cash};
use civic::id::{AccountId, ResidentId};
use civic::people::held_access::{AccessGrant, AccessKey, CountyAccess};
use civic::people::place::PlaceAbbreviation;
use civic::people::standing::StaffRole;
use civic::record::taken_back::{ChangedThing, OpenFacts, TakenBackSection};
use civic::record::{AuditVerb, EntityKind};
use civic::time::CountyTimeZone;
use civic::token::StrEnum;
use std::collections::{BTreeMap, BTreeSet};
use store::record::restore::RestoreKind;
use store::{Db, DbOptions};
use uuid::Uuid;

const HELD: &str = "这个登录要先核实";
const BANK_FIRST: &str = "这笔钱可能已经付过";

/// What every restore does to the county, for a backup of this age.
pub fn declare_restore(town: &Town, db: &Db, backup_age_seconds: i64) {
    let county = installation::select_county(db, None).unwrap();
    let backup_at = town.now().plus_seconds(-backup_age_seconds);
    let times = app::record::log::recover::RestoreTimes { backup_at, answers_at: None, now: town.now() };
    let chance = town.chance();
    app::record::log::recover::record_restore(db, &county, times, RestoreKind::Restore, move || chance.clone())
        .unwrap();
}

fn restore_elsewhere(archive: &std::path::Path, place: &Place) -> Db {
    let data = place.0.join("data");
    std::fs::create_dir_all(&data).unwrap();
    let url = place.file("data/wugong.db");
    let options = wugong::restore::Restore {
        file: archive.to_owned(),
        erased: None,
        keep_altered: false,
        skip_damaged_files: false,
        lang: None,
    };
    let words = app::Locale::new(app::locale::Translations::load(), app::Lang::En);
    wugong::restore::restore_archive(&settings(&data, &url), &options, &words).unwrap();

    Db::open(&DbOptions { url, threads: 1 }).unwrap()
}

fn allocate(town: &Town, letters: &str, count: usize) -> Vec<u32> {
    let letters = PlaceAbbreviation::parse(letters).unwrap();
    let year = town.today().year();

    town.write(move |tx| {
        let next = |_| store::people::number_series::allocate_public_number_serial(tx, &letters, year);
        let serials: Vec<u32> = (0..count).map(next).collect::<store::Result<_>>()?;
        Ok(tx.commit_unaudited(store::UnauditedWriteReason::Index, serials))
    })
}

fn settle(town: &Town, name: &str) -> ResidentId {
    town.villager(town.hamlet, town.household(town.hamlet, name), name)
}

fn enter_departure(town: &Town, committee: &Visitor, who: ResidentId, why: &str) {
    let form = committee.get(&format!("/roll/person/{who}")).ok().form_ending("/leave");
    form.set("until", &town.today().to_string()).set("why", why).send().is(303);
}

fn try_card(town: &Town, code: &str) -> Page {
    town.visitor().get("/sign-in?by=card").form("/sign-in/card").set("card", code).send()
}

fn show_list(town: &Town, account: AccountId) -> Page {
    town.signed_in(account).get("/taken-back").ok()
}

/// The first line with two English words in a row, outside of quoted commands.
fn find_english(said: &str) -> Option<&str> {
    said.lines().find(|line| {
        let prose: Vec<&str> = line.split('`').step_by(2).flat_map(str::split_whitespace).collect();
        prose.windows(2).any(|two| two.iter().all(|word| word.chars().all(|c| c.is_ascii_alphabetic())))
    })
}

fn run_in_chinese(town: &Town, args: &[&str]) -> String {
    let mut command = std::process::Command::new(env!("CARGO_BIN_EXE_wugong"));
    command.env("LC_ALL", "zh_CN.UTF-8").args(args).args(["--database", &town.url, "--data"]).arg(&town.data);
    let output = command.output().unwrap();
    let said = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();

    let own: String = said.lines().filter(|line| !line.starts_with("Database")).flat_map(|line| [line, "\n"]).collect();
    assert_eq!(find_english(&own), None, "{said}");
    said
}

#[test]
#[ignore = "ci: starts the program"]
fn after_a_countys_restore_the_desks_hear_what_it_took_back_and_the_dead_stay_out() {
    on_both_unshared(|town| {
        let book = cash::opened(town, "9000");
        let bill = app::cash::bill::bill_url(bill::approved(town, book.id, "", bill::own(town, book), "3200"));
        let (_, _, branch) = crate::organisation::association(town);
        let clerk = town.staff_account(StaffRole::Committee, town.village);
        crate::organisation::activity(&town.signed_in(clerk), &branch, "service", "").is(303);
        let activity = crate::survey::ids(town, "SELECT id FROM activity WHERE county_id = $1 ORDER BY id")[0];

        town.put_clock(installation::now());
        let committee = town.signed_in(clerk);
        let neighbour = town.staff_account(StaffRole::Committee, town.village_2);
        let officer = town.staff_account(StaffRole::Township, town.township);
        let [dead, son, stayer] = ["葛长山", "葛小山", "周桂兰"].map(|name| settle(town, name));
        let cards = [dead, stayer].map(|who| town.card(who));
        town.phone("13977000001", &[dead, son]);
        let own_phone = town.resident(stayer);
        enter_departure(town, &committee, stayer, "moved");

        let set_phone =
            |number| committee.get("/places/phone").form("/places/phone").set("office", number).send().is(303);
        set_phone("0715-6300000");
        let form = committee.get("/announcements/new").form("/announcements/new").set("at", "429990101201");
        let form = form.set("title", "周三停水").set("plain", "周三早上8点到下午5点停水。请先接好水。");
        let notice = bill::sent(&form.set("until", &town.today().plus_days(9).to_string()));

        let place = Place::new();
        let archive = place.file("backup.zip");
        town.seal();
        ends(run_in(town, &["backup", &archive]), 0, "");

        enter_departure(town, &committee, dead, "died");
        own_phone.get("/mine").form("/mine/departure").press("answer", "stay").is(303);
        set_phone("0715-6311111");
        committee
            .get(&notice)
            .choose("announcement-end")
            .form_ending("/end")
            .set("reason", "提前修好了")
            .send()
            .is(303);
        let strike = committee.get(&format!("/activities/{activity}")).ok().form_ending("/strike");
        strike.set("reason", "老人不想上照片").send().is(303);
        bill::step(&committee, &bill, "pay").set("reference", "ZZ1").send().is(303);
        code_of(&filled(&town.visitor(), "路灯不亮", "村口").send());
        crate::harm_complaint::at_township(town);
        let lost_number = town.public_matter(town.hamlet, "修路");
        let mut given = allocate(town, "YF", 500);

        // A second restore of the same backup keeps the lists and the holds of the first.
        for round in ["first.zip", "second.zip"] {
            let said = run_in_chinese(town, &["county", "restore", &archive, "--safety", &place.file(round)]);
            assert!(said.contains("有1人暂停登录") && said.contains("已恢复并开放"), "{said}");
            town.put_clock(installation::now().plus_seconds(120));

            let list = show_list(town, clerk).says("周三停水").says("帮着量水沟").says("3,200").says("反映：1件");
            let text = list.hides("路灯").hides("葛长山").says(&lost_number).html();
            for href in
                [&bill, &notice, "/p/429990101201", &format!("/roll/person/{dead}"), &format!("/roll/person/{stayer}")]
            {
                assert!(text.contains(&format!("href=\"{href}\"")), "{href}: {text}");
            }
            let is_in_order = text.find(&notice) < text.find(&bill) && text.find(&bill) < text.find(&lost_number);
            assert!(is_in_order, "what is public again comes first, and then money");
            town.signed_in(clerk).get("/work").shows("public-again-title").says("周三停水").says("帮着量水沟");
            show_list(town, neighbour).says("没有列出的事");
            show_list(town, officer).says("反映：1件").hides("周三停水");

            try_card(town, &cards[0]).is(422).says(HELD);

            let next = allocate(town, "YF", 1)[0];
            assert!(!given.contains(&next), "{next}");
            given.push(next);
        }
        std::fs::write(place.file("letter.zip"), "你好").unwrap();
        assert!(run_in_chinese(town, &["county", "restore", &place.file("letter.zip")]).contains("不是本程序的备份"));

        // The family's phone opens for the son alone, and the woman who stayed is not locked out.
        let family = town.visitor();
        crate::people_sign_in::sign_in(town, &family, "13977000001").is(303);
        family.get("/mine").ok().says("葛小山");
        family.get("/sign-in/who").form("/sign-in/who").forge("resident", &dead.to_string()).send().is(422).says(HELD);
        try_card(town, &cards[1]).is(303);

        let committee = town.signed_in(clerk);
        committee.get("/work").ok().says("先查银行流水").choose("taken-back-title").ok();
        let page = committee.get(&bill).ok().says(BANK_FIRST);
        assert!(page.forms().iter().all(|form| !form.action.ends_with("/pay")));

        committee.get("/held-access").is(403);
        let held = town.signed_in(officer).get("/held-access").ok().says("葛长山").hides("葛小山").hides("周桂兰");
        held.form("/held-access").press("holder", &dead.to_string()).is(303).follow().says("没有暂停登录的人");
        try_card(town, &cards[0]).is(303);
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
#[ignore = "ci: starts the program"]
fn an_older_night_is_compared_with_the_newest_on_sqlite() {
    let town = Town::on_sqlite();
    town.put_clock(installation::now());
    let dead = settle(&town, "葛长山");
    town.card(dead);
    let committee = town.staff(StaffRole::Committee, town.village);

    let [folder, informed, blind] = [Place::new(), Place::new(), Place::new()];
    let root = folder.0.display().to_string();
    let back_up = || ends(run_in(&town, &["backup", &root, "--pieces"]), 0, "");
    back_up();
    let older = std::fs::read_dir(folder.0.join("nights")).unwrap().next().unwrap().unwrap().path();

    enter_departure(&town, &committee, dead, "died");
    std::thread::sleep(std::time::Duration::from_millis(1100));
    back_up();

    let said = ends(informed.run(&["restore", older.to_str().unwrap()]), 0, "releases them: 1.");
    assert!(said.contains("/taken-back: 2."), "his death, and the end of his household: {said}");

    let ended = blind.run(&["restore", &root, "--lang", "zh-CN"]);
    let said = ends(ended, 0, "没有更晚的记录");
    assert_eq!(said.lines().filter(|line| !line.starts_with("Database")).find_map(find_english), None, "{said}");
}

#[test]
fn every_kind_that_a_post_wrote_comes_onto_a_list_of_that_post_on_sqlite() {
    let town = Town::on_sqlite();
    let archive =
        wugong::backup::create_backup(&settings(&town.data, &town.url), &town.data.join("copy.zip"), town.now());
    let place = Place::new();
    let restored = restore_elsewhere(&archive.unwrap().path, &place);

    crate::matrix::Scene::make(&town);
    town.seal();
    store::restore::compare_with_later_record(&town.db, &restored, town.county, &CountyTimeZone::china(), town.today())
        .unwrap();
    let rows = store::restore::taken_back::list_all(&restored, town.county).unwrap();

    let written: Vec<(String, String)> = town.read(|tx| {
        tx.fetch_all(
            "SELECT DISTINCT noun, post FROM entry WHERE county_id = $1 AND post <> 'organisation' AND verb <> 'erase'",
            &[],
        )
    });
    assert!(written.len() > 60, "{}", written.len());

    // The roll's lines are listed as their resident, and a file with the thing that shows it.
    let is_listed = |(noun, post): &&(String, String)| {
        let noun = if noun == "membership" { "resident" } else { noun };
        noun == "file" || rows.iter().any(|row| row.noun.as_str() == noun && row.post.as_str() == post)
    };
    assert_eq!(written.iter().filter(|pair| !is_listed(pair)).collect::<Vec<_>>(), Vec::<&(String, String)>::new());

    // A row that lies at the county would reach no village's desk.
    let in_village = [StaffRole::Committee, StaffRole::Supervision, StaffRole::Facilitator];
    let astray = rows.iter().filter(|row| in_village.contains(&row.post) && row.place == town.root);
    assert_eq!(astray.map(|row| row.noun).collect::<BTreeSet<_>>(), BTreeSet::new());

    for row in rows.iter().filter(|row| row.section == TakenBackSection::Withheld) {
        assert_eq!((row.changed_on, row.amount, &row.number), (None, None, &None), "{row:?}");
        assert!(![town.hamlet, town.hamlet_2].contains(&row.place), "{row:?}");
    }
}

#[test]
fn no_kind_of_entry_shows_more_than_its_export_or_leaves_a_complaints_desk() {
    let town_posts = BTreeSet::from([StaffRole::Committee, StaffRole::Facilitator]);
    let words = app::locale::Translations::load();

    for noun in EntityKind::ALL.iter().copied() {
        assert!(words.has_key(app::Lang::Zh, &format!("noun-{}", noun.as_str())), "{noun:?}");
        let entry = civic::record::AuditEntry {
            id: Uuid::nil().into(),
            at: civic::time::Timestamp::from_millis(0),
            verb: AuditVerb::Change,
            noun,
            noun_id: Uuid::nil(),
            role: None,
            actor: None,
            matters: Vec::new(),
            facts: r#"{"amount":1}"#.to_owned(),
            salts: Vec::new(),
        };
        let is_exported = civic::record::given::classify_entry_visibility(&entry)
            == civic::record::given::AuditEntryVisibility::Whole;
        let thing = ChangedThing {
            open_facts: OpenFacts::from_entry(&entry),
            keepers: BTreeSet::new(),
            complaint_desk: None,
            office: StaffRole::Committee,
            is_public_again: false,
            noun,
        };

        if is_exported {
            assert_eq!(thing.list_desks(), [(StaffRole::Committee, TakenBackSection::Money)], "{noun:?}");
        } else {
            assert_eq!(thing.list_desks(), [], "{noun:?} is a resident's own");
            let complaint =
                ChangedThing { keepers: town_posts.clone(), complaint_desk: Some(StaffRole::Township), ..thing };
            assert_eq!(complaint.list_desks(), [(StaffRole::Township, TakenBackSection::Withheld)], "{noun:?}");
        }
    }
}

#[test]
fn only_access_that_ended_is_held() {
    let id = Uuid::from_u128;
    let [hamlet, other_hamlet, village, next_village, merged] =
        [1, 2, 3, 4, 5].map(|n| civic::id::PlaceId::from(id(n)));
    let key = AccessKey { holder: id(10), key: id(11) };
    let line = |n, place, is_open| AccessGrant { id: id(n), place, post: None, is_open };
    let county = |opens, grants: &[AccessGrant]| CountyAccess {
        keys: BTreeMap::from([(key, opens)]),
        grants_by_holder: BTreeMap::from([(key.holder, grants.to_vec())]),
        successors: BTreeMap::new(),
        villages: BTreeMap::from([(hamlet, village), (other_hamlet, village)]),
    };

    let ended = line(20, hamlet, false);
    let after_merger = CountyAccess {
        successors: BTreeMap::from([(village, merged)]),
        ..county(true, &[ended.clone(), line(21, merged, true)])
    };
    for (case, later, is_held) in [
        ("nothing changed", county(true, &[line(20, hamlet, true)]), false),
        ("a death", county(true, std::slice::from_ref(&ended)), true),
        ("a withdrawn key", county(false, &[line(20, hamlet, true)]), true),
        ("a move to the next village", county(true, &[ended.clone(), line(21, next_village, true)]), true),
        ("a move within the village", county(true, &[ended.clone(), line(21, other_hamlet, true)]), false),
        ("a merger", after_merger, false),
        ("an undone restore, which never knew the line", county(true, &[]), false),
        ("an undone restore, which never knew the key", CountyAccess::default(), false),
    ] {
        let held = county(true, &[line(20, hamlet, true)]).list_ended_since(&later);
        assert_eq!(!held.is_empty(), is_held, "{case}");
    }
}

#[test]
fn a_bill_that_was_unpaid_in_the_backup_waits_for_a_look_at_the_bank() {
    on_both(|town| {
        let book = cash::opened(town, "9000");
        let purse = bill::own(town, book);
        let committee = town.staff(StaffRole::Committee, town.village);
        let approved = app::cash::bill::bill_url(bill::approved(town, book.id, "", purse, "320"));
        let unsigned = bill::written(town, book, "", "石矶五金店", "45");
        let opened_before = bill::step(&committee, &approved, "pay").set("reference", "ZZ1");

        declare_restore(town, &town.db, 300);
        opened_before.send().says(BANK_FIRST);
        let id = bill::id_of(&approved);
        assert_eq!(town.read(move |tx| tx.get(id)).paid, None);
        bill::sign(town, &unsigned);

        for (path, reference) in [(approved, "ZZ1"), (unsigned, "ZZ2")] {
            bill::step(&committee, &path, "bank").send().is(303).follow().ok().hides(BANK_FIRST);
            bill::step(&committee, &path, "pay").set("reference", reference).send().is(303);
        }

        // A later bill asks for nothing, and takes the next number.
        let later = bill::paid(town, book.id, "", purse, "12");
        assert_eq!(town.read(move |tx| tx.get(later)).number, 3);
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn two_restores_of_one_backup_give_out_no_number_twice_on_sqlite() {
    // Three machines begin as the same backup, in which ZX has begun and YF has not. Each is lost in turn.
    let mut given = BTreeSet::new();
    for backup_age_seconds in [None, Some(3600), Some(7200)] {
        let town = Town::on_sqlite();
        allocate(&town, "ZX", 7);
        if let Some(age) = backup_age_seconds {
            declare_restore(&town, &town.db, age);
        }

        for letters in ["ZX", "YF"] {
            for serial in allocate(&town, letters, 60) {
                assert!(given.insert((letters, serial)), "{letters} {serial}");
            }
        }
    }
}
