//! Generates the villages' disclosures. It runs last, because a disclosure reports on data that must already be
//! written.

use super::rng::SeededRng;
use super::timeline::Timeline;
use anyhow::{Context, Result, anyhow};
use app::locale::Translations;
use app::programme::disclosure::draft::build_disclosure_draft;
use app::programme::disclosure::sweep::list_missing_disclosures;
use app::{Error, Lang, Locale, OrRefuse};
use civic::id::{CountyId, PlaceId};
use civic::people::place::{PlaceKind, PlaceLevel};
use civic::people::standing::StaffRole;
use civic::programme::announcement::{NewAnnouncementInput, create_announcement};
use civic::programme::disclosure::create_outstanding_disclosure;
use civic::record::{Actor, AuditVerb};
use civic::rules::Rules;
use std::sync::Arc;
use store::people::{county, place, standing};
use store::{Db, Tx, UnauditedWriteReason, UnitOfWork};

/// The number of villages written per transaction.
const VILLAGES_PER_TRANSACTION: u32 = 25;
/// Percentage of due disclosures that stay unposted, so that the demo shows overdue ones.
const UNPOSTED_DISCLOSURE_PERCENT: u64 = 12;
/// The abbreviation of the village whose committee a demo visitor can play.
const SHOWCASE_VILLAGE_ABBREVIATION: &str = "ZX";

/// The inputs shared by all villages.
struct DisclosureContext {
    when: Timeline,
    rules: Rules,
    w: Locale,
    seed: u64,
}

/// Opens the due disclosures as the worker would have, and lets most committees post them. Returns the number of audit
/// log entries.
pub(super) fn generate_disclosures(db: &Db, county: CountyId, seed: u64, when: &Timeline) -> Result<usize> {
    let broken = |error: Error| anyhow!("disclosing in the demo county: {error:?}");
    let rules = db.read_blocking(county, super::base_data::rules).map_err(broken).context("the demo county's rules")?;
    let w = Locale::new(Translations::load(), Lang::Zh);
    let ground = Arc::new(DisclosureContext { when: when.clone(), rules, w, seed });
    let (mut after, mut made) = (String::new(), 0);
    loop {
        let (own, from) = (ground.clone(), after.clone());
        let (last, entries) = db
            .write_blocking(county, move |tx| {
                let root = place::get_root(tx)?;
                let villages = place::list_villages(tx, root.id, own.when.today, &from, VILLAGES_PER_TRANSACTION)?;
                let mut entries = 0;
                for village in villages.iter().filter(|place| place.kind == PlaceKind::Village) {
                    let shown = village
                        .abbreviation
                        .as_ref()
                        .is_some_and(|letters| letters.as_str() == SHOWCASE_VILLAGE_ABBREVIATION);
                    entries += own.write_village_disclosures(tx, county, village.id, shown)?;
                }
                Ok(tx.commit_unaudited(
                    UnauditedWriteReason::Nothing,
                    (villages.last().map(|place| place.code.to_string()), entries),
                ))
            })
            .map_err(broken)?;
        made += entries;
        match last {
            Some(code) => after = code,
            None => return Ok(made),
        }
    }
}

impl DisclosureContext {
    /// Writes one village's disclosures and returns the number of audit log entries.
    fn write_village_disclosures(
        &self,
        tx: &mut Tx<'_>,
        county: CountyId,
        village: PlaceId,
        shown: bool,
    ) -> app::Result<usize> {
        // A transaction may be retried, so the random generator is seeded afresh for each village.
        let (_, low) = village.uuid().as_u64_pair();
        let (draw, when) = (&mut SeededRng::new(self.seed ^ low), &self.when);
        let since = county::load_as_domain_type(tx, county)?.created;
        let path: Vec<PlaceId> = place::ancestors(tx, village)?.iter().map(|place| place.id).collect();
        let held = standing::list_by_place_and_role(tx, village, StaffRole::Committee, 1)?;
        let committee = Actor { account: held.first().map(|one| one.account), role: Some(StaffRole::Committee) };
        let mut entries = 0;
        for (kind, period, rule) in list_missing_disclosures(tx, &self.rules, village, since, when.today)? {
            let at = when.timestamp_capped_at_now(period.until.plus_days(1), 0, 10);
            let mut uow = UnitOfWork::new(tx, Actor::ANONYMOUS_OR_SYSTEM, at, when.zone.local_day_of(at), draw);
            let one = create_outstanding_disclosure(uow.new_id(), village, kind, period, rule, at);
            uow.insert(&one, AuditVerb::Open)?;
            entries += uow.written_audit_entries().len();
            let hung = period.until.plus_days(draw.random_int_in_range(4..=14));
            // Leave one disclosure for the visitor who plays this village's committee.
            let left = shown && period.due >= when.today;
            if left || draw.is_true_with_percent_chance(UNPOSTED_DISCLOSURE_PERCENT) || hung > when.today {
                continue;
            }
            let (at, days) = (
                when.timestamp_capped_at_now(hung, 9, 40),
                self.rules.rules_in_force_at(&path, hung).decision_posting_days().refuse()?,
            );
            let made = build_disclosure_draft(tx, &self.w, &one)?;
            let said = NewAnnouncementInput {
                place: village,
                level: PlaceLevel::Village,
                role: committee.role,
                title: made.title,
                plain: made.plain,
                original: made.details,
                document: String::new(),
                until: hung.period_end(days.value),
                happens: None,
            };
            let mut uow = UnitOfWork::new(tx, committee, at, hung, draw);
            let sheet =
                create_announcement(uow.new_id(), &said, hung, at).map_err(|faults| Error::from_refusals(&faults))?;
            uow.insert(&sheet, AuditVerb::Create)?;
            uow.update(&one.publish_as_announcement(&sheet, days).refuse()?, AuditVerb::Post)?;
            entries += uow.written_audit_entries().len();
        }
        Ok(entries)
    }
}
