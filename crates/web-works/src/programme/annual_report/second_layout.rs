//! The wording and the annexes of reports from schema 0474 to 0485. A published report stays as it was.

use super::document::{ReportBlock, ReportPhoto};
use super::records::{EXAMPLES_MAX, format_record_title, quote};
use Measure as F;
use app::programme::narrative::{AnnexTable, Writer, describe_satisfaction};
use app::programme::report;
use app::{Locale, Result};
use civic::id::SurveyId;
use civic::programme::annual_report::{AnnualReport, AnnualReportSection, Measure};
use store::Tx;
use store::programme::annual_report;
use surveys::survey::SubjectState;
use uuid::Uuid;
use web::parts::photo_pair::load_photo_pairs;

const BRANDS_NAMED_MAX: usize = 12;
const SURVEYS_LISTED_MAX: u32 = 5;
const THEMES_PER_SURVEY_MAX: usize = 20;

fn name_brands(tx: &mut Tx<'_>, round: SurveyId, w: &Locale) -> Result<Vec<String>> {
    let subjects = tx.get(round)?.subjects;

    // In the order of the places' codes, which is no rank.
    let mut names = Vec::new();
    for place in store::evaluate::survey::list_subject_places(tx, round)? {
        let own = subjects.iter().filter(|one| one.place == place.id && one.state == SubjectState::Brand);
        names.extend(own.map(|one| w.t2("annual-of-place", "place", &place.name, "name", quote(&one.name, w))));
    }
    Ok(names)
}

/// The end of a sentence: ", such as" and the first records.
fn name_examples(tx: &mut Tx<'_>, of: &AnnualReport, measure: Measure, w: &Locale) -> Result<String> {
    let mut names = Vec::new();
    for record in annual_report::list_records(tx, of, measure, Uuid::nil(), EXAMPLES_MAX)? {
        let name = quote(&format_record_title(measure, &record, w), w);

        match measure {
            F::Brands => names.extend(name_brands(tx, record.id.into(), w)?),
            F::Facilities => names.push(w.t2("annual-kept-by", "name", name, "who", record.detail)),
            F::Satisfaction => names.extend(
                describe_satisfaction(&record, w).map(|note| w.t2("annual-with-note", "name", name, "note", note)),
            ),
            F::Bases | F::ProjectsAccepted | F::LatePromises | F::AbandonedPromises
                if !name.contains(&record.place_name) =>
            {
                names.push(w.t2("annual-of-place", "place", record.place_name, "name", name))
            }
            _ => names.push(name),
        }
    }
    names.dedup();
    names.truncate(BRANDS_NAMED_MAX);

    // GB/T 15834 puts no mark between quotations.
    let list = names.join(&w.t("annual-list-comma")).replace("”、“", "”“");
    let is_whole = usize::try_from(of.count(measure)) == Ok(names.len()) && measure != F::Satisfaction;
    Ok(names
        .first()
        .map(|_| w.t1(if is_whole { "annual-all-of" } else { "annual-examples" }, "list", list))
        .unwrap_or_default())
}

fn has_examples(section: AnnualReportSection, measure: Measure) -> bool {
    match measure {
        F::Programmes
        | F::TasksDone
        | F::Bases
        | F::ProposalsAdopted
        | F::ProjectsAccepted
        | F::Facilities
        | F::Satisfaction
        | F::Brands => true,
        F::CoverageGaps | F::Waivers | F::UnmendedFaults => false,
        _ => section >= AnnualReportSection::Problems,
    }
}

fn compose_cases(tx: &mut Tx<'_>, of: &AnnualReport, w: &Locale) -> Result<Vec<ReportBlock>> {
    let mut blocks = Vec::new();

    for (one, text) in report::tell_cases(tx, of, w)? {
        let about = store::lifecycle::matter::get_following_merge(tx, one.matter)?;
        let photo = load_photo_pairs(tx, &[about])?.pop().and_then(|mut pair| {
            // The matter's title names the trouble, which the later photo no longer shows.
            pair.title.clone_from(&one.story.title);
            let (file, caption) = pair.list_files(w).pop()?;
            Some(ReportPhoto { file, caption, src: pair.newest_src()?.to_owned() })
        });

        blocks.push(ReportBlock::plain(text));
        blocks.extend(photo.map(ReportBlock::Photo));
    }
    Ok(blocks)
}

pub(super) fn compose_section(
    tx: &mut Tx<'_>,
    of: &AnnualReport,
    section: AnnualReportSection,
    w: &Locale,
) -> Result<Vec<ReportBlock>> {
    let figures = of.list_all_figures();

    let mut spans = Vec::new();
    for measures in section.sentences() {
        let named = measures.iter().find(|one| has_examples(section, **one) && of.count(**one) > 0);
        let examples = named.map(|one| name_examples(tx, of, *one, w)).transpose()?;
        spans.extend(report::tell_sentence(measures, &figures, &examples.unwrap_or_default(), w));
    }
    if spans.is_empty() {
        spans.push((w.t("annual-nothing"), None));
    }

    let cases = if section.tells(F::Cases) { compose_cases(tx, of, w)? } else { Vec::new() };
    Ok([ReportBlock::link_figures(of, spans)].into_iter().chain(cases).collect())
}

pub(super) fn compose_lists(tx: &mut Tx<'_>, of: &AnnualReport, w: &Locale) -> Result<Vec<AnnexTable>> {
    let mut themes = Vec::new();
    for survey in annual_report::list_records(tx, of, F::SurveyThemes, Uuid::nil(), SURVEYS_LISTED_MAX)? {
        let counted = usize::try_from(survey.amount).unwrap_or(0).min(THEMES_PER_SURVEY_MAX);
        for theme in tx.get(SurveyId::from(survey.id))?.themes.into_iter().take(counted) {
            let state = w.t(if theme.matter.is_some() { "annual-theme-taken" } else { "annual-theme-explained" });
            themes.push(vec![theme.summary, survey.place_name.clone(), state]);
        }
    }

    let mut writer = Writer::for_earlier_layout(tx, of, w);
    let mut tables = vec![
        writer.compose_ledger()?,
        writer.compose_needs(themes)?,
        writer.list_dated_records("resource-offers", F::Offers)?,
        writer.compose_projects()?,
    ];

    // The text itself tells so few.
    if of.count(F::Satisfaction) > EXAMPLES_MAX.into() {
        tables.push(writer.compose_satisfaction()?);
    }
    Ok(tables)
}
