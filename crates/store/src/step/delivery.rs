//! Keeps an answer's step open while the worker notes what became of its text message.

use super::rows::{compute_digest, load_written_rows};
use super::table::{get_table, to_cell};
use super::take_back::get_copies;
use super::{encrypt_json, list_by_thing};
use crate::{Result, UnitOfWork, args, sql};
use civic::intake::answer::AnswerDelivery;

impl UnitOfWork<'_, '_> {
    /// Runs `write`, which may change the answer's row and delete its need's telephone number. The step that made the
    /// answer then rests on the new rows, and its copies lose the number too.
    pub(crate) fn write_delivery_beside_step(
        &mut self,
        answer: &AnswerDelivery,
        write: impl FnOnce(&mut Self) -> Result<()>,
    ) -> Result<()> {
        let Some(kept) = list_by_thing(self.tx, answer.id.uuid(), self.now)?.into_iter().next() else {
            return write(self);
        };
        let mut copies = get_copies(self.tx, kept.step.id)?;
        if compute_digest(&load_written_rows(self.tx, &copies)?) != copies.digest {
            return write(self);
        }

        let named_before = self.tx.named_ids.clone();
        self.tx.spared_step = Some(kept.step.id);
        write(self)?;
        self.tx.spared_step = None;
        self.tx.named_ids = named_before;

        if self.get(answer.need)?.phone.is_none() {
            let (phone_at, need) = (get_table("need")?.find_position("phone"), to_cell(&answer.need.uuid().into()));
            let rows = copies.changes.iter_mut().filter(|change| change.table == "need" && change.key.contains(&need));
            for cell in rows.filter_map(|change| change.before.as_mut()?.get_mut(phone_at?)) {
                *cell = None;
            }
        }

        copies.digest = compute_digest(&load_written_rows(self.tx, &copies)?);
        let stored = encrypt_json(self.tx, kept.step.id, &copies)?;
        self.tx.execute_one(
            sql!("UPDATE step SET copies = $3 WHERE county_id = $1 AND id = $2"),
            args![kept.step.id, stored],
        )
    }
}
