//! Local rule packs (overlays) that a county officer creates through a form. Their TOML text is stored in the database
//! and never changes.

pub use super::writing::{EditableRuleSetting, LocalPackDraft};

use super::{DeadlinePeriod, DecisionBody, NoticePeriod, Pack, PackError, ThresholdFraction, award};
use crate::id::{MatterId, OverlayId};
use crate::record::{AuditFieldWriter, Auditable, EntityKind, SealHash};
use crate::wait::never_waits;
use crate::{refusals, text};
use sha2::{Digest, Sha256};
use uuid::Uuid;

/// The name of the pack that holds a county's deadlines and notice periods.
pub const DEADLINES_PACK_NAME: &str = "form-clocks";
/// The name of the pack that holds a county's rule for bills.
pub const SPENDING_PACK_NAME: &str = "form-spending";
/// The name of the pack that holds a county's terms for levies.
pub const LEVY_PACK_NAME: &str = "form-levy";
/// Name prefix of an award scheme's pack; a number follows.
pub const AWARD_PACK_PREFIX: &str = "form-award-";
/// The name of the pack that holds a county's cost thresholds for construction work.
pub const THRESHOLDS_PACK_NAME: &str = "form-thresholds";
/// The name of the pack that says when an association counts as really working.
pub const COVERAGE_PACK_NAME: &str = "form-coverage";
/// Maximum length of a source or title, in characters.
pub const SOURCE_OR_TITLE_CHARS_MAX: usize = 120;
/// Maximum number of form-created pack versions per county, over all its packs.
pub const PACK_VERSIONS_MAX: u16 = 500;

pub fn is_form_created_pack(name: &str) -> bool {
    name == DEADLINES_PACK_NAME
        || name == LEVY_PACK_NAME
        || name == THRESHOLDS_PACK_NAME
        || name == COVERAGE_PACK_NAME
        || name == SPENDING_PACK_NAME
        || name.starts_with(AWARD_PACK_PREFIX)
        || name.starts_with(super::calendar::CALENDAR_PACK_PREFIX)
}

/// One version of a local rule pack that was created through a form.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LocalPackVersion {
    pub id: OverlayId,
    pub pack: String,
    pub version: u32,
    /// The TOML text, as [`Pack::parse`] reads it.
    pub text: String,
}

refusals! {
    /// Why a county's local rule pack cannot be saved.
    #[derive(Copy)]
    pub enum LocalPackRefusal {
        /// The county has [`PACK_VERSIONS_MAX`] versions.
        Full => Conflict("refusal-overlay-full").values(max = PACK_VERSIONS_MAX),
    }
}

never_waits!(LocalPackVersion);

impl Auditable for LocalPackVersion {
    const NOUN: EntityKind = EntityKind::Overlay;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        Vec::new()
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_unsalted_str("pack", &self.pack);
        sheet.write_int("version", self.version);
        sheet.write_unsalted_str("digest", &SealHash(Sha256::digest(self.text.as_bytes()).into()).to_hex());
    }
}

/// Combines the installed packs with the county's own. A county's pack replaces a file of the same name and version.
pub fn merge_installed_and_local_packs(installed: &[Pack], own: &[LocalPackVersion]) -> Result<Vec<Pack>, PackError> {
    let others =
        installed.iter().filter(|pack| !own.iter().any(|one| one.pack == pack.name && one.version == pack.version));
    others.cloned().map(Ok).chain(own.iter().map(|one| Pack::parse(&one.text))).collect()
}

/// Name and number of the next version of the pack `name`. `None` starts a new award scheme.
pub fn next_pack_version(packs: &[Pack], name: Option<&str>) -> Result<(String, u32), LocalPackRefusal> {
    if packs.iter().filter(|pack| is_form_created_pack(&pack.name)).count() >= usize::from(PACK_VERSIONS_MAX) {
        return Err(LocalPackRefusal::Full);
    }
    let after = |last: Option<u32>| last.unwrap_or_default().saturating_add(1);
    let scheme = after(packs.iter().filter_map(|pack| pack.name.strip_prefix(AWARD_PACK_PREFIX)?.parse().ok()).max());
    let name = name.map_or_else(|| format!("{AWARD_PACK_PREFIX}{scheme}"), str::to_owned);
    let version = after(packs.iter().filter(|pack| pack.name == name).map(|pack| pack.version).max());
    Ok((name, version))
}

/// The deadlines that the form proposes where no rule sets one. They are not law, and apply only once the county adopts
/// them.
pub fn default_deadlines() -> Vec<EditableRuleSetting> {
    let week = DeadlinePeriod { days: 5, working: true, forward: false };
    let notices = [DecisionBody::VillagersReps, DecisionBody::GroupMeeting, DecisionBody::ResidentsReps]
        .map(|body| EditableRuleSetting::Notice(body, NoticePeriod { days: 3, ad_hoc: true, tell: None }));
    [EditableRuleSetting::Reply(week), EditableRuleSetting::ObjectionAnswer(week)].into_iter().chain(notices).collect()
}

/// Parses a share above 0 and up to 100%: `40` and `40%` are per cent, `12.5%` has one decimal, `2/3` is a fraction.
/// `0.4` is rejected, because it may mean 40% or 0.4%.
pub fn parse_share(typed: &str) -> Option<ThresholdFraction> {
    parse_fraction_up_to(typed, 1)
}

/// Parses an award's rate like `parse_share`, but it may exceed 100%: `200%` is two yuan for one.
pub fn parse_rate(typed: &str) -> Option<ThresholdFraction> {
    parse_fraction_up_to(typed, award::AWARD_RATE_MAX)
}

fn parse_fraction_up_to(typed: &str, wholes: u32) -> Option<ThresholdFraction> {
    let typed = text::to_half_width(typed);
    let typed = typed.trim();
    let number = |digits: &str| digits.trim().parse::<u16>().ok().map(u32::from);
    let percent = typed.strip_suffix('%');
    let bare = percent.unwrap_or(typed).trim();
    let (num, den) = match (typed.split_once('/'), bare.split_once('.')) {
        (Some((num, den)), _) => (number(num)?, number(den)?),
        (None, None) => (number(bare)?, 100),
        (None, Some((whole, tenth))) if tenth.len() == 1 && (percent.is_some() || number(whole)? > 0) => {
            (number(whole)? * 10 + number(tenth)?, 1000)
        }
        (None, Some(_)) => return None,
    };
    if num == 0 || num > den * wholes || den > 1000 {
        return None;
    }
    let (num, den) = award::sum_shares([ThresholdFraction { num, den, strict: false }].iter())?;
    Some(ThresholdFraction { num: num.try_into().ok()?, den: den.try_into().ok()?, strict: false })
}

/// Formats a share so that `parse_share` accepts it: as a percentage if that is exact.
pub fn format_share(ThresholdFraction { num, den, .. }: ThresholdFraction) -> String {
    let hundredfold = num.saturating_mul(100);
    match hundredfold.checked_div(den).filter(|_| hundredfold.is_multiple_of(den)) {
        Some(percent) => format!("{percent}%"),
        None => format!("{num}/{den}"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_share_is_read_as_offices_write_it() {
        for (typed, read) in
            [("40", "40%"), ("４０％", "40%"), (" 2 / 3 ", "2/3"), ("12.5", "1/8"), ("0.5%", "1/200"), ("1/1", "100%")]
        {
            assert_eq!(parse_share(typed).map(format_share).as_deref(), Some(read), "{typed}");
        }
        for typed in ["", "0", "0.4", "101", "3/2", "1/0", "1/1001", "-5", "33.33", "1/2%", "99999999999"] {
            assert_eq!(parse_share(typed), None, "{typed}");
        }
    }
}
