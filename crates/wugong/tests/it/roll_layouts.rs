//! One invented roll, written in many layouts, gives the same people and households.

use crate::page::{Page, Visitor};
use crate::people_roll::import;
use crate::people_tables::take;
use crate::resolution::committee;
use crate::table_grid::find_grid;
use crate::town::Town;
use rand_chacha::ChaCha8Rng;
use rand_chacha::rand_core::{Rng, SeedableRng};
use std::collections::{BTreeMap, BTreeSet};

const ROLL_COUNT: u64 = 3;
const HAMLETS: [&str; 2] = ["柳塆", "石埠"];

/// A different name for each number below 8,000.
pub fn invent_name(number: usize) -> String {
    let pick = |letters: &str, at: usize| letters.chars().nth(at % 20).unwrap();
    let family = pick("荆蒲芦竹麦禾桑桐兰沙柏梅柳杨谷粟荷莲菊蓝", number);
    let first = pick("春夏秋冬晨暮朝夕东西南北青白金玉长远新安", number / 20);
    format!("{family}{first}{}", pick("山川河海林田舟岚云雨风雪松石泉峰江湖溪原", number / 400))
}

struct Home {
    hamlet: &'static str,
    /// Each hamlet counts from 1.
    number: usize,
    /// The head comes first.
    names: Vec<String>,
}

fn invent_homes(chance: &mut ChaCha8Rng) -> Vec<Home> {
    let mut names = (0..).map(|n| invent_name(n * 7));
    let mut homes = Vec::new();
    for hamlet in HAMLETS {
        for number in 1..=3 + chance.next_u32() as usize % 4 {
            let size = 1 + chance.next_u32() as usize % 3;
            homes.push(Home { hamlet, number, names: names.by_ref().take(size).collect() });
        }
    }
    homes
}

/// A table whose headings say nothing, and the right marks.
struct Layout {
    meanings: &'static str,
    rows: Vec<String>,
    /// Further marks, as field and value.
    marks: Vec<(String, &'static str)>,
}

fn list_layouts(homes: &[Home]) -> Vec<Layout> {
    let layout = |meanings, rows: Vec<String>| Layout { meanings, rows, marks: Vec::new() };
    let people =
        || homes.iter().flat_map(|home| home.names.iter().enumerate().map(move |(rank, name)| (home, rank, name)));
    let by_person = |write: &dyn Fn(&Home, usize, &str) -> String| {
        people().map(|(home, rank, name)| write(home, rank, name)).collect::<Vec<_>>()
    };
    let relation = |rank: usize| ["户主", "妻", "子"][rank];

    let numbered = by_person(&|home, _, name| format!("{},{},{name},40", home.hamlet, home.number));
    let (left, right) = numbered.split_at(numbered.len().div_ceil(2));
    let side_by_side =
        left.iter().enumerate().map(|(at, row)| format!("{row},{}", right.get(at).map_or(",,,", String::as_str)));

    let only_first = |home: &Home, rank, name: &str| match rank {
        0 => format!("{},{},{name},40", home.hamlet, home.number),
        _ => format!(",,{name},40"),
    };
    let under_subheadings = |home: &Home, rank, name: &str| {
        let subheading = if home.number == 1 && rank == 0 { format!("{},,\n", home.hamlet) } else { String::new() };
        format!("{subheading}{name},{},40", relation(rank))
    };
    let word_for_head =
        |home: &Home, rank, name: &str| format!("{},{},{name},40", home.hamlet, if rank == 0 { "户主" } else { "" });
    let in_one_row = |home: &Home| {
        let cells = (0..3).map(|rank| home.names.get(rank).map_or(",".to_owned(), |name| format!("{name},40")));
        format!("{},{}", home.hamlet, cells.collect::<Vec<_>>().join(","))
    };
    let first_rows = people().zip(2..).filter(|((_, rank, _), _)| *rank == 0);

    vec![
        layout("塆 户号 姓名 年龄 塆 户号 姓名 年龄", side_by_side.collect()),
        layout("塆 户号 姓名 年龄", numbered.iter().rev().cloned().collect()),
        layout("塆 户号 姓名 年龄", by_person(&only_first)),
        layout(
            "姓名 年龄 户主姓名 塆",
            by_person(&|home, _, name| format!("{name},40,{},{}", home.names[0], home.hamlet)),
        ),
        layout("姓名 与户主关系 年龄", by_person(&under_subheadings)),
        layout("塆 户主姓名 姓名 年龄", by_person(&word_for_head)),
        layout("塆 姓名 年龄 姓名 年龄 姓名 年龄", homes.iter().map(in_one_row).collect()),
        Layout {
            marks: vec![("ask-all-成年".to_owned(), "是")],
            ..layout("塆 户号 姓名", by_person(&|home, _, name| format!("{},{},{name}", home.hamlet, home.number)))
        },
        Layout {
            marks: first_rows.map(|(_, row)| (format!("ask-mark-{row}"), "begins")).collect(),
            ..layout("塆 姓名 年龄", by_person(&|home, _, name| format!("{},{name},40", home.hamlet)))
        },
    ]
}

fn send_marked(clerk: &Visitor, layout: &Layout) -> Page {
    let meanings: Vec<&str> = layout.meanings.split(' ').collect();
    let headings: Vec<String> =
        "甲乙丙丁戊己庚辛".chars().take(meanings.len()).map(|letter| format!("{letter}栏")).collect();
    let first = import(clerk, &format!("{}\n{}", headings.join(","), layout.rows.join("\n")), "whole");

    let mut form = find_grid(&first);
    for (at, meaning) in meanings.iter().enumerate() {
        form = form.set(&format!("ask-column-{at}"), meaning);
    }
    for (field, value) in &layout.marks {
        form = match field.strip_prefix("ask-all-") {
            Some(meaning) => form.set("ask-new-meaning", meaning).set("ask-new-value", value),
            None => form.set(field, value),
        };
    }

    // The button of a preview would save marks that are right already.
    if form.buttons().contains(&("grid", "again")) { form.press("grid", "again") } else { form.send() }
}

fn list_stored_homes(town: &Town) -> BTreeSet<(String, BTreeSet<String>)> {
    let rows: Vec<(String, uuid::Uuid, String)> = town.read(|tx| {
        tx.fetch_all(
            "SELECT p.name, h.id, r.name FROM membership m JOIN resident r ON r.id = m.resident_id \
             JOIN household h ON h.id = m.household_id JOIN place p ON p.id = h.place_id WHERE m.county_id = $1",
            &[],
        )
    });

    let mut homes: BTreeMap<_, BTreeSet<String>> = BTreeMap::new();
    for (hamlet, household, name) in rows {
        homes.entry((hamlet, household)).or_default().insert(name);
    }
    homes.into_iter().map(|((hamlet, _), names)| (hamlet, names)).collect()
}

#[test]
fn every_layout_gives_the_same_roll_and_a_second_import_changes_nothing_on_sqlite() {
    for seed in 0..ROLL_COUNT {
        let homes = invent_homes(&mut ChaCha8Rng::seed_from_u64(seed));
        let expected: BTreeSet<_> =
            homes.iter().map(|home| (home.hamlet.to_owned(), home.names.iter().cloned().collect())).collect();

        for layout in list_layouts(&homes) {
            let town = &Town::on_sqlite();
            let clerk = committee(town);

            take(send_marked(&clerk, &layout));
            assert_eq!(list_stored_homes(town), expected, "seed {seed}: {}", layout.meanings);
            send_marked(&clerk, &layout).ok().shows("import-empty");
        }
    }
}
