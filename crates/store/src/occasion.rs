//! Turns a closure over a deed into a transaction for [`crate::Db::write`] and [`crate::Db::write_now`].

use crate::{Deed, Done, Quiet, Tx};
use civic::id::Chance;
use civic::record::Actor;
use civic::time::{Day, Timestamp, Zone};

/// The actor and the time of a deed that has no form key.
#[derive(Clone, Copy)]
pub struct Occasion {
    pub actor: Actor,
    pub now: Timestamp,
    pub today: Day,
    /// The reason in case the deed makes no entry.
    pub quiet: Quiet,
}

impl Occasion {
    /// For the program or the operator. Neither has an account, and both may find nothing to write.
    pub fn unattended(now: Timestamp, zone: &Zone) -> Self {
        Self { actor: Actor::NOBODY, now, today: zone.day(now), quiet: Quiet::Nothing }
    }

    /// The transaction that runs `f`. Each retry begins a new deed and calls `chance` again.
    pub fn deed<T, E, C: Chance>(
        self,
        chance: impl Fn() -> C + Send + 'static,
        f: impl Fn(&mut Deed<'_, '_>) -> Result<T, E> + Send + 'static,
    ) -> impl Fn(&mut Tx<'_>) -> Result<Done<T>, E> + Send + 'static {
        move |tx| {
            let mut chance = chance();
            let mut deed = Deed::new(tx, self.actor, self.now, self.today, &mut chance);
            f(&mut deed).map(|value| deed.done_or(self.quiet, value))
        }
    }
}
