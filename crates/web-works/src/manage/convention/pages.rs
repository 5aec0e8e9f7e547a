//! The page of an upkeep convention, and its printable sheet for the notice board.

use app::{Error, Locale, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::decide::meeting::Meeting;
use civic::ground::Ground;
use civic::id::ConventionId;
use civic::manage::convention::{ConventionStep, UpkeepAgreement, UpkeepAgreementState};
use civic::manage::facility::FacilityStep;
use civic::people::standing::{StaffRole, Visibility};
use civic::steps::Steps;
use civic::time::Day;
use civic::title::Title;
use pdf::document::{DocumentPart, PrintableDocument};
use store::decide::resolution::find_ground_of_meeting;
use store::manage::convention;
use web::parts::facility::{self, FacilityData};
use web::parts::matrix_permissions;
use web::parts::place::format_letterhead;
use web::{FormState, Page, PageLayout, RequestContext, redirect_see_other, render_pdf, wants_pdf};

/// A convention with its facility and the meeting that adopted it.
pub(super) struct ConventionData {
    pub(super) one: UpkeepAgreement,
    pub(super) loaded: FacilityData,
    pub(super) meeting: Option<Meeting>,
    /// That of the meeting's decision.
    ground: Ground,
    /// All conventions of the facility, newest first.
    pub(super) all: Vec<UpkeepAgreement>,
}

/// Loads the convention with the id from the URL and authorises the route's action. Also returns the staff role that
/// allows it.
pub(super) async fn load_authorised_convention(
    ctx: &RequestContext,
    id: &str,
) -> Result<(ConventionData, Option<StaffRole>)> {
    let id = ConventionId::parse(id).ok_or(Error::NotFound)?;
    let read = ctx.read_transaction(move |tx| {
        let one = tx.get(id)?;
        let meeting = one.terms.meeting.map(|id| tx.get(id)).transpose()?;
        let ground = one.terms.meeting.map_or(Ok(Ground::Holds), |id| find_ground_of_meeting(tx, id, one.matter))?;
        let all = convention::list_by_facility(tx, one.facility)?;
        Ok(ConventionData { ground, loaded: facility::load_facility_data_by_id(tx, one.facility)?, one, meeting, all })
    });
    let found = read.await?;
    let visibility = if found.one.is_public() { Visibility::Public } else { Visibility::Draft };
    let role = matrix_permissions::authorise_by_responsibility_role(
        ctx,
        found.one.facility.uuid(),
        &found.loaded.place_path(),
        visibility,
    )
    .await?;
    Ok((found, role))
}

/// Returns a convention's terms as (label, text).
fn list_convention_terms(one: &UpkeepAgreement, w: &Locale) -> Vec<(String, String)> {
    let terms = &one.terms;
    let until = match &terms.until {
        Some(until) => {
            w.t2("convention-span", "from", w.format_full_day(&terms.from), "until", w.format_full_day(until))
        }
        None => w.t1("convention-span-open", "from", w.format_full_day(&terms.from)),
    };
    vec![
        (w.t("convention-parties"), terms.parties.clone()),
        (w.t("convention-area"), terms.area.clone()),
        (w.t("convention-what"), terms.what.clone()),
        (w.t("convention-how-often"), terms.how_often.clone()),
        (w.t("convention-money"), terms.money.clone()),
        (w.t("convention-trouble"), terms.trouble.clone()),
        (w.t("convention-time"), until),
    ]
}

/// Formats a meeting's day, body and title.
pub(super) fn describe_meeting(one: &Meeting, w: &Locale, today: Day) -> String {
    let day = one.held_on.map(|day| w.format_day(&day, &today)).unwrap_or_default();
    let body = one.sort.deciding_body().map(|body| w.enum_label(body)).unwrap_or_else(|| w.t("convention-talk"));
    w.join_list(&[&day, &body, one.title.as_deref().unwrap_or_default()])
}

/// Returns who adopted the convention, and the URL of the meeting if there is one.
fn describe_adoption(found: &ConventionData, w: &Locale, today: Day) -> (String, Option<String>) {
    match (&found.meeting, &found.one.terms.agreed_by) {
        (Some(one), _) => {
            let path = if one.sort.deciding_body().is_some() { "meetings" } else { "talks" };
            (
                w.format_title(&Title::new(describe_meeting(one, w, today), found.ground)),
                Some(format!("/{path}/{}", one.id)),
            )
        }
        (None, Some(who)) => (who.clone(), None),
        (None, None) => (w.t("convention-nobody-yet"), None),
    }
}

struct OtherConventionLink {
    href: String,
    text: String,
    note: String,
}

#[derive(Template)]
#[template(path = "manage/convention/convention.html")]
struct ConventionPage {
    layout: PageLayout,
    facility: (String, String),
    state: String,
    area: String,
    terms: Vec<(String, String)>,
    adopted: String,
    adopted_href: Option<String>,
    filing: Option<String>,
    ended: Option<String>,
    replaces: Option<(String, String)>,
    replaced_by: Option<String>,
    others: Vec<OtherConventionLink>,
    print: String,
    correct: Option<String>,
    end: Option<String>,
}

pub(super) async fn show_convention(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let (found, _) = load_authorised_convention(&ctx, &id).await?;
    let (one, id) = (&found.one, found.one.id);
    let may = |step| ctx.may_take(one, step, &found.loaded.place_path());
    if may(ConventionStep::Edit) {
        return Ok(redirect_see_other(&format!("/conventions/{id}/edit")));
    }
    let (w, today) = (ctx.locale(), ctx.today);
    let (adopted, adopted_href) = describe_adoption(&found, &w, today);

    let ended = one.ended_on.map(|on| {
        let because = one.ended_because.clone().unwrap_or_default();
        w.t2("convention-ended", "day", w.format_full_day(&on), "reason", because)
    });
    let others = found.all.iter().filter(|other| other.id != id && other.is_public());
    let successor = others.clone().find(|other| other.replaces == Some(id));
    let page = ConventionPage {
        facility: (found.loaded.href(), found.loaded.caption(&w)),
        state: w.enum_label(one.state),
        area: one.terms.area.clone(),
        terms: list_convention_terms(one, &w),
        adopted,
        adopted_href,
        filing: one.terms.filing.as_ref().map(|filing| w.t1("convention-filed", "number", filing)),
        ended,
        replaces: one.replaces.map(|before| (format!("/conventions/{before}"), one.reason.clone().unwrap_or_default())),
        replaced_by: successor.map(|other| format!("/conventions/{}", other.id)),
        others: others
            .map(|other| OtherConventionLink {
                href: format!("/conventions/{}", other.id),
                text: other.terms.area.clone(),
                note: w.join_list(&[&w.enum_label(other.state), &w.format_full_day(&other.terms.from)]),
            })
            .collect(),
        print: format!("/conventions/{id}/print"),
        correct: (may(ConventionStep::Replace) && found.loaded.facility.allows(FacilityStep::Arrange))
            .then(|| format!("{}/convention?replaces={id}", found.loaded.href())),
        end: may(ConventionStep::End).then(|| format!("/conventions/{id}/end")),
        layout: found.loaded.page_layout(&ctx),
    };
    Page(page).render_ok()
}

#[derive(Template)]
#[template(path = "manage/convention/sheet.html")]
struct ConventionSheetPage {
    layout: PageLayout,
    back: String,
    organ: String,
    facility: String,
    number: String,
    off: Option<String>,
    terms: Vec<(String, String)>,
    adopted: String,
    filing: Option<String>,
    qr: String,
}

impl ConventionSheetPage {
    fn to_pdf_sheet(&self) -> PrintableDocument {
        let t = |key: &str| self.layout.t(key);
        let title = t("convention-title");
        let lines = std::iter::once(self.adopted.clone()).chain(self.filing.clone());
        PrintableDocument {
            name: format!("{title} {}", self.facility),
            organ: self.organ.clone(),
            title,
            about: std::iter::once(format!("{} {}", self.facility, self.number)).chain(self.off.clone()).collect(),
            parts: vec![
                DocumentPart::labelled_values(self.terms.clone()),
                DocumentPart::Box {
                    heading: String::new(),
                    lines: lines.collect(),
                    note: t("convention-no-threat"),
                    qr: self.qr.clone(),
                },
                DocumentPart::Signs { words: vec![t("convention-sign")] },
            ],
            small: true,
            ..PrintableDocument::default()
        }
    }
}

/// Prints the convention for the notice board, as HTML or PDF.
pub(super) async fn print_convention(
    ctx: RequestContext,
    Path(id): Path<String>,
    asked: FormState,
) -> Result<Response> {
    let (found, _) = load_authorised_convention(&ctx, &id).await?;
    let (one, id) = (&found.one, found.one.id);
    let (w, today) = (ctx.locale(), ctx.today);
    let number = found.loaded.facility.number.to_string();
    let qr = paper::qr::render_svg(
        &ctx.absolute_url_for(&format!("/conventions/{id}")),
        &w.t1("plate-qr", "number", &number),
    )
    .map_err(|error| Error::Internal(error.to_string()))?;
    let page = ConventionSheetPage {
        back: format!("/conventions/{id}"),
        organ: format_letterhead(&found.loaded.ancestors),
        facility: found.loaded.facility.sheet.name.clone(),
        // Mark the printout of a draft or ended convention with its state, so that nobody posts it by mistake.
        off: (one.state != UpkeepAgreementState::InForce).then(|| w.enum_label(one.state)),
        terms: list_convention_terms(one, &w),
        adopted: w.t1("convention-adopted-is", "who", describe_adoption(&found, &w, today).0),
        filing: one.terms.filing.as_ref().map(|filing| w.t1("convention-filed", "number", filing)),
        number,
        qr,
        layout: PageLayout::new(&ctx).with_print_style("sheet"),
    };
    if wants_pdf(&asked) { render_pdf(&ctx, "convention", page.to_pdf_sheet()).await } else { Page(page).render_ok() }
}
