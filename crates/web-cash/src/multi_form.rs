//! The state of a page with several forms, which the field `step` tells apart.

use web::{FormState, RequestContext};

/// The state of a page that has several forms. Each form sends its name in the field `step`, so that only the submitted
/// form is shown again with its input and errors.
pub struct MultiFormState {
    pub sent: FormState,
    pub fresh: FormState,
}

impl MultiFormState {
    pub fn new(ctx: &RequestContext, sent: FormState) -> Self {
        Self { sent, fresh: FormState::empty(&ctx.app).with_value("day", ctx.today.to_string()) }
    }

    /// Preselects a field's option if there is only one.
    pub fn preselect_only_option(mut self, field: &str, options: &[(String, String)]) -> Self {
        if let [(only, _)] = options {
            self.fresh = self.fresh.with_value(field, only.as_str());
        }
        self
    }

    pub fn submitted_step(&self) -> &str {
        self.sent.value("step")
    }

    pub fn form_state_for_step(&self, step: impl AsRef<str>) -> &FormState {
        if self.submitted_step() == step.as_ref() { &self.sent } else { &self.fresh }
    }

    pub fn showing_content(self, content: &impl std::fmt::Debug) -> Self {
        Self { sent: self.sent.showing_content(content), fresh: self.fresh.showing_content(content) }
    }
}
