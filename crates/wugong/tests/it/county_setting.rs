//! A county's own message gateway and quiet hours.

use crate::harm_quiet_hours::{answered_at, sent_at};
use crate::program::{Ended, Place};
use crate::town::{SECRET, Town, on_both};
use crate::work::{gateway, plain, send};
use civic::id::CountyId;
use installation::settings::{Flags, Settings};
use std::net::TcpListener;
use store::{Error, UnauditedWriteReason};
use wugong::work::{JobOutcomeCounts, Worker};

const PHONE: &str = "13900001234";
const TOKEN: &str = "token-of-jiahe";

/// Runs a command on a town's database, with the town's secret.
pub fn operator(town: &Town, args: &[&str]) -> Ended {
    let place = Place::new();
    let secret = place.file("secret");
    std::fs::write(&secret, SECRET).unwrap();
    place.run(&[args, &["--database", &town.url, "--secret-file", &secret]].concat())
}

/// Grade and text of what the doctor finds about one thing.
pub fn doctor(town: &Town, what: &str, args: &[&str]) -> Vec<String> {
    let server = TcpListener::bind("127.0.0.1:0").unwrap();
    let listen = server.local_addr().unwrap().to_string();
    let ended = operator(town, &[&["doctor", "--json", "--listen", &listen], args].concat());
    let all: Vec<serde_json::Value> = serde_json::from_str(&ended.out).unwrap();
    let about = all.iter().filter(|one| one["what"] == what);
    about.map(|one| format!("{} {}", one["grade"].as_str().unwrap(), one["found"].as_str().unwrap())).collect()
}

fn set_gateway(town: &Town, url: &str) -> Ended {
    let file = town.data.join("token").display().to_string();
    std::fs::write(&file, format!("{TOKEN}\n")).unwrap();
    let ended = operator(town, &["county", "gateway", url, "--secret-from", &file, "--signature", "【嘉禾】"]);
    assert_eq!(ended.code, 0, "{ended:?}");
    ended
}

/// The way out of an installation with this gateway.
fn port(url: String) -> Box<dyn wugong::messages::MessageTransport> {
    let flags = Flags { messages: Some(url), messages_secret: Some("token-of-all".to_owned()), ..Flags::default() };
    wugong::messages::build_transport(&Settings::from_sources(&flags, &Default::default(), None).unwrap())
}

/// A second county, in which one message waits.
fn neighbour(town: &Town) {
    let (id, now, chance): (CountyId, _, _) = (town.id(), town.now(), town.chance());
    town.put_county(id, "云渡县", Some("other.test"));
    let queued = town.db.write_blocking(id, move |tx| {
        store::messages::enqueue(tx, &plain("13900005678", "云渡的信"), now, &mut chance.clone())?;
        Ok::<_, Error>(tx.commit_unaudited(UnauditedWriteReason::Job, ()))
    });
    queued.unwrap();
}

fn problems(town: &Town) -> Vec<String> {
    let sql = "SELECT problem FROM job WHERE county_id = $1 AND problem IS NOT NULL ORDER BY problem";
    let rows: Vec<(String,)> = town.read(move |tx| tx.fetch_all(sql, &[]));
    rows.into_iter().map(|(problem,)| problem).collect()
}

#[test]
#[ignore = "ci: starts the program"]
fn each_county_sends_through_its_own_gateway_and_the_secret_shows_nowhere() {
    on_both(|town| {
        let ((own_url, own), (usual_url, usual)) = (gateway(&["200 OK"]), gateway(&["200 OK", "200 OK"]));
        let entries = || town.read(|tx| tx.fetch_number("SELECT COUNT(*) FROM entry WHERE county_id = $1", &[]));
        let before = entries();
        let set = set_gateway(town, &format!("{own_url}?key=in-the-query"));
        assert_eq!(entries(), before + 1);
        let listed = operator(town, &["county", "list", "--json"]);
        assert!(listed.out.contains("\"gateway_host\":\"127.0.0.1\""), "{listed:?}");
        let said = format!("{set:?} {listed:?}");
        assert!(!said.contains(TOKEN) && !said.contains("in-the-query"), "{said}");
        assert_eq!(town.tables_with(TOKEN), [""; 0]);
        assert_eq!(town.tables_with("in-the-query"), ["county_setting.gateway"]);

        neighbour(town);
        send(town, PHONE);
        let (worker, port) = (Worker::new(town.app.clone()), port(usual_url));
        assert_eq!(worker.run_due_jobs(&*port).unwrap(), JobOutcomeCounts { done: 2, failed: 0 });
        let (ours, theirs) = (own.lock().unwrap().concat(), usual.lock().unwrap().concat());
        assert!(
            ours.contains(&format!("Bearer {TOKEN}")) && ours.contains(PHONE) && ours.contains("【嘉禾】"),
            "{ours}"
        );
        assert!(theirs.contains("Bearer token-of-all") && theirs.contains("【五共】云渡的信"), "{theirs}");
        assert!(!theirs.contains(PHONE), "{theirs}");

        assert_eq!(operator(town, &["county", "gateway", "--reset", "--county", "嘉禾县"]).code, 0);
        send(town, PHONE);
        assert_eq!(worker.run_due_jobs(&*port).unwrap(), JobOutcomeCounts { done: 1, failed: 0 });
        assert!(usual.lock().unwrap()[1].contains(PHONE));
    });
}

#[test]
#[ignore = "ci: starts the program"]
fn a_gateway_is_checked_and_its_messages_take_no_other_way() {
    on_both(|town| {
        for url in ["http://sms.invalid/send", "https://me:hush@sms.invalid/", "https://"] {
            let refused = operator(town, &["county", "gateway", url]);
            assert!(
                refused.code == 2 && refused.err.contains("https://") && !refused.err.contains("me:hush"),
                "{refused:?}"
            );
        }
        assert!(set_gateway(town, "https://sms.invalid/send").out.contains("data_hosts"));
        assert!(!operator(town, &["county", "gateway", "--data-hosts", "sms.invalid"]).out.contains("data_hosts"));

        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let address = listener.local_addr().unwrap();
        set_gateway(town, &format!("http://{address}/send"));
        assert!(doctor(town, "messages", &[]).contains(&format!("good 嘉禾县: {address} answers")));

        // As after the loss of the secret.
        let moved = Worker::new(town.app_with(|setup| setup.secret = [8; 32]));
        let (usual_url, usual) = gateway(&["200 OK"]);
        send(town, PHONE);
        assert_eq!(moved.run_due_jobs(&*port(usual_url)).unwrap(), JobOutcomeCounts { done: 0, failed: 1 });
        assert!(problems(town)[0].contains("wugong county gateway") && usual.lock().unwrap().is_empty());
    });
}

#[test]
#[ignore = "ci: starts the program"]
fn a_gateway_that_does_not_answer_is_waited_for_once() {
    let town = Town::on_sqlite();
    let mute = TcpListener::bind("127.0.0.1:0").unwrap();
    set_gateway(&town, &format!("http://{}/send", mute.local_addr().unwrap()));
    neighbour(&town);
    send(&town, PHONE);
    send(&town, "13900004321");
    let round = Worker::new(town.app.clone()).run_due_jobs(&*port(gateway(&["200 OK"]).0)).unwrap();
    assert_eq!(round, JobOutcomeCounts { done: 1, failed: 2 });
    let expected = ["the gateway did not answer a moment ago", "the gateway did not answer within five seconds"];
    assert_eq!(problems(&town), expected);
}

#[test]
#[ignore = "ci: starts the program"]
fn a_county_sets_quiet_hours_and_a_persons_own_hours_win() {
    on_both(|town| {
        let run = |args: &[&str]| operator(town, &[&["county", "quiet-hours"], args].concat());
        for typed in ["22", "8-1", "22:30-6", "24-6"] {
            assert_eq!(run(&[typed]).code, 2, "{typed}");
        }
        assert!(run(&["19:00-09:00"]).out.contains("from 19:00 to 09:00"));
        answered_at(town, "2026-04-12 19:30");
        assert_eq!(sent_at(town, "2026-04-12 19:30").len(), 0);
        assert_eq!(sent_at(town, "2026-04-13 8:59").len(), 0);
        assert_eq!(sent_at(town, "2026-04-13 9:15").len(), 1);

        let who = town.villager(town.hamlet, town.household(town.hamlet, "西巷3号"), "葛长山");
        let own = town.session(town.phone(PHONE, &[who]), Some(who));
        let form = own.get("/mine/quiet").says("晚上7点到上午9点").form("/mine/quiet");
        form.set("from", "23").set("until", "5").send().is(303);
        answered_at(town, "2026-04-13 19:30");
        assert_eq!(sent_at(town, "2026-04-13 19:30").len(), 1);
        assert!(run(&["--reset"]).out.contains("from 21:00 to 07:00"));
    });
}
