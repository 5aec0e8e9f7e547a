//! The representatives' meeting of a village or community: its members, their terms, the households they represent, and
//! the legal check of its composition.
//!
//! A representative is stored as a dated `Membership` and not as an account, since many have no phone.

use crate::id::HouseholdId;
use crate::people::membership::{self, Membership, MembershipBasis, MembershipKind, MembershipRefusal};
use crate::refusals;
use crate::rules::RepresentativeComposition;
use crate::time::Day;
use std::collections::BTreeSet;

/// Maximum number of members of one representatives' meeting. A village of 3,000 households has at most 600.
pub const REPRESENTATIVES_MAX: usize = 1_000;

refusals! {
    #[derive(Copy)]
    pub enum RepresentativeRefusal {
        /// The household already has another representative for that period.
        Represented { household: HouseholdId } => Conflict("refusal-representative-represented").field("people"),
        /// The representatives' meeting has reached its maximum number of members.
        TooMany => Conflict("refusal-representative-too-many").field("people").values(max = REPRESENTATIVES_MAX),
    } wraps {
        Membership(MembershipRefusal) where MembershipRefusal::Already { .. } => field("people"),
    }
}

/// Validates a new representative's membership. `own` are the same person's memberships, and `seated` those of all past
/// and present members of the meeting.
///
/// A household elects one representative at a time (Villagers' Committees Law art. 29).
pub fn validate_new_representative(
    mut membership: Membership,
    own: &[Membership],
    seated: &[Membership],
) -> Result<Membership, RepresentativeRefusal> {
    membership.represents.sort_unstable();
    membership.represents.dedup();
    let membership = membership::validate_new_membership(membership, own)?;
    if seated.len() >= REPRESENTATIVES_MAX {
        return Err(RepresentativeRefusal::TooMany);
    }
    for other in seated.iter().filter(|other| other.id != membership.id && other.overlaps(&membership)) {
        if let Some(household) = membership.represents.iter().find(|one| other.represents.contains(one)) {
            return Err(RepresentativeRefusal::Represented { household: *household });
        }
    }
    Ok(membership)
}

/// Ends a seat that came with a post on the committee (art. 29). `None` if it is elected, or ends by then anyway.
pub fn end_seat_with_post(seat: &Membership, last_day: Day) -> Option<Membership> {
    // A seat may have been entered with a later day than the post's end.
    seat.end(last_day.max(seat.from)).ok().filter(|_| seat.basis == MembershipBasis::Office)
}

/// Returns the last day of a term. Five years from 1 January 2026 end on 31 December 2030.
pub fn last_day_of_term(from: Day, years: u16) -> Day {
    from.plus_years(i16::try_from(years).unwrap_or(i16::MAX)).plus_days(-1)
}

/// The composition of a representatives' meeting on one day.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RepresentativeSeatCounts {
    /// Total number of members.
    pub members: i64,
    /// Number of elected members.
    pub elected: i64,
    /// Number of households per elected representative, where recorded.
    pub households: Vec<i64>,
    pub represented: BTreeSet<HouseholdId>,
}

/// A way in which the composition of a representatives' meeting breaks the legal rule. It is only a warning for the
/// staff who maintain the member list: the election stays valid.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CompositionWarning {
    /// Too few of the members are elected.
    TooFewElected {
        elected: i64,
        /// Total number of members.
        members: i64,
        /// Required number of elected members.
        needed: i64,
    },
    /// Some representatives have fewer households than the rule's minimum.
    FewHouseholds { representatives: i64 },
    /// Some representatives have more households than the rule's maximum.
    ManyHouseholds { representatives: i64 },
}

/// Counts the members on `day`.
pub fn count_seats(seated: &[Membership], day: Day) -> RepresentativeSeatCounts {
    let mut seats = RepresentativeSeatCounts::default();
    for one in seated.iter().filter(|one| one.kind == MembershipKind::Representative && one.is_valid_on(day)) {
        seats.members += 1;
        if one.basis == MembershipBasis::Elected {
            seats.elected += 1;
            if !one.represents.is_empty() {
                seats.households.push(i64::try_from(one.represents.len()).unwrap_or(i64::MAX));
                seats.represented.extend(one.represents.iter().copied());
            }
        }
    }
    seats
}

impl RepresentativeSeatCounts {
    /// Lists the violations of `rule`, worst first. Empty if the meeting has no members yet.
    pub fn composition_warnings(&self, rule: &RepresentativeComposition) -> Vec<CompositionWarning> {
        let mut lacks = Vec::new();
        if self.members > 0 && !rule.elected.is_met(self.elected, self.members) {
            lacks.push(CompositionWarning::TooFewElected {
                elected: self.elected,
                members: self.members,
                needed: rule.elected.min_count_needed(self.members),
            });
        }
        let many = |fits: &dyn Fn(i64) -> bool| {
            i64::try_from(self.households.iter().filter(|n| fits(**n)).count()).unwrap_or(i64::MAX)
        };
        let few = many(&|n| n < i64::from(rule.households_least));
        if few > 0 {
            lacks.push(CompositionWarning::FewHouseholds { representatives: few });
        }
        let more = many(&|n| n > i64::from(rule.households_most));
        if more > 0 {
            lacks.push(CompositionWarning::ManyHouseholds { representatives: more });
        }
        lacks
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::rules::{DecisionBody, NATIONAL_2026_TOML, Pack, Rules, RulesInForce};
    use uuid::Uuid;

    fn day(text: &str) -> Day {
        Day::parse(text).unwrap()
    }
    fn member(n: u128, kind: MembershipKind, basis: MembershipBasis, represents: &[u128]) -> Membership {
        Membership {
            id: Uuid::from_u128(1000 * (n + 1) + u128::from(kind == MembershipKind::Representative)).into(),
            resident: Uuid::from_u128(n).into(),
            kind,
            place: Uuid::from_u128(1).into(),
            household: None,
            area_cm2: None,
            from: day("2026-01-01"),
            until: None,
            basis,
            represents: represents.iter().map(|n| Uuid::from_u128(*n).into()).collect(),
            version: 1,
        }
    }
    fn villager(n: u128) -> Membership {
        member(n, MembershipKind::Villager, MembershipBasis::Register, &[])
    }
    fn representative(n: u128, represents: &[u128]) -> Membership {
        member(n, MembershipKind::Representative, MembershipBasis::Elected, represents)
    }
    fn law(run: impl Fn(&RulesInForce<'_>)) {
        let rules = Rules::new(vec![Pack::parse(NATIONAL_2026_TOML).unwrap()], vec![]).unwrap();
        run(&rules.rules_in_force_at(&[], day("2026-04-12")));
    }

    #[test]
    fn a_representative_is_a_villager_who_was_elected_or_belongs_to_the_committee() {
        assert!(validate_new_representative(representative(1, &[7, 7, 5]), &[villager(1)], &[]).is_ok());
        assert_eq!(
            validate_new_representative(representative(1, &[]), &[villager(2)], &[]),
            Err(RepresentativeRefusal::Membership(MembershipRefusal::NotOfPlace))
        );
        let registered = Membership { basis: MembershipBasis::Register, ..representative(1, &[]) };
        let refused = |membership| validate_new_representative(membership, &[villager(1)], &[]).unwrap_err();
        assert_eq!(refused(registered), RepresentativeRefusal::Membership(MembershipRefusal::Basis));
        let office = Membership { basis: MembershipBasis::Office, ..representative(1, &[]) };
        assert!(validate_new_representative(office.clone(), &[villager(1)], &[]).is_ok());
        let for_houses = Membership { represents: representative(1, &[5]).represents, ..office };
        assert_eq!(refused(for_houses), RepresentativeRefusal::Membership(MembershipRefusal::Represents));
        let elected_villager = Membership { basis: MembershipBasis::Elected, ..villager(1) };
        assert_eq!(refused(elected_villager), RepresentativeRefusal::Membership(MembershipRefusal::Basis));
        let left = villager(1).end(day("2025-12-31").plus_days(1)).unwrap();
        let later = Membership { from: day("2026-02-01"), ..representative(1, &[]) };
        assert_eq!(
            validate_new_representative(later, &[left], &[]),
            Err(RepresentativeRefusal::Membership(MembershipRefusal::NotOfPlace))
        );
    }

    #[test]
    fn a_household_is_represented_by_one_at_a_time() {
        let first = representative(1, &[5, 6]);
        let taken = validate_new_representative(representative(2, &[6]), &[villager(2)], std::slice::from_ref(&first));
        assert_eq!(taken, Err(RepresentativeRefusal::Represented { household: Uuid::from_u128(6).into() }));
        let ended = first.end(day("2026-03-31")).unwrap();
        let next = Membership { from: day("2026-04-01"), ..representative(2, &[6]) };
        assert!(validate_new_representative(next.clone(), &[villager(2)], std::slice::from_ref(&ended)).is_ok());
        let same_day = Membership { from: day("2026-03-31"), ..next };
        assert!(validate_new_representative(same_day, &[villager(2)], &[ended]).is_err());
    }

    #[test]
    fn a_term_ends_on_the_day_before_its_anniversary_and_may_end_sooner() {
        assert_eq!(last_day_of_term(day("2026-01-01"), 5), day("2030-12-31"));
        assert_eq!(last_day_of_term(day("2026-04-12"), 5), day("2031-04-11"));
        let until = Some(last_day_of_term(day("2026-01-01"), 5));
        let for_a_term =
            validate_new_representative(Membership { until, ..representative(1, &[]) }, &[villager(1)], &[]).unwrap();
        let sooner = for_a_term.end(day("2027-06-30")).unwrap();
        assert_eq!(sooner.until, Some(day("2027-06-30")));
        assert_eq!(sooner.end(day("2027-06-30")), Err(MembershipRefusal::Ended { until: day("2027-06-30") }));
    }

    #[test]
    fn at_every_size_four_fifths_are_elected_or_it_is_said() {
        law(|law| {
            let rule = law.required_representative_composition(DecisionBody::VillagersReps).unwrap().value;
            assert_eq!((rule.households_least, rule.households_most), (5, 15));
            for members in 1i64..=60 {
                for elected in 0..=members {
                    let seats = RepresentativeSeatCounts { members, elected, ..RepresentativeSeatCounts::default() };
                    // 村民代表应当占组成人员的五分之四以上.
                    let lawful = elected * 5 >= members * 4;
                    assert_eq!(seats.composition_warnings(&rule).is_empty(), lawful, "{elected} of {members}");
                }
            }
        });
    }

    #[test]
    fn one_for_five_to_fifteen_households_and_both_ends_belong_to_it() {
        law(|law| {
            let rule = law.required_representative_composition(DecisionBody::VillagersReps).unwrap().value;
            for n in 0i64..=40 {
                let seats = RepresentativeSeatCounts {
                    members: 1,
                    elected: 1,
                    households: vec![n],
                    ..RepresentativeSeatCounts::default()
                };
                let expected = match n {
                    ..5 => vec![CompositionWarning::FewHouseholds { representatives: 1 }],
                    5..=15 => vec![],
                    _ => vec![CompositionWarning::ManyHouseholds { representatives: 1 }],
                };
                assert_eq!(seats.composition_warnings(&rule), expected, "{n}");
            }
            let urban = law.required_representative_composition(DecisionBody::ResidentsReps).unwrap().value;
            assert_eq!((urban.households_least, urban.households_most, urban.women), (20, 50, None));
        });
    }

    #[test]
    fn who_has_left_sits_there_no_more() {
        let gone = representative(1, &[5]).end(day("2026-03-31")).unwrap();
        let office = Membership { basis: MembershipBasis::Office, ..representative(3, &[]) };
        let all = [gone, representative(2, &[6, 7]), office, villager(4)];
        let now = count_seats(&all, day("2026-04-01"));
        assert_eq!((now.members, now.elected, now.households.clone()), (2, 1, vec![2]));
        assert_eq!(count_seats(&all, day("2026-03-31")).members, 3);
    }
}
