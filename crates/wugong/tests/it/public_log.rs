//! The signed log, its witness, receipts and proofs, against an operator who cheats and one who has bad luck.

use crate::page::{Page, Visitor};
use crate::program::{Ended, Place};
use crate::town::{HOST, Town, on_both};
use app::App;
use app::record::log::{LogClient, LogSettings, PublicLog, WitnessProblem, advance_log, recover};
use axum::body::Body;
use axum::http::Request;
use civic::cash::movement::{AccountFundPair, CashCategory, MovementCause, MovementCauseKind, MovementDraft, Voucher};
use civic::people::standing::StaffRole;
use serde_json::Value;
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};
use store::{Db, UnauditedWriteReason};
use transparency::receipt::{Figures, parse_receipt};

const CITY: &str = "city.example";
const HELD: &str = "江临市留着这一天的底";

/// A county and its witness, each with its own folder. They reach each other through `hosts`, on the town's clock.
struct Pair<'t> {
    town: &'t Town,
    app: App,
    home: Place,
    city: Place,
    hosts: Arc<Mutex<BTreeMap<&'static str, Visitor>>>,
    posted: Arc<Mutex<Vec<String>>>,
}

#[track_caller]
pub fn ends(ended: Ended, code: i32, words: &str) -> String {
    assert!(
        ended.code == code && (ended.out.contains(words) || ended.err.contains(words)),
        "{code} {words}: {ended:?}"
    );
    ended.out
}

impl<'t> Pair<'t> {
    fn new(town: &'t Town) -> Self {
        let mut pair = Self {
            town,
            app: town.app.clone(),
            home: Place::new(),
            city: Place::new(),
            hosts: Arc::default(),
            posted: Arc::default(),
        };
        installation::read_or_create_key_file(&pair.home.0.join("data/secret"), &crate::town::SECRET).unwrap();
        ends(
            pair.city.run(&["witness", "create", "--name", "江临市", "--base-url", "https://city.example"]),
            0,
            "is a witness",
        );
        pair.start_city();
        pair.start_county(town.db.clone());
        ends(pair.register(&[]), 0, "registered");
        pair
    }

    fn start(&self, host: &'static str, place: &Place, db: Db) -> App {
        let (hosts, posted) = (Arc::downgrade(&self.hosts), self.posted.clone());
        let client: LogClient = Arc::new(move |url, body| {
            let (host, path) = url.trim_start_matches("https://").split_once('/').unwrap();
            let server = hosts.upgrade().unwrap().lock().unwrap().get(host).cloned().ok_or("no route")?;
            posted.lock().unwrap().extend(body.map(str::to_owned));
            let request =
                Request::builder().method(if body.is_some() { "POST" } else { "GET" }).uri(format!("/{path}"));
            let page = server.ask(request, Body::from(body.unwrap_or_default().to_owned()));
            Ok((page.status.as_u16(), page.html()))
        });
        let log = LogSettings {
            signing_key_file: Some(place.0.join("data/signing.key")),
            witness_policy: Some(self.policy().into()),
            client: Some(client),
        };
        let app = self.town.app_with(|setup| (setup.log, setup.db, setup.data) = (log, db, place.0.join("data")));
        self.hosts
            .lock()
            .unwrap()
            .insert(host, Visitor::new(site::build_router(app.clone()), self.town.runtime.clone(), host));
        app
    }

    fn start_city(&self) {
        self.start(CITY, &self.city, self.town.db.clone());
    }

    fn start_county(&mut self, db: Db) {
        self.app = self.start(HOST, &self.home, db);
    }

    fn policy(&self) -> String {
        self.city.file("policy.txt")
    }

    fn run(&self, args: &[&str]) -> Ended {
        self.home.run(&[args, &["--database", self.app.db().url()]].concat())
    }

    fn register(&self, more: &[&str]) -> Ended {
        let status = ends(self.run(&["log", "status"]), 0, "origin wugong/");
        let (key, address) =
            (status.lines().find_map(|line| line.strip_prefix("key ")).unwrap(), format!("https://{HOST}"));
        let ended =
            self.city.run(&[&["witness", "register", key, "--name", "嘉禾县", "--address", &address], more].concat());
        self.keep("policy.txt", self.get("/witness/policy").ok().html());
        ended
    }

    fn get(&self, path: &str) -> Page {
        let server = self.hosts.lock().unwrap()[if path.starts_with("/witness") { CITY } else { HOST }].clone();
        server.get(path)
    }

    fn keep(&self, name: &str, text: String) -> String {
        std::fs::write(self.city.file(name), text).unwrap();
        self.city.file(name)
    }

    fn check(&self, file: &str, more: &[&str]) -> Ended {
        Place::new().run(&[&["verify", file, "--trust", &self.policy()], more].concat())
    }

    fn pass_days(&self, days: i64) -> PublicLog {
        self.town.wait_minutes(days * 1440);
        advance_log(&self.app, &installation::select_county(self.app.db(), None).unwrap(), &|| false).unwrap()
    }

    /// The path at the witness to which a printed sheet leads.
    fn scan(&self, sheet: &str) -> String {
        self.get(sheet).ok().links("扫码核对")[0].replace("https://city.example", "")
    }

    fn complain(&self) -> String {
        let sent = crate::need::filled(&self.get("/").visitor, &format!("鱼塘包给了侄子{}", self.town.today()), "鱼塘")
            .about_staff(self.town)
            .send();
        format!("/s/{}/slip", crate::need::code_of(&sent).to_digit_string())
    }

    fn fetch_proof(&self, receipt: &str) -> String {
        self.get(&self.get(receipt).says(HELD).links("证明文件")[0].replace(&format!("https://{HOST}"), "")).ok().html()
    }

    fn cheat_and_seal_again(&self, statements: &'static [&'static str]) {
        let unseal = [
            "UPDATE entry SET seq = NULL, hash = NULL, hash_kind = NULL WHERE county_id = $1",
            "DELETE FROM entry_head WHERE county_id = $1",
        ];
        self.town.write(move |tx| {
            statements.iter().chain(&unseal).for_each(|sql| assert!(tx.execute(sql, &[]).unwrap() > 0, "{sql}"));
            Ok(tx.commit_unaudited(UnauditedWriteReason::Seal, ()))
        });
        self.town.seal();
    }
}

fn problem(log: &PublicLog) -> Option<WitnessProblem> {
    log.state.witnesses.values().next().unwrap().problem.clone()
}

fn id_of(path: &str) -> &str {
    path.rsplit('/').next().unwrap()
}

#[test]
#[ignore = "ci: starts the program"]
fn a_stranger_checks_a_resolution_a_month_a_dossier_and_a_bundle_offline_also_from_the_attic() {
    on_both(|town| {
        let (pair, cash) = (Pair::new(town), crate::cash::opened(town, "1000"));
        let (_, passed, resolution, posting) = crate::resolution::resolved_and_posted(town);
        let (posted, proof) =
            (pair.scan(&format!("{posting}/print")), format!("/record/proof?resolution={}", id_of(&resolution)));
        pair.get(&proof).is(422).says("明天再来");
        pair.get(&posted).ok().says("请明天再来看").says("35");
        crate::month_end::booked(town, cash, town.today(), CashCategory::Rent, "600", "晒谷场租金");
        pair.pass_days(1);
        crate::month_end::booked(town, cash, town.today(), CashCategory::Office, "25.5", "打印纸");
        let own = AccountFundPair { till: cash.bank, purse: crate::bill::own(town, cash) };
        let levy = MovementDraft::new_incoming(
            own,
            crate::cash::yuan("15"),
            CashCategory::Levy,
            MovementCause::without_id(MovementCauseKind::LevyReceipt),
        );
        town.deed(move |uow| {
            store::cash::book_voucher(uow, &Voucher::from_single_movement(cash.id, uow.today, levy.clone()))
        })
        .unwrap();
        pair.pass_days(50);
        let [month, unchecked] = [true, false].map(|checked| crate::month_end::closed(town, cash, checked));
        let auditor = town.staff(StaffRole::Auditor, town.root);
        let archives =
            [("dossier", crate::dossier::laid(town, &passed.number)), ("audit_bundle", crate::audit::laid(&auditor))];
        archives
            .iter()
            .for_each(|(noun, path)| std::fs::write(pair.city.file(noun), auditor.get(path).ok().bytes).unwrap());
        let monthly = pair.scan(&format!("/month-ends/{month}/print"));
        assert_eq!(problem(&pair.pass_days(410)), None);
        let now = town.now();
        while town.write(move |tx| store::attic::archive_batch(tx, now, 500)).more {}
        let nouns = "SELECT COUNT(DISTINCT noun) FROM attic_entry WHERE county_id = $1 AND noun IN ('count', 'resolution', 'movement')";
        assert_eq!(town.read(move |tx| tx.fetch_number(nouns, &[])), 3);

        pair.get(&posted).says(HELD).says(&passed.number).says("竹溪村");
        pair.get(&monthly).says(HELD).says("615元").says("25.50元");
        pair.get(&format!("/record/proof?month_end={unchecked}")).is(404);
        let (vote, money) = (pair.get(&proof).ok().html(), pair.fetch_proof(&monthly));
        assert!(
            ["\"seq\"", "\"hash\"", "levy_receipt"].iter().all(|word| !vote.contains(word) && !money.contains(word))
        );
        let check = |text: String| pair.check(&pair.keep("proof.json", text), &[]);
        let edit = |text: &str, change: fn(&mut Value)| {
            let mut file = serde_json::from_str(text).unwrap();
            change(&mut file);
            check(file.to_string())
        };
        ends(check(vote.clone()), 0, "江临市 cosigned");
        ends(edit(&money, |_| {}), 0, "not shown singly: 1,");
        ends(check(vote.replace("\"in_favour\": 35", "\"in_favour\": 36")), 3, "Entry 2");
        ends(edit(&vote, |file| file["entries"][0]["texts"]["text"]["text"] = "别的事".into()), 3, "Entry 1");
        ends(edit(&vote, |file| file["rules"].as_array_mut().unwrap().clear()), 3, "does not follow");
        ends(check(money.replace("\"amount\": 60000", "\"amount\": 59999")), 3, "does not match");
        ends(edit(&money, |file| drop(file["entries"].as_array_mut().unwrap().pop())), 3, "do not add up");
        ends(edit(&money, |file| file["entries"][3] = file["entries"][4].clone()), 3, "doubled");
        ends(check(vote.replace(" city.example/witness ", " elsewhere ")), 3, "have not cosigned");
        ends(pair.run(&["verify", &pair.keep("proof.json", vote)]), 2, "--trust");
        for (at, (noun, path)) in archives.iter().enumerate() {
            let proof = pair.keep("entry", pair.get(&format!("/record/proof?{noun}={}", id_of(path))).ok().html());
            ends(pair.check(&pair.city.file(noun), &["--proof", &proof]), 0, "The proof holds");
            ends(pair.check(&pair.city.file(archives[1 - at].0), &["--proof", &proof]), 3, "not for this");
        }
        ends(pair.run(&["record", "export", &pair.city.file("record")]), 0, "entries");
        ends(pair.check(&pair.city.file("record"), &[]), 0, "each day matches");

        // The county's own signature under other figures convinces no witness.
        let (mut receipt, _) = parse_receipt(&posted).unwrap();
        let Figures::Resolution { votes, .. } = &mut receipt.figures else { panic!() };
        votes[0] = 141;
        let token = receipt.sign_as_token(&pair.app.setup().log.load_signers(&receipt.origin).unwrap()[0]);
        pair.get(&format!("/witness/r/{token}")).says("和留的底不一样");
        town.write(|tx| {
            tx.execute_one("UPDATE resolution SET text = '别的事' WHERE county_id = $1", &[])?;
            Ok(tx.commit_unaudited(UnauditedWriteReason::Nothing, ()))
        });
        pair.get(&posted).says("拿不出决议的原话");
        ends(check(pair.get(&proof).ok().html()), 3, "lacks the resolution's words");
        pair.get(&posted[..posted.len() - 4]).is(404).says("认不出");
    });
}

#[test]
#[ignore = "ci: starts the program"]
fn a_changed_count_is_named_by_its_day_and_the_witness_refuses_the_rewritten_log() {
    on_both(|town| {
        let pair = Pair::new(town);
        let posted = pair.scan(&format!("{}/print", crate::resolution::resolved_and_posted(town).3));
        let origin = pair.pass_days(9).state.origin;
        let (seq, hash) = town.read(store::record::export::find_chain_head).unwrap();
        let seal = format!("{seq}:{}", hash.to_hex());
        pair.get("/record").says(&seal).says("已经留到2026年4月21日");
        ends(pair.run(&["verify", "--seal", &seal, "--trust", &pair.policy()]), 0, "still stands");
        pair.cheat_and_seal_again(&[
            "UPDATE motion_count SET in_favour = 36 WHERE county_id = $1",
            "UPDATE entry SET facts = REPLACE(facts, '\"in_favour\":35', '\"in_favour\":36') WHERE county_id = $1 AND noun = 'count'",
        ]);
        assert_eq!(town.verify().problems, [], "the chain alone shows nothing");
        ends(pair.run(&["verify"]), 3, "From 2026-04-12 on");
        pair.get(&posted).says("县里拿不出这一笔");
        pair.get("/witness").says("县里没能拿出相符的记录");

        // The operator makes all leaves anew while the witness is cut off.
        pair.cheat_and_seal_again(&[
            "DELETE FROM log_day WHERE county_id = $1",
            "DELETE FROM log_state WHERE county_id = $1",
        ]);
        std::fs::remove_file(pair.home.file("data/days.log")).unwrap();
        pair.hosts.lock().unwrap().remove(CITY);
        pair.pass_days(1);
        pair.start_city();
        assert_eq!(problem(&pair.pass_days(0)), Some(WitnessProblem::OtherHistory));
        pair.get("/witness").says("没有收").click("对不上").ok().says(&origin);
        pair.get("/record").says("不肯收");
        pair.get(&posted).says("县里拿不出这一笔");
        let (export, leaves) =
            (pair.city.file("record"), pair.keep("leaves", pair.get("/witness").click("每日摘要").html()));
        ends(pair.run(&["record", "export", &export]), 0, "entries");
        for verify in [&["verify"][..], &["verify", &export]] {
            ends(pair.run(verify), 0, "No witness was consulted");
            ends(pair.run(&[verify, &["--seal", &seal]].concat()), 3, "does not have the seal");
            ends(pair.run(&[verify, &["--leaves", &leaves]].concat()), 3, "From 2026-04-12 on");
            ends(pair.run(&[verify, &["--trust", &pair.policy()]].concat()), 3, "have not cosigned");
        }
    });
}

#[test]
#[ignore = "ci: starts the program"]
fn a_complaint_moves_no_public_answer_and_its_receipt_outlives_its_deletion_and_go_agrees() {
    on_both(|town| {
        let pair = Pair::new(town);
        pair.pass_days(3);
        let public = || {
            ["/record", "/record/leaves", "/record/checkpoint", "/api/v1/record", "/witness"]
                .map(|path| pair.get(path).ok().text())
        };
        let before = public();
        let receipt = pair.scan(&pair.complain());
        pair.pass_days(0);
        assert_eq!(public(), before);
        for days in [1, 1, 6, 21] {
            pair.pass_days(days);
        }
        let (note, proof) = (
            pair.keep("note", parse_receipt(&receipt).unwrap().1.to_string()),
            pair.keep("proof", pair.fetch_proof(&receipt)),
        );
        ends(pair.check(&note, &["--proof", &proof]), 0, "The proof holds");
        let posted = pair.posted.lock().unwrap().clone();
        let mut go = std::process::Command::new("go");
        go.args([
            "run",
            "../../e2e/formats/check_log.go",
            &pair.policy(),
            &pair.keep("leaves", pair.get("/record/leaves").html()),
            &note,
            &proof,
        ]);
        go.args(posted.iter().enumerate().map(|(n, body)| pair.keep(&n.to_string(), body.clone())));
        ends(Ended::of(go.output().unwrap()), 0, "4 consistency proofs hold");

        // A stranger's replay is not held against the county.
        let (city, last) = (pair.get("/witness").visitor, posted.last().unwrap());
        let post = |body: &str| city.ask(Request::post("/witness/add-checkpoint"), Body::from(body.to_owned()));
        let size = post(last).is(409).html();
        post(&format!("old {size}{}", last.split_once('\n').unwrap().1)).is(422);
        post(&last.replace("wugong/", "other/")).is(404);
        post(&last.replace(&format!("\n{size}"), "\n99\n")).is(403);
        post("old 01\n\n").is(400);
        pair.get("/witness").omits("witness-refused");

        pair.cheat_and_seal_again(&[
            "DELETE FROM entry_salt WHERE county_id = $1 AND entry_id IN (SELECT id FROM entry WHERE county_id = $1 AND noun = 'need')",
            "DELETE FROM entry_matter WHERE county_id = $1",
            "DELETE FROM entry WHERE county_id = $1 AND noun = 'need'",
        ]);
        ends(pair.check(&format!("https://{CITY}{receipt}"), &[]), 0, "signed this receipt");
        pair.get(&receipt).says("县里拿不出这一笔");
        pair.hosts.lock().unwrap().remove(HOST);
        pair.get(&receipt).says("连不上县里");
    });
}

#[test]
#[ignore = "ci: starts the program"]
fn of_two_copies_one_is_cosigned_and_a_restored_one_goes_on_only_after_its_declaration() {
    on_both(|town| {
        // A restore reads the true clock.
        town.put_clock(installation::now().plus_seconds(-4 * 86_400));
        let mut pair = Pair::new(town);
        let kept = pair.complain();
        pair.pass_days(1);
        let (backup_on, archive) = (town.today(), pair.city.file("backup.zip"));
        wugong::backup::create_backup(&crate::backup::settings(&town.data, &town.url), archive.as_ref(), town.now())
            .unwrap();
        let slip = pair.complain();
        let lost = pair.scan(&slip);
        assert_eq!(problem(&pair.pass_days(3)), None);
        let proof = pair.keep("proof", pair.fetch_proof(&lost));

        let first = std::mem::replace(&mut pair.home, Place::new());
        let url = if town.engine == "sqlite" { pair.home.file("data/wugong.db") } else { crate::backup::on_postgres() };
        ends(pair.home.run(&["restore", &archive, "--database", &url]), 0, "wugong log resume");
        std::fs::copy(first.file("data/signing.key"), pair.home.file("data/signing.key")).unwrap();
        pair.start_county(Db::open(&store::DbOptions { url, threads: 2 }).unwrap());
        pair.hosts.lock().unwrap().remove(CITY);
        assert!(pair.pass_days(0).state.is_halted, "an absent witness may be ahead");
        pair.start_city();
        let halted = pair.pass_days(1);
        assert_eq!(
            (problem(&halted), halted.days.last().unwrap().day),
            (Some(WitnessProblem::Ahead), backup_on.plus_days(-1))
        );
        pair.get("/record").says("的备份恢复过").says("留底停了");
        pair.get(slip.trim_end_matches("/slip")).says("可能丢了");
        ends(pair.run(&["doctor"]), 1, "no day is being closed");
        pair.get("/witness").omits("witness-lost").omits("witness-gap");

        let county = installation::select_county(pair.app.db(), None).unwrap();
        assert_eq!(recover::resume_log(&pair.app, &county, None).unwrap(), Some(backup_on.plus_days(-1)));
        let resumed = pair.pass_days(1);
        assert!(
            problem(&resumed).is_none()
                && resumed.days.last().unwrap().leaf.ends_with(&format!("restored {}\n", backup_on.plus_days(-1)))
        );
        pair.get("/witness").says("可能有丢失");
        pair.get("/record").says("可能有丢失").omits("record-halted");
        pair.get(&lost).says("恢复备份时丢了");
        pair.get(&pair.scan(&kept)).says(HELD);
        ends(pair.check(&format!("https://{CITY}{lost}"), &["--proof", &proof]), 0, "The proof holds");
        ends(pair.run(&["verify", "--trust", &pair.policy()]), 0, &format!("from {backup_on} to"));
        assert!(!pair.pass_days(1).days.last().unwrap().leaf.contains("restored"));

        pair.home = first;
        pair.start_county(town.db.clone());
        assert_eq!(problem(&pair.pass_days(0)), Some(WitnessProblem::Ahead));
    });
}

#[test]
#[ignore = "ci: starts the program"]
fn a_key_is_rotated_and_then_lost_and_old_proofs_still_verify() {
    on_both(|town| {
        let pair = Pair::new(town);
        let (old, path) = (pair.scan(&pair.complain()), pair.home.file("data/signing.key"));
        pair.pass_days(1);
        let (proof, first) = (pair.keep("proof", pair.fetch_proof(&old)), std::fs::read(&path).unwrap());
        ends(pair.run(&["keys", "rotate"]), 0, "Both keys");
        pair.get(&pair.scan(&pair.complain())).says("请明天再来看");
        assert!(pair.pass_days(1).days.last().unwrap().leaf.contains("\nkey wugong/"));
        pair.get("/witness").says("用旧钥匙作了交代");
        let both = std::fs::read(&path).unwrap();
        std::fs::write(&path, first).unwrap();
        assert_eq!(problem(&pair.pass_days(0)), Some(WitnessProblem::UntrustedKey));
        std::fs::write(&path, &both[..65]).unwrap();
        assert_eq!(problem(&pair.pass_days(1)), None);

        std::fs::remove_file(&path).unwrap();
        ends(pair.register(&[]), 2, "--replace-key");
        assert_eq!(problem(&pair.pass_days(3)), Some(WitnessProblem::UntrustedKey));
        pair.get("/record").says("三天以上");
        pair.get(&old).says(HELD);
        ends(pair.register(&["--replace-key"]), 0, "registered");
        assert_eq!(problem(&pair.pass_days(1)), None);
        pair.get("/witness").says("登记了新钥匙");
        ends(pair.check(&format!("https://{CITY}{old}"), &["--proof", &proof]), 0, "The proof holds");

        recover::restart_log(&pair.app, &installation::select_county(&town.db, None).unwrap()).unwrap();
        ends(pair.register(&[]), 0, "registered");
        assert_eq!(problem(&pair.pass_days(1)), None);
        for page in ["/record", "/witness"] {
            pair.get(page).says("重新建了一份");
        }
    });
}

#[test]
#[ignore = "ci: starts the program"]
fn a_witnesss_time_confirms_a_long_pause_and_it_cosigns_no_future_day() {
    on_both(|town| {
        let pair = Pair::new(town);
        pair.pass_days(1);
        let county = installation::select_county(&town.db, None).unwrap();
        let advance = |days_ahead: i64, has_witness: bool| {
            let now = town.now().plus_seconds(days_ahead * 86_400);
            let app = town.app_with(|setup| {
                setup.log = pair.app.setup().log.clone();
                setup.log.witness_policy.take_if(|_| !has_witness);
                (setup.data, setup.passage, setup.clock) = (pair.app.setup().data.clone(), None, Arc::new(move || now));
            });
            advance_log(&app, &county, &|| false).ok()
        };

        assert!(advance(365, true).is_none());
        town.wait_minutes(30 * 1440);
        assert!(advance(0, false).is_none());
        assert_eq!(advance(0, true).unwrap().days.len(), 31);

        advance(5, false).unwrap();
        assert!(
            matches!(problem(&advance(5, true).unwrap()), Some(WitnessProblem::NoAnswer(why)) if why.contains("future"))
        );
    });
}
