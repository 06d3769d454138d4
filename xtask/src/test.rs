//! `cargo xtask test`: installs and builds what the chosen tests need, and runs them.
//!
//! The tests in `tests/` drive the built programs, the real window and real servers. They find them by the variables set here.

use crate::process::{beside, cargo, cargo_dev, cargo_target, note, run as execute, step};
use crate::quick::Scope;
use crate::suite::Engine;
use crate::{counterparts, dist, plugins, prerequisites, suite, ui};
use anyhow::{Result, ensure};
use std::path::PathBuf;

/// Only the full suite builds this package, which has its own workspace.
const FULL_ONLY: &str = "loro-comparison";
/// Packages whose tests use system programs: PostgreSQL, ffmpeg, a keyring, a session bus.
const NEED_SYSTEM: &[&str] = &[
    "adapters",
    "cards",
    "encryption",
    "engine-media",
    "ledger",
    "networks",
    "report",
    "sendoff",
    "sendoff-cli",
    "server",
    "testkit",
];
/// Packages whose tests talk to the servers that [`counterparts`] installs.
const NEED_SERVERS: &[&str] = &["networks", "server", "testkit"];
const PROPTEST_SEED: &str = "PROPTEST_RNG_SEED";

#[derive(Debug, Default, clap::Args)]
pub struct Args {
    /// Build and run only this package's tests
    #[arg(short, long, value_name = "CRATE")]
    package: Option<String>,
    /// Only this test program of the package, such as `headless` or `window` of `testkit`
    #[arg(long, value_name = "NAME", requires = "package")]
    test: Option<String>,
    /// Only the package's unit tests
    #[arg(long, requires = "package", conflicts_with = "test")]
    lib: bool,
    /// Run the default tests that the quick suite leaves out
    #[arg(long, conflicts_with = "full")]
    rest: bool,
    /// Run the long forms too, and use the interface as it is shipped
    #[arg(long)]
    full: bool,
    /// Run the window tests in this engine, and skip those that can't run there
    #[arg(long)]
    engine: Option<Engine>,
    /// Test the `sendoff-desktop` and `sendoff` that are installed in this folder, such as /usr/bin
    #[arg(long, value_name = "FOLDER")]
    installed: Option<PathBuf>,
    /// Install and build, but run nothing
    #[arg(long)]
    no_run: bool,
    /// Run only tests whose name contains this
    filter: Option<String>,
    /// Arguments of the test programs, after `--`
    #[arg(last = true)]
    args: Vec<String>,
}

impl Args {
    /// The default suite, built but not run.
    pub fn build_only() -> Self {
        Self { rest: true, no_run: true, ..Self::default() }
    }

    /// The test that writes this version's folder in `tests/released`.
    pub fn fixtures(installed: Option<PathBuf>) -> Self {
        let (package, test) = (Some("testkit".into()), Some("released".into()));
        let (filter, args) = (Some("this_versions_fixtures".into()), vec!["--ignored".into()]);
        Self { package, test, installed, filter, args, ..Self::default() }
    }

    /// The filter and the other arguments of the test programs.
    fn given(&self) -> Vec<String> {
        self.filter.iter().chain(&self.args).cloned().collect()
    }

    fn scope(&self) -> Scope {
        let is_narrowed = self.package.is_some() || !self.given().is_empty();
        if self.full {
            Scope::Full
        } else if self.rest {
            Scope::Rest
        } else if is_narrowed || self.installed.is_some() || self.engine.is_some() {
            Scope::Default
        } else {
            Scope::Quick
        }
    }

    fn covers(&self, packages: &[&str]) -> bool {
        self.package.as_deref().is_none_or(|package| packages.contains(&package))
    }

    /// Whether this test program of `testkit` is among the chosen ones.
    fn runs(&self, program: &str) -> bool {
        self.covers(&["testkit"]) && !self.lib && self.test.as_deref().is_none_or(|test| test == program)
    }

    /// `None` if each window test runs in its usual one.
    fn engine(&self) -> Option<Engine> {
        self.engine.or((self.installed.is_some() && !self.full).then_some(Engine::Window))
    }

    /// The arguments that make cargo choose the test programs.
    fn selection(&self) -> Vec<&str> {
        let mut selection = match self.package.as_deref() {
            Some(package) => vec!["--package", package],
            // xtask is running, and Windows cannot replace a running program
            None => vec!["--workspace", "--exclude", "xtask"],
        };
        match self.test.as_deref() {
            Some(name) => selection.extend(["--test", name]),
            None => selection.push("--tests"),
        }
        selection
    }
}

pub fn run(args: &Args) -> Result<()> {
    if let Some(folder) = &args.installed {
        // `cargo install` brings only the command line
        let needed = dist::executable(if args.runs("window") { dist::DESKTOP } else { dist::CLI });
        ensure!(folder.join(&needed).is_file(), "{needed} is not installed in {}", folder.display());
    }
    let needs_system = args.covers(NEED_SYSTEM);
    let scope = args.scope();
    if scope == Scope::Quick {
        prerequisites::for_quick_suite()?;
    } else if needs_system {
        prerequisites::for_testing()?;
    }
    // the servers download while the compiler works
    let with_servers = args.covers(NEED_SERVERS) && !cfg!(windows);
    if args.covers(NEED_SERVERS) && !with_servers {
        note("the test servers aren't set up for Windows, so the tests that need one are skipped");
    }
    let install = || if with_servers { install_servers(scope) } else { Ok(Vec::new()) };
    let (servers, mut programs) = beside(install, || build(args))?;
    if args.lib {
        programs.retain(suite::Program::is_unit_tests);
    }
    // installed programs must find their own
    let catalogue = (args.covers(&["testkit"]) && args.installed.is_none()).then(plugins::build).transpose()?;
    if args.no_run {
        return Ok(());
    }
    if cfg!(target_os = "linux") && args.package.is_none() {
        // gigabytes of compiler output are on their way to the disk, and the first database commits would wait behind them
        execute(&mut std::process::Command::new("sync"))?;
    }
    step("tests");
    let folder = cargo_target()?.join("debug");
    let shipped = std::path::absolute(args.installed.as_ref().unwrap_or(&folder))?;
    let mut variables: Vec<(&str, PathBuf)> = vec![
        ("SENDOFF_COUNTERPARTS", counterparts::folder()),
        ("SENDOFF_DESKTOP", shipped.join(dist::executable(dist::DESKTOP))),
        ("SENDOFF_CLI", shipped.join(dist::executable(dist::CLI))),
        ("SENDOFF_TEST_SERVER", folder.join(dist::executable("sendoff-server"))),
        ("SENDOFF_TEST_CHEAP_VAULT", "1".into()),
    ];
    variables.extend(servers);
    variables.extend(args.installed.is_none().then(|| ("SENDOFF_INTERFACE", ui::dist())));
    variables.extend(catalogue.map(|folder| ("SENDOFF_PLUGINS", folder)));
    if args.full {
        variables.push(("SENDOFF_FULL_SUITE", "1".into()));
    } else if std::env::var_os(PROPTEST_SEED).is_none() {
        // the default suite gives the same result every time; the full one tries new cases
        variables.push((PROPTEST_SEED, "1".into()));
    }
    let given = args.given();
    if !given.iter().any(|arg| ["--ignored", "--include-ignored", "--list"].contains(&arg.as_str())) {
        programs = suite::select(programs, &given, scope)?;
        if args.full {
            let again = suite::with_other_ffmpeg(&programs, counterparts::ffmpeg::install)?;
            programs.extend(again);
        }
        if args.full && given.is_empty() && args.engine().is_none() {
            let again = suite::in_other_engines(&programs);
            programs.extend(again);
        }
    }
    if let Some(engine) = args.engine() {
        suite::in_engine(&mut programs, engine);
    }
    suite::run(programs, needs_system, |program| {
        program.args(&given).envs(variables.iter().map(|(name, value)| (name, value)));
    })
}

/// Returns the variables by which the tests find some of them.
fn install_servers(scope: Scope) -> Result<Vec<(&'static str, PathBuf)>> {
    match scope {
        Scope::Quick => counterparts::install_quick()?,
        Scope::Rest | Scope::Default | Scope::Full => counterparts::install()?,
    }
    if scope != Scope::Full {
        return Ok(Vec::new());
    }
    counterparts::install_dbusmock()?;
    counterparts::install_wordpress()?;
    counterparts::install_ghost()?;
    counterparts::install_synapse()?;
    Ok(vec![
        ("SENDOFF_APP_VIEW", counterparts::install_app_view()?),
        ("SENDOFF_WHISPER", counterparts::whisper::install()?),
        ("SENDOFF_TEXT_MODELS", counterparts::text_models::install()?),
    ])
}

fn build(args: &Args) -> Result<Vec<suite::Program>> {
    let alone = |package: &str| {
        let manifest = if package == FULL_ONLY { "tests/loro/Cargo.toml" } else { "xtask/Cargo.toml" };
        let selection = ["--locked", "--manifest-path", manifest, "--package", package, "--tests"];
        suite::programs(cargo().arg("test").env("CARGO_TARGET_DIR", cargo_target()?), &selection)
    };
    if let Some(package @ ("xtask" | FULL_ONLY)) = args.package.as_deref() {
        return alone(package);
    }
    crate::texts::prepare()?;
    let mut driven = Vec::new();
    if args.installed.is_none() && args.runs("window") {
        let profile = if args.full { ui::Profile::Release } else { ui::Profile::Quick };
        ui::build_beside_engine(profile, &mut cargo_dev("build"))?;
        ui::check_size(profile)?;
        driven.extend(["--package", "sendoff", "--bin", "sendoff-desktop"]);
    }
    if args.installed.is_none() && ["window", "headless", "released"].iter().any(|program| args.runs(program)) {
        driven.extend(["--package", "sendoff-cli", "--bin", "sendoff"]);
    }
    if ["window", "headless", "released", "killed"].iter().any(|program| args.runs(program)) {
        driven.extend(["--package", "server", "--bin", "sendoff-server"]);
    }
    step("test programs");
    let mut programs = suite::programs(&mut cargo_dev("test"), &args.selection())?;
    if !driven.is_empty() {
        step("programs under test");
        execute(cargo_dev("build").args(driven))?;
    }
    if args.package.is_none() {
        programs.extend(alone("xtask")?);
        if args.full {
            programs.extend(alone(FULL_ONLY)?);
        }
    }
    Ok(programs)
}
