//! Discovery, the service list and the service definitions.

use super::Call;
use super::document::{Document, Node, leaf};
use crate::decide::open311::BASE;
use crate::frame::{Error, Result, Visit};
use civic::decide::matter::Category;
use civic::decide::open311::locate::takes_needs;
use civic::decide::open311::{Open311Refusal, offered};
use civic::people::place::{Level, Place};
use civic::token::Token;
use std::collections::HashMap;
use store::people::place;

/// The service with a code.
pub(super) fn category(code: &str) -> Result<Category> {
    offered().find(|one| one.as_str() == code.trim()).ok_or_else(|| Error::refused(&Open311Refusal::Code))
}

pub(super) fn discovery(visit: &Visit) -> Document {
    let w = visit.w();
    // Definitions list the places in force, which can change with each day.
    let changeset = || leaf("changeset", format!("{} 00:00", visit.today));
    let formats = ["text/xml", "application/json"].map(|one| Node::Leaf(one.into())).into();
    let endpoint = Node::Fields(vec![
        leaf("specification", "http://wiki.open311.org/GeoReport_v2"),
        leaf("url", visit.address(BASE)),
        changeset(),
        leaf("type", if visit.app.setup().demo { "test" } else { "production" }),
        ("formats", Node::List("format", formats)),
    ]);
    let contact: Vec<&str> = [visit.county.name.as_str()].into_iter().chain(visit.county.phone.as_deref()).collect();
    let fields = vec![
        changeset(),
        leaf("contact", contact.join(" ")),
        leaf("key_service", w.t("open311-key-service")),
        ("endpoints", Node::List("endpoint", vec![endpoint])),
    ];
    Document("discovery", Node::Fields(fields))
}

pub(super) fn list(visit: &Visit) -> Document {
    let w = visit.w();
    let item = |one: Category| {
        Node::Fields(vec![
            leaf("service_code", one.as_str()),
            leaf("service_name", w.token(one)),
            leaf("description", w.t1("open311-service", "what", w.token(one))),
            leaf("metadata", true),
            leaf("type", "realtime"),
            leaf("keywords", w.other().token(one)),
            leaf("group", visit.county.name.as_str()),
        ])
    };
    Document("services", Node::List("service", offered().map(item).collect()))
}

/// Each village and hamlet with its whole name.
fn places(all: &[Place]) -> Vec<Node> {
    let by_id: HashMap<_, _> = all.iter().map(|one| (one.id, one)).collect();
    let item = |one: &Place| {
        let line = std::iter::successors(Some(one), |one| by_id.get(&one.parent?).copied()).take(3);
        let name = line
            .filter(|one| one.kind.level() != Level::County)
            .fold(String::new(), |name, one| one.name.clone() + &name);
        Node::Fields(vec![leaf("key", one.code.to_string()), leaf("name", name)])
    };
    all.iter().filter(|one| takes_needs(one)).map(item).collect()
}

pub(super) async fn definition(call: &Call) -> Result<Document> {
    let (category, w) = (category(&call.name)?, call.visit.w());
    let mut all = call.visit.read(|tx| Ok(place::ever(tx)?)).await?;
    all.retain(|one| one.holds_on(call.visit.today));
    let attribute = |order: u8, code: &str, datatype: &str, description: String, values: Vec<Node>| {
        Node::Fields(vec![
            leaf("variable", true),
            leaf("code", code),
            leaf("datatype", datatype),
            leaf("required", false),
            leaf("datatype_description", serde_json::Value::Null),
            leaf("order", order),
            leaf("description", description),
            ("values", Node::List("value", values)),
        ])
    };
    let attributes = vec![
        attribute(1, "place", "singlevaluelist", w.t("open311-attribute-place"), places(&all)),
        attribute(2, "external_id", "string", w.t("open311-attribute-external"), Vec::new()),
    ];
    let fields = vec![leaf("service_code", category.as_str()), ("attributes", Node::List("attribute", attributes))];
    Ok(Document("service_definition", Node::Fields(fields)))
}
