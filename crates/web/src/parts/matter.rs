//! This module loads a matter or its timeline for a request, and parses the date fields of forms.

use crate::RequestContext;
use crate::parts::matrix_permissions::authorise_by_responsibility_role;
use app::decide::meeting::timeline::TimelineFormatContext;
use app::evaluate::MatterWithPlace;
use app::lifecycle::matter::page_data::{StageSelection, load_matter_page_data};
use app::lifecycle::matter::timeline::{MatterTimeline, build_timeline};
use app::{Error, Result};
use civic::lifecycle::code::PublicNumber;
use civic::people::standing::{StaffRole, Visibility};
use civic::time::Day;
use store::Tx;
use store::lifecycle::matter;
use store::people::place;

/// Loads the matter with this public number and authorises the route's action there.
pub async fn load_authorised_matter(
    ctx: &RequestContext,
    number: &str,
) -> Result<(MatterWithPlace, Option<StaffRole>)> {
    let number = PublicNumber::parse(number).map_err(|_| Error::NotFound)?;
    let read = move |tx: &mut Tx<'_>| {
        let matter = matter::get_by_number(tx, &number)?;
        let ancestors = place::ancestors(tx, matter.place)?;
        Ok::<_, Error>(MatterWithPlace { matter, ancestors })
    };
    let about = ctx.read_transaction(read).await?;
    let role = authorise_by_responsibility_role(
        ctx,
        about.matter.id.uuid(),
        &about.place_and_ancestor_ids(),
        Visibility::Public,
    )
    .await?;
    Ok((about, role))
}

/// Parses date fields of a form. Returns `None` and attaches an error to the field if one is invalid.
pub fn parse_date_fields<const N: usize>(
    form: &mut crate::FormState,
    names: [&'static str; N],
    w: &app::Locale,
) -> Option<[Day; N]> {
    let days = names.map(|name| form.parse_day(name, w));
    let found: Vec<Day> = days.into_iter().flatten().collect();
    found.try_into().ok()
}

/// Loads a public matter's timeline. For a merged matter, the inner `Err` holds the merge target's number.
pub async fn load_timeline(ctx: &RequestContext, number: &str) -> Result<std::result::Result<MatterTimeline, String>> {
    let loaded = match load_matter_page_data(&ctx.app, ctx.county.id, number, StageSelection::All).await? {
        Ok(loaded) => loaded,
        Err((_, survivor)) => {
            ctx.authorise(&[], Visibility::Public)?;
            return Ok(Err(survivor.number.ok_or(Error::NotFound)?.to_string()));
        }
    };
    let path: Vec<_> = loaded.ancestors.iter().map(|p| p.id).collect();
    ctx.authorise(&path, Visibility::Public)?;
    let (w, rules) = (ctx.locale(), ctx.app.rules(ctx.county.id).await?);
    Ok(Ok(build_timeline(loaded, TimelineFormatContext { w: &w, rules: &rules, today: ctx.today, zone: &ctx.zone })))
}
