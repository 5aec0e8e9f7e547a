//! Who checks a village's committee: somebody outside it who gains nothing, and the next level up when nobody is left.

use super::presence::Presence;
use super::standing::StaffRole;
use crate::id::AccountId;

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
