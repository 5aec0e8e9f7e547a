//! The first page of a new survey: which template, and in whose name.

use super::{appraisal, draft, jury_setup};
use app::{Error, Lang, Locale, Result};
use askama::Template;
use axum::response::Response;
use civic::id::PlaceId;
use civic::lifecycle::code::PublicNumber;
use civic::lifecycle::matter::Matter;
use civic::people::organisation::OrganisationKind;
use civic::people::place::Place;
use civic::people::standing::{Action, StaffRole, Visibility, roles_permitted_for_action};
use civic::stage::Stage;
use civic::token::StrEnum;
use store::Tx;
use store::evaluate::survey;
use store::lifecycle::matter;
use store::lifecycle::matter::{PlaceListScope, ProgressFilter};
use store::people::place;
use surveys::survey::{SurveyHost, SurveyState, SurveyTemplate};
use web::parts::matrix_permissions::find_survey_host;
use web::{FormState, ListItemLinkView, Page, PageLayout, RequestContext};

/// The body for which the user begins a survey.
#[derive(Clone)]
pub(super) struct Host {
    pub body: SurveyHost,
    /// Its place and that place's ancestors.
    pub ancestors: Vec<Place>,
    /// A leading group, or an office with a programme's tasks.
    carries_programme: bool,
}

impl Host {
    pub fn list_scope(&self) -> PlaceListScope {
        match self.ancestors.len() {
            1 => PlaceListScope::County,
            2 => PlaceListScope::Township(self.body.place),
            _ => PlaceListScope::Village(self.body.place),
        }
    }

    const fn may_use(&self, template: SurveyTemplate) -> bool {
        match template {
            SurveyTemplate::Field => true,
            SurveyTemplate::Satisfaction => matches!(self.body.role, StaffRole::Committee),
            SurveyTemplate::Works | SurveyTemplate::ThirdParty => self.body.organisation.is_none(),
            SurveyTemplate::Appraisal => matches!(self.body.role, StaffRole::Supervision),
            SurveyTemplate::Selection => {
                matches!(self.body.role, StaffRole::Township | StaffRole::County)
                    || (self.carries_programme && self.ancestors.len() <= 2)
            }
        }
    }
}

/// Lists the user's posts that may host, or their organisation.
pub(super) async fn list_hosts(ctx: &RequestContext) -> Result<Vec<Host>> {
    let own = find_survey_host(ctx).await?.cloned();
    let zh = ctx.locale().with_language(Lang::Zh);
    let posts = ctx
        .principal()
        .standings
        .into_iter()
        .filter(|one| roles_permitted_for_action(Action::HostSurvey).contains(&one.role));
    let seats: Vec<_> = posts
        .map(|one| (one.place, one.role))
        .chain(own.as_ref().map(|it| (it.place, StaffRole::Organisation)))
        .collect();
    ctx.read_transaction(move |tx| {
        let load = |&(place, role): &(PlaceId, StaffRole)| {
            let ancestors = place::ancestors(tx, place)?;
            let name =
                own.as_ref().map(|it| &it.name).or(ancestors.first().map(|it| &it.name)).cloned().unwrap_or_default();
            let name =
                if role == StaffRole::Supervision { zh.t1("survey-host-supervision", "place", name) } else { name };
            let carries_programme = own
                .as_ref()
                .is_some_and(|it| matches!(it.kind, OrganisationKind::LeadingGroup | OrganisationKind::Office));
            Ok(Host {
                carries_programme,
                body: SurveyHost { place, role, organisation: own.as_ref().map(|it| it.id), name },
                ancestors,
            })
        };
        seats.iter().map(load).collect()
    })
    .await
}

/// Somebody with several posts names one in the field `host`.
fn authorise_host<'h>(
    ctx: &RequestContext,
    hosts: &'h [Host],
    template: SurveyTemplate,
    form: &FormState,
) -> Result<&'h Host> {
    let host = hosts.get(form.value("host").parse::<usize>().unwrap_or(0)).filter(|one| one.may_use(template));
    ctx.authorise_with_owning_organisation(
        host.and_then(|one| one.body.organisation),
        host.map(|one| one.body.place).as_slice(),
        Visibility::Public,
    )?;
    host.ok_or(Error::Forbidden)
}

#[derive(Template)]
#[template(path = "evaluate/survey/choose.html")]
pub(super) struct ChoicePage {
    pub layout: PageLayout,
    pub title: String,
    pub note: String,
    pub links: Vec<ListItemLinkView>,
}

/// Lists the matters that have reached the evaluation, and those with finished works.
async fn show_matters(
    ctx: &RequestContext,
    host: &Host,
    template: SurveyTemplate,
    form: &FormState,
) -> Result<Response> {
    let (w, scope) = (ctx.locale(), host.list_scope());
    let stage = if template == SurveyTemplate::Satisfaction { Stage::Evaluate } else { Stage::Build };
    let found = ctx
        .read_transaction(move |tx| Ok(matter::list_public(tx, scope, ProgressFilter::In(stage), None, None, 60)?))
        .await?;
    let links = found.into_iter().filter_map(|one| {
        let number = one.matter.number?.to_string();
        let href = match template {
            SurveyTemplate::Satisfaction => format!("/m/{number}/survey"),
            _ => format!(
                "/surveys/new?template={}&host={}&matter={number}",
                template.as_str(),
                form.value("host").parse::<usize>().unwrap_or(0)
            ),
        };
        Some(ListItemLinkView { href, name: one.matter.title?, text: w.join_list(&[&number, &one.place_name]) })
    });
    let links: Vec<_> = links.collect();
    let note = w.t(if links.is_empty() { "survey-no-matter" } else { "survey-which-matter" });
    Page(ChoicePage { layout: PageLayout::for_place(ctx, &host.ancestors), title: w.enum_label(template), note, links })
        .render_ok()
}

pub(super) async fn show_templates(ctx: RequestContext, asked: FormState) -> Result<Response> {
    let (w, hosts, template) = (ctx.locale(), list_hosts(&ctx).await?, SurveyTemplate::parse(asked.value("template")));
    let host = authorise_host(&ctx, &hosts, template.unwrap_or(SurveyTemplate::Field), &asked)?;
    let form = ["template", "host", "matter", "copy"]
        .iter()
        .fold(FormState::empty(&ctx.app), |form, name| form.with_value(name, asked.value(name)));
    match template {
        Some(SurveyTemplate::Field) => return draft::build_paste_page(&ctx, host, form).await?.render_ok(),
        Some(SurveyTemplate::Appraisal) => return appraisal::build_new_page(&ctx, host, form).await?.render_ok(),
        Some(one)
            if one == SurveyTemplate::Selection
                || (one != SurveyTemplate::Satisfaction && !form.value("matter").is_empty()) =>
        {
            return jury_setup::build_page(&ctx, host, one, form).await?.render_ok();
        }
        Some(one) => return show_matters(&ctx, host, one, &form).await,
        None => {}
    }
    let mut links = Vec::new();
    for (at, own) in hosts.iter().enumerate() {
        links.extend(SurveyTemplate::ALL.iter().filter(|one| own.may_use(**one)).map(|one| ListItemLinkView {
            href: format!("/surveys/new?template={}&host={at}", one.as_str()),
            name: w.join_list(&[if hosts.len() > 1 { &own.body.name } else { "" }, &w.enum_label(*one)]),
            text: describe_template(*one, &w),
        }));
        let body = own.body.clone();
        let drafts = ctx.read_transaction(move |tx| Ok(survey::list_drafts(tx, &body)?)).await?;
        links.extend(drafts.into_iter().map(|(id, name, day)| ListItemLinkView {
            href: format!("/surveys/{id}/keep"),
            name,
            text: w.join_list(&[&w.enum_label(SurveyState::Draft), &w.format_day(&day, &ctx.today)]),
        }));
    }
    Page(ChoicePage {
        layout: PageLayout::for_place(&ctx, &host.ancestors),
        title: w.t("survey-begin"),
        note: String::new(),
        links,
    })
    .render_ok()
}

pub(super) fn describe_template(template: SurveyTemplate, w: &Locale) -> String {
    w.t(match template {
        SurveyTemplate::Satisfaction => "survey-about-satisfaction",
        SurveyTemplate::Field => "survey-about-field",
        SurveyTemplate::Works => "survey-about-works",
        SurveyTemplate::ThirdParty => "survey-about-third-party",
        SurveyTemplate::Appraisal => "survey-about-appraisal",
        SurveyTemplate::Selection => "survey-about-selection",
    })
}

pub(super) async fn create_survey(ctx: RequestContext, form: FormState) -> Result<Response> {
    let (hosts, template) =
        (list_hosts(&ctx).await?, SurveyTemplate::parse(form.value("template")).unwrap_or(SurveyTemplate::Field));
    let host = authorise_host(&ctx, &hosts, template, &form)?;
    match template {
        SurveyTemplate::Satisfaction => Err(Error::Malformed),
        SurveyTemplate::Field => draft::create_draft(&ctx, host, form).await,
        SurveyTemplate::Appraisal => appraisal::create_appraisal(&ctx, host, form).await,
        _ => jury_setup::create_jury(&ctx, host, template, form).await,
    }
}

/// Finds a public matter at or below `within` by its typed number, after merges.
pub(super) fn find_matter_within(tx: &mut Tx<'_>, number: &str, within: PlaceId) -> Result<Matter> {
    let unknown = || Error::invalid("survey-matter-unknown", Some("matter"));
    let found = match matter::get_by_number(tx, &PublicNumber::parse(number).map_err(|_| unknown())?) {
        Err(store::Error::Missing) => return Err(unknown()),
        found => tx.get(found?.merge_target_or_own_id())?,
    };
    if place::ancestor_ids(tx, found.place)?.contains(&within) { Ok(found) } else { Err(unknown()) }
}
