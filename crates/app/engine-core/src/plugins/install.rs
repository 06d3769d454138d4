//! Installing and updating: finds the package, checks it, and stores it once the user has agreed to all that it may do.

use std::io::Read as _;

use base64::Engine as _;
use contract::ApiError;
use contract::plugins::{BUILT_IN, FILE, InstallPlugin, PluginInstalled, PluginProblem, PluginView};
use plugin_host::catalogue::{sha256, version};
use plugin_host::limits::PACKAGE_BYTES;
use plugin_host::{Manifest, PackageError, Plugin};

use super::stored::{self, Release};
use super::{Unavailable, catalogues, organisation, refusal, setup, views};
use crate::blocking::blocking;
use crate::engine::Engine;

/// A package that hasn't been checked yet.
struct Found {
    package: Vec<u8>,
    source: String,
    /// What its catalogue or the organisation says that it contains.
    listed: Option<Manifest>,
}

pub(super) fn invalid(engine: &Engine, error: &PackageError) -> ApiError {
    let t = engine.texts().catalogue;
    let sentence = match error {
        PackageError::NotAPackage => t.not_a_package().to_owned(),
        PackageError::TooLarge => t.too_large(PACKAGE_BYTES / 1_000_000),
        PackageError::Interface(_) => t.newer_interface().to_owned(),
        PackageError::Manifest(_) | PackageError::Module(_) => t.invalid(&error.to_string()),
    };
    refusal(PluginProblem::Invalid, sentence)
}

#[boxed::boxed]
pub async fn install(engine: &Engine, command: InstallPlugin) -> Result<PluginInstalled, ApiError> {
    let (t, may_manage) = (engine.texts().catalogue, organisation::may_manage(engine).await?);
    let Found { package, source, listed } = Box::pin(find(engine, &command, may_manage)).await?;
    let reading = blocking(move || (Plugin::from_package(&package), package));
    let (plugin, package) = reading.await?;
    let manifest = plugin.map_err(|error| invalid(engine, &error))?.manifest().clone();
    let sha256 = sha256(&package);
    if listed.is_some_and(|listed| listed != manifest)
        || command.sha256.is_some_and(|pinned| !pinned.eq_ignore_ascii_case(&sha256))
    {
        return Err(refusal(PluginProblem::Changed, t.changed()));
    }

    let installed = stored::find(engine, &manifest.id).await?;
    let allowed = organisation::find(engine, &manifest.id).await?;
    let release = Release { manifest, sha256, source, enabled: installed.as_ref().is_none_or(|old| old.enabled) };
    let name = &release.manifest.name;
    let is_allowed = allowed.as_ref().is_some_and(|allowed| allowed.sha256 == release.sha256);
    if !is_allowed && !may_manage {
        return Err(Unavailable::NotAllowed.error(engine, name));
    }
    // an admin's update replaces the organisation's version, whatever this computer has
    let previous = allowed.filter(|_| !is_allowed).or(installed);
    let mut warnings = Vec::from_iter((release.source == FILE).then(|| t.from_file().to_owned()));
    let mut new_permissions = Vec::new();
    let agreed = match &previous {
        Some(previous) if !is_allowed => {
            check_succession(engine, previous, &release).map(|()| Some(previous.clone()))?
        }
        None if has_accounts(engine, &release.manifest.id).await? => {
            stored::removed(engine, &release.manifest.id).await?
        }
        other => other.clone(),
    };
    if let Some(previous) = &agreed {
        new_permissions = t.permissions(&release.manifest, Some(&previous.manifest));
        warnings.extend((previous.source != release.source).then(|| t.other_source().to_owned()));
        if release.wants_more_than(previous) && !command.accept && !command.dry_run {
            let changes = [new_permissions, warnings].concat().join(" ");
            return Err(refusal(PluginProblem::NeedsConsent, t.wants_more(name, &changes)));
        }
    }
    if !command.dry_run {
        if engine.team.is_some() && may_manage {
            Box::pin(organisation::allow(engine, &release, &package)).await?;
        }
        stored::save(engine, &release, Some(package)).await?;
        Box::pin(engine.refresh_destinations(&release.manifest)).await;
    }
    let plugin = PluginView {
        installed: !command.dry_run,
        enabled: release.enabled && !command.dry_run,
        allowed: is_allowed || engine.team.is_none() || !command.dry_run,
        configured: setup::is_configured(engine, &release.manifest).await?,
        ..views::describe(engine, &release.manifest, &release.source)
    };
    let previous = previous.map(|previous| previous.manifest.version);
    Ok(PluginInstalled { plugin, sha256: release.sha256, previous, new_permissions, warnings })
}

/// Accounts outlive their plug-in, and the next one with that id gets their logins.
async fn has_accounts(engine: &Engine, id: &str) -> Result<bool, ApiError> {
    let accounts = engine.accounts().await?;
    Ok(accounts.values().any(|account| !account.removed && account.destination().is_some_and(|it| it.plugin == id)))
}

/// Refuses an older version, and a version that its catalogue has replaced with other code.
fn check_succession(engine: &Engine, old: &Release, new: &Release) -> Result<(), ApiError> {
    let t = engine.texts().catalogue;
    if version(&new.manifest) < version(&old.manifest) {
        let sentence = t.downgrade(&old.manifest.name, &new.manifest.version, &old.manifest.version);
        return Err(refusal(PluginProblem::Downgrade, sentence));
    }
    // files and built-in plug-ins are rebuilt under the same version
    let is_same_catalogue = old.source == new.source && ![BUILT_IN, FILE].contains(&new.source.as_str());
    if is_same_catalogue && old.manifest.version == new.manifest.version && old.sha256 != new.sha256 {
        return Err(refusal(PluginProblem::Changed, t.changed()));
    }
    Ok(())
}

async fn find(engine: &Engine, command: &InstallPlugin, may_manage: bool) -> Result<Found, ApiError> {
    let t = engine.texts().catalogue;
    let package = match (&command.plugin, command.path.clone(), &command.data) {
        (Some(id), None, None) => return find_listed(engine, id, command.catalogue.as_deref(), may_manage).await,
        (None, Some(path), None) => {
            let read = blocking(move || read_file(&path)).await?;
            read.ok_or_else(|| refusal(PluginProblem::Invalid, t.no_file()))?
        }
        (None, None, Some(data)) => base64::engine::general_purpose::STANDARD.decode(data).unwrap_or_default(),
        _ => return Err(refusal(PluginProblem::Invalid, t.name_one())),
    };
    Ok(Found { package, source: FILE.to_owned(), listed: None })
}

fn read_file(path: &str) -> Option<Vec<u8>> {
    // opening a pipe would block
    std::fs::metadata(path).ok().filter(std::fs::Metadata::is_file)?;
    let mut package = Vec::new();
    std::fs::File::open(path).ok()?.take(PACKAGE_BYTES as u64 + 1).read_to_end(&mut package).ok()?;
    Some(package)
}

async fn find_listed(engine: &Engine, id: &str, catalogue: Option<&str>, may_manage: bool) -> Result<Found, ApiError> {
    let (installed, allowed) = (stored::find(engine, id).await?, organisation::find(engine, id).await?);
    let current = allowed.as_ref().or(installed.as_ref()).map(|current| current.source.clone());
    let source = match catalogue {
        Some(name @ (BUILT_IN | FILE)) => Some(name.to_owned()),
        Some(url) => Some(catalogues::index_url(url).unwrap_or_default()),
        None => current.filter(|source| source != FILE || allowed.is_some()),
    };
    let offers = catalogues::offers(engine, &catalogues::all(engine).await?).await?;
    let offer = offers.into_iter().find(|it| it.manifest.id == id && source.as_ref().is_none_or(|s| *s == it.source));
    // the organisation's version, unless an admin who has it updates it or names another catalogue
    let allowed = allowed.filter(|allowed| {
        let has_it = installed.as_ref().is_some_and(|installed| installed.sha256 == allowed.sha256);
        let is_newer = offer.as_ref().is_some_and(|offer| version(&offer.manifest) > version(&allowed.manifest));
        let replaces_it = (has_it && is_newer) || source.as_ref() != Some(&allowed.source);
        !(may_manage && replaces_it)
    });
    let (package, source, listed) = match (allowed, offer) {
        (Some(allowed), _) => (organisation::package(engine, &allowed).await?, allowed.source, allowed.manifest),
        (None, _) if !may_manage => return Err(Unavailable::NotAllowed.error(engine, id)),
        (None, Some(offer)) => (offer.package(engine).await?, offer.source, offer.manifest),
        (None, None) => {
            return Err(refusal(PluginProblem::Missing, engine.texts().catalogue.not_listed(&feeds::one_line(id, 80))));
        }
    };
    Ok(Found { package, source, listed: Some(listed) })
}

/// A build without the built-in catalogue has a sample without plug-ins.
pub async fn add_to_sample(engine: &Engine) -> Result<(), ApiError> {
    match install(engine, InstallPlugin { plugin: Some("wordpress".to_owned()), ..InstallPlugin::default() }).await {
        Err(error) if error.plugin.is_none() => Err(error),
        _ => Ok(()),
    }
}
