//! Sends a story's form and takes it back. Rows, duties and pages must be as before, and the form must get through again.

use super::acts::{find_recorded, list_hubs, send_recorded_form};
use super::filler::Filling;
use super::offers::{Offer, list_offers, read_errors, remove_history};
use super::plan::Step;
use super::run::{Actor, Outcome, Run};
use crate::page::Page;
use crate::stored_rows::StoredRows;
use civic::people::standing::StaffRole;
use store::step::{TablePolicy, find_table_policy};

/// What became of a form of staff.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum WayBackOutcome {
    TakenBack,
    /// With the route's reason, or the tables that make it so.
    Final(String),
}

pub fn play(run: &mut Run, _: u64) {
    run.take(&Step { act: "form-back".to_owned(), seed: 0 });
}

/// The text of the form's page, of the desk and of the hubs, without the links to their histories.
fn read_pages(run: &mut Run, actor: &Actor, hubs: &[String]) -> Vec<String> {
    let words = run.town.app.locale(app::Lang::Zh);
    let links = ["revision-link-read", "revision-link-write", "step-link", "desk-next"].map(|key| words.t(key));
    let read = |page: Page| {
        let html = remove_history(&page.html());
        let text = links.iter().fold(testkit::html::extract_text(&html), |text, link| text.replace(link, ""));
        Vec::from_iter(text.split_whitespace()).join(" ")
    };

    let addresses = [run.request.page.clone(), "/work?tab=all".to_owned()].into_iter().chain(hubs.iter().cloned());
    addresses.map(|address| run.visit(actor, &address).map(read).unwrap_or_default()).collect()
}

fn describe_difference(before: &str, after: &str) -> String {
    let same = before.chars().zip(after.chars()).take_while(|(old, new)| old == new).count();
    let cut = |text: &str| String::from_iter(text.chars().skip(same.saturating_sub(15)).take(70));
    format!("“{}” became “{}”", cut(before), cut(after))
}

pub fn send_reason(run: &mut Run, actor: &Actor, link: &str) -> Option<Outcome> {
    let page = run.follow(actor, link, Some("记错了"))?;
    let offer = list_offers(&page).into_iter().find(|offer| offer.route == "/steps/{id}")?;

    let mut filling = Filling::default();
    filling.answers.set("reason", "手滑了");
    filling.answers.set("verdict", "agree");
    Some(run.submit(actor, &offer, vec![filling], 0))
}

pub fn find_step_link(page: &Page) -> Option<String> {
    page.links("").into_iter().find(|link| link.starts_with("/steps/"))
}

/// Nothing but a declaration or a table may make a step final, and one that takes a single tap must warn.
fn judge_final(run: &mut Run, offer: &Offer, before: &StoredRows) {
    let route = crate::crawl::ROUTES.iter().find(|route| route.method == "POST" && route.path == offer.route).unwrap();
    let mut tables = before.list_changed_tables(&StoredRows::read(&run.town));
    tables.retain(|table| {
        !matches!(find_table_policy(table), TablePolicy::Copied | TablePolicy::Counter | TablePolicy::Aside)
    });

    let sql = "SELECT noun FROM entry WHERE county_id = $1 AND verb = 'erase' AND at = (SELECT MAX(at) FROM entry)";
    tables.extend(run.query::<(String,)>(sql).into_iter().map(|(noun,)| format!("erasure of {noun}")));

    let declared = route.find_way_back().and_then(web::WayBack::find_reason);
    let reason = declared.map_or_else(|| Vec::from_iter(tables).join(" "), str::to_owned);
    if reason.is_empty() {
        run.report(format!("{} is final without a reason", offer.route), offer.form.page.path.clone());
    }

    if offer.form.asks().is_empty() && !offer.form.page.html().contains("class=\"final\"") {
        run.report(format!("{} is final after one tap, without a warning", offer.route), offer.form.page.path.clone());
    }
    run.log.way_back = Some(WayBackOutcome::Final(reason));
}

fn send_again(run: &mut Run, actor: &Actor, route: &str, done: &Page) {
    let Some(form) = done.forms().into_iter().find(|form| form.value(web::way_back::REOPEN_FIELD).is_some()) else {
        return;
    };
    let request = run.request.clone();
    let sent = request.forms.last().unwrap();

    let reopened = form.send();
    // A page that has no such form quotes the input instead.
    if reopened.status == 422 && run.says(&reopened, "error-typed") {
        return;
    }

    let Some(offer) = find_recorded(&reopened, sent).filter(|_| reopened.status == 422) else {
        return run
            .report(format!("{route} does not reopen"), format!("{}: {}", reopened.status, read_errors(&reopened)));
    };

    let before = StoredRows::read(&run.town);
    let filling = Filling { answers: sent.answers.clone(), files: sent.files.clone() };
    if let Outcome::Unfilled(errors) | Outcome::DeadEnd { errors, .. } = run.submit(actor, &offer, vec![filling], 0) {
        run.report(format!("{route} is refused after it was taken back"), errors);
    } else if before.list_changed_tables(&StoredRows::read(&run.town)).is_empty() && request.forms.len() == 1 {
        run.report(format!("{route} saves nothing after it was taken back"), reopened.path.clone());
    }
}

pub fn send_and_take_back(run: &mut Run, seed: u64) -> Option<()> {
    let actor = run.sender();
    let request = run.request.clone();
    let offer = find_recorded(&run.visit(&actor, &request.page)?, &request.forms[0])?;
    let route = request.start.as_ref()?.route.clone();

    let seconds = [StaffRole::Supervision, StaffRole::Township].map(|post| {
        run.sign_in("the second post", run.town.staff_account(post, run.find_seat(post, run.town.village)))
    });
    let count_staff_entries = |run: &Run| run.query::<(i64,)>("SELECT COUNT(post) FROM entry WHERE county_id = $1");
    let hubs = list_hubs(run);
    let pages = read_pages(run, &actor, &hubs);
    let entries = count_staff_entries(run);
    let before = StoredRows::read(&run.town);

    send_recorded_form(run, seed);
    if run.log.obstacle.is_some() || count_staff_entries(run) == entries {
        return Some(());
    }

    let has_changed = !before.list_changed_tables(&StoredRows::read(&run.town)).is_empty();
    let (actor, landing) = run.landings.last()?.clone();
    let Some(link) = find_step_link(&landing) else {
        if has_changed {
            judge_final(run, &offer, &before);
        }
        return Some(());
    };

    // A phone that stayed signed in asks for the password first.
    if run.visit(&actor, &link)?.path.starts_with("/sign-in") {
        return Some(());
    }

    let Some(Outcome::Taken(Some(done))) = send_reason(run, &actor, &link) else {
        let page = run.visit(&actor, &link)?;
        run.report(format!("{route} offers a way back that fails"), super::offers::read_beginning(&page));
        return Some(());
    };
    if run.says(&done, "step-asked") {
        seconds.iter().find_map(|second| send_reason(run, second, &link));
    }
    run.log.way_back = Some(WayBackOutcome::TakenBack);

    // Only the answer goes. The need stays, as every resident's words do.
    if route == "/needs/spot" {
        assert_eq!(run.town.verify().problems, []);
        return Some(());
    }

    // A resident without a phone is told again on paper, which is a new duty.
    let is_told_again = !run
        .query::<(String,)>("SELECT kind FROM notification WHERE county_id = $1 AND kind = 'taken_back'")
        .is_empty();
    let mut changed = before.list_changed_tables(&StoredRows::read(&run.town));
    changed.retain(|table| table != "wait" || !is_told_again);
    if !changed.is_empty() {
        run.report(format!("{route} is half taken back"), format!("{changed:?}"));
    }
    for (old, new) in
        pages.iter().zip(read_pages(run, &actor, &hubs)).filter(|(old, new)| *old != new && !is_told_again)
    {
        run.report(format!("{route} leaves a trace on a page"), describe_difference(old, &new));
    }
    if let Some(problem) = run.town.verify().problems.first() {
        run.report(format!("{route} fails `verify` when it is taken back"), format!("{problem:?}"));
    }

    if has_changed {
        send_again(run, &actor, &route, &done);
    }
    Some(())
}
