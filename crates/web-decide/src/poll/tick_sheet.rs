//! Prints a vote's paper ballot, and loads the vote to which a batch of scanned ballots belongs.

use super::load_authorised_poll;
use super::pages::build_option_views;
use app::Result;
use axum::extract::Path;
use axum::response::Response;
use civic::decide::poll::PollStep;
use civic::decide::poll_paper::BallotCounterRole;
use civic::people::place::format_full_place_name;
use store::decide::poll_paper;
use web::parts::pile::print::{self, ScannableSheetHeader};
use web::parts::pile::{BallotScanTarget, MotionOrPollId, ScanBatchKind, ScanBatchTarget};
use web::{FormState, RequestContext};

/// Prints the paper ballot. All copies are identical and carry no name.
pub(super) async fn print_ballot(ctx: RequestContext, Path(id): Path<String>, asked: FormState) -> Result<Response> {
    let (loaded, _) = load_authorised_poll(&ctx, &id).await?;
    let (w, one) = (ctx.locale(), &loaded.poll);
    let lines = build_option_views(one, &w)
        .into_iter()
        .map(|it| (format!("{}. {}", it.n, it.name), w.join_list(&[&it.cost, &it.note])));
    let leaves = crate::tick_sheet::layout_poll_ballot(&w.t("poll-sheet-how"), &lines.collect::<Vec<_>>())?;
    let (until, decided) =
        (w.t1("poll-sheet-box", "day", w.format_full_day(&one.until)), w.t1("poll-decided", "who", &one.decided_by));
    let head = ScannableSheetHeader {
        about: one.id.uuid(),
        within: one.id.uuid(),
        file: "ballot",
        back: loaded.href(),
        sheet: w.t("poll-sheet-title"),
        organ: format_full_place_name(&loaded.about.ancestors),
        title: one.title.clone(),
        note: w.t1("poll-money", "money", w.format_money(&one.budget)),
        foot: format!("{until} {decided}"),
    };
    print::render_scannable_sheet(&ctx, &asked, head, leaves).await
}

/// Loads the vote to which a batch of scanned paper ballots belongs, with its manual count: the ballots that both
/// tellers typed identically.
pub async fn load_poll_scan_target(ctx: &RequestContext, id: &str) -> Result<ScanBatchTarget> {
    let (loaded, role) = load_authorised_poll(ctx, id).await?;
    let (one, id, here) = (&loaded.poll, loaded.poll.id, loaded.href());
    let papers = ctx.read_transaction(move |tx| Ok(poll_paper::load_paper_ballots(tx, id)?)).await?;
    let agreed = papers.ballots_entered_identically();
    let ticks = |n: usize| agreed.iter().map(|picks| i64::from(picks.contains(&n))).sum();
    let typed = papers.ballots_entered_by(BallotCounterRole::Keeper) > 0
        && papers.ballots_entered_by(BallotCounterRole::Checker) > 0;
    Ok(ScanBatchTarget {
        about: id.uuid(),
        within: id.uuid(),
        title: one.title.clone(),
        here: format!("{here}/photos"),
        sheet: format!("{here}/sheet"),
        by_hand: format!("{here}/keep"),
        shut: one
            .on(ctx.today)
            .check_step(PollStep::TypeSheets)
            .err()
            .map(|refusal| ctx.locale().refusal_message(&refusal, &ctx.today)),
        kind: ScanBatchKind::Ballots(BallotScanTarget {
            vote: MotionOrPollId::Poll(id),
            answers: one.options.iter().map(|option| option.name.clone()).collect(),
            sheets: papers.count.back,
            sums: typed.then(|| (1..=one.options.len()).map(ticks).collect()),
            handed: Some(papers.count.handed),
        }),
        ancestors: loaded.about.ancestors.clone(),
        role,
    })
}
