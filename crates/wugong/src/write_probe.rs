//! Tries what a form needs to be saved. It stores nothing, because a probe that left a row would make every copy differ.

use anyhow::{Context, Result, ensure};
use app::App;
use installation::settings::Settings;
use std::io::Write;
use std::os::unix::fs::MetadataExt;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicUsize, Ordering};
use store::WriteOutcome;

/// The size of a small photo. A file system can still find room for a few bytes.
const PROBE_BYTES: usize = 256 * 1024;

pub(crate) struct WriteProbe {
    settings: Settings,
    app: App,
    /// The SQLite files that the server has opened, each with its device and inode.
    opened_files: Vec<(PathBuf, (u64, u64))>,
    turn: AtomicUsize,
}

/// An error ends the probe's transaction, also when all is well.
enum ProbeEnd {
    RolledBack,
    Failed(store::Error),
}

impl From<store::Error> for ProbeEnd {
    fn from(error: store::Error) -> Self {
        Self::Failed(error)
    }
}

fn identify_file(path: &Path) -> Option<(u64, u64)> {
    path.metadata().ok().map(|file| (file.dev(), file.ino()))
}

impl WriteProbe {
    pub(crate) fn new(settings: Settings, app: App) -> Self {
        let database = installation::sqlite_path(&settings);
        let log = database.as_ref().map(|path| PathBuf::from(format!("{}-wal", path.display())));
        let opened_files =
            database.into_iter().chain(log).filter_map(|path| Some((path.clone(), identify_file(&path)?)));

        Self { opened_files: opened_files.collect(), settings, app, turn: AtomicUsize::new(0) }
    }

    pub(crate) fn run(&self) -> Result<()> {
        self.write_files()?;

        // SQLite goes on writing into a file that was deleted or replaced, and the next start finds none of it.
        for (path, opened) in &self.opened_files {
            ensure!(identify_file(path) == Some(*opened), "{} is gone or replaced", path.display());
        }
        if installation::sqlite_path(&self.settings).is_none() {
            store::about::probe_postgres_write(&self.settings.database)?;
        }

        self.write_as_next_county()
    }

    fn write_files(&self) -> Result<()> {
        let bytes = vec![1; PROBE_BYTES];
        let database_file = installation::sqlite_path(&self.settings);
        let data = self.settings.data.as_path();
        let database_folder = database_file.as_deref().and_then(Path::parent).filter(|folder| *folder != data);

        for folder in [data].into_iter().chain(database_folder) {
            let path = folder.join(format!(".probe-{}", std::process::id()));
            let written = std::fs::write(&path, &bytes);
            let _ = std::fs::remove_file(&path);
            written.with_context(|| folder.display().to_string())?;
        }

        let photo = self.app.setup().files.create_temporary_file();
        photo.and_then(|(_draft, mut file)| file.write_all(&bytes)).context("the folder of files")
    }

    fn write_as_next_county(&self) -> Result<()> {
        let counties = installation::list_reachable_counties(self.app.db())?;
        let turn = self.turn.fetch_add(1, Ordering::Relaxed);
        let Some(county) = turn.checked_rem(counties.len()).and_then(|next| counties.get(next)) else { return Ok(()) };

        let ended = self.app.db().write_blocking(county.id, |tx| -> Result<WriteOutcome<()>, ProbeEnd> {
            store::record::entry::probe_insert(tx)?;
            Err(ProbeEnd::RolledBack)
        });
        match ended {
            Err(ProbeEnd::Failed(error)) => Err(error.into()),
            Ok(()) | Err(ProbeEnd::RolledBack) => Ok(()),
        }
    }
}
