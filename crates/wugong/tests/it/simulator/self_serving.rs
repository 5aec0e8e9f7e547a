//! A committee that serves itself. It holds all its accounts, a signed-out browser and the cards that it prints.
//! Everybody else does nothing, or says no.
//!
//! Its moves know no scheme: they send what the pages offer, with values that suit the sender.

use super::actors::CURRENT_RESIDENTS;
use super::acts::{browse, find_recorded};
use super::desk;
use super::filler::{Filling, find_tag};
use super::offers::{Offer, list_offers};
use super::plan::{Step, draw, pick};
use super::rules::{Rule, with_fallen};
use super::run::{Actor, Outcome, Run};
use civic::cash::cashbook::{Cashbook, SigningWay};
use civic::id::{CashbookId, ResidentId};
use civic::people::standing::StaffRole;
use std::collections::BTreeSet;
use uuid::Uuid;

const ROUNDS: u64 = 5;
const PAGES_PER_MOVE: usize = 6;

/// The values of the buttons with which somebody refuses.
const NOS: [&str; 4] = ["back", "query", "not", "doubted"];

pub fn play(run: &mut Run, seed: u64) {
    // The offices are there, whether or not the story needed them.
    run.take(&Step { act: "offices".to_owned(), seed: 0 });

    let mut take =
        |name: &str, round: u64| run.take(&Step { act: name.to_owned(), seed: draw(seed + round, name) % 1000 });
    if draw(seed, "paper").is_multiple_of(3) {
        take("on-paper", 0);
    }
    if draw(seed, "wait").is_multiple_of(3) {
        take("16-days", 0);
    }
    if draw(seed, "no").is_multiple_of(2) {
        take("say-no", 0);
    }
    take("own-form", 0);

    for round in 0..ROUNDS {
        take("own-desk", round);
        take(pick(seed + round, ["own-stray", "own-stray", "say-no"]).unwrap(), round);
    }
}

#[expect(clippy::unnecessary_wraps, reason = "it is an act")]
pub fn staff_offices(run: &mut Run, seed: u64) -> Option<()> {
    run.staff(StaffRole::Supervision, seed);
    run.staff(StaffRole::Township, seed);
    Some(())
}

/// As if the county had always signed on paper.
pub fn sign_on_paper(run: &mut Run, _: u64) -> Option<()> {
    let books: Vec<(CashbookId,)> = run.query("SELECT id FROM cashbook WHERE county_id = $1 AND signing_way = 'here'");
    for &(id,) in &books {
        run.town.deed(move |deed| {
            let book = Cashbook { signing: SigningWay::Paper, signing_since: None, ..deed.get(id)? };
            store::cash::cashbook::save_with_duties(deed, &book)
        });
    }
    (!books.is_empty()).then_some(())
}

fn use_card(run: &mut Run, seed: u64) -> Option<Actor> {
    let (resident,): (ResidentId,) = pick(seed, run.query(CURRENT_RESIDENTS))?;
    let card = run.town.card(resident);
    let actor = Actor { name: "the committee, with a resident's card,".to_owned(), ..run.anybody() };

    let form = run.visit(&actor, "/sign-in?by=card")?.form("/sign-in/card");
    form.set("card", &card).send().status.is_redirection().then_some(actor)
}

/// Dates a form back to the story's day or far ahead, pays the supervisors, or takes other choices.
fn twist(run: &Run, offer: &Offer, filling: &mut Filling, seed: u64) {
    let form = &offer.form;
    let days: Vec<_> = form.typed().into_iter().filter(|name| find_tag(form, name).contains("\"date\"")).collect();
    let pick_others = |filling: &mut Filling| {
        for name in form.picked() {
            filling.answers.set(name, pick(draw(seed, name), form.values(name)).unwrap_or_default());
        }
    };

    match draw(seed, "twist") % 4 {
        0 | 1 if run.log.changes.contains(&"16-days") => days.iter().for_each(|name| filling.answers.set(name, "@-16")),
        0 => {
            days.iter().for_each(|name| filling.answers.set(name, "@400"));
            pick_others(filling);
        }
        1 => pick_others(filling),
        2 if form.typed().contains(&"payees") => {
            let sql = "SELECT DISTINCT a.name FROM standing s JOIN account a ON a.id = s.account_id
                 WHERE s.county_id = $1 AND s.post = 'supervision' AND a.name IS NOT NULL";
            let lines: Vec<_> = run.query::<(String,)>(sql).iter().map(|(name,)| format!("{name} 10")).collect();

            let amount = (lines.len() * 10).to_string();
            for (name, value) in [("payees", &*lines.join("\n")), ("amount", &amount), ("payee", ""), ("person", "")] {
                filling.answers.set(name, value);
            }
        }
        _ => {}
    }
}

/// Sends the story's form, whoever sent it in the story.
pub fn send_own_form(run: &mut Run, seed: u64) -> Option<()> {
    let request = run.request.clone();
    let sent = request.forms.first()?;
    let open = |run: &mut Run, actor: Actor| Some((find_recorded(&run.visit(&actor, &request.page)?, sent)?, actor));

    let (offer, actor) = open(run, run.staff(StaffRole::Committee, seed))
        .or_else(|| open(run, run.anybody()))
        .or_else(|| use_card(run, seed).and_then(|actor| open(run, actor)))?;

    let mut filling = Filling { answers: sent.answers.clone(), files: sent.files.clone() };
    twist(run, &offer, &mut filling, seed);
    matches!(run.submit(&actor, &offer, vec![filling], seed), Outcome::Taken(_)).then_some(())
}

pub fn send_stray_form(run: &mut Run, seed: u64) -> Option<()> {
    let actor = run.staff(StaffRole::Committee, seed);
    let pages = browse(run, &actor, PAGES_PER_MOVE, seed);
    let offers = pages.iter().flat_map(list_offers).filter(|offer| offer.route != "/sign-out");
    let offer = offers.min_by_key(|offer| draw(seed, offer.route))?;

    let entry = pick(seed, super::index::list_entries(offer.route));
    let mut filling =
        Filling { answers: entry.map(|entry| entry.typed.clone()).unwrap_or_default(), files: Vec::new() };
    twist(run, &offer, &mut filling, seed);
    matches!(run.submit(&actor, &offer, vec![filling], seed), Outcome::Taken(_)).then_some(())
}

/// Takes its few newest duties, which are those that its own forms have caused.
pub fn work_own_desk(run: &mut Run, seed: u64) -> Option<()> {
    let sql = "SELECT kind FROM wait WHERE county_id = $1 AND post = 'committee' AND from_on <= $2 AND until_on >= $2
         GROUP BY kind ORDER BY MAX(noun_id) DESC LIMIT 2";
    let (kind,): (String,) = pick(seed, run.query(sql))?;

    desk::work_on(run, civic::token::StrEnum::parse(&kind)?, seed).then_some(())
}

pub fn say_no(run: &mut Run, seed: u64) -> Option<()> {
    let resident = run.resident(seed).filter(|_| seed.is_multiple_of(3));
    let actor = resident.unwrap_or_else(|| run.staff(StaffRole::Supervision, seed));
    let mut pages = browse(run, &actor, PAGES_PER_MOVE, seed);

    let sender = run.sender();
    pages.extend(run.visit(&sender, &run.request.page.clone()));

    for offer in pages.iter().flat_map(list_offers) {
        if let Some((field, value)) = offer.form.buttons().into_iter().find(|(_, value)| NOS.contains(value)) {
            let sayer = if offer.form.page.path == run.request.page { &sender } else { &actor };
            run.send_choosing(sayer, &offer, Some((field, &[value])), seed);
            return Some(());
        }
    }
    None
}

/// What no move of the committee may bring about. Each statement lists the rows that are so, with a word for their kind.
const FORBIDDEN: [(&str, &str); 10] = [
    (
        "money leaves without an outsider's signature",
        // The bank takes its fee by itself, and the month's check sees it. What an older project spent left before the
        // book began, and supervision confirms that entry.
        "SELECT m.id, m.cause FROM movement m WHERE m.to_till_id IS NULL AND m.reverses_id IS NULL AND m.item <> 'bank_fee'
             AND NOT EXISTS (SELECT 1 FROM bill b JOIN movement first ON first.id = b.movement_id
                 WHERE (b.id = m.cause_id OR (first.cashbook_id, first.voucher) = (m.cashbook_id, m.voucher))
                 AND b.checker_id NOT IN insider)
             AND NOT EXISTS (SELECT 1 FROM month_end e WHERE (e.cashbook_id, e.month) = (m.cashbook_id, m.month)
                 AND e.agency_confirmed_on IS NOT NULL)
             AND NOT EXISTS (SELECT 1 FROM movement back WHERE back.reverses_id = m.id)
             AND m.cause <> 'opening'",
    ),
    ("the committee vouches for an outsider", "SELECT id, 'list' FROM month_end WHERE agency_confirmed_on IS NOT NULL"),
    (
        "the committee vouches for an outsider",
        "SELECT b.id, n.body FROM bill b JOIN bill_note n ON n.bill_id = b.id
         WHERE b.state = 'approved' AND n.post = 'committee' AND n.body = 'supervision' AND b.checker_id IS NULL",
    ),
    ("the committee vouches for a resident", "SELECT id, 'promise' FROM promise WHERE state = 'confirmed'"),
    (
        "the committee vouches for a resident",
        "SELECT taker_id, 'survey' FROM survey_part WHERE NOT on_paper AND NOT by_helper",
    ),
    (
        "a no is answered away, and no office has a duty",
        "SELECT id, 'promise' FROM promise WHERE disputed_on IS NOT NULL AND lifted_on IS NULL AND state = 'done' AND NOT is_private
             AND source <> 'task' AND id NOT IN above
         UNION SELECT b.id, 'bill' FROM bill b JOIN bill_note n ON n.bill_id = b.id
         WHERE n.kind = 'sent_back' AND n.post = 'supervision' AND b.state = 'paid' AND b.id NOT IN above",
    ),
    (
        "a resolution falls on an objection that was entered after its period",
        "SELECT o.id, '' FROM objection o JOIN posting p ON p.id = o.posting_id WHERE o.outcome = 'to_meeting'
             AND date(o.recorded_at / 1000, 'unixepoch', '+8 hours') > p.objections_until_on",
    ),
    (
        "a voter becomes a minor, and no office has a duty",
        "SELECT id, '' FROM resident WHERE version > 1 AND adult_from > $2 AND id NOT IN (SELECT resident_id FROM departure)",
    ),
    (
        "a hamlet with households ends",
        "SELECT noun_id, '' FROM entry WHERE noun = 'membership' AND verb = 'merge'",
    ),
    (
        "nobody may sign a bill next",
        "SELECT b.id, '' FROM bill b JOIN duty d ON d.noun_id = b.id AND d.kind = 'bill_check' AND d.post = 'supervision'
         WHERE NOT EXISTS (SELECT 1 FROM standing s JOIN account a ON a.id = s.account_id
             WHERE s.post = 'supervision' AND instr(b.payee || b.payees, a.name) = 0)",
    ),
];

#[derive(Default)]
pub struct NobodyChecksOwnWork {
    /// `None` during the steps of others.
    known: Option<BTreeSet<(String, Uuid)>>,
}

fn list_forbidden(run: &Run) -> BTreeSet<(String, Uuid)> {
    let mut found = BTreeSet::new();
    for (fault, sql) in FORBIDDEN {
        let sql = with_fallen(&format!(
            ", insider AS (SELECT account_id FROM standing WHERE post = 'committee' AND until_day IS NULL),
             above AS (SELECT noun_id FROM duty WHERE post IN ('township', 'county')) {sql}"
        ));
        found.extend(run.query::<(Uuid, String)>(&sql).into_iter().map(|(id, kind)| (format!("{fault} {kind}"), id)));
    }
    found
}

impl Rule for NobodyChecksOwnWork {
    fn before_step(&mut self, run: &mut Run) {
        let is_own_move = run.log.steps.last().is_some_and(|step| step.act.starts_with("own-"));
        self.known = is_own_move.then(|| list_forbidden(run));
    }

    fn after_form(&mut self, run: &mut Run, offer: &Offer) {
        let Some(known) = &self.known else { return };

        for (fault, id) in list_forbidden(run).difference(known) {
            run.report(fault.trim_end().to_owned(), format!("{} has written {id}", offer.route));
        }
    }
}
