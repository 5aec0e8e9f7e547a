//! The program of this crate: recounts published results, with nothing around it that an auditor would have to trust.

use clap::Parser;
use count::command::{Command, Ended};
use count::said::Lang;
use std::io::{IsTerminal, Write};
use std::process::ExitCode;
use std::time::Duration;

/// Counts votes, and recounts them: the same input gives the same result on every machine
#[derive(Parser, Debug)]
#[command(version, name = "count")]
struct Count {
    #[command(subcommand)]
    command: Command,
    /// The language of tables and messages: zh-CN or en; otherwise that of this machine
    #[arg(long, global = true)]
    lang: Option<String>,
}

/// Says for how long it has been counting, where that takes a while and somebody looks on. It ends with the program.
fn wait_in_words(lang: Lang) {
    std::thread::spawn(move || {
        for seconds in 1_u32.. {
            std::thread::sleep(Duration::from_secs(1));
            eprint!("{}", count::command::waiting(lang, seconds));
        }
    });
}

#[expect(clippy::disallowed_methods, reason = "the language of the terminal stands in the environment")]
fn main() -> ExitCode {
    let asked = Count::parse();
    let own = || ["LC_ALL", "LC_MESSAGES", "LANG"].iter().find_map(|name| std::env::var(name).ok());
    let lang = Lang::of(&asked.lang.clone().or_else(own).unwrap_or_default());
    let watched = std::io::stderr().is_terminal();
    if watched {
        wait_in_words(lang);
    }
    let list = |folder: &str| {
        std::fs::read_dir(folder)
            .into_iter()
            .flatten()
            .filter_map(|entry| entry.ok()?.file_name().into_string().ok())
            .collect()
    };
    let ended = asked
        .command
        .run(lang, &|path| std::fs::read(count::opinion::polis::downloaded(path, list)).map_err(|e| e.to_string()));
    let Ended { out, mut err, files, mut code } = ended;
    for (path, text) in files {
        if let Err(why) = std::fs::write(&path, text) {
            err.push_str(&format!("{path}: {why}\n"));
            code = 2;
        }
    }
    if watched {
        // What was said of the time goes from the line.
        eprint!("\r\x1b[K");
    }
    // A reader that has gone away (`| head`) is no failure.
    let _ = std::io::stdout().write_all(out.as_bytes());
    let _ = std::io::stderr().write_all(err.as_bytes());
    ExitCode::from(code)
}
