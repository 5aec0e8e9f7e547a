//! Loads a talk for its pages, and decides who may manage it.

use crate::meeting::format_meeting_time;
use app::decide::talk::timeline::format_talk_form;
use app::{Error, Locale, Result};
use axum::response::Response;
use civic::decide::meeting::{Meeting, MeetingState};
use civic::decide::point::DiscussionPoint;
use civic::decide::talk::InformalMeetingHost;
use civic::id::{MeetingId, PlaceId, PointId};
use civic::intake::need::{Need, NeedState};
use civic::lifecycle::matter::Matter;
use civic::people::place::Place;
use civic::people::standing::{Action, StaffRole, Visibility};
use civic::time::Day;
use store::decide::{meeting, point, talk};
use store::people::place;
use store::{Tx, UnitOfWork};
use web::{FormState, RequestContext, idempotent_write, write_unless_duplicate_text};

/// A talk with its place, matters, points and host.
pub(super) struct InformalMeetingData {
    pub meeting: Meeting,
    pub ancestors: Vec<Place>,
    pub path: Vec<PlaceId>,
    pub matters: Vec<Matter>,
    pub points: Vec<DiscussionPoint>,
    /// For each point that was converted into an option, the option's title.
    options: Vec<(PointId, String)>,
    /// The needs that points became. Their answers are the points' results.
    needs: Vec<Need>,
    /// The resident or organisation hosting the meeting. Must not be shown on any page.
    host: Option<InformalMeetingHost>,
    pub organisation: Option<String>,
}

async fn load_informal_meeting(ctx: &RequestContext, id: &str) -> Result<InformalMeetingData> {
    let (id, today) = (MeetingId::parse(id).ok_or(Error::NotFound)?, ctx.today);
    ctx.read_transaction(move |tx| {
        let meeting = talk::get_with_undisputed_agreement(tx, id)?;
        meeting.sort.informal_format().ok_or(Error::NotFound)?;
        let ancestors = place::ancestors(tx, meeting.place)?;
        Ok(InformalMeetingData {
            path: ancestors.iter().map(|place| place.id).collect(),
            matters: meeting::list_agenda_matters(tx, id)?,
            points: point::list_by_meeting(tx, id)?,
            options: point::list_option_titles(tx, id)?,
            needs: point::list_needs(tx, id)?,
            organisation: meeting.organisation.map(|id| tx.get(id)).transpose()?.map(|one| one.name),
            host: talk::find_host(tx, id, today)?,
            ancestors,
            meeting,
        })
    })
    .await
}

pub(super) async fn load_public_informal_meeting(ctx: &RequestContext, id: &str) -> Result<InformalMeetingData> {
    let loaded = load_informal_meeting(ctx, id).await?;
    ctx.authorise(&loaded.path, loaded.visibility())?;
    Ok(loaded)
}

/// Loads a talk for a user who may manage it. The staff role is `None` for the resident who called it.
pub(super) async fn load_meeting_for_organiser(
    ctx: &RequestContext,
    id: &str,
) -> Result<(InformalMeetingData, Option<StaffRole>)> {
    let loaded = load_informal_meeting(ctx, id).await?;
    let (path, seen) = (&loaded.path, loaded.visibility());
    let role = match loaded.host {
        Some(InformalMeetingHost::Organisation(id)) => ctx.authorise_with_owning_organisation(Some(id), path, seen),
        Some(InformalMeetingHost::Resident(_)) if loaded.is_hosted_by_current_user(ctx) => {
            ctx.with_checked_action(Action::CallTalk).authorise(path, seen)
        }
        _ => ctx.authorise(path, seen),
    }?;
    // The committee answers a panel's advice, and must not be able to reword or strike it.
    if loaded.meeting.panel.is_some() {
        return Err(Error::Forbidden);
    }
    Ok((loaded, role))
}

/// Runs a write submitted by the meeting's organiser. If the organiser is a resident, the write is anonymous: nothing
/// links it to their account.
pub(super) async fn write_as_organiser<F>(
    ctx: &RequestContext,
    role: Option<StaffRole>,
    form: &FormState,
    act: F,
) -> Result<Response>
where
    F: Fn(&mut UnitOfWork<'_, '_>) -> Result<String> + Send + 'static,
{
    let writer = if role.is_some() { ctx.clone() } else { ctx.to_anonymous() };
    idempotent_write(&writer, role, form, act).await
}

/// Like `write_as_organiser`, for a form that creates a talk. Resubmitting the same text leads to the same talk, unless
/// that was cancelled.
pub(super) async fn write_new_informal_meeting<F>(
    ctx: &RequestContext,
    role: Option<StaffRole>,
    form: &FormState,
    act: F,
) -> Result<Response>
where
    F: Fn(&mut UnitOfWork<'_, '_>) -> Result<String> + Send + 'static,
{
    let stands = |tx: &mut Tx<'_>, to: &str| {
        let Some(id) = to.split(['/', '?']).find_map(MeetingId::parse) else { return Ok(false) };
        Ok(tx.get(id)?.state != MeetingState::Cancelled)
    };
    write_unless_duplicate_text(ctx, role, role.is_some(), form, stands, act).await
}

impl InformalMeetingData {
    /// Says who called the talk; empty for staff.
    pub fn describe_caller(&self, w: &Locale) -> String {
        if let Some(sitting) = self.meeting.panel {
            return w.t2("panel-sitting", "villagers", sitting.villagers, "delegates", sitting.delegates);
        }
        let named = self.organisation.as_ref().map(|name| w.t1("talk-called-by", "name", name));
        named.or(self.meeting.caller.map(|caller| w.enum_label(caller))).unwrap_or_default()
    }

    fn visibility(&self) -> Visibility {
        if self.meeting.state == MeetingState::Draft { Visibility::Draft } else { Visibility::Public }
    }

    fn is_hosted_by_current_user(&self, ctx: &RequestContext) -> bool {
        match self.host {
            Some(InformalMeetingHost::Resident(id)) => ctx.signed_in_resident_id().is_ok_and(|own| own == Some(id)),
            Some(InformalMeetingHost::Organisation(id)) => ctx.is_acting_for_organisation(id),
            None => false,
        }
    }

    /// Whether the current user may manage the talk. For showing buttons, not for authorisation.
    pub fn can_current_user_manage(&self, ctx: &RequestContext) -> bool {
        self.meeting.panel.is_none()
            && (ctx.is_allowed(Action::HoldTalk, &self.path) || self.is_hosted_by_current_user(ctx))
    }

    pub fn url(&self) -> String {
        format!("/talks/{}", self.meeting.id)
    }

    /// Formats the meeting's date, weekday and start time.
    pub fn format_start_date_and_time(&self, w: &Locale, today: Day) -> String {
        format_meeting_time(w, &self.meeting, &today).unwrap_or_default()
    }

    /// The venue, or else the name of the place.
    pub fn venue(&self) -> String {
        self.meeting
            .venue
            .clone()
            .or_else(|| self.ancestors.first().map(|place| place.name.clone()))
            .unwrap_or_default()
    }

    /// The talk's own subject, then the titles of its matters.
    pub fn subjects(&self) -> Vec<String> {
        self.meeting.title.iter().chain(self.matters.iter().filter_map(|one| one.title.as_ref())).cloned().collect()
    }

    /// A title made of the meeting's date and format.
    pub fn title(&self, w: &Locale) -> String {
        let day = self.meeting.held_on.map(|day| w.format_full_day(&day)).unwrap_or_default();
        w.t2("talk-title", "day", day, "form", format_talk_form(&self.meeting, w))
    }

    /// Finds the point with the id from the URL, and its 1-based number.
    pub fn find_discussion_point(&self, id: &str) -> Result<(usize, &DiscussionPoint)> {
        let id = PointId::parse(id);
        (1..).zip(&self.points).find(|(_, one)| Some(one.id) == id).ok_or(Error::NotFound)
    }

    /// The label for what a discussion point was converted into (need, option or statement); empty if it was not
    /// converted.
    pub fn point_conversion_label(&self, one: &DiscussionPoint, w: &Locale) -> String {
        match self.options.iter().find(|(point, _)| *point == one.id) {
            Some((_, title)) => w.t1("point-is-option", "title", title),
            None => match self.needs.iter().find(|need| Some(need.id) == one.need) {
                Some(need) if need.state == NeedState::Withdrawn => w.t("point-need-withdrawn"),
                Some(need @ Need { reply: Some(reply), .. }) if need.is_public() => {
                    let adoption = app::intake::need::format_adoption(need, w).unwrap_or_default();
                    w.t1("point-need-answered", "answer", w.join_list(&[&adoption, reply]))
                }
                _ => one.became.map(|became| w.enum_label(became)).unwrap_or_default(),
            },
        }
    }

    /// The notice for a postponed or cancelled talk, with the reason.
    pub fn cancellation_notice(&self, w: &Locale) -> Option<String> {
        let key = match self.meeting.state {
            MeetingState::Postponed => "talk-is-postponed",
            MeetingState::Cancelled => "talk-is-cancelled",
            _ => return None,
        };
        Some(w.t1(key, "reason", self.meeting.reason.clone().unwrap_or_default()))
    }

    /// Whether people can still attend.
    pub fn is_upcoming(&self, today: Day) -> bool {
        self.meeting.is_convened_or_open() && self.meeting.held_on.is_some_and(|day| today <= day)
    }
}
