//! The commands that the Chinese manual names answer in Chinese on a Chinese terminal.

use crate::program::{Ended, Place, free_address};
use regex::Regex;
use std::collections::BTreeSet;
use std::io::Write;
use std::process::Stdio;

const ROOT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../..");

/// A command that makes something comes before those that need it.
fn list_commands() -> Vec<String> {
    let command = Regex::new("`(?:sudo )?wugong ([^`]+)`").unwrap();
    let mut found = BTreeSet::new();

    for chapter in std::fs::read_dir(format!("{ROOT}/docs/manual")).unwrap() {
        let text = std::fs::read_to_string(chapter.unwrap().path()).unwrap_or_default();
        found.extend(command.captures_iter(&text).map(|named| named[1].to_owned()));
    }

    let mut commands = Vec::from_iter(found);
    commands.sort_by_key(|command| !command.contains("create"));
    assert!(commands.len() > 15, "{commands:?}");
    commands
}

/// The lines that have English words outside commands, paths and links.
fn find_english(text: &str) -> Vec<&str> {
    let code =
        Regex::new(r"`[^`]*`|(wugong|systemctl|journalctl|chown|chmod) [ -~]*|[!-~]*/[!-~]*|^key |^AGE-.*").unwrap();
    let words = Regex::new(r"[A-Za-z]+[,:.]? [a-z]{2,}\b( |[,:.]|$)|^[A-Z][a-z]+:").unwrap();

    text.lines().filter(|line| words.is_match(&code.replace_all(line.trim_start_matches("wugong: "), "_"))).collect()
}

fn run_in_chinese(place: &Place, words: &[&str], typed: &str) -> Ended {
    let address = free_address().to_string();
    let mut command = place.command(words);
    command.args(["--keys", &place.file("keys"), "--base-url", &format!("http://{address}"), "--listen", &address]);
    command.env("LANG", "zh_CN.UTF-8").stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());

    let mut child = command.spawn().unwrap();
    // Most commands read nothing, and may have ended.
    let _ = child.stdin.take().unwrap().write_all(typed.as_bytes());
    let ended = Ended::of(child.wait_with_output().unwrap());

    // The log is JSON in every language.
    let said = format!("{}{}", ended.out, ended.err);
    let english: Vec<_> = find_english(&said).into_iter().filter(|line| !line.starts_with('{')).collect();
    assert!(english.is_empty(), "{words:?}: {english:#?}");
    ended
}

fn split_words(command: &str) -> Vec<&str> {
    let word = Regex::new(r#""[^"]*"|\S+"#).unwrap();
    word.find_iter(command).map(|found| found.as_str().trim_matches('"')).collect()
}

#[test]
fn english_is_told_from_commands_in_a_chinese_sentence() {
    let english =
        "Database: /srv/a.db\n上一次没有完成：some old backups stay\nClosed up to 2027-01-01.\nwugong: no county";
    assert_eq!(find_english(english).len(), 4);
    assert!(find_english("请运行 `wugong log sync`，再看 journalctl -u wugong\nkey a.example/log+12").is_empty());
}

#[test]
#[ignore = "ci: runs the program"]
fn the_commands_of_the_manual_fail_and_succeed_in_chinese_on_sqlite() {
    let commands = list_commands();
    for command in &commands {
        run_in_chinese(&Place::new(), &split_words(command), "");
    }

    let place = Place::new();
    place.county();
    for command in &commands {
        run_in_chinese(&place, &split_words(command), "");
    }

    let nights = place.file("nights");
    std::fs::create_dir(&nights).unwrap();
    assert_eq!(run_in_chinese(&place, &["backup", &nights, "--pieces"], "").code, 0);
    let sheet = run_in_chinese(&place, &["keys", "print"], "").out;
    let status = run_in_chinese(&place, &["log", "status"], "").out;
    let key = status.lines().find_map(|line| line.strip_prefix("key ")).unwrap();
    let today = civic::time::CountyTimeZone::china().local_day_of(installation::now()).to_string();

    let blanks = [("用户名", "officer"), ("那串字", key), ("县里的网址", "https://jiahe.example"), ("目录", &nights)];
    for command in commands.iter().map(|command| command.replace("日期", &today)) {
        let filled = blanks.iter().fold(command.clone(), |command, (blank, value)| command.replace(blank, value));
        let ended = run_in_chinese(&place, &split_words(&filled), &sheet);
        assert!(ended.code == 0 || filled == command, "{filled}: {ended:?}");
    }
}

#[test]
#[ignore = "ci: runs the program"]
fn a_failure_under_an_english_timer_is_read_in_both_languages_on_sqlite() {
    let place = Place::new();
    place.county();
    let nights = place.file("nights");
    std::fs::create_dir_all(format!("{nights}/nights")).unwrap();
    std::fs::write(format!("{nights}/nights/copy.night"), "").unwrap();

    let address = free_address().to_string();
    assert_eq!(
        place.run(&["nightly", &nights, "--listen", &address, "--backup-mirror", &place.file("absent")]).code,
        1
    );

    assert!(run_in_chinese(&place, &["doctor"], "").out.contains("上一次没有完成："));
    assert!(place.run(&["doctor", "--listen", &address]).out.contains("the last run failed: "));
}
