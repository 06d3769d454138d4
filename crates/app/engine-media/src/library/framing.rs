//! Automatic crops: they keep the photo's subject, or else the whole photo is padded.

use contract::ApiError;
use contract::library::{FitImage, ImageFitted};
use contract::looks::FitPhoto;
use contract::posts::ImageSize;
use domain::media::{Crop, Fit, MadeFrom, Media, Rect, Size};
use domain::text::fit::shape;
use engine_core::blocking::blocking;
use engine_core::dispatch::{Call, handler};
use engine_core::errors::internal;
use subject::Subject;

use super::{add_copy, gone, known, store_copy};
use crate::images;

/// Shapes that differ by at most one part in this many count as the same: such a crop takes nothing that anyone would miss.
const SAME_SHAPE: u32 = 50;

#[handler]
async fn fit_photo(call: &Call, command: FitPhoto) -> Result<ImageFitted, ApiError> {
    let FitPhoto { media, fit, subject: mark } = command;
    let photo = known(call, media).await?;
    let is_still = photo.frames <= 1 && !photo.kind.is_video() && !photo.kind.is_attachment();
    let size = fit.crop.map_or(photo.size(), |crop| crop.rect(photo.size()).size);
    if !is_still || !fit.is_valid() || same_shape(size, photo.size()) {
        return call.run(FitImage { media, fit }).await;
    }
    let found = subject_of(call, &photo).await?;
    let marked = mark.and_then(|mark| mark.within(media)).map(|mark| found.marked(mark.into()));
    match marked.unwrap_or(found).window(size.width as f32 / size.height as f32) {
        Some(window) => {
            let crop = Crop::of(largest_at(window, size, photo.size()), photo.size());
            call.run(FitImage { media, fit: Fit { crop: Some(crop), ..fit } }).await
        }
        None => {
            let canvas = fit.size.map_or(size, |most| size.within(most));
            let fit = Fit { crop: None, size: Some(canvas), ..fit };
            // it is made from `photo` itself, even if that is a crop, because one `Fit` can't both crop and pad
            let made = MadeFrom { media: photo.id, fit };
            let copy = store_copy(call, photo, fit, images::pad).await?;
            add_copy(call, made.media, copy, made).await
        }
    }
}

fn same_shape(one: Size, other: Size) -> bool {
    shape(one).abs_diff(shape(other)) <= shape(one) / SAME_SHAPE
}

/// Whether `copy` shows all of an image of the size `original` with bars. Its `made_from` then names no crop, and the size with the bars.
pub(super) fn is_padded(copy: &Media, original: Size) -> bool {
    let is_uncropped = copy.made_from.is_some_and(|made| made.fit.crop.is_none() && made.fit.size.is_some());
    is_uncropped && !same_shape(copy.size(), original)
}

async fn subject_of(call: &Call, photo: &Media) -> Result<Subject, ApiError> {
    let _place = call.host.image_places().acquire().await.map_err(|error| internal(&error))?;
    let folder = call.engine.content_folder();
    let id = photo.id;
    let finding = blocking(move || {
        let bytes = images::load(&folder, id, ImageSize::Full)?.ok_or_else(gone)?;
        let small = imaging::looks::pixels(&bytes, subject::SIDE).map_err(images::refusal)?;
        Ok::<_, ApiError>(Subject::find(&small.rgb, small.width, small.height))
    });
    finding.await?
}

/// The largest rectangle of the shape of `wanted`, at the window's place. It is computed in whole pixels, because a network
/// refuses a shape that is one pixel off.
fn largest_at(window: subject::Region, wanted: Size, whole: Size) -> Rect {
    let scaled = |length: u32, to: u32, from: u32| u64::from(length) * u64::from(to) / u64::from(from.max(1));
    let at_most = |length: u64, most: u32| u32::try_from(length).unwrap_or(most).min(most).max(1);
    let size = if shape(wanted) > shape(whole) {
        Size::new(whole.width, at_most(scaled(wanted.height, whole.width, wanted.width), whole.height))
    } else {
        Size::new(at_most(scaled(wanted.width, whole.height, wanted.height), whole.width), whole.height)
    };
    let start =
        |fraction: f32, length: u32, of: u32| ((fraction * of as f32).round() as u32).min(of.saturating_sub(length));
    Rect { left: start(window.left, size.width, whole.width), top: start(window.top, size.height, whole.height), size }
}
