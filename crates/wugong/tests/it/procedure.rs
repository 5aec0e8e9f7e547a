//! The procedure of a project: its sum is bound to its resolution, and its size brings in township, county, offers and a contract.

use crate::page::{Form, Page, Visitor};
use crate::passed::Passed;
use crate::project::{disclosed, draft, line, publish, resolved, said, source};
use crate::resolution::{committee, post};
use crate::town::{Town, on_both};
use civic::build::procedure::RequiredProcedureSteps;
use civic::build::procedure::appraisal::AppraisalRequest;
use civic::id::ProjectId;
use civic::money::Fen;
use civic::people::standing::StaffRole;
use civic::rules::{DecisionBody, RuleRef, ValueWithRuleRef};

const RULES: &str = "/overlays/thresholds";

fn thresholds(town: &Town, typed: &[(&str, &str)]) -> Form {
    let form = town.staff(StaffRole::County, town.root).get(RULES).ok().form(RULES).set("source", "嘉农办〔2026〕3号");
    typed.iter().fold(form, |form, (name, value)| form.set(name, value))
}

/// The county adopts thresholds through its form.
pub fn adopt(town: &Town, typed: &[(&str, &str)]) {
    thresholds(town, typed).send().ok().form(RULES).press("step", "adopt").is(303);
}

/// A rule that no pack holds, for rows that a story lays down directly.
pub fn made_up() -> RuleRef {
    RuleRef { pack: "demo-thresholds".into(), version: 1, id: "X-thresholds".into(), digest: [7; 32] }
}

fn form(who: &Visitor, project: &str, end: &str) -> Form {
    who.get(&format!("{project}/procedure")).ok().form_ending(end)
}

fn offer(who: &Visitor, project: &str, bidder: &str, price: &str) -> Form {
    form(who, project, "/offer").set("bidder", bidder).set("price", price).set("days", "30").set("warranty", "12")
}

fn choice(who: &Visitor, project: &str, offer: &str) -> Form {
    form(who, project, "/choose").set("offer", offer).set("why", "保修长，工期短").set("chosen_by", "村两委")
}

/// Pages that hold every form of a procedure. `plan` publishes a project.
pub fn every_form(town: &Town, plan: &dyn Fn() -> String) -> Vec<Page> {
    let (who, township) = (committee(town), town.staff(StaffRole::Township, town.township));
    let opened = |least: u16, asks: bool| {
        let path = plan();
        let id = ProjectId::parse(path.trim_start_matches("/projects/")).unwrap();
        town.deed(move |deed| {
            let request =
                AppraisalRequest { sum: Fen::new(15_000_000), needs_county: true, rule: made_up(), reason: None };
            let due = RequiredProcedureSteps {
                appraisal: asks.then_some(request),
                tender: Some(ValueWithRuleRef { value: least, rule: made_up() }),
            };
            let project = deed.get(id)?;
            store::build::procedure::create_required_steps(deed, &project, due)
        });
        offer(&who, &path, "甲队", "14万").send().is(303);
        path
    };
    let (enough, few, chosen) = (opened(1, true), opened(9, true), opened(1, false));
    form(&township, &enough, "/review").press("verdict", "agree").is(303);
    choice(&who, &chosen, "1").send().is(303);
    let county = town.staff(StaffRole::County, town.root);
    let pages = [(&county, &enough), (&township, &few), (&who, &chosen), (&who, &enough)];
    pages.iter().map(|(reader, path)| reader.get(&format!("{path}/procedure")).ok()).collect()
}

/// The form of a new project with one line and one source of `yuan`.
fn costing(who: &Visitor, number: &str, title: &str, yuan: &str) -> Form {
    let form = said(who.get(&format!("/m/{number}/project")).ok().form_ending("/project")).set("title", title);
    source(line(form, 1, "材料", "money", yuan), 1, "collective", "", yuan, "")
}

fn kept(form: &Form) -> String {
    form.send().is(303).location().split('?').next().unwrap().to_owned()
}

fn raise(who: &Visitor, project: &str, field: &str, yuan: &str) -> Page {
    let form = who.get(&format!("{project}/change")).ok().form_ending("/change");
    form.set("reason", "加长").set("approved_by", "理事会").set(field, yuan).send()
}

fn resolve(who: &Visitor, passed: &Passed, sum: &str) -> Page {
    let form = who.get(&format!("/m/{}/resolve", passed.number)).ok().form_ending("/resolve");
    form.set("who_acts", "村委会").set("sum", sum).send()
}

#[test]
fn a_phase_two_of_nine_million_needs_a_new_decision_that_hangs_on_the_board() {
    on_both(|town| {
        town.at("2026-04-12 21:00");
        let (passed, who, anybody) = (
            town.passed_in_words(DecisionBody::GroupMeeting, "2026-04-12", 35, "修充电棚"),
            committee(town),
            town.visitor(),
        );
        resolve(&who, &passed, "很多").is(422).shows("resolve-sum-wrong");
        let first = resolve(&who, &passed, "").is(303);
        post(&who, first.location().split('?').next().unwrap(), "2026-04-12");
        who.get(&format!("/m/{}/project", passed.number)).ok().shows("procedure-limit-open").shows("procedure-no-rule");
        let shed = publish(&who, &kept(&costing(&who, &passed.number, "充电棚", "2万")));

        // Change orders add up, and a second project counts with them.
        raise(&who, &shed, "line-1-amount", "21500").is(303);
        raise(&who, &shed, "line-1-amount", "22000.01").is(422).says("大家同意的最多是22,000元");
        let phase = costing(&who, &passed.number, "充电棚二期", "900万");
        phase.clone().press("more", "outlook").ok().says("合起来要9,021,500元");
        let second = kept(&phase);
        let publishing = || who.get(&second).ok().form_ending("/publish").send();
        publishing().is(422).shows("refusal-procedure-above");
        anybody.get(&format!("{shed}/procedure")).ok().shows("limit-basis-first_budget").hides("二期");

        disclosed(town);
        crate::topic::make_topic(&who, &passed.number);
        let again = town.passed_too(&passed);
        let named = resolve(&who, &again, "905万").is(303);
        let resolution = named.location().split('?').next().unwrap();
        anybody.get(resolution).ok().says("9,050,000元");
        publishing().is(422);
        let posting = post(&who, resolution, "2026-04-29");
        anybody.get(&posting).ok().says("一共最多花9,050,000元");
        anybody.get(&format!("{posting}/print")).ok().says("9,050,000元");
        publishing().is(303);
        anybody.get(&format!("{shed}/procedure")).ok().shows("limit-basis-named").says("别的项目已经用了9,000,000元");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_large_project_waits_for_township_county_offers_and_contract() {
    on_both(|town| {
        let (who, passed) = resolved(town);
        thresholds(town, &[]).send().is(422).shows("thresholds-nothing");
        thresholds(town, &[("township", "5万"), ("county", "4万")]).send().is(422).shows("thresholds-disorder");
        adopt(
            town,
            &[("doorstep", "3000"), ("township", "5万"), ("tender", "10万"), ("county", "15万"), ("retention", "3")],
        );
        let (township, county) =
            (town.staff(StaffRole::Township, town.township), town.staff(StaffRole::County, town.root));
        let anybody = town.visitor();
        anybody.get("/rules").ok().says("150,000元起，乡镇审核以后县里批准");

        let edit = draft(&who, &passed.number, "嘉财农〔2026〕8号");
        who.get(&edit).ok().says("150,000元：要先等乡镇审核，再等县里批准").says("至少3家报价");
        let project = publish(&who, &edit);
        let (page, state) = (format!("{project}/procedure"), format!("{project}/state"));
        disclosed(town);
        let begin = || {
            let key = town.id::<()>().to_string();
            who.post(&format!("{project}/begin"), &[("csrf", &who.csrf()), ("form", &key), ("day", "2026-04-29")])
        };
        begin().is(422).shows("refusal-procedure-unapproved");

        // The county has no form before the township agrees, and a returned request is asked again.
        assert!(county.get(&page).ok().forms().iter().all(|form| !form.action.ends_with("/approve")));
        township.get("/work").ok().shows("work-kind-project_review");
        let stale = form(&township, &project, "/review");
        form(&township, &project, "/review").press("verdict", "return").is(422);
        form(&township, &project, "/review").set("opinion", "缺图纸").press("verdict", "return").is(303);
        form(&who, &project, "/appraisal")
            .set("sum", "300万")
            .set("reason", "图纸补上了")
            .send()
            .is(422)
            .shows("refusal-procedure-above");
        form(&who, &project, "/appraisal").set("reason", "图纸补上了").send().is(303);
        stale.press("verdict", "agree").is(422).shows("appraisal-state-returned");
        form(&township, &project, "/review").press("verdict", "agree").is(303);
        county.get("/work").ok().shows("work-kind-project_approve");
        form(&county, &project, "/approve").press("verdict", "agree").is(303);
        begin().is(422).shows("refusal-procedure-no-contract");

        // Offers stay sealed until the choice.
        let bad = offer(&who, &project, "宏达建筑队", "很多")
            .set("days", "0")
            .set("received_on", "2026-02-30")
            .send()
            .is(422);
        assert_eq!(bad.form_ending("/offer").value("bidder"), Some("宏达建筑队"));
        offer(&who, &project, "宏达建筑队", "14.6万").send().is(303);
        offer(&who, &project, "宏达 建筑队", "14万").send().is(422).shows("refusal-tender-twice");
        offer(&who, &project, "=周家施工队", "141,234").send().is(303);
        for path in [page.clone(), format!("/api/v1{page}"), format!("{page}?as=csv"), "/record".to_owned()] {
            let text = anybody.get(&path).ok().html();
            assert!(["周家", "141,234", "141234"].iter().all(|secret| !text.contains(secret)), "{path}");
        }
        township.get(&page).ok().says("141,234");
        offer(&who, &project, "路桥公司", "16万").send().is(303);
        choice(&who, &project, "3").send().is(422).shows("refusal-tender-above-budget");
        choice(&who, &project, "2").send().is(303);
        form(&who, &project, "/strike").set("struck_because", "不肯签").send().is(303);
        form(&township, &project, "/fewer").set("fewer", "全镇只有这几家").send().is(303);
        choice(&who, &project, "1").send().is(303);
        let contract = || form(&who, &project, "/sign").set("months", "12");
        contract().set("retention", "4380.01").send().is(422).says("质保金最多4,380元");
        contract().set("retention", "4380").send().is(303);
        let shown = anybody.get(&page).ok().says("和宏达建筑队签了合同，146,000元").says("已作废：不肯签");
        shown.says("缺图纸").shows("tender-fewer-allowed").says("4,380元，验收以后留12个月");
        who.get(&state).ok().form_ending("/begin").send().is(303);

        // During the works the offices approve first, and the budget never falls below the contract.
        raise(&who, &project, "line-1-amount", "11万").is(422).says("合同签的是146,000元");
        raise(&who, &project, "line-1-amount", "13万").is(422).shows("refusal-procedure-ask-first");
        form(&who, &project, "/appraisal").set("sum", "16万").set("reason", "加长").send().is(303);
        form(&township, &project, "/review").press("verdict", "agree").is(303);
        form(&county, &project, "/approve").press("verdict", "agree").is(303);
        let path = format!("{project}/change/import");
        let pasted = |table: &str| who.get(&path).ok().form(&path).set("table", table).send();
        let table = "变更项目\t原金额\t增减金额\n混凝土\t120,000\t+0.9万\n涵管\t\t1000\n";
        pasted(table).ok().form_ending("/change").set("reason", "加长").set("approved_by", "理事会").send().is(303);
        anybody.get(&project).ok().says("预算从150,000元改成160,000元").says("涵管").says("边沟");
        pasted(table).is(422).says("现在的预算是129,000");

        let path = format!("{project}/acceptance/import");
        let measured =
            who.get(&path).ok().form(&path).set("table", "名称\t实际数量\t实际金额\n边沟\t372米\t3.1万\n").send().ok();
        let filled = measured.form_ending("/acceptance/new");
        assert_eq!((filled.value("quantity-2"), filled.value("amount-2")), (Some("372米"), Some("31,000")));

        // The checker sees when the bills pass the contract less its retention. An order of the contract's own day adds nothing.
        let book = crate::cash::opened(town, "20万");
        let take_in =
            who.get(&format!("{}/keep", book.path())).form_ending("/projects").set("apart", "0").set("advanced", "0");
        take_in.send().is(422);
        take_in.set("amount", "1000").send().is(303);
        assert_eq!(book.balances(town).total(), crate::cash::yuan("20万"));
        let about = format!("project={}", crate::cash::project_id(&project));
        let to_stranger = |amount: &str| {
            let form = crate::bill::form(town, &who, book.id, &about, amount).set("payee", "丁建筑队");
            form.set("purse", &crate::bill::own(town, book).to_string()).set("witness", "任师傅")
        };
        to_stranger("41000").send().is(422).shows("refusal-bill-reserved-for-contractor").says("30,000元");

        // Each half fits, so the approval must add them up.
        let halves = ["16000", "15000"].map(|amount| crate::bill::sent(&to_stranger(amount)));
        crate::bill::sign(town, &halves[0]);
        crate::bill::step(&town.staff(StaffRole::Supervision, town.village), &halves[1], "check").send().is(303);
        let fields = [("csrf", &*township.csrf()), ("form", &town.id::<()>().to_string())];
        township.post(&format!("{}/approve", halves[1]), &fields).is(422).says("最多还能报14,000元");

        let bill = crate::bill::written(town, book, &about, "宏达建筑队", "141620.01");
        town.staff(StaffRole::Supervision, town.village)
            .get(&bill)
            .ok()
            .says("质保金4,380元还没到期")
            .says("最多付141,620元");

        // The same job under another matter, each part below the tender.
        let part = |title: &str| {
            let passed = town.passed(DecisionBody::GroupMeeting, "2026-04-29", 35);
            crate::resolution::resolve(&who, &passed);
            publish(&who, &kept(&costing(&who, &passed.number, title, "49999.99").set("spot", title)))
        };
        let first = part("东巷路一段");
        anybody.get(&first).ok().shows("procedure-plain").omits("procedure-split");
        who.get(&format!("{first}/procedure")).ok().omits("appraisal-ask-larger");
        who.get(&page).ok().shows("appraisal-ask");
        part("东巷路二段");
        anybody.get(&first).ok().says("合起来是99,999.98元");

        // After the acceptance the retention is a debt of the book.
        crate::bill::sign(town, &bill);
        crate::bill::step(&who, &bill, "pay").set("amount", "141620").set("reference", "ZZ1").send().is(303);
        town.at("2026-06-22 10:00");
        let (who, supervisor) = (committee(town), town.staff(StaffRole::Supervision, town.village));
        who.get(&state).form_ending("/built").set("day", "2026-06-20").send().is(303);
        crate::acceptance::said(crate::acceptance::form(&who, &project))
            .set("amount-5", "1000")
            .set("verdict", "pass")
            .send()
            .is(303);
        supervisor.get(&format!("{project}/acceptance")).form_ending("/confirm").send().is(303);
        anybody.get(&book.path()).says("4,380元").says("2027年6月");
        assert_eq!(town.verify().problems, []);
    });
}
