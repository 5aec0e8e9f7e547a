//! Appoints staff from a table, after a preview that shows which post each title was read as.

use super::links::{ACCOUNTS_PER_SHEET_MAX, SlipRecipients, print_slips};
use super::{
    AppointeeInput, LISTED_APPOINTMENTS_MAX, NewAppointmentDetails, PlaceAppointmentsContext, insert_appointment,
    load_authorised_place,
};
use crate::place::load_current_places;
use app::{Error, Result};
use axum::response::Response;
use civic::id::PlaceId;
use civic::people::standing::{Action, StaffRole};
use civic::time::Day;
use importers::setup::{NamedRow, STAFF_COLUMNS, guess_staff_columns, parse_staff, review_staff};
use std::collections::{BTreeMap, BTreeSet};
use store::Tx;
use store::people::sound::list_name_sounds;
use store::people::standing;
use web::parts::import_upload::{ImportPageConfig, ImportTotal, parse_upload};
use web::parts::place::requested_or_own_place_code;
use web::{FormState, RequestContext, idempotent_write, read_guessed_table_upload, staff_role_label};

type StaffRows = Vec<(NamedRow, Option<StaffRole>)>;

async fn load_own_place(ctx: &RequestContext) -> Result<PlaceAppointmentsContext> {
    ctx.authorise_at_any_place()?;
    load_authorised_place(ctx, &requested_or_own_place_code(ctx, Action::GrantStanding, &FormState::default()).await?)
        .await
}

fn configure_page(seat: &PlaceAppointmentsContext) -> ImportPageConfig<'_> {
    ImportPageConfig::new(
        ["staff-import", "staff-import-text", "staff-import-hint"],
        ("/standings".to_owned(), seat.own.name.clone()),
        &seat.ancestors,
    )
}

/// Parts newcomers from people who hold any post there already. A second account would let one person sign twice.
fn partition_new_staff(tx: &mut Tx<'_>, rows: &StaffRows, today: Day) -> Result<(StaffRows, StaffRows)> {
    let (mut new, mut old) = (Vec::new(), Vec::new());
    for (row, role) in rows.iter().cloned() {
        let holders = standing::list_with_holders(tx, row.place.id, today, LISTED_APPOINTMENTS_MAX)?;
        let held = holders
            .iter()
            .find(|one| one.name.as_ref() == Some(&row.name) && one.standing.until.is_none_or(|until| today <= until));
        match held {
            Some(held) => old.push((row, Some(held.standing.role))),
            None => new.push((row, role)),
        }
    }
    Ok((new, old))
}

fn count_staff(tx: &mut Tx<'_>, new: &StaffRows, today: Day, w: &app::Locale) -> Result<Vec<ImportTotal>> {
    let mut totals = Vec::new();
    for rows in table::group(new, |(row, _)| row.place.id) {
        let Some((first, _)) = rows.first() else { continue };
        let holders = standing::list_with_holders(tx, first.place.id, today, LISTED_APPOINTMENTS_MAX)?;
        let in_post = holders.iter().filter(|held| held.standing.until.is_none_or(|until| today <= until));

        let label = w.t1("import-total-staff", "place", &first.place.name);
        totals.push(ImportTotal::grown(label, in_post.count(), rows.len()));
    }
    Ok(totals)
}

/// A table cannot answer whether a row is its namesake at a place above or below, so such a row is entered by hand.
fn set_namesakes_aside(tx: &mut Tx<'_>, rows: StaffRows, today: Day) -> Result<(StaffRows, StaffRows)> {
    let mut kept = StaffRows::new();
    let mut aside = StaffRows::new();
    let mut paths = BTreeMap::<String, Vec<Vec<PlaceId>>>::new();

    for (row, role) in rows {
        let path = store::people::place::ancestor_ids(tx, row.place.id)?;
        let is_in_line = |other: &Vec<PlaceId>| *other != path && (other.ends_with(&path) || path.ends_with(other));

        let earlier = paths.entry(row.name.clone()).or_default();
        let namesakes = standing::list_namesakes(tx, &row.name, row.place.id, today)?;
        let is_held = namesakes.iter().any(|held| held.place == row.place.id);

        if !is_held && (!namesakes.is_empty() || earlier.iter().any(is_in_line)) {
            aside.push((row, role));
        } else {
            earlier.push(path);
            kept.push((row, role));
        }
    }
    Ok((kept, aside))
}

/// A name that only sounds like that of somebody in post there may be hers, so its row is entered by hand too.
/// Returns the other rows, and each such row's number with that name.
fn set_respelled_aside(tx: &mut Tx<'_>, rows: StaffRows, today: Day) -> Result<(StaffRows, Vec<(usize, String)>)> {
    let mut respelled = BTreeMap::new();
    for same_place in table::group(&rows, |(row, _)| row.place.id) {
        let Some((first, _)) = same_place.first() else { continue };
        let holders = standing::list_with_holders(tx, first.place.id, today, LISTED_APPOINTMENTS_MAX)?;
        let in_post = holders.into_iter().filter(|held| held.standing.until.is_none_or(|until| today <= until));
        let held_names: BTreeSet<String> = in_post.filter_map(|held| held.name).collect();

        let unlisted = held_names.iter().filter(|name| same_place.iter().all(|(row, _)| row.name != **name));
        let by_sound: BTreeMap<String, &String> =
            unlisted.flat_map(|name| list_name_sounds(name).into_iter().map(move |sound| (sound, name))).collect();

        for (row, _) in same_place.iter().filter(|(row, _)| !held_names.contains(&row.name)) {
            let alike = list_name_sounds(&row.name).iter().find_map(|sound| by_sound.get(sound).copied());
            respelled.extend(alike.map(|name| (row.number, name.clone())));
        }
    }

    let kept = rows.into_iter().filter(|(row, _)| !respelled.contains_key(&row.number)).collect();
    Ok((kept, respelled.into_iter().collect()))
}

pub(super) async fn show_import_form(ctx: RequestContext) -> Result<Response> {
    configure_page(&load_own_place(&ctx).await?).show_form(&ctx, FormState::empty(&ctx.app))
}

pub(super) async fn import_staff(ctx: RequestContext, mut form: FormState) -> Result<Response> {
    let (seat, places, w) = (load_own_place(&ctx).await?, load_current_places(&ctx).await?, ctx.locale());
    let (scope, giver, today, page) = (seat.own.clone(), seat.giver, ctx.today, configure_page(&seat));
    let known = places.clone();
    let own = scope.clone();
    let words = ctx.locale();
    let guessed_places = places.clone();
    let guess = Box::new(move |guess: &_| guess_staff_columns(guess, &guessed_places));
    let source =
        read_guessed_table_upload(&ctx, &mut form, STAFF_COLUMNS, scope.id.uuid(), guess, move |table, review| {
            review_staff(table, review, (&known, &own), giver, |role| words.enum_label(role));
        })
        .await?;

    let mut rows =
        match parse_upload(&ctx, source, STAFF_COLUMNS, move |table, _| parse_staff(table, &places, &scope, giver))
            .await?
        {
            _ if form.has_value("back", "1") => return page.show_form(&ctx, form),
            Ok(rows) => rows,
            Err(faults) => return page.show_errors(&ctx, form, faults),
        };
    let own_name = ctx.signed.as_ref().and_then(|signed| signed.shown_name.as_ref());
    let own = rows.extract_if(.., |(row, _)| Some(&row.name) == own_name && row.place.id != seat.own.id);
    let mut notes: Vec<_> = own.map(|(row, _)| w.t1("staff-import-self", "row", row.number)).collect();

    let (rows, namesakes) = ctx.read_transaction(move |tx| set_namesakes_aside(tx, rows.clone(), today)).await?;
    notes.extend(namesakes.iter().map(|(row, _)| w.t2("staff-import-namesake", "row", row.number, "name", &row.name)));

    let (rows, respelled) = ctx.read_transaction(move |tx| set_respelled_aside(tx, rows.clone(), today)).await?;
    notes.extend(respelled.iter().map(|(row, name)| w.t2("staff-import-respelled", "row", *row, "name", name)));

    if form.confirmation("confirm") != "1" {
        let (new, old) = ctx.read_transaction(move |tx| partition_new_staff(tx, &rows, today)).await?;
        let added = new.clone();
        let words = w.clone();
        let totals = ctx.read_transaction(move |tx| count_staff(tx, &added, today, &words)).await?;
        let confirm = if new.is_empty() { Vec::new() } else { vec![("confirm".to_owned(), "1".to_owned())] };
        let describe = |row: &NamedRow| w.join_list(&[&row.label, &row.details]);

        let list = |rows: &StaffRows| {
            rows.iter()
                .map(|(row, role)| (String::new(), format!("{} → {}", describe(row), staff_role_label(&w, *role))))
                .collect()
        };
        let sections =
            vec![(w.t1("staff-import-new", "n", new.len()), list(&new)), (w.t("setup-import-existing"), list(&old))];
        let fits_a_sheet = u32::try_from(new.len()).is_ok_and(|slips| slips <= ACCOUNTS_PER_SHEET_MAX);
        let page = ImportPageConfig { go_on: fits_a_sheet.then_some("staff-import-with-slips"), totals, ..page };
        return page.show_report(&ctx, form, notes, sections, confirm);
    }

    let listed = rows.iter().map(|(row, _)| (row.place.id, row.name.clone())).collect();
    let document = Some(ctx.app.locale(app::Lang::Zh).t("staff-import-document"));
    let written = idempotent_write(&ctx, Some(giver), &form, move |uow| {
        let (new, _) = partition_new_staff(uow.tx, &rows, today)?;
        let new: Vec<_> = new.into_iter().filter_map(|(row, role)| Some((row, role?))).collect();
        if new.is_empty() {
            return Err(Error::invalid("setup-import-nothing-new", None));
        }
        for (row, role) in new {
            let details = NewAppointmentDetails {
                place: row.place,
                giver,
                role,
                from: today,
                until: None,
                document: document.clone(),
                is_same_person: None,
                words: w.clone(),
            };
            insert_appointment(uow, &AppointeeInput { name: row.name, login: None }, &details)?;
        }
        Ok("/standings/links".to_owned())
    })
    .await;

    match form.catch_refusal_as_field_error(written, "table", &ctx)? {
        None => page.show_errors(&ctx, form, Vec::new()),
        Some(_) if form.has_value("go_on", "1") => print_slips(&ctx, &seat, SlipRecipients::Listed(listed)).await,
        Some(saved) => Ok(saved),
    }
}
