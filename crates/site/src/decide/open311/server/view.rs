//! Decides what leaves of a need: its public part, or its state and answer for the partner that sent it.

use super::document::{Node, leaf};
use crate::frame::{Visit, W};
use civic::decide::complaint::Desk;
use civic::decide::matter::Category;
use civic::decide::need::NeedState;
use civic::decide::open311::{listed_as, w3};
use civic::point::{Point, in_degrees};
use civic::time::Timestamp;
use civic::token::Token;
use store::decide::open311::listed::Listed;

/// A service request as its reader gets it.
pub(super) struct Shown {
    pub(super) id: String,
    pub(super) open: bool,
    pub(super) category: Category,
    pub(super) requested: Timestamp,
    pub(super) updated: Timestamp,
    /// Differs after each change.
    revision: i64,
    notes: Option<String>,
    details: Details,
}

/// All of this stays empty for a complaint or a dispute.
#[derive(Default)]
struct Details {
    description: Option<String>,
    agency: Option<String>,
    notice: Option<String>,
    expected: Option<Timestamp>,
    address: Option<String>,
    address_id: Option<String>,
    point: Option<Point>,
    media: Option<String>,
}

fn agency(row: &Listed, visit: &Visit) -> Option<String> {
    let [_, village, township] = &row.places;
    row.office.clone().or_else(|| match row.desk {
        Some(Desk::County) => Some(visit.county.name.clone()),
        Some(Desk::Township) => township.clone(),
        Some(Desk::Village) | None => village.clone(),
    })
}

fn details(row: &Listed, visit: &Visit, w: &W) -> Details {
    let (need, own) = (&row.need, row.ticket.is_some());
    let mut names: Vec<&str> = row.places.iter().rev().flatten().map(String::as_str).collect();
    names.dedup();
    let texts: Vec<&str> = row.title.iter().chain(&need.public_text).map(String::as_str).collect();
    let page = row.number.as_ref().map(|number| visit.address(&format!("/m/{number}")));
    Details {
        description: if own { need.what.clone() } else { Some(texts.join("\n")) },
        agency: agency(row, visit),
        notice: page.as_ref().map(|page| w.t1("open311-page", "url", page)),
        expected: need.due.as_ref().filter(|_| need.is_open()).map(|due| visit.zone.end(due.day).plus_seconds(-1)),
        address: Some(names.concat()),
        address_id: Some(row.place_code.clone()),
        point: if own { need.point } else { row.point },
        media: page.filter(|_| row.pictured).map(|page| format!("{page}/photo/1")),
    }
}

impl Shown {
    /// `None` for a row of the public list whose need is not public.
    pub(super) fn of(row: &Listed, visit: &Visit) -> Option<Self> {
        let (need, w) = (&row.need, visit.w());
        let (id, requested, revision) = match row.ticket {
            Some((at, changes)) => (row.id.to_string(), at, changes),
            // The time of day could point at the raiser.
            None => {
                (row.number.clone().filter(|_| need.is_public())?, visit.zone.start(need.raised), row.changed.millis())
            }
        };
        let notes = match need.state {
            _ if need.is_private() => Some(w.t("open311-withheld")),
            NeedState::Withdrawn => Some(w.token(need.state)),
            NeedState::Answered => {
                let reason = need.reason.as_ref().map(|text| w.t1("matter-reason", "text", text));
                Some(need.reply.iter().cloned().chain(reason).collect::<Vec<_>>().join("\n"))
            }
            _ => agency(row, visit).map(|who| w.t1("referral-lies", "who", who)),
        };
        Some(Self {
            id,
            open: need.is_open() && !need.is_private(),
            category: listed_as(&row.categories),
            requested,
            updated: row.changed,
            revision,
            notes,
            details: if need.is_private() { Details::default() } else { details(row, visit, &w) },
        })
    }

    /// Its element in a list of requests.
    pub(super) fn request(self, w: &W) -> Node {
        let degrees = |of: fn(Point) -> i64| self.details.point.and_then(|at| in_degrees(of(at)).parse::<f64>().ok());
        let (lat, long) = (degrees(|at| at.lat), degrees(|at| at.lon));
        Node::Fields(vec![
            leaf("service_request_id", self.id),
            leaf("status", if self.open { "open" } else { "closed" }),
            leaf("status_notes", self.notes),
            leaf("service_name", w.token(self.category)),
            leaf("service_code", self.category.as_str()),
            leaf("description", self.details.description),
            leaf("agency_responsible", self.details.agency),
            leaf("service_notice", self.details.notice),
            leaf("requested_datetime", w3(self.requested)),
            leaf("updated_datetime", w3(self.updated)),
            leaf("expected_datetime", self.details.expected.map(w3)),
            leaf("address", self.details.address),
            leaf("address_id", self.details.address_id),
            leaf("zipcode", serde_json::Value::Null),
            leaf("lat", lat),
            leaf("long", long),
            leaf("media_url", self.details.media),
        ])
    }

    /// Its last change, as an element in a list of updates.
    pub(super) fn update(self) -> Node {
        Node::Fields(vec![
            leaf("update_id", format!("{}_{}", self.id, self.revision)),
            leaf("service_request_id", self.id),
            leaf("status", if self.open { "OPEN" } else { "CLOSED" }),
            leaf("updated_datetime", w3(self.updated)),
            leaf("description", self.notes),
            leaf("media_url", serde_json::Value::Null),
        ])
    }
}
