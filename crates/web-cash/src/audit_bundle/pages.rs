//! The page for creating an audit bundle, and its download.

use crate::export::params;
use app::blocking::run_blocking;
use app::cash::audit_bundle::writer::write_unsealed_bundle;
use app::{Error, Result};
use askama::Template;
use axum::body::Bytes;
use axum::extract::Path;
use axum::response::Response;
use civic::cash::audit_bundle::{AuditBundle, AuditBundleListKind, AuditBundleRefusal};
use civic::cash::period::Period;
use civic::id::{AuditBundleId, PlaceId};
use civic::people::place::Place;
use civic::people::standing::{StaffRole, Visibility};
use civic::record::AuditVerb;
use std::io::{ErrorKind, Read};
use store::cash::audit_bundle;
use store::people::place;
use tokio::sync::Semaphore;
use web::parts::place::read_at_requested_place;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write, stream_download};

/// Ensures that only one audit bundle is written at a time.
static BUNDLE_WRITE_SEMAPHORE: Semaphore = Semaphore::const_new(1);
/// The maximum number of bundles listed on a place's page.
const LISTED_BUNDLES_MAX: u32 = 10;
/// The maximum rows of a bundle created in a web request. The command line has no limit.
const WEB_BUNDLE_ROWS_MAX: u32 = 100_000;
/// The number of days for which an archive is offered for download: one less than the seven days after which its file
/// is deleted.
const DOWNLOAD_AVAILABLE_DAYS: i32 = 6;
const DOWNLOAD_CHUNK_BYTES: u64 = 256 * 1024;

struct BundleView {
    when: String,
    say: String,
    /// The sequence number and hash of the audit entry. The hash is split into groups of eight characters.
    seal: Option<(i64, Vec<String>)>,
    href: Option<String>,
    /// URL and label of the random sample for each list in the bundle.
    samples: Vec<(String, String)>,
    id: civic::id::AuditBundleId,
}

#[derive(Template)]
#[template(path = "cash/audit_bundle/bundles.html")]
struct BundlesPage {
    layout: PageLayout,
    form: FormState,
    at: String,
    taken: Vec<BundleView>,
}

async fn load_authorised_place(
    ctx: &RequestContext,
    form: &FormState,
) -> Result<(Place, Vec<Place>, Option<StaffRole>)> {
    let (ancestors, own) = read_at_requested_place(ctx, form, |_, own, _| Ok(own.clone())).await?;
    let path: Vec<PlaceId> = ancestors.iter().map(|place| place.id).collect();
    let role = ctx.authorise(&path, Visibility::Public)?;
    Ok((own, ancestors, role))
}

fn build_bundle_view(
    ctx: &RequestContext,
    one: &AuditBundle,
    seal: Option<(i64, civic::record::SealHash)>,
) -> BundleView {
    let w = ctx.locale();
    let who = one.role.map_or_else(|| w.t("dossier-by-machine"), |role| w.enum_label(role));
    let days = app::cash::export::format_period(Period { from: one.from, until: one.until }, &w);
    let lists = [(AuditBundleListKind::Journal, one.movements), (AuditBundleListKind::Bills, one.bills)]
        .into_iter()
        .filter(|(_, rows)| *rows > 0);
    BundleView {
        when: w.format_day(&one.taken_on, &ctx.today),
        say: w.join_list(&[&who, &days, &w.t2("audit-bundle-holds", "movements", one.movements, "bills", one.bills)]),
        seal: seal.map(|(seq, hash)| (seq, crate::audit_bundle::split_hash_into_hex_groups(hash))),
        id: one.id,
        href: (one.role.is_some() && one.taken_on.plus_days(DOWNLOAD_AVAILABLE_DAYS) >= ctx.today)
            .then(|| format!("/audit-bundles/{}", one.id)),
        samples: lists
            .map(|(list, rows)| (format!("/sample?rows={rows}"), w.t1("sample-of", "list", w.enum_label(list))))
            .collect(),
    }
}

async fn build_bundles_page(
    ctx: &RequestContext,
    own: &Place,
    ancestors: &[Place],
    form: FormState,
) -> Result<Page<BundlesPage>> {
    let id = own.id;
    let taken = ctx.read_transaction(move |tx| {
        let taken = audit_bundle::list_by_place(tx, id, LISTED_BUNDLES_MAX)?;
        taken
            .into_iter()
            .map(|one| Ok((audit_bundle::find_audit_entry_seal(tx, one.id)?, one)))
            .collect::<Result<Vec<_>>>()
    });
    let taken = taken.await?.iter().map(|(seal, one)| build_bundle_view(ctx, one, *seal)).collect();

    let books = ctx.read_transaction(move |tx| Ok(store::cash::export::list_book_ids(tx, id)?)).await?;

    Ok(Page(BundlesPage {
        layout: PageLayout::for_place(ctx, ancestors)
            .barring("make", books.is_empty().then_some(&AuditBundleRefusal::NoBook)),
        form,
        at: own.code.to_string(),
        taken,
    }))
}

pub(super) async fn list_bundles(ctx: RequestContext, form: FormState) -> Result<Response> {
    let (own, ancestors, _) = load_authorised_place(&ctx, &form).await?;
    build_bundles_page(&ctx, &own, &ancestors, params::with_default_period(&ctx, FormState::empty(&ctx.app)))
        .await?
        .render_ok()
}

pub(super) async fn create_bundle(ctx: RequestContext, mut form: FormState) -> Result<Response> {
    let (own, ancestors, role) = load_authorised_place(&ctx, &form).await?;
    let Some(period) = params::parse_period(&ctx, &mut form) else {
        return build_bundles_page(&ctx, &own, &ancestors, form).await?.render_unprocessable();
    };
    let written = write_and_seal_bundle(&ctx, &own, period, role, &form).await;
    form.respond_or_redisplay_form(written, "until", &ctx, |form| build_bundles_page(&ctx, &own, &ancestors, form))
        .await
}

async fn write_and_seal_bundle(
    ctx: &RequestContext,
    own: &Place,
    period: Period,
    role: Option<StaffRole>,
    form: &FormState,
) -> Result<Response> {
    let turn = BUNDLE_WRITE_SEMAPHORE.acquire().await.map_err(|error| Error::Internal(error.to_string()))?;
    let (asker, place) = (ctx.clone(), own.id);
    let made = run_blocking(move || {
        // Keep the permit in the blocking task, which continues after the client disconnects.
        let _turn = turn;
        write_unsealed_bundle(&asker.app, &asker.county, (place, period), (role, WEB_BUNDLE_ROWS_MAX), &asker.locale())
    });
    let made = made.await?;
    let (bundle, to) = (made.bundle.clone(), format!("/audit-bundles?at={}#taken", own.code));
    let answer = idempotent_write(ctx, role, form, move |uow| {
        Ok(uow.insert(&bundle, AuditVerb::Create).map(|()| to.clone())?)
    })
    .await?;
    let asker = ctx.clone();
    run_blocking(move || made.seal_and_store(&asker.app, &asker.county)).await?;
    Ok(answer)
}

/// Streams the archive. It contains signed documents, so the download is recorded in the access log.
pub(super) async fn download_bundle(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let id = AuditBundleId::parse(&id).ok_or(Error::NotFound)?;
    let read = ctx.read_transaction(move |tx| {
        let own = tx.get(id)?;
        Ok((place::ancestors(tx, own.place)?, own))
    });
    let (ancestors, own) = read.await?;
    ctx.authorise(&ancestors.iter().map(|place| place.id).collect::<Vec<_>>(), Visibility::Public)?;
    let file = match ctx.app.setup().files.open_persisted_file(&own.sums) {
        Err(error) if error.kind() == ErrorKind::NotFound => return Err(Error::refused(&AuditBundleRefusal::Gone)),
        opened => opened?,
    };
    let code = ancestors.first().map(|place| place.code.to_string()).unwrap_or_default();
    let (send, response) = stream_download(&format!("audit-{code}-{}.zip", own.until), "application/zip");
    tokio::task::spawn_blocking(move || {
        loop {
            let mut piece = Vec::new();
            let read = (&file).take(DOWNLOAD_CHUNK_BYTES).read_to_end(&mut piece);
            let failed = read.is_err();
            if matches!(read, Ok(0)) || send.blocking_send(read.map(|_| Bytes::from(piece))).is_err() || failed {
                return;
            }
        }
    });
    Ok(response)
}
