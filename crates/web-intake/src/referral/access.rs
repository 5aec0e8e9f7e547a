//! Loads a need or a fault for an office or a higher level, and decides what the current user may see. The reporter's
//! identity is never copied.

use app::decide::promise::settle::list_promises_to_settle;
use app::intake::referral::trail::ReferralHistory;
use app::{Error, Result};
use civic::decide::promise::Promise;
use civic::id::FileId;
use civic::intake::complaint::GovernmentLevel;
use civic::intake::need::{NeedEntryPoint, NeedState, NeedStep};
use civic::intake::referral::{HandlingParty, Ticket};
use civic::manage::inspection::InspectionStep;
use civic::people::organisation::Organisation;
use civic::people::place::Place;
use civic::people::standing::{StaffRole, Visibility};
use civic::point::GeoPoint;
use civic::steps::Steps;
use store::Tx;
use store::intake::referral::TicketId;
use store::intake::remit;
use store::lifecycle::matter;
use store::people::place;
use uuid::Uuid;
use web::RequestContext;
use web::parts::danger::clock::DangerDeadlineCountdown;
use web::parts::referral::load_ticket_and_path;

/// The resident's original report. An office sees it only while it is allowed to act on the ticket.
#[derive(Default)]
pub(super) struct OriginalResidentReport {
    /// The resident's own text; omitted once the committee has written a public text.
    pub(super) words: Option<String>,
    pub(super) spot: Option<String>,
    pub(super) point: Option<GeoPoint>,
    pub(super) photo: Option<FileId>,
    /// The voice note. Set only for a danger without text, because a voice can identify the resident.
    pub(super) voice: Option<FileId>,
}

/// The details of a need or a fault, before filtering for the current user.
pub(super) struct TicketDetails {
    /// URL and title of the public matter or the facility.
    pub(super) page: Option<(String, String)>,
    pub(super) public_text: Option<String>,
    pub(super) answer: Option<String>,
    /// Whether its answer must come with a public title.
    pub(super) must_become_public: bool,
    pub(super) has_come_back: bool,
    pub(super) can_become_danger: bool,
    /// The promises that a repair would settle.
    pub(super) promises: Vec<Promise>,
    pub(super) report: OriginalResidentReport,
    pub(super) trail: ReferralHistory,
    pub(super) danger: DangerDeadlineCountdown,
    /// The id that the access log records as read when this ticket is opened.
    opened: Option<Uuid>,
}

/// A need or a fault as the current user may see it.
pub(super) struct AuthorisedTicket {
    pub(super) about: TicketId,
    pub(super) ticket: Ticket,
    pub(super) thing: TicketDetails,
    pub(super) ancestors: Vec<Place>,
    pub(super) offices: Vec<Organisation>,
    pub(super) party: HandlingParty,
    pub(super) role: Option<StaffRole>,
    /// Whether the user may note progress. For a danger this outlasts the answer.
    pub(super) reports_progress: bool,
    /// Whether the words of a need name the user, who may then only pass it on.
    pub(super) names_user: bool,
    /// HTML of the map that shows the report's location.
    pub(super) map: String,
}

pub(super) fn load_ticket_details(tx: &mut Tx<'_>, about: TicketId) -> Result<TicketDetails> {
    match about {
        TicketId::Need(id) => {
            let need = tx.get(id)?;
            if need.is_confidential() || need.state == NeedState::Withdrawn {
                return Err(Error::NotFound);
            }
            let (living, danger) = (matter::get_following_merge(tx, need.matter)?, need.door == NeedEntryPoint::Danger);
            let answer = need.answer_with_reason();

            Ok(TicketDetails {
                can_become_danger: need.allows(NeedStep::MarkDanger),
                promises: if living.is_public() { list_promises_to_settle(tx, living.id)? } else { Vec::new() },
                must_become_public: need.must_become_public(),
                has_come_back: need.needs_own_answer(),
                trail: ReferralHistory::load_for_need(tx, &need, &living)?,
                danger: DangerDeadlineCountdown::load(tx, about)?,
                report: OriginalResidentReport {
                    voice: need.audio.filter(|_| danger && need.what.is_none()),
                    words: need.what.filter(|_| danger || !living.is_public()),
                    spot: need.spot,
                    point: need.point,
                    photo: need.photo,
                },
                page: living.number.map(|number| format!("/m/{number}")).zip(living.title),
                public_text: need.public_text,
                answer,
                opened: Some(id.uuid()),
            })
        }
        TicketId::Fault(id) => {
            let fault = tx.get(id)?;
            let facility = tx.get(fault.facility)?;
            let danger = DangerDeadlineCountdown::load(tx, about)?;
            let voice = fault.audio.filter(|_| danger.is_danger_open() && fault.words.is_none());
            Ok(TicketDetails {
                can_become_danger: fault.allows(InspectionStep::MarkDanger),
                trail: ReferralHistory::load_for_fault(tx, &fault)?,
                danger,
                report: OriginalResidentReport {
                    words: fault.words,
                    photo: fault.photo,
                    voice,
                    point: fault.point.or(facility.sheet.at),
                    ..OriginalResidentReport::default()
                },
                page: Some((format!("/f/{}", facility.number), facility.sheet.name)),
                public_text: None,
                answer: fault.answer,
                must_become_public: false,
                has_come_back: false,
                promises: Vec::new(),
                opened: fault.resident.map(|id| id.uuid()),
            })
        }
    }
}

/// Loads the ticket and authorises the request. An office has access if the routing history names it, but stops seeing
/// the original report once it has answered or forwarded the ticket.
pub(super) async fn load_authorised_ticket(ctx: &RequestContext, id: &str) -> Result<AuthorisedTicket> {
    let id = Uuid::parse_str(id).map_err(|_| Error::NotFound)?;
    let (mut thing, ancestors, offices, about, ticket, path) = ctx
        .read_transaction(move |tx| {
            let (about, ticket, path) = load_ticket_and_path(tx, id)?;
            Ok((
                load_ticket_details(tx, about)?,
                place::ancestors(tx, ticket.place)?,
                remit::list_referable_offices(tx, &path)?,
                about,
                ticket,
                path,
            ))
        })
        .await?;
    let own = thing.trail.find_office(ctx.acting_organisation().map(|own| own.id)).map(|own| own.id);
    let role = ctx.authorise_with_owning_organisation(own, &path, Visibility::Draft)?;
    let party = match (own, role) {
        (Some(own), _) => HandlingParty::Organisation(own),
        (None, Some(StaffRole::Township)) => HandlingParty::Desk(GovernmentLevel::Township),
        (None, Some(StaffRole::County)) => HandlingParty::Desk(GovernmentLevel::County),
        (None, _) => HandlingParty::COMMITTEE,
    };
    let is_responsible = party.organisation().is_none_or(|own| ticket.organisation() == Some(own));
    let acts = ticket.can_be_handled_by(party) || (is_responsible && thing.danger.is_danger_open());
    thing.trail = thing.trail.with_photo_path(format!("/referrals/{id}/photo"));
    ctx.set_access_log_subjects(thing.opened.filter(|_| acts));
    if !acts {
        thing.report = OriginalResidentReport::default();
        if party != HandlingParty::COMMITTEE && ticket.last.as_ref().is_none_or(|last| last.from != party) {
            thing.trail = thing.trail.without_private_reasons();
            thing.answer = thing.answer.filter(|_| thing.page.is_some());
        }
    }
    let map = web::map::figure::render_small_map(ctx, thing.report.point).await?;
    let (account, today) = (ctx.account().ok(), ctx.today);
    let words = thing.report.words.clone().filter(|_| matches!(about, TicketId::Need(_))).unwrap_or_default();
    let names_user = !words.is_empty()
        && ctx
            .read_transaction(move |tx| app::intake::need::is_account_named_in_text(tx, account, &words, today))
            .await?;

    Ok(AuthorisedTicket {
        names_user,
        about,
        ticket,
        thing,
        ancestors,
        offices,
        party,
        role,
        map,
        reports_progress: acts,
    })
}
