//! Finds the forms that edit, by what they do. Each is then sent after another save, unchanged, and with one change.

use super::acts::{find_recorded, send_recorded_form};
use super::filler::{Filling, find_tag};
use super::offers::Offer;
use super::plan::Step;
use super::run::{Actor, Run};
use crate::page::Form;
use crate::stored_rows::StoredRows;
use std::collections::BTreeSet;

/// The forms that overwrite a value without saying what they showed, each with its reason.
const UNCHECKED: &[(&str, &str)] = &[
    ("/conversations/{id}/answer", HER_OWN),
    ("/meetings/{id}/call", "it adds a call, and the earlier ones stay"),
    ("/meetings/{id}/motion/{motion}/count", "it adds a count, which needs a reason if there is one already"),
    ("/mine/quiet", HER_OWN),
    ("/polls/{id}/ballot", HER_OWN),
    ("/projects/{id}/gifts/new", "it adds a gift, and only suggests the account of the last one"),
    ("/roll/person/{resident}/scheduled", NAMES_ITS_DAY),
    ("/rosters/{id}/slots", "it adds turns, and only suggests the work of the last one"),
    ("/standings/scheduled", NAMES_ITS_DAY),
    ("/surveys/{id}/score", HER_OWN),
    ("/work/digest", HER_OWN),
];
const NAMES_ITS_DAY: &str = "it names the day that it showed, and is refused once nothing changes on that day";
const HER_OWN: &str = "only one person can change these values";

pub fn play(run: &mut Run, _: u64) {
    run.take(&Step { act: "form-edit".to_owned(), seed: 0 });
}

fn open_recorded(run: &mut Run, actor: &Actor) -> Option<Offer> {
    let request = run.request.clone();
    find_recorded(&run.visit(actor, &request.page)?, &request.forms[0])
}

fn read_field(form: &Form, name: &str) -> Vec<String> {
    let values = form.sent().into_iter().filter(|(field, value)| *field == name && !value.is_empty());
    values.map(|(_, value)| value.replace("\r\n", "\n")).collect()
}

fn list_differing_fields(before: &Form, after: &Form) -> BTreeSet<String> {
    let names = before.asks().into_iter().chain(after.asks());
    names.filter(|name| read_field(before, name) != read_field(after, name)).map(str::to_owned).collect()
}

fn is_free_text(form: &Form, name: &str) -> bool {
    let is_chinese = |value: &String| !value.is_ascii();
    form.typed().contains(&name)
        && read_field(form, name).iter().any(is_chinese)
        && !find_tag(form, name).contains("list=")
}

/// Answers only what the form asks anew each time, such as a reason.
fn leave_unchanged(run: &Run, form: &Form, reopened: &Form) -> Form {
    let mut filling = Filling { answers: run.request.forms[0].answers.clone(), files: Vec::new() };
    let is_asked_anew = |name: &str| read_field(form, name).is_empty() && read_field(reopened, name).is_empty();

    filling.answers.0.retain(|name, _| is_asked_anew(name));
    filling.apply(form, run.town.today()).in_second_tab(&run.town)
}

fn list_written_tables(run: &mut Run, actor: &Actor, offer: &Offer, form: &Form) -> BTreeSet<String> {
    let before = StoredRows::read(&run.town);
    let _ = run.post(actor, offer, form);

    before.list_changed_tables(&StoredRows::read(&run.town))
}

/// Appends to one text that the form shows. Returns its field, and the form as it opens afterwards.
fn change_one_text(run: &mut Run, actor: &Actor, offer: &Offer, seed: u64) -> Option<(String, Offer)> {
    let texts = offer.form.typed().into_iter().filter(|name| is_free_text(&offer.form, name));
    let name = super::plan::pick(seed, texts)?;

    let changed = format!("{}等", offer.form.value(name)?);
    let form = leave_unchanged(run, &offer.form, &offer.form).set(name, &changed);
    run.post(actor, offer, &form).ok()?;

    Some((name.to_owned(), open_recorded(run, actor)?))
}

pub fn send_as_edit(run: &mut Run, seed: u64) -> Option<()> {
    let actor = run.sender();
    let mut first = open_recorded(run, &actor).filter(|_| run.request.forms.len() == 1)?;
    let typed = run.request.forms[0].answers.apply(&first.form, run.town.today());
    let route = first.route;

    let before = StoredRows::read(&run.town);
    send_recorded_form(run, seed);
    if run.log.obstacle.is_some() || UNCHECKED.iter().any(|(unchecked, _)| *unchecked == route) {
        return Some(());
    }

    // A form that is gone after its step cannot be sent over a later save.
    let mut reopened = open_recorded(run, &actor)?;
    let overwritten = before.list_overwritten_texts(&StoredRows::read(&run.town));

    let is_read_back = |name: &String| {
        !read_field(&typed, name).is_empty() && read_field(&reopened.form, name) == read_field(&typed, name)
    };
    let is_stored = |name: &&str| {
        let cell = format!("=Text({:?})", typed.value(name).unwrap_or_default());
        is_free_text(&typed, name) && overwritten.iter().any(|text| text.ends_with(&cell))
    };
    let edits = list_differing_fields(&first.form, &reopened.form).iter().any(is_read_back)
        || typed.typed().iter().any(is_stored);
    // The story may have sent the form as it stood.
    if !edits {
        let (name, changed) = change_one_text(run, &actor, &reopened, seed)?;
        changed.form.value(&name).filter(|text| text.ends_with('等') && reopened.form.value(&name) != Some(text))?;
        (first, reopened) = (reopened, changed);
    }

    run.log.is_edit = true;
    if reopened.form.value(web::SHOWN_FIELD).is_none() {
        run.report(format!("{route} does not say what it showed"), format!("{overwritten:?}"));
        return Some(());
    }

    // A second person had the page open, and changed nothing or something else.
    let mut stale = leave_unchanged(run, &first.form, &reopened.form);
    if let Some(name) = first.form.typed().into_iter().find(|name| is_free_text(&typed, name)) {
        stale = stale.set(name, &format!("{}等", typed.value(name)?));
    }
    let tables = list_written_tables(run, &actor, &first, &stale);
    if !tables.is_empty() {
        run.report(format!("{route} overwrites a later save"), format!("{tables:?}"));
        return Some(());
    }

    let unchanged = leave_unchanged(run, &reopened.form, &reopened.form);
    let tables = list_written_tables(run, &actor, &reopened, &unchanged);
    if !tables.is_empty() {
        run.report(format!("{route} changes something when it is sent unchanged"), format!("{tables:?}"));
    }

    let before = open_recorded(run, &actor)?;
    let (name, after) = change_one_text(run, &actor, &before, seed)?;
    let differing = list_differing_fields(&before.form, &after.form);
    if differing != BTreeSet::from([name.clone()]) {
        run.report(format!("{route} changes more than the changed field"), format!("{name}: {differing:?}"));
    }
    Some(())
}
