//! Hand-overs: their lists on screen and paper, and the signatures after a change of committee.

mod form;

use app::people::hand_over::place::{list_what_is_open, pass_up_needs_naming};
use app::{Error, Lang, Locale, OrRefuse, Result};
use askama::Template;
use axum::response::Response;
use civic::id::{HandOverId, PlaceId};
use civic::intake::complaint::GovernmentLevel;
use civic::intake::duty_phone::parse_new_committees_phone;
use civic::people::hand_over::{HandOver, HandOverKind, HandOverPapers, HandOverProgress};
use civic::people::place::{Place, PlaceCode};
use civic::people::standing::{Action, StaffRole, Visibility};
use civic::record::AuditVerb;
use store::UnitOfWork;
use store::intake::duty_phone;
use store::people::{hand_over as rows, place, standing};
use web::parts::place::{EntityWithPlace, requested_or_own_place_code};
use web::{FormState, ListItemLinkView, MenuEntry, Page, PageLayout, RequestContext, Route, WayBack, idempotent_write};

pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/hand-overs", Action::ReadWork, MenuEntry::Places, show_hand_overs),
        Route::post("/hand-overs", Action::ArrangePlaces, sign_list).no_public_text(),
        Route::get("/places/{place}/end", Action::ArrangePlaces, MenuEntry::Places, form::show_for_place),
        Route::post("/places/{place}/end", Action::ArrangePlaces, form::submit_for_place)
            .way_back(WayBack::FinalForOthers("way-back-place"))
            .no_public_text(),
        Route::get(
            "/organisations/{id}/hand-over",
            Action::KeepOrganisation,
            MenuEntry::Organisations,
            form::show_for_organisation,
        ),
        Route::post("/organisations/{id}/hand-over", Action::KeepOrganisation, form::submit_for_organisation)
            .way_back(WayBack::FinalForOthers("way-back-organisation"))
            .no_public_text(),
    ]
}

#[derive(Template)]
#[template(path = "people/hand_over/list.html")]
struct ListPage {
    layout: PageLayout,
    rows: Vec<ListItemLinkView>,
}

#[derive(Template)]
#[template(path = "people/hand_over/sheet.html")]
struct SheetPage {
    layout: PageLayout,
    form: FormState,
    one: HandOver,
    back: String,
    may_sign: bool,
    /// Says where alerts go now, to the committee that must name its duty phone.
    phone_hint: String,
}

fn format_href(id: HandOverId) -> String {
    format!("/hand-overs?id={id}")
}

/// `former` are the names of the staff before the change.
pub(crate) fn open_for_committee(
    uow: &mut UnitOfWork<'_, '_>,
    zh: &Locale,
    village: &Place,
    former: &[String],
    papers: HandOverPapers,
) -> Result<()> {
    let mut newcomers = standing::list_village_staff_names(uow.tx, village.id, papers.day)?;
    newcomers.retain(|name| !former.contains(name));
    pass_up_needs_naming(uow, village.id, &newcomers, GovernmentLevel::Township)?;

    let one = HandOver {
        id: uow.new_id(),
        kind: HandOverKind::Committee,
        place: village.id,
        giver: zh.t1("succession-old-committee", "place", village.name.as_str()),
        successor: zh.t1("succession-new-committee", "place", village.name.as_str()),
        papers,
        list: list_what_is_open(uow.tx, village, uow.today, zh)?.join("\n"),
        remark: None,
        progress: HandOverProgress::Listed,
    };
    Ok(uow.insert(&one, AuditVerb::Create)?)
}

/// Until the new committee confirms it, the list shows what is open today.
async fn load(ctx: &RequestContext, form: &FormState) -> Result<EntityWithPlace<HandOver>> {
    let id = HandOverId::parse(form.value("id")).ok_or(Error::Malformed)?;
    let zh = ctx.app.locale(Lang::Zh);
    let today = ctx.today;

    let loaded = ctx
        .read_transaction(move |tx| {
            let mut one = tx.get(id)?;
            let at = tx.get(one.place)?;
            if one.progress == HandOverProgress::Listed {
                one.list = list_what_is_open(tx, &at, today, &zh)?.join("\n");
            }

            EntityWithPlace::load(tx, one, at.id)
        })
        .await?;

    ctx.authorise(&loaded.place_path(), Visibility::Draft)?;
    Ok(loaded)
}

fn holds_post(ctx: &RequestContext, loaded: &EntityWithPlace<HandOver>, post: StaffRole) -> bool {
    ctx.principal().standings.iter().any(|one| one.role == post && loaded.place_path().contains(&one.place))
}

async fn build_sheet(
    ctx: &RequestContext,
    loaded: EntityWithPlace<HandOver>,
    form: FormState,
) -> Result<Page<SheetPage>> {
    let may_sign = loaded.noun.find_signer(ctx.today).is_some_and(|post| holds_post(ctx, &loaded, post));

    let mut former_phone = None;
    if may_sign && loaded.noun.progress == HandOverProgress::Listed {
        let village = loaded.noun.place.uuid();
        let former = ctx.read_transaction(move |tx| Ok(duty_phone::find_by_organisation_or_place(tx, village)?));
        former_phone = former.await?.and_then(|former| former.phone);
    }

    let w = ctx.locale();
    Ok(Page(SheetPage {
        phone_hint: former_phone
            .map_or_else(|| w.t("duty-phone-none"), |phone| w.t1("duty-phone-former", "phone", phone)),
        layout: loaded.page_layout(ctx),
        form: form.showing_content(&loaded.noun.list),
        back: format!("/hand-overs?at={}", loaded.place_code()),
        may_sign,
        one: loaded.noun,
    }))
}

fn save_new_committees_phone(uow: &mut UnitOfWork<'_, '_>, village: PlaceId, typed: &str) -> Result<()> {
    let former = duty_phone::find_by_organisation_or_place(uow.tx, village.uuid())?.and_then(|former| former.phone);
    let phone = parse_new_committees_phone(typed, former.as_deref()).refuse()?;

    // Nobody has agreed to publish a new number.
    if phone != former {
        duty_phone::upsert(uow, village.uuid(), phone, false)?;
    }
    Ok(())
}

async fn show_hand_overs(ctx: RequestContext, asked: FormState) -> Result<Response> {
    ctx.authorise_at_any_place()?;
    if !asked.value("id").is_empty() {
        return build_sheet(&ctx, load(&ctx, &asked).await?, FormState::empty(&ctx.app)).await?.render_ok();
    }

    let code =
        PlaceCode::parse(&requested_or_own_place_code(&ctx, Action::ReadWork, &asked).await?).ok_or(Error::NotFound)?;
    let today = ctx.today;
    let loaded = ctx
        .read_transaction(move |tx| {
            let (own, ancestors) = place::get_place_and_ancestors(tx, code, today)?;
            Ok(EntityWithPlace { noun: rows::list_by_place(tx, own.id)?, ancestors })
        })
        .await?;
    ctx.authorise(&loaded.place_path(), Visibility::Draft)?;

    let w = ctx.locale();
    let rows = loaded.noun.iter().map(|one| ListItemLinkView {
        href: format_href(one.id),
        name: format!("{} → {}", one.giver, one.successor),
        text: w.join_list(&[&w.format_full_day(&one.papers.day), &w.enum_label(one.kind), &w.enum_label(one.progress)]),
    });
    Page(ListPage { layout: loaded.page_layout(&ctx), rows: rows.collect() }).render_ok()
}

async fn sign_list(ctx: RequestContext, mut form: FormState) -> Result<Response> {
    ctx.authorise_at_any_place()?;
    let loaded = load(&ctx, &form).await?;
    let post = [StaffRole::Committee, StaffRole::Township]
        .into_iter()
        .find(|post| holds_post(&ctx, &loaded, *post))
        .ok_or(Error::Forbidden)?;

    let HandOver { id, list, .. } = loaded.noun.clone();
    let typed = form.clone();
    let written = idempotent_write(&ctx, Some(post), &form, move |uow| {
        typed.read_shown().check_content(&list)?;

        let signed = uow.get(id)?.sign(post, list.clone(), typed.value("remark"), uow.today).refuse()?;
        if signed.progress == HandOverProgress::Confirmed {
            save_new_committees_phone(uow, signed.place, typed.value("phone"))?;
        }

        uow.update(&signed, AuditVerb::Confirm)?;
        Ok(format_href(id))
    })
    .await;

    match form.catch_refusal_as_field_error(written, "remark", &ctx)? {
        Some(done) => Ok(done),
        None => build_sheet(&ctx, loaded, form).await?.render_unprocessable(),
    }
}
