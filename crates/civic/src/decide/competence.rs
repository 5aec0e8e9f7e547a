//! Competence: which body may decide a matter. The village committee answers a short questionnaire, and the rule packs
//! map the answers to a body.

use super::authorisation::Authorisation;
use super::convocation::MeetingNotice;
use super::meeting::{Meeting, MeetingKind};
use super::motion::Motion;
use super::prior_step::{self, MissingPriorStep, PriorStep};
use crate::id::{CompetenceId, MatterId, PlaceId};
use crate::lifecycle::matter::{DecisionStageState, Matter};
use crate::people::place::{Place, PlaceKind, PlaceLevel};
use crate::public::{Public, SearchListing};
use crate::record::{AuditFieldWriter, Auditable, DossierTextVisibility, EntityKind};
use crate::refusals;
use crate::rules::{
    BilingualText, DecisionBody, DecisionSubject, MotionCategory, PreliminaryStepBody, PreliminaryStepRule, RuleRef,
    RulesInForce, ValueWithRuleRef, VoteCountingMode,
};
use crate::stage::MatterKind;
use crate::time::Day;
use crate::token::StrEnum;
use crate::wait::never_waits;
use uuid::Uuid;

/// Maximum length of the reason given with the questionnaire's answers, in characters.
pub const COMPETENCE_REASON_CHARS_MAX: usize = 200;
/// Maximum number of times that the questions about one matter can be answered.
pub const ANSWER_ROUNDS_MAX: usize = 50;

/// Words for giving property away or out of hand: a backstop against a careless answer. The answers select the law, so
/// never add a word here.
const DISPOSAL_WORDS: &str =
    "出租 租给 租出 租赁 发包 承包 转包 转让 出让 流转 入股 出售 变卖 卖给 卖掉 拍卖 抵押 置换";
/// After such a word, these make it the name of a thing, as in 承包款 or 出租屋.
const NOUN_ENDINGS: [char; 4] = ['款', '费', '屋', '车'];

/// The committee's answers to the questions that select the deciding body.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DecidingBodyAnswers {
    /// The kind of issue (affair) that needs a decision.
    pub affair: DecisionSubject,
    /// Whether the matter concerns more than its own hamlet.
    pub whole_village: bool,
    /// Whether households are to give money or labour.
    pub levy: bool,
}

impl DecidingBodyAnswers {
    /// Whether it is about what one collective owns.
    pub const fn concerns_collective(self) -> bool {
        matches!(self.affair, DecisionSubject::CollectiveProperty | DecisionSubject::Distribution)
    }

    /// The category that every motion about the matter has, whatever its mover chose.
    pub const fn motion_category(self) -> MotionCategory {
        match self.affair {
            DecisionSubject::HamletProperty => MotionCategory::HamletProperty,
            _ => MotionCategory::General,
        }
    }

    /// The kinds of issue (affairs) that the deciding body must be entitled to decide.
    fn required_affairs(self) -> impl Iterator<Item = DecisionSubject> {
        [self.affair].into_iter().chain(self.levy.then_some(DecisionSubject::Levy))
    }
}

/// One round of the committee's answers about which body decides a matter. A correction adds a new round, and earlier
/// rounds stay public.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DecidingBodyAnswerRound {
    pub id: CompetenceId,
    pub matter: MatterId,
    /// The round number, starting at 1.
    pub round: u32,
    pub answers: DecidingBodyAnswers,
    pub reason: Option<String>,
    pub answered_on: Day,
}

refusals! {
    #[derive(Copy)]
    pub enum CompetenceAnswersRefusal {
        /// The matter is decided or closed.
        Settled => Conflict("refusal-competence-settled"),
        /// This kind of issue (affair) cannot be selected at the matter's place.
        NotAsked => Invalid("field-choose").field("affair"),
        /// No single body may decide both this kind of issue and a levy.
        TwoBodies => Invalid("refusal-competence-two-bodies").field("levy"),
        /// The submitted answers are the same as the current ones.
        Same => Conflict("refusal-competence-same"),
        /// A reason is required when correcting the answers, and when choosing a kind of issue that takes the decision
        /// away from the villagers.
        NoReason => Invalid("refusal-competence-no-reason").field("reason"),
        /// There are already `ANSWER_ROUNDS_MAX` rounds.
        TooOften => Conflict("refusal-competence-too-often"),
    }
}

refusals! {
    /// Why a body may not decide a matter. `matter` is the matter's public number, and `source` is the legal clause of
    /// `rule`.
    pub enum DecidingBodyRefusal {
        /// A different body, `lawful`, must decide this kind of affair.
        OtherAffair { matter: String, body: DecisionBody, affair: DecisionSubject, lawful: DecisionBody, source: BilingualText, rule: RuleRef }
            => Conflict("refusal-body-other-affair").values(matter, body, affair, lawful, source).rule(rule),
        /// The matter concerns people who are not entitled to vote in this meeting.
        OtherPeople { matter: String, body: DecisionBody, lawful: DecisionBody, source: BilingualText, rule: RuleRef }
            => Conflict("refusal-body-other-people").values(matter, body, lawful, source).rule(rule),
        /// Under the rules, no body at the matter's place may decide the matter.
        Nobody { matter: String, body: DecisionBody, source: BilingualText, rule: RuleRef }
            => Conflict("refusal-body-nobody").values(matter, body, source).rule(rule),
        /// Nobody is registered as a member of the body at the matter's place.
        NoMembers { matter: String, body: DecisionBody } => Conflict("refusal-body-no-members").values(matter, body),
        /// The assembly had not authorised its representatives to decide this kind of issue on that day.
        NotAuthorised { matter: String, affair: DecisionSubject, day: Day, source: BilingualText, rule: RuleRef }
            => Conflict("refusal-body-not-authorised").values(matter, affair, day, source).rule(rule),
        /// The law gives each member one vote on this matter, and the meeting counts households.
        NotByHousehold { matter: String, source: BilingualText, rule: RuleRef }
            => Conflict("refusal-body-not-by-household").values(matter, source).rule(rule),
        /// The meeting was called with less notice than this matter needs.
        ShortNotice { matter: String, days: u16, source: BilingualText, rule: RuleRef }
            => Conflict("refusal-body-short-notice").values(matter, days, source).rule(rule),
        /// Nobody has said what is to be decided.
        AffairUnasked { matter: String } => Conflict("refusal-body-affair-unasked").values(matter),
        /// The motion reads as if it disposed of property, and nobody has explained why it does not.
        OwnerUnasked { matter: String, word: String } => Conflict("refusal-body-owner-unasked").values(matter, word),
        /// The motion was counted before the matter was known to need a larger majority.
        OtherMajority { matter: String } => Conflict("refusal-body-other-majority").values(matter),
    }
}

/// The assembly's representatives at a village or community, and that place.
pub fn find_representatives(ancestors: &[Place]) -> Option<(DecisionBody, &Place)> {
    [DecisionBody::VillagersReps, DecisionBody::ResidentsReps]
        .into_iter()
        .find_map(|body| Some((body, find_meeting_place(body, ancestors)?)))
}

/// The place at which `body` meets about a matter, or `None` if no such body exists there. `ancestors` is the matter's place
/// and its ancestors, innermost first.
pub fn find_meeting_place(body: DecisionBody, ancestors: &[Place]) -> Option<&Place> {
    let own = ancestors.first();
    // What stays with a merged village is the business of its own collective.
    let village = ancestors.iter().find(|place| place.kind.level() == PlaceLevel::Village);
    let of_kind = |kind| village.filter(|place| place.kind == kind);
    match body {
        DecisionBody::GroupMeeting => {
            of_kind(PlaceKind::Village).and(own).filter(|place| place.kind.level() == PlaceLevel::Hamlet)
        }
        DecisionBody::VillagersAssembly | DecisionBody::VillagersReps => of_kind(PlaceKind::Village),
        // A collective outlives both a merger and the change to a 社区.
        DecisionBody::CollectiveAssembly | DecisionBody::CollectiveReps => {
            village.filter(|place| [place.kind, place.code.inferred_kind()].contains(&PlaceKind::Village))
        }
        DecisionBody::ResidentsAssembly | DecisionBody::ResidentsReps => of_kind(PlaceKind::Community),
        // Property owners meet per building or courtyard; for a matter that belongs to neither, they meet per
        // community.
        DecisionBody::OwnersAssembly => of_kind(PlaceKind::Community).and(own),
    }
}

/// Whether `body` meets at a place or in its hamlets.
pub fn meets_within(body: DecisionBody, ancestors: &[Place]) -> bool {
    // Groups meet wherever there are villagers.
    let body = if body == DecisionBody::GroupMeeting { DecisionBody::VillagersAssembly } else { body };
    find_meeting_place(body, ancestors).is_some()
}

fn find_rule_empowering_body(
    rules: &RulesInForce<'_>,
    ancestors: &[Place],
    answers: DecidingBodyAnswers,
    body: DecisionBody,
) -> Option<RuleRef> {
    // The owner decides on its property, whoever else uses it. A levy binds all who are concerned.
    let beyond_hamlet = answers.whole_village && (answers.affair != DecisionSubject::HamletProperty || answers.levy);
    let reaches =
        find_meeting_place(body, ancestors).is_some() && !(body == DecisionBody::GroupMeeting && beyond_hamlet);

    let covers = |affair| rules.decidable_subjects(body, affair).filter(|ruled| ruled.value.contains(&affair));
    let all = answers.required_affairs().all(|affair| covers(affair).is_some());
    covers(answers.affair).filter(|_| reaches && all).map(|ruled| ruled.rule)
}

/// The answers to "What is to be decided?" at a place. They include what only another body may decide, so that nobody
/// is pushed to a false answer.
pub fn list_selectable_affairs(rules: &RulesInForce<'_>, ancestors: &[Place]) -> Vec<DecisionSubject> {
    let has_body = |affair: &DecisionSubject| {
        let answers = DecidingBodyAnswers { affair: *affair, whole_village: true, levy: false };
        DecisionBody::ALL.iter().any(|body| find_rule_empowering_body(rules, ancestors, answers, *body).is_some())
    };

    DecisionSubject::ALL
        .iter()
        .copied()
        .filter(|affair| !matches!(affair, DecisionSubject::Levy | DecisionSubject::Distribution))
        .filter(has_body)
        .collect()
}

/// All data needed to determine which body decides a matter.
#[derive(Clone, Debug)]
pub struct DecidingBodyContext {
    /// The matter to decide. After a merge, this is the merge target.
    pub matter: Matter,
    /// The matter's place and its ancestors, innermost first.
    pub ancestors: Vec<Place>,
    /// Whether a matter of another place was merged into this one.
    pub joined: bool,
    /// Each set of answers that the committee gave about the deciding body, oldest first.
    pub rounds: Vec<DecidingBodyAnswerRound>,
    /// The assembly's authorisations that let its representatives decide certain issues.
    pub authorisations: Vec<Authorisation>,
    pub steps: Vec<PriorStep>,
    /// The bodies that have no registered members here. No page names one of them as the body to turn to.
    pub memberless: Vec<DecisionBody>,
    /// What one motion decides. It replaces the matter's affair while that motion is checked.
    pub motion_affair: Option<DecisionSubject>,
}

impl DecidingBodyContext {
    /// The latest answers. If there are none, defaults are derived from the matter's kind and place.
    pub fn current_answers(&self) -> DecidingBodyAnswers {
        let answers = self.find_matters_answers();
        DecidingBodyAnswers { affair: self.motion_affair.unwrap_or(answers.affair), ..answers }
    }

    fn find_matters_answers(&self) -> DecidingBodyAnswers {
        if let Some(last) = self.rounds.last() {
            // Treat the matter as village-wide if a matter from another hamlet was merged into it, possibly after the
            // answers were given.
            return DecidingBodyAnswers { whole_village: last.answers.whole_village || self.joined, ..last.answers };
        }
        let whole_village = self.joined || !self.can_concern_single_hamlet();
        let affair = match self.matter.kind {
            MatterKind::Works => DecisionSubject::Construction,
            // An agreement among the neighbours of one hamlet does not count as a village rule.
            MatterKind::Rule
                if self.joined || self.ancestors.first().is_none_or(|own| own.kind.level() != PlaceLevel::Hamlet) =>
            {
                DecisionSubject::Rules
            }
            MatterKind::Allocation if self.can_raise_levy() => DecisionSubject::CollectiveIncome,
            MatterKind::Rule | MatterKind::Allocation | MatterKind::Service => DecisionSubject::Other,
        };
        DecidingBodyAnswers { affair, whole_village, levy: false }
    }

    /// Whether the matter can concern one hamlet alone: only the hamlets of a village have a meeting of their own.
    pub fn can_concern_single_hamlet(&self) -> bool {
        find_meeting_place(DecisionBody::GroupMeeting, &self.ancestors).is_some()
    }

    /// Whether a levy (compulsory household contribution) is possible. Only villages can raise a levy.
    pub fn can_raise_levy(&self) -> bool {
        find_meeting_place(DecisionBody::VillagersAssembly, &self.ancestors).is_some()
    }

    /// Whether somebody must say what is to be decided before the matter goes on an agenda. A decided matter takes no
    /// answer, so only its motions are asked.
    pub fn lacks_answer(&self, rules: &RulesInForce<'_>) -> bool {
        self.rounds.is_empty()
            && self.can_change_answers()
            && !list_selectable_affairs(rules, &self.ancestors).is_empty()
    }

    pub fn check_is_answered(&self, rules: &RulesInForce<'_>) -> Result<(), Box<DecidingBodyRefusal>> {
        if self.lacks_answer(rules) {
            return Err(Box::new(DecidingBodyRefusal::AffairUnasked { matter: self.format_matter_number() }));
        }
        Ok(())
    }

    /// Whether the answers can still change. A resolution locks them until the matter is reopened.
    pub fn can_change_answers(&self) -> bool {
        self.matter.plan < DecisionStageState::Decided
    }

    /// Records a new set of answers about the deciding body. Answers to questions that do not apply at this place are
    /// ignored.
    pub fn record_answers(
        &self,
        rules: &RulesInForce<'_>,
        answers: DecidingBodyAnswers,
        reason: Option<String>,
        id: CompetenceId,
    ) -> Result<DecidingBodyAnswerRound, CompetenceAnswersRefusal> {
        let answers = DecidingBodyAnswers {
            affair: answers.affair,
            whole_village: answers.whole_village || self.joined || !self.can_concern_single_hamlet(),
            levy: answers.levy && self.can_raise_levy(),
        };
        if !self.can_change_answers() {
            return Err(CompetenceAnswersRefusal::Settled);
        }
        if !list_selectable_affairs(rules, &self.ancestors).contains(&answers.affair) {
            return Err(CompetenceAnswersRefusal::NotAsked);
        }
        if self.first_body_allowed_to_decide(rules, answers).is_none() {
            return Err(CompetenceAnswersRefusal::TwoBodies);
        }
        let last = self.rounds.last();
        // The same answers may get the reason that they lacked, which the words for leasing ask for.
        if last.is_some_and(|last| last.answers == answers && (last.reason.is_some() || reason.is_none())) {
            return Err(CompetenceAnswersRefusal::Same);
        }
        // Choosing one of these kinds of issue lets fewer people decide, so it needs a public reason.
        let narrows = matches!(
            answers.affair,
            DecisionSubject::CollectiveProperty | DecisionSubject::HamletProperty | DecisionSubject::CommonParts
        );
        if reason.is_none() && (narrows || last.is_some()) {
            return Err(CompetenceAnswersRefusal::NoReason);
        }
        if self.rounds.len() >= ANSWER_ROUNDS_MAX {
            return Err(CompetenceAnswersRefusal::TooOften);
        }
        let round = last.map_or(1, |last| last.round.saturating_add(1));
        Ok(DecidingBodyAnswerRound { id, matter: self.matter.id, round, answers, reason, answered_on: rules.day() })
    }

    /// The bodies that exist at the matter's place, the nearest first.
    pub fn available_bodies(&self) -> Vec<DecisionBody> {
        let mut bodies: Vec<DecisionBody> = DecisionBody::ALL
            .iter()
            .copied()
            .filter(|body| find_meeting_place(*body, &self.ancestors).is_some())
            .collect();
        bodies.sort_by_key(|body| *body != DecisionBody::GroupMeeting);
        bodies
    }

    fn first_body_allowed_to_decide(
        &self,
        rules: &RulesInForce<'_>,
        answers: DecidingBodyAnswers,
    ) -> Option<(DecisionBody, RuleRef)> {
        self.available_bodies()
            .into_iter()
            .find_map(|body| Some((body, find_rule_empowering_body(rules, &self.ancestors, answers, body)?)))
    }

    /// The rule, if any, that lets `body` decide the matter. A representatives' meeting may additionally need an
    /// authorisation.
    pub fn rule_allowing_body_to_decide(&self, rules: &RulesInForce<'_>, body: DecisionBody) -> Option<RuleRef> {
        find_rule_empowering_body(rules, &self.ancestors, self.current_answers(), body)
    }

    /// The authorisations that let the representatives decide the matter on `day`. The error is a kind of issue
    /// (affair) that none of them covers.
    pub fn covering_authorisations(&self, day: Day) -> Result<Vec<&Authorisation>, DecisionSubject> {
        let mut found: Vec<&Authorisation> = Vec::new();
        for affair in self.current_answers().required_affairs() {
            let covers = |one: &&Authorisation| one.is_in_force_on(day) && one.grant.affairs.contains(&affair);
            if !found.iter().any(covers) {
                found.push(self.authorisations.iter().find(covers).ok_or(affair)?);
            }
        }
        Ok(found)
    }

    /// Whether `body` consists of representatives who were authorised for the matter on some day. A meeting of that
    /// day can still be entered from paper.
    pub fn was_once_authorised(&self, rules: &RulesInForce<'_>, body: DecisionBody) -> bool {
        matches!(body, DecisionBody::VillagersReps | DecisionBody::ResidentsReps)
            && self.rule_allowing_body_to_decide(rules, body).is_some()
            && self.authorisations.iter().any(|given| self.covering_authorisations(given.grant.given_on).is_ok())
    }

    /// The required preliminary steps still missing before `body` may decide, on the day for which `rules` apply.
    pub fn missing_prior_steps(&self, rules: &RulesInForce<'_>, body: DecisionBody) -> Vec<MissingPriorStep> {
        let mut required = rules.required_preliminary_steps(body);
        if self.covering_authorisations(rules.day()).is_ok() {
            required.retain(|step| step.value.body != PreliminaryStepBody::Authorisation);
        }
        // A preliminary step that records an authorisation, whether linked or typed by hand, stops counting once the
        // authorisation is withdrawn.
        let withdrawn = |step: &PriorStep| {
            let covering =
                self.authorisations.iter().filter(|one| one.grant.affairs.contains(&self.current_answers().affair));
            step.taken.body == PreliminaryStepBody::Authorisation
                && covering.filter_map(|one| one.withdrawn_on).any(|end| step.taken.on < end && end <= rules.day())
        };
        let typed: Vec<PriorStep> =
            self.steps.iter().filter(|step| step.authorisation.is_none() && !withdrawn(step)).cloned().collect();
        prior_step::list_missing_steps(&required, &typed, rules.day())
    }

    /// Each step that an important matter needs before `body` decides, with the entered step that meets it.
    pub fn list_steps_if_important(
        &self,
        rules: &RulesInForce<'_>,
        body: DecisionBody,
    ) -> Vec<(ValueWithRuleRef<PreliminaryStepRule>, Option<&PriorStep>)> {
        let entered = prior_step::select_steps_valid_for_decision(&self.steps, rules.day());
        let find_entered = |asked: PreliminaryStepBody| {
            // A branch that proposes a matter has studied it.
            let meets = |taken| {
                taken == asked || (asked, taken) == (PreliminaryStepBody::FirstStudy, PreliminaryStepBody::Branch)
            };
            entered.iter().copied().find(|step| meets(step.taken.body))
        };

        let asked = rules.steps_for_important_matters(body);
        asked.into_iter().map(|step| (step.clone(), find_entered(step.value.body))).collect()
    }

    fn format_matter_number(&self) -> String {
        self.matter.number.as_ref().map(ToString::to_string).unwrap_or_default()
    }

    /// Refuses a way of counting for which the matter's category has no majority.
    pub fn check_counting_mode(
        &self,
        rules: &RulesInForce<'_>,
        body: DecisionBody,
        mode: VoteCountingMode,
    ) -> Result<(), Box<DecidingBodyRefusal>> {
        let item = self.current_answers().motion_category();
        let majority = |mode| rules.required_majority(body, mode, item);

        match (majority(mode), majority(VoteCountingMode::Person)) {
            (Err(_), Ok(ValueWithRuleRef { rule, .. })) => Err(Box::new(DecidingBodyRefusal::NotByHousehold {
                matter: self.format_matter_number(),
                source: rules.legal_source(&rule),
                rule,
            })),
            _ => Ok(()),
        }
    }

    /// Returns the category of a motion about the matter. The answers can change after a meeting was called, so its
    /// last notice is measured again.
    fn settle_motion_category(
        &self,
        rules: &RulesInForce<'_>,
        body: DecisionBody,
        chosen: MotionCategory,
        notice: Option<&MeetingNotice>,
    ) -> Result<MotionCategory, Box<DecidingBodyRefusal>> {
        let item = self.current_answers().motion_category();
        if item == MotionCategory::General {
            return Ok(if chosen == MotionCategory::HamletProperty { item } else { chosen });
        }

        if let Some(ValueWithRuleRef { value, rule }) = rules.notice_period_of_category(body, item)
            && notice.is_none_or(|made| made.call.held_on < made.call.notice_on.earliest_day_after_notice(value.days))
        {
            let source = rules.legal_source(&rule);
            let matter = self.format_matter_number();
            return Err(Box::new(DecidingBodyRefusal::ShortNotice { matter, days: value.days, source, rule }));
        }
        Ok(item)
    }

    /// Checks a motion against its matter's answers and against its own, and returns both as the motion keeps them.
    /// The matter's answers have already passed `check_body_may_decide`.
    pub fn settle_motion(
        &self,
        rules: &RulesInForce<'_>,
        meeting: &Meeting,
        notice: Option<&MeetingNotice>,
        motion: Motion,
    ) -> Result<Motion, Box<DecidingBodyRefusal>> {
        let Some(body) = meeting.sort.deciding_body() else { return Ok(motion) };
        let matters_item = self.settle_motion_category(rules, body, motion.item, notice)?;

        // A kit of an earlier release does not ask its motions.
        let Some(affair) = motion.affair else {
            if self.rounds.is_empty() {
                self.check_disposal_words(body, &motion.text)?;
            }
            return Ok(Motion {
                item: matters_item,
                affair: self.rounds.last().map(|last| last.answers.affair),
                ..motion
            });
        };

        let moved = self.with_motion_affair(affair);
        let item = moved.check_meeting_may_decide(rules, meeting, notice)?.max(matters_item);
        let is_explained = self.rounds.last().is_some_and(|last| last.reason.is_some());
        if item != MotionCategory::HamletProperty && !is_explained {
            self.check_disposal_words(body, &motion.text)?;
        }
        Ok(Motion { item, affair: Some(moved.current_answers().affair), ..motion })
    }

    /// The matter as a motion about `affair` would decide it.
    pub fn with_motion_affair(&self, affair: DecisionSubject) -> Self {
        // The question counts sharing proceeds among a collective's property, and only a plan tells them apart.
        let shares_proceeds = (self.current_answers().affair, affair)
            == (DecisionSubject::Distribution, DecisionSubject::CollectiveProperty);

        Self { motion_affair: (!shares_proceeds).then_some(affair), ..self.clone() }
    }

    /// Checks a meeting's body, its way of counting and its notice, and returns the category that the answers ask for.
    pub fn check_meeting_may_decide(
        &self,
        rules: &RulesInForce<'_>,
        meeting: &Meeting,
        notice: Option<&MeetingNotice>,
    ) -> Result<MotionCategory, Box<DecidingBodyRefusal>> {
        let MeetingKind::Formal { body, mode } = meeting.sort else { return Ok(MotionCategory::General) };

        self.check_body_may_decide(rules, body, meeting.place)?;
        self.check_counting_mode(rules, body, mode)?;
        self.settle_motion_category(rules, body, MotionCategory::General, notice)
    }

    /// A wrong answer would let a village's or a hamlet's simple majority decide on a collective's property.
    fn check_disposal_words(&self, body: DecisionBody, motion: &str) -> Result<(), Box<DecidingBodyRefusal>> {
        let has_simple_majority =
            matches!(body, DecisionBody::GroupMeeting | DecisionBody::VillagersAssembly | DecisionBody::VillagersReps);
        if !has_simple_majority || !self.can_change_answers() {
            return Ok(());
        }

        let title = self.matter.title.as_deref().unwrap_or_default();
        let has_verb = |text: &str, word: &str| text.split(word).skip(1).any(|rest| !rest.starts_with(NOUN_ENDINGS));
        let word = DISPOSAL_WORDS.split(' ').find(|word| has_verb(motion, word) || has_verb(title, word));
        word.map_or(Ok(()), |word| {
            Err(Box::new(DecidingBodyRefusal::OwnerUnasked {
                matter: self.format_matter_number(),
                word: word.to_owned(),
            }))
        })
    }

    /// Refuses a motion that was counted under a lower majority than the matter now needs.
    pub fn check_counted_category(&self, counted: MotionCategory) -> Result<(), Box<DecidingBodyRefusal>> {
        if [MotionCategory::General, counted].contains(&self.current_answers().motion_category()) {
            return Ok(());
        }
        Err(Box::new(DecidingBodyRefusal::OtherMajority { matter: self.format_matter_number() }))
    }

    /// Checks that `body`, meeting at the place `at`, may decide the matter on the day of `rules`.
    pub fn check_body_may_decide(
        &self,
        rules: &RulesInForce<'_>,
        body: DecisionBody,
        at: PlaceId,
    ) -> Result<(), Box<DecidingBodyRefusal>> {
        let answers = self.current_answers();
        // Pass if no rule says what this body may decide. It then has no quorum rule either, so its vote count is
        // refused anyway.
        let Some(own) = rules.decidable_subjects(body, answers.affair) else { return Ok(()) };
        let matter = self.format_matter_number();
        let merged =
            self.ancestors.first().filter(|own| own.became.is_some() && own.kind.level() == PlaceLevel::Village);
        let here = merged.map_or_else(|| self.ancestors.iter().any(|place| place.id == at), |own| own.id == at);
        if here && self.rule_allowing_body_to_decide(rules, body).is_some() {
            let lacks = |gap: &MissingPriorStep| {
                gap.step.body == PreliminaryStepBody::Authorisation && body.is_representative()
            };
            let gap = self.missing_prior_steps(rules, body).into_iter().find(lacks);
            let (Some(MissingPriorStep { rule, .. }), Err(affair)) = (gap, self.covering_authorisations(rules.day()))
            else {
                return Ok(());
            };
            let source = rules.legal_source(&rule);
            return Err(Box::new(DecidingBodyRefusal::NotAuthorised {
                matter,
                affair,
                day: rules.day(),
                source,
                rule,
            }));
        }
        let Some((lawful, rule)) = self.first_body_allowed_to_decide(rules, answers) else {
            return Err(Box::new(DecidingBodyRefusal::Nobody {
                matter,
                body,
                source: rules.legal_source(&own.rule),
                rule: own.rule,
            }));
        };
        if self.memberless.contains(&lawful) {
            return Err(Box::new(DecidingBodyRefusal::Nobody {
                matter,
                body,
                source: rules.legal_source(&own.rule),
                rule: own.rule,
            }));
        }
        let source = rules.legal_source(&rule);
        Err(Box::new(match answers.required_affairs().find(|affair| !own.value.contains(affair)) {
            Some(affair) => DecidingBodyRefusal::OtherAffair { matter, body, affair, lawful, source, rule },
            None => DecidingBodyRefusal::OtherPeople { matter, body, lawful, source, rule },
        }))
    }
}

never_waits!(DecidingBodyAnswerRound);

impl Auditable for DecidingBodyAnswerRound {
    const NOUN: EntityKind = EntityKind::Competence;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        vec![self.matter]
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_id("matter", self.matter);
        sheet.write_int("round", self.round);
        sheet.write_enum("affair", self.answers.affair);
        sheet.write_bool("whole_village", self.answers.whole_village);
        sheet.write_bool("levy", self.answers.levy);
        sheet.write_optional_text_digest("reason", self.reason.as_deref());
        sheet.write_day("answered_on", self.answered_on);
    }
    fn shown(&self) -> DossierTextVisibility {
        DossierTextVisibility::Texts(&["reason"])
    }
}

impl Public for DecidingBodyAnswerRound {
    fn public(&self) -> Option<SearchListing> {
        Some(SearchListing::new_part_of_parent(self.matter).with_searchable_texts(&self.reason))
    }
}
