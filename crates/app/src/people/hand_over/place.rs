//! Merges hamlets and villages, moves a village to another township, and turns it into a 社区.

use crate::error::OrRefuse;
use crate::{Locale, Result};
use civic::id::PlaceId;
use civic::intake::complaint::GovernmentLevel;
use civic::intake::need::Need;
use civic::people::hand_over::{HandOverKind, HandOverRefusal, RUNNING_VOTES, make_name_distinct};
use civic::people::household::Household;
use civic::people::membership::{Membership, MembershipKind};
use civic::people::organisation::Organisation;
use civic::people::place::{Place, PlaceDependentCounts, PlaceKind, PlaceLevel, PlaceNameInput};
use civic::people::standing::Appointment;
use civic::programme::announcement::Announcement;
use civic::record::AuditVerb;
use civic::time::Day;
use std::collections::BTreeSet;
use store::cash::{balance, cashbook};
use store::people::hand_over::OpenTask;
use store::people::{hand_over as rows, household, place, standing};
use store::{Tx, UnitOfWork};

const LISTED_MAX: u32 = 10_000;

fn list_with_hamlets(tx: &mut Tx<'_>, one: &Place) -> Result<Vec<Place>> {
    let hamlets = place::list_children_including_ended(tx, one.id)?.into_iter().filter(|own| own.valid_until.is_none());
    Ok(std::iter::once(one.clone()).chain(hamlets).collect())
}

pub fn list_what_is_open(tx: &mut Tx<'_>, one: &Place, today: Day, w: &Locale) -> Result<Vec<String>> {
    let mut lines = vec![w.t1("succession-households", "n", rows::count_households(tx, one.id)?)];

    for store::RowWithExtraColumn(book, village) in
        cashbook::list_within_place(tx, one.id, None, cashbook::BOOKS_PER_VILLAGE_MAX)?
    {
        let sum = w.format_money(&balance::load_current_balances(tx, book.id)?.total());
        lines.push(w.t3("succession-book", "place", village, "body", w.enum_label(book.body), "sum", sum));
    }

    let facilities: Vec<String> =
        rows::list_facilities(tx, one.id)?.iter().map(|facility| facility.number.to_string()).collect();
    lines.push(w.join_list(&[&w.t1("succession-facilities", "n", facilities.len()), &facilities.join(" ")]));
    lines.extend(super::describe_duties(tx, one.id.uuid(), today, w)?);
    Ok(lines)
}

/// Names each meeting and vote that a merger must wait for.
pub fn describe_running_votes(tx: &mut Tx<'_>, one: &Place, today: Day, w: &Locale) -> Result<Vec<String>> {
    Ok(list_running_votes(tx, one, today)?
        .into_iter()
        .map(|task| {
            let day = task.due.map(|day| w.format_day(&day, &today)).unwrap_or_default();
            w.join_list(&[
                &w.enum_label(task.kind),
                &task.title.unwrap_or_default(),
                &task.number.unwrap_or_default(),
                &day,
                &if task.place == one.id { String::new() } else { w.t("succession-running-hamlet") },
            ])
        })
        .collect())
}

fn check_no_vote_runs(uow: &mut UnitOfWork<'_, '_>, one: &Place, with_hamlets: bool) -> Result<()> {
    let running =
        list_running_votes(uow.tx, one, uow.today)?.into_iter().find(|task| with_hamlets || task.place == one.id);

    running
        .map_or(Ok(()), |task| {
            Err(HandOverRefusal::RunningVote {
                task: task.kind,
                matter: task.number.or(task.title).unwrap_or_default(),
            })
        })
        .refuse()
}

/// Households and memberships keep their ids, and with them sign-in, shares and dues.
fn move_households(uow: &mut UnitOfWork<'_, '_>, from: &Place, to: PlaceId) -> Result<()> {
    let mut taken: Vec<_> = rows::list_households(uow.tx, to)?.into_iter().map(|home| home.label).collect();

    for home in rows::list_households(uow.tx, from.id)? {
        let label = make_name_distinct(&home.label, &from.name, &taken);
        taken.push(label.clone());
        uow.update(&Household { place: to, label, ..home }, AuditVerb::Merge)?;
    }

    let today = uow.today;
    for member in rows::list_memberships(uow.tx, from.id)?.into_iter().filter(|one| {
        one.until.is_none_or(|day| today <= day) && (one.household.is_some() || from.kind == PlaceKind::Hamlet)
    }) {
        uow.update(&Membership { place: to, ..member }, AuditVerb::Merge)?;
    }
    Ok(())
}

/// Villagers become residents, or the reverse. Membership of the collective stays.
fn convert_memberships(uow: &mut UnitOfWork<'_, '_>, village: &Place, to: PlaceKind) -> Result<()> {
    let (old, kind) = if to == PlaceKind::Community {
        (MembershipKind::Villager, MembershipKind::Resident)
    } else {
        (MembershipKind::Resident, MembershipKind::Villager)
    };

    for at in list_with_hamlets(uow.tx, village)? {
        let mut members = rows::list_memberships(uow.tx, at.id)?;
        members.retain(|one| one.until.is_none_or(|day| uow.today <= day));
        let converted: BTreeSet<_> = members.iter().filter(|one| one.kind == kind).map(|one| one.resident).collect();

        for member in members.into_iter().filter(|one| one.kind == old && !converted.contains(&one.resident)) {
            uow.update(&Membership { kind, ..member }, AuditVerb::Change)?;
        }
    }
    Ok(())
}

/// Passes what names the new staff to the `desk` above them, before they can read it.
pub fn pass_up_needs_naming(
    uow: &mut UnitOfWork<'_, '_>,
    village: PlaceId,
    staff: &[String],
    desk: GovernmentLevel,
) -> Result<()> {
    for need in rows::list_readable_needs(uow.tx, village)? {
        // The township reads no ordinary need.
        if (desk == GovernmentLevel::Township || need.is_confidential())
            && need
                .what
                .as_ref()
                .is_some_and(|words| staff.iter().any(|name| importers::cues::contains_name(words, name)))
            && crate::intake::proposal::find_live_proposal(uow.tx, &need)?.is_none()
            && let Ok(passed) = civic::intake::complaint::escalate_need(&need, desk, need.due.clone(), uow.today)
        {
            // An answered case stays answered.
            uow.update(&Need { state: need.state, answered: need.answered, ..passed }, AuditVerb::Change)?;
        }
    }
    Ok(())
}

fn end(uow: &mut UnitOfWork<'_, '_>, one: &Place, successor: PlaceId) -> Result<()> {
    let yesterday = uow.today.plus_days(-1);

    for held in standing::list_with_holders(uow.tx, one.id, uow.today, LISTED_MAX)? {
        let until = yesterday.max(held.standing.from);
        if held.standing.until.is_none_or(|day| until < day) {
            uow.update(&Appointment { until: Some(until), ..held.standing }, AuditVerb::End)?;
        }
    }

    let ended = one.end(yesterday.max(one.valid_from), Some(successor), PlaceDependentCounts::default()).refuse()?;
    uow.update(&ended, AuditVerb::End)?;

    for notice in rows::list_announcements(uow.tx, one.id)? {
        uow.update(&Announcement { place: successor, ..notice }, AuditVerb::Merge)?;
    }
    for mut idea in rows::list_proposals(uow.tx, one.id)? {
        idea.proposal.iter_mut().for_each(|proposal| proposal.place = successor);
        uow.update(&idea, AuditVerb::Merge)?;
    }
    for body in rows::list_organisations(uow.tx, one.id)?.into_iter().filter(|body| !body.kind.is_organ_of_its_place())
    {
        uow.update(&Organisation { place: successor, ..body }, AuditVerb::Merge)?;
    }

    for at in list_with_hamlets(uow.tx, one)? {
        for matter in rows::list_living_matters(uow.tx, at.id)? {
            store::decide::competence::file_with_those_who_decide(uow, matter.id)?;
        }
    }
    Ok(())
}

fn merge_villages(uow: &mut UnitOfWork<'_, '_>, one: &Place, into: &Place) -> Result<()> {
    let staff = standing::list_village_staff_names(uow.tx, into.id, uow.today)?;
    pass_up_needs_naming(uow, one.id, &staff, GovernmentLevel::Township)?;

    // Households without a hamlet get one, whose code keeps them in their own collective.
    if household::count_by_place(uow.tx, one.id, uow.today)? > 0 {
        let siblings = place::list_children_including_ended(uow.tx, one.id)?;
        let name =
            make_name_distinct(&one.name, &one.name, &Vec::from_iter(siblings.iter().map(|own| own.name.clone())));
        let hamlet = one.create_child(
            uow.new_id(),
            PlaceNameInput { name: &name, ..PlaceNameInput::default() },
            "",
            &siblings,
            uow.today,
        )?;
        uow.insert(&hamlet, AuditVerb::Create)?;
        move_households(uow, one, hamlet.id)?;
    }

    for facility in rows::list_facilities(uow.tx, one.id)? {
        if let Some(passed) = uow.get(facility.id)?.pass_to_successor(one, into) {
            uow.update(&passed, AuditVerb::Merge)?;
        }
    }

    end(uow, one, into.id)?;

    let mut taken: Vec<_> = list_with_hamlets(uow.tx, into)?.into_iter().map(|own| own.name).collect();
    for hamlet in list_with_hamlets(uow.tx, one)?.into_iter().skip(1) {
        let name = make_name_distinct(&hamlet.name, &one.name, &taken);
        taken.push(name.clone());
        uow.update(&Place { parent: Some(into.id), name, listed_name: None, ..hamlet }, AuditVerb::Merge)?;
    }
    Ok(())
}

pub fn hand_over(uow: &mut UnitOfWork<'_, '_>, one: &Place, to: &Place) -> Result<HandOverKind> {
    let kind = one.find_hand_over_kind(to).ok_or(HandOverRefusal::Successor).refuse()?;
    let new_kind = if kind == HandOverKind::Community { PlaceKind::Community } else { to.kind };

    if kind == HandOverKind::Township {
        uow.update(&Place { parent: Some(to.id), ..one.clone() }, AuditVerb::Change)?;
        let staff = standing::list_staff_names_at(uow.tx, to.id, uow.today)?;
        return pass_up_needs_naming(uow, one.id, &staff, GovernmentLevel::County).map(|()| kind);
    }

    check_no_vote_runs(uow, one, new_kind != one.kind)?;
    if new_kind != one.kind {
        convert_memberships(uow, one, new_kind)?;
    }

    if kind == HandOverKind::Community {
        uow.update(&Place { kind: new_kind, ..one.clone() }, AuditVerb::Change)?;
    } else if one.kind.level() == PlaceLevel::Village {
        merge_villages(uow, one, to)?;
    } else {
        move_households(uow, one, to.id)?;
        end(uow, one, to.id)?;
    }
    Ok(kind)
}

fn list_running_votes(tx: &mut Tx<'_>, one: &Place, today: Day) -> Result<Vec<OpenTask>> {
    let mut tasks = rows::list_open_tasks(tx, one.id.uuid(), today)?;
    tasks.retain(|task| RUNNING_VOTES.contains(&task.kind));
    Ok(tasks)
}
