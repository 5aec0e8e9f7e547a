//! The township detaches a resident's lost phone, so that the committee can give a card or attach a new number without
//! that phone's yes. The old number is told.

use app::{Error, Result};
use askama::Template;
use axum::response::Response;
use civic::people::account::AccountKind;
use civic::people::notification::ActionOnBehalfKind;
use civic::people::standing::Visibility;
use civic::record::AuditVerb;
use store::people::{account, signed};
use web::parts::notification::notify_resident;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};

#[derive(Template)]
#[template(path = "people/roll/lost-phone.html")]
struct LostPhonePage {
    layout: PageLayout,
    form: FormState,
    done: bool,
}

pub(super) async fn show_lost_phone_form(ctx: RequestContext, asked: FormState) -> Result<Response> {
    ctx.authorise_at_any_place()?;
    Page(LostPhonePage {
        layout: PageLayout::new(&ctx),
        form: FormState::empty(&ctx.app),
        done: asked.has_value("done", "1"),
    })
    .render_ok()
}

/// The officer types name and number as the resident gives them, so the page shows nothing from the roll.
pub(super) async fn detach_lost_phone(ctx: RequestContext, mut form: FormState) -> Result<Response> {
    ctx.authorise_at_any_place()?;
    let (w, today) = (ctx.locale(), ctx.today);
    let (name, phone) =
        (form.value("name").to_owned(), civic::text::parse_phone(form.value("phone")).unwrap_or_default());
    let read = ctx.read_transaction(move |tx| {
        let Some(one) = account::find_by_phone(tx, &phone)?.filter(|one| one.kind == AccountKind::Phone) else {
            return Ok(None);
        };
        let linked = account::list_linked_residents(tx, one.id, today)?;
        let Some((who, _)) = linked.iter().find(|(_, own)| civic::text::looks_same(own, &name)) else {
            return Ok(None);
        };
        Ok(signed::find_name_and_home(tx, *who, today)?.map(|(_, home)| (one.id, *who, home)))
    });
    let found = read.await?.and_then(|(id, who, home)| Some((id, who, ctx.authorise(&home, Visibility::Draft).ok()?)));
    if found.is_none() {
        form.add_error("phone", w.t("lost-phone-unknown"));
    }
    if !form.has_value("seen", "1") {
        form.add_error("seen", w.t("lost-phone-unseen"));
    }
    let Some((id, who, role)) = found.filter(|_| form.is_valid()) else {
        return Page(LostPhonePage { layout: PageLayout::new(&ctx), form, done: false }).render_unprocessable();
    };
    let own = ctx.clone();
    idempotent_write(&ctx, role, &form, move |uow| {
        notify_resident(uow.tx, &own, who, ActionOnBehalfKind::PhoneLost)?;
        let links = account::list_links_by_account(uow.tx, id)?;
        let link =
            links.iter().find(|link| link.resident == who && link.is_valid_on(uow.today)).ok_or(Error::NotFound)?;
        account::update_resident_link(uow.tx, &link.end_immediately(uow.today))?;
        let one = uow.get(id)?;
        store::people::follower::delete_by_account(uow.tx, id)?;
        uow.update(&one, AuditVerb::Change)?;
        Ok("/lost-phone?done=1".to_owned())
    })
    .await
}
