//! The page on which a person sets the hours without messages (limit AF14).

use crate::frame::{Fields, Page, Result, Route, View, Visit, W, once_quiet};
use askama::Template;
use axum::response::Response;
use civic::people::quiet_hours::QuietHours;
use civic::people::standing::{Action, Visibility};
use store::Quiet;
use store::people::quiet_hours;

pub(super) fn routes() -> Vec<Route> {
    vec![Route::get("/mine/quiet", Action::OwnThings, show), Route::post("/mine/quiet", Action::OwnThings, set)]
}

#[derive(Template)]
#[template(path = "people/quiet_hours.html")]
struct QuietPage {
    v: View,
    f: Fields,
    done: bool,
    /// The hours that hold now; `None` for an account without a phone.
    current: Option<String>,
    hours: Vec<(String, String)>,
}

fn hour(hour: i64, w: &W) -> String {
    let key = match hour {
        0..=4 => "quiet-hour-night",
        5..=11 => "quiet-hour-morning",
        12 => "quiet-hour-noon",
        13..=17 => "quiet-hour-afternoon",
        _ => "quiet-hour-evening",
    };
    w.t1(key, "n", if hour == 0 { 12 } else { (hour - 1) % 12 + 1 })
}

/// The hours in a sentence.
pub(super) fn in_words(hours: QuietHours, w: &W) -> String {
    match hours.hours() {
        (from, until) if from == until => w.t("quiet-none"),
        (from, until) => w.t2("quiet-between", "from", hour(from, w), "until", hour(until, w)),
    }
}

/// The hours of the person who is signed in; `None` without a phone. A helper neither reads nor sets them.
async fn own(visit: &Visit) -> Result<Option<QuietHours>> {
    visit.may(&[], Visibility::Public)?;
    visit.own_resident()?;
    let id = visit.account()?;
    let read = move |tx: &mut store::Tx<'_>| Ok(tx.get(id)?.phone.map(|_| quiet_hours::get(tx, id)).transpose()?);
    visit.read(read).await
}

fn page(visit: &Visit, current: Option<QuietHours>, f: Fields, done: bool) -> Page<QuietPage> {
    let w = visit.w();
    let hours = (0..24).map(|n: i64| (n.to_string(), hour(n, &w))).collect();
    Page(QuietPage { v: View::new(visit), f, done, current: current.map(|hours| in_words(hours, &w)), hours })
}

async fn show(visit: Visit, asked: Fields) -> Result<Response> {
    let current = own(&visit).await?;
    let (from, until) = current.unwrap_or_default().hours();
    let f = Fields::empty(&visit.app).with("from", from.to_string()).with("until", until.to_string());
    page(&visit, current, f, asked.is("done", "1")).ok()
}

async fn set(visit: Visit, mut f: Fields) -> Result<Response> {
    let (current, id) = (own(&visit).await?, visit.account()?);
    let [from, until] = ["from", "until"].map(|name| f.value(name).parse().unwrap_or(-1));
    match QuietHours::new(from, until) {
        _ if current.is_none() => {}
        Err(refusal) => f.refuse(&refusal, "until", &visit.w(), &visit.today),
        Ok(hours) => {
            return once_quiet(&visit, &f, Quiet::Preference, move |tx| {
                quiet_hours::put(tx, id, hours)?;
                Ok("/mine/quiet?done=1".to_owned())
            })
            .await;
        }
    }
    page(&visit, current, f, false).again()
}
