//! Exports a poll's ballots in the Pabulib participatory budgeting format, with the fields that Pabulib's checker
//! requires (docs/developing/testing.md).

use civic::decide::poll::{Poll, PollOption};
use civic::people::place::Place;
use civic::time::Day;
use count::budget::pabulib::{File, write};
use count::budget::{Election, Project};

/// Explains the counting rule in the file's header, because Pabulib has no name for the variant of the Method of Equal
/// Shares used here.
const PABULIB_RULE_COMMENT: &str =
    "#1: Money left after add1 goes to the remaining projects by votes (add1u). #2: The winners are in result.json.";

/// Builds the anonymous file. `ancestors` is the vote's place and its ancestors, innermost first. Each ballot lists option
/// positions, from 1.
pub(super) fn build_ballots_file(poll: &Poll, ancestors: &[Place], ballots: &[Vec<usize>]) -> String {
    let project =
        |(n, one): (usize, &PollOption)| Project { id: n.to_string(), name: one.name.clone(), cost: one.cost.as_i64() };
    let projects = (1..).zip(&poll.options).map(project).collect();
    let marks = ballots.iter().map(|picks| picks.iter().map(|pick| (pick.saturating_sub(1), 1)).collect());
    let votes = (1..=poll.options.len()).map(|n| ballots.iter().filter(|picks| picks.contains(&n)).count().to_string());
    let unit: String = ancestors.iter().take(2).rev().map(|place| place.name.as_str()).collect();
    let cost = poll.options.iter().map(|one| one.cost.as_i64()).fold(0, i64::saturating_add);
    let mut meta = vec![
        ("description", sanitise_pabulib_meta_value(&poll.title)),
        ("country", "China".to_owned()),
        ("unit", sanitise_pabulib_meta_value(&unit)),
        ("instance", poll.id.to_string()),
        ("num_projects", poll.options.len().to_string()),
        ("num_votes", ballots.len().to_string()),
        ("budget", poll.budget.to_string().replace(',', "")),
        ("vote_type", "approval".to_owned()),
        ("rule", "equalshares/add1".to_owned()),
        ("date_begin", format_pabulib_date(poll.from)),
        ("date_end", format_pabulib_date(poll.until)),
        ("currency", "CNY".to_owned()),
    ];
    if cost <= poll.budget.as_i64() {
        meta.push(("fully_funded", "1".to_owned()));
    }
    meta.push(("comment", PABULIB_RULE_COMMENT.to_owned()));
    write(&File {
        meta: meta.into_iter().map(|(key, value)| (key.to_owned(), value)).collect(),
        election: Election::new(projects, marks, poll.budget.as_i64(), 100, false),
        more: vec![("votes".to_owned(), votes.collect())],
    })
}

/// Pabulib parsers disagree on quoting in the META section, so replace every character that would need quotes.
fn sanitise_pabulib_meta_value(text: &str) -> String {
    text.replace(['\n', '\r'], " ").replace(';', "；").replace('"', "＂")
}

fn format_pabulib_date(day: Day) -> String {
    format!("{:02}.{:02}.{}", day.day(), day.month(), day.year())
}
