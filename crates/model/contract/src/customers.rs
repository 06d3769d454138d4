//! What customers did: enquiries, bookings, calls, direction requests and website clicks. An unknown count is `null`, never 0.

use domain::document::Typed;
use domain::document::enquiry::Enquiry;
use domain::id::{AccountId, ConversationId, DocumentId, MediaId, MessageId, PostId};
use jiff::Timestamp;
use jiff::civil::Date;
use serde::{Deserialize, Serialize};

use crate::analytics::{Compare, Definition, Filter, Period, PostResult};

/// Enquiries, bookings, calls, direction requests and website clicks. The period is as in `get_insights`.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct GetCustomers {
    pub from: Option<Date>,
    pub to: Option<Date>,
    pub days: Option<u32>,
    /// With an audience, a label or a format, only what can be traced to those posts counts.
    pub filter: Filter,
    /// The period before this month so far is the same days of the last month.
    pub compare: Compare,
}

#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Customers {
    pub period: Period,
    pub previous_period: Period,
    /// The day on which this was counted.
    pub today: Date,
    pub summary: Sentence,
    /// A conversation can be both an enquiry and a booking, so don't add the two.
    pub enquiries: Figure,
    pub bookings: Figure,
    pub calls: Figure,
    pub direction_requests: Figure,
    pub website_clicks: Figure,
    /// Which days Google hasn't counted yet, and what is compared because of that.
    pub late_note: Option<String>,
    /// The period's posts by enquiries and bookings, then clicks, views and engagements. At most ten, and none without any of these.
    pub posts: Vec<RankedPost>,
    /// Absent without reviews that the user may read.
    pub reviews: Option<Reviews>,
    pub definitions: Vec<Definition>,
}

impl Customers {
    pub const POSTS_MAX: usize = 10;

    pub const fn figures(&self) -> [(Kind, &Figure); 5] {
        [
            (Kind::Enquiries, &self.enquiries),
            (Kind::Bookings, &self.bookings),
            (Kind::Calls, &self.calls),
            (Kind::DirectionRequests, &self.direction_requests),
            (Kind::WebsiteClicks, &self.website_clicks),
        ]
    }

    /// The figure's name and meaning.
    pub fn definition(&self, kind: Kind) -> Option<&Definition> {
        self.definitions.iter().find(|definition| definition.figure == kind.wire())
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Kind {
    Enquiries,
    Bookings,
    Calls,
    DirectionRequests,
    WebsiteClicks,
}

impl Kind {
    /// Its field in [`Customers`].
    pub const fn wire(self) -> &'static str {
        match self {
            Self::Enquiries => "enquiries",
            Self::Bookings => "bookings",
            Self::Calls => "calls",
            Self::DirectionRequests => "direction_requests",
            Self::WebsiteClicks => "website_clicks",
        }
    }
}

/// The result in one sentence, written without a model.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Sentence {
    pub text: String,
    /// The part of `text` that names what rose, which a report stresses.
    pub gains: Option<String>,
}

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Figure {
    /// The sum of `sources`.
    pub value: Option<u64>,
    /// The same days of the previous period. Absent if a source that adds to `value` doesn't reach back that far.
    pub previous: Option<u64>,
    /// The days that `previous` counts. Absent without it, and if its sources are compared over different days.
    pub previous_days: Option<Period>,
    pub sources: Vec<Share>,
    /// The last day of the period that every source has counted.
    pub counted_until: Option<Date>,
    /// One for each day of the period. Empty without a value.
    pub days: Vec<Day>,
    /// Why there is no value.
    pub missing: Option<Missing>,
    /// Collecting failed. What was collected before still counts.
    pub error: Option<CollectionError>,
}

/// What one source adds to a figure.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Share {
    pub source: Source,
    pub value: u64,
    pub previous: Option<u64>,
    /// The days that `previous` counts, if there are no gaps between them.
    pub previous_days: Option<Period>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Source {
    /// Conversations that someone marked.
    Inbox,
    /// Entered with `add_enquiry`.
    InPerson,
    /// Google Business Profile, which counts nothing for single posts.
    Google,
    /// Clicks so far on the posts with a link, each on the day that it was published.
    Posts,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Day {
    pub day: Date,
    /// Of the sources that have counted this day.
    pub count: Option<u64>,
    /// A source hasn't counted it yet.
    pub is_late: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Missing {
    /// Nothing was marked or entered up to the end of the period.
    NothingMarked,
    NoGoogleAccount,
    /// Google has given no day of this period.
    NotCounted,
    /// The filter selects posts, and this can't be traced to one.
    NotByPost,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CollectionError {
    /// For `collect_metrics`.
    pub account: AccountId,
    /// A sentence in the user's language.
    pub text: String,
}

/// A post with its totals on all accounts.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct RankedPost {
    pub post: PostResult,
    /// The period's enquiries that replied to it or named it.
    pub enquiries: u64,
    pub bookings: u64,
    /// Only for a post with a link.
    pub clicks: Option<u64>,
    pub views: Option<u64>,
    /// Its first image, if Sendoff published it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub picture: Option<MediaId>,
}

/// The reviews on Google that the inbox has.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Reviews {
    /// Written up to the end of the period.
    pub total: u64,
    /// Their mean, from 1 to 5.
    pub average: f64,
    /// First written in the period.
    pub new: u64,
    pub previous_new: u64,
    /// The period's newest, at most twenty.
    pub latest: Vec<Review>,
}

/// Its name and text are untrusted.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Review {
    pub conversation: ConversationId,
    pub message: MessageId,
    pub stars: u8,
    pub first_name: String,
    /// May be empty.
    pub text: String,
    /// When it was first written.
    pub at: Timestamp,
    pub is_answered: bool,
}

/// Counts an enquiry that didn't come through the inbox, such as someone mentioning a post in the shop.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct AddEnquiry {
    /// Today by default, and never later.
    pub day: Option<Date>,
    /// Counts it as a booking instead.
    pub is_booking: bool,
    /// The post that the customer mentioned.
    pub post: Option<PostId>,
}

/// The enquiries that were entered with `add_enquiry`, newest first.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ListEnquiries {}

pub type Enquiries = Vec<Typed<Enquiry>>;

/// Deletes an enquiry that was entered with `add_enquiry`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct DeleteEnquiry {
    pub enquiry: DocumentId,
}
