//! Levies of money and labour (`docs/reference/levies.md`): the public plan, the workflow for the committee and the
//! offices, and the household pages.

mod checks;
mod household;
mod labels;
mod lists;
mod manage;
mod mine;
pub mod operations;
mod pages;
mod plan;
mod signature_check;

use crate::multi_form::MultiFormState;
use app::cash::levy::{LevyWithMatterAndPlace, describe_halt, format_levy_state, load_levy_with_matter_and_place};
use app::{Error, Result};
use civic::cash::levy::LevyState;
use civic::id::LevyId;
use civic::people::opening::AccessedDataKind;
use civic::people::standing::{Action, StaffRole, Visibility};
use web::{MenuEntry, PageLayout, RequestContext, Route, Texts, WayBack};

pub use lists::load_scan_target;

const LEVY_TEXTS: Texts = Texts::public("title spot scale upkeep reason document")
    .signed("keeper checkers")
    .private("each each_days")
    .in_templates("cash/levy/plan cash/levy/keep cash/levy/office");

pub fn routes() -> Vec<Route> {
    vec![
        Route::get("/m/{number}/levies", Action::ReadPublic, MenuEntry::Matters, pages::list_levies),
        Route::get("/m/{number}/levies/new", Action::KeepLevy, MenuEntry::Matters, plan::show_new_plan_form),
        Route::post("/m/{number}/levies/new", Action::KeepLevy, plan::create_levy).texts(LEVY_TEXTS),
        Route::get("/levies/{id}", Action::ReadPublic, MenuEntry::Levies, pages::show_levy),
        Route::get("/levies/{id}/sheet", Action::ReadPublic, MenuEntry::Levies, pages::print_levy_sheet),
        Route::get("/levies/{id}/edit", Action::KeepLevy, MenuEntry::Levies, plan::show_edit_plan_form),
        Route::post("/levies/{id}/edit", Action::KeepLevy, plan::update_plan).texts(LEVY_TEXTS),
        Route::get("/levies/{id}/keep", Action::KeepLevy, MenuEntry::Levies, manage::show_manage_page),
        Route::post("/levies/{id}/keep", Action::KeepLevy, manage::advance_levy)
            .way_back(WayBack::SecondPost(StaffRole::Supervision))
            .texts(LEVY_TEXTS),
        Route::get("/levies/{id}/review", Action::ReviewLevy, MenuEntry::Levies, |ctx, id| {
            manage::show_office_form(ctx, id, LevyState::Adopted)
        }),
        Route::post("/levies/{id}/review", Action::ReviewLevy, |ctx, id, form| {
            manage::record_office_decision(ctx, id, form, LevyState::Adopted)
        })
        .texts(LEVY_TEXTS),
        Route::get("/levies/{id}/approve", Action::ApproveLevy, MenuEntry::Levies, |ctx, id| {
            manage::show_office_form(ctx, id, LevyState::Reviewed)
        }),
        Route::post("/levies/{id}/approve", Action::ApproveLevy, |ctx, id, form| {
            manage::record_office_decision(ctx, id, form, LevyState::Reviewed)
        })
        .texts(LEVY_TEXTS),
        Route::get("/levies/{id}/labourers", Action::KeepLevy, MenuEntry::Levies, lists::show_labourers)
            .always_logged(AccessedDataKind::Roll),
        Route::post("/levies/{id}/labourers", Action::KeepLevy, lists::mark_labourers).no_public_text(),
        Route::get("/levies/{id}/households", Action::AskLevy, MenuEntry::Levies, lists::list_households)
            .always_logged(AccessedDataKind::Roll),
        Route::post("/levies/{id}/households", Action::AskLevy, lists::enter_signatures).no_public_text(),
        Route::get("/levies/{id}/signatures", Action::AskLevy, MenuEntry::Levies, lists::print_signature_sheet)
            .always_logged(AccessedDataKind::Roll),
        Route::get(
            "/levies/{id}/households/{household}",
            Action::KeepLevy,
            MenuEntry::Levies,
            household::show_household,
        )
        .always_logged(AccessedDataKind::Household),
        Route::post("/levies/{id}/households/{household}", Action::KeepLevy, household::update_household)
            .no_public_text()
            .with_file_uploads(),
        Route::get(
            "/levies/{id}/signed",
            Action::CheckLevySignatures,
            MenuEntry::Levies,
            signature_check::list_signatures,
        )
        .always_logged(AccessedDataKind::Roll),
        Route::get("/levies/{id}/checks", Action::CheckLevy, MenuEntry::Levies, checks::show_receipt_checks)
            .always_logged(AccessedDataKind::Papers),
        Route::post("/levies/{id}/checks", Action::CheckLevy, checks::confirm_or_void_receipt).no_public_text(),
        Route::get("/receipts/{id}/photo", Action::ReadRoll, MenuEntry::Levies, checks::show_receipt_photo)
            .always_logged(AccessedDataKind::Papers),
        Route::get("/reliefs/{id}/photo", Action::KeepLevy, MenuEntry::Levies, checks::show_relief_photo)
            .always_logged(AccessedDataKind::Papers),
        Route::get("/mine/levies", Action::OwnThings, MenuEntry::Mine, mine::list_own_levies),
        Route::get("/mine/levies/{id}", Action::OwnThings, MenuEntry::Mine, mine::show_own_levy),
        Route::post("/mine/levies/{id}", Action::OwnThings, mine::sign_or_request_relief).no_public_text(),
    ]
}

/// Loads the levy with the id from the URL and authorises the route's action. Also returns the staff role that allows
/// it.
async fn load_authorised_levy(ctx: &RequestContext, id: &str) -> Result<(LevyWithMatterAndPlace, Option<StaffRole>)> {
    let id = LevyId::parse(id).ok_or(Error::NotFound)?;
    let loaded = ctx.read_transaction(move |tx| load_levy_with_matter_and_place(tx, id)).await?;
    // Only the committee may see a draft, even on public routes.
    let role = ctx.authorise(&loaded.place_and_ancestor_ids(), loaded.visibility())?;
    if loaded.visibility() == Visibility::Draft && !ctx.is_allowed(Action::KeepLevy, &loaded.place_and_ancestor_ids()) {
        return Err(Error::NotFound);
    }
    Ok((loaded, role))
}

/// The header data shared by all pages of a levy.
pub struct LevyPageHeader {
    /// Why nobody need pay, if the levy is halted.
    halt: Option<String>,
    is_public: bool,
    /// URL of the levy's public page.
    href: String,
    title: String,
    state: String,
    /// URL of the current page, to which its forms post.
    here: String,
}

fn build_levy_header(loaded: &LevyWithMatterAndPlace, ctx: &RequestContext) -> (PageLayout, LevyPageHeader) {
    let w = ctx.locale();
    let title = w.format_title(&loaded.levy);
    let halt = describe_halt(&loaded.levy, &w);
    let state = format_levy_state(&loaded.levy, &w);
    (
        PageLayout::for_place(ctx, &loaded.ancestors),
        LevyPageHeader {
            href: loaded.href(),
            title,
            state,
            halt,
            is_public: loaded.levy.is_public(),
            here: ctx.path.clone(),
        },
    )
}
