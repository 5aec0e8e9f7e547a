//! Queries for convocations (formal meeting notices), and helpers for columns that hold a rule reference.

use crate::entity::{Entity, entity_table};
use crate::lifecycle::matter_parts::matter_sql;
use crate::{Result, RowReader, Tx, args, sql};
use civic::decide::convocation::{MeetingNotice, MeetingNoticeInput, Petition, join_notice_channels};
use civic::id::{ConvocationId, MatterId, MeetingId};
use civic::rules::RuleRef;
use civic::token::StrEnum;

/// Reads the next column as a nullable rule reference.
pub(crate) fn read_optional_rule_ref(row: &mut RowReader<'_>) -> Result<Option<RuleRef>> {
    let word: Option<String> = row.get()?;
    word.map(|word| RuleRef::parse(&word).ok_or_else(|| row.corrupt_error())).transpose()
}

/// Reads the next column as a rule reference.
pub(crate) fn read_rule_ref(row: &mut RowReader<'_>) -> Result<RuleRef> {
    read_optional_rule_ref(row)?.ok_or_else(|| row.corrupt_error())
}

/// Encodes an optional rule reference as a database column value.
pub(super) fn encode_rule_ref(rule: Option<&RuleRef>) -> Option<String> {
    rule.map(RuleRef::to_string)
}

entity_table! {
    MeetingNotice in "convocation", |row, one| {
        id: fixed,
        meeting: fixed "meeting_id",
        matters: joined "e.matter_ids" as matter_ids,
        call: {
            convener: fixed as token = one.call.convener.as_str(),
            by: fixed "petition_by" as token_or_none = one.call.petition.map(|p| p.by.as_str()),
            asked: fixed "petition_asked" as int_or_none = one.call.petition.map(|p| p.asked),
            of: fixed "petition_of" as int_or_none = one.call.petition.map(|p| p.of),
            notice_on: fixed = one.call.notice_on,
            channels: fixed as channels = join_notice_channels(&one.call.channels),
            ad_hoc_reason: fixed = one.call.ad_hoc_reason.as_deref(),
            also_told: fixed = one.call.also_told,
            held_on: fixed = one.call.held_on,
            minute: fixed as int = one.call.minute,
            venue: fixed = one.call.venue.as_str(),
            agenda: fixed = one.call.agenda.as_str(),
        } => MeetingNoticeInput {
            convener,
            petition: match (by, asked, of) {
                (Some(by), Some(asked), Some(of)) => Some(Petition { by, asked, of }),
                (None, None, None) => None,
                _ => return Err(row.corrupt_error()),
            },
            notice_on, channels, ad_hoc_reason, also_told,
            accounts_on: None,
            held_on, minute, venue, agenda,
        },
        earliest: fixed "earliest_on",
        in_time: fixed,
        notice_rule: fixed as rule_or_none,
        accounts_rule: {} => None,
        convener_rule: fixed as rule_or_none,
        petition_rule: fixed as rule_or_none,
        created_at: fixed,
    }
    then {
        accounts_on: fixed = one.call.accounts_on,
        accounts_rule: fixed as rule_or_none = encode_rule_ref(one.accounts_rule.as_ref()),
    } => Self { call: MeetingNoticeInput { accounts_on, ..one.call }, accounts_rule, ..one }
}

impl Entity for MeetingNotice {
    type Id = ConvocationId;
    const SELECT_BY_ID: &str = sql!(
        MeetingNotice,
        "SELECT {c} FROM convocation c JOIN meeting e ON e.county_id = c.county_id AND e.id = c.meeting_id
             WHERE c.county_id = $1 AND c.id = $2"
    );
}

/// Lists a meeting's convocations (formal notices), oldest first. The last one is in effect.
pub fn list_by_meeting(tx: &mut Tx<'_>, meeting: MeetingId) -> Result<Vec<MeetingNotice>> {
    tx.fetch_all(
        sql!(
            MeetingNotice,
            "SELECT {c} FROM convocation c JOIN meeting e ON e.county_id = c.county_id AND e.id = c.meeting_id
             WHERE c.county_id = $1 AND c.meeting_id = $2 ORDER BY c.id LIMIT 100"
        ),
        args![meeting],
    )
}

/// Lists the convocations (meeting notices) of all meetings about a matter or the matters merged into it, oldest first.
pub fn list_by_matter(tx: &mut Tx<'_>, matter: MatterId) -> Result<Vec<MeetingNotice>> {
    tx.fetch_by_matter(
        matter_sql!(
            MeetingNotice,
            "SELECT {c} FROM convocation c JOIN meeting e ON e.county_id = c.county_id AND e.id = c.meeting_id
             WHERE c.county_id = $1 AND c.meeting_id IN
                 (SELECT l.meeting_id FROM meeting_matter l
                  WHERE l.county_id = $1 AND l.matter_id = $2)
             ORDER BY c.id LIMIT 500"
        ),
        matter,
        |has| has.meetings,
    )
}
