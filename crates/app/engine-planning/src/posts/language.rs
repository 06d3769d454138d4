use contract::ApiError;
use contract::language::{DetectLanguage, DetectedLanguage};
use engine_core::dispatch::{Call, handler};

#[handler]
async fn detect_language(_: &Call, command: DetectLanguage) -> Result<DetectedLanguage, ApiError> {
    Ok(DetectedLanguage { language: networks::language::detect(&command.text) })
}
