//! A PDF with one image on each page.

use krilla::Document;
use krilla::geom::{Size, Transform};
use krilla::image::Image;
use krilla::metadata::Metadata;
use krilla::page::PageSettings;

use crate::Error;

/// Every page has the size of the first image, because LinkedIn requires pages of one size. The other images are centred
/// on theirs and never cropped.
///
/// # Errors
/// An image isn't a valid JPEG, PNG, GIF or WebP.
pub fn slides(title: &str, images: Vec<Vec<u8>>) -> Result<Vec<u8>, Error> {
    let (mut document, mut paper) = (Document::new(), None);
    document.set_metadata(Metadata::new().title(title.to_owned()));
    for bytes in images {
        let decode = match bytes.first() {
            Some(0xff) => Image::from_jpeg,
            Some(b'G') => Image::from_gif,
            Some(b'R') => Image::from_webp,
            _ => Image::from_png,
        };
        let image = decode(bytes.into(), true).map_err(Error::Pdf)?;
        let points = |pixels: u32| f32::from(u16::try_from(pixels).unwrap_or(u16::MAX));
        let (width, height) = (points(image.size().0), points(image.size().1));
        let (page_width, page_height) = *paper.get_or_insert((width, height));
        let scale = (page_width / width).min(page_height / height);
        let size = Size::from_wh(width * scale, height * scale).ok_or_else(|| Error::Pdf("empty image".to_owned()))?;
        let mut page = document.start_page_with(PageSettings::from_wh(page_width, page_height).unwrap_or_default());
        let mut surface = page.surface();
        surface.push_transform(&Transform::from_translate(
            (page_width - size.width()) / 2.0,
            (page_height - size.height()) / 2.0,
        ));
        surface.draw_image(image, size);
        surface.pop();
        surface.finish();
        page.finish();
    }
    document.finish().map_err(|error| Error::Pdf(format!("{error:?}")))
}
