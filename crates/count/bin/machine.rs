//! Gives the pure commands this machine's files, language and terminal. The Python package compiles this file too.

use count::command::{Command, Ended, Line, Read, error_document};
use count::said::Lang;
use std::ffi::OsString;
use std::io::{IsTerminal, Write};
use std::time::Duration;

/// Reads a file. A file of a Polis export may keep the name of its download.
pub fn read(path: &str) -> Result<Vec<u8>, String> {
    let list = |folder: &str| {
        let entries = std::fs::read_dir(folder).into_iter().flatten();
        entries.filter_map(|entry| entry.ok()?.file_name().into_string().ok()).collect()
    };
    std::fs::read(count::opinion::polis::downloaded(path, list)).map_err(|error| error.to_string())
}

/// The language of `--lang`, or else that of the environment.
#[expect(clippy::disallowed_methods, reason = "the language of the terminal stands in the environment")]
pub fn language(line: &Line) -> Lang {
    let own = || ["LC_ALL", "LC_MESSAGES", "LANG"].iter().find_map(|name| std::env::var(name).ok());
    Lang::of(&line.lang.clone().or_else(own).unwrap_or_default())
}

/// Runs a command and writes its files. A file that cannot be written gives exit code 2.
pub fn run(command: &Command, lang: Lang, read: Read<'_>) -> Ended {
    let mut ended = command.run_guarded(lang, read, |path| std::fs::canonicalize(path).ok());
    for (path, text) in std::mem::take(&mut ended.files) {
        let Err(why) = std::fs::write(&path, text) else { continue };
        ended.err += &match lang {
            Lang::Zh => format!("写不了 {path}：{why}。请换一个可以写的位置。\n"),
            Lang::En => format!("{path} cannot be written: {why}. Name a file in a folder that you may write to.\n"),
        };
        ended.code = 2;
        if command.prints_json() {
            ended.out = error_document(2, &ended.err);
        }
    }
    ended
}

/// Runs a command, and shows the passing seconds if standard error is a terminal.
fn watched(line: &Line) -> Ended {
    let lang = language(line);
    if !std::io::stderr().is_terminal() {
        return run(&line.command, lang, &read);
    }
    // The thread ends with the program.
    std::thread::spawn(move || {
        for seconds in 1..=u32::MAX {
            std::thread::sleep(Duration::from_secs(1));
            eprint!("{}", count::command::waiting(lang, seconds));
        }
    });
    let ended = run(&line.command, lang, &read);
    // This erases the seconds from the line.
    eprint!("\r\x1b[K");
    ended
}

/// The whole program: takes the words after its name, prints, and returns the exit code.
pub fn main(words: &[OsString]) -> u8 {
    let ended = Line::read(words).map_or_else(|ended| ended, |line| watched(&line));
    // A reader that has gone away (`| head`) is no failure.
    let _ = std::io::stdout().write_all(ended.out.as_bytes()).and_then(|()| std::io::stdout().flush());
    let _ = std::io::stderr().write_all(ended.err.as_bytes());
    ended.code
}
