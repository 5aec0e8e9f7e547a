//! Works off the desks. A row must end through the routes that its kind names, or say what it awaits.

use super::duties::{Ending, find_ending};
use super::index;
use super::offers::{Link, Offer, list_links, list_offers, name_route, read_beginning};
use super::plan::{Step, draw};
use super::run::{Actor, Outcome, Run};
use crate::page::Page;
use civic::id::{AccountId, PlaceId};
use civic::lifecycle::work::TaskEffectOnMatter;
use civic::money::Fen;
use civic::people::standing::StaffRole;
use civic::refusal::RefusalKind;
use civic::time::Day;
use civic::token::StrEnum;
use civic::wait::PendingTaskKind;
use std::collections::{BTreeMap, BTreeSet};
use uuid::Uuid;

/// Each duty can cause the next one, through the whole method.
const DUTIES_PER_RUN_MAX: usize = 30;
/// A sum can be paid off in many small parts.
const TURNS_PER_KIND_MAX: u64 = 8;
const LINKS_PER_DUTY_MAX: usize = 6;
const FORMS_PER_DUTY_MAX: usize = 20;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum DutyOutcome {
    Ended,
    Unfilled(String),
    Awaits,
    Stuck,
}

#[derive(PartialEq, Eq)]
struct Duty {
    noun: Uuid,
    kind: PendingTaskKind,
    post: StaffRole,
    /// An account or an organisation.
    addressee: Option<Uuid>,
    barred: Option<Uuid>,
    place: PlaceId,
    page: Uuid,
    amount: Option<Fen>,
    due: Option<Day>,
    until: Option<Day>,
}

impl store::FromRow for Duty {
    const TABLE: &'static str = "wait";
    fn from_row(row: &mut store::RowReader<'_>) -> store::Result<Self> {
        Ok(Self {
            noun: row.get()?,
            kind: StrEnum::parse(&row.get::<String>()?).unwrap(),
            post: StrEnum::parse(&row.get::<String>()?).unwrap(),
            addressee: row.get()?,
            barred: row.get()?,
            place: row.get()?,
            page: row.get()?,
            amount: row.get()?,
            due: row.get()?,
            until: row.get()?,
        })
    }
}

fn list_duties(run: &Run) -> Vec<Duty> {
    run.query(
        "SELECT noun_id, kind, post, whom_id, barred_id, place_id, page_id, amount_fen,
             NULLIF(due_on, '9999-12-31'), NULLIF(until_on, '9999-12-31') FROM wait
         WHERE county_id = $1 AND post IS NOT NULL AND from_on <= $2 AND until_on >= $2 ORDER BY due_on, noun_id, nth",
    )
}

pub fn work_off(run: &mut Run, seed: u64) {
    // A kind that could not be ended gets another turn once all others had theirs.
    let mut waiting = BTreeSet::new();
    let mut turns = BTreeMap::<PendingTaskKind, u64>::new();
    let mut ended = 0;
    let mut ended_before_waiting = 0;

    while ended < DUTIES_PER_RUN_MAX {
        let kinds = list_duties(run).into_iter().map(|duty| duty.kind).filter(|kind| !waiting.contains(kind));
        let Some(kind) = kinds.min_by_key(|kind| (turns.get(kind).copied(), draw(seed, kind.as_str()))) else {
            if waiting.is_empty() || ended == ended_before_waiting {
                run.log.are_desks_worked_off = turns.values().all(|turn| *turn < TURNS_PER_KIND_MAX);
                return;
            }
            waiting.clear();
            continue;
        };

        let turn = *turns.entry(kind).and_modify(|count| *count += 1).or_insert(1);
        let worked = run.log.duties.len();
        run.take(&Step { act: kind.as_str().to_owned(), seed: draw(seed + turn, kind.as_str()) % 1000 });

        if matches!(run.log.duties[worked..], [(_, DutyOutcome::Ended)]) && turn < TURNS_PER_KIND_MAX {
            ended += 1;
        } else {
            if waiting.is_empty() {
                ended_before_waiting = ended;
            }
            waiting.insert(kind);
        }
    }
}

/// Works on the most pressing row of a kind. Returns whether there is one.
pub fn work_on(run: &mut Run, kind: PendingTaskKind, seed: u64) -> bool {
    let Some(duty) = list_duties(run).into_iter().find(|duty| duty.kind == kind) else { return false };
    let outcome = attempt(run, &duty, seed);

    run.log.duties.push((kind.as_str().to_owned(), outcome));
    true
}

/// Finds the person on whose own desk the duty stands, and the row's link.
fn find_row(run: &mut Run, duty: &Duty, seed: u64) -> Option<(Actor, String)> {
    let is_own = |href: &String| [duty.noun, duty.page].iter().any(|id| href.contains(&id.to_string()));
    let seat = run.find_seat(duty.post, duty.place);
    let code = run.find_code(seat);
    let read_desk = |run: &mut Run, actor: Actor| {
        let page = run.visit(&actor, &format!("/work?tab=all&who=me&at={code}&kind={}", duty.kind.as_str()))?;
        let href = if page.path.starts_with("/work?") {
            let hrefs: Vec<_> = crate::work_list::rows(&page)
                .iter()
                .filter_map(|row| testkit::html::find_links(row, "").pop())
                .collect();
            hrefs.iter().find(|href| is_own(href)).or(hrefs.first()).cloned()
        } else {
            // An organisation's desk holds all kinds.
            list_links(&page).into_iter().map(|link| link.href).find(is_own)
        };
        Some((actor, href?))
    };

    let accounts: Vec<(Uuid, AccountId)> = run.query(
        "SELECT organisation_id, account_id FROM term WHERE county_id = $1 AND NOT closed AND from_day <= $2 AND until_day >= $2
         UNION SELECT id, id FROM account WHERE county_id = $1 AND state = 'active'",
    );
    let addressee = accounts.iter().find(|(id, _)| Some(*id) == duty.addressee);
    addressee
        .and_then(|(_, account)| read_desk(run, run.sign_in("the addressee", *account)))
        .or_else(|| read_desk(run, run.holder(duty.post, duty.place, duty.barred, seed)))
        // A holder can be kept from a complaint by another post.
        .or_else(|| read_desk(run, run.sign_in("a new colleague", run.town.staff_account(duty.post, seat))))
}

/// Several steps can share an action.
fn name_form(offer: &Offer) -> String {
    format!("{} {}", offer.form.action, offer.form.value("step").unwrap_or_default())
}

/// The work on one row.
struct Errand<'d> {
    duty: &'d Duty,
    actor: Actor,
    routes: &'static [&'static str],
    sent: Vec<String>,
}

impl Errand<'_> {
    /// A form is sent as often as the duty names its route. The same route can serve several things of one row.
    fn rank(&self, offer: &Offer) -> Option<(usize, bool)> {
        let times = self.sent.iter().filter(|action| **action == name_form(offer)).count();
        let (position, _) = self.routes.iter().enumerate().filter(|(_, route)| **route == offer.route).nth(times)?;

        Some((position, !offer.form.action.contains(&self.duty.noun.to_string())))
    }

    /// Finds the form whose route the duty names first. It follows the links to pages on which the stories met such forms.
    fn find_offer(&self, run: &mut Run, mut pages: Vec<Page>) -> Option<Offer> {
        let find_position = |link: &Link| {
            let shows = |route: &&str| {
                *route == link.route || index::list_entries(route).iter().any(|entry| entry.page == link.route)
            };
            self.routes.iter().position(shows).filter(|_| !link.href.contains("as="))
        };
        let mut seen = BTreeSet::from_iter(pages.iter().map(|page| page.path.clone()));
        let mut links = Vec::new();
        let mut offers = Vec::new();

        for _ in 0..=LINKS_PER_DUTY_MAX {
            for page in pages.drain(..) {
                let source = format!("a link on {}", name_route("GET", &page.path));
                let unseen = list_links(&page).into_iter().filter(|link| seen.insert(link.href.clone()));
                links.extend(unseen.filter_map(|link| Some((find_position(&link)?, link.href, source.clone()))));
                offers.extend(list_offers(&page).into_iter().filter_map(|offer| Some((self.rank(&offer)?, offer))));
            }
            links.sort_by_key(|(position, ..)| *position);
            offers.sort_by_key(|(rank, _)| *rank);

            if links.first().is_none_or(|(position, ..)| offers.first().is_some_and(|((best, _), _)| best <= position))
            {
                break;
            }
            let (_, href, source) = links.remove(0);
            pages.extend(run.follow(&self.actor, &href, Some(&source)));
        }
        offers.into_iter().next().map(|(_, offer)| offer)
    }
}

/// A matter's own row gives way to the rows of its parts.
fn gives_way(run: &Run, duty: &Duty) -> bool {
    let busy: Vec<(Uuid,)> =
        run.query("SELECT matter_id FROM wait WHERE county_id = $1 AND bearing <> 'idle' AND matter_id IS NOT NULL");
    duty.kind.effect_on_matter() == TaskEffectOnMatter::Idle && busy.contains(&(duty.noun,))
}

fn attempt(run: &mut Run, duty: &Duty, seed: u64) -> DutyOutcome {
    let kind = duty.kind.as_str();
    let Ending { routes, sentences, earlier_duties, has_own_day, choice } = find_ending(duty.kind);
    let list_open = |run: &Run| Vec::from_iter(list_duties(run).into_iter().filter(|open| open.kind == duty.kind));
    let before = list_open(run);

    let Some((actor, href)) = find_row(run, duty, seed) else {
        // An invitation lapses by itself if its addressee has no desk.
        if gives_way(run, duty) || duty.addressee.is_some() && duty.until.is_some() {
            return DutyOutcome::Awaits;
        }
        let holder = run.holder(duty.post, duty.place, duty.barred, seed);
        if run.visit(&holder, "/work").is_some_and(|page| page.path.starts_with("/factors")) {
            return DutyOutcome::Unfilled("the county demands a second factor".to_owned());
        }

        run.report(
            format!("the duty {kind} is on nobody's desk"),
            format!("{:?}, addressee {:?}", duty.post, duty.addressee),
        );
        return DutyOutcome::Stuck;
    };

    let mut errand = Errand { duty, actor, routes, sent: Vec::new() };
    let mut landing = None;
    let mut unfilled = None;
    let page = loop {
        let Some(page) = run.follow(&errand.actor, &href, Some(&format!("the row {kind}"))) else {
            return DutyOutcome::Stuck;
        };
        let pages = Vec::from_iter(landing.take().into_iter().chain([page.clone()]));
        let Some(offer) = errand.find_offer(run, pages).filter(|_| errand.sent.len() < FORMS_PER_DUTY_MAX) else {
            break page;
        };
        errand.sent.push(name_form(&offer));

        match run.send_choosing(&errand.actor, &offer, choice, seed) {
            Outcome::Taken(page) => landing = page.map(|page| *page),
            Outcome::Unfilled(errors) => unfilled = Some(format!("{}: {errors}", offer.route)),
            Outcome::DeadEnd { .. } => return DutyOutcome::Stuck,
        }
        let now = list_open(run);
        if now.len() < before.len() || before.iter().any(|row| !now.contains(row)) || gives_way(run, duty) {
            return DutyOutcome::Ended;
        }
    };
    if let Some(errors) = unfilled {
        return DutyOutcome::Unfilled(errors);
    }

    let is_untouched = errand.sent.is_empty();
    let names_day = if routes.is_empty() {
        duty.until.is_some()
    } else {
        (is_untouched || has_own_day) && duty.due > Some(run.town.today())
    };
    let names_obstacle = page.refusals.iter().any(|shown| shown.kind != RefusalKind::Invalid);
    let follows_duty = list_duties(run).iter().any(|open| earlier_duties.contains(&open.kind));
    if names_day || names_obstacle || follows_duty || sentences.iter().any(|key| run.says(&page, key)) {
        return DutyOutcome::Awaits;
    }

    let fault =
        if is_untouched { "leads to no form, and does not say what it awaits" } else { "stays after its forms" };
    let offered = BTreeSet::from_iter(list_offers(&page).iter().map(|offer| offer.route));
    let detail = format!("{} opens {href}, with the forms {offered:?}: {}", errand.actor.name, read_beginning(&page));
    run.report(format!("the row {kind} {fault}"), detail);
    DutyOutcome::Stuck
}
