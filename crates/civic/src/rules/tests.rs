#![allow(
    clippy::unwrap_used,
    clippy::indexing_slicing,
    clippy::as_conversions,
    clippy::panic,
    reason = "a test may stop at the first surprise"
)]

use super::*;
use crate::decide::trial::rules_of_every_body;
use crate::id::PlaceId;
use crate::refusal::Refuse;
use crate::time::Day;
use crate::token::StrEnum;
use uuid::Uuid;

fn day(text: &str) -> Day {
    Day::parse(text).unwrap()
}

fn place(n: u128) -> PlaceId {
    PlaceId::from(Uuid::from_u128(n))
}

fn national() -> Rules {
    Rules::new(vec![Pack::parse(NATIONAL_2026_TOML).unwrap()], vec![]).unwrap()
}

/// County 1, with the demo overlay in force from 2026-01-01.
fn demo() -> Rules {
    let packs = vec![Pack::parse(NATIONAL_2026_TOML).unwrap(), Pack::parse(DEMO_LOCAL_PACK_TOML).unwrap()];
    Rules::new(packs, vec![activation("demo-county", 1, "2026-01-01")]).unwrap()
}

fn activation(pack: &str, at: u128, from: &str) -> PackActivation {
    PackActivation { pack: pack.into(), version: 1, place: place(at), from: day(from), until: None }
}

/// An overlay of one rule.
fn overlay(name: &str, rule: &str) -> Pack {
    let head = format!(
        "pack = \"{name}\"\nversion = 1\nsort = \"overlay\"\njurisdiction = \"x\"\ntitle = {{ zh = \"x\", en = \"x\" }}\n"
    );
    Pack::parse(&format!(
        "{head}[[rule]]\nid = \"X\"\n{rule}\nvalid_from = \"2026-01-01\"\nsource = {{ zh = \"x\", en = \"x\" }}\nevidence = \"D\"\n"
    ))
    .unwrap()
}

fn posting(name: &str, days: u16) -> Pack {
    overlay(name, &format!("kind = \"posting\"\nvalue = {{ days = {days} }}\nunit = \"day\""))
}

#[test]
fn national_law_alone_answers_everything_that_the_program_must_know() {
    assert_eq!(national().check_national_rules_complete(day("2026-01-01")), Ok(()));
    assert!(matches!(
        Rules::default().check_national_rules_complete(day("2026-01-01")),
        Err(RulesError::Missing { .. })
    ));
}

#[test]
fn without_any_single_needed_rule_the_program_does_not_start() {
    let whole = Pack::parse(NATIONAL_2026_TOML).unwrap();
    let needed = [
        RuleKind::Quorum,
        RuleKind::Decision,
        RuleKind::Posting,
        RuleKind::Disclosure,
        RuleKind::AdultAge,
        RuleKind::Notice,
    ];
    for (i, rule) in whole.rules.iter().enumerate() {
        let mut pack = whole.clone();
        pack.rules.remove(i);
        let complete = Rules::new(vec![pack], vec![]).unwrap().check_national_rules_complete(day("2026-06-01"));
        if needed.contains(&rule.kind) {
            assert!(complete.is_err(), "{}", rule.id);
        } else {
            assert_eq!(complete, Ok(()), "{}", rule.id);
        }
    }
}

#[test]
fn before_the_law_begins_there_is_no_rule_and_the_answer_says_so() {
    let rules = national();
    let before = rules.rules_in_force_at(&[], day("2025-12-31"));
    let refusal = before.quorum(DecisionBody::VillagersAssembly, VoteCountingMode::Household).unwrap_err();
    assert_eq!(refusal, RuleRefusal::Missing { kind: RuleKind::Quorum, day: day("2025-12-31") });
    assert_eq!(refusal.key(), "refusal-rule-missing");
    assert!(
        rules
            .rules_in_force_at(&[], day("2026-01-01"))
            .quorum(DecisionBody::VillagersAssembly, VoteCountingMode::Household)
            .is_ok()
    );
}

#[test]
fn only_first_hand_national_rules_are_in_force_without_activation() {
    let mut packs = vec![Pack::parse(NATIONAL_2026_TOML).unwrap(), Pack::parse(DEMO_LOCAL_PACK_TOML).unwrap()];
    packs.extend(EXAMPLE_PACKS.iter().map(|(file, text)| Pack::parse(text).unwrap_or_else(|e| panic!("{file}: {e}"))));
    let rules = Rules::new(packs, vec![]).unwrap();
    let here = rules.rules_in_force_at(&[place(1)], day("2026-06-01"));
    assert!(
        here.list_effective_rules()
            .iter()
            .all(|l| l.pack.sort == PackCategory::National && l.rule.evidence == SourceReliability::V1)
    );
    assert_eq!(here.need_reply_period(), None);
    assert_eq!(here.objection_window(), None);
    assert_eq!(here.required_preliminary_steps(DecisionBody::VillagersAssembly), []);
    assert_eq!(here.notice_period(DecisionBody::VillagersReps), None);
}

#[test]
fn every_example_can_be_activated_and_says_what_it_is() {
    for (file, text) in EXAMPLE_PACKS {
        let pack = Pack::parse(text).unwrap();
        assert_eq!(pack.sort, PackCategory::Example, "{file}");
        let name = pack.name.clone();
        let rules =
            Rules::new(vec![Pack::parse(NATIONAL_2026_TOML).unwrap(), pack], vec![activation(&name, 1, "2026-03-01")]);
        let rules = rules.unwrap_or_else(|e| panic!("{file}: {e}"));
        assert!(
            rules
                .rules_in_force_at(&[place(1)], day("2026-06-01"))
                .list_effective_rules()
                .iter()
                .any(|l| l.pack.name == name),
            "{file}"
        );
    }
}

#[test]
fn the_lawful_numbers_stand_as_the_law_has_them() {
    let rules = national();
    let law = rules.rules_in_force_at(&[], day("2026-04-12"));
    let half = ThresholdFraction { num: 1, den: 2, strict: true };
    let two_thirds = ThresholdFraction { num: 2, den: 3, strict: false };
    let quorum = |body, mode| law.quorum(body, mode).unwrap().value;
    let decision = |body, mode, item| law.required_majority(body, mode, item).unwrap().value;

    assert_eq!(quorum(DecisionBody::VillagersAssembly, VoteCountingMode::Person).fraction, half);
    assert_eq!(quorum(DecisionBody::VillagersAssembly, VoteCountingMode::Household).fraction, two_thirds);
    assert_eq!(quorum(DecisionBody::VillagersReps, VoteCountingMode::Person).fraction, two_thirds);
    assert_eq!(quorum(DecisionBody::GroupMeeting, VoteCountingMode::Person).fraction, two_thirds);
    assert_eq!(quorum(DecisionBody::GroupMeeting, VoteCountingMode::Household).fraction, two_thirds);
    assert_eq!(quorum(DecisionBody::ResidentsAssembly, VoteCountingMode::Person).fraction, half);
    assert_eq!(quorum(DecisionBody::ResidentsAssembly, VoteCountingMode::Household).fraction, half);
    assert_eq!(quorum(DecisionBody::ResidentsReps, VoteCountingMode::Person).fraction, two_thirds);
    assert_eq!(quorum(DecisionBody::CollectiveAssembly, VoteCountingMode::Person).fraction, two_thirds);
    let owners = quorum(DecisionBody::OwnersAssembly, VoteCountingMode::Area);
    assert_eq!(
        (owners.fraction, owners.counted, owners.measure),
        (two_thirds, VoteShareBase::TakingPart, VoteShareMeasure::NumberAndArea)
    );

    for body in [
        DecisionBody::VillagersAssembly,
        DecisionBody::VillagersReps,
        DecisionBody::GroupMeeting,
        DecisionBody::ResidentsAssembly,
        DecisionBody::ResidentsReps,
    ] {
        for mode in body.allowed_counting_modes() {
            let share = decision(body, *mode, MotionCategory::General);
            assert_eq!((share.fraction, share.of), (half, VoteShareBase::Present), "{body:?}");
        }
    }
    let members = decision(DecisionBody::CollectiveAssembly, VoteCountingMode::Person, MotionCategory::General);
    assert_eq!((members.fraction, members.of), (two_thirds, VoteShareBase::Roll));
    let others = decision(DecisionBody::CollectiveAssembly, VoteCountingMode::Person, MotionCategory::NonMemberRights);
    assert_eq!(
        (others.fraction, others.of),
        (ThresholdFraction { num: 3, den: 4, strict: false }, VoteShareBase::Roll)
    );
    let owners = decision(DecisionBody::OwnersAssembly, VoteCountingMode::Area, MotionCategory::General);
    assert_eq!(
        (owners.fraction, owners.of, owners.measure),
        (half, VoteShareBase::TakingPart, VoteShareMeasure::NumberAndArea)
    );
    let special = decision(DecisionBody::OwnersAssembly, VoteCountingMode::Area, MotionCategory::OwnersSpecial);
    assert_eq!(
        (special.fraction, special.of),
        (ThresholdFraction { num: 3, den: 4, strict: false }, VoteShareBase::TakingPart)
    );

    let notice = |body| law.notice_period(body).map(|n| (n.value.days, n.value.ad_hoc));
    assert_eq!(notice(DecisionBody::VillagersAssembly), Some((10, true)));
    assert_eq!(notice(DecisionBody::ResidentsAssembly), Some((10, true)));
    assert_eq!(notice(DecisionBody::CollectiveAssembly), Some((10, false)));
    assert_eq!(notice(DecisionBody::OwnersAssembly), Some((15, false)));
    assert_eq!(notice(DecisionBody::VillagersReps), None);
    assert_eq!(notice(DecisionBody::GroupMeeting), None);

    assert_eq!(law.decision_posting_days().unwrap().value, 15);
    assert_eq!(law.disclosure_intervals().unwrap().value, DisclosureIntervals { general_months: 3, finance_months: 1 });
    assert_eq!(
        law.proxy_rule(DecisionBody::CollectiveAssembly, VoteCountingMode::Person).0,
        ProxyRule::HouseholdInWriting
    );
    assert_eq!(
        law.proxy_rule(DecisionBody::VillagersAssembly, VoteCountingMode::Household),
        (ProxyRule::AdultOfHousehold, None)
    );
    assert_eq!(law.proxy_rule(DecisionBody::VillagersAssembly, VoteCountingMode::Person), (ProxyRule::Nobody, None));
    assert_eq!(law.allows_online_participation(DecisionBody::VillagersAssembly), None);
    assert!(law.allows_online_participation(DecisionBody::CollectiveAssembly).unwrap().value);
    let asked = |body, by| law.share_required_to_demand_meeting(body, by).map(|s| (s.value.num, s.value.den));
    assert_eq!(asked(DecisionBody::VillagersAssembly, MeetingPetitioner::Members), Some((1, 10)));
    assert_eq!(asked(DecisionBody::VillagersAssembly, MeetingPetitioner::Reps), Some((1, 3)));
    assert_eq!(asked(DecisionBody::VillagersReps, MeetingPetitioner::Reps), Some((1, 5)));
    assert_eq!(asked(DecisionBody::GroupMeeting, MeetingPetitioner::Members), None);
    assert_eq!(asked(DecisionBody::OwnersAssembly, MeetingPetitioner::Members), Some((1, 5)));
}

/// The thresholds of every body, over every roll from 1 to 200, against the sentences of the law in whole numbers.
#[test]
fn at_every_roll_the_quorum_is_the_first_number_that_the_law_accepts() {
    let rules = rules_of_every_body();
    let law = rules.rules_in_force_at(&[], day("2026-04-12"));
    for body in DecisionBody::ALL {
        for mode in body.allowed_counting_modes() {
            let quorum = law.quorum(*body, *mode).unwrap().value.fraction;
            let over_half = matches!(
                (body, mode),
                (DecisionBody::VillagersAssembly, VoteCountingMode::Person) | (DecisionBody::ResidentsAssembly, _)
            );
            for roll in 1i64..=200 {
                let mut first = None;
                for present in 0..=roll {
                    let lawful = if over_half { present * 2 > roll } else { present * 3 >= roll * 2 };
                    assert_eq!(quorum.is_met(present, roll), lawful, "{body:?} {mode:?} {present} of {roll}");
                    if lawful && first.is_none() {
                        first = Some(present);
                    }
                }
                assert_eq!(Some(quorum.min_count_needed(roll)), first, "{body:?} {mode:?} roll {roll}");
            }
        }
    }
}

#[test]
fn at_every_number_present_a_decision_needs_the_first_number_that_the_law_accepts() {
    let rules = rules_of_every_body();
    let law = rules.rules_in_force_at(&[], day("2026-04-12"));
    for body in DecisionBody::ALL {
        for mode in body.allowed_counting_modes() {
            for item in body.motion_categories() {
                let share = law.required_majority(*body, *mode, *item).unwrap().value.fraction;
                for base in 1i64..=200 {
                    for votes in 0..=base {
                        let lawful = match (body, item) {
                            (
                                DecisionBody::CollectiveAssembly | DecisionBody::CollectiveReps,
                                MotionCategory::General,
                            ) => votes * 3 >= base * 2,
                            (DecisionBody::CollectiveAssembly, _)
                            | (DecisionBody::OwnersAssembly, MotionCategory::OwnersSpecial) => votes * 4 >= base * 3,
                            _ => votes * 2 > base,
                        };
                        assert_eq!(share.is_met(votes, base), lawful, "{body:?} {item:?} {votes} of {base}");
                    }
                }
            }
        }
    }
}

#[test]
fn an_overlay_counts_in_its_place_from_its_day_and_nowhere_else() {
    let rules = demo();
    let path = [place(3), place(2), place(1)];
    assert!(rules.rules_in_force_at(&path, day("2026-01-01")).need_reply_period().is_some());
    assert!(rules.rules_in_force_at(&path, day("2025-12-31")).need_reply_period().is_none());
    assert!(rules.rules_in_force_at(&[place(9)], day("2026-06-01")).need_reply_period().is_none());
    let here = rules.rules_in_force_at(&path, day("2026-06-01"));
    assert_eq!(here.notice_period(DecisionBody::VillagersReps).unwrap().value.days, 3);
    assert_eq!(here.objection_window().unwrap().value, ObjectionPeriod::WholePosting);
    assert_eq!(
        here.quorum(DecisionBody::GroupMeeting, VoteCountingMode::Household).unwrap().rule.pack,
        "national-2026"
    );
    let steps: Vec<_> = here
        .required_preliminary_steps(DecisionBody::VillagersAssembly)
        .iter()
        .map(|s| (s.value.order, s.value.body))
        .collect();
    assert_eq!(
        steps,
        [
            (1, PreliminaryStepBody::Branch),
            (2, PreliminaryStepBody::TwoCommittees),
            (3, PreliminaryStepBody::MembersMeeting)
        ]
    );
    assert_eq!(here.required_preliminary_steps(DecisionBody::GroupMeeting), []);
}

#[test]
fn an_activation_ends_at_the_end_of_its_last_day() {
    let packs = vec![Pack::parse(NATIONAL_2026_TOML).unwrap(), posting("local", 20)];
    let ends = PackActivation { until: Some(day("2026-06-30")), ..activation("local", 1, "2026-03-01") };
    let rules = Rules::new(packs, vec![ends]).unwrap();
    let days = |d: &str| rules.rules_in_force_at(&[place(1)], day(d)).decision_posting_days().unwrap().value;
    assert_eq!([days("2026-02-28"), days("2026-03-01"), days("2026-06-30"), days("2026-07-01")], [15, 20, 20, 15]);
}

#[test]
fn duties_of_the_law_and_of_a_place_stand_side_by_side_where_they_are_of_use() {
    let example = |name: &str| {
        let (_, text) = EXAMPLE_PACKS.iter().find(|(file, _)| file.starts_with(name)).unwrap();
        Pack::parse(text).unwrap()
    };
    let packs = vec![Pack::parse(NATIONAL_2026_TOML).unwrap(), example("shandong"), example("levy")];
    let taken = vec![activation("shandong-2018", 1, "2026-03-01"), activation("levy-2012", 2, "2026-03-01")];
    let rules = Rules::new(packs, taken).unwrap();
    let here = rules.rules_in_force_at(&[place(2), place(1)], day("2026-06-01"));
    let ids =
        |concern, body| -> Vec<String> { here.duties(concern, body).into_iter().map(|ruled| ruled.rule.id).collect() };
    // The narrowest place first, national law last.
    let disclosure = ids(DutyTopic::Disclosure, None);
    assert_eq!(disclosure.first().map(String::as_str), Some("LV-posting"));
    assert_eq!(disclosure.last().map(String::as_str), Some("R-D-15-donations"));
    assert!(disclosure.contains(&"SD-disclosure-hamlets".to_owned()));
    assert_eq!(
        ids(DutyTopic::Meeting, Some(DecisionBody::VillagersReps)),
        ["LV-VR-quorum", "LV-VR-decision", "SD-VR-women"]
    );
    assert!(ids(DutyTopic::Meeting, Some(DecisionBody::GroupMeeting)).is_empty());
    assert!(here.list_effective_rules().iter().filter(|l| l.rule.kind == RuleKind::Duty).count() > 6);
    // Elsewhere only what the law says.
    let elsewhere = rules.rules_in_force_at(&[place(9)], day("2026-06-01"));
    assert_eq!(elsewhere.duties(DutyTopic::Disclosure, None).len(), 3);
}

#[test]
fn the_narrowest_place_decides_and_of_one_place_the_latest_activation() {
    let packs = vec![
        Pack::parse(NATIONAL_2026_TOML).unwrap(),
        posting("county", 20),
        posting("town", 25),
        posting("later", 30),
    ];
    let county = activation("county", 1, "2026-02-01");
    let town = activation("town", 2, "2026-02-01");
    let later = activation("later", 1, "2026-03-01");
    let rules = Rules::new(packs, vec![county, later, town]).unwrap();
    let days = |path: &[PlaceId], d: &str| rules.rules_in_force_at(path, day(d)).decision_posting_days().unwrap().value;
    assert_eq!(days(&[place(2), place(1)], "2026-06-01"), 25);
    assert_eq!(days(&[place(1)], "2026-02-15"), 20);
    assert_eq!(days(&[place(1)], "2026-03-01"), 30);
    assert_eq!(days(&[], "2026-06-01"), 15);
}

#[test]
fn a_local_rule_that_gives_residents_less_than_the_law_cannot_be_activated() {
    let group = "scope = { body = \"group_meeting\" }\nunit = \"share\"";
    let cases = [
        "kind = \"posting\"\nvalue = { days = 14 }\nunit = \"day\"".to_owned(),
        "kind = \"notice\"\nscope = { body = \"villagers_assembly\" }\nvalue = { days = 9 }\nunit = \"day\"".to_owned(),
        "kind = \"notice\"\nscope = { body = \"owners_assembly\" }\nvalue = { days = 20 }\nunit = \"day\"".to_owned(),
        format!("kind = \"quorum\"\nvalue = {{ num = 1, den = 2, strict = true, of = \"roll\" }}\n{group}"),
        format!("kind = \"decision\"\nvalue = {{ num = 1, den = 2, strict = false, of = \"present\" }}\n{group}"),
        format!("kind = \"decision\"\nvalue = {{ num = 2, den = 3, strict = false, of = \"taking_part\" }}\n{group}"),
        "kind = \"initiative\"\nscope = { body = \"villagers_assembly\", by = \"members\" }\n\
         value = { num = 1, den = 5, strict = false }\nunit = \"share\""
            .to_owned(),
        "kind = \"disclosure\"\nvalue = { general_months = 6, finance_months = 1 }\nunit = \"month\"".to_owned(),
        "kind = \"adult_age\"\nvalue = { years = 16 }\nunit = \"year\"".to_owned(),
        "kind = \"stand_in\"\nscope = { body = \"collective_assembly\" }\nvalue = { by = \"adult_of_household\" }\nunit = \"none\""
            .to_owned(),
        "kind = \"frequency\"\nscope = { body = \"villagers_rep_meeting\" }\nvalue = { times = 1, months = 6 }\nunit = \"month\""
            .to_owned(),
    ];
    for rule in cases {
        let packs = vec![Pack::parse(NATIONAL_2026_TOML).unwrap(), overlay("local", &rule)];
        let result = Rules::new(packs, vec![activation("local", 1, "2026-01-01")]);
        assert!(matches!(result, Err(RulesError::Weaker { .. })), "{rule}");
    }
    let stricter = [
        "kind = \"posting\"\nvalue = { days = 20 }\nunit = \"day\"".to_owned(),
        format!("kind = \"quorum\"\nvalue = {{ num = 3, den = 4, strict = false, of = \"roll\" }}\n{group}"),
        format!("kind = \"decision\"\nvalue = {{ num = 1, den = 2, strict = true, of = \"roll\" }}\n{group}"),
        "kind = \"initiative\"\nscope = { body = \"villagers_assembly\", by = \"members\" }\n\
         value = { num = 1, den = 20, strict = false }\nunit = \"share\""
            .to_owned(),
    ];
    for rule in stricter {
        let packs = vec![Pack::parse(NATIONAL_2026_TOML).unwrap(), overlay("local", &rule)];
        assert!(Rules::new(packs, vec![activation("local", 1, "2026-01-01")]).is_ok(), "{rule}");
    }
}

#[test]
fn packs_and_activations_that_do_not_fit_are_named() {
    let law = || Pack::parse(NATIONAL_2026_TOML).unwrap();
    assert!(matches!(Rules::new(vec![law(), law()], vec![]), Err(RulesError::Twice { .. })));
    let unknown = Rules::new(vec![law()], vec![activation("nowhere", 1, "2026-01-01")]);
    assert!(matches!(unknown, Err(RulesError::Unknown { .. })));
    let national = Rules::new(vec![law()], vec![activation("national-2026", 1, "2026-01-01")]);
    assert!(matches!(national, Err(RulesError::National { .. })));
}

#[test]
fn a_rule_kept_by_a_decision_is_found_again_by_its_digest_only() {
    let rules = national();
    let kept = rules.rules_in_force_at(&[], day("2026-04-12")).decision_posting_days().unwrap().rule;
    let word = kept.to_string();
    assert!(word.is_ascii());
    assert_eq!(RuleRef::parse(&word), Some(kept.clone()));
    let cited = rules.build_citation(&kept).unwrap();
    assert_eq!((cited.id.as_str(), cited.version, cited.evidence), ("R-D-4-posting", 1, SourceReliability::V1));
    assert!(cited.source.zh.contains("第三十五条"));
    let other = RuleRef { digest: [0; 32], ..kept };
    assert_eq!(rules.build_citation(&other), None);
    for wrong in
        ["", "a/1/b", &word.to_uppercase(), &word.replace("/1/", "/01/"), &format!("{word}/x"), &word[..word.len() - 1]]
    {
        assert_eq!(RuleRef::parse(wrong), None, "{wrong}");
    }
}

#[test]
fn a_period_in_plain_days_moves_past_days_off_only_where_the_rule_says_so() {
    let rules = demo();
    let here = rules.rules_in_force_at(&[place(1)], day("2026-09-20"));
    let period = DeadlinePeriod { days: 5, working: false, forward: true };
    // 28 September + 5 = 3 October, inside the holiday; the first working day after is Thursday 8 October.
    assert_eq!(here.period_end(day("2026-09-28"), period), day("2026-10-08"));
    let stays = DeadlinePeriod { forward: false, ..period };
    assert_eq!(here.period_end(day("2026-09-28"), stays), day("2026-10-03"));
    // Sunday 20 September is a working day that year.
    assert_eq!(here.period_end(day("2026-09-15"), period), day("2026-09-20"));
}

#[test]
fn working_days_skip_weekends_and_holidays_and_count_swapped_weekends() {
    let rules = demo();
    let here = rules.rules_in_force_at(&[place(1)], day("2026-02-01"));
    let five = DeadlinePeriod { days: 5, working: true, forward: false };
    // Thursday 12 February: 13 (Fri), 14 (Sat, worked), then the festival to the 23rd, 24, 25, 26.
    assert_eq!(here.period_end(day("2026-02-12"), five), day("2026-02-26"));
    assert_eq!(here.period_end(day("2026-03-02"), five), day("2026-03-09"));
}

#[test]
fn a_deadline_in_a_year_whose_days_off_are_not_announced_is_reckoned_and_says_that_it_may_move() {
    let rules = demo();
    let here = rules.rules_in_force_at(&[place(1)], day("2026-12-28"));
    let five = DeadlinePeriod { days: 5, working: true, forward: false };
    // Monday 28 December: 29, 30, 31, then New Year on Friday 1 January, Monday 4 and Tuesday 5 January.
    assert_eq!(here.period_end(day("2026-12-28"), five), day("2027-01-05"));
    let forward = DeadlinePeriod { days: 4, working: false, forward: true };
    assert_eq!(here.period_end(day("2026-12-28"), forward), day("2027-01-04"));
    assert!(rules.is_calendar_provisional(day("2027-01-04")));
    assert!(!rules.is_calendar_provisional(day("2026-12-31")));
    assert!(rules.is_calendar_provisional(day("2028-01-01")), "that year has no calendar");
}

#[test]
fn in_a_year_without_a_calendar_weekends_and_new_year_are_days_off() {
    let rules = demo();
    let here = rules.rules_in_force_at(&[place(1)], day("2027-12-20"));
    let five = DeadlinePeriod { days: 5, working: true, forward: false };
    assert_eq!(here.period_end(day("2027-12-28"), five), day("2028-01-04"));
    assert_eq!(here.period_end(day("2028-01-07"), five), day("2028-01-14"));
    // 1 January 2029 is a Monday.
    let forward = DeadlinePeriod { days: 1, working: false, forward: true };
    assert_eq!(here.period_end(day("2028-12-29"), forward), day("2029-01-02"));

    let law = national();
    let nowhere = law.rules_in_force_at(&[], day("2026-06-01"));
    // A period of plain days that does not move needs no calendar.
    let plain = DeadlinePeriod { days: 5, working: false, forward: false };
    assert_eq!(nowhere.period_end(day("2026-06-01"), plain), day("2026-06-06"));
}

#[test]
fn the_list_of_rules_in_force_names_each_thing_once() {
    let rules = demo();
    let here = rules.rules_in_force_at(&[place(1)], day("2026-06-01"));
    let list = here.list_effective_rules();
    let steps = list.iter().filter(|l| l.rule.kind == RuleKind::PriorStep).count();
    // Six of the county, and the authorisation that national law asks for before representatives decide.
    assert_eq!(steps, 7);
    let mut seen = std::collections::BTreeSet::new();
    for listed in list.iter().filter(|l| !matches!(l.rule.kind, RuleKind::PriorStep | RuleKind::Duty)) {
        assert!(seen.insert((listed.rule.kind, listed.rule.scope)), "{}", listed.rule.id);
    }
    let packs = vec![Pack::parse(NATIONAL_2026_TOML).unwrap(), posting("local", 20)];
    let rules = Rules::new(packs, vec![activation("local", 1, "2026-01-01")]).unwrap();
    let here = rules.rules_in_force_at(&[place(1)], day("2026-06-01"));
    let posting: Vec<_> = here
        .list_effective_rules()
        .iter()
        .filter(|l| l.rule.kind == RuleKind::Posting)
        .map(|l| l.pack.name.clone())
        .collect();
    assert_eq!(posting, ["local"]);
}

/// Every share that stands in national law, over every base from 1 to 300, against the sentence of the law multiplied out. A rule that is
/// added later is taken in by itself; a kind that is added later does not compile here until somebody has thought of its border.
#[test]
fn every_number_of_national_law_is_held_at_its_border() {
    let pack = Pack::parse(NATIONAL_2026_TOML).unwrap();
    let border = |rule: &Rule, share: ThresholdFraction| {
        let (num, den) = (i64::from(share.num), i64::from(share.den));
        for base in 1i64..=300 {
            let first = (0..=base).find(|n| if share.strict { n * den > base * num } else { n * den >= base * num });
            let first = first.unwrap_or_else(|| panic!("{}: nothing of {base} is enough", rule.id));
            assert_eq!(share.min_count_needed(base), first.max(1), "{} of {base}", rule.id);
            assert!(share.is_met(first.max(1), base), "{} of {base}", rule.id);
            assert!(first == 0 || !share.is_met(first - 1, base), "{} of {base}", rule.id);
        }
    };
    let mut seen = std::collections::BTreeSet::new();
    for rule in &pack.rules {
        seen.insert(rule.kind);
        let first = rule.valid_from;
        assert!(rule.is_valid_on(first) && !rule.is_valid_on(first.plus_days(-1)), "{}", rule.id);
        match &rule.value {
            RuleContent::Quorum(quorum) => border(rule, quorum.fraction),
            RuleContent::Decision(share) => border(rule, share.fraction),
            RuleContent::Initiative(share) => border(rule, *share),
            RuleContent::Notice(notice) => {
                // So many full days lie between: the day of the notice and the day of the meeting are none of them.
                for start in 0..400 {
                    let told = day("2026-01-01").plus_days(start);
                    let earliest = told.earliest_day_after_notice(notice.days);
                    assert_eq!(told.days_until(earliest), i32::from(notice.days) + 1, "{}", rule.id);
                }
            }
            RuleContent::Posting(days) => {
                for start in 0..400 {
                    let hung = day("2026-01-01").plus_days(start);
                    assert_eq!(hung.days_until(hung.period_end(*days)), i32::from(*days), "{}", rule.id);
                }
            }
            RuleContent::Composition(made) => {
                border(rule, made.elected);
                if let Some(women) = made.women {
                    border(rule, women);
                }
                assert!(made.households_least < made.households_most, "{}", rule.id);
            }
            // Held at their borders where they are read: who may call and stand in (`decide`), the step before representatives decide
            // (`decide::prior_step`), who is of age on the day (`decide::roll`, `people::membership`).
            RuleContent::Convener(_)
            | RuleContent::StandIn(_)
            | RuleContent::Online(_)
            | RuleContent::PriorStep(_)
            | RuleContent::AdultAge(_) => {}
            // At its border in `decide::convocation`.
            RuleContent::Accounts(days) => assert!(*days > 0, "{}", rule.id),
            // Said on the page of the rules; nothing is computed from them.
            RuleContent::Frequency(_) | RuleContent::Disclosure(_) | RuleContent::Duty(_) => {}
            // It holds no number, and stands in a pack of its own.
            RuleContent::Competence(_) => {}
            // No national rule of these was read itself.
            RuleContent::ObjectionWindow(_)
            | RuleContent::ObjectionAnswer(_)
            | RuleContent::Reply(_)
            | RuleContent::Escalation(_)
            | RuleContent::Spending(_)
            | RuleContent::Term(_)
            | RuleContent::EffectiveCoverage(_)
            | RuleContent::Thresholds(_)
            | RuleContent::Danger(_)
            | RuleContent::Levy(_)
            | RuleContent::AwardScheme(_)
            | RuleContent::AppraisalThreshold(_)
            | RuleContent::SurveyLimit(_) => {
                panic!("{}: think of its border", rule.id)
            }
        }
    }
    assert_eq!(seen.len(), 15, "{seen:?}");
}

#[test]
fn representatives_decide_only_what_the_assembly_authorised_and_a_county_cannot_take_that_step_away() {
    let steps = |rules: &Rules, body| {
        let here = rules.rules_in_force_at(&[place(1)], day("2026-06-01"));
        here.required_preliminary_steps(body).into_iter().map(|s| (s.value.body, s.rule.pack)).collect::<Vec<_>>()
    };
    let national = national();
    assert_eq!(
        steps(&national, DecisionBody::VillagersReps),
        [(PreliminaryStepBody::Authorisation, "national-2026".to_owned())]
    );
    assert_eq!(steps(&national, DecisionBody::VillagersAssembly), []);
    let found: Vec<PreliminaryStepBody> =
        steps(&demo(), DecisionBody::VillagersReps).into_iter().map(|(body, _)| body).collect();
    let expected = [
        PreliminaryStepBody::Authorisation,
        PreliminaryStepBody::Branch,
        PreliminaryStepBody::TwoCommittees,
        PreliminaryStepBody::MembersMeeting,
    ];
    assert_eq!(found, expected);
    let other = "kind = \"prior_step\"\nscope = { body = \"villagers_rep_meeting\" }\nvalue = { body = \"branch\", order = 1 }\nunit = \"none\"";
    let packs = vec![Pack::parse(NATIONAL_2026_TOML).unwrap(), overlay("local", other)];
    let rules = Rules::new(packs, vec![activation("local", 1, "2026-01-01")]).unwrap();
    let found: Vec<PreliminaryStepBody> =
        steps(&rules, DecisionBody::VillagersReps).into_iter().map(|(body, _)| body).collect();
    assert_eq!(found, [PreliminaryStepBody::Authorisation, PreliminaryStepBody::Branch]);
}

#[test]
fn the_village_rules_are_the_assemblys_alone() {
    let rules = national();
    let law = rules.rules_in_force_at(&[], day("2026-06-01"));
    for mode in DecisionBody::VillagersAssembly.allowed_counting_modes() {
        let share =
            law.required_majority(DecisionBody::VillagersAssembly, *mode, MotionCategory::VillageRules).unwrap().value;
        assert_eq!(
            (share.fraction, share.of),
            (ThresholdFraction { num: 1, den: 2, strict: true }, VoteShareBase::Present)
        );
    }
    assert!(!DecisionBody::VillagersReps.motion_categories().contains(&MotionCategory::VillageRules));
    assert!(
        law.required_majority(DecisionBody::VillagersReps, VoteCountingMode::Person, MotionCategory::VillageRules)
            .is_err()
    );
}

#[test]
fn who_represents_whom_is_ruled_nationally_and_a_county_may_only_ask_for_more() {
    let made = |least, most, num| {
        format!(
            "kind = \"composition\"\nscope = {{ body = \"villagers_rep_meeting\" }}\nvalue = {{ elected = {{ num = {num}, den = 10, strict = false }}, \
             women = {{ num = 1, den = 3, strict = false }}, households_least = {least}, households_most = {most} }}\nunit = \"share\""
        )
    };
    let taken = |rule: &str| {
        let packs = vec![Pack::parse(NATIONAL_2026_TOML).unwrap(), overlay("local", rule)];
        Rules::new(packs, vec![activation("local", 1, "2026-01-01")]).is_ok()
    };
    assert!(taken(&made(5, 15, 8)) && taken(&made(8, 12, 9)));
    for weaker in [made(4, 15, 8), made(5, 16, 8), made(5, 15, 7)] {
        assert!(!taken(&weaker), "{weaker}");
    }
    let no_women = made(5, 15, 8).replace("women = { num = 1, den = 3, strict = false }, ", "");
    assert!(!taken(&no_women));
    let rules = demo();
    let term = |at: &[PlaceId]| {
        rules
            .rules_in_force_at(at, day("2026-06-01"))
            .representative_term_years(DecisionBody::VillagersReps)
            .map(|t| t.value)
    };
    assert_eq!((term(&[place(1)]), term(&[])), (Some(5), None));
}
