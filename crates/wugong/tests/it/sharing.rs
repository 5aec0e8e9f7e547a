//! Sharing a year's proceeds, from the register of shares to the last payment.

use crate::bill;
use crate::cash::{self, Cash, yuan};
use crate::meeting::motion_form;
use crate::page::{Form, Visitor};
use crate::resolution::committee;
use crate::town::{Town, on_both};
use crate::{bodies, pile};
use civic::cash::movement::{AccountFundPair, CashCategory, MovementCause, MovementCauseKind, MovementDraft, Voucher};
use civic::cash::purse::FundPurpose;
use civic::people::membership::MembershipKind;
use civic::people::standing::StaffRole;
use civic::record::AuditVerb;

const REGISTER: &str = "股权证号,户主,股数,身份证号\n005,葛长5,5,420000195001010055\n001,葛长1,1,\n002,葛长2,2,\n003,葛长3,2.5,\n004,江远城,3,\n合计,,13.5,";

fn step(who: &Visitor, plan: &str, name: &str) -> Form {
    let page = who.get(&format!("{plan}/keep")).ok();
    page.forms()
        .into_iter()
        .find(|form| form.value("step") == Some(name))
        .unwrap_or_else(|| panic!("no step {name}: {}", page.text()))
}

pub fn import_form(town: &Town, cash: Cash, table: &str) -> Form {
    committee(town)
        .get(&format!("{}/shares/import", cash.path()))
        .ok()
        .form_ending("/import")
        .set("table", table)
        .set("from", "2020-06-01")
        .set("ground", "确权登记第1号")
}

/// A distribution with the year's result: its path, and its matter's number.
fn begin(town: &Town, cash: Cash, table: &str, (result, carried): (&str, &str)) -> (String, String) {
    import_form(town, cash, table).send().ok().hides("19500101").form_ending("/import").send().is(303);

    let form =
        committee(town).get(&format!("{}/distributions", cash.path())).ok().says("月结").form_ending("/distributions");
    let plan =
        bill::sent(&if form.value("matter").is_some() { form } else { form.set("matter", "new") }).replace("/keep", "");
    let id = civic::id::DistributionId::parse(plan.rsplit('/').next().unwrap()).unwrap();
    let number = town
        .read(move |tx| {
            let matter = tx.get(id)?.matter;
            tx.get(matter)
        })
        .number
        .unwrap()
        .to_string();
    let form = step(&town.staff(StaffRole::Township, town.township), &plan, "result")
        .set("result", result)
        .set("carried", carried);
    form.upload("photos", "a.jpg", "image/jpeg", &bill::photo(town)).send().is(303);
    (plan, number)
}

fn plan_form(town: &Town, plan: &str, amount: &str) -> Form {
    step(&committee(town), plan, "plan")
        .set("reserve_rate", "30")
        .set("base", "total")
        .set("amount", amount)
        .set("key_day", "2025-12-31")
}

fn show(town: &Town, plan: &str) {
    step(&town.staff(StaffRole::Supervision, town.village), plan, "check").send().is(303);
    step(&committee(town), plan, "show").send().is(303);
}

/// For the matrix.
pub fn scene(town: &Town, cash: Cash) -> [(&'static str, String); 2] {
    let (plan, _) = begin(town, cash, "股权证号,户主,股数\n1,江远城,1", ("1000", "0"));
    plan_form(town, &plan, "100").send().is(303);
    let award = accounting::upkeep_award::UpkeepAward {
        id: town.id(),
        facility: crate::survey::ids(town, "SELECT id FROM facility WHERE county_id = $1 ORDER BY id")[0].into(),
        village: town.village,
        year: 2025,
        scheme: crate::procedure::made_up(),
        township_first: false,
        cost: yuan("200"),
        award: yuan("100"),
        received: yuan("0"),
        state: civic::build::claim::ClaimState::Claimed,
        moved_on: town.today(),
        reason: None,
        version: 1,
    };
    let path = format!("/upkeep-awards/{}", award.id);
    town.deed(move |uow| uow.insert(&award, AuditVerb::Create));
    [("/distributions/{id}", plan), ("/upkeep-awards/{id}", path)]
}

/// Four holdings whose yuan each has gone to the bank, without a meeting or signers: the path, and the batch's number.
pub fn lay_sent_batch(town: &Town, cash: Cash) -> (String, i64) {
    use accounting::sharing::distribution::{Distribution, DistributionState};
    use accounting::sharing::plan::{Plan, PlanTerms};
    let (path, _) = begin(town, cash, "股权证号,户主,股数\n1,甲一,1\n2,乙二,1\n3,丙三,1\n4,丁四,1", ("1000", "0"));
    let id = civic::id::DistributionId::parse(path.rsplit('/').next().unwrap()).unwrap();
    let batch = town.deed(move |uow| {
        let (one, rules) = (uow.get(id)?, civic::rules::Rules::default());
        let terms =
            PlanTerms { reserve_rate: 100, amount: yuan("4"), is_per_share: false, key_day: uow.today, charter: None };
        let (plan, lines) =
            Plan::compute(&one.result.unwrap(), terms, store::cash::holding::list_by_book(uow.tx, cash.id, None)?)
                .unwrap();
        let one = Distribution {
            plan: Some(plan),
            lines,
            state: DistributionState::Paying,
            filed_on: Some(uow.today),
            ..one
        };
        uow.actor = civic::record::Actor { account: Some(cash.reporter), role: Some(StaffRole::Committee) };
        let cell = AccountFundPair {
            till: cash.bank,
            purse: store::cash::purse::get_or_create_fund(uow, cash.id, FundPurpose::Distribution)?.id,
        };
        let money = MovementDraft::new_incoming(
            cell,
            yuan("4"),
            CashCategory::Opening,
            MovementCause::without_id(MovementCauseKind::Opening),
        );
        store::cash::book_voucher(uow, &Voucher::from_single_movement(cash.id, uow.today, money))?.unwrap();
        let mut bill =
            store::cash::bill::insert_payout_bill(uow, &rules, &one, ("分红".into(), "四户".into()))?.unwrap();
        bill.state = civic::cash::bill::BillState::Approved;
        let one = Distribution { bill: Some(uow.update(&bill, AuditVerb::Change)?.id), ..one };
        let batch = app::cash::payout::Batch {
            numbers: (1..=4).collect(),
            till: cash.bank,
            day: uow.today,
            reference: Some("DF".into()),
        };
        let sent = app::cash::payout::send_batch(uow, &rules, one, &batch).unwrap();
        Ok(uow.update(&sent, AuditVerb::Change)?.lines[0].batch)
    });
    (path, batch)
}

fn balance(town: &Town, cash: Cash, purpose: FundPurpose) -> i64 {
    town.read(move |tx| {
        let purse = store::cash::purse::find_fund_by_earmark(tx, cash.id, purpose)?.unwrap();
        Ok(store::cash::balance::load_current_balances(tx, cash.id)?.fund_balance(purse.id).as_i64())
    })
}

/// Shows the plan on 5 January, has it decided on the 15th, filed and signed.
fn decide(town: &Town, (plan, number): (&str, &str), body: &str, in_favour: usize) {
    crate::topic::make_topic(&committee(town), number);
    town.at("2027-01-05 9:00");
    let open_call = || committee(town).get(&format!("/meetings/new?matter={number}")).ok();
    assert!(
        open_call()
            .shows("refusal-sharing-not-shown")
            .forms()
            .iter()
            .all(|form| !form.action.starts_with("/meetings/new"))
    );
    show(town, plan);

    let call = open_call()
        .form("/meetings/new")
        .set("mode", &format!("{body}.person"))
        .set("convener", "collective_board")
        .set("notice_on", "2027-01-02")
        .set("held_on", "2027-01-15")
        .set("minute", "19:30")
        .set("venue", "村部");
    let call = call.set("accounts_on", "2027-01-02");
    call.clone().set("held_on", "2027-01-14").send().is(422).shows("refusal-sharing-too-early");
    let called = call.send().is(303);
    town.at("2027-01-15 19:30");
    let (who, meeting) = (committee(town), crate::meeting::address(&called));
    bodies::open(&who, &meeting);
    crate::room::come(&who, &meeting, in_favour);
    let motion = || motion_form(&who, &meeting, "collective_property").set("ballot_mode", "hands");
    let prepared = motion().value("text").unwrap().to_owned();
    for (text, why) in [
        ("同意公示的方案".to_owned(), "没有写方案的总数"),
        (format!("{prepared}外嫁女除外"), "方案以外的内容"),
        (format!("{prepared}分3元"), "写了3元"),
    ] {
        motion().set("text", &text).send().is(303).follow().says(why).form_ending("/withdraw").send().is(303);
    }
    motion().send().is(303).follow().shows("sharing-motion-adopts");
    bodies::count(&who, &meeting, [in_favour, 0, 0]).send().is(303);
    who.get(&format!("/m/{number}/resolve"))
        .ok()
        .form_ending("/resolve")
        .set("who_acts", "村委会")
        .set("deadline", "2027-03-01")
        .send()
        .is(303);
    let adopt = step(&who, plan, "adopt");
    let adopt_with_words = |text: String| {
        town.write(move |tx| {
            tx.execute("UPDATE resolution SET text = $2 WHERE county_id = $1", store::args![text.as_str()])?;
            Ok(tx.commit_unaudited(store::UnauditedWriteReason::Nothing, ()))
        });
        adopt.clone().set("resolution", &adopt.first("resolution")).send()
    };
    for text in [
        "今年先放着".to_owned(),
        prepared.replace("一共分", "修路用"),
        format!("不同意{prepared}"),
        format!("原来{prepared}，改成3元"),
    ] {
        adopt_with_words(text).is(422).shows("refusal-sharing-other-words");
    }
    adopt_with_words(prepared).is(303);
    motion().set("text", "春节前发完").send().is(303);
    let count = who
        .get(&format!("{meeting}/motions"))
        .forms()
        .into_iter()
        .rfind(|form| form.action.ends_with("/count"))
        .unwrap();
    count.set("in_favour", &in_favour.to_string()).set("against", "0").set("abstained", "0").send().is(303);
    let file = step(&town.staff(StaffRole::Township, town.township), plan, "file");
    file.send().is(422).says("春节前发完");
    file.tick("others", "1").send().is(303);
    let signing =
        step(&who, plan, "bill").send().is(303).follow().omits("sharing-send").shows("posting-caution-unposted");
    signing.open("/bills/{id}").shows("posting-caution-unposted").says("春节前发完");
    bill::sign(town, &signing.links("报账单和签字")[0]);
}

/// `author` lives in the household of line 2, which is booked as paid.
fn follow_complaints_to_the_line(town: &Town, plan: &str, author: civic::id::ResidentId) {
    let township = town.staff(StaffRole::Township, town.township);
    let resident = town.resident(author);
    let complain = |who: &str, words: &str| {
        let form = resident.get("/mine/shares").open("/need?at").form("/need");
        form.set("what", words).set("who", who).set("reply", "slip").send().is(303);

        let newest = crate::survey::ids(town, "SELECT id FROM need WHERE county_id = $1 ORDER BY id DESC")[0];
        town.wait_minutes(1);
        township.get(&format!("/complaints/{newest}")).ok().says(words)
    };

    complain("named", "干部态度不好").omits("sharing-complaint-title").hides("29,037.04");
    complain("surname", "分红数目不对").hides("29,037.04").hides("葛长2").open("/distributions/{id}/lines").ok();

    let case = complain("named", "去年的分紅没到账").says("2026年度收益分配，2号 葛长2 29,037.04元");
    let inquiry = crate::levy::form_of(case.click("2号 葛长2"), "dispute");
    assert_eq!(inquiry.value("numbers"), Some("2"));
    inquiry.send().is(303);
    township.get(&case.path).shows("payout-line-disputed");
    step(&township, plan, "dispute").set("numbers", "2").press("settled", "1").is(303);
}

#[test]
fn proceeds_are_split_to_the_fen_and_a_returned_transfer_stays_owed() {
    on_both(|town| {
        town.at("2027-01-02 9:00");
        let (cash, people) =
            (cash::opened(town, "400000"), bodies::people(town, town.hamlet, MembershipKind::Collective, 6));
        let (plan, number) = begin(town, cash, REGISTER, ("300000.01", "-20000"));
        plan_form(town, &plan, "196000.01").send().is(422).says("最多能分196,000元");
        plan_form(town, &plan, "196000").send().is(303);
        town.visitor().get(&plan).ok().hides("196,000");
        decide(town, (&plan, &number), "collective_assembly", 4);
        assert_eq!(balance(town, cash, FundPurpose::Reserve), 8_400_001);
        let who = committee(town);
        let file = who.get(&format!("{plan}/lines?bank=1&as=csv")).ok().html();
        let amounts: Vec<_> = file.lines().skip(1).map(|row| row.split(',').nth(3).unwrap()).collect();
        assert_eq!(amounts, ["14518.52", "29037.04", "36296.30", "43555.55", "72592.59"]);
        town.resident(people[1].1).get("/mine/data").ok().shows("holding-shares");
        town.resident(people[1].1)
            .get("/mine/shares")
            .says("29,037.04")
            .hides("14,518")
            .open("/need?at")
            .ok()
            .shows("sharing-objection-text");

        let send = |amount, reference| {
            step(&who, &plan, "send")
                .set("till", &cash.bank.to_string())
                .set("amount", amount)
                .set("reference", reference)
                .send()
        };

        // After a restore nothing leaves before a look at the bank.
        let opened_before = step(&who, &plan, "send").set("till", &cash.bank.to_string()).set("amount", "196000");
        crate::taken_back::declare_restore(town, &town.db, 300);
        opened_before.set("reference", "DF1").send().shows("refusal-bill-bank-unchecked");
        assert_ne!(who.get(&format!("{plan}/lines?bank=1&as=csv")).shows("refusal-bill-bank-unchecked").status, 200);
        who.get(&format!("{plan}/keep")).ok().omits("sharing-send").form_ending("/bank").send().is(303);

        let slips = who.get(&format!("{plan}/keep")).links_to("/bills/{id}/slips").remove(0);
        who.get(&slips).ok().says("葛长2");

        send("195000", "DF1").is(422).says("加起来是196,000元");
        send("196000", "DF1").is(303);
        let table = "序号,账号,金额,结果\n1,6222000011112222333,14518.52,成功\n2,,29037.04,成功\n3,,36296.30,成功\n4,,43555.55,不成功\n5,,72592.59,成功";
        let first = step(&who, &plan, "answer").first("batch");
        let answer = |table: &str| step(&who, &plan, "answer").set("batch", &first).set("table", table).send();
        answer(&table.replace("不成功", "处理中")).is(422).shows("table-ask-result");
        answer(table).is(303);
        answer(table).is(422).shows("refusal-announcement-same");
        assert_eq!(balance(town, cash, FundPurpose::Distribution), 4_355_555);
        town.visitor().get(&plan).says("152,444.45").hides("江远城").hides("葛长");
        let promise = crate::survey::ids(town, "SELECT id FROM promise WHERE county_id = $1")[0];
        let report = || who.get(&format!("/promises/{promise}/done")).ok();
        report().shows("sharing-not-paid").omits("promise-note");

        step(&who, &plan, "answer").set("numbers", "3").send().is(422).shows("refusal-sharing-confirmed");
        send("43555.55", "DF1").is(422);
        send("43555.55", "DF2").is(303);
        answer(table).is(422).shows("refusal-announcement-same");
        let last = step(&who, &plan, "answer");
        let batch = last.values("batch").into_iter().find(|it| *it != first).unwrap();
        last.clone().set("batch", batch).tick("others", "1").send().is(303).follow().shows("sharing-report-done");
        town.visitor().get(&format!("/m/{number}")).says("分红发完了：5户，196,000元").hides("一户说");
        assert_eq!(balance(town, cash, FundPurpose::Distribution), 0);
        report().form_ending("/done").set("note", "发了").send().is(303);
        who.get(&slips).is(303).follow().omits("bill-slips-print");
        follow_complaints_to_the_line(town, &plan, people[1].1);

        town.at("2027-02-02 9:00");
        let rows = "2027-01-15,,196000,204000,DF1\n2027-01-15,43555.55,,247555.55,TH1\n2027-01-15,,43555.55,204000,DF2";
        crate::cash_controls::send_statement(town, cash, "6688", rows).is(303).follow().omits("month-guess");
        committee(town).get(&crate::month_end::open_month(town, cash)).form_ending("/close").send().is(303);
        assert_eq!(town.tables_with("江远城"), ["holding.holder"]);
        assert!(town.tables_with("6222000011").is_empty() && town.tables_with("4200001950").is_empty());
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn representatives_decide_where_the_charter_says_so_and_cash_is_read_from_the_signed_sheet() {
    on_both(|town| {
        town.at("2027-01-02 9:00");
        let (cash, _) = cash::scene(town);
        let names = (1..=31).map(|n| format!("葛长{n}")).collect::<Vec<_>>().join("\n");
        let list = |kind| {
            committee(town)
                .get(&format!("/roll/members?village=429990101201&as={kind}"))
                .form("/roll/members")
                .set("people", &names)
        };
        list("collective").tick("strangers", "1").send().is(303);
        list("collective_rep").send().is(303);
        import_form(town, cash, REGISTER).set("ground", "成员代表大会决议").send().is(422).shows("shares-not-by-reps");
        let (plan, number) = begin(town, cash, REGISTER, ("9000", "0"));
        plan_form(town, &plan, "100").set("base", "share").set("charter", "第十八条").send().is(303);
        decide(town, (&plan, &number), "collective_rep_meeting", 21);
        let (who, photos) = (committee(town), format!("{plan}/photos"));
        let photo = pile::print(town, &who, &format!("{plan}/signatures"))[0].photo(&pile::signed(&[0, 2]), 1);
        let confirm = pile::send(&who, &photos, &photo)
            .is(303)
            .follow()
            .click("第1页")
            .says("2户，350元")
            .form_ending("/confirm");
        confirm.send().is(422).says("取现");
        let draw = crate::cash_controls::enter(&who, cash, "tills").set("amount", "1350");
        let purse = draw.values("purse").into_iter().find(|it| it.starts_with("distribution")).unwrap();
        draw.clone().set("purse", purse).send().is(303);
        confirm.send().is(303);
        assert_eq!(balance(town, cash, FundPurpose::Distribution), 100_000);
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
#[ignore = "ci: needs fonts"]
fn only_own_free_money_is_shared_and_a_changed_figure_is_shown_anew() {
    on_both(|town| {
        let cash = cash::opened(town, "120000");
        cash.put_in(town, FundPurpose::Public(None), "230000");
        cash.put_in(town, FundPurpose::Land, "150000");
        bill::approved(town, cash.id, "", bill::own(town, cash), "15000");
        for (old, new, why) in [
            ("13.5", "14", "合计不对"),
            ("002", "1", "写过了"),
            ("2.5", "2.505", "不是股数"),
            ("葛长1", "葛长1（已故）", "可能不该算"),
        ] {
            import_form(town, cash, &REGISTER.replace(old, new)).send().is(422).says(why);
        }
        let (plan, number) = begin(town, cash, REGISTER, ("200000", "0"));
        plan_form(town, &plan, "140000").send().is(422).says("只够分45,000元，还差95,000元");
        plan_form(town, &plan, "45000").send().is(303);
        show(town, &plan);
        committee(town).get(&format!("/meetings/new?matter={number}")).ok().says("请先登记成员");
        assert!(town.visitor().get(&plan).says("45,000").click("打印张贴").bytes.starts_with(b"%PDF"));
        plan_form(town, &plan, "44000").send().is(303);
        town.visitor().get(&plan).says("还在拟").hides("44,000");
        import_form(town, cash, &REGISTER.replace("江远城", "柳村官"))
            .send()
            .ok()
            .form_ending("/import")
            .send()
            .is(303);
        town.staff(StaffRole::Supervision, town.village)
            .get(&format!("{plan}/keep"))
            .says("改过1本股权证，最近一次是2026年4月12日");
    });
}

#[test]
fn a_scheme_pays_for_last_years_upkeep_into_the_facilitys_purse() {
    on_both(|town| {
        let (cash, (_, facility)) = (cash::opened(town, "0"), crate::manage::old(town));
        let purse =
            FundPurpose::Upkeep(crate::survey::ids(town, "SELECT id FROM facility WHERE county_id = $1")[0].into());
        cash.put_in(town, purse, "800");
        let payment = cash.book(town, purse, yuan("800"), CashCategory::Works, MovementCauseKind::Bill);
        crate::overlay::adopt(&crate::overlay::form(
            town,
            "/overlays/award",
            &[("base", "upkeep_cost"), ("scheme", "管护奖补"), ("rate", "50"), ("approval", "either")],
        ));
        town.at("2027-01-05 9:00");
        let who = committee(town);
        let award = bill::sent(
            &who.get(&format!("{facility}/upkeep")).open("/f/{number}/award").says("奖补400元").form_ending("/award"),
        );
        town.staff(StaffRole::Township, town.township)
            .get(&award)
            .form_ending("/decide")
            .press("step", "approve")
            .is(303);
        crate::cash_controls::enter(&who, cash, "refund")
            .set("corrects", &payment.number.to_string())
            .set("amount", "200")
            .set("words", "退货")
            .send()
            .is(303);
        let form =
            who.get(&award).says("奖补300元").form_ending("/receive").set("day", "2027-01-05").set("reference", "JB1");
        form.clone().set("amount", "301").send().is(422);
        form.set("amount", "300").send().is(303);
        assert_eq!(balance(town, cash, purse), 50_000);
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn only_the_township_ends_its_inquiry() {
    on_both(|town| {
        let (plan, _) = lay_sent_batch(town, cash::opened(town, "100"));
        let (who, township) = (committee(town), town.staff(StaffRole::Township, town.township));
        for (heading, cell) in
            [("备注", "已退汇"), ("备注", "待查"), ("附言", "已冲正"), ("附言", "退回"), ("退回标志", "是")]
        {
            step(&who, &plan, "answer")
                .set("table", &format!("序号,户名,金额,结果,{heading}\n1,甲一,1,成功,{cell}"))
                .send()
                .is(422)
                .says("要不要");
        }
        step(&who, &plan, "answer").tick("others", "1").send().is(303);
        step(&township, &plan, "dispute").set("numbers", "2").send().is(303);
        step(&who, &plan, "answer").set("numbers", "2").send().is(422).shows("payout-line-disputed");
        step(&township, &plan, "dispute")
            .set("numbers", "2")
            .press("settled", "missing")
            .is(303)
            .follow()
            .says("再补发");
        step(&who, &plan, "answer").set("numbers", "2").send().is(303).follow().omits("sharing-next-missing");
        let again = step(&who, &plan, "send");
        again
            .clone()
            .set("till", &again.first("till"))
            .set("amount", "1")
            .set("reference", "DF2")
            .send()
            .is(303)
            .follow()
            .omits("distribution-state-closed");
        step(&township, &plan, "dispute")
            .set("numbers", "2")
            .press("settled", "1")
            .is(303)
            .follow()
            .shows("distribution-state-closed");
    });
}

#[test]
fn a_column_that_a_new_register_lacks_changes_no_certificate() {
    on_both(|town| {
        let cash = cash::opened(town, "100");
        import_form(town, cash, "股权证号,户主,股数,人数\n1,甲一,1,4\n2,乙二,1,3")
            .send()
            .form_ending("/import")
            .send()
            .is(303);
        import_form(town, cash, "股权证号,户主,股数\n1,甲一,1\n2,乙二,2").send().says("原记录（1）");
        for heading in ["备注", "变动情况"] {
            let send =
                |remark| import_form(town, cash, &format!("股权证号,户主,股数,{heading}\n1,甲一,1,{remark}")).send();
            send("已退股").is(422).says("有备注：“已退股”");
            send("正常").omits("table-ask-remark");
        }
    });
}

#[test]
fn an_overturned_resolution_stops_a_payout_that_has_reached_nobody() {
    on_both(|town| {
        town.at("2027-01-02 9:00");
        let (cash, _) = (cash::opened(town, "20000"), bodies::people(town, town.hamlet, MembershipKind::Collective, 6));
        let (plan, number) = begin(town, cash, REGISTER, ("9000", "0"));
        plan_form(town, &plan, "1350").send().is(303);
        decide(town, (&plan, &number), "collective_assembly", 4);
        let (who, township, keep) =
            (committee(town), town.staff(StaffRole::Township, town.township), format!("{plan}/keep"));
        let resolution = crate::survey::ids(town, "SELECT id FROM resolution WHERE county_id = $1")[0];
        let posting = crate::resolution::post(&who, &format!("/r/{resolution}"), "2027-01-15");
        who.get(&keep).shows("posting-caution-open").open("/cashbooks/{id}/enter").ok();
        crate::resolution::object(&town.visitor(), &posting, "没有通知东头的人").is(303);
        who.get(&keep).shows("refusal-answer-none-yet");
        let answer = who
            .get(&posting)
            .open("/objections/{id}")
            .forms()
            .into_iter()
            .find(|form| form.action.starts_with("/objections/"))
            .unwrap();
        step(&who, &plan, "send")
            .set("till", &cash.bank.to_string())
            .set("amount", "1350")
            .set("reference", "DF1")
            .send()
            .is(303);
        answer.set("outcome", "to_meeting").set("answer", "再开一次会。").send().is(303);
        town.visitor().get(&plan).shows("sharing-stays-owed");
        step(&who, &plan, "answer").set("numbers", "1-5").send().is(303);
        who.get(&keep)
            .shows("sharing-next-annul")
            .omits("sharing-send")
            .open("/bills/{id}")
            .shows("resolution-overturned");
        who.get(&format!("{plan}/lines?bank=1&as=csv")).is(422);
        who.get(&format!("{plan}/signatures")).is(303);
        township.get("/work").shows("work-kind-distribution_dispute");
        let id = civic::id::BillId::from(crate::survey::ids(town, "SELECT id FROM bill WHERE county_id = $1")[0]);
        let today = town.today();
        let (signed, facing) = town.read(move |tx| {
            let one = tx.get(id)?;
            Ok((one.clone(), store::cash::bill::load_requirements(tx, &civic::rules::Rules::default(), &one, today)?))
        });
        assert_eq!(
            signed.check_approvable(&facing.review, facing.resolved),
            Err(civic::cash::bill::BillRefusal::ResolutionNotInForce)
        );
        step(&township, &plan, "annul").set("reason", "要重议").send().is(303);
        who.get(&keep).omits("sharing-send");
        assert_eq!(balance(town, cash, FundPurpose::Own), 2_000_000);
        assert_eq!(town.verify().problems, []);
    });
}

/// Answers the one open question about the bank's table.
fn answer_question(page: &crate::page::Page, value: &str) -> crate::page::Page {
    let form = page.form_ending("/answer");
    let is_open = |name: &&str| name.starts_with("ask-row-") && form.value(name).is_none_or(str::is_empty);
    form.clone().set(form.picked().into_iter().find(is_open).unwrap(), value).send()
}

#[test]
fn a_bank_that_numbers_its_rows_anew_returns_the_named_households_and_the_rest_is_asked() {
    on_both(|town| {
        let (plan, _) = lay_sent_batch(town, cash::opened(town, "100"));
        let who = committee(town);
        let send = |table: &str| step(&who, &plan, "answer").set("table", table).send();
        let list_owed = || {
            let file = who.get(&format!("{plan}/lines?bank=1&as=csv")).ok().html();
            file.lines().skip(1).map(|row| row.split(',').nth(1).unwrap()).collect::<Vec<_>>().join(" ")
        };

        send("序号,收款方名称,金额,处理结果\n1,丙三,1,失败\n2,*四,1,失败").is(303);
        assert_eq!(list_owed(), "丙三 丁四");

        for name in ["路人", "*五", "*五*"] {
            send(&format!("序号,户名,金额,结果\n1,{name},1,失败")).is(422).shows("table-ask-payee");
        }
        let nameless = send("序号,金额,结果\n1,1,失败").is(422).says("照序号是甲一");
        answer_question(&answer_question(&nameless, "other").is(422), "2").is(303);
        assert_eq!(list_owed(), "乙二 丙三 丁四");

        answer_question(&send("序号,户名,金额,结果\n1,甲一,1,S").is(422), "paid").is(303);
        send("序号,户名,金额,结果\n1,甲一,1,成功").is(422).shows("refusal-announcement-same");

        // The empty account in C2 has the format of the name beside it.
        let workbook = who.get(&format!("{plan}/lines?bank=1&as=xlsx")).ok().bytes.to_vec();
        let mut workbook = zip::ZipArchive::new(std::io::Cursor::new(workbook)).unwrap();
        let sheet = std::io::read_to_string(workbook.by_name("xl/worksheets/sheet1.xml").unwrap()).unwrap();
        let style = |cell: &str| sheet.split_once(&format!("r=\"{cell}\" s=\"")).unwrap().1.split('"').next();
        assert_eq!(style("C2"), style("B2"));
    });
}

#[test]
fn a_begun_dividend_waits_for_the_townships_word_after_an_overturn() {
    on_both(|town| {
        town.at("2027-01-02 9:00");
        let cash = cash::opened(town, "20000");
        bodies::people(town, town.hamlet, MembershipKind::Collective, 6);
        let (plan, number) = begin(town, cash, REGISTER, ("9000", "0"));
        plan_form(town, &plan, "1350").send().is(303);
        decide(town, (&plan, &number), "collective_assembly", 4);
        let who = committee(town);
        let resolution = crate::survey::ids(town, "SELECT id FROM resolution WHERE county_id = $1")[0];
        let posting = crate::resolution::post(&who, &format!("/r/{resolution}"), "2027-01-15");

        let id = civic::id::DistributionId::parse(plan.trim_start_matches("/distributions/")).unwrap();
        let lines = town.read(move |tx| tx.get(id)).lines;
        let [first, second] = [1, 2].map(|n: usize| {
            let form = step(&who, &plan, "send").set("till", &cash.bank.to_string()).set("numbers", &n.to_string());
            form.set("amount", &lines[n - 1].amount.to_string()).set("reference", &format!("DF{n}"))
        });
        first.send().is(303);
        crate::wind_up::uphold(town, &posting);

        second.send().is(422).shows("sharing-next-ask-township");
        crate::wind_up::rule(town, "hold");
        second.send().is(422);
        who.get(&format!("{plan}/lines?bank=1&as=csv")).is(422);
        crate::wind_up::rule(town, "pay");
        second.send().is(303);
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn an_unpaid_line_passes_to_an_heir_and_a_mover_keeps_the_line_of_the_key_day() {
    on_both(|town| {
        town.at("2027-01-02 9:00");
        let cash = cash::opened(town, "400000");
        let people = bodies::people(town, town.hamlet, MembershipKind::Collective, 6);
        let (plan, number) = begin(town, cash, REGISTER, ("300000.01", "-20000"));
        plan_form(town, &plan, "196000").send().is(303);
        decide(town, (&plan, &number), "collective_assembly", 4);

        let heir = || step(&town.staff(StaffRole::Township, town.township), &plan, "heir").set("numbers", "4");
        heir().tick("paper", "1").send().is(422).shows("refusal-sharing-no-heir");
        let register = import_form(town, cash, &REGISTER.replace("江远城", "江小城"))
            .set("from", "2027-01-15")
            .set("ground", "继承公证书");
        register.send().ok().form_ending("/import").send().is(303);
        let township = town.staff(StaffRole::Township, town.township);
        crate::wind_up::take_task(&township, "distribution_heir").shows("sharing-heir");
        heir().send().is(422).says("继承证明");
        heir().tick("paper", "1").send().is(303);
        assert!(crate::wind_up::list_tasks(&township, "distribution_heir").is_empty());
        committee(town).get(&format!("{plan}/lines?bank=1&as=csv")).says("江小城").says("43555.55").hides("江远城");

        let home = people[0].0;
        let form =
            committee(town).get(&format!("/roll/person/{}", people[1].1)).form_ending("/move").set("day", "2027-01-15");
        form.set("place", &town.hamlet.to_string()).set("to", &town.read(move |tx| tx.get(home)).label).send().is(303);
        town.resident(people[1].1).get("/mine/shares").says("29,037.04").hides("14,518");

        let bank_file = || committee(town).get(&format!("{plan}/lines?bank=1&as=csv"));
        bank_file().omits("sharing-holder-gone");
        let death = committee(town).get(&format!("/roll/person/{}", people[2].1)).form_ending("/leave");
        death.set("why", "died").set("until", "2027-01-15").send().is(303);
        bank_file().says("葛长3,持证人已不在户册上");
        assert_eq!(town.verify().problems, []);
    });
}
