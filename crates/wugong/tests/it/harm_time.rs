//! Somebody complains without a name. Neither the data folder nor a public id or time points back at her.

use crate::crawl::{self, Seen};
use crate::matrix::Scene;
use crate::need::{code_of, filled, row};
use crate::town::{Town, on_both};
use civic::id::{Entropy, EntryId, NeedId};
use civic::people::sign_in::hmac_length_prefixed_parts;
use civic::people::standing::StaffRole;
use civic::record::{Actor, AuditVerb};
use civic::time::Timestamp;
use uuid::Uuid;

const PHONE: &str = "13900001234";

/// The times that lie beside an account, a phone or an address.
pub const TIMES: &str = "SELECT began_at FROM session WHERE county_id = $1 UNION SELECT noted_at FROM session WHERE county_id = $1
    UNION SELECT window_at FROM rate_limit WHERE county_id = $1 UNION SELECT sent_at FROM phone_code WHERE county_id = $1
    UNION SELECT at FROM form_key WHERE county_id = $1 AND owner <> 'told'";

/// The ids of everything that a resident may send without a name.
pub const UNNAMED: &str =
    "SELECT id FROM need WHERE county_id = $1 UNION SELECT matter_id FROM need WHERE county_id = $1
    UNION SELECT id FROM objection WHERE county_id = $1 UNION SELECT id FROM question WHERE county_id = $1
    UNION SELECT id FROM inspection WHERE county_id = $1";

/// Moves the clock to a millisecond that no rounding gives.
fn odd_moment(town: &Town) -> Timestamp {
    town.put_clock(town.now().plus_millis(1_234_567));
    town.now()
}

/// No page holds one of these ids.
pub fn none_shows(seen: &[Seen], unnamed: &[Uuid]) {
    assert!(seen.len() > 50 && unnamed.len() >= 5);
    for page in seen {
        let shown = testkit::text::find_uuids(&page.body).into_iter().find(|(_, id)| unnamed.contains(id));
        assert_eq!(shown, None, "{}", page.path);
    }
}

#[test]
fn the_data_folder_and_its_key_do_not_name_the_author_of_an_unnamed_need() {
    on_both(|town| {
        let she = town.villager(town.hamlet, town.household(town.hamlet, "西巷3号"), "葛长山");
        let account = town.phone(PHONE, &[she]);
        let (phone, now) = (town.visitor(), odd_moment(town));
        crate::people_sign_in::sign_in(town, &phone, PHONE).is(303);
        let sent = filled(&phone, "修路的钱对不上", "村部").set("who", "anonymous").set("reply", "slip").send().is(303);
        assert_eq!(row(town, code_of(&sent)).resident, None);
        phone.get("/mine/data").form("/mine/name").set("name", "葛长川").send().is(303);

        let times: Vec<(Timestamp,)> = town.read(|tx| tx.fetch_all(TIMES, &[]));
        assert!(!times.is_empty() && times.iter().all(|(at,)| *at == at.floor_to_hour()), "{times:?}");
        // With the key, somebody tries her account against the rate limits. Only the cookie on her phone finds the row.
        let counted = |whose: &str| {
            let hash = hmac_length_prefixed_parts(
                &town.app.code_hashing_secret(town.county),
                "wugong.limit.1",
                &[b"need", whose.as_bytes()],
            );
            let subject = format!("need:{:.32}", civic::hex::encode_hex(&hash));
            town.read(move |tx| store::limit::count_attempts(tx, &subject, now, 600_000))
        };
        let cookie = phone.cookie(web::SESSION_COOKIE).unwrap();
        assert_eq!((counted(&account.to_string()), counted(&cookie)), (0, 1));
        assert_eq!(town.tables_with(&cookie), [""; 0]);
    });
}

#[test]
#[ignore = "ci: needs fonts"]
fn no_public_id_or_time_tells_when_she_sent_it() {
    on_both(|town| {
        let scene = Scene::make(town);
        let (she, sent_at) = (town.visitor(), odd_moment(town));
        let need = row(town, code_of(&filled(&she, "塘边没有护栏", "塘边").send().is(303)));
        crate::resolution::object(&she, &scene.posting, "沟会从我家屋后过").is(303);
        crate::manage::report(&she, &scene.facility, "盖板翘了");
        crate::announcement::ask(&she, &scene.announcement, "什么时候办");
        town.wait_minutes(90);
        let committee = town.staff(StaffRole::Committee, town.village);
        crate::need_work::take_up(&committee, &need, "塘边护栏", "塘边要装护栏").is(303);

        let seen = crawl::everything(&town.visitor(), &scene.pages(), &["护栏"]);
        assert!(seen.iter().any(|page| page.body.contains(&format!("need-{}", need.id.public_alias()))));
        none_shows(&seen, &crate::survey::ids(town, UNNAMED));
        for page in &seen {
            assert!(
                testkit::text::find_uuids(&page.body).iter().all(|(_, id)| id.get_timestamp().is_none()),
                "{}",
                page.path
            );
            for moment in [sent_at.millis().to_string(), sent_at.to_rfc3339()] {
                assert!(!page.body.contains(&moment), "{} tells {moment}", page.path);
            }
        }
    });
}

#[test]
fn a_link_to_the_next_page_works_with_the_alias_and_with_the_id() {
    on_both(|town| {
        let numbers = ["路灯", "护栏", "公厕"].map(|title| town.public_matter(town.hamlet, title));
        let ids = crate::survey::ids(town, "SELECT id FROM matter WHERE county_id = $1 ORDER BY id");
        for mark in [ids[1], NeedId::from(ids[1]).public_alias()] {
            let path = format!("/p/429990101201/matters?after={}.{mark}", town.now().millis());
            let page = town.visitor().get(&path).ok().html();
            assert_eq!(numbers.each_ref().map(|number| page.contains(number)), [true, false, false]);
        }
    });
}

#[test]
fn ids_follow_those_that_another_process_made() {
    struct Ahead;
    impl Entropy for Ahead {
        fn fill(&mut self, _: &mut [u8]) {}
        fn serial(&mut self) -> u64 {
            store::serial::PROCESS_ID_COUNTER.next() + (1 << 30)
        }
    }
    on_both(|town| {
        let (now, today, village) = (town.now(), town.today(), town.village);
        let id = EntryId::generate(now, &mut Ahead);
        town.write(move |tx| {
            let (place, mut ahead) = (tx.get(village)?, Ahead);
            let mut deed = store::UnitOfWork::new(tx, Actor::ANONYMOUS_OR_SYSTEM, now, today, &mut ahead);
            deed.update(&place, AuditVerb::Change)?;
            deed.finish(())
        });
        let sent = filled(&town.visitor(), "塘边没有护栏", "塘边").send().is(303);
        assert!(row(town, code_of(&sent)).id.uuid() > id.uuid());
    });
}
