//! Somebody reads everything that is published, keeps it, and wants to know how a neighbour voted.

use super::{folder, open, two_minds};
use count::opinion::public::Snapshot;
use count::opinion::{Count, Map, Votes};

const LEAST: usize = 10;

/// Figures about fewer people than allowed, or that let fewer be told apart.
fn small(shown: &Snapshot) -> Vec<String> {
    let mut found = Vec::new();
    let least = 10.0;
    for (at, total) in shown.totals.iter().enumerate() {
        if total.is_some_and(|total| total.seen < 10) {
            found.push(format!("statement {at}: {total:?}"));
        }
    }
    for (group, counts) in shown.table.iter().enumerate() {
        for (at, count) in counts.iter().enumerate() {
            let few = [count.agree, count.seen - count.agree, count.disagree, count.seen - count.disagree];
            let rounded = [count.agree, count.disagree].iter().all(|value| value % 5.0 == 0.0);
            if count.seen > 0.0 && (count.seen < least || few.iter().any(|few| *few < 3.0) && !rounded) {
                found.push(format!("group {group}, statement {at}: {count:?}"));
            }
        }
    }
    found.extend(shown.groups.iter().filter(|(_, size)| *size < LEAST).map(|group| format!("{group:?}")));
    found.extend(shown.fields.iter().filter(|field| field.people < LEAST).map(|field| format!("{field:?}")));
    found
}

#[test]
fn no_published_figure_is_about_few() {
    none_is_about_few([12, 29, 45, 120].map(|n| (format!("{n} people"), two_minds(n))).into());
}

#[test]
#[ignore = "slow: compares with reference data"]
fn no_published_figure_of_the_references_is_about_few() {
    let Some(folder) = folder() else { return };
    let names = ["london.youth.policing", "brexit-consensus", "15-per-hour-seattle"];
    none_is_about_few(names.map(|name| (name.to_owned(), open(&folder, name).votes())).into());
}

fn none_is_about_few(all: Vec<(String, Votes)>) {
    for (name, votes) in all {
        for groups in 1..=4 {
            let found = small(&Snapshot::new(&votes, &Map::plain(&votes.moderated(), groups), LEAST));
            assert!(found.is_empty(), "{name} in {groups} groups:\n{}", found.join("\n"));
        }
    }
}

/// All figures about a statement, of everybody first.
fn figures(shown: &Snapshot, at: usize) -> Vec<Count> {
    let total = shown.totals[at].map_or_else(Count::default, |total| Count {
        agree: f64::from(total.agree),
        disagree: f64::from(total.disagree),
        seen: f64::from(total.seen),
    });
    std::iter::once(total).chain(shown.table.iter().map(|group| group[at])).collect()
}

#[test]
#[ignore = "slow: counts many cases"]
fn nobody_is_found_by_taking_one_picture_from_the_next() {
    let whole = two_minds(260);
    let picture = |people: usize| {
        let votes = whole.some(|at| at < people);
        let map = Map::plain(&votes, 2);
        (votes, map)
    };
    let (votes, map) = picture(60);
    let mut last = Snapshot::new(&votes, &map, LEAST);
    assert_eq!(last.next(&votes, &map, LEAST, i64::MAX), None, "nobody came");
    let (mut pictures, mut changed) = (0, 0);
    for people in (63..=260).step_by(3) {
        let (votes, map) = picture(people);
        assert_eq!(last.next(&votes, &map, LEAST, 599_999), None, "ten minutes have not gone by");
        let Some(next) = last.next(&votes, &map, LEAST, 600_000) else {
            assert!(people < last.people + LEAST);
            continue;
        };
        assert!(people >= last.people + LEAST);
        assert_eq!(small(&next), Vec::<String>::new());
        for at in 0..30 {
            for (before, now) in figures(&last, at).into_iter().zip(figures(&next, at)) {
                assert!(before == now || (now.seen - before.seen).abs() >= 10.0, "{before:?} {now:?}");
                changed += usize::from(before != now);
            }
        }
        pictures += 1;
        last = next;
    }
    eprintln!("{pictures} pictures, {changed} figures changed");
    assert!(pictures > 10 && changed > 100, "what is never renewed is safe, and of no use");
}
