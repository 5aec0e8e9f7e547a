//! Checks and refusals that all writes on a need share.

use crate::{Error, Result};
use civic::id::AccountId;
use civic::intake::need::Need;
use civic::intake::need::NeedOutcome;
use civic::intake::need::NeedRefusal;
use civic::lifecycle::code::PublicNumber;
use civic::people::place::{Place, find_village};
use civic::refusal::{RefusalKind, Refuse};
use civic::time::Day;
use importers::cues;
use store::people::{place, standing};
use store::{Tx, UnitOfWork};

/// Converts refusals into field errors, unless one is a conflict, which is then returned alone.
pub fn refusals_to_error(faults: &[NeedRefusal]) -> Error {
    match faults.iter().find(|fault| fault.kind() == RefusalKind::Conflict) {
        Some(late) => Error::refused(late),
        None => Error::from_refusals(faults),
    }
}

use civic::intake::need::{NameDisclosure, NeedEntryPoint};
pub use importers::cues::{find_danger_words, find_named_post, find_named_township_post, mentions_subject};

/// Replaces what sounds like one of the `names` by that name, because a pinyin keyboard offers 秦贵花 for 秦桂花.
pub fn respell_names(text: &str, names: &[String]) -> String {
    // The search key also holds the initials, which are shorter than any reading.
    let sounds = |word: &str| -> Vec<String> {
        let key = store::people::sound::pinyin_search_key(word);
        key.split(' ').filter(|way| way.len() > word.chars().count()).map(str::to_owned).collect()
    };
    // Two syllables sound like too many everyday words.
    let long: Vec<_> = names.iter().filter(|name| name.chars().count() == 3).map(|name| (name, sounds(name))).collect();
    // Reading one character costs a fraction of reading three.
    let may_begin_name = |first: &char| {
        let begins_name = |sound: &String| long.iter().flat_map(|(_, ways)| ways).any(|way| way.starts_with(sound));
        let readings = store::people::sound::pinyin_readings_of_char(*first);
        // The search key skips a character without a reading, so the next two may still match.
        readings.is_empty() || readings.iter().any(begins_name)
    };
    let chars: Vec<char> = text.chars().collect();
    chars
        .windows(3)
        .filter(|word| word.first().is_some_and(may_begin_name))
        .map(String::from_iter)
        .filter(|word| !names.contains(word))
        .fold(text.to_owned(), |all, word| {
            let heard = sounds(&word);
            match long.iter().find(|(_, ways)| ways.iter().any(|way| heard.contains(way))) {
                Some((name, _)) => all.replace(&word, name),
                None => all,
            }
        })
}

/// Whether `text` calls the holder of `account` by name.
pub fn contains_account_name(tx: &mut Tx<'_>, account: Option<AccountId>, text: &str) -> Result<bool> {
    let name = account.map(|account| tx.get(account)).transpose()?.and_then(|account| account.name);
    Ok(name.is_some_and(|name| cues::contains_name(&respell_names(text, std::slice::from_ref(&name)), &name)))
}

/// Refuses if a fault report calls its handler by name. A bare title does not count here, because it would bar the whole
/// committee from a repair, and often only says where the fault is.
pub fn check_text_does_not_name_handler(uow: &mut UnitOfWork<'_, '_>, text: &str) -> Result<()> {
    if contains_account_name(uow.tx, uow.actor.account, text)? {
        return Err(Error::refused(&NeedRefusal::HandlerNamed));
    }
    Ok(())
}

/// Whether the resident's words name the holder of `account`. The program does not know who bears a title such as 村主任,
/// so a title without a holder's name counts for everybody with that post.
pub fn is_account_named_in_text(tx: &mut Tx<'_>, account: Option<AccountId>, text: &str, today: Day) -> Result<bool> {
    if contains_account_name(tx, account, text)? {
        return Ok(true);
    }
    let Some(account) = account.filter(|_| find_named_post(text, &[]).is_some()) else { return Ok(false) };
    for post in
        standing::list_valid_by_account(tx, account, today)?.iter().filter(|one| cues::names_title_of(text, one.role))
    {
        let village = find_village(&place::ancestors(tx, post.place)?).map_or(post.place, |village| village.id);
        if !standing::list_village_staff_names(tx, village, today)?.iter().any(|name| cues::contains_name(text, name)) {
            return Ok(true);
        }
    }
    Ok(false)
}

pub fn is_account_named(tx: &mut Tx<'_>, account: AccountId, need: &Need, today: Day) -> Result<bool> {
    is_account_named_in_text(tx, Some(account), need.what.as_deref().unwrap_or_default(), today)
}

/// Whether each of its raiser's sign-ins sees the need's status and answer, also one that the committee issued today.
/// The committee's handlers know as much already, unless she withheld her name or the words concern one of them.
pub fn is_shown_to_any_sign_in(tx: &mut Tx<'_>, need: &Need, today: Day) -> Result<bool> {
    if need.who != NameDisclosure::Named || need.is_confidential() || need.door == NeedEntryPoint::Idea {
        return Ok(false);
    }

    let Some(words) = need.what.as_deref() else { return Ok(true) };
    let village = find_village(&place::ancestors(tx, need.place)?).map_or(need.place, |village| village.id);
    Ok(find_named_post(words, &standing::list_village_staff_names(tx, village, today)?).is_none())
}

/// Refuses if the need names the person who is about to sort, merge or answer it (Regulations on Petition Work art. 30).
pub fn check_handler_is_not_named(uow: &mut UnitOfWork<'_, '_>, need: &Need) -> Result<()> {
    match uow.actor.account {
        Some(account) if is_account_named(uow.tx, account, need, uow.today)? => {
            Err(Error::refused(&NeedRefusal::HandlerNamed))
        }
        _ => Ok(()),
    }
}

/// Allocates a public number, using the abbreviation of the nearest place in `ancestors` that has one.
pub fn allocate_public_number(tx: &mut Tx<'_>, ancestors: &[Place], today: Day) -> Result<Option<PublicNumber>> {
    let Some(abbreviation) = ancestors.iter().find_map(|place| place.abbreviation.clone()) else { return Ok(None) };
    let serial = store::people::number_series::allocate_public_number_serial(tx, &abbreviation, today.year())?;
    Ok(Some(PublicNumber { abbreviation, year: today.year(), serial }))
}

/// Whether the answer was a yes or a no. "Let us discuss it" is neither, and only a meeting adopts a proposal.
pub fn format_adoption(need: &Need, w: &crate::Locale) -> Option<String> {
    match need.stated_outcome().filter(|_| !super::proposal::is_left_to_meeting(need))? {
        NeedOutcome::Discuss => Some(w.t("adoption-discussed")),
        outcome => outcome.adoption().map(|adoption| w.enum_label(adoption)),
    }
}
