//! Guards against a dishonest committee let honest people through.

use crate::doubt::sign_in_by_new_card;
use crate::need::{code_of, filled, row};
use crate::resolution::committee;
use crate::town::on_both;
use crate::{bill, contribution, need_work, project};
use civic::people::standing::StaffRole::{Committee, Supervision, Township};

#[test]
fn a_new_card_sees_the_status_and_answer_but_not_her_words_or_her_dispute() {
    on_both(|town| {
        let resident = town.villager(town.hamlet, town.household(town.hamlet, "西巷3号"), "周秀英");
        let old_card = sign_in_by_new_card(town, resident);
        let raise = |what| row(town, code_of(&filled(&old_card, what, "村口").send().is(303)));
        let (allowance, dispute) = (raise("高龄津贴没到"), raise("两兄弟争宅基地"));

        let answer = need_work::outcome_form(&committee(town), &allowance).set("outcome", "answered");
        answer.set("reply", "月底到账").send().is(303);
        need_work::handing_over(&committee(town), &dispute, "mediation", "司法所").send().is(303);

        town.wait_minutes(24 * 60);
        let mine = sign_in_by_new_card(town, resident).get("/mine").ok();
        let mine = mine.says("月底到账").hides("高龄津贴").hides("宅基地").hides("司法所");
        assert_eq!(mine.links_to("/s/{code}"), [""; 0]);
    });
}

#[test]
fn a_clerk_publishes_her_own_name_and_number_but_nobody_elses() {
    on_both(|town| {
        for name in ["何春华", "葛长山"] {
            town.villager(town.hamlet, town.household(town.hamlet, name), name);
        }
        let clerk = bill::named(town, Committee, "何春华");
        let announce = |text: &str| {
            let form = clerk.get("/announcements/new").ok().form("/announcements/new").set("at", "429990101201");
            form.set("title", "送水").set("plain", text).set("until", "2026-04-20").send()
        };

        announce("要水的找葛长山，电话13700002222。").is(422);
        announce("要水的打13700002222。").is(422);
        let notice = announce("要水的找何春华，电话13700002222。").is(303);
        town.visitor().get(notice.location()).ok().says("何春华，电话13700002222");
    });
}

#[test]
fn a_second_person_confirms_a_ticked_list_of_gifts_without_receipt_numbers() {
    on_both(|town| {
        let (clerk, _, project) = project::building(town);
        for amount in ["100", "200", "300"] {
            let gift = contribution::receipted(contribution::paper(&clerk, &project, "cash"));
            gift.set("receipt", "").set("amount", amount).send().is(303);
        }
        let list = format!("{project}/gifts");
        clerk.get(&list).ok().offers_no("/confirm");

        let form = town.staff(Supervision, town.village).get(&list).ok().form_ending("/confirm");
        let gifts = form.values("gift");
        assert_eq!(gifts.len(), 3);
        form.clone().send().is(422);
        clerk.force(&form.action, &[("gift", gifts[0])]).is(422);

        let left = form.clone().tick("gift", gifts[0]).tick("gift", gifts[1]).send().is(303).follow();
        assert_eq!(left.shows("gift-list-done").form_ending("/confirm").values("gift"), [gifts[2]]);
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn the_raiser_and_the_township_see_that_the_clerk_hid_a_matter() {
    on_both(|town| {
        let code = need_work::helped(town);
        let need = row(town, code);
        need_work::promise_work(&committee(town), &need, "修屋顶", "屋顶漏雨。", "下周去修。").is(303);
        let number = town.read(move |tx| tx.get(need.matter)).number.unwrap().to_string();

        let form = committee(town).get(&format!("/m/{number}/private")).ok().form_ending("/private");
        form.tick("own_affair", "1").send().is(303);

        town.visitor().get(&format!("/s/{}", code.to_digit_string())).ok().says("已改为不公开");
        town.staff(Township, town.township).get("/steps").ok().shows("steps-made-private").says(&number).hides("屋顶");
    });
}
