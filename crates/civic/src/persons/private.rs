//! Personal data in tables that belong to no entity type. Ballots, answers, panel volunteers and roster sign-ups are
//! declared by their entities instead.

use super::{ErasurePolicy, PersonalDataColumns, PersonalDataKind, RetentionPeriod};
use crate::decide::talk;
use crate::intake::proposal::PROPOSAL_SUPPORT_DAYS;
use crate::intake::we_too;
use crate::moderation::clearance;
use crate::people::{notification, opening, visit_note};
use crate::share::honour;

/// The longest retention period of any technical data, which is that of the idempotency keys of forms.
const TECHNICAL_ROW_RETENTION_DAYS: i32 = 90;

/// Returns the personal data columns that no entity type declares.
pub fn non_entity_personal_data_columns() -> Vec<PersonalDataColumns> {
    let technical = |fields, purpose| {
        PersonalDataColumns::new(
            PersonalDataKind::Technical,
            fields,
            RetentionPeriod::Days(TECHNICAL_ROW_RETENTION_DAYS),
            purpose,
        )
        .shown_as_description_only()
    };
    vec![
        PersonalDataColumns::new(
            PersonalDataKind::NameRequest,
            "name_request.resident_id",
            RetentionPeriod::Answered,
            "to correct a name",
        )
        .with_erasure_policy(ErasurePolicy::WithName)
        .visible_to_any_sign_in(),
        PersonalDataColumns::new(
            PersonalDataKind::Departure,
            "departure.resident_id",
            RetentionPeriod::AfterLeaving(crate::people::resident::NAME_RETENTION_DAYS),
            "to let a second party confirm a departure or an erasure",
        )
        .shown_as_description_only()
        .with_erasure_policy(ErasurePolicy::WithName),
        PersonalDataColumns::new(
            PersonalDataKind::Session,
            "session.account_id, resident_id",
            RetentionPeriod::SignedOut,
            "to know who is signed in",
        )
        .shown_as_description_only()
        .with_erasure_policy(ErasurePolicy::WithName),
        PersonalDataColumns::new(
            PersonalDataKind::Wechat,
            "wechat_link.account_id",
            RetentionPeriod::Closed,
            "to sign in and get messages in WeChat",
        )
        .with_erasure_policy(ErasurePolicy::WithAccount)
        .visible_to_any_sign_in(),
        PersonalDataColumns::new(
            PersonalDataKind::QuietHours,
            "quiet_hours.account_id",
            RetentionPeriod::Closed,
            "to hold messages back",
        )
        .with_erasure_policy(ErasurePolicy::WithAccount)
        .visible_to_any_sign_in(),
        PersonalDataColumns::new(
            PersonalDataKind::Notification,
            "notification.resident_id",
            RetentionPeriod::Days(notification::NOTIFICATION_RETENTION_DAYS),
            "to tell a resident what was done in their name",
        )
        .with_erasure_policy(ErasurePolicy::WithName)
        .visible_to_any_sign_in(),
        PersonalDataColumns::for_staff_accounts(
            "point_keeper.account_id",
            "to give a slip only to whoever noted the point",
        ),
        PersonalDataColumns::new(
            PersonalDataKind::WeToo,
            "we_too.household_id, resident_id",
            RetentionPeriod::Days(we_too::SUPPORT_RETENTION_DAYS),
            "to count a household once, also for reach and the year's report, and to show the resident what became of the matter",
        ),
        PersonalDataColumns::new(
            PersonalDataKind::Support,
            "idea_support.household_id, resident_id",
            RetentionPeriod::Days(PROPOSAL_SUPPORT_DAYS),
            "to count a household once, and to let the township check a petition",
        ),
        PersonalDataColumns::new(
            PersonalDataKind::VisitNote,
            "visit_note.resident_id",
            RetentionPeriod::Days(visit_note::RETENTION_DAYS_MAX),
            "to remember what a resident asked a visitor to note",
        ),
        PersonalDataColumns::for_staff_accounts(
            "visit_note.author_id",
            "the one member of staff who may read a visit note",
        ),
        PersonalDataColumns::new(
            PersonalDataKind::Subscription,
            "subscription.household_id, resident_id, phone",
            RetentionPeriod::Stopped,
            "to send the weekly message and invitations to talks",
        )
        .shown_as_description_only()
        .with_erasure_policy(ErasurePolicy::OnRequest),
        PersonalDataColumns::new(
            PersonalDataKind::TalkHost,
            "talk_host.resident_id",
            RetentionPeriod::AfterEnd(talk::HOST_ACCESS_DAYS),
            "to let a resident keep the talk that they called",
        )
        .shown_as_description_only()
        .with_erasure_policy(ErasurePolicy::OnRequest),
        PersonalDataColumns::new(
            PersonalDataKind::Follower,
            "matter_follower.account_id, phone",
            RetentionPeriod::Closed,
            "to send a matter's progress; it goes earlier on request, or when the matter ends",
        )
        .shown_as_description_only()
        .with_erasure_policy(ErasurePolicy::WithAccount),
        PersonalDataColumns::new(
            PersonalDataKind::DigestPhone,
            "digest_phone.account_id",
            RetentionPeriod::Closed,
            "to send the digest of new and late work",
        )
        .shown_as_description_only()
        .with_erasure_policy(ErasurePolicy::WithAccount),
        PersonalDataColumns::new(
            PersonalDataKind::Wait,
            "wait.whom_id, noun_id, page_id",
            RetentionPeriod::Row,
            "to show a step to the person who has to answer",
        )
        .shown_as_description_only()
        .with_erasure_policy(ErasurePolicy::OnRequest),
        PersonalDataColumns::for_staff_accounts(
            "wait.barred_id",
            "who cannot be the second person, until the step is confirmed",
        ),
        PersonalDataColumns::for_staff_accounts("notification.staff_id", "who acted in a resident's name"),
        PersonalDataColumns::new(
            PersonalDataKind::Caster,
            "caster.resident_id, voter_id, phone_account_id, mark",
            RetentionPeriod::Counted,
            "to know which sign-in may see or change a choice",
        )
        .with_erasure_policy(ErasurePolicy::WithName)
        .visible_to_any_sign_in(),
        PersonalDataColumns::new(
            PersonalDataKind::HonourPause,
            "honour_pause.resident_id",
            RetentionPeriod::Days(honour::PAUSE_AFTER_DECLINE_DAYS.into()),
            "not to ask again after a no",
        )
        .with_erasure_policy(ErasurePolicy::WithName)
        .visible_to_any_sign_in(),
        PersonalDataColumns::new(
            PersonalDataKind::HeldText,
            "held_text.author_id",
            RetentionPeriod::Days(clearance::HELD_TEXT_RETENTION_DAYS),
            "to give a form back to its author",
        )
        .with_erasure_policy(ErasurePolicy::Stays)
        .visible_to_any_sign_in(),
        PersonalDataColumns::new(
            PersonalDataKind::Opening,
            "opening.subject_id, actor",
            RetentionPeriod::Days(opening::ACCESS_LOG_RETENTION_DAYS),
            "to tell a resident which post opened their data; the actor is a keyed digest",
        )
        .shown_as_description_only(),
        PersonalDataColumns::new(
            PersonalDataKind::Record,
            "entry.noun_id, facts, actor",
            RetentionPeriod::Files,
            "to prove what was written; facts hold ids, and texts and the actor only as salted digests",
        )
        .shown_as_description_only(),
        PersonalDataColumns::new(
            PersonalDataKind::Record,
            "taken_back.noun_id",
            RetentionPeriod::Files,
            "to list what a restore took back; the row goes after 90 days",
        )
        .shown_as_description_only(),
        technical("session.helping_id", "for whom a helper acts; it goes with the session"),
        technical("password_link.account_id", "to set a password once; it goes seven days after it expired"),
        technical("phone_code.phone", "to check one code; it goes when used, or with the sweep after it expired"),
        technical("job.payload", "a message to send, or the ids of erased rows; it goes when the job ends"),
        technical("rate_limit.subject", "to stop guessing; a keyed digest that goes after a day"),
        technical("form_key.owner", "to accept a form once; a keyed digest of the account"),
        technical(
            "step.owner, body_id, summary, copies, input",
            "to take a step back; encrypted, and gone after 30 days or an erasure",
        ),
        technical("step_name.named_id", "to delete a step's copies when somebody in them is erased"),
    ]
}
