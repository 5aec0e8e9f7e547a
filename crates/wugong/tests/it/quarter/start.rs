//! Everything before the village's first job. The county has only its places and its first officer's link.

use super::village::Person::{Chair, Clerk, County, Supervisor, Township};
use super::village::Subject::SetUp;
use super::village::{Actor, Village};
use crate::town::{HOST, Town};
use civic::cash::cashbook::SigningWay;
use civic::people::standing::StaffRole;
use civic::token::StrEnum;
use store::UnauditedWriteReason;

const OPENING_BALANCE: u32 = 20_000;
const HAMLETS: [&str; 3] = ["柳塆", "石埠", "桥头塆"];
const STAFF: &str = "单位,姓名,职务
官桥镇,孙强,镇长
竹溪村,王芳,会计
竹溪村,孟春霞,村委会主任
竹溪村,潘丽琴,监委会主任";

pub fn set_up(day: &str, signing: SigningWay) -> Village {
    let village = Village::new(Town::with_places_alone(day), OPENING_BALANCE, signing);
    village.begin_day(day);

    let officer = village.employ(County, SetUp);
    officer.choose_password(&issue_first_link(&village.town));
    adopt_rules(&officer);
    officer.send(officer.click(&officer.desk(), "报账单签字方式").form("/bill-signing").set("way", signing.as_str()));
    appoint_staff(&village, &officer);

    let clerk = village.employ(Clerk, SetUp);
    start_village(&clerk);
    import_roll(&clerk);

    clerk.desk().shows("setup-leaflet-text");
    village
}

/// What `wugong county create` prints.
fn issue_first_link(town: &Town) -> String {
    let officer = town.staff_account(StaffRole::County, town.root);
    let now = town.now();
    let chance = town.chance();

    town.write(move |tx| {
        let token = store::people::password_link::issue_link(tx, officer, now, &mut chance.clone())?;
        Ok(tx.commit_unaudited(UnauditedWriteReason::Code, format!("/staff-link/{token}")))
    })
}

fn adopt_rules(officer: &Actor<'_>) {
    let rules = officer.click(&officer.desk(), "查看建议的时限").form("/overlays/clocks");
    let preview = officer.submit(rules.set("doorstep", "3000").set("township", "50000")).ok();
    officer.send(preview.form("/overlays/clocks").pressed("step", "adopt"));
}

fn appoint_staff(village: &Village, officer: &Actor<'_>) {
    let posts = officer.open(&officer.desk().menu(&["设置", "任职"]).path);
    let table = officer.click(&posts, "从表格添加干部").form("/standings/import").set("table", STAFF);
    let preview = officer.submit(table).ok().form("/standings/import");
    let sheet = officer.submit(preview.pressed("go_on", "1")).ok().html();

    for (person, name) in [(Township, "孙强"), (Clerk, "王芳"), (Chair, "孟春霞"), (Supervisor, "潘丽琴")] {
        let slip = sheet.split("class=\"coupon\"").find(|slip| slip.contains(name)).unwrap();
        let link = testkit::html::find_links(slip, "/staff-link/").remove(0);
        village.employ(person, SetUp).choose_password(link.split_once(HOST).unwrap().1);
    }
}

fn start_village(clerk: &Actor<'_>) {
    let form = clerk.click(&clerk.desk(), "开通本村").form_ending("/start").set("hamlets", &HAMLETS.join("\n"));
    let form = form.set("office", "0715-6312345").set("phone", "13900001234").set("body", "committee");
    clerk.send(form.set("name", "农商银行").set("digits", "6688").set("amount", &OPENING_BALANCE.to_string()));
}

/// Three hamlets of twelve households.
fn import_roll(clerk: &Actor<'_>) {
    let mut roll = "塆,户名,姓名,是否成年\n".to_owned();
    for (hamlet, family) in HAMLETS.into_iter().zip("葛柳何".chars()) {
        for (house, given) in (1..).zip("川山林江海松柏田明亮平安".chars()) {
            roll.push_str(&format!("{hamlet},{hamlet}{house}号,{family}长{given},成年\n"));
        }
    }

    let form = clerk.click(&clerk.desk(), "导入户册").form("/roll/import");
    let preview = clerk.submit(form.upload("file", "户册.csv", "text/csv", roll.as_bytes())).ok();
    clerk.send(preview.form("/roll/import/take")).says("在册36户");
}
