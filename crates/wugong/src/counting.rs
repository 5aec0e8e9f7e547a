//! `wugong count`: runs the commands of the crate `count`, which auditors can also build as a standalone program.

use count::command::{Command, Ended, Verify};
use count::said::Lang;
use installation::{CommandFailure, settings};
use std::io::IsTerminal;
use std::path::{Path, PathBuf};
use std::time::Duration;

/// Builds the command that verifies a count's certificate against its inputs.
pub fn build_verify_command(file: &Path, inputs: &[PathBuf]) -> Command {
    let mut inputs = inputs.iter().map(|path| path.display().to_string());
    let (input, respondents) = (inputs.next().unwrap_or_default(), inputs.next());
    Command::Verify(Verify { certificate: file.display().to_string(), input, respondents, json: false })
}

/// Runs a `count` command on local files.
pub fn run_count_command(command: &Command, lang: Option<&str>) -> Result<(), CommandFailure> {
    let lang = match settings::select_language(lang) {
        app::Lang::Zh => Lang::Zh,
        app::Lang::En => Lang::En,
    };
    let list = |folder: &str| {
        std::fs::read_dir(folder)
            .into_iter()
            .flatten()
            .filter_map(|entry| entry.ok()?.file_name().into_string().ok())
            .collect()
    };
    let read =
        |path: &str| std::fs::read(count::opinion::polis::downloaded(path, list)).map_err(|error| error.to_string());
    let watched = std::io::stderr().is_terminal();
    if watched {
        // This thread is never joined; it ends when the process exits.
        std::thread::spawn(move || {
            for seconds in 1..=u32::MAX {
                std::thread::sleep(Duration::from_secs(1));
                eprint!("{}", count::command::waiting(lang, seconds));
            }
        });
    }
    let Ended { out, err, files, code } = command.run_guarded(lang, &read, |path| std::fs::canonicalize(path).ok());
    if watched {
        // Clear the progress line.
        eprint!("\r\x1b[K");
    }
    for (path, text) in files {
        if let Err(error) = std::fs::write(&path, text) {
            let failure = CommandFailure::from(anyhow::anyhow!("{path} cannot be written: {error}"));
            if command.prints_json() {
                installation::output::say(&count::command::error_document(failure.code, &failure.to_string()))?;
            }
            return Err(failure);
        }
    }
    installation::output::say(&out)?;
    eprint!("{err}");
    if code == 0 { Ok(()) } else { Err(CommandFailure::from_count_command_exit_code(code)) }
}
