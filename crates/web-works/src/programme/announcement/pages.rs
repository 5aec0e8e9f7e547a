//! The page of an announcement, with its plain text, original, corrections, questions and answers.

use app::list_limits::truncate_to_page;
use app::{Error, Locale, Result, cells};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::id::{AnnouncementId, PlaceId, QuestionId};
use civic::people::standing::{Action, Visibility};
use civic::programme::announcement::{Announcement, AnnouncementCorrection, AnnouncementStep};
use civic::programme::attachment::Attachments;
use civic::revision::RevisablePageKind;
use civic::steps::Steps;
use civic::time::Day;
use store::Tx;
use store::programme::{announcement, disclosure, question};
use web::parts::announcement::{QuestionView, build_question_view};
use web::parts::place::EntityWithPlace;
use web::parts::revision::{self, HistoryLink};
use web::parts::text_diff::{DiffSegment, diff_texts};
use web::{ExportFormat, FormState, Page, PageLayout, RequestContext, export_list, query_row_limit};

const QUESTIONS_PER_PAGE: u32 = 15;

pub(super) type AnnouncementWithPlace = EntityWithPlace<Announcement>;

/// Parses the id from the URL. An invalid id gives 404.
pub(super) fn parse_announcement_id(text: &str) -> Result<AnnouncementId> {
    AnnouncementId::parse(text).ok_or(Error::NotFound)
}

pub(super) fn load_announcement(tx: &mut Tx<'_>, id: AnnouncementId) -> Result<AnnouncementWithPlace> {
    let one = tx.get(id)?;
    let place = one.place;
    EntityWithPlace::load(tx, one, place)
}

struct CorrectionView {
    day: Day,
    when: String,
    reason: String,
    pieces: Vec<DiffSegment>,
    details: Vec<DiffSegment>,
    /// One sentence for each date that a correction changed.
    moved: Vec<String>,
}

fn build_correction_view(one: &AnnouncementCorrection, w: &Locale, today: Day) -> CorrectionView {
    let said = |day: Option<Day>| day.map_or_else(|| w.t("announcement-no-day"), |day| w.format_day(&day, &today));
    let days = [
        ("announcement-happens-moved", one.happens),
        ("announcement-until-moved", (Some(one.until_before), Some(one.until_after))),
    ];
    CorrectionView {
        day: one.corrected,
        when: w.format_day(&one.corrected, &today),
        reason: one.reason.clone(),
        pieces: if one.before == one.after { Vec::new() } else { diff_texts(&one.before, &one.after) },
        details: diff_texts(
            one.original_before.as_deref().unwrap_or_default(),
            one.original_after.as_deref().unwrap_or_default(),
        ),
        moved: days
            .into_iter()
            .filter(|(_, (before, after))| before != after)
            .map(|(key, (before, after))| w.t2(key, "before", said(before), "after", said(after)))
            .collect(),
    }
}

#[derive(Template)]
#[template(path = "programme/announcement/announcement.html")]
struct AnnouncementPage {
    history: HistoryLink,
    layout: PageLayout,
    title: String,
    meta: String,
    happens: Option<String>,
    plain: String,
    original: Option<String>,
    original_title: String,
    /// Whether the announcement is a village's mandatory disclosure of its affairs, in which case the detail lines are
    /// the main content.
    disclosed: bool,
    /// Links to the month-end sheets that the disclosure covers.
    sheets: Vec<(String, String)>,
    hangs: Option<String>,
    attachments: Attachments,
    keeps_files: bool,
    document: Option<String>,
    ended: Option<String>,
    over: Option<String>,
    corrections: Vec<CorrectionView>,
    questions: Vec<QuestionView>,
    here: String,
    next: Option<String>,
    first: Option<String>,
    ask: String,
    print: String,
    loud: String,
    ask_for: Option<String>,
    correct: Option<String>,
    end: Option<String>,
    all: String,
}

pub(super) async fn show_announcement(
    ctx: RequestContext,
    Path(id): Path<String>,
    asked: FormState,
) -> Result<Response> {
    let id = parse_announcement_id(&id)?;
    let (after, file) = (QuestionId::parse(asked.value("after")), ExportFormat::from_query(&asked));
    let (loaded, disclosed, corrections, mut questions, revised) = ctx
        .read_transaction(move |tx| {
            let loaded = load_announcement(tx, id)?;
            let disclosed = disclosure::find_by_announcement(tx, id)?;
            let corrections = announcement::list_corrections(tx, id)?;
            let questions = question::list_by_announcement(tx, id, after, query_row_limit(file, QUESTIONS_PER_PAGE))?;
            Ok((
                loaded,
                disclosed,
                corrections,
                questions,
                store::revision::has_history(tx, RevisablePageKind::Announcement, id.uuid())?,
            ))
        })
        .await?;
    let path = loaded.place_path();
    ctx.authorise(&path, Visibility::Public)?;
    let (w, today) = (ctx.locale(), ctx.today);
    if let Some(file) = file {
        let head = ["list-came", "list-question", "list-answer", "list-answered", "list-due", "list-state"];
        let rows = questions.into_iter().map(|one| {
            cells![one.received, one.public_text, one.answer, one.answered, one.due, w.enum_label(one.state)]
        });
        return export_list(&w, file, "questions", head, rows).await;
    }
    let one = &loaded.noun;
    let more = truncate_to_page(&mut questions, QUESTIONS_PER_PAGE);
    let keeps = ctx.is_allowed(Action::Announce, &path);
    let anywhere: Vec<PlaceId> = ctx.principal().standings.iter().map(|s| s.place).collect();
    let alive = one.is_valid_on(today);
    // A disclosure must stay posted until the end of this day.
    let hangs = disclosed.as_ref().and_then(|one| one.hangs_until).filter(|until| today <= *until);
    let at = |end: &str| format!("/announcements/{id}/{end}");
    let sheets = match disclosed.clone() {
        Some(one) => {
            let w = ctx.locale();
            ctx.read_transaction(move |tx| web::parts::month_end::list_monthly_sheet_links(tx, &w, &one)).await?
        }
        None => Vec::new(),
    };
    let edits = keeps || one.organisation.is_some_and(|id| ctx.is_acting_for_organisation(id));
    let page = AnnouncementPage {
        attachments: one.attachments.clone(),
        keeps_files: edits || ctx.is_allowed(Action::ClearText, &path),
        sheets,
        history: revision::build_history_link(&ctx, RevisablePageKind::Announcement, id, &path, revised),
        title: one.title.clone(),
        meta: w.join_list(&[
            &w.t1("announcement-from", "place", load_author_name(&ctx, &loaded).await?),
            &w.format_day(&one.published, &today),
            &w.t1("announcement-until", "day", w.format_day(&one.until, &today)),
        ]),
        happens: super::list::format_event_day(one, &w, today),
        plain: one.plain.clone(),
        original: one.original.clone(),
        document: one.document.as_ref().map(|text| w.t1("announcement-document-is", "text", text)),
        ended: one.ended.zip(one.reason.as_ref()).map(|(day, reason)| {
            w.t2("announcement-ended-because", "day", w.format_day(&day, &today), "reason", reason)
        }),
        over: (one.ended.is_none() && !alive).then(|| w.t("announcement-over")),
        corrections: corrections.iter().map(|one| build_correction_view(one, &w, today)).collect(),
        questions: questions.iter().map(|one| build_question_view(one, &w, today, keeps)).collect(),
        next: questions
            .last()
            .filter(|_| more)
            .map(|last| format!("/announcements/{id}?after={}", last.id.public_alias())),
        first: after.map(|_| format!("/announcements/{id}")),
        here: format!("/announcements/{id}"),
        ask: at("ask"),
        print: at("print"),
        loud: at("loud"),
        ask_for: ctx.is_allowed(Action::RecordQuestion, &anywhere).then(|| at("ask-for")),
        correct: (edits && one.on(today).allows(AnnouncementStep::correcting(disclosed.is_some())))
            .then(|| at("correct")),
        end: (edits && one.on(today).allows(AnnouncementStep::End) && hangs.is_none()).then(|| at("end")),
        original_title: w.t(if disclosed.is_some() { "disclosure-details" } else { "announcement-original" }),
        disclosed: disclosed.is_some(),
        hangs: hangs.map(|until| w.t1("disclosure-hangs", "day", w.format_day(&until, &today))),
        all: format!("/announcements?at={}", loaded.ancestors.first().map(|p| p.code.to_string()).unwrap_or_default()),
        layout: loaded.page_layout(&ctx),
    };
    Page(page).render_ok()
}

/// The name of the organisation or place that speaks.
pub(super) async fn load_author_name(ctx: &RequestContext, loaded: &AnnouncementWithPlace) -> Result<String> {
    let Some(id) = loaded.noun.organisation else { return Ok(loaded.place_name()) };
    ctx.read_transaction(move |tx| Ok(tx.get(id)?.name)).await
}
