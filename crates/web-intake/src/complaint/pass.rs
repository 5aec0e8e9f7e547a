//! Choosing the office (desk) that handles a need, and escalating the need to it.

use app::intake::complaint::format_office_name;
use app::{Error, Locale, OrRefuse, Result};
use civic::intake::complaint::{GovernmentLevel, escalate_need};
use civic::intake::need::{Need, NeedRefusal};
use civic::people::place::Place;
use civic::rules::Rules;
use civic::token::StrEnum;
use store::UnitOfWork;
use store::people::place;
use store::people::presence::load_presence;
use web::FormState;
use web::parts::need::compute_reply_deadline;

/// A form option for the question "is it about somebody who works for the village?". The answer selects the office that
/// reads the need.
pub(crate) struct HandlingLevelOptionView {
    pub(crate) value: &'static str,
    pub(crate) label: String,
    /// A sentence saying who will read the need.
    pub(crate) readers: String,
    /// Whether this office is above the village level.
    pub(crate) above: bool,
}

/// Builds the form options for the office that handles a need, each with a note on who will read the need.
pub(crate) fn build_handling_level_options(
    desks: &[GovernmentLevel],
    ancestors: &[Place],
    w: &Locale,
) -> Vec<HandlingLevelOptionView> {
    let view = |desk: &GovernmentLevel| HandlingLevelOptionView {
        value: desk.as_str(),
        label: w.t(&format!("complaint-about-{}", desk.as_str())),
        readers: w.t1(
            &format!("complaint-readers-{}", desk.as_str()),
            "office",
            format_office_name(*desk, ancestors, w),
        ),
        above: *desk != GovernmentLevel::Village,
    };
    desks.iter().map(view).collect()
}

pub(crate) fn parse_handling_level(fields: &FormState) -> Result<GovernmentLevel> {
    GovernmentLevel::parse(fields.value("desk")).ok_or_else(|| Error::refused(&NeedRefusal::DeskMissing))
}

pub(crate) fn save_escalation(
    uow: &mut UnitOfWork<'_, '_>,
    rules: &Rules,
    old: &Need,
    to: GovernmentLevel,
) -> Result<()> {
    app::intake::proposal::check_need_may_move(uow.tx, old)?;
    let ancestors = place::ancestors(uow.tx, old.place)?;
    let path: Vec<_> = ancestors.iter().map(|place| place.id).collect();
    let new = escalate_need(old, to, compute_reply_deadline(rules, &path, uow.today), uow.today).refuse()?;

    let desk = load_presence(uow.tx, &ancestors, uow.today)?.find_complaint_desk(to);
    let desk = desk.ok_or(NeedRefusal::EmptyDesk).refuse()?;
    Ok(store::intake::escalation::save_and_log(uow, &Need { desk, ..new })?)
}
