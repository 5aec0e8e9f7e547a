//! What the command line shows: a short help, and progress on a terminal only.

use crate::program::{Ended, Place};
use installation::settings::ALL;
use std::process::{Command, Stdio};

fn format_flag(name: &str) -> String {
    format!("--{}", name.replace('_', "-"))
}

/// util-linux's `script` gives the program a terminal. Standard output goes to a file, so the result holds standard error alone.
fn run_on_terminal(place: &Place, args: &[&str]) -> (Ended, String) {
    let (program, stdout) = (place.command(args), place.file("stdout"));
    let words = [program.get_program()].into_iter().chain(program.get_args());
    let line: Vec<String> = words.map(|word| format!("'{}'", word.display())).collect();
    let mut script = Command::new("script");
    script.args(["--quiet", "--return", "--command", &format!("{} >'{stdout}'", line.join(" ")), "/dev/null"]);
    for (name, value) in program.get_envs() {
        match value {
            Some(value) => script.env(name, value),
            None => script.env_remove(name),
        };
    }
    let ended = Ended::of(script.env("TERM", "xterm").env("SHELL", "/bin/sh").stdin(Stdio::null()).output().unwrap());
    assert_eq!(ended.code, 0, "{ended:?}");
    (ended, std::fs::read_to_string(stdout).unwrap())
}

#[test]
#[ignore = "ci: starts the program"]
fn only_the_command_settings_lists_every_setting() {
    let place = Place::new();
    let (top, backup) = (place.run(&["--help"]).out, place.run(&["backup", "--help"]).out);
    let (help, list) = (place.run(&["settings", "--help"]).out, place.run(&["settings"]).out);
    assert!(top.contains("`wugong settings --help`") && top.contains("--settings <FILE>"), "{top}");
    assert!(backup.contains("`wugong settings --help`"), "{backup}");
    for setting in ALL {
        let (flag, common) = (format_flag(setting.name), ["data", "database"].contains(&setting.name));
        let entry = format!("{flag} <VALUE>");
        assert_eq!((top.contains(&entry), backup.contains(&entry)), (common, common), "{flag}");
        assert_eq!(help.matches(&entry).count(), 1, "{flag}: {help}");
        assert!(list.contains(&format!("({flag})")), "{flag}: {list}");
    }
}

#[test]
#[ignore = "ci: starts the program"]
fn a_hidden_flag_works_before_and_after_a_command() {
    let place = Place::new();
    for args in
        [["--shutdown-seconds", "7", "settings", "--explain"], ["settings", "--explain", "--shutdown-seconds", "7"]]
    {
        assert!(place.run(&args).out.contains("shutdown_seconds = 7   [flag]"), "{args:?}");
    }
    let refused = place.run(&["county", "list", "--shutdown-seconds", "soon"]);
    assert!(refused.code == 2 && refused.err.contains("setting shutdown_seconds (from the flag)"), "{refused:?}");
}

#[test]
#[ignore = "ci: starts the program"]
fn long_commands_show_progress_on_a_terminal_and_nowhere_else() {
    let place = Place::new();
    place.county();
    for (command, phase) in [("migrate", "Applying migrations"), ("verify", "Verifying the record")] {
        let (piped, (terminal, stdout)) = (place.run(&[command]), run_on_terminal(&place, &[command]));
        assert!(terminal.out.contains(phase), "{terminal:?}");
        assert!(!piped.err.contains(phase) && !piped.err.contains('\u{1b}'), "{piped:?}");
        assert_eq!(stdout, piped.out);
    }
    let archive = place.file("one.zip");
    let (terminal, stdout) = run_on_terminal(&place, &["backup", &archive]);
    assert!(terminal.out.contains("Copying rows") && !stdout.contains("Copying"), "{terminal:?}");
    let (terminal, stdout) = run_on_terminal(&Place::new(), &["restore", &archive]);
    assert!(terminal.out.contains("Restoring rows") && !stdout.contains("Restoring"), "{terminal:?}");
}
