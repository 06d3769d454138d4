//! An Instagram profile with its planned posts, which can be reordered. It opens from the calendar.

mod tile;

use std::rc::Rc;

use contract::instagram_grid::{GetInstagramGrid, InstagramGrid, Tile};
use domain::account::Account;
use domain::id::{AccountId, PostId};
use domain::network::Network;
use domain::team::Permission;
pub use ui_state::screens::instagram_grid::OPEN_GRID;
use yew::prelude::*;

use self::tile::{TileView, tile_id};
use crate::backend::use_query_if;
use crate::components::{Bar, Button, Empty, Icon, Look, MenuItem, Select, Skeleton, To, view};
use crate::frame::context::{Bound, use_commands, use_frame};
use crate::frame::persona::use_accounts;
use crate::frame::team::use_may;
use crate::i18n::use_texts;
use crate::platform;
use crate::route::{Route, use_go};
use crate::state::keys::Cmd;
const REMEMBERED: &str = "instagram-grid";

/// `None` while they are loading.
#[hook]
fn use_instagram_accounts() -> Option<Vec<Account>> {
    let all = use_accounts().data;
    all.map(|all| {
        all.iter().map(|view| &view.account).filter(|own| own.network == Network::Instagram).cloned().collect()
    })
}

/// Shown only if there is an Instagram account.
#[hook]
pub fn use_grid_item() -> Option<MenuItem> {
    let t = &use_texts().instagram_grid;
    let is_offered = use_instagram_accounts().is_some_and(|accounts| !accounts.is_empty());
    let open = use_go().reform(|()| Route::InstagramGrid);
    use_commands(Vec::from_iter(is_offered.then(|| Bound {
        cmd: Cmd::Own(&OPEN_GRID),
        run: open.clone(),
        title: None,
    })));
    is_offered.then(|| MenuItem::emitting(t.title(), open).icon(Icon::Grid))
}

#[component]
pub fn InstagramGridScreen() -> Html {
    let texts = use_texts();
    let t = &texts.instagram_grid;
    let accounts = use_instagram_accounts();
    let (is_loaded, accounts) = (accounts.is_some(), accounts.unwrap_or_default());
    let chosen = use_state_eq(|| platform::recall(REMEMBERED).and_then(|id| id.parse::<AccountId>().ok()));
    let limit = use_state_eq(|| GetInstagramGrid::PAGE);
    let account = accounts.iter().find(|own| Some(own.id) == *chosen).or(accounts.first()).map(|own| own.id);
    let query = use_query_if(account.map(|_| GetInstagramGrid { account, limit: Some(*limit) }));
    let options: Vec<(AttrValue, AttrValue)> =
        accounts.iter().map(|own| (own.id.to_string().into(), own.full_handle().into())).collect();
    let onchange = Callback::from(move |id: AttrValue| {
        platform::remember(REMEMBERED, &id);
        chosen.set(id.parse().ok());
    });
    let body = match query.data.clone() {
        _ if is_loaded && account.is_none() => html! {
            <Empty icon={Icon::Grid} title={t.no_account()} text={t.empty_text()}><To route={Route::Accounts} class="btn go">{ texts.insights.connect() }</To></Empty>
        },
        Some(grid) if grid.tiles.is_empty() => html! {
            <Empty icon={Icon::Grid} title={t.empty()} text={t.empty_text()}><To route={Route::Compose} class="btn go">{ t.write() }</To></Empty>
        },
        Some(grid) => {
            let has_more = grid.more && *limit < GetInstagramGrid::LIMIT_MAX;
            html! {
                <div class="ig-profile">
                    <Tiles {grid} />
                    if has_more { <Button look={Look::Quiet} onclick={move |_: MouseEvent| limit.set(*limit + GetInstagramGrid::PAGE)}>{ t.older() }</Button> }
                </div>
            }
        }
        None => view(&query, html! { <Skeleton rows=6 /> }, |_| Html::default()),
    };
    html! {
        <>
            <Bar title={t.title()}>
                if let Some(account) = account { <Select id="grid-account" label={t.account()} {options} value={account.to_string()} {onchange} /> }
                <To route={Route::Calendar} class="btn">{ t.back() }</To>
            </Bar>
            <div class="ig-screen">{ body }</div>
        </>
    }
}

/// The movable posts between two places, after the tile at `from` has moved to `to`. Other tiles keep their times.
fn reordered(tiles: &[Tile], from: usize, to: usize) -> Vec<PostId> {
    let between = tiles.get(from.min(to)..=from.max(to)).unwrap_or_default();
    let mut posts: Vec<PostId> = between.iter().filter(|tile| tile.movable).filter_map(|tile| tile.post).collect();
    let by = if from < to { 1 } else { posts.len().saturating_sub(1) }.min(posts.len());
    posts.rotate_left(by);
    posts
}

#[derive(Properties, PartialEq)]
struct TilesProps {
    grid: Rc<InstagramGrid>,
}

#[component]
fn Tiles(TilesProps { grid }: &TilesProps) -> Html {
    let (texts, clock, toaster) = use_frame();
    let t = &texts.instagram_grid;
    let may_move = use_may(Permission::Write);
    let current = use_state_eq(String::new);
    // an element that is moved in the page loses the focus
    let followed = (*current).clone();
    use_effect_with(grid.clone(), move |_| {
        if platform::nothing_has_the_focus() {
            platform::focus_id(&followed);
        }
    });
    let onmove = {
        let grid = grid.clone();
        Callback::from(move |(id, to): (String, usize)| {
            let tiles = &grid.tiles;
            let found = tiles.iter().enumerate().find(|(from, tile)| tile_id(tile) == id && *from != to);
            let Some((from, tile)) = found.filter(|_| may_move) else { return };
            // it passes over tiles that can't move
            let mut free = tiles.iter().enumerate().filter(|(_, tile)| tile.movable);
            let target = if from < to { free.find(|(at, _)| *at >= to) } else { free.rfind(|(at, _)| *at <= to) };
            match target.filter(|_| tile.movable) {
                Some((_, target)) if target.at == tile.at => toaster.point_out(t.same_time()),
                Some((to, target)) => {
                    let said = texts.calendar.moved(&tile.title, &clock.moment(target.at));
                    let posts = reordered(tiles, from, to);
                    let moving = tiles.iter().filter(|tile| tile.post.is_some_and(|post| posts.contains(&post)));
                    let times = moving.filter_map(|tile| crate::screens::calendar::when(tile.at, &clock.zone_name));
                    let times = posts.iter().copied().zip(times).collect();
                    toaster.reorder_posts(posts, times, said);
                }
                None => toaster.point_out(t.cannot_move()),
            }
        })
    };
    let onstep = {
        let grid = grid.clone();
        Callback::from(move |to: usize| platform::focus_id(&grid.tiles.get(to).map(tile_id).unwrap_or_default()))
    };
    let stop = grid.tiles.iter().position(|tile| tile_id(tile) == *current).unwrap_or(0);
    let onfocus = current.setter().to_callback();
    html! {
        <>
            if may_move && grid.tiles.iter().any(|tile| tile.movable) { <p class="sm muted">{ t.hint() }</p> }
            <ol class="ig-grid" aria-label={t.title()}>
                { for grid.tiles.iter().enumerate().map(|(place, tile)| html! {
                    <TileView key={tile_id(tile)} tile={Tile { movable: tile.movable && may_move, ..tile.clone() }} {place} is_stop={place == stop}
                        onmove={onmove.clone()} onstep={onstep.clone()} onfocus={onfocus.clone()} />
                }) }
            </ol>
        </>
    }
}
