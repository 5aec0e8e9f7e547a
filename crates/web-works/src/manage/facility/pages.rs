//! The page of a facility, its photos, and its printable sign (plate).

use super::load::{load_facility_by_number, parse_facility_number};
use app::lifecycle::matter::format_status;
use app::{Error, Locale, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::id::RosterId;
use civic::intake::need::Need;
use civic::manage::convention::{ConventionStep, UpkeepAgreement};
use civic::manage::facility::Facility;
use civic::manage::facility::{FacilityState, FacilityStep};
use civic::manage::inspection::{Inspection, InspectionFinding, InspectionState};
use civic::manage::roster::{Roster, RosterState};
use civic::people::responsibility::ResponsibilitySubjectKind;
use civic::people::standing::{Action, Visibility};
use civic::record::EntityKind;
use civic::revision::RevisablePageKind;
use civic::steps::Steps;
use civic::time::Day;
use pdf::document::{DocumentPart, PrintableDocument};
use store::files;
use store::intake::need;
use store::manage::{convention, inspection, roster};
use web::parts::facility::FacilityData;
use web::parts::matrix_permissions;
use web::parts::place::format_letterhead;
use web::parts::revision::{self};
use web::pattern::{Record, RecordSubject};
use web::{FormState, Page, PageLayout, RequestContext, render_pdf, serve_photo, wants_pdf};

/// Maximum number of inspection notes on the page.
const SHOWN_INSPECTIONS_MAX: u32 = 30;

/// All the data that the facility page shows.
struct FacilityPageData {
    revised: bool,
    loaded: FacilityData,
    conventions: Vec<UpkeepAgreement>,
    rosters: Vec<(Roster, i64)>,
    notes: Vec<Inspection>,
    needs: Vec<Need>,
    bookables: Vec<civic::manage::bookable::BookableResource>,
}

struct FaultView {
    id: String,
    day: Day,
    when: String,
    say: String,
    answer: Option<String>,
    /// The countdown text of a running deadline, and whether it is overdue.
    left: Option<(String, bool)>,
    handle: Option<String>,
}

struct LinkView {
    href: String,
    text: String,
    note: String,
}

#[derive(Template)]
#[template(path = "manage/facility/facility.html")]
struct FacilityPage {
    record: Record,
    /// The responsibility matrix, as HTML.
    matrix: String,
    layout: PageLayout,
    note: Option<String>,
    stopped: Option<(String, String)>,
    facts: Vec<(String, String)>,
    photos: Vec<(String, String)>,
    map: String,
    faults: Vec<FaultView>,
    conventions: Vec<LinkView>,
    rosters: Vec<LinkView>,
    back: Vec<LinkView>,
    bookables: Vec<web::ListItemLinkView>,
}

/// Builds the public view of a defect: that it was reported, and the answer.
fn build_fault_view(one: &Inspection, w: &Locale, today: Day, handles: bool) -> FaultView {
    let left = one.due_on.filter(|_| one.is_open()).map(|due| {
        let days = today.days_until(due);
        (w.format_days_left(days), days < 0)
    });
    let say = match (one.state, one.settled_on) {
        (InspectionState::Mended, Some(on)) => w.t1("inspection-say-mended", "day", w.format_day(&on, &today)),
        (state, _) => w.t(&format!("inspection-say-{}", civic::token::StrEnum::as_str(state))),
    };
    FaultView {
        id: format!("fault-{}", one.id.public_alias()),
        day: one.noted_on,
        when: w.format_day(&one.noted_on, &today),
        say,
        answer: one.answer.clone(),
        left,
        handle: handles.then(|| format!("/faults/{}", one.id)),
    }
}

fn build_facility_detail_rows(loaded: &FacilityData, w: &Locale, today: Day) -> Vec<(String, String)> {
    let sheet = &loaded.facility.sheet;
    let mut facts = vec![
        (w.t("facility-owner"), sheet.owner.clone()),
        (w.t("facility-user"), sheet.user.clone()),
        (w.t("facility-mode"), w.enum_label(sheet.mode)),
        (w.t("facility-standard"), sheet.standard.clone()),
    ];
    if let Some(cost) = &sheet.yearly_cost {
        let source = sheet.cost_source.clone().unwrap_or_default();
        facts.push((w.t("facility-cost"), w.join_list(&[&w.format_money(cost), &source])));
    }
    if let Some(at) = &sheet.at {
        facts.push((w.t("facility-at"), w.t1("facility-at-is", "at", at.to_string())));
    }
    if let Some(until) = &sheet.warranty_until {
        let key = if *until < today { "facility-warranty-over" } else { "facility-warranty-is" };
        facts.push((w.t("facility-warranty"), w.t1(key, "day", w.format_full_day(until))));
    }
    facts.push((w.t("facility-entered"), w.format_full_day(&loaded.facility.entered_on)));
    if let Some(reason) = &loaded.facility.without {
        facts.push((w.t("facility-without"), reason.clone()));
    }
    facts
}

/// Builds links to the facility's origin: project, resolution, matter and first need.
fn build_origin_links(around: &FacilityPageData, w: &Locale, today: Day) -> Vec<LinkView> {
    let mut links = Vec::new();
    let loaded = &around.loaded;
    if let Some(project) = &loaded.project {
        let href = format!("/projects/{}", project.id);
        links.push(LinkView { href, text: w.format_title(project), note: w.t("facility-back-project") });
        if let Some(resolution) = project.resolution {
            let href = format!("/r/{resolution}");
            links.push(LinkView { href, text: project.plan.what.clone(), note: w.t("facility-back-resolution") });
        }
    }
    if let Some(matter) = &loaded.matter {
        let number = matter.number.as_ref().map(ToString::to_string).unwrap_or_default();
        let title = matter.title.clone().unwrap_or_default();
        links.push(LinkView {
            href: format!("/m/{number}"),
            text: title,
            note: w.join_list(&[&w.t1("facility-back-matter", "number", &number), &format_status(matter.status, w)]),
        });
        let first =
            around.needs.iter().filter(|one| one.public_view(matter, today).is_some()).min_by_key(|one| one.raised);
        if let Some(first) = first {
            let text = first.public_view(matter, today).and_then(|one| one.text.map(str::to_owned)).unwrap_or_default();
            let href = format!("/m/{number}?all=1#need-{}", first.id.public_alias());
            let note = w.t1("facility-back-need", "day", w.format_day(&first.raised, &today));
            links.push(LinkView { href, text: if text.is_empty() { w.t("facility-back-first") } else { text }, note });
        }
        links.push(LinkView {
            href: format!("/m/{number}?all=1#evaluate"),
            text: w.t("facility-forward"),
            note: w.t("facility-forward-note"),
        });
    }
    links
}

fn build_record(ctx: &RequestContext, facility: &Facility, keeper: String, href: &str, may_keep: bool) -> Record {
    let w = ctx.locale();
    let sheet = &facility.sheet;
    let mut record = Record::new(&sheet.name, &w);
    record.set_state(w.enum_label(facility.state), super::list::choose_tag_kind(facility.state));
    record.head.facts = vec![facility.number.to_string(), w.enum_label(sheet.kind), sheet.spot.clone()];
    record.add_fact("column-keeper", keeper);
    record.add_fact("facility-who", sheet.contact.clone());

    let may_edit = may_keep && facility.allows(FacilityStep::Edit);
    let is_organisation = ctx.acting_organisation().is_some();
    record.offer_step(facility.allows(FacilityStep::Report), format!("{href}/report"), "inspection-report");
    record.offer_page(
        may_edit,
        format!("{href}/edit"),
        if is_organisation { "office-upkeep" } else { "facility-edit" },
    );
    record.offer_page(may_edit && !is_organisation, format!("{href}/point"), "map-set");
    for (page, key) in [("convention", "convention-write"), ("bookable", "bookable-offer"), ("roster", "roster-open")] {
        let href = format!("{href}/{page}");
        record.offer_page(
            may_keep && facility.allows(FacilityStep::Arrange) && ctx.is_link_target_active(&href),
            href,
            key,
        );
    }
    record.offer_page(true, format!("{href}/plate"), "plate-print");

    record.add_related(format!("{href}/upkeep"), "upkeep-title");
    record
}

pub(super) async fn show_facility(
    ctx: RequestContext,
    Path(number): Path<String>,
    fields: FormState,
) -> Result<Response> {
    let number = parse_facility_number(&number)?;
    let today = ctx.today;
    let around = ctx
        .read_transaction(move |tx| {
            let loaded = load_facility_by_number(tx, &number)?;
            let id = loaded.facility.id;
            let lacking = roster::count_vacancies(tx, id, today)?;
            let lacks = |id: RosterId| lacking.iter().find(|(roster, _)| *roster == id).map_or(0, |(_, n)| *n);
            let rosters = roster::list_by_facility(tx, id)?.into_iter().map(|one| {
                let n = lacks(one.id);
                (one, n)
            });
            let rosters = rosters.collect();
            let needs = match &loaded.matter {
                Some(matter) => need::list_by_matter(tx, matter.id)?,
                None => Vec::new(),
            };
            Ok(FacilityPageData {
                revised: store::revision::has_history(tx, RevisablePageKind::Facility, id.uuid())?,
                conventions: convention::list_by_facility(tx, id)?,
                bookables: store::manage::bookable::list_by_facility(tx, id)?,
                notes: inspection::list_by_facility(tx, id, SHOWN_INSPECTIONS_MAX)?,
                rosters,
                needs,
                loaded,
            })
        })
        .await?;
    let path = around.loaded.place_path();
    ctx.authorise(&path, Visibility::Public)?;
    let w = ctx.locale();
    let loaded = &around.loaded;
    let one = &loaded.facility;
    let (id, key) = (one.id.uuid(), one.number.to_string());
    let handles = ctx.is_allowed(Action::KeepFacility, &path);
    let keeps = handles
        || matrix_permissions::has_responsibility_role(&ctx, id, matrix_permissions::MAINTENANCE_RESPONSIBILITY_ROLES)
            .await?;
    let matrix = web::parts::responsibility::view::render_matrix_section(
        &ctx,
        (ResponsibilitySubjectKind::Facility, id),
        &key,
        &loaded.ancestors,
    )
    .await?;
    let href = loaded.href();
    let public = around.conventions.iter().filter(|one| keeps || one.is_public());
    let convention_link = |one: &UpkeepAgreement| {
        let edit = if one.allows(ConventionStep::Edit) { "/edit" } else { "" };
        let until =
            one.terms.until.map(|day| w.t1("convention-until-is", "day", w.format_full_day(&day))).unwrap_or_default();
        let text = one.terms.what.chars().take(60).collect();
        LinkView {
            href: format!("/conventions/{}{edit}", one.id),
            text,
            note: w.join_list(&[&w.enum_label(one.state), &until]),
        }
    };
    let roster_link = |(one, n): &(Roster, i64)| LinkView {
        href: format!("/rosters/{}", one.id),
        text: one.title.clone(),
        note: match one.state {
            RosterState::Closed => w.enum_label(one.state),
            RosterState::Open if *n == 0 => w.t("roster-nobody-missing"),
            RosterState::Open => w.t1("roster-missing", "n", *n),
        },
    };
    let well = around.notes.iter().find(|note| note.finding == InspectionFinding::Well);
    let map =
        web::map::figure::render_small_map(&ctx, one.sheet.at.filter(|_| one.state != FacilityState::Removed)).await?;

    let mut record = build_record(&ctx, one, loaded.load_keeper_name(&ctx).await?, &href, keeps);
    record.add_fact("fact-inspected", well.map(|note| w.format_day(&note.noted_on, &today)));
    record.corrections =
        revision::build_history_link(&ctx, RevisablePageKind::Facility, &one.number, &path, around.revised);
    record
        .load_next_step_and_history(&ctx, RecordSubject { noun: EntityKind::Facility, id, matter: one.matter })
        .await?;

    let page = FacilityPage {
        record,
        map,
        matrix,
        note: fields.has_value("entered", "1").then(|| w.t("facility-entered-note")),
        stopped: one.state_reason.clone().map(|reason| (w.enum_label(one.state), reason)),
        facts: build_facility_detail_rows(loaded, &w, today),
        photos: (1..=one.photos.len())
            .map(|n| (format!("{href}/photo/{n}"), w.t2("facility-photo", "name", &one.sheet.name, "n", n)))
            .collect(),
        faults: around
            .notes
            .iter()
            .filter(|note| note.finding == InspectionFinding::Defect)
            .map(|note| build_fault_view(note, &w, today, handles))
            .collect(),
        conventions: public.map(convention_link).collect(),
        rosters: around.rosters.iter().map(roster_link).collect(),
        back: build_origin_links(&around, &w, today),
        bookables: around
            .bookables
            .iter()
            .map(|own| crate::manage::booking::build_bookable_item(own, one, &w))
            .collect(),
        layout: loaded.page_layout(&ctx),
    };
    Page(page).render_ok()
}

/// Serves the facility's photo number `n`, counted from 1.
pub(super) async fn show_photo(
    ctx: RequestContext,
    Path((number, n)): Path<(String, String)>,
    asked: FormState,
) -> Result<Response> {
    let number = parse_facility_number(&number)?;
    let n: usize = n.parse().map_err(|_| Error::NotFound)?;
    let (path, file) = ctx
        .read_transaction(move |tx| {
            let loaded = load_facility_by_number(tx, &number)?;
            let id = n.checked_sub(1).and_then(|at| loaded.facility.photos.get(at)).copied().ok_or(Error::NotFound)?;
            Ok((loaded.place_path(), files::get(tx, id)?))
        })
        .await?;
    ctx.authorise(&path, Visibility::Public)?;
    serve_photo(&ctx, file, &asked).await
}

#[derive(Template)]
#[template(path = "manage/facility/plate.html")]
struct FacilitySignPage {
    layout: PageLayout,
    back: String,
    other: (String, String),
    small: bool,
    /// Prefix of the query string in the PDF's URL.
    query: &'static str,
    organ: String,
    name: String,
    number: String,
    manager: String,
    contact: String,
    qr: String,
}

impl FacilitySignPage {
    fn to_pdf_sheet(&self) -> PrintableDocument {
        let (layout, t) = (&self.layout, |key: &str| self.layout.t(key));
        let parts = if self.small {
            vec![
                DocumentPart::Picture {
                    svg: self.qr.clone(),
                    alt: layout.w.t1("plate-qr", "number", &self.number),
                    width: 60,
                },
                DocumentPart::bold_paragraph(format!("{}{}", t("plate-who"), self.manager)),
                DocumentPart::bold_paragraph(format!("{}{}", t("plate-call"), self.contact)),
                DocumentPart::paragraph(t("plate-scan")),
            ]
        } else {
            let say = layout.w.t1("plate-say", "number", &self.number);
            let phone = layout.phone.as_ref().map(|phone| layout.w.t1("plate-phone", "phone", phone));
            vec![
                DocumentPart::labelled_values([
                    (t("facility-manager"), self.manager.clone()),
                    (t("facility-who"), self.contact.clone()),
                ]),
                DocumentPart::Box {
                    heading: t("plate-broken"),
                    lines: [Some(t("plate-scan")), Some(say), phone].into_iter().flatten().collect(),
                    note: t("plate-back-text"),
                    qr: self.qr.clone(),
                },
            ]
        };
        PrintableDocument {
            name: format!("{} {}", t("plate-title"), self.number),
            organ: self.organ.clone(),
            title: if self.small { self.name.clone() } else { t("plate-title") },
            about: [(!self.small).then(|| self.name.clone()), Some(self.number.clone())]
                .into_iter()
                .flatten()
                .collect(),
            parts,
            a6: self.small,
            large: !self.small,
            ..PrintableDocument::default()
        }
    }
}

/// Prints the facility's sign: on A4, or on A6 for mounting on a pole or lamp.
pub(super) async fn print_facility_sign(
    ctx: RequestContext,
    Path(number): Path<String>,
    fields: FormState,
) -> Result<Response> {
    let number = parse_facility_number(&number)?;
    let loaded = ctx.read_transaction(move |tx| load_facility_by_number(tx, &number)).await?;
    ctx.authorise(&loaded.place_path(), Visibility::Public)?;
    let w = ctx.locale();
    let href = loaded.href();
    let small = fields.has_value("size", "a6");
    let one = &loaded.facility;
    let label = w.t1("plate-qr", "number", one.number.to_string());
    let qr = paper::qr::render_svg(&ctx.absolute_url_for(&href), &label)
        .map_err(|error| Error::Internal(error.to_string()))?;
    let page = FacilitySignPage {
        other: if small {
            (format!("{href}/plate"), w.t("plate-large"))
        } else {
            (format!("{href}/plate?size=a6"), w.t("plate-small"))
        },
        back: href,
        small,
        query: if small { "size=a6&" } else { "" },
        organ: format_letterhead(&loaded.ancestors),
        name: one.sheet.name.clone(),
        number: one.number.to_string(),
        manager: loaded.load_keeper_name(&ctx).await?,
        contact: one.sheet.contact.clone(),
        qr,
        layout: PageLayout::for_place(&ctx, &loaded.ancestors).with_print_style(if small {
            "sheet ticket"
        } else {
            "sheet"
        }),
    };
    if wants_pdf(&fields) { render_pdf(&ctx, "plate", page.to_pdf_sheet()).await } else { Page(page).render_ok() }
}
