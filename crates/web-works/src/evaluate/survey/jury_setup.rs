//! Fixes criteria, weights, bar and judges: for a selection, a panel on finished works, or a third party.

use super::begin::{Host, describe_template, find_matter_within};
use app::{Error, Lang, Locale, OrRefuse, Result};
use askama::Template;
use axum::response::Response;
use civic::build::project::Project;
use civic::decide::panel::PanelState;
use civic::id::{OrganisationId, PanelId};
use civic::lifecycle::matter::Matter;
use civic::people::place::PlaceLevel;
use civic::people::responsibility::ResponsibilityRole;
use civic::record::AuditVerb;
use civic::time::Day;
use store::decide::panel;
use store::evaluate::survey;
use store::lifecycle::matter::PlaceListScope;
use store::{Tx, UnitOfWork};
use surveys::jury::{JudgeIdentity, Jury, parse_criteria};
use surveys::refusal::SurveyRefusal;
use surveys::survey::{Subject, Survey, SurveyTemplate, TEXT_CHARS_MAX, TITLE_CHARS_MAX};
use uuid::Uuid;
use web::parts::panel_member::list_panel_members;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};

/// One tick of the form: a person, an organisation, or a whole panel.
#[derive(Clone)]
struct JudgeOption {
    id: Uuid,
    label: String,
    judges: Vec<(JudgeIdentity, String)>,
}

#[derive(Clone, Default)]
struct JurySetting {
    matter: Option<Matter>,
    builder: Option<OrganisationId>,
    options: Vec<JudgeOption>,
    /// Why nothing can be judged yet.
    obstacle: Option<SurveyRefusal>,
}

fn offer_organisation((id, name): (OrganisationId, String)) -> JudgeOption {
    JudgeOption { id: id.uuid(), label: name.clone(), judges: vec![(JudgeIdentity::Organisation(id), name)] }
}

/// Names who built, and then who leads or keeps what was built. Tenders and facilities name them as text.
fn list_interested_names(tx: &mut Tx<'_>, about: &Matter, projects: &[Project]) -> Result<(Vec<String>, Vec<String>)> {
    let (facilities, mut builders, mut others) =
        (store::manage::facility::list_by_matter(tx, about.id)?, Vec::new(), Vec::new());
    for one in projects {
        let tender = store::build::procedure::load_appraisals_and_tender(tx, one.id)?.tender;
        builders.extend(tender.as_ref().and_then(|it| it.chosen_offer()).map(|offer| offer.bidder.clone()));
        others.extend([Some(one.plan.lead.clone()), one.plan.partners.clone()].into_iter().flatten());
    }
    others.extend(facilities.iter().flat_map(|one| [one.sheet.typed_keeper.clone(), one.sheet.owner.clone()]));
    let built = projects.iter().map(|one| one.id.uuid()).chain([about.id.uuid()]).map(|id| (id, true));
    for (subject, is_built) in built.chain(facilities.iter().map(|one| (one.id.uuid(), false))) {
        for one in store::people::responsibility::list_with_organisations(tx, subject)? {
            match one.line.role {
                ResponsibilityRole::Do if is_built => builders.extend(one.name),
                ResponsibilityRole::Do | ResponsibilityRole::Lead => others.extend(one.name),
                ResponsibilityRole::Advise | ResponsibilityRole::Check => {}
            }
        }
    }
    Ok((builders, others))
}

fn load_matter_setting(
    tx: &mut Tx<'_>,
    about: Matter,
    template: SurveyTemplate,
    zh: &Locale,
    today: Day,
) -> Result<JurySetting> {
    let (projects, mut organisations) =
        (store::build::project::list_by_matter(tx, about.id)?, survey::list_organisation_judges(tx, today)?);
    let ((builders, others), mut setting) = (list_interested_names(tx, &about, &projects)?, JurySetting::default());
    if template == SurveyTemplate::ThirdParty {
        let free = panel::list_possible_delegates(tx, &about, today)?;
        organisations.retain(|(id, name)| {
            free.iter().any(|one| one.id == *id) && !builders.iter().chain(&others).any(|named| named.contains(name))
        });
        setting.options = organisations.into_iter().map(offer_organisation).collect();
    } else {
        setting.builder = organisations.iter().find(|(_, name)| builders.contains(name)).map(|(id, _)| *id);
        // A host that dislikes the marks must not ask the same panel again.
        let earlier = survey::list_by_matter(tx, about.id)?;
        let used: Vec<PanelId> = earlier
            .iter()
            .filter(|it| it.outcome.is_none() || it.find_scores_input().is_some())
            .filter_map(|it| it.jury().ok()?.panel)
            .collect();
        for one in panel::list_by_matter(tx, about.id)?
            .into_iter()
            .filter(|one| one.state == PanelState::Drawn && !used.contains(&one.id))
        {
            let seats = list_panel_members(tx, &one)?
                .into_iter()
                .map(|n| (JudgeIdentity::PanelMember(n), zh.t1("survey-panel-member", "n", n)));
            setting.options.push(JudgeOption { id: one.id.uuid(), label: one.title, judges: seats.collect() });
        }
    }

    setting.obstacle = surveys::jury::find_obstacle_to_judging(template, &projects, !setting.options.is_empty());
    Ok(JurySetting { matter: Some(about), ..setting })
}

async fn load_setting(
    ctx: &RequestContext,
    host: &Host,
    template: SurveyTemplate,
    form: &FormState,
) -> Result<JurySetting> {
    let (within, number, zh, today) =
        (host.body.place, form.value("matter").to_owned(), ctx.app.locale(Lang::Zh), ctx.today);
    ctx.read_transaction(move |tx| {
        if template != SurveyTemplate::Selection {
            let about = find_matter_within(tx, &number, within)?;
            return load_matter_setting(tx, about, template, &zh, today);
        }
        let staff = survey::list_staff_judges(tx, within, today)?.into_iter();
        let staff = staff.map(|(id, name, place)| JudgeOption {
            id: id.uuid(),
            label: zh.join_list(&[&name, &place]),
            judges: vec![(JudgeIdentity::Account(id), name)],
        });
        Ok(JurySetting {
            options: staff
                .chain(survey::list_organisation_judges(tx, today)?.into_iter().map(offer_organisation))
                .collect(),
            ..JurySetting::default()
        })
    })
    .await
}

#[derive(Template)]
#[template(path = "evaluate/survey/jury_setup.html")]
pub(super) struct JurySetupPage {
    layout: PageLayout,
    form: FormState,
    title: String,
    about: String,
    has_bar: bool,
    judges: Vec<(String, String)>,
    levels: Vec<(String, String)>,
}

pub(super) async fn build_page(
    ctx: &RequestContext,
    host: &Host,
    template: SurveyTemplate,
    form: FormState,
) -> Result<Page<JurySetupPage>> {
    let (w, setting) = (ctx.locale(), load_setting(ctx, host, template, &form).await?);
    let levels = [("township", "brands-townships"), ("village", "brands-villages")]
        .into_iter()
        .skip(usize::from(host.list_scope() != PlaceListScope::County));
    Ok(Page(JurySetupPage {
        layout: PageLayout::for_place(ctx, &host.ancestors)
            .with_matter(&setting.matter)
            .barring("new", &setting.obstacle),
        form,
        title: w.enum_label(template),
        about: describe_template(template, &w),
        has_bar: template != SurveyTemplate::ThirdParty,
        judges: setting.options.into_iter().map(|one| (one.id.to_string(), one.label)).collect(),
        levels: levels.map(|(value, key)| (value.to_owned(), w.t(key))).collect(),
    }))
}

/// Reads the fields that only a selection has, and returns its judges on paper.
fn parse_selection_fields(
    form: &mut FormState,
    host: &Host,
    jury: &mut Jury,
    w: &Locale,
) -> Vec<(JudgeIdentity, String)> {
    form.parse_single_line_text("title", TITLE_CHARS_MAX, w);
    jury.entries_until = form.parse_day("entries_until", w);
    jury.places = form.parse_optional_count("places", 400, w).flatten().and_then(|n| n.try_into().ok());
    jury.is_for_villages = form.has_value("level", "village");
    if jury.places == Some(0) {
        form.add_error("places", w.t("survey-places-hint"));
    }
    if !(jury.is_for_villages || (form.has_value("level", "township") && host.list_scope() == PlaceListScope::County)) {
        form.add_error("level", w.t("field-choose"));
    }
    let names = form.parse_optional_multiline_text("paper_judges", TEXT_CHARS_MAX, w).flatten().unwrap_or_default();
    names
        .split(['\n', '、', '；'])
        .map(str::trim)
        .filter(|name| !name.is_empty())
        .map(|name| (JudgeIdentity::Paper, name.to_owned()))
        .collect()
}

fn invite_entrants(uow: &mut UnitOfWork<'_, '_>, mut round: Survey, jury: &Jury) -> Result<Survey> {
    for one in store::people::place::list_places_below(uow.tx, round.place, uow.today)? {
        match (one.kind.level(), jury.is_for_villages) {
            (PlaceLevel::Village, true) => round.details.villages.push(one.id),
            (PlaceLevel::Township, false) => round.details.townships.push(one.id),
            _ => {}
        }
    }
    Ok(round)
}

pub(super) async fn create_jury(
    ctx: &RequestContext,
    host: &Host,
    template: SurveyTemplate,
    mut form: FormState,
) -> Result<Response> {
    let (w, setting) = (ctx.locale(), load_setting(ctx, host, template, &form).await?);
    let ticked: Vec<&JudgeOption> =
        setting.options.iter().filter(|one| form.has_value("judges", &one.id.to_string())).collect();
    let mut judges: Vec<_> = ticked.iter().flat_map(|one| one.judges.clone()).collect();
    let mut jury = Jury {
        builder: setting.builder,
        panel: ticked.first().filter(|_| template == SurveyTemplate::Works).map(|one| one.id.into()),
        ..Jury::default()
    };
    jury.criteria = parse_criteria(form.value("criteria"))
        .map_err(|why| form.add_refusal_error(&why, "criteria", &w, &ctx.today))
        .unwrap_or_default();
    if template != SurveyTemplate::ThirdParty {
        jury.bar = form.parse_count("bar", 100, &w).unwrap_or(0);
    }
    if template == SurveyTemplate::Selection {
        judges.extend(parse_selection_fields(&mut form, host, &mut jury, &w));
    }
    let is_unoffered = ticked.len() < form.all_values("judges").count();
    if is_unoffered || (setting.matter.is_some() && ticked.len() != 1) {
        form.add_error(
            "judges",
            w.t(if is_unoffered && template == SurveyTemplate::ThirdParty {
                "survey-third-party-interested"
            } else {
                "field-choose"
            }),
        );
    }
    let Some(until) = form.parse_day("until", &w).filter(|_| form.is_valid()) else {
        return build_page(ctx, host, template, form).await?.render_unprocessable();
    };
    let (body, typed, zh) = (host.body.clone(), form.clone(), ctx.app.locale(Lang::Zh));
    let written = idempotent_write(ctx, Some(body.role), &form, move |uow| {
        setting.obstacle.as_ref().map_or(Ok(()), |refusal| Err(Error::refused(refusal)))?;
        let draft = Survey::new_draft(template, &body, (uow.new_id(), uow.now, uow.today))
            .with_days(uow.today, until, uow.today);
        let draft = draft.map_err(|refusal| Error::refused_at(&refusal, "until"))?;
        let draft = match &setting.matter {
            None => invite_entrants(uow, draft.with_title(typed.value("title")).refuse()?, &jury)?,
            Some(about) => {
                let name = about.title.clone().unwrap_or_default();
                let title = Some(zh.t2("survey-labelled", "label", zh.enum_label(template), "text", &name));
                uow.touch_matter_last_activity(about.id)?;
                Survey {
                    title,
                    matter: Some(about.id),
                    place: about.place,
                    subjects: vec![Subject { evidence: vec![about.id], ..Subject::new(about.place, name) }],
                    ..draft
                }
            }
        };
        let mut opened = draft.open_with_jury(jury.clone(), &judges, typed.value("lot_method"), uow.chance).refuse()?;
        for judge in opened.details.jury.iter_mut().flat_map(|jury| &mut jury.judges) {
            if let JudgeIdentity::Account(id) = judge.identity {
                judge.desk = store::people::standing::list_valid_by_account(uow.tx, id, uow.today)?
                    .first()
                    .map(|post| post.place);
            }
        }

        uow.insert(&opened, AuditVerb::Create)?;
        Ok(format!("/surveys/{}", opened.id))
    })
    .await;
    form.respond_or_redisplay_form(written, "judges", ctx, |form| build_page(ctx, host, template, form)).await
}
