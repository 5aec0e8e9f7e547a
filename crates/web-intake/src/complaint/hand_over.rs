//! Referring a private case to a body that mediates or investigates, and printing the hand-over note (requirement E14).

use app::intake::complaint::format_office_name;
use app::intake::need::refusals_to_error;
use app::{Error, Locale, Result};
use askama::Template;
use axum::response::Response;
use civic::intake::complaint::{CaseHandOverInput, GovernmentLevel, record_hand_over};
use civic::intake::need::{Need, NeedRefusal, TriageDecision};
use civic::people::place::Place;
use civic::record::AuditVerb;
use civic::time::Day;
use civic::token::StrEnum;
use store::UnitOfWork;
use web::{FormState, Page, PageLayout, RequestContext};

/// The options for a hand-over (mediation or legal channel), as (value, label).
pub(crate) fn list_hand_over_options(w: &Locale) -> Vec<(String, String)> {
    [TriageDecision::Mediation, TriageDecision::LegalChannel]
        .map(|way| (way.as_str().to_owned(), w.enum_label(way)))
        .into()
}

/// Describes to which body a private case was handed over, and when. Old cases may lack the body or the date.
pub(crate) fn describe_hand_over(need: &Need, w: &Locale, today: Day) -> Option<String> {
    need.sorting.filter(|sorting| sorting.is_confidential())?;
    Some(match (&need.referred_to, need.handed) {
        (Some(body), Some(day)) => w.t2("complaint-handed", "body", body, "day", w.format_day(&day, &today)),
        (Some(body), None) => w.t1("complaint-handed-undated", "body", body),
        (None, _) => w.t("complaint-handed-unknown"),
    })
}

/// Parses the hand-over date; defaults to today if the field is empty.
fn parse_hand_over_day(ctx: &RequestContext, need: &Need, fields: &FormState) -> Result<Day> {
    let typed = fields.clone().parse_optional_day("handed", &ctx.locale());
    let wrong = NeedRefusal::HandedDay { from: need.raised, until: ctx.today };
    Ok(typed.ok_or_else(|| Error::refused(&wrong))?.unwrap_or(ctx.today))
}

/// Records a hand-over, acting in the staff role of the office that handles the need.
pub(crate) fn save_hand_over(
    uow: &mut UnitOfWork<'_, '_>,
    ctx: &RequestContext,
    old: &Need,
    fields: &FormState,
) -> Result<()> {
    let form = CaseHandOverInput {
        sorting: TriageDecision::parse(fields.value("sorting"))
            .ok_or_else(|| Error::refused(&NeedRefusal::NeverPublic))?,
        body: fields.value("referred_to"),
        day: parse_hand_over_day(ctx, old, fields)?,
        by: ctx.account()?,
    };
    let before = uow.get(old.matter)?;
    let (new, after) = record_hand_over(old, &before, &form, ctx.today).map_err(|faults| refusals_to_error(&faults))?;
    uow.actor.role = Some(old.desk.staff_role());
    uow.update(&new, AuditVerb::Change)?;
    if after != before {
        uow.update(&after, AuditVerb::Sort)?;
    }
    Ok(())
}

#[derive(Template)]
#[template(path = "intake/complaint/note.html")]
struct HandOverNotePage {
    layout: PageLayout,
    back: String,
    office: String,
    facts: Vec<(String, String)>,
    what: String,
}

/// Renders the printable hand-over note. It has no phone number or receipt code, and names the author only to a
/// mediator, who must invite both sides.
pub(crate) fn render_hand_over_note(
    ctx: &RequestContext,
    need: &Need,
    ancestors: &[Place],
    back: String,
) -> Result<Response> {
    let (Some(sorting), Some(body), Some(day)) = (need.sorting, &need.referred_to, need.handed) else {
        return Err(Error::NotFound);
    };
    let w = ctx.locale();
    let mut facts = vec![
        (w.t("needs-referred"), body.clone()),
        (w.t("complaint-handed-day"), w.format_full_day(&day)),
        (w.t("needs-sorting"), w.enum_label(sorting)),
        (w.t("needs-place"), format_office_name(GovernmentLevel::Village, ancestors, &w)),
        (w.t("needs-csv-raised"), w.format_full_day(&need.raised)),
    ];
    if sorting == TriageDecision::Mediation && !need.is_complaint() {
        facts.extend(need.name.clone().map(|name| (w.t("needs-who"), name)));
    }
    let what = need.what.clone().unwrap_or_else(|| {
        w.t(if need.audio.is_some() {
            "need-spoken"
        } else if need.photo.is_some() {
            "need-pictured"
        } else {
            "need-gone"
        })
    });
    let layout = PageLayout::new(ctx).with_print_style("sheet rows");
    Page(HandOverNotePage { layout, back, office: format_office_name(need.desk, ancestors, &w), facts, what })
        .render_ok()
}
