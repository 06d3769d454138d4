//! The words and figures of a two-page report's first page. A figure that nobody counted is left out.

use analytics::customers::CustomersTexts;
use contract::analytics::{Period, PostResult, Totals};
use contract::customers::{Customers, Kind, RankedPost, Source};
use engine_core::texts::ReportsTexts;
use report::{KeyFigure, Rating};

use super::Renderer;
use crate::reports::figures::name;
use crate::reports::region::Region;

pub(super) const BEST_POSTS: usize = 3;
/// With fewer of the customers' figures, the posts' own fill the row.
const FIGURES_MIN: usize = 3;
const FIGURES_FILLED: usize = 4;
const QUOTED_STARS_MIN: u8 = 4;
/// A longer review would be cut, which could change what it says.
const QUOTE_CHARACTERS_MAX: usize = 90;

pub(super) struct Results<'a> {
    pub renderer: &'a Renderer<'a>,
    pub customers: &'a Customers,
    pub region: Region,
}

/// One of the best posts, and what it brought.
pub(super) struct Best<'a> {
    pub post: &'a PostResult,
    pub result: String,
    pub views: Option<String>,
}

impl<'a> Results<'a> {
    fn t(&self) -> &'static ReportsTexts {
        self.renderer.t
    }

    fn words(&self) -> CustomersTexts {
        analytics::customers::texts(self.t().root().language).customers
    }

    fn has_customers(&self) -> bool {
        self.customers.figures().iter().any(|(_, figure)| figure.value.is_some())
    }

    /// The posts' views and engagements, or else those by day. YouTube's can't be added to others, so they count only alone.
    fn reach(&self) -> [(Option<u64>, Option<u64>); 2] {
        let insights = &self.renderer.insights;
        let of_posts = |totals: &Totals| [totals.summary.figures.views, totals.summary.engagements];
        let of_days = |totals: &Totals| [totals.activity.views, totals.activity.engagements];
        let is_known = |pair: [Option<u64>; 2]| pair.iter().any(Option::is_some);
        let ([views, engagements], [earlier_views, earlier_engagements]) = match self.renderer.activity.as_slice() {
            _ if is_known(of_posts(&insights.totals)) => {
                (of_posts(&insights.totals), of_posts(&insights.previous_totals))
            }
            [only] if !is_known(of_days(&insights.totals)) => {
                ([only.summary.figures.views, only.summary.engagements], [None; 2])
            }
            _ => (of_days(&insights.totals), of_days(&insights.previous_totals)),
        };
        [(views, earlier_views), (engagements, earlier_engagements)]
    }

    /// The sentence and its stressed part. Without customers it is about the period's `posts`.
    pub fn sentence(&self, posts: u64) -> (String, String) {
        let t = self.t();
        if !self.renderer.settings.title.is_empty() {
            return (self.renderer.settings.title.clone(), String::new());
        }
        if self.has_customers() {
            let summary = &self.customers.summary;
            return (summary.text.clone(), summary.gains.clone().unwrap_or_default());
        }
        let [(views, _), (engagements, _)] = self.reach();
        let result =
            views.map(|count| t.view_count(count)).or_else(|| engagements.map(|count| t.engagement_count(count)));
        let summary = &self.renderer.insights.totals.summary;
        let is_of_posts = summary.figures.views.or(summary.engagements).is_some();
        match result {
            Some(result) if is_of_posts => (t.went_out_with(posts, &result), result),
            Some(result) => (self.words().period_brought(&result), result),
            None if posts > 0 => (t.went_out(posts), String::new()),
            None => (t.empty().to_owned(), String::new()),
        }
    }

    fn singular(&self, figure: &str) -> Option<&'static str> {
        let t = self.t();
        Some(match figure {
            "enquiries" => t.one_enquiry(),
            "bookings" => t.one_booking(),
            "calls" => t.one_call(),
            "direction_requests" => t.one_direction_request(),
            "website_clicks" => t.one_website_click(),
            "posts" => t.one_post(),
            "views" => t.one_view(),
            "engagements" => t.one_engagement(),
            "followers" => t.one_follower(),
            _ => return None,
        })
    }

    /// `days` are those that `previous` counts.
    fn figure(
        &self,
        key: &str,
        name: String,
        value: Option<u64>,
        previous: Option<u64>,
        days: Option<Period>,
    ) -> Option<KeyFigure> {
        let t = self.t();
        let change = previous.map(|count| match days {
            Some(days) if let Some(month) = self.region.month(days) => t.in_month(&t.count(count), &month),
            Some(days) => t.on_days(&t.count(count), &self.region.days(days)),
            None => t.same_days_before(&t.count(count)),
        });
        let label = self.singular(key).filter(|_| value == Some(1)).map_or(name, str::to_owned);
        Some(KeyFigure { label, value: t.count(value?), change: change.unwrap_or_default(), rose: None })
    }

    pub fn figures(&self) -> Vec<KeyFigure> {
        let insights = &self.renderer.insights;
        let counted = self.customers.figures().into_iter().filter_map(|(kind, figure)| {
            self.figure(
                kind.wire(),
                self.customers.definition(kind)?.name.clone(),
                figure.value,
                figure.previous,
                figure.previous_days,
            )
        });
        let mut figures = Vec::from_iter(counted);
        if figures.len() < FIGURES_MIN {
            let [views, engagements] = self.reach();
            let others =
                [("views", views), ("engagements", engagements), ("followers", (insights.totals.followers, None))];
            let days = Some(insights.previous_period);
            figures.extend(
                others
                    .into_iter()
                    .filter_map(|(key, (now, before))| self.figure(key, name(insights, key), now, before, days)),
            );
            figures.truncate(FIGURES_FILLED);
        }
        figures
    }

    /// The count of posts, if there are any and the row of `others` has room.
    pub fn posts_figure(&self, count: u64, others: &[KeyFigure]) -> Option<KeyFigure> {
        let shown = (count > 0 && others.len() < FIGURES_FILLED).then_some(count);
        self.figure("posts", name(&self.renderer.insights, "posts"), shown, None, None)
    }

    /// Those of Insights, with the same reasons.
    pub fn best(&self) -> Vec<Best<'a>> {
        self.customers.posts.iter().take(BEST_POSTS).map(|ranked| self.brought(ranked)).collect()
    }

    /// Customers and clicks lead. Without any, the views do, or else the engagements.
    fn brought(&self, ranked: &'a RankedPost) -> Best<'a> {
        let t = self.t();
        let post = &ranked.post;
        let leads = [(Kind::Enquiries, ranked.enquiries), (Kind::Bookings, ranked.bookings)];
        let leads = leads.into_iter().filter(|(_, count)| *count > 0);
        let clicks = ranked.clicks.filter(|count| *count > 0).map(|count| t.click_count(count));
        let results = Vec::from_iter(leads.map(|(kind, count)| self.words().counted(kind, count)).chain(clicks));
        let views = ranked.views.map(|count| t.view_count(count));
        if !results.is_empty() {
            return Best { post, result: results.join(", "), views };
        }
        let result = views.or_else(|| post.engagements.map(|count| t.engagement_count(count)));
        Best { post, result: result.unwrap_or_default(), views: None }
    }

    pub fn rating(&self) -> Option<Rating> {
        let t = self.t();
        let reviews = self.customers.reviews.as_ref().filter(|reviews| reviews.total > 0)?;
        let good = reviews.latest.iter().filter(|review| review.stars >= QUOTED_STARS_MIN);
        let short = good.filter(|review| (1..=QUOTE_CHARACTERS_MAX).contains(&review.text.trim().chars().count()));
        let quoted = short.max_by_key(|review| (review.stars, review.at));
        let author = quoted.map(|review| {
            let day = self.region.dates.day(self.renderer.zone.to_datetime(review.at).date());
            if review.first_name.is_empty() { day } else { format!("{}, {day}", review.first_name) }
        });
        Some(Rating {
            value: t.root().language.digits(format_args!("{:.1}", reviews.average)),
            detail: t.rating(reviews.new),
            quote: quoted.map(|review| t.quotation(review.text.trim())).unwrap_or_default(),
            author: author.unwrap_or_default(),
        })
    }

    /// Where the figures come from, and which are missing.
    pub fn small_print(&self) -> String {
        let t = self.t();
        let from = |sources: &[Source]| {
            let figures = self.customers.figures().into_iter();
            let counted = figures.filter(|(_, figure)| figure.sources.iter().any(|one| sources.contains(&one.source)));
            self.words().nouns(counted.map(|(kind, _)| kind))
        };
        let leads = match (from(&[Source::Inbox]), from(&[Source::InPerson])) {
            (Some(names), None) => Some(t.from_inbox(&names)),
            (None, Some(names)) => Some(t.from_person(&names)),
            _ => from(&[Source::Inbox, Source::InPerson]).map(|names| t.from_inbox_and_person(&names)),
        };
        let is_credited =
            self.customers.posts.iter().any(|post| post.enquiries + post.bookings > 0 || post.clicks > Some(0));
        let has_reach = self.reach().iter().any(|(now, _)| now.is_some());
        let sentences = [
            leads,
            from(&[Source::Google]).map(|names| t.from_google(&names)),
            from(&[Source::Posts]).map(|_| t.from_posts().to_owned()),
            self.words().late_note_with(self.customers, |day| self.region.dates.day(day)),
            is_credited.then(|| t.credited().to_owned()),
            (has_reach && self.renderer.insights.missing().is_some()).then(|| t.reach_incomplete().to_owned()),
        ];
        sentences.into_iter().flatten().collect::<Vec<_>>().join(" ")
    }
}

/// Two copies of one of Sendoff's posts, or the same post from elsewhere.
pub(super) fn is_same(one: &PostResult, other: &PostResult) -> bool {
    one.measured.id == other.measured.id || (one.measured.post.is_some() && one.measured.post == other.measured.post)
}
