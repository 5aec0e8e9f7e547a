//! Manual review of scanned sheets: one uncertain mark at a time, with its cropped image, the reason and a button per
//! answer. Also handles suspected duplicates and removing photos.

use super::{PileOf, check_photos_unchanged, load_scan_batch_target, page, signers};
use app::{Error, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::pile::{self as law, ScannedField, ScannedSheetPhoto, TickBoxMark};
use store::{Tx, UnauditedWriteReason, pile};
use surveys::questionnaire::{QuestionKind, Questionnaire};
use uuid::Uuid;
use web::parts::pile::review::MARK_FORM_VALUES;
use web::parts::pile::{ScanBatchKind, ScanBatchTarget};
use web::{FormState, Page, PageLayout, RequestContext, redirect_see_other};

/// The form value and label of each box of the question that begins with `spot`.
fn list_box_answers(questionnaire: &Questionnaire, spot: &ScannedField) -> Vec<(String, String)> {
    let at = questionnaire
        .list_box_ranges()
        .iter()
        .position(|boxes| boxes.contains(&(spot.item % surveys::paper::BOXES_PER_AREA)));
    let labels = at.and_then(|at| Some(questionnaire.questions.get(at)?.list_box_labels(at))).unwrap_or_default();
    ["ticked".to_owned()].into_iter().chain((2..).map(|n| format!("step-{n}"))).zip(labels).collect()
}

fn takes_several_answers(questionnaire: &Questionnaire, spot: &ScannedField) -> bool {
    let item = spot.item % surveys::paper::BOXES_PER_AREA;
    let mut questions = questionnaire.list_box_ranges().into_iter().zip(&questionnaire.questions);
    questions.any(|(boxes, question)| boxes.contains(&item) && question.kind == QuestionKind::Several)
}

fn is_unanswered_item(spot: &ScannedField) -> bool {
    spot.doubt.as_ref().is_some_and(|(key, _)| key == super::upload::UNANSWERED_ITEM_KEY)
}

/// Returns the translation key for a mark on a sign-in row.
pub(super) const fn row_mark_translation_key(mark: Option<TickBoxMark>) -> &'static str {
    match mark {
        Some(TickBoxMark::Ticked) => "pile-came",
        Some(TickBoxMark::Proxy) => "pile-proxy",
        Some(_) => "pile-absent",
        None => "pile-open",
    }
}

/// Encodes a JPEG as a data URL. Crops are embedded in the page, so that they have no URL that could be cached or
/// shared.
pub(super) fn jpeg_data_url(jpeg: &[u8]) -> Option<String> {
    (!jpeg.is_empty()).then(|| format!("data:image/jpeg;base64,{}", data_encoding::BASE64.encode(jpeg)))
}

fn find_field_by_crop_id<'p>(
    photos: &'p [ScannedSheetPhoto],
    cut: &str,
) -> Option<(&'p ScannedSheetPhoto, &'p ScannedField)> {
    let mut spots = photos.iter().flat_map(|photo| photo.reading.spots.iter().map(move |spot| (photo, spot)));
    spots.find(|(_, spot)| spot.cut.as_deref() == Some(cut))
}

/// Returns the id of the uncertain mark that the "undo" button reopens for review: the one named in the URL, or else
/// the last one reviewed.
pub(super) fn find_mark_to_undo(photos: &[ScannedSheetPhoto], asked: &FormState) -> Option<String> {
    let settled: Vec<&ScannedField> =
        law::list_uncertain_fields(photos).into_iter().filter(|spot| spot.mark.is_some()).collect();
    let named = settled.iter().find(|spot| spot.cut.as_deref() == Some(asked.value("last")));
    named.or(settled.last())?.cut.clone()
}

#[derive(Template)]
#[template(path = "pile/ask.html")]
struct UncertainMarkPage {
    layout: PageLayout,
    form: FormState,
    here: String,
    heading: String,
    /// The person or household named on a sign-in row. `None` for a ballot box.
    name: Option<String>,
    /// Translation key of the text that explains what a row's checkboxes mean.
    columns: &'static str,
    why: Option<String>,
    cut: String,
    boxes: Option<String>,
    signature: Option<String>,
    /// Form value and label of each answer.
    answers: Vec<(String, String)>,
    undo: Option<String>,
    /// Whether the person may choose more than one of `answers`.
    several: bool,
}

/// Renders the uncertain mark named in the URL, or else the next unreviewed one.
pub(super) async fn render_uncertain_mark(
    ctx: &RequestContext,
    target: &ScanBatchTarget,
    asked: &FormState,
) -> Result<Response> {
    let (w, about) = (ctx.locale(), target.about);
    let photos = ctx.read_transaction(move |tx| Ok(pile::list_pending_photos(tx, about)?)).await?;
    let doubts = law::list_uncertain_fields(&photos);
    let next = || find_field_by_crop_id(&photos, doubts.iter().find(|spot| spot.mark.is_none())?.cut.as_deref()?);
    let Some((photo, spot)) = find_field_by_crop_id(&photos, asked.value("ask")).or_else(next) else {
        return Ok(redirect_see_other(&target.here));
    };
    let (id, cut) = (photo.id, spot.cut.clone().unwrap_or_default());
    let cuts = ctx.read_transaction(move |tx| Ok(pile::list_crops(tx, about, id)?)).await?;
    // A row that the address names is asked about alone.
    if let ScanBatchKind::SignIn(seats) = &target.kind
        && asked.value("ask") != cut.as_str()
        && signers::is_signed_without_tick(spot)
        && signers::list_open_signers(photo).count() > 1
    {
        return signers::render_signers_question(ctx, target, seats, (photo, &cuts), find_mark_to_undo(&photos, asked));
    }
    let pictures = cuts.iter().find(|one| one.id.to_string() == cut);
    let (name, answers) = match &target.kind {
        ScanBatchKind::SignIn(seats) => (
            seats.units.get(spot.item).map(|(_, name)| name.clone()),
            MARK_FORM_VALUES
                .map(|(value, mark)| (value.to_owned(), w.t(row_mark_translation_key(Some(mark)))))
                .to_vec(),
        ),
        ScanBatchKind::Payout(list) => (
            list.names.get(spot.item).cloned(),
            MARK_FORM_VALUES
                .map(|(value, mark)| (value.to_owned(), super::payout::describe_mark(&w, Some(mark))))
                .to_vec(),
        ),
        ScanBatchKind::Signatures(signers) => (
            signers.units.get(spot.item).map(|(_, name)| name.clone()),
            web::parts::pile::signatures::LEVY_MARK_FORM_VALUES
                .map(|(value, mark)| (value.to_owned(), super::signatures::mark_label(&w, Some(mark))))
                .to_vec(),
        ),
        ScanBatchKind::Questionnaires(asked) if is_unanswered_item(spot) => {
            let steps = list_box_answers(&asked.questionnaire, spot).into_iter();
            (None, steps.chain([("empty".to_owned(), w.t("pile-unanswered"))]).collect())
        }
        _ => (None, vec![("ticked".to_owned(), w.t("pile-is-tick")), ("empty".to_owned(), w.t("pile-no-tick"))]),
    };
    let done = doubts.iter().filter(|spot| spot.mark.is_some()).count();
    let page = UncertainMarkPage {
        heading: match spot.mark {
            None => {
                w.t2("pile-question", "n", done + 1, "all", done + signers::count_open_questions(&target.kind, &photos))
            }
            Some(_) => w.t("pile-change-title"),
        },
        columns: match target.kind {
            ScanBatchKind::Signatures(_) => "levy-pile-columns",
            ScanBatchKind::Payout(_) => "sharing-pile-columns",
            _ => "pile-columns",
        },
        why: spot.doubt.as_ref().and_then(|(key, _)| w.try_translate(key)),
        boxes: pictures.and_then(|one| jpeg_data_url(&one.boxes)),
        signature: pictures.and_then(|one| jpeg_data_url(&one.signature)),
        undo: find_mark_to_undo(&photos, asked).filter(|_| spot.mark.is_none()),
        several: match &target.kind {
            ScanBatchKind::Questionnaires(asked) => {
                is_unanswered_item(spot) && takes_several_answers(&asked.questionnaire, spot)
            }
            _ => false,
        },
        here: target.here.clone(),
        name,
        cut,
        answers,
        form: FormState::empty(&ctx.app),
        layout: PageLayout::for_place(ctx, &target.ancestors),
    };
    Page(page).render_ok()
}

/// Stores the reviewer's choice for an uncertain mark, and returns the query string of the next page.
fn save_reviewed_mark(
    tx: &mut Tx<'_>,
    (about, marks): (Uuid, Option<&[(&str, TickBoxMark)]>),
    questionnaire: &Questionnaire,
    photos: &[ScannedSheetPhoto],
    form: &FormState,
) -> Result<String> {
    let rows = marks.is_some();
    let cut = form.value("cut");
    let Some((photo, spot)) = find_field_by_crop_id(photos, cut) else { return Ok(String::new()) };
    let boxes = list_box_answers(questionnaire, spot);
    // A button sends one answer as `mark`. Tick boxes send several as `answers`, under the button `chosen`.
    let several =
        is_unanswered_item(spot) && takes_several_answers(questionnaire, spot) && form.has_value("mark", "chosen");
    let is_chosen = |at: usize| {
        boxes.get(at).is_some_and(|(value, _)| form.has_value(if several { "answers" } else { "mark" }, value))
    };
    let mark = match marks
        .unwrap_or(&MARK_FORM_VALUES)
        .iter()
        .find(|(value, mark)| form.has_value("mark", value) && (rows || *mark != TickBoxMark::Proxy))
    {
        Some((_, mark)) => Some(*mark),
        None if several && is_chosen(0) => Some(TickBoxMark::Ticked),
        None if several || (is_unanswered_item(spot) && (0..boxes.len()).any(is_chosen)) => Some(TickBoxMark::Empty),
        None if form.has_value("mark", "undo") && spot.doubt.is_some() => None,
        None => return Err(Error::Malformed),
    };
    let mut reading = photo.reading.clone();
    for one in reading.spots.iter_mut().filter(|one| one.cut == spot.cut) {
        (one.mark, one.by_hand) = (mark, mark.is_some());
    }
    // The question about an unanswered item stands on its first box and settles the others too.
    for one in reading.spots.iter_mut().filter(|_| is_unanswered_item(spot)) {
        if let Some(at) = one.item.checked_sub(spot.item).filter(|at| (1..boxes.len()).contains(at)) {
            one.mark = Some(if is_chosen(at) { TickBoxMark::Ticked } else { TickBoxMark::Empty });
        }
    }
    pile::update_scan_result(tx, about, photo.id, &reading)?;
    let more = law::list_uncertain_fields(photos).iter().any(|other| other.mark.is_none() && other.cut != spot.cut);
    Ok(match mark {
        None => format!("?ask={cut}"),
        Some(_) if more && spot.mark.is_none() => format!("?ask=next&last={cut}"),
        Some(_) if rows => format!("?page={}&last={cut}", photo.id),
        Some(_) => format!("?last={cut}"),
    })
}

/// Handles one review action, chosen by the form fields: set an uncertain mark (`cut`, `mark`), keep a suspected
/// duplicate (`keep`), or remove one photo or `all` (`remove`). Each action is idempotent.
pub(super) async fn submit_scan_review_action(
    ctx: RequestContext,
    Path(ids): Path<Vec<String>>,
    form: FormState,
    of: PileOf,
) -> Result<Response> {
    let target = load_scan_batch_target(&ctx, of, &ids).await?;
    let (about, rows, here, sent) = (target.about, target.kind.allowed_row_marks(), target.here.clone(), form.clone());
    let questionnaire = match &target.kind {
        ScanBatchKind::Questionnaires(asked) => asked.questionnaire.clone(),
        _ => Questionnaire::default(),
    };
    // On a levy's sheet a signature does not say which opinion is meant.
    let all_came = form.has_value("signers", "came") && matches!(target.kind, ScanBatchKind::SignIn(_));
    let written = ctx.write_transaction(None, UnauditedWriteReason::Pile, move |uow| {
        let photos = pile::list_pending_photos(uow.tx, about)?;
        let named = |field: &str| photos.iter().find(|photo| sent.has_value(field, &photo.id.to_string()));
        if let Some(photo) = named("page").filter(|_| all_came) {
            signers::mark_signers_present(uow.tx, about, photo)?;
            return Ok(redirect_see_other(&format!("{here}?page={}", photo.id)));
        }
        if let Some(photo) = named("keep") {
            pile::update_scan_result(
                uow.tx,
                about,
                photo.id,
                &law::ScanResult { twin: false, ..photo.reading.clone() },
            )?;
        } else if let Some(photo) = named("remove") {
            pile::delete_photo(uow.tx, about, photo.id)?;
        } else if sent.has_value("remove", "all") && !photos.is_empty() {
            check_photos_unchanged(&photos, &sent)?;
            pile::delete_pending_photos(uow.tx, about)?;
        }
        Ok(redirect_see_other(&format!(
            "{here}{}",
            save_reviewed_mark(uow.tx, (about, rows), &questionnaire, &photos, &sent)?
        )))
    });
    form.respond_or_redisplay_form(written.await, "seen", &ctx, |form| page::build_scan_batch_page(&ctx, &target, form))
        .await
}
