//! The attendance page: checking in the households or residents on the roll, and opening and closing the meeting. Only
//! organisers see the names.

use super::load::{MeetingData, append_legal_clause, describe_obstacle, load_authorised_meeting};
use app::decide::meeting::membership_required_to_vote;
use app::decide::meeting::writes::{self, AttendanceInput};
use app::decide::reach::list_unvoted_proposals;
use app::list_limits::clamp_for_chart;
use app::record::rules::labels::format_count_in_voting_units;
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::http::StatusCode;
use axum::response::Response;
use civic::decide::attendance::{
    Attendance, AttendanceMode, AttendanceRefusal, AttendanceState, QuorumHeadcount, require_online_attendance_rule,
};
use civic::decide::meeting::{Meeting, MeetingState, OFFICER_NAME_CHARS_MAX};
use civic::decide::motion::{Motion, VoteOutcome};
use civic::decide::steps::MeetingStep;
use civic::id::{AttendanceId, HouseholdId, ResidentId, RollId};
use civic::lifecycle::matter::Matter;
use civic::people::standing::Action;
use civic::rules::VoteCountingMode;
use civic::steps::Steps;
use std::collections::BTreeMap;
use store::decide::attendance;
use store::decide::roll::{self, NamedVoterRow, PossibleAttendee};
use uuid::Uuid;
use web::parts::meeting::sort_register_entries_by_name;
use web::{FormState, MenuEntry, Page, PageLayout, RequestContext, Route, WayBack, idempotent_write};

/// The value of the `resident` field for an unnamed adult of the household.
const UNNAMED_ADULT_FORM_VALUE: &str = "somebody";

const VOTERS_PER_PAGE: usize = 60;

pub(super) fn routes() -> Vec<Route> {
    vec![
        Route::get("/meetings/{id}/roll", Action::KeepMeeting, MenuEntry::Meetings, show_attendance_list),
        Route::post("/meetings/{id}/open", Action::KeepMeeting, open_meeting).texts(super::MEETING_TEXTS),
        Route::post("/meetings/{id}/attend", Action::KeepMeeting, record_attendance).no_public_text(),
        Route::post("/meetings/{id}/attendance/{attendance}", Action::KeepMeeting, update_attendance).no_public_text(),
        Route::post("/meetings/{id}/close", Action::KeepMeeting, close_meeting)
            .way_back(WayBack::FinalForOthers("way-back-meeting"))
            .no_public_text(),
    ]
}

/// The query parameters preserved across check-ins: `q` (name search), `show` (missing or arrived) and `after`
/// (pagination).
const PRESERVED_QUERY_PARAMS: [&str; 3] = ["q", "show", "after"];

/// Builds the query string for a page of the roll; empty if all values are empty.
fn build_page_query_string(values: [&str; 3]) -> String {
    let pairs = PRESERVED_QUERY_PARAMS.into_iter().zip(values).filter(|(_, value)| !value.is_empty());
    let query = form_urlencoded::Serializer::new(String::new()).extend_pairs(pairs).finish();
    if query.is_empty() { query } else { format!("?{query}") }
}

/// The query string that returns to the same page of the roll.
fn build_return_query_string(fields: &FormState) -> String {
    build_page_query_string(PRESERVED_QUERY_PARAMS.map(|name| fields.value(name)))
}

/// A filter tab of the attendance list, with its number of entries.
struct FilterTabView {
    href: String,
    text: String,
    n: usize,
    here: bool,
}

struct AttendanceRowView {
    unit: Uuid,
    name: String,
    /// For a voter who came: a status text, the URL for changing the attendance, and whether they have left.
    came: Option<(String, String, bool)>,
    /// The possible attendees as (value, name). The first is preselected, so for a household it names nobody.
    adults: Vec<(String, String)>,
    form: String,
}

#[derive(Template)]
#[template(path = "decide/meeting/room.html")]
struct AttendancePage {
    layout: PageLayout,
    kit: String,
    id: String,
    title: String,
    state: String,
    open: bool,
    can_open: bool,
    tally: String,
    missing: String,
    enough: bool,
    /// The motions that hold up the close.
    open_motions: usize,
    figure: (u32, u32, u32),
    units: Vec<AttendanceRowView>,
    parts: Vec<FilterTabView>,
    stay: Vec<(&'static str, String)>,
    search: String,
    show: String,
    after: Option<String>,
    first: Option<String>,
    in_person: bool,
    /// Whether the rule lets people take part online.
    may_online: bool,
    online: Option<String>,
    open_form: FormState,
    close_form: String,
    motions: String,
    fault: Option<(Uuid, String)>,
    said: Option<String>,
}

/// An error message and where the page shows it.
enum AttendanceError {
    /// The error is shown next to the household or resident with this id.
    Unit(Uuid, String),
    /// The error is shown at the top of the page. Used when the submitted page was out of date.
    Whole(String),
}

struct AttendanceListData {
    named: Vec<NamedVoterRow>,
    people: Vec<PossibleAttendee>,
    attendances: Vec<Attendance>,
}

async fn show_attendance_list(ctx: RequestContext, Path(id): Path<String>, fields: FormState) -> Result<Response> {
    let (loaded, _) = load_authorised_meeting(&ctx, &id).await?;
    render_attendance_page(&ctx, loaded, &fields, None, None).await
}

async fn render_attendance_page(
    ctx: &RequestContext,
    loaded: MeetingData,
    fields: &FormState,
    open_form: Option<FormState>,
    wrong: Option<AttendanceError>,
) -> Result<Response> {
    let w = ctx.locale();
    let (body, mode) = loaded.body_and_mode()?;
    let path = loaded.place_path();
    let rules = ctx.app.rules(ctx.county.id).await?;
    let room = loaded.headcount(&rules.rules_in_force_at(&path, loaded.rules_effective_day(ctx.today)));
    let names = match &loaded.roll {
        None => AttendanceListData { named: Vec::new(), people: Vec::new(), attendances: Vec::new() },
        Some(own) => {
            let (id, day, place, kind) = (own.id, own.day, loaded.meeting.place, membership_required_to_vote(body));
            ctx.read_transaction(move |tx| {
                let people = roll::list_members(tx, place, kind, day)?;
                let named = sort_register_entries_by_name(roll::list_roll_call_rows(tx, id, mode)?);
                let attendances = attendance::list_by_voter_list(tx, id)?;
                Ok(AttendanceListData { named, people, attendances })
            })
            .await?
        }
    };
    let search = fields.value("q").trim().to_owned();
    let open = loaded.meeting.allows(MeetingStep::Attend);
    let day = loaded.roll.as_ref().map_or(ctx.today, |r| r.day);
    let mut households: BTreeMap<HouseholdId, Vec<&PossibleAttendee>> = BTreeMap::new();
    let mut by_resident: BTreeMap<ResidentId, &PossibleAttendee> = BTreeMap::new();
    for adult in &names.people {
        if let Some(household) = adult.household {
            households.entry(household).or_default().push(adult);
        }
        by_resident.entry(adult.resident).or_insert(adult);
    }
    let attended: BTreeMap<Uuid, &Attendance> = names.attendances.iter().map(|a| (a.unit, a)).collect();
    let nameless = w.t("meeting-name-erased");
    let name_of = |resident: Option<ResidentId>| match resident {
        Some(who) => by_resident.get(&who).and_then(|a| a.name.clone()).unwrap_or_else(|| nameless.clone()),
        None => w.t("room-somebody"),
    };
    let came = |n: &NamedVoterRow| attended.get(&n.unit).is_some_and(|a| a.state != AttendanceState::Mistaken);
    let show = fields.value("show");
    let came_all = names.named.iter().filter(|n| came(n)).count();
    let all: Vec<&NamedVoterRow> = names
        .named
        .iter()
        .filter(|n| match show {
            "missing" => !came(n),
            "came" => came(n),
            _ => true,
        })
        .filter(|n| {
            let label = n.name.as_deref().unwrap_or_default();
            let member = || {
                households
                    .get(&HouseholdId::from(n.unit))
                    .is_some_and(|m| m.iter().any(|a| a.name.as_deref().is_some_and(|name| name.contains(&search))))
            };
            search.is_empty() || label.contains(&search) || member()
        })
        .collect();
    let after = Uuid::try_parse(fields.value("after")).ok();
    let start = after.and_then(|id| all.iter().position(|n| n.unit == id)).map_or(0, |at| at + 1);
    let more = all.len() > start + VOTERS_PER_PAGE;
    let shown: Vec<&NamedVoterRow> = all.into_iter().skip(start).take(VOTERS_PER_PAGE).collect();
    let here = format!("/meetings/{}/roll", loaded.meeting.id);
    let page_of =
        |show: &str, after: &str| format!("{here}{}", build_page_query_string([search.as_str(), show, after]));
    let next = shown.last().filter(|_| more).map(|last| page_of(show, &last.unit.to_string()));
    let parts = [
        ("", "room-all", names.named.len()),
        ("missing", "room-not-come", names.named.len() - came_all),
        ("came", "room-came-all", came_all),
    ]
    .into_iter()
    .map(|(part, key, n)| FilterTabView { href: page_of(part, ""), text: w.t(key), n, here: part == show })
    .collect();
    let unit_views = shown
        .into_iter()
        .map(|n| {
            let here_now = attended.get(&n.unit).filter(|a| a.state != AttendanceState::Mistaken);
            let came = here_now.map(|a| {
                let left = a.state == AttendanceState::Left;
                let said = if left {
                    w.t1("room-left", "name", name_of(a.resident))
                } else {
                    w.t1("room-came", "name", name_of(a.resident))
                };
                let said = if a.presence == AttendanceMode::Online {
                    w.join_list(&[&said, &w.enum_label(a.presence)])
                } else {
                    said
                };
                (said, format!("/meetings/{}/attendance/{}", loaded.meeting.id, a.id), left)
            });
            let candidates: Vec<&PossibleAttendee> = if mode == VoteCountingMode::Household {
                households.get(&HouseholdId::from(n.unit)).cloned().unwrap_or_default()
            } else {
                // List the person first, then the household members who may attend as their proxy where the rules
                // allow it.
                let own = by_resident.get(&ResidentId::from(n.unit)).copied();
                let others =
                    own.and_then(|a| a.household).and_then(|h| households.get(&h)).cloned().unwrap_or_default();
                own.into_iter().chain(others.into_iter().filter(|a| a.resident.uuid() != n.unit)).collect()
            };
            let mut adults: Vec<(String, String)> = candidates
                .into_iter()
                .map(|a| {
                    let name = a.name.clone().unwrap_or_else(|| nameless.clone());
                    let shown = if a.adult_from > day { w.t1("room-not-of-age", "name", &name) } else { name };
                    (a.resident.to_string(), shown)
                })
                .collect();
            if mode == VoteCountingMode::Household {
                adults.insert(0, (UNNAMED_ADULT_FORM_VALUE.to_owned(), w.t("room-somebody")));
            }
            AttendanceRowView {
                unit: n.unit,
                name: n.name.clone().unwrap_or_else(|| nameless.clone()),
                came,
                adults,
                form: ctx.new_idempotency_key(),
            }
        })
        .collect();
    let (tally, missing, enough, figure) = match &room {
        Some(room) => (
            w.t1("room-tally", "units", format_count_in_voting_units(&w, mode, room.there.units)),
            if room.voters_missing_for_quorum() > 0 {
                w.t1("room-missing", "units", format_count_in_voting_units(&w, mode, room.voters_missing_for_quorum()))
            } else {
                w.t("room-enough")
            },
            room.has_quorum(),
            (clamp_for_chart(room.there.units), clamp_for_chart(room.roll.units), clamp_for_chart(room.needed.units)),
        ),
        None => (String::new(), w.t("room-no-roll"), false, (0, 0, 0)),
    };
    let again = wrong.is_some() || open_form.is_some();
    let (fault, said) = match wrong {
        Some(AttendanceError::Unit(unit, sentence)) => (Some((unit, sentence)), None),
        Some(AttendanceError::Whole(sentence)) => (None, Some(sentence)),
        None => (None, None),
    };
    let can_open = loaded.meeting.allows(MeetingStep::Open);
    let open_obstacle =
        civic::decide::meeting::check_can_open(&loaded.meeting, ctx.today).err().filter(|_| open_form.is_none());
    let open_form = open_form.unwrap_or_else(|| {
        let name = ctx.signed.as_ref().and_then(|s| s.shown_name.clone()).unwrap_or_default();
        FormState::empty(&ctx.app).with_value("recorder", name)
    });
    let id = loaded.meeting.id;
    let open_motions = if open && room.as_ref().is_some_and(QuorumHeadcount::has_quorum_with_early_leavers) {
        ctx.read_transaction(move |tx| Ok(store::decide::motion::count_pending(tx, id)?)).await?
    } else {
        0
    };

    let page = AttendancePage {
        layout: PageLayout::for_place(ctx, &loaded.ancestors)
            .barring_with_reasons(
                "close",
                if open_motions == 0 { find_close_obstacle(ctx, &loaded).await? } else { None },
            )
            .barring("open", &open_obstacle),
        open_motions,
        kit: crate::kit_shell::render_kit_download_offer(ctx, &loaded.meeting, &loaded.place_path())?,
        id: loaded.meeting.id.to_string(),
        title: loaded.title(),
        state: w.enum_label(loaded.meeting.state),
        motions: format!("/meetings/{}/motions", loaded.meeting.id),
        first: after.map(|_| page_of(show, "")),
        parts,
        stay: PRESERVED_QUERY_PARAMS
            .iter()
            .map(|name| (*name, fields.value(name).to_owned()))
            .filter(|(_, v)| !v.is_empty())
            .collect(),
        show: show.to_owned(),
        after: next,
        units: unit_views,
        in_person: mode != VoteCountingMode::Household,
        may_online: require_online_attendance_rule(
            &rules.rules_in_force_at(&path, loaded.rules_effective_day(ctx.today)),
            body,
            mode,
        )
        .is_ok(),
        online: loaded.describe_online_attendance(&w, mode),
        close_form: ctx.new_idempotency_key(),
        open,
        can_open,
        tally,
        missing,
        enough,
        figure,
        search,
        open_form,
        fault,
        said,
    };
    if again { Page(page).render_unprocessable() } else { Page(page).render_ok() }
}

/// Opens the meeting, recording its chair and recorder.
async fn open_meeting(ctx: RequestContext, Path(id): Path<String>, mut fields: FormState) -> Result<Response> {
    let (loaded, role) = load_authorised_meeting(&ctx, &id).await?;
    let w = ctx.locale();
    let chair = fields.parse_single_line_text("chair", OFFICER_NAME_CHARS_MAX, &w);
    let recorder = fields.parse_single_line_text("recorder", OFFICER_NAME_CHARS_MAX, &w);
    let (Some(chair), Some(recorder)) = (chair, recorder) else {
        return render_attendance_page(&ctx, loaded, &FormState::default(), Some(fields), None).await;
    };
    let own = loaded.meeting.id;
    let done = idempotent_write(&ctx, role, &fields, move |uow| {
        writes::start_meeting(uow, own, (chair.clone(), recorder.clone()), uow.today, uow.now)?;
        Ok(format!("/meetings/{own}/roll"))
    })
    .await;
    if let Some(done) = fields.catch_refusal_as_field_error(done, "chair", &ctx)? {
        return Ok(done);
    }
    render_attendance_page(&ctx, loaded, &FormState::default(), Some(fields), None).await
}

/// Checks in one voter: a household, represented by one of its adults, or an individual resident.
async fn record_attendance(ctx: RequestContext, Path(id): Path<String>, fields: FormState) -> Result<Response> {
    let (loaded, role) = load_authorised_meeting(&ctx, &id).await?;
    let w = ctx.locale();
    let unit = Uuid::try_parse(fields.value("unit")).map_err(|_| Error::Malformed)?;
    loaded.roll.as_ref().ok_or(Error::NotFound)?;
    let who = ResidentId::parse(fields.value("resident"));
    if who.is_none() && !fields.has_value("resident", UNNAMED_ADULT_FORM_VALUE) {
        return render_attendance_page(
            &ctx,
            loaded,
            &fields,
            None,
            Some(AttendanceError::Unit(unit, w.t("room-choose-who"))),
        )
        .await;
    }
    let presence = if fields.has_value("presence", "online") { AttendanceMode::Online } else { AttendanceMode::There };
    let came = AttendanceInput { unit, who, mandate: fields.has_value("mandate", "1"), presence };
    let rules = ctx.app.rules(ctx.county.id).await?;
    let (path, day) = (loaded.place_path(), loaded.rules_effective_day(ctx.today));
    let (body, mode) = loaded.body_and_mode()?;
    if presence == AttendanceMode::Online
        && let Err(refusal) = require_online_attendance_rule(&rules.rules_in_force_at(&path, day), body, mode)
    {
        let rule = if let AttendanceRefusal::NotOnline { rule } = &refusal { rule.as_ref() } else { None };
        let sentence = append_legal_clause(&w, &rules, w.refusal_message(&refusal, &ctx.today), rule);
        return render_attendance_page(&ctx, loaded, &fields, None, Some(AttendanceError::Unit(unit, sentence))).await;
    }
    let meeting_id = loaded.meeting.id;
    let stay = build_return_query_string(&fields);
    let done = idempotent_write(&ctx, role, &fields, move |uow| {
        writes::record_arrival(uow, &rules.rules_in_force_at(&path, day), meeting_id, came, uow.now)?;
        Ok(format!("/meetings/{meeting_id}/roll{stay}#u-{unit}"))
    })
    .await;
    show_attendance_refusal(&ctx, loaded, &fields, unit, done).await
}

/// If the check-in was refused, shows the message next to the roll entry concerned.
async fn show_attendance_refusal(
    ctx: &RequestContext,
    loaded: MeetingData,
    fields: &FormState,
    unit: Uuid,
    done: Result<Response>,
) -> Result<Response> {
    match done {
        Ok(response) => Ok(response),
        Err(error) => {
            let sentence = format_refusal(ctx, error)?;
            render_attendance_page(ctx, loaded, fields, None, Some(AttendanceError::Unit(unit, sentence))).await
        }
    }
}

/// Records that an attendee left early or was checked in by mistake.
async fn update_attendance(
    ctx: RequestContext,
    Path((id, attendance_id)): Path<(String, String)>,
    fields: FormState,
) -> Result<Response> {
    let (loaded, role) = load_authorised_meeting(&ctx, &id).await?;
    let attendance_id = AttendanceId::parse(&attendance_id).ok_or(Error::NotFound)?;
    let left = match fields.value("what") {
        "left" => true,
        "mistaken" => false,
        _ => return Err(Error::Malformed),
    };
    let own_roll: RollId = loaded.roll.as_ref().map(|r| r.id).ok_or(Error::NotFound)?;
    let meeting_id = loaded.meeting.id;
    let known = ctx.read_transaction(move |tx| Ok(tx.get(attendance_id)?)).await?;
    if known.roll != own_roll {
        return Err(Error::NotFound);
    }
    let (unit, stay) = (known.unit, build_return_query_string(&fields));
    let done = idempotent_write(&ctx, role, &fields, move |uow| {
        writes::record_departure(uow, meeting_id, unit, left.then_some(uow.now))?;
        Ok(format!("/meetings/{meeting_id}/roll{stay}#u-{unit}"))
    })
    .await;
    show_attendance_refusal(&ctx, loaded, &fields, unit, done).await
}

/// Closes the meeting, or marks it as failed if too few came.
async fn close_meeting(ctx: RequestContext, Path(id): Path<String>, fields: FormState) -> Result<Response> {
    let (loaded, role) = load_authorised_meeting(&ctx, &id).await?;
    let own_roll = loaded.roll.as_ref().ok_or(Error::NotFound)?.id;
    let rules = ctx.app.rules(ctx.county.id).await?;
    let (path, day) = (loaded.place_path(), loaded.rules_effective_day(ctx.today));
    let meeting_id = loaded.meeting.id;
    let done = idempotent_write(&ctx, role, &fields, move |uow| {
        web::parts::pile::check_no_pending_scans(uow.tx, own_roll.uuid())?;
        let closed = writes::close_meeting(uow, &rules.rules_in_force_at(&path, day), meeting_id, uow.now)?;
        let motions = store::decide::motion::list_by_meeting(uow.tx, meeting_id)?;
        let decided = select_decided(&store::decide::meeting::list_agenda_matters(uow.tx, meeting_id)?, &motions);
        closed.check_proposals_had_vote(list_unvoted_proposals(uow.tx, &decided, day)?.len()).refuse()?;
        Ok(format!("/meetings/{meeting_id}"))
    })
    .await;
    match done {
        Ok(response) => Ok(response),
        // Somebody else closed the meeting, or a motion is still open: reload the page and show the reason.
        Err(error) => {
            let sentence = format_refusal(&ctx, error)?;
            let (now, _) = load_authorised_meeting(&ctx, &id).await?;
            let mut answer =
                render_attendance_page(&ctx, now, &FormState::default(), None, Some(AttendanceError::Whole(sentence)))
                    .await?;
            *answer.status_mut() = StatusCode::CONFLICT;
            Ok(answer)
        }
    }
}

/// A meeting may put a matter off. Once it decides one, the residents' own option gets its vote too.
fn select_decided(matters: &[Matter], motions: &[Motion]) -> Vec<Matter> {
    let is_decided =
        |about: &&Matter| motions.iter().any(|one| one.matter == about.id && one.outcome == Some(VoteOutcome::Passed));
    matters.iter().filter(is_decided).cloned().collect()
}

/// Says why an open meeting cannot close yet.
pub(super) async fn find_close_obstacle(ctx: &RequestContext, loaded: &MeetingData) -> Result<Option<String>> {
    let Some(roll) = loaded.meeting.roll.filter(|_| loaded.meeting.allows(MeetingStep::Close)) else { return Ok(None) };
    let decided = select_decided(&loaded.matters, &loaded.motions);
    let day = loaded.rules_effective_day(ctx.today);
    // A motion passes only with a quorum, so a meeting that decided something does not fail.
    let closed = Meeting { state: MeetingState::Closed, ..loaded.meeting.clone() };

    describe_obstacle(ctx, move |tx| {
        web::parts::pile::check_no_pending_scans(tx, roll.uuid())?;
        closed.check_proposals_had_vote(list_unvoted_proposals(tx, &decided, day)?.len()).refuse()
    })
    .await
}

/// Returns a refusal's message, and propagates any other error.
pub(super) fn format_refusal(ctx: &RequestContext, error: Error) -> Result<String> {
    let mut said = FormState::default();
    said.attach_refusal_or_propagate(error, "unit", &ctx.locale(), &ctx.today)?;
    Ok(said.errors().first().map(|(_, s)| s.clone()).unwrap_or_default())
}
