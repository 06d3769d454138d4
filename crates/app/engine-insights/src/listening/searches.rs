//! Saved searches. They run only on request, because Bluesky asks apps not to poll its search (bluesky-social/atproto#3423).

use std::cmp::Reverse;
use std::collections::BTreeSet;

use contract::ApiError;
use contract::listening::{DeleteSearch, ListSearches, RunSearches, SaveSearch, SearchResult, SearchSaved, SearchView};
use contract::program::Saved;
use domain::Reject;
use domain::account::Account;
use domain::document::saved_search::{NETWORKS, SavedSearch};
use domain::document::{Body as _, Typed};
use domain::network::Network;
use engine_core::dispatch::{Call, handler};
use engine_core::engine::{Engine, Shared};
use networks::listener::{Found, FoundPost};

use super::access::{self, Problem};
use super::stored::{self, NAME_MAX, State, cut, public_post};

const RESULTS_MAX: usize = 100;
const TEXT_MAX: usize = 1_000;

type Results = State<Vec<SearchResult>>;

#[handler]
async fn save_search(call: &Call, command: SaveSearch) -> Result<SearchSaved, ApiError> {
    let SaveSearch { query, networks } = command;
    let text = SavedSearch { query, networks }.checked().map_err(|error| Reject::Field { error })?;
    let same = call.documents::<SavedSearch>().await?.into_iter().find(|saved| saved.text == text);
    let (saved, undo) = match same {
        Some(same) => (same, None),
        None => call.engine.save_document_for(call.persona(), None, &text, None).await?,
    };
    Ok(SearchSaved { search: saved.id, undo })
}

#[handler]
async fn delete_search(call: &Call, command: DeleteSearch) -> Result<Saved, ApiError> {
    call.engine.delete_document::<SavedSearch>(command.search).await
}

#[handler]
async fn list_searches(call: &Call, _: ListSearches) -> Result<Vec<SearchView>, ApiError> {
    let mut views = Vec::new();
    for search in call.documents::<SavedSearch>().await? {
        views.push(view(&call.engine, search).await?);
    }
    Ok(views)
}

#[handler]
async fn run_searches(call: &Call, command: RunSearches) -> Result<Vec<SearchView>, ApiError> {
    let engine = &call.engine;
    let searches = match command.search {
        Some(id) => vec![engine.document::<SavedSearch>(id).await?.ok_or(Reject::NotFound)?],
        None => call.documents().await?,
    };
    let mut views = Vec::new();
    for search in searches {
        if !engine.sample {
            for network in networks_of(engine, &search.text).await? {
                Box::pin(run(engine, &search, network)).await?;
            }
        }
        views.push(view(engine, search).await?);
    }
    Ok(views)
}

/// Without any account it is all of them, so that each says what it needs.
async fn networks_of(engine: &Engine, search: &SavedSearch) -> Result<Vec<Network>, ApiError> {
    if !search.networks.is_empty() {
        return Ok(search.networks.clone());
    }
    let accounts = engine.accounts().await?;
    let has_account =
        |network: &Network| accounts.values().any(|account| account.network == *network && !account.removed);
    let used: Vec<Network> = NETWORKS.into_iter().filter(has_account).collect();
    Ok(if used.is_empty() { NETWORKS.to_vec() } else { used })
}

async fn view(engine: &Engine, search: Typed<SavedSearch>) -> Result<SearchView, ApiError> {
    let networks = networks_of(engine, &search.text).await?;
    let (mut checked_at, mut problems, mut results) = (None, Vec::new(), Vec::new());
    for network in &networks {
        let state: Results = stored::get(engine, search.id, *network).await?;
        checked_at = state.checked_at.max(checked_at);
        problems.extend(state.problem.map(|problem| problem.sentence(engine, *network)));
        results.extend(state.value);
    }
    results.sort_by_key(|result| Reverse(result.post.published_at));
    Ok(SearchView {
        id: search.id,
        owners: search.owners,
        query: search.text.query,
        networks,
        checked_at,
        problems,
        results,
    })
}

/// The new results replace the old ones, so edits and deletions are followed.
async fn run(engine: &Shared, search: &Typed<SavedSearch>, network: Network) -> Result<(), ApiError> {
    let accounts = access::accounts(engine, network).await?;
    let mut outcome = Err(Problem::NoLogin);
    for account in &accounts {
        match search_as(engine, account, &search.text.query).await {
            Err(Problem::NoLogin) => {}
            Err(Problem::LoginRefused) => outcome = Err(Problem::LoginRefused),
            answered => {
                outcome = answered;
                break;
            }
        }
    }
    let before: Results = stored::get(engine, search.id, network).await?;
    let state = match outcome {
        Ok(Found { posts, hashtag_only }) => State {
            problem: hashtag_only.then_some(Problem::HashtagOnly),
            ..State::read_at(engine.now(), results(posts, network, &accounts, &before))
        },
        Err(problem) => before.failed_at(engine.now(), problem),
    };
    stored::put(engine, search.id, network, &state).await
}

async fn search_as(engine: &Shared, account: &Account, query: &str) -> Result<Found, Problem> {
    let credential = access::login(engine, account).await?;
    let adapter = engine.adapter_of(account).await.map_err(|_| Problem::Failed)?;
    let search = adapter.listener().ok_or(Problem::Failed)?.search(&credential, query, engine.now());
    match access::request(engine, account.host(), search).await {
        Err(Problem::NotFound) => Err(Problem::Failed),
        outcome => outcome,
    }
}

fn results(mut posts: Vec<FoundPost>, network: Network, own: &[Account], before: &Results) -> Vec<SearchResult> {
    let is_own = |handle: &str| own.iter().any(|account| account.full_handle().strip_prefix('@') == Some(handle));
    let mut seen = BTreeSet::new();
    posts.retain(|found| !is_own(&found.handle) && seen.insert(found.post.remote_id.clone()));
    posts.sort_by_key(|found| Reverse(found.post.published_at));
    let result = |found: &FoundPost| {
        let post = public_post(&found.post, TEXT_MAX);
        let new = before.checked_at.is_some() && before.value.iter().all(|old| old.post.url != post.url);
        SearchResult { network, handle: cut(&found.handle, NAME_MAX), name: cut(&found.name, NAME_MAX), post, new }
    };
    posts.iter().take(RESULTS_MAX).map(result).collect()
}
