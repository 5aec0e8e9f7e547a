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

/// Declares a noun's table of steps. A row names steps with their permissions, and then each obstacle with its refusal.
/// A row that `needs` another step has that step's obstacles too, after its own.
///
/// It makes the enum of the steps, `Steps` for pages and tasks, and `check_step` for the rules. They belong to the noun,
/// or to a view of it where the steps depend on more than its row: `for PollOnDay = Poll::on(poll, today: Day)`.
#[macro_export]
macro_rules! steps {
    ($steps:ident for $noun:ident($it:ident) -> $refusal:ident; $($rows:tt)+) => {
        $crate::steps!(@table $steps, $noun, $refusal, $it => $($rows)+);
    };
    ($steps:ident for $view:ident = $noun:ident::$make:ident($it:ident, $($known:ident: $kind:ty),+) -> $refusal:ident; $($rows:tt)+) => {
        #[derive(Clone, Copy, Debug)]
        pub struct $view<'a> {
            $it: &'a $noun,
            $($known: $kind,)+
        }

        impl $noun {
            pub const fn $make(&self, $($known: $kind),+) -> $view<'_> {
                $view { $it: self, $($known),+ }
            }
        }

        $crate::steps!(@table $steps, $view<'_>, $refusal, &$view { $it, $($known),+ } => $($rows)+);
    };
    (@table $steps:ident, $owner:ty, $refusal:ident, $parts:pat => $(
        $($step:ident($action:ident))|+ $(needs $other:ident)?:
            $(if $obstacle:expr => $why:ident $({ $($values:tt)* })? $(($inner:expr))?),+;
    )+) => {
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum $steps {
            $($($step,)+)+
        }

        impl $owner {
            pub fn check_step(&self, step: $steps) -> ::std::result::Result<(), $refusal> {
                let $parts = self;

                match step {
                    $($($steps::$step)|+ => {
                        $(if $obstacle {
                            return Err($refusal::$why $({ $($values)* })? $(($inner))?);
                        })+
                        $(self.check_step($steps::$other)?;)?
                    })+
                }
                Ok(())
            }
        }

        impl $crate::steps::Steps for $owner {
            type Step = $steps;

            const STEPS: &'static [($steps, $crate::people::standing::Action)] =
                &[$($(($steps::$step, $crate::people::standing::Action::$action),)+)+];

            fn allows(&self, step: $steps) -> bool {
                self.check_step(step).is_ok()
            }
        }
    };
}
