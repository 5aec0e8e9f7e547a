//! A programme's page, which shows the whole method at once, and the lists behind its figures.

use super::network::{Apex, Network, NetworkInput, name_kind};
use super::pages::{ProgrammeWithPlace, load_programme, parse_programme_id};
use super::plan;
use super::task_bars::{TaskBars, choose_shown};
use app::decide::talk::timeline::format_talk_form;
use app::list_limits::to_length;
use app::{Error, Locale, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::decide::meeting::format_time_of_day;
use civic::id::MatterId;
use civic::lifecycle::result::Outcome;
use civic::people::activity::ActivityState;
use civic::people::deed::{Deed, DeedKind};
use civic::people::doer::Doer;
use civic::people::organisation::{Organisation, OrganisationState};
use civic::people::practice_base::PracticeBaseState;
use civic::people::responsibility::{ResponsibilityRole, ResponsibilitySubjectKind};
use civic::people::should_build::{AssociationSnapshot, first_day_counted, is_active_association};
use civic::people::standing::{Action, Visibility};
use civic::programme::measure::Measure;
use civic::programme::programme::{Programme, ProgrammeStep};
use civic::rules::ActiveAssociationCriteria;
use civic::steps::Steps;
use civic::text::truncate;
use civic::time::Day;
use civic::token::StrEnum;
use std::collections::BTreeSet;
use store::Tx;
use store::evaluate::survey::{self, Brand};
use store::lifecycle::{matter, result};
use store::people::organisation::{self, PlacedAssociation};
use store::people::responsibility::{self, ResponsibilityWithOrganisation};
use store::people::{activity, deed, place, practice_base};
use store::programme::annual_report::count_figure;
use store::programme::programme::{self, ListedTalk};
use store::programme::work_plan::{self, TaskNames};
use uuid::Uuid;
use web::parts::deed::{
    build_base_leaflet, build_deed_figure, build_figure, build_leaflets, build_results_page, build_results_part,
    choose_shown_results, link_whole_list,
};
use web::parts::photo_pair::load_photo_pairs;
use web::parts::responsibility::subject::matrix_url;
use web::parts::result::{build_brand_card, build_card};
use web::pattern::{
    Board, BoardPage, Card, Figure, Fold, Gallery, GallerySize, Head, Leaflet, LeafletFace, Leaflets, Link, Part,
    PartWidth, Tag, TagKind, WholeList,
};
use web::{ExportFormat, FormState, Page, RequestContext};

const LEAFLETS_SHOWN: u32 = 3;
const BRANDS_SHOWN: usize = 8;
const BRAND_LINE_CHARS_MAX: usize = 10;
const COLUMNS_READ_MAX: u32 = 200;
const BASES_READ_MAX: u32 = 200;
const TALKS_READ_MAX: u32 = 200;

/// What the figures count. The board and its lists both read it.
struct Work {
    associations: Vec<PlacedAssociation>,
    /// The organisations and places that take part.
    participants: BTreeSet<Uuid>,
    branch_count: i64,
    /// What participants did, or what was done in a joined place, while the programme ran.
    deeds: Vec<Deed>,
    /// The associations that meet the county's conditions of effective coverage.
    active: Vec<Organisation>,
    done: Vec<MatterId>,
    failed: Vec<MatterId>,
}

impl Work {
    fn load(tx: &mut Tx<'_>, of: &Programme, criteria: Option<ActiveAssociationCriteria>, today: Day) -> Result<Self> {
        let last_day = of.last_day().min(today);
        let counted_from = first_day_counted(last_day, criteria);
        let associations = organisation::list_associations(tx, of.place)?;
        let mut deeds = deed::list(tx, of.place.uuid(), of.from.min(counted_from), last_day)?;

        let is_active = |association: &&Organisation| match criteria {
            Some(criteria) => {
                is_active_association(&AssociationSnapshot::new(association, &deeds, counted_from, last_day), criteria)
            }
            None => association.state == OrganisationState::Running,
        };
        let active = associations.iter().map(|placed| &placed.listed.organisation).filter(is_active).cloned().collect();

        let participants = programme::list_participants(tx, of.id)?;
        let is_own = |deed: &Deed| {
            matches!(deed.doer, Doer::Organisation(id) if participants.contains(&id.uuid()))
                || participants.contains(&deed.place.uuid())
        };
        deeds.retain(|deed| deed.falls_in(of.from, last_day) && is_own(deed));

        // Its results are those of its own matters, and those in which a participant had a part.
        let matters = programme::list_matters(tx, of)?;
        let list_ended = |outcome: Outcome, kind: DeedKind| {
            let own =
                matters.iter().filter(|matter| matter.outcome == Some(outcome)).map(|matter| (matter.ended, matter.id));
            let helped = deeds.iter().filter(|deed| deed.kind == kind).map(|deed| (Some(deed.day), deed.id.into()));
            let ended: BTreeSet<(Option<Day>, MatterId)> =
                own.chain(helped).filter(|(day, _)| *day <= Some(last_day)).collect();
            ended.into_iter().rev().map(|(_, id)| id).collect::<Vec<_>>()
        };
        let done = list_ended(Outcome::Done, DeedKind::Result);
        let failed = list_ended(Outcome::Failed, DeedKind::Failure);

        let branch_count = count_figure(tx, Measure::Branches, of.place.uuid(), today, today)?;
        Ok(Self { associations, participants, branch_count, deeds, active, done, failed })
    }

    /// Such as 知联会、新联会分会. With more kinds the names would not fit.
    fn name_branches(&self, w: &Locale) -> String {
        let branches =
            self.associations.iter().map(|placed| &placed.listed.organisation).filter(|association| association.branch);
        let kinds: BTreeSet<_> = branches.map(|branch| branch.kind).collect();
        let names: Vec<_> = kinds.into_iter().map(|kind| name_kind(kind, w)).collect();

        if (1..=2).contains(&names.len()) {
            w.t1("programme-branches-of", "kinds", w.join_names(&names))
        } else {
            w.t("programme-branches")
        }
    }

    fn build_figures(&self, here: &str, place_code: &str, w: &Locale) -> Vec<Figure> {
        vec![
            Figure {
                label: self.name_branches(w),
                value: self.branch_count.to_string(),
                unit: w.t("board-unit-organisations"),
                href: Some(format!("/p/{place_code}/figures/{}", Measure::Branches.as_str())),
                listed: Some(self.branch_count),
                note: None,
            },
            build_deed_figure(here, &self.deeds, DeedKind::Talk, w),
            build_deed_figure(here, &self.deeds, DeedKind::Match, w),
            build_figure(
                here,
                DeedKind::Result.as_str(),
                w.t("programme-results"),
                self.done.len(),
                w.t("board-unit-matters"),
            ),
        ]
    }
}

pub(super) async fn show_programme(ctx: RequestContext, Path(id): Path<String>, asked: FormState) -> Result<Response> {
    let id = parse_programme_id(&id)?;
    let loaded = ctx.read_transaction(move |tx| load_programme(tx, id)).await?;
    let path = loaded.place_path();
    ctx.authorise(&path, Visibility::Public)?;

    let file = ExportFormat::from_query(&asked);
    if file.is_some() || asked.has_value("list", plan::LIST) {
        return plan::show_plan(&ctx, &loaded, file).await;
    }

    let today = ctx.today;
    let rules = ctx.app.rules(ctx.county.id).await?;
    let criteria = rules.rules_in_force_at(&path, today).active_association_criteria().map(|rule| rule.value);
    let own = loaded.noun.clone();
    let work = ctx.read_transaction(move |tx| Work::load(tx, &own, criteria, today)).await?;

    match asked.value("list") {
        "" => show_board(&ctx, &loaded, &work).await,
        _ => show_list(&ctx, &loaded, &work, &asked).await,
    }
}

async fn show_list(
    ctx: &RequestContext,
    loaded: &ProgrammeWithPlace,
    work: &Work,
    asked: &FormState,
) -> Result<Response> {
    let w = ctx.locale();
    let layout = loaded.page_layout(ctx);
    let name = asked.value("list");
    let list = |title| {
        WholeList::new(Link::new(format!("/programmes/{}", loaded.noun.id), &loaded.noun.name), name, title, asked)
    };

    let page = match DeedKind::parse(name) {
        Some(DeedKind::Result) => build_results_page(ctx, layout, list(w.t("programme-results")), &work.done).await?,
        Some(kind @ DeedKind::Failure) => {
            build_results_page(ctx, layout, list(w.enum_label(kind)), &work.failed).await?
        }
        Some(kind) => list(w.enum_label(kind))
            .into_leaflets_page(layout, build_leaflets(&work.deeds, Some(kind), &w, ctx.today))?,
        None => return Err(Error::NotFound),
    };
    Page(page).render_ok()
}

async fn show_board(ctx: &RequestContext, loaded: &ProgrammeWithPlace, work: &Work) -> Result<Response> {
    let id = loaded.noun.id;
    let w = ctx.locale();
    let today = ctx.today;
    let mut matrix =
        ctx.read_transaction(move |tx| Ok(responsibility::list_with_organisations(tx, id.uuid())?)).await?;
    matrix.retain(|held| {
        !held.line.vacant && (held.line.is_valid_on(today) || held.line.is_valid_on(loaded.noun.last_day().min(today)))
    });

    let mut parts = vec![
        build_outcome(&loaded.noun, &w)?,
        load_network(ctx, loaded, work, &matrix).await?,
        load_tasks(ctx, &loaded.noun).await?,
        load_talks(ctx, &loaded.noun, work).await?,
        load_bases(ctx, loaded, work).await?,
    ];
    parts.extend(load_galleries(ctx, loaded, work).await?);
    parts.push(Some(Part::new("goals", w.t("programme-goals"), &Paragraph { text: &loaded.noun.goals })?));

    let board = Board {
        head: build_head(ctx, loaded, &matrix),
        figures: work.build_figures(&format!("/programmes/{id}"), &loaded.place_code().to_string(), &w),
        jump_label: w.t("board-jump-label"),
        parts: parts.into_iter().flatten().collect(),
    };
    Page(BoardPage { layout: loaded.page_layout(ctx).with_office_style(), board }).render_ok()
}

fn build_head(ctx: &RequestContext, loaded: &ProgrammeWithPlace, matrix: &[ResponsibilityWithOrganisation]) -> Head {
    let programme = &loaded.noun;
    let id = programme.id;
    let w = ctx.locale();

    let is_open = programme.allows(ProgrammeStep::Plan);
    let keeps = ctx.is_allowed(Action::KeepProgramme, &loaded.place_path());
    let mut leads = matrix
        .iter()
        .filter(|held| held.line.role == ResponsibilityRole::Lead)
        .filter_map(|held| held.line.organisation);
    let is_lead = leads.any(|lead| ctx.is_acting_for_organisation(lead));
    let plans = keeps || is_lead;
    let owns = ctx.is_allowed(Action::KeepProgramme, &[programme.place]);
    let posts: Vec<_> = ctx.principal().standings.iter().map(|post| post.place).collect();

    let links = [
        (true, plan::format_href(id), "programme-work-plan"),
        (true, matrix_url(ResponsibilitySubjectKind::Programme, &id.to_string()), "matrix-title"),
        (true, format!("/programmes/{id}/matters"), "programme-matters"),
        (plans && is_open, format!("/programmes/{id}/task"), "task-new"),
        (owns, "/annual-reports/new".to_owned(), "annual-new"),
        (owns || (is_lead && is_open), format!("/programmes/new?follows={id}"), "programme-continue"),
        (keeps && programme.allows(ProgrammeStep::Close), format!("/programmes/{id}/keep"), "programme-keep"),
        (ctx.is_allowed(Action::KeepProgramme, &posts), "/programmes/new".to_owned(), "programme-new"),
    ];
    let offered = links.into_iter().filter(|(is_allowed, href, _)| *is_allowed && ctx.is_link_target_active(href));

    Head {
        tag: programme.closed.map(|day| Tag {
            text: w.t1("programme-closed-on", "day", w.format_day(&day, &ctx.today)),
            kind: TagKind::Idle,
        }),
        lead: Some(programme.brand.clone()),
        facts: vec![w.format_month_range(&programme.from, &programme.until), programme.plan.clone()],
        folds: vec![Fold {
            label: w.t("board-more"),
            links: offered.map(|(_, href, key)| Link::new(href, w.t(key))).collect(),
        }],
        ..Head::new(&programme.name)
    }
}

#[derive(Template)]
#[template(path = "programme/programme/paragraph.html")]
struct Paragraph<'a> {
    text: &'a str,
}

fn build_outcome(programme: &Programme, w: &Locale) -> Result<Option<Part>> {
    programme
        .outcome
        .as_deref()
        .map(|text| Part::new("outcome", w.t("programme-outcome"), &Paragraph { text }))
        .transpose()
}

async fn load_apex(
    ctx: &RequestContext,
    of: &Programme,
    matrix: &[ResponsibilityWithOrganisation],
) -> Result<Option<Apex>> {
    const ACTIVITIES_READ_MAX: u32 = 10;

    let mut leads = matrix.iter().filter(|held| held.line.role == ResponsibilityRole::Lead);
    let Some((lead, name)) = leads.find_map(|held| held.line.organisation.zip(held.name.clone())) else {
        return Ok(None);
    };
    let members: BTreeSet<_> =
        matrix.iter().filter_map(|held| held.line.organisation).filter(|id| *id != lead).collect();

    let before = Some((of.last_day().min(ctx.today), uuid::Uuid::max().into()));
    let latest = ctx
        .read_transaction(move |tx| Ok(activity::list_by_organisation(tx, lead, before, ACTIVITIES_READ_MAX)?))
        .await?;
    let last_held = latest
        .iter()
        .map(|listed| &listed.activity)
        .find(|activity| activity.state == ActivityState::Held && activity.held >= of.from);

    let w = ctx.locale();
    let facts = [
        (!members.is_empty()).then(|| w.t1("network-members", "n", members.len())),
        last_held.map(|held| {
            w.t2(
                "survey-labelled",
                "label",
                w.format_day(&held.held, &ctx.today),
                "text",
                web::parts::result::shorten_line(&held.purpose),
            )
        }),
    ];
    Ok(Some(Apex {
        link: Link::new(format!("/organisations/{lead}"), name),
        facts: facts.into_iter().flatten().collect(),
    }))
}

async fn load_network(
    ctx: &RequestContext,
    loaded: &ProgrammeWithPlace,
    work: &Work,
    matrix: &[ResponsibilityWithOrganisation],
) -> Result<Option<Part>> {
    let own = loaded.ancestors.first().ok_or(Error::NotFound)?;
    let at = own.id;
    let today = ctx.today;
    let children =
        ctx.read_transaction(move |tx| Ok(place::list_children(tx, at, today, "", COLUMNS_READ_MAX)?)).await?;
    let apex = load_apex(ctx, &loaded.noun, matrix).await?;

    let w = ctx.locale();
    let is_active = |association: &Organisation| work.active.iter().any(|active| active.id == association.id);
    let input = NetworkInput { own, children: &children, associations: &work.associations, is_active: &is_active };
    let Some(network) = Network::build(&input, apex, &w) else { return Ok(None) };

    let part =
        Part::new("net", w.t("network-title"), &network)?.with_note(w.t("network-note")).with_jump(w.t("network-jump"));
    Ok(Some(part.with_link(Link::new(format!("/organisations?at={}", own.code), w.t("network-all")))))
}

async fn load_tasks(ctx: &RequestContext, of: &Programme) -> Result<Option<Part>> {
    let id = of.id;
    let tasks = ctx.read_transaction(move |tx| Ok(work_plan::list_by_programme(tx, id)?)).await?;
    if tasks.is_empty() {
        return Ok(None);
    }

    let shown = choose_shown(&tasks);
    let named = shown.clone();
    let names = ctx.read_transaction(move |tx| Ok(TaskNames::load(tx, &named)?)).await?;

    let w = ctx.locale();
    let part = Part::new("tasks", w.t("programme-tasks"), &TaskBars::build(&shown, of, &names, &w, ctx.today))?
        .with_jump(w.t("programme-jump-tasks"));
    Ok(Some(link_whole_list(part, &format!("/programmes/{id}"), plan::LIST, tasks.len(), &w)))
}

fn build_coming_talk(listed: &ListedTalk, w: &Locale) -> Option<Leaflet> {
    let talk = &listed.talk;
    let form = format_talk_form(talk, w);
    let (title, form) = match talk.title.clone() {
        Some(title) => (title, form),
        None => (form, talk.venue.clone().unwrap_or_default()),
    };

    let leaflet = Leaflet::new(format!("/talks/{}", talk.id), title, LeafletFace::for_day(talk.held_on?, w))
        .with_line([form, listed.place_name.clone(), talk.minute.map(format_time_of_day).unwrap_or_default()]);
    Some(leaflet.with_line([listed.host_name.clone()]))
}

/// The talks to come, and then the last ones held.
async fn load_talks(ctx: &RequestContext, of: &Programme, work: &Work) -> Result<Option<Part>> {
    let own = of.clone();
    let today = ctx.today;
    let coming =
        ctx.read_transaction(move |tx| Ok(programme::list_coming_talks(tx, &own, today, TALKS_READ_MAX)?)).await?;

    let w = ctx.locale();
    let held = build_leaflets(&work.deeds, Some(DeedKind::Talk), &w, today);
    let held_count = held.len();
    let is_own = |listed: &&ListedTalk| {
        let host = listed.talk.organisation.map(|id| id.uuid());
        host.into_iter().chain([listed.talk.place.uuid()]).any(|id| work.participants.contains(&id))
    };
    let rows: Vec<_> = coming
        .iter()
        .filter(is_own)
        .filter_map(|listed| build_coming_talk(listed, &w))
        .chain(held)
        .take(to_length(LEAFLETS_SHOWN))
        .collect();
    if rows.is_empty() {
        return Ok(None);
    }

    let part = Part::new("talks", w.t("programme-talks"), &Leaflets { rows })?
        .with_jump(w.t("programme-jump-talks"))
        .with_width(PartWidth::Half);
    let all = Link::new(
        WholeList::format_href(&format!("/programmes/{}", of.id), DeedKind::Talk.as_str()),
        w.t("programme-talks-all"),
    );
    Ok(Some(if held_count == 0 { part } else { part.with_link(all) }))
}

async fn load_bases(ctx: &RequestContext, loaded: &ProgrammeWithPlace, work: &Work) -> Result<Option<Part>> {
    let at = loaded.noun.place;
    let last_day = loaded.noun.last_day();
    let mut bases =
        ctx.read_transaction(move |tx| Ok(practice_base::list_within(tx, at, None, BASES_READ_MAX)?)).await?;
    bases.retain(|listed| listed.base.state != PracticeBaseState::Ended && listed.base.since <= last_day);
    bases.retain(|listed| {
        [listed.base.host.uuid(), listed.base.place.uuid()].iter().any(|id| work.participants.contains(id))
    });
    bases.sort_by_key(|listed| listed.base.state != PracticeBaseState::Running);

    let w = ctx.locale();
    let build = |listed: &practice_base::ListedPracticeBase| {
        let host = work
            .associations
            .iter()
            .map(|placed| &placed.listed.organisation)
            .find(|association| association.id == listed.base.host);
        build_base_leaflet(listed, host.map(|host| host.name.as_str()), &w)
    };
    let rows: Vec<_> = bases.iter().take(to_length(LEAFLETS_SHOWN)).map(build).collect();
    if rows.is_empty() {
        return Ok(None);
    }

    let part = Part::new("bases", w.t("bases-title"), &Leaflets { rows })?
        .with_jump(w.t("programme-jump-bases"))
        .with_width(PartWidth::Half);
    Ok(Some(part.with_link(Link::new(format!("/bases?at={}", loaded.place_code()), w.t("programme-bases-all")))))
}

/// The townships' brands, or else the villages' features. Where they do not all fit, they take turns by the day (AF7).
fn choose_brands(mut brands: Vec<Brand>, of: &Programme, today: Day) -> Vec<Brand> {
    if brands.iter().any(|brand| !brand.is_village) {
        brands.retain(|brand| !brand.is_village);
    }

    let count = brands.len();
    let turn = usize::try_from(of.from.days_until(today)).unwrap_or(0) * BRANDS_SHOWN;
    brands
        .into_iter()
        .enumerate()
        .filter(|(at, _)| (at + turn) % count < BRANDS_SHOWN)
        .map(|(_, brand)| brand)
        .collect()
}

/// Its first clause, which fits beside the place's name on a small card.
fn shorten_description(brand: &Brand) -> String {
    truncate(brand.description.split(['，', '。', '；', '\n']).next().unwrap_or_default(), BRAND_LINE_CHARS_MAX)
}

/// The brands and the results, whose pictures are read together.
async fn load_galleries(ctx: &RequestContext, loaded: &ProgrammeWithPlace, work: &Work) -> Result<[Option<Part>; 2]> {
    let own = loaded.noun.clone();
    let today = ctx.today;
    let shown = choose_shown_results(&work.done, &work.failed);
    let participants = work.participants.clone();
    let (brands, results, photos) = ctx
        .read_transaction(move |tx| {
            let mut brands = survey::list_brands(tx, own.place)?;
            brands.retain(|brand| participants.contains(&brand.place.uuid()));
            let brands = choose_brands(brands, &own, today);
            let results = result::load_by_ids(tx, &shown)?;

            let pictured: Vec<_> = brands.iter().filter_map(|brand| brand.evidence.first().copied()).collect();
            let mut matters = matter::list_by_ids(tx, &pictured)?;
            matters.extend(results.iter().map(|result| result.matter.clone()));
            Ok((brands, results, load_photo_pairs(tx, &matters)?))
        })
        .await?;

    let w = ctx.locale();
    let brands_part = match brands.first() {
        None => None,
        Some(first) => {
            let build = |brand: &Brand| Card {
                facts: vec![brand.place_name.clone(), shorten_description(brand)],
                ..build_brand_card(brand, &photos, &w)
            };
            let gallery = Gallery::new(brands.iter().map(build).collect(), GallerySize::Small, &w);
            let part = Part::new(
                "brands-of",
                w.t(if first.is_village { "brands-villages" } else { "brands-townships" }),
                &gallery,
            )?;
            let all = Link::new(format!("/brands?at={}", loaded.place_code()), w.t("programme-brands-all"));
            Some(part.with_note(w.t("programme-brands-note")).with_jump(w.t("programme-jump-brands")).with_link(all))
        }
    };

    let cards = results
        .iter()
        .map(|result| build_card(result, photos.iter().find(|pair| pair.matter == result.matter.id), &w, today))
        .collect();
    Ok([
        brands_part,
        build_results_part(&format!("/programmes/{}", loaded.noun.id), cards, work.done.len(), work.failed.len(), &w)?,
    ])
}
