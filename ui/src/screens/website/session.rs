//! What was typed and proposed. It outlives the screen, so that going elsewhere loses nothing.

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;

use contract::ApiError;
use contract::website::{PersonaProposal, ProposedFact};
use contract::website_pages::{AcceptWebsite, Highlight, LinkedProfile, ReadWebsite, WebsiteRead};
use domain::document::website_reading::{PageReading, UnreadPage, UnreadReason};
use domain::id::PersonaId;
use domain::looks::Look;
use domain::media::Size;
use domain::network::Network;
use ui_state::screens::website::{Item, Review};
use yew::prelude::*;

use super::bio::BioReading;
use super::own::OwnFiles;
use super::places::Spot;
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
    pub photo_sizes: BTreeMap<String, Size>,
    pub pages: Vec<PageReading>,
    pub unread: Vec<UnreadPage>,
    pub bio: BioReading,
    pub profiles: Vec<LinkedProfile>,
    /// The owner's handle in the pasted text. It may be empty.
    pub pasted_handle: String,
    pub highlights: Vec<Highlight>,
    /// The places that the user ticked or unticked.
    pub ticks: BTreeMap<Spot, bool>,
    /// As the user typed them.
    pub handles: BTreeMap<Network, String>,
    pub own: OwnFiles,
    /// The chosen photos that aren't shown yet.
    pub reading_files: usize,
}

impl State {
    pub fn ask_for_bio(&mut self) {
        if !self.is_bio {
            let (bio, review) = BioReading::blank(self.typed_handle());
            *self =
                Self { url: self.url.clone(), text: self.text.take(), bio, review: Some(review), ..Self::default() };
        }
        (self.step, self.is_bio, self.error) = (Step::Review, true, None);
    }

    /// The text stays, and now counts as one that was pasted for a website.
    pub fn leave_bio(&mut self) {
        if std::mem::take(&mut self.is_bio) {
            self.review.take_if(|review| review.proposal.name.is_empty());
        }
    }

    /// The name in a profile's URL that was typed in place of a website. It may be empty.
    pub fn typed_handle(&self) -> &str {
        ReadWebsite::profile_name(&self.url).unwrap_or_default()
    }

    /// For the networks that nothing links to. It may be empty.
    pub fn handle(&self) -> &str {
        Some(self.typed_handle()).filter(|typed| !typed.is_empty()).unwrap_or(&self.pasted_handle)
    }

    /// The user's own logo or else the website's, and whether it is kept.
    pub fn logo(&self) -> Option<(&AttrValue, bool)> {
        if let Some(own) = &self.own.logo {
            return Some((&own.preview, own.is_kept));
        }
        let review = self.review.as_ref()?;
        Some((self.previews.get(review.proposal.logo.as_ref()?)?, review.keeps(Item::Logo)))
    }

    /// The previews of the photos that aren't left out, each with the photo's full size.
    pub fn kept_photos(&self) -> Vec<(&AttrValue, Option<Size>)> {
        let Some(review) = &self.review else { return Vec::new() };
        let found = review.proposal.photos.iter().enumerate().filter(|(at, _)| review.keeps(Item::Photo(*at)));
        let of_site = |url: &String| Some((self.previews.get(url)?, self.photo_sizes.get(url).copied()));
        let own = self.own.photos.iter().filter(|photo| photo.is_kept);
        let own = own.map(|photo| (&photo.preview, Some(photo.media.size())));
        found.filter_map(|(_, photo)| of_site(&photo.url)).chain(own).collect()
    }

    pub fn read_url(&mut self) {
        (self.step, self.error) = (Step::Reading, None);
        if ReadWebsite::profile_name(&self.url).is_some() {
            self.ask_for_bio();
        }
    }

    /// If the same business was shown before, the user's corrections, files and choices stay.
    pub fn show(&mut self, proposed: WebsiteRead) {
        let mut review = Review::new(proposed.proposal);
        match self.review.take() {
            None => {}
            Some(earlier) if review.continues(&earlier) => review.keep_corrections(earlier),
            Some(_) => {
                self.ticks.clear();
                self.handles.clear();
                self.own = OwnFiles::default();
                self.look = None;
            }
        }
        self.previews = proposed.previews.into_iter().map(|(url, image)| (url, AttrValue::Rc(image.into()))).collect();
        self.photo_sizes = proposed.photo_sizes;
        self.review = Some(review);
        self.pages = proposed.pages;
        self.unread = proposed.unread;
        self.profiles = proposed.profiles;
        self.pasted_handle = proposed.handle;
        self.highlights = proposed.highlights;
        self.is_bio = false;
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
        proposal.logo.take_if(|_| self.own.logo.is_some());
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

    /// With the changes since the last render.
    pub fn latest(&self) -> Rc<State> {
        STATES.with_borrow(|all| all.get(&self.workspace).cloned().unwrap_or_default())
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

#[derive(Properties, PartialEq)]
pub struct Props {
    pub session: Session,
}

#[hook]
pub fn use_session() -> Session {
    let (workspace, redraw) = (use_program().profile.clone(), use_force_update());
    REDRAW.set(Some(redraw));
    use_effect_with((), |()| {
        unload::prevent_while("website", || {
            STATES.with_borrow(|all| {
                all.values().any(|state| {
                    state.review.as_ref().is_some_and(|review| !review.proposal.name.is_empty())
                        || state.text.as_ref().is_some_and(|text| !text.is_empty())
                })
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
