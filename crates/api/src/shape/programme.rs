//! What county, township and village do with the places below: programmes, announcements, disclosures.

use super::Link;
use super::decide::Change;
use serde::Serialize;
use utoipa::ToSchema;

/// A line of a list of programmes.
#[derive(Serialize, ToSchema)]
pub struct ProgrammeLine {
    /// A stable UUID.
    pub id: String,
    /// Its name.
    pub name: String,
    /// The line under its name.
    pub brand: String,
    /// The name of the county or township that invites to it.
    pub place: String,
    /// First day.
    pub from: String,
    /// Last day.
    pub until: String,
    /// Where it stands: `open`, `closed`.
    pub state: String,
    /// Where more of it stands.
    pub href: String,
}

/// A programme with its work plan.
#[derive(Serialize, ToSchema)]
pub struct Programme {
    /// What its line says.
    #[serde(flatten)]
    pub line: ProgrammeLine,
    /// What it is for.
    pub goals: String,
    /// The document that it follows.
    pub plan: String,
    /// What came of it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub outcome: Option<String>,
    /// The day on which it was closed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub closed_on: Option<String>,
    /// The places that take part, by code.
    pub places: Vec<LocalBrand>,
    /// Its tasks, in the order of their last days.
    pub tasks: Vec<Task>,
}

/// What a place makes of a programme.
#[derive(Serialize, ToSchema)]
pub struct LocalBrand {
    /// The code of the place.
    pub code: String,
    /// The name of the place.
    pub place: String,
    /// Its own text.
    pub text: String,
}

/// A task of a work plan.
#[derive(Serialize, ToSchema)]
pub struct Task {
    /// What is to be reached.
    pub goal: String,
    /// Where it stands: `open`, `done`, `dropped`.
    pub state: String,
    /// The last day.
    pub due_on: String,
    /// The day on which it was done or dropped.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ended_on: Option<String>,
    /// Why it was dropped.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
    /// Whether it runs as long as its programme.
    pub standing: bool,
    /// The organisation, or the place whose office answers for it.
    pub owner: Link,
    /// The organisations that help.
    pub helpers: Vec<Link>,
    /// The document that it rests on.
    pub document: String,
    /// Which office pays, where a village is asked to do it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub funding: Option<String>,
    /// Where one sees what was done.
    pub evidence: Vec<Link>,
}

/// A line of a list of announcements.
#[derive(Serialize, ToSchema)]
pub struct AnnouncementLine {
    /// A stable UUID.
    pub id: String,
    /// Its title.
    pub title: String,
    /// The name of the place in whose name it is written.
    pub place: String,
    /// The day on which it was published.
    pub published_on: String,
    /// The last day on which it holds.
    pub until: String,
    /// The day on which the announced thing happens.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub happens_on: Option<String>,
    /// Where it stands: `standing`, or `ended` before its last day.
    pub state: String,
    /// Where more of it stands.
    pub href: String,
}

/// An announcement.
#[derive(Serialize, ToSchema)]
pub struct Announcement {
    /// What its line says.
    #[serde(flatten)]
    pub line: AnnouncementLine,
    /// What it says, in plain words.
    pub text: String,
    /// The original text, or the lines of a village's affairs.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub original: Option<String>,
    /// Number or title of the document that it passes on.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub document: Option<String>,
    /// The day on which it was ended early.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ended_on: Option<String>,
    /// Why.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
    /// Its corrections, the latest first.
    pub changes: Vec<Change>,
    /// What was asked about it.
    pub questions: String,
}

/// A question about an announcement or a movement. The program does not store who asked. The question becomes public with its answer.
#[derive(Serialize, ToSchema)]
pub struct Question {
    /// Its id; an anchor of the announcement's page.
    pub id: String,
    /// The day on which it came.
    pub received_on: String,
    /// Where it stands: `waiting`, `answered`.
    pub state: String,
    /// The last day for its answer, where a rule sets one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub due_on: Option<String>,
    /// The question as everybody reads it; missing before it is answered.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub text: Option<String>,
    /// The answer.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub answer: Option<String>,
    /// The day of the answer.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub answered_on: Option<String>,
}

/// What a village discloses of its affairs in a period, or still owes.
#[derive(Serialize, ToSchema)]
pub struct Disclosure {
    /// A stable UUID.
    pub id: String,
    /// The name of the village.
    pub village: String,
    /// What is disclosed: `general`, `finance`.
    pub kind: String,
    /// The first day of the period.
    pub from: String,
    /// The last day of the period.
    pub until: String,
    /// The last day on which it is in time.
    pub due_on: String,
    /// Where it stands: `owed`, `disclosed`.
    pub state: String,
    /// The day on which it was hung out.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub disclosed_on: Option<String>,
    /// It hangs to the end of this day at least.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub hangs_until: Option<String>,
    /// The announcement by which it was hung out.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub announcement: Option<String>,
}

/// A line of a list of published reports.
#[derive(Serialize, ToSchema)]
pub struct ReportLine {
    /// A stable UUID.
    pub id: String,
    /// The organisation whose report it is; missing for the place's own.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub organisation: Option<String>,
    /// It covers 1 January up to this day.
    pub until: String,
    /// Where it stands: `published`, or `corrected` by a later edition.
    pub state: String,
    /// Where more of it stands.
    pub href: String,
}

/// The figures of a published report, as `wugong sum-reports` reads them.
#[derive(Serialize, ToSchema)]
pub struct Report {
    /// `wugong.report.1`.
    pub format: String,
    /// What its line says.
    #[serde(flatten)]
    pub line: ReportLine,
    /// The name of its place.
    pub place: String,
    /// The code of its place.
    pub code: String,
    /// Every measure that it counted.
    pub figures: Vec<ReportFigure>,
    /// A paragraph on each case that it tells.
    pub cases: Vec<String>,
    /// The brands and features that were won in its period, each with its place.
    pub brands: Vec<String>,
}

/// One figure of a report.
#[derive(Serialize, ToSchema)]
pub struct ReportFigure {
    /// A stable name, such as `given_money`.
    pub measure: String,
    /// The measure's definition, in Chinese.
    pub definition: String,
    /// `count`, `fen` or `quarter_days`.
    pub unit: String,
    /// The total of the period.
    pub value: i64,
    /// The same months of the year before; 0 if they are not compared.
    pub before: i64,
    /// The measure of which it is a part.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub part_of: Option<String>,
    /// The counts by subject, form of talk or kind of activity.
    pub kinds: std::collections::BTreeMap<String, i64>,
}
