//! The English and German texts that version 0.2.0 kept in this crate, for programs that were written against it.
//! Sendoff itself uses `network-texts`, which has every language.

use std::collections::BTreeMap;
use std::ops::Deref;
use std::sync::LazyLock;

use super::{TextKey, Words};
use crate::job::Refusal;
use crate::network::options::OptionViolation;

macro_rules! english_and_german {
    ($file:literal) => {
        [
            include_str!(concat!("../../../../../../locales/en/", $file)),
            include_str!(concat!("../../../../../../locales/de/", $file)),
        ]
    };
}

static LABELS: LazyLock<BTreeMap<&str, Words>> = LazyLock::new(|| {
    let mut labels = BTreeMap::new();
    for files @ [english, _] in [english_and_german!("network-guides.ftl"), english_and_german!("network-options.ftl")]
    {
        let ids = english.lines().filter_map(|line| Some(line.split_once(" = ")?.0));
        labels.extend(ids.map(|id| (id, Words::read(files, id))));
    }
    labels
});

/// Lets a key be read as `label.en` or `label.get("de")`. An unknown key has empty texts.
impl Deref for TextKey {
    type Target = Words;

    fn deref(&self) -> &Words {
        static EMPTY: Words = Words::read(["", ""], "");
        LABELS.get(self.0).unwrap_or(&EMPTY)
    }
}

impl From<TextKey> for Words {
    fn from(key: TextKey) -> Self {
        *key
    }
}

impl Words {
    /// A message of one line from an English and a German Fluent file, as it is written there.
    #[doc(hidden)]
    pub const fn read([english, german]: [&'static str; 2], id: &str) -> Self {
        let (en, de) = (message(english, id), message(german, id));
        Self { en, de }
    }
}

const fn message(mut file: &'static str, id: &str) -> &'static str {
    loop {
        let mut after = file.as_bytes();
        while let [byte, further @ ..] = after
            && *byte != b'\n'
        {
            after = further;
        }
        let (line, rest) = file.split_at(file.len() - after.len());
        if let Some((name, text)) = line.split_at_checked(id.len())
            && matches!(text.as_bytes(), [b' ', b'=', b' ', ..])
            && name.eq_ignore_ascii_case(id)
        {
            return text.split_at(3).1;
        }
        let Some((_, next)) = rest.split_at_checked(1) else { return "" };
        file = next;
    }
}

impl OptionViolation {
    /// The field's label in English or German, or its key if the network has no such field.
    pub fn label(&self, language: &str) -> &str {
        self.network.option(&self.key).map_or(self.key.as_str(), |spec| spec.label.get(language))
    }
}

impl Refusal {
    /// What happened and what to do, in English. `None` for [`Refusal::Other`].
    pub fn english(self, network: &str) -> Option<String> {
        Some(self.words()?.en.replace("{ $network }", network))
    }

    /// As [`Refusal::english`], in German.
    pub fn german(self, network: &str) -> Option<String> {
        Some(self.words()?.de.replace("{ $network }", network))
    }

    fn words(self) -> Option<Words> {
        let id = match self {
            Self::Duplicate => "refused-duplicate",
            Self::UsageCap => "refused-usage-cap",
            Self::NoCredits => "refused-no-credits",
            Self::Other => return None,
        };
        Some(Words::read(english_and_german!("network-rules.ftl"), id))
    }
}
