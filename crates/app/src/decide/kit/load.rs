//! Loads the data needed to merge a meeting recorded offline: each phone's events and the meeting's current state.

use crate::{Error, OrRefuse, Result};
use civic::decide::annex::AnnexKind;
use civic::decide::attendance::QuorumHeadcount;
use civic::decide::kit::OfflineKit;
use civic::decide::kit::merge::{PhoneUpload, ServerMeetingState};
use civic::decide::meeting::{Meeting, MeetingKind, MeetingState};
use civic::decide::roll::VoteWeight;
use civic::id::{FileId, MeetingId, PlaceId};
use civic::people::place::Place;
use civic::rules::Rules;
use std::collections::{BTreeMap, BTreeSet};
use store::Tx;
use store::decide::{annex, attendance, kit, motion, motion_count, point, roll};
use store::people::{place, standing};

pub struct MeetingOfflineKits {
    /// The meeting that receives the offline events: the one they were recorded for, or the informal meeting that
    /// stores their discussion points instead.
    pub id: MeetingId,
    pub ancestors: Vec<Place>,
    pub phones: Vec<PhoneUpload>,
    pub ground: ServerMeetingState,
    /// Maps each SHA-256 sent by a phone to the stored file.
    pub files: BTreeMap<[u8; 32], FileId>,
}

impl MeetingOfflineKits {
    pub(super) fn place_and_ancestor_ids(&self) -> Vec<PlaceId> {
        self.ancestors.iter().map(|place| place.id).collect()
    }

    pub fn has_pending_offline_events(&self) -> bool {
        self.phones.iter().any(|phone| phone.kit.has_pending_offline_events())
    }

    /// A revision number that grows whenever an offline event or a file arrives, or an event is applied.
    pub fn revision(&self) -> String {
        let of = |phone: &PhoneUpload| {
            phone.jottings.len() + phone.files.len() + phone.jottings.iter().filter(|one| one.entered).count()
        };
        self.phones.iter().map(of).sum::<usize>().to_string()
    }
}

/// Loads the meeting (if it exists yet), its kits (one per phone that records it offline), and its place with
/// ancestors.
pub fn load_meeting_and_place(
    tx: &mut Tx<'_>,
    id: MeetingId,
) -> Result<(Option<Meeting>, Vec<OfflineKit>, Vec<Place>)> {
    let (meeting, kits) = (tx.find(id)?, kit::list_by_meeting(tx, id)?);
    let at = meeting.as_ref().map(|one| one.place).or(kits.first().map(|one| one.place)).ok_or(Error::NotFound)?;
    Ok((meeting, kits, place::ancestors(tx, at)?))
}

pub fn load_meeting_offline_kits(tx: &mut Tx<'_>, id: MeetingId, rules: &Rules) -> Result<MeetingOfflineKits> {
    let (meeting, kits, ancestors) = load_meeting_and_place(tx, id)?;
    let path: Vec<PlaceId> = ancestors.iter().map(|place| place.id).collect();
    // Only a meeting that is neither convened nor begun is replaced by the informal meeting that stores its offline
    // events (`kept_as`).
    let off = meeting.as_ref().is_some_and(|one| one.state != MeetingState::Convened && !one.has_begun());
    let meeting =
        kits.iter().filter(|_| off).find_map(|one| one.kept_as).map(|talk| tx.get(talk)).transpose()?.or(meeting);
    let (mut phones, mut files) = (Vec::new(), BTreeMap::new());
    for kit in kits {
        let mut phone = PhoneUpload { post_until: None, jottings: Vec::new(), files: BTreeSet::new(), kit };
        if phone.kit.arrived > 0 {
            let stored = kit::list_files(tx, phone.kit.id)?;
            files.extend(stored.iter().filter_map(|one| Some((one.sha256, one.file?))));
            phone.files = stored.iter().map(|one| one.sha256).collect();
            phone.jottings = kit::list_offline_events(tx, phone.kit.id)?;
            let held = standing::list_all_by_account(tx, phone.kit.keeper)?;
            let ends = held.iter().filter(|one| one.role == phone.kit.role && path.contains(&one.place));
            let ends: Option<Vec<_>> = ends.map(|one| one.until).collect();
            phone.post_until = ends.and_then(|ends| ends.into_iter().max());
        }
        phones.push(phone);
    }
    let id = meeting.as_ref().map_or(id, |one| one.id);
    let ground = meeting.map(|one| load_merge_context(tx, one, &phones, &path, rules)).transpose()?.unwrap_or_default();
    Ok(MeetingOfflineKits { id, ancestors, phones, ground, files })
}

fn load_merge_context(
    tx: &mut Tx<'_>,
    meeting: Meeting,
    phones: &[PhoneUpload],
    path: &[PlaceId],
    rules: &Rules,
) -> Result<ServerMeetingState> {
    let saved = point::list_by_meeting(tx, meeting.id)?;
    let entered = phones.iter().flat_map(|phone| &phone.jottings).filter(|one| one.entered);
    let from_phones: BTreeSet<_> = entered
        .filter_map(|one| match &one.read {
            Some((_, _, civic::decide::kit::jotting::OfflineEventPayload::Point(said))) => Some(said.key),
            _ => None,
        })
        .collect();
    let mut ground = ServerMeetingState {
        has_online_points: saved.iter().filter(|one| **one != one.clear_content()).count() > from_phones.len(),
        points: saved.into_iter().map(|one| one.text).filter(|text| !text.is_empty()).collect(),
        ..ServerMeetingState::default()
    };
    if let (MeetingKind::Formal { body, mode }, Some(id)) = (meeting.sort, meeting.roll) {
        let own = tx.get(id)?;
        let quorum = rules.rules_in_force_at(path, own.day).quorum(body, mode).refuse()?;
        ground.needed = QuorumHeadcount::new(own.size, VoteWeight::default(), VoteWeight::default(), quorum).needed;
        ground.units = roll::list_voter_rows(tx, id)?.iter().map(|row| (row.unit, row.to_vote_weight(mode))).collect();
        ground.came = attendance::list_by_voter_list(tx, id)?.iter().map(|one| (one.unit, one.state)).collect();
        let held: BTreeSet<_> =
            phones.iter().filter(|one| one.kit.has_pending_offline_events()).filter_map(|one| one.kit.roll).collect();
        if !held.is_empty() && !held.contains(&id) {
            let mut asked = BTreeSet::new();
            for older in held {
                asked.extend(roll::list_voter_rows(tx, older)?.iter().map(|row| row.unit));
            }
            ground.new_units = ground.units.keys().filter(|unit| !asked.contains(*unit)).count();
        }
        let counts = motion_count::list_by_meeting(tx, meeting.id)?;
        let last = |id| counts.iter().find(|one| Some(one.id) == id).map(|one| one.counting.clone());
        ground.motions =
            motion::list_by_meeting(tx, meeting.id)?.into_iter().map(|one| (one.clone(), last(one.count))).collect();
        let observers =
            annex::list_by_meeting(tx, meeting.id)?.into_iter().filter(|one| one.kind == AnnexKind::Observer);
        ground.observers = observers.filter_map(|one| one.name).collect();
    }
    Ok(ServerMeetingState { meeting: Some(meeting), ..ground })
}
