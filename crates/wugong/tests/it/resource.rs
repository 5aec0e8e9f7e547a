//! Offers, wants and introductions.

use crate::page::{Form, Page, Visitor};
use crate::resolution::committee;
use crate::town::on_both;
use civic::people::standing::StaffRole;

fn terms(form: Form, trade: &str, units: &str) -> Form {
    form.set("trade", trade).set("units", units).set("until", "2026-07-31")
}

pub fn offer(who: &Visitor, trade: &str, units: &str) -> Form {
    let form = terms(who.get("/offers/new").ok().form("/offers/new"), trade, units);
    form.clone().set("first", form.values("first")[1])
}

/// A want for the newest thing of this kind.
pub fn want(who: &Visitor, kind: &str, trade: &str, units: &str) -> String {
    let form = terms(who.get("/offers/want").ok().form("/offers/want"), trade, units);
    form.clone()
        .set("target", form.values("target").iter().find(|value| value.starts_with(kind)).unwrap())
        .send()
        .is(303)
        .location()
        .to_owned()
}

pub fn introduce(who: &Visitor, want: &str, units: &str) -> Page {
    who.get(want)
        .ok()
        .forms()
        .into_iter()
        .find(|form| form.asks().contains(&"units"))
        .unwrap()
        .set("units", units)
        .send()
}

fn answer(who: &Visitor, word: &str) -> Page {
    who.get("/offers/own").ok().form("/offers/own").press("answer", word)
}

#[test]
fn scarce_days_are_shared_and_a_refusal_moves_them() {
    on_both(|town| {
        let ((staff, _, project), (_, chamber)) =
            (crate::project::building(town), crate::organisations_act::chamber(town));
        town.wait_minutes(1);
        town.public_matter(town.hamlet, "清塘");
        offer(&chamber, "excavator", "0").send().is(422).says("1到");
        offer(&chamber, "excavator", "4").set("until", "2026-01-01").send().is(422).says("今天到");
        offer(&chamber, "excavator", "4").send().is(303);
        let lines =
            terms(staff.get(&project).open("/offers/want").hides("混凝土").form("/offers/want"), "excavator", "1");
        lines.clone().set("target", lines.values("target")[2]).send().is(422).shows("refusal-resource-line");
        let (road, pond) = (want(&staff, "project", "excavator", "6"), want(&staff, "matter", "excavator", "2"));
        town.visitor().get(&project).click("挖掘机6天").says("官桥镇商会出3天").says("还差3天：再多，就要从“清塘”");
        staff.get(&pond).says("商会出1天");
        staff.get(&want(&staff, "project", "masonry", "3")).shows("resource-why-nobody");
        introduce(&staff, &pond, "1").is(303);
        chamber.get("/work/organisation").shows("work-kind-offer_answer");
        answer(&chamber, "no").is(303);
        staff.get(&pond).hides("商会");
        staff.get(&road).says("商会出4天");
        introduce(&staff, &road, "5").is(422);
        introduce(&chamber, &road, "4").is(303);
        introduce(&staff, &want(&staff, "matter", "excavator", "1"), "1").is(303);
        answer(&chamber, "yes").is(303);
        chamber.get("/offers/own").omits("offer-yes");
        chamber.get("/work/organisation").omits("work-kind-offer_answer");
        staff.get("/work").shows("work-kind-offer_agreed");
        let pledge = staff.get(&format!("{project}/book")).open("/projects/{id}/gifts").open("/gifts/{id}");
        let gift = pledge.form_ending("/receive").send().is(303);
        crate::contribution::confirm(&town.staff(StaffRole::Supervision, town.village), gift.location());
        staff.get("/work").omits("work-kind-offer_agreed");
        town.staff(StaffRole::Committee, town.village_2).get(&road).says("已对接 4天").omits("resource-withdraw");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_residents_name_appears_only_after_the_yes_and_goes_with_the_offer() {
    on_both(|town| {
        let (staff, ..) = crate::project::building(town);
        let electrician = town.resident(town.villager(town.hamlet, town.household(town.hamlet, "北巷1号"), "喻红霞"));
        offer(&electrician, "wiring", "4").send().is(303);
        staff.get("/offers").says("官桥镇的一位村民").hides("喻红霞");
        let (silent, lamps, road) = (
            want(&staff, "matter", "wiring", "1"),
            want(&staff, "matter", "wiring", "1"),
            want(&staff, "project", "wiring", "2"),
        );
        introduce(&staff, &silent, "1").is(303);
        town.at("2026-05-14 9:00");
        staff.get(&silent).shows("resource-why-nobody");
        for (want, units) in [(&lamps, "1"), (&road, "2")] {
            introduce(&staff, want, units).is(303).follow().hides("喻红霞");
            electrician.get("/mine").shows("work-kind-offer_answer");
            answer(&electrician, "yes").is(303).follow().says("约日子");
        }
        assert_eq!(
            crate::survey::ids(town, "SELECT id FROM contribution WHERE county_id = $1 AND quarters = 4").len(),
            2
        );
        electrician.get("/mine/gifts").form_ending("/take-back").send().is(303);
        staff.get(&road).says("已对接 1个工");
        let count_notices = || crate::wind_up::list_tasks(&staff, "offer_agreed").len();
        let before = count_notices();
        staff.get(&lamps).says("喻红霞").form(&lamps).press("step", "delivered").is(303);
        assert_eq!(count_notices(), before - 1);
        town.visitor().get(&lamps).shows("introduction-state-delivered").hides("喻红霞");
        town.at("2026-07-31 9:00");
        crate::proposal::pass_night(town);
        committee(town).get(&lamps).shows("introduction-state-delivered").hides("喻红霞");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn only_the_helper_who_entered_an_offer_sees_whose_it_is() {
    on_both(|town| {
        let elder = town.villager(town.hamlet, town.household(town.hamlet, "北巷1号"), "喻红霞");
        let help = |who: &Visitor| {
            let ask = format!("/helper/{elder}");
            who.get(&ask).ok().form(&ask).set("errand", "pledge").set("agreed", "spoken").send().is(303);
        };
        let (facilitator, staff) = (town.staff(StaffRole::Facilitator, town.village), committee(town));
        help(&facilitator);
        offer(&facilitator, "masonry", "3").send().is(303).follow().says("记下了");
        for (who, sees) in [(&staff, false), (&facilitator, true)] {
            help(who);
            assert_eq!(who.get("/offers/own").ok().text().contains("泥瓦工"), sees);
        }
    });
}

#[test]
fn a_residents_no_looks_like_silence() {
    on_both(|town| {
        town.public_matter(town.hamlet, "装路灯");
        let (staff, electrician) = (committee(town), crate::survey::households(town, 1).remove(0));
        offer(&electrician, "wiring", "2").send().is(303);
        let wants = ["2", "1"].map(|units| want(&staff, "matter", "wiring", units));
        introduce(&staff, &wants[0], "2").is(303);
        let read = || wants.each_ref().map(|path| staff.get(path).text());
        let before = read();
        answer(&electrician, "no").is(303);
        assert_eq!(read(), before);
    });
}

#[test]
fn only_an_organisation_offers_a_buyer_or_words_of_its_own() {
    on_both(|town| {
        let (_, chamber) = crate::organisations_act::chamber(town);
        offer(&chamber, "other", "1").send().is(422);
        offer(&chamber, "buyer", "2")
            .set("description", "收购莲藕")
            .send()
            .is(303)
            .follow()
            .says("收购商2家，收购莲藕");

        let resident = crate::survey::households(town, 1).remove(0);
        offer(&resident, "labour", "1").forge("trade", "investor").send().is(422).shows("resource-not-for-residents");
        offer(&resident, "labour", "1").smuggle("description", "找我").send().is(303).follow().hides("找我");
        assert_eq!(town.verify().problems, []);
    });
}
