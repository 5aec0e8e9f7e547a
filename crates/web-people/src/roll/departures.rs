//! The second party's word on a departure or an erasure: the township's list, and the resident's own answer.

use app::list_limits::truncate_to_page;
use app::{Error, Locale, Result};
use askama::Template;
use axum::response::Response;
use civic::id::PlaceId;
use civic::people::departure::{Departure, DepartureKind};
use civic::people::notification::ActionOnBehalfKind;
use civic::people::standing::{Action, StaffRole, Visibility, roles_permitted_for_action};
use civic::token::StrEnum;
use std::collections::BTreeSet;
use store::Tx;
use store::people::departure::{self, ListedDeparture};
use web::parts::notification::notify_resident;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};

/// A form has at most 400 fields. Further rows move up as these are decided.
const LISTED_DEPARTURES_MAX: u32 = 100;

struct SelectView {
    field: String,
    label: String,
    hint: String,
    options: Vec<(String, String)>,
}

#[derive(Template)]
#[template(path = "people/roll/departures.html")]
struct DeparturesPage {
    layout: PageLayout,
    form: FormState,
    rows: Vec<SelectView>,
}

/// The field holds the state that the page showed, so that a verdict never lands on an entry that has changed since.
fn name_field(one: &Departure) -> String {
    format!("verdict-{}-{}-{}", one.resident, one.kind.as_str(), u8::from(one.is_disputed))
}

fn list_verdicts(row: &ListedDeparture) -> &'static [&'static str] {
    match (&row.name, row.has_lost_collective) {
        (None, _) => &["reviewed"],
        _ if row.departure.is_confirmed => &["cancel"],
        _ if row.departure.kind == DepartureKind::EarlierStart => &["confirm", "refuse"],
        (Some(_), true) if row.departure.kind != DepartureKind::Collective => &["confirm", "moved", "cancel"],
        (Some(_), _) => &["confirm", "cancel"],
    }
}

fn build_row_view(row: &ListedDeparture, w: &Locale) -> SelectView {
    let one = &row.departure;
    let notes = [
        (one.is_confirmed, "departure-confirmed"),
        (one.is_disputed, "departure-disputed"),
        (
            row.has_lost_collective && !matches!(one.kind, DepartureKind::Collective | DepartureKind::EarlierStart),
            "departure-lost-collective",
        ),
        (row.name.is_none(), "departure-name-erased"),
    ];
    let mut sentences =
        vec![w.t2("departure-entered", "what", w.enum_label(one.kind), "day", w.format_full_day(&one.until))];
    sentences.extend(notes.into_iter().filter(|(applies, _)| *applies).map(|(_, key)| w.t(key)));

    let verdicts =
        list_verdicts(row).iter().map(|verdict| ((*verdict).to_owned(), w.t(&format!("departure-verdict-{verdict}"))));
    SelectView {
        field: name_field(one),
        label: w.join_list(&[
            &row.name.clone().unwrap_or_else(|| w.t("roll-erased")),
            &row.village_name,
            row.household.as_deref().unwrap_or_default(),
        ]),
        hint: sentences.join(" "),
        options: [(String::new(), w.t(if one.is_confirmed { "departure-unchanged" } else { "departure-later" }))]
            .into_iter()
            .chain(verdicts)
            .collect(),
    }
}

fn list_confirming_posts(ctx: &RequestContext) -> Vec<(StaffRole, PlaceId)> {
    let roles = roles_permitted_for_action(Action::ConfirmDeparture);
    ctx.principal()
        .standings
        .iter()
        .filter(|post| roles.contains(&post.role))
        .map(|post| (post.role, post.place))
        .collect()
}

/// Somebody who keeps a village's roll is no second party for it.
fn list_decidable(tx: &mut Tx<'_>, ctx: &RequestContext) -> Result<Vec<ListedDeparture>> {
    let mut rows = Vec::new();
    for (_, place) in list_confirming_posts(ctx) {
        rows.extend(departure::list_for_second_party(tx, place, LISTED_DEPARTURES_MAX)?);
    }

    let mut seen = BTreeSet::new();
    rows.retain(|row| {
        !ctx.is_allowed(Action::KeepRoll, &[row.departure.village]) && seen.insert(row.departure.resident)
    });
    truncate_to_page(&mut rows, LISTED_DEPARTURES_MAX);
    Ok(rows)
}

async fn build_page(ctx: &RequestContext, form: FormState) -> Result<Page<DeparturesPage>> {
    let own = ctx.clone();
    let rows = ctx.read_transaction(move |tx| list_decidable(tx, &own)).await?;
    ctx.set_access_log_subjects(rows.iter().map(|row| row.departure.resident.uuid()));

    let w = ctx.locale();
    Ok(Page(DeparturesPage {
        layout: PageLayout::new(ctx),
        form,
        rows: rows.iter().map(|row| build_row_view(row, &w)).collect(),
    }))
}

pub(super) async fn list_departures(ctx: RequestContext, asked: FormState) -> Result<Response> {
    ctx.authorise_at_any_place()?;
    build_page(&ctx, FormState::empty(&ctx.app).with_value("done", asked.value("done"))).await?.render_ok()
}

pub(super) async fn decide_departures(ctx: RequestContext, form: FormState) -> Result<Response> {
    ctx.authorise_at_any_place()?;
    let role = list_confirming_posts(&ctx).first().map(|(role, _)| *role);
    let own = ctx.clone();
    let typed = form.clone();

    let written = idempotent_write(&ctx, role, &form, move |uow| {
        for row in list_decidable(uow.tx, &own)? {
            let one = &row.departure;
            match typed.value(&name_field(one)) {
                verdict if !list_verdicts(&row).contains(&verdict) => {}
                "cancel" | "refuse" => departure::cancel(uow, one)?,
                "moved" => departure::confirm_as_move(uow, one)?,
                _ => {
                    if one.is_disputed {
                        notify_resident(uow.tx, &own, one.resident, ActionOnBehalfKind::RollChanged)?;
                    }
                    departure::confirm(uow, one)?;
                }
            }
        }

        if uow.written_audit_entries().is_empty() {
            return Err(Error::invalid("departure-none-chosen", None));
        }
        Ok("/departures?done=1".to_owned())
    })
    .await;
    form.respond_or_redisplay_form(written, "form", &ctx, |form| build_page(&ctx, form)).await
}

/// Any sign-in of the resident can stop a departure. Only their own phone can confirm it.
pub(super) async fn answer_own_departure(ctx: RequestContext, form: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let signed = ctx.signed.clone().ok_or(Error::SignIn)?;
    let who = signed.resident.as_ref().filter(|one| one.own).ok_or(Error::NotFound)?.id;
    let answer = form.value("answer").to_owned();

    idempotent_write(&ctx, None, &form, move |uow| {
        super::person::check_is_not_dead(uow.tx, who)?;
        let one = departure::find_for_resident(uow.tx, who)?.filter(|one| !one.is_disputed).ok_or(Error::NotFound)?;
        match answer.as_str() {
            "stay" => departure::dispute(uow, &one)?,
            "moved" if departure::can_confirm_own(uow.tx, &one, signed.account_kind, uow.today)? => {
                departure::confirm_as_move(uow, &one)?
            }
            _ => return Err(Error::invalid("field-choose", None)),
        }
        Ok("/mine".to_owned())
    })
    .await
}
