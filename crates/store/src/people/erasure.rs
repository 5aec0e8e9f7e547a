//! Erasure of personal data. This module handles the household register and accounts, and `crate::persons` all other
//! data. Bare ids stay, so that past counts remain correct.

use super::{account, card, consent, household, membership, resident, roll_import, session};
use crate::record::entry::erase_salts;
use crate::{Result, Tx, UnitOfWork, messages, persons};
use civic::id::{AccountId, HouseholdId, ResidentId};
use civic::intake::need::Need;
use civic::manage::inspection::Inspection;
use civic::people::account::{Account, AccountState};
use civic::people::card::{Card, SignInCardState};
use civic::people::household::{Household, LABEL_CHARS_MAX};
use civic::people::membership::Membership;
use civic::people::resident::extract_surname;
use civic::persons::ErasurePolicy;
use civic::programme::question::Question;
use civic::record::{AuditVerb, EntityKind};
use civic::time::Day;
use std::collections::BTreeSet;

/// A job that older releases left in the queue. Its payload is a line for `erased.log`.
pub const ERASURE_JOB_KIND: &str = "erasure.note";

/// Erases a resident on request, with all their submissions and contributions. Writes nothing if nothing is left, so a
/// replay may run twice.
pub fn erase_resident(uow: &mut UnitOfWork<'_, '_>, id: ResidentId) -> Result<()> {
    let before = uow.written_audit_entries().len();
    let needs = crate::intake::need::list_by_resident(uow.tx, id, None, persons::ERASED_ROWS_PER_KIND_MAX)?;
    let faults = crate::manage::inspection::list_by_resident(uow.tx, id)?;
    delete_messages_about_slips(uow.tx, &needs, &faults)?;

    let accounts = remove_from_resident_register(uow, id)?;
    persons::erase_by_policy(uow, id, ErasurePolicy::OnRequest)?;
    if uow.written_audit_entries().len() > before {
        note_erasure(uow, Some(id), &accounts)?;
    }
    Ok(())
}

/// An answer or a follow-up question can go to a number that no account has, and that its row has forgotten already.
pub(crate) fn delete_messages_about_slips(tx: &mut Tx<'_>, needs: &[Need], faults: &[Inspection]) -> Result<()> {
    let codes = needs.iter().map(|need| need.code).chain(faults.iter().map(|fault| fault.code));
    let codes: Vec<String> = codes.map(|code| code.to_digit_string()).collect();
    if codes.is_empty() {
        return Ok(());
    }

    let mut answers = Vec::new();
    for need in needs {
        answers.extend(crate::intake::answer::find_by_need(tx, need.id)?.map(|answer| answer.id));
    }

    messages::delete_waiting(tx, |message| {
        message.answer.is_some_and(|answer| answers.contains(&answer))
            || codes.iter().any(|code| message.text.contains(code))
    })
}

/// Erases the name of a resident who has no membership left, and closes accounts that served nobody else. Submissions
/// and contributions have their own retention periods.
pub fn erase_departed_resident(uow: &mut UnitOfWork<'_, '_>, id: ResidentId) -> Result<()> {
    let accounts = remove_from_resident_register(uow, id)?;
    if !accounts.is_empty() {
        note_erasure(uow, None, &accounts)?;
    }
    Ok(())
}

/// Erases a resident's name and day of coming of age, and ends their consents, cards and accounts. Returns the closed
/// accounts.
fn remove_from_resident_register(uow: &mut UnitOfWork<'_, '_>, id: ResidentId) -> Result<Vec<AccountId>> {
    let mut accounts = Vec::new();
    if resident::is_erased(uow.tx, id)? {
        return Ok(accounts);
    }
    let person = uow.get(id)?;
    // End the memberships yesterday, so that the person is not counted today.
    let yesterday = uow.today.plus_days(-1);
    let mut households: BTreeSet<HouseholdId> = BTreeSet::new();
    for old in membership::list_by_resident(uow.tx, id)? {
        households.extend(old.household);
        // Lists every field instead of using `..`, so that adding a field fails to compile until somebody decides
        // whether to erase it.
        let gone = Membership {
            until: Some(old.until.map_or(yesterday, |until| until.min(yesterday)).max(old.from)),
            id: old.id,
            resident: old.resident,
            kind: old.kind,
            place: old.place,
            household: old.household,
            area_cm2: old.area_cm2,
            from: old.from,
            basis: old.basis,
            represents: old.represents,
            version: old.version,
        };
        uow.save_erased_entity(&gone)?;
        roll_import::erase_salt(uow.tx, EntityKind::Membership, gone.id.uuid())?;
    }
    let gone = person.erase_personal_data();
    resident::erase_personal_data(uow.tx, &gone, uow.now)?;
    erase_salts(uow.tx, EntityKind::Resident, id.uuid())?;
    roll_import::erase_salt(uow.tx, EntityKind::Resident, id.uuid())?;
    uow.audit_and_cascade_update(&gone, AuditVerb::Erase)?;
    persons::erase_by_policy(uow, id, ErasurePolicy::WithName)?;
    for household in households {
        remove_name_from_household_label(uow, household, &person.name, yesterday)?;
    }
    for given in consent::list_by_resident(uow.tx, id)? {
        if let Ok(withdrawn) = given.consent.withdraw(uow.now) {
            uow.update(&withdrawn, AuditVerb::End)?;
        }
    }
    for old in card::list_by_resident(uow.tx, id)? {
        if old.state == SignInCardState::Issued {
            // Lists every field instead of using `..`, so that adding a field fails to compile until somebody decides
            // whether to erase it.
            let gone = Card {
                state: SignInCardState::Replaced,
                id: old.id,
                resident: old.resident,
                account: old.account,
                hash: old.hash,
                issued: old.issued,
                until: old.until,
                used: old.used,
                version: old.version,
            };
            uow.update(&gone, AuditVerb::End)?;
        }
    }
    for link in account::list_links_by_resident(uow.tx, id)? {
        if link.is_valid_on(uow.today) {
            account::update_resident_link(uow.tx, &link.end_immediately(uow.today))?;
        }
        let serves = account::list_linked_residents(uow.tx, link.account, uow.today)?;
        let one = uow.get(link.account)?;
        if serves.is_empty() && one.state != AccountState::Closed {
            accounts.push(one.id);
            close_account_and_unlink_residents(uow, &one)?;
        } else if let Some(phone) = one.phone.filter(|_| !person.name.is_empty()) {
            // The others who share the phone still get their own messages.
            messages::delete_waiting(uow.tx, |message| message.to == phone && message.text.contains(&person.name))?;
        }
    }
    Ok(accounts)
}

/// Erases the exact day of coming of age once it is not needed, because it reveals the birthday.
pub fn erase_coming_of_age_day(uow: &mut UnitOfWork<'_, '_>, id: ResidentId) -> Result<()> {
    let grown = uow.get(id)?.with_coarsened_adulthood_date(uow.today);
    uow.save_erased_entity(&grown)?;
    roll_import::erase_salt(uow.tx, EntityKind::Resident, id.uuid())?;
    Ok(())
}

/// Erases the label of an ended household, since it is often a person's name.
pub fn erase_household_label(uow: &mut UnitOfWork<'_, '_>, id: HouseholdId) -> Result<()> {
    let gone = uow.get(id)?.erase_label_and_end(uow.today);
    save_household_after_name_removal(uow, &gone)
}

/// Closes an account on request, erasing its phone and name and ending its sessions. The resident stays in the
/// household register.
pub fn close_account(uow: &mut UnitOfWork<'_, '_>, id: AccountId) -> Result<()> {
    let one = uow.get(id)?;
    if one.state != AccountState::Closed {
        close_account_and_unlink_residents(uow, &one)?;
        note_erasure(uow, None, &[id])?;
    }
    Ok(())
}

fn close_account_and_unlink_residents(uow: &mut UnitOfWork<'_, '_>, one: &Account) -> Result<()> {
    let Ok(closed) = one.close(uow.today) else { return Ok(()) };
    for link in account::list_links_by_account(uow.tx, one.id)? {
        if link.is_valid_on(uow.today) {
            account::update_resident_link(uow.tx, &link.end_immediately(uow.today))?;
        }
    }
    if let Some(phone) = &one.phone {
        messages::delete_waiting(uow.tx, |message| message.to == *phone)?;
    }

    uow.save_erased_entity(&closed)?;
    session::delete_by_account(uow.tx, one.id, None)?;
    Ok(())
}

/// Removes an erased name from a household's label. An empty household is ended and loses its label. Otherwise the name
/// is replaced with the surname.
fn remove_name_from_household_label(
    uow: &mut UnitOfWork<'_, '_>,
    id: HouseholdId,
    name: &str,
    until: Day,
) -> Result<()> {
    let old = uow.get(id)?;
    let left = membership::count_household_members_after_day(uow.tx, id, until)?;
    let new = if left == 0 {
        old.erase_label_and_end(until)
    } else if !name.is_empty() && old.label.contains(name) {
        // Lists every field instead of using `..`, so that adding a field fails to compile until somebody decides
        // whether to erase it.
        Household {
            label: find_unused_label(uow.tx, &old, name)?,
            id: old.id,
            place: old.place,
            from: old.from,
            until: old.until,
            version: old.version,
        }
    } else {
        return Ok(());
    };
    save_household_after_name_removal(uow, &new)
}

fn save_household_after_name_removal(uow: &mut UnitOfWork<'_, '_>, new: &Household) -> Result<()> {
    uow.save_erased_entity(new)?;
    roll_import::erase_salt(uow.tx, EntityKind::Household, new.id.uuid())?;
    Ok(())
}

fn find_unused_label(tx: &mut Tx<'_>, old: &Household, name: &str) -> Result<String> {
    let shorter = old.label.replace(name, &format!("{}家", extract_surname(name)));
    let base: String = shorter.chars().take(LABEL_CHARS_MAX.saturating_sub(3)).collect();
    for n in 1..100 {
        let label = if n == 1 { base.clone() } else { format!("{base}{n}") };
        if household::list_by_label(tx, old.place, &label)?.is_empty() {
            return Ok(label);
        }
    }
    Err(crate::Error::Clash)
}

/// Erases the reporting resident's personal data from one need, at the request of whoever holds its receipt code.
pub fn erase_need(uow: &mut UnitOfWork<'_, '_>, need: &Need) -> Result<()> {
    crate::intake::need::erase_personal_data(uow, need)?;
    let payload =
        serde_json::json!({ "accounts": [], "at": uow.now.millis(), "need": need.id.to_string(), "resident": null });
    crate::revocation::insert(uow.tx, payload)
}

/// Withdraws a question about an announcement at the request of whoever holds its receipt code, erasing its text and
/// callback number. Writes nothing if they are already gone.
pub fn erase_question(uow: &mut UnitOfWork<'_, '_>, question: &Question) -> Result<()> {
    let Ok(gone) = question.withdraw() else { return Ok(()) };
    uow.save_with_erased_fields(&gone, &["text", "audio"])?;
    if let Some(audio) = question.audio {
        crate::files::delete(uow.tx, audio)?;
    }
    let payload = serde_json::json!({
        "accounts": [], "at": uow.now.millis(), "question": question.id.to_string(), "resident": null
    });
    crate::revocation::insert(uow.tx, payload)
}

fn note_erasure(uow: &mut UnitOfWork<'_, '_>, resident: Option<ResidentId>, accounts: &[AccountId]) -> Result<()> {
    let accounts: Vec<String> = accounts.iter().map(ToString::to_string).collect();
    let payload = serde_json::json!({
        "accounts": accounts,
        "at": uow.now.millis(),
        "resident": resident.map(|id| id.to_string()),
    });
    crate::revocation::insert(uow.tx, payload)
}
