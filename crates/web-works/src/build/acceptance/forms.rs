//! The form for recording an acceptance: the inspection of a project's finished works.

use crate::build::comparison::planned_line_quantity;
use crate::build::project::load_authorised_project;
use crate::evaluate::list_counted_opinions;
use app::{Lang, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::build::acceptance::{
    self as law, AcceptanceForm, AcceptanceLevel, AcceptanceLineForm, AcceptanceVerdict, DefectForm,
    SIGNED_PAPER_PHOTOS_MAX,
};
use civic::build::project::{BudgetResourceKind, ProjectState};
use civic::id::{AcceptanceId, DefectId, FileId};
use civic::people::standing::StaffRole;
use civic::record::AuditVerb;
use civic::time::Day;
use civic::token::StrEnum;
use store::build::acceptance;
use store::files::FileKind;
use web::parts::project::ProjectData;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write, redirect_see_other, save_photos};

/// Number of rows for entering defects on the form.
const DEFECT_FORM_ROWS: usize = 6;

struct BudgetLineRow {
    name: String,
    planned: String,
    quantity: String,
    amount: String,
    label: String,
    /// Whether the budget line has an amount of money or days; gifts in kind have none.
    counts: bool,
}

struct DefectRow {
    legend: String,
    what: String,
    due: String,
    owner: String,
}

#[derive(Template)]
#[template(path = "build/acceptance/new.html")]
pub(super) struct NewAcceptancePage {
    layout: PageLayout,
    form: FormState,
    about: String,
    title: String,
    back: String,
    action: String,
    levels: Vec<(String, String)>,
    verdicts: Vec<(String, String)>,
    lines: Vec<BudgetLineRow>,
    defects: Vec<DefectRow>,
    /// The scales of the matter's counted surveys, and then "typed below".
    opinions: Vec<(String, String)>,
}

pub(super) async fn build_form_page(
    ctx: &RequestContext,
    loaded: &ProjectData,
    form: FormState,
) -> Result<Page<NewAcceptancePage>> {
    let (w, about, words) = (ctx.locale(), loaded.matter.id, ctx.locale());
    let counted = ctx.read_transaction(move |tx| list_counted_opinions(tx, about, &words)).await?;
    let opinions = counted
        .iter()
        .map(|one| (one.form_value.clone(), one.describe(&w)))
        .chain([(String::new(), w.t("acceptance-opinion-own"))])
        .collect();
    let lines = (1_usize..)
        .zip(&loaded.project.budget.lines)
        .map(|(n, line)| BudgetLineRow {
            name: line.name.clone(),
            planned: w.t1("acceptance-planned-was", "what", planned_line_quantity(line).format_with_unit(&w)),
            quantity: format!("quantity-{n}"),
            amount: format!("amount-{n}"),
            label: w.t(if line.cover == BudgetResourceKind::Labour { "acceptance-days" } else { "acceptance-yuan" }),
            counts: line.cover != BudgetResourceKind::Things,
        })
        .collect();

    // The rows appear once the verdict asks for defects.
    let has_defects = form.error_for("defects").is_some() || ["conditional", "fail"].contains(&form.value("verdict"));
    let defects = (1..=DEFECT_FORM_ROWS)
        .filter(|_| has_defects)
        .map(|n| DefectRow {
            legend: w.t1("acceptance-defect", "n", n),
            what: format!("defect-{n}-what"),
            due: format!("defect-{n}-due"),
            owner: format!("defect-{n}-owner"),
        })
        .collect();
    Ok(Page(NewAcceptancePage {
        opinions,
        about: loaded.matter_caption(&w),
        title: w.format_title(&loaded.project),
        back: format!("/projects/{}/acceptance", loaded.project.id),
        action: format!("/projects/{}/acceptance/new", loaded.project.id),
        levels: w.enum_select_options(AcceptanceLevel::ALL),
        verdicts: w.enum_select_options(AcceptanceVerdict::ALL),
        lines,
        defects,
        form,
        layout: PageLayout::for_place(ctx, &loaded.ancestors),
    }))
}

/// Shows the acceptance form, with the planned figure beside each field.
pub(super) async fn show_acceptance_form(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let (loaded, role) = load_authorised_project(&ctx, &id).await?;
    if loaded.project.state == ProjectState::Stopped {
        return Ok(redirect_see_other(&format!("/projects/{id}")));
    }
    build_form_page(&ctx, &loaded, default_form_state(&ctx, role)).await?.render_ok()
}

/// The default form values for a user in the staff role `role`.
pub(super) fn default_form_state(ctx: &RequestContext, role: Option<StaffRole>) -> FormState {
    let level = match role {
        Some(StaffRole::County) => AcceptanceLevel::County,
        Some(StaffRole::Township) => AcceptanceLevel::Town,
        _ => AcceptanceLevel::Village,
    };
    FormState::empty(&ctx.app).with_value("day", ctx.today.to_string()).with_value("level", level.as_str())
}

/// Converts the submitted fields to the domain's `AcceptanceForm`.
fn read_acceptance_form<'a>(
    form: &'a FormState,
    lines: usize,
    level: AcceptanceLevel,
    verdict: AcceptanceVerdict,
    papers: usize,
) -> AcceptanceForm<'a> {
    let at = |name: String| form.value(&name);
    AcceptanceForm {
        level,
        held_on: Day::parse(form.value("day")),
        lines: (1..=lines)
            .map(|n| AcceptanceLineForm { quantity: at(format!("quantity-{n}")), amount: at(format!("amount-{n}")) })
            .collect(),
        quality: form.value("quality"),
        members: form.value("members"),
        opinion: (form.value("content"), form.value("asked")),
        verdict,
        defects: (1..=DEFECT_FORM_ROWS)
            .map(|n| DefectForm {
                what: at(format!("defect-{n}-what")),
                due_on: Day::parse(at(format!("defect-{n}-due"))),
                owner: at(format!("defect-{n}-owner")),
            })
            .filter(|row| !row.what.trim().is_empty() || !row.owner.trim().is_empty() || row.due_on.is_some())
            .collect(),
        papers,
    }
}

pub(super) async fn create_acceptance(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut f: FormState,
) -> Result<Response> {
    let (loaded, role) = load_authorised_project(&ctx, &id).await?;
    let w = ctx.locale();
    let level = f.parse_enum::<AcceptanceLevel>("level", &w);
    let verdict = f.parse_enum::<AcceptanceVerdict>("verdict", &w);
    let lines = loaded.project.budget.lines.len();
    let (about, zh) = (loaded.matter.id, ctx.locale().with_language(Lang::Zh));
    let counted = ctx
        .read_transaction(move |tx| list_counted_opinions(tx, about, &zh))
        .await?
        .into_iter()
        .find(|one| f.has_value("survey", &one.form_value));
    if counted.is_none() && !f.value("survey").is_empty() {
        f.add_error("survey", w.t("field-choose"));
    } else if counted.is_some() && ["content", "asked"].iter().any(|name| !f.value(name).trim().is_empty()) {
        f.add_error("content", w.t("acceptance-opinion-both"));
    }
    let by = ctx.account().ok();
    let papers = save_photos(&ctx, &mut f, "photo", (0, SIGNED_PAPER_PHOTOS_MAX)).await?;
    if let (Some(level), Some(verdict)) = (level, verdict) {
        let typed = f.clone();
        let form = read_acceptance_form(&typed, lines, level, verdict, papers.len());
        let (mut chance, now) = (ctx.app.entropy(), ctx.now);
        let id = AcceptanceId::generate(now, &mut chance);
        let mut fresh = || DefectId::generate(now, &mut chance);
        if let Err(faults) = law::create_acceptance_with_defects(
            &loaded.project,
            &form,
            Vec::new(),
            &[],
            (id, by, now, ctx.today),
            &mut fresh,
        ) {
            f.add_refusal_errors(&faults, "verdict", &w, &ctx.today);
        }
        if f.is_valid() {
            let id = loaded.project.id;
            let typed = f.clone();
            let written = idempotent_write(&ctx, role, &f, move |uow| {
                let built = uow.get(id)?;
                let before = acceptance::list_by_project(uow.tx, id)?;
                let mut ids: Vec<FileId> = Vec::new();
                for paper in &papers {
                    ids.push(paper.insert_row(uow.tx, FileKind::Scan, uow.now, uow.chance)?);
                }
                let form = read_acceptance_form(&typed, built.budget.lines.len(), level, verdict, ids.len());
                let with = (uow.new_id(), by, uow.now, uow.today);
                let mut fresh = || uow.new_id();
                let (mut one, defects) =
                    law::create_acceptance_with_defects(&built, &form, ids, &before, with, &mut fresh)?;
                if let Some(source) = &counted {
                    (one.opinion, one.opinion_source) =
                        (Some(source.count.into()), Some((source.survey, source.question.clone())));
                }
                uow.insert(&one, AuditVerb::Create)?;
                for defect in &defects {
                    uow.insert(defect, AuditVerb::Create)?;
                }
                uow.touch_matter_last_activity(one.matter)?;
                Ok(format!("/projects/{id}/acceptance#a-{}", one.id))
            })
            .await;
            if let Some(done) = f.catch_refusal_as_field_error(written, "verdict", &ctx)? {
                return Ok(done);
            }
        }
    }
    build_form_page(&ctx, &loaded, f).await?.render_unprocessable()
}
