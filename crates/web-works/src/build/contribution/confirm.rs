//! The second person's confirmation of gifts: one on its own page, or a ticked list.

use super::labels::{describe_contributed_item, format_amount, staff_giver_label};
use super::manage::{apply_transition, build_pending_page};
use crate::build::project::load_authorised_project;
use app::{Error, Locale, OrRefuse, Result};
use axum::extract::Path;
use axum::response::Response;
use civic::build::contribution::{Contribution, ContributionConfirmer, ContributionStep};
use civic::id::{AccountId, ContributionId, HouseholdId, ResidentId};
use civic::record::AuditVerb;
use civic::steps::Steps;
use civic::time::Day;
use std::collections::BTreeSet;
use store::build::contribution::ContributionWithDonorName;
use store::cash::follow;
use store::lifecycle::matter;
use store::people::{account, membership, resident};
use store::{Tx, UnitOfWork};
use web::{FormState, RequestContext, idempotent_write};

/// The residents and households that an account belongs to, used to stop people from confirming their own gifts. A
/// staff account is not linked to the resident register, so any resident of the same name in its village is assumed to
/// be that person; at worst somebody else has to confirm.
pub(super) fn load_user_residents_and_households(
    tx: &mut Tx<'_>,
    id: AccountId,
    today: Day,
) -> Result<(Vec<ResidentId>, Vec<HouseholdId>)> {
    let mut residents: Vec<ResidentId> = account::list_links_by_account(tx, id)?
        .iter()
        .filter(|link| link.is_valid_on(today))
        .map(|link| link.resident)
        .collect();
    let one = tx.get(id)?;
    if let (Some(name), (_, Some(village))) = (&one.name, matter::get_township_and_village(tx, one.place)?) {
        residents.extend(resident::list_ids_by_name(tx, village, today, name)?);
    }
    let mut households = Vec::new();
    for one in &residents {
        households.extend(membership::list_by_resident(tx, *one)?.iter().filter_map(|one| one.household));
    }
    Ok((residents, households))
}

/// The gifts among `pending` that this account may confirm, as the boxes of the list.
pub(super) fn list_confirmable_gifts(
    tx: &mut Tx<'_>,
    pending: &[ContributionWithDonorName],
    reader: AccountId,
    w: &Locale,
    today: Day,
) -> Result<Vec<(String, String)>> {
    let (residents, households) = load_user_residents_and_households(tx, reader, today)?;
    let is_confirmable = |gift: &Contribution| {
        gift.allows(ContributionStep::Confirm) && gift.check_second_person(reader, &residents, &households).is_ok()
    };

    let describe = |shown: &ContributionWithDonorName| {
        let gift = &shown.contribution;
        let parts = [
            staff_giver_label(shown, w),
            describe_contributed_item(&gift.contributed, w),
            format_amount(&gift.contributed, w),
            gift.given_on.map(|day| w.format_day(&day, &today)).unwrap_or_default(),
            gift.receipt.as_ref().map(|number| w.t1("ledger-receipt-n", "n", number)).unwrap_or_default(),
            gift.account.as_ref().map(|(_, name)| name.clone()).unwrap_or_default(),
        ];
        (gift.id.to_string(), w.join_list(&parts.each_ref().map(String::as_str)))
    };
    Ok(pending.iter().filter(|shown| is_confirmable(&shown.contribution)).map(describe).collect())
}

fn confirm_and_book(uow: &mut UnitOfWork<'_, '_>, gift: &Contribution) -> Result<Contribution> {
    let (account, role) = uow.actor.account.zip(uow.actor.role).ok_or(Error::Forbidden)?;
    let (residents, households) = load_user_residents_and_households(uow.tx, account, uow.today)?;
    let second = ContributionConfirmer { account, role, residents: &residents, households: &households };

    let confirmed = gift.confirm(&second, uow.today).refuse()?;
    follow::book_gift(uow, &confirmed)?.refuse()?;
    Ok(confirmed)
}

pub(super) async fn confirm_contribution(
    ctx: RequestContext,
    Path(id): Path<String>,
    form: FormState,
) -> Result<Response> {
    apply_transition(&ctx, &id, form, AuditVerb::Confirm, "confirm", confirm_and_book).await
}

/// Confirms all ticked gifts, or none.
pub(super) async fn confirm_ticked_gifts(
    ctx: RequestContext,
    Path(id): Path<String>,
    mut form: FormState,
) -> Result<Response> {
    let (loaded, role) = load_authorised_project(&ctx, &id).await?;
    let (project, matter) = (loaded.project.id, loaded.project.matter);
    let ticked: BTreeSet<_> = form.all_values("gift").filter_map(ContributionId::parse).collect();
    if ticked.is_empty() {
        form.add_error("gift", ctx.locale().t("field-choose"));
        return build_pending_page(&ctx, &loaded, form).await?.render_unprocessable();
    }

    let written = idempotent_write(&ctx, role, &form, move |uow| {
        for id in &ticked {
            let gift = uow.tx.find(*id)?.filter(|gift| gift.project == project).ok_or(Error::Changed(Vec::new()))?;
            let confirmed = confirm_and_book(uow, &gift)?;
            uow.update(&confirmed, AuditVerb::Confirm)?;
        }

        uow.touch_matter_last_activity(matter)?;
        Ok(format!("/projects/{project}/gifts?done=1"))
    })
    .await;
    form.respond_or_redisplay_form(written, "gift", &ctx, |form| build_pending_page(&ctx, &loaded, form)).await
}
