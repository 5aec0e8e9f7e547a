//! Limits on money that pages and the store apply, because they need more rows than one noun has.

use crate::cash::{self, project_id, yuan};
use crate::contribution::{confirm, paper, receipted};
use crate::levy::{confirm_caps, drafted, form_of, keep, plan};
use crate::resolution::committee;
use crate::town::on_both;
use civic::cash::movement::CategoryGroup;
use civic::cash::movement::{AccountFundPair, CashCategory, MovementCause, MovementCauseKind, MovementDraft, Voucher};
use civic::cash::purse::FundPurpose;
use civic::cash::sums::MovementSums;
use civic::id::ResidentId;
use civic::people::standing::StaffRole;
use store::cash::sums;
use store::cash::{month_end, purse};

#[test]
fn an_exemption_that_moves_within_a_household_takes_nobody_over_the_yearly_cap() {
    on_both(|town| {
        confirm_caps(town);
        let (who, home) = (committee(town), town.household(town.hamlet, "塘边1号"));
        let [father, son] = ["葛长山", "葛小军"].map(|name| town.villager(town.hamlet, home, name));
        let [pond, lamps] = ["门口塘清淤", "村口装路灯"]
            .map(|title| drafted(plan(&who, &town.public_matter(town.hamlet, title), "15")));
        let exempt = |levy: &str, free: ResidentId, pays: ResidentId| {
            let form = form_of(who.get(&format!("{levy}/households/{home}")), "marks");
            form.set(&format!("code-{free}"), "a").set(&format!("code-{pays}"), "").send()
        };
        // Each of the two pays 15 of the 20 yuan that a year allows.
        for (levy, free, pays) in [(&pond, son, father), (&lamps, father, son)] {
            exempt(levy, free, pays).is(303);
            keep(&who, levy, "post").send().is(303);
        }
        // The household's sum would stay as it is, but the father would pay 30.
        exempt(&lamps, son, father).is(422).says("每人最多还能筹5元");
        keep(&who, &pond, "end").set("reason", "改由村集体出").send().is(303);
        exempt(&lamps, son, father).is(303);
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn neither_a_work_order_nor_bank_fees_carry_a_sum_that_needs_more_signatures() {
    on_both(|town| {
        // The lowest threshold counts.
        crate::procedure::adopt(town, &[("township", "5000"), ("county", "5万")]);
        let (who, facility) = crate::manage::old(town);
        let order = crate::upkeep::ordered(town, &who, &format!("{facility}/work-order"), "换盖板");
        let done =
            |cost: &str| who.get(&order).ok().form_ending("/done").set("result", "换好了").set("cost", cost).send();
        done("5000").is(422).says("请写0到4,999.99元");
        done("4999.99").is(303);

        town.at("2026-05-01 9:00");
        let cash = cash::opened(town, "2000");
        town.at("2026-07-02 9:00");
        let reporter = town.signed_in(cash.reporter);
        let book = |item: &str, amount: &str| {
            let month = town.read(move |tx| month_end::list_by_book(tx, cash.id, None, 1))[0].id;
            let form = reporter.get(&format!("/month-ends/{month}/tills/{}/book", cash.bank)).ok().form_ending("/book");
            form.set("item", item).set("amount", amount).send()
        };
        book("bank_fee", "300").is(303);
        book("bank_fee", "200.01").is(422).says("手续费一个月最多500元");
        book("bank_fee", "200").is(303);
        book("interest", "600").is(303);
        // The next month has a cap of its own.
        crate::month_end::closed(town, cash, false);
        book("bank_fee", "500").is(303);
        assert_eq!(cash.free(town, FundPurpose::Own), yuan("1600"));
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn an_award_follows_a_typed_cost_only_as_far_as_the_book_and_the_gifts_outside_it_show() {
    on_both(|town| {
        let (who, supervision, _, project) = crate::acceptance::finished(town);
        let (book, id) = (cash::opened(town, "60000"), project_id(&project));
        book.take_in(town, &project);
        // A gift on another organisation's account lies outside the book, so the final account is typed.
        let gift = receipted(paper(&who, &project, "cash")).set("amount", "5000").set("receipt", "0011");
        let gift = gift.set("account", "organisation").set("account_name", "柳塆理事会").send().is(303);
        confirm(&supervision, gift.location());
        crate::award::accepted(&who, &supervision, &project, "20000");
        book.pay(town, FundPurpose::Gifts(id), "20000");
        town.deed(move |deed| {
            let own = AccountFundPair {
                till: book.bank,
                purse: purse::get_or_create_fund(deed, book.id, FundPurpose::Own)?.id,
            };
            let line = MovementDraft::new_outgoing(
                own,
                yuan("10000"),
                CashCategory::Works,
                MovementCause::without_id(MovementCauseKind::Typed),
            );
            let voucher =
                Voucher::from_single_movement(book.id, deed.today, MovementDraft { project: Some(id), ..line });
            store::cash::book_voucher(deed, &voucher).map(Result::unwrap)
        });

        crate::account::form(&who, &project).set("rest_use", "村集体补上").send().is(303);
        supervision.get(&format!("{project}/account")).ok().form_ending("/check").send().is(303);
        town.visitor().get(&format!("{project}/account")).ok().says("118,000.50");
        // 148,000.50 are typed. The book shows 30,000, and 5,000 lie outside it.
        town.visitor().get(&format!("{project}/award")).ok().says("造价35,000元 − 其他资金25,000元，最多奖10,000元");
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn an_older_project_is_named_and_comes_in_with_one_voucher_that_is_no_income() {
    for (is_apart, spent, total, left, lines) in
        [(true, "0", "68000", "8000", 1), (false, "3000", "60000", "5000", 3), (true, "9000", "60000", "0", 4)]
    {
        on_both(move |town| {
            let (who, supervision, _, project) = crate::acceptance::finished(town);
            let id = project_id(&project);
            for amount in ["5000", "3000"] {
                let gift = receipted(paper(&who, &project, "cash")).set("amount", amount).set("receipt", amount);
                confirm(&supervision, gift.send().is(303).location());
            }
            town.wait_minutes(24 * 60);
            let (book, who) = (cash::opened(town, "60000"), town.staff(StaffRole::Committee, town.village));
            town.visitor().get(&book.path()).ok().shows("cash-older-projects");
            let form = |spent| who.get(&format!("{}/keep", book.path())).form_ending("/projects").set("amount", spent);
            form(spent).send().is(422);
            let take_in = |spent, is_apart| {
                form(spent).set("advanced", "0").set("apart", if is_apart { "1" } else { "0" }).send()
            };
            take_in(spent, is_apart).is(303);
            assert_eq!(town.read(move |tx| tx.get(book.id)).unchecked.is_some(), spent != "0");
            let opening = town.read(move |tx| store::cash::movement::list_by_voucher(tx, book.id, 2));
            assert_eq!(opening.len(), lines);
            assert!(opening.iter().all(|one| !one.cause.is_manually_reversible()), "a reversal would free the gifts");
            // A wrong correction and a right one leave the sums as they were.
            let more = form("8500").set("apart", if is_apart { "0" } else { "1" });
            for advanced in ["", "501"] {
                more.clone().set("advanced", advanced).send().is(422).says("村里付了500");
            }
            more.set("advanced", "300").send().is(303);
            let read_village_money = || {
                let totals = civic::build::spending::ProjectCashTotals::from_sums(
                    &town.read(move |tx| sums::sum_by_project(tx, id)),
                    Vec::new(),
                );
                [totals.bridged, totals.own]
            };
            assert_eq!(read_village_money(), ["300", "200"].map(yuan));
            assert!(town.read(move |tx| store::build::final_account::count_unconfirmed_income_entries(tx, id)) > 0);
            take_in(spent, is_apart).is(303);
            let read_unchecked = || {
                town.read(move |tx| {
                    let own = tx.get(book.id)?;
                    Ok((own.unchecked.is_some(), store::cash::unchecked::list_by_book(tx, &own)?))
                })
            };
            assert_eq!(read_village_money(), ["0", if spent == "9000" { "1000" } else { "0" }].map(yuan));
            let (has_task, listed) = read_unchecked();
            assert_eq!(
                (has_task, listed.iter().map(|one| one.amount.as_i64()).sum()),
                (spent != "0", yuan(spent).as_i64()),
                "only the figure in force"
            );
            take_in(spent, is_apart).is(422).says("不用改");
            assert_eq!(read_unchecked().1, listed, "the same sums book nothing");
            town.visitor().get(&book.path()).ok().omits("cash-older-projects");
            // Saving a gift again must not book it again.
            town.deed(move |deed| {
                let gifts = store::build::contribution::list_by_project(deed.tx, id, 100)?;
                deed.update(&gifts[0].contribution, civic::record::AuditVerb::Change)
            });
            let month = civic::cash::Month::from_day(town.today());
            let sides = |sums: MovementSums| {
                [CategoryGroup::Income, CategoryGroup::Spending].map(|side| sums.category_group_total(side))
            };
            assert_eq!(
                sides(town.read(move |tx| sums::sum_by_months(tx, book.id, month, month))),
                ["0", "0"].map(yuan)
            );
            assert_eq!(sides(town.read(move |tx| sums::sum_by_project(tx, id))), ["8000", spent].map(yuan));
            assert_eq!([book.balances(town).total(), book.free(town, FundPurpose::Gifts(id))], [total, left].map(yuan));

            assert_eq!(town.verify().problems, []);
        });
    }
}

#[test]
fn lowering_a_repaid_advance_returns_the_excess_to_the_award() {
    on_both(|town| {
        let id = project_id(&crate::acceptance::finished(town).3);
        town.wait_minutes(24 * 60);
        let (book, who) = (cash::opened(town, "1000"), town.staff(StaffRole::Committee, town.village));
        let take_in = |sum| {
            who.get(&format!("{}/keep", book.path()))
                .form_ending("/projects")
                .set("amount", sum)
                .set("advanced", sum)
                .set("apart", "1")
                .send()
                .is(303);
        };
        take_in("500");
        book.put_in(town, FundPurpose::Award(id), "400");
        assert!(town.deed(move |deed| store::cash::bridge::repay_bridge_financing(deed, id)).unwrap());
        for (advanced, own, award) in [("300", "1300", "100"), ("0", "1000", "400"), ("450", "1400", "0")] {
            take_in(advanced);
            assert_eq!(
                [FundPurpose::Own, FundPurpose::Award(id)].map(|fund| book.free(town, fund)),
                [own, award].map(yuan)
            );
        }
        assert_eq!(town.verify().problems, []);
    });
}
