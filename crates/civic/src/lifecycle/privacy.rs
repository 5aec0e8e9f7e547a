//! Takes a household's affair out of public view. See `docs/reference/needs.md`.

use crate::decide::promise::Promise;
use crate::decide::promise::source::PromiseSource;
use crate::intake::need::{Comeback, Need, TriageDecision};
use crate::lifecycle::matter::Matter;
use crate::refusals;

refusals! {
    #[derive(Copy)]
    pub enum PrivacyRefusal {
        NotPublic => Conflict("refusal-matter-not-public"),
        /// Nobody raised it, or more people than one did.
        NotOneHousehold => Conflict("refusal-privacy-not-one-household"),
        /// It has a meeting, a resolution, money or something else with a public page of its own.
        CommonBusiness => Conflict("refusal-privacy-common-business"),
        /// Staff know the code of a need that they entered, and could hide their own broken promise with it.
        NotOwnSlip => Forbidden("refusal-privacy-not-own-slip"),
        /// The committee corrects only what staff entered, so that it cannot hide what a resident raised herself.
        RaisersChoice => Forbidden("refusal-privacy-raisers-choice"),
    }
}

impl Matter {
    /// Returns the matter without its public number, which is what every public query asks for. Its title goes too, so
    /// that a page which still finds the matter has nothing to tell.
    pub fn make_private(&self) -> Result<Self, PrivacyRefusal> {
        let number = self.number.clone().ok_or(PrivacyRefusal::NotPublic)?;

        Ok(Self {
            // Stored texts are Chinese, whatever language the reader has.
            title: Some(format!("不公开的事 {number}")),
            number: None,
            private_number: Some(number),
            beneficiaries: None,
            result_name: None,
            ..self.clone()
        })
    }
}

impl Need {
    /// The need of a matter that left public view. Its state and deadline stay.
    #[must_use]
    pub fn make_private(&self) -> Self {
        Self {
            sorting: Some(TriageDecision::Household),
            public_text: None,
            show_surname: false,
            comeback: self.comeback.map(|said| Comeback { concerns_neighbours: false, ..said }),
            ..self.clone()
        }
    }
}

impl Promise {
    /// An answer's promise bears its matter's title, and every promise is as public as its matter.
    #[must_use]
    pub fn follow_matter(&self, matter: &Matter) -> Self {
        let is_private = matter.private_number.is_some();
        let takes_title = self.source == PromiseSource::Answer || is_private || self.is_private;
        let what = matter.title.as_ref().filter(|_| takes_title).unwrap_or(&self.what).clone();

        // What staff noted in private was never meant for the public.
        if self.is_private && !is_private {
            return Self { what, is_private, note: None, photo: None, ..self.clone() };
        }
        Self { what, is_private, ..self.clone() }
    }
}
