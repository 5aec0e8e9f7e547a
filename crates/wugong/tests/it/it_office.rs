//! The checks of an IT office: passwords, idle time, networks, the security log and the privacy rules.

use crate::page::Visitor;
use crate::sign_in_factor::{Member, PASSWORD, is_signed_in, one_time_link};
use crate::town::{HOST, Town, on_both};
use app::people::sign_in::access::StaffAccess;
use civic::people::standing::StaffRole;
use store::people::security_log;

/// A browser behind a proxy that names its address.
fn browse_from(town: &Town, access: &StaffAccess, address: &'static str) -> Visitor {
    let app = town.app_with(|setup| (setup.behind_proxy, setup.staff_access) = (true, access.clone()));
    Visitor::new(site::build_router(app), town.runtime.clone(), HOST).with_header("x-forwarded-for", address)
}

fn sign_in(browser: &Visitor, login: &str, password: &str) -> crate::page::Page {
    browser.get("/sign-in?by=staff").form("/sign-in/staff").set("login", login).set("password", password).send()
}

fn read_log(town: &Town) -> Vec<String> {
    let mut lines = Vec::new();
    security_log::read_pages(&town.db, town.county, |page| {
        lines.extend(page.iter().map(|one| format!("{} {} {}", one.login, one.address, one.result)));
        Ok::<_, store::Error>(())
    })
    .unwrap();
    lines
}

#[test]
fn a_common_password_is_refused_when_it_is_set() {
    on_both(|town| {
        let link = one_time_link(town, town.staff_account(StaffRole::Committee, town.village));
        let form = town.visitor().get(&link).form(&link);

        let of_habit = ["wobuzhidao", "ZhiMaKaiMen", "wojiushiwo88", "一二三四五六七八九十", "liu13900000001"];
        let of_place = ["429990101201", "zhuxicun123", "竹溪村@429990101201", "Jiahexian@2027"];
        for common in [&["password123", "1qaz2wsx3edc", "woaini1314"][..], &of_habit, &of_place].concat() {
            form.clone().set("password", common).set("again", common).send().is(422).says("太常见");
        }
        form.set("password", PASSWORD).set("again", PASSWORD).send().is(303);
    });
}

#[test]
fn county_posts_work_only_from_their_networks_and_the_log_holds_only_staff() {
    on_both(|town| {
        let access =
            StaffAccess { idle_minutes: None, county_networks: StaffAccess::parse_networks("10.8.0.0/16").unwrap() };
        let [office, street, home] =
            ["10.8.3.4", "203.0.113.7", "203.0.113.99"].map(|address| browse_from(town, &access, address));
        let officer = Member::new(town, StaffRole::County, town.root).login;
        let clerk = Member::new(town, StaffRole::Committee, town.village).login;

        sign_in(&street, &officer, "不是这个").omits("sign-in-other-network");
        sign_in(&street, &officer, PASSWORD).shows("sign-in-other-network");
        sign_in(&office, &officer, PASSWORD).is(303);
        street.set_cookie(web::SESSION_COOKIE, &office.cookie(web::SESSION_COOKIE).unwrap());
        assert!(is_signed_in(&office) && !is_signed_in(&street));
        sign_in(&street, &clerk, PASSWORD).is(303);

        let card = town.card(town.villager(town.hamlet, town.household(town.hamlet, "西巷3号"), "葛长山"));
        sign_in(&home, "13977001234", "走错了门");
        home.get("/sign-in?by=card").form("/sign-in/card").set("card", &card).send().is(303);
        assert_eq!(town.tables_with("203.0.113.99"), [""; 0]);

        let log = read_log(town);
        for line in ["203.0.113.7 wrong_password", "203.0.113.7 other_network", "10.8.3.4 signed_in"] {
            assert!(log.contains(&format!("{officer} {line}")), "{line}: {log:?}");
        }

        for (days, left) in [(380, log.len()), (401, 0)] {
            let now = town.now().plus_seconds(days * 86_400);
            town.write(move |tx| {
                security_log::delete_expired(tx, now)
                    .map(|n| tx.commit_unaudited(store::UnauditedWriteReason::Limit, n))
            });
            assert_eq!(read_log(town).len(), left);
        }
    });
}

#[test]
fn staff_sign_in_again_after_the_idle_time() {
    on_both(|town| {
        let browser = browse_from(town, &StaffAccess { idle_minutes: Some(15), ..StaffAccess::default() }, "10.8.3.4");
        town.wait_minutes(40);
        sign_in(&browser, &Member::new(town, StaffRole::Committee, town.village).login, PASSWORD).is(303);

        for (minutes, stays) in [(13, true), (13, true), (17, false)] {
            town.wait_minutes(minutes);
            assert_eq!(is_signed_in(&browser), stays, "{minutes}");
        }
    });
}

#[test]
fn the_privacy_rules_name_the_operator() {
    on_both(|town| {
        town.visitor().get("/").open("/privacy").ok().shows("privacy-no-operator");

        let form = town
            .staff(StaffRole::County, town.root)
            .get("/operator")
            .form("/operator/name")
            .set("operator", "嘉禾县民政局");
        form.send().is(422);
        form.set("contact", "0729-0000002").send().is(303);
        town.visitor().get("/privacy").ok().says("嘉禾县民政局").says("0729-0000002");
    });
}
