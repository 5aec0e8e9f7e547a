//! Told, not watched: the weekly message, the sheet, the loudspeaker and the card.

use crate::harm_helper::{help, person};
use crate::harm_quiet_hours::sent_at;
use crate::page::Visitor;
use crate::resolution::committee;
use crate::town::{Town, on_both};
use crate::{manage, need, promise};
use civic::people::standing::StaffRole;
use store::Value;
use store::copy::{RowSink, TableSchema};
use wugong::work::Worker;

const HOME: &str = "/p/429990101201-H01";
const PHONE: &str = "13900004321";
const FRIDAY: &str = "2026-04-17";

fn subscribe(who: &Visitor, phone: &str) {
    who.get("/messages")
        .ok()
        .form("/messages")
        .set("phone", phone)
        .send()
        .is(303)
        .follow()
        .ok()
        .shows("subscription-on");
}

fn queue(town: &Town, moment: &str) {
    town.at(moment);
    for _ in 0..2 {
        Worker::new(town.app.clone()).run_end_of_day_transitions().unwrap();
    }
}

fn sent(town: &Town, day: &str) -> Vec<String> {
    queue(town, &format!("{day} 10:00"));
    sent_at(town, &format!("{day} 10:11")).into_iter().filter(|text| text.contains("这一周")).collect()
}

/// A kept promise, and a water cut on Saturday.
fn news(town: &Town) {
    promise::asking(town, &town.visitor());
    crate::home::water_cut(town, "2026-04-18").is(303);
}

#[test]
fn households_get_the_same_public_message_once_and_none_in_a_week_without_news() {
    on_both(|town| {
        news(town);
        let people = ["李秀英", "王桂兰", "张大山"].map(|name| person(town, name));
        need::filled(&town.resident(people[0]), "婆婆的低保没下来", "家里").send().is(303);
        town.resident(people[0])
            .get("/mine")
            .open("/messages")
            .form("/messages")
            .set("phone", "139")
            .send()
            .is(422)
            .says("11位");
        for (who, phone) in people.into_iter().zip(["13900004322", PHONE, PHONE]) {
            subscribe(&town.resident(who), phone);
        }
        assert!(sent(town, "2026-04-16").is_empty());
        let texts = sent(town, FRIDAY);
        assert!(texts.len() == 2 && texts[0] == texts[1] && !texts[0].contains("低保"), "{texts:?}");
        for words in ["停水一天", "巷口的坑", "已办结", &format!("{HOME} "), "/stop "] {
            assert!(texts[0].contains(words), "{words}: {texts:?}");
        }
        let own = town.resident(people[0]);
        own.get("/messages").says("尾号4322").form("/messages").press("stop", "1").is(303);
        subscribe(&own, "13900004322");
        assert!(sent(town, "2026-04-18").is_empty() && sent(town, "2026-04-24").is_empty());
    });
}

#[test]
fn a_helper_subscribes_and_the_bare_number_stops_even_a_queued_message() {
    on_both(|town| {
        news(town);
        let (she, helper) = (person(town, "李秀英"), town.staff(StaffRole::Facilitator, town.village));
        help(&helper, she, "subscription");
        subscribe(&helper, PHONE);
        town.resident(she).get("/mine").shows("notification-deed-subscription");
        queue(town, &format!("{FRIDAY} 9:00"));
        assert_eq!(town.tables_with(PHONE).len(), 2);
        let stop = |phone: &str| {
            town.visitor().get("/stop").ok().form("/stop").set("phone", phone).send().is(303).follow().text()
        };
        assert_eq!(stop(PHONE), stop("13900009999"));
        assert!(sent(town, FRIDAY).is_empty() && town.tables_with(PHONE).is_empty());
    });
}

#[test]
fn the_weekly_message_waits_for_a_night_worker() {
    on_both(|town| {
        news(town);
        let he = person(town, "张大山");
        let own = town.session(town.phone(PHONE, &[he]), Some(he));
        own.get("/mine/quiet").form("/mine/quiet").set("from", "8").set("until", "16").send().is(303);
        subscribe(&own, PHONE);
        assert!(sent(town, FRIDAY).is_empty());
        assert_eq!(sent_at(town, &format!("{FRIDAY} 16:20")).len(), 1);
    });
}

#[test]
fn a_resident_who_wanted_a_reminder_hears_that_the_turn_was_taken_over() {
    on_both(|town| {
        let (who, facility) = manage::old(town);
        let roster = manage::roster(town, &who, &facility, "1");
        let [she, other] = ["李秀英", "王桂兰"].map(|name| town.resident(person(town, name)));
        manage::turn(&she.get(&roster), "/take").tick("remind", "1").send().is(303);
        she.get("/mine").shows("duty-own-turn");
        manage::turn(&she.get(&roster), "/offer").send().is(303);
        manage::turn(&other.get(&roster), "/over").send().is(303);
        let texts = ["20:05", "20:06"].map(|time| sent_at(town, &format!("{} {time}", town.today()))).concat();
        assert!(texts.len() == 1 && texts[0].contains("有人接了") && !texts[0].contains("王桂兰"), "{texts:?}");
    });
}

/// Every row of a backup.
#[derive(Default, PartialEq)]
pub struct Rows(pub Vec<Vec<Value>>);

impl RowSink for Rows {
    fn begin(&mut self, _: &TableSchema) -> std::io::Result<()> {
        Ok(())
    }
    fn row(&mut self, _: &TableSchema, row: &[Value]) -> std::io::Result<()> {
        self.0.push(row.to_vec());
        Ok(())
    }
    fn end(&mut self, _: &TableSchema, _: u64) -> std::io::Result<()> {
        Ok(())
    }
}

#[test]
#[ignore = "ci: needs fonts"]
fn every_reader_gets_the_same_card_and_reading_writes_nothing() {
    on_both(|town| {
        news(town);
        let readers = [town.visitor(), town.resident(person(town, "李秀英")), committee(town)];
        let matter = format!("/m/{}", town.public_matter(town.hamlet, "塘边护栏"));
        let rows = || {
            crate::opening::write_down(town);
            let mut rows = Rows::default();
            store::copy::export_all(&town.url, &mut rows).unwrap();
            rows
        };
        let before = rows();
        for (page, of) in [(HOME, format!("{HOME}/week")), (matter.as_str(), matter.clone())] {
            let cards = readers.each_ref().map(|who| {
                let opened = who.get(page).ok();
                let image = format!("og:image\" content=\"https://{}{of}/card.jpg\"", crate::town::HOST);
                assert!(opened.html().contains(&image));
                let with_button = if page == HOME { who.get("/announcements?at=429990101201-H01") } else { opened };
                let html = with_button.choose("share-card-title").ok().html();
                let text = html.split("id=\"copy\">").nth(1).unwrap().split('<').next().unwrap().to_owned();
                assert!(text.ends_with(page), "{text}");
                (text, who.get(&format!("{of}/card.jpg")).ok().bytes)
            });
            assert!(cards.iter().all(|card| *card == cards[0]));
            assert_eq!(image::load_from_memory(&cards[0].1).unwrap().width(), 720);
        }
        for who in &readers {
            let notices = who.get("/announcements?at=429990101201-H01");
            for page in [notices.choose("week-link"), notices.choose("loud-today").click("这一周的")] {
                page.ok().says("柳塆这一周").says("停水一天").says("已办结");
            }
        }
        assert!(rows() == before, "reading left a trace");
    });
}
