//! Test helpers that compare the diagrams in `docs/reference` with an entity's real transitions. Each entity's tests apply
//! its functions to every state and pass in the results. A transition that is drawn but impossible, or possible but not
//! drawn, fails the test.

use crate::token::StrEnum;
use std::collections::BTreeSet;

/// The transitions of the diagram under `<!-- diagram: NAME -->`, including those from and to `[*]`.
fn parse_diagram<'a>(page: &'a str, name: &str) -> Vec<(&'a str, &'a str)> {
    let (_, rest) = page.split_once(&format!("<!-- diagram: {name} -->")).expect("a diagram of this name");
    let block = rest.split("```").nth(1).expect("its code block");

    let steps = block.lines().filter_map(|line| {
        let (from, rest) = line.split_once("-->")?;
        Some((from.trim(), rest.split(':').next()?.trim()))
    });
    steps.collect()
}

/// Asserts that the diagram `name` of `page` has exactly the states `all`, the initial states `begins` and the
/// transitions `steps`. A state with no outgoing transition must lead to `[*]`.
pub(crate) fn assert_matches_diagram<T: StrEnum + Ord>(
    page: &str,
    name: &str,
    all: &[T],
    begins: &[T],
    steps: impl IntoIterator<Item = (T, T)>,
) {
    const END: &str = "[*]";
    let drawn = parse_diagram(page, name);
    let words = |states: &[T]| states.iter().map(|state| state.as_str()).collect::<BTreeSet<_>>();
    let possible: BTreeSet<(&str, &str)> = steps.into_iter().map(|(from, to)| (from.as_str(), to.as_str())).collect();
    let inner: BTreeSet<(&str, &str)> = drawn.iter().copied().filter(|(from, to)| *from != END && *to != END).collect();
    let missing: Vec<_> = possible.difference(&inner).collect();
    let invented: Vec<_> = inner.difference(&possible).collect();
    assert!(missing.is_empty(), "possible and not drawn: {missing:?}");
    assert!(invented.is_empty(), "drawn and not possible: {invented:?}");
    let states: BTreeSet<&str> =
        drawn.iter().flat_map(|(from, to)| [*from, *to]).filter(|state| *state != END).collect();
    assert_eq!(states, words(all), "the states");
    let first: BTreeSet<&str> = drawn.iter().filter(|(from, _)| *from == END).map(|(_, to)| *to).collect();
    assert_eq!(first, words(begins), "where it begins");
    let ends: BTreeSet<&str> = drawn.iter().filter(|(_, to)| *to == END).map(|(from, _)| *from).collect();
    for state in states {
        let stuck = !possible.iter().any(|(from, to)| *from == state && *to != state);
        assert!(!stuck || ends.contains(state), "{state} leads nowhere and does not end");
    }
}

/// Applies each of `functions` to each of `states` and returns the transitions that succeed.
pub(crate) fn collect_transitions<T: Copy, R>(states: &[T], functions: &[&dyn Fn(T) -> Result<T, R>]) -> Vec<(T, T)> {
    let pairs = states.iter().flat_map(|from| functions.iter().filter_map(move |f| Some((*from, f(*from).ok()?))));
    pairs.collect()
}
