//! Taking in a roll: typed, pasted or from a file; read whole, shown as what it would do, and taken in whole or not at all.

use super::{Village, village};
use crate::frame::{
    Answer, Error, Fields, Page, Result, View, Visit, offload, once, table_faults, table_upload_scrubbed,
};
use askama::Template;
use axum::response::Response;
use civic::hex::hex;
use civic::people::membership::MembershipRefusal;
use civic::people::roll_import::{COLUMNS, Extent, Plan, carry_out, plan_since, scrub};
use civic::people::standing::Post;
use civic::people::table::RowError;
use civic::refusal::Kind;
use civic::time::Day;
use civic::token::Token;
use std::collections::BTreeMap;
use store::people::roll_import::{self as rows, Held};

/// Households and names shown; the rest is counted.
const SHOWN_MAX: usize = 200;

#[derive(Template)]
#[template(path = "people/roll/import.html")]
struct ImportPage {
    v: View,
    f: Fields,
    code: String,
    name: String,
    faults: Vec<String>,
}

#[derive(Template)]
#[template(path = "people/roll/preview.html")]
struct PreviewPage {
    v: View,
    f: Fields,
    code: String,
    name: String,
    empty: bool,
    counts: Vec<(String, usize)>,
    news: Vec<(String, String)>,
    news_more: usize,
    ended: Vec<String>,
    ended_more: usize,
    notes: Vec<String>,
    /// The hamlets that would lose everybody, because the table does not name them.
    left_out: Vec<String>,
}

fn import_page(visit: &Visit, village: &Village, f: Fields, faults: &[RowError]) -> ImportPage {
    ImportPage {
        v: village.view(visit),
        f,
        code: village.own.code.to_string(),
        name: village.own.name.clone(),
        faults: table_faults(&visit.w(), faults, &visit.today),
    }
}

pub(super) async fn ask(visit: Visit, fields: Fields) -> Result<Response> {
    let (village, _) = village(&visit, fields.value("village")).await?;
    let f = Fields::empty(&visit.app).with("extent", Extent::Additions.as_str());
    Page(import_page(&visit, &village, f, &[])).ok()
}

/// The form's first day on the roll, if it names one.
fn first_day(visit: &Visit, fields: &mut Fields) -> Option<Day> {
    let day = fields.day_or_none("since", &visit.w()).flatten();
    if day > Some(visit.today) {
        fields.refuse(&MembershipRefusal::SinceTooLate { latest: visit.today }, "since", &visit.w(), &visit.today);
    }
    day
}

/// The preview of the table in the form, or the form again with the table's faults.
async fn shown(visit: &Visit, village: &Village, f: Fields, extent: Extent, since: Option<Day>) -> Result<Response> {
    let (id, today, source) = (village.own.id, visit.today, f.value("table").to_owned());
    let held: Held = visit.read(move |tx| Ok(rows::load(tx, id, today)?)).await?;
    let (plan, held) = offload(move || {
        let plan = plan_since(&source, &held.roll(), extent, &held.since(since), today);
        Ok::<_, Error>((plan, held))
    })
    .await?;
    match plan {
        Err(faults) => Page(import_page(visit, village, f, &faults)).again(),
        Ok(plan) if f.ok() => Page(preview_page(visit, village, &held, f, &plan)).ok(),
        Ok(plan) => Page(preview_page(visit, village, &held, f, &plan)).again(),
    }
}

pub(super) async fn preview(visit: Visit, mut fields: Fields) -> Result<Response> {
    visit.may_anywhere()?;
    let (village, _) = village(&visit, fields.value("village")).await?;
    let extent = fields.token::<Extent>("extent", &visit.w());
    let since = first_day(&visit, &mut fields);
    let source = table_upload_scrubbed(&visit, &mut fields, COLUMNS, scrub).await?;
    match extent.filter(|_| source.is_some() && fields.ok()) {
        Some(extent) => shown(&visit, &village, fields, extent, since).await,
        None => Page(import_page(&visit, &village, fields, &[])).again(),
    }
}

fn preview_page(visit: &Visit, village: &Village, held: &Held, f: Fields, plan: &Plan) -> PreviewPage {
    use civic::people::roll_import::HouseholdRef;
    let w = visit.w();
    let roll = held.roll();
    let place =
        |id| roll.hamlets.iter().chain([roll.village]).find(|p| p.id == id).map(|p| p.name.clone()).unwrap_or_default();
    let labels: BTreeMap<_, _> = roll.households.iter().map(|one| (one.id, one.label.clone())).collect();
    // New people, household by household.
    let mut homes: BTreeMap<(String, String), Vec<String>> = BTreeMap::new();
    for person in &plan.people {
        let label = match person.household {
            HouseholdRef::New(at) => plan.households.get(at).map(|h| h.label.clone()),
            HouseholdRef::Known(id) => labels.get(&id).cloned(),
        };
        homes.entry((place(person.place), label.unwrap_or_default())).or_default().push(person.name.clone());
    }
    let news_more = homes.len().saturating_sub(SHOWN_MAX);
    let news = homes
        .into_iter()
        .take(SHOWN_MAX)
        .map(|((hamlet, label), names)| (format!("{hamlet} {label}"), names.join(" ")))
        .collect();
    let names: BTreeMap<_, _> = roll.people.iter().map(|one| (one.membership.id, one.resident.name.clone())).collect();
    let ended: Vec<String> = plan.ended.iter().filter_map(|(_, membership)| names.get(membership).cloned()).collect();
    let counts = [
        ("import-households", plan.households.len()),
        ("import-people", plan.people.len()),
        ("import-moves", plan.moves.len()),
        ("import-corrections", plan.corrections.len()),
        ("import-since-new", plan.people.iter().filter(|new| new.since.is_some()).count()),
        ("import-backdated", plan.backdated.len()),
        ("import-ended", plan.ended.len()),
        ("import-emptied", plan.emptied.len()),
        ("import-unchanged", plan.unchanged),
        ("import-children", plan.children),
    ];
    let f = f.with_text("digest", hex(&plan.digest())).fresh_key(&visit.app);
    PreviewPage {
        v: village.view(visit),
        f,
        code: village.own.code.to_string(),
        name: village.own.name.clone(),
        empty: plan.is_empty(),
        counts: counts.into_iter().map(|(key, n)| (w.t(key), n)).collect(),
        news,
        news_more,
        ended_more: ended.len().saturating_sub(SHOWN_MAX),
        ended: ended.into_iter().take(SHOWN_MAX).collect(),
        notes: table_faults(&w, &plan.notes, &visit.today),
        left_out: plan
            .left_out
            .iter()
            .map(|(id, n)| w.t2("import-left-out-place", "place", place(*id), "n", *n))
            .collect(),
    }
}

/// Takes a table in that was shown. When the roll changed in between, what would be done is another thing, and it is shown again.
pub(super) async fn take(visit: Visit, mut fields: Fields) -> Result<Response> {
    visit.may_anywhere()?;
    let (village, post) = village(&visit, fields.value("village")).await?;
    let extent = fields.token::<Extent>("extent", &visit.w()).ok_or(Error::Malformed)?;
    let since = first_day(&visit, &mut fields);
    let Some(source) = table_upload_scrubbed(&visit, &mut fields, COLUMNS, scrub).await? else {
        return Page(import_page(&visit, &village, fields, &[])).again();
    };
    if !fields.ok() {
        return Page(import_page(&visit, &village, fields, &[])).again();
    }
    let done = take_in(&visit, &village, post, &fields, source, extent, since).await;
    match done {
        Err(Error::Refused(answer)) if answer.key == CHANGED => {
            fields.wrong("table", visit.w().t(CHANGED));
            shown(&visit, &village, fields, extent, since).await
        }
        other => other,
    }
}

/// The key of what is said when the roll changed after it was shown.
const CHANGED: &str = "import-changed";

async fn take_in(
    visit: &Visit,
    village: &Village,
    post: Option<Post>,
    fields: &Fields,
    source: String,
    extent: Extent,
    since: Option<Day>,
) -> Result<Response> {
    let (id, shown) = (village.own.id, fields.value("digest").to_owned());
    let to = format!("/roll?village={}", village.own.code);
    once(visit, post, fields, move |deed| {
        let held = rows::load(deed.tx, id, deed.today)?;
        let changed = || {
            let (kind, key) = (Kind::Conflict, CHANGED);
            Error::Refused(Box::new(Answer { kind, key, values: Vec::new(), field: None, rule: None }))
        };
        let plan = plan_since(&source, &held.roll(), extent, &held.since(since), deed.today).map_err(|_| changed())?;
        if hex(&plan.digest()) != shown || plan.is_empty() {
            return Err(changed());
        }
        let changes = carry_out(&plan, &held.roll(), extent, deed.today, deed.now, deed.chance);
        rows::put(deed, &changes)?;
        Ok(to.clone())
    })
    .await
}
