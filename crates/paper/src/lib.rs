//! Bytes from plain data: codes, charts, workbooks, pictures and sounds.
//!
//! A leaf: it knows no village, no database and no page. Whoever calls it hands over numbers, text or an upload, and
//! gets back something that can be put into a page, printed, or stored.
//!
//! ```
//! // A code for a printed slip. The label is what a screen reader says instead of the picture.
//! let code = paper::qr::render_svg("https://county.example/s/123456789012", "查询码")?;
//! assert!(code.starts_with("<svg "));
//!
//! // Eight days of fifteen have passed. The page writes these numbers beside it.
//! let days = paper::chart::render_day_progress_bar(8, 15, paper::chart::ProgressBarColour::Plain);
//! assert!(days.contains("aria-hidden"));
//!
//! // An upload is written anew, without its place, time or device.
//! assert_eq!(paper::picture::reencode_photo(b"not a picture"), Err(paper::PaperError::NotAPicture));
//! assert_eq!(paper::audio::strip_metadata(b"not a sound"), Err(paper::PaperError::NotASound));
//! # Ok::<(), paper::PaperError>(())
//! ```
//!
//! Three habits hold in every module:
//!
//! - **Nothing is believed.** A file is what its first bytes say, never what its name or its sender says; every size is
//!   checked before memory is taken for it; arbitrary bytes give a [`PaperError`], never a panic (property tests).
//! - **Only what is known stays.** Lists say which parts of a container may remain. Whatever is not on the list is
//!   removed, so that a tag invented tomorrow does not leak a home's coordinates.
//! - **No `style` attribute and no script** is ever written: the pages forbid both. Colours are classes of the one
//!   style sheet.
//!
//! To add a kind of paper: one module, one function from plain data to bytes, one variant of [`PaperError`] for each new
//! way to refuse, a test that reads the bytes back.

pub mod archive;
pub mod audio;
mod binary_word;
pub mod chart;
#[cfg(test)]
mod damage;
pub mod file_format;
pub mod picture;
pub mod qr;
mod read;
pub mod scanned_pdf;
pub mod sheet;
pub mod word;
mod word_text;

/// Why rendering or an upload failed. It holds no user input and no message: the page translates each variant.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum PaperError {
    /// The text for a QR code is empty.
    #[error("the text is empty")]
    Empty,
    /// The text for a QR code has more than `max` bytes.
    #[error("the text is longer than {max} bytes")]
    TooLong {
        /// The limit, in UTF-8 bytes.
        max: usize,
    },
    /// The upload has more than `max` bytes.
    #[error("the upload is larger than {max} bytes")]
    TooLarge {
        /// The upload size limit, in bytes.
        max: usize,
    },
    /// The upload is not in a supported picture format.
    #[error("the upload is not a picture that we know")]
    NotAPicture,
    /// The picture claims more than `max` pixels.
    #[error("the picture has more than {max} pixels")]
    TooManyPixels {
        /// The limit on width times height, in pixels.
        max: u64,
    },

    /// The upload is not in a supported audio format, or holds more than audio.
    #[error("the upload is not a sound that we know")]
    NotASound,
    /// The upload starts like a known format but is malformed or truncated.
    #[error("the upload is damaged")]
    Broken,
}

/// Text made safe in XML, also inside a double-quoted attribute.
pub fn escape_xml(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    for c in text.chars() {
        match c {
            '&' => out.push_str("&amp;"),
            '<' => out.push_str("&lt;"),
            '>' => out.push_str("&gt;"),
            '"' => out.push_str("&quot;"),
            // XML forbids control characters, even as character references.
            c if c.is_control() => out.push(' '),
            c => out.push(c),
        }
    }
    out
}
