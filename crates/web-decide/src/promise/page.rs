//! The page of one promise, and its photo.

use super::doubt::{find_checking_post, find_public_work, lives_at};
use super::verdict::{find_ruling_post, find_speaker};
use app::{Error, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::decide::promise::source::PromiseSource;
use civic::decide::promise::{Promise, PromiseStep, RESIDENT_CONFIRMATION_WINDOW_DAYS};
use civic::id::PlaceId;
use civic::lifecycle::matter::Matter;
use civic::people::place::find_village;
use civic::record::EntityKind;
use civic::revision::RevisablePageKind;
use civic::steps::Steps;
use store::decide::promise;
use store::files;
use store::lifecycle::matter;
use web::parts::place::EntityWithPlace;
use web::parts::promise::load_authorised_promise;
use web::parts::promise::view::{PromiseView, find_role_responsible_for_promise};
use web::parts::revision::{self};
use web::pattern::{Link, Record, RecordSubject};
use web::{FormState, Page, PageLayout, RequestContext, serve_photo};

/// The place whose residents may send reminders: the whole village, because a hamlet is too small for anonymity.
pub(super) fn reminder_audience_place(placed: &EntityWithPlace<Promise>) -> PlaceId {
    find_village(&placed.ancestors).map_or(placed.noun.place, |village| village.id)
}

/// Formats the day on which a promise was made and its kind of source, as one line.
pub(super) fn format_promise_day_and_source(one: &Promise, ctx: &RequestContext) -> String {
    let w = ctx.locale();
    w.join_list(&[&w.format_day(&one.made, &ctx.today), &w.enum_label(one.source.kind())])
}

#[derive(Template)]
#[template(path = "decide/promise/promise.html")]
struct PromisePage {
    record: Record,
    layout: PageLayout,
    saved: bool,
    /// The author of the last report: an organisation, or the village's staff.
    reporter: Option<String>,
    promise: PromiseView,
    /// The form with which the level above rules on a contested no.
    ruling: Option<FormState>,
    /// The form with which the second party answers a neighbour's no.
    check: Option<FormState>,
    may_be_raiser: bool,
    /// The promise's full text, if it is too long for the heading.
    whole: Option<String>,
}

/// A late promise is counted and listed also after its matter has left public view. Its number's page says that.
async fn lead_to_private_number(ctx: &RequestContext, id: &str, error: app::Error) -> Result<Response> {
    let Some(id) = civic::id::PromiseId::parse(id).filter(|_| error.status().as_u16() == 404) else {
        return Err(error);
    };
    let matter = ctx.read_transaction(move |tx| Ok(tx.get(id)?.matter.map(|id| tx.get(id)).transpose()?)).await;
    let Some(number) = matter.ok().flatten().and_then(|matter| matter.private_number) else { return Err(error) };

    ctx.authorise(&[], civic::people::standing::Visibility::Public)?;
    Ok(web::redirect_see_other(&format!("/m/{number}")))
}

/// Tells a resident or a visitor why she cannot say whether finished work is good, and what she can do instead.
fn explain_missing_verdict(
    record: &mut Record,
    ctx: &RequestContext,
    placed: &EntityWithPlace<Promise>,
    work: &Matter,
    is_raiser: bool,
) {
    let (promise, w) = (&placed.noun, ctx.locale());
    let number = work.number.as_ref().map(ToString::to_string).unwrap_or_default();
    let new_need = format!("/need?at={}&same={number}&again=1", placed.place_code());

    if !ctx.principal().standings.is_empty() || ctx.acting_organisation().is_some() {
        return;
    }
    if !promise.on(ctx.today).allows(PromiseStep::Judge) {
        let reason = w.t1("promise-verdict-over", "n", RESIDENT_CONFIRMATION_WINDOW_DAYS);
        record.withhold_step(reason, Some((new_need, "promise-broken-again")));
    } else if ctx.signed.is_none() {
        let sign_in = format!("/sign-in?back=/promises/{}", promise.id);
        record.withhold_step(w.t("promise-verdict-sign-in"), Some((sign_in, "promise-verdict-sign-in-go")));
    } else if !is_raiser {
        record.withhold_step(w.t("promise-verdict-elsewhere"), Some((new_need, "promise-raise-instead")));
    }
}

pub(super) async fn show_promise(ctx: RequestContext, Path(id): Path<String>, query: FormState) -> Result<Response> {
    let placed = match load_authorised_promise(&ctx, &id).await {
        Ok(placed) => placed,
        Err(error) => return lead_to_private_number(&ctx, &id, error).await,
    };
    let (one, reader) = (placed.noun.clone(), ctx.clone());
    let (source, about, reminders, (speaker, work), revised, reporter) = ctx
        .read_transaction(move |tx| {
            let source = match one.source {
                PromiseSource::Resolution(id) => Some(format!("/r/{id}")),
                PromiseSource::Job(job) => job.map(|id| format!("/doorstep/{id}")),
                PromiseSource::Answer | PromiseSource::Difference(_) => None,
                PromiseSource::Point(id) => {
                    let held = tx.get(id)?.meeting;
                    Some(format!(
                        "/{}/{held}",
                        if tx.get(held)?.sort.deciding_body().is_some() { "meetings" } else { "talks" }
                    ))
                }
                PromiseSource::Task(id) => Some(format!("/programmes/{}?list=tasks#task-{id}", tx.get(id)?.programme)),
            };
            let about = one.matter.map(|id| matter::get_following_merge(tx, id)).transpose()?;
            Ok((
                source,
                about,
                promise::count_reminders(tx, one.id)?,
                (find_speaker(tx, &one, &reader)?, find_public_work(tx, &one)?),
                store::revision::has_history(tx, RevisablePageKind::Promise, one.id.uuid())?,
                store::record::author::find_last_writing_organisation(
                    tx,
                    civic::record::EntityKind::Promise,
                    one.id.uuid(),
                )?,
            ))
        })
        .await?;
    let (one, w) = (&placed.noun, ctx.locale());
    let mut view = PromiseView::new(one, &ctx, &placed.place_path()).with_reminders(
        one,
        &ctx,
        reminder_audience_place(&placed),
        reminders,
    );
    view.reports |= one.on(ctx.today).allows(PromiseStep::MarkDone)
        && web::parts::matrix_permissions::can_report_promise_progress(&ctx, one).await?;
    let is_given = one.organisation.is_some_and(|id| one.was_given_to(id));
    let links = [
        source.map(|href| (href, w.t("promise-see-source"))),
        about.and_then(|about| web::parts::matter_link::link_matter(&about, &w)).map(|link| (link.href, link.text)),
        Some((format!("/promises?at={}", placed.place_code()), w.t1("promises-of", "name", placed.place_name()))),
    ];
    let corrects = (one.note.is_some() || one.photo.is_some() || one.source == PromiseSource::Job(None))
        && find_role_responsible_for_promise(one, &ctx, &placed.place_path()).is_some();

    let mut record = Record::new(&view.what, &w);
    record.set_state(w.enum_label(one.state), super::list::choose_tag_kind(one, ctx.today));
    record.head.facts = vec![format_promise_day_and_source(one, &ctx)];
    record.add_fact("column-doer", app::decide::promise::responsible_body_name(one, &w));
    record.add_figure(
        "column-due",
        one.due.map(|due| w.format_day(&due, &ctx.today)).unwrap_or_default(),
        view.days.clone().unwrap_or_default(),
    );
    record.offer_step(std::mem::take(&mut view.reports), format!("/promises/{}/done", one.id), "promise-report");
    record.offer_page(
        super::report::can_hand_back(one, &ctx),
        format!("/promises/{}/done", one.id),
        "promise-hand-back",
    );
    record.related = links.into_iter().flatten().map(|(href, text)| Link::new(href, text)).collect();
    record.corrections =
        revision::build_history_link(&ctx, RevisablePageKind::Promise, one.id, &placed.place_path(), revised)
            .filter(|_| revised || corrects);
    let is_raiser = speaker.as_ref().is_some_and(|speaker| !speaker.is_neighbour);
    if let Some(work) = &work {
        view.doubts = !is_raiser && lives_at(&ctx, work) && one.on(ctx.today).allows(PromiseStep::Judge);
        if !view.doubts {
            explain_missing_verdict(&mut record, &ctx, &placed, work, is_raiser);
        }
    }
    record
        .load_next_step_and_history(&ctx, RecordSubject { noun: EntityKind::Promise, id: one.id.uuid(), matter: None })
        .await?;

    let page = PromisePage {
        record,
        saved: query.has_value("saved", "1"),
        reporter: reporter.or_else(|| is_given.then(|| w.t("promise-village-staff"))),
        whole: (one.title() != one.what).then(|| ctx.locale().format_title(&one.to_whole_title())),
        promise: if speaker.is_some() { view.with_verdict_form(one, &ctx, None) } else { view },
        may_be_raiser: one.matter.is_some() && ctx.principal().standings.is_empty(),
        check: find_checking_post(one, &ctx, &placed.place_path()).map(|_| FormState::empty(&ctx.app)),
        ruling: find_ruling_post(one, &ctx, &placed.place_path())
            .filter(|_| one.on(ctx.today).allows(PromiseStep::Rule))
            .map(|_| FormState::empty(&ctx.app)),
        layout: placed.page_layout(&ctx),
    };
    Page(page).render_ok()
}

pub(super) async fn download_photo(ctx: RequestContext, Path(id): Path<String>, asked: FormState) -> Result<Response> {
    let photo = load_authorised_promise(&ctx, &id).await?.noun.photo.ok_or(Error::NotFound)?;
    let file = ctx.read_transaction(move |tx| Ok(files::get(tx, photo)?)).await?;
    serve_photo(&ctx, file, &asked).await
}
