//! The page of a stopped form: the sentences, and three ways on. The author sends the masked text, rewrites, or asks for clearances.

use super::gate::Stopped;
use crate::frame::{Error, Fields, Page, Result, View, Visit, see_other};
use askama::Template;
use axum::response::Response;
use civic::id::{AccountId, PlaceId};
use civic::record::Verb;
use civic::wording::clearance::{ALARMS_MAX, Clearance, HeldText};
use civic::wording::masked;
use serde::{Deserialize, Serialize};
use store::wording::clearance;
use store::{Deed, Quiet};

/// The name of the button that asks for clearances.
const ASK: &str = "clearance";

/// A form that can be sent again.
#[derive(Clone, Deserialize, Serialize)]
pub(super) struct Resend {
    pub(super) to: String,
    pub(super) pairs: Vec<(String, String)>,
    /// The fields whose files have to be picked again.
    pub(super) files: Vec<String>,
}

impl Resend {
    fn of(visit: &Visit, fields: &Fields) -> Self {
        let pairs = fields.pairs().iter().filter(|(name, _)| name != "csrf" && name != ASK).cloned().collect();
        let mut files: Vec<_> =
            fields.files().iter().filter(|one| !one.bytes.is_empty()).map(|one| one.name.clone()).collect();
        files.dedup();
        Self { to: visit.here.clone(), pairs, files }
    }
}

#[derive(Template)]
#[template(path = "wording/stopped.html")]
struct StoppedPage {
    v: View,
    f: Fields,
    /// Each sentence with what is wrong in it.
    sentences: Vec<(String, Vec<String>)>,
    typed: Resend,
    /// The form with the masked texts, and these texts.
    mended: Option<(Resend, Vec<String>)>,
    may_ask: bool,
}

impl Stopped {
    /// Answers the form that was stopped.
    pub(crate) async fn answer(self, visit: &Visit, fields: &Fields) -> Result<Response> {
        let typed = Resend::of(visit, fields);
        let Some(place) = self.place.filter(|_| fields.is(ASK, "ask")) else { return self.page(visit, typed) };
        let form = serde_json::to_string(&typed).map_err(|error| Error::Broken(error.to_string()))?;
        let author = visit.account()?;
        visit.deed(None, Quiet::Again, move |deed| self.hold(deed, author, place, &form)).await?;
        Ok(see_other("/mine/texts"))
    }

    /// Keeps the form and opens its clearances. The same text sent twice opens none twice.
    fn hold(&self, deed: &mut Deed<'_, '_>, author: AccountId, place: PlaceId, form: &str) -> Result<()> {
        let same =
            clearance::held_of(deed.tx, author)?.into_iter().find(|held| held.text == self.text && held.place == place);
        let id = same.map_or_else(|| deed.id(), |held| held.id);
        let (text, form) = (self.text.clone(), Some(form.to_owned()));
        clearance::hold(deed.tx, &HeldText { id, place, author, text, form, asked: deed.today })?;
        let there = clearance::of_held(deed.tx, id)?;
        for ((sentence, harm, resident), state) in self.open.iter().cloned() {
            if !there.iter().any(|one| one.sentence == sentence && one.harm == harm && one.resident == resident) {
                let one = Clearance {
                    id: deed.id(),
                    held: Some(id),
                    place,
                    harm,
                    resident,
                    sentence,
                    state,
                    reason: None,
                    version: 1,
                };
                deed.put(&one, Verb::Create)?;
            }
        }
        Ok(())
    }

    fn page(&self, visit: &Visit, typed: Resend) -> Result<Response> {
        let w = visit.w();
        let mut f = Fields::from_pairs(typed.pairs.clone());
        let (mut sentences, mut mended, mut texts) = (Vec::new(), typed.clone(), Vec::new());
        for part in &self.parts {
            let cut = |span: &std::ops::Range<usize>| part.text.get(span.clone()).unwrap_or_default().to_owned();
            for own in part.alarms.chunk_by(|a, b| a.sentence == b.sentence).take(ALARMS_MAX) {
                let mut said: Vec<String> = own
                    .iter()
                    .take(ALARMS_MAX)
                    .map(|one| {
                        w.t3("wording-alarm", "words", cut(&one.words), "why", w.token(one.harm), "law", one.harm.law())
                    })
                    .collect();
                said.dedup();
                sentences.extend(own.first().map(|one| (cut(&one.sentence), said)));
            }
            let Some(field) = &part.field else { continue };
            f.wrong(field, w.t("wording-rewrite-here"));
            let text = masked(&part.text, &part.alarms);
            if let Some((_, value)) = mended.pairs.iter_mut().find(|(name, _)| name == field && !text.is_empty()) {
                value.clone_from(&text);
                texts.push(text);
            }
        }
        let mended = (texts.len() == self.parts.len()).then_some((mended, texts));
        Page(StoppedPage { v: View::new(visit), f, sentences, typed, mended, may_ask: self.place.is_some() }).again()
    }
}
