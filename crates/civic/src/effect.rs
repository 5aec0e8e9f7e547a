//! Rules across nouns: an event of one noun changes other nouns.
//!
//! Each rule is one function that answers [`Effects`]. `store::Deed::apply` writes them for pages, worker and demo.

use crate::build::acceptance::{Acceptance, AcceptanceState, Verdict};
use crate::build::project::{Project, ProjectRefusal, ProjectState};
use crate::decide::matter::{Matter, MatterRefusal, PlanState};
use crate::decide::objection::{Against, Objection, ObjectionOutcome};
use crate::decide::posting::{self, Posting};
use crate::decide::resolution::{self, Resolution, ResolutionState};
use crate::decide::topic::Topic;
use crate::manage::facility::Facility;
use crate::record::Verb;
use crate::stage::{Condition, Stage};
use crate::time::Day;

/// The nouns that a rule changed. A noun that stays the same is absent.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[must_use]
pub struct Effects {
    pub project: Option<Project>,
    /// With the verb of its record entry.
    pub matter: Option<(Matter, Verb)>,
    pub topics: Vec<Topic>,
    pub facility: Option<Facility>,
}

fn moves(before: &Matter, after: Matter, verb: Verb) -> Effects {
    Effects { matter: (after != *before).then_some((after, verb)), ..Effects::default() }
}

/// People met over a matter. A topic counts as deliberated now; any other matter keeps its state.
pub fn people_met(matter: &Matter) -> Result<Effects, MatterRefusal> {
    if matter.plan != PlanState::Topic {
        return Ok(Effects::default());
    }
    Ok(moves(matter, matter.advance(PlanState::Deliberated)?, Verb::Change))
}

/// A resolution was made. Its matter is decided, and so is the open topic of its motion.
pub fn resolved(made: &Resolution, matter: &Matter, topic: Option<&Topic>) -> Result<Effects, MatterRefusal> {
    let topics = topic.and_then(|one| one.decided(made.resolved_on).ok()).into_iter().collect();
    Ok(Effects { topics, ..moves(matter, resolution::settled(matter)?, Verb::Change) })
}

/// A resolution was posted, or posted again after a substantial correction.
pub fn posted(matter: &Matter) -> Result<Effects, MatterRefusal> {
    Ok(moves(matter, posting::hang_out(matter)?, Verb::Change))
}

/// The resolutions that stand: no recount voided them, and no objection sent them to another meeting.
pub fn standing(resolutions: &[Resolution], postings: &[Posting], objections: &[Objection]) -> Vec<Resolution> {
    let upheld = |posting: &Posting| {
        objections
            .iter()
            .any(|one| one.against == Against::Posting(posting.id) && one.outcome == Some(ObjectionOutcome::ToMeeting))
    };
    let stands = |one: &&Resolution| {
        one.state != ResolutionState::Void
            && !postings.iter().any(|posting| posting.resolution == one.id && upheld(posting))
    };
    resolutions.iter().filter(stands).cloned().collect()
}

/// A resolution fell to a recount or an objection. If none is left [`standing`], the matter goes back to a meeting and its topics reopen.
pub fn resolution_fell(matter: &Matter, standing: &[Resolution], topics: &[Topic]) -> Result<Effects, MatterRefusal> {
    if !standing.is_empty() {
        return Ok(Effects::default());
    }
    let mut effects = moves(matter, resolution::sent_back(matter)?, Verb::Change);
    if effects.matter.is_some() {
        effects.topics = topics.iter().filter_map(|one| one.reopened().ok()).collect();
    }
    Ok(effects)
}

/// An acceptance changed. Once it is confirmed, finished works are accepted if it passed and resume if it failed.
pub fn works_judged(one: &Acceptance, project: &Project, today: Day) -> Result<Effects, ProjectRefusal> {
    let project = match (one.state, one.verdict, one.passed_on, project.state) {
        (AcceptanceState::Confirmed, _, Some(_), ProjectState::Built) => Some(project.accepted(one.held_on, today)?),
        (AcceptanceState::Confirmed, Verdict::Fail, None, ProjectState::Built) => Some(project.taken_up()?),
        _ => None,
    };
    Ok(Effects { project, ..Effects::default() })
}

/// A fault was mended or dismissed, and `left` faults still wait. After the last one the facility is in service.
pub fn fault_settled(facility: &Facility, left: i64) -> Effects {
    let after = facility.settled(left);
    Effects { facility: (after != *facility).then_some(after), ..Effects::default() }
}

/// Work on `condition` advanced. Each open stage that ends with it is done if all its other end conditions are `met` too.
pub fn progressed(matter: &Matter, condition: Condition, met: &[Condition]) -> Effects {
    let reached = |ends: &[Condition]| ends.contains(&condition) && ends.iter().all(|one| met.contains(one));
    let ended = Stage::GATED.into_iter().filter(|stage| matter.kind.ends(*stage).is_some_and(reached));
    let after = ended.fold(matter.clone(), |matter, stage| matter.done(stage).unwrap_or(matter));
    // The record has always used `close` for the end of building.
    let verb = if after.stages.build == matter.stages.build { Verb::End } else { Verb::Close };
    moves(matter, after, verb)
}
