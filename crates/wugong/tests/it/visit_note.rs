//! Visit notes: only with the resident's yes, for two readers, gone on their day.

use crate::harm_helper::{help, person, send};
use crate::page::{Form, Visitor};
use crate::town::{Town, on_both};
use civic::id::ResidentId;
use civic::people::standing::StaffRole;
use wugong::work::Worker;

pub const WORDS: &str = "儿子五月回来，到时再商量修屋";

/// The filled form of an author to whom the resident said yes.
pub fn form(author: &Visitor, who: ResidentId) -> Form {
    help(author, who, "visit_note");
    author.get("/visits/new").ok().form("/visits/new").set("words", WORDS).tick("agreed", "1")
}

fn count(town: &Town, sql: &'static str) -> i64 {
    town.read(move |tx| tx.fetch_number(sql, &[]))
}

fn notes(town: &Town) -> i64 {
    count(town, "SELECT COUNT(*) FROM visit_note WHERE county_id = $1")
}

#[test]
fn a_note_has_two_readers_and_is_gone_on_its_day() {
    on_both(|town| {
        let she = person(town, "葛春兰");
        let (own, author) = (town.resident(she), town.staff(StaffRole::Facilitator, town.village));
        let until = town.today().plus_days(1).to_string();
        form(&author, she).set("until", &until).send().is(303).follow().ok().says(WORDS).says("葛春兰");
        own.get("/mine").says(WORDS).shows("notification-deed-speak");
        own.get("/mine/data").says(WORDS);
        for post in [StaffRole::Committee, StaffRole::Supervision, StaffRole::Facilitator] {
            town.staff(post, town.village).get("/visits").ok().hides(WORDS).hides("葛春兰");
        }
        assert_eq!(count(town, "SELECT COUNT(*) FROM entry WHERE county_id = $1 AND noun LIKE '%note%'"), 0);
        let worker = Worker::new(town.app.clone());
        town.at(&format!("{until} 23:59"));
        worker.delete_expired_rows_and_files().unwrap();
        own.get("/mine").says(WORDS);
        town.wait_minutes(2);
        own.get("/mine").ok().hides(WORDS);
        worker.delete_expired_rows_and_files().unwrap();
        assert_eq!(notes(town), 0);
    });
}

#[test]
fn no_note_is_kept_without_the_yes_or_with_a_mark_on_the_person() {
    on_both(|town| {
        let (she, author) = (person(town, "葛春兰"), town.staff(StaffRole::Facilitator, town.village));
        assert_eq!(author.get("/visits/new").is(303).location(), "/helper");
        send(town, &author, "/visits/new", ("words", WORDS)).is(400);
        help(&author, she, "speak");
        send(town, &author, "/visits/new", ("words", WORDS)).is(403);
        let form = form(&author, she);
        form.clone().untick("agreed", "1").send().is(422).shows("refusal-visit-note-not-agreed").says(WORDS);
        form.clone().set("until", &town.today().plus_days(181).to_string()).send().is(422).says("之间的一天");
        for mark in ["信基督教，每周做礼拜", "去年到县里上访过"] {
            form.clone().set("words", mark).send().is(422).shows("refusal-visit-note-marks");
        }
        form.forge("for", &person(town, "杜三").to_string()).send().is(422).says(WORDS);
        assert_eq!(notes(town), 0);
    });
}

#[test]
fn either_reader_deletes_a_note_and_nobody_else() {
    on_both(|town| {
        let she = person(town, "葛春兰");
        let (own, author) = (town.resident(she), town.staff(StaffRole::Facilitator, town.village));
        for (reader, page, action) in [(&own, "/mine", "/mine/visits"), (&author, "/visits", "/visits")] {
            form(&author, she).send().is(303);
            let remove = reader.get(page).form(action);
            let id = ("id", remove.value("id").unwrap());
            let strangers = [
                (town.staff(StaffRole::Committee, town.village), "/visits"),
                (town.resident(person(town, action)), "/mine/visits"),
            ];
            for (stranger, path) in strangers {
                stranger.call(path, &[("csrf", &stranger.csrf()), ("form", &town.id::<()>().to_string()), id]).is(303);
            }
            assert_eq!(notes(town), 1);
            remove.send().is(303).follow().says("已删除");
            assert_eq!(notes(town), 0);
        }
    });
}
