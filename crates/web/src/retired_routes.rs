//! How a retirement notice (shutdown of a feature or of the installation) affects the site: a banner on every page, and
//! disabled creation forms.

use super::request_context::RequestContext;
use super::{Mark, RouteProperties};
use app::{OrRefuse, Result};
use civic::retirement::{RetirableFeature, check_not_retired};

impl RouteProperties {
    /// The feature whose retirement closes the page, or the form that is sent to it.
    pub(super) fn find_retirement(&self, writes: bool) -> Option<RetirableFeature> {
        self.retires_with.filter(|_| writes || !self.has(Mark::OutlivesRetirement))
    }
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
        let pages = self.routes.properties.iter().filter_map(|(route, own)| Some((route, own.find_retirement(false)?)));
        pages.filter(|(route, _)| matches_route(route, href)).all(|(_, function)| self.is_feature_active(function))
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
