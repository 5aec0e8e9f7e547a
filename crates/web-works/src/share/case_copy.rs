//! Leads from a case's convention, roster or inspection plan to a prefilled form for one's own facility.

use app::{Error, Locale, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::id::{CaseId, MatterId};
use civic::people::standing::Action;
use civic::share::case::CaseStudy;
use store::Tx;
use store::manage::{convention, facility, inspection_plan, roster};
use web::{FormState, Page, PageLayout, RequestContext, redirect_see_other};

const FACILITY_OPTIONS_MAX: u32 = 300;

#[derive(Template)]
#[template(path = "share/case-copy.html")]
struct CopyPage {
    layout: PageLayout,
    form: FormState,
    case: CaseStudy,
    /// The value of an option is the end of its form's URL.
    models: Vec<(String, String)>,
    facilities: Vec<(String, String)>,
}

fn list_models(tx: &mut Tx<'_>, matter: MatterId, w: &Locale) -> Result<Vec<(String, String)>> {
    let mut models = Vec::new();
    for one in
        convention::list_by_matter(tx, matter)?.iter().filter(|one| one.in_force_on.is_some() && one.ended_on.is_none())
    {
        models.push((format!("convention?copy={}", one.id), w.t1("case-copy-convention", "text", &one.terms.what)));
    }
    for own in facility::list_by_matter(tx, matter)? {
        for one in roster::list_by_facility(tx, own.id)? {
            models.push((format!("roster?copy={}", one.id), w.t1("case-copy-roster", "text", one.title)));
        }
        for one in inspection_plan::list_active(tx, own.id)? {
            models.push((format!("inspection-plan?copy={}", one.id), w.t1("case-copy-plan", "text", one.what)));
        }
    }
    Ok(models)
}

pub(super) async fn show_copy_choices(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    ctx.authorise_at_any_place()?;
    let own = ctx
        .principal()
        .standings
        .iter()
        .map(|post| post.place)
        .find(|at| ctx.is_allowed(Action::KeepFacility, &[*at]))
        .ok_or(Error::Forbidden)?;
    let (id, w) = (CaseId::parse(&id).ok_or(Error::NotFound)?, ctx.locale());
    let (models, case, facilities) = ctx
        .read_transaction(move |tx| {
            let case = Some(tx.get(id)?).filter(CaseStudy::is_public).ok_or(Error::NotFound)?;
            Ok((
                list_models(tx, case.matter, &w)?,
                case,
                facility::list_by_place(tx, own, None, None, None, FACILITY_OPTIONS_MAX)?,
            ))
        })
        .await?;
    let facilities: Vec<_> = facilities
        .into_iter()
        .map(|one| (one.facility.number.to_string(), format!("{} {}", one.place_name, one.facility.sheet.name)))
        .collect();
    if form.has_value("chosen", "1") {
        for (name, options) in [("model", &models), ("facility", &facilities)] {
            if options.iter().all(|(value, _)| value != form.value(name)) {
                form.add_error(name, ctx.locale().t("field-choose"));
            }
        }
        if form.is_valid() {
            return Ok(redirect_see_other(&format!("/f/{}/{}", form.value("facility"), form.value("model"))));
        }
    }
    Page(CopyPage { layout: PageLayout::new(&ctx), form, case, models, facilities }).render_ok()
}
