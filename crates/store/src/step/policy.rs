//! What a write to each table means for a step.

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TablePolicy {
    /// Its rows are copied, and can be put back.
    Copied,
    /// A new row can be struck. A step that changes an older row is final.
    OnlyNew,
    /// A change can be put back. A step that adds a row is final.
    OnlyOld,
    Final,
    /// Like `Final`, except in an import of the roll, whose rows are copied.
    Roll,
    /// Like `Final`. Staff may not know of these rows, so writing one leaves every way back open.
    Hidden,
    /// Its last column is a sum, to which each write adds.
    Counter,
    /// It is derived anew, or stays as it is.
    Aside,
}

impl TablePolicy {
    /// Whether such a write ends the way back of the steps whose rows it names.
    pub(super) const fn builds_on_named_rows(self) -> bool {
        !matches!(self, Self::Hidden | Self::Counter | Self::Aside)
    }
}

/// A test holds that each table of the schema states its policy. Only a migration's passing table has none.
pub fn find_table_policy(table: &str) -> TablePolicy {
    find_stated_policy(table).unwrap_or(TablePolicy::Final)
}

pub fn find_stated_policy(table: &str) -> Option<TablePolicy> {
    use TablePolicy::{Aside, Copied, Counter, Final, Hidden, OnlyNew, OnlyOld, Roll};

    let policy = match table {
        "heard_count" | "need_count" | "status_count" => Counter,

        // The record only grows. `entry_matter` is how a matter learns of a later entry.
        "entry" | "entry_salt" | "entry_head" | "entry_matter" | "log_day" | "log_state" => Aside,
        "attic_entry" | "attic_matter" | "opening" | "security_event" => Aside,
        // Derived.
        "wait" | "wait_unfilled" | "overview" | "stage_households" => Aside,
        "listing" | "search_text" | "search_word" | "look_alike" | "look_alike_word" => Aside,
        // A number is not given again, and a second reader's yes is not used again.
        "number_series" | "clearance" | "held_text" => Aside,
        // Taking back cancels the jobs and tells the residents.
        "job" | "notification" => Aside,
        // A step only notes there that a message was queued.
        "subscription" | "digest_phone" => Aside,
        // The machine's own housekeeping.
        "form_key" | "rate_limit" | "session" | "upload_choice" | "step" | "step_name" | "backup" | "diagnosis" => {
            Aside
        }
        "last_delivery" | "backup_stamp" => Aside,
        "operating_fault" | "send_failure" | "county_version" | "schema_version" | "key_check" => Aside,

        // Each tells what one resident asked for, or who was visited.
        "removal" | "removal_recusal" | "matter_follower" | "visit_note" | "promise_reminder" => Hidden,
        // Only a number of taps that pages show ends a way back.
        "we_too" => Hidden,

        // A resident's words count at once, whoever typed them.
        "need" | "objection" | "question" | "danger" | "idea" => OnlyOld,
        "due" | "due_head" => OnlyNew,
        "relief" | "booking" | "sign_up" | "idea_support" | "statement" | "promise_doubt" => Final,

        // No posting gets shorter, no deleted file returns, and no ended access or consent.
        "posting" | "file" | "responsibility" | "authorisation" | "honour" => OnlyNew,
        "posting_correction" | "announcement_correction" | "disclosure" | "revision" | "struck" => Final,
        "consent" | "revocation" | "honour_pause" => Final,

        // Nobody votes, counts or draws again with the result in hand.
        "poll" | "panel" | "conversation" => OnlyNew,
        "roll" | "roll_row" | "motion_count" | "second_count" | "caster" | "poll_ballot" | "poll_paper" => Final,
        "poll_sheet" | "tick_sheet" | "pile_photo" | "pile_cut" | "panel_volunteer" | "conversation_answer" => Final,
        "survey_choice" | "survey_part" | "survey_remark" | "survey_household" => Final,
        // The kit's notes have left the phone, and are entered once.
        "kit" | "kit_file" | "jotting" => Final,

        // Money is reversed in the book, and opening balances rest on a book's first day.
        "movement" | "cash_cell" | "opening_cause" | "receipt" | "cashbook" => Final,

        // The roll, posts and sign-ins have their own ways back, which tell those concerned.
        "resident" | "household" | "membership" | "departure" | "roll_import" | "roll_import_row" => Roll,
        "holding" | "name_request" | "place" | "standing" | "term" | "hand_over" | "duty_phone" => Final,
        "account" | "account_resident" | "card" | "credential" | "credential_key" | "password_link" => Final,
        "phone_code" | "wechat_link" | "quiet_hours" => Final,

        // Rules and limits hold from their day on, for things that name none of their rows.
        "rule_activation" | "overlay" | "factor_rule" | "remit" | "retirement" => Final,
        "county" | "county_setting" | "custody" => Final,

        // Somebody outside has it.
        "partner" | "inbound_request" | "outbound_request" | "request_note" | "dossier" | "audit_bundle" | "alert" => {
            Final
        }
        // Somebody has checked what a restore left in doubt.
        "bank_check" | "held_access" | "taken_back" => Final,
        // The uploaded map is large, and the next upload replaces it.
        "layer" | "layer_piece" => Final,

        // Needs, matters and promises.
        "answer" | "follow_up" | "referral" | "matter" | "matter_case" | "matter_reach" | "promise" => Copied,
        "doorstep" | "benefit" | "announcement" => Copied,
        // Preparing a decision, and what staff enter of a meeting. Its counts are final.
        "topic" | "topic_option" | "option_note" | "sounding" | "competence" | "prior_step" | "convocation" => Copied,
        "meeting" | "meeting_matter" | "talk_host" | "point" | "point_keeper" | "attendance" | "motion" => Copied,
        "motion_recusal" | "annex" | "resolution" | "resolution_scan" | "convention" => Copied,
        // What surrounds a vote or a survey. A step that closes one or adds a ballot is final by the tables above.
        "poll_option" | "poll_teller" | "poll_file" | "panel_file" | "conversation_file" | "survey" => Copied,
        "survey_subject" | "survey_tally" | "survey_theme" | "appraisal" => Copied,
        // Works.
        "project" | "project_line" | "project_source" | "milestone" | "change_order" | "tender" => Copied,
        "tender_offer" | "works" | "works_photo" | "acceptance" | "acceptance_line" | "acceptance_paper" => Copied,
        "defect" | "rectification" | "resource" | "resource_pledge" => Copied,
        // Papers about money. A step that also books it is final by `movement`.
        "purse" | "till" | "hold" | "bill" | "bill_note" | "bill_paper" | "payment" | "contribution" | "levy" => Copied,
        "waiver" | "distribution" | "claim" | "settlement" | "upkeep_award" | "final_account" => Copied,
        "final_account_income" | "final_account_line" | "month_end" | "month_end_difference" => Copied,
        "month_end_till" => Copied,
        // Upkeep.
        "facility" | "facility_photo" | "inspection" | "inspection_plan" | "work_order" | "roster" => Copied,
        "roster_slot" | "bookable" => Copied,
        // The county's programme and its organisations.
        "programme" | "local_brand" | "task" | "task_organisation" | "organisation" | "should_build" => Copied,
        "activity" | "practice_base" | "practice_base_organisation" | "annual_report" | "annual_report_quote" => Copied,
        "annual_report_row" | "annual_report_wording" => Copied,

        _ => return None,
    };

    Some(policy)
}
