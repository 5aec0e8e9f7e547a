//! The part of every form "done" that concerns the matter: what now exists, who keeps it, and who benefits.

use crate::{FormState, RequestContext};
use app::build::job_result::JobResult;
use app::{Locale, Result};
use civic::build::doorstep::JOB_LINE_CHARS_MAX;
use civic::id::MatterId;
use civic::lifecycle::matter::Matter;
use civic::lifecycle::result::RESULT_NAME_CHARS_MAX;
use civic::money::Fen;
use civic::stage::MatterKind;

/// What `build/job/result.html` asks.
#[derive(Clone)]
pub struct JobResultFields {
    pub matter: MatterId,
    pub asks_name: bool,
    pub asks_keeper: bool,
    pub asks_beneficiaries: bool,
}

impl JobResultFields {
    pub async fn load(ctx: &RequestContext, matter: &Matter) -> Result<Self> {
        let id = matter.id;
        let facilities = ctx.read_transaction(move |tx| Ok(store::manage::facility::list_by_matter(tx, id)?)).await?;

        Ok(Self {
            matter: id,
            asks_name: matter.result_name.is_none(),
            asks_keeper: facilities.is_empty() && matter.kind != MatterKind::Rule,
            asks_beneficiaries: matter.beneficiaries.is_none(),
        })
    }

    /// Puts the faults of these fields on the form.
    pub fn parse(self, ctx: &RequestContext, form: &mut FormState, title: &str) -> JobResult {
        let w = ctx.locale();
        super::organisation::check_doer_is_offered(ctx, form, "keeper");
        let name = form.parse_optional_single_line_text("result_name", RESULT_NAME_CHARS_MAX, &w).flatten();
        let mut parse_line = |field| form.parse_optional_single_line_text(field, JOB_LINE_CHARS_MAX, &w).flatten();

        JobResult {
            matter: self.matter,
            title: civic::text::truncate(title, civic::manage::facility::FACILITY_NAME_CHARS_MAX - 1),
            name: name.filter(|_| self.asks_name),
            keeper: parse_line("keeper").filter(|_| self.asks_keeper),
            beneficiaries: parse_line("beneficiaries").filter(|_| self.asks_beneficiaries),
        }
    }
}

pub fn describe_sums(budget: Fen, spent: Option<Fen>, w: &Locale) -> String {
    let spent = spent.map(|spent| w.t1("job-spent", "money", w.format_money(&spent)));
    w.join_list(&[&w.t1("job-budget", "money", w.format_money(&budget)), &spent.unwrap_or_default()])
}
