//! The page of a posting: its period, text, corrections, objections and answers.

use app::decide::resolution::explanation::{CitedRuleView, CountExplanationView, build_cited_rule_view};
use app::decide::resolution::status::ResolutionStatus;
use app::{Error, Locale, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::decide::objection::{ObjectionState, ObjectionTarget};
use civic::decide::posting::{PublicNotice, PublicNoticeCorrection};
use civic::decide::steps::{PostingOnDay, PostingStep};
use civic::revision::RevisablePageKind;
use civic::steps::Steps;

use civic::id::PostingId;
use civic::people::standing::Action;
use civic::record::EntityKind;
use civic::time::Day;
use store::Tx;
use store::decide::{correction, objection};
use web::parts::objection::{ObjectionView, build_objection_views, format_objection_confirmation};
use web::parts::resolution::{ResolutionData, load_resolution_data};
use web::parts::text_diff::{DiffSegment, diff_texts};
use web::pattern::{Link, Record, RecordSubject, TagKind};
use web::{FormState, Page, PageLayout, RequestContext};

/// Parses a posting id from the URL; returns 404 if it is invalid.
pub(crate) fn parse_posting_id(text: &str) -> Result<PostingId> {
    PostingId::parse(text).ok_or(Error::NotFound)
}

/// Loads a posting with its resolution's data.
pub(crate) fn load_posting(tx: &mut Tx<'_>, id: PostingId) -> Result<(PublicNotice, ResolutionData)> {
    let hung = tx.get(id)?;
    let loaded = load_resolution_data(tx, hung.resolution)?;
    Ok((hung, loaded))
}

/// Quotes the voted words and the last reason, if a correction has changed those words.
pub(super) fn quote_voted_words(voted: &str, corrections: &[PublicNoticeCorrection], w: &Locale) -> Option<String> {
    let last = corrections.iter().max_by_key(|one| one.turn).filter(|last| !last.after.starts_with(voted))?;
    Some(w.t2("posting-voted-words", "text", voted, "reason", &last.reason))
}

struct CorrectionView {
    turn: u32,
    when: String,
    day: Day,
    reason: String,
    pieces: Vec<DiffSegment>,
    days: Option<String>,
}

#[derive(Template)]
#[template(path = "decide/posting/posting.html")]
struct PostingPage {
    record: Record,
    layout: PageLayout,
    note: Option<String>,
    text: String,
    voted: Option<String>,
    status: ResolutionStatus,
    recorded: Option<String>,
    span: String,
    left: i32,
    done: u32,
    days: u32,
    over: Option<String>,
    hangs_at: String,
    /// Said only of a posting that was entered after its first day.
    entered_late: Option<String>,
    rules: Vec<CitedRuleView>,
    why: CountExplanationView,
    who_acts: String,
    sum: Option<String>,
    resolution_href: String,
    answers: Option<String>,
    corrections: Vec<CorrectionView>,
    objections: Vec<ObjectionView>,
    object: Option<String>,
    until: String,
}

pub(super) async fn show_posting(ctx: RequestContext, Path(id): Path<String>, asked: FormState) -> Result<Response> {
    let id = parse_posting_id(&id)?;
    let (posting, loaded, corrections, objections) = ctx
        .read_transaction(move |tx| {
            let (posting, loaded) = load_posting(tx, id)?;
            let corrections = correction::list_by_posting(tx, id)?;
            let objections = objection::list_by_target(tx, ObjectionTarget::Posting(id))?;
            Ok((posting, loaded, corrections, objections))
        })
        .await?;
    let path = loaded.place_path();
    ctx.authorise(&path, loaded.visibility())?;
    let rules = ctx.app.rules(ctx.county.id).await?;
    let w = ctx.locale();
    let today = ctx.today;
    let status = loaded.status;
    let offered = PostingOnDay { posting: &posting, day: today, is_reopened: status == ResolutionStatus::Reopened }
        .list_steps(|action| ctx.is_allowed(action, &path));
    let handles = ctx.is_allowed(Action::AnswerObjection, &path);
    let left = today.days_until(posting.until).max(0);
    let days = posting.posted_on.days_until(posting.until).max(0);
    let over = match posting.taken_down_on {
        Some(day) => Some(w.t1("posting-taken-down", "day", w.format_day(&day, &today))),
        None if posting.is_display_period_over(today) => Some(w.t("posting-over")),
        None => None,
    };
    let mut cited = vec![build_cited_rule_view(&w, &rules, &posting.posting_rule, &w.t("posting-about-days"))];
    if let Some(rule) = &posting.objection_rule {
        cited.push(build_cited_rule_view(&w, &rules, rule, &w.t("posting-about-objections")));
    }
    let number = loaded.matter_number();

    let mut record = Record::new(loaded.matter.title.clone().unwrap_or_default(), &w);
    record.set_state(
        w.t(if over.is_some() { "postings-over" } else { "postings-open" }),
        TagKind::open_if(over.is_none()),
    );
    record.head.facts = vec![w.t("posting-title"), number.clone()];
    record.offer_page(
        offered.contains(&PostingStep::RecordObjection),
        format!("/postings/{id}/object-for"),
        "objection-record",
    );
    record.offer_page(offered.contains(&PostingStep::Correct), format!("/postings/{id}/correct"), "correct-make");
    record.head.button = Some(Link::new(format!("/postings/{id}/print"), w.t("posting-print")));
    record.add_related(format!("/m/{number}"), "resolution-chain");
    record
        .load_next_step(
            &ctx,
            RecordSubject { noun: EntityKind::Posting, id: id.uuid(), matter: Some(loaded.matter.id) },
        )
        .await?;

    let page = PostingPage {
        record,
        note: format_objection_confirmation(&asked, &objections, &w, today),
        text: posting.text.clone(),
        voted: quote_voted_words(&loaded.resolution.bare_text, &corrections, &w),
        status,
        recorded: (status == ResolutionStatus::Recorded).then(|| w.t("resolution-note-recorded")),
        span: w.t2(
            "posting-span",
            "from",
            w.format_day(&posting.posted_on, &today),
            "until",
            w.format_last_day(&posting.posted_on, &posting.until, &today),
        ),
        left,
        done: u32::try_from(days.saturating_sub(left).max(0)).unwrap_or(0),
        days: u32::try_from(days).unwrap_or(0),
        over,
        hangs_at: posting.hangs_at.clone(),
        entered_late: Some(ctx.zone.local_day_of(posting.created_at))
            .filter(|entered_on| *entered_on > posting.posted_on)
            .map(|entered_on| w.t1("posting-entered-late", "day", w.format_day(&entered_on, &today))),
        rules: cited,
        why: loaded.explain_vote_count(&w, &rules, &today),
        who_acts: loaded.resolution.who_acts.clone(),
        sum: loaded.resolution.sum.map(|sum| w.format_money(&sum)),
        resolution_href: format!("/r/{}", posting.resolution),
        answers: objections
            .iter()
            .any(|one| one.state == ObjectionState::Answered)
            .then(|| format!("/postings/{id}/answers")),
        corrections: build_correction_views(&corrections, &w, today),
        objections: build_objection_views(&objections, &w, today, handles),
        object: offered.contains(&PostingStep::Object).then(|| format!("/postings/{id}/object")),
        until: w.format_day(&posting.objections_until, &today),
        layout: PageLayout::for_place(&ctx, &loaded.ancestors)
            .with_history(&ctx, RevisablePageKind::Resolution, posting.resolution.uuid())
            .await?,
    };
    Page(page).render_ok()
}

fn build_correction_views(corrections: &[PublicNoticeCorrection], w: &Locale, today: Day) -> Vec<CorrectionView> {
    corrections
        .iter()
        .map(|one| CorrectionView {
            turn: one.turn,
            when: w.format_day(&one.corrected_on, &today),
            day: one.corrected_on,
            reason: one.reason.clone(),
            pieces: diff_texts(&one.before, &one.after),
            days: one
                .substantial
                .then(|| w.t1("posting-corrected-anew", "day", w.format_day(&one.until_after, &today))),
        })
        .collect()
}
