//! OpenID Connect against a mock provider in this process, which can issue bad tokens. The browser story uses a certified provider.

use crate::page::{Page, Visitor};
use crate::sign_in_factor::{Member, PASSWORD, code, is_signed_in, one_time_link, second_step};
use crate::sign_in_passkey::key_pair;
use crate::town::{HOST, Town, on_both};
use app::people::sign_in::oidc::{OidcProvider, ProviderRequest, Transport};
use civic::people::standing::StaffRole;
use data_encoding::BASE64URL_NOPAD;
use ring::signature::{ECDSA_P256_SHA256_FIXED_SIGNING, EcdsaKeyPair, KeyPair};
use serde_json::{Value, json};
use std::sync::{Arc, Mutex};

const ISSUER: &str = "https://id.test";

/// What the mock answers.
struct Answers {
    configuration: Value,
    key: EcdsaKeyPair,
    token: String,
    /// The PKCE challenge of the last sign-in.
    challenge: String,
    down: bool,
}

struct Mock(Mutex<Answers>);

fn text(bytes: &[u8]) -> String {
    BASE64URL_NOPAD.encode(bytes)
}

fn parameter<'q>(query: &'q str, name: &str) -> &'q str {
    query.split(['?', '&']).find_map(|pair| pair.strip_prefix(name)?.strip_prefix('=')).unwrap_or_default()
}

impl Transport for Mock {
    fn call(&self, call: &ProviderRequest<'_>) -> Result<(u16, Vec<u8>), String> {
        let answers = self.0.lock().unwrap();
        let point = answers.key.public_key().as_ref();
        let body = match call.url.strip_prefix(ISSUER).unwrap() {
            _ if answers.down => return Err("connection refused".to_owned()),
            "/.well-known/openid-configuration" => answers.configuration.clone(),
            "/keys" => json!({ "keys": [
                { "kty": "oct", "kid": "1", "k": "AAAA" },
                { "kty": "EC", "crv": "P-256", "kid": "1", "x": text(&point[1..33]), "y": text(&point[33..]) },
            ] }),
            _ => {
                let verifier = ring::digest::digest(
                    &ring::digest::SHA256,
                    parameter(call.form.unwrap(), "code_verifier").as_bytes(),
                );
                assert_eq!(text(verifier.as_ref()), answers.challenge);
                assert_eq!(
                    call.authorization,
                    Some(format!("Basic {}", data_encoding::BASE64.encode(b"wugong:a%3Ab")).as_str())
                );
                json!({ "id_token": answers.token })
            }
        };
        Ok((200, body.to_string().into_bytes()))
    }
}

/// The town's site with the mock as its provider.
struct Site<'t> {
    town: &'t Town,
    mock: Arc<Mock>,
    router: axum::Router,
}

/// Changes a right token: its header and its claims.
type Change = fn(&mut Value, &mut Value);

impl<'t> Site<'t> {
    fn new(town: &'t Town) -> Self {
        let configuration = json!({
            "issuer": ISSUER, "authorization_endpoint": format!("{ISSUER}/auth?tenant=1"),
            "token_endpoint": format!("{ISSUER}/token"), "jwks_uri": format!("{ISSUER}/keys"),
        });
        let key = key_pair(&ECDSA_P256_SHA256_FIXED_SIGNING);
        let mock = Arc::new(Mock(Mutex::new(Answers {
            configuration,
            key,
            token: String::new(),
            challenge: String::new(),
            down: false,
        })));
        let provider = OidcProvider {
            name: "政务账号".to_owned(),
            issuer: ISSUER.to_owned(),
            client_id: "wugong".to_owned(),
            client_secret: "a:b".to_owned(),
            amr: vec!["mfa".to_owned()],
            acr: vec!["gold".to_owned()],
            transport: mock.clone(),
        };
        Self { town, mock, router: site::build_router(town.app_with(|setup| setup.provider = Some(provider))) }
    }

    fn browser(&self) -> Visitor {
        Visitor::new(self.router.clone(), self.town.runtime.clone(), HOST)
    }

    /// Plays the provider for a browser that was sent there, and answers the address of the way back.
    fn authenticate(&self, sent: &Page, change: Change) -> String {
        let asked = sent.location();
        assert!(asked.starts_with("https://id.test/auth?tenant=1&response_type=code&"), "{asked}");
        let now = self.town.now().millis() / 1000;
        let mut header = json!({ "alg": "ES256", "kid": "1" });
        let mut claims = json!({
            "iss": ISSUER, "aud": "wugong", "sub": "u-4711", "iat": now, "exp": now + 300, "auth_time": now, "nonce": parameter(asked, "nonce"),
        });
        change(&mut header, &mut claims);
        let mut answers = self.mock.0.lock().unwrap();
        let message = format!("{}.{}", text(header.to_string().as_bytes()), text(claims.to_string().as_bytes()));
        let signature = answers.key.sign(&ring::rand::SystemRandom::new(), message.as_bytes()).unwrap();
        answers.token = format!("{message}.{}", text(signature.as_ref()));
        parameter(asked, "code_challenge").clone_into(&mut answers.challenge);
        format!("/sign-in/provider/back?code=c&state={}", parameter(asked, "state"))
    }

    fn sign_in(&self, browser: &Visitor, change: Change) -> Page {
        browser.get(&self.authenticate(&browser.get("/sign-in?by=staff").click("政务账号"), change))
    }

    /// Follows the link with these words on a page, to the provider and back.
    fn by_link(&self, browser: &Visitor, path: &str, words: &str, change: Change) -> Page {
        browser.get(&self.authenticate(&browser.get(path).ok().click(words), change))
    }

    fn linked_member(&self) -> Member {
        let she = Member::in_browser(
            self.town,
            self.town.staff_account(StaffRole::Committee, self.town.village),
            self.browser(),
        );
        assert!(she.browser.get("/factors").links("绑定").is_empty(), "linking needs a confirmation");
        self.sign_in(&self.browser(), |_, claims| claims["name"] = json!("柳村官")).is(403).shows("provider-unlinked");
        she.confirm();
        self.by_link(&she.browser, "/factors", "绑定政务账号", |_, _| {}).follow().shows("factor-done-linked");
        she
    }
}

#[test]
fn a_bad_token_or_another_browser_signs_nobody_in() {
    on_both(|town| {
        let site = Site::new(town);
        let she = site.linked_member();
        let browser = site.browser();
        let bad: [Change; 14] = [
            |header, _| header["alg"] = json!("none"),
            |header, _| header["alg"] = json!("HS256"),
            |header, _| header["alg"] = json!("RS256"),
            |header, _| header["kid"] = json!("2"),
            |header, _| header["crit"] = json!(["b64"]),
            |_, claims| claims["iss"] = json!("https://id.test/"),
            |_, claims| claims["aud"] = json!("other"),
            |_, claims| claims["aud"] = json!(["wugong", "other"]),
            |_, claims| claims["azp"] = json!("other"),
            |_, claims| claims["exp"] = json!(claims["iat"].as_i64().unwrap() - 60),
            |_, claims| claims["exp"] = json!(null),
            |_, claims| claims["iat"] = claims["exp"].clone(),
            |_, claims| claims["nonce"] = json!("other"),
            |_, claims| claims["sub"] = json!(""),
        ];
        for change in bad {
            site.sign_in(&browser, change).is(403).shows("provider-refused");
        }
        let leave = || site.authenticate(&browser.get("/sign-in/provider?back=//other.test"), |_, _| {});
        browser.get(&format!("{}&iss=https://other.test", leave())).is(403);
        browser.get(&leave().replace("code=c", "error=access_denied")).is(403).shows("provider-refused");
        // A key that was withdrawn signs nothing; its successor works at once.
        let back = leave();
        site.mock.0.lock().unwrap().key = key_pair(&ECDSA_P256_SHA256_FIXED_SIGNING);
        browser.get(&back).is(403);
        assert!(!is_signed_in(&browser));

        let (back, other) = (leave(), site.browser());
        other.get(&back).is(403).shows("refusal-credential-expired");
        other.get("/sign-in/provider").is(303);
        other.get(&back).is(403).shows("refusal-credential-expired");
        assert_eq!(browser.get(&back).is(303).location(), "/");
        browser.get(&back).is(403);
        browser.get("/work").ok();
        assert_eq!(town.tables_with("u-4711"), [""; 0]);

        site.mock.0.lock().unwrap().configuration["token_endpoint"] = json!("http://id.test/token");
        other.get("/sign-in/provider").is(503);
        site.mock.0.lock().unwrap().down = true;
        let form = other.get("/sign-in/provider").is(503).says("政务账号现在连不上").form("/sign-in/staff");
        form.set("login", &she.login).set("password", PASSWORD).send().is(303);

        let id = she.id;
        town.deed(move |deed| store::people::erasure::close_account(deed, id));
        site.mock.0.lock().unwrap().down = false;
        site.mock.0.lock().unwrap().configuration["token_endpoint"] = json!(format!("{ISSUER}/token"));
        site.sign_in(&site.browser(), |_, _| {}).is(403).shows("provider-unlinked");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn the_providers_factor_counts_only_as_the_settings_say() {
    on_both(|town| {
        let site = Site::new(town);
        let she = site.linked_member();
        let (key, _) = she.add_app(town);
        let browser = site.browser();
        let step = site.sign_in(&browser, |_, claims| claims["amr"] = json!(["pwd", "sms"])).ok();
        assert!(!is_signed_in(&browser));
        second_step(&step).set("code", &code(town, &key, 1)).send().is(303);
        // Her link is older than her factor, so anybody with her password could have made it.
        second_step(&site.sign_in(&site.browser(), |_, claims| claims["amr"] = json!(["pwd", "mfa"])).ok());
        let id = she.id;
        town.deed(move |deed| {
            let account = civic::people::account::Account { password: None, ..deed.get(id)? };
            deed.update(&account, civic::record::AuditVerb::Change)
        });
        site.sign_in(&site.browser(), |_, claims| claims["amr"] = json!(["pwd", "mfa"])).follow().ok();
        site.sign_in(&site.browser(), |_, claims| claims["acr"] = json!("gold")).follow().ok();

        // A one-time link must not bring in a provider's account whose factor would replace hers.
        let (link, stranger) = (one_time_link(town, she.id), site.browser());
        assert!(stranger.get(&link).ok().links("政务账号").is_empty());
        let sent = stranger.get(&link.replace("/staff-link/", "/sign-in/provider?link="));
        stranger
            .get(&site.authenticate(&sent, |_, claims| (claims["sub"], claims["acr"]) = (json!("u-1"), json!("gold"))))
            .is(409);
        assert!(!is_signed_in(&stranger));

        let colleague =
            Member::in_browser(town, town.staff_account(StaffRole::Committee, town.village), site.browser());
        colleague.confirm();
        site.by_link(&colleague.browser, "/factors", "绑定政务账号", |_, _| {})
            .is(422)
            .shows("refusal-credential-taken");
    });
}

#[test]
fn a_one_time_link_links_an_account_that_needs_no_password() {
    on_both(|town| {
        let site = Site::new(town);
        let (link, browser) =
            (one_time_link(town, town.staff_account(StaffRole::Committee, town.village)), site.browser());
        // A provider that ignores `max_age` answers with whoever signed in there earlier.
        let earlier: Change = |_, claims| claims["auth_time"] = json!(claims["iat"].as_i64().unwrap() - 180);
        site.by_link(&browser, &link, "绑定政务账号", earlier).is(403).shows("provider-stale");
        site.by_link(&browser, &link, "绑定政务账号", |_, claims| claims["auth_time"] = json!(null))
            .is(403)
            .says("auth_time");
        assert_eq!(site.by_link(&browser, &link, "绑定政务账号", |_, _| {}).is(303).location(), "/work");
        site.browser().get(&link).is(409);
        let (at, today, now) = (town.township, town.today(), town.now());
        assert!(
            town.read(move |tx| store::people::password_link::list_accounts_without_password(tx, at, today, now, 10))
                .is_empty()
        );

        let set_password = || browser.insist("/password", "/password", &[("password", PASSWORD), ("again", PASSWORD)]);
        set_password().is(422).shows("provider-no-password");
        let confirm = |change: Change| site.by_link(&browser, "/factors", "用政务账号确认", change);
        confirm(|_, claims| claims["auth_time"] = json!(1)).is(422);
        confirm(|_, claims| claims["sub"] = json!("u-1")).is(422);
        confirm(|_, _| {}).is(303);
        let she = Member { id: town.id(), login: String::new(), browser: browser.clone() };
        she.remove_first().is(422).shows("refusal-credential-last-way-in");
        set_password().is(303);
        she.remove_first().follow().shows("provider-not-linked");
        let id = town.staff_account(StaffRole::Committee, town.village);
        let forgetful = Member::in_browser(town, id, site.browser());
        site.by_link(&site.browser(), &one_time_link(town, id), "绑定政务账号", |_, _| {}).is(303);
        forgetful.password_in(&site.browser()).is(422);
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_provider_that_ignores_max_age_links_only_after_its_old_session_has_ended() {
    on_both(|town| {
        let site = Site::new(town);
        site.mock.0.lock().unwrap().configuration["end_session_endpoint"] = json!(format!("{ISSUER}/logout"));
        let link = one_time_link(town, town.staff_account(StaffRole::Committee, town.village));
        let colleague: Change = |_, claims| {
            claims["sub"] = json!("colleague");
            claims["auth_time"] = json!(claims["iat"].as_i64().unwrap() - 8 * 3600);
        };
        let silent: Change = |_, claims| claims["auth_time"] = json!(null);
        let link_after_logout = |browser: &Visitor, before: Change, after: Change| {
            let sent = site.by_link(browser, &link, "绑定政务账号", before).is(303);
            assert!(sent.location().starts_with("https://id.test/logout?id_token_hint="), "{}", sent.location());
            let again = browser.get(&format!("/sign-in/provider/back?state={}", parameter(sent.location(), "state")));
            browser.get(&site.authenticate(&again, after))
        };
        link_after_logout(&site.browser(), colleague, colleague).is(403).shows("provider-stale");
        let browser = site.browser();
        assert_eq!(link_after_logout(&browser, colleague, silent).is(303).location(), "/factors");
        browser.get("/factors/app").ok();
        site.sign_in(&site.browser(), colleague).is(403).shows("provider-unlinked");
        town.wait_minutes(30);
        site.by_link(&browser, "/factors", "用政务账号确认", silent).is(422).shows("provider-cannot-confirm");
    });
}
