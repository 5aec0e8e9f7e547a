//! A line of the collective's register of shares. A change ends it and begins another, so a distribution keeps its own.

use civic::id::{CashbookId, HoldingId, HouseholdId};
use civic::time::Day;

pub const HOLDINGS_MAX: usize = 10_000;

/// What the share certificate says.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Certificate {
    pub number: String,
    pub holder: String,
    /// Children are only part of this count (limit E8).
    pub members: Option<i64>,
    /// In hundredths of a share.
    pub shares: i64,
    /// The collective's own shares (集体股), which are never paid.
    pub is_collective: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Holding {
    pub id: HoldingId,
    pub cashbook: CashbookId,
    pub certificate: Certificate,
    /// The household of the roll that may read it. A member need not have one.
    pub household: Option<HouseholdId>,
    /// The first day, and the resolution or paper behind it.
    pub from: Day,
    pub ground: String,
    /// The first day on which it no longer holds, and the resolution or paper behind that.
    pub ended: Option<(Day, String)>,
    /// The day on which its latest change was typed, which nobody can date back. `None` for the first register.
    pub changed_on: Option<Day>,
    pub version: i64,
}

/// Somebody who is or was a member of a holding's household.
pub struct HouseholdMember {
    /// `None` once it is erased.
    pub name: Option<String>,
    /// Whether any membership goes on. A member who moves away keeps that of the collective.
    pub is_on_roll: bool,
}

impl Holding {
    /// Whether the household has lost a member, and nobody who is left has the holder's name. A confirmed death erases the name.
    pub fn has_lost_holder(&self, household: &[HouseholdMember]) -> bool {
        let holder = table::plain(&self.certificate.holder);
        let is_holder = |member: &HouseholdMember| member.name.as_deref().map(table::plain).as_ref() == Some(&holder);

        household.iter().any(|member| !member.is_on_roll && (member.name.is_none() || is_holder(member)))
            && !household.iter().any(|member| member.is_on_roll && is_holder(member))
    }

    /// Finds whom the `register` now names on the same certificate, with the same shares.
    pub fn find_heir<'r>(&self, register: &'r [Self]) -> Option<&'r Self> {
        self.ended.as_ref()?;

        let old = &self.certificate;
        let succeeds = |new: &Certificate| {
            new.number == old.number && new.shares == old.shares && new.holder != old.holder && !new.is_collective
        };
        register.iter().find(|holding| holding.ended.is_none() && succeeds(&holding.certificate))
    }
}

/// Orders certificate numbers as people do: 9 before 10, and 007 equal to 7.
pub fn to_certificate_key(number: &str) -> (usize, &str) {
    let bare = number.trim_start_matches('0');
    (bare.len(), bare)
}

/// Reads shares or a percentage with at most two decimals.
pub fn parse_hundredths(text: &str, unit: &str) -> Option<i64> {
    let (number, rest) = table::quantity(table::narrow(text).trim().trim_end_matches(unit)).ok()?;
    number.scaled(2).ok().filter(|n| rest.is_empty() && (0..10_i64.pow(12)).contains(n))
}

pub fn format_hundredths(n: i64) -> String {
    format!("{}.{:02}", n / 100, n % 100).trim_end_matches('0').trim_end_matches('.').to_owned()
}
