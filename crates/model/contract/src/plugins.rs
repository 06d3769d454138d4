//! Installed plug-ins and the catalogues that offer them.

use std::collections::BTreeMap;
use std::fmt;

use jiff::Timestamp;
use serde::{Deserialize, Serialize};

/// The source of the plug-ins that come with Sendoff.
pub const BUILT_IN: &str = "built_in";
/// The source of a plug-in that was installed from a file.
pub const FILE: &str = "file";

const fn yes() -> bool {
    true
}

/// What is installed and what the catalogues offered when they were last read. It contacts nobody.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ListPlugins {}

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Plugins {
    /// By name. One that isn't installed is listed once for each catalogue that has it.
    pub plugins: Vec<PluginView>,
    pub recipes: Vec<RecipeView>,
    /// Those that the user added.
    pub catalogues: Vec<CatalogueView>,
    pub in_organisation: bool,
    /// The user decides which plug-ins this workspace may use.
    pub may_manage: bool,
}

impl Plugins {
    pub fn installed(&self, kind: PluginKind) -> impl Iterator<Item = &PluginView> {
        self.plugins.iter().filter(move |plugin| plugin.installed && plugin.kind == kind)
    }
}

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum PluginKind {
    #[default]
    Destination,
    Shortener,
    TrendSource,
    Step,
}

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct PluginView {
    pub id: String,
    pub name: String,
    pub version: String,
    pub description: String,
    pub author: String,
    pub checked_against: String,
    pub kind: PluginKind,
    /// What it may do, as sentences.
    pub permissions: Vec<String>,
    /// `built_in`, `file` or a catalogue's URL.
    pub source: String,
    pub installed: bool,
    pub enabled: bool,
    /// It is on the organisation's list. Always true in a personal workspace.
    pub allowed: bool,
    /// The version that [`InstallPlugin`] would replace it with.
    pub update: Option<String>,
    /// Why it doesn't run although it is installed.
    pub problem: Option<String>,
    /// What [`ConfigurePlugin`] takes.
    pub settings: Vec<SetupField>,
    /// The steps to find those values.
    pub guide: Vec<String>,
    /// What each post or step is asked.
    pub fields: Vec<SetupField>,
    /// It has the settings that it needs.
    pub configured: bool,
}

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetupField {
    pub key: String,
    pub label: String,
    pub hint: String,
    pub secret: bool,
    /// Its value is `true` or empty.
    pub flag: bool,
    /// Values and their labels.
    pub choices: Vec<(String, String)>,
    pub optional: bool,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecipeView {
    pub name: String,
    pub description: String,
    pub source: String,
    /// For [`ImportAutomation`](crate::automations::ImportAutomation).
    pub content: String,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CatalogueView {
    pub url: String,
    pub key: String,
    pub name: String,
    pub read_at: Timestamp,
}

/// Installs or updates a plug-in, given one of `plugin`, `path` and `data`. An admin thereby allows that version for the
/// organisation.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct InstallPlugin {
    /// Its id in a catalogue.
    #[serde(alias = "id")]
    pub plugin: Option<String>,
    /// `built_in` or a catalogue's URL. By default where it came from, or else the first that has it.
    pub catalogue: Option<String>,
    /// A package file.
    #[serde(alias = "file")]
    pub path: Option<String>,
    /// A package as Base64.
    pub data: Option<String>,
    /// Agrees to an update that wants more, or comes from another source.
    pub accept: bool,
    /// Refuses any other package.
    pub sha256: Option<String>,
    /// Checks the package and describes it without installing it.
    pub dry_run: bool,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PluginInstalled {
    #[serde(flatten)]
    pub plugin: PluginView,
    pub sha256: String,
    /// The version that it replaces.
    pub previous: Option<String>,
    /// Those of its permissions that the previous version didn't have.
    pub new_permissions: Vec<String>,
    pub warnings: Vec<String>,
}

/// Removes a plug-in from this computer. Its accounts and posts stay.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RemovePlugin {
    #[serde(alias = "id")]
    pub plugin: String,
}

/// Enables or disables a plug-in.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct EnablePlugin {
    #[serde(alias = "id")]
    pub plugin: String,
    #[serde(default = "yes")]
    pub enabled: bool,
}

/// Puts the installed version on the organisation's list, or takes the plug-in off it.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct AllowPlugin {
    #[serde(alias = "id")]
    pub plugin: String,
    #[serde(default = "yes")]
    pub allowed: bool,
}

/// Stores the site and the keys of a shortener, a trend source or a step in this computer's vault.
#[derive(Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ConfigurePlugin {
    #[serde(alias = "id")]
    pub plugin: String,
    /// By [`SetupField::key`].
    #[serde(default, alias = "fields")]
    pub values: BTreeMap<String, String>,
}

impl fmt::Debug for ConfigurePlugin {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("ConfigurePlugin").field("plugin", &self.plugin).finish_non_exhaustive()
    }
}

/// Reads a catalogue, checks its signature and remembers it.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct AddCatalogue {
    /// Of its `index.json`, or of that file's folder.
    pub url: String,
    /// Its minisign public key.
    #[serde(alias = "public_key")]
    pub key: String,
}

/// Its installed plug-ins stay.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RemoveCatalogue {
    pub url: String,
}

/// Reads every added catalogue again. One that fails keeps its last index, and the first failure is the reply.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RefreshCatalogues {}

/// Why a command about a plug-in failed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum PluginProblem {
    Missing,
    Disabled,
    NotAllowed,
    NeedsConsent,
    NotConfigured,
    /// A key, an index, a package or a value isn't of its form.
    Invalid,
    Unreachable,
    WrongSignature,
    /// The package isn't the one whose hash was pinned.
    Changed,
    Downgrade,
    /// It ran and failed.
    Failed,
}
