//! One line on standard error that shows what a long command is doing. Only a terminal gets it, and it is erased afterwards.

use indicatif::{ProgressBar, ProgressStyle};
use std::io::IsTerminal;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

const REDRAW_INTERVAL: Duration = Duration::from_millis(120);

/// Whether progress is shown. Off by default, because the server, benchmarks and tests call the same functions as the
/// commands.
static PROGRESS_ENABLED: AtomicBool = AtomicBool::new(false);
/// The progress bar that is currently shown. Log output must suspend it.
static VISIBLE_BAR: Mutex<Option<ProgressBar>> = Mutex::new(None);

pub(crate) fn enable_progress_if_terminal() {
    PROGRESS_ENABLED.store(std::io::stderr().is_terminal(), Ordering::Relaxed);
}

/// Shows `label` while `work` runs. `work` must print nothing except through the log.
pub(crate) fn run_with_progress_spinner<T>(label: &str, work: impl FnOnce() -> T) -> T {
    let _progress = ProgressLine::start_spinner(label);
    work()
}

/// Hides the progress line while `write` prints.
pub(crate) fn with_progress_line_hidden(write: impl FnOnce()) {
    let bar = lock_visible_bar().clone();
    match bar {
        Some(bar) => bar.suspend(write),
        None => write(),
    }
}

fn lock_visible_bar() -> MutexGuard<'static, Option<ProgressBar>> {
    VISIBLE_BAR.lock().unwrap_or_else(PoisonError::into_inner)
}

/// A guard for the progress line, which it erases when dropped. While one is shown, any further one stays hidden.
pub(crate) struct ProgressLine(Option<ProgressBar>);

impl ProgressLine {
    /// Starts a spinner, for work that cannot be counted.
    pub(crate) fn start_spinner(label: &str) -> Self {
        Self::show_line(label, "{spinner} {msg} ({elapsed})", None)
    }

    /// Starts a counter, for work that calls [`ProgressLine::increment_counter`]. Give a `total` only if it is known exactly.
    pub(crate) fn start_counter(label: &str, total: Option<usize>) -> Self {
        match total.and_then(|total| u64::try_from(total).ok()) {
            Some(total) => {
                Self::show_line(label, "{spinner} {msg}: {human_pos} of {human_len} ({elapsed})", Some(total))
            }
            None => Self::show_line(label, "{spinner} {msg}: {human_pos} ({elapsed})", None),
        }
    }

    pub(crate) fn increment_counter(&self) {
        if let Some(bar) = &self.0 {
            bar.inc(1);
        }
    }

    fn show_line(label: &str, template: &str, total: Option<u64>) -> Self {
        let mut visible = lock_visible_bar();
        if !PROGRESS_ENABLED.load(Ordering::Relaxed) || visible.is_some() {
            return Self(None);
        }
        let style = ProgressStyle::with_template(template).unwrap_or_else(|_| ProgressStyle::default_spinner());
        let bar = total.map_or_else(ProgressBar::no_length, ProgressBar::new).with_style(style);
        bar.set_message(label.to_owned());
        bar.enable_steady_tick(REDRAW_INTERVAL);
        *visible = Some(bar.clone());
        Self(Some(bar))
    }
}

impl Drop for ProgressLine {
    fn drop(&mut self) {
        if let Some(bar) = self.0.take() {
            bar.finish_and_clear();
            *lock_visible_bar() = None;
        }
    }
}
