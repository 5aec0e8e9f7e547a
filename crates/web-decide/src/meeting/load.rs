//! Data loading and text formatting shared by a meeting's pages.

use app::record::rules::labels::{describe_rule, format_count_in_voting_units, format_rule_name, rule_href};
use app::{Error, Locale, Result};
use axum::response::Response;
use civic::decide::attendance::{Attendance, AttendanceState, QuorumHeadcount};
use civic::decide::convocation::MeetingNotice;
use civic::decide::meeting::{Meeting, MeetingKind, MeetingState};
use civic::decide::motion::{Motion, MotionVoteCount};
use civic::decide::option::TopicOption;
use civic::decide::roll::VoterRegister;
use civic::id::{MeetingId, PlaceId, ResidentId};
use civic::lifecycle::matter::Matter;
use civic::people::place::Place;
use civic::people::standing::{StaffRole, Visibility};
use civic::rules::{DecisionBody, DecisionSubject, MotionCategory, RuleRef, Rules, RulesInForce, VoteCountingMode};
use civic::time::Day;
use std::collections::BTreeSet;
use store::Tx;
use store::decide::attendance::{self, AttendanceTotals};
use store::decide::roll::{NamedVoterRow, PossibleAttendee};
use store::decide::{convocation, meeting, motion, motion_count};
use store::people::place;
use uuid::Uuid;
use web::{RequestContext, redirect_see_other};

pub(super) use civic::decide::meeting::format_time_of_day;

/// A meeting with its related data. It contains no voters' names.
pub(super) struct MeetingData {
    pub meeting: Meeting,
    pub ancestors: Vec<Place>,
    pub matters: Vec<Matter>,
    /// The categories of its matters, the strictest first.
    pub categories: Vec<MotionCategory>,
    pub calls: Vec<MeetingNotice>,
    pub roll: Option<VoterRegister>,
    pub sums: AttendanceTotals,
    pub motions: Vec<Motion>,
    /// The motions' options that residents proposed.
    proposals: Vec<TopicOption>,
    pub counts: Vec<MotionVoteCount>,
    pub successor: Option<Meeting>,
}

/// Loads a formal meeting. Returns 404 for an informal meeting (talk), which has its own pages.
pub(super) fn load_meeting(tx: &mut Tx<'_>, id: MeetingId) -> Result<MeetingData> {
    let meeting = tx.get(id)?;
    if matches!(meeting.sort, MeetingKind::Talk(_)) {
        return Err(Error::NotFound);
    }
    let roll = meeting.roll.map(|id| tx.get(id)).transpose()?;
    let sums = match &roll {
        Some(roll) => attendance::sum_by_voter_list(tx, roll.id, roll.mode == VoteCountingMode::Area)?,
        None => AttendanceTotals::default(),
    };
    let mut matters = meeting::list_agenda_matters(tx, id)?;
    matters.sort_by_key(|one| meeting.matters.iter().position(|id| *id == one.id));
    let motions = motion::list_by_meeting(tx, id)?;
    let has_options = motions.iter().any(|one| one.option.is_some());
    Ok(MeetingData {
        proposals: if has_options { store::decide::option::list_proposed_in_meeting(tx, id)? } else { Vec::new() },
        ancestors: place::ancestors(tx, meeting.place)?,
        matters,
        categories: app::decide::competence::load_agenda_categories(tx, &meeting)?,
        calls: convocation::list_by_meeting(tx, id)?,
        counts: if motions.is_empty() { Vec::new() } else { motion_count::list_by_meeting(tx, id)? },
        motions,
        successor: match meeting.state {
            MeetingState::FailedQuorum | MeetingState::FailedNotice => meeting::find_reconvened_meeting(tx, id)?,
            _ => None,
        },
        roll,
        sums,
        meeting,
    })
}

/// Loads a meeting and authorises the route's action at its place.
pub(super) async fn load_authorised_meeting(
    ctx: &RequestContext,
    id: &str,
) -> Result<(MeetingData, Option<StaffRole>)> {
    let Some(id) = MeetingId::parse(id) else {
        ctx.authorise(&[], Visibility::Draft)?;
        return Err(Error::NotFound);
    };
    let loaded = ctx.read_transaction(move |tx| load_meeting(tx, id)).await?;
    let role = ctx.authorise(&loaded.place_path(), loaded.visibility())?;
    Ok((loaded, role))
}

/// Redirects to the page of an informal meeting (talk). Needed because task lists link to meetings without knowing
/// their kind.
pub(super) async fn redirect_to_informal_meeting(ctx: &RequestContext, id: &str) -> Result<Response> {
    let id = MeetingId::parse(id).ok_or(Error::NotFound)?;
    let read = move |tx: &mut Tx<'_>| {
        let meeting = tx.get(id)?;
        let path = place::ancestor_ids(tx, meeting.place)?;
        Ok::<_, Error>((meeting, path))
    };
    let (meeting, path) = ctx.read_transaction(read).await?;
    if !matches!(meeting.sort, MeetingKind::Talk(_)) {
        return Err(Error::NotFound);
    }
    let draft = meeting.state == MeetingState::Draft;
    ctx.authorise(&path, if draft { Visibility::Draft } else { Visibility::Public })?;
    Ok(redirect_see_other(&format!("/talks/{id}")))
}

impl MeetingData {
    /// The ids of the meeting's place and its ancestors, innermost first.
    pub fn place_path(&self) -> Vec<PlaceId> {
        self.ancestors.iter().map(|place| place.id).collect()
    }

    /// A meeting that was never announced is visible only to staff.
    pub fn visibility(&self) -> Visibility {
        match self.meeting.state {
            MeetingState::Draft => Visibility::Draft,
            MeetingState::Cancelled if self.calls.is_empty() => Visibility::Draft,
            _ => Visibility::Public,
        }
    }

    pub fn body_and_mode(&self) -> Result<(DecisionBody, VoteCountingMode)> {
        match self.meeting.sort {
            MeetingKind::Formal { body, mode } => Ok((body, mode)),
            MeetingKind::Talk(_) => Err(Error::NotFound),
        }
    }

    /// The day whose rules apply: the meeting's date, or today if it has none.
    pub fn rules_effective_day(&self, today: Day) -> Day {
        self.meeting.held_on.unwrap_or(today)
    }

    /// The answers that the question of a motion offers.
    pub fn list_affairs(&self, rules: &Rules, today: Day) -> Vec<DecisionSubject> {
        let in_force = rules.rules_in_force_at(&self.place_path(), self.rules_effective_day(today));
        civic::decide::competence::list_selectable_affairs(&in_force, &self.ancestors)
    }

    /// Compares the attendance with the quorum; `None` without a frozen voter list or a quorum rule.
    pub fn headcount(&self, rules: &RulesInForce<'_>) -> Option<QuorumHeadcount> {
        let roll = self.roll.as_ref()?;
        let (body, mode) = self.body_and_mode().ok()?;
        let quorum = rules.quorum(body, mode).ok()?;
        Some(QuorumHeadcount::new(roll.size, self.sums.came, self.sums.there, quorum))
    }

    pub fn title(&self) -> String {
        self.meeting.title.clone().unwrap_or_default()
    }

    /// A sentence stating how many people attended online; `None` if nobody did.
    pub fn describe_online_attendance(&self, w: &Locale, mode: VoteCountingMode) -> Option<String> {
        let (online, there) = (self.sums.online.units, self.sums.came.minus(self.sums.online).units);
        (online > 0).then(|| {
            w.t2(
                "meeting-room-online",
                "there",
                format_count_in_voting_units(w, mode, there),
                "online",
                format_count_in_voting_units(w, mode, online),
            )
        })
    }

    /// The motion's heading, such as "Motion 2" or "Amendment to motion 2".
    pub fn motion_heading(&self, w: &Locale, motion: &Motion) -> String {
        let main = motion.amends.unwrap_or(motion.id);
        let n = self.motions.iter().filter(|one| one.amends.is_none()).take_while(|one| one.id != main).count() + 1;
        w.t1(if motion.amends.is_some() { "motion-heading-amendment" } else { "motion-heading" }, "n", n)
    }

    /// Context lines for a motion: its matter if the meeting has several, and its original wording.
    pub fn motion_context_lines(&self, w: &Locale, motion: &Motion) -> Vec<String> {
        let matter = self.matters.iter().find(|one| one.id == motion.matter).filter(|_| self.matters.len() > 1);
        let matter = matter.and_then(|one| one.title.as_ref()).map(|title| w.t1("motion-of-matter", "title", title));
        let first = match motion.amends {
            Some(main) => self.motions.iter().find(|one| one.id == main),
            None => motion.amended.as_ref().map(|_| motion),
        };
        // The organiser types the text, so its own claim to be a proposal proves nothing.
        let origin = if motion.amended.is_none() && self.proposals.iter().any(|one| Some(one.id) == motion.option) {
            Some("proposal-motion-verbatim")
        } else {
            motion
                .current_wording()
                .replace(|c: char| !c.is_alphanumeric(), "")
                .contains("提议")
                .then_some("proposal-motion-typed")
        };
        matter
            .into_iter()
            .chain(origin.map(|key| w.t(key)))
            .chain(first.map(|first| w.t1("motion-first-put", "text", &first.text)))
            .collect()
    }
}

pub(super) fn describe_participants(w: &Locale, body: DecisionBody, mode: VoteCountingMode) -> String {
    w.t(match (body, mode) {
        (DecisionBody::VillagersReps | DecisionBody::ResidentsReps, _) => "meeting-who-representative",
        (DecisionBody::CollectiveReps, _) => "members-title-collective-rep",
        (DecisionBody::CollectiveAssembly, _) => "meeting-who-collective",
        (_, VoteCountingMode::Person) => "meeting-who-person",
        (_, VoteCountingMode::Household) => "meeting-who-household",
        (_, VoteCountingMode::Area) => "meeting-who-area",
    })
}

/// The name of a household or resident on the roll, or a placeholder if it was erased.
pub(super) fn format_voter_name(w: &Locale, names: &[NamedVoterRow], unit: Uuid) -> String {
    let named = names.iter().find(|n| n.unit == unit);
    named.and_then(|n| n.name.clone()).unwrap_or_else(|| w.t("meeting-name-erased"))
}

/// The ids of the households or residents currently present. Only these can be recused.
pub(super) fn collect_present_voter_ids(attendances: &[Attendance]) -> BTreeSet<Uuid> {
    attendances.iter().filter(|a| a.state == AttendanceState::There).map(|a| a.unit).collect()
}

/// Formats a meeting's date, weekday and time; `None` if it has no date.
pub fn format_meeting_time(w: &Locale, meeting: &Meeting, today: &Day) -> Option<String> {
    let day = meeting.held_on?;
    let (date, week) = (w.format_day(&day, today), w.weekday(&day));
    Some(match meeting.minute {
        Some(minute) => w.t3("meeting-when", "day", date, "week", week, "time", format_time_of_day(minute)),
        None => w.t2("meeting-when-day", "day", date, "week", week),
    })
}

pub(super) struct RuleCitation {
    pub say: String,
    /// The legal source.
    pub source: String,
    /// The rule's identifier: rule pack, version and id.
    pub name: String,
    /// Link to the page of the rule's pack.
    pub href: String,
}

/// Builds the citation of a rule, or only its identifier if its text is unavailable. A rule that applies both to
/// counting by household and by person is worded for `mode`.
pub(super) fn cite_rule(w: &Locale, rules: &Rules, rule: &RuleRef, mode: VoteCountingMode) -> RuleCitation {
    let found = rules.find_rule(rule);
    let say = found.map(|(_, rule)| {
        let mut rule = rule.clone();
        rule.scope.mode = Some(mode);
        describe_rule(w, &rule)
    });
    RuleCitation {
        say: say.unwrap_or_default(),
        source: found.map(|(_, rule)| w.cite_source(&rule.source).to_owned()).unwrap_or_default(),
        name: format_rule_name(w, rules, rule),
        href: rule_href(rule),
    }
}

/// Appends the legal clause to a refusal message.
pub(super) fn append_legal_clause(w: &Locale, rules: &Rules, sentence: String, rule: Option<&RuleRef>) -> String {
    match rule.and_then(|rule| rules.find_rule(rule)) {
        Some((_, rule)) => {
            w.t2("meeting-with-clause", "sentence", sentence, "source", w.cite_source(&rule.source).to_owned())
        }
        None => sentence,
    }
}

/// Finds the head of the household, if unambiguous: the only adult in `members`, or the one after whom the household is
/// labelled.
pub fn find_head_of_household(label: &str, members: &[&PossibleAttendee], day: Day) -> Option<ResidentId> {
    let adults: Vec<&&PossibleAttendee> = members.iter().filter(|one| one.adult_from <= day).collect();
    if let [only] = adults.as_slice() {
        return Some(only.resident);
    }
    // `sort_register_entries_by_name` may have prefixed the label with the hamlet.
    let label = label.rsplit(' ').next().unwrap_or(label);
    let bears = |name: &str| {
        [label, label.trim_end_matches(['家', '户'])].iter().any(|label| civic::text::looks_same(label, name))
    };
    let mut named = adults.iter().filter(|one| one.name.as_deref().is_some_and(bears));
    named.next().filter(|_| named.next().is_none()).map(|one| one.resident)
}

/// Runs a step's rule for a page, which shows the refusal in the place of the step's form.
pub(super) async fn describe_obstacle(
    ctx: &RequestContext,
    check: impl Fn(&mut Tx<'_>) -> Result<()> + Send + 'static,
) -> Result<Option<String>> {
    match ctx.read_transaction(check).await {
        Err(Error::Refused(refusal)) => Ok(Some(ctx.locale().refusal_message(&*refusal, &ctx.today))),
        other => other.map(|()| None),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_householder_is_never_guessed() {
        let day = Day::parse("2026-04-12").unwrap();
        let one = |n: u128, name: &str, adult_from: Day| PossibleAttendee {
            resident: ResidentId::from(Uuid::from_u128(n)),
            household: None,
            name: Some(name.to_owned()),
            adult_from,
        };
        let (old, young, child) = (one(1, "葛长发", day), one(2, "葛小军", day), one(3, "葛豆豆", day.plus_days(1)));
        assert_eq!(find_head_of_household("西巷1号", &[&old, &young], day), None);
        assert_eq!(find_head_of_household("柳塆 葛小军家", &[&old, &young], day), Some(young.resident));
        assert_eq!(find_head_of_household("葛小军", &[&old, &young, &one(4, "葛小军", day)], day), None);
        assert_eq!(find_head_of_household("葛豆豆", &[&old, &child], day), Some(old.resident));
    }
}
