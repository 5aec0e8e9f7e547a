//! A voter's online ballot: casting, changing and withdrawing it, and objecting to its replacement by a paper ballot.

use super::pages::{PollOptionView, build_option_views};
use super::{PollData, load_authorised_poll};
use crate::caster::BallotSubmitterComparison;
use app::decide::poll::describe_poll_state;
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::decide::poll::{Poll, PollRefusal, PollStep, VoterParticipation};
use civic::evaluate::survey::SamplingFrame;
use civic::steps::Steps;
use store::decide::{poll, poll_paper};
use store::evaluate::survey;
use store::{Tx, UnauditedWriteReason};
use uuid::Uuid;
use web::{FormState, Page, PageLayout, RequestContext, redirect_see_other};

/// Display data for the voter's existing ballot. A helper acting for the voter always gets the default value.
#[derive(Default)]
struct ExistingBallotView {
    picks: Vec<usize>,
    /// Translation keys of the notes to show.
    notes: Vec<&'static str>,
    /// The translation key of the button with which the voter objects to a paper ballot in their name.
    object: Option<&'static str>,
    withdraw: bool,
    /// Whether a new ballot would be refused.
    locked: bool,
    /// Whether the voter was given a paper ballot instead of voting online.
    paper: bool,
}

#[derive(Template)]
#[template(path = "decide/poll/ballot.html")]
struct BallotPage {
    layout: PageLayout,
    form: FormState,
    title: String,
    said: String,
    lead: String,
    decided: String,
    options: Vec<PollOptionView>,
    here: String,
    before: ExistingBallotView,
    person: bool,
    open: bool,
}

impl BallotPage {
    fn is_ticked(&self, n: &usize) -> bool {
        let n = n.to_string();
        self.form.all_values("pick").any(|pick| pick == n)
    }
}

fn build_ballot_page(
    ctx: &RequestContext,
    loaded: &PollData,
    before: ExistingBallotView,
    form: FormState,
) -> Page<BallotPage> {
    let w = ctx.locale();
    let one = &loaded.poll;
    let open = one.on(ctx.today).allows(PollStep::Vote);
    Page(BallotPage {
        title: one.title.clone(),
        said: if open {
            w.t1("poll-until-day", "day", w.format_day(&one.until, &ctx.today))
        } else {
            describe_poll_state(one, &w, ctx.today)
        },
        lead: w.t1("poll-money", "money", w.format_money(&one.budget)),
        decided: w.t1("poll-decided", "who", &one.decided_by),
        options: build_option_views(one, &w),
        here: loaded.href(),
        before,
        open,
        person: one.frame == SamplingFrame::Person,
        form,
        layout: PageLayout::for_place(ctx, &loaded.about.ancestors),
    })
}

/// The household or person for whom the current user votes.
fn find_voter_id(tx: &mut Tx<'_>, ctx: &RequestContext, one: &Poll) -> Result<Option<Uuid>> {
    Ok(survey::find_respondent_id(tx, (one.place, one.frame), ctx.require_acting_resident_id()?, ctx.today)?)
}

fn load_existing_ballot(tx: &mut Tx<'_>, ctx: &RequestContext, one: &Poll) -> Result<ExistingBallotView> {
    let mut before = ExistingBallotView::default();
    let Some(voter) = find_voter_id(tx, ctx, one)?.filter(|_| ctx.signed_in_resident_id().is_ok()) else {
        return Ok(before);
    };
    let ((part, picks), request) =
        (poll::get_participation(tx, one.id, voter)?, poll_paper::get_paper_ballot_request(tx, one.id, voter)?);
    match part {
        VoterParticipation::None => {}
        VoterParticipation::Paper => {
            (before.locked, before.paper) = (true, true);
            before.notes.push(if request.objected { "poll-denied" } else { "refusal-poll-on-paper" });
            before.object = (!request.objected).then_some("poll-deny");
        }
        VoterParticipation::Page => {
            let (casting, open) = (
                BallotSubmitterComparison::load(tx, ctx, (one.id.uuid(), one.from), voter)?,
                one.on(ctx.today).allows(PollStep::Vote),
            );
            (before.locked, before.withdraw) =
                (!casting.can_replace_existing_choice(), open && casting.can_replace_existing_choice());
            if casting.can_read_existing_choice() {
                before.picks = picks;
                before.notes.push("poll-before");
            } else {
                before.notes.push(if before.locked { "refusal-caster-another" } else { "poll-before-hidden" });
            }
            if request.objected {
                before.notes.push("poll-objected");
            } else if open && request.asked_on.is_some() {
                before.notes.push("poll-asked");
                before.object = Some("poll-object");
            }
        }
    }
    Ok(before)
}

/// Shows the ballot. Only the login that cast it sees the earlier choices.
pub(super) async fn show_ballot(ctx: RequestContext, Path(id): Path<String>, asked: FormState) -> Result<Response> {
    let (loaded, _) = load_authorised_poll(&ctx, &id).await?;
    let (reader, one) = (ctx.clone(), loaded.poll.clone());
    let mut before = ctx.read_transaction(move |tx| load_existing_ballot(tx, &reader, &one)).await?;
    // Outside the voting period, a voter can only report that a paper ballot in their name never reached them.
    if !loaded.poll.on(ctx.today).allows(PollStep::Vote) && !before.paper {
        return Ok(redirect_see_other(&loaded.href()));
    }
    if before.notes.is_empty() && asked.has_value("done", "1") {
        before.notes.push("poll-withdrawn");
    }
    let form =
        before.picks.iter().fold(FormState::empty(&ctx.app), |form, pick| form.with_value("pick", pick.to_string()));
    build_ballot_page(&ctx, &loaded, before, form).render_ok()
}

/// A change to a voter's ballot, given how they have taken part so far.
type BallotChangeFn = fn(&mut Tx<'_>, (&RequestContext, &FormState), &Poll, (Uuid, VoterParticipation)) -> Result<()>;

/// Applies a change to the voter's ballot. No idempotency key is stored, because it would link the choices to a session
/// for longer than the stored ballot does.
async fn apply_ballot_change(
    ctx: RequestContext,
    id: &str,
    mut form: FormState,
    to: &str,
    change: BallotChangeFn,
) -> Result<Response> {
    let (loaded, _) = load_authorised_poll(&ctx, id).await?;
    let (own, sent, id) = (ctx.clone(), form.clone(), loaded.poll.id);
    let unit = move |tx: &mut Tx<'_>| {
        let one = tx.get(id)?;
        let voter = find_voter_id(tx, &own, &one)?.ok_or(PollRefusal::NotAsked).refuse()?;
        let (part, _) = poll::get_participation(tx, id, voter)?;
        change(tx, (&own, &sent), &one, (voter, part))?;
        Ok::<_, Error>(tx.commit_unaudited(UnauditedWriteReason::Secret, ()))
    };
    let Err(error) = ctx.app.db().write(ctx.county.id, unit).await else {
        return Ok(redirect_see_other(&format!("{}{to}", loaded.href())));
    };
    form.attach_refusal_or_propagate(error, "pick", &ctx.locale(), &ctx.today)?;
    build_ballot_page(&ctx, &loaded, ExistingBallotView::default(), form).render_unprocessable()
}

/// Casts a ballot, or replaces the earlier one.
pub(super) async fn cast_ballot(ctx: RequestContext, Path(id): Path<String>, form: FormState) -> Result<Response> {
    apply_ballot_change(ctx, &id, form, "?voted=1", |tx, (ctx, form), one, (voter, part)| {
        let picks = form.all_values("pick").map(|pick| pick.parse().unwrap_or(0)).collect();
        let picks = one.validate_online_ballot(picks, (true, part), ctx.today).refuse()?;
        BallotSubmitterComparison::load(tx, ctx, (one.id.uuid(), one.from), voter)?.set_current_login_as_submitter(
            tx,
            ctx,
            part == VoterParticipation::Page,
        )?;
        poll::upsert_ballot(tx, one.id, voter, Some(&picks))?;
        // Voting again counts as objecting to a request to replace the online ballot with a paper one.
        poll_paper::record_objection(tx, one.id, voter)?;
        Ok(())
    })
    .await
}

/// Withdraws a ballot. Not allowed through a helper.
pub(super) async fn withdraw_ballot(ctx: RequestContext, Path(id): Path<String>, form: FormState) -> Result<Response> {
    apply_ballot_change(ctx, &id, form, "/ballot?done=1", |tx, (ctx, _), one, (voter, part)| {
        ctx.signed_in_resident_id()?;
        one.on(ctx.today).check_step(PollStep::Vote).refuse()?;
        if part == VoterParticipation::Paper {
            return Err(Error::refused(&PollRefusal::OnPaper));
        }
        BallotSubmitterComparison::load(tx, ctx, (one.id.uuid(), one.from), voter)?.set_current_login_as_submitter(
            tx,
            ctx,
            part == VoterParticipation::Page,
        )?;
        Ok(poll::delete_ballot(tx, one.id, voter)?)
    })
    .await
}

/// Handles a voter's objection to replacing their online ballot with paper, or their report that a paper ballot never
/// arrived.
pub(super) async fn object_to_paper_ballot(
    ctx: RequestContext,
    Path(id): Path<String>,
    form: FormState,
) -> Result<Response> {
    apply_ballot_change(ctx, &id, form, "/ballot", |tx, (ctx, _), one, (voter, _)| {
        ctx.signed_in_resident_id()?;
        if poll_paper::record_objection(tx, one.id, voter)? {
            Ok(())
        } else {
            Err(Error::refused(&PollRefusal::NoBallot))
        }
    })
    .await
}
