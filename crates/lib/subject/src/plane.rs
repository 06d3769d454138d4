//! One number for each pixel or cell, and the few filters that the cues need.

#[derive(Debug, Clone)]
pub(crate) struct Plane {
    pub width: usize,
    pub height: usize,
    pub values: Vec<f32>,
}

impl Plane {
    pub fn from_fn(width: usize, height: usize, mut value: impl FnMut(usize, usize) -> f32) -> Self {
        let mut values = Vec::with_capacity(width * height);
        for y in 0..height {
            values.extend((0..width).map(|x| value(x, y)));
        }
        Self { width, height, values }
    }

    /// Beyond the right and lower edges, the edge repeats.
    #[inline]
    pub fn at(&self, x: usize, y: usize) -> f32 {
        let index = y.min(self.height.saturating_sub(1)) * self.width + x.min(self.width.saturating_sub(1));
        self.values.get(index).copied().unwrap_or(0.0)
    }

    pub fn map(&self, change: impl Fn(f32) -> f32) -> Self {
        Self { values: self.values.iter().copied().map(change).collect(), ..*self }
    }

    pub fn with(&self, other: &Self, combine: impl Fn(f32, f32) -> f32) -> Self {
        Self {
            values: self.values.iter().zip(&other.values).map(|(one, other)| combine(*one, *other)).collect(),
            ..*self
        }
    }

    pub fn mean(&self) -> f32 {
        self.values.iter().sum::<f32>() / self.values.len().max(1) as f32
    }

    /// The means of cells with this many pixels on each side.
    pub fn shrunk(&self, cell: usize) -> Self {
        let sums = Sums::of(self);
        let cell = cell as i32;
        Self::from_fn(self.width.div_ceil(cell as usize), self.height.div_ceil(cell as usize), |x, y| {
            sums.mean(x as i32 * cell, y as i32 * cell, [0, 0, cell, cell])
        })
    }

    pub fn blurred(&self, radius: i32) -> Self {
        let sums = Sums::of(self);
        let around = [-radius, -radius, radius + 1, radius + 1];
        Self::from_fn(self.width, self.height, |x, y| sums.mean(x as i32, y as i32, around))
    }
}

/// Values stay between -4 and 4, so the sum of a whole photo fits an `i32`.
const STEPS: f32 = 8_000.0;

/// A summed-area table: the mean of any rectangle takes four look-ups.
#[derive(Debug)]
pub(crate) struct Sums {
    width: i32,
    height: i32,
    /// In units of `1 / STEPS`. Whole numbers don't lose small values beside large sums.
    sums: Vec<i32>,
}

impl Sums {
    pub fn of(plane: &Plane) -> Self {
        let stride = plane.width + 1;
        let mut sums = Vec::with_capacity(stride * (plane.height + 1));
        sums.resize(stride, 0);
        for row in plane.values.chunks(plane.width.max(1)) {
            let mut in_row = 0;
            sums.push(0);
            for value in row {
                in_row += (value * STEPS) as i32;
                sums.push(in_row + sums.get(sums.len() - stride).copied().unwrap_or(0));
            }
        }
        Self { width: plane.width as i32, height: plane.height as i32, sums }
    }

    /// `edges` are left, top, right and bottom, counted from `x` and `y`. A rectangle outside the plane reads its nearest edge.
    #[inline(always)]
    pub fn mean(&self, x: i32, y: i32, edges: [i32; 4]) -> f32 {
        let [left, top, right, bottom] = edges;
        let left = (x + left).min(self.width - 1).max(0);
        let top = (y + top).min(self.height - 1).max(0);
        let right = (x + right).min(self.width).max(left + 1);
        let bottom = (y + bottom).min(self.height).max(top + 1);
        let at = |x: i32, y: i32| self.sums.get((y * (self.width + 1) + x) as usize).copied().unwrap_or(0);
        let sum = (at(right, bottom) - at(left, bottom)) - (at(right, top) - at(left, top));
        sum as f32 / (STEPS * ((right - left) * (bottom - top)) as f32)
    }
}

/// 0 at `from` and 1 at `to`, whichever is larger, and a straight line between them.
pub(crate) fn ramp(value: f32, from: f32, to: f32) -> f32 {
    ((value - from) / (to - from)).clamp(0.0, 1.0)
}

/// Turns log odds into a probability.
pub(crate) fn likelihood(score: f32) -> f32 {
    1.0 / (1.0 + (-score).exp())
}
