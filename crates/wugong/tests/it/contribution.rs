//! What people give to the road: promised on the telephone or on paper, written down when it arrives, confirmed by a second person, and
//! read by everybody in three ledgers that are never added.

use crate::page::{Form, Visitor};
use crate::project::building;
use crate::town::{Town, on_both};
use civic::id::{AccountId, ResidentId};
use civic::people::account::AccountResidentLink;
use civic::people::standing::StaffRole;
use civic::record::AuditVerb;

/// The form for a contribution of that kind that came on paper.
pub fn paper(who: &Visitor, project: &str, kind: &str) -> Form {
    let form = who.get(&format!("{project}/gifts/new?kind={kind}")).ok().form_ending("/gifts/new");
    form.set("giver_kind", "unnamed")
}

/// The same with a receipt and the account on which the money is.
pub fn receipted(form: Form) -> Form {
    form.set("receipt", "0012").set("account", "collective").set("account_name", "竹溪村经济合作社")
}

/// Money that arrived without a name; the path of its page.
pub fn entered(who: &Visitor, project: &str, yuan: &str) -> String {
    let form = receipted(paper(who, project, "cash")).set("amount", yuan);
    form.send().is(303).location().to_owned()
}

/// A second person finds a contribution as it was written down.
pub fn confirm(who: &Visitor, contribution: &str) {
    who.get(contribution).ok().form_ending("/confirm").send().is(303);
}

fn supervision(town: &Town) -> Visitor {
    town.staff(StaffRole::Supervision, town.village)
}

impl Town {
    /// Somebody in a post who is on the roll too: the account belongs to that resident.
    pub fn belongs(&self, account: AccountId, resident: ResidentId) {
        let link = AccountResidentLink { account, resident, from: self.today(), until: None, version: 1 };
        self.deed(move |deed| {
            let one = deed.get(account)?;
            store::people::account::upsert_resident_link(deed.tx, &link)?;
            deed.update(&one, AuditVerb::Change)
        });
    }
}

#[test]
fn each_ledger_has_its_own_sum_and_counts_what_a_second_person_confirmed() {
    on_both(|town| {
        let (who, passed, project) = building(town);
        let second = supervision(town);
        let book = format!("{project}/book");
        let money = entered(&who, &project, "７５，０００");
        let anybody = town.visitor();
        let page = anybody.get(&book).ok().says("0元收到").says("另有1笔（75,000元）等另一个人核对，没有算进去");
        page.shows("project-three-apart");
        // Who wrote it down is told that it is not theirs to confirm, and a forged form says the same.
        who.get(&money).ok().shows("gift-not-you");
        let forged = [("csrf", who.csrf()), ("form", town.id::<()>().to_string())];
        let forged: Vec<(&str, &str)> = forged.iter().map(|(name, value)| (*name, value.as_str())).collect();
        who.post(&format!("{money}/confirm"), &forged).is(422).shows("refusal-contribution-entered-by-you");
        confirm(&second, &money);

        let work = paper(&who, &project, "labour").set("task", "清淤").set("people", "11").set("days", "14");
        confirm(&second, work.set("line", "3").send().is(303).location());
        let stones = paper(&who, &project, "thing").set("item", "石料").set("quantity", "22方");
        confirm(&second, stones.send().is(303).location());
        let page =
            anybody.get(&book).ok().says("收到75,000元").says("自愿出工14个工日").says("合计，11人次").says("共1样");
        let page = page.omits("book-waiting");
        assert!(!page.text().contains("75,014") && !page.text().contains("75,015"));
        anybody.get(&format!("/m/{}", passed.number)).ok().shows("gift-say-cash").open("/projects/{id}/book").ok();
        assert!(town.verify().problems.is_empty());
    });
}

#[test]
fn a_resident_promises_on_the_telephone_takes_it_back_and_is_named_only_when_she_says_so() {
    on_both(|town| {
        let (who, _, project) = building(town);
        let household = town.household(town.hamlet, "东巷3号");
        let resident = town.villager(town.hamlet, household, "陈秀英");
        let own = town.resident(resident);
        let form = || {
            own.get(&format!("{project}/pledge"))
                .ok()
                .open("/projects/{id}/pledge?kind=cash")
                .ok()
                .form_ending("/pledge")
        };
        form().set("amount", "-1").send().is(422).shows("refusal-contribution-amount");
        let sent = form().set("amount", "300").set("conditions", "给孩子上学走");
        let to = sent.send().is(303);
        to.follow().ok().shows("pledge-done").says("已认捐未到位的有1笔（300元）");
        // The same form once more is the same promise.
        sent.send().is(303);
        own.get("/mine").ok().shows("mine-stamp-given").says("300元");
        own.get("/mine/gifts").ok().says("300元").form_ending("/take-back").send().is(303);
        assert!(own.get("/mine/gifts").ok().forms().iter().all(|form| !form.action.ends_with("/take-back")));

        let work = own.get(&format!("{project}/pledge?kind=labour")).ok().form_ending("/pledge");
        work.set("task", "搬石料").set("days", "1").set("line", "3").send().is(303);
        let item = who.get(&format!("{project}/gifts")).ok();
        let contribution = item.links("搬石料").remove(0);
        who.get(&contribution).ok().says("陈秀英").form_ending("/receive").send().is(303);
        confirm(&supervision(town), &contribution);
        let book = format!("{project}/book");
        let anybody = town.visitor();
        anybody.get(&book).ok().says("搬石料").says("一位村民").hides("陈秀英");
        let name = |value: &str| {
            let page = own.get("/mine/gifts").ok();
            let id = contribution.trim_start_matches("/gifts/");
            let form = page.forms().into_iter().find(|form| form.action.contains(id)).unwrap();
            form.pressed("named", value).send().is(303);
        };
        name("1");
        anybody.get(&book).ok().says("陈秀英");
        name("0");
        anybody.get(&book).ok().hides("陈秀英").says("一位村民");

        // Nobody else's page shows it, and nobody else changes it.
        let other = town.villager(town.hamlet, household, "葛长山");
        let other = town.resident(other);
        let forged = [("csrf", other.csrf()), ("form", town.id::<()>().to_string()), ("named", "1".to_owned())];
        let forged: Vec<(&str, &str)> = forged.iter().map(|(name, value)| (*name, value.as_str())).collect();
        other.post(&format!("/mine{contribution}/name"), &forged).is(404);
        // What she gave is in her data, and goes with it; that it was given stays.
        own.get("/mine/export?as=json").ok().says("给孩子上学走").says("搬石料");
        own.get("/mine/erase").ok().form("/mine/erase").set("what", "all").tick("sure", "1").send().is(303);
        anybody.get(&book).ok().says("搬石料").shows("giver-unnamed");
        who.get(&contribution).ok().hides("陈秀英");
        assert!(town.verify().problems.is_empty());
    });
}

#[test]
fn whoever_gave_and_whoever_lives_in_the_house_that_gave_confirms_nothing() {
    on_both(|town| {
        let (who, _, project) = building(town);
        let household = town.household(town.hamlet, "葛守田家");
        let resident = town.villager(town.hamlet, household, "葛守田");
        let account = town.staff_account(StaffRole::Supervision, town.village);
        town.belongs(account, resident);
        let giver = town.signed_in(account);
        for (kind, name) in [("household", "葛守田家"), ("resident", "葛守田")] {
            let form = receipted(paper(&who, &project, "cash")).set("amount", "500");
            let contribution = form.set("giver_kind", kind).set("giver", name).send().is(303).location().to_owned();
            giver.get(&contribution).ok().says("等另一个人核对").hides(&format!("{contribution}/confirm"));
            giver.force(&format!("{contribution}/confirm"), &[]).is(422).shows("refusal-contribution-own");
            // Two other people press at the same moment: one confirmation, and a sentence for the second.
            let (first, late) = (supervision(town), supervision(town));
            let (one, two) = (
                first.get(&contribution).ok().form_ending("/confirm"),
                late.get(&contribution).ok().form_ending("/confirm"),
            );
            let sent = std::thread::scope(|scope| {
                let one = scope.spawn(|| one.send().status.as_u16());
                let two = scope.spawn(|| two.send().status.as_u16());
                [one.join().unwrap(), two.join().unwrap()]
            });
            assert_eq!(sent.iter().filter(|status| **status == 303).count(), 1, "{sent:?}");
            assert!(sent.iter().all(|status| matches!(status, 303 | 409 | 422)), "{sent:?}");
        }
        let form = || receipted(paper(&who, &project, "cash")).set("amount", "500").set("giver_kind", "household");
        form().set("giver", "没有这一户").send().is(422).shows("refusal-contribution-no-giver");
        town.visitor().get(&format!("{project}/book")).ok().says("收到1,000元");
        assert!(town.verify().problems.is_empty());
    });
}

/// Accounts of posts belong to nobody on the roll; the name says who may be the same.
#[test]
fn whoever_is_called_as_the_giver_lets_somebody_else_confirm() {
    on_both(|town| {
        let (who, _, project) = building(town);
        let second = supervision(town);
        let name = "柳监委";
        let household = town.household(town.hamlet, "柳家");
        town.villager(town.hamlet, household, name);
        let form = receipted(paper(&who, &project, "cash")).set("amount", "500").set("giver_kind", "resident");
        let contribution = form.set("giver", name).send().is(303).location().to_owned();
        second.force(&format!("{contribution}/confirm"), &[]).is(422).shows("refusal-contribution-own");
        let form = receipted(paper(&who, &project, "cash")).set("amount", "300").set("giver_kind", "household");
        let contribution = form.set("giver", "柳家").send().is(303).location().to_owned();
        second.force(&format!("{contribution}/confirm"), &[]).is(422).shows("refusal-contribution-own");
    });
}

#[test]
fn what_is_typed_wrong_is_said_beside_its_field_and_nothing_is_kept_of_it() {
    on_both(|town| {
        let (who, _, project) = building(town);
        let cash = || receipted(paper(&who, &project, "cash")).set("amount", "500");
        cash().set("amount", "99999999").send().is(422).says("不超过10,000,000元");
        cash().set("account_name", "6222 0212 3456 7890 123").send().is(422).says("不写账号");
        cash().set("account_name", "").send().is(422).says("请填写这一项");
        cash().set("day", "2026-05-07").send().is(422).says("这个日期还没有到");
        cash().forge("line", "3").send().is(422).shows("refusal-contribution-no-line");
        cash().tick("named", "1").send().is(422).shows("refusal-contribution-no-name");
        let land =
            || paper(&who, &project, "thing").set("item", "路边地").set("quantity", "18平方米").set("sort", "land");
        land().send().is(422).shows("refusal-contribution-no-paper");
        let work = || paper(&who, &project, "labour").set("task", "搬石料");
        work().set("people", "2").set("days", "9").send().is(422).shows("refusal-contribution-days-of-people");
        work().set("days", "0.3").send().is(422).shows("refusal-project-days");
        town.visitor()
            .get(&format!("{project}/book"))
            .ok()
            .shows("book-none-cash")
            .shows("book-none-labour")
            .shows("book-none-thing");

        // An entry that was wrong is struck with its reason; confirmed money goes back with its own.
        let contribution = entered(&who, &project, "500");
        who.get(&contribution).ok().form_ending("/strike").send().is(422).says("请填写这一项");
        who.get(&contribution).ok().form_ending("/strike").set("reason", "多写了一个零").send().is(303);
        who.get(&contribution).ok().says("多写了一个零").shows("contribution-state-withdrawn");
        let contribution = land().set("paper", "4月20日让地同意书").send().is(303).location().to_owned();
        confirm(&supervision(town), &contribution);
        let form = who.get(&contribution).ok().form_ending("/return").set("reason", "改了线，不占了");
        form.send().is(303);
        town.visitor().get(&format!("{project}/book")).ok().says("路边地").shows("gift-has-paper");
        town.visitor().get(&format!("{project}/pledge/print")).ok().shows("pledge-sheet").says("不排名");
        assert!(town.verify().problems.is_empty());
    });
}
