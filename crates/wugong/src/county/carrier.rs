//! Commands that print a carrier's templates and send a test message.

use anyhow::{Context, Result, anyhow, bail};
use app::connections::CountyServices;
use app::connections::ServiceError;
use app::connections::carrier::{Carrier, CarrierCall, DeliveryReport};
use app::connections::templates::CARRIER_TEMPLATES;
use app::connections::templates::CarrierTemplate;
use civic::id::Entropy;
use civic::token::StrEnum;
use installation::CommandFailure;
use installation::connection_client::HttpServiceClient;
use installation::output::say;
use installation::settings::Settings;
use installation::{OsEntropy, now};
use store::Db;
use store::messages::Handover;
use store::people::county::County;

pub(super) fn parse_carrier(typed: &str) -> Result<Carrier> {
    Carrier::parse(typed).context("expected aliyun or tencent")
}

pub(super) fn parse_phone(typed: &str) -> Result<String> {
    civic::text::parse_phone(typed).context("expected a mobile number of 11 digits")
}

/// The standard output keeps its two released columns.
pub(super) fn print_templates(settings: &Settings, carrier: Carrier) -> Result<(), CommandFailure> {
    let w = installation::new_county::operator_locale();
    let site = super::address::build_url_for_host(settings, None);

    for one in &CARRIER_TEMPLATES {
        say(&format!("{}\t{}\n", one.name, carrier.format_template(one)))?;
        eprintln!("\t{}", carrier.describe_template(one, &site, &w));
    }
    Ok(())
}

pub(crate) fn load_services(settings: &Settings, db: &Db, county: &County) -> Result<CountyServices> {
    let key = crate::custody::load_county_key(settings, db, county.id)
        .map_err(|_| anyhow!("the county's key cannot be read"))?;
    db.read_blocking(county.id, move |tx| CountyServices::load(tx, &key))?.context("its services cannot be decrypted")
}

pub(super) fn send_test_messages(
    settings: &Settings,
    db: &Db,
    county: &County,
    phone: &str,
    name: &str,
) -> Result<String, CommandFailure> {
    let account = load_services(settings, db, county)?
        .carrier
        .context("the county has no carrier; a county officer sets one at /operator/services")?;
    let client = HttpServiceClient::new(&settings.service_origins);
    let send = |template: &CarrierTemplate| {
        let message = template.build_test_message(phone);
        deliver(&CarrierCall { client: &client, account: &account, id: OsEntropy.key().to_string(), message: &message })
    };

    if name != "all" {
        let unknown = || CommandFailure::from_usage_error(anyhow!("there is no template `{name}`"));
        send(CarrierTemplate::find_by_name(name).ok_or_else(unknown)?)?;
        return Ok(if name == "code" {
            "The code 000000 was delivered.\n".to_owned()
        } else {
            format!("{name} was delivered.\n")
        });
    }

    let is_refused = |sent: &Result<()>| {
        sent.as_ref().is_err_and(|error| matches!(error.downcast_ref(), Some(ServiceError::Refused(_))))
    };
    let mut failed = 0;
    let mut has_just_sent = false;
    for template in &CARRIER_TEMPLATES {
        let mut sent = send(template);
        // Carriers allow one number about one message a minute.
        if has_just_sent && is_refused(&sent) {
            std::thread::sleep(std::time::Duration::from_secs(61));
            sent = send(template);
        }

        has_just_sent = !is_refused(&sent);
        failed += usize::from(sent.is_err());
        say(&format!(
            "{}\t{}\n",
            template.name,
            sent.map_or_else(|error| format!("{error:#}"), |()| "delivered".to_owned())
        ))?;
    }
    if failed == 0 { Ok(String::new()) } else { Err(anyhow!("{failed} templates were not delivered").into()) }
}

/// Waits up to a minute for the delivery report.
fn deliver(call: &CarrierCall<'_>) -> Result<()> {
    let sent = Handover { at: now(), serial: Some(call.send(now(), &mut OsEntropy)?) };
    for seconds in 0..12 {
        std::thread::sleep(std::time::Duration::from_secs(seconds));
        match call
            .fetch_report(&sent, now(), &mut OsEntropy)
            .context("the message was accepted, but its report cannot be fetched")?
        {
            DeliveryReport::Delivered => return Ok(()),
            DeliveryReport::Failed(why) => bail!("the phone's network {why}"),
            DeliveryReport::Pending | DeliveryReport::Unknown => {}
        }
    }
    bail!("the message was accepted, but no delivery report came within a minute")
}
