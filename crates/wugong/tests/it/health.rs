//! One list of health serves the command, the operator's page, the desk and the message.

use crate::alarm::{DUTY_PHONE, count_alarms};
use crate::revocation::run_in;
use crate::town::{Town, on_both};
use civic::health::{Check, Finding};
use civic::people::standing::StaffRole;
use installation::settings::{Flags, Settings};
use wugong::health::{Occasion, check_health};

fn list_duties(town: &Town, occasion: Occasion) -> Vec<Finding> {
    let flags = Flags {
        data: Some(town.data.display().to_string()),
        database: Some(town.url.clone()),
        listen: Some("127.0.0.1:0".to_owned()),
        ..Flags::default()
    };
    let settings = Settings::from_sources(&flags, &Default::default(), None).unwrap();

    // The disk and PostgreSQL's clock are those of the machine that runs the test.
    check_health(&settings, town.now(), occasion)
        .into_iter()
        .filter(|one| one.is_duty() && !matches!(one.check, Check::Disk | Check::Clock))
        .collect()
}

#[test]
#[ignore = "ci: starts the program"]
fn a_stale_backup_and_an_altered_row_are_duties_and_each_sends_one_message() {
    on_both(|town| {
        let root = town.root.uuid();
        town.put_clock(installation::now());
        // A demo owes no backup.
        town.deed(|deed| {
            deed.tx.execute("UPDATE county SET demo = FALSE WHERE id = $1", &[])?;
            let county = deed.tx.county();
            store::people::county::record_settings_change(deed, county)
        });
        town.deed(move |deed| store::intake::duty_phone::upsert(deed, root, Some(DUTY_PHONE.to_owned()), false));

        town.seal();
        assert_eq!(run_in(town, &["backup", &town.data.join("backup.zip").display().to_string()]).code, 0);
        assert_eq!(list_duties(town, Occasion::Daily), []);
        let sent = count_alarms(&town.data);
        town.staff(StaffRole::County, town.root).get("/work").ok().says("处理系统故障").shows("health-no-mirror");
        assert_eq!(sent, 0, "a missing second place wakes nobody");
        town.seal();

        town.wait_minutes(3 * 1440);
        let duties = list_duties(town, Occasion::Doctor);
        let [stale] = &duties[..] else { panic!("{duties:?}") };
        assert_eq!((stale.check, count_alarms(&town.data)), (Check::Backup, sent));

        let officer = town.staff(StaffRole::County, town.root);
        officer.get("/work").ok().says(&stale.found.zh).says("处理系统故障");
        officer.get("/operator").ok().says(&stale.found.zh).says(&stale.advice.zh);
        town.staff(StaffRole::Township, town.township).get("/work").ok().hides(&stale.found.zh);
        for _ in 0..2 {
            list_duties(town, Occasion::Daily);
            assert_eq!(count_alarms(&town.data), sent + 1);
        }

        let rename = |name: &'static str| {
            town.write(move |tx| {
                tx.execute(
                    "UPDATE place SET name = $2 WHERE county_id = $1 AND code = '429990101202'",
                    store::args![name],
                )?;
                Ok(tx.commit_unaudited(store::UnauditedWriteReason::Index, ()))
            });
            list_duties(town, Occasion::Daily).iter().any(|one| one.check == Check::Record)
        };
        assert!(rename("改过的村"));
        officer.get("/work").says("恢复时会被拒绝");
        assert!(!rename("梨园村"));
        officer.get("/work").omits("health-record-altered");
        assert_eq!(count_alarms(&town.data), sent + 1, "at most one message an hour");

        town.wait_minutes(61);
        assert!(rename("改过的村"));
        assert_eq!(count_alarms(&town.data), sent + 2);
    });
}

#[test]
fn the_english_of_another_program_is_folded_away_on_sqlite() {
    let town = Town::on_sqlite();
    let found =
        civic::health::ToBilingualText::to_bilingual_text(&"没有复制成功：rsync: connection unexpectedly closed");
    let finding = Finding {
        check: Check::Mirror,
        grade: civic::health::Severity::Wrong,
        found,
        advice: Default::default(),
        county: None,
    };
    let report =
        civic::health::HealthReport { checked_at: town.now().millis(), findings: vec![finding], ..Default::default() };
    let today = town.today();
    town.write(move |tx| {
        store::health::save_report(tx, &report, today)?;
        Ok(tx.commit_unaudited(store::UnauditedWriteReason::Backup, ()))
    });

    for path in ["/work", "/operator"] {
        let page = town.staff(StaffRole::County, town.root).get(path).ok().says("没有复制成功：见原文");
        assert!(page.html().contains("<p class=\"say\">没有复制成功：rsync: connection"));
    }
}
