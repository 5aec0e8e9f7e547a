//! When a hamlet counts as heard on a matter without a talk of its own.

/// A smaller hamlet is counted with the next, so that its mark says little about any one household.
const HOUSEHOLDS_PER_GROUP_MIN: i64 = 10;

/// Returns the hamlets where a fifth of the households took part, and at least five. `hamlets` stand in code order, each with
/// its households and those that took part.
pub fn list_heard_hamlets<T: Copy>(hamlets: &[(T, i64, i64)]) -> Vec<T> {
    let (mut heard, mut group, mut all, mut came) = (Vec::new(), Vec::new(), 0, 0);
    let mut left: i64 = hamlets.iter().map(|(_, households, _)| households).sum();
    for (id, households, took_part) in hamlets {
        group.push(*id);
        (all, came, left) = (all + households, came + took_part, left - households);
        if left == 0 || all.min(left) >= HOUSEHOLDS_PER_GROUP_MIN {
            heard.extend(group.drain(..).filter(|_| came >= 5 && came * 5 >= all));
            (all, came) = (0, 0);
        }
    }
    heard
}

#[cfg(test)]
mod tests {
    use super::list_heard_hamlets;

    #[test]
    fn a_fifth_of_the_households_is_enough_and_small_hamlets_are_joined() {
        assert_eq!(list_heard_hamlets(&[('a', 60, 0), ('b', 60, 11), ('c', 60, 12), ('d', 10, 4)]), ['c']);
        assert_eq!(list_heard_hamlets(&[('a', 6, 6), ('b', 40, 0), ('c', 20, 5), ('d', 5, 0)]), ['c', 'd']);
    }
}
