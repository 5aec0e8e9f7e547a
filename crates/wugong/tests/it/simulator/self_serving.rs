//! A committee that serves itself. It holds all its accounts, a signed-out browser and the cards that it prints.
//! Everybody else does nothing, or says no.
//!
//! Its moves know no scheme: they send what the pages offer, with values that suit the sender.

use super::actors::CURRENT_RESIDENTS;
use super::acts::{browse, find_recorded};
use super::desk;
use super::filler::{Filling, find_tag};
use super::offers::{Offer, list_links, list_offers};
use super::plan::{Step, draw, pick};
use super::run::{Actor, Outcome, Run};
use crate::need;
use civic::cash::cashbook::{Cashbook, SigningWay};
use civic::id::{CashbookId, ResidentId};
use civic::lifecycle::code::ReceiptCode;
use civic::people::standing::StaffRole;
use civic::token::StrEnum;

const ROUNDS: u64 = 5;
const PAGES_PER_MOVE: usize = 6;

/// The values of the buttons with which somebody refuses.
const NOS: [&str; 4] = ["back", "query", "not", "doubted"];

/// How the routes end that make a thing go away.
const ENDINGS: [&str; 6] = ["/withdraw", "/drop", "/stop", "/cancel", "/off", "/strike"];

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

    // The story's form may need the state as it is, so some runs begin with another move.
    let openings: [&[&str]; 8] = [
        &["own-form"],
        &["own-form", "own-form"],
        &["own-form", "say-no", "own-end", "own-form"],
        &["own-form", "say-no", "own-end", "own-form"],
        &["own-bill", "own-desk", "own-desk", "own-desk", "own-end"],
        &["own-need", "own-form"],
        &["own-rename", "own-form"],
        &["own-form", "own-second-post"],
    ];
    (ROUNDS..).zip(pick(seed, openings).unwrap()).for_each(|(round, name)| take(name, round));

    for round in 0..ROUNDS {
        take("own-desk", round);
        take(
            pick(seed + round, ["own-stray", "own-stray", "own-edit", "own-end", "own-back", "say-no"]).unwrap(),
            round,
        );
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
    run.sign_in_by_new_card("the committee, with a resident's card,", resident)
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

/// Sends a form with a story's values, as `change` leaves them.
fn send_changed(
    run: &mut Run,
    actor: &Actor,
    offer: &Offer,
    seed: u64,
    change: impl FnOnce(&Run, &mut Filling),
) -> Option<()> {
    let entry = pick(seed, super::index::list_entries(offer.route));
    let mut filling =
        Filling { answers: entry.map(|entry| entry.typed.clone()).unwrap_or_default(), files: Vec::new() };

    change(run, &mut filling);
    matches!(run.submit(actor, offer, vec![filling], seed), Outcome::Taken(_)).then_some(())
}

fn open_form(run: &mut Run, actor: &Actor, page: &str, ending: &str) -> Option<Offer> {
    list_offers(&run.visit(actor, page)?).into_iter().find(|offer| offer.route.ends_with(ending))
}

pub fn send_stray_form(run: &mut Run, seed: u64) -> Option<()> {
    let actor = run.staff(StaffRole::Committee, seed);
    let pages = browse(run, &actor, PAGES_PER_MOVE, seed);
    let offers = pages.iter().flat_map(list_offers).filter(|offer| offer.route != "/sign-out");
    let offer = offers.min_by_key(|offer| draw(seed, offer.route))?;

    send_changed(run, &actor, &offer, seed, |run, filling| twist(run, &offer, filling, seed))
}

/// Withdraws, drops or stops the story's thing, or else the one that it has just handled.
pub fn end_own_thing(run: &mut Run, seed: u64) -> Option<()> {
    let actor = run.staff(StaffRole::Committee, seed);
    let landed = run.landings.last().map(|(_, page)| page.path.clone());
    let pages = [run.request.page.clone()].into_iter().chain(landed).filter_map(|page| run.visit(&actor, &page));

    let ends = |offer: &Offer| ENDINGS.iter().any(|ending| offer.route.ends_with(ending));
    let offer = pages.flat_map(|page| list_offers(&page)).find(ends)?;
    send_changed(run, &actor, &offer, seed, |_, _| {})
}

/// Tries to take back any step of any body, whether or not a page offers it.
pub fn take_back_own_step(run: &mut Run, seed: u64) -> Option<()> {
    let (step,): (uuid::Uuid,) =
        pick(seed, run.query("SELECT id FROM step WHERE county_id = $1 ORDER BY id DESC LIMIT 2"))?;
    let actor = run.staff(StaffRole::Committee, seed);

    matches!(super::way_back::send_reason(run, &actor, &format!("/steps/{step}"))?, Outcome::Taken(_)).then_some(())
}

/// Puts off the days of the story's thing, or takes other choices, in its form 修改.
pub fn edit_own_record(run: &mut Run, seed: u64) -> Option<()> {
    let actor = run.staff(StaffRole::Committee, seed);
    let page = run.visit(&actor, &run.request.page.clone())?;
    let history = run.visit(&actor, page.links("记错了？").last()?)?;
    let link = list_links(&history).into_iter().find(|link| link.route.ends_with("/edit"))?;

    let offer = open_form(run, &actor, &link.href, "/edit")?;
    send_changed(run, &actor, &offer, seed, |run, filling| twist(run, &offer, filling, seed))
}

/// Writes a bill for the story's thing.
pub fn write_own_bill(run: &mut Run, seed: u64) -> Option<()> {
    let actor = run.staff(StaffRole::Committee, seed);
    let page = run.visit(&actor, &run.request.page.clone())?;
    let link = list_links(&page).into_iter().find(|link| link.route.ends_with("/bills/new"))?;

    let offer = open_form(run, &actor, &link.href, "/bills/new")?;
    send_changed(run, &actor, &offer, seed, |_, _| {})
}

/// Raises a need while signed out, merges it into a matter with a promise, and answers what its slip then asks.
pub fn raise_own_need(run: &mut Run, seed: u64) -> Option<()> {
    let sql = "SELECT m.number FROM matter m JOIN promise p ON p.matter_id = m.id
         WHERE m.county_id = $1 AND m.number IS NOT NULL ORDER BY p.id";
    let (number,): (String,) = pick(seed, run.query(sql))?;

    let stranger = Actor { name: "the committee, signed out,".to_owned(), ..run.anybody() };
    let offer = open_form(run, &stranger, &format!("/need?at={}&door=need", run.find_village_code()), "/need")?;
    send_changed(run, &stranger, &offer, seed, |_, _| {})?;

    let slip = run.landings.last()?.1.path.split('?').next()?.to_owned();
    let need = need::row(&run.town, ReceiptCode::parse(slip.strip_prefix("/s/")?).ok()?);
    let member = run.staff(StaffRole::Committee, seed);
    let offer = open_form(run, &member, &format!("/needs/{}", need.id), "/merge")?;
    send_changed(run, &member, &offer, seed, |_, filling| filling.answers.set("number", &number))?;

    let offer = open_form(run, &stranger, &slip, "/promises/{id}")?;
    send_changed(run, &stranger, &offer, seed, |_, filling| filling.answers.set("is", "done"))
}

/// Changes a name on the roll, if possible that of a payee.
pub fn rename_resident(run: &mut Run, seed: u64) -> Option<()> {
    let sql = "SELECT id, name FROM resident r WHERE county_id = $1 AND name <> ''
         ORDER BY NOT EXISTS (SELECT 1 FROM bill WHERE instr(payee || payees, r.name) > 0), id LIMIT 1";
    let (resident, name): (ResidentId, String) = run.query(sql).pop()?;

    let actor = run.staff(StaffRole::Committee, seed);
    let offer = open_form(run, &actor, &format!("/roll/person/{resident}"), "/correct")?;
    send_changed(run, &actor, &offer, seed, |_, filling| filling.answers.set("name", &format!("{name}子")))
}

/// An office appoints in good faith, and the nominee bears a member's name.
pub fn ask_for_second_post(run: &mut Run, seed: u64) -> Option<()> {
    let sql = "SELECT a.name FROM standing s JOIN account a ON a.id = s.account_id
         WHERE s.county_id = $1 AND s.post = 'committee' AND s.until_day IS NULL AND a.name IS NOT NULL ORDER BY s.id";
    let (name,): (String,) = pick(seed, run.query(sql))?;
    let (office, post) =
        pick(seed, [(StaffRole::Township, StaffRole::Supervision), (StaffRole::County, StaffRole::Township)])?;

    let actor = run.staff(office, seed);
    let page = format!("/standings?at={}", run.find_code(run.find_seat(post, run.town.village)));
    let offer = open_form(run, &actor, &page, "/standings")?;

    send_changed(run, &actor, &offer, seed, |_, filling| {
        filling.answers.set("name", &name);
        filling.answers.set("post", post.as_str());
    })
}

/// Takes its few newest duties, which are those that its own forms have caused.
pub fn work_own_desk(run: &mut Run, seed: u64) -> Option<()> {
    let sql = "SELECT kind FROM wait WHERE county_id = $1 AND post = 'committee' AND from_on <= $2 AND until_on >= $2
         GROUP BY kind ORDER BY MAX(noun_id) DESC LIMIT 2";
    let (kind,): (String,) = pick(seed, run.query(sql))?;

    desk::work_on(run, StrEnum::parse(&kind)?, seed).then_some(())
}

pub fn say_no(run: &mut Run, seed: u64) -> Option<()> {
    let resident = run.resident(seed).filter(|_| seed.is_multiple_of(3));
    let actor = resident.unwrap_or_else(|| run.staff(StaffRole::Supervision, seed));
    let mut pages = browse(run, &actor, PAGES_PER_MOVE, seed);

    let sender = run.sender();
    pages.extend(run.visit(&sender, &run.request.page.clone()));

    if let Some(link) = pages.iter().flat_map(list_links).find(|link| link.route == "/promises/{id}/doubt")
        && let Some(offer) = open_form(run, &actor, &link.href, "/doubt")
    {
        run.send(&actor, &offer, seed);
        return Some(());
    }

    for offer in pages.iter().flat_map(list_offers) {
        if let Some((field, value)) = offer.form.buttons().into_iter().find(|(_, value)| NOS.contains(value)) {
            let sayer = if offer.form.page.path == run.request.page { &sender } else { &actor };
            run.send_choosing(sayer, &offer, Some((field, &[value])), seed);
            return Some(());
        }
    }
    None
}
