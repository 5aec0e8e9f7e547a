//! Finds the installed fonts that have Chinese characters, and those that fill their gaps.

mod face;
mod metadata;

use std::fs;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex};

use crate::error::PdfError;
pub(crate) use face::Font;
use face::FontFace;

/// The font folders of Debian and similar systems.
pub const SYSTEM_FONT_FOLDERS: [&str; 3] =
    ["/usr/share/fonts", "/usr/local/share/fonts", "/usr/share/texmf/fonts/opentype"];

/// Substrings of the file names of Chinese fonts, best for print first.
const CHINESE_FONT_FILE_PATTERNS: [&str; 13] = [
    "notosanscjk",
    "sourcehansans",
    "source-han-sans",
    "wqy",
    "wenquanyi",
    "lxgw",
    "notoserifcjk",
    "sourcehanserif",
    "fandol",
    "simhei",
    "simsun",
    "uming",
    "cjk",
];
/// The same for fonts with rare characters of names, minority scripts and signs.
const FALLBACK_FONT_FILE_PATTERNS: [&str; 14] = [
    "hanamin",
    "plangothic",
    "jigmo",
    "babelstonehan",
    "simsunb",
    "simsunextg",
    "tw-sung",
    "tw-kai",
    "notosansarabic-regular",
    "tibetan-regular",
    "notosansmongolian-regular",
    "notosansyi-regular",
    "dejavusans.",
    "symbola",
];
/// Font weights that are not needed, because documents use only regular and bold.
const UNUSED_FONT_WEIGHTS: [&str; 7] = ["light", "thin", "black", "medium", "demilight", "semibold", "heavy"];
const FONT_FILE_EXTENSIONS: [&str; 4] = [".otf", ".ttf", ".ttc", ".otc"];

/// The limits of the font search: files read for each list of patterns, folder depth, and bytes per file.
/// Loaded fonts stay in memory, so few files are read.
const FONT_FILES_MAX: usize = 12;
const FOLDER_DEPTH_MAX: u8 = 6;
const FILE_BYTES_MAX: u64 = 64 * 1024 * 1024;

/// The characters that a font must have to be the main font.
const REQUIRED_CHARACTERS: [char; 4] = ['村', '议', 'A', '9'];

/// The installed fonts that documents can use, with their fallback order.
pub struct Fonts {
    faces: Vec<FontFace>,
    /// Positions in `faces`, in the order in which they are tried for a character.
    regular_order: Vec<usize>,
    bold_order: Vec<usize>,
    family: String,
    /// The folders that the operator named.
    own_folders: Vec<PathBuf>,
}

/// The result of each search, by its folders.
static FOUND: Mutex<Vec<(Vec<PathBuf>, Arc<Fonts>)>> = Mutex::new(Vec::new());

impl Fonts {
    /// Searches the given folders for fonts.
    ///
    /// # Errors
    ///
    /// [`PdfError::NoFont`] if no font has Chinese characters.
    pub fn find_in_folders(folders: &[PathBuf]) -> Result<Self, PdfError> {
        let faces: Vec<FontFace> =
            files(folders).iter().flat_map(|path| FontFace::read_faces_from_file(path)).collect();
        // Pick the first file that has all required characters. A collection holds one family per region; prefer
        // Simplified Chinese, whose glyphs are those taught in mainland schools.
        let wish = |family: &str| (family.contains("Mono"), !(family.ends_with(" SC") || family.ends_with(" CN")));
        let fit = || faces.iter().filter(|face| REQUIRED_CHARACTERS.iter().all(|c| face.has_char(*c)));
        let file = fit().next().map(|face| &face.file.path);
        let of_file = fit().filter(|face| Some(&face.file.path) == file);
        let best = of_file.map(|face| face.family.clone()).min_by_key(|family| wish(family));
        let Some(family) = best else {
            let folders: Vec<String> = folders.iter().map(|folder| folder.display().to_string()).collect();
            return Err(PdfError::NoFont { folders: folders.join(", ") });
        };
        let order_for = |weight: u16| {
            let mut order: Vec<_> = faces.iter().enumerate().collect();
            order.sort_by_key(|(_, face)| {
                (face.family != family, face.italic, wish(&face.family), face.weight.abs_diff(weight))
            });
            order.into_iter().map(|(at, _)| at).collect()
        };
        Ok(Self {
            regular_order: order_for(face::REGULAR_WEIGHT),
            bold_order: order_for(face::BOLD_WEIGHT),
            faces,
            family,
            own_folders: folders.iter().filter(|folder| is_own_folder(folder)).cloned().collect(),
        })
    }

    /// Like [`Fonts::find_in_folders`], but cached for the process. A failed search is repeated on the next call, so that a
    /// newly installed font is found without a restart.
    ///
    /// # Errors
    /// As [`Fonts::find_in_folders`].
    pub fn find_in_folders_cached(folders: &[PathBuf]) -> Result<Arc<Self>, PdfError> {
        static SEARCH: Mutex<()> = Mutex::new(());
        let _only_search = SEARCH.lock();
        if let Some(fonts) = Self::find_cached(folders) {
            return Ok(fonts);
        }
        let fonts = Arc::new(Self::find_in_folders(folders)?);
        FOUND.lock().unwrap_or_else(std::sync::PoisonError::into_inner).push((folders.to_vec(), fonts.clone()));
        Ok(fonts)
    }

    /// Whether an earlier search found a main font with every character of `text`. It reads no file.
    pub fn is_known_to_cover(folders: &[PathBuf], text: &str) -> bool {
        Self::find_cached(folders).is_some_and(|fonts| text.lines().all(|line| fonts.main_font_covers(line)))
    }

    fn find_cached(folders: &[PathBuf]) -> Option<Arc<Self>> {
        FOUND.lock().ok()?.iter().find(|(of, _)| of == folders).map(|(_, fonts)| fonts.clone())
    }

    /// The name of the main font family.
    pub fn main_family_name(&self) -> &str {
        &self.family
    }

    /// The path of the main family's font file.
    pub fn main_font_path(&self) -> Option<&Path> {
        self.faces.iter().find(|face| face.family == self.family).map(|face| face.file.path.as_path())
    }

    /// The file and the number of the main family's regular face. A collection begins with its Japanese face.
    pub fn locate_main_face(&self) -> Option<(&Path, u32)> {
        self.list_faces(false)
            .find(|face| face.family == self.family)
            .map(|face| (face.file.path.as_path(), face.index))
    }

    fn list_faces(&self, bold: bool) -> impl Iterator<Item = &FontFace> {
        if bold { &self.bold_order } else { &self.regular_order }.iter().filter_map(|at| self.faces.get(*at))
    }

    /// Loads the main font in regular or bold.
    ///
    /// # Errors
    /// [`PdfError::NoFont`] if the files have been removed since the search.
    pub(crate) fn load_main_font(&self, bold: bool) -> Result<&Arc<Font>, PdfError> {
        self.list_faces(bold).find_map(FontFace::load_font_cached).ok_or_else(|| {
            let folder = self.main_font_path().and_then(Path::parent);
            PdfError::NoFont { folders: folder.map(|folder| folder.display().to_string()).unwrap_or_default() }
        })
    }

    pub(crate) fn main_font_covers(&self, text: &str) -> bool {
        self.list_faces(false).next().is_some_and(|face| text.chars().all(|c| face.has_char(c)))
    }

    pub(crate) fn load_font_for_char(&self, c: char, bold: bool) -> Option<&Arc<Font>> {
        // Each font has other characters at the private codes. One that nobody chose would print a wrong name.
        let is_chosen = |face: &FontFace| {
            face.family == self.family || self.own_folders.iter().any(|own| face.file.path.starts_with(own))
        };
        let fits = |face: &&FontFace| face.has_char(c) && (!is_private_use(c) || is_chosen(face));
        self.list_faces(bold).filter(fits).find_map(FontFace::load_font_cached)
    }
}

pub(crate) fn is_private_use(c: char) -> bool {
    matches!(c, '\u{E000}'..='\u{F8FF}' | '\u{F0000}'..)
}

fn is_own_folder(folder: &Path) -> bool {
    !SYSTEM_FONT_FOLDERS.iter().any(|system| Path::new(system) == folder)
}

/// Lists font files, best first: all those in a configured folder, and in the system folders only those with known names.
fn files(folders: &[PathBuf]) -> Vec<PathBuf> {
    let mut found = Vec::new();
    for folder in folders {
        collect_font_files(folder, is_own_folder(folder), FOLDER_DEPTH_MAX, &mut found);
    }
    found.sort();
    // Many fonts with the same common characters must not crowd out the one with the rare ones.
    let (common, fallback): (Vec<_>, Vec<_>) =
        found.into_iter().partition(|(rank, _)| *rank <= CHINESE_FONT_FILE_PATTERNS.len());
    [common, fallback]
        .into_iter()
        .flat_map(|files| files.into_iter().take(FONT_FILES_MAX))
        .map(|(_, path)| path)
        .collect()
}

fn collect_font_files(folder: &Path, own: bool, depth: u8, found: &mut Vec<(usize, PathBuf)>) {
    for entry in fs::read_dir(folder).into_iter().flatten().flatten() {
        let path = entry.path();
        // Symlinks to folders are not followed, because they could form a cycle.
        let Ok(kind) = entry.file_type() else { continue };
        if kind.is_dir() {
            if let Some(depth) = depth.checked_sub(1) {
                collect_font_files(&path, own, depth, found);
            }
            continue;
        }
        let name = entry.file_name().to_string_lossy().to_lowercase();
        let small = fs::metadata(&path).is_ok_and(|file| file.is_file() && file.len() <= FILE_BYTES_MAX);
        let find = |patterns: &[&str]| patterns.iter().position(|part| name.contains(part)).map(|rank| rank + 1);
        let fallback_rank = find(&FALLBACK_FONT_FILE_PATTERNS).map(|rank| rank + CHINESE_FONT_FILE_PATTERNS.len());
        let rank = fallback_rank.or_else(|| find(&CHINESE_FONT_FILE_PATTERNS));
        let used = !UNUSED_FONT_WEIGHTS.iter().any(|weight| name.contains(weight));
        if let Some(rank) = if own { Some(0) } else { rank.filter(|_| used) }
            && small
            && FONT_FILE_EXTENSIONS.iter().any(|end| name.ends_with(end))
        {
            found.push((rank, path));
        }
    }
}
