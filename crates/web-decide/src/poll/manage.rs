//! The organiser's actions on a vote: handing out and typing in paper ballots, counting, and breaking ties by lot.

use super::sheets::{self, PaperBallotsView};
use super::{PollData, load_authorised_poll};
use app::blocking::run_blocking;
use app::decide::poll::{UnsavedVoteCount, tally};
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::decide::poll::{Poll, PollRefusal, PollStep, VoterParticipation};
use civic::decide::poll_paper::{BallotCounterRole, PaperBallotHandOutStep};
use civic::id::ResidentId;
use civic::people::notification::ActionOnBehalfKind;
use civic::record::AuditVerb;
use civic::steps::Steps;
use store::decide::{caster, poll, poll_paper};
use store::evaluate::survey;
use store::lifecycle::matter;
use store::people::account;
use store::{Entity, Tx, UnauditedWriteReason};
use web::parts::notification::{notify_once_per_day, notify_resident};
use web::parts::resident_search::{self, ResidentMatchView};
use web::{FormState, Page, PageLayout, RequestContext, idempotent_unaudited_write, idempotent_write};

#[derive(Template)]
#[template(path = "decide/poll/keep.html")]
struct ManagePollPage {
    layout: PageLayout,
    form: FormState,
    title: String,
    here: String,
    /// Whether the vote accepts ballots.
    open: bool,
    /// Whether paper ballots can be typed in.
    sheets: bool,
    close: bool,
    tied: bool,
    paper: PaperBallotsView,
    asked: String,
    searched: bool,
    people: Vec<ResidentMatchView>,
    done: bool,
}

async fn build_manage_page(
    ctx: &RequestContext,
    loaded: &PollData,
    asked: &str,
    form: FormState,
) -> Result<Page<ManagePollPage>> {
    let one = &loaded.poll;
    let (id, place, today) = (one.id, one.place, ctx.today);
    let text = resident_search::parse_search_text(asked);
    let searched = !text.is_empty();
    let (papers, found) = ctx
        .read_transaction(move |tx| {
            Ok((poll_paper::load_paper_ballots(tx, id)?, resident_search::search_residents(tx, place, today, &text)?))
        })
        .await?;
    ctx.set_access_log_subjects(found.iter().map(|one| one.id.uuid()));

    Ok(Page(ManagePollPage {
        layout: PageLayout::for_place(ctx, &loaded.about.ancestors).barring("close", &papers.check_reconciled().err()),
        title: one.title.clone(),
        here: loaded.href(),
        open: one.on(today).allows(PollStep::Vote),
        sheets: one.on(today).allows(PollStep::TypeSheets),
        close: one.on(today).allows(PollStep::Count),
        tied: one.on(today).allows(PollStep::BreakTie),
        paper: PaperBallotsView::new(&ctx.locale(), one, &papers),
        asked: asked.to_owned(),
        searched,
        people: found.into_iter().map(ResidentMatchView::from).collect(),
        done: form.has_value("done", "1"),
        form,
    }))
}

pub(super) async fn show_manage_page(
    ctx: RequestContext,
    Path(id): Path<String>,
    asked: FormState,
) -> Result<Response> {
    let (loaded, _) = load_authorised_poll(&ctx, &id).await?;
    let form = FormState::empty(&ctx.app).with_value("done", asked.value("done"));
    build_manage_page(&ctx, &loaded, asked.value("q"), form).await?.render_ok()
}

/// Records that a resident gets a paper ballot. If they already voted online, they are first asked whether they object.
/// Every attempt notifies the resident, so an organiser cannot secretly find out who voted.
fn try_hand_out_ballot(
    tx: &mut Tx<'_>,
    ctx: &RequestContext,
    one: &Poll,
    who: ResidentId,
) -> Result<PaperBallotHandOutStep> {
    let today = ctx.today;
    let voter =
        survey::find_respondent_id(tx, (one.place, one.frame), who, today)?.ok_or(PollRefusal::NotAsked).refuse()?;
    let (part, _) = poll::get_participation(tx, one.id, voter)?;
    one.check_can_hand_out_paper_ballot((true, part), today).refuse()?;
    let cast = caster::find_by_voter(tx, one.id.uuid(), voter)?;
    let (owner, phone) = cast.map_or((who, None), |cast| (cast.resident, cast.phone));
    let reachable = account::list_by_resident(tx, owner, today)?.iter().any(|account| Some(account.id) == phone);
    let step = match part {
        VoterParticipation::Page => {
            poll_paper::get_paper_ballot_request(tx, one.id, voter)?.next_step(reachable, today, one.until)
        }
        _ => PaperBallotHandOutStep::Hand,
    };
    match step {
        PaperBallotHandOutStep::Hand => {
            poll_paper::record_paper_ballot_issued(tx, one.id, voter)?;
            for resident in [who, owner] {
                notify_once_per_day(tx, ctx, resident, ActionOnBehalfKind::Paper, &ctx.path)?;
            }
        }
        PaperBallotHandOutStep::Ask => {
            let sent = notify_resident(tx, ctx, owner, ActionOnBehalfKind::PaperAsked)?;
            if let Some((_, message)) = sent.into_iter().find(|(account, _)| Some(*account) == phone) {
                poll_paper::record_paper_ballot_request(tx, one.id, voter, message, today)?;
            }
        }
        PaperBallotHandOutStep::Stands => {
            notify_once_per_day(tx, ctx, owner, ActionOnBehalfKind::PaperRefused, &ctx.path)?;
        }
        PaperBallotHandOutStep::Wait => {}
    }
    Ok(step)
}

/// Records that a voter received a paper ballot, so that nobody votes twice. Writes no audit log entry, because entries
/// would reveal the number of paper ballots.
pub(super) async fn hand_out_paper_ballot(
    ctx: RequestContext,
    Path(id): Path<String>,
    form: FormState,
) -> Result<Response> {
    let (loaded, _) = load_authorised_poll(&ctx, &id).await?;
    let (own, id) = (ctx.clone(), loaded.poll.id);
    let who = ResidentId::parse(form.value("resident")).ok_or(Error::Malformed)?;
    let written = idempotent_unaudited_write(&ctx, &form, UnauditedWriteReason::Secret, move |tx: &mut Tx<'_>| {
        let one = sheets::load_poll_and_register_counter(tx, &own, id, BallotCounterRole::Keeper)?;
        // Increment the version, so that a count that started earlier fails with a version conflict.
        one.change(tx, own.now)?;
        let done = match try_hand_out_ballot(tx, &own, &one, who)? {
            PaperBallotHandOutStep::Hand => "1",
            PaperBallotHandOutStep::Ask | PaperBallotHandOutStep::Wait => "wait",
            PaperBallotHandOutStep::Stands => "stands",
        };
        Ok(format!("/polls/{id}/keep?done={done}"))
    })
    .await;
    respond_or_show_errors(&ctx, &loaded, form, (written, "resident")).await
}

/// Returns the response on success. On a refusal, shows the page again with the error next to `field`.
async fn respond_or_show_errors(
    ctx: &RequestContext,
    loaded: &PollData,
    form: FormState,
    (written, field): (Result<Response>, &str),
) -> Result<Response> {
    form.respond_or_redisplay_form(written, field, ctx, |form| build_manage_page(ctx, loaded, "", form)).await
}

pub(super) async fn enter_paper_ballots(
    ctx: RequestContext,
    Path(id): Path<String>,
    form: FormState,
) -> Result<Response> {
    let (loaded, role) = load_authorised_poll(&ctx, &id).await?;
    let written = sheets::save_typed_ballots(&ctx, role, loaded.poll.id, BallotCounterRole::Keeper, &form).await;
    respond_or_show_errors(&ctx, &loaded, form, (written, "sheets")).await
}

pub(super) async fn close_poll(ctx: RequestContext, Path(id): Path<String>, mut form: FormState) -> Result<Response> {
    let (loaded, role) = load_authorised_poll(&ctx, &id).await?;
    let today = ctx.today;
    let (one, own) = (loaded.poll.clone(), loaded.poll.id);
    let papers = ctx.read_transaction(move |tx| Ok(poll_paper::load_paper_ballots(tx, own)?)).await?;
    if let Err(refusal) = one.on(today).check_step(PollStep::Count).and_then(|()| papers.check_reconciled()) {
        form.add_refusal_error(&refusal, "sheets", &ctx.locale(), &today);
        return build_manage_page(&ctx, &loaded, "", form).await?.render_unprocessable();
    }
    let ballots = ctx.read_transaction(move |tx| Ok(poll::list_online_ballots(tx, own)?)).await?;
    let ancestors = loaded.about.ancestors.clone();
    let counted = run_blocking(move || UnsavedVoteCount::compute(one, &ancestors, &ballots, &papers)).await?;
    let written = idempotent_write(&ctx, role, &form, move |uow| {
        counted.save(uow)?;
        Ok(format!("/polls/{own}"))
    })
    .await;
    respond_or_show_errors(&ctx, &loaded, form, (written, "sheets")).await
}

/// Breaks a tie by recounting with a publicly drawn number.
pub(super) async fn break_tie(ctx: RequestContext, Path(id): Path<String>, mut form: FormState) -> Result<Response> {
    let (loaded, role) = load_authorised_poll(&ctx, &id).await?;
    let today = ctx.today;
    let (one, own) = (loaded.poll.clone(), loaded.poll.id);
    let drawn = match one.parse_tie_break_number(form.value("lot")) {
        Ok(drawn) => drawn,
        Err(refusal) => {
            form.add_refusal_error(&refusal, "lot", &ctx.locale(), &today);
            return build_manage_page(&ctx, &loaded, "", form).await?.render_unprocessable();
        }
    };
    let files = ctx.read_transaction(move |tx| Ok(poll::find_ballots_and_result_files(tx, own)?)).await?;
    let (file, _) = files.ok_or(Error::NotFound)?;
    let (ballots, by) = (file.clone(), drawn.clone());
    let result = run_blocking(move || tally::count_budget_ballots(&ballots, Some(&by))).await?;
    let chosen = tally::parse_option_positions(&tally::parse_budget_result(&result)?.selected);
    let written = idempotent_write(&ctx, role, &form, move |uow| {
        let closed = one.record_tie_break(drawn.clone(), chosen.clone()).refuse()?;
        uow.update(&closed, AuditVerb::Close)?;
        if closed.are_ballots_published() {
            poll::upsert_ballots_and_result_files(uow.tx, own, &file, &result)?;
        } else {
            poll::delete_tie_break_files(uow.tx, own)?;
        }
        let living = matter::get_following_merge(uow.tx, closed.matter)?.id;
        uow.touch_matter_last_activity(living)?;
        Ok(format!("/polls/{own}"))
    })
    .await;
    respond_or_show_errors(&ctx, &loaded, form, (written, "lot")).await
}
