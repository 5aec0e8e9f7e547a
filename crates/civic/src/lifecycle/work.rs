//! Work lists (staff to-do lists): the tasks due at a place and the staff role responsible for each. They list tasks,
//! never people, and do not measure anybody's output.

use crate::people::standing::Action;
use crate::str_enum;
use crate::time::Day;

str_enum! {
    /// The kind of a pending task: a duty of a staff role, or an opportunity for residents to take part.
    pub enum PendingTaskKind = "work-kind" {
        /// A resident's request (need) must be triaged.
        NeedSort = "need_sort",
        /// A resident's request (need) must be answered.
        NeedAnswer = "need_answer",
        /// An answer must be delivered to the resident who reported the need.
        AnswerHand = "answer_hand",
        /// A complaint waits for its answer, or for the phone call that delivers it.
        ComplaintAnswer = "complaint_answer",
        /// A late need or fault was escalated to this staff role.
        StepIn = "step_in",
        /// A discussion point that somebody took on at a meeting has no outcome yet.
        PointSettle = "point_settle",
        /// A meeting must be held and recorded.
        MeetingKeep = "meeting_keep",
        /// Offline meeting events (jottings) were uploaded and must be applied to the meeting.
        KitEnter = "kit_enter",
        /// A motion passed, and its resolution must be written.
        Resolve = "resolve",
        /// A photo of a resolution's signed paper must be uploaded.
        Certify = "certify",
        /// A resolution must be posted publicly.
        Post = "post",
        /// A public notice must be corrected, after a recount or an objection.
        PostingCorrect = "posting_correct",
        /// A facility was reported broken and must be repaired.
        FaultMend = "fault_mend",
        /// An inspection from a facility's plan is due.
        InspectionDue = "inspection_due",
        /// An open work order for a facility must be carried out.
        WorkOrderDo = "work_order_do",
        /// A construction milestone must be reached.
        MilestoneReach = "milestone_reach",
        /// A construction milestone awaits the monitoring group's check.
        MilestoneCheck = "milestone_check",
        /// A voice note in a works diary must be transcribed.
        WorksTranscribe = "works_transcribe",
        /// A facility's upkeep agreement (convention) expires soon or has expired.
        ConventionEnd = "convention_end",
        /// An award claim awaits an office's decision.
        ClaimDecide = "claim_decide",
        /// The township must review a claim before the county decides.
        ClaimReview = "claim_review",
        /// The county must decide a claim that the township has reviewed.
        ClaimApprove = "claim_approve",
        /// An award was based on the budget and must be settled, because its project has ended.
        ClaimSettle = "claim_settle",
        /// The recalculated award is less than what was paid, and the excess must be returned.
        AwardReturn = "award_return",
        /// An award was paid, and the village has not confirmed its receipt.
        PaymentConfirm = "payment_confirm",
        /// A project's final account must be checked by the supervision committee.
        AccountCheck = "account_check",
        /// A bill needs the witness's signature.
        BillWitness = "bill_witness",
        /// A bill needs the supervision committee's signature.
        BillCheck = "bill_check",
        /// A bill needs the approver's signature.
        BillApprove = "bill_approve",
        /// A bill was returned with a reason and must be fixed.
        BillMend = "bill_mend",
        /// An approved bill must be paid.
        BillPay = "bill_pay",
        /// A paid bill must be handed to the township's accounting agency.
        BillHand = "bill_hand",
        /// A bill awaits acceptance by the township's accounting agency.
        BillTake = "bill_take",
        /// The township must look into money that was paid for something doubtful.
        BillDoubt = "bill_doubt",
        /// The paper ballots of a vote await the second teller's check.
        PollCheck = "poll_check",
        /// Voting has ended, and the vote must be counted.
        PollCount = "poll_count",
        /// Printed notifications must be delivered to residents.
        NotificationDeliver = "notification_deliver",
        /// An objection showed that a final account is wrong, and no new one exists yet.
        AccountAnew = "account_anew",
        /// An objection waits for its answer.
        ObjectionAnswer = "objection_answer",
        /// Staff entered an objection after its period, so the level above answers it.
        ObjectionLate = "objection_late",
        /// A question about an announcement waits for its answer.
        QuestionAnswer = "question_answer",
        /// A text flagged by moderation awaits a second person's review.
        TextClear = "text_clear",
        /// A text of the current user that moderation held back has been approved or rejected, and the user must act on
        /// it.
        TextSend = "text_send",
        /// A takedown request waits for its decision.
        RemovalDecide = "removal_decide",
        /// A village's report on its general affairs must be published.
        DiscloseGeneral = "disclose_general",
        /// A village's financial report must be published.
        DiscloseFinance = "disclose_finance",
        /// A finished month of a cash book must be closed.
        MonthClose = "month_close",
        /// A cash book's closed month must be checked by the supervision committee.
        MonthCheck = "month_check",
        /// An open promise must be fulfilled.
        PromiseKeep = "promise_keep",
        /// Staff call something done, against a resident's no.
        PromiseDispute = "promise_dispute",
        /// The second party looks at work that a neighbour calls unfinished.
        PromiseDoubt = "promise_doubt",
        /// Staff must ask the reporting resident, by phone or in person, whether the problem is fixed.
        FollowUpCarry = "follow_up_carry",
        /// A contribution awaits confirmation by a second person.
        GiftConfirm = "gift_confirm",
        /// A levy's draft plan must be posted.
        LevyPost = "levy_post",
        /// The plan of a levy is posted for households to sign.
        LevySign = "levy_sign",
        /// A levy's plan must be adopted, because its posting period is over.
        LevyAdopt = "levy_adopt",
        /// An adopted levy awaits the township's review.
        LevyReview = "levy_review",
        /// A reviewed levy awaits the county's approval.
        LevyApprove = "levy_approve",
        /// Collection of an approved levy has not started.
        LevyStart = "levy_start",
        /// A household's request to owe less under a levy must be decided by a meeting.
        LevyRelief = "levy_relief",
        /// A levy receipt awaits a second person's check.
        LevyCheck = "levy_check",
        /// A levy must be closed, because its period is over.
        LevyClose = "levy_close",
        /// Tells the households that they need not pay or work.
        LevyHalted = "levy_halted",
        /// A draft project must be published.
        ProjectPublish = "project_publish",
        /// A project's cost awaits the township's review.
        ProjectReview = "project_review",
        /// A project's cost awaits the county's approval.
        ProjectApprove = "project_approve",
        /// A tender needs offers, and one must be chosen.
        TenderChoose = "tender_choose",
        /// The contract for a chosen offer must be signed.
        TenderSign = "tender_sign",
        /// A small job (doorstep job) must be done or redone.
        DoorstepDo = "doorstep_do",
        /// A finished small job (doorstep job) awaits inspection.
        DoorstepLook = "doorstep_look",
        /// Construction of a published project must begin.
        ProjectBegin = "project_begin",
/// A meeting must pass a project again, because its resolution was overturned.
ProjectDecideAgain = "project_decide_again",
        /// A project under construction must be finished.
        ProjectFinish = "project_finish",
        /// Construction is finished, and an acceptance inspection must be held.
        ProjectAccept = "project_accept",
        /// An acceptance awaits confirmation by a second person.
        AcceptanceConfirm = "acceptance_confirm",
        /// A defect found at an acceptance must be repaired.
        DefectMend = "defect_mend",
        /// A repaired defect awaits a second person's recheck.
        DefectRecheck = "defect_recheck",
        /// An accepted project needs its final account.
        AccountWrite = "account_write",
        /// An open rectification (a problem to fix) must be carried out.
        Rectify = "rectify",
        /// A rectification awaits a second person's recheck.
        RectifyRecheck = "rectify_recheck",
        /// A survey has ended and must be counted.
        SurveyCount = "survey_count",
        /// A vote ended in a tie, which must be broken by lot.
        PollLot = "poll_lot",
        /// Volunteering for a panel has ended, so its candidate lists must be published.
        PanelList = "panel_list",
        /// A citizens' panel's numbered candidate lists are published, so the winning number must be drawn.
        PanelDraw = "panel_draw",
        /// Statements that residents added to a conversation await review.
        StatementLook = "statement_look",
        /// A draft or postponed meeting must be called.
        MeetingCall = "meeting_call",
        /// A draft upkeep agreement (convention) must be adopted.
        ConventionAdopt = "convention_adopt",
        /// A draft case study must be published.
        CasePublish = "case_publish",
        /// A new account awaits confirmation by the village.
        RegistrationConfirm = "registration_confirm",
        /// A resident's question was answered, and staff must phone them as they requested.
        QuestionTell = "question_tell",
        /// A planned activity's date has passed, and it must be reported on.
        ActivityReport = "activity_report",
        /// The last staff appointment (term) of an organisation's account ends soon and must be renewed.
        TermRenew = "term_renew",
        /// A dissolved organisation left a vacant role in a responsibility matrix.
        ResponsibilityFill = "responsibility_fill",
        /// An open task of a work plan (programme) must be done.
        TaskDo = "task_do",
        /// A programme has ended and must be closed.
        ProgrammeClose = "programme_close",
        /// A place's annual report lies as a draft.
        ReportPublish = "report_publish",
        /// No meeting has discussed a topic yet.
        MatterTalk = "matter_talk",
        /// People talked about a matter. It now needs a job, or a meeting if the sum calls for one.
        MatterArrange = "matter_arrange",
        /// A matter was deliberated and is not decided.
        MatterDecide = "matter_decide",
        /// A published decision has not been carried out yet.
        MatterBuild = "matter_build",
        /// A matter is ready for its "manage" stage.
        MatterManage = "matter_manage",
        /// A matter is ready for its "evaluate" stage.
        MatterEvaluate = "matter_evaluate",
        /// A matter is ready for its "share" stage.
        MatterShare = "matter_share",
        /// Residents can take part in an open vote.
        PollVote = "poll_vote",
        /// Residents can take part in an open conversation.
        ConversationJoin = "conversation_join",
        /// Residents can volunteer for a panel.
        PanelJoin = "panel_join",
        /// Residents can answer an open survey.
        SurveyAnswer = "survey_answer",
        /// Residents can attend an announced meeting.
        MeetingCome = "meeting_come",
        /// Residents can attend a planned open activity.
        ActivityCome = "activity_come",
        /// Residents can object to a posted resolution.
        PostingObject = "posting_object",
        /// Residents can object to a posted final account.
        AccountObject = "account_object",
        /// A project asks for contributions.
        Pledge = "pledge",
        /// A shift on a facility's upkeep roster is coming up.
        RosterTurn = "roster_turn",
        /// A promise was reported done, and the resident who raised it is asked to confirm.
        PromiseJudge = "promise_judge",
        /// A resident is asked whether the need or fault that they reported is fixed.
        FollowUpAnswer = "follow_up_answer",
        /// A public thanks (honour) awaits the honoured person's consent.
        HonourAgree = "honour_agree",
        /// A text held back by moderation awaits the consent of the person whom it names.
        TextAgree = "text_agree",
        /// An announcement is current, for residents to read.
        AnnouncementRead = "announcement_read",
        /// An organisation is invited to an activity.
        ActivityAttend = "activity_attend",
        /// A resident's proposal waits to be shown.
        ProposalReview = "proposal_review",
        /// A backed proposal must become an option.
        ProposalTakeUp = "proposal_take_up",
        /// The township checks the names under a petition.
        PetitionCheck = "petition_check",
        /// A checked petition obliges the committee to call the assembly.
        PetitionConvene = "petition_convene",
        /// The committee's refusal of a statement needs a second body.
        StatementConfirm = "statement_confirm",
        /// An open difference or a panel's advice waits for the committee's answer.
        FindingAnswer = "finding_answer",
        /// An offerer is asked to give to a want.
        OfferAnswer = "offer_answer",
        /// Tells a want's owner that somebody said yes.
        OfferAgreed = "offer_agreed",
        /// The host must draw the sample.
        SurveyDraw = "survey_draw",
        /// The asked households can answer a field survey.
        QuestionnaireAnswer = "questionnaire_answer",
        /// A drawn panel can score finished works.
        PanelScore = "panel_score",
        /// A panel was drawn and has not met yet.
        PanelSit = "panel_sit",
        /// An advising office can say whether an option is feasible.
        OptionAdvise = "option_advise",
        /// A judge has sheets to fill in.
        SurveyScore = "survey_score",
        /// Each group of free answers must end in a need, a matter or a reason.
        SurveyWords = "survey_words",
        AttachmentRead = "attachment_read",
        SurveyCollect = "survey_collect",
        SelectionEnter = "selection_enter",
        PanelSeat = "panel_seat",
        JurySeat = "jury_seat",
        TaskJoin = "task_join",
        ReporterName = "reporter_name",
        PostFill = "post_fill",
        /// One person seems to sit on both a committee and its supervision.
        PostConflict = "post_conflict",
        /// Tells the county that an office has called two namesakes different people.
        PostNamesake = "post_namesake",
        HandOverSign = "hand_over_sign",
        CorrectionAgree = "correction_agree",
        ContractPay = "contract_pay",
        ContractEnd = "contract_end",
        PaymentsRule = "payments_rule",
        RestReturn = "rest_return",
        DoorstepBill = "doorstep_bill",
        SurveyCheck = "survey_check",
        DepartureConfirm = "departure_confirm",
        OperatingMend = "operating_mend",
        /// The builder must answer a panel's marks in public.
        BuilderReply = "builder_reply",
        /// An office holder was found incompetent twice in a row.
        AppraisalFollowUp = "appraisal_follow_up",
        /// The chosen entries must be posted.
        SelectionPost = "selection_post",
        /// An objection to a selection awaits its answer.
        SelectionObjection = "selection_objection",
        /// The posting of a selection is over.
        SelectionConfirm = "selection_confirm",
        /// The supervision committee doubts a month.
        MonthDoubt = "month_doubt",
        /// The book and the bank or the cash differ.
        MonthGap = "month_gap",
        /// The township uploads the agency's list of a month, or confirms its totals.
        MonthList = "month_list",
        /// A village is late with closing or checking its book.
        CashLate = "cash_late",
        /// A committee is late with a backed proposal or a petition.
        ProposalLate = "proposal_late",
        /// A second person must see the cash that was drawn.
        CashConfirm = "cash_confirm",
        /// A contractor's retention falls due.
        RetentionPay = "retention_pay",
        /// The agency enters the year's result.
        DistributionResult = "distribution_result",
        /// The board drafts the plan, shows it and has it decided.
        DistributionPlan = "distribution_plan",
        /// The plan awaits its check.
        DistributionCheck = "distribution_check",
        /// The township files the decided plan.
        DistributionFile = "distribution_file",
        /// Members are still owed their part.
        DistributionPay = "distribution_pay",
        /// The plan is on show.
        DistributionRead = "distribution_read",
        /// An award for upkeep is claimed.
        UpkeepAwardDecide = "upkeep_award_decide",
        /// An award for upkeep has not arrived.
        UpkeepAwardReceive = "upkeep_award_receive",
        /// A second person must check a lifted earmark or a transfer between bank accounts.
        TransferConfirm = "transfer_confirm",
        /// The township must settle a disputed payment.
        DistributionDispute = "distribution_dispute",
        /// The township must pass an unpaid line to the heir whom the register names.
        DistributionHeir = "distribution_heir",
        /// The background worker must count, close or clean up an entity on its due day.
        Sweep = "sweep",
    }
    /// How a wait (pending task) affects the progress of its matter.
    pub enum TaskEffectOnMatter = "work-bearing" {
        /// Completing the task advances the matter.
        Carries = "carries",
        /// The matter can advance without this task.
        Beside = "beside",
        /// The matter's own next step, shown only while no other task advances the matter.
        Idle = "idle",
    }
}

/// Who must act on a task; selects the task's display colour.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WhoMustAct {
    /// The task is the current user's and is due.
    Mine,
    /// The task is somebody else's, and it is late or a resident is waiting for its answer.
    Theirs,
    /// The task is not urgent for anybody yet.
    Calm,
}

impl PendingTaskKind {
    /// The permission needed to do this work.
    pub const fn required_permission(self) -> Action {
        match self {
            Self::NeedSort | Self::NeedAnswer | Self::AnswerHand => Action::HandleNeeds,
            Self::ComplaintAnswer => Action::HandleComplaints,
            Self::StepIn => Action::StepIn,
            Self::PointSettle | Self::MatterTalk => Action::HoldTalk,
            Self::MeetingKeep | Self::KitEnter | Self::Certify => Action::KeepMeeting,
            Self::Resolve | Self::Post | Self::PostingCorrect | Self::DiscloseGeneral | Self::DiscloseFinance => {
                Action::Post
            }
            Self::ObjectionAnswer => Action::AnswerObjection,
            Self::MonthClose => Action::KeepCash,
            Self::MonthCheck => Action::CheckAccount,
            Self::FaultMend | Self::ConventionEnd | Self::ConventionAdopt => Action::KeepFacility,
            Self::GiftConfirm => Action::ConfirmContribution,
            Self::LevyPost | Self::LevyAdopt | Self::LevyStart | Self::LevyRelief | Self::LevyClose => Action::KeepLevy,
            Self::LevySign => Action::OwnThings,
            Self::LevyReview => Action::ReviewLevy,
            Self::LevyApprove => Action::ApproveLevy,
            Self::LevyCheck => Action::CheckLevy,
            Self::ProjectPublish | Self::ProjectBegin | Self::ProjectDecideAgain | Self::ProjectFinish => {
                Action::PlanProject
            }
            Self::ProjectReview => Action::ReviewProject,
            Self::ProjectApprove => Action::ApproveProject,
            Self::TenderChoose | Self::TenderSign => Action::PlanProject,
            Self::DoorstepDo | Self::MatterArrange => Action::KeepWorks,
            Self::DoorstepLook => Action::CheckAccount,
            Self::ProjectAccept => Action::AcceptWorks,
            Self::AcceptanceConfirm | Self::DefectRecheck => Action::ConfirmWorks,
            Self::DefectMend => Action::KeepWorks,
            Self::MilestoneReach | Self::WorksTranscribe => Action::KeepWorks,
            Self::MilestoneCheck => Action::ConfirmWorks,
            Self::InspectionDue | Self::WorkOrderDo => Action::KeepFacility,
            Self::Rectify => Action::KeepSurvey,
            Self::SurveyCount => Action::HostSurvey,
            Self::RectifyRecheck => Action::Recheck,
            Self::PanelList | Self::PanelDraw => Action::KeepPanel,
            Self::StatementLook => Action::KeepConversation,
            Self::MeetingCall | Self::MatterDecide => Action::Convene,
            Self::CasePublish => Action::WriteCase,
            Self::RegistrationConfirm => Action::KeepRoll,
            Self::ActivityReport | Self::TermRenew => Action::KeepOrganisation,
            Self::ResponsibilityFill => Action::KeepMatrix,
            Self::TaskDo | Self::ReportPublish => Action::KeepOrganisation,
            Self::ProgrammeClose => Action::KeepProgramme,
            Self::MatterBuild | Self::MatterManage | Self::MatterEvaluate | Self::MatterShare => Action::OpenStage,
            Self::PollVote => Action::CastBallot,
            Self::ConversationJoin => Action::JoinConversation,
            Self::PanelJoin => Action::JoinPanel,
            Self::SurveyAnswer => Action::AnswerSurvey,
            Self::MeetingCome | Self::ActivityCome | Self::AnnouncementRead => Action::ReadPublic,
            Self::PostingObject | Self::AccountObject => Action::Object,
            Self::Pledge => Action::Contribute,
            Self::RosterTurn => Action::SignUp,
            Self::Sweep => Action::Operate,
            Self::DistributionDispute | Self::DistributionHeir => Action::TakeBill,
            Self::TransferConfirm => Action::CheckAccount,
            Self::UpkeepAwardReceive => Action::ClaimAward,
            Self::UpkeepAwardDecide => Action::DecideAward,
            Self::LevyHalted | Self::DistributionRead => Action::ReadPublic,
            Self::DistributionPay => Action::KeepCash,
            Self::DistributionFile => Action::TakeBill,
            Self::DistributionCheck => Action::CheckAccount,
            Self::DistributionPlan => Action::KeepCash,
            Self::DistributionResult => Action::TakeBill,
            Self::RetentionPay => Action::KeepCash,
            Self::CashConfirm => Action::CheckAccount,

            Self::MonthDoubt | Self::MonthGap | Self::MonthList | Self::CashLate => Action::OverseeCash,
            Self::ProposalLate => Action::StepIn,
            Self::SelectionConfirm => Action::HostSurvey,
            Self::SelectionObjection => Action::HostSurvey,
            Self::SelectionPost => Action::HostSurvey,
            Self::AppraisalFollowUp => Action::HostSurvey,
            Self::BuilderReply => Action::HostSurvey,
            Self::SurveyWords => Action::HostSurvey,
            Self::AttachmentRead => Action::ClearText,
            Self::SurveyCollect => Action::ReadPublic,
            Self::SelectionEnter => Action::ReadPublic,
            Self::PanelSeat | Self::JurySeat => Action::ReadPublic,
            Self::TaskJoin => Action::ReadPublic,
            Self::ReporterName => Action::KeepCash,
            Self::PostFill | Self::PostConflict | Self::PostNamesake => Action::GrantStanding,
            Self::HandOverSign => Action::ArrangePlaces,
            Self::CorrectionAgree => Action::Revise,
            Self::ContractPay => Action::KeepCash,
            Self::ContractEnd => Action::PlanProject,
            Self::PaymentsRule => Action::ReviewProject,
            Self::RestReturn => Action::KeepCash,
            Self::DoorstepBill => Action::WriteBill,
            Self::SurveyCheck => Action::HostSurvey,
            Self::DepartureConfirm => Action::ConfirmDeparture,
            Self::OperatingMend => Action::Operate,
            Self::SurveyScore => Action::ReadWork,
            Self::PanelScore => Action::JoinPanel,
            Self::QuestionnaireAnswer => Action::AnswerSurvey,
            Self::SurveyDraw => Action::HostSurvey,
            Self::OfferAgreed => Action::ReadPublic,
            Self::OfferAnswer => Action::OwnThings,
            Self::FindingAnswer => Action::KeepConversation,
            Self::StatementConfirm => Action::ClearText,
            Self::PetitionConvene => Action::Convene,
            Self::PetitionCheck => Action::HandleComplaints,
            Self::ProposalTakeUp => Action::PrepareTopic,
            Self::ProposalReview => Action::ClearText,
            Self::ActivityAttend | Self::PanelSit | Self::OptionAdvise => Action::ReadPublic,
            Self::FollowUpCarry => Action::HandleNeeds,
            Self::FollowUpAnswer => Action::OwnThings,
            Self::PromiseKeep => Action::KeepPromise,
            Self::ClaimDecide | Self::ClaimSettle | Self::AwardReturn => Action::DecideAward,
            Self::ClaimReview => Action::ReviewAward,
            Self::ClaimApprove => Action::ApproveAward,
            Self::PaymentConfirm => Action::ConfirmAward,
            Self::AccountCheck => Action::CheckAccount,
            Self::BillWitness => Action::WitnessBill,
            Self::BillCheck => Action::CheckBill,
            Self::BillApprove => Action::ApproveBill,
            Self::BillMend => Action::WriteBill,
            Self::BillPay | Self::BillHand => Action::KeepCash,
            Self::BillTake => Action::TakeBill,
            Self::PromiseDoubt => Action::ConfirmWorks,
            Self::BillDoubt | Self::PromiseDispute | Self::ObjectionLate => Action::SettleDispute,
            Self::PollCheck => Action::CheckPoll,
            Self::PollCount | Self::PollLot => Action::KeepPoll,
            Self::NotificationDeliver => Action::DeliverNotifications,
            Self::TextClear => Action::ClearText,
            Self::TextSend | Self::PromiseJudge | Self::HonourAgree | Self::TextAgree => Action::OwnThings,
            Self::RemovalDecide => Action::DecideRemoval,
            Self::AccountAnew | Self::AccountWrite => Action::KeepAccount,
            Self::QuestionAnswer | Self::QuestionTell => Action::Announce,
        }
    }

    pub const fn effect_on_matter(self) -> TaskEffectOnMatter {
        match self {
            Self::MatterTalk
            | Self::MatterArrange
            | Self::MatterDecide
            | Self::MatterBuild
            | Self::MatterManage
            | Self::MatterEvaluate
            | Self::MatterShare => TaskEffectOnMatter::Idle,
            Self::MeetingCall
            | Self::MeetingKeep
            | Self::Resolve
            | Self::Post
            | Self::ObjectionAnswer
            | Self::ObjectionLate
            | Self::PollCount
            | Self::PollLot
            | Self::ProjectPublish
            | Self::ProjectReview
            | Self::ProjectApprove
            | Self::TenderChoose
            | Self::TenderSign
            | Self::ProjectBegin
            | Self::ProjectFinish
            | Self::ProjectAccept
            | Self::AcceptanceConfirm
            | Self::DefectMend
            | Self::DefectRecheck
            | Self::AccountWrite
            | Self::AccountCheck
            | Self::AccountAnew
            | Self::SurveyCount
            | Self::Rectify
            | Self::RectifyRecheck
            | Self::DistributionResult
            | Self::DistributionPlan
            | Self::DistributionCheck
            | Self::CasePublish => TaskEffectOnMatter::Carries,
            _ => TaskEffectOnMatter::Beside,
        }
    }

    /// Several posts may keep promises, check bills, close programmes and host surveys, but each only its own.
    pub const fn is_bound_to_post(self) -> bool {
        matches!(
            self,
            Self::PromiseKeep
                | Self::PromiseDispute
                | Self::BillCheck
                | Self::ProgrammeClose
                | Self::ReportPublish
                | Self::OfferAgreed
                | Self::CorrectionAgree
                | Self::HandOverSign
        ) || matches!(self.required_permission(), Action::HostSurvey)
    }

    /// Whether this kind of task means that somebody is waiting for an answer.
    pub const fn owes_an_answer(self) -> bool {
        matches!(
            self,
            Self::FaultMend
                | Self::NeedSort
                | Self::NeedAnswer
                | Self::ObjectionAnswer
                | Self::ObjectionLate
                | Self::QuestionAnswer
        )
    }

    /// Who must act on the task on `today`. `mine` is true if the current user may do the task.
    pub fn who_must_act(self, mine: bool, due: Option<Day>, today: Day) -> WhoMustAct {
        let late = due.is_some_and(|due| due < today);
        match (mine, due.is_some_and(|due| due <= today)) {
            (true, true) => WhoMustAct::Mine,
            (false, _) if late || self.owes_an_answer() => WhoMustAct::Theirs,
            _ => WhoMustAct::Calm,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn day(text: &str) -> Day {
        Day::parse(text).unwrap()
    }

    #[test]
    fn what_is_due_is_the_readers_when_the_reader_may_do_it() {
        let (today, due) = (day("2026-04-20"), |text: &str| Some(day(text)));
        assert_eq!(PendingTaskKind::Post.who_must_act(true, due("2026-04-20"), today), WhoMustAct::Mine);
        assert_eq!(PendingTaskKind::Post.who_must_act(true, due("2026-04-21"), today), WhoMustAct::Calm);
        assert_eq!(PendingTaskKind::Post.who_must_act(true, None, today), WhoMustAct::Calm);
    }

    #[test]
    fn a_committee_that_is_late_or_owes_an_answer_shows_to_those_above_it() {
        let (today, due) = (day("2026-04-20"), |text: &str| Some(day(text)));
        assert_eq!(PendingTaskKind::Post.who_must_act(false, due("2026-04-20"), today), WhoMustAct::Calm);
        assert_eq!(PendingTaskKind::Post.who_must_act(false, due("2026-04-19"), today), WhoMustAct::Theirs);
        assert_eq!(PendingTaskKind::NeedAnswer.who_must_act(false, due("2026-05-19"), today), WhoMustAct::Theirs);
        assert_eq!(PendingTaskKind::ObjectionAnswer.who_must_act(false, None, today), WhoMustAct::Theirs);
    }
}
