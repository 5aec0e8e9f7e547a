//! Logs staff access to personal data, so that handlers need not. If a route's action concerns personal data, each page
//! served to staff is logged under the person, household or need in its URL, or else under its place.

use super::AccessLog;
use super::request_context::RequestContext;
use civic::id::PlaceId;
use civic::people::opening::AccessedDataKind;
use civic::people::sign_in::hmac_length_prefixed_parts;
use civic::people::standing::{Action, StaffRole};
use store::people::opening::PersonalDataAccess;
use uuid::Uuid;

/// What a request was authorised for, recorded for the access log.
#[derive(Clone, Debug, Default)]
pub struct AuthorisedAccess {
    pub action: Option<Action>,
    pub role: Option<StaffRole>,
    pub place: Option<PlaceId>,
    /// The ids of the people or records whose data a list page shows, as reported by its handler.
    pub subjects: Option<Vec<Uuid>>,
}

/// Returns the kind of personal data that a page with this action and route shows, if any.
fn classify_accessed_personal_data(
    action: Action,
    route: &str,
    declared: Option<AccessLog>,
) -> Option<AccessedDataKind> {
    let about_persons = matches!(
        action,
        Action::ReadNeeds
            | Action::HelpRaise
            | Action::KeepMeeting
            | Action::ReadRoll
            | Action::ConfirmDeparture
            | Action::KeepRoll
            | Action::AnswerObjection
            | Action::RecordObjection
    );

    match declared {
        Some(AccessLog::Always(kind)) => Some(kind),
        Some(AccessLog::Never) => None,
        _ if !about_persons => None,
        Some(AccessLog::As(kind)) => Some(kind),
        None if route.starts_with("/meetings/") || route.starts_with("/r/") => Some(AccessedDataKind::Meeting),
        None => Some(AccessedDataKind::Other),
    }
}

/// Logs access for a redisplayed form, if its handler reported whose data the page shows.
pub(super) fn log_access_for_redisplayed_form(ctx: &RequestContext) {
    if ctx.let_in.lock().is_ok_and(|let_in| let_in.subjects.is_some()) {
        log_personal_data_access(ctx);
    }
}

/// Logs the personal data access of a served page, if there is any.
pub(super) fn log_personal_data_access(ctx: &RequestContext) {
    let let_in = ctx.let_in.lock().map(|let_in| let_in.clone()).unwrap_or_default();
    let (Some(action), Some(role), Some(signed)) = (let_in.action, let_in.role, &ctx.signed) else { return };
    // If the handler reported whose data the page shows, log the access whatever the route declares.
    let Some(kind) = classify_accessed_personal_data(action, &ctx.route, ctx.properties().access_log)
        .or(let_in.subjects.as_ref().map(|_| AccessedDataKind::Other))
    else {
        return;
    };
    let named = || ctx.path.split('/').find_map(|step| Uuid::parse_str(step).ok());
    let subjects = match (&let_in.subjects, kind) {
        (Some(subjects), _) => subjects.clone(),
        (None, AccessedDataKind::Household | AccessedDataKind::Resident | AccessedDataKind::Need) => {
            named().into_iter().collect()
        }
        _ => let_in.place.map(|place| place.uuid()).into_iter().collect(),
    };
    let secret = ctx.app.code_hashing_secret(ctx.county.id);
    let actor = hmac_length_prefixed_parts(&secret, "wugong.opening.1", &[signed.account.uuid().as_bytes()]);
    let rows = subjects.into_iter().map(|subject| PersonalDataAccess { subject, day: ctx.today, kind, role, actor });
    ctx.app.access_log_buffer().push_all(ctx.county.id, rows);
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn whatever_is_about_persons_is_noted_also_where_nobody_thought_of_it() {
        let classify = classify_accessed_personal_data;
        let as_roll = Some(AccessLog::As(AccessedDataKind::Roll));

        assert_eq!(classify(Action::ReadRoll, "/roll", as_roll), Some(AccessedDataKind::Roll));
        assert_eq!(classify(Action::ReadRoll, "/roll/something/new", None), Some(AccessedDataKind::Other));
        assert_eq!(classify(Action::KeepMeeting, "/meetings/{id}/roll", None), Some(AccessedDataKind::Meeting));
        assert_eq!(classify(Action::KeepMeeting, "/meetings/{id}/tally", Some(AccessLog::Never)), None);
        assert_eq!(classify(Action::ReadPublic, "/roll", as_roll), None);
    }
}
