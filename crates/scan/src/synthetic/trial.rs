//! Randomly filled pages with their ground truth, and the scoring of scan results.

use super::dice::SeededRng;
use super::{PenMarkKind, SimulatedCamera, SimulatedHandwriting, SimulatedPrinter};
use crate::{CheckboxReading, PageReading, QuestionPageBuilder, ScannablePageLayout, SheetQrCode, SignInRowReading};

/// A test page filled in as villagers might, with the conditions of its photo. Change the fields to test worse
/// conditions.
#[derive(Clone, Debug)]
pub struct ScanTestCase {
    pub layout: ScannablePageLayout,
    pub code: SheetQrCode,
    pub filled: SimulatedHandwriting,
    pub printer: SimulatedPrinter,
    pub camera: SimulatedCamera,
    /// For each of [`ScannablePageLayout::all_checkboxes`], whether its writer meant to mark it.
    pub truth: Vec<bool>,
    /// Seeds the directions of tilt, light and fold, and the noise.
    pub seed: u64,
}

/// Counts of what the scanner read correctly, misread or flagged for review on a test page.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ScanAccuracyCounts {
    pub boxes: usize,
    /// The boxes that a person must look at. A doubtful row counts all its boxes.
    pub asked: usize,
    /// The number of items flagged for review: sign-in rows, and single boxes of questions.
    pub questions: usize,
    /// The number of boxes that were misread without being flagged for review.
    pub wrong: usize,
}

/// A mark by which somebody means "yes".
fn pick_affirmative_pen_mark(dice: &mut SeededRng) -> PenMarkKind {
    match dice.random_index_below(100) {
        0..60 => PenMarkKind::Tick,
        60..72 => PenMarkKind::LongTick,
        72..80 => PenMarkKind::Cross,
        80..87 => PenMarkKind::Circle,
        87..90 => PenMarkKind::Dot,
        90..96 => PenMarkKind::Pencil,
        96 => PenMarkKind::FaintPencil,
        _ => PenMarkKind::Filled,
    }
}

/// Random marks for one row or question; `chosen` is the intended box.
fn generate_marks(boxes: usize, chosen: Option<usize>, dice: &mut SeededRng) -> Vec<(usize, PenMarkKind)> {
    let regretted = dice.is_true_with_probability(0.015).then(|| dice.random_index_below(boxes));
    let one = |at| match at {
        _ if Some(at) == chosen => Some((at, pick_affirmative_pen_mark(dice))),
        _ if Some(at) == regretted => Some((at, PenMarkKind::CrossedOut)),
        _ if dice.is_true_with_probability(0.001) => {
            dice.is_true_with_probability(0.3).then_some((at, PenMarkKind::RedPrint))
        }
        _ => dice.is_true_with_probability(0.03).then_some((at, PenMarkKind::Speck)),
    };
    (0..boxes).filter_map(one).collect()
}

impl ScanTestCase {
    /// A full sign-in page.
    pub fn random_sign_in_page(seed: u64) -> Self {
        let (mut trial, dice) = (
            Self::new(ScannablePageLayout::sign_in_page(ScannablePageLayout::SIGN_IN_ROWS_MAX), seed),
            &mut SeededRng::new(seed, 4),
        );
        for row in 0..ScannablePageLayout::SIGN_IN_ROWS_MAX {
            let came = match dice.random_index_below(100) {
                0..62 => Some(ScannablePageLayout::PRESENT_BOX_INDEX),
                62..72 => Some(ScannablePageLayout::PROXY_BOX_INDEX),
                72 => Some(ScannablePageLayout::CORRECTION_BOX_INDEX),
                _ => None,
            };
            // Some attendees forget the tick, and some the signature.
            let (ticked, signed) = if dice.is_true_with_probability(0.02) {
                if dice.is_true_with_probability(0.5) { (true, false) } else { (false, true) }
            } else {
                (true, true)
            };
            trial
                .filled
                .rows
                .extend(generate_marks(3, came.filter(|_| ticked), dice).into_iter().map(|(at, mark)| (row, at, mark)));
            // Somebody who ticked the wrong row has often signed it, too.
            let astray = trial.filled.rows.iter().any(|one| (one.0, one.2) == (row, PenMarkKind::CrossedOut))
                && dice.is_true_with_probability(0.5);
            trial.filled.signatures.extend(((came.is_some() && signed) || astray).then_some(row));
            trial.truth.extend((0..3).map(|at| Some(at) == came));
        }
        trial
    }

    /// A ballot with a question of three answers side by side, and one of five below each other.
    pub fn random_ballot_page(seed: u64) -> Self {
        let dice = &mut SeededRng::new(seed, 4);
        let mut form = QuestionPageBuilder::new(dice.float_between(40.0, 120.0));
        let fits = form.add_horizontal_question(12.0, 3, 1).is_ok() && form.add_vertical_question(12.0, 5, 1).is_ok();
        let mut trial = Self::new(if fits { form.finish() } else { ScannablePageLayout::blank_page() }, seed);
        for (index, group) in trial.layout.groups.iter().enumerate() {
            let (count, answered) = (group.boxes.len(), dice.is_true_with_probability(0.95));
            let chosen = answered.then(|| dice.random_index_below(count));
            trial
                .filled
                .answers
                .extend(generate_marks(count, chosen, dice).into_iter().map(|(at, mark)| (index, at, mark)));
            trial.truth.extend((0..count).map(|at| Some(at) == chosen));
        }
        trial
    }

    fn new(layout: ScannablePageLayout, seed: u64) -> Self {
        let dice = &mut SeededRng::new(seed, 5);
        #[expect(clippy::expect_used, reason = "sixteen hexadecimal digits are always a code")]
        let code = SheetQrCode::new(&format!("{:016X}", dice.next_u64())).expect("a code");
        let printer = SimulatedPrinter {
            toner: if dice.is_true_with_probability(0.2) {
                dice.float_between(0.55, 0.85)
            } else {
                SimulatedPrinter::WITHOUT_DEFECTS.toner
            },
            copies: u8::from(dice.is_true_with_probability(0.1)),
            pale_line: dice.is_true_with_probability(0.05),
        };
        let mut filled = SimulatedHandwriting::default().with_handwriting_seed(seed);
        filled.careless = true;
        Self {
            layout,
            code,
            filled,
            printer,
            camera: SimulatedCamera::with_cheap_phone_conditions(seed),
            truth: Vec::new(),
            seed,
        }
    }

    pub fn simulate_photo(&self) -> Vec<u8> {
        self.camera.photograph_raster(
            super::render_filled_page(&self.layout, &self.code, &self.filled, self.printer),
            self.seed,
        )
    }

    /// Compares a reading with the truth. A cross on a ballot that is read as a tick is wrong, because it may mean "against".
    pub fn compare_reading_with_truth(&self, reading: &PageReading) -> ScanAccuracyCounts {
        let mut read: Vec<Option<bool>> = Vec::new();
        let mut outcome = ScanAccuracyCounts { boxes: self.truth.len(), ..ScanAccuracyCounts::default() };
        for (row, verdict) in self.layout.rows.iter().zip(&reading.rows) {
            let doubt = matches!(verdict, SignInRowReading::Doubt(_));
            outcome.questions += usize::from(doubt);
            read.extend((0..row.boxes.len()).map(|at| (!doubt).then_some(*verdict == SignInRowReading::Marked(at))));
        }
        for (index, group) in reading.groups.iter().enumerate() {
            for (at, verdict) in group.boxes.iter().enumerate() {
                let (doubt, marked) =
                    (matches!(verdict, CheckboxReading::Doubt(_)), *verdict == CheckboxReading::Marked);
                outcome.questions += usize::from(doubt);
                outcome.wrong += usize::from(marked && self.filled.answers.contains(&(index, at, PenMarkKind::Cross)));
                read.push((!doubt).then_some(marked));
            }
        }
        outcome.asked = read.iter().filter(|read| read.is_none()).count();
        outcome.wrong += read.iter().zip(&self.truth).filter(|(read, truth)| **read == Some(!**truth)).count();
        outcome
    }
}
