//! Decide together: matters, meetings, resolutions, postings.

use super::Link;
use serde::Serialize;
use utoipa::ToSchema;

/// A line of a list of matters.
#[derive(Serialize, ToSchema)]
pub struct MatterLine {
    /// Its public number.
    pub number: String,
    /// Its title.
    pub title: String,
    /// What it is about.
    pub categories: Vec<String>,
    /// The name of its place.
    pub place: String,
    /// Its status: `new`, `in_progress`, `referred`, `completed`, `declined` or `stopped`.
    pub status: String,
    /// What to know beside the status: `disputed`, `resolution_void` or `raised_again`.
    pub caveat: Option<String>,
    /// Where it stands in the first stage.
    pub decide: String,
    /// Where it stands in the stage *build*: `ahead`, `open`, `done`.
    pub build: String,
    /// In the stage *manage*.
    pub manage: String,
    /// In the stage *evaluate*.
    pub evaluate: String,
    /// In the stage *share*.
    pub share: String,
    /// When something last happened to it, in milliseconds since 1970.
    pub moved_at: i64,
    /// Where more of it stands.
    pub href: String,
}

/// Something that happened to a matter.
#[derive(Serialize, ToSchema)]
pub struct Event {
    /// Its name within the matter; an anchor of the matter's page.
    pub id: String,
    /// The stage in which it happened.
    pub stage: String,
    /// The day on which it happened.
    pub day: String,
    /// What happened, in one sentence, in the language asked for.
    pub say: String,
    /// The paragraphs behind it.
    pub details: Vec<String>,
    /// The tables behind it.
    pub tables: Vec<Table>,
    /// Pages that say more.
    pub links: Vec<String>,
}

/// A table.
#[derive(Serialize, ToSchema)]
pub struct Table {
    /// What it shows.
    pub caption: String,
    /// Heads of its columns.
    pub head: Vec<String>,
    /// Its rows.
    pub rows: Vec<Vec<String>>,
}

/// A step of a matter between offices.
#[derive(Serialize, ToSchema)]
pub struct Referral {
    /// `routed`, `handed`, `returned`, `climbed` or `answered`.
    pub step: String,
    /// Its day.
    pub day: String,
    /// The office that took the step or was late; null if `from_desk` names the body.
    pub from_office: Option<String>,
    /// `village`, `township` or `county`.
    pub from_desk: Option<String>,
    /// The office that holds it after the step; null is the committee.
    pub office: Option<String>,
    /// The reason, if it was given while the matter was public.
    pub reason: Option<String>,
}

/// A matter with its whole chain.
#[derive(Serialize, ToSchema)]
pub struct Matter {
    /// Its public number.
    pub number: String,
    /// Its title.
    pub title: String,
    /// What it is about.
    pub categories: Vec<String>,
    /// Its kind: `works`, `service`, `rule` or `allocation`.
    pub kind: String,
    /// The code of its place.
    pub place: String,
    /// Its status: `new`, `in_progress`, `referred`, `completed`, `declined` or `stopped`.
    pub status: String,
    /// What to know beside the status: `disputed`, `resolution_void` or `raised_again`.
    pub caveat: Option<String>,
    /// Where it stands in the first stage.
    pub decide: String,
    /// Where it stands in the stage *build*.
    pub build: String,
    /// In the stage *manage*.
    pub manage: String,
    /// In the stage *evaluate*.
    pub evaluate: String,
    /// In the stage *share*.
    pub share: String,
    /// The day on which it was first raised.
    pub created_on: String,
    /// Public numbers of matters that were merged into it.
    pub merged: Vec<String>,
    /// The name of the office that owes the answer; null if the committee owes it or nobody waits.
    pub lies_with: Option<String>,
    /// The level that a late answer has climbed to: `township` or `county`.
    pub climbed_to: Option<String>,
    /// The last 50 steps between offices, oldest first.
    pub referrals: Vec<Referral>,
    /// What happened, by stage and day.
    pub events: Vec<Event>,
    /// What stands at the gates between its stages.
    pub gates: String,
    /// Who leads, does, advises and checks.
    pub matrix: String,
    /// Its meetings and talks.
    pub meetings: Vec<String>,
    /// Its resolutions.
    pub resolutions: Vec<String>,
    /// Its postings.
    pub postings: Vec<String>,
    /// Its projects.
    pub projects: Vec<String>,
    /// Its facilities.
    pub facilities: Vec<String>,
    /// Its surveys.
    pub surveys: Vec<String>,
    /// What was or is to be put right of it.
    pub rectifications: Vec<String>,
    /// The editions of its case.
    pub cases: Vec<String>,
}

/// A line of a list of meetings.
#[derive(Serialize, ToSchema)]
pub struct MeetingLine {
    /// A stable UUID.
    pub id: String,
    /// Its title, or that of the first matter that it hears; a talk may have none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub title: Option<String>,
    /// Which body meets, or what kind of talk it is.
    pub kind: String,
    /// The name of its place.
    pub place: String,
    /// The day on which it is or was held.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub day: Option<String>,
    /// At what time, `HH:MM` in the zone of the county.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub time: Option<String>,
    /// Where people meet.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub venue: Option<String>,
    /// Where it stands.
    pub state: String,
    /// Where more of it stands.
    pub href: String,
}

/// A meeting of a body, or a talk. It says how many came and never who.
#[derive(Serialize, ToSchema)]
pub struct Meeting {
    /// What its line says.
    #[serde(flatten)]
    pub line: MeetingLine,
    /// What one vote stands for: `person`, `household`, `area`; missing at a talk.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub mode: Option<String>,
    /// Whether it was held on paper and entered afterwards.
    pub on_paper: bool,
    /// Who kept it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub kept_by: Option<String>,
    /// Who wrote its minutes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub recorder: Option<String>,
    /// Why it was put off, called off or failed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
    /// The call that holds.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub call: Option<Call>,
    /// Who stands on its roll; missing before that was fixed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub roll: Option<Weight>,
    /// Who came, with those who left before the end; missing before it began.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub came: Option<Weight>,
    /// Those of `came` who took part online; missing if nobody did.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub online: Option<Weight>,
    /// What was put to the vote, in that order.
    pub motions: Vec<Motion>,
    /// What was said, and what came of it.
    pub points: Vec<Point>,
    /// The public matters that it hears.
    pub matters: Vec<Link>,
    /// The failed meeting that it took up again.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub before: Option<String>,
    /// The meeting that took it up again.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub after: Option<String>,
}

/// How a meeting was called.
#[derive(Serialize, ToSchema)]
pub struct Call {
    /// Which body called it.
    pub convener: String,
    /// The day on which people were told.
    pub notice_on: String,
    /// How they were told.
    pub channels: Vec<String>,
    /// Why there could be no longer notice.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ad_hoc_reason: Option<String>,
    /// What is to be decided.
    pub agenda: Vec<String>,
}

/// So many persons, households or owners.
#[derive(Serialize, ToSchema)]
pub struct Weight {
    /// How many.
    pub units: i64,
    /// What they own, in square centimetres; where area counts besides the number.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub area_cm2: Option<i64>,
}

/// What was put to the vote.
#[derive(Serialize, ToSchema)]
pub struct Motion {
    /// Its id; an anchor of the meeting's page.
    pub id: String,
    /// What was to be decided, as it was first put.
    pub text: String,
    /// The matter that it is about.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub matter: Option<String>,
    /// Of an amendment: the id of the motion whose wording it replaces if it passes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub amends: Option<String>,
    /// The wording that is voted on, if an amendment passed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub amended: Option<String>,
    /// How the vote is taken.
    pub ballot_mode: String,
    /// Where it stands.
    pub state: String,
    /// Its counts, the first one first; the last one holds.
    pub counts: Vec<Count>,
}

/// One count of a motion.
#[derive(Serialize, ToSchema)]
pub struct Count {
    /// 1 for the first count, and so on.
    pub turn: u32,
    /// Why it was counted again.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
    /// The day of the vote.
    pub day: String,
    /// Who stood on the roll.
    pub roll: Weight,
    /// Who had come by then, with those who had left.
    pub came: Weight,
    /// Who was there.
    pub there: Weight,
    /// Who of them did not vote because it was their own affair.
    pub recused: Weight,
    /// Who was in favour.
    pub in_favour: Weight,
    /// Who was against.
    pub against: Weight,
    /// Who abstained.
    pub abstained: Weight,
    /// Ballots on paper that say nothing clear.
    pub invalid: Weight,
    /// How many had to be there, or to take part.
    pub needed: Weight,
    /// Of whom the share in favour was taken: `roll`, `present`, `taking_part`.
    pub base_of: String,
    /// How many these were.
    pub base: Weight,
    /// How many in favour were needed.
    pub needed_in_favour: Weight,
    /// What it comes to.
    pub outcome: String,
    /// What those against said.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub dissent: Option<String>,
    /// The rule about who must be there: pack, version, rule and the digest of the pack.
    pub quorum_rule: String,
    /// The rule about who must be in favour.
    pub decision_rule: String,
}

/// What was said at a talk. Who said it stands nowhere.
#[derive(Serialize, ToSchema)]
pub struct Point {
    /// What was said.
    pub text: String,
    /// The body or function that takes it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub taken_by: Option<String>,
    /// By which day.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub due_on: Option<String>,
    /// What came of it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub outcome: Option<String>,
    /// Why.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
}

/// A resolution.
#[derive(Serialize, ToSchema)]
pub struct ResolutionLine {
    /// A stable UUID.
    pub id: String,
    /// The public number of its matter.
    pub matter: String,
    /// The title of its matter.
    pub title: String,
    /// The name of its place.
    pub place: String,
    /// What was resolved.
    pub text: String,
    /// The body or function that acts.
    pub who_acts: String,
    /// By which day.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub due_on: Option<String>,
    /// The day on which it was resolved.
    pub resolved_on: String,
    /// The day from which it binds.
    pub effective_on: String,
    /// Where it stands.
    pub state: String,
    /// Whether a recount or an objection overturned it. `state` tells only the first.
    pub overturned: bool,
    /// Where more of it stands.
    pub href: String,
}

/// A resolution with the vote that made it.
#[derive(Serialize, ToSchema)]
pub struct Resolution {
    /// What its line says.
    #[serde(flatten)]
    pub line: ResolutionLine,
    /// The most that the projects of its matter may cost together, in fen, if it names a sum.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub sum_fen: Option<i64>,
    /// The count that holds.
    pub count: Count,
    /// The meeting that resolved it.
    pub meeting: String,
    /// Its posting, once it hangs.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub posting: Option<String>,
}

/// A posting.
#[derive(Serialize, ToSchema)]
pub struct Posting {
    /// A stable UUID.
    pub id: String,
    /// The public number of its matter.
    pub matter: String,
    /// The name of its place.
    pub place: String,
    /// What it says now.
    pub text: String,
    /// Where the sheet hangs.
    pub hangs_at: String,
    /// The day on which it was posted.
    pub posted_on: String,
    /// The last day on which it hangs.
    pub until: String,
    /// The last day on which one may object.
    pub objections_until: String,
    /// Where it stands.
    pub state: String,
    /// Whether a recount or an objection overturned its resolution.
    pub overturned: bool,
    /// How many corrections it has had.
    pub corrections: u32,
    /// Where more of it stands.
    pub href: String,
}

/// A posting with what was corrected, and what was objected and answered.
#[derive(Serialize, ToSchema)]
pub struct PostingWithAnswers {
    /// The posting.
    #[serde(flatten)]
    pub posting: Posting,
    /// The resolution that it posts.
    pub resolution: String,
    /// Its corrections in order.
    pub changes: Vec<Change>,
    /// The objections to it in order.
    pub objections: Vec<Objection>,
}

/// A correction of something that everybody had read. What it said before stays readable.
#[derive(Serialize, ToSchema)]
pub struct Change {
    /// The day on which it was corrected.
    pub day: String,
    /// Why.
    pub reason: String,
    /// What it said before.
    pub before: String,
    /// What it says after.
    pub after: String,
    /// The last day before.
    pub until_before: String,
    /// The last day after.
    pub until_after: String,
}

/// An objection as everybody reads it: never its words or who made it.
#[derive(Serialize, ToSchema)]
pub struct Objection {
    /// Under which number the answer stands, from 1.
    pub n: i64,
    /// The day on which it came.
    pub received_on: String,
    /// The last day for its answer, where a rule sets one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub due_on: Option<String>,
    /// Where it stands.
    pub state: String,
    /// What came of it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub outcome: Option<String>,
    /// The answer.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub answer: Option<String>,
    /// The day of the answer.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub answered_on: Option<String>,
}
