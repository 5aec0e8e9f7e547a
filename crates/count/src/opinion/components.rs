//! The first two principal components of the votes. A missing vote counts as the statement's mean and vanishes after
//! centring, so the matrix stays sparse.
//!
//! Uses Lanczos' method with full reorthogonalisation, until the two leading eigenpairs converge.

use super::parts;
use super::votes::{Votes, splitmix64};

/// The limit on Lanczos iterations. Real conversations need 20 to 60.
const LANCZOS_STEPS_MAX: usize = 400;

/// The convergence tolerance, as a fraction of the variance.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Near(pub f64);

impl Near {
    /// The tightest tolerance that floating-point numbers allow.
    pub const BEST: Self = Self(1e-13);
    /// A loose tolerance, sufficient for initialising a better model.
    pub const ROUGH: Self = Self(1e-3);
}

/// The statements' mean votes and the first two principal components. Statements that were moderated out have a mean
/// and loadings of 0.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Components {
    /// The mean vote on each statement, from -1 to 1.
    pub mean: Vec<f64>,
    /// Each statement's loadings on the two axes. Each axis is oriented so that its largest loading is positive.
    pub axes: Vec<[f64; 2]>,
    /// The squared singular values that belong to the axes.
    pub variance: [f64; 2],
}

fn dot_product(a: &[f64], b: &[f64]) -> f64 {
    a.iter().zip(b).map(|(a, b)| a * b).sum()
}

/// Adds `by * other` to `to`, element by element.
fn add_scaled_vector(to: &mut [f64], by: f64, other: &[f64]) {
    to.iter_mut().zip(other).for_each(|(to, other)| *to += by * other);
}

/// Makes `vector` orthogonal to `basis`. Two Gram-Schmidt passes are numerically sufficient.
fn orthogonalise_against_basis(vector: &mut [f64], basis: &[Vec<f64>]) {
    for _ in 0..2 {
        for other in basis {
            let along = dot_product(vector, other);
            add_scaled_vector(vector, -along, other);
        }
    }
}

/// Scales a vector to length 1; `None` if its length is at most `least`.
fn scale_to_unit_length(mut vector: Vec<f64>, least: f64) -> Option<Vec<f64>> {
    let length = dot_product(&vector, &vector).sqrt();
    (length > least).then(|| {
        vector.iter_mut().for_each(|value| *value /= length);
        vector
    })
}

impl Components {
    /// Computes the components. There is no axis if all people vote alike.
    pub fn new(votes: &Votes, near: Near) -> Self {
        let tallies = votes.tallies();
        let mean =
            votes.statements().iter().zip(&tallies).map(|(statement, tally)| match statement.out || tally.seen == 0 {
                true => 0.0,
                false => (f64::from(tally.agree) - f64::from(tally.disagree)) / f64::from(tally.seen),
            });
        let mean: Vec<f64> = mean.collect();
        let counts: Vec<(f64, bool)> =
            mean.iter().copied().zip(votes.statements().iter().map(|one| !one.out)).collect();
        let (variance, axes) = run_lanczos_iteration(votes, &counts, near);
        let mut all = Self { mean, axes: vec![[0.0; 2]; counts.len()], variance };
        for (axis, found) in axes.iter().enumerate() {
            let largest =
                found.iter().fold(0.0_f64, |most, value| if value.abs() > most.abs() { *value } else { most });
            let sign = if largest < 0.0 { -1.0 } else { 1.0 };
            for (loading, value) in all.axes.iter_mut().zip(found) {
                if let Some(loading) = loading.get_mut(axis) {
                    // Adding 0 turns a moderated statement's -0 into 0.
                    *loading = value * sign + 0.0;
                }
            }
        }
        all
    }

    /// Projects a person's centred votes onto both axes.
    pub fn along(&self, row: &[super::votes::Cell]) -> [f64; 2] {
        let mut sums = [0.0; 2];
        for cell in row {
            if let (Some(mean), Some([x, y])) = (self.mean.get(cell.statement()), self.axes.get(cell.statement())) {
                let off = cell.vote_as_f64() - mean;
                sums = [sums[0] + off * x, sums[1] + off * y];
            }
        }
        sums
    }
}

/// Multiplies by the centred vote matrix and then by its transpose. A vote's value depends only on the statement and
/// the answer, so it is computed once for all people.
fn multiply_by_gram_matrix(votes: &Votes, counts: &[(f64, bool)], vector: &[f64]) -> Vec<f64> {
    let off = |mean: f64| [-1.0 - mean, -mean, 1.0 - mean, 0.0];
    let worth =
        counts.iter().zip(vector).map(|((mean, counts), value)| (off(*mean), if *counts { *value } else { 0.0 }));
    let worth: Vec<f64> = worth.flat_map(|(off, value)| off.map(|off| off * value)).collect();
    let part = |people: std::ops::Range<usize>| {
        let mut out = vec![0.0; worth.len()];
        for row in people.map(|person| votes.of(person)) {
            let along: f64 = row.iter().filter_map(|cell| worth.get(cell.statement_answer_index())).sum();
            for cell in row {
                if let Some(out) = out.get_mut(cell.statement_answer_index()) {
                    *out += along;
                }
            }
        }
        out
    };
    let sum = |mut all: Vec<f64>, part: Vec<f64>| {
        add_scaled_vector(&mut all, 1.0, &part);
        all
    };
    let out = parts::parallel_map_people_ranges(votes, part).into_iter().reduce(sum).unwrap_or_default();
    let said = out.as_chunks::<4>().0.iter().zip(counts);
    said.map(|(said, (mean, counts))| if *counts { dot_product(said, &off(*mean)) } else { 0.0 }).collect()
}

/// A pseudo-random start vector, determined by `n`.
fn seeded_start_vector(counts: &[(f64, bool)], n: u64) -> Vec<f64> {
    let value = |(at, (_, counts)): (u64, &(f64, bool))| {
        let drawn = u32::try_from(splitmix64(at << 20 | n) >> 32).unwrap_or(0);
        if *counts { f64::from(drawn) / f64::from(u32::MAX) - 0.5 } else { 0.0 }
    };
    (0_u64..).zip(counts).map(value).collect()
}

fn run_lanczos_iteration(votes: &Votes, counts: &[(f64, bool)], near: Near) -> ([f64; 2], Vec<Vec<f64>>) {
    let most = counts.iter().filter(|(_, counts)| *counts).count().min(LANCZOS_STEPS_MAX);
    let mut basis: Vec<Vec<f64>> = Vec::new();
    // The diagonal and off-diagonal of the symmetric tridiagonal matrix that the Lanczos iteration builds.
    let (mut diagonal, mut beside): (Vec<f64>, Vec<f64>) = (Vec::new(), Vec::new());
    let mut next = scale_to_unit_length(seeded_start_vector(counts, 0), 0.0);
    let mut look = 8;
    while let Some(vector) = next.take() {
        let mut image = multiply_by_gram_matrix(votes, counts, &vector);
        diagonal.push(dot_product(&image, &vector));
        basis.push(vector);
        let size = dot_product(&image, &image).sqrt();
        orthogonalise_against_basis(&mut image, &basis);
        let length = dot_product(&image, &image).sqrt();
        let done = basis.len() >= most;
        if done || length <= size * 1e-13 {
            // This start vector's subspace is exhausted: restart with an orthogonal one.
            if done {
                break;
            }
            let mut other = seeded_start_vector(counts, u64::try_from(basis.len()).unwrap_or(0));
            orthogonalise_against_basis(&mut other, &basis);
            beside.push(0.0);
            next = scale_to_unit_length(other, 1e-9);
            continue;
        }
        if basis.len() >= look {
            look += 3 + look / 8;
            let pairs = EigenPairs::new(&diagonal, &beside);
            let [first, second] = pairs.two_largest_eigenpairs();
            let off = |(value, vector): (f64, &[f64])| {
                (length * vector.last().copied().unwrap_or(0.0)).abs() <= near.0 * value
            };
            if off(first) && off(second) {
                break;
            }
        }
        beside.push(length);
        next = scale_to_unit_length(image, 0.0);
    }
    let pairs = EigenPairs::new(&diagonal, &beside);
    let leading = pairs.two_largest_eigenpairs();
    let least = leading[0].0 * 1e-12;
    let axis = |(value, vector): (f64, &[f64])| {
        let mut axis = vec![0.0; counts.len()];
        if value > least {
            vector.iter().zip(&basis).for_each(|(by, other)| add_scaled_vector(&mut axis, *by, other));
        }
        scale_to_unit_length(axis.clone(), 0.0).unwrap_or(axis)
    };
    (leading.map(|(value, _)| value.max(0.0)), leading.into_iter().map(axis).collect())
}

/// Eigenvalues and eigenvectors of a symmetric tridiagonal matrix.
struct EigenPairs {
    values: Vec<f64>,
    vectors: Vec<Vec<f64>>,
}

impl EigenPairs {
    /// QR iteration with implicit shifts: each Givens rotation chases the bulge towards the lower end.
    #[expect(clippy::indexing_slicing, reason = "every place is below the length of the table, which is made here")]
    fn new(diagonal: &[f64], beside: &[f64]) -> Self {
        let n = diagonal.len();
        let mut d = diagonal.to_vec();
        let mut e: Vec<f64> = beside.iter().copied().chain(std::iter::repeat(0.0)).take(n).collect();
        let mut vectors: Vec<Vec<f64>> =
            (0..n).map(|row| (0..n).map(|column| if row == column { 1.0 } else { 0.0 }).collect()).collect();
        let mut last = n.saturating_sub(1);
        let mut turns = 0;
        while last > 0 && turns < 60 * n {
            let small = |at: usize, d: &[f64], e: &[f64]| e[at].abs() <= f64::EPSILON * (d[at].abs() + d[at + 1].abs());
            if small(last - 1, &d, &e) {
                e[last - 1] = 0.0;
                last -= 1;
                continue;
            }
            turns += 1;
            let first = (0..last).rev().find(|at| small(*at, &d, &e)).map_or(0, |at| at + 1);
            // The Wilkinson shift: the eigenvalue of the trailing 2 by 2 block that is nearer to the last diagonal
            // entry.
            let half = (d[last - 1] - d[last]) / 2.0;
            let square = e[last - 1] * e[last - 1];
            let root = (half * half + square).sqrt();
            let shift = d[last] - square / (half + if half < 0.0 { -root } else { root });
            let (mut x, mut z) = (d[first] - shift, e[first]);
            for at in first..last {
                let length = (x * x + z * z).sqrt();
                let (c, s) = if length > 0.0 { (x / length, z / length) } else { (1.0, 0.0) };
                if at > first {
                    e[at - 1] = length;
                }
                let (a, b, off) = (d[at], d[at + 1], e[at]);
                d[at] = c * c * a + 2.0 * c * s * off + s * s * b;
                d[at + 1] = s * s * a - 2.0 * c * s * off + c * c * b;
                e[at] = c * s * (b - a) + (c * c - s * s) * off;
                x = e[at];
                if at + 1 < last {
                    z = s * e[at + 1];
                    e[at + 1] *= c;
                }
                let (left, right) = vectors.split_at_mut(at + 1);
                for (one, next) in left[at].iter_mut().zip(&mut right[0]) {
                    (*one, *next) = (c * *one + s * *next, c * *next - s * *one);
                }
            }
        }
        Self { values: d, vectors }
    }

    /// The two largest eigenvalues, with their eigenvectors.
    fn two_largest_eigenpairs(&self) -> [(f64, &[f64]); 2] {
        let mut order: Vec<(f64, &[f64])> =
            self.values.iter().copied().zip(self.vectors.iter().map(Vec::as_slice)).collect();
        order.sort_by(|(a, _), (b, _)| b.total_cmp(a));
        let mut order = order.into_iter();
        [(); 2].map(|()| order.next().unwrap_or((0.0, &[])))
    }
}
