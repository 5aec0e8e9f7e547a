//! What must hold for all votes, whatever people say: named after the property.

use super::two_minds;
use count::opinion::meetings::{Method, Room, confirmed, together};
use count::opinion::polis::{Export, pairs};
use count::opinion::public::{Snapshot, density, hidden};
use count::opinion::{
    Asked, Classic, Components, Count, Evidence, Live, Map, Near, Reason, Vote, Votes, clustered, informed_consensus,
    priority,
};
use proptest::prelude::*;
use std::collections::HashSet;

type Cast = Vec<(u32, u32, Vote)>;

fn a_vote() -> impl Strategy<Value = Vote> {
    prop_oneof![Just(Vote::Agree), Just(Vote::Disagree), Just(Vote::Pass)]
}

/// Votes of up to 60 people on up to 12 statements, each pair at most once.
fn some_votes() -> impl Strategy<Value = Cast> {
    let cast = prop::collection::btree_map((0..60_u32, 0..12_u32), a_vote(), 1..400);
    cast.prop_map(|cast| {
        cast.into_iter().map(|((person, statement), vote)| (person * 7, statement * 3, vote)).collect()
    })
}

fn votes(cast: &Cast) -> Votes {
    Votes::new(cast.iter().copied(), &Default::default())
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 48, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn any_order_of_arrival_gives_the_same_map(cast in some_votes(), seed in any::<u64>()) {
        let mut other = cast.clone();
        other.sort_by_key(|(person, statement, _)| (u64::from(*person) * 31 + u64::from(*statement)).wrapping_mul(seed | 1));
        let (one, two) = (votes(&cast), votes(&other));
        prop_assert_eq!(one.digest(), two.digest());
        prop_assert_eq!(Classic::new(&one, None), Classic::new(&two, None));
        prop_assert_eq!(Map::plain(&one, 3), Map::plain(&two, 3));
    }

    #[test]
    fn the_last_vote_of_a_person_on_a_statement_counts(cast in some_votes(), again in a_vote()) {
        let (person, statement, _) = cast[0];
        let mut changed = cast.clone();
        changed.push((person, statement, again));
        let mut direct = cast;
        direct[0].2 = again;
        prop_assert_eq!(votes(&changed), votes(&direct));
    }

    #[test]
    fn votes_that_come_one_by_one_lead_to_the_same_places(cast in some_votes(), cut in 0..400_usize) {
        let all = votes(&cast);
        let map = Map::plain(&all, 2);
        let mut live = Live::new(&all, &map);
        for (person, statement, vote) in cast.iter().skip(cut) {
            live.vote(*person, *statement, None);
            live.vote(*person, *statement, Some(Vote::Pass));
            let place = live.vote(*person, *statement, Some(*vote));
            let at = all.people().binary_search(person).unwrap();
            for (own, whole) in place.at.iter().zip(map.places[at]) {
                prop_assert!((own - whole).abs() < 1e-9);
            }
        }
        prop_assert_eq!(live.votes(), all.clone());
        for (statement, tally) in all.statements().iter().zip(all.tallies()) {
            prop_assert_eq!(live.tally(None, statement.id), tally);
        }
    }

    #[test]
    fn no_field_of_a_map_is_about_few(points in prop::collection::vec(prop::array::uniform2(-1.0..1.0_f64), 0..300), least in 1..40_usize) {
        let fields = density(&points, least);
        prop_assert!(fields.iter().all(|field| field.people >= least));
        let all: usize = fields.iter().map(|field| field.people).sum();
        prop_assert_eq!(all, if points.len() >= least { points.len() } else { 0 });
    }

    #[test]
    fn no_hidden_count_can_be_taken_from_the_total(counts in prop::collection::vec((0..40_u32, 0..40_u32, 0..9_u32), 1..6)) {
        let count = |(agree, disagree, passed): &(u32, u32, u32)| {
            let [agree, disagree, passed] = [*agree, *disagree, *passed].map(f64::from);
            vec![Count { agree, disagree, seen: agree + disagree + passed }]
        };
        let whole: Vec<Vec<Count>> = counts.iter().map(count).collect();
        let shown = hidden(&whole, 10);
        let away: f64 = whole.iter().zip(&shown).filter(|(_, shown)| shown[0].seen == 0.0).map(|(whole, _)| whole[0].seen).sum();
        let all: f64 = whole.iter().map(|group| group[0].seen).sum();
        prop_assert!(away == 0.0 || away >= 10.0 || away == all, "{away} of {all}");
        prop_assert!(shown.iter().flatten().all(|count| count.seen == 0.0 || count.seen >= 10.0));
    }

    #[test]
    fn readers_answer_any_bytes(bytes in prop::collection::vec(any::<u8>(), 0..300), text in "[a-z0-9,\"\n-]{0,200}") {
        let head = |head: &str| [head.as_bytes(), text.as_bytes()].concat();
        for input in [bytes, head("timestamp,datetime,comment-id,voter-id,vote\n"), head("participant,group-id,0,1\n")] {
            let mut export = Export::default();
            let _ = (export.read_comments(&input), export.read_votes(&input), export.read_matrix(&input));
            let _ = (export.read_summary(&input), pairs(&input));
        }
    }

    #[test]
    fn what_is_written_is_read_again(cast in some_votes(), text in "[a-z ,\"\n你好]{0,40}") {
        let mut export = Export::default();
        for (at, (person, statement, vote)) in (0..).zip(&cast) {
            export.cast.push(count::opinion::polis::Cast { at: at * 1000, statement: *statement, person: *person, vote: *vote });
        }
        export.comments.push(count::opinion::polis::Comment { at: 5, id: 3, author: 7, moderated: -1, text });
        let mut again = Export::default();
        again.read_comments(export.write_comments().as_bytes()).unwrap();
        again.read_votes(export.write_votes().as_bytes()).unwrap();
        prop_assert_eq!(&again.comments, &export.comments);
        prop_assert_eq!(&again.cast, &export.cast);
        let mut matrix = Export { comments: again.comments.clone(), ..Export::default() };
        matrix.read_matrix(export.write_matrix().as_bytes()).unwrap();
        prop_assert_eq!(matrix.votes(), export.votes());
    }
}

#[test]
#[ignore = "slow: counts many cases"]
fn two_minds_are_found_and_shuffled_votes_are_one_group() {
    let votes = two_minds(300);
    let map = Map::new(&votes, 0, None);
    assert_eq!(map.groups.iter().map(|group| group.members.len()).collect::<Vec<_>>(), [200, 100]);
    let found = (0..20).filter(|seed| Evidence::new(&votes.shuffled(*seed)).z > 3.0).count();
    assert!(found <= 1, "{found} of 20 shuffled conversations have a structure");
}

#[test]
fn a_statement_that_is_moderated_out_moves_nobody_and_stays_counted() {
    let all = two_minds(60);
    let mut live = Live::new(&all, &Map::plain(&all, 2));
    live.moderate(4, true);
    assert_eq!(live.tally(None, 4), all.tallies()[4]);
    let map = live.refresh();
    assert_eq!(map.plane.factors.statements[4][..2], [0.0, 0.0]);
    let before = live.vote(1, 5, Some(Vote::Pass)).at;
    assert_eq!(live.vote(1, 4, Some(Vote::Agree)).at, before);
    assert_eq!(live.vote(1, 4, Some(Vote::Disagree)).at, before);
}

#[test]
fn aggregates_never_move_a_group() {
    let votes = two_minds(120);
    let before = Map::new(&votes, 0, None);
    let room = Room { agree: [40, 40], voted: 45, likeness: Method::Hands.likeness(), before: [0, 45] };
    // A room has no way into the votes; what it changes is what is said about everybody.
    let share = together(60, 100, &[room]);
    assert!(share.between[0] < 0.6 && share.between[1] > 0.65);
    assert_eq!(Map::new(&votes, 0, None), before);
}

#[test]
fn a_room_weighs_less_than_as_many_ballots_and_can_refuse() {
    let hands =
        |agree: u32| Room { agree: [agree, agree], voted: 60, likeness: Method::Hands.likeness(), before: [0, 0] };
    assert!((hands(30).worth() - 60.0 / 6.9).abs() < 1e-12);
    assert!(confirmed(&[hands(55)]) && !confirmed(&[hands(20)]));
    assert!(hands(55).differs(40, 200) && !hands(30).differs(100, 200));
}

#[test]
fn statements_are_chosen_for_a_reason_and_not_at_random() {
    let votes = two_minds(200);
    let map = Map::plain(&votes, 2);
    let table = map.table(&votes);
    let all: Vec<Count> =
        (0..30).map(|at| table.iter().fold(Count::default(), |sum, group| sum.with(group[at]))).collect();
    let (mut first, mut chance) = ([0; 30], 0);
    for seed in 0..1000 {
        let asked = Asked { plane: &map.plane, answered: &[], never: &[3], near: &table[0], all: &all };
        let next = asked.next(5, seed);
        assert_eq!(next.iter().map(|(at, _)| at).collect::<HashSet<_>>().len(), 5);
        assert!(next.iter().all(|(at, _)| *at != 3));
        first[next[0].0] += 1;
        chance += next.iter().filter(|(_, why)| *why == Reason::Chance).count();
    }
    // The first statement is one that parts the two minds; one draw in seven is free.
    let parting: i32 = first[..20].iter().sum();
    assert!(parting > 900, "{first:?}");
    assert!((600..830).contains(&chance), "{chance}");
}

#[test]
fn little_is_published_of_few() {
    let votes = two_minds(25);
    let map = Map::plain(&votes, 2);
    let shown = Snapshot::new(&votes, &map, 10);
    assert!(shown.groups.is_empty() && shown.fields.is_empty() && shown.table.is_empty());
    assert!(shown.totals.iter().flatten().all(|tally| tally.seen >= 10));
}

/// Five statements and seven people, worked out by hand and by an independent program.
#[test]
fn the_small_example_comes_out_to_the_last_digit() {
    let rows = ["++-.0", "+.--+", "++.-.", "--++.", "-.++-", ".-+0-", "+++.+"];
    let cast = (0..).zip(rows).flat_map(|(person, row)| {
        (0..).zip(row.chars()).filter_map(move |(statement, said)| {
            let vote = match said {
                '+' => Vote::Agree,
                '-' => Vote::Disagree,
                '0' => Vote::Pass,
                _ => return None,
            };
            Some((person, statement, vote))
        })
    });
    let votes = Votes::new(cast, &Default::default());
    let near = |own: f64, theirs: f64| assert!((own - theirs).abs() < 1e-7, "{own} and not {theirs}");
    let map = Components::new(&votes, Near::BEST);
    for (own, theirs) in map.mean.iter().zip([1.0 / 3.0, 0.2, 1.0 / 3.0, 0.0, 0.0]) {
        near(*own, theirs);
    }
    near(map.variance[0], 15.261_656_47);
    near(map.variance[1], 3.024_100_9);
    let groups = [vec![0, 1, 2, 6], vec![3, 4, 5]];
    let groups = groups.map(|members| count::opinion::Group { name: String::new(), members });
    let map = Classic::new(&votes, Some(groups.to_vec()));
    let tallies = map.tallies(&votes);
    let informed = [0.208_333_333_3, 0.2, 0.32, 0.15, 0.15];
    let extremity = [0.826_326_79, 1.396_420_32, 1.243_142_38, 1.045_787_49, 0.919_770_06];
    let urgent = [20.040_844_63, 34.442_631_03, 30.232_406_69, 9.805_085_95, 8.634_333_03];
    for at in 0..5 {
        near(informed_consensus(&tallies, at), informed[at]);
        near(map.extremity[at], extremity[at]);
        near(priority(tallies[0][at].with(tallies[1][at]), map.extremity[at]), urgent[at]);
    }
    near(map.positions[0][0], 1.452_026_2);
    assert_eq!(clustered(&votes).len(), 7);
}
