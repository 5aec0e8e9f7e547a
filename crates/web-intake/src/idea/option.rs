//! The form on which the committee turns an idea into an option of an open topic.

use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::decide::option::{self as law, OptionForm};
use civic::decide::topic::Topic;
use civic::id::{NeedId, PlaceId};
use civic::intake::idea::check_can_become_option;
use civic::intake::need::Need;
use civic::lifecycle::matter::Matter;
use civic::people::place::{Place, find_village};
use civic::people::standing::{StaffRole, Visibility};
use civic::record::AuditVerb;
use store::Tx;
use store::decide::option;
use store::intake::idea::{self, ListedIdea};
use store::intake::need;
use store::lifecycle::matter;
use store::people::place;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};

struct IdeaData {
    need: Need,
    ancestors: Vec<Place>,
    topics: Vec<Topic>,
    /// The matter that the idea most likely belongs to: the public matter it was submitted for, or else the matter
    /// created with it.
    likely: Option<Matter>,
    title: Option<String>,
    /// Whether the idea can become an option.
    fits: bool,
}

fn check_idea_can_become_option(need: &Need, links: Option<&ListedIdea>) -> Result<()> {
    check_can_become_option(need, links.and_then(|one| one.became.as_ref()).map(|became| became.fate)).refuse()
}

fn load_idea(tx: &mut Tx<'_>, id: NeedId) -> Result<IdeaData> {
    let need = need::get_excluding_complaints(tx, id)?;
    let (ancestors, links) = (place::ancestors(tx, need.place)?, idea::list_related_ideas(tx, id.uuid())?.pop());
    let named = links.as_ref().and_then(|one| one.given_for.as_ref().or(one.own.as_ref()));
    let number = named.and_then(|named| civic::lifecycle::code::PublicNumber::parse(&named.number).ok());
    let likely =
        number.map(|number| matter::get_by_number(tx, &number).and_then(|one| matter::get_following_merge(tx, one.id)));
    Ok(IdeaData {
        likely: likely.transpose()?,
        topics: idea::list_open_topics(tx, find_village(&ancestors).ok_or(Error::NotFound)?.id)?,
        fits: check_idea_can_become_option(&need, links.as_ref()).is_ok(),
        title: links.and_then(|one| one.own).map(|matter| matter.title),
        need,
        ancestors,
    })
}

async fn load_authorised_idea(ctx: &RequestContext, id: &str) -> Result<(IdeaData, Option<StaffRole>)> {
    let id = NeedId::parse(id).ok_or(Error::NotFound)?;
    let loaded = ctx.read_transaction(move |tx| load_idea(tx, id)).await?;
    let path: Vec<PlaceId> = loaded.ancestors.iter().map(|place| place.id).collect();
    let role = ctx.authorise(&path, Visibility::Draft)?;
    Ok((loaded, role))
}

#[derive(Template)]
#[template(path = "intake/idea/option.html")]
struct IdeaOptionPage {
    layout: PageLayout,
    form: FormState,
    href: String,
    /// The committee's public text. The resident's own words are shown only on the need's page.
    text: Option<String>,
    fits: bool,
    topics: Vec<(String, String)>,
    /// Link and label for creating a topic for the likely matter, if it has none.
    prepare: Option<(String, String)>,
}

fn build_option_page(ctx: &RequestContext, loaded: &IdeaData, form: FormState) -> Page<IdeaOptionPage> {
    let w = ctx.locale();
    let topics = loaded.topics.iter().map(|one| (one.id.to_string(), one.title.clone()));
    let bare = loaded.likely.as_ref().filter(|likely| loaded.topics.iter().all(|one| one.matter != likely.id));
    Page(IdeaOptionPage {
        href: format!("/needs/{}", loaded.need.id),
        text: loaded.need.public_text.clone(),
        fits: loaded.fits,
        topics: std::iter::once((String::new(), w.t("referral-choose"))).chain(topics).collect(),
        prepare: bare.and_then(|one| {
            Some((format!("/m/{}/prepare", one.number.as_ref()?), w.t1("idea-prepare", "title", one.title.as_ref()?)))
        }),
        form,
        layout: PageLayout::for_place(ctx, &loaded.ancestors),
    })
}

pub(super) async fn show_option_form(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let (loaded, _) = load_authorised_idea(&ctx, &id).await?;
    let likely = loaded.topics.iter().find(|one| loaded.likely.as_ref().is_some_and(|likely| likely.id == one.matter));
    let form = FormState::empty(&ctx.app)
        .with_value("topic", likely.map(|one| one.id.to_string()).unwrap_or_default())
        .with_value("option_title", loaded.title.clone().unwrap_or_default());
    build_option_page(&ctx, &loaded, form).render_ok()
}

pub(super) async fn create_option_from_idea(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut f: FormState,
) -> Result<Response> {
    let (loaded, role) = load_authorised_idea(&ctx, &id).await?;
    let Some(topic) = loaded.topics.iter().map(|one| one.id).find(|one| one.to_string() == f.value("topic")) else {
        f.add_error("topic", ctx.locale().t("field-choose"));
        return build_option_page(&ctx, &loaded, f).render_unprocessable();
    };
    let (id, typed) = (loaded.need.id, f.clone());
    let written = idempotent_write(&ctx, role, &f, move |uow| {
        check_idea_can_become_option(&uow.get(id)?, idea::list_related_ideas(uow.tx, id.uuid())?.first())?;
        idea::find_by_need(uow.tx, id)?.map_or(Ok(()), |one| one.check_may_be_reworded()).refuse()?;
        let form = OptionForm {
            title: typed.value("option_title"),
            cost: typed.value("cost"),
            benefits: typed.value("benefits"),
            pays: typed.value("pays"),
            upkeep: typed.value("upkeep"),
            feasibility: typed.value("feasibility"),
        };
        let (topic, others) = (uow.get(topic)?, option::list_by_topic(uow.tx, topic)?);
        law::check_title_is_no_proposal(form.title, &others).refuse()?;
        let added = law::add_option(uow.new_id(), &topic, &others, &form, uow.today)?;
        uow.insert(&added, AuditVerb::Create)?;
        idea::link_to_option(uow, id, added.id)?;
        uow.touch_matter_last_activity(topic.matter)?;
        Ok(format!("/needs/{id}?done=option"))
    })
    .await;
    if let Some(done) = f.catch_refusal_as_field_error(written, "topic", &ctx)? {
        return Ok(done);
    }
    build_option_page(&ctx, &loaded, f).render_unprocessable()
}
