//! Loads the data from other rows that an entity needs to list its pending tasks (`waits()`).

use crate::entity::Entity;
use crate::{FromRow, Result, RowReader, Tx, args, sql};
use civic::build::acceptance::{Acceptance, AcceptanceStep, Defect};
use civic::build::claim::{Claim, Payment};
use civic::build::contribution::Contribution;
use civic::build::final_account::FinalAccount;
use civic::build::project::{Project, ProjectState, ProjectWaitContext};
use civic::decide::conversation::{Conversation, StatementBacklog};
use civic::decide::motion::Motion;
use civic::decide::objection::{Objection, ObjectionTarget};
use civic::decide::point::DiscussionPoint;
use civic::decide::poll::Poll;
use civic::decide::posting::{PostedResolutionState, PublicNotice};
use civic::decide::promise::source::PromiseSource;
use civic::decide::resolution::{Resolution, ResolutionWaitContext};
use civic::evaluate::rectification::Rectification;
use civic::id::{AccountId, FacilityId, MatterId, ProjectId};
use civic::intake::answer::AnswerDelivery;
use civic::intake::need::Need;
use civic::manage::convention::UpkeepAgreement;
use civic::manage::inspection::Inspection;
use civic::manage::roster::RosterShift;
use civic::moderation::clearance::{FindingClearance, UnsubmittedHeldTextInfo};
use civic::moderation::removal::TakedownRequest;
use civic::money::Fen;
use civic::people::activity::Activity;
use civic::people::doer::Doer;
use civic::people::organisation::OrganisationKind;
use civic::people::place::{Place, PlaceBacklog};
use civic::programme::question::{Question, QuestionSubject};
use civic::programme::work_plan::Task;
use civic::share::case::CaseStudy;
use civic::steps::Steps;
use civic::time::Day;
use civic::wait::PendingTaskParent;

/// Loads the data from other rows (`Waits::Known`) that the entity type `K` needs to list its pending tasks.
///
/// Every write to a row read here must recompute the pending tasks of `K`, in `Entity::cascade` or in the
/// unaudited write. `verify` detects omissions.
pub trait LoadWaitContext<K>: Sized {
    /// Loads the current data from the database.
    fn load(tx: &mut Tx<'_>, one: &K) -> Result<Self>;

    /// For an entity that was just inserted, which may need no lookup.
    fn load_for_new(tx: &mut Tx<'_>, one: &K) -> Result<Self> {
        Self::load(tx, one)
    }
}

impl<K> LoadWaitContext<K> for () {
    fn load(_: &mut Tx<'_>, _: &K) -> Result<Self> {
        Ok(())
    }
}

impl<K, A: LoadWaitContext<K>, B: LoadWaitContext<K>> LoadWaitContext<K> for (A, B) {
    fn load(tx: &mut Tx<'_>, one: &K) -> Result<Self> {
        Ok((A::load(tx, one)?, B::load(tx, one)?))
    }

    fn load_for_new(tx: &mut Tx<'_>, one: &K) -> Result<Self> {
        Ok((A::load_for_new(tx, one)?, B::load_for_new(tx, one)?))
    }
}

impl FromRow for PendingTaskParent {
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self { place: row.get()?, title: row.get()?, day: row.get()?, open: row.get()? })
    }
}

fn load_project_parent(tx: &mut Tx<'_>, id: ProjectId) -> Result<PendingTaskParent> {
    tx.fetch_one(
        sql!("SELECT place_id, title, ended_on, state <> 'stopped' FROM project WHERE county_id = $1 AND id = $2"),
        args![id],
    )
}

fn load_matter_parent(tx: &mut Tx<'_>, id: MatterId) -> Result<PendingTaskParent> {
    tx.fetch_one(
        sql!(
            "SELECT place_id, CAST(NULL AS TEXT), CAST(NULL AS TEXT), TRUE FROM matter WHERE county_id = $1 AND id = $2"
        ),
        args![id],
    )
}

fn load_facility_parent(tx: &mut Tx<'_>, id: FacilityId) -> Result<PendingTaskParent> {
    tx.fetch_one(sql!("SELECT place_id, name, CAST(NULL AS TEXT), state <> 'removed' FROM facility WHERE county_id = $1 AND id = $2"), args![id])
}

impl LoadWaitContext<Acceptance> for PendingTaskParent {
    fn load(tx: &mut Tx<'_>, one: &Acceptance) -> Result<Self> {
        load_project_parent(tx, one.project)
    }
}

impl LoadWaitContext<Defect> for PendingTaskParent {
    fn load(tx: &mut Tx<'_>, one: &Defect) -> Result<Self> {
        let acceptance: Acceptance = tx.fetch_one(Acceptance::SELECT_BY_ID, args![one.acceptance])?;
        let project = load_project_parent(tx, one.project)?;

        Ok(Self { open: project.open && acceptance.allows(AcceptanceStep::MendDefects), ..project })
    }
}

impl LoadWaitContext<Claim> for PendingTaskParent {
    fn load(tx: &mut Tx<'_>, one: &Claim) -> Result<Self> {
        load_project_parent(tx, one.project)
    }
}

impl LoadWaitContext<Claim> for civic::ground::Ground {
    fn load(tx: &mut Tx<'_>, claim: &Claim) -> Result<Self> {
        Ok(crate::build::project::get_without_budget(tx, claim.project)?.ground)
    }
}

impl LoadWaitContext<Claim> for civic::money::Fen {
    fn load(tx: &mut Tx<'_>, one: &Claim) -> Result<Self> {
        // Payments can exceed the award only after the award was recalculated (a settlement).
        if one.settled.is_none() {
            return Ok(Self::default());
        }
        Ok(civic::build::claim::undisputed_payments_total(&crate::build::claim::list_payments(tx, one.id)?))
    }
}

impl LoadWaitContext<Payment> for PendingTaskParent {
    fn load(tx: &mut Tx<'_>, one: &Payment) -> Result<Self> {
        load_project_parent(tx, one.project)
    }
}

impl LoadWaitContext<Contribution> for PendingTaskParent {
    fn load(tx: &mut Tx<'_>, one: &Contribution) -> Result<Self> {
        load_project_parent(tx, one.project)
    }
}

impl LoadWaitContext<Rectification> for PendingTaskParent {
    fn load(tx: &mut Tx<'_>, one: &Rectification) -> Result<Self> {
        load_matter_parent(tx, one.matter)
    }
}

impl LoadWaitContext<CaseStudy> for PendingTaskParent {
    fn load(tx: &mut Tx<'_>, one: &CaseStudy) -> Result<Self> {
        load_matter_parent(tx, one.matter)
    }
}

impl LoadWaitContext<UpkeepAgreement> for PendingTaskParent {
    fn load(tx: &mut Tx<'_>, one: &UpkeepAgreement) -> Result<Self> {
        load_facility_parent(tx, one.facility)
    }
}

impl LoadWaitContext<civic::manage::inspection_plan::InspectionPlan> for PendingTaskParent {
    fn load(tx: &mut Tx<'_>, one: &civic::manage::inspection_plan::InspectionPlan) -> Result<Self> {
        load_facility_parent(tx, one.facility)
    }
}

impl LoadWaitContext<civic::build::works::WorksDiaryNote> for PendingTaskParent {
    fn load(tx: &mut Tx<'_>, one: &civic::build::works::WorksDiaryNote) -> Result<Self> {
        load_project_parent(tx, one.project)
    }
}

impl LoadWaitContext<Inspection> for PendingTaskParent {
    fn load(tx: &mut Tx<'_>, one: &Inspection) -> Result<Self> {
        load_facility_parent(tx, one.facility)
    }
}

impl LoadWaitContext<FinalAccount> for PendingTaskParent {
    fn load(tx: &mut Tx<'_>, one: &FinalAccount) -> Result<Self> {
        let entered = tx.fetch_number(
            sql!("SELECT COUNT(*) FROM final_account WHERE county_id = $1 AND project_id = $2 AND state = 'entered'"),
            args![one.project],
        )? > 0;
        Ok(Self { open: !entered, ..load_project_parent(tx, one.project)? })
    }
}

impl LoadWaitContext<Project> for ProjectWaitContext {
    fn load(tx: &mut Tx<'_>, one: &Project) -> Result<Self> {
        let taken_up = match one.state {
            ProjectState::Planned => crate::build::procedure::has_pending_steps(tx, one.id)?,
            ProjectState::Built => {
                tx.fetch_number(
                    sql!(
                        "SELECT COUNT(*) FROM acceptance WHERE county_id = $1 AND project_id = $2
                 AND (state = 'entered' OR (state = 'confirmed' AND verdict = 'conditional' AND passed_on IS NULL))"
                    ),
                    args![one.id],
                )? > 0
            }
            _ if one.has_ended() => return crate::cash::rest::load_wind_up(tx, one),
            _ => false,
        };
        Ok(Self { taken_up, rest: Fen::default() })
    }
}

impl LoadWaitContext<AnswerDelivery> for Need {
    fn load(tx: &mut Tx<'_>, one: &AnswerDelivery) -> Result<Self> {
        tx.get(one.need)
    }
}

impl LoadWaitContext<Conversation> for StatementBacklog {
    fn load(tx: &mut Tx<'_>, one: &Conversation) -> Result<Self> {
        let (waiting, refused, unanswered): (i64, i64, i64) = tx.fetch_one(
            sql!(
                "SELECT COUNT(CASE WHEN s.state = 'waiting' THEN 1 END), COUNT(CASE WHEN s.state = 'waiting' THEN s.fault END),
                   COUNT(CASE WHEN s.stays_open IS NULL AND p.id IS NULL THEN s.difference_id END)
                 FROM statement s LEFT JOIN promise p ON p.county_id = s.county_id AND p.source_id = s.difference_id
                 WHERE s.county_id = $1 AND s.conversation_id = $2"
            ),
            args![one.id],
        )?;
        Ok(Self { unread: waiting > refused, refused: refused > 0, unanswered_difference: unanswered > 0 })
    }
}

impl LoadWaitContext<Motion> for PendingTaskParent {
    fn load(tx: &mut Tx<'_>, one: &Motion) -> Result<Self> {
        tx.fetch_one(sql!("SELECT g.place_id, g.title, g.held_on,
                     g.state IN ('open', 'closed') AND NOT EXISTS (SELECT 1 FROM resolution r WHERE r.county_id = $1 AND r.motion_id = $3)
                 FROM meeting g WHERE g.county_id = $1 AND g.id = $2"), args![one.meeting, one.id])
    }
}

impl LoadWaitContext<DiscussionPoint> for PendingTaskParent {
    fn load(tx: &mut Tx<'_>, one: &DiscussionPoint) -> Result<Self> {
        tx.fetch_one(
            sql!(
                "SELECT place_id, title, held_on, state <> 'cancelled' AND COALESCE(caller, '') <> 'residents' AND organisation_id IS NULL
                   AND NOT EXISTS (SELECT 1 FROM promise p WHERE p.county_id = $1 AND p.source_id = $3 AND p.organisation_id IS NOT NULL)
                 FROM meeting WHERE county_id = $1 AND id = $2"
            ),
            args![one.meeting, one.id],
        )
    }
}

impl LoadWaitContext<Objection> for PendingTaskParent {
    fn load(tx: &mut Tx<'_>, one: &Objection) -> Result<Self> {
        match one.against {
            ObjectionTarget::Posting(id) => Ok(Self { place: tx.get(id)?.place, title: None, day: None, open: true }),
            ObjectionTarget::FinalAccount(id) => {
                tx.get(id).and_then(|account| load_project_parent(tx, account.project))
            }
            ObjectionTarget::Selection(id) => {
                tx.get(id).map(|round| Self { place: round.place, title: round.title, day: None, open: true })
            }
            ObjectionTarget::Levy(id) => crate::cash::levy::load_pending_task_parent(tx, id),
        }
    }
}

impl LoadWaitContext<Poll> for bool {
    fn load(tx: &mut Tx<'_>, one: &Poll) -> Result<Self> {
        Ok(tx.fetch_number(sql!("SELECT COUNT(*) FROM poll_ballot b WHERE b.county_id = $1 AND b.poll_id = $2 AND b.picks IS NULL
                 AND NOT EXISTS (SELECT 1 FROM poll_paper k WHERE k.county_id = $1 AND k.poll_id = $2
                     AND k.came_back = (SELECT COUNT(*) FROM poll_sheet s WHERE s.county_id = $1 AND s.poll_id = $2 AND s.by_checker))"), args![one.id])? > 0)
    }
}

impl LoadWaitContext<PublicNotice> for PostedResolutionState {
    fn load(tx: &mut Tx<'_>, one: &PublicNotice) -> Result<Self> {
        let outdated = tx.fetch_number(sql!("SELECT COUNT(*) FROM resolution r JOIN motion_count c ON c.county_id = r.county_id AND c.id = r.count_id
                 WHERE r.county_id = $1 AND r.id = $3 AND c.corrects_id IS NOT NULL AND c.recorded_at > $4 AND NOT EXISTS
                     (SELECT 1 FROM posting_correction k WHERE k.county_id = $1 AND k.posting_id = $2
                         AND k.substantial AND k.recorded_at >= c.recorded_at)"), args![one.id, one.resolution, one.created_at])? > 0;
        let owes_correction = tx.fetch_number(
            sql!(
                "SELECT COUNT(*) FROM objection o WHERE o.county_id = $1 AND o.matter_id = $3 AND o.posting_id = $2 AND o.outcome = 'changed'
                     AND NOT EXISTS (SELECT 1 FROM posting_correction k WHERE k.county_id = $1 AND k.posting_id = $2
                         AND k.recorded_at >= o.recorded_at)"
            ),
            args![one.id, one.matter],
        )? > 0;

        Ok(Self {
            outdated,
            owes_correction,
            is_overturned: crate::decide::resolution::is_overturned(tx, one.resolution)?,
        })
    }
}

impl LoadWaitContext<Resolution> for ResolutionWaitContext {
    fn load(tx: &mut Tx<'_>, one: &Resolution) -> Result<Self> {
        let unposted = tx.fetch_number(
            sql!(
                "SELECT COUNT(*) FROM matter m WHERE m.county_id = $1 AND m.id = $3 AND m.plan IN ('decided', 'posted')
                     AND NOT EXISTS (SELECT 1 FROM posting s WHERE s.county_id = $1 AND s.resolution_id = $2)"
            ),
            args![one.id, one.matter],
        )? > 0;
        let open = sql!("SELECT COUNT(*) + (SELECT COUNT(*) FROM distribution
                 WHERE county_id = $1 AND matter_id = $3 AND resolution_id = $2 AND state = 'paying')
             FROM project p WHERE p.county_id = $1 AND p.matter_id = $3 AND p.resolution_id = $2 AND p.state <> 'draft'
                 AND ((p.begun_on IS NOT NULL AND p.ended_on IS NULL)
                     OR EXISTS (SELECT 1 FROM bill b WHERE b.county_id = $1 AND b.project_id = p.id AND b.state IN ('signing', 'approved')))");
        Ok(Self {
            unposted,
            has_open_payments: !one.ground.holds() && tx.fetch_number(open, args![one.id, one.matter])? > 0,
        })
    }
}

impl LoadWaitContext<RosterShift> for PendingTaskParent {
    fn load(tx: &mut Tx<'_>, one: &RosterShift) -> Result<Self> {
        tx.fetch_one(sql!("SELECT place_id, title, CAST(NULL AS TEXT), state = 'open'
                AND NOT EXISTS (SELECT 1 FROM project p WHERE p.county_id = $1 AND p.id = roster.project_id AND p.ground <> 'holds')
            FROM roster WHERE county_id = $1 AND id = $2"), args![one.roster])
    }
}

impl LoadWaitContext<Activity> for PendingTaskParent {
    fn load(tx: &mut Tx<'_>, one: &Activity) -> Result<Self> {
        tx.fetch_one(
            sql!(
                "SELECT place_id, CAST(NULL AS TEXT), CAST(NULL AS TEXT), state <> 'dissolved'
                 FROM organisation WHERE county_id = $1 AND id = $2"
            ),
            args![one.organisation],
        )
    }
}

impl LoadWaitContext<Activity> for Vec<civic::id::PlaceId> {
    fn load(tx: &mut Tx<'_>, one: &Activity) -> Result<Self> {
        let guests = one.details.invited.iter().map(|id| tx.get(*id)).collect::<Result<Vec<_>>>()?;
        Ok(guests
            .iter()
            .filter(|guest| {
                matches!(guest.kind, OrganisationKind::VillagersCommittee | OrganisationKind::ResidentsCommittee)
            })
            .map(|guest| guest.place)
            .collect())
    }
}

impl LoadWaitContext<Question> for PendingTaskParent {
    fn load(tx: &mut Tx<'_>, one: &Question) -> Result<Self> {
        let announcement = match one.about {
            QuestionSubject::Announcement(id) => id,
            QuestionSubject::Line(_, place) => return Ok(Self { place, title: None, day: None, open: true }),
        };
        tx.fetch_one(
            sql!("SELECT place_id, title, CAST(NULL AS TEXT), TRUE FROM announcement WHERE county_id = $1 AND id = $2"),
            args![announcement],
        )
    }
}

impl LoadWaitContext<Task> for Vec<Doer> {
    fn load(tx: &mut Tx<'_>, one: &Task) -> Result<Self> {
        crate::programme::work_plan::list_other_doers(tx, one)
    }
}

impl LoadWaitContext<Task> for PendingTaskParent {
    fn load(tx: &mut Tx<'_>, one: &Task) -> Result<Self> {
        // Once a resident disputes that the task is done, the pending work is listed under the task's promise instead.
        // The unit of work that records the dispute rewrites the task too.
        let disputed = crate::decide::promise::find_by_source(tx, PromiseSource::Task(one.id))?
            .is_some_and(|promise| promise.disputed.is_some());
        let programme = tx.get(one.programme)?;

        Ok(Self {
            place: crate::programme::work_plan::name_owner(tx, one.owner)?.place.id,
            title: None,
            day: Some(programme.from),
            open: !disputed && programme.closed.is_none(),
        })
    }
}

impl LoadWaitContext<Place> for PlaceBacklog {
    fn load(tx: &mut Tx<'_>, one: &Place) -> Result<Self> {
        let (printed_note, departure, has_disputed_departure, fault): (_, _, _, Option<Day>) = tx.fetch_one(
            sql!(
                "SELECT MIN(done_on),
                  (SELECT MIN(entered_on) FROM departure WHERE county_id = $1 AND village_id = $2 AND NOT confirmed),
                  EXISTS (SELECT 1 FROM departure WHERE county_id = $1 AND village_id = $2 AND NOT confirmed AND disputed),
                  (SELECT MIN(since_on) FROM operating_fault WHERE county_id = $1)
                  FROM notification WHERE county_id = $1 AND print_place_id = $2"
            ),
            args![one.id],
        )?;
        Ok(Self {
            printed_note,
            staffed_until: crate::people::standing::find_last_staffed_day(tx, one.id)?,
            departure,
            has_disputed_departure,
            operating_fault: fault.filter(|_| one.parent.is_none()),
        })
    }
}

impl LoadWaitContext<TakedownRequest> for bool {
    fn load(tx: &mut Tx<'_>, one: &TakedownRequest) -> Result<Self> {
        Ok(tx.get(one.office)?.parent.is_none())
    }
}

impl LoadWaitContext<FindingClearance> for Option<UnsubmittedHeldTextInfo> {
    fn load(tx: &mut Tx<'_>, one: &FindingClearance) -> Result<Self> {
        let text: Option<(AccountId, Day, bool)> = tx.fetch_optional(sql!("SELECT h.author_id, h.asked_on,
                     NOT EXISTS (SELECT 1 FROM clearance c WHERE c.county_id = $1 AND c.held_id = $2 AND (c.state IN ('waiting', 'declined') OR c.id < $3))
                 FROM held_text h WHERE h.county_id = $1 AND h.id = $2 AND h.form IS NOT NULL"), args![one.held, one.id])?;
        let Some((author, asked, settled)) = text else { return Ok(None) };
        Ok(Some(UnsubmittedHeldTextInfo { author, asked, level: tx.get(one.place)?.kind.level(), settled }))
    }
}
