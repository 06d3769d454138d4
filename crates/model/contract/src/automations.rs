//! Automations: rules, levels, recipes, dry runs and the run log.

use domain::automation::{Level, Outcome, Why};
use domain::document::automation::Automation;
use domain::document::automation_policy::AutomationPolicy;
use domain::hash::ContentHash;
use domain::id::{DocumentId, IdeaId, PersonaId, PostId};
use domain::post::PostStatus;
use jiff::Timestamp;
use serde::{Deserialize, Serialize};

/// All rules, oldest first, with the levels and limits that apply to them.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ListAutomations {}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Automations {
    pub automations: Vec<AutomationView>,
    pub paused: bool,
    pub policy: AutomationPolicy,
    /// One for each persona.
    pub levels: Vec<PersonaLevel>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct PersonaLevel {
    pub persona: PersonaId,
    pub level: Level,
    /// The level after the workspace's cap.
    pub effective: Level,
    /// Nobody has chosen a level yet.
    #[serde(default)]
    pub is_default: bool,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AutomationView {
    pub id: DocumentId,
    pub text: Automation,
    /// What `sign_off_automation` signs.
    pub version: ContentHash,
    /// The level that applies to it.
    pub level: Level,
    /// The name of the person whose posts it makes.
    pub owner: String,
    /// Whether this computer runs it. In an organisation, its owner's computers and team publishers do.
    pub runs_here: bool,
    pub sign_off: Option<SignOffView>,
    /// This computer's last and next look for new items.
    pub last_check: Option<Timestamp>,
    pub next_check: Option<Timestamp>,
    pub trouble: Option<Trouble>,
    /// Also while it is switched off.
    #[serde(default)]
    pub problems: Vec<RuleProblem>,
}

/// What would keep a rule from doing what it says. It reads no feed and changes nothing.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ListAutomationProblems {
    pub text: Automation,
    /// Instead of the persona's level.
    #[serde(default)]
    pub level: Option<Level>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RuleProblem {
    pub kind: ProblemKind,
    /// The rule can't work. Otherwise it works, but not quite as it reads.
    pub blocks: bool,
    /// What is wrong and what to do, in the user's language.
    pub sentence: String,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ProblemKind {
    /// The level leaves out some of the steps.
    Level,
    NoPersona,
    NoAccounts,
    Reconnect,
    /// A network needs something that the rule's posts don't have, such as an image.
    NetworkRules,
    NoQueue,
    NoModel,
    NothingToRecycle,
    NoReport,
    NoChain,
    NoAudience,
    /// The trigger has nothing to watch: no trend source, or no account that reports figures.
    NoSource,
    /// The webhook's server is in a private network that isn't allowed.
    PrivateWebhook,
    /// The trigger's items never have what a condition or a template needs.
    WrongTrigger,
    NeedsTeam,
    /// A team publisher can't do one of the steps.
    OneComputer,
    /// A step's plug-in can't run on this computer.
    NoPlugin,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SignOffView {
    pub by: String,
    pub at: Timestamp,
    pub model_words: bool,
}

/// What keeps a rule from working.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
pub enum Trouble {
    /// Its source couldn't be read this many times in a row.
    Check {
        sentence: String,
        failures: u32,
        /// The URL is a web page, which names this feed.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        feed: Option<String>,
    },
    /// So many items are new at once that it waits for a decision (`check_automation`).
    Flood { items: u32 },
    /// Its last runs failed.
    Runs { sentence: String, failures: u32 },
    /// The URL of a webhook step isn't in this computer's vault.
    WebhookMissing,
}

/// Adds a rule, or replaces the one that `automation` names. An edit ends the rule's standing sign-off.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SaveAutomation {
    pub automation: Option<DocumentId>,
    pub text: Automation,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AutomationSaved {
    pub automation: AutomationView,
    pub undo: Option<u64>,
}

/// Its posts and ideas are kept.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct DeleteAutomation {
    pub automation: DocumentId,
}

/// Gives a rule the caller's standing sign-off for Autopilot, or ends it.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SignOffAutomation {
    pub automation: DocumentId,
    /// The version that the person saw. `null` ends the sign-off.
    pub version: Option<ContentHash>,
    /// A model's words may go out unseen.
    #[serde(default)]
    pub model_words: bool,
}

/// What a rule would have done in the last 30 days. It changes nothing and calls no model.
///
/// If a feed can't be read, the error's `path` is `when.url`, and its `detail` is the feed that the page there names, if any.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct DryRunAutomation {
    /// A saved rule.
    pub automation: Option<DocumentId>,
    /// A rule that isn't saved, or an edit of the saved one.
    pub text: Option<Automation>,
    /// Instead of the persona's level.
    pub level: Option<Level>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct DryRun {
    pub level: Level,
    /// Items in the last 30 days, and how many of them would have started the rule.
    pub items: u32,
    pub matched: u32,
    pub posts: u32,
    pub ideas: u32,
    /// The newest 200 items.
    pub rows: Vec<DryRunRow>,
    #[serde(default)]
    pub problems: Vec<RuleProblem>,
    /// The time that the rule would give to a post now.
    #[serde(default)]
    pub next_time: Option<Timestamp>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct DryRunRow {
    pub at: Timestamp,
    pub title: String,
    pub outcome: Outcome,
    pub why: Why,
    /// `why` as an English sentence.
    pub reason: String,
    /// The post or message that it would have written. Empty where a model would write it.
    pub text: String,
    /// What a step would have failed on or waited for.
    #[serde(default)]
    pub detail: String,
}

/// Looks for new items now, and runs what is due.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct CheckAutomation {
    pub automation: DocumentId,
    /// What to do if many items are new at once.
    #[serde(default)]
    pub flood: FloodChoice,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum FloodChoice {
    /// Do nothing, and report it on the rule.
    #[default]
    Ask,
    /// Mark them as seen.
    Skip,
    /// Run the rule for them, within its caps.
    Run,
}

/// The run log, newest first.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct ListAutomationRuns {
    /// Without it, all rules.
    pub automation: Option<DocumentId>,
    /// 100 by default, and at most 1,000.
    pub limit: Option<u32>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RunView {
    pub automation: DocumentId,
    /// When the rule met the item.
    pub at: Timestamp,
    pub title: String,
    pub link: String,
    pub outcome: Outcome,
    pub why: Why,
    /// `why` as an English sentence.
    pub reason: String,
    /// What a failed step reported, or the notification.
    pub detail: String,
    /// The step that comes next, from 0, while there is one.
    pub next_step: Option<u32>,
    pub continues_at: Option<Timestamp>,
    pub post: Option<PostId>,
    pub idea: Option<IdeaId>,
    /// Names the item for `retry_automation_run`.
    #[serde(default)]
    pub key: String,
    #[serde(default)]
    pub can_retry: bool,
    /// The status that its post has now, unless it is deleted.
    #[serde(default)]
    pub post_status: Option<PostStatus>,
}

/// Runs an item that stopped, failed or was held back as a repeat. Unless the rule has changed, it continues where it stopped.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RetryAutomationRun {
    pub automation: DocumentId,
    /// From `list_automation_runs`.
    pub key: String,
}

/// Pauses or resumes every rule of the workspace. Pausing also puts the posts that Autopilot scheduled on hold.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PauseAutomations {
    #[serde(default = "yes")]
    pub paused: bool,
}

const fn yes() -> bool {
    true
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AutomationsPaused {
    pub paused: bool,
    /// Posts that were put on hold. They stay on hold until a person resumes them.
    pub held: u32,
}

/// Sets how much rules may do for a persona.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SetAutomationLevel {
    pub persona: PersonaId,
    pub level: Level,
}

/// Sets the workspace's limits. A field that is left out stays as it is.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct SetAutomationPolicy {
    pub cap: Option<Level>,
    pub account_per_day: Option<u32>,
}

/// The gallery of rules to start from, in the interface's language.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ListAutomationRecipes {}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Recipe {
    pub key: String,
    pub description: String,
    pub text: Automation,
}

/// Saves a rule as a recipe file in the documents folder, without secrets, people or accounts.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ExportAutomation {
    pub automation: DocumentId,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecipeFile {
    pub path: String,
    pub content: String,
}

/// Adds the rule of a recipe file. It starts switched off.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ImportAutomation {
    /// The file's text.
    pub content: String,
    #[serde(default)]
    pub persona: Option<PersonaId>,
}

/// Creates the secret URL of a rule with a webhook trigger. An earlier URL stops working.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct CreateAutomationWebhook {
    pub automation: DocumentId,
}

/// It is shown once: the server keeps only its hash.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct WebhookUrl {
    pub url: String,
}

/// What Today shows of automations.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct GetAutomationInbox {}

#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Inbox {
    /// Posts that wait for a sign-off, and those that Autopilot is about to send.
    pub posts: Vec<InboxPost>,
    /// Rules that failed repeatedly or wait for a decision.
    pub troubles: Vec<InboxTrouble>,
    /// The notifications of the last 24 hours.
    pub notices: Vec<InboxNotice>,
    /// Items of the last week that stopped or failed, and can be run again.
    #[serde(default)]
    pub stopped: Vec<RunView>,
    /// Rules that are switched on, but can't work.
    #[serde(default)]
    pub blocked: Vec<BlockedRule>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BlockedRule {
    pub automation: DocumentId,
    pub rule: String,
    pub problem: RuleProblem,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct InboxPost {
    pub post: PostId,
    /// For `sign_off`.
    pub version: u32,
    pub rule: String,
    pub title: String,
    /// Every distinct text that it would send.
    pub texts: Vec<String>,
    pub accounts: Vec<String>,
    pub due_at: Option<Timestamp>,
    pub status: PostStatus,
    /// Autopilot signed it off.
    pub autopilot: bool,
    /// The rule asks for a queue slot, but no queue takes this post.
    #[serde(default)]
    pub no_queue: bool,
    pub why: Why,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct InboxTrouble {
    pub automation: DocumentId,
    pub rule: String,
    pub trouble: Trouble,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct InboxNotice {
    pub rule: String,
    pub text: String,
    pub at: Timestamp,
}
