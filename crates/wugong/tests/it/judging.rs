//! Score sheets and the yearly appraisal.

use crate::field_survey::{host_form, recount};
use crate::page::{Form, Visitor};
use crate::resolution::committee;
use crate::town::{Town, on_both};
use civic::lifecycle::picture::Picture;
use civic::people::standing::StaffRole;
use civic::record::AuditVerb;
use count::survey::scores::ScoreSheet;
use store::files::{self, FileKind, FileRow};
use surveys::jury::{JudgeIdentity, Jury};
use surveys::survey::{Subject, Survey, SurveyHost, SurveyTemplate};

const CRITERIA: &str = "实惠 60\n长久 40";

/// The county's selection so many days after its opening: entries end on day 1, marks on day 2, and it is posted on day 4.
pub fn selection_on_day(town: &Town, day: i32) -> String {
    let (first, chance) = (town.today().plus_days(-day), &mut town.chance());
    let host =
        SurveyHost { place: town.root, role: StaffRole::County, organisation: None, name: "青渡县".to_owned() };
    let jury = Jury {
        criteria: vec![("实惠".to_owned(), 100)],
        is_for_villages: true,
        entries_until: Some(first.plus_days(1)),
        ..Jury::default()
    };
    let draft = Survey::new_draft(SurveyTemplate::Selection, &host, (town.id(), town.now(), first))
        .with_title("评特色")
        .unwrap();
    let judges = ["甲", "乙", "丙"].map(|name| (JudgeIdentity::Paper, name.to_owned()));
    let open =
        draft.with_days(first, first.plus_days(2), first).unwrap().open_with_jury(jury, &judges, "", chance).unwrap();
    let mut one = open.enter(Subject::new(town.village, "夜话".to_owned()), first, chance).unwrap();
    if day > 2 {
        let on = first.plus_days(3);
        one = one.record_site_visit(0, (on, "看了".to_owned()), on).unwrap();
        one = (0..3)
            .try_fold(one, |it, judge| it.record_sheet((judge, 0), ScoreSheet::Marks(vec![Some(8)]), true, on))
            .unwrap()
            .count_sheets("", on)
            .unwrap();
    }
    if day > 3 {
        one = one.post_chosen(&[(0, "大家都来".to_owned())].into(), first.plus_days(4)).unwrap();
    }
    town.deed(move |deed| deed.insert(&one, AuditVerb::Create).map(|()| format!("/surveys/{}", one.id)))
}

pub fn add_picture(town: &Town, number: &str) {
    let number = civic::lifecycle::code::PublicNumber::parse(number).unwrap();
    let mut photo = std::io::Cursor::new(Vec::new());
    image::RgbImage::new(32, 32).write_to(&mut photo, image::ImageFormat::Jpeg).unwrap();
    let digest = town.app.setup().files.save(photo.get_ref()).unwrap();

    town.deed(move |deed| {
        let file = FileRow {
            id: deed.new_id(),
            digest,
            media_type: "image/jpeg".to_owned(),
            bytes_len: 1,
            kind: FileKind::Photo,
            created_at: deed.now,
        };
        files::insert(deed.tx, &file)?;
        let mut one = store::lifecycle::matter::get_by_number(deed.tx, &number)?;
        one.before = Some(Picture { file: file.id, on: deed.today, need: None });
        deed.update(&one, AuditVerb::Change).map(drop)
    });
}

fn sheet(judge: &Visitor, survey: &str, subject: &str) -> Form {
    judge.get(&format!("{survey}/score")).ok().click(subject).ok().form_ending("/score")
}

pub fn marked(town: &Town, form: Form, mark: &str) -> Form {
    let form = form.insist("interest", "no").set("mark-1", mark).set("mark-2", mark);
    if form.asks().contains(&"visit") {
        form.set("visited_on", &town.today().to_string()).set("visit", "走了一遍")
    } else {
        form
    }
}

#[test]
fn a_selection_names_only_the_chosen_and_no_score() {
    on_both(|town| {
        let host = town.staff(StaffRole::Township, town.township);
        let local = town.staff_account(StaffRole::Supervision, town.village);
        let offices = ["水管站", "供电所", "小学"].map(|name| town.office(name, town.township));
        let form = host
            .get("/surveys/new")
            .open("/surveys/new?template=selection")
            .form("/surveys/new")
            .set("title", "评特色")
            .set("level", "village")
            .set("bar", "70");
        let form = form
            .set("entries_until", "2026-04-14")
            .set("until", "2026-04-16")
            .set("paper_judges", "邻镇代表")
            .tick("judges", &local.to_string());
        let form = offices.iter().fold(form, |form, (id, _)| form.tick("judges", &id.to_string()));
        form.clone().set("criteria", "实惠 60\n长久 39").send().is(422).says("加起来是99");
        let survey = form.set("criteria", CRITERIA).send().is(303).location().to_owned();
        offices[0].1.get("/work/organisation").shows("work-kind-jury_seat");
        town.signed_in(local).get("/work").shows("work-kind-jury_seat");

        let entrants = [(town.village, "屋场夜话"), (town.village_2, "一月一清")].map(|(place, name)| {
            let number = town.public_matter(place, "修水沟");
            let who = town.staff(StaffRole::Committee, place);
            let form = who
                .get(&survey)
                .open("/surveys/{id}/entry")
                .form_ending("/entry")
                .set("name", name)
                .set("description", "大家商量着办");
            let form = form.clone().tick("evidence", &form.first("evidence"));
            form.send().is(422).shows("survey-evidence-no-photo");
            add_picture(town, &number);
            form.clone().set("name", "全镇第一名").send().is(422);
            form.send().is(303);
            who
        });
        host.get(&format!("{survey}/entry")).is(403);

        town.at("2026-04-15 9:00");
        let own_place = sheet(&town.signed_in(local), &survey, "屋场夜话");
        own_place
            .smuggle("interest", "no")
            .smuggle("mark-1", "10")
            .smuggle("mark-2", "10")
            .send()
            .is(303)
            .follow()
            .says("回避");
        offices[0].1.get("/work").follow().says("评特色");
        marked(town, sheet(&offices[0].1, &survey, "屋场夜话"), "11").send().is(422).shows("survey-mark-range");
        // The first judge is partisan.
        for (judge, marks) in
            offices.iter().map(|it| &it.1).chain([&host]).zip([["0", "10"], ["8", "6"], ["9", "6"], ["9", "7"]])
        {
            for (name, mark) in ["屋场夜话", "一月一清"].into_iter().zip(marks) {
                marked(town, sheet(judge, &survey, name), mark).send().is(303);
            }
        }
        marked(town, sheet(&host, &survey, "一月一清"), "10").send().is(422).shows("refusal-survey-typed");
        host.get(&format!("{survey}?file=input")).is(404);
        entrants[0].get(&format!("{survey}/score")).is(403);

        town.at("2026-04-17 9:00");
        let post = host_form(&host, &survey, "/close").send().is(303).follow().hides("85.0").form_ending("/post");
        post.clone().set("reason-0", "全镇第一名").send().is(422);
        post.set("reason-0", "人人说得上话").send().is(303);
        town.visitor().get(&format!("{survey}?file=result")).is(404);
        recount(&town.staff(StaffRole::Auditor, town.root), &survey, "result.json");
        let anybody = town.visitor();
        anybody.get(&survey).says("屋场夜话").hides("85.0");
        for path in [
            survey.clone(),
            format!("{survey}/sheet"),
            format!("{survey}?file=input"),
            format!("/api/v1{survey}"),
            "/brands".to_owned(),
        ] {
            assert!(!anybody.get(&path).html().contains("一月一清"), "{path}");
        }
        entrants[0].get(&format!("{survey}/entry")).says("得85.0分");
        entrants[1].get(&format!("{survey}/entry")).says("得65.0分").hides("85.0");
        anybody
            .get(&survey)
            .open("/surveys/{id}/object")
            .form_ending("/object")
            .set("text", "夜话只开过一回")
            .send()
            .is(303);
        let slip = host.get(&format!("{survey}/object-for")).ok().form_ending("/object-for");
        slip.set("channel", "paper").set("text", "没见过夜话").send().is(303);

        town.at("2026-05-03 9:00");
        host.get(&format!("{survey}/keep")).shows("refusal-survey-objections-open");
        anybody.get("/brands").hides("屋场夜话");
        let mut objections = host.get("/work?kind=selection_objection").links("");
        objections.retain(|to| to.starts_with("/objections/"));
        objections.dedup();
        assert_eq!(objections.len(), 2);
        for objection in objections {
            entrants[0].get(&objection).is(403);
            let form = host.get(&objection).ok().form(&objection);
            form.set("outcome", "stays").set("answer", "查了记录，开过六回").send().is(303);
        }
        host_form(&host, &survey, "/confirm").send().is(303);
        for path in ["/brands", "/p/429990101201", "/p/429990000000"] {
            anybody.get(path).ok().says("屋场夜话").hides("一月一清");
        }
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_drawn_panel_scores_the_works_the_builder_answers_and_a_third_party_signs() {
    on_both(|town| {
        let (staff, supervisor, number, _) = crate::acceptance::finished(town);
        let (people, panel) = (crate::survey::households(town, 4), crate::panel::made(&staff, &number));
        let [(builder_id, builder), (school_id, school)] =
            ["施工队", "职校"].map(|name| town.office(name, town.township));
        crate::responsibility::assign(&staff, &format!("/m/{number}"), "do", builder_id.to_string()).is(303);
        let begin = |template| supervisor.get(&format!("/surveys/new?template={template}&matter={number}")).ok();
        begin("works").shows("survey-no-panel");
        for who in &people[..3] {
            who.get(&panel).form_ending("/join").send().is(303);
        }
        town.at("2026-07-03 9:00");
        host_form(&staff, &panel, "/lists").send().is(303);
        town.at("2026-07-07 9:00");
        host_form(&staff, &panel, "/draw").set("number", "123").send().is(303);
        let plan = |template| begin(template).form("/surveys/new").set("criteria", CRITERIA).set("until", "2026-07-08");
        let works = plan("works")
            .set("judges", panel.rsplit('/').next().unwrap())
            .set("bar", "60")
            .send()
            .is(303)
            .location()
            .to_owned();
        for outsider in [&staff, &people[3], &builder] {
            outsider.get(&format!("{works}/score")).is(403);
        }
        for (who, mark) in people.iter().zip(["4", "5", "9"]) {
            marked(town, sheet(who, &works, "还没打"), mark).send().is(303);
        }

        plan("third_party")
            .forge("judges", &builder_id.to_string())
            .send()
            .is(422)
            .shows("survey-third-party-interested");
        let report = plan("third_party").set("judges", &school_id.to_string()).send().is(303).location().to_owned();
        let signed = marked(town, sheet(&school, &report, "还没打"), "7").set("finding", "厚度够，沟偏浅");
        signed.clone().forge("interest", "").send().is(422).shows("survey-independence-missing");
        signed.send().is(303);
        town.visitor().get(&report).says("职校署名声明").says("沟偏浅").says("总分70");

        town.at("2026-07-09 9:00");
        host_form(&supervisor, &works, "/close").send().is(303).follow().says("得50.0分，没有达标").hides("柳春");
        staff.get(&works).omits("survey-reply-save");
        builder.get("/work").follow().shows("survey-template-works");
        builder.get(&works).form_ending("/reply").set("reply", "下周返工").send().is(303);
        town.visitor().get(&works).says("施工方答复：下周返工");
        assert!(town.visitor().get(&format!("/m/{number}")).links("").contains(&works));
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_second_incompetent_in_a_row_gives_the_township_a_duty_and_ends_no_office() {
    on_both(|town| {
        crate::meeting::lane(town, 6);
        let number = crate::meeting::topic(town).1;
        let accounts = [
            (StaffRole::Committee, town.village),
            (StaffRole::Supervision, town.village),
            (StaffRole::Township, town.township),
        ]
        .map(|(post, at)| town.staff_account(post, at));
        committee(town).get("/surveys/new?template=appraisal").is(403);
        let mut survey = String::new();
        for month in ["2026-04", "2026-11"] {
            town.at(&format!("{month}-12 18:00"));
            let ([staff, host, township], day) = (accounts.map(|id| town.signed_in(id)), &format!("{month}-24"));
            township.get("/work?kind=appraisal_follow_up").omits("survey-template-appraisal");
            let call = crate::meeting::call_form(&staff, &number, &town.today().to_string(), day)
                .set("mode", "villagers_assembly.household")
                .send()
                .is(303);
            let (meeting, form) = (
                crate::meeting::address(&call),
                host.get("/surveys/new").open("/surveys/new?template=appraisal").form("/surveys/new"),
            );
            let keep = form
                .clone()
                .set("meeting", &form.first("meeting"))
                .send()
                .is(303)
                .follow()
                .shows("survey-appraisal-after-meeting");
            keep.open("/surveys/{id}/sheet").shows("survey-grade-3").hides("葛长");
            town.at(&format!("{day} 19:30"));
            let room = |end| staff.get(&format!("{meeting}/roll")).form_ending(end);
            room("/open").set("chair", "葛家老大").set("recorder", "柳会计").send().is(303);
            crate::room::come(&staff, &meeting, 6);
            room("/close").send().is(303);
            let empty = host.get(&keep.path).form_ending("/close");
            let votes = empty.asks().into_iter().fold(empty.clone(), |form, name| {
                form.set(name, if name.starts_with("votes") { "1" } else { "competent" })
            });
            votes.clone().set("votes-0-4", "4").send().is(422).says("到会6人");
            votes.clone().set("outcome-0", "incompetent").send().is(422).shows("refusal-survey-outcome-against-votes");
            survey = votes.set("votes-0-4", "3").set("outcome-0", "incompetent").send().is(303).location().to_owned();
        }
        let [staff, _, township] = accounts.map(|id| town.signed_in(id));
        township.get("/work?kind=appraisal_follow_up").shows("survey-template-appraisal");
        township
            .get(&survey)
            .says("连续两次不称职")
            .form_ending("/reply")
            .set("reply", "下月补选")
            .send()
            .is(303)
            .follow()
            .says("乡镇的处理：下月补选");
        staff.get(&format!("/meetings/new?matter={number}")).ok();
        assert_eq!(town.verify().problems, []);
    });
}
