//! Asks the questions that are due, and deletes the numbers whose time is over.

use super::slip_href;
use crate::frame::{App, Error, Lang, Result};
use civic::decide::follow_up::FollowUp;
use civic::decide::referral::About;
use civic::id::FollowUpId;
use store::Deed;
use store::decide::follow_up;
use store::people::county::County;

fn step(deed: &mut Deed<'_, '_>, app: &App, subject: About) -> Result<()> {
    let (report, today) = (follow_up::report(deed.tx, subject)?, deed.today);
    let stored = follow_up::of_subject(deed.tx, subject)?;
    let before = stored.clone().unwrap_or_else(|| FollowUp::new(deed.id(), &report, today));
    let (after, phone) = before.on(&report, today);
    if after == before {
        return Ok(());
    }
    follow_up::save(deed, &after, stored.is_none())?;
    if let Some(phone) = phone {
        let (w, to) = (app.words(Lang::Zh), app.address_in(deed.tx, &slip_href(subject, report.code))?);
        let message = crate::message::FOLLOW_UP.fill(&w, &phone, [&w.day(&report.raised, &today), &to]);
        store::messages::send(deed.tx, &message, deed.now, deed.chance)?;
    }
    Ok(())
}

/// The worker calls it daily. It is safe to run twice, and it writes only for follow-ups that change.
pub fn sweep(app: &App, county: &County) -> Result<()> {
    let today = App::zone(county).day(app.now());
    let mut after: Option<About> = None;
    loop {
        let page = app.db().read_now(county.id, move |tx| follow_up::candidates(tx, today, after))?;
        let Some(last) = page.last() else { return Ok(()) };
        after = Some(*last);
        for subject in page {
            let changes = app.db().read_now(county.id, move |tx| {
                let report = follow_up::report(tx, subject)?;
                let unwritten = FollowUp::new(FollowUpId::from(subject.uuid()), &report, today);
                let before = follow_up::of_subject(tx, subject)?.unwrap_or(unwritten);
                Ok::<_, Error>(before.on(&report, today).0 != before)
            })?;
            if changes {
                let own = app.clone();
                app.step(county, move |deed| step(deed, &own, subject))?;
            }
        }
    }
}
