//! In a village with two books, no form takes a project's money on the account of the book that does not keep the project.

use crate::cash::{self, Cash, project_id, yuan};
use crate::contribution::{confirm, entered, paper, receipted};
use crate::project::{building, draft, publish, resolved};
use crate::town::{Town, on_both};
use civic::cash::cashbook::LegalBody;
use civic::cash::purse::FundPurpose;
use civic::people::standing::StaffRole;
use store::build::{claim, contribution};
use store::cash::{cashbook, purse};

const TRANSFER_FIRST: &str = "请把钱转到村委会的账户";

/// The empty books of the committee and of the collective.
fn two_books(town: &Town) -> [Cash; 2] {
    let (own, village) = (cash::opened(town, "0"), town.village);
    let (book, bank) = town.deed(move |deed| {
        let today = deed.today;
        cashbook::open(deed, village, LegalBody::Collective, own.reporter, today, ("农业银行", "1234"))
            .map(Result::unwrap)
    });
    [own, Cash { id: book.id, bank: bank.id, ..own }]
}

#[test]
fn a_table_a_pledge_and_a_claim_are_refused_on_the_other_books_account_and_taken_on_its_own() {
    on_both(|town| {
        let (who, _, project) = building(town);
        let ([own, other], id) = (two_books(town), project_id(&project));
        own.take_in(town, &project);

        let path = format!("{project}/gifts/import");
        let table = "序号;捐款人;金额（元）;收据号;日期\n1;匿名;70;0031;2026/5/6\n";
        let import = |account: &str| {
            let form =
                who.get(&path).ok().form(&path).upload("file", "t", "application/octet-stream", table.as_bytes());
            form.set("account", account).set("account_name", "竹溪村").send()
        };
        import("collective").is(422).says(TRANSFER_FIRST);
        // The confirmation carries the account again, so the write must check it too.
        let previewed = || import("township").ok().form_ending("/import");
        previewed().forge("account", "collective").send().is(422).says(TRANSFER_FIRST);
        let gifts = || town.read(move |tx| contribution::list_by_project(tx, id, 10)).len();
        assert_eq!(gifts(), 0);
        previewed().send().is(303);
        assert_eq!(gifts(), 1);

        // A pledge names no account until it arrives.
        let pledge = paper(&who, &project, "cash").set("stage", "pledged").set("amount", "300").send().is(303);
        let arrives = || receipted(who.get(pledge.location()).ok().form_ending("/receive"));
        arrives().send().is(422).says(TRANSFER_FIRST);
        arrives().set("account", "township").send().is(303);
        confirm(&town.staff(StaffRole::Supervision, town.village), pledge.location());
        assert_eq!([own.free(town, FundPurpose::Gifts(id)), other.balances(town).total()], [yuan("300"), yuan("0")]);

        let claiming = |account: &str| {
            let form =
                who.get(&format!("{project}/award")).ok().open("/projects/{id}/award/claim").ok().form_ending("/claim");
            form.set("account", account).set("account_name", "竹溪村").send()
        };
        claiming("collective").is(422).says(TRANSFER_FIRST);
        assert!(town.read(move |tx| claim::list_by_project(tx, id)).is_empty());
        claiming("township").is(303);
        assert_eq!(town.verify().problems, []);
    });
}

#[test]
fn an_older_project_joins_only_the_book_on_whose_account_its_gifts_lie() {
    on_both(|town| {
        let (who, passed) = resolved(town);
        let project = publish(&who, &draft(&who, &passed.number, ""));
        confirm(&town.staff(StaffRole::Supervision, town.village), &entered(&who, &project, "70"));
        town.wait_minutes(1);
        let ([committee, collective], id) = (two_books(town), project_id(&project));
        let take_in = |book: Cash| {
            let form = who.get(&format!("{}/keep", book.path())).ok().form(&format!("{}/projects", book.path()));
            form.set("project", &id.to_string()).set("apart", "0").send()
        };
        take_in(committee).is(422).shows("refusal-cash-money-elsewhere");
        assert!(
            town.read(move |tx| purse::list_by_project(tx, id)).is_empty(),
            "a refusal binds the project to no book"
        );
        take_in(collective).is(303);
        let money = [committee.balances(town).total(), collective.free(town, FundPurpose::Gifts(id))];
        assert_eq!(money, [yuan("0"), yuan("70")]);
        assert_eq!(town.verify().problems, []);
    });
}
