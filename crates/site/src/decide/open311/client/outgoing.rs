//! The content of a request to a partner.
//!
//! It holds no word, spot, point or photo of the raiser, because no erasure reaches another system (limit E11).
//! It links to the page on which the office reads them after signing in.

use crate::frame::{App, Lang, Result};
use civic::decide::matter::Category;
use civic::decide::open311::outbound::OutboundRequest;
use civic::decide::referral::{About, Ticket};
use civic::decide::remit::category_of;
use civic::people::place::{village_of, whole_name};
use civic::point::Point;
use store::Tx;
use store::decide::matter;
use store::people::place;

/// The parameters of a POST.
pub(super) struct Outgoing {
    pub(super) category: Category,
    pub(super) description: String,
    pub(super) address: String,
    pub(super) point: Option<Point>,
    /// Empty without a public picture.
    pub(super) media: String,
}

pub(super) fn outgoing(tx: &mut Tx<'_>, app: &App, request: &OutboundRequest, ticket: &Ticket) -> Result<Outgoing> {
    let (zh, line) = (app.words(Lang::Zh), place::line(tx, ticket.place)?);
    let base = app.address_in(tx, "")?;
    let (mut lines, mut place, mut media) = (Vec::new(), whole_name(&line), String::new());
    if let Some(danger) = store::decide::danger::of_subject(tx, request.about.uuid())?.filter(|one| one.is_open()) {
        lines.extend([zh.t("open311-out-danger"), zh.token(danger.hazard)]);
    }
    let (category, point, again) = match request.about {
        About::Need(id) => {
            let need = tx.get(id)?;
            let living = matter::living(tx, need.matter)?;
            let category = living.categories.first().copied().or(need.category).unwrap_or(Category::Other);
            match living.number.as_ref().filter(|_| need.is_public()) {
                Some(number) => {
                    lines.extend(living.title.iter().chain(&need.public_text).cloned());
                    if living.before.is_some() {
                        media = format!("{base}/m/{number}/photo/1");
                    }
                }
                None => lines.push(zh.t2("open311-out-unsorted", "place", &place, "what", zh.token(category))),
            }
            (category, living.point, need.is_back())
        }
        About::Fault(id) => {
            let fault = tx.get(id)?;
            let facility = tx.get(fault.facility)?;
            lines.push(zh.t2("open311-out-fault", "name", &facility.sheet.name, "number", facility.number.to_string()));
            place = format!("{place} {}", facility.sheet.spot);
            (category_of(facility.sheet.kind), facility.sheet.at, fault.is_back())
        }
    };
    lines.extend(again.then(|| zh.t("open311-out-again")));
    let reason = ticket.last.as_ref().filter(|step| step.public).and_then(|step| step.reason.as_ref());
    lines.extend(reason.map(|text| zh.t1("matter-reason", "text", text)));
    lines.extend(ticket.due.map(|day| zh.t1("open311-due", "day", zh.full_day(&day))));
    let phone = village_of(&line).and_then(|village| village.phone.as_ref());
    lines.extend(phone.map(|phone| zh.t1("open311-out-phone", "phone", phone)));
    lines.push(zh.t1("open311-out-page", "url", format!("{base}/referrals/{}", request.about.uuid())));
    lines.push(zh.t1("open311-number", "id", request.id.to_string()));
    Ok(Outgoing { category, description: lines.join("\n"), address: place, point, media })
}
