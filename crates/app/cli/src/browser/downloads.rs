//! What a command saves for the user follows its reply as a download, and no copy stays on this computer.
//!
//! The page never names a file: only a path that the engine has just written is read.

use std::fs::{self, File};
use std::io::{self, Seek as _};
use std::path::{Path, PathBuf};

use bytes::Bytes;
use contract::{ApiError, Code, Command as _};
use futures::stream::{self, StreamExt as _, TryStreamExt as _};
use http_body_util::{BodyExt as _, StreamBody};
use hyper::body::Frame;
use hyper::header::{CONTENT_LENGTH, CONTENT_TYPE, HeaderValue};
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use serde_json::Value;
use tokio::io::AsyncReadExt as _;
use zip::write::SimpleFileOptions;
use zip::{CompressionMethod, ZipWriter};

use super::Response;

const CHUNK: usize = 256 * 1024;
/// ZIP needs its 64-bit form from 4 GiB on.
const LARGE_FILE: u64 = 0xF000_0000;

/// The field of a command's reply that names what it saved.
pub fn field_of(command: &str) -> Option<&'static str> {
    match command {
        contract::program::ExportAll::NAME
        | contract::vault::SaveRecoveryKey::NAME
        | contract::claude_bundle::SaveClaudeBundle::NAME
        | contract::export::ExportPosts::NAME
        | contract::client_reviews::ExportReview::NAME
        | contract::reports::ExportReport::NAME
        | contract::automations::ExportAutomation::NAME
        | contract::attachments::ExportAttachment::NAME
        | contract::privacy::ExportMyData::NAME
        | contract::privacy::ExportOrganisation::NAME
        | contract::guests::ExportAudit::NAME => Some("path"),
        contract::publishing::SaveImages::NAME
        | contract::phone_page::SaveWeek::NAME
        | contract::phone_page::SavePostFiles::NAME => Some("folder"),
        _ => None,
    }
}

/// The reply, with the download's name in place of the path, and then the file's bytes. Blocks.
pub fn attach(reply: &str, field: &str, documents: &Path) -> Result<Response, ApiError> {
    let mut reply: Value = serde_json::from_str(reply).unwrap_or_default();
    let path = reply.get_mut(field).ok_or_else(|| ApiError::new(Code::Internal, "The reply names no file."))?;
    let saved = PathBuf::from(path.as_str().unwrap_or_default());
    let failed = |error: io::Error| {
        let sentence = format!("The download couldn't be prepared. Sendoff saved it as {}.", saved.display());
        ApiError::new(Code::Storage, sentence).with_detail(error.to_string())
    };
    let (name, file, size) = take(&saved, documents).map_err(failed)?;
    let encoded = HeaderValue::try_from(utf8_percent_encode(&name, NON_ALPHANUMERIC).to_string());
    let encoded = encoded.map_err(|error| failed(io::Error::other(error)))?;
    *path = name.into();

    let reply = Bytes::from(reply.to_string());
    let reply_size = reply.len() as u64;
    let chunks = stream::try_unfold(tokio::fs::File::from_std(file), |mut file| async move {
        let mut chunk = Vec::with_capacity(CHUNK);
        let read = file.read_buf(&mut chunk).await?;
        io::Result::Ok((read > 0).then(|| (Bytes::from(chunk), file)))
    });
    let body = StreamBody::new(stream::iter([Ok(reply)]).chain(chunks).map_ok(Frame::data));
    let mut response = Response::new(body.boxed_unsync());
    let headers = response.headers_mut();
    headers.insert(CONTENT_TYPE, HeaderValue::from_static("application/octet-stream"));
    headers.insert(CONTENT_LENGTH, (reply_size + size).into());
    headers.insert("sendoff-reply-length", reply_size.into());
    headers.insert("sendoff-download", encoded);
    Ok(response)
}

/// Opens what was saved and removes it. An export's own folder becomes a ZIP file, unless it holds only one file.
fn take(saved: &Path, documents: &Path) -> io::Result<(String, File, u64)> {
    let is_export = |folder: &&Path| {
        folder.parent() == Some(documents) && name_of(folder).starts_with("sendoff-") && folder.is_dir()
    };
    let folder = saved.ancestors().take(2).find(is_export);
    let files = folder.map_or_else(|| Ok(vec![saved.to_owned()]), files_in)?;
    let (name, file) = match (files.as_slice(), folder) {
        ([only], _) => (name_of(only), File::open(only)?),
        (_, Some(folder)) => (format!("{}.zip", name_of(folder)), archive(folder, &files, documents)?),
        (_, None) => return Err(io::ErrorKind::NotFound.into()),
    };
    let size = file.metadata()?.len();
    // an open file stays readable
    if let Err(error) = folder.map_or_else(|| fs::remove_file(saved), fs::remove_dir_all) {
        tracing::warn!(error.message = %error, "a copy of a download stays on this computer");
    }
    Ok((name, file, size))
}

fn name_of(path: &Path) -> String {
    path.file_name().unwrap_or_default().to_string_lossy().into_owned()
}

fn files_in(folder: &Path) -> io::Result<Vec<PathBuf>> {
    let mut files = Vec::new();
    for entry in fs::read_dir(folder)? {
        let entry = entry?;
        if entry.file_type()?.is_dir() {
            files.extend(files_in(&entry.path())?);
        } else {
            files.push(entry.path());
        }
    }
    files.sort();
    Ok(files)
}

/// Written to a nameless file in `scratch`, because videos may not fit into memory. They wouldn't shrink, so nothing is compressed.
fn archive(folder: &Path, files: &[PathBuf], scratch: &Path) -> io::Result<File> {
    let mut archive = ZipWriter::new(tempfile::tempfile_in(scratch)?);
    for path in files {
        let mut file = File::open(path)?;
        let is_large = file.metadata()?.len() > LARGE_FILE;
        let options = SimpleFileOptions::default().compression_method(CompressionMethod::Stored).large_file(is_large);
        archive.start_file_from_path(path.strip_prefix(folder).map_err(io::Error::other)?, options)?;
        io::copy(&mut file, &mut archive)?;
    }
    let mut file = archive.finish()?;
    file.rewind()?;
    Ok(file)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_export_is_a_download() {
        for row in contract::TABLE.iter().filter(|row| row.name.starts_with("export_")) {
            assert!(field_of(row.name).is_some(), "{} would leave its file on the server", row.name);
        }
    }

    #[test]
    fn a_file_among_others_is_taken_alone() {
        let root = tempfile::tempdir().unwrap();
        let documents = root.path().join("sendoff-documents");
        fs::create_dir(&documents).unwrap();
        for name in ["sendoff-audit.csv", "notes.txt"] {
            fs::write(documents.join(name), name).unwrap();
        }
        let (name, file, size) = take(&documents.join("sendoff-audit.csv"), &documents).unwrap();
        assert_eq!((io::read_to_string(file).unwrap(), size), (name, 17));
        assert_eq!(files_in(root.path()).unwrap(), [documents.join("notes.txt")]);
    }
}
