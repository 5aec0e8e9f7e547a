//! Handlers with which an organiser downloads an offline meeting kit, or refreshes the data of a kit already on the
//! phone.

use super::{build_json_response, pack};
use app::{Error, OrRefuse, Result};
use axum::extract::Path;
use axum::http::StatusCode;
use axum::response::Response;
use civic::decide::kit::{
    self as law, OFFLINE_KITS_PER_MEETING_MAX, OfflineKit, OfflineKitRefusal, UPLOAD_TOKEN_VALID_DAYS,
};
use civic::decide::meeting::MeetingState;
use civic::hex::decode_hex_exact;
use civic::id::{AccountId, KitId, MeetingId, PlaceId, RollId};
use civic::people::place::PlaceCode;
use civic::people::sign_in::hash_token;
use civic::people::standing::{Action, StaffRole, Visibility, roles_permitted_for_action};
use civic::record::AuditVerb;
use civic::time::Day;
use serde_json::json;
use store::decide::kit;
use store::people::place;
use store::{UnauditedWriteReason, UnitOfWork};
use web::{FormState, RequestContext};

#[derive(Clone, Copy)]
struct KitDownloadRequest {
    keeper: AccountId,
    role: StaffRole,
    place: PlaceId,
    offset: i64,
    /// The id and upload token of the offline kit that the phone has already downloaded.
    held: Option<(KitId, [u8; 32])>,
}

impl KitDownloadRequest {
    fn authorise(ctx: &RequestContext, fields: &FormState, path: &[PlaceId], seen: Visibility) -> Result<Self> {
        let role = ctx.authorise(path, seen)?.ok_or(Error::Forbidden)?;
        Ok(Self {
            keeper: ctx.account()?,
            role,
            place: *path.first().ok_or(Error::NotFound)?,
            offset: fields.value("now").parse().map_or(0, |phone| law::compute_clock_offset(ctx.now, phone)),
            held: KitId::parse(fields.value("kit")).zip(decode_hex_exact(fields.value("pass"))),
        })
    }

    fn find_existing_kit(&self, uow: &mut UnitOfWork<'_, '_>) -> Result<Option<(OfflineKit, [u8; 32])>> {
        let Some((id, pass)) = self.held else { return Ok(None) };
        let Some(kit) = uow.tx.find(id)?.filter(|kit| kit.pass == hash_token(&pass)) else { return Ok(None) };
        if kit.lost_after.is_some() { Err(Error::refused(&OfflineKitRefusal::Lost)) } else { Ok(Some((kit, pass))) }
    }

    fn issue_kit(
        &self,
        uow: &mut UnitOfWork<'_, '_>,
        meeting: MeetingId,
        roll: Option<RollId>,
        until: Day,
    ) -> Result<(OfflineKit, [u8; 32])> {
        let pass = uow.chance.token();
        let bare = OfflineKit::issue(
            uow.new_id(),
            (meeting, self.place),
            (self.keeper, self.role),
            hash_token(&pass),
            uow.today,
        );
        let kit = OfflineKit { until, roll, offset_taken: self.offset, offset_sent: self.offset, ..bare };
        uow.insert(&kit, AuditVerb::Create)?;
        Ok((kit, pass))
    }
}

/// Updates the offline kit's voter list and expiry. The clock offset is kept, because the phone may hold events timed
/// by its earlier clock setting.
fn renew_kit(uow: &mut UnitOfWork<'_, '_>, kit: OfflineKit, roll: Option<RollId>, until: Day) -> Result<OfflineKit> {
    let after = OfflineKit { roll, until: until.max(kit.until), ..kit.clone() };
    if after == kit { Ok(kit) } else { Ok(uow.update(&after, AuditVerb::Change)?) }
}

/// Responds with the data that a phone needs to hold the meeting offline, or with an error message if the request was
/// refused.
async fn respond_with_offline_data(ctx: &RequestContext, taken: Result<(OfflineKit, [u8; 32])>) -> Result<Response> {
    match taken {
        Ok((kit, pass)) => {
            Ok(build_json_response(StatusCode::OK, &pack::build_offline_meeting_json(ctx, kit, pass).await?))
        }
        Err(Error::Refused(why)) => Ok(build_json_response(
            StatusCode::CONFLICT,
            &json!({ "error": ctx.locale().refusal_message(&*why, &ctx.today) }),
        )),
        Err(error) => Err(error),
    }
}

pub(super) async fn issue_meeting_kit(
    ctx: RequestContext,
    Path(id): Path<String>,
    fields: FormState,
) -> Result<Response> {
    let id = MeetingId::parse(&id).ok_or(Error::NotFound)?;
    let (state, path) = ctx
        .read_transaction(move |tx| {
            let meeting = tx.get(id)?;
            Ok((meeting.state, place::ancestor_ids(tx, meeting.place)?))
        })
        .await?;
    let seen = if state == MeetingState::Draft { Visibility::Draft } else { Visibility::Public };
    let taker = KitDownloadRequest::authorise(&ctx, &fields, &path, seen)?;
    let taken = ctx.write_transaction(Some(taker.role), UnauditedWriteReason::Nothing, move |uow| {
        let meeting = uow.get(id)?;
        let units = meeting.roll.map(|roll| uow.get(roll)).transpose()?.map_or(0, |roll| roll.size.units);
        law::check_can_download_kit(&meeting, units).refuse()?;
        let until = meeting.held_on.unwrap_or(uow.today).max(uow.today).plus_days(UPLOAD_TOKEN_VALID_DAYS);
        if let Some((kit, pass)) = taker
            .find_existing_kit(uow)?
            .filter(|(kit, _)| kit.meeting == id && kit.keeper == taker.keeper && !kit.over)
        {
            return Ok((renew_kit(uow, kit, meeting.roll, until)?, pass));
        }
        if kit::list_by_meeting(uow.tx, id)?.len() >= OFFLINE_KITS_PER_MEETING_MAX {
            return Err(Error::refused(&OfflineKitRefusal::TooMany));
        }
        taker.issue_kit(uow, id, meeting.roll, until)
    });
    respond_with_offline_data(&ctx, taken.await).await
}

/// Issues an offline kit for an informal meeting (talk) that has not been scheduled.
pub(super) async fn issue_kit_for_unscheduled_meeting(ctx: RequestContext, fields: FormState) -> Result<Response> {
    ctx.authorise_at_any_place()?;
    let own = ctx
        .principal()
        .standings
        .iter()
        .find(|one| roles_permitted_for_action(Action::KeepMeeting).contains(&one.role))
        .map(|one| one.place);
    let (code, today) = (PlaceCode::parse(fields.value("at")), ctx.today);
    let path = ctx
        .read_transaction(move |tx| {
            let named = code.map(|code| place::get_by_code(tx, code, today)).transpose()?;
            Ok(place::ancestor_ids(tx, named.map(|one| one.id).or(own).ok_or(Error::NotFound)?)?)
        })
        .await?;
    let taker = KitDownloadRequest::authorise(&ctx, &fields, &path, Visibility::Public)?;
    let taken = ctx.write_transaction(Some(taker.role), UnauditedWriteReason::Nothing, move |uow| {
        let until = today.plus_days(2 * UPLOAD_TOKEN_VALID_DAYS);
        match taker
            .find_existing_kit(uow)?
            .filter(|(kit, _)| kit.arrived == 0 && kit.roll.is_none() && kit.keeper == taker.keeper)
        {
            Some((kit, pass)) if kit.until >= today.plus_days(UPLOAD_TOKEN_VALID_DAYS) => Ok((kit, pass)),
            Some((kit, pass)) => Ok((renew_kit(uow, kit, None, until)?, pass)),
            None => {
                let talk = uow.new_id();
                taker.issue_kit(uow, talk, None, until)
            }
        }
    });
    respond_with_offline_data(&ctx, taken.await).await
}
