//! Asks whether an appointee is the person who holds a post under the same name. We keep no identity numbers.

use super::{AppointeeInput, NewAppointmentDetails};
use app::{Error, Locale, OrRefuse, Result};
use civic::id::AccountId;
use civic::people::account::parse_staff_user_name;
use civic::people::second_party::NamesakeRefusal;
use civic::time::Day;
use store::Tx;
use store::people::account;
use store::people::standing::{AppointmentWithHolder, Namesake, list_namesakes};
use web::{FormState, staff_role_label};

const ANSWER_FIELD: &str = "same_person";

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Identity {
    Known(AccountId),
    /// The office says that this is another person.
    Namesake,
    Unknown,
}

pub(super) fn read_answer(form: &FormState) -> Option<bool> {
    match form.value(ANSWER_FIELD) {
        "yes" => Some(true),
        "no" => Some(false),
        _ => None,
    }
}

pub(super) fn list_answers(form: &FormState, w: &Locale) -> Vec<(String, String)> {
    let is_asked = form.error_for(ANSWER_FIELD).is_some() || read_answer(form).is_some();
    let answers = [("yes", "standing-same-person"), ("no", "standing-other-person")];

    answers.into_iter().filter(|_| is_asked).map(|(value, key)| (value.to_owned(), w.t(key))).collect()
}

/// Empty if the typed user name already says who it is.
fn list_candidates(tx: &mut Tx<'_>, newcomer: &AppointeeInput, what: &NewAppointmentDetails) -> Result<Vec<Namesake>> {
    let namesakes = list_namesakes(tx, &newcomer.name, what.place.id, what.from)?;

    let login = newcomer.login.as_deref().map(parse_staff_user_name).transpose().refuse()?;
    let named = login.map(|login| account::find_by_login(tx, &login)).transpose()?.flatten();

    let is_named = named.is_some_and(|named| namesakes.iter().any(|known| known.account == named.id));
    Ok(if is_named { Vec::new() } else { namesakes })
}

/// Names every appointee with a namesake at once, because one answer stands for all of them.
pub(super) fn ask_about_all(tx: &mut Tx<'_>, people: &[AppointeeInput], what: &NewAppointmentDetails) -> Result<()> {
    let w = &what.words;
    let mut known = Vec::new();

    for newcomer in people.iter().filter(|_| what.is_same_person.is_none()) {
        for held in list_candidates(tx, newcomer, what)? {
            let post = staff_role_label(w, Some(held.role));
            known.push(w.t3("standing-known-holder", "name", &newcomer.name, "place", &held.place_name, "post", post));
        }
    }

    let holders = w.join_list(&Vec::from_iter(known.iter().map(String::as_str)));
    if known.is_empty() { Ok(()) } else { Err(Error::refused(&NamesakeRefusal::Unanswered { holders })) }
}

pub(super) fn identify(tx: &mut Tx<'_>, newcomer: &AppointeeInput, what: &NewAppointmentDetails) -> Result<Identity> {
    ask_about_all(tx, std::slice::from_ref(newcomer), what)?;
    let candidates = list_candidates(tx, newcomer, what)?;

    match candidates.first() {
        None => Ok(Identity::Unknown),
        Some(_) if what.is_same_person == Some(false) => Ok(Identity::Namesake),
        Some(first) if candidates.iter().all(|other| other.account == first.account) => {
            Ok(Identity::Known(first.account))
        }
        Some(_) => Err(Error::refused(&NamesakeRefusal::Several)),
    }
}

pub(super) fn describe_warning(
    held: &AppointmentWithHolder,
    all: &[AppointmentWithHolder],
    w: &Locale,
    today: Day,
) -> Option<String> {
    let goes_on = |held: &AppointmentWithHolder| held.standing.until.is_none_or(|until| today < until);
    let conflicts = |other: &AppointmentWithHolder| goes_on(other) && held.to_named().conflicts_with(other.to_named());

    if goes_on(held) && all.iter().any(conflicts) {
        return Some(w.t("standing-conflict"));
    }
    held.standing.namesake_on.map(|day| w.t1("standing-namesake", "day", w.format_full_day(&day)))
}
