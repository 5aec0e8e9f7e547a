//! The page on which those who act in a task show their work, and on which it is dropped.

use super::pages::{ProgrammeWithPlace, load_programme};
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::id::TaskId;
use civic::people::doer::Doer;
use civic::people::standing::{Action, StaffRole, Visibility};
use civic::programme::evidence::EvidenceLink;
use civic::programme::work_plan::{Task, TaskStep};
use civic::record::AuditVerb;
use civic::record::EntityKind;
use civic::steps::Steps;
use store::people::place;
use store::programme::{involvement, work_plan};
use web::parts::evidence_link;
use web::parts::evidence_link::EvidenceLinkView;
use web::parts::matrix_permissions::{LEAD_ROLES, authorise_by_responsibility_role, has_responsibility_role};
use web::pattern::{Link, Record, RecordSubject};
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};

#[derive(Template)]
#[template(path = "programme/programme/task-keep.html")]
struct ManageTaskPage {
    record: Record,
    layout: PageLayout,
    form: FormState,
    g: FormState,
    task: Task,
    ways: Vec<(String, String)>,
    /// The records that fit the goal, and the others that count.
    fitting: Vec<(String, String)>,
    others: Vec<(String, String)>,
    drops: bool,
}

struct AuthorisedTask {
    task: Task,
    programme: ProgrammeWithPlace,
    owner_name: String,
    role: Option<StaffRole>,
    /// A helper, or one township or branch of many, only adds its own work.
    may_finish: bool,
}

async fn load_authorised_task(ctx: &RequestContext, id: &str) -> Result<AuthorisedTask> {
    let id = TaskId::parse(id).ok_or(Error::NotFound)?;
    let task = ctx.read_transaction(move |tx| Ok(tx.get(id)?)).await?;
    let programme = ctx.read_transaction(move |tx| load_programme(tx, task.programme)).await?;
    let owner = ctx.read_transaction(move |tx| Ok(work_plan::name_owner(tx, task.owner)?)).await?;
    let owners_path = ctx.read_transaction(move |tx| Ok(place::ancestor_ids(tx, owner.place.id)?)).await?;
    let own = task.clone();
    let others = ctx.read_transaction(move |tx| Ok(work_plan::list_other_doers(tx, &own)?)).await?;

    let is_user = |doer: &Doer| match *doer {
        Doer::Organisation(id) => ctx.is_acting_for_organisation(id),
        Doer::Office(at) => ctx.is_allowed(Action::KeepOrganisation, &[at]),
    };
    let as_doer = ctx.with_checked_action(Action::KeepOrganisation);

    // The office of the owner's place owes the task's promise, which needs this evidence.
    let is_owner = is_user(&task.owner.doer) || ctx.is_allowed(Action::KeepOrganisation, &owners_path);
    let assigner =
        authorise_by_responsibility_role(ctx, task.programme.uuid(), &programme.place_path(), Visibility::Public).await;
    let may_finish = is_owner || assigner.is_ok();

    let role = match others.into_iter().find(is_user) {
        _ if assigner.is_ok() => assigner,
        _ if is_owner => {
            as_doer.authorise_with_owning_organisation(task.owner.doer.organisation(), &owners_path, Visibility::Public)
        }
        Some(doer) => as_doer.authorise_with_owning_organisation(
            doer.organisation(),
            doer.office().as_slice(),
            Visibility::Public,
        ),
        None => assigner,
    }?;
    Ok(AuthorisedTask { task, programme, owner_name: owner.name, role, may_finish })
}

fn measure_fit(task: &Task, record: &EvidenceLinkView) -> usize {
    if record.is_unfinished_matter {
        return 0;
    }
    civic::programme::evidence::measure_fit(&task.goal, record.to, &format!("{} {}", record.title, record.text))
}

async fn load_views(ctx: &RequestContext, links: Vec<EvidenceLink>) -> Result<Vec<EvidenceLinkView>> {
    let w = ctx.locale();
    let today = ctx.today;
    ctx.read_transaction(move |tx| Ok(evidence_link::load_link_views(tx, &links, &w, today)?)).await
}

async fn build_page(
    ctx: &RequestContext,
    loaded: &AuthorisedTask,
    form: FormState,
    g: FormState,
) -> Result<Page<ManageTaskPage>> {
    let AuthorisedTask { task, programme, .. } = loaded;
    let w = ctx.locale();

    let own = task.clone();
    let mut links = ctx.read_transaction(move |tx| Ok(involvement::list_own_records(tx, &own)?)).await?;
    links.retain(|link| !task.evidence.contains(link));

    let mut records = load_views(ctx, links).await?;
    records.sort_by_cached_key(|one| std::cmp::Reverse(measure_fit(task, one)));

    // Records that fit only by their kind give way to those that share words.
    let least = records.first().map_or(1, |best| measure_fit(task, best).clamp(1, 2));
    let (fitting, others) = records.split_at(records.partition_point(|one| measure_fit(task, one) >= least));
    let to_option = |one: &EvidenceLinkView| (one.href.clone(), w.join_list(&[&one.title, &one.text]));

    let ways: &[&str] = if loaded.may_finish && !task.is_standing { &["part", "whole"] } else { &["part"] };

    let mut record = Record::new(&task.goal, &w);
    record.head.crumbs = vec![Link::new(format!("/programmes/{}?list=tasks", task.programme), &programme.noun.name)];
    record.add_fact("task-owner", loaded.owner_name.clone());
    record.add_fact("column-due", super::task::describe_deadline(task.deadline(), &w, ctx.today));
    record.add_fact("task-document", task.document.clone());
    record
        .load_next_step_and_history(ctx, RecordSubject { noun: EntityKind::Task, id: task.id.uuid(), matter: None })
        .await?;

    Ok(Page(ManageTaskPage {
        record,
        fitting: fitting.iter().map(to_option).collect(),
        others: others.iter().map(to_option).collect(),
        drops: ctx.is_allowed(Action::KeepProgramme, &programme.place_path())
            || has_responsibility_role(ctx, task.programme.uuid(), LEAD_ROLES).await?,
        task: task.clone(),
        ways: ways.iter().map(|way| ((*way).to_owned(), w.t(&format!("task-show-{way}")))).collect(),
        form,
        g,
        layout: programme.page_layout(ctx),
    }))
}

fn list_evidence_values(editable: &[EvidenceLinkView]) -> FormState {
    FormState::default().with_value("evidence", evidence_link::format_links_field(editable))
}

async fn prefill_form(ctx: &RequestContext, loaded: &AuthorisedTask) -> Result<FormState> {
    let editable = if loaded.may_finish { loaded.task.evidence.clone() } else { Vec::new() };
    let stored = list_evidence_values(&load_views(ctx, editable).await?);

    Ok(FormState::empty(&ctx.app).showing(&stored).with_value("warns", "1"))
}

pub(super) async fn show_manage_task_page(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let loaded = load_authorised_task(&ctx, &id).await?;
    if !loaded.task.allows(TaskStep::Show) {
        return Ok(web::redirect_see_other(&super::plan::format_href(loaded.task.programme)));
    }

    build_page(&ctx, &loaded, prefill_form(&ctx, &loaded).await?, FormState::empty(&ctx.app)).await?.render_ok()
}

pub(super) async fn record_task_evidence(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let loaded = load_authorised_task(&ctx, &id).await?;
    let w = ctx.locale();
    let redisplay = |form| build_page(&ctx, &loaded, form, FormState::empty(&ctx.app));

    let may_finish = loaded.may_finish;
    let is_done = form.has_value("way", "whole") && may_finish;
    if !is_done && !form.has_value("way", "part") {
        form.add_error("way", w.t("field-choose"));
    }

    let links = evidence_link::parse_links_field(&ctx, &mut form, "evidence").await?;
    let Some(links) = links.filter(|_| form.is_valid()) else { return redisplay(form).await?.render_unprocessable() };

    // Words cannot settle whether a record fits, so the page asks once.
    let views = load_views(&ctx, links.clone()).await?;
    let is_doubtful = is_done
        && form.has_value("warns", "1")
        && !form.has_value("fits", "1")
        && views.iter().all(|one| measure_fit(&loaded.task, one) == 0);

    let (id, shown) = (loaded.task.id, form.read_shown());
    let written = idempotent_write(&ctx, loaded.role, &form, move |uow| {
        let before = uow.get(id)?;
        // Anybody else only adds to the list.
        if may_finish && before.allows(TaskStep::Show) {
            let views = evidence_link::load_link_views(uow.tx, &before.evidence, &w, uow.today)?;
            shown.check(&list_evidence_values(&views))?;
        }

        let circle = involvement::load_circle(uow.tx, &before)?;
        for link in links.iter().filter(|link| !before.evidence.contains(link)) {
            circle.check_counts(&involvement::load_work(uow.tx, *link)?).refuse()?;
        }

        let kept = if may_finish { &[] } else { before.evidence.as_slice() };
        let evidence = [kept, &links].concat();
        let day_done = involvement::load_day_done(uow.tx, &before, &evidence, uow.today)?;
        let after = before.record_evidence(&evidence, is_done, day_done).refuse()?;
        if is_doubtful {
            return Err(Error::refused(&civic::programme::work_plan::TaskRefusal::EvidenceDoubtful));
        }

        uow.update(&after, AuditVerb::Change)?;
        Ok(super::plan::format_href(after.programme))
    })
    .await;
    form.respond_or_redisplay_form(written, "evidence", &ctx, redisplay).await
}

pub(super) async fn cancel_programme_task(
    ctx: RequestContext,
    Path(id): Path<String>,
    g: FormState,
) -> Result<Response> {
    let loaded = load_authorised_task(&ctx, &id).await?;
    // Doers pass the check above, but only the programme's keeper or lead drops a task.
    let programme = loaded.task.programme.uuid();
    authorise_by_responsibility_role(&ctx, programme, &loaded.programme.place_path(), Visibility::Public).await?;

    let id = loaded.task.id;
    let reason = g.value("reason").to_owned();

    let written = idempotent_write(&ctx, loaded.role, &g, move |uow| {
        let dropped = uow.get(id)?.abandon(&reason, uow.today).refuse()?;
        uow.update(&dropped, AuditVerb::Cancel)?;
        Ok(super::plan::format_href(dropped.programme))
    })
    .await;
    g.respond_or_redisplay_form(written, "reason", &ctx, async |g| {
        build_page(&ctx, &loaded, prefill_form(&ctx, &loaded).await?, g).await
    })
    .await
}
