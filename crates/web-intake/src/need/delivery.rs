//! The list of answers that staff must deliver in person or by phone, and the form that marks them as delivered.

use super::handle::save_manual_answer_delivery;
use super::work::{NeedListContext, load_list_context};
use app::list_limits::truncate_to_page;
use app::{Error, Locale, Result};
use askama::Template;
use axum::response::Response;
use civic::id::AnswerId;
use civic::intake::answer::AnswerDeliveryState;
use civic::people::standing::{Action, Visibility};
use civic::time::Day;
use store::intake::{answer, need};
use store::people::place;
use web::parts::place::build_place_header;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};

/// Page size: about as many answers as one person delivers in a day or two.
const ANSWERS_PER_PAGE: u32 = 100;

struct DeliveryRowView {
    id: String,
    href: String,
    who: String,
    place: String,
    title: String,
    reply: String,
    reason: Option<String>,
    channel: String,
    phone: Option<String>,
    failed: bool,
    answered: String,
}

/// Builds one row of the delivery list. `calls` is true if the user makes the phone calls. The printed list never shows
/// phone numbers.
fn build_row_view(line: &answer::ListedAnswer, calls: bool, w: &Locale, today: Day) -> DeliveryRowView {
    let need = &line.need;
    // Private answers are given face to face, so their text is never printed on the list.
    let open = need.is_public();
    let said = |text: &Option<String>| text.clone().filter(|_| open);
    DeliveryRowView {
        id: line.answer.id.to_string(),
        href: format!("/needs/{}", need.id),
        who: need.name.clone().unwrap_or_else(|| w.enum_label(need.who)),
        place: w.join_list(&[&line.place_name, need.spot.as_deref().unwrap_or_default()]),
        title: match (&line.title, &line.number) {
            (Some(title), Some(number)) if open => w.join_list(&[title, number]),
            _ => w.t1("answers-raised", "day", w.format_day(&need.raised, &today)),
        },
        reply: said(&need.reply).unwrap_or_else(|| w.t("answers-face-to-face")),
        reason: said(&need.reason),
        channel: w.enum_label(line.answer.channel),
        phone: line.answer.number_to_call(need).filter(|_| calls).map(str::to_owned),
        failed: line.answer.state == AnswerDeliveryState::Failed,
        answered: w.format_day(&line.answer.answered, &today),
    }
}

#[derive(Template)]
#[template(path = "intake/need/answers.html")]
struct UndeliveredAnswersPage {
    layout: PageLayout,
    form: FormState,
    note: Option<String>,
    place: String,
    places: Vec<(String, String)>,
    rows: Vec<DeliveryRowView>,
    next: Option<String>,
    back: String,
    print: String,
    /// Whether the user may mark answers as delivered.
    ticks: bool,
}

async fn load_undelivered(
    ctx: &RequestContext,
    ground: &NeedListContext,
    after: Option<AnswerId>,
) -> Result<(Vec<answer::ListedAnswer>, bool)> {
    let place = ground.ancestors.first().ok_or(Error::NotFound)?.id;
    let private = ground.private;
    let mut lines =
        ctx.read_transaction(move |tx| Ok(answer::list_undelivered(tx, place, after, ANSWERS_PER_PAGE + 1)?)).await?;
    let more = truncate_to_page(&mut lines, ANSWERS_PER_PAGE);
    lines.retain(|line| private || line.need.sorting.is_none_or(|sorting| sorting.is_public()));
    ctx.set_access_log_subjects(lines.iter().map(|line| line.need.id.uuid()));
    Ok((lines, more))
}

async fn build_answers_page(
    ctx: &RequestContext,
    ground: NeedListContext,
    after: Option<AnswerId>,
    form: FormState,
    note: Option<String>,
) -> Result<Page<UndeliveredAnswersPage>> {
    let (lines, more) = load_undelivered(ctx, &ground, after).await?;
    let (w, today) = (ctx.locale(), ctx.today);
    let brand = build_place_header(&ground.ancestors);
    let code = ground.ancestors.first().map(|place| place.code.to_string()).unwrap_or_default();
    let next = lines.last().filter(|_| more).map(|last| format!("/needs/answers?v={code}&after={}", last.answer.id));
    Ok(Page(UndeliveredAnswersPage {
        form,
        note,
        rows: lines.iter().map(|line| build_row_view(line, ground.private, &w, today)).collect(),
        next,
        back: format!("/needs?v={code}"),
        print: format!("/needs/answers/print?v={code}"),
        ticks: ground.private,
        place: code,
        places: ground.places,
        layout: PageLayout::new(ctx).with_compact_table_style().with_place_header_and_phone(&brand),
    }))
}

pub(super) async fn list_undelivered_answers(ctx: RequestContext, fields: FormState) -> Result<Response> {
    let ground = load_list_context(&ctx, fields.value("v")).await?;
    let form = FormState::empty(&ctx.app).with_value("day", ctx.today.to_string());
    let note = fields.has_value("done", "1").then(|| ctx.locale().t("needs-done-arrived"));
    build_answers_page(&ctx, ground, AnswerId::parse(fields.value("after")), form, note).await?.render_ok()
}

#[derive(Template)]
#[template(path = "intake/need/answers-paper.html")]
struct DeliveryPrintPage {
    layout: PageLayout,
    back: String,
    place: String,
    day: String,
    rows: Vec<DeliveryRowView>,
}

/// Prints the list for delivery by hand: answers requested on paper, and answers whose phone call nobody picked up.
pub(super) async fn print_delivery_list(ctx: RequestContext, fields: FormState) -> Result<Response> {
    let ground = load_list_context(&ctx, fields.value("v")).await?;
    let (lines, _) = load_undelivered(&ctx, &ground, None).await?;
    let (w, today) = (ctx.locale(), ctx.today);
    let brand = build_place_header(&ground.ancestors);
    let code = ground.ancestors.first().map(|place| place.code.to_string()).unwrap_or_default();
    let layout = PageLayout::new(&ctx).with_place_header_and_phone(&brand).with_print_style("sheet rows");
    let page = DeliveryPrintPage {
        back: format!("/needs/answers?v={code}"),
        place: brand.name.clone(),
        day: w.format_full_day(&today),
        rows: lines.iter().map(|line| build_row_view(line, false, &w, today)).collect(),
        layout,
    };
    Page(page).render_ok()
}

/// Marks each ticked answer as delivered orally or on paper.
pub(super) async fn record_deliveries(ctx: RequestContext, fields: FormState) -> Result<Response> {
    let ground = load_list_context(&ctx, fields.value("v")).await?;
    let role = ctx.authorise(&ground.path, Visibility::Draft)?;
    let w = ctx.locale();
    let mut form = fields.clone();
    let day = form.parse_day("day", &w);
    let mut ids: Vec<AnswerId> = fields.all_values("one").filter_map(AnswerId::parse).collect();
    ids.sort_unstable();
    ids.dedup();
    ids.truncate(usize::try_from(ANSWERS_PER_PAGE).unwrap_or(usize::MAX));
    if ids.is_empty() {
        form.add_error("one", w.t("answers-none-ticked"));
    }
    let Some(day) = day.filter(|_| form.is_valid()) else {
        return build_answers_page(&ctx, ground, None, form, None).await?.render_unprocessable();
    };
    let code = ground.ancestors.first().map(|place| place.code.to_string()).unwrap_or_default();
    let by = ctx.account()?;
    let own = ctx.clone();
    let handed = fields.has_value("how", "handed");
    let done = idempotent_write(&ctx, role, &fields, move |uow| {
        for id in &ids {
            let one = uow.get(*id)?;
            let raised_at = need::get_excluding_complaints(uow.tx, one.need)?.place;
            let path = place::ancestor_ids(uow.tx, raised_at)?;
            if !own.is_allowed(Action::HandleNeeds, &path) {
                return Err(Error::NotFound);
            }
            save_manual_answer_delivery(uow, &one, handed, by, day)?;
        }
        Ok(format!("/needs/answers?v={code}&done=1"))
    })
    .await;
    match done {
        Err(error @ (Error::Refused(_) | Error::Faults(_))) => {
            let mut form = fields.clone();
            form.attach_refusal_or_propagate(error, "one", &w, &ctx.today)?;
            build_answers_page(&ctx, ground, None, form, None).await?.render_unprocessable()
        }
        done => done,
    }
}
