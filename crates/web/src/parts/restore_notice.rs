//! Tells residents and staff of a restore, on the pages where their own things stand.

use crate::{Mark, RequestContext};
use app::Locale;
use civic::record::extension::RestoreExtension;
use civic::time::Day;
use store::record::restore::RestoreKind;

/// What a vote, survey or conversation says for good, beside its result.
pub fn describe_extension(extension: RestoreExtension, until: Day, w: &Locale) -> String {
    let [since, planned, until] =
        [extension.lost_since, extension.planned_until, until].map(|day| w.format_full_day(&day));

    w.t3("restore-extended", "since", since, "planned", planned, "until", until)
}

/// The same for its page, which also asks for the lost answers while it takes any.
pub fn describe_extension_on_page(ctx: &RequestContext, extension: RestoreExtension, until: Day) -> String {
    let w = ctx.locale();
    let text = describe_extension(extension, until, &w);

    if ctx.today <= until { format!("{text} {}", w.t("restore-answer-again")) } else { text }
}

fn describe_held_answers(ctx: &RequestContext) -> Option<String> {
    let w = ctx.locale();
    let day = ctx.county_facts.restore?.answers_on?;
    Some(w.t1("restore-answers-held", "day", w.format_day(&day, &ctx.today)))
}

pub(crate) fn describe_restore(ctx: &RequestContext) -> Option<String> {
    let is_own_page =
        ctx.signed.is_some() && (ctx.is_marked(Mark::OwnThings) || ctx.menu_entry == crate::MenuEntry::Work);
    let is_slip = ctx.is_marked(Mark::Slip);
    let restore =
        ctx.county_facts.restore.filter(|one| is_own_page || (is_slip && one.kind == RestoreKind::RestoreInDoubt))?;
    let today = ctx.today;

    let w = ctx.locale();
    let is_staff =
        ctx.signed.as_ref().is_some_and(|signed| signed.account_kind == civic::people::account::AccountKind::Staff);
    let advice = w.t(match (restore.kind, is_staff) {
        (RestoreKind::RestoreInDoubt, true) => "restore-doubt-staff",
        (RestoreKind::RestoreInDoubt, false) => "restore-doubt-resident",
        _ => "restore-ask-again",
    });
    let advice = describe_held_answers(ctx).into_iter().chain([advice]).collect::<Vec<_>>().join(" ");

    // A copy can be minutes old, so its day alone would not tell what is lost.
    let backup = restore
        .backup_at
        .map_or_else(|| w.format_day(&restore.backup_on, &today), |at| w.format_timestamp(&at, &ctx.zone, &today));

    Some(w.t3("restore-notice", "on", w.format_day(&restore.on, &today), "from", backup, "advice", advice))
}
