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
    f: FormState,
    /// A sentence describing the sample, and the drawn row numbers in order.
    drawn: Option<(String, Vec<u32>)>,
}

fn draw_audit_sample(ctx: &RequestContext, f: &mut FormState) -> Option<(String, Vec<u32>)> {
    let w = ctx.locale();
    let (rows, size) = (f.parse_count("rows", POPULATION_ROWS_MAX, &w), f.parse_count("size", SAMPLE_SIZE_MAX, &w));
    let sample = RandomSampleSpec::new(f.value("seed"), size.unwrap_or(1));
    let sample = sample.map_err(|no| f.add_refusal_error(&no, "seed", &w, &ctx.today)).ok()?;
    let (rows, _) = rows.zip(size)?;
    let numbers = sample.draw_row_numbers(rows);
    Some((w.t3("sample-drawn", "seed", sample.seed(), "rows", rows, "n", numbers.len()), numbers))
}

pub(super) async fn show_sample(ctx: RequestContext, mut f: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let sent = f.all_values("seed").next().is_some();
    if f.all_values("size").next().is_none() {
        f.push_value("size", "25");
    }
    let drawn = if sent { draw_audit_sample(&ctx, &mut f) } else { None };
    let ok = f.is_valid();
    let page = Page(AuditSamplePage { layout: PageLayout::new(&ctx), f, drawn });
    if ok { page.render_ok() } else { page.render_unprocessable() }
}
