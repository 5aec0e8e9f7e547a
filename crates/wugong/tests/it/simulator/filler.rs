//! Answers the fields that no story has answered, or whose recorded value was refused. It goes by the field's type.

use super::answers::Answers;
use super::plan::{draw, pick};
use crate::page::{Form, Page, Upload};

const NAMES: [&str; 4] = ["任大山", "万小河", "柳建平", "钱秋生"];
/// One for each attempt. Small sums pass most limits.
const NUMBERS: [&str; 6] = ["1", "0", "30", "3", "300", "2"];
const DAYS: [&str; 6] = ["@0", "@12", "@-1", "@4", "@40", "@-20"];

/// The opening tag of a field.
pub fn find_tag(form: &Form, name: &str) -> String {
    let html = std::str::from_utf8(&form.page.bytes).unwrap();
    let own = html.split_once(&format!("action=\"{}\"", form.action)).map_or(html, |(_, rest)| rest);
    let (before, after) = own.split_once(&format!(" name=\"{name}\"")).unwrap_or_default();
    format!("{}{}", before.rsplit('<').next().unwrap(), after.split('>').next().unwrap())
}

fn invent_text(name: &str, tag: &str, attempt: usize, seed: u64) -> String {
    let serial = draw(seed, &format!("{name}{attempt}")) % 9000 + 1000;

    if tag.contains("\"date\"") {
        DAYS[attempt % DAYS.len()].to_owned()
    } else if tag.contains("\"time\"") {
        "19:30".to_owned()
    } else if tag.contains("\"tel\"") {
        format!("1390000{serial}")
    } else if ["receipt", "reference", "voucher", "digits"].iter().any(|part| name.contains(part)) {
        serial.to_string()
    } else if tag.contains("inputmode") || tag.contains("\"number\"") {
        NUMBERS[attempt % NUMBERS.len()].to_owned()
    } else if tag.starts_with("textarea") || attempt % 2 == 1 {
        format!("照实写的第{serial}条")
    } else {
        pick(serial, NAMES).unwrap().to_owned()
    }
}

/// The same bytes twice would be the same receipt.
fn invent_photo(field: &str, seed: u64) -> Upload {
    let mut photo = std::io::Cursor::new(Vec::new());
    let side = |question| u32::try_from(32 + draw(seed, question) % 64).unwrap();
    image::RgbImage::new(side("width"), side("height")).write_to(&mut photo, image::ImageFormat::Jpeg).unwrap();

    Upload {
        field: field.to_owned(),
        file_name: "a.jpg".into(),
        media_type: "image/jpeg".into(),
        bytes: photo.into_inner(),
    }
}

/// The input of one form, through all attempts.
#[derive(Clone, Default)]
pub struct Filling {
    pub answers: Answers,
    pub files: Vec<Upload>,
}

impl Filling {
    fn answer(&mut self, form: &Form, name: &str, attempt: usize, seed: u64) {
        let tag = find_tag(form, name);
        let choices: Vec<_> = form.values(name).into_iter().filter(|value| !value.is_empty()).collect();

        if form.typed().contains(&name) {
            self.answers.set(name, &invent_text(name, &tag, attempt, seed));
        } else if form.file_fields().contains(&name) {
            self.files.retain(|file| file.field != name);
            self.files.extend(tag.contains("image").then(|| invent_photo(name, seed + attempt as u64)));
        } else if form.picked().contains(&name) {
            // Each attempt takes the next choice.
            let first = usize::try_from(draw(seed, name)).unwrap();
            self.answers.set(name, choices.get((first + attempt) % choices.len().max(1)).unwrap_or(&""));
        } else {
            self.answers.0.insert(name.to_owned(), choices.into_iter().map(str::to_owned).collect());
        }
    }

    /// Answers the required fields that are still empty.
    pub fn complete(&mut self, blank: &Form, seed: u64) {
        for name in blank.asks() {
            let is_answered = self.answers.get(name).is_some() || self.files.iter().any(|file| file.field == name);
            if !is_answered
                && blank.value(name).is_none_or(str::is_empty)
                && find_tag(blank, name).contains(" required")
            {
                self.answer(blank, name, 0, seed);
            }
        }
    }

    /// A meeting reaches its quorum and a motion its majority only if everybody comes, and is in favour.
    pub fn count_everybody(&mut self, blank: &Form) {
        if blank.typed().contains(&"signatures") {
            self.answers.set("signatures", &blank.boxes().len().to_string());
            blank.boxes().iter().for_each(|(name, _)| self.answer(blank, name, 0, 0));
        }
        if let Some((_, rest)) = blank.page.html().split_once("data-of=\"") {
            for (name, value) in [("in_favour", rest.split('"').next().unwrap()), ("against", "0"), ("abstained", "0")]
            {
                self.answers.set(name, value);
            }
        }
    }

    /// Answers anew what the errors point at, or some other fields if they point at none.
    pub fn correct(&mut self, form: &Form, refused: &Page, attempt: usize, seed: u64) {
        let anchors = refused.links("");
        let is_marked =
            |name: &&str| anchors.iter().any(|href| href.starts_with('#') && href.ends_with(&format!("-{name}")));

        let mut wrong: Vec<_> = form.asks().into_iter().filter(is_marked).collect();
        // An error can stand beside one field and be caused by another.
        if wrong.is_empty() || attempt > 2 {
            wrong.extend(
                form.asks().into_iter().filter(|name| draw(seed + attempt as u64, name).is_multiple_of(2)).take(8),
            );
        }

        for name in wrong {
            // The page's own suggestion is the best second guess.
            let has_suggestion = form.value(name).is_some_and(|value| !value.is_empty());
            if attempt > 0 || !has_suggestion || self.answers.0.remove(name).is_none() {
                self.answer(form, name, attempt, seed);
            }
        }
    }

    pub fn apply(&self, blank: &Form, today: civic::time::Day) -> Form {
        let mut form = self.answers.apply(blank, today);
        form.files = self.files.iter().filter(|file| blank.file_fields().contains(&&*file.field)).cloned().collect();
        form
    }
}
