//! Double entry of returned paper ballots: the organiser types them in, a second person (the checker) counts and types
//! them again, and the two entries are compared.

use super::{PollData, load_authorised_poll};
use app::{Error, Locale, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::decide::poll::{PAPER_BALLOTS_PER_BATCH_MAX, Poll, PollRefusal, PollStep, encode_selected_options};
use civic::decide::poll_paper::{BallotCounterRole, PaperBallotCounts, UncountedPaperBallots};
use civic::id::PollId;
use civic::people::standing::StaffRole;
use civic::record::AuditVerb;
use store::decide::poll_paper;
use store::{Tx, UnitOfWork};
use web::parts::place::build_place_header;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};

/// Maximum accepted number of paper ballots; larger than any county's population.
const PAPER_BALLOTS_MAX: u32 = 9_999_999;

/// Describes whether the numbers of paper ballots handed out, returned and typed in agree; empty if there were none.
pub(super) fn describe_paper_count(w: &Locale, count: &PaperBallotCounts) -> Vec<String> {
    if *count == PaperBallotCounts::default() {
        return Vec::new();
    }
    let some = |n: i64| (n > 0).then_some(n);
    let numbers = [
        ("poll-paper-handed", Some(count.handed)),
        ("poll-paper-out", count.out),
        ("poll-paper-out-differs", count.out.and_then(|out| some((out - count.handed).abs()))),
        ("poll-paper-back", count.back),
        ("poll-paper-differing", some(count.differing)),
        ("poll-paper-retyped", some(count.retyped)),
        ("poll-paper-denied", some(count.denied)),
    ];
    let said = numbers.into_iter().filter_map(|(key, n)| Some(w.t1(key, "n", n?)));
    said.chain(count.back.is_none().then(|| w.t("poll-paper-unwitnessed"))).collect()
}

/// The state of the paper ballots, as shown to the two tellers.
pub(super) struct PaperBallotsView {
    pub account: Vec<String>,
    /// The combinations of ticked options that the two tellers entered a different number of times, as (combination,
    /// organiser's count, checker's count).
    pub differing: Vec<(String, i64, i64)>,
    pub names: Vec<String>,
}

impl PaperBallotsView {
    pub(super) fn new(w: &Locale, one: &Poll, papers: &UncountedPaperBallots) -> Self {
        let (keeper, checker) = (
            papers.ballots_entered_by(BallotCounterRole::Keeper),
            papers.ballots_entered_by(BallotCounterRole::Checker),
        );
        // Show the differences only after both tellers have typed, so that each must read the paper ballots
        // independently.
        let both = keeper > 0 && papers.count.back == Some(checker);
        let mut account = describe_paper_count(
            w,
            &PaperBallotCounts { differing: if both { papers.count.differing } else { 0 }, ..papers.count },
        );
        if keeper > 0 || checker > 0 {
            account.push(w.t2("poll-paper-typed", "keeper", keeper, "checker", checker));
        }
        account.extend((both && papers.check_reconciled().is_ok()).then(|| w.t("poll-paper-alike")));
        let differing = papers
            .sheets
            .iter()
            .filter(|(_, (keeper, checker))| both && keeper != checker)
            .take(PAPER_BALLOTS_PER_BATCH_MAX);
        let ticks = |picks: &[usize]| {
            if picks.is_empty() { "0".to_owned() } else { encode_selected_options(picks).replace(',', " ") }
        };
        Self {
            account,
            differing: differing.map(|(picks, (keeper, checker))| (ticks(picks), *keeper, *checker)).collect(),
            names: one.options.iter().map(|option| option.name.clone()).collect(),
        }
    }
}

/// Loads the vote and registers the current user in the role `teller`. Refuses if the user already has the other teller
/// role.
pub(super) fn load_poll_and_register_counter(
    tx: &mut Tx<'_>,
    ctx: &RequestContext,
    id: PollId,
    teller: BallotCounterRole,
) -> Result<Poll> {
    let one = tx.get(id)?;
    one.on(ctx.today).check_step(PollStep::TypeSheets).refuse()?;
    if poll_paper::register_vote_counter(tx, id, ctx.account()?, teller)? != teller {
        return Err(Error::refused(&PollRefusal::SamePerson));
    }
    Ok(one)
}

/// Finishes a teller's write and returns the redirect URL. The audit log entry holds no ballot count, because the vote
/// may end with too few ballots to show one. The version is incremented, so that a count started earlier fails with a
/// conflict.
fn finish_vote_counter_write(uow: &mut UnitOfWork<'_, '_>, one: &Poll, teller: BallotCounterRole) -> Result<String> {
    let (verb, page) =
        if teller == BallotCounterRole::Keeper { (AuditVerb::Change, "keep") } else { (AuditVerb::Confirm, "check") };
    uow.update(one, verb)?;
    Ok(format!("/polls/{}/{page}?done=1", one.id))
}

/// Stores the paper ballots that one teller typed.
pub(super) async fn save_typed_ballots(
    ctx: &RequestContext,
    role: Option<StaffRole>,
    id: PollId,
    teller: BallotCounterRole,
    form: &FormState,
) -> Result<Response> {
    let (own, lines, anew) = (ctx.clone(), form.value("sheets").to_owned(), form.has_value("anew", "1"));
    idempotent_write(ctx, role, form, move |uow| {
        let one = load_poll_and_register_counter(uow.tx, &own, id, teller)?;
        let cleared = anew && poll_paper::delete_typed_ballots(uow.tx, id, teller)? > 0;
        let papers = poll_paper::load_paper_ballots(uow.tx, id)?;
        if cleared {
            poll_paper::upsert_counts(
                uow.tx,
                id,
                &PaperBallotCounts { retyped: papers.count.retyped + 1, ..papers.count },
            )?;
        }
        if !cleared || !lines.trim().is_empty() {
            let sheets = one.parse_paper_ballots(&lines, uow.today, uow.chance).refuse()?;
            papers.check_can_enter_more(teller, sheets.len()).refuse()?;
            poll_paper::insert_typed_ballots(uow.tx, id, teller, &sheets)?;
        }
        finish_vote_counter_write(uow, &one, teller)
    })
    .await
}

#[derive(Template)]
#[template(path = "decide/poll/check.html")]
struct PaperBallotCheckPage {
    layout: PageLayout,
    form: FormState,
    title: String,
    here: String,
    /// The reason why the paper ballots cannot be checked at present, if any.
    shut: Option<String>,
    paper: PaperBallotsView,
}

async fn build_paper_check_page(
    ctx: &RequestContext,
    loaded: &PollData,
    form: FormState,
) -> Result<Page<PaperBallotCheckPage>> {
    let (w, id, brand) = (ctx.locale(), loaded.poll.id, build_place_header(&loaded.about.ancestors));
    let papers = ctx.read_transaction(move |tx| Ok(poll_paper::load_paper_ballots(tx, id)?)).await?;
    let form =
        form.completed_from(&FormState::default().showing(&list_witnessed_values(papers.count.out, papers.count.back)));

    Ok(Page(PaperBallotCheckPage {
        layout: PageLayout::new(ctx).with_place_header_and_phone(&brand),
        form,
        title: loaded.poll.title.clone(),
        here: loaded.href(),
        shut: loaded
            .poll
            .on(ctx.today)
            .check_step(PollStep::TypeSheets)
            .err()
            .map(|refusal| w.refusal_message(&refusal, &ctx.today)),
        paper: PaperBallotsView::new(&w, &loaded.poll, &papers),
    }))
}

pub(super) async fn show_paper_check_page(
    ctx: RequestContext,
    Path(id): Path<String>,
    asked: FormState,
) -> Result<Response> {
    let (loaded, _) = load_authorised_poll(&ctx, &id).await?;
    build_paper_check_page(&ctx, &loaded, FormState::empty(&ctx.app).with_value("done", asked.value("done")))
        .await?
        .render_ok()
}

/// Records how many paper ballots the checker saw go out and come back.
pub(super) async fn record_witnessed_ballot_counts(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let (loaded, role) = load_authorised_poll(&ctx, &id).await?;
    let (w, own, id) = (ctx.locale(), ctx.clone(), loaded.poll.id);
    let (out, back) = (
        form.parse_count("went_out", PAPER_BALLOTS_MAX, &w),
        form.parse_optional_count("came_back", PAPER_BALLOTS_MAX, &w),
    );
    if !form.has_value("present", "1") {
        form.add_error("present", w.t("poll-present-missing"));
    }
    if let (Some(out), Some(back), true) = (out, back, form.is_valid()) {
        let shown = form.read_shown();

        let written = idempotent_write(&ctx, role, &form, move |uow| {
            let one = load_poll_and_register_counter(uow.tx, &own, id, BallotCounterRole::Checker)?;
            let papers = poll_paper::load_paper_ballots(uow.tx, id)?;
            let stored = list_witnessed_values(papers.count.out, papers.count.back);
            let count = papers.with_witnessed_counts(out.into(), back.map(i64::from)).refuse()?;
            shown.check(&stored)?;

            poll_paper::upsert_counts(uow.tx, id, &count)?;
            finish_vote_counter_write(uow, &one, BallotCounterRole::Checker)
        })
        .await;
        let Err(error) = written else { return written };
        form.attach_refusal_or_propagate(error, "went_out", &w, &ctx.today)?;
    }
    build_paper_check_page(&ctx, &loaded, form).await?.render_unprocessable()
}

pub(super) async fn submit_checker_ballots(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let (loaded, role) = load_authorised_poll(&ctx, &id).await?;
    let written = save_typed_ballots(&ctx, role, loaded.poll.id, BallotCounterRole::Checker, &form).await;
    let Err(error) = written else { return written };
    form.attach_refusal_or_propagate(error, "sheets", &ctx.locale(), &ctx.today)?;
    build_paper_check_page(&ctx, &loaded, form).await?.render_unprocessable()
}

fn list_witnessed_values(went_out: Option<i64>, came_back: Option<i64>) -> FormState {
    let format = |count: Option<i64>| count.map(|count| count.to_string()).unwrap_or_default();
    FormState::default().with_value("went_out", format(went_out)).with_value("came_back", format(came_back))
}
