//! The website of an invented roastery. Its photos are the sample's illustrations.

use std::path::Path;

use anyhow::Result;
use testkit::sites::Site;

const PAGES: [(&str, &str); 3] = [
    ("/", include_str!("roastery/index.html")),
    ("/coffee/", include_str!("roastery/coffee.html")),
    ("/classes/", include_str!("roastery/classes.html")),
];
/// From the repository's root.
const IMAGES: &str = "crates/app/engine-sample/src/business/images";

pub fn site() -> Result<Site> {
    let site = Site::empty();
    for (path, page) in PAGES {
        site.put(path, 200, page);
    }
    for file in Path::new(IMAGES).read_dir()? {
        let file = file?;
        site.put(&format!("/{}", file.file_name().display()), 200, std::fs::read(file.path())?);
    }
    Ok(site)
}
