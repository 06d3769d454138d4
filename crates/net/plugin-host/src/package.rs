//! The package file: a ZIP archive of the manifest and the module.

use std::io::{Cursor, Read, Write};

use zip::result::ZipResult;
use zip::write::SimpleFileOptions;
use zip::{DateTime, System, ZipArchive, ZipWriter};

use crate::limits::{MANIFEST_BYTES, PACKAGE_BYTES};
use crate::{Manifest, PackageError, parse_manifest};

pub const EXTENSION: &str = "sendoff-plugin";

const MANIFEST: &str = "plugin.toml";
const MODULE: &str = "plugin.wasm";

/// The same input gives the same bytes. The module isn't validated.
pub fn pack(manifest: &str, module: &[u8]) -> Result<Vec<u8>, PackageError> {
    parse_manifest(manifest)?;
    let write = || -> ZipResult<Vec<u8>> {
        let options = SimpleFileOptions::default().last_modified_time(DateTime::DEFAULT).system(System::Unix);
        let mut archive = ZipWriter::new(Cursor::new(Vec::new()));
        for (name, bytes) in [(MANIFEST, manifest.as_bytes()), (MODULE, module)] {
            archive.start_file(name, options)?;
            archive.write_all(bytes)?;
        }
        Ok(archive.finish()?.into_inner())
    };
    write().ok().filter(|package| package.len().max(module.len()) <= PACKAGE_BYTES).ok_or(PackageError::TooLarge)
}

/// The manifest and the module, which isn't validated.
pub fn unpack(package: &[u8]) -> Result<(Manifest, Vec<u8>), PackageError> {
    if package.len() > PACKAGE_BYTES {
        return Err(PackageError::TooLarge);
    }
    let mut archive = ZipArchive::new(Cursor::new(package)).map_err(|_| PackageError::NotAPackage)?;
    let mut read = |name: &str, limit: usize| {
        let entry = archive.by_name(name).map_err(|_| PackageError::NotAPackage)?;
        let mut bytes = Vec::new();
        entry.take(limit as u64 + 1).read_to_end(&mut bytes).map_err(|_| PackageError::NotAPackage)?;
        if bytes.len() > limit { Err(PackageError::TooLarge) } else { Ok(bytes) }
    };
    let manifest = String::from_utf8(read(MANIFEST, MANIFEST_BYTES)?).map_err(|_| PackageError::NotAPackage)?;
    Ok((parse_manifest(&manifest)?, read(MODULE, PACKAGE_BYTES)?))
}
