//! Keeps a carousel's slides from being nearly empty.

use domain::id::MediaId;
use domain::image_cards::Slide;

/// Characters from which one line is enough for a slide.
const LINE_MIN: usize = 60;
/// What a list's card holds.
const ITEMS_MAX: usize = 5;

fn words(point: &Slide) -> Vec<&str> {
    let texts = ["headline", "text"].into_iter().filter_map(|id| point.fields.get(id));
    texts.map(String::as_str).filter(|text| !text.is_empty()).collect()
}

fn is_only_heading(point: &Slide) -> bool {
    matches!(words(point).as_slice(), [only] if only.chars().count() < LINE_MIN)
}

fn is_nearly_empty(point: &Slide) -> bool {
    point.photo.is_none() && is_only_heading(point)
}

/// Gives the points after the cover a photo from `borrow`. Mere headings that get none become a list, or share a slide.
pub(super) fn fill(slides: &mut Vec<Slide>, mut borrow: impl FnMut() -> Option<MediaId>) {
    let mut points = slides.split_off(slides.len().min(1));
    let could_be_list = points.len() <= ITEMS_MAX && points.iter().all(is_nearly_empty);
    let mut lacking: Vec<&mut Slide> = points.iter_mut().filter(|point| point.photo.is_none()).collect();
    lacking.sort_by_key(|point| !is_only_heading(point));
    for point in lacking {
        point.photo = borrow();
    }
    match slides.first_mut() {
        Some(cover) if could_be_list && points.iter().any(is_nearly_empty) => {
            let items: Vec<&str> = points.iter().flat_map(words).collect();
            "list".clone_into(&mut cover.template);
            cover.fields.remove("text");
            cover.fields.insert("items".to_owned(), items.join("\n"));
        }
        _ => slides.extend(merged(points)),
    }
}

fn merged(points: Vec<Slide>) -> Vec<Slide> {
    let mut kept: Vec<Slide> = Vec::new();
    for point in points {
        match kept.last_mut().filter(|last| is_nearly_empty(last) || is_nearly_empty(&point)) {
            Some(last) => {
                let text = last.fields.entry("text".to_owned()).or_default();
                *text = format!("{text}\n{}", words(&point).join("\n")).trim().to_owned();
                last.photo = last.photo.or(point.photo);
            }
            None => kept.push(point),
        }
    }
    kept
}
