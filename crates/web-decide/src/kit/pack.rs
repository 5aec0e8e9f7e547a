//! The pack: the JSON that a phone needs to hold a meeting offline. Its personal data is limited to what the sign-in
//! sheet shows. See `docs/formats/kit.md`.

use crate::meeting::find_head_of_household;
use app::decide::meeting::membership_required_to_vote;
use app::{Locale, OrRefuse, Result};
use civic::decide::attendance::{AttendanceState, QuorumHeadcount};
use civic::decide::competence::list_selectable_affairs;
use civic::decide::kit::jotting::OFFLINE_KIT_FORMAT_VERSION;
use civic::decide::kit::{NAMES_ON_PHONE_RETENTION_DAYS, OfflineKit};
use civic::decide::meeting::{InformalMeetingFormat, Meeting, MeetingKind, MeetingState};
use civic::decide::motion::{BallotMode, MotionState};
use civic::decide::roll::{VoteWeight, VoterRegister};
use civic::hex::encode_hex;
use civic::id::{HouseholdId, PlaceId};
use civic::people::place::format_full_place_name;
use civic::rules::{
    DecisionBody, DecisionSubject, MotionCategory, ProxyRule, RulesInForce, VoteCountingMode, VoteShareMeasure,
};
use civic::token::StrEnum;
use serde_json::{Map, Value, json};
use std::collections::BTreeMap;
use store::Tx;
use store::decide::roll::{self, PossibleAttendee};
use store::decide::{attendance, meeting, motion, motion_count};
use store::people::{place, sound};
use uuid::Uuid;
use web::RequestContext;
use web::parts::meeting::sort_register_entries_by_name;

fn weight_to_json(weight: VoteWeight) -> Value {
    json!([weight.units, weight.area_cm2])
}

fn options_to_json<T: StrEnum>(w: &Locale, all: impl IntoIterator<Item = T>) -> Value {
    all.into_iter().map(|one| json!([one.as_str(), w.enum_label(one)])).collect()
}

/// Adds the fields of `more` to the object at `pointer`.
fn extend_json_object(pack: &mut Value, pointer: &str, more: Value) {
    if let (Some(Value::Object(fields)), Value::Object(more)) = (pack.pointer_mut(pointer), more) {
        fields.extend(more);
    }
}

/// Lists the roll's households or residents as JSON, each with its id, in the order of the sign-in sheet.
fn list_eligible_voters_as_json(
    tx: &mut Tx<'_>,
    w: &Locale,
    (at, body): (PlaceId, DecisionBody),
    own: &VoterRegister,
    others: bool,
) -> Result<Vec<(Uuid, Value)>> {
    let people = roll::list_members(tx, at, membership_required_to_vote(body), own.day)?;
    let mut households: BTreeMap<HouseholdId, Vec<&PossibleAttendee>> = BTreeMap::new();
    for (household, adult) in
        people.iter().filter(|one| one.adult_from <= own.day).filter_map(|one| Some((one.household?, one)))
    {
        households.entry(household).or_default().push(adult);
    }
    let persons: BTreeMap<Uuid, &PossibleAttendee> = people.iter().map(|one| (one.resident.uuid(), one)).collect();
    let of = |household: Option<HouseholdId>| household.and_then(|id| households.get(&id)).cloned().unwrap_or_default();
    let erased = w.t("meeting-name-erased");
    let rows =
        sort_register_entries_by_name(roll::list_roll_call_rows(tx, own.id, own.mode)?).into_iter().map(|named| {
            let (group, label) = (named.home.unwrap_or_default(), named.name.unwrap_or_else(|| erased.clone()));
            let label = label.strip_prefix(&format!("{group} ")).unwrap_or(&label);
            let (adults, head) = if own.mode == VoteCountingMode::Household {
                let adults = of(Some(named.unit.into()));
                let head = find_head_of_household(label, &adults, own.day).map(|id| id.uuid());
                (adults, head)
            } else {
                let person = persons.get(&named.unit).copied();
                let kin = of(person.and_then(|one| one.household).filter(|_| others));
                let kin = kin.into_iter().filter(|one| one.resident.uuid() != named.unit);
                (person.into_iter().chain(kin).collect(), Some(named.unit))
            };
            let names = adults.iter().filter_map(|one| one.name.as_deref());
            let sounds: Vec<String> = [label].into_iter().chain(names).map(sound::pinyin_initials).collect();
            let adults: Vec<Value> = adults
                .iter()
                .map(|one| json!([one.resident.to_string(), one.name.as_ref().unwrap_or(&erased)]))
                .collect();
            let area = if own.mode == VoteCountingMode::Area { named.weight } else { 0 };
            let head = head.map(|id| id.to_string());
            (named.unit, json!([named.unit.to_string(), label, sounds.join(" "), group, adults, area, head]))
        });
    Ok(rows.collect())
}

/// Adds the question of a motion, and for each matter why this meeting cannot take some of the answers.
fn add_affair_question(
    tx: &mut Tx<'_>,
    pack: &mut Value,
    w: &Locale,
    held: &Meeting,
    rules: &RulesInForce<'_>,
) -> Result<()> {
    let affairs = list_selectable_affairs(rules, &place::ancestors(tx, held.place)?);
    let notice = store::decide::convocation::list_by_meeting(tx, held.id)?.pop();

    let mut barred = Map::new();
    for matter in &held.matters {
        let case = app::decide::competence::load_context_with_members(tx, *matter, rules.day())?;
        let explain_refusal = |affair: &DecisionSubject| {
            let moved = case.with_motion_affair(*affair);
            let refusal = moved.check_meeting_may_decide(rules, held, notice.as_ref()).err()?;

            // What the matter itself lacks, such as an authorisation, can be entered before the phone returns.
            (moved.current_answers() != case.current_answers())
                .then(|| (affair.as_str().to_owned(), json!(w.refusal_message(&*refusal, &rules.day()))))
        };
        barred.insert(matter.to_string(), Value::Object(affairs.iter().filter_map(explain_refusal).collect()));
    }

    extend_json_object(pack, "", json!({ "affairs": options_to_json(w, affairs), "barred": barred }));
    Ok(())
}

/// Adds the roll, rules and motions of a formal meeting to the pack. Returns the ids of the units included.
fn add_formal_meeting_data(
    tx: &mut Tx<'_>,
    pack: &mut Value,
    w: &Locale,
    held: &Meeting,
    rules: &RulesInForce<'_>,
) -> Result<Vec<Uuid>> {
    let (MeetingKind::Formal { body, mode }, Some(own)) = (held.sort, held.roll) else { return Ok(Vec::new()) };
    let own = tx.get(own)?;
    let (stand_in, _) = rules.proxy_rule(body, mode);
    let room = QuorumHeadcount::new(
        own.size,
        VoteWeight::default(),
        VoteWeight::default(),
        rules.quorum(body, mode).refuse()?,
    );
    // The phone presets the first category, so the strictest one comes first.
    let mut offered = app::decide::competence::load_agenda_categories(tx, held)?;
    offered.extend(body.motion_categories().iter().filter(|item| **item != MotionCategory::General));
    let decisions: Map<String, Value> = MotionCategory::ALL
        .iter()
        .filter_map(|item| Some((*item, rules.required_majority(body, mode, *item).ok()?.value)))
        .map(|(item, share)| {
            let (n, d, more) = (share.fraction.num, share.fraction.den, share.fraction.strict);
            let area = share.measure == VoteShareMeasure::NumberAndArea;
            (item.as_str().to_owned(), json!({ "of": share.of.as_str(), "n": n, "d": d, "more": more, "area": area }))
        })
        .collect();
    let motions = motion::list_by_meeting(tx, held.id)?;
    let motions = motions.iter().filter(|one| one.state == MotionState::Put).map(|one| {
        json!({
            "id": one.id.to_string(), "matter": one.matter.to_string(), "item": one.item.as_str(), "affair": one.affair.map(StrEnum::as_str),
            "mode": one.ballot_mode.as_str(), "text": one.current_wording(), "amends": one.amends.map(|id| id.to_string()),
        })
    });
    let came =
        attendance::list_by_voter_list(tx, own.id)?.into_iter().filter(|one| one.state == AttendanceState::There);
    let came: Value = came.map(|one| json!([one.unit.to_string(), one.resident.map(|id| id.to_string())])).collect();
    let modes = BallotMode::ALL
        .iter()
        .copied()
        .filter(|one| *one != BallotMode::HouseholdSigned || mode == VoteCountingMode::Household);
    let (named, rows): (Vec<Uuid>, Vec<Value>) =
        list_eligible_voters_as_json(tx, w, (held.place, body), &own, stand_in != ProxyRule::Nobody)?
            .into_iter()
            .unzip();
    let last = motion_count::list_by_meeting(tx, held.id)?.into_iter().max_by_key(|one| one.id).map(|one| one.counting);
    let stand_in = if stand_in == ProxyRule::AdultOfHousehold { "household" } else { stand_in.as_str() };
    let meeting = json!({
        "sort": "formal", "mode": mode.as_str(), "online": rules.allows_online_participation(body).is_some_and(|rule| rule.value), "stand_in": stand_in,
        "teller": last.as_ref().map(|one| &one.teller), "scrutineer": last.as_ref().map(|one| &one.scrutineer),
    });
    extend_json_object(pack, "/meeting", meeting);
    let more = json!({
        "roll": { "id": own.id.to_string(), "digest": encode_hex(&own.digest), "size": weight_to_json(own.size) },
        "needed": weight_to_json(room.needed), "quorum": { "counted": room.quorum.value.counted.as_str() }, "decisions": decisions,
        "items": options_to_json(w, offered), "modes": options_to_json(w, modes),
        "motions": motions.collect::<Value>(), "units": rows, "came": came,
    });
    extend_json_object(pack, "", more);
    add_affair_question(tx, pack, w, held, rules)?;
    Ok(named)
}

/// Builds the JSON that a phone needs to hold the meeting offline. Logs an access to each household or resident
/// included, so that they can be notified if the phone is lost.
pub(super) async fn build_offline_meeting_json(ctx: &RequestContext, kit: OfflineKit, pass: [u8; 32]) -> Result<Value> {
    let (own, rules) = (ctx.clone(), ctx.app.rules(ctx.county.id).await?);
    let (pack, named) = ctx
        .read_transaction(move |tx| {
            let (w, held, ancestors) = (own.locale(), tx.find(kit.meeting)?, place::ancestors(tx, kit.place)?);
            let held = held.as_ref();
            let day = held.and_then(|one| one.held_on);
            let form = held.and_then(|one| one.sort.informal_format()).unwrap_or(InformalMeetingFormat::Yard);
            let matters = meeting::list_agenda_matters(tx, kit.meeting)?;
            let matters = matters.iter().map(|one| json!({ "id": one.id.to_string(), "title": one.title.as_deref().unwrap_or_default() }));
            let meeting = json!({
                "id": kit.meeting.to_string(), "sort": "talk", "blank": held.is_none(), "place": format_full_place_name(&ancestors),
                "title": held.and_then(|one| one.title.clone()).unwrap_or_else(|| w.enum_label(form)), "day": day.map(|day| day.to_string()),
                "open": held.is_some_and(|one| one.state == MeetingState::Open),
                "chair": held.and_then(|one| one.kept_by.as_ref()), "recorder": held.and_then(|one| one.recorder.as_ref()),
                "mode": null, "online": false, "stand_in": "nobody", "teller": null, "scrutineer": null,
            });
            let mut pack = json!({
                "v": OFFLINE_KIT_FORMAT_VERSION, "kit": kit.id.to_string(), "pass": encode_hex(&pass), "now": own.now.millis(),
                "until": own.zone.end_of_day(kit.until).millis(),
                "forget": own.zone.end_of_day(day.map_or(kit.until, |day| day.max(own.today).plus_days(NAMES_ON_PHONE_RETENTION_DAYS))).millis(),
                "keeper": own.signed.as_ref().and_then(|one| one.shown_name.as_deref()).unwrap_or_default(),
                "upto": kit.upto, "entered": kit.over && !kit.has_pending_offline_events(), "meeting": meeting, "matters": matters.collect::<Value>(),
                "forms": options_to_json(&w, InformalMeetingFormat::ALL.iter().copied()), "page": scan::ScannablePageLayout::SIGN_IN_ROWS_MAX,
            });
            let none = json!({
                "roll": null, "needed": null, "quorum": null, "decisions": {}, "items": [], "modes": [], "motions": [], "units": [], "came": [],
            });
            extend_json_object(&mut pack, "", none);
            let path: Vec<PlaceId> = ancestors.iter().map(|one| one.id).collect();
            let rules = rules.rules_in_force_at(&path, day.unwrap_or(own.today));
            let named = held.map(|held| add_formal_meeting_data(tx, &mut pack, &w, held, &rules)).transpose()?;
            Ok((pack, named.unwrap_or_default()))
        })
        .await?;
    ctx.set_access_log_subjects(named);
    Ok(pack)
}
