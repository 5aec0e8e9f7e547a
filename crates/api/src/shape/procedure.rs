//! The procedure of a project, and doorstep jobs.

use serde::Serialize;
use utoipa::ToSchema;

/// The limit, the approvals and the tender of a project.
#[derive(Serialize, ToSchema)]
pub struct Procedure {
    /// The most that the projects of its matter may cost together, in fen.
    pub limit_fen: Option<i64>,
    /// The origin of the limit: `named`, `chosen`, `first_budget`.
    pub basis: Option<String>,
    /// The budgets of the matter's other projects, in fen.
    pub others_fen: i64,
    /// Projects of other matters that look like parts of the same job and reach a further threshold with it.
    pub alike: Vec<String>,
    /// Its appraisals, oldest first.
    pub appraisals: Vec<Appraisal>,
    /// Its tender.
    pub tender: Option<Tender>,
}

/// A request to township and county, with their answers.
#[derive(Serialize, ToSchema)]
pub struct Appraisal {
    /// The sum to approve, in fen.
    pub sum_fen: i64,
    /// `township`, `county`, `approved`, `returned`, `replaced`.
    pub state: String,
    /// The day of the request.
    pub asked_on: String,
    /// The committee's reason.
    pub reason: Option<String>,
    /// The day of the township's answer.
    pub township_on: Option<String>,
    /// The township's words.
    pub township_opinion: Option<String>,
    /// The day of the county's answer.
    pub county_on: Option<String>,
    /// The county's words.
    pub county_opinion: Option<String>,
}

/// A tender.
#[derive(Serialize, ToSchema)]
pub struct Tender {
    /// `open`, `chosen`, `signed`.
    pub state: String,
    /// The fewest offers that a choice needs.
    pub least: u16,
    /// The township's reason for allowing fewer.
    pub fewer: Option<String>,
    /// The offers; empty until one was chosen.
    pub offers: Vec<Offer>,
    /// The position of the chosen offer, from 1.
    pub chosen: Option<u32>,
    /// The reason for the choice.
    pub reason: Option<String>,
    /// The contract.
    pub contract: Option<Contract>,
}

/// An offer.
#[derive(Serialize, ToSchema)]
pub struct Offer {
    /// The firm, team or craftsman.
    pub bidder: String,
    /// Its price in fen.
    pub price_fen: i64,
    /// Days of works.
    pub days: u32,
    /// Months of warranty.
    pub warranty_months: u32,
    /// The reason why it no longer counts.
    pub struck: Option<String>,
}

/// A contract.
#[derive(Serialize, ToSchema)]
pub struct Contract {
    /// Its sum in fen.
    pub sum_fen: i64,
    /// The day of signing.
    pub signed_on: String,
    /// The first day of works.
    pub from: String,
    /// The last day of works.
    pub until: String,
    /// The part that is held back after the acceptance, in fen.
    pub retention_fen: i64,
    /// For how many months.
    pub retention_months: u32,
}

/// A doorstep job.
#[derive(Serialize, ToSchema)]
pub struct Doorstep {
    /// A stable UUID.
    pub id: String,
    /// Its own address.
    pub href: String,
    /// The name of its place.
    pub place: String,
    /// Its title.
    pub title: String,
    /// Where, in words.
    pub spot: String,
    /// `agreed`, `done`, `queried`, `checked`, `dropped`.
    pub state: String,
    /// The sum that the yard heard, in fen.
    pub estimate_fen: i64,
    /// The typed cost in fen, in a village without a cash book.
    pub cost_fen: Option<i64>,
    /// The day on which it was opened.
    pub opened_on: String,
    /// The day on which it was done or given up.
    pub ended_on: Option<String>,
    /// The words of the report, or the reason for giving it up.
    pub note: Option<String>,
    /// Supervision's words.
    pub opinion: Option<String>,
    /// The address of the photo from before.
    pub before: Option<String>,
    /// The address of the photo from afterwards.
    pub after: Option<String>,
    /// The talk that agreed to it. Null if the two committees decided it, which a county must first allow.
    pub talk: Option<String>,
}
