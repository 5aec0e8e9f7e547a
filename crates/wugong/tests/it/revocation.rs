//! A restore repeats erasures, and the acts that `store::revocation` names (docs/operating/moving-a-county.md).

use crate::levy::form_of;
use crate::need::{code_of, filled, row};
use crate::page::Visitor;
use crate::program::{Ended, Place};
use crate::public_log::ends;
use crate::sign_in_factor::{Member, PASSWORD};
use crate::town::{HOST, Town, on_both_unshared};
use civic::id::ResidentId;
use civic::people::standing::StaffRole;
use store::people::account;
use store::{Db, DbOptions, Tx};

const DOUBT: &str = "erase-again";

/// Something that stands at the time of the backup, and the act that ends it.
struct Grant<'t> {
    name: &'static str,
    stands: Box<dyn Fn(&Db) -> bool>,
    end: Box<dyn Fn() + 't>,
}

fn grant<'t>(
    town: &Town,
    name: &'static str,
    stands: impl Fn(&mut Tx<'_>) -> store::Result<bool> + Clone + Send + 'static,
    end: impl Fn() -> crate::page::Page + 't,
) -> Grant<'t> {
    let county = town.county;
    Grant {
        name,
        stands: Box::new(move |db| db.read_blocking(county, stands.clone()).unwrap()),
        end: Box::new(move || drop(end().is(303))),
    }
}

fn has_rows(sql: &'static str) -> impl Fn(&mut Tx<'_>) -> store::Result<bool> + Clone {
    move |tx| Ok(tx.fetch_number(sql, &[])? > 0)
}

fn settle(town: &Town, name: &str, phone: &str) -> (ResidentId, Visitor) {
    let id = town.villager(town.hamlet_2, town.household(town.hamlet_2, name), name);
    (id, town.session(town.phone(phone, &[id]), Some(id)))
}

fn list_sign_in_grants(town: &Town) -> Vec<Grant<'_>> {
    let today = town.today();
    let serves = move |phone: &'static str| {
        move |tx: &mut Tx<'_>| match account::find_by_phone(tx, phone)? {
            Some(own) => Ok(account::list_links_by_account(tx, own.id)?.iter().any(|link| link.is_valid_on(today))),
            None => Ok(false),
        }
    };

    settle(town, "葛长山", "13977000001");
    let lost = town.staff(StaffRole::Township, town.township).get("/lost-phone").form("/lost-phone");
    let lost = lost.set("name", "葛长山").set("phone", "13977000001").tick("seen", "1");

    let member = town.staff_account(StaffRole::Committee, town.village_2);
    let posts = town.staff(StaffRole::County, town.root).get("/standings?at=429990101202").ok();
    let post = posts.form_ending("/end").set("until", "2026-04-11");
    let in_office = "SELECT COUNT(*) FROM standing WHERE county_id = $1 AND account_id = $2 AND until_day IS NULL";

    let Member { id, browser, .. } = Member::new(town, StaffRole::County, town.root);
    let old = town.read(move |tx| tx.get(id)).password;
    let new = "槐树下面说话最凉快了";
    let password =
        browser.get("/password").form("/password").set("old", PASSWORD).set("password", new).set("again", new);

    let (_, mother) = settle(town, "喻红霞", "13977000002");
    mother
        .get("/mine/relatives")
        .form("/mine/relatives")
        .set("phone", "13977000003")
        .tick("errand", "speak")
        .send()
        .is(303);
    let help = mother.get("/mine/relatives").forms().remove(0);

    vec![
        grant(town, "a lost phone", serves("13977000001"), move || lost.send()),
        grant(town, "a post", move |tx| Ok(tx.fetch_number(in_office, store::args![member])? > 0), move || post.send()),
        grant(town, "a password", move |tx| Ok(tx.get(id)?.password == old), move || password.send()),
        grant(
            town,
            "a relative",
            |tx| Ok(account::find_by_phone(tx, "13977000003")?.is_some()),
            move || help.clone().press("end", help.buttons()[0].1),
        ),
    ]
}

fn list_consent_grants(town: &Town) -> Vec<Grant<'_>> {
    let consent_of = |name, own: &Visitor| {
        let form = own.get("/mine/data").form("/mine/consent");
        let id = civic::id::ConsentId::parse(form.values("consent")[0]).unwrap();
        grant(
            town,
            name,
            move |tx| Ok(tx.get(id)?.withdrawn.is_none()),
            move || form.clone().press("consent", &id.to_string()),
        )
    };

    let (helper, elder) = crate::people_helper::helper_and_elder(town);
    let path = format!("/helper/{elder}");
    helper.get(&path).form(&path).set("errand", "speak").set("agreed", "signed").send().is(303);

    let (_, own) = settle(town, "周桂兰", "13977000004");
    filled(&own, "一下雨巷子就淹", "西巷口").tick("show_surname", "1").send().is(303);
    let surname = consent_of("a surname", &own);
    own.get("/messages").form("/messages").set("phone", "13977000004").send().is(303);
    let stop = town.visitor().get("/stop").form("/stop").set("phone", "13977000004");

    vec![
        consent_of("a helper", &town.resident(elder)),
        surname,
        grant(
            town,
            "the weekly message",
            has_rows("SELECT COUNT(*) FROM subscription WHERE county_id = $1"),
            move || stop.send(),
        ),
    ]
}

fn list_money_grants(town: &Town) -> Vec<Grant<'_>> {
    let (_, _, project) = crate::project::building(town);
    let (_, giver) = settle(town, "陈秀英", "13977000005");
    let pledge = giver.get(&format!("{project}/pledge")).choose("gift-cash").form_ending("/pledge");
    pledge.set("amount", "300").send().is(303);
    let name = move |value| giver.get("/mine/gifts").form_ending("/name").press("named", value);
    name("1").is(303);

    let own = town.resident(town.villager(town.hamlet, town.household(town.hamlet, "塘边2号"), "塘边媳妇"));
    let levy = crate::levy::laid(town);
    let sign = move |opinion| form_of(own.get(&format!("/mine{}", levy.path)), "sign").set("opinion", opinion).send();
    sign("agree").is(303);

    vec![
        grant(
            town,
            "a name on a gift",
            has_rows("SELECT COUNT(*) FROM contribution WHERE county_id = $1 AND named"),
            move || name("0"),
        ),
        grant(
            town,
            "a yes to a levy",
            has_rows("SELECT COUNT(*) FROM due WHERE county_id = $1 AND opinion = 'agree'"),
            move || sign("disagree"),
        ),
    ]
}

fn list_need_grants(town: &Town) -> Vec<Grant<'_>> {
    let complaint = crate::harm_complaint::at_village(town, "legal_channel");
    let before = row(town, complaint.code);
    let pass = town
        .visitor()
        .get(&format!("/s/{}", complaint.code.to_digit_string()))
        .form_ending("/pass")
        .set("desk", "township");

    let sent = filled(&town.visitor(), "路灯不亮", "村口").send();
    let need = row(town, code_of(&sent));
    let withdraw = sent.follow().form_ending("/withdraw").tick("sure", "1");

    vec![
        grant(
            town,
            "a complaint at the village",
            move |tx| Ok(tx.get(before.id)?.desk == before.desk),
            move || pass.send(),
        ),
        grant(town, "a need", move |tx| Ok(tx.get(need.id)?.what == need.what), move || withdraw.send()),
    ]
}

fn list_standing(grants: &[Grant<'_>], db: &Db) -> Vec<&'static str> {
    grants.iter().filter(|one| (one.stands)(db)).map(|one| one.name).collect()
}

/// Runs the program on the town's own folder and database.
pub fn run_in(town: &Town, args: &[&str]) -> Ended {
    let mut command = std::process::Command::new(env!("CARGO_BIN_EXE_wugong"));
    command.env("LC_ALL", "C").args(args).args(["--database", &town.url, "--data"]).arg(&town.data);
    Ended::of(command.output().unwrap())
}

fn open_restored(place: &Place) -> Db {
    let db = Db::open(&DbOptions { url: place.file("data/wugong.db"), threads: 1 }).unwrap();
    installation::unlock_database(&db, &place.0.join("data/secret"));
    db
}

#[test]
#[ignore = "ci: starts the program"]
fn eleven_protective_acts_hold_across_a_restore_or_it_warns() {
    on_both_unshared(|town| {
        let lists = [list_money_grants, list_sign_in_grants, list_consent_grants, list_need_grants];
        let grants: Vec<_> = lists.iter().flat_map(|list| list(town)).collect();
        let officer = town.staff_account(StaffRole::County, town.root);
        let resident = town.phone("13977000006", &[]);
        assert_eq!(list_standing(&grants, &town.db).len(), 11);

        let [blind, informed] = [Place::new(), Place::new()];
        let archive = blind.file("backup.zip");
        town.seal();
        ends(run_in(town, &["backup", &archive]), 0, "");
        grants.iter().for_each(|one| (one.end)());
        assert_eq!(list_standing(&grants, &town.db), [""; 0]);

        // Beside the live county, although no worker has written the log yet.
        let said = ends(run_in(town, &["county", "restore", &archive, "--safety", &blind.file("safety.zip")]), 0, "");
        assert_eq!(list_standing(&grants, &town.db), [""; 0]);
        assert!(!said.contains(DOUBT), "{said}");
        assert_eq!(town.verify().problems, []);

        // On a new machine, with the log.
        let log = town.data.join("erased.log").display().to_string();
        let said = ends(informed.run(&["restore", &archive, "--erased", &log]), 0, "restored");
        assert_eq!(list_standing(&grants, &open_restored(&informed)), [""; 0]);
        assert!(!said.contains(DOUBT), "{said}");
        assert!(
            std::fs::read_to_string(&log)
                .is_ok_and(|lines| lines.is_ascii() && !lines.contains("13977") && !lines.contains("agree"))
        );

        // Without it, operator, desks and residents are told.
        ends(blind.run(&["restore", &archive]), 0, DOUBT);
        let db = open_restored(&blind);
        assert_eq!(list_standing(&grants, &db).len(), 11);

        town.put_clock(installation::now());
        let router = site::build_router(town.app_with(|setup| setup.db = db.clone()));
        let county = installation::select_county(&db, None).unwrap();
        for (who, path, words) in [(officer, "/work", "可能又有效了"), (resident, "/mine", "可能变回了原样")]
        {
            let lifetime = civic::people::sign_in::SessionLifetime::Long;
            let token = installation::write_as_operator(&db, &county, move |uow| {
                web::begin_session(uow.tx, who, None, lifetime, uow.now, uow.chance)
            });
            let browser = Visitor::new(router.clone(), town.runtime.clone(), HOST);
            browser.set_cookie(web::SESSION_COOKIE, &token.unwrap());
            browser.get(path).ok().says(words);
        }

        ends(blind.run(&["erase-again", &log]), 0, "erased again");
        assert_eq!(list_standing(&grants, &db), [""; 0]);
    });
}

#[test]
fn an_old_note_does_not_end_what_was_given_anew() {
    crate::town::on_both(|town| {
        let (_, own) = settle(town, "周桂兰", "13977000004");
        let subscribe = || own.get("/messages").form("/messages").set("phone", "13977000004").send().is(303);
        subscribe();
        town.visitor().get("/stop").form("/stop").set("phone", "13977000004").send().is(303);
        subscribe();

        let notes = town.read(store::revocation::list_unlogged);
        assert!(notes.iter().any(|note| note.table() == Some("subscription")));
        let log = town.data.join("erased.log");
        std::fs::write(
            &log,
            notes.iter().map(|note| format!("{} {}", town.county, note.to_line())).collect::<Vec<_>>().join("\n"),
        )
        .unwrap();

        assert!(wugong::erase_again::replay_erasures(&town.db, &log).unwrap().revoked.is_empty());
        assert!(town.read(has_rows("SELECT COUNT(*) FROM subscription WHERE county_id = $1")));
    });
}
