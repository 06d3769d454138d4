//! Without a website, a bio fills in the page while it is typed.

use contract::ApiError;
use contract::website::PersonaProposal;
use contract::website_pages::{ReadWebsite, WebsiteRead};
use ui_state::screens::website::Review;
use yew::platform::spawn_local;
use yew::prelude::*;

use super::session::{Session, State};
use crate::backend::call;
use crate::components::{Notice, TextArea};
use crate::i18n::use_texts;
use crate::platform;
use crate::screens::cards::use_debounced;

const DEBOUNCE_MS: u32 = 300;

/// The last reading.
#[derive(Debug, Clone, Default)]
pub struct BioReading {
    request: ReadWebsite,
    /// The request had a bio, and not only the name.
    had_bio: bool,
}

fn bio(state: &State) -> Option<&str> {
    state.text.as_deref().filter(|text| text.contains(char::is_alphanumeric))
}

/// Without a bio the name is read, which gives the times and the language. `None` if there is nothing new to read.
fn request(state: &State) -> Option<ReadWebsite> {
    let name = state.review.as_ref().filter(|_| state.is_bio)?.proposal.name.as_str();
    let text = bio(state).or(Some(name).filter(|name| name.contains(char::is_alphanumeric)))?;
    let url = if ReadWebsite::profile_name(&state.url).is_some() { state.url.clone() } else { String::new() };
    let request = ReadWebsite { url, text: text.to_owned(), ..ReadWebsite::default() };
    Some(request).filter(|request| *request != state.bio.request || bio(state).is_some() != state.bio.had_bio)
}

impl BioReading {
    /// The page before anything is read, which has only the handle that was typed in place of a website.
    pub fn blank(handle: &str) -> (Self, Review) {
        let name = handle.to_owned();
        (
            Self::default(),
            Review::new(PersonaProposal { guessed_name: name.clone(), name, ..PersonaProposal::default() }),
        )
    }
}

/// Brings the page up to date with the bio.
pub async fn read(session: &Session) -> Result<(), ApiError> {
    let Some(asked) = request(&session.latest()) else { return Ok(()) };
    let read = call(asked.clone()).await?;
    session.change(|state| {
        if request(state).as_ref() == Some(&asked) {
            take(state, asked, read);
        }
    });
    Ok(())
}

fn take(state: &mut State, request: ReadWebsite, read: WebsiteRead) {
    let Some(old) = state.review.take() else { return };
    let mut proposed = read.proposal;
    let had_bio = bio(state).is_some();
    if !had_bio {
        state.typed_handle().clone_into(&mut proposed.name);
        proposed.guessed_name.clone_from(&proposed.name);
        proposed.description.clear();
        proposed.facts.clear();
    }
    state.bio = BioReading { request, had_bio };
    let mut review = Review::new(proposed);
    review.keep_corrections(old);
    state.review = Some(review);
    state.profiles = read.profiles;
    state.pasted_handle = read.handle;
    state.error = None;
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub session: Session,
    /// Beside the heading.
    pub children: Html,
}

#[component]
pub fn Bio(props: &Props) -> Html {
    let t = use_texts().website;
    let state = props.session.get();
    use_effect_with((), |()| platform::focus_when_drawn("website-text"));
    let session = props.session.clone();
    let settled = use_debounced(request(state), DEBOUNCE_MS);
    use_effect_with(settled, move |_| {
        spawn_local(async move {
            if let Err(error) = read(&session).await {
                session.change(|state| state.error = Some(error));
            }
        });
    });
    html! {
        <div class="website-bio">
            <header class="website-head"><h2><label for="website-text">{ t.bio() }</label></h2>{ props.children.clone() }</header>
            <TextArea id="website-text" rows={5} placeholder={t.bio_hint()} value={state.text.clone().unwrap_or_default()}
                oninput={props.session.on(|state, text: String| state.text = Some(text))} />
            if ReadWebsite::profile_name(&state.url).is_some() && bio(state).is_none() { <Notice>{ t.is_profile() }</Notice> }
        </div>
    }
}
