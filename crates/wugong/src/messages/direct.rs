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

/// The way by which a county's messages leave, with its secrets in clear. A secret that cannot be decrypted is `None`.
/// No other way then takes its place, because the county chose who may see its numbers.
#[derive(Clone, Serialize, Deserialize)]
pub(crate) enum CountyChannel {
    Carrier(Option<CarrierAccount>),
    Gateway { url: String, secret: Option<String>, signature: Option<String> },
    Installation,
}

impl CountyChannel {
    pub(crate) fn load(tx: &mut Tx<'_>, key: &CodeHashingKey) -> store::Result<Self> {
        match CountyServices::load(tx, key)?.map(|services| services.carrier) {
            Some(None) => {}
            account => return Ok(Self::Carrier(account.flatten())),
        }

        let Some(gateway) = county_setting::find_sms_gateway(tx)? else { return Ok(Self::Installation) };
        let secret = StoredSecretCipher::GATEWAY_SECRET.decrypt(key, &gateway.url, &gateway.sealed_secret);
        Ok(Self::Gateway { url: gateway.url, secret, signature: gateway.signature })
    }

    /// Succeeds when the message is accepted. The error holds nothing from the message.
    pub(crate) fn send(&self, settings: &Settings, id: JobId, message: &TextMessage) -> Result<(), String> {
        match self {
            Self::Carrier(Some(account)) => {
                let client = HttpServiceClient::new(&settings.service_origins);
                let call = CarrierCall { client: &client, account, id: id.to_string(), message };
                call.send(installation::now(), &mut OsEntropy).map(drop).map_err(|error| error.to_string())
            }
            Self::Gateway { url, secret: Some(secret), signature } => {
                let signature = signature.clone().unwrap_or_else(|| settings.messages_signature.clone());
                let gateway = GatewayTransport { signature, ..GatewayTransport::new(url, secret) };
                gateway.send(id, message).map_err(|failure| failure.problem)
            }
            Self::Carrier(None) | Self::Gateway { secret: None, .. } => {
                Err("its secret cannot be decrypted".to_owned())
            }
            Self::Installation => {
                build_default_transport(settings).send(id, message).map_err(|failure| failure.problem)
            }
        }
    }
}
