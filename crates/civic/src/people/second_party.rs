//! Who checks a village's committee: somebody outside it who gains nothing, and the next level up when nobody is left.

use super::presence::Presence;
use super::standing::{Action, Appointment, StaffRole};
use crate::id::AccountId;
use crate::wait::{PendingTask, PendingTaskAddressee, PendingTaskKind, PendingTaskVisibility, Waits};

/// How long the county's desk shows the answer that two namesakes are different people.
const NAMESAKE_NOTICE_DAYS: i32 = 30;

/// From the nearest upwards.
const CHECKING_POSTS: [StaffRole; 3] = [StaffRole::Supervision, StaffRole::Township, StaffRole::County];

impl Presence {
    /// Names the first post from `nearest` upwards with a holder who may check an act. `has_stake` says whether somebody
    /// took part in the act or gains by it.
    pub fn name_second_party<E>(
        &self,
        nearest: StaffRole,
        mut has_stake: impl FnMut(AccountId) -> Result<bool, E>,
    ) -> Result<Option<StaffRole>, E> {
        for post in CHECKING_POSTS.into_iter().skip_while(|post| *post != nearest) {
            for account in self.list_accounts(post) {
                let is_insider = self.list_accounts(StaffRole::Committee).any(|member| member == account);

                if !is_insider && !has_stake(account)? {
                    return Ok(Some(post));
                }
            }
        }
        Ok(None)
    }

    pub fn list_accounts(&self, post: StaffRole) -> impl Iterator<Item = AccountId> {
        self.0.iter().filter(move |held| held.is_current && held.role == post).map(|held| held.account)
    }
}

/// Nobody checks an act in which she took part, whichever posts she holds. `actors` has `None` for an erased account.
pub fn took_part(checker: impl Into<Option<AccountId>>, actors: impl IntoIterator<Item = Option<AccountId>>) -> bool {
    let checker = checker.into();
    checker.is_some() && actors.into_iter().any(|actor| actor == checker)
}

impl StaffRole {
    /// Whether a member of a committee loses this post in her own village, for a route with this action. She keeps the
    /// county's for running the program, because one village may do that alone.
    pub const fn is_void_for_insider(self, action: Action) -> bool {
        match self {
            Self::Supervision | Self::Township => true,
            Self::County => matches!(action, Action::OverseeCash | Action::SettleDispute | Action::ConfirmDeparture),
            _ => false,
        }
    }
}

crate::refusals! {
    pub enum NamesakeRefusal {
        Unanswered { holders: String } => Invalid("refusal-namesake-unanswered").field("same_person").values(holders),
        Several => Invalid("refusal-namesake-several").field("same_person"),
    }
}

/// An appointment with its holder's name, which a closed account lacks.
#[derive(Clone, Copy)]
pub struct NamedAppointment<'a> {
    pub post: &'a Appointment,
    pub name: Option<&'a str>,
}

impl NamedAppointment<'_> {
    /// Whether one person holds both, against the law. Namesakes count as one until an office has said otherwise.
    pub fn conflicts_with(self, other: Self) -> bool {
        let is_answered = self.post.namesake_on.or(other.post.namesake_on).is_some();
        let is_same_name = self.name.is_some() && self.name == other.name;

        self.post.excludes(other.post) && (self.post.account == other.post.account || (is_same_name && !is_answered))
    }
}

impl Appointment {
    /// Whether no person may hold both.
    pub fn excludes(&self, other: &Self) -> bool {
        let roles = [self.role, other.role];
        roles.contains(&StaffRole::Committee) && roles.contains(&StaffRole::Supervision) && self.overlaps(other)
    }
}

impl Waits for Appointment {
    /// For a supervisor: the seats on the committee that conflict with her post.
    type Known = Vec<Self>;

    fn waits(&self, seats: &Vec<Self>) -> Vec<PendingTask> {
        let duty = |kind, post| {
            PendingTask::new_staff_task(kind, self.place)
                .with_addressee(PendingTaskAddressee::Post(post))
                .with_visibility(PendingTaskVisibility::Staff)
        };

        let conflicts = seats.iter().map(|seat| {
            let task =
                duty(PendingTaskKind::PostConflict, StaffRole::Township).with_excluded_account(Some(self.account));
            // A post that ends today needs nothing more.
            PendingTask { until: self.until.into_iter().chain(seat.until).min().map(|day| day.plus_days(-1)), ..task }
        });
        let notice = self.namesake_on.map(|day| {
            duty(PendingTaskKind::PostNamesake, StaffRole::County)
                .with_pending_since_day(day)
                .with_last_shown_day(day.plus_days(NAMESAKE_NOTICE_DAYS))
        });
        conflicts.chain(notice).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::people::presence::HeldPost;
    use StaffRole::{Committee, County, Supervision, Township};
    use uuid::Uuid;

    fn name(posts: &[(u128, StaffRole)], nearest: StaffRole, beneficiary: u128) -> Option<StaffRole> {
        let account = |n| AccountId::from(Uuid::from_u128(n));
        let held = |&(n, role)| HeldPost { account: account(n), name: String::new(), role, is_current: true };

        let presence = Presence(posts.iter().map(held).collect());
        presence.name_second_party(nearest, |holder| Ok::<_, ()>(holder == account(beneficiary))).unwrap()
    }

    #[test]
    fn the_check_passes_upwards_while_nobody_is_left() {
        let posts = [(1, Committee), (1, Supervision), (2, Supervision), (3, Township), (4, County)];

        assert_eq!(name(&posts, Supervision, 0), Some(Supervision));
        assert_eq!(name(&posts, Supervision, 2), Some(Township));
        assert_eq!(name(&posts, Township, 0), Some(Township));
        assert_eq!(name(&posts, Township, 3), Some(County));
        assert_eq!(name(&[(1, Committee), (1, County)], Supervision, 0), None);
    }
}
