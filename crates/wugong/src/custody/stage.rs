//! One county of an archive in a database of its own. It is checked and made ready there, so the installation sees one transaction and
//! nothing half done (decision 0451).

use super::excerpt;
use crate::archive::Reader;
use crate::settings::Settings;
use crate::{Failure, backup, erase_again, installation, packs, restore, verify};
use anyhow::{Context, Result, anyhow, bail};
use civic::decide::danger::AlertState;
use civic::hex::hex;
use civic::id::{CountyId, JobId};
use civic::people::sign_in::Secret;
use civic::rules::{Pack, Rules, overlay};
use site::frame::{W, county_key};
use std::collections::BTreeSet;
use std::io::Write;
use std::path::{Path, PathBuf};
use store::copy::{self, Outcome, Source, Table, Take};
use store::files::Folder;
use store::jobs::Job;
use store::manage::roster;
use store::messages::{Message, SEND};
use store::people::county::County;
use store::{Db, Options, Value};
use uuid::Uuid;

/// A folder that goes when the command ends.
struct Scratch(PathBuf);

impl Drop for Scratch {
    fn drop(&mut self) {
        let _ = std::fs::remove_dir_all(&self.0);
    }
}

/// Where a county is staged.
pub(super) fn folder_of(settings: &Settings, county: CountyId) -> PathBuf {
    settings.data.join(format!("county-{county}.restoring"))
}

/// A county that is ready to take its place.
pub(super) struct Stage {
    pub(super) db: Db,
    pub(super) county: County,
    /// Its key; `None` if the archive was made before its installation had a secret.
    pub(super) key: Option<Secret>,
    /// The report on the archive, which the command prints.
    pub(super) said: String,
    /// Persons and texts that were erased again.
    pub(super) erased: usize,
    /// The lines of `erased.log` that were repeated.
    repeated: BTreeSet<String>,
    folder: Scratch,
}

/// The rows of one county of an archive.
struct Only<'r> {
    reader: &'r mut Reader,
    county: Value,
    /// Rows of every county that passed.
    seen: u64,
    /// The files that the county's rows name.
    digests: BTreeSet<Vec<u8>>,
}

impl Source for Only<'_> {
    fn tables(&self) -> Vec<Table> {
        self.reader.tables()
    }

    fn rows(&mut self, table: &Table, take: Take<'_>) -> Outcome<()> {
        let owner = copy::county::owner_column(table);
        let digest = table.columns.iter().position(|(name, _)| table.name == "file" && name == "digest");
        let Self { reader, county, seen, digests } = self;
        reader.rows(table, &mut |row| {
            *seen += 1;
            if owner.and_then(|at| row.get(at)) != Some(&*county) {
                return Ok(());
            }
            if let Some(Value::Bytes(bytes)) = digest.and_then(|at| row.get(at)) {
                digests.insert(bytes.clone());
            }
            take(row)
        })
    }
}

/// A small file of the archive, if it has one of that name.
fn beside(reader: &mut Reader, name: &str) -> Result<Option<Vec<u8>>> {
    let there = reader.below("beside/").iter().any(|one| one == name);
    there.then(|| reader.bytes(&format!("beside/{name}"))).transpose()
}

/// Every job of one kind that is not done.
fn unfinished(db: &Db, county: CountyId, kind: &'static str) -> store::Result<Vec<Job>> {
    let mut jobs: Vec<Job> = Vec::new();
    loop {
        let after = jobs.last().map_or(JobId::from(Uuid::nil()), |job| job.id);
        let page = db.read_now(county, move |tx| store::custody::unfinished_jobs(tx, kind, after))?;
        if page.is_empty() {
            return Ok(jobs);
        }
        jobs.extend(page);
    }
}

impl Stage {
    /// Takes the county out of an archive whose parts were checked. Its files go into the installation's folder, where the worker
    /// sweeps them if no row comes to name them. The caller holds the county's lock.
    pub(super) fn of(
        settings: &Settings,
        reader: &mut Reader,
        id: CountyId,
        keep_altered: bool,
        w: &W,
    ) -> Result<Self, Failure> {
        let folder = Scratch(folder_of(settings, id));
        // Left by a command that was killed.
        let _ = std::fs::remove_dir_all(&folder.0);
        installation::make_private(&folder.0)?;
        let url = folder.0.join("county.db").display().to_string();
        let db = Db::open(&Options { url, threads: 2 }).context("the staging database")?.unfenced();
        let digests = fill(&db, reader, id)?;
        // Before the migrations, which may add entries.
        let head = db.read_now(id, store::record::export::head);
        let promised = head.is_ok_and(|head| restore::as_promised(&reader.manifest, &id.to_string(), head));
        store::migrate::migrate(&db, installation::now()).context("bringing the county up to date")?;
        let county = installation::counties(&db)?
            .pop()
            .ok_or_else(|| Failure::unfit(anyhow!("the archive lacks the county that its manifest names")))?;
        let report = store::record::verify::without_index(&db, id)?;
        let mut said = format!("The record in the archive:\n{}\n", verify::words(&county.name, &report, w));
        if !promised || !report.problems.is_empty() {
            if !keep_altered {
                return Err(Failure::altered_in(&said));
            }
            said.push_str("It was kept although its record does not add up.\n");
        }
        rules_fit(settings, &db, &county, reader).map_err(Failure::usage)?;
        let secret = beside(reader, backup::SECRET)?.map(<[u8; 32]>::try_from).transpose();
        let secret = secret.map_err(|_| Failure::unfit(anyhow!("the secret of the archive does not hold 32 bytes")))?;
        let wrapped = db.read_now(id, store::custody::get)?.wrapped_key;
        let key = secret.map(|secret| county_key(&secret, id, wrapped));
        let missing = keep_files(settings, reader, &digests)?;
        if missing > 0 {
            said.push_str(&format!("{missing} files were not to be had when the backup was made.\n"));
        }
        store::search::fill(&db, id).context("the search index")?;
        store::wait::fill(&db, id).context("the work lists")?;
        let mut stage = Self { db, county, key, said, erased: 0, repeated: BTreeSet::new(), folder };
        stage.erase(&beside(reader, erase_again::NAME)?.unwrap_or_default())?;
        Ok(stage)
    }

    /// Repeats the county's erasures in the bytes of an `erased.log`.
    pub(super) fn erase(&mut self, log: &[u8]) -> Result<(), Failure> {
        let mut lines = excerpt::erasures(log, self.county.id);
        lines.retain(|line| self.repeated.insert(line.clone()));
        let path = self.folder.0.join(erase_again::NAME);
        std::fs::write(&path, lines.join("\n"))?;
        self.erased += erase_again::run(&self.db, &path)?.erased;
        Ok(())
    }

    /// Repeats the erasures that the county in the installation has made and no worker has written down yet.
    pub(super) fn erase_unnoted(&mut self, live: &Db) -> Result<(), Failure> {
        let id = self.county.id;
        let jobs = unfinished(live, id, store::people::erasure::JOB)?;
        let lines: Vec<String> = jobs.iter().map(|job| format!("{id} {}", job.payload)).collect();
        self.erase(lines.join("\n").as_bytes())
    }

    /// Repeats the erasures of the installation's log, and adds to that log what it lacks. The next restore needs them too.
    pub(super) fn merge_log(&mut self, path: &Path) -> Result<(), Failure> {
        let log = backup::there(path)?.unwrap_or_default();
        self.erase(&log)?;
        let known: BTreeSet<String> = excerpt::erasures(&log, self.county.id).into_iter().collect();
        let text: String = self.repeated.difference(&known).flat_map(|line| [line.as_str(), "\n"]).collect();
        if !text.is_empty() {
            let mut file = std::fs::OpenOptions::new().create(true).append(true).open(path)?;
            file.write_all(text.as_bytes())?;
            file.sync_all()?;
        }
        Ok(())
    }

    /// Ends the messages that wait in the archive and that the county in the installation has sent since.
    pub(super) fn end_sent_messages(&self, live: &Db) -> Result<(), Failure> {
        for job in unfinished(&self.db, self.county.id, SEND)? {
            let id = job.id;
            if !live.read_now(self.county.id, move |tx| store::custody::job_is_done(tx, id))? {
                continue;
            }
            let answer = Message::parse(&job.payload).and_then(|message| message.answer);
            installation::deed(&self.db, &self.county, move |deed| {
                store::jobs::done(deed.tx, id)?;
                store::decide::danger::alert::ended(deed.tx, id, AlertState::Sent, deed.now)?;
                answer.map_or(Ok(()), |answer| store::decide::answer::message_ended(deed, answer, true))
            })?;
        }
        Ok(())
    }

    /// Keeps the settings that the county has in the installation, and what it knows of recurring messages and reminders that have left.
    pub(super) fn carry_over(&self, live: &Db) -> Result<(), Failure> {
        let county = self.county.id;
        store::custody::carried::setting(live, &self.db, county)?;
        store::custody::carried::next_days(live, &self.db, county)?;
        for Job { id, payload, .. } in unfinished(&self.db, county, roster::REMIND)? {
            let asked = payload.clone();
            // The sweep may have deleted a job that is done.
            let ended = live.read_now(county, move |tx| {
                Ok::<_, store::Error>(store::custody::job_is_done(tx, id)? || roster::reminder_is_taken(tx, &asked)?)
            })?;
            if ended {
                installation::deed(&self.db, &self.county, move |deed| {
                    roster::take_reminder(deed.tx, &payload, deed.today)?;
                    store::jobs::done(deed.tx, id)
                })?;
            }
        }
        Ok(())
    }
}

/// Copies the county's rows under the schema of the archive. Answers the digests of its files.
fn fill(db: &Db, reader: &mut Reader, county: CountyId) -> Result<BTreeSet<Vec<u8>>, Failure> {
    let numbers: Vec<i64> = reader.manifest.schema.iter().map(|(number, _)| *number).collect();
    let promised: u64 = reader.manifest.tables.iter().map(|table| table.rows).sum();
    store::migrate::only(db, &numbers, installation::now()).context("the schema of the backup")?;
    let mut only = Only { reader, county: Value::from(county), seen: 0, digests: BTreeSet::new() };
    copy::into(db.url(), &mut only).map_err(restore::unfit_rows)?;
    if only.seen != promised {
        return Err(Failure::unfit(anyhow!("the backup holds {} rows, its manifest speaks of {promised}", only.seen)));
    }
    Ok(only.digests)
}

/// Puts the county's files into the installation's folder. Answers how many the archive lacks.
fn keep_files(settings: &Settings, reader: &mut Reader, digests: &BTreeSet<Vec<u8>>) -> Result<usize, Failure> {
    let folder = Folder::open(&settings.data.join("files")).context("the folder of files")?;
    let mut missing = digests.len();
    for name in reader.below("files/") {
        let Some(digest) = backup::digest_of(&name).filter(|digest| digests.contains(digest.as_slice())) else {
            continue;
        };
        if folder.keep(&reader.bytes(&format!("files/{name}"))?).context("the folder of files")? != digest {
            return Err(Failure::unfit(anyhow!("the file {} is not what its name says", hex(&digest))));
        }
        missing = missing.saturating_sub(1);
    }
    Ok(missing)
}

/// Whether this installation has the packs that the county put into force. Without them no server of any county would start again.
fn rules_fit(settings: &Settings, db: &Db, county: &County, reader: &mut Reader) -> Result<()> {
    const REMEDY: &str =
        "Copy the files in rules/ of the archive into the folder of rule packs, restart the servers and try again";
    let here = packs::all(settings.rules.as_deref(), site::App::zone(county).day(installation::now()))?;
    let here = overlay::packs(&here, &db.read_now(county.id, store::rules::overlay::all)?)?;
    let activations = db.read_now(county.id, store::rules::all)?;
    for name in reader.below("rules/") {
        let text = String::from_utf8(reader.bytes(&format!("rules/{name}"))?)?;
        let pack = Pack::parse(&text).with_context(|| format!("the rule pack {name} of the archive"))?;
        let used = activations.iter().any(|one| one.pack == pack.name && one.version == pack.version);
        if used && !here.iter().any(|own| own.digest == pack.digest) {
            bail!("{} uses the rule pack {name}, which is missing here or has another text. {REMEDY}", county.name);
        }
    }
    match Rules::new(here, activations) {
        Ok(_) => Ok(()),
        Err(error) => bail!("the rules of {} do not fit the packs here: {error}. {REMEDY}", county.name),
    }
}
