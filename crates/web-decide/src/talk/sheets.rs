//! Printable sheets for an informal meeting (talk): the notice, door-to-door invitations, the loudspeaker text, the
//! summary for the notice board, and a point's receipt.

use super::load::{self, InformalMeetingData};
use super::timeline::format_point_owner_and_due_day;
use app::decide::talk::timeline::{format_talk_form, point_text_or_placeholder};
use app::{Error, Locale, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::decide::meeting::MeetingState;
use civic::lifecycle::matter::DecisionStageState;
use pdf::document::{ColumnLayout, DocumentPart, PrintableDocument};
use web::parts::place::format_letterhead;
use web::{FormState, Page, PageLayout, RequestContext, redirect_see_other, render_pdf_or_docx, wants_pdf_or_docx};

const INVITATIONS_PER_SHEET: usize = 6;
/// Above this many characters a sheet uses smaller type, and above twice as many it may take several pages.
const LARGE_FONT_CHARS_MAX: usize = 130;

fn render_qr(ctx: &RequestContext, path: &str) -> Result<String> {
    paper::qr::render_svg(&ctx.absolute_url_for(path), &ctx.locale().t("talk-qr"))
        .map_err(|error| Error::Internal(error.to_string()))
}

/// The ways to give an opinion: in person, by phone or by QR code.
fn list_feedback_channels(layout: &PageLayout) -> Vec<String> {
    let phone = layout.phone.as_ref().map(|phone| layout.w.t1("notice-say-phone", "phone", phone));
    [Some(layout.t("talk-say-there")), phone, Some(layout.t("talk-say-code"))].into_iter().flatten().collect()
}

/// The CSS classes that set the type size for a sheet with these lines.
fn font_size_css_classes<'a>(lines: impl Iterator<Item = &'a String>) -> &'static str {
    // Even a short line takes up space, so each counts as some extra characters.
    match lines.map(|line| line.chars().count() + 12).sum::<usize>() {
        n if n <= LARGE_FONT_CHARS_MAX => "a4",
        n if n <= 2 * LARGE_FONT_CHARS_MAX => "a4 much",
        _ => "a4 long",
    }
}

/// The subjects of a talk, or a placeholder if it has none.
fn subjects_or_placeholder(loaded: &InformalMeetingData, w: &Locale) -> Vec<String> {
    Some(loaded.subjects()).filter(|all| !all.is_empty()).unwrap_or_else(|| vec![w.t("talk-about-anything")])
}

#[derive(Template)]
#[template(path = "decide/talk/notice.html")]
struct NoticePage {
    layout: PageLayout,
    size: &'static str,
    back: String,
    organ: String,
    title: String,
    /// A notice shown if the meeting is postponed, cancelled or past.
    off: Option<String>,
    facts: Vec<(String, Vec<String>)>,
    ways: Vec<String>,
    qr: String,
    foot: String,
}

/// The notice that replaces the invitation once the talk is postponed, cancelled or past.
fn format_cancelled_or_past_notice(loaded: &InformalMeetingData, ctx: &RequestContext) -> Option<String> {
    let w = ctx.locale();
    loaded.cancellation_notice(&w).or_else(|| (!loaded.is_upcoming(ctx.today)).then(|| w.t("talk-is-past")))
}

pub(super) async fn show_notice(ctx: RequestContext, Path(id): Path<String>, asked: FormState) -> Result<Response> {
    let loaded = load::load_public_informal_meeting(&ctx, &id).await?;
    let (w, layout) = (ctx.locale(), PageLayout::for_place(&ctx, &loaded.ancestors).with_print_style("sheet"));
    let facts = vec![
        (w.t("meeting-when-label"), vec![loaded.format_start_date_and_time(&w, ctx.today)]),
        (w.t("meeting-where"), vec![loaded.venue()]),
        (w.t("talk-about"), subjects_or_placeholder(&loaded, &w)),
    ];
    let page = NoticePage {
        size: font_size_css_classes(loaded.subjects().iter().chain(&loaded.meeting.reason)),
        back: loaded.url(),
        organ: loaded.organisation.clone().unwrap_or_else(|| format_letterhead(&loaded.ancestors)),
        title: format_talk_form(&loaded.meeting, &w),
        off: format_cancelled_or_past_notice(&loaded, &ctx),
        facts,
        ways: list_feedback_channels(&layout),
        qr: render_qr(&ctx, &loaded.url())?,
        foot: w.join_list(&[&loaded.describe_caller(&w), &w.t("talk-no-roll")]),
        layout,
    };
    if !wants_pdf_or_docx(&asked) {
        return Page(page).render_ok();
    }
    let sheet = PrintableDocument {
        name: loaded.title(&w),
        organ: page.organ,
        title: page.title,
        about: vec![page.off.unwrap_or_else(|| w.t("talk-come"))],
        parts: vec![
            DocumentPart::Facts { rows: page.facts },
            DocumentPart::Box { heading: w.t("notice-say"), lines: page.ways, note: String::new(), qr: page.qr },
        ],
        foot: vec![page.foot],
        large: page.size == "a4",
        ..PrintableDocument::default()
    };
    render_pdf_or_docx(&ctx, &asked, "notice", sheet).await
}

/// The invitation as sentences, for the loudspeaker and door notes.
fn build_invitation(loaded: &InformalMeetingData, ctx: &RequestContext) -> Vec<String> {
    let w = ctx.locale();
    let (when, venue) = (loaded.format_start_date_and_time(&w, ctx.today), loaded.venue());
    if let Some(off) = format_cancelled_or_past_notice(loaded, ctx) {
        return vec![w.t2("talk-loud-was", "when", when, "venue", venue), off];
    }
    let subjects = subjects_or_placeholder(loaded, &w);
    let subjects: Vec<&str> = subjects.iter().map(String::as_str).collect();
    vec![
        w.join_list(&[
            &loaded.organisation.as_ref().map(|_| loaded.describe_caller(&w)).unwrap_or_default(),
            &w.t2("talk-loud-come", "when", when, "venue", venue),
        ]),
        w.t1("talk-loud-about", "about", w.join_list(&subjects)),
        w.t("talk-loud-away"),
    ]
}

#[derive(Template)]
#[template(path = "decide/talk/doors.html")]
struct PrintedInvitationsPage {
    layout: PageLayout,
    back: String,
    sentences: Vec<String>,
    copies: usize,
}

/// Prints a sheet of invitations to cut apart and deliver to households that get no text message.
pub(super) async fn print_invitations(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let loaded = load::load_public_informal_meeting(&ctx, &id).await?;
    let layout = PageLayout::for_place(&ctx, &loaded.ancestors).with_print_style("sheet rows");
    Page(PrintedInvitationsPage {
        layout,
        back: loaded.url(),
        sentences: build_invitation(&loaded, &ctx),
        copies: INVITATIONS_PER_SHEET,
    })
    .render_ok()
}

#[derive(Template)]
#[template(path = "week/loud.html")]
struct LoudspeakerPage {
    layout: PageLayout,
    title: String,
    sentences: Vec<String>,
}

pub(super) async fn show_loudspeaker_text(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let loaded = load::load_public_informal_meeting(&ctx, &id).await?;
    let layout = PageLayout::for_place(&ctx, &loaded.ancestors).with_print_style("sheet");
    Page(LoudspeakerPage { layout, title: loaded.title(&ctx.locale()), sentences: build_invitation(&loaded, &ctx) })
        .render_ok()
}

#[derive(Template)]
#[template(path = "decide/talk/wall.html")]
struct NoticeBoardSummaryPage {
    layout: PageLayout,
    size: &'static str,
    back: String,
    organ: String,
    about: Vec<String>,
    lead: String,
    said: Vec<String>,
    head: Vec<String>,
    /// The table rows, each with the responsible body, text, due date and outcome of a discussion point.
    rows: Vec<Vec<String>>,
    next: Option<String>,
    ways: Vec<String>,
    qr: String,
    foot: Option<String>,
}

impl NoticeBoardSummaryPage {
    fn into_sheet(self) -> PrintableDocument {
        let t = |key: &str| self.layout.t(key);
        let mut parts = vec![DocumentPart::paragraph(self.lead)];
        if !self.said.is_empty() {
            parts.push(DocumentPart::Heading { text: t("talk-points") });
            parts.extend(self.said.iter().zip(1..).map(|(line, n)| DocumentPart::paragraph(format!("{n}. {line}"))));
        }
        if !self.rows.is_empty() {
            parts.push(DocumentPart::Table {
                caption: t("talk-who-does"),
                columns: vec![ColumnLayout::Text, ColumnLayout::Wide, ColumnLayout::Text, ColumnLayout::Text],
                head: self.head,
                rows: self.rows,
                sum: Vec::new(),
                tall: 0,
            });
        }
        parts.extend(self.next.map(DocumentPart::paragraph));
        parts.push(DocumentPart::Box {
            heading: t("talk-say-after"),
            lines: self.ways,
            note: String::new(),
            qr: self.qr,
        });
        parts.push(DocumentPart::Lines { heading: t("talk-write-here"), count: 2 });
        PrintableDocument {
            name: t("talk-wall-title"),
            organ: self.organ,
            title: t("talk-wall-title"),
            about: self.about,
            parts,
            foot: self.foot.into_iter().collect(),
            ..PrintableDocument::default()
        }
    }
}

/// Prints the summary for the notice board: the points, and who does what by when. Only a closed meeting has one.
pub(super) async fn print_notice_board_summary(
    ctx: RequestContext,
    Path(id): Path<String>,
    asked: FormState,
) -> Result<Response> {
    let loaded = load::load_public_informal_meeting(&ctx, &id).await?;
    if loaded.meeting.state != MeetingState::Closed {
        return Ok(redirect_see_other(&loaded.url()));
    }
    let (w, today, layout) =
        (ctx.locale(), ctx.today, PageLayout::for_place(&ctx, &loaded.ancestors).with_print_style("sheet"));
    let (mut said, mut rows) = (Vec::new(), Vec::new());
    for one in &loaded.points {
        let text = match loaded.point_conversion_label(one, &w) {
            became if became.is_empty() => point_text_or_placeholder(one, &w),
            became => w.t2("point-with", "text", point_text_or_placeholder(one, &w), "became", became),
        };
        let Some(who) = one.taken_by.clone() else {
            said.push(text);
            continue;
        };
        let (due, outcome) =
            (one.due_on.map(|day| w.format_day(&day, &today)), one.outcome.map(|outcome| w.enum_label(outcome)));
        rows.push(vec![who, text, due.unwrap_or_default(), outcome.unwrap_or_default()]);
    }
    let lead = if loaded.meeting.agreed { "talk-wall-agreed" } else { "talk-wall-unread" };
    let about = loaded.subjects();
    let size = match font_size_css_classes(
        about.iter().chain(&said).chain(rows.iter().flatten().filter(|cell| !cell.is_empty())),
    ) {
        "a4" => "a4 much",
        size => size,
    };
    let page = NoticeBoardSummaryPage {
        size,
        back: loaded.url(),
        organ: loaded.organisation.clone().unwrap_or_else(|| format_letterhead(&loaded.ancestors)),
        lead: w.t2(lead, "when", loaded.format_start_date_and_time(&w, today), "venue", loaded.venue()),
        head: ["talk-who", "talk-does", "point-by-when", "talk-did"].map(|key| w.t(key)).into(),
        next: loaded
            .matters
            .iter()
            .any(|one| one.plan == DecisionStageState::Deliberated)
            .then(|| w.t("talk-wall-next")),
        ways: list_feedback_channels(&layout),
        qr: render_qr(&ctx, &loaded.url())?,
        foot: loaded.meeting.kept_by.as_ref().map(|name| w.t1("talk-kept-by", "name", name)),
        about,
        said,
        rows,
        layout,
    };
    if wants_pdf_or_docx(&asked) {
        render_pdf_or_docx(&ctx, &asked, "talk", page.into_sheet()).await
    } else {
        Page(page).render_ok()
    }
}

#[derive(Template)]
#[template(path = "decide/talk/slip.html")]
struct PointReceiptPage {
    layout: PageLayout,
    back: String,
    text: String,
    from: String,
    about: String,
    qr: String,
}

/// Prints a receipt for the person who raised a point. It links to the public page, so it holds no secret, and its
/// recipient is not recorded.
pub(super) async fn print_point_receipt(
    ctx: RequestContext,
    Path((id, point)): Path<(String, String)>,
) -> Result<Response> {
    let loaded = load::load_public_informal_meeting(&ctx, &id).await?;
    let (w, (n, one)) = (ctx.locale(), loaded.find_discussion_point(&point)?);
    // A slip can withdraw and rate its need, so only whoever noted the point gets it, online or in a kit.
    if let (Some(need), Ok(account)) = (one.need.filter(|_| loaded.can_current_user_manage(&ctx)), ctx.account()) {
        let (talk, point) = (loaded.meeting.id, one.id);
        let (kits, need, noted_online) = ctx
            .read_transaction(move |tx| {
                Ok((
                    store::decide::kit::list_by_meeting(tx, talk)?,
                    tx.get(need)?,
                    store::decide::point::is_keeper(tx, point, account)?,
                ))
            })
            .await?;
        if noted_online || kits.iter().any(|kit| kit.keeper == account && kit.entered > 0) {
            return Ok(web::redirect_see_other(&format!("/s/{}/slip", need.code.to_digit_string())));
        }
    }
    let page = PointReceiptPage {
        layout: PageLayout::for_place(&ctx, &loaded.ancestors).with_print_style("sheet ticket"),
        back: if loaded.can_current_user_manage(&ctx) { format!("{}/note", loaded.url()) } else { loaded.url() },
        text: point_text_or_placeholder(one, &w),
        from: w.join_list(&[&loaded.title(&w), &loaded.venue(), &w.t1("talk-point-n", "n", n)]),
        about: w.join_list(&[
            &loaded.point_conversion_label(one, &w),
            &format_point_owner_and_due_day(one, &w, ctx.today).unwrap_or_default(),
        ]),
        qr: render_qr(&ctx, &format!("{}#p-{}", loaded.url(), one.id))?,
    };
    Page(page).render_ok()
}
