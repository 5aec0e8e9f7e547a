//! Lists the projects that are older than a cash book, and takes them in.

use super::manage::apply_settings_change;
use app::{Error, Locale, OrRefuse, Result};
use axum::extract::Path;
use axum::response::Response;
use civic::build::project::ProjectState;
use civic::cash::CashRefusal;
use civic::cash::cashbook::Cashbook;
use civic::id::ProjectId;
use civic::money::Fen;
use civic::title::{Title, Titled};
use store::Tx;
use store::cash::cashbook::UnsettledProject;

use store::cash::{cashbook, purse};
use web::{FormState, RequestContext};

pub(crate) struct OlderProject {
    pub id: ProjectId,
    /// Taking it in again then corrects its opening voucher.
    pub is_in_book: bool,
    title: Title,
    gifts: Option<Fen>,
}

impl OlderProject {
    pub(super) fn describe(&self, w: &Locale) -> String {
        let title = w.format_title(&self.title);
        match self.gifts {
            _ if self.is_in_book => w.t1("cash-older-project-inside", "title", title),
            Some(sum) => w.t2("cash-older-project-gifts", "title", title, "money", w.format_money(&sum)),
            None => title,
        }
    }
}

/// Leaves out settled projects, and stopped ones without money. An accepted one can only be corrected:
/// its typed final account keeps the budget lines, which an opening voucher lacks.
pub(crate) fn list_older_projects(tx: &mut Tx<'_>, book: &Cashbook) -> Result<Vec<OlderProject>> {
    let began_in =
        |book: &Cashbook, row: &UnsettledProject| row.is_own && book.was_created_before_project(&row.project);
    let mut older = cashbook::list_unsettled_projects(tx, book.village)?;
    older.retain(|row| !began_in(book, row));
    if older.iter().any(|row| !row.is_own) {
        let served = cashbook::list_served_places(tx, book)?;
        older.retain(|row| served.iter().any(|(place, _)| *place == row.project.place));
    }
    if older.is_empty() {
        return Ok(Vec::new());
    }

    let mut inside = Vec::new();
    for one in cashbook::list_by_village(tx, book.village)? {
        let funded: Vec<_> =
            purse::list_by_book(tx, one.id)?.iter().filter_map(|named| named.purse.earmark.project()).collect();
        if one.id == book.id {
            inside = funded;
        } else {
            older.retain(|row| !funded.contains(&row.project.id) && !began_in(&one, row));
        }
    }

    let listed = older.into_iter().filter_map(|UnsettledProject { project: one, gifts, .. }| {
        let is_in_book = inside.contains(&one.id);
        let can_come_in =
            one.state != ProjectState::Accepted && (one.state != ProjectState::Stopped || gifts.is_some());
        (is_in_book || can_come_in).then_some(OlderProject { id: one.id, is_in_book, title: one.to_title(), gifts })
    });
    Ok(listed.collect())
}

/// Says why a project of the book's village takes no bills.
pub(crate) fn refuse_project_outside_books(tx: &mut Tx<'_>, book: &Cashbook, id: ProjectId) -> Result<()> {
    let one = tx.get(id)?;
    if one.state == ProjectState::Draft
        || cashbook::find_serving(tx, &one)?.is_some()
        || !cashbook::serves(tx, book, one.place)?
    {
        return Ok(());
    }
    let can_come_in = list_older_projects(tx, book)?.iter().any(|older| older.id == id);
    Err(CashRefusal::ProjectOutside { can_come_in }).refuse()
}

pub(super) async fn add_project_to_cashbook(
    ctx: RequestContext,
    Path(id): Path<String>,
    form: FormState,
) -> Result<Response> {
    apply_settings_change(ctx, &id, form, "project", |uow, book, form| {
        let id = ProjectId::parse(form.value("project")).ok_or(CashRefusal::Choose { field: "project" }).refuse()?;
        let listed = list_older_projects(uow.tx, book)?.into_iter().find(|older| older.id == id);
        let (is_in_book, one) = (listed.ok_or(CashRefusal::TakenIn).refuse()?.is_in_book, uow.get(id)?);
        let had_begun = book.opened_after_works_began(&one);
        let typed = if !had_begun && form.value("amount").trim().is_empty() { "0" } else { form.value("amount") };
        let spent = Fen::parse_yuan(typed).ok_or_else(|| Error::invalid("cash-open-amount-wrong", Some("amount")))?;
        let accounted = store::cash::rest::find_unbooked_rest(uow.tx, &one)?.map(|rest| rest.spent);
        book.check_spent_before_opening(&one, spent, accounted).refuse()?;
        if !matches!(form.value("apart"), "0" | "1") {
            return Err(Error::refused(&CashRefusal::Choose { field: "apart" }));
        }
        let advanced = match form.value("advanced").trim() {
            "" => None,
            typed => {
                Some(Fen::parse_yuan(typed).ok_or_else(|| Error::invalid("cash-open-amount-wrong", Some("advanced")))?)
            }
        };
        let input = cashbook::ProjectOpeningInput { spent, advanced, is_outside_opening: form.has_value("apart", "1") };
        cashbook::add_begun_project_to_book(uow, book, &one, input)?.map_err(|refusal| match refusal {
            CashRefusal::PurseShort { .. } | CashRefusal::CellShort { .. } if is_in_book => {
                Error::refused(&CashRefusal::OpeningUsed)
            }
            CashRefusal::PurseShort { .. } | CashRefusal::CellShort { .. } => {
                Error::refused(&CashRefusal::NotInOpening)
            }
            other => Error::refused(&other),
        })?;
        if uow.written_audit_entries().is_empty() {
            Err(Error::invalid("cash-take-in-unchanged", Some("amount")))
        } else {
            Ok(())
        }
    })
    .await
}
