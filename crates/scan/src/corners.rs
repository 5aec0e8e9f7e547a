//! Finds the printed corner marks in a photo, and checks that they belong to a single sheet.

use crate::geometry::{Homography, Point, count_to_f32, distance, floor_to_usize, mean, median, rect_corners};
use crate::photo::Photo;
use crate::plane::{FloatImage, flood_fill};
use crate::{CornerMark, PhotoScanError, Rect, ScannablePageLayout};

/// A pixel is dark if it is below this fraction of the local brightness. The three values are for normal photos, for
/// marks at a shadow's edge, and for poor toner.
const DARKNESS_THRESHOLDS: [f32; 3] = [0.8, 0.62, 0.9];
/// How far a mark's corner may lie from where the fitted page puts it, in mm.
const CORNER_TOLERANCE_MM: f32 = 2.0;
/// The maximum number of detections kept per corner pattern. More add nothing, and each multiplies the fits to try.
const DETECTIONS_PER_CORNER_MAX: usize = 3;
/// A corner mark's area in its own coordinates, in which each of its 6 × 6 squares has side 1.
const CORNER_MARK_GRID_RECT: Rect = Rect::new(0.0, 0.0, 6.0, 6.0);

/// The outline of each corner mark in the photo, in the order of [`ScannablePageLayout::corners`]. At least three are `Some`.
pub(crate) type CornerMarkOutlines = [Option<[Point; 4]>; 4];

#[derive(Clone, Copy)]
struct DetectedCornerMark {
    corner: usize,
    outline: [Point; 4],
    /// How many of the detected mark's squares differ from the expected pattern.
    flaws: usize,
}

pub(crate) fn find_corner_marks(photo: &Photo) -> Result<CornerMarkOutlines, PhotoScanError> {
    if photo.width.min(photo.height) < 200 {
        return Err(PhotoScanError::NoSheet);
    }
    let factor = ((photo.width.max(photo.height) + 750) / 1500).max(1);
    let small = photo.downscaled(factor);
    let surroundings = compute_local_brightness(&small);
    let (mut seen, mut best) = (Vec::<DetectedCornerMark>::new(), None);
    for share in DARKNESS_THRESHOLDS {
        for quad in find_mark_candidates(&small, &surroundings, share) {
            let Some(new) =
                identify_corner_mark(photo, quad.map(|(x, y)| (x * count_to_f32(factor), y * count_to_f32(factor))))
            else {
                continue;
            };
            let [first, second, ..] = new.outline;
            let alike = || seen.iter().filter(|old| old.corner == new.corner);
            let known = alike()
                .any(|DetectedCornerMark { outline: [old, ..], .. }| distance(*old, first) < distance(first, second));
            if !known && alike().count() < DETECTIONS_PER_CORNER_MAX {
                seen.push(new);
            }
        }
        best = choose_best_corner_marks(&seen);
        if best.is_some_and(|marks| marks.iter().all(Option::is_some)) {
            break;
        }
    }
    let clear = || seen.iter().filter(|one| one.flaws <= 1);
    match best {
        // Tolerate one stray mark from a sheet underneath.
        Some(marks) if clear().filter(|one| !marks.contains(&Some(one.outline))).count() < 2 => Ok(marks),
        Some(_) => Err(PhotoScanError::TwoSheets),
        // One repeated mark proves nothing: a cut-off photo can show a look-alike.
        None if (0..4).filter(|corner| clear().filter(|one| one.corner == *corner).count() > 1).count() > 1 => {
            Err(PhotoScanError::TwoSheets)
        }
        None if clear().count() > 1 || clear().any(|one| one.flaws == 0) => Err(PhotoScanError::CornerMissing),
        None => Err(PhotoScanError::NoSheet),
    }
}

/// Fits the page-to-photo homography to the marks, and returns it with the worst error in mm. `None` if that exceeds
/// the tolerance.
pub(crate) fn fit_page_homography(marks: &CornerMarkOutlines, corners: &[CornerMark; 4]) -> Option<(Homography, f32)> {
    let found = || corners.iter().zip(marks).filter_map(|(corner, mark)| Some((rect_corners(&corner.place), (*mark)?)));
    let pairs: Vec<(Point, Point)> = found().flat_map(|(page, photo)| page.into_iter().zip(photo)).collect();
    let map = Homography::fit_to_point_pairs(&pairs)?;
    let mut worst = 0.0_f32;
    for (page @ [a, _, c, _], photo @ [seen_a, _, seen_c, _]) in found() {
        let millimetres = distance(a, c) / distance(seen_a, seen_c);
        for (page, photo) in page.into_iter().zip(photo) {
            worst = worst.max(
                Some(distance(map.transform_point(page), photo) * millimetres)
                    .filter(|off| *off < CORNER_TOLERANCE_MM)?,
            );
        }
    }
    Some((map, worst))
}

/// Chooses the combination of detections with the most marks, and among those the best fit.
fn choose_best_corner_marks(seen: &[DetectedCornerMark]) -> Option<CornerMarkOutlines> {
    let mut choices: Vec<CornerMarkOutlines> = vec![[None; 4]];
    for one in seen {
        let with =
            |mut marks: CornerMarkOutlines| marks.get_mut(one.corner)?.replace(one.outline).is_none().then_some(marks);
        choices.extend(choices.clone().into_iter().filter_map(with));
    }
    let cost = |marks: CornerMarkOutlines| {
        let missing = Some(marks.iter().filter(|mark| mark.is_none()).count()).filter(|missing| *missing <= 1)?;
        Some((
            count_to_f32(missing) * CORNER_TOLERANCE_MM
                + fit_page_homography(&marks, &ScannablePageLayout::blank_page().corners)?.1,
            marks,
        ))
    };
    choices.into_iter().filter_map(cost).min_by(|a, b| a.0.total_cmp(&b.0)).map(|(_, marks)| marks)
}

const BRIGHTNESS_BLOCK_PIXELS: usize = 12;

/// The mean brightness of 9 × 9 blocks around each block, which is about three marks wide.
fn compute_local_brightness(small: &Photo) -> FloatImage {
    let blocks = small.downscaled(BRIGHTNESS_BLOCK_PIXELS);
    let value = |x, y| f32::from(blocks.bytes.get(y * blocks.width + x).copied().unwrap_or_default());
    FloatImage::new(blocks.width, blocks.height, value).smoothed_by_box_filter(1).smoothed_by_box_filter(3)
}

/// The four outermost points of each dark blob that could be a mark, clockwise.
fn find_mark_candidates(small: &Photo, surroundings: &FloatImage, share: f32) -> Vec<[Point; 4]> {
    let mut dark = Vec::with_capacity(small.bytes.len());
    for (y, row) in small.bytes.chunks(small.width.max(1)).enumerate() {
        for (x, block) in row.chunks(BRIGHTNESS_BLOCK_PIXELS).enumerate() {
            let limit = crate::geometry::round_to_u8(surroundings.pixel_at(x, y / BRIGHTNESS_BLOCK_PIXELS) * share);
            dark.extend(block.iter().map(|value| *value < limit));
        }
    }
    let longest = small.width.max(small.height) / 8;
    let (mut quads, mut blob, mut next) = (Vec::new(), Vec::new(), 0);
    while let Some(skipped) = dark.get(next..).and_then(|rest| rest.iter().position(|dark| *dark)) {
        next += skipped;
        blob.clear();
        flood_fill(&mut dark, small.width, next, |x, y| {
            if blob.len() < longest * longest {
                blob.push((count_to_f32(x) + 0.5, count_to_f32(y) + 0.5));
            }
        });
        if (60..longest * longest).contains(&blob.len()) {
            quads.extend(fit_quadrilateral(&blob));
        }
    }
    quads
}

fn fit_quadrilateral(blob: &[Point]) -> Option<[Point; 4]> {
    let most = |key: &dyn Fn(Point) -> f32| blob.iter().map(|p| (key(*p), *p)).max_by(|a, b| a.0.total_cmp(&b.0));
    let centre = (mean(blob.iter().map(|p| p.0)), mean(blob.iter().map(|p| p.1)));
    let (_, a) = most(&|p| distance(p, centre))?;
    let (diagonal, c) = most(&|p| distance(p, a))?;
    let beside = |p: Point| ((p.0 - a.0) * (c.1 - a.1) - (p.1 - a.1) * (c.0 - a.0)) / diagonal;
    let ((left, b), (right, d)) = (most(&beside)?, most(&|p| -beside(p))?);
    let sides = [distance(a, b), distance(b, c), distance(c, d), distance(d, a)];
    let (shortest, longest) = (sides.into_iter().reduce(f32::min)?, sides.into_iter().reduce(f32::max)?);
    // The fraction of the candidate that is dark. A real corner mark has a black ring that alone covers 20 of its 36
    // squares.
    let filled = count_to_f32(blob.len()) / (diagonal * (left + right) / 2.0);
    (shortest >= 9.0 && longest < 2.2 * shortest && (0.4..1.3).contains(&filled)).then_some([a, b, c, d])
}

fn fit_corner_mark_homography(quad: [Point; 4]) -> Option<Homography> {
    Homography::fit_to_point_pairs(&rect_corners(&CORNER_MARK_GRID_RECT).into_iter().zip(quad).collect::<Vec<_>>())
}

/// A point in a corner mark, given by its position along one side and its distance inwards from that side. Side 0 is
/// the top, and the others follow clockwise.
fn point_relative_to_mark_side(side: usize, along: f32, depth: f32) -> Point {
    (0..side).fold((along, depth), |(x, y), _| (6.0 - y, x))
}

/// Identifies which corner mark a quadrilateral is, and rotates its outline upright.
fn identify_corner_mark(photo: &Photo, rough: [Point; 4]) -> Option<DetectedCornerMark> {
    let ring = |map: &Homography, depth: f32| -> Vec<f32> {
        (0..20)
            .map(|at| {
                photo.brightness_at(map.transform_point(point_relative_to_mark_side(
                    at / 5,
                    count_to_f32(at % 5) + 0.5,
                    depth,
                )))
            })
            .collect()
    };
    let map = fit_corner_mark_homography(rough)?;
    if median(ring(&map, 0.5)) > 0.85 * median(ring(&map, -0.8)) {
        return None;
    }
    // Refine the outline from the mark's edges, because blur rounds its corners. The second pass starts from the
    // squarer outline that the first one gives.
    let mut quad = refine_corner_mark_outline(photo, refine_corner_mark_outline(photo, rough)?)?;
    let map = fit_corner_mark_homography(quad)?;
    let (black, white) = (ring(&map, 0.5), ring(&map, -0.8));
    let limit = (median(black.iter().copied()) + median(white.iter().copied())) / 2.0;
    if black.iter().filter(|value| **value > limit).count() > 2
        || white.iter().filter(|value| **value < limit).count() > 6
    {
        return None;
    }
    for _ in 0..4 {
        let map = fit_corner_mark_homography(quad)?;
        let squares = (0..16).map(|at| {
            photo.brightness_at(map.transform_point((count_to_f32(at % 4) + 1.5, count_to_f32(at / 4) + 1.5)))
        });
        let pattern = squares.fold(0_u16, |bits, value| (bits << 1) | u16::from(value > limit));
        for (corner, known) in ScannablePageLayout::blank_page().corners.iter().enumerate() {
            let flaws = usize::try_from((pattern ^ known.pattern).count_ones()).ok()?;
            if flaws <= 2 {
                return Some(DetectedCornerMark { corner, outline: quad, flaws });
            }
        }
        quad.rotate_left(1);
    }
    None
}

/// Fits a line to each edge of the mark, and returns where the lines cross.
fn refine_corner_mark_outline(photo: &Photo, quad: [Point; 4]) -> Option<[Point; 4]> {
    const STEP: f32 = 0.1;
    let map = fit_corner_mark_homography(quad)?;
    // Finds the edge: the depth at which a brightness profile taken from outside is half dark.
    let edge = |side: usize, along: f32| {
        let cut: [f32; 17] = std::array::from_fn(|at| {
            photo.brightness_at(map.transform_point(point_relative_to_mark_side(
                side,
                along,
                count_to_f32(at) * STEP - 1.0,
            )))
        });
        let half = (cut.into_iter().reduce(f32::min)? + mean(cut.into_iter().take(3))) / 2.0;
        let (at, (light, dark)) =
            cut.into_iter().zip(cut.into_iter().skip(1)).enumerate().find(|(_, (a, b))| *a >= half && *b < half)?;
        Some((count_to_f32(at) + (light - half) / (light - dark)) * STEP - 1.0)
    };
    // Fit the line to the medians of each half of the side, so that a speck cannot tilt it. The line is given by its
    // depth at each end.
    let line = |side: usize| {
        let depth = |centre: f32| median((0..7).filter_map(|at| edge(side, centre + (count_to_f32(at) - 3.0) * 0.25)));
        let (first, second) = (depth(1.5), depth(4.5));
        (first - (second - first) / 2.0, second + (second - first) / 2.0)
    };
    let [top, right, bottom, left] = [0, 1, 2, 3].map(line);
    let corners = [(0, left, top), (1, top, right), (2, right, bottom), (3, bottom, left)];
    let corners =
        corners.map(|(side, before, own)| map.transform_point(point_relative_to_mark_side(side, before.1, own.0)));
    corners
        .iter()
        .all(|&(x, y)| x.is_finite() && y.is_finite() && floor_to_usize(x.max(y)) < 1 << 16)
        .then_some(corners)
}
