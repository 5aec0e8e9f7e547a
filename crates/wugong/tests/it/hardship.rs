//! A title or a result that speaks of somebody's hardship waits for a second reader, whether or not the roll has the name.

use crate::harm_pillory::hold;
use crate::page::Form;
use crate::resolution::committee;
use crate::town::{Town, on_both};
use crate::wind_up::take_task;
use civic::people::standing::StaffRole;

fn finished_work(town: &Town, title: &str, result: &str) -> Form {
    let form = committee(town).get("/needs/spot").ok().form("/needs/spot").set("what", "门口不好走");
    let form = form.set("outcome", "do").set("reply", "修好了。").set("title", title).set("result_name", result);

    form.tick("is_done", "1").tick("helped", "1")
}

#[test]
fn a_result_or_title_about_hardship_is_public_only_after_its_second_reading() {
    on_both(|town| {
        for words in ["给低保户王大毛修的坡道", "给留守儿童柳小豆做的书桌", "五保老人的屋顶", "大毛家的残疾人坡道"]
        {
            finished_work(town, "修坡道", words).send().is(422).shows("harm-hardship").omits("wording-masked-go");
            finished_work(town, words, "新坡道").send().is(422).shows("harm-hardship");
        }
        finished_work(town, "修坡道", "村部的残疾人坡道").send().is(303);

        hold(&finished_work(town, "布置活动室", "留守儿童的活动室"));
        town.visitor().get("/p/429990101201/results").ok().says("村部的残疾人坡道").hides("留守儿童");

        let review = take_task(&town.staff(StaffRole::Supervision, town.village), "text_clear");
        let review = review.forms().into_iter().find(|form| form.asks().contains(&"outcome")).unwrap();
        review.set("outcome", "false_alarm").set("reason", "全村共用").send().is(303);
        finished_work(town, "布置活动室", "留守儿童的活动室").send().is(303);

        town.visitor().get("/p/429990101201/results").ok().says("留守儿童的活动室");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn a_correction_brings_no_hardship_into_a_title() {
    on_both(|town| {
        let page = format!("/m/{}", town.public_matter(town.village, "修屋顶"));
        let correction = crate::revision::edit(&committee(town), &page, "事项：标题", "给五保户修屋顶");

        correction.send().is(422).shows("harm-hardship");
    });
}

#[test]
fn a_suggestion_passes_the_check() {
    on_both(|town| {
        town.villager(town.hamlet, town.household(town.hamlet, "西巷3号"), "葛桂香");
        finished_work(town, "修坡道", "桂香婆婆家的残疾人坡道").send().is(422).omits("wording-masked-go");

        let notice = crate::harm_pillory::notice(&committee(town), "周六清沟", "桂香婆婆住院了。带上铁锹。");
        let mut forms = notice.send().is(422).shows("wording-masked-go").forms().into_iter();
        forms.find(|form| form.value("plain") == Some("带上铁锹。")).unwrap().send().is(303);
    });
}
