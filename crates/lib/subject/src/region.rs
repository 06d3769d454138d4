/// A part of the photo, in fractions of its width and height.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Region {
    pub left: f32,
    pub top: f32,
    pub right: f32,
    pub bottom: f32,
}

impl From<[f32; 4]> for Region {
    fn from([left, top, right, bottom]: [f32; 4]) -> Self {
        Self { left, top, right, bottom }
    }
}

impl Region {
    pub(crate) const WHOLE: Self = Self { left: 0.0, top: 0.0, right: 1.0, bottom: 1.0 };

    pub(crate) fn width(self) -> f32 {
        self.right - self.left
    }

    pub(crate) fn height(self) -> f32 {
        self.bottom - self.top
    }

    pub(crate) fn area(self) -> f32 {
        self.width().max(0.0) * self.height().max(0.0)
    }

    /// The part of it that lies in the other.
    pub(crate) fn within(self, other: Self) -> Self {
        Self {
            left: self.left.max(other.left),
            top: self.top.max(other.top),
            right: self.right.min(other.right),
            bottom: self.bottom.min(other.bottom),
        }
    }

    /// The share of it that lies in the other.
    pub(crate) fn share_in(self, other: Self) -> f32 {
        self.within(other).area() / self.area().max(f32::EPSILON)
    }

    pub(crate) fn middle_x(self) -> f32 {
        (self.left + self.right) / 2.0
    }

    pub(crate) fn middle_y(self) -> f32 {
        (self.top + self.bottom) / 2.0
    }

    pub(crate) fn holds(self, x: f32, y: f32) -> bool {
        (self.left..=self.right).contains(&x) && (self.top..=self.bottom).contains(&y)
    }

    pub(crate) fn joined(self, other: Self) -> Self {
        Self {
            left: self.left.min(other.left),
            top: self.top.min(other.top),
            right: self.right.max(other.right),
            bottom: self.bottom.max(other.bottom),
        }
    }

    pub(crate) fn grown(self, by: f32) -> Self {
        Self { left: self.left - by, top: self.top - by, right: self.right + by, bottom: self.bottom + by }.clamped()
    }

    pub(crate) fn clamped(self) -> Self {
        self.within(Self::WHOLE)
    }
}
