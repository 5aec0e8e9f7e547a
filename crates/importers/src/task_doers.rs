//! Reads a cell of a task that names several offices, and may say which of them leads.

use crate::compile_pattern;
use regex::Regex;
use std::sync::LazyLock;

/// A role stands before its names, in brackets after one name, or as a verb after several. 协办 and 主办 count as no
/// verbs, because the names of offices end so, as 政协办 does.
static ROLE_OR_SEPARATOR: LazyLock<Regex> = LazyLock::new(|| {
    let role = "牵头|主责|主办|负责|责任|配合|协办|协助|参与|参加";
    let manner = "(?:按照?(?:各自)?职[责能](?:分工)?|分工|共同|分别|具体)*";
    let object = "(?:负责|落实|实施|推进|组织实施)*";
    compile_pattern(&format!(
        "[（(]?(?<heading>{role})(?:(?:单位|部门)[\\s:：]+|\\s*[:：])\
         |[（(](?<bracket>{role})(?:单位|部门)?{object}[）)]\
         |{manner}(?<verb>牵头{object}|(?:负责|配合|协助|参与|参加){object}[）)]?(?:[、，,；;。\\s]|$))\
         |(?<stop>[，,；;。\\n])|、|会同"
    ))
});

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Role {
    Lead,
    /// Beside a lead, 责任单位 are its partners. Without one, the first of them leads.
    Responsible,
    Partner,
}

impl Role {
    fn read(word: &str) -> Self {
        match word.chars().next() {
            Some('牵' | '主') => Self::Lead,
            Some('负' | '责') => Self::Responsible,
            _ => Self::Partner,
        }
    }
}

#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Doers<'c> {
    /// `None` if the cell names nobody, or only partners.
    pub lead: Option<&'c str>,
    pub partners: Vec<&'c str>,
}

/// The names in a text between two separators. 和 also stands inside names, so it parts only known ones.
fn list_names<'c>(text: &'c str, is_known: &impl Fn(&str) -> bool) -> Vec<&'c str> {
    let text = text.trim();
    if is_known(text) {
        return vec![text];
    }

    let text = text.trim_start_matches('由').trim_end_matches('等');
    let text = if text.contains(['（', '(']) { text } else { text.trim_end_matches(['）', ')']) };
    let is_chinese = !text.contains(|c: char| c.is_ascii_alphabetic());

    let mut names = Vec::new();
    for part in text.split(|c: char| is_chinese && (c.is_whitespace() || c == '/')) {
        let joined: Vec<&str> = part.split(['和', '及', '与']).collect();
        if !is_known(part) && joined.iter().all(|name| is_known(name)) {
            names.extend(joined);
        } else if !matches!(part, "" | "无" | "—") {
            names.push(part);
        }
    }
    names
}

/// Every name of the cell is in the result. Of several that could lead, the first does.
pub(crate) fn split_doers<'c>(cell: &'c str, is_known: &impl Fn(&str) -> bool) -> Doers<'c> {
    if is_known(cell) {
        return Doers { lead: Some(cell), partners: Vec::new() };
    }

    let mut named: Vec<(Role, &str)> = Vec::new();
    let mut heading_role = Role::Responsible;
    let mut clause_start = 0;
    let mut read_to = 0;

    for found in ROLE_OR_SEPARATOR.captures_iter(cell) {
        let span = found.get_match();
        let names = list_names(cell.get(read_to..span.start()).unwrap_or_default(), is_known);
        named.extend(names.into_iter().map(|name| (heading_role, name)));
        read_to = span.end();

        let find_role = |group: &str| found.name(group).map(|word| Role::read(word.as_str()));
        if let Some(role) = find_role("heading") {
            heading_role = role;
        } else if let Some(role) = find_role("bracket") {
            named.last_mut().into_iter().for_each(|last| last.0 = role);
        } else if let Some(role) = find_role("verb") {
            named.get_mut(clause_start..).into_iter().flatten().for_each(|doer| doer.0 = role);
        } else if found.name("stop").is_none() {
            continue;
        }
        clause_start = named.len();
    }
    let last_names = list_names(cell.get(read_to..).unwrap_or_default(), is_known);
    named.extend(last_names.into_iter().map(|name| (heading_role, name)));

    named.sort_by_key(|(role, _)| *role);
    let has_lead = named.first().is_some_and(|(role, _)| *role != Role::Partner);
    let mut names = named.into_iter().map(|(_, name)| name);
    Doers { lead: if has_lead { names.next() } else { None }, partners: names.collect() }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn split(cell: &str) -> Doers<'_> {
        split_doers(cell, &|name: &str| ["水利局", "林业局", "各镇、街道"].contains(&name))
    }

    #[test]
    fn a_cell_says_who_leads_in_many_ways() {
        for cell in [
            "牵头：水利局\n配合：林业局、政协办",
            "配合单位：林业局，政协办；牵头单位：水利局",
            "牵头单位 水利局 责任单位 林业局 政协办",
            "林业局、水利局（牵头）、政协办",
            "水利局牵头，林业局、政协办按职责分工负责",
            "由水利局牵头负责，林业局、政协办等配合。",
            "水利局牵头会同林业局、政协办负责",
            "林业局、政协办配合，水利局负责",
            "水利局（协办：林业局、政协办）",
            "水利局和林业局/政协办",
        ] {
            assert_eq!(split(cell), Doers { lead: Some("水利局"), partners: vec!["林业局", "政协办"] }, "{cell}");
        }
    }

    #[test]
    fn a_name_stays_whole_and_partners_alone_have_no_lead() {
        for name in
            ["住房和城乡建设局", "清泉有限责任公司", "公众参与中心", "商会（河东镇）", "各镇、街道", "Water Office"]
        {
            assert_eq!(split(name), Doers { lead: Some(name), partners: Vec::new() });
        }
        assert_eq!(split("配合：林业局"), Doers { lead: None, partners: vec!["林业局"] });
        assert_eq!(split("无"), Doers { lead: None, partners: Vec::new() });
    }
}
