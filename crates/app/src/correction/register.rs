//! Corrections of an organisation's entry in the register.

use super::{Field, Scene, Write, save, write, write_one};
use crate::Result;
use crate::error::OrRefuse;
use crate::people::hand_over::organisation::has_open_work;
use civic::id::OrganisationId;
use civic::people::organisation::{Organisation, OrganisationForm, OrganisationKind, OrganisationState};
use civic::revision::mistake::Obstacle;
use civic::revision::value::TypedValue;
use civic::token::StrEnum;
use store::Tx;
use store::people::{organisation, place};

/// Far more organisations than one place has.
const NEIGHBOURS_MAX: u32 = 10_000;

pub fn check_organisation_name_is_free(tx: &mut Tx<'_>, named: &Organisation) -> Result<()> {
    named.check_name_is_free(&organisation::list_by_place(tx, named.place, None, NEIGHBOURS_MAX)?).refuse()
}

fn write_entry(before: &Organisation, form: &OrganisationForm<'_>) -> Result<Write> {
    let after = before.correct(form)?;
    let is_renamed = (&after.name, after.place) != (&before.name, before.place);

    Ok(write(move |uow, _| {
        if is_renamed {
            check_organisation_name_is_free(uow.tx, &after)?;
        }
        save(uow, &after)
    }))
}

/// One field, because the tick "branch" means nothing without a parent.
fn build_parent_field(
    tx: &mut Tx<'_>,
    scene: &Scene,
    entry: &Organisation,
    parent: Option<&Organisation>,
) -> Result<Field> {
    let label = |parent: Option<&Organisation>, is_branch: bool| match parent {
        Some(parent) if is_branch => scene.zh.t1("organisation-branch-of", "name", &parent.name),
        Some(parent) => scene.zh.t1("organisation-below", "name", &parent.name),
        None => scene.zh.t("organisation-parent-none"),
    };

    let mut choices = vec![(label(None, false), (None, false))];
    for above in organisation::list_top_level_associations(tx)?.into_iter().filter(|above| above.id != entry.id) {
        let ticks = [true, false].into_iter().filter(|is_branch| !is_branch || above.kind == entry.kind);
        choices.extend(ticks.map(|is_branch| (label(Some(&above), is_branch), (Some(above.clone()), is_branch))));
    }

    Ok(Field::choice(
        TypedValue::OrganisationParent,
        entry,
        label(parent, entry.branch),
        choices,
        |entry, _, (parent, branch)| {
            write_entry(&entry, &OrganisationForm { branch, ..entry.to_form(parent.as_ref()) })
        },
    ))
}

fn build_place_field(
    tx: &mut Tx<'_>,
    scene: &Scene,
    entry: &Organisation,
    parent: Option<Organisation>,
) -> Result<Field> {
    let mut places = vec![tx.get(scene.seat)?];
    places.extend(place::list_places_below(tx, scene.seat, scene.today)?);

    // Villages of different townships can share a name.
    let label = |at: &civic::people::place::Place| format!("{} {}", at.name, at.code);
    let choices = places.iter().map(|at| (label(at), at.id)).collect();
    Ok(Field::choice(
        TypedValue::OrganisationPlace,
        entry,
        label(&tx.get(entry.place)?),
        choices,
        move |entry, _, place| write_entry(&entry, &OrganisationForm { place, ..entry.to_form(parent.as_ref()) }),
    ))
}

pub(super) fn list_fields_of_organisation(tx: &mut Tx<'_>, scene: &Scene) -> Result<Vec<Field>> {
    let entry = tx.get(OrganisationId::from(scene.origin.page))?;
    let parent = entry.parent.map(|id| tx.get(id)).transpose()?;

    let above = parent.clone();
    let name = Field::new(TypedValue::OrganisationName, &entry, &entry.name, move |entry, _, name| {
        write_entry(&entry, &OrganisationForm { name, ..entry.to_form(above.as_ref()) })
    });
    let above = parent.clone();
    let contact = Field::new(
        TypedValue::OrganisationContact,
        &entry,
        entry.contact.clone().unwrap_or_default(),
        move |entry, _, contact| write_entry(&entry, &OrganisationForm { contact, ..entry.to_form(above.as_ref()) }),
    );
    let document = Field::new(
        TypedValue::OrganisationDocument,
        &entry,
        entry.document.clone().unwrap_or_default(),
        |entry, _, typed| Ok(write_one(entry.with_document(typed).refuse()?)),
    );

    let above = parent.clone();
    let kinds = OrganisationKind::ALL.iter().map(|kind| (scene.zh.enum_label(*kind), *kind)).collect();
    let kind = Field::choice(
        TypedValue::OrganisationKind,
        &entry,
        scene.zh.enum_label(entry.kind),
        kinds,
        move |entry, _, kind| write_entry(&entry, &OrganisationForm { kind, ..entry.to_form(above.as_ref()) }),
    );

    // Its kind and its place decide what it may do, and who keeps its accounts.
    let has_members = !organisation::list_by_parent(tx, entry.id)?.is_empty();
    let is_busy = has_members || has_open_work(tx, entry.id)?;
    let is_founded = entry.state != OrganisationState::Preparing;
    Ok(vec![
        name,
        contact,
        document,
        build_parent_field(tx, scene, &entry, parent.as_ref())?.provided(Obstacle::InUse.refuse_if(has_members)),
        kind.provided(Obstacle::InUse.refuse_if(is_busy)),
        build_place_field(tx, scene, &entry, parent)?.provided(Obstacle::InUse.refuse_if(is_busy || is_founded)),
    ])
}
