//! This module checks that a meeting's body may decide a matter (its competence), and builds the timeline events for
//! the questionnaire that selects that body.

use crate::lifecycle::matter::timeline::{EventDetail, TimelineEvent};
use crate::{Error, Locale, Result};
use civic::decide::competence::{
    DecidingBodyAnswerRound, DecidingBodyAnswers, DecidingBodyContext, find_meeting_place,
};
use civic::decide::meeting::{Meeting, MeetingKind};
use civic::decide::motion::Motion;
use civic::id::MatterId;
use civic::lifecycle::matter::Matter;
use civic::people::membership::MembershipKind;
use civic::rules::{DecisionBody, MotionCategory, RulesInForce, VoteCountingMode};
use civic::time::Day;
use store::Tx;
use store::decide::competence;

/// Loads what decides a matter's body, and finds the bodies that lack members on `day`.
pub fn load_context_with_members(tx: &mut Tx<'_>, matter: MatterId, day: Day) -> Result<DecidingBodyContext> {
    let mut case = competence::load_context(tx, matter)?;
    for body in case.available_bodies() {
        let kind = super::meeting::membership_required_to_vote(body);
        // The assembly of all villagers or residents exists by law, even before their roll is entered.
        if let Some(place) = find_meeting_place(body, &case.ancestors).map(|place| place.id)
            && !matches!(kind, MembershipKind::Villager | MembershipKind::Resident)
            && !store::people::membership::has_members(tx, place, kind, day)?
        {
            case.memberless.push(body);
        }
    }
    Ok(case)
}

/// Refuses, citing the legal clause, unless the meeting's body may decide the matter. An informal meeting decides
/// nothing and always passes.
pub fn check_body_may_decide_matter(
    tx: &mut Tx<'_>,
    rules: &RulesInForce<'_>,
    meeting: &Meeting,
    matter: MatterId,
) -> Result<()> {
    check_dividend_was_shown(tx, rules, meeting, matter)?;
    load_decidable_case(tx, rules, meeting, matter).map(drop)
}

/// A vote that was taken is recorded even if the plan changes afterwards. It then does not adopt the new plan.
fn check_dividend_was_shown(
    tx: &mut Tx<'_>,
    rules: &RulesInForce<'_>,
    meeting: &Meeting,
    matter: MatterId,
) -> Result<()> {
    if let Some(body) = meeting.sort.deciding_body().filter(|_| meeting.held_on.is_some())
        && let Some(dividend) = store::cash::distribution::find_by_matter(tx, matter)?
    {
        dividend.check_may_decide(body, rules.day()).map_err(|refusal| Error::refused(&refusal))?;
    }
    Ok(())
}

/// Checks the body's competence, and returns what it loaded for a formal meeting.
pub fn load_decidable_case(
    tx: &mut Tx<'_>,
    rules: &RulesInForce<'_>,
    meeting: &Meeting,
    matter: MatterId,
) -> Result<Option<DecidingBodyContext>> {
    let MeetingKind::Formal { body, mode } = meeting.sort else { return Ok(None) };
    let case = load_context_with_members(tx, matter, rules.day())?;
    case.check_body_may_decide(rules, body, meeting.place)
        .and_then(|()| case.check_counting_mode(rules, body, mode))
        .map_err(|refusal| Error::refused(&*refusal))?;
    Ok(Some(case))
}

/// Checks that the meeting may decide the motion, and returns it with its affair and its category.
pub fn settle_motion(tx: &mut Tx<'_>, rules: &RulesInForce<'_>, meeting: &Meeting, motion: Motion) -> Result<Motion> {
    check_dividend_was_shown(tx, rules, meeting, motion.matter)?;
    let Some(case) = load_decidable_case(tx, rules, meeting, motion.matter)? else { return Ok(motion) };

    let notice = store::decide::convocation::list_by_meeting(tx, meeting.id)?.pop();
    case.settle_motion(rules, meeting, notice.as_ref(), motion).map_err(|refusal| Error::refused(&*refusal))
}

/// The categories of a meeting's matters, the strictest first.
pub fn load_agenda_categories(tx: &mut Tx<'_>, meeting: &Meeting) -> Result<Vec<MotionCategory>> {
    // No other meeting may decide a hamlet's property, so no other pays for the statements.
    if meeting.sort != (MeetingKind::Formal { body: DecisionBody::GroupMeeting, mode: VoteCountingMode::Person }) {
        return Ok(vec![MotionCategory::General]);
    }

    let mut categories = Vec::new();
    for matter in &meeting.matters {
        let last = competence::list_by_matter(tx, *matter)?.pop();
        categories.push(last.map_or(MotionCategory::General, |round| round.answers.motion_category()));
    }
    categories.sort_unstable_by(|first, second| second.cmp(first));
    categories.dedup();
    Ok(categories)
}

/// Says what an agenda's matters decide, as answered by `day`: in one line if they are alike, or else matter by matter.
pub fn describe_agenda_affairs(tx: &mut Tx<'_>, matters: &[Matter], day: Day, w: &Locale) -> Result<Vec<String>> {
    let mut answered = Vec::new();
    for matter in matters {
        let round = competence::list_by_matter(tx, matter.id)?.into_iter().rfind(|round| round.answered_on <= day);
        answered.extend(round.map(|round| (matter, w.enum_label(round.answers.affair))));
    }

    if let [(_, first), ..] = answered.as_slice()
        && answered.iter().filter(|(_, affair)| affair == first).count() == matters.len()
    {
        return Ok(vec![first.clone()]);
    }

    let lines = answered.into_iter().map(|(matter, affair)| {
        w.t2("competence-of-matter", "title", matter.title.clone().unwrap_or_default(), "affair", affair)
    });
    Ok(lines.collect())
}

pub fn describe_competence_answers(w: &Locale, answers: DecidingBodyAnswers) -> String {
    let reach = w.t(if answers.whole_village { "competence-is-whole" } else { "competence-is-hamlet" });
    let levy = if answers.levy { w.t("competence-is-levy") } else { String::new() };
    w.join_list(&[&w.enum_label(answers.affair), &reach, &levy])
}

/// Builds one timeline event for each time the questionnaire about the deciding body was answered.
pub fn build_events(rounds: &[DecidingBodyAnswerRound], w: &Locale, today: Day) -> Vec<TimelineEvent> {
    let event = |one: &DecidingBodyAnswerRound| {
        let key = if one.round == 1 { "competence-answered" } else { "competence-corrected" };
        TimelineEvent {
            id: format!("competence-{}", one.round),
            say: w.t1(key, "what", describe_competence_answers(w, one.answers)),
            opt: true,
            details: one.reason.iter().map(|reason| EventDetail::Text(reason.clone())).collect(),
            ..TimelineEvent::on_day(one.answered_on, w, today)
        }
    };
    rounds.iter().map(event).collect()
}
