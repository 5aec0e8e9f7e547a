//! Bridge financing: the village's or organisation's own money pays a project's bills until the government award
//! arrives.

use app::{Error, Locale, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::build::award::remaining_amount;
use civic::build::project::FundingSourceKind;
use civic::cash::CashRefusal;
use civic::cash::bridge::BridgeLoanRefusal;
use civic::cash::movement::{Movement, MovementCauseKind, Voucher};
use civic::cash::purse::FundPurpose;
use civic::decide::resolution::Resolution;
use civic::ground::Grounded;
use civic::id::{ProjectId, ResolutionId};
use civic::money::{Fen, sum_amounts};
use civic::people::place::find_village;
use civic::people::standing::StaffRole;
use civic::rules::Rules;
use civic::time::Day;
use std::sync::Arc;
use store::Tx;
use store::cash::movement::{self, MovementFilter};
use store::cash::{balance, bridge, cashbook, purse};

use web::parts::award::figures::{AwardCalculationData, load_award_calculation_data};
use web::parts::project::{ProjectData, load_project_data, parse_project_id};
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};

/// How many of the award fund's most recent cash book entries are searched for bridge financing. The journal lists all
/// entries.
const SEARCHED_FUND_MOVEMENTS_MAX: u32 = 200;

/// The part of the expected award that has not arrived. Before a claim, the expected award comes from the budget.
fn unpaid_award_amount(loaded: &ProjectData, figures: &AwardCalculationData) -> Fen {
    let planned = loaded.project.budget.sources.iter().filter(|one| one.kind == FundingSourceKind::FiscalAward);
    let expected = match figures.active_claims().next() {
        Some(_) => figures.total_awards(),
        None => {
            sum_amounts(planned.filter_map(|one| one.amount)).min(figures.known.uncovered_cost().unwrap_or_default())
        }
    };
    remaining_amount(expected, figures.books.awards)
}

/// The state of a project's bridge financing in its cash book.
pub(super) struct BridgeLoanStatus {
    owed: Fen,
    pub(super) repayable: Fen,
    own_free: Fen,
    to_come: Fen,
    movements: Vec<Movement>,
}

/// Loads the bridge status; `None` for a project without a cash book.
pub(super) fn load_bridge_loan_status(
    tx: &mut Tx<'_>,
    loaded: &ProjectData,
    figures: &AwardCalculationData,
) -> Result<Option<BridgeLoanStatus>> {
    let Some(book) = cashbook::find_serving(tx, &loaded.project)? else { return Ok(None) };
    let to_come = unpaid_award_amount(loaded, figures);
    let Some(purses) = bridge::load_bridge_financing_funds(tx, book.id, loaded.project.id)? else {
        let (own, balances) =
            (purse::find_fund_by_earmark(tx, book.id, FundPurpose::Own)?, balance::load_current_balances(tx, book.id)?);
        let (own_free, none) = (own.map(|own| balances.unreserved_amount(own.id)).unwrap_or_default(), Fen::default());
        return Ok(Some(BridgeLoanStatus { owed: none, repayable: none, own_free, to_come, movements: Vec::new() }));
    };
    let mut movements =
        movement::list_latest(tx, book.id, MovementFilter::Purse(purses.award), None, SEARCHED_FUND_MOVEMENTS_MAX)?;
    movements.retain(|one| matches!(one.cause.kind, MovementCauseKind::Bridge | MovementCauseKind::BridgeRepaid));
    let own_free = purses.balances.unreserved_amount(purses.own);
    Ok(Some(BridgeLoanStatus { owed: purses.owed, repayable: purses.repayable_amount(), own_free, to_come, movements }))
}

/// The bridge financing section of the public award page.
pub(super) struct BridgeLoanView {
    pub(super) says: Vec<String>,
    /// Each cash book entry of the bridge financing as text, with the URL of the resolution that allowed it.
    pub(super) lines: Vec<(String, Option<String>)>,
}

impl BridgeLoanStatus {
    pub(super) fn to_view(&self, w: &Locale, today: Day) -> BridgeLoanView {
        let mut says = vec![match (self.owed.as_i64(), self.movements.is_empty()) {
            (0, true) => w.t("bridge-none"),
            (0, false) => w.t("bridge-all-repaid"),
            _ => w.t1("bridge-owed", "money", w.format_money(&self.owed)),
        }];
        let uncovered = remaining_amount(self.owed, sum_amounts([self.to_come, self.repayable]));
        says.extend(
            (uncovered > Fen::default()).then(|| w.t1("bridge-uncovered", "money", w.format_money(&uncovered))),
        );
        let line = |one: &Movement| {
            let lent = one.cause.kind == MovementCauseKind::Bridge;
            let key = if lent { "bridge-lent" } else { "bridge-repaid" };
            let text = w.t2(key, "day", w.format_day(&one.day, &today), "money", w.format_money(&one.amount));
            (text, one.cause.id.filter(|_| lent).map(|id| format!("/r/{id}")))
        };
        BridgeLoanView { says, lines: self.movements.iter().map(line).collect() }
    }
}

#[derive(Template)]
#[template(path = "build/award/bridge.html")]
struct BridgeLoanPage {
    takes_advance: bool,
    layout: PageLayout,
    form: FormState,
    about: String,
    title: String,
    project: String,
    /// The bridge financing section; `None` if the project has no cash book.
    bridge: Option<BridgeLoanView>,
    books: Option<String>,
    limits: String,
    repay: Option<String>,
    resolutions: Vec<(String, String)>,
}

struct BridgeLoanFormContext {
    loaded: ProjectData,
    role: Option<StaffRole>,
    bridged: Option<BridgeLoanStatus>,
    resolutions: Vec<Resolution>,
    rules: Arc<Rules>,
}

async fn load_form_context(ctx: &RequestContext, id: &str) -> Result<BridgeLoanFormContext> {
    let (id, rules) = (parse_project_id(id)?, ctx.app.rules(ctx.county.id).await?);
    let force = rules.clone();
    let read = ctx.read_transaction(move |tx| {
        web::parts::project::cache_empty_project_lists(tx, id)?;
        let loaded = load_project_data(tx, id)?;
        let figures = load_award_calculation_data(tx, &loaded, &force, None)?;
        Ok((
            load_bridge_loan_status(tx, &loaded, &figures)?,
            store::effect::list_valid_resolutions(tx, loaded.matter.id)?,
            loaded,
        ))
    });
    let (bridged, resolutions, loaded) = read.await?;
    let role = ctx.authorise(&loaded.place_path(), loaded.visibility())?;
    Ok(BridgeLoanFormContext { loaded, role, bridged, resolutions, rules })
}

fn build_bridge_loan_page(
    ctx: &RequestContext,
    asked: &BridgeLoanFormContext,
    form: FormState,
) -> Page<BridgeLoanPage> {
    let (w, loaded, bridged) = (ctx.locale(), &asked.loaded, asked.bridged.as_ref());
    let limits = |one: &BridgeLoanStatus| {
        w.t2(
            "bridge-limits",
            "own",
            w.format_money(&one.own_free),
            "award",
            w.format_money(&remaining_amount(one.to_come, one.owed)),
        )
    };

    Page(BridgeLoanPage {
        takes_advance: loaded.project.ground.holds(),
        about: loaded.matter_caption(&w),
        title: w.format_title(&loaded.project),
        project: format!("/projects/{}", loaded.project.id),
        bridge: bridged.map(|one| one.to_view(&w, ctx.today)),
        books: find_village(&loaded.ancestors).map(|village| web::parts::cashbook::village_finances_href(village.code)),
        limits: bridged.map(limits).unwrap_or_default(),
        repay: bridged
            .filter(|one| one.repayable > Fen::default())
            .map(|one| w.t1("bridge-repay", "money", w.format_money(&one.repayable))),
        resolutions: asked.resolutions.iter().map(|one| (one.id.to_string(), w.format_title(one))).collect(),
        form,
        layout: PageLayout::for_place(ctx, &loaded.ancestors),
    })
}

fn bridge_loan_section_url(project: ProjectId) -> String {
    format!("/projects/{project}/award#bridge")
}

pub(super) async fn show_bridge_loan_form(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    build_bridge_loan_page(&ctx, &load_form_context(&ctx, &id).await?, FormState::empty(&ctx.app)).render_ok()
}

pub(super) async fn create_bridge_loan(
    ctx: RequestContext,
    Path(id): Path<String>,
    form: FormState,
) -> Result<Response> {
    let asked = load_form_context(&ctx, &id).await?;
    let chosen =
        ResolutionId::parse(form.value("resolution")).filter(|id| asked.resolutions.iter().any(|one| one.id == *id));
    let (of, rules, amount) = (asked.loaded.project.id, asked.rules.clone(), form.value("amount").to_owned());
    let written = idempotent_write(&ctx, asked.role, &form, move |uow| {
        let loaded = load_project_data(uow.tx, of)?;

        let book = cashbook::find_serving(uow.tx, &loaded.project)?.ok_or(CashRefusal::NoBook).refuse()?;
        purse::get_or_create_fund(uow, book.id, FundPurpose::Own)?;
        purse::get_or_create_fund(uow, book.id, FundPurpose::Award(of))?;
        let purses = bridge::load_bridge_financing_funds(uow.tx, book.id, of)?.ok_or(Error::NotFound)?;
        let to_come = unpaid_award_amount(&loaded, &load_award_calculation_data(uow.tx, &loaded, &rules, None)?);
        let decided = chosen.map(|id| uow.get(id)).transpose()?;
        let lines = purses.draft_bridge_loan(
            &loaded.project.in_force().refuse()?,
            (amount.as_str(), decided.as_ref()),
            to_come,
            uow.today,
        )?;
        let voucher = Voucher { cashbook: book.id, day: uow.today, lines, hold: None };
        store::cash::book_voucher(uow, &voucher)?.refuse()?;
        Ok(bridge_loan_section_url(of))
    })
    .await;
    form.respond_or_redisplay_form(written, "amount", &ctx, async |form| Ok(build_bridge_loan_page(&ctx, &asked, form)))
        .await
}

/// Returns unspent bridge financing to the organisation's own fund (purse).
pub(super) async fn repay_bridge_loan(
    ctx: RequestContext,
    Path(id): Path<String>,
    form: FormState,
) -> Result<Response> {
    let asked = load_form_context(&ctx, &id).await?;
    let of = asked.loaded.project.id;
    let written = idempotent_write(&ctx, asked.role, &form, move |uow| {
        if bridge::repay_bridge_financing(uow, of)?.refuse()? {
            Ok(bridge_loan_section_url(of))
        } else {
            Err(Error::from_refusals(&[BridgeLoanRefusal::NothingToRepay]))
        }
    })
    .await;
    form.respond_or_redisplay_form(written, "amount", &ctx, async |form| Ok(build_bridge_loan_page(&ctx, &asked, form)))
        .await
}
