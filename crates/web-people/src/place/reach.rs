//! This module lists the ancestors of a place at which the user's appointments also allow an action.

use civic::id::PlaceId;
use civic::people::place::Place;
use civic::people::standing::{Action, roles_permitted_for_action};
use web::RequestContext;

/// Lists the ancestors in `ancestors` at which the user's roles also allow `action`, innermost first.
pub fn list_ancestors_allowing_action<'l>(
    ctx: &RequestContext,
    action: Action,
    ancestors: &'l [Place],
) -> Vec<&'l Place> {
    let standings = ctx.principal().standings;
    let reach = |p: &&Place| {
        let path: Vec<PlaceId> = ancestors.iter().skip_while(|q| q.id != p.id).map(|q| q.id).collect();
        standings.iter().any(|s| roles_permitted_for_action(action).contains(&s.role) && path.contains(&s.place))
    };
    ancestors.iter().skip(1).filter(reach).collect()
}
