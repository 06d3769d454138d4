//! The name of a plug-in's network.

use std::cmp::Ordering;
use std::fmt;
use std::hash::{Hash, Hasher};

/// Stored inline, so that [`Network`](crate::network::Network) stays `Copy` and can be shown without the plug-in.
///
/// Names are compared without ASCII case and punctuation: `devto` is `dev.to`.
#[derive(Clone, Copy)]
pub struct PluginName {
    bytes: [u8; Self::BYTES_MAX],
    length: u8,
}

impl PluginName {
    pub const BYTES_MAX: usize = 32;

    /// `None` if it is too long, has a control character or is only punctuation.
    pub fn new(name: &str) -> Option<Self> {
        let mut bytes = [0; Self::BYTES_MAX];
        bytes.get_mut(..name.len())?.copy_from_slice(name.as_bytes());
        let parsed = Self { bytes, length: u8::try_from(name.len()).ok()? };
        (!name.contains(char::is_control) && parsed.significant().next().is_some()).then_some(parsed)
    }

    pub fn as_str(&self) -> &str {
        self.bytes.get(..self.length.into()).and_then(|bytes| str::from_utf8(bytes).ok()).unwrap_or_default()
    }

    /// The same for all equal names.
    pub fn key(&self) -> String {
        self.significant().collect()
    }

    fn significant(&self) -> impl Iterator<Item = char> {
        self.as_str().chars().filter(|c| c.is_ascii_alphanumeric() || !c.is_ascii()).map(|c| c.to_ascii_lowercase())
    }
}

impl fmt::Debug for PluginName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Debug::fmt(self.as_str(), f)
    }
}

impl Ord for PluginName {
    fn cmp(&self, other: &Self) -> Ordering {
        self.significant().cmp(other.significant())
    }
}

impl PartialOrd for PluginName {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl PartialEq for PluginName {
    fn eq(&self, other: &Self) -> bool {
        self.cmp(other).is_eq()
    }
}

impl Eq for PluginName {}

impl Hash for PluginName {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.key().hash(state);
    }
}

#[cfg(test)]
mod tests {
    use crate::network::Network;

    #[test]
    fn spelling_is_kept_but_not_compared() {
        let [typed, shown] = ["plugin:devto", "plugin:DEV.to"].map(|text| Network::parse(text).unwrap());
        assert_eq!((typed, shown.name()), (shown, "DEV.to"));
        assert_ne!(Network::parse("plugin:x"), Some(Network::X));
        for bad in ["plugin", "plugin:", "plugin:--", "plugin:a\n", "devto"] {
            assert_eq!(Network::parse(bad), None, "{bad}");
        }
    }

    #[test]
    fn a_name_of_any_length_is_refused_or_survives_json() {
        for (piece, count) in
            ["a", "é", "語", "🍞", "A\"", "b:"].into_iter().flat_map(|piece| (1..40).map(move |n| (piece, n)))
        {
            let name = piece.repeat(count);
            let json = serde_json::json!(format!("plugin:{name}"));
            let read = serde_json::from_value::<Network>(json.clone()).ok();
            assert_eq!(read.map(|network| serde_json::json!(network)), (name.len() <= 32).then_some(json));
        }
    }
}
