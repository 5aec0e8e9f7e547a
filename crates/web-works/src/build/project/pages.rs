//! The page of a project: what is built, where and by whom, what it costs and who pays. Money, labour and goods are
//! shown as three ledgers that are never added together.

use crate::build::comparison::BudgetLineQuantity;
use crate::build::procedure;
use app::cash::cashbook::project::ProjectFinances;
use app::{Locale, Result, cells};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::build::claim::confirmed_total;
use civic::build::project::{
    Budget, BudgetResourceKind, ChangeOrder, FundingSource, FundingStatus, ProjectState, ProjectStep,
};
use civic::build::workday::Workdays;
use civic::money::Fen;
use civic::people::responsibility::ResponsibilitySubjectKind;
use civic::people::standing::{Action, Visibility};
use civic::record::EntityKind;
use civic::revision::RevisablePageKind;
use civic::time::Day;
use importers::ledger::budget::section_caption_translation_keys;
use paper::chart::{self, BarChart, BarChartRow, BarFill};
use paper::sheet::SheetCell;
use store::build::{change_order, claim};
use web::parts::project::{ProjectData, format_project_state, load_project_data, parse_project_id};
use web::parts::revision::{self};
use web::pattern::{Link, Record, RecordSubject};
use web::{
    ExportFormat, FormState, ListItemLinkView, Page, PageLayout, RequestContext, export_list, redirect_see_other,
};

/// Describes a budget's funding and shortfall, with one sentence each for money, labour and goods.
pub(super) fn describe_funding(funding: &FundingStatus, w: &Locale) -> Vec<String> {
    let mut words = Vec::new();
    if funding.money_needed > Fen::default() {
        words.push(match funding.money_shortfall() {
            None => w.t1("project-money-covered", "money", w.format_money(&funding.money_needed)),
            Some(missing) => w.t2(
                "project-money-missing",
                "money",
                w.format_money(&funding.money_needed),
                "missing",
                w.format_money(&missing),
            ),
        });
    }
    if funding.money_sought > Fen::default() {
        words.push(w.t1("project-money-sought", "money", w.format_money(&funding.money_sought)));
    }
    if funding.days_needed > Workdays::default() {
        let key =
            if funding.days_there >= funding.days_needed { "project-days-covered" } else { "project-days-missing" };
        words.push(w.t2(key, "needed", funding.days_needed.to_string(), "there", funding.days_there.to_string()));
    }
    if funding.things_needed {
        words.push(w.t(if funding.things_there { "project-things-covered" } else { "project-things-missing" }));
    }
    words
}

/// A table row: a name, a note below it, and an amount.
pub struct LedgerRow {
    pub name: String,
    /// A note shown below the name.
    pub note: String,
    /// The formatted amount; empty for goods in kind.
    pub n: String,
}

/// The planned funding sources and budget lines of one ledger (money, labour or goods).
pub struct PlannedSourcesAndUsesView {
    /// The text of the badge that marks the ledger as money, labour or goods.
    pub stamp: String,
    pub title: String,
    pub sources: Vec<LedgerRow>,
    /// The sum of the funding sources; empty for goods in kind.
    pub from: String,
    pub lines: Vec<LedgerRow>,
    /// The sum of the budget lines; empty for goods in kind.
    pub to: String,
    /// The captions of the sources table and the budget lines table.
    pub captions: (String, String),
}

/// The localised name of a funding source.
pub fn source_label(source: &FundingSource, w: &Locale) -> String {
    match (&source.whose, &source.things) {
        (Some(whose), _) => w.t2("project-source-of", "kind", w.enum_label(source.kind), "whose", whose),
        (None, Some(things)) => things.clone(),
        (None, None) => w.enum_label(source.kind),
    }
}

fn format_source_note(one: &FundingSource, w: &Locale) -> String {
    match (&one.document, one.is_requested_but_unconfirmed()) {
        (Some(document), _) => w.t1("project-promised", "document", document),
        (None, true) => w.t("project-sought"),
        (None, false) => String::new(),
    }
}

/// Builds the views of a budget's three ledgers (money, labour and goods), omitting empty ones.
pub fn build_ledger_views(budget: &Budget, w: &Locale) -> Vec<PlannedSourcesAndUsesView> {
    let funding = budget.funding_status();
    let each = |cover: BudgetResourceKind| -> Option<PlannedSourcesAndUsesView> {
        let sources: Vec<LedgerRow> = budget
            .sources
            .iter()
            .filter(|one| one.kind.provided_resource_kind() == cover)
            .map(|one| LedgerRow {
                name: source_label(one, w),
                note: format_source_note(one, w),
                n: one.amount.map(|n| n.to_string()).or(one.days.map(|n| n.to_string())).unwrap_or_default(),
            })
            .collect();
        let lines: Vec<LedgerRow> = budget
            .lines
            .iter()
            .filter(|one| one.cover == cover)
            .map(|one| LedgerRow {
                name: one.name.clone(),
                note: one.quantity.clone().unwrap_or_default(),
                n: one.amount.map(|n| n.to_string()).or(one.days.map(|n| n.to_string())).unwrap_or_default(),
            })
            .collect();
        if sources.is_empty() && lines.is_empty() {
            return None;
        }
        let (stamp, title, from, to) = match cover {
            BudgetResourceKind::Money => {
                let all = Fen::new(funding.money_there.as_i64() + funding.money_sought.as_i64());
                let title = w.t1("project-money-title", "money", w.format_money(&funding.money_needed));
                (w.t("project-money"), title, all.to_string(), funding.money_needed.to_string())
            }
            BudgetResourceKind::Labour => {
                let title = w.t1("project-labour-title", "days", funding.days_there.to_string());
                (w.t("project-labour"), title, funding.days_there.to_string(), funding.days_needed.to_string())
            }
            BudgetResourceKind::Things => {
                (w.t("project-things"), w.t("project-things-title"), String::new(), String::new())
            }
        };
        let captions = section_caption_translation_keys(cover).map(|key| w.t(key)).into();
        Some(PlannedSourcesAndUsesView { stamp, title, sources, from, lines, to, captions })
    };
    [BudgetResourceKind::Money, BudgetResourceKind::Labour, BudgetResourceKind::Things]
        .into_iter()
        .filter_map(each)
        .collect()
}

/// Converts an amount to a bar length; negative amounts become zero.
pub fn amount_to_bar_length(n: i64) -> u64 {
    u64::try_from(n).unwrap_or(0)
}

/// Renders the money's sources and uses as bars on one scale; `None` if there is nothing to compare.
fn render_money_chart(budget: &Budget, w: &Locale) -> Option<String> {
    let bar = |label: String, amount: Fen, fill: BarFill| BarChartRow {
        label,
        figure: w.format_money(&amount),
        of: 0,
        parts: vec![(amount_to_bar_length(amount.as_i64()), fill)],
    };
    let sources = budget.sources.iter().filter(|one| one.kind.provided_resource_kind() == BudgetResourceKind::Money);
    let sources: Vec<BarChartRow> = sources
        .filter_map(|one| {
            let fill = if one.is_requested_but_unconfirmed() { BarFill::Half } else { BarFill::Full };
            Some(bar(source_label(one, w), one.amount?, fill))
        })
        .collect();
    let lines = budget.lines.iter().filter(|one| one.cover == BudgetResourceKind::Money);
    let lines: Vec<BarChartRow> =
        lines.filter_map(|one| Some(bar(one.name.clone(), one.amount?, BarFill::Full))).collect();
    if sources.len() + lines.len() < 2 {
        return None;
    }
    let mut legend = Vec::new();
    if sources.iter().any(|row| row.parts.iter().any(|(_, fill)| *fill == BarFill::Half)) {
        legend.push((BarFill::Half, w.t("project-sought")));
    }
    let said = |rows: &[BarChartRow]| {
        let all: Vec<String> = rows.iter().map(|row| format!("{} {}", row.label, row.figure)).collect();
        w.join_list(&all.iter().map(String::as_str).collect::<Vec<_>>())
    };
    let (from, to) = (w.t("project-sources-label"), w.t("project-uses-label"));
    Some(chart::render_bar_chart(&BarChart {
        title: w.t("project-picture"),
        description: w.t2("project-picture-says", "from", said(&sources), "to", said(&lines)),
        groups: [(from, sources), (to, lines)].into_iter().filter(|(_, rows)| !rows.is_empty()).collect(),
        legend,
    }))
}

struct ChangeOrderView {
    edition: i64,
    day: Day,
    when: String,
    say: String,
    by: String,
    reason: String,
    changes: Vec<(String, String, String)>,
}

#[derive(Template)]
#[template(path = "build/project/project.html")]
struct ProjectPage {
    record: Record,
    /// HTML of the responsibility matrix.
    matrix: String,
    layout: PageLayout,
    what: String,
    facts: Vec<(String, String)>,
    stopped: Option<String>,
    ledgers: Vec<PlannedSourcesAndUsesView>,
    /// SVG chart of the money's sources and uses.
    picture: Option<String>,
    /// The sum that the village must still raise, and why.
    raise: Option<(String, String)>,
    covered: bool,
    funding: Vec<String>,
    /// The state of each procedure step, and the warning that the project may be part of a larger job.
    steps: Vec<String>,
    upkeep: String,
    safety: String,
    result: Option<String>,
    orders: Vec<ChangeOrderView>,
    is_cause_overturned: bool,
    /// A sentence about the project's money in the cash book, and the URL of its journal.
    money: Option<(String, String)>,
    here: String,
    wants: Vec<ListItemLinkView>,
}

/// Builds the view of a change order, listing each line or source that was added, removed or changed.
fn build_change_order_view(order: &ChangeOrder, w: &Locale, today: Day) -> ChangeOrderView {
    fn compare(before: &[(String, String)], after: &[(String, String)], none: &str) -> Vec<(String, String, String)> {
        let find = |all: &[(String, String)], name: &str| all.iter().find(|(n, _)| n == name).map(|(_, n)| n.clone());
        let mut changes = Vec::new();
        for (name, was) in before {
            let now = find(after, name).unwrap_or_else(|| none.to_owned());
            if now != *was {
                changes.push((name.clone(), was.clone(), now));
            }
        }
        for (name, now) in after.iter().filter(|(name, _)| find(before, name).is_none()) {
            changes.push((name.clone(), none.to_owned(), now.clone()));
        }
        changes
    }
    let amount = |amount: Option<Fen>, days: Option<Workdays>, rest: Option<&String>| match (amount, days) {
        (Some(amount), _) => w.format_money(&amount),
        (None, Some(days)) => w.t1("project-days", "days", days.to_string()),
        (None, None) => rest.cloned().unwrap_or_else(|| w.t("project-things")),
    };
    let lines = |budget: &Budget| -> Vec<(String, String)> {
        budget.lines.iter().map(|one| (one.name.clone(), amount(one.amount, one.days, one.quantity.as_ref()))).collect()
    };
    let sources = |budget: &Budget| -> Vec<(String, String)> {
        let named = |one: &FundingSource| {
            let document = one.document.as_ref().map(|d| w.t1("project-promised", "document", d)).unwrap_or_default();
            w.join_list(&[&amount(one.amount, one.days, one.things.as_ref()), &document])
        };
        budget.sources.iter().map(|one| (source_label(one, w), named(one))).collect()
    };
    let none = w.t("project-order-none");
    let mut changes = compare(&lines(&order.before), &lines(&order.after), &none);
    changes.extend(compare(&sources(&order.before), &sources(&order.after), &none));
    if order.until_before != order.until_after {
        let (before, after) = (w.format_day(&order.until_before, &today), w.format_day(&order.until_after, &today));
        changes.push((w.t("project-until"), before, after));
    }
    ChangeOrderView {
        edition: order.edition,
        day: order.approved_on,
        when: w.format_day(&order.approved_on, &today),
        say: w.t2(
            "project-order-say",
            "before",
            w.format_money(&order.before.total_money()),
            "after",
            w.format_money(&order.after.total_money()),
        ),
        by: w.t1("project-order-by", "who", &order.approved_by),
        reason: order.reason.clone(),
        changes,
    }
}

fn build_project_detail_rows(loaded: &ProjectData, w: &Locale, today: Day) -> Vec<(String, String)> {
    let plan = &loaded.project.plan;
    let span = w.t2(
        "project-span",
        "from",
        w.format_day(&plan.from, &today),
        "until",
        w.format_last_day(&plan.from, &plan.until, &today),
    );
    let mut facts = vec![
        (w.t("project-nature"), w.join_list(&[&w.enum_label(plan.nature), &w.enum_label(plan.purpose)])),
        (w.t("project-scale"), plan.scale.clone()),
        (w.t("project-time"), span),
    ];
    if let Some(partners) = &plan.partners {
        facts.push((w.t("project-partners"), partners.clone()));
    }
    let days = [("project-begun", loaded.project.begun_on), ("project-built", loaded.project.built_on)];
    for (key, day) in days {
        if let Some(day) = day {
            facts.push((w.t(key), w.format_day(&day, &today)));
        }
    }
    facts
}

/// The budget's sources and lines as spreadsheet rows.
fn build_export_rows(budget: &Budget, w: &Locale) -> Vec<[SheetCell; 4]> {
    let mut all = Vec::new();
    let number = |amount, days| BudgetLineQuantity { quantity: None, amount, days };
    for cover in [BudgetResourceKind::Money, BudgetResourceKind::Labour, BudgetResourceKind::Things] {
        let [from, to] = section_caption_translation_keys(cover);
        for one in budget.sources.iter().filter(|one| one.kind.provided_resource_kind() == cover) {
            all.push(cells![w.t(from), source_label(one, w), number(one.amount, one.days), format_source_note(one, w)]);
        }
        for one in budget.lines.iter().filter(|one| one.cover == cover) {
            all.push(cells![w.t(to), one.name.clone(), number(one.amount, one.days), one.quantity.clone()]);
        }
    }
    all
}

fn add_related_pages(record: &mut Record, loaded: &ProjectData, money: Option<ProjectFinances>, w: &app::Locale) {
    let here = format!("/projects/{}", loaded.project.id);
    let matter = format!("/m/{}", loaded.matter_number());

    if let Some(cause) = &loaded.cause {
        // The title says whether the resolution still holds.
        let text = w.t2("revision-label", "noun", w.t("project-cause-of"), "field", w.format_title(cause));
        record.related.push(Link::new(format!("/r/{}", cause.id), text));
    }
    record.add_related(format!("{here}/book"), "book-read");
    record.add_related(format!("{here}/milestones"), "milestone-title");
    record.add_related(format!("{here}/works"), "works-title");
    record.add_related(format!("{here}/acceptance"), "acceptance-title");
    record.add_related(format!("{matter}/levies"), "levy-title");
    record.add_related(format!("{here}/award"), "award-title");
    record.add_related(format!("{here}/account"), "final-account-title");
    if let Some(money) = money {
        record.add_related(money.bills_url(), "bill-list");
    }
    record.add_related(matter, "resolution-chain");
}

async fn build_record(
    ctx: &RequestContext,
    loaded: &ProjectData,
    money: Option<ProjectFinances>,
    budget: Fen,
) -> Result<Record> {
    let w = ctx.locale();
    let project = &loaded.project;
    let id = project.id;
    let path = loaded.place_path();

    let mut record = Record::new(w.format_title(project), &w);
    record.set_state(format_project_state(project, &w), super::list::choose_tag_kind(project));
    record.head.facts = vec![loaded.matter_number(), project.plan.spot.clone()];
    record.add_money("fact-budget", budget);
    record.add_money("fact-spent", money.map(|money| money.spent));
    record.add_fact("column-lead", project.plan.lead.clone());
    record.add_fact("column-planned-end", w.format_day(&project.plan.until, &ctx.today));

    let offered = loaded.list_steps(ctx);
    let is_running =
        loaded.is_cause_overturned || !matches!(project.state, ProjectState::Accepted | ProjectState::Stopped);
    let takes_change = offered.contains(&ProjectStep::Change) && super::forms::takes_change_order(ctx, loaded).await?;
    record.offer_step(offered.contains(&ProjectStep::Pledge), format!("/projects/{id}/pledge"), "pledge-title");
    record.offer_step(
        is_running && ctx.is_allowed(Action::PlanProject, &path),
        format!("/projects/{id}/state"),
        "project-state-title",
    );
    record.offer_page(takes_change, format!("/projects/{id}/change"), "project-order-title");
    record.offer_page(offered.contains(&ProjectStep::AskForHelp), format!("/offers/want?project={id}"), "want-new");
    if let Some(money) = money.filter(|money| !money.is_on_paper) {
        let href = web::parts::bill::new_bill_url(money.book, store::cash::bill::BillChargeTarget::Project(id));
        record.offer_page(ctx.is_allowed(Action::WriteBill, &path), href, "bill-new");
    }

    add_related_pages(&mut record, loaded, money, &w);
    let subject = RecordSubject { noun: EntityKind::Project, id: id.uuid(), matter: Some(project.matter) };
    record.load_next_step_and_history(ctx, subject).await?;
    Ok(record)
}

pub(super) async fn show_project(ctx: RequestContext, Path(id): Path<String>, asked: FormState) -> Result<Response> {
    let id = parse_project_id(&id)?;
    ctx.read_transaction(move |tx| Ok(web::parts::project::cache_empty_project_lists(tx, id)?)).await?;
    let (orders, paid, revised, loaded) = ctx
        .read_pipelined(move |tx| {
            let paid = confirmed_total(&claim::list_project_payments(tx, id)?);
            Ok((
                change_order::list_by_project(tx, id)?,
                paid,
                store::revision::has_history(tx, RevisablePageKind::Project, id.uuid())?,
                load_project_data(tx, id)?,
            ))
        })
        .await?;
    let path = loaded.place_path();
    let plans = ctx.is_allowed(Action::PlanProject, &path);
    if plans && loaded.project.state == ProjectState::Draft {
        // Users who may edit a draft are redirected to its form; everybody else gets 404.
        ctx.authorise(&path, Visibility::Public)?;
        return Ok(redirect_see_other(&format!("/projects/{id}/edit")));
    }
    ctx.authorise(&path, loaded.visibility())?;
    let (w, today) = (ctx.locale(), ctx.today);
    let one = &loaded.project;
    if let Some(file) = ExportFormat::from_query(&asked) {
        let head = ["list-kind", "list-name", "list-amount", "ledger-note"];
        return export_list(&w, file, "budget", head, build_export_rows(&one.budget, &w)).await;
    }
    let funding = one.budget.funding_status().with_award_payments(&one.budget, paid);
    let raise = crate::build::award::describe_amount_to_raise(&ctx, &loaded).await?;
    let key = id.to_string();
    let matrix = web::parts::responsibility::view::render_matrix_section(
        &ctx,
        (ResponsibilitySubjectKind::Project, id.uuid()),
        &key,
        &loaded.ancestors,
    )
    .await?;
    let project = one.clone();
    let money =
        ctx.read_transaction(move |tx| Ok(app::cash::cashbook::project::load_project_finances(tx, &project)?)).await?;
    let (steps, split) = web::parts::procedure::load_steps_and_splitting(&ctx, id).await?;

    let mut record = build_record(&ctx, &loaded, money, funding.money_needed).await?;
    record.corrections = revision::build_history_link(&ctx, RevisablePageKind::Project, id, &path, revised);

    let page = ProjectPage {
        record,
        matrix,
        what: one.plan.what.clone(),
        facts: build_project_detail_rows(&loaded, &w, today),
        stopped: one.stopped_because.clone(),
        ledgers: build_ledger_views(&one.budget, &w),
        picture: render_money_chart(&one.budget, &w),
        raise,
        covered: funding.is_fully_funded(),
        funding: {
            let mut words = describe_funding(&funding, &w);
            if paid > Fen::default() {
                words.push(w.t1("project-award-paid", "money", w.format_money(&paid)));
            }
            words
        },
        steps: procedure::describe_step_states(&steps, &w)
            .into_iter()
            .chain(split.map(|split| procedure::format_project_splitting_warning(&split, &w)))
            .collect(),
        upkeep: one.plan.upkeep.clone().unwrap_or_default(),
        safety: one.plan.safety.clone().unwrap_or_default(),
        result: one.plan.result.clone(),
        orders: orders.iter().map(|order| build_change_order_view(order, &w, today)).collect(),
        is_cause_overturned: loaded.is_cause_overturned,
        money: money.map(|money| (money.summary_sentence(&w), money.journal_url())),
        here: format!("/projects/{id}"),
        wants: crate::build::resource::list_project_wants(&ctx, one).await?,
        layout: PageLayout::for_place(&ctx, &loaded.ancestors).with_matter(&loaded.matter),
    };
    Page(page).render_ok()
}
