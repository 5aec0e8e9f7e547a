//! A resident's leaving the roll. One officer's word can end a membership, which can be restored. Erasing the name cannot
//! be undone, so it waits for a second party: the resident's own phone, or the township.

use super::membership::{Membership, MembershipKind};
use crate::id::{PlaceId, ResidentId};
use crate::people::membership::MembershipRefusal;
use crate::str_enum;
use crate::time::Day;

/// The days within which the township checks a departure.
pub const CONFIRMATION_DAYS: u16 = 15;

str_enum! {
    pub enum DepartureReason = "departure-reason" {
        Moved = "moved",
        Died = "died",
    }

    pub enum DepartureKind = "departure-kind" {
        /// Residence has ended, and another membership goes on.
        Moved = "moved",
        /// No membership is left, so the name will be erased.
        Removed = "removed",
        /// The same, and staff say why.
        Died = "died",
        /// Only membership of the collective has ended.
        Collective = "collective",
        /// Staff say that the resident asked for an erasure. Nothing has ended yet.
        Erasure = "erasure",
        /// An adult was given a day of coming of age that lies ahead, and has lost her vote.
        Minor = "minor",
        /// Staff ask for an earlier first day on the roll. Nothing has changed yet.
        EarlierStart = "earlier_start",
    }
}

impl MembershipKind {
    pub const fn is_residence(self) -> bool {
        matches!(self, Self::Villager | Self::Resident)
    }
}

impl DepartureReason {
    /// Moving away costs nobody their share in the collective (Rural Collective Economic Organisations Law art. 18) or their flat.
    pub fn ends(self, kind: MembershipKind) -> bool {
        self == Self::Died || kind.is_residence() || kind == MembershipKind::Representative
    }

    /// Returns the memberships that end. A fixed term that would run on ends too.
    pub fn end_memberships(self, all: &[Membership], until: Day) -> Result<Vec<Membership>, MembershipRefusal> {
        let runs_on = |one: &Membership| one.until.is_none_or(|last| until < last && one.from <= until);

        // A roll is often imported as of today, with somebody who had died or left some days before.
        let end = |held: &Membership| {
            let is_only = !all.iter().any(|other| other.kind == held.kind && other.id != held.id);
            Membership { from: if is_only { held.from.min(until) } else { held.from }, ..held.clone() }.end(until)
        };

        let ended: Vec<Membership> =
            all.iter().filter(|one| self.ends(one.kind) && runs_on(one)).map(end).collect::<Result<_, _>>()?;
        if ended.is_empty() { Err(MembershipRefusal::AlreadyDeparted) } else { Ok(ended) }
    }

    pub fn check_can_be_entered(
        self,
        earlier: Option<&Departure>,
        until: Day,
        today: Day,
    ) -> Result<(), MembershipRefusal> {
        if earlier.is_some_and(Departure::is_stopped) {
            return Err(MembershipRefusal::TownshipDecides);
        }
        if self == Self::Died && until > today { Err(MembershipRefusal::FutureDeath) } else { Ok(()) }
    }
}

impl DepartureKind {
    pub fn ends(self, kind: MembershipKind) -> bool {
        match self {
            Self::Moved => DepartureReason::Moved.ends(kind),
            Self::Collective => matches!(kind, MembershipKind::Collective | MembershipKind::CollectiveRep),
            Self::Removed | Self::Died | Self::Erasure => true,
            Self::Minor | Self::EarlierStart => false,
        }
    }

    /// What the end of one membership amounts to, by whichever form it came. `all` are the resident's memberships afterwards.
    pub fn after_end_of(ended: &Membership, all: &[Membership]) -> Option<Self> {
        let mut lasting = all.iter().filter(|one| one.until.is_none()).peekable();
        if lasting.peek().is_none() {
            return Some(Self::Removed);
        }

        if ended.kind == MembershipKind::Collective {
            return (!lasting.any(|one| one.kind == ended.kind)).then_some(Self::Collective);
        }
        (ended.kind.is_residence() && !lasting.any(|one| one.kind.is_residence())).then_some(Self::Moved)
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Departure {
    pub resident: ResidentId,
    pub village: PlaceId,
    pub kind: DepartureKind,
    /// The last day, as staff typed it. For a minor, the day of coming of age, and for an earlier start, that day.
    pub until: Day,
    pub entered_on: Day,
    /// Whether the resident has said "I still live here".
    pub is_disputed: bool,
    pub is_confirmed: bool,
}

impl Departure {
    /// A second entry wipes no dispute, request for erasure or stated reason, and does not shorten what a dispute restores.
    pub fn continue_from(self, earlier: Option<Self>) -> Self {
        let Some(earlier) = earlier.filter(|earlier| !earlier.is_confirmed) else { return self };

        // The township rules on what the resident objected to.
        if earlier.is_stopped() && self.kind != DepartureKind::Erasure {
            return earlier;
        }

        let kind = match (earlier.kind, self.kind) {
            (DepartureKind::Erasure, _) | (DepartureKind::Died, DepartureKind::Removed) => earlier.kind,
            _ => self.kind,
        };

        Self { kind, until: self.until.min(earlier.until), ..earlier }
    }

    /// Until the township rules, the village cannot take the resident off the roll again.
    pub const fn is_stopped(&self) -> bool {
        self.is_disputed && !self.is_confirmed
    }

    /// It ends the person's sign-ins, and only the township takes it back.
    pub fn is_confirmed_death(&self) -> bool {
        self.is_confirmed && self.kind == DepartureKind::Died
    }

    pub fn allows_erasure(&self) -> bool {
        self.is_confirmed && matches!(self.kind, DepartureKind::Removed | DepartureKind::Died)
    }

    /// Reopens what this departure ended. The caller gives a fixed term its last day again.
    pub fn restore_memberships(&self, all: &[Membership]) -> Vec<Membership> {
        let is_replaced = |one: &Membership| {
            one.kind != MembershipKind::Owner && all.iter().any(|other| other.kind == one.kind && other.from > one.from)
        };

        all.iter()
            .filter(|_| !matches!(self.kind, DepartureKind::Minor | DepartureKind::EarlierStart))
            .filter(|one| one.until >= Some(self.until) && !is_replaced(one))
            .map(|one| Membership { until: None, ..one.clone() })
            .collect()
    }
}
