//! Starts the renderer of PDF pages, and names the cause if it gives none.

use app::App;
use axum::body::Bytes;
use paper::scanned_pdf::{LOCKED_EXIT_CODE, NO_FONT_EXIT_CODE, RENDER_COMMAND, TOO_MANY_PAGES_EXIT_CODE, split_pages};
use std::io::Write;
use std::os::unix::process::ExitStatusExt;
use std::process::{Command, Stdio};

const SIGXCPU: i32 = 24;

/// The inner `Err` is a translation key.
pub fn render_in_child_process(
    app: &App,
    file: &[u8],
    pages_max: usize,
) -> std::io::Result<Result<Vec<Bytes>, &'static str>> {
    // The renderer would show what is left of a file that was cut off. Scanners pad theirs with zeros.
    let end = file.iter().rposition(|byte| *byte != 0).and_then(|last| file.get(..=last)).unwrap_or_default();
    if !end.windows(5).rev().take(1024).any(|mark| mark == b"%%EOF") {
        return Ok(Err("scan-pdf-damaged"));
    }

    let mut command = Command::new(&app.setup().program);
    command.args([RENDER_COMMAND, &pages_max.to_string()]).args(&app.setup().fonts);
    // The allocator would otherwise reserve more than the limit before the child can set it.
    command.env_clear().env("MIMALLOC_ARENA_RESERVE", "32MiB");
    let mut child = command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::null()).spawn()?;

    // It reads the whole file before it writes. If it ends early, its status says why.
    let _ = child.stdin.take().map(|mut input| input.write_all(file));
    let ended = child.wait_with_output()?;
    let output = Bytes::from(ended.stdout);

    Ok(match ended.status.code().and_then(|code| u8::try_from(code).ok()) {
        Some(0) => Ok(split_pages(&output).map(|page| output.slice_ref(page)).collect()),
        Some(TOO_MANY_PAGES_EXIT_CODE) => Err("scan-pdf-pages"),
        Some(LOCKED_EXIT_CODE) => Err("scan-pdf-locked"),
        Some(NO_FONT_EXIT_CODE) => Err("scan-pdf-no-font"),
        Some(_) => Err("scan-pdf-damaged"),
        None if ended.status.signal() == Some(SIGXCPU) => Err("scan-pdf-slow"),
        None => Err("scan-pdf-memory"),
    })
}
