//! The page of a resolution: its text, vote count and rules, with links to the original need and to the public notice.
//! Only staff who manage meetings at the place may see the photos of the signed sheet.

use app::decide::resolution::explanation::CountExplanationView;
use app::decide::resolution::status::ResolutionStatus;
use civic::decide::steps::{PostingOnDay, PostingStep, ResolutionStep};
use civic::revision::RevisablePageKind;
use civic::steps::Steps;

use app::{Error, Locale, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::decide::posting::PublicNotice;
use civic::decide::prior_step::{self as prior_step_law, PriorStep};
use civic::decide::promise::source::PromiseSource;
use civic::decide::resolution::Resolution;
use civic::decide::topic::Topic;
use civic::id::{FileId, ResolutionId};
use civic::intake::need::Need;
use civic::lifecycle::matter::Matter;
use civic::people::standing::{Action, Visibility};
use civic::record::EntityKind;
use civic::time::Day;
use store::decide::{prior_step, resolution, topic};
use store::files;
use store::intake::need;
use store::people::place;
use web::parts::promise::view::PromiseView;
use web::parts::resolution::load_resolution_data;
use web::pattern::{Record, RecordSubject};
use web::{ListItemLinkView, Page, PageLayout, RequestContext, photo_file};

/// Parses the id from the URL; an invalid id gives 404.
pub(super) fn parse_resolution_id(text: &str) -> Result<ResolutionId> {
    ResolutionId::parse(text).ok_or(Error::NotFound)
}

struct PriorStepView {
    when: String,
    day: Day,
    say: String,
}

#[derive(Template)]
#[template(path = "decide/resolution/resolution.html")]
struct ResolutionPage {
    record: Record,
    layout: PageLayout,
    matter_href: String,
    matter_title: String,
    text: String,
    void: bool,
    one: Resolution,
    may_rule: bool,
    certified: bool,
    state_title: String,
    state_text: String,
    promises: Vec<PromiseView>,
    meeting_href: String,
    why: CountExplanationView,
    steps: Vec<PriorStepView>,
    posting: Option<PostingView>,
    first: Option<FirstNeedView>,
    topic: Option<(String, String)>,
    scans: Vec<String>,
    taken_up: Vec<ListItemLinkView>,
    id: civic::id::ResolutionId,
}

struct PostingView {
    href: String,
    text: String,
    left: Option<String>,
    print: String,
    object: Option<String>,
}

struct FirstNeedView {
    href: String,
    when: String,
    text: String,
}

pub(super) async fn show_resolution(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let id = parse_resolution_id(&id)?;
    let (loaded, steps, needs, topics, scans, promised) = ctx
        .read_transaction(move |tx| {
            let loaded = load_resolution_data(tx, id)?;
            let steps = prior_step::list_by_matter(tx, loaded.matter.id)?;
            let needs = need::list_by_matter(tx, loaded.matter.id)?;
            let topics = topic::list_by_matter(tx, loaded.matter.id)?;
            let scans = resolution::list_scans(tx, id)?;
            Ok((
                loaded,
                steps,
                needs,
                topics,
                scans,
                store::decide::promise::find_by_source(tx, PromiseSource::Resolution(id))?,
            ))
        })
        .await?;
    let path = loaded.place_path();
    ctx.authorise(&path, loaded.visibility())?;
    let rules = ctx.app.rules(ctx.county.id).await?;
    let w = ctx.locale();
    let today = ctx.today;
    let number = loaded.matter_number();
    let Resolution { resolved_on, effective_on, .. } = loaded.resolution;
    let keeps = ctx.is_allowed(Action::KeepMeeting, &path);
    let void = loaded.status.is_overturned();
    let offered = loaded.resolution.list_steps(|action| ctx.is_allowed(action, &path));

    let mut record = Record::new(loaded.matter.title.clone().unwrap_or_default(), &w);
    record.set_state(loaded.status.format_label(&w), super::list::choose_tag_kind(loaded.status));
    record.head.facts = vec![w.t("resolution-title"), number.clone()];
    record.add_fact("competence-affair", loaded.motion.affair.map(|affair| w.enum_label(affair)));
    record.add_fact("sheet-who-acts", loaded.resolution.who_acts.clone());
    record.add_money("resolution-sum", loaded.resolution.sum);
    if !void {
        let day = w.format_day(&effective_on, &today);
        record.add_fact("resolution-deadline", loaded.resolution.deadline.map(|day| w.format_day(&day, &today)));
        record.add_fact(
            "resolution-effective",
            if effective_on == resolved_on { w.t1("resolution-effective-at-once", "day", day) } else { day },
        );
    }

    let certify_key = if loaded.status == ResolutionStatus::Certified { "certify-again" } else { "certify-make" };
    record.offer_step(
        offered.contains(&ResolutionStep::Post) && loaded.posting.is_none(),
        format!("/r/{id}/post"),
        "posting-make",
    );
    record.offer_page(offered.contains(&ResolutionStep::Certify), format!("/r/{id}/certify"), certify_key);
    record.load_next_step(&ctx, RecordSubject { noun: EntityKind::Resolution, id: id.uuid(), matter: None }).await?;

    let page = ResolutionPage {
        record,
        id,
        one: loaded.resolution.clone(),
        may_rule: offered.contains(&ResolutionStep::RuleOnPayments),
        taken_up: crate::findings::list_taken_up(&ctx, &loaded.resolution).await?,
        matter_href: format!("/m/{number}"),
        matter_title: web::parts::matter_link::link_matter(&loaded.matter, &w)
            .map(|link| link.text)
            .unwrap_or_default(),
        text: w.format_title(&loaded.resolution),
        void,
        certified: loaded.status == ResolutionStatus::Certified,
        state_title: loaded.status.format_label(&w),
        state_text: loaded.status.format_note(&w),
        promises: promised.iter().map(|one| PromiseView::new(one, &ctx, &path)).collect(),
        meeting_href: format!("/meetings/{}", loaded.meeting.id),
        why: loaded.explain_vote_count(&w, &rules, &today),
        steps: build_prior_step_views(&steps, resolved_on, &w, today),
        posting: loaded.posting.as_ref().map(|posting| build_posting_view(posting, loaded.status, &w, today)),
        first: build_first_need_view(&needs, &loaded.matter, &number, &w, today),
        topic: find_topic_link(&topics, loaded.motion.topic, &number),
        scans: if keeps { (1..=scans.len()).map(|n| format!("/r/{id}/scan/{n}")).collect() } else { Vec::new() },
        layout: PageLayout::for_place(&ctx, &loaded.ancestors)
            .with_matter(&loaded.matter)
            .with_history(&ctx, RevisablePageKind::Resolution, id.uuid())
            .await?,
    };
    Page(page).render_ok()
}

/// Builds views of the preparatory steps that count towards the decision. An attempt that had to be repeated because
/// too few people came is left out; it appears only in the matter's timeline.
fn build_prior_step_views(steps: &[PriorStep], resolved_on: Day, w: &Locale, today: Day) -> Vec<PriorStepView> {
    prior_step_law::select_steps_valid_for_decision(steps, resolved_on)
        .into_iter()
        .map(|step| {
            let taken = &step.taken;
            let body = w.enum_label(taken.body);
            let say = match (taken.eligible, taken.present, taken.in_favour) {
                (Some(eligible), Some(present), Some(in_favour)) => w.translate_with_args(
                    "resolution-step-counts",
                    &[
                        ("body", body.into()),
                        ("eligible", eligible.into()),
                        ("present", present.into()),
                        ("favour", in_favour.into()),
                    ],
                ),
                _ => body,
            };
            PriorStepView { when: w.format_day(&taken.on, &today), day: taken.on, say }
        })
        .collect()
}

fn build_posting_view(posting: &PublicNotice, status: ResolutionStatus, w: &Locale, today: Day) -> PostingView {
    let left = today.days_until(posting.until);
    PostingView {
        href: format!("/postings/{}", posting.id),
        text: w.t2(
            "posting-span",
            "from",
            w.format_day(&posting.posted_on, &today),
            "until",
            w.format_last_day(&posting.posted_on, &posting.until, &today),
        ),
        left: (left >= 0).then(|| w.format_days_left(left)),
        print: format!("/postings/{}/print", posting.id),
        object: PostingOnDay { posting, day: today, is_reopened: status == ResolutionStatus::Reopened }
            .allows(PostingStep::Object)
            .then(|| format!("/postings/{}/object", posting.id)),
    }
}

/// Builds a view of the matter's first public need, using its public text.
fn build_first_need_view(
    needs: &[Need],
    matter: &Matter,
    number: &str,
    w: &Locale,
    today: Day,
) -> Option<FirstNeedView> {
    needs.iter().find_map(|need| {
        let public = need.public_view(matter, today)?;
        let text = public.text.map(str::to_owned).or_else(|| matter.title.clone())?;
        Some(FirstNeedView {
            href: format!("/m/{number}?all=1#need-{}", need.id.public_alias()),
            when: w.format_day(&need.raised, &today),
            text,
        })
    })
}

fn find_topic_link(topics: &[Topic], of: Option<civic::id::TopicId>, number: &str) -> Option<(String, String)> {
    let found = of.and_then(|id| topics.iter().find(|topic| topic.id == id));
    let found = found.or_else(|| topics.iter().rev().find(|topic| topic.is_public()));
    found
        .filter(|topic| topic.is_public())
        .map(|topic| (format!("/m/{number}?all=1#topic-{}", topic.id), topic.title.clone()))
}

/// Serves a photo of the signed sheet. It shows names and signatures, so only staff who manage meetings at the place
/// may see it.
pub(super) async fn download_signed_sheet_photo(
    ctx: RequestContext,
    Path((id, n)): Path<(String, usize)>,
) -> Result<Response> {
    let id = parse_resolution_id(&id)?;
    let (path, visibility, file) = ctx
        .read_transaction(move |tx| {
            let made = tx.get(id)?;
            let matter = tx.get(made.matter)?;
            let path = place::ancestor_ids(tx, made.place)?;
            let scans: Vec<FileId> = resolution::list_scans(tx, id)?;
            let file = match n.checked_sub(1).and_then(|at| scans.get(at)) {
                Some(file) => Some(files::get(tx, *file)?),
                None => None,
            };
            let visibility = if matter.is_public() { Visibility::Public } else { Visibility::Draft };
            Ok((path, visibility, file))
        })
        .await?;
    ctx.authorise(&path, visibility)?;
    photo_file(&ctx, file.ok_or(Error::NotFound)?).await
}
