//! Every import asks about what its table says beside the columns that it reads.

use crate::page::Page;
use crate::setup_tables::preview;
use crate::town::on_both;
use civic::people::standing::StaffRole;

/// Answers a table's questions in the order of the page: the open ones, and then those that have an answer.
#[track_caller]
pub fn answer_questions(page: Page, answers: &[&str]) -> Page {
    let form = page.is(422).forms().into_iter().find(|form| form.value("table").is_some()).unwrap();
    let fields: Vec<_> =
        form.picked().into_iter().filter(|name| name.starts_with("ask-row") || name.starts_with("ask-word")).collect();
    assert_eq!(fields.len(), answers.len(), "{}", form.page.text());
    fields.into_iter().zip(answers).fold(form.clone(), |form, (name, answer)| form.set(name, answer)).send()
}

#[test]
fn a_state_is_marked_and_its_meaning_is_remembered_on_saving() {
    on_both(|town| {
        let officer = town.staff(StaffRole::Township, town.township);
        let send = |table: &str| preview(&officer, "/standings/import", table);

        let dismissed = send("村,姓名,职务,任职状态\n竹溪村,桑守田,主任,已免职\n竹溪村,桑建舟,主任,在职");
        answer_questions(dismissed, &["skip"]).ok().without_grid().says("桑建舟").hides("桑守田");
        send("村,姓名,职务\n竹溪村,\"桑守田\n禾建舟\",委员").is(422).shows("table-ask-two");

        let unknown =
            "村,姓名,职务,性别,换届\n竹溪村,桑守田,主任,男,落选\n竹溪村,桑建舟,主任,男,连任\n竹溪村,任兰,会计,女,连任";
        let mark_state = || send(unknown).ok().form("/standings/import").set("ask-column-4", "state").send();
        answer_questions(mark_state(), &["skip", "keep"]).ok();

        // An upload that was never saved leaves no answer behind.
        let answered = answer_questions(mark_state(), &["skip", "keep"]).ok();
        answered.form("/standings/import").send().is(303);
        send(unknown).ok().shows("table-left-out").without_grid().hides("桑守田");
    });
}

#[test]
fn a_register_of_shares_is_asked_about_its_remarks_its_numbers_and_its_village() {
    on_both(|town| {
        let cash = crate::cash::opened(town, "1000");
        let send = |table| crate::sharing::import_form(town, cash, table).send();

        let remarks = send("股权证号,户主,股数,备注\nA1,沙守田,3,女儿户口迁出，股份保留\nA2,麦满仓,2,不享受分红")
            .says("不享受分红");
        answer_questions(remarks, &["keep", "skip"]).ok().without_grid().says("沙守田").hides("麦满仓");
        answer_questions(send("股权证号,户主,股数,劳龄股,合计股数\nA1,沙守田,3,12,15"), &["4"]).ok().says("15股");
        answer_questions(send("股权证号,户主,股数\nA1,沙守田,3\nA2,扶贫股,9"), &["own"]).ok().says("扶贫股（集体）");
        for untidy in [
            "股权证号,户主,股数,是否分红\nA1,沙守田,3,是\nA2,麦满仓,2,否",
            "股权证号,户主,股数\nA1,沙守田,3\n注：A1不享受分红,,",
        ] {
            send(untidy).is(422).shows("table-doubts-open");
        }
        send("股权证号,村,户主,股数\nA1,石鼓村,沙守田,3").is(422).says("别的村");
        send("股权证号,户主,股数,备注\nA1,沙守田,3,信教").is(422).shows("table-ask-private-remark");
        send("股权证号,户主,股数,是否分红\nA1,沙守田,3,否").is(422).says("是否分红：否");
    });
}
