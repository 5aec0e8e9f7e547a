//! Compares a bank statement with a project's book. Nothing of the statement is stored, and the report names no giver.

use crate::build::project::entered;
use crate::build::upload::{self, Entrance, Section};
use crate::frame::{Fields, Result, Visit, W, table_upload_scrubbed};
use axum::extract::Path;
use axum::response::Response;
use civic::build::import::statement::{self as law, Movement, Statement};
use civic::build::reconciliation::{Booked, DAYS_APART, Reconciliation, booked, reconcile};
use civic::money::Fen;
use store::build::claim;

const WORDS: [&str; 3] = ["bank-title", "bank-text", "bank-hint"];

pub(super) async fn form(visit: Visit, Path(id): Path<String>) -> Result<Response> {
    let (loaded, _) = entered(&visit, &id).await?;
    Entrance::of(WORDS, &loaded, "/gifts").form(&visit, Fields::empty(&visit.app))
}

fn summary(statement: &Statement, w: &W) -> Vec<String> {
    let period = statement
        .period()
        .map(|(from, until)| w.t2("bank-period", "from", w.full_day(&from), "until", w.full_day(&until)));
    let sums = w.t3(
        "bank-sums",
        "n",
        statement.movements.len(),
        "came",
        w.money(&statement.came()),
        "went",
        w.money(&statement.went()),
    );
    let balances = match statement.opening().zip(statement.closing()) {
        Some((opening, closing)) => w.t2("bank-balances", "opening", w.money(&opening), "closing", w.money(&closing)),
        None => w.t("bank-no-balances"),
    };
    period.into_iter().chain([sums, balances, w.t1("bank-method", "n", DAYS_APART)]).collect()
}

fn sections(found: &Reconciliation, w: &W) -> Vec<Section> {
    let entry = |one: &Booked, row: Option<usize>| {
        let paper = w.t1(if one.gift.is_some() { "ledger-receipt-n" } else { "bank-award" }, "n", &one.paper);
        let text = w.list(&[&w.full_day(&one.day), &w.money(&one.amount), &paper]);
        let href = one.gift.map(|id| format!("/gifts/{id}")).unwrap_or_default();
        (href, row.map(|row| w.t2("ledger-rows", "rows", row, "text", &text)).unwrap_or(text))
    };
    let movement = |one: &Movement| {
        (
            String::new(),
            w.t2("ledger-rows", "rows", one.row, "text", w.list(&[&w.full_day(&one.day), &w.money(&one.amount)])),
        )
    };
    let (came, went): (Vec<Movement>, Vec<Movement>) =
        found.only_bank.iter().copied().partition(|one| one.amount > Fen::default());
    let section = |key: &str, lines: Vec<(String, String)>| (w.t1(key, "n", lines.len()), lines);
    vec![
        section("bank-only-book", found.only_book.iter().map(|one| entry(one, None)).collect()),
        section("bank-only-in", came.iter().map(movement).collect()),
        section("bank-only-out", went.iter().map(movement).collect()),
        section("bank-outside", found.outside.iter().map(|one| entry(one, None)).collect()),
        section("bank-matched", found.matched.iter().map(|(one, at)| entry(one, Some(at.row))).collect()),
    ]
}

pub(super) async fn compare(visit: Visit, Path(id): Path<String>, mut f: Fields) -> Result<Response> {
    let (loaded, _) = entered(&visit, &id).await?;
    let text = table_upload_scrubbed(&visit, &mut f, law::COLUMNS, |table, _| law::scrub(table)).await?;
    let statement = match upload::read(&visit, text, law::COLUMNS, law::read).await? {
        Ok(statement) => statement,
        Err(faults) => return Entrance::of(WORDS, &loaded, "/gifts").again(&visit, f, faults),
    };
    let id = loaded.project.id;
    let book = visit
        .read(move |tx| {
            let gifts: Vec<_> = super::import::entries(tx, id)?.into_iter().map(|one| one.contribution).collect();
            Ok(booked(&gifts, &claim::payments_of_project(tx, id)?))
        })
        .await?;
    let (w, found) = (visit.w(), reconcile(&statement, book));
    Entrance::of(WORDS, &loaded, "/gifts").report(&visit, f, summary(&statement, &w), sections(&found, &w), Vec::new())
}
