//! One form for a need that the committee heard and settled on the spot: who said what, and what became of it.

use super::filing;
use super::outcome::{OutcomeFields, parse_outcome};
use app::intake::need::{find_danger_words, refusals_to_error};
use app::intake::outcome::decide_need;
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::response::Response;
use civic::id::{AccountId, NeedId, PlaceId};
use civic::intake::need::{NameDisclosure, Need, NeedOutcome, NewNeedInput, ReplyDeadline, SubmissionChannel};
use civic::lifecycle::code::ReceiptCode;
use civic::people::consent::{ConsentInput, ConsentKind, ConsentMethod, give_consent};
use civic::people::place::{Place, PlaceCode};
use civic::people::standing::{Action, StaffRole, Visibility};
use civic::rules::Rules;
use civic::token::StrEnum;
use store::UnitOfWork;
use store::people::{consent, place};
use web::parts::need::is_village_or_hamlet_code;
use web::parts::place::requested_or_own_place_code;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};

const CHANNELS: [SubmissionChannel; 4] =
    [SubmissionChannel::Visit, SubmissionChannel::Phone, SubmissionChannel::Meeting, SubmissionChannel::Paper];

/// Where the clerk works, and the places whose needs she may enter.
struct Spot {
    ancestors: Vec<Place>,
    places: Vec<Place>,
    role: Option<StaffRole>,
}

async fn load_authorised_spot(ctx: &RequestContext, fields: &FormState) -> Result<Spot> {
    ctx.authorise_at_any_place()?;
    let code = PlaceCode::parse(&requested_or_own_place_code(ctx, Action::HandleNeeds, fields).await?);
    let code = code.filter(is_village_or_hamlet_code).ok_or(Error::NotFound)?;

    let today = ctx.today;
    let (ancestors, places) = ctx
        .read_transaction(move |tx| {
            let ancestors = place::get_with_ancestors_by_code(tx, code, today)?;
            let places = filing::list_candidate_places(tx, &ancestors, today)?;
            Ok((ancestors, places))
        })
        .await?;

    let path: Vec<PlaceId> = ancestors.iter().map(|place| place.id).collect();
    Ok(Spot { role: ctx.authorise(&path, Visibility::Draft)?, ancestors, places })
}

#[derive(Template)]
#[template(path = "intake/need/spot.html")]
struct SpotPage {
    layout: PageLayout,
    form: FormState,
    at: String,
    /// The slip of the need that was saved just now.
    saved: Option<ReceiptCode>,
    places: Vec<(String, String)>,
    channels: Vec<(String, String)>,
    outcome_fields: OutcomeFields,
}

fn build_page(ctx: &RequestContext, spot: &Spot, form: FormState, saved: Option<ReceiptCode>) -> Page<SpotPage> {
    let w = ctx.locale();
    let outcome_fields = OutcomeFields {
        danger_words: find_danger_words(form.value("what")),
        ..OutcomeFields::new(NeedOutcome::ALL, false, &w)
    };

    Page(SpotPage {
        layout: PageLayout::for_place(ctx, &spot.ancestors),
        at: spot.ancestors.first().map(|place| place.code.to_string()).unwrap_or_default(),
        places: filing::build_place_options(ctx, &spot.places, &spot.ancestors),
        channels: w.enum_select_options(&CHANNELS),
        form,
        saved,
        outcome_fields,
    })
}

pub(super) async fn show_spot_form(ctx: RequestContext, query: FormState) -> Result<Response> {
    let spot = load_authorised_spot(&ctx, &query).await?;
    let saved = ReceiptCode::parse(query.value("saved")).ok();

    build_page(&ctx, &spot, FormState::empty(&ctx.app), saved).render_ok()
}

/// What the resident said, as the clerk typed it.
struct SpokenNeedInput {
    place: PlaceId,
    what: String,
    name: String,
    via: SubmissionChannel,
    helper: AccountId,
    /// The sentence to which the resident agreed, if she did.
    consent_wording: Option<String>,
}

fn insert_heard_need(uow: &mut UnitOfWork<'_, '_>, rules: &Rules, heard: &SpokenNeedInput) -> Result<Need> {
    let id: NeedId = uow.new_id();
    let given = ConsentInput {
        kind: ConsentKind::HelperActs,
        resident: None,
        need: Some(id),
        helper: Some(heard.helper),
        way: ConsentMethod::Spoken,
    };
    let given = give_consent(uow.new_id(), given, uow.now).refuse()?;

    let input = NewNeedInput {
        who: if heard.name.trim().is_empty() { NameDisclosure::Anonymous } else { NameDisclosure::Named },
        name: &heard.name,
        help: Some((heard.helper, heard.consent_wording.as_ref().map(|_| &given))),
        via: heard.via,
        ..NewNeedInput::new(heard.place, &heard.what)
    };
    let due = ReplyDeadline::from_rules(rules, &place::ancestor_ids(uow.tx, heard.place)?, uow.today);
    let need =
        store::intake::need::insert_with_matter(uow, id, &input, due)?.map_err(|faults| refusals_to_error(&faults))?;

    consent::insert(uow, &given, heard.consent_wording.as_deref().unwrap_or_default())?;
    Ok(need)
}

pub(super) async fn save_settled_need(ctx: RequestContext, mut form: FormState) -> Result<Response> {
    let spot = load_authorised_spot(&ctx, &form).await?;
    let w = ctx.locale();

    let place = filing::parse_place(&ctx, &mut form, &spot.places, &spot.ancestors);
    let chosen = parse_outcome(&mut form, None, &w);
    let Some((place, mut chosen)) = place.zip(chosen).filter(|_| form.is_valid()) else {
        return build_page(&ctx, &spot, form, None).render_unprocessable();
    };
    if chosen.filing.categories.is_empty() {
        chosen.filing.categories.extend(civic::synonyms::guess_category(form.value("what")));
    }

    let heard = SpokenNeedInput {
        place,
        what: form.value("what").to_owned(),
        name: form.value("name").to_owned(),
        via: CHANNELS.into_iter().find(|via| form.has_value("via", via.as_str())).unwrap_or(SubmissionChannel::Visit),
        helper: ctx.account()?,
        consent_wording: form.has_value("helped", "1").then(|| w.t("need-consent-helper")),
    };
    let at = spot.ancestors.first().ok_or(Error::NotFound)?.code;
    let rules = ctx.app.rules(ctx.county.id).await?;
    let app = ctx.app.clone();

    let written = idempotent_write(&ctx, spot.role, &form, move |uow| {
        let need = insert_heard_need(uow, &rules, &heard)?;
        // What a resident said stays, whoever typed it. Only the answer can be taken back.
        uow.restart_step(format!("/needs/{}", need.id), format!("/needs/{}/sort", need.id));

        decide_need(uow, &app, need.id, &chosen)?;
        Ok(format!("/needs/spot?at={at}&saved={}", need.code.to_digit_string()))
    })
    .await;
    form.respond_or_redisplay_form(written, "what", &ctx, async |form| Ok(build_page(&ctx, &spot, form, None))).await
}
