//! What several pages need about organisations: the path of their work list, and form fields that name them.

use crate::{FormState, Mark, PageLayout, RequestContext};
use app::people::name_office;
use app::{Locale, Result};
use civic::id::OrganisationId;
use store::people::responsibility;

pub const WORK_LIST_PATH: &str = "/work/organisation";

/// Loads the names that a "who does it" field suggests: the register around the user's post, or the user's own organisation.
pub(crate) async fn load_register_names(ctx: &RequestContext) -> Result<Option<Vec<String>>> {
    let Some(signed) = &ctx.signed else { return Ok(None) };
    if !ctx.is_marked(Mark::AsksForDoer) {
        return Ok(None);
    }
    let Some(at) = signed.standings.first().map(|post| post.place) else {
        return Ok(Some(signed.organisation.iter().map(|own| own.name.clone()).collect()));
    };
    let register = ctx.read_transaction(move |tx| Ok(responsibility::list_register_at(tx, at)?)).await?;
    Ok(Some([name_office(&ctx.locale())].into_iter().chain(register.into_iter().map(|one| one.name)).collect()))
}

impl PageLayout {
    /// The options of `field::doer`.
    pub fn list_doer_options(&self, chosen: &str) -> Vec<(String, String)> {
        let mut names =
            self.register_names.clone().filter(|names| !names.is_empty()).unwrap_or_else(|| vec![name_office(&self.w)]);
        if !chosen.is_empty() && names.iter().all(|name| name != chosen) {
            names.push(chosen.to_owned());
        }

        [(String::new(), self.t("bill-choose"))]
            .into_iter()
            .chain(names.into_iter().map(|name| (name.clone(), name)))
            .collect()
    }
}

/// Refuses a name that `field::doer` did not offer.
pub fn check_doer_is_offered(ctx: &RequestContext, form: &mut FormState, field: &str) {
    let chosen = form.value(field);

    if !chosen.is_empty() && !ctx.register_names.iter().flatten().any(|name| name == chosen) {
        form.add_error(field, ctx.locale().t("field-choose"));
    }
}

/// Parses tick boxes of organisations. A value that comes twice or is not among `options` is an error.
pub fn parse_ticked_organisations(
    form: &mut FormState,
    name: &str,
    options: &[(String, String)],
    w: &Locale,
) -> Vec<OrganisationId> {
    let ticked: Vec<_> = options
        .iter()
        .filter(|(id, _)| form.has_value(name, id))
        .filter_map(|(id, _)| OrganisationId::parse(id))
        .collect();
    if ticked.len() != form.all_values(name).count() {
        form.add_error(name, w.t("organisation-not-offered"));
    }
    ticked
}
