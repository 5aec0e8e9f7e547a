//! Writing a sheet and hanging it out.

use super::draft::draft;
use super::{id_of, title};
use crate::frame::{Fields, OrRefuse, Page, Result, View, Visit, W, once, see_other};
use crate::people::place::{Placed, entered};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::id::DisclosureId;
use civic::people::place::Level;
use civic::people::standing::Post;
use civic::programme::announcement::{self as law, Announced, ORIGINAL_MAX, PLAIN_MAX};
use civic::programme::disclosure::{Disclosure, DisclosureKind};
use civic::record::Verb;
use store::Tx;
use store::programme::disclosure;

#[derive(Template)]
#[template(path = "programme/disclosure/hang-out.html")]
struct HangOutPage {
    v: View,
    f: Fields,
    title: String,
    due: String,
    over: bool,
    why: String,
    details_hint: String,
    action: String,
    back: String,
    plain_max: usize,
    details_max: usize,
}

fn load(tx: &mut Tx<'_>, id: DisclosureId) -> Result<Placed<Disclosure>> {
    let one = tx.get(id)?;
    let village = one.village;
    Placed::at(tx, one, village)
}

fn hang_out_page(visit: &Visit, loaded: &Placed<Disclosure>, days: u16, f: Fields) -> Page<HangOutPage> {
    let (w, one, today) = (visit.w(), &loaded.noun, visit.today);
    Page(HangOutPage {
        title: title(&w, one.kind, one.period),
        due: w.t1("disclosure-due", "day", w.day(&one.period.due, &today)),
        over: one.late(today),
        why: w.t1("disclosure-why", "n", days),
        details_hint: w.t(match one.kind {
            DisclosureKind::General => "disclosure-details-hint",
            DisclosureKind::Finance => "disclosure-details-money-hint",
        }),
        action: format!("/disclosures/{}/hang-out", one.id),
        back: format!("/disclosures?at={}", loaded.code()),
        plain_max: PLAIN_MAX,
        details_max: ORIGINAL_MAX,
        f,
        v: loaded.view(visit),
    })
}

/// The sheet as the books tell it, to be read over.
pub(super) async fn hang_out_form(visit: Visit, Path(id): Path<String>) -> Result<Response> {
    let (loaded, _) = entered(&visit, id_of(&id)?, load).await?;
    let one = &loaded.noun;
    if let Some(by) = one.announcement {
        return Ok(see_other(&format!("/announcements/{by}")));
    }
    let rules = visit.app.rules(visit.county.id).await?;
    let days = rules.on(&loaded.path(), visit.today).posting().refuse()?.value;
    let (village, period) = (one.village, one.period);
    let told = visit.read(move |tx| Ok(disclosure::told(tx, village, period)?)).await?;
    let made = draft(&visit.w(), one.kind, period, &told);
    let f = Fields::empty(&visit.app)
        .with("plain", made.plain)
        .with("original", made.details)
        .with("until", visit.today.period_end(days).to_string());
    hang_out_page(&visit, &loaded, days, f).ok()
}

/// What is announced of a sheet, as typed.
fn said(w: &W, one: &Disclosure, post: Option<Post>, f: &Fields, until: civic::time::Day) -> Announced {
    Announced {
        place: one.village,
        level: Level::Village,
        post,
        title: title(w, one.kind, one.period),
        plain: f.value("plain").to_owned(),
        original: f.value("original").to_owned(),
        document: String::new(),
        until,
        happens: None,
    }
}

/// Hangs it out: an announcement of the village, and the disclosure that it is.
pub(super) async fn hang_out(visit: Visit, Path(id): Path<String>, mut f: Fields) -> Result<Response> {
    let (loaded, post) = entered(&visit, id_of(&id)?, load).await?;
    let rules = visit.app.rules(visit.county.id).await?;
    let days = rules.on(&loaded.path(), visit.today).posting().refuse()?;
    let w = visit.w();
    if let Some(until) = f.day("until", &w) {
        let said = said(&w, &loaded.noun, post, &f, until);
        let (id, asked) = (loaded.noun.id, days.clone());
        let written = once(&visit, post, &f, move |deed| {
            let new = deed.id();
            let made = law::announce(new, &said, deed.today, deed.now)?;
            let disclosed = deed.get(id)?.disclose(&made, asked.clone()).refuse()?;
            deed.put(&made, Verb::Create)?;
            deed.change(&disclosed, Verb::Post)?;
            Ok(format!("/announcements/{new}"))
        })
        .await;
        if let Some(done) = f.accepted(written, "plain", &visit)? {
            return Ok(done);
        }
    }
    hang_out_page(&visit, &loaded, days.value, f).again()
}
