//! The human-readable index page inside a dossier (a matter's verifiable archive). The page works offline.

use super::make::{AttachmentSelection, FileOmissionReason};
use crate::lifecycle::matter::timeline::{MatterTimeline, TimelineEvent};
use crate::record::rules::labels::{describe_rule, format_rule_name};
use crate::stylesheet::stylesheet_css;
use crate::{App, Locale, Result};
use askama::Template;
use civic::hex::encode_hex;
use civic::id::FacilityId;
use civic::people::place::format_full_place_name;
use civic::record::EntityKind;
use civic::record::dossier::AttachmentKind;
use civic::rules::{RuleRef, Rules};
use civic::time::{CountyTimeZone, Day};
use civic::token::StrEnum;
use store::Tx;
use store::people::county::County;
use store::record::dossier::DossierContents;
use uuid::Uuid;

struct StageEventsView {
    key: &'static str,
    name: String,
    events: Vec<TimelineEvent>,
}

/// The texts of one record in the archive, grouped for the index page.
struct EntityTextsView {
    name: String,
    texts: Vec<(String, String)>,
}

struct AttachmentView {
    /// The file's path in the archive, or the reason why it was omitted.
    part: std::result::Result<String, String>,
    digest: String,
    paper: bool,
}

struct CitedRuleIndexView {
    say: String,
    source: String,
    name: String,
    part: String,
}

struct AuditEntryView {
    seq: i64,
    when: String,
    what: String,
    who: String,
}

#[derive(Template)]
#[template(path = "record/dossier/index.html")]
struct DossierIndexPage {
    w: Locale,
    style: String,
    base: String,
    county: String,
    number: String,
    merged: String,
    title: String,
    place: String,
    made: String,
    command: String,
    stages: Vec<StageEventsView>,
    things: Vec<EntityTextsView>,
    files: Vec<AttachmentView>,
    rules: Vec<CitedRuleIndexView>,
    entries: Vec<AuditEntryView>,
}

/// The archive's file name, without extension.
pub fn archive_file_stem(number: &str, day: Day) -> String {
    format!("dossier-{number}-{day}")
}

pub(super) fn render_index_page(
    app: &App,
    county: &County,
    rules: &Rules,
    (told, collected, chosen): (&MatterTimeline, &DossierContents, &[AttachmentSelection]),
    today: Day,
    w: &Locale,
) -> Result<String> {
    let zone = App::county_time_zone(county);
    let number = told.matter.number.as_ref().map(ToString::to_string).unwrap_or_default();
    let merged: Vec<String> = told.under.iter().map(ToString::to_string).collect();
    let merged: Vec<&str> = merged.iter().map(String::as_str).collect();
    let stages = told.stages.iter().filter(|(_, events)| !events.is_empty());
    let page = DossierIndexPage {
        style: stylesheet_css(),
        base: app.absolute_url(county, ""),
        county: county.name.clone(),
        merged: w.join_list(&merged),
        title: told.matter.title.clone().unwrap_or_default(),
        place: format_full_place_name(&told.ancestors),
        made: w.format_full_day(&today),
        command: format!("wugong verify {}.zip", archive_file_stem(&number, today)),
        stages: stages
            .map(|(stage, events)| StageEventsView {
                key: stage.as_str(),
                name: w.enum_label(*stage),
                events: events.clone(),
            })
            .collect(),
        things: build_entity_views(&collected.texts, w),
        files: chosen.iter().map(|one| build_file_view(one, w)).collect(),
        rules: collected.rules.iter().filter_map(|one| build_rule_view(one, rules, w)).collect(),
        entries: build_audit_entry_views(collected, &zone, today, w),
        number,
        w: w.clone(),
    };
    Ok(page.render()?)
}

/// A facility's row holds only a keeper from outside the register, and may have had another since.
pub(super) fn name_current_keepers(
    tx: &mut Tx<'_>,
    collected: &mut DossierContents,
    today: Day,
    w: &Locale,
) -> Result<()> {
    for (noun, id, field, text) in &mut collected.texts {
        if *noun == EntityKind::Facility && field == "manager" {
            let facility = tx.get(FacilityId::from(*id))?;
            *text = crate::manage::keeper::load_keeper_name(tx, &facility, today, w)?;
        }
    }
    Ok(())
}

/// Groups consecutive texts by entity.
fn build_entity_views(texts: &[(EntityKind, Uuid, String, String)], w: &Locale) -> Vec<EntityTextsView> {
    let mut views: Vec<EntityTextsView> = Vec::new();
    let mut current = None;
    for (noun, id, field, text) in texts {
        if current != Some((noun, id)) {
            current = Some((noun, id));
            views.push(EntityTextsView { name: w.enum_label(*noun), texts: Vec::new() });
        }
        if let Some(view) = views.last_mut() {
            view.texts.push((w.t(&format!("fact-{field}")), text.clone()));
        }
    }
    views
}

fn build_file_view(one: &AttachmentSelection, w: &Locale) -> AttachmentView {
    let why = |why: &FileOmissionReason| {
        w.t(match why {
            FileOmissionReason::Signed => "dossier-file-signed",
            FileOmissionReason::Large => "dossier-file-large",
            FileOmissionReason::Damaged => "dossier-file-damaged",
        })
    };
    AttachmentView {
        part: one.part.clone().map_err(|left| why(&left)),
        digest: encode_hex(&one.named.file.digest),
        paper: one.named.shows != AttachmentKind::Place,
    }
}

fn build_rule_view(cited: &RuleRef, rules: &Rules, w: &Locale) -> Option<CitedRuleIndexView> {
    let (pack, rule) = rules.find_rule(cited)?;
    Some(CitedRuleIndexView {
        say: describe_rule(w, rule),
        source: w.bilingual_label_text(&rule.source).to_owned(),
        name: format_rule_name(w, rules, cited),
        part: super::make::rule_pack_path(pack),
    })
}

fn build_audit_entry_views(
    collected: &DossierContents,
    zone: &CountyTimeZone,
    today: Day,
    w: &Locale,
) -> Vec<AuditEntryView> {
    let view = |(seq, line): &(i64, store::record::entry::ListedEntry)| AuditEntryView {
        seq: *seq,
        when: w.format_timestamp(&line.at, zone, &today),
        what: w.t2("dossier-entry", "noun", w.enum_label(line.noun), "verb", w.enum_label(line.verb)),
        who: collected
            .authors
            .get(seq)
            .cloned()
            .or_else(|| line.role.map(|role| w.enum_label(role)))
            .unwrap_or_default(),
    };
    collected.lines.iter().map(view).collect()
}
