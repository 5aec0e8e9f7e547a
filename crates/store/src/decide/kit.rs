//! Queries for kits (one phone's session of the offline meeting app), and for the offline events and files that the
//! phones upload.

use crate::entity::{self, Entity, entity_table};
use crate::{FromRow, Result, RowReader, Tx, args, files, sql, wait};
use civic::decide::kit::jotting::{self, ReceivedOfflineEvent, UnparsedOfflineEvent};
use civic::decide::kit::{APPLIED_EVENT_RETENTION_DAYS, OfflineKit, PENDING_EVENT_RETENTION_DAYS};
use civic::id::{FileId, KitId, MeetingId, MotionId};
use civic::time::Day;

entity_table! {
    OfflineKit in "kit", |row, one| {
        id: fixed,
        meeting: fixed "meeting_id",
        place: fixed "place_id",
        keeper: fixed "account_id",
        role: fixed "post" as token,
        pass: fixed "pass_digest" as bytes,
        until: mutable "until_on",
        roll: mutable "roll_id",
        offset_taken: fixed,
        offset_sent: mutable,
        last: mutable "last_n" as int,
        upto: mutable as int,
        arrived: mutable as int,
        entered: mutable as int,
        over: mutable "is_over",
        lost_after: mutable as int_or_none,
        kept_as: mutable "kept_as_id",
        reason: mutable,
        taken_on: fixed,
    }
}

impl Entity for OfflineKit {
    type Id = KitId;
}

/// Lists a meeting's offline app sessions (kits) in the order they were downloaded.
pub fn list_by_meeting(tx: &mut Tx<'_>, meeting: MeetingId) -> Result<Vec<OfflineKit>> {
    tx.fetch_all(
        sql!(OfflineKit, "SELECT {} FROM kit WHERE county_id = $1 AND meeting_id = $2 ORDER BY id LIMIT 100"),
        args![meeting],
    )
}

/// Stores the offline events that a phone uploaded and returns its updated session (kit). The caller sets `last` and
/// `offset_sent`. Writes no audit log entry.
pub fn insert_offline_events(
    tx: &mut Tx<'_>,
    mut kit: OfflineKit,
    jottings: &[UnparsedOfflineEvent],
    today: Day,
) -> Result<OfflineKit> {
    for one in jottings {
        let new = tx.execute(
            sql!(
                "INSERT INTO jotting (county_id, kit_id, n, digest, body, entered, forget_on) VALUES ($1, $2, $3, $4, $5, $6, $7)
                 ON CONFLICT (county_id, kit_id, n, digest) DO NOTHING"
            ),
            args![kit.id, one.n, one.digest, one.body.as_str(), false, today.plus_days(PENDING_EVENT_RETENTION_DAYS)],
        )?;
        kit.arrived += u32::from(new > 0);
        kit.last = kit.last.max(one.n);
    }
    let later: Vec<(i64,)> = tx.fetch_all(
        sql!("SELECT DISTINCT n FROM jotting WHERE county_id = $1 AND kit_id = $2 AND n > $3 ORDER BY n LIMIT 10000"),
        args![kit.id, kit.upto],
    )?;
    for (n,) in later {
        kit.upto += u32::from(n == i64::from(kit.upto) + 1);
    }
    entity::update(tx, &kit)?;
    wait::replace_pending_tasks(tx, &kit)?;
    Ok(kit)
}

impl FromRow for ReceivedOfflineEvent {
    const TABLE: &'static str = "jotting";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self {
            n: row.get_int()?,
            digest: row.get_byte_array()?,
            read: row.get::<Option<String>>()?.and_then(|body| jotting::parse_offline_event(&body)),
            entered: row.get()?,
            became: row.get()?,
        })
    }
}

pub fn list_offline_events(tx: &mut Tx<'_>, kit: KitId) -> Result<Vec<ReceivedOfflineEvent>> {
    tx.fetch_all(
        sql!(
            "SELECT n, digest, body, entered, motion_id FROM jotting WHERE county_id = $1 AND kit_id = $2
             ORDER BY n, digest LIMIT 30000"
        ),
        args![kit],
    )
}

/// Records which motion an offline event created, so that later events can refer to the motion by the phone's key.
pub fn link_offline_event_to_motion(tx: &mut Tx<'_>, kit: KitId, n: u32, motion: MotionId) -> Result<()> {
    let statement = sql!("UPDATE jotting SET motion_id = $4 WHERE county_id = $1 AND kit_id = $2 AND n = $3");
    tx.execute(statement, args![kit, n, motion]).map(drop)
}

#[derive(Clone, Copy, Debug)]
pub struct OfflineKitFile {
    /// The digest that the phone sent. It differs from that of the stored bytes, which were sanitised.
    pub sha256: [u8; 32],
    /// `None` once the file was applied to the meeting or deleted.
    pub file: Option<FileId>,
}

impl FromRow for OfflineKitFile {
    const TABLE: &'static str = "kit_file";
    fn from_row(row: &mut RowReader<'_>) -> Result<Self> {
        Ok(Self { sha256: row.get_byte_array()?, file: row.get()? })
    }
}

pub fn list_files(tx: &mut Tx<'_>, kit: KitId) -> Result<Vec<OfflineKitFile>> {
    tx.fetch_all(
        sql!("SELECT sha256, file_id FROM kit_file WHERE county_id = $1 AND kit_id = $2 ORDER BY sha256 LIMIT 100"),
        args![kit],
    )
}

/// Links an already stored file to an offline app session (kit).
pub fn insert_file(tx: &mut Tx<'_>, kit: KitId, sha256: [u8; 32], file: FileId, today: Day) -> Result<()> {
    tx.execute_one(
        sql!("INSERT INTO kit_file (county_id, kit_id, sha256, file_id, forget_on) VALUES ($1, $2, $3, $4, $5)"),
        args![kit, sha256, file, today.plus_days(PENDING_EVENT_RETENTION_DAYS)],
    )
}

fn delete_file(tx: &mut Tx<'_>, kit: KitId, file: FileId) -> Result<()> {
    tx.execute(
        sql!(
            "UPDATE kit_file SET file_id = NULL, forget_on = NULL WHERE county_id = $1 AND kit_id = $2 AND file_id = $3"
        ),
        args![kit, file],
    )?;
    files::delete(tx, file)
}

/// Marks all offline events of a phone's session as applied to the meeting, and deletes the session's file rows. The
/// discussion points have their own rows for these files.
pub fn mark_offline_events_applied(tx: &mut Tx<'_>, kit: KitId, today: Day) -> Result<()> {
    tx.execute(
        sql!("UPDATE jotting SET entered = $3, forget_on = $4 WHERE county_id = $1 AND kit_id = $2 AND NOT entered"),
        args![kit, true, today.plus_days(APPLIED_EVENT_RETENTION_DAYS)],
    )?;
    for file in list_files(tx, kit)?.into_iter().filter_map(|one| one.file) {
        delete_file(tx, kit, file)?;
    }
    Ok(())
}

/// Deletes the expired texts and files of offline events, and returns how many. Serial numbers and digests are kept.
pub fn delete_expired_texts_and_files(tx: &mut Tx<'_>, today: Day) -> Result<u64> {
    let mut gone = tx.execute(
        sql!("UPDATE jotting SET body = NULL, forget_on = NULL WHERE county_id = $1 AND forget_on < $2"),
        args![today],
    )?;
    let old: Vec<(KitId, FileId)> = tx.fetch_all(
        sql!(
            "SELECT kit_id, file_id FROM kit_file WHERE county_id = $1 AND forget_on < $2 ORDER BY forget_on LIMIT 500"
        ),
        args![today],
    )?;
    for (kit, file) in old {
        delete_file(tx, kit, file)?;
        gone += 1;
    }
    Ok(gone)
}
