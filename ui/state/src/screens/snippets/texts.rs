use domain::snippet::SnippetKind;

use crate::i18n::SnippetsTexts;

impl SnippetsTexts {
    pub fn kind(&self, kind: SnippetKind) -> &'static str {
        match kind {
            SnippetKind::Hashtags => self.kind_hashtags(),
            SnippetKind::Template => self.kind_template(),
            SnippetKind::Signature => self.kind_signature(),
            SnippetKind::Reply => self.kind_reply(),
        }
    }

    pub fn kinds(&self, kind: SnippetKind) -> &'static str {
        match kind {
            SnippetKind::Hashtags => self.kinds_hashtags(),
            SnippetKind::Template => self.kinds_template(),
            SnippetKind::Signature => self.kinds_signature(),
            SnippetKind::Reply => self.kinds_reply(),
        }
    }

    pub fn kind_is(&self, kind: SnippetKind) -> &'static str {
        match kind {
            SnippetKind::Hashtags => self.kind_is_hashtags(),
            SnippetKind::Template => self.kind_is_template(),
            SnippetKind::Signature => self.kind_is_signature(),
            SnippetKind::Reply => self.kind_is_reply(),
        }
    }

    pub fn text_hint(&self, kind: SnippetKind) -> &'static str {
        match kind {
            SnippetKind::Hashtags => self.text_hint_hashtags(),
            SnippetKind::Template => self.text_hint_template(),
            SnippetKind::Signature => self.text_hint_signature(),
            SnippetKind::Reply => self.text_hint_reply(),
        }
    }

    pub fn text_example(&self, kind: SnippetKind) -> &'static str {
        match kind {
            SnippetKind::Hashtags => self.text_example_hashtags(),
            SnippetKind::Template => self.text_example_template(),
            SnippetKind::Signature => self.text_example_signature(),
            SnippetKind::Reply => self.text_example_reply(),
        }
    }

    pub fn persona_hint(&self, kind: SnippetKind) -> &'static str {
        match kind {
            SnippetKind::Hashtags => self.persona_hint_hashtags(),
            SnippetKind::Template => self.persona_hint_template(),
            SnippetKind::Signature => self.persona_hint_signature(),
            SnippetKind::Reply => self.persona_hint_reply(),
        }
    }
}
