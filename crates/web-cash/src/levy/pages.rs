//! The public levy pages: the list of a matter's levies, one levy, and its printed notice. They show only totals, never
//! an individual household.

use super::labels::{describe_history, format_money_and_days, list_plan_detail_rows};
use super::{LevyPageHeader, load_authorised_levy};
use app::cash::levy::labels::describe_levy_terms;
use app::cash::levy::{LevyWithMatterAndPlace, describe_halt, format_levy_state};
use app::record::rules::labels::rule_href;
use app::{Error, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::cash::levy::{self as law, Levy, LevyState, LevyStep, MoneyAndDays};
use civic::decide::competence::DecidingBodyContext;
use civic::decide::objection::{ObjectionState, ObjectionTarget};
use civic::id::PlaceId;
use civic::lifecycle::code::PublicNumber;
use civic::people::standing::{Action, StaffRole, Visibility};
use civic::record::EntityKind;
use civic::revision::RevisablePageKind;
use civic::stage::MatterKind;
use civic::steps::Steps;
use pdf::document::{DocumentPart, PrintableDocument};
use store::cash::levy::{self, receipt};
use store::decide::{competence, objection};
use store::lifecycle::matter;
use web::parts::levy::describe_rate;
use web::parts::objection::{ObjectionView, build_objection_views, format_objection_confirmation};
use web::parts::place::format_letterhead;
use web::pattern::{Record, RecordSubject, TagKind};
use web::{FormState, ListItemLinkView, Page, PageLayout, RequestContext, render_pdf, wants_pdf};

/// Loads the matter with the public number from the URL, its levies, and the current user's staff role.
pub(super) async fn load_matter_levies(
    ctx: &RequestContext,
    number: &str,
) -> Result<(DecidingBodyContext, Vec<Levy>, Option<StaffRole>)> {
    let number = PublicNumber::parse(number).map_err(|_| Error::NotFound)?;
    let (case, levies) = ctx
        .read_transaction(move |tx| {
            let id = matter::get_by_number(tx, &number)?.merge_target_or_own_id();
            Ok((competence::load_context(tx, id)?, levy::list_by_matter(tx, id)?))
        })
        .await?;
    let role = ctx.authorise(&matter_place_path(&case), Visibility::Public)?;
    Ok((case, levies, role))
}

pub(super) fn matter_place_path(case: &DecidingBodyContext) -> Vec<PlaceId> {
    case.ancestors.iter().map(|place| place.id).collect()
}

/// The county's conditions for a levy, or the reason why no levy is possible.
pub(super) struct LevyTermsView {
    pub clauses: Vec<String>,
    /// URL and source of the rule.
    pub source: Option<(String, String)>,
    pub blocked: Option<String>,
    /// Whether the current user may confirm the upper limits for levies.
    pub writes: bool,
}

pub(super) async fn load_terms_view(ctx: &RequestContext, path: &[PlaceId]) -> Result<LevyTermsView> {
    let (w, rules) = (ctx.locale(), ctx.app.rules(ctx.county.id).await?);
    let in_force = rules.rules_in_force_at(path, ctx.today);
    let found = law::require_levy_terms(&in_force);
    Ok(LevyTermsView {
        clauses: found.as_ref().map(|one| describe_levy_terms(&w, &one.value)).unwrap_or_default(),
        source: found
            .as_ref()
            .ok()
            .map(|one| (rule_href(&one.rule), w.bilingual_label_text(&in_force.legal_source(&one.rule)).to_owned())),
        blocked: found.err().map(|refusal| w.refusal_message(&refusal, &ctx.today)),
        writes: ctx.is_allowed(Action::ActivateRules, path),
    })
}

#[derive(Template)]
#[template(path = "cash/levy/list.html")]
struct LevyListPage {
    layout: PageLayout,
    number: String,
    lines: Vec<ListItemLinkView>,
    terms: LevyTermsView,
    new: bool,
}

pub(super) async fn list_levies(ctx: RequestContext, Path(number): Path<String>) -> Result<Response> {
    let ((case, levies, _), w) = (load_matter_levies(&ctx, &number).await?, ctx.locale());
    let (keeps, terms) = (
        ctx.is_allowed(Action::KeepLevy, &matter_place_path(&case)),
        load_terms_view(&ctx, &matter_place_path(&case)).await?,
    );
    let line = |one: &Levy| ListItemLinkView {
        // A draft has no public page.
        href: format!("/levies/{}{}", one.id, if one.is_public() { "" } else { "/keep" }),
        name: w.format_title(one),
        text: w.join_list(&[&format_levy_state(one, &w), &format_money_and_days(&w, one.sums.owed)]),
    };
    let possible = case.can_raise_levy() && case.matter.kind == MatterKind::Works && terms.blocked.is_none();
    Page(LevyListPage {
        lines: levies.iter().filter(|one| keeps || one.is_public()).map(line).collect(),
        new: keeps && possible && !levies.iter().any(Levy::is_in_progress),
        number: case.matter.number.as_ref().map(ToString::to_string).unwrap_or_default(),
        terms,
        layout: PageLayout::for_place(&ctx, &case.ancestors).with_matter(&case.matter),
    })
    .render_ok()
}

/// The public contents of a levy, for its page and its sheet.
pub(super) struct LevySummaryView {
    pub rate: String,
    pub has_passed: bool,
    /// The current state in one sentence.
    pub now: String,
    pub reason: Option<String>,
    /// The money and days collected so far, once collection has started.
    pub sums: Vec<(String, String)>,
    pub facts: Vec<(String, String)>,
    pub steps: Vec<(String, String)>,
}

pub(super) async fn has_passed_vote(ctx: &RequestContext, levy: &Levy) -> Result<bool> {
    let levy = levy.clone();
    Ok(ctx.read_transaction(move |tx| app::cash::levy::operations::find_passed_vote_day(tx, &levy)).await?.is_some())
}

pub(super) async fn load_summary_view(
    ctx: &RequestContext,
    loaded: &LevyWithMatterAndPlace,
) -> Result<LevySummaryView> {
    let (w, one) = (ctx.locale(), &loaded.levy);
    let mut sums = Vec::new();
    if let Some(project) = one.project {
        let id = one.id;
        let (came, left) = ctx
            .read_transaction(move |tx| {
                Ok((receipt::sum_confirmed_money_and_days(tx, id)?, levy::get_levy_fund_balance(tx, project)?))
            })
            .await?;
        sums.push((w.t("levy-sum-owed"), format_money_and_days(&w, one.sums.owed)));
        sums.push((w.t("levy-sum-came"), format_money_and_days(&w, came)));
        if came.money > MoneyAndDays::default().money {
            sums.push((w.t("levy-sum-left"), w.format_money(&left)));
        }
    }
    let until = |day: Option<civic::time::Day>| day.map(|day| w.format_full_day(&day)).unwrap_or_default();
    let (posted, due) = (one.posted.map(|(_, until)| until), one.reviewed.map(|(_, due)| due));
    let has_passed = has_passed_vote(ctx, one).await?;
    let now = match one.state {
        LevyState::Draft => w.t("levy-now-draft"),
        LevyState::Posted if posted >= Some(ctx.today) => w.t1("levy-now-posted", "day", until(posted)),
        LevyState::Posted if has_passed => w.t("levy-now-voted"),
        LevyState::Posted => w.t("levy-now-vote"),
        LevyState::Adopted => w.t("levy-now-adopted"),
        LevyState::Reviewed if due >= Some(ctx.today) => w.t1("levy-now-reviewed", "day", until(due)),
        LevyState::Reviewed => w.t1("levy-now-late", "day", until(due)),
        LevyState::Approved => w.t("levy-now-approved"),
        LevyState::Collecting => w.t("levy-now-collecting"),
        LevyState::Closed => w.t("levy-now-closed"),
        LevyState::Ended => w.t("levy-now-ended"),
    };
    let now = describe_halt(one, &w).unwrap_or(now);
    let key = if one.state == LevyState::Ended { "levy-ended-because" } else { "levy-amended-because" };
    let mut steps = describe_history(&w, one);
    if let Some((id, _)) = one.adopted
        && ctx.read_transaction(move |tx| Ok(store::decide::resolution::is_overturned(tx, id)?)).await?
    {
        steps.push((format!("/r/{id}"), w.t("posting-caution-overturned")));
    }
    if let Some(rest) = one.rest.filter(|rest| one.adopted.is_some_and(|(id, _)| id == rest.resolution)) {
        steps
            .push((format!("/m/{}", loaded.number()), w.t1("levy-step-refund", "money", w.format_money(&rest.amount))));
    } else if let Some(rest) = one.rest {
        // The program cannot tell whether the resolution says so, but the reader can.
        let text = w.format_title(&ctx.read_transaction(move |tx| Ok(tx.get(rest.resolution)?)).await?);
        let said = w.t3(
            "levy-step-rest",
            "money",
            w.format_money(&rest.amount),
            "use",
            w.enum_label(rest.use_of),
            "text",
            text,
        );
        steps.push((format!("/r/{}", rest.resolution), said));
    }
    Ok(LevySummaryView {
        rate: describe_rate(&w, one.plan.rate),
        now,
        has_passed,
        reason: one.reason.as_ref().map(|reason| w.t1(key, "reason", reason)),
        sums,
        facts: list_plan_detail_rows(&w, one, loaded.ancestors.first().map_or("", |place| &place.name)),
        steps,
    })
}

#[derive(Template)]
#[template(path = "cash/levy/show.html")]
struct LevyDetailPage {
    record: Record,
    layout: PageLayout,
    frame: LevyPageHeader,
    note: Option<String>,
    contents: LevySummaryView,
    objections: Vec<ObjectionView>,
    answers: bool,
    terms: LevyTermsView,
}

pub(super) async fn show_levy(ctx: RequestContext, Path(id): Path<String>, asked: FormState) -> Result<Response> {
    let (loaded, _) = load_authorised_levy(&ctx, &id).await?;
    let (w, one, path, href) = (ctx.locale(), &loaded.levy, loaded.place_and_ancestor_ids(), loaded.href());
    let id = one.id;
    let objections =
        ctx.read_transaction(move |tx| Ok(objection::list_by_target(tx, ObjectionTarget::Levy(id))?)).await?;
    let (could, state) = (|action| ctx.is_allowed(action, &path), one.state);
    let own = one.is_public()
        && state != LevyState::Ended
        && (ctx.signed.is_none() || ctx.signed_in_resident_id().is_ok_and(|who| who.is_some()));
    let hangs = one.objection_period().is_some_and(|hanging| hanging.accepts_objections_on(ctx.today));
    let posted = state == LevyState::Posted;
    let mut contents = load_summary_view(&ctx, &loaded).await?;
    let ways = [
        (state != LevyState::Ended && could(Action::KeepLevy), format!("{href}/keep"), "levy-keep"),
        (one.list_steps(could).contains(&LevyStep::Review), format!("{href}/review"), "levy-review"),
        (one.list_steps(could).contains(&LevyStep::Approve), format!("{href}/approve"), "levy-approve"),
        (state == LevyState::Collecting && could(Action::CheckLevy), format!("{href}/checks"), "levy-checks"),
        (
            contents.has_passed && state != LevyState::Ended && could(Action::CheckLevySignatures),
            format!("{href}/signed"),
            "levy-signature-check",
        ),
        (posted && could(Action::AskLevy), format!("{href}/households"), "levy-signatures"),
        (own, format!("/mine/levies/{id}"), if posted && !contents.has_passed { "levy-sign" } else { "levy-own" }),
        (hangs && posted, format!("{href}/object"), "objection-make"),
        (posted && could(Action::RecordObjection), format!("{href}/object-for"), "objection-record"),
        (one.is_public(), format!("{href}/sheet"), "levy-sheet-print"),
    ];

    let mut record = Record::new(w.format_title(one), &w);
    record.set_state(app::cash::levy::format_levy_state(one, &w), TagKind::open_if(one.is_in_progress()));
    record.head.facts = vec![w.t("levy-title"), loaded.number()];
    for (is_offered, href, key) in ways {
        record.offer_step(is_offered, href, key);
    }
    record.add_related(format!("/m/{}/levies", loaded.number()), "levy-title");
    record.add_related(format!("/m/{}", loaded.number()), "resolution-chain");
    record
        .load_next_step_and_history(
            &ctx,
            RecordSubject { noun: EntityKind::Levy, id: id.uuid(), matter: Some(one.matter) },
        )
        .await?;

    record.promote_facts(&mut contents.facts, &["levy-total", "levy-period", "levy-keeper"]);

    let (layout, frame) = super::build_levy_header(&loaded, &ctx);
    let layout = layout.with_history(&ctx, RevisablePageKind::Levy, loaded.levy.id.uuid()).await?;

    let page = LevyDetailPage {
        record,
        note: format_objection_confirmation(&asked, &objections, &w, ctx.today),
        answers: objections.iter().any(|one| one.state == ObjectionState::Answered),
        objections: build_objection_views(&objections, &w, ctx.today, could(Action::AnswerObjection)),
        contents,
        terms: load_terms_view(&ctx, &path).await?,
        layout,
        frame,
    };
    Page(page).render_ok()
}

#[derive(Template)]
#[template(path = "cash/levy/sheet.html")]
struct LevyNoticeSheetPage {
    layout: PageLayout,
    frame: LevyPageHeader,
    organ: String,
    contents: LevySummaryView,
    /// The footer: a household's rights, and where to read more.
    foot: Vec<String>,
    signs: Vec<String>,
}

/// Prints the levy's notice-board sheet: the plan before the vote, and the totals afterwards.
pub(super) async fn print_levy_sheet(
    ctx: RequestContext,
    Path(id): Path<String>,
    asked: FormState,
) -> Result<Response> {
    let ((loaded, _), w) = (load_authorised_levy(&ctx, &id).await?, ctx.locale());
    let ((layout, frame), contents) =
        (super::build_levy_header(&loaded, &ctx), load_summary_view(&ctx, &loaded).await?);
    let mut foot = vec![w.t("levy-rights")];
    if let Some((_, until)) = loaded.levy.posted.filter(|_| loaded.levy.state == LevyState::Posted) {
        foot.push(
            w.t1("sheet-object", "day", w.format_full_day(&until))
                + " "
                + &w.join_list(&[&w.t("sheet-object-said"), &w.t("sheet-object-paper")]),
        );
    }
    foot.push(ctx.absolute_url_for(&frame.href));
    let signs =
        ["levy-keeper", "acceptance-sign-committee", "final-account-sign-supervision"].map(|key| w.t(key)).to_vec();
    let organ = format_letterhead(&loaded.ancestors);
    if !wants_pdf(&asked) {
        return Page(LevyNoticeSheetPage {
            layout: layout.with_print_style("sheet"),
            frame,
            organ,
            contents,
            foot,
            signs,
        })
        .render_ok();
    }
    let mut parts = vec![DocumentPart::bold_paragraph(contents.rate), DocumentPart::paragraph(contents.now)];
    parts.extend(contents.reason.map(DocumentPart::paragraph));
    parts.push(DocumentPart::labelled_values(contents.sums.into_iter().chain(contents.facts)));
    parts.extend(contents.steps.into_iter().map(|(_, step)| step).chain(foot).map(DocumentPart::paragraph));
    parts.push(DocumentPart::Signs { words: signs });
    let title = w.t("levy-sheet");
    let name = format!("{title} {}", loaded.number());
    render_pdf(
        &ctx,
        "levy",
        PrintableDocument { name, organ, title, about: vec![frame.title], parts, ..PrintableDocument::default() },
    )
    .await
}
