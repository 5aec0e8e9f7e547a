//! A county's verified WeChat account: sign-in without a profile (`snsapi_base`), and template messages with a link.

use super::{CALL_TIMEOUT, ServiceClient, ServiceError, ServiceRequest, encode_query, fetch_json, get_text};
use serde::{Deserialize, Serialize};
use serde_json::{Value as Json, json};
use store::messages::TextMessage;

pub const WECHAT_ORIGIN: &str = "https://api.weixin.qq.com";
const THING_CHARS_MAX: usize = 20;
/// The reader is unknown, follows the account no more, is on its blacklist, or has refused its messages.
const READER_CODES: [&str; 4] = ["40003", "43004", "43019", "43101"];

#[derive(Clone, Serialize, Deserialize)]
pub struct WechatAccount {
    pub app_id: String,
    pub secret: String,
    /// The content of the file `MP_verify_*.txt`, which is also the rest of its name.
    pub verification: String,
    /// Empty for an account that only signs people in.
    pub template: String,
    /// The template's keywords, each with its meaning if the county gave one: `thing1=地点`, `time2`.
    pub keywords: Vec<String>,
}

/// The translation key of a message's title, if WeChat may carry it. Codes, alerts and notes of what was done in
/// somebody's name stay text messages, so that linking an account cannot divert them. Complaints stay out too.
///
/// WeChat demands that a message fits its template. The one template tells of a matter's progress, so no invitation goes.
pub fn find_title_key(message: &TextMessage) -> Option<&'static str> {
    Some(match message.kind.as_str() {
        "answer.text" | "answer.ready" => "wechat-title-answer",
        "follow_up" => "wechat-title-question",
        "matter" => "wechat-title-news",

        _ => return None,
    })
}

/// Such a refusal says nothing about the county's account. Any other code may.
pub fn is_refusal_of_reader(error: &ServiceError) -> bool {
    matches!(error, ServiceError::Refused(code) if READER_CODES.contains(&code.as_str()))
}

/// `None` if WeChat would refuse a keyword's value. It also takes a pasted template.
pub fn parse_keywords(typed: &str) -> Option<Vec<String>> {
    let typed = typed.replace('＝', "=").replace(".DATA}}", " ").replace(" =", "=");
    let words = typed.split(|c: char| !c.is_alphanumeric() && !"=_-".contains(c));

    let parse = |word: &str| {
        let (name, value) = word.split_once('=').unwrap_or((word, ""));
        let length = value.chars().count();
        let is_constant = !["", "事项", "地点"].contains(&value);
        let fits = match name.trim_end_matches(|c: char| c.is_ascii_digit()) {
            "time" => value.is_empty(),
            "thing" => true,
            "const" => is_constant,
            "phrase" => is_constant && length <= 5,
            "character_string" => is_constant && value.is_ascii(),
            _ => false,
        };
        (fits && length <= THING_CHARS_MAX && name.len() < 20).then(|| word.to_owned())
    };
    words
        .filter(|word| word.starts_with(|c: char| c.is_ascii_alphanumeric()) && *word != "DATA")
        .take(10)
        .map(parse)
        .collect()
}

fn call(client: &dyn ServiceClient, path: String, body: Option<&Json>) -> Result<Json, ServiceError> {
    let (headers, body) =
        (vec![("content-type", "application/json".to_owned())], body.map(|json| json.to_string().into_bytes()));
    let json = fetch_json(
        client,
        &ServiceRequest { origin: WECHAT_ORIGIN.to_owned(), path, headers, body, timeout: CALL_TIMEOUT },
    )?;
    match json.get("errcode").and_then(Json::as_i64) {
        None | Some(0) => Ok(json),
        Some(code) => Err(ServiceError::Refused(code.to_string())),
    }
}

impl WechatAccount {
    /// WeChat demands this order of parameters, and only letters and digits in `state`.
    pub fn build_authorization_url(&self, redirect: &str, state: &str) -> String {
        let query = encode_query(&[
            ("appid", &self.app_id),
            ("redirect_uri", redirect),
            ("response_type", "code"),
            ("scope", "snsapi_base"),
            ("state", state),
        ]);
        format!("https://open.weixin.qq.com/connect/oauth2/authorize?{query}#wechat_redirect")
    }

    /// Returns the `openid`. A snapshot user is WeChat's stand-in, and no person.
    pub fn exchange_code(&self, client: &dyn ServiceClient, code: &str) -> Result<String, ServiceError> {
        let query = encode_query(&[
            ("appid", &self.app_id),
            ("secret", &self.secret),
            ("code", code),
            ("grant_type", "authorization_code"),
        ]);
        let json = call(client, format!("/sns/oauth2/access_token?{query}"), None)?;
        let is_person = json.get("is_snapshotuser").is_none_or(|flag| flag == 0);
        Some(get_text(&json, "/openid").to_owned())
            .filter(|id| is_person && !id.is_empty())
            .ok_or_else(|| ServiceError::Refused("no person".to_owned()))
    }

    /// WeChat returns the same token while it lasts, so servers share nothing.
    pub fn fetch_token(&self, client: &dyn ServiceClient) -> Result<String, ServiceError> {
        let body = json!({ "grant_type": "client_credential", "appid": self.app_id, "secret": self.secret });
        Ok(get_text(&call(client, "/cgi-bin/stable_token".to_owned(), Some(&body))?, "/access_token").to_owned())
    }

    /// A `thing` without a meaning gets the title and the place in turn. WeChat drops a repeated `id` for ten minutes.
    pub fn send_message(
        &self,
        client: &dyn ServiceClient,
        (openid, id): (&str, &str),
        url: &str,
        (things, day): ([&str; 2], &str),
    ) -> Result<(), ServiceError> {
        let [title, place] = things;
        let mut things = things.iter().cycle();
        let fill = |keyword: &String| {
            let (name, meaning) = keyword.split_once('=').unwrap_or((keyword, ""));
            let value = match meaning {
                "" if name.starts_with("time") => day,
                "" => things.next().copied().unwrap_or_default(),
                "事项" => title,
                "地点" => place,
                constant => constant,
            };
            (name.to_owned(), json!({ "value": format!("{value:.THING_CHARS_MAX$}") }))
        };
        let data: Json = self.keywords.iter().map(fill).collect();
        let body =
            json!({ "touser": openid, "template_id": self.template, "url": url, "client_msg_id": id, "data": data });
        let send = || {
            let token = self.fetch_token(client).map_err(|error| ServiceError::Unreached(error.to_string()))?;
            call(
                client,
                format!("/cgi-bin/message/template/send?{}", encode_query(&[("access_token", &token)])),
                Some(&body),
            )
            .map(drop)
        };
        match send() {
            Err(ServiceError::Refused(code)) if ["40001", "42001"].contains(&code.as_str()) => send(),
            sent => sent,
        }
    }
}
