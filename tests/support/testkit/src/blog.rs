//! A blog with an RSS feed, on a web server that isn't ours.

use std::time::{Duration, SystemTime};

use jiff::SignedDuration;
use tempfile::TempDir;

use crate::process::Process;
use crate::servers::{port_of, site};

#[derive(Debug)]
pub struct Blog {
    origin: String,
    items: Vec<String>,
    writes: u64,
    folder: TempDir,
    _server: Process,
}

impl Blog {
    /// `None` where the counterparts aren't installed.
    ///
    /// # Panics
    /// The server doesn't start.
    pub fn start() -> Option<Self> {
        let folder = TempDir::new().expect("a folder");
        let (server, origin) = site(folder.path())?;
        let mut blog = Self { origin, items: Vec::new(), writes: 0, folder, _server: server };
        blog.publish();
        Some(blog)
    }

    pub fn url(&self) -> String {
        format!("{}/feed.xml", self.origin)
    }

    /// The entry for the setting `private_servers`.
    pub fn exception(&self) -> String {
        format!("127.0.0.1/32:{}", port_of(&self.origin))
    }

    /// Adds an article at `https://blog.example.com/{slug}` that is so many hours old.
    pub fn add(&mut self, slug: &str, title: &str, text: &str, hours_old: i64) {
        let at = crate::scripted::now() - SignedDuration::from_hours(hours_old);
        self.items.insert(0, format!(
            "<item><guid isPermaLink=\"false\">{slug}</guid><title>{title}</title><link>https://blog.example.com/{slug}</link>\
             <description>{text}</description><pubDate>{}</pubDate></item>",
            at.strftime("%a, %d %b %Y %H:%M:%S GMT")
        ));
        self.publish();
    }

    /// Replaces a text in every article.
    pub fn edit(&mut self, old: &str, new: &str) {
        self.items.iter_mut().for_each(|item| *item = item.replace(old, new));
        self.publish();
    }

    /// Serves the feed.
    pub fn publish(&mut self) {
        let items = self.items.concat();
        self.serve(&format!(
            "<?xml version=\"1.0\"?><rss version=\"2.0\"><channel><title>Blog</title>{items}</channel></rss>"
        ));
    }

    /// Serves anything in place of the feed.
    ///
    /// # Panics
    /// The file can't be written.
    pub fn serve(&mut self, body: &str) {
        let next = self.folder.path().join("next");
        std::fs::write(&next, body).expect("a file");
        // the server compares whole seconds, so each version gets its own
        self.writes += 1;
        let modified = SystemTime::UNIX_EPOCH + Duration::from_secs(1_700_000_000 + self.writes);
        std::fs::File::open(&next).and_then(|file| file.set_modified(modified)).expect("a time");
        std::fs::rename(next, self.folder.path().join("feed.xml")).expect("a rename");
    }
}
