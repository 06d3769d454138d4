//! Moves and zooms a photo in its frame. The frame always stays filled.

use contract::looks::PhotoPlace;
use domain::looks::Framing;

/// The photo's width or height, in the unit of a framing.
const WHOLE: f64 = Framing::POSITION_MAX as f64;

/// The framing that shows what was drawn.
pub fn of(place: &PhotoPlace) -> Framing {
    let [left, top, right, bottom] = place.shown;
    let zoom = place.zoom.clamp(Framing::ZOOM_MIN, Framing::ZOOM_MAX);
    Framing { zoom, x: left.midpoint(right), y: top.midpoint(bottom) }
}

/// Whether the framing shows another part than was drawn, beyond rounding.
pub fn differs(place: &PhotoPlace, framing: Framing) -> bool {
    let drawn = of(place);
    drawn.zoom.abs_diff(framing.zoom).max(drawn.x.abs_diff(framing.x)).max(drawn.y.abs_diff(framing.y)) > 1
}

/// The photo after it was dragged right and down by these fractions of its frame.
pub fn moved(place: &PhotoPlace, from: Framing, [right, down]: [f64; 2]) -> Framing {
    let [width, height] = shown_size(place, from.zoom);
    let x = centre(f64::from(from.x) - right * width, width);
    let y = centre(f64::from(from.y) - down * height, height);
    Framing { x, y, ..from }
}

pub fn zoomed(place: &PhotoPlace, from: Framing, zoom: u16) -> Framing {
    let zoom = zoom.clamp(Framing::ZOOM_MIN, Framing::ZOOM_MAX);
    moved(place, Framing { zoom, ..from }, [0.0, 0.0])
}

/// The whole photo's left, top, width and height, as fractions of its frame.
pub fn photo_box(place: &PhotoPlace, framing: Framing) -> [f64; 4] {
    let [width, height] = shown_size(place, framing.zoom);
    [0.5 - f64::from(framing.x) / width, 0.5 - f64::from(framing.y) / height, WHOLE / width, WHOLE / height]
}

/// The frame's left, top, width and height, as fractions of the card.
pub fn frame_box(place: &PhotoPlace) -> [f64; 4] {
    let [left, top, right, bottom] = place.frame.map(|edge| f64::from(edge) / WHOLE);
    [left, top, right - left, bottom - top]
}

/// The width and height of the part that the frame shows at this zoom.
fn shown_size(place: &PhotoPlace, zoom: u16) -> [f64; 2] {
    let [left, top, right, bottom] = place.shown.map(f64::from);
    let scale = f64::from(place.zoom) / f64::from(zoom);
    [right - left, bottom - top].map(|length| (length * scale).clamp(1.0, WHOLE))
}

/// The nearest centre at which a part of this length stays inside the photo.
fn centre(wanted: f64, length: f64) -> u16 {
    wanted.clamp(length / 2.0, WHOLE - length / 2.0).round() as u16
}

#[cfg(test)]
mod tests {
    use domain::looks::Layout;

    use super::*;

    /// The middle half of a wide photo, in the card's upper half.
    const PLACE: PhotoPlace =
        PhotoPlace { layout: Layout::Split, frame: [0, 0, 1_000, 500], shown: [250, 0, 750, 1_000], zoom: 100 };

    #[test]
    fn the_photo_follows_the_pointer_and_stops_at_its_edges() {
        assert_eq!(moved(&PLACE, of(&PLACE), [0.2, 0.2]), Framing { zoom: 100, x: 400, y: 500 });
        assert_eq!(moved(&PLACE, of(&PLACE), [-9.0, 0.0]).x, 750);
        assert!(differs(&PLACE, moved(&PLACE, of(&PLACE), [0.2, 0.0])));
        assert!(!differs(&PLACE, moved(&PLACE, of(&PLACE), [0.0, 0.2])), "it already shows its whole height");
    }

    #[test]
    fn a_zoomed_photo_moves_further_and_zooming_out_brings_it_back_inside() {
        let corner = moved(&PLACE, zoomed(&PLACE, of(&PLACE), 200), [9.0, 9.0]);
        assert_eq!(corner, Framing { zoom: 200, x: 125, y: 250 });
        assert_eq!(photo_box(&PLACE, corner), [0.0, 0.0, 4.0, 2.0]);
        assert_eq!(zoomed(&PLACE, corner, 0), Framing { zoom: 100, x: 250, y: 500 });
        assert_eq!(zoomed(&PLACE, corner, 900).zoom, Framing::ZOOM_MAX);
    }
}
