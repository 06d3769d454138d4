//! Patches that look like a face: skin with darker eyes and mouth, set off from what surrounds it.

use crate::Region;
use crate::photo::Photo;
use crate::plane::{Sums, ramp};

/// The narrowest face, in pixels.
const WIDTH_MIN: f32 = 8.0;
/// The widest face, as a share of the photo's shorter side.
const WIDTH_MAX: f32 = 0.8;
const GROWTH: f32 = 1.2;
const HEIGHT_PER_WIDTH: f32 = 1.3;
const STEPS_PER_WIDTH: f32 = 5.0;
const SKIN_MIN: f32 = 0.35;
/// A patch whose lightness varies less has no features.
const CONTRAST_MIN: f32 = 0.025;
/// A patch whose skin and features score less isn't looked at further.
const PROMISING: f32 = 3.0;
const USUAL_CONTRAST: f32 = 0.08;
/// Patches with a lower score are dropped.
const SCORE_MIN: f32 = -5.0;
/// Most patches with a higher score are faces.
pub(crate) const LIKELY: f32 = -1.0;
/// The score from which a face is beyond doubt.
pub(crate) const CLEAR: f32 = 1.0;
const FACES_MAX: usize = 40;

#[derive(Debug, Clone, Copy)]
pub(crate) struct Face {
    /// From the forehead to the chin.
    pub region: Region,
    /// See [`LIKELY`] and [`CLEAR`].
    pub score: f32,
}

impl Face {
    /// From 0 to 1.
    pub fn certainty(&self) -> f32 {
        ramp(self.score, SCORE_MIN, CLEAR)
    }

    /// Hands, and prints on a shirt, often pass for a doubtful face.
    fn has_in_body(&self, patch: Region) -> bool {
        let head = self.head();
        let body = Region {
            left: head.left - head.width() / 2.0,
            top: head.bottom,
            right: head.right + head.width() / 2.0,
            bottom: 1.0,
        };
        self.score > LIKELY && body.holds(patch.middle_x(), patch.top)
    }

    /// With hair, a hat and a beard.
    pub fn head(&self) -> Region {
        let Region { left, top, right, bottom } = self.region;
        let beside = 0.35 * self.region.width();
        let above = 0.45 * self.region.height();
        let below = 0.35 * self.region.height();
        Region { left: left - beside, top: top - above, right: right + beside, bottom: bottom + below }.clamped()
    }
}

/// The best patch of each place, the best first.
pub(crate) fn find(photo: &Photo) -> Vec<Face> {
    let tables = Tables::of(photo);
    let mut found = Vec::new();
    let mut width = WIDTH_MIN;
    while width < WIDTH_MAX * photo.width().min(photo.height()) as f32 {
        found.extend(of_width(&tables, width));
        width *= GROWTH;
    }
    best_of_each_place(found)
}

/// Looks in coarse steps, and then closely around each promising place.
fn of_width(tables: &Tables, width: f32) -> Vec<Face> {
    let parts = Parts::of(width);
    let step = (width / STEPS_PER_WIDTH).ceil() as i32;
    let mut found = Vec::new();
    for y in (0..=(tables.rows - parts.height).floor() as i32).step_by(step as usize) {
        for x in (0..=(tables.columns - width) as i32).step_by(step as usize) {
            if tables.face_at(&parts, x, y).is_some() {
                let shifts = [-step / 2, 0, step / 2];
                let around = shifts.into_iter().flat_map(|down| shifts.map(|across| (x + across, y + down)));
                let faces = around.filter_map(|(x, y)| tables.face_at(&parts, x, y));
                found.extend(faces.max_by(|one, other| one.score.total_cmp(&other.score)));
            }
        }
    }
    found
}

/// Small patches resemble a face by chance more often, and heads are seldom low in a photo.
fn prior(width: f32, region: Region) -> f32 {
    0.8 * width.ln() - 2.39 * region.middle_y() - 12.72
}

fn best_of_each_place(mut found: Vec<Face>) -> Vec<Face> {
    found.sort_by(|one, other| other.score.total_cmp(&one.score));
    let mut faces: Vec<Face> = Vec::new();
    for face in found {
        let is_known = |known: &Face| known.region.holds(face.region.middle_x(), face.region.middle_y());
        let is_body = face.score < LIKELY && faces.iter().any(|known| known.has_in_body(face.region));
        if faces.len() < FACES_MAX && !is_body && !faces.iter().any(is_known) {
            faces.push(face);
        }
    }
    faces
}

/// The parts of a face of one size, in pixels from its upper left corner.
struct Parts {
    width: f32,
    height: f32,
    middle: [i32; 4],
    eyes: [[i32; 4]; 2],
    cheeks: [[i32; 4]; 2],
    outlines: [[i32; 4]; 2],
    beside: [[i32; 4]; 2],
    forehead: [i32; 4],
    mouth: [i32; 4],
    hair: [i32; 4],
    above: [i32; 4],
    below: [i32; 4],
}

impl Parts {
    fn of(width: f32) -> Self {
        let height = width * HEIGHT_PER_WIDTH;
        let part = |left: f32, top: f32, right: f32, bottom: f32| {
            [left * width, top * height, right * width, bottom * height].map(|edge| (edge + 0.5).floor() as i32)
        };
        let pair =
            |left, top, right, bottom| [part(left, top, right, bottom), part(1.0 - right, top, 1.0 - left, bottom)];
        Self {
            width,
            height,
            middle: part(0.15, 0.15, 0.85, 0.85),
            eyes: pair(0.15, 0.33, 0.4, 0.46),
            cheeks: pair(0.15, 0.5, 0.38, 0.63),
            outlines: pair(-0.15, 0.2, 0.15, 0.8),
            beside: pair(-0.5, 0.0, -0.1, 0.8),
            forehead: part(0.28, 0.12, 0.72, 0.26),
            mouth: part(0.35, 0.7, 0.65, 0.82),
            hair: part(0.1, -0.15, 0.9, 0.02),
            above: part(0.0, -0.45, 1.0, -0.1),
            below: part(-0.3, 1.15, 1.3, 1.6),
        }
    }
}

struct Tables {
    columns: f32,
    rows: f32,
    light: Sums,
    light_squared: Sums,
    red: Sums,
    yellow: Sums,
    skin: Sums,
    across: Sums,
    edges: Sums,
}

impl Tables {
    fn of(photo: &Photo) -> Self {
        Self {
            columns: photo.width() as f32,
            rows: photo.height() as f32,
            light: Sums::of(&photo.light),
            light_squared: Sums::of(&photo.light.map(|light| light * light)),
            red: Sums::of(&photo.red),
            yellow: Sums::of(&photo.yellow),
            skin: Sums::of(&photo.skin),
            across: Sums::of(&photo.across),
            edges: Sums::of(&photo.edges),
        }
    }

    fn face_at(&self, parts: &Parts, x: i32, y: i32) -> Option<Face> {
        let likeness = self.likeness(parts, x, y)?;
        let left = x as f32 / self.columns;
        let top = y as f32 / self.rows;
        let region =
            Region { left, top, right: left + parts.width / self.columns, bottom: top + parts.height / self.rows };
        let score = likeness + prior(parts.width, region);
        (score > SCORE_MIN).then_some(Face { region, score })
    }

    /// The weights come from a logistic regression on photos from small businesses' websites.
    fn likeness(&self, parts: &Parts, x: i32, y: i32) -> Option<f32> {
        let skin = |part| self.skin.mean(x, y, part);
        let light = |part| self.light.mean(x, y, part);
        let own_skin = skin(parts.middle);
        if own_skin <= SKIN_MIN {
            return None;
        }
        let contrast = (self.light_squared.mean(x, y, parts.middle) - light(parts.middle).powi(2)).max(0.0).sqrt();
        if contrast <= CONTRAST_MIN {
            return None;
        }
        let [skin_left, skin_right] = parts.beside.map(skin);
        let skin_only_here = 5.73 * own_skin
            - 1.37 * (skin_left + skin_right) / 2.0
            - 1.81 * skin(parts.above)
            - 1.68 * skin(parts.below);
        let so_far = skin_only_here + self.features(parts, x, y, contrast);
        (so_far > PROMISING).then(|| so_far + self.texture(parts, x, y, contrast) + 4.53 * self.set_off(parts, x, y))
    }

    /// Differences are measured in the patch's own contrast, so that they are the same for dark and light faces.
    fn features(&self, parts: &Parts, x: i32, y: i32, contrast: f32) -> f32 {
        let light = |part| self.light.mean(x, y, part) / contrast;
        let lighter = |one: f32, other: f32| (one - other).clamp(-1.5, 1.5);
        let [left_eye, right_eye] = parts.eyes.map(light);
        let [left_cheek, right_cheek] = parts.cheeks.map(light);
        let forehead = light(parts.forehead);
        1.55 * lighter(left_cheek, left_eye).min(lighter(right_cheek, right_eye))
            + 0.78 * lighter(forehead, (left_eye + right_eye) / 2.0)
            + 0.68 * lighter((left_cheek + right_cheek) / 2.0, light(parts.mouth))
            + 0.81 * lighter(forehead, light(parts.hair))
    }

    /// A face has fine features, a smooth forehead and an outline on both sides.
    fn texture(&self, parts: &Parts, x: i32, y: i32, contrast: f32) -> f32 {
        let edges = self.edges.mean(x, y, parts.middle) + 0.001;
        let [left, right] = parts.outlines.map(|part| self.across.mean(x, y, part));
        let unusual = (contrast / USUAL_CONTRAST).ln();
        1.18 * (edges / contrast * parts.width.sqrt()).ln()
            - 0.63 * (self.edges.mean(x, y, parts.forehead) / edges).min(2.0)
            + 0.90 * (left.min(right) / edges + 0.1).ln()
            + 1.49 * unusual
            - 1.59 * unusual * unusual
    }

    /// How much the patch differs from the more similar of its two sides.
    fn set_off(&self, parts: &Parts, x: i32, y: i32) -> f32 {
        let colour = |part| [&self.light, &self.red, &self.yellow].map(|table| table.mean(x, y, part));
        let own = colour(parts.middle);
        let difference = |part| own.iter().zip(colour(part)).map(|(own, other)| (own - other).abs()).sum::<f32>();
        parts.beside.map(difference).into_iter().fold(0.5, f32::min)
    }
}
