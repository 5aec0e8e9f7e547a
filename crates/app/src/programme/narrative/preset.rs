//! Chooses what a new report tells, so that an office gets a good text without a tick.

use crate::Result;
use civic::lifecycle::result::{Funding, MatterResult, Outcome, Verdict};
use civic::programme::narrative::{Candidate, ReportItem, choose_preset};
use store::Tx;
use store::programme::report_choices::{ReportChoices, ResultChoice};

const RESULTS_PRESET: usize = 8;
const FAILURES_PRESET: usize = 2;
const BASES_PRESET: usize = 4;
const BRANDS_PRESET: usize = 4;
/// A paragraph without a name or a cost tells little.
const MAIN_FACT_WEIGHT: usize = 3;
/// So many results of an outcome are read whole, to see which have most to tell.
const RESULTS_READ_MAX: usize = 240;

/// A standing no costs nothing here, so the preset hides none.
fn count_facts(result: &MatterResult) -> usize {
    let main = [result.thing.is_some(), result.cost.is_some(), result.case.is_some()];
    let further = [
        result.matter.result_name.is_some(),
        result.account.is_some(),
        result.households.is_some(),
        result.verdict != Verdict::Unjudged,
        result.matter.after.is_some(),
        result.funding != Funding::default(),
        !result.doers.is_empty(),
        !result.givers.is_empty(),
        !result.keepers.is_empty(),
    ];

    let count_known = |facts: &[bool]| facts.iter().filter(|is_known| **is_known).count();
    count_known(&main) * MAIN_FACT_WEIGHT + count_known(&further)
}

fn choose_results(
    tx: &mut Tx<'_>,
    choices: &ReportChoices,
    outcome: Outcome,
    wanted: usize,
) -> Result<Vec<ReportItem>> {
    let mut offered: Vec<&ResultChoice> = choices.results.iter().filter(|choice| choice.outcome == outcome).collect();
    offered.sort_by_key(|choice| !choice.has_name_or_case);
    offered.truncate(RESULTS_READ_MAX);

    let ids: Vec<_> = offered.iter().map(|choice| choice.matter).collect();
    let results = store::lifecycle::result::load_by_ids(tx, &ids)?;
    let candidates = results.iter().zip(offered).map(|(result, choice)| Candidate {
        told: ReportItem::Result(result.matter.id),
        area: choice.area,
        category: result.matter.categories.first().copied(),
        facts: count_facts(result),
    });
    Ok(choose_preset(candidates.collect(), wanted))
}

pub(super) fn choose(tx: &mut Tx<'_>, choices: &ReportChoices) -> Result<Vec<ReportItem>> {
    let bases = choices.bases.iter().map(|listed| Candidate {
        told: ReportItem::Base(listed.base.id),
        area: listed.base.place,
        category: None,
        facts: listed.base.results.is_some().into(),
    });
    let brands = choices.brands.iter().map(|brand| Candidate {
        told: brand.told(),
        area: brand.place,
        category: None,
        facts: (!brand.is_village).into(),
    });

    Ok([
        choose_results(tx, choices, Outcome::Done, RESULTS_PRESET)?,
        choose_results(tx, choices, Outcome::Failed, FAILURES_PRESET)?,
        choose_preset(bases.collect(), BASES_PRESET),
        choose_preset(brands.collect(), BRANDS_PRESET),
    ]
    .concat())
}
