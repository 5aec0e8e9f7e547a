//! Chooses the link and button of a pending task for the current user. Used by home pages, matter pages and work lists.

use crate::RequestContext;
use civic::people::standing::{Action, StaffRole};
use civic::wait::{PendingTaskKind, PendingTaskVisibility};
use store::wait::ListedPendingTask;

/// Whether the current user may carry out this pending task now.
pub fn can_user_act_on_task(wait: &ListedPendingTask, ctx: &RequestContext) -> bool {
    let barred = wait.barred.is_some() && wait.barred == ctx.account().ok();
    let is_hosted_elsewhere = wait.kind.required_permission() == Action::HostSurvey && wait.office.is_some();
    let own = !wait.kind.is_bound_to_post() || ctx.principal().standings.iter().any(|one| Some(one.role) == wait.role);
    own && !barred && !is_hosted_elsewhere && ctx.is_allowed(wait.kind.required_permission(), &wait.path)
}

/// The URL of a page that everybody who may see the task can read, if there is one.
pub fn public_href(wait: &ListedPendingTask) -> Option<String> {
    use PendingTaskKind as K;
    let of = wait.of;
    Some(match wait.kind {
        K::PointSettle | K::MeetingKeep | K::MeetingCome => format!("/meetings/{of}"),
        K::PostingObject => format!("/postings/{of}"),
        K::ConventionEnd => format!("/conventions/{of}"),
        K::ClaimSettle | K::AwardReturn => format!("/claims/{of}"),
        K::ClaimDecide | K::ClaimReview | K::ClaimApprove | K::PaymentConfirm => format!("/claims/{of}"),
        K::ProjectReview | K::ProjectApprove | K::TenderChoose | K::TenderSign => format!("/projects/{of}/procedure"),
        K::DoorstepDo | K::DoorstepLook => format!("/doorstep/{of}"),
        K::RestReturn
        | K::ContractEnd
        | K::ContractPay
        | K::ProjectDecideAgain
        | K::ProjectBegin
        | K::ProjectFinish
        | K::ProjectAccept
        | K::Pledge => {
            format!("/projects/{of}")
        }
        K::AcceptanceConfirm | K::DefectMend | K::DefectRecheck => format!("/projects/{of}/acceptance"),
        K::BillWitness
        | K::BillCheck
        | K::BillApprove
        | K::BillMend
        | K::BillPay
        | K::BillHand
        | K::BillTake
        | K::BillDoubt => {
            format!("/bills/{of}")
        }
        K::AccountObject => format!("/projects/{of}/account"),
        K::LevyHalted
        | K::LevySign
        | K::LevyAdopt
        | K::LevyReview
        | K::LevyApprove
        | K::LevyStart
        | K::LevyCheck
        | K::LevyClose => {
            format!("/levies/{of}")
        }
        K::Rectify | K::RectifyRecheck => format!("/rectifications/{of}"),
        K::PollVote | K::PollLot => format!("/polls/{of}"),
        K::ConversationJoin => format!("/conversations/{of}"),
        K::OptionAdvise => format!("/m/{}/options", wait.number.as_ref()?),
        K::PanelSit | K::PanelJoin | K::PanelList | K::PanelDraw => format!("/panels/{of}"),
        K::SurveyAnswer | K::SurveyCount | K::SurveyCheck => format!("/surveys/{of}"),
        K::PromiseKeep | K::PromiseJudge | K::PromiseDispute | K::PromiseDoubt => format!("/promises/{of}"),
        K::RosterTurn => format!("/rosters/{of}"),
        K::MilestoneReach | K::MilestoneCheck => format!("/projects/{of}/milestones"),
        K::WorksTranscribe => format!("/projects/{of}/works"),
        K::WorkOrderDo => format!("/work-orders/{}", wait.id),
        K::AnnouncementRead => format!("/announcements/{of}"),
        K::ActivityCome | K::ActivityReport => format!("/organisations/{of}"),
        K::TaskDo | K::ProgrammeClose => format!("/programmes/{of}"),
        K::ActivityAttend => format!("/activities/{of}/details"),
        K::ProposalLate | K::ProposalTakeUp => format!("/ideas/{of}"),
        K::PetitionCheck => format!("/ideas/{of}"),
        K::PetitionConvene => format!("/ideas/{of}"),
        K::FindingAnswer => format!("/m/{}/findings", wait.number.as_ref()?),
        K::OfferAnswer => "/offers/own".to_owned(),
        K::PaymentsRule => format!("/r/{of}"),
        K::OfferAgreed => format!("/offers/{of}"),
        K::AttachmentRead => format!("/announcements/{of}"),
        K::SurveyDraw
        | K::QuestionnaireAnswer
        | K::PanelScore
        | K::SurveyScore
        | K::SurveyWords
        | K::BuilderReply
        | K::AppraisalFollowUp
        | K::SelectionPost
        | K::SelectionConfirm => format!("/surveys/{of}"),
        K::DistributionResult
        | K::DistributionPlan
        | K::DistributionCheck
        | K::DistributionFile
        | K::DistributionHeir
        | K::DistributionDispute
        | K::DistributionPay
        | K::DistributionRead => format!("/distributions/{of}"),
        K::UpkeepAwardDecide | K::UpkeepAwardReceive => format!("/upkeep-awards/{of}"),
        K::CashLate | K::CashConfirm | K::TransferConfirm => format!("/cashbooks/{of}"),
        K::RetentionPay => format!("/projects/{of}/procedure"),
        _ => format!("/m/{}", wait.number.as_ref()?),
    })
}

/// The URL of the form on which the task is carried out, if it differs from the task's public page.
pub fn task_form_href(wait: &ListedPendingTask) -> Option<String> {
    use PendingTaskKind as K;
    let (of, number) = (wait.of, wait.number.as_ref());
    Some(match wait.kind {
        K::ProjectFinish | K::ProjectAccept if wait.is_small_matter => format!("/projects/{of}/done"),
        K::DoorstepLook | K::AccountCheck | K::BillCheck
            if wait.is_small_matter && wait.role == Some(StaffRole::Supervision) =>
        {
            format!("/m/{}/check", number?)
        }
        K::NeedSort | K::NeedAnswer | K::AnswerHand => format!("/needs/{of}"),
        K::ComplaintAnswer => format!("/complaints/{of}"),
        K::StepIn => format!("/referrals/{of}#answer"),
        K::TextClear => format!("/clearances/{of}"),
        K::TextSend | K::TextAgree => "/mine/texts".to_owned(),
        K::PromiseKeep => format!("/promises/{of}/done"),
        K::PromiseDispute | K::PromiseDoubt => format!("/promises/{of}"),
        K::FollowUpAnswer => "/mine#mended".to_owned(),
        K::FollowUpCarry => format!("/follow-ups?at={}", wait.place_code),
        K::HonourAgree => "/mine/honours".to_owned(),
        K::RemovalDecide => format!("/removals/{of}"),
        K::NotificationDeliver => "/notifications".to_owned(),
        K::RegistrationConfirm => format!("/roll/waiting?village={}", wait.place_code.split('-').next()?),
        K::PointSettle => format!("/meetings/{of}?point={0}#p-{0}", wait.id),
        K::MeetingCall => format!("/meetings/{of}/call"),
        K::Resolve => format!("/m/{}/resolve?motion={of}", number?),
        K::Certify => format!("/r/{of}/certify"),
        K::KitEnter => format!("/meetings/{of}/join"),
        K::Post => format!("/r/{of}/post"),
        K::PostingCorrect => format!("/postings/{of}/correct"),
        K::ObjectionAnswer | K::ObjectionLate => format!("/objections/{of}"),
        K::PollVote => format!("/polls/{of}/ballot"),
        K::PollCheck => format!("/polls/{of}/check"),
        K::PollCount | K::PollLot => format!("/polls/{of}/keep"),
        K::ConversationJoin => format!("/conversations/{of}/answer"),
        K::StatementLook => format!("/conversations/{of}/keep"),
        K::PanelList | K::PanelDraw => format!("/panels/{of}/keep"),
        K::SurveyAnswer => format!("/surveys/{of}/answer"),
        K::SurveyCount => format!("/surveys/{of}/keep"),
        K::Pledge => format!("/projects/{of}/pledge"),
        K::GiftConfirm => format!("/gifts/{of}"),
        K::LevyPost | K::LevyAdopt | K::LevyStart | K::LevyRelief | K::LevyClose => format!("/levies/{of}/keep"),
        K::LevyReview => format!("/levies/{of}/review"),
        K::LevyApprove => format!("/levies/{of}/approve"),
        K::LevyCheck => format!("/levies/{of}/checks"),
        K::ProjectPublish => format!("/projects/{of}"),
        K::ProjectDecideAgain | K::ProjectBegin | K::ProjectFinish => format!("/projects/{of}/state"),
        K::ProjectAccept => format!("/projects/{of}/acceptance/new"),
        K::AccountCheck => format!("/projects/{of}/account"),
        K::AccountWrite | K::AccountAnew => format!("/projects/{of}/account/new"),
        K::FaultMend => format!("/faults/{of}"),
        K::InspectionDue => format!("/inspection-plans/{}", wait.id),
        K::WorkOrderDo => format!("/work-orders/{}", wait.id),
        K::MilestoneReach => format!("/milestones/{}", wait.id),
        K::MilestoneCheck => format!("/milestones/{}/check", wait.id),
        K::WorksTranscribe => format!("/works/{}", wait.id),
        K::ConventionAdopt => format!("/conventions/{of}/edit"),
        K::CasePublish => format!("/m/{}/case", number?),
        K::QuestionAnswer | K::QuestionTell => format!("/questions/{of}"),
        K::DiscloseGeneral | K::DiscloseFinance => format!("/disclosures/{of}/hang-out"),
        K::MonthClose | K::MonthCheck | K::MonthList => format!("/month-ends/{of}"),
        K::ActivityReport => format!("/activities/{}", wait.id),
        K::TaskDo => format!("/tasks/{}", wait.id),
        K::TermRenew => format!("/terms/{}", wait.id),
        K::ResponsibilityFill => format!("/responsibilities/{of}"),
        K::ProgrammeClose => format!("/programmes/{of}/keep"),
        K::ReportPublish => format!("/annual-reports/{of}"),
        K::MatterTalk => format!("/talks/call?matter={}", number?),
        K::MatterArrange => format!("/m/{}/job", number?),
        K::MatterDecide => format!("/meetings/new?matter={}", number?),
        K::MatterBuild => format!("/m/{}/stages/build", number?),
        K::MatterManage => format!("/m/{}/stages/manage", number?),
        K::MatterEvaluate => format!("/m/{}/stages/evaluate", number?),
        K::MatterShare => format!("/m/{}/stages/share", number?),
        K::ProposalReview => format!("/ideas/{of}/review"),
        K::ProposalTakeUp => format!("/ideas/{of}/option"),
        K::PetitionCheck => format!("/ideas/{of}/signatures"),
        K::PetitionConvene => format!("/ideas/{of}/option"),
        K::StatementConfirm => format!("/conversations/{of}/refusals"),
        K::OfferAnswer => "/offers/own".to_owned(),
        K::SurveyDraw => format!("/surveys/{of}/keep"),
        K::QuestionnaireAnswer => format!("/surveys/{of}/answer"),
        K::SurveyScore => format!("/surveys/{of}/score"),
        K::SurveyWords => format!("/surveys/{of}/words"),
        K::AttachmentRead => format!("/announcements/{of}/files"),
        K::SurveyCollect => format!("/surveys/{of}/visit"),
        K::SelectionEnter => format!("/surveys/{of}/entry"),
        K::PanelSeat => format!("/panels/{of}"),
        K::JurySeat => format!("/surveys/{of}"),
        K::TaskJoin => format!("/tasks/{of}"),
        K::ReporterName => format!("/cashbooks/{of}/keep"),
        K::PostFill | K::PostConflict | K::PostNamesake => format!("/standings?at={}", wait.place_code),
        K::HandOverSign => format!("/hand-overs?id={of}"),
        K::CorrectionAgree => format!("/history?revision={of}"),
        K::ContractPay | K::RetentionPay => format!("/projects/{of}"),
        K::ContractEnd => format!("/projects/{of}/procedure#tender"),
        K::PaymentsRule => format!("/r/{of}/payments"),
        K::RestReturn => format!("/projects/{of}/rest"),
        K::DoorstepBill => format!("/doorstep/{of}#bill"),
        K::SurveyCheck => format!("/surveys/{of}"),
        K::DepartureConfirm => "/departures".to_owned(),
        K::OperatingMend => "/operator".to_owned(),
        K::BuilderReply => format!("/surveys/{of}#reply"),
        K::AppraisalFollowUp => format!("/surveys/{of}#reply"),
        K::SelectionPost => format!("/surveys/{of}/keep"),
        K::SelectionObjection => format!("/objections/{of}"),
        K::SelectionConfirm => format!("/surveys/{of}/keep"),
        K::MonthDoubt => format!("/month-ends/{of}"),
        K::MonthGap => format!("/month-ends/{of}"),
        K::DistributionResult
        | K::DistributionPlan
        | K::DistributionCheck
        | K::DistributionFile
        | K::DistributionHeir
        | K::DistributionDispute
        | K::DistributionPay => format!("/distributions/{of}/keep"),
        _ => return None,
    })
}

/// The task's link for the current user: its form if they may open it and have not taken part yet, or else
/// `public_href`.
pub fn href_for_user(wait: &ListedPendingTask, ctx: &RequestContext) -> Option<String> {
    let reads_need =
        wait.kind.required_permission() == Action::HandleNeeds && ctx.is_allowed(Action::ReadNeeds, &wait.path);
    let opens = reads_need
        || wait.audience == PendingTaskVisibility::Addressee
        || (can_user_act_on_task(wait, ctx) && !wait.took_part);

    // Others may confirm an acceptance too, but only supervision has the page with all checks.
    let is_supervised = wait.kind == PendingTaskKind::AcceptanceConfirm
        && wait.is_small_matter
        && ctx.is_allowed(Action::CheckAccount, &wait.path);
    if is_supervised {
        return wait.number.as_ref().map(|number| format!("/m/{number}/check"));
    }
    task_form_href(wait).filter(|_| opens).or_else(|| public_href(wait))
}

/// The label of the button that leads to `href_for_user`. It names the act.
pub fn button_label(wait: &ListedPendingTask, ctx: &RequestContext) -> String {
    let acts = !wait.took_part && can_user_act_on_task(wait, ctx);
    ctx.locale().t(if acts { find_verb_key(wait.kind) } else { "wait-go-see" })
}

/// The translation key of the act that a task asks for.
pub const fn find_verb_key(kind: PendingTaskKind) -> &'static str {
    use PendingTaskKind as K;
    match kind {
        K::PollVote => "wait-go-vote",
        K::ConversationJoin | K::QuestionnaireAnswer => "wait-go-say",
        K::PanelJoin | K::RosterTurn => "wait-go-join",
        K::PanelSit
        | K::LevyHalted
        | K::TaskJoin
        | K::PanelSeat
        | K::JurySeat
        | K::SelectionEnter
        | K::SurveyCollect
        | K::PostNamesake
        | K::AttachmentRead => "wait-go-see",
        K::SurveyAnswer | K::SurveyScore => "wait-go-rate",
        K::Pledge => "wait-go-give",
        K::NeedAnswer
        | K::ComplaintAnswer
        | K::ObjectionAnswer
        | K::ObjectionLate
        | K::QuestionAnswer
        | K::HonourAgree
        | K::TextAgree
        | K::LevyApprove
        | K::FollowUpAnswer
        | K::FindingAnswer
        | K::OptionAdvise
        | K::OfferAnswer
        | K::BuilderReply
        | K::SelectionObjection => "wait-go-answer",
        K::GiftConfirm
        | K::AcceptanceConfirm
        | K::PaymentConfirm
        | K::RegistrationConfirm
        | K::PromiseJudge
        | K::SelectionConfirm
        | K::CashConfirm
        | K::UpkeepAwardReceive
        | K::HandOverSign => "wait-go-confirm",
        K::NeedSort | K::SurveyWords => "wait-go-sort",
        K::AnswerHand | K::NotificationDeliver | K::BillHand => "wait-go-deliver",
        K::FollowUpCarry => "wait-go-ask",
        K::StepIn | K::BillDoubt | K::MonthDoubt | K::CashLate | K::ProposalLate | K::MonthGap => "wait-go-step-in",
        K::QuestionTell => "wait-go-call",
        K::PointSettle
        | K::PromiseKeep
        | K::ProjectFinish
        | K::DefectMend
        | K::Rectify
        | K::ActivityReport
        | K::TaskDo
        | K::ProgrammeClose
        | K::WorkOrderDo
        | K::DoorstepDo
        | K::MilestoneReach
        | K::FaultMend
        | K::AwardReturn
        | K::AppraisalFollowUp => "wait-go-report",
        K::MeetingKeep => "wait-go-hold",
        K::MeetingCall | K::MatterTalk | K::MatterDecide | K::LevyAdopt | K::LevyRelief | K::PetitionConvene => {
            "wait-go-convene"
        }
        K::KitEnter
        | K::BillTake
        | K::WorksTranscribe
        | K::ProposalTakeUp
        | K::DistributionResult
        | K::DistributionPlan
        | K::PostFill
        | K::ReporterName => "wait-go-enter",
        K::Resolve => "wait-go-resolve",
        K::Certify => "wait-go-upload",
        K::Post
        | K::LevyPost
        | K::DiscloseGeneral
        | K::DiscloseFinance
        | K::PanelList
        | K::ProjectPublish
        | K::CasePublish
        | K::ReportPublish
        | K::TextSend
        | K::SelectionPost => "wait-go-post",
        K::PostingCorrect | K::BillMend | K::AccountAnew => "wait-go-correct",
        K::LevyClose => "wait-go-end",
        K::LevyCheck
        | K::BillCheck
        | K::MonthCheck
        | K::MonthList
        | K::PollCheck
        | K::AccountCheck
        | K::DefectRecheck
        | K::RectifyRecheck
        | K::DoorstepLook
        | K::MilestoneCheck
        | K::PetitionCheck
        | K::DistributionCheck
        | K::OperatingMend
        | K::PostConflict
        | K::PromiseDispute
        | K::PromiseDoubt
        | K::DepartureConfirm
        | K::CorrectionAgree
        | K::SurveyCheck => "wait-go-check",
        K::LevyReview
        | K::ProjectReview
        | K::ClaimReview
        | K::TextClear
        | K::StatementLook
        | K::ProposalReview
        | K::StatementConfirm
        | K::DistributionFile
        | K::TransferConfirm
        | K::DistributionHeir
        | K::DistributionDispute => "wait-go-review",
        K::BillApprove | K::ProjectApprove | K::ClaimDecide | K::ClaimApprove => "wait-go-approve",
        K::RemovalDecide | K::TenderChoose | K::ConventionAdopt | K::ResponsibilityFill | K::UpkeepAwardDecide => {
            "wait-go-decide"
        }
        K::BillWitness | K::TenderSign | K::LevySign => "wait-go-sign",
        K::BillPay | K::RetentionPay | K::DistributionPay | K::ContractPay => "wait-go-pay",
        K::MonthClose
        | K::AccountWrite
        | K::ClaimSettle
        | K::DoorstepBill
        | K::RestReturn
        | K::PaymentsRule
        | K::ContractEnd => "wait-go-settle",
        K::PollCount | K::SurveyCount => "wait-go-count",
        K::PollLot | K::PanelDraw | K::SurveyDraw => "wait-go-draw",
        K::LevyStart => "wait-go-collect",
        K::ProjectBegin => "wait-go-begin",
        K::ProjectDecideAgain => "wait-go-cite",
        K::MatterArrange => "wait-go-do",
        K::MatterBuild => "wait-go-build",
        K::MatterManage => "wait-go-manage",
        K::MatterEvaluate => "wait-go-evaluate",
        K::MatterShare => "wait-go-share",
        K::ProjectAccept => "wait-go-accept",
        K::InspectionDue => "wait-go-inspect",
        K::TermRenew | K::ConventionEnd => "wait-go-renew",
        K::MeetingCome
        | K::ActivityCome
        | K::PostingObject
        | K::AccountObject
        | K::AnnouncementRead
        | K::Sweep
        | K::ActivityAttend
        | K::OfferAgreed
        | K::PanelScore
        | K::DistributionRead => "wait-go-see",
    }
}
