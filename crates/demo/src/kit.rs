//! A demo informal evening meeting (talk) that two phones recorded in the offline meeting app (kit), and that was
//! entered the next morning.

use super::rng::SeededRng;
use super::timeline::Timeline;
use anyhow::{Result, anyhow};
use app::decide::kit::replay::{MergeDecisions, ReplayOutcome, apply_offline_events};
use app::{Error, OrRefuse};
use civic::decide::kit::jotting::{OFFLINE_KIT_FORMAT_VERSION, UnparsedOfflineEvent};
use civic::decide::kit::{OfflineKit, UPLOAD_TOKEN_VALID_DAYS};
use civic::decide::meeting::{self, InformalMeetingFormat};
use civic::id::CountyId;
use civic::people::standing::StaffRole;
use civic::record::{Actor, AuditVerb};
use civic::time::CountyTimeZone;
use serde_json::{Value, json};
use store::decide::kit;
use store::lifecycle::matter;
use store::people::{place, standing};
use store::{Db, UnitOfWork};

/// The points that each phone recorded, with the minutes after 19:00. The second phone's first point duplicates one of
/// the first phone's.
const RECORDED_POINTS: [(StaffRole, &[(i64, &str)]); 2] = [
    (
        StaffRole::Facilitator,
        &[
            (6, "山坳里没有信号，停水停电的通知还是要靠喇叭。"),
            (18, "塘边留个小门，洗衣裳方便。"),
            (31, "晒场的灯冬天早点开。"),
        ],
    ),
    (StaffRole::Committee, &[(19, "塘边要留门，好下去洗衣。"), (40, "腊月里找一天，大家一起把后山的沟清了。")]),
];

/// Generates the talk, dated three days ago in the hamlet of the matter `number`, and returns its id.
pub(super) fn generate_offline_informal_meeting(
    db: &Db,
    county: CountyId,
    number: &civic::lifecycle::code::PublicNumber,
    seed: u64,
    when: &Timeline,
) -> Result<civic::id::MeetingId> {
    let rules = super::base_data::load_rules(db, county)?;
    let (when, number) = (when.clone(), number.clone());
    let written = db.write_blocking(county, move |tx| {
        let (draw, called, day, after) =
            (&mut SeededRng::new(seed ^ 0x0325), when.days_ago(5), when.days_ago(3), when.days_ago(2));
        let place = matter::get_by_number(tx, &number)?.place;
        let mut keepers = Vec::new();
        for (role, points) in RECORDED_POINTS {
            for at in place::ancestor_ids(tx, place)? {
                keepers.extend(
                    standing::list_by_place_and_role(tx, at, role, 1)?.first().map(|held| (held.account, role, points)),
                );
            }
        }
        keepers.dedup_by_key(|(_, role, _)| *role);
        let desk = keepers.last().map(|(account, role, _)| Actor { account: Some(*account), role: Some(*role) });
        let mut uow = UnitOfWork::new(
            tx,
            desk.ok_or(Error::NotFound)?,
            when.timestamp_capped_at_now(called, 10, 0),
            called,
            draw,
        );
        let draft =
            meeting::draft_informal_meeting(uow.new_id(), place, Vec::new(), InformalMeetingFormat::Evening, uow.now);
        let talk = meeting::announce_informal_meeting(
            &draft,
            day,
            Some(19 * 60),
            Some("山坳老屋（没有信号）".to_owned()),
            called,
        )
        .refuse()?;
        uow.insert(&talk, AuditVerb::Create)?;
        let mut settlement = MergeDecisions::default();
        for (keeper, role, points) in keepers {
            let bare = OfflineKit::issue(uow.new_id(), (talk.id, place), (keeper, role), uow.chance.token(), called);
            let own = OfflineKit { until: day.plus_days(UPLOAD_TOKEN_VALID_DAYS), ..bare };
            uow.insert(&own, AuditVerb::Create)?;
            let mut noted: Vec<(i64, Value)> = Vec::new();
            for (minute, text) in points {
                let point = uow.chance.key();
                settlement
                    .answers
                    .insert(format!("d-alike-{point}"), if *minute == 19 { "same" } else { "both" }.to_owned());
                noted.push((*minute, json!({ "what": "point", "point": point.to_string(), "text": text })));
            }
            noted.push((55, json!({ "what": "close", "agreed": true })));
            let mut jottings = Vec::new();
            for (n, (minute, mut one)) in (1..).zip(noted) {
                let at = when.timestamp_capped_at_now(day, 19, 0).plus_seconds(minute * 60).millis();
                let head = [
                    ("v", json!(OFFLINE_KIT_FORMAT_VERSION)),
                    ("id", json!(uow.chance.key().to_string())),
                    ("n", json!(n)),
                    ("at", json!(at)),
                ];
                one.as_object_mut().ok_or(Error::Malformed)?.extend(head.map(|(name, value)| (name.to_owned(), value)));
                jottings.extend(UnparsedOfflineEvent::from_json(&one));
            }
            kit::insert_offline_events(uow.tx, own, &jottings, after)?;
        }
        (uow.today, uow.now) = (after, when.timestamp_capped_at_now(after, 9, 0));
        match apply_offline_events(&mut uow, &rules, &CountyTimeZone::china(), talk.id, &settlement)? {
            ReplayOutcome::Entered(_) => Ok::<_, Error>(uow.finish(talk.id)?),
            ReplayOutcome::Refused(refused) => Err(Error::Internal(format!("{refused:?}"))),
        }
    });
    written.map_err(|error| anyhow!("the talk without a network: {error:?}"))
}
