//! Writes an audit bundle (a zip export of cash books) to a file, one part at a time. All functions here block.

use super::controls;
use super::rows::{self, AuditBundleRow, CashbookBalanceSummary};
use crate::export::{IntoCell, format_csv_line};
use crate::stylesheet::stylesheet_css;
use crate::{App, Error, Locale, Result};
use askama::Template;
use civic::cash::audit_bundle::{
    AuditBundle, AuditBundleListKind, AuditBundleRefusal, BALANCES_FILE, BUNDLE_FORMAT, SCANNED_DOCUMENTS_FOLDER,
};
use civic::cash::period::Period;
use civic::hex::encode_hex;
use civic::id::{AuditBundleId, PlaceId};
use civic::people::standing::StaffRole;
use civic::record::dossier::{ABOUT_FILE, CHECKSUMS_FILE, INDEX_FILE, SEAL_FILE};
use importers::audit_bundle::format_row_proof;
use paper::archive::StreamingZipArchive;
use paper::sheet::SheetCell;
use serde_json::json;
use sha2::{Digest, Sha256};
use std::collections::BTreeSet;
use std::fmt::Write as _;
use std::io::{BufWriter, Write};
use store::files::{FileRow, FileStore, TemporaryFile};
use store::people::county::County;
use store::record::{export, seal};
use store::{Error as StoreError, Tx};

/// The maximum number and total bytes of scanned documents in one archive, because a zip file's directory is held in
/// memory. Further documents are listed by digest only.
const SCAN_COUNT_AND_BYTES_MAX: (usize, i64) = (20_000, 8 << 30);
/// The maximum attempts to read rows while concurrent writes change them.
const READ_ATTEMPTS_MAX: usize = 20;

/// The archive being written, and the checksums of its parts.
struct AuditArchiveBuilder {
    archive: StreamingZipArchive<BufWriter<std::fs::File>>,
    sums: String,
    papers: BTreeSet<[u8; 32]>,
    papers_bytes: i64,
    left_out: i64,
}

impl AuditArchiveBuilder {
    fn add_file(&mut self, name: &str, bytes: &[u8], packed: bool) -> Result<()> {
        let _ = writeln!(self.sums, "{}  {name}", encode_hex(&Sha256::digest(bytes)));
        self.archive.start_entry(name, packed)?;
        Ok(self.archive.write_all(bytes)?)
    }

    /// Adds a scanned document unless it is a duplicate, over the limit, or damaged on disk. Always returns its name.
    fn add_scanned_document(&mut self, folder: &FileStore, file: &FileRow) -> Result<String> {
        let end = file.media_type.rsplit_once('/').map_or("bin", |(_, end)| end);
        let name = format!(
            "{SCANNED_DOCUMENTS_FOLDER}{}.{}",
            encode_hex(&file.digest),
            if end == "jpeg" { "jpg" } else { end }
        );
        if self.papers.contains(&file.digest) {
            return Ok(name);
        }
        let fits = self.papers.len() < SCAN_COUNT_AND_BYTES_MAX.0
            && self.papers_bytes + file.bytes_len <= SCAN_COUNT_AND_BYTES_MAX.1;
        match fits.then(|| folder.read(&file.digest)) {
            Some(Ok(bytes)) => {
                self.add_file(&name, &bytes, false)?;
                self.papers.insert(file.digest);
                self.papers_bytes += file.bytes_len;
            }
            _ => self.left_out += 1,
        }
        Ok(name)
    }
}

/// The progress of writing one list.
struct BundleListWriter {
    list: AuditBundleListKind,
    rows: u32,
    parts: u32,
}

impl BundleListWriter {
    /// Writes the next part of the list, with its scanned documents. Returns the part's name and a description of its
    /// rows.
    fn write_next_part_file(
        &mut self,
        parts: &mut AuditArchiveBuilder,
        folder: &FileStore,
        rows: Vec<AuditBundleRow>,
        w: &Locale,
    ) -> Result<(String, String)> {
        let first = self.rows + 1;
        let (mut text, mut proofs) = (format_csv_header(&rows::build_list_header(self.list, w)), String::new());
        for AuditBundleRow { mut cells, papers, proof: entry } in rows {
            self.rows += 1;
            cells.insert(0, self.rows.into_cell());
            if self.list == AuditBundleListKind::Bills {
                let names =
                    papers.iter().map(|file| parts.add_scanned_document(folder, file)).collect::<Result<Vec<_>>>()?;
                cells.push(names.join(" ").into_cell());
            }
            let line = format_csv_line(&cells);
            let _ = writeln!(proofs, "{}", format_row_proof(self.rows, &line, &entry.line, &entry.differs));
            let _ = writeln!(text, "{line}");
        }
        self.parts += 1;
        let (name, proofs_name) = self.list.part_file_names(self.parts);
        parts.add_file(&name, text.as_bytes(), true)?;
        parts.add_file(&proofs_name, proofs.as_bytes(), true)?;
        Ok((name, w.t3("audit-bundle-part", "list", w.enum_label(self.list), "first", first, "last", self.rows)))
    }
}

/// The first line of a CSV file. Its byte order mark makes spreadsheets read UTF-8.
fn format_csv_header(names: &[String]) -> String {
    format!("\u{feff}{}\n", format_csv_line(&names.iter().cloned().map(SheetCell::Text).collect::<Vec<_>>()))
}

/// Adds all pending audit log entries to the hash chain.
fn seal_pending_audit_entries(app: &App, county: &County) -> Result<()> {
    loop {
        match app.db().write_blocking(county.id, seal::seal_pending) {
            Ok(sealed) if i64::try_from(sealed).is_ok_and(|sealed| sealed < seal::SEAL_BATCH_MAX) => return Ok(()),
            Ok(_) | Err(StoreError::Clash) => {}
            Err(error) => return Err(error.into()),
        }
    }
}

/// Runs `read`. If it returns `None` because an audit log entry is not yet in the hash chain, adds the pending entries
/// to the chain and retries.
fn read_with_audit_log_sealed<T, F>(app: &App, county: &County, read: F) -> Result<T>
where
    T: Send + 'static,
    F: Fn(&mut Tx<'_>) -> Result<Option<T>> + Clone + Send + 'static,
{
    for _ in 0..READ_ATTEMPTS_MAX {
        if let Some(read) = app.db().read_blocking(county.id, read.clone())? {
            return Ok(read);
        }
        seal_pending_audit_entries(app, county)?;
    }
    Err(Error::Store(StoreError::Busy))
}

struct CashbookIndexSection {
    name: String,
    /// A sentence that states the cash book's opening and closing balance.
    sums: String,
    /// Name and description of each part.
    parts: Vec<(String, String)>,
}

#[derive(Template)]
#[template(path = "cash/audit_bundle/index.html")]
struct BundleIndexPage<'a> {
    w: &'a Locale,
    style: String,
    title: String,
    about: Vec<String>,
    books: Vec<CashbookIndexSection>,
}

/// An archive that still lacks its seal (the proof from the audit log's hash chain). Dropping it removes its file.
pub struct UnsealedBundle {
    /// The bundle's database row. Save it in a unit of work, then call `finish`.
    pub bundle: AuditBundle,
    archive: StreamingZipArchive<BufWriter<std::fs::File>>,
    draft: TemporaryFile,
}

/// Writes the archive for the cash books of a place and its descendants, without the final hash chain proof (seal).
/// `role` is the creator's staff role.
///
/// # Errors
///
/// The place has no cash book, or the journal has more than `rows_max` rows.
pub fn write_unsealed_bundle(
    app: &App,
    county: &County,
    (place, period): (PlaceId, Period),
    (role, rows_max): (Option<StaffRole>, u32),
    w: &Locale,
) -> Result<UnsealedBundle> {
    seal_pending_audit_entries(app, county)?;
    let read = move |tx: &mut Tx<'_>| {
        Ok::<_, Error>((tx.get(place)?, export::find_chain_head(tx)?, store::cash::export::list_book_ids(tx, place)?))
    };
    let (own, head, books) = app.db().read_blocking(county.id, read)?;
    if books.is_empty() {
        return Err(Error::refused(&AuditBundleRefusal::NoBook));
    }
    let folder = &app.setup().files;
    let (draft, file) = folder.create_temporary_file()?;
    let archive = StreamingZipArchive::new(BufWriter::new(file));
    let mut parts =
        AuditArchiveBuilder { archive, sums: String::new(), papers: BTreeSet::new(), papers_bytes: 0, left_out: 0 };
    let mut lists = [AuditBundleListKind::Journal, AuditBundleListKind::Bills].map(|list| BundleListWriter {
        list,
        rows: 0,
        parts: 0,
    });
    let (mut balances, mut views) = (format_csv_header(&rows::build_balances_header(w)), Vec::new());
    let mut checks = controls::FILES
        .map(|(.., keys)| format_csv_header(&crate::cash::export::header_from_translation_keys(keys, w)));
    for book in books.iter().copied() {
        let (mut names, mut turnover) = (Vec::new(), rows::AccountAndFundTotals::default());
        for written in &mut lists {
            let mut next = Some(0);
            while let Some(after) = next {
                let (list, words) = (written.list, w.clone());
                let page = read_with_audit_log_sealed(app, county, move |tx| {
                    rows::read_next_row_batch(tx, book, list, period, after, &words)
                })?;
                turnover.add_movements(&page.moved);
                next = page.next;
                if !page.rows.is_empty() {
                    names.push(written.write_next_part_file(&mut parts, folder, page.rows, w)?);
                }
                if written.rows > rows_max {
                    return Err(Error::refused(&AuditBundleRefusal::TooLarge { max: rows_max }));
                }
            }
        }
        let words = w.clone();
        let CashbookBalanceSummary { name, lines, sums } =
            app.db().read_blocking(county.id, move |tx| turnover.clone().into_summary(tx, book, period, &words))?;
        balances.extend(lines.iter().map(|line| format_csv_line(line) + "\n"));
        let words = w.clone();
        let found = app.db().read_blocking(county.id, move |tx| controls::list_rows(tx, book, period, &words))?;
        checks
            .iter_mut()
            .zip(found)
            .for_each(|(text, rows)| text.extend(rows.iter().map(|row| format_csv_line(row) + "\n")));
        names.extend(controls::FILES.map(|(file, title, _)| (file.to_owned(), w.t(title))));
        views.push(CashbookIndexSection { name, sums, parts: names });
    }
    parts.add_file(BALANCES_FILE, balances.as_bytes(), true)?;
    controls::FILES
        .iter()
        .zip(checks)
        .try_for_each(|((file, ..), text)| parts.add_file(file, text.as_bytes(), true))?;
    let (now, [movements, bills]) = (app.now(), lists.map(|written| written.rows));
    let (id, today) =
        (AuditBundleId::generate(now, &mut app.entropy()), App::county_time_zone(county).local_day_of(now));
    let about = json!({
        "begun_at_entry": head.map_or(0, |(seq, _)| seq),
        "books": books.iter().zip(&views).map(|(id, view)| json!({ "id": id.to_string(), "name": view.name })).collect::<Vec<_>>(),
        "county": { "code": county.division_code, "id": county.id.to_string(), "name": county.name },
        "format": BUNDLE_FORMAT,
        "from": period.from.to_string(),
        "id": id.to_string(),
        "language": w.lang.tag(),
        "made_on": today.to_string(),
        "papers_left_out": parts.left_out,
        "place": own.name,
        "program": env!("CARGO_PKG_VERSION"),
        "until": period.until.to_string(),
    });
    parts.add_file(ABOUT_FILE, format!("{about:#}\n").as_bytes(), true)?;
    let mut about = vec![
        crate::cash::export::format_period(period, w),
        w.t2("audit-bundle-holds", "movements", movements, "bills", bills),
    ];
    about.extend((parts.left_out > 0).then(|| w.t1("audit-bundle-left-out", "n", parts.left_out)));
    let title = w.t1("audit-bundle-of", "name", &own.name);
    parts.add_file(
        INDEX_FILE,
        BundleIndexPage { w, style: stylesheet_css(), title, about, books: views }.render()?.as_bytes(),
        true,
    )?;
    let AuditArchiveBuilder { mut archive, sums, .. } = parts;
    archive.start_entry(CHECKSUMS_FILE, true)?;
    archive.write_all(sums.as_bytes())?;
    let (Period { from, until }, sums) = (period, Sha256::digest(&sums).into());
    let bundle =
        AuditBundle { id, place, from, until, movements, bills, sums, role, taken_on: today, recorded_at: now };
    Ok(UnsealedBundle { bundle, archive, draft })
}

impl UnsealedBundle {
    /// Adds the hash chain proof (seal) and stores the archive in the file store under the digest `bundle.sums`. Does
    /// nothing if the bundle was not saved: the form was submitted twice, and the first archive is already stored.
    pub fn seal_and_store(self, app: &App, county: &County) -> Result<()> {
        let Self { bundle, mut archive, draft } = self;
        let id = bundle.id;
        let entry = read_with_audit_log_sealed(app, county, move |tx| match tx.find(id)? {
            Some(kept) => Ok(store::record::proof::build_row_proof(tx, &kept)?.map(Some)),
            None => Ok(Some(None)),
        })?;
        let Some(entry) = entry else { return Ok(()) };
        archive.start_entry(SEAL_FILE, true)?;
        writeln!(archive, "{{\"entry\":{},\"format\":\"{BUNDLE_FORMAT}\"}}", entry.line)?;
        archive.finish()?.into_inner().map_err(std::io::IntoInnerError::into_error)?.sync_all()?;
        Ok(app.setup().files.persist_temporary_file(&draft, &bundle.sums)?)
    }
}
