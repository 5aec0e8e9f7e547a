//! Every column that holds public text. A test compares this list with the schema.

use crate::people::erasure::Deed;
use crate::{Result, Tx, build, decide, evaluate, manage, people, programme, share};
use civic::record::{Entry, Noun, Recorded, Shown, Verb};
use uuid::Uuid;

/// The public texts of one table.
pub(super) struct Table {
    pub(super) name: &'static str,
    /// The noun whose entries speak for these rows.
    pub(super) noun: Noun,
    /// Reads the noun's id and the columns, joined by `$3`, for the place `$2` and its hamlets.
    pub(super) read: &'static str,
    /// Each column, with the statement that turns the text `$3` of the noun `$2` into `$4`.
    pub(super) columns: &'static [(&'static str, &'static str)],
    pub(super) shown: fn(&mut Tx<'_>, Uuid) -> Result<Shown>,
    /// The entry for the noun as it stands now.
    pub(super) entry: fn(&mut Tx<'_>, Uuid, &mut Deed<'_>) -> Result<Entry>,
}

/// The condition that a row belongs to the place, through a chain of `column > table`.
macro_rules! within {
    () => { "place_id IN (SELECT id FROM place WHERE county_id = $1 AND (id = $2 OR village_id = $2))" };
    ($column:literal > $table:literal $($rest:tt)*) => {
        concat!($column, " IN (SELECT id FROM ", $table, " WHERE county_id = $1 AND ", within!($($rest)*), ")")
    };
}

/// A line: noun, its loader, table and the column of the noun's id, the way to the place, a further condition, the columns.
macro_rules! tables {
    ($($noun:ident $get:path, $table:literal $key:literal $more:tt [$($way:tt)*] $(if $only:literal)?: $($column:literal)+;)*) => {
        &[$(Table {
            name: $table,
            noun: Noun::$noun,
            read: concat!(
                "SELECT DISTINCT t.", $key, ", ''", $(" || COALESCE(t.", $column, ", '') || CAST($3 AS TEXT)",)+
                " FROM ", $table, " t WHERE county_id = $1 AND ", within!($($way)*), $(" AND ", $only,)? " LIMIT 50000"
            ),
            columns: &[$(($column, concat!(
                "UPDATE ", $table, " SET ", $column, " = $4", tables!(@ $more), " WHERE county_id = $1 AND ", $key, " = $2 AND ", $column, " = $3"
            ))),+],
            shown: |tx, id| Ok(Recorded::shown(&$get(tx, id.into())?)),
            entry: |tx, id, deed| Ok(Entry::of(&$get(tx, id.into())?, Verb::Erase, deed.actor, deed.now, deed.chance)),
        }),*]
    };
    (@ versioned) => { ", version = version + 1" };
    (@ fixed) => { "" };
}

pub(super) static TABLES: &[Table] = tables! {
    Announcement programme::announcement::get, "announcement" "id" versioned []: "title" "plain" "original" "document" "reason";
    AnnouncementCorrection programme::announcement::correction, "announcement_correction" "id" fixed ["announcement_id" > "announcement"]:
        "before_text" "after_text" "reason";
    Question programme::question::get, "question" "id" versioned ["announcement_id" > "announcement"]: "public_text" "answer";
    Programme programme::programme::get, "programme" "id" versioned []: "name" "brand" "goals" "work_plan" "outcome";
    LocalBrand programme::programme::brand, "local_brand" "id" versioned []: "text";
    Task programme::work_plan::get, "task" "id" versioned ["programme_id" > "programme"]: "goal" "document" "funding" "reason";
    Organisation people::organisation::get, "organisation" "id" versioned []: "name" "contact";
    Activity people::activity::get, "activity" "id" versioned []: "purpose" "reason";
    ShouldBuild people::should_build::get, "should_build" "id" fixed []: "reason";
    PracticeBase people::practice_base::get, "practice_base" "id" versioned []: "name" "services" "results";
    RulePack crate::rules::get, "rule_activation" "id" fixed []: "reason";
    Retirement crate::retirement::get, "retirement" "id" versioned []: "reason" "alternative";
    Matter decide::matter::get, "matter" "id" versioned []: "title";
    Need decide::need::get, "need" "id" versioned []: "public_text" "referred_to" "reply" "reason";
    Topic decide::topic::get, "topic" "id" versioned []: "title" "background" "affected" "reason";
    Option decide::option::get, "topic_option" "id" versioned ["matter_id" > "matter"]: "title" "benefits" "pays" "upkeep" "feasibility";
    PriorStep decide::prior_step::get, "prior_step" "id" fixed ["matter_id" > "matter"]: "document";
    Meeting decide::meeting::get, "meeting" "id" versioned []: "title" "venue" "kept_by" "recorder" "reason";
    Convocation decide::convocation::get, "convocation" "id" fixed ["meeting_id" > "meeting"]: "ad_hoc_reason" "venue" "agenda";
    Motion decide::motion::get, "motion" "id" versioned ["meeting_id" > "meeting"]: "text" "mover" "seconder";
    Count decide::motion_count::get, "motion_count" "id" fixed ["meeting_id" > "meeting"]: "reason" "teller" "scrutineer" "dissent";
    Point decide::point::get, "point" "id" versioned ["meeting_id" > "meeting"]: "text" "taken_by" "reason";
    Resolution decide::resolution::get, "resolution" "id" versioned []: "text" "who_acts";
    Posting decide::posting::get, "posting" "id" versioned []: "text" "hangs_at";
    Correction decide::correction::get, "posting_correction" "id" fixed ["matter_id" > "matter"]: "before_text" "after_text" "reason";
    Objection decide::objection::get, "objection" "id" versioned ["matter_id" > "matter"]: "answer";
    Poll decide::poll::get, "poll" "id" versioned []: "title" "decided_by";
    Poll decide::poll::get, "poll_option" "poll_id" fixed ["poll_id" > "poll"]: "name" "note";
    Panel decide::panel::get, "panel" "id" versioned []: "title" "task" "draw_by";
    Conversation decide::conversation::get, "conversation" "id" versioned []: "title";
    Conversation decide::conversation::get, "statement" "conversation_id" fixed ["conversation_id" > "conversation"] if "state = 'shown'":
        "text";
    Waiver crate::stage::get, "waiver" "id" fixed ["matter_id" > "matter"]: "name" "reason";
    Project build::project::get, "project" "id" versioned []:
        "title" "what" "spot" "lead_body" "partners" "scale" "upkeep" "safety" "result" "stopped_because";
    Project build::project::get, "project_line" "project_id" fixed ["project_id" > "project"]: "name" "quantity";
    Project build::project::get, "project_source" "project_id" fixed ["project_id" > "project"]: "whose" "document";
    ChangeOrder build::change_order::get, "change_order" "id" fixed ["project_id" > "project"]: "reason" "approved_by";
    Contribution build::contribution::get, "contribution" "id" versioned ["project_id" > "project"]: "task" "item" "quantity" "giver_name";
    Works build::works::get, "works" "id" fixed ["project_id" > "project"]: "progress" "quality" "safety" "material" "seen";
    Acceptance build::acceptance::get, "acceptance" "id" versioned ["project_id" > "project"]: "quality" "members" "refused_because";
    Acceptance build::acceptance::get, "acceptance_line" "acceptance_id" fixed ["acceptance_id" > "acceptance" "project_id" > "project"]:
        "name" "planned_quantity" "quantity";
    Defect build::acceptance::defect, "defect" "id" versioned ["project_id" > "project"]: "what" "owner_body";
    Claim build::claim::get, "claim" "id" versioned ["project_id" > "project"]: "account_name" "reason" "review";
    Payment build::claim::payment, "payment" "id" versioned ["project_id" > "project"]: "office" "voucher" "reason" "refused_because";
    FinalAccount build::final_account::get, "final_account" "id" versioned ["project_id" > "project"]: "rest_use" "opinion";
    FinalAccount build::final_account::get, "final_account_line" "final_account_id" fixed ["final_account_id" > "final_account" "project_id" > "project"]:
        "name" "planned_quantity" "quantity" "voucher";
    FinalAccount build::final_account::get, "final_account_income" "final_account_id" fixed ["final_account_id" > "final_account" "project_id" > "project"]:
        "whose";
    Facility manage::facility::get, "facility" "id" versioned []:
        "no_project_reason" "name" "spot" "owned_by" "used_by" "kept_by" "contact" "standard" "cost_source" "state_reason";
    Convention manage::convention::get, "convention" "id" versioned []:
        "parties" "area" "what" "how_often" "money" "trouble" "filing" "agreed_by" "reason" "ended_because";
    Roster manage::roster::get, "roster" "id" versioned []: "title" "care";
    Slot manage::roster::slot, "roster_slot" "id" versioned ["roster_id" > "roster"]: "task";
    Inspection manage::inspection::get, "inspection" "id" versioned []: "answer";
    Survey evaluate::survey::get, "survey" "id" versioned []: "agreed_by" "own_items";
    Rectification evaluate::rectification::get, "rectification" "id" versioned ["matter_id" > "matter"]:
        "issue" "owner_body" "evidence" "finding";
    Benefit share::benefit::get, "benefit" "id" fixed ["matter_id" > "matter"]: "basis" "reason";
    Case share::case::get, "matter_case" "id" versioned ["matter_id" > "matter"]:
        "title" "problem" "process" "money" "result" "failed" "contact" "reason";
    Honour share::honour::get, "honour" "id" versioned [] if "consent IS NOT NULL": "name" "words";
};

/// The statements that are put together here, for the test that prepares every statement.
pub fn statements() -> Vec<&'static str> {
    TABLES.iter().flat_map(|table| table.columns.iter().map(|(_, write)| *write).chain([table.read])).collect()
}

/// The columns as `table.column`, for the test that none is left out.
pub fn columns() -> Vec<String> {
    TABLES.iter().flat_map(|table| table.columns.iter().map(|(column, _)| format!("{}.{column}", table.name))).collect()
}
