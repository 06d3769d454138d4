//! Seeded pictures whose subject is known.

use subject::{Region, Subject};

pub type Colour = [u8; 3];

pub struct Drawing {
    width: u32,
    height: u32,
    pixels: Vec<Colour>,
    random: fastrand::Rng,
}

impl Drawing {
    pub fn plain(width: u32, height: u32, ground: Colour, seed: u64) -> Self {
        Self { width, height, pixels: vec![ground; (width * height) as usize], random: fastrand::Rng::with_seed(seed) }
    }

    /// A bluish wall with uneven tiles.
    pub fn room(width: u32, height: u32, seed: u64) -> Self {
        let mut drawing = Self::plain(width, height, [0; 3], seed);
        for top in (0..height).step_by(9) {
            for left in (0..width).step_by(9) {
                let shade = drawing.random.u8(140..170);
                drawing.block(left as f32, top as f32, 9.0, 9.0, [shade, shade + 15, shade + 30]);
            }
        }
        drawing
    }

    fn paint(&mut self, colour: Colour, is_inside: impl Fn(f32, f32) -> bool) {
        for (index, pixel) in (0..).zip(&mut self.pixels) {
            if is_inside((index % self.width) as f32, (index / self.width) as f32) {
                *pixel = colour;
            }
        }
    }

    fn region(&self, left: f32, top: f32, right: f32, bottom: f32) -> Region {
        let width = self.width as f32;
        let height = self.height as f32;
        Region { left: left / width, top: top / height, right: right / width, bottom: bottom / height }
    }

    pub fn block(&mut self, left: f32, top: f32, width: f32, height: f32, colour: Colour) -> Region {
        for y in top as u32..((top + height) as u32).min(self.height) {
            for x in left as u32..((left + width) as u32).min(self.width) {
                if let Some(pixel) = self.pixels.get_mut((y * self.width + x) as usize) {
                    *pixel = colour;
                }
            }
        }
        self.region(left, top, left + width, top + height)
    }

    pub fn oval(&mut self, x: f32, y: f32, across: f32, down: f32, colour: Colour) -> Region {
        self.paint(colour, |at_x, at_y| ((at_x - x) / across).hypot((at_y - y) / down) <= 1.0);
        self.region(x - across, y - down, x + across, y + down)
    }

    /// A person whose face has its middle here, and whose body reaches the lower edge. Returns the head with its hair.
    pub fn person(&mut self, x: f32, y: f32, width: f32, skin: Colour) -> Region {
        let shaded = |share: f32| skin.map(|shade| (f32::from(shade) * share) as u8);
        self.block(x - width, y + 0.8 * width, 2.0 * width, self.height as f32, [40, 70, 130]);
        let hair = self.oval(x, y - 0.2 * width, 0.6 * width, 0.75 * width, [20, 18, 18]);
        let face = self.oval(x, y, 0.5 * width, 0.68 * width, skin);
        for side in [-0.22, 0.22] {
            self.oval(x + side * width, y - 0.13 * width, 0.12 * width, 0.06 * width, shaded(0.35));
        }
        self.oval(x, y + 0.34 * width, 0.18 * width, 0.05 * width, shaded(0.55));
        Region { bottom: face.bottom, ..hair }
    }

    /// A green bowl of berries.
    pub fn bowl(&mut self, x: f32, y: f32, radius: f32) -> Region {
        let bowl = self.oval(x, y, radius, radius, [20, 90, 80]);
        for _ in 0..30 {
            let across = (self.random.f32() - 0.5) * 1.2 * radius;
            let down = (self.random.f32() - 0.5) * 1.2 * radius;
            self.oval(x + across, y + down, 2.5, 2.5, [200, 20, 90]);
        }
        bowl
    }

    /// Letters like E, F and L, 14 pixels tall.
    pub fn line_of_text(&mut self, left: f32, top: f32, letters: u8) {
        for letter in 0..letters {
            let left = left + 11.0 * f32::from(letter);
            self.block(left, top, 2.0, 14.0, [0; 3]);
            let missing = self.random.u8(0..4);
            for bar in (0..3).filter(|bar| *bar != missing) {
                self.block(left, top + 6.0 * f32::from(bar), 8.0, 2.0, [0; 3]);
            }
        }
    }

    pub fn subject(&self) -> Subject {
        Subject::find(self.pixels.as_flattened(), self.width, self.height)
    }
}
