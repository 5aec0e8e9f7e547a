//! The clerk's one form of a month on paper, in which she says what each line is.

use super::change_list;
use super::lines::LineFields;
use super::view::AgencyData;
use crate::month_end::page::{build_month_page, load_workings};
use app::{OrRefuse, Result};
use axum::extract::Path;
use axum::response::Response;
use civic::cash::agency_list::{AgencyLine, AgencyList, AgencyListRefusal, LineFault, LineLink, Tie};
use civic::cash::bill::BILL_LINE_CHARS_MAX;
use civic::cash::movement::validate_public_text_line;
use civic::record::AuditVerb;
use civic::token::StrEnum;
use web::{FormState, RequestContext};

/// The words that she typed, or the agency's if she ticked them.
fn parse_public_words(ctx: &RequestContext, form: &mut FormState, fields: &LineFields) -> String {
    let (words, field) = match (form.value(&fields.words).trim(), form.value(&fields.copy).trim()) {
        ("", "") => return String::new(),
        (typed, "") => (typed, &fields.words),
        ("", copied) => (copied, &fields.copy),
        _ => {
            form.add_error(&fields.words, ctx.locale().t("agency-words-twice"));
            return String::new();
        }
    };

    validate_public_text_line(words, BILL_LINE_CHARS_MAX, "words").unwrap_or_else(|refusal| {
        form.add_error(field, ctx.locale().refusal_message(&refusal, &ctx.today));
        String::new()
    })
}

fn parse_line(
    ctx: &RequestContext,
    form: &mut FormState,
    (position, shown): (usize, &AgencyLine),
    data: &AgencyData,
) -> AgencyLine {
    let fields = LineFields::new(position);
    let options = data.list.list_link_options(position, &data.known);
    let link = LineLink::parse(form.value(&fields.link)).filter(|link| options.contains(link));

    let stated = shown.item.filter(|_| shown.is_item_stated);
    let line = AgencyLine { link, item: stated, tie: None, public_words: String::new(), ..shown.clone() };
    if line.follows_link() {
        return line;
    }

    let categories = data.list.list_categories(shown);
    let item = categories.into_iter().find(|item| form.has_value(&fields.item, item.as_str())).or(stated);
    let line = AgencyLine { item, ..line };

    let tie = Tie::parse(form.value(&fields.tie));
    if tie.is_some_and(|tie| !line.can_be_tied() || data.choices.iter().all(|choice| choice.clue.tie != tie)) {
        form.add_error(&fields.tie, ctx.locale().t("agency-tie-unfit"));
    }

    let has_words = !line.is_public_as_sum() && !line.is_transfer();
    let public_words = if has_words { parse_public_words(ctx, form, &fields) } else { String::new() };
    AgencyLine { tie, public_words, ..line }
}

fn add_line_error(
    ctx: &RequestContext,
    form: &mut FormState,
    (position, line): (usize, &AgencyLine),
    fault: LineFault,
) {
    let locale = ctx.locale();
    let fields = LineFields::new(position);
    let (field, key) = match fault {
        LineFault::Unanswered => (fields.link, "agency-fault-unanswered"),
        LineFault::LinkTaken => (fields.link, "agency-fault-taken"),
        LineFault::ReversedTooMuch => (fields.link, "agency-fault-too-much"),
        LineFault::NoCategory => (fields.item, "agency-fault-no-category"),
        LineFault::TransferUnpaired => (fields.item, "agency-fault-unpaired"),
    };

    form.add_error(&field, locale.t2(key, "words", &line.words, "money", locale.format_money(&line.size())));
}

pub(in crate::month_end) async fn tie_lines(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let (found, role) = load_workings(&ctx, &id).await?;

    // The fields of a form that showed another list speak of other lines. The write then refuses it.
    let mut tied: Option<AgencyList> = None;
    let data = found.compared.agency.as_ref().filter(|_| found.end.agency.is_some() && found.end.closing.is_none());
    if let Some(data) = data.filter(|data| form.has_value("list", &data.list.fingerprint())) {
        let lines = data.list.lines.iter().enumerate().map(|line| parse_line(&ctx, &mut form, line, data)).collect();
        let list = data.list.clone().with_tied_lines(lines, ctx.today);

        for (position, fault) in list.list_faults(&data.known) {
            if let Some(line) = list.lines.get(position) {
                add_line_error(&ctx, &mut form, (position, line), fault);
            }
        }
        tied = Some(list);
    }
    if !form.is_valid() {
        return build_month_page(&ctx, &found, form).render_unprocessable();
    }

    let tie = move |list: AgencyList, today| match &tied {
        Some(tied) => Ok(list.with_tied_lines(tied.lines.clone(), today)),
        None => Err(AgencyListRefusal::Changed).refuse(),
    };
    let written = change_list(&ctx, (found.end.id, role), (&form, AuditVerb::Change), tie).await;

    form.respond_or_redisplay_form(written, "list", &ctx, async |form| Ok(build_month_page(&ctx, &found, form))).await
}
