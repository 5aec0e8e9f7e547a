//! The printable posting, on one A4 page.

use super::pages::{load_posting, parse_posting_id, quote_voted_words};
use app::decide::resolution::explanation::CountExplanationView;
use app::decide::resolution::status::ResolutionStatus;
use app::{Error, Lang, Locale, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::hex::encode_hex;
use civic::record::EntityKind;
use civic::rules::RuleRef;
use pdf::document::{DocumentPart, PrintableDocument};
use store::record::entry;
use web::parts::place::format_letterhead;
use web::parts::signed_receipt::{SignedReceipt, load_signed_receipt};
use web::{FormState, Page, PageLayout, RequestContext, render_pdf_or_docx, wants_pdf_or_docx};

/// Above this many characters, the sheet uses a smaller font.
const SMALL_FONT_THRESHOLD_CHARS: usize = 150;

#[derive(Template)]
#[template(path = "decide/posting/sheet.html")]
struct PostingPrintPage {
    layout: PageLayout,
    back: String,
    organ: String,
    text: String,
    voted: Option<String>,
    much: bool,
    title: String,
    /// The heading of the box on how to object.
    objection_call: Option<String>,
    overturned_note: Option<String>,
    recorded: bool,
    why: CountExplanationView,
    affair: Option<String>,
    who_acts: String,
    sum: Option<String>,
    deadline: Option<String>,
    effective: Option<String>,

    answer_days: Option<String>,
    number: String,
    qr: String,
    hung: String,
    sources: String,
    seal: Option<String>,
    signed: Option<SignedReceipt>,
}

impl PostingPrintPage {
    fn to_pdf_sheet(&self) -> PrintableDocument {
        let (layout, t) = (&self.layout, |key: &str| self.layout.t(key));
        let mut parts = Vec::new();
        parts.extend(self.voted.clone().map(DocumentPart::bold_paragraph));
        parts.extend(self.overturned_note.clone().map(DocumentPart::bold_paragraph));
        parts.extend(self.why.to_printable_parts(&layout.w));
        parts.push(DocumentPart::labelled_values([
            (t("competence-affair"), self.affair.clone().unwrap_or_default()),
            (t("sheet-who-acts"), self.who_acts.clone()),
            (t("resolution-sum"), self.sum.clone().unwrap_or_default()),
            (t("sheet-deadline"), self.deadline.clone().unwrap_or_default()),
            (t("sheet-effective"), self.effective.clone().unwrap_or_default()),
            (t("why-dissent"), self.why.dissent.clone().unwrap_or_default()),
        ]));
        let phone = layout.phone.as_ref().map(|phone| layout.w.t1("sheet-object-phone", "phone", phone));
        let code = format!("{} {}", t("sheet-object-code"), self.number);
        let ways = [Some(t("sheet-object-said")), phone, Some(t("sheet-object-paper")), Some(code)];
        parts.extend(self.objection_call.clone().map(|heading| DocumentPart::Box {
            heading,
            lines: ways.into_iter().flatten().collect(),
            note: self.answer_days.clone().unwrap_or_else(|| t("sheet-answer-none")),
            qr: self.qr.clone(),
        }));
        let recorded = self.recorded.then(|| t("sheet-recorded"));
        let foot = [Some(self.hung.clone()), Some(self.sources.clone()), self.seal.clone(), recorded];
        PrintableDocument {
            name: format!("{} {}", self.title, self.number),
            organ: self.organ.clone(),
            title: self.title.clone(),
            about: vec![self.text.clone()],
            parts,
            foot: foot.into_iter().flatten().collect(),
            chop: Some(t("sheet-chop")),
            large: !self.much,
            receipt: self.signed.as_ref().map(|one| (t("proof-scan"), one.qr.clone())),
            ..PrintableDocument::default()
        }
    }
}

/// A rule's legal source, for the footer.
fn format_rule_source(w: &Locale, rules: &civic::rules::Rules, rule: &RuleRef) -> String {
    rules.find_rule(rule).map(|(_, rule)| w.cite_source(&rule.source).to_owned()).unwrap_or_else(|| rule.id.clone())
}

/// Prints the posting with the same content as the web page, for residents without a phone.
pub(super) async fn print_posting(ctx: RequestContext, Path(id): Path<String>, asked: FormState) -> Result<Response> {
    let id = parse_posting_id(&id)?;
    let (posting, loaded, last, corrections) = ctx
        .read_transaction(move |tx| {
            let (posting, loaded) = load_posting(tx, id)?;
            let last = entry::find_last_entry(tx, EntityKind::Posting, id.uuid())?;
            Ok((posting, loaded, last, store::decide::correction::list_by_posting(tx, id)?))
        })
        .await?;
    ctx.authorise(&loaded.place_path(), loaded.visibility())?;
    let rules = ctx.app.rules(ctx.county.id).await?;
    let w = ctx.locale();
    let today = ctx.today;
    let path = loaded.place_path();
    let number = loaded.matter_number();
    let why = loaded.explain_vote_count(&w, &rules, &today);
    let qr =
        paper::qr::render_svg(&ctx.absolute_url_for(&format!("/m/{number}")), &w.t1("sheet-qr", "number", &number))
            .map_err(|error| Error::Internal(error.to_string()))?;
    // The paper notice must stay up through the whole last day, so it is taken down on the following day.
    let down = posting.until.plus_days(1);
    let days = posting.posted_on.days_until(posting.until);
    let answer = rules.rules_in_force_at(&path, posting.posted_on).objection_answer_period();
    let mut sources = vec![format_rule_source(&w, &rules, &loaded.count.decision_rule)];
    let posting_source = format_rule_source(&w, &rules, &posting.posting_rule);
    if !sources.contains(&posting_source) {
        sources.push(posting_source);
    }
    let sources: Vec<&str> = sources.iter().map(String::as_str).collect();
    let voted = quote_voted_words(&loaded.resolution.bare_text, &corrections, &w);
    let is_overturned = loaded.status.is_overturned();
    let affair = loaded.motion.affair.map(|affair| w.enum_label(affair));
    let said = posting.text.chars().count()
        + affair.as_deref().map_or(0, |text| text.chars().count())
        + voted.as_deref().map_or(0, |text| text.chars().count())
        + loaded.count.counting.dissent.as_deref().map_or(0, |text| text.chars().count())
        + loaded.resolution.who_acts.chars().count()
        + why.lines.iter().map(|line| line.chars().count()).sum::<usize>()
        + sources.iter().map(|text| text.chars().count()).sum::<usize>();
    let page = PostingPrintPage {
        signed: load_signed_receipt(&ctx, EntityKind::Resolution, loaded.resolution.id.uuid(), &loaded.ancestors).await,
        back: format!("/postings/{id}"),
        organ: format_letterhead(&loaded.ancestors),
        text: if is_overturned { w.t1("sheet-void-words", "text", &posting.text) } else { posting.text.clone() },
        voted,
        much: said > if w.lang == Lang::Zh { SMALL_FONT_THRESHOLD_CHARS } else { 2 * SMALL_FONT_THRESHOLD_CHARS },
        title: w.t(if is_overturned { "sheet-title-void" } else { "sheet-title" }),
        objection_call: (loaded.status != ResolutionStatus::Reopened).then(|| {
            w.t1(
                if is_overturned { "posting-object-recount" } else { "sheet-object" },
                "day",
                w.format_day(&posting.objections_until, &posting.posted_on),
            )
        }),
        overturned_note: is_overturned.then(|| loaded.status.format_note(&w)),
        recorded: loaded.status == ResolutionStatus::Recorded,
        why,
        affair,
        who_acts: loaded.resolution.who_acts.clone(),
        sum: loaded.resolution.sum.map(|sum| w.format_money(&sum)),
        deadline: loaded.resolution.deadline.filter(|_| !is_overturned).map(|day| w.format_full_day(&day)),
        effective: (!is_overturned).then(|| w.format_full_day(&loaded.resolution.effective_on)),
        answer_days: answer.map(|period| {
            let key = if period.value.working { "sheet-answer-working" } else { "sheet-answer" };
            w.t1(key, "n", period.value.days)
        }),
        number,
        qr,
        hung: w.t3(
            "sheet-hung",
            "from",
            w.format_full_day(&posting.posted_on),
            "down",
            w.format_full_day(&down),
            "n",
            days,
        ),
        sources: w.t1("sheet-sources", "sources", w.join_list(&sources)),
        seal: last.and_then(|stored| stored.hash).map(|hash| {
            let start: String = encode_hex(&hash).chars().take(8).collect();
            let (left, right) = start.split_at(4);
            w.t1("sheet-record", "seal", format!("{left} {right}"))
        }),
        layout: PageLayout::for_place(&ctx, &loaded.ancestors).with_print_style("sheet"),
    };
    if wants_pdf_or_docx(&asked) {
        render_pdf_or_docx(&ctx, &asked, "posting", page.to_pdf_sheet()).await
    } else {
        Page(page).render_ok()
    }
}
