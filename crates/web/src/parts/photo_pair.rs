//! Chooses a matter's "before" and "after" photos, and renders them side by side.

use crate::pattern::Face;
use app::{Error, Locale, Result};
use askama::Template;
use civic::build::works::WorksDiaryNote;
use civic::decide::promise::Promise;
use civic::id::{FileId, MatterId};
use civic::lifecycle::matter::Matter;
use civic::lifecycle::picture::{BeforeOrAfter, Picture};
use civic::stage::Stage;
use civic::time::Day;
use store::Tx;
use store::build::works;
use store::lifecycle::picture;

#[derive(Clone, Debug)]
struct BeforeAfterPhoto {
    file: Option<FileId>,
    src: String,
    /// Link to the photo's source page, or to the full-size photo.
    href: String,
    on: Day,
    text: String,
}

/// One or two public photos of a matter.
#[derive(Clone, Debug)]
pub struct PhotoPair {
    pub matter: MatterId,
    pub title: String,
    href: String,
    before: Option<BeforeAfterPhoto>,
    after: Option<BeforeAfterPhoto>,
}

/// Loads the before/after photo pairs of the matters that have a public photo, newest photo first.
pub fn load_photo_pairs(tx: &mut Tx<'_>, matters: &[Matter]) -> Result<Vec<PhotoPair>> {
    let mut all: Vec<PhotoPair> = Vec::new();
    for chunk in matters.chunks(picture::MATTERS_PER_PHOTO_QUERY) {
        let ids: Vec<MatterId> = chunk.iter().map(|one| one.id).collect();
        let (notes, promises) =
            (works::list_first_and_last_photo_notes(tx, &ids)?, picture::list_promises_with_photos(tx, &ids)?);
        all.extend(chunk.iter().filter_map(|one| PhotoPair::select(one, &notes, &promises)));
    }
    all.sort_by_key(|pair| std::cmp::Reverse(pair.after.as_ref().or(pair.before.as_ref()).map(|shot| shot.on)));
    Ok(all)
}

/// The face of a matter's row in a list: its newest public photograph, or else the seal of a stage.
pub fn choose_face(pairs: &[PhotoPair], matter: MatterId, stage: Stage) -> Face {
    let src = pairs.iter().find(|pair| pair.matter == matter).and_then(PhotoPair::newest_src);
    src.map_or(Face::Seal(stage), |src| Face::Photo(src.to_owned()))
}

struct FigureView {
    src: String,
    href: String,
    caption: String,
    alt: String,
    text: String,
}

#[derive(Template)]
#[template(path = "lifecycle/picture/pair.html")]
struct PhotoPairTemplate {
    figures: Vec<FigureView>,
    lazy: bool,
}

impl PhotoPair {
    /// The URL of the newer photo.
    pub fn newest_src(&self) -> Option<&str> {
        self.after.as_ref().or(self.before.as_ref()).map(|one| one.src.as_str())
    }

    pub fn before_src(&self) -> Option<&str> {
        self.before.as_ref().map(|photo| photo.src.as_str())
    }

    /// The "after" photo's file and address, unless it is from a later day.
    pub fn find_after_until(&self, day: Day) -> Option<(FileId, &str)> {
        let photo = self.after.as_ref().filter(|photo| photo.on <= day)?;
        Some((photo.file?, &photo.src))
    }

    pub fn after_src(&self) -> Option<&str> {
        self.after.as_ref().map(|photo| photo.src.as_str())
    }

    /// Selects the two photos. "Before" is the matter's own picture, or else the first in its construction diary.
    /// "After" is the newest of all others.
    fn select(matter: &Matter, notes: &[WorksDiaryNote], promises: &[picture::PicturedPromise]) -> Option<Self> {
        let href = format!("/m/{}", matter.number.as_ref().filter(|_| matter.merged_into.is_none())?);
        let own = |picture: Option<Picture>, n: usize| {
            let src = format!("{href}/photo/{n}");
            picture.map(|picture| BeforeAfterPhoto {
                file: Some(picture.file),
                href: src.clone(),
                src,
                on: picture.on,
                text: String::new(),
            })
        };
        let mut diary = notes.iter().filter(|note| note.matter == matter.id).map(|note| BeforeAfterPhoto {
            file: note.photos.first().copied(),
            src: format!("/works/{}/photo/1", note.id),
            href: format!("/projects/{}/works", note.project),
            on: note.on,
            text: note.progress.clone(),
        });

        let promises = || promises.iter().filter(|one| one.promise.matter == Some(matter.id));
        let kept = || promises().filter(|one| one.promise.is_fulfilled());
        let of_job = |promise: &Promise, file: FileId, n: usize, on: Day| {
            let href = format!("/doorstep/{}", promise.source.id().unwrap_or_default());
            BeforeAfterPhoto { file: Some(file), src: format!("{href}/photo/{n}"), href, on, text: String::new() }
        };
        let job_before = promises().find_map(|one| Some(of_job(&one.promise, one.job_before?, 1, one.promise.made)));
        let job_after = kept().find_map(|one| Some(of_job(&one.promise, one.job_after?, 2, one.promise.ended?)));
        let done = kept().map(|one| &one.promise).find(|one| one.photo.is_some()).map(|one| BeforeAfterPhoto {
            file: one.photo,
            src: format!("/promises/{}/photo", one.id),
            href: format!("/promises/{}", one.id),
            on: one.ended.unwrap_or(one.made),
            text: one.note.clone().unwrap_or_default(),
        });
        let before = own(matter.before, 1).or(job_before).or_else(|| diary.next());
        let after = diary.chain(job_after).chain(done).chain(own(matter.after, 2)).max_by_key(|shot| shot.on);
        let title = matter.title.clone().unwrap_or_default();
        (before.is_some() || after.is_some()).then_some(Self { matter: matter.id, title, href, before, after })
    }

    /// Each photo's file with its caption.
    pub fn list_files(&self, w: &Locale) -> Vec<(FileId, String)> {
        let shots = self.before.iter().chain(&self.after);
        shots.filter_map(|shot| Some((shot.file?, w.join_list(&[&self.title, &w.format_full_day(&shot.on)])))).collect()
    }

    /// The file of the later photo.
    pub fn newest_file(&self) -> Option<FileId> {
        self.after.as_ref().or(self.before.as_ref())?.file
    }

    /// Renders the pair for the top of a page or for print. The photos load eagerly and link to their sources.
    pub fn render_html(&self, w: &Locale, today: Day) -> Result<String> {
        self.render_photo_figures(w, today, false)
    }

    /// Renders the pair for a list. The photos load lazily and link to the matter.
    pub fn render_in_list(&self, w: &Locale, today: Day) -> Result<String> {
        self.render_photo_figures(w, today, true)
    }

    fn render_photo_figures(&self, w: &Locale, today: Day, listed: bool) -> Result<String> {
        let both = self.before.is_some() && self.after.is_some();
        let mut figures = Vec::new();
        for (side, shot) in [(BeforeOrAfter::Before, &self.before), (BeforeOrAfter::After, &self.after)] {
            let Some(shot) = shot else { continue };
            let day = w.format_day(&shot.on, &today);
            let caption = if both { w.join_list(&[&w.enum_label(side), &day]) } else { day };
            figures.push(FigureView {
                src: shot.src.clone(),
                href: if listed { self.href.clone() } else { shot.href.clone() },
                alt: w.join_list(&[&self.title, &caption]),
                caption,
                text: shot.text.clone(),
            });
        }
        PhotoPairTemplate { figures, lazy: listed }.render().map_err(|error| Error::Internal(error.to_string()))
    }
}
