//! The raiser's newest need, which leads her home.

use crate::earlier_need::link_earlier_need;
use app::Result;
use app::intake::follow_up::build_receipt_url;
use civic::intake::need::Need;
use civic::intake::referral::TicketId;
use civic::text::truncate;
use std::cmp::Reverse;
use store::Tx;
use web::RequestContext;
use web::agenda::PendingTaskView;
use web::parts::sign_in_age::SignInMethodLinkedSince;

/// How long an answer stays on her home.
const ANSWER_SHOWN_DAYS: i32 = 30;
/// How long an answer, or her reply to one, stands before a newer need that still waits.
const ANSWER_LEADS_DAYS: i32 = 7;
const NEEDS_SEARCHED_MAX: u32 = 5;
const WORDS_CHARS_MAX: usize = 10;
const ANSWER_CHARS_MAX: usize = 40;

/// Others see a home by chance, so a complaint or a dispute never stands there. A helper sees nothing of hers.
pub(crate) fn load_own_need(tx: &mut Tx<'_>, ctx: &RequestContext) -> Result<Option<PendingTaskView>> {
    let Some(signed) = ctx.signed.as_deref() else { return Ok(None) };
    let Some(resident) = signed.resident.as_ref().filter(|resident| resident.own) else { return Ok(None) };

    let is_news =
        |need: &Need| need.is_open() || need.answered.is_some_and(|day| day.days_until(ctx.today) <= ANSWER_SHOWN_DAYS);
    let mut needs = store::intake::need::list_by_resident(tx, resident.id, None, NEEDS_SEARCHED_MAX)?;
    needs.retain(|need| !need.is_confidential() && is_news(need));
    if needs.is_empty() {
        return Ok(None);
    }

    let age = SignInMethodLinkedSince::load(tx, signed, resident.id)?;
    needs.sort_by_key(|need| {
        let came_back = need.open_comeback().map(|comeback| comeback.on);
        let leads_until = came_back.or(need.answered).map_or(need.raised, |day| day.plus_days(ANSWER_LEADS_DAYS));
        Reverse((leads_until, came_back.is_some()))
    });

    for need in &needs {
        if age.may_open_need(need) {
            return Ok(Some(describe(need, ctx)));
        }
        if let Some(link) = link_earlier_need(tx, need, ctx.today, &ctx.locale())? {
            return Ok(Some(PendingTaskView { href: "/mine".to_owned(), title: link.text, ..describe(need, ctx) }));
        }
    }
    Ok(None)
}

fn describe(need: &Need, ctx: &RequestContext) -> PendingTaskView {
    let w = ctx.locale();

    let text = if need.is_open() {
        let due = need.due.as_ref().map(|due| w.t1("promise-due", "day", w.format_day(&due.day, &ctx.today)));
        w.join_list(&[&w.t("mine-need-waits"), &due.unwrap_or_default()])
    } else {
        let answer = need.answer_with_reason().unwrap_or_default();
        w.t1("place-own-answer", "answer", truncate(&answer, ANSWER_CHARS_MAX))
    };

    PendingTaskView {
        href: build_receipt_url(TicketId::Need(need.id), need.code),
        title: need.what.as_deref().map_or_else(|| w.t("needs-one"), |words| truncate(words, WORDS_CHARS_MAX)),
        text,
        ..PendingTaskView::default()
    }
}
