//! Final accounts over HTTP: from the books, checked by the supervision committee, hung out, and the gate before sharing.

use crate::acceptance::finished;
use crate::award::{accepted, claimed, paying};
use crate::page::{Form, Visitor};
use crate::town::{Town, on_both};
use civic::build::final_account::{
    ConfirmedProjectTotals, FinalAccount, FinalAccountForm, FinalAccountState, SpendingLineForm, create_account,
};
use civic::build::project::{Project, ProjectState};
use civic::id::ProjectId;
use civic::money::Fen;
use civic::people::standing::StaffRole;
use civic::record::AuditVerb;

/// A final account that hangs out; its path.
pub fn laid(town: &Town, project: &str) -> String {
    let project = ProjectId::parse(project.trim_start_matches("/projects/")).unwrap();
    let (now, today, id) = (town.now(), town.today(), town.id());
    town.deed(move |deed| {
        let read = deed.get(project)?;
        let built = Project { state: ProjectState::Accepted, ..read };
        let books = ConfirmedProjectTotals { residents: Fen::new(15_000_000), ..ConfirmedProjectTotals::default() };
        let lines = [("120000", "票1"), ("30000", "票2"), ("14", ""), ("", "")];
        let form = FinalAccountForm {
            income: Vec::new(),
            lines: lines.map(|(amount, voucher)| SpendingLineForm { quantity: "", amount, voucher }).to_vec(),
            rest_use: "",
            returns_rest: false,
        };
        let one = create_account(&built, &books, &form, None, &[], (id, None, now)).unwrap();
        let (posted_on, posted_until) = (Some(today), Some(today.period_end(15)));
        let one = FinalAccount { state: FinalAccountState::Checked, posted_on, posted_until, ..one };
        deed.insert(&one, AuditVerb::Create)?;
        Ok(format!("/final-accounts/{}", one.id))
    })
}

/// The form with its vouchers.
pub fn form(who: &Visitor, project: &str) -> Form {
    let form = who.get(&format!("{project}/account/new")).ok().form_ending("/account/new");
    form.set("voucher-1", "票1至4").set("voucher-2", "票5")
}

#[test]
#[ignore = "ci: needs fonts"]
fn a_final_account_comes_from_the_books_is_checked_by_supervision_and_opens_the_gate_before_sharing() {
    on_both(|town| {
        let (who, supervision, number, project) = finished(town);
        let (officer, anybody) = (town.staff(StaffRole::Township, town.township), town.visitor());
        let page = format!("{project}/account");
        let early = format!("{page}/new");
        who.get(&early).ok().says("验收合格或停建以后才能写决算");
        who.force(&early, &[]).is(422).says("验收合格或停建以后才能写决算");
        accepted(&who, &supervision, &project, "75000");
        let claim = claimed(&who, &project);
        officer.get(&claim).ok().form_ending("/approve").send().is(303);
        paying(&officer, &claim, "69000").send().is(303);
        // What nobody saw on the account is not in the books: the money would be short.
        form(&who, &project).send().is(422).says("还差73,000.50元，要写清楚谁来补");
        supervision.get(&claim).ok().form_ending("/confirm").send().is(303);
        let new = who.get(&format!("{project}/account/new")).ok().says("69,000元").says("台账里两个人核对过的");
        // What the acceptance found stands in the fields already.
        assert_eq!(new.form_ending("/account/new").value("amount-1"), Some("118,000.50"));
        form(&who, &project).set("voucher-1", "").send().is(422).says("第1项没有写票据号").says("还差4,000.50元");
        form(&who, &project).set("amount-2", "x").send().is(422).says("第2项的实际支出没有填写");
        form(&who, &project)
            .set("amount-1", "40000")
            .send()
            .is(422)
            .says("还剩5,000元")
            .shows("refusal-final-account-no-resolution");
        let first = form(&who, &project).set("rest_use", "村集体先垫，质保金到了补上");
        let sent = first.send().is(303);
        assert_eq!(first.send().is(303).location(), sent.location(), "the same form once more has no second effect");
        form(&who, &project).set("rest_use", "再写一份").send().is(422).says("还有一份在等核对");
        // What only one person wrote is not for everybody yet.
        anybody.get(&page).ok().says("还没有决算").hides("村集体先垫");
        who.get(&page).ok().says("等村务监督委员会核对").omits("final-account-check");
        supervision.get("/work").ok().says("核对决算");
        supervision.get(&page).ok().form_ending("/refuse").send().is(422).says("请填写这一项");
        supervision.get(&page).ok().form_ending("/refuse").set("opinion", "票3少一张").send().is(303);
        form(&who, &project).set("rest_use", "村集体先垫，质保金到了补上").send().is(303);

        let share = || anybody.get(&format!("/m/{number}/stages/share")).ok();
        share().says("未满足");
        supervision.get(&page).ok().form_ending("/check").set("note", "和票据一致").send().is(303);
        let shown = anybody.get(&page).ok().says("已核对").says("还差4,000.50元").says("和票据一致").says("票3少一张");
        let shown = shown.says("钱（元）").says("118,000.50").says("14.5").says("6月22日起公示，到7月7日");
        let sheet =
            shown.choose("final-account-print").ok().says("项目决算表").says("村务监督委员会").says("2026年7月7日");
        // Three ledgers, the signatures and the posting's days: two sheets at most.
        assert!(crate::papers::pages(crate::papers::file_of(&sheet)) <= 2);
        anybody.get(&format!("/m/{number}")).ok().says("决算公示").choose("final-account-read").ok();

        // A later one takes its place, and the old one stays readable.
        town.at("2026-08-01 9:00");
        anybody.get(&page).ok().says("6月22日到7月7日公示过");
        let more = form(&who, &project).set("amount-1", "40000").set("rest_use", "留作清沟的钱");
        let resolution = more.asks().contains(&"resolution");
        assert!(resolution);
        more.send().is(422).shows("refusal-final-account-no-resolution").omits("refusal-final-account-left-over");
        let id = more.values("resolution").last().unwrap().to_string();
        more.set("resolution", &id).send().is(303);
        supervision.get(&page).ok().form_ending("/check").send().is(303);
        anybody
            .get(&page)
            .ok()
            .says("已有新的决算")
            .says("还剩74,000元")
            .says("留作清沟的钱")
            .shows("final-account-decided");
        // Without a cash book, too, the award follows the account: the gifts alone cover 70,000.
        anybody.get(&claim).ok().says("清算后是0元").says("多拨了69,000元");
        assert!(town.verify().problems.is_empty());
    });
}

#[test]
#[ignore = "ci: needs fonts"]
fn whoever_finds_an_account_wrong_objects_and_nothing_goes_on_before_a_right_one_hangs() {
    on_both(|town| {
        let (who, supervision, number, project) = finished(town);
        let anybody = town.visitor();
        let page = format!("{project}/account");
        accepted(&who, &supervision, &project, "148000.50");
        form(&who, &project).send().is(303);
        anybody.get(&page).ok().omits("objection-make");
        supervision.get(&page).ok().form_ending("/check").send().is(303);
        let share = || who.get(&format!("/m/{number}/stages/share")).ok();
        share().omits("gate-missing-note");

        // As to a posted resolution: without a name, answered by a day, its words for nobody but those who answer.
        let shown = anybody.get(&page).ok().says("7月7日24点前提");
        let sheet = shown.choose("final-account-print").ok().says("7月7日24点前提").says("写纸条");
        assert!(crate::papers::pages(crate::papers::file_of(&sheet)) <= 2);
        let asked = shown.click("提异议").ok().says("收入148,000.50元，支出148,000.50元");
        asked.form_ending("/object").send().is(422).says("请填写这一项");
        let sent = asked.form_ending("/object").set("text", "石料是我家拉的，只有20方").send().is(303);
        sent.follow().ok().says("收到了").says("公示方应在6月29日前答复").says("第1条").hides("我家拉的");
        share().says("缺一样都不能开始");
        let page_of = |form: &str| {
            let page = who.get(&page).ok().click("去答复").ok().says("石料是我家拉的");
            page.forms().into_iter().find(|one| one.action.starts_with(form)).unwrap()
        };
        let answer = page_of("/objections/").set("answer", "过磅单上是20方，决算重写。");
        answer.clone().forge("outcome", "to_meeting").send().is(422).says("无需开会表决");
        let next = answer.set("outcome", "changed").send().is(303);
        assert_eq!(next.location(), format!("{project}/account/new"), "who was wrong writes a further one");
        let shown = anybody.get(&page).ok().says("有人指出不对，要重写一份").says("过磅单上是20方").says("同意修改");
        shown.click("打印答复").ok().says("过磅单上是20方").hides("我家拉的");
        anybody.get(&format!("/m/{number}")).ok().says("有人提了异议").says("过磅单上是20方");
        who.get("/work").ok().says("重写决算");
        share().says("缺一样都不能开始");

        form(&who, &project).set("quantity-4", "20方").send().is(303);
        who.get("/work?tab=soon").ok().omits("work-kind-account_anew");
        supervision.get(&page).ok().form_ending("/check").send().is(303);
        anybody.get(&page).ok().says("已有新的决算").omits("final-account-state-disputed");
        // A slip that lay in the box in time is entered when the box is emptied; what came later is refused with its day.
        town.at("2026-07-20 9:00");
        let slip = supervision.get(&page).ok().choose("objection-record").ok().form_ending("/object-for");
        let slip = slip.set("channel", "paper").set("text", "箱子里的纸条");
        slip.clone().set("received_on", "2026-07-08").send().is(422).says("截止到7月7日24点");
        slip.set("received_on", "2026-07-07").send().is(303);
        it_stays(&who, &page);
        share().omits("gate-missing-note");
        anybody.get(&page).ok().omits("posting-object-until");
        assert!(town.verify().problems.is_empty());
    });
}

/// Answers the objection that waits: it stays as it is.
fn it_stays(who: &Visitor, page: &str) {
    let asked = who.get(page).ok().click("去答复").ok();
    let form = asked.forms().into_iter().find(|one| one.action.starts_with("/objections/")).unwrap();
    form.set("outcome", "stays").set("answer", "看过票据，没有错。").send().is(303);
}
