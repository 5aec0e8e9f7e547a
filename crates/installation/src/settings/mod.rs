//! Settings. Each has one name, which gives its flag (`--base-url`), its variable (`WUGONG_BASE_URL`) and its key in
//! the file (`base_url`). Precedence: flag, environment, file, default.
//!
//! This is the only module that reads the environment. Each setting is described in `ALL`, from which
//! `docs/operating/settings.md` is generated.

mod etc;

use crate::region::DataRegion;
use crate::sentence;
use anyhow::{Context, Result, bail};
use app::Lang;
use app::footer::FooterLink;
use app::people::sign_in::access::StaffAccess;
use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::net::SocketAddr;
use std::path::{Path, PathBuf};

/// The closing note in the output and the help of `wugong settings`.
pub const SETTING_FLAGS_HELP_NOTE: &str = "Every command takes each setting as a flag (--base-url), \
    a variable (WUGONG_BASE_URL) or a key of the settings file (base_url).";

/// The definition of one setting.
#[derive(Debug)]
pub struct SettingSpec {
    /// The key in the file. The flag has dashes instead; the variable is in upper case with the prefix `WUGONG_`.
    pub name: &'static str,
    /// The default value, or a pattern that shows how it is derived.
    pub default: &'static str,
    /// The help text.
    pub meaning: &'static str,
    /// Whether the value is a secret that is never displayed.
    pub hidden: bool,
}

macro_rules! settings {
    ($($name:ident = $default:literal $(($hidden:ident))?: $meaning:literal;)*) => {
        /// Every setting, in documentation order.
        pub const ALL: &[SettingSpec] = &[$(SettingSpec {
            name: stringify!($name),
            default: $default,
            meaning: $meaning,
            hidden: false $(|| stringify!($hidden).len() > 0)?,
        }),*];

        /// A flag for every setting.
        #[derive(clap::Args, Clone, Debug, Default)]
        pub struct Flags {
            /// A file of settings (TOML); also WUGONG_SETTINGS; by default /etc/wugong/settings.toml
            #[arg(long, value_name = "FILE", global = true)]
            pub settings: Option<PathBuf>,
            $(
                #[doc = $meaning]
                #[arg(long, value_name = "VALUE", global = true)]
                pub $name: Option<String>,
            )*
        }

        impl Flags {
            fn given(&self) -> BTreeMap<&'static str, String> {
                let mut given = BTreeMap::new();
                $(if let Some(value) = &self.$name { given.insert(stringify!($name), value.clone()); })*
                given
            }
        }
    };
}

settings! {
    data = "wugong-data":
        "Directory for the SQLite database, photos, recordings and the secret. `wugong backup` saves it while the county runs.";
    database = "DATA/wugong.db":
        "Path of a SQLite file, or postgres://user:password@host/name. For a remote server, add ?sslmode=verify-full.";
    database_threads = "4":
        "Number of SQLite reader threads or PostgreSQL connections, from 1 to 64.";
    data_region = "":
        "Location of this machine and its backups: mainland (China) or elsewhere. `wugong doctor` relies on your answer.";
    data_hosts = "":
        "Comma-separated database and gateway hosts that may receive personal data. List only hosts in mainland China.";
    listen = "127.0.0.1:8080":
        "Address and port to listen on. Use a loopback address behind a reverse proxy that terminates TLS.";
    base_url = "http://LISTEN":
        "Public URL of the site, such as https://wugong.example.cn. Links and QR codes use it, with the host name of a county that has one.";
    behind_proxy = "false":
        "Set to true if a reverse proxy sets X-Forwarded-For. Rate limits then use the client address from that header.";
    rules = "":
        "Directory with additional rule packs (*.toml). A county officer must activate each pack.";
    fonts = "":
        "Directory with additional fonts for printed documents. Wugong searches it before the system fonts.";
    messages = "log":
        "The https:// URL of a message gateway, or log. With log nothing is sent, and DATA/messages.log gets each message's id and kind.";
    messages_secret = "" (hidden):
        "Bearer token that Wugong sends to the gateway in the Authorization header.";
    messages_signature = "五共":
        "Sender's name that the carrier approved, up to 20 characters. Every message begins with it in 【】. Empty leaves it out.";
    oidc_issuer = "":
        "Issuer URL of the county's OpenID Connect provider, exactly as the provider states it. Empty turns this way of signing in off.";
    oidc_client_id = "":
        "Client id at the provider. Register BASE_URL/sign-in/provider/back as its redirect URI.";
    oidc_client_secret = "" (hidden):
        "Client secret at the provider. Leave it empty for a public client.";
    oidc_name = "":
        "The provider's name on the sign-in page. Empty gives a general name in the reader's language.";
    oidc_amr = "":
        "Comma-separated values of the amr claim that count as a second factor, such as mfa. With none, no amr counts.";
    oidc_acr = "":
        "Comma-separated values of the acr claim that count as a second factor. Wugong asks the provider for them.";
    open311_origins = "":
        "Comma-separated Open311 servers that county staff may connect, such as https://12345.example.cn. Empty allows none.";
    service_origins = "":
        "Comma-separated carriers, WeChat and speech servers that counties may set up. ORIGIN=RELAY calls a relay instead. Empty allows none.";
    icp_number = "":
        "The ICP filing number for every page's footer. Counties under other domains follow after commas, as DOMAIN=NUMBER.";
    footer_links = "":
        "Comma-separated further lines of the footer, such as the police filing: TEXT URL, or DOMAIN=TEXT URL for one domain.";
    staff_idle_minutes = "":
        "Minutes without a request after which staff must sign in again, from 5 to 120. Empty means between one and two hours.";
    county_networks = "":
        "Comma-separated networks, such as 10.8.0.0/16, from which accounts with a county post may work. Empty allows all.";
    secret_file = "DATA/secret":
        "File with the 32-byte key for codes, forms and private columns. The first start creates it. All servers of one database need the same key.";
    keys = "":
        "Directory outside the data directory for backup.key, signing.key and a new secret. All servers of one database need the same.";
    backup_key_file = "KEYS/backup.key":
        "File with the age key of backups. With a key, backups are encrypted. `wugong keys create` makes one.";
    backup_mirror = "":
        "Second place for the nights: an existing directory, or USER@HOST:PATH as rsync takes it. `wugong nightly` copies and checks it.";
    witness_policy = "":
        "File that names the witnesses of the record, as a witness publishes it at /witness/policy. Empty means no witness.";
    log = "auto":
        "Log format: human, json or auto. With auto, a terminal gets human and anything else json. Logs hold no text that users wrote.";
    log_level = "info":
        "Log level: error, warn, info, debug, trace, or a filter such as info,db=debug.";
    metrics_listen = "":
        "Address and port for Prometheus /metrics, such as 127.0.0.1:9464. Empty turns metrics off. Never use a public address.";
    shutdown_seconds = "20":
        "Seconds that running requests may take to finish after a stop signal, up to 3600.";
}

/// Where a value came from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SettingSource {
    Flag,
    Environment,
    File,
    Default,
}

impl SettingSource {
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Flag => "flag",
            Self::Environment => "environment",
            Self::File => "file",
            Self::Default => "default",
        }
    }
}

/// Where outgoing text messages are sent.
#[derive(Clone, PartialEq, Eq)]
pub enum MessageDeliveryTarget {
    /// Messages are written to a file in the data folder instead of being sent; for testing only.
    Log,
    Gateway {
        url: String,
        /// The bearer token for the message gateway.
        secret: String,
    },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LogFormat {
    /// Human-readable text.
    Human,
    /// One JSON object per line.
    Json,
    /// `Human` on a terminal, `Json` elsewhere.
    Auto,
}

/// All settings, parsed and validated.
#[derive(Clone)]
pub struct Settings {
    pub data: PathBuf,
    /// The database URL or path, as in `store::DbOptions::url`.
    pub database: String,
    /// Number of database threads or connections.
    pub database_threads: usize,
    /// This machine's location, as declared by the operator.
    pub data_region: Option<DataRegion>,
    /// Other hosts that the operator declares to be in mainland China.
    pub data_hosts: Vec<String>,
    /// The address to listen on.
    pub listen: SocketAddr,
    /// The public URL without a trailing slash; `None` to derive it from `listen`.
    pub base_url: Option<String>,
    /// Whether to trust the client address that a reverse proxy forwards.
    pub behind_proxy: bool,
    /// Folder with further rule packs.
    pub rules: Option<PathBuf>,
    /// A folder with further fonts.
    pub fonts: Option<PathBuf>,
    pub messages: MessageDeliveryTarget,
    /// The sender's name at the start of text messages, without brackets; may be empty.
    pub messages_signature: String,
    /// The identity provider for staff sign-in.
    pub provider: Option<app::people::sign_in::oidc::OidcProvider>,
    /// The origins of the Open311 servers that may be called, without a slash at the end.
    pub open311_origins: Vec<String>,
    /// Each origin that a county may use, with the address that is called for it.
    pub service_origins: Vec<(String, String)>,
    pub footer_links: Vec<FooterLink>,
    pub staff_access: StaffAccess,
    pub backup_mirror: Option<String>,
    pub secret_file: PathBuf,
    pub signing_key_file: PathBuf,
    /// Where the backup key is or would be.
    pub backup_key_file: Option<PathBuf>,
    /// Whether the operator named that file, so that its absence is an error.
    pub needs_backup_key: bool,
    pub witness_policy: Option<PathBuf>,
    pub log: LogFormat,
    /// The log level or filter.
    pub log_level: String,
    /// The address for Prometheus metrics; `None` turns them off.
    pub metrics_listen: Option<SocketAddr>,
    /// How long running requests may take to finish at shutdown.
    pub shutdown_seconds: u64,
    shown: Vec<(&'static SettingSpec, String, SettingSource)>,
    /// Whether the installed service's settings file in `/etc` was read by default, because no other file was named.
    of_service: bool,
    file: Option<PathBuf>,
}

impl std::fmt::Debug for Settings {
    /// Omits the values, because some are secrets.
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Settings(..)")
    }
}

impl Settings {
    /// The folders searched for document fonts, in order.
    pub fn font_folders(&self) -> Vec<PathBuf> {
        self.fonts.iter().cloned().chain(pdf::document::SYSTEM_FONT_FOLDERS.iter().map(PathBuf::from)).collect()
    }
    /// Loads the settings from flags, the environment and the file that one of them names. With `installed`, the
    /// service's files apply if no other file is named.
    #[expect(clippy::disallowed_methods, reason = "this is the one place that reads the environment")]
    pub fn load(flags: &Flags, installed: bool) -> Result<Self> {
        let mut variables: BTreeMap<String, String> = std::env::vars_os()
            .filter_map(|(name, value)| Some((name.into_string().ok()?, value.into_string().ok()?)))
            .filter(|(name, _)| name.starts_with("WUGONG_"))
            .collect();
        let named = flags.settings.clone().or_else(|| variables.get("WUGONG_SETTINGS").map(PathBuf::from));
        let data = flags.data.as_ref().or(variables.get("WUGONG_DATA"));
        // When only the database is overridden, skip the service's settings. A copy of the database must not use the
        // service's data folder, because its file cleanup would delete the photos that it does not reference.
        let elsewhere = data.is_none() && (flags.database.is_some() || variables.contains_key("WUGONG_DATABASE"));
        let of_service = named.is_none() && installed && !elsewhere && etc::default_settings_apply(data.map(Path::new));
        let named = named.or_else(|| of_service.then(|| PathBuf::from(etc::SETTINGS_PATH)));
        if installed && named.as_deref() == Some(Path::new(etc::SETTINGS_PATH)) {
            for (name, value) in etc::read_secrets()? {
                variables.entry(name).or_insert(value);
            }
        }
        let file = match named {
            None => None,
            Some(path) => {
                let text = std::fs::read_to_string(&path)
                    .with_context(|| sentence!("command-settings-unreadable", path = path.display()))?;
                Some((path, text))
            }
        };
        let read =
            Self::from_sources(flags, &variables, file.as_ref().map(|(path, text)| (path.as_path(), text.as_str())))?;
        Ok(Self { of_service, file: file.map(|(path, _)| path), ..read })
    }

    /// Parses settings from the given sources. Errors name the setting and the source of its value.
    pub fn from_sources(
        flags: &Flags,
        variables: &BTreeMap<String, String>,
        file: Option<(&Path, &str)>,
    ) -> Result<Self> {
        let from_flags = flags.given();
        let from_file = file.map(|(path, text)| parse_settings_file(path, text)).transpose()?.unwrap_or_default();
        let mut shown = Vec::new();
        for setting in ALL {
            let variable = env_var_name(setting);
            let found = [
                (from_flags.get(setting.name), SettingSource::Flag),
                (variables.get(&variable), SettingSource::Environment),
                (from_file.get(setting.name), SettingSource::File),
            ];
            let (value, source) = found
                .into_iter()
                .find_map(|(value, source)| Some((value?.clone(), source)))
                .unwrap_or_else(|| (setting.default.to_owned(), SettingSource::Default));
            shown.push((setting, value, source));
        }
        for name in variables.keys() {
            let ours = name == "WUGONG_SETTINGS" || name.starts_with("WUGONG_TEST_");
            if !ours && !ALL.iter().any(|setting| env_var_name(setting) == *name) {
                // A misspelt variable would otherwise be ignored silently.
                bail!(sentence!("command-unknown-variable", name));
            }
        }
        Self::validate(shown)
    }

    fn validate(mut shown: Vec<(&'static SettingSpec, String, SettingSource)>) -> Result<Self> {
        let mut values: BTreeMap<&str, (String, SettingSource)> =
            shown.iter().map(|(s, value, source)| (s.name, (value.clone(), *source))).collect();
        let mut take = |name: &str| values.remove(name).unwrap_or_else(|| (String::new(), SettingSource::Default));
        let wrong = |name: &str, source: SettingSource, value: &str, expected: &str| {
            anyhow::anyhow!(sentence!("command-setting-wrong", name, source = source.as_str(), value, expected))
        };

        let (data, source) = take("data");
        if data.is_empty() {
            return Err(wrong("data", source, &data, "a folder"));
        }
        let data = PathBuf::from(data);
        let beside = |(value, source): (String, SettingSource), file: &str| match source {
            SettingSource::Default => data.join(file).display().to_string(),
            _ => value,
        };
        let database = beside(take("database"), "wugong.db");
        let to_path = |value: String| (!value.is_empty()).then(|| PathBuf::from(value));
        let (keys, witness_policy) = (to_path(take("keys").0), to_path(take("witness_policy").0));
        // An older installation's key stays in use where it lies.
        let locate_key = |name: &str| keys.as_ref().filter(|_| !data.join(name).exists()).unwrap_or(&data).join(name);
        let signing_key_file = locate_key("signing.key");
        let secret_file = match take("secret_file") {
            (_, SettingSource::Default) => locate_key("secret"),
            (path, _) => PathBuf::from(path),
        };
        let (backup_key_file, needs_backup_key) = match take("backup_key_file") {
            (_, SettingSource::Default) => (keys.as_ref().map(|keys| keys.join("backup.key")), false),
            (path, _) => (to_path(path), true),
        };

        let (threads, source) = take("database_threads");
        let database_threads = threads
            .parse()
            .ok()
            .filter(|n| (1..=64).contains(n))
            .ok_or_else(|| wrong("database_threads", source, &threads, "a number from 1 to 64"))?;
        let (region, source) = take("data_region");
        let data_region = match region.as_str() {
            "" => None,
            "mainland" => Some(DataRegion::Mainland),
            "elsewhere" => Some(DataRegion::Elsewhere),
            _ => return Err(wrong("data_region", source, &region, "mainland or elsewhere")),
        };
        let (hosts, source) = take("data_hosts");
        let data_hosts: Vec<String> =
            hosts.split(',').map(str::trim).filter(|host| !host.is_empty()).map(str::to_lowercase).collect();
        if data_hosts
            .iter()
            .any(|host| host.contains(['/', ':', '*', ' ']) && host.parse::<std::net::IpAddr>().is_err())
        {
            return Err(wrong("data_hosts", source, &hosts, "host names or IP addresses with commas, without ports"));
        }
        let (listen, source) = take("listen");
        let listen: SocketAddr = listen
            .parse()
            .map_err(|_| wrong("listen", source, &listen, "an address with a port, such as 127.0.0.1:8080"))?;
        let (base, source) = take("base_url");
        let base_url = match source {
            SettingSource::Default => None,
            _ => {
                let bare = base.trim_end_matches('/');
                let host = bare.strip_prefix("https://").or_else(|| bare.strip_prefix("http://"));
                if host.is_none_or(|host| host.is_empty() || host.contains(['/', '?', '#', ' '])) {
                    return Err(wrong("base_url", source, &base, "https:// and a host name, no path"));
                }
                Some(bare.to_owned())
            }
        };
        let (proxy, source) = take("behind_proxy");
        let behind_proxy = proxy.parse().map_err(|_| wrong("behind_proxy", source, &proxy, "true or false"))?;
        let provider = crate::provider::parse_oidc_provider_settings(|name| take(name).0)?;
        let (rules, _) = take("rules");
        let (fonts, _) = take("fonts");
        let (secret, _) = take("messages_secret");
        let (messages, source) = take("messages");
        let messages = match messages.as_str() {
            "log" => MessageDeliveryTarget::Log,
            url if is_safe_gateway_url(url) => MessageDeliveryTarget::Gateway { url: url.to_owned(), secret },
            _ => return Err(wrong("messages", source, &messages, "log or an https:// address")),
        };
        let (signature, source) = take("messages_signature");
        let messages_signature = parse_sender_name(&signature)
            .ok_or_else(|| wrong("messages_signature", source, &signature, "one name of up to 20 characters"))?;
        let (origins, source) = take("open311_origins");
        let open311_origins: Vec<String> = origins
            .split(',')
            .map(|origin| origin.trim().trim_end_matches('/').to_lowercase())
            .filter(|origin| !origin.is_empty())
            .collect();
        let is_origin = |origin: &String| {
            let host = origin
                .strip_prefix("https://")
                .or_else(|| origin.strip_prefix("http://").filter(|_| is_loopback_url(origin)));
            host.is_some_and(|host| host.chars().all(|c| c.is_ascii_alphanumeric() || ".-:[]".contains(c)))
        };
        if !open311_origins.iter().all(is_origin) {
            return Err(wrong("open311_origins", source, &origins, "https:// and a host name each, no path"));
        }
        let (origins, source) = take("service_origins");
        let service_origins = crate::connection_client::parse_origins(&origins).ok_or_else(|| {
            wrong(
                "service_origins",
                source,
                &mask_password(&origins),
                "https:// and a host name each, or http:// and a private address, no path",
            )
        })?;

        let (links, source) = take("footer_links");
        let footer_links = FooterLink::parse_settings(&take("icp_number").0, &links)
            .ok_or_else(|| wrong("footer_links", source, &links, "a text, a space and an https:// address each"))?;

        let (minutes, source) = take("staff_idle_minutes");
        let idle_minutes = minutes.parse().ok().filter(|n| (5..=120).contains(n));
        if idle_minutes.is_none() && !minutes.is_empty() {
            return Err(wrong("staff_idle_minutes", source, &minutes, "a number from 5 to 120"));
        }

        let (networks, source) = take("county_networks");
        let county_networks = StaffAccess::parse_networks(&networks)
            .ok_or_else(|| wrong("county_networks", source, &networks, "addresses or networks such as 10.8.0.0/16"))?;

        let (mirror, source) = take("backup_mirror");
        if !(mirror.is_empty() || mirror.starts_with('/') || mirror.contains(':')) {
            return Err(wrong("backup_mirror", source, &mirror, "an absolute path, or USER@HOST:PATH"));
        }

        let (log, source) = take("log");
        let log = match log.as_str() {
            "human" => LogFormat::Human,
            "json" => LogFormat::Json,
            "auto" => LogFormat::Auto,
            _ => return Err(wrong("log", source, &log, "human, json or auto")),
        };
        let (log_level, source) = take("log_level");
        if tracing_subscriber::EnvFilter::try_new(&log_level).is_err() {
            return Err(wrong("log_level", source, &log_level, "error, warn, info, debug, trace or a filter"));
        }
        let (metrics, source) = take("metrics_listen");
        let metrics_listen = match metrics.as_str() {
            "" => None,
            address => Some(
                address
                    .parse()
                    .ok()
                    .filter(|metrics: &SocketAddr| *metrics != listen || metrics.port() == 0)
                    .ok_or_else(|| {
                        wrong("metrics_listen", source, address, "an address with a port, not that of listen")
                    })?,
            ),
        };
        let (seconds, source) = take("shutdown_seconds");
        let shutdown_seconds = seconds
            .parse()
            .ok()
            .filter(|n| *n <= 3600)
            .ok_or_else(|| wrong("shutdown_seconds", source, &seconds, "a number of seconds up to 3600"))?;

        for (setting, value, source) in &mut shown {
            if *source == SettingSource::Default {
                match setting.name {
                    "database" => value.clone_from(&database),
                    "secret_file" => *value = secret_file.display().to_string(),
                    "backup_key_file" => {
                        *value = backup_key_file.iter().map(|path| path.display().to_string()).collect()
                    }
                    "base_url" => *value = format!("http://{listen}"),
                    _ => {}
                }
            }
        }
        Ok(Self {
            data,
            database,
            database_threads,
            of_service: false,
            file: None,
            data_region,
            data_hosts,
            listen,
            base_url,
            behind_proxy,
            rules: (!rules.is_empty()).then(|| PathBuf::from(rules)),
            fonts: (!fonts.is_empty()).then(|| PathBuf::from(fonts)),
            messages,
            messages_signature,
            provider,
            open311_origins,
            service_origins,
            footer_links,
            staff_access: StaffAccess { idle_minutes, county_networks },
            backup_mirror: (!mirror.is_empty()).then_some(mirror),
            secret_file,
            signing_key_file,
            backup_key_file,
            needs_backup_key,
            witness_policy,
            log,
            log_level,
            metrics_listen,
            shutdown_seconds,
            shown,
        })
    }

    /// Whether a flag, a variable or a named file sets the database's location.
    pub fn has_explicit_database(&self) -> bool {
        !self.of_service
            && self
                .shown
                .iter()
                .any(|(one, _, source)| matches!(one.name, "data" | "database") && *source != SettingSource::Default)
    }

    /// The settings file, if the data folder is the one that it names.
    pub fn find_own_file(&self) -> Option<&Path> {
        let names_data = self.shown.iter().any(|(one, _, source)| one.name == "data" && *source == SettingSource::File);
        self.file.as_deref().filter(|_| names_data || self.of_service)
    }

    /// The settings that somebody gave, secrets included.
    pub fn list_given(&self) -> BTreeMap<String, String> {
        let given = self.shown.iter().filter(|(.., source)| *source != SettingSource::Default);
        given.map(|(one, value, _)| (one.name.to_owned(), value.clone())).collect()
    }

    /// Every setting with its value and where it came from. Secrets and the password of the database stay hidden.
    pub fn describe_with_sources(&self) -> String {
        let mut out = String::new();
        for (setting, value, source) in &self.shown {
            let value = match (setting.hidden, value.is_empty()) {
                (_, true) => "(nothing)".to_owned(),
                (true, false) => "(hidden)".to_owned(),
                (false, false) => mask_password(value),
            };
            let _ = writeln!(out, "{} = {value}   [{}]\n    {}", setting.name, source.as_str(), setting.meaning);
        }
        out
    }
}

/// The language of a command's output: the named one, else the system's, else English.
#[expect(clippy::disallowed_methods, reason = "this is the one place that reads the environment")]
pub fn select_language(named: Option<&str>) -> Lang {
    let machine =
        ["LC_ALL", "LC_MESSAGES", "LANG"].iter().find_map(|name| std::env::var(name).ok().filter(|v| !v.is_empty()));
    let word = named.map(str::to_owned).or_else(|| COMMAND_LANGUAGE.get().cloned()).or(machine).unwrap_or_default();
    if word.to_lowercase().starts_with("zh") { Lang::Zh } else { Lang::En }
}

static COMMAND_LANGUAGE: std::sync::OnceLock<String> = std::sync::OnceLock::new();

/// Lets a command's `--lang` hold for all that it prints, so that no error comes in the machine's language.
pub fn set_command_language(named: Option<&str>) {
    if let Some(named) = named {
        COMMAND_LANGUAGE.get_or_init(|| named.to_owned());
    }
}

/// Whether messages may be sent to a URL: it must use TLS or be on this machine.
pub fn is_safe_gateway_url(url: &str) -> bool {
    url.starts_with("https://") || is_loopback_url(url)
}

/// Strips the brackets from a sender's name; `None` unless it is one name of up to 20 characters.
pub fn parse_sender_name(typed: &str) -> Option<String> {
    let name = typed.trim().trim_matches(['【', '】']).trim();
    (name.chars().count() <= 20 && !name.contains(['【', '】', '\n'])).then(|| name.to_owned())
}

/// Whether an `http://` URL points to this machine, where nobody can eavesdrop.
fn is_loopback_url(url: &str) -> bool {
    url.starts_with("http://") && app::people::sign_in::oidc::is_secure_url(url)
}

/// Masks the password in a URL, whether before the host or in the query.
pub(crate) fn mask_password(value: &str) -> String {
    let value = match value.split_once("password=") {
        Some((before, rest)) => format!("{before}password=(hidden){}", rest.trim_start_matches(|c| c != '&')),
        None => value.to_owned(),
    };
    let value = value.as_str();
    let Some((scheme, rest)) = value.split_once("://") else { return value.to_owned() };
    let Some((who, host)) = rest.rsplit_once('@') else { return value.to_owned() };
    let user = who.split(':').next().unwrap_or_default();
    if user == who { value.to_owned() } else { format!("{scheme}://{user}:(hidden)@{host}") }
}

fn env_var_name(setting: &SettingSpec) -> String {
    format!("WUGONG_{}", setting.name.to_uppercase())
}

/// Parses a settings file into string values. An unknown key is an error, so that typing errors are noticed.
pub fn parse_settings_file(path: &Path, text: &str) -> Result<BTreeMap<String, String>> {
    let table: toml::Table =
        toml::from_str(text).with_context(|| sentence!("command-settings-broken", path = path.display()))?;
    let mut found = BTreeMap::new();
    for (key, value) in table {
        if !ALL.iter().any(|setting| setting.name == key) {
            bail!(sentence!("command-unknown-setting", path = path.display(), key));
        }
        let value = match value {
            toml::Value::String(text) => text,
            toml::Value::Integer(n) => n.to_string(),
            toml::Value::Boolean(yes) => yes.to_string(),
            _ => bail!(sentence!("command-setting-type", path = path.display(), key)),
        };
        found.insert(key, value);
    }
    Ok(found)
}

/// Generates `docs/operating/settings.md` from the settings' definitions.
#[doc(hidden)]
pub fn render_documentation() -> String {
    let mut out = String::from(
        "# Settings\n\n\
         You can give each setting as a flag (`--base-url`), an environment variable (`WUGONG_BASE_URL`) or a key in a TOML file (`base_url`).\n\
         Name the file with `--settings FILE` or `WUGONG_SETTINGS`. Flags override the environment, and the environment overrides the file.\n\
         Without either, Wugong reads `/etc/wugong/settings.toml` and the `WUGONG_NAME=value` lines of `/etc/wugong/secrets`, as the service does.\n\
         It ignores both if a flag or variable names another `data` folder, or a `database` without a folder. Write absolute paths into the file.\n\
         `wugong settings --help` lists the flags. `wugong settings --explain` prints each value and its source. \
         Wugong refuses to start with an unknown setting.\n\n\
         | name | default | meaning |\n\
         |---|---|---|\n",
    );
    for setting in ALL {
        let default = if setting.default.is_empty() { String::new() } else { format!("`{}`", setting.default) };
        let _ = writeln!(out, "| `{}` | {default} | {} |", setting.name, setting.meaning);
    }
    out.push_str(
        "\n## Example file\n\n\
         ```toml\n\
         data = \"/var/lib/wugong\"\n\
         listen = \"127.0.0.1:8080\"\n\
         base_url = \"https://wugong.example.cn\"\n\
         behind_proxy = true\n\
         messages = \"https://gateway.example.cn/send\"\n\
         ```\n\n\
         Keep secrets out of files that other users can read. Use `WUGONG_MESSAGES_SECRET`, `WUGONG_OIDC_CLIENT_SECRET` and `WUGONG_DATABASE` instead.\n\n\
         ## Gateway requests\n\n\
         [Text messages](messages.md) describes the requests, the templates and the retries.\n\n\
         ## Health checks\n\n\
         | path | response | used by |\n\
         |---|---|---|\n\
         | `/healthz` | 200 while the process runs | the supervisor, to restart the process |\n\
         | `/readyz` | 200 if the database holds a county, or at a witness; otherwise, or with a wrong secret, 503 | the reverse proxy, to route requests |\n\
         | `/readyz?write=1` | the same, but 503 while nothing can be saved | a monitor on another machine, never the proxy |\n\n\
         These paths work under any host name and need no sign-in. They respond even before a county exists.\n\n\
         ## HTTPS\n\n\
         With an https `base_url`, every response carries `Strict-Transport-Security`. Browsers then refuse plain HTTP for a year.\n\
         Set such a URL only when you can keep a valid certificate in place.\n",
    );
    out
}

pub fn format_file(values: &BTreeMap<String, String>) -> String {
    values.iter().map(|(name, value)| format!("{name} = {}\n", toml::Value::from(value.as_str()))).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(flags: &Flags, variables: &[(&str, &str)], file: Option<&str>) -> Result<Settings> {
        let variables = variables.iter().map(|(n, v)| ((*n).to_owned(), (*v).to_owned())).collect();
        Settings::from_sources(flags, &variables, file.map(|text| (Path::new("w.toml"), text)))
    }

    #[test]
    fn a_flag_goes_before_the_environment_and_that_before_the_file() {
        let flags = Flags { listen: Some("127.0.0.1:1".into()), ..Flags::default() };
        let variables = [("WUGONG_LISTEN", "127.0.0.1:2"), ("WUGONG_DATABASE_THREADS", "2")];
        let file = "listen = \"127.0.0.1:3\"\ndatabase_threads = 3\nbehind_proxy = true\n";
        let settings = read(&flags, &variables, Some(file)).unwrap();
        assert_eq!((settings.listen.port(), settings.database_threads, settings.behind_proxy), (1, 2, true));
        let explained = settings.describe_with_sources();
        for line in [
            "listen = 127.0.0.1:1   [flag]",
            "database_threads = 2   [environment]",
            "behind_proxy = true   [file]",
            "log = auto   [default]",
            "base_url = http://127.0.0.1:1   [default]",
            "database = wugong-data/wugong.db   [default]",
        ] {
            assert!(explained.contains(line), "{line}\n{explained}");
        }
    }

    #[test]
    fn a_name_that_is_no_setting_is_refused_wherever_it_stands() {
        let none = Flags::default();
        assert!(read(&none, &[], Some("listn = \"x\"")).unwrap_err().to_string().contains("`listn`"));
        assert!(read(&none, &[("WUGONG_LISTN", "x")], None).unwrap_err().to_string().contains("WUGONG_LISTN"));
        assert!(read(&none, &[("WUGONG_TEST_POSTGRES", "x")], None).is_ok());
        assert!(read(&none, &[], Some("listen = [1]")).is_err());
        assert!(read(&none, &[], Some("listen =")).is_err());
    }

    #[test]
    fn a_wrong_value_says_which_where_and_what_was_expected() {
        for (name, value) in [
            ("WUGONG_LISTEN", "8080"),
            ("WUGONG_DATABASE_THREADS", "65"),
            ("WUGONG_BASE_URL", "wugong.example.cn"),
            ("WUGONG_BASE_URL", "https://wugong.example.cn/x"),
            ("WUGONG_BEHIND_PROXY", "yes"),
            ("WUGONG_MESSAGES", "http://gateway.example.cn"),
            ("WUGONG_MESSAGES", "http://localhost:x@gateway.example.cn/"),
            ("WUGONG_OPEN311_ORIGINS", "http://hotline.invalid"),
            ("WUGONG_OPEN311_ORIGINS", "https://hotline.invalid/v2"),
            ("WUGONG_LOG", "xml"),
            ("WUGONG_LOG_LEVEL", "a=b=c"),
            ("WUGONG_SHUTDOWN_SECONDS", "-1"),
            ("WUGONG_DATA", ""),
        ] {
            let error = read(&Flags::default(), &[(name, value)], None).unwrap_err().to_string();
            assert!(error.contains("environment") && error.contains("expected"), "{name}: {error}");
        }
        let settings = read(&Flags::default(), &[("WUGONG_MESSAGES", "http://127.0.0.1:9/x")], None).unwrap();
        assert!(matches!(settings.messages, MessageDeliveryTarget::Gateway { .. }));
    }

    #[test]
    fn no_secret_is_explained() {
        let variables = [
            ("WUGONG_DATABASE", "postgres://wugong:hush@db/wugong"),
            ("WUGONG_MESSAGES", "https://gateway.example.cn/send"),
            ("WUGONG_MESSAGES_SECRET", "hush"),
        ];
        let explained = read(&Flags::default(), &variables, None).unwrap().describe_with_sources();
        assert!(
            !explained.contains("hush") && explained.contains("postgres://wugong:(hidden)@db/wugong"),
            "{explained}"
        );
    }

    #[test]
    fn the_document_lists_every_setting() {
        let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../docs/operating/settings.md");
        let there = std::fs::read_to_string(&path).unwrap_or_default();
        // Written anew when it differs, so that a second run is green and the change is seen in the diff.
        if there != render_documentation() {
            std::fs::write(&path, render_documentation()).unwrap();
            panic!("docs/operating/settings.md was out of date and has been written anew; look at it and commit it");
        }
    }
}
