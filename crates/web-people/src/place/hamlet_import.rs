//! Adds hamlets from a table of names, after a preview. A hamlet that exists is left as it is.

use super::manage::{ParentPlace, load_authorised_parent};
use app::{Error, Result};
use axum::response::Response;
use civic::people::place::{Place, PlaceNameInput};
use civic::people::standing::Action;
use civic::record::AuditVerb;
use civic::text;
use importers::setup::{HAMLET_COLUMNS, NamedRow, parse_hamlets, review_hamlets};
use std::collections::BTreeSet;
use store::people::place;
use web::parts::import_upload::{ImportPageConfig, ImportTotal, parse_upload};
use web::parts::place::requested_or_own_place_code;
use web::{FormState, RequestContext, idempotent_write, read_reviewed_table_upload};

pub(crate) async fn load_current_places(ctx: &RequestContext) -> Result<Vec<Place>> {
    let mut places = ctx.read_transaction(|tx| Ok(place::list_all_including_ended(tx)?)).await?;
    places.retain(|place| place.is_valid_on(ctx.today));
    Ok(places)
}

async fn load_own_place(ctx: &RequestContext) -> Result<ParentPlace> {
    ctx.authorise_at_any_place()?;
    load_authorised_parent(ctx, &requested_or_own_place_code(ctx, Action::ArrangePlaces, &FormState::default()).await?)
        .await
}

fn configure_page(seat: &ParentPlace) -> ImportPageConfig<'_> {
    ImportPageConfig::new(
        ["hamlet-import", "places-import-text", "hamlet-import-hint"],
        ("/places".to_owned(), seat.own.name.clone()),
        &seat.ancestors,
    )
}

pub(super) async fn show_import_form(ctx: RequestContext) -> Result<Response> {
    configure_page(&load_own_place(&ctx).await?).show_form(&ctx, FormState::empty(&ctx.app))
}

pub(super) async fn import_hamlets(ctx: RequestContext, mut form: FormState) -> Result<Response> {
    let (seat, places, w) = (load_own_place(&ctx).await?, load_current_places(&ctx).await?, ctx.locale());
    let existing: BTreeSet<_> = places.iter().map(|place| (place.parent, text::plain(&place.name))).collect();
    let scope = seat.own.clone();
    let page = configure_page(&seat);

    let known = places.clone();
    let own = scope.clone();
    let source = read_reviewed_table_upload(&ctx, &mut form, HAMLET_COLUMNS, scope.id.uuid(), move |table, review| {
        review_hamlets(table, review, &known, &own);
    })
    .await?;

    let rows = match parse_upload(&ctx, source, HAMLET_COLUMNS, move |table, _| parse_hamlets(table, &places, &scope))
        .await?
    {
        _ if form.has_value("back", "1") => return page.show_form(&ctx, form),
        Ok(rows) => rows,
        Err(faults) => return page.show_errors(&ctx, form, faults),
    };
    // The confirmation posts the names back, so that the check of public texts reads them.
    let names = rows.iter().map(|row| row.name.as_str()).collect::<Vec<_>>().join("。");
    let (old, new): (Vec<NamedRow>, Vec<NamedRow>) =
        rows.into_iter().partition(|row| existing.contains(&(Some(row.place.id), text::plain(&row.name))));
    if form.confirmation("names") != names || names.is_empty() {
        let confirm = if new.is_empty() { Vec::new() } else { vec![("names".to_owned(), names)] };

        let list = |rows: &[NamedRow]| rows.iter().map(|row| (String::new(), row.label.clone())).collect();
        let sections =
            vec![(w.t1("places-import-new", "n", new.len()), list(&new)), (w.t("setup-import-existing"), list(&old))];
        let count_hamlets = |rows: Vec<&NamedRow>| {
            let village = &rows.first()?.place;
            let siblings = existing.range((Some(village.id), String::new())..);
            let before = siblings.take_while(|(parent, _)| *parent == Some(village.id)).count();
            Some(ImportTotal::grown(w.t1("import-total-hamlets", "place", &village.name), before, rows.len()))
        };
        let totals = table::group(&new, |row| row.place.id).into_iter().filter_map(count_hamlets);
        return page.with_totals(totals).show_report(&ctx, form, Vec::new(), sections, confirm);
    }

    let written = idempotent_write(&ctx, Some(seat.role), &form, move |uow| {
        if new.is_empty() {
            return Err(Error::invalid("setup-import-nothing-new", None));
        }
        for row in &new {
            let siblings = place::list_children_including_ended(uow.tx, row.place.id)?;
            let name = PlaceNameInput { name: &row.name, letters: "", lettered: None };
            let hamlet = row.place.create_child(uow.new_id(), name, "", &siblings, uow.today)?;
            uow.insert(&hamlet, AuditVerb::Create)?;
        }
        Ok("/places?done=1".to_owned())
    })
    .await;
    form.catch_refusal_as_field_error(written, "table", &ctx)?
        .map_or_else(|| page.show_errors(&ctx, form, Vec::new()), Ok)
}
