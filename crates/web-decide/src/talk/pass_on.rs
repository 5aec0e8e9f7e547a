//! What a point of this talk can be converted into, and by when the village must answer it.

use super::context::is_village_or_hamlet;
use super::load::InformalMeetingData;
use app::Result;
use app::decide::talk::conversion::{convert_discussion_point, find_open_conversation};
use civic::decide::point::PointConvertedInto;
use civic::id::PointId;
use civic::intake::need::ReplyDeadline;
use civic::lifecycle::code::ReceiptCode;
use store::UnitOfWork;
use web::RequestContext;

/// Lists the kinds of item that a point of this meeting can be converted into.
pub(super) async fn list_conversion_targets(
    ctx: &RequestContext,
    loaded: &InformalMeetingData,
) -> Result<Vec<PointConvertedInto>> {
    let (matters, today) = (loaded.meeting.matters.clone(), ctx.today);
    let converses = ctx.read_transaction(move |tx| {
        for one in &matters {
            if find_open_conversation(tx, *one, today)?.is_some() {
                return Ok(true);
            }
        }
        Ok(false)
    });
    let near = is_village_or_hamlet(&loaded.ancestors);
    let all = [
        (PointConvertedInto::Need, near),
        (PointConvertedInto::Option, near),
        (PointConvertedInto::Statement, converses.await?),
    ];
    Ok(all.into_iter().filter(|(_, fits)| *fits).map(|(became, _)| became).collect())
}

/// The deadline for the village to answer a need raised at this talk.
pub(super) async fn load_answer_deadline(
    ctx: &RequestContext,
    loaded: &InformalMeetingData,
) -> Result<Option<ReplyDeadline>> {
    // The period runs from the talk, at which the need arrived.
    let rules = ctx.app.rules(ctx.county.id).await?;
    let from = |day| web::parts::need::compute_reply_deadline(&rules, &loaded.path, day);
    Ok(loaded.meeting.held_on.filter(|day| *day < ctx.today).and_then(from).or_else(|| from(ctx.today)))
}

/// Converts a point online, and lets the same member of staff print its slip later. A resident who hosts stays unnamed.
pub(super) fn convert_and_note_keeper(
    uow: &mut UnitOfWork<'_, '_>,
    id: PointId,
    became: PointConvertedInto,
    due: Option<ReplyDeadline>,
) -> Result<Option<ReceiptCode>> {
    let slip = convert_discussion_point(uow, id, became, due)?;
    if let Some(account) = uow.actor.account.filter(|_| slip.is_some() && uow.actor.role.is_some()) {
        store::decide::point::insert_keeper(uow.tx, id, account)?;
    }
    Ok(slip)
}
