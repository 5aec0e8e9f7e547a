//! Shortcuts for running transactions from a handler or a periodic job. Forms write through `idempotent_write`.

use super::RequestContext;
use app::Result;
use civic::people::standing::StaffRole;
use store::{Tx, UnauditedWriteReason, UnitOfWork, WriteContext};

impl RequestContext {
    /// Runs a read transaction on the request's county.
    pub fn read_transaction<T, F>(&self, f: F) -> impl Future<Output = Result<T>>
    where
        F: Fn(&mut Tx<'_>) -> Result<T> + Send + 'static,
        T: Send + 'static,
    {
        self.app.db().read(self.county.id, f)
    }

    /// Like `read_transaction`, for many independent lists. `Tx::pipeline_reads` says what `f` must not do.
    pub fn read_pipelined<T, F>(&self, f: F) -> impl Future<Output = Result<T>>
    where
        F: Fn(&mut Tx<'_>) -> Result<T> + Send + 'static,
        T: Send + 'static,
    {
        self.read_transaction(move |tx| tx.pipeline_reads(&f))
    }

    /// Runs a write of the current user that has no idempotency key, such as a sign-in. `quiet` is the reason to give
    /// if the write produces no audit entry.
    pub fn write_transaction<T, F>(
        &self,
        role: Option<StaffRole>,
        quiet: UnauditedWriteReason,
        f: F,
    ) -> impl Future<Output = Result<T>>
    where
        F: Fn(&mut UnitOfWork<'_, '_>) -> Result<T> + Send + 'static,
        T: Send + 'static,
    {
        let (app, occasion) =
            (self.app.clone(), WriteContext { actor: self.audit_actor(role), now: self.now, today: self.today, quiet });
        self.app.db().write(self.county.id, occasion.into_transaction_closure(move || app.entropy(), f))
    }
}
