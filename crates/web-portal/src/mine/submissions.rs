//! A resident's own needs, ideas, danger reports and fault reports, each with a one-sentence status.

use super::lists::truncate_excerpt;
use crate::earlier_need::link_earlier_need;
use app::intake::follow_up::build_receipt_url;
use app::lifecycle::matter::format_status;
use app::list_limits::truncate_to_page;
use app::{Locale, Result};
use civic::decide::promise::Promise;
use civic::id::{MatterId, NeedId, ResidentId};
use civic::intake::danger::Danger;
use civic::intake::follow_up::{FollowUp, FollowUpState};
use civic::intake::need::{Need, NeedEntryPoint};
use civic::intake::referral::TicketId;
use civic::lifecycle::status::MatterStatus;
use civic::manage::inspection::{Inspection, InspectionFinding};
use civic::people::account::AccountKind;
use civic::time::{Day, Timestamp};
use std::collections::BTreeMap;
use store::decide::promise;
use store::intake::idea::{self, ListedIdea};
use store::intake::{danger, follow_up, referral};
use store::lifecycle::status;
use store::manage::inspection;
use store::{RowWithExtraColumn, Tx};
use uuid::Uuid;
use web::pattern::Link;
use web::{ListItemLinkView, RequestContext, SignedInUser};

pub(super) const LISTED_SUBMISSIONS_MAX: u32 = 20;

pub(super) struct SubmissionView {
    day: Day,
    pub(super) href: String,
    pub(super) words: String,
    pub(super) state: String,
    /// The office currently responsible, or the result.
    pub(super) outcome: String,
    /// Whether the submission's receipt page currently asks the follow-up question "is it fixed?".
    pub(super) asks: bool,
    /// Whether this is a danger report whose response deadline is still running.
    pub(super) danger: bool,
}

/// Related data for all submissions, loaded with one statement per kind.
struct SubmissionRelatedData {
    statuses: BTreeMap<MatterId, MatterStatus>,
    promises: Vec<RowWithExtraColumn<Promise, NeedId>>,
    follow_ups: Vec<FollowUp>,
    offices: Vec<(Uuid, String)>,
    dangers: Vec<Danger>,
    ideas: Vec<ListedIdea>,
    now: Timestamp,
    w: Locale,
    today: Day,
}

impl SubmissionRelatedData {
    fn find_follow_up(&self, about: TicketId) -> Option<&FollowUp> {
        self.follow_ups.iter().find(|one| one.subject == about && one.promise.is_none())
    }

    fn find_danger_report(&self, about: TicketId) -> Option<&Danger> {
        self.dangers.iter().find(|one| one.subject == about)
    }

    fn has_open_follow_up(&self, about: TicketId) -> bool {
        self.find_follow_up(about).is_some_and(|one| one.can_be_answered(self.today))
    }

    /// The follow-up's label, if the follow-up is still open or the reporting resident confirmed the repair.
    fn follow_up_label(&self, about: TicketId) -> Option<String> {
        self.find_follow_up(about)
            .filter(|one| one.can_be_answered(self.today) || one.state == FollowUpState::Mended)
            .map(|one| self.w.enum_label(one.state))
    }

    fn format_deadline(&self, due: Option<Day>) -> String {
        match due {
            Some(day) if day < self.today => self.w.t1("days-over", "n", day.days_until(self.today)),
            Some(day) => self.w.t1("mine-due", "day", self.w.format_day(&day, &self.today)),
            None => String::new(),
        }
    }

    /// Formats the status of an open submission: whether it was reopened (`back`), the responsible office, its current
    /// `step` and its deadline.
    fn format_pending_status(&self, about: TicketId, back: bool, step: &str, due: Option<Day>) -> String {
        let w = &self.w;
        let office = self
            .offices
            .iter()
            .find(|(id, _)| *id == about.uuid())
            .map(|(_, name)| w.t1("mine-lies-with", "office", name));
        let back = if back { w.enum_label(FollowUpState::NotMended) } else { String::new() };
        let hours =
            self.find_danger_report(about).map(|one| web::parts::danger::clock::format_time_left(one, self.now, w));
        w.join_list(&[&back, &office.unwrap_or_default(), step, &hours.unwrap_or_else(|| self.format_deadline(due))])
    }

    /// The line after the status. It gives the need's handler and deadline, or its answer.
    fn describe_news(&self, need: &Need) -> String {
        let (w, about) = (&self.w, TicketId::Need(need.id));
        if let Some(became) = self.ideas.iter().find(|one| one.need.id == need.id).and_then(|one| one.became.as_ref()) {
            return web_intake::idea::describe_idea_outcome(became, w);
        }
        if need.is_open() {
            let due = need.due.as_ref().map(|due| due.day);
            return self.format_pending_status(about, false, &w.t("mine-need-waits"), due);
        }
        if self.find_danger_report(about).is_some() {
            return w.t("danger-not-removed");
        }

        let promises = self.promises.iter().filter(|row| row.1 == need.id).map(|row| &row.0);
        let due =
            promises.filter(|promise| promise.is_open() && !promise.source.is_errand()).find_map(|promise| promise.due);

        // Others may see this list, so the answer to a private case is shown only on its slip.
        let reply = need.answer_with_reason().filter(|_| !need.is_confidential()).as_deref().map(truncate_excerpt);
        due.map(|_| self.format_deadline(due)).or_else(|| self.follow_up_label(about)).or(reply).unwrap_or_default()
    }

    fn need_view(&self, need: &Need) -> SubmissionView {
        let (w, about) = (&self.w, TicketId::Need(need.id));
        let state = format_status(self.statuses.get(&need.matter).copied().unwrap_or_default(), w);
        let door = if need.door == NeedEntryPoint::Need { String::new() } else { w.enum_label(need.door) };
        SubmissionView {
            day: need.raised,
            href: build_receipt_url(about, need.code),
            words: self.format_excerpt(need.what.as_deref(), need.audio.is_some()),
            state: w.join_list(&[
                &door,
                &w.t2("mine-need", "day", w.format_day(&need.raised, &self.today), "state", state),
            ]),
            outcome: self.describe_news(need),
            asks: self.has_open_follow_up(about),
            danger: self.find_danger_report(about).is_some(),
        }
    }

    /// It has no slip to open, so the whole answer stands here. What she said to a follow-up stays hers.
    fn earlier_need_view(&self, need: &Need, link: Link) -> SubmissionView {
        let waiting = || {
            self.w
                .join_list(&[&self.w.t("mine-need-waits"), &self.format_deadline(need.due.as_ref().map(|due| due.day))])
        };
        let outcome = if need.is_open() { waiting() } else { need.answer_with_reason().unwrap_or_default() };

        SubmissionView { href: link.href, words: link.text, outcome, asks: false, ..self.need_view(need) }
    }

    fn fault_report_view(&self, fault: &Inspection) -> SubmissionView {
        let (w, about) = (&self.w, TicketId::Fault(fault.id));
        let state = w.enum_label(fault.state);
        SubmissionView {
            day: fault.noted_on,
            href: build_receipt_url(about, fault.code),
            words: self.format_excerpt(fault.words.as_deref(), fault.audio.is_some()),
            state: w.t1("mine-fault", "day", w.format_day(&fault.noted_on, &self.today)),
            outcome: if fault.is_open() {
                self.format_pending_status(about, fault.is_fault_reopened(), &state, fault.due_on)
            } else {
                self.follow_up_label(about).unwrap_or(state)
            },
            asks: self.has_open_follow_up(about),
            danger: self.find_danger_report(about).is_some(),
        }
    }

    fn format_excerpt(&self, words: Option<&str>, spoken: bool) -> String {
        words.map_or_else(|| self.w.t(if spoken { "mine-need-voice" } else { "mine-photo" }), truncate_excerpt)
    }
}

/// Loads the latest submissions, and whether older ones were omitted.
pub(super) fn load_submissions(
    tx: &mut Tx<'_>,
    ctx: &RequestContext,
    signed: &SignedInUser,
    who: ResidentId,
) -> Result<(Vec<SubmissionView>, bool)> {
    let age = web::parts::sign_in_age::SignInMethodLinkedSince::load(tx, signed, who)?;
    let mut needs = store::intake::need::list_by_resident(tx, who, None, LISTED_SUBMISSIONS_MAX + 1)?;
    let mut earlier = BTreeMap::new();
    for need in needs.iter().filter(|need| !age.may_open_need(need)) {
        earlier.extend(link_earlier_need(tx, need, ctx.today, &ctx.locale())?.map(|link| (need.id, link)));
    }
    needs.retain(|one| age.may_open_need(one) || earlier.contains_key(&one.id));

    let mut faults = inspection::list_by_resident(tx, who)?;
    faults.retain(|one| {
        one.finding == InspectionFinding::Defect && age.may_have_written_row(one.id.uuid(), one.noted_on)
    });
    if needs.is_empty() && faults.is_empty() {
        return Ok((Vec::new(), false));
    }
    // Load related data only for the needs that are shown, not for older ones.
    let since = needs.last().map_or_else(|| NeedId::from(Uuid::max()), |oldest| oldest.id);
    let around = SubmissionRelatedData {
        statuses: status::load_by_needs(tx, &needs)?,
        promises: promise::list_for_resident_needs(tx, who, since)?,
        follow_ups: follow_up::list_by_resident(tx, who, since)?,
        offices: referral::list_resident_tickets_at_offices(tx, who, since)?,
        dangers: danger::list_open_by_resident(tx, who, since)?,
        ideas: if needs.iter().any(|one| one.door == NeedEntryPoint::Idea) {
            idea::list_related_ideas(tx, who.uuid())?
        } else {
            Vec::new()
        },
        now: ctx.now,
        w: ctx.locale(),
        today: ctx.today,
    };
    let mut lines: Vec<SubmissionView> = needs
        .iter()
        .map(|one| {
            earlier.remove(&one.id).map_or_else(|| around.need_view(one), |link| around.earlier_need_view(one, link))
        })
        .chain(faults.iter().map(|one| around.fault_report_view(one)))
        .collect();
    lines.sort_by_key(|one| std::cmp::Reverse((one.danger, one.asks, one.day)));
    let more = truncate_to_page(&mut lines, LISTED_SUBMISSIONS_MAX);
    Ok((lines, more))
}

/// Lists the slips of what a relative sent as a helper. Staff have their work lists instead.
pub(super) async fn list_sent_for_relatives(
    ctx: &RequestContext,
    signed: &SignedInUser,
) -> Result<Vec<ListItemLinkView>> {
    if signed.account_kind != AccountKind::Phone {
        return Ok(Vec::new());
    }

    let helper = signed.account;
    let (needs, statuses) = ctx
        .read_transaction(move |tx| {
            let needs = store::intake::need::list_sent_by_helper(tx, helper, LISTED_SUBMISSIONS_MAX)?;
            let statuses = status::load_by_needs(tx, &needs)?;
            Ok((needs, statuses))
        })
        .await?;

    let w = ctx.locale();
    let link = |need: Need| ListItemLinkView {
        href: build_receipt_url(TicketId::Need(need.id), need.code),
        name: need.text_excerpt().unwrap_or_else(|| w.t("needs-one")),
        text: w.join_list(&[
            &w.format_day(&need.raised, &ctx.today),
            &format_status(statuses.get(&need.matter).copied().unwrap_or_default(), &w),
        ]),
    };
    Ok(needs.into_iter().map(link).collect())
}
