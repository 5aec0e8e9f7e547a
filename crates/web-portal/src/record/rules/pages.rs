//! The page of the rules in force, and the page of one pack.

use super::overlay::calendar::{CalendarDateRangesView, CalendarYearView, format_calendar_days, list_calendar_years};
use super::{MissingCalendarReminder, list_calendar_reminders, needs_deadline_setup, overlay};
use app::record::rules::labels::describe_rule;
use app::{Error, Locale, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::decide::competence::meets_within;
use civic::people::place::{Place, PlaceCode, PlaceLevel, find_village};
use civic::people::standing::{Action, Visibility};
use civic::people::vocabulary::Vocabulary;
use civic::record::SealHash;
use civic::rules::calendar::CALENDAR_PACK_PREFIX;
use civic::rules::{ActivationRecord, Pack, PackCategory, Rule, RuleContent, Rules, SourceReliability};
use civic::time::Day;
use store::RowWithExtraColumn;
use store::people::place;
use web::pattern::{Address, Fold, Link, Record};
use web::{ExportFormat, FormState, Page, PageLayout, RequestContext, download_response, export_list};

/// Maximum number of child places listed.
const CHILD_PLACES_MAX: u32 = 200;
/// The packs with this name are invented for the demo, so a real county is not offered them.
const DEMO_PACK_PREFIX: &str = "demo-";

pub(super) struct RuleView {
    pub(super) id: String,
    /// The rule's subject, with its counting mode and motion category. `about_whole` also names the deciding body, for
    /// the pack page, which lists the rules of all bodies together.
    pub(super) about: String,
    pub(super) about_whole: String,
    pub(super) say: String,
    pub(super) source: String,
    /// How reliable the rule's source is, and the rule's validity period, as one text.
    pub(super) standing: String,
    /// Whether the rule was not verified against the original text, which the page points out.
    pub(super) doubtful: bool,
    pub(super) note: Option<String>,
    pub(super) pack: String,
    pub(super) pack_href: String,
}

struct RulePackView {
    href: String,
    title: String,
    /// The pack's category and version.
    about: String,
    digest: String,
}

/// The rules of one deciding body, titled with its name.
struct DecisionBodyRules {
    title: String,
    rules: Vec<RuleView>,
}

#[derive(Template)]
#[template(path = "record/rules.html")]
struct RulesPage {
    layout: PageLayout,
    record: Record,
    place: String,
    groups: Vec<DecisionBodyRules>,
    packs: Vec<RulePackView>,
    others: Vec<RulePackView>,
    /// Whether the current user may activate rules here.
    writes: bool,
    lacks_clocks: bool,
    calendar_reminders: Vec<MissingCalendarReminder>,
    calendar_years: Vec<CalendarYearView>,
}

#[derive(Template)]
#[template(path = "record/pack.html")]
pub(super) struct RulePackPage {
    layout: PageLayout,
    record: Record,
    pack: RulePackView,
    note: String,
    example: bool,
    standing: Vec<String>,
    rules: Vec<RuleView>,
    calendars: Vec<(String, String, CalendarDateRangesView)>,
    /// State of the form that activates the rule pack. The form is hidden if `places` is empty.
    form: FormState,
    action: String,
    version: u32,
    places: Vec<(String, String)>,
    /// Confirmation message for the action just completed.
    done: Option<String>,
    /// State of the form that ends the rule pack's activation. The form is hidden if `open` is empty.
    e: FormState,
    open: Vec<(String, String)>,
}

/// The state with which the pack page is rendered.
pub(super) enum RulePackPageState {
    /// No form was submitted. Holds the `done` query value, which may be empty.
    Done(String),
    /// The activation form, with validation errors.
    Activate(FormState),
    /// The form that ends an activation, with validation errors.
    End(FormState),
}

fn build_rules_record(ancestors: &[Place], children: &[Place], may_write: bool, w: &Locale) -> Result<Record> {
    let (place, above) = ancestors.split_first().ok_or(Error::NotFound)?;
    let link_place = |place: &Place| Link::new(format!("/rules?at={}", place.code), &place.name);
    let below = children.iter().filter(|_| place.kind.level() != PlaceLevel::Hamlet);

    let mut record = Record::new(w.t("rules-title"), w);
    record.head.crumbs = above.iter().rev().map(link_place).collect();
    record.head.location = Some(place.name.clone());
    record.head.lead = Some(w.t1("rules-lead", "place", &place.name));
    record.head.folds.push(Fold { label: w.t("rules-below"), links: below.map(link_place).collect() });
    record.head.add_exports(&Address::new("/rules").with("at", place.code), w);

    let local_rules = [
        ("/overlays/clocks", "overlay-clocks"),
        ("/overlays/spending", "overlay-spending"),
        ("/overlays/levy", "overlay-levy"),
        ("/overlays/award", "overlay-award"),
        ("/overlays/thresholds", "overlay-thresholds"),
        ("/overlays/coverage", "overlay-coverage"),
        ("/overlays/calendar", "days-off-title"),
    ];
    for (href, label_key) in local_rules {
        record.offer_page(may_write, href.to_owned(), label_key);
    }
    record.add_related("/retirements".to_owned(), "retirement-title");
    Ok(record)
}

/// Lists the rules in force at the requested place, else at the user's home, else for the whole county.
pub(super) async fn list_rules(ctx: RequestContext, fields: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let asked = PlaceCode::parse(fields.value("at"));
    let home = ctx.signed.as_ref().and_then(|s| s.resident.as_ref()).and_then(|r| r.home.first().copied());
    let today = ctx.today;
    let (ancestors, below) = ctx
        .read_transaction(move |tx| {
            let id = match (asked, home) {
                (Some(code), _) => place::get_by_code(tx, code, today)?.id,
                (None, Some(home)) => home,
                (None, None) => place::get_root(tx)?.id,
            };
            let ancestors = place::ancestors(tx, id)?;
            let below = place::list_children(tx, id, today, "", CHILD_PLACES_MAX)?;
            Ok::<(Vec<Place>, Vec<Place>), Error>((ancestors, below))
        })
        .await?;
    let rules = ctx.app.refresh_rules(ctx.county.id).await?;
    let lacks_clocks = needs_deadline_setup(&ctx).await?;
    let calendar_reminders = list_calendar_reminders(&ctx).await?;
    let path: Vec<_> = ancestors.iter().map(|p| p.id).collect();
    let force = rules.rules_in_force_at(&path, today);
    let w = ctx.locale();
    let mut groups: Vec<DecisionBodyRules> = Vec::new();
    let mut listed = force.list_effective_rules();
    let vocabulary = Vocabulary::of(&ancestors);
    let file = ExportFormat::from_query(&fields);

    // A community has no villagers' assembly, and a village no owners' assembly.
    if find_village(&ancestors).is_some() {
        listed.retain(|one| one.rule.scope.body.is_none_or(|body| meets_within(body, &ancestors)));
        listed.retain(|one| {
            !matches!(one.rule.value, RuleContent::Duty(_)) || !vocabulary.lacks_own_law(&one.rule.source.zh)
        });
        // Above a village, the list holds both kinds of bodies, which must keep their names.
        if file.is_none() {
            w.set_vocabulary(vocabulary);
        }
    }

    listed.sort_by_key(|one| (one.rule.scope.body, one.rule.kind, one.rule.scope));
    let mut current = None;
    for one in &listed {
        let mut view = build_rule_view(&w, one.pack, one.rule, &today);
        if vocabulary.lacks_own_law(&one.rule.source.zh) {
            view.note = Some(w.t("rules-borrowed"));
        }

        if current != Some(one.rule.scope.body) {
            current = Some(one.rule.scope.body);
            let title = one.rule.scope.body.map_or_else(|| w.t("rules-of-everything"), |body| w.enum_label(body));
            groups.push(DecisionBodyRules { title, rules: Vec::new() });
        }
        if let Some(group) = groups.last_mut() {
            group.rules.push(view);
        }
    }

    let own = ancestors.first().ok_or(Error::NotFound)?;
    if let Some(file) = file {
        let head = ["list-number", "rules-about", "rules-says", "rules-known", "rules-packs-title", "rules-note"];
        let rows = groups.into_iter().flat_map(|group| group.rules).map(|rule| {
            let from = w.join_list(&[&rule.pack, &rule.source]);
            [rule.id, rule.about_whole, rule.say, rule.standing, from, rule.note.unwrap_or_default()]
        });
        return export_list(&w, file, "rules", head, rows).await;
    }
    let here = force.packs();
    let packs = here.iter().map(|pack| build_pack_view(&w, pack)).collect();
    let others = rules
        .packs()
        .iter()
        .filter(|pack| !here.iter().any(|active| std::ptr::eq(*active, *pack)))
        .filter(|pack| ctx.county.demo || !pack.name.starts_with(DEMO_PACK_PREFIX))
        // Replaced calendars are no proposals.
        .filter(|pack| !pack.name.starts_with(CALENDAR_PACK_PREFIX))
        .map(|pack| build_pack_view(&w, pack))
        .collect();
    let writes = ctx.is_allowed(Action::ActivateRules, &path);
    let page = RulesPage {
        record: build_rules_record(&ancestors, &below, writes, &w)?,
        writes,
        lacks_clocks,
        calendar_reminders,
        calendar_years: list_calendar_years(&w, &force),
        place: own.name.clone(),
        groups,
        packs,
        others,
        layout: PageLayout::for_place(&ctx, &ancestors),
    };
    Page(page).render_ok()
}

/// Shows a pack. `?v=` selects the version (default: the latest); `?as=toml` downloads its text.
pub(super) async fn show_rule_pack(
    ctx: RequestContext,
    Path(name): Path<String>,
    fields: FormState,
) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let wanted: Option<u32> = fields.value("v").parse().ok();
    if fields.has_value("as", "toml") {
        let rules = ctx.app.refresh_rules(ctx.county.id).await?;
        let pack = get_rule_pack_version(&rules, &name, wanted)?;
        return Ok(download_response(
            &format!("{}-{}.toml", pack.name, pack.version),
            "application/toml",
            pack.text.clone().into_bytes(),
        ));
    }
    let came = RulePackPageState::Done(fields.value("done").to_owned());
    build_pack_page(&ctx, &name, wanted, came).await?.render_ok()
}

/// Returns the given version of a pack, or the latest. Returns 404 if there is none.
pub(super) fn get_rule_pack_version<'r>(rules: &'r Rules, name: &str, wanted: Option<u32>) -> Result<&'r Pack> {
    let versions =
        rules.packs().iter().filter(|pack| pack.name == name && wanted.is_none_or(|version| pack.version == version));
    versions.max_by_key(|pack| pack.version).ok_or(Error::NotFound)
}

pub(super) async fn build_pack_page(
    ctx: &RequestContext,
    name: &str,
    wanted: Option<u32>,
    came: RulePackPageState,
) -> Result<Page<RulePackPage>> {
    let rules = ctx.app.refresh_rules(ctx.county.id).await?;
    let pack = get_rule_pack_version(&rules, name, wanted)?;
    let w = ctx.locale();
    let today = ctx.today;
    let (of, version) = (pack.name.clone(), pack.version);
    // List only current and future activations. The rule behind an old decision can still be read in the pack itself.
    let active: Vec<RowWithExtraColumn<ActivationRecord, String>> =
        ctx.read_transaction(move |tx| Ok(store::rules::list_by_pack(tx, &of, version, today)?)).await?;
    let standing = match pack.sort {
        PackCategory::National => vec![w.t1("rules-in-force-here", "place", &ctx.county.name)],
        _ if active.is_empty() => vec![w.t("rules-not-in-force")],
        _ => active
            .iter()
            .map(|RowWithExtraColumn(one, name)| {
                let from = w.format_day(&one.activation.from, &today);
                match (one.activation.until, &one.reason) {
                    (Some(until), reason) => {
                        let until = w.format_day(&until, &today);
                        let said = w.t3("rules-in-force-until", "place", name, "day", from, "until", until);
                        format!(
                            "{said}{}",
                            reason.as_ref().map(|r| w.t1("rules-end-because", "reason", r)).unwrap_or_default()
                        )
                    }
                    (None, _) => w.t2("rules-in-force-at", "place", name, "day", from),
                }
            })
            .collect(),
    };
    let is_own_calendar = pack.name.starts_with(CALENDAR_PACK_PREFIX);
    let note = match pack.sort {
        PackCategory::National => "rules-national-note",
        PackCategory::Overlay if is_own_calendar => "rules-calendar-note",
        PackCategory::Overlay => "rules-overlay-note",
        PackCategory::Example => "rules-example-note",
    };
    let calendars = pack
        .calendars
        .iter()
        .map(|calendar| {
            let days = w.t3(
                "rules-calendar",
                "year",
                // Passed as a string, because a number would get a thousands separator.
                calendar.year.to_string(),
                "off",
                calendar.holidays.len(),
                "on",
                calendar.workdays.len(),
            );
            let source = w.t1("rules-source", "source", w.bilingual_label_text(&calendar.source));
            let mut about = w.join_list(&[&source, &w.enum_label(calendar.evidence)]);
            if calendar.evidence == SourceReliability::Memory {
                about.push_str(&w.t("day-may-move"));
            }
            (days, about, format_calendar_days(&w, calendar))
        })
        .collect();
    let places = match pack.sort {
        PackCategory::National => Vec::new(),
        PackCategory::Overlay | PackCategory::Example => list_pack_activation_places(ctx).await?,
    };
    let open = active
        .iter()
        .filter(|RowWithExtraColumn(one, _)| one.activation.until.is_none() && !places.is_empty())
        .map(|RowWithExtraColumn(one, name)| {
            let from = w.format_day(&one.activation.from, &today);
            (one.id.to_string(), w.t2("rules-in-force-at", "place", name, "day", from))
        })
        .collect();
    let fresh = |name: &str| FormState::empty(&ctx.app).with_value(name, today.to_string());
    let (form, e, done) = match came {
        RulePackPageState::Done(what) => {
            let known = [("1", "rules-activated"), ("end", "rules-ended")];
            let done = known.into_iter().find(|(word, _)| *word == what).map(|(_, key)| w.t(key));
            (fresh("from"), fresh("until"), done)
        }
        RulePackPageState::Activate(form) => (form, fresh("until"), None),
        RulePackPageState::End(e) => (fresh("from"), e, None),
    };
    let change = overlay::build_edit_href(pack).filter(|_| !places.is_empty());
    // A calendar is adopted only through its form, whose preview shows what changes.
    let places = if is_own_calendar { Vec::new() } else { places };

    let view = build_pack_view(&w, pack);
    let mut record = Record::new(&view.title, &w);
    record.head = record.head.under("/rules", w.t("rules-title")).about(&view.about);
    record.head.button = change.map(|href| Link::new(href, w.t("overlay-change")));

    Ok(Page(RulePackPage {
        record,
        form,
        e,
        open,
        action: format!("/rules/{}", pack.name),
        version: pack.version,
        places,
        done,
        pack: view,
        note: w.t(note),
        example: pack.sort == PackCategory::Example,
        standing,
        rules: pack.rules.iter().map(|rule| build_rule_view(&w, pack, rule, &today)).collect(),
        calendars,
        layout: PageLayout::new(ctx),
    }))
}

/// The places at which the user may activate packs: the county and its townships. Empty without that permission.
pub(super) async fn list_pack_activation_places(ctx: &RequestContext) -> Result<Vec<(String, String)>> {
    if ctx.signed.is_none() {
        return Ok(Vec::new());
    }
    let today = ctx.today;
    let (root, towns) = ctx
        .read_transaction(move |tx| {
            let root = place::get_root(tx)?;
            let towns = place::list_children(tx, root.id, today, "", CHILD_PLACES_MAX)?;
            Ok((root, towns))
        })
        .await?;
    if !ctx.is_allowed(Action::ActivateRules, &[root.id]) {
        return Ok(Vec::new());
    }
    Ok(std::iter::once(&root).chain(&towns).map(|p| (p.id.to_string(), p.name.clone())).collect())
}

fn build_pack_view(w: &Locale, pack: &Pack) -> RulePackView {
    RulePackView {
        href: format!("/rules/{}?v={}", pack.name, pack.version),
        title: w.bilingual_label_text(&pack.title).to_owned(),
        about: w.join_list(&[&w.enum_label(pack.sort), &w.t1("rules-version", "n", pack.version)]),
        digest: SealHash(pack.digest).to_hex(),
    }
}

pub(super) fn build_rule_view(w: &Locale, pack: &Pack, rule: &Rule, today: &Day) -> RuleView {
    let body = rule.scope.body.map(|body| w.enum_label(body)).unwrap_or_default();
    let mode = rule.scope.mode.map(|mode| w.enum_label(mode)).unwrap_or_default();
    let item = match (&rule.value, rule.scope.item) {
        (RuleContent::Duty(duty), _) => w.enum_label(duty.about),
        (_, item) => item.map(|item| w.enum_label(item)).unwrap_or_default(),
    };
    let about = |parts: &[&str]| {
        let scope = w.join_list(parts);
        let kind = w.enum_label(rule.kind);
        if scope.is_empty() { kind } else { w.t2("rules-of", "kind", kind, "scope", scope) }
    };
    let until =
        rule.valid_until.map(|until| w.t1("rules-until", "day", w.format_day(&until, today))).unwrap_or_default();
    RuleView {
        id: rule.id.clone(),
        about: about(&[&mode, &item]),
        about_whole: about(&[&body, &mode, &item]),
        say: describe_rule(w, rule),
        source: w.t1("rules-source", "source", w.cite_source(&rule.source)),
        standing: w.join_list(&[
            &w.enum_label(rule.evidence),
            &w.t1("rules-from", "day", w.format_day(&rule.valid_from, today)),
            &until,
        ]),
        doubtful: !matches!(rule.evidence, SourceReliability::V1),
        note: rule.note.as_ref().map(|note| w.bilingual_label_text(note).to_owned()),
        pack: w.bilingual_label_text(&pack.title).to_owned(),
        pack_href: format!("/rules/{}?v={}", pack.name, pack.version),
    }
}
