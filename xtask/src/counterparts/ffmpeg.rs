//! A current ffmpeg that lacks what Homebrew's lacks. conda-forge's has no zimg, but all of its Linux builds have libass and
//! libvorbis, so a script hides those.

use std::path::PathBuf;
use std::process::Command;

use anyhow::Result;

use super::{folder, from_conda};
use crate::process::{note, on_path, root, run};

const PACKAGE: &str = "ffmpeg=9.0.2=gpl_*";
const HIDDEN: &str = "ass|subtitles|drawtext|zscale|libplacebo|libvorbis";

/// Only the full suite needs it. Returns the folder to put first on the path.
pub fn install() -> Result<Option<PathBuf>> {
    if !cfg!(target_os = "linux") || !on_path("micromamba") {
        note("the video tests run only with the system's ffmpeg: a second one needs Linux and micromamba");
        return Ok(None);
    }
    let home = folder().join("ffmpeg");
    from_conda(&home, PACKAGE, "ffmpeg")?;
    let reduced = home.join("reduced");
    std::fs::create_dir_all(&reduced)?;
    std::fs::copy(root().join("tests/counterparts/ffmpeg/without"), reduced.join("without"))?;
    let script = format!("#!/bin/sh\nexec sh \"${{0%/*}}/without\" '{HIDDEN}' \"${{0%/*}}/../bin/ffmpeg\" \"$@\"\n");
    std::fs::write(reduced.join("ffmpeg"), script)?;
    run(Command::new("chmod").arg("+x").arg(reduced.join("ffmpeg")))?;
    Ok(Some(reduced))
}
