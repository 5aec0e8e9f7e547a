//! The table of the three laws and the national packs say the same.

use std::collections::{BTreeMap, BTreeSet};

use crate::{finds, none, tree};
use civic::rules::PackCategory;

const TABLE: &str = "docs/reference/laws.md";

struct Law {
    /// Its name in the table's first column.
    name: &'static str,
    /// How its English citation begins in a pack.
    citation: &'static str,
    articles: u32,
}

const LAWS: [Law; 3] = [
    Law { name: "village", citation: "Organic Law of the Villagers' Committees", articles: 50 },
    Law { name: "community", citation: "Organic Law of the Urban Residents' Committees", articles: 50 },
    Law { name: "collective", citation: "Law on Rural Collective Economic Organisations", articles: 67 },
];

/// The articles of `law` in a source such as "..., art. 13, 28 and 29; Civil Code, art. 262".
fn list_cited_articles(law: &Law, source: &str) -> Vec<u32> {
    let own = source.split("; ").filter(|part| part.starts_with(law.citation));
    let lists = own.filter_map(|part| Some(part.split_once("art. ")?.1));
    lists.flat_map(|list| list.split([',', ' '])).filter_map(|word| word.parse().ok()).collect()
}

/// Reads a cell such as "1, 4-7".
fn parse_articles(cell: &str) -> Vec<u32> {
    let number = |text: &str| text.parse::<u32>().expect("the number of an article");
    let ranges = cell.split(", ").map(|part| part.split_once('-').unwrap_or((part, part)));
    ranges.flat_map(|(first, last)| number(first)..=number(last)).collect()
}

/// `sources` holds the English source of each current rule, by its id.
fn list_breaches(law: &Law, table: &str, sources: &BTreeMap<String, String>) -> Vec<String> {
    let mut breaches = Vec::new();
    let mut listed = Vec::new();
    let mut named = BTreeSet::new();

    for line in table.lines() {
        let cells: Vec<&str> = line.split('|').map(str::trim).collect();
        let [_, name, articles, _, answer, _] = cells[..] else { continue };
        if name != law.name {
            continue;
        }

        let rules: Vec<&str> = answer.split('`').filter(|part| part.starts_with("R-")).collect();
        if rules.is_empty() && answer.strip_prefix("None: ").is_none_or(str::is_empty) {
            breaches.push(format!("{name} {articles}: neither a rule nor \"None: \" with a reason"));
        }
        for article in parse_articles(articles) {
            listed.push(article);
            named.extend(rules.iter().map(|rule| (article, *rule)));
        }
    }

    for article in (1..=law.articles).filter(|article| listed.iter().filter(|row| *row == article).count() != 1) {
        breaches.push(format!("{} {article}: not in exactly one row", law.name));
    }

    let cited: BTreeSet<(u32, &str)> = sources
        .iter()
        .flat_map(|(id, source)| list_cited_articles(law, source).into_iter().map(|article| (article, id.as_str())))
        .collect();
    for (article, rule) in named.difference(&cited) {
        breaches.push(format!("{} {article}: no current rule {rule} cites it", law.name));
    }
    for (article, rule) in cited.difference(&named) {
        breaches.push(format!("{} {article}: its row lacks {rule}", law.name));
    }
    breaches
}

#[test]
fn every_article_has_its_row_and_the_rows_name_exactly_the_rules_that_cite_them() {
    let mut packs = installation::packs::load_embedded_rule_packs().expect("the packs");
    packs.retain(|pack| pack.sort == PackCategory::National);
    packs.sort_by_key(|pack| pack.version);

    // A later version replaces a rule of the same id.
    let rules = packs.into_iter().flat_map(|pack| pack.rules);
    let sources = rules.map(|rule| (rule.id, rule.source.en)).collect();
    let table = tree::text(TABLE).expect("the table of the laws");
    none(&LAWS.iter().flat_map(|law| list_breaches(law, table, &sources)).collect::<Vec<_>>());
}

#[test]
fn a_table_that_parts_from_the_packs_is_found() {
    let law = Law { name: "village", citation: "Law", articles: 5 };
    let sources = [("R-a".to_owned(), "Other, art. 4; Law, art. 1 and 2".to_owned())].into();
    let table = "| village | 1 | quorum | `R-a`, `R-gone` |\n| village | 2-3 | notice | None: elsewhere |\n| village | 4 | term | later |";
    finds(
        &list_breaches(&law, table, &sources),
        &[
            "village 1: no current rule R-gone",
            "village 2: its row lacks R-a",
            "village 4: neither",
            "village 5: not in",
        ],
    );
}
