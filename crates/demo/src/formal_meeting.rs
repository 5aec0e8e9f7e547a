//! Generates the demo's formal meetings (notice, frozen list of eligible voters, opening, count, closing) and what
//! follows: resolutions, public notices (postings) and objections.

use super::matter_run::MatterSimulation;
use super::sheet::StoredMedia;
use super::world::HouseholdWithMembers;
use super::write_queue::{ExpectAllowed, WriteQueue};
use anyhow::{Context, Result};
use civic::decide::attendance::{
    self, Attendance, AttendanceMode, AttendanceState, Attendee, QuorumHeadcount, VoterRegisterEntry,
};
use civic::decide::convocation::{self, MeetingNoticeInput, NoticeChannel};
use civic::decide::meeting::{self, Meeting, MeetingState};
use civic::decide::motion::{self, BallotMode, CastVoteTotals, Motion, MotionInput, MotionVoteCount, VoteCountInput};
use civic::decide::objection::{self, Objection, ObjectionChannel, ObjectionInput, ObjectionOutcome};
use civic::decide::posting::{self, PublicNotice, PublicNoticeCorrection, PublicNoticeInput};
use civic::decide::prior_step::{self, PriorStep, PriorStepDetails};
use civic::decide::resolution::{self, Resolution, ResolutionInput, ResolutionState};
use civic::decide::roll::{self, PotentialVoter, VoteWeight, VoterRegister, VoterRegisterRow};
use civic::id::{HouseholdId, PlaceId, ResidentId};
use civic::people::roll_import::RegisteredResident;
use civic::record::{Actor, AuditVerb};
use civic::rules::{Convener, DecisionBody, MotionCategory, PreliminaryStepBody, VoteCountingMode};
use civic::time::{Day, Timestamp};
use std::collections::{BTreeMap, BTreeSet};
use uuid::Uuid;

/// The state of a formal meeting while it is generated.
pub(super) struct MeetingSimulation {
    pub(super) meeting: Meeting,
    body: DecisionBody,
    mode: VoteCountingMode,
    /// The meeting's place and its ancestors.
    path: Vec<PlaceId>,
    roll: Option<(VoterRegister, Vec<VoterRegisterRow>)>,
    /// For each voting unit (person or household) on the roll, the people who may attend for it.
    units: BTreeMap<Uuid, VotingPersonOrHousehold>,
    attendance: Vec<Attendance>,
    /// For a meeting held on paper, the day on which it was entered into the system.
    entered: Option<Day>,
}

struct VotingPersonOrHousehold {
    household: Option<HouseholdId>,
    people: Vec<RegisteredResident>,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct MeetingPlan {
    pub(super) body: DecisionBody,
    pub(super) mode: VoteCountingMode,
    pub(super) notice: Day,
    /// The day of the meeting.
    pub(super) held: Day,
    /// The start time, in minutes after midnight.
    pub(super) minute: u16,
    /// For a meeting held on paper, the day on which it is entered into the system.
    pub(super) entered: Option<Day>,
    /// The reason for a shorter notice, if any.
    pub(super) ad_hoc: Option<&'static str>,
}

/// The votes that are not in favour. All other voters are in favour.
#[derive(Clone, Copy, Debug)]
pub(super) struct NonSupportingVoteCounts {
    pub(super) against: i64,
    pub(super) abstained: i64,
    /// The number of attendees who do not vote.
    pub(super) silent: i64,
    /// Whether the opponents' reasons are recorded.
    pub(super) dissent: bool,
}

impl MeetingSimulation {
    /// The number of voting units (persons or households) present.
    pub(super) fn present_voter_count(&self) -> i64 {
        let there = self.attendance.iter().filter(|a| a.state == AttendanceState::There).count();
        i64::try_from(there).unwrap_or(0)
    }

    /// Whether votes are weighted by floor area as well as by number.
    pub(super) fn is_area_weighted(&self) -> bool {
        self.mode == VoteCountingMode::Area
    }

    /// The `n` such that one in `n` attendees may vote against, abstain or not vote without the motion failing.
    pub(super) fn attendees_per_tolerable_dissenter(&self) -> i64 {
        // The collective's assembly needs two thirds of all its members in favour, so almost no attendee may dissent.
        if self.body == DecisionBody::CollectiveAssembly { 1000 } else { 8 }
    }

    /// Whether a body meets for the whole village rather than for one group.
    fn is_village_wide(body: DecisionBody) -> bool {
        body != DecisionBody::GroupMeeting
    }
}

impl MatterSimulation<'_> {
    /// Creates a draft meeting; no notice is given yet.
    pub(super) fn draft_meeting(&mut self, book: &mut WriteQueue, plan: MeetingPlan) -> Result<MeetingSimulation> {
        let (at, _) = self.advance_clock_to(plan.entered.unwrap_or(plan.notice), 8, 40);
        self.record_which_body_decides(book, plan.body)?;

        let place = self.meeting_place(MeetingSimulation::is_village_wide(plan.body));
        let title = format!("{}：{}", deciding_body_chinese_name(plan.body), self.story.title);
        let id = book.new_id(at);
        let on_paper = plan.entered.is_some();
        let meeting =
            meeting::draft_formal_meeting(id, place, vec![self.matter.id], (plan.body, plan.mode), title, on_paper, at)
                .allowed("a meeting")?;
        book.queue_insert(&meeting, AuditVerb::Create, self.committee_actor(), at);
        Ok(MeetingSimulation {
            meeting,
            body: plan.body,
            mode: plan.mode,
            path: self.village.place_path_of(place),
            roll: None,
            units: BTreeMap::new(),
            attendance: Vec::new(),
            entered: plan.entered,
        })
    }

    /// Records the steps that the county requires before `body` decides, one per day, ending before `until`.
    pub(super) fn record_prior_steps(
        &mut self,
        book: &mut WriteQueue,
        body: DecisionBody,
        until: Day,
    ) -> Result<Vec<PriorStep>> {
        let mut taken = Vec::new();
        let mut record = |book: &mut WriteQueue| self.take_required_steps(book, body, until).map(|steps| taken = steps);
        // A community's steps draw their own numbers, so that they change no village of the demo.
        if body == DecisionBody::ResidentsReps {
            book.run_with_isolated_rng_and_state(record)?;
        } else {
            record(book)?;
        }

        self.update_last_activity_time(book, self.world.when.timestamp_capped_at_now(until, 10, 0));
        Ok(taken)
    }

    fn take_required_steps(&mut self, book: &mut WriteQueue, body: DecisionBody, until: Day) -> Result<Vec<PriorStep>> {
        let steps = self.world.rules_in_force(&self.village.path, until).required_preliminary_steps(body);
        let mut taken = Vec::new();
        let many = i32::try_from(steps.len()).unwrap_or(0);
        for (number, step) in (0_i32..).zip(&steps) {
            let day = until.plus_days(number.saturating_sub(many));
            let (at, on) = self.advance_clock_to(day, 10, 0);
            let (eligible, present, in_favour) = match step.value.body {
                PreliminaryStepBody::Branch | PreliminaryStepBody::FirstStudy => (Some(5), Some(5), Some(5)),
                PreliminaryStepBody::TwoCommittees => (Some(8), Some(7), Some(7)),
                PreliminaryStepBody::MembersMeeting => (Some(31), Some(26), Some(24)),
                // For an authorisation only its scope and date matter; its vote counts belong to its own resolution.
                PreliminaryStepBody::Authorisation => (None, None, None),
            };
            let record = PriorStepDetails {
                body: step.value.body,
                on,
                eligible,
                present,
                in_favour,
                against: Some(present.unwrap_or(0).saturating_sub(in_favour.unwrap_or(0))),
                document: Some("会议记录本".to_owned()),
            };
            let id = book.new_id(at);
            let step = match record.body {
                PreliminaryStepBody::Authorisation => {
                    self.ensure_authorisation(book, at)?.to_decision_precondition(self.matter.id, id, at)
                }
                _ => prior_step::create_prior_step(self.matter.id, record, on, id, at)
                    .allowed("a step before a decision")?,
            };
            book.queue_insert(&step, AuditVerb::Create, self.committee_actor(), at);
            taken.push(step);
        }
        Ok(taken)
    }

    /// Calls a meeting and freezes its list of eligible voters (roll).
    pub(super) fn call_meeting(
        &mut self,
        book: &mut WriteQueue,
        gathering: &mut MeetingSimulation,
        plan: MeetingPlan,
    ) -> Result<()> {
        self.give_notice(book, gathering, plan, true)?;
        self.freeze_eligible_voter_list(book, gathering, plan.entered.unwrap_or(plan.notice))
    }

    /// Enters a meeting that was held on paper after a notice that was too short.
    pub(super) fn call_meeting_with_short_notice(
        &mut self,
        book: &mut WriteQueue,
        gathering: &mut MeetingSimulation,
        plan: MeetingPlan,
    ) -> Result<()> {
        self.give_notice(book, gathering, plan, false)
    }

    fn give_notice(
        &mut self,
        book: &mut WriteQueue,
        gathering: &mut MeetingSimulation,
        plan: MeetingPlan,
        in_time: bool,
    ) -> Result<()> {
        if let Some(topic) = &self.topic {
            topic.check_ready_for_decision(&self.options).allowed("a topic that can be decided")?;
        }
        let (at, today) = self.advance_clock_to(plan.entered.unwrap_or(plan.notice), 9, 0);
        let rules = self.world.rules_in_force(&gathering.path, plan.notice);
        let call = MeetingNoticeInput {
            convener: match plan.body {
                DecisionBody::GroupMeeting if book.draw.is_true_with_percent_chance(60) => Convener::GroupHead,
                DecisionBody::GroupMeeting | DecisionBody::VillagersAssembly | DecisionBody::VillagersReps => {
                    Convener::VillagersCommittee
                }
                DecisionBody::ResidentsAssembly | DecisionBody::ResidentsReps => Convener::ResidentsCommittee,
                DecisionBody::CollectiveAssembly | DecisionBody::CollectiveReps => Convener::CollectiveBoard,
                DecisionBody::OwnersAssembly => Convener::OwnersCommittee,
            },
            petition: None,
            notice_on: plan.notice,
            channels: vec![NoticeChannel::Board, NoticeChannel::Loudspeaker, NoticeChannel::Door],
            ad_hoc_reason: plan.ad_hoc.map(str::to_owned),
            also_told: plan.body == DecisionBody::OwnersAssembly,
            accounts_on: Some(plan.notice),
            held_on: plan.held,
            minute: plan.minute,
            venue: if MeetingSimulation::is_village_wide(plan.body) { "村部会议室" } else { "晒谷场" }.to_owned(),
            agenda: format!("{}。两个办法选一个。", self.story.title),
        };
        let id = book.new_id(at);
        let called = match in_time {
            true => convocation::convene_meeting(&gathering.meeting, call, &rules, today, id, at),
            false => convocation::record_meeting_with_short_notice(&gathering.meeting, call, &rules, today, id, at),
        };
        let (meeting, convocation) = called.allowed("calling a meeting")?;
        gathering.meeting = meeting;
        let actor = self.committee_actor();
        let verb = if in_time { AuditVerb::Convene } else { AuditVerb::Close };
        book.queue_update(&mut gathering.meeting, verb, actor, at);
        book.queue_insert(&convocation, AuditVerb::Convene, actor, at);
        self.update_last_activity_time(book, at);
        Ok(())
    }

    fn freeze_eligible_voter_list(
        &mut self,
        book: &mut WriteQueue,
        gathering: &mut MeetingSimulation,
        on: Day,
    ) -> Result<()> {
        let (at, _) = self.advance_clock_to(on, 9, 20);
        let held = gathering.meeting.held_on.context("the day of a meeting")?;
        gathering.units = self.list_eligible_voting_units(gathering.body, gathering.mode);
        let candidates: Vec<PotentialVoter> = gathering
            .units
            .values()
            .flat_map(|unit| &unit.people)
            .map(|listed| PotentialVoter {
                resident: listed.resident.id,
                household: listed.membership.household,
                adult_from: listed.resident.adult_from,
                area_cm2: listed.membership.area_cm2,
                from: listed.membership.from,
                until: listed.membership.until,
            })
            .collect();
        let (meeting, frozen) = roll::freeze_voter_register(&gathering.meeting, &candidates, book.new_id(at), at)
            .allowed("freezing a roll")?;
        gathering.meeting = meeting;
        let actor = self.committee_actor();
        book.queue_frozen_voter_list(&frozen, actor, at);
        book.queue_update(&mut gathering.meeting, AuditVerb::Change, actor, at);
        gathering.roll = Some((frozen.roll, frozen.rows));
        gathering.units.retain(|_, unit| {
            unit.people.retain(|listed| listed.resident.is_adult_on(held));
            !unit.people.is_empty()
        });
        Ok(())
    }

    /// The voting units (persons or households) on a body's roll, each with the people who may attend for it.
    fn list_eligible_voting_units(
        &self,
        body: DecisionBody,
        mode: VoteCountingMode,
    ) -> BTreeMap<Uuid, VotingPersonOrHousehold> {
        let by_home = |home: &HouseholdWithMembers| {
            (home.household.id.uuid(), new_voting_unit(Some(home.household.id), home.people.clone()))
        };
        let village = self.village;
        let one = |listed: &RegisteredResident| {
            (listed.resident.id.uuid(), new_voting_unit(listed.membership.household, vec![listed.clone()]))
        };
        match (body, mode) {
            (DecisionBody::GroupMeeting, VoteCountingMode::Household) => {
                self.hamlet.homes.iter().map(by_home).collect()
            }
            (DecisionBody::GroupMeeting, _) => {
                self.hamlet.homes.iter().flat_map(|home| &home.people).map(one).collect()
            }
            (DecisionBody::VillagersAssembly | DecisionBody::ResidentsAssembly, VoteCountingMode::Household) => {
                village.hamlets.iter().flat_map(|hamlet| &hamlet.homes).map(by_home).collect()
            }
            (DecisionBody::VillagersAssembly | DecisionBody::ResidentsAssembly, _) => {
                village.hamlets.iter().flat_map(|hamlet| &hamlet.homes).flat_map(|home| &home.people).map(one).collect()
            }
            (DecisionBody::VillagersReps | DecisionBody::ResidentsReps, _) => {
                village.representatives.iter().map(one).collect()
            }
            (DecisionBody::CollectiveAssembly | DecisionBody::CollectiveReps, _) => {
                village.collective.iter().map(one).collect()
            }
            (DecisionBody::OwnersAssembly, _) => village.owners.iter().map(one).collect(),
        }
    }

    pub(super) fn postpone_meeting(
        &mut self,
        book: &mut WriteQueue,
        gathering: &mut MeetingSimulation,
        on: Day,
        why: &str,
    ) -> Result<()> {
        let (at, _) = self.advance_clock_to(on, 11, 30);
        gathering.meeting =
            meeting::postpone_meeting(&gathering.meeting, why.to_owned()).allowed("putting a meeting off")?;
        book.queue_update(&mut gathering.meeting, AuditVerb::Postpone, self.committee_actor(), at);
        self.update_last_activity_time(book, at);
        Ok(())
    }

    pub(super) fn cancel_meeting(
        &mut self,
        book: &mut WriteQueue,
        gathering: &mut MeetingSimulation,
        on: Day,
        why: &str,
    ) -> Result<()> {
        let (at, _) = self.advance_clock_to(on, 11, 40);
        gathering.meeting =
            meeting::cancel_meeting(&gathering.meeting, why.to_owned()).allowed("calling a meeting off")?;
        book.queue_update(&mut gathering.meeting, AuditVerb::Cancel, self.committee_actor(), at);
        self.update_last_activity_time(book, at);
        Ok(())
    }

    /// Marks a meeting's notice as improperly given.
    pub(super) fn mark_notice_as_improper(
        &mut self,
        book: &mut WriteQueue,
        gathering: &mut MeetingSimulation,
        on: Day,
        why: &str,
    ) -> Result<()> {
        let (at, _) = self.advance_clock_to(on, 17, 30);
        gathering.meeting = meeting::mark_improperly_announced(&gathering.meeting, why.to_owned())
            .allowed("a notice that was missed")?;
        book.queue_update(&mut gathering.meeting, AuditVerb::Cancel, self.committee_actor(), at);
        self.update_last_activity_time(book, at);
        Ok(())
    }

    pub(super) fn postpone_informal_meeting(
        &mut self,
        book: &mut WriteQueue,
        talk: &mut Meeting,
        on: Day,
        why: &str,
    ) -> Result<()> {
        let (at, _) = self.advance_clock_to(on, 12, 10);
        *talk = meeting::postpone_meeting(talk, why.to_owned()).allowed("putting a talk off")?;
        book.queue_update(talk, AuditVerb::Postpone, self.village.facilitator.to_audit_actor(), at);
        self.update_last_activity_time(book, at);
        Ok(())
    }

    pub(super) fn cancel_informal_meeting(
        &mut self,
        book: &mut WriteQueue,
        talk: &mut Meeting,
        on: Day,
        why: &str,
    ) -> Result<()> {
        let (at, _) = self.advance_clock_to(on, 12, 20);
        *talk = meeting::cancel_meeting(talk, why.to_owned()).allowed("calling a talk off")?;
        book.queue_update(talk, AuditVerb::Cancel, self.village.facilitator.to_audit_actor(), at);
        self.update_last_activity_time(book, at);
        Ok(())
    }

    /// Opens the meeting and records attendance: `beyond` units more than the quorum (fewer, if negative).
    pub(super) fn open_meeting_with_attendance(
        &mut self,
        book: &mut WriteQueue,
        gathering: &mut MeetingSimulation,
        beyond: i64,
    ) -> Result<()> {
        let held = gathering.meeting.held_on.context("the day of a meeting")?;
        let minute = gathering.meeting.minute.unwrap_or(0);
        let (hour, minute) = (i8::try_from(minute / 60).unwrap_or(19), i8::try_from(minute % 60).unwrap_or(0));
        let (at, today) = match gathering.entered {
            Some(day) => self.advance_clock_to(day, 9, 40),
            None => self.advance_clock_to(held, hour, minute),
        };
        let (chair, recorder) = (self.village.committee.name.clone(), self.village.facilitator.name.clone());
        gathering.meeting =
            meeting::open_meeting(&gathering.meeting, chair, recorder, today, at).allowed("opening a meeting")?;
        book.queue_update(&mut gathering.meeting, AuditVerb::Open, self.committee_actor(), at);

        let world = self.world;
        let rules = world.rules_in_force(&gathering.path, held);
        let (roll, rows) = gathering.roll.as_ref().context("a roll")?;
        let quorum = rules.quorum(gathering.body, gathering.mode).allowed("the rule about who must be there")?;
        let needed = quorum.value.fraction.min_count_needed(roll.size.units);
        let many = usize::try_from(needed.saturating_add(beyond).clamp(0, roll.size.units)).unwrap_or(0);
        let coming = book.draw.sample_distinct_items(rows, many);
        let actor = self.village.facilitator.to_audit_actor();
        for (number, row) in (0_i64..).zip(&coming) {
            let unit = gathering.units.get(&row.unit).context("a unit of the roll")?;
            // Usually a household's first member attends; sometimes another adult stands in.
            let place = if book.draw.is_true_with_percent_chance(70) {
                0
            } else {
                book.draw.random_index_below(unit.people.len())
            };
            let listed = unit.people.get(place).context("somebody of the unit")?;
            let comer = Attendee {
                resident: Some(listed.resident.id),
                household: listed.membership.household,
                adult_from: listed.resident.adult_from,
                mandate: false,
                presence: AttendanceMode::There,
            };
            let came = at.plus_seconds(number.saturating_mul(20)).min(world.when.now);
            let seat = VoterRegisterEntry { row: *row, household: unit.household };
            let attendance = attendance::record_attendance(
                &gathering.meeting,
                roll,
                Some(seat),
                comer,
                None,
                &rules,
                book.new_id(came),
                came,
            )
            .allowed("an attendance")?;
            book.queue_insert(&attendance, AuditVerb::Attend, actor, came);
            gathering.attendance.push(attendance);
            self.advance_clock_if_later(came);
        }
        Ok(())
    }

    /// Marks `many` attendees as leaving before the vote.
    pub(super) fn record_departures(
        &mut self,
        book: &mut WriteQueue,
        gathering: &mut MeetingSimulation,
        many: usize,
    ) -> Result<()> {
        let (at, _) = self.advance_clock_four_minutes();
        for attendance in gathering.attendance.iter_mut().take(many) {
            *attendance =
                attendance::record_departure(&gathering.meeting, attendance, at).allowed("somebody who leaves")?;
            book.queue_update(attendance, AuditVerb::Attend, self.village.facilitator.to_audit_actor(), at);
        }
        Ok(())
    }

    /// Marks the last attendance as entered by mistake.
    pub(super) fn mark_attendance_mistaken(
        &mut self,
        book: &mut WriteQueue,
        gathering: &mut MeetingSimulation,
    ) -> Result<()> {
        let (at, _) = self.advance_clock_four_minutes();
        if let Some(attendance) = gathering.attendance.last_mut() {
            *attendance =
                attendance::mark_entered_by_mistake(&gathering.meeting, attendance).allowed("a mistaken attendance")?;
            book.queue_update(attendance, AuditVerb::Attend, self.village.facilitator.to_audit_actor(), at);
        }
        Ok(())
    }

    fn headcount(&self, gathering: &MeetingSimulation) -> Result<QuorumHeadcount> {
        let held = gathering.meeting.held_on.context("the day of a meeting")?;
        let rules = self.world.rules_in_force(&gathering.path, held);
        let quorum = rules.quorum(gathering.body, gathering.mode).allowed("the rule about who must be there")?;
        let (roll, rows) = gathering.roll.as_ref().context("a roll")?;
        Ok(QuorumHeadcount::from_attendances(roll, rows, &gathering.attendance, quorum))
    }

    /// Puts a motion for one of the topic's options to the vote.
    pub(super) fn put_motion_to_vote(
        &mut self,
        book: &mut WriteQueue,
        gathering: &MeetingSimulation,
        option: usize,
        ballot_mode: BallotMode,
    ) -> Result<Motion> {
        let (at, _) = self.advance_clock_four_minutes();
        let chosen = self.options.get(option);
        let text = match (option, self.story.options.get(option)) {
            (0, _) | (_, None) => self.story.resolution.clone(),
            (_, Some(choice)) => format!("{}。", choice.title),
        };
        let wording = MotionInput {
            matter: self.matter.id,
            topic: self.topic.as_ref().map(|topic| topic.id),
            option: chosen.map(|option| option.id),
            affair: Some(self.choose_affair(gathering.body)),
            item: MotionCategory::General,
            ballot_mode,
            text,
            mover: Some(self.village.committee.name.clone()),
            seconder: None,
            amends: None,
        };
        let motion = motion::create_motion(&gathering.meeting, wording, book.new_id(at), at).allowed("a motion")?;
        book.queue_insert(&motion, AuditVerb::Create, self.committee_actor(), at);
        Ok(motion)
    }

    pub(super) fn withdraw_motion(
        &mut self,
        book: &mut WriteQueue,
        gathering: &MeetingSimulation,
        motion: &mut Motion,
    ) -> Result<()> {
        let (at, _) = self.advance_clock_four_minutes();
        *motion = motion::withdraw_motion(&gathering.meeting, motion).allowed("taking a motion back")?;
        book.queue_update(motion, AuditVerb::End, self.committee_actor(), at);
        Ok(())
    }

    /// One attendee recuses themselves because of a conflict of interest.
    pub(super) fn recuse_attendee(
        &mut self,
        book: &mut WriteQueue,
        gathering: &MeetingSimulation,
        motion: &mut Motion,
    ) -> Result<()> {
        let (at, _) = self.advance_clock_four_minutes();
        let there = gathering.attendance.iter().rev().find(|a| a.state == AttendanceState::There);
        let unit = there.context("somebody who is there")?.unit;
        *motion = motion::recuse_unit(&gathering.meeting, motion, unit, true).allowed("standing back")?;
        book.queue_update(motion, AuditVerb::Attend, self.village.facilitator.to_audit_actor(), at);
        Ok(())
    }

    pub(super) fn count_votes(
        &mut self,
        book: &mut WriteQueue,
        gathering: &MeetingSimulation,
        motion: &mut Motion,
        hands: NonSupportingVoteCounts,
    ) -> Result<MotionVoteCount> {
        let (at, _) = self.advance_clock_four_minutes();
        let held = gathering.meeting.held_on.context("the day of a meeting")?;
        let rules = self.world.rules_in_force(&gathering.path, held);
        let room = self.headcount(gathering)?;
        let (recused, tally) = compute_vote_count(gathering, motion, hands);
        let counting = self.build_vote_count_input(tally, motion.ballot_mode, hands.dissent);
        let (counted, count) = motion::record_first_vote_count(
            &gathering.meeting,
            motion,
            &room,
            recused,
            counting,
            &rules,
            book.new_id(at),
            at,
        )
        .allowed("a count")?;
        *motion = counted;
        let actor = self.committee_actor();
        book.queue_insert(&count, AuditVerb::Count, actor, at);
        book.queue_update(motion, AuditVerb::Change, actor, at);
        Ok(count)
    }

    /// Recounts a motion with different numbers.
    #[expect(clippy::too_many_arguments, reason = "every fact of a recount is named")]
    pub(super) fn recount_votes(
        &mut self,
        book: &mut WriteQueue,
        gathering: &MeetingSimulation,
        motion: &mut Motion,
        last: &MotionVoteCount,
        hands: NonSupportingVoteCounts,
        on: Day,
        why: &str,
    ) -> Result<MotionVoteCount> {
        let (at, _) = self.advance_clock_to(on, 15, 10);
        let held = gathering.meeting.held_on.context("the day of a meeting")?;
        let rules = self.world.rules_in_force(&gathering.path, held);
        let (_, tally) = compute_vote_count(gathering, motion, hands);
        let counting = self.build_vote_count_input(tally, motion.ballot_mode, hands.dissent);
        let (counted, count) = motion::recount_motion(
            &gathering.meeting,
            motion,
            last,
            counting,
            why.to_owned(),
            &rules,
            book.new_id(at),
            at,
        )
        .allowed("a recount")?;
        *motion = counted;
        let actor = self.committee_actor();
        book.queue_insert(&count, AuditVerb::Recount, actor, at);
        book.queue_update(motion, AuditVerb::Change, actor, at);
        self.update_last_activity_time(book, at);
        Ok(count)
    }

    fn build_vote_count_input(&self, tally: CastVoteTotals, mode: BallotMode, dissent: bool) -> VoteCountInput {
        let (teller, watcher) = (&self.village.facilitator.name, &self.village.supervision.name);
        VoteCountInput {
            tally,
            teller: teller.clone(),
            // The teller and the scrutineer may have the same random name, so add a prefix to tell them apart.
            scrutineer: if teller == watcher { format!("监委会{watcher}") } else { watcher.clone() },
            on_paper_ballots: mode == BallotMode::Secret,
            dissent: dissent.then(|| self.story.dissent.join("；")).filter(|text| !text.is_empty()),
        }
    }

    /// Closes the meeting. Its matter counts as deliberated if there was a quorum.
    pub(super) fn close_meeting(
        &mut self,
        book: &mut WriteQueue,
        gathering: &mut MeetingSimulation,
        motions_open: usize,
    ) -> Result<()> {
        let (at, _) = self.advance_clock_four_minutes();
        let room = self.headcount(gathering)?;
        gathering.meeting =
            meeting::close_meeting(&gathering.meeting, &room, motions_open, at).allowed("closing a meeting")?;
        let actor = self.committee_actor();
        book.queue_update(&mut gathering.meeting, AuditVerb::Close, actor, at);
        if gathering.meeting.state == MeetingState::Closed {
            self.mirror_matter(book, self.matter.mark_discussed(), actor, at);
        }
        self.update_last_activity_time(book, at);
        Ok(())
    }

    /// Reconvenes a failed meeting as a new one, which needs its own notice.
    pub(super) fn reconvene(
        &mut self,
        book: &mut WriteQueue,
        failed: &MeetingSimulation,
        on: Day,
    ) -> Result<MeetingSimulation> {
        let (at, _) = self.advance_clock_to(on, 9, 0);
        let meeting =
            meeting::reconvene_meeting(&failed.meeting, book.new_id(at), at).allowed("taking a meeting up again")?;
        book.queue_insert(&meeting, AuditVerb::Create, self.committee_actor(), at);
        Ok(MeetingSimulation {
            meeting,
            body: failed.body,
            mode: failed.mode,
            path: failed.path.clone(),
            roll: None,
            units: BTreeMap::new(),
            attendance: Vec::new(),
            entered: None,
        })
    }

    pub(super) fn make_resolution(
        &mut self,
        book: &mut WriteQueue,
        gathering: &MeetingSimulation,
        motion: &Motion,
        count: &MotionVoteCount,
        taken: &[PriorStep],
    ) -> Result<Resolution> {
        let (at, _) = self.advance_clock_four_minutes();
        let held = gathering.meeting.held_on.context("the day of a meeting")?;
        let rules = self.world.rules_in_force(&gathering.path, held);
        let gaps = prior_step::list_missing_steps(&rules.required_preliminary_steps(gathering.body), taken, held);
        let resolved = ResolutionInput {
            sum: None,
            text: motion.text.clone(),
            who_acts: format!("{}，理事会", self.village.committee_name()),
            // Only the showcase village is so ambitious that some of its resolutions run late.
            deadline: Some(held.plus_days(if self.village.elder.is_some() { 60 } else { 90 })),
            effective_on: None,
        };
        let resolution = resolution::create_resolution_from_motion(
            &gathering.meeting,
            motion,
            count,
            &gaps,
            resolved,
            book.new_id(at),
            at,
        )
        .allowed("a resolution")?;
        let actor = self.committee_actor();
        book.queue_insert(&resolution, AuditVerb::Resolve, actor, at);
        self.came = Some((count.came.units, count.roll.units));
        self.mirror_matter(book, resolution::mark_matter_decided(&self.matter).ok(), actor, at);
        if let Some(topic) = &mut self.topic {
            book.mirror(topic, topic.mark_decided(resolution.resolved_on).ok(), actor, at);
        }

        Ok(resolution)
    }

    /// Certifies a resolution by attaching the photo of its signed paper sheet.
    pub(super) fn certify_resolution(
        &mut self,
        book: &mut WriteQueue,
        resolution: &mut Resolution,
        scan: &StoredMedia,
        on: Day,
    ) -> Result<()> {
        let (at, _) = self.advance_clock_to(on, 9, 50);
        let file = scan.queue_file_row(book, at);
        self.paper = Some(scan.clone());
        let (id, attempt) = (resolution.id, resolution.version);
        book.queue_unaudited_write(move |tx| store::decide::resolution::insert_scans(tx, id, attempt, &[file]));
        *resolution = resolution::certify_with_scans(resolution, vec![file]).allowed("the signed paper")?;
        book.queue_update(resolution, AuditVerb::Certify, self.committee_actor(), at);
        self.update_last_activity_time(book, at);
        Ok(())
    }

    /// Updates a resolution after a recount, and sends the matter back if the resolution becomes void.
    pub(super) fn apply_recount(
        &mut self,
        book: &mut WriteQueue,
        resolution: &mut Resolution,
        count: &MotionVoteCount,
    ) -> Result<()> {
        let (at, _) = self.advance_clock_four_minutes();
        *resolution = resolution::apply_recount(resolution, count).allowed("a recount behind a resolution")?;
        let actor = self.committee_actor();
        book.queue_update(resolution, AuditVerb::Recount, actor, at);
        if resolution.state == ResolutionState::Void { self.return_matter_to_meeting(book, at) } else { Ok(()) }
    }

    /// Sends the matter back to a meeting, because the decision is void or an objection was upheld.
    fn return_matter_to_meeting(&mut self, book: &mut WriteQueue, at: Timestamp) -> Result<()> {
        let actor = self.committee_actor();
        // A demo matter has only one resolution, so no valid one remains.
        let reverted = resolution::revert_matter_decision(&self.matter).allowed("another meeting")?;
        self.mirror_matter(book, Some(reverted), actor, at);
        if let Some(topic) = &mut self.topic {
            book.mirror(topic, topic.reopen().ok(), actor, at);
        }

        Ok(())
    }

    pub(super) fn post_resolution_notice(
        &mut self,
        book: &mut WriteQueue,
        gathering: &MeetingSimulation,
        resolution: &Resolution,
        count: &MotionVoteCount,
        on: Day,
    ) -> Result<PublicNotice> {
        let (at, today) = self.advance_clock_to(on, 10, 30);
        let rules = self.world.rules_in_force(&gathering.path, today);
        let text = self.resolution_notice_text(gathering, resolution, count);
        let hung =
            PublicNoticeInput {
                text, hangs_at: format!("{}公示栏，村部", self.hamlet.place.name), posted_on: today
            };
        let posting = posting::post_resolution_notice(resolution, hung, &rules, today, book.new_id(at), at)
            .allowed("a posting")?;
        let actor = self.committee_actor();
        book.queue_insert(&posting, AuditVerb::Post, actor, at);
        self.mirror_matter(book, posting::mark_matter_posted(&self.matter).ok(), actor, at);
        Ok(posting)
    }

    fn resolution_notice_text(
        &self,
        gathering: &MeetingSimulation,
        resolution: &Resolution,
        count: &MotionVoteCount,
    ) -> String {
        let tally = count.counting.tally;
        let unit = match gathering.mode {
            VoteCountingMode::Household => "户",
            VoteCountingMode::Person | VoteCountingMode::Area => "人",
        };
        format!(
            "{}定了：{}\n应到{}{unit}，到会{}{unit}；同意{}，不同意{}，弃权{}。\n谁来做：{}。",
            deciding_body_chinese_name(gathering.body),
            resolution.bare_text,
            count.roll.units,
            count.came.units,
            tally.in_favour.units,
            tally.against.units,
            tally.abstained.units,
            resolution.who_acts,
        )
    }

    /// Corrects a public notice (posting); the earlier text is kept.
    #[expect(clippy::too_many_arguments, reason = "every fact of a correction is named")]
    pub(super) fn correct_public_notice(
        &mut self,
        book: &mut WriteQueue,
        gathering: &MeetingSimulation,
        posting: &mut PublicNotice,
        on: Day,
        more: &str,
        why: &str,
        substantial: bool,
    ) -> Result<PublicNoticeCorrection> {
        let (at, today) = self.advance_clock_to(on, 14, 20);
        let rules = self.world.rules_in_force(&gathering.path, today);
        let text = format!("{}\n{more}", posting.text);
        let (corrected, correction) = posting::correct_public_notice(
            posting,
            text,
            why.to_owned(),
            substantial,
            today,
            &rules,
            book.new_id(at),
            at,
        )
        .allowed("a correction")?;
        *posting = corrected;
        let actor = self.committee_actor();
        book.queue_update(posting, AuditVerb::Correct, actor, at);
        book.queue_insert(&correction, AuditVerb::Create, actor, at);
        self.update_last_activity_time(book, at);
        Ok(correction)
    }

    pub(super) fn raise_objection(
        &mut self,
        book: &mut WriteQueue,
        gathering: &MeetingSimulation,
        posting: &PublicNotice,
        on: Day,
        channel: ObjectionChannel,
    ) -> Result<Objection> {
        let (at, today) = self.advance_clock_to(on, 18, 30);
        let rules = self.world.rules_in_force(&gathering.path, today);
        let text = match &self.story.objection {
            Some((text, _)) => text,
            None => "这个办法我家不方便，先听听别人怎么讲",
        };
        let resident: Option<ResidentId> = match channel {
            ObjectionChannel::Web | ObjectionChannel::Helper | ObjectionChannel::Said => {
                let home = self.hamlet.homes.first();
                home.and_then(|home| home.adults(today).next()).map(|listed| listed.resident.id)
            }
            ObjectionChannel::Phone | ObjectionChannel::Paper => None,
        };
        let objected = ObjectionInput { resident, channel, received_on: today, text: text.to_owned(), audio: None };
        let objection = objection::create_objection(posting, objected, &rules, today, book.new_id(at), at)
            .allowed("an objection")?;
        let actor = match channel {
            ObjectionChannel::Web => Actor::ANONYMOUS_OR_SYSTEM,
            ObjectionChannel::Helper => self.village.facilitator.to_audit_actor(),
            _ => self.village.supervision.to_audit_actor(),
        };
        book.queue_insert(&objection, AuditVerb::Object, actor, at);
        self.update_last_activity_time(book, at);
        Ok(objection)
    }

    pub(super) fn answer_objection(
        &mut self,
        book: &mut WriteQueue,
        objection: &mut Objection,
        outcome: ObjectionOutcome,
        on: Day,
    ) -> Result<()> {
        let (at, today) = self.advance_clock_to(on, 16, 15);
        let answer = match (outcome, &self.story.objection) {
            (ObjectionOutcome::ToMeeting, _) => "你说得有道理，这一条当时没有量清楚。先不动，重新开会再定。",
            (_, Some((_, answer))) => answer,
            (_, None) => "当天上门看过，路线不动，离你家墙脚留两米。你也说可以。",
        };
        *objection = objection::answer_objection(objection, answer.to_owned(), outcome, today, today)
            .allowed("the answer to an objection")?;
        let actor = self.committee_actor();
        book.queue_update(objection, AuditVerb::Answer, actor, at);
        self.update_last_activity_time(book, at);
        if outcome == ObjectionOutcome::ToMeeting { self.return_matter_to_meeting(book, at) } else { Ok(()) }
    }

    /// After the posting period, marks the resolution as disclosed and takes the posting down.
    pub(super) fn end_public_notice_period(
        &mut self,
        book: &mut WriteQueue,
        resolution: &Resolution,
        posting: &mut PublicNotice,
        objections: &[Objection],
    ) -> Result<()> {
        let (at, today) = self.advance_clock_to(posting.until.plus_days(1), 0, 10);
        let hung = std::slice::from_ref(&*posting);
        let made = std::slice::from_ref(resolution);
        self.matter =
            posting::mark_matter_disclosed(&self.matter, made, hung, objections, today).allowed("disclosure")?;
        book.queue_update(&mut self.matter, AuditVerb::Change, Actor::ANONYMOUS_OR_SYSTEM, at);
        Ok(())
    }

    /// Advances the matter's clock by four minutes.
    fn advance_clock_four_minutes(&mut self) -> (Timestamp, Day) {
        let at = self.last_event_at().plus_seconds(240).min(self.world.when.now);
        self.advance_clock_if_later(at);
        (at, self.world.when.zone.local_day_of(at))
    }
}

fn new_voting_unit(household: Option<HouseholdId>, people: Vec<RegisteredResident>) -> VotingPersonOrHousehold {
    VotingPersonOrHousehold { household, people }
}

/// The weight of the recused, and the tally of the other attendees. Everybody not counted in `hands` is in favour.
fn compute_vote_count(
    gathering: &MeetingSimulation,
    motion: &Motion,
    hands: NonSupportingVoteCounts,
) -> (VoteWeight, CastVoteTotals) {
    let recused: BTreeSet<Uuid> = motion.recused.iter().copied().collect();
    let weights: BTreeMap<Uuid, VoteWeight> = gathering
        .roll
        .iter()
        .flat_map(|(_, rows)| rows)
        .map(|row| (row.unit, row.to_vote_weight(gathering.mode)))
        .collect();
    let there = gathering.attendance.iter().filter(|a| a.state == AttendanceState::There);
    let (stood_back, voting): (Vec<_>, Vec<_>) = there.partition(|a| recused.contains(&a.unit));
    let weight = |a: &&Attendance| weights.get(&a.unit).copied().unwrap_or_default();
    let back = stood_back.iter().map(weight).fold(VoteWeight::default(), VoteWeight::plus);
    let mut tally = CastVoteTotals::default();
    for (number, weight) in (0_i64..).zip(voting.iter().map(weight)) {
        let part = if number < hands.against {
            &mut tally.against
        } else if number < hands.against.saturating_add(hands.abstained) {
            &mut tally.abstained
        } else if number < hands.against.saturating_add(hands.abstained).saturating_add(hands.silent) {
            continue;
        } else {
            &mut tally.in_favour
        };
        *part = part.plus(weight);
    }
    (back, tally)
}

/// The Chinese name of a body.
fn deciding_body_chinese_name(body: DecisionBody) -> &'static str {
    match body {
        DecisionBody::VillagersAssembly => "村民会议",
        DecisionBody::VillagersReps => "村民代表会议",
        DecisionBody::GroupMeeting => "村民小组会议",
        DecisionBody::ResidentsAssembly => "居民会议",
        DecisionBody::ResidentsReps => "居民代表会议",
        DecisionBody::CollectiveAssembly | DecisionBody::CollectiveReps => "成员大会",
        DecisionBody::OwnersAssembly => "业主大会",
    }
}
