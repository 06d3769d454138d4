use contract::program::Publishing;
use contract::vault::VaultState;
use tauri::image::Image;
use tauri::include_image;

use crate::texts::TrayTexts;

const RUNNING: Image<'_> = include_image!("icons/tray.png");
const PAUSED: Image<'_> = include_image!("icons/tray-paused.png");
const ATTENTION: Image<'_> = include_image!("icons/tray-attention.png");

/// How a state of publishing looks in the tray.
pub struct Look {
    pub icon: Image<'static>,
    pub tooltip: &'static str,
    /// Whether there is something to pause or resume.
    pub choice: bool,
    pub resume: bool,
}

impl Look {
    /// `None`: the profile is not open.
    pub fn of(state: Option<(Publishing, VaultState)>, words: TrayTexts) -> Self {
        let (icon, tooltip, choice, resume) = match state {
            Some((Publishing::Running, vault)) if vault.needs_opening() => (ATTENTION, words.locked(), true, false),
            Some((Publishing::Running | Publishing::NotRunning, _)) => (RUNNING, words.publishing(), true, false),
            Some((Publishing::Paused { .. }, _)) => (PAUSED, words.paused(), true, true),
            Some((Publishing::ClockJumped { .. }, _)) => (ATTENTION, words.clock(), true, true),
            Some((Publishing::Elsewhere, _)) => (RUNNING, words.elsewhere(), false, false),
            Some((Publishing::Sample, _)) => (PAUSED, words.sample(), false, false),
            None => (ATTENTION, words.not_open(), false, false),
        };
        Self { icon, tooltip, choice, resume }
    }

    /// A look that already says why nothing goes out stays.
    pub fn with_overdue(self, words: TrayTexts) -> Self {
        let looks_well = [words.publishing(), words.elsewhere()].contains(&self.tooltip);
        if looks_well { Self { icon: ATTENTION, tooltip: words.overdue(), ..self } } else { self }
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use contract::program::Language;

    use super::*;

    #[test]
    fn each_state_in_each_language_has_its_own_tooltip() {
        let open = |publishing| Some((publishing, VaultState::Open));
        let states = [
            None,
            open(Publishing::Running),
            // nothing goes out, whatever else is well
            Some((Publishing::Running, VaultState::NeedsPassphrase)),
            open(Publishing::Paused { since: serde_json::from_str(r#""2026-01-01T00:00:00Z""#).unwrap() }),
            open(Publishing::ClockJumped { by_s: 3600 }),
            open(Publishing::Elsewhere),
            open(Publishing::Sample),
        ];
        let looks = Language::offered()
            .map(|language| crate::texts::texts(language).tray)
            .flat_map(|words| states.iter().map(move |state| Look::of(state.clone(), words)).collect::<Vec<_>>());
        let looks: Vec<Look> = looks.collect();
        let tooltips: BTreeSet<&str> = looks.iter().map(|look| look.tooltip).collect();
        assert_eq!(tooltips.len(), looks.len());
        // what cannot be paused is not offered as paused
        assert!(looks.iter().all(|look| look.choice || !look.resume));
    }
}
