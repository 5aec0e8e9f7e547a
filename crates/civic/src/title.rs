//! A title together with its ground, so that no page prints the one without the other.

use crate::build::project::Project;
use crate::cash::levy::Levy;
use crate::decide::promise::source::PromiseSource;
use crate::decide::promise::{Promise, PromiseState};
use crate::decide::resolution::Resolution;
use crate::ground::Ground;
use crate::lifecycle::matter::Matter;
use crate::lifecycle::result::{MatterResult, Outcome};

/// It has no `Display`: `Locale::format_title` prints it, and adds a ground that has fallen.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Title {
    /// For form fields, released JSON, and rows of files that have a column for the state.
    pub bare: String,
    pub ground: Ground,
}

impl Title {
    pub fn new(bare: impl Into<String>, ground: Ground) -> Self {
        Self { bare: bare.into(), ground }
    }

    /// For a thing that rests on no resolution, such as a facility.
    pub fn without_ground(bare: impl Into<String>) -> Self {
        Self::new(bare, Ground::Holds)
    }
}

pub trait Titled {
    fn to_title(&self) -> Title;
}

impl<T: Titled> Titled for &T {
    fn to_title(&self) -> Title {
        T::to_title(self)
    }
}

impl Titled for Title {
    fn to_title(&self) -> Title {
        self.clone()
    }
}

impl Titled for Project {
    fn to_title(&self) -> Title {
        Title::new(&self.plan.bare_title, self.ground)
    }
}

impl Titled for MatterResult {
    /// A failure says so by itself.
    fn to_title(&self) -> Title {
        Title::new(self.name(), if self.outcome == Outcome::Done { self.matter.ground } else { Ground::Holds })
    }
}

impl Titled for Levy {
    fn to_title(&self) -> Title {
        Title::new(&self.plan.bare_title, self.ground)
    }
}

impl Titled for Resolution {
    fn to_title(&self) -> Title {
        Title::new(&self.bare_text, self.ground)
    }
}

/// Only where the matter itself is meant. Above a new resolution, its ground would be read as that resolution's.
impl Titled for Matter {
    fn to_title(&self) -> Title {
        Title::new(self.title.clone().unwrap_or_default(), self.ground)
    }
}

impl Promise {
    pub fn to_whole_title(&self) -> Title {
        Title { bare: self.what.clone(), ..self.to_title() }
    }
}

/// A resolution's promise repeats its words.
impl Titled for Promise {
    fn to_title(&self) -> Title {
        let ground = match self.source {
            PromiseSource::Resolution(_) if self.state == PromiseState::Void => Ground::Overturned,
            _ if self.has_ended_with_works() => Ground::Stopped,
            _ => Ground::Holds,
        };
        Title::new(self.title(), ground)
    }
}
