//! What a matter's pages say about its distribution. No holder is named.

use crate::Locale;
use crate::lifecycle::matter::timeline::{EventDetail, TimelineEvent};
use accounting::sharing::distribution::{Distribution, DistributionState};
use accounting::sharing::payout::LineState;
use civic::stage::Stage;
use civic::time::Day;
use civic::token::StrEnum;

/// `None` until the first money has left.
pub fn describe_payout(one: &Distribution, w: &Locale) -> Option<String> {
    let [paid, owed] =
        [true, false].map(|is_paid| w.format_money(&one.sum_lines(|line| (line.state == LineState::Paid) == is_paid)));
    match one.state {
        DistributionState::Paying => Some(w.t2("sharing-say-paying", "paid", paid, "owed", owed)),
        DistributionState::Closed => Some(w.t2("sharing-say-closed", "n", one.lines.len(), "paid", paid)),
        _ => None,
    }
}

/// The plan on show belongs to deciding, and the payout to sharing.
pub fn build_event(one: &Distribution, stage: Stage, w: &Locale, today: Day) -> Option<TimelineEvent> {
    let (day, say) = match stage {
        Stage::Decide => (one.shown?.0, w.t1("sharing-say-shown", "total", w.format_money(&one.plan.as_ref()?.total))),
        Stage::Share => (one.moved_on, describe_payout(one, w)?),
        _ => return None,
    };
    Some(TimelineEvent {
        id: format!("distribution-{}", stage.as_str()),
        say,
        details: vec![EventDetail::Link { href: format!("/distributions/{}", one.id), text: w.t("sharing-figures") }],
        ..TimelineEvent::on_day(day, w, today)
    })
}
