//! Loads the current user's personal data and removes what this sign-in must not see.

use crate::moderation::{MentionView, list_mentions};
use app::Result;
use civic::people::account::Account;
use civic::people::place::format_full_place_name;
use civic::people::quiet_hours::QuietHours;
use civic::time::Day;
use store::people::{place, quiet_hours};
use store::persons::{PersonalDataRows, distinct_data_kinds};
use web::RequestContext;
use web::parts::own_data::{current_account_and_resident, load_own_visible_rows};

/// All personal data shown on the "my data" page and in its export.
pub(super) struct OwnPersonalData {
    pub account: Account,
    pub quiet_hours: QuietHours,
    pub memberships: Vec<MembershipView>,
    pub named: Vec<MentionView>,
    pub rows: PersonalDataRows,
}

pub(super) struct MembershipView {
    pub kind: String,
    pub place: String,
    pub household: Option<String>,
    pub from: Day,
    pub until: Option<Day>,
}

pub(super) async fn load_own_data(ctx: &RequestContext) -> Result<OwnPersonalData> {
    let (id, who) = current_account_and_resident(ctx)?;
    let (w, own) = (ctx.locale(), ctx.clone());
    ctx.read_transaction(move |tx| {
        let kinds = distinct_data_kinds();
        // A dry run would end at the resident's row.
        who.map(|who| tx.get(who)).transpose()?;
        tx.cache_empty_results(|tx| {
            PersonalDataRows::load_separate_lists(tx, &kinds, id, who)?;
            quiet_hours::get(tx, id)?;
            who.map(|who| list_mentions(tx, who)).transpose()
        })?;
        let rows = load_own_visible_rows(tx, &own, &kinds)?;
        let mut memberships = Vec::new();
        for one in &rows.memberships {
            let ancestors = place::ancestors(tx, one.place)?;
            memberships.push(MembershipView {
                kind: w.enum_label(one.kind),
                place: format_full_place_name(&ancestors),
                household: one.household.map(|h| tx.get(h)).transpose()?.map(|h| h.label),
                from: one.from,
                until: one.until,
            });
        }

        let named = who.map(|who| list_mentions(tx, who)).transpose()?.unwrap_or_default();
        Ok(OwnPersonalData { account: tx.get(id)?, quiet_hours: quiet_hours::get(tx, id)?, memberships, named, rows })
    })
    .await
}
