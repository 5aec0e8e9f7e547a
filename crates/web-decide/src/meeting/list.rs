//! The list of a place's upcoming and past meetings.

use super::load::{format_meeting_time, format_time_of_day};
use app::decide::talk::timeline::format_talk_form;
use app::list_limits::truncate_to_page;
use app::{Locale, Result, cells};
use askama::Template;
use axum::response::Response;
use civic::decide::meeting::{MeetingKind, MeetingState};
use civic::id::{MeetingId, PlaceId};
use civic::people::place::{PlaceCode, find_village};
use civic::people::standing::{Action, Visibility};
use civic::time::Day;
use store::decide::meeting::{self, ListedMeeting, UpcomingOrPastFilter};
use store::lifecycle::matter::PlaceListScope;
use store::people::place;
use web::parts::place::build_place_header;
use web::{ExportFormat, FormState, Page, PageLayout, RequestContext, export_list, query_row_limit};

const MEETINGS_PER_PAGE: u32 = 20;

#[derive(Clone, Debug)]
pub struct MeetingRowView {
    pub href: String,
    pub title: String,
    /// The name of the deciding body, or the format of an informal meeting.
    pub sort: String,
    /// Date and time; empty if not set.
    pub when: String,
    /// The venue, or else the name of the place.
    pub venue: String,
    pub state: String,
    pub today: bool,
}

pub fn build_row_view(line: &ListedMeeting, w: &Locale, today: &Day) -> MeetingRowView {
    let meeting = &line.meeting;
    let (href, sort) = match meeting.sort {
        MeetingKind::Talk(_) => (format!("/talks/{}", meeting.id), format_talk_form(meeting, w)),
        // A draft has no public page, so link to the form that calls it.
        MeetingKind::Formal { body, .. } if meeting.state == MeetingState::Draft => {
            (format!("/meetings/{}/call", meeting.id), w.enum_label(body))
        }
        MeetingKind::Formal { body, .. } => (format!("/meetings/{}", meeting.id), w.enum_label(body)),
    };
    MeetingRowView {
        href,
        title: meeting.title.clone().or_else(|| line.matter_title.clone()).unwrap_or_else(|| sort.clone()),
        sort,
        when: format_meeting_time(w, meeting, today).unwrap_or_default(),
        venue: meeting.venue.clone().unwrap_or_else(|| line.place_name.clone()),
        // The date has passed, but no outcome has been recorded.
        state: if meeting.state == MeetingState::Convened && meeting.held_on.is_some_and(|day| day < *today) {
            w.t("meeting-day-over")
        } else {
            w.enum_label(meeting.state)
        },
        today: meeting.held_on == Some(*today),
    }
}

#[derive(Template)]
#[template(path = "decide/meeting/list.html")]
struct MeetingListPage {
    layout: PageLayout,
    kit: String,
    past: bool,
    talks: Vec<(String, String)>,
    to_come_href: String,
    past_href: String,
    here: String,
    lines: Vec<MeetingRowView>,
    in_hand: Vec<MeetingRowView>,
    after: Option<String>,
    first: Option<String>,
    place: String,
    /// Link to the form that calls a formal meeting; `None` if the user may not call one.
    call: Option<String>,
}

/// Lists the meetings of the requested place, or else of the user's own.
pub(super) async fn list_meetings(ctx: RequestContext, fields: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let asked = PlaceCode::parse(fields.value("at"));
    let home = ctx.signed.as_ref().and_then(|s| {
        let home = s.resident.as_ref().and_then(|r| r.home.first().copied());
        home.or_else(|| s.standings.first().map(|standing| standing.place))
    });
    let past = fields.value("past") == "1";
    let after =
        fields.value("after").split_once('.').and_then(|(day, id)| Some((Day::parse(day)?, MeetingId::parse(id)?)));
    let (today, signed, file) = (ctx.today, ctx.clone(), ExportFormat::from_query(&fields));
    let (ancestors, mut rows, in_hand) = ctx
        .read_transaction(move |tx| {
            let id: PlaceId = match (asked, home) {
                (Some(code), _) => place::get_by_code(tx, code, today)?.id,
                (None, Some(home)) => home,
                (None, None) => place::get_root(tx)?.id,
            };
            let ancestors = place::ancestors(tx, id)?;
            let when = if past { UpcomingOrPastFilter::Past(today) } else { UpcomingOrPastFilter::ToCome(today) };
            let rows = meeting::list_announced(
                tx,
                PlaceListScope::from_ancestors(&ancestors),
                when,
                after,
                query_row_limit(file, MEETINGS_PER_PAGE),
            )?;
            // Only organisers see drafts and postponed meetings.
            let path: Vec<PlaceId> = ancestors.iter().map(|p| p.id).collect();
            let village = find_village(&ancestors).map(|p| p.id);
            let in_hand = match village.filter(|_| !past && signed.is_allowed(Action::Convene, &path)) {
                Some(village) => meeting::list_draft_and_postponed(tx, village, None, MEETINGS_PER_PAGE)?,
                None => Vec::new(),
            };
            Ok((ancestors, rows, in_hand))
        })
        .await?;
    let w = ctx.locale();
    if let Some(file) = file {
        let head = ["list-title", "list-kind", "list-day", "list-time", "list-venue", "list-place", "list-state"];
        let rows = rows.iter().map(|line| {
            let MeetingRowView { title, sort, venue, state, .. } = build_row_view(line, &w, &today);
            cells![
                title,
                sort,
                line.meeting.held_on,
                line.meeting.minute.map(format_time_of_day),
                venue,
                line.place_name.clone(),
                state
            ]
        });
        return export_list(&w, file, "meetings", head, rows).await;
    }
    let brand = build_place_header(&ancestors);
    let code = ancestors.first().map(|p| p.code.to_string()).unwrap_or_default();
    let (to_come_href, past_href) = (format!("/meetings?at={code}"), format!("/meetings?at={code}&past=1"));
    let here = if past { &past_href } else { &to_come_href };
    let more = truncate_to_page(&mut rows, MEETINGS_PER_PAGE);
    let next = rows
        .last()
        .filter(|_| more)
        .and_then(|last| Some(format!("{here}&after={}.{}", last.meeting.held_on?, last.meeting.id)));
    let path: Vec<PlaceId> = ancestors.iter().map(|p| p.id).collect();
    let page = MeetingListPage {
        kit: crate::kit_shell::render_unscheduled_kit_offer(&ctx, Some((code.as_str(), path.as_slice())))?,
        past,
        talks: crate::talk::build_new_meeting_links(&ctx, &ancestors, &format!("at={code}")),
        call: (find_village(&ancestors).is_some() && ctx.is_allowed(Action::Convene, &path))
            .then(|| format!("/meetings/new?at={code}")),
        first: after.map(|_| here.clone()),
        here: here.clone(),
        after: next,
        lines: rows.iter().map(|line| build_row_view(line, &w, &ctx.today)).collect(),
        in_hand: in_hand.iter().map(|line| build_row_view(line, &w, &ctx.today)).collect(),
        to_come_href,
        past_href,
        place: brand.name.clone(),
        layout: PageLayout::new(&ctx).with_place_header_and_phone(&brand),
    };
    Page(page).render_ok()
}
