//! Fetches what the plan shows before its first visit. Answers that arrive one by one would have it painted five times.

use contract::accounts::ListAccounts;
use contract::automatic_publishing::GetAutomaticPublishing;
use contract::looks::{GetLook, GetReplacedName, GetSuggestedName};
use contract::models::GetAssistant;
use contract::news::ListNotes;
use contract::personas::GetHeadlineFont;
use contract::photo_groups::{GetPhotoFolder, ListPhotoGroups};
use contract::plan_settings::GetPlanSettings;
use contract::plan_warnings::ListPlanWarnings;
use contract::post_changes::ListPostChanges;
use contract::posts::{GetImage, ImageSize};
use contract::reels::ListReelRenders;
use contract::week_schedule::{GetWeekReels, ListUnplannedAccounts};
use domain::id::PersonaId;
use domain::post::Image;
use yew::prelude::*;

use super::calendar::use_planned_drafts;
use super::details::use_details;
use super::period::{day_of, schedule_request, use_period};
use super::tile::picture::images_of;
use crate::backend::{prefetch, use_query, use_query_for};
use crate::frame::context::use_clock;

#[derive(Properties, PartialEq)]
pub struct PlanAnswersProps {
    /// Everything has been asked for. The answers stay in the cache.
    pub ondone: Callback<()>,
}

/// Draws nothing.
#[component]
pub fn PlanAnswers(props: &PlanAnswersProps) -> Html {
    let planned = use_planned_drafts().data.unwrap_or_default();
    let Some(persona) = planned.drafts.first().map(|draft| draft.persona) else { return Html::default() };
    html! { <><Answers {persona} /><Tiles {persona} ondone={props.ondone.clone()} /></> }
}

#[derive(Properties, PartialEq)]
struct Props {
    persona: PersonaId,
}

#[component]
fn Answers(&Props { persona }: &Props) -> Html {
    use_query(GetAssistant {});
    use_query(GetHeadlineFont { persona });
    use_query(GetLook { persona });
    use_query(GetReplacedName { persona });
    use_query(GetSuggestedName { persona });
    let persona = Some(persona);
    use_query(GetPhotoFolder { persona });
    use_query(GetPlanSettings { persona });
    use_query(GetWeekReels { persona });
    use_query(ListNotes { persona });
    use_query(ListPhotoGroups { persona, described: false });
    use_query(ListPlanWarnings { persona });
    use_query(ListPostChanges { persona });
    use_query(ListUnplannedAccounts { persona });
    use_query_for(persona, GetAutomaticPublishing {});
    use_query_for(persona, ListAccounts {});
    use_query_for(None, ListReelRenders {});
    Html::default()
}

#[derive(Properties, PartialEq)]
struct TilesProps {
    persona: PersonaId,
    ondone: Callback<()>,
}

#[component]
fn Tiles(props: &TilesProps) -> Html {
    let persona = props.persona;
    let clock = use_clock();
    let planned = use_planned_drafts().data.unwrap_or_default();
    let (period, _) = use_period(persona);
    let schedule = use_query(schedule_request(persona, period)).data;
    let all = schedule.iter().flat_map(|schedule| planned.drafts.iter().chain(&schedule.scheduled));
    let tiles = all.filter(|post| post.persona == persona && !period.is_grid() && period.has(day_of(post, &clock)));
    let details = use_details(tiles.clone().map(|tile| tile.post).collect());
    let images: Option<Vec<_>> =
        tiles.map(|tile| Some(images_of(tile, Some(&details.get(&tile.post)?.view)))).collect();
    let ondone = props.ondone.clone();
    use_effect_with(images.filter(|_| schedule.is_some()), move |images| {
        let Some(images) = images else { return };
        images.iter().for_each(|images| prefetch_images(images));
        ondone.emit(());
    });
    Html::default()
}

fn prefetch_images(images: &[Image]) {
    let shown = images.first().map(|image| (image.media, ImageSize::Preview));
    let thumbnails = images.iter().filter(|_| images.len() > 1).map(|image| (image.media, ImageSize::Thumb));
    for (media, size) in shown.into_iter().chain(thumbnails) {
        prefetch(&GetImage { media, size }, || ());
    }
}
