//! The countdown to the response deadline of a danger report, and its alert messages, as shown on receipt pages and
//! staff pages.

use super::EmergencyNumber;
use crate::RequestContext;
use app::{Error, Locale, Result};
use askama::Template;
use civic::intake::complaint::GovernmentLevel;
use civic::intake::danger::{AlertState, Danger, DangerRefusal};
use civic::intake::need::Need;
use civic::intake::referral::{HandlingParty, TicketId};
use civic::people::place::PlaceCode;
use civic::time::Timestamp;
use civic::token::StrEnum;
use store::Tx;
use store::intake::danger;
use store::intake::danger::alert::{self, Alert};
use store::people::place;

/// The countdown data of a need or fault that was marked as a danger; empty if it never was.
#[derive(Clone, Debug, Default)]
pub struct DangerDeadlineCountdown {
    danger: Option<Danger>,
    /// The desk of a complaint, which holds its danger in place of the committee.
    desk: Option<GovernmentLevel>,
    alerts: Vec<Alert>,
    /// The name of the office that is responsible for the danger, or that decided that it is not one.
    office: Option<String>,
    numbers: Vec<EmergencyNumber>,
    /// On the slip of an ended danger: its place, so that the reporter can say at once that it is still there.
    report_again_at: Option<PlaceCode>,
}

#[derive(Template)]
#[template(path = "intake/danger/clock.html")]
struct CountdownPartial<'a> {
    w: &'a Locale,
    open: bool,
    heading: String,
    says: String,
    left: String,
    left_out: Option<String>,
    alerts: Vec<String>,
    /// A link to reload this page; set while an alert message has not been sent yet.
    again: Option<&'a str>,
    numbers: &'a [EmergencyNumber],
    report_again_at: Option<PlaceCode>,
}

/// Formats the time left or overdue, in hours and minutes.
pub fn format_time_left(danger: &Danger, now: Timestamp, w: &Locale) -> String {
    if danger.ended.is_some() {
        return w.t("danger-not-removed");
    }
    let minutes = danger.minutes_left(now);
    let span = match (minutes.abs() / 60, minutes.abs() % 60) {
        (0, m) => w.t1("danger-minutes", "m", m),
        (h, 0) => w.t1("danger-hours", "h", h),
        (h, m) => w.t2("danger-hours-minutes", "h", h, "m", m),
    };
    w.t1(if minutes < 0 { "danger-over" } else { "danger-left" }, "span", span)
}

/// Formats the name of a responsible party. `office` is the name to use if the party is an organisation.
pub fn format_responsible_body_name(party: HandlingParty, office: Option<&String>, w: &Locale) -> String {
    party
        .government_level()
        .map_or_else(|| office.cloned().unwrap_or_default(), |desk| w.t(&format!("danger-body-{}", desk.as_str())))
}

impl DangerDeadlineCountdown {
    /// Loads the countdown for a staff page, without phone numbers.
    pub fn load(tx: &mut Tx<'_>, about: TicketId) -> Result<Self> {
        let Some(danger) = danger::find_by_need_or_fault(tx, about.uuid())? else { return Ok(Self::default()) };
        let office = danger.find_lowering_body().map_or(danger.organisation, HandlingParty::organisation);
        Ok(Self {
            desk: danger::find_private_need(tx, about)?.filter(Need::is_complaint).map(|need| need.desk),
            alerts: alert::list_by_danger(tx, danger.id)?,
            office: office.map(|id| tx.get(id)).transpose()?.map(|one| one.name),
            numbers: Vec::new(),
            report_again_at: None,
            danger: Some(danger),
        })
    }

    /// Loads the countdown for the reporter's receipt (slip) page, with the phone numbers to call while the danger is
    /// open.
    pub async fn load_for_receipt_page(ctx: &RequestContext, about: TicketId) -> Result<Self> {
        ctx.read_transaction(move |tx| {
            let mut clock = Self::load(tx, about)?;
            // The village's number or its danger form would reveal the author of a complaint.
            if clock.desk.is_some() {
                return Ok(clock);
            }

            if let Some(danger) = clock.danger.as_ref().filter(|one| one.is_open()) {
                let ancestors = place::ancestors(tx, danger.place)?;
                clock.numbers = super::load_emergency_numbers(tx, &ancestors)?;
                clock.numbers.retain(|one| one.covers_hazard(danger.hazard));
            } else if let Some(danger) = &clock.danger {
                clock.report_again_at = Some(tx.get(danger.place)?.code);
            }
            Ok(clock)
        })
        .await
    }

    /// Whether the danger is still unresolved. The page then hides the ordinary reply deadline.
    pub fn is_danger_open(&self) -> bool {
        self.danger.as_ref().is_some_and(Danger::is_open)
    }

    /// For a page that offers its own button in place of the link to a new report. Returns whether there was such a link.
    pub const fn take_offer_to_report_again(&mut self) -> bool {
        self.report_again_at.take().is_some()
    }

    pub fn is_lowered_only_above(&self, party: HandlingParty) -> bool {
        self.danger
            .as_ref()
            .is_some_and(|danger| danger.check_may_be_lowered_by(party) == Err(DangerRefusal::MarkedAgain))
    }

    /// One line for each alert: when, to whom, and whether it arrived.
    pub fn describe_alerts(&self, ctx: &RequestContext) -> Vec<String> {
        let w = ctx.locale();
        let describe = |alert: &Alert| {
            let who = format_responsible_body_name(alert.to, alert.office.as_ref(), &w);
            let said = w.t1(&format!("danger-alert-{}", alert.state.as_str()), "who", who);
            w.join_list(&[&w.format_timestamp(&alert.at, &ctx.zone, &ctx.today), &said])
        };

        self.alerts.iter().map(describe).collect()
    }

    /// Renders the countdown as an HTML section; empty if there is no danger.
    pub fn render_html(&self, ctx: &RequestContext) -> Result<String> {
        let Some(danger) = &self.danger else { return Ok(String::new()) };
        let w = ctx.locale();
        let moment = |at: &Timestamp| w.format_timestamp(at, &ctx.zone, &ctx.today);
        let who = |party| format_responsible_body_name(party, self.office.as_ref(), &w);
        let holder = danger
            .organisation
            .map_or(self.desk.map_or(HandlingParty::COMMITTEE, HandlingParty::Desk), HandlingParty::Organisation);
        let says = match (danger.ended, danger.find_lowering_body()) {
            (Some(at), Some(by)) => w.t2("danger-lowered", "who", who(by), "time", moment(&at)),
            (Some(at), None) if danger.is_open() => w.t2("danger-answered", "who", who(holder), "time", moment(&at)),
            (Some(at), None) => w.t2("danger-ended", "from", moment(&danger.begun), "time", moment(&at)),
            (None, _) => w.t2("danger-due", "who", who(holder), "time", moment(&danger.due)),
        };
        let part = CountdownPartial {
            w: &w,
            open: danger.is_open(),
            heading: w.t1(
                if danger.is_open() { "danger-is" } else { "danger-was" },
                "what",
                w.enum_label(danger.hazard),
            ),
            says,
            left: format_time_left(danger, ctx.now, &w),
            left_out: super::left_out::describe_left_out_parts(ctx),
            alerts: self.describe_alerts(ctx),
            again: self.alerts.iter().any(|one| one.state == AlertState::Waiting).then_some(ctx.path.as_str()),
            numbers: &self.numbers,
            report_again_at: self.report_again_at,
        };
        part.render().map_err(|error| Error::Internal(error.to_string()))
    }
}
