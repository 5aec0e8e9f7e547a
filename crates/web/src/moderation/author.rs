//! A member of staff may publish her own name and telephone number.

use app::Result;
use civic::id::AccountId;
use civic::moderation::{HarmKind, ModerationFinding, find_mobile_numbers};
use civic::time::Day;
use store::Tx;
use store::people::account;

/// More numbers than anybody has.
const OWN_NUMBERS_MAX: usize = 2;

pub(super) struct Author {
    pub(super) name: String,
    /// The text's mobile numbers with which nobody of another name signs in.
    numbers: Vec<String>,
}

impl Author {
    /// `None` unless `text` has her name.
    pub(super) fn load(tx: &mut Tx<'_>, id: AccountId, text: &str, today: Day) -> Result<Option<Self>> {
        let Some(name) = tx.get(id)?.name.filter(|name| name.chars().count() > 1 && text.contains(name)) else {
            return Ok(None);
        };
        let mut numbers = Vec::new();

        for number in find_mobile_numbers(text).into_iter().take(OWN_NUMBERS_MAX) {
            let holder = account::find_by_phone(tx, &number)?;
            let residents = holder.map(|holder| account::list_linked_residents(tx, holder.id, today)).transpose()?;

            let mut is_own = residents.is_none();
            for (resident, _) in residents.unwrap_or_default() {
                is_own |= tx.get(resident)?.name == name;
            }
            numbers.extend(is_own.then_some(number));
        }
        Ok(Some(Self { name, numbers }))
    }

    /// Whether the finding is only a number that stands in one sentence with her name.
    pub(super) fn gives_own_number(&self, text: &str, finding: &ModerationFinding) -> bool {
        let part = |range: &std::ops::Range<usize>| text.get(range.clone()).unwrap_or_default();
        let found = find_mobile_numbers(part(&finding.words));

        finding.harm == HarmKind::Phone
            && part(&finding.sentence).contains(&self.name)
            && found.iter().all(|number| self.numbers.contains(number))
    }
}
