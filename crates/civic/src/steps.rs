//! The steps that a thing allows now. Its rules, its buttons and its tasks all ask here.

use crate::people::standing::Action;

pub trait Steps {
    type Step: Copy + 'static;

    /// Each step, with the permission that it needs.
    const STEPS: &'static [(Self::Step, Action)];

    /// Whether some input would get the step through.
    fn allows(&self, step: Self::Step) -> bool;

    /// Returns the value paired with the first allowed step, such as its task kind.
    fn find_first_allowed<T>(&self, choices: impl IntoIterator<Item = (Self::Step, T)>) -> Option<T> {
        choices.into_iter().find(|(step, _)| self.allows(*step)).map(|(_, beside)| beside)
    }

    /// The steps of somebody with the permissions `may`.
    fn list_steps(&self, may: impl Fn(Action) -> bool) -> Vec<Self::Step> {
        Self::STEPS.iter().filter(|(step, action)| may(*action) && self.allows(*step)).map(|(step, _)| *step).collect()
    }
}

/// Defines the enum of a noun's steps and implements [`Steps`]. A row reads `Step: Permission => condition`.
///
/// The `else` line adds `check_step`, which refuses a step that the table does not allow.
#[macro_export]
macro_rules! steps {
    (
        impl Steps for $noun:ty as $steps:ident, |$it:ident| {
            $($(#[$meta:meta])* $step:ident: $action:ident => $allowed:expr,)*
        }
        $(else $refusal:ident::$variant:ident $({ $($field:ident: $value:expr),* })?)?
    ) => {
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum $steps {
            $($(#[$meta])* $step,)*
        }

        impl $crate::steps::Steps for $noun {
            type Step = $steps;

            const STEPS: &'static [($steps, $crate::people::standing::Action)] =
                &[$(($steps::$step, $crate::people::standing::Action::$action),)*];

            fn allows(&self, step: $steps) -> bool {
                let $it = self;
                match step {
                    $($steps::$step => $allowed,)*
                }
            }
        }

        $(impl $noun {
            pub fn check_step(&self, step: $steps) -> Result<(), $refusal> {
                let $it = self;
                if $crate::steps::Steps::allows($it, step) { Ok(()) } else { Err($refusal::$variant $({ $($field: $value),* })?) }
            }
        })?
    };
}
