//! Choosing, installing and limiting the AI model. The choice belongs to this computer and is never synced.

use domain::id::PersonaId;
use jiff::Timestamp;
use serde::{Deserialize, Serialize};

use crate::vault::Secret;
use crate::writers::Writer;
use crate::{ApiError, Code};

/// The job number of a download or a pull. Only one runs at a time.
pub const INSTALL_JOB: u32 = 0;

/// The chosen model, this month's usage and what can be chosen. Contacts nothing.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct GetAssistant {}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Assistant {
    /// Absent without a writer, and with copy and paste.
    pub model: Option<ModelView>,
    /// Absent until the user has chosen who writes.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub writer: Option<Writer>,
    /// Tokens in this calendar month (UTC), over all workspaces on this computer.
    pub tokens_used: u64,
    /// 0: no limit.
    pub monthly_tokens: u64,
    pub timeout_s: u32,
    pub ports: Vec<u16>,
    /// Where `llama-server` is, if it is installed.
    pub llama_server: Option<String>,
    /// Sendoff's own `llama-server` is running now.
    pub running: bool,
    /// The user entered the path in `llama_server`.
    #[serde(default)]
    pub llama_server_chosen: bool,
    /// This is the sample, and `change_assistant` hasn't turned the assistant on in it.
    #[serde(default)]
    pub off_in_sample: bool,
    pub installing: bool,
    pub presets: Vec<Preset>,
    /// The recommended one first.
    pub catalogue: Vec<CatalogueModel>,
    /// The small models that Sendoff runs itself. They write nothing, and work with or without a chosen model.
    #[serde(default)]
    pub text_models: Vec<TextModel>,
    /// The whole workspace is limited to local models.
    pub local_only: bool,
    pub local_only_personas: Vec<PersonaId>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ModelView {
    pub name: String,
    /// The endpoint; empty for a file that Sendoff runs itself.
    pub url: String,
    pub host: String,
    /// Prompts stay on this computer.
    pub local: bool,
    pub has_key: bool,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Preset {
    pub name: String,
    pub url: String,
    /// The model to start with.
    #[serde(default)]
    pub model: String,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CatalogueModel {
    pub id: String,
    pub name: String,
    pub licence: String,
    pub bytes: u64,
    /// Already on disk, of a finished or interrupted download.
    pub downloaded_bytes: u64,
    pub installed: bool,
    pub vision: bool,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct TextModel {
    pub purpose: ModelPurpose,
    #[serde(flatten)]
    pub model: CatalogueModel,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ModelPurpose {
    /// Warns about contradictions.
    Entailment,
    /// Finds posts and facts by meaning.
    Embedding,
}

/// The chat models that an OpenAI-compatible endpoint offers, the most suitable first.
/// Without `url`, those of the chosen one; none if nothing is chosen.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct ListModels {
    pub url: String,
    /// Without it, the key that is stored for this URL.
    pub key: Option<Secret>,
}

#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Models {
    pub models: Vec<ListedModel>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ListedModel {
    pub name: String,
    pub local: bool,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub recommended: bool,
}

/// Looks for Ollama, LM Studio and llama-server on this computer's configured ports.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct FindModelServers {}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ModelServer {
    pub name: String,
    pub url: String,
    pub models: Vec<ListedModel>,
    /// It is Ollama, so `install_model` can pull into it.
    pub can_pull: bool,
}

/// Chooses `model` at the endpoint `url`, or a GGUF `file`.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct ChooseModel {
    /// The base URL, such as `https://api.openai.com/v1`.
    pub url: String,
    pub model: String,
    /// Stored in the vault and sent only to this URL. Without it, the stored key is kept.
    pub key: Option<Secret>,
    /// An absolute path.
    pub file: String,
    /// Sends the endpoint one short request first, and changes nothing if that fails.
    pub test: bool,
    /// A number by which that request can be cancelled.
    pub job: Option<u32>,
}

/// Turns the assistant off, and deletes the key or signs out.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ForgetModel {}

/// Gives the chosen model one small task with made-up text.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct TestModel {
    /// Gives it six tasks instead, and rates it.
    pub rate: bool,
    pub job: Option<u32>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ModelTested {
    pub milliseconds: u64,
    /// Of the first task.
    pub result: crate::assistant::Suggestions,
    #[serde(default)]
    pub tasks: Vec<TestedTask>,
    /// Only with `rate`.
    #[serde(default)]
    pub rating: Option<Rating>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct TestedTask {
    pub task: crate::assistant::Task,
    /// The answer passed the checks and has the words that any sensible answer has.
    pub passed: bool,
    pub suggestion: crate::assistant::Suggestion,
    pub tokens: u64,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Rating {
    /// Every task passed.
    Good,
    /// One or two failed.
    Limited,
    Poor,
}

/// Downloads a model and chooses it. An interrupted download resumes. Follow or cancel it as job 0.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct InstallModel {
    /// An id in the catalogue. `entailment`, `embedding` and `speech` are small models, which leave the chosen model as it is.
    pub model: String,
    /// The URL of a running Ollama that pulls it. Without it, Sendoff downloads the file itself.
    pub ollama: String,
    /// The URL of a Hugging Face mirror to download `model` from. The checksums stay the same.
    pub mirror: String,
    /// Instead of `model`: the URL of any GGUF file, with its `sha256`.
    pub url: String,
    pub sha256: String,
}

/// Deletes the files of a model in the catalogue, also those of an interrupted download.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct DeleteModel {
    pub model: String,
}

/// Changes the settings that are given and keeps the others.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct ChangeAssistant {
    /// 0: no limit.
    pub monthly_tokens: Option<u64>,
    /// How long a model may stay silent: 1 to 900 seconds.
    pub timeout_s: Option<u32>,
    /// Where `find_model_servers` looks; at most 10.
    pub ports: Option<Vec<u16>>,
    /// The absolute path of `llama-server`; empty to look for it on the search path.
    pub llama_server: Option<String>,
    /// In the sample: whether it may use and change this computer's model.
    pub in_sample: Option<bool>,
}

/// Limits a persona, or without one the whole workspace, to models on the member's own computer. A team shares this.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SetLocalOnly {
    pub persona: Option<PersonaId>,
    pub local_only: bool,
}

/// The last 50 prompts that this computer sent for this workspace, newest first.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ListSentPrompts {}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SentPrompt {
    pub at: Timestamp,
    pub model: String,
    pub host: String,
    pub local: bool,
    pub prompt: String,
}

/// Empties that list. The token count stays.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ClearSentPrompts {}

/// Why the assistant can't do something.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ModelFault {
    #[error("No AI model is set up. Choose one in Settings, under AI.")]
    NotChosen,
    #[error("The assistant is off in the sample workspace. Turn it on in Settings, under AI.")]
    Sample,
    #[error("This persona or workspace allows only models on this computer. Nothing was sent.")]
    LocalOnly,
    #[error("This month’s token limit is used up. Raise it in Settings, under AI.")]
    MonthlyLimit,
    #[error("The model can’t be reached. Check that it’s running and that you’re online.")]
    Unreachable,
    #[error("Sendoff doesn’t connect to this URL. Use https, or allow your private server in Settings.")]
    NotAllowed,
    #[error("The model took too long to answer. Try again, or choose a smaller model.")]
    Slow,
    #[error("The provider refused the API key. Enter it again in Settings, under AI.")]
    BadKey,
    #[error(
        "The provider is limiting requests, or your credit is used up. Check your balance there, or try again later."
    )]
    RateLimited,
    #[error("The connection to the model dropped in the middle of its answer. Try again.")]
    Interrupted,
    #[error("The text is too long for this model. Shorten it, or choose a model with a larger context.")]
    ContextFull,
    #[error("The server doesn’t have this model. Check the URL, or choose another model.")]
    UnknownModel,
    #[error("This model can’t see images. Choose a vision model to write alt text.")]
    NoVision,
    #[error("The model’s server reported an error. Try again.")]
    Refused,
    #[error("The server’s answer isn’t in the OpenAI format. Check the URL.")]
    BadAnswer,
    #[error("Cancelled. Nothing was changed.")]
    Cancelled,
    #[error("Running a model file needs llama-server. Install llama.cpp, or enter its location in Settings, under AI.")]
    NoRuntime,
    #[error(
        "llama-server couldn’t load the model. Check that there’s enough memory, or install a current llama.cpp and enter the path of its llama-server in Settings, under AI."
    )]
    DidNotStart,
    #[error("This isn’t a GGUF model file. Enter the full path of a .gguf file.")]
    NotGguf,
    #[error("The download stopped. Start it again to resume.")]
    DownloadFailed,
    #[error("The download doesn’t match its SHA-256 checksum and was deleted. Try again.")]
    Checksum,
    #[error("Another model is being downloaded. Wait for it, or cancel it.")]
    Installing,
    #[error("The page couldn’t be read. Paste its text instead.")]
    PageUnreadable,
    #[error("Enter the endpoint’s base URL, like https://api.example.com/v1.")]
    BadUrl,
    #[error("Write some text or a brief first.")]
    NoText,
    #[error("The assistant takes up to 8,000 characters of text and 2,000 of instructions.")]
    LongText,
    #[error(
        "This Anthropic key isn’t tied to a workspace. In Anthropic’s console, create a key for a single workspace and use that."
    )]
    WorkspaceKey,
    #[error("Your credit or spending limit at the provider is used up. Add credit or raise the limit there.")]
    NoCredit,
    #[error("The provider’s moderation or a guardrail blocked this request. Change the text, or choose another model.")]
    Blocked,
    #[error(
        "The provider doesn’t allow this for your account or region. Check your permissions there, or choose another model."
    )]
    Forbidden,
    #[error("This isn’t a chat model, so it can’t write posts. Choose another model.")]
    NotChat,
    #[error(
        "The model used all its tokens for thinking and gave no answer. Turn thinking off or raise the context length on its server, or choose another model."
    )]
    OnlyThinking,
    #[error(
        "An API key needs your vault. Set it up or unlock it in your own workspace, or use a model on this computer."
    )]
    SampleVault,
    #[error("This model can’t make tool calls, which Ask needs. Choose another model in Settings, under AI.")]
    NoTools,
    #[error("This proposal is out of date, because the post has changed. Ask again.")]
    ProposalOutdated,
    #[error("This is Sendoff’s request. Send it in your chat, and paste the chat’s answer here.")]
    PastedRequest,
    #[error("This isn’t the answer to this request. Copy the chat’s whole answer, with its BEGIN and END lines.")]
    PastedOther,
    #[error("The answer didn’t pass Sendoff’s checks, so it wasn’t used. Ask for another one.")]
    FailedChecks,
    #[error("This report has no figures to summarise. Choose another period, or turn the summary off.")]
    NoFigures,
    #[error("The writer’s answer has no posts. Try again, or copy and paste instead.")]
    NoPosts,
    #[error("Your ChatGPT plan’s limit is used up. See chatgpt.com/settings/usage, or copy and paste instead.")]
    PlanLimit,
    #[error(
        "This ChatGPT account can’t be used in other apps. That needs Plus or Pro. You can copy and paste instead."
    )]
    PlanNotEligible,
    #[error("ChatGPT didn’t allow Sendoff to use your plan. Sign in again and allow it, or copy and paste instead.")]
    PlanNotGranted,
    #[error("Your writer’s login has ended. Sign in again, or copy and paste instead.")]
    LoginEnded,
    #[error("The sign-in was declined in the browser. Nothing was changed.")]
    SignInDeclined,
    #[error("The sign-in couldn’t be confirmed. Try again.")]
    SignInFailed,
    #[error(
        "Right now, every free model at OpenRouter may keep your text or train on it. Allow that, or choose another writer."
    )]
    NoPrivateModel,
    #[error(
        "Right now, OpenRouter has no free model that can see pictures. Try again later, or choose another writer."
    )]
    NoFreeModel,
    #[error("Today’s free requests at OpenRouter are used up. Try again tomorrow, or copy and paste instead.")]
    DailyLimit,
    #[error("Your writer may not work in the background. Allow it in Settings, under AI.")]
    NoBackgroundUse,
    #[error(
        "Your ChatGPT plan is only for your own requests, and somebody else caused this one. Use an API key or a local model for it."
    )]
    NotYourRequest,
}

impl From<ModelFault> for ApiError {
    fn from(fault: ModelFault) -> Self {
        use ModelFault as F;
        let code = match fault {
            F::NotChosen => Code::ModelMissing,
            F::Sample | F::SampleVault => Code::SampleOnly,
            F::LocalOnly | F::MonthlyLimit | F::ProposalOutdated | F::Installing => Code::Rejected,
            F::Unreachable | F::Slow | F::Interrupted | F::DownloadFailed | F::PageUnreadable => Code::Unreachable,
            F::NotAllowed => Code::AddressNotAllowed,
            F::BadKey | F::WorkspaceKey | F::Forbidden => Code::WrongCredentials,
            F::RateLimited | F::NoCredit => Code::RateLimited,
            F::ContextFull | F::UnknownModel | F::NoVision | F::Refused | F::DidNotStart => Code::ModelFailed,
            F::Blocked | F::NotChat | F::NoTools | F::OnlyThinking => Code::ModelFailed,
            F::BadAnswer | F::Checksum | F::FailedChecks | F::NoPosts => Code::BadAnswer,
            F::PlanLimit | F::DailyLimit => Code::RateLimited,
            F::PlanNotEligible | F::PlanNotGranted | F::LoginEnded => Code::WrongCredentials,
            F::SignInDeclined | F::SignInFailed => Code::SignInEnded,
            F::NoPrivateModel | F::NoFreeModel => Code::ModelFailed,
            F::NoBackgroundUse | F::NotYourRequest => Code::Rejected,
            F::Cancelled => Code::Stopped,
            F::NoRuntime => Code::ProgramMissing,
            F::NotGguf | F::BadUrl | F::NoText | F::LongText => Code::BadRequest,
            F::PastedRequest | F::PastedOther | F::NoFigures => Code::BadRequest,
        };
        Self { model: Some(fault), ..Self::new(code, fault.to_string()) }
    }
}
