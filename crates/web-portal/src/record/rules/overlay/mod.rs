//! Forms for the county's own rules (overlays): fill in, preview, adopt. Only adopting writes anything.

mod award;
pub(super) mod calendar;
mod clocks;
mod coverage;
pub(super) mod levy;
mod spending;
mod thresholds;

use super::forms::save_rule_pack_activation;
use super::pages::{RuleView, build_rule_view, get_rule_pack_version, list_pack_activation_places};
use app::{App, Error, Lang, Locale, OrRefuse, Result};
use askama::Template;
use axum::response::Response;
use civic::id::PlaceId;
use civic::people::standing::{Action, Visibility};
use civic::record::AuditVerb;
use civic::rules::overlay::{
    self as law, EditableRuleSetting, LocalPackDraft, LocalPackVersion, SOURCE_OR_TITLE_CHARS_MAX,
};
use civic::rules::{BilingualText, Pack, PackActivation, Rules, SourceReliability};
use store::UnitOfWork;
use store::people::place;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};

#[derive(Clone, Copy, PartialEq, Eq)]
enum LocalRulesForm {
    Clocks,
    Spending,
    Levy,
    Award,
    Thresholds,
    Coverage,
}

impl LocalRulesForm {
    /// Returns the form that created the pack `name`, or `None` for a pack loaded from a file.
    fn from_pack_name(name: &str) -> Option<Self> {
        (law::is_form_created_pack(name) && !name.starts_with(civic::rules::calendar::CALENDAR_PACK_PREFIX)).then_some(
            match name {
                law::DEADLINES_PACK_NAME => Self::Clocks,
                law::LEVY_PACK_NAME => Self::Levy,
                law::COVERAGE_PACK_NAME => Self::Coverage,
                law::THRESHOLDS_PACK_NAME => Self::Thresholds,
                law::SPENDING_PACK_NAME => Self::Spending,
                _ => Self::Award,
            },
        )
    }
    /// `None` for award schemes, of which a county can have several.
    const fn fixed_pack_name(self) -> Option<&'static str> {
        match self {
            Self::Clocks => Some(law::DEADLINES_PACK_NAME),
            Self::Spending => Some(law::SPENDING_PACK_NAME),
            Self::Levy => Some(law::LEVY_PACK_NAME),
            Self::Award => None,
            Self::Coverage => Some(law::COVERAGE_PACK_NAME),
            Self::Thresholds => Some(law::THRESHOLDS_PACK_NAME),
        }
    }
    const fn url_path(self) -> &'static str {
        match self {
            Self::Clocks => "/overlays/clocks",
            Self::Spending => "/overlays/spending",
            Self::Levy => "/overlays/levy",
            Self::Award => "/overlays/award",
            Self::Coverage => "/overlays/coverage",
            Self::Thresholds => "/overlays/thresholds",
        }
    }
}

/// URL of the form prefilled with this pack version; `None` for a pack from a file.
pub(super) fn build_edit_href(pack: &Pack) -> Option<String> {
    LocalRulesForm::from_pack_name(&pack.name)
        .map(|form| format!("{}?pack={}&v={}", form.url_path(), pack.name, pack.version))
        .or_else(|| calendar::find_correction_href(pack))
}

/// Whether to prompt the user to set up deadlines: the user may activate rules, and the county has no reply deadline
/// and has never submitted the deadlines form.
pub(crate) async fn needs_deadline_setup(ctx: &RequestContext) -> Result<bool> {
    let own =
        ctx.principal().standings.iter().map(|one| one.place).find(|at| ctx.is_allowed(Action::ActivateRules, &[*at]));
    let Some(root) = own else { return Ok(false) };
    let rules = ctx.app.rules(ctx.county.id).await?;
    Ok(rules.rules_in_force_at(&[root], ctx.today).need_reply_period().is_none()
        && get_rule_pack_version(&rules, law::DEADLINES_PACK_NAME, None).is_err())
}

/// A number field, or a select if it has options.
struct FormFieldSpec {
    name: String,
    label: String,
    hint: String,
    options: Vec<(String, String)>,
}

impl FormFieldSpec {
    fn new(name: &str, label: String) -> Self {
        Self { name: name.to_owned(), label, hint: String::new(), options: Vec::new() }
    }
}

/// A group of form fields under one heading.
struct FormSection {
    title: String,
    hint: String,
    inputs: Vec<FormFieldSpec>,
    /// Name and label of each checkbox.
    boxes: Vec<(String, String)>,
    /// Whether the section is collapsed while empty, because few counties need it.
    rare: bool,
}

impl FormSection {
    fn new(w: &Locale, title: &str, hint: &str, inputs: Vec<FormFieldSpec>) -> Self {
        Self { title: w.t(title), hint: w.t(hint), inputs, boxes: Vec::new(), rare: false }
    }
}

#[derive(Template)]
#[template(path = "record/overlay/form.html")]
struct FormPage {
    layout: PageLayout,
    form: FormState,
    title: String,
    action: &'static str,
    award: bool,
    /// Whether the fields are prefilled with the built-in suggested values.
    proposed: bool,
    sections: Vec<FormSection>,
    places: Vec<(String, String)>,
}

#[derive(Template)]
#[template(path = "record/overlay/preview.html")]
struct PreviewPage {
    layout: PageLayout,
    form: FormState,
    title: String,
    action: &'static str,
    /// Sentence stating where and from when the rules apply.
    lead: String,
    rules: Vec<RuleView>,
    /// The existing rules at the chosen place that the new rules would replace.
    replaced: Vec<String>,
    /// The submitted fields, to be resubmitted from the preview.
    typed: Vec<(String, String)>,
}

async fn build_form_page(
    ctx: &RequestContext,
    form: LocalRulesForm,
    f: FormState,
    proposed: bool,
) -> Result<Page<FormPage>> {
    let (rules, places) = (ctx.app.rules(ctx.county.id).await?, list_pack_activation_places(ctx).await?);
    let w = ctx.locale();
    let (title, mut sections) = match form {
        LocalRulesForm::Clocks => {
            (w.t("overlay-clocks"), clocks::build_deadline_form_sections(&w, &rules.rules_in_force_at(&[], ctx.today)))
        }
        LocalRulesForm::Levy => (w.t("overlay-levy"), levy::build_sections(&w)),
        LocalRulesForm::Award => (w.t("overlay-award"), award::build_form_sections(&w, &rules)),
        LocalRulesForm::Coverage => (w.t("overlay-coverage"), coverage::build_sections(&w)),
        LocalRulesForm::Thresholds => (w.t("overlay-thresholds"), thresholds::build_sections(&w)),
        LocalRulesForm::Spending => (w.t("overlay-spending"), spending::build_sections(&w)),
    };
    if form == LocalRulesForm::Clocks && f.has_value("asks", "thresholds") {
        sections.push(FormSection { hint: w.t("thresholds-with-deadlines"), ..thresholds::build_sums_section(&w) });
    }
    for section in &mut sections {
        section.rare &=
            section.inputs.iter().all(|one| f.value(&one.name).is_empty() && f.error_for(&one.name).is_none());
    }
    Ok(Page(FormPage {
        layout: PageLayout::new(ctx),
        form: f,
        title,
        action: form.url_path(),
        award: form == LocalRulesForm::Award,
        proposed,
        sections,
        places,
    }))
}

pub(super) async fn show_deadlines_form(ctx: RequestContext, asked: FormState) -> Result<Response> {
    show_local_rules_form(&ctx, LocalRulesForm::Clocks, &asked).await
}

pub(super) async fn show_spending_form(ctx: RequestContext, asked: FormState) -> Result<Response> {
    show_local_rules_form(&ctx, LocalRulesForm::Spending, &asked).await
}

pub(super) async fn submit_spending_form(ctx: RequestContext, form: FormState) -> Result<Response> {
    submit_local_rules_form(&ctx, LocalRulesForm::Spending, form).await
}

pub(super) async fn show_award_form(ctx: RequestContext, asked: FormState) -> Result<Response> {
    show_local_rules_form(&ctx, LocalRulesForm::Award, &asked).await
}

pub(super) async fn submit_deadlines_form(ctx: RequestContext, form: FormState) -> Result<Response> {
    submit_local_rules_form(&ctx, LocalRulesForm::Clocks, form).await
}

pub(super) async fn submit_award_form(ctx: RequestContext, form: FormState) -> Result<Response> {
    submit_local_rules_form(&ctx, LocalRulesForm::Award, form).await
}

pub(super) async fn show_thresholds_form(ctx: RequestContext, asked: FormState) -> Result<Response> {
    show_local_rules_form(&ctx, LocalRulesForm::Thresholds, &asked).await
}

pub(super) async fn submit_thresholds_form(ctx: RequestContext, form: FormState) -> Result<Response> {
    submit_local_rules_form(&ctx, LocalRulesForm::Thresholds, form).await
}

pub(super) async fn show_coverage_form(ctx: RequestContext, asked: FormState) -> Result<Response> {
    show_local_rules_form(&ctx, LocalRulesForm::Coverage, &asked).await
}

pub(super) async fn submit_coverage_form(ctx: RequestContext, form: FormState) -> Result<Response> {
    submit_local_rules_form(&ctx, LocalRulesForm::Coverage, form).await
}

/// The pack version named by the fields `pack` and `v`, if any.
fn find_requested_pack_version<'r>(rules: &'r Rules, form: LocalRulesForm, f: &FormState) -> Result<Option<&'r Pack>> {
    match f.value("pack") {
        "" => Ok(None),
        name if LocalRulesForm::from_pack_name(name) == Some(form) => {
            get_rule_pack_version(rules, name, f.value("v").parse().ok()).map(Some)
        }
        _ => Err(Error::NotFound),
    }
}

/// The newest version of the pack that the form would replace. `None` before the first.
fn find_newest_version(rules: &Rules, form: LocalRulesForm, fields: &FormState) -> impl std::fmt::Debug + use<> {
    let name = form.fixed_pack_name().unwrap_or_else(|| fields.value("pack"));
    rules.packs().iter().filter(|pack| pack.name == name).map(|pack| pack.version).max()
}

/// Shows the form, prefilled with an earlier version, the county's current settings, or the built-in suggested values.
async fn show_local_rules_form(ctx: &RequestContext, form: LocalRulesForm, asked: &FormState) -> Result<Response> {
    ctx.authorise_at_any_place()?;
    let rules = ctx.app.refresh_rules(ctx.county.id).await?;
    let root = ctx.read_transaction(|tx| Ok(place::get_root(tx)?.id)).await?;
    let proposed = form == LocalRulesForm::Clocks && needs_deadline_setup(ctx).await?;
    let w = ctx.locale();
    let mut f = FormState::empty(&ctx.app).with_value("from", ctx.today.to_string());
    let mut settings = Vec::new();
    if proposed {
        settings = law::default_deadlines();
        f = f.with_value("source", w.t("overlay-trial"));
        // A new county needs both before its first job.
        if rules.rules_in_force_at(&[root], ctx.today).works_thresholds().is_none() {
            f = f.with_value("asks", "thresholds");
        }
    }
    if let Some(pack) = find_requested_pack_version(&rules, form, asked)? {
        let adopted = rules.activations().iter().rfind(|one| one.pack == pack.name && one.version == pack.version);
        f = f
            .with_value("pack", pack.name.as_str())
            .with_value("scheme", w.bilingual_label_text(&pack.title))
            .with_value("source", pack.rules.first().map_or("", |rule| w.bilingual_label_text(&rule.source)))
            .with_value("place", adopted.map_or(root, |one| one.place).to_string());
        settings.extend(pack.rules.iter().filter_map(EditableRuleSetting::from_rule));
    } else if form == LocalRulesForm::Spending {
        settings.extend(
            rules
                .rules_in_force_at(&[root], ctx.today)
                .spending_rule()
                .map(|rule| EditableRuleSetting::Spending(Box::new(rule.value))),
        );
    } else if form == LocalRulesForm::Levy {
        let terms = rules.rules_in_force_at(&[root], ctx.today).levy_terms().map(|ruled| ruled.value);
        settings.push(EditableRuleSetting::Levy(Box::new(terms.unwrap_or_default())));
    } else if form == LocalRulesForm::Clocks {
        settings.extend(clocks::list_non_national_settings(&rules.rules_in_force_at(&[root], ctx.today)));
    } else if form == LocalRulesForm::Coverage {
        settings.extend(
            rules
                .rules_in_force_at(&[root], ctx.today)
                .active_association_criteria()
                .map(|rule| EditableRuleSetting::Coverage(rule.value)),
        );
    } else if form == LocalRulesForm::Thresholds {
        settings.extend(
            rules
                .rules_in_force_at(&[root], ctx.today)
                .works_thresholds()
                .map(|rule| EditableRuleSetting::Thresholds(rule.value)),
        );
    }
    let f = settings.iter().flat_map(setting_to_fields).fold(f, |f, (name, value)| f.with_replaced_value(&name, value));
    let newest = find_newest_version(&rules, form, &f);
    build_form_page(ctx, form, f.showing_content(&newest), proposed).await?.render_ok()
}

fn setting_to_fields(setting: &EditableRuleSetting) -> Vec<(String, String)> {
    match setting {
        EditableRuleSetting::Coverage(rule) => coverage::to_form_fields(*rule),
        EditableRuleSetting::Thresholds(rule) => thresholds::to_form_fields(rule),
        EditableRuleSetting::Levy(terms) => levy::to_form_fields(terms),
        EditableRuleSetting::Award(scheme) => award::to_form_fields(scheme),
        EditableRuleSetting::Spending(rule) => spending::to_form_fields(rule),
        clock => clocks::to_form_fields(clock),
    }
}

/// Parses the form. Returns `None` if validation fails; the errors are stored in `f`.
fn parse_local_rules_draft(
    ctx: &RequestContext,
    form: LocalRulesForm,
    f: &mut FormState,
    rules: &Rules,
    path: &[PlaceId],
) -> Option<LocalPackDraft> {
    let w = ctx.locale();
    let both = |key: &str| BilingualText { zh: ctx.app.locale(Lang::Zh).t(key), en: ctx.app.locale(Lang::En).t(key) };
    let same = |text: String| BilingualText { zh: text.clone(), en: text };
    let source = f.parse_single_line_text("source", SOURCE_OR_TITLE_CHARS_MAX, &w).unwrap_or_default();
    let from = f.parse_day("from", &w).unwrap_or(ctx.today);
    if from < ctx.today {
        f.add_error("from", w.t("rules-activate-past"));
    }
    let from = from.max(ctx.today);
    let (title, settings) = match form {
        LocalRulesForm::Clocks => (
            Some(both("overlay-clocks-title")),
            Some(clocks::parse_form(f, &w, &rules.rules_in_force_at(&[], from), &rules.rules_in_force_at(path, from))),
        ),
        LocalRulesForm::Levy => {
            (Some(both("overlay-levy")), levy::parse_form(f, &w, &source, both("overlay-trial")).map(|one| vec![one]))
        }
        LocalRulesForm::Award => (
            f.parse_single_line_text("scheme", SOURCE_OR_TITLE_CHARS_MAX, &w).map(same),
            award::parse_form(f, &w, &source, rules).map(|one| vec![one]),
        ),
        LocalRulesForm::Coverage => (Some(both("overlay-coverage")), coverage::parse_form(f, &w).map(|one| vec![one])),
        LocalRulesForm::Thresholds => {
            (Some(both("overlay-thresholds-title")), thresholds::parse_form(f, &w).map(|one| vec![one]))
        }
        LocalRulesForm::Spending => {
            (Some(both("overlay-spending-title")), spending::parse_form(f, &w).map(|one| vec![one]))
        }
    };
    let trial = both("overlay-trial");
    let (source, evidence) = if source == trial.zh || source == trial.en {
        (trial, SourceReliability::Design)
    } else {
        (same(source), SourceReliability::V1)
    };
    let draft = LocalPackDraft {
        title: title?,
        jurisdiction: ctx.county.name.clone(),
        source,
        evidence,
        from,
        settings: settings?,
    };
    f.is_valid().then_some(draft)
}

struct NamedDraft {
    /// `None` for a new award scheme.
    name: Option<String>,
    draft: LocalPackDraft,
}

/// The form's own pack, and the thresholds if the form for the deadlines has any. The errors are stored in `f`.
fn parse_named_drafts(
    ctx: &RequestContext,
    form: LocalRulesForm,
    f: &mut FormState,
    rules: &Rules,
    path: &[PlaceId],
) -> Result<Vec<NamedDraft>> {
    let has_sums = form == LocalRulesForm::Clocks && thresholds::has_any_sum(f);
    let mut drafts = Vec::new();

    for part in std::iter::once(form).chain(has_sums.then_some(LocalRulesForm::Thresholds)) {
        let name = match part.fixed_pack_name() {
            Some(name) => Some(name.to_owned()),
            None => find_requested_pack_version(rules, part, f)?.map(|pack| pack.name.clone()),
        };
        // Both parts read the source and the day, whose errors must show only once.
        let Some(draft) = parse_local_rules_draft(ctx, part, f, rules, path) else { break };
        drafts.push(NamedDraft { name, draft });
    }
    Ok(drafts)
}

/// Turns the draft into the next version of its pack, with its activation.
fn build_next_pack_version(
    rules: &Rules,
    NamedDraft { name, draft }: &NamedDraft,
    place: PlaceId,
) -> Result<(Pack, PackActivation)> {
    let (name, version) = law::next_pack_version(rules.packs(), name.as_deref()).refuse()?;
    let pack = Pack::parse(&draft.to_toml(&name, version)).map_err(|error| Error::Internal(error.to_string()))?;
    Ok((pack, PackActivation { pack: name, version, place, from: draft.from, until: None }))
}

/// Handles a submitted form: previews it by default, or goes back or adopts it as the `step` button says.
async fn submit_local_rules_form(ctx: &RequestContext, form: LocalRulesForm, mut f: FormState) -> Result<Response> {
    ctx.authorise_at_any_place()?;
    let (rules, places) = (ctx.app.refresh_rules(ctx.county.id).await?, list_pack_activation_places(ctx).await?);
    let chosen = places.iter().find(|(id, _)| id == f.value("place"));
    let Some((at, place_name)) = chosen.and_then(|(id, name)| Some((PlaceId::parse(id)?, name))) else {
        f.add_error("place", ctx.locale().t("field-choose"));
        return build_form_page(ctx, form, f, false).await?.render_unprocessable();
    };
    let path = ctx.read_transaction(move |tx| Ok(place::ancestor_ids(tx, at)?)).await?;
    let role = ctx.authorise(&path, Visibility::Public)?;
    if f.has_value("step", "back") {
        return build_form_page(ctx, form, f, false).await?.render_ok();
    }
    let drafts = parse_named_drafts(ctx, form, &mut f, &rules, &path)?;
    if !f.is_valid() || drafts.is_empty() {
        return build_form_page(ctx, form, f, false).await?.render_unprocessable();
    }
    let answer = if f.has_value("step", "adopt") {
        let (app, sent) = (ctx.app.clone(), f.clone());
        let done = idempotent_write(ctx, role, &f, move |uow| {
            sent.read_shown().check_content(&find_newest_version(&app.load_rules_uncached(uow.tx)?, form, &sent))?;

            let adopted = drafts.iter().map(|draft| adopt_draft(uow, &app, draft, at)).collect::<Result<Vec<_>>>()?;
            let first = adopted.first().ok_or(Error::Malformed)?;
            Ok(format!("/rules/{}?v={}&done=1", first.pack, first.version))
        })
        .await;
        ctx.app.invalidate_rules(ctx.county.id);
        done
    } else {
        let versions: Result<Vec<_>> = drafts.iter().map(|draft| build_next_pack_version(&rules, draft, at)).collect();
        versions.and_then(|new| render_preview(ctx, form, &f, &rules, new, (path.as_slice(), place_name.as_str())))
    };

    if matches!(answer, Err(Error::Changed(_))) {
        // Her next preview lists what she would replace.
        let newest = find_newest_version(&rules, form, &f);
        f = f.showing_content(&newest);
    }
    f.respond_or_redisplay_form(answer, "source", ctx, |f| build_form_page(ctx, form, f, false)).await
}

fn adopt_draft(uow: &mut UnitOfWork<'_, '_>, app: &App, draft: &NamedDraft, at: PlaceId) -> Result<PackActivation> {
    // Reload the rules inside the transaction, so that two officers who adopt at the same time get different version
    // numbers.
    let rules = app.load_rules_uncached(uow.tx)?;
    let (pack, new) = build_next_pack_version(&rules, draft, at)?;

    let overlay =
        LocalPackVersion { id: uow.new_id(), pack: pack.name.clone(), version: pack.version, text: pack.text.clone() };
    uow.insert(&overlay, AuditVerb::Create)?;
    save_rule_pack_activation(uow, rules.packs().iter().cloned().chain([pack]).collect(), &new)?;
    Ok(new)
}

/// Shows the new rules as worded on the public page, and the rules that they replace.
fn render_preview(
    ctx: &RequestContext,
    form: LocalRulesForm,
    f: &FormState,
    rules: &Rules,
    versions: Vec<(Pack, PackActivation)>,
    (path, place): (&[PlaceId], &str),
) -> Result<Response> {
    let w = ctx.locale();
    let (packs, activations): (Vec<_>, Vec<_>) = versions.into_iter().unzip();
    let from = activations.first().ok_or(Error::Malformed)?.from;

    let all_packs = rules.packs().iter().chain(&packs).cloned().collect();
    let then = Rules::new(all_packs, rules.activations().iter().cloned().chain(activations).collect()).refuse()?;
    let stays = then.rules_in_force_at(path, from).list_effective_rules();
    let gone =
        rules.rules_in_force_at(path, from).list_effective_rules().into_iter().filter(|old| {
            !stays.iter().any(|one| one.rule.scope == old.rule.scope && one.rule.value == old.rule.value)
        });
    let replaced = gone
        .map(|old| build_rule_view(&w, old.pack, old.rule, &ctx.today))
        .map(|old| w.join_list(&[&old.about_whole, &old.say]))
        .collect();

    let titles: Vec<&str> = packs.iter().map(|pack| w.bilingual_label_text(&pack.title)).collect();
    let new_rules = packs.iter().flat_map(|pack| pack.rules.iter().map(move |rule| (pack, rule)));
    let page = PreviewPage {
        layout: PageLayout::new(ctx),
        form: f.clone(),
        title: w.join_list(&titles),
        action: form.url_path(),
        lead: w.t2("rules-in-force-at", "place", place, "day", w.format_full_day(&from)),
        rules: new_rules.map(|(pack, rule)| build_rule_view(&w, pack, rule, &ctx.today)).collect(),
        replaced,
        typed: f
            .pairs()
            .iter()
            .filter(|(name, _)| !["csrf", "form", "step", web::SHOWN_FIELD].contains(&name.as_str()))
            .cloned()
            .collect(),
    };
    Page(page).render_ok()
}

/// Parses an optional field. Adds `fault` as the field's error if `parse` rejects the text.
fn parse_optional_field<T>(
    form: &mut FormState,
    name: &str,
    fault: String,
    parse: impl Fn(&str) -> Option<T>,
) -> Option<T> {
    let value = parse(Some(form.value(name).trim()).filter(|typed| !typed.is_empty())?);
    if value.is_none() {
        form.add_error(name, fault);
    }
    value
}

/// Parses an optional whole number from 1 to `max`.
fn parse_number(form: &mut FormState, w: &Locale, name: &str, max: u16) -> Option<u16> {
    parse_optional_field(form, name, w.t1("overlay-number", "max", max), |typed| {
        u16::try_from(civic::text::parse_count(typed, max.into())?).ok().filter(|n| *n > 0)
    })
}
