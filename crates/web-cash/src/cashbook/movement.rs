//! The page of one cash book transaction (movement), and the form that reverses it.

use super::lines::{MovementDisplayData, MovementRowView};
use crate::slots;
use app::cash::load::{CashbookWithPlace, load_cashbook_with_place};
use app::cash::names::{cashbook_href, movement_title};
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::cash::cashbook::SigningWay;
use civic::cash::movement::{
    AccountFundPair, CashCategory, DESCRIPTION_CHARS_MAX, Movement, MovementDirection, validate_public_text_line,
};
use civic::cash::{Month, typed};
use civic::id::MovementId;
use civic::people::standing::{Action, StaffRole, Visibility};
use civic::programme::question::Question;
use store::cash::movement;
use store::programme::question;
use web::parts::announcement::{QuestionView, build_question_view};
use web::parts::cashbook::fund_movement_href;
use web::pattern::{Link, Record, TagKind};
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};

/// The number of latest questions shown on a movement's page.
const SHOWN_QUESTIONS_MAX: u32 = 30;

/// A movement with its book, related movements and questions.
struct MovementData {
    /// Whether it is a line of a project's opening voucher that can still be replaced.
    can_be_retyped: bool,
    one: Movement,
    loaded: CashbookWithPlace,
    /// The movement that this one corrects or reverses, and those that correct or reverse this one.
    related: Vec<Movement>,
    legend: MovementDisplayData,
    entered_by: Option<String>,
    questions: Vec<Question>,
}

impl MovementData {
    fn is_reversed(&self) -> bool {
        self.related.iter().any(|other| other.reverses == Some(self.one.id))
    }
}

async fn load_authorised_movement(ctx: &RequestContext, id: &str) -> Result<(MovementData, Option<StaffRole>)> {
    let id = MovementId::parse(id).ok_or(Error::NotFound)?;
    let mut found = ctx
        .read_transaction(move |tx| {
            let one = tx.get(id)?;
            let mut related: Vec<Movement> =
                one.reverses.or(one.corrects).map(|id| tx.get(id)).transpose()?.into_iter().collect();
            related.extend(movement::list_corrections_and_reversal(tx, id)?);
            let legend = MovementDisplayData::load(
                tx,
                one.cashbook,
                &[related.as_slice(), std::slice::from_ref(&one)].concat(),
            )?;
            let entered_by = one.entered_by.map(|id| tx.get(id)).transpose()?.and_then(|account| account.name);
            let questions = question::list_by_movement(tx, id, SHOWN_QUESTIONS_MAX + 1)?;
            Ok(MovementData {
                can_be_retyped: one.cause.is_project_opening() && {
                    let book = tx.get(one.cashbook)?;
                    super::list_older_projects(tx, &book)?.iter().any(|older| Some(older.id.uuid()) == one.cause.id)
                },
                loaded: load_cashbook_with_place(tx, one.cashbook)?,
                one,
                related,
                legend,
                entered_by,
                questions,
            })
        })
        .await?;
    let role = ctx.authorise(&found.loaded.place_and_ancestor_ids(), Visibility::Public)?;
    if !crate::load::can_read_payment_documents(&found.loaded, ctx) {
        if found.one.is_household_levy_movement() {
            return Err(Error::NotFound);
        }
        found.related.retain(|other| !other.is_household_levy_movement());
    }
    Ok((found, role))
}

#[derive(Template)]
#[template(path = "cash/cashbook/movement.html")]
struct MovementPage {
    record: Record,
    layout: PageLayout,
    form: FormState,
    here: String,
    facts: Vec<(String, String)>,
    related: Vec<MovementRowView>,
    questions: Vec<QuestionView>,
    older_questions: bool,
    reverses: bool,
    done: bool,
}

fn build_movement_detail_rows(ctx: &RequestContext, found: &MovementData) -> Vec<(String, String)> {
    let (w, MovementData { one, legend, .. }) = (ctx.locale(), found);
    let mut facts = vec![(w.t("cash-day"), w.format_full_day(&one.day)), (w.t("cash-item"), w.enum_label(one.item))];
    // A book on paper does not know from which of the agency's accounts money went.
    let is_on_paper = found.loaded.book.signing_in(Month::from_day(one.day)) == SigningWay::Paper;
    let name_account = |end: Option<AccountFundPair>| {
        legend.account_label(&w, end.filter(|_| !is_on_paper || one.item == CashCategory::Transfer))
    };
    for (key, end) in [("cash-from", one.from), ("cash-to", one.to)] {
        facts.extend(end.map(|_| (w.t(key), w.join_list(&[&legend.fund_label(&w, end), &name_account(end)]))));
    }
    facts.push((w.t("cash-cause"), w.enum_label(one.cause.kind)));
    if let Some(paper) = legend.papers.get(&one.id) {
        facts.extend(paper.signers.iter().map(|(role, name)| (w.t(role), name.clone())));
        facts.extend(paper.describe_late_approval(&w).map(|text| (w.t("bill-paid"), text)));
    }
    facts.extend(found.entered_by.clone().map(|name| (w.t("cash-entered-by"), name)));
    facts.extend(
        one.reference
            .clone()
            .filter(|_| crate::load::can_read_payment_documents(&found.loaded, ctx))
            .map(|text| (w.t("cash-reference"), text)),
    );
    facts
}

fn build_movement_page(ctx: &RequestContext, found: &MovementData, form: FormState, done: bool) -> Page<MovementPage> {
    let (w, MovementData { one, loaded, legend, .. }) = (ctx.locale(), found);
    let (book, keeps) =
        (cashbook_href(loaded.book.id), ctx.is_allowed(Action::KeepCash, &loaded.place_and_ancestor_ids()));
    let paper = legend.papers.get(&one.id).and_then(|paper| paper.href.clone());
    let mut links: Vec<(String, String)> = paper.map(|href| (href, w.t("cash-paper"))).into_iter().collect();
    links.extend(slots::list_movement_links(ctx, loaded, one));
    let stands = one.reverses.is_none() && !found.is_reversed();
    if one.cause.is_project_opening() {
        links.extend(
            (keeps && stands && found.can_be_retyped)
                .then(|| (format!("{book}/keep#take-in"), w.t("cash-opening-correct"))),
        );
    } else if keeps
        && stands
        && (one.direction() == MovementDirection::Out
            || (one.direction() == MovementDirection::In && one.cause.is_manually_reversible()))
    {
        links.push((format!("{book}/enter?kind=purses&corrects={}", one.number), w.t("cash-correct")));
    }
    let closed = loaded.book.closed.is_some_and(|last| Month::from_day(one.day) <= last);
    let state = match (one.reverses.is_some(), found.is_reversed()) {
        (true, _) => Some("cash-is-reversal"),
        (_, true) => Some("cash-was-reversed"),
        _ => closed.then_some("cash-in-closed-month"),
    };
    let (mut asked, handles) =
        (found.questions.clone(), ctx.is_allowed(Action::Announce, &loaded.place_and_ancestor_ids()));

    let mut record = Record::new(movement_title(&w, one), &w);
    record.head.crumbs = vec![Link::new(book, loaded.name(&w))];
    record.head.location = Some(w.t1("cash-number", "n", one.number));
    record.head.tag = state.map(|key| web::pattern::Tag::new(w.t(key), TagKind::Idle));
    record.add_fact(
        "column-money",
        w.t2("cash-flow-say", "flow", w.enum_label(one.direction()), "money", w.format_money(&one.amount)),
    );
    let mut facts = build_movement_detail_rows(ctx, found);
    record.promote_facts(&mut facts, &["cash-day", "cash-item"]);
    record.related = links.into_iter().map(|(href, text)| Link::new(href, text)).collect();

    Page(MovementPage {
        record,
        older_questions: app::list_limits::truncate_to_page(&mut asked, SHOWN_QUESTIONS_MAX),
        questions: asked.iter().map(|one| build_question_view(one, &w, ctx.today, handles)).collect(),
        here: fund_movement_href(one.id),
        facts,
        related: found.related.iter().map(|other| legend.build_row(&w, ctx.today, other, true)).collect(),
        reverses: keeps && typed::check_reversible(one, found.is_reversed()).is_ok(),
        layout: PageLayout::for_place(ctx, &loaded.ancestors),
        done,
        form,
    })
}

pub(super) async fn show_movement(ctx: RequestContext, Path(id): Path<String>, asked: FormState) -> Result<Response> {
    let (found, _) = load_authorised_movement(&ctx, &id).await?;
    build_movement_page(&ctx, &found, FormState::empty(&ctx.app), asked.has_value("done", "1")).render_ok()
}

/// Reverses a manually entered movement. The reversal gets the same date while that month is open, so the month's sums
/// stay right.
pub(super) async fn reverse_movement(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let (found, role) = load_authorised_movement(&ctx, &id).await?;
    let (one, words) = (found.one.clone(), form.value("words").to_owned());
    let written = idempotent_write(&ctx, role, &form, move |uow| {
        typed::check_reversible(&one, movement::find_reversal(uow.tx, one.id)?.is_some()).refuse()?;
        let words = validate_public_text_line(&words, DESCRIPTION_CHARS_MAX, "words").refuse()?;
        let last =
            movement::list_active_corrections(uow.tx, one.id)?.iter().map(|other| other.day).fold(one.day, Ord::max);
        let day = uow.get(one.cashbook)?.clamp_to_open_period(last);
        let mirrors = store::cash::reverse_voucher(uow, one.id, day, Some(words))?.refuse()?;
        store::cash::unchecked::note_booked(uow, &mirrors)?;
        Ok(format!("{}?done=1", fund_movement_href(one.id)))
    })
    .await;
    match form.catch_refusal_as_field_error(written, "words", &ctx)? {
        Some(done) => Ok(done),
        None => build_movement_page(&ctx, &found, form, false).render_unprocessable(),
    }
}
