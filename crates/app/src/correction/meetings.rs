//! Corrections of what the record of a meeting or a talk names. Its votes, counts and roll stay.

use super::{Field, Scene, format_optional_day, parse_day, parse_line, save, write, write_one};
use crate::Result;
use crate::error::OrRefuse;
use civic::decide::meeting::{MEETING_TITLE_CHARS_MAX, Meeting, MeetingState, OFFICER_NAME_CHARS_MAX, VENUE_CHARS_MAX};
use civic::decide::motion::MotionVoteCount;
use civic::decide::point::DiscussionPoint;
use civic::decide::promise::source::PromiseSource;
use civic::decide::promise::{Promise, validate_promised_day};
use civic::id::MeetingId;
use civic::intake::need::BACKDATE_DAYS_MAX;
use civic::people::place::{HAMLETS_PER_VILLAGE_MAX, find_village};
use civic::revision::check_day_between;
use civic::revision::mistake::Obstacle;
use civic::revision::value::{TypedValue, check_keeps_lateness};
use store::decide::{motion_count, point, promise};
use store::entity::Entity;
use store::people::place;
use store::{Tx, UnitOfWork};

/// A field for a line of text that needs no rule but its length.
fn build_line_field<K: Entity>(
    name: TypedValue,
    of: &K,
    value: Option<&str>,
    max: usize,
    set: fn(&mut K, String),
) -> Field {
    Field::new(name, of, value.unwrap_or_default(), move |mut own, _, typed| {
        set(&mut own, parse_line(typed, max)?);
        Ok(write_one(own))
    })
}

fn build_teller_field(
    name: TypedValue,
    count: &MotionVoteCount,
    value: &str,
    set: fn(&mut MotionVoteCount, String),
) -> Field {
    Field::new(name, count, value, move |mut count, _, typed| {
        set(&mut count, parse_line(typed, OFFICER_NAME_CHARS_MAX)?);
        count.counting.check_tellers().refuse()?;
        Ok(write_one(count))
    })
}

fn follow_point(
    uow: &mut UnitOfWork<'_, '_>,
    point: &DiscussionPoint,
    change: impl FnOnce(Promise) -> Promise,
) -> Result<()> {
    let promised = promise::find_by_source(uow.tx, PromiseSource::Point(point.id))?;
    promised.map_or(Ok(()), |promised| save(uow, &change(promised)))
}

fn list_point_fields(meeting: &Meeting, point: &DiscussionPoint, owner: &str) -> [Field; 2] {
    let (place, held_on) = (meeting.place, meeting.held_on);

    let owner = Field::new(TypedValue::PointOwner, point, owner, move |point, _, typed| {
        let name = parse_line(typed, OFFICER_NAME_CHARS_MAX)?;
        Ok(write(move |uow, _| {
            let organisation = store::people::responsibility::find_doer(uow.tx, place, &name)?.map(|doer| doer.id);
            follow_point(uow, &point, |promise| Promise { who: Some(name.clone()), organisation, ..promise })?;
            save(uow, &DiscussionPoint { taken_by: Some(name), ..point })
        }))
    });
    let due = Field::new(TypedValue::PointDue, point, format_optional_day(point.due_on), move |point, scene, typed| {
        let due = check_keeps_lateness(point.due_on, parse_day(typed)?, scene.today).refuse()?;
        let due = Some(validate_promised_day(due, held_on.unwrap_or(scene.today)).refuse()?);
        Ok(write(move |uow, _| {
            follow_point(uow, &point, |promise| Promise {
                due,
                expected: promise.expected.filter(|day| Some(*day) > due),
                ..promise
            })?;
            save(uow, &DiscussionPoint { due_on: due, ..point })
        }))
    });

    [owner, due].map(|field| field.provided(Obstacle::Settled.refuse_if(point.outcome.is_some())))
}

/// A talk moves only within its village, whose columns its rows also hold.
fn build_place_field(
    tx: &mut Tx<'_>,
    scene: &Scene,
    talk: &Meeting,
    points: &[DiscussionPoint],
) -> Result<Option<Field>> {
    let ancestors = place::ancestors(tx, talk.place)?;
    let (Some(own), Some(village)) = (ancestors.first(), find_village(&ancestors)) else { return Ok(None) };

    let mut places = vec![village.clone()];
    places.extend(place::list_children(tx, village.id, scene.today, "", HAMLETS_PER_VILLAGE_MAX.into())?);
    // Whoever serves one hamlet cannot put a record into another.
    let serves_one_hamlet = scene.seat != village.id && places.iter().any(|place| place.id == scene.seat);
    places.retain(|place| !serves_one_hamlet || place.id == scene.seat);

    let is_built_on = !talk.matters.is_empty()
        || points.iter().any(|point| point.became.is_some())
        || !store::build::doorstep::list_by_informal_meeting(tx, talk.id)?.is_empty();
    let (choices, points) = (places.into_iter().map(|place| (place.name, place.id)).collect(), points.to_vec());

    let field = Field::choice(TypedValue::TalkPlace, talk, own.name.clone(), choices, |talk, _, place| {
        Ok(write(move |uow, _| {
            save(uow, &Meeting { place, ..talk })?;
            points.iter().try_for_each(|point| follow_point(uow, point, |promise| Promise { place, ..promise }))
        }))
    });
    Ok(Some(field.provided(Obstacle::BuiltOn.refuse_if(is_built_on))))
}

/// A talk was held before its notes were typed, before its points fall due, and before its jobs began.
fn list_talk_fields(tx: &mut Tx<'_>, scene: &Scene, talk: &Meeting, points: &[DiscussionPoint]) -> Result<[Field; 2]> {
    let jobs = store::build::doorstep::list_by_informal_meeting(tx, talk.id)?;
    let typed_on = points.iter().map(|point| scene.zone.local_day_of(point.raised_at)).chain(talk.held_on).max();
    let later_days = jobs.iter().map(|job| job.opened_on).chain(points.iter().filter_map(|point| point.due_on));
    let until = later_days.chain(typed_on).min().unwrap_or(scene.today);

    let points = points.to_vec();
    let day = Field::new(TypedValue::TalkDay, talk, format_optional_day(talk.held_on), move |talk, _, typed| {
        let day = check_day_between(parse_day(typed)?, until.plus_days(-BACKDATE_DAYS_MAX), until).refuse()?;
        Ok(write(move |uow, _| {
            points.iter().try_for_each(|point| follow_point(uow, point, |promise| Promise { made: day, ..promise }))?;
            save(uow, &Meeting { held_on: Some(day), on_paper: true, opened_at: None, ..talk })
        }))
    });

    let answer = |agreed| scene.zh.t(if agreed { "typed-value-yes" } else { "typed-value-no" });
    let answers = [true, false].map(|agreed| (answer(agreed), agreed)).into();
    let read_out = Field::choice(TypedValue::TalkReadOut, talk, answer(talk.agreed), answers, |talk, _, agreed| {
        Ok(write_one(Meeting { agreed, ..talk }))
    });
    Ok([day, read_out.provided(Obstacle::Begun.refuse_if(talk.agreed && !jobs.is_empty()))])
}

/// A meeting that is still to come is changed by a new notice. One that residents or an organisation called is theirs.
pub(super) fn list_fields(tx: &mut Tx<'_>, scene: &Scene) -> Result<Vec<Field>> {
    let meeting = tx.get(MeetingId::from(scene.origin.page))?;
    if !meeting.has_begun() || meeting.caller.is_some() {
        return Ok(Vec::new());
    }

    let name_field = |name, value: &Option<String>, set| {
        build_line_field(name, &meeting, value.as_deref(), OFFICER_NAME_CHARS_MAX, set)
    };
    let set_keeper: fn(&mut Meeting, String) = |meeting, name| meeting.kept_by = Some(name);
    let mut fields = vec![build_line_field(
        TypedValue::MeetingVenue,
        &meeting,
        meeting.venue.as_deref(),
        VENUE_CHARS_MAX,
        |meeting, venue| {
            meeting.venue = Some(venue);
        },
    )];
    let points = point::list_by_meeting(tx, meeting.id)?;

    if meeting.sort.deciding_body().is_some() {
        fields.push(name_field(TypedValue::MeetingChair, &meeting.kept_by, set_keeper));
        fields.push(name_field(TypedValue::MeetingRecorder, &meeting.recorder, |meeting, name| {
            meeting.recorder = Some(name)
        }));
    } else {
        fields.push(name_field(TypedValue::MeetingRecorder, &meeting.kept_by, set_keeper));
        fields.extend(meeting.title.as_deref().map(|title| {
            build_line_field(TypedValue::TalkSubject, &meeting, Some(title), MEETING_TITLE_CHARS_MAX, |talk, title| {
                talk.title = Some(title)
            })
        }));
        if meeting.state == MeetingState::Closed {
            fields.extend(build_place_field(tx, scene, &meeting, &points)?);
            fields.extend(list_talk_fields(tx, scene, &meeting, &points)?);
        }
    }

    for count in motion_count::list_by_meeting(tx, meeting.id)? {
        let typed = &count.counting;
        fields.push(build_teller_field(TypedValue::CountTeller, &count, &typed.teller, |count, name| {
            count.counting.teller = name
        }));
        fields.push(build_teller_field(TypedValue::CountScrutineer, &count, &typed.scrutineer, |count, name| {
            count.counting.scrutineer = name;
        }));
    }

    // While the meeting runs, a point's own page changes it.
    for point in points
        .iter()
        .filter(|point| meeting.state != MeetingState::Open && !point.text.is_empty() && point.advice.is_none())
    {
        fields.extend(point.taken_by.iter().flat_map(|owner| list_point_fields(&meeting, point, owner)));
    }
    Ok(fields)
}
