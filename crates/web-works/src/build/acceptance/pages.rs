//! The page of a project's acceptances, the printable form, and the photos of the signed paper.

use crate::build::comparison::{
    BudgetLineQuantity, ComparisonTableView, PlannedVersusActualLine, build_comparison_table, planned_line_quantity,
};
use crate::build::project::amount_to_bar_length;
use app::{Error, Locale, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::build::acceptance::{
    Acceptance, AcceptanceRefusal, AcceptanceState, AcceptanceStep, AcceptanceVerdict, Defect, DefectState, DefectStep,
};
use civic::build::project::{BudgetResourceKind, ProjectStep};
use civic::id::{AcceptanceId, ProjectId};
use civic::people::standing::Action;
use civic::steps::Steps;

use civic::token::StrEnum;
use paper::chart::{self, BarChart, BarChartRow, BarFill};
use pdf::document::{ColumnLayout, DocumentPart, PrintableDocument};
use store::build::acceptance;
use store::files;
use web::parts::matrix_permissions;
use web::parts::place::format_letterhead;
use web::parts::project::{ProjectData, load_project_data, parse_project_id};
use web::parts::promise::settle::{OtherPromises, load_other_promises};
use web::{FormState, Page, PageLayout, RequestContext, photo_file, render_pdf, wants_pdf};

struct DefectView {
    id: String,
    what: String,
    owner: String,
    due: String,
    late: bool,
    state: String,
    mend: bool,
    recheck: bool,
    /// Why the reader must leave the recheck to somebody else.
    not_you: Option<String>,
    action: String,
}

struct AcceptanceView {
    id: String,
    title: String,
    when: String,
    state: String,
    passed: Option<String>,
    refused: Option<String>,
    picture: Option<String>,
    tables: Vec<ComparisonTableView>,
    quality: String,
    members: String,
    opinion: String,
    defects: Vec<DefectView>,
    papers: Vec<String>,
    print: String,
    /// Base URL of the confirm and reject forms, if the current user may use them.
    confirm: Option<String>,
    /// Why the reader must leave the confirmation to somebody else.
    not_you: Option<String>,
    /// Whether the next signature makes the works accepted.
    is_last_step: bool,
}

#[derive(Template)]
#[template(path = "build/acceptance/show.html")]
struct AcceptancesPage {
    layout: PageLayout,
    form: FormState,
    title: String,
    project: String,
    list: Vec<AcceptanceView>,
    enter: Option<String>,
    others: OtherPromises,
}

/// Builds one planned-versus-actual table each for money, labour and gifts in kind.
fn build_comparison_tables(one: &Acceptance, w: &Locale) -> Vec<ComparisonTableView> {
    let table = |cover: BudgetResourceKind| {
        let own = one.lines.iter().filter(|line| line.planned.cover == cover);
        let lines = own.map(|line| PlannedVersusActualLine {
            name: line.planned.name.clone(),
            under: None,
            planned: planned_line_quantity(&line.planned),
            actual: BudgetLineQuantity { quantity: line.quantity.as_ref(), amount: line.amount, days: line.days },
        });
        build_comparison_table(w, cover, None, &lines.collect::<Vec<_>>())
    };
    BudgetResourceKind::ALL.iter().copied().filter_map(table).collect()
}

/// Renders a bar chart of actual against planned cost; `None` if there are no money lines.
fn render_cost_chart(one: &Acceptance, w: &Locale) -> Option<String> {
    let rows: Vec<BarChartRow> = one
        .lines
        .iter()
        .filter_map(|line| {
            let (planned, actual) = (line.planned.amount?, line.amount?);
            Some(BarChartRow {
                label: line.planned.name.clone(),
                figure: w.format_money(&actual),
                of: amount_to_bar_length(planned.as_i64()),
                parts: vec![(amount_to_bar_length(actual.as_i64()), BarFill::Full)],
            })
        })
        .collect();
    if rows.is_empty() {
        return None;
    }
    let (planned, actual) = (w.format_money(&one.planned_cost()), w.format_money(&one.actual_cost()));
    Some(chart::render_bar_chart(&BarChart {
        title: w.t("acceptance-picture"),
        description: w.t2("acceptance-picture-says", "planned", planned, "actual", actual),
        groups: vec![(String::new(), rows)],
        legend: vec![(BarFill::Full, w.t("acceptance-actual")), (BarFill::Empty, w.t("acceptance-planned"))],
    }))
}

fn build_defect_view(ctx: &RequestContext, one: &Defect, steps: &[DefectStep]) -> DefectView {
    let w = ctx.locale();
    let today = ctx.today;
    let recheck = steps.contains(&DefectStep::Recheck).then(|| one.confirm_repair(ctx.account().ok(), today));

    let due = w.format_day(&one.due_on, &today);
    DefectView {
        id: format!("defect-{}", one.id),
        what: one.what.clone(),
        owner: one.owner.clone(),
        late: one.is_late(today),
        due: if one.is_late(today) { w.t1("defect-late", "day", due) } else { w.t1("defect-due", "day", due) },
        state: w.enum_label(one.state),
        mend: steps.contains(&DefectStep::Mend),
        recheck: recheck.as_ref().is_some_and(|tried| tried.is_ok()),
        not_you: recheck.and_then(|tried| tried.err()).map(|refusal| w.refusal_message(&refusal, &today)),
        action: format!("/defects/{}", one.id),
    }
}

/// Describes the residents' opinion, or says that too few were asked.
fn describe_residents_opinion(one: &Acceptance, w: &Locale) -> String {
    match (one.public_satisfaction_counts(), one.opinion) {
        (Some((content, asked)), _) => {
            let source = one.opinion_source.as_ref().map_or_else(
                || w.t("acceptance-opinion-typed"),
                |(_, question)| w.t1("acceptance-opinion-counted", "question", question),
            );
            format!("{} {source}", w.t2("acceptance-opinion-say", "content", content, "asked", asked))
        }
        (None, Some(_)) => w.t("acceptance-opinion-few"),
        (None, None) => w.t("acceptance-opinion-none"),
    }
}

pub(super) async fn render_acceptances(ctx: &RequestContext, id: ProjectId, form: FormState) -> Result<Response> {
    let (loaded, list, defects) = ctx
        .read_transaction(move |tx| {
            Ok((load_project_data(tx, id)?, acceptance::list_by_project(tx, id)?, acceptance::list_defects(tx, id)?))
        })
        .await?;
    let (w, today, path) = (ctx.locale(), ctx.today, loaded.place_path());
    let checks = ctx.is_allowed(Action::ConfirmWorks, &path);
    let mends = ctx.is_allowed(Action::KeepWorks, &path);
    let repairs = mends
        || matrix_permissions::has_responsibility_role(
            ctx,
            id.uuid(),
            matrix_permissions::MAINTENANCE_RESPONSIBILITY_ROLES,
        )
        .await?;
    let view = |one: &Acceptance| {
        let own = defects.iter().filter(|defect| defect.acceptance == one.id);
        let confirmed = one.allows(AcceptanceStep::MendDefects);
        let may =
            |action| confirmed && if action == Action::KeepWorks { repairs } else { ctx.is_allowed(action, &path) };
        let review = one.check_second_person_may_review(ctx.account().ok());
        let unchecked = own.clone().filter(|defect| defect.state != DefectState::Rechecked).count();

        AcceptanceView {
            is_last_step: if confirmed { unchecked == 1 } else { one.verdict == AcceptanceVerdict::Pass },
            id: format!("a-{}", one.id),
            title: w.t2("acceptance-head", "level", w.enum_label(one.level), "verdict", w.enum_label(one.verdict)),
            when: w.format_day(&one.held_on, &today),
            state: w.enum_label(one.state),
            passed: one.passed_on.map(|day| w.t1("acceptance-passed", "day", w.format_day(&day, &today))),
            refused: one.refused_because.clone(),
            picture: render_cost_chart(one, &w),
            tables: build_comparison_tables(one, &w),
            quality: one.quality.clone(),
            members: one.members.clone(),
            opinion: describe_residents_opinion(one, &w),
            defects: own.map(|defect| build_defect_view(ctx, defect, &defect.list_steps(may))).collect(),
            papers: if checks {
                (1..=one.papers.len()).map(|n| format!("/acceptances/{}/paper/{n}", one.id)).collect()
            } else {
                Vec::new()
            },
            print: format!("/acceptances/{}/print", one.id),
            confirm: (checks && review.is_ok()).then(|| format!("/acceptances/{}", one.id)),
            not_you: review
                .err()
                .filter(|refusal| *refusal == AcceptanceRefusal::EnteredByYou)
                .map(|refusal| w.refusal_message(&refusal, &today)),
        }
    };
    let ready = loaded.list_steps(ctx).contains(&ProjectStep::Accept)
        && !list.iter().any(|one| one.allows(AcceptanceStep::ConfirmOrRefuse));
    let again = !form.errors().is_empty();
    let page = AcceptancesPage {
        others: load_other_promises(ctx, checks.then_some(loaded.matter.id)).await?,
        title: w.format_title(&loaded.project),
        project: format!("/projects/{id}"),
        // An unconfirmed acceptance is not public yet.
        list: list
            .iter()
            .rev()
            .filter(|one| one.state != AcceptanceState::Entered || checks || mends)
            .map(view)
            .collect(),
        enter: ready.then(|| format!("/projects/{id}/acceptance/new")),
        form,
        layout: PageLayout::for_place(ctx, &loaded.ancestors).with_matter(&loaded.matter),
    };
    if again { Page(page).render_unprocessable() } else { Page(page).render_ok() }
}

pub(super) async fn list_acceptances(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let id = parse_project_id(&id)?;
    let loaded = ctx.read_transaction(move |tx| load_project_data(tx, id)).await?;
    ctx.authorise(&loaded.place_path(), loaded.visibility())?;
    let form = FormState::empty(&ctx.app);
    render_acceptances(&ctx, id, form).await
}

/// Loads the acceptance with the id from the URL, and its project. The caller must authorise the request.
pub(super) async fn load_acceptance_with_project(ctx: &RequestContext, id: &str) -> Result<(Acceptance, ProjectData)> {
    let id = AcceptanceId::parse(id).ok_or(Error::NotFound)?;
    ctx.read_transaction(move |tx| {
        let one = tx.get(id)?;
        let loaded = load_project_data(tx, one.project)?;
        Ok((one, loaded))
    })
    .await
}

#[derive(Template)]
#[template(path = "build/acceptance/print.html")]
struct AcceptancePrintPage {
    layout: PageLayout,
    back: String,
    organ: String,
    title: String,
    number: String,
    head: String,
    when: String,
    /// The cost chart, for the PDF only; on the web it is on the acceptances page.
    picture: Option<String>,
    tables: Vec<ComparisonTableView>,
    quality: String,
    members: String,
    opinion: String,
    defects: Vec<(String, String, String)>,
    signs: Vec<String>,
}

impl AcceptancePrintPage {
    fn to_printable_sheet(&self) -> PrintableDocument {
        let t = |key: &str| self.layout.t(key);
        let mut parts = vec![
            DocumentPart::paragraph(self.layout.w.join_list(&[&self.number, &self.when])),
            DocumentPart::bold_paragraph(&self.head),
        ];
        parts.extend(self.tables.iter().map(|one| one.to_printable_part(&self.layout.w)));
        parts.extend(self.picture.clone().map(|svg| DocumentPart::Picture {
            svg,
            alt: t("acceptance-picture"),
            width: 60,
        }));
        parts.push(DocumentPart::labelled_values([
            (t("acceptance-quality"), self.quality.clone()),
            (t("acceptance-opinion"), self.opinion.clone()),
            (t("acceptance-members"), self.members.clone()),
        ]));
        if !self.defects.is_empty() {
            let row = |(what, owner, due): &(String, String, String)| vec![what.clone(), owner.clone(), due.clone()];
            parts.push(DocumentPart::Table {
                caption: t("acceptance-defects"),
                columns: vec![ColumnLayout::Wide, ColumnLayout::Text, ColumnLayout::Narrow],
                head: ["defect-what", "defect-owner", "defect-until"].map(t).to_vec(),
                rows: self.defects.iter().map(row).collect(),
                sum: Vec::new(),
                tall: 0,
            });
        }
        parts.push(DocumentPart::Signs { words: self.signs.clone() });
        PrintableDocument {
            name: format!("{} {}", t("acceptance-sheet"), self.number),
            organ: self.organ.clone(),
            title: t("acceptance-sheet"),
            about: vec![self.title.clone()],
            parts,
            ..PrintableDocument::default()
        }
    }
}

/// Prints the acceptance as an A4 form with signature lines.
pub(super) async fn print_acceptance(
    ctx: RequestContext,
    Path(id): Path<String>,
    asked: FormState,
) -> Result<Response> {
    let (one, loaded) = load_acceptance_with_project(&ctx, &id).await?;
    ctx.authorise(&loaded.place_path(), loaded.visibility())?;
    let posts = [Action::AcceptWorks, Action::ConfirmWorks, Action::KeepWorks];
    if one.state == AcceptanceState::Entered
        && !posts.iter().any(|action| ctx.is_allowed(*action, &loaded.place_path()))
    {
        // An unconfirmed acceptance is not public yet.
        return Err(Error::NotFound);
    }
    let (w, project) = (ctx.locale(), one.project);
    let defects = ctx.read_transaction(move |tx| Ok(acceptance::list_defects(tx, project)?)).await?;
    let page = AcceptancePrintPage {
        back: format!("/projects/{project}/acceptance"),
        organ: format_letterhead(&loaded.ancestors),
        title: w.format_title(&loaded.project),
        number: loaded.matter_number(),
        head: w.t2("acceptance-head", "level", w.enum_label(one.level), "verdict", w.enum_label(one.verdict)),
        when: w.format_full_day(&one.held_on),
        picture: render_cost_chart(&one, &w),
        tables: build_comparison_tables(&one, &w),
        quality: one.quality.clone(),
        members: one.members.clone(),
        opinion: describe_residents_opinion(&one, &w),
        defects: defects
            .iter()
            .filter(|defect| defect.acceptance == one.id)
            .map(|defect| (defect.what.clone(), defect.owner.clone(), w.format_full_day(&defect.due_on)))
            .collect(),
        signs: [
            "acceptance-sign-builder",
            "acceptance-sign-monitor",
            "acceptance-sign-committee",
            "acceptance-sign-office",
        ]
        .map(|key| w.t(key))
        .to_vec(),
        layout: PageLayout::new(&ctx).with_print_style("sheet"),
    };
    if wants_pdf(&asked) {
        render_pdf(&ctx, "acceptance", page.to_printable_sheet()).await
    } else {
        Page(page).render_ok()
    }
}

/// Serves a photo of the signed paper. It shows names and signatures, so only staff who may confirm can see it.
pub(super) async fn download_signed_paper(
    ctx: RequestContext,
    Path((id, n)): Path<(String, usize)>,
) -> Result<Response> {
    let (one, loaded) = load_acceptance_with_project(&ctx, &id).await?;
    ctx.authorise(&loaded.place_path(), loaded.visibility())?;
    let file = *n.checked_sub(1).and_then(|at| one.papers.get(at)).ok_or(Error::NotFound)?;
    let file = ctx.read_transaction(move |tx| Ok(files::get(tx, file)?)).await?;
    photo_file(&ctx, file).await
}
