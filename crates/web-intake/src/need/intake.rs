//! Validates and stores a need from anybody, with or without an account, or from a helper with the resident's consent.

use super::context::{NeedPlaceContext, load_need_context};
use super::form::build_form_page;
use super::look_alikes::{SimilarMatterSearch, SimilarMatterView, find_matter_following_merge};
use super::opinion::NeedFormVariant;
use super::raiser::NeedReporter;
use app::{Error, Locale, OrRefuse, Result};
use axum::response::Response;
use civic::id::{AccountId, ConsentId, Entropy, FileId, MatterId, NeedId, PlaceId, ResidentId};
use civic::intake::answer::ReplyChannel;
use civic::intake::complaint::{Concern, GovernmentLevel};
use civic::intake::danger::HazardKind;
use civic::intake::need::{
    self as law, AffectedHouseholds, NameDisclosure, NeedEntryPoint, NeedRefusal, NeedState, NewNeedInput,
    ReplyDeadline, SubmissionChannel,
};
use civic::intake::referral::TicketId;
use civic::lifecycle::code::{PublicNumber, ReceiptCode};
use civic::lifecycle::matter::{self as matter_law, Category, Matter};
use civic::people::consent::{Consent, ConsentInput, ConsentKind, ConsentMethod, give_consent, require_helper_consent};
use civic::people::place::PlaceCode;
use civic::people::resident::extract_surname;
use civic::people::standing::{StaffRole, Visibility};
use civic::point::GeoPoint;
use civic::record::Actor;
use civic::refusal::Refuse;
use civic::time::{Day, Timestamp};
use civic::token::StrEnum;
use store::files::FileKind;
use store::intake::danger;
use store::intake::need;
use store::people::consent;
use store::{Tx, UnitOfWork, limit};
use web::parts::danger::left_out::{LeftOutParts, ReportAttachments, fill_missing_words};
use web::parts::named_staff::StaffNames;
use web::parts::need::{PROCEDURE_FEEDBACK_FORM_VALUE, is_village_or_hamlet_code};
use web::parts::voice_note::StoredVoiceNote;
use web::{FormState, RequestContext, StoredPhoto, write_unless_duplicate_text};

/// Maximum needs from one IP address or account per `RATE_WINDOW_MS`. Many phones share one address.
const NEEDS_PER_RATE_WINDOW_MAX: i64 = 60;
const RATE_WINDOW_MS: i64 = 10 * 60_000;

/// The parsed form, which is validated once before and again inside the transaction.
#[derive(Clone, Debug)]
struct NeedDraft {
    desk: GovernmentLevel,
    place: PlaceId,
    /// The category, if the form implies one.
    category: Option<Category>,
    door: NeedEntryPoint,
    point: Option<GeoPoint>,
    what: String,
    spot: String,
    who: NameDisclosure,
    name: String,
    resident: Option<ResidentId>,
    show_surname: bool,
    helper: Option<AccountId>,
    /// Whether the resident allows the photo and the map point to be published.
    show_media: bool,
    /// Whether the text suggests a danger that its author did not declare, so that the need comes first in the work list.
    urgent: bool,
    /// Whether the consent box was ticked in this form.
    agreed: bool,
    reply: ReplyChannel,
    phone: String,
    affected: Option<AffectedHouseholds>,
    same: Option<MatterId>,
    via: SubmissionChannel,
    raised: Option<Day>,
    audio: Option<StoredVoiceNote>,
    photo: Option<StoredPhoto>,
    due: Option<ReplyDeadline>,
}

/// The resident's consent that allows a helper to report a need for them.
enum HelperConsent {
    None,
    /// An ongoing consent between the helper and the resident.
    Standing(Consent),
    /// A new consent for this need only.
    Fresh(Consent),
}

impl NeedDraft {
    fn resolve_consent(
        &self,
        standing: &[Consent],
        need: NeedId,
        now: Timestamp,
        chance: &mut dyn Entropy,
    ) -> HelperConsent {
        let Some(helper) = self.helper else { return HelperConsent::None };
        if let Some(resident) = self.resident {
            match require_helper_consent(helper, resident, standing, now) {
                Err(_) => return HelperConsent::None,
                Ok(standing) if self.who != NameDisclosure::Anonymous => {
                    return HelperConsent::Standing(standing.clone());
                }
                // An ongoing consent exists, but citing it would link this anonymous need to the resident. Store a new
                // consent for this need only.
                Ok(_) => {}
            }
        } else if !self.agreed {
            return HelperConsent::None;
        }
        let given = ConsentInput {
            kind: ConsentKind::HelperActs,
            resident: None,
            need: Some(need),
            helper: Some(helper),
            way: ConsentMethod::Spoken,
        };
        give_consent(ConsentId::generate(now, chance), given, now).map_or(HelperConsent::None, HelperConsent::Fresh)
    }

    fn to_new_need_input<'a>(
        &'a self,
        audio: Option<FileId>,
        photo: Option<FileId>,
        agreed: &'a HelperConsent,
    ) -> NewNeedInput<'a> {
        let consent = match agreed {
            HelperConsent::None => None,
            HelperConsent::Standing(consent) | HelperConsent::Fresh(consent) => Some(consent),
        };
        NewNeedInput {
            photo,
            point: self.point,
            category: self.category,
            door: self.door,
            desk: self.desk,
            what: &self.what,
            audio,
            place: self.place,
            spot: &self.spot,
            who: self.who,
            name: &self.name,
            resident: self.resident,
            show_surname: self.show_surname,
            help: self.helper.map(|helper| (helper, consent)),
            reply: self.reply,
            phone: &self.phone,
            affected: self.affected,
            same_as: self.same,
            via: self.via,
            raised: self.raised,
            survey: None,
        }
    }

    /// A danger must not wait for a wrong day, phone number or name, so it goes without them.
    fn drop_faulty_details(mut self, standing: &[Consent], ctx: &RequestContext, left_out: &mut LeftOutParts) -> Self {
        for fault in self.validate(standing, ctx) {
            match fault.field() {
                Some("raised") => self.raised = None,
                Some("name") => self.who = NameDisclosure::Anonymous,
                _ => {}
            }
            left_out.add(fault.field().unwrap_or_default());
        }

        // The slip is the one way to answer that needs nothing else.
        if self.validate(standing, ctx).is_empty() { self } else { Self { reply: ReplyChannel::Slip, ..self } }
    }

    /// Validates without writing, so that all errors can be shown at once next to their fields.
    fn validate(&self, standing: &[Consent], ctx: &RequestContext) -> Vec<NeedRefusal> {
        let mut chance = ctx.app.entropy();
        let (now, today) = (ctx.now, ctx.today);
        let matter = matter_law::create_matter_for_need(MatterId::generate(now, &mut chance), self.place, today);
        let id = NeedId::generate(now, &mut chance);
        let audio = self.audio.as_ref().map(|_| FileId::generate(now, &mut chance));
        let photo = self.photo.as_ref().map(|_| FileId::generate(now, &mut chance));
        let agreed = self.resolve_consent(standing, id, now, &mut chance);
        let intake = self.to_new_need_input(audio, photo, &agreed);
        law::raise_need(id, &matter, ReceiptCode::generate(&mut chance), &intake, self.due.clone(), now, today)
            .err()
            .unwrap_or_default()
    }
}

pub(super) async fn submit_need(ctx: RequestContext, fields: FormState) -> Result<Response> {
    handle_submission(ctx, fields, false).await
}

pub(super) async fn submit_need_as_helper(ctx: RequestContext, fields: FormState) -> Result<Response> {
    handle_submission(ctx, fields, true).await
}

async fn handle_submission(ctx: RequestContext, fields: FormState, help: bool) -> Result<Response> {
    if help {
        ctx.authorise_at_any_place()?;
    }
    let fields = super::prompts::apply_shortcut_button(fields);
    let code = PlaceCode::parse(fields.value("at")).filter(is_village_or_hamlet_code).ok_or(Error::Malformed)?;
    let ground = load_need_context(&ctx, code).await?;
    let role = ctx.authorise(&ground.path, Visibility::Public)?;
    let raiser = NeedReporter::from_request(&ctx, help)?;
    let (w, today) = (ctx.locale(), ctx.today);
    let mut form = fields.clone();
    // Only staff receive needs on paper, so a relative cannot date one back.
    if role.is_none() {
        form = form.with_replaced_value("via", SubmissionChannel::Site.as_str()).with_replaced_value("raised", "");
    } else if help && form.has_value("via", SubmissionChannel::Site.as_str()) {
        // The channel shows that staff know the slip's code, also after the helper is erased.
        form = form.with_replaced_value("via", SubmissionChannel::Visit.as_str());
    }
    let is_for_somebody_else = fields.value("for") != raiser.resident_id_field_value();
    if is_for_somebody_else {
        form.add_error("what", w.t1("need-for-changed", "name", raiser.name().unwrap_or_default()));
    } else if !help && raiser.helper_account_id().is_some() {
        return Err(Error::Malformed);
    }
    let mut attachments = ReportAttachments::read(&ctx, &mut form).await;

    let before = load_need_submission_data(&ctx, &raiser, &ground, &fields).await?;
    let same = before.same.as_ref();
    let mut form = super::prompts::route_by_concern(&ctx, form, &before.staff, &ground.presence);
    let draft = parse_need_draft(&mut form, &raiser, &ground, &w, &attachments, same.map(|matter| matter.id));
    let rules = ctx.app.rules(ctx.county.id).await?;
    let draft = draft.map(|draft| {
        // The period runs from the day on which the need arrived, not from the day on which a helper types it in.
        let due = draft.raised.and_then(|day| ReplyDeadline::from_rules(&rules, &ground.path, day));
        NeedDraft { due: due.or(draft.due.clone()), ..draft }
    });

    // Two things are not optional even in a danger: in whose name it is written, and who may read it.
    let is_addressed = !is_for_somebody_else && ["concern", "desk"].iter().all(|name| form.error_for(name).is_none());
    if let Some(danger) = draft.as_ref().filter(|draft| draft.door == NeedEntryPoint::Danger && is_addressed)
        && let Some((danger, left_out)) = leave_out_faulty_parts(&ctx, danger, &form, &attachments, &before.standing)
        && !form.picker.pressed
    {
        return save_need(&ctx, &fields, danger, role, before, left_out).await;
    }

    attachments.require_all()?;
    if let Some(draft) = &draft {
        // If the recording or photo was rejected, that error is enough; skip the error about an empty need.
        let silent = form.error_for("say").is_some() || form.error_for("photo").is_some();
        let faults = draft.validate(&before.standing, &ctx);
        for fault in faults.iter().filter(|fault| !(silent && **fault == NeedRefusal::NothingSaid)) {
            // Show a name error on the `who` field for a signed-in resident, who selects their name there instead of
            // typing it.
            let at = match fault.field() {
                Some("name") if raiser.name().is_some() => "who",
                Some(field) => field,
                None => "what",
            };
            form.add_error(at, w.refusal_message(fault, &today));
        }
    }
    match draft.filter(|_| form.is_valid()) {
        Some(draft) => save_need(&ctx, &fields, draft, role, before, LeftOutParts::default()).await,
        None => {
            let same = same.and_then(|matter| SimilarMatterView::new(matter, &w, true));
            build_form_page(&ctx, &raiser, &ground, form, same).await?.render_unprocessable()
        }
    }
}

/// `None` if the rest is still refused, as without a helper's consent. The form then comes back as it was typed.
fn leave_out_faulty_parts(
    ctx: &RequestContext,
    danger: &NeedDraft,
    form: &FormState,
    attachments: &ReportAttachments,
    standing: &[Consent],
) -> Option<(NeedDraft, LeftOutParts)> {
    let mut left_out = LeftOutParts::default();
    let mut what = left_out.fit_text(form, "what", law::NEED_TEXT_MAX);
    let spot = left_out.fit_text(form, "where", law::LOCATION_TEXT_CHARS_MAX);

    left_out.waive_errors(&mut form.clone(), attachments);
    if !left_out.is_empty() {
        what = fill_missing_words(what, attachments, &left_out, &ctx.locale());
    }

    let danger = NeedDraft { what, spot, ..danger.clone() }.drop_faulty_details(standing, ctx, &mut left_out);
    danger.validate(standing, ctx).is_empty().then_some((danger, left_out))
}

/// Data loaded before a need is saved.
struct NeedSubmissionData {
    /// The ongoing consents between the helper and the resident.
    standing: Vec<Consent>,
    /// The public matter that the resident marked as the same problem.
    same: Option<Matter>,
    /// The public numbers of possible duplicates. Filled only if the resident did not mark a matter as the same
    /// problem.
    alikes: Vec<String>,
    staff: StaffNames,
}

async fn load_need_submission_data(
    ctx: &RequestContext,
    raiser: &NeedReporter,
    ground: &NeedPlaceContext,
    fields: &FormState,
) -> Result<NeedSubmissionData> {
    let pair = match raiser {
        NeedReporter::Helped(resident, helper) => Some((*helper, resident.id)),
        _ => None,
    };
    let number = PublicNumber::parse(fields.value("same")).ok();
    let has_concern = Concern::parse(fields.value("concern")).is_some();
    let is_too_long = ["what", "where"].iter().any(|name| fields.value(name).chars().count() > law::NEED_TEXT_MAX);
    let (ancestors, reported, today) = (ground.ancestors.clone(), SimilarMatterSearch::from_form(fields), ctx.today);
    ctx.read_transaction(move |tx| {
        let standing = match pair {
            Some((helper, resident)) => consent::list_delegated_task_consents(tx, helper, resident)?,
            None => Vec::new(),
        };
        let same = match &number {
            Some(number) => find_matter_following_merge(tx, number)?,
            None => None,
        };
        let alikes =
            if same.is_some() || is_too_long { Vec::new() } else { reported.find_matches(tx, &ancestors)?.matters };
        let alikes = alikes.iter().filter_map(|m| m.number.as_ref()).map(ToString::to_string).collect();
        let staff = if has_concern { StaffNames::default() } else { StaffNames::load(tx, &ancestors, today)? };
        Ok(NeedSubmissionData { standing, same, alikes, staff })
    })
    .await
}

/// Parses the need form. Returns `None` if a field is invalid, after adding its error to `form`. A danger gets the
/// safest value instead.
fn parse_need_draft(
    form: &mut FormState,
    raiser: &NeedReporter,
    ground: &NeedPlaceContext,
    w: &Locale,
    attachments: &ReportAttachments,
    same: Option<MatterId>,
) -> Option<NeedDraft> {
    let typed = form.value("name").trim().to_owned();
    let (who, name) = match raiser.name() {
        Some(name) => (form.parse_enum::<NameDisclosure>("who", w), name.to_owned()),
        None if typed.is_empty() => (Some(NameDisclosure::Anonymous), typed),
        // If only a surname was typed, record it as such.
        None if extract_surname(&typed) == typed => (Some(NameDisclosure::Surname), typed),
        None => (Some(NameDisclosure::Named), typed),
    };
    // A form that has waited on a phone may name no desk. It told its author that the village reads the need.
    let asked = form.error_for("concern").is_none() && !form.value("desk").is_empty();
    let desk =
        if asked { form.parse_enum::<GovernmentLevel>("desk", w) } else { None }.unwrap_or(GovernmentLevel::Village);
    // An unnamed need cannot show under "my things", so its answer goes to the slip.
    let unnamed =
        who == Some(NameDisclosure::Anonymous) && raiser.resident().is_some() && form.has_value("asks", "prompts");
    let reply = form.parse_enum::<ReplyChannel>("reply", w);
    let reply = reply.map(|reply| if unnamed && reply == ReplyChannel::Site { ReplyChannel::Slip } else { reply });
    let door = match desk {
        GovernmentLevel::Village if form.has_value("danger", "yes") => NeedEntryPoint::Danger,
        _ if NeedFormVariant::from_fields(form).idea => NeedEntryPoint::Idea,
        _ => NeedEntryPoint::Need,
    };
    let helper = raiser.helper_account_id();
    let (via, raised) = match helper {
        None => (Some(SubmissionChannel::Site), Some(None)),
        Some(_) => {
            let raised =
                if form.value("raised").trim().is_empty() { Some(None) } else { form.parse_day("raised", w).map(Some) };
            (form.parse_enum::<SubmissionChannel>("via", w), raised)
        }
    };
    let is_danger = door == NeedEntryPoint::Danger;

    Some(NeedDraft {
        desk,
        place: ground.ancestors.first()?.id,
        category: form.has_value("as", PROCEDURE_FEEDBACK_FORM_VALUE).then_some(Category::Affairs),
        door,
        show_media: form.has_value("show_media", "1"),
        urgent: form.value("danger").is_empty() && app::intake::need::find_danger_words(form.value("what")).is_some(),
        point: attachments.point,
        what: form.value("what").to_owned(),
        spot: form.value("where").to_owned(),
        who: who.or(is_danger.then_some(NameDisclosure::Anonymous))?,
        name,
        resident: raiser.resident().map(|resident| resident.id),
        show_surname: form.has_value("show_surname", "1"),
        helper,
        agreed: form.has_value("helped", "1"),
        reply: reply.or(is_danger.then_some(ReplyChannel::Slip))?,
        phone: form.value("phone").to_owned(),
        affected: AffectedHouseholds::parse(form.value("affected")),
        same,
        via: via.or(is_danger.then_some(SubmissionChannel::Visit))?,
        raised: raised.or(is_danger.then_some(None))?,
        audio: attachments.voice.clone(),
        photo: attachments.photo.clone(),
        due: ground.due.clone(),
    })
}

/// Stores the need idempotently and redirects to its receipt (slip) page.
async fn save_need(
    ctx: &RequestContext,
    fields: &FormState,
    draft: NeedDraft,
    role: Option<StaffRole>,
    before: NeedSubmissionData,
    left_out: LeftOutParts,
) -> Result<Response> {
    let w = ctx.locale();
    let actor = match draft.who {
        // Do not record the account of an anonymous resident in the audit log.
        NameDisclosure::Anonymous if draft.helper.is_none() => Actor::ANONYMOUS_OR_SYSTEM,
        _ => ctx.audit_actor(role),
    };
    let subject = ctx.user_write_rate_limit_key("need");
    let wordings =
        ["need-consent-helper", "need-consent-surname", "need-consent-phone", "need-consent-media"].map(|key| w.t(key));
    let (rules, zone) = (ctx.app.rules(ctx.county.id).await?, ctx.zone.clone());
    let way = if draft.helper.is_some() { ConsentMethod::Spoken } else { ConsentMethod::Site };
    // The idempotency key has no owner, because a row linking an account to the receipt code would identify an
    // anonymous resident.
    let stands = |tx: &mut Tx<'_>, to: &str| {
        let code =
            to.strip_prefix("/s/").and_then(|to| to.split('?').next()).and_then(|code| ReceiptCode::parse(code).ok());
        let Some(code) = code else { return Ok(false) };
        Ok(need::get_by_receipt_code(tx, code)?.state != NeedState::Withdrawn)
    };
    let typed = fields.clone();
    write_unless_duplicate_text(ctx, None, false, fields, stands, move |uow| {
        if let Some(subject) = &subject
            && !limit::try_consume_attempt(uow.tx, subject, uow.now, RATE_WINDOW_MS, NEEDS_PER_RATE_WINDOW_MAX)?
        {
            return Err(Error::TooMany);
        }
        let id = uow.new_id();
        let audio = draft.audio.as_ref().map(|kept| kept.insert_row(uow)).transpose()?;
        let photo = draft
            .photo
            .as_ref()
            .map(|photo| photo.insert_row(uow.tx, FileKind::Photo, uow.now, uow.chance))
            .transpose()?;
        let agreed = draft.resolve_consent(&before.standing, id, uow.now, uow.chance);
        uow.actor = actor;
        let raised =
            need::insert_with_matter(uow, id, &draft.to_new_need_input(audio, photo, &agreed), draft.due.clone())?;
        let one = raised.map_err(|faults| match faults.first() {
            Some(fault) => Error::refused(fault),
            None => Error::Malformed,
        })?;
        if let Some(matter) = crate::idea::find_target_matter(uow.tx, &typed)?.filter(|_| !one.is_confidential()) {
            store::intake::idea::link_to_matter(uow, one.id, matter.id)?;
        }
        let for_need = |uow: &mut UnitOfWork<'_, '_>, kind| {
            let given = ConsentInput { kind, resident: one.resident, need: Some(one.id), helper: None, way };
            give_consent(uow.new_id(), given, uow.now).refuse()
        };
        let [helping, showing, keeping, publishing] = &wordings;
        let mut consents = Vec::new();
        if let HelperConsent::Fresh(consent) = agreed {
            consents.push((consent, helping));
        }
        if one.show_surname {
            consents.push((for_need(uow, ConsentKind::ShowSurname)?, showing));
        }
        if one.phone.is_some() {
            consents.push((for_need(uow, ConsentKind::KeepPhone)?, keeping));
        }
        if draft.show_media && !one.is_complaint() && (one.photo.is_some() || one.point.is_some()) {
            consents.push((for_need(uow, ConsentKind::PublishMedia)?, publishing));
        }
        for (given, wording) in &consents {
            consent::insert(uow, given, wording)?;
        }
        uow.actor = Actor::ANONYMOUS_OR_SYSTEM;
        if one.door == NeedEntryPoint::Danger {
            danger::mark_as_danger(uow, TicketId::Need(id), HazardKind::Other, &rules, &zone)?.refuse()?;
        } else if draft.urgent && !one.is_complaint() {
            let stored = uow.get(id)?;
            uow.update(
                &law::Need { pressing: vec![law::PriorityReason::Urgent], ..stored },
                civic::record::AuditVerb::Change,
            )?;
        }
        let alikes = if one.is_complaint() { String::new() } else { before.alikes.join(",") };
        Ok(format!("/s/{}?sent=1&alike={alikes}{}", one.code.to_digit_string(), left_out.to_query()))
    })
    .await
}
