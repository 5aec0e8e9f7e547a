//! The public page that draws a random sample of rows from a seed. It needs only the number of rows, so it reads no
//! data.

use app::Result;
use askama::Template;
use axum::response::Response;
use civic::cash::sample::{POPULATION_ROWS_MAX, RandomSampleSpec, SAMPLE_SIZE_MAX};
use civic::people::standing::Visibility;
use web::{FormState, Page, PageLayout, RequestContext};

#[derive(Template)]
#[template(path = "cash/audit_bundle/sample.html")]
struct AuditSamplePage {
    layout: PageLayout,
    form: FormState,
    /// A sentence describing the sample, and the drawn row numbers in order.
    drawn: Option<(String, Vec<u32>)>,
}

fn draw_audit_sample(ctx: &RequestContext, form: &mut FormState) -> Option<(String, Vec<u32>)> {
    let w = ctx.locale();
    let (rows, size) =
        (form.parse_count("rows", POPULATION_ROWS_MAX, &w), form.parse_count("size", SAMPLE_SIZE_MAX, &w));
    let sample = RandomSampleSpec::new(form.value("seed"), size.unwrap_or(1));
    let sample = sample.map_err(|no| form.add_refusal_error(&no, "seed", &w, &ctx.today)).ok()?;
    let (rows, _) = rows.zip(size)?;
    let numbers = sample.draw_row_numbers(rows);
    Some((w.t3("sample-drawn", "seed", sample.seed(), "rows", rows, "n", numbers.len()), numbers))
}

pub(super) async fn show_sample(ctx: RequestContext, mut form: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let sent = form.all_values("seed").next().is_some();
    if form.all_values("size").next().is_none() {
        form.push_value("size", "25");
    }
    let drawn = if sent { draw_audit_sample(&ctx, &mut form) } else { None };
    let ok = form.is_valid();
    let page = Page(AuditSamplePage { layout: PageLayout::new(&ctx), form, drawn });
    if ok { page.render_ok() } else { page.render_unprocessable() }
}
