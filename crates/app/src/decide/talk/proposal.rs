//! Finds what a talk proposed, so that option, motion and job need not be typed again.

use crate::{OrRefuse, Result};
use civic::build::doorstep::HouseholdWorksJob;
use civic::decide::meeting::Meeting;
use civic::decide::point::{DiscussionPoint, DiscussionPointOutcome, PointConvertedInto};
use civic::id::MatterId;
use civic::money::Fen;
use civic::public::filter_public_entities;
use civic::time::Day;
use store::Tx;
use store::build::doorstep;
use store::decide::{meeting, point};

pub struct TalkProposal {
    pub text: String,
    /// Set only if the text names exactly one sum.
    pub sum: Option<Fen>,
    pub doer: Option<String>,
    pub due: Option<Day>,
}

fn keep_standing_points(points: Vec<DiscussionPoint>) -> Vec<DiscussionPoint> {
    let mut points = filter_public_entities(points);
    points.retain(|point| !point.text.is_empty() && point.outcome != Some(DiscussionPointOutcome::NotAdopted));
    points
}

/// The meetings that heard a matter: on their agenda, or in a point that became one of its needs.
pub fn list_meetings_that_heard(tx: &mut Tx<'_>, matter: MatterId) -> Result<Vec<Meeting>> {
    let mut meetings = meeting::list_by_matter(tx, matter)?;

    for raised in keep_standing_points(point::list_raised_as_needs(tx, matter)?) {
        if meetings.iter().all(|known| known.id != raised.meeting) {
            meetings.push(tx.get(raised.meeting)?);
        }
    }
    Ok(meetings)
}

/// The points that were noted as proposals, or all points if none was. Without any, those that became the matter's needs.
pub fn list_talk_proposals(tx: &mut Tx<'_>, matter: MatterId) -> Result<Vec<TalkProposal>> {
    let mut points = keep_standing_points(point::list_by_matter(tx, matter)?);
    if points.is_empty() {
        points = keep_standing_points(point::list_raised_as_needs(tx, matter)?);
    }

    let is_proposal = |one: &DiscussionPoint| one.became == Some(PointConvertedInto::Option);
    if points.iter().any(is_proposal) {
        points.retain(is_proposal);
    }

    let proposals = points.into_iter().map(|point| {
        let mut sums = importers::cues::list_possible_sums(&point.text);
        sums.dedup();
        TalkProposal {
            sum: sums.pop().filter(|_| sums.is_empty()),
            text: point.text.replace('\n', " "),
            doer: point.taken_by,
            due: point.due_on,
        }
    });
    Ok(proposals.collect())
}

/// The matter's only proposal. Among several, a person must choose.
pub fn find_talk_proposal(tx: &mut Tx<'_>, matter: MatterId) -> Result<Option<TalkProposal>> {
    let mut proposals = list_talk_proposals(tx, matter)?;
    Ok(proposals.pop().filter(|_| proposals.is_empty()))
}

pub fn check_job_against_notes(tx: &mut Tx<'_>, job: &HouseholdWorksJob) -> Result<()> {
    let Some(talk) = job.talk else { return Ok(()) };
    let heard: Vec<_> = doorstep::list_agreed_notes(tx, talk)?
        .iter()
        .flat_map(|text| importers::cues::list_possible_sums(text))
        .collect();
    let made = doorstep::list_by_informal_meeting(tx, talk)?;

    job.check_against_notes(&heard, &made, &doorstep::list_bills_of_dropped(tx, &made)?).refuse()
}
