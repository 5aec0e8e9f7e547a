//! Annexes to the minutes of a formal meeting: observers, dissenters who asked to be named, and photos of signed
//! papers. Only the meeting's organisers can see them (docs/reference/meetings.md).

use super::meeting::{Meeting, MeetingKind, MeetingState};
use super::motion::{BallotMode, Motion, MotionState};
use crate::id::{AnnexId, FileId, MatterId, MeetingId, MotionId};
use crate::persons::{HasPersonalData, PersonalDataColumns};
use crate::record::{AuditFieldWriter, Auditable, EntityKind};
use crate::time::Timestamp;
use crate::wait::never_waits;
use crate::{refusals, str_enum, text};
use uuid::Uuid;

str_enum! {
    pub enum AnnexKind = "annex-kind" {
        /// A person or an office that attends without a vote (列席).
        Observer = "observer",
        /// A person who voted against a motion and asked to be named.
        Dissenter = "dissenter",
        /// A photo of the signed sign-in sheet.
        SignIn = "sign_in",
        /// A photo of the signed minutes.
        Minutes = "minutes",
    }
}

/// Maximum length of an observer's name, in characters.
pub const OBSERVER_NAME_CHARS_MAX: usize = 60;
pub const ANNEXES_PER_MEETING_MAX: usize = 300;

/// A name or a photo attached to the meeting minutes. Striking out an annex erases its name and photo.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MinutesAnnex {
    pub id: AnnexId,
    pub meeting: MeetingId,
    pub kind: AnnexKind,
    /// The motion that a dissenter voted against.
    pub motion: Option<MotionId>,
    pub name: Option<String>,
    pub file: Option<FileId>,
    pub created_at: Timestamp,
    pub version: i64,
}

refusals! {
    #[derive(Copy)]
    pub enum AnnexRefusal {
        /// The meeting has not begun, or was never held.
        NotHeld { state: MeetingState } => Conflict("refusal-annex-not-held").values(state),
        /// The meeting already has `ANNEXES_PER_MEETING_MAX` annexes.
        TooMany { max: usize } => Conflict("refusal-annex-too-many").values(max),
        /// Naming a dissenter would reveal a vote in a secret ballot.
        Secret => Invalid("refusal-annex-secret").field("against"),
        /// The motion has not been counted, or belongs to another meeting.
        NotCounted => Invalid("refusal-annex-not-counted").field("against"),
        /// The dissenter did not ask to be named.
        NotAsked => Invalid("refusal-annex-not-asked").field("own_wish"),
        /// The minutes would name more dissenters than there were votes against.
        MoreThanAgainst { against: i64 } => Invalid("refusal-annex-more-than-against").field("dissenter").values(against),
        /// The minutes already list this name.
        Twice => Invalid("refusal-annex-twice"),
    }
}

/// Builds an annex with no name or photo yet. `before` holds the meeting's existing annexes, without struck-out ones.
fn new_empty_annex(
    meeting: &Meeting,
    before: &[MinutesAnnex],
    kind: AnnexKind,
    id: AnnexId,
    now: Timestamp,
) -> Result<MinutesAnnex, AnnexRefusal> {
    if !(meeting.has_begun() && matches!(meeting.sort, MeetingKind::Formal { .. })) {
        return Err(AnnexRefusal::NotHeld { state: meeting.state });
    }
    if before.len() >= ANNEXES_PER_MEETING_MAX {
        return Err(AnnexRefusal::TooMany { max: ANNEXES_PER_MEETING_MAX });
    }
    Ok(MinutesAnnex {
        id,
        meeting: meeting.id,
        kind,
        motion: None,
        name: None,
        file: None,
        created_at: now,
        version: 1,
    })
}

fn set_unique_name(annex: MinutesAnnex, before: &[MinutesAnnex], name: String) -> Result<MinutesAnnex, AnnexRefusal> {
    let alike = |one: &&MinutesAnnex| one.kind == annex.kind && one.motion == annex.motion;
    if before.iter().filter(alike).filter_map(|one| one.name.as_deref()).any(|known| text::looks_same(known, &name)) {
        return Err(AnnexRefusal::Twice);
    }
    Ok(MinutesAnnex { name: Some(name), ..annex })
}

/// Adds an observer's name to the minutes. `before` holds the meeting's existing annexes, without struck-out ones.
pub fn add_observer(
    meeting: &Meeting,
    before: &[MinutesAnnex],
    name: String,
    id: AnnexId,
    now: Timestamp,
) -> Result<MinutesAnnex, AnnexRefusal> {
    set_unique_name(new_empty_annex(meeting, before, AnnexKind::Observer, id, now)?, before, name)
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DissenterInput {
    pub name: String,
    /// Whether the dissenter asked to be named in the minutes.
    pub own_wish: bool,
}

/// Names a dissenter of an open vote. `against` is the number of votes against in the motion's last count.
pub fn add_dissenter(
    meeting: &Meeting,
    before: &[MinutesAnnex],
    (motion, against): (&Motion, i64),
    who: DissenterInput,
    id: AnnexId,
    now: Timestamp,
) -> Result<MinutesAnnex, AnnexRefusal> {
    let annex =
        MinutesAnnex { motion: Some(motion.id), ..new_empty_annex(meeting, before, AnnexKind::Dissenter, id, now)? };
    if motion.ballot_mode == BallotMode::Secret {
        return Err(AnnexRefusal::Secret);
    }
    if motion.meeting != meeting.id || motion.state != MotionState::Counted {
        return Err(AnnexRefusal::NotCounted);
    }
    if !who.own_wish {
        return Err(AnnexRefusal::NotAsked);
    }
    let annex = set_unique_name(annex, before, who.name)?;
    let names = before.iter().filter(|one| one.motion == annex.motion).count();
    if i64::try_from(names).unwrap_or(i64::MAX) >= against {
        return Err(AnnexRefusal::MoreThanAgainst { against });
    }
    Ok(annex)
}

/// Attaches a photo of a signed paper. `kind` must be `AnnexKind::SignIn` or `AnnexKind::Minutes`.
pub fn add_signed_document_photo(
    meeting: &Meeting,
    before: &[MinutesAnnex],
    (kind, file): (AnnexKind, FileId),
    id: AnnexId,
    now: Timestamp,
) -> Result<MinutesAnnex, AnnexRefusal> {
    Ok(MinutesAnnex { file: Some(file), ..new_empty_annex(meeting, before, kind, id, now)? })
}

impl MinutesAnnex {
    /// Returns the annex with its name and photo removed.
    pub fn erase_name_and_photo(&self) -> Self {
        // List every field instead of using `..`, so that a new field does not compile until it is explicitly erased
        // or kept.
        let kept = self.clone();
        Self {
            name: None,
            file: None,
            id: kept.id,
            meeting: kept.meeting,
            kind: kept.kind,
            motion: kept.motion,
            created_at: kept.created_at,
            version: kept.version,
        }
    }
}

impl HasPersonalData for MinutesAnnex {
    fn persons() -> Vec<PersonalDataColumns> {
        vec![PersonalDataColumns::for_names_in_public_documents(
            "annex.name, file_id",
            "observers, dissenters who asked to be named, and signed papers",
        )]
    }
}

never_waits!(MinutesAnnex);

impl Auditable for MinutesAnnex {
    const NOUN: EntityKind = EntityKind::Annex;
    fn noun_id(&self) -> Uuid {
        self.id.uuid()
    }
    /// An annex links to no matter, so that a matter's exported archive (dossier) cannot reveal that a dissenter was
    /// named.
    fn matters(&self) -> Vec<MatterId> {
        Vec::new()
    }
    fn facts(&self, sheet: &mut AuditFieldWriter<'_>) {
        sheet.write_id("meeting", self.meeting);
        sheet.write_enum("kind", self.kind);
        sheet.write_optional_id("motion", self.motion);
        sheet.write_optional_text_digest("name", self.name.as_deref());
        sheet.write_optional_id("file", self.file);
        sheet.write_timestamp("created_at", self.created_at);
    }
}
