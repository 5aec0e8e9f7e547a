//! The page inside an archive: for people, read without a network.

use super::make::{Chosen, LeftOut};
use crate::decide::matter::Told;
use crate::decide::matter::chain::Event;
use crate::frame::{App, Result, W, style_text};
use crate::record::{rule_name, rule_words};
use askama::Template;
use civic::hex::hex;
use civic::people::place::whole_name;
use civic::record::Noun;
use civic::record::dossier::Shows;
use civic::rules::{RuleRef, Rules};
use civic::time::{Day, Zone};
use civic::token::Token;
use store::people::county::County;
use store::record::dossier::Collected;
use uuid::Uuid;

struct StageView {
    key: &'static str,
    name: String,
    events: Vec<Event>,
}

/// The texts of one thing.
struct ThingView {
    name: String,
    texts: Vec<(String, String)>,
}

struct FileView {
    /// The part, or why there is none.
    part: std::result::Result<String, String>,
    digest: String,
    paper: bool,
}

struct RuleView {
    say: String,
    source: String,
    name: String,
    part: String,
}

struct EntryView {
    seq: i64,
    when: String,
    what: String,
    who: String,
}

#[derive(Template)]
#[template(path = "record/dossier/index.html")]
struct IndexPage {
    w: W,
    style: String,
    base: String,
    county: String,
    number: String,
    merged: String,
    title: String,
    place: String,
    made: String,
    command: String,
    stages: Vec<StageView>,
    things: Vec<ThingView>,
    files: Vec<FileView>,
    rules: Vec<RuleView>,
    entries: Vec<EntryView>,
}

/// The name under which an archive is saved, without its ending.
pub(super) fn name(number: &str, day: Day) -> String {
    format!("dossier-{number}-{day}")
}

/// The page.
pub(super) fn page(
    app: &App,
    county: &County,
    rules: &Rules,
    (told, collected, chosen): (&Told, &Collected, &[Chosen]),
    today: Day,
    w: &W,
) -> Result<String> {
    let zone = App::zone(county);
    let number = told.matter.number.as_ref().map(ToString::to_string).unwrap_or_default();
    let merged: Vec<String> = told.under.iter().map(ToString::to_string).collect();
    let merged: Vec<&str> = merged.iter().map(String::as_str).collect();
    let stages = told.stages.iter().filter(|(_, events)| !events.is_empty());
    let page = IndexPage {
        style: style_text(),
        base: app.address(county, ""),
        county: county.name.clone(),
        merged: w.list(&merged),
        title: told.matter.title.clone().unwrap_or_default(),
        place: whole_name(&told.line),
        made: w.full_day(&today),
        command: format!("wugong verify {}.zip", name(&number, today)),
        stages: stages
            .map(|(stage, events)| StageView { key: stage.as_str(), name: w.token(*stage), events: events.clone() })
            .collect(),
        things: things(&collected.texts, w),
        files: chosen.iter().map(|one| file(one, w)).collect(),
        rules: collected.rules.iter().filter_map(|one| rule(one, rules, w)).collect(),
        entries: entries(collected, &zone, today, w),
        number,
        w: w.clone(),
    };
    Ok(page.render()?)
}

/// Texts of one thing stand together, as they come.
fn things(texts: &[(Noun, Uuid, String, String)], w: &W) -> Vec<ThingView> {
    let mut views: Vec<ThingView> = Vec::new();
    let mut current = None;
    for (noun, id, field, text) in texts {
        if current != Some((noun, id)) {
            current = Some((noun, id));
            views.push(ThingView { name: w.token(*noun), texts: Vec::new() });
        }
        if let Some(view) = views.last_mut() {
            view.texts.push((w.t(&format!("fact-{field}")), text.clone()));
        }
    }
    views
}

fn file(one: &Chosen, w: &W) -> FileView {
    let why = |why: &LeftOut| {
        w.t(match why {
            LeftOut::Signed => "dossier-file-signed",
            LeftOut::Large => "dossier-file-large",
            LeftOut::Damaged => "dossier-file-damaged",
        })
    };
    FileView {
        part: one.part.clone().map_err(|left| why(&left)),
        digest: hex(&one.named.file.digest),
        paper: one.named.shows != Shows::Place,
    }
}

fn rule(cited: &RuleRef, rules: &Rules, w: &W) -> Option<RuleView> {
    let (pack, rule) = rules.find(cited)?;
    Some(RuleView {
        say: rule_words(w, rule),
        source: w.label(&rule.source).to_owned(),
        name: rule_name(w, rules, cited),
        part: super::make::rule_part(pack),
    })
}

fn entries(collected: &Collected, zone: &Zone, today: Day, w: &W) -> Vec<EntryView> {
    let view = |(seq, line): &(i64, store::record::entry::ListedEntry)| EntryView {
        seq: *seq,
        when: w.moment(&line.at, zone, &today),
        what: w.t2("dossier-entry", "noun", w.token(line.noun), "verb", w.token(line.verb)),
        who: collected.authors.get(seq).cloned().or_else(|| line.post.map(|post| w.token(post))).unwrap_or_default(),
    };
    collected.lines.iter().map(view).collect()
}
