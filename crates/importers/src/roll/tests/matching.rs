//! A second table about people who are on the roll.

use super::*;
use civic::people::roll_import::balance::{Figure, RollBalance};
use civic::people::roll_import::plan::NameAnswer;

const FIRST: &str = "塆,户主,姓名,年龄\n\
    柳塆,麦冬青,麦冬青,66\n柳塆,麦冬青,蒲小满,64\n柳塆,麦冬青,麦立夏,38\n\
    葛家湾,荆白露,荆白露,52\n葛家湾,荆白露,荆谷雨,25\n葛家湾,竹寒露,竹寒露,80\n";
const EXTENTS: [ImportScope; 3] = [ImportScope::Additions, ImportScope::Hamlets, ImportScope::Whole];

fn settle() -> Village {
    let mut village = Village::new();
    village.take(FIRST, ImportScope::Whole, today());
    village
}

fn list_labels(village: &Village) -> Vec<&str> {
    village.households.iter().map(|home| home.label.as_str()).collect()
}

#[test]
fn a_household_is_found_by_its_people_and_takes_the_new_label() {
    let by_number = "塆,户号,姓名,年龄\n柳塆,71,麦立夏,38\n柳塆,71,麦冬青,66\n柳塆,71,蒲小满,64\n\
        葛家湾,72,荆白露,52\n葛家湾,72,荆谷雨,25\n葛家湾,72,芦秋分,27\n葛家湾,73,竹寒露,80\n";
    for extent in EXTENTS {
        let mut village = settle();
        let before: Vec<_> = village.households.iter().map(|home| home.id).collect();

        let plan = village.take_answered(by_number, extent, today(), answer_all(true));
        assert_eq!((plan.people.len(), plan.moves.len(), plan.ended.len()), (1, 0, 0));
        assert_eq!(village.households.iter().map(|home| home.id).collect::<Vec<_>>(), before);
        assert_eq!(list_labels(&village), ["71", "72", "73"]);
    }
}

#[test]
fn a_table_without_hamlets_changes_none() {
    let silent = FIRST.replace("塆,户主", "户主").replace("柳塆,", "").replace("葛家湾,", "");
    for extent in EXTENTS {
        let plan = settle().plan(&silent, extent, today()).unwrap();
        assert!(plan.is_empty() && !plan.awaits_answers(), "{plan:?}");
    }

    let mut village = settle();
    let parted = silent.replace("麦冬青,蒲小满", "麦立夏,蒲小满").replace("麦冬青,麦立夏", "麦立夏,麦立夏");
    let plan = village.take(&parted, ImportScope::Whole, today());
    assert_eq!((plan.moves.len(), plan.households[0].place), (2, village.hamlets[0].id));
}

#[test]
fn a_name_alone_changes_nothing_until_it_is_answered() {
    let table = "塆,户主,姓名,年龄\n柳塆,东头,竹寒露,17\n";
    for extent in EXTENTS {
        let village = settle();
        let plan = village.plan(table, extent, today()).unwrap();
        let bearer = village.people.last().unwrap();

        assert!(
            plan.awaits_answers() && plan.people.is_empty() && plan.moves.is_empty() && plan.corrections.is_empty()
        );
        assert!(plan.ended.iter().all(|(id, _)| *id != bearer.resident.id));
    }

    let same = settle().take_answered(table, ImportScope::Additions, today(), answer_all(true));
    assert_eq!((same.people.len(), same.moves.len(), same.corrections.len()), (0, 1, 1));

    let namesake = settle().take_answered(table, ImportScope::Additions, today(), answer_all(false));
    assert_eq!((namesake.people.len(), namesake.moves.len(), namesake.corrections.len()), (1, 0, 0));
}

#[test]
fn one_answer_for_all_does_not_choose_between_two_of_a_name() {
    let mut village = settle();
    village.take_answered(
        "塆,户主,姓名,年龄\n柳塆,东头,竹寒露,30\n",
        ImportScope::Additions,
        today(),
        answer_all(false),
    );
    let table = "塆,户主,姓名,年龄\n柳塆,麦冬青,竹寒露,30\n";

    let mut answers = answer_all(true);
    let asked = village.take_answered(table, ImportScope::Additions, today(), answers.clone());
    assert!(asked.awaits_answers() && asked.is_empty());

    let younger = village.people.last().unwrap().clone();
    answers.by_row.insert(2, NameAnswer::Bearer(younger.membership.id));
    let plan = village.take_answered(table, ImportScope::Additions, today(), answers);
    assert_eq!(plan.moves[0].resident, younger.resident.id);
}

#[test]
fn labels_move_up_in_a_free_order_and_two_that_would_swap_stay() {
    let list = |labels: [u8; 2]| {
        let [first, second] = labels;
        format!("户号,姓名,年龄\n{first},甲一,40\n{first},甲二,40\n{second},乙一,40\n{second},乙二,40\n")
    };
    let mut village = Village::new();
    village.take(&list([1, 2]), ImportScope::Whole, today());

    village.take(&list([2, 3]), ImportScope::Whole, today());
    assert_eq!(list_labels(&village), ["2", "3"]);
    assert!(village.plan(&list([3, 2]), ImportScope::Whole, today()).unwrap().is_empty());
}

#[test]
fn the_balance_counts_each_hamlet_before_and_after() {
    let village = settle();
    let table = FIRST.replace("葛家湾,竹寒露,竹寒露,80", "柳塆,芦秋分,芦秋分,30").replace("麦立夏,38", "麦立夏,16");
    let plan = village.plan(&table, ImportScope::Whole, today()).unwrap();
    let balance = RollBalance::draw_up(&plan, &village.roll(), today());

    let first = balance.by_place[&village.hamlets[0].id];
    assert_eq!((first.households, first.people), (Figure { before: 1, after: 2 }, Figure { before: 3, after: 4 }));
    assert_eq!((balance.total.people, balance.lost_votes), (Figure { before: 6, after: 6 }, 2));
}

#[test]
fn a_household_follows_its_people_into_another_hamlet_unless_somebody_stays() {
    let two_of_three = "塆,户主,姓名,年龄\n葛家湾,麦冬青,麦冬青,66\n葛家湾,麦冬青,蒲小满,64\n";
    let village = settle();
    let home = village.households[0].id;

    let third_stays = village.plan(two_of_three, ImportScope::Additions, today()).unwrap();
    assert_eq!((third_stays.relocated.len(), third_stays.households.len(), third_stays.moves.len()), (0, 1, 2));

    let whole = FIRST.replace("柳塆,麦冬青,麦立夏,38\n", "").replace("柳塆", "葛家湾");
    let third_leaves = village.plan(&whole, ImportScope::Whole, today()).unwrap();
    assert_eq!(third_leaves.relocated, BTreeMap::from([(home, village.hamlets[1].id)]));
    assert!(third_leaves.households.is_empty() && third_leaves.emptied.is_empty());

    let balance = RollBalance::draw_up(&third_leaves, &village.roll(), today());
    assert_eq!(balance.by_place[&village.hamlets[1].id].households, Figure { before: 2, after: 3 });
    assert_eq!(balance.total.households, Figure { before: 3, after: 3 });
}

#[test]
fn a_family_that_shares_only_a_number_with_a_household_is_another_one() {
    let mut village = Village::new();
    village.take("塆,户号,姓名,关系,年龄\n柳塆,1,麦冬青,户主,66\n柳塆,1,蒲小满,妻,64\n", ImportScope::Whole, today());
    let count_new = |table: &str, extent| village.plan(table, extent, today()).unwrap().households.len();

    for extent in EXTENTS {
        assert_eq!(count_new("塆,户号,姓名,关系,年龄\n柳塆,1,荆白露,户主,52\n柳塆,1,荆谷雨,子,25\n", extent), 1);
    }
    assert_eq!(count_new("塆,户号,姓名,年龄\n柳塆,1,荆白露,52\n", ImportScope::Whole), 1);
    assert_eq!(count_new("塆,户号,姓名,年龄\n柳塆,1,麦立夏,38\n", ImportScope::Additions), 0);
}

#[test]
fn two_households_of_one_number_can_swap_their_hamlets() {
    let table = |first: &str, second: &str| {
        format!(
            "塆,户号,姓名,年龄\n{first},1,麦冬青,66\n{first},1,蒲小满,64\n{second},1,荆白露,52\n{second},1,荆谷雨,25\n"
        )
    };
    let mut village = Village::new();
    village.take(&table("柳塆", "葛家湾"), ImportScope::Whole, today());

    let plan = village.take(&table("葛家湾", "柳塆"), ImportScope::Whole, today());
    assert_eq!((plan.relocated.len(), plan.households.len()), (2, 0));
    assert_eq!(plan.relabelled.iter().map(|(_, label)| label).collect::<Vec<_>>(), ["1（2）", "1"]);
}

/// Each household has its hamlet and size. Every name is different.
fn write_roll(homes: &[(bool, usize)], label_column: &str, names_hamlets: bool, is_reversed: bool) -> String {
    let mut rows = Vec::new();
    for (home, (is_first_hamlet, size)) in homes.iter().enumerate() {
        let hamlet = if !names_hamlets {
            ""
        } else if *is_first_hamlet {
            "柳塆"
        } else {
            "葛家湾"
        };
        let label = match label_column {
            "户主" => format!("p{home}x{}", size - 1),
            "户号" => (homes.len() - home).to_string(),
            _ => format!("{home}号"),
        };
        rows.extend((0..*size).map(|person| format!("{hamlet},{label},p{home}x{person},40\n")));
    }
    if is_reversed {
        rows.reverse();
    }
    format!("塆,{label_column},姓名,年龄\n{}", rows.concat())
}

proptest! {
    #[test]
    fn the_same_people_in_another_layout_are_the_same_households(
        homes in prop::collection::vec((any::<bool>(), 1_usize..5), 1..12),
        label_columns in [0_usize..3, 0_usize..3],
        extent in prop::sample::select(&EXTENTS[..]),
        names_hamlets: bool,
        is_reversed: bool,
    ) {
        let [first, second] = label_columns.map(|at| ["户主", "户号", "户名"][at]);
        let mut village = Village::new();
        village.take(&write_roll(&homes, first, true, false), ImportScope::Whole, today());
        let before = village.people.clone();

        let table = write_roll(&homes, second, names_hamlets, is_reversed);
        let unanswered = village.plan(&table, extent, today()).unwrap();
        prop_assert!(unanswered.people.is_empty() && unanswered.moves.is_empty() && unanswered.ended.is_empty());

        let plan = village.take_answered(&table, extent, today(), answer_all(true));
        prop_assert!(!plan.awaits_answers() && plan.households.is_empty() && plan.emptied.is_empty());
        prop_assert_eq!(&village.people, &before);
        prop_assert!(village.take_answered(&table, extent, today(), answer_all(true)).is_empty());
    }

    #[test]
    fn households_keep_their_ids_in_whichever_hamlets_a_table_puts_them(
        homes in prop::collection::vec((any::<[bool; 2]>(), 1_usize..5), 1..12),
        label_columns in [0_usize..3, 0_usize..3],
        extent in prop::sample::select(&EXTENTS[..]),
    ) {
        let [first, second] = [0, 1].map(|at| {
            let homes: Vec<_> = homes.iter().map(|(hamlets, size)| (hamlets[at], *size)).collect();
            write_roll(&homes, ["户主", "户号", "户名"][label_columns[at]], true, false)
        });
        let list_homes = |village: &Village| -> BTreeMap<_, _> {
            village.people.iter().map(|listed| (listed.resident.id, listed.membership.household)).collect()
        };
        let mut village = Village::new();
        village.take(&first, ImportScope::Whole, today());
        let before = list_homes(&village);

        village.take_answered(&second, extent, today().plus_days(3), answer_all(true));
        prop_assert_eq!(list_homes(&village), before);
        for listed in &village.people {
            let home = village.households.iter().find(|home| Some(home.id) == listed.membership.household).unwrap();
            prop_assert_eq!(home.place, listed.membership.place);
        }
        prop_assert!(village.take_answered(&second, extent, today().plus_days(4), answer_all(true)).is_empty());
    }
}
