//! Who opened what is kept of persons, and the page of the operator.

use crate::town::{Town, on_both};
use civic::people::standing::StaffRole;
use civic::time::Timestamp;
use wugong::messages::FileTransport;
use wugong::work::Worker;

/// Writes down what waits to be noted of who opened what.
pub fn write_down(town: &Town) {
    town.runtime.block_on(app::access_log::flush_access_log(&town.app));
}

#[test]
fn whoever_is_concerned_sees_day_and_post_of_every_opening_and_auditors_see_numbers() {
    on_both(|town| {
        let home = town.household(town.hamlet, "西巷3号");
        let who = town.villager(town.hamlet, home, "葛长山");
        let wife = town.villager(town.hamlet, home, "胡小兰");
        let far = town.household(town.village_2, "东头1号");
        let stranger = town.villager(town.village_2, far, "梨树生");
        let own = town.resident(who);
        let form = own.get("/need?at=429990101201-H01&door=need").ok().need_form().set("who", "named");
        form.set("what", "路灯不亮").set("where", "村口").set("reply", "slip").send().is(303);

        town.at("2026-04-13 9:00");
        let committee = town.staff(StaffRole::Committee, town.village);
        // The first page of a session notes that it is used.
        committee.get(&format!("/roll/person/{who}")).ok();
        let (_, reading) = town.statements(|| committee.get(&format!("/roll/person/{who}")).ok());
        let (_, again) = town.statements(|| committee.get(&format!("/roll/person/{who}")).ok());
        assert_eq!(reading, again, "nothing is written while a page is read");
        committee.get(&format!("/roll/household/{home}")).ok();
        committee.get("/roll").is(303).follow().ok();
        committee.get("/needs").ok().says("路灯不亮");
        // What opens nobody's data, and what was refused, is no opening.
        committee.get("/roll/import?village=429990101201").ok();
        committee.get("/needs?as=csv").ok();
        committee.get(&format!("/roll/person/{stranger}")).is(404);
        town.at("2026-04-14 9:00");
        let supervision = town.staff(StaffRole::Supervision, town.village);
        supervision.get(&format!("/roll/person/{who}")).ok();
        write_down(town);
        let rows = town.read(|tx| tx.fetch_number("SELECT COUNT(*) FROM opening WHERE county_id = $1", &[]));
        assert_eq!(rows, 5, "{}", town.engine);

        assert_eq!(own.get("/mine/data").ok().links("查看记录"), ["/mine/openings"]);
        let mut page = own.get("/mine/openings").ok();
        let post = |key: &str| app::Locale::new(app::locale::Translations::load(), app::Lang::Zh).t(key);
        for says in [
            format!("{}看了个人资料，3次", post("post-committee")),
            format!("{}看了家庭资料，1次", post("post-committee")),
            format!("{}看了花名册，1次", post("post-committee")),
            format!("{}看了提的事和联系办法，1次", post("post-committee")),
            format!("{}看了个人资料，1次", post("post-supervision")),
        ] {
            page = page.says(&says);
        }
        page.says("4月14日").says("400天");
        // Who lives in the same household sees what concerns that, and nothing about the other person.
        let hers = town.resident(wife).get("/mine/openings").ok();
        hers.says("看了家庭资料").says("看了花名册").hides("看了个人资料").hides("提的事");
        town.resident(stranger).get("/mine/openings").ok().shows("openings-none");
        // A helper does not look into it.
        town.visitor().get("/mine/openings").is(303);

        let numbers = town.staff(StaffRole::Auditor, town.root).get("/openings").ok();
        numbers.shows("opened-resident").says("30天内").hides("葛长山").hides("西巷");
        // The row names no account, and still answers whether it was a certain one.
        let actors =
            town.read(|tx| tx.fetch_all::<(Vec<u8>,)>("SELECT DISTINCT actor FROM opening WHERE county_id = $1", &[]));
        assert_eq!(actors.len(), 2);

        // After a year and some days nothing is left of it.
        town.at("2027-05-17 9:00");
        let worker = Worker::new(town.app.clone());
        worker.delete_expired_rows_and_files().unwrap();
        assert_eq!(town.read(|tx| tx.fetch_number("SELECT COUNT(*) FROM opening WHERE county_id = $1", &[])), 5);
        town.at("2027-05-19 9:00");
        worker.delete_expired_rows_and_files().unwrap();
        assert_eq!(town.read(|tx| tx.fetch_number("SELECT COUNT(*) FROM opening WHERE county_id = $1", &[])), 1);
    });
}

#[test]
fn what_somebody_gave_or_reported_is_noted_when_it_is_opened() {
    on_both(|town| {
        let (committee, facility) = crate::manage::old(town);
        let home = town.household(town.hamlet, "西巷3号");
        let who = town.villager(town.hamlet, home, "葛长山");
        let own = town.resident(who);
        let told = own.get(&format!("{facility}/report")).ok().form_ending("/report");
        told.set("finding", "defect").set("words", "盖板断了").tick("named", "1").send().is(303);
        let fault = crate::manage::fault(&committee, &facility);
        committee.get(&fault).ok().says("盖板断了");
        write_down(town);
        own.get("/mine/openings").ok().says("看了报修的内容，1次");
        let auditor = town.staff(StaffRole::Auditor, town.root);
        auditor.get("/openings").ok().shows("opened-fault").says("此前30天").hides("葛长山");
        let file = auditor.get("/openings?as=csv").ok();
        assert!(file.html().contains("报修的内容") && !file.html().contains("葛长山"));
    });
}

#[test]
fn the_operator_sees_jobs_backups_and_slow_pages_and_lets_a_job_be_done_again() {
    on_both(|town| {
        let officer = town.staff(StaffRole::County, town.root);
        officer.get("/operator").ok().shows("operator-backups-none").says("没有。");
        town.staff(StaffRole::Committee, town.village).get("/operator").is(403);

        let now = town.now();
        let chance = town.chance();
        town.write(move |tx| {
            let mut chance = chance.clone();
            store::jobs::enqueue(tx, "index.again", "{}", now, now, &mut chance)?;
            store::messages::enqueue(tx, &crate::work::plain("13900001234", "验证码"), now, &mut chance)?;
            Ok(tx.commit_unaudited(store::UnauditedWriteReason::Job, ()))
        });
        let worker = Worker::new(town.app.clone());
        // A folder in the place of the file, so that no message leaves.
        std::fs::create_dir_all(town.data.join(FileTransport::MESSAGES_FILE_NAME)).unwrap();
        for _ in 0..26 {
            worker.run_due_jobs(&FileTransport::new(&town.data)).unwrap();
            town.wait_minutes(60);
        }
        let officer = town.staff(StaffRole::County, town.root);
        let page = officer.get("/operator").ok();
        let page = page
            .says("index.again")
            .says("no worker knows this kind of job")
            .shows("operator-not-again")
            .hides("13900001234");
        let forms = page.form("/operator/again");
        let job = town.read(|tx| {
            let given_up = store::jobs::list_failed(tx, false, 10)?;
            Ok(given_up[0].id.to_string())
        });
        forms.press("job", &job).is(303).follow().ok().shows("operator-done-again");
        let open = town.read(|tx| store::jobs::get_backlog(tx, Timestamp::from_millis(i64::MAX)));
        assert_eq!((open.waiting, open.failed), (1, 1));
        // A second press finds nothing to begin anew.
        page.form("/operator/again").press("job", &job).is(303).follow().ok().shows("operator-done-gone");
        town.wait_minutes(5);
        town.staff(StaffRole::County, town.root).get("/operator").ok().shows("operator-late");

        let row =
            store::backup::Backup { id: town.id(), at: town.now(), bytes_len: 7 << 20, files_missing: 2, sealed: 5 };
        town.write(move |tx| {
            store::backup::insert(tx, &row)?;
            Ok(tx.commit_unaudited(store::UnauditedWriteReason::Backup, ()))
        });
        town.app.metrics().record_response(Some(town.county), "GET", "/p/{code}", 200, 900_000);
        town.app.metrics().record_machine_stats(Some((5 << 30, 9 << 30)), Some(90 << 20));
        let page = town.staff(StaffRole::County, town.root).get("/operator").ok();
        page.says("7168 KiB").says("有2个文件没有备上").says("GET /p/{code}").says("900 ms").says("90 MiB");
    });
}

#[test]
fn names_on_a_page_for_everybody_are_an_opening_for_whoever_sees_them_by_a_post() {
    on_both(|town| {
        let (committee, facility) = crate::manage::old(town);
        let roster = crate::manage::roster(town, &committee, &facility, "2");
        let home = town.household(town.hamlet, "西巷3号");
        let who = town.villager(town.hamlet, home, "葛长山");
        let own = town.resident(who);
        committee.get(&roster).ok();
        write_down(town);
        let openings = || town.read(|tx| tx.fetch_number("SELECT COUNT(*) FROM opening WHERE county_id = $1", &[]));
        let before = openings();
        own.get(&roster).ok().form_ending("/take").send().is(303);
        // Whoever is on the roster reads the names as one of them, and everybody else reads none.
        own.get(&roster).ok().says("葛长山");
        town.visitor().get(&roster).ok().hides("葛长山");
        write_down(town);
        assert_eq!(openings(), before, "nobody read a name by a post");
        committee.get(&roster).ok().says("葛长山");
        write_down(town);
        assert_eq!(openings(), before + 1);
        let post = app::Locale::new(app::locale::Translations::load(), app::Lang::Zh);
        own.get("/mine/openings").ok().says(&format!("{}看了", post.t("post-committee")));
    });
}
