//! Loads the facts on which the stages of a matter depend.

use crate::build::{acceptance, claim, final_account, project};
use crate::decide::{objection, promise, resolution};
use crate::evaluate::{rectification, survey};
use crate::intake::need;
use crate::lifecycle::matter;
use crate::lifecycle::matter_parts::{find_parts, load_if};
use crate::manage::facility;
use crate::share::case;
use crate::wait::{self, LoadWaitContext};
use crate::{Result, Tx, UnitOfWork};
use civic::build::claim::confirmed_total;
use civic::decide::resolution::{Resolution, filter_valid_resolutions};
use civic::id::MatterId;
use civic::lifecycle::matter::Matter;
use civic::stage::{MatterKind, MatterProgress, StageCondition};
use civic::token::StrEnum;
use surveys::survey::SurveyTemplate;

impl UnitOfWork<'_, '_> {
    /// Completes the stages of a matter that were waiting only for `condition`.
    pub fn complete_stages_awaiting_condition(&mut self, id: MatterId, condition: StageCondition) -> Result<()> {
        let living = matter::get_following_merge(self.tx, id)?;
        if living.is_small {
            self.stale_stages.insert(living.id);
            return Ok(());
        }

        let waivers = crate::stage::list_waivers_by_matter(self.tx, living.id)?;
        let met = load_matter_progress(self.tx, living.id)?.conditions_met_for_stage_end(&living, &waivers, self.today);
        living
            .finish_stages_awaiting(condition, &met)
            .map_or(Ok(()), |(after, verb)| self.update(&after, verb).map(drop))
    }
}

/// Lists a matter's resolutions that are in force.
pub fn list_valid_resolutions(tx: &mut Tx<'_>, id: MatterId) -> Result<Vec<Resolution>> {
    Ok(filter_valid_resolutions(&resolution::list_by_matter(tx, id)?))
}

/// Loads everything that a matter's stage conditions depend on.
pub fn load_matter_progress(tx: &mut Tx<'_>, id: MatterId) -> Result<MatterProgress> {
    let has = find_parts(tx, id)?;
    let jobs = load_if(has.jobs, || crate::build::doorstep::list_by_matter(tx, id))?;
    Ok(MatterProgress { jobs, has_beneficiary_counts: has.benefits, ..load_progress_for(tx, id, StageCondition::ALL)? })
}

/// Loads only what these conditions read. The result says nothing about any other condition.
pub(crate) fn load_progress_for(
    tx: &mut Tx<'_>,
    id: MatterId,
    conditions: &[StageCondition],
) -> Result<MatterProgress> {
    use StageCondition as C;

    let has = find_parts(tx, id)?;
    let asks = |readers: &[C]| readers.iter().any(|reader| conditions.contains(reader));

    let reads_projects = has.projects && asks(&[C::Funding, C::Acceptance, C::Account, C::Mended]);
    let projects = load_if(reads_projects, || project::list_by_matter(tx, id))?;
    let payments = load_if(has.projects && asks(&[C::Funding]), || claim::list_matter_payments(tx, id))?;
    let paid = projects.iter().map(|project| {
        let own: Vec<_> = payments.iter().filter(|payment| payment.project == project.id).cloned().collect();
        (project.id, confirmed_total(&own))
    });

    let mut defects = Vec::new();
    for project in &projects {
        defects.extend(load_if(asks(&[C::Mended]), || acceptance::list_standing_defects(tx, project.id))?);
    }

    Ok(MatterProgress {
        needs: load_if(asks(&[C::Answered]), || need::list_by_matter(tx, id))?,
        resolutions: load_if(has.resolutions && asks(&[C::Resolution, C::Tried]), || list_valid_resolutions(tx, id))?,
        objections: load_if(has.objections && asks(&[C::Account, C::Answered]), || objection::list_by_matter(tx, id))?,
        promises: load_if(has.promises && asks(&[C::Promises]), || promise::list_by_matter(tx, id))?,
        accounts: load_if(has.projects && asks(&[C::Account]), || final_account::list_by_matter(tx, id))?,
        facilities: load_if(has.facilities && asks(&[C::Keeper]), || facility::list_by_matter(tx, id))?,
        surveys: load_if(has.surveys && asks(&[C::Survey]), || survey::list_by_matter(tx, id))?
            .iter()
            .filter(|survey| survey.template == SurveyTemplate::Satisfaction)
            .map(|survey| survey.state)
            .collect(),
        rectifications: load_if(has.rectifications && asks(&[C::Rectified]), || rectification::list_by_matter(tx, id))?,
        cases: load_if(has.cases && asks(&[C::Case]), || case::list_by_matter(tx, id))?,
        paid: paid.collect(),
        defects,
        projects,
        ..MatterProgress::default()
    })
}

impl LoadWaitContext<Matter> for MatterProgress {
    fn load(tx: &mut Tx<'_>, one: &Matter) -> Result<Self> {
        let phase = if one.is_public() { tx.get(one.id)?.status.phase } else { one.status.phase };
        if one.kind == MatterKind::Works {
            return Ok(Self { phase, ..Self::default() });
        }

        Ok(Self {
            phase,
            resolutions: list_valid_resolutions(tx, one.id)?,
            facilities: facility::list_by_matter(tx, one.id)?,
            promises: promise::list_by_matter(tx, one.id)?,
            ..Self::default()
        })
    }
}

/// Those of a works matter depend on none of its parts.
pub(crate) fn refresh_own_tasks_of_matter(tx: &mut Tx<'_>, id: MatterId) -> Result<()> {
    let matter = matter::get_following_merge(tx, id)?;
    if matter.kind == MatterKind::Works { Ok(()) } else { wait::replace_pending_tasks(tx, &matter) }
}
