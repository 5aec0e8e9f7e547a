//! Registers organisations from a table, after a preview.

use app::{Error, Lang, OrRefuse, Result};
use axum::response::Response;
use civic::id::PlaceId;
use civic::people::organisation::{OrganisationForm, OrganisationKind, OrganisationState, create_organisation};
use civic::people::place::Place;
use civic::people::standing::Visibility;
use civic::record::AuditVerb;
use civic::token::StrEnum;
use importers::work_plan::{ORGANISATION_COLUMNS, OrganisationRow, parse_organisations, review_organisations};
use std::collections::BTreeSet;
use store::people::organisation;
use store::{Tx, UnitOfWork};
use web::parts::import_upload::{ImportPageConfig, ImportTotal, parse_upload};
use web::{FormState, RequestContext, idempotent_write, read_reviewed_table_upload};

const REGISTER_ROWS_MAX: u32 = 20_000;

fn configure_page(ancestors: &[Place]) -> ImportPageConfig<'_> {
    let back = ("/organisations".to_owned(), ancestors.first().map(|own| own.name.clone()).unwrap_or_default());
    ImportPageConfig::new(
        ["organisation-import", "organisation-import-text", "organisation-import-hint"],
        back,
        ancestors,
    )
}

/// Splits the rows into new ones and those that the register has.
fn partition_new_rows(
    tx: &mut Tx<'_>,
    scope: PlaceId,
    rows: &[OrganisationRow],
) -> Result<(Vec<OrganisationRow>, Vec<OrganisationRow>)> {
    let known: BTreeSet<_> = organisation::list(tx, scope, None, None, None, REGISTER_ROWS_MAX)?
        .into_iter()
        .map(|one| (one.organisation.place, one.organisation.name))
        .collect();
    Ok(rows.iter().cloned().partition(|row| !known.contains(&(row.place.id, row.name.clone()))))
}

/// An office, school or firm exists, whether or not the table says since when.
fn is_established(row: &OrganisationRow) -> bool {
    row.founded.is_some()
        || matches!(
            row.kind,
            Some(
                OrganisationKind::Office
                    | OrganisationKind::Utility
                    | OrganisationKind::School
                    | OrganisationKind::Firm
            )
        )
}

fn insert_rows(uow: &mut UnitOfWork<'_, '_>, rows: &[OrganisationRow]) -> Result<()> {
    let mut parents = organisation::list_top_level_associations(uow.tx)?;
    for (row, kind) in rows.iter().filter_map(|row| Some((row, row.kind?))) {
        let parent = parents.iter().find(|one| Some(&one.name) == row.parent.as_ref());
        let form = OrganisationForm {
            kind,
            name: &row.name,
            place: row.place.id,
            parent,
            branch: row.parent.is_some(),
            contact: &row.contact,
        };
        let mut made = create_organisation(uow.new_id(), &form, row.founded.unwrap_or(uow.today))?;
        if is_established(row) {
            made = made
                .transition_to(OrganisationState::Established, row.founded.unwrap_or(uow.today), uow.today)
                .refuse()?;
        }
        uow.insert(&made, AuditVerb::Import)?;
        parents.push(made);
    }
    if uow.written_audit_entries().is_empty() { Err(Error::invalid("setup-import-nothing-new", None)) } else { Ok(()) }
}

pub(super) async fn show_import_form(ctx: RequestContext) -> Result<Response> {
    configure_page(&super::load_place_choices(&ctx, "").await?.ancestors).show_form(&ctx, FormState::empty(&ctx.app))
}

pub(super) async fn import_organisations(ctx: RequestContext, mut form: FormState) -> Result<Response> {
    let (ancestors, w, today) = (super::load_place_choices(&ctx, "").await?.ancestors, ctx.locale(), ctx.today);
    let (scope, page) = (ancestors.first().cloned().ok_or(Error::NotFound)?, configure_page(&ancestors));
    let (at, role) = (scope.id, ctx.authorise(&[scope.id], Visibility::Public)?);
    let to = format!("/organisations?at={}", scope.code);
    let places = crate::place::load_current_places(&ctx).await?;
    let register = ctx.read_transaction(|tx| Ok(organisation::list_top_level_associations(tx)?)).await?;
    let labels: Vec<_> = OrganisationKind::ALL
        .iter()
        .flat_map(|kind| [Lang::Zh, Lang::En].map(|lang| (*kind, ctx.app.locale(lang).enum_label(*kind))))
        .collect();
    let area = (places.clone(), scope.clone());
    let parse = move |table: &table::Table| parse_organisations(table, (&places, &scope), &register, &labels, today);

    let parse_first = parse.clone();
    let kinds = w.with_released_terms().enum_select_options(OrganisationKind::ALL);
    let source = read_reviewed_table_upload(&ctx, &mut form, ORGANISATION_COLUMNS, at.uuid(), move |table, review| {
        importers::work_plan::review_places_and_days(table, review, &area.0, &area.1);
        let rows = parse_first(&review.copy_kept_rows(table)).unwrap_or_default();
        review_organisations(table, review, &rows, &kinds);
    })
    .await?;

    let parsed = parse_upload(&ctx, source, ORGANISATION_COLUMNS, move |table, _| parse(table));
    let rows = match parsed.await? {
        _ if form.has_value("back", "1") => return page.show_form(&ctx, form),
        Ok(rows) => rows,
        Err(faults) => return page.show_errors(&ctx, form, faults),
    };
    if form.confirmation("confirm") != "1" {
        let (new, old) = ctx.read_transaction(move |tx| partition_new_rows(tx, at, &rows)).await?;
        let confirm = Vec::from_iter(new.first().map(|_| ("confirm".to_owned(), "1".to_owned())));
        let describe = |row: &OrganisationRow| {
            let state = if is_established(row) { OrganisationState::Established } else { OrganisationState::Preparing };
            w.join_list(&[
                &row.name,
                &row.place.name,
                &row.kind.map(|kind| w.enum_label(kind)).unwrap_or_default(),
                row.parent.as_deref().unwrap_or_default(),
                &w.enum_label(state),
            ])
        };

        let list = |rows: &[OrganisationRow]| rows.iter().map(|row| (String::new(), describe(row))).collect();
        let sections = vec![
            (w.t1("work-plan-import-new", "n", new.len()), list(&new)),
            (w.t("setup-import-existing"), old.into_iter().map(|row| (String::new(), row.name)).collect()),
        ];
        let count = move |tx: &mut Tx<'_>| Ok(organisation::list(tx, at, None, None, None, REGISTER_ROWS_MAX)?.len());
        let total =
            ImportTotal::grown(w.t("import-total-organisations"), ctx.read_transaction(count).await?, new.len());
        return page.with_totals([total]).show_report(&ctx, form, Vec::new(), sections, confirm);
    }

    // The check of public texts reads what is published, and not the other columns.
    let texts: Vec<_> =
        rows.iter().filter(|row| row.kind.is_some()).flat_map(|row| [row.name.as_str(), &row.contact]).collect();
    let checked = form.clone().with_replaced_value("rows", texts.join("\n"));
    let written = idempotent_write(&ctx, role, &checked, move |uow| {
        let (new, _) = partition_new_rows(uow.tx, at, &rows)?;
        insert_rows(uow, &new).map(|()| to.clone())
    })
    .await;
    form.catch_refusal_as_field_error(written, "table", &ctx)?
        .map_or_else(|| page.show_errors(&ctx, form, Vec::new()), Ok)
}
