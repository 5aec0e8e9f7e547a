//! The results of finished matters, and the brands that rest on them, as cards of a gallery.

use super::photo_pair::{PhotoPair, load_photo_pairs};
use crate::pattern::{Card, CardFace, Diptych, Figure, Tag, TagKind};
use app::{Locale, Result};
use civic::build::workday::Workdays;
use civic::lifecycle::matter::Matter;
use civic::lifecycle::result::{MatterResult, Outcome, Verdict};
use civic::text::truncate;
use civic::time::Day;
use store::Tx;
use store::evaluate::survey::Brand;

/// Two lines of a card on a phone.
const CARD_LINE_CHARS_MAX: usize = 44;

/// The township and the village, as one name.
pub fn name_place(result: &MatterResult, w: &Locale) -> String {
    result.place.list_names().join(&w.t("result-place-gap"))
}

pub fn build_tag(result: &MatterResult, w: &Locale) -> Tag {
    let status = result.matter.status;
    let kind = match status.caveat {
        Some(_) => TagKind::Late,
        None if status.phase.has_failed() => TagKind::Idle,
        None => TagKind::open_if(status.phase.is_open()),
    };
    Tag { text: app::lifecycle::matter::format_status(status, w), kind }
}

/// Such as 11月办成, with the year unless it is this one.
pub fn describe_ending(result: &MatterResult, w: &Locale, today: Day) -> String {
    let day = result.ended_on;
    let month = if day.year() == today.year() {
        w.t1("place-month", "n", i64::from(day.month()))
    } else {
        w.format_month_range(&day, &day)
    };
    let key = match result.outcome {
        Outcome::Done => "result-done-in",
        Outcome::Failed if result.is_refusal => "result-refused-in",
        Outcome::Failed => "result-failed-in",
    };
    w.t1(key, "month", month)
}

pub fn shorten_line(text: &str) -> String {
    truncate(text.lines().next().unwrap_or_default(), CARD_LINE_CHARS_MAX)
}

fn describe_result(result: &MatterResult, w: &Locale) -> Option<String> {
    if result.outcome == Outcome::Failed {
        return result.account.as_deref().map(shorten_line);
    }

    let households = result.households.map(|n| w.t1("result-households", "n", n)).unwrap_or_default();
    let cost = result.cost.map(|cost| w.t1("result-cost", "money", w.format_money(&cost))).unwrap_or_default();
    let figures = Some(w.join_list(&[&households, &cost])).filter(|text| !text.is_empty());

    let told = result.case.as_ref().map(|case| shorten_line(&case.result));
    told.or(figures).or_else(|| result.account.as_deref().map(shorten_line))
}

/// A picture of the problem alone would pass for the result, so such a card shows the title instead.
pub fn build_face(title: &str, photos: Option<&PhotoPair>, is_unmade: bool, w: &Locale) -> CardFace {
    match photos.and_then(PhotoPair::after_src).filter(|_| !is_unmade) {
        Some(src) => {
            CardFace::Photo { src: src.to_owned(), before: photos.and_then(PhotoPair::before_src).map(str::to_owned) }
        }
        None => CardFace::Words { quote: title.to_owned(), caption: w.t("result-first-put"), is_unmade },
    }
}

pub fn build_diptych(photos: &PhotoPair, subject: &str, w: &Locale) -> Diptych {
    Diptych {
        before: photos.before_src().map(str::to_owned),
        after: photos.after_src().map(str::to_owned),
        subject: subject.to_owned(),
        before_label: w.t("gallery-before"),
        after_label: w.t("gallery-after"),
    }
}

/// Households, cost and labour, as far as the records hold them.
pub fn list_key_figures(result: &MatterResult, w: &Locale) -> Vec<Figure> {
    let labour = Some(result.funding.labour).filter(|days| *days != Workdays::default());
    let figures = [
        ("households", result.households.map(|n| n.to_string())),
        ("cost", result.cost.map(|cost| cost.to_string())),
        ("labour", labour.map(|days| days.to_string())),
    ];

    let build = |(name, value): (&str, Option<String>)| {
        Some(Figure {
            label: w.t(&format!("result-figure-{name}")),
            value: value?,
            unit: w.t(&format!("result-unit-{name}")),
            ..Figure::default()
        })
    };
    figures.into_iter().filter_map(build).collect()
}

/// What residents said of the result, and then any no that stands.
pub fn list_verdict_sentences(result: &MatterResult, w: &Locale) -> Vec<String> {
    let verdict = match result.verdict {
        Verdict::Unjudged => None,
        Verdict::Confirmed => Some(w.t("result-confirmed")),
        Verdict::Surveyed { satisfied, answers } => Some(w.t2("result-surveyed", "all", answers, "n", satisfied)),
    };
    let standing_no = result.matter.status.caveat.map(|caveat| w.enum_label(caveat));

    verdict.into_iter().chain(standing_no).collect()
}

pub fn build_card(result: &MatterResult, photos: Option<&PhotoPair>, w: &Locale, today: Day) -> Card {
    let (href, title) = match &result.case {
        Some(case) => (format!("/cases/{}", case.id), case.title.clone()),
        None => (format!("/m/{}", result.number()), w.format_title(result)),
    };

    Card {
        href,
        title,
        face: build_face(result.title(), photos, result.outcome == Outcome::Failed, w),
        tag: Some(build_tag(result, w)),
        line: describe_result(result, w),
        facts: vec![name_place(result, w), describe_ending(result, w, today)],
    }
}

pub fn load_cards(tx: &mut Tx<'_>, results: &[MatterResult], w: &Locale, today: Day) -> Result<Vec<Card>> {
    let matters: Vec<Matter> = results.iter().map(|result| result.matter.clone()).collect();
    let pairs = load_photo_pairs(tx, &matters)?;

    let find_photos = |result: &MatterResult| pairs.iter().find(|pair| pair.matter == result.matter.id);
    Ok(results.iter().map(|result| build_card(result, find_photos(result), w, today)).collect())
}

/// A brand's picture is a public photo of its first matter.
pub fn load_brand_cards(tx: &mut Tx<'_>, brands: &[Brand], w: &Locale) -> Result<Vec<Card>> {
    let ids: Vec<_> = brands.iter().filter_map(|brand| brand.evidence.first().copied()).collect();
    let matters = store::lifecycle::matter::list_by_ids(tx, &ids)?;
    let pairs = load_photo_pairs(tx, &matters)?;

    Ok(brands.iter().map(|brand| build_brand_card(brand, &pairs, w)).collect())
}

pub fn build_brand_card(brand: &Brand, pairs: &[PhotoPair], w: &Locale) -> Card {
    let kind = w.t(if brand.is_village { "brands-villages" } else { "brands-townships" });
    let photo = pairs.iter().find(|pair| brand.evidence.first() == Some(&pair.matter)).and_then(PhotoPair::after_src);

    Card {
        href: format!("/surveys/{}?entry={}", brand.survey, brand.place_code),
        title: brand.name.clone(),
        face: match photo {
            Some(src) => CardFace::Photo { src: src.to_owned(), before: None },
            None => CardFace::Words { quote: brand.name.clone(), caption: brand.place_name.clone(), is_unmade: false },
        },
        tag: None,
        line: None,
        facts: vec![brand.place_name.clone(), kind, w.t1("brands-year", "year", brand.chosen_on.year().to_string())],
    }
}
