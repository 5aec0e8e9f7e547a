//! Everything that can be a step of a run, and the order in which a drawn run takes them. A new actor is a row of `ACTS`.

use super::filler::Filling;
use super::offers::{Offer, cut_to_thing, list_links, list_offers, name_route};
use super::plan::{Step, draw, pick};
use super::run::{Actor, Outcome, Run};
use super::state::SentForm;
use super::{changes, desk, edits, invitations, self_serving, way_back};
use crate::page::Page;
use civic::people::standing::StaffRole;
use civic::token::StrEnum;
use civic::wait::PendingTaskKind;
use std::collections::{BTreeMap, BTreeSet};

const PAGES_PER_LOOK: usize = 24;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Phase {
    /// The weight makes up for how few states allow the change.
    Change {
        weight: u64,
    },
    BeforeDesks,
    AfterDesks,
    /// Another `play` gives their order.
    Apart,
}

struct Act {
    name: &'static str,
    phase: Phase,
    /// Returns `None` if the state gives no occasion.
    play: fn(&mut Run, u64) -> Option<()>,
}

const ACTS: &[Act] = &[
    Act { name: "overturn", phase: Phase::Change { weight: 6 }, play: changes::overturn },
    Act { name: "stop", phase: Phase::Change { weight: 4 }, play: changes::stop_works },
    Act { name: "join-neighbour", phase: Phase::Change { weight: 3 }, play: changes::join_neighbour },
    Act { name: "take-in-neighbour", phase: Phase::Change { weight: 1 }, play: changes::take_in_neighbour },
    Act { name: "merge-hamlets", phase: Phase::Change { weight: 2 }, play: changes::merge_hamlets },
    Act { name: "new-committee", phase: Phase::Change { weight: 2 }, play: changes::change_committee },
    Act { name: "death", phase: Phase::Change { weight: 2 }, play: changes::record_death },
    Act { name: "erasure", phase: Phase::Change { weight: 2 }, play: changes::erase_person },
    Act { name: "16-days", phase: Phase::Change { weight: 2 }, play: |run, _| changes::pass_days(run, 16) },
    Act { name: "400-days", phase: Phase::Change { weight: 1 }, play: |run, _| changes::pass_days(run, 400) },
    Act { name: "form", phase: Phase::BeforeDesks, play: send_recorded_form },
    Act { name: "take-back", phase: Phase::BeforeDesks, play: take_back },
    Act { name: "look", phase: Phase::BeforeDesks, play: look_around },
    Act { name: "stray", phase: Phase::BeforeDesks, play: send_any_form },
    Act { name: "stray-later", phase: Phase::AfterDesks, play: send_any_form },
    Act { name: "check", phase: Phase::AfterDesks, play: check },
    Act { name: "invitations", phase: Phase::AfterDesks, play: invitations::follow_all },
    Act { name: "form-back", phase: Phase::Apart, play: way_back::send_and_take_back },
    Act { name: "form-edit", phase: Phase::Apart, play: edits::send_as_edit },
    Act { name: "own-back", phase: Phase::Apart, play: self_serving::take_back_own_step },
    Act { name: "offices", phase: Phase::Apart, play: self_serving::staff_offices },
    Act { name: "on-paper", phase: Phase::Apart, play: self_serving::sign_on_paper },
    Act { name: "say-no", phase: Phase::Apart, play: self_serving::say_no },
    Act { name: "own-form", phase: Phase::Apart, play: self_serving::send_own_form },
    Act { name: "own-desk", phase: Phase::Apart, play: self_serving::work_own_desk },
    Act { name: "own-end", phase: Phase::Apart, play: self_serving::end_own_thing },
    Act { name: "own-bill", phase: Phase::Apart, play: self_serving::write_own_bill },
    Act { name: "own-edit", phase: Phase::Apart, play: self_serving::edit_own_record },
    Act { name: "own-need", phase: Phase::Apart, play: self_serving::raise_own_need },
    Act { name: "own-rename", phase: Phase::Apart, play: self_serving::rename_resident },
    Act { name: "own-second-post", phase: Phase::Apart, play: self_serving::ask_for_second_post },
    Act { name: "own-stray", phase: Phase::Apart, play: self_serving::send_stray_form },
];

/// Returns whether anything happened.
pub fn act(run: &mut Run, step: &Step) -> bool {
    if let Some(kind) = PendingTaskKind::parse(&step.act) {
        return desk::work_on(run, kind, step.seed);
    }

    let act = ACTS.iter().find(|act| act.name == step.act).expect("the step's name");
    let told = run.log.story.len();
    let faults = run.log.faults.len();
    let is_done = (act.play)(run, step.seed).is_some();

    if is_done && is_change(act.name) {
        run.log.changes.push(act.name);
    }
    // A step that went half the way belongs to the plan too.
    is_done || run.log.story.len() > told || run.log.faults.len() > faults
}

pub fn is_change(name: &str) -> bool {
    ACTS.iter().any(|act| act.name == name && matches!(act.phase, Phase::Change { .. }))
}

/// Makes one to three changes, sends the story's form, and works off the desks.
pub fn play_drawn(run: &mut Run, seed: u64) {
    let take = |run: &mut Run, name: &str| run.take(&Step { act: name.to_owned(), seed: draw(seed + 1, name) % 1000 });
    let take_all =
        |run: &mut Run, phase| ACTS.iter().filter(|act| act.phase == phase).for_each(|act| take(run, act.name));

    let weigh = |act: &Act| match act.phase {
        Phase::Change { weight } => Some((draw(seed, act.name) / weight, act.name)),
        _ => None,
    };
    let wanted = pick(seed, [1, 1, 2, 3]).unwrap();
    for (_, name) in BTreeSet::from_iter(ACTS.iter().filter_map(weigh)) {
        if run.log.changes.len() < wanted {
            take(run, name);
        }
    }

    take_all(run, Phase::BeforeDesks);
    desk::work_off(run, seed);
    take_all(run, Phase::AfterDesks);
}

pub fn find_recorded(page: &Page, sent: &SentForm) -> Option<Offer> {
    let count_equal = |offer: &Offer| {
        let hidden = offer.form.hidden();
        sent.hidden.iter().filter(|(name, value)| hidden.contains(&(name, value))).count()
    };
    list_offers(page).into_iter().filter(|offer| offer.form.action == sent.action).rev().max_by_key(count_equal)
}

/// A page that shows a form is itself offered only while another page links to it.
fn is_linked(run: &mut Run, actor: &Actor, page: &str) -> bool {
    let path = page.split('?').next().unwrap();
    if page == cut_to_thing(page) && !name_route("GET", page).ends_with("/new") {
        return true;
    }

    let parents = std::iter::successors(Some(path), |path| Some(path.rsplit_once('/')?.0))
        .skip(1)
        .filter(|path| !path.is_empty());
    let starts: Vec<_> = parents.map(str::to_owned).chain(list_hubs(run)).collect();
    starts
        .iter()
        .filter_map(|start| run.visit(actor, start))
        .any(|start| list_links(&start).iter().any(|link| link.href == page))
}

/// The story's sender sends it, or the successor in the post.
pub fn send_recorded_form(run: &mut Run, seed: u64) -> Option<()> {
    let request = run.request.clone();
    let open = |run: &mut Run, actor: Actor| {
        Some((find_recorded(&run.visit(&actor, &request.page)?, &request.forms[0])?, actor))
    };
    let has_successor = run.log.changes.iter().any(|change| ["join-neighbour", "new-committee"].contains(change));
    let mut successors = [StaffRole::Committee, StaffRole::Supervision].into_iter().filter(|_| has_successor);

    run.log.obstacle = Some("no longer offered".to_owned());
    let (mut offer, actor) =
        open(run, run.sender()).or_else(|| successors.find_map(|post| open(run, run.staff(post, seed))))?;

    for (nth, sent) in request.forms.iter().enumerate() {
        let filling = Filling { answers: sent.answers.clone(), files: sent.files.clone() };
        let outcome = run.submit(&actor, &offer, vec![filling], seed);
        match &outcome {
            Outcome::Taken(page) => match request.forms.get(nth + 1) {
                Some(next) => offer = find_recorded(page.as_ref()?, next)?,
                None => run.log.obstacle = None,
            },
            Outcome::Unfilled(errors) | Outcome::DeadEnd { errors, .. } => {
                run.log.obstacle = Some(errors.clone());
                if matches!(outcome, Outcome::DeadEnd { .. }) && is_linked(run, &actor, &request.page) {
                    run.judge(&actor, &offer, &outcome);
                }
                break;
            }
        }
    }
    Some(())
}

/// The pages from which the state's things are reached.
pub fn list_hubs(run: &Run) -> Vec<String> {
    let sql = "SELECT '/m/' || number FROM matter WHERE county_id = $1 AND number IS NOT NULL ORDER BY id DESC LIMIT 2";
    let mut hubs: Vec<_> = run.query::<(String,)>(sql).into_iter().map(|(path,)| path).collect();

    let projects: Vec<(uuid::Uuid,)> =
        run.query("SELECT id FROM project WHERE county_id = $1 ORDER BY id DESC LIMIT 2");
    hubs.extend(projects.iter().map(|(id,)| format!("/projects/{id}")));
    hubs.push(format!("/p/{}", run.find_village_code()));
    hubs
}

fn draw_actor(run: &Run, seed: u64) -> Actor {
    match draw(seed, "actor") % 10 {
        0 => run.anybody(),
        1 => run.resident(seed).unwrap_or_else(|| run.anybody()),
        2 | 3 => run.sender(),
        4 => run.staff(StaffRole::Supervision, seed),
        5 => run.staff(StaffRole::Township, seed),
        6 => run.staff(StaffRole::County, seed),
        _ => run.staff(StaffRole::Committee, seed),
    }
}

/// Follows links outwards from the story's thing, one of each route. Files, cards and prints are links like any other.
pub fn browse(run: &mut Run, actor: &Actor, pages_max: usize, seed: u64) -> Vec<Page> {
    let landed = run.landings.last().map(|(_, page)| &page.path);
    let things = [&run.request.page].into_iter().chain(landed).map(|path| cut_to_thing(path));
    let starts = BTreeSet::from_iter(things.chain(pick(seed, list_hubs(run))));
    let mut pages: Vec<_> = starts.iter().filter_map(|start| run.visit(actor, start)).collect();

    let mut links = BTreeMap::new();
    let mut followed = BTreeSet::new();
    let mut read = 0;
    while followed.len() < pages_max {
        for page in &pages[read..] {
            let source = format!("a link on {}", name_route("GET", &page.path));
            for link in list_links(page) {
                let kind = format!("{} {}", link.route, link.href.split_once("as=").unwrap_or_default().1);
                // The pages of one thing change most with its state.
                let weight = if link.route.contains('{') && !link.route.starts_with("/help") { 4 } else { 1 };
                // A file lies behind its print, so few walks come that far.
                let weight = if link.href.contains("as=") { weight * 8 } else { weight };
                if !followed.contains(&kind) {
                    links.entry((draw(seed, &kind) / weight, kind)).or_insert_with(|| (link.href, source.clone()));
                }
            }
        }
        read = pages.len();

        let Some(((_, kind), (href, source))) = links.pop_first() else { break };
        followed.insert(kind);
        pages.extend(run.follow(actor, &href, Some(&source)));
    }
    pages
}

fn look_around(run: &mut Run, seed: u64) -> Option<()> {
    browse(run, &draw_actor(run, seed), PAGES_PER_LOOK, seed).first().map(drop)
}

/// Somebody sends a form that a page offers, though no desk may ask for it.
fn send_any_form(run: &mut Run, seed: u64) -> Option<()> {
    let actor = draw_actor(run, seed);
    let pages = browse(run, &actor, PAGES_PER_LOOK / 3, seed);
    let offers = pages.iter().flat_map(list_offers).filter(|offer| offer.route != "/sign-out");
    let offer = offers.min_by_key(|offer| draw(seed, offer.route))?;

    run.send(&actor, &offer, seed);
    Some(())
}

/// Somebody finds that what they have just saved was a slip.
fn take_back(run: &mut Run, seed: u64) -> Option<()> {
    let (actor, saved) = run.landings.last().filter(|_| seed.is_multiple_of(3))?.clone();
    if let Some(link) = way_back::find_step_link(&saved) {
        return way_back::send_reason(run, &actor, &link).map(drop);
    }

    let ways = list_links(&run.follow(&actor, saved.links("记错了？").first()?, Some("记错了"))?);

    let link =
        pick(seed, ways.iter().filter(|link| link.route.ends_with("/correct") || link.route.ends_with("/edit")))?;
    let offer = list_offers(&run.follow(&actor, &link.href, Some("记错了"))?)
        .into_iter()
        .rfind(|offer| offer.route != "/sign-out")?;
    run.send(&actor, &offer, seed);
    Some(())
}

#[expect(clippy::unnecessary_wraps, reason = "it is an act")]
fn check(run: &mut Run, _: u64) -> Option<()> {
    run.ask_rules(|rule, run| rule.at_end(run));
    Some(())
}
