//! JSON API for responsibility matrices (who is responsible for what), by subject and by organisation.

use super::{PAGE_ITEMS_MAX, api_url, format_day, parse_query_param, render_json_page};
use crate::answer::json_response;
use crate::shape::responsibility::Responsibility;
use crate::shape::{Link, List, Problem};
use app::{Error, Result};
use axum::extract::Path;
use axum::response::Response;
use civic::id::{OrganisationId, ResponsibilityId};
use civic::people::responsibility::{Responsibility as Line, ResponsibilitySubjectKind};
use civic::people::standing::{Action, Visibility};
use civic::time::Day;
use civic::token::StrEnum;
use store::people::responsibility::{self, ResponsibilityWithSubject};
use web::parts::responsibility::subject::{SubjectWithResponsibilities, load_subject_by_key, matrix_url};
use web::{FormState, MenuEntry, RequestContext, Route};

pub(super) fn routes() -> Vec<Route> {
    vec![
        Route::get("/api/v1/matrix/{kind}/{key}", Action::ReadPublic, MenuEntry::Record, matrix).with_page_caching(),
        Route::get("/api/v1/organisations/{id}/responsibilities", Action::ReadPublic, MenuEntry::Record, answers_for)
            .with_page_caching(),
    ]
}

/// Returns the API URL of a subject's responsibility matrix.
pub(super) fn responsibility_matrix_url(kind: ResponsibilitySubjectKind, key: &str) -> String {
    format!("/api/v1{}", matrix_url(kind, key))
}

fn responsibility_to_json(
    one: &Line,
    (title, key): (&str, &str),
    organisation: Option<&str>,
    today: Day,
) -> Responsibility {
    let kinds = match one.subject.kind {
        ResponsibilitySubjectKind::Matter => "matters",
        ResponsibilitySubjectKind::Project => "projects",
        ResponsibilitySubjectKind::Programme => "programmes",
        ResponsibilitySubjectKind::Facility => "facilities",
    };
    let state = match (one.vacant, one.is_valid_on(today), one.is_over(today)) {
        (true, ..) => "vacant",
        (_, true, _) => "holds",
        (.., true) => "over",
        _ => "coming",
    };
    let named = one.organisation.zip(organisation);
    Responsibility {
        id: one.id.to_string(),
        subject: Link { title: title.to_owned(), href: api_url(kinds, key) },
        role: one.role.as_str().to_owned(),
        organisation: named.map(|(id, name)| Link { title: name.to_owned(), href: api_url("organisations", id) }),
        state: state.to_owned(),
        from: one.from.to_string(),
        until: format_day(one.until),
        follows: one.follows.map(|id| id.to_string()),
    }
}

/// Who leads, does, advises and checks, with up to 200 past and present lines.
#[utoipa::path(get, path = "/api/v1/matrix/{kind}/{key}", params(
        ("kind" = String, Path, description = "`matter`, `project` or `facility`"),
        ("key" = String, Path, description = "The public number of a matter or a facility, or the id of a project")),
    responses((status = 200, body = List<Responsibility>), (status = 404, body = Problem)))]
pub(crate) async fn matrix(ctx: RequestContext, Path((kind, key)): Path<(String, String)>) -> Result<Response> {
    let about: SubjectWithResponsibilities =
        ctx.read_transaction(move |tx| load_subject_by_key(tx, &kind, &key)).await?;
    ctx.authorise(&about.place_path(), Visibility::Public)?;
    let subject = (about.title.bare.as_str(), about.key.as_str());
    let items = about
        .matrix
        .iter()
        .map(|one| responsibility_to_json(&one.line, subject, one.name.as_deref(), ctx.today))
        .collect();
    json_response(&List { items, next: None })
}

/// The present and coming responsibilities of an organisation, the latest first.
#[utoipa::path(get, path = "/api/v1/organisations/{id}/responsibilities", params(
        ("id" = String, Path, description = "The id of an organisation"),
        ("after" = Option<String>, Query, description = "Where the page begins: taken from `next`")),
    responses((status = 200, body = List<Responsibility>), (status = 400, body = Problem), (status = 404, body = Problem)))]
pub(crate) async fn answers_for(ctx: RequestContext, Path(id): Path<String>, asked: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let (id, today) = (OrganisationId::parse(&id).ok_or(Error::NotFound)?, ctx.today);
    let after = parse_query_param(&asked, "after", ResponsibilityId::parse)?;
    let (name, rows) = ctx
        .read_transaction(move |tx| {
            Ok((tx.get(id)?.name, responsibility::list_by_organisation(tx, id, today, after, PAGE_ITEMS_MAX + 1)?))
        })
        .await?;
    let shape = |one: ResponsibilityWithSubject| {
        let key = one.number.unwrap_or_else(|| one.line.subject.id.to_string());
        Some(responsibility_to_json(
            &one.line,
            (&one.title.map(|title| title.bare).unwrap_or_default(), &key),
            Some(&name),
            today,
        ))
    };
    render_json_page((&ctx, &asked, &[]), rows, |last| last.line.id.to_string(), shape)
}
