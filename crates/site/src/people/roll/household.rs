//! A household: who belongs to it, one more, another label, its end.

use super::{Village, adult_from, list_page, village};
use crate::frame::{Error, Fields, OrRefuse, Page, Result, View, Visit, once};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::id::{HouseholdId, PlaceId, ResidentId};
use civic::people::household::{Household, note};
use civic::people::membership::{Basis, Membership, MembershipKind, begin};
use civic::people::place::{Place, PlaceKind, village_of};
use civic::people::resident;
use civic::people::standing::{Action, Post, Visibility};
use civic::record::Verb;
use store::Deed;
use store::people::resident::Member;
use store::people::{household as rows, membership, place, resident as people};

/// Notes a household in a hamlet of a village.
pub(super) async fn add(visit: Visit, mut fields: Fields) -> Result<Response> {
    visit.may_anywhere()?;
    let (village, post) = village(&visit, fields.value("village")).await?;
    let w = visit.w();
    let chosen = PlaceId::parse(fields.value("place"));
    let chosen = chosen.filter(|id| *id == village.own.id || village.hamlets.iter().any(|h| h.id == *id));
    let label = fields.line("label", civic::people::household::LABEL_MAX, &w);
    if chosen.is_none() {
        fields.wrong("place", w.t("field-choose"));
    }
    let from = fields.day("from", &w);
    let (Some(place), Some(label), Some(from)) = (chosen, label, from) else {
        return again(&visit, &village, fields).await;
    };
    let done = once(&visit, post, &fields, move |deed| {
        let others = rows::of_label(deed.tx, place, &label)?;
        let new = note(deed.id(), place, &label, from, &others).refuse()?;
        deed.put(&new, Verb::Create)?;
        Ok(format!("/roll/household/{}", new.id))
    })
    .await;
    if let Some(done) = fields.accepted(done, "label", &visit)? {
        return Ok(done);
    }
    again(&visit, &village, fields).await
}

async fn again(visit: &Visit, village: &Village, fields: Fields) -> Result<Response> {
    list_page(visit, village, fields, &Fields::default()).await?.again()
}

/// A household with its place and its people.
pub(super) struct Home {
    pub(super) household: Household,
    pub(super) line: Vec<Place>,
    pub(super) members: Vec<Member>,
}

impl Home {
    fn path(&self) -> Vec<PlaceId> {
        self.line.iter().map(|p| p.id).collect()
    }
    /// As what its people are listed.
    pub(super) fn kind(&self) -> MembershipKind {
        match village_of(&self.line).map(|p| p.kind) {
            Some(PlaceKind::Community) => MembershipKind::Resident,
            _ => MembershipKind::Villager,
        }
    }
}

async fn home(visit: &Visit, id: &str) -> Result<(Home, Option<Post>)> {
    visit.account()?;
    let id = HouseholdId::parse(id).ok_or(Error::Hidden)?;
    let home = visit
        .read(move |tx| {
            let household = tx.get(id)?;
            let line = place::line(tx, household.place)?;
            let members = people::of_household(tx, id)?;
            Ok(Home { household, line, members })
        })
        .await?;
    let post = visit.may(&home.path(), Visibility::Draft)?;
    Ok((home, post))
}

struct MemberView {
    href: String,
    name: String,
    age: String,
    kind: String,
    time: String,
    gone: bool,
}

#[derive(Template)]
#[template(path = "people/roll/household.html")]
struct HouseholdPage {
    v: View,
    f: Fields,
    id: String,
    code: String,
    label: String,
    hamlet: String,
    from: String,
    ended: Option<String>,
    keeps: bool,
    people: Vec<MemberView>,
}

fn page(visit: &Visit, home: &Home, f: Fields) -> HouseholdPage {
    let w = visit.w();
    let village = village_of(&home.line);
    let people = home
        .members
        .iter()
        .map(|m| {
            let from = w.full_day(&m.membership.from);
            MemberView {
                href: format!("/roll/person/{}", m.resident.id),
                name: if m.resident.name.is_empty() { w.t("roll-erased") } else { m.resident.name.clone() },
                age: super::person::age(&w, &m.resident, visit.today),
                kind: w.token(m.membership.kind),
                time: match m.membership.until {
                    None => w.t1("data-since", "from", from),
                    Some(until) => w.t2("data-from-until", "from", from, "until", w.full_day(&until)),
                },
                gone: !m.membership.holds_on(visit.today),
            }
        })
        .collect();
    HouseholdPage {
        v: View::of(visit, &home.line),
        f,
        id: home.household.id.to_string(),
        code: village.map(|p| p.code.to_string()).unwrap_or_default(),
        label: home.household.label.clone(),
        hamlet: home.line.first().map(|p| p.name.clone()).unwrap_or_default(),
        from: w.full_day(&home.household.from),
        ended: home.household.until.map(|d| w.full_day(&d)),
        keeps: visit.could(Action::KeepRoll, &home.path()) && home.household.until.is_none(),
        people,
    }
}

/// The fields of a fresh page: today stands where a day is asked for.
fn fresh(visit: &Visit) -> Fields {
    let today = visit.today.to_string();
    Fields::empty(&visit.app).with("from", today.clone()).with("until", today).with("adult", "yes")
}

pub(super) async fn show(visit: Visit, Path(id): Path<String>) -> Result<Response> {
    let (home, _) = home(&visit, &id).await?;
    let f = fresh(&visit).with("label", home.household.label.clone());
    Page(page(&visit, &home, f)).ok()
}

/// A form about a household that is shown again when it is refused.
async fn change<F>(
    visit: &Visit,
    post: Option<Post>,
    home: &Home,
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
    Page(page(visit, home, fields)).again()
}

pub(super) async fn relabel(visit: Visit, Path(id): Path<String>, mut fields: Fields) -> Result<Response> {
    let (home, post) = home(&visit, &id).await?;
    // Read before anything is looked up by it: what cannot be read is no label that another household could have.
    let Some(label) = fields.line("label", civic::people::household::LABEL_MAX, &visit.w()) else {
        return Page(page(&visit, &home, fields)).again();
    };
    let id = home.household.id;
    change(&visit, post, &home, fields, "label", move |deed| {
        let before = deed.get(id)?;
        let others = rows::of_label(deed.tx, before.place, &label)?;
        let after = before.relabelled(&label, &others).refuse()?;
        deed.change(&after, Verb::Correct)?;
        Ok(format!("/roll/household/{id}"))
    })
    .await
}

pub(super) async fn end(visit: Visit, Path(id): Path<String>, mut fields: Fields) -> Result<Response> {
    let (home, post) = home(&visit, &id).await?;
    let Some(until) = fields.day("until", &visit.w()) else {
        return Page(page(&visit, &home, fields)).again();
    };
    let id = home.household.id;
    change(&visit, post, &home, fields, "until", move |deed| {
        let people = membership::people_after(deed.tx, id, until)?;
        let after = deed.get(id)?.ended(until, people).refuse()?;
        deed.change(&after, Verb::End)?;
        Ok(format!("/roll/household/{id}"))
    })
    .await
}

pub(super) async fn add_person(visit: Visit, Path(id): Path<String>, mut fields: Fields) -> Result<Response> {
    let (home, post) = home(&visit, &id).await?;
    let w = visit.w();
    let adult = adult_from(&mut fields, &visit);
    let from = fields.day("from", &w);
    let noted = adult.map(|day| {
        let id = ResidentId::fresh(visit.now, &mut visit.app.chance());
        (resident::note(id, fields.value("name"), day, visit.today), resident::old_enough(day, visit.today))
    });
    match &noted {
        None => {
            fields.line("name", resident::NAME_MAX, &w);
        }
        Some((noted, old_enough)) => {
            for refusal in noted.as_ref().err().into_iter().flatten() {
                fields.refuse(refusal, "name", &w, &visit.today);
            }
            if let Err(refusal) = old_enough {
                fields.refuse(refusal, "adult_from", &w, &visit.today);
            }
        }
    }
    let (Some((Ok(new), _)), Some(from), true) = (noted, from, fields.ok()) else {
        return Page(page(&visit, &home, fields)).again();
    };
    let (household, place, kind) = (home.household.id, home.household.place, home.kind());
    let another = fields.is("namesake", "1");
    change(&visit, post, &home, fields, "name", move |deed| {
        let same = |one: &Member| one.membership.until.is_none() && civic::text::same(&one.resident.name, &new.name);
        if !another && people::of_household(deed.tx, household)?.iter().any(same) {
            return Err(Error::refused(&resident::ResidentRefusal::Namesake));
        }
        let membership = Membership {
            id: deed.id(),
            resident: new.id,
            kind,
            place,
            household: Some(household),
            area_cm2: None,
            from,
            until: None,
            basis: Basis::Register,
            represents: Vec::new(),
            version: 1,
        };
        let membership = begin(membership, &[]).refuse()?;
        if deed.get(household)?.until.is_some() {
            return Err(Error::Store(store::Error::Clash));
        }
        deed.put(&new, Verb::Create)?;
        deed.put(&membership, Verb::Create)?;
        Ok(format!("/roll/household/{household}"))
    })
    .await
}
