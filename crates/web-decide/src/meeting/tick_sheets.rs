//! Prints a meeting's scannable sheets (the sign-in sheet and the secret ballot), and loads the meeting or motion to
//! which a batch of scans belongs.

use super::load::{MeetingData, format_meeting_time, load_authorised_meeting};
use super::motion::find_meeting_motion;
use app::record::rules::labels::format_count_in_voting_units;
use app::{Error, Locale, Result};
use axum::extract::Path;
use axum::response::Response;
use civic::decide::meeting::MeetingState;
use civic::decide::motion::{BallotMode, Motion, MotionState};
use civic::rules::VoteCountingMode;
use store::decide::roll;
use uuid::Uuid;
use web::parts::meeting::sort_register_entries_by_name;
use web::parts::pile::print::{self, ScannableSheetHeader};
use web::parts::pile::{BallotScanTarget, EligibleAttendeeList, MotionOrPollId, ScanBatchKind, ScanBatchTarget};
use web::parts::place::format_letterhead;
use web::{FormState, RequestContext};

/// Loads the id and name of each entry on the frozen roll, in display order.
async fn load_voter_names(ctx: &RequestContext, loaded: &MeetingData) -> Result<Vec<(Uuid, String)>> {
    let Some((id, mode)) = loaded.roll.as_ref().map(|roll| (roll.id, roll.mode)) else { return Ok(Vec::new()) };
    let (w, names) = (
        ctx.locale(),
        ctx.read_transaction(move |tx| Ok(sort_register_entries_by_name(roll::list_roll_call_rows(tx, id, mode)?)))
            .await?,
    );
    Ok(names.into_iter().map(|one| (one.unit, one.name.unwrap_or_else(|| w.t("meeting-name-erased")))).collect())
}

/// The id printed on the sign-in sheet. It is the voter list's id, so that a sheet printed for an earlier list can be
/// recognised.
fn sign_in_sheet_id(loaded: &MeetingData) -> Uuid {
    loaded.meeting.roll.map_or(loaded.meeting.id.uuid(), |roll| roll.uuid())
}

fn format_time_and_venue(ctx: &RequestContext, loaded: &MeetingData) -> String {
    let w = ctx.locale();
    let when = format_meeting_time(&w, &loaded.meeting, &ctx.today).unwrap_or_default();
    w.join_list(&[&when, loaded.meeting.venue.as_deref().unwrap_or_default()])
}

/// Prints the sign-in sheet with every entry of the frozen roll, in display order. The sheet contains names, so it is
/// for organisers only.
pub(super) async fn print_sign_in_sheet(
    ctx: RequestContext,
    Path(id): Path<String>,
    asked: FormState,
) -> Result<Response> {
    let (loaded, _) = load_authorised_meeting(&ctx, &id).await?;
    let (w, (body, mode), names) = (ctx.locale(), loaded.body_and_mode()?, load_voter_names(&ctx, &loaded).await?);
    // The stored page layout must contain no personal ids, so each row stores its index in the sorted list of voter
    // ids, which never changes.
    let mut ids: Vec<Uuid> = names.iter().map(|(unit, _)| *unit).collect();
    ids.sort_unstable();
    let rows: Vec<_> = names.into_iter().map(|(unit, name)| (ids.partition_point(|id| *id < unit), name)).collect();
    let unit_head = w.t(match mode {
        VoteCountingMode::Household => "sheet-unit-household",
        VoteCountingMode::Person => "sheet-unit-person",
        VoteCountingMode::Area => "sheet-unit-area",
    });
    let size = w.t1(
        "signing-size",
        "n",
        format_count_in_voting_units(&w, mode, loaded.roll.as_ref().map_or(0, |roll| roll.size.units)),
    );
    let head = ScannableSheetHeader {
        about: sign_in_sheet_id(&loaded),
        within: loaded.meeting.id.uuid(),
        file: "sign-in",
        back: format!("/meetings/{}", loaded.meeting.id),
        sheet: w.t("signing-title"),
        organ: format_letterhead(&loaded.ancestors),
        title: loaded.title(),
        note: w.join_list(&[&format_time_and_venue(&ctx, &loaded), &w.enum_label(body), &size]),
        foot: format!(
            "{} ____________________  {} ____________________",
            w.t("signing-chair"),
            w.t("signing-recorder")
        ),
    };
    print::render_scannable_sheet(&ctx, &asked, head, crate::tick_sheet::layout_sign_in_sheet(&w, &unit_head, &rows))
        .await
}

/// Loads the meeting to which a batch of scanned sign-in sheets belongs.
pub async fn load_sign_in_scan_target(ctx: &RequestContext, id: &str) -> Result<ScanBatchTarget> {
    let (loaded, role) = load_authorised_meeting(ctx, id).await?;
    let (w, meeting, mut units) = (ctx.locale(), loaded.meeting.id, load_voter_names(ctx, &loaded).await?);
    units.sort_unstable();
    Ok(ScanBatchTarget {
        about: sign_in_sheet_id(&loaded),
        within: meeting.uuid(),
        title: loaded.title(),
        here: format!("/meetings/{meeting}/photos"),
        sheet: format!("/meetings/{meeting}/sign-in"),
        by_hand: format!("/meetings/{meeting}/roll"),
        shut: match loaded.meeting.state {
            MeetingState::Open => None,
            MeetingState::Convened => Some(w.t("pile-open-first")),
            state => Some(w.t1("pile-meeting-over", "state", w.enum_label(state))),
        },
        kind: ScanBatchKind::SignIn(EligibleAttendeeList {
            meeting,
            roll: loaded.meeting.roll,
            units,
            day: loaded.rules_effective_day(ctx.today),
        }),
        ancestors: loaded.ancestors,
        role,
    })
}

/// The labels of a count's four totals. The ballot has a box for each but the last (invalid).
fn list_answer_labels(w: &Locale) -> [String; 4] {
    ["count-in-favour", "count-against", "count-abstained", "count-invalid"].map(|key| w.t(key))
}

fn find_secret_ballot_motion(loaded: &MeetingData, id: &str) -> Result<Motion> {
    Some(find_meeting_motion(loaded, id)?)
        .filter(|motion| motion.ballot_mode == BallotMode::Secret)
        .ok_or(Error::NotFound)
}

/// Prints the ballot of a secret vote. All copies are identical.
pub(super) async fn print_ballot(
    ctx: RequestContext,
    Path((id, motion)): Path<(String, String)>,
    asked: FormState,
) -> Result<Response> {
    let (loaded, _) = load_authorised_meeting(&ctx, &id).await?;
    let (w, motion) = (ctx.locale(), find_secret_ballot_motion(&loaded, &motion)?);
    let [boxes @ .., _] = list_answer_labels(&w);
    let head = ScannableSheetHeader {
        about: motion.id.uuid(),
        within: motion.id.uuid(),
        file: "ballot",
        back: format!("/meetings/{}/motions#m-{}", loaded.meeting.id, motion.id),
        sheet: w.t("pile-ballot"),
        organ: format_letterhead(&loaded.ancestors),
        title: loaded.title(),
        note: format_time_and_venue(&ctx, &loaded),
        foot: w.t("pile-ballot-same"),
    };
    print::render_scannable_sheet(
        &ctx,
        &asked,
        head,
        crate::tick_sheet::layout_motion_ballot(&w, motion.current_wording(), &boxes)?,
    )
    .await
}

/// Loads the motion to which a batch of scanned secret ballots belongs.
pub async fn load_motion_scan_target(ctx: &RequestContext, id: &str, motion: &str) -> Result<ScanBatchTarget> {
    let (loaded, role) = load_authorised_meeting(ctx, id).await?;
    let (w, motion) = (ctx.locale(), find_secret_ballot_motion(&loaded, motion)?);
    let tally = loaded.counts.iter().find(|count| Some(count.id) == motion.count).map(|count| &count.counting.tally);
    let own = format!("/meetings/{}/motion/{}", loaded.meeting.id, motion.id);
    Ok(ScanBatchTarget {
        about: motion.id.uuid(),
        within: motion.id.uuid(),
        title: loaded.title(),
        here: format!("{own}/photos"),
        sheet: format!("{own}/ballot"),
        by_hand: format!("/meetings/{}/motions#m-{}", loaded.meeting.id, motion.id),
        shut: (motion.state == MotionState::Withdrawn).then(|| w.t("pile-motion-withdrawn")),
        kind: ScanBatchKind::Ballots(BallotScanTarget {
            vote: MotionOrPollId::Motion(motion.id),
            answers: list_answer_labels(&w).to_vec(),
            sheets: tally.map(|tally| tally.total_cast().units),
            sums: tally.map(|one| [one.in_favour, one.against, one.abstained, one.invalid].map(|n| n.units).to_vec()),
            handed: None,
        }),
        ancestors: loaded.ancestors.clone(),
        role,
    })
}
