//! The system's "Save as" dialog. Only the engine opens it, so a page never names a path to write to.

use std::path::{Path, PathBuf};
use std::sync::Arc;

use engine::ports::Opener;
use tauri::{AppHandle, Manager as _};
use tauri_plugin_dialog::DialogExt as _;

/// The system's opener, with a file dialog.
#[derive(Debug)]
pub struct WithDialog {
    pub app: AppHandle,
    pub system: Arc<dyn Opener>,
}

impl Opener for WithDialog {
    fn open(&self, url: &str) -> Result<(), String> {
        self.system.open(url)
    }

    fn open_file(&self, path: &Path) -> Result<(), String> {
        self.system.open_file(path)
    }

    fn ask_for_folder(&self) -> Result<Option<PathBuf>, String> {
        let mut dialog = self.app.dialog().file();
        if let Some(window) = self.app.webview_windows().values().next() {
            dialog = dialog.set_parent(window);
        }
        dialog.blocking_pick_folder().map(|chosen| chosen.into_path().map_err(|error| error.to_string())).transpose()
    }

    fn ask_where_to_save(&self, name: &str) -> Result<Option<PathBuf>, String> {
        let mut dialog = self.app.dialog().file().set_file_name(name);
        if let Some((_, extension)) = name.rsplit_once('.') {
            dialog = dialog.add_filter(extension.to_uppercase(), &[extension]);
        }
        if let Ok(folder) = self.app.path().document_dir().or_else(|_| self.app.path().home_dir()) {
            dialog = dialog.set_directory(folder);
        }
        if let Some(window) = self.app.webview_windows().values().next() {
            dialog = dialog.set_parent(window);
        }
        dialog.blocking_save_file().map(|chosen| chosen.into_path().map_err(|error| error.to_string())).transpose()
    }
}
