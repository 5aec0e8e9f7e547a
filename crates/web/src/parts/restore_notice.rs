//! Tells residents and staff of a restore, on the pages where their own things stand.

use crate::RequestContext;

use store::record::restore::RestoreKind;

const ROUTES: [&str; 2] = ["/mine", "/mine/data"];
const SLIP_ROUTES: [&str; 4] = ["/s/{code}", "/q/{code}", "/reports/{code}", "/removal/{code}"];

pub(crate) fn describe_restore(ctx: &RequestContext) -> Option<String> {
    let is_own_page =
        ctx.signed.is_some() && (ROUTES.contains(&ctx.route.as_str()) || ctx.menu_entry == crate::MenuEntry::Work);
    let is_slip = SLIP_ROUTES.contains(&ctx.route.as_str());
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
    let answers = restore.answers_on.map(|day| w.t1("restore-answers-held", "day", w.format_day(&day, &today)));
    let advice = answers.into_iter().chain([advice]).collect::<Vec<_>>().join(" ");

    Some(w.t3(
        "restore-notice",
        "on",
        w.format_day(&restore.on, &today),
        "from",
        w.format_day(&restore.backup_on, &today),
        "advice",
        advice,
    ))
}
