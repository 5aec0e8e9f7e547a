//! The kept counts of needs follow every change, and the lists that read partial indexes show what the full lists show.

use crate::need::{code_of, filled, row};
use crate::need_work::{answer, page_of};
use crate::resolution::committee;
use crate::town::{Town, on_both};
use civic::id::{MatterId, NeedId, PlaceId};
use civic::intake::complaint::GovernmentLevel;
use civic::intake::need::{Need, NeedState, NewNeedInput};
use civic::lifecycle::code::PublicNumber;
use civic::lifecycle::matter::{Category, DISCUSSION_STATES, DecisionStageState, Matter};
use civic::record::AuditVerb;
use civic::stage::{Stage, StageState, StageStates};
use store::UnauditedWriteReason;
use store::intake::{heard, need};
use store::lifecycle::matter::{self, PlaceListScope, ProgressFilter};
use store::record::verify::VerifyProblem;

fn raise(town: &Town, place: PlaceId, category: Category) -> Need {
    town.deed(move |deed| {
        let (id, intake) =
            (deed.new_id(), NewNeedInput { category: Some(category), ..NewNeedInput::new(place, "有件事") });
        Ok(need::insert_with_matter(deed, id, &intake, None)?.unwrap())
    })
}

fn change_matter(town: &Town, id: MatterId, change: impl Fn(Matter) -> Matter + Send + 'static) {
    town.deed(move |deed| {
        let changed = change(deed.get(id)?);
        deed.update(&changed, AuditVerb::Change).map(drop)
    });
}

/// What the county heard in a year, once `verify` has compared all kept counts with a recount.
fn heard_in(town: &Town, year: i16) -> Vec<(Category, i64)> {
    assert_eq!(town.verify().problems, []);
    let root = town.root;
    let mut rows: Vec<_> = town
        .read(move |tx| heard::count_needs_in_year(tx, root, year))
        .iter()
        .map(|row| (row.category, row.n))
        .collect();
    rows.sort();
    rows
}

/// The number on a tab, which must be that of the lines under it, newest first.
fn tab(town: &Town, place: PlaceId, state: NeedState, private: bool) -> usize {
    let today = town.today();
    let (tally, lines) = town.read(move |tx| {
        let which = need::NeedFilter { place, states: &[state], sorting: None, private };
        let lines = need::list_ended(tx, &which, None, 50)?;
        if let Some((first, rest)) = lines.split_first() {
            assert_eq!(need::list_ended(tx, &which, Some(first.need.id), 50)?, rest);
        }
        Ok((need::count_by_state(tx, place, private, today)?, lines))
    });
    let ids: Vec<NeedId> = lines.iter().map(|line| line.need.id).collect();
    assert!(ids.is_sorted_by(|a, b| a > b));
    let n: i64 = tally.iter().filter(|one| one.state == state).map(|one| one.all).sum();
    assert_eq!(usize::try_from(n).unwrap(), ids.len());
    ids.len()
}

#[test]
fn kept_counts_of_needs_equal_a_recount_after_every_kind_of_change() {
    use civic::lifecycle::matter::Category::{Care, Drainage, Road, Water};
    on_both(|town| {
        let keeper = committee(town);
        let [first, second, dispute, complaint] = [(); 4].map(|()| raise(town, town.hamlet, Water));
        assert_eq!(heard_in(town, 2026), [(Water, 4)]);

        // Sorted, then given two other categories.
        crate::need_work::sort(&keeper, &first, "西巷缺水").is(303);
        change_matter(town, first.matter, |own| Matter { categories: vec![Care, Road], ..own });
        assert_eq!(heard_in(town, 2026), [(Road, 1), (Water, 3)]);

        // A merged need keeps the category of its own matter.
        let id = first.matter;
        let number = town.read(move |tx| tx.get(id)).number.unwrap().to_string();
        page_of(&keeper, &second).ok().form_ending("/merge").set("number", &number).send().is(303);
        assert_eq!(tab(town, town.village, NeedState::Merged, true), 1);
        assert_eq!(heard_in(town, 2026), [(Road, 1), (Water, 3)]);

        // Made private, in both ways.
        let form = page_of(&keeper, &dispute).ok().form_ending("/hand-over").set("sorting", "mediation");
        form.set("referred_to", "镇司法所").send().is(303);
        let id = complaint.id;
        town.deed(move |deed| {
            let passed = Need { desk: GovernmentLevel::Township, ..deed.get(id)? };
            deed.update(&passed, AuditVerb::Change).map(drop)
        });
        assert_eq!(heard_in(town, 2026), [(Road, 1), (Water, 1)]);

        // Withdrawn by its raiser, and erased.
        let sent = filled(&town.visitor(), "西巷积水", "西巷").send();
        let code = code_of(&sent);
        assert_eq!(heard_in(town, 2026).iter().map(|(_, n)| n).sum::<i64>(), 3);
        sent.follow().form_ending("/withdraw").tick("sure", "1").send().is(303);
        assert_eq!(row(town, code).state, NeedState::Withdrawn);
        let erased = raise(town, town.village_2, Care);
        town.deed(move |deed| need::erase_personal_data(deed, &erased));
        assert_eq!(heard_in(town, 2026), [(Road, 1), (Water, 1)]);

        // Answered in the next year, when another one is raised, moved to the village and sorted.
        town.at("2027-01-04 9:00");
        let keeper = committee(town);
        answer(&keeper, &first, "好。").is(303);
        page_of(&keeper, &dispute).ok().form_ending("/answer").set("reply", "调解员周五上门。").send().is(303);
        let late = row(town, code_of(&filled(&town.visitor(), "有件事", "西巷").send()));
        let village = town.village;
        change_matter(town, late.matter, move |own| Matter { place: village, ..own });
        crate::need_work::sort(&keeper, &late, "西巷积水").is(303);
        assert_eq!(heard_in(town, 2026), [(Road, 1), (Water, 1)]);
        assert_eq!(heard_in(town, 2027), [(Drainage, 1)]);

        for (place, withdrawn) in [(town.hamlet, 1), (town.village, 1), (town.township, 2)] {
            assert_eq!(tab(town, place, NeedState::Answered, true), 3);
            assert_eq!(tab(town, place, NeedState::Answered, false), 2);
            assert_eq!(tab(town, place, NeedState::Withdrawn, false), withdrawn);
            assert_eq!(tab(town, place, NeedState::Sorted, false), 1);
        }
        assert_eq!(tab(town, town.hamlet_2, NeedState::Answered, true), 0);
    });
}

#[test]
fn verify_names_the_place_of_a_wrong_count_of_needs() {
    on_both(|town| {
        raise(town, town.hamlet, Category::Water);
        let gone = raise(town, town.village_2, Category::Water);
        town.deed(move |deed| need::erase_personal_data(deed, &gone));
        let (village, township) = (town.village.uuid(), town.township.uuid());
        town.write(move |tx| {
            tx.execute("UPDATE heard_count SET category = 'road' WHERE county_id = $1", &[])?;
            tx.execute("DELETE FROM need_count WHERE county_id = $1 AND within_id = $2", &[township.into()])?;
            Ok(tx.commit_unaudited(UnauditedWriteReason::Nothing, ()))
        });
        assert_eq!(
            town.verify().problems,
            [
                VerifyProblem::Index { table: "heard_count", id: village },
                VerifyProblem::Index { table: "need_count", id: township }
            ]
        );
    });
}

#[test]
fn the_county_and_a_township_list_by_state_and_stage_what_their_only_busy_village_lists() {
    use StageState::{Ahead, Done, Open};
    on_both(|town| {
        for (plan, build, manage, category) in [
            (DecisionStageState::Sorted, Ahead, Ahead, Category::Road),
            (DecisionStageState::Answered, Ahead, Ahead, Category::Water),
            (DecisionStageState::Closed, Ahead, Ahead, Category::Road),
            (DecisionStageState::Disclosed, Open, Ahead, Category::Road),
            (DecisionStageState::Disclosed, Done, Open, Category::Water),
        ] {
            let number = PublicNumber::parse(&town.public_matter(town.hamlet, "西巷的事")).unwrap();
            let id = town.read(move |tx| matter::get_by_number(tx, &number)).id;
            change_matter(town, id, move |own| Matter {
                plan,
                categories: vec![category],
                stages: StageStates { build, manage, ..own.stages },
                ..own
            });
        }
        for (far, category, n) in [
            (ProgressFilter::Plans(&DISCUSSION_STATES), None, 2),
            (ProgressFilter::Plans(&DISCUSSION_STATES), Some(Category::Water), 1),
            (ProgressFilter::Plans(&[DecisionStageState::Disclosed]), None, 2),
            (ProgressFilter::Plans(&[DecisionStageState::Sorted, DecisionStageState::Closed]), None, 2),
            (ProgressFilter::In(Stage::Build), None, 2),
            (ProgressFilter::In(Stage::Build), Some(Category::Road), 1),
            (ProgressFilter::In(Stage::Manage), None, 1),
            (ProgressFilter::Open, None, 3),
            (ProgressFilter::Open, Some(Category::Water), 1),
            (ProgressFilter::OpenIn(Stage::Decide), None, 2),
            (ProgressFilter::OpenIn(Stage::Build), None, 1),
            (ProgressFilter::OpenIn(Stage::Manage), None, 1),
        ] {
            let list = |within, after| town.read(move |tx| matter::list_public(tx, within, far, category, after, 10));
            assert_eq!(
                list(PlaceListScope::Near(town.id(), town.village), None),
                [],
                "another hamlet has none of them"
            );
            let all = list(PlaceListScope::Village(town.village), None);
            assert_eq!(all.len(), n, "{far:?} {category:?}");
            for within in [
                PlaceListScope::County,
                PlaceListScope::Township(town.township),
                PlaceListScope::Near(town.hamlet, town.village),
            ] {
                assert_eq!(list(within, None), all, "{far:?} {within:?}");
                assert_eq!(list(within, Some((all[0].moved_at, all[0].matter.id))), all[1..], "{far:?} {within:?}");
            }
        }
    });
}
