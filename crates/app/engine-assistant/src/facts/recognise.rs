//! Text recognition for scans and photos, by the user's own Tesseract (ADR 191). Pictures go through pipes, never to the disk.

use std::path::{Path, PathBuf};
use std::process::Stdio;
use std::time::Duration;

use contract::ApiError;
use engine_core::engine::Engine;
use facts::read::{self, Contents, Scan};
use tokio::io::AsyncWriteExt as _;
use tokio::process::Command;
use tokio::time::{Instant, timeout_at};

use super::blocking;

const PAGES_MAX: usize = 10;
/// For all pages of a file.
const TIME_MAX: Duration = Duration::from_secs(180);
/// Letters that recognition must add to a page. A cover's logo isn't worth a warning.
const GAIN_MIN: usize = 20;
/// Pixels of a page's longer side: about 250 dpi on A4.
const PAGE_SIDE: &str = "3000";
/// Tesseract's names for the interface's languages other than English.
const LANGUAGES: [(&str, &str); 4] = [("de", "deu"), ("es", "spa"), ("fr", "fra"), ("pt", "por")];

pub(super) struct Recogniser {
    tesseract: PathBuf,
    languages: String,
    /// Poppler's `pdftoppm`, which draws any page. Without it, only a page that is one JPEG picture can be read.
    renderer: Option<PathBuf>,
    deadline: Instant,
}

impl Recogniser {
    /// `None` if Tesseract isn't installed.
    pub async fn find(engine: &Engine) -> Option<Self> {
        let (tesseract, deadline) = (engine.ports.programs.find("tesseract")?, Instant::now() + TIME_MAX);
        let listed = String::from_utf8(run(&tesseract, &["--list-langs"], &[], deadline).await?).ok()?;
        let installed: Vec<&str> = listed.lines().skip(1).map(str::trim).filter(|name| *name != "osd").collect();
        let code = engine.texts().language.code();
        let own = LANGUAGES.into_iter().find(|(ours, _)| code.starts_with(ours)).map_or("eng", |(_, name)| name);
        // someone who installed one or two languages wants them, but each makes Tesseract slower
        let mut languages = installed.clone();
        languages.retain(|name| installed.len() <= 3 || [own, "eng"].contains(name));
        languages.sort_by_key(|name| *name != own);
        let renderer = engine.ports.programs.find("pdftoppm");
        Some(Self { tesseract, languages: languages.join("+"), renderer, deadline })
    }

    /// `picture` must be a PNG or JPEG file that we or Poppler wrote: Tesseract takes other input for a list of files and URLs.
    pub async fn picture(&self, picture: &[u8]) -> Option<String> {
        let arguments = ["stdin", "stdout", "-l", &self.languages, "--psm", "3", "-c", "tessedit_create_tsv=1"];
        let words = run(&self.tesseract, &arguments, picture, self.deadline).await?;
        Some(read::recognised(&String::from_utf8_lossy(&words)))
    }

    /// Reads the scanned pages, and leaves those in `contents.scans` that it couldn't. Returns whether it found text.
    pub async fn scans(&self, pdf: &[u8], contents: &mut Contents) -> Result<bool, ApiError> {
        let mut found = false;
        for (count, mut scan) in std::mem::take(&mut contents.scans).into_iter().enumerate() {
            let picture = if count < PAGES_MAX { self.draw(pdf, &mut scan).await? } else { None };
            let text = match picture {
                Some(picture) => self.picture(&picture).await,
                None => None,
            };
            match text.zip(contents.pages.get_mut(scan.page)) {
                Some((text, page)) if read::letters(&text) > read::letters(page) + GAIN_MIN => {
                    (*page, found) = (text, true)
                }
                Some((_, page)) if read::letters(page) == 0 => page.clear(),
                Some(_) => {}
                None => contents.scans.push(scan),
            }
        }
        Ok(found)
    }

    async fn draw(&self, pdf: &[u8], scan: &mut Scan) -> Result<Option<Vec<u8>>, ApiError> {
        let Some(renderer) = &self.renderer else {
            let jpeg = scan.jpeg.take();
            return blocking(move || Some(imaging::take(&jpeg?, false).ok()?.bytes)).await;
        };
        let page = (scan.page + 1).to_string();
        let arguments =
            ["-f", &page, "-l", &page, "-scale-to", PAGE_SIDE, "-gray", "-jpeg", "-jpegopt", "quality=95", "-"];
        Ok(run(renderer, &arguments, pdf, self.deadline).await.filter(|jpeg| jpeg.starts_with(b"\xFF\xD8")))
    }
}

/// The program's output. `None` if it fails or takes too long.
async fn run(program: &Path, arguments: &[&str], input: &[u8], deadline: Instant) -> Option<Vec<u8>> {
    let mut command = Command::from(subprocess::command(program));
    command.args(arguments).stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::null()).kill_on_drop(true);
    // Tesseract's threads wait for each other on a busy computer
    command.env("OMP_THREAD_LIMIT", "1");
    // CREATE_NO_WINDOW
    #[cfg(windows)]
    command.creation_flags(0x0800_0000);
    let mut child = command.spawn().ok()?;
    subprocess::end_with_parent(child.id());
    let mut stdin = child.stdin.take()?;
    let write = async move { stdin.write_all(input).await };
    let (_, output) = timeout_at(deadline, futures::future::join(write, child.wait_with_output())).await.ok()?;
    output.ok().filter(|output| output.status.success()).map(|output| output.stdout)
}
