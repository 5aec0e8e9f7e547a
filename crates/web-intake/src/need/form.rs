//! Shows the form for reporting a need, to any visitor or to a helper who enters it for a resident.

use super::context::{NeedPlaceContext, load_need_context};
use super::look_alikes::{SimilarMatterView, find_matter_following_merge};
use super::opinion::NeedFormVariant;
use super::place_picker::{guess_place, show_place_picker};
use super::raiser::{NeedReporter, choose_form_title_key};
use super::slip::append_provisional_deadline_note;
use app::Result;
use app::connections::TextService;
use app::intake::complaint::format_office_name;
use askama::Template;
use axum::response::Response;
use civic::intake::answer::ReplyChannel;
use civic::intake::complaint::{Concern, GovernmentLevel};
use civic::intake::need::{AffectedHouseholds, NEED_TEXT_MAX, NameDisclosure, SubmissionChannel};
use civic::lifecycle::matter::Category;
use civic::people::place::{PlaceCode, find_village};
use civic::people::resident::extract_surname;
use civic::people::standing::{Action, Visibility};
use civic::token::StrEnum;
use web::parts::need::{PROCEDURE_FEEDBACK_FORM_VALUE, is_village_or_hamlet_code};
use web::parts::place::build_place_header;
use web::{FormState, Page, PageLayout, RequestContext, redirect_see_other};

pub(super) async fn show_need_form(ctx: RequestContext, fields: FormState) -> Result<Response> {
    render_need_form(ctx, fields, false).await
}

pub(super) async fn show_helper_form(ctx: RequestContext, fields: FormState) -> Result<Response> {
    render_need_form(ctx, fields, true).await
}

async fn render_need_form(ctx: RequestContext, fields: FormState, help: bool) -> Result<Response> {
    let raiser = NeedReporter::from_request(&ctx, help)?;
    let asked = PlaceCode::parse(fields.value("at"));
    let under = PlaceCode::parse(fields.value("under"));
    let code = match (asked, under) {
        (Some(code), None) if is_village_or_hamlet_code(&code) => Some(code),
        (None, None) => guess_place(&ctx, &raiser).await?,
        _ => None,
    };
    let kind = NeedFormVariant::from_fields(&fields);
    let Some(code) = code else { return show_place_picker(&ctx, &raiser, under.or(asked), help, &kind).await };
    let ground = load_need_context(&ctx, code).await?;
    // A helper always gets the helper's form, so that no link skips the consent question.
    let helps = ctx.is_allowed(Action::HelpRaise, &ground.path);
    if !help && (raiser.helper_account_id().is_some() || (matches!(raiser, NeedReporter::Visitor) && helps)) {
        ctx.authorise(&ground.path, Visibility::Public)?;
        return Ok(redirect_see_other(&format!("/need/help?at={code}{}", kind.query_suffix())));
    }
    ctx.authorise(&ground.path, Visibility::Public)?;
    if !help && !kind.chosen && !ground.presence.is_staffed(GovernmentLevel::Village) {
        return super::unopened::render_unopened_village(
            &ctx,
            &ground,
            format!("{}?at={code}&door=need", raiser.form_path()),
        );
    }

    let form = FormState::empty(&ctx.app)
        .with_value(
            "reply",
            if matches!(raiser, NeedReporter::Own(_)) { ReplyChannel::Site } else { ReplyChannel::Slip }.as_str(),
        )
        .with_value("phone", if help { String::new() } else { ctx.own_phone().await? })
        .with_value("via", SubmissionChannel::Visit.as_str());
    let form = if kind.opinion {
        form.with_value("as", PROCEDURE_FEEDBACK_FORM_VALUE)
            .with_value("about", kind.about.as_str())
            .with_value("where", kind.describe_subject(&ctx.locale()))
    } else if kind.staff {
        let form = if kind.about == "distribution" {
            form.with_value("what", ctx.locale().t("sharing-objection-text"))
        } else {
            form
        };
        form.with_value("concern", Concern::Staff.as_str()).with_value("door", "staff")
    } else {
        form.with_value("door", if kind.idea { "idea" } else { "need" })
    };
    let form = if kind.idea { crate::idea::prefill_target_matter(&ctx, &fields, form).await? } else { form };
    let same = match civic::lifecycle::code::PublicNumber::parse(fields.value("same")) {
        Ok(number) => ctx.read_transaction(move |tx| find_matter_following_merge(tx, &number)).await?,
        Err(_) => None,
    };
    let same = same.and_then(|matter| SimilarMatterView::new(&matter, &ctx.locale(), true));
    let opening = if fields.has_value("again", "1") { "promise-broken-again" } else { "we-too" };
    let form = if same.is_some() { form.with_value("what", ctx.locale().t(opening)) } else { form };
    build_form_page(&ctx, &raiser, &ground, form, same).await?.render_ok()
}

#[derive(Template)]
#[template(path = "intake/need/form.html")]
pub(super) struct NeedFormPage {
    layout: PageLayout,
    form: FormState,
    action: &'static str,
    title: String,
    opinion: bool,
    what_label: String,
    /// Names the office that reads a complaint. If there is none, it gives the hotlines.
    complaint_readers: String,
    /// Whether the author can pass over the township.
    offers_county: bool,
    is_village_open: bool,
    /// Link to the list of feedback that was answered in public.
    answered: String,
    at: String,
    place: String,
    change: String,
    raiser: String,
    helper: bool,
    /// Whether the form asks for the resident's consent, because no ongoing consent exists.
    agree: bool,
    /// The class that says which screens show: the first, the second, or both if both have errors.
    screens: &'static str,
    /// Whether the name and reply fields are expanded.
    unfolded: bool,
    who_title: String,
    phone_auto: &'static str,
    who: Vec<(String, String)>,
    replies: Vec<(String, String)>,
    affected: Vec<(String, String)>,
    vias: Vec<(String, String)>,
    same: Option<SimilarMatterView>,
    due: Option<String>,

    help: Option<String>,
    what_max: usize,
}

fn choose_screens(form: &FormState) -> &'static str {
    let is_on_first = |name: &str| ["say", "photo", "what", "where", "map"].contains(&name);
    match form.errors().iter().filter(|(name, _)| is_on_first(name)).count() {
        on_first if on_first == form.errors().len() => "at-say",
        0 => "at-send",
        _ => "at-both",
    }
}

pub(super) async fn build_form_page(
    ctx: &RequestContext,
    raiser: &NeedReporter,
    ground: &NeedPlaceContext,
    form: FormState,
    same: Option<SimilarMatterView>,
) -> Result<Page<NeedFormPage>> {
    let texts = TextService::load(&ctx.app, ctx.county.id).await?;

    let w = ctx.locale();
    let brand = build_place_header(&ground.ancestors);
    let code = ground.ancestors.first().map(|place| place.code.to_string()).unwrap_or_default();
    let village = find_village(&ground.ancestors).map(|v| v.code.to_string()).unwrap_or_default();
    let kind = NeedFormVariant::from_fields(&form);
    let option = |token: &str, text: String| (token.to_owned(), text);
    let who = match raiser.name() {
        None => Vec::new(),
        Some(name) => vec![
            option(NameDisclosure::Named.as_str(), w.t1("need-who-named", "name", name)),
            option(NameDisclosure::Surname.as_str(), w.t1("need-who-surname", "name", extract_surname(name))),
            option(NameDisclosure::Anonymous.as_str(), w.t("need-who-anonymous")),
        ],
    };
    let helper = raiser.helper_account_id().is_some();
    let replies = ReplyChannel::ALL
        .iter()
        .filter(|channel| **channel != ReplyChannel::Site || raiser.resident().is_some())
        .filter(|channel| **channel != ReplyChannel::Sms || texts != TextService::Absent)
        .map(|channel| option(channel.as_str(), w.t(&format!("need-reply-{}", channel.as_str()))))
        .collect();
    Ok(Page(NeedFormPage {
        action: raiser.form_path(),
        title: w.t(choose_form_title_key(raiser, &kind)),
        opinion: kind.opinion,
        complaint_readers: ground.presence.find_complaint_desk(GovernmentLevel::Township).map_or_else(
            || w.t("complaint-nobody"),
            |desk| {
                w.t1(
                    &format!("complaint-readers-{}", desk.as_str()),
                    "office",
                    format_office_name(desk, &ground.ancestors, &w),
                )
            },
        ),
        offers_county: [GovernmentLevel::Township, GovernmentLevel::County]
            .into_iter()
            .all(|desk| ground.presence.has_reader(desk)),
        is_village_open: ground.presence.is_staffed(GovernmentLevel::Village),
        what_label: w.t(if kind.opinion {
            "need-opinion-what"
        } else if kind.idea {
            "need-suggest-what"
        } else {
            "need-what"
        }),
        answered: format!("/p/{village}/matters?category={}", Category::Affairs.as_str()),
        change: format!("{}?under={village}{}", raiser.form_path(), kind.query_suffix()),
        place: brand.name.clone(),
        at: code.clone(),
        raiser: raiser.resident_id_field_value(),
        helper,
        agree: matches!(raiser, NeedReporter::Anybody(_)),
        screens: choose_screens(&form),
        unfolded: helper
            || kind.opinion
            || kind.staff
            || ["name", "reply", "phone"].iter().any(|name| form.error_for(name).is_some())
            || !form.value("name").is_empty(),
        who_title: w.t(if helper { "need-who-helped" } else { "need-who" }),
        // A helper's browser would autofill the helper's number instead of the resident's.
        phone_auto: if helper { "off" } else { "tel" },
        who,
        replies,
        affected: AffectedHouseholds::ALL.iter().map(|a| option(a.as_str(), w.enum_label(*a))).collect(),
        vias: SubmissionChannel::ALL
            .iter()
            .filter(|via| !matches!(via, SubmissionChannel::Site | SubmissionChannel::Partner))
            .map(|via| option(via.as_str(), w.enum_label(*via)))
            .collect(),
        same,
        due: ground.due.as_ref().map(|due| {
            append_provisional_deadline_note(
                w.t1("need-due", "day", w.format_day(&due.day, &ctx.today)),
                ground.may_move,
                &w,
            )
        }),
        help: (!helper && ctx.is_allowed(Action::HelpRaise, &ground.path))
            .then(|| format!("/need/help?at={code}{}", kind.query_suffix())),
        what_max: NEED_TEXT_MAX,

        layout: PageLayout::new(ctx).with_place_header_and_phone(&brand),
        form,
    }))
}
