//! The paper of a survey: questionnaires for the camera, and plain sheets for judges and appraisals.

use super::appraisal::list_grade_labels;
use super::begin::ChoicePage;
use super::load::{SurveyData, load_for_host, load_public_survey};
use super::question_view::QuestionView;
use super::verdicts::list_criteria;
use app::evaluate::survey::localise_questionnaire;
use app::{Error, Locale, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::people::place::format_full_place_name;
use pdf::drawn::{self, AreaTextStyle};
use scan::{QuestionLayout, Rect, ScannablePageLayout};
use surveys::paper::{BOXES_PER_AREA, QuestionBlock, ROW_HEIGHT_MM};
use surveys::questionnaire::{Question, QuestionKind};
use surveys::refusal::SurveyRefusal;
use surveys::survey::{SubjectState, Survey, SurveyState, SurveyStep};
use uuid::Uuid;
use web::parts::pile::print::{self, DraftScannablePage, RULED_LINE_THICKNESS_MM, rect_to_area};
use web::parts::pile::{QuestionnaireScanTarget, ScanBatchKind, ScanBatchTarget};
use web::{FormState, ListItemLinkView, Page, PageLayout, RequestContext};

/// The centres of a row's boxes, and the width of the label left of each. Paper is folded at 70, 105 and 140 mm, so none lies there.
const fn place_columns(columns: usize) -> (&'static [f32], f32) {
    match columns {
        5 => (&[41.0, 78.0, 115.0, 152.0, 189.0], 19.0),
        2 => (&[92.0, 189.0], 74.0),
        _ => (&[189.0], 171.0),
    }
}

fn draw_question(sheet: &mut DraftScannablePage, one: &Question, view: &QuestionView, top: f32) -> f32 {
    let block = QuestionBlock::measure(view.at, one);
    let (title, (centres, width)) = (Rect::new(12.0, top, 186.0, block.title.into()), place_columns(block.columns));
    let style = if one.kind == QuestionKind::Note { AreaTextStyle::Plain } else { AreaTextStyle::Bold };
    sheet.page.write_text(rect_to_area(title), &format!("{} {}", one.heading, view.legend), 5.0, style);
    sheet.page.write_text(
        [12.0, top + title.height, 186.0, block.remarks.into()],
        &view.remarks,
        4.2,
        AreaTextStyle::Plain,
    );
    let most = if one.kind == QuestionKind::Several { view.options.len() } else { 1 };
    let (mut group, mut y) = (
        QuestionLayout { title, boxes: Vec::new(), labels: Vec::new(), most },
        top + f32::from(block.title + block.remarks),
    );
    for row in view.options.chunks(block.columns) {
        for ((_, text), x) in row.iter().zip(centres) {
            let label = Rect::new(x - 6.0 - width, y + 1.0, width, 10.0);
            sheet.page.write_text(rect_to_area(label), text, 4.2, AreaTextStyle::Right);
            group.boxes.push(Rect::from_centre_and_side(*x, y + 6.0, 6.0));
            group.labels.push(label);
        }
        y += f32::from(ROW_HEIGHT_MM);
    }
    sheet.layout.groups.extend(Some(group).filter(|it| !it.boxes.is_empty()));
    for below in [8.0, 17.0].into_iter().filter(|_| view.takes_words) {
        sheet.page.fill_rect([12.0, y + below, 186.0, RULED_LINE_THICKNESS_MM]);
    }
    top + f32::from(block.height())
}

/// All copies of an area's page are the same. Pages are measured in the default language, so every language breaks alike.
fn layout_questionnaire(one: &Survey, area: usize, w: &Locale) -> Vec<DraftScannablePage> {
    let (questionnaire, views) = (one.questionnaire(), QuestionView::list_as_printed(one, w));
    let (ranges, first) = (questionnaire.list_box_ranges(), area * BOXES_PER_AREA);
    let layout_page = |positions: Vec<usize>| {
        let mut sheet = DraftScannablePage {
            layout: ScannablePageLayout::blank_page(),
            items: vec![first],
            page: drawn::Page::default(),
        };
        let (answered, mut y) = (Rect::new(12.0, 38.0, 168.0, 12.0), 53.0);
        sheet.page.write_text(rect_to_area(answered), &w.t("pile-answered-box"), 4.4, AreaTextStyle::Right);
        sheet.layout.groups.push(QuestionLayout {
            title: answered,
            boxes: vec![Rect::from_centre_and_side(188.0, 44.0, 6.0)],
            labels: vec![answered],
            most: 1,
        });
        sheet.page.fill_rect([12.0, 52.0, 186.0, RULED_LINE_THICKNESS_MM]);
        for ((question, view), boxes) in questionnaire
            .questions
            .iter()
            .zip(&views)
            .zip(&ranges)
            .filter(|((_, view), _)| positions.contains(&view.at))
        {
            y = draw_question(&mut sheet, question, view, y);
            sheet.items.extend(boxes.clone().map(|n| first + n));
        }
        sheet
    };
    questionnaire.split_into_printed_pages().into_iter().map(layout_page).collect()
}

#[derive(Template)]
#[template(path = "evaluate/survey/grid_sheet.html")]
struct GridSheetPage {
    layout: PageLayout,
    data: SurveyData,
    note: String,
    heads: Vec<String>,
    rows: Vec<String>,
    is_signed: bool,
}

fn print_grid(ctx: &RequestContext, data: SurveyData) -> Result<Response> {
    let (w, jury) = (ctx.locale(), data.survey.jury().ok());
    let heads = jury.map_or_else(
        || list_grade_labels(&w).into(),
        |it| list_criteria(it, &w).into_iter().chain([w.t("survey-stands-back")]).collect(),
    );
    let subjects = data
        .list_subjects(&w)
        .into_iter()
        .filter(|(_, one, _)| one.state != SubjectState::Entered || data.is_hosted_by(ctx));
    let (rows, is_signed) = (subjects.map(|(.., name)| name).collect(), jury.is_some());
    let note = w.t(if is_signed { "survey-grid-marks" } else { "survey-grid-votes" });
    Page(GridSheetPage { layout: data.layout(ctx).with_print_style("sheet"), data, note, heads, rows, is_signed })
        .render_ok()
}

pub(super) async fn print_sheet(ctx: RequestContext, Path(id): Path<String>, asked: FormState) -> Result<Response> {
    let (data, w) = (load_public_survey(&ctx, &id).await?, ctx.locale());
    let (one, areas) = (&data.survey, data.list_area_options());
    if !one.template.has_questionnaire() {
        return print_grid(&ctx, data);
    }
    if one.details.findings.iter().any(|it| it.kind.blocks()) {
        return Err(Error::refused(&SurveyRefusal::Faulty));
    }
    let Some(area) = data.parse_area(&asked) else {
        let links = areas.into_iter().map(|(at, name)| ListItemLinkView {
            href: format!("{}/sheet?area={at}", data.url()),
            name,
            text: String::new(),
        });
        return Page(ChoicePage {
            layout: data.layout(&ctx),
            title: w.t("survey-sheet"),
            note: w.t("survey-sheet-by-area"),
            links: links.collect(),
        })
        .render_ok();
    };
    let is_draft = one.state == SurveyState::Draft;
    // A draft's boxes can still change their meaning, so the camera must not take its sheets for the survey's.
    let about = if is_draft { Uuid::nil() } else { one.id.uuid() };
    let head = print::ScannableSheetHeader {
        about,
        within: about,
        file: "survey",
        back: data.url(),
        sheet: if is_draft { w.t("survey-sheet-draft") } else { w.enum_label(one.template) },
        organ: if one.title.is_some() { one.agreed_by.clone() } else { format_full_place_name(&data.ancestors) },
        title: data.title(),
        note: w.join_list(&[
            &w.t("survey-paper-how"),
            areas.get(area).filter(|_| areas.len() > 1).map_or("", |(_, name)| name),
        ]),
        foot: if is_draft { String::new() } else { w.t1("survey-paper-box", "day", w.format_full_day(&one.until)) },
    };
    print::render_scannable_sheet(&ctx, &asked, head, layout_questionnaire(one, area, &w)).await
}

/// Loads the survey to which a batch of scanned questionnaires belongs.
pub async fn load_questionnaire_scan_target(ctx: &RequestContext, id: &str) -> Result<ScanBatchTarget> {
    let (data, role) = load_for_host(ctx, id).await?;
    let (w, one, id) = (ctx.locale(), &data.survey, data.survey.id);
    Ok(ScanBatchTarget {
        about: id.uuid(),
        within: id.uuid(),
        title: data.title(),
        here: format!("/surveys/{id}/photos"),
        sheet: format!("/surveys/{id}/sheet"),
        by_hand: format!("/surveys/{id}/keep"),
        shut: one
            .on(ctx.today)
            .check_step(SurveyStep::TypeSheets)
            .err()
            .map(|refusal| w.refusal_message(&refusal, &ctx.today)),
        kind: ScanBatchKind::Questionnaires(QuestionnaireScanTarget {
            survey: id,
            questionnaire: localise_questionnaire(one, &w),
        }),
        ancestors: data.ancestors.clone(),
        role,
    })
}
