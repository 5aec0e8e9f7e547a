//! Says at a missing thing's address that it was struck.

use crate::{RequestContext, staff_role_label};
use app::{Error, Result};
use civic::lifecycle::code::PublicNumber;
use civic::people::standing::Action;
use uuid::Uuid;

/// `None` unless `error` is about a thing that went with a step. Its reason is public only where its matter's history is.
pub(crate) async fn describe_if_struck(ctx: &RequestContext, error: &Error) -> Option<String> {
    let parse = |segment: &str| {
        let id = Uuid::try_parse(segment).map(|id| id.to_string());
        id.ok().or_else(|| PublicNumber::parse(segment).ok().map(|number| number.to_string()))
    };
    let is_missing = matches!(error, Error::NotFound | Error::Store(store::Error::Missing));
    let address = ctx.path.split('/').nth(2).filter(|_| is_missing).and_then(parse)?;

    let found: Result<_> = ctx
        .read_transaction(move |tx| {
            let Some(revision) = store::step::struck::find_revision(tx, &address)? else { return Ok(None) };
            let path = store::people::place::ancestor_ids(tx, revision.place)?;
            Ok(Some((revision, path)))
        })
        .await;
    let (revision, path) = found.ok()??;

    let w = ctx.locale();
    let struck =
        w.t2("step-struck", "day", w.format_full_day(&revision.on), "post", staff_role_label(&w, revision.role));
    let reason = revision.reason.filter(|_| revision.matter.is_some() || ctx.is_allowed(Action::Revise, &path));
    let reason = reason.map(|reason| w.t1("step-because", "reason", reason)).unwrap_or_default();
    Some(format!("{struck} {reason}"))
}
