//! Composes a report once, for the page and for both files.

use super::{first_layout, second_layout};
use app::programme::narrative::{AnnexTable, PhotoPlace, Phrase, Wording, find_author};
use app::programme::report::{self, Heading, Outline};
use app::{Locale, Result};
use civic::id::FileId;
use civic::programme::annual_report::{AnnualReport, AnnualReportSection};
use civic::share::case::CaseStudyState;
use civic::token::StrEnum;
use pdf::document::{DocumentPart, PrintableDocument};
use store::Tx;
use web::RequestContext;
use web::parts::photo_pair::{PhotoPair, load_photo_pairs};

pub(super) enum ReportBlock {
    Heading(String),
    Subheading(String),
    Paragraph(Vec<Phrase>),
    Photo(ReportPhoto),
}

impl ReportBlock {
    pub fn plain(text: String) -> Self {
        Self::Paragraph(vec![text.into()])
    }

    pub fn link_figures(report: &AnnualReport, spans: Vec<report::Span>) -> Self {
        Self::Paragraph(spans.into_iter().map(|span| Phrase::link_figure(report, span)).collect())
    }
}

pub(super) struct ReportPhoto {
    pub file: FileId,
    pub src: String,
    pub caption: String,
}

pub(super) struct ReportDocument {
    pub title: String,
    pub about: Vec<String>,
    pub body: Vec<ReportBlock>,
    pub signature: String,
    annex_list: String,
    pub annexes: Vec<AnnexTable>,
}

/// What differs between the layouts.
struct Contents {
    title: String,
    office: String,
    body: Vec<ReportBlock>,
    annexes: Vec<AnnexTable>,
}

fn list_typed_paragraphs(text: &str) -> impl Iterator<Item = ReportBlock> {
    text.lines().filter(|line| !line.is_empty()).map(|line| ReportBlock::plain(line.to_owned()))
}

fn find_typed_text(report: &AnnualReport, section: AnnualReportSection, at: usize) -> &str {
    match section {
        AnnualReportSection::Problems => &report.problems,
        AnnualReportSection::NextSteps => &report.next_steps,
        _ => report.find_paragraph(at).unwrap_or_default(),
    }
}

/// Loads the photos as they were at the count, without those that have been withdrawn since.
fn load_photos(tx: &mut Tx<'_>, wording: &Wording) -> Result<Vec<PhotoPair>> {
    let places: Vec<&PhotoPlace> =
        wording.list_all_paragraphs().filter_map(|paragraph| paragraph.photo.as_ref()).collect();
    let ids: Vec<_> = places.iter().map(|place| place.matter).collect();

    let mut matters = store::lifecycle::matter::list_by_ids(tx, &ids)?;
    for matter in &mut matters {
        matter.after = matter.after.filter(|picture| places.iter().any(|place| place.file == Some(picture.file)));
    }
    load_photo_pairs(tx, &matters)
}

fn compose_narrative(tx: &mut Tx<'_>, report: &AnnualReport, wording: Wording, w: &Locale) -> Result<Contents> {
    let pairs = load_photos(tx, &wording)?;
    let find_photo = |place: &PhotoPlace| {
        let (file, src) = pairs.iter().find(|pair| pair.matter == place.matter)?.find_after_until(report.counted_on)?;
        Some(ReportBlock::Photo(ReportPhoto { file, src: src.to_owned(), caption: place.caption.clone() }))
    };

    let mut body: Vec<_> =
        list_typed_paragraphs(&wording.summary).chain(list_typed_paragraphs(&report.opening)).collect();
    let mut outline = Outline::default();
    for (at, section) in AnnualReportSection::ALL.iter().copied().enumerate() {
        let mut blocks = Vec::new();
        for paragraph in wording.list_paragraphs(section) {
            blocks.push(ReportBlock::Paragraph(paragraph.phrases.clone()));
            blocks.extend(paragraph.photo.as_ref().and_then(find_photo));
        }
        blocks.extend(list_typed_paragraphs(find_typed_text(report, section, at)));

        if blocks.is_empty() && section == AnnualReportSection::Problems {
            blocks.push(ReportBlock::plain(w.t("annual-no-problems")));
        }
        if !blocks.is_empty() {
            body.extend(outline.begin(section, w).into_iter().map(|heading| match heading {
                Heading::Part(text) => ReportBlock::Heading(text),
                Heading::Stage(text) => ReportBlock::Subheading(text),
            }));
            body.extend(blocks);
        }
    }

    let annexes = [wording.figures].into_iter().chain(wording.annexes).collect();
    Ok(Contents { title: wording.title, office: wording.office, body, annexes })
}

fn compose_earlier_layout(tx: &mut Tx<'_>, report: &AnnualReport, w: &Locale) -> Result<Contents> {
    let is_first = report.paragraphs.is_none();
    let compose_section = if is_first { first_layout::compose_section } else { second_layout::compose_section };
    let compose_lists = if is_first { first_layout::compose_lists } else { second_layout::compose_lists };

    let mut body: Vec<_> =
        list_typed_paragraphs(&report.opening).chain([ReportBlock::Heading(w.t("annual-work-done"))]).collect();
    for (at, section) in AnnualReportSection::ALL.iter().copied().enumerate() {
        let heading =
            if section >= AnnualReportSection::Problems { ReportBlock::Heading } else { ReportBlock::Subheading };
        let typed = find_typed_text(report, section, at);
        let has_figures = report.figures.iter().any(|counted| section.tells(counted.figure));

        body.push(heading(w.enum_label(section)));
        if has_figures || typed.is_empty() {
            body.extend(compose_section(tx, report, section, w)?);
        }
        body.extend(list_typed_paragraphs(typed));
    }

    let author = find_author(tx, report)?;
    let title = report::format_title(&author.name, report.until, w);
    Ok(Contents { title, office: author.office, body, annexes: compose_lists(tx, report, w)? })
}

/// Numbers the tables, and returns the list of annexes that GB/T 9704 puts one empty line below the body.
fn number_annexes(tables: &mut [AnnexTable], w: &Locale) -> String {
    let mut lines = vec![String::new()];
    for (table, n) in tables.iter_mut().zip(1_u32..) {
        let lead = if n == 1 { w.t("annual-annex-list") } else { "\u{3000}".repeat(3) };
        lines.push(format!("{lead}{n}. {}", table.caption));
        table.label = w.t1("annual-annex", "n", n);
    }
    lines.join("\n")
}

impl ReportDocument {
    pub fn compose(tx: &mut Tx<'_>, of: &AnnualReport, w: &Locale) -> Result<Self> {
        let Contents { title, office, body, mut annexes } = match Wording::read(of, w)? {
            Some(wording) => compose_narrative(tx, of, wording, w)?,
            None => compose_earlier_layout(tx, of, w)?,
        };
        annexes.retain(|table| !table.rows.is_empty());

        let mut about = vec![report::format_period(of.until, w)];
        about
            .extend(of.reason.as_ref().map(|reason| w.t2("annual-edition-because", "n", of.edition, "reason", reason)));
        about.extend((of.state != CaseStudyState::Published).then(|| w.enum_label(of.state)));

        Ok(Self {
            title,
            about,
            body,
            signature: format!("{office}\n{}", w.format_full_day(&of.counted_on)),
            annex_list: number_annexes(&mut annexes, w),
            annexes,
        })
    }

    pub async fn into_printable(self, ctx: &RequestContext, foot: String) -> Result<PrintableDocument> {
        let mut body = Vec::new();
        for block in self.body {
            body.push(match block {
                ReportBlock::Heading(text) => DocumentPart::Heading { text },
                ReportBlock::Subheading(text) => DocumentPart::Subheading { text },
                ReportBlock::Paragraph(phrases) => {
                    DocumentPart::paragraph(phrases.into_iter().map(|phrase| phrase.text).collect::<String>())
                }
                ReportBlock::Photo(photo) => web::load_printable_photo(ctx, photo.file, photo.caption).await?,
            });
        }

        let captions = (!self.annexes.is_empty()).then(|| DocumentPart::paragraph(self.annex_list));
        let annexes = self.annexes.into_iter().flat_map(|table| {
            let columns = table.list_columns();
            let AnnexTable { label, caption, head, rows, .. } = table;
            [
                DocumentPart::Annex { label, title: caption },
                DocumentPart::Table { caption: String::new(), columns, head, rows, sum: Vec::new(), tall: 0 },
            ]
        });
        let parts = body
            .into_iter()
            .chain(captions)
            .chain([DocumentPart::Closing { text: self.signature }])
            .chain(annexes)
            .collect();
        Ok(PrintableDocument {
            name: self.title.clone(),
            title: self.title,
            about: self.about,
            parts,
            foot: vec![foot],
            ..PrintableDocument::default()
        })
    }
}
