//! Quotas that leave few panels or none.

use super::tables::{code, json, typed};
use super::{check, invented::invented, promising, published, read, table, together};
use count::sortition::{Pool, Refused, Rule, lottery, remaining, verify};
use num_traits::Zero;
use serde_json::json;

/// The pool for the seats of every third member of the first panel.
pub(crate) fn third_left(pool: &Pool, size: i64, panels: usize) -> (Pool, i64) {
    let panel = lottery(pool, size, Rule::Leximin, panels).unwrap().panels.remove(0);
    let ids = |left: bool| {
        let all = panel.iter().enumerate().filter(|(at, _)| (at % 3 == 2) == left);
        all.map(|(_, person)| pool.people[*person].id.clone()).collect::<Vec<_>>()
    };
    (remaining(pool, &ids(false), &ids(true)).unwrap(), size / 3)
}

fn has_a_lottery((pool, size): &(Pool, i64)) {
    let found = lottery(pool, *size, Rule::Leximin, 1000).unwrap();
    check(pool, *size, &found);
    verify(&published(pool, *size, &found).to_string(), pool).unwrap();
}

#[test]
fn however_few_panels_are_numbered_nobody_has_a_chance_who_fits_in_none() {
    let (pool, size) = promising();
    let people = pool.people.len();
    let fits = |a| (0..people).any(|b| (0..b).any(|c| a != b && a != c && together(&pool, &[a, b, c])));
    let able: Vec<bool> = (0..people).map(fits).collect();
    for panels in [1, 2, 5, 20, 50] {
        match lottery(&pool, size, Rule::Leximin, panels) {
            Ok(found) => {
                assert_eq!(found.chances.iter().map(|chance| !chance.is_zero()).collect::<Vec<_>>(), able, "{panels}");
                verify(&published(&pool, size, &found).to_string(), &pool).unwrap();
            }
            Err(refused) => assert_eq!((refused, panels < 50), (Refused::Tickets, true)),
        }
    }
}

#[test]
fn the_seats_of_a_third_of_a_panel_have_a_lottery() {
    for (people, size) in [(120, 15), (160, 30)] {
        has_a_lottery(&third_left(&invented(people, size).unwrap(), size.try_into().unwrap(), 1000));
    }
}

#[test]
#[ignore = "slow: compares with reference data"]
fn the_hardest_pools_of_the_references_have_a_lottery_after_a_third_left() {
    let Some(folder) = table::folder("panel") else { return };
    if !table::all() {
        return eprintln!("SKIPPED: slow cases run with COUNT_ALL=1");
    }
    for name in ["syn_hd_30", "syn_obf_30"] {
        let (pool, size) = read(&folder.join(name));
        has_a_lottery(&third_left(&pool, size, 1000));
    }
}

#[test]
fn no_panel_comes_with_a_proof_that_fails_for_a_pool_with_a_panel() {
    // Half a seat for everybody meets all quotas, but any two people share a feature.
    let quotas = "category,feature,min,max\na,0,1,1\na,1,1,1\nb,0,1,1\nb,1,1,1\nc,0,1,1\nc,1,1,1\n";
    let people = "id,a,b,c\np,0,0,0\nq,0,1,1\nr,1,0,1\ns,1,1,0\n";
    let files = [("c.csv", quotas), ("r.csv", people)];
    let mut result = json("panel --categories c.csv --respondents r.csv --size 2 --json", &files);
    assert_eq!(result["infeasible"], true);
    let more = format!("{people}t,1,1,1\n");
    for proof in [result["proof"].clone(), json!({ "all_panels": true })] {
        result["proof"] = proof;
        let text = result.to_string();
        let with = |people| [files[0], ("r.csv", people), ("b.json", text.as_str())];
        assert_eq!(code("verify b.json c.csv r.csv", &with(people)), 0, "{text}");
        let other = typed("verify b.json c.csv r.csv", &with(&more));
        assert_eq!((other.code, other.out.contains("not the tables")), (1, true), "{text}");
    }
}

#[test]
fn chances_that_miss_a_quota_or_a_home_by_a_billionth_are_refused() {
    let (high, low) = ("500000001/1000000000", "499999999/1000000000");
    for (quota, homes, fault) in [("1,1", ["", ""], "outside its quota"), ("0,2", ["h", "k"], "more than 1")] {
        let quotas = format!("category,feature,min,max\ng,f,{quota}\ng,m,{quota}\n");
        let people = format!("id,g,home\na,f,{0}\nb,f,{0}\nc,m,{1}\nd,m,{1}\n", homes[0], homes[1]);
        let pool = Pool::read(quotas.as_bytes(), people.as_bytes(), Some("home")).unwrap();
        let mut result = published(&pool, 2, &lottery(&pool, 2, Rule::Leximin, 3).unwrap());
        result["probabilities"] = json!({ "a": high, "b": "1/2", "c": "1/2", "d": low });
        (result["rule"], result["minimum"]) = (json!("nash"), json!(low));
        assert!(verify(&result.to_string(), &pool).unwrap_err().en.contains(fault));
        result["panels"] = json!([]);
        assert_eq!(verify(&result.to_string(), &pool).unwrap_err().en, "the result has no panel");
    }
}
