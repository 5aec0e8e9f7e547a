//! Awards over HTTP: reckoned for everybody, claimed from the books, approved and confirmed by second persons, paid outside.

use crate::acceptance::{finished, form, said};
use crate::cash;
use crate::contribution::entered;
use crate::page::{Form, Visitor};
use crate::town::{Town, on_both};
use civic::build::award::AwardInputs;
use civic::build::claim::{Claim, ClaimState, PaymentForm, PaymentKind, create_payment};
use civic::build::contribution::ReceivingAccountKind;
use civic::cash::purse::FundPurpose;
use civic::id::ProjectId;
use civic::money::Fen;
use civic::people::standing::StaffRole;
use civic::record::AuditVerb;
use civic::rules::RuleRef;

/// A claim that an office approved, with a payment that waits; its path.
pub fn laid(town: &Town, project: &str) -> String {
    let project = ProjectId::parse(project.trim_start_matches("/projects/")).unwrap();
    let (now, today, ids, village) = (town.now(), town.today(), (town.id(), town.id()), town.village);
    let officer = town.staff_account(StaffRole::Township, town.township);
    town.deed(move |deed| {
        let read = deed.get(project)?;
        let one = Claim {
            id: ids.0,
            project,
            matter: read.matter,
            village,
            scheme: RuleRef { pack: "demo-county".into(), version: 1, id: "X-award".into(), digest: [7; 32] },
            claimed_on: today,
            known: AwardInputs {
                cash: Fen::new(7_500_000),
                planned: read.budget.total_money(),
                ..AwardInputs::default()
            },
            base: Fen::new(7_500_000),
            award: Fen::new(7_500_000),
            settled: None,
            provisional: false,
            account: ReceivingAccountKind::Collective,
            account_name: "竹溪村集体".into(),
            state: ClaimState::Approved,
            entered_by: None,
            township_first: false,
            review: None,
            decided_by: Some((officer, StaffRole::Township)),
            decided_on: Some(today),
            reason: None,
            recorded_at: now,
            version: 1,
        };
        deed.insert(&one, AuditVerb::Create)?;
        let form = PaymentForm {
            kind: PaymentKind::Paid,
            amount: "1000",
            day: Some(today),
            office: "镇财政所",
            voucher: "记账1号",
            corrects: None,
            reason: "",
        };
        let payment = create_payment(&one, &form, &[], one.award, (ids.1, None, now, today)).unwrap();
        deed.insert(&payment, AuditVerb::Create)?;
        Ok(format!("/claims/{}", one.id))
    })
}

/// A note of the diary, the acceptance confirmed, and so much cash of residents in the book.
pub fn accepted(who: &Visitor, supervision: &Visitor, project: &str, yuan: &str) {
    let diary = who.get(&format!("{project}/works/new")).ok().form_ending("/works/new");
    diary.set("progress", "路面浇完").send().is(303);
    let contribution = entered(who, project, yuan);
    supervision.get(&contribution).ok().form_ending("/confirm").send().is(303);
    said(form(who, project)).set("verdict", "pass").send().is(303);
    supervision.get(&format!("{project}/acceptance")).ok().form_ending("/confirm").send().is(303);
}

/// Claims by the demo's scheme; the path of the claim.
pub fn claimed(who: &Visitor, project: &str) -> String {
    let form = who.get(&format!("{project}/award")).ok().open("/projects/{id}/award/claim").ok().form_ending("/claim");
    let form = form.set("account", "collective").set("account_name", "竹溪村集体经济组织");
    form.send().is(303).location().to_owned()
}

/// The form for what was paid.
pub fn paying(officer: &Visitor, claim: &str, yuan: &str) -> Form {
    let form = officer.get(&format!("{claim}/pay")).ok().form_ending("/pay");
    form.set("amount", yuan).set("office", "官桥镇财政所").set("voucher", "2026年7月记账12号")
}

#[test]
fn an_award_is_reckoned_for_everybody_with_its_numbers_and_says_what_is_missing() {
    on_both(|town| {
        let (who, supervision, _, project) = finished(town);
        let page = format!("{project}/award");
        let anybody = town.visitor();
        // Built, but nothing was given, accepted or written in the diary.
        let shown = anybody
            .get(&page)
            .ok()
            .says("缺少数据：村民自筹")
            .shows("award-gaps")
            .shows("award-requirement-acceptance");
        shown.shows("award-requirement-diary").says("演示用，编的").shows("award-no-money-here");
        who.get(&page).ok().omits("claim-by-this");
        let form = who.get(&format!("{page}/claim?scheme=demo-county/1/X-award")).ok().form_ending("/claim");
        form.send().is(422).shows("refusal-claim-self-raised");
        accepted(&who, &supervision, &project, "75000");
        let shown = anybody
            .get(&page)
            .ok()
            .says("按这个办法可奖补73,000.50元")
            .says("村民自筹：75,000元")
            .says("75,000元，全额计入");
        let shown = shown.says("造价148,000.50元 − 其他资金75,000元，最多奖73,000.50元");
        let shown = shown.says("奖补 = 75,000元，200,000元，300,000元，73,000.50元中的最小值 = 73,000.50元");
        // Three tenths, thirteen twentieths and one twentieth are the whole, to the last fen.
        shown.says("21,900.15元").says("47,450.33元").says("3,650.02元").shows("award-ready").omits("award-gaps");
        // Schemes of other places are examples until a county takes them into force, each with its base.
        anybody.get("/rules/award-schemes").ok().says("按村民自筹计算").says("投工每个工日折30元").says("每人25元");
        town.activate("award-schemes", 1, town.township, "2026-01-01");
        anybody.get(&page).ok().says("核定的造价：148,000.50元").says("缺少数据：一事一议筹资筹劳总额");
        // The roll says how many people there are, whatever the address says.
        let home = town.household(town.hamlet, "西巷9号");
        for name in ["柳西一", "柳西二", "柳西三"] {
            town.villager(town.hamlet, home, name);
        }
        let shown = who.get(&format!("{page}?people=99999")).ok().says("3人，每人25元").says("按这个办法可奖补75元");
        // Two rules of one document are shares of one award. Any other scheme stays out.
        let links = shown.links("按这个办法申报");
        let claim = |id: &str| {
            let form = who.get(links.iter().find(|link| link.ends_with(id)).unwrap()).ok().form_ending("/claim");
            form.set("account", "collective").set("account_name", "竹溪村集体").send()
        };
        claim("R-A-3-above").is(303);
        claim("R-A-3-town").is(303).follow().ok().says("减：奖补“庐江县某镇2009年办法”").says("减：村民");
        claim("X-award").is(422).shows("refusal-claim-apart");
        who.get(&page).ok().shows("refusal-claim-apart").omits("claim-by-this");
        assert!(town.verify().problems.is_empty());
    });
}

#[test]
fn anybody_reckons_with_the_schemes_of_the_county_without_a_sign_in() {
    on_both(|town| {
        let anybody = town.visitor();
        let page =
            anybody.get("/awards").ok().says("演示〔2026〕1号").says("每个项目最多200,000元").omits("award-would");
        let form = page.form("/awards#schemes");
        let asked = "/awards?cash=250000&cost=500000&planned=520000&came=35&roll=48&content=9&asked=9";
        let shown = anybody.get(asked).ok().says("按这个办法可奖补200,000元").says("250,000元，全额计入");
        shown.says("每个项目最多200,000元").says("受访不少于10人").shows("award-asks");
        anybody.get("/awards?cash=200000&cost=6000").ok().says("按这个办法可奖补0元");
        anybody.get("/awards?cash=5万&other=1万&planned=150000&came=35&roll=48").ok().says("还需自筹20,000元");
        anybody.get("/awards?cash=many").ok().shows("award-no-money");
        assert!(form.asks().contains(&"cash"));
    });
}

#[test]
fn an_award_is_claimed_from_the_books_approved_by_another_and_paid_outside() {
    on_both(|town| {
        let (who, supervision, number, project) = finished(town);
        let (officer, anybody) = (town.staff(StaffRole::Township, town.township), town.visitor());
        accepted(&who, &supervision, &project, "60000");
        town.at("2026-07-01 9:00");
        let new = who
            .get(&format!("{project}/award"))
            .ok()
            .open("/projects/{id}/award/claim")
            .ok()
            .says("60,000元，全额计入");
        let new = new.form_ending("/claim");
        new.clone().forge("account", "").send().is(422).says("请选择一项");
        let person = new.set("account", "collective").set("account_name", "6222021234567890");
        person.send().is(422).says("账号");
        let claim = claimed(&who, &project);
        anybody.get(&claim).ok().says("申报奖补60,000元：待审批").says("60,000元，全额计入").says("竹溪村集体经济组织");
        officer.get("/work").ok().shows("work-kind-claim_decide").links("西巷水泥路");
        // A scheme gives once, and who claimed sees no button to approve.
        who.get(&format!("{project}/award")).ok().omits("claim-by-this");
        who.get(&claim).ok().omits("claim-note");
        // A refusal says why, and it can be claimed again.
        officer.get(&claim).ok().form_ending("/refuse").send().is(422).says("请填写这一项");
        officer.get(&claim).ok().form_ending("/refuse").set("reason", "缺一张收据的复印件").send().is(303);
        anybody.get(&claim).ok().shows("claim-state-refused").says("缺一张收据的复印件");
        let claim = claimed(&who, &project);
        officer.get(&claim).ok().form_ending("/approve").send().is(303);

        // 95 of 100 are due at once; five are held back for a year.
        town.at("2026-07-03 9:00");
        let form = officer.get(&format!("{claim}/pay")).ok().says("现在最多还可以拨付57,000元").form_ending("/pay");
        form.set("kind", "paid").set("amount", "").send().is(422).says("请填写这一项");
        paying(&officer, &claim, "60,000").send().is(422).says("现在最多还可以拨57,000元");
        paying(&officer, &claim, "60,000.01").send().is(422).says("最多还有60,000元");
        let first = paying(&officer, &claim, "18000");
        let sent = first.send().is(303);
        assert_eq!(first.send().is(303).location(), sent.location(), "the same form once more has no second effect");
        supervision.get("/work").ok().shows("work-kind-payment_confirm");
        // What nobody saw on the account counts for nothing.
        anybody.get(&claim).ok().shows("payment-state-entered").shows("award-no-money-here");
        anybody.get(&project).ok().omits("project-award-paid");
        supervision.get(&claim).ok().form_ending("/confirm").send().is(303);
        anybody.get(&project).ok().says("奖补已经到账18,000元");
        // One that did not arrive is disputed, and takes no room then.
        paying(&officer, &claim, "39000").send().is(303);
        let dispute = || supervision.get(&claim).ok().form_ending("/dispute").set("position", "2");
        dispute().send().is(422).says("请填写这一项");
        dispute().set("because", "账上没有这一笔").send().is(303);
        anybody.get(&claim).ok().says("账上没有这一笔").says("未到账");
        // A wrong entry is put right by a further one; both stay.
        let back = paying(&officer, &claim, "500").set("kind", "back").set("corrects", "1");
        back.send().is(422).says("请填写这一项");
        back.set("reason", "多记了500元").send().is(303);
        supervision.get(&claim).ok().form_ending("/confirm").send().is(303);
        anybody.get(&claim).ok().says("18,000").says("-500").says("多记了500元");
        anybody.get(&project).ok().says("奖补已经到账17,500元");
        paying(&officer, &claim, "39500").send().is(303);
        paying(&officer, &claim, "0.01").send().is(422).says("现在最多还可以拨0元");
        // A year after the acceptance what was held back is due.
        town.at("2027-06-23 9:00");
        let officer = town.staff(StaffRole::County, town.root);
        paying(&officer, &claim, "3000").send().is(303);
        let chain = anybody.get(&format!("/m/{number}")).ok().shows("claim-say-approved").shows("payment-say");
        chain.shows("payment-say-back");
        assert!(town.verify().problems.is_empty());
    });
}

#[test]
fn what_a_village_has_of_a_scheme_this_year_is_taken_off_the_next_claim() {
    on_both(|town| {
        let (who, supervision, _, project) = finished(town);
        accepted(&who, &supervision, &project, "70000");
        // The village has 300,000 in a year; a claim that waits counts.
        let claim = claimed(&who, &project);
        town.visitor().get(&claim).ok().says("申报奖补70,000元");
        town.visitor().get(&format!("{project}/award")).ok().says("这个村今年还剩230,000元");
        town.at("2027-01-02 9:00");
        town.visitor().get(&format!("{project}/award")).ok().says("这个村今年还剩300,000元");
    });
}

#[test]
fn where_a_scheme_asks_for_two_offices_the_township_looks_first_and_the_county_decides() {
    on_both(|town| {
        let (who, supervision, number, project) = finished(town);
        let (township, county) =
            (town.staff(StaffRole::Township, town.township), town.staff(StaffRole::County, town.root));
        let anybody = town.visitor();
        accepted(&who, &supervision, &project, "75000");
        town.activate("award-schemes", 1, town.root, "2026-01-01");
        anybody.get("/awards").ok().shows("award-township-first");
        let links = who.get(&format!("{project}/award")).ok().links("按这个办法申报");
        let link = links.iter().find(|link| link.contains("R-A-11")).unwrap();
        let form = who.get(link).ok().form_ending("/claim").set("account", "collective");
        let claim = form.set("account_name", "竹溪村集体").send().is(303).location().to_owned();
        let asks = |visitor: &Visitor, end: &str| {
            visitor.get(&claim).ok().forms().iter().any(|form| form.action.ends_with(end))
        };
        township.get("/work").ok().shows("work-kind-claim_review");
        assert!(!asks(&township, "/approve") && !asks(&county, "/approve") && !asks(&county, "/review"));
        assert!(asks(&township, "/refuse") && asks(&county, "/refuse"));
        township.get(&claim).ok().form_ending("/review").set("note", "现场看过，账实相符").send().is(303);
        anybody.get(&claim).ok().shows("claim-state-reviewed").says("现场看过，账实相符");
        township.get("/work?tab=soon").ok().omits("work-kind-claim_review");
        county.get("/work").ok().shows("work-kind-claim_approve");
        assert!(!asks(&township, "/approve") && !asks(&township, "/refuse"));
        county.get(&claim).ok().form_ending("/approve").send().is(303);
        anybody.get(&claim).ok().shows("claim-state-approved");
        anybody.get(&format!("/m/{number}")).ok().shows("claim-say-reviewed").shows("claim-say-approved");
        assert!(town.verify().problems.is_empty());
    });
}

#[test]
fn a_bridged_road_gets_an_advance_and_pays_back_what_its_final_account_does_not_earn() {
    on_both(|town| {
        let (who, passed, project) = crate::project::building(town);
        let book = cash::opened(town, "60000");
        book.take_in(town, &project);
        let (id, anybody, page) = (cash::project_id(&project), town.visitor(), format!("{project}/award"));
        let (supervision, officer) =
            (town.staff(StaffRole::Supervision, town.village), town.staff(StaffRole::Township, town.township));
        supervision.get(&entered(&who, &project, "55000")).ok().form_ending("/confirm").send().is(303);
        anybody.get(&project).ok().says("还需自筹20,000元").says("奖补估计有75,000元");

        // Bills of 75,000 are due before the award, and the village has 60,000.
        let bridge = who.get(&page).ok().open("/projects/{id}/bridge").ok().form_ending("/bridge");
        bridge.clone().set("amount", "6万").forge("resolution", "").send().is(422).shows("refusal-bridge-resolution");
        let bridge = bridge.set("resolution", &town.read(move |tx| tx.get(id)).resolution.unwrap().to_string());
        bridge.clone().set("amount", "75000").send().is(422).says("最多能垫付60,000元").says("差的15,000元不能借");
        bridge.set("amount", "1000").send().is(303);
        who.get(&format!("{project}/bridge")).ok().says("归还未使用的1,000元").form_ending("/repay").send().is(303);
        let bridge = who.get(&format!("{project}/bridge")).ok().form_ending("/bridge").set("amount", "6万");
        let bridge = bridge.set("resolution", &town.read(move |tx| tx.get(id)).resolution.unwrap().to_string());
        assert_eq!(bridge.send().is(303).location(), bridge.send().is(303).location());
        anybody.get(&page).ok().says("村里还垫着60,000元").open("/r/{id}").ok();
        book.pay(town, FundPurpose::Award(id), "60000");

        // The advance rests on the budget, and repays the bridge as it arrives.
        let claim = claimed(&who, &project);
        officer
            .get(&claim)
            .ok()
            .shows("claim-provisional")
            .shows("award-sources-room")
            .form_ending("/approve")
            .send()
            .is(303);
        paying(&officer, &claim, "22500.01").send().is(422).says("现在最多还可以拨22,500元");
        let arrives = |form: Form| {
            form.send().is(303);
            supervision.get(&claim).ok().form_ending("/confirm").send().is(303);
        };
        arrives(paying(&officer, &claim, "22500"));
        assert_eq!(book.free(town, FundPurpose::Own), cash::yuan("22500"));

        town.at("2026-05-06 15:00");
        who.get(&format!("{project}/state")).ok().form_ending("/built").set("day", "2026-05-06").send().is(303);
        accepted(&who, &supervision, &project, "20000");
        let purse = |earmark: FundPurpose| {
            town.read(move |tx| store::cash::purse::find_fund_by_earmark(tx, book.id, earmark)).unwrap().id
        };
        crate::bill::paid(town, book.id, &format!("project={id}&line=混凝土"), purse(FundPurpose::Gifts(id)), "75000");
        let listed = |one: &Visitor, work: &str| one.get("/work?tab=soon").ok().text().contains(work);
        assert!(listed(&officer, "清算奖补"));
        let settle = officer.get(&claim).ok().says("按今天的数据，奖补为73,000.50元").form_ending("/settle");
        settle.send().is(303).follow().ok().says("清算后是73,000.50元");
        assert!(!listed(&officer, "清算奖补"));
        arrives(paying(&officer, &claim, "46000"));
        anybody.get(&page).ok().shows("bridge-all-repaid");

        // The movements say 135,000, so 60,000 of the 68,500 stay.
        let new = who
            .get(&format!("{project}/account/new"))
            .ok()
            .says("资金账上一共付了135,000元")
            .shows("final-account-below-acceptance");
        let new = new.form_ending("/account/new");
        assert!(!new.asks().contains(&"amount-1") && !new.asks().contains(&"voucher-1"));
        new.send().is(303);
        let open = crate::bill::approved(town, book.id, &format!("project={id}"), purse(FundPurpose::Award(id)), "100");
        supervision.get(&format!("{project}/account")).ok().says("还有1张报账单没有付").omits("final-account-check");
        who.get(&app::cash::bill::bill_url(open)).ok().form_ending("/withdraw").set("reason", "不买了").send().is(303);
        let account =
            supervision.get(&format!("{project}/account")).ok().shows("final-account-unassigned").says("变成60,000元");
        account.form_ending("/check").send().is(303);
        anybody.get(&claim).ok().says("清算后是60,000元").says("多拨了8,500元，应当退回");
        assert!(listed(&officer, "收回多拨的奖补"));
        paying(&officer, &claim, "0.01").set("kind", "paid").send().is(422).says("最多还有0元");
        arrives(paying(&officer, &claim, "8500").set("corrects", "2").set("reason", "决算比预算少"));
        assert!(!listed(&officer, "收回多拨的奖补"));
        assert_eq!(book.free(town, FundPurpose::Own), cash::yuan("60000"));
        assert_eq!(book.balances(town).total(), cash::yuan("60000"));
        let auditor = town.staff(StaffRole::Auditor, town.root);
        let found = crate::dossier::check(&crate::dossier::taken(town, &auditor, &passed.number));
        assert_eq!(found.report.faults, []);
        assert_eq!(found.report.results, 4, "the vote, the claim and two settlements were reckoned again");
        assert!(town.verify().problems.is_empty());
    });
}
