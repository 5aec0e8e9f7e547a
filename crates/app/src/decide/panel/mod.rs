//! This module describes the state of a panel (residents drawn by lot) and deletes its volunteers when their
//! retention period ends.

pub mod lottery;
pub mod timeline;

use crate::{App, Locale, OrRefuse, Result};
use civic::decide::meeting::{InformalMeetingFormat, Meeting, draft_informal_meeting};
use civic::decide::panel::{Panel, PanelSitting, PanelState};
use civic::decide::point::{DiscussionPoint, PanelAdvice, create_discussion_point};
use civic::decide::talk::{InformalMeetingHostKind, close_informal_meeting};
use civic::record::AuditVerb;
use civic::time::Day;
use store::UnitOfWork;
use store::decide::panel;
use store::people::county::County;

/// Deletes the volunteers of panels whose retention period is over. Returns the number of panels.
pub fn delete_expired_panel_volunteers(app: &App, county: &County) -> Result<usize> {
    let mut cleared = 0;
    for id in crate::pending_task::list_entity_ids_due_today::<Panel>(app, county)? {
        let gone = app.try_periodic_job_step(county, move |uow| {
            let clear = uow.get(id)?.mark_volunteer_data_deleted(uow.today).refuse()?;
            uow.update(&clear, AuditVerb::Erase)?;
            panel::delete_all_volunteers(uow.tx, id)?;
            Ok(())
        })?;
        cleared += usize::from(gone);
    }
    Ok(cleared)
}

pub fn describe_panel_state(one: &Panel, w: &Locale, today: Day) -> String {
    let seats = i64::from(one.seats);
    match (one.state, one.drawn) {
        (PanelState::Open, _) if one.until < today => w.t1("door-draw", "day", w.format_day(&one.until, &today)),
        (PanelState::Open, _) => w.t2("panel-say-open", "n", seats, "day", w.format_day(&one.until, &today)),
        (PanelState::Booked, _) => {
            w.t2("panel-say-booked", "day", w.format_day(&one.draw_on, &today), "how", &one.draw_by)
        }
        (_, drawn) => {
            let (ticket, on) = drawn.unwrap_or((0, one.draw_on));
            w.t3("panel-say-drawn", "day", w.format_day(&on, &today), "ticket", format!("{ticket:03}"), "n", seats)
        }
    }
}

/// Saves a panel's talk, whose points were read back, as advice to the committee.
pub fn save_sitting(
    uow: &mut UnitOfWork<'_, '_>,
    sitting: PanelSitting,
    day: Day,
    points: &[(String, PanelAdvice)],
) -> Result<()> {
    let one = uow.get(sitting.panel)?;
    one.check_sitting_day(day).refuse()?;
    let about = store::lifecycle::matter::get_following_merge(uow.tx, one.matter)?.id;
    let draft = draft_informal_meeting(uow.new_id(), one.place, vec![about], InformalMeetingFormat::Council, uow.now);
    let draft = Meeting {
        form_name: Some(one.title),
        caller: Some(InformalMeetingHostKind::Panel),
        panel: Some(sitting),
        ..draft
    };
    let held = close_informal_meeting(&draft, day, None, true, points.len(), uow.today).refuse()?;
    uow.insert(&held, AuditVerb::Create)?;
    for ((text, advice), n) in points.iter().zip(0..) {
        // Points are listed by their time.
        let made =
            create_discussion_point(&held, uow.new_id(), Some(about), text.clone(), uow.now.plus_millis(n)).refuse()?;
        uow.insert(&DiscussionPoint { advice: Some(*advice), ..made }, AuditVerb::Create)?;
    }
    Ok(uow.touch_matter_last_activity(about)?)
}
