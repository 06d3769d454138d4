//! Gathers the two-page report: its results, the period's posts and the next ones, with their pictures.

use std::collections::BTreeMap;
use std::io::Cursor;

use contract::ApiError;
use contract::analytics::{Period, PostResult};
use contract::customers::{Customers, GetCustomers};
use contract::posts::ImageSize;
use domain::id::{MediaId, PostId};
use domain::post::{Post, PostStatus};
use domain::text::heading::without_links;
use engine_core::blocking::blocking;
use engine_core::errors::{internal, storage};
use engine_delivery::clearance::obstacles;
use engine_media::images;
use engine_media::thumbnails::first_media;
use jiff::civil::Date;
use jiff::{Timestamp, ToSpan as _};
use report::{Gallery, Overview, Photo, Report, Theme, Tile};
use store::PostFilter;

use super::Renderer;
use super::results::{BEST_POSTS, Results, is_same};
use crate::reports::region::Region;

/// So many of the next posts show their pictures, and as many again are listed.
const NEXT_SHOWN: usize = 4;
/// Up to so many pictures, the grid's are too large for thumbnails.
const LARGE_GRID_MAX: usize = 12;
/// What comes after a period that ends within a month.
const COMING_DAYS: i32 = 30;

/// A tile whose picture hasn't been loaded yet.
struct Planned {
    tile: Tile,
    picture: Option<MediaId>,
}

/// The period's posts, each once, and what Sendoff has stored of them.
struct Published<'a> {
    /// Oldest first.
    posts: Vec<&'a PostResult>,
    stored: BTreeMap<PostId, Post>,
}

impl Published<'_> {
    fn stored(&self, post: &PostResult) -> Option<&Post> {
        self.stored.get(&post.measured.post?)
    }

    fn is_story(&self, post: &PostResult) -> bool {
        self.stored(post).is_some_and(|stored| stored.draft.is_story())
    }

    fn tile(&self, post: &PostResult, caption: String, detail: String) -> Planned {
        let picture = self.stored(post).and_then(|stored| first_media(&stored.draft));
        Planned { tile: Tile { photo: None, text: without_links(&post.measured.text), caption, detail }, picture }
    }
}

impl Renderer<'_> {
    #[boxed::boxed]
    pub(super) async fn two_pages(&mut self) -> Result<(Report, Theme, Overview), ApiError> {
        let (mut report, theme, author) = self.branded().await?;
        let region = Region::of(self.engine, self.persona, self.t).await?;
        let mut overview = self.overview(region).await?;
        let sample = self.is_sample().then(|| self.t.sample());
        let footer = sample.into_iter().chain([overview.client.as_str(), overview.period.as_str()]);
        report.footer = footer.collect::<Vec<_>>().join(" · ");
        let prepared_by = author.map(|name| format!("{} · ", self.t.root().client_review.prepared_by(&name)));
        overview.page_labels = [1, 2].map(|page| format!("{}{page} / 2", prepared_by.as_deref().unwrap_or_default()));
        Ok((report, theme, overview))
    }

    #[boxed::boxed]
    async fn overview(&self, region: Region) -> Result<Overview, ApiError> {
        let t = self.t;
        let period = self.insights.period;
        let request = GetCustomers {
            from: Some(period.from),
            to: Some(period.to),
            filter: self.filter.clone(),
            ..GetCustomers::default()
        };
        let counted = engine_metrics::customers::customers(self.engine, &request).await?;
        let words = analytics::customers::texts(t.root().language).customers;
        let customers = Customers { summary: words.sentence(&counted), definitions: words.definitions(), ..counted };
        let results = Results { renderer: self, customers: &customers, region };
        let published = self.published().await?;
        let count = self.insights.totals.summary.posts.max(published.posts.len() as u64);
        let (sentence, stress) = results.sentence(count);
        let (next, agenda) = self.next(region).await?;
        let note = &self.settings.note;
        let mut figures = results.figures();
        let mut best = self.best(&results, &published).await?;
        match results.posts_figure(count, &figures) {
            Some(figure) => figures.push(figure),
            None if count > 0 => best.detail = t.went_out(count),
            None => {}
        }
        Ok(Overview {
            client: self.subject(),
            period: region.period(period),
            sentence,
            stress,
            figures,
            best,
            rating: results.rating(),
            small_print: results.small_print(),
            published: self.grid(&published, count, region).await?,
            next,
            agenda,
            note: (!note.is_empty()).then(|| (t.note_title().to_owned(), note.clone())),
            page_labels: Default::default(),
            heading_fonts: Some(engine_cards::sentence_fonts(self.engine, self.persona).await?),
        })
    }

    fn day_of(&self, at: Timestamp) -> Date {
        self.zone.to_datetime(at).date()
    }

    async fn published(&self) -> Result<Published<'_>, ApiError> {
        // the ranking lists a copy on YouTube apart
        let mut posts: Vec<&PostResult> = Vec::new();
        for post in &self.insights.posts {
            if !posts.iter().any(|other| is_same(other, post)) {
                posts.push(post);
            }
        }
        posts.sort_by_key(|post| post.measured.published_at);
        let ids = Vec::from_iter(posts.iter().filter_map(|post| post.measured.post));
        let stored = self.engine.store.posts(&ids).await.map_err(storage)?;
        Ok(Published { posts, stored })
    }

    /// The latest posts fill the row if too few have results.
    async fn best(&self, results: &Results<'_>, published: &Published<'_>) -> Result<Gallery, ApiError> {
        let day = |post: &PostResult| results.region.dates.with_weekday(self.day_of(post.measured.published_at));
        let mut tiles = Vec::new();
        let mut others = published.posts.clone();
        for best in results.best() {
            others.retain(|other| !is_same(other, best.post));
            let detail = std::iter::once(day(best.post)).chain(best.views).collect::<Vec<_>>().join(" · ");
            tiles.push(published.tile(best.post, best.result, detail));
        }
        let latest = others.iter().rev().take(BEST_POSTS - tiles.len());
        let title = match (tiles.len(), latest.len()) {
            (0, 0) => "",
            (0, 1) => self.t.latest_post(),
            (0, _) => self.t.latest_posts(),
            (1, 0) => self.t.your_best_post(),
            (_, 0) => self.t.your_best_posts(),
            _ => self.t.best_and_latest_posts(),
        };
        tiles.extend(latest.map(|post| published.tile(post, day(post), String::new())));
        Ok(Gallery {
            title: title.to_owned(),
            detail: String::new(),
            tiles: self.loaded(tiles, ImageSize::Preview).await?,
        })
    }

    /// `count` includes the posts that weren't loaded.
    async fn grid(&self, published: &Published<'_>, count: u64, region: Region) -> Result<Gallery, ApiError> {
        let t = self.t;
        let period = self.insights.period;
        let is_one_month = period.from.first_of_month() == period.to.first_of_month();
        let shown = published.posts.iter().skip(published.posts.len().saturating_sub(Overview::PUBLISHED_MAX));
        let tiles = Vec::from_iter(shown.map(|post| {
            let day = self.day_of(post.measured.published_at);
            let day = if is_one_month { region.day_of_month(day) } else { region.dates.day(day) };
            let caption = if published.is_story(post) { format!("{day} · {}", t.story()) } else { day };
            published.tile(post, caption, String::new())
        }));
        let stories = published.posts.iter().filter(|post| published.is_story(post)).count() as u64;
        let counted = match stories {
            0 => t.post_count(count),
            _ => t.with_stories(&t.post_count(count - stories), stories),
        };
        let networks = self.insights.posts.iter().flat_map(|post| std::iter::once(&post.network).chain(&post.also_on));
        let mut networks = Vec::from_iter(networks.map(|network| network.name()));
        networks.sort_unstable();
        networks.dedup();
        let detail = match tiles.len() {
            // figures by day don't say how many posts went out
            0 if !self.activity.is_empty() => t.posts_unknown().to_owned(),
            0 => t.none_went_out().to_owned(),
            shown if (shown as u64) < count => t.some_shown(&counted, shown),
            _ => t.on_networks(&counted, &networks.join(", ")),
        };
        let size = if tiles.len() <= LARGE_GRID_MAX { ImageSize::Preview } else { ImageSize::Thumb };
        Ok(Gallery { title: t.what_went_out().to_owned(), detail, tiles: self.loaded(tiles, size).await? })
    }

    /// The first posts after the period, and the list of those that follow.
    async fn next(&self, region: Region) -> Result<(Gallery, Vec<(String, String)>), ApiError> {
        let t = self.t;
        let from = self.insights.period.to.saturating_add(1.day());
        let to = if from.day() == 1 { from.last_of_month() } else { from.saturating_add((COMING_DAYS - 1).days()) };
        let posts = self.certain_posts(Period { from, to }).await?;
        let described = |(at, post): &(Timestamp, Post)| {
            (region.dates.with_weekday(self.day_of(*at)), without_links(&post.draft.base.words()))
        };
        let tiles = Vec::from_iter(posts.iter().take(NEXT_SHOWN).map(|timed| {
            let (caption, text) = described(timed);
            Planned { tile: Tile { text, caption, ..Tile::default() }, picture: first_media(&timed.1.draft) }
        }));
        let agenda = Vec::from_iter(posts.iter().skip(NEXT_SHOWN).take(NEXT_SHOWN).map(described));
        let title =
            region.month(Period { from, to }).map_or_else(|| t.coming_up().to_owned(), |month| t.next_month(&month));
        let detail = match tiles.len() + agenda.len() {
            0 => t.none_ready().to_owned(),
            shown if shown < posts.len() => t.some_shown(&t.ready_count(posts.len()), shown),
            shown => t.ready_count(shown),
        };
        Ok((Gallery { title, detail, tiles: self.loaded(tiles, ImageSize::Preview).await? }, agenda))
    }

    /// Those that went out or will, earliest first. A client sees no draft here, and nothing that is stopped.
    #[boxed::boxed]
    async fn certain_posts(&self, period: Period) -> Result<Vec<(Timestamp, Post)>, ApiError> {
        let start = |day: Date| day.to_zoned_datetime(self.zone.clone()).map_err(|error| internal(&error));
        let from = start(period.from)?.timestamp();
        let until = start(period.to.saturating_add(1.day()))?.timestamp();
        let filter = PostFilter {
            owner: self.filter.persona,
            accounts: self.filter.accounts.clone(),
            statuses: vec![PostStatus::Scheduled, PostStatus::Published],
            ..PostFilter::default()
        };
        let rows = self.engine.store.posts_between(from, until, &filter).await.map_err(storage)?;
        let ids = Vec::from_iter(rows.iter().map(|row| row.id).filter(|id| id.is_original()));
        let posts = self.engine.store.posts(&ids).await.map_err(storage)?;
        let scheduled = Vec::from_iter(posts.values().filter(|post| post.status == PostStatus::Scheduled));
        let stopped = obstacles(self.engine, &scheduled).await?;
        let certain = posts.into_values().filter(|post| stopped.of_post(post.id).is_none() && !post.draft.is_story());
        let mut certain = Vec::from_iter(certain.filter_map(|post| Some((post.schedule.as_ref()?.at, post))));
        certain.sort_by_key(|(at, post)| (*at, post.id));
        Ok(certain)
    }

    /// A picture that is missing or damaged leaves its post's words in its place.
    async fn loaded(&self, tiles: Vec<Planned>, size: ImageSize) -> Result<Vec<Tile>, ApiError> {
        let folder = self.engine.content_folder();
        let no_text = self.t.no_text();
        let loading = blocking(move || {
            let load = |Planned { tile, picture }| {
                let photo = picture.and_then(|id| photo(images::load(&folder, id, size).ok()??));
                let text = if tile.text.trim().is_empty() { no_text.to_owned() } else { tile.text };
                Tile { photo, text, ..tile }
            };
            tiles.into_iter().map(load).collect()
        });
        loading.await
    }
}

fn photo(bytes: Vec<u8>) -> Option<Photo> {
    let reader = image::ImageReader::new(Cursor::new(&bytes)).with_guessed_format().ok()?;
    let is_embeddable = matches!(reader.format()?, image::ImageFormat::Jpeg | image::ImageFormat::Png);
    let (width, height) = reader.into_dimensions().ok().filter(|_| is_embeddable)?;
    Some(Photo { bytes, width, height })
}
