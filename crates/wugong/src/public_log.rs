//! `wugong log`: the county's signed log of days.

use crate::days::DemoClock;
use crate::serve;
use anyhow::anyhow;
use app::record::log::{CLOCK_JUMPED, FOREIGN_LEAVES, LogSettings, PublicLog, WitnessProblem, advance_log, recover};
use clap::{Args, Subcommand};
use installation::CommandFailure;
use installation::output::say;
use installation::sentence;
use installation::settings::Settings;
use std::path::PathBuf;
use std::sync::Arc;

#[derive(Args, Debug)]
pub struct Command {
    #[command(subcommand)]
    action: Action,
    /// Which county, by code, name or host, when there are several
    #[arg(long, global = true)]
    county: Option<String>,
}

#[derive(Subcommand, Debug)]
enum Action {
    /// Print the log's key, its last day, and what each witness last answered
    Status,
    /// Close the days that have ended and ask the witnesses now, as the worker does; ends with 1 unless all cosign
    Sync,
    /// After a restore: take in the days that the database lacks, and declare their loss in public
    Resume {
        /// A days.log or a list of leaves, beside those of the data folder and the witnesses
        #[arg(long, value_name = "FILE")]
        leaves: Option<PathBuf>,
    },
    /// Give the log up and begin a new one, if no copy of its leaves is left; witnesses must register it anew
    Restart {
        /// The origin that is given up, as `wugong log status` prints it
        origin: String,
    },
}

pub(crate) fn to_failure(error: app::Error) -> anyhow::Error {
    match error {
        app::Error::Internal(why) if why == CLOCK_JUMPED => sentence!("command-log-clock").into(),
        app::Error::Internal(why) if why == FOREIGN_LEAVES => sentence!("command-log-foreign-leaves").into(),
        app::Error::Internal(why) => anyhow!(why),
        app::Error::Store(error) => error.into(),
        error => anyhow!("{error:?}"),
    }
}

pub(crate) fn build_log_settings(settings: &Settings) -> LogSettings {
    let of_demo = Some(settings.data.join(crate::witness::DEMO_POLICY_FILE_NAME)).filter(|path| path.exists());
    LogSettings {
        signing_key_file: Some(settings.signing_key_file.clone()),
        witness_policy: settings.witness_policy.clone().or(of_demo),
        client: Some(installation::http_client::build_log_client()),
    }
}

pub(crate) fn describe_problem(problem: &WitnessProblem) -> sentence::Sentence {
    match problem {
        WitnessProblem::NoAnswer(why) => sentence!("command-witness-silent", why),
        WitnessProblem::UnknownOrigin => sentence!("command-witness-unknown-log"),
        WitnessProblem::UntrustedKey => sentence!("command-witness-other-key"),
        WitnessProblem::OtherHistory => sentence!("command-witness-other-history"),
        WitnessProblem::Ahead => sentence!("command-witness-ahead"),
    }
}

pub fn run_log_command(settings: &Settings, command: &Command) -> Result<(), CommandFailure> {
    let db = serve::open_database_with_current_schema(settings, false)?;
    let county = installation::select_county(&db, command.county.as_deref())?;
    let app = serve::build_app(settings, &db, Some(Arc::new(DemoClock::open(&settings.data)?)), String::new())?;
    let mut log = db.read_blocking(county.id, PublicLog::load).map_err(to_failure)?;
    match &command.action {
        Action::Status | Action::Sync => {}
        Action::Resume { leaves } => {
            say(&match recover::resume_log(&app, &county, leaves.as_deref()).map_err(to_failure)? {
                Some(day) => sentence!("command-log-resumed", day).to_line(),
                None => sentence!("command-log-no-leaves").to_line(),
            })?
        }
        Action::Restart { origin } if *origin == log.state.origin => {
            recover::restart_log(&app, &county).map_err(to_failure)?
        }
        Action::Restart { .. } => {
            return Err(CommandFailure::from_usage_error(anyhow!(sentence!(
                "command-log-origin",
                origin = log.state.origin
            ))));
        }
    }
    if !matches!(command.action, Action::Status) {
        // A running worker may be first.
        log = advance_log(&app, &county, &|| false)
            .or_else(|_| advance_log(&app, &county, &|| false))
            .map_err(to_failure)?;
    }
    say(&format!("origin {}\n", log.state.origin))?;
    for (at, signer) in app.setup().log.load_signers(&log.state.origin).map_err(to_failure)?.iter().enumerate() {
        say(&format!("{} {}\n", if at == 0 { "key" } else { "older key" }, signer.key))?;
    }
    let closed = log.days.last().map(|last| sentence!("command-log-closed", day = last.day));
    say(&closed.unwrap_or_else(|| sentence!("command-log-empty")).to_line())?;

    let (witnesses, mut is_well) = (app.setup().log.load_witnesses().map_err(to_failure)?, !log.state.is_halted);
    for witness in &witnesses {
        let status = log.get_status(witness);
        let held = status
            .holds_until
            .map_or_else(|| sentence!("command-witness-empty"), |day| sentence!("command-witness-holds", day));
        let state = status.problem.as_ref().map_or(held, describe_problem);
        say(&sentence!("command-witness-state", name = witness.name, state).to_line())?;
        is_well &= status.problem.is_none();
    }
    if witnesses.is_empty() {
        say(&sentence!("command-log-no-witness").to_line())?;
    }
    if log.state.is_halted {
        say(&sentence!("command-log-halted").to_line())?;
    }
    if is_well || matches!(command.action, Action::Status | Action::Restart { .. }) {
        Ok(())
    } else {
        Err(anyhow!(sentence!("command-log-unsigned")).into())
    }
}

/// Takes in the days that a restore lost. It signs nothing; the server's worker does.
pub(crate) fn resume_every_log(settings: &Settings, w: &app::Locale) -> Result<(), CommandFailure> {
    let db = serve::open_database_with_current_schema(settings, false)?;
    let app = serve::build_app(settings, &db, Some(Arc::new(DemoClock::open(&settings.data)?)), String::new())?;

    for county in app.list_open_counties()? {
        recover::resume_log(&app, &county, None).map_err(to_failure)?;
        say(&(w.t1("restore-log-resumed", "name", &county.name) + "\n"))?;
    }
    Ok(())
}
