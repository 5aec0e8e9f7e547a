//! Decides what the API exposes of a need: its public part, or its state and answer for the partner that sent it.

use super::document::{DocumentNode, leaf_field};
use app::Locale;
use civic::intake::complaint::GovernmentLevel;
use civic::intake::need::NeedState;
use civic::intake::open311::{choose_service_category, format_w3c_time};
use civic::lifecycle::matter::Category;
use civic::point::{GeoPoint, format_degrees};
use civic::time::Timestamp;
use civic::token::StrEnum;
use store::intake::open311::listed::ServiceRequestRow;
use web::RequestContext;

pub(super) struct ServiceRequestView {
    pub(super) id: String,
    pub(super) open: bool,
    pub(super) category: Category,
    pub(super) requested: Timestamp,
    pub(super) updated: Timestamp,
    /// A counter that changes with every update.
    revision: i64,
    notes: Option<String>,
    details: RequestDetails,
}

/// The descriptive fields of a service request. All are empty for a complaint or a dispute.
#[derive(Default)]
struct RequestDetails {
    description: Option<String>,
    agency: Option<String>,
    notice: Option<String>,
    expected: Option<Timestamp>,
    address: Option<String>,
    address_id: Option<String>,
    point: Option<GeoPoint>,
    media: Option<String>,
}

fn find_agency_name(row: &ServiceRequestRow, ctx: &RequestContext) -> Option<String> {
    let [_, village, township] = &row.places;
    row.office.clone().or_else(|| match row.desk {
        Some(GovernmentLevel::County) => Some(ctx.county.name.clone()),
        Some(GovernmentLevel::Township) => township.clone(),
        Some(GovernmentLevel::Village) | None => village.clone(),
    })
}

fn build_request_details(row: &ServiceRequestRow, ctx: &RequestContext, w: &Locale) -> RequestDetails {
    let (need, own) = (&row.need, row.ticket.is_some());
    let mut names: Vec<&str> = row.places.iter().rev().flatten().map(String::as_str).collect();
    names.dedup();
    let texts: Vec<&str> = row.title.iter().chain(&need.public_text).map(String::as_str).collect();
    let page = row.number.as_ref().map(|number| ctx.absolute_url_for(&format!("/m/{number}")));
    RequestDetails {
        description: if own { need.what.clone() } else { Some(texts.join("\n")) },
        agency: find_agency_name(row, ctx),
        notice: page.as_ref().map(|page| w.t1("open311-page", "url", page)),
        expected: need.due.as_ref().filter(|_| need.is_open()).map(|due| ctx.zone.end_of_day(due.day).plus_seconds(-1)),
        address: Some(names.concat()),
        address_id: Some(row.place_code.clone()),
        point: if own { need.point } else { row.point },
        media: page.filter(|_| row.pictured).map(|page| format!("{page}/photo/1")),
    }
}

impl ServiceRequestView {
    /// Builds the API view of a service request; `None` if the row is for the public list and its need is not public.
    pub(super) fn from_row(row: &ServiceRequestRow, ctx: &RequestContext) -> Option<Self> {
        let (need, w) = (&row.need, ctx.locale());
        let (id, requested, revision) = match row.ticket {
            Some((at, changes)) => (row.id.to_string(), at, changes),
            // Expose only the day of the report, because the exact time could identify the resident.
            None => (
                row.number.clone().filter(|_| need.is_public())?,
                ctx.zone.start_of_day(need.raised),
                row.changed.millis(),
            ),
        };
        let notes = match need.state {
            _ if need.is_confidential() => Some(w.t("open311-withheld")),
            NeedState::Withdrawn => Some(w.enum_label(need.state)),
            NeedState::Answered => {
                let reason = need.reason.as_ref().map(|text| w.t1("matter-reason", "text", text));
                Some(need.reply.iter().cloned().chain(reason).collect::<Vec<_>>().join("\n"))
            }
            _ => find_agency_name(row, ctx).map(|who| w.t1("referral-lies", "who", who)),
        };
        Some(Self {
            id,
            open: need.is_open() && !need.is_confidential(),
            category: choose_service_category(&row.categories),
            requested,
            updated: row.changed,
            revision,
            notes,
            details: if need.is_confidential() {
                RequestDetails::default()
            } else {
                build_request_details(row, ctx, &w)
            },
        })
    }

    pub(super) fn into_request_node(self, w: &Locale) -> DocumentNode {
        let degrees =
            |of: fn(GeoPoint) -> i64| self.details.point.and_then(|at| format_degrees(of(at)).parse::<f64>().ok());
        let (lat, long) = (degrees(|at| at.lat), degrees(|at| at.lon));
        DocumentNode::Fields(vec![
            leaf_field("service_request_id", self.id),
            leaf_field("status", if self.open { "open" } else { "closed" }),
            leaf_field("status_notes", self.notes),
            leaf_field("service_name", w.enum_label(self.category)),
            leaf_field("service_code", self.category.as_str()),
            leaf_field("description", self.details.description),
            leaf_field("agency_responsible", self.details.agency),
            leaf_field("service_notice", self.details.notice),
            leaf_field("requested_datetime", format_w3c_time(self.requested)),
            leaf_field("updated_datetime", format_w3c_time(self.updated)),
            leaf_field("expected_datetime", self.details.expected.map(format_w3c_time)),
            leaf_field("address", self.details.address),
            leaf_field("address_id", self.details.address_id),
            leaf_field("zipcode", serde_json::Value::Null),
            leaf_field("lat", lat),
            leaf_field("long", long),
            leaf_field("media_url", self.details.media),
        ])
    }

    /// The latest change, as an element of a list of updates.
    pub(super) fn into_update_node(self) -> DocumentNode {
        DocumentNode::Fields(vec![
            leaf_field("update_id", format!("{}_{}", self.id, self.revision)),
            leaf_field("service_request_id", self.id),
            leaf_field("status", if self.open { "OPEN" } else { "CLOSED" }),
            leaf_field("updated_datetime", format_w3c_time(self.updated)),
            leaf_field("description", self.notes),
            leaf_field("media_url", serde_json::Value::Null),
        ])
    }
}
