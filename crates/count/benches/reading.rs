//! How fast Pabulib files are read and certificates are checked: `cargo bench -p count --bench reading`. Times stand beside their goals.
//!
//! Where `WUGONG_BENCH_PYTHON` names a Python with the package `pabulib-checker` (`./x bench count` does), both programs check the same damaged files.
//! It fails if the other finds more.

#[path = "../tests/saved/damage.rs"]
mod damage;
mod measure;

use count::budget::pabulib::{Level, check, read};
use count::budget::verify;
use count::command::Command;
use count::said::Lang;
use damage::{CASES, damaged};
use measure::{reference, time};
use serde_json::value::RawValue;
use std::collections::BTreeMap;
use std::path::Path;
use std::process::ExitCode;

const ELECTIONS: [&str; 7] = [
    "Poland_Lodz_2022",
    "Poland_Krakow_2024",
    "Poland_Wroclaw_2015_150_-_500",
    "Poland_Katowice_2023",
    "Poland_Warszawa_2020_Praga-Poludnie",
    "Hungary_Budapest_2024",
    "Netherlands_Amsterdam_252",
];

fn times(folder: &Path) -> Option<()> {
    for name in ELECTIONS {
        let bytes = std::fs::read(folder.join(format!("{name}.pb"))).ok()?;
        let (size, took) =
            (f64::from(u32::try_from(bytes.len()).ok()?) / 1e6, time(21, || read(&bytes).is_ok()).0.as_secs_f64());
        println!("{name:<40}{size:>5.1} MB {:>6.1} ms {:>5.0} MB/s   200 MB/s", took * 1000.0, size / took);
    }
    let bytes = std::fs::read(folder.join("Poland_Lodz_2022.pb")).ok()?;
    let result = Command::typed(["budget", "lodz.pb", "--json"]).ok()?.run(Lang::En, &|_| Ok(bytes.clone())).out;
    let result: BTreeMap<String, Box<RawValue>> = serde_json::from_str(&result).ok()?;
    let (certificate, election) = (result.get("certificate")?.get(), read(&bytes).ok()?.election);
    let (took, chosen) = time(21, || verify(certificate, &bytes, &election));
    println!(
        "Łódź: check the certificate of {} projects {:>12.1} ms   20 ms",
        chosen.ok()?.len(),
        took.as_secs_f64() * 1000.0
    );
    Some(())
}

/// Whether Pabulib's checker gives each damage the expected title, and this one is at least as strict.
fn agrees() -> bool {
    let files: Vec<String> = CASES.iter().map(|(.., changes)| damaged(changes)).collect();
    let Some(told) = reference("reading.py", &serde_json::json!(files).to_string()) else { return true };
    let told: Vec<BTreeMap<String, Vec<String>>> = serde_json::from_value(told).unwrap_or_default();
    let mut same = 0;
    for (((name, title, _), file), theirs) in CASES.iter().zip(&files).zip(&told) {
        let own = check(file.as_bytes());
        let refuses = theirs.get("errors").is_some_and(|errors| !errors.is_empty());
        if (title.is_empty() || theirs.values().flatten().any(|one| one == title))
            && own.iter().any(|finding| finding.name == *name)
            && (!refuses || own.iter().any(|finding| finding.level != Level::Warning))
        {
            same += 1;
        } else {
            println!("{name}, `{title}`: Pabulib's checker finds {theirs:?}, and this one {own:?}");
        }
    }
    println!("{same} of {} damaged files: the finding of Pabulib's checker is named here too", CASES.len());
    same == CASES.len()
}

fn main() -> ExitCode {
    if let Some(folder) = measure::find_reference_data("budget")
        && times(&folder).is_none()
    {
        println!("the real elections in {} could not be counted", folder.display());
    }
    if agrees() { ExitCode::SUCCESS } else { ExitCode::FAILURE }
}
