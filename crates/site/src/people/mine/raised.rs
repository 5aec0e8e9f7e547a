//! A resident's needs, ideas, dangers and faults, each with its state in one sentence.

use super::things::beginning;
use crate::decide::complaint::author;
use crate::decide::follow_up::slip_href;
use crate::decide::matter::present;
use crate::frame::{Result, Signed, Visit, W, cut};
use civic::decide::danger::Danger;
use civic::decide::follow_up::{FollowUp, FollowUpState};
use civic::decide::matter::PlanState;
use civic::decide::need::{Door, Need, NeedState};
use civic::decide::promise::Promise;
use civic::decide::referral::About;
use civic::id::{NeedId, ResidentId};
use civic::manage::inspection::{Finding, Inspection};
use civic::programme::evidence::Evidence;
use civic::time::{Day, Timestamp};
use store::decide::idea::{self, ListedIdea};
use store::decide::{danger, follow_up, promise, referral};
use store::manage::inspection;
use store::programme::evidence::{self, Linked};
use store::{Beside, Tx};
use uuid::Uuid;

const LINES_MAX: u32 = 20;

pub(super) struct RaisedView {
    day: Day,
    pub(super) href: String,
    pub(super) words: String,
    pub(super) state: String,
    /// The office where it lies, or its result.
    pub(super) outcome: String,
    /// Whether its slip asks "is it mended?" now.
    pub(super) asks: bool,
    /// Whether it is a danger whose hours run.
    pub(super) danger: bool,
}

/// The facts around all lines, read with one statement each.
struct Around {
    matters: Vec<Linked>,
    promises: Vec<Beside<Promise, NeedId>>,
    follow_ups: Vec<FollowUp>,
    offices: Vec<(Uuid, String)>,
    dangers: Vec<Danger>,
    ideas: Vec<ListedIdea>,
    now: Timestamp,
    w: W,
    today: Day,
}

impl Around {
    fn follow_up(&self, about: About) -> Option<&FollowUp> {
        self.follow_ups.iter().find(|one| one.subject == about && one.promise.is_none())
    }

    fn danger(&self, about: About) -> Option<&Danger> {
        self.dangers.iter().find(|one| one.subject == about)
    }

    fn asks(&self, about: About) -> bool {
        self.follow_up(about).is_some_and(|one| one.asks(self.today))
    }

    /// The open question, or the raiser's yes.
    fn verdict(&self, about: About) -> Option<String> {
        self.follow_up(about)
            .filter(|one| one.asks(self.today) || one.state == FollowUpState::Mended)
            .map(|one| self.w.token(one.state))
    }

    fn deadline(&self, due: Option<Day>) -> String {
        match due {
            Some(day) if day < self.today => self.w.t1("days-over", "n", day.until(self.today)),
            Some(day) => self.w.t1("mine-due", "day", self.w.day(&day, &self.today)),
            None => String::new(),
        }
    }

    /// The sentence for something that waits: that it came back, its office, its `step` and its deadline.
    fn waiting(&self, about: About, back: bool, step: &str, due: Option<Day>) -> String {
        let w = &self.w;
        let office = self
            .offices
            .iter()
            .find(|(id, _)| *id == about.uuid())
            .map(|(_, name)| w.t1("mine-lies-with", "office", name));
        let back = if back { w.token(FollowUpState::NotMended) } else { String::new() };
        let hours = self.danger(about).map(|one| crate::decide::danger::left(one, self.now, w));
        w.list(&[&back, &office.unwrap_or_default(), step, &hours.unwrap_or_else(|| self.deadline(due))])
    }

    fn outcome(&self, need: &Need) -> String {
        let (w, about) = (&self.w, About::Need(need.id));
        if let Some(became) = self.ideas.iter().find(|one| one.need.id == need.id).and_then(|one| one.became.as_ref()) {
            return crate::decide::idea::outcome(became, w);
        }
        if need.is_open() {
            let due = need.due.as_ref().map(|due| due.day);
            return self.waiting(about, need.is_back(), &w.t("mine-need-waits"), due);
        }
        let matter =
            self.matters.iter().find(|one| one.to == Evidence::Matter(need.matter)).and_then(|one| one.matter.as_ref());
        let further = matter
            .filter(|(_, plan, _)| *plan > PlanState::Answered)
            .map(|(_, plan, stages)| present::word(*plan, *stages, w));
        match self.promises.iter().find(|one| one.1 == need.id).map(|one| &one.0) {
            Some(one) if one.is_open() => {
                w.list(&[&further.unwrap_or_else(|| w.t("mine-promised")), &self.deadline(one.in_time_until())])
            }
            Some(one) => w.list(&[&w.token(one.state), &further.unwrap_or_default()]),
            None => self.verdict(about).or(further).unwrap_or_else(|| {
                // Others may look at this list, so the answer to a private case stays on its slip.
                let reply = need.reply.as_deref().filter(|_| !need.is_private()).map(beginning).unwrap_or_default();
                w.list(&[&need.adoption.map(|one| w.token(one)).unwrap_or_default(), &reply])
            }),
        }
    }

    fn need(&self, need: &Need) -> RaisedView {
        let (w, about) = (&self.w, About::Need(need.id));
        let state = w.t(match need.state {
            NeedState::Raised => "mine-need-raised",
            NeedState::Sorted => "mine-need-sorted",
            NeedState::Merged => "mine-need-merged",
            NeedState::Answered => "mine-need-answered",
            NeedState::Withdrawn => "mine-need-withdrawn",
        });
        let door = if need.door == Door::Need { String::new() } else { w.token(need.door) };
        RaisedView {
            day: need.raised,
            href: slip_href(about, need.code),
            words: self.words(need.what.as_deref(), need.audio.is_some()),
            state: w.list(&[&door, &w.t2("mine-need", "day", w.day(&need.raised, &self.today), "state", state)]),
            outcome: self.outcome(need),
            asks: self.asks(about),
            danger: self.danger(about).is_some(),
        }
    }

    fn fault(&self, fault: &Inspection) -> RaisedView {
        let (w, about) = (&self.w, About::Fault(fault.id));
        let state = w.token(fault.state);
        RaisedView {
            day: fault.noted_on,
            href: slip_href(about, fault.code),
            words: self.words(fault.words.as_deref(), fault.audio.is_some()),
            state: w.t1("mine-fault", "day", w.day(&fault.noted_on, &self.today)),
            outcome: if fault.is_open() {
                self.waiting(about, fault.is_back(), &state, fault.due_on)
            } else {
                self.verdict(about).unwrap_or(state)
            },
            asks: self.asks(about),
            danger: self.danger(about).is_some(),
        }
    }

    fn words(&self, words: Option<&str>, spoken: bool) -> String {
        words.map_or_else(|| self.w.t(if spoken { "mine-need-voice" } else { "mine-photo" }), beginning)
    }
}

/// The latest lines, and whether older ones were left out.
pub(super) fn load(
    tx: &mut Tx<'_>,
    visit: &Visit,
    signed: &Signed,
    who: ResidentId,
) -> Result<(Vec<RaisedView>, bool)> {
    let (needs, _) = author::needs(tx, signed, LINES_MAX + 1)?;
    let mut faults = inspection::of_resident(tx, who)?;
    faults.retain(|one| one.finding == Finding::Defect);
    let links: Vec<Evidence> = needs.iter().map(|need| Evidence::Matter(need.matter)).collect();
    // The needs of earlier years are not shown, so they must cost nothing.
    let since = needs.last().map_or_else(|| NeedId::from(Uuid::max()), |oldest| oldest.id);
    let around = Around {
        matters: evidence::behind(tx, &links)?,
        promises: promise::of_needs(tx, who, since)?,
        follow_ups: follow_up::of_resident(tx, who, since)?,
        offices: referral::offices_of(tx, who, since)?,
        dangers: danger::of_resident(tx, who, since)?,
        ideas: idea::around(tx, who.uuid())?,
        now: visit.now,
        w: visit.w(),
        today: visit.today,
    };
    let mut lines: Vec<RaisedView> =
        needs.iter().map(|one| around.need(one)).chain(faults.iter().map(|one| around.fault(one))).collect();
    lines.sort_by_key(|one| std::cmp::Reverse((one.danger, one.asks, one.day)));
    let more = cut(&mut lines, LINES_MAX);
    Ok((lines, more))
}
