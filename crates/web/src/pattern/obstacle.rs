//! Why a form or a button is missing. Pages print it in its place, so that nobody meets a silent dead end.

use super::head::Link;
use crate::PageLayout;
use askama::Template;
use civic::refusal::Refuse;

#[derive(Clone, Debug, Template)]
#[template(path = "pattern/obstacle.html")]
pub struct Obstacle {
    /// A sentence for each cause.
    pub reasons: Vec<String>,
    /// The page on which the reader gets further.
    pub way_on: Option<Link>,
}

impl PageLayout {
    /// Notes the rules' refusals of the form `step`. Without one, the form is open.
    #[must_use]
    pub fn barring<'r, R: Refuse + 'r>(self, step: &'static str, refusals: impl IntoIterator<Item = &'r R>) -> Self {
        let reasons: Vec<_> =
            refusals.into_iter().map(|refusal| self.w.refusal_message(refusal, &self.today)).collect();
        self.barring_with_reasons(step, reasons)
    }

    /// Like `barring`, for refusals that are worded already.
    #[must_use]
    pub fn barring_with_reasons(mut self, step: &'static str, reasons: impl IntoIterator<Item = String>) -> Self {
        let reasons: Vec<_> = reasons.into_iter().collect();
        if !reasons.is_empty() {
            self.obstacles.insert(step, Obstacle { reasons, way_on: None });
        }
        self
    }

    /// Names the way on for a form that is barred.
    #[must_use]
    pub fn leading_on(mut self, step: &str, href: String, label_key: &str) -> Self {
        if let Some(obstacle) = self.obstacles.get_mut(step) {
            obstacle.way_on = Some(Link::new(href, self.w.t(label_key)));
        }
        self
    }

    pub fn obstacle(&self, step: &str) -> Option<&Obstacle> {
        self.obstacles.get(step)
    }
}
