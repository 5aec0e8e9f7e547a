//! Everything that waits reaches the people whose turn it is, and leaves when it is done.

use crate::harm_quiet_hours::sent_at;
use crate::page::Visitor;
use crate::resolution::committee;
use crate::town::{Town, on_both};
use crate::work_list::rows;
use crate::{acceptance, contribution, conversation, need, panel, poll, project, survey};
use civic::id::{PlaceId, ResidentId};
use civic::people::place::Place;
use civic::people::standing::StaffRole;
use civic::record::AuditVerb;
use civic::rules::DecisionBody;
use civic::token::StrEnum;
use civic::wait::PendingTaskKind;
use store::UnauditedWriteReason;
use store::record::verify::VerifyProblem;
use wugong::work::Worker;

/// The reader's own lines of one kind.
fn own(who: &Visitor, kind: &str) -> Vec<String> {
    rows(&who.get(&format!("/work?tab=all&who=me&kind={kind}")).ok())
}

/// The chances on a home page, each with whether the reader took part.
fn chances(town: &Town, place: PlaceId, resident: Option<ResidentId>) -> Vec<(PendingTaskKind, bool)> {
    let today = town.today();
    let waits = town.read(move |tx| store::wait::list_for_home_page(tx, place, resident, today));
    waits.into_iter().filter(|wait| wait.role.is_none()).map(|wait| (wait.kind, wait.took_part)).collect()
}

#[test]
fn a_vote_waits_for_each_household_then_for_the_committee_then_for_the_worker() {
    on_both(|town| {
        town.at("2026-04-12 10:00");
        let [she, he] =
            ["南巷1号", "南巷2号"].map(|house| town.villager(town.hamlet, town.household(town.hamlet, house), "柳春"));
        survey::settle(town, 12);
        let vote = poll::made(&committee(town), &town.public_matter(town.hamlet, "西巷排水"));
        poll::vote(&town.resident(she), &vote, &[1]).is(303);
        assert_eq!(chances(town, town.hamlet, Some(she)), [(PendingTaskKind::PollVote, true)]);
        assert_eq!(chances(town, town.hamlet, Some(he)), [(PendingTaskKind::PollVote, false)]);
        assert_eq!(chances(town, town.village, None), [(PendingTaskKind::PollVote, false)]);
        assert!(chances(town, town.hamlet_2, None).is_empty() && own(&committee(town), "poll_count").is_empty());
        town.at("2026-07-12 10:00");
        assert!(chances(town, town.hamlet, Some(he)).is_empty());
        assert!(own(&committee(town), "poll_count")[0].contains("class=\"over\""));
        Worker::new(town.app.clone()).run_end_of_day_transitions().unwrap();
        assert!(own(&committee(town), "poll_count").is_empty());
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_gift_names_its_receipt_and_who_may_confirm_it() {
    on_both(|town| {
        let (who, _, project) = project::building(town);
        let second = town.staff(StaffRole::Supervision, town.village);
        let gift = contribution::entered(&who, &project, "1000");
        assert!(own(&who, "gift_confirm").is_empty());
        let theirs = rows(&who.get("/work?kind=gift_confirm").ok().shows("work-barred"));
        assert!(theirs[0].contains("柳监委"), "{theirs:?}");
        assert!(own(&second, "gift_confirm")[0].contains("收据0012"));
        town.staff(StaffRole::Township, town.township).get("/work?kind=gift_confirm").ok().hides("收据0012");
        contribution::confirm(&second, &gift);
        assert!(own(&second, "gift_confirm").is_empty());
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn finished_works_pass_from_list_to_list_until_their_account_is_due() {
    on_both(|town| {
        let (who, second, _, project) = acceptance::finished(town);
        assert!(own(&who, "project_accept").len() == 1 && own(&who, "matter_build").is_empty());
        acceptance::laid(town, &project);
        assert!(own(&who, "project_accept").is_empty());
        who.get("/work?kind=defect_mend")
            .ok()
            .says("盖板")
            .open("/projects/{id}/acceptance")
            .ok()
            .form_ending("/mended")
            .send()
            .is(303);
        second
            .get("/work?kind=defect_recheck")
            .ok()
            .open("/projects/{id}/acceptance")
            .ok()
            .form_ending("/rechecked")
            .send()
            .is(303);
        assert_eq!(own(&who, "account_write").len(), 1);
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn statements_panels_surveys_and_rectifications_reach_the_committee() {
    on_both(|town| {
        town.at("2026-04-12 10:00");
        let people = survey::households(town, 12);
        let (who, number) = (committee(town), town.public_matter(town.hamlet, "西巷排水"));
        let talk = conversation::made(&who, &number);
        assert!(own(&who, "statement_look").is_empty());
        people[0]
            .get(&format!("{talk}/answer"))
            .ok()
            .form_ending("/statement")
            .set("text", "从后山绕一条沟")
            .send()
            .is(303);
        who.get("/work?tab=all&kind=statement_look")
            .ok()
            .hides("后山")
            .open("/conversations/{id}/keep")
            .ok()
            .says("从后山绕一条沟");
        panel::made(&who, &number);
        panel::listed(town, &who, &number);
        survey::made(town, &who, &number);
        survey::noted(&who, &number);
        assert!(own(&who, "survey_count").is_empty() && own(&who, "panel_list").is_empty());
        town.at("2026-06-20 10:00");
        let who = committee(town);
        for kind in ["panel_list", "panel_draw", "survey_count", "rectify"] {
            assert_eq!(own(&who, kind).len(), 1, "{kind}");
            let row = rows(&who.get(&format!("/work?tab=all&kind={kind}")).ok()).remove(0);
            assert!(!row.contains("查看"), "{row}");
            who.get(row.split("href=\"").nth(1).unwrap().split('"').next().unwrap()).ok();
        }
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn an_urgent_need_comes_first_and_only_handlers_read_a_raisers_words() {
    on_both(|town| {
        town.at("2026-04-12 21:00");
        town.passed(DecisionBody::GroupMeeting, "2026-04-12", 35);
        need::filled(&town.visitor(), "电线掉在路上", "村口").send().is(303);
        let who = committee(town);
        assert!(own(&who, "need_sort")[0].contains("电线掉在路上"));
        assert!(!who.get("/work.csv?tab=all").ok().html().contains("电线"));
        town.staff(StaffRole::Township, town.township).get("/work?tab=all").ok().says("新反映").hides("电线");
        need::filled(&town.visitor(), "沟边塌了", "村口").set("concern", "danger").send().is(303);
        assert!(rows(&who.get("/work?tab=soon").ok())[0].contains("沟边塌了"));
    });
}

#[test]
fn the_work_of_a_merged_hamlet_moves_to_its_successor() {
    on_both(|town| {
        town.at("2026-04-12 21:00");
        town.passed(DecisionBody::GroupMeeting, "2026-04-12", 35);
        let list = || committee(town).get("/work?tab=all&at=429990101201-H02").ok();
        list().hides("西巷水泥路");
        let (old, new) = (town.hamlet, town.hamlet_2);
        town.deed(move |deed| {
            let ended = Place { valid_until: Some(deed.today), became: Some(new), ..deed.get(old)? };
            deed.update(&ended, AuditVerb::Change)
        });
        list().says("西巷水泥路");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn verify_finds_lost_altered_and_stray_waits_and_migrate_mends_them() {
    on_both(|town| {
        town.at("2026-04-12 21:00");
        town.passed(DecisionBody::GroupMeeting, "2026-04-12", 35);
        let run = |sql: &'static str| {
            town.write(move |tx| {
                tx.execute(sql, &[]).map(|rows| tx.commit_unaudited(UnauditedWriteReason::Nothing, rows))
            })
        };
        for (damage, found) in [
            ("DELETE FROM wait WHERE county_id = $1 AND kind = 'resolve'", 1),
            ("UPDATE wait SET due_on = '2030-01-01' WHERE county_id = $1 AND kind = 'resolve'", 1),
            ("UPDATE wait SET noun_id = county_id WHERE county_id = $1 AND kind = 'resolve'", 2),
        ] {
            assert_eq!(run(damage), 1);
            let problems = town.verify().problems;
            assert!(
                problems.len() == found && matches!(problems[0], VerifyProblem::Index { table: "wait", .. }),
                "{problems:?}"
            );
            run("INSERT INTO wait_unfilled (county_id) VALUES ($1)");
            assert_eq!(store::migrate::list_pending(&town.db).unwrap(), ["0160_wait"]);
            store::migrate::migrate(&town.db, None, town.now()).unwrap();
            assert!(store::migrate::list_pending(&town.db).unwrap().is_empty());
            assert_eq!(town.verify().problems, []);
        }
    });
}

#[test]
fn the_digest_goes_once_a_week_by_day_and_only_to_the_post_that_owes() {
    on_both(|town| {
        town.at("2026-04-12 21:00");
        town.passed(DecisionBody::GroupMeeting, "2026-04-12", 35);
        let account = town.staff_account(StaffRole::Committee, town.village);
        let set = |who: Visitor, phone: &str| {
            who.get("/mine").ok().open("/work/digest").ok().form("/work/digest").set("phone", phone).send()
        };
        set(town.signed_in(account), "139").is(422).says("11位");
        set(town.signed_in(account), "13900001234").is(303);
        set(town.staff(StaffRole::Township, town.township), "13900005678").is(303);
        let sent = |day: &str| {
            town.at(&format!("{day} 0:10"));
            Worker::new(town.app.clone()).queue_digests().unwrap();
            assert!(sent_at(town, &format!("{day} 0:11")).is_empty());
            sent_at(town, &format!("{day} 8:00"))
        };
        let first = sent("2026-04-13");
        assert!(first.len() == 1 && first[0].contains("件") && !first[0].contains("西巷"), "{first:?}");
        assert_eq!((sent("2026-04-19").len(), sent("2026-04-20").len()), (0, 1));
        set(town.signed_in(account), "").is(303);
        assert!(sent("2026-04-28").is_empty());
    });
}

#[test]
#[ignore = "ci: generates the demo"]
fn every_button_in_the_demos_work_lists_opens_a_page() {
    let (town, _) = crate::demo::shared();
    let mut opened = std::collections::BTreeSet::new();
    for (_, role) in town.visitor().at_host("demo.test").get("/demo").ok().form("/demo").buttons() {
        let who = town.visitor().at_host("demo.test");
        if who.get("/demo").ok().form("/demo").press("role", role).is(303).location() != "/work" {
            continue;
        }
        for kind in PendingTaskKind::ALL.iter().map(|kind| kind.as_str()) {
            let lines = match who.get(&format!("/work?tab=all&kind={kind}")) {
                // An organisation has a list of its own, which the stories of terms follow.
                own if own.header("location") == Some("/work/organisation") => break,
                list => rows(&list.ok()),
            };
            for href in lines.iter().take(2).filter_map(|line| line.split("href=\"").nth(1)?.split('"').next()) {
                let status = who.get(href).status.as_u16();
                assert!(status < 400, "{role}, {kind}: {href} answers {status}");
                opened.insert(kind);
            }
        }
    }
    assert!(opened.len() > 25, "{opened:?}");
}
