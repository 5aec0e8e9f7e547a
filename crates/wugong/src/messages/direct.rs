//! Sends one message at once, without the queue, so that it needs no database.

use super::{GatewayTransport, MessageTransport, build_default_transport};
use app::connections::CountyServices;
use app::connections::carrier::{CarrierAccount, CarrierCall};
use civic::id::JobId;
use civic::people::sign_in::CodeHashingKey;
use installation::OsEntropy;
use installation::connection_client::HttpServiceClient;
use installation::settings::Settings;
use serde::{Deserialize, Serialize};
use store::Tx;
use store::cipher::StoredSecretCipher;
use store::messages::TextMessage;
use store::people::county_setting;

/// The way by which a county's messages leave, with its secrets in clear.
#[derive(Clone, Serialize, Deserialize)]
pub(crate) enum CountyChannel {
    Carrier(CarrierAccount),
    Gateway { url: String, secret: String, signature: Option<String> },
    Installation,
}

impl CountyChannel {
    /// `None` if the county's own way cannot be decrypted. No other takes its place, because the county chose who sees its numbers.
    pub(crate) fn load(tx: &mut Tx<'_>, key: &CodeHashingKey) -> store::Result<Option<Self>> {
        let Some(services) = CountyServices::load(tx, key)? else { return Ok(None) };
        if let Some(account) = services.carrier {
            return Ok(Some(Self::Carrier(account)));
        }

        let Some(gateway) = county_setting::find_sms_gateway(tx)? else { return Ok(Some(Self::Installation)) };
        let secret = StoredSecretCipher::GATEWAY_SECRET.decrypt(key, &gateway.url, &gateway.sealed_secret);
        Ok(secret.map(|secret| Self::Gateway { url: gateway.url, secret, signature: gateway.signature }))
    }

    /// Succeeds when the message is accepted. The error holds nothing from the message.
    pub(crate) fn send(&self, settings: &Settings, id: JobId, message: &TextMessage) -> Result<(), String> {
        match self {
            Self::Carrier(account) => {
                let client = HttpServiceClient::new(&settings.service_origins);
                let call = CarrierCall { client: &client, account, id: id.to_string(), message };
                call.send(installation::now(), &mut OsEntropy).map(drop).map_err(|error| error.to_string())
            }
            Self::Gateway { url, secret, signature } => {
                let signature = signature.clone().unwrap_or_else(|| settings.messages_signature.clone());
                let gateway = GatewayTransport { signature, ..GatewayTransport::new(url, secret) };
                gateway.send(id, message).map_err(|failure| failure.problem)
            }
            Self::Installation => {
                build_default_transport(settings).send(id, message).map_err(|failure| failure.problem)
            }
        }
    }
}
