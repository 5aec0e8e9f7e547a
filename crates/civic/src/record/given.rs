//! Decides which audit log entries appear in full in exports and dossiers (docs/decisions/0100-dossiers-and-exports.md).

use super::anchor::CLEARED_FACTS_JSON;
use super::{AuditEntry, AuditVerb, EntityKind};
use crate::evaluate::survey;
use crate::small_counts::{PublishedCountKind, is_large_enough_to_publish};
use serde_json::Value as Json;

/// How an audit log entry appears in exports and dossiers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AuditEntryVisibility {
    /// In full.
    Whole,
    /// As a digest, in exports and in the dossier of its matter.
    Digest,
    /// As a digest in exports, and omitted from dossiers, where it would reveal that a resident submitted something
    /// about the matter, and when.
    Apart,
}

/// The entity types whose audit log entries may be exported in full, because they record acts of offices and meetings.
/// All others are withheld, including a new type until it is added here.
const PUBLIC_ENTITY_KINDS: &[EntityKind] = &[
    EntityKind::Acceptance,
    EntityKind::Activity,
    EntityKind::Anchor,
    EntityKind::Restore,
    EntityKind::Announcement,
    EntityKind::AnnouncementCorrection,
    EntityKind::Benefit,
    EntityKind::Bill,
    EntityKind::Case,
    EntityKind::Cashbook,
    EntityKind::ChangeOrder,
    EntityKind::Appraisal,
    EntityKind::Tender,
    EntityKind::Doorstep,
    EntityKind::Claim,
    EntityKind::Contribution,
    EntityKind::Convention,
    EntityKind::Conversation,
    EntityKind::Convocation,
    EntityKind::Correction,
    EntityKind::Count,
    EntityKind::County,
    EntityKind::Defect,
    EntityKind::Disclosure,
    EntityKind::Dossier,
    EntityKind::AuditBundle,
    EntityKind::Facility,
    EntityKind::FactorRule,
    EntityKind::FinalAccount,
    EntityKind::Hold,
    EntityKind::LocalBrand,
    EntityKind::Levy,
    EntityKind::Matter,
    EntityKind::Meeting,
    EntityKind::MonthEnd,
    EntityKind::Distribution,
    EntityKind::UpkeepAward,
    EntityKind::Motion,
    EntityKind::Movement,
    EntityKind::Option,
    EntityKind::Organisation,
    EntityKind::Overlay,
    EntityKind::Panel,
    EntityKind::Payment,
    EntityKind::Settlement,
    EntityKind::Place,
    EntityKind::Point,
    EntityKind::Poll,
    EntityKind::Posting,
    EntityKind::PracticeBase,
    EntityKind::PriorStep,
    EntityKind::Competence,
    EntityKind::Authorisation,
    EntityKind::Programme,
    EntityKind::Project,
    EntityKind::Promise,
    EntityKind::Purse,
    EntityKind::Rectification,
    EntityKind::Remit,
    EntityKind::Resolution,
    EntityKind::Responsibility,
    EntityKind::Retirement,
    EntityKind::Revision,
    EntityKind::Roll,
    EntityKind::RollImport,
    EntityKind::Roster,
    EntityKind::RulePack,
    EntityKind::ShouldBuild,
    EntityKind::Slot,
    EntityKind::InspectionPlan,
    EntityKind::WorkOrder,
    EntityKind::Bookable,
    EntityKind::Milestone,
    EntityKind::Standing,
    EntityKind::Survey,
    EntityKind::Task,
    EntityKind::Till,
    EntityKind::Topic,
    EntityKind::Waiver,
    EntityKind::Works,
];

/// Decides how an entry is exposed to a user who may read the audit log of its place.
pub fn classify_entry_visibility(entry: &AuditEntry) -> AuditEntryVisibility {
    match entry.noun {
        EntityKind::Attendance => AuditEntryVisibility::Digest,
        noun if !PUBLIC_ENTITY_KINDS.contains(&noun) => AuditEntryVisibility::Apart,
        // Withhold the entry of an unpublished matter, and of a facility changed by a resident: each is written in the
        // same millisecond as a resident's need or fault report.
        EntityKind::Matter if parse_audit_fields_json(entry).get("number").is_none_or(Json::is_null) => {
            AuditEntryVisibility::Apart
        }
        EntityKind::Facility if entry.verb == AuditVerb::Change && entry.role.is_none() => AuditEntryVisibility::Apart,
        // Withhold a resident's confirmation or dispute of a promise: its time would identify the resident who
        // reported the need.
        EntityKind::Promise if matches!(entry.verb, AuditVerb::Confirm | AuditVerb::Object) && entry.role.is_none() => {
            AuditEntryVisibility::Apart
        }
        // Withhold the ending of a matter and this erasure of a revision: both are written when a need's author is
        // erased.
        EntityKind::Matter if entry.verb == AuditVerb::End => AuditEntryVisibility::Apart,
        EntityKind::Revision
            if entry.verb == AuditVerb::Erase
                && parse_audit_fields_json(entry).get("before").is_none_or(Json::is_null) =>
        {
            AuditEntryVisibility::Apart
        }
        // Withhold the transaction of a single levy receipt: its amount could identify a household and its exemption.
        EntityKind::Movement
            if parse_audit_fields_json(entry).get("cause").and_then(Json::as_str).is_some_and(is_withheld_cause) =>
        {
            AuditEntryVisibility::Apart
        }
        EntityKind::Count => AuditEntryVisibility::Whole,
        _ if entry.facts == CLEARED_FACTS_JSON || reveals_small_group_count(entry) || has_unsalted_digest(entry) => {
            AuditEntryVisibility::Digest
        }
        _ => AuditEntryVisibility::Whole,
    }
}

/// Whether a movement with this cause concerns one household.
pub fn is_withheld_cause(cause: &str) -> bool {
    matches!(cause, "levy_receipt" | "levy_rest")
}

fn parse_audit_fields_json(entry: &AuditEntry) -> Json {
    serde_json::from_str(&entry.facts).unwrap_or_default()
}

/// Whether an entry holds an unsalted digest of personal data. Only old entries do.
pub fn has_unsalted_digest(entry: &AuditEntry) -> bool {
    let field = match entry.noun {
        EntityKind::Roll => "digest",
        EntityKind::Motion if parse_audit_fields_json(entry).get("recused").and_then(Json::as_i64) != Some(0) => {
            "recused_digest"
        }
        _ => return false,
    };
    parse_audit_fields_json(entry).get(field).and_then(Json::as_str).is_some_and(|word| !word.starts_with("sha256:"))
}

/// Whether an entry holds a result based on too few people. Only old entries do.
pub fn reveals_small_group_count(entry: &AuditEntry) -> bool {
    let facts = parse_audit_fields_json(entry);
    let number = |field: &str| facts.get(field).and_then(Json::as_i64).unwrap_or_default();
    let word = |field: &str| facts.get(field).and_then(Json::as_str).unwrap_or_default();
    let few = |people: i64| people > 0 && !is_large_enough_to_publish(PublishedCountKind::Answers, people);
    match entry.noun {
        EntityKind::Survey => {
            let items = survey::parse_rating_counts(word("items")).unwrap_or_default();
            few(number("answered")) || few(number("sheets")) || items.iter().any(|steps| few(steps.iter().sum()))
        }
        EntityKind::Poll => {
            !is_large_enough_to_publish(PublishedCountKind::Answers, number("ballots")) && !word("file").is_empty()
        }
        EntityKind::Conversation => few(number("people")),
        EntityKind::Rectification | EntityKind::Acceptance | EntityKind::Claim => few(number("asked")),
        _ => false,
    }
}
