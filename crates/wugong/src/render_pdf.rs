//! The child process that renders an uploaded PDF. A file without end thus stops this process, and not the server.

use hayro::hayro_interpret::font::{FontData, FontQuery};
use hayro::hayro_interpret::{InterpreterSettings, InterpreterWarning};
use hayro::hayro_syntax::object::{Object, Stream};
use hayro::hayro_syntax::{Filter, LoadPdfError, Pdf};
use hayro::{PixmapSettings, RenderCache, RenderSettings};
use paper::scanned_pdf::{
    DAMAGED_EXIT_CODE, LOCKED_EXIT_CODE, NO_FONT_EXIT_CODE, TOO_MANY_PAGES_EXIT_CODE, choose_scale, encode_page,
};
use rustix::process::{Resource, Rlimit, getrlimit, setrlimit};
use std::ffi::OsString;
use std::io::{Read, Write};
use std::path::PathBuf;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, LazyLock};

/// A colour scan of A4 at 600 dots an inch must fit.
const MEMORY_BYTES_MAX: u64 = 768 << 20;
const FIRST_PAGE_PROCESSOR_SECONDS: u64 = 8;
const FURTHER_PAGE_PROCESSOR_SECONDS: usize = 4;

/// The renderer would leave such a picture out, and a sheet must not lose its signatures unnoticed.
static HAS_DAMAGED_PICTURE: AtomicBool = AtomicBool::new(false);
/// Without a Chinese font, the renderer would draw other letters or none.
static LACKS_FONT: AtomicBool = AtomicBool::new(false);

fn limit(resource: Resource, most: u64) -> std::io::Result<()> {
    let maximum = getrlimit(resource).maximum;
    Ok(setrlimit(resource, Rlimit { current: Some(most.min(maximum.unwrap_or(most))), maximum })?)
}

fn configure_interpreter(font_folders: Vec<PathBuf>) -> InterpreterSettings {
    let standard = InterpreterSettings::default();
    let find_standard_font = standard.font_resolver.clone();
    let chinese_font = LazyLock::new(move || -> Option<(FontData, u32)> {
        let fonts = pdf::document::Fonts::find_in_folders(&font_folders).ok()?;
        let (path, face) = fonts.locate_main_face()?;
        Some((Arc::new(std::fs::read(path).ok()?), face))
    });

    InterpreterSettings {
        font_resolver: Arc::new(move |query| match query {
            FontQuery::Fallback(font) if font.character_collection.is_some() => {
                LACKS_FONT.fetch_or(chinese_font.is_none(), Ordering::Relaxed);
                chinese_font.clone()
            }
            _ => find_standard_font(query),
        }),
        warning_sink: Arc::new(|warning| {
            HAS_DAMAGED_PICTURE.fetch_or(matches!(warning, InterpreterWarning::ImageDecodeFailure), Ordering::Relaxed);
        }),
        ..standard
    }
}

/// The renderer fills the rest of such a picture with grey, and gives no warning.
fn is_cut_jpeg(stream: &Stream<'_>) -> bool {
    let is_cut = |jpeg: &[u8]| paper::picture::check_jpeg_complete(jpeg).is_err();

    match stream.filters().as_slice() {
        [Filter::DctDecode] => is_cut(&stream.raw_data()),
        [Filter::FlateDecode, Filter::DctDecode] => {
            let mut jpeg = Vec::new();
            // What could be unpacked decides.
            let _ = flate2::read::ZlibDecoder::new(&*stream.raw_data()).read_to_end(&mut jpeg);
            is_cut(&jpeg)
        }
        _ => false,
    }
}

/// Reads standard input, writes the pages to standard output, and returns the exit code.
pub(crate) fn render_pages(pages_max: &OsString, font_folders: &[OsString]) -> anyhow::Result<u8> {
    limit(Resource::Core, 0)?;
    limit(Resource::Data, MEMORY_BYTES_MAX)?;
    limit(Resource::Cpu, FIRST_PAGE_PROCESSOR_SECONDS)?;

    let mut bytes = Vec::new();
    std::io::stdin().read_to_end(&mut bytes)?;
    let file = match Pdf::new(bytes) {
        Ok(file) if !file.pages().is_empty() => file,
        Err(LoadPdfError::Decryption(_)) => return Ok(LOCKED_EXIT_CODE),
        _ => return Ok(DAMAGED_EXIT_CODE),
    };
    if file.pages().len() > pages_max.to_string_lossy().parse()? {
        return Ok(TOO_MANY_PAGES_EXIT_CODE);
    }

    if file.objects().into_iter().filter_map(Object::into_stream).any(|stream| is_cut_jpeg(&stream)) {
        return Ok(DAMAGED_EXIT_CODE);
    }

    let interpreter = configure_interpreter(font_folders.iter().map(PathBuf::from).collect());
    for (page, seconds) in
        file.pages().iter().zip((FIRST_PAGE_PROCESSOR_SECONDS..).step_by(FURTHER_PAGE_PROCESSOR_SECONDS))
    {
        limit(Resource::Cpu, seconds)?;

        let (width, height) = page.render_dimensions();
        let scale = choose_scale(width, height);
        let canvas =
            PixmapSettings { x_scale: scale, y_scale: scale, bg_color: hayro::vello_cpu::color::palette::css::WHITE };
        let pixels = hayro::render(page, &RenderCache::new(), &interpreter, &RenderSettings::default(), &canvas);
        if HAS_DAMAGED_PICTURE.load(Ordering::Relaxed) {
            return Ok(DAMAGED_EXIT_CODE);
        }
        if LACKS_FONT.load(Ordering::Relaxed) {
            return Ok(NO_FONT_EXIT_CODE);
        }

        std::io::stdout().write_all(&encode_page(
            pixels.width(),
            pixels.height(),
            pixels.data_as_u8_slice().to_vec(),
        )?)?;
    }

    std::io::stdout().flush()?;
    Ok(0)
}
