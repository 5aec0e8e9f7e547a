//! The share card that invites people to an informal or formal meeting: day, time, venue and subject.

use super::ShareCardData;
use app::decide::talk::timeline::format_talk_form;
use app::{Error, Locale, Result};
use civic::decide::meeting::{MeetingKind, MeetingState};
use civic::id::MeetingId;
use civic::public::Public;
use civic::time::Day;
use store::Tx;
use store::decide::meeting;
use store::people::place;
use web_decide::meeting::format_meeting_time;

/// Maximum number of matters named on a card.
const MATTERS_PER_CARD_MAX: usize = 3;

/// Loads the invitation to a public meeting. If the meeting is postponed or over, the first line says so.
pub(super) fn load_invitation(tx: &mut Tx<'_>, id: MeetingId, w: &Locale, today: Day) -> Result<ShareCardData> {
    let one = tx.get(id)?;
    one.public().ok_or(Error::NotFound)?;
    let ancestors = place::ancestors(tx, one.place)?;
    let (kind, to) = match one.sort {
        MeetingKind::Talk(_) => (format_talk_form(&one, w), format!("/talks/{id}")),
        MeetingKind::Formal { body, .. } => (w.enum_label(body), format!("/meetings/{id}")),
    };
    let matters = meeting::list_agenda_matters(tx, id)?.into_iter().filter(|matter| matter.is_public());
    let mut about: Vec<String> = matters.filter_map(|matter| matter.title).collect();
    // A meeting's own title usually repeats its matter's title. In that case it is omitted.
    let own = one.title.clone().filter(|title| !about.iter().any(|matter| title.contains(matter.as_str())));
    about.splice(..0, own);
    let mut named = about.iter().take(MATTERS_PER_CARD_MAX).cloned().collect::<Vec<_>>().join(&w.t("share-card-and"));
    named.extend((about.len() > MATTERS_PER_CARD_MAX).then_some('…'));
    let lines = [
        (one.state != MeetingState::Convened).then(|| w.t1("share-card-state", "state", w.enum_label(one.state))),
        format_meeting_time(w, &one, &today).map(|when| w.t1("share-card-when", "when", when)),
        one.venue.as_ref().map(|venue| w.t1("share-card-where", "venue", venue)),
        if named.is_empty() {
            (one.state == MeetingState::Convened).then(|| w.t("share-card-anything"))
        } else {
            Some(w.t1("share-card-about", "about", named))
        },
    ];
    let place = ancestors.first().map(|place| place.name.clone()).unwrap_or_default();
    Ok(ShareCardData {
        title: w.t2("share-card-invitation", "place", place, "kind", kind),
        lines: lines.into_iter().flatten().collect(),
        of: to.clone(),
        query: String::new(),
        to,
        ancestors,
        pair: None,
    })
}
