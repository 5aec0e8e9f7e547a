//! Money goes back to its givers: who pays it, what it does to the award, and who is told.

use crate::bill::{self, pay_refund};
use crate::cash::{self, project_id, yuan};
use crate::contribution::{confirm, paper, receipted};
use crate::page::{Form, Page, Visitor};
use crate::town::{Town, on_both};
use crate::wind_up::{Works, list_tasks, take_task};
use crate::{acceptance, award, levy, project, resolution};
use civic::cash::purse::FundPurpose;
use civic::people::standing::StaffRole;
use civic::rules::DecisionBody;

fn supervision(town: &Town) -> Visitor {
    town.staff(StaffRole::Supervision, town.village)
}

/// Enters and confirms a gift, and returns its path. An empty `giver` gives no name.
fn give(town: &Town, clerk: &Visitor, project: &str, giver: &str, amount: &str) -> String {
    let form = receipted(paper(clerk, project, "cash")).set("amount", amount).set("receipt", amount);
    let form = if giver.is_empty() { form } else { form.set("giver_kind", "resident").set("giver", giver) };

    let gift = bill::sent(&form);
    confirm(&supervision(town), &gift);
    gift
}

fn return_form(clerk: &Visitor, gift: &str) -> Form {
    clerk.get(gift).ok().form_ending("/return").set("reason", "本人要求退")
}

fn post_account(town: &Town, account: &Form) {
    account.send().is(303);
    take_task(&supervision(town), "account_check").form_ending("/check").send().is(303);
}

fn count_refund_notices(town: &Town) -> i64 {
    town.read(|tx| {
        tx.fetch_number("SELECT COUNT(*) FROM notification WHERE county_id = $1 AND kind = 'gift_refunded'", &[])
    })
}

#[test]
fn the_signers_read_what_a_spent_gift_costs_the_village_and_its_payment_settles_the_award() {
    on_both(|town| {
        let book = cash::opened(town, "20000");
        let (clerk, supervisor, _, project) = acceptance::finished(town);
        let works = project_id(&project);
        let gift = give(town, &clerk, &project, "", "9000");
        award::accepted(&clerk, &supervisor, &project, "51000");

        let township = town.staff(StaffRole::Township, town.township);
        let claim = award::claimed(&clerk, &project);
        township.get(&claim).ok().form_ending("/approve").send().is(303);
        award::paying(&township, &claim, "57000").send().is(303);
        supervisor.get(&claim).ok().form_ending("/confirm").send().is(303);
        book.pay(town, FundPurpose::Gifts(works), "60000");
        book.pay(town, FundPurpose::Award(works), "57000");
        post_account(town, &clerk.get(&format!("{project}/account/new")).ok().form_ending("/account/new"));

        let expect_effects = |reader: &Visitor, path: &str| {
            let page = reader.get(path).ok().says("其中9,000元要由村里的日常经费支付");
            page.says("奖补从57,000元变成51,000元").says("要退回6,000元").shows("bill-refund-outdates-account")
        };
        expect_effects(&clerk, &gift);
        let written = return_form(&clerk, &gift).send().is(303);
        expect_effects(&supervisor, written.location()).says("资金来源 日常经费 9,000元");
        assert!(list_tasks(&township, "award_return").is_empty());

        pay_refund(town, &written);
        let anybody = town.visitor();
        anybody.get(written.location()).ok().says("资金来源 日常经费 9,000元").omits("bill-refund-award");
        anybody.get(&claim).ok().says("清算后是51,000元").says("多拨了6,000元").omits("claim-afresh");
        assert_eq!(list_tasks(&township, "award_return").len(), 1);
        assert_eq!(book.free(town, FundPurpose::Own), yuan("11000"));
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_gift_that_is_partly_spent_goes_back_from_two_funds_and_its_giver_is_told() {
    on_both(|town| {
        let works = Works::plan(town);
        let giver = town.resident(crate::meeting::lane(town, 1)[0].1);
        let gift = give(town, &works.clerk, &works.path, "葛长1", "700");
        works.clerk.get(&gift).ok().omits("purse-own");
        works.cash.pay(town, FundPurpose::Gifts(project_id(&works.path)), "550");

        let written = return_form(&works.clerk, &gift).send().is(303);
        written.follow().says("捐款 450元，日常经费 250元").omits("bill-refund-award");
        giver.get("/mine/gifts").ok().omits("sharing-object");
        assert_eq!(count_refund_notices(town), 0);

        pay_refund(town, &written);
        works.clerk.get(written.location()).says("捐款 450元，日常经费 250元");
        giver.get("/mine/gifts").ok().says("已退还700元").choose("sharing-object").ok();
        assert_eq!(count_refund_notices(town), 1);
    });
}

#[test]
fn a_giver_reads_her_share_of_what_stopped_works_left_and_the_book_shows_only_the_total() {
    on_both(|town| {
        let works = Works::plan(town);
        let giver = town.resident(crate::meeting::lane(town, 1)[0].1);
        give(town, &works.clerk, &works.path, "葛长1", "700");
        works.cash.pay(town, FundPurpose::Gifts(project_id(&works.path)), "400");
        works.stop();
        post_account(town, &take_task(&works.clerk, "account_write").form_ending("/account/new").set("amount-3", "0"));

        let rest = take_task(&works.clerk, "rest_return").form_ending("/rest");
        let shares: Vec<String> = rest.values("share").into_iter().map(str::to_owned).collect();
        let written = shares.iter().fold(rest, |form, share| form.tick("share", share)).send().is(303);
        giver.get("/mine/gifts").ok().omits("book-returned");

        pay_refund(town, &written);
        giver.get("/mine/gifts").ok().says("已退还420元").choose("sharing-object").ok();
        assert_eq!(count_refund_notices(town), 1);

        let book = town.visitor().get(&format!("{}/book", works.path)).ok();
        book.says("已扣除退还的600元").says("扣除以后是400元").hides("420元");
    });
}

#[test]
fn gifts_that_accepted_works_left_go_back_without_a_meeting_or_a_consent() {
    on_both(|town| {
        let book = cash::opened(town, "0");
        let (clerk, supervisor, _, project) = acceptance::finished(town);
        let gifts = FundPurpose::Gifts(project_id(&project));
        award::accepted(&clerk, &supervisor, &project, "9000");
        book.pay(town, gifts, "6500");

        let account = clerk.get(&format!("{project}/account/new")).ok().says("还剩2,500元").hides(">没有结余<");
        let account = account.form_ending("/account/new").set("rest_use", "剩下的还给大家");
        account.send().is(422).shows("refusal-final-account-no-resolution").open("/meetings/new?matter").ok();

        // Words that deny the consent must not pass for it.
        let resolution = account.values("resolution").last().unwrap().to_string();
        let denied = account.clone().set("givers", "没有一户同意");
        denied.clone().set("resolution", &resolution).send().is(422).shows("refusal-final-account-givers-not-asked");
        denied.set("resolution", "back").send().is(422).shows("refusal-final-account-givers-on-return");

        post_account(town, &account.set("resolution", "back"));
        town.visitor().get(&format!("{project}/account")).ok().shows("rest-goes-back").says("剩下的还给大家");

        let rest = take_task(&clerk, "rest_return").says("退2,500元").form_ending("/rest");
        rest.send().is(422).says("请勾上这次要退的");
        let share = rest.first("share");
        let gift = format!("/gifts/{share}");
        let whole = return_form(&clerk, &gift);
        let written = rest.tick("share", &share).send().is(303);
        clerk.get(&gift).ok().shows("bill-refund-waits").offers_no("/return");
        whole.send().is(422).shows("refusal-bill-refund-pending");

        pay_refund(town, &written);
        clerk.get(&gift).ok().says("没有用掉的2,500元已经退还").offers_no("/return");
        whole.send().is(422).shows("refusal-rest-share-returned").omits("refusal-cash-cannot-return");
        assert_eq!(book.free(town, gifts), yuan("0"));
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn staff_reach_a_confirmed_gift_by_links_and_only_signers_read_whom_its_refund_pays() {
    on_both(|town| {
        let works = Works::plan(town);
        crate::meeting::lane(town, 1);
        let gift = give(town, &works.clerk, &works.path, "葛长1", "860");

        let book = works.clerk.get(&format!("{}/gifts", works.path)).ok().choose("gift-list-confirmed").ok();
        assert!(book.links_to("/gifts/{id}").contains(&gift));
        town.visitor().get(&format!("{}/book", works.path)).ok().hides("/gifts/");

        let written = return_form(&works.clerk, &gift).send().is(303);
        let bill = supervision(town).get(written.location()).ok().shows("bill-refund-payees").says("收据860");
        bill.open("/gifts/{id}").ok().says("葛长1");
        works.township.get(written.location()).ok().says("收据860").hides(&gift).hides("葛长1");

        pay_refund(town, &written);
        for reader in [town.visitor(), town.staff(StaffRole::Auditor, town.root)] {
            reader.get(written.location()).ok().omits("bill-refund-payees").hides("收据860").hides(&gift);
        }
    });
}

#[test]
fn own_money_that_replaces_a_gift_covers_the_budget_and_the_award_is_only_recalculated() {
    on_both(|town| {
        let (clerk, _, project) = project::building(town);
        let book = cash::opened(town, "20000");
        book.take_in(town, &project);
        give(town, &clerk, &project, "", "75000");
        let claim = award::claimed(&clerk, &project);
        let gift = give(town, &clerk, &project, "", "4000");
        town.staff(StaffRole::Township, town.township).get(&claim).ok().form_ending("/approve").send().is(303);
        town.visitor().get(&claim).ok().says("按预算重算：71,000元");

        book.pay(town, FundPurpose::Gifts(project_id(&project)), "76500");
        pay_refund(town, &return_form(&clerk, &gift).send().is(303));
        for page in [format!("{project}/award"), project.clone()] {
            town.visitor().get(&page).ok().shows("award-raised").says("已经有76,500元").omits("award-to-raise");
        }

        let page = town.visitor().get(&claim).ok().says("重算后暂定73,500元").says("按预算重算：73,500元");
        page.hides("按预算重算：71,000元").hides("日清算").omits("claim-head-settled");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn only_its_own_matter_leaves_the_rest_of_a_levy_to_the_village_and_the_account_shows_that_rest() {
    on_both(|town| {
        levy::confirm_caps(town);
        let household = crate::meeting::lane(town, 3)[0].0;
        let works = Works::plan(town);
        let project = project_id(&works.path);
        let path = works.collect_levy();

        let receipt = levy::form_of(works.clerk.get(&format!("{path}/households/{household}")), "money");
        let receipt = receipt.set("amount", "15").set("number", "0031");
        receipt.upload("photo", "r.jpg", "image/jpeg", &resolution::photo(40)).send().is(303);
        let forms = supervision(town).get(&format!("{path}/checks")).ok().forms();
        let check = forms.iter().find(|form| !form.values("confirm").is_empty()).unwrap();
        check.clone().press("confirm", check.values("confirm")[0]).is(303);
        levy::keep(&works.clerk, &path, "close").send().is(303);

        works.begin();
        town.at("2026-06-22 10:00");
        works.form("state", "/built").set("day", "2026-06-20").send().is(303);
        award::accepted(&works.clerk, &supervision(town), &works.path, "9000");
        works.cash.pay(town, FundPurpose::Gifts(project), "9300");
        works.cash.pay(town, FundPurpose::Levy(project), "4");
        bill::paid(town, works.cash.id, &format!("project={project}"), bill::own(town, works.cash), "500");

        let elsewhere = town.passed(DecisionBody::GroupMeeting, "2026-06-22", 35);
        let foreign = resolution::resolve_without_sum(&works.clerk, &elsewhere);
        works.clerk.get(&format!("{path}/keep")).ok().shows("levy-rest-undecided").offers_no("/keep");

        let passed = town.passed_again(&works.passed, town.today(), "筹资剩下的留给村里管护");
        let later = resolution::resolve_without_sum(&works.clerk, &passed);
        let rest = levy::keep(&works.clerk, &path, "rest").set("use", "village");
        assert_eq!(rest.values("resolution"), [later.trim_start_matches("/r/")]);

        let adopting = town.read(move |tx| tx.get(project)).resolution.unwrap().to_string();
        for unfit in [foreign.trim_start_matches("/r/"), &adopting] {
            rest.clone().forge("resolution", unfit).send().is(422).shows("refusal-levy-rest-resolution");
        }
        rest.set("resolution", later.trim_start_matches("/r/")).send().is(303);

        // The rest leaves the income once, so the account is even.
        let expect_figures = |page: Page| page.ok().says("已收15元，减去归村里的结余11元").shows("final-account-even");
        let form = expect_figures(works.clerk.get(&format!("{}/account/new", works.path)));
        post_account(town, &form.form_ending("/account/new"));
        let account = expect_figures(town.visitor().get(&format!("{}/account", works.path)));
        expect_figures(account.choose("final-account-print"));
        assert_eq!(town.verify().problems, []);
    });
}
