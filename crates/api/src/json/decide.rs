//! JSON API for matters with their history, resolutions, and public notices (postings) with their objections.

use super::meeting::vote_count_to_json;
use super::responsibility::responsibility_matrix_url;
use super::{
    PAGE_ITEMS_MAX, api_url, format_day, format_matter_cursor, parse_day_cursor, parse_enum_param, parse_flag_param,
    parse_matter_cursor, parse_query_param, read_rows_for_requested_place, render_public_rows_as_json_page,
};
use crate::answer::json_response;
use crate::shape::decide::{
    Change, Event, Matter, MatterLine, Objection, Posting, PostingWithAnswers, Referral, Resolution, ResolutionLine,
    Table,
};
use crate::shape::{List, Problem};
use app::intake::referral::trail::ReferralHistory;
use app::lifecycle::matter::timeline::{EventDetail, MatterTimeline, TimelineEvent as Happened};
use app::{Error, Result};
use axum::extract::Path;
use axum::response::Response;
use civic::decide::objection::{Objection as Objected, ObjectionTarget};
use civic::decide::posting::PublicNoticeCorrection;
use civic::decide::resolution::Resolution as Resolved;
use civic::id::{MatterId, PlaceId, PostingId, ResolutionId};
use civic::lifecycle::matter::{Category, Matter as Raised};
use civic::people::responsibility::ResponsibilitySubjectKind;
use civic::people::standing::{Action, Visibility};
use civic::public::filter_public_entities;
use civic::stage::Stage;
use civic::token::StrEnum;
use store::Tx;
use store::build::project;
use store::decide::{correction, meeting, objection, posting, resolution};
use store::evaluate::{rectification, survey};
use store::lifecycle::matter::{self, PlaceListScope, ProgressFilter};
use store::manage::facility;
use store::people::place;
use store::share::case;
use web::parts::matter::load_timeline;
use web::parts::resolution::load_resolution_data;
use web::{FormState, MenuEntry, RequestContext, Route, redirect_see_other};

pub(super) fn routes() -> Vec<Route> {
    vec![
        Route::get("/api/v1/matters", Action::ReadPublic, MenuEntry::Record, matters).with_page_caching(),
        Route::get("/api/v1/matters/{number}", Action::ReadPublic, MenuEntry::Record, one_matter).with_page_caching(),
        Route::get("/api/v1/resolutions", Action::ReadPublic, MenuEntry::Record, resolutions).with_page_caching(),
        Route::get("/api/v1/resolutions/{id}", Action::ReadPublic, MenuEntry::Record, one_resolution)
            .with_page_caching(),
        Route::get("/api/v1/postings", Action::ReadPublic, MenuEntry::Record, postings).with_page_caching(),
        Route::get("/api/v1/postings/{id}", Action::ReadPublic, MenuEntry::Record, one_posting).with_page_caching(),
    ]
}

fn format_categories(matter: &Raised) -> Vec<String> {
    matter.categories.iter().map(|one| one.as_str().to_owned()).collect()
}

fn format_matter_stage_state(matter: &Raised, stage: Stage) -> String {
    matter.stages.get(stage).as_str().to_owned()
}

fn format_matter_number(matter: &Raised) -> String {
    matter.number.as_ref().map(ToString::to_string).unwrap_or_default()
}

fn matter_summary_to_json(row: matter::ListedMatter) -> MatterLine {
    let own = &row.matter;
    let number = format_matter_number(own);
    MatterLine {
        href: api_url("matters", &number),
        number,
        title: own.title.clone().unwrap_or_default(),
        categories: format_categories(own),
        status: own.status.phase.word().as_str().to_owned(),
        caveat: own.status.caveat.map(|caveat| caveat.word().as_str().to_owned()),
        decide: own.plan.as_str().to_owned(),
        build: format_matter_stage_state(own, Stage::Build),
        manage: format_matter_stage_state(own, Stage::Manage),
        evaluate: format_matter_stage_state(own, Stage::Evaluate),
        share: format_matter_stage_state(own, Stage::Share),
        moved_at: row.moved_at.millis(),
        place: row.official_place_name,
    }
}

/// Public matters of a place and what lies below it, the one that moved last first.
#[utoipa::path(get, path = "/api/v1/matters", params(
        ("at" = Option<String>, Query, description = "The code of a place; the whole county without it"),
        ("stage" = Option<String>, Query, description = "Come to this stage: `decide`, `build`, `manage`, `evaluate`, `share`"),
        ("category" = Option<String>, Query, description = "What they are about"),
        ("after" = Option<String>, Query, description = "Where the page begins: taken from `next`")),
    responses((status = 200, body = List<MatterLine>), (status = 400, body = Problem), (status = 404, body = Problem)))]
pub(crate) async fn matters(ctx: RequestContext, asked: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let stage = parse_enum_param::<Stage>(&asked, "stage")?;
    let category = parse_enum_param::<Category>(&asked, "category")?;
    let after = parse_query_param(&asked, "after", parse_matter_cursor)?;
    let rows = read_rows_for_requested_place(&ctx, &asked, move |tx, ancestors| {
        let far = stage.map_or(ProgressFilter::Anywhere, ProgressFilter::In);
        Ok(matter::list_public(
            tx,
            PlaceListScope::from_ancestors(ancestors),
            far,
            category,
            after,
            PAGE_ITEMS_MAX + 1,
        )?)
    })
    .await?;
    render_public_rows_as_json_page(
        (&ctx, &asked, &["at", "stage", "category"]),
        rows,
        format_matter_cursor,
        matter_summary_to_json,
    )
}

/// API URLs of the public entities that belong to a matter.
struct MatterRelatedUrls {
    meetings: Vec<String>,
    resolutions: Vec<String>,
    postings: Vec<String>,
    projects: Vec<String>,
    facilities: Vec<String>,
    surveys: Vec<String>,
    rectifications: Vec<String>,
    cases: Vec<String>,
}

fn load_matter_related_urls(tx: &mut Tx<'_>, id: MatterId) -> store::Result<MatterRelatedUrls> {
    Ok(MatterRelatedUrls {
        meetings: filter_public_entities(meeting::list_by_matter(tx, id)?)
            .iter()
            .map(|one| api_url("meetings", one.id))
            .collect(),
        resolutions: filter_public_entities(resolution::list_by_matter(tx, id)?)
            .iter()
            .map(|one| api_url("resolutions", one.id))
            .collect(),
        postings: filter_public_entities(posting::list_by_matter(tx, id)?)
            .iter()
            .map(|one| api_url("postings", one.id))
            .collect(),
        projects: filter_public_entities(project::list_by_matter(tx, id)?)
            .iter()
            .map(|one| api_url("projects", one.id))
            .collect(),
        facilities: filter_public_entities(facility::list_by_matter(tx, id)?)
            .iter()
            .map(|one| api_url("facilities", &one.number))
            .collect(),
        surveys: filter_public_entities(survey::list_by_matter(tx, id)?)
            .iter()
            .map(|one| api_url("surveys", one.id))
            .collect(),
        rectifications: filter_public_entities(rectification::list_by_matter(tx, id)?)
            .iter()
            .map(|one| api_url("rectifications", one.id))
            .collect(),
        cases: filter_public_entities(case::list_by_matter(tx, id)?)
            .iter()
            .map(|one| api_url("cases", one.id))
            .collect(),
    })
}

fn timeline_event_to_json(stage: Stage, event: Happened) -> Event {
    let (mut details, mut tables, mut links) = (Vec::new(), Vec::new(), Vec::new());
    for detail in event.details {
        match detail {
            EventDetail::Text(text) => details.push(text),
            EventDetail::Link { href, .. } => links.push(href),
            EventDetail::Table { caption, head, rows } => tables.push(Table { caption, head, rows }),
        }
    }
    let stage = stage.as_str().to_owned();
    Event { id: event.id, stage, day: event.day.to_string(), say: event.say, details, tables, links }
}

fn referrals_to_json(trail: &ReferralHistory) -> Vec<Referral> {
    let name = |id| trail.find_office(id).map(|office| office.name.clone());
    let steps = trail.steps().iter().map(|one| Referral {
        step: one.step.as_str().to_owned(),
        day: one.day.to_string(),
        from_office: name(one.from.organisation()),
        from_desk: one.from.government_level().map(|desk| desk.as_str().to_owned()),
        office: name(one.organisation),
        reason: one.reason.clone(),
    });
    steps.collect()
}

fn matter_to_json(told: MatterTimeline, hanging: MatterRelatedUrls) -> Matter {
    let own = told.matter;
    let number = format_matter_number(&own);
    let events = told
        .stages
        .into_iter()
        .flat_map(|(stage, all)| all.into_iter().map(move |one| timeline_event_to_json(stage, one)));
    Matter {
        gates: format!("{}/gates", api_url("matters", &number)),
        matrix: responsibility_matrix_url(ResponsibilitySubjectKind::Matter, &number),
        number,
        title: own.title.clone().unwrap_or_default(),
        categories: format_categories(&own),
        place: told.ancestors.first().map(|place| place.code.to_string()).unwrap_or_default(),
        status: own.status.phase.word().as_str().to_owned(),
        caveat: own.status.caveat.map(|caveat| caveat.word().as_str().to_owned()),
        decide: own.plan.as_str().to_owned(),
        kind: own.kind.as_str().to_owned(),
        build: format_matter_stage_state(&own, Stage::Build),
        manage: format_matter_stage_state(&own, Stage::Manage),
        evaluate: format_matter_stage_state(&own, Stage::Evaluate),
        share: format_matter_stage_state(&own, Stage::Share),
        created_on: own.created.to_string(),
        merged: told.under.iter().map(ToString::to_string).collect(),
        lies_with: told.trail.responsible_office().map(|office| office.name.clone()),
        climbed_to: told.trail.escalation_level().map(|rung| rung.as_str().to_owned()),
        referrals: referrals_to_json(&told.trail),
        events: events.collect(),
        meetings: hanging.meetings,
        resolutions: hanging.resolutions,
        postings: hanging.postings,
        projects: hanging.projects,
        facilities: hanging.facilities,
        surveys: hanging.surveys,
        rectifications: hanging.rectifications,
        cases: hanging.cases,
    }
}

/// A matter with its chain. One that was merged leads on to the one that goes on.
#[utoipa::path(get, path = "/api/v1/matters/{number}",
    params(("number" = String, Path, description = "The public number of a matter")),
    responses((status = 200, body = Matter), (status = 303, description = "It was merged into another one"),
        (status = 404, body = Problem)))]
pub(crate) async fn one_matter(ctx: RequestContext, Path(number): Path<String>) -> Result<Response> {
    let told = match load_timeline(&ctx, &number).await? {
        Ok(told) => told,
        Err(survivor) => return Ok(redirect_see_other(&api_url("matters", survivor))),
    };
    let id = told.matter.id;
    let hanging = ctx.read_transaction(move |tx| Ok(load_matter_related_urls(tx, id)?)).await?;
    json_response(&matter_to_json(told, hanging))
}

fn resolution_summary_to_json(
    one: &Resolved,
    overturned: bool,
    (matter, title, place): (String, String, String),
) -> ResolutionLine {
    ResolutionLine {
        id: one.id.to_string(),
        matter,
        title,
        place,
        text: one.bare_text.clone(),
        who_acts: one.who_acts.clone(),
        due_on: format_day(one.deadline),
        resolved_on: one.resolved_on.to_string(),
        effective_on: one.effective_on.to_string(),
        state: one.state.as_str().to_owned(),
        overturned,
        href: api_url("resolutions", one.id),
    }
}

/// The resolutions of a place and what lies below it, the latest first.
#[utoipa::path(get, path = "/api/v1/resolutions", params(
        ("at" = Option<String>, Query, description = "The code of a place; the whole county without it"),
        ("after" = Option<String>, Query, description = "Where the page begins: taken from `next`")),
    responses((status = 200, body = List<ResolutionLine>), (status = 400, body = Problem), (status = 404, body = Problem)))]
pub(crate) async fn resolutions(ctx: RequestContext, asked: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let after = parse_query_param(&asked, "after", |text| parse_day_cursor(text, ResolutionId::parse))?;
    let rows = read_rows_for_requested_place(&ctx, &asked, move |tx, ancestors| {
        Ok(resolution::list_by_place(tx, PlaceListScope::from_ancestors(ancestors), after, PAGE_ITEMS_MAX + 1)?)
    })
    .await?;
    let mark = |last: &resolution::ListedResolution| format!("{}.{}", last.resolution.resolved_on, last.resolution.id);
    render_public_rows_as_json_page((&ctx, &asked, &["at"]), rows, mark, |row| {
        resolution_summary_to_json(
            &row.resolution,
            row.resolution.ground.is_overturned(),
            (row.number, row.title, row.official_place_name),
        )
    })
}

/// A resolution with the vote that made it.
#[utoipa::path(get, path = "/api/v1/resolutions/{id}", params(("id" = String, Path, description = "The id of a resolution")),
    responses((status = 200, body = Resolution), (status = 404, body = Problem)))]
pub(crate) async fn one_resolution(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let id = ResolutionId::parse(&id).ok_or(Error::NotFound)?;
    let loaded = ctx.read_transaction(move |tx| load_resolution_data(tx, id)).await?;
    ctx.authorise(&loaded.place_path(), Visibility::Public)?;
    if loaded.visibility() != Visibility::Public {
        return Err(Error::NotFound);
    }
    let place = loaded.ancestors.first().map(|place| place.official_name().to_owned()).unwrap_or_default();
    let title = loaded.matter.title.clone().unwrap_or_default();
    json_response(&Resolution {
        line: resolution_summary_to_json(
            &loaded.resolution,
            loaded.status.is_overturned(),
            (loaded.matter_number(), title, place),
        ),
        sum_fen: loaded.resolution.sum.map(civic::money::Fen::as_i64),
        count: vote_count_to_json(&loaded.count),
        meeting: api_url("meetings", loaded.meeting.id),
        posting: loaded.posting.as_ref().map(|posting| api_url("postings", posting.id)),
    })
}

fn public_notice_to_json(row: posting::ListedPosting) -> Posting {
    let one = row.posting;
    Posting {
        id: one.id.to_string(),
        matter: row.number.unwrap_or_default(),
        place: row.official_place_name,
        text: one.text,
        hangs_at: one.hangs_at,
        posted_on: one.posted_on.to_string(),
        until: one.until.to_string(),
        objections_until: one.objections_until.to_string(),
        state: one.state.as_str().to_owned(),
        overturned: row.is_overturned,
        corrections: one.corrections,
        href: api_url("postings", one.id),
    }
}

/// Postings of a place and what lies below it: those that hang, or with `over` those whose days are over.
#[utoipa::path(get, path = "/api/v1/postings", params(
        ("at" = Option<String>, Query, description = "The code of a place; the whole county without it"),
        ("over" = Option<String>, Query, description = "`1` for those whose days are over"),
        ("after" = Option<String>, Query, description = "Where the page begins: taken from `next`")),
    responses((status = 200, body = List<Posting>), (status = 400, body = Problem), (status = 404, body = Problem)))]
pub(crate) async fn postings(ctx: RequestContext, asked: FormState) -> Result<Response> {
    ctx.authorise(&[], Visibility::Public)?;
    let over = parse_flag_param(&asked, "over")?;
    let after = parse_query_param(&asked, "after", |text| parse_day_cursor(text, PostingId::parse))?;
    let today = ctx.today;
    let rows = read_rows_for_requested_place(&ctx, &asked, move |tx, ancestors| {
        let list = if over { posting::list_ended } else { posting::list_current };
        Ok(list(tx, PlaceListScope::from_ancestors(ancestors), today, after, PAGE_ITEMS_MAX + 1)?)
    })
    .await?;
    let mark = |last: &posting::ListedPosting| format!("{}.{}", last.posting.until, last.posting.id);
    render_public_rows_as_json_page((&ctx, &asked, &["at", "over"]), rows, mark, public_notice_to_json)
}

fn correction_to_json(one: PublicNoticeCorrection) -> Change {
    Change {
        day: one.corrected_on.to_string(),
        reason: one.reason,
        before: one.before,
        after: one.after,
        until_before: one.until_before.to_string(),
        until_after: one.until_after.to_string(),
    }
}

/// Numbers the objections in order of entry and keeps their public fields: dates, state, outcome and answer.
pub(super) fn objections_to_json<'o>(all: impl Iterator<Item = &'o Objected>) -> Vec<Objection> {
    let shown = |(n, one): (i64, &Objected)| Objection {
        n,
        received_on: one.received_on.to_string(),
        due_on: format_day(one.due_on),
        state: one.state.as_str().to_owned(),
        outcome: one.outcome.map(|outcome| outcome.as_str().to_owned()),
        answer: one.answer.clone(),
        answered_on: format_day(one.answered_on),
    };
    (1..).zip(all).map(shown).collect()
}

/// A posting with what was corrected, and what was objected and answered.
#[utoipa::path(get, path = "/api/v1/postings/{id}", params(("id" = String, Path, description = "The id of a posting")),
    responses((status = 200, body = PostingWithAnswers), (status = 404, body = Problem)))]
pub(crate) async fn one_posting(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let id = PostingId::parse(&id).ok_or(Error::NotFound)?;
    let (row, path, changes, objections) = ctx
        .read_transaction(move |tx| {
            let one = tx.get(id)?;
            let about = tx.get(one.matter)?;
            let ancestors = place::ancestors(tx, one.place)?;
            let place_name = ancestors.first().map(|place| place.official_name().to_owned()).unwrap_or_default();
            let number = about.number.as_ref().map(ToString::to_string);
            let path: Vec<PlaceId> = ancestors.iter().map(|place| place.id).collect();
            let (changes, objections) =
                (correction::list_by_posting(tx, id)?, objection::list_by_target(tx, ObjectionTarget::Posting(id))?);
            Ok((
                posting::ListedPosting {
                    is_overturned: resolution::is_overturned(tx, one.resolution)?,
                    posting: one,
                    title: about.title,
                    number,
                    official_place_name: place_name.clone(),
                    place_name,
                },
                path,
                changes,
                objections,
            ))
        })
        .await?;
    ctx.authorise(&path, Visibility::Public)?;
    json_response(&PostingWithAnswers {
        resolution: api_url("resolutions", row.posting.resolution),
        posting: public_notice_to_json(row),
        changes: changes.into_iter().map(correction_to_json).collect(),
        objections: objections_to_json(objections.iter()),
    })
}
