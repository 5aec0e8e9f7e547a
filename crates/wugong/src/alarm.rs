//! Tells a county's duty phone of a fault. Sending needs neither the database nor room on a disk (docs/operating/operations.md).

mod contact;
mod throttle;

use anyhow::Result;
use civic::id::CountyId;
use civic::time::Timestamp;
use contact::AlarmContact;
use installation::settings::Settings;
use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::{Mutex, MutexGuard, PoisonError};
use store::people::county::County;
use store::{Db, UnauditedWriteReason};
use throttle::AlarmThrottle;

pub(crate) struct Alarm {
    settings: Settings,
    contacts: Mutex<BTreeMap<CountyId, AlarmContact>>,
    throttle: AlarmThrottle,
}

fn locate_folder(settings: &Settings) -> PathBuf {
    settings.data.join("alarms")
}

impl Alarm {
    /// Begins with the contacts that an earlier process left in the data folder.
    pub(crate) fn load(settings: &Settings) -> Self {
        Self {
            settings: settings.clone(),
            contacts: Mutex::new(contact::read_all(settings)),
            throttle: AlarmThrottle::new(locate_folder(settings)),
        }
    }

    fn lock_contacts(&self) -> MutexGuard<'_, BTreeMap<CountyId, AlarmContact>> {
        self.contacts.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Reads each county's contact anew. A county that cannot be read keeps the one that it had.
    pub(crate) fn refresh_contacts(&self, db: &Db, now: Timestamp) {
        let Ok(counties) = installation::list_counties(db) else { return };

        let known: Vec<CountyId> = self.lock_contacts().keys().copied().collect();
        for gone in known.into_iter().filter(|id| counties.iter().all(|county| county.id != *id)) {
            self.set_contact(gone, None);
        }

        for county in &counties {
            match AlarmContact::load(&self.settings, db, county, now) {
                Ok(contact) => self.set_contact(county.id, contact),
                Err(error) => tracing::debug!(county = county.division_code, "the duty phone is not read: {error:#}"),
            }
        }
    }

    fn set_contact(&self, county: CountyId, contact: Option<AlarmContact>) {
        match contact::save(&self.settings, county, contact.as_ref()) {
            Ok(()) if contact.is_some() => self.throttle.prepare_mark(county),
            Ok(()) => {}
            Err(error) => tracing::warn!("only this process knows the duty phone: {error:#}"),
        }

        match contact {
            Some(contact) => self.lock_contacts().insert(county, contact),
            None => self.lock_contacts().remove(&county),
        };
    }

    /// Returns whether a message left. None does within an hour of the last one.
    pub(crate) fn raise(&self, county: CountyId, now: Timestamp) -> bool {
        let Some(contact) = self.lock_contacts().get(&county).cloned() else { return false };

        self.throttle.send_if_due(county, now, || {
            let sent = contact.send(&self.settings, county, now);
            sent.inspect_err(|problem| tracing::error!(problem, "the duty phone was not told of a fault")).is_ok()
        })
    }

    /// For a fault of the whole installation that leaves no note in the database. It repeats each hour while the fault lasts.
    pub(crate) fn raise_for_every_county(&self, now: Timestamp) {
        let counties: Vec<CountyId> = self.lock_contacts().keys().copied().collect();
        for county in counties {
            self.raise(county, now);
        }
    }

    /// Tells of the county's stored faults, once. A fault stays untold until a message has left.
    pub(crate) fn tell_new_faults(&self, db: &Db, county: &County, now: Timestamp) -> Result<()> {
        if db.read_blocking(county.id, store::operating::has_untold_faults)? && self.raise(county.id, now) {
            db.write_blocking(county.id, |tx| {
                store::operating::mark_faults_as_told(tx)
                    .map(|()| tx.commit_unaudited(UnauditedWriteReason::Backup, ()))
            })?;
        }
        Ok(())
    }
}
