//! `sendoff plugin`: tools for the authors of plug-ins. They don't open a profile.

mod index;
mod new;
mod project;

use std::path::PathBuf;

use anyhow::{Context, Error, Result};
use plugin_host::{EXTENSION, Plugin, conformance};

use self::project::Project;
use crate::outcome::Outcome;

#[derive(Debug, clap::Subcommand)]
pub enum Task {
    /// Create a project with a working destination
    New {
        /// The folder to create. Its name becomes the plug-in's id
        folder: PathBuf,
    },
    /// Build the plug-in and run the conformance suite against the replies in conformance.toml
    Test {
        #[command(flatten)]
        project: Project,
        /// Also measure how long each call takes
        #[arg(long)]
        bench: bool,
    },
    /// Build the plug-in and write the file that users install
    Pack {
        #[command(flatten)]
        project: Project,
        /// The file to write [default: ID-VERSION.sendoff-plugin in the project]
        #[arg(long, short, value_name = "FILE")]
        output: Option<PathBuf>,
    },
    /// Write the index.json of a catalogue, which you then sign with minisign
    Index(index::Args),
}

pub async fn run(task: Task) -> Outcome {
    let outcome = match task {
        Task::New { folder } => new::create(&folder),
        Task::Test { project, bench } => test(&project, bench).await,
        Task::Pack { project, output } => pack(&project, output),
        Task::Index(args) => index::write(&args),
    };
    outcome.unwrap_or_else(|error| Outcome::Usage(format!("{error:#}")))
}

async fn test(project: &Project, bench: bool) -> Result<Outcome> {
    let plugin = Plugin::new(&project.manifest()?, &project.module()?)?;
    let script = project.read("conformance.toml")?;
    let checks = conformance::run(&plugin, &script).await.map_err(Error::msg).context("conformance.toml")?;
    let line = |check: &conformance::Check| match &check.result {
        Ok(()) => format!("ok      {}", check.name),
        Err(problem) => format!("FAILED  {}\n        {problem}", check.name),
    };
    let mut lines: Vec<String> = checks.iter().map(line).collect();
    let passed = checks.iter().filter(|check| check.result.is_ok()).count();
    lines.push(format!("{}: {passed} of {} checks passed.", plugin.manifest().name, checks.len()));
    if passed < checks.len() {
        return Ok(Outcome::Unverified(lines.join("\n")));
    }
    if bench {
        for timing in conformance::bench(&plugin, &script).await.map_err(Error::msg)? {
            lines.push(format!("{:10} median {:.1?}, slowest {:.1?}", timing.call, timing.median, timing.slowest));
        }
    }
    Ok(Outcome::Reply(lines.join("\n")))
}

fn pack(project: &Project, output: Option<PathBuf>) -> Result<Outcome> {
    let package = plugin_host::pack(&project.manifest()?, &project.module()?)?;
    let plugin = Plugin::from_package(&package)?;
    let name = format!("{}-{}.{EXTENSION}", plugin.manifest().id, plugin.manifest().version);
    let path = output.unwrap_or_else(|| project.folder.join(name));
    std::fs::write(&path, package).with_context(|| format!("Couldn't write {}", path.display()))?;
    Ok(Outcome::Reply(path.display().to_string()))
}
