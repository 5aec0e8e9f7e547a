//! The worker's part: late dangers climb, and alerts become text messages.

use crate::frame::{App, Lang, Result};
use crate::message::{DANGER, DANGER_LATE, DANGER_MANY};
use civic::decide::danger::Danger;
use civic::id::DutyPhoneId;
use civic::people::place::whole_name;
use civic::time::Zone;
use std::sync::Arc;
use store::Deed;
use store::decide::danger::{self, alert};
use store::messages::{self, Message};
use store::people::county::County;
use store::people::place;

/// The message about `n` dangers, of which `one` is one. It holds only words of the program and names from the register of places,
/// so a stranger cannot use it to send a text.
fn message(deed: &mut Deed<'_, '_>, app: &App, zone: &Zone, phone: &str, n: i64, one: &Danger) -> Result<Message> {
    let w = app.words(Lang::Zh);
    if n > 1 {
        return Ok(DANGER_MANY.fill(&w, phone, [&n.to_string(), &app.address_in(deed.tx, "/dangers")?]));
    }
    let place = whole_name(&place::line(deed.tx, one.place)?);
    let to = app.address_in(deed.tx, &format!("/referrals/{}", one.subject.uuid()))?;
    let kind = if one.due <= deed.now { DANGER_LATE } else { DANGER };
    Ok(kind.fill(&w, phone, [&place, &w.token(one.hazard), &w.moment(&one.due, zone, &deed.today), &to]))
}

/// Queues one message for all that waits for a phone, or holds it until the phone's pause ends.
fn queue(deed: &mut Deed<'_, '_>, app: &App, zone: &Zone, id: DutyPhoneId) -> Result<()> {
    let Some((n, one)) = alert::unqueued(deed.tx, id)? else { return Ok(()) };
    let Some(phone) = deed.get(id)?.phone else { return Ok(alert::queued(deed.tx, id, None, deed.now)?) };
    if let Some(until) = alert::traffic(deed.tx, id, deed.now)?.pause_until(deed.now) {
        return Ok(alert::hold(deed.tx, id, until)?);
    }
    let one = deed.get(one)?;
    let message = Message { at_once: true, ..message(deed, app, zone, &phone, n, &one)? };
    let job = messages::send(deed.tx, &message, deed.now, deed.chance)?;
    Ok(alert::queued(deed.tx, id, Some(job), deed.now)?)
}

/// Lets late dangers climb, and queues the messages that are due. It is safe to run twice, and in several processes.
pub fn watch(app: &App, county: &County) -> Result<()> {
    let now = app.now();
    let late = app.db().read_now(county.id, move |tx| danger::late(tx, now))?;
    if !late.is_empty() {
        let own = app.clone();
        let rules = Arc::new(app.db().read_now(county.id, move |tx| own.rules_in(tx))?);
        for id in late {
            let rules = Arc::clone(&rules);
            app.step(county, move |deed| Ok(danger::climb(deed, id, &rules)?))?;
        }
    }
    let now = app.now();
    for id in app.db().read_now(county.id, move |tx| alert::phones_due(tx, now))? {
        let (own, zone) = (app.clone(), App::zone(county));
        app.step(county, move |deed| queue(deed, &own, &zone, id))?;
    }
    Ok(())
}
