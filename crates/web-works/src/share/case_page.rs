//! A published case: its author's texts, between the facts of the matter's result.

use app::evaluate::MatterWithPlace;
use app::{Error, Locale, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::build::final_account::{FinalAccount, FinalAccountState};
use civic::build::project::Project;
use civic::id::CaseId;
use civic::lifecycle::result::{MatterResult, NamedOrganisation};
use civic::money::{Fen, sum_amounts};
use civic::people::place::{find_village, format_full_place_name};
use civic::people::standing::{Action, Visibility};
use civic::share::case::{CaseStep, CaseStudy, CaseStudyContent, CaseStudyState};
use civic::stage::Stage;
use civic::token::StrEnum;
use store::Tx;
use store::build::{final_account, project};
use store::lifecycle::{matter, result};
use store::people::place;
use store::share::case;
use web::parts::photo_pair::{PhotoPair, load_photo_pairs};
use web::parts::result::{build_diptych, build_tag, list_key_figures, list_verdict_sentences};
use web::pattern::{Figure, Fold, Head, Link, Record, Tag, TagKind};
use web::{FormState, Page, PageLayout, RequestContext, render_pdf_or_docx, wants_pdf_or_docx};

/// A longer time is told in months.
const DURATION_DAYS_MAX: i32 = 90;

struct LoadedCase {
    case: CaseStudy,
    about: MatterWithPlace,
    editions: Vec<CaseStudy>,
    /// `None` while the matter is open again.
    result: Option<MatterResult>,
    photos: Option<PhotoPair>,
    projects: Vec<Project>,
    accounts: Vec<FinalAccount>,
}

impl LoadedCase {
    fn list_checked_accounts(&self) -> impl Iterator<Item = &FinalAccount> {
        self.accounts.iter().filter(|account| account.state == FinalAccountState::Checked)
    }
}

fn load_case(tx: &mut Tx<'_>, id: CaseId) -> Result<LoadedCase> {
    let case = tx.get(id)?;
    let matter = matter::get_following_merge(tx, case.matter)?;
    let ancestors = place::ancestors(tx, matter.place)?;

    Ok(LoadedCase {
        editions: case::list_by_matter(tx, case.matter)?,
        result: result::load_by_ids(tx, &[matter.id])?.pop(),
        photos: load_photo_pairs(tx, std::slice::from_ref(&matter))?.pop(),
        projects: project::list_by_matter(tx, matter.id)?,
        accounts: final_account::list_by_matter(tx, matter.id)?,
        about: MatterWithPlace { matter, ancestors },
        case,
    })
}

struct Chapter {
    stage: Stage,
    title: String,
    text: String,
}

fn join_organisations(organisations: &[NamedOrganisation], w: &Locale) -> String {
    w.join_names(&organisations.iter().map(|organisation| organisation.name.as_str()).collect::<Vec<_>>())
}

/// A stage about which nothing is known is left out.
fn list_chapters(story: &CaseStudyContent, result: Option<&MatterResult>, w: &Locale) -> Vec<Chapter> {
    let keepers = result.map(|result| join_organisations(&result.keepers, w)).filter(|names| !names.is_empty());
    let chapters = [
        (Stage::Decide, "case-problem", story.problem.clone()),
        (Stage::Build, "case-process", story.process.clone()),
        (Stage::Manage, "case-upkeep", keepers.map(|names| w.t1("case-kept-by", "who", names)).unwrap_or_default()),
        (
            Stage::Evaluate,
            "case-verdict",
            result.map(|result| list_verdict_sentences(result, w).join("\n")).unwrap_or_default(),
        ),
        (Stage::Share, "case-result", story.result.clone()),
    ];

    chapters
        .into_iter()
        .filter(|(.., text)| !text.is_empty())
        .map(|(stage, key, text)| Chapter { stage, title: w.t(key), text })
        .collect()
}

/// The checked final accounts know every source. Without one, only confirmed gifts and awards are known.
fn list_income(loaded: &LoadedCase, w: &Locale) -> Vec<(String, Fen)> {
    let mut lines: Vec<(String, Fen)> = Vec::new();
    for line in loaded.list_checked_accounts().flat_map(|account| &account.income) {
        let source = w.enum_label(line.kind);
        let amount = line.amount.unwrap_or_default();
        match lines.iter_mut().find(|(known, _)| *known == source) {
            Some((_, sum)) => *sum = sum.plus(amount),
            None => lines.push((source, amount)),
        }
    }

    if let Some(funding) = loaded.result.as_ref().filter(|_| lines.is_empty()).map(|result| result.funding) {
        let sources = [
            ("case-from-residents", funding.from_residents),
            ("case-from-organisations", funding.from_organisations),
            ("case-from-awards", funding.awards),
        ];
        lines.extend(sources.map(|(key, amount)| (w.t(key), amount)));
    }
    lines.retain(|(_, amount)| *amount != Fen::default());
    lines
}

fn list_parties(result: &MatterResult, w: &Locale) -> Vec<(String, String)> {
    let doers = if result.doers.is_empty() {
        w.enum_label(result.responsible_role)
    } else {
        join_organisations(&result.doers, w)
    };
    let givers: Vec<&str> = result.givers.iter().map(|giver| giver.name.as_str()).collect();
    let parties = [
        ("case-doers", doers),
        ("case-advisers", join_organisations(&result.advisers, w)),
        ("case-givers", w.join_names(&givers)),
        ("case-thanked", w.join_names(&result.thanked)),
    ];

    parties.into_iter().filter(|(_, names)| !names.is_empty()).map(|(key, names)| (w.t(key), names)).collect()
}

fn list_figures(result: &MatterResult, w: &Locale) -> Vec<Figure> {
    let days = result.matter.created.days_until(result.ended_on);
    let (value, unit) =
        if days > DURATION_DAYS_MAX { ((days + 15) / 30, "result-unit-months") } else { (days, "result-unit-days") };
    let duration =
        Figure { label: w.t("result-figure-duration"), value: value.to_string(), unit: w.t(unit), ..Figure::default() };

    list_key_figures(result, w).into_iter().chain((days > 0).then_some(duration)).collect()
}

#[derive(Template)]
#[template(path = "share/case.html")]
struct CaseStudyPage {
    layout: PageLayout,
    record: Record,
    chapters: Vec<Chapter>,
    story: CaseStudyContent,
    income: Vec<(String, Fen)>,
    income_total: Fen,
    /// How the final accounts settle a surplus or a deficit.
    balance_notes: Vec<String>,
    parties: Vec<(String, String)>,
    links: Vec<Link>,
    editions: Vec<Link>,
}

fn build_head(ctx: &RequestContext, loaded: &LoadedCase) -> Head {
    let w = ctx.locale();
    let case = &loaded.case;
    let ancestors = &loaded.about.ancestors;
    let county = ancestors.last().map(|county| Link::new(format!("/p/{}/results", county.code), w.t("results-title")));

    let is_current = case.state == CaseStudyState::Published;
    let may_correct = ctx.may_take(case, CaseStep::Correct, &loaded.about.place_and_ancestor_ids());
    let files = [("pdf", "case-pdf"), ("docx", "annual-docx")]
        .map(|(kind, key)| Link::new(format!("/cases/{}?as={kind}", case.id), w.t(key)));
    let correction = may_correct.then(|| Link::new(format!("/m/{}/case", loaded.about.number()), w.t("case-correct")));
    let outdated = (!is_current).then(|| Tag { text: w.enum_label(case.state), kind: TagKind::Idle });

    Head {
        is_display: true,
        crumbs: county.into_iter().collect(),
        location: Some(
            find_village(ancestors).map_or_else(|| format_full_place_name(ancestors), |village| village.name.clone()),
        ),
        tag: outdated.or_else(|| Some(build_tag(loaded.result.as_ref()?, &w))),
        facts: case.reason.iter().map(|reason| w.t1("case-because", "reason", reason)).collect(),
        folds: vec![Fold { label: w.t("case-more"), links: files.into_iter().chain(correction).collect() }],
        ..Head::new(&case.story.title)
    }
}

fn list_links(ctx: &RequestContext, loaded: &LoadedCase) -> Vec<Link> {
    let w = ctx.locale();
    let keeps_facilities =
        ctx.principal().standings.iter().any(|post| ctx.is_allowed(Action::KeepFacility, &[post.place]));
    let project = loaded.projects.iter().rfind(|project| project.is_public());

    let links = [
        project.map(|project| Link::new(format!("/projects/{}", project.id), w.t("case-see-plan"))),
        web::parts::matter_link::link_matter(&loaded.about.matter, &w)
            .map(|link| Link::new(link.href, w.t1("case-see-matter", "matter", link.text))),
        keeps_facilities.then(|| Link::new(format!("/cases/{}/copy", loaded.case.id), w.t("case-copy"))),
        Some(Link::new("/cases", w.t("cases-read"))),
    ];
    links.into_iter().flatten().collect()
}

pub(super) async fn show_case_study(ctx: RequestContext, Path(id): Path<String>, asked: FormState) -> Result<Response> {
    let id = CaseId::parse(&id).ok_or(Error::NotFound)?;
    let loaded = ctx.read_transaction(move |tx| load_case(tx, id)).await?;
    let LoadedCase { case, about, .. } = &loaded;

    ctx.authorise(
        &about.place_and_ancestor_ids(),
        if case.is_public() { Visibility::Public } else { Visibility::Draft },
    )?;
    // A draft is shown in its edit form.
    if !case.is_public() {
        return Ok(web::redirect_see_other(&format!("/m/{}/case", about.number())));
    }

    let w = ctx.locale();
    let story = &case.story;
    let result = loaded.result.as_ref();
    let chapters = list_chapters(story, result, &w);
    if wants_pdf_or_docx(&asked) {
        let closing = [("case-money", &story.money), ("case-lesson", &story.failed), ("case-contact", &story.contact)];
        let sections = chapters
            .into_iter()
            .map(|chapter| (chapter.title, chapter.text))
            .chain(closing.map(|(key, text)| (w.t(key), text.clone())));
        let document = super::case_file::compose(&ctx, case, about, sections.collect(), loaded.photos.as_ref()).await?;
        return render_pdf_or_docx(&ctx, &asked, "case", document).await;
    }

    let link_edition = |edition: &CaseStudy| {
        let day = edition.published_on.map(|day| w.format_day(&day, &ctx.today)).unwrap_or_default();
        Link::new(format!("/cases/{}", edition.id), w.t2("case-edition", "n", edition.edition, "day", day))
    };
    let income = list_income(&loaded, &w);

    let mut record = Record::new(&story.title, &w);
    record.head = build_head(&ctx, &loaded);
    record.photos = loaded.photos.as_ref().map(|photos| build_diptych(photos, &story.title, &w));
    record.add_figures(result.map(|result| list_figures(result, &w)).unwrap_or_default());

    Page(CaseStudyPage {
        layout: PageLayout::for_place(&ctx, &about.ancestors).with_office_style(),
        record,
        chapters,
        story: story.clone(),
        income_total: sum_amounts(income.iter().map(|(_, amount)| *amount)),
        income,
        balance_notes: loaded.list_checked_accounts().filter_map(|account| account.rest_use.clone()).collect(),
        parties: result.map(|result| list_parties(result, &w)).unwrap_or_default(),
        links: list_links(&ctx, &loaded),
        editions: loaded
            .editions
            .iter()
            .filter(|edition| edition.is_public() && edition.id != case.id)
            .map(link_edition)
            .collect(),
    })
    .render_ok()
}
