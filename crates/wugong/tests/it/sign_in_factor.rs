//! Second factors: apps, recovery codes, the county's rule and resets. The browser story uses a code generator that we did not write.

use crate::page::{Form, Page, Visitor};
use crate::program::Place;
use crate::town::{HOST, Town, on_both};
use civic::id::{AccountId, PlaceId};
use civic::people::organisation::OrganisationKind;
use civic::people::standing::StaffRole;
use civic::record::AuditVerb;
use ring::hmac;
use store::people::{credential, password_link};
use web::SESSION_COOKIE;

pub const PASSWORD: &str = "竹溪村的水很清很甜呀";

/// A member of staff with a password, and the browser in which they set it.
pub struct Member {
    pub id: AccountId,
    pub login: String,
    pub browser: Visitor,
}

pub fn one_time_link(town: &Town, id: AccountId) -> String {
    let token = town.write({
        let (now, chance) = (town.now(), town.chance());
        move |tx| {
            password_link::issue_link(tx, id, now, &mut chance.clone())
                .map(|token| tx.commit_unaudited(store::UnauditedWriteReason::Code, token))
        }
    });
    format!("/staff-link/{token}")
}

fn set_password(browser: &Visitor, link: &str) -> Page {
    browser.get(link).ok().form(link).set("password", PASSWORD).set("again", PASSWORD).send()
}

/// The code of a key, so many steps from the town's clock.
pub fn code(town: &Town, key: &str, steps: i64) -> String {
    let key = data_encoding::BASE32_NOPAD.decode(key.replace(' ', "").as_bytes()).unwrap();
    // The town is a demo, and a phone does not follow the days that pass in it.
    let passed = i64::from(town.app.setup().passage.as_ref().unwrap().days()) * 86_400_000;
    let step = (town.now().millis() - passed) / 30_000 + steps;
    let mac = hmac::sign(&hmac::Key::new(hmac::HMAC_SHA1_FOR_LEGACY_USE_ONLY, &key), &step.to_be_bytes());
    let at = usize::from(mac.as_ref()[19] & 15);
    format!("{:06}", (u32::from_be_bytes(mac.as_ref()[at..at + 4].try_into().unwrap()) & 0x7fff_ffff) % 1_000_000)
}

/// The key or the recovery codes that a page shows.
fn secrets(page: &Page) -> Vec<String> {
    page.html().split("class=\"secret\">").skip(1).map(|rest| rest.split('<').next().unwrap().to_owned()).collect()
}

pub fn is_signed_in(browser: &Visitor) -> bool {
    browser.get("/factors").status.as_u16() == 200
}

/// The form of the second step that takes a code.
pub fn second_step(page: &Page) -> Form {
    page.forms().into_iter().find(|form| form.action == "/sign-in/factor" && form.asks() == ["code"]).unwrap()
}

impl Member {
    pub fn new(town: &Town, post: StaffRole, place: PlaceId) -> Self {
        Self::in_browser(town, town.staff_account(post, place), town.visitor())
    }

    pub fn in_browser(town: &Town, id: AccountId, browser: Visitor) -> Self {
        set_password(&browser, &one_time_link(town, id)).is(303);
        Self { id, login: town.read(move |tx| tx.get(id)).login.unwrap(), browser }
    }

    pub fn confirm(&self) {
        if let Some(form) =
            self.browser.get("/factors").forms().into_iter().find(|form| form.action == "/factors/confirm")
        {
            form.set("password", PASSWORD).send().is(303);
        }
    }

    /// Adds an app, and answers its key and the recovery codes that came with it.
    pub fn add_app(&self, town: &Town) -> (String, Vec<String>) {
        self.confirm();
        let page = self.browser.get("/factors/app").ok();
        let key = secrets(&page).remove(0);
        let added = page.form("/factors/app").set("code", &code(town, &key, 0)).set("name", "我的<b>手机").send();
        assert!(added.status.as_u16() < 400, "{}", added.text());
        (key, secrets(&added))
    }

    /// Sends name and password from a browser.
    pub fn password_in(&self, browser: &Visitor) -> Page {
        browser
            .get("/sign-in?by=staff")
            .form("/sign-in/staff")
            .set("login", &self.login)
            .set("password", PASSWORD)
            .send()
    }

    pub fn remove_first(&self) -> Page {
        let form = self.browser.get("/factors").ok().form("/factors/remove");
        let id = form.buttons()[0].1.to_owned();
        form.press("credential", &id)
    }

    pub fn require(&self, who: &str) -> Page {
        self.browser.get("/operator/factors").ok().form("/operator/factors").set("required", who).send()
    }
}

#[test]
fn an_app_is_enrolled_after_a_confirmation_and_each_code_works_once() {
    on_both(|town| {
        let she = Member::new(town, StaffRole::Committee, town.village);
        let elsewhere = town.visitor();
        assert_eq!(she.password_in(&elsewhere).is(303).location(), "/work", "without a factor, nothing changes");
        let asked = she.browser.get("/factors/app").follow().ok().hides("otpauth").form("/factors/confirm");
        asked.clone().set("password", "不是这个密码").send().is(422).shows("factor-password-wrong");
        let page = asked.set("password", PASSWORD).send().follow().ok();
        let key = secrets(&page).remove(0);
        assert_eq!(secrets(&she.browser.get("/factors/app")), [key.as_str()], "a reload keeps the key");
        for (typed, name) in [("000000", ""), ("葛\u{0}", ""), (code(town, &key, 0).as_str(), "葛\u{202e}山")] {
            let again = page.form("/factors/app").set("code", typed).set("name", name).send().is(422);
            assert_eq!(secrets(&again), [key.as_str()]);
        }
        let (_, sheet) = she.add_app(town);
        assert_eq!(sheet.len(), 10);
        assert!(is_signed_in(&she.browser) && !is_signed_in(&elsewhere));
        she.browser.get("/factors").says("我的<b>手机").says("还剩10个");

        let step = second_step(&she.password_in(&elsewhere).ok());
        assert!(!is_signed_in(&elsewhere), "the password alone begins no session");
        let send = |typed: &str| step.clone().set("code", typed).send();
        send(&code(town, &key, 0)).is(422).says("用过了");
        send(&code(town, &key, 2)).is(422).says("不对");
        send("一二三").is(422).says("6个数字");
        assert_eq!(send(&code(town, &key, 1)).is(303).location(), "/work");
        elsewhere.get("/work").ok();

        let third = town.visitor();
        let replayed = |proof: &str, typed: &str| third.post("/sign-in/factor", &[("proof", proof), ("code", typed)]);
        replayed(step.value("proof").unwrap(), &sheet[0]).is(422).shows("refusal-credential-expired");
        let step = second_step(&she.password_in(&third));
        step.clone().set("code", &code(town, &key, 1)).send().is(422).says("用过了");
        town.wait_minutes(10);
        step.set("code", &code(town, &key, 0)).send().is(422).shows("refusal-credential-expired");
        assert!(!is_signed_in(&third));

        // The confirmation has run out, too.
        she.browser
            .post("/factors/recovery", &[("csrf", &she.browser.csrf())])
            .is(422)
            .shows("refusal-credential-unconfirmed");
        let by_code = she.browser.get("/factors").forms().into_iter().find(|form| form.asks() == ["code"]).unwrap();
        by_code.set("code", &code(town, &key, 0)).send().is(303);
        she.remove_first().follow().shows("factor-none");
        assert!(!is_signed_in(&elsewhere));
        assert_eq!(town.read(|tx| tx.fetch_number("SELECT COUNT(*) FROM credential_key WHERE county_id = $1", &[])), 0);
        she.password_in(&third).is(303);
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn only_a_role_of_the_demo_confirms_without_a_secret_on_sqlite() {
    let town = Town::on_sqlite();
    let played = town.staff(StaffRole::Committee, town.village);
    played.get("/factors").form("/factors/confirm").send().follow().open("/factors/app").ok();
    let real = Visitor::new(site::build_router(town.app_with(|setup| setup.demo = false)), town.runtime.clone(), HOST);
    real.set_cookie(SESSION_COOKIE, &played.cookie(SESSION_COOKIE).unwrap());
    let she = Member::new(&town, StaffRole::Committee, town.village);
    for browser in [&real, &she.browser] {
        for (name, odd) in [("password", ""), ("password", "葛\u{0}"), ("code", &"长".repeat(20_000)), ("answer", "{}")]
        {
            browser.post("/factors/confirm", &[("csrf", &browser.csrf()), (name, odd)]).is(422);
        }
    }
    // A confirmation belongs to its session.
    let cookie = "__Host-wugong-confirmed";
    she.browser.set_cookie(cookie, &played.cookie(cookie).unwrap());
    she.browser.get("/factors/app").is(303);
}

#[test]
fn guessing_stops_and_a_recovery_code_still_works_once() {
    on_both(|town| {
        let she = Member::new(town, StaffRole::Committee, town.village);
        let (key, sheet) = she.add_app(town);
        let try_code = |typed: &str| second_step(&she.password_in(&town.visitor())).set("code", typed).send();
        for _ in 0..4 {
            town.wait_minutes(15);
            let step = second_step(&she.password_in(&town.visitor()));
            for _ in 0..5 {
                step.clone().set("code", &code(town, &key, 9)).send().is(422).says("不对");
            }
            step.set("code", &code(town, &key, 0)).send().is(422).shows("refusal-credential-too-many-tries");
        }
        town.wait_minutes(15);
        try_code(&code(town, &key, 0)).is(422).shows("refusal-credential-too-many-tries");
        try_code(&sheet[3]).follow().says("还剩9个");
        try_code(&sheet[3]).is(422).says("不对");

        she.confirm();
        let new = secrets(&she.browser.get("/factors").form("/factors/recovery").send().ok());
        try_code(&sheet[4]).is(422);
        try_code(&new[0].replace(' ', "-")).is(303);
        town.wait_minutes(24 * 60);
        try_code(&code(town, &key, 0)).is(303);

        for secret in [&key, &new[1]] {
            assert_eq!(town.tables_with(&secret.replace(' ', "")), [""; 0]);
        }
        assert!(town.tables_with("我的<b>手机").iter().all(|column| column == "credential_key.label"));
        let id = she.id;
        town.deed(move |deed| store::people::erasure::close_account(deed, id));
        assert_eq!(town.read(|tx| tx.fetch_number("SELECT COUNT(*) FROM credential_key WHERE county_id = $1", &[])), 0);
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_link_and_a_phone_code_lead_to_the_second_step_too() {
    on_both(|town| {
        let she = Member::new(town, StaffRole::Committee, town.village);
        let (key, _) = she.add_app(town);
        let earlier = second_step(&she.password_in(&town.visitor()));
        let browser = town.visitor();
        let step = second_step(&set_password(&browser, &one_time_link(town, she.id)).ok());
        assert!(!is_signed_in(&browser));
        earlier.set("code", &code(town, &key, 1)).send().is(422).shows("refusal-credential-expired");
        step.set("code", &code(town, &key, 1)).send().is(303);

        // No page gives a staff account a phone. If one ever does, the factor holds.
        let id = she.id;
        town.deed(move |deed| {
            let with_phone = civic::people::account::Account { phone: Some("13900001234".to_owned()), ..deed.get(id)? };
            deed.update(&with_phone, AuditVerb::Change)
        });
        let phone = town.visitor();
        let sent = phone.get("/sign-in").form("/sign-in/phone").set("phone", "13900001234").send().ok();
        second_step(&sent.form("/sign-in/code").set("code", &town.code()).send().ok());
        assert!(!is_signed_in(&phone));

        // A form that was sent without a session comes through both steps.
        town.wait_minutes(2);
        let late = town.visitor();
        let unsent = late.post("/work/digest", &[("form", &town.id::<()>().to_string()), ("phone", "13900005678")]);
        let first = unsent.form("/sign-in").send().form("/sign-in").press("by", "staff").form("/sign-in/staff");
        let step = second_step(&first.set("login", &she.login).set("password", PASSWORD).send());
        assert_eq!(
            step.set("code", &code(town, &key, 0)).send().form("/work/digest").value("phone"),
            Some("13900005678")
        );
    });
}

#[test]
fn the_county_requires_a_factor_and_who_owes_one_can_only_enrol() {
    on_both(|town| {
        let officer = Member::new(town, StaffRole::County, town.root);
        let clerk = Member::new(town, StaffRole::Committee, town.village);
        let posts = [StaffRole::Facilitator, StaffRole::Supervision, StaffRole::Township, StaffRole::County]
            .map(|post| town.staff(post, town.root));
        let office = town.put_organisation(OrganisationKind::Office, "水务站", town.township);
        let (office, auditor) = (town.signed_in(town.term_account(office)), town.staff(StaffRole::Auditor, town.root));
        let home = town.household(town.hamlet, "南巷2号");
        let resident = town.resident(town.villager(town.hamlet, home, "柳南二"));
        let owes = |browser: &Visitor| browser.get("/mine").header("location") == Some("/factors");

        officer.browser.get("/work").shows("factor-rule-advice");
        officer.require("persons").is(422).shows("refusal-credential-unconfirmed");
        officer.confirm();
        officer.require("persons").is(422).shows("refusal-factor-rule-own-first");
        officer.add_app(town);
        assert!(!owes(&clerk.browser));
        officer.require("persons").follow().says("起：能看到个人资料的人");
        officer.browser.get("/work").ok().omits("factor-rule-advice");
        assert!(posts.iter().chain([&clerk.browser, &office]).all(owes));
        assert!(!owes(&auditor) && !owes(&resident));
        officer.remove_first().is(422).shows("refusal-credential-last-factor");

        // Every route but those of signing in and enrolling is closed.
        for route in site::routes().iter().filter(|route| !route.path.starts_with("/factors")) {
            if route.action == civic::people::standing::Action::EnterSite || town.engine != "sqlite" {
                continue;
            }
            let path = route.path.replace(['{', '}'], "");
            let page = if route.method == "GET" { clerk.browser.get(&path) } else { clerk.browser.post(&path, &[]) };
            assert!(
                page.status.as_u16() == 403 || page.header("location") == Some("/factors"),
                "{path}: {}",
                page.status
            );
        }
        // Who has just given the password is not asked for it again.
        let fresh = town.visitor();
        clerk.password_in(&fresh).follow().follow().ok().shows("factor-owed").open("/factors/app").ok();
        clerk.add_app(town);
        clerk.browser.get("/work").ok();

        officer.require("staff").is(303);
        assert!(owes(&auditor) && !owes(&resident));
        officer.require("nobody").is(303);
        assert!(!owes(&auditor) && !owes(&office));
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn who_may_reset_a_password_resets_the_factors_on_the_record() {
    on_both(|town| {
        let (clerk, chief) =
            (Member::new(town, StaffRole::Committee, town.village), Member::new(town, StaffRole::County, town.root));
        clerk.add_app(town);
        chief.add_app(town);
        let township = town.staff(StaffRole::Township, town.township);
        let reset = |by: &Visitor, id: AccountId| {
            by.post(
                &format!("/standings/account/{id}/reset"),
                &[("csrf", &by.csrf()), ("form", &town.id::<()>().to_string())],
            )
        };
        reset(&township, chief.id).is(404);
        reset(&chief.browser, chief.id).is(409).shows("refusal-credential-own-reset");
        chief.browser.get("/operator/factors?login=nobody").ok().shows("factor-rule-unknown");
        assert!(
            chief
                .browser
                .get(&format!("/operator/factors?login={}", clerk.login))
                .location()
                .contains(&clerk.id.to_string())
        );

        let page =
            township.get(&format!("/standings/account/{}", clerk.id)).shows("credential-kind-app").hides("我的<b>手机");
        page.form_ending("/reset").send().follow().shows("factor-reset-done").shows("factor-none");
        assert!(!is_signed_in(&clerk.browser));
        clerk.password_in(&clerk.browser).is(303);
        clerk.browser.get("/factors").shows("factor-was-reset");
        let recorded = "SELECT COUNT(*) FROM entry WHERE county_id = $1 AND noun = 'credential' AND verb = 'end' AND post = 'township'";
        assert_eq!(town.read(move |tx| tx.fetch_number(recorded, &[])), 2);

        let office = town.put_organisation(OrganisationKind::Office, "水务站", town.township);
        let agent = Member::in_browser(town, town.term_account(office), town.visitor());
        agent.add_app(town);
        let found = chief.browser.get(&format!("/operator/factors?login={}", agent.login));
        township.get(found.location()).ok().form(found.location()).send().follow().shows("factor-reset-done");
        assert!(!is_signed_in(&agent.browser));

        let (county, id) = (installation::select_county(&town.db, None).unwrap(), chief.id);
        let said = wugong::county::reset_second_factors(&town.db, &county, &chief.login)
            .map_err(|failure| failure.to_string())
            .unwrap();
        assert!(said.contains("The password still works"), "{said}");
        assert!(town.read(move |tx| credential::list_active(tx, id)).is_empty() && !is_signed_in(&chief.browser));
    });
}

#[test]
#[ignore = "ci: starts the program"]
fn the_doctor_advises_a_factor_and_the_settings_of_a_provider_are_checked() {
    let place = Place::new();
    place.county();
    let doctor = place.run(&["doctor", "--listen", "127.0.0.1:0"]);
    assert!(doctor.out.contains("required of nobody") && doctor.out.contains("/operator/factors"), "{doctor:?}");
    assert!(place.run(&["county", "reset-factors", "officer"]).out.contains("nothing was changed"));
    assert_eq!(place.run(&["county", "reset-factors", "nobody"]).code, 2);
    let settings = |more: &[&str]| place.run(&[&["settings", "--explain"], more].concat());
    assert_eq!(settings(&["--oidc-issuer", "https://id.example.cn"]).code, 2);
    assert_eq!(settings(&["--oidc-issuer", "http://id.example.cn", "--oidc-client-id", "wugong"]).code, 2);
    let shown = settings(&[
        "--oidc-issuer",
        "https://id.example.cn",
        "--oidc-client-id",
        "wugong",
        "--oidc-client-secret",
        "s3cr3t",
    ]);
    assert!(shown.code == 0 && !shown.out.contains("s3cr3t"), "{shown:?}");
}
