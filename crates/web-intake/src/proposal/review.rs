//! Shows a proposal, passes it up or declines it.

use super::{PlacedProposal, load_proposal};
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::decide::conversation::StatementDeclineReason;
use civic::id::IdeaId;
use civic::intake::complaint::GovernmentLevel;
use civic::intake::proposal::{Proposal, choose_widest_mask};
use civic::moderation::speaker::Speaker;
use civic::moderation::{ModerationFinding, find_harmful_content};
use civic::people::place::find_village;
use civic::people::standing::StaffRole;
use civic::record::AuditVerb;
use civic::time::Day;
use civic::token::StrEnum;
use store::Tx;
use store::intake::proposal;
use store::moderation::known::load_private_persons;
use store::people::place;
use web::parts::place::load_authorised_entity;
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write};

const TWIN_OPTIONS_MAX: u32 = 100;

const fn level_of(role: Option<StaffRole>) -> GovernmentLevel {
    match role {
        Some(StaffRole::County) => GovernmentLevel::County,
        Some(StaffRole::Township) => GovernmentLevel::Township,
        _ => GovernmentLevel::Village,
    }
}

/// What the check of public texts finds in a proposal's title and in its words.
fn find_marks(tx: &mut Tx<'_>, one: &Proposal, today: Day) -> Result<[Vec<ModerationFinding>; 2]> {
    let ancestors = place::ancestors(tx, one.place)?;
    let village = find_village(&ancestors).ok_or(Error::NotFound)?;
    let known = load_private_persons(tx, village, &format!("{}\n{}", one.title, one.words), today)?;

    Ok([&one.title, &one.words].map(|text| find_harmful_content(text, &known)))
}

#[derive(Template)]
#[template(path = "intake/proposal/review.html")]
struct ReviewPage {
    layout: PageLayout,
    form: FormState,
    id: IdeaId,
    one: Proposal,
    /// Why this user cannot review it now.
    refusal: Option<String>,
    marks: Vec<String>,
    /// The proposal without what concerns private persons, if that differs.
    masked: Option<Proposal>,
    choices: Vec<(String, String)>,
    twins: Vec<(String, String)>,
}

async fn build_page(
    ctx: &RequestContext,
    loaded: &PlacedProposal,
    level: GovernmentLevel,
    form: FormState,
) -> Result<Page<ReviewPage>> {
    let ((idea, one), w) = (loaded.noun.clone(), ctx.locale());
    let (mut choices, mut twins, at) =
        (vec![("show".to_owned(), w.t("proposal-show"))], vec![(String::new(), w.t("referral-choose"))], one.place);

    let copy = one.clone();
    let today = ctx.today;
    let findings = ctx.read_transaction(move |tx| find_marks(tx, &copy, today)).await?;
    let masked = Some(one.mask_private_persons(&findings, choose_widest_mask(level))).filter(|masked| *masked != one);
    if findings.iter().flatten().any(|finding| Speaker::ReviewedResident.is_bound_by(finding.harm)) {
        choices.clear();
        // A wrong mark must not cost a critic the whole sentence.
        if masked != Some(one.mask_private_persons(&findings, Speaker::ReviewedResident)) {
            choices.push(("mask_names".to_owned(), w.t("proposal-mask-names")));
        }
    }
    choices.extend(masked.is_some().then(|| ("mask".to_owned(), w.t("proposal-show-masked"))));

    let mut marks = Vec::new();
    for (text, findings) in [&one.title, &one.words].into_iter().zip(findings) {
        for finding in findings {
            let why =
                if finding.harm.is_penalty() { w.t("proposal-mark-reported") } else { w.enum_label(finding.harm) };
            marks.push(w.t2("proposal-mark", "words", text.get(finding.words).unwrap_or_default(), "why", why));
        }
    }
    marks.dedup();

    if level == GovernmentLevel::Village {
        choices.push(("pass".to_owned(), w.t("proposal-pass")));
    } else {
        choices.extend(
            StatementDeclineReason::ALL
                .iter()
                .map(|fault| (fault.as_str().to_owned(), w.t1("proposal-decline", "why", w.enum_label(*fault)))),
        );
        let shown = ctx.read_transaction(move |tx| Ok(proposal::list_shown(tx, at, None, TWIN_OPTIONS_MAX)?)).await?;
        twins.extend(
            shown
                .into_iter()
                .filter(|(_, other)| other.kind == one.kind)
                .map(|(idea, other)| (idea.id.to_string(), other.title)),
        );
    }
    let refusal = one.check_can_be_reviewed_by(level).err().map(|refusal| w.refusal_message(&refusal, &ctx.today));
    Ok(Page(ReviewPage {
        layout: loaded.page_layout(ctx),
        form,
        id: idea.id,
        one,
        refusal,
        marks,
        masked,
        choices,
        twins,
    }))
}

pub(super) async fn show_form(ctx: RequestContext, Path(id): Path<String>) -> Result<Response> {
    let (loaded, role) =
        load_authorised_entity(&ctx, IdeaId::parse(&id).ok_or(Error::NotFound)?, load_proposal).await?;
    build_page(&ctx, &loaded, level_of(role), FormState::empty(&ctx.app)).await?.render_ok()
}

pub(super) async fn review_proposal(ctx: RequestContext, Path(id): Path<String>, form: FormState) -> Result<Response> {
    let id = IdeaId::parse(&id).ok_or(Error::NotFound)?;
    let (loaded, role) = load_authorised_entity(&ctx, id, load_proposal).await?;
    let (level, choice, twin) = (level_of(role), form.value("find").to_owned(), IdeaId::parse(form.value("twin")));
    let fault = StatementDeclineReason::parse(&choice);
    if fault.is_some() && level == GovernmentLevel::Village {
        return Err(Error::Forbidden);
    }
    let written = idempotent_write(&ctx, role, &form, move |uow| {
        let (idea, one) = load_proposal(uow.tx, id)?.noun;
        let after = match (choice.as_str(), fault) {
            ("show", _) => one.show(level, uow.today),
            ("mask" | "mask_names", _) => {
                let speaker = if choice == "mask" { choose_widest_mask(level) } else { Speaker::ReviewedResident };
                one.mask_private_persons(&find_marks(uow.tx, &one, uow.today)?, speaker).show(level, uow.today)
            }
            ("pass", _) => one.pass_to_township(uow.today),
            (_, Some(fault)) => {
                let shown = proposal::list_shown(uow.tx, one.place, None, TWIN_OPTIONS_MAX)?;
                one.decline(
                    level,
                    fault,
                    twin.filter(|id| shown.iter().any(|(idea, other)| idea.id == *id && other.kind == one.kind)),
                    uow.today,
                )
            }
            _ => return Err(Error::invalid("field-choose", None)),
        };
        let after = after.refuse()?;

        proposal::save(uow, &idea, after.clone(), AuditVerb::Sort)?;
        app::intake::proposal::name_matter_after_review(uow, &idea, &after)?;
        Ok(if matches!(choice.as_str(), "show" | "mask" | "mask_names") {
            format!("/ideas/{id}")
        } else {
            "/work".to_owned()
        })
    })
    .await;
    form.respond_or_redisplay_form(written, "find", &ctx, |form| build_page(&ctx, &loaded, level, form)).await
}
