//! The list of a place's upcoming and past meetings.

use super::load::{format_meeting_time, format_time_of_day};
use app::decide::talk::timeline::format_talk_form;
use app::{Locale, Result};
use axum::response::Response;
use civic::decide::meeting::{Meeting, MeetingKind, MeetingState};
use civic::id::MeetingId;
use civic::people::place::{Place, PlaceCode, find_village, list_place_ids};
use civic::people::standing::{Action, Visibility};
use civic::time::Day;
use store::decide::meeting::{self, ListedMeeting, UpcomingOrPastFilter};
use store::lifecycle::matter::PlaceListScope;
use web::parts::place::{build_list_address, read_at_requested_or_own_place};
use web::pattern::{Cell, Column, Head, Link, List, ListQuery, ListWords, TagKind, Views, move_to_place};
use web::{FormState, PageLayout, RequestContext};

/// Its tokens are the values of the query field `past`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum MeetingView {
    ToCome,
    Past,
    /// Drafts and postponed meetings, which only a village's organisers see.
    InHand,
}

impl MeetingView {
    const fn as_str(self) -> &'static str {
        match self {
            Self::ToCome => "",
            Self::Past => "1",
            Self::InHand => "draft",
        }
    }

    const fn label_key(self) -> &'static str {
        match self {
            Self::ToCome => "meetings-to-come",
            Self::Past => "meetings-past",
            Self::InHand => "meetings-in-hand",
        }
    }

    fn list_allowed(ctx: &RequestContext, ancestors: &[Place]) -> &'static [Self] {
        let may_convene =
            find_village(ancestors).is_some() && ctx.is_allowed(Action::Convene, &list_place_ids(ancestors));
        if may_convene { &[Self::ToCome, Self::Past, Self::InHand] } else { &[Self::ToCome, Self::Past] }
    }

    fn parse(word: &str, allowed: &[Self]) -> Self {
        allowed.iter().copied().find(|view| view.as_str() == word).unwrap_or(Self::ToCome)
    }
}

/// The name of the deciding body, or the form of a talk.
fn name_kind(meeting: &Meeting, w: &Locale) -> String {
    match meeting.sort {
        MeetingKind::Talk(_) => format_talk_form(meeting, w),
        MeetingKind::Formal { body, .. } => w.enum_label(body),
    }
}

fn format_title(row: &ListedMeeting, w: &Locale) -> String {
    row.meeting.title.clone().or_else(|| row.matter_title.clone()).unwrap_or_else(|| name_kind(&row.meeting, w))
}

fn format_href(meeting: &Meeting) -> String {
    match meeting.sort {
        MeetingKind::Talk(_) => format!("/talks/{}", meeting.id),
        // A draft has no public page, so link to the form that calls it.
        MeetingKind::Formal { .. } if meeting.state == MeetingState::Draft => format!("/meetings/{}/call", meeting.id),
        MeetingKind::Formal { .. } => format!("/meetings/{}", meeting.id),
    }
}

pub(crate) const fn choose_tag_kind(state: MeetingState) -> TagKind {
    match state {
        MeetingState::Convened | MeetingState::Open => TagKind::Open,
        MeetingState::Closed => TagKind::Ended,
        _ => TagKind::Idle,
    }
}

fn build_state_cell(meeting: &Meeting, w: &Locale, today: Day) -> Cell {
    // The date has passed, but no outcome has been recorded.
    if meeting.state == MeetingState::Convened && meeting.held_on.is_some_and(|day| day < today) {
        return Cell::new(w.t("meeting-day-over")).tagged(TagKind::Late);
    }
    Cell::new(w.enum_label(meeting.state)).tagged(choose_tag_kind(meeting.state))
}

fn build_head(ctx: &RequestContext, layout: &PageLayout, ancestors: &[Place], code: &str) -> Head {
    let w = &layout.w;
    let talks = crate::talk::build_new_meeting_links(ctx, ancestors, &format!("at={code}"));
    let may_convene = MeetingView::list_allowed(ctx, ancestors).contains(&MeetingView::InHand);
    let call = may_convene.then(|| Link::new(format!("/meetings/new?at={code}"), w.t("meetings-call")));
    let mut calls = talks.into_iter().map(|(href, text)| Link::new(href, text)).chain(call);

    let mut head = Head {
        action: calls.next(),
        button: calls.next(),
        ..Head::new(w.t1("meetings-title", "place", &layout.place))
    };
    head.add_more(calls.chain([Link::new(format!("/p/{code}/meetings.ics"), w.t("meetings-calendar"))]), w);
    head
}

/// Lists the meetings of the requested place, or else of the user's own.
pub(super) async fn list_meetings(ctx: RequestContext, asked: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let cursor = asked.value("after").split_once('.');
    let after = cursor.and_then(|(day, id)| Some((Day::parse(day)?, MeetingId::parse(id)?)));
    let word = asked.value("past").to_owned();
    let query = ListQuery::parse(&asked);
    let reader = ctx.clone();
    let today = ctx.today;
    let (ancestors, (view, found)) =
        read_at_requested_or_own_place(&ctx, PlaceCode::parse(asked.value("at")), move |tx, ancestors| {
            let all = MeetingView::list_allowed(&reader, ancestors);
            let open = MeetingView::parse(&word, all);
            let within = PlaceListScope::from_ancestors(ancestors);
            let w = reader.locale();
            let found = query.load(
                tx,
                Views { all, open },
                after,
                &|row| format_title(row, &w),
                |tx, view, after, rows_max| match (view, find_village(ancestors)) {
                    (MeetingView::InHand, Some(village)) => {
                        meeting::list_draft_and_postponed(tx, village.id, after.map(|(_, id)| id), rows_max)
                    }
                    (MeetingView::Past, _) => {
                        meeting::list_announced(tx, within, UpcomingOrPastFilter::Past(today), after, rows_max)
                    }
                    _ => meeting::list_announced(tx, within, UpcomingOrPastFilter::ToCome(today), after, rows_max),
                },
            )?;
            Ok((open, found))
        })
        .await?;

    let w = ctx.locale();
    let layout = PageLayout::for_place(&ctx, &ancestors);
    let here = build_list_address("/meetings", &ancestors).with("past", view.as_str());
    let code = here.value("at");
    let empty = if view == MeetingView::Past { "meetings-past-none" } else { "meetings-to-come-none" };
    let words = ListWords { search_hint: "finder-by-title", empty };
    let views = MeetingView::list_allowed(&ctx, &ancestors)
        .iter()
        .map(|view| (view.as_str().to_owned(), w.t(view.label_key())));

    let mut list = List::new(&ctx, build_head(&ctx, &layout, &ancestors, code), &here, words, found);
    list.set_views("past", views.collect());
    list.set_cursor(|here, last| {
        here.with("after", format!("{}.{}", last.meeting.held_on.unwrap_or(today), last.meeting.id))
    });
    list.page.file_name = Some("meetings".to_owned());
    list.page.html_below =
        crate::kit_shell::render_unscheduled_kit_offer(&ctx, Some((code, &list_place_ids(&ancestors))))?;
    list.page.add_places(&ancestors, move_to_place).await?;

    list.add_column(Column::title("column-title").exported_as("list-title"), |row| {
        Cell::new(format_title(row, &w)).linked(format_href(&row.meeting))
    });
    list.add_column(Column::SUBTITLE.exported_as("list-kind"), |row| name_kind(&row.meeting, &w));
    list.add_column(Column::fact("column-time").exported_as("list-day"), |row| {
        Cell::new(row.meeting.held_on).shown_as(format_meeting_time(&w, &row.meeting, &today).unwrap_or_default())
    });
    list.add_column(Column::exported("list-time"), |row| row.meeting.minute.map(format_time_of_day));
    list.add_column(Column::fact("column-place").exported_as("list-venue"), |row| {
        row.meeting.venue.clone().unwrap_or_else(|| row.place_name.clone())
    });
    list.add_column(Column::SUBTITLE.exported_as("list-place"), |row| row.place_name.clone());
    list.add_column(Column::state("column-state").exported_as("list-state"), |row| {
        build_state_cell(&row.meeting, &w, today)
    });
    list.respond(layout).await
}
