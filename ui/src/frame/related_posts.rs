//! The palette's search by meaning.

use std::cell::Cell;
use std::rc::Rc;

use contract::Code;
use contract::models::{GetAssistant, ModelPurpose};
use contract::posts::Hit;
use contract::semantic_search::FindPostsByMeaning;
use gloo_timers::callback::Timeout;
use yew::platform::spawn_local;
use yew::prelude::*;

use crate::backend::{call, use_query_if};
use crate::i18n::use_texts;

const DEBOUNCE_MS: u32 = 300;
const CHARACTERS_MIN: usize = 3;

/// Posts related to `text`, and a note if the index is incomplete or the model fails. Nothing without the embedding model.
#[hook]
pub fn use_related_posts(text: &str) -> (Vec<Hit>, Option<String>) {
    let t = use_texts().text_models;
    let found = use_state_eq(|| (Vec::new(), None));
    let show = found.setter();
    let is_long_enough = text.chars().count() >= CHARACTERS_MIN;
    let assistant = use_query_if(is_long_enough.then_some(GetAssistant {})).data;
    let has_model = assistant.is_some_and(|assistant| {
        assistant.text_models.iter().any(|one| one.purpose == ModelPurpose::Embedding && one.model.installed)
    });
    use_effect_with((text.to_owned(), is_long_enough && has_model), move |(text, searches)| {
        show.set((Vec::new(), None));
        let request = FindPostsByMeaning { text: text.clone(), limit: None, quick: true };
        let is_current = Rc::new(Cell::new(true));
        let wanted = Rc::clone(&is_current);
        // each search indexes a few more posts
        let search = async move {
            while wanted.get() {
                match call(request.clone()).await {
                    _ if !wanted.get() => {}
                    Ok(related) => {
                        let hits = related.hits.into_iter().map(|hit| Hit { line: hit.line, snippet: Vec::new() });
                        wanted.set(related.unindexed > 0);
                        show.set((hits.collect(), wanted.get().then(|| t.indexing(related.unindexed))));
                    }
                    Err(error) => {
                        return show.set((Vec::new(), (error.code == Code::ModelFailed).then_some(error.message)));
                    }
                }
            }
        };
        let timer = searches.then(|| Timeout::new(DEBOUNCE_MS, || spawn_local(search)));
        move || {
            is_current.set(false);
            drop(timer);
        }
    });
    (*found).clone()
}
