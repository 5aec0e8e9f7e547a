//! Tencent Cloud's text messages, version 2021-01-11, signed with TC3-HMAC-SHA256.

use super::carrier::{Carrier, CarrierCall, DeliveryReport, compute_hmac, format_utc, hash_canonical_request};
use super::{CALL_TIMEOUT, ServiceError, ServiceRequest, fetch_json, get_text};
use civic::hex::encode_hex;
use civic::time::Timestamp;
use serde_json::{Value as Json, json};
use store::messages::Handover;

fn call_action(call: &CarrierCall<'_>, action: &str, body: &Json, now: Timestamp) -> Result<Json, ServiceError> {
    let (body, seconds, scope) =
        (body.to_string(), now.millis() / 1000, format!("{:.10}/sms/tc3_request", format_utc(now)));
    let mut headers =
        vec![("content-type", "application/json".to_owned()), ("host", Carrier::Tencent.host().to_owned())];
    let (digest, names) = hash_canonical_request("", &headers, &body);
    let key =
        scope.split('/').fold(format!("TC3{}", call.account.secret).into_bytes(), |key, part| compute_hmac(&key, part));
    let signature = encode_hex(&compute_hmac(&key, &format!("TC3-HMAC-SHA256\n{seconds}\n{scope}\n{digest}")));
    headers.extend([
        (
            "authorization",
            format!(
                "TC3-HMAC-SHA256 Credential={}/{scope}, SignedHeaders={names}, Signature={signature}",
                call.account.key_id
            ),
        ),
        ("x-tc-action", action.to_owned()),
        ("x-tc-region", "ap-guangzhou".to_owned()),
        ("x-tc-timestamp", seconds.to_string()),
        ("x-tc-version", "2021-01-11".to_owned()),
    ]);
    let request = ServiceRequest {
        origin: Carrier::Tencent.origin(),
        path: "/".to_owned(),
        headers,
        body: Some(body.into_bytes()),
        timeout: CALL_TIMEOUT,
    };
    let json = fetch_json(call.client, &request)?;
    match get_text(&json, "/Response/Error/Code") {
        "" => Ok(json),
        code => Err(ServiceError::from_code(code)),
    }
}

pub(super) fn send(
    call: &CarrierCall<'_>,
    template: &str,
    values: Vec<(&str, String)>,
    now: Timestamp,
) -> Result<String, ServiceError> {
    let body = json!({
        "PhoneNumberSet": [format!("+86{}", call.message.to)],
        "SmsSdkAppId": call.account.app_id,
        "SignName": call.account.signature,
        "TemplateId": template,
        "TemplateParamSet": values.into_iter().map(|(_, value)| value).collect::<Vec<_>>(),
        "SessionContext": call.id,
    });
    let json = call_action(call, "SendSms", &body, now)?;
    match get_text(&json, "/Response/SendStatusSet/0/Code") {
        "Ok" => Ok(get_text(&json, "/Response/SendStatusSet/0/SerialNo").to_owned()),
        "" => Err(ServiceError::Unanswered("no code".to_owned())),
        code => Err(ServiceError::from_code(code)),
    }
}

/// Asks by number, because `PullSmsSendStatus` gives each report only once, and a crash would lose it.
/// Tencent lists only what a network has reported, so silence never shows that nothing was sent.
pub(super) fn fetch_report(
    call: &CarrierCall<'_>,
    sent: &Handover,
    now: Timestamp,
) -> Result<DeliveryReport, ServiceError> {
    let body = json!({
        "PhoneNumber": format!("+86{}", call.message.to),
        "SmsSdkAppId": call.account.app_id,
        "BeginTime": sent.at.millis() / 1000 - 300,
        "Offset": 0,
        "Limit": 100,
    });
    let json = call_action(call, "PullSmsSendStatusByPhoneNumber", &body, now)?;
    let mut all = json.pointer("/Response/PullSmsSendStatusSet").and_then(Json::as_array).into_iter().flatten();
    let own = all.find(|one| {
        sent.serial.as_deref() == Some(get_text(one, "/SerialNo")) || get_text(one, "/SessionContext") == call.id
    });
    Ok(match own.map(|one| (get_text(one, "/ReportStatus"), get_text(one, "/Description"))) {
        Some(("SUCCESS", _)) => DeliveryReport::Delivered,
        Some(("FAIL", why)) => DeliveryReport::Failed(ServiceError::from_code(why)),
        _ => DeliveryReport::Pending,
    })
}
