//! Queries for the answers to residents' requests (needs), and for their delivery.

use crate::entity::{Entity, entity_table};
use crate::people::place::read_short_name;
use crate::{FromRow, Result, RowReader, Tx, UnitOfWork, args, sql};
use civic::id::{AnswerId, NeedId, PlaceId};
use civic::intake::answer::{AnswerDelivery, AnswerDeliveryState, ReplyChannel};
use civic::intake::need::Need;
use civic::record::AuditVerb;
use civic::token::StrEnum;
use uuid::Uuid;

entity_table! {
    AnswerDelivery in "answer", |row, one| {
        id: fixed,
        need: fixed "need_id",
        matter: fixed "matter_id",
        channel: mutable as token,
        state: mutable as token,
        answered: mutable "answered_on",
        day: mutable,
        by: mutable "by_id",
        version: fixed,
    }
}

impl Entity for AnswerDelivery {
    type Id = AnswerId;
    const VERSION: Option<fn(&mut Self) -> &mut i64> = Some(|one| &mut one.version);
}

pub fn find_by_need(tx: &mut Tx<'_>, need: NeedId) -> Result<Option<AnswerDelivery>> {
    tx.fetch_optional(sql!(AnswerDelivery, "SELECT {} FROM answer WHERE county_id = $1 AND need_id = $2"), args![need])
}

/// Stores a prepared answer and returns it as stored. A second answer to the same need reuses the row of the first.
pub fn upsert(uow: &mut UnitOfWork<'_, '_>, one: AnswerDelivery) -> Result<AnswerDelivery> {
    match find_by_need(uow.tx, one.need)? {
        Some(old) => uow.update(&AnswerDelivery { id: old.id, version: old.version, ..one }, AuditVerb::Change),
        None => uow.insert(&one, AuditVerb::Create).map(|()| one),
    }
}

/// An answer that awaits manual delivery, with its need.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ListedAnswer {
    pub answer: AnswerDelivery,
    pub need: Need,
    /// The name of the need's place.
    pub place_name: String,
    /// The title of the matter (or of its merge target), once it is public.
    pub title: Option<String>,
    /// The matter's public number.
    pub number: Option<String>,
}

impl FromRow for ListedAnswer {
    const TABLE: &'static str = "answer";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        let (answer, need) = (AnswerDelivery::from_row(row)?, Need::from_row(row)?);
        Ok(Self { answer, need, place_name: read_short_name(row)?, title: row.get()?, number: row.get()? })
    }
}

/// Lists the answers in a hamlet, village or township that staff must deliver, oldest first, starting after the id
/// `after`. Includes SMS answers that failed or have no phone number left. Excludes erased residents, whose chosen
/// channel is erased with them.
pub fn list_undelivered(
    tx: &mut Tx<'_>,
    place: PlaceId,
    after: Option<AnswerId>,
    rows_max: u32,
) -> Result<Vec<ListedAnswer>> {
    tx.fetch_all(
        sql!(Need, "SELECT a.id, a.need_id, a.matter_id, a.channel, a.state, a.answered_on, a.day, a.by_id, a.version, {n}, p.name, l.title, l.number
             FROM answer a JOIN need n ON n.county_id = a.county_id AND n.id = a.need_id
                 JOIN place p ON p.county_id = n.county_id AND p.id = n.place_id
                 JOIN matter m ON m.county_id = n.county_id AND m.id = n.matter_id
                 JOIN matter l ON l.county_id = m.county_id AND l.id = COALESCE(m.merged_into, m.id)
             WHERE a.county_id = $1 AND (n.place_id = $2 OR n.village_id = $2 OR n.township_id = $2) AND n.desk = 'village'
                 AND (a.state = $3 OR (a.state = $4 AND (a.channel <> $5 OR n.phone IS NULL)))
                 AND a.channel = n.reply_channel AND a.id > $6
             ORDER BY a.id LIMIT $7"
        ),
        args![
            place,
            AnswerDeliveryState::Failed.as_str(),
            AnswerDeliveryState::Waiting.as_str(),
            ReplyChannel::Sms.as_str(),
            after.map_or(Uuid::nil(), |id| id.uuid()),
            rows_max
        ],
    )
}

/// Erases the phone number of an answered need, if any. The resident gave it only to receive the answer.
pub fn erase_need_phone_number(uow: &mut UnitOfWork<'_, '_>, need: NeedId) -> Result<()> {
    let old = uow.get(need)?;
    if old.phone.is_some() {
        uow.save_with_erased_fields(&old.without_phone(), &["phone"])?;
    }
    Ok(())
}

/// Records the result of sending an answer by SMS; `taken` means that it was accepted. Does nothing if the answer was
/// delivered meanwhile, so the worker can safely run it twice.
pub fn record_sms_outcome(uow: &mut UnitOfWork<'_, '_>, id: AnswerId, taken: bool) -> Result<()> {
    // The answer may have been taken back while its message was under way.
    let old = match uow.get(id) {
        Err(crate::Error::Missing) => return Ok(()),
        found => found?,
    };
    let Ok(new) = (if taken { old.mark_sms_sent(uow.today) } else { old.mark_sms_failed(uow.today) }) else {
        return Ok(());
    };

    uow.write_delivery_beside_step(&old, |uow| {
        uow.update(&new, AuditVerb::Deliver)?;
        if taken { erase_need_phone_number(uow, new.need) } else { Ok(()) }
    })
}
