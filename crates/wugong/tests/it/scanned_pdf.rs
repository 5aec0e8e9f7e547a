//! A child process renders the pages of a PDF, within its limits.

use crate::town::Town;
use std::io::Write;

const SCAN: &str = "q 16 0 0 16 0 0 cm /Scan Do Q";
const GREY: &str = "/Subtype/Image/Width 2/Height 2/ColorSpace/DeviceGray/BitsPerComponent 8";

fn write_pdf(page: &str, content: &str, object: &str, data: &[u8]) -> Vec<u8> {
    let head = format!(
        "%PDF-1.5\n1 0 obj<</Type/Catalog/Pages 2 0 R>>endobj\n2 0 obj<</Type/Pages/Count 1/Kids[3 0 R]>>endobj
        3 0 obj<</Type/Page/Parent 2 0 R/MediaBox[0 0 16 16]/Contents 4 0 R{page}
        /Resources<</XObject<</Scan 5 0 R>>/Font<</F<</Type/Font/Subtype/Type1/BaseFont/Helvetica>>>>>>>>endobj
        4 0 obj<</Length {}>>stream\n{content}\nendstream endobj\n5 0 obj<<{object}/Length {}>>stream\n",
        content.len(),
        data.len()
    );
    [head.as_bytes(), data, b"\nendstream endobj\ntrailer<</Root 1 0 R>>\n%%EOF\n"].concat()
}

fn deflate(data: &[u8], times: usize) -> Vec<u8> {
    let mut encoder = flate2::write::ZlibEncoder::new(Vec::new(), flate2::Compression::fast());
    (0..times).for_each(|_| encoder.write_all(data).unwrap());
    encoder.finish().unwrap()
}

/// The dark quarters of the first page, in reading order.
fn render(town: &Town, file: &[u8], pages_max: usize) -> Result<Vec<u32>, &'static str> {
    let pages = web::pdf_pages::render_in_child_process(&town.app, file, pages_max).unwrap()?;
    let quarters = image::load_from_memory(&pages[0]).unwrap().thumbnail_exact(2, 2).into_luma8();
    Ok((0..4).filter(|at| quarters[(at % 2, at / 2)].0[0] < 215).collect())
}

#[test]
fn a_page_comes_as_a_viewer_shows_it_on_sqlite() {
    let town = Town::on_sqlite();
    for (page, content, dark) in [
        ("", SCAN, vec![0]),
        ("/Rotate 90", SCAN, vec![1]),
        ("", &format!("{SCAN} BT /F 9 Tf 8 1 Td (M) Tj ET"), vec![0, 3]),
        ("", &format!("{SCAN} BT 3 Tr /F 9 Tf 8 1 Td (M) Tj ET"), vec![0]),
        ("", "q 16 0 0 8 0 0 cm /Scan Do Q 16 0 0 8 0 8 cm /Scan Do", vec![0, 2]),
    ] {
        assert_eq!(
            render(&town, &write_pdf(page, content, GREY, &[0, 255, 255, 255]), 1),
            Ok(dark),
            "{page} {content}"
        );
    }

    let sheet = image::GrayImage::from_fn(16, 8, |x, y| image::Luma([if x < 8 && y < 4 { 0 } else { 255 }]));
    let fax = 0b0010_0110_1010_0010_1111_1111_1110_0011_1110_0000_u64.to_be_bytes()[3..].to_vec();
    for (coding, data) in [
        ("/DeviceGray/BitsPerComponent 8/Filter/FlateDecode", deflate(&sheet, 1)),
        (
            "/DeviceRGB/BitsPerComponent 8/Filter/DCTDecode",
            paper::picture::encode_picture(sheet.into(), 90).unwrap().bytes,
        ),
        ("[/Indexed/DeviceRGB 1<ffffff 000000>]/BitsPerComponent 1", [[255, 0].repeat(4), vec![0; 8]].concat()),
        ("/DeviceGray/BitsPerComponent 1/Filter/CCITTFaxDecode/DecodeParms<</K -1/Columns 16>>", fax),
    ] {
        let file = write_pdf("", SCAN, &format!("/Subtype/Image/Width 16/Height 8/ColorSpace{coding}"), &data);
        assert_eq!(render(&town, &file, 1), Ok(vec![0]), "{coding}");
    }
}

#[test]
fn a_page_whose_photo_is_cut_is_refused_on_sqlite() {
    let town = Town::on_sqlite();
    let sheet = image::RgbImage::from_fn(256, 256, |x, y| image::Rgb([(x * y % 251) as u8; 3]));
    let jpeg = paper::picture::encode_picture(sheet.into(), 90).unwrap().bytes;

    for (jpeg, cause) in [(&jpeg[..], None), (&jpeg[..jpeg.len() / 2], Some("scan-pdf-damaged"))] {
        for (filter, data) in [("/DCTDecode", jpeg.to_vec()), ("[/FlateDecode/DCTDecode]", deflate(jpeg, 1))] {
            let object =
                format!("/Subtype/Image/Width 256/Height 256/ColorSpace/DeviceRGB/BitsPerComponent 8/Filter{filter}");
            assert_eq!(render(&town, &write_pdf("", SCAN, &object, &data), 1).err(), cause, "{filter}");
        }
    }
}

#[test]
fn chinese_text_without_any_font_is_refused_on_sqlite() {
    let town = Town::on_sqlite();
    let app = town.app_with(|setup| setup.fonts = vec![concat!(env!("CARGO_MANIFEST_DIR"), "/src").into()]);

    let font = "/Subtype/Type0/BaseFont/STSong-Light/Encoding/UniGB-UCS2-H/DescendantFonts[<</Type/Font/Subtype/CIDFontType0\
        /BaseFont/STSong-Light/CIDSystemInfo<</Registry(Adobe)/Ordering(GB1)/Supplement 2>>\
        /FontDescriptor<</Type/FontDescriptor/FontName/STSong-Light/Flags 6>>>>]";
    let file = write_pdf("", "BT /F 9 Tf 1 1 Td <6751> Tj ET", GREY, b"0000");
    let file = String::from_utf8(file).unwrap().replace("/Subtype/Type1/BaseFont/Helvetica", font);

    let rendered = web::pdf_pages::render_in_child_process(&app, file.as_bytes(), 1).unwrap();
    assert_eq!(rendered, Err("scan-pdf-no-font"));
}

#[test]
#[ignore = "ci: uses up the renderer's limits"]
fn a_file_past_a_limit_gets_its_cause_on_sqlite() {
    let town = Town::on_sqlite();
    let whole = write_pdf("", SCAN, GREY, &[0; 4]);
    let form = "/Subtype/Form/BBox[0 0 1 1]/Filter/FlateDecode";

    assert_eq!(render(&town, &whole, 0), Err("scan-pdf-pages"));
    for (file, cause) in [
        (whole[..whole.len() - 40].to_vec(), "scan-pdf-damaged"),
        (write_pdf("", SCAN, &format!("{GREY}/Filter/DCTDecode"), b"no picture"), "scan-pdf-damaged"),
        (write_pdf("", SCAN, form, &deflate(&vec![b' '; 1 << 20], 900)), "scan-pdf-memory"),
        (write_pdf("", &"/Scan Do ".repeat(100_000), form, &deflate(&b"0 g ".repeat(1000), 1000)), "scan-pdf-slow"),
    ] {
        assert_eq!(render(&town, &file, 1), Err(cause));
    }
}
