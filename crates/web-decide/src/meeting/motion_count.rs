//! Records the vote count of a motion. The paper tally sheet is legally binding; this form checks its totals and
//! applies the majority rule.

use super::load::load_authorised_meeting;
use super::motion::find_meeting_motion;
use super::motion_page::{RejectedMotionForm, render_motions_page};
use app::Result;
use app::decide::meeting::writes;
use axum::extract::Path;
use axum::response::Response;
use civic::decide::meeting::{MEETING_REASON_CHARS_MAX, OFFICER_NAME_CHARS_MAX};
use civic::decide::motion::{CastVoteTotals, DISSENT_TEXT_CHARS_MAX, VoteCountInput};
use civic::decide::roll::VoteWeight;
use civic::people::membership::parse_area_allowing_zero;
use civic::rules::VoteCountingMode;
use web::{FormState, RequestContext, idempotent_write};

const VOTE_COUNT_MAX: u32 = 1_000_000;

/// Records a count, or a recount with its reason. Earlier counts are kept.
pub(super) async fn submit_vote_count(
    ctx: RequestContext,
    Path((id, motion_id)): Path<(String, String)>,
    mut fields: FormState,
) -> Result<Response> {
    let (loaded, role) = load_authorised_meeting(&ctx, &id).await?;
    let w = ctx.locale();
    let own = find_meeting_motion(&loaded, &motion_id)?.id;
    let (_, mode) = loaded.body_and_mode()?;
    let by_area = mode == VoteCountingMode::Area;
    let mut weight = |name: &str| -> Option<VoteWeight> {
        let units = if name == "invalid" && fields.value(name).trim().is_empty() {
            0
        } else {
            fields.parse_count(name, VOTE_COUNT_MAX, &w)?
        };
        let area = format!("{name}_area");
        let area_cm2 = match fields.value(&area).trim() {
            typed if by_area && !typed.is_empty() => parse_area_allowing_zero(typed),
            _ => Some(0),
        };
        if area_cm2.is_none() {
            fields.add_error(&area, w.t("count-area-wrong"));
        }
        Some(VoteWeight { units: i64::from(units), area_cm2: area_cm2? })
    };
    let tally = (weight("in_favour"), weight("against"), weight("abstained"), weight("invalid"));
    let teller = fields.parse_single_line_text("teller", OFFICER_NAME_CHARS_MAX, &w);
    let scrutineer = fields.parse_single_line_text("scrutineer", OFFICER_NAME_CHARS_MAX, &w);
    let dissent = fields.parse_optional_multiline_text("dissent", DISSENT_TEXT_CHARS_MAX, &w);
    let reason = fields.parse_optional_single_line_text("reason", MEETING_REASON_CHARS_MAX, &w);
    let (Some(in_favour), Some(against), Some(abstained), Some(invalid)) = tally else {
        return render_motions_page(&ctx, loaded, RejectedMotionForm::Count(own, fields)).await;
    };
    let (Some(teller), Some(scrutineer), Some(dissent), Some(reason)) = (teller, scrutineer, dissent, reason) else {
        return render_motions_page(&ctx, loaded, RejectedMotionForm::Count(own, fields)).await;
    };
    let counting = VoteCountInput {
        tally: CastVoteTotals { in_favour, against, abstained, invalid },
        teller,
        scrutineer,
        on_paper_ballots: fields.has_value("on_paper_ballots", "1"),
        dissent,
    };
    let rules = ctx.app.rules(ctx.county.id).await?;
    let (path, day) = (loaded.place_path(), loaded.rules_effective_day(ctx.today));
    let meeting_id = loaded.meeting.id;
    let done = idempotent_write(&ctx, role, &fields, move |uow| {
        // The first count freezes the attendance, so no scanned sign-in sheets may still await confirmation.
        if uow.get(own)?.count.is_none()
            && let Some(roll) = uow.get(meeting_id)?.roll
        {
            web::parts::pile::check_no_pending_scans(uow.tx, roll.uuid())?;
        }
        writes::record_vote_count(uow, &rules.rules_in_force_at(&path, day), own, counting.clone(), reason.clone())?;
        Ok(format!("/meetings/{meeting_id}/motions#m-{own}"))
    })
    .await;
    if let Some(done) = fields.catch_refusal_as_field_error(done, "in_favour", &ctx)? {
        return Ok(done);
    }
    render_motions_page(&ctx, loaded, RejectedMotionForm::Count(own, fields)).await
}
