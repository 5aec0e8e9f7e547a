//! The page that shows how many places have the associations they need, both on paper (formal coverage) and active
//! (effective coverage), with the definitions. A place is compared with its own past and with the whole county, and
//! places are never ranked (requirement AF7).

use app::{Locale, Result};
use askama::Template;
use axum::response::Response;
use civic::id::{OrganisationId, PlaceId};
use civic::people::deed::Deed;
use civic::people::organisation::{OrganisationKind, OrganisationState};
use civic::people::should_build::{
    AssociationCoverage, AssociationSnapshot, CoverageRatio, compute_association_coverage, first_day_counted,
    is_active_association, is_existing_association,
};
use civic::people::standing::{Action, Visibility};
use civic::rules::{ActiveAssociationCriteria, ValueWithRuleRef};
use civic::time::Day;
use std::collections::BTreeMap;
use store::Tx;
use store::people::organisation::{self, ListedOrganisation, OrganisationStateChange};
use store::people::{deed, should_build};
use web::parts::place::{build_place_header, read_at_requested_place};
use web::{ExportFormat, FormState, Page, PageLayout, RequestContext, export_list};

/// The past dates that a place is compared with, in days before today.
const COVERAGE_COMPARISON_DAYS_AGO: [i32; 2] = [90, 365];

/// The data from which a place's coverage is computed.
struct AssociationCoverageData {
    judgements: Vec<should_build::ListedShouldBuildJudgement>,
    associations: Vec<ListedOrganisation>,
    lives: Vec<OrganisationStateChange>,
    /// What the associations did in the periods before all compared days.
    deeds: Vec<Deed>,
    conditions: Option<ActiveAssociationCriteria>,
}

fn load_coverage_data(
    tx: &mut Tx<'_>,
    place: PlaceId,
    days: &[Day],
    conditions: Option<ActiveAssociationCriteria>,
) -> store::Result<AssociationCoverageData> {
    let mut found = organisation::list(tx, place, None, None, None, 20_000)?;
    // One that is dissolved now still counts on earlier days.
    found.extend(organisation::list(tx, place, None, Some(OrganisationState::Dissolved), None, 20_000)?);
    found.retain(|one| one.organisation.kind.is_association());

    let deeds = match (days.iter().min(), days.iter().max(), conditions) {
        (Some(first), Some(last), Some(_)) => {
            deed::list(tx, place.uuid(), first_day_counted(*first, conditions), *last)?
        }
        _ => Vec::new(),
    };
    Ok(AssociationCoverageData {
        judgements: should_build::list_within(tx, place)?,
        associations: found,
        lives: organisation::list_state_history(tx, place)?,
        deeds,
        conditions,
    })
}

impl AssociationCoverageData {
    /// Lists the (place, association kind) pairs that staff have judged to be needed, using the latest judgements up to
    /// `day`.
    fn required_associations_on_day(&self, day: Day) -> Vec<(PlaceId, OrganisationKind)> {
        let mut last: BTreeMap<(PlaceId, OrganisationKind), bool> = BTreeMap::new();
        for line in self.judgements.iter().filter(|line| line.judgement.judged <= day) {
            last.insert((line.judgement.place, line.judgement.kind), line.judgement.should);
        }
        last.into_iter().filter(|(_, should)| *should).map(|(unit, _)| unit).collect()
    }

    /// Returns an association's state on `day`, or `None` if it did not exist yet.
    fn association_state_on_day(&self, id: OrganisationId, day: Day) -> Option<OrganisationState> {
        let mut steps = self.lives.iter().filter(|step| step.organisation == id && step.since <= day);
        steps.next_back().map(|step| step.state)
    }

    fn association_snapshots_on_day(&self, day: Day) -> Vec<(OrganisationId, AssociationSnapshot)> {
        let from = first_day_counted(day, self.conditions);
        let seen = self.associations.iter().filter_map(|line| {
            let one = &line.organisation;
            let state = self.association_state_on_day(one.id, day)?;
            let seen = AssociationSnapshot { state, ..AssociationSnapshot::new(one, &self.deeds, from, day) };
            Some((one.id, seen))
        });
        seen.collect()
    }

    fn association_coverage_on_day(
        &self,
        day: Day,
        conditions: Option<ActiveAssociationCriteria>,
    ) -> AssociationCoverage {
        let seen: Vec<AssociationSnapshot> =
            self.association_snapshots_on_day(day).into_iter().map(|(_, seen)| seen).collect();
        compute_association_coverage(&self.required_associations_on_day(day), &seen, conditions)
    }
}

/// Formats a ratio, like "15 of 18".
fn format_ratio(w: &Locale, ratio: CoverageRatio) -> String {
    if ratio.of == 0 { w.t("coverage-nothing") } else { w.t2("coverage-share", "n", ratio.n, "of", ratio.of) }
}

struct CoverageRowView {
    when: String,
    formal: String,
    effective: String,
}

/// The latest judgement on whether a place needs one kind of association.
struct AssociationNeedAssessmentView {
    place: String,
    kind: String,
    there: Option<(String, String)>,
    text: String,
    gap: bool,
}

#[derive(Template)]
#[template(path = "people/organisation/coverage.html")]
struct AssociationCoveragePage {
    may_set_rule: bool,
    layout: PageLayout,
    title: String,
    rows: Vec<CoverageRowView>,
    county: Option<CoverageRowView>,
    conditions: Option<String>,
    source: Option<(String, String)>,
    units: Vec<AssociationNeedAssessmentView>,
    here: String,
    judge: Option<String>,
    register: String,
}

pub(super) async fn show_association_coverage(ctx: RequestContext, asked: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let today = ctx.today;
    let rules = ctx.app.rules(ctx.county.id).await?;
    let days: Vec<Day> = std::iter::once(today)
        .chain(COVERAGE_COMPARISON_DAYS_AGO.iter().map(|ago| today.plus_days(ago.saturating_neg())))
        .collect();
    let (in_force, wanted) = (rules.clone(), days.clone());
    let (ancestors, (own, whole, rule)) = read_at_requested_place(&ctx, &asked, move |tx, own, ancestors| {
        let id = own.id;
        let path: Vec<PlaceId> = ancestors.iter().map(|p| p.id).collect();
        let rule: Option<ValueWithRuleRef<ActiveAssociationCriteria>> =
            in_force.rules_in_force_at(&path, today).active_association_criteria();
        let conditions = rule.as_ref().map(|rule| rule.value);
        let own = load_coverage_data(tx, id, &wanted, conditions)?;
        let whole = match path.last() {
            Some(root) if *root != id => {
                Some(load_coverage_data(tx, *root, wanted.get(..1).unwrap_or_default(), conditions)?)
            }
            _ => None,
        };
        Ok((own, whole, rule))
    })
    .await?;
    let w = ctx.locale();
    let conditions = rule.as_ref().map(|rule| rule.value);
    if let Some(file) = ExportFormat::from_query(&asked) {
        let head = ["list-place", "list-kind", "coverage-there", "coverage-judged"];
        let rows = build_need_assessment_views(&own, &w, today, conditions).into_iter().map(|unit| {
            let there = unit.there.map_or_else(|| w.t("coverage-gap"), |(_, name)| name);
            [unit.place, unit.kind, there, unit.text]
        });
        return export_list(&w, file, "coverage", head, rows).await;
    }
    let row = |facts: &AssociationCoverageData, day: Day, when: String| {
        let found = facts.association_coverage_on_day(day, conditions);
        CoverageRowView {
            when,
            formal: format_ratio(&w, found.formal),
            effective: found.effective.map(|ratio| format_ratio(&w, ratio)).unwrap_or_else(|| w.t("coverage-no-rule")),
        }
    };
    let labels = ["coverage-now", "coverage-quarter", "coverage-year"];
    let at = ancestors.first().map(|p| p.code.to_string()).unwrap_or_default();
    let path: Vec<PlaceId> = ancestors.iter().map(|p| p.id).collect();
    let brand = build_place_header(&ancestors);
    let page = AssociationCoveragePage {
        may_set_rule: ctx.principal().standings.iter().any(|post| ctx.is_allowed(Action::ActivateRules, &[post.place])),
        title: w.t1("coverage-title-of", "place", &brand.name),
        rows: days
            .iter()
            .zip(labels)
            .map(|(day, label)| row(&own, *day, w.t1(label, "day", w.format_day(day, &today))))
            .collect(),
        county: whole.as_ref().map(|whole| row(whole, today, ctx.county.name.clone())),
        conditions: conditions.map(|c| {
            let values = [
                ("months", i64::from(c.months).into()),
                ("activities", i64::from(c.activities).into()),
                ("handled", i64::from(c.handled).into()),
            ];
            w.translate_with_args("coverage-conditions", &values)
        }),
        source: rule.as_ref().and_then(|rule| {
            let (pack, found) = rules.find_rule(&rule.rule)?;
            Some((format!("/rules/{}", pack.name), w.bilingual_label_text(&found.source).to_owned()))
        }),
        units: build_need_assessment_views(&own, &w, today, conditions),
        here: format!("/coverage?at={at}"),
        judge: ctx.is_allowed(Action::KeepOrganisation, &path).then(|| format!("/coverage/judge?at={at}")),
        register: format!("/organisations?at={at}"),
        layout: PageLayout::new(&ctx).with_place_header_and_phone(&brand),
    };
    Page(page).render_ok()
}

/// Builds a view of the latest judgement for each place and kind, ordered by place.
fn build_need_assessment_views(
    facts: &AssociationCoverageData,
    w: &Locale,
    today: Day,
    conditions: Option<ActiveAssociationCriteria>,
) -> Vec<AssociationNeedAssessmentView> {
    let seen = facts.association_snapshots_on_day(today);
    let mut views = Vec::new();
    for (at, line) in facts.judgements.iter().enumerate() {
        let one = &line.judgement;
        // Only the latest judgement of a place and kind counts. It is sorted last.
        let same = |other: &should_build::ListedShouldBuildJudgement| {
            other.judgement.place == one.place && other.judgement.kind == one.kind
        };
        if facts.judgements.get(at + 1).is_some_and(same) {
            continue;
        }
        let there = facts.associations.iter().find(|line| {
            let it = &line.organisation;
            it.place == one.place && it.kind == one.kind && is_existing_association(it.state)
        });
        let does = there.and_then(|line| {
            let id = line.organisation.id;
            let (_, seen) = seen.iter().find(|(other, _)| *other == id)?;
            conditions.map(|conditions| {
                w.t(if is_active_association(seen, conditions) { "coverage-works" } else { "coverage-works-not" })
            })
        });
        let judged = if one.should { "coverage-should" } else { "coverage-should-not" };
        views.push(AssociationNeedAssessmentView {
            place: line.place_name.clone(),
            kind: w.enum_label(one.kind),
            there: there
                .map(|line| (format!("/organisations/{}", line.organisation.id), line.organisation.name.clone())),
            text: w.join_list(&[
                &w.t2(judged, "reason", &one.reason, "day", w.format_day(&one.judged, &today)),
                does.as_deref().unwrap_or_default(),
            ]),
            gap: one.should && there.is_none(),
        });
    }
    views
}
