//! The part of every form that confirms a result: the matter's other open promises, ticked.

use crate::{FormState, RequestContext};
use app::decide::promise::settle::list_promises_to_settle;
use app::{Locale, Result};
use civic::decide::promise::Promise;
use civic::id::{MatterId, PromiseId};

/// The options of the macro `field::other_promises`.
pub type OtherPromises = Vec<(String, String)>;

pub fn describe_other_promises(promises: &[Promise], w: &Locale) -> OtherPromises {
    let describe = |promise: &Promise| {
        let source = w.enum_label(promise.source.kind());
        (promise.id.to_string(), w.t2("promise-also-line", "source", source, "what", promise.title()))
    };

    promises.iter().filter(|promise| promise.can_be_settled_by_result()).map(describe).collect()
}

pub async fn load_other_promises(ctx: &RequestContext, matter: Option<MatterId>) -> Result<OtherPromises> {
    let Some(matter) = matter else { return Ok(Vec::new()) };
    let promises = ctx.read_transaction(move |tx| list_promises_to_settle(tx, matter)).await?;

    Ok(describe_other_promises(&promises, &ctx.locale()))
}

pub fn read_ticked_promises(form: &FormState) -> Vec<PromiseId> {
    form.all_values("also").filter_map(PromiseId::parse).collect()
}
