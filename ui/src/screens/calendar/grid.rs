//! What the views need to draw and to act. It comes in parts, so that a day or a post is drawn anew only for what concerns it.

use std::cell::RefCell;
use std::collections::BTreeSet;
use std::rc::Rc;

use contract::calendar::Calendar;
use contract::ideas::DatedIdea;
use contract::phone_page::PostedEarly;
use contract::posts::PostLine;
use domain::id::PostId;
use jiff::Timestamp;
use jiff::civil::Date;
use yew::prelude::*;

use super::entries::Pressed;
use super::focus::KeptFocus;
use super::ideas::IdeaAction;
use crate::frame::context::Clock;
use crate::route::Route;
use crate::screens::client_review::ClientMarks;
use crate::screens::compose::Wish;
use crate::state::calendar::CalendarState;
use crate::state::current::Place;

#[derive(Clone, PartialEq)]
pub struct Grid {
    pub calendar: Rc<Calendar>,
    pub marks: Marks,
    /// The day that the calendar turns around.
    pub day: Date,
    pub today: Date,
    pub ideas: Rc<Vec<DatedIdea>>,
    /// The time chosen in the panel, while the calendar doesn't show that post there.
    pub pending: Option<Timestamp>,
    pub acts: Rc<Acts>,
}

impl Grid {
    pub fn ideas_on(&self, day: Date) -> Vec<DatedIdea> {
        self.ideas.iter().filter(|idea| idea.day == day).cloned().collect()
    }
}

/// The posts that stand out.
#[derive(Clone, PartialEq)]
pub struct Marks {
    /// What the keys act on.
    pub selected: Option<PostId>,
    /// The one post that Tab reaches: the current one, or the one that would be it first.
    pub stop: Option<PostId>,
    /// What is changed together.
    pub picked: Rc<BTreeSet<PostId>>,
    pub client: ClientMarks,
    pub outside_days: Rc<Vec<PostId>>,
    pub posted: Rc<PostedEarly>,
}

/// How one post stands out.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Mark {
    pub selected: bool,
    pub picked: bool,
    /// It was marked as posted before its time.
    pub posted: bool,
    pub tabindex: &'static str,
}

impl Marks {
    pub fn of(&self, post: PostId) -> Mark {
        Mark {
            selected: self.selected == Some(post),
            picked: self.picked.contains(&post),
            posted: self.posted.posts.contains(&post),
            tabindex: if self.stop == Some(post) { "0" } else { "-1" },
        }
    }

    /// That its days stop it, or else where it stands with the client.
    pub fn badge(&self, post: PostId) -> Html {
        if self.outside_days.contains(&post) { self.client.days_badge() } else { self.client.badge(post) }
    }

    /// As [`Self::badge`], for a small card.
    pub fn icon(&self, post: PostId) -> Html {
        if self.outside_days.contains(&post) { self.client.days_icon() } else { self.client.icon(post) }
    }

    /// Those that are on one of these posts.
    pub fn among(&self, lines: &[PostLine]) -> Self {
        let posts = || lines.iter().map(|line| line.post);
        let here = |marked: Option<PostId>| marked.filter(|marked| posts().any(|post| post == *marked));
        let picked = posts().filter(|post| self.picked.contains(post)).collect();
        Self {
            selected: here(self.selected),
            stop: here(self.stop),
            picked: Rc::new(picked),
            client: self.client.clone(),
            outside_days: self.outside_days.clone(),
            posted: self.posted.clone(),
        }
    }
}

/// What can be done in a view.
#[derive(PartialEq)]
pub struct Acts {
    pub dispatch: UseReducerDispatcher<CalendarState>,
    /// A press with Ctrl on a post, or with Shift.
    pub pick: Callback<(PostId, bool)>,
    /// An entry, or the ground of a day, was pressed.
    pub pressed: Callback<Pressed>,
    /// What was dragged is let go above a day, in the week at a time of it.
    pub dropped: Callback<(DragEvent, Date, Option<Timestamp>)>,
    /// Begins a post for a time.
    pub write_at: Callback<Timestamp>,
    pub start: Callback<Wish>,
    /// Opens a post in the panel.
    pub open: Callback<PostId>,
    pub idea: Callback<IdeaAction>,
    pub open_day: Callback<Date>,
    pub in_team: bool,
    pub go: Callback<Route>,
    pub focus: KeptFocus,
    /// The time now, for what isn't rendered again when the clock ticks.
    pub clock: Callback<(), Clock>,
}

type Newest = Rc<RefCell<Acts>>;

thread_local! {
    /// The stable callbacks that the views have, and the newest ones, which they forward to.
    static ACTS: RefCell<Option<(Rc<Acts>, Newest)>> = const { RefCell::new(None) };
}

impl Acts {
    /// Callbacks that do what these do, and stay the same across renders and visits, so that no day is rendered again for them.
    pub fn stable(self) -> Rc<Self> {
        let kept = ACTS.with_borrow(Clone::clone);
        if let Some((stable, newest)) = kept
            && stable.dispatch == self.dispatch
            && stable.in_team == self.in_team
        {
            newest.replace(self);
            return stable;
        }
        let (dispatch, in_team, focus) = (self.dispatch.clone(), self.in_team, self.focus.clone());
        let newest = Rc::new(RefCell::new(self));
        let stable = Rc::new(Self {
            dispatch,
            pick: forward(&newest, |acts| &acts.pick),
            pressed: forward(&newest, |acts| &acts.pressed),
            dropped: forward(&newest, |acts| &acts.dropped),
            write_at: forward(&newest, |acts| &acts.write_at),
            start: forward(&newest, |acts| &acts.start),
            open: forward(&newest, |acts| &acts.open),
            idea: forward(&newest, |acts| &acts.idea),
            open_day: forward(&newest, |acts| &acts.open_day),
            in_team,
            go: forward(&newest, |acts| &acts.go),
            focus,
            clock: forward(&newest, |acts| &acts.clock),
        });
        ACTS.set(Some((stable.clone(), newest)));
        stable
    }

    pub fn selects(&self, place: Place) -> Callback<FocusEvent> {
        self.focus.selects(place, &self.dispatch)
    }
}

fn forward<In: 'static, Out: 'static>(newest: &Newest, field: fn(&Acts) -> &Callback<In, Out>) -> Callback<In, Out> {
    let newest = newest.clone();
    Callback::from(move |input: In| {
        let callback = field(&newest.borrow()).clone();
        callback.emit(input)
    })
}
