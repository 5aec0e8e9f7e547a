//! Which book serves a small job or a project after two villages have merged.

use crate::cash::{self, project_id, yuan};
use crate::doorstep::{agree, held, opening};
use crate::resolution::{committee, photo};
use crate::town::{Town, on_both};
use crate::wind_up::{list_tasks, take_task};
use crate::{bill, contribution, hand_over, project};
use civic::cash::cashbook::LegalBody;
use civic::cash::purse::FundPurpose;
use civic::id::CashbookId;
use civic::people::standing::StaffRole::{Committee, Supervision};

/// A book of the second village, with 5,000 yuan of its own.
fn open_second_book(town: &Town) -> cash::Cash {
    let village = town.village_2;
    let reporter = town.staff_account(Committee, village);
    let (book, bank) = town.deed(move |uow| {
        Ok(store::cash::cashbook::open(
            uow,
            village,
            LegalBody::Committee,
            reporter,
            uow.today,
            ("梨园的账户", "1234"),
        )?
        .unwrap())
    });

    let cash = cash::Cash { id: book.id, bank: bank.id, reporter };
    cash.put_in(town, FundPurpose::Own, "5000");
    cash
}

/// Agrees a job in the first village, merges that into the second, and has the new committee finish the job from `serving`.
fn finish_job_after_merger(town: &Town, serving: cash::Cash, other: Option<CashbookId>) {
    crate::procedure::adopt(town, &[("doorstep", "3000")]);
    let old_clerk = committee(town);
    let talk = held(&old_clerk);
    agree(&old_clerk, &talk);
    let job = bill::sent(&opening(&old_clerk, &talk, "换灯", "300"));
    hand_over::form(town, town.village, town.village_2).send().is(303);

    let clerk = town.staff(Committee, town.village_2);
    take_task(&clerk, "doorstep_do")
        .form_ending("/done")
        .upload("after", "b.jpg", "image/jpeg", &photo(4))
        .send()
        .is(303);
    take_task(&clerk, "doorstep_bill");

    let about = job.replace("/doorstep/", "job=");
    if let Some(other) = other {
        clerk.get(&format!("/cashbooks/{other}/bills/new?{about}")).is(404);
    }
    let written =
        bill::form(town, &clerk, serving.id, &about, "300").set("purse", &bill::own(town, serving).to_string());
    let written = bill::sent(&written.set("witness", "任师傅"));
    bill::step(&town.staff(Committee, town.village_2), &written, "approve").send().is(303);
    bill::sign(town, &written);
    bill::step(&clerk, &written, "pay").set("reference", "0415").send().is(303);

    assert!(list_tasks(&clerk, "doorstep_bill").is_empty());
    assert_eq!(serving.free(town, FundPurpose::Own), yuan("4700"));
    assert_eq!(town.verify().problems, []);
}

#[test]
fn a_job_is_paid_from_the_book_of_the_village_that_ended() {
    on_both(|town| finish_job_after_merger(town, cash::opened(town, "5000"), None));
}

#[test]
fn a_job_stays_with_its_own_book_when_both_villages_have_one() {
    on_both(|town| finish_job_after_merger(town, cash::opened(town, "5000"), Some(open_second_book(town).id)));
}

#[test]
fn a_job_of_a_village_that_ended_without_a_book_is_paid_from_the_successors() {
    on_both(|town| finish_job_after_merger(town, open_second_book(town), None));
}

#[test]
fn the_successors_book_takes_in_a_project_of_a_village_that_had_none() {
    on_both(|town| {
        let book = open_second_book(town);
        let (old_clerk, _, path) = project::building(town);
        contribution::confirm(&town.staff(Supervision, town.village), &contribution::entered(&old_clerk, &path, "700"));
        hand_over::form(town, town.village, town.village_2).send().is(303);

        let clerk = town.staff(Committee, town.village_2);
        let id = project_id(&path);
        let gifts = || book.free(town, FundPurpose::Gifts(id));
        assert_eq!(gifts(), yuan("0"));

        let forms = clerk.get(&format!("{}/keep", book.path())).ok().forms();
        let take_in = forms.into_iter().find(|form| form.asks().contains(&"project")).unwrap();
        take_in.set("project", &id.to_string()).set("amount", "0").set("apart", "1").send().is(303);
        assert_eq!(gifts(), yuan("700"));

        let gift = contribution::receipted(contribution::paper(&clerk, &path, "cash"))
            .set("amount", "7")
            .set("receipt", "0007");
        contribution::confirm(&town.staff(Supervision, town.village_2), &bill::sent(&gift));
        assert_eq!(gifts(), yuan("707"));
        assert_eq!(town.verify().problems, []);
    });
}
