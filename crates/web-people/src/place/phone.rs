//! The form for a village's own telephone number, which its committee, its township or the county may set.

use super::manage::{ParentPlace, load_authorised_parent};
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::response::Response;
use civic::people::place::{Place, PlaceLevel};
use civic::people::standing::Action;
use civic::record::AuditVerb;
use web::parts::place::requested_or_own_place_code;
use web::{FormState, ListItemLinkView, MenuEntry, Page, PageLayout, RequestContext, Route, Texts, idempotent_write};

pub(super) fn routes() -> Vec<Route> {
    vec![
        Route::get("/places/phone", Action::ArrangePlaces, MenuEntry::Contacts, show_phone_form),
        Route::post("/places/phone", Action::ArrangePlaces, update_office_phone)
            .texts(Texts::public("office").in_templates("people/place/phone")),
    ]
}

#[derive(Template)]
#[template(path = "people/place/phone.html")]
struct OfficePhonePage {
    layout: PageLayout,
    form: FormState,
    code: String,
    /// Whether the place is a village, which gets the form. A township or the county gets a list of its child places
    /// instead.
    village: bool,
    below: Vec<ListItemLinkView>,
    done: bool,
}

fn list_phone_values(village: &Place) -> FormState {
    FormState::default().with_value("office", village.phone.clone().unwrap_or_default())
}

fn build_phone_page(ctx: &RequestContext, at: &ParentPlace, form: FormState, done: bool) -> Page<OfficePhonePage> {
    let none =
        if at.own.kind.level() == PlaceLevel::Township { ctx.locale().t("office-phone-none") } else { String::new() };
    let item = |one: &Place| ListItemLinkView {
        href: format!("/places/phone?at={}", one.code),
        name: one.name.clone(),
        text: one.phone.clone().unwrap_or_else(|| none.clone()),
    };
    let below = at.below.iter().filter(|one| one.is_valid_on(ctx.today)).map(item).collect();
    Page(OfficePhonePage {
        layout: PageLayout::for_place(ctx, &at.ancestors),
        form,
        code: at.own.code.to_string(),
        village: at.own.kind.level() == PlaceLevel::Village,
        below,
        done,
    })
}

async fn show_phone_form(ctx: RequestContext, asked: FormState) -> Result<Response> {
    ctx.authorise_at_any_place()?;
    let at =
        load_authorised_parent(&ctx, &requested_or_own_place_code(&ctx, Action::ArrangePlaces, &asked).await?).await?;
    let form = FormState::empty(&ctx.app).showing(&list_phone_values(&at.own));
    build_phone_page(&ctx, &at, form, asked.has_value("done", "1")).render_ok()
}

async fn update_office_phone(ctx: RequestContext, mut form: FormState) -> Result<Response> {
    ctx.authorise_at_any_place()?;
    let at = load_authorised_parent(&ctx, form.value("at")).await?;
    if at.own.kind.level() != PlaceLevel::Village {
        return Err(Error::NotFound);
    }
    let (id, typed, shown) = (at.own.id, form.value("office").to_owned(), form.read_shown());
    let written = idempotent_write(&ctx, Some(at.role), &form, move |uow| {
        let before = uow.get(id)?;
        shown.check(&list_phone_values(&before))?;

        let after = before.with_phone(&typed).refuse()?;
        uow.update(&after, AuditVerb::Change)?;
        Ok(format!("/places/phone?at={}&done=1", after.code))
    })
    .await;
    match form.catch_refusal_as_field_error(written, "office", &ctx)? {
        Some(done) => Ok(done),
        None => build_phone_page(&ctx, &at, form, false).render_unprocessable(),
    }
}
