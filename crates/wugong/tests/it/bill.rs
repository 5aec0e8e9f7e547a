//! Bills: from a paper through four signatures and the purse to the township's agency.

use crate::cash::{self, Cash, yuan};
use crate::page::{Form, Page, Visitor};
use crate::town::{Town, on_both};
use civic::cash::purse::FundPurpose;
use civic::id::{BillId, CashbookId, PurseId};
use civic::people::standing::StaffRole;
use civic::record::AuditVerb;

const PDF: &[u8] = b"%PDF-1.4\n1 0 obj<</Type/Catalog>>endobj\ntrailer<</Root 1 0 R>>\n%%EOF\n";

/// A photo that no other bill of the town has.
pub fn photo(town: &Town) -> Vec<u8> {
    let noise = civic::id::Entropy::token(&mut town.chance());
    let picture = image::RgbImage::from_fn(64, 32, |x, y| image::Rgb([noise[(y / 8 * 8 + x / 8) as usize]; 3]));
    let mut bytes = std::io::Cursor::new(Vec::new());
    picture.write_to(&mut bytes, image::ImageFormat::Jpeg).unwrap();
    bytes.into_inner()
}

fn village(town: &Town, book: CashbookId) -> civic::id::PlaceId {
    town.read(move |tx| tx.get(book)).village
}

/// The form without a paper. `about` is the query, and may end in `&line=NAME`.
fn bare(who: &Visitor, book: CashbookId, about: &str, amount: &str) -> Form {
    let (query, line) = about.split_once("&line=").unwrap_or((about, ""));
    let page = who.get(&format!("/cashbooks/{book}/bills/new?{query}")).ok();
    let form = page.forms().into_iter().find(|form| form.action.contains("/bills/new")).unwrap();
    let form = if form.picked().contains(&"item") { form.set("item", "office") } else { form };
    let form = if line.is_empty() { form } else { form.set("line", line) };
    form.set("purpose", "碎石").set("payee", "石矶砂石场").set("amount", amount)
}

/// The filled form, with a photo and a number of its own.
pub fn form(town: &Town, who: &Visitor, book: CashbookId, about: &str, amount: &str) -> Form {
    let receipt = civic::id::Entropy::below(&mut town.chance(), 1 << 30).to_string();
    bare(who, book, about, amount).set("receipt", &receipt).upload("photos", "paper.jpg", "image/jpeg", &photo(town))
}

pub fn sent(form: &Form) -> String {
    form.send().is(303).location().to_owned()
}

pub fn id_of(path: &str) -> BillId {
    BillId::parse(path.trim_start_matches("/bills/")).unwrap()
}

pub fn step(who: &Visitor, bill: &str, name: &str) -> Form {
    who.get(bill).ok().form(&format!("{bill}/{name}"))
}

/// Notes that every body of the band agreed, if one is missing.
pub fn agree(who: &Visitor, bill: &str) {
    if let Some(form) = who.get(bill).ok().forms().into_iter().find(|form| form.action.ends_with("/agreed")) {
        let bodies: Vec<String> = form.values("body").into_iter().map(str::to_owned).collect();
        bodies.iter().fold(form, |form, body| form.tick("body", body)).set("minutes", "记录本第12页").send().is(303);
    }
}

/// Everybody signs who can sign now. Each is a new member of staff.
pub fn sign(town: &Town, bill: &str) {
    let id = id_of(bill);
    loop {
        let one = town.read(move |tx| tx.get(id));
        let (post, name) = match one.next_signer_role() {
            Some(civic::cash::bill::SignerRole::Checker) => (StaffRole::Supervision, "check"),
            Some(civic::cash::bill::SignerRole::Approver) => (StaffRole::Committee, "approve"),
            Some(_) => (StaffRole::Committee, "witness"),
            None => return,
        };
        let who = town.staff(post, one.place);
        agree(&who, bill);
        step(&who, bill, name).send().is(303);
    }
}

/// The path of a bill to `payee` from own money, with its witness on paper.
pub fn written(town: &Town, cash: Cash, about: &str, payee: &str, amount: &str) -> String {
    let form = form(town, &town.staff(StaffRole::Committee, town.village), cash.id, about, amount).set("payee", payee);
    sent(&form.set("purse", &own(town, cash).to_string()).set("witness", "任师傅"))
}

/// A bill with all signatures that come before its payment. `about` is "", "project=ID", "job=ID" or "work_order=ID".
pub fn approved(town: &Town, book: CashbookId, about: &str, purse: PurseId, amount: &str) -> BillId {
    let handler = town.staff(StaffRole::Committee, village(town, book));
    let bill =
        sent(&form(town, &handler, book, about, amount).set("purse", &purse.to_string()).set("witness", "任师傅"));
    sign(town, &bill);
    id_of(&bill)
}

/// As [`approved`], and paid today by transfer. Its reference is `ZZ` and its number.
pub fn paid(town: &Town, book: CashbookId, about: &str, purse: PurseId, amount: &str) -> BillId {
    let id = approved(town, book, about, purse, amount);
    let (one, bill) = (town.read(move |tx| tx.get(id)), app::cash::bill::bill_url(id));
    step(&town.staff(StaffRole::Committee, one.place), &bill, "pay")
        .set("reference", &format!("ZZ{}", one.number))
        .send()
        .is(303);
    id
}

/// Signs and pays the bill to which a refund's form has led.
pub fn pay_refund(town: &Town, written: &Page) {
    let bill = written.location();
    sign(town, bill);

    let reference = format!(
        "TK{}",
        town.read({
            let id = id_of(bill);
            move |tx| tx.get(id)
        })
        .number
    );
    step(&town.staff(StaffRole::Committee, town.village), bill, "pay").set("reference", &reference).send().is(303);
}

pub fn own(town: &Town, cash: Cash) -> PurseId {
    town.read(move |tx| store::cash::purse::find_fund_by_earmark(tx, cash.id, FundPurpose::Own)).unwrap().id
}

pub fn handed(who: &Visitor, cash: Cash) -> String {
    sent(&who.get(&format!("{}/bundles", cash.path())).ok().form_ending("/bundles"))
}

/// For the matrix: the paths of a bill that lies with the agency in bundle 1, and of one that waits for its witness.
pub fn scene(town: &Town, cash: Cash) -> (String, String) {
    cash.put_in(town, FundPurpose::Own, "1000");
    let (who, purse) = (town.staff(StaffRole::Committee, town.village), own(town, cash));
    let bill = app::cash::bill::bill_url(paid(town, cash.id, "", purse, "100"));
    handed(&who, cash);
    (bill, sent(&form(town, &who, cash.id, "", "60").set("purse", &purse.to_string())))
}

/// For the test of nonsense: pages that show each form of a bill.
pub fn at_every_step(town: &Town) -> Vec<Page> {
    let place = town.village;
    let cash = town.read(move |tx| {
        let book = store::cash::cashbook::list_by_village(tx, place)?.remove(0);
        Ok(Cash { id: book.id, bank: store::cash::till::main(tx, book.id)?.id, reporter: book.reporter })
    });
    cash.put_in(town, FundPurpose::Own, "6万");
    let (handler, purse) = (town.staff(StaffRole::Facilitator, town.village), own(town, cash));
    let [committee, supervision, township] = [
        (StaffRole::Committee, town.village),
        (StaffRole::Supervision, town.village),
        (StaffRole::Township, town.township),
    ]
    .map(|(post, at)| town.staff(post, at));
    let write = |amount: &str, witness: &str| {
        let form = form(town, &handler, cash.id, "", amount).set("purse", &purse.to_string());
        sent(&form.set("payee", &format!("{amount}号店")).set("witness", witness))
    };
    let pay = || app::cash::bill::bill_url(paid(town, cash.id, "", purse, "10"));
    let (checked, back, with_agency) = (write("13", "任师傅"), pay(), pay());
    step(&supervision, &checked, "check").send().is(303);
    handed(&committee, cash);
    step(&township, &back, "take").set("reason", "缺发票").press("step", "back").is(303);
    let (unpaid, ready) = (app::cash::bill::bill_url(approved(town, cash.id, "", purse, "20")), pay());
    town.activate("qunfeng-2024", 1, town.village, "2026-01-01");
    agree(&committee, &checked);
    let fresh = write("11", "");
    let pages = [
        (&committee, format!("{}/correct", write("14", ""))),
        (&committee, fresh),
        (&supervision, write("12", "任师傅")),
        (&committee, write("5万", "任师傅")),
        (&committee, checked),
        (&committee, unpaid),
        (&committee, back),
        (&committee, ready),
        (&committee, format!("{}/bundles", cash.path())),
        (&township, with_agency),
    ];
    pages.into_iter().map(|(who, path)| who.get(&path).ok()).collect()
}

/// A member of staff with a name.
pub fn named(town: &Town, post: StaffRole, name: &'static str) -> Visitor {
    let id = town.staff_account(post, town.village);
    town.deed(move |deed| {
        let account = civic::people::account::Account { name: Some(name.to_owned()), ..deed.get(id)? };
        deed.update(&account, AuditVerb::Change)
    });
    town.signed_in(id)
}

#[test]
#[ignore = "ci: needs fonts"]
fn a_bill_is_signed_held_paid_twice_and_taken_by_the_agency() {
    on_both(|town| {
        let cash = cash::opened(town, "10000");
        let free = || cash.free(town, FundPurpose::Own);
        let (handler, witness) =
            (named(town, StaffRole::Committee, "葛大勇"), named(town, StaffRole::Facilitator, "任小兰"));
        let (checker, approver) =
            (named(town, StaffRole::Supervision, "潘丽琴"), named(town, StaffRole::Committee, "孟春霞"));
        let (township, anybody) = (town.staff(StaffRole::Township, town.township), town.visitor());
        checker
            .get("/work/digest")
            .ok()
            .form("/work/digest")
            .set("phone", "13900000001")
            .tick("bills", "1")
            .send()
            .is(303);
        approver.get("/work/digest").ok().form("/work/digest").set("phone", "13900000002").send().is(303);
        let told = || {
            town.messages().into_iter().filter(|one| one.kind == "digest.bill").map(|one| one.to).collect::<Vec<_>>()
        };

        // A refused form keeps its photo and its file.
        let paper = photo(town);
        let first = bare(&handler, cash.id, "", "八千多").set("receipt", "0042").upload(
            "photos",
            "a.jpg",
            "image/jpeg",
            &paper,
        );
        let again = first.upload("files", "a.pdf", "application/pdf", PDF).send().is(422).says("请写大于0的金额");
        let bill = sent(&again.form_ending("/bills/new").set("amount", "0.8万"));
        let waiting =
            sent(&form(town, &handler, cash.id, "", "3000").set("payee", "青渡建材店").set("witness", "任师傅"));
        anybody.get(&bill).is(303);
        anybody.get(&format!("{}/bills", cash.path())).ok().hides("碎石");
        assert_eq!(handler.get(&format!("{bill}/paper/2")).ok().bytes, PDF);
        handler.get(&format!("{bill}/paper/3")).is(404);

        handler.get(&bill).ok().says("必须由四个不同的人签").omits("bill-sign-witness");
        witness.get("/work").ok().says("报账单待证明").says("8,000元");
        let stale = step(&witness, &bill, "witness");
        step(&witness, &bill, "witness").press("step", "back").is(422);
        step(&witness, &bill, "witness").set("reason", "方数没写").press("step", "back").is(303);
        handler
            .get(&bill)
            .ok()
            .says("方数没写")
            .click("修改后重报")
            .ok()
            .form_ending("/correct")
            .set("purpose", "碎石120方")
            .send()
            .is(303);
        stale.send().is(422).says("这张报账单改过了");
        step(&witness, &bill, "witness").send().is(303);
        step(&checker, &bill, "check").send().is(303);
        assert_eq!(told(), ["13900000001"], "one a day, and only on request");
        assert_eq!(free(), yuan("10000"));
        step(&approver, &bill, "approve").send().is(303);

        // Held money is not promised twice: neither by a new bill, nor by an older one.
        assert_eq!(free(), yuan("2000"));
        form(town, &handler, cash.id, "", "3000").send().is(422).says("只有2,000元可用");
        step(&checker, &waiting, "check").send().is(303);
        step(&approver, &waiting, "approve").send().is(422).says("2,000元");
        step(&handler, &waiting, "withdraw").set("reason", "钱不够").send().is(303);

        let pay = |amount: &str, reference: &str| {
            step(&handler, &bill, "pay").set("amount", amount).set("reference", reference).send()
        };
        pay("8000.01", "").is(422).says("不能多付");
        pay("7600", "ZZ0001").is(303);
        assert_eq!(free(), yuan("2400"));
        step(&handler, &bill, "take-back").set("reason", "户名不对，退票").send().is(303);
        assert_eq!((free(), cash.balances(town).total()), (yuan("2000"), yuan("10000")));
        pay("7600", "ZZ0002").is(303);
        assert_eq!((free(), cash.balances(town).total()), (yuan("2400"), yuan("2400")));

        // The same paper again.
        let twice = || bare(&handler, cash.id, "", "500");
        twice().upload("photos", "b.jpg", "image/jpeg", &paper).send().is(422).says("竹溪村第1号报账单里有一样的");
        twice().upload("files", "b.pdf", "application/pdf", &PDF[..30]).send().is(422).says("不是完整的");
        form(town, &handler, cash.id, "", "500").set("receipt", "No.42").send().is(422).says("这个票号报过了");
        twice().send().is(422).says("请加上票据");

        let bundle = handed(&handler, cash);
        township.get(&bundle).ok().says("报账单1张，票据2张，合计7,600元").says("ZZ0002").says("潘丽琴");
        township.get("/work").ok().says("报账单待代理中心入账");
        step(&township, &bill, "take").set("reason", "缺过磅单").press("step", "back").is(303);
        let more = step(&handler, &bill, "answer").set("reason", "补上了").upload(
            "photos",
            "c.jpg",
            "image/jpeg",
            &photo(town),
        );
        more.send().is(303);
        let bundle = handed(&handler, cash);
        step(&township, &bill, "take").send().is(422);
        step(&township, &bill, "take").set("voucher", "记字第12号").send().is(303);
        township.get(&bundle).ok().says("第2批").says("票据3张").says("记字第12号").says("缺过磅单");
        assert!(!handler.get("/work").ok().html().contains("/bills/"), "nothing waits");

        let public = anybody.get(&bill).ok().says("已付款，镇里已入账").hides("ZZ0002").hides("缺过磅单").hides("0042");
        let movement = anybody.get(&public.links("7,600元").remove(0)).ok();
        for name in ["葛大勇", "任小兰", "潘丽琴", "孟春霞"] {
            assert!(public.text().contains(name) && movement.text().contains(name), "{name}");
        }
        anybody.get(&format!("{bill}/paper/1")).is(303);
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn the_bands_of_a_county_count_split_bills_together_and_nobody_pays_the_own_household() {
    on_both(|town| {
        let (committee, passed) = crate::project::resolved(town);
        let cash = cash::opened(town, "20万");
        let project = crate::project::publish(&committee, &crate::project::draft(&committee, &passed.number, ""));
        let (id, purse) = (cash::project_id(&project), own(town, cash));
        let about = format!("project={id}&line=混凝土");

        let rule = town.staff(StaffRole::County, town.root).get("/overlays/spending").ok().form("/overlays/spending");
        let rule = rule.set("source", "嘉办发〔2026〕7号").set("order", "approve_first").set("transfer", "1000");
        let rule =
            rule.tick("band-1-two_committees", "1").tick("band-2-group_heads", "1").tick("band-3-resolution", "1");
        rule.clone().set("band-2-from", "5000").set("band-3-from", "5000").send().is(422).says("须高于上一档的5,000元");
        let preview = rule.set("band-2-from", "5000").set("band-3-from", "5万").send().ok();
        preview.says("5,000元以上、不到50,000元，须经小组长").form("/overlays/spending").press("step", "adopt").is(303);

        paid(town, cash.id, &about, purse, "2000");
        let held = app::cash::bill::bill_url(approved(town, cash.id, &about, purse, "2000"));
        let handler = town.staff(StaffRole::Facilitator, town.village);
        let write = |about: &str, amount: &str| form(town, &handler, cash.id, about, amount).set("witness", "任师傅");
        let third = sent(&write(&about, "2000"));
        let page =
            committee.get(&third).ok().says("合起来有6,000元").says("要小组长先同意").omits_label("bill-sign-approver");
        page.form_ending("/approve").send().is(422).says("要小组长先同意");
        sign(town, &third);
        town.visitor().get(&third).ok().says("合起来有6,000元").hides("记录本");
        assert_eq!(
            town.read(move |tx| store::cash::bill::sum_paid_by_budget_line(tx, id)),
            [(Some("混凝土".to_owned()), yuan("2000"))]
        );
        let before = cash.free(town, FundPurpose::Own);
        step(&committee, &held, "withdraw").set("reason", "不买了").send().is(303);
        assert_eq!(cash.free(town, FundPurpose::Own), before.checked_add(yuan("2000")).unwrap());

        let large = sent(&write("", "5万").set("payee", "青渡建材店"));
        committee.get(&large).ok().shows("refusal-bill-resolution").omits("bill-sign-approver");
        // A group passed the only resolution, so the page offers none.
        assert!(committee.get(&large).forms().iter().all(|form| form.values("resolution").is_empty()));
        let resolution = crate::survey::ids(town, "SELECT id FROM resolution WHERE county_id = $1")[0].to_string();
        let (id, resolution) = (id_of(&large), civic::id::ResolutionId::parse(&resolution).unwrap());
        town.deed(move |uow| {
            let linked = uow.get(id)?.link_resolution(resolution).unwrap();
            uow.update(&linked, civic::record::AuditVerb::Change)
        });
        step(&committee, &large, "approve").send().is(422).shows("refusal-bill-other-body");
        step(&committee, &large, "withdraw").set("reason", "不买了").send().is(303);

        // Wages for the approver's son.
        let home = town.household(town.hamlet, "南巷9号");
        for name in ["孟春霞", "葛小军"] {
            town.villager(town.hamlet, home, name);
        }
        let wages = sent(&write("", "600").set("payee", "").set("person", "葛小军"));
        let mother = named(town, StaffRole::Committee, "孟春霞");
        agree(&mother, &wages);
        let page = mother.get(&wages).ok().shows("refusal-bill-own").omits("bill-sign-approver");
        let key = page.form_ending("/withdraw").value("form").unwrap().to_owned();
        mother.post(&format!("{wages}/approve"), &[("csrf", &mother.csrf()), ("form", &key)]).is(422);
        step(&town.staff(StaffRole::Township, town.township), &wages, "approve").send().is(303);
        sign(town, &wages);
        town.visitor().get(&wages).ok().shows("bill-a-person").hides("葛小军");
        town.visitor().get(&format!("{}/bills", cash.path())).ok().says("个人 600").hides("葛小军");
        let api = town.visitor().get(&format!("/api/v1{}/bills", cash.path())).ok().html();
        assert!(api.contains("任师傅") && api.contains("石矶砂石场") && !api.contains("葛小军"), "{api}");
        town.visitor().get(&format!("/api/v1{large}")).is(404);

        // April is closed.
        town.at("2026-05-03 9:00");
        town.deed(move |deed| {
            let book = deed.get(cash.id)?;
            deed.update(&book.close_month(book.first_open_month(), deed.today).unwrap(), AuditVerb::Close)
        });
        let who = town.staff(StaffRole::Committee, town.village);
        step(&who, &wages, "pay").set("reference", "ZZ9").set("day", "2026-04-30").send().is(422).says("4月");
        let late =
            form(town, &who, cash.id, "", "70").set("day", "2026-04-30").send().is(422).shows("refusal-bill-closed");
        late.form_ending("/bills/new").tick("late", "1").send().is(303);
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn an_approver_notes_the_agreement_and_signs_with_one_form() {
    on_both(|town| {
        let cash = cash::opened(town, "10000");
        town.activate("qunfeng-2024", 1, town.village, "2026-01-01");
        let (bill, clerk) =
            (written(town, cash, "", "桥头五金店", "300"), town.staff(StaffRole::Committee, town.village));
        step(&town.staff(StaffRole::Supervision, town.village), &bill, "check").send().is(303);
        let form = step(&clerk, &bill, "agreed").tick("in_minutes", "1");
        let form = form.values("body").into_iter().fold(form.clone(), |form, body| form.tick("body", body));
        assert_ne!(form.clone().forge(web::SHOWN_FIELD, "").press("step", "approve").status, 303);
        form.press("step", "approve").is(303);
        let paid = step(&clerk, &bill, "pay").set("reference", "ZZ1").send().is(303).follow();
        let next = paid.open("/cashbooks/{id}/bills/new").ok().forms().remove(0);
        assert_eq!((next.value("payee"), next.value("amount")), (Some("桥头五金店"), Some("")));
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn the_township_approves_what_the_only_member_wrote_and_any_writer_can_ask_it() {
    on_both(|town| {
        let cash = crate::cash::opened(town, "5000");
        let clerk = town.signed_in(cash.reporter);
        let township = town.staff(StaffRole::Township, town.township);
        let write_and_check = |amount| {
            let bill = sent(&form(town, &clerk, cash.id, "", amount).set("witness", "任师傅"));
            step(&town.staff(StaffRole::Supervision, town.village), &bill, "check").send().is(303);
            bill
        };
        let approve_as_township =
            || crate::wind_up::take_task(&township, "bill_approve").form_ending("/approve").send().is(303);

        write_and_check("120");
        approve_as_township();

        town.staff_account(StaffRole::Committee, town.village);
        let bill = write_and_check("130");
        assert!(crate::wind_up::list_tasks(&township, "bill_approve").is_empty());
        step(&clerk, &bill, "approve").press("step", "refer").is(303);
        approve_as_township();
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn two_bills_with_one_bank_reference_point_staff_to_each_other() {
    on_both(|town| {
        let cash = crate::cash::opened(town, "5000");
        let clerk = town.signed_in(cash.reporter);
        let pay = |amount, reference| {
            let bill = app::cash::bill::bill_url(approved(town, cash.id, "", own(town, cash), amount));
            step(&clerk, &bill, "pay").set("reference", reference).send().is(303);
            bill
        };
        let [first, second, third] = [pay("210", "NS7701"), pay("340", "ns7701"), pay("95", "NS7702")];

        clerk.get(&first).says("第2号报账单用了同一个银行流水号");
        clerk.get(&second).says("第1号报账单用了同一个银行流水号");
        clerk.get(&third).omits("bill-same-reference");
        town.visitor().get(&first).ok().omits("bill-same-reference");
    });
}
