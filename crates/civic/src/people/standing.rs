//! Authorisation: staff roles, permissions (`Action`), appointments, and the single function that decides access.

use crate::id::{AccountId, MatterId, OrganisationId, PlaceId, StandingId};
use crate::people::place::PlaceLevel;
use crate::persons::{ErasurePolicy, HasPersonalData, PersonalDataColumns, PersonalDataKind, RetentionPeriod};
use crate::record::{AuditFieldWriter, Auditable, EntityKind};
use crate::refusal::TextFieldError;
use crate::refusals;
use crate::str_enum;
use crate::text;
use crate::time::Day;
use uuid::Uuid;

str_enum! {
    /// The role in which a staff member acts. Residents act without one.
    pub enum StaffRole = "post" {
        /// Grid worker (neighbourhood liaison) or facilitator: helps residents, records their needs and runs informal
        /// courtyard meetings.
        Facilitator = "facilitator",
        /// Member of the villagers' or residents' committee.
        Committee = "committee",
        /// Member of the supervision committee.
        Supervision = "supervision",
        /// Township officer.
        Township = "township",
        /// County officer.
        County = "county",
        /// Auditor: reads everything that is not personal, changes nothing.
        Auditor = "auditor",
        /// An organisation acting in its own name. Used only in the audit log and access log, never in a staff
        /// appointment.
        Organisation = "organisation",
    }
    /// A permission. Every route of the site requires exactly one.
    pub enum Action = "action" {
        /// Read public pages and data.
        ReadPublic = "read_public",
        /// Sign in or out, and switch language or theme.
        EnterSite = "enter_site",
        /// View and change one's own data and submissions.
        OwnThings = "own_things",
        /// Submit a need (a request or problem) in one's own name.
        RaiseNeed = "raise_need",
        /// Record a need for somebody else, with consent.
        HelpRaise = "help_raise",
        /// Read untriaged needs with their original text, audio and contact details.
        ReadNeeds = "read_needs",
        /// Triage, merge and answer needs, and log how an answer was delivered.
        HandleNeeds = "handle_needs",
        /// See how many needs got a private answer, and note that a raiser disputes hers.
        OverseeAnswers = "oversee_answers",
        /// Read and answer complaints about the next lower level of administration; read the list of private cases.
        HandleComplaints = "handle_complaints",
        /// Reassign or answer a need or a fault report. Township and county may do so once it has been escalated to
        /// them.
        StepIn = "step_in",
        /// Upload and remove the layers of the map.
        KeepLayers = "keep_layers",
        /// Issue API keys to Open311 partners and set their endpoints.
        KeepPartners = "keep_partners",
        /// Edit the routing table, which says which body handles which kind of need.
        KeepRemits = "keep_remits",
        /// Run an informal meeting (courtyard meeting, evening talk), and record the points raised and who is
        /// responsible for each.
        HoldTalk = "hold_talk",
        /// Call an informal meeting, or record one afterwards. Residents may do so where they live.
        CallTalk = "call_talk",
        /// Mark a promise made to residents as done, delayed or dropped.
        KeepPromise = "keep_promise",
        /// Send a reminder about an overdue promise at one's place.
        Remind = "remind",
        /// Declare that a matter in one's village affects one's own household too.
        SayWeToo = "say_we_too",
        /// Record a visit note at a resident's request.
        NoteVisit = "note_visit",
        /// Write a topic for decision and its options, and record the steps required before the vote.
        PrepareTopic = "prepare_topic",
        /// Open a stage of a matter when its conditions hold, and mark it as done.
        OpenStage = "open_stage",
        /// Correct the kind of a matter.
        ChangeKind = "change_kind",
        /// Pledge a contribution to a project, directly or through a helper.
        Contribute = "contribute",
        /// Record paper pledges and received contributions.
        KeepBook = "keep_book",
        /// Confirm a recorded contribution as the second person.
        ConfirmContribution = "confirm_contribution",
        /// Create and advance a levy (a collection of money or labour from households), and enter exemptions, requests
        /// and receipts.
        KeepLevy = "keep_levy",
        /// Enter the signatures of households for a levy.
        AskLevy = "ask_levy",
        /// Check a levy for the township.
        ReviewLevy = "review_levy",
        /// Approve a levy for the county.
        ApproveLevy = "approve_levy",
        /// Confirm a levy's receipts as the second person.
        CheckLevy = "check_levy",
        /// Compare a levy's signatures with the households after the vote.
        CheckLevySignatures = "check_levy_signatures",
        /// Detach a resident's lost phone.
        ConfirmLostPhone = "confirm_lost_phone",
        /// Confirm or cancel a resident's departure or erasure, as the second party.
        ConfirmDeparture = "confirm_departure",
        /// Create, publish and advance a project, and issue change orders for its budget.
        PlanProject = "plan_project",
        /// Review a project's cost for the township, and allow a tender with fewer offers than required.
        ReviewProject = "review_project",
        /// Approve a project's cost for the county.
        ApproveProject = "approve_project",
        /// Record the acceptance inspection of finished works.
        AcceptWorks = "accept_works",
        /// Confirm an acceptance as the second person, and recheck repaired defects.
        ConfirmWorks = "confirm_works",
        /// Apply for an award (a government subsidy) for a project.
        ClaimAward = "claim_award",
        /// Approve or refuse an application for a project subsidy, and record payments.
        DecideAward = "decide_award",
        /// Review an application for a project subsidy before the county decides on it.
        ReviewAward = "review_award",
        /// Decide on an application for a project subsidy that the township has reviewed.
        ApproveAward = "approve_award",
        /// Confirm in the village that a project subsidy arrived.
        ConfirmAward = "confirm_award",
        /// Write a project's final financial statement.
        KeepAccount = "keep_account",
        /// Check a project's final financial statement.
        CheckAccount = "check_account",
        /// Open a cash book and its accounts, and enter and reverse transactions.
        KeepCash = "keep_cash",
        /// Create, correct or withdraw a bill as its handler, and record who agreed.
        WriteBill = "write_bill",
        /// Sign a bill as its witness.
        WitnessBill = "witness_bill",
        /// Sign a bill for the supervision committee.
        CheckBill = "check_bill",
        /// Sign a bill as its approver.
        ApproveBill = "approve_bill",
        /// Accept or send back a bill as the township's bookkeeping agency.
        TakeBill = "take_bill",
        /// Read unapproved bills, and the attached documents and notes of all bills.
        ReadBill = "read_bill",
        /// Read the references and attached documents of a cash book.
        ReadCash = "read_cash",
        /// Write a project's construction diary.
        KeepWorks = "keep_works",
        /// Register facilities, write their rules of use, open volunteer rosters and handle fault reports.
        KeepFacility = "keep_facility",
        /// Take, offer or leave a roster shift, and book a room or a tool.
        SignUp = "sign_up",
        /// Report that a facility is in order or broken.
        ReportFault = "report_fault",
        /// Waive a condition for opening a matter's next stage, giving one's name and a reason.
        Waive = "waive",
        /// Create and count a survey, enter its paper sheets, and record corrective actions and their progress.
        KeepSurvey = "keep_survey",
        /// Run a survey, an appraisal or a selection in the name of one's own body.
        HostSurvey = "host_survey",
        /// Visit the households of one's own place for a field survey, and type their sheets.
        CollectSurvey = "collect_survey",
        /// Set a book's cash limit, and publish what became of a doubt or a difference.
        OverseeCash = "oversee_cash",
        /// Upload the agency's monthly list.
        UploadAgencyList = "upload_agency_list",
        /// Rule on a no or a doubt that a village contests.
        SettleDispute = "settle_dispute",
        /// Answer a survey of one's place.
        AnswerSurvey = "answer_survey",
        /// Create and count a priority vote, and hand out and enter its paper ballots.
        KeepPoll = "keep_poll",
        /// Count and check the paper ballots of a priority vote as the second person.
        CheckPoll = "check_poll",
        /// Deliver the printed notifications that tell residents what staff did in their name.
        DeliverNotifications = "deliver_notifications",
        /// Cast a ballot in a priority vote of one's place.
        CastBallot = "cast_ballot",
        /// Recruit a residents' panel chosen by lot, publish its lottery lists and record the drawn number.
        KeepPanel = "keep_panel",
        /// Volunteer for a panel of one's place, or withdraw.
        JoinPanel = "join_panel",
        /// Start or stop the weekly message of one's household.
        Subscribe = "subscribe",
        /// Start a conversation and moderate submitted statements.
        KeepConversation = "keep_conversation",
        /// Take part in a conversation of one's place.
        JoinConversation = "join_conversation",
        /// Recheck a completed corrective action.
        Recheck = "recheck",
        /// Record who benefits from a matter, and write its case study.
        WriteCase = "write_case",
        /// Call, postpone or cancel a formal meeting, and freeze its list of eligible voters.
        Convene = "convene",
        /// Take attendance, count hands, close a meeting, attach the signed paper.
        KeepMeeting = "keep_meeting",
        /// Publish a resolution as a public notice, and correct such a notice.
        Post = "post",
        /// Object to a public notice.
        Object = "object",
        /// Record an objection that came on paper, by phone or by word of mouth.
        RecordObjection = "record_objection",
        /// Answer an objection.
        AnswerObjection = "answer_objection",
        /// Read households and residents of a place.
        ReadRoll = "read_roll",
        /// Edit the household register (households, residents, memberships), import it, and issue sign-in cards.
        KeepRoll = "keep_roll",
        /// Add, rename and end the places below one's own.
        ArrangePlaces = "arrange_places",
        /// Begin and end appointments.
        GrantStanding = "grant_standing",
        /// Read the list of pending tasks of one's place.
        ReadWork = "read_work",
        /// Activate the county's local overrides of the default rules.
        ActivateRules = "activate_rules",
        /// Manage organisations, their activities and practice bases, and judge where an association is needed.
        KeepOrganisation = "keep_organisation",
        /// Act in the name of an organisation. Granted only by a `Term` (an account's period of acting for it), and
        /// only for that organisation's own records.
        ActForOrganisation = "act_for_organisation",
        /// Edit the responsibility matrix of a matter, a project or a facility.
        KeepMatrix = "keep_matrix",
        /// Open programmes, take on tasks and link evidence of completion.
        KeepProgramme = "keep_programme",
        /// Announce something to a place, correct it, answer questions about it.
        Announce = "announce",
        /// Correct a public text or photo. Also requires the permission with which the text was written.
        Revise = "revise",
        /// Clear a moderation alarm on a public text as the second person.
        ClearText = "clear_text",
        /// Decide on a request to take down published text.
        DecideRemoval = "decide_removal",
        /// Ask about an announcement.
        AskQuestion = "ask_question",
        /// Write down a question that came by telephone, on paper or by word of mouth.
        RecordQuestion = "record_question",
        /// Export the county's audit log and download a matter's dossier.
        ReadRecord = "read_record",
        /// Operate the installation: jobs, backups and disk space.
        Operate = "operate",
    }
}

/// Gives an account a staff role at a place for a range of days.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Appointment {
    pub id: StandingId,
    pub account: AccountId,
    /// The appointment also covers all descendants of this place.
    pub place: PlaceId,
    /// The organisation that the appointment is for, if any.
    pub organisation: Option<OrganisationId>,
    pub role: StaffRole,
    pub from: Day,
    /// The last day, or `None` if open-ended.
    pub until: Option<Day>,
    /// Names the supporting document, such as an election result or a letter.
    pub document: Option<String>,
    /// The day on which the appointing office answered that the holder is another person than a namesake in office.
    pub namesake_on: Option<Day>,
}

impl HasPersonalData for Appointment {
    fn persons() -> Vec<PersonalDataColumns> {
        vec![
            PersonalDataColumns::new(
                PersonalDataKind::Standing,
                "standing.account_id",
                RetentionPeriod::Files,
                "to know who holds a post",
            )
            .with_erasure_policy(ErasurePolicy::Stays)
            .visible_to_any_sign_in(),
        ]
    }
}

impl Appointment {
    pub fn is_valid_on(&self, day: Day) -> bool {
        self.from <= day && self.until.is_none_or(|until| day <= until)
    }

    /// Whether both are held at the same place on some day.
    pub fn overlaps(&self, other: &Self) -> bool {
        self.place == other.place && (self.is_valid_on(other.from) || other.is_valid_on(self.from))
    }
}

/// Maximum length of a supporting document's name, in characters.
pub const DOCUMENT_NAME_CHARS_MAX: usize = 80;

refusals! {
    pub enum AppointmentRefusal {
        /// The role does not exist at this level of place.
        PostNotThere => Invalid("refusal-standing-post-not-there").field("post"),
        /// The actor may not grant this role. Only a county officer grants county and township roles.
        NotGiven => Forbidden("refusal-standing-not-given").field("post"),
        /// The account already has this role at the place.
        Held { from: Day } => Conflict("refusal-standing-held").field("login").values(from),
        Ended { until: Day } => Conflict("refusal-standing-ended").field("until").values(until),
        EndsBeforeItBegins { from: Day } => Invalid("refusal-standing-ends-before-it-begins").field("until").values(from),
        /// Nobody may end their own appointment, or a county could be left without an officer.
        Own => Conflict("refusal-standing-own").field("until"),
        /// Nobody sits on both a committee and its supervision (Villagers' Committees Law art. 37).
        Excluded { name: String, held: StaffRole } => Invalid("refusal-standing-excluded").values(name, held),
    } wraps {
        Text(TextFieldError),
    }
}

/// Returns the staff roles that exist at a place of this level.
pub const fn staff_roles_at_place_level(level: PlaceLevel) -> &'static [StaffRole] {
    match level {
        PlaceLevel::County => &[StaffRole::County, StaffRole::Auditor],
        PlaceLevel::Township => &[StaffRole::Township, StaffRole::Facilitator],
        PlaceLevel::Village => &[StaffRole::Committee, StaffRole::Supervision, StaffRole::Facilitator],
        PlaceLevel::Hamlet => &[StaffRole::Facilitator],
    }
}

/// Whether the role `giver` may grant or end the role `role`. Township officers manage village roles, and only the
/// county manages township and county roles.
pub const fn can_grant_role(giver: StaffRole, role: StaffRole) -> bool {
    match giver {
        StaffRole::County => true,
        StaffRole::Township => matches!(role, StaffRole::Facilitator | StaffRole::Committee | StaffRole::Supervision),
        _ => false,
    }
}

/// Whether this role may add, rename and end places of this level. Places with an official code are reserved for the
/// county.
pub const fn can_manage_places(role: StaffRole, level: PlaceLevel) -> bool {
    match role {
        StaffRole::County => !matches!(level, PlaceLevel::County),
        StaffRole::Township | StaffRole::Committee => matches!(level, PlaceLevel::Hamlet),
        _ => false,
    }
}

/// Returns the role that represents a place of this level. Announcements there are made in its name.
pub const fn role_representing_place_level(level: PlaceLevel) -> Option<StaffRole> {
    match level {
        PlaceLevel::County => Some(StaffRole::County),
        PlaceLevel::Township => Some(StaffRole::Township),
        PlaceLevel::Village => Some(StaffRole::Committee),
        PlaceLevel::Hamlet => None,
    }
}

/// Validates a new appointment. `others` are the account's appointments at the same place, `level` is the place's
/// level, and `giver` is the grantor's role.
pub fn validate_new_appointment(
    standing: Appointment,
    name: &str,
    level: PlaceLevel,
    giver: StaffRole,
    others: &[Appointment],
) -> Result<Appointment, AppointmentRefusal> {
    if !staff_roles_at_place_level(level).contains(&standing.role) {
        return Err(AppointmentRefusal::PostNotThere);
    }
    if !can_grant_role(giver, standing.role) {
        return Err(AppointmentRefusal::NotGiven);
    }
    let document = match &standing.document {
        None => None,
        Some(typed) => {
            text::parse_optional_line(typed, DOCUMENT_NAME_CHARS_MAX).map_err(TextFieldError::for_field("document"))?
        }
    };
    if standing.until.is_some_and(|until| until < standing.from) {
        return Err(AppointmentRefusal::EndsBeforeItBegins { from: standing.from });
    }

    let own = || others.iter().filter(|other| other.account == standing.account);
    if let Some(other) = own().find(|other| other.excludes(&standing)) {
        return Err(AppointmentRefusal::Excluded { name: name.to_owned(), held: other.role });
    }

    match own().find(|other| other.role == standing.role && other.overlaps(&standing)) {
        Some(other) => Err(AppointmentRefusal::Held { from: other.from }),
        None => Ok(Appointment { document, ..standing }),
    }
}

impl Appointment {
    /// Ends the appointment on `until`. `ender` is the acting account and its role. Earlier actions remain valid.
    pub fn end(&self, until: Day, ender: (AccountId, StaffRole)) -> Result<Self, AppointmentRefusal> {
        if !can_grant_role(ender.1, self.role) {
            return Err(AppointmentRefusal::NotGiven);
        }
        if ender.0 == self.account {
            return Err(AppointmentRefusal::Own);
        }
        // A fixed-term appointment may end early.
        if let Some(last) = self.until
            && last <= until
        {
            return Err(AppointmentRefusal::Ended { until: last });
        }
        if until < self.from {
            return Err(AppointmentRefusal::EndsBeforeItBegins { from: self.from });
        }
        Ok(Self { until: Some(until), ..self.clone() })
    }
}

/// The user whose access is being checked.
#[derive(Clone, Debug, Default)]
pub struct Principal {
    /// Whether somebody is signed in at all.
    pub signed_in: bool,
    /// Whether the account acts as a confirmed resident.
    pub resident: bool,
    /// The places of that resident (hamlet, village ... up to the county), innermost first.
    pub home: Vec<PlaceId>,
    /// The appointments valid today.
    pub standings: Vec<Appointment>,
}

/// Whether the requested resource is public.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Visibility {
    /// Anybody may know that the resource exists.
    Public,
    /// Visible only to its author and the responsible staff.
    Draft,
}

/// The result of `decide_access`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AccessDecision {
    /// Allowed in this role, or without a role if `None`.
    Yes(Option<StaffRole>),
    /// Denied, but the resource's existence may be revealed.
    Forbidden,
    /// Denied, and the resource's existence must not be revealed.
    Hidden,
    /// Nobody is signed in; signing in may help.
    SignIn,
}

/// Returns the roles that may perform `action` within their appointment's area. Empty for actions that need no role,
/// such as raising, objecting and reading public data.
pub const fn roles_permitted_for_action(action: Action) -> &'static [StaffRole] {
    match action {
        Action::ReadPublic
        | Action::EnterSite
        | Action::OwnThings
        | Action::ActForOrganisation
        | Action::Contribute
        | Action::RaiseNeed
        | Action::Object
        | Action::SignUp
        | Action::Subscribe
        | Action::ReportFault
        | Action::AnswerSurvey
        | Action::CastBallot
        | Action::Remind
        | Action::SayWeToo
        | Action::JoinPanel
        | Action::JoinConversation
        | Action::AskQuestion => &[],
        Action::HelpRaise | Action::NoteVisit => &[StaffRole::Facilitator, StaffRole::Committee],
        Action::HandleComplaints => &[StaffRole::Township, StaffRole::County],
        Action::StepIn | Action::UploadAgencyList => &[StaffRole::Committee, StaffRole::Township, StaffRole::County],
        Action::KeepLayers | Action::KeepPartners | Action::KeepRemits => &[StaffRole::County],
        Action::ReadNeeds => &[StaffRole::Facilitator, StaffRole::Committee, StaffRole::Supervision],
        Action::OverseeAnswers => &[StaffRole::Supervision],
        Action::HandleNeeds
        | Action::PrepareTopic
        | Action::OpenStage
        | Action::PlanProject
        | Action::KeepFacility
        | Action::KeepSurvey
        | Action::KeepPoll
        | Action::KeepPanel
        | Action::KeepConversation
        | Action::WriteCase
        | Action::Convene
        | Action::AnswerObjection => &[StaffRole::Committee],
        // These roles neither run votes nor act for residents, so they can check both independently.
        Action::CheckPoll | Action::DeliverNotifications | Action::CheckLevySignatures => {
            &[StaffRole::Supervision, StaffRole::Township]
        }
        Action::CollectSurvey => &[StaffRole::Committee, StaffRole::Facilitator, StaffRole::Township],
        Action::HostSurvey => &[StaffRole::Committee, StaffRole::Supervision, StaffRole::Township, StaffRole::County],
        Action::Recheck => &[StaffRole::Supervision, StaffRole::Township],
        // The conditions for opening a stage restrict the committee, so the committee cannot waive them.
        Action::Waive => &[StaffRole::Township, StaffRole::County],
        Action::ReviewProject => &[StaffRole::Township],
        Action::ApproveProject => &[StaffRole::County],
        // More roles may record a voluntary contribution than a levy, because it needs only two witnesses, not a
        // meeting and a list.
        Action::KeepBook => &[StaffRole::Committee, StaffRole::Supervision, StaffRole::Facilitator],
        Action::ConfirmContribution => &[StaffRole::Supervision, StaffRole::Committee],
        Action::KeepLevy => &[StaffRole::Committee],
        Action::AskLevy => &[StaffRole::Committee, StaffRole::Facilitator],
        Action::ConfirmDeparture => &[StaffRole::Township, StaffRole::County],
        Action::ReviewLevy | Action::ConfirmLostPhone => &[StaffRole::Township],
        Action::ApproveLevy => &[StaffRole::County],
        Action::CheckLevy => &[StaffRole::Supervision],
        Action::AcceptWorks => &[StaffRole::Committee, StaffRole::Township, StaffRole::County],
        // Finished work is confirmed by the supervision committee for the village, and by township or county officers
        // for their level.
        Action::ConfirmWorks => &[StaffRole::Supervision, StaffRole::Township, StaffRole::County],
        // Separation of duties: the payer does not confirm receipt, and the spender does not audit.
        Action::ClaimAward | Action::KeepAccount => &[StaffRole::Committee],
        Action::DecideAward | Action::OverseeCash | Action::SettleDispute => &[StaffRole::Township, StaffRole::County],
        Action::ReviewAward => &[StaffRole::Township],
        Action::ConfirmAward => &[StaffRole::Supervision, StaffRole::Committee],
        Action::CheckAccount => &[StaffRole::Supervision],
        Action::KeepCash => &[StaffRole::Committee],
        Action::WriteBill => &[StaffRole::Committee, StaffRole::Facilitator],
        Action::WitnessBill => &[StaffRole::Committee, StaffRole::Facilitator, StaffRole::Supervision],
        // The township checks a bill if no supervisor may.
        Action::CheckBill => &[StaffRole::Supervision, StaffRole::Township],
        // The township approves a bill if every committee member has already signed it or would benefit from it.
        Action::ApproveBill => &[StaffRole::Committee, StaffRole::Township],
        Action::TakeBill => &[StaffRole::Township],
        Action::ReadBill => &[
            StaffRole::Committee,
            StaffRole::Supervision,
            StaffRole::Facilitator,
            StaffRole::Township,
            StaffRole::County,
            StaffRole::Auditor,
        ],
        Action::ReadCash => {
            &[StaffRole::Committee, StaffRole::Supervision, StaffRole::Township, StaffRole::County, StaffRole::Auditor]
        }
        Action::HoldTalk | Action::CallTalk | Action::KeepWorks => &[StaffRole::Facilitator, StaffRole::Committee],
        Action::KeepMeeting => &[StaffRole::Committee, StaffRole::Facilitator],
        Action::KeepPromise => &[StaffRole::Committee, StaffRole::Township, StaffRole::County, StaffRole::Facilitator],
        Action::Post => &[StaffRole::Committee],
        Action::RecordObjection => &[StaffRole::Supervision, StaffRole::Committee, StaffRole::Facilitator],
        Action::ReadRoll => &[StaffRole::Committee, StaffRole::Supervision],
        Action::KeepRoll => &[StaffRole::Committee],
        Action::GrantStanding => &[StaffRole::County, StaffRole::Township],
        Action::ReadWork => &[
            StaffRole::Facilitator,
            StaffRole::Committee,
            StaffRole::Supervision,
            StaffRole::Township,
            StaffRole::County,
            StaffRole::Auditor,
        ],
        Action::ActivateRules | Action::ApproveAward | Action::Operate => &[StaffRole::County],
        Action::KeepOrganisation | Action::KeepMatrix => {
            &[StaffRole::Committee, StaffRole::Township, StaffRole::County]
        }
        // Highest role first, because each has a wider reach than the next.
        Action::ArrangePlaces | Action::ChangeKind => &[StaffRole::County, StaffRole::Township, StaffRole::Committee],
        Action::KeepProgramme => &[StaffRole::County, StaffRole::Township],
        Action::ClearText => &[StaffRole::County, StaffRole::Township, StaffRole::Supervision],
        Action::DecideRemoval => &[StaffRole::County, StaffRole::Township],
        Action::Revise => &[
            StaffRole::Committee,
            StaffRole::Township,
            StaffRole::County,
            StaffRole::Facilitator,
            StaffRole::Supervision,
        ],
        Action::Announce => &[StaffRole::Committee, StaffRole::Township, StaffRole::County],
        Action::RecordQuestion => &[
            StaffRole::Facilitator,
            StaffRole::Committee,
            StaffRole::Supervision,
            StaffRole::Township,
            StaffRole::County,
        ],
        Action::ReadRecord => &[StaffRole::Auditor, StaffRole::County, StaffRole::Supervision],
    }
}

/// Decides whether `asker` may perform `action` at a place. `path` is the place and its ancestors, innermost first, and
/// `today` selects the valid appointments. This is the only access check for all crates: pages, forms, API and jobs.
pub fn decide_access(
    asker: &Principal,
    action: Action,
    path: &[PlaceId],
    visibility: Visibility,
    today: Day,
) -> AccessDecision {
    let reaches = |s: &&Appointment| s.is_valid_on(today) && path.contains(&s.place);
    let holds = |role: StaffRole| asker.standings.iter().filter(reaches).any(|held| held.role == role);

    let is_insider = holds(StaffRole::Committee);
    let role = roles_permitted_for_action(action)
        .iter()
        .copied()
        .find(|role| holds(*role) && !(is_insider && role.is_void_for_insider(action)));
    if let Some(role) = role {
        return AccessDecision::Yes(Some(role));
    }
    match action {
        Action::EnterSite => return AccessDecision::Yes(None),
        Action::ReadPublic | Action::RaiseNeed | Action::Object | Action::AskQuestion | Action::ReportFault
            if visibility == Visibility::Public =>
        {
            return AccessDecision::Yes(None);
        }
        Action::OwnThings | Action::SignUp | Action::Subscribe if asker.signed_in => return AccessDecision::Yes(None),
        // These actions are open to all residents of the place and to nobody else.
        Action::AnswerSurvey
        | Action::CastBallot
        | Action::Remind
        | Action::SayWeToo
        | Action::JoinPanel
        | Action::JoinConversation
            if asker.resident && path.first().is_some_and(|place| asker.home.contains(place)) =>
        {
            return AccessDecision::Yes(None);
        }
        Action::CallTalk if asker.resident && path.first().is_some_and(|place| asker.home.contains(place)) => {
            return AccessDecision::Yes(None);
        }
        Action::Contribute if asker.signed_in && visibility == Visibility::Public => return AccessDecision::Yes(None),
        _ => {}
    }
    // Staff responsible for the place may learn that a draft exists, whatever their permissions. It is hidden from
    // everybody else.
    let handles = asker.standings.iter().filter(reaches).any(|s| !matches!(s.role, StaffRole::Auditor));
    match (asker.signed_in, visibility) {
        (false, _) => AccessDecision::SignIn,
        (true, Visibility::Draft) if !handles => AccessDecision::Hidden,
        (true, _) => AccessDecision::Forbidden,
    }
}

impl Auditable for Appointment {
    const NOUN: EntityKind = EntityKind::Standing;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    fn matters(&self) -> Vec<MatterId> {
        Vec::new()
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        // The audit log stores the account as a salted hash, so that it does not reveal who worked where once the
        // person's data is erased.
        sheet.write_text_digest("account", &self.account.to_string());
        sheet.write_id("place", self.place);
        sheet.write_optional_id("organisation", self.organisation);
        sheet.write_enum("post", self.role);
        sheet.write_day("from", self.from);
        sheet.write_optional_day("until", self.until);
        sheet.write_optional_text_digest("document", self.document.as_deref());
        if let Some(day) = self.namesake_on {
            sheet.write_day("namesake_on", day);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn day(text: &str) -> Day {
        Day::parse(text).unwrap()
    }
    fn account(n: u128) -> AccountId {
        AccountId::from(Uuid::from_u128(n))
    }
    fn committee() -> Appointment {
        Appointment {
            id: StandingId::from(Uuid::from_u128(1)),
            account: account(1),
            place: PlaceId::from(Uuid::from_u128(2)),
            organisation: None,
            role: StaffRole::Committee,
            from: day("2026-01-01"),
            until: None,
            document: Some(" 选举结果公告 ".into()),
            namesake_on: None,
        }
    }

    #[test]
    fn a_post_begins_where_there_is_such_a_post_and_is_given_from_above() {
        let begun =
            validate_new_appointment(committee(), "王芳", PlaceLevel::Village, StaffRole::Township, &[]).unwrap();
        assert_eq!(begun.document.as_deref(), Some("选举结果公告"));
        for level in [PlaceLevel::County, PlaceLevel::Township, PlaceLevel::Hamlet] {
            assert_eq!(
                validate_new_appointment(committee(), "王芳", level, StaffRole::County, &[]),
                Err(AppointmentRefusal::PostNotThere)
            );
        }
        let officer = Appointment { role: StaffRole::Township, ..committee() };
        assert_eq!(
            validate_new_appointment(officer.clone(), "王芳", PlaceLevel::Township, StaffRole::Township, &[]),
            Err(AppointmentRefusal::NotGiven)
        );
        assert!(validate_new_appointment(officer, "王芳", PlaceLevel::Township, StaffRole::County, &[]).is_ok());
        for giver in [StaffRole::Committee, StaffRole::Auditor, StaffRole::Facilitator, StaffRole::Supervision] {
            assert_eq!(
                validate_new_appointment(committee(), "王芳", PlaceLevel::Village, giver, &[]),
                Err(AppointmentRefusal::NotGiven)
            );
        }
        let long = Appointment { document: Some("长".repeat(DOCUMENT_NAME_CHARS_MAX + 1)), ..committee() };
        assert!(matches!(
            validate_new_appointment(long, "王芳", PlaceLevel::Village, StaffRole::County, &[]),
            Err(AppointmentRefusal::Text(_))
        ));
    }

    #[test]
    fn nobody_holds_the_same_post_twice_at_a_time() {
        let first = committee();
        let again = Appointment { from: day("2026-05-01"), ..committee() };
        let held = validate_new_appointment(
            again.clone(),
            "王芳",
            PlaceLevel::Village,
            StaffRole::County,
            std::slice::from_ref(&first),
        );
        assert_eq!(held, Err(AppointmentRefusal::Held { from: first.from }));
        let over = first.end(day("2026-04-30"), (account(9), StaffRole::County)).unwrap();
        assert!(validate_new_appointment(again, "王芳", PlaceLevel::Village, StaffRole::County, &[over]).is_ok());
        let other = Appointment { role: StaffRole::Facilitator, ..committee() };
        assert!(validate_new_appointment(other, "王芳", PlaceLevel::Village, StaffRole::County, &[first]).is_ok());
    }

    #[test]
    fn a_post_ends_with_its_day_and_nobody_ends_an_own_one() {
        let standing = committee();
        let by = (account(9), StaffRole::Township);
        assert_eq!(
            standing.end(day("2025-12-31"), by),
            Err(AppointmentRefusal::EndsBeforeItBegins { from: standing.from })
        );
        assert_eq!(standing.end(day("2026-05-01"), (account(1), StaffRole::Township)), Err(AppointmentRefusal::Own));
        assert_eq!(
            standing.end(day("2026-05-01"), (account(9), StaffRole::Committee)),
            Err(AppointmentRefusal::NotGiven)
        );
        let ended = standing.end(day("2026-05-01"), by).unwrap();
        assert!(ended.is_valid_on(day("2026-05-01")) && !ended.is_valid_on(day("2026-05-02")));
        assert_eq!(ended.end(day("2026-06-01"), by), Err(AppointmentRefusal::Ended { until: day("2026-05-01") }));
        assert!(ended.end(day("2026-04-01"), by).is_ok(), "a day ahead may come sooner");
    }
}
