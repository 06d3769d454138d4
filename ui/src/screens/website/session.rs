//! What was typed and proposed. It outlives the screen, so that going elsewhere loses nothing.

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;

use contract::ApiError;
use contract::website::{PersonaProposal, ProposePersona, ProposedFact};
use contract::website_pages::{AcceptWebsite, WebsiteRead};
use domain::document::website_reading::{PageReading, UnreadPage, UnreadReason};
use domain::id::PersonaId;
use domain::looks::Look;
use ui_state::screens::website::Review;
use yew::prelude::*;

use crate::frame::context::use_program;
use crate::frame::unload;

#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Step {
    #[default]
    Address,
    Reading,
    Review,
    Saving,
    Accepted(PersonaId),
}

#[derive(Debug, Clone, Default)]
pub struct State {
    pub step: Step,
    pub url: String,
    /// `Some` while the field for a pasted text is shown.
    pub text: Option<String>,
    /// There is no website, and the text is a bio.
    pub is_bio: bool,
    pub error: Option<ApiError>,
    pub review: Option<Review>,
    /// The look that the user picked.
    pub look: Option<Look>,
    pub previews: BTreeMap<String, AttrValue>,
    pub pages: Vec<PageReading>,
    pub unread: Vec<UnreadPage>,
}

impl State {
    pub fn ask_for_bio(&mut self) {
        (self.step, self.is_bio, self.error) = (Step::Address, true, None);
        self.text.get_or_insert_default();
    }

    pub fn read_url(&mut self) {
        (self.step, self.error) = (Step::Reading, None);
        if ProposePersona::profile_name(&self.url).is_some() {
            self.ask_for_bio();
        }
    }

    pub fn show(&mut self, proposed: WebsiteRead) {
        self.previews = proposed.previews.into_iter().map(|(url, image)| (url, AttrValue::Rc(image.into()))).collect();
        self.review = Some(Review::new(proposed.proposal));
        self.pages = proposed.pages;
        self.unread = proposed.unread;
        self.look = None;
        self.step = Step::Review;
    }

    /// Takes over what reading the site with the page at `url` added. The user's corrections stay.
    pub fn add_page(&mut self, url: &str, read: WebsiteRead) {
        let Some(review) = self.review.as_mut().filter(|review| review.proposal.url == read.proposal.url) else {
            return;
        };
        let is_new = |url: &str| self.pages.iter().all(|known| known.url != url);
        review.proposal.facts.extend(read.proposal.facts.into_iter().filter(|fact| is_new(&fact.url)));
        let new_pages: Vec<PageReading> = read.pages.into_iter().filter(|page| is_new(&page.url)).collect();
        self.pages.extend(new_pages);
        self.unread.retain(|page| page.url != url);
        self.unread.splice(0..0, read.unread.into_iter().filter(|page| page.url == url));
    }

    /// Whether the site only shows its text with JavaScript, so that the user is asked to paste it.
    pub fn needs_text(&self) -> bool {
        let is_home = |url: &str| self.review.as_ref().is_some_and(|review| review.proposal.url == url);
        self.unread.iter().any(|page| page.reason == UnreadReason::NeedsJavascript && is_home(&page.url))
    }

    /// The request that saves `proposal`. A text that was pasted for such a site becomes a fact called `title`.
    pub fn acceptance(&self, mut proposal: PersonaProposal, title: &str) -> AcceptWebsite {
        let pasted = self.text.clone().filter(|_| self.needs_text());
        proposal.facts.extend(pasted.map(|text| ProposedFact { title: title.to_owned(), text, url: String::new() }));
        AcceptWebsite { proposal, pages: self.pages.clone(), unread: self.unread.clone() }
    }
}

thread_local! {
    /// By workspace.
    static STATES: RefCell<BTreeMap<String, Rc<State>>> = RefCell::default();
    static REQUESTED: Cell<Option<State>> = const { Cell::new(None) };
    /// Of the screen that is mounted now, which may not be the one that started the work.
    static REDRAW: RefCell<Option<UseForceUpdateHandle>> = const { RefCell::new(None) };
}

/// Has the screen read `url` when it next opens.
pub fn request(url: &str) {
    let mut state = State { url: url.trim().to_owned(), ..State::default() };
    state.read_url();
    REQUESTED.set(Some(state).filter(|state| !state.url.is_empty()));
}

/// Has the screen ask for a bio when it next opens.
pub fn request_bio() {
    let mut state = State::default();
    state.ask_for_bio();
    REQUESTED.set(Some(state));
}

#[derive(Clone)]
pub struct Session {
    workspace: String,
    state: Rc<State>,
}

impl PartialEq for Session {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.state, &other.state)
    }
}

impl Session {
    /// As of the last render.
    pub fn get(&self) -> &State {
        &self.state
    }

    pub fn change(&self, edit: impl FnOnce(&mut State)) {
        STATES.with_borrow_mut(|all| edit(Rc::make_mut(all.entry(self.workspace.clone()).or_default())));
        if let Some(redraw) = REDRAW.with_borrow(Clone::clone) {
            redraw.force_update();
        }
    }

    pub fn on<T: 'static>(&self, edit: impl Fn(&mut State, T) + 'static) -> Callback<T> {
        let session = self.clone();
        Callback::from(move |value| session.change(|state| edit(state, value)))
    }

    pub fn on_review<T: 'static>(&self, edit: impl Fn(&mut Review, T) + 'static) -> Callback<T> {
        self.on(move |state, value| {
            if let Some(review) = &mut state.review {
                edit(review, value);
            }
        })
    }
}

#[hook]
pub fn use_session() -> Session {
    let (workspace, redraw) = (use_program().profile.clone(), use_force_update());
    REDRAW.set(Some(redraw));
    use_effect_with((), |()| {
        unload::prevent_while("website", || {
            STATES.with_borrow(|all| {
                all.values()
                    .any(|state| state.review.is_some() || state.text.as_ref().is_some_and(|text| !text.is_empty()))
            })
        });
    });
    let state = STATES.with_borrow_mut(|all| {
        let state = all.entry(workspace.clone()).or_default();
        if let Some(requested) = REQUESTED.take() {
            *state = Rc::new(requested);
        }
        Rc::clone(state)
    });
    Session { workspace, state }
}
