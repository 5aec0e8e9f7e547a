//! A recording alone is enough for a need, an objection, a question and a fault. Only handlers hear it, and they can write it down.

use crate::need::{code_of, row, sound};
use crate::page::{Form, Visitor};
use crate::resolution::{committee, resolved_and_posted};
use crate::town::{Town, on_both};
use civic::people::standing::StaffRole;

/// The form at `path` with a recording and no word.
pub fn spoken(who: &Visitor, path: &str) -> Form {
    let action = path.split('?').next().unwrap();
    let page = who.get(path).ok();
    if action == "/need" { page.need_form() } else { page.form(action) }.upload("say", "v.wav", "audio/wav", &sound())
}

fn voices(town: &Town) -> i64 {
    town.read(|tx| tx.fetch_number("SELECT COUNT(*) FROM file WHERE county_id = $1 AND kind = 'voice'", &[]))
}

/// The handler hears the note at `href`, writes it down and corrects that. Nobody else hears it.
fn write_down(town: &Town, handler: &Visitor, href: &str) {
    let voice = format!("{href}/voice");
    assert!(handler.get(href).ok().html().contains(&format!("src=\"{voice}\"")));
    let heard = handler.get(&voice).ok();
    assert_eq!((heard.header("content-type"), heard.header("cache-control")), (Some("audio/wav"), Some("no-store")));
    for other in [town.visitor(), town.staff(StaffRole::Auditor, town.root)] {
        assert_ne!(other.get(&voice).status, 200, "{voice}");
    }
    let form = || handler.get(href).ok().form_ending("/transcript");
    form().send().is(422).says("请填写这一项");
    form().set("heard", &"长".repeat(1001)).send().is(422).says("太长了");
    form().set("heard", "狗堵了").send().is(303).follow().ok().says("（照录音记）狗堵了");
    form().set("heard", "沟堵了").send().is(303).follow().ok().says("（照录音记）沟堵了").hides("狗堵了");
    assert!(town.verify().problems.is_empty());
}

#[test]
fn a_need_and_a_fault_are_a_recording_alone() {
    on_both(|town| {
        let (anybody, who) = (town.visitor(), committee(town));
        let need = row(town, code_of(&spoken(&anybody, "/need?at=429990101201-H01&door=need").send().is(303)));
        assert_eq!((need.place, &need.what, &need.spot), (town.hamlet, &None, &None));
        write_down(town, &who, &format!("/needs/{}", need.id));

        let (_, facility) = crate::manage::old(town);
        let sent = spoken(&anybody, &format!("{facility}/report")).send().is(303);
        sent.follow().ok().shows("need-spoken");
        write_down(town, &who, &crate::manage::fault(&who, &facility));
        sent.follow().ok().says("沟堵了");
        anybody.get(&facility).ok().hides("沟堵了");
    });
}

#[test]
fn an_objection_is_a_recording_alone_and_goes_with_its_author() {
    on_both(|town| {
        let (who, _, _, posting) = resolved_and_posted(town);
        let path = format!("{posting}/object");
        let resident = town.villager(town.hamlet, town.household(town.hamlet, "南巷9号"), "葛婆婆");
        let she = town.resident(resident);
        let noise = she.get(&path).ok().form(&path).set("who", "named").upload("say", "v.wav", "audio/wav", b"nothing");
        noise.send().is(422).shows("need-voice-none").omits("field-empty");
        // The recording outlasts a refusal.
        let back = spoken(&she, &path).send().is(422).says("请选择一项").shows("need-voice-kept");
        let form = back.form(&path).set("who", "named");
        assert_eq!(form.send().is(303).location(), form.send().is(303).location());
        assert_eq!(voices(town), 1);
        assert!(!town.visitor().get(&posting).ok().says("第1条").html().contains("<audio"));
        she.get("/mine/data").ok().shows("data-voice");

        let href = who.get(&posting).ok().links("去答复").remove(0);
        write_down(town, &who, &href);
        town.visitor().get(&posting).ok().hides("沟堵了");
        let late = who.get(&href).ok().form_ending("/transcript").set("heard", "沟堵了");
        town.deed(move |deed| store::people::erasure::erase_resident(deed, resident));
        who.get(&format!("{href}/voice")).is(404);
        late.send().is(422).shows("refusal-transcript-no-voice");
        who.get(&href).ok().hides("沟堵了");
        assert_eq!(voices(town), 0);
        assert!(town.verify().problems.is_empty());
    });
}

#[test]
fn a_question_is_a_recording_alone_and_its_slip_takes_it_back() {
    on_both(|town| {
        let (anybody, who) = (town.visitor(), committee(town));
        let page = crate::announcement::announce(&who, "429990101201", "停电半天");
        let sent = spoken(&anybody, &format!("{page}/ask")).send().is(303);
        sent.follow().ok().shows("need-spoken");
        let href = who.get(&page).ok().links("去办").remove(0);
        write_down(town, &who, &href);
        anybody.get(&page).ok().hides("沟堵了");
        sent.follow().ok().says("沟堵了").form_ending("/withdraw").tick("sure", "1").send().is(303);
        who.get(&format!("{href}/voice")).is(404);
        assert_eq!(voices(town), 0);
        assert!(town.verify().problems.is_empty());
    });
}

#[test]
fn the_announcer_finds_what_to_read_today_on_one_page() {
    on_both(|town| {
        let today = || town.visitor().get("/p/429990101201-H01").ok().menu(&["公开", "通知", "今日广播稿"]).ok();
        today().shows("loud-today-none");
        let (who, ..) = resolved_and_posted(town);
        crate::announcement::announce(&who, "429990101201", "停水一天");
        today().says("现在播一个通知：停水一天").says("请先接好水。").omits("week-loud-open");
        // The announcement is over, and tomorrow is the last day to object.
        town.at("2026-04-27 9:00");
        today().hides("停水一天").says("这几天有这些事");
    });
}
