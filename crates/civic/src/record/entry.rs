use super::facts::{
    AuditFieldWriter, AuditFields, collect_audit_fields_with_salts, collect_plain_text_fields, push_json_string,
};
use crate::hex::encode_hex;
use crate::id::{AccountId, Entropy, EntryId, MatterId};
use crate::people::standing::StaffRole;
use crate::str_enum;
use crate::time::Timestamp;
use sha2::{Digest, Sha256};
use std::fmt::Write;
use uuid::Uuid;

str_enum! {
    /// The type of entity that an audit log entry is about.
    pub enum EntityKind = "noun" {
        County = "county",
        Place = "place",
        Household = "household",
        Resident = "resident",
        Membership = "membership",
        /// An import of a village's household register.
        RollImport = "roll_import",
        Organisation = "organisation",
        Account = "account",
        /// A second factor, a sheet of recovery codes, or a link to the identity provider.
        Credential = "credential",
        /// The county's rule on who must use a second factor.
        FactorRule = "factor_rule",
        /// A printed card with a sign-in code.
        Card = "card",
        /// A staff appointment.
        Standing = "standing",
        /// A period in which an account acts for an organisation.
        Term = "term",
        Consent = "consent",
        Matter = "matter",
        /// A waived condition for entering a matter's next stage.
        Waiver = "waiver",
        Project = "project",
        /// Money, labour or goods given to a project.
        Contribution = "contribution",
        /// A levy of money and labour.
        Levy = "levy",
        /// A household's share of a levy.
        Due = "due",
        /// A household's request to reduce its share of a levy.
        Relief = "relief",
        /// A receipt for levied money or labour.
        Receipt = "receipt",
        /// A change of a published budget.
        ChangeOrder = "change_order",
        /// The township's and county's approval of a project's cost.
        Appraisal = "appraisal",
        /// The offers, the choice and the contract of a project.
        Tender = "tender",
        /// A small construction job that needs no formal meeting.
        Doorstep = "doorstep",
        /// An acceptance inspection of finished works.
        Acceptance = "acceptance",
        /// A defect found at an acceptance inspection.
        Defect = "defect",
        /// A village's application for an award (subsidy).
        Claim = "claim",
        /// A payment of an award.
        Payment = "payment",
        /// A recalculated award.
        Settlement = "settlement",
        /// The final financial statement of a project.
        FinalAccount = "final_account",
        /// An entry in a project's construction diary.
        Works = "works",
        Cashbook = "cashbook",
        /// The monthly closing of a cash book.
        MonthEnd = "month_end",
Holding = "holding",
Distribution = "distribution",
UpkeepAward = "upkeep_award",
        /// An account of a cash book: a bank account or the cash box.
        Till = "till",
        /// A fund: money earmarked for a purpose.
        Purse = "purse",
        Bill = "bill",
        /// A cash book transaction.
        Movement = "movement",
        /// Money reserved in a fund.
        Hold = "hold",
        Facility = "facility",
        /// A layer of the map.
        Layer = "layer",
        /// A users' agreement on maintaining a facility.
        Convention = "convention",
        Roster = "roster",
        /// A shift in a duty roster.
        Slot = "slot",
        /// A line of an inspection plan.
        InspectionPlan = "inspection_plan",
        WorkOrder = "work_order",
        /// A room or a tool that can be booked.
        Bookable = "bookable",
        /// A milestone of works.
        Milestone = "milestone",
        /// A report on a facility's condition: in order or broken.
        Inspection = "inspection",
        Survey = "survey",
        /// A corrective action for a problem found during evaluation.
        Rectification = "rectification",
        /// Counts of a matter's beneficiaries.
        Benefit = "benefit",
        /// An edition of a case study.
        Case = "case",
        /// Public thanks to a person or an organisation.
        Honour = "honour",
        Need = "need",
        /// A reply to the resident who reported a need, and how it was delivered.
        Answer = "answer",
        /// One transfer of a need or a fault report between offices.
        Referral = "referral",
        /// A routing rule: the office responsible for a category at a place.
        Remit = "remit",
        /// A line of a responsibility matrix.
        Responsibility = "responsibility",
        /// The follow-up question whether something is fixed.
        FollowUp = "follow_up",
        /// The response deadline of a reported danger.
        Danger = "danger",
        /// The phone number at which an organisation receives danger alerts.
        DutyPhone = "duty_phone",
        /// The links from a resident's suggestion to a matter and an option.
        Idea = "idea",
        /// The totals of an informal poll in a chat group.
        Sounding = "sounding",
        Topic = "topic",
        /// An option under a topic.
        Option = "option",
        /// A step that the law or the county asks for before the decision.
        PriorStep = "prior_step",
        /// A set of questionnaire answers that determines which body decides a matter.
        Competence = "competence",
        /// The assembly's authorisation of its representatives.
        Authorisation = "authorisation",
        /// A priority vote.
        Poll = "poll",
        /// A panel drawn by lot.
        Panel = "panel",
        Conversation = "conversation",
        Meeting = "meeting",
        /// The formal call to a meeting.
        Convocation = "convocation",
        /// The list of those eligible to take part in a meeting, frozen when it is called.
        Roll = "roll",
        /// One phone's session of the offline meeting app.
        Kit = "kit",
        /// The attendance of one person or household at a meeting.
        Attendance = "attendance",
        /// A point raised at a meeting.
        Point = "point",
        Promise = "promise",
        Motion = "motion",
        /// A count of hands on a motion.
        Count = "count",
        /// An annex to minutes.
        Annex = "annex",
        Resolution = "resolution",
        Posting = "posting",
        /// A correction of a public notice.
        Correction = "correction",
        Objection = "objection",
        /// An organisation's settings for Open311.
        Partner = "partner",
        /// A ticket received from an Open311 partner.
        InboundRequest = "inbound_request",
        /// A partner's note on its ticket.
        RequestNote = "request_note",
        /// A need or a fault report sent to an Open311 partner's system.
        OutboundRequest = "outbound_request",
        /// An activity of an organisation.
        Activity = "activity",
        Resource = "resource",
        AnnualReport = "annual_report",
        /// An assessment of whether a place needs an association.
        ShouldBuild = "should_build",
        PracticeBase = "practice_base",
        Programme = "programme",
        /// A place's own theme within a programme.
        LocalBrand = "local_brand",
        /// A task of a work plan.
        Task = "task",
        /// An announcement that is passed on to the places below.
        Announcement = "announcement",
        /// A correction of an announcement.
        AnnouncementCorrection = "announcement_correction",
        /// A question about an announcement.
        Question = "question",
        /// A village's public report for one period.
        Disclosure = "disclosure",
        /// A moderation alarm on a public text, and its resolution.
        Clearance = "clearance",
        /// A request to take down published text.
        Removal = "removal",
        /// A correction of a public text or photo.
        Revision = "revision",
        HandOver = "hand_over",
        /// The entry that holds a digest of all hash-chain links of the old format.
        Anchor = "anchor",
        /// The county was brought back from a backup, or moved in from an archive.
        Restore = "restore",
        File = "file",
        /// A rule pack activated by a county.
        RulePack = "rule_pack",
        /// A version of a county's own rule pack, edited in a web form.
        Overlay = "overlay",
        /// A notice that a feature or the whole installation is being retired.
        Retirement = "retirement",
        /// An archive of the cash books of one place and period.
        AuditBundle = "audit_bundle",
        /// An archive of all verifiable data of one matter.
        Dossier = "dossier",
    }
    /// The action that an audit log entry records.
    pub enum AuditVerb = "verb" {
        Create = "create",
        Change = "change",
        /// Corrected, with the old value preserved.
        Correct = "correct",
        /// Imported from a file or a pasted list.
        Import = "import",
        /// A need was triaged.
        Sort = "sort",
        /// Merged into another entity.
        Merge = "merge",
        Answer = "answer",
        /// An answer reached its recipient.
        Deliver = "deliver",
        /// A meeting was called.
        Convene = "convene",
        /// A meeting's list of eligible participants was frozen.
        Freeze = "freeze",
        /// A meeting was put off.
        Postpone = "postpone",
        /// A meeting was called off.
        Cancel = "cancel",
        /// A meeting was opened.
        Open = "open",
        /// Somebody arrived, acted as proxy, was recused or left.
        Attend = "attend",
        /// A second person confirmed the entity.
        Confirm = "confirm",
        /// Hands were counted.
        Count = "count",
        /// Hands were counted again.
        Recount = "recount",
        /// A meeting was closed.
        Close = "close",
        /// A scan of the signed paper was attached.
        Certify = "certify",
        /// A resolution was passed.
        Resolve = "resolve",
        Post = "post",
        /// An objection was made.
        Object = "object",
        /// A condition for entering the next stage was waived.
        Waive = "waive",
        /// Came into force or into use.
        Activate = "activate",
        End = "end",
        /// Personal data was erased.
        Erase = "erase",
        /// The last step was taken back, so the row is as it was before.
        Undo = "undo",
        /// The step that made the row was taken back. The row has left its table.
        Strike = "strike",
    }
}

/// The author of a write: an account with its staff role, or nobody (an anonymous resident or the program itself).
#[derive(Clone, Copy, Debug)]
pub struct Actor {
    /// `None` for an anonymous user and for the program.
    pub account: Option<AccountId>,
    /// The staff role, or `None` for a resident.
    pub role: Option<StaffRole>,
}

impl Actor {
    /// Somebody who is not signed in, or the program itself.
    pub const ANONYMOUS_OR_SYSTEM: Self = Self { account: None, role: None };
}

/// Which of an entity's texts a dossier (a matter's verifiable archive) includes. Personal texts are left out, since
/// they are not needed to verify decisions, works and payments.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DossierTextVisibility {
    /// No texts, because they are personal or the entity has none.
    Nothing,
    /// The entity is a draft. Neither it nor its dependents are shown.
    Draft,
    /// The texts of these fields, which are public anyway.
    Texts(&'static [&'static str]),
}

/// An entity whose writes go into the audit log. The logged field values must be computable from its row alone, so that
/// `verify` detects an edited row.
pub trait Auditable {
    const NOUN: EntityKind;
    /// The id under which the audit log files this entity's entries.
    fn noun_id(&self) -> Uuid;
    /// The matters whose timelines show the entry. Empty only for entities outside any matter.
    fn matters(&self) -> Vec<MatterId>;
    /// Writes the entity's field values for an audit log entry to `sheet`.
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>);
    /// Which of the entity's texts a dossier (a matter's verifiable archive) includes. Defaults to none.
    fn shown(&self) -> DossierTextVisibility {
        DossierTextVisibility::Nothing
    }
}

/// The salt for one text field of an audit log entry. Stored separately from the entry, so that it can be erased.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AuditFieldSalt {
    /// The name of the salted field, or `actor` for the hash of the acting account.
    pub field: &'static str,
    /// 16 random bytes.
    pub salt: [u8; 16],
}

/// One entry of the audit log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AuditEntry {
    pub id: EntryId,
    /// When the write happened.
    pub at: Timestamp,
    pub verb: AuditVerb,
    pub noun: EntityKind,
    pub noun_id: Uuid,
    /// The actor's staff role.
    pub role: Option<StaffRole>,
    /// SHA-256 of tag, salt and account id, or `None` when nobody was signed in.
    pub actor: Option<[u8; 32]>,
    /// The matters that the entry belongs to.
    pub matters: Vec<MatterId>,
    /// The entity's field values as canonical JSON.
    pub facts: String,
    pub salts: Vec<AuditFieldSalt>,
}

impl AuditEntry {
    /// Builds the entry for a write of the entity `noun`.
    pub fn from_entity_write<R: Auditable>(
        noun: &R,
        verb: AuditVerb,
        actor: Actor,
        now: Timestamp,
        chance: &mut dyn Entropy,
    ) -> Self {
        let (facts, text_salts) = collect_audit_fields_with_salts(chance, |sheet| noun.facts(sheet));
        let mut matters = noun.matters();
        matters.sort_unstable();
        matters.dedup();
        let mut salts: Vec<AuditFieldSalt> =
            text_salts.into_iter().map(|(field, salt)| AuditFieldSalt { field, salt }).collect();
        let commitment = actor.account.map(|account| {
            let salt = chance.salt();
            salts.push(AuditFieldSalt { field: "actor", salt });
            salted_actor_hash(&salt, account)
        });
        Self {
            id: EntryId::generate(now, chance),
            at: now,
            verb,
            noun: R::NOUN,
            noun_id: noun.noun_id(),
            role: actor.role,
            actor: commitment,
            matters,
            facts: facts.canonical_json(),
            salts,
        }
    }

    /// Recomputes an entity's audit log field values from its row, using the remaining salts. A text whose salt was
    /// erased is omitted.
    pub fn recompute_audit_fields<R: Auditable>(noun: &R, salts: &dyn Fn(&str) -> Option<[u8; 16]>) -> AuditFields {
        let mut look_up = |field: &'static str| salts(field);
        let mut sheet = AuditFieldWriter::new(&mut look_up);
        noun.facts(&mut sheet);
        sheet.finish()
    }

    /// Returns an entity's current texts, by field.
    pub fn current_text_fields<R: Auditable>(noun: &R) -> Vec<(&'static str, String)> {
        collect_plain_text_fields(|sheet| noun.facts(sheet))
    }

    /// The hashed matter id that marks this entry as a vote count; `None` for other entries.
    pub fn vote_count_marker_hash(&self) -> Option<super::SealHash> {
        super::matter_hash_if_vote_count(crate::token::StrEnum::as_str(self.noun), self.matters.first())
    }

    /// Returns the canonical JSON of the whole entry, which is hashed into the audit log's chain. Matters and keys are
    /// written in order.
    pub fn canonical_json(&self) -> String {
        let mut out = String::from("{\"actor\":");
        match &self.actor {
            Some(actor) => push_json_string(&mut out, &encode_hex(actor)),
            None => out.push_str("null"),
        }
        let _ =
            write!(out, ",\"at\":{},\"facts\":{},\"id\":\"{}\",\"matters\":[", self.at.millis(), self.facts, self.id);
        for (i, matter) in self.matters.iter().enumerate() {
            let _ = write!(out, "{}\"{matter}\"", if i > 0 { "," } else { "" });
        }
        use crate::token::StrEnum;
        let _ = write!(out, "],\"noun\":\"{}\",\"noun_id\":\"{}\",\"post\":", self.noun.as_str(), self.noun_id);
        match self.role {
            Some(role) => push_json_string(&mut out, role.as_str()),
            None => out.push_str("null"),
        }
        let _ = write!(out, ",\"verb\":\"{}\"}}", self.verb.as_str());
        out
    }
}

/// The largest backward clock adjustment that `monotonic_timestamp` compensates for: one day.
const BACKWARD_CLOCK_JUMP_MAX_MS: i64 = 86_400_000;

/// Returns the timestamp for a new audit log entry: `at`, or the previous entry's time `last` if that is later, so that
/// log time never runs backwards. Clock adjustments, server skew and slow uploads can make `at` earlier.
///
/// If `at` is more than a day earlier, a clock is wrong and `at` is returned unchanged, for `wugong doctor` to report.
/// Using `last` would misdate every entry until the clock caught up.
pub fn monotonic_timestamp(last: Timestamp, at: Timestamp) -> Timestamp {
    let back = last.millis().saturating_sub(at.millis());
    if (0..=BACKWARD_CLOCK_JUMP_MAX_MS).contains(&back) { last } else { at }
}

/// Computes a salted hash commitment to the acting account. The salt's holder can prove who acted, and without the salt
/// it reveals nothing.
pub fn salted_actor_hash(salt: &[u8; 16], account: AccountId) -> [u8; 32] {
    let mut hasher = Sha256::new();
    hasher.update(b"wugong.actor.1\0");
    hasher.update(salt);
    hasher.update(account.uuid().as_bytes());
    hasher.finalize().into()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::id::{CountId, MotionId};

    struct Counter(u8);
    impl Entropy for Counter {
        fn fill(&mut self, bytes: &mut [u8]) {
            for byte in bytes {
                self.0 = self.0.wrapping_add(1);
                *byte = self.0;
            }
        }
    }

    struct Show {
        id: CountId,
        text: String,
        votes: i64,
    }
    impl Auditable for Show {
        const NOUN: EntityKind = EntityKind::Count;
        fn noun_id(&self) -> Uuid {
            self.id.uuid()
        }
        fn matters(&self) -> Vec<MatterId> {
            vec![
                MatterId::from(Uuid::from_u128(2)),
                MatterId::from(Uuid::from_u128(1)),
                MatterId::from(Uuid::from_u128(2)),
            ]
        }
        fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
            sheet.write_int("votes", self.votes);
            sheet.write_id("motion", MotionId::from(Uuid::from_u128(7)));
            sheet.write_text_digest("reason", &self.text);
        }
    }

    #[test]
    fn time_stands_still_while_a_clock_is_put_right_and_follows_one_that_was_wrong() {
        let at = |ms| Timestamp::from_millis(1_000_000_000 + ms);
        assert_eq!(monotonic_timestamp(at(0), at(5)), at(5));
        assert_eq!(monotonic_timestamp(at(0), at(0)), at(0));
        assert_eq!(monotonic_timestamp(at(0), at(-5)), at(0));
        assert_eq!(monotonic_timestamp(at(0), at(-BACKWARD_CLOCK_JUMP_MAX_MS)), at(0));
        assert_eq!(
            monotonic_timestamp(at(0), at(-BACKWARD_CLOCK_JUMP_MAX_MS - 1)),
            at(-BACKWARD_CLOCK_JUMP_MAX_MS - 1)
        );
    }

    #[test]
    fn a_text_stands_in_the_record_by_its_digest_only() {
        let show = Show { id: CountId::from(Uuid::from_u128(9)), text: "怕水排到后墙".into(), votes: 35 };
        let actor = Actor { account: Some(AccountId::from(Uuid::from_u128(3))), role: None };
        let entry =
            AuditEntry::from_entity_write(&show, AuditVerb::Count, actor, Timestamp::from_millis(1), &mut Counter(0));
        assert!(!entry.canonical_json().contains("后墙"));
        assert!(entry.canonical_json().is_ascii());
        assert_eq!(entry.matters.len(), 2);
        assert_eq!(entry.salts.len(), 2);
        let salt = entry.salts[0].salt;
        let again = AuditEntry::recompute_audit_fields(&show, &|field| (field == "reason").then_some(salt));
        assert_eq!(again.canonical_json(), entry.facts);
        let edited = Show { votes: 36, ..show };
        assert_ne!(AuditEntry::recompute_audit_fields(&edited, &|_| Some(salt)).canonical_json(), entry.facts);
    }

    #[test]
    fn an_entry_is_json_with_its_keys_in_order() {
        let show = Show { id: CountId::from(Uuid::from_u128(9)), text: "x".into(), votes: 1 };
        let entry = AuditEntry::from_entity_write(
            &show,
            AuditVerb::Count,
            Actor::ANONYMOUS_OR_SYSTEM,
            Timestamp::from_millis(1),
            &mut Counter(0),
        );
        let value: serde_json::Value = serde_json::from_str(&entry.canonical_json()).unwrap();
        assert_eq!(serde_json::to_string(&value).unwrap(), entry.canonical_json());
    }
}
