//! Every column that holds public text. A test compares this list with the schema.

use crate::{Entity, Result, Tx, UnitOfWork, entity};
use civic::record::{AuditVerb, Auditable, DossierTextVisibility, EntityKind};
use civic::{build, decide, evaluate, manage, people, programme, retirement, rules, share, stage};
use std::sync::LazyLock;
use uuid::Uuid;

/// The public texts of one table.
pub(super) struct PublicTextTable {
    pub(super) name: &'static str,
    /// The entity type whose audit log entries cover these rows.
    pub(super) noun: EntityKind,
    /// SQL that reads the entity's id and the columns, joined by `$3`, for the place `$2` and its hamlets.
    pub(super) read: &'static str,
    /// Each column, with the SQL that replaces the text `$3` of the entity `$2` by `$4`.
    pub(super) columns: &'static [(&'static str, &'static str)],
    pub(super) shown: fn(&mut Tx<'_>, Uuid) -> Result<DossierTextVisibility>,
    /// Writes an audit log entry for the entity's current state, and refreshes its derived rows.
    pub(super) record: fn(&mut UnitOfWork<'_, '_>, Uuid) -> Result<()>,
}

fn audit_text_erasure<K: Entity>(uow: &mut UnitOfWork<'_, '_>, id: Uuid) -> Result<()> {
    crate::step::delete_all(uow.tx)?;

    let one: K = entity::load_by_id(uow.tx, id.into())?;
    uow.audit_and_cascade_update(&one, AuditVerb::Erase)
}

/// SQL condition: the row belongs to the given place. The argument is the join path to the place, as a chain of `column
/// > table`.
macro_rules! within {
    () => { "place_id IN (SELECT id FROM place WHERE county_id = $1 AND (id = $2 OR village_id = $2))" };
    ($column:literal > village $table:literal) => {
        concat!($column, " IN (SELECT id FROM ", $table, " WHERE county_id = $1 AND village_id = $2)")
    };
    ($column:literal > $table:literal $($rest:tt)*) => {
        concat!($column, " IN (SELECT id FROM ", $table, " WHERE county_id = $1 AND ", within!($($rest)*), ")")
    };
}

/// Declares the public text tables. Each line gives: entity type, table, id column, `versioned` or `fixed`, join path
/// to the place, optional condition, text columns.
macro_rules! tables {
    ($($noun:ty, $table:literal $key:literal $more:tt [$($way:tt)*] $(if $only:literal)?: $($column:literal)+;)*) => {
        &[$(PublicTextTable {
            name: $table,
            noun: <$noun>::NOUN,
            read: concat!(
                "SELECT DISTINCT t.", $key, ", ''", $(" || COALESCE(t.", $column, ", '') || CAST($3 AS TEXT)",)+
                " FROM ", $table, " t WHERE county_id = $1 AND ", within!($($way)*), $(" AND ", $only,)? " LIMIT 50000"
            ),
            columns: &[$(($column, concat!(
                "UPDATE ", $table, " SET ", $column, " = $4", tables!(@ $more), " WHERE county_id = $1 AND ", $key, " = $2 AND ", $column, " = $3"
            ))),+],
            shown: |tx, id| Ok(Auditable::shown(&entity::load_by_id::<$noun>(tx, id.into())?)),
            record: audit_text_erasure::<$noun>,
        }),*]
    };
    (@ versioned) => { ", version = version + 1" };
    (@ fixed) => { "" };
}

pub(super) static PUBLIC_TEXT_TABLES: &[PublicTextTable] = tables! {
    programme::announcement::Announcement, "announcement" "id" versioned []: "title" "plain" "original" "document" "reason";
    programme::announcement::AnnouncementCorrection, "announcement_correction" "id" fixed ["announcement_id" > "announcement"]:
        "before_text" "after_text" "reason" "original_before" "original_after";
    programme::question::Question, "question" "id" versioned ["announcement_id" > "announcement"]: "public_text" "answer";
    programme::question::Question, "question" "id" versioned []: "public_text" "answer";
    accounting::month_end::MonthEnd, "month_end" "id" versioned []: "remark" "review";
    accounting::month_end::MonthEnd, "month_end_difference" "month_end_id" fixed ["month_end_id" > "month_end"]: "name";
    programme::programme::Programme, "programme" "id" versioned []: "name" "brand" "goals" "work_plan" "outcome";
    programme::programme::ParticipatingPlace, "local_brand" "id" versioned []: "text";
    programme::work_plan::Task, "task" "id" versioned ["programme_id" > "programme"]: "goal" "document" "funding" "reason";
    programme::annual_report::AnnualReport, "annual_report" "id" versioned []: "opening" "problems" "next_steps" "reason"
        "organisation_text" "decide_text" "build_text" "manage_text" "evaluate_text" "share_text";
    programme::annual_report::AnnualReport, "annual_report_quote" "report_id" fixed []: "quote";
    civic::build::resource::Resource, "resource" "id" versioned []: "description";
    people::organisation::Organisation, "organisation" "id" versioned []: "name" "contact" "document";
    people::activity::Activity, "activity" "id" versioned []: "purpose" "venue" "reason";
    people::should_build::AssociationNeededJudgement, "should_build" "id" fixed []: "reason";
    people::practice_base::PracticeBase, "practice_base" "id" versioned []: "name" "services" "results";
    rules::ActivationRecord, "rule_activation" "id" fixed []: "reason";
    retirement::RetirementNotice, "retirement" "id" versioned []: "reason" "alternative";
    civic::revision::Revision, "revision" "id" fixed []: "before_text" "after_text" "reason";
    civic::lifecycle::matter::Matter, "matter" "id" versioned []: "title" "beneficiaries" "result_name";
    civic::intake::need::Need, "need" "id" versioned []: "public_text" "referred_to" "reply" "reason";
    civic::intake::referral::ReferralStep, "referral" "id" fixed []: "reason";
    accounting::sharing::distribution::Distribution, "distribution" "id" versioned []: "charter" "reason";
    accounting::upkeep_award::UpkeepAward, "upkeep_award" "id" versioned []: "reason";
    civic::cash::levy::Levy, "levy" "id" versioned []: "title" "spot" "scale" "upkeep" "keeper" "checkers" "document" "reason";
    decide::topic::Topic, "topic" "id" versioned []: "title" "background" "affected" "reason";
    decide::option::TopicOption, "topic_option" "id" versioned ["matter_id" > "matter"]: "title" "benefits" "pays" "upkeep" "feasibility";
    decide::prior_step::PriorStep, "prior_step" "id" fixed ["matter_id" > "matter"]: "document";
    decide::competence::DecidingBodyAnswerRound, "competence" "id" fixed ["matter_id" > "matter"]: "reason";
    decide::authorisation::Authorisation, "authorisation" "id" versioned []: "document" "reason";
    decide::meeting::Meeting, "meeting" "id" versioned []: "title" "venue" "kept_by" "recorder" "reason" "form_name";
    decide::convocation::MeetingNotice, "convocation" "id" fixed ["meeting_id" > "meeting"]: "ad_hoc_reason" "venue" "agenda";
    decide::motion::Motion, "motion" "id" versioned ["meeting_id" > "meeting"]: "text" "amended_text" "mover" "seconder";
    decide::motion::MotionVoteCount, "motion_count" "id" fixed ["meeting_id" > "meeting"]: "reason" "teller" "scrutineer" "dissent";
    decide::point::DiscussionPoint, "point" "id" versioned ["meeting_id" > "meeting"]: "text" "taken_by" "reason";
    decide::promise::Promise, "promise" "id" versioned []: "what" "who_acts" "note";
    decide::resolution::Resolution, "resolution" "id" versioned []: "text" "who_acts" "ruling_reason";
    decide::posting::PublicNotice, "posting" "id" versioned []: "text" "hangs_at";
    decide::posting::PublicNoticeCorrection, "posting_correction" "id" fixed ["matter_id" > "matter"]: "before_text" "after_text" "reason";
    decide::objection::Objection, "objection" "id" versioned ["matter_id" > "matter"]: "answer";
    decide::poll::Poll, "poll" "id" versioned []: "title" "decided_by";
    decide::poll::Poll, "poll_option" "poll_id" fixed ["poll_id" > "poll"]: "name" "note";
    decide::panel::Panel, "panel" "id" versioned []: "title" "task" "draw_by";
    decide::conversation::Conversation, "conversation" "id" versioned []: "title";
    decide::conversation::Conversation, "statement" "conversation_id" fixed ["conversation_id" > "conversation"] if "state = 'shown'":
        "text" "stays_open";
    civic::intake::idea::IdeaLinks, "idea" "id" versioned [] if "state = 'shown'": "title" "words";
    decide::option::TopicOption, "option_note" "option_id" fixed ["matter_id" > "matter"]: "text";
    stage::StageConditionWaiver, "waiver" "id" fixed ["matter_id" > "matter"]: "name" "reason";
    build::project::Project, "project" "id" versioned []:
        "title" "what" "spot" "lead_body" "partners" "scale" "upkeep" "safety" "result" "stopped_because";
    build::project::Project, "project_line" "project_id" fixed ["project_id" > "project"]: "name" "quantity";
    build::project::Project, "project_source" "project_id" fixed ["project_id" > "project"]: "whose" "document";
    build::project::ChangeOrder, "change_order" "id" fixed ["project_id" > "project"]: "reason" "approved_by";
    build::procedure::appraisal::Appraisal, "appraisal" "id" versioned ["project_id" > "project"]: "reason" "township_opinion" "county_opinion";
    build::procedure::tender::Tender, "tender" "id" versioned ["project_id" > "project"]: "fewer" "chosen_by" "reason";
    build::procedure::tender::Tender, "tender_offer" "tender_id" fixed ["tender_id" > "tender" "project_id" > "project"]
        if "tender_id IN (SELECT id FROM tender WHERE county_id = $1 AND disclosed)": "bidder" "note" "struck_because";
    build::doorstep::HouseholdWorksJob, "doorstep" "id" versioned []: "title" "spot" "doer" "note" "opinion";
    build::contribution::Contribution, "contribution" "id" versioned ["project_id" > "project"]: "task" "item" "quantity" "giver_name";
    build::works::WorksDiaryNote, "works" "id" fixed ["project_id" > "project"]: "progress" "quality" "safety" "material" "seen";
    build::acceptance::Acceptance, "acceptance" "id" versioned ["project_id" > "project"]: "quality" "members" "refused_because" "survey_question";
    build::acceptance::Acceptance, "acceptance_line" "acceptance_id" fixed ["acceptance_id" > "acceptance" "project_id" > "project"]:
        "name" "planned_quantity" "quantity";
    build::acceptance::Defect, "defect" "id" versioned ["project_id" > "project"]: "what" "owner_body";
    build::claim::Claim, "claim" "id" versioned ["project_id" > "project"]: "account_name" "reason" "review";
    build::claim::Payment, "payment" "id" versioned ["project_id" > "project"]: "office" "voucher" "reason" "refused_because";
    build::final_account::FinalAccount, "final_account" "id" versioned ["project_id" > "project"]: "rest_use" "givers" "opinion";
    civic::cash::bill::Bill, "bill" "id" versioned []: "purpose" "line" "witness";
    civic::cash::bill::Bill, "bill" "id" versioned [] if "NOT personal": "payee";
    build::final_account::FinalAccount, "final_account_line" "final_account_id" fixed ["final_account_id" > "final_account" "project_id" > "project"]:
        "name" "planned_quantity" "quantity" "voucher";
    build::final_account::FinalAccount, "final_account_income" "final_account_id" fixed ["final_account_id" > "final_account" "project_id" > "project"]:
        "whose";
    civic::cash::till::Till, "till" "id" versioned ["cashbook_id" > village "cashbook"]: "name";
    civic::cash::movement::Movement, "movement" "id" fixed ["cashbook_id" > village "cashbook"] if "words IS NOT NULL": "words";
    manage::facility::Facility, "facility" "id" versioned []:
        "no_project_reason" "name" "spot" "owned_by" "used_by" "kept_by" "contact" "standard" "cost_source" "state_reason";
    manage::convention::UpkeepAgreement, "convention" "id" versioned []:
        "parties" "area" "what" "how_often" "money" "trouble" "filing" "agreed_by" "reason" "ended_because";
    manage::roster::Roster, "roster" "id" versioned []: "title" "care";
    manage::roster::RosterShift, "roster_slot" "id" versioned ["roster_id" > "roster"]: "task";
    manage::inspection_plan::InspectionPlan, "inspection_plan" "id" versioned ["facility_id" > "facility"]: "what" "doer";
    manage::work_order::WorkOrder, "work_order" "id" versioned ["facility_id" > "facility"]: "what" "doer" "result";
    manage::bookable::BookableResource, "bookable" "id" versioned ["facility_id" > "facility"]: "name" "keeper" "contact" "rules";
    build::milestone::Milestone, "milestone" "id" versioned ["project_id" > "project"]: "what" "remark" "reason";
    manage::inspection::Inspection, "inspection" "id" versioned []: "answer";
    surveys::survey::Survey, "survey" "id" versioned []: "agreed_by" "own_items" "title";
    surveys::survey::Survey, "survey_subject" "survey_id" fixed [] if "state <> 'entered'": "name" "description" "visit_note" "reply";
    surveys::survey::Survey, "survey_theme" "survey_id" fixed ["survey_id" > "survey"]: "summary" "reason";
    decide::objection::Objection, "objection" "id" versioned ["survey_id" > "survey"]: "answer";
    evaluate::rectification::Rectification, "rectification" "id" versioned ["matter_id" > "matter"]:
        "issue" "owner_body" "evidence" "finding";
    share::benefit::BeneficiaryCounts, "benefit" "id" fixed ["matter_id" > "matter"]: "basis" "reason" "source";
    share::case::CaseStudy, "matter_case" "id" versioned ["matter_id" > "matter"]:
        "title" "problem" "process" "money" "result" "failed" "contact" "reason";
    share::honour::Honour, "honour" "id" versioned [] if "consent IS NOT NULL": "name" "words";
};

/// Every table's `read` in one statement. Each row ends with its table's position in `PUBLIC_TEXT_TABLES`.
pub(super) static READ_ALL_TABLES_SQL: LazyLock<String> = LazyLock::new(|| {
    let format_read =
        |(at, table): (usize, &PublicTextTable)| format!("SELECT r.*, CAST({at} AS BIGINT) FROM ({}) r", table.read);
    PUBLIC_TEXT_TABLES.iter().enumerate().map(format_read).collect::<Vec<_>>().join(" UNION ALL ")
});

/// The generated SQL, for the test that prepares every statement.
#[doc(hidden)]
pub fn list_generated_sql() -> Vec<&'static str> {
    PUBLIC_TEXT_TABLES
        .iter()
        .flat_map(|table| table.columns.iter().map(|(_, write)| *write).chain([table.read]))
        .collect()
}

/// The columns as `table.column`, for the test that checks that none is missing.
#[doc(hidden)]
pub fn list_columns() -> Vec<String> {
    PUBLIC_TEXT_TABLES
        .iter()
        .flat_map(|table| table.columns.iter().map(|(column, _)| format!("{}.{column}", table.name)))
        .collect()
}
