//! Meetings and what hangs on them, on both engines: kept as they were made, found by matter and by place, and an edit is named.

use crate::ground::{Ground, NOW, deed, grounds};
use civic::decide::attendance::{
    self as attendance_rule, AttendanceMode, AttendanceRefusal, Attendee, QuorumHeadcount, VoterRegisterEntry,
};
use civic::decide::convocation::{MeetingNoticeInput, NoticeChannel, convene_meeting};
use civic::decide::meeting::{self as rule, InformalMeetingFormat, Meeting, MeetingState};
use civic::decide::motion::{self as motion_rule, BallotMode, CastVoteTotals, MotionInput, VoteCountInput};
use civic::decide::point::{self as point_rule, DiscussionPointOutcome};
use civic::decide::prior_step::{self as step_rule, PriorStepDetails};
use civic::decide::roll::{VoteWeight, freeze_voter_register};
use civic::id::{Id, MatterId, MeetingId, MotionId, PlaceId, RollId};
use civic::lifecycle::matter::create_matter_for_need;
use civic::people::household::Household;
use civic::people::membership::{Membership, MembershipBasis, MembershipKind};
use civic::people::place::{Place, PlaceAbbreviation, PlaceCode};
use civic::people::resident;
use civic::record::{AuditVerb, EntityKind};
use civic::rules::{
    Convener, DecisionBody, MotionCategory, NATIONAL_2026_TOML, Pack, PreliminaryStepBody, Rules, RulesInForce,
    VoteCountingMode,
};
use civic::time::Day;
use std::sync::LazyLock;
use store::decide::meeting::{self, UpcomingOrPastFilter};
use store::decide::{attendance, convocation, motion, motion_count, point, prior_step, roll};
use store::lifecycle::matter::PlaceListScope;
use store::record::verify::VerifyProblem;
use store::{Error, Result, Tx, UnauditedWriteReason, WriteOutcome, args};
use uuid::Uuid;

const VILLAGE: u128 = 3;
const HAMLET: u128 = 4;
const MATTER: u128 = 20;

fn id<T>(n: u128) -> Id<T> {
    Id::from(Uuid::from_u128(n))
}
fn day(text: &str) -> Day {
    Day::parse(text).unwrap()
}
fn write<T: Send + 'static>(ground: &Ground, f: impl Fn(&mut Tx<'_>) -> Result<WriteOutcome<T>> + Send + 'static) -> T {
    ground.db.write_blocking(ground.county, f).unwrap()
}
fn read<T: Send + 'static>(ground: &Ground, f: impl Fn(&mut Tx<'_>) -> Result<T> + Send + 'static) -> T {
    ground.db.read_blocking(ground.county, f).unwrap()
}
fn problems(ground: &Ground) -> Vec<VerifyProblem> {
    while ground.db.write_blocking(ground.county, store::record::seal::seal_pending).unwrap() > 0 {}
    store::record::verify::verify_county(&ground.db, ground.county).unwrap().problems
}
/// Puts it and its entry.
fn change<K: store::Entity>(ground: &Ground, noun: &K) {
    let noun = noun.clone();
    write(ground, move |tx| deed(tx, |deed| deed.update(&noun, AuditVerb::Change)));
}
fn keep<K: store::Entity>(ground: &Ground, noun: &K) {
    let noun = noun.clone();
    write(ground, move |tx| deed(tx, |deed| deed.insert(&noun, AuditVerb::Create)));
}

static LAW: LazyLock<Rules> =
    LazyLock::new(|| Rules::new(vec![Pack::parse(NATIONAL_2026_TOML).unwrap()], vec![]).unwrap());
fn law() -> RulesInForce<'static> {
    LAW.rules_in_force_at(&[], day("2026-04-12"))
}

fn put_place(ground: &Ground, n: u128, code: &str, letters: &str, parent: Option<u128>) {
    let code = PlaceCode::parse(code).unwrap();
    let new = Place {
        id: id(n),
        kind: code.inferred_kind(),
        code,
        name: format!("地方{n}"),
        abbreviation: PlaceAbbreviation::parse(letters),
        parent: parent.map(id),
        valid_from: day("2020-01-01"),
        valid_until: None,
        became: None,
        listed_name: None,
        phone: None,
        declines_cashbook: false,
        version: 1,
    };
    keep(ground, &new);
}

/// 6 households with an adult each in a hamlet, one of them with a child too, and a matter of that hamlet.
fn hamlets() -> Vec<Ground> {
    let grounds = grounds();
    for ground in &grounds {
        put_place(ground, 1, "429990000000", "JH", None);
        put_place(ground, 2, "429990101000", "GQ", Some(1));
        put_place(ground, VILLAGE, "429990101201", "ZX", Some(2));
        put_place(ground, HAMLET, "429990101201-H01", "", Some(VILLAGE));
        put_place(ground, 5, "429990101201-H02", "", Some(VILLAGE));
        for n in 100..106 {
            let place = id(HAMLET);
            let new = Household {
                id: id(n),
                place,
                label: format!("{n}号"),
                from: day("2020-01-01"),
                until: None,
                version: 1,
            };
            keep(ground, &new);
            put_person(ground, n + 100, n, "1980-01-01");
        }
        put_person(ground, 300, 100, "2030-01-01");
        let new = create_matter_for_need(id(MATTER), id(HAMLET), day("2026-03-09"));
        keep(ground, &new);
    }
    grounds
}

fn put_person(ground: &Ground, n: u128, of: u128, adult_from: &str) {
    let person = resident::create_resident(id(n), "葛长山", day(adult_from), day("2026-01-01")).unwrap();
    let member = Membership {
        id: id(n + 1000),
        resident: id(n),
        kind: MembershipKind::Villager,
        place: id(HAMLET),
        household: Some(id(of)),
        area_cm2: None,
        from: day("2020-01-01"),
        until: None,
        basis: MembershipBasis::Register,
        represents: Vec::new(),
        version: 1,
    };
    keep(ground, &person);
    keep(ground, &member);
}

fn draft(n: u128) -> Meeting {
    let sort = (DecisionBody::GroupMeeting, VoteCountingMode::Household);
    rule::draft_formal_meeting(id(n), id(HAMLET), vec![id(MATTER)], sort, "修西巷".into(), false, NOW).unwrap()
}

fn call() -> MeetingNoticeInput {
    MeetingNoticeInput {
        convener: Convener::VillagersCommittee,
        petition: None,
        notice_on: day("2026-04-01"),
        channels: vec![NoticeChannel::Board, NoticeChannel::Door],
        ad_hoc_reason: None,
        also_told: false,
        accounts_on: None,
        held_on: day("2026-04-12"),
        minute: 1170,
        venue: "葛家院子".into(),
        agenda: "修西巷".into(),
    }
}

/// A group meeting of six households, called, its roll frozen, opened; returns the meeting as it is in the store.
fn opened(ground: &Ground) -> Meeting {
    keep(ground, &draft(10));
    let (called, made) = convene_meeting(&draft(10), call(), &law(), day("2026-04-01"), id(30), NOW).unwrap();
    write(ground, move |tx| {
        deed(tx, |deed| {
            deed.insert(&made, AuditVerb::Create)?;
            deed.update(&called, AuditVerb::Change)?;
            let called = deed.get(called.id)?;
            let candidates = roll::list_candidates(deed.tx, called.place, MembershipKind::Villager)?;
            assert_eq!(candidates.len(), 7);
            let (called, frozen) = freeze_voter_register(&called, &candidates, id(40), NOW).unwrap();
            roll::insert_frozen_voter_list(deed, &frozen)?;
            deed.update(&called, AuditVerb::Change)?;
            let called = deed.get(called.id)?;
            let open = rule::open_meeting(&called, "葛".into(), "龙".into(), day("2026-04-12"), NOW).unwrap();
            deed.update(&open, AuditVerb::Change).map(drop)
        })
    });
    read(ground, |tx| tx.get::<MeetingId>(id(10)))
}

fn comes(ground: &Ground, n: u128) {
    write(ground, move |tx| {
        deed(tx, |deed| {
            let (at, frozen) = (deed.get::<MeetingId>(id(10))?, deed.get::<RollId>(id(40))?);
            let unit = Uuid::from_u128(n);
            let row = roll::find_voter_row(deed.tx, frozen.id, unit)?.unwrap();
            let who = roll::find_member(deed.tx, id(n + 100), MembershipKind::Villager, frozen.day)?.unwrap();
            let comer = Attendee {
                resident: Some(who.resident),
                household: who.household,
                adult_from: who.adult_from,
                mandate: false,
                presence: AttendanceMode::There,
            };
            let seat = VoterRegisterEntry { row, household: Some(id(n)) };
            let came =
                attendance_rule::record_attendance(&at, &frozen, Some(seat), comer, None, &law(), id(500 + n), NOW)
                    .unwrap();
            deed.insert(&came, AuditVerb::Create)?;
            meeting::lock_meeting_if_open(deed.tx, at.id)
        })
    });
}

#[test]
fn a_meeting_is_kept_from_its_call_to_its_count_and_read_as_it_was() {
    for ground in hamlets() {
        let open = opened(&ground);
        assert_eq!((open.state, open.version), (MeetingState::Open, 4), "{}", ground.name);
        let calls = read(&ground, |tx| convocation::list_by_meeting(tx, id(10)));
        assert_eq!(calls.len(), 1);
        assert_eq!(calls[0], convene_meeting(&draft(10), call(), &law(), day("2026-04-01"), id(30), NOW).unwrap().1);
        let (frozen, rows) = read(&ground, |tx| Ok((tx.get::<RollId>(id(40))?, roll::list_voter_rows(tx, id(40))?)));
        assert_eq!(frozen.size, VoteWeight::from_voter_count(6));
        assert!(frozen.matches_frozen_rows(&rows));
        for n in 100..105 {
            comes(&ground, n);
        }
        let sums = read(&ground, |tx| attendance::sum_by_voter_list(tx, id(40), false));
        assert_eq!((sums.came, sums.there), (VoteWeight::from_voter_count(5), VoteWeight::from_voter_count(5)));
        let here = read(&ground, |tx| attendance::list_by_voter_list(tx, id(40)));
        let quorum = law().quorum(DecisionBody::GroupMeeting, VoteCountingMode::Household).unwrap();
        let room = QuorumHeadcount::from_attendances(&frozen, &rows, &here, quorum);
        assert_eq!((room.came, room.there), (sums.came, sums.there));

        let wording = MotionInput {
            matter: id(MATTER),
            topic: None,
            option: None,
            affair: None,
            item: MotionCategory::General,
            ballot_mode: BallotMode::Hands,
            text: "修西巷水泥路".into(),
            mover: Some("理事会".into()),
            seconder: None,
            amends: None,
        };
        let put = motion_rule::create_motion(&open, wording, id(60), NOW).unwrap();
        let put = motion_rule::recuse_unit(&open, &put, Uuid::from_u128(100), true).unwrap();
        keep(&ground, &put);
        assert_eq!(read(&ground, |tx| tx.get::<MotionId>(id(60))), put);
        assert_eq!(read(&ground, |tx| motion::list_by_meeting(tx, id(10))), std::slice::from_ref(&put));
        assert_eq!(read(&ground, |tx| motion::count_pending(tx, id(10))), 1);
        // A recusal of who is not there weighs nothing; of who is there, one.
        assert_eq!(
            read(&ground, |tx| attendance::sum_recused_weight(tx, id(40), id(60), false)),
            VoteWeight::from_voter_count(1)
        );
        let tally = CastVoteTotals {
            in_favour: VoteWeight::from_voter_count(3),
            against: VoteWeight::from_voter_count(1),
            ..CastVoteTotals::default()
        };
        let counting = VoteCountInput {
            tally,
            teller: "熊".into(),
            scrutineer: "杜".into(),
            on_paper_ballots: false,
            dissent: Some("怕水排到后墙".into()),
        };
        let (counted, made) = motion_rule::record_first_vote_count(
            &open,
            &put,
            &room,
            VoteWeight::from_voter_count(1),
            counting,
            &law(),
            id(70),
            NOW,
        )
        .unwrap();
        let (twice, other) = (counted.clone(), made.clone());
        let (one, two) = (counted.clone(), made.clone());
        write(&ground, move |tx| {
            deed(tx, |deed| {
                deed.update(&one, AuditVerb::Change)?;
                deed.insert(&two, AuditVerb::Create)
            })
        });
        assert_eq!(read(&ground, |tx| motion_count::list_by_meeting(tx, id(10))), std::slice::from_ref(&made));
        assert_eq!(read(&ground, |tx| motion_count::list_by_matter(tx, id(MATTER))), [made]);
        assert_eq!(
            read(&ground, |tx| motion::list_by_matter_without_recusals(tx, id(MATTER))
                .and_then(|all| tx.get(all[0].id)))
            .recused,
            [Uuid::from_u128(100)]
        );
        // A second first count of the same motion loses, by the motion's version and by the count's turn.
        let late = ground
            .db
            .write_blocking(ground.county, move |tx| deed(tx, |deed| deed.update(&twice, AuditVerb::Change).map(drop)));
        assert_eq!(late, Err(Error::Clash), "{}", ground.name);
        let late = ground.db.write_blocking(ground.county, move |tx| {
            deed(tx, |deed| {
                deed.insert(&civic::decide::motion::MotionVoteCount { id: id(71), ..other.clone() }, AuditVerb::Create)
            })
        });
        assert_eq!(late, Err(Error::Clash), "{}", ground.name);
        assert_eq!(problems(&ground), [], "{}", ground.name);
    }
}

#[test]
fn a_household_sits_once_and_nothing_is_written_into_a_meeting_that_is_over() {
    for ground in hamlets() {
        let open = opened(&ground);
        comes(&ground, 100);
        let again = ground.db.write_blocking(ground.county, |tx| {
            deed(tx, |deed| {
                let there = attendance::find_by_voting_unit(deed.tx, id(40), Uuid::from_u128(100))?.unwrap();
                deed.insert(&civic::decide::attendance::Attendance { id: id(999), ..there.clone() }, AuditVerb::Create)
            })
        });
        assert_eq!(again, Err(Error::Clash), "{}", ground.name);
        let before = read(&ground, |tx| attendance::find_by_voting_unit(tx, id(40), Uuid::from_u128(100))).unwrap();
        let left = attendance_rule::record_departure(&open, &before, NOW).unwrap();
        change(&ground, &left);
        let sums = read(&ground, |tx| attendance::sum_by_voter_list(tx, id(40), false));
        assert_eq!((sums.came, sums.there), (VoteWeight::from_voter_count(1), VoteWeight::from_voter_count(0)));
        assert_eq!(read(&ground, |tx| attendance::count_per_meeting(tx, id(MATTER))), [(open.id, 1)]);
        // Whoever closes with a meeting that was read before the last one came looks again.
        let quorum = law().quorum(DecisionBody::GroupMeeting, VoteCountingMode::Household).unwrap();
        let room = QuorumHeadcount::new(
            VoteWeight::from_voter_count(6),
            VoteWeight::from_voter_count(1),
            VoteWeight::from_voter_count(0),
            quorum,
        );
        let stale = rule::close_meeting(&open, &room, 0, NOW).unwrap();
        let lost = ground
            .db
            .write_blocking(ground.county, move |tx| deed(tx, |deed| deed.update(&stale, AuditVerb::Change).map(drop)));
        assert_eq!(lost, Err(Error::Clash), "{}", ground.name);
        let fresh = read(&ground, |tx| tx.get::<MeetingId>(id(10)));
        let failed = rule::close_meeting(&fresh, &room, 0, NOW).unwrap();
        assert_eq!(failed.state, MeetingState::FailedQuorum);
        change(&ground, &failed);
        let over = ground.db.write_blocking(ground.county, |tx| {
            meeting::lock_meeting_if_open(tx, id(10))?;
            Ok(tx.commit_unaudited(UnauditedWriteReason::Nothing, ()))
        });
        assert_eq!(over, Err(Error::Clash), "{}", ground.name);
        // Taken up again once.
        let again = rule::reconvene_meeting(&read(&ground, |tx| tx.get::<MeetingId>(id(10))), id(11), NOW).unwrap();
        keep(&ground, &again);
        assert_eq!(read(&ground, |tx| meeting::find_reconvened_meeting(tx, id(10))).unwrap().id, again.id);
        let twice = Meeting { id: id(12), ..again };
        let twice =
            ground.db.write_blocking(ground.county, move |tx| deed(tx, |deed| deed.insert(&twice, AuditVerb::Create)));
        assert_eq!(twice, Err(Error::Clash), "{}", ground.name);
        assert_eq!(problems(&ground), [], "{}", ground.name);
    }
}

#[test]
fn who_comes_from_elsewhere_is_known_with_their_own_household() {
    for ground in hamlets() {
        let open = opened(&ground);
        let stranger = read(&ground, |tx| roll::find_member(tx, id(201), MembershipKind::Villager, day("2026-04-12")));
        let stranger = stranger.unwrap();
        assert_eq!(stranger.household, Some(id(101)));
        let (frozen, row) = read(&ground, |tx| {
            Ok((tx.get::<RollId>(id(40))?, roll::find_voter_row(tx, id(40), Uuid::from_u128(100))?.unwrap()))
        });
        let comer = Attendee {
            resident: Some(stranger.resident),
            household: stranger.household,
            adult_from: stranger.adult_from,
            mandate: false,
            presence: AttendanceMode::There,
        };
        let seat = VoterRegisterEntry { row, household: Some(id(100)) };
        let refused = attendance_rule::record_attendance(&open, &frozen, Some(seat), comer, None, &law(), id(1), NOW);
        assert!(matches!(refused, Err(AttendanceRefusal::NotOfHousehold { .. })));
        assert!(
            read(&ground, |tx| roll::find_member(tx, id(9999), MembershipKind::Villager, day("2026-04-12"))).is_none()
        );
        let people =
            read(&ground, |tx| roll::list_members(tx, id(VILLAGE), MembershipKind::Villager, day("2026-04-12")));
        assert_eq!(people.len(), 7);
        let names = read(&ground, |tx| roll::list_named_voter_rows(tx, id(40), VoteCountingMode::Household));
        assert!(names.iter().all(|named| named.name.as_deref().is_some_and(|n| n.ends_with('号'))));
        assert_eq!(read(&ground, |tx| roll::list_household_labels(tx, id(HAMLET))).len(), 6);
    }
}

#[test]
fn a_roll_of_many_households_is_written_whole() {
    for ground in hamlets() {
        for n in 106..150 {
            let place = id(HAMLET);
            let new = Household {
                id: id(n),
                place,
                label: format!("{n}号"),
                from: day("2020-01-01"),
                until: None,
                version: 1,
            };
            keep(&ground, &new);
            put_person(&ground, n + 100, n, "1980-01-01");
        }
        keep(&ground, &draft(10));
        write(&ground, |tx| {
            deed(tx, |deed| {
                let called = Meeting { state: MeetingState::Convened, held_on: Some(day("2026-04-12")), ..draft(10) };
                let candidates = roll::list_candidates(deed.tx, id(HAMLET), MembershipKind::Villager)?;
                let (called, frozen) = freeze_voter_register(&called, &candidates, id(40), NOW).unwrap();
                roll::insert_frozen_voter_list(deed, &frozen)?;
                deed.update(&called, AuditVerb::Change).map(drop)
            })
        });
        let (frozen, rows) = read(&ground, |tx| Ok((tx.get::<RollId>(id(40))?, roll::list_voter_rows(tx, id(40))?)));
        assert_eq!((frozen.size.units, rows.len()), (50, 50), "{}", ground.name);
        assert!(frozen.matches_frozen_rows(&rows));
        assert_eq!(problems(&ground), [], "{}", ground.name);
    }
}

#[test]
fn every_edit_of_a_meeting_by_hand_is_named() {
    let edits: &[(&'static str, EntityKind, &str)] = &[
        ("UPDATE roll_row SET weight = 2 WHERE county_id = $1 AND unit_id = $2", EntityKind::Roll, "digest"),
        (
            "DELETE FROM roll_row WHERE county_id = $1 AND unit_id <> $2 AND unit_id NOT IN (SELECT unit_id FROM attendance)",
            EntityKind::Roll,
            "digest",
        ),
        ("UPDATE roll SET digest = decode('00', 'hex') WHERE county_id = $1 AND id <> $2", EntityKind::Roll, "digest"),
        ("UPDATE roll SET units = 7 WHERE county_id = $1 AND id <> $2", EntityKind::Roll, "units"),
        ("DELETE FROM meeting_matter WHERE county_id = $1 AND meeting_id <> $2", EntityKind::Meeting, "matters"),
        ("UPDATE meeting SET state = 'closed' WHERE county_id = $1 AND id <> $2", EntityKind::Meeting, "state"),
        ("UPDATE attendance SET state = 'left' WHERE county_id = $1 AND unit_id = $2", EntityKind::Attendance, "state"),
        (
            "UPDATE convocation SET notice_on = '2026-03-01' WHERE county_id = $1 AND id <> $2",
            EntityKind::Convocation,
            "notice_on",
        ),
    ];
    for (sql, noun, field) in edits {
        for ground in hamlets() {
            opened(&ground);
            comes(&ground, 100);
            assert_eq!(problems(&ground), [], "{}", ground.name);
            // The one edit that both engines do not write alike; on SQLite a digest of another length.
            let here: &'static str = match (ground.name, sql.contains("decode")) {
                ("sqlite", true) => "UPDATE roll SET digest = zeroblob(32) WHERE county_id = $1 AND id <> $2",
                (_, true) => {
                    "UPDATE roll SET digest = decode(repeat('00', 32), 'hex') WHERE county_id = $1 AND id <> $2"
                }
                _ => sql,
            };
            write(&ground, move |tx| {
                assert!(tx.execute(here, args![Uuid::from_u128(100)])? > 0, "{here}");
                Ok(tx.commit_unaudited(UnauditedWriteReason::Index, ()))
            });
            let found = problems(&ground);
            assert!(
                found.iter().any(
                    |p| matches!(p, VerifyProblem::Altered { noun: n, fields, .. } if n == noun && fields == &[*field])
                ),
                "{here} on {}: {found:?}",
                ground.name
            );
        }
    }
}

#[test]
fn points_and_steps_are_kept_with_their_matter() {
    for ground in hamlets() {
        let talk = rule::draft_informal_meeting(id(11), id(HAMLET), vec![id(MATTER)], InformalMeetingFormat::Yard, NOW);
        let talk =
            rule::record_held_informal_meeting(&talk, day("2026-03-20"), "熊".into(), None, 1, day("2026-03-20"))
                .unwrap();
        keep(&ground, &talk);
        assert_eq!(read(&ground, |tx| tx.get::<MeetingId>(id(11))), talk);
        let said = point_rule::create_discussion_point(&talk, id(80), None, "水往哪里排".into(), NOW).unwrap();
        keep(&ground, &said);
        let taken = point_rule::assign_point_to_owner(&said, &talk, "水利站".into(), Some(day("2026-03-27"))).unwrap();
        let settled =
            point_rule::record_point_outcome(&taken, DiscussionPointOutcome::NotAdopted, Some("巷窄".into())).unwrap();
        change(&ground, &settled);
        let found = read(&ground, |tx| point::list_by_meeting(tx, id(11)));
        assert_eq!(found, [civic::decide::point::DiscussionPoint { version: 2, ..settled }]);
        assert_eq!(read(&ground, |tx| point::list_by_matter(tx, id(MATTER))), found);
        let taken = PriorStepDetails {
            body: PreliminaryStepBody::MembersMeeting,
            on: day("2026-03-28"),
            eligible: Some(12),
            present: Some(8),
            in_favour: Some(6),
            against: None,
            document: Some("第3号".into()),
        };
        let step = step_rule::create_prior_step(id(MATTER), taken, day("2026-04-01"), id(90), NOW).unwrap();
        keep(&ground, &step);
        assert_eq!(read(&ground, |tx| prior_step::list_by_matter(tx, id(MATTER))), [step]);
        assert_eq!(problems(&ground), [], "{}", ground.name);
    }
}

#[test]
fn meetings_are_listed_by_place_and_day_in_pages_and_drafts_by_nobody() {
    for ground in hamlets() {
        let place_of = |n: u128| if n.is_multiple_of(2) { id::<civic::id::PlaceTag>(HAMLET) } else { id(5) };
        for n in 10..22_u128 {
            let held_on = Some(day("2026-04-12").plus_days(i32::try_from(n).unwrap() / 2));
            let state = match n % 4 {
                0 => MeetingState::Convened,
                1 => MeetingState::Open,
                2 => MeetingState::Closed,
                _ => MeetingState::FailedNotice,
            };
            keep(&ground, &Meeting { place: place_of(n), state, held_on, ..draft(n) });
        }
        keep(&ground, &draft(30));
        let list = |within: PlaceListScope, when: UpcomingOrPastFilter| {
            let (mut found, mut after) = (Vec::new(), None);
            loop {
                let page = read(&ground, move |tx| meeting::list_announced(tx, within, when, after, 2));
                let Some(last) = page.last() else { break found };
                after = Some((last.meeting.held_on.unwrap(), last.meeting.id));
                found.extend(page.iter().map(|line| line.meeting.id.uuid().as_u128()));
            }
        };
        let (village, first): (PlaceId, _) = (id(VILLAGE), day("2026-04-12"));
        assert_eq!(
            list(PlaceListScope::Village(village), UpcomingOrPastFilter::ToCome(first)),
            [12, 13, 16, 17, 20, 21],
            "{}",
            ground.name
        );
        assert_eq!(list(PlaceListScope::Near(id(HAMLET), village), UpcomingOrPastFilter::ToCome(first)), [12, 16, 20]);
        assert_eq!(list(PlaceListScope::Township(id(2)), UpcomingOrPastFilter::Past(first)), [19, 18, 15, 14, 11, 10]);
        assert_eq!(list(PlaceListScope::Near(id(5), village), UpcomingOrPastFilter::Past(first)), [19, 15, 11]);
        assert_eq!(list(PlaceListScope::County, UpcomingOrPastFilter::Past(first)).len(), 6);
        // What was called and never kept is no longer to come when its day is over.
        let later = day("2026-04-21");
        assert_eq!(list(PlaceListScope::Village(village), UpcomingOrPastFilter::ToCome(later)), [20, 21]);
        assert_eq!(
            list(PlaceListScope::County, UpcomingOrPastFilter::Past(later)),
            [19, 18, 17, 16, 15, 14, 13, 12, 11, 10]
        );
        let hand = read(&ground, |tx| meeting::list_draft_and_postponed(tx, id(VILLAGE), None, 10));
        assert_eq!(hand.iter().map(|line| line.meeting.id.uuid().as_u128()).collect::<Vec<_>>(), [30]);
        let of_matter = read(&ground, |tx| meeting::list_by_matter(tx, id::<civic::id::MatterTag>(MATTER)));
        assert_eq!(of_matter.len(), 13);
        let none: Vec<Meeting> = read(&ground, |tx| meeting::list_by_matter(tx, MatterId::from(Uuid::from_u128(777))));
        assert_eq!(none, []);
        let _: Option<RollId> = of_matter[0].roll;
    }
}
