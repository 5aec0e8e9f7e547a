//! Supervision's one page for a small job. Each signature is a form of its own, sent to the route of what it signs.

use super::detail::{BillAttachmentView, BillDetail};
use crate::bill::page::sign_route_and_button_key;
use app::Result;
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::build::acceptance::AcceptanceVerdict;
use civic::build::doorstep::DoorstepStep;
use civic::steps::Steps;

use civic::cash::bill::{BillState, SignerRole};
use civic::rules::Rules;
use civic::stage::MatterProgress;
use store::Tx;
use store::build::{acceptance, final_account};
use store::cash::{bill, cashbook};
use web::parts::final_account::summarise_final_account;
use web::parts::job_result::describe_sums;
use web::parts::matter::load_authorised_matter;
use web::parts::photo_pair::load_photo_pairs;
use web::parts::promise::settle::{OtherPromises, describe_other_promises};
use web::{FormState, Page, PageLayout, RequestContext};

#[derive(Default)]
struct CheckView {
    heading: String,
    lines: Vec<String>,
    warnings: Vec<String>,
    papers: Vec<BillAttachmentView>,
    /// The thing's own page, on which it can be refused.
    href: String,
    /// Where the signature goes, if it is this reader's turn.
    action: Option<String>,
    hidden: Option<(&'static str, String)>,
    button: &'static str,
    /// The promises that this signature settles.
    others: OtherPromises,
}

#[derive(Template)]
#[template(path = "cash/job_check.html")]
struct JobCheckPage {
    layout: PageLayout,
    form: FormState,
    number: String,
    pictures: String,
    checks: Vec<CheckView>,
}

impl JobCheckPage {
    fn has_turn(&self) -> bool {
        self.checks.iter().any(|one| one.action.is_some())
    }
}

fn list_work_checks(tx: &mut Tx<'_>, ctx: &RequestContext, progress: &MatterProgress) -> Result<Vec<CheckView>> {
    let w = ctx.locale();
    let mut checks = Vec::new();

    for job in &progress.jobs {
        let href = format!("/doorstep/{}", job.id);
        let sums = describe_sums(job.estimate, job.cost, &w);

        let bills = bill::list_by_job_or_work_order(tx, job.id.uuid())?;
        let owes_bill = cashbook::find_serving(tx, job)?.is_some_and(|book| job.owes_bill(&bills, &book));

        checks.push(CheckView {
            heading: job.title.clone(),
            lines: [w.enum_label(job.state), w.join_list(&[&job.doer, &sums])]
                .into_iter()
                .chain(match job.talk {
                    Some(talk) => store::build::doorstep::list_agreed_notes(tx, talk)?
                        .iter()
                        .map(|text| w.t1("job-check-heard", "text", text))
                        .collect(),
                    None => vec![w.t("doorstep-by-committees")],
                })
                .chain(job.note.clone())
                .collect(),
            action: job.allows(DoorstepStep::Inspect).then(|| format!("{href}/look")),
            hidden: Some(("verdict", "agree".to_owned())),
            button: "doorstep-in-order",
            warnings: owes_bill.then(|| w.t("job-unbilled")).into_iter().collect(),
            others: describe_other_promises(&progress.promises, &w),
            href,
            ..CheckView::default()
        });
    }

    for project in &progress.projects {
        let Some(one) = acceptance::list_by_project(tx, project.id)?.pop() else { continue };
        let is_plain =
            one.verdict == AcceptanceVerdict::Pass && one.check_second_person_may_review(ctx.account().ok()).is_ok();
        checks.push(CheckView {
            heading: w.t("noun-acceptance"),
            lines: vec![
                w.join_list(&[&w.enum_label(one.verdict), &w.enum_label(one.state)]),
                describe_sums(one.planned_cost(), Some(one.actual_cost()), &w),
                one.quality.clone(),
                w.t1("job-check-members", "who", &one.members),
            ],
            href: format!("/projects/{}/acceptance", project.id),
            action: is_plain.then(|| format!("/acceptances/{}/confirm", one.id)),
            button: "acceptance-confirm",
            others: describe_other_promises(&progress.promises, &w),
            ..CheckView::default()
        });
    }
    Ok(checks)
}

fn list_money_checks(
    tx: &mut Tx<'_>,
    ctx: &RequestContext,
    rules: &Rules,
    progress: &MatterProgress,
) -> Result<Vec<CheckView>> {
    let w = ctx.locale();
    let mut checks = Vec::new();

    for one in bill::list_by_works(tx, &progress.jobs, &progress.projects)?
        .iter()
        .filter(|one| one.state != BillState::Withdrawn)
    {
        let detail = BillDetail::load_by_id(tx, rules, one.id, ctx.today)?;
        let signer = bill::load_signer(tx, ctx.account()?, one.place, ctx.today)?;
        let payees = if one.says.payees.is_empty() { &one.says.payee } else { &one.says.payees };
        let day = w.format_day(&one.says.dated, &ctx.today);
        let href = app::cash::bill::bill_url(one.id);

        checks.push(CheckView {
            heading: w.t1("job-check-bill", "money", w.format_money(&one.paid_or_requested_amount())),
            lines: vec![
                web::parts::bill::state_label(&w, one),
                one.says.purpose.clone(),
                w.t3("bill-queued", "payee", payees, "day", day, "handler", &one.handler.name),
            ],
            warnings: detail.warnings(&w, true, ctx.today),
            papers: detail.attachment_views(&w),
            action: one.check_signer_may_sign(SignerRole::Checker, &signer).ok().map(|()| format!("{href}/check")),
            hidden: Some((web::SHOWN_FIELD, web::encode_shown_content(&detail.bill.revision_number()))),
            button: sign_route_and_button_key(SignerRole::Checker).1,
            href,
            ..CheckView::default()
        });
    }

    for project in &progress.projects {
        let Some(one) = progress.accounts.iter().rfind(|one| one.project == project.id) else { continue };
        let gaps = final_account::list_mismatches_with_books(tx, one, project)?;
        checks.push(CheckView {
            heading: w.t("noun-final_account"),
            lines: [w.enum_label(one.state), summarise_final_account(one, &w)]
                .into_iter()
                .chain(one.rest_use.clone())
                .collect(),
            warnings: gaps.iter().map(|gap| w.refusal_message(gap, &ctx.today)).collect(),
            href: format!("/projects/{}/account", project.id),
            action: (one.check_reviewable_by(ctx.account()?).is_ok() && gaps.is_empty())
                .then(|| format!("/final-accounts/{}/check", one.id)),
            button: "final-account-check",
            ..CheckView::default()
        });
    }
    Ok(checks)
}

pub(super) async fn show_job_checks(ctx: RequestContext, Path(number): Path<String>) -> Result<Response> {
    let (about, _) = load_authorised_matter(&ctx, &number).await?;
    let rules = ctx.app.rules(ctx.county.id).await?;
    let reader = ctx.clone();

    let page = ctx.read_transaction(move |tx| {
        let w = reader.locale();
        let progress = store::effect::load_matter_progress(tx, about.matter.id)?;
        let mut checks = list_work_checks(tx, &reader, &progress)?;
        checks.extend(list_money_checks(tx, &reader, &rules, &progress)?);

        let keepers = store::manage::keeper::Keepers::load(tx, &progress.facilities)?;
        checks.extend(progress.facilities.iter().map(|one| CheckView {
            heading: w.t("job-keeper"),
            lines: vec![app::manage::keeper::format_keeper(&keepers, one, reader.today, &w)],
            href: format!("/f/{}", one.number),
            ..CheckView::default()
        }));

        let pair = load_photo_pairs(tx, std::slice::from_ref(&about.matter))?.pop();
        Ok(JobCheckPage {
            layout: PageLayout::for_place(&reader, &about.ancestors).with_matter(&about.matter),
            form: FormState::empty(&reader.app),
            number: about.number(),
            pictures: pair.map(|pair| pair.render_html(&w, reader.today)).transpose()?.unwrap_or_default(),
            checks,
        })
    });
    Page(page.await?).render_ok()
}
