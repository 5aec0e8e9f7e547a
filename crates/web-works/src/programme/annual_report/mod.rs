//! The year's report as page, PDF and Word file (`docs/reference/annual-report.md`).

mod choices;
mod document;
mod first_layout;
mod forms;
mod lists;
mod pages;
pub(super) mod records;
mod second_layout;

use app::{Error, Result};
use civic::id::{AnnualReportId, OrganisationId, PlaceId};
use civic::people::responsibility::{ResponsibilityRole, ResponsibilitySubjectKind};
use civic::people::standing::{Action, role_representing_place_level};
use civic::programme::annual_report::AnnualReport;
use civic::record::EntityKind;
use std::collections::BTreeSet;
use store::people::responsibility;
use web::parts::place::{EntityWithPlace, list_own_appointment_places};
use web::{MenuEntry, RequestContext, Route, StoredText, Texts, WayBack};

const ANNUAL_REPORT_TEXTS: Texts = Texts::public(
    "opening problems next_steps reason organisation_text decide_text build_text manage_text evaluate_text share_text",
)
.in_templates("programme/annual_report/");

pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/annual-reports", Action::ReadPublic, MenuEntry::AnnualReports, lists::list_reports),
        Route::get("/annual-reports/new", Action::KeepOrganisation, MenuEntry::AnnualReports, forms::show_form),
        Route::post("/annual-reports/new", Action::KeepOrganisation, forms::save_draft)
            .way_back(WayBack::Final("way-back-draft"))
            .texts(ANNUAL_REPORT_TEXTS),
        Route::get("/annual-reports/{id}", Action::ReadPublic, MenuEntry::AnnualReports, pages::show_report),
        Route::post("/annual-reports/{id}", Action::KeepOrganisation, forms::publish_report)
            .way_back(WayBack::Final("way-back-published"))
            .texts(Texts::stored(StoredText::Draft(EntityKind::AnnualReport)).private("quote")),
        Route::get(
            "/annual-reports/{id}/{figure}",
            Action::ReadPublic,
            MenuEntry::AnnualReports,
            lists::list_figure_records,
        ),
    ]
}

const RESPONSIBILITIES_READ_MAX: u32 = 500;

/// A place or organisation whose report the user may write.
#[derive(Clone)]
struct ReportSubject {
    key: (PlaceId, Option<OrganisationId>),
    name: String,
    /// A leading group drafts the report of its programme's place, and that place's office publishes it.
    may_publish: bool,
}

impl ReportSubject {
    fn form_value(&self) -> String {
        self.key.1.map_or_else(|| self.key.0.to_string(), |id| id.to_string())
    }
}

/// An office writes only its own report, so nobody can order one from below (AF8).
async fn list_own_subjects(ctx: &RequestContext) -> Result<Vec<ReportSubject>> {
    let Some(own) = ctx.acting_organisation().cloned() else {
        let places =
            list_own_appointment_places(ctx, |at, role| role_representing_place_level(at.kind.level()) == Some(role))
                .await?;
        return Ok(places
            .into_iter()
            .map(|at| ReportSubject { key: (at.id, None), name: at.name, may_publish: true })
            .collect());
    };
    let today = ctx.today;
    ctx.read_transaction(move |tx| {
        let lines = responsibility::list_by_organisation(tx, own.id, today, None, RESPONSIBILITIES_READ_MAX)?
            .into_iter()
            .map(|one| one.line);
        let led = lines.filter(|one| {
            one.subject.kind == ResponsibilitySubjectKind::Programme
                && one.role == ResponsibilityRole::Lead
                && one.is_valid_on(today)
        });
        let mut subjects =
            vec![ReportSubject { key: (own.place, Some(own.id)), name: own.name.clone(), may_publish: true }];
        for at in led.map(|one| one.subject.place).collect::<BTreeSet<_>>() {
            subjects.push(ReportSubject { key: (at, None), name: tx.get(at)?.name, may_publish: false });
        }
        Ok(subjects)
    })
    .await
}

/// Loads a report with the user's right to it. Only its authors find a draft.
async fn load_report(ctx: &RequestContext, id: &str) -> Result<(EntityWithPlace<AnnualReport>, Option<ReportSubject>)> {
    let id = AnnualReportId::parse(id).ok_or(Error::NotFound)?;
    let (loaded, answering) = ctx
        .read_transaction(move |tx| {
            let report = tx.get(id)?;
            let at = report.place;
            Ok((EntityWithPlace::load(tx, report, at)?, store::people::place::get_answering(tx, at)?))
        })
        .await?;

    // After a merger the successor finishes the draft.
    let keys = [loaded.noun.place, answering].map(|place| (place, loaded.noun.organisation));
    let own = list_own_subjects(ctx).await?.into_iter().find(|own| keys.contains(&own.key));
    if loaded.noun.is_public() || own.is_some() { Ok((loaded, own)) } else { Err(Error::NotFound) }
}
