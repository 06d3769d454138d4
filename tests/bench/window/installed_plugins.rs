//! A workspace with twenty installed plug-ins against one with none: the start, and memory at rest.

use std::path::Path;
use std::process::{Command, Stdio};

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};
use testkit::window::Window;

use crate::{AT_REST, STARTS, Times, machine, row};

const PLUGINS: usize = 20;

pub fn measure(program: &Path, sendoff: &Path, folder: &Path) -> Result<()> {
    let call = |profile: &Path, name: &str, request: Value| {
        let mut command = Command::new(sendoff);
        command.arg("--profile").arg(profile).args(["call", name, &request.to_string()]).stdout(Stdio::null());
        ensure!(command.status()?.success(), "{name} failed");
        Ok(())
    };
    let (none, twenty, path) = (folder.join("none"), folder.join("twenty"), folder.join("package"));
    let (manifest, module) = testkit::catalogue::built_in_files("wordpress").context("the plug-ins aren't built")?;
    for number in 0..PLUGINS {
        let renamed = manifest.replacen("id = \"wordpress\"", &format!("id = \"blog-{number}\""), 1);
        ensure!(renamed != manifest, "the id wasn't found");
        std::fs::write(&path, plugin_host::pack(&renamed, &module)?)?;
        call(&twenty, "install_plugin", json!({ "path": path }))?;
    }
    let mut profiles = [none, twenty].map(|profile| (profile, Vec::new(), 0.0));
    profiles.iter().try_for_each(|(profile, ..)| call(profile, "finish_welcome", json!({})))?;
    for start in 0..=STARTS {
        for (profile, starts, megabytes) in &mut profiles {
            let window = Window::open(program, profile, &[]);
            starts.push(window.painted_at(Some("today")) - machine::begun(program)?);
            if start == STARTS {
                std::thread::sleep(AT_REST);
                *megabytes = machine::usage(program)?.megabytes;
            }
            machine::end(program)?;
            window.kill();
        }
    }
    // the first start fills the system's caches
    let [none, twenty] = profiles.map(|(_, mut starts, megabytes)| (Times::new(starts.split_off(1)).p50(), megabytes));
    println!("{:<60}{:>10}{PLUGINS:>10}{:>10}", "installed plug-ins", 0, "target");
    row("start to the first screen, milliseconds, p50", &[none.0, twenty.0], "");
    row("  ratio", &[twenty.0 / none.0], "< 1.05");
    row("megabytes at rest, PSS", &[none.1, twenty.1], "");
    row("  difference", &[twenty.1 - none.1], "< 20");
    Ok(())
}
