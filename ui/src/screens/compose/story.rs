//! "Also as a Story": one action for Instagram and Facebook, in the editor and on the plan's tiles.

use contract::posts::ImageSize;
use contract::stories::{AddStory, GetStory, StoryAdded, StoryOfPost};
use domain::id::PostId;
use domain::post::PostStatus;
use domain::schedule::Schedule;
use ui_state::screens::looks::STORY_IN_COMPOSE;
use yew::prelude::*;

use crate::backend::{call, use_action, use_query};
use crate::components::{Button, Icon, Picture, To};
use crate::frame::context::{Bound, Undoable, use_commands, use_frame};
use crate::route::Route;
use crate::state::keys::Cmd;

impl Undoable for StoryAdded {
    fn undo(&self) -> Option<u64> {
        self.undo
    }
}

/// Adds the post's Story. `None` if it has one, or none of its accounts takes Stories.
#[hook]
pub fn use_add_story(post: PostId, found: Option<&StoryOfPost>) -> Option<Callback<()>> {
    let (texts, _, toaster) = use_frame();
    let action = use_action();
    let is_offered = found.is_some_and(|found| found.story.is_none() && !found.accounts.is_empty());
    let add = Callback::from(move |()| {
        if action.is_busy() {
            return;
        }
        let toaster = toaster.clone();
        action.spawn(async move {
            match call(AddStory { post }).await {
                Ok(added) => toaster.done(texts.post_tile.story_added(), &added),
                Err(error) => toaster.fail(&error),
            }
        });
    });
    is_offered.then_some(add)
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub post: PostId,
}

/// Shows the Story, since it is signed off with its post.
#[component]
pub fn StoryRow(&Props { post }: &Props) -> Html {
    let (texts, clock, _) = use_frame();
    let t = texts.post_tile;
    let found = use_query(GetStory { post }).data;
    let add = use_add_story(post, found.as_deref());
    use_commands(Vec::from_iter(add.clone().map(|run| Bound { cmd: Cmd::Own(&STORY_IN_COMPOSE), run, title: None })));
    if let Some(add) = add {
        return html! {
            <div class="row"><Button id="add-story" icon={Icon::Plus} onclick={add.reform(|_: MouseEvent| ())}>{ t.also_as_story() }</Button></div>
        };
    }
    let Some(story) = found.as_deref().and_then(|found| found.story.as_ref()) else { return Html::default() };
    let time = story.when.as_ref().and_then(|when| Schedule::resolve(when.local, &when.zone, when.fold).ok());
    let when = time.map_or_else(|| t.story_follows().to_owned(), |(time, _)| t.story_at(&clock.moment(time.at)));
    html! {
        <div class="row" id="story-row">
            if let Some(image) = &story.image {
                <div class="story-picture"><Picture media={image.media} alt={image.alt.clone()} size={ImageSize::Thumb} /></div>
            }
            <div class="grow">
                <p>{ when }</p>
                if story.status == PostStatus::Draft { <p class="sm muted">{ t.story_is_draft() }</p> }
                <To route={Route::Post { post: story.post }} class="sm text-link">{ t.open_story() }</To>
            </div>
        </div>
    }
}
