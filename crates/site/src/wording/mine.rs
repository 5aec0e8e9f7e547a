//! Held texts under "my things": those that name the reader, and those that the reader wrote.

use super::stopped::Resend;
use crate::frame::{Error, Fields, Page, Result, View, Visit, once, once_quiet};
use askama::Template;
use axum::response::Response;
use civic::id::{ClearanceId, HeldTextId, ResidentId};
use civic::people::standing::Visibility;
use civic::record::Verb;
use civic::token::Token;
use civic::wording::clearance::{Clearance, ClearanceState, HeldText};
use civic::wording::{Harm, Known, check, masked};
use store::wording::clearance;
use store::{Beside, Quiet, Tx};

/// Sentences about one person that are shown.
const NAMED_MAX: u32 = 100;

/// A text that names a person, as that person may read it: other people are masked.
pub(crate) struct Named {
    id: ClearanceId,
    pub(crate) sentence: String,
    text: String,
    pub(crate) state: ClearanceState,
}

/// The held texts that name a resident.
pub(crate) fn named(tx: &mut Tx<'_>, who: ResidentId) -> Result<Vec<Named>> {
    let rows = clearance::of_resident(tx, who, NAMED_MAX)?;
    let roll = if rows.is_empty() { Vec::new() } else { clearance::named_with(tx, who)? };
    let read = |text: &str| {
        let mut alarms = check(text, &Known::within(text, &roll, Vec::new()));
        let (own, others): (Vec<_>, Vec<_>) =
            alarms.iter().filter(|one| one.harm == Harm::Name).cloned().partition(|one| one.resident == Some(who));
        alarms.retain(|one| match one.harm {
            Harm::Name | Harm::Phone | Harm::Identity => !own.iter().any(|mine| mine.words == one.words),
            _ => {
                others.iter().any(|name| name.sentence == one.sentence)
                    && !own.iter().any(|name| name.sentence == one.sentence)
            }
        });
        masked(text, &alarms)
    };
    let view = rows.into_iter().map(|Beside(one, text)| Named {
        id: one.id,
        sentence: read(&one.sentence),
        text: read(&text),
        state: one.state,
    });
    Ok(view.collect())
}

/// How many sentences wait for the reader's own answer.
pub(crate) async fn waiting(visit: &Visit) -> Result<i64> {
    let Ok(Some(who)) = visit.own_resident() else { return Ok(0) };
    visit.read(move |tx| Ok(clearance::waiting_for(tx, who)?)).await
}

struct HeldView {
    id: HeldTextId,
    text: String,
    /// Each sentence with how far it is.
    lines: Vec<(String, String)>,
    /// The form, once every alarm is cleared.
    ready: Option<Resend>,
}

#[derive(Template)]
#[template(path = "wording/mine.html")]
struct MinePage {
    v: View,
    f: Fields,
    named: Vec<Named>,
    held: Vec<HeldView>,
}

/// The page. A helper cannot open it: the yes has to be the person's own.
pub(super) async fn show(visit: Visit) -> Result<Response> {
    visit.may(&[], Visibility::Public)?;
    let (who, account, w) = (visit.own_resident()?, visit.account()?, visit.w());
    let read = move |tx: &mut Tx<'_>| {
        let mut views = Vec::new();
        for held in clearance::held_of(tx, account)? {
            let all = clearance::of_held(tx, held.id)?;
            let lines = all.iter().map(|one| {
                // The author cannot tell a no from silence, and so cannot hold it against anybody.
                let state = if one.state == ClearanceState::Declined { ClearanceState::Waiting } else { one.state };
                let reason = one.reason.as_deref().filter(|_| state != ClearanceState::Waiting).unwrap_or_default();
                (one.sentence.clone(), w.list(&[&w.token(one.harm), &w.token(state), reason]))
            });
            let form = held.form.filter(|_| all.iter().all(|one| one.state.clears()));
            let ready = form.and_then(|form| serde_json::from_str(&form).ok());
            views.push(HeldView { id: held.id, text: held.text, lines: lines.collect(), ready });
        }
        Ok::<_, Error>((who.map(|who| named(tx, who)).transpose()?.unwrap_or_default(), views))
    };
    let (named, held) = visit.read(read).await?;
    Page(MinePage { v: View::new(&visit), f: Fields::empty(&visit.app), named, held }).ok()
}

/// The named person says yes or no.
pub(super) async fn answer(visit: Visit, f: Fields) -> Result<Response> {
    visit.may(&[], Visibility::Public)?;
    let id = ClearanceId::parse(f.value("id")).ok_or(Error::Malformed)?;
    let (who, yes) = (visit.own_resident()?.ok_or(Error::Hidden)?, f.is("say", "yes"));
    once(&visit, None, &f, move |deed| {
        let asked = deed.get(id)?;
        if asked.resident != Some(who) {
            return Err(Error::Hidden);
        }
        // A yes lifts the person's earlier no to the same sentence.
        let before =
            clearance::of_sentence(deed.tx, asked.place, asked.harm, &asked.sentence)?.into_iter().map(|row| row.0);
        let before = before
            .filter(|one| yes && one.id != id && one.resident == Some(who) && one.state == ClearanceState::Declined);
        for one in before.map(|one| Clearance { state: ClearanceState::Waiting, ..one }).chain([asked.answered(yes)]) {
            deed.change(&one, Verb::Answer)?;
        }
        Ok("/mine/texts".to_owned())
    })
    .await
}

/// The author gives a held text up. It leaves every work list.
pub(super) async fn give_up(visit: Visit, f: Fields) -> Result<Response> {
    visit.may(&[], Visibility::Public)?;
    let (id, account) = (HeldTextId::parse(f.value("id")).ok_or(Error::Malformed)?, visit.account()?);
    once_quiet(&visit, &f, Quiet::Wish, move |tx| {
        let held = Some(clearance::held(tx, id)?).filter(|held| held.author == account).ok_or(Error::Hidden)?;
        clearance::hold(tx, &HeldText { form: None, ..held })?;
        Ok("/mine/texts".to_owned())
    })
    .await
}
