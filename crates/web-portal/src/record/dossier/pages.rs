//! Handlers that list, create and download a matter's dossiers.

use app::record::dossier::index;
use app::record::dossier::make::{build_dossier, save_dossier_with_audit_entry, seal_and_read_archive};
use app::{Error, Result};
use askama::Template;
use axum::extract::Path;
use axum::http::{HeaderValue, header};
use axum::response::{IntoResponse, Response};
use civic::id::{DossierId, PlaceId};
use civic::lifecycle::code::PublicNumber;
use civic::lifecycle::matter::Matter;
use civic::people::opening::AccessedDataKind;
use civic::people::place::{Place, format_full_place_name};
use civic::people::standing::{Action, StaffRole, Visibility};
use civic::record::dossier::{AttachmentKind, Dossier, DossierRefusal};
use store::lifecycle::matter;
use store::people::place;
use store::record::dossier;
use web::{FormState, MenuEntry, Page, PageLayout, RequestContext, Route, idempotent_write, redirect_see_other};

/// Maximum number of dossiers listed for a matter.
const DOSSIERS_LISTED_MAX: u32 = 20;
/// Number of days for which an archive can be downloaded. Unreferenced files are deleted after seven days.
const ARCHIVE_DOWNLOAD_DAYS: i32 = 6;

pub(crate) fn routes() -> Vec<Route> {
    vec![
        Route::get("/m/{number}/dossier", Action::ReadRecord, MenuEntry::Matters, show_dossiers),
        Route::post("/m/{number}/dossier", Action::ReadRecord, create_dossier).no_public_text(),
        Route::get("/dossiers/{id}", Action::ReadRecord, MenuEntry::Record, download_dossier)
            .always_logged(AccessedDataKind::Papers),
    ]
}

struct DossierRow {
    when: String,
    say: String,
    /// The sequence number and hash-chain value of the audit log entry for this archive. The hash is split into groups
    /// of eight hex digits.
    seal: Option<(i64, Vec<String>)>,
    href: Option<String>,
    id: civic::id::DossierId,
}

#[derive(Template)]
#[template(path = "record/dossier/dossier.html")]
struct DossierPage {
    layout: PageLayout,
    form: FormState,
    number: String,
    title: String,
    place: String,
    action: String,
    /// Whether the current user may include photos of signed documents in the archive.
    papers: bool,
    taken: Vec<DossierRow>,
}

/// Lists the kinds of signed document that the user may view elsewhere on the site. An archive includes only these
/// kinds.
fn list_visible_attachment_kinds(ctx: &RequestContext, path: &[PlaceId]) -> Vec<AttachmentKind> {
    let may = |shows: &AttachmentKind| shows.required_permission().is_some_and(|action| ctx.is_allowed(action, path));
    [AttachmentKind::Minutes, AttachmentKind::Acceptance].into_iter().filter(may).collect()
}

/// Loads the matter and its place with ancestors, and authorises the request.
async fn load_authorised_matter(ctx: &RequestContext, number: &str) -> Result<(Matter, Vec<Place>, Option<StaffRole>)> {
    let number = PublicNumber::parse(number).map_err(|_| Error::NotFound)?;
    let (own, ancestors) = ctx
        .read_transaction(move |tx| {
            let own = matter::get_by_number(tx, &number)?;
            let ancestors = place::ancestors(tx, own.place)?;
            Ok((own, ancestors))
        })
        .await?;
    let path: Vec<PlaceId> = ancestors.iter().map(|place| place.id).collect();
    let role = ctx.authorise(&path, Visibility::Public)?;
    Ok((own, ancestors, role))
}

async fn show_dossiers(ctx: RequestContext, Path(number): Path<String>) -> Result<Response> {
    let form = FormState::empty(&ctx.app);
    render_dossier_page(&ctx, &number, form).await
}

async fn render_dossier_page(ctx: &RequestContext, number: &str, form: FormState) -> Result<Response> {
    let (own, ancestors, _) = load_authorised_matter(ctx, number).await?;
    if let Some(survivor) = own.merged_into {
        let survivor = ctx.read_transaction(move |tx| Ok(tx.get(survivor)?));
        let number = survivor.await?.number.ok_or(Error::NotFound)?;
        return Ok(redirect_see_other(&format!("/m/{number}/dossier")));
    }
    let id = own.id;
    let taken = ctx.read_transaction(move |tx| Ok(dossier::list_by_matter(tx, id, DOSSIERS_LISTED_MAX)?));
    let taken = taken.await?;
    let w = ctx.locale();
    let path: Vec<PlaceId> = ancestors.iter().map(|place| place.id).collect();
    let papers = !list_visible_attachment_kinds(ctx, &path).is_empty();
    let again = !form.errors().is_empty();
    let page = DossierPage {
        title: own.title.clone().unwrap_or_default(),
        place: format_full_place_name(&ancestors),
        action: format!("/m/{number}/dossier"),
        number: number.to_owned(),
        taken: taken
            .into_iter()
            .map(|(one, seal)| {
                let who = one.role.map_or_else(|| w.t("dossier-by-machine"), |role| w.enum_label(role));
                let here = one.taken_on.plus_days(ARCHIVE_DOWNLOAD_DAYS) >= ctx.today && can_download(&one, papers);
                DossierRow {
                    when: w.format_day(&one.taken_on, &ctx.today),
                    say: w.t2(
                        if one.papers { "dossier-taken-papers" } else { "dossier-taken" },
                        "who",
                        who,
                        "n",
                        one.entries,
                    ),
                    seal: seal.map(|(seq, hash)| (seq, web_cash::audit_bundle::split_hash_into_hex_groups(hash))),
                    id: one.id,
                    href: here.then(|| format!("/dossiers/{}", one.id)),
                }
            })
            .collect(),
        papers,
        form,
        layout: PageLayout::for_place(ctx, &ancestors).with_matter(&own),
    };
    if again { Page(page).render_unprocessable() } else { Page(page).render_ok() }
}

/// Whether the archive may be downloaded from the site. One with signed documents needs the permission `papers`. If it
/// was built on the command line it is never offered, because it contains all signed documents and is only for its
/// intended recipient.
fn can_download(own: &Dossier, papers: bool) -> bool {
    !own.papers || (papers && own.role.is_some())
}

/// Builds the archive and redirects to the list of downloads.
async fn create_dossier(ctx: RequestContext, Path(number): Path<String>, mut fields: FormState) -> Result<Response> {
    let (own, ancestors, role) = load_authorised_matter(&ctx, &number).await?;
    let path: Vec<PlaceId> = ancestors.iter().map(|place| place.id).collect();
    let papers =
        if fields.has_value("papers", "yes") { list_visible_attachment_kinds(&ctx, &path) } else { Vec::new() };
    let shown = own.number.clone().ok_or(Error::NotFound)?;
    let done = async {
        let made = build_dossier(&ctx.app, &ctx.county, &shown, (role, &papers), &ctx.locale()).await?;

        let to = format!("/m/{shown}/dossier#taken");
        idempotent_write(&ctx, role, &fields, move |uow| save_dossier_with_audit_entry(uow, &made).map(|()| to.clone()))
            .await
    };
    match done.await {
        Ok(response) => Ok(response),
        Err(error) => {
            fields.attach_refusal_or_propagate(error, "papers", &ctx.locale(), &ctx.today)?;
            render_dossier_page(&ctx, &number, fields).await
        }
    }
}

/// Serves the archive. Downloading one with signed papers is written to the access log, as for every page that shows
/// names.
async fn download_dossier(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let id = DossierId::parse(&id).ok_or(Error::NotFound)?;
    let (own, number, path, old) = ctx
        .read_transaction(move |tx| {
            let own = tx.get(id)?;
            let matter = tx.get(own.matter)?;
            let path = place::ancestor_ids(tx, matter.place)?;
            Ok((own, matter.number.ok_or(Error::NotFound)?, path, dossier::is_legacy_format(tx, id)?))
        })
        .await?;
    ctx.authorise(&path, Visibility::Public)?;
    if !can_download(&own, !list_visible_attachment_kinds(&ctx, &path).is_empty()) {
        return Err(Error::Forbidden);
    }
    if old {
        return Err(Error::refused(&DossierRefusal::Gone));
    }
    if !own.papers {
        ctx.set_access_log_subjects([]);
    }
    let bytes = seal_and_read_archive(&ctx.app, &ctx.county, &own).await?;
    let name = format!("attachment; filename=\"{}.zip\"", index::archive_file_stem(&number.to_string(), own.taken_on));
    let name = HeaderValue::try_from(name).unwrap_or_else(|_| HeaderValue::from_static("attachment"));
    let headers =
        [(header::CONTENT_TYPE, HeaderValue::from_static("application/zip")), (header::CONTENT_DISPOSITION, name)];
    Ok((headers, bytes).into_response())
}
