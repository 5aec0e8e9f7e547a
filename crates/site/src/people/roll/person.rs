//! Somebody on the roll: put right, gone with a date, gone to another household, a phone to sign in with, erased on a paper's wish.

use super::adult_from;
use crate::frame::{Error, Fields, OrRefuse, Page, Result, View, Visit, W, once};
use crate::people::notification::tell;
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::id::{PlaceId, ResidentId};
use civic::people::account::{Account, AccountKind, AccountState, with_phone};
use civic::people::card::{Card, CardState};
use civic::people::household::LABEL_MAX;
use civic::people::membership::{Membership, MembershipKind, begin, first_on_roll};
use civic::people::notification;
use civic::people::place::{Place, village_of, whole_name};
use civic::people::resident::{Resident, long_adult, old_enough};
use civic::people::standing::{Action, Post, Visibility};
use civic::record::Verb;
use civic::time::Day;
use store::Deed;
use store::people::erasure;
use store::people::{account, card, household, membership, place};

/// Somebody with everything that the committee keeps of the person.
pub(super) struct Person {
    pub(super) resident: Resident,
    pub(super) memberships: Vec<Membership>,
    pub(super) line: Vec<Place>,
    hamlets: Vec<Place>,
    homes: Vec<Option<String>>,
    accounts: Vec<Account>,
    pub(super) cards: Vec<Card>,
}

impl Person {
    pub(super) fn path(&self) -> Vec<PlaceId> {
        self.line.iter().map(|p| p.id).collect()
    }
    /// Where the person is, from the outside in, without the county.
    pub(super) fn path_name(&self) -> String {
        whole_name(&self.line)
    }
    fn current(&self, today: Day) -> Option<&Membership> {
        self.memberships.iter().find(|m| m.holds_on(today) || m.until.is_none())
    }
}

/// The person, where the reader may see the roll on which the person is or was last.
pub(super) async fn person(visit: &Visit, id: &str) -> Result<(Person, Option<Post>)> {
    visit.account()?;
    let id = ResidentId::parse(id).ok_or(Error::Hidden)?;
    let today = visit.today;
    let person = visit
        .read(move |tx| {
            let resident = tx.get(id)?;
            let memberships = membership::of_resident(tx, id)?;
            let last = memberships.first().ok_or(Error::Hidden)?;
            let line = place::line(tx, last.place)?;
            let village = village_of(&line).map_or(last.place, |p| p.id);
            let mut homes = Vec::new();
            for one in &memberships {
                homes.push(one.household.map(|h| tx.get(h)).transpose()?.map(|h| h.label));
            }
            Ok(Person {
                hamlets: place::children(tx, village, today, "", super::HAMLETS_MAX)?,
                accounts: account::of_resident(tx, id, today)?,
                cards: card::of_resident(tx, id)?,
                resident,
                memberships,
                line,
                homes,
            })
        })
        .await?;
    let post = visit.may(&person.path(), Visibility::Draft)?;
    Ok((person, post))
}

/// Of age long since, from a day on, or not yet.
pub(super) fn age(w: &W, resident: &Resident, today: Day) -> String {
    if Some(resident.adult_from) == long_adult() {
        w.t("roll-adult")
    } else if resident.adult_on(today) {
        w.t1("roll-adult-since", "day", w.full_day(&resident.adult_from))
    } else {
        w.t1("roll-adult-from", "day", w.full_day(&resident.adult_from))
    }
}

struct MembershipView {
    text: String,
    home: Option<(String, String)>,
}

#[derive(Template)]
#[template(path = "people/roll/person.html")]
struct PersonPage {
    v: View,
    f: Fields,
    id: String,
    name: String,
    age: String,
    memberships: Vec<MembershipView>,
    phone: Option<String>,
    card: Option<String>,
    /// Whether a card that was handed out opens still.
    card_open: bool,
    keeps: bool,
    current: bool,
    /// Whether the person is or was a villager or resident, and not only an owner.
    listed: bool,
    places: Vec<(String, String)>,
    done: Option<String>,
}

fn page(visit: &Visit, person: &Person, f: Fields, done: Option<String>) -> PersonPage {
    let w = visit.w();
    let memberships = person
        .memberships
        .iter()
        .zip(&person.homes)
        .map(|(m, home)| {
            let from = w.full_day(&m.from);
            let time = match m.until {
                None => w.t1("data-since", "from", from),
                Some(until) => w.t2("data-from-until", "from", from, "until", w.full_day(&until)),
            };
            MembershipView {
                text: w.list(&[&w.token(m.kind), &w.token(m.basis), &time]),
                home: m.household.zip(home.clone()).map(|(id, label)| (format!("/roll/household/{id}"), label)),
            }
        })
        .collect();
    let places = if person.hamlets.is_empty() {
        person.line.first().map(|p| vec![(p.id.to_string(), p.name.clone())]).unwrap_or_default()
    } else {
        person.hamlets.iter().map(|p| (p.id.to_string(), p.name.clone())).collect()
    };
    let card = person.cards.first().map(|c| {
        w.t3("roll-card-state", "day", w.full_day(&c.issued), "state", w.token(c.state), "until", w.full_day(&c.until))
    });
    PersonPage {
        v: View::of(visit, &person.line),
        f,
        id: person.resident.id.to_string(),
        name: if person.resident.name.is_empty() { w.t("roll-erased") } else { person.resident.name.clone() },
        age: age(&w, &person.resident, visit.today),
        memberships,
        phone: person.accounts.iter().find_map(|a| a.phone.as_deref().map(crate::people::sign_in::masked)),
        card,
        card_open: person.cards.iter().any(|c| c.state == CardState::Issued && visit.today <= c.until),
        keeps: visit.could(Action::KeepRoll, &person.path()) && !person.resident.name.is_empty(),
        listed: first_on_roll(&person.memberships).is_some(),
        current: person.current(visit.today).is_some(),
        places,
        done,
    }
}

/// The fields of a fresh page.
fn fresh(visit: &Visit, person: &Person) -> Fields {
    let long = Some(person.resident.adult_from) == long_adult();
    let f = Fields::empty(&visit.app)
        .with("name", person.resident.name.clone())
        .with("adult", if long { "yes" } else { "from" })
        .with("since", first_on_roll(&person.memberships).map(|first| first.from.to_string()).unwrap_or_default())
        .with("until", visit.today.to_string())
        .with("day", visit.today.to_string());
    if long { f } else { f.with("adult_from", person.resident.adult_from.to_string()) }
}

pub(super) async fn show(visit: Visit, Path(id): Path<String>, fields: Fields) -> Result<Response> {
    let (person, _) = person(&visit, &id).await?;
    let known = ["correct", "leave", "move", "phone", "card"];
    let done = known.into_iter().find(|d| *d == fields.value("done")).map(|d| visit.w().t(&format!("roll-done-{d}")));
    let f = fresh(&visit, &person);
    Page(page(&visit, &person, f, done)).ok()
}

/// A form about somebody that is shown again when it is refused.
async fn change<F>(
    visit: &Visit,
    post: Option<Post>,
    person: &Person,
    mut fields: Fields,
    fallback: &str,
    f: F,
) -> Result<Response>
where
    F: Fn(&mut Deed<'_, '_>) -> Result<String> + Send + 'static,
{
    let written = once(visit, post, &fields, f).await;
    if let Some(done) = fields.accepted(written, fallback, visit)? {
        return Ok(done);
    }
    Page(page(visit, person, fields, None)).again()
}

fn back(id: ResidentId, done: &str) -> String {
    format!("/roll/person/{id}?done={done}")
}

pub(super) async fn correct(visit: Visit, Path(id): Path<String>, mut fields: Fields) -> Result<Response> {
    let (person, post) = person(&visit, &id).await?;
    let w = visit.w();
    if let Some(day) = adult_from(&mut fields, &visit) {
        if let Err(refusals) = person.resident.corrected(fields.value("name"), day, visit.today) {
            for refusal in refusals {
                fields.refuse(&refusal, "name", &w, &visit.today);
            }
        }
        if let Err(refusal) = old_enough(day, visit.today) {
            fields.refuse(&refusal, "adult_from", &w, &visit.today);
        }
    }
    if !fields.ok() {
        return Page(page(&visit, &person, fields, None)).again();
    }
    let (id, name) = (person.resident.id, fields.value("name").to_owned());
    let day = adult_from(&mut fields, &visit).ok_or(Error::Malformed)?;
    change(&visit, post, &person, fields, "name", move |deed| {
        let before = deed.get(id)?;
        let right = before.corrected(&name, day, deed.today);
        let right = right.map_err(|refusals| refusals.first().map_or(Error::Malformed, |r| Error::refused(r)))?;
        deed.change(&right, Verb::Correct)?;
        Ok(back(id, "correct"))
    })
    .await
}

/// Corrects the day since which the person is on the roll.
pub(super) async fn since(visit: Visit, Path(id): Path<String>, mut fields: Fields) -> Result<Response> {
    let (person, post) = person(&visit, &id).await?;
    let Some(day) = fields.day("since", &visit.w()) else {
        return Page(page(&visit, &person, fields, None)).again();
    };
    let id = person.resident.id;
    change(&visit, post, &person, fields, "since", move |deed| {
        if deed.get(id)?.name.is_empty() {
            return Err(Error::Hidden);
        }
        let all = membership::of_resident(deed.tx, id)?;
        let first = first_on_roll(&all).ok_or(Error::Hidden)?.since(day, deed.today).refuse()?;
        deed.change(&first, Verb::Correct)?;
        if let Some(home) = first.household
            && let Some(older) = deed.get(home)?.backdated(day)
        {
            deed.change(&older, Verb::Correct)?;
        }
        Ok(back(id, "correct"))
    })
    .await
}

/// Ends every membership that holds, with a last day.
pub(super) async fn leave(visit: Visit, Path(id): Path<String>, mut fields: Fields) -> Result<Response> {
    let (person, post) = person(&visit, &id).await?;
    let Some(until) = fields.day("until", &visit.w()) else {
        return Page(page(&visit, &person, fields, None)).again();
    };
    let id = person.resident.id;
    change(&visit, post, &person, fields, "until", move |deed| {
        // What was given for a time that is not over yet ends with the rest.
        let holds = |m: &Membership| m.until.is_none_or(|last| until < last && m.from <= until);
        for before in membership::of_resident(deed.tx, id)?.into_iter().filter(holds) {
            let after = before.ended(until).refuse()?;
            deed.change(&after, Verb::End)?;
        }
        if deed.written().is_empty() {
            return Err(Error::Store(store::Error::Clash));
        }
        Ok(back(id, "leave"))
    })
    .await
}

/// Goes to another household of the village from a day on; stays the same person.
pub(super) async fn move_home(visit: Visit, Path(id): Path<String>, mut fields: Fields) -> Result<Response> {
    let (person, post) = person(&visit, &id).await?;
    let w = visit.w();
    let day = fields.day("day", &w);
    let label = fields.line("to", LABEL_MAX, &w);
    let places: Vec<PlaceId> = person.hamlets.iter().chain(&person.line).map(|p| p.id).collect();
    let to = PlaceId::parse(fields.value("place")).filter(|id| places.contains(id));
    if to.is_none() {
        fields.wrong("place", w.t("field-choose"));
    }
    let (Some(day), Some(label), Some(place)) = (day, label, to) else {
        return Page(page(&visit, &person, fields, None)).again();
    };
    let found = {
        let label = label.clone();
        visit.read(move |tx| Ok(household::of_label(tx, place, &label)?)).await?
    };
    let Some(home) = found.first().map(|h| h.id) else {
        fields.wrong("to", w.t("roll-move-none"));
        return Page(page(&visit, &person, fields, None)).again();
    };
    let id = person.resident.id;
    change(&visit, post, &person, fields, "day", move |deed| {
        let memberships = membership::of_resident(deed.tx, id)?;
        // A home that somebody owns stays where it is.
        let goes = |m: &&Membership| m.until.is_none() && m.household.is_some() && m.kind != MembershipKind::Owner;
        for before in memberships.iter().filter(goes) {
            let ended = before.ended(day.plus(-1)).refuse()?;
            let others: Vec<Membership> = memberships.iter().filter(|m| m.id != before.id).cloned().collect();
            let next = Membership {
                id: deed.id(),
                place,
                household: Some(home),
                from: day,
                until: None,
                version: 1,
                ..before.clone()
            };
            let next = begin(next, &others).refuse()?;
            deed.change(&ended, Verb::End)?;
            deed.put(&next, Verb::Create)?;
        }
        if deed.written().is_empty() {
            return Err(Error::Store(store::Error::Clash));
        }
        Ok(back(id, "move"))
    })
    .await
}

/// Notes the phone with which somebody signs in. A phone that serves others of the family serves this person too.
pub(super) async fn phone(visit: Visit, Path(id): Path<String>, fields: Fields) -> Result<Response> {
    let (person, post) = person(&visit, &id).await?;
    let (own, id, typed) = (visit.clone(), person.resident.id, fields.value("phone").to_owned());
    let place = person.line.first().map(|p| p.id).ok_or(Error::Hidden)?;
    change(&visit, post, &person, fields, "phone", move |deed| {
        let new = with_phone(deed.id(), &typed, place, deed.today).refuse()?;
        let phone = new.phone.clone().unwrap_or_default();
        let account = match account::by_phone(deed.tx, &phone)? {
            // Registered alone and waiting: the village's word comes by this very form.
            Some(known) if known.state == AccountState::Waiting => {
                deed.change(&known.confirmed().refuse()?, Verb::Change)?
            }
            Some(known) => deed.change(&known, Verb::Change)?,
            None => {
                deed.put(&new, Verb::Create)?;
                new
            }
        };
        // Told first, so that the message goes to the old number.
        tell(deed.tx, &own, id, notification::Occasion::Phone)?;
        // The old number of the same person opens nothing more, unless it serves others.
        for old in account::of_resident(deed.tx, id, deed.today)? {
            if old.kind == AccountKind::Phone && old.id != account.id {
                for link in
                    account::links(deed.tx, old.id)?.iter().filter(|l| l.resident == id && l.holds_on(deed.today))
                {
                    account::change_link(deed.tx, &link.ended(deed.today))?;
                }
            }
        }
        let links = account::links(deed.tx, account.id)?;
        let link = account.serve(id, &links, deed.today).refuse()?;
        account::link(deed.tx, &link)?;

        Ok(back(id, "phone"))
    })
    .await
}

/// Erases somebody who asked for it on paper or by word of mouth: the same as the person's own press.
pub(super) async fn erase(visit: Visit, Path(id): Path<String>, mut fields: Fields) -> Result<Response> {
    let (person, post) = person(&visit, &id).await?;
    if !fields.is("wished", "1") {
        fields.wrong("wished", visit.w().t("roll-erase-wish-missing"));
        return Page(page(&visit, &person, fields, None)).again();
    }
    let code = village_of(&person.line).map(|p| p.code.to_string());
    let (own, id) = (visit.clone(), person.resident.id);
    once(&visit, post, &fields, move |deed| {
        tell(deed.tx, &own, id, notification::Occasion::Erased)?;
        erasure::resident(deed, id)?;
        if deed.written().is_empty() {
            return Err(Error::Store(store::Error::Clash));
        }
        Ok(format!("/roll?village={}", code.clone().unwrap_or_default()))
    })
    .await
}
