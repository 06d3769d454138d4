//! Who writes: a ChatGPT plan or OpenRouter's free models by a sign-in, or any chat by copy and paste.
//! [`crate::models`] has the keys and the local models.

use jiff::Timestamp;
use serde::{Deserialize, Serialize};

use crate::ApiError;
use crate::models::ModelView;

/// Where the user sees what is left of their plan.
pub const CHATGPT_USAGE_URL: &str = "https://chatgpt.com/settings/usage";
/// Where the user deletes the key that a sign-in made.
pub const OPENROUTER_KEYS_URL: &str = "https://openrouter.ai/settings/keys";

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum WriterService {
    Chatgpt,
    Openrouter,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Way {
    Chatgpt,
    Openrouter,
    /// The user copies each request into a chat. There is no model.
    Paste,
    /// An API key, a server or a file, from `choose_model`.
    Model,
}

/// The chosen writer.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Writer {
    pub way: Way,
    /// The email address of the ChatGPT account. OpenRouter doesn't tell it.
    pub account: Option<String>,
    /// The user has to sign in again.
    pub login_ended: bool,
    /// Rules and timers may use it. A sign-in needs the user's consent for that.
    pub background: bool,
    /// OpenRouter may use providers that keep the text or train on it.
    pub allow_retention: bool,
}

/// Opens ChatGPT's or OpenRouter's sign-in in the browser. Once it is done, that service writes.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct StartWriterSignIn {
    pub service: WriterService,
    /// Signs in with another ChatGPT account than the last time.
    #[serde(default)]
    pub other_account: bool,
}

/// The state of a sign-in that `start_writer_sign_in` began.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct WriterSignInProgress {
    pub flow: u64,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "state", rename_all = "snake_case")]
pub enum WriterSignIn {
    WaitingForBrowser {
        expires_at: Timestamp,
    },
    Finishing,
    Done {
        model: ModelView,
    },
    /// The writer is unchanged, except after `no_private_model` and `no_free_model`: then OpenRouter is signed in and has no
    /// model, and `change_writer` can allow other providers.
    Failed {
        error: ApiError,
    },
}

/// Cancels a sign-in that `start_writer_sign_in` began.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct CancelWriterSignIn {
    pub flow: u64,
}

/// Signs out of ChatGPT or OpenRouter, and leaves no writer chosen.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SignOutWriter {}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct WriterSignedOut {
    /// The service confirmed that the login has ended. Otherwise it is only deleted here, and the user can end it in the
    /// service's settings. OpenRouter never confirms.
    pub revoked: bool,
}

/// Chooses copy and paste as the writer. It signs out of the writer before, or deletes its key.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ChoosePasting {}

/// Changes the given settings of the ChatGPT or OpenRouter sign-in, and keeps the others.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct ChangeWriter {
    /// Gives or withdraws consent to its use by rules and timers.
    pub background: Option<bool>,
    /// OpenRouter only: whether providers may keep the text or train on it. A free model is then chosen again.
    pub allow_retention: Option<bool>,
    /// One that `list_models` names.
    pub model: Option<String>,
}
