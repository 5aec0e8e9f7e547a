//! How a retirement notice (shutdown of a feature or of the installation) affects the site: a banner on every page, and
//! disabled creation forms.

use super::request_context::RequestContext;
use app::{OrRefuse, Result};
use civic::retirement::{RetirableFeature, check_not_retired};

/// The routes that create something new, each with the feature whose retirement disables it. Every other route stays
/// open.
pub const RETIRABLE_CREATION_ROUTES: &[(&str, RetirableFeature)] = &[
    ("/m/{number}/poll", RetirableFeature::Poll),
    ("/m/{number}/conversation", RetirableFeature::Conversation),
    ("/m/{number}/panel", RetirableFeature::Panel),
    ("/f/{number}/roster", RetirableFeature::Roster),
    ("/rosters/{id}/slots", RetirableFeature::Roster),
    ("/projects/{id}/roster", RetirableFeature::Roster),
    ("/f/{number}/bookable", RetirableFeature::Installation),
    (HONOUR_ROUTE, RetirableFeature::Honour),
    ("/bases/new", RetirableFeature::PracticeBase),
    ("/programmes/new", RetirableFeature::Programme),
    ("/programmes/{id}/join", RetirableFeature::Programme),
    ("/programmes/{id}/tasks/import", RetirableFeature::Programme),
    ("/programmes/{id}/task", RetirableFeature::Programme),
    ("/meetings/new", RetirableFeature::Installation),
    ("/m/{number}/topic", RetirableFeature::Installation),
    ("/m/{number}/project", RetirableFeature::Installation),
    ("/talks/{id}/doorstep", RetirableFeature::Installation),
    ("/m/{number}/job", RetirableFeature::Installation),
    ("/m/{number}/survey", RetirableFeature::Installation),
    ("/surveys/new", RetirableFeature::Installation),
    ("/p/{code}/facility", RetirableFeature::Installation),
    ("/p/{code}/cashbook", RetirableFeature::Installation),
    ("/p/{code}/start", RetirableFeature::Installation),
    ("/f/{number}/convention", RetirableFeature::Installation),
    ("/announcements/new", RetirableFeature::Installation),
    ("/organisations/import", RetirableFeature::Installation),
    ("/offers/want", RetirableFeature::Installation),
    ("/organisations/new", RetirableFeature::Installation),
    ("/organisations/{id}/activity", RetirableFeature::Installation),
    ("/roll/import", RetirableFeature::Installation),
    ("/roll/import/take", RetirableFeature::Installation),
];

/// The honour page stays readable after retirement, because the committee uses it to remove an honour for a person who
/// has no phone.
const HONOUR_ROUTE: &str = "/m/{number}/honour";

/// Returns the feature whose retirement disables this route, if any.
pub(super) fn retirable_feature_for_route(route: &str, writes: bool) -> Option<RetirableFeature> {
    RETIRABLE_CREATION_ROUTES
        .iter()
        .find(|(path, _)| *path == route && (writes || route != HONOUR_ROUTE))
        .map(|(_, function)| *function)
}

/// Refuses the request if the feature is retired. Queries the database, so that all server processes agree.
pub(super) async fn refuse_if_feature_retired(ctx: &RequestContext, function: RetirableFeature) -> Result<()> {
    let standing = ctx.read_transaction(|tx| Ok(store::retirement::list_active(tx)?)).await?;
    check_not_retired(function, &standing, ctx.today).refuse()
}

/// Whether a URL, with or without a query, matches a route pattern.
pub fn matches_route(route: &str, address: &str) -> bool {
    let path = address.split(['?', '#']).next().unwrap_or_default();
    route.split('/').count() == path.split('/').count()
        && route.split('/').zip(path.split('/')).all(|(part, own)| part.starts_with('{') || part == own)
}

impl RequestContext {
    /// Whether the feature still allows creating something new. Use it to show or hide a button, not for access
    /// control.
    pub fn is_feature_active(&self, function: RetirableFeature) -> bool {
        check_not_retired(function, &self.notices, self.today).is_ok()
    }

    /// Whether a link leads to a page that is not disabled by a retirement notice.
    pub fn is_link_target_active(&self, href: &str) -> bool {
        if self.notices.is_empty() {
            return true;
        }
        let route = RETIRABLE_CREATION_ROUTES.iter().find(|(route, _)| matches_route(route, href));
        route
            .and_then(|(route, _)| retirable_feature_for_route(route, false))
            .is_none_or(|function| self.is_feature_active(function))
    }

    /// The shutdown banner shown on every page: during the notice period for a single feature, and permanently for the
    /// whole installation.
    pub(super) fn retirement_banner(&self) -> Option<String> {
        let lines: Vec<String> = self
            .notices
            .iter()
            .filter(|one| one.function == RetirableFeature::Installation || !one.is_in_effect(self.today))
            .map(|one| crate::parts::retirement::format_retirement_headline(one, &self.locale(), self.today))
            .collect();
        (!lines.is_empty()).then(|| lines.join(" "))
    }
}
