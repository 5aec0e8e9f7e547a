//! Resolves which rules are in force at a place on a given day.

use super::award::AwardScheme;
use super::body::{Convener, DecisionBody, DecisionSubject, MeetingPetitioner, MotionCategory, VoteCountingMode};
use super::overlay::is_form_created_pack;
use super::pack::{BilingualText, Pack, PackCategory, Rule, RuleScope};
use super::value::{
    ActiveAssociationCriteria, DeadlinePeriod, DisclosureIntervals, DutyTopic, NoticePeriod, ObjectionPeriod,
    PreliminaryStepRule, ProxyRule, Quorum, RepresentativeComposition, RequiredMajority, RuleContent, RuleKind,
    SourceReliability, ThresholdFraction,
};
use crate::hex::decode_hex_exact;
use crate::id::{ActivationId, MatterId, PlaceId};
use crate::record::{AuditFieldWriter, Auditable, EntityKind, SealHash};
use crate::refusals;
use crate::time::Day;
use crate::token::StrEnum;
use crate::wait::never_waits;
use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::fmt;
use uuid::Uuid;

/// Identifies a rule and the exact text of its rule pack. Stored as one string, `pack/version/rule/sha256`, in a column
/// and in the audit log.
///
/// Each decision stores the reference to its rule, so that later versions of the pack do not affect the decision.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct RuleRef {
    /// The name of the pack.
    pub pack: String,
    pub version: u32,
    /// The id of the rule.
    pub id: String,
    /// SHA-256 of the pack's text.
    pub digest: [u8; 32],
}

impl RuleRef {
    /// Parses the format that [`fmt::Display`] writes.
    pub fn parse(text: &str) -> Option<Self> {
        let mut parts = text.split('/');
        let (pack, version, id, hex) = (parts.next()?, parts.next()?, parts.next()?, parts.next()?);
        if parts.next().is_some() || pack.is_empty() || id.is_empty() {
            return None;
        }
        let digest = decode_hex_exact(hex)?;
        let read = Self { pack: pack.to_owned(), version: version.parse().ok()?, id: id.to_owned(), digest };
        // Accept only the canonical form, so that equal references are equal strings.
        (read.to_string() == text).then_some(read)
    }
}

impl fmt::Display for RuleRef {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}/{}/{}/{}", self.pack, self.version, self.id, SealHash(self.digest).to_hex())
    }
}

/// A value with a reference to the rule that sets it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ValueWithRuleRef<T> {
    pub value: T,
    pub rule: RuleRef,
}

/// Puts a pack in force at a place and all places below it, from a given day.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PackActivation {
    /// The name of the pack.
    pub pack: String,
    pub version: u32,
    pub place: PlaceId,
    /// The first day on which the pack is in force.
    pub from: Day,
    /// The last day on which the pack is in force, or `None` for no end date.
    pub until: Option<Day>,
}

impl PackActivation {
    fn is_active_on(&self, day: Day) -> bool {
        self.from <= day && self.until.is_none_or(|until| day <= until)
    }
}

/// A stored activation of a rule pack with its id, as recorded in the audit log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ActivationRecord {
    pub id: ActivationId,
    pub activation: PackActivation,
    /// The public reason for ending the activation; `None` while it is open.
    pub reason: Option<String>,
}

/// Maximum length of the reason for ending an activation, in characters.
pub const END_REASON_CHARS_MAX: usize = 200;

refusals! {
    /// Why an activation cannot be ended.
    #[derive(Copy)]
    pub enum EndActivationRefusal {
        /// The activation already has a last day.
        Ended { until: Day } => Conflict("refusal-rules-ended").field("which").values(day = until),
        /// The requested last day is in the past. That is not allowed, because decisions up to today were made under
        /// the pack.
        Past => Invalid("refusal-rules-end-past").field("until"),
    }
}

impl ActivationRecord {
    /// Returns a copy of this activation that ends on the day before `new` begins. Returns `None` unless `new`
    /// activates another version of the same pack at the same place, and that pack was created through a web form.
    pub fn end_if_replaced(&self, new: &PackActivation) -> Option<Self> {
        let old = &self.activation;
        let replaced = is_form_created_pack(&old.pack)
            && old.pack == new.pack
            && old.place == new.place
            && old.version != new.version
            && old.until.is_none();
        replaced.then(|| Self {
            activation: PackActivation { until: Some(new.from.plus_days(-1)), ..old.clone() },
            ..self.clone()
        })
    }

    /// Ends the activation permanently after `until`, which must be today or later; using the pack again needs a new
    /// activation. Earlier decisions keep their `RuleRef`. An activation that ends before it begins never takes effect.
    pub fn end_activation(&self, until: Day, reason: String, today: Day) -> Result<Self, EndActivationRefusal> {
        if let Some(until) = self.activation.until {
            return Err(EndActivationRefusal::Ended { until });
        }
        if until < today {
            return Err(EndActivationRefusal::Past);
        }
        let activation = PackActivation { until: Some(until), ..self.activation.clone() };
        Ok(Self { id: self.id, activation, reason: Some(reason) })
    }
}

never_waits!(ActivationRecord);

impl Auditable for ActivationRecord {
    const NOUN: EntityKind = EntityKind::RulePack;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        Vec::new()
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        let PackActivation { pack, version, place, from, until } = &self.activation;
        sheet.write_unsalted_str("pack", pack);
        sheet.write_int("version", *version);
        sheet.write_id("place", *place);
        sheet.write_day("from", *from);
        sheet.write_optional_day("until", *until);
        // Omit the field while the activation has not ended, so that audit log entries written without it still match.
        if let Some(reason) = &self.reason {
            sheet.write_text_digest("reason", reason);
        }
    }
}

refusals! {
    /// Why a set of packs and activations is invalid. Shown to operators and to the county officer who activates a
    /// pack.
    #[derive(thiserror::Error)]
    pub enum RulesError {
        /// Two packs have the same name and version.
        #[error("pack {name} version {version} is there twice")]
        Twice { name: String, version: u32 } => Conflict("refusal-rules-twice").values(pack = name),
        /// An activation refers to an unknown pack.
        #[error("there is no pack {name} version {version}")]
        Unknown { name: String, version: u32 } => Conflict("refusal-rules-unknown").values(pack = name),
        /// A national pack was activated, but national packs are always in force.
        #[error("pack {name} is national law and needs no activation")]
        National { name: String } => Conflict("refusal-rules-national").values(pack = name),
        /// A local rule that gives residents less than national law does.
        #[error("rule {rule} of pack {name} asks for less than national rule {law}")]
        Weaker { name: String, rule: String, law: String } => Conflict("refusal-rules-weaker").values(rule, law),
        /// A rule that the program requires is missing.
        #[error("no rule says `{}` of {}", kind.as_str(), body.map_or("anything", StrEnum::as_str))]
        Missing { kind: RuleKind, body: Option<DecisionBody>, mode: Option<VoteCountingMode>, item: Option<MotionCategory> }
            => Conflict("refusal-rules-missing")
            .values(what = kind),
    }
}

refusals! {
    /// Why a rule cannot be resolved for a day.
    #[derive(Copy)]
    pub enum RuleRefusal {
        /// No rule of this kind is in force at the place on that day, for instance for a paper meeting that predates
        /// the rules.
        Missing { kind: RuleKind, day: Day } => Conflict("refusal-rule-missing").values(what = kind, day),
    }
}

/// All packs of the installation, with the county's activations.
#[derive(Clone, Debug, Default)]
pub struct Rules {
    packs: Vec<Pack>,
    activations: Vec<PackActivation>,
}

impl Rules {
    /// Builds a county's rules. Fails if a local rule gives residents less than national law does.
    pub fn new(packs: Vec<Pack>, activations: Vec<PackActivation>) -> Result<Self, RulesError> {
        for (i, pack) in packs.iter().enumerate() {
            if packs.iter().take(i).any(|other| other.name == pack.name && other.version == pack.version) {
                return Err(RulesError::Twice { name: pack.name.clone(), version: pack.version });
            }
        }
        // A later version can give a body a further affair, which a local pack must be able to keep.
        let superseded = |pack: &Pack, rule: &Rule| {
            let mut later =
                packs.iter().filter(|p| p.name == pack.name && p.version > pack.version).flat_map(|p| &p.rules);
            rule.kind == RuleKind::Competence && later.any(|one| one.id == rule.id)
        };
        let national: Vec<&Rule> = packs
            .iter()
            .filter(|p| p.sort == PackCategory::National)
            .flat_map(|p| p.rules.iter().filter(|rule| !superseded(p, rule)))
            .collect();
        for activation in &activations {
            let Some(pack) = packs.iter().find(|p| p.name == activation.pack && p.version == activation.version) else {
                return Err(RulesError::Unknown { name: activation.pack.clone(), version: activation.version });
            };
            if pack.sort == PackCategory::National {
                return Err(RulesError::National { name: pack.name.clone() });
            }
            for rule in &pack.rules {
                if let Some(law) = national.iter().find(|law| rule.is_weaker_than_law(law)) {
                    return Err(RulesError::Weaker {
                        name: pack.name.clone(),
                        rule: rule.id.clone(),
                        law: law.id.clone(),
                    });
                }
            }
        }
        Ok(Self { packs, activations })
    }

    /// Every pack, active or not.
    pub fn packs(&self) -> &[Pack] {
        &self.packs
    }

    /// Every activation, ended or not.
    pub fn activations(&self) -> &[PackActivation] {
        &self.activations
    }

    /// The rules in force on `day` at a place. `path` is the place and its ancestors, innermost first. A narrower place
    /// takes precedence over a wider one, a later activation over an earlier one, and national law comes last.
    pub fn rules_in_force_at<'a>(&'a self, path: &[PlaceId], day: Day) -> RulesInForce<'a> {
        let mut found: Vec<(usize, Reverse<Day>, Reverse<u32>, &'a Pack)> = Vec::new();
        for pack in &self.packs {
            if pack.sort == PackCategory::National {
                found.push((usize::MAX, Reverse(day), Reverse(pack.version), pack));
                continue;
            }
            for activation in &self.activations {
                if activation.pack == pack.name
                    && activation.version == pack.version
                    && activation.is_active_on(day)
                    && let Some(depth) = path.iter().position(|place| *place == activation.place)
                {
                    found.push((depth, Reverse(activation.from), Reverse(pack.version), pack));
                }
            }
        }
        found.sort_by_key(|(depth, from, version, pack)| {
            (*depth, *from, !is_form_created_pack(&pack.name), *version, pack.name.as_str())
        });
        let mut packs: Vec<&Pack> = Vec::with_capacity(found.len());
        for (.., pack) in found {
            // Of a pack created through a web form, use only one version; otherwise a changed award scheme would apply
            // alongside its old version.
            if !packs.iter().any(|known| {
                known.name == pack.name && (known.version == pack.version || is_form_created_pack(&pack.name))
            }) {
                packs.push(pack);
            }
        }
        RulesInForce { packs, day, agenda: MotionCategory::General }
    }

    /// Whether the holidays of `day`'s year are provisional, that is, no calendar of that year is officially announced
    /// yet. Deadlines based on them may still move, and pages say so.
    pub fn is_calendar_provisional(&self, day: Day) -> bool {
        // Corrected or ended versions remain in the list of packs, but must be ignored here.
        let in_force = |pack: &&Pack| {
            pack.sort == PackCategory::National
                || self
                    .activations
                    .iter()
                    .any(|one| one.pack == pack.name && one.version == pack.version && one.is_active_on(day))
        };
        let calendars = self.packs.iter().filter(in_force).flat_map(|pack| &pack.calendars);
        calendars
            .filter(|calendar| calendar.year == day.year())
            .all(|calendar| calendar.evidence == SourceReliability::Memory)
    }

    /// The pack and rule that `rule` refers to, if that exact pack text is still installed.
    pub fn find_rule(&self, rule: &RuleRef) -> Option<(&Pack, &Rule)> {
        let pack =
            self.packs.iter().find(|p| p.name == rule.pack && p.version == rule.version && p.digest == rule.digest)?;
        Some((pack, pack.rules.iter().find(|r| r.id == rule.id)?))
    }

    /// Checks that national law alone provides every rule that the program requires on `day`. Called at start-up.
    pub fn check_national_rules_complete(&self, day: Day) -> Result<(), RulesError> {
        let law = self.rules_in_force_at(&[], day);
        let need = |kind, scope: RuleScope| {
            law.find_effective_rule(kind, &scope).map(|_| ()).ok_or(RulesError::Missing {
                kind,
                body: scope.body,
                mode: scope.mode,
                item: scope.item,
            })
        };
        for kind in [RuleKind::Posting, RuleKind::Disclosure, RuleKind::AdultAge] {
            need(kind, RuleScope::default())?;
        }
        // A later pack brings the collective's representatives, so released packs stay complete without them.
        for body in DecisionBody::ALL.iter().copied().filter(|body| *body != DecisionBody::CollectiveReps) {
            for mode in body.allowed_counting_modes().iter().copied() {
                let scope = RuleScope { body: Some(body), mode: Some(mode), ..RuleScope::default() };
                need(RuleKind::Quorum, scope)?;
                for item in body.motion_categories().iter().copied() {
                    need(RuleKind::Decision, RuleScope { item: Some(item), ..scope })?;
                }
            }
        }
        // National law sets a notice period for the full assemblies, but not for representatives' or group meetings.
        for body in [
            DecisionBody::VillagersAssembly,
            DecisionBody::ResidentsAssembly,
            DecisionBody::CollectiveAssembly,
            DecisionBody::OwnersAssembly,
        ] {
            need(RuleKind::Notice, RuleScope { body: Some(body), ..RuleScope::default() })?;
        }
        Ok(())
    }
}

/// The rules in force at one place on one day.
#[derive(Clone, Debug)]
pub struct RulesInForce<'a> {
    /// Packs, the narrowest first, national law last.
    packs: Vec<&'a Pack>,
    day: Day,
    /// The category of the meeting's strictest matter.
    agenda: MotionCategory,
}

/// A rule in force with its pack, for listing on pages.
#[derive(Clone, Debug)]
pub struct RuleWithPack<'a> {
    pub pack: &'a Pack,
    pub rule: &'a Rule,
}

impl<'a> RulesInForce<'a> {
    pub fn day(&self) -> Day {
        self.day
    }

    /// The same rules for a meeting whose matters fall into these categories.
    #[must_use]
    pub fn with_agenda(self, categories: &[MotionCategory]) -> Self {
        let special = categories.iter().copied().find(|item| *item != MotionCategory::General);
        Self { agenda: special.unwrap_or(MotionCategory::General), ..self }
    }

    /// The applicable packs, narrowest first.
    pub fn packs(&self) -> &[&'a Pack] {
        &self.packs
    }

    /// Every effective rule, one per kind and scope, sorted by kind and body.
    pub fn list_effective_rules(&self) -> Vec<RuleWithPack<'a>> {
        let mut winners: BTreeMap<(RuleKind, RuleScope, usize), RuleWithPack<'a>> = BTreeMap::new();
        let mut i = 0usize;
        for pack in &self.packs {
            for rule in pack.rules.iter().filter(|rule| rule.is_valid_on(self.day)) {
                i = i.saturating_add(1);
                let listed = RuleWithPack { pack, rule };
                if rule.kind == RuleKind::PriorStep {
                    let speaks = self.find_pack_with_preliminary_steps(rule.scope.body);
                    if pack.sort == PackCategory::National || speaks.is_some_and(|first| std::ptr::eq(first, *pack)) {
                        winners.insert((rule.kind, rule.scope, i), listed);
                    }
                    continue;
                }
                if matches!(rule.kind, RuleKind::AwardScheme | RuleKind::Duty) {
                    // List every award scheme and duty, because they do not override each other. A project can use
                    // each scheme once.
                    winners.insert((rule.kind, rule.scope, i), listed);
                    continue;
                }
                // Skip a rule that another one overrides for its whole scope.
                if self.find_effective_rule(rule.kind, &rule.scope).is_some_and(|(_, won)| std::ptr::eq(won, rule)) {
                    winners.insert((rule.kind, rule.scope, 0), listed);
                }
            }
        }
        winners.into_values().collect()
    }

    fn find_effective_rule(&self, kind: RuleKind, asked: &RuleScope) -> Option<(&'a Pack, &'a Rule)> {
        self.packs.iter().find_map(|pack| {
            pack.rules
                .iter()
                .filter(|rule| rule.kind == kind && rule.is_valid_on(self.day) && rule.scope.covers_scope(asked))
                .max_by_key(|rule| rule.scope.specificity())
                .map(|rule| (*pack, rule))
        })
    }

    fn make_rule_ref(pack: &Pack, rule: &Rule) -> RuleRef {
        RuleRef { pack: pack.name.clone(), version: pack.version, id: rule.id.clone(), digest: pack.digest }
    }

    fn find_value<T>(
        &self,
        kind: RuleKind,
        scope: RuleScope,
        pick: impl Fn(&RuleContent) -> Option<T>,
    ) -> Option<ValueWithRuleRef<T>> {
        let (pack, rule) = self.find_effective_rule(kind, &scope)?;
        // The parser gives each kind its own `Value` variant, so `pick` succeeds for every rule of the kind.
        Some(ValueWithRuleRef { value: pick(&rule.value)?, rule: Self::make_rule_ref(pack, rule) })
    }

    fn require_rule<T>(
        &self,
        kind: RuleKind,
        found: Option<ValueWithRuleRef<T>>,
    ) -> Result<ValueWithRuleRef<T>, RuleRefusal> {
        found.ok_or(RuleRefusal::Missing { kind, day: self.day })
    }

    /// The notice period for a meeting of the body; `None` if no rule requires one. Where the agenda has a period of
    /// its own, the longer one holds.
    pub fn notice_period(&self, body: DecisionBody) -> Option<ValueWithRuleRef<NoticePeriod>> {
        let periods = [MotionCategory::General, self.agenda].map(|item| self.notice_period_of_category(body, item));
        periods.into_iter().flatten().max_by_key(|notice| notice.value.days)
    }

    pub fn notice_period_of_category(
        &self,
        body: DecisionBody,
        item: MotionCategory,
    ) -> Option<ValueWithRuleRef<NoticePeriod>> {
        self.find_value(RuleKind::Notice, RuleScope { item: Some(item), ..body_scope(body) }, |value| match value {
            RuleContent::Notice(notice) => Some(*notice),
            _ => None,
        })
    }

    /// For how many full days before a meeting the body's accounts must be open to inspection; `None` if no rule
    /// requires it.
    pub fn accounts_inspection_days(&self, body: DecisionBody) -> Option<ValueWithRuleRef<u16>> {
        self.find_value(RuleKind::Accounts, body_scope(body), |value| match value {
            RuleContent::Accounts(days) => Some(*days),
            _ => None,
        })
    }

    /// The legal duties to display in the context `concern` that apply to `body` or to all bodies, those of the
    /// narrowest place first.
    pub fn duties(&self, concern: DutyTopic, body: Option<DecisionBody>) -> Vec<ValueWithRuleRef<BilingualText>> {
        let rules = self.packs.iter().flat_map(|pack| pack.rules.iter().map(move |rule| (*pack, rule)));
        let held = rules.filter(|(_, rule)| rule.is_valid_on(self.day));
        held.filter_map(|(pack, rule)| match &rule.value {
            RuleContent::Duty(duty)
                if duty.about == concern && (rule.scope.body.is_none() || rule.scope.body == body) =>
            {
                Some(ValueWithRuleRef { value: duty.says.clone(), rule: Self::make_rule_ref(pack, rule) })
            }
            _ => None,
        })
        .collect()
    }

    /// Returns the roles that may convene the body. Without a rule, it returns `DecisionBody::default_conveners`.
    pub fn conveners(&self, body: DecisionBody) -> (Vec<Convener>, Option<RuleRef>) {
        let found = self.find_value(RuleKind::Convener, body_scope(body), |value| match value {
            RuleContent::Convener(who) => Some(who.clone()),
            _ => None,
        });
        found.map_or_else(|| (body.default_conveners().to_vec(), None), |ruled| (ruled.value, Some(ruled.rule)))
    }

    /// The share of the group `by` that can demand a meeting of the body, or `None` if no rule grants that right.
    pub fn share_required_to_demand_meeting(
        &self,
        body: DecisionBody,
        by: MeetingPetitioner,
    ) -> Option<ValueWithRuleRef<ThresholdFraction>> {
        self.find_value(RuleKind::Initiative, RuleScope { by: Some(by), ..body_scope(body) }, |value| match value {
            RuleContent::Initiative(share) => Some(*share),
            _ => None,
        })
    }

    /// The share of eligible participants that must be present.
    pub fn quorum(&self, body: DecisionBody, mode: VoteCountingMode) -> Result<ValueWithRuleRef<Quorum>, RuleRefusal> {
        let found =
            self.find_value(
                RuleKind::Quorum,
                RuleScope { mode: Some(mode), ..body_scope(body) },
                |value| match value {
                    RuleContent::Quorum(quorum) => Some(*quorum),
                    _ => None,
                },
            );
        self.require_rule(RuleKind::Quorum, found)
    }

    /// The share that must be in favour.
    pub fn required_majority(
        &self,
        body: DecisionBody,
        mode: VoteCountingMode,
        item: MotionCategory,
    ) -> Result<ValueWithRuleRef<RequiredMajority>, RuleRefusal> {
        let scope = RuleScope { mode: Some(mode), item: Some(item), ..body_scope(body) };
        let found = self.find_value(RuleKind::Decision, scope, |value| match value {
            RuleContent::Decision(share) => Some(*share),
            _ => None,
        });
        self.require_rule(RuleKind::Decision, found)
    }

    /// Returns the rule that limits proxies at a meeting.
    ///
    /// If no rule says, and votes are counted by household, any adult of the household may, since the law asks only for
    /// a household representative. The other counting modes then allow no proxy.
    pub fn proxy_rule(&self, body: DecisionBody, mode: VoteCountingMode) -> (ProxyRule, Option<RuleRef>) {
        let found =
            self.find_value(
                RuleKind::StandIn,
                RuleScope { mode: Some(mode), ..body_scope(body) },
                |value| match value {
                    RuleContent::StandIn(who) => Some(*who),
                    _ => None,
                },
            );
        let usual = if mode == VoteCountingMode::Household { ProxyRule::AdultOfHousehold } else { ProxyRule::Nobody };
        found.map_or((usual, None), |ruled| (ruled.value, Some(ruled.rule)))
    }

    /// Whether remote participation is allowed. It needs an explicit rule, because the villagers' law has no such
    /// clause.
    pub fn allows_online_participation(&self, body: DecisionBody) -> Option<ValueWithRuleRef<bool>> {
        self.find_value(RuleKind::Online, body_scope(body), |value| match value {
            RuleContent::Online(allowed) => Some(*allowed),
            _ => None,
        })
    }

    /// The subjects that a body may decide, taken from the rule that covers `affair`. There can be several such rules,
    /// because a separate clause covers village rules.
    pub fn decidable_subjects(
        &self,
        body: DecisionBody,
        affair: DecisionSubject,
    ) -> Option<ValueWithRuleRef<Vec<DecisionSubject>>> {
        let item = Some(MotionCategory::VillageRules)
            .filter(|item| affair == DecisionSubject::Rules && body.motion_categories().contains(item));
        self.find_value(RuleKind::Competence, RuleScope { item, ..body_scope(body) }, |value| match value {
            RuleContent::Competence(affairs) => Some(affairs.clone()),
            _ => None,
        })
    }

    /// The legal source of a rule. Falls back to the rule's id if the rule is not in force here.
    pub fn legal_source(&self, rule: &RuleRef) -> BilingualText {
        let mut rules = self.packs.iter().filter(|pack| pack.digest == rule.digest).flat_map(|pack| &pack.rules);
        let found = rules.find(|one| one.id == rule.id);
        found.map_or_else(|| BilingualText { zh: rule.id.clone(), en: rule.id.clone() }, |one| one.source.clone())
    }

    /// The steps required before this body decides, in order. Local steps are added to those of national law and remove
    /// none. Of two steps with the same number, the national one comes first.
    pub fn required_preliminary_steps(&self, body: DecisionBody) -> Vec<ValueWithRuleRef<PreliminaryStepRule>> {
        self.list_preliminary_steps(body, false)
    }

    /// The steps that only an important matter needs before this body decides.
    pub fn steps_for_important_matters(&self, body: DecisionBody) -> Vec<ValueWithRuleRef<PreliminaryStepRule>> {
        self.list_preliminary_steps(body, true)
    }

    fn list_preliminary_steps(
        &self,
        body: DecisionBody,
        only_important: bool,
    ) -> Vec<ValueWithRuleRef<PreliminaryStepRule>> {
        let local = self.find_pack_with_preliminary_steps(Some(body));
        let national = self.packs.iter().copied().filter(|pack| pack.sort == PackCategory::National);
        let local = local.filter(|pack| pack.sort != PackCategory::National);
        let mut steps: Vec<ValueWithRuleRef<PreliminaryStepRule>> = Vec::new();
        for pack in national.chain(local) {
            for rule in pack.rules.iter().filter(|rule| rule.is_valid_on(self.day)) {
                if rule.scope.body.is_some_and(|b| b != body) {
                    continue;
                }
                if let RuleContent::PriorStep(step) = rule.value
                    && step.only_important == only_important
                    && !steps.iter().any(|known| known.value.body == step.body)
                {
                    steps.push(ValueWithRuleRef { value: step, rule: Self::make_rule_ref(pack, rule) });
                }
            }
        }
        steps.sort_by_key(|step| step.value.order);
        steps
    }

    /// The award schemes, those of the narrowest pack first.
    pub fn award_schemes(&self) -> Vec<ValueWithRuleRef<AwardScheme>> {
        let rules = self.packs.iter().flat_map(|pack| pack.rules.iter().map(move |rule| (*pack, rule)));
        let held = rules.filter(|(_, rule)| rule.is_valid_on(self.day));
        held.filter_map(|(pack, rule)| match &rule.value {
            RuleContent::AwardScheme(scheme) => {
                Some(ValueWithRuleRef { value: scheme.as_ref().clone(), rule: Self::make_rule_ref(pack, rule) })
            }
            _ => None,
        })
        .collect()
    }

    /// Finds the most local pack that defines prior steps. The steps of one process belong together, so they all come
    /// from this pack.
    fn find_pack_with_preliminary_steps(&self, body: Option<DecisionBody>) -> Option<&'a Pack> {
        self.packs.iter().copied().find(|pack| {
            pack.rules.iter().any(|rule| {
                rule.kind == RuleKind::PriorStep
                    && rule.is_valid_on(self.day)
                    && (rule.scope.body.is_none() || rule.scope.body == body)
            })
        })
    }

    /// How many full days a decision stays posted.
    pub fn decision_posting_days(&self) -> Result<ValueWithRuleRef<u16>, RuleRefusal> {
        let found = self.find_value(RuleKind::Posting, RuleScope::default(), |value| match value {
            RuleContent::Posting(days) => Some(*days),
            _ => None,
        });
        self.require_rule(RuleKind::Posting, found)
    }

    /// The period for objecting to a public notice, if a rule sets one.
    pub fn objection_window(&self) -> Option<ValueWithRuleRef<ObjectionPeriod>> {
        self.find_value(RuleKind::ObjectionWindow, RuleScope::default(), |value| match value {
            RuleContent::ObjectionWindow(window) => Some(*window),
            _ => None,
        })
    }

    /// The deadline for answering an objection, if a rule sets one.
    pub fn objection_answer_period(&self) -> Option<ValueWithRuleRef<DeadlinePeriod>> {
        self.find_value(RuleKind::ObjectionAnswer, RuleScope::default(), |value| match value {
            RuleContent::ObjectionAnswer(period) => Some(*period),
            _ => None,
        })
    }

    /// The deadline for answering a need, if a rule sets one.
    pub fn need_reply_period(&self) -> Option<ValueWithRuleRef<DeadlinePeriod>> {
        self.find_value(RuleKind::Reply, RuleScope::default(), |value| match value {
            RuleContent::Reply(period) => Some(*period),
            _ => None,
        })
    }

    /// How long an overdue need stays at one administrative level before it escalates. Defaults to the reply period.
    pub fn escalation_period(&self) -> Option<ValueWithRuleRef<DeadlinePeriod>> {
        let own = self.find_value(RuleKind::Escalation, RuleScope::default(), |value| match value {
            RuleContent::Escalation(period) => Some(*period),
            _ => None,
        });
        own.or_else(|| self.need_reply_period())
    }

    /// The hours within which a danger must be answered. Without a rule, [`crate::intake::danger::DEFAULT_DANGER_DEADLINE_HOURS`] applies.
    pub fn danger_deadline_hours(&self) -> Option<ValueWithRuleRef<u16>> {
        self.find_value(RuleKind::Danger, RuleScope::default(), |value| match value {
            RuleContent::Danger(hours) => Some(*hours),
            _ => None,
        })
    }

    /// The signatures, reviewing bodies and limits for bills, if a rule sets them.
    pub fn spending_rule(&self) -> Option<ValueWithRuleRef<super::spending::SpendingRule>> {
        self.find_value(RuleKind::Spending, RuleScope::default(), |value| match value {
            RuleContent::Spending(rule) => Some(rule.as_ref().clone()),
            _ => None,
        })
    }

    /// How often a village must publish its general affairs and finances.
    pub fn disclosure_intervals(&self) -> Result<ValueWithRuleRef<DisclosureIntervals>, RuleRefusal> {
        let found = self.find_value(RuleKind::Disclosure, RuleScope::default(), |value| match value {
            RuleContent::Disclosure(disclosure) => Some(*disclosure),
            _ => None,
        });
        self.require_rule(RuleKind::Disclosure, found)
    }

    /// The required composition of a representatives' meeting, if a rule sets one.
    pub fn required_representative_composition(
        &self,
        body: DecisionBody,
    ) -> Option<ValueWithRuleRef<RepresentativeComposition>> {
        self.find_value(RuleKind::Composition, body_scope(body), |value| match value {
            RuleContent::Composition(composition) => Some(*composition),
            _ => None,
        })
    }

    /// A representative's term of office in years, if a rule sets one.
    pub fn representative_term_years(&self, body: DecisionBody) -> Option<ValueWithRuleRef<u16>> {
        self.find_value(RuleKind::Term, body_scope(body), |value| match value {
            RuleContent::Term(years) => Some(*years),
            _ => None,
        })
    }

    /// The cost thresholds from which construction work needs approval or a tender, if a rule sets them.
    pub fn works_thresholds(&self) -> Option<ValueWithRuleRef<super::thresholds::ProjectCostThresholds>> {
        self.find_value(RuleKind::Thresholds, RuleScope::default(), |value| match value {
            RuleContent::Thresholds(rule) => Some(*rule),
            _ => None,
        })
    }

    /// The conditions under which an association counts as active, if a rule sets them.
    pub fn active_association_criteria(&self) -> Option<ValueWithRuleRef<ActiveAssociationCriteria>> {
        self.find_value(RuleKind::EffectiveCoverage, RuleScope::default(), |value| match value {
            RuleContent::EffectiveCoverage(conditions) => Some(*conditions),
            _ => None,
        })
    }

    /// The terms for levies, or `None` if the county has not confirmed any caps.
    pub fn levy_terms(&self) -> Option<ValueWithRuleRef<super::levy::LevyTerms>> {
        self.find_value(RuleKind::Levy, RuleScope::default(), |value| match value {
            RuleContent::Levy(terms) => Some(terms.as_ref().clone()),
            _ => None,
        })
    }

    /// The maximum number of surveys per household and quarter, if a rule sets one.
    pub fn max_surveys_per_quarter(&self) -> Option<ValueWithRuleRef<u16>> {
        self.find_value(RuleKind::SurveyLimit, RuleScope::default(), |value| match value {
            RuleContent::SurveyLimit(most) => Some(*most),
            _ => None,
        })
    }

    /// The percent of votes above which an office holder is appraised as incompetent. National law names none.
    pub fn appraisal_threshold(&self) -> Option<ValueWithRuleRef<u16>> {
        self.find_value(RuleKind::AppraisalThreshold, RuleScope::default(), |value| match value {
            RuleContent::AppraisalThreshold(percent) => Some(*percent),
            _ => None,
        })
    }

    /// Whether `day` is a working day, by the most local calendar of its year. An announced calendar takes precedence
    /// over a provisional one. Without any, only weekends and 1 January are days off.
    pub fn is_working_day(&self, day: Day) -> bool {
        match self.find_calendar(day.year()) {
            Some((_, calendar)) => calendar.is_working_day(day),
            None => day.weekday() <= 5 && (day.month(), day.day()) != (1, 1),
        }
    }

    /// Returns the last day of a `period` triggered on `event`. Counting starts on the following day (Civil Code art.
    /// 201).
    pub fn period_end(&self, event: Day, period: DeadlinePeriod) -> Day {
        let mut end = event;
        if period.working {
            let mut left = period.days;
            while left > 0 {
                end = end.plus_days(1);
                if self.is_working_day(end) {
                    left = left.saturating_sub(1);
                }
            }
            return end;
        }

        end = event.period_end(period.days);
        if period.forward {
            // No calendar has a hundred days off in a row; the bound stops a faulty one from looping forever.
            for _ in 0..100 {
                if self.is_working_day(end) {
                    break;
                }
                end = end.plus_days(1);
            }
        }
        end
    }
}

fn body_scope(body: DecisionBody) -> RuleScope {
    RuleScope { body: Some(body), ..RuleScope::default() }
}

/// The details that a page shows to cite the rule behind a decision.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RuleCitation {
    /// The title of the pack.
    pub pack: BilingualText,
    pub version: u32,
    /// The id of the rule.
    pub id: String,
    /// The rule's legal source.
    pub source: BilingualText,
    /// How well the source was verified.
    pub evidence: SourceReliability,
}

impl Rules {
    /// Builds the citation of `rule`; `None` if that exact pack text is not installed.
    pub fn build_citation(&self, rule: &RuleRef) -> Option<RuleCitation> {
        let (pack, rule) = self.find_rule(rule)?;
        Some(RuleCitation {
            pack: pack.title.clone(),
            version: pack.version,
            id: rule.id.clone(),
            source: rule.source.clone(),
            evidence: rule.evidence,
        })
    }
}
