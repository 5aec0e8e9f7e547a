//! Amendments. An amendment is a motion whose text is the whole new wording of another motion (docs/reference/meetings.md).

use super::{Motion, MotionInput, MotionRefusal, MotionState, VoteOutcome, check_awaits_vote};
use crate::text;

impl Motion {
    /// The text that is voted on: that of the last amendment that passed, or else the original.
    pub fn current_wording(&self) -> &str {
        self.amended.as_deref().unwrap_or(&self.text)
    }

    /// Whether the motion passed and so needs a resolution. An amendment never does: it only changes the motion that it
    /// amends.
    pub fn needs_resolution(&self) -> bool {
        self.has_passed() && self.amends.is_none()
    }

    fn has_passed(&self) -> bool {
        self.state == MotionState::Counted && self.outcome == Some(VoteOutcome::Passed)
    }
}

/// Turns `wording` into an amendment to `motion`, with the same matter and required majority, and no topic or option.
pub fn prepare_amendment(motion: &Motion, wording: MotionInput) -> Result<MotionInput, MotionRefusal> {
    check_awaits_vote(motion)?;
    if motion.amends.is_some() {
        return Err(MotionRefusal::AmendsAmendment);
    }
    if text::looks_same(motion.current_wording(), &wording.text) {
        return Err(MotionRefusal::Unchanged);
    }
    let (matter, item) = (motion.matter, motion.item);
    Ok(MotionInput { matter, item, topic: None, option: None, amends: Some(motion.id), ..wording })
}

/// Refuses an amendment that would carry another affair into the vote on `motion`. Both are settled.
pub fn check_amendment_keeps_affair(motion: &Motion, amendment: &Motion) -> Result<(), MotionRefusal> {
    let is_other_affair = motion.affair.is_some() && motion.affair != amendment.affair;
    if is_other_affair || motion.item != amendment.item { Err(MotionRefusal::AmendsAffair) } else { Ok(()) }
}

/// Lists the open amendments to `motion`. `all` holds all motions of its meeting.
pub fn list_pending_amendments<'m>(motion: &Motion, all: &'m [Motion]) -> Vec<&'m Motion> {
    all.iter().filter(|one| one.amends == Some(motion.id) && one.state == MotionState::Put).collect()
}

/// Sorts motions into voting order: each motion comes after its amendments.
pub fn sort_by_voting_order(all: &[Motion]) -> Vec<&Motion> {
    let with_amendments = |id| all.iter().filter(move |one| one.amends == Some(id));
    all.iter().filter(|one| one.amends.is_none()).flat_map(|one| with_amendments(one.id).chain([one])).collect()
}

/// Refuses the vote on a motion until its amendments are counted or withdrawn.
pub fn check_no_pending_amendments(motion: &Motion, all: &[Motion]) -> Result<(), MotionRefusal> {
    if list_pending_amendments(motion, all).is_empty() { Ok(()) } else { Err(MotionRefusal::AmendmentFirst) }
}

/// Returns the motion that `counted` amends, with its new wording; `None` if nothing changes.
///
/// Once a motion has been voted on, its wording is fixed even if an amendment is recounted, because people voted on the
/// text that they heard.
pub fn apply_amendment(counted: &Motion, all: &[Motion]) -> Option<Motion> {
    let motion = all.iter().find(|one| Some(one.id) == counted.amends && one.state == MotionState::Put)?;
    let recounted = all.iter().any(|one| one.id == counted.id && one.count.is_some());
    let holds = if recounted {
        // After a recount, use the last amendment that passed in the original order; a recount does not move an
        // amendment to the end.
        let now = all.iter().map(|one| if one.id == counted.id { counted } else { one });
        now.rev().find(|one| one.amends == counted.amends && one.has_passed())
    } else if counted.has_passed() {
        Some(counted)
    } else {
        return None;
    };
    let amended = holds.map(|one| one.text.clone());
    (amended != motion.amended).then(|| Motion { amended, ..motion.clone() })
}
