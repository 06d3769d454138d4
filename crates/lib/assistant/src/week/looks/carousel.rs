//! Keeps a carousel's slides from being nearly empty.

use domain::image_cards::Slide;

/// Characters from which one line is enough for a slide.
const LINE_MIN: usize = 60;
/// What a list's card holds.
const ITEMS_MAX: usize = 5;

fn words(point: &Slide) -> Vec<&str> {
    let texts = ["headline", "text"].into_iter().filter_map(|id| point.fields.get(id));
    texts.map(String::as_str).filter(|text| !text.is_empty()).collect()
}

fn is_nearly_empty(point: &Slide) -> bool {
    point.photo.is_none() && matches!(words(point).as_slice(), [only] if only.chars().count() < LINE_MIN)
}

/// Mere headings without a photo become a list, or share a slide. A cover without a photo shows the last point's.
pub(super) fn filled(mut slides: Vec<Slide>) -> Vec<Slide> {
    let points = slides.split_off(slides.len().min(1));
    if let Some(cover) = slides.first_mut() {
        cover.photo = cover.photo.or_else(|| points.iter().rev().find_map(|point| point.photo));
    }
    let is_list = (1..=ITEMS_MAX).contains(&points.len()) && points.iter().all(is_nearly_empty);
    match slides.first_mut() {
        Some(cover) if is_list => {
            let items: Vec<&str> = points.iter().flat_map(words).collect();
            "list".clone_into(&mut cover.template);
            cover.fields.remove("text");
            cover.fields.insert("items".to_owned(), items.join("\n"));
        }
        _ => slides.extend(merged(points)),
    }
    slides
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
