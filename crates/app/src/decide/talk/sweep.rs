//! Periodic job: ends the informal meetings (talks) that were left open, and deletes the expired recordings and photos
//! of discussion points.

use crate::decide::talk::commands;
use crate::{App, Lang, OrRefuse, Result};
use civic::decide::meeting::{self, Meeting};
use civic::decide::point::{DiscussionPoint, MEDIA_RETENTION_DAYS};
use civic::decide::talk::{MEETING_LAPSES_AFTER_DAYS, MeetingAutoEndAction, choose_auto_end_action};
use civic::id::{MeetingId, PointId};
use civic::record::AuditVerb;
use civic::time::{Day, Timestamp};
use store::decide::{point, talk};
use store::people::county::County;
use store::{Tx, UnitOfWork, files};

fn find_auto_end_action(
    tx: &mut Tx<'_>,
    one: &Meeting,
    today: Day,
    now: Timestamp,
) -> Result<Option<MeetingAutoEndAction>> {
    Ok(choose_auto_end_action(one, point::list_by_meeting(tx, one.id)?.len(), today, now))
}

fn auto_end_informal_meeting(uow: &mut UnitOfWork<'_, '_>, id: MeetingId, lapsed: &str) -> Result<()> {
    let one = uow.get(id)?;
    match find_auto_end_action(uow.tx, &one, uow.today, uow.now)? {
        Some(MeetingAutoEndAction::Held(day)) => commands::end_informal_meeting(uow, id, day, None, false).map(drop),
        Some(MeetingAutoEndAction::Lapsed) => {
            Ok(uow.update(&meeting::cancel_meeting(&one, lapsed.to_owned()).refuse()?, AuditVerb::Cancel).map(drop)?)
        }
        None => Ok(()),
    }
}

fn delete_private_point_data(uow: &mut UnitOfWork<'_, '_>, id: PointId) -> Result<()> {
    let one = uow.get(id)?;
    for file in one.voice.into_iter().chain(one.photo) {
        files::delete(uow.tx, file)?;
    }
    let left = DiscussionPoint { voice: None, photo: None, withheld_text: None, withheld_by: None, ..one };
    Ok(uow.save_with_erased_fields(&left, &["voice", "photo", "withheld_text", "withheld_by"]).map(drop)?)
}

/// Ends overdue informal meetings and deletes the expired files of up to 100 points per run. Returns how many meetings
/// and points changed. Idempotent.
pub fn end_overdue_meetings_and_expire_files(app: &App, county: &County) -> Result<usize> {
    let (now, mut after, mut done) = (app.now(), None, 0);
    let (today, lapsed) = (
        App::county_time_zone(county).local_day_of(now),
        app.locale(Lang::Zh).t1("talk-lapsed", "days", MEETING_LAPSES_AFTER_DAYS),
    );
    loop {
        let page = app.db().read_blocking(county.id, move |tx| talk::list_past_meetings_not_ended(tx, today, after))?;
        let Some(last) = page.last() else { break };
        after = last.held_on.map(|day| (day, last.id));
        for one in page {
            let (id, lapsed) = (one.id, lapsed.clone());
            if app.db().read_blocking(county.id, move |tx| find_auto_end_action(tx, &one, today, now))?.is_some() {
                done += usize::from(
                    app.try_periodic_job_step(county, move |uow| auto_end_informal_meeting(uow, id, &lapsed))?,
                );
            }
        }
    }
    let before = now.plus_seconds(-MEDIA_RETENTION_DAYS * 24 * 3600);
    let mut expired = app.db().read_blocking(county.id, move |tx| point::list_with_media_raised_before(tx, before))?;
    let withheld = app.db().read_blocking(county.id, move |tx| point::list_withheld_raised_before(tx, before))?;
    expired.extend(withheld.into_iter().filter(|one| one.voice.is_none() && one.photo.is_none()));
    for one in expired {
        done += usize::from(app.try_periodic_job_step(county, move |uow| delete_private_point_data(uow, one.id))?);
    }
    Ok(done)
}
