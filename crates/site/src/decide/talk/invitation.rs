//! Tells households of a talk or a formal meeting by text message, and says how many need a knock instead.

use super::load::Loaded;
use crate::decide::meeting::when;
use crate::frame::{Lang, Result, Visit};
use crate::message::{MEETING_CALLED, TALK_CALLED, TALK_OFF};
use civic::decide::meeting::{Meeting, MeetingState};
use civic::few;
use civic::people::place::village_of;
use std::collections::BTreeSet;
use store::Deed;
use store::messages::{self, Message};
use store::people::{place, subscription};

/// The pause between two messages, so that no sign-in code queues behind a village.
const PAUSE_MS: i64 = 200;

/// Queues the news that a meeting is called, put off or called off. Each phone gets it once. The worker keeps the quiet hours.
pub(crate) fn send(deed: &mut Deed<'_, '_>, visit: &Visit, talk: &Meeting) -> Result<()> {
    let line = place::line(deed.tx, talk.place)?;
    let (Some(own), Some(village), Some(day)) = (line.first(), village_of(&line), talk.held_on) else { return Ok(()) };
    if day < deed.today || talk.on_paper {
        return Ok(());
    }
    // Not the language of the request: the caller must not choose one that households cannot read.
    let w = visit.app.words(Lang::Zh);
    let pages = if talk.sort.body().is_some() { "meetings" } else { "talks" };
    let (when, to) = (when(&w, talk, &deed.today).unwrap_or_default(), visit.address(&format!("/{pages}/{}", talk.id)));
    let text = if talk.state == MeetingState::Convened {
        let venue = talk.venue.as_deref().unwrap_or(&own.name);
        let stop = visit.address("/stop");
        match talk.sort.body() {
            Some(body) => MEETING_CALLED.fill(&w, "", [&own.name, &when, venue, &w.token(body), &to, &stop]),
            None => TALK_CALLED.fill(&w, "", [&own.name, &when, venue, &to, &stop]),
        }
    } else {
        TALK_OFF.fill(&w, "", [&own.name, &when, &w.token(talk.state), &to])
    };
    let (mut phones, mut at) = (BTreeSet::new(), deed.now);
    for (household, phone) in subscription::invited(deed.tx, village.id, own.id, deed.today)? {
        let mut job = None;
        if phones.insert(phone.clone()) {
            let message = Message { to: phone, until: Some(visit.zone.end(day)), ..text.clone() };
            job = Some(messages::send_at(deed.tx, &message, at, deed.now, deed.chance)?);
            at = at.plus_millis(PAUSE_MS);
        }
        subscription::invitation_queued(deed.tx, household, talk.id, job)?;
    }
    Ok(())
}

/// How many households get a message, and how many need a knock. It never says which.
pub(super) async fn reach(visit: &Visit, loaded: &Loaded) -> Result<Option<String>> {
    let Some(village) = village_of(&loaded.line).map(|one| one.id) else { return Ok(None) };
    let (place, today, w) = (loaded.meeting.place, visit.today, visit.w());
    let read = visit.read(move |tx| {
        Ok((
            store::decide::talk::households(tx, village, place, today)?,
            subscription::invited(tx, village, place, today)?.len(),
        ))
    });
    let (all, told) = read.await?;
    Ok(Some(match few::group(i64::try_from(told).unwrap_or(all)) {
        Some(told) if told > 0 => w.t3("talk-reach", "all", all, "told", told, "rest", all - told),
        _ => w.t1("talk-reach-few", "all", all),
    }))
}
