//! Builds the timeline events of a matter's final stage, in which its results are shared.

use super::benefit::list_public_beneficiary_counts;
use crate::Locale;
use crate::lifecycle::matter::timeline::{EventDetail, EventHighlightNumber, TimelineEvent};
use civic::id::MatterId;
use civic::public::filter_public_entities;
use civic::share::benefit::BeneficiaryCounts;
use civic::share::case::CaseStudy;
use civic::share::honour::{Honour, HonourState};
use civic::time::Day;
use store::Tx;
use store::lifecycle::matter_parts::{MatterParts, load_if};
use store::share::{benefit, case, honour};

/// A matter's beneficiary counts, case study and honours.
#[derive(Clone, Debug, Default)]
pub struct ShareStageRecords {
    /// All versions of the matter's beneficiary counts.
    pub benefits: Vec<BeneficiaryCounts>,
    /// All versions of the matter's case study.
    pub cases: Vec<CaseStudy>,
    /// Public thanks (honours), including those that await the honoured person's consent.
    pub honours: Vec<Honour>,
}

pub fn load_share_stage_records(
    tx: &mut Tx<'_>,
    matter: MatterId,
    has: MatterParts,
) -> store::Result<ShareStageRecords> {
    Ok(ShareStageRecords {
        benefits: filter_public_entities(load_if(has.benefits, || benefit::list_by_matter(tx, matter))?),
        cases: filter_public_entities(load_if(has.cases, || case::list_by_matter(tx, matter))?),
        honours: load_if(has.honours, || honour::list_by_matter(tx, matter))?,
    })
}

/// Builds the timeline events of the beneficiary counts, cases and honours.
pub fn build_events(shared: &ShareStageRecords, w: &Locale, today: Day) -> Vec<TimelineEvent> {
    let mut events = Vec::new();
    for one in &shared.benefits {
        let mut details = Vec::new();
        if let Some(reason) = &one.reason {
            details.push(EventDetail::Text(w.t1("benefit-because", "reason", reason)));
        }
        details.push(EventDetail::Table {
            caption: w.t("benefit-title"),
            head: vec![w.t("benefit-of-whom"), w.t("benefit-how-many")],
            rows: list_public_beneficiary_counts(one, w).into_iter().map(|(name, n)| vec![name, n]).collect(),
        });
        details.push(EventDetail::Text(w.t1("benefit-basis-is", "basis", &one.basis)));
        events.push(TimelineEvent {
            id: format!("benefit-{}", one.edition),
            say: w.t(if one.edition == 1 { "benefit-say" } else { "benefit-say-corrected" }),
            figure: EventHighlightNumber { n: one.households.to_string(), unit: w.t("benefit-households-unit") },
            details,
            ..TimelineEvent::on_day(one.published_on, w, today)
        });
    }
    for one in &shared.cases {
        let Some(day) = one.published_on else { continue };
        events.push(TimelineEvent {
            id: format!("case-{}", one.edition),
            say: w.t1(if one.edition == 1 { "case-say" } else { "case-say-corrected" }, "title", &one.story.title),
            details: vec![
                EventDetail::Text(w.t1("case-failed-is", "text", &one.story.failed)),
                EventDetail::Link { href: format!("/cases/{}", one.id), text: w.t("case-read") },
            ],
            ..TimelineEvent::on_day(day, w, today)
        });
    }
    for one in shared.honours.iter().filter(|one| one.state == HonourState::Shown) {
        let (Some((_, day)), Some(name), Some(words)) = (one.consent, &one.name, &one.words) else { continue };
        events.push(TimelineEvent {
            id: format!("honour-{}", one.id),
            say: w.t1("honour-say", "name", name),
            details: vec![EventDetail::Text(words.clone())],
            ..TimelineEvent::on_day(day, w, today)
        });
    }
    events
}
