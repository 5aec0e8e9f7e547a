//! The page on which the county decides who must have a second factor.

use super::{confirm, factors, provider};
use app::{Error, OrRefuse, Result};
use askama::Template;
use axum::response::Response;
use civic::people::account::{AccountKind, parse_staff_user_name};
use civic::people::factor_rule::{SecondFactorPolicy, SecondFactorRequirement, can_see_personal_data};
use civic::people::standing::{Action, StaffRole};
use civic::record::AuditVerb;
use civic::token::StrEnum;
use store::people::{account, credential, factor_rule, term};
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write, redirect_see_other};

#[derive(Template)]
#[template(path = "people/sign_in/factor_rule.html")]
struct SecondFactorPolicyPage {
    layout: PageLayout,
    form: FormState,
    done: bool,
    state: String,
    choices: Vec<(String, String)>,
    /// The staff roles that can see personal data.
    posts: String,
    has_factor: bool,
    confirmed: bool,
    provider: String,
}

/// Whether the user is an officer of a county that has no second-factor policy yet.
pub async fn needs_second_factor_policy(ctx: &RequestContext) -> Result<bool> {
    let officer = ctx.principal().standings.iter().any(|one| ctx.is_allowed(Action::Operate, &[one.place]));
    Ok(officer && ctx.read_transaction(|tx| Ok(factor_rule::find_second_factor_policy(tx)?)).await?.is_none())
}

async fn build_second_factor_policy_page(
    ctx: &RequestContext,
    form: FormState,
) -> Result<Page<SecondFactorPolicyPage>> {
    let id = ctx.account()?;
    let (rule, held) = ctx
        .read_transaction(move |tx| Ok((factor_rule::find_second_factor_policy(tx)?, credential::list_active(tx, id)?)))
        .await?;
    let w = ctx.locale();
    let posts: Vec<String> =
        StaffRole::ALL.iter().filter(|role| can_see_personal_data(**role)).map(|role| w.enum_label(*role)).collect();
    let required = rule.as_ref().map_or(SecondFactorRequirement::Nobody, |rule| rule.required);
    Ok(Page(SecondFactorPolicyPage {
        layout: PageLayout::new(ctx),
        done: form.has_value("done", "1"),
        state: match &rule {
            Some(rule) => {
                w.t2("factor-rule-state", "who", w.enum_label(required), "day", w.format_full_day(&rule.since))
            }
            None => w.t("factor-rule-undecided"),
        },
        choices: SecondFactorRequirement::ALL.iter().map(|one| (one.as_str().to_owned(), w.enum_label(*one))).collect(),
        posts: posts.join(&w.t("comma")),
        has_factor: held.iter().any(|one| one.kind.is_second_factor()),
        confirmed: confirm::is_recently_reauthenticated(ctx),
        provider: match &ctx.app.setup().provider {
            None => w.t("provider-none"),
            Some(known) if known.amr.is_empty() && known.acr.is_empty() => {
                w.t1("factor-rule-provider", "name", provider::provider_display_name(known, &w))
            }
            Some(known) => w.t1("factor-rule-provider-counts", "name", provider::provider_display_name(known, &w)),
        },
        // Append the stored value as a default. A submitted value comes first and so takes precedence.
        form: form.with_value("required", required.as_str()).showing_content(&required),
    }))
}

/// Shows the county's second-factor policy. With `?login=`, redirects to the page for resetting that account's factors,
/// because an organisation's account appears in no staff list.
pub(super) async fn show_second_factor_policy(ctx: RequestContext, asked: FormState) -> Result<Response> {
    ctx.authorise_at_any_place()?;
    let mut form =
        FormState::empty(&ctx.app).with_value("done", asked.value("done")).with_value("login", asked.value("login"));
    if !asked.value("login").is_empty() {
        let login = parse_staff_user_name(asked.value("login")).unwrap_or_default();
        match ctx.read_transaction(move |tx| Ok(account::find_by_login(tx, &login)?)).await? {
            Some(found) if found.kind == AccountKind::Staff => {
                let id = found.id;
                let to = match ctx.read_transaction(move |tx| Ok(term::find_by_account(tx, id)?)).await? {
                    Some(its) => format!("/terms/{}/factors", its.id),
                    None => format!("/standings/account/{id}#factors"),
                };
                return Ok(redirect_see_other(&to));
            }
            _ => form.add_error("login", ctx.locale().t("factor-rule-unknown")),
        }
    }
    build_second_factor_policy_page(&ctx, form).await?.render_ok()
}

pub(super) async fn update_second_factor_policy(ctx: RequestContext, mut fields: FormState) -> Result<Response> {
    let role = ctx.authorise_at_any_place()?;
    let officer = ctx.account()?;
    let Some(required) = fields.parse_enum::<SecondFactorRequirement>("required", &ctx.locale()) else {
        return build_second_factor_policy_page(&ctx, fields).await?.render_unprocessable();
    };
    let shown = fields.read_shown();

    let written = async {
        factors::check_recently_reauthenticated(&ctx)?;
        idempotent_write(&ctx, role, &fields, move |uow| {
            let own = civic::people::credential::count_second_factors(&credential::list_active(uow.tx, officer)?);
            let stored = factor_rule::find_second_factor_policy(uow.tx)?;
            shown.check_content(&stored.as_ref().map_or(SecondFactorRequirement::Nobody, |rule| rule.required))?;

            match stored {
                Some(before) if before.required == required => {
                    return Err(Error::invalid("form-unchanged", Some("form")));
                }
                Some(before) => uow
                    .update(&before.change_requirement(required, own, uow.today).refuse()?, AuditVerb::Change)
                    .map(drop)?,
                None => {
                    let first = SecondFactorPolicy {
                        id: uow.new_id(),
                        required: SecondFactorRequirement::Nobody,
                        since: uow.today,
                        version: 1,
                    };
                    uow.insert(&first.change_requirement(required, own, uow.today).refuse()?, AuditVerb::Create)?;
                }
            }
            Ok::<_, Error>("/operator/factors?done=1".to_owned())
        })
        .await
    };
    let written = written.await;
    fields
        .respond_or_redisplay_form(written, "required", &ctx, |form| build_second_factor_policy_page(&ctx, form))
        .await
}
