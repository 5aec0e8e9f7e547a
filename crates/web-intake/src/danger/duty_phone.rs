//! The page on which a body sets its duty phone. Staff of a place can also set the duty phones of the places and
//! organisations below it.

use super::list::load_requested_place_and_ancestors;
use app::{Error, Result};
use askama::Template;
use axum::response::Response;
use civic::id::PlaceId;
use civic::intake::duty_phone::{self as law, DutyPhone};
use civic::people::place::{Place, PlaceLevel};
use civic::people::standing::{StaffRole, Visibility};
use store::intake::{duty_phone, remit};
use store::people::place;
use uuid::Uuid;
use web::{FormState, ListItemLinkView, Page, PageLayout, RequestContext, idempotent_write};

const CHILD_PLACES_MAX: u32 = 200;

struct DutyPhoneOwner {
    id: Uuid,
    name: String,
    href: String,
    /// Whether a phone number may be entered. False if publishing a mobile number for this body would reveal something
    /// about the number's owner (requirement E1).
    takes_phone: bool,
}

struct DutyPhoneData {
    ancestors: Vec<Place>,
    role: Option<StaffRole>,
    /// The body whose number the form sets.
    own: DutyPhoneOwner,
    others: Vec<DutyPhoneOwner>,
    phones: Vec<DutyPhone>,
}

impl DutyPhoneData {
    fn phone_of(&self, body: &DutyPhoneOwner) -> Option<&DutyPhone> {
        self.phones.iter().find(|one| one.body == body.id && one.phone.is_some())
    }
}

async fn load_duty_phones(ctx: &RequestContext, asked: &FormState) -> Result<DutyPhoneData> {
    let mut ancestors = load_requested_place_and_ancestors(ctx, asked).await?;
    // A hamlet has no duty phone of its own.
    ancestors.retain(|place| place.kind.level() != PlaceLevel::Hamlet);
    let path: Vec<PlaceId> = ancestors.iter().map(|place| place.id).collect();
    let office = ctx.acting_organisation().filter(|_| ancestors.is_empty());
    let role = ctx.authorise_with_owning_organisation(office.map(|own| own.id), &path, Visibility::Public)?;
    if let Some(office) = office {
        let id = office.id.uuid();
        let phones = ctx
            .read_transaction(move |tx| Ok(duty_phone::find_by_organisation_or_place(tx, id)?))
            .await?
            .into_iter()
            .collect();
        let own = DutyPhoneOwner {
            id,
            name: office.name.clone(),
            href: "/duty-phones?at=".to_owned(),
            takes_phone: office.kind.can_store_contact_person(),
        };
        return Ok(DutyPhoneData { ancestors, role, own, others: Vec::new(), phones });
    }
    let seat = ancestors.first().cloned().ok_or(Error::NotFound)?;
    let (id, today) = (seat.id, ctx.today);
    let read = ctx.read_transaction(move |tx| {
        Ok((
            remit::list_referable_offices(tx, &[id])?,
            place::list_children(tx, id, today, "", CHILD_PLACES_MAX)?,
            duty_phone::list_by_place(tx, id)?,
        ))
    });
    let (offices, below, phones) = read.await?;
    let of_place = |one: &Place| DutyPhoneOwner {
        id: one.id.uuid(),
        name: one.name.clone(),
        href: format!("/duty-phones?at={}", one.code),
        takes_phone: true,
    };
    let mut others = vec![of_place(&seat)];
    others.extend(offices.into_iter().filter(|one| one.place == id).map(|one| DutyPhoneOwner {
        id: one.id.uuid(),
        href: format!("/duty-phones?at={}&office={}", seat.code, one.id),
        takes_phone: one.kind.can_store_contact_person(),
        name: one.name,
    }));
    let chosen = match asked.value("office") {
        "" => 0,
        office => others.iter().position(|one| one.id.to_string() == office).ok_or(Error::NotFound)?,
    };
    let own = others.remove(chosen);
    others.extend(below.iter().filter(|one| one.kind.level() != PlaceLevel::Hamlet).map(of_place));
    Ok(DutyPhoneData { ancestors, role, own, others, phones })
}

#[derive(Template)]
#[template(path = "intake/danger/duty-phone.html")]
struct DutyPhonePage {
    layout: PageLayout,
    form: FormState,
    done: bool,
    title: String,
    state: String,
    others: Vec<ListItemLinkView>,
}

fn build_duty_phone_page(
    ctx: &RequestContext,
    loaded: &DutyPhoneData,
    form: FormState,
    done: bool,
) -> Page<DutyPhonePage> {
    let w = ctx.locale();
    let state = |body: &DutyPhoneOwner| match loaded.phone_of(body) {
        Some(one) => w.t2(
            if one.public { "duty-phone-public" } else { "duty-phone-private" },
            "phone",
            one.phone.as_deref().unwrap_or_default(),
            "day",
            w.format_day(&one.since, &ctx.today),
        ),
        None => w.t("duty-phone-none"),
    };
    let item =
        |one: &DutyPhoneOwner| ListItemLinkView { href: one.href.clone(), name: one.name.clone(), text: state(one) };
    Page(DutyPhonePage {
        title: w.t1("duty-phone-of", "name", &loaded.own.name),
        state: state(&loaded.own),
        others: loaded.others.iter().map(item).collect(),
        done,
        form,
        layout: if loaded.ancestors.is_empty() {
            PageLayout::new(ctx)
        } else {
            PageLayout::for_place(ctx, &loaded.ancestors)
        },
    })
}

pub(super) async fn show_duty_phone(ctx: RequestContext, asked: FormState) -> Result<Response> {
    let loaded = load_duty_phones(&ctx, &asked).await?;
    let now = loaded.phone_of(&loaded.own);
    let form = FormState::empty(&ctx.app)
        .with_value("at", loaded.ancestors.first().map(|own| own.code.to_string()).unwrap_or_default())
        .with_value("office", asked.value("office"))
        .showing(&list_phone_values(now));
    build_duty_phone_page(&ctx, &loaded, form, asked.has_value("done", "1")).render_ok()
}

pub(super) async fn save_duty_phone(ctx: RequestContext, mut form: FormState) -> Result<Response> {
    let loaded = load_duty_phones(&ctx, &form).await?;
    let phone = match law::parse_duty_phone(form.value("phone")) {
        Ok(phone) => phone,
        Err(refusal) => {
            form.add_refusal_error(&refusal, "phone", &ctx.locale(), &ctx.today);
            return build_duty_phone_page(&ctx, &loaded, form, false).render_unprocessable();
        }
    };
    if phone.is_some() && !loaded.own.takes_phone {
        form.add_error("phone", ctx.locale().t("duty-phone-not-kept"));
        return build_duty_phone_page(&ctx, &loaded, form, false).render_unprocessable();
    }
    let (body, public, to) = (loaded.own.id, form.has_value("public", "1"), format!("{}&done=1", loaded.own.href));
    let shown = form.read_shown();

    let written = idempotent_write(&ctx, loaded.role, &form, move |uow| {
        shown.check(&list_phone_values(duty_phone::find_by_organisation_or_place(uow.tx, body)?.as_ref()))?;

        duty_phone::upsert(uow, body, phone.clone(), public)?;
        Ok(to.clone())
    })
    .await;
    form.respond_or_redisplay_form(written, "phone", &ctx, async |form| {
        Ok(build_duty_phone_page(&ctx, &loaded, form, false))
    })
    .await
}

fn list_phone_values(duty_phone: Option<&DutyPhone>) -> FormState {
    let duty_phone = duty_phone.filter(|stored| stored.phone.is_some());

    FormState::default()
        .with_value("phone", duty_phone.and_then(|stored| stored.phone.clone()).unwrap_or_default())
        .with_value("public", if duty_phone.is_some_and(|stored| stored.public) { "1" } else { "" })
}
