//! Gives several organisations their first account with one form, and prints the slips with which they set their passwords.

use super::create::{NewAccountTermInput, parse_holder_name};
use crate::organisation::{PlaceChoices, load_place_choices};
use crate::password_slips::{PasswordSlip, render_slips};
use app::{Error, Result};
use askama::Template;
use axum::response::Response;
use civic::id::{OrganisationId, PlaceId};
use civic::people::organisation::Organisation;
use civic::people::place::Place;
use civic::people::standing::{Action, StaffRole, Visibility};
use store::people::{organisation, term};
use store::{RowWithExtraColumn, UnauditedWriteReason};
use web::{FormState, ListItemLinkView, Page, PageLayout, RequestContext, idempotent_write};

/// Each has two of a form's 400 fields.
const ORGANISATIONS_PER_FORM: usize = 190;
const REGISTER_ROWS_MAX: u32 = 20_000;

/// An organisation for which nobody can sign in yet.
struct Candidate {
    organisation: Organisation,
    place_name: String,
    /// Whether it has an account that only lacks its password.
    has_account: bool,
    name_field: String,
}

impl Candidate {
    fn asks_name(&self) -> bool {
        !self.has_account && self.organisation.kind.can_store_contact_person()
    }
}

struct SheetData {
    place: Place,
    choices: PlaceChoices,
    role: Option<StaffRole>,
    candidates: Vec<Candidate>,
}

/// Loads the organisations that the user keeps at a place and at its children. A village's own organs work through posts, and are left out.
async fn load_sheet(ctx: &RequestContext, code: &str) -> Result<SheetData> {
    let choices = load_place_choices(ctx, code).await?;
    let place = choices.ancestors.first().cloned().ok_or(Error::NotFound)?;
    let path: Vec<PlaceId> = choices.ancestors.iter().map(|above| above.id).collect();
    let role = ctx.authorise(&path, Visibility::Public)?;

    let at = place.id;
    let today = ctx.today;
    let now = ctx.now;
    let (register, terms) = ctx
        .read_transaction(move |tx| {
            Ok((
                organisation::list(tx, at, None, None, None, REGISTER_ROWS_MAX)?,
                term::list_open_at_and_below(tx, at, today, now)?,
            ))
        })
        .await?;

    let is_kept = |organisation: &Organisation| {
        let own_path: Vec<_> =
            [organisation.place].into_iter().filter(|seat| *seat != at).chain(path.iter().copied()).collect();
        !organisation.kind.is_organ_of_its_place()
            && choices.places.iter().any(|offered| offered.id == organisation.place)
            && ctx.is_allowed(Action::KeepOrganisation, organisation.list_keeping_places(&own_path))
    };
    let mut candidates = Vec::new();
    for listed in register.into_iter().filter(|listed| is_kept(&listed.organisation)) {
        let id = listed.organisation.id;
        let holders: Vec<_> = terms.iter().map(|row| &row.0).filter(|holder| holder.term.organisation == id).collect();

        if holders.iter().all(|holder| !holder.password_set) {
            candidates.push(Candidate {
                organisation: listed.organisation,
                place_name: listed.place_name,
                has_account: !holders.is_empty(),
                name_field: format!("name-{}", id.uuid().as_u128()),
            });
        }
    }
    Ok(SheetData { place, choices, role, candidates })
}

#[derive(Template)]
#[template(path = "people/term/sheet.html")]
struct SheetFormPage {
    layout: PageLayout,
    form: FormState,
    code: String,
    candidates: Vec<Candidate>,
    is_cut: bool,
    asks_names: bool,
    offers_renewal: bool,
    below: Vec<ListItemLinkView>,
}

fn build_page(ctx: &RequestContext, data: SheetData, form: FormState) -> Page<SheetFormPage> {
    let SheetData { place, choices, mut candidates, .. } = data;
    let is_cut = candidates.len() > ORGANISATIONS_PER_FORM;
    candidates.truncate(ORGANISATIONS_PER_FORM);

    let below = choices.places.iter().filter(|child| child.id != place.id).map(|child| ListItemLinkView {
        href: format!("/organisations/accounts?at={}", child.code),
        name: child.name.clone(),
        text: String::new(),
    });
    Page(SheetFormPage {
        layout: PageLayout::for_place(ctx, &choices.ancestors),
        form,
        code: place.code.to_string(),
        is_cut,
        asks_names: candidates.iter().any(Candidate::asks_name),
        offers_renewal: candidates.iter().any(|candidate| candidate.has_account),
        below: below.collect(),
        candidates,
    })
}

pub(super) async fn show_sheet_form(ctx: RequestContext, asked: FormState) -> Result<Response> {
    let data = load_sheet(&ctx, asked.value("at")).await?;
    let form = FormState::empty(&ctx.app).with_value("until", ctx.today.plus_years(1).to_string());
    build_page(&ctx, data, form).render_ok()
}

/// Opens the accounts that the ticked organisations lack. A fault stands in `form` afterwards, and nothing is saved.
async fn give_accounts(
    ctx: &RequestContext,
    role: Option<StaffRole>,
    ticked: &[&Candidate],
    form: &mut FormState,
) -> Result<()> {
    let w = ctx.locale();
    let until = form.parse_day("until", &w);
    let mut newcomers = Vec::new();
    for candidate in ticked.iter().filter(|candidate| !candidate.has_account) {
        let name = parse_holder_name(form, &candidate.name_field, &candidate.organisation, &w);
        let input = name.zip(until).map(|(name, until)| NewAccountTermInput { name, from: ctx.today, until });
        newcomers.extend(input.map(|input| (candidate.organisation.id, input)));
    }
    if newcomers.is_empty() || !form.is_valid() {
        return Ok(());
    }

    let written = idempotent_write(ctx, role, form, move |uow| {
        for (organisation, input) in &newcomers {
            if term::list_by_organisation(uow.tx, *organisation)?.iter().any(|other| !other.is_over(uow.today)) {
                return Err(Error::Store(store::Error::Clash));
            }
            input.insert_account_and_term(uow, *organisation)?;
        }
        Ok("/organisations/accounts".to_owned())
    })
    .await;
    form.catch_refusal_as_field_error(written, "until", ctx).map(drop)
}

/// A link that still works stays unless `renews` is set, so that a form which is sent again spoils no printed slip.
async fn issue_slips(
    ctx: &RequestContext,
    data: &SheetData,
    ticked: Vec<OrganisationId>,
    renews: bool,
) -> Result<Vec<PasswordSlip>> {
    let own = ctx.clone();
    let at = data.place.id;

    ctx.write_transaction(data.role, UnauditedWriteReason::Code, move |uow| {
        let w = own.locale();
        let mut slips = Vec::new();
        for RowWithExtraColumn(holder, has_link) in term::list_open_at_and_below(uow.tx, at, uow.today, uow.now)? {
            if ticked.contains(&holder.term.organisation) && !holder.password_set && (renews || !has_link) {
                let organisation = uow.get(holder.term.organisation)?.name;
                let posts = w.join_list(&[&organisation, &super::format_term_period(&holder.term, &w)]);
                slips.push(PasswordSlip::issue(uow, &own, holder.term.account, posts)?);
            }
        }
        Ok(slips)
    })
    .await
}

pub(super) async fn give_accounts_and_print_slips(ctx: RequestContext, mut form: FormState) -> Result<Response> {
    let data = load_sheet(&ctx, form.value("at")).await?;
    let w = ctx.locale();

    let ticked: Vec<_> = data
        .candidates
        .iter()
        .filter(|candidate| form.has_value("organisation", &candidate.organisation.id.to_string()))
        .collect();
    if ticked.len() != form.all_values("organisation").count() {
        form.add_error("organisation", w.t("accounts-not-offered"));
    } else if ticked.is_empty() {
        form.add_error("organisation", w.t("field-choose"));
    }
    give_accounts(&ctx, data.role, &ticked, &mut form).await?;

    if form.is_valid() {
        let ids = ticked.iter().map(|candidate| candidate.organisation.id).collect();
        let slips = issue_slips(&ctx, &data, ids, form.has_value("renew", "1")).await?;
        if !slips.is_empty() {
            return render_slips(
                &ctx,
                &data.choices.ancestors,
                slips,
                format!("/organisations?at={}", data.place.code),
            )
            .await;
        }
        form.add_error("renew", w.t("links-nobody"));
    }
    build_page(&ctx, data, form).render_unprocessable()
}
