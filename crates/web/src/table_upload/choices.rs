//! Remembers a person's answers about a kind of file.

use crate::RequestContext;
use app::Result;
use sha2::{Digest, Sha256};
use std::collections::BTreeMap;
use store::{Tx, UnauditedWriteReason, upload_choice};

/// What to remember about a kind of file once it is imported. An answer about a word changes which rows count, so an
/// upload that is never saved must not leave one behind.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct PendingChoices {
    pub(super) subject: String,
    pub(super) answers: BTreeMap<String, String>,
}

impl PendingChoices {
    pub(crate) fn save(&self, tx: &mut Tx<'_>) -> Result<()> {
        Ok(upload_choice::save_with_import(tx, Sha256::digest(&self.subject).into(), &self.answers)?)
    }
}

pub async fn load_choices(ctx: &RequestContext, subject: &str) -> Result<BTreeMap<String, String>> {
    let digest = Sha256::digest(subject).into();
    ctx.read_transaction(move |tx| Ok(upload_choice::find_answers(tx, digest)?)).await
}

pub async fn save_choices(ctx: &RequestContext, subject: &str, answers: BTreeMap<String, String>) -> Result<()> {
    let digest = Sha256::digest(subject).into();
    ctx.write_transaction(None, UnauditedWriteReason::Preference, move |uow| {
        Ok(upload_choice::save_answers(uow.tx, digest, &answers)?)
    })
    .await
}
