//! Lets one alarm an hour through for each county, across processes and restarts.
//!
//! The mark of the last one is the time of an empty file, which can be set on a full disk.

use civic::id::CountyId;
use civic::time::Timestamp;
use std::collections::BTreeMap;
use std::fs::File;
use std::path::{Path, PathBuf};
use std::sync::{Mutex, PoisonError};
use std::time::{Duration, UNIX_EPOCH};

pub(super) const PAUSE_MS: i64 = 3_600_000;
/// The pause after a message that did not leave. It is shorter than the timer's five minutes.
const RETRY_MS: i64 = 240_000;

pub(super) struct AlarmThrottle {
    folders: Vec<PathBuf>,
    /// For a machine on which no file takes the mark.
    marks: Mutex<BTreeMap<CountyId, i64>>,
}

fn open_mark(folder: &Path, county: CountyId) -> Option<File> {
    let path = folder.join(format!("{county}.sent"));
    let create = |_| File::create_new(&path).inspect(|file| set_mark(file, 0));
    File::open(&path).or_else(create).ok()
}

fn read_mark(file: &File) -> Option<i64> {
    let since = file.metadata().ok()?.modified().ok()?.duration_since(UNIX_EPOCH).ok()?;
    i64::try_from(since.as_millis()).ok()
}

fn set_mark(file: &File, millis: i64) {
    let _ = file.set_modified(UNIX_EPOCH + Duration::from_millis(millis.unsigned_abs()));
}

impl AlarmThrottle {
    /// Under systemd a folder in memory takes the mark too, because a failing disk turns read-only.
    #[expect(clippy::disallowed_methods, reason = "systemd names this folder; it is no setting")]
    pub(super) fn new(folder: PathBuf) -> Self {
        let in_memory = std::env::var_os("RUNTIME_DIRECTORY").map(PathBuf::from);
        Self { folders: [folder].into_iter().chain(in_memory).collect(), marks: Mutex::default() }
    }

    fn open_marks(&self, county: CountyId) -> Vec<File> {
        self.folders.iter().filter_map(|folder| open_mark(folder, county)).collect()
    }

    /// Makes the files while there is room.
    pub(super) fn prepare_mark(&self, county: CountyId) {
        self.open_marks(county);
    }

    /// Calls `send` unless the last alarm is too recent, and returns whether a message left.
    pub(super) fn send_if_due(&self, county: CountyId, now: Timestamp, send: impl FnOnce() -> bool) -> bool {
        let mut marks = self.marks.lock().unwrap_or_else(PoisonError::into_inner);
        let files = self.open_marks(county);
        if files.iter().any(|file| matches!(file.try_lock(), Err(std::fs::TryLockError::WouldBlock))) {
            return false;
        }

        // A mark that a wrong clock set far ahead must not silence the alarm.
        let is_recent = |mark: i64| now.millis().abs_diff(mark) < PAUSE_MS.unsigned_abs();
        if files.iter().filter_map(read_mark).chain(marks.get(&county).copied()).any(is_recent) {
            return false;
        }

        let has_left = send();
        let mark = if has_left { now.millis() } else { now.millis() - PAUSE_MS + RETRY_MS };
        marks.insert(county, mark);
        files.iter().for_each(|file| set_mark(file, mark));
        has_left
    }
}
