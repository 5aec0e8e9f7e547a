//! Acceptance over HTTP: planned against actual, the signed paper, a second person, defects, and the end of the stage.

use crate::page::{Form, Visitor};
use crate::project::building;
use crate::resolution::photo;
use crate::town::{Town, on_both};
use civic::build::acceptance::{
    AcceptanceForm, AcceptanceLevel, AcceptanceLineForm, AcceptanceState, AcceptanceVerdict, DefectForm,
    create_acceptance_with_defects,
};
use civic::build::project::{Project, ProjectState};
use civic::id::ProjectId;
use civic::people::standing::StaffRole;
use civic::record::AuditVerb;
use store::files::{FileKind, FileRow};

/// An acceptance with a paper and a defect for a project, whatever its state; the paths of both without what follows.
pub fn laid(town: &Town, project: &str) -> (String, String) {
    let project = ProjectId::parse(project.trim_start_matches("/projects/")).unwrap();
    let (now, today, ids) = (town.now(), town.today(), (town.id(), town.id(), town.id()));
    let folder = town.app.setup().files.clone();
    let digest = folder.save(&photo(11)).unwrap();
    town.deed(move |deed| {
        let read = deed.get(project)?;
        let built = Project { state: ProjectState::Built, ..read };
        let (id, media_type) = (ids.0, "image/jpeg".to_owned());
        let file = FileRow { id, digest, media_type, bytes_len: 700, kind: FileKind::Scan, created_at: now };
        store::files::insert(deed.tx, &file)?;
        let amounts = ["120000", "30000", "14", ""];
        let form = AcceptanceForm {
            level: AcceptanceLevel::Village,
            held_on: Some(today),
            lines: amounts.map(|amount| AcceptanceLineForm { quantity: "", amount }).to_vec(),
            quality: "平整",
            members: "监督小组",
            opinion: ("", ""),
            verdict: AcceptanceVerdict::Conditional,
            defects: vec![DefectForm { what: "盖板", due_on: Some(today), owner: "施工队" }],
            papers: 1,
        };
        let with = (ids.1, None, now, today);
        let (one, defects) =
            create_acceptance_with_defects(&built, &form, vec![file.id], &[], with, &mut || ids.2).unwrap();
        let one = civic::build::acceptance::Acceptance { state: AcceptanceState::Confirmed, ..one };
        deed.insert(&one, AuditVerb::Create)?;
        deed.insert(&defects[0], AuditVerb::Create)?;
        Ok((format!("/acceptances/{}", one.id), format!("/defects/{}", defects[0].id)))
    })
}

/// Everything of an acceptance but its verdict.
pub fn said(form: Form) -> Form {
    form.set("amount-1", "118,000.50")
        .set("amount-2", "30000")
        .set("quantity-2", "360米")
        .set("amount-3", "14.5")
        .set("quantity-4", "22方")
        .set("quality", "路面平整，沟通水")
        .set("members", "村委会主任、监督小组三人")
        .set("content", "40")
        .set("asked", "46")
        .upload("photo", "paper.jpg", "image/jpeg", &photo(21))
}

/// The form of an acceptance of a project whose works are finished.
pub fn form(who: &Visitor, project: &str) -> Form {
    who.get(&format!("{project}/acceptance/new")).ok().form_ending("/acceptance/new")
}

/// The road, finished; the committee, supervision, the number of its matter and the path of the project.
pub fn finished(town: &Town) -> (Visitor, Visitor, String, String) {
    let (who, passed, project) = building(town);
    town.at("2026-06-22 10:00");
    who.get(&format!("{project}/state")).ok().form_ending("/built").set("day", "2026-06-20").send().is(303);
    (who, town.staff(StaffRole::Supervision, town.village), passed.number, project)
}

/// Accepts the works on condition. The rows for defects come with the answer to that verdict.
pub fn with_a_defect(form: Form) -> Form {
    let asked = form.set("verdict", "conditional").send().is(422).form_ending("/acceptance/new");
    asked.set("defect-1-what", "盖板缺两块").set("defect-1-due", "2026-07-10").set("defect-1-owner", "施工队")
}

#[test]
fn an_acceptance_is_confirmed_by_another_person_and_passes_with_its_last_defect() {
    on_both(|town| {
        let (who, supervision, number, project) = finished(town);
        let page = format!("{project}/acceptance");
        let anybody = town.visitor();
        let manage = || anybody.get(&format!("/m/{number}/stages/manage")).ok();
        manage().shows("condition-missing");
        let sent = with_a_defect(said(form(&who, &project)));
        let first = sent.send().is(303);
        assert_eq!(sent.send().is(303).location(), first.location(), "the same form once more has no second effect");
        said(form(&who, &project)).set("verdict", "pass").send().is(422).shows("refusal-acceptance-waiting");
        // What only one person found is not for everybody yet.
        anybody.get(&page).ok().shows("acceptance-none").hides("盖板缺两块");
        supervision.get(&page).ok().form_ending("/refuse").send().is(422).says("请填写这一项");
        supervision.get(&page).ok().form_ending("/confirm").send().is(303);
        let shown =
            anybody.get(&page).ok().says("118,000.50元").says("148,000.50元").says("14.5").says("46人里40人满意");
        let shown = shown.says("盖板缺两块").says("7月10日以前").omits("acceptance-paper");
        shown
            .open("/acceptances/{id}/print")
            .ok()
            .shows("acceptance-sheet")
            .says("村民监督小组")
            .says("钱（元）")
            .says("118,000.50");
        supervision.get(&page).ok().open("/acceptances/{id}/paper/{n}").ok();

        // Late on the day after its last, which is the owner's shame and nobody else's.
        town.at("2026-07-11 9:00");
        anybody.get(&page).ok().says("过期了");
        who.get(&page).ok().form_ending("/mended").send().is(303);
        supervision.get(&page).ok().form_ending("/again").send().is(303);
        who.get(&page).ok().form_ending("/mended").send().is(303);
        anybody.get(&project).ok().shows("project-state-built");
        supervision.get(&page).ok().form_ending("/rechecked").send().is(303);
        anybody.get(&page).ok().shows("acceptance-passed").says("复查合格").omits("defect-late");
        anybody.get(&project).ok().shows("project-state-accepted");

        // The stage is done, and the next ones may be opened.
        anybody.get(&format!("/m/{number}/stages/build")).ok().says("已完成");
        anybody.get(&format!("/m/{number}")).ok().shows("acceptance-say-passed").open("/projects/{id}/acceptance").ok();
        assert!(town.verify().problems.is_empty());
    });
}

#[test]
fn whoever_entered_or_mended_does_not_confirm_and_every_gap_of_the_form_is_named() {
    on_both(|town| {
        let (_, supervision, _, project) = finished(town);
        let page = format!("{project}/acceptance");
        // Somebody of the township may enter and may confirm, but not both.
        let township = town.staff(StaffRole::Township, town.township);
        let new = || form(&township, &project);
        said(new()).set("verdict", "conditional").send().is(422).shows("refusal-acceptance-no-defects");
        said(new())
            .set("verdict", "pass")
            .forge("defect-1-what", "盖板")
            .forge("defect-1-owner", "队")
            .send()
            .is(422)
            .shows("refusal-acceptance-defects");
        said(new()).set("verdict", "pass").set("amount-1", "").send().is(422).says("第1项的实际数没有填写");
        said(new()).set("verdict", "pass").set("amount-3", "1.3").send().is(422).says("第3项");
        said(new()).set("verdict", "pass").set("content", "47").send().is(422).shows("refusal-acceptance-opinion");
        said(new()).set("verdict", "pass").set("day", "2026-06-19").send().is(422).says("不能早于6月20日");
        said(new()).set("verdict", "pass").set("day", "2026-06-23").send().is(422).says("这个日期还没有到");
        said(new()).send().is(422).says("请选择一项");
        let bare = new().set("verdict", "pass").set("quality", "好");
        let kept = bare.send().is(422).shows("refusal-acceptance-no-paper");
        assert_eq!(kept.form_ending("/acceptance/new").value("quality"), Some("好"));

        said(new()).set("verdict", "pass").set("content", "9").set("asked", "9").send().is(303);
        let confirm = supervision.get(&page).ok().form_ending("/confirm").action;
        township.get(&page).ok().shows("refusal-acceptance-entered-by-you").hides(&confirm);
        township.force(&confirm, &[]).is(422).shows("refusal-acceptance-entered-by-you");
        let refuse = supervision.get(&page).ok().form_ending("/refuse").set("reason", "第一项少算了两车料");
        refuse.send().is(303);
        let anybody = town.visitor();
        anybody.get(&page).ok().says("第一项少算了两车料").shows("acceptance-opinion-few").hides("9人里9人");
        anybody.get(&project).ok().shows("project-state-built");

        // Failed: what does not hold is built again, and accepted when it does.
        said(new()).set("verdict", "fail").send().is(303);
        supervision.get(&page).ok().form_ending("/confirm").send().is(303);
        anybody.get(&project).ok().shows("project-state-building");
        said_too_early(&township, &project);
        assert!(town.verify().problems.is_empty());
    });
}

fn said_too_early(who: &Visitor, project: &str) {
    said(form(who, project)).set("verdict", "pass").send().is(422).shows("refusal-acceptance-project");
}
