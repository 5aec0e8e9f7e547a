//! The engine `map` on real conversations.

use super::{inside, real, table};
use count::opinion::{Direction, Evidence, Factors, Map, PASSES_MAX, Votes, common_ground, hash};

/// What a model must reach, as measured before: conversation, and area under the curve and mean squared error over folds 0 to 2.
const QUALITY: [(&str, f64, f64); 10] = [
    ("london.youth.policing", 0.867, 0.542),
    ("brexit-consensus", 0.924, 0.414),
    ("15-per-hour-seattle", 0.823, 0.549),
    ("canadian-electoral-reform", 0.884, 0.449),
    ("scoop-hivemind.biodiversity", 0.900, 0.375),
    ("football-concussions", 0.775, 0.588),
    ("vtaiwan.uberx", 0.899, 0.415),
    ("austria-climate.5twd2jsnkf.2022-08-08", 0.917, 0.316),
    ("austria-climate.2vkxcncppn.2022-07-07", 0.885, 0.376),
    ("american-assembly.bowling-green", 0.868, 0.385),
];

/// How often an agreeing vote was expected to agree more than a disagreeing one (ties count half).
fn area(cells: &[(f64, f64)]) -> f64 {
    let mut cells: Vec<(f64, f64)> = cells.iter().copied().filter(|(_, vote)| *vote != 0.0).collect();
    cells.sort_by(|a, b| a.0.total_cmp(&b.0));
    let (mut below, mut pairs, mut agree) = (0.0, 0.0, 0.0);
    for (_, vote) in &cells {
        if *vote < 0.0 {
            below += 1.0;
        } else {
            agree += 1.0;
            pairs += below;
        }
    }
    pairs / (below * agree)
}

fn held(votes: &Votes, fold: u64) -> impl Fn(u32, u32) -> bool {
    let many: Vec<u32> =
        votes.people().iter().zip(votes.rows()).filter(|(_, row)| row.len() >= 10).map(|(id, _)| *id).collect();
    move |person, statement| many.binary_search(&person).is_ok() && hash(person, statement) % 10 == fold
}

#[test]
#[ignore = "slow: compares with reference data"]
fn votes_are_foretold_as_well_as_by_the_references() {
    let mut wrong = Vec::new();
    for (name, area_min, error_max) in QUALITY.into_iter().take(if table::all() { 10 } else { 7 }) {
        let Some(votes) = inside(name) else { return };
        let (mut areas, mut errors) = (0.0, 0.0);
        let mut passes = 0;
        for fold in 0..3 {
            let out = held(&votes, fold);
            let left = votes.kept(|person, statement| !out(person, statement.id));
            let model = Factors::new(&left, 2, PASSES_MAX);
            passes = model.passes;
            let mut cells = Vec::new();
            for (at, person) in votes.people().iter().enumerate() {
                let place = model.place(&model.sums(left.of(at)));
                for cell in votes.of(at) {
                    if out(*person, votes.statements()[cell.statement()].id) {
                        cells.push((model.expected(&place, cell.statement()), cell.vote().number()));
                    }
                }
            }
            areas += area(&cells) / 3.0;
            let off = cells.iter().map(|(expected, vote)| (expected.clamp(-1.0, 1.0) - vote).powi(2));
            errors += off.sum::<f64>() / real(cells.len()) / 3.0;
        }
        eprintln!("{name:40} area {areas:.4} ({area_min}) error {errors:.4} ({error_max}) {passes} passes");
        let good = areas >= area_min - 0.003 && errors <= error_max + 0.003;
        table::found("opinion", name, "votes foretold", good);
        if !good {
            wrong.push(name);
        }
    }
    assert!(wrong.is_empty(), "{wrong:?}");
}

#[test]
#[ignore = "slow: compares with reference data"]
fn the_references_have_a_structure_and_shuffled_ones_have_none() {
    let (cases, draws) = if table::all() { (10, 20) } else { (5, 3) };
    let (mut found, mut tried) = (0, 0);
    for (name, ..) in &QUALITY[..cases] {
        let Some(votes) = inside(name) else { return };
        let own = Evidence::new(&votes);
        let none: Vec<f64> = (0..draws).map(|seed| Evidence::new(&votes.shuffled(seed)).z).collect();
        eprintln!("{name:40} {:.1}, shuffled {none:.1?}", own.z);
        assert_eq!(own.z > 3.0, votes.people().len() > 200, "{name}");
        found += none.iter().filter(|z| **z > 3.0).count();
        tried += none.len();
    }
    assert!(found * 20 <= tried, "{found} of {tried} shuffled conversations have a structure");
}

#[test]
#[ignore = "slow: compares with reference data"]
fn published_groups_of_the_references_stay_when_votes_are_missing() {
    for (name, ..) in &QUALITY[..if table::all() { 10 } else { 5 }] {
        let Some(votes) = inside(name) else { return };
        let map = Map::new(&votes, 0, None);
        let sizes: Vec<usize> = map.groups.iter().map(|group| group.members.len()).collect();
        eprintln!("{name:40} {sizes:?}, between them {}", map.between(&votes));
        map.tried.iter().for_each(|tried| eprintln!("   {tried:.2?}"));
        let own = map.tried.iter().find(|tried| tried.k == sizes.len());
        assert!(sizes.len() == 1 || own.is_some_and(|own| own.alike >= 0.8), "{name}");
        let table = map.table(&votes);
        for direction in [Direction::Agree, Direction::Disagree] {
            for common in common_ground(&map, votes.statements(), &table, direction) {
                assert!(common.groups.iter().all(|(count, least)| *least > 0.5 && count.seen >= 8.0), "{name}");
            }
        }
    }
}
