//! Convocations.

use super::meeting::matters;
use crate::kept::{Field, Kept, fixed, joined};
use crate::{FromRow, Reader, Result, Tx, args, sql};
use civic::decide::convocation::{Call, Convocation, Petition, channels_parse, channels_word};
use civic::id::{ConvocationId, MatterId, MeetingId};
use civic::rules::RuleRef;
use civic::token::Token;

/// The next column as the rule that a decision kept, or NULL.
pub(crate) fn rule_or_none(row: &mut Reader<'_>) -> Result<Option<RuleRef>> {
    let word: Option<String> = row.get()?;
    word.map(|word| RuleRef::parse(&word).ok_or_else(|| row.corrupt())).transpose()
}

/// The next column as the rule that a decision kept.
pub(crate) fn rule(row: &mut Reader<'_>) -> Result<RuleRef> {
    rule_or_none(row)?.ok_or_else(|| row.corrupt())
}

/// A rule as it stands in a column.
pub(super) fn rule_word(rule: Option<&RuleRef>) -> Option<String> {
    rule.map(RuleRef::to_string)
}

impl FromRow for Convocation {
    const TABLE: &'static str = "convocation";
    fn from_row(row: &mut Reader<'_>) -> Result<Self> {
        let (id, meeting, matters) = (row.get()?, row.get()?, matters(row)?);
        let convener = row.token()?;
        let by = row.token_or_none()?;
        let (asked, of) = (row.int_or_none()?, row.int_or_none()?);
        let petition = match (by, asked, of) {
            (Some(by), Some(asked), Some(of)) => Some(Petition { by, asked, of }),
            (None, None, None) => None,
            _ => return Err(row.corrupt()),
        };
        let notice_on = row.get()?;
        let channels: String = row.get()?;
        let channels = channels_parse(&channels).ok_or_else(|| row.corrupt())?;
        let call = Call {
            convener,
            petition,
            notice_on,
            channels,
            ad_hoc_reason: row.get()?,
            also_told: row.get()?,
            accounts_on: None,
            held_on: row.get()?,
            minute: row.int()?,
            venue: row.get()?,
            agenda: row.get()?,
        };
        let made = Self {
            id,
            meeting,
            matters,
            call,
            earliest: row.get()?,
            in_time: row.get()?,
            notice_rule: rule_or_none(row)?,
            accounts_rule: None,
            convener_rule: rule_or_none(row)?,
            petition_rule: rule_or_none(row)?,
            created_at: row.get()?,
        };
        let accounts_on = row.get()?;
        Ok(Self { call: Call { accounts_on, ..made.call }, accounts_rule: rule_or_none(row)?, ..made })
    }
}

impl Kept for Convocation {
    type Id = ConvocationId;
    const FIELDS: &[Field<Self>] = &[
        fixed("id", |one| one.id.into()),
        fixed("meeting_id", |one| one.meeting.into()),
        joined("e.matter_ids"),
        fixed("convener", |one| one.call.convener.as_str().into()),
        fixed("petition_by", |one| one.call.petition.map(|p| p.by.as_str()).into()),
        fixed("petition_asked", |one| one.call.petition.map(|p| p.asked).into()),
        fixed("petition_of", |one| one.call.petition.map(|p| p.of).into()),
        fixed("notice_on", |one| one.call.notice_on.into()),
        fixed("channels", |one| channels_word(&one.call.channels).into()),
        fixed("ad_hoc_reason", |one| one.call.ad_hoc_reason.as_deref().into()),
        fixed("also_told", |one| one.call.also_told.into()),
        fixed("held_on", |one| one.call.held_on.into()),
        fixed("minute", |one| one.call.minute.into()),
        fixed("venue", |one| one.call.venue.as_str().into()),
        fixed("agenda", |one| one.call.agenda.as_str().into()),
        fixed("earliest_on", |one| one.earliest.into()),
        fixed("in_time", |one| one.in_time.into()),
        fixed("notice_rule", |one| rule_word(one.notice_rule.as_ref()).into()),
        fixed("convener_rule", |one| rule_word(one.convener_rule.as_ref()).into()),
        fixed("petition_rule", |one| rule_word(one.petition_rule.as_ref()).into()),
        fixed("created_at", |one| one.created_at.into()),
        fixed("accounts_on", |one| one.call.accounts_on.into()),
        fixed("accounts_rule", |one| rule_word(one.accounts_rule.as_ref()).into()),
    ];
    const BY_ID: &str = sql!(
        Convocation,
        "SELECT {c} FROM convocation c JOIN meeting e ON e.county_id = c.county_id AND e.id = c.meeting_id
             WHERE c.county_id = $1 AND c.id = $2"
    );
}

/// The calls of a meeting, oldest first; the last one holds.
pub fn of_meeting(tx: &mut Tx<'_>, meeting: MeetingId) -> Result<Vec<Convocation>> {
    tx.all(
        sql!(
            Convocation,
            "SELECT {c} FROM convocation c JOIN meeting e ON e.county_id = c.county_id AND e.id = c.meeting_id
             WHERE c.county_id = $1 AND c.meeting_id = $2 ORDER BY c.id LIMIT 100"
        ),
        args![meeting],
    )
}

/// The calls of all meetings that hear a matter or one merged into it, oldest first.
pub fn of_matter(tx: &mut Tx<'_>, matter: MatterId) -> Result<Vec<Convocation>> {
    tx.all(
        sql!(Convocation, "SELECT {c} FROM convocation c JOIN meeting e ON e.county_id = c.county_id AND e.id = c.meeting_id
             WHERE c.county_id = $1 AND c.meeting_id IN
                 (SELECT l.meeting_id FROM meeting_matter l JOIN matter m ON m.county_id = l.county_id AND m.id = l.matter_id
                  WHERE l.county_id = $1 AND (m.id = $2 OR m.merged_into = $2))
             ORDER BY c.id LIMIT 500"
        ),
        args![matter],
    )
}
