//! Adds a programme's tasks from a table, after a preview.

use super::task::{describe_deadline, describe_doers, load_owners};
use crate::programme::programme::pages::{ProgrammeWithPlace, load_authorised_programme};
use app::{Error, OrRefuse, Result};
use axum::extract::Path;
use axum::response::Response;
use civic::id::PlaceId;
use civic::people::organisation::{OrganisationForm, OrganisationKind, OrganisationState, create_organisation};
use civic::people::standing::{Action, Visibility};
use civic::programme::programme::Programme;
use civic::programme::work_plan::{NamedOwner, create_work_plan_task};
use civic::record::AuditVerb;
use civic::time::Day;
use importers::tasks::{ADD_OFFICE_PREFIX, KnownOwners, TASK_COLUMNS, TaskRow, parse_tasks, review_tasks};
use std::collections::BTreeSet;
use store::Tx;
use store::programme::work_plan;
use uuid::Uuid;
use web::parts::import_upload::{ImportPageConfig, ImportTotal, parse_upload};
use web::{FormState, RequestContext, idempotent_write, read_reviewed_table_upload};

fn configure_page(loaded: &ProgrammeWithPlace) -> ImportPageConfig<'_> {
    let back = (format!("/programmes/{}", loaded.noun.id), loaded.noun.name.clone());
    ImportPageConfig::new(["task-import", "task-import-text", "task-import-hint"], back, &loaded.ancestors)
}

/// Lists the rows that neither the programme nor an earlier row has.
fn list_new_tasks(tx: &mut Tx<'_>, of: &Programme, rows: &[TaskRow]) -> Result<Vec<TaskRow>> {
    let mut known: BTreeSet<_> = work_plan::list_by_programme(tx, of.id)?
        .into_iter()
        .map(|one| (one.owner, one.due, civic::text::plain(&one.goal)))
        .collect();

    let mut new = rows.to_vec();
    new.retain(|TaskRow { form, .. }| {
        known.insert((form.owner, form.due.last_day(of), civic::text::plain(&form.goal)))
    });
    new.iter_mut().filter(|row| row.form.document.is_empty()).for_each(|row| row.form.document.clone_from(&of.plan));

    if known.len() > importers::work_plan::ROWS_MAX {
        Err(Error::invalid("task-import-too-many", None))
    } else {
        Ok(new)
    }
}

/// Reads a table of tasks, and registers the offices that the person asked for. `find_period` gives the programme's days.
/// Returns the table's text, unless the form must be shown again, and the owners that it may name.
pub(super) async fn read_task_upload(
    ctx: &RequestContext,
    form: &mut FormState,
    place: PlaceId,
    find_period: impl FnOnce(&table::Table) -> (Day, Option<Day>) + Send + 'static,
) -> Result<(Option<String>, Vec<NamedOwner>)> {
    let ancestors = ctx.read_transaction(move |tx| Ok(store::people::place::ancestors(tx, place)?)).await?;
    let path: Vec<_> = ancestors.iter().map(|ancestor| ancestor.id).collect();
    let registrar = ctx.with_checked_action(Action::KeepOrganisation).authorise(&path, Visibility::Public).ok();

    let owners = load_owners(ctx, place).await?;
    let known = KnownOwners { named: owners.clone(), may_register: registrar.is_some() };
    let today = ctx.today;
    let source = read_reviewed_table_upload(ctx, form, TASK_COLUMNS, place.uuid(), move |table, review| {
        let (from, until) = find_period(table);
        review_tasks(table, review, &known, from, until, today);
    })
    .await?;

    let answers = form.table_step.answers.iter();
    let names: BTreeSet<String> =
        answers.filter_map(|answer| answer.strip_prefix(ADD_OFFICE_PREFIX)).map(str::to_owned).collect();
    let Some(role) = registrar.filter(|_| source.is_some() && !names.is_empty()) else { return Ok((source, owners)) };

    let written = ctx.write_transaction(role, store::UnauditedWriteReason::Nothing, move |uow| {
        for name in &names {
            let kind = OrganisationKind::Office;
            let form = OrganisationForm { kind, name, place, parent: None, branch: false, contact: "" };
            let office = create_organisation(uow.new_id(), &form, uow.today)?;
            let office = office.transition_to(OrganisationState::Established, uow.today, uow.today).refuse()?;
            uow.insert(&office, AuditVerb::Import)?;
        }
        Ok(())
    });
    let source = form.catch_refusal_as_field_error(written.await, "table", ctx)?.and(source);
    Ok((source, load_owners(ctx, place).await?))
}

pub(super) async fn show_import_form(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    configure_page(&load_authorised_programme(&ctx, &id).await?.0).show_form(&ctx, FormState::empty(&ctx.app))
}

pub(super) async fn import_tasks(ctx: RequestContext, Path(id): Path<String>, mut f: FormState) -> Result<Response> {
    let (loaded, role) = load_authorised_programme(&ctx, &id).await?;
    let w = ctx.locale();
    let of = loaded.noun.clone();
    let page = configure_page(&loaded);

    let (source, owners) = read_task_upload(&ctx, &mut f, of.place, move |_| (of.from, Some(of.until))).await?;
    let known = owners.clone();
    let parsed = parse_upload(&ctx, source, TASK_COLUMNS, move |table, _| parse_tasks(table, &known, of.from));
    let rows = match parsed.await? {
        _ if f.has_value("back", "1") => return page.show_form(&ctx, f),
        Ok(rows) => rows,
        Err(faults) => return page.show_errors(&ctx, f, faults),
    };
    if f.confirmation("confirm") != "1" {
        let all = rows.len();
        let id = of.id;
        let before = ctx.read_transaction(move |tx| Ok(work_plan::list_by_programme(tx, id)?.len())).await?;
        let new = ctx.read_transaction(move |tx| list_new_tasks(tx, &of, &rows)).await?;
        let (mut faults, mut lines) = (Vec::new(), Vec::new());
        for TaskRow { number, form } in &new {
            for refusal in create_work_plan_task(Uuid::nil().into(), &loaded.noun, form).err().unwrap_or_default() {
                faults.push(w.t2("task-import-row", "row", *number, "why", w.refusal_message(&refusal, &ctx.today)));
            }

            let line = w.join_list(&[
                &form.goal,
                &describe_doers(form, &owners, &w),
                &describe_deadline(form.due, &w, ctx.today),
                &form.document,
            ]);
            lines.push((String::new(), line));
        }
        if !faults.is_empty() {
            return page.show_errors(&ctx, f, faults);
        }
        let notes = Vec::from_iter((all > new.len()).then(|| w.t1("task-import-known", "n", all - new.len())));
        let confirm = Vec::from_iter(new.first().map(|_| ("confirm".to_owned(), "1".to_owned())));
        return page.with_totals([ImportTotal::grown(w.t("import-total-tasks"), before, new.len())]).show_report(
            &ctx,
            f,
            notes,
            vec![(w.t1("work-plan-import-new", "n", lines.len()), lines)],
            confirm,
        );
    }

    // The check of public texts reads what is published, and not the other columns.
    let texts: Vec<_> =
        rows.iter().flat_map(|row| [row.form.goal.as_str(), &row.form.document, &row.form.funding]).collect();
    let checked = f.clone().with_replaced_value("rows", texts.join("\n"));
    let written = idempotent_write(&ctx, role, &checked, move |uow| {
        let of = uow.get(of.id)?;
        let new = list_new_tasks(uow.tx, &of, &rows)?;
        for TaskRow { form, .. } in &new {
            let made = create_work_plan_task(uow.new_id(), &of, form)?;
            uow.insert(&made, AuditVerb::Import)?;
        }
        new.first()
            .map(|_| super::plan::format_href(of.id))
            .ok_or_else(|| Error::invalid("setup-import-nothing-new", None))
    })
    .await;
    f.catch_refusal_as_field_error(written, "table", &ctx)?.map_or_else(|| page.show_errors(&ctx, f, Vec::new()), Ok)
}
