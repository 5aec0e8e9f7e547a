//! Sign-in sheets.

use image::{GrayImage, ImageFormat, Luma};
use scan::synthetic::{self, PenMarkKind, ScanTestCase, SimulatedCamera, SimulatedHandwriting, SimulatedPrinter};
use scan::{ManualReviewReason, ScannablePageLayout, SheetQrCode, SignInRowReading};

#[test]
fn usual_photos_are_read_without_a_wrong_box() {
    for seed in 500_000..500_008 {
        let mut trial = ScanTestCase::random_sign_in_page(seed);
        trial.camera.megapixels = trial.camera.megapixels.clamp(3.0, 5.0);
        let sheet = scan::find_sheet(&trial.simulate_photo()).unwrap();
        assert_eq!(sheet.qr_code(), &trial.code);
        let outcome = trial.compare_reading_with_truth(&sheet.read_rows_and_checkboxes(&trial.layout).unwrap());
        assert!(outcome.wrong == 0 && outcome.questions <= 12, "seed {seed}: {outcome:?}");
    }
}

#[test]
fn a_copy_of_a_copy_is_read_upside_down_with_a_thumb_on_one_mark() {
    let mut trial = ScanTestCase::random_sign_in_page(500_010);
    trial.printer = SimulatedPrinter { copies: 2, ..SimulatedPrinter::WITHOUT_DEFECTS };
    trial.camera = SimulatedCamera {
        turn: 184.0,
        tilt: 15.0,
        curl: 3.0,
        thumb: true,
        colour: true,
        megapixels: 3.0,
        ..SimulatedCamera::with_good_conditions(1)
    };
    let outcome = trial.compare_reading_with_truth(
        &scan::find_sheet(&trial.simulate_photo()).unwrap().read_rows_and_checkboxes(&trial.layout).unwrap(),
    );
    assert!(outcome.wrong == 0 && outcome.questions <= 10, "{outcome:?}");
}

#[test]
fn plain_ticks_need_no_question() {
    let (layout, code) = (ScannablePageLayout::sign_in_page(30), SheetQrCode::new("S1").unwrap());
    for seed in 0..3 {
        let filled = (0..30).fold(SimulatedHandwriting::default().with_handwriting_seed(seed), |filled, row| {
            filled.mark_row(row, row % 2, PenMarkKind::Tick).sign_row(row)
        });
        let reading = scan::find_sheet(&synthetic::simulate_photo(&layout, &code, &filled, seed))
            .unwrap()
            .read_rows_and_checkboxes(&layout)
            .unwrap();
        assert_eq!(reading.rows, (0..30).map(|row| SignInRowReading::Marked(row % 2)).collect::<Vec<_>>());
    }
}

#[test]
fn each_doubt_names_its_reason() {
    let (layout, code) = (ScannablePageLayout::sign_in_page(16), SheetQrCode::new("S2").unwrap());
    let filled = SimulatedHandwriting::default()
        .mark_row(0, 0, PenMarkKind::Tick)
        .mark_row(0, 1, PenMarkKind::Tick)
        .mark_row(2, 0, PenMarkKind::Tick)
        .mark_row(6, 0, PenMarkKind::CrossedOut)
        .mark_row(8, ScannablePageLayout::CORRECTION_BOX_INDEX, PenMarkKind::Tick)
        .mark_row(10, 1, PenMarkKind::RedPrint)
        .mark_row(12, 0, PenMarkKind::Filled)
        .mark_row(14, 0, PenMarkKind::Speck);
    let filled = [0, 4, 6, 8, 10, 12].into_iter().fold(filled, SimulatedHandwriting::sign_row);
    let rows = scan::find_sheet(&synthetic::simulate_photo(&layout, &code, &filled, 1))
        .unwrap()
        .read_rows_and_checkboxes(&layout)
        .unwrap()
        .rows;
    let doubt = |row: usize| match rows[row] {
        SignInRowReading::Doubt(doubt) => doubt,
        other => panic!("row {row}: {other:?}"),
    };
    use ManualReviewReason::*;
    assert_eq!(
        [0, 2, 4, 6, 8, 10, 12].map(|row| doubt(row).reason),
        [TooMany, Unsigned, SignedOnly, CrossedOut, Correction, Red, CrossedOut]
    );
    assert!(doubt(0).degree > doubt(2).degree);
    assert_eq!([rows[1], rows[14], rows[15]], [SignInRowReading::Empty; 3]);
}

#[test]
fn a_cut_out_is_upright_and_follows_a_fold() {
    let mut trial = ScanTestCase::random_sign_in_page(500_011);
    (trial.printer, trial.filled) =
        (SimulatedPrinter::WITHOUT_DEFECTS, SimulatedHandwriting::default().mark_row(15, 1, PenMarkKind::Filled));
    trial.camera = SimulatedCamera { turn: 95.0, tilt: 25.0, fold: 5.0, ..SimulatedCamera::with_good_conditions(1) };
    let sheet = scan::find_sheet(&trial.simulate_photo()).unwrap();
    sheet.read_rows_and_checkboxes(&trial.layout).unwrap();
    let row = &trial.layout.rows[15];
    let band =
        image::load_from_memory_with_format(&sheet.crop_to_jpeg(row.band), ImageFormat::Jpeg).unwrap().into_luma8();
    assert_eq!(band.dimensions(), (1164, 48));
    assert!(band[(66 * 6, 24)].0[0] < band[(50 * 6, 24)].0[0] / 2, "the second box is the dark one");
    // The frame's middle lies 3.7 mm from each edge of the picture.
    let alone = image::load_from_memory(&sheet.crop_box_to_jpeg(row.boxes[0])).unwrap().into_luma8();
    assert_eq!(alone.dimensions(), (192, 192));
    for place in [(59, 96), (133, 96), (96, 59), (96, 133)] {
        assert!(alone[place].0[0] < alone[(96, 96)].0[0] / 4 * 3, "{place:?}");
    }
}

#[test]
fn a_page_from_another_renderer_is_read_as_a_scan_and_as_a_photo() {
    let (layout, code) = (ScannablePageLayout::sign_in_page(2), SheetQrCode::new("0123456789ABCXYZ").unwrap());
    let mut page = GrayImage::from_pixel(1680, 2376, Luma([255]));
    let pixels = |start: f32, length: f32| {
        (0..2376_u16).filter(move |at| (start..start + length).contains(&((f32::from(*at) + 0.5) / 8.0)))
    };
    for rect in layout.rects_to_print_black(&code) {
        let columns: Vec<u16> = pixels(rect.x, rect.width).collect();
        pixels(rect.y, rect.height)
            .for_each(|y| columns.iter().for_each(|x| page.put_pixel((*x).into(), y.into(), Luma([0]))));
    }
    let mut png = std::io::Cursor::new(Vec::new());
    page.write_to(&mut png, ImageFormat::Png).unwrap();
    assert_eq!(
        scan::find_sheet(png.get_ref()).unwrap().read_rows_and_checkboxes(&layout).unwrap().rows,
        [SignInRowReading::Empty; 2]
    );

    let filled = SimulatedHandwriting::default().mark_row(1, 0, PenMarkKind::Tick).sign_row(1);
    let sheet =
        scan::find_sheet(&synthetic::simulate_photo_of_rendered_page(png.get_ref(), &layout, &filled, 1).unwrap())
            .unwrap();
    assert_eq!(sheet.qr_code(), &code);
    assert_eq!(
        sheet.read_rows_and_checkboxes(&layout).unwrap().rows,
        [SignInRowReading::Empty, SignInRowReading::Marked(0)]
    );
}

#[test]
fn a_thumbprint_signs_its_row_and_not_the_next() {
    let (layout, code) = (ScannablePageLayout::sign_in_page(30), SheetQrCode::new("S1").unwrap());
    let filled = (0..30).step_by(3).fold(SimulatedHandwriting::default(), |filled, row| {
        filled.mark_row(row, 0, PenMarkKind::Tick).sign_row_with_thumb(row)
    });
    let sheet = scan::find_sheet(&synthetic::simulate_photo(&layout, &code, &filled, 1)).unwrap();
    let wanted: Vec<_> =
        (0..30).map(|row| if row % 3 == 0 { SignInRowReading::Marked(0) } else { SignInRowReading::Empty }).collect();
    assert_eq!(sheet.read_rows_and_checkboxes(&layout).unwrap().rows, wanted);
}
