//! The input and validation for raising a need (a resident's request).

use super::{
    AffectedHouseholds, BACKDATE_DAYS_MAX, LOCATION_TEXT_CHARS_MAX, NEED_TEXT_MAX, NameDisclosure, Need,
    NeedEntryPoint, NeedRefusal, NeedState, ReplyDeadline, SubmissionChannel,
};
use crate::id::{AccountId, FileId, MatterId, NeedId, PlaceId, ResidentId, SurveyId};
use crate::intake::answer::ReplyChannel;
use crate::intake::complaint::GovernmentLevel;
use crate::lifecycle::code::ReceiptCode;
use crate::lifecycle::matter::{Category, DecisionStageState, Matter};
use crate::people::consent::Consent;
use crate::people::resident::{NAME_CHARS_MAX, extract_surname};
use crate::point::GeoPoint;
use crate::refusal::{TextFieldError, ValidationErrors};
use crate::text;
use crate::time::{Day, Timestamp};

/// The input for raising a need, with texts as typed.
#[derive(Clone, Debug)]
pub struct NewNeedInput<'a> {
    /// The office that will handle the need.
    pub desk: GovernmentLevel,
    /// The resident's text.
    pub what: &'a str,
    /// The voice recording, if any.
    pub audio: Option<FileId>,
    pub photo: Option<FileId>,
    pub point: Option<GeoPoint>,
    /// The category, if the resident or the form chose one.
    pub category: Option<Category>,
    pub door: NeedEntryPoint,
    /// The hamlet or village.
    pub place: PlaceId,
    /// A description of the exact location; may be empty.
    pub spot: &'a str,
    pub who: NameDisclosure,
    /// The name, if given. For a signed-in resident, the name in the household register.
    pub name: &'a str,
    /// The resident who raises the need, in person or through a helper.
    pub resident: Option<ResidentId>,
    /// Whether the surname may be shown in public.
    pub show_surname: bool,
    /// The helper who enters the need, and the resident's consent to that.
    pub help: Option<(AccountId, Option<&'a Consent>)>,
    pub reply: ReplyChannel,
    /// The phone number, for an answer by message or call.
    pub phone: &'a str,
    pub affected: Option<AffectedHouseholds>,
    /// The public matter that the resident thinks is the same.
    pub same_as: Option<MatterId>,
    pub via: SubmissionChannel,
    /// When the need was raised; `None` means today. A need entered from paper keeps its original date.
    pub raised: Option<Day>,
    /// The survey whose remarks the need sums up.
    pub survey: Option<SurveyId>,
}

impl<'a> NewNeedInput<'a> {
    /// Creates the input with defaults: anonymous, handled by the village, raised on the site today, and answered on
    /// the receipt page.
    pub fn new(place: PlaceId, what: &'a str) -> Self {
        Self {
            desk: GovernmentLevel::Village,
            what,
            audio: None,
            photo: None,
            point: None,
            category: None,
            door: NeedEntryPoint::Need,
            place,
            spot: "",
            who: NameDisclosure::Anonymous,
            name: "",
            resident: None,
            show_surname: false,
            help: None,
            reply: ReplyChannel::Slip,
            phone: "",
            affected: None,
            same_as: None,
            via: SubmissionChannel::Site,
            raised: None,
            survey: None,
        }
    }
}

/// Raises a need, returning all validation errors at once.
///
/// `matter` is its new matter (`matter::create_matter_for_need`). `due` is the deadline for the answer, if a rule sets one.
pub fn raise_need(
    id: NeedId,
    matter: &Matter,
    code: ReceiptCode,
    intake: &NewNeedInput<'_>,
    due: Option<ReplyDeadline>,
    now: Timestamp,
    today: Day,
) -> Result<Need, Vec<NeedRefusal>> {
    let mut faults = ValidationErrors::<NeedRefusal>::default();
    let what = faults.take_value_or_add_error(
        text::parse_optional_multiline_text(intake.what, NEED_TEXT_MAX).map_err(TextFieldError::for_field("what")),
    );
    if what == Some(None) && intake.audio.is_none() && intake.photo.is_none() {
        faults.add(NeedRefusal::NothingSaid);
    }
    let spot = faults.take_value_or_add_error(
        text::parse_optional_line(intake.spot, LOCATION_TEXT_CHARS_MAX).map_err(TextFieldError::for_field("where")),
    );

    // An anonymous need stores no identity, even if the form or the session has one.
    let unnamed = intake.who == NameDisclosure::Anonymous;
    let resident = intake.resident.filter(|_| !unnamed);
    let name = if unnamed {
        Some(None)
    } else {
        let given = faults.take_value_or_add_error(
            text::parse_optional_line(intake.name, NAME_CHARS_MAX).map_err(TextFieldError::for_field("name")),
        );
        if given == Some(None) {
            faults.add(NeedRefusal::NameMissing);
        }
        // Store only the surname if the resident chose that, even if the register has the full name.
        given.map(|name| {
            name.map(|name| if intake.who == NameDisclosure::Surname { extract_surname(&name) } else { name })
        })
    };

    let phone = match intake.reply {
        ReplyChannel::Sms | ReplyChannel::Phone => {
            faults.take_value_or_add_error(text::parse_phone(intake.phone).ok_or(NeedRefusal::Phone)).map(Some)
        }
        // A phone number is not stored unless it is needed for the answer.
        ReplyChannel::Slip | ReplyChannel::Site | ReplyChannel::PrintedList => Some(None),
    };
    if intake.reply == ReplyChannel::Site && resident.is_none() {
        faults.add(NeedRefusal::ReplyOnSite);
    }
    let complaint = intake.desk != GovernmentLevel::Village;
    if intake.reply == ReplyChannel::PrintedList && complaint {
        faults.add(NeedRefusal::ReplyCarried);
    } else if intake.reply == ReplyChannel::PrintedList && unnamed {
        faults.add(NeedRefusal::ReplyUnnamed);
    }
    let (helper, consent) = match intake.help {
        None => (None, None),
        Some((helper, consent)) => {
            // Check the consent against the resident stored on the need, which is `None` if it is anonymous, so that
            // the consent cannot identify the person.
            let consent = consent.filter(|consent| consent.permits_raising_need(helper, resident, Some(id), now));
            if consent.is_none() {
                faults.add(NeedRefusal::NoConsent);
            }
            (Some(helper), consent.map(|consent| consent.id))
        }
    };
    let raised = intake.raised.unwrap_or(today);
    let from = today.plus_days(-BACKDATE_DAYS_MAX);
    if raised < from || raised > today {
        faults.add(NeedRefusal::RaisedDay { from, until: today });
    }
    if matter.plan != DecisionStageState::Raised || matter.merged_into.is_some() {
        faults.add(NeedRefusal::OtherMatter);
    }
    let need = (|| {
        Some(Need {
            id,
            matter: matter.id,
            place: intake.place,
            code,
            via: intake.via,
            raised,
            what: what?,
            audio: intake.audio,
            spot: spot?,
            who: intake.who,
            name: name?,
            resident,
            show_surname: intake.show_surname && !unnamed && !complaint,
            helper,
            consent,
            reply_channel: intake.reply,
            phone: phone?,
            affected: intake.affected,
            same_as: intake.same_as.filter(|_| !complaint),
            state: NeedState::Raised,
            due,
            sorting: None,
            sorted: None,
            pressing: Vec::new(),
            owner: None,
            referred_to: None,
            public_text: None,
            answered: None,
            reply: None,
            adoption: None,
            reason: None,
            desk: intake.desk,
            passed: None,
            handed: None,
            photo: intake.photo,
            point: intake.point,
            category: intake.category,
            door: intake.door,
            comeback: None,
            survey: intake.survey,
            version: 1,
        })
    })();
    faults.into_result(need)
}
