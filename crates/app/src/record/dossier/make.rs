//! Builds a dossier (a matter's verifiable archive) in two steps: first its contents, then the hash chain proof (seal),
//! once the archive's own audit log entry is in the chain.

use super::index;
use crate::blocking::run_blocking;
use crate::lifecycle::matter::timeline::load_timeline_without_auth_check;
use crate::{App, Error, Locale, OrRefuse, Result};
use bytes::Bytes;
use civic::hex::encode_hex;
use civic::id::{DossierId, MatterId};
use civic::lifecycle::code::PublicNumber;
use civic::people::place::format_full_place_name;
use civic::people::standing::StaffRole;
use civic::record::AuditVerb;
use civic::record::dossier::{
    ABOUT_FILE, AUDIT_LOG_FILE, AttachmentKind, CHECKSUMS_FILE, CURRENT_DOSSIER_FORMAT, Dossier, DossierRefusal,
    ENTITIES_FILE, FILES_DIR, INDEX_FILE, RULES_DIR, SEAL_FILE, check_can_create_dossier,
};
use civic::rules::Pack;
use paper::archive::InMemoryZipArchive;
use serde_json::{Value as Json, json};
use sha2::{Digest, Sha256};
use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::io::ErrorKind;
use store::files::FileStore;
use store::lifecycle::matter;
use store::people::county::County;
use store::record::dossier::{self, DossierAttachment};
use store::record::seal;
use store::{Error as StoreError, UnitOfWork};
use tokio::sync::Semaphore;

/// Allows one archive build at a time, because a build holds its photos in memory.
static ARCHIVE_BUILD_SEMAPHORE: Semaphore = Semaphore::const_new(1);
/// Maximum bytes of photos and scanned documents in one archive. Files beyond the limit are left out and listed with
/// their digest.
const ATTACHMENT_BYTES_MAX: i64 = 200 * 1024 * 1024;
/// Maximum attempts to add pending audit log entries to the hash chain; other processes may be adding them at the same
/// time.
const SEAL_ATTEMPTS_MAX: usize = 20;

/// A built archive whose audit log entry is not written yet.
#[derive(Clone, Debug)]
pub struct UnrecordedDossier {
    /// The dossier row that the audit log entry will describe.
    pub dossier: Dossier,
    /// The matter and the matters merged into it.
    matters: Vec<MatterId>,
    /// The number of audit log entries that referenced the archived matters when their data was read.
    named: i64,
}

/// Adds pending audit log entries to the hash chain, so that an archive contains only chained entries.
pub(crate) async fn seal_pending_audit_entries(app: &App, county: &County) -> Result<()> {
    for _ in 0..SEAL_ATTEMPTS_MAX {
        if !app.db().read(county.id, |tx| seal::has_unsealed_entries(tx).map_err(Error::from)).await? {
            return Ok(());
        }
        match app.db().write(county.id, seal::seal_pending).await {
            Ok(_) | Err(StoreError::Clash) => {}
            Err(error) => return Err(error.into()),
        }
    }
    Err(Error::Store(StoreError::Busy))
}

/// Builds a matter's archive without its hash chain proof (seal), and keeps it in the file store for some days.
/// `papers` selects the kinds of signed document to include.
pub async fn build_dossier(
    app: &App,
    county: &County,
    number: &PublicNumber,
    (role, papers): (Option<StaffRole>, &[AttachmentKind]),
    w: &Locale,
) -> Result<UnrecordedDossier> {
    let _turn = ARCHIVE_BUILD_SEMAPHORE.acquire().await.map_err(|error| Error::Internal(error.to_string()))?;
    seal_pending_audit_entries(app, county).await?;
    let now = app.now();
    let today = App::county_time_zone(county).local_day_of(now);

    let (of, words) = (number.clone(), w.clone());
    let read = app.db().read(county.id, move |tx| {
        let own = matter::get_by_number(tx, &of)?;
        let mut matters = vec![own.id];
        matters.extend(matter::list_merged_into(tx, own.id)?.iter().map(|merged| merged.id));
        let named = dossier::count_entries(tx, &matters)?;
        check_can_create_dossier(&own, named).refuse()?;
        // `None` means that a new audit log entry was written and is not yet in the hash chain.
        let mut collected = dossier::collect_dossier_contents(tx, &matters)?.ok_or(DossierRefusal::Moved).refuse()?;
        index::name_current_keepers(tx, &mut collected, today, &words)?;
        Ok::<_, Error>((own, matters, named, collected))
    });
    let (own, matters, named, collected) = read.await?;
    let told = load_timeline_without_auth_check(app, county, &number.to_string(), w).await?;
    let (folder, files, wanted) = (app.setup().files.clone(), collected.files.clone(), papers.to_vec());
    let chosen = run_blocking(move || Ok::<_, Error>(select_files_for_archive(&folder, files, &wanted))).await?;
    let about = json!({
        "county": { "code": county.division_code, "id": county.id.to_string(), "name": county.name },
        "files": chosen.iter().map(AttachmentSelection::to_json).collect::<Vec<_>>(),
        "format": CURRENT_DOSSIER_FORMAT,
        "language": w.lang.tag(),
        "made_on": today.to_string(),
        "matter": {
            "id": own.id.to_string(),
            "merged": told.under.iter().map(ToString::to_string).collect::<Vec<_>>(),
            "number": number.to_string(),
            "place": format_full_place_name(&told.ancestors),
            "title": own.title,
        },
        "program": env!("CARGO_PKG_VERSION"),
    });
    let rules = app.refresh_rules(county.id).await?;
    let index = index::render_index_page(app, county, &rules, (&told, &collected, &chosen), today, w)?;
    let mut texts = vec![
        (INDEX_FILE.to_owned(), index.into_bytes()),
        (ABOUT_FILE.to_owned(), to_pretty_json(&about)?.into_bytes()),
        (AUDIT_LOG_FILE.to_owned(), collected.record.into_bytes()),
        (ENTITIES_FILE.to_owned(), collected.things.into_bytes()),
    ];
    let cited = |pack: &&Pack| collected.rules.iter().any(|rule| rule.digest == pack.digest);
    let packs = rules.packs().iter().filter(cited);
    texts.extend(packs.map(|pack| (rule_pack_path(pack), pack.text.as_bytes().to_vec())));
    let folder = app.setup().files.clone();
    let (body, sums) = run_blocking(move || {
        let mut archive = InMemoryZipArchive::default();
        let mut sums = String::new();
        for (name, bytes) in &texts {
            let _ = writeln!(sums, "{}  {name}", encode_hex(&Sha256::digest(bytes)));
            archive.add_entry(name, bytes, true)?;
        }
        let parts: BTreeMap<String, [u8; 32]> =
            chosen.iter().filter_map(|one| Some((one.part.clone().ok()?, one.named.file.digest))).collect();
        for (name, digest) in parts {
            let bytes = folder.read(&digest)?;
            let _ = writeln!(sums, "{}  {name}", encode_hex(&digest));
            archive.add_entry(&name, &bytes, false)?;
        }
        archive.add_entry(CHECKSUMS_FILE, sums.as_bytes(), true)?;
        let body = folder.save(&archive.finish()?)?;
        Ok::<_, std::io::Error>((body, <[u8; 32]>::from(Sha256::digest(&sums))))
    })
    .await?;
    let dossier = Dossier {
        id: DossierId::generate(now, &mut app.entropy()),
        matter: own.id,
        entries: collected.entries,
        sums,
        body,
        papers: !papers.is_empty(),
        role,
        taken_on: today,
        recorded_at: now,
    };
    Ok(UnrecordedDossier { dossier, matters, named })
}

/// Path of a rule pack's text inside the archive.
pub(super) fn rule_pack_path(pack: &Pack) -> String {
    format!("{RULES_DIR}{}-{}.toml", pack.name, pack.version)
}

fn to_pretty_json(json: &Json) -> Result<String> {
    serde_json::to_string_pretty(json).map(|text| text + "\n").map_err(|error| Error::Internal(error.to_string()))
}

/// Why a photo or scanned document is left out of the archive. Its digest is still listed, so that a copy can be
/// verified.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum FileOmissionReason {
    /// The file shows names and signatures, and the user did not request it or may not see it.
    Signed,
    /// The archive would be too large.
    Large,
    /// The file is missing or damaged on disk.
    Damaged,
}

/// A photo or scanned document, with its path in the archive or the reason it is left out.
pub(super) struct AttachmentSelection {
    pub(super) named: DossierAttachment,
    pub(super) part: std::result::Result<String, FileOmissionReason>,
}

impl AttachmentSelection {
    fn to_json(&self) -> Json {
        let left_out = self.part.as_ref().err().map(|why| match why {
            FileOmissionReason::Signed => "signed",
            FileOmissionReason::Large => "large",
            FileOmissionReason::Damaged => "damaged",
        });
        json!({
            "id": self.named.file.id.to_string(),
            "left_out": left_out,
            "part": self.part.as_ref().ok(),
            "sha256": encode_hex(&self.named.file.digest),
            "signed_paper": self.named.shows != AttachmentKind::Place,
        })
    }
}

/// Decides for each file whether it goes into the archive.
fn select_files_for_archive(
    folder: &FileStore,
    files: Vec<DossierAttachment>,
    papers: &[AttachmentKind],
) -> Vec<AttachmentSelection> {
    let mut left = ATTACHMENT_BYTES_MAX;
    let mut part = |named: &DossierAttachment| {
        let file = &named.file;
        if named.shows != AttachmentKind::Place && !papers.contains(&named.shows) {
            return Err(FileOmissionReason::Signed);
        }
        if file.bytes_len > left {
            return Err(FileOmissionReason::Large);
        }
        folder.read(&file.digest).map_err(|_| FileOmissionReason::Damaged)?;
        left -= file.bytes_len;
        let name: String = encode_hex(&file.digest).chars().take(16).collect();
        let end = file.media_type.rsplit_once('/').map_or("bin", |(_, end)| end);
        Ok(format!("{FILES_DIR}{name}.{}", if end == "jpeg" { "jpg" } else { end }))
    };
    files.into_iter().map(|named| AttachmentSelection { part: part(&named), named }).collect()
}

/// Writes the dossier and its audit log entry. Fails if the matter changed since it was read.
pub fn save_dossier_with_audit_entry(uow: &mut UnitOfWork<'_, '_>, made: &UnrecordedDossier) -> Result<()> {
    if dossier::count_entries(uow.tx, &made.matters)? != made.named {
        return Err(Error::refused(&DossierRefusal::Moved));
    }
    uow.now = made.dossier.recorded_at;
    Ok(uow.insert(&made.dossier, AuditVerb::Create)?)
}

/// Adds the hash chain proof (seal) to the stored archive and returns the archive's bytes.
pub async fn seal_and_read_archive(app: &App, county: &County, dossier: &Dossier) -> Result<Bytes> {
    seal_pending_audit_entries(app, county).await?;
    let (id, digest) = (dossier.id, dossier.body);
    let line =
        app.db().read(county.id, move |tx| dossier::find_seal_and_export_line(tx, id).map_err(Error::from)).await?;
    let (_, line) = line.ok_or(Error::Store(StoreError::Busy))?;
    let line: Json = serde_json::from_str(&line).map_err(|error| Error::Internal(error.to_string()))?;
    let seal = to_pretty_json(&json!({ "entry": line, "format": CURRENT_DOSSIER_FORMAT }))?;
    let folder = app.setup().files.clone();
    let finished = move || {
        let mut archive = InMemoryZipArchive::open_for_appending(folder.read(&digest)?)?;
        archive.add_entry(SEAL_FILE, seal.as_bytes(), true)?;
        archive.finish()
    };
    match run_blocking(move || Ok::<_, Error>(finished())).await? {
        Ok(bytes) => Ok(bytes.into()),
        // The periodic cleanup has deleted the expired archive.
        Err(error) if error.kind() == ErrorKind::NotFound => Err(Error::refused(&DossierRefusal::Gone)),
        Err(error) => Err(error.into()),
    }
}
