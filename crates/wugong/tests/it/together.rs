//! Works that neighbours do and watch together: a day to sign up for, milestones with pictures, a spoken diary.

use crate::harm_helper::person;
use crate::page::Visitor;
use crate::project::building;
use crate::resolution::photo;
use crate::town::{Town, on_both};
use civic::build::milestone::{self, Milestone};
use civic::build::project::{Project, ProjectState};
use civic::build::works::{DiaryNoteForm, create_diary_note_with_audio};
use civic::id::ProjectId;
use civic::people::standing::StaffRole;
use civic::record::AuditVerb;
use store::files::{FileKind, FileRow};

/// For the scene: a spoken note, a milestone that it reached and one that is planned. Answers the beginnings of routes with their samples.
pub fn laid(town: &Town, project: &str) -> Vec<(&'static str, String)> {
    let project = ProjectId::parse(project.trim_start_matches("/projects/")).unwrap();
    let digest = town.app.setup().files.save(&crate::need::sound()).unwrap();
    town.deed(move |deed| {
        let (today, now) = (deed.today, deed.now);
        let project = Project { state: ProjectState::Building, ..deed.get(project)? };
        let media_type = "audio/wav".to_owned();
        let file =
            FileRow { id: deed.new_id(), digest, media_type, bytes_len: 700, kind: FileKind::Voice, created_at: now };
        store::files::insert(deed.tx, &file)?;
        let (progress, quality, safety, material, seen) = ("", "", "", "", "");
        let form = DiaryNoteForm { on: Some(today), line: None, progress, quality, safety, material, seen, photos: 0 };
        let note =
            create_diary_note_with_audio(&project, &form, (Vec::new(), Some(file.id)), (deed.new_id(), now, today))
                .unwrap();
        deed.insert(&note, AuditVerb::Create)?;
        let [dug, paved]: [Milestone; 2] = ["挖槽", "铺路"].map(|what| {
            milestone::plan_milestone(&project, &[], (what, today.plus_days(30)), (deed.new_id(), today)).unwrap()
        });
        deed.insert(&dug.mark_reached(&note).unwrap(), AuditVerb::Create)?;
        deed.insert(&paved, AuditVerb::Create)?;
        Ok(vec![
            ("/milestones/{id}/check", format!("/milestones/{}/check", dug.id)),
            ("/milestones/{id}", format!("/milestones/{}", paved.id)),
            ("/works/{id}", format!("/works/{}", note.id)),
        ])
    })
}

fn rows(town: &Town, sql: &'static str) -> i64 {
    town.read(move |tx| tx.fetch_number(sql, &[]))
}

fn first(who: &Visitor, page: &str, link: &str) -> String {
    who.get(page).ok().links(link).remove(0)
}

#[test]
fn a_day_of_works_is_taken_by_choice_left_without_a_trace_and_becomes_a_gift_once() {
    on_both(|town| {
        let (who, _, project) = building(town);
        let form =
            who.get(&format!("{project}/milestones")).ok().open("/projects/{id}/roster").ok().form_ending("/roster");
        let form = form.set("task", "抬石头").set("from", "2026-05-09").set("every", "week").set("times", "3");
        let roster = form.send().is(303).location().to_owned();
        let [comes, leaves] = ["葛长山", "陈秀英"].map(|name| town.resident(person(town, name)));
        comes.get("/p/429990101201-H01").ok().says("抬石头");
        let entries = || rows(town, "SELECT COUNT(*) FROM entry WHERE county_id = $1");
        let before = entries();
        for one in [&comes, &leaves] {
            crate::manage::turn(&one.get(&roster).ok().says("5月16日"), "/take").send().is(303);
        }
        town.visitor().get(&roster).ok().says("够了").hides("葛长山");
        crate::manage::turn(&leaves.get(&roster).ok(), "/leave").send().is(303);
        assert_eq!((entries(), rows(town, "SELECT COUNT(*) FROM sign_up WHERE county_id = $1")), (before, 1));
        comes.get(&format!("{roster}/worked")).ok().says("没有可以记的日期");

        town.at("2026-05-10 9:00");
        who.get(&roster).ok().hides("葛长山").hides("5月9日");
        let form = comes.get("/mine").ok().open("/rosters/{id}/worked").ok().form_ending("/worked").set("days", "0.5");
        // Somebody who did not sign up cannot enter the day.
        let (slot, key) = (form.value("slot").unwrap().to_owned(), town.id::<()>().to_string());
        let fields = [("csrf", leaves.csrf()), ("form", key), ("slot", slot), ("days", "1".to_owned())];
        leaves
            .post(&form.action, &fields.each_ref().map(|(name, value)| (*name, value.as_str())))
            .says("您没有报这一次");
        form.send().is(303).follow().ok().says("等另一个人确认").says("没有可以记的日期");
        form.clone().in_second_tab(town).send().says("这一天已经记过了");
        comes.get("/mine").ok().omits("roster-worked-mine");
        let supervision = town.staff(StaffRole::Supervision, town.village);
        crate::contribution::confirm(&supervision, &first(&supervision, &format!("{project}/gifts"), "抬石头"));
        town.visitor().get(&format!("{project}/book")).ok().says("抬石头").says("0.5").hides("葛长山");

        // The end of the works closes the roster and calls off the later days.
        who.get(&format!("{project}/state")).ok().form_ending("/built").send().is(303);
        town.visitor().get(&roster).ok().says("报名已结束").says("本次已取消");
        assert_eq!(crate::open::json(town, &format!("/api/v1{roster}"))["project"], format!("/api/v1{project}"));
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_milestone_is_reached_by_voice_and_photo_sent_back_by_the_monitors_and_told_on_the_matter() {
    on_both(|town| {
        let (who, passed, project) = building(town);
        let (page, matter, anybody) =
            (format!("{project}/milestones"), format!("/m/{}", passed.number), town.visitor());
        let plan = |what: &str, day: &str| who.get(&page).ok().form(&page).set("what", what).set("day", day).send();
        plan("路基", "2026-05-08").is(303);
        plan("路面", "2026-05-20").is(303);
        plan("路基", "2026-05-09").is(422).shows("refusal-milestone-twice");
        plan("护栏", "2026-05-01").is(422).says("之间的日期");
        anybody.get(&matter).ok().says("2步做完了0步，下一步是“路基”");
        let (group, monitor) = town.office("西巷监督小组", town.village);
        crate::responsibility::assign(&who, &project, "check", group).is(303);

        town.at("2026-05-10 18:00");
        anybody.get(&page).ok().says("已超2天").says("西巷监督小组");
        let diary = || {
            who.get(&first(&who, &page, "完成或调整"))
                .ok()
                .open("/projects/{id}/works/new")
                .ok()
                .form_ending("/works/new")
        };
        diary().send().is(422).says("请填写这一项");
        let spoken = diary().upload("say", "v.wav", "audio/wav", &crate::need::sound()).upload(
            "photo",
            "a.jpg",
            "image/jpeg",
            &photo(4),
        );
        assert_eq!(spoken.send().is(303).location(), spoken.send().is(303).location());
        anybody.get(&matter).ok().says("2步做完了1步，下一步是“路面”");
        assert!(anybody.get(&page).ok().html().contains("/photo/1?size=thumb"));

        // Only the diary's keepers hear the recording. Its words pass the check of public texts, and then it goes.
        anybody.get(&format!("{project}/works")).ok().shows("works-spoken");
        let note = first(&who, &format!("{project}/works"), "把录音整理成文字");
        anybody.get(&format!("{note}/voice")).is(303);
        who.get(&format!("{note}/voice")).ok();
        let heard = |words: &str| who.get(&note).ok().form_ending("/transcript").set("heard", words).send();
        assert_ne!(heard("有事打13977001234").status, 303);
        heard("路基挖好了").is(303);
        anybody.get(&page).ok().says("路基挖好了");
        assert_eq!(rows(town, "SELECT COUNT(*) FROM file WHERE county_id = $1 AND kind = 'voice'"), 0);

        // The group finds the step in its own list. It writes in the diary, but reaches no step itself.
        monitor.get(&format!("{project}/works/new")).ok().omits("works-milestone");
        let check = first(&monitor, &page, "提交检查结果");
        assert!(monitor.get("/work/organisation").ok().html().contains(&check));
        who.get(&check).is(403);
        let verdict = |is: &str, remark: &str| {
            monitor.get(&check).ok().form(&check).set("verdict", is).set("remark", remark).send()
        };
        verdict("rework", "").is(422).says("请填写这一项");
        verdict("rework", "东头没压实").is(303);
        anybody.get(&page).ok().says("要求返工：东头没压实").says("2步做完了0步");
        let step = who.get(&first(&who, &page, "完成或调整")).ok();
        step.form_ending("/move").set("day", "2026-05-12").set("reason", "要重新压").send().is(303);
        diary().set("progress", "东头重新压过了").send().is(303);
        verdict("sound", "").is(303);
        let step = who.get(&first(&who, &page, "完成或调整")).ok();
        step.form_ending("/drop").set("why", "改到明年").send().is(303);
        anybody.get(&page).ok().says("原定5月8日").says("西巷监督小组5月10日看过，没有问题").says("改到明年");
        anybody.get(&matter).ok().says("1步都做完了");
        assert_eq!(town.verify().problems, []);
    });
}
