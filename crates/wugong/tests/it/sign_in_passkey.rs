//! Passkeys against a mock authenticator that can get each part wrong. The browser story uses Chromium's, also with RS256.

use crate::page::{Form, Page, Visitor};
use crate::sign_in_factor::{Member, is_signed_in};
use crate::town::{HOST, Town, on_both};
use civic::people::standing::StaffRole;
use data_encoding::BASE64URL_NOPAD;
use ring::digest::{SHA256, digest};
use ring::rand::SystemRandom;
use ring::signature::{ECDSA_P256_SHA256_ASN1_SIGNING, EcdsaKeyPair, EcdsaSigningAlgorithm, KeyPair};
use serde_json::{Value, json};

pub fn key_pair(algorithm: &'static EcdsaSigningAlgorithm) -> EcdsaKeyPair {
    let made = EcdsaKeyPair::generate_pkcs8(algorithm, &SystemRandom::new()).unwrap();
    EcdsaKeyPair::from_pkcs8(algorithm, made.as_ref(), &SystemRandom::new()).unwrap()
}

/// What browser and authenticator say in one ceremony.
struct Ceremony {
    client: Value,
    party: &'static str,
    flags: u8,
    counter: u32,
    id: [u8; 16],
}

type Slip = fn(&mut Ceremony);

/// Each makes a right ceremony wrong.
const SLIPS: [Slip; 7] = [
    |c| c.client["origin"] = json!("https://other.test"),
    |c| c.client["origin"] = json!(format!("http://{HOST}")),
    |c| c.client["challenge"] = json!("AAAA"),
    |c| c.client["type"] = json!("payment.get"),
    |c| c.client["crossOrigin"] = json!(true),
    |c| c.party = "other.test",
    |c| c.flags &= !1,
];

impl Ceremony {
    fn on(page: &Page, kind: &str, flags: u8, change: impl Fn(&mut Self)) -> Self {
        let html = page.html();
        let challenge = html.split("data-challenge=\"").nth(1).unwrap().split('"').next().unwrap();
        let client = json!({ "type": kind, "challenge": challenge, "origin": format!("https://{HOST}") });
        let mut ceremony = Self { client, party: HOST, flags, counter: 0, id: [9; 16] };
        change(&mut ceremony);
        ceremony
    }

    fn data(&self) -> Vec<u8> {
        [digest(&SHA256, self.party.as_bytes()).as_ref(), &[self.flags], &self.counter.to_be_bytes()].concat()
    }
}

fn with_answer(page: &Page, answer: &Value) -> Form {
    page.forms()
        .into_iter()
        .find(|form| !form.values("answer").is_empty())
        .unwrap()
        .set_by_script("answer", &answer.to_string())
}

fn create(page: &Page, key: &EcdsaKeyPair, change: impl Fn(&mut Ceremony)) -> Form {
    let ceremony = Ceremony::on(page, "webauthn.create", 0x41, change);
    let point = key.public_key().as_ref();
    // In CBOR: {1: 2, 3: -7, -1: 1, -2: x, -3: y}, within {"fmt": "none", "attStmt": {}, "authData": data}.
    let cose =
        [b"\xa5\x01\x02\x03\x26\x20\x01\x21\x58\x20".as_slice(), &point[1..33], b"\x22\x58\x20", &point[33..]].concat();
    let data = [ceremony.data().as_slice(), &[0; 16], &[0, 16], &ceremony.id, &cose].concat();
    let head = b"\xa3\x63fmt\x64none\x67attStmt\xa0\x68authData\x58".as_slice();
    let attestation = BASE64URL_NOPAD.encode(&[head, &[u8::try_from(data.len()).unwrap()], &data].concat());
    with_answer(
        page,
        &json!({ "client": BASE64URL_NOPAD.encode(ceremony.client.to_string().as_bytes()), "attestation": attestation }),
    )
}

fn sign(page: &Page, key: &EcdsaKeyPair, change: impl Fn(&mut Ceremony)) -> Form {
    let ceremony = Ceremony::on(page, "webauthn.get", 0x01, change);
    let (client, data) = (ceremony.client.to_string(), ceremony.data());
    let signature = key
        .sign(&SystemRandom::new(), &[data.as_slice(), digest(&SHA256, client.as_bytes()).as_ref()].concat())
        .unwrap();
    let text = |bytes: &[u8]| BASE64URL_NOPAD.encode(bytes);
    let answer = json!({
        "id": text(&ceremony.id), "client": text(client.as_bytes()), "authenticator": text(&data), "signature": text(signature.as_ref()),
    });
    with_answer(page, &answer)
}

#[test]
fn a_passkey_is_checked_for_origin_party_challenge_presence_signature_and_counter() {
    on_both(|town| {
        let (she, key) =
            (Member::new(town, StaffRole::Committee, town.village), key_pair(&ECDSA_P256_SHA256_ASN1_SIGNING));
        she.confirm();
        let page = she.browser.get("/factors").ok();
        for slip in SLIPS {
            create(&page, &key, slip).send().is(422).shows("refusal-credential-passkey");
        }
        for odd in [json!(null), json!({ "client": "%%", "attestation": "gYGB" }), json!("长".repeat(20_000))] {
            with_answer(&page, &odd).send().is(422);
        }
        create(&page, &key, |_| {}).set("name", "葛\u{0}山").send().is(422);
        create(&page, &key, |_| {}).send().ok().shows("factor-recovery-once");
        create(&page, &key, |c| c.id = [8; 16]).send().is(422).shows("refusal-credential-expired");
        create(&she.browser.get("/factors"), &key, |_| {}).send().is(422).shows("refusal-credential-taken");

        let browser = town.visitor();
        let step = she.password_in(&browser).ok();
        for slip in SLIPS {
            sign(&step, &key, slip).send().is(422).shows("refusal-credential-passkey");
        }
        sign(&step, &key_pair(&ECDSA_P256_SHA256_ASN1_SIGNING), |_| {}).send().is(422);
        assert!(!is_signed_in(&browser));
        let right = sign(&step, &key, |_| {});
        right.send().is(303);
        let again = [("proof", right.value("proof").unwrap()), ("answer", right.value("answer").unwrap())];
        town.visitor().post("/sign-in/factor", &again).is(422).shows("refusal-credential-expired");
        for (counter, status) in [(5, 303), (5, 422), (0, 422), (6, 303)] {
            sign(&she.password_in(&town.visitor()), &key, |c| c.counter = counter).send().is(status);
        }
        sign(&browser.get("/factors"), &key, |c| c.counter = 7).send().follow().shows("factor-app-add");

        // Her passkey is no factor of a colleague.
        let colleague = Member::new(town, StaffRole::Committee, town.village);
        colleague.confirm();
        create(&colleague.browser.get("/factors"), &key, |c| c.id = [1; 16]).send().ok();
        sign(&colleague.password_in(&town.visitor()), &key, |c| c.counter = 8).send().is(422);
    });
}

#[test]
fn the_page_says_where_the_address_allows_no_passkey_on_sqlite() {
    let town = Town::on_sqlite();
    for (base, host, party) in [
        ("http://wugong.test", HOST, None),
        ("https://192.0.2.7", "192.0.2.7", None),
        ("http://127.0.0.1:8080", "127.0.0.1:8080", None),
        ("http://127.0.0.1:8080", "localhost:8080", Some("localhost")),
        ("https://Wugong.test:8443", "localhost", Some(HOST)),
    ] {
        let router = site::build_router(town.app_with(|setup| base.clone_into(&mut setup.base_url)));
        let she = Member::in_browser(
            &town,
            town.staff_account(StaffRole::Committee, town.village),
            Visitor::new(router, town.runtime.clone(), host),
        );
        she.confirm();
        let page = she.browser.get("/factors").ok();
        match party {
            Some(party) => assert!(page.html().contains(&format!("data-passkey=\"{party}\"")), "{base}"),
            None => drop(page.shows("factor-passkey-no-address")),
        }
    }
}
