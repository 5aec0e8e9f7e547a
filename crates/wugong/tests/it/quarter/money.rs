//! Bills, month ends and disclosures.

use super::village::Person::{Chair, Clerk, Supervisor, Township};
use super::village::Subject::{Disclosures, Money};
use super::village::{Actor, Village};
use crate::page::Page;

fn open_bills(clerk: &Actor<'_>) -> Page {
    clerk.open(&clerk.desk().menu(&["财务", "报账单"]).path)
}

pub fn pay_bills(village: &Village, purchases: &[(&str, u32)]) {
    if village.is_on_paper() {
        return purchases.iter().for_each(|(purpose, yuan)| pay_at_agency(village, purpose, "office", *yuan));
    }

    let clerk = village.employ(Clerk, Money);
    for (purpose, yuan) in purchases {
        let form = clerk.click(&open_bills(&clerk), "填写报账单").form_ending("/bills/new");
        let form = village.attach_photo(form, "photos").set("item", "office").set("witness", "任大山");
        clerk.send(form.set("purpose", purpose).set("payee", "官桥供销社").set("amount", &yuan.to_string()));

        let supervisor = village.employ(Supervisor, Money);
        supervisor.send(supervisor.take_task("", "/bills/").form_ending("/check"));
        pay(village, &approve(village), *yuan);
    }
}

pub fn pay_at_agency(village: &Village, purpose: &str, item: &str, yuan: u32) {
    let balance = village.balance.get() - yuan;
    village.journal.borrow_mut().push_str(&format!("{},{purpose},{item},,{yuan},{balance}\n", village.town.today()));
    village.balance.set(balance);
}

/// The clerk uploads, which is the way with the most forms for her.
fn copy_journal(village: &Village) {
    let clerk = village.employ(Clerk, Money);
    let book = clerk.open(&clerk.desk().menu(&["财务"]).path);
    let month = clerk.follow(&clerk.follow(&book, "/months"), &find_open_month(village));

    let upload = clerk.follow(&month, "/list").form_ending("/list");
    let page = clerk.send(upload.upload("file", "日记账.csv", "text/csv", village.journal.borrow().as_bytes()));
    let went = page.text().split("支出 ").nth(1).and_then(|rest| rest.split('元').next()).unwrap().to_owned();
    clerk.send(page.form_ending("/ties"));

    let township = village.employ(Township, Money);
    let totals = township.take_task("", "/month-ends/").form_ending("/totals");
    township.send(totals.set("went", &went).set("closing", &village.balance.get().to_string()));

    // The daily job opens a disclosure once the book shows that money has moved.
    village.begin_day(&village.town.today().to_string());
}

fn find_open_month(village: &Village) -> String {
    let open = crate::survey::ids(&village.town, "SELECT id FROM month_end WHERE county_id = $1 AND state = 'open'");
    format!("/month-ends/{}", open[0])
}

/// Takes the one bill that waits for its approval, and returns its path.
pub fn approve(village: &Village) -> String {
    let chair = village.employ(Chair, Money);
    let bill = chair.take_task("批准", "/bills/");
    chair.send(bill.form_ending("/approve"));
    bill.path
}

pub fn pay(village: &Village, bill: &str, yuan: u32) {
    let clerk = village.employ(Clerk, Money);
    let balance = village.balance.get() - yuan;
    clerk.send(clerk.take_task("", bill).form_ending("/pay").set("reference", &format!("ZZ{balance}")));
    village.balance.set(balance);
}

fn hand_in_bills(village: &Village) {
    let clerk = village.employ(Clerk, Money);
    clerk.send(clerk.follow(&open_bills(&clerk), "/bundles").form_ending("/bundles"));

    let township = village.employ(Township, Money);
    let bundle = township.click(&township.take_task("", "/bills/"), "整批接收");
    let voucher = format!("记字第{}号", village.forms(Township, Money) + 1);
    township.send(bundle.form_ending("/take").set("voucher", &voucher));
}

/// Call it before the new month's first payment.
pub fn close_month(village: &Village) {
    if village.is_on_paper() {
        copy_journal(village)
    } else {
        reconcile(village)
    }

    let supervisor = village.employ(Supervisor, Money);
    let check = supervisor.take_task("", "/month-ends/").form_ending("/check").set("verdict", "agreed");
    supervisor.send(if village.is_on_paper() { check.tick("compared", "1") } else { check });
}

fn reconcile(village: &Village) {
    hand_in_bills(village);

    let clerk = village.employ(Clerk, Money);
    let month = clerk.take_task("", "/month-ends/");
    let balance = village.balance.get().to_string();
    clerk.send(clerk.click(&month, "对账：").form_ending("/balance").set("balance", &balance));
    clerk.send(clerk.open(&month.path).form_ending("/close"));
}

pub fn disclose(village: &Village, kind: &str) {
    let clerk = village.employ(Clerk, Disclosures);
    clerk.send(clerk.take_task(kind, "/hang-out").form_ending("/hang-out"));
}
