//! `wugong witness`: makes this installation the witness of other counties.

use crate::public_log::to_failure;
use app::App;
use app::record::log::PublicLog;
use app::record::witness::WitnessFolder;
use civic::id::Entropy;
use clap::Subcommand;
use installation::sentence;
use installation::settings::{Settings, is_safe_gateway_url};
use installation::{CommandFailure, OsEntropy};
use transparency::note::{LOG_KEY, VerifierKey, is_key_name};

/// In a demo's data folder, this file stands in for the setting `witness_policy`.
pub(crate) const DEMO_POLICY_FILE_NAME: &str = "demo-policy.txt";

#[derive(Subcommand, Debug)]
pub enum Command {
    /// Make the witness's key; the server then answers at BASE_URL/witness. Run it again for another name or address
    Create {
        /// The body that runs it, as villagers know it; without spaces
        #[arg(long)]
        name: String,
        /// The office and telephone that villagers turn to when a check fails
        #[arg(long)]
        contact: Option<String>,
    },
    /// Take on a county, or change its name or address
    Register {
        /// What `wugong log status` prints there as the key
        key: String,
        /// The county's name
        #[arg(long)]
        name: String,
        /// The county's public address, such as https://wugong.example.cn
        #[arg(long)]
        address: String,
        /// Replace the key of a known county, on its written request; the public page says so
        #[arg(long)]
        replace_key: bool,
    },
    /// Print the file that counties name as witness_policy, and checkers with --trust
    Policy,
}

fn usage(why: sentence::Sentence) -> CommandFailure {
    CommandFailure::from_usage_error(why.into())
}

pub fn run_witness_command(settings: &Settings, command: &Command) -> Result<String, CommandFailure> {
    let open = || {
        WitnessFolder::open(&settings.data).map_err(|error| match error {
            app::Error::NotFound => usage(sentence!("command-witness-none")),
            error => to_failure(error).into(),
        })
    };
    match command {
        Command::Create { name, contact } => {
            let url = settings.base_url.as_ref().ok_or_else(|| usage(sentence!("command-witness-needs-url")))?;
            if !is_key_name(name) || name == "none" {
                return Err(usage(sentence!("command-witness-bad-name")));
            }
            installation::create_private_folder(&settings.data)?;
            let witness = WitnessFolder::create(
                &settings.data,
                [name, contact.as_deref().unwrap_or_default()],
                url,
                OsEntropy.token(),
            )
            .map_err(to_failure)?;
            Ok(sentence!("command-witness-made", name, url = witness.url).to_line())
        }
        Command::Register { key, name, address, replace_key } => {
            let (witness, address) = (open()?, address.trim_end_matches('/'));
            let key =
                VerifierKey::parse(key.trim(), LOG_KEY).ok_or_else(|| usage(sentence!("command-witness-bad-key")))?;
            if !is_safe_gateway_url(address) || !is_key_name(address) || address.matches('/').count() != 2 {
                return Err(usage(sentence!("command-witness-bad-address")));
            }
            if name.trim().is_empty() || name.contains(char::is_control) {
                return Err(usage(sentence!("command-witness-bad-county")));
            }
            if !replace_key
                && witness
                    .find_log(&key.name)
                    .map_err(to_failure)?
                    .is_some_and(|log| log.list_keys().last() != Some(&key))
            {
                return Err(usage(sentence!("command-witness-known-county")));
            }
            witness.register(&key, name.trim(), address, installation::now().millis()).map_err(to_failure)?;
            Ok(sentence!("command-witness-registered", name, url = witness.url).to_line())
        }
        Command::Policy => Ok(open()?.format_policy().map_err(to_failure)?),
    }
}

/// Makes a demo its own witness, unless it names another. Its port can change with each start.
pub(crate) fn set_up_demo_witness(app: &App, base_url: &str, address: std::net::SocketAddr) -> anyhow::Result<()> {
    let (setup, county) = (app.setup(), installation::select_county(app.db(), None)?);
    let Some(path) = setup.log.witness_policy.as_ref().filter(|path| path.ends_with(DEMO_POLICY_FILE_NAME)) else {
        return Ok(());
    };
    let register = || {
        let witness =
            WitnessFolder::create(&setup.data, ["江临市", "市审计局 0729-0000001"], base_url, OsEntropy.token())?;
        let origin = app.db().read_blocking(county.id, PublicLog::load)?.state.origin;
        for signer in setup.log.load_signers(&origin)?.iter().take(1) {
            witness.register(&signer.key, &county.name, &format!("http://{address}"), app.now().millis())?;
        }
        witness.format_policy()
    };
    Ok(std::fs::write(path, register().map_err(to_failure)?)?)
}
