//! A resident names a relative by phone number. The relative then acts as a helper with lasting consents, which never cover
//! votes or money.

use app::{Error, Lang, OrRefuse, Result};
use askama::Template;
use axum::response::Response;
use civic::id::{AccountId, ResidentId};
use civic::people::account::{AccountRefusal, create_account_for_phone};
use civic::people::consent::{
    Consent, ConsentInput, ConsentKind, ConsentMethod, ConsentRefusal, check_new_relative, check_room_for_relative,
    give_consent,
};
use civic::people::errand::DelegatedTask;
use civic::people::notification::ActionOnBehalfKind;
use civic::people::standing::{Action, Visibility};
use civic::record::AuditVerb;
use civic::token::StrEnum;
use store::people::{account, consent, signed};
use store::{Tx, UnitOfWork};
use web::parts::notification::notify_resident;
use web::parts::sign_in_age::check_sign_in_may_change_setting;
use web::{FormState, MenuEntry, Page, PageLayout, RequestContext, Route, idempotent_write, redirect_see_other};

const SAVED_URL: &str = "/mine/relatives?done=1";

pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/mine/relatives", Action::OwnThings, MenuEntry::Mine, show_relatives),
        Route::post("/mine/relatives", Action::OwnThings, submit_relative_form).no_public_text(),
    ]
}

/// The consents between one resident and one relative.
struct Delegation {
    /// The first consent's id.
    id: String,
    resident: ResidentId,
    relative: AccountId,
    consents: Vec<Consent>,
    /// Whether the user is the relative.
    helps: bool,
    /// The resident's name for the relative, and the relative's masked number for the resident.
    other: String,
}

#[derive(Template)]
#[template(path = "people/helper/relatives.html")]
struct RelativesPage {
    layout: PageLayout,
    form: FormState,
    saved: bool,
    delegations: Vec<Delegation>,
    /// Empty unless the user is on a roll.
    tasks: Vec<(String, String)>,
    address: String,
}

fn list_lasting_tasks() -> Vec<DelegatedTask> {
    DelegatedTask::ALL.iter().copied().filter(|task| task.allows_lasting_consent()).collect()
}

/// Loads whom the user helps, and who helps the user.
fn load_delegations(tx: &mut Tx<'_>, ctx: &RequestContext) -> Result<Vec<Delegation>> {
    let mut consents = consent::list_by_relative(tx, ctx.account()?)?;
    // The card of somebody who has a phone may be in the committee's hands.
    let may_change = match check_sign_in_may_change_setting(tx, ctx) {
        Err(Error::Faults(_)) => false,
        other => other.map(|()| true)?,
    };
    if let Some(own) = ctx.signed_in_resident_id()?.filter(|_| may_change) {
        consents.extend(consent::list_by_resident(tx, own)?.into_iter().map(|given| given.consent));
    }
    let mut all: Vec<Delegation> = Vec::new();
    for one in consents.into_iter().filter(|one| one.names_relative() && one.withdrawn.is_none()) {
        let (Some(resident), Some(relative)) = (one.resident, one.helper) else { continue };
        if let Some(known) = all.iter_mut().find(|known| (known.resident, known.relative) == (resident, relative)) {
            known.consents.push(one);
            continue;
        }
        let helps = relative == ctx.account()?;
        let other = if helps {
            signed::find_name_and_home(tx, resident, ctx.today)?.and_then(|(name, _)| name)
        } else {
            tx.get(relative)?.phone.as_deref().map(crate::sign_in::mask_phone)
        };
        all.extend(other.map(|other| Delegation {
            id: one.id.to_string(),
            resident,
            relative,
            consents: vec![one],
            helps,
            other,
        }));
    }
    Ok(all)
}

async fn build_page(ctx: &RequestContext, form: FormState, saved: bool) -> Result<Page<RelativesPage>> {
    let reader = ctx.clone();
    let delegations = ctx.read_transaction(move |tx| load_delegations(tx, &reader)).await?;
    let tasks = ctx
        .signed_in_resident_id()?
        .map(|_| ctx.locale().enum_select_options(&list_lasting_tasks()))
        .unwrap_or_default();
    let refusal = check_room_for_relative(delegations.iter().filter(|one| !one.helps).count()).err();

    Ok(Page(RelativesPage {
        layout: PageLayout::new(ctx).barring("add", &refusal),
        form,
        saved,
        delegations,
        tasks,
        address: ctx.absolute_url_for("/mine/relatives"),
    }))
}

async fn show_relatives(ctx: RequestContext, query: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    build_page(&ctx, FormState::empty(&ctx.app), query.has_value("done", "1")).await?.render_ok()
}

/// The outcome does not depend on whether the number has an account, so the form reveals nobody.
fn name_relative(uow: &mut UnitOfWork<'_, '_>, ctx: &RequestContext, form: &FormState) -> Result<()> {
    let who = ctx.signed_in_resident_id()?.ok_or(ConsentRefusal::NotOnRoll).refuse()?;
    check_sign_in_may_change_setting(uow.tx, ctx)?;
    let phone = civic::text::parse_phone(form.value("phone")).ok_or(AccountRefusal::Phone).refuse()?;
    let mut tasks = list_lasting_tasks();
    tasks.retain(|task| form.has_value("errand", task.as_str()));
    if tasks.is_empty() {
        return Err(Error::invalid("field-choose", Some("errand")));
    }
    let relative = match account::find_by_phone(uow.tx, &phone)? {
        Some(known) => known.id,
        None => {
            let place = uow.get(ctx.account()?)?.place;
            let new = create_account_for_phone(uow.new_id(), &phone, place, uow.today).refuse()?;
            uow.insert(&new, AuditVerb::Create)?;
            new.id
        }
    };
    let named: Vec<AccountId> =
        load_delegations(uow.tx, ctx)?.iter().filter(|one| !one.helps).map(|one| one.relative).collect();
    check_new_relative(relative, ctx.account()?, &named).refuse()?;

    let w = ctx.locale().with_language(Lang::Zh);
    for task in tasks {
        let input = ConsentInput {
            kind: ConsentKind::HelperActs,
            resident: Some(who),
            need: None,
            helper: Some(relative),
            way: ConsentMethod::Site,
        };
        let given = give_consent(uow.new_id(), input, uow.now)
            .and_then(|one| one.restrict_to_delegated_task(task, true))
            .refuse()?;
        consent::insert(uow, &given, &w.t1("relative-wording", "errand", w.enum_label(task)))?;
    }
    notify_resident(uow.tx, ctx, who, ActionOnBehalfKind::Relative).map(drop)
}

/// Either side may end it.
fn end_delegation(uow: &mut UnitOfWork<'_, '_>, ctx: &RequestContext, id: &str) -> Result<()> {
    check_sign_in_may_change_setting(uow.tx, ctx)?;
    for one in load_delegations(uow.tx, ctx)?.into_iter().find(|one| one.id == id).ok_or(Error::NotFound)?.consents {
        uow.update(&one.withdraw(uow.now).refuse()?, AuditVerb::End)?;
    }
    Ok(())
}

async fn submit_relative_form(ctx: RequestContext, form: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let (user, typed) = (ctx.clone(), form.clone());
    if !form.value("act").is_empty() {
        let all = ctx.read_transaction(move |tx| load_delegations(tx, &user)).await?;
        let chosen = all.iter().find(|one| one.helps && form.has_value("act", &one.id)).ok_or(Error::NotFound)?;
        crate::helper::switch_without_new_consent(&ctx, Some(chosen.resident)).await?;
        return Ok(redirect_see_other("/"));
    }
    let written = idempotent_write(&ctx, None, &form, move |uow| {
        match typed.value("end") {
            "" => name_relative(uow, &user, &typed)?,
            id => end_delegation(uow, &user, id)?,
        }
        Ok(SAVED_URL.to_owned())
    })
    .await;
    form.respond_or_redisplay_form(written, "phone", &ctx, |form| build_page(&ctx, form, false)).await
}
