//! Offline events (jottings, 一笔): what a phone records at a meeting, parsed from JSON. The format is in
//! `docs/formats/kit.md`.

use super::OFFLINE_EVENTS_PER_KIT_MAX;
use crate::decide::meeting::InformalMeetingFormat;
use crate::decide::motion::{BallotMode, CastVoteTotals, VoteCountInput};
use crate::decide::roll::VoteWeight;
use crate::hex::decode_hex_exact;
use crate::id::{MatterId, MotionId, ResidentId};
use crate::rules::{DecisionSubject, MotionCategory};
use crate::time::Day;
use crate::token::StrEnum;
use serde_json::Value;
use sha2::{Digest, Sha256};
use uuid::Uuid;

/// Version of the JSON format used for offline meeting data (packs) and offline events (jottings).
pub const OFFLINE_KIT_FORMAT_VERSION: u64 = 1;
/// Maximum stored size of one offline event (jotting). A longer event is stored as unreadable.
const OFFLINE_EVENT_BYTES_MAX: usize = 16 * 1024;
/// Upper bound for a number of votes or an area in cm² in a tally, so that sums cannot overflow.
const VOTE_COUNT_VALUE_MAX: i64 = 1 << 48;

/// An uploaded offline event (jotting), still unparsed. The upload endpoint reads only its serial number.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UnparsedOfflineEvent {
    /// The event's serial number on its phone, starting at 1.
    pub n: u32,
    /// The SHA-256 of the event's JSON.
    pub digest: [u8; 32],
    pub body: String,
}

impl UnparsedOfflineEvent {
    /// Wraps an uploaded event's JSON; `None` unless it has a serial number between 1 and `OFFLINE_EVENTS_PER_KIT_MAX`.
    pub fn from_json(value: &Value) -> Option<Self> {
        let n =
            u32::try_from(value.get("n")?.as_u64()?).ok().filter(|n| (1..=OFFLINE_EVENTS_PER_KIT_MAX).contains(n))?;
        let body = value.to_string();
        let digest = Sha256::digest(&body).into();
        let body = crate::text::mask_identity_numbers(&body);
        Some(Self { n, digest, body: if body.len() > OFFLINE_EVENT_BYTES_MAX { "{}".to_owned() } else { body } })
    }
}

/// An offline event received from a phone.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReceivedOfflineEvent {
    pub n: u32,
    pub digest: [u8; 32],
    /// The id, the phone's time in milliseconds, and the event; `None` if the JSON is unreadable.
    pub read: Option<(Uuid, i64, OfflineEventPayload)>,
    pub entered: bool,
    /// The motion that was created when this offline event was applied to the meeting.
    pub became: Option<MotionId>,
}

/// The data recorded when a meeting opens: chair and recorder. Only an informal meeting (talk) uses `form` and `venue`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct MeetingOpeningDetails {
    pub chair: Option<String>,
    pub recorder: Option<String>,
    pub form: Option<InformalMeetingFormat>,
    pub venue: Option<String>,
}

/// One check-in: a household or resident on the voter list, and the person attending for them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct OfflineAttendanceEntry {
    pub unit: Uuid,
    /// The attendee; `None` stands for an unnamed adult of the household.
    pub who: Option<ResidentId>,
    pub mandate: bool,
    pub online: bool,
}

/// A discussion point recorded offline at a meeting. `key` is the phone's local id for it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OfflineDiscussionPoint {
    pub key: Uuid,
    pub text: String,
    pub matter: Option<MatterId>,
    pub motion: Option<Uuid>,
    pub by: Option<String>,
    pub due: Option<Day>,
    pub became: Option<crate::decide::point::PointConvertedInto>,
}

/// A motion recorded offline on a phone. `key` is the phone's local id; other offline events refer to the motion by
/// this key or by its server id.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OfflineMotion {
    pub key: Uuid,
    pub text: String,
    pub matter: MatterId,
    /// `None` from a kit of an earlier release.
    pub affair: Option<DecisionSubject>,
    pub item: MotionCategory,
    pub mode: BallotMode,
    pub mover: Option<String>,
    pub seconder: Option<String>,
    pub amends: Option<Uuid>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum AttachmentKind {
    Voice,
    Photo,
    /// A photo of a signed paper, such as the sign-in sheet.
    Sheet,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum OfflineEventPayload {
    Open(MeetingOpeningDetails),
    Came(OfflineAttendanceEntry),
    Left(Uuid),
    /// Undoes this phone's check-in of a voter.
    Mistaken(Uuid),
    /// A discussion point, or a correction of the earlier point with the same key.
    Point(OfflineDiscussionPoint),
    Strike(Uuid),
    Observer(String),
    Motion(OfflineMotion),
    Withdraw(Uuid),
    /// A voter is recused from a motion.
    Back {
        motion: Uuid,
        unit: Uuid,
    },
    /// A count of raised hands, or of the ballot stack labelled with the letter `pile`.
    Count {
        motion: Uuid,
        counting: VoteCountInput,
        pile: Option<char>,
    },
    File {
        kind: AttachmentKind,
        sha256: [u8; 32],
        of: Option<Uuid>,
    },
    /// The meeting is closed. `agreed` is true if the participants approved the points as read back to them.
    Close {
        agreed: bool,
    },
    /// The phone has nothing more to send.
    Done,
}

struct JsonFieldReader<'a>(&'a Value);

impl JsonFieldReader<'_> {
    fn read_text_field(&self, name: &str) -> Option<String> {
        self.0.get(name)?.as_str().map(str::trim).filter(|text| !text.is_empty()).map(str::to_owned)
    }
    fn read_id_field(&self, name: &str) -> Option<Uuid> {
        Uuid::try_parse(&self.read_text_field(name)?).ok()
    }
    fn read_enum_field<T: StrEnum>(&self, name: &str) -> Option<T> {
        T::parse(&self.read_text_field(name)?)
    }
    fn read_flag_field(&self, name: &str) -> bool {
        self.0.get(name).and_then(Value::as_bool).unwrap_or_default()
    }
    /// Parses an optional JSON field. Returns `Some(None)` if the field is missing, and `None` if it is present but
    /// `parse` fails.
    fn read_optional_field<T>(&self, name: &str, parse: impl Fn(&str) -> Option<T>) -> Option<Option<T>> {
        self.read_text_field(name).map_or(Some(None), |text| parse(&text).map(Some))
    }
    fn read_optional_id(&self, name: &str) -> Option<Option<Uuid>> {
        self.read_optional_field(name, |text| Uuid::try_parse(text).ok())
    }
    fn read_weight_field(&self, name: &str) -> Option<VoteWeight> {
        let Some(pair) = self.0.get("tally")?.get(name) else { return Some(VoteWeight::default()) };
        let number = |at: usize| pair.get(at)?.as_i64().filter(|n| (0..=VOTE_COUNT_VALUE_MAX).contains(n));
        Some(VoteWeight { units: number(0)?, area_cm2: number(1)? })
    }
    fn parse_vote_count(&self) -> Option<VoteCountInput> {
        Some(VoteCountInput {
            tally: CastVoteTotals {
                in_favour: self.read_weight_field("in_favour")?,
                against: self.read_weight_field("against")?,
                abstained: self.read_weight_field("abstained")?,
                invalid: self.read_weight_field("invalid")?,
            },
            teller: self.read_text_field("teller").unwrap_or_default(),
            scrutineer: self.read_text_field("scrutineer").unwrap_or_default(),
            on_paper_ballots: self.read_flag_field("on_paper"),
            dissent: self.read_text_field("dissent"),
        })
    }
    fn parse_event(&self) -> Option<OfflineEventPayload> {
        Some(match self.read_text_field("what")?.as_str() {
            "open" => OfflineEventPayload::Open(MeetingOpeningDetails {
                chair: self.read_text_field("chair"),
                recorder: self.read_text_field("recorder"),
                form: self.read_enum_field("form"),
                venue: self.read_text_field("venue"),
            }),
            "came" => OfflineEventPayload::Came(OfflineAttendanceEntry {
                unit: self.read_id_field("unit")?,
                who: self.read_optional_field("who", ResidentId::parse)?,
                mandate: self.read_flag_field("mandate"),
                online: self.read_flag_field("online"),
            }),
            "left" => OfflineEventPayload::Left(self.read_id_field("unit")?),
            "mistaken" => OfflineEventPayload::Mistaken(self.read_id_field("unit")?),
            "point" => OfflineEventPayload::Point(OfflineDiscussionPoint {
                key: self.read_id_field("point")?,
                text: self.read_text_field("text").unwrap_or_default(),
                matter: self.read_optional_field("matter", MatterId::parse)?,
                motion: self.read_optional_id("motion")?,
                by: self.read_text_field("by"),
                due: self.read_optional_field("due", Day::parse)?,
                became: self.read_enum_field("became"),
            }),
            "strike" => OfflineEventPayload::Strike(self.read_id_field("point")?),
            "observer" => OfflineEventPayload::Observer(self.read_text_field("text")?),
            "motion" => OfflineEventPayload::Motion(OfflineMotion {
                key: self.read_id_field("motion")?,
                text: self.read_text_field("text")?,
                matter: self.read_id_field("matter")?.into(),
                affair: self.read_optional_field("affair", DecisionSubject::parse)?,
                item: self.read_optional_field("item", MotionCategory::parse)?.unwrap_or(MotionCategory::General),
                mode: self.read_enum_field("mode")?,
                mover: self.read_text_field("mover"),
                seconder: self.read_text_field("seconder"),
                amends: self.read_optional_id("amends")?,
            }),
            "withdraw" => OfflineEventPayload::Withdraw(self.read_id_field("motion")?),
            "back" => {
                OfflineEventPayload::Back { motion: self.read_id_field("motion")?, unit: self.read_id_field("unit")? }
            }
            "count" => OfflineEventPayload::Count {
                motion: self.read_id_field("motion")?,
                counting: self.parse_vote_count()?,
                pile: self.read_optional_field("pile", |text| text.parse().ok().filter(char::is_ascii_uppercase))?,
            },
            "file" => OfflineEventPayload::File {
                kind: match self.read_text_field("kind")?.as_str() {
                    "voice" => AttachmentKind::Voice,
                    "photo" => AttachmentKind::Photo,
                    "sheet" => AttachmentKind::Sheet,
                    _ => return None,
                },
                sha256: decode_hex_exact(&self.read_text_field("sha256")?)?,
                of: self.read_optional_id("of")?,
            },
            "close" => OfflineEventPayload::Close { agreed: self.read_flag_field("agreed") },
            "done" => OfflineEventPayload::Done,
            _ => return None,
        })
    }
}

/// Parses an offline event's JSON into id, phone time and event. Returns `None` for another format version or an
/// invalid field.
pub fn parse_offline_event(body: &str) -> Option<(Uuid, i64, OfflineEventPayload)> {
    let value: Value = serde_json::from_str(body).ok()?;
    value.get("v")?.as_u64().filter(|v| *v == OFFLINE_KIT_FORMAT_VERSION)?;
    let fields = JsonFieldReader(&value);
    Some((fields.read_id_field("id")?, value.get("at")?.as_i64()?, fields.parse_event()?))
}
