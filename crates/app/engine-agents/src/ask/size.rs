//! How much of a conversation fits a model's context.

use engine_assistant::ai::model::Model;

/// [`SELF_HOSTED`] fits a context of so many tokens, with the tools and the answer.
const USUAL_CONTEXT: u32 = 8_192;
/// An estimate for the tools that a small model is offered.
const TOOL_TOKENS: u32 = 1_100;
const PROVIDER: Size = Size {
    is_small: false,
    messages: 48_000,
    messages_max: usize::MAX,
    history: 16_000,
    result: 12_000,
    excerpt: 200,
    answer_tokens: 1_500,
};
const SELF_HOSTED: Size =
    Size { is_small: true, messages: 14_000, history: 1_500, result: 2_400, excerpt: 60, ..PROVIDER };

/// How many bytes a model is given.
#[derive(Debug, Clone, Copy)]
pub(super) struct Size {
    pub is_small: bool,
    pub messages: usize,
    /// More isn't sent, because Ollama would drop the question without an error.
    pub messages_max: usize,
    pub history: usize,
    /// Of any tool but `read_page`.
    pub result: usize,
    /// Of a post's text in a list.
    pub excerpt: usize,
    pub answer_tokens: u32,
}

impl Size {
    pub(super) async fn of(model: &Model) -> Self {
        if !model.endpoint.is_self_hosted() {
            return PROVIDER;
        }
        let Some(context) = model.context_below(USUAL_CONTEXT.into()).await else { return SELF_HOSTED };
        let (free, answer_tokens) =
            (context.saturating_sub(TOOL_TOKENS), SELF_HOSTED.answer_tokens * context / USUAL_CONTEXT);
        // lists of dates and figures take more tokens than prose, so this counts 2.5 to 3 bytes a token
        let (messages, messages_max) = (free.saturating_sub(answer_tokens) as usize * 5 / 2, free as usize * 3);
        Self { messages, messages_max, history: SELF_HOSTED.history.min(messages / 4), answer_tokens, ..SELF_HOSTED }
    }
}
