//! A neighbour says that finished work is not good yet.

use crate::page::{Page, Visitor};
use crate::promise;
use crate::resolution::committee;
use crate::town::{Town, on_both};
use crate::wind_up::list_tasks;
use civic::id::{PromiseId, ResidentId};
use civic::people::standing::StaffRole::Supervision;

/// Returns her slip.
#[track_caller]
pub fn say_not_yet(neighbour: &Visitor, promise: &str) -> Page {
    let question = neighbour.get(promise).ok().open("/promises/{id}/doubt").ok();
    question.form_ending("/doubt").send().is(303).follow().ok()
}

/// A slip for the matrix; its path.
pub fn lay_slip(town: &Town, promise: &str) -> String {
    let id = PromiseId::parse(promise.trim_start_matches("/promises/")).unwrap();
    let code = town.deed(move |uow| {
        let doubted = uow.get(id)?.record_doubt(uow.today).unwrap();
        uow.update(&doubted, civic::record::AuditVerb::Object)?;
        store::decide::promise::doubt::insert_slip(uow, id)
    });
    format!("/doubts/{}", code.to_digit_string())
}

pub fn sign_in_by_new_card(town: &Town, resident: ResidentId) -> Visitor {
    let browser = town.visitor();
    browser.get("/sign-in?by=card").form("/sign-in/card").set("card", &town.card(resident)).send().is(303);
    browser
}

fn move_in(town: &Town, hamlet: civic::id::PlaceId, name: &str) -> Visitor {
    sign_in_by_new_card(town, town.villager(hamlet, town.household(hamlet, name), name))
}

fn count_checks(town: &Town) -> usize {
    list_tasks(&town.staff(Supervision, town.village), "promise_doubt").len()
}

#[test]
fn a_neighbours_no_marks_the_work_and_only_her_slip_lifts_it() {
    on_both(|town| {
        let (_, promise) = promise::asking(town, &town.visitor());
        let list = || town.visitor().get("/p/429990101201/matters").ok();
        let slips = ["柳建平", "柳桂香"].map(|name| say_not_yet(&move_in(town, town.hamlet, name), &promise).path);

        list().shows("status-completed").shows("caveat-disputed");
        assert_eq!((count_checks(town), list_tasks(&committee(town), "promise_keep").len()), (1, 0));
        committee(town).get(&promise).ok().offers_no("/check").hides("柳建平");
        committee(town).force(&format!("{promise}/check"), &[("is", "done")]).is(403);

        let lift = |slip: &str| town.visitor().get(slip).form_ending("/lift").send().is(303).follow();
        lift(&slips[0]).shows("doubt-slip-ended");
        list().shows("caveat-disputed");
        lift(&slips[1]);
        list().omits("caveat-disputed");

        assert_eq!((count_checks(town), town.verify().problems), (0, vec![]));
    });
}

#[test]
fn supervision_lifts_a_neighbours_no_or_gives_it_force() {
    on_both(|town| {
        let (_, promise) = promise::asking(town, &town.visitor());
        let neighbour = move_in(town, town.hamlet, "柳建平");
        let find =
            |is| town.staff(Supervision, town.village).get(&promise).form_ending("/check").press("is", is).is(303);

        let slip = say_not_yet(&neighbour, &promise).path;
        find("done");
        town.visitor().get(&slip).ok().shows("doubt-slip-ended").says("4月12日经核实已办好").offers_no("/lift");

        say_not_yet(&neighbour, &promise);
        find("not");
        assert_eq!(list_tasks(&committee(town), "promise_keep").len(), 1);
        assert_eq!((count_checks(town), town.verify().problems), (0, vec![]));
    });
}

#[test]
fn whoever_cannot_judge_is_told_why_and_how_to_go_on() {
    on_both(|town| {
        let (_, promise) = promise::asking(town, &town.visitor());
        town.visitor().get(&promise).ok().shows("promise-verdict-sign-in").open("/sign-in").ok();

        let stranger = move_in(town, town.hamlet_2, "周远山");
        stranger.get(&promise).ok().shows("promise-verdict-elsewhere");
        stranger.force(&format!("{promise}/doubt"), &[]).is(403);

        let neighbour = move_in(town, town.hamlet, "柳建平");
        neighbour.get(&promise).ok().shows("promise-yes-needs-more");
        neighbour.force(&format!("{promise}/verdict"), &[("is", "done")]).is(403);

        town.wait_minutes(61 * 24 * 60);
        town.visitor().get(&promise).ok().choose("promise-broken-again").ok().need_form();
    });
}
