//! The committee's page for one household in a levy: members' labourer flags and exemptions, receipts and relief
//! requests.

use super::labels::{ReceiptOrReliefView, build_receipt_view, build_relief_view, format_money_and_days};
use super::lists::list_household_names;
use super::{LevyPageHeader, MultiFormState, load_authorised_levy, operations};
use app::cash::levy::{LevyWithMatterAndPlace, load_levy_with_matter_and_place};
use app::{Error, Locale, OrRefuse, Result};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use civic::cash::levy::{
    self as law, HouseholdLevyDue, HouseholdMember, LevyExemptionCode, LevyRefusal, LevyReliefKind, LevyReliefRequest,
    LevyState, LevyStep, MoneyAndDays, Receipt, ReceiptForm, ReceiptStep, ReliefStep,
};
use civic::decide::meeting::MeetingState;
use civic::id::{FileId, HouseholdId, LevyId, MeetingId, TillId};
use civic::money::Fen;
use civic::people::resident::Resident;
use civic::record::AuditVerb;
use civic::rules::Rules;
use civic::steps::Steps;
use civic::time::Day;
use civic::token::StrEnum;
use std::collections::BTreeMap;
use store::cash::levy::{self, due, receipt, relief};
use store::cash::till;
use store::decide::motion;
use store::files::FileKind;
use store::{Tx, UnitOfWork};
use web::{FormState, Page, PageLayout, RequestContext, idempotent_write, save_photos};

/// What a household owes in a levy, with its receipts and its requests for relief.
pub(super) struct HouseholdLevyData {
    pub due: HouseholdLevyDue,
    pub receipts: Vec<Receipt>,
    pub reliefs: Vec<LevyReliefRequest>,
    /// The members, as (id, name, day of coming of age).
    pub people: Vec<Resident>,
    /// The household's share of a refunded surplus.
    back: Option<Fen>,
}

/// A household's status in a levy, as display text. The committee's page and the household's page show the same text.
pub(super) struct HouseholdLevyStatusView {
    pub facts: Vec<(String, String)>,
    pub receipts: Vec<ReceiptOrReliefView>,
    pub reliefs: Vec<ReceiptOrReliefView>,
    /// The kinds of relief that the household can currently request.
    pub kinds: Vec<(String, String)>,
    /// A hint that states the unit (yuan or days) of each kind of relief.
    pub units: String,
    /// Set once a surplus was paid back.
    pub not_received: Option<String>,
}

impl HouseholdLevyData {
    pub(super) fn load(tx: &mut Tx<'_>, one: &law::Levy, household: HouseholdId) -> Result<Self> {
        let due = due::get_by_household(tx, one.id, household)?;
        let back = match one.rest.filter(|rest| rest.use_of == law::SurplusUse::Back).zip(one.project) {
            Some((rest, project)) => {
                Some(law::share_of_surplus(rest.amount, receipt::sum_for_refund_share(tx, project, household)?))
            }
            None => None,
        };
        let (receipts, reliefs) = (receipt::list_by_household_due(tx, due.id)?, relief::list_by_due(tx, due.id)?);
        Ok(Self { people: due::list_members(tx, due.id)?, due, receipts, reliefs, back })
    }

    fn outstanding_amount(&self, one: &law::Levy) -> MoneyAndDays {
        self.due.total_owed(one.plan.rate).saturating_minus(law::sum_receipts(&self.receipts))
    }

    pub(super) fn status_view(
        &self,
        w: &Locale,
        loaded: &LevyWithMatterAndPlace,
        today: Day,
    ) -> HouseholdLevyStatusView {
        let one = &loaded.levy;
        let (rate, open) = (one.plan.rate, self.outstanding_amount(one));
        let count =
            |part: fn(MoneyAndDays) -> bool| self.due.heads.iter().filter(|head| part(head.amount_owed(rate))).count();
        let (payers, labourers) =
            (count(|owed| owed.money.as_i64() > 0), count(|owed| owed.days.to_quarter_days() > 0));
        let key = if one.project.is_some() { "levy-own-owed" } else { "levy-own-planned" };
        let mut facts = vec![
            (w.t(key), format_money_and_days(w, self.due.total_owed(rate))),
            (
                w.t("levy-own-how"),
                w.t3("levy-own-how-is", "all", self.due.heads.len(), "payers", payers, "labourers", labourers),
            ),
        ];
        if one.project.is_some() {
            facts.push((w.t("levy-own-paid"), format_money_and_days(w, law::sum_receipts(&self.receipts))));
        }
        if one.allows(LevyStep::Collect) {
            facts.push((w.t("levy-own-open"), format_money_and_days(w, open)));
        }
        facts.extend(self.back.map(|money| (w.t("levy-own-back"), w.format_money(&money))));
        let asks = one.is_in_progress() && one.state != LevyState::Draft && !loaded.levy.is_halted();
        let mut kinds = w.enum_select_options(LevyReliefKind::ALL);
        kinds.retain(|(kind, _)| {
            asks && if kind == "money" { open.money.as_i64() > 0 } else { open.days.to_quarter_days() > 0 }
        });
        HouseholdLevyStatusView {
            not_received: self.back.map(|_| web::parts::bill::not_received_href(&loaded.ancestors)),
            facts,
            receipts: self.receipts.iter().map(|one| build_receipt_view(w, one, today)).collect(),
            reliefs: self.reliefs.iter().map(|one| build_relief_view(w, one, today)).collect(),
            kinds,
            units: match (open.money.as_i64() > 0, open.days.to_quarter_days() > 0) {
                (true, true) => w.t("levy-less-hint"),
                (true, false) => w.t("levy-less-hint-money"),
                (false, _) => w.t("levy-less-hint-days"),
            },
        }
    }
}

/// Creates a household's request for relief from a levy. `by` is (whether a household member submitted it, photo of a
/// written request).
pub(super) fn create_relief_request(
    uow: &mut UnitOfWork<'_, '_>,
    rules: &Rules,
    (id, household): (LevyId, HouseholdId),
    (kind, amount): (LevyReliefKind, &str),
    by: (bool, Option<FileId>),
) -> Result<()> {
    let loaded = load_levy_with_matter_and_place(uow.tx, id)?;
    let papers = HouseholdLevyData::load(uow.tx, &loaded.levy, household)?;
    let terms = rules
        .rules_in_force_at(&loaded.place_and_ancestor_ids(), uow.today)
        .levy_terms()
        .map(|one| one.value)
        .unwrap_or_default();
    let known = (&loaded.levy, &papers.due, papers.reliefs.as_slice(), law::sum_receipts(&papers.receipts));
    let one = LevyReliefRequest::new_request(known, (kind, amount), by, &terms, (uow.new_id(), uow.today)).refuse()?;
    Ok(uow.insert(&one, AuditVerb::Create)?)
}

struct MemberFormView {
    id: String,
    name: String,
    /// Whether the "labourer" checkbox is shown, and whether it is ticked.
    offered: bool,
    labourer: bool,
    code: &'static str,
}

#[derive(Template)]
#[template(path = "cash/levy/household.html")]
struct HouseholdPage {
    layout: PageLayout,
    frame: LevyPageHeader,
    forms: MultiFormState,
    name: String,
    saved: bool,
    standing: HouseholdLevyStatusView,
    /// The household's members; empty once the levy is over.
    people: Vec<MemberFormView>,
    codes: Vec<(String, String)>,
    /// Select options for the open cash book accounts; empty unless the household currently owes money.
    tills: Vec<(String, String)>,
    labour: bool,
    /// Select options by the id of a waiting request; no entry if no meeting can have decided it.
    meetings: MeetingOptions,
}

type MeetingOptions = BTreeMap<String, Vec<(String, String)>>;

fn load_meeting_options(
    tx: &mut Tx<'_>,
    ctx: &RequestContext,
    loaded: &LevyWithMatterAndPlace,
    requests: &[LevyReliefRequest],
) -> Result<MeetingOptions> {
    let mut options = MeetingOptions::new();
    let waiting = || requests.iter().filter(|request| request.allows(ReliefStep::DecideOrWithdraw));
    let Some(from) = waiting().map(|request| request.asked_on).min() else { return Ok(options) };

    let locale = ctx.locale();
    let path = loaded.place_and_ancestor_ids();
    for meeting in levy::list_recent_meetings(tx, loaded.village_id(), from)? {
        // Only an open meeting is judged by its votes.
        let is_open = meeting.state == MeetingState::Open;
        let motions = if is_open { motion::list_by_meeting(tx, meeting.id)? } else { Vec::new() };

        let day = meeting.held_on.map(|day| locale.format_day(&day, &ctx.today)).unwrap_or_default();
        let label = locale.join_list(&[&day, meeting.title.as_deref().unwrap_or_default()]);
        for request in waiting().filter(|request| request.may_be_decided_by(&meeting, &motions, &path)) {
            let blank = || vec![(String::new(), locale.t("field-choose"))];
            options.entry(request.id.to_string()).or_insert_with(blank).push((meeting.id.to_string(), label.clone()));
        }
    }
    Ok(options)
}

async fn build_household_page(
    ctx: &RequestContext,
    loaded: &LevyWithMatterAndPlace,
    household: HouseholdId,
    form: FormState,
) -> Result<Page<HouseholdPage>> {
    let (w, today, one, own) = (ctx.locale(), ctx.today, &loaded.levy, loaded.clone());
    let collects = one.allows(LevyStep::Collect);
    let reader = ctx.clone();
    let (papers, names, mut tills, meetings) = ctx
        .read_transaction(move |tx| {
            let papers = HouseholdLevyData::load(tx, &own.levy, household)?;
            let book = if collects {
                Some(app::cash::levy::operations::get_book_and_project(tx, &own.levy)?.0.id)
            } else {
                None
            };
            let tills = book.map(|book| till::list_by_book(tx, book)).transpose()?.unwrap_or_default();
            let meetings = load_meeting_options(tx, &reader, &own, &papers.reliefs)?;
            Ok((papers, list_household_names(tx, own.levy.id)?, tills, meetings))
        })
        .await?;
    ctx.set_access_log_subjects([household.uuid()]);
    let poor = ctx
        .app
        .rules(ctx.county.id)
        .await?
        .rules_in_force_at(&loaded.place_and_ancestor_ids(), today)
        .levy_terms()
        .is_some_and(|one| one.value.exempts_poor);
    let poor = poor || papers.due.heads.iter().any(|head| head.exemption == Some(LevyExemptionCode::C));
    let mut codes = vec![(String::new(), w.t("levy-exemption-none"))];
    codes.extend(
        w.enum_select_options(LevyExemptionCode::ALL)
            .into_iter()
            .filter(|(code, _)| poor || code != LevyExemptionCode::C.as_str()),
    );

    let mut forms = MultiFormState::new(ctx, form);
    forms.fresh = forms.fresh.showing(&list_mark_values(&papers.due.heads));

    let marks = forms.form_state_for_step("marks").clone();
    let person = |(head, resident): (&HouseholdMember, &Resident)| MemberFormView {
        id: head.resident.to_string(),
        name: if resident.name.is_empty() { w.t("roll-erased") } else { resident.name.clone() },
        offered: one.state == LevyState::Draft
            && one.plan.rate.days.to_quarter_days() > 0
            && resident.is_adult_on(today),
        labourer: marks.has_value("labourer", &head.resident.to_string()),
        code: LevyExemptionCode::parse(marks.value(&format!("code-{}", head.resident))).map_or("", StrEnum::as_str),
    };
    let open = papers.outstanding_amount(one);
    tills.retain(|till| till.is_open() && open.money > Fen::default());
    let (layout, frame) = super::build_levy_header(loaded, ctx);
    Ok(Page(HouseholdPage {
        name: names.into_iter().find(|(id, _)| *id == household).map(|(_, name)| name).unwrap_or_default(),
        saved: forms.sent.has_value("saved", "1"),
        standing: papers.status_view(&w, loaded, today),
        people: papers.due.heads.iter().zip(&papers.people).filter(|_| one.is_in_progress()).map(person).collect(),
        tills: tills
            .iter()
            .map(|till| (till.id.to_string(), app::cash::names::account_display_name(&w, till)))
            .collect(),
        labour: collects && open.days.to_quarter_days() > 0,
        meetings,
        forms,
        codes,
        layout,
        frame,
    }))
}

pub(super) async fn show_household(
    ctx: RequestContext,
    Path((id, household)): Path<(String, String)>,
    asked: FormState,
) -> Result<Response> {
    let (loaded, _) = load_authorised_levy(&ctx, &id).await?;
    let form = FormState::default().with_value("saved", asked.value("saved"));
    build_household_page(&ctx, &loaded, HouseholdId::parse(&household).ok_or(Error::NotFound)?, form).await?.render_ok()
}

/// Reads a person's labourer flag and exemption from the form. A person whom the form did not show keeps the old
/// values. The "labourer" checkbox is read only if the levy is a draft (`draft`).
fn read_labourer_and_exemption(form: &FormState, head: HouseholdMember, draft: bool) -> HouseholdMember {
    let (id, field) = (head.resident.to_string(), format!("code-{}", head.resident));
    match form.all_values(&field).next() {
        Some(code) => HouseholdMember {
            labourer: if draft { form.all_values("labourer").any(|one| one == id) } else { head.labourer },
            exemption: LevyExemptionCode::parse(code),
            ..head
        },
        None => head,
    }
}

/// Voids an unconfirmed receipt or decides a relief request. The form field `step` holds the id of the receipt or
/// request.
fn void_receipt_or_decide_relief(
    uow: &mut UnitOfWork<'_, '_>,
    (id, household): (LevyId, HouseholdId),
    form: &FormState,
) -> Result<()> {
    let loaded = load_levy_with_matter_and_place(uow.tx, id)?;
    let papers = HouseholdLevyData::load(uow.tx, &loaded.levy, household)?;
    if let Some(one) = papers.receipts.iter().find(|one| form.has_value("step", &one.id.to_string())) {
        one.check_step(ReceiptStep::Strike).refuse()?;
        return operations::void_receipt(uow, one, form.value("reason"));
    }
    let one = papers
        .reliefs
        .iter()
        .find(|one| form.has_value("step", &one.id.to_string()))
        .ok_or(LevyRefusal::Settled)
        .refuse()?;
    if form.has_value("verdict", "withdrawn") {
        return Ok(uow.update(&one.withdraw().refuse()?, AuditVerb::Cancel).map(drop)?);
    }
    let meeting = MeetingId::parse(form.value("meeting")).map(|id| uow.tx.find(id)).transpose()?.flatten();
    let meeting = meeting.ok_or(LevyRefusal::Meeting).refuse()?;
    let motions = motion::list_by_meeting(uow.tx, meeting.id)?;

    let known = (&loaded.levy, &papers.due, law::sum_receipts(&papers.receipts));
    let decided = one
        .record_decision(
            known,
            (&meeting, &motions, &loaded.place_and_ancestor_ids()),
            form.has_value("verdict", "granted"),
        )
        .refuse()?;
    operations::save_relief_decision(uow, &loaded.levy, decided)
}

pub(super) async fn update_household(
    ctx: RequestContext,
    Path((id, household)): Path<(String, String)>,
    mut form: FormState,
) -> Result<Response> {
    let ((loaded, role), w) = (load_authorised_levy(&ctx, &id).await?, ctx.locale());
    let (id, household) = (loaded.levy.id, HouseholdId::parse(&household).ok_or(Error::NotFound)?);
    let (rules, step, to) =
        (ctx.app.rules(ctx.county.id).await?, form.value("step").to_owned(), format!("{}?saved=1", ctx.path));
    let on = if matches!(step.as_str(), "money" | "labour") { form.parse_day("day", &w) } else { None };
    let kind = if step == "relief" { form.parse_enum::<LevyReliefKind>("kind", &w) } else { None };
    let till = TillId::parse(form.value("till")).filter(|_| step == "money");
    if step == "money" && till.is_none() {
        form.add_error("till", w.t("field-choose"));
    }
    let photo = save_photos(&ctx, &mut form, "photo", (0, 1)).await?.into_iter().next();
    if !form.is_valid() {
        return build_household_page(&ctx, &loaded, household, form).await?.render_unprocessable();
    }
    let (typed, draft) = (form.clone(), loaded.levy.state == LevyState::Draft);
    let written = if step == "marks" {
        // Saving the same flags again changes nothing, so this form needs no idempotency key.
        ctx.write_transaction(role, store::UnauditedWriteReason::Nothing, move |uow| {
            let before = due::get_by_household(uow.tx, id, household)?;
            app::cash::levy::operations::set_labourers_and_exemptions(uow, &rules, id, |of, head| {
                if of == household { read_labourer_and_exemption(&typed, head, draft) } else { head }
            })?;

            if !uow.written_audit_entries().is_empty() {
                typed.read_shown().check(&list_mark_values(&before.heads))?;
            }
            Ok(web::redirect_see_other(&to))
        })
        .await
    } else {
        idempotent_write(&ctx, role, &form, move |uow| {
            let wanted = photo.as_ref().filter(|_| on.is_some() || kind.is_some());
            let photo =
                wanted.map(|one| one.insert_row(uow.tx, FileKind::Scan, uow.now, &mut *uow.chance)).transpose()?;
            let (amount, number, task) = (typed.value("amount"), typed.value("number"), typed.value("task"));
            match (on, kind) {
                (Some(on), _) => app::cash::levy::operations::record_household_receipt(
                    uow,
                    id,
                    household,
                    &ReceiptForm { amount, till, number, task, on, photo },
                )
                .map(drop),
                (_, Some(kind)) => create_relief_request(uow, &rules, (id, household), (kind, amount), (false, photo)),
                _ => void_receipt_or_decide_relief(uow, (id, household), &typed),
            }?;
            Ok(to.clone())
        })
        .await
    };
    form.respond_or_redisplay_form(written, "step", &ctx, |form| build_household_page(&ctx, &loaded, household, form))
        .await
}

fn list_mark_values(members: &[HouseholdMember]) -> FormState {
    members.iter().fold(super::lists::list_labourer_values(members), |form, member| {
        form.with_value(&format!("code-{}", member.resident), member.exemption.map_or("", StrEnum::as_str))
    })
}
