//! The page of a small household work (doorstep job): photos before and after, its cost, and its inspection.

use crate::build::job::receipt::ReceiptFields;
use crate::build::procedure::load_procurement_thresholds;
use app::record::rules::labels::rule_href;
use app::{Error, Locale, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::build::doorstep::{DoorstepStep, HouseholdWorksJob, HouseholdWorksState};
use civic::build::job::sum_spent;
use civic::cash::bill::{Bill, BillSubjectKind};
use civic::decide::promise::source::PromiseSource;
use civic::id::DoorstepId;
use civic::money::sum_amounts;
use civic::people::place::find_village;
use civic::people::place::shorten_place_name;
use civic::people::standing::{Action, Visibility};
use civic::record::EntityKind;
use civic::revision::RevisablePageKind;
use civic::steps::Steps;
use civic::time::Day;
use store::RowWithExtraColumn;
use store::build::doorstep;
use store::cash::bill::BillChargeTarget;
use web::parts::doorstep::{HouseholdWorksData, build_household_works_item, load_household_works};
use web::parts::job_result::JobResultFields;
use web::parts::promise::settle::{OtherPromises, load_other_promises};
use web::parts::revision::{self};
use web::pattern::{Record, RecordSubject, TagKind};
use web::{FormState, ListItemLinkView, Page, PageLayout, RequestContext, serve_photo};

/// How many of a village's latest jobs are compared, to detect a larger job that was split into small ones.
const SPLIT_CHECK_RECENT_WORKS_MAX: u32 = 200;

#[derive(Template)]
#[template(path = "build/doorstep/job.html")]
pub(super) struct HouseholdWorksPage {
    record: Record,
    layout: PageLayout,
    form: FormState,
    here: String,
    /// URL and caption of each photo.
    photos: Vec<(String, String)>,
    facts: Vec<(String, String)>,
    /// The job's bills that the current user may see.
    bills: Vec<ListItemLinkView>,
    /// URL of the form for a new bill.
    write: Option<String>,
    split: Option<String>,
    parts: Vec<ListItemLinkView>,
    /// Links to the talk, the matter, the rule and the list.
    back: Vec<ListItemLinkView>,
    reports: bool,
    asks_before: bool,
    asks_after: bool,
    asks_cost: bool,
    drops: bool,
    looks: bool,
    /// Whether the job is done, and its cost is not in the cash book.
    owes_bill: bool,
    frees: bool,
    others: OtherPromises,
    pub(super) receipt: Option<ReceiptFields>,
    pub(super) result: Option<JobResultFields>,
}

fn build_works_detail_rows(one: &HouseholdWorksJob, bills: &[Bill], w: &Locale, today: Day) -> Vec<(String, String)> {
    let cost = sum_spent(&[], std::slice::from_ref(one), bills);
    let dropped = one.state == HouseholdWorksState::Dropped;
    let day = |day: Option<Day>| day.map(|day| w.format_day(&day, &today));
    let said =
        |on: Option<Day>, words: Option<&str>| day(on).map(|day| w.join_list(&[&day, words.unwrap_or_default()]));
    let in_order = w.t("doorstep-in-order");
    let facts = [
        ("doorstep-spot", Some(one.spot.clone())),
        ("doorstep-doer", Some(one.doer.clone())),
        ("doorstep-estimate", Some(w.format_money(&one.estimate))),
        ("doorstep-cost", cost.map(|cost| w.format_money(&cost))),
        ("doorstep-due", day(one.ended_on.is_none().then_some(one.due))),
        (if dropped { "doorstep-state-dropped" } else { "doorstep-done-on" }, said(one.ended_on, one.note.as_deref())),
        ("doorstep-opinion", said(one.looked_on, Some(one.opinion.as_deref().unwrap_or(&in_order)))),
    ];
    facts.into_iter().filter_map(|(key, text)| Some((w.t(key), text?))).collect()
}

fn build_related_links(loaded: &HouseholdWorksData, w: &Locale, today: Day) -> Vec<ListItemLinkView> {
    let one = &loaded.job;
    let link = |href: String, name: String, text: String| ListItemLinkView { href, name, text };
    let talk = w.t1("doorstep-talk", "day", w.format_day(&loaded.agreed_on, &today));
    let mut links = Vec::from_iter(one.talk.map(|id| link(format!("/talks/{id}"), talk, w.t("doorstep-talk-yes"))));
    links.extend(loaded.matter.as_ref().and_then(|matter| {
        web::parts::matter_link::link_matter(matter, w)
            .map(|named| link(named.href, named.text, w.t("doorstep-matter")))
    }));
    links.push(link(
        rule_href(&one.rule),
        w.t1(
            if one.talk.is_some() { "thresholds-say-doorstep" } else { "doorstep-committees-rule" },
            "money",
            w.format_money(&one.cap),
        ),
        w.t("procedure-rule"),
    ));
    let at = find_village(&loaded.ancestors).or(loaded.ancestors.first());
    links.extend(at.map(|at| link(format!("/doorstep?at={}", at.code), w.t("doorstep-list-title"), at.name.clone())));
    links
}

pub(super) async fn build_household_works_page(
    ctx: &RequestContext,
    loaded: &HouseholdWorksData,
    form: FormState,
) -> Result<Page<HouseholdWorksPage>> {
    let (w, today, path, one) = (ctx.locale(), ctx.today, loaded.place_path(), &loaded.job);
    let (id, village) = (one.id, find_village(&loaded.ancestors).map_or(one.place, |village| village.id));
    let (mut parts, revised) = ctx
        .read_transaction(move |tx| {
            Ok((
                doorstep::list_by_place(tx, village, None, SPLIT_CHECK_RECENT_WORKS_MAX)?,
                store::revision::has_history(tx, RevisablePageKind::Doorstep, id.uuid())?,
            ))
        })
        .await?;
    let bills =
        ctx.read_transaction(move |tx| Ok(store::cash::bill::list_by_job_or_work_order(tx, id.uuid())?)).await?;
    let promise = ctx
        .read_transaction(move |tx| Ok(store::decide::promise::find_by_source(tx, PromiseSource::Job(Some(id)))?))
        .await?;
    let has_password = !ctx.is_desk_only();
    let writes_bills = has_password
        && ctx.is_allowed(Action::WriteBill, &path)
        && loaded.cashbook.as_ref().is_some_and(|book| book.check_takes_typed_bills(today).is_ok());
    let book =
        loaded.cashbook.as_ref().filter(|book| writes_bills && one.can_add_bill(&bills, book)).map(|book| book.id);
    let owes_bill = loaded.cashbook.as_ref().is_some_and(|book| one.owes_bill(&bills, book));
    let rule = load_procurement_thresholds(ctx, &path).await?;
    let counts = |job: &HouseholdWorksJob| job.state != HouseholdWorksState::Dropped;
    let alike = |other: &HouseholdWorksJob| {
        rule.as_ref().is_some_and(|rule| {
            one.to_split_detection_fields().is_similar_to(&other.to_split_detection_fields(), &rule.value)
        })
    };
    parts.retain(|RowWithExtraColumn(other, _)| other.id != id && counts(one) && counts(other) && alike(other));
    let together = sum_amounts(parts.iter().map(|RowWithExtraColumn(other, _)| other.estimate).chain([one.estimate]));
    let here = format!("/doorstep/{id}");
    let sides = [(1, one.before, "doorstep-before"), (2, one.after, "doorstep-after")];
    let keeps = ctx.is_allowed(Action::KeepWorks, &path);
    let reports = one.allows(DoorstepStep::Report)
        && (keeps || one.organisation.is_some_and(|id| ctx.is_acting_for_organisation(id)));
    let steps = one.list_steps(|action| has_password && ctx.is_allowed(action, &path));
    let looks = steps.contains(&DoorstepStep::Inspect);
    let target = BillChargeTarget::Subject(BillSubjectKind::Job, id.uuid());

    let state = match promise.filter(|own| !own.is_fulfilled()).and_then(|own| Some((own.disputed?, own))) {
        Some((day, own)) if own.is_open() => w.t1("promise-disputed", "day", w.format_day(&day, &today)),
        Some((_, own)) => w.join_list(&[&w.enum_label(own.state), own.note.as_deref().unwrap_or_default()]),
        None => w.enum_label(one.state),
    };
    let mut record = Record::new(&one.title, &w);
    record.set_state(state, TagKind::open_if(one.allows(DoorstepStep::Report)));
    record.head.facts = vec![w.t("noun-doorstep")];
    record.head.facts.extend(one.talk.is_none().then(|| w.t("doorstep-by-committees")));
    let mut facts = build_works_detail_rows(one, &bills, &w, today);
    record.promote_facts(&mut facts, &["doorstep-doer", "doorstep-estimate", "doorstep-cost", "doorstep-due"]);
    record.corrections = revision::build_history_link(ctx, RevisablePageKind::Doorstep, id, &path, revised);
    record
        .load_next_step_and_history(ctx, RecordSubject { noun: EntityKind::Doorstep, id: id.uuid(), matter: None })
        .await?;

    Ok(Page(HouseholdWorksPage {
        record,
        receipt: match book.filter(|_| reports) {
            Some(book) => Some(ReceiptFields::load(ctx, book, target).await?),
            None => None,
        },
        result: match loaded.matter.as_ref().filter(|matter| reports && matter.is_small) {
            Some(matter) => Some(JobResultFields::load(ctx, matter).await?),
            None => None,
        },
        photos: sides
            .into_iter()
            .filter_map(|(n, file, key)| file.map(|_| (format!("{here}/photo/{n}"), w.t(key))))
            .collect(),
        facts,
        split: (together > one.cap).then(|| {
            w.t3(
                "doorstep-split",
                "n",
                parts.len(),
                "money",
                w.format_money(&together),
                "cap",
                w.format_money(&one.cap),
            )
        }),
        parts: parts
            .iter()
            .map(|RowWithExtraColumn(other, place)| build_household_works_item(other, &shorten_place_name(place), &w))
            .collect(),
        bills: web::parts::bill::build_bill_items(
            &if has_password { ctx.clone() } else { ctx.to_anonymous() },
            &path,
            &bills,
        ),
        write: book.map(|book| web::parts::bill::new_bill_url(book, target)),
        back: build_related_links(loaded, &w, today),
        reports,
        asks_before: one.before.is_none() && loaded.matter.as_ref().is_none_or(|matter| matter.before.is_none()),
        asks_after: one.after.is_none(),
        asks_cost: loaded.cashbook.is_none(),
        drops: steps.contains(&DoorstepStep::Abandon),
        looks,
        owes_bill,
        frees: owes_bill && keeps && has_password,
        others: load_other_promises(ctx, one.matter.filter(|_| reports || looks)).await?,
        here,
        form,
        layout: PageLayout::for_place(ctx, &loaded.ancestors),
    }))
}

pub(super) async fn show_household_works(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let loaded = ctx.read_transaction(move |tx| load_household_works(tx, &id)).await?;
    ctx.authorise(&loaded.place_path(), Visibility::Public)?;
    let cost = loaded.job.cost.unwrap_or(loaded.job.estimate);
    let form = FormState::empty(&ctx.app)
        .with_value("day", ctx.today.to_string())
        .with_value("cost", cost.to_string())
        .with_value("amount", cost.to_string());
    build_household_works_page(&ctx, &loaded, form).await?.render_ok()
}

/// Serves a job's photo: number 1 is from before the work, and 2 from after. `size=small` requests a smaller copy.
pub(super) async fn download_photo(
    ctx: RequestContext,
    Path((id, n)): Path<(String, usize)>,
    asked: FormState,
) -> Result<Response> {
    let (path, file) = ctx
        .read_transaction(move |tx| {
            let job = tx.get(DoorstepId::parse(&id).ok_or(Error::NotFound)?)?;
            let file = [None, job.before, job.after].get(n).copied().flatten().ok_or(Error::NotFound)?;
            Ok((store::people::place::ancestor_ids(tx, job.place)?, store::files::get(tx, file)?))
        })
        .await?;
    ctx.authorise(&path, Visibility::Public)?;
    serve_photo(&ctx, file, &asked).await
}
