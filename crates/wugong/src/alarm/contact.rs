//! How to reach a county's duty phone. It is kept in an encrypted file, for the day on which the database does not answer.

use crate::messages::direct::CountyChannel;
use anyhow::{Context, Result, anyhow};
use app::locale::Translations;
use app::record::witness::replace_private_file;
use app::{App, Lang, Locale};
use civic::id::{CountyId, JobId};
use civic::people::sign_in::CodeHashingKey;
use civic::time::Timestamp;
use installation::OsEntropy;
use installation::settings::Settings;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use store::Db;
use store::cipher::StoredSecretCipher;
use store::people::county::County;
use uuid::Uuid;

#[derive(Clone, Serialize, Deserialize)]
pub(super) struct AlarmContact {
    phone: String,
    /// The address of the county's list of health.
    link: String,
    channel: CountyChannel,
}

impl AlarmContact {
    /// `None` for a county that has no number to tell, or that has left this installation.
    pub(super) fn load(settings: &Settings, db: &Db, county: &County, now: Timestamp) -> Result<Option<Self>> {
        let key = crate::custody::load_county_key(settings, db, county.id).map_err(|failure| anyhow!("{failure}"))?;
        let today = App::county_time_zone(county).local_day_of(now);
        let link = crate::county::address::build_url_for_host(settings, county.host.as_deref()) + "/operator";

        Ok(db.read_blocking(county.id, move |tx| {
            if store::custody::get_hosting_status(tx)?.state.is_moved_or_closed() {
                return Ok::<_, store::Error>(None);
            }

            let phone = store::operating::find_phone_for_faults(tx, today)?;
            let channel = CountyChannel::load(tx, &key)?;
            Ok(phone.map(|phone| Self { phone, link: link.clone(), channel }))
        })?)
    }

    pub(super) fn send(&self, settings: &Settings, county: CountyId, now: Timestamp) -> Result<(), String> {
        let w = Locale::new(Translations::load(), Lang::Zh);
        let message = app::message::OPERATING_FAULT_NOTICE.build_message(&w, &self.phone, [&self.link]);

        // One key for each hour lets a gateway drop a repeat, also that of another machine.
        let hour = u128::from((now.millis() / super::throttle::PAUSE_MS).unsigned_abs());
        let id = JobId::from(Uuid::from_u128(county.uuid().as_u128() ^ hour));
        self.channel.send(settings, id, &message)
    }
}

fn locate_file(settings: &Settings, county: CountyId) -> PathBuf {
    super::locate_folder(settings).join(county.to_string())
}

/// The contact has a key of its own, so that the alarm also tells of a lost secret.
fn locate_key(settings: &Settings) -> PathBuf {
    settings.secret_file.with_file_name("alarm.key")
}

fn decrypt_with(settings: &Settings, county: CountyId, key_file: &Path) -> Option<String> {
    let sealed = std::fs::read_to_string(locate_file(settings, county)).ok()?;
    let key = CodeHashingKey(installation::read_secret(key_file)?);
    StoredSecretCipher::ALARM_CONTACT.decrypt(&key, &county.to_string(), &sealed)
}

fn read_text(settings: &Settings, county: CountyId) -> Option<String> {
    [&locate_key(settings), &settings.secret_file].into_iter().find_map(|key| decrypt_with(settings, county, key))
}

pub(super) fn read_all(settings: &Settings) -> BTreeMap<CountyId, AlarmContact> {
    let read = |file: std::fs::DirEntry| {
        let county = CountyId::parse(file.file_name().to_str()?)?;
        Some((county, serde_json::from_str(&read_text(settings, county)?).ok()?))
    };

    std::fs::read_dir(super::locate_folder(settings)).into_iter().flatten().flatten().filter_map(read).collect()
}

/// Writes only what has changed. `None` deletes the file.
pub(super) fn save(settings: &Settings, county: CountyId, contact: Option<&AlarmContact>) -> Result<()> {
    let path = locate_file(settings, county);
    let Some(contact) = contact else {
        if path.exists() {
            std::fs::remove_file(path)?;
        }
        return Ok(());
    };

    let text = serde_json::to_string(contact)?;
    // The secret's folder may be read-only.
    let has_own_key = installation::load_or_create_secret(&locate_key(settings)).is_ok();
    let key_file = if has_own_key { locate_key(settings) } else { settings.secret_file.clone() };
    if decrypt_with(settings, county, &key_file).is_some_and(|saved| saved == text) {
        return Ok(());
    }

    let key = CodeHashingKey(installation::read_secret(&key_file).context("there is no secret")?);
    let sealed = StoredSecretCipher::ALARM_CONTACT.encrypt(&key, &county.to_string(), &text, &mut OsEntropy);
    installation::create_private_folder(&super::locate_folder(settings))?;
    Ok(replace_private_file(&path, sealed.context("it cannot be encrypted")?.as_bytes())?)
}
