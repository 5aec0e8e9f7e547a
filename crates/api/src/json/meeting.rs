//! JSON API for formal meetings with their decisions, and for informal meetings (talks) with the points raised.
//! Attendance is given as a count, never by name.

use super::{
    PAGE_ITEMS_MAX, api_url, format_day, parse_day_cursor, parse_flag_param, parse_query_param,
    read_rows_for_requested_place, render_public_rows_as_json_page,
};
use crate::answer::json_response;
use crate::shape::decide::{Call, Count, Meeting, MeetingLine, Motion, Point, Weight};
use crate::shape::{Link, List, Problem};
use app::{Error, Result};
use axum::extract::Path;
use axum::response::Response;
use civic::decide::convocation::MeetingNotice;
use civic::decide::meeting::{Meeting as Held, MeetingKind, MeetingState};
use civic::decide::motion::{Motion as Put, MotionVoteCount as Counted};
use civic::decide::point::DiscussionPoint as Said;
use civic::decide::roll::{VoteWeight as Units, VoterRegister};
use civic::id::{MeetingId, PlaceId};
use civic::lifecycle::matter::Matter;
use civic::people::place::Place;
use civic::people::standing::{Action, Visibility};
use civic::rules::{VoteCountingMode, VoteShareMeasure};
use civic::token::StrEnum;
use store::Tx;
use store::decide::attendance::{self, AttendanceTotals};
use store::decide::meeting::{self, UpcomingOrPastFilter};
use store::decide::{convocation, motion, motion_count, point};
use store::lifecycle::matter::PlaceListScope;
use store::people::place;
use web::{FormState, MenuEntry, RequestContext, Route};

pub(super) fn routes() -> Vec<Route> {
    vec![
        Route::get("/api/v1/meetings", Action::ReadPublic, MenuEntry::Record, meetings).with_page_caching(),
        Route::get("/api/v1/meetings/{id}", Action::ReadPublic, MenuEntry::Record, one_meeting).with_page_caching(),
    ]
}

fn meeting_summary_to_json(one: &Held, about: Option<String>, place: String) -> MeetingLine {
    MeetingLine {
        id: one.id.to_string(),
        title: one.title.clone().or(about),
        kind: match one.sort {
            MeetingKind::Talk(form) => form.as_str().to_owned(),
            MeetingKind::Formal { body, .. } => body.as_str().to_owned(),
        },
        place,
        day: format_day(one.held_on),
        time: one.minute.map(|minute| format!("{:02}:{:02}", minute / 60, minute % 60)),
        venue: one.venue.clone(),
        state: one.state.as_str().to_owned(),
        href: api_url("meetings", one.id),
    }
}

/// Meetings and talks of a place and what lies below it: those to come, the next one first, or with `past` those that were.
#[utoipa::path(get, path = "/api/v1/meetings", params(
        ("at" = Option<String>, Query, description = "The code of a place; the whole county without it"),
        ("past" = Option<String>, Query, description = "`1` for those that were"),
        ("after" = Option<String>, Query, description = "Where the page begins: taken from `next`")),
    responses((status = 200, body = List<MeetingLine>), (status = 400, body = Problem), (status = 404, body = Problem)))]
pub(crate) async fn meetings(ctx: RequestContext, asked: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let past = parse_flag_param(&asked, "past")?;
    let after = parse_query_param(&asked, "after", |text| parse_day_cursor(text, MeetingId::parse))?;
    let today = ctx.today;
    let rows = read_rows_for_requested_place(&ctx, &asked, move |tx, ancestors| {
        let when = if past { UpcomingOrPastFilter::Past(today) } else { UpcomingOrPastFilter::ToCome(today) };
        Ok(meeting::list_announced(tx, PlaceListScope::from_ancestors(ancestors), when, after, PAGE_ITEMS_MAX + 1)?)
    })
    .await?;
    let mark = |last: &meeting::ListedMeeting| {
        format!("{}.{}", format_day(last.meeting.held_on).unwrap_or_default(), last.meeting.id)
    };
    render_public_rows_as_json_page((&ctx, &asked, &["at", "past"]), rows, mark, |row| {
        meeting_summary_to_json(&row.meeting, row.matter_title, row.official_place_name)
    })
}

/// A meeting with its related rows. Holds no participants' names.
struct MeetingWithRelatedRows {
    meeting: Held,
    ancestors: Vec<Place>,
    matters: Vec<Matter>,
    calls: Vec<MeetingNotice>,
    roll: Option<VoterRegister>,
    sums: AttendanceTotals,
    motions: Vec<Put>,
    counts: Vec<Counted>,
    points: Vec<Said>,
    after: Option<Held>,
}

fn load_meeting_with_related_rows(tx: &mut Tx<'_>, id: MeetingId) -> store::Result<MeetingWithRelatedRows> {
    let meeting = tx.get(id)?;
    let roll = meeting.roll.map(|id| tx.get(id)).transpose()?;
    let sums = match &roll {
        Some(roll) => attendance::sum_by_voter_list(tx, roll.id, roll.mode == VoteCountingMode::Area)?,
        None => AttendanceTotals::default(),
    };
    let points = point::list_by_meeting(tx, id)?.into_iter().filter(|one| !one.text.is_empty()).collect();
    Ok(MeetingWithRelatedRows {
        ancestors: place::ancestors(tx, meeting.place)?,
        matters: meeting::list_agenda_matters(tx, id)?,
        calls: convocation::list_by_meeting(tx, id)?,
        motions: motion::list_by_meeting(tx, id)?,
        counts: motion_count::list_by_meeting(tx, id)?,
        after: meeting::find_reconvened_meeting(tx, id)?,
        roll,
        sums,
        points,
        meeting,
    })
}

impl MeetingWithRelatedRows {
    /// A meeting that was never convened is visible only to its staff.
    fn is_public(&self) -> bool {
        match (self.meeting.state, self.meeting.sort) {
            (MeetingState::Draft, _) => false,
            (MeetingState::Cancelled, MeetingKind::Formal { .. }) => !self.calls.is_empty(),
            _ => true,
        }
    }

    /// Returns the names of the chair and the recorder. For a formal meeting, returns both or neither, as the HTML page
    /// does.
    fn chair_and_recorder(&self) -> (Option<String>, Option<String>) {
        let own = &self.meeting;
        match own.sort {
            MeetingKind::Talk(_) => (own.kept_by.clone(), None),
            MeetingKind::Formal { .. } => own.kept_by.clone().zip(own.recorder.clone()).unzip(),
        }
    }
}

fn vote_weight_to_json(units: Units, by_area: bool) -> Weight {
    Weight { units: units.units, area_cm2: by_area.then_some(units.area_cm2) }
}

/// Converts a vote count, with the quorum and majority that it was measured against.
pub(super) fn vote_count_to_json(one: &Counted) -> Count {
    let tally = &one.counting.tally;
    let weight = |units| vote_weight_to_json(units, one.measure == VoteShareMeasure::NumberAndArea);
    Count {
        turn: one.turn,
        reason: one.reason.clone(),
        day: one.counted_on.to_string(),
        roll: weight(one.roll),
        came: weight(one.came),
        there: weight(one.there),
        recused: weight(one.recused),
        in_favour: weight(tally.in_favour),
        against: weight(tally.against),
        abstained: weight(tally.abstained),
        invalid: weight(tally.invalid),
        needed: weight(one.needed),
        base_of: one.base_of.as_str().to_owned(),
        base: weight(one.base),
        needed_in_favour: weight(one.needed_in_favour),
        outcome: one.outcome.as_str().to_owned(),
        dissent: one.counting.dissent.clone(),
        quorum_rule: one.quorum_rule.to_string(),
        decision_rule: one.decision_rule.to_string(),
    }
}

fn motion_to_json(one: &Put, counts: &[Counted], matters: &[Matter]) -> Motion {
    let number = matters.iter().find(|matter| matter.id == one.matter).and_then(|matter| matter.number.as_ref());
    Motion {
        id: one.id.to_string(),
        text: one.text.clone(),
        matter: number.map(|number| api_url("matters", number)),
        amends: one.amends.map(|id| id.to_string()),
        amended: one.amended.clone(),
        ballot_mode: one.ballot_mode.as_str().to_owned(),
        state: one.state.as_str().to_owned(),
        counts: counts.iter().filter(|count| count.motion == one.id).map(vote_count_to_json).collect(),
    }
}

fn discussion_point_to_json(one: Said) -> Point {
    Point {
        text: one.text,
        taken_by: one.taken_by,
        due_on: format_day(one.due_on),
        outcome: one.outcome.map(|outcome| outcome.as_str().to_owned()),
        reason: one.reason,
    }
}

fn meeting_notice_to_json(made: &MeetingNotice) -> Call {
    Call {
        convener: made.call.convener.as_str().to_owned(),
        notice_on: made.call.notice_on.to_string(),
        channels: made.call.channels.iter().map(|channel| channel.as_str().to_owned()).collect(),
        ad_hoc_reason: made.call.ad_hoc_reason.clone(),
        agenda: made.call.agenda_lines(),
    }
}

fn meeting_to_json(held: MeetingWithRelatedRows) -> Meeting {
    let own = &held.meeting;
    let began = matches!(own.state, MeetingState::Open | MeetingState::Closed | MeetingState::FailedQuorum);
    let by_area = own.sort.counting_mode() == Some(VoteCountingMode::Area);
    let (kept_by, recorder) = held.chair_and_recorder();
    let link = |one: &Matter| {
        let number = one.number.as_ref()?;
        Some(Link { title: one.title.clone().unwrap_or_default(), href: api_url("matters", number) })
    };
    let matters: Vec<Link> = held.matters.iter().filter_map(link).collect();
    let about = matters.first().map(|first| first.title.clone());
    Meeting {
        line: meeting_summary_to_json(
            own,
            about,
            held.ancestors.first().map(|place| place.official_name().to_owned()).unwrap_or_default(),
        ),
        mode: own.sort.counting_mode().map(|mode| mode.as_str().to_owned()),
        on_paper: own.on_paper,
        kept_by,
        recorder,
        reason: own.reason.clone(),
        call: held.calls.last().map(meeting_notice_to_json),
        roll: held.roll.as_ref().map(|roll| vote_weight_to_json(roll.size, by_area)),
        came: held.roll.as_ref().filter(|_| began).map(|_| vote_weight_to_json(held.sums.came, by_area)),
        online: (held.sums.online.units > 0).then(|| vote_weight_to_json(held.sums.online, by_area)),
        motions: held.motions.iter().map(|one| motion_to_json(one, &held.counts, &held.matters)).collect(),
        matters,
        before: own.reconvened_from.map(|before| api_url("meetings", before)),
        after: held.after.filter(|next| next.state != MeetingState::Draft).map(|next| api_url("meetings", next.id)),
        points: held.points.into_iter().map(discussion_point_to_json).collect(),
    }
}

/// A meeting with what it decided, or a talk with what was said. How many came stands there, and never who.
#[utoipa::path(get, path = "/api/v1/meetings/{id}", params(("id" = String, Path, description = "The id of a meeting")),
    responses((status = 200, body = Meeting), (status = 404, body = Problem)))]
pub(crate) async fn one_meeting(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let id = MeetingId::parse(&id).ok_or(Error::NotFound)?;
    let held = ctx.read_transaction(move |tx| Ok(load_meeting_with_related_rows(tx, id)?)).await?;
    let path: Vec<PlaceId> = held.ancestors.iter().map(|place| place.id).collect();
    ctx.authorise(&path, Visibility::Public)?;
    if !held.is_public() {
        return Err(Error::NotFound);
    }
    json_response(&meeting_to_json(held))
}
