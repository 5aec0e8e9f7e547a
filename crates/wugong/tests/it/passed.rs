//! A matter as far as a passed motion: a need with its slip, sorted; an open topic; a meeting with its count. Made through `civic` and
//! `store`, for stories that begin where hands were counted.

use crate::town::Town;
use civic::decide::attendance::QuorumHeadcount;
use civic::decide::meeting::{self, Meeting, MeetingState};
use civic::decide::motion::{self, BallotMode, CastVoteTotals, Motion, MotionInput, MotionVoteCount, VoteCountInput};
use civic::decide::roll::{self, FrozenVoterRegister, PotentialVoter, VoteWeight};
use civic::decide::topic::{self, TopicForm};
use civic::id::{MatterId, PlaceId};
use civic::intake::answer::ReplyChannel;
use civic::intake::complaint::GovernmentLevel;
use civic::intake::need::{
    self, AffectedHouseholds, NameDisclosure, NewNeedInput, SubmissionChannel, TriageDecision, TriageForm,
};
use civic::lifecycle::code::{PublicNumber, ReceiptCode};
use civic::lifecycle::matter;
use civic::people::place::PlaceAbbreviation;
use civic::record::AuditVerb;
use civic::rules::{DecisionBody, MotionCategory, VoteCountingMode};
use civic::time::Day;

/// What a story begins with.
#[derive(Clone)]
pub struct Passed {
    /// The public number.
    pub number: String,
    /// The code on the first slip.
    pub code: String,
    pub matter: MatterId,
    pub meeting: Meeting,
    pub motion: Motion,
    pub count: MotionVoteCount,
}

impl Passed {
    fn put_vote(&self, deed: &mut store::UnitOfWork<'_, '_>, frozen: &FrozenVoterRegister) -> store::Result<()> {
        deed.insert(&self.meeting, AuditVerb::Close)?;
        store::decide::roll::insert_frozen_voter_list(deed, frozen)?;
        // The motion points to its count and the count to its motion: the motion goes in as it was put.
        deed.insert(&self.motion, AuditVerb::Count)?;
        deed.insert(&self.count, AuditVerb::Count)
    }
}

/// The words that the committee published of the first slip.
pub const PUBLIC_TEXT: &str = "西巷一下雨就淹，水排不出去";
/// The words of the motion.
pub const MOTION: &str = "修西巷水泥路180米，两边做排水沟，这期最多200万元，连同以后各期905万元。";

impl Town {
    /// A matter of 柳塆 about which `body` voted on that day: 48 households on the roll, 39 came, so many were in favour, two abstained.
    pub fn passed(&self, body: DecisionBody, held_on: &str, in_favour: i64) -> Passed {
        self.passed_in_words(body, held_on, in_favour, MOTION)
    }

    pub fn passed_in_words(&self, body: DecisionBody, held_on: &str, in_favour: i64, words: &str) -> Passed {
        let place = self.hamlet;
        let (now, today, held_on) = (self.now(), self.today(), Day::parse(held_on).unwrap());
        let raised = matter::create_matter_for_need(self.id(), place, today);
        let code = ReceiptCode::generate(&mut self.chance());
        let intake = NewNeedInput {
            desk: GovernmentLevel::Village,
            photo: None,
            point: None,
            category: None,
            door: need::NeedEntryPoint::Need,
            what: "一下雨巷子就淹",
            audio: None,
            place,
            spot: "西巷口",
            who: NameDisclosure::Surname,
            name: "陈秀英",
            resident: None,
            show_surname: true,
            help: None,
            reply: ReplyChannel::Slip,
            phone: "",
            affected: Some(AffectedHouseholds::Hamlet),
            via: SubmissionChannel::Visit,
            raised: None,
            survey: None,
            same_as: None,
        };
        let due = Some(need::ReplyDeadline { day: today.plus_years(10), rule: "test".to_owned() });
        let first = need::raise_need(self.id(), &raised, code, &intake, due, now, today).unwrap();
        let serial = u32::try_from(first.id.uuid().as_u64_pair().1 % 900_000).unwrap() + 1;
        let number = PublicNumber { abbreviation: PlaceAbbreviation::parse("ZX").unwrap(), year: today.year(), serial };
        let shown = number.to_string();
        let sorter = civic::people::account::create_staff_account(
            self.id(),
            &format!("sorter-{serial}"),
            "柳村官",
            self.village,
            today,
        )
        .unwrap();
        let form = TriageForm {
            handed: None,
            sorting: TriageDecision::SelfGovernance,
            title: "西巷水泥路",
            public_text: PUBLIC_TEXT,
            categories: &[matter::Category::Drainage],
            pressing: &[],
            owner: sorter.id,
            referred_to: "",
        };
        let (sorted, spine) = need::triage_need(&first, &raised, &form, Some(number), today).unwrap();
        let form =
            TopicForm {
                title: "西巷怎么修", background: "雨天淹水", affected_households: "", affected: "西巷12户"
            };
        let drafted = topic::create_draft_topic(self.id(), &spine, None, &form, today).unwrap();
        let (open, spine) = drafted.publish(&spine, today).unwrap();

        let (meeting, frozen, motion, count) = self.voted(body, place, spine.id, Some(&open), held_on, in_favour);
        let motion = Motion { text: words.into(), ..motion };
        let made = Passed { number: shown, code: code.to_digit_string(), matter: spine.id, meeting, motion, count };
        let written = made.clone();
        self.deed(move |deed| {
            deed.insert(&sorter, AuditVerb::Create)?;
            deed.insert(&spine, AuditVerb::Create)?;
            deed.insert(&sorted, AuditVerb::Create)?;
            deed.insert(&open, AuditVerb::Create)?;
            written.put_vote(deed, &frozen)
        });
        made
    }

    /// A second meeting on the same day passes a second motion of the same matter.
    pub fn passed_too(&self, first: &Passed) -> Passed {
        self.passed_again(first, first.meeting.held_on.unwrap(), MOTION)
    }

    pub fn passed_again(&self, first: &Passed, held_on: Day, words: &str) -> Passed {
        let (meeting, frozen, motion, count) =
            self.voted(DecisionBody::GroupMeeting, self.hamlet, first.matter, None, held_on, 35);
        let made = Passed { meeting, motion: Motion { text: words.into(), ..motion }, count, ..first.clone() };
        let second = made.clone();
        self.deed(move |deed| second.put_vote(deed, &frozen));
        made
    }

    fn voted(
        &self,
        body: DecisionBody,
        place: PlaceId,
        matter: MatterId,
        topic: Option<&topic::Topic>,
        held_on: Day,
        in_favour: i64,
    ) -> (Meeting, FrozenVoterRegister, Motion, MotionVoteCount) {
        let now = self.now();
        let rules = self.runtime.block_on(self.app.rules(self.county)).unwrap();
        let path = self.read(move |tx| store::people::place::ancestor_ids(tx, place));
        let in_force = rules.rules_in_force_at(&path, held_on);
        let mode = VoteCountingMode::Household;
        let draft = meeting::draft_formal_meeting(
            self.id(),
            place,
            vec![matter],
            (body, mode),
            "西巷水泥路".into(),
            false,
            now,
        )
        .unwrap();
        let called = Meeting { state: MeetingState::Convened, held_on: Some(held_on), ..draft };
        let candidate = || PotentialVoter {
            resident: self.id(),
            household: Some(self.id()),
            adult_from: held_on,
            area_cm2: None,
            from: held_on,
            until: None,
        };
        let households: Vec<PotentialVoter> = (0..48).map(|_| candidate()).collect();
        let (called, frozen) = roll::freeze_voter_register(&called, &households, self.id(), now).unwrap();
        let open = Meeting { state: MeetingState::Open, ..called };
        let wording = MotionInput {
            matter,
            topic: topic.map(|topic| topic.id),
            option: None,
            affair: None,
            item: MotionCategory::General,
            ballot_mode: BallotMode::Hands,
            text: MOTION.into(),
            mover: None,
            seconder: None,
            amends: None,
        };
        let put = motion::create_motion(&open, wording, self.id(), now).unwrap();
        let quorum = in_force.quorum(body, mode).unwrap();
        let room = QuorumHeadcount::new(
            VoteWeight::from_voter_count(48),
            VoteWeight::from_voter_count(39),
            VoteWeight::from_voter_count(39),
            quorum,
        );
        let tally = CastVoteTotals {
            in_favour: VoteWeight::from_voter_count(in_favour),
            against: VoteWeight::from_voter_count(37 - in_favour),
            abstained: VoteWeight::from_voter_count(2),
            invalid: VoteWeight::default(),
        };
        let counting = VoteCountInput {
            tally,
            teller: "熊桂香".into(),
            scrutineer: "杜国强".into(),
            on_paper_ballots: false,
            dissent: Some("怕水排到后墙".into()),
        };
        let (motion, count) = motion::record_first_vote_count(
            &open,
            &put,
            &room,
            VoteWeight::default(),
            counting,
            &in_force,
            self.id(),
            now,
        )
        .unwrap();
        (Meeting { state: MeetingState::Closed, ..open }, frozen, motion, count)
    }

    /// Counts the hands again, as the meeting's pages do, and lets the resolution follow.
    pub fn recounted(&self, passed: &Passed, in_favour: i64, reason: &str) -> MotionVoteCount {
        let rules = self.runtime.block_on(self.app.rules(self.county)).unwrap();
        let place = passed.meeting.place;
        let path = self.read(move |tx| store::people::place::ancestor_ids(tx, place));
        let in_force = rules.rules_in_force_at(&path, passed.meeting.held_on.unwrap());
        let tally = CastVoteTotals {
            in_favour: VoteWeight::from_voter_count(in_favour),
            against: VoteWeight::from_voter_count(37 - in_favour),
            ..passed.count.counting.tally
        };
        let counting = VoteCountInput { tally, ..passed.count.counting.clone() };
        let (now, id) = (self.now(), self.id());
        let (motion, count) = motion::recount_motion(
            &passed.meeting,
            &passed.motion,
            &passed.count,
            counting,
            reason.into(),
            &in_force,
            id,
            now,
        )
        .unwrap();
        let made = count.clone();
        let done = self.app.write_as_system(&self.app.county_by_id(self.county).unwrap(), move |deed| {
            deed.insert(&count, AuditVerb::Recount)?;
            deed.update(&motion, AuditVerb::Recount)?;
            app::decide::resolution::recount::apply_recount(deed, &count)
        });
        done.unwrap();
        made
    }
}
