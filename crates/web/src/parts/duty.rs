//! Builds the views of legal duties that the application cannot enforce, and that people must carry out themselves.

use app::Locale;
use app::record::rules::labels::rule_href;
use civic::rules::{DecisionBody, DutyTopic, Rules, RulesInForce};

/// A legal duty that people must carry out themselves, shown on the pages where it is relevant.
#[derive(Clone)]
pub struct LegalDutyView {
    /// The text of the duty.
    pub says: String,
    /// The duty's legal source.
    pub source: String,
    /// Link to the rule on its pack's page.
    pub href: String,
}

/// The duties in force about `concern` that apply to `body` or to all bodies.
pub fn build_legal_duty_views(
    w: &Locale,
    rules: &Rules,
    force: &RulesInForce<'_>,
    concern: DutyTopic,
    body: Option<DecisionBody>,
) -> Vec<LegalDutyView> {
    let view = |ruled: civic::rules::ValueWithRuleRef<civic::rules::BilingualText>| LegalDutyView {
        says: w.bilingual_label_text(&ruled.value).to_owned(),
        source: rules
            .find_rule(&ruled.rule)
            .map(|(_, rule)| w.cite_source(&rule.source).to_owned())
            .unwrap_or_default(),
        href: rule_href(&ruled.rule),
    };

    // A place has the duties of disclosure of its own assemblies.
    let bodies = match (concern, w.vocabulary().is_community) {
        (DutyTopic::Disclosure, true) => vec![Some(DecisionBody::ResidentsAssembly)],
        (DutyTopic::Disclosure, false) => {
            vec![Some(DecisionBody::VillagersAssembly), Some(DecisionBody::CollectiveAssembly)]
        }
        _ => vec![body],
    };

    let mut duties = Vec::new();
    for duty in bodies.into_iter().flat_map(|body| force.duties(concern, body)) {
        // Version 1 of the national pack gives a village's duties to every place.
        let is_borrowed =
            rules.find_rule(&duty.rule).is_some_and(|(_, rule)| w.vocabulary().lacks_own_law(&rule.source.zh));
        if !is_borrowed && !duties.contains(&duty) {
            duties.push(duty);
        }
    }
    duties.into_iter().map(view).collect()
}
