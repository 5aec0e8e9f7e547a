//! The register and the payout list, with names, for those who keep or check the book.

use super::register::describe_certificate;
use super::{DistributionData, load_distribution};
use accounting::sharing::holding::Holding;
use accounting::sharing::payout::{PayoutLine, require_signed};
use app::cash::load::CashbookWithPlace;
use app::{Error, Locale, OrRefuse, Result, cells};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::id::Id;
use civic::money::Fen;
use civic::people::standing::Action;
use store::cash::{distribution, holding};
use web::parts::cashbook::load_authorised_cashbook;
use web::pattern::fold_for_search;
use web::{ExportFormat, export_list};
use web::{FormState, Page, PageLayout, RequestContext};

const ROWS_PER_PAGE: usize = 50;

#[derive(Template)]
#[template(path = "cash/sharing/rows.html")]
struct RowsPage {
    layout: PageLayout,
    form: FormState,
    title: String,
    back: (String, String),
    here: String,
    rows: Vec<(String, String)>,
    next: Option<String>,
}

/// Shows a page of the rows that contain the searched text.
fn render_rows<'h>(
    ctx: &RequestContext,
    loaded: &CashbookWithPlace,
    (title, back): (String, (String, String)),
    form: FormState,
    all: impl Iterator<Item = (&'h Holding, String, String)>,
) -> Result<Response> {
    let (skipped, sought) = (form.value("after").parse::<u16>().map_or(0, usize::from), form.value("q").trim());
    let folded = fold_for_search(sought);
    let matches = |text: &str| folded.is_empty() || fold_for_search(text).contains(&folded);
    let mut found = all.filter(|(_, name, text)| matches(name) || matches(text)).skip(skipped);
    let shown: Vec<_> = found.by_ref().take(ROWS_PER_PAGE).collect();
    let next = found.next().map(|_| {
        format!(
            "{}?after={}&q={}",
            ctx.path,
            skipped + ROWS_PER_PAGE,
            form_urlencoded::byte_serialize(sought.as_bytes()).collect::<String>()
        )
    });
    log_access(ctx, shown.iter().map(|(one, ..)| *one));
    let rows = shown.into_iter().map(|(_, name, text)| (name, text)).collect();
    Page(RowsPage {
        layout: PageLayout::for_place(ctx, &loaded.ancestors),
        form: form.clone(),
        title,
        back,
        here: ctx.path.clone(),
        rows,
        next,
    })
    .render_ok()
}

pub(super) fn log_access<'h>(ctx: &RequestContext, shown: impl IntoIterator<Item = &'h Holding>) {
    ctx.set_access_log_subjects(shown.into_iter().filter_map(|one| one.household).map(Id::uuid));
}

pub(super) fn describe_period(one: &Holding, w: &Locale) -> String {
    let ended =
        one.ended.as_ref().map(|(day, ground)| w.t2("shares-until", "day", w.format_full_day(day), "ground", ground));
    w.join_list(&[
        &ended.unwrap_or_default(),
        &w.t2("shares-since", "day", w.format_full_day(&one.from), "ground", &one.ground),
        &one.changed_on.map(|day| w.t1("shares-changed-on", "day", w.format_full_day(&day))).unwrap_or_default(),
    ])
}

pub(super) async fn show_register(ctx: RequestContext, Path(id): Path<String>, asked: FormState) -> Result<Response> {
    let ((loaded, _), w, file) =
        (load_authorised_cashbook(&ctx, &id).await?, ctx.locale(), ExportFormat::from_query(&asked));
    let (book, today, reads_roll) =
        (loaded.book.clone(), ctx.today, ctx.is_allowed(Action::ReadRoll, &loaded.place_and_ancestor_ids()));
    let (all, roll) = ctx
        .read_transaction(move |tx| {
            Ok((
                holding::list_by_book(tx, book.id, file.map(|_| today))?,
                if reads_roll { holding::list_roll(tx, book.village, today)? } else { Vec::new() },
            ))
        })
        .await?;
    let homes: std::collections::BTreeMap<_, _> =
        roll.into_iter().map(|(_, hamlet, id, label)| (Some(id), (hamlet, label))).collect();
    let find_home = |one: &Holding| homes.get(&one.household).cloned().unwrap_or_default();
    if let Some(file) = file {
        log_access(&ctx, &all);
        let rows: Vec<_> = all
            .iter()
            .map(|one| {
                let (own, (hamlet, label)) = (one.certificate.clone(), find_home(one));
                cells![own.number, own.holder, hamlet, label, own.members, Fen::new(own.shares)]
            })
            .collect();
        return export_list(
            &w,
            file,
            "shares",
            ["shares-number", "shares-holder", "shares-group", "shares-household", "shares-members", "shares-shares"],
            rows,
        )
        .await;
    }
    let rows = all.iter().map(|one| {
        let home = if one.household.is_some() || one.certificate.is_collective {
            find_home(one).1
        } else {
            w.t("shares-no-household")
        };
        (one, describe_certificate(&one.certificate, &w), w.join_list(&[&describe_period(one, &w), &home]))
    });
    render_rows(
        &ctx,
        &loaded,
        (w.t("shares-title"), (format!("/cashbooks/{}/distributions", loaded.book.id), w.t("menu-entry-sharing"))),
        asked,
        rows,
    )
}

/// Loads each line with its number and its holding.
pub(super) async fn load_lines(
    ctx: &RequestContext,
    data: &DistributionData,
) -> Result<Vec<(i64, PayoutLine, Holding)>> {
    let one = data.one.clone();
    ctx.read_transaction(move |tx| {
        Ok((1..)
            .zip(&one.lines)
            .zip(distribution::list_holdings(tx, &one)?)
            .map(|((n, line), own)| (n, *line, own))
            .collect())
    })
    .await
}

pub(super) async fn show_lines(ctx: RequestContext, Path(id): Path<String>, asked: FormState) -> Result<Response> {
    let (data, w) = (load_distribution(&ctx, &id).await?, ctx.locale());
    let all = load_lines(&ctx, &data).await?;

    let book = data.one.cashbook;
    let today = ctx.today;
    let households = ctx.read_transaction(move |tx| Ok(holding::list_household_members(tx, book, today)?)).await?;
    let warn = |line: &PayoutLine, own: &Holding, w: &Locale| {
        let members = own.household.and_then(|id| households.get(&id));
        if line.is_open() && members.is_some_and(|members| own.has_lost_holder(members)) {
            w.t("sharing-holder-gone")
        } else {
            String::new()
        }
    };

    let Some(file) = ExportFormat::from_query(&asked) else {
        let rows = all.iter().map(|(n, line, own)| {
            let name = w.t3(
                "sharing-line",
                "n",
                n.to_string(),
                "holder",
                &own.certificate.holder,
                "money",
                w.format_money(&line.amount),
            );
            (
                own,
                name,
                w.join_list(&[
                    &w.enum_label(line.state),
                    &warn(line, own, &w),
                    &describe_certificate(&own.certificate, &w),
                ]),
            )
        });
        return render_rows(
            &ctx,
            &data.loaded,
            (w.t("sharing-lines"), (format!("{}/keep", data.href), data.title.clone())),
            asked,
            rows,
        );
    };
    log_access(&ctx, all.iter().map(|(.., own)| own));
    if asked.value("bank").is_empty() {
        let rows: Vec<_> = all
            .into_iter()
            .map(|(n, line, Holding { certificate: own, .. })| {
                cells![n, own.number, own.holder, Fen::new(own.shares), line.amount, w.enum_label(line.state)]
            })
            .collect();
        return export_list(
            &w,
            file,
            "payout",
            [
                "sharing-column-number",
                "shares-number",
                "shares-holder",
                "shares-shares",
                "sharing-column-amount",
                "sharing-column-state",
            ],
            rows,
        )
        .await;
    }
    data.one.check_may_pay(data.verdict).refuse()?;
    require_signed(data.bill.clone()).refuse()?;
    if data.awaits_bank {
        return Err(Error::refused(&civic::cash::bill::BillRefusal::BankUnchecked));
    }
    // A bank reads Chinese headings, and would take a row of totals for a payee. So count and total are in the file's name.
    let zh = ctx.app.locale(app::Lang::Zh);
    let purpose = super::format_title(&data.one, &zh);
    let rows: Vec<_> = all
        .into_iter()
        .filter(|(_, line, _)| line.is_open())
        .map(|(n, line, own)| {
            // The warning stands where the treasurer types the account, so it never reaches the bank.
            let account = warn(&line, &own, &zh);
            cells![n, own.certificate.holder, account, line.amount, purpose.clone(), own.certificate.number]
        })
        .collect();
    let name = format!("batch-{}-{}", rows.len(), data.one.sum_lines(PayoutLine::is_open));
    export_list(
        &zh,
        file,
        &name,
        [
            "sharing-column-number",
            "shares-household",
            "sharing-column-account",
            "sharing-column-amount",
            "sharing-column-purpose",
            "shares-number",
        ],
        rows,
    )
    .await
}
