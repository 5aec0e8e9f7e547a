//! What taking back knows of each table, against the catalogue of each engine.

use crate::ground::grounds;
use store::step::{TablePolicy, find_copied_shape, find_stated_policy};

/// Its index has a type of each engine's own.
const SEARCH: &[(&str, &str)] = &[("search_text", "derived")];

#[test]
fn every_table_states_its_policy_and_is_copied_with_the_catalogues_columns() {
    for ground in grounds() {
        let url = ground.postgres.clone().unwrap_or_else(|| ground.sqlite.as_ref().unwrap().display().to_string());
        let catalogue = db::copy::list_tables(&url, SEARCH).unwrap();
        assert!(catalogue.len() > 200);

        for listed in catalogue {
            let name = &listed.table.name;
            let policy = find_stated_policy(name)
                .unwrap_or_else(|| panic!("say in store/src/step/policy.rs whether staff may take back `{name}`"));
            if matches!(policy, TablePolicy::Aside | TablePolicy::Final | TablePolicy::Hidden) {
                continue;
            }

            let mut columns: Vec<_> = listed.table.columns.iter().filter(|(name, _)| name != "county_id").collect();
            let (mut copied, key) = find_copied_shape(name).unwrap_or_else(|| panic!("`{name}` was not parsed"));
            // Some migrations rebuild a table on one engine and add a column on the other. Only a sum must stand last.
            if policy != TablePolicy::Counter {
                columns.sort_by_key(|(name, _)| name.clone());
                copied.sort_by_key(|(name, _)| name.clone());
            }

            assert_eq!(Vec::from_iter(&copied), columns, "{name} on {}", ground.name);
            assert_eq!([vec!["county_id".to_owned()], key].concat(), listed.key, "{name} on {}", ground.name);
        }
    }
}

#[test]
fn a_table_that_nobody_has_judged_makes_its_step_final() {
    assert_eq!(find_stated_policy("new_votes"), None);
    assert_eq!(store::step::find_table_policy("new_votes"), TablePolicy::Final);
}
