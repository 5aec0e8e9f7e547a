//! The public page of a talk (informal meeting). It also shows the organisers their next steps.

use super::invitation;
use super::load::{self, InformalMeetingData};
use super::point::is_point_awaiting_outcome;
use crate::{kit, kit_shell};
use app::decide::talk::timeline::build_discussion_point_cells;
use app::{Locale, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::decide::meeting::MeetingState;
use civic::decide::point::DiscussionPointOutcome;
use civic::people::place::format_full_place_name;
use civic::record::EntityKind;
use civic::revision::RevisablePageKind;
use civic::time::Day;
use civic::token::StrEnum;
use web::parts::matter_link::link_living_matters;
use web::parts::revision::{self};
use web::pattern::{Link, Record, RecordSubject};
use web::{FormState, Page, PageLayout, RequestContext};

struct DiscussionPointView {
    id: String,
    cells: Vec<String>,
    became: String,
    /// Whether the page asks the current user to record this discussion point's outcome.
    settles: bool,
    /// Whether the desk asks for its outcome.
    promised: bool,
    over: bool,
}

#[derive(Template)]
#[template(path = "decide/talk/talk.html")]
struct InformalMeetingPage {
    record: Record,
    layout: PageLayout,
    form: FormState,
    here: String,
    done: Option<String>,
    /// The talk's status, in one sentence.
    stands: String,
    /// A sentence on how many households must be invited in person.
    reach: Option<String>,
    /// Whether people can still attend.
    to_come: bool,
    /// Whether the meeting was held, so that its summary can be printed for the notice board.
    held: bool,
    calendar: String,
    /// HTML of the offer to hold the talk offline.
    kit: String,
    /// HTML of the section with the totals of lists pasted from a group chat.
    chat: String,
    /// HTML of the section that lists the small household jobs agreed at this meeting.
    jobs: String,
    points: Vec<DiscussionPointView>,
    outcomes: Vec<(String, String)>,
    /// Whether the page offers a form to add a discussion point that was not noted during the talk.
    adds: bool,
    has_one_matter: bool,
}

fn format_meeting_status(loaded: &InformalMeetingData, w: &Locale, today: Day) -> String {
    loaded.cancellation_notice(w).unwrap_or_else(|| {
        w.t(match loaded.meeting.state {
            MeetingState::Closed if loaded.meeting.agreed => "talk-is-agreed",
            MeetingState::Closed => "talk-is-over",
            MeetingState::Open if loaded.is_upcoming(today) => "talk-is-going",
            _ if loaded.is_upcoming(today) => "talk-to-come",
            _ if loaded.points.is_empty() => "talk-is-unrecorded",
            _ => "talk-is-unended",
        })
    })
}

/// Lists the URL suffix and translation key of each step that the organiser can take next.
fn list_organiser_steps(loaded: &InformalMeetingData) -> Vec<(&'static str, &'static str)> {
    let (note, end) = (("note", "talk-hold"), ("end", "talk-read-back"));
    let (again, off) = (("call", "talk-call-again"), ("off", "talk-off"));
    let mut steps = match loaded.meeting.state {
        MeetingState::Draft | MeetingState::Convened => vec![note, end, again, off],
        MeetingState::Open => vec![("note", "talk-hold-on"), end],
        MeetingState::Postponed => vec![again, note, end, off],
        MeetingState::Closed if loaded.meeting.agreed => vec![("note", "talk-sort-points")],
        MeetingState::Closed => vec![("note", "talk-sort-points"), ("end", "talk-read-late")],
        _ => Vec::new(),
    };
    steps.retain(|(path, _)| *path != "end" || !loaded.points.is_empty());
    steps
}

fn build_record(loaded: &InformalMeetingData, w: &Locale, today: Day, keeps: bool) -> Record {
    let talk = &loaded.meeting;
    let here = loaded.url();
    let is_held = talk.state == MeetingState::Closed;

    let mut record = Record::new(loaded.title(w), w);
    record.head.lead.clone_from(&talk.title);
    record.head.facts = vec![format_full_place_name(&loaded.ancestors), loaded.describe_caller(w)];
    record.head.facts.retain(|fact| !fact.is_empty());
    record.add_fact("meeting-when-label", talk.minute.map(|_| loaded.format_start_date_and_time(w, today)));
    record.add_fact("meeting-where", talk.venue.clone());
    record.add_fact("talk-kept-by-field", talk.kept_by.clone());

    if is_held {
        let wall = Some(Link::new(format!("{here}/wall"), w.t("talk-wall")));
        if keeps { record.head.action = wall } else { record.head.button = wall }
    }
    for (end, key) in list_organiser_steps(loaded) {
        record.offer_step(keeps, format!("{here}/{end}"), key);
    }
    let is_overdue = keeps && !is_held && !loaded.is_upcoming(today);
    record.offer_page(is_overdue, format!("{here}/notice"), "talk-notice");
    record.offer_page(is_overdue, format!("{here}/loud"), "announcement-loud");
    record
}

pub(super) async fn show_informal_meeting(
    ctx: RequestContext,
    Path(id): Path<String>,
    asked: FormState,
) -> Result<Response> {
    let loaded = load::load_public_informal_meeting(&ctx, &id).await?;
    let (w, today, here) = (ctx.locale(), ctx.today, loaded.url());
    let (id, keeps, to_come) = (loaded.meeting.id, loaded.can_current_user_manage(&ctx), loaded.is_upcoming(today));
    let (revised, kits) = ctx
        .read_transaction(move |tx| {
            Ok((
                store::revision::has_history(tx, RevisablePageKind::Talk, id.uuid())?,
                store::decide::kit::list_by_meeting(tx, id)?,
            ))
        })
        .await?;
    let (talk, withheld) = (&loaded.meeting, loaded.points.iter().any(|one| one.awaits_review()));
    let done = [("1", "talk-saved"), ("called", "talk-called-done"), ("ended", "talk-ended")];
    let points = loaded.points.iter().map(|one| DiscussionPointView {
        id: one.id.to_string(),
        cells: build_discussion_point_cells(one, &w, today),
        became: loaded.point_conversion_label(one, &w),
        promised: one.due_on.is_some(),
        settles: keeps && is_point_awaiting_outcome(one, talk.state),
        over: one.is_overdue(today),
    });
    let knocks = keeps && to_come && talk.state == MeetingState::Convened;

    let mut record = build_record(&loaded, &w, today, keeps);
    record.related = link_living_matters(&ctx, &loaded.matters).await?;
    record.corrections = revision::build_history_link(&ctx, RevisablePageKind::Talk, id, &loaded.path, revised)
        .filter(|_| revised || !loaded.points.is_empty());
    record
        .load_next_step_and_history(&ctx, RecordSubject { noun: EntityKind::Meeting, id: id.uuid(), matter: None })
        .await?;

    let page = InformalMeetingPage {
        record,
        layout: PageLayout::for_place(&ctx, &loaded.ancestors),
        form: FormState::empty(&ctx.app),
        done: done.into_iter().find(|(word, _)| asked.has_value("done", word)).map(|(_, key)| w.t(key)),
        stands: format_meeting_status(&loaded, &w, today),
        reach: if knocks { invitation::describe_invitation_reach(&ctx, &loaded).await? } else { None },
        to_come,
        held: talk.state == MeetingState::Closed,
        calendar: format!("/meetings/{id}/calendar.ics"),
        kit: [
            kit::render_recorded_offline_notice(&ctx, &kits, withheld, &loaded.path)?,
            kit_shell::render_kit_download_offer(&ctx, talk, &loaded.path)?,
        ]
        .concat(),
        chat: crate::meeting::chat_sums::render_meeting_straw_polls(&ctx, talk, &loaded.path).await?,
        jobs: web::parts::doorstep::render_meeting_household_works(&ctx, talk, &loaded.path).await?,
        points: points.collect(),
        outcomes: DiscussionPointOutcome::ALL.iter().map(|one| (one.as_str().to_owned(), w.enum_label(*one))).collect(),
        adds: keeps && talk.state == MeetingState::Closed,
        has_one_matter: talk.matters.len() == 1,
        here,
    };
    Page(page).render_ok()
}
