//! Loads the input of the rules across nouns and writes their effects.

use crate::build::{acceptance, claim, final_account, project};
use crate::decide::{matter, need, objection, posting, promise, resolution};
use crate::evaluate::{rectification, survey};
use crate::manage::facility;
use crate::share::case;
use crate::wait::{self, Load};
use crate::{Deed, Result, Tx};
use civic::build::claim::paid;
use civic::decide::matter::Matter;
use civic::decide::resolution::Resolution;
use civic::effect::{self as law, Effects};
use civic::id::MatterId;
use civic::record::Verb;
use civic::stage::{Condition, MatterKind, Progress};

impl Deed<'_, '_> {
    /// Writes each noun that a rule changed, in the order of the fields of [`Effects`].
    pub fn apply(&mut self, effects: &Effects) -> Result<()> {
        let Effects { project, matter, topics, facility } = effects;
        if let Some(project) = project {
            self.change(project, Verb::Change)?;
        }
        if let Some((matter, verb)) = matter {
            self.change(matter, *verb)?;
        }
        for topic in topics {
            self.change(topic, Verb::Change)?;
        }
        if let Some(facility) = facility {
            self.change(facility, Verb::Change)?;
        }
        Ok(())
    }

    /// Ends the stages of a matter that only waited for `condition`.
    pub fn progressed(&mut self, id: MatterId, condition: Condition) -> Result<()> {
        let living = matter::living(self.tx, id)?;
        let waivers = crate::stage::of_matter(self.tx, living.id)?;
        let met = progress(self.tx, living.id)?.settled(&living, &waivers, self.today);
        self.apply(&law::progressed(&living, condition, &met))
    }
}

/// The resolutions of a matter that stand.
pub fn standing(tx: &mut Tx<'_>, id: MatterId) -> Result<Vec<Resolution>> {
    Ok(law::standing(&resolution::of_matter(tx, id)?, &posting::of_matter(tx, id)?, &objection::of_matter(tx, id)?))
}

/// Everything that the conditions of a matter depend on.
pub fn progress(tx: &mut Tx<'_>, id: MatterId) -> Result<Progress> {
    let mut all = Progress {
        needs: need::of_matter(tx, id)?,
        resolutions: standing(tx, id)?,
        objections: objection::of_matter(tx, id)?,
        promises: promise::of_matter(tx, id)?,
        projects: project::of_matter(tx, id)?,
        paid: Vec::new(),
        defects: Vec::new(),
        accounts: final_account::of_matter(tx, id)?,
        facilities: facility::of_matter(tx, id)?,
        surveys: survey::of_matter(tx, id)?,
        rectifications: rectification::of_matter(tx, id)?,
        cases: case::of_matter(tx, id)?,
    };
    let payments = claim::payments_of_matter(tx, id)?;
    for one in &all.projects {
        let own: Vec<_> = payments.iter().filter(|payment| payment.project == one.id).cloned().collect();
        all.paid.push((one.id, paid(&own)));
        all.defects.extend(acceptance::defects(tx, one.id)?);
    }
    Ok(all)
}

impl Load<Matter> for Progress {
    fn load(tx: &mut Tx<'_>, one: &Matter) -> Result<Self> {
        if one.kind == MatterKind::Works {
            return Ok(Self::default());
        }
        Ok(Self { resolutions: standing(tx, one.id)?, facilities: facility::of_matter(tx, one.id)?, ..Self::default() })
    }
}

/// Derives a matter's next step again after its facilities or its standing resolutions changed.
pub(crate) fn touch_matter(tx: &mut Tx<'_>, id: MatterId) -> Result<()> {
    let living = matter::living(tx, id)?;
    if living.kind == MatterKind::Works { Ok(()) } else { wait::replace(tx, &living) }
}
