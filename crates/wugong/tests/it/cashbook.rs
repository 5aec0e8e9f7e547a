//! The cash book as the committee keeps it and as a villager reads it.

use crate::cash::{self, Cash, project_id, yuan};
use crate::page::{Form, Visitor};
use crate::town::{Town, on_both};
use civic::cash::CashRefusal;
use civic::cash::cashbook::LegalBody;
use civic::cash::movement::{AccountFundPair, CashCategory, MovementCause, MovementCauseKind, MovementDraft, Voucher};
use civic::cash::purse::FundPurpose;
use civic::id::ClaimId;
use civic::people::standing::StaffRole;
use store::cash::{hold, purse};
use store::record::verify::VerifyProblem;

fn enter(who: &Visitor, book: &str, kind: &str) -> Form {
    who.get(&format!("{book}/enter?kind={kind}")).ok().form_ending("/enter")
}

/// One write of a crowd, which answers the hold that it made.
type Write = Box<dyn Fn(&mut store::UnitOfWork<'_, '_>) -> store::Result<Option<civic::id::HoldId>> + Send>;

/// Sends a form that books a movement, and answers the movement's path.
fn booked(form: &Form) -> String {
    form.send().is(303).location().split('?').next().unwrap().to_owned()
}

fn close_month(town: &Town, cash: Cash) {
    town.deed(move |deed| store::cash::month_end::close_month_for_generated_data(deed, cash.id).map(Result::unwrap));
}

#[test]
fn a_committee_opens_its_book_types_money_in_and_reverses_a_mistake() {
    on_both(|town| {
        let (who, anybody) = (town.staff(StaffRole::Committee, town.village), town.visitor());
        anybody
            .get("/p/429990101201")
            .ok()
            .menu(&["公开", "村里的钱"])
            .ok()
            .shows("cash-no-book")
            .omits_label("cash-open");
        let open =
            who.get("/cashbooks?at=429990101201-H01").ok().open("/p/{code}/cashbook").ok().form_ending("/cashbook");
        let open =
            open.set("body", "committee").set("name", "农商银行").set("digits", "６６８８").set("amount", "4.4万");
        open.clone().set("digits", "6222021234567890").send().is(422).says("最后4位");
        open.clone().set("day", "2016-04-01").send().is(422).says("不能早于");
        let watcher = town.staff_account(StaffRole::Supervision, town.village).to_string();
        open.clone().forge("reporter", &watcher).send().is(422).shows("refusal-cash-reporter");
        let book = open.send().is(303).location().to_owned();
        assert_eq!(open.send().is(303).location(), book, "a form that is sent twice writes once");
        assert_eq!(anybody.get("/cashbooks?at=429990101201").is(303).location(), book);
        anybody.get("/cashbooks").ok().says("竹溪村村委会的钱");

        let rent =
            || enter(&who, &book, "in").set("amount", "1,200元").set("words", "门面租金").set("reference", "JZ7");
        rent().set("amount", "12,50").set("words", "").send().is(422).shows("refusal-cash-amount");
        rent().set("day", "2026-04-13").send().is(422);
        rent().forge("purse", &format!("upkeep.{}", town.id::<()>())).send().is(422).says("别的账");
        let first = booked(&rent());
        rent().send().is(422).says("第2笔已经用过这个单号");
        who.get(&first).ok().says("JZ7");
        anybody.get(&first).ok().says("1,200元").says("柳村官").hides("JZ7").omits("cash-reverse");

        let keep = || who.get(&format!("{book}/keep")).ok();
        keep().form_ending("/tills").set("kind", "cash_box").set("name", "钱箱").send().is(303);
        let close = keep().form_ending("/tills/close");
        enter(&who, &book, "tills").set("amount", "45200.01").send().is(422).says("45,200元");
        let drawn = booked(&enter(&who, &book, "tills").set("amount", "３４０"));
        close.send().is(422).shows("refusal-cash-till-needed");
        let page = anybody.get(&book).ok().says("门面租金").says("报账员柳村官");
        page.says("44,860").says("340").says("45,200");
        enter(&who, &book, "purses")
            .set("to", "public")
            .set("amount", "5")
            .set("words", "挪一下")
            .send()
            .is(422)
            .shows("refusal-cash-earmarked");

        let reverse = |path: &str| who.get(path).ok().form_ending("/reverse").set("words", "记重了");
        let (again, form) = (reverse(&first), reverse(&first));
        form.send().is(303).follow().ok().shows("cash-was-reversed").says("记重了");
        again.send().is(422).shows("refusal-cash-reversed");
        let mirror = who.get(&first).ok().links("记重了").remove(0);
        let fields = [("form", town.id::<()>().to_string()), ("csrf", who.csrf()), ("words", "再冲".to_owned())];
        let fields = fields.each_ref().map(|(name, value)| (*name, value.as_str()));
        who.post(&format!("{mirror}/reverse"), &fields).is(422).shows("refusal-cash-of-reversal");
        reverse(&drawn).send().is(303);
        keep().form_ending("/tills/close").send().is(303);
        booked(&rent());
        anybody.get(&format!("{book}/journal")).ok().says("第6笔").shows("cash-was-reversed");
        let answer = anybody.get(&format!("/api/v1{book}")).ok().html();
        assert!(answer.contains("\"total_fen\":4520000"), "{answer}");
        assert!(!anybody.get(&format!("/api/v1{book}/movements")).ok().html().contains("JZ7"));
        assert_eq!(town.verify().problems, []);

        town.write(|tx| {
            tx.execute("UPDATE cash_cell SET change_fen = change_fen + 1 WHERE county_id = $1", &[])?;
            Ok(tx.commit_unaudited(store::UnauditedWriteReason::Nothing, ()))
        });
        assert!(matches!(town.verify().problems[..], [VerifyProblem::Index { table: "cash_cell", .. }]));
    });
}

#[test]
fn gifts_and_awards_book_themselves_and_a_closed_month_is_corrected_in_the_open_one() {
    on_both(|town| {
        let (who, passed) = crate::project::resolved(town);
        let project = crate::project::publish(&who, &crate::project::draft(&who, &passed.number, "嘉财农〔2026〕8号"));
        let (supervision, anybody) = (town.staff(StaffRole::Supervision, town.village), town.visitor());
        let give = |amount: &str, receipt: &str| {
            let form = crate::contribution::receipted(crate::contribution::paper(&who, &project, "cash"));
            let gift = form.set("amount", amount).set("receipt", receipt).send().is(303).location().to_owned();
            crate::contribution::confirm(&supervision, &gift);
            gift
        };
        // The project is older than the book, so it works as before until the committee takes it in.
        let early = give("5000", "0001");
        town.at("2026-04-14 9:00");
        let cash = cash::opened(town, "6000");
        let (book, id) = (cash.path(), project_id(&project));
        let (gifts, levy) = (FundPurpose::Gifts(id), FundPurpose::Levy(id));
        anybody.get(&project).ok().omits("cash-project-read");
        who.get(&format!("{book}/keep")).ok().form_ending("/projects").set("apart", "0").send().is(303);
        assert_eq!([cash.free(town, gifts), cash.balances(town).total()], [yuan("5000"), yuan("6000")]);
        let late = give("15000", "0002");

        // Case A1, with a levy of one household whose amount nobody outside reads.
        cash.put_in(town, levy, "29777");
        let receipt = town.deed(move |deed| {
            let cell = AccountFundPair { till: cash.bank, purse: purse::get_or_create_fund(deed, cash.id, levy)?.id };
            let line = MovementDraft::new_incoming(
                cell,
                yuan("223"),
                CashCategory::Levy,
                MovementCause::with_id(MovementCauseKind::LevyReceipt, id),
            );
            let voucher = Voucher::from_single_movement(cash.id, deed.today, line);
            Ok(store::cash::book_voucher(deed, &voucher)?.unwrap().remove(0).id)
        });
        cash.pay(town, levy, "12000");
        anybody.get(&book).ok().says("18,000").says("20,000").says("39,000").says("30,000元").hides("223");
        anybody
            .get(&project)
            .ok()
            .says("收入50,000元，支出12,000元，余额38,000元")
            .open("/cashbooks/{id}/journal")
            .ok()
            .hides("223");
        anybody.get(&format!("/m/{}", passed.number)).ok().says("余额38,000元");
        for path in [format!("/movements/{receipt}"), format!("/api/v1/movements/{receipt}")] {
            anybody.get(&path).is(404);
        }
        assert!(!anybody.get(&format!("/api/v1{book}/movements")).ok().html().contains("22300"));
        supervision.get(&format!("{book}/journal")).ok().says("223元");

        // Case A9.
        let wrong = cash.pay(town, gifts, "520");
        town.at("2026-05-03 9:00");
        close_month(town, cash);
        let who = town.staff(StaffRole::Committee, town.village);
        let april = || anybody.get(&format!("{book}?month=2026-04")).ok().says("19,480").says("18,000").hides("17,480");
        let old = who.get(&format!("/movements/{}", wrong.id)).ok();
        let form = old
            .open("/cashbooks/{id}/enter")
            .ok()
            .form_ending("/enter")
            .set("amount", "520")
            .set("words", "应该用筹资付");
        let form = form.set("purse", &format!("levy.{id}")).set("to", &format!("gifts.{id}"));
        form.clone().set("day", "2026-04-30").send().is(422).says("2026-04和以前的账已经结了");
        let correction = booked(&form);
        anybody.get(&correction).ok().says(&format!("第{}笔", wrong.number));
        anybody.get(&format!("/movements/{}", wrong.id)).ok().says("应该用筹资付");
        assert_eq!([cash.free(town, levy), cash.free(town, gifts)], [yuan("17480"), yuan("20000")]);
        anybody.get(&book).ok().says("17,480").says("38,480");
        april();
        // Taking the payment back takes its correction back too.
        town.deed(move |deed| {
            let today = deed.today;
            store::cash::reverse_voucher(deed, wrong.id, today, None).map(Result::unwrap)
        });
        assert_eq!([cash.free(town, levy), cash.free(town, gifts)], [yuan("18000"), yuan("20000")]);

        // An award counts once the village has seen it.
        let claim = crate::award::laid(town, &project);
        assert_eq!(cash.free(town, FundPurpose::Award(id)), yuan("0"));
        who.get(&claim).ok().form_ending("/confirm").send().is(303);
        assert_eq!(cash.free(town, FundPurpose::Award(id)), yuan("1000"));

        // A gift goes back only with money that is there.
        cash.pay(town, gifts, "15500");
        let back = |gift: &str| {
            who.get(gift).ok().form_ending("/return").set("reason", "本人要求退").set("day", "2026-05-03").send()
        };
        back(&late).is(422).shows("refusal-cash-cannot-return");
        crate::bill::pay_refund(town, &back(&early).is(303));
        assert_eq!([cash.free(town, gifts), cash.free(town, FundPurpose::Own)], [yuan("0"), yuan("500")]);

        // Once the collective has its own book, money on its account no longer enters the committee's.
        let entry = |account: &str, receipt: &str| {
            let form = crate::contribution::receipted(crate::contribution::paper(&who, &project, "cash"));
            form.set("amount", "70").set("account", account).set("receipt", receipt).send()
        };
        let (waiting, village) = (entry("collective", "0003").is(303).location().to_owned(), town.village);
        town.deed(move |deed| {
            let (today, bank) = (deed.today, ("农业银行", "1234"));
            store::cash::cashbook::open(deed, village, LegalBody::Collective, cash.reporter, today, bank)
                .map(Result::unwrap)
        });
        let supervision = town.staff(StaffRole::Supervision, town.village);
        supervision.get(&waiting).ok().form_ending("/confirm").send().is(422).shows("refusal-cash-gift-elsewhere");
        entry("collective", "0004").is(422).says("请把钱转到村委会的账户");
        let moved = entry("township", "0004").is(303).location().to_owned();
        crate::contribution::confirm(&supervision, &moved);
        assert_eq!(cash.free(town, gifts), yuan("70"));
        let claim = ClaimId::parse(claim.trim_start_matches("/claims/")).unwrap();
        let (now, today, chance) = (town.now(), town.today(), town.chance());
        let again = town.write(move |tx| {
            let mut chance = chance.clone();
            let mut deed =
                store::UnitOfWork::new(tx, civic::record::Actor::ANONYMOUS_OR_SYSTEM, now, today, &mut chance);
            let one = deed.get(claim)?;
            let admitted = store::cash::follow::check_claim_account(&mut deed, &one)?;
            Ok(deed.finish_unaudited(store::UnauditedWriteReason::Nothing, admitted))
        });
        assert_eq!(again, Err(CashRefusal::OtherAccount { body: LegalBody::Committee }));
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn sixty_four_people_at_once_never_promise_the_same_money_twice() {
    on_both(|town| {
        let cash = cash::opened(town, "1000");
        let own = town.read(move |tx| purse::find_fund_by_earmark(tx, cash.id, FundPurpose::Own)).unwrap().id;
        let (db, county, now, today, chance) = (&town.db, town.county, town.now(), town.today(), town.chance());
        let write = |f: Write| {
            let chance = chance.clone();
            let written = db.write_blocking(county, move |tx| {
                let mut chance = chance.clone();
                let mut deed =
                    store::UnitOfWork::new(tx, civic::record::Actor::ANONYMOUS_OR_SYSTEM, now, today, &mut chance);
                f(&mut deed).map(|value| deed.finish_unaudited(store::UnauditedWriteReason::Nothing, value))
            });
            written.unwrap()
        };
        let together = |person: &(dyn Fn(usize) -> Option<civic::id::HoldId> + Sync)| -> Vec<civic::id::HoldId> {
            std::thread::scope(|scope| {
                let people: Vec<_> = (0..64).map(|n| scope.spawn(move || person(n))).collect();
                people.into_iter().filter_map(|one| one.join().unwrap()).collect()
            })
        };
        let cause = MovementCause::without_id(MovementCauseKind::Typed);
        let holds = together(&|_| {
            write(Box::new(move |deed| Ok(hold::reserve_money(deed, own, yuan("30"), cause)?.ok().map(|one| one.id))))
        });
        assert_eq!(holds.len(), 33);
        // Most holds are paid by two people at once, and each is paid once.
        let paid = together(&|n| {
            let hold = Some(holds[n % holds.len()]);
            let lines = vec![MovementDraft::new_outgoing(
                AccountFundPair { till: cash.bank, purse: own },
                yuan("25"),
                CashCategory::Works,
                cause,
            )];
            let voucher = Voucher { cashbook: cash.id, day: today, lines, hold };
            write(Box::new(move |deed| Ok(store::cash::book_voucher(deed, &voucher)?.ok().and(hold))))
        });
        assert_eq!((paid.len(), cash.free(town, FundPurpose::Own)), (33, yuan("175")));
        assert_eq!(town.verify().problems, []);
    });
}
