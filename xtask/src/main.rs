//! The developer commands: `cargo xtask <command>`.
//!
//! Each takes a machine with only a Rust toolchain, Node and a C compiler to where it wants to be, says what it does while it
//! does it, and does nothing twice. Nothing here is part of the program that people install.

mod bench;
mod counterparts;
mod cycles;
mod dated;
mod debian;
mod dist;
mod eval;
mod first_build;
mod install;
mod isolation;
mod manual;
mod notices;
mod platforms;
mod plugins;
mod prerequisites;
mod process;
mod progress;
mod quick;
mod run;
mod selection;
mod session;
mod shipped;
mod shots;
mod sim;
mod suite;
#[cfg(target_os = "linux")]
mod supervise;
mod tally;
mod test;
mod texts;
mod tidy;
mod ui;
mod wasm_merge;
mod wasm_names;
mod windows;

use clap::{Args, Parser, Subcommand};
use std::process::ExitCode;

#[derive(Debug, Parser)]
#[command(name = "cargo xtask", about = "Build, run and check Sendoff")]
struct Cli {
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Bring this machine to the open window: install what is missing, build, start. Without a screen, serve it to a browser
    Run(RunArgs),
    /// Install the window and the command line for the current user
    Install(install::Args),
    /// Build this system's installers into target/installers
    Dist(dist::Args),
    /// Build one program for the archives and images into target/release
    Program {
        #[arg(value_parser = shipped::PROGRAMS)]
        name: String,
    },
    /// Write the licence and all third-party notices into target/NOTICES.txt
    Notices,
    /// Build the interface into target/ui-dist
    Ui(UiArgs),
    /// Build the plug-ins that ship with Sendoff into target/plugins/catalogue
    Plugins {
        /// Check their format and lints instead
        #[arg(long)]
        lint: bool,
    },
    /// Run the quick suite, and install what it needs. With a package, a filter or --installed, run all default tests that match
    Test(test::Args),
    #[cfg(target_os = "linux")]
    #[command(hide = true)]
    Supervise(supervise::Args),
    /// Install what the suite needs and build the programs it drives, without running it
    Prepare,
    /// Record what this version stores and answers in tests/released, for a release
    Fixtures {
        /// Use the `sendoff` that is installed in this folder, such as /usr/bin
        #[arg(long, value_name = "FOLDER")]
        installed: Option<std::path::PathBuf>,
    },
    /// Download the third-party conformance data that some tests read
    Data,
    /// Take pictures of every screen from the real window into target/shots
    Shots {
        /// Only those of a team
        #[arg(long)]
        team: bool,
        /// A short tour in this language, such as `german` or `pseudo`, which also lists clipped text
        #[arg(long, conflicts_with = "team")]
        language: Option<String>,
        /// Only those of the README and the guide, into docs/pictures
        #[arg(long, conflicts_with_all = ["team", "language"])]
        manual: bool,
        /// Take them in this engine instead of the real window
        #[arg(long)]
        engine: Option<suite::Engine>,
    },
    /// Give an AI model everyday writing tasks and count those that pass the checks
    Eval(eval::Args),
    /// Check the translations in locales/ and say how complete they are
    Texts(texts::Args),
    /// Measure start, typing, commands, memory and sizes of the program
    Bench(BenchArgs),
    /// Simulate a team and its server, and check their invariants
    Sim(SimArgs),
    /// Check the rules of docs/dev/architecture.md
    Tidy,
    /// List the import cycles in the engine's crates and the server, with their lines
    Cycles,
    /// List the API versions, limits, prices and model names that are old or about to end
    Dated(dated::Args),
    /// Type-check and lint the workspace for macOS and Windows, on Linux
    Platforms(platforms::Args),
    /// Cross-build the Windows executables
    Windows(WindowsArgs),
}

#[derive(Debug, Args)]
struct RunArgs {
    /// Build the interface and the program with optimisations
    #[arg(long)]
    release: bool,
    /// Arguments of the program, after `--`
    #[arg(last = true)]
    args: Vec<String>,
}

#[derive(Debug, Args)]
struct UiArgs {
    /// Small and fast: what is shipped (the default)
    #[arg(long, conflicts_with = "dev")]
    release: bool,
    /// Not optimised, with assertions and readable panics
    #[arg(long)]
    dev: bool,
    /// Lightly optimised and quick to rebuild: what `run` and the default suite use
    #[arg(long, conflicts_with_all = ["dev", "release"])]
    quick: bool,
    /// Optimised and quick to rebuild: what `bench --profiling` measures
    #[arg(long, conflicts_with_all = ["dev", "release", "quick"])]
    profiling: bool,
}

#[derive(Debug, Args)]
struct BenchArgs {
    /// Measure what is quick to build instead of what is shipped
    #[arg(long)]
    dev: bool,
    /// Measure an optimised build that has symbols and is rebuilt in minutes
    #[arg(long, conflicts_with_all = ["dev", "server"])]
    profiling: bool,
    /// How it answers with a thousand, ten thousand and a hundred thousand posts
    #[arg(long)]
    growth: bool,
    /// How the Approvals screen answers while two thousand posts wait
    #[arg(long, conflicts_with = "growth")]
    approvals: bool,
    /// How soon somebody who joins a large organisation can work, and whether the window answers while it catches up
    #[arg(long, conflicts_with_all = ["growth", "approvals"])]
    team: bool,
    /// The server for teams, on SQLite and on PostgreSQL
    #[arg(long, conflicts_with_all = ["dev", "growth", "approvals", "team"])]
    server: bool,
    /// An encrypted workspace against a plain one, with 100,000 posts
    #[arg(long, conflicts_with_all = ["growth", "approvals", "team", "server"])]
    encryption: bool,
    /// Calls into plug-ins, and the start and idle memory with twenty installed
    #[arg(long, conflicts_with_all = ["growth", "approvals", "team", "server", "encryption"])]
    plugins: bool,
    /// A switch of persona against a change of screen, with 100,000 posts and 50 personas
    #[arg(long, conflicts_with_all = ["growth", "approvals", "team", "server", "encryption", "plugins"])]
    personas: bool,
    /// Correcting one of 3,000 subtitles, and an edit with burned-in ones against ffmpeg's own encoding
    #[arg(long, conflicts_with_all = ["growth", "approvals", "team", "server", "encryption", "plugins", "personas"])]
    subtitles: bool,
    /// Opening the planned week
    #[arg(long, conflicts_with_all = ["growth", "approvals", "team", "server", "encryption", "plugins", "personas", "subtitles"])]
    week: bool,
    /// A Reel against ffmpeg encoding its frames, with the photos in the folder SENDOFF_BENCH_PHOTOS or generated ones
    #[arg(long, conflicts_with_all = ["growth", "approvals", "team", "server", "encryption", "plugins", "personas", "subtitles", "week"])]
    reel: bool,
    /// The start and idle memory, with the sample and with a real workspace
    #[arg(long, conflicts_with_all = ["growth", "approvals", "team", "server", "encryption", "plugins", "personas", "subtitles", "week", "reel"])]
    start: bool,
    /// Each screen's first visit
    #[arg(long, conflicts_with_all = ["growth", "approvals", "team", "server", "encryption", "plugins", "personas", "subtitles", "week", "reel", "start"])]
    first_visits: bool,
}

#[derive(Debug, Args)]
struct SimArgs {
    /// Build with optimisations, which pays for thousands of seeds
    #[arg(long)]
    release: bool,
    /// The simulator's own arguments: `--scenarios`, `--seeds`, `--from`, `--twice`, `--tell`, `--planted`, `--only`
    #[arg(trailing_var_arg = true, allow_hyphen_values = true)]
    args: Vec<String>,
}

#[derive(Debug, Args)]
struct WindowsArgs {
    /// Build with optimisations
    #[arg(long)]
    release: bool,
    /// Build the command line and the server instead, and test them under Wine
    #[arg(long, conflicts_with = "release")]
    test: bool,
}

fn main() -> ExitCode {
    if let Some(outcome) = first_build::as_compiler_wrapper() {
        return outcome.unwrap_or_else(|error| process::exit_code(Err(error)));
    }
    let outcome = match Cli::parse().command {
        Command::Run(args) => return run::run(args.release, &args.args),
        Command::Install(args) => install::run(&args),
        Command::Dist(args) => dist::run(&args),
        Command::Program { name } => shipped::build(&name).map(drop),
        Command::Notices => notices::write(),
        Command::Ui(args) if args.profiling => ui::build(ui::Profile::Profiling),
        Command::Ui(args) if args.quick => ui::build(ui::Profile::Quick),
        Command::Ui(args) => ui::build(if args.dev { ui::Profile::Dev } else { ui::Profile::Release }),
        Command::Plugins { lint: true } => plugins::lint(),
        Command::Plugins { lint: false } => plugins::build().map(drop),
        Command::Test(args) => test::run(&args),
        #[cfg(target_os = "linux")]
        Command::Supervise(args) => supervise::run(&args),
        Command::Prepare => test::run(&test::Args::build_only()),
        Command::Fixtures { installed } => test::run(&test::Args::fixtures(installed)),
        Command::Data => counterparts::install_data(),
        Command::Shots { team, language, manual, engine } => shots::run(team, language.as_deref(), manual, engine),
        Command::Texts(args) => texts::run(&args),
        Command::Bench(args) if args.server => bench::server(),
        Command::Bench(args) => {
            let parts = [
                (args.growth, "growth"),
                (args.approvals, "approvals"),
                (args.team, "team"),
                (args.encryption, "encryption"),
                (args.plugins, "plugins"),
                (args.personas, "personas"),
                (args.subtitles, "subtitles"),
                (args.week, "week"),
                (args.reel, "reel"),
                (args.start, "start"),
                (args.first_visits, "first-visits"),
            ];
            let part = parts.into_iter().find_map(|(wanted, name)| wanted.then_some(name));
            let build = match (args.dev, args.profiling) {
                (true, _) => bench::Build::Dev,
                (_, true) => bench::Build::Profiling,
                _ => bench::Build::Shipped,
            };
            bench::run(build, part)
        }
        Command::Sim(args) => sim::run(&args),
        Command::Eval(args) => eval::evaluate(&args),
        Command::Cycles => cycles::run(),
        Command::Dated(args) => dated::run(&args),
        Command::Tidy => tidy::run(),
        Command::Platforms(args) => platforms::check(&args),
        Command::Windows(args) if args.test => windows::test(),
        Command::Windows(args) => windows::build(args.release),
    };
    process::exit_code(outcome)
}
