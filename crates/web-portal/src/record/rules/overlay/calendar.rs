//! The form for a year's public holidays and make-up working days: fill in, preview, adopt. Only the last step writes
//! anything.
//!
//! A calendar applies to the whole county from the day of its adoption, so the form asks for neither place nor start
//! date.

use crate::record::rules::forms::save_rule_pack_activation;
use crate::record::rules::pages::get_rule_pack_version;
use app::{Error, Lang, Locale, OrRefuse, Result};
use askama::Template;
use axum::response::Response;
use civic::id::PlaceId;
use civic::people::standing::{Action, Visibility};
use civic::record::AuditVerb;
use civic::rules::calendar::{CALENDAR_PACK_PREFIX, format_pack_name, group_into_ranges};
use civic::rules::overlay::{self as law, LocalPackVersion, SOURCE_OR_TITLE_CHARS_MAX};
use civic::rules::{BilingualText, HolidayCalendar, Pack, PackActivation, Rules, RulesInForce, SourceReliability};
use civic::time::Day;
use civic::token::StrEnum;
use importers::days_off::{parse_days_off, parse_makeup_workdays};
use std::collections::BTreeSet;
use store::people::place;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};

const CALENDAR_FORM_PATH: &str = "/overlays/calendar";
/// Maximum length of a list of dates, in characters. A whole holiday notice with weekdays takes about 300.
const DATE_LIST_CHARS_MAX: usize = 2000;
/// The reliability levels that an officer can choose for the calendar's source, each with its label's translation key.
const SOURCE_RELIABILITY_CHOICES: [(SourceReliability, &str); 3] = [
    (SourceReliability::V1, "days-off-from-original"),
    (SourceReliability::V2, "days-off-from-copy"),
    (SourceReliability::Memory, "days-off-expected"),
];

civic::refusals! {
    /// Why a valid calendar cannot be adopted.
    pub enum AdoptionRefusal {
        /// Another calendar was adopted for the year after the preview was shown.
        StalePreview => Conflict("refusal-days-off-stale"),
    }
}

#[derive(Template)]
#[template(path = "record/overlay/calendar.html")]
struct CalendarFormPage {
    layout: PageLayout,
    form: FormState,
    years: Vec<(String, String)>,
    evidence_choices: Vec<(String, String)>,
}

#[derive(Template)]
#[template(path = "record/overlay/calendar_preview.html")]
struct CalendarPreviewPage {
    layout: PageLayout,
    form: FormState,
    title: String,
    summary: String,
    source: String,
    days: CalendarDateRangesView,
    replaced: Option<ReplacedCalendarView>,
}

/// The calendar that a new one replaces.
struct ReplacedCalendarView {
    summary: String,
    source: String,
    dropped: Option<CalendarDateRangesView>,
    added: Option<CalendarDateRangesView>,
}

fn build_replaced_view(w: &Locale, old: &HolidayCalendar, new: &HolidayCalendar) -> ReplacedCalendarView {
    let list_days_only_in = |one: &HolidayCalendar, other: &HolidayCalendar| {
        let (holidays, workdays) = (&one.holidays - &other.holidays, &one.workdays - &other.workdays);
        let differs = !holidays.is_empty() || !workdays.is_empty();
        differs.then(|| format_calendar_days(w, &HolidayCalendar { holidays, workdays, ..one.clone() }))
    };
    ReplacedCalendarView {
        summary: format_calendar_summary(w, old),
        source: format_calendar_source(w, old),
        dropped: list_days_only_in(old, new),
        added: list_days_only_in(new, old),
    }
}

/// The pack and version of the calendar in force for `year`; empty if there is none.
fn format_version_in_force(force: &RulesInForce<'_>, year: i16) -> String {
    force.find_calendar(year).map(|(pack, _)| format!("{}.{}", pack.name, pack.version)).unwrap_or_default()
}

/// A calendar's date ranges formatted one per line, with weekdays, so that a reader can compare them with the official
/// notice.
pub(crate) struct CalendarDateRangesView {
    pub(crate) days_off: Vec<String>,
    pub(crate) workdays: Vec<String>,
}

/// The status of one year's holiday calendar, as shown on the rules page.
pub(crate) struct CalendarYearView {
    pub(crate) summary: String,
    pub(crate) source: String,
    /// URL of the rule pack that holds the year's calendar; `None` if the year has no calendar.
    pub(crate) pack_href: Option<String>,
    pub(crate) form_href: String,
    pub(crate) form_label: String,
}

/// Tells the county officer that a year's calendar is missing or provisional.
pub(crate) struct MissingCalendarReminder {
    pub(crate) text: String,
    pub(crate) form_href: String,
    pub(crate) form_label: String,
}

/// Lists reminders about missing or provisional holiday calendars. Empty for a user who may not enter a calendar.
pub(crate) async fn list_calendar_reminders(ctx: &RequestContext) -> Result<Vec<MissingCalendarReminder>> {
    let own =
        ctx.principal().standings.iter().map(|one| one.place).find(|at| ctx.is_allowed(Action::ActivateRules, &[*at]));
    let Some(root) = own else { return Ok(Vec::new()) };
    let (rules, w) = (ctx.app.rules(ctx.county.id).await?, ctx.locale());
    let reminders =
        rules.rules_in_force_at(&[root], ctx.today).list_years_without_official_calendar().into_iter().map(|gap| {
            let key = if gap.provisional { "days-off-remind-provisional" } else { "days-off-remind-missing" };
            MissingCalendarReminder {
                text: translate_with_year(&w, key, gap.year),
                form_href: format!("{CALENDAR_FORM_PATH}?year={}", gap.year),
                form_label: translate_with_year(&w, "days-off-enter", gap.year),
            }
        });
    Ok(reminders.collect())
}

/// Lists the calendar status of this year and the next at one place.
pub(crate) fn list_calendar_years(w: &Locale, force: &RulesInForce<'_>) -> Vec<CalendarYearView> {
    let describe_year = |year: i16| {
        let found = force.find_calendar(year);
        // A provisional calendar's dates are not prefilled, because they could be mistaken for the officially
        // announced ones.
        let announced = found.filter(|(_, calendar)| calendar.evidence != SourceReliability::Memory);
        CalendarYearView {
            summary: found.map_or_else(
                || translate_with_year(w, "days-off-missing", year),
                |(_, one)| format_calendar_summary(w, one),
            ),
            source: found.map_or_else(|| w.t("days-off-missing-effect"), |(_, one)| format_calendar_source(w, one)),
            pack_href: found.map(|(pack, _)| format!("/rules/{}?v={}", pack.name, pack.version)),
            form_href: announced.map_or_else(
                || format!("{CALENDAR_FORM_PATH}?year={year}"),
                |(pack, _)| format_correction_href(pack, year),
            ),
            form_label: translate_with_year(
                w,
                if announced.is_some() { "days-off-correct" } else { "days-off-enter" },
                year,
            ),
        }
    };
    list_editable_years(force.day()).map(describe_year).into()
}

/// Formats a calendar's date ranges for the preview and for the rule pack page.
pub(crate) fn format_calendar_days(w: &Locale, calendar: &HolidayCalendar) -> CalendarDateRangesView {
    let format_day = |day: Day| w.t2("days-off-day", "day", w.format_day(&day, &day), "weekday", w.weekday(&day));
    CalendarDateRangesView {
        days_off: format_date_ranges(w, &calendar.holidays, format_day),
        workdays: format_date_ranges(w, &calendar.workdays, format_day),
    }
}

/// Returns the URL for correcting a calendar pack, or `None` if the pack was not created by this form.
pub(super) fn find_correction_href(pack: &Pack) -> Option<String> {
    let calendar = pack.calendars.first().filter(|_| pack.name.starts_with(CALENDAR_PACK_PREFIX))?;
    Some(format_correction_href(pack, calendar.year))
}

fn format_correction_href(pack: &Pack, year: i16) -> String {
    format!("{CALENDAR_FORM_PATH}?year={year}&pack={}&v={}", pack.name, pack.version)
}

/// Returns this year and the next. Deadlines of past years are already stored, and no holiday notice comes more than a
/// year ahead.
fn list_editable_years(today: Day) -> [i16; 2] {
    [today.year(), today.year().saturating_add(1)]
}

/// Translates `key` with the year passed as text, because a number would get a thousands separator.
fn translate_with_year(w: &Locale, key: &str, year: i16) -> String {
    w.t1(key, "year", year.to_string())
}

fn format_calendar_summary(w: &Locale, calendar: &HolidayCalendar) -> String {
    let (off, on) = (calendar.holidays.len(), calendar.workdays.len());
    w.t3("rules-calendar", "year", calendar.year.to_string(), "off", off, "on", on)
}

fn format_calendar_source(w: &Locale, calendar: &HolidayCalendar) -> String {
    let standing = if calendar.evidence == SourceReliability::Memory {
        w.t("days-off-provisional")
    } else {
        w.enum_label(calendar.evidence)
    };
    w.join_list(&[&w.t1("rules-source", "source", w.bilingual_label_text(&calendar.source)), &standing])
}

fn format_date_ranges(w: &Locale, days: &BTreeSet<Day>, format_day: impl Fn(Day) -> String) -> Vec<String> {
    let format_range = |(first, last): (Day, Day)| {
        if first == last {
            format_day(first)
        } else {
            w.t2("days-off-range", "first", format_day(first), "last", format_day(last))
        }
    };
    group_into_ranges(days).into_iter().map(format_range).collect()
}

/// Formats dates so that the form's parser reads them back unchanged. The parser does not accept English month names.
fn format_dates_for_input(w: &Locale, days: &BTreeSet<Day>) -> String {
    let format_range = |(first, last): (Day, Day)| match (w.lang, first == last) {
        (Lang::Zh, true) => w.format_day(&first, &first),
        (Lang::Zh, false) => format!("{}至{}", w.format_day(&first, &first), w.format_day(&last, &last)),
        (Lang::En, true) => first.to_string(),
        (Lang::En, false) => format!("{first} to {last}"),
    };
    group_into_ranges(days).into_iter().map(format_range).collect::<Vec<_>>().join("\n")
}

fn build_form_page(ctx: &RequestContext, form: FormState) -> Page<CalendarFormPage> {
    let w = ctx.locale();
    Page(CalendarFormPage {
        layout: PageLayout::new(ctx),
        form,
        years: list_editable_years(ctx.today).map(|year| (year.to_string(), year.to_string())).into(),
        evidence_choices: SOURCE_RELIABILITY_CHOICES
            .map(|(evidence, key)| (evidence.as_str().to_owned(), w.t(key)))
            .into(),
    })
}

/// Shows the holiday calendar form. `?year=` selects the year. With `pack` and `v`, the form is prefilled with that
/// pack's dates and source for correction. The source's reliability is never prefilled, so that the officer must decide
/// each time whether the calendar is provisional.
pub(crate) async fn show_calendar_form(ctx: RequestContext, query: FormState) -> Result<Response> {
    ctx.authorise_at_any_place()?;
    let mut form = FormState::empty(&ctx.app).with_value("year", query.value("year"));
    if !query.value("pack").is_empty() {
        let (rules, w) = (ctx.app.refresh_rules(ctx.county.id).await?, ctx.locale());
        let pack = get_rule_pack_version(&rules, query.value("pack"), query.value("v").parse().ok())?;
        let calendar =
            pack.calendars.iter().find(|one| query.has_value("year", &one.year.to_string())).ok_or(Error::NotFound)?;
        form = form
            .with_value("days_off", format_dates_for_input(&w, &calendar.holidays))
            .with_value("workdays", format_dates_for_input(&w, &calendar.workdays))
            .with_value("source", w.bilingual_label_text(&calendar.source));
    }
    build_form_page(&ctx, form).render_ok()
}

/// Handles the calendar form: shows the preview by default, or goes back or adopts the calendar as the `step` button
/// says.
pub(crate) async fn submit_calendar_form(ctx: RequestContext, mut form: FormState) -> Result<Response> {
    ctx.authorise_at_any_place()?;
    let root = ctx.read_transaction(|tx| Ok(place::get_root(tx)?.id)).await?;
    let role = ctx.authorise(&[root], Visibility::Public)?;
    if form.has_value("step", "back") {
        return build_form_page(&ctx, form).render_ok();
    }
    let Some(calendar) = parse_form(&mut form, &ctx.locale(), ctx.today) else {
        return build_form_page(&ctx, form).render_unprocessable();
    };
    let rules = ctx.app.refresh_rules(ctx.county.id).await?;
    let force = rules.rules_in_force_at(&[root], ctx.today);
    let (name, w) = (format_pack_name(calendar.year), ctx.locale());
    // Refuse a provisional calendar if another pack has an announced one for that year, because the announced one
    // would take precedence. The county's own earlier version is ignored, because it is replaced.
    let announced = force
        .packs()
        .iter()
        .filter(|pack| pack.name != name)
        .flat_map(|pack| &pack.calendars)
        .any(|other| other.year == calendar.year && other.evidence != SourceReliability::Memory);
    if announced && calendar.evidence == SourceReliability::Memory {
        form.add_error("evidence", translate_with_year(&w, "days-off-announced-already", calendar.year));
        return build_form_page(&ctx, form).render_unprocessable();
    }
    let title_in = |lang| translate_with_year(&ctx.app.locale(lang), "days-off-pack-title", calendar.year);
    let title = BilingualText { zh: title_in(Lang::Zh), en: title_in(Lang::En) };
    if !form.has_value("step", "adopt") {
        let page = CalendarPreviewPage {
            layout: PageLayout::new(&ctx),
            form: form.showing_content(&format_version_in_force(&force, calendar.year)),
            title: w.bilingual_label_text(&title).to_owned(),
            summary: format_calendar_summary(&w, &calendar),
            source: format_calendar_source(&w, &calendar),
            days: format_calendar_days(&w, &calendar),
            replaced: force.find_calendar(calendar.year).map(|(_, old)| build_replaced_view(&w, old, &calendar)),
        };
        return Page(page).render_ok();
    }
    let (app, county_name, previewed) = (ctx.app.clone(), ctx.county.name.clone(), form.read_shown());
    let written = idempotent_write(&ctx, role, &form, move |uow| {
        // Reload the rules inside the transaction, so that two officers who adopt at the same time get different
        // version numbers.
        let rules = app.load_rules_uncached(uow.tx)?;
        if !previewed.has_content(&format_version_in_force(&rules.rules_in_force_at(&[root], uow.today), calendar.year))
        {
            return Err(Error::refused(&AdoptionRefusal::StalePreview));
        }
        let (pack, activation) = build_next_pack_version(&rules, &calendar, &title, &county_name, root, uow.today)?;
        let overlay = LocalPackVersion {
            id: uow.new_id(),
            pack: pack.name.clone(),
            version: pack.version,
            text: pack.text.clone(),
        };
        uow.insert(&overlay, AuditVerb::Create)?;
        save_rule_pack_activation(uow, rules.packs().iter().cloned().chain([pack]).collect(), &activation)?;
        Ok(format!("/rules/{}?v={}&done=1", activation.pack, activation.version))
    })
    .await;
    ctx.app.invalidate_rules(ctx.county.id);
    match form.catch_refusal_as_field_error(written, "days_off", &ctx)? {
        Some(response) => Ok(response),
        None => build_form_page(&ctx, form).render_unprocessable(),
    }
}

/// Parses the calendar form. Returns `None` if validation fails; the errors are stored in `form`.
fn parse_form(form: &mut FormState, w: &Locale, today: Day) -> Option<HolidayCalendar> {
    let year = list_editable_years(today).into_iter().find(|year| form.value("year") == year.to_string());
    if year.is_none() {
        form.add_error("year", w.t("field-choose"));
    }
    // The dates cannot be validated without a year, because weekends differ between years.
    let days = form.parse_multiline_text("days_off", DATE_LIST_CHARS_MAX, w).zip(year).and_then(|(typed, year)| {
        parse_days_off(&typed, year).inspect_err(|faults| form.add_refusal_errors(faults, "days_off", w, &today)).ok()
    });
    let workdays =
        form.parse_optional_multiline_text("workdays", DATE_LIST_CHARS_MAX, w).zip(year).and_then(|(typed, year)| {
            parse_makeup_workdays(
                &typed.unwrap_or_default(),
                year,
                &days.as_ref().map(|days| days.days_off.clone()).unwrap_or_default(),
            )
            .inspect_err(|faults| form.add_refusal_errors(faults, "workdays", w, &today))
            .ok()
        });
    let source = form
        .parse_single_line_text("source", SOURCE_OR_TITLE_CHARS_MAX, w)
        .map(|text| BilingualText { zh: text.clone(), en: text });
    let evidence =
        SOURCE_RELIABILITY_CHOICES.into_iter().map(|(one, _)| one).find(|one| form.value("evidence") == one.as_str());
    if evidence.is_none() {
        form.add_error("evidence", w.t("field-choose"));
    }
    let days = days?;
    Some(HolidayCalendar {
        year: year?,
        workdays: &workdays? | &days.workdays,
        holidays: days.days_off,
        source: source?,
        evidence: evidence?,
    })
}

fn build_next_pack_version(
    rules: &Rules,
    calendar: &HolidayCalendar,
    title: &BilingualText,
    county_name: &str,
    place: PlaceId,
    from: Day,
) -> Result<(Pack, PackActivation)> {
    let (name, version) = law::next_pack_version(rules.packs(), Some(&format_pack_name(calendar.year))).refuse()?;
    let text = calendar.to_pack_toml(version, title, county_name);
    let pack = Pack::parse(&text).map_err(|error| Error::Internal(error.to_string()))?;
    Ok((pack, PackActivation { pack: name, version, place, from, until: None }))
}
