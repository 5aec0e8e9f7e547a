//! Corrections of a programme's task.

use super::{Field, Scene, Write, parse_day, write_one};
use crate::Result;
use crate::error::OrRefuse;
use civic::id::TaskId;
use civic::programme::programme::Programme;
use civic::programme::work_plan::{Deadline, Task, TaskForm, TaskState};
use civic::revision::mistake::Obstacle;
use civic::revision::value::{TypedValue, check_keeps_lateness};
use store::Tx;
use store::programme::work_plan;

fn write_task(task: &Task, programme: &Programme, form: &TaskForm) -> Result<Write> {
    Ok(write_one(task.correct(programme, form)?))
}

pub(super) fn list_fields_of_task(tx: &mut Tx<'_>, scene: &Scene) -> Result<Vec<Field>> {
    let task = tx.get(TaskId::from(scene.origin.page))?;
    let programme = tx.get(task.programme)?;
    let owner = work_plan::name_owner(tx, task.owner)?;
    let form = task.to_form(owner.place.kind.level());

    let text_field = |name, value: &str, set: fn(&mut TaskForm, String)| {
        let (programme, mut form) = (programme.clone(), form.clone());
        Field::new(name, &task, value, move |task, _, typed| {
            set(&mut form, typed.to_owned());
            write_task(&task, &programme, &form)
        })
    };
    let texts = [
        text_field(TypedValue::TaskGoal, &form.goal, |form, goal| form.goal = goal),
        text_field(TypedValue::TaskDocument, &form.document, |form, document| form.document = document),
        text_field(TypedValue::TaskFunding, &form.funding, |form, funding| form.funding = funding),
    ];

    let owners = work_plan::list_owners(tx, programme.place, scene.today)?;
    let name = owners.iter().find(|offered| offered.owner == task.owner).unwrap_or(&owner).name.clone();
    let owners = owners.into_iter().map(|offered| (offered.name.clone(), offered)).collect();
    let (plan, typed) = (programme.clone(), form.clone());
    let owner = Field::choice(TypedValue::TaskOwner, &task, name, owners, move |task, _, chosen| {
        write_task(&task, &plan, &TaskForm { owner: chosen.owner, owner_level: chosen.place.kind.level(), ..typed })
    });

    let is_closed = programme.closed.is_some();
    let due = Field::new(TypedValue::TaskDue, &task, task.due.to_string(), move |task, scene, typed| {
        let due = check_keeps_lateness(Some(task.due), parse_day(typed)?, scene.today).refuse()?;
        write_task(&task, &programme, &TaskForm { due: Deadline::On(due), ..form })
    });

    let duties = [owner, due].map(|field| field.provided(Obstacle::Settled.refuse_if(task.state != TaskState::Open)));
    Ok(texts.into_iter().chain(duties).map(|field| field.provided(Obstacle::Settled.refuse_if(is_closed))).collect())
}
