//! Postings (public notices): the display of a resolution for a number of full days. A posting is never withdrawn, only
//! corrected, and its earlier texts stay visible.

use super::convocation::write_rule_audit_field;
use super::objection::{Objection, ObjectionState, ObjectionTarget};
use super::resolution::Resolution;
use crate::decide::steps::{PostingOnDay, PostingStep, ResolutionStep};
use crate::id::{CorrectionId, MatterId, PlaceId, PostingId, ResolutionId};
use crate::lifecycle::matter::{DecisionStageState, Matter, MatterRefusal};
use crate::public::{Public, SearchListing, SearchListingKind, SearchResultHeading};
use crate::record::{AuditFieldWriter, Auditable, DossierTextVisibility, EntityKind};
use crate::rules::{ObjectionPeriod, RuleRef, RuleRefusal, RulesInForce};
use crate::steps::Steps;
use crate::time::{Day, Timestamp};
use crate::wait::{PendingTask, PendingTaskAddressee, PendingTaskKind, Waits, never_waits};
use crate::{refusals, str_enum};
use uuid::Uuid;

str_enum! {
    /// The stored state of a public notice. Whether its period is over is computed from the date, never stored.
    pub enum PublicNoticeState = "posting-state" {
        /// On display.
        Up = "up",
        /// The paper notice was taken down after the posting period. Its web page stays.
        TakenDown = "taken_down",
    }
}

/// Maximum length of a posting's text, in characters.
pub const NOTICE_TEXT_CHARS_MAX: usize = 4_000;
/// Maximum length of the list of display locations, in characters.
pub const DISPLAY_LOCATIONS_CHARS_MAX: usize = 120;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PublicNotice {
    pub id: PostingId,
    pub matter: MatterId,
    pub place: PlaceId,
    pub resolution: ResolutionId,
    pub posted_on: Day,
    /// The last day of mandatory display; the paper may be taken down the day after.
    pub until: Day,
    /// The last day for objections, until 24:00.
    pub objections_until: Day,
    /// The current text, at most `NOTICE_TEXT_CHARS_MAX` characters.
    pub text: String,
    /// Where the paper is displayed, at most `DISPLAY_LOCATIONS_CHARS_MAX` characters.
    pub hangs_at: String,
    pub state: PublicNoticeState,
    /// The day on which the sheet was taken down.
    pub taken_down_on: Option<Day>,
    /// The number of corrections.
    pub corrections: u32,
    /// The rule that sets the posting period.
    pub posting_rule: RuleRef,
    /// The rule on objections, if any.
    pub objection_rule: Option<RuleRef>,
    pub created_at: Timestamp,
    pub version: i64,
}

/// One correction of a posting. The old text stays readable.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PublicNoticeCorrection {
    pub id: CorrectionId,
    pub posting: PostingId,
    pub matter: MatterId,
    /// The sequence number: 1 for the first correction, and so on.
    pub turn: u32,
    /// The text before the correction.
    pub before: String,
    /// The text after the correction.
    pub after: String,
    pub reason: String,
    /// Whether the correction changes the decision, a number, an amount, the responsible party or a deadline.
    pub substantial: bool,
    pub corrected_on: Day,
    /// The posting's last day before the correction.
    pub until_before: Day,
    /// The posting's last day after the correction. A substantial correction extends the period.
    pub until_after: Day,
    pub recorded_at: Timestamp,
}

refusals! {
    pub enum PublicNoticeRefusal {
        /// A resolution of the matter was never posted.
        NotPosted => Conflict("refusal-posting-not-posted"),
        /// Some objections have not been answered yet.
        Unanswered { objections: i64 } => Conflict("refusal-posting-unanswered").values(objections),
        /// The resolution is void.
        Void => Conflict("refusal-posting-void"),
        /// The posting date is before the resolution.
        BeforeResolved { resolved_on: Day } => Invalid("refusal-posting-before-resolved").field("posted_on").values(day = resolved_on),
        /// The date is in the future.
        DayToCome => Invalid("refusal-posting-day-to-come").field("posted_on"),
        /// The posting period is not over. A posting can be corrected but not withdrawn.
        NotOver { until: Day } => Conflict("refusal-posting-not-over").values(until),
        /// The corrected text equals the current text.
        SameText => Invalid("refusal-posting-same-text").field("text"),
        /// The text says something other than what was voted on.
        OtherSense => Invalid("refusal-posting-other-sense").field("text"),
        /// A correction needs a reason.
        NoReason => Invalid("refusal-posting-no-reason").field("reason"),
        /// The correction is dated before the posting.
        BeforePosted { posted_on: Day } => Invalid("refusal-posting-before-posted").field("corrected_on").values(day = posted_on),
    } wraps {
        /// The posting's matter refuses the change.
        Matter(MatterRefusal) where _ => field(None),
        /// No rule is in force on that day.
        Rule(RuleRefusal),
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PublicNoticeInput {
    pub text: String,
    pub hangs_at: String,
    /// The actual day on which the paper notice was put up.
    pub posted_on: Day,
}

/// Posts a resolution. `rules` are those in force on the day on which the paper was put up.
pub fn post_resolution_notice(
    resolution: &Resolution,
    hung: PublicNoticeInput,
    rules: &RulesInForce<'_>,
    today: Day,
    id: PostingId,
    now: Timestamp,
) -> Result<PublicNotice, PublicNoticeRefusal> {
    let PublicNoticeInput { text, hangs_at, posted_on } = hung;
    if !resolution.allows(ResolutionStep::Post) {
        return Err(PublicNoticeRefusal::Void);
    }
    if posted_on < resolution.resolved_on {
        return Err(PublicNoticeRefusal::BeforeResolved { resolved_on: resolution.resolved_on });
    }
    if posted_on > today {
        return Err(PublicNoticeRefusal::DayToCome);
    }
    let days = rules.decision_posting_days()?;
    let until = posted_on.period_end(days.value);

    // Nobody could object here before today, whenever the paper went up.
    let window = rules.objection_window();
    let objections_until =
        compute_objection_deadline(today, today.period_end(days.value), window.as_ref().map(|w| w.value));

    Ok(PublicNotice {
        id,
        matter: resolution.matter,
        place: resolution.place,
        resolution: resolution.id,
        posted_on,
        until,
        objections_until,
        text,
        hangs_at,
        state: PublicNoticeState::Up,
        taken_down_on: None,
        corrections: 0,
        posting_rule: days.rule,
        objection_rule: window.map(|w| w.rule),
        created_at: now,
        version: 1,
    })
}

/// Computes the last day for objections. Without a local rule they are accepted for the whole posting period, because
/// national law sets no deadline.
pub(crate) fn compute_objection_deadline(from: Day, until: Day, window: Option<ObjectionPeriod>) -> Day {
    match window {
        None | Some(ObjectionPeriod::WholePosting) => until,
        Some(ObjectionPeriod::Days(days)) => from.period_end(days),
    }
}

/// Corrects a posting's text, keeping the old one. A substantial correction restarts the period on the day of the
/// correction, so that everybody has the full period to read what was really decided
/// (docs/reference/postings.md). `rules` are those in force on that day.
#[expect(clippy::too_many_arguments, reason = "every fact of a correction is named")]
pub fn correct_public_notice(
    posting: &PublicNotice,
    text: String,
    reason: String,
    substantial: bool,
    corrected_on: Day,
    rules: &RulesInForce<'_>,
    id: CorrectionId,
    now: Timestamp,
) -> Result<(PublicNotice, PublicNoticeCorrection), PublicNoticeRefusal> {
    if text == posting.text {
        return Err(PublicNoticeRefusal::SameText);
    }
    if reason.trim().is_empty() {
        return Err(PublicNoticeRefusal::NoReason);
    }
    if corrected_on < posting.posted_on {
        return Err(PublicNoticeRefusal::BeforePosted { posted_on: posting.posted_on });
    }
    let mut next = PublicNotice { text, corrections: posting.corrections.saturating_add(1), ..posting.clone() };
    if substantial {
        next = next.restart(corrected_on, rules)?;
    }
    let correction = PublicNoticeCorrection {
        id,
        posting: posting.id,
        matter: posting.matter,
        turn: next.corrections,
        before: posting.text.clone(),
        after: next.text.clone(),
        reason,
        substantial,
        corrected_on,
        until_before: posting.until,
        until_after: next.until,
        recorded_at: now,
    };
    Ok((next, correction))
}

/// Moves the matter to the posted state, also after a substantial correction. A matter that is already posted is
/// unchanged.
pub fn mark_matter_posted(matter: &Matter) -> Result<Matter, MatterRefusal> {
    if matter.plan == DecisionStageState::Posted && matter.merged_into.is_none() {
        return Ok(matter.clone());
    }
    matter.advance_to_state(DecisionStageState::Posted)
}

/// A later resolution that falls before its posting leaves nothing to post, so the matter goes on from the postings of
/// those that stand.
pub fn resume_after_fallen_resolution(
    matter: &Matter,
    standing: &[Resolution],
    postings: &[PublicNotice],
) -> Option<Matter> {
    let is_posted = |resolution: &Resolution| postings.iter().any(|posting| posting.resolution == resolution.id);
    let has_nothing_to_post = matter.plan == DecisionStageState::Decided && standing.iter().all(is_posted);

    mark_matter_posted(matter).ok().filter(|_| has_nothing_to_post)
}

/// Moves the matter to `Disclosed` once every valid resolution was posted, every posting period is over, and every
/// objection is answered. The posting of a resolution voided by a recount is not enough.
pub fn mark_matter_disclosed(
    matter: &Matter,
    resolutions: &[Resolution],
    postings: &[PublicNotice],
    objections: &[Objection],
    today: Day,
) -> Result<Matter, PublicNoticeRefusal> {
    let standing = super::resolution::filter_valid_resolutions(resolutions);
    if standing.is_empty() {
        return Err(PublicNoticeRefusal::Void);
    }
    if !standing.iter().all(|resolution| postings.iter().any(|posting| posting.resolution == resolution.id)) {
        return Err(PublicNoticeRefusal::NotPosted);
    }
    if let Some(until) = postings.iter().map(|posting| posting.until).max().filter(|until| today <= *until) {
        return Err(PublicNoticeRefusal::NotOver { until });
    }
    // Count only objections to posted resolutions; an objection to a final account belongs to another stage of the
    // matter.
    let here =
        |one: &&Objection| one.state == ObjectionState::Waiting && matches!(one.against, ObjectionTarget::Posting(_));
    let waiting = objections.iter().filter(here).count();
    if waiting > 0 {
        return Err(PublicNoticeRefusal::Unanswered { objections: i64::try_from(waiting).unwrap_or(i64::MAX) });
    }
    Ok(matter.advance_to_state(DecisionStageState::Disclosed)?)
}

impl PublicNotice {
    /// Puts the paper back on display for a whole period from `day`. Periods already announced never get shorter.
    pub fn restart(&self, day: Day, rules: &RulesInForce<'_>) -> Result<Self, PublicNoticeRefusal> {
        let days = rules.decision_posting_days()?;
        let window = rules.objection_window();
        let until = day.period_end(days.value);
        let objections = compute_objection_deadline(day, until, window.as_ref().map(|w| w.value));

        Ok(Self {
            until: self.until.max(until),
            objections_until: self.objections_until.max(objections),
            posting_rule: days.rule,
            objection_rule: window.map(|w| w.rule),
            state: PublicNoticeState::Up,
            taken_down_on: None,
            ..self.clone()
        })
    }

    /// Whether the posting period is over on `today`.
    pub fn is_display_period_over(&self, today: Day) -> bool {
        today > self.until
    }
    pub fn accepts_objections_on(&self, day: Day) -> bool {
        self.posted_on <= day && day <= self.objections_until
    }
}

/// What became of a resolution after it was posted.
#[derive(Clone, Copy, Debug, Default)]
pub struct PostedResolutionState {
    /// Whether the numbers changed after the text was written.
    pub outdated: bool,
    /// Whether the committee agreed to an objection, and has not corrected the text since.
    pub owes_correction: bool,
    pub is_overturned: bool,
}

impl Waits for PublicNotice {
    type Known = PostedResolutionState;
    fn waits(&self, resolution: &PostedResolutionState) -> Vec<PendingTask> {
        let duty = |kind| {
            PendingTask::new_staff_task(kind, self.place)
                .with_matter(self.matter)
                .with_pending_since_day(self.posted_on)
        };
        let on = |day| PostingOnDay { posting: self, day, is_reopened: resolution.is_overturned };

        let must_correct = resolution.outdated || (resolution.owes_correction && !resolution.is_overturned);
        let mut waits = duty(PendingTaskKind::PostingCorrect).into_vec_if(must_correct);
        if on(self.objections_until).allows(PostingStep::Object)
            && self.taken_down_on.is_none_or(|day| day <= self.objections_until)
        {
            waits.push(
                PendingTask::new_participation_opportunity(
                    PendingTaskKind::PostingObject,
                    PendingTaskAddressee::Everybody,
                    self.place,
                    self.objections_until,
                )
                .with_matter(self.matter),
            );
        }
        waits
    }
}

impl Auditable for PublicNotice {
    const NOUN: EntityKind = EntityKind::Posting;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        vec![self.matter]
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_id("matter", self.matter);
        sheet.write_id("place", self.place);
        sheet.write_id("resolution", self.resolution);
        sheet.write_day("posted_on", self.posted_on);
        sheet.write_day("until", self.until);
        sheet.write_day("objections_until", self.objections_until);
        sheet.write_text_digest("text", &self.text);
        sheet.write_text_digest("hangs_at", &self.hangs_at);
        sheet.write_enum("state", self.state);
        sheet.write_optional_day("taken_down_on", self.taken_down_on);
        sheet.write_int("corrections", self.corrections);
        write_rule_audit_field(sheet, "posting_rule", Some(&self.posting_rule));
        write_rule_audit_field(sheet, "objection_rule", self.objection_rule.as_ref());
        sheet.write_timestamp("created_at", self.created_at);
    }
    fn shown(&self) -> DossierTextVisibility {
        DossierTextVisibility::Texts(&["text", "hangs_at"])
    }
}

impl Public for PublicNotice {
    fn public(&self) -> Option<SearchListing> {
        Some(
            SearchResultHeading::new(SearchListingKind::Posting, self.posted_on)
                .with_place(self.place)
                .into_child_listing(self.matter)
                .with_searchable_texts([&self.text]),
        )
    }
}

never_waits!(PublicNoticeCorrection);

impl Auditable for PublicNoticeCorrection {
    const NOUN: EntityKind = EntityKind::Correction;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        vec![self.matter]
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_id("posting", self.posting);
        sheet.write_id("matter", self.matter);
        sheet.write_int("turn", self.turn);
        sheet.write_text_digest("before", &self.before);
        sheet.write_text_digest("after", &self.after);
        sheet.write_text_digest("reason", &self.reason);
        sheet.write_bool("substantial", self.substantial);
        sheet.write_day("corrected_on", self.corrected_on);
        sheet.write_day("until_before", self.until_before);
        sheet.write_day("until_after", self.until_after);
        sheet.write_timestamp("recorded_at", self.recorded_at);
    }
    fn shown(&self) -> DossierTextVisibility {
        DossierTextVisibility::Texts(&["before", "after", "reason"])
    }
}

impl Public for PublicNoticeCorrection {
    fn public(&self) -> Option<SearchListing> {
        Some(SearchListing::new_part_of_parent(self.posting).with_searchable_texts([&self.reason]))
    }
}

#[cfg(test)]
mod tests {
    use super::super::trial::{self, demo_rules_on, fixed_now, national_rules_on, parse_day, test_id};
    use super::*;
    use crate::decide::resolution::ResolutionState;

    use crate::states;
    use crate::token::StrEnum;

    fn hung(on: &str) -> PublicNoticeInput {
        PublicNoticeInput { text: "决议".into(), hangs_at: "祠堂门口".into(), posted_on: parse_day(on) }
    }

    fn posted(on: &str) -> PublicNotice {
        post_resolution_notice(
            &trial::sample_resolution(),
            hung(on),
            &demo_rules_on(on),
            parse_day(on),
            test_id(90),
            fixed_now(),
        )
        .unwrap()
    }

    #[test]
    fn a_posting_hangs_fifteen_full_days_and_comes_down_on_the_sixteenth_after() {
        let posting = posted("2026-04-13");
        assert_eq!((posting.until, posting.objections_until), (parse_day("2026-04-28"), parse_day("2026-04-28")));
        assert_eq!(posting.posting_rule.id, "R-D-4-posting");
        for after in 0..=30 {
            let today = parse_day("2026-04-13").plus_days(after);
            assert_eq!(posting.is_display_period_over(today), after > 15, "{today}");
            assert_eq!(posting.accepts_objections_on(today), after <= 15, "{today}");
        }
    }

    #[test]
    fn a_sheet_hung_last_week_is_entered_with_its_true_day() {
        let entered = |on: &str| {
            post_resolution_notice(
                &trial::sample_resolution(),
                hung(on),
                &demo_rules_on(on),
                parse_day("2026-04-20"),
                test_id(90),
                fixed_now(),
            )
        };
        assert_eq!(entered("2026-04-13").unwrap().until, parse_day("2026-04-28"));
        assert_eq!(
            entered("2026-04-11"),
            Err(PublicNoticeRefusal::BeforeResolved { resolved_on: parse_day("2026-04-12") })
        );
        assert_eq!(entered("2026-04-21"), Err(PublicNoticeRefusal::DayToCome));
    }

    #[test]
    fn a_slip_of_the_pen_is_corrected_and_the_days_go_on() {
        let posting = posted("2026-04-13");
        let rules = demo_rules_on("2026-04-20");
        let (next, correction) = correct_public_notice(
            &posting,
            "决议，改一字".into(),
            "错字".into(),
            false,
            parse_day("2026-04-20"),
            &rules,
            test_id(95),
            fixed_now(),
        )
        .unwrap();
        assert_eq!((next.until, next.corrections), (posting.until, 1));
        assert_eq!((correction.before.as_str(), correction.after.as_str()), ("决议", "决议，改一字"));
        assert_eq!(correction.until_after, correction.until_before);
    }

    #[test]
    fn a_correction_of_substance_starts_the_days_anew_and_never_shortens_them() {
        let posting = posted("2026-04-13");
        let fix = |on: &str| {
            correct_public_notice(
                &posting,
                "赞成34".into(),
                "数错了".into(),
                true,
                parse_day(on),
                &demo_rules_on(on),
                test_id(95),
                fixed_now(),
            )
            .unwrap()
            .0
        };
        let next = fix("2026-04-20");
        assert_eq!((next.until, next.objections_until), (parse_day("2026-05-05"), parse_day("2026-05-05")));
        assert_eq!(fix("2026-04-13").until, parse_day("2026-04-28"));
        let down = PublicNotice {
            state: PublicNoticeState::TakenDown,
            taken_down_on: Some(parse_day("2026-04-29")),
            ..posting.clone()
        };
        let rules = demo_rules_on("2026-05-01");
        let (again, _) = correct_public_notice(
            &down,
            "赞成34".into(),
            "数错了".into(),
            true,
            parse_day("2026-05-01"),
            &rules,
            test_id(95),
            fixed_now(),
        )
        .unwrap();
        assert_eq!((again.state, again.until), (PublicNoticeState::Up, parse_day("2026-05-16")));
    }

    #[test]
    fn a_correction_needs_another_text_and_a_reason() {
        let posting = posted("2026-04-13");
        let fix = |text: &str, reason: &str, on: &str| {
            correct_public_notice(
                &posting,
                text.into(),
                reason.into(),
                false,
                parse_day(on),
                &demo_rules_on(on),
                test_id(95),
                fixed_now(),
            )
            .map(|_| ())
        };
        assert_eq!(fix("决议", "错字", "2026-04-20"), Err(PublicNoticeRefusal::SameText));
        assert_eq!(fix("别的", " ", "2026-04-20"), Err(PublicNoticeRefusal::NoReason));
        let early = fix("别的", "错字", "2026-04-12");
        assert_eq!(early, Err(PublicNoticeRefusal::BeforePosted { posted_on: parse_day("2026-04-13") }));
    }

    #[test]
    fn without_a_local_rule_one_may_object_as_long_as_it_hangs() {
        let on = "2026-04-13";
        let posting = post_resolution_notice(
            &trial::sample_resolution(),
            hung(on),
            &national_rules_on(on),
            parse_day(on),
            test_id(90),
            fixed_now(),
        )
        .unwrap();
        assert_eq!((posting.objections_until, posting.objection_rule), (posting.until, None));
        assert_eq!(
            compute_objection_deadline(parse_day(on), posting.until, Some(ObjectionPeriod::Days(5))),
            parse_day("2026-04-18")
        );
    }

    fn matter(plan: DecisionStageState) -> Matter {
        let number = crate::lifecycle::code::PublicNumber::parse("ZX-2026-017").unwrap();
        let place = trial::test_place();
        let open = crate::lifecycle::matter::create_public_matter(
            test_id(20),
            place,
            "西巷路",
            &[],
            number,
            parse_day("2026-04-01"),
        )
        .unwrap();
        Matter { plan, ..open }
    }

    fn objected(on: &str) -> Objection {
        let said = crate::decide::objection::ObjectionInput {
            audio: None,
            resident: None,
            channel: crate::decide::objection::ObjectionChannel::Paper,
            received_on: parse_day(on),
            text: "水往后墙排".into(),
        };
        crate::decide::objection::create_objection(
            &posted("2026-04-13"),
            said,
            &demo_rules_on(on),
            parse_day(on),
            test_id(100),
            fixed_now(),
        )
        .unwrap()
    }

    #[test]
    fn a_matter_hangs_out_from_its_decision_on() {
        assert_eq!(mark_matter_posted(&matter(DecisionStageState::Decided)).unwrap().plan, DecisionStageState::Posted);
        assert_eq!(mark_matter_posted(&matter(DecisionStageState::Posted)).unwrap().plan, DecisionStageState::Posted);
        assert_eq!(
            mark_matter_posted(&matter(DecisionStageState::Disclosed)).unwrap().plan,
            DecisionStageState::Posted
        );
        let early = MatterRefusal::OutOfOrder { from: DecisionStageState::Topic, to: DecisionStageState::Posted };
        assert_eq!(mark_matter_posted(&matter(DecisionStageState::Topic)), Err(early));
    }

    #[test]
    fn a_resolution_stands_disclosed_when_its_days_are_over_and_every_objection_is_answered() {
        let standing = matter(DecisionStageState::Posted);
        let postings = [posted("2026-04-13")];
        let on = |objections: &[Objection], today: &str| {
            mark_matter_disclosed(&standing, &[trial::sample_resolution()], &postings, objections, parse_day(today))
                .map(|matter| matter.plan)
        };
        assert_eq!(on(&[], "2026-04-28"), Err(PublicNoticeRefusal::NotOver { until: parse_day("2026-04-28") }));
        assert_eq!(on(&[], "2026-04-29"), Ok(DecisionStageState::Disclosed));
        let waiting = objected("2026-04-15");
        assert_eq!(
            on(std::slice::from_ref(&waiting), "2026-04-29"),
            Err(PublicNoticeRefusal::Unanswered { objections: 1 })
        );
        let stays = crate::decide::objection::ObjectionOutcome::Stays;
        let answered = crate::decide::objection::answer_objection(
            &waiting,
            "加暗沟".into(),
            stays,
            parse_day("2026-04-18"),
            parse_day("2026-04-18"),
        )
        .unwrap();
        assert_eq!(on(&[answered], "2026-04-29"), Ok(DecisionStageState::Disclosed));
    }

    #[test]
    fn a_void_resolution_discloses_nothing_and_one_that_never_hung_keeps_the_others_waiting() {
        let standing = matter(DecisionStageState::Posted);
        let (postings, today) = ([posted("2026-04-13")], parse_day("2026-05-10"));
        let on = |resolutions: &[Resolution]| {
            mark_matter_disclosed(&standing, resolutions, &postings, &[], today).map(|m| m.plan)
        };
        let void = Resolution {
            state: ResolutionState::Void,
            ground: crate::ground::Ground::Overturned,
            ..trial::sample_resolution()
        };
        assert_eq!(on(std::slice::from_ref(&void)), Err(PublicNoticeRefusal::Void));
        assert_eq!(on(&[]), Err(PublicNoticeRefusal::Void));
        let second = Resolution { id: test_id(71), ..trial::sample_resolution() };
        assert_eq!(on(&[trial::sample_resolution(), second]), Err(PublicNoticeRefusal::NotPosted));
        assert_eq!(
            on(&[trial::sample_resolution(), Resolution { id: test_id(71), ..void }]),
            Ok(DecisionStageState::Disclosed)
        );
    }

    #[test]
    fn a_void_resolution_is_not_posted() {
        let void = Resolution {
            state: ResolutionState::Void,
            ground: crate::ground::Ground::Overturned,
            ..trial::sample_resolution()
        };
        let on = "2026-04-13";
        let result =
            post_resolution_notice(&void, hung(on), &national_rules_on(on), parse_day(on), test_id(90), fixed_now());
        assert_eq!(result, Err(PublicNoticeRefusal::Void));
    }

    #[test]
    fn the_diagram_draws_what_a_posting_can_do() {
        let (first, on, rules) = (posted("2026-04-13"), parse_day("2026-04-29"), demo_rules_on("2026-04-29"));
        let at = |state| PublicNotice { state, ..first.clone() };
        let correct = |state, substance| {
            correct_public_notice(&at(state), "改".into(), "错".into(), substance, on, &rules, test_id(95), fixed_now())
                .map(|(one, _)| one.state)
        };
        let steps =
            states::collect_transitions(PublicNoticeState::ALL, &[&|s| correct(s, false), &|s| correct(s, true)]);
        let page = include_str!("../../../../docs/reference/postings.md");
        states::assert_matches_diagram(page, "posting", PublicNoticeState::ALL, PublicNoticeState::ALL, steps);
    }
}
