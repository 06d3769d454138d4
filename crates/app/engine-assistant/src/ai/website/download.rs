//! Downloads the logo and the photos of an accepted proposal.

use contract::ApiError;
use contract::website::PersonaProposal;
use domain::document::brand::Brand;
use domain::document::website::WebsitePhoto;
use domain::media::{Media, named_for};
use engine_core::blocking::blocking;
use engine_core::dispatch::Call;
use engine_media::images;
use futures::FutureExt as _;
use url::Url;

use super::fetch::{Visit, Wanted, together};
use super::pictures;

/// Images that are on the disk, but not in the library yet.
#[derive(Debug, Default)]
pub(super) struct Files {
    pub logo: Option<Media>,
    pub photos: Vec<(Media, WebsitePhoto)>,
    pub missing: Vec<String>,
}

pub(super) async fn download(call: &Call, proposal: &PersonaProposal) -> Result<Files, ApiError> {
    let visit = Visit::new(&call.engine, Url::parse(&proposal.url).ok().as_ref()).ok();
    let urls = proposal.logo.iter().chain(proposal.photos.iter().map(|photo| &photo.url));
    let downloads = urls.map(|url| store(call, visit.as_ref(), url).boxed()).collect();
    let mut stored = together(downloads).await.into_iter().collect::<Result<Vec<_>, _>>()?.into_iter();
    let mut files = Files::default();
    if let Some(url) = &proposal.logo {
        files.logo =
            stored.next().flatten().filter(Brand::fits).map(|logo| Media { alt: proposal.name.clone(), ..logo });
        files.missing.extend(files.logo.is_none().then(|| url.clone()));
    }
    for (photo, media) in proposal.photos.iter().zip(stored) {
        match media {
            Some(media) => {
                let place = WebsitePhoto { media: media.id, page: photo.page.clone(), context: photo.context.clone() };
                files.photos.push((Media { alt: photo.alt.trim().to_owned(), ..media }, place));
            }
            None => files.missing.push(photo.url.clone()),
        }
    }
    Ok(files)
}

/// `None` if it can't be loaded. Only the disk's failure is an error.
async fn store(call: &Call, visit: Option<&Visit<'_>>, url: &str) -> Result<Option<Media>, ApiError> {
    let file = match (visit, website::links::resolve(url, None)) {
        (Some(visit), Some(url)) => visit.get(&url, Wanted::IMAGE).await.ok(),
        _ => pictures::embedded(url),
    };
    let Some(file) = file else { return Ok(None) };
    let Some(taken) = pictures::decode(call, file).await else { return Ok(None) };
    let folder = call.engine.content_folder();
    let media = blocking(move || images::store(&folder, &taken).map(|()| taken.media)).await??;
    Ok(Some(Media { name: named_for(&media.name, media.kind), ..media }))
}
