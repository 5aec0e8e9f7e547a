//! Signing in with the code of a printed card.

use super::{By, In, SignInPage, lasting, sign_in, within};
use crate::frame::{Error, Fields, OrRefuse, Page, Result, Visit};
use axum::response::Response;
use civic::people::account::by_card;
use civic::people::card::{CardCode, CardRefusal};
use civic::people::standing::Visibility;
use civic::record::{Actor, Verb};
use store::Quiet;
use store::people::{account, card, place, signed};

enum Opened {
    In(In),
    Refused(CardRefusal),
    TooMany,
}

/// A card opens once, without anybody's leave: no helper and no consent has a say in it.
pub(super) async fn open(visit: Visit, mut fields: Fields) -> Result<Response> {
    visit.may(&[], Visibility::Public)?;
    let w = visit.w();
    let code = match CardCode::parse(fields.value("card")) {
        Ok(code) => code,
        Err(refusal) => {
            fields.refuse(&refusal, "card", &w, &visit.today);
            return Page(SignInPage::new(&visit, fields, By::Card)).again();
        }
    };
    let own = visit.clone();
    let hash = code.hash(&visit.app.code_secret(visit.county.id));
    let (back, lasting) = (fields.value("back").to_owned(), lasting(&fields));
    let opened = visit
        .deed(None, Quiet::Limit, move |deed| {
            if !within(deed.tx, &own, &[(format!("card-try:{}", own.client), 10, 60)])? {
                return Ok(Opened::TooMany);
            }
            let Some(found) = card::by_hash(deed.tx, hash)? else {
                return Ok(Opened::Refused(CardRefusal::Unknown));
            };
            let before = card::account_of(deed.tx, found.resident)?;
            let id = before.unwrap_or_else(|| deed.id());
            let used = match found.used(id, deed.today) {
                Ok(used) => used,
                Err(refusal) => return Ok(Opened::Refused(refusal)),
            };
            deed.actor = Actor { account: Some(id), post: None };
            if before.is_none() {
                let home = signed::name_and_home(deed.tx, found.resident, deed.today)?;
                let home = home.and_then(|(_, home)| home.first().copied());
                let home = match home {
                    Some(home) => home,
                    None => place::root(deed.tx)?.id,
                };
                let new = by_card(id, home, deed.today);
                let link = new.serve(found.resident, &[], deed.today).refuse()?;
                deed.put(&new, Verb::Create)?;
                account::link(deed.tx, &link)?;
            }
            deed.change(&used, Verb::Activate)?;
            let signed = sign_in(deed.tx, &own, id, lasting, &back, deed.chance)?;
            Ok(Opened::In(signed))
        })
        .await?;
    match opened {
        Opened::TooMany => Err(Error::TooMany),
        Opened::In(signed) => signed.response(&visit, &fields),
        Opened::Refused(refusal) => {
            fields.refuse(&refusal, "card", &w, &visit.today);
            Page(SignInPage::new(&visit, fields, By::Card)).again()
        }
    }
}
