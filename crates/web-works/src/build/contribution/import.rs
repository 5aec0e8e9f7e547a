//! Imports gifts and labour from a spreadsheet: a preview, then one write. Each entry still needs a second person's
//! confirmation.

use super::labels::{describe_contributed_item, format_amount};
use super::manage::{default_form_state, receiving_account_options};
use crate::build::project::load_authorised_project;
use app::table_errors::describe_row_errors;
use app::{Error, Locale, OrRefuse, Result};
use axum::extract::Path;
use axum::response::Response;
use civic::build::closing;
use civic::build::contribution::{
    Contribution, ContributionChannel, ContributionContent, ContributionEntryMetadata, ContributionKind,
    ContributionState, Giver, ReceivingAccountKind,
};
use civic::build::workday::Workdays;
use civic::id::{ContributionId, PlaceId, ProjectId};
use civic::money::Fen;
use civic::people::notification::ActionOnBehalfKind;
use civic::people::place::find_village;
use civic::people::table::RowError;
use civic::record::AuditVerb;
use civic::refusal::Refuse;
use civic::token::StrEnum;
use importers::ledger::gift_plan::{ExistingContributions, GiftImportPlan, plan_import};
use importers::ledger::gifts::{self as law, GiftRow};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use store::build::contribution::{self, ContributionWithDonorName};
use store::build::{final_account, givers};
use store::{Tx, UnitOfWork};
use web::parts::import_upload::{ImportPageConfig, ImportTotal};
use web::parts::notification::notify_resident;
use web::parts::project::ProjectData;
use web::{FormState, RequestContext, idempotent_write, read_table_upload};

/// The maximum number of existing contributions that an import is checked against for duplicates.
const DUPLICATE_CHECK_ENTRIES_MAX: u32 = 20_000;
/// The maximum number of distinct public texts in one import. Each needs a field in the confirmation form.
const PUBLIC_TEXTS_PER_IMPORT_MAX: usize = 300;

/// Lists all entries of a project. Fails above `DUPLICATE_CHECK_ENTRIES_MAX`, because comparing with only a part would create
/// duplicates.
pub fn list_all_entries(tx: &mut Tx<'_>, project: ProjectId) -> Result<Vec<ContributionWithDonorName>> {
    let mut all = contribution::list_by_project(tx, project, DUPLICATE_CHECK_ENTRIES_MAX + 1)?;
    if app::list_limits::truncate_to_page(&mut all, DUPLICATE_CHECK_ENTRIES_MAX) {
        Err(Error::TooLarge)
    } else {
        Ok(all)
    }
}

fn build_upload_form<'a>(loaded: &'a ProjectData, w: &Locale) -> ImportPageConfig<'a> {
    let mut ledgers = vec![(String::new(), w.t("ledger-import-any"))];
    ledgers.extend(ContributionKind::ALL.iter().map(|kind| (kind.as_str().to_owned(), w.enum_label(*kind))));
    let words = ["ledger-import-gifts", "ledger-import-gifts-text", "ledger-import-gifts-hint"];
    ImportPageConfig {
        ledgers,
        accounts: receiving_account_options(w),
        ..ImportPageConfig::for_project(w, words, loaded, "/gifts")
    }
}

pub(super) async fn show_import_form(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let (loaded, _) = load_authorised_project(&ctx, &id).await?;
    ctx.set_access_log_subjects([]);
    let form = default_form_state(&ctx, loaded.project.id).await?;
    build_upload_form(&loaded, &ctx.locale()).show_form(&ctx, form)
}

/// A parsed spreadsheet, with the other fields of its form.
struct ContributionImport {
    project: ProjectId,
    village: Option<PlaceId>,
    rows: Vec<GiftRow>,
    /// The imported texts that will be public, as (row number, form field, text).
    texts: Vec<(usize, String, String)>,
    form: FormState,
    with: ContributionEntryMetadata,
}

/// Gives each distinct public text a form field, such as `task-7`. Moderation reads these fields and lets the author
/// rewrite them, so a submitted field replaces the spreadsheet's text.
fn assign_fields_to_public_texts(rows: &mut [GiftRow], form: &FormState) -> Vec<(usize, String, String)> {
    let (mut first, mut all) = (BTreeMap::new(), Vec::new());
    for row in rows {
        let number = row.row;
        for (name, text) in row.public_texts() {
            let field = format!("{name}-{}", first.entry((name, text.clone())).or_insert(number));
            if let Some(sent) = form.all_values(&field).next() {
                *text = sent.to_owned();
            }
            all.push((number, field, text.clone()));
        }
    }
    all
}

impl ContributionImport {
    fn build_import_plan(&self, tx: &mut Tx<'_>) -> Result<GiftImportPlan> {
        let project = tx.get(self.project)?;
        let entries: Vec<_> =
            list_all_entries(tx, self.project)?.into_iter().map(|one| (one.contribution, one.name)).collect();
        let since = self.rows.iter().fold(self.with.today, |first, row| first.min(row.day));
        let givers = self
            .village
            .map(|village| givers::load_village_donor_index(tx, village, since))
            .transpose()?
            .unwrap_or_default();
        let account = (ReceivingAccountKind::parse(self.form.value("account")), self.form.value("account_name"));
        let mut plan = plan_import(
            &self.rows,
            &ExistingContributions { project: &project, entries: &entries, givers: &givers, account },
            &self.with,
        );
        plan.entry_count_before = entries.len();
        if !plan.new.is_empty() {
            closing::check_no_final_account_published(&final_account::list_by_project(tx, self.project)?)
                .map_err(|late| vec![late])?;
        }
        // All gifts in one spreadsheet go to the same account, so checking one is enough.
        if let Some((_, one)) = plan.entries_to_write().find(|(_, one)| one.account.is_some()) {
            store::cash::follow::check_gift_account(tx, one)?.refuse()?;
        }
        Ok(plan)
    }

    /// The form fields that confirm an import plan. The import requires all of them, so that it matches the preview and
    /// its texts pass moderation.
    fn confirmation_fields(&self, plan: &GiftImportPlan) -> BTreeMap<String, String> {
        let new: BTreeSet<usize> = plan.new.iter().map(|(row, _)| *row).collect();
        let texts = self
            .texts
            .iter()
            .filter(|(row, ..)| new.contains(row))
            .map(|(_, field, text)| (field.clone(), text.clone()));
        let kept = ["kind", "account", "account_name"].map(|name| (name.to_owned(), self.form.value(name).to_owned()));
        texts.chain(kept).chain([("take".to_owned(), format!("{}+{}", new.len(), plan.fulfilled.len()))]).collect()
    }

    fn apply_import(&self, uow: &mut UnitOfWork<'_, '_>, ctx: &RequestContext) -> Result<String> {
        let plan = self.build_import_plan(uow.tx)?;
        let previewed =
            self.confirmation_fields(&plan).iter().all(|(name, value)| self.form.value(name) == value.as_str());
        let matter = plan
            .entries_to_write()
            .next()
            .map(|(_, one)| one.matter)
            .filter(|_| previewed && plan.faults.is_empty() && plan.refusals.is_empty());
        let matter = matter.ok_or_else(|| Error::refused(&RowError::new(0, 0, "ledger-import-changed", "")))?;
        let mut told = BTreeSet::new();
        for (_, one) in plan.new {
            let made = Contribution { id: uow.new_id(), ..one };
            uow.insert(&made, AuditVerb::Create)?;
            if let Giver::Resident(who) = made.giver
                && told.insert(who)
            {
                notify_resident(uow.tx, ctx, who, ActionOnBehalfKind::Contribution)?;
            }
        }
        for (_, one) in &plan.fulfilled {
            uow.update(one, AuditVerb::Change)?;
        }
        uow.touch_matter_last_activity(matter)?;
        Ok(format!("/projects/{}/gifts", self.project))
    }

    /// A row of the preview. It shows the name as uploaded.
    fn preview_row(&self, number: usize, one: &Contribution, w: &Locale) -> (String, String) {
        let name = self.rows.iter().find(|row| row.row == number).map_or("", |row| row.giver.as_str());
        let parts = [
            one.day_for_sorting().map(|day| w.format_full_day(&day)).unwrap_or_default(),
            if name.is_empty() { w.enum_label(one.giver.kind()) } else { name.to_owned() },
            describe_contributed_item(&one.contributed, w),
            format_amount(&one.contributed, w),
            one.receipt.as_ref().map(|n| w.t1("ledger-receipt-n", "n", n)).unwrap_or_default(),
            if one.state == ContributionState::Pledged { w.enum_label(one.state) } else { String::new() },
            if one.named { w.t("gift-named") } else { String::new() },
        ];
        (String::new(), w.t2("ledger-rows", "rows", number, "text", w.join_list(&parts.each_ref().map(String::as_str))))
    }
}

/// The error messages of a plan. An error about the receiving account is shown once, at its field.
fn describe_plan_errors(plan: &GiftImportPlan, form: &mut FormState, ctx: &RequestContext) -> Vec<String> {
    let w = ctx.locale();
    let mut sentences = describe_row_errors(&w, &plan.faults, &ctx.today);
    let said = plan
        .refusals
        .iter()
        .map(|(row, refusal)| (*row, refusal.field().unwrap_or_default(), w.refusal_message(refusal, &ctx.today)));
    for group in table::group(said, |(_, field, text)| (*field, text.clone())) {
        let rows = table::row_ranges(group.iter().map(|(row, ..)| *row));
        let Some((_, field, text)) = group.into_iter().next() else { continue };
        if field.starts_with("account") {
            form.add_error(field, text);
        } else {
            let column = if field == "people" { None } else { w.try_translate(&format!("gift-{field}")) };
            sentences.push(w.t2(
                "ledger-rows",
                "rows",
                rows,
                "text",
                w.join_list(&[&column.unwrap_or_default(), &text]),
            ));
        }
    }
    sentences
}

fn summarise_import_plan(plan: &GiftImportPlan, only: Option<ContributionKind>, w: &Locale) -> Vec<String> {
    let (mut money, mut work) = (Fen::default(), Workdays::default());
    for (_, one) in plan.entries_to_write() {
        match &one.contributed {
            ContributionContent::Cash(amount) => money = money.plus(*amount),
            ContributionContent::Labour { days, .. } => work = work.plus(*days),
            ContributionContent::Thing { .. } => {}
        }
    }
    let mut said = vec![match plan.entries_to_write().count() {
        0 => w.t("ledger-import-same"),
        n => w.t3("ledger-import-sums", "n", n, "money", w.format_money(&money), "days", work.to_string()),
    }];
    let known = table::row_ranges(plan.known.iter().map(|(row, _)| *row));
    said.extend((!known.is_empty()).then(|| w.t1("ledger-import-known", "rows", &known)));
    said.extend(only.map(|kind| w.t1("ledger-import-only", "kind", w.enum_label(kind))));
    said
}

fn render_preview(
    ctx: &RequestContext,
    loaded: &ProjectData,
    import: &ContributionImport,
    plan: &GiftImportPlan,
    mut form: FormState,
) -> Result<Response> {
    let w = ctx.locale();
    // Record these givers in the access log, because the preview reveals whether they have already made a gift.
    let givers = plan
        .known
        .iter()
        .filter_map(|(_, giver)| giver.as_ref())
        .chain(plan.entries_to_write().map(|(_, one)| &one.giver));
    ctx.set_access_log_subjects(givers.filter_map(Giver::resident_or_household_id).collect::<BTreeSet<_>>());
    let (mut faults, confirm) = (describe_plan_errors(plan, &mut form, ctx), import.confirmation_fields(plan));
    faults.extend((confirm.len() > PUBLIC_TEXTS_PER_IMPORT_MAX).then(|| w.t("ledger-import-texts")));
    if !faults.is_empty() || !form.is_valid() {
        return build_upload_form(loaded, &w).show_errors(ctx, form, faults);
    }
    let lines = |all: &[(usize, Contribution)]| {
        all.iter().map(|(row, one)| import.preview_row(*row, one, &w)).collect::<Vec<_>>()
    };
    let notes: Vec<_> =
        describe_row_errors(&w, &plan.notes, &ctx.today).into_iter().map(|note| (String::new(), note)).collect();
    let sections = vec![
        (w.t("import-notes"), notes),
        (w.t("ledger-import-fulfilled"), lines(&plan.fulfilled)),
        (w.t("ledger-import-new"), lines(&plan.new)),
    ];
    let summary = summarise_import_plan(plan, ContributionKind::parse(form.value("kind")), &w);
    let confirm = if plan.entries_to_write().next().is_some() { confirm.into_iter().collect() } else { Vec::new() };
    let total = ImportTotal::grown(w.t("import-total-entries"), plan.entry_count_before, plan.new.len());
    build_upload_form(loaded, &w).with_totals([total]).show_report(ctx, form, summary, sections, confirm)
}

/// Responds with the preview, or imports if the form confirms a preview.
pub(super) async fn submit_import(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let (loaded, role) = load_authorised_project(&ctx, &id).await?;
    let (w, only) = (ctx.locale(), ContributionKind::parse(form.value("kind")));
    let text = read_table_upload(&ctx, &mut form, law::GIFT_COLUMNS).await?;
    let mut rows = match web::parts::import_upload::parse_upload(&ctx, text, law::GIFT_COLUMNS, move |table, words| {
        law::read_rows(table, only, words)
    })
    .await?
    {
        Ok(_) if form.has_value("back", "1") => return build_upload_form(&loaded, &w).show_form(&ctx, form),
        Ok(rows) => rows,
        Err(faults) => return build_upload_form(&loaded, &w).show_errors(&ctx, form, faults),
    };
    // Other marks can give a row other texts than those that the last preview sent back.
    let blank = FormState::default();
    let texts = assign_fields_to_public_texts(&mut rows, if form.table_step.is_redrawn { &blank } else { &form });
    let id = ContributionId::from(uuid::Uuid::nil());
    let with = ContributionEntryMetadata {
        id,
        by: Some(ctx.account()?),
        channel: ContributionChannel::Paper,
        today: ctx.today,
        now: ctx.now,
    };
    let village = find_village(&loaded.ancestors).map(|place| place.id);
    let import =
        Arc::new(ContributionImport { project: loaded.project.id, village, rows, texts, form: form.clone(), with });
    let (own, sender) = (Arc::clone(&import), ctx.clone());
    let answer = if form.confirmation("take").is_empty() {
        let plan = ctx.read_transaction(move |tx| own.build_import_plan(tx)).await;
        plan.and_then(|plan| render_preview(&ctx, &loaded, &import, &plan, form.clone()))
    } else {
        idempotent_write(&ctx, role, &form, move |uow| own.apply_import(uow, &sender)).await
    };
    if let Some(done) = form.catch_refusal_as_field_error(answer, "table", &ctx)? {
        return Ok(done);
    }
    // An error may name a field of the single-entry form, which this form lacks.
    let said = form.errors().iter().map(|(_, sentence)| sentence.clone()).collect();
    build_upload_form(&loaded, &w).show_errors(&ctx, import.form.clone(), said)
}
