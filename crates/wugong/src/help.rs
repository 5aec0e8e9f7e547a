//! Keeps `--help` short. Every command takes every setting as a flag, but only `wugong settings --help` lists them all.

use clap::error::{ContextKind, ErrorKind};
use clap::{Arg, Command};
use installation::{sentence, settings};
use std::io::Write;

/// The settings that stay visible in every command's help, because most commands need them to find the installation.
const SETTINGS_SHOWN_IN_EVERY_HELP: [&str; 2] = ["data", "database"];
const MORE_SETTINGS_NOTE: &str = "Every command takes more settings as flags. `wugong settings --help` lists them.";

/// Hides the settings' flags from the help text. Parsing is unaffected.
pub(crate) fn hide_setting_flags(command: Command) -> Command {
    // Visible copies of the setting flags, for `wugong settings --help`. clap does not pass a hidden global flag down
    // to a subcommand that has its own flag of that name.
    let visible: Vec<Arg> =
        command.get_arguments().filter(|arg| is_setting(arg)).map(|arg| arg.clone().help_heading("Settings")).collect();
    command
        .mut_args(|arg| {
            let hidden = is_setting(&arg) && !SETTINGS_SHOWN_IN_EVERY_HELP.contains(&arg.get_id().as_str());
            if hidden { arg.hide(true) } else { arg }
        })
        .mut_subcommands(|subcommand| subcommand.after_help(MORE_SETTINGS_NOTE))
        .mut_subcommand("settings", |subcommand| subcommand.args(visible).after_help(settings::SETTING_FLAGS_HELP_NOTE))
        .after_help(MORE_SETTINGS_NOTE)
}

fn is_setting(arg: &Arg) -> bool {
    settings::ALL.iter().any(|setting| arg.get_id().as_str() == setting.name)
}

/// clap has only English sentences.
pub(crate) fn print_usage_error(error: &clap::Error) -> std::io::Result<()> {
    let Some(word) = error.get(ContextKind::InvalidArg).or(error.get(ContextKind::InvalidSubcommand)) else {
        return error.print();
    };
    if sentence::terminal_language() != app::Lang::Zh {
        return error.print();
    }

    let cause = match error.kind() {
        ErrorKind::MissingRequiredArgument => sentence!("command-usage-missing", word),
        ErrorKind::MissingSubcommand => sentence!("command-usage-incomplete", word),
        ErrorKind::UnknownArgument | ErrorKind::InvalidSubcommand => sentence!("command-usage-unknown", word),
        _ => sentence!("command-usage-wrong", word),
    };
    let detail = std::error::Error::source(error).map(|detail| format!(" ({detail})")).unwrap_or_default();

    writeln!(std::io::stderr(), "wugong: {cause}{detail}\n{}", sentence!("command-usage-help"))
}

/// Gives `county create` its Chinese help where the locale is Chinese. A county's own staff run that command.
pub(crate) fn translate_county_create(command: Command) -> Command {
    if settings::select_language(None) != app::Lang::Zh {
        return command;
    }
    let w = installation::new_county::operator_locale();
    let is_shown =
        |arg: &&Arg| arg.get_id() == "settings" || SETTINGS_SHOWN_IN_EVERY_HELP.contains(&arg.get_id().as_str());
    let shared: Vec<Arg> = command.get_arguments().filter(is_shown).cloned().collect();
    let translate = |arg: Arg| {
        let help = w.t(&format!("county-help-{}", arg.get_id()));
        arg.help(help).long_help(None)
    };
    command.mut_subcommand("county", |county| {
        county.mut_subcommand("create", |create| {
            let help = Arg::new("help").short('h').long("help").action(clap::ArgAction::Help);
            create
                .about(w.t("county-help-about"))
                .long_about(None)
                .help_template(format!("{{about}}\n\n{}{{usage}}\n\n{{options}}", w.t("county-help-usage")))
                .disable_help_flag(true)
                .args(shared)
                .arg(help)
                .mut_args(translate)
        })
    })
}
