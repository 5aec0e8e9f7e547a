//! The page that explains how to verify the audit log, and the log's export.

use super::log::{LogView, load_log_view};
use app::{Error, Result};
use askama::Template;
use axum::body::Bytes;
use axum::response::Response;
use civic::people::standing::{Action, Visibility};
use std::sync::Arc;
use store::record::export;
use web::{MenuEntry, Page, PageLayout, RequestContext, Route, stream_download};
use web_cash::audit_bundle::split_hash_into_hex_groups;

pub(super) fn routes() -> Vec<Route> {
    vec![
        Route::get("/record", Action::ReadPublic, MenuEntry::Record, show_audit_log).with_page_caching(),
        Route::get("/record/export", Action::ReadRecord, MenuEntry::Record, download_audit_log),
    ]
}

#[derive(Template)]
#[template(path = "record/record.html")]
struct AuditLogPage {
    layout: PageLayout,
    count: i64,

    /// The latest hash of the audit log's hash chain, in groups of eight hex digits for reading aloud and comparing.
    head: Option<Vec<String>>,
    may_download: bool,
    command: String,
    log: LogView,
    /// A receipt that was scanned here, because the county had no witness.
    has_receipt: bool,
}

async fn show_audit_log(ctx: RequestContext, asked: web::FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let (zone, today) = (ctx.zone.clone(), ctx.today);
    let head = ctx.read_transaction(move |tx| Ok(export::find_public_chain_head(tx, &zone, today)?)).await?;
    let anywhere: Vec<_> = ctx.principal().standings.iter().map(|s| s.place).collect();
    let page = AuditLogPage {
        log: load_log_view(&ctx).await?,
        has_receipt: !asked.value("r").is_empty(),
        count: head.map_or(0, |(seq, _)| seq),

        head: head.map(|(_, hash)| split_hash_into_hex_groups(hash)),
        may_download: ctx.is_allowed(Action::ReadRecord, &anywhere),
        command: format!(
            "wugong verify {}{}",
            export_file_name(&ctx),
            head.map(|(seq, hash)| format!(" --seal {seq}:{}", hash.to_hex())).unwrap_or_default()
        ),
        layout: PageLayout::new(&ctx),
    };
    Page(page).render_ok()
}

fn export_file_name(ctx: &RequestContext) -> String {
    format!("record-{}-{}.jsonl", ctx.county.division_code, ctx.today)
}

/// Exports the audit log up to the latest entry in its hash chain, for the places where the user holds a staff role.
/// Streams page by page, so memory use does not grow with the log.
async fn download_audit_log(ctx: RequestContext) -> Result<Response> {
    ctx.authorise_at_any_place()?;
    let (db, county) = (ctx.app.db().clone(), ctx.county.id);
    let mut places: Vec<_> = ctx.principal().standings.iter().map(|standing| standing.place).collect();
    places.retain(|place| ctx.is_allowed(Action::ReadRecord, &[*place]));
    let read = db.read(county, move |tx| {
        Ok::<_, Error>((
            app::record::log::format_export_header(tx)?,
            Arc::new(export::ExportScope::for_places(tx, &places)?),
        ))
    });
    let ((header, until), scope) = read.await?;
    let (send, response) = stream_download(&export_file_name(&ctx), "application/jsonl");
    tokio::spawn(async move {
        let first = Bytes::from(header);
        if send.send(Ok(first)).await.is_err() {
            return;
        }
        let mut after = 0;
        while after < until {
            let scope = Arc::clone(&scope);
            let page = db
                .read(county, move |tx| export::export_scoped_lines(tx, &scope, after, until).map_err(Error::from))
                .await;
            let part = match page {
                Ok((lines, last)) if last > after => {
                    after = last;
                    Ok(Bytes::from(lines))
                }
                // A truncated file must not look complete: abort the connection, and verification reports the
                // truncation.
                _ => Err(std::io::Error::other("the record cannot be read")),
            };
            let over = part.is_err();
            if send.send(part).await.is_err() || over {
                return;
            }
        }
    });
    Ok(response)
}
