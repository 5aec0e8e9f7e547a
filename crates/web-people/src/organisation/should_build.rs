//! The form with which staff judge where an association is needed (应建). One judgement holds for every ticked place and kind.

use super::forms::{PlaceChoices, load_place_choices};
use app::{Error, Locale, Result};
use askama::Template;
use axum::response::Response;
use civic::id::PlaceId;
use civic::people::organisation::OrganisationKind;
use civic::people::should_build::create_association_judgement;
use civic::people::standing::Visibility;
use civic::record::AuditVerb;
use civic::token::StrEnum;
use std::collections::BTreeMap;
use store::people::should_build::{self, ListedShouldBuildJudgement};
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};

struct PlaceOption {
    code: String,
    name: String,
    /// The kinds that are judged as needed there now.
    needed: String,
}

#[derive(Template)]
#[template(path = "people/organisation/judge.html")]
struct JudgementPage {
    layout: PageLayout,
    form: FormState,
    /// The code of the place whose children are offered.
    within: String,
    places: Vec<PlaceOption>,
    kinds: Vec<(String, String)>,
    answers: Vec<(String, String)>,
}

/// `judgements` are in the order made, so that the latest of a kind counts.
fn describe_needed(place: PlaceId, judgements: &[ListedShouldBuildJudgement], w: &Locale) -> String {
    let mut latest = BTreeMap::new();
    for judgement in judgements.iter().map(|listed| &listed.judgement).filter(|judgement| judgement.place == place) {
        latest.insert(judgement.kind, judgement.should);
    }

    let names: Vec<String> =
        latest.into_iter().filter(|(_, should)| *should).map(|(kind, _)| w.enum_label(kind)).collect();
    if names.is_empty() { String::new() } else { w.t1("coverage-judge-now", "names", w.join_names(&names)) }
}

async fn build_page(ctx: &RequestContext, choices: &PlaceChoices, form: FormState) -> Result<Page<JudgementPage>> {
    let w = ctx.locale();
    let within = choices.ancestors.first().ok_or(Error::NotFound)?;
    let id = within.id;
    let judgements = ctx.read_transaction(move |tx| Ok(should_build::list_within(tx, id)?)).await?;

    let places = choices.places.iter().map(|place| PlaceOption {
        code: place.code.to_string(),
        name: place.name.clone(),
        needed: describe_needed(place.id, &judgements, &w),
    });
    let kinds: Vec<_> = OrganisationKind::ALL.iter().copied().filter(|kind| kind.is_association()).collect();
    Ok(Page(JudgementPage {
        layout: PageLayout::for_place(ctx, &choices.ancestors),
        form,
        within: within.code.to_string(),
        places: places.collect(),
        kinds: w.enum_select_options(&kinds),
        answers: ["yes", "no"].map(|word| (word.to_owned(), w.t(&format!("coverage-judge-{word}")))).to_vec(),
    }))
}

pub(super) async fn show_judgement_form(ctx: RequestContext, asked: FormState) -> Result<Response> {
    let choices = load_place_choices(&ctx, asked.value("at")).await?;
    build_page(&ctx, &choices, FormState::empty(&ctx.app)).await?.render_ok()
}

pub(super) async fn record_judgements(ctx: RequestContext, mut form: FormState) -> Result<Response> {
    let choices = load_place_choices(&ctx, form.value("within")).await?;
    let path: Vec<_> = choices.ancestors.iter().map(|place| place.id).collect();
    let role = ctx.authorise(&path, Visibility::Public)?;

    let places: Vec<_> = choices
        .places
        .iter()
        .filter(|place| form.has_value("at", &place.code.to_string()))
        .map(|place| place.id)
        .collect();
    let kinds: Vec<_> =
        OrganisationKind::ALL.iter().copied().filter(|kind| form.has_value("kind", kind.as_str())).collect();
    let should = form.has_value("should", "yes");
    let answers = usize::from(should || form.has_value("should", "no"));
    for (field, known) in [("at", places.len()), ("kind", kinds.len()), ("should", answers)] {
        if known == 0 || known != form.all_values(field).count() {
            form.add_error(field, ctx.locale().t("field-choose"));
        }
    }
    if !form.is_valid() {
        return build_page(&ctx, &choices, form).await?.render_unprocessable();
    }

    let reason = form.value("reason").to_owned();
    let to = format!("/coverage?at={}", choices.ancestors.first().ok_or(Error::NotFound)?.code);
    let written = idempotent_write(&ctx, role, &form, move |uow| {
        for place in &places {
            for kind in &kinds {
                let made =
                    create_association_judgement(uow.new_id(), *place, *kind, should, &reason, uow.today, uow.now)?;
                uow.insert(&made, AuditVerb::Create)?;
            }
        }
        Ok(to.clone())
    })
    .await;
    form.respond_or_redisplay_form(written, "reason", &ctx, |form| build_page(&ctx, &choices, form)).await
}
