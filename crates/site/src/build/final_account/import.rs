//! A final account from a table. The table fills the account's form, and only that form writes.

use super::forms::{known, new_page};
use crate::build::project::entered;
use crate::build::upload::{self, Entrance};
use crate::frame::{Fields, Result, Visit, table_faults, table_upload};
use axum::extract::Path;
use axum::response::Response;
use civic::build::final_account::income;
use civic::build::import::final_account as law;

const WORDS: [&str; 3] = ["ledger-import-final", "ledger-import-final-text", "ledger-import-final-hint"];

pub(super) async fn form(visit: Visit, Path(id): Path<String>) -> Result<Response> {
    let (loaded, _) = entered(&visit, &id).await?;
    Entrance::of(WORDS, &loaded, "/account").form(&visit, Fields::empty(&visit.app))
}

pub(super) async fn preview(visit: Visit, Path(id): Path<String>, mut f: Fields) -> Result<Response> {
    let (known, _) = known(&visit, &id).await?;
    let budget = &known.loaded.project.budget;
    let (lines, came) = (budget.lines.clone(), income(budget, &known.books));
    let text = table_upload(&visit, &mut f, law::COLUMNS).await?;
    let figures =
        match upload::read(&visit, text, law::COLUMNS, move |table, words| law::read(table, &lines, &came, words))
            .await?
        {
            Ok(figures) => figures,
            Err(faults) => return Entrance::of(WORDS, &known.loaded, "/account").again(&visit, f, faults),
        };
    let w = visit.w();
    let mut said = table_faults(&w, &figures.notes, &visit.today);
    let lacking = budget.lines.iter().zip(&figures.lines).filter(|(_, typed)| typed.row.is_none());
    let lacking: Vec<&str> = lacking.map(|(line, _)| line.name.as_str()).collect();
    said.extend((!lacking.is_empty()).then(|| w.t1("ledger-import-lacking", "names", w.list(&lacking))));
    let mut form = upload::remarked(Fields::empty(&visit.app), &f, &said, &w);
    for (n, typed) in (1_usize..).zip(figures.lines) {
        form = form
            .with(&format!("quantity-{n}"), typed.quantity)
            .with(&format!("amount-{n}"), typed.amount)
            .with(&format!("voucher-{n}"), typed.voucher);
    }
    for (n, typed) in (1_usize..).zip(figures.income) {
        form = form.with(&format!("income-{n}"), typed.amount);
    }
    new_page(&visit, &known, form).ok()
}
