//! A post's Reel: its player, its lines, and what its networks must know.

use contract::reels::GetReel;
use contract::week_plan::PlannedDraftView;
use contract::week_schedule::{GetWeekReels, ReelQuestion};
use domain::document::reel::Reel;
use domain::id::PostId;
use yew::prelude::*;

use crate::backend::use_query;
use crate::components::Player;
use crate::i18n::{Texts, use_texts};
use crate::screens::reels::ReelDialog;
use crate::screens::week_plan::reels::{Fields, title};
use crate::screens::week_plan::warnings::marked;

pub fn player(reel: &Reel, alt: &str) -> Html {
    html! { if let Some(media) = reel.video { <div class="planned-reel"><Player {media} alt={alt.to_owned()} poster={reel.cover} /></div> } }
}

pub fn dialog(post: PostId, onclose: Callback<()>) -> Html {
    html! { <ReelDialog source={GetReel { post: Some(post), media: Vec::new() }} post={Some(post)} {onclose} /> }
}

/// `edit` opens the Reel's dialog, if it may be changed.
pub fn silence(edit: Option<&Callback<()>>, texts: &'static Texts) -> Html {
    html! {
        <p class="sm muted planned-hint">
            { texts.reels.is_silent() }{ " " }
            if let Some(edit) = edit {
                <button type="button" class="text-link planned-add-sound" onclick={edit.reform(|_: MouseEvent| ())}>{ texts.reels.add_sound() }</button>
            }
        </p>
    }
}

/// Every word in the video, marked like a caption's.
pub fn lines(reel: &Reel, wrong: &[String], texts: &'static Texts) -> Html {
    let lines = reel.script.lines().map(|line| html! { <li dir="auto">{ marked(line, wrong) }</li> });
    html! { <ol class="sm planned-reel-lines" aria-label={texts.reels.lines()}>{ for lines }</ol> }
}

#[derive(Properties, PartialEq)]
pub struct SettingsProps {
    pub draft: PlannedDraftView,
}

/// Changes the answers that were given for the Reel's networks.
#[component]
pub fn Settings(SettingsProps { draft }: &SettingsProps) -> Html {
    let texts = use_texts();
    let reels = use_query(GetWeekReels { persona: Some(draft.persona) }).data.unwrap_or_default();
    let is_shown = |one: &&ReelQuestion| one.answer.is_some() && draft.networks.contains(&one.network);
    let answered: Vec<ReelQuestion> = reels.questions.iter().filter(is_shown).cloned().collect();
    html! {
        if !answered.is_empty() {
            <details class="sm planned-reel-settings">
                <summary>{ title(&answered, texts) }</summary>
                <div class="stack"><Fields place={draft.post.to_string()} persona={draft.persona} questions={answered.clone()} /></div>
            </details>
        }
    }
}
