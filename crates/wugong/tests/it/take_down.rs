//! A take-down reaches the copies of a sentence in disclosures, histories and promises.

use crate::page::Form;
use crate::resolution::committee;
use crate::town::{Town, on_both};
use crate::{announcement, promise, revision, topic};
use civic::people::standing::StaffRole;

const REMOVED: &str = "此句已撤下";

/// A visitor asks to remove the sentences with these words, and the county grants it. No table keeps them afterwards.
pub fn take_down(town: &Town, page: &str, words: &str) {
    let form = town.visitor().get(page).ok().open("/removal").ok().form("/removal");
    // A page of the whole county does not choose the place.
    let at = form.value("at").filter(|at| !at.is_empty()).unwrap_or("429990000000").to_owned();
    form.set("at", &at).set("words", words).send().is(303);
    let (id,): (uuid::Uuid,) =
        town.read(|tx| tx.fetch_one("SELECT id FROM removal WHERE county_id = $1 ORDER BY id DESC LIMIT 1", &[]));
    let request = town.staff(StaffRole::County, town.root).get(&format!("/removals/{id}")).ok();
    let form = request.forms().into_iter().find(Form::writes).unwrap();
    form.set("answer", "不该公开，已撤。").press("outcome", "granted").is(303);
    assert_eq!(town.tables_with(words), [""; 0]);
    assert_eq!(town.verify().problems, []);
}

#[test]
fn a_long_promise_leaves_the_disclosure_that_quotes_it() {
    on_both(|town| {
        // The words of the request lie beyond the 40 characters of a promise's title.
        let point =
            "碾坊门口那个大坑明天先拉两车碎石垫上，等天晴路面干透以后再请师傅来压实找平，顺便把旁边那堆烂秸秆拖走。";
        let talk = committee(town).get("/talks/new?at=429990101201-H01").ok().form("/talks/new");
        talk.set("point_0", point).set("taken_by_0", "村委会").set("kept_by", "网格员").send().is(303);
        town.at("2026-07-01 9:00");
        wugong::work::Worker::new(town.app.clone()).create_due_disclosures().unwrap();
        let draft = committee(town).get("/disclosures?at=429990101201").ok().click("4月到6月村务公开").ok();
        let sheet = draft.form_ending("/hang-out").send().is(303).follow().ok().says("碾坊门口").path;
        take_down(town, &promise::newest(town), "那堆烂秸秆拖走");
        town.visitor().get(&sheet).ok().says(REMOVED).says("有1件");
        assert_eq!(town.tables_with("碾坊门口"), [""; 0]);
    });
}

#[test]
fn a_sentence_leaves_the_history_that_masked_its_name() {
    on_both(|town| {
        let who = committee(town);
        // The name passes the check, because its bearer comes onto the roll later.
        let [corrected, other] = ["葛长山门口乱堆秸秆", "葛长山门口乱堆秸秆。请绕行"]
            .map(|title| announcement::announce(&who, "429990101201", title));
        town.villager(town.hamlet, town.household(town.hamlet, "西巷3号"), "葛长山");
        let history = revision::edit(&who, &corrected, "通知：", "西巷清路").send().follow();
        let history = history.says("乱堆秸秆").hides("长山").path;
        take_down(town, &other, "葛长山门口");
        town.visitor().get(&history).ok().says(REMOVED);
        assert_eq!(town.tables_with("乱堆秸秆"), [""; 0]);
    });
}

#[test]
fn the_reason_of_a_point_leaves_its_void_promise() {
    on_both(|town| {
        let (who, reason) = (committee(town), "量地的时候吵了一架");
        let talk = topic::hold_talk(&who, &town.public_matter(town.hamlet, "西巷"));
        let form = who.get(&talk).ok().forms().into_iter().find(|form| form.action.contains("/point/")).unwrap();
        form.set("outcome", "not_adopted").set("reason", reason).send().is(303);
        let page = promise::newest(town);
        town.visitor().get(&page).ok().shows("promise-state-void").says(reason);
        take_down(town, &talk, reason);
        town.visitor().get(&page).ok().shows("promise-state-void").says(REMOVED);
    });
}

#[test]
fn the_reason_of_a_countys_task_leaves_the_void_promise_of_a_village() {
    on_both(|town| {
        let ((county, programme), reason) = (crate::programme::programme(town), "量地的时候吵了一架");
        let owner =
            crate::organisation::enter(&committee(town), "429990101201", "villagers_committee", "竹溪村村民委员会");
        crate::programme::task_form(&county, &programme, &owner).set("funding", "县财政局").send().is(303);
        let (task,): (uuid::Uuid,) = town.read(|tx| tx.fetch_one("SELECT id FROM task WHERE county_id = $1", &[]));
        county.get(&format!("/tasks/{task}")).ok().form_ending("/drop").set("reason", reason).send().is(303);
        let page = promise::newest(town);
        town.visitor().get(&page).ok().says(reason);
        take_down(town, &programme, reason);
        town.visitor().get(&page).ok().shows("promise-state-void").says(REMOVED);
    });
}
