//! Chooses the transport for a county's messages: its own gateway, or the installation's (docs/operating/counties.md).

use super::carrier::CarrierTransport;
use super::direct::CountyChannel;
use super::{GatewayTransport, MessageTransport, SendFailure, TIMEOUT_MESSAGE};
use app::App;
use civic::id::{CountyId, JobId};
use civic::time::Timestamp;
use std::collections::HashMap;
use std::sync::{Arc, Mutex};
use std::time::Duration;
use store::messages::TextMessage;

/// How long a county's gateway is skipped after a timeout. Further attempts would delay the other counties' sign-in
/// codes.
const TIMEOUT_BACKOFF: Duration = Duration::from_secs(30);

/// When each gateway last timed out, by URL.
type LastTimeoutByGatewayUrl = Arc<Mutex<HashMap<String, Timestamp>>>;

/// The installation's transport, and the state that the counties' gateways share.
pub(super) struct TransportRouter {
    usual: Box<dyn MessageTransport>,
    signature: String,
    /// The HTTP client that all counties' gateways share, so that a message needs no new TLS handshake.
    agent: ureq::Agent,
    silent: LastTimeoutByGatewayUrl,
}

impl TransportRouter {
    pub(super) fn new(usual: Box<dyn MessageTransport>, signature: &str) -> Self {
        Self {
            usual,
            signature: signature.to_owned(),
            agent: GatewayTransport::build_agent(),
            silent: LastTimeoutByGatewayUrl::default(),
        }
    }
}

impl MessageTransport for TransportRouter {
    fn send(&self, id: JobId, message: &TextMessage) -> Result<(), SendFailure> {
        self.usual.send(id, message)
    }

    fn reaches_phones(&self) -> bool {
        self.usual.reaches_phones()
    }

    fn of_county(&self, app: &App, county: CountyId) -> store::Result<Option<Box<dyn MessageTransport>>> {
        let key = app.code_hashing_secret(county);

        Ok(match app.db().read_blocking(county, move |tx| CountyChannel::load(tx, &key))? {
            CountyChannel::Installation => None,
            CountyChannel::Carrier(account) => Some(Box::new(CarrierTransport { app: app.clone(), county, account })),
            CountyChannel::Gateway { url, secret, signature } => {
                let signature = signature.unwrap_or_else(|| self.signature.clone());
                let gateway =
                    secret.map(|secret| GatewayTransport { agent: self.agent.clone(), url, secret, signature });
                Some(Box::new(CountyTransport { gateway, app: app.clone(), silent: Arc::clone(&self.silent) }))
            }
        })
    }
}

/// A county's own gateway. Its messages never fall back to another transport, because the county chose who may see its
/// phone numbers.
struct CountyTransport {
    /// `None` if the gateway's secret cannot be decrypted.
    gateway: Option<GatewayTransport>,
    app: App,
    silent: LastTimeoutByGatewayUrl,
}

impl MessageTransport for CountyTransport {
    fn send(&self, id: JobId, message: &TextMessage) -> Result<(), SendFailure> {
        let Some(gateway) = &self.gateway else {
            let problem =
                "the secret of the county's gateway cannot be decrypted; set it again with `wugong county gateway`";
            return Err(problem.to_owned().into());
        };
        let failed = self.silent.lock().ok().and_then(|all| all.get(&gateway.url).copied());
        let since = failed.map(|at| Duration::from_millis(self.app.now().millis().abs_diff(at.millis())));
        if let Some(since) = since.filter(|since| *since < TIMEOUT_BACKOFF) {
            let problem = "the gateway did not answer a moment ago".to_owned();
            return Err(SendFailure::from(problem).with_pause(Some(TIMEOUT_BACKOFF.saturating_sub(since))));
        }
        let sent = gateway.send(id, message);
        if sent.as_ref().is_err_and(|refused| refused.problem == TIMEOUT_MESSAGE)
            && let Ok(mut all) = self.silent.lock()
        {
            all.insert(gateway.url.clone(), self.app.now());
        }
        sent
    }
}
