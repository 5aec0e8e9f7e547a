//! Chooses the way out for a county's messages: its own gateway, or the installation's (decision 0447).

use super::{Gateway, NO_ANSWER, Port, Refused};
use civic::id::{CountyId, JobId};
use civic::time::Timestamp;
use site::App;
use site::frame::Sealed;
use std::collections::HashMap;
use std::sync::{Arc, Mutex};
use std::time::Duration;
use store::messages::Message;
use store::people::county_setting;

/// How long a county's gateway is left alone after it did not answer. Each further try would keep the other counties' codes waiting.
const REST: Duration = Duration::from_secs(30);

/// When each gateway last failed to answer, by its address.
type Silent = Arc<Mutex<HashMap<String, Timestamp>>>;

/// The installation's port, and what the counties' gateways share.
pub(super) struct Ports {
    usual: Box<dyn Port>,
    signature: String,
    /// One pool of connections, so that a message costs no new handshake.
    agent: ureq::Agent,
    silent: Silent,
}

impl Ports {
    pub(super) fn new(usual: Box<dyn Port>, signature: &str) -> Self {
        Self { usual, signature: signature.to_owned(), agent: Gateway::agent(), silent: Silent::default() }
    }
}

impl Port for Ports {
    fn send(&self, id: JobId, message: &Message) -> Result<(), Refused> {
        self.usual.send(id, message)
    }

    fn reaches_phones(&self) -> bool {
        self.usual.reaches_phones()
    }

    fn of_county(&self, app: &App, county: CountyId) -> store::Result<Option<Box<dyn Port>>> {
        let Some(own) = app.db().read_now(county, county_setting::gateway)? else { return Ok(None) };
        let secret = Sealed::GATEWAY.open(&app.code_secret(county), &own.url, &own.sealed_secret);
        let signature = own.signature.unwrap_or_else(|| self.signature.clone());
        let gateway = secret.map(|secret| Gateway { agent: self.agent.clone(), url: own.url, secret, signature });
        Ok(Some(Box::new(Own { gateway, app: app.clone(), silent: Arc::clone(&self.silent) })))
    }
}

/// A county's own gateway. Its messages never take another way, because the county chose who may see its numbers.
struct Own {
    /// `None` if its secret cannot be decrypted.
    gateway: Option<Gateway>,
    app: App,
    silent: Silent,
}

impl Port for Own {
    fn send(&self, id: JobId, message: &Message) -> Result<(), Refused> {
        let Some(gateway) = &self.gateway else {
            let problem =
                "the secret of the county's gateway cannot be decrypted; set it again with `wugong county gateway`";
            return Err(problem.to_owned().into());
        };
        let failed = self.silent.lock().ok().and_then(|all| all.get(&gateway.url).copied());
        let since = failed.map(|at| Duration::from_millis(self.app.now().millis().abs_diff(at.millis())));
        if let Some(since) = since.filter(|since| *since < REST) {
            let problem = "the gateway did not answer a moment ago".to_owned();
            return Err(Refused { problem, retry_after: Some(REST.saturating_sub(since)) });
        }
        let sent = gateway.send(id, message);
        if sent.as_ref().is_err_and(|refused| refused.problem == NO_ANSWER)
            && let Ok(mut all) = self.silent.lock()
        {
            all.insert(gateway.url.clone(), self.app.now());
        }
        sent
    }
}
