use contract::ApiError;
use contract::language::{DetectLanguage, DetectedLanguage};

use crate::dispatch::{Call, Handle};

impl Handle<DetectLanguage> for Call {
    async fn handle(&self, command: DetectLanguage) -> Result<DetectedLanguage, ApiError> {
        Ok(DetectedLanguage { language: networks::language::detect(&command.text) })
    }
}
