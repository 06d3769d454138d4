//! Approval: chains, who has to agree to a post, and what they say. Of an organisation alone; decisions made offline go to the server
//! when they can, and count only if the post is still the same.

use std::collections::BTreeSet;
use std::sync::Arc;

use domain::approval::{Approval, Chain, ChainText, Read, StepState, Verdict};
use domain::id::{ChainId, PersonId, PostId, StepId};
use domain::team::Role;
use jiff::Timestamp;
use serde::{Deserialize, Deserializer, Serialize, Serializer};

use crate::many::Left;
use crate::posts::PostLine;
use crate::rows::{Gathered, Known, Row, Written, instant};

/// The organisation's approval chains.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ListChains {}

/// The chains of the open organisation, oldest first.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Chains {
    pub chains: Vec<Chain>,
    /// Who looks may make and change them.
    pub may_manage: bool,
}

/// Adds or replaces an approval chain. `read` is the version that the edit started from.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SaveChain {
    /// `None` makes one. Steps without an id yet have the nil one.
    pub chain: Option<ChainId>,
    pub read: u32,
    pub text: ChainText,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChainSaved {
    pub chain: Chain,
    pub undo: Option<u64>,
}

/// Deletes an approval chain.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct DeleteChain {
    pub chain: ChainId,
    pub read: u32,
}

/// A post's approval status. Before sign-off, who would be asked.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct GetApproval {
    pub post: PostId,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ApprovalView {
    pub approval: Approval,
    /// Those that this post needs, in their order.
    pub steps: Vec<StepView>,
    /// What was said, newest first.
    pub said: Vec<SaidView>,
    /// A step asks whoever looks, now, and does not count an approval of theirs.
    pub asked: bool,
    /// Whoever looks may say something: they are asked, or were.
    pub may_decide: bool,
    /// Whoever looks wrote some of it, or signed it off.
    pub own_work: bool,
    /// Whoever looks may let it go out whatever the chains say.
    pub may_override: bool,
    /// Whoever looks has said something about this text.
    pub decided: Option<Verdict>,
    /// What whoever looks decided about last, or else what anybody did: to be compared with.
    pub last_read: Option<Read>,
    /// The labels because of which somebody is asked, and which whoever looks cannot take away any more.
    #[serde(default)]
    pub kept_labels: BTreeSet<String>,
    /// Nothing is left to send, so no decision can be made or withdrawn.
    #[serde(default)]
    pub is_closed: bool,
}

/// One step that a post needs.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct StepView {
    pub chain: ChainId,
    /// The chain's name.
    pub of: String,
    pub step: StepId,
    pub name: String,
    pub state: StepState,
    pub needed: u32,
    /// The names of those who agreed.
    pub approved: Vec<String>,
    /// The names of those whom it asks by name and who have not agreed.
    pub waits_for: Vec<String>,
    pub roles: Vec<Role>,
    /// The names of those roles that the organisation made for itself.
    #[serde(default)]
    pub own_roles: Vec<String>,
    pub deadline: Option<Timestamp>,
    pub overdue: bool,
    /// It asks whoever looks, now.
    pub mine: bool,
}

/// What somebody said.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SaidView {
    pub person: PersonId,
    pub name: String,
    /// It was whoever looks.
    pub me: bool,
    pub verdict: Verdict,
    pub note: String,
    pub at: Timestamp,
    /// It is about the text that stands there now.
    pub current: bool,
}

/// What the Approvals screen lists.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ListApprovals {}

/// Posts that wait for somebody's word, those with the nearest deadline first. Travels as a table ([`crate::rows`]): thousands may wait, and the
/// window reads them all after each decision.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Approvals {
    /// For that of whoever looks.
    pub mine: Vec<Arc<Request>>,
    /// For that of others, and those that somebody is against.
    pub others: Vec<Arc<Request>>,
}

/// Approvals in JSON.
#[derive(Serialize)]
struct Table<'a> {
    shared: Written<'a>,
    /// Says what the values of a request are, for whoever reads this without the program.
    request: [&'static str; 8],
    mine: Vec<RequestRow<&'a str>>,
    others: Vec<RequestRow<&'a str>>,
}

/// The same, as it is read.
#[derive(Deserialize)]
struct ReadTable {
    shared: Known,
    mine: Vec<RequestRow<String>>,
    others: Vec<RequestRow<String>>,
}

/// In the order of [`REQUEST`]; instants in microseconds.
#[derive(Serialize, Deserialize)]
struct RequestRow<T>(Row<T>, Approval, Option<usize>, Option<i64>, bool, usize, i64, bool);

const REQUEST: [&str; 8] = ["line", "approval", "steps", "deadline_us", "overdue", "by", "at_us", "seen_before"];

impl<'a> RequestRow<&'a str> {
    fn all(requests: &'a [Arc<Request>], shared: &mut Gathered<'a>) -> Vec<Self> {
        requests.iter().map(|request| Self::of(request, shared)).collect()
    }

    fn of(request: &'a Request, shared: &mut Gathered<'a>) -> Self {
        let Request { line, approval, steps, deadline, overdue, by, at, seen_before } = request;
        Self(
            shared.row(line),
            *approval,
            shared.list(steps),
            deadline.map(Timestamp::as_microsecond),
            *overdue,
            shared.word(by),
            at.as_microsecond(),
            *seen_before,
        )
    }
}

impl RequestRow<String> {
    fn read<E: serde::de::Error>(self, shared: &Known) -> Result<Arc<Request>, E> {
        let Self(line, approval, steps, deadline, overdue, by, at, seen_before) = self;
        Ok(Arc::new(Request {
            line: shared.line(line)?,
            approval,
            steps: shared.list(steps)?,
            deadline: deadline.map(instant).transpose()?,
            overdue,
            by: shared.word(by)?,
            at: instant(at)?,
            seen_before,
        }))
    }
}

impl Serialize for Approvals {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut shared = Gathered::default();
        let (mine, others) = (RequestRow::all(&self.mine, &mut shared), RequestRow::all(&self.others, &mut shared));
        Table { shared: shared.written(), request: REQUEST, mine, others }.serialize(serializer)
    }
}

impl<'de> Deserialize<'de> for Approvals {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let ReadTable { shared, mine, others } = ReadTable::deserialize(deserializer)?;
        let read = |rows: Vec<RequestRow<String>>| {
            rows.into_iter().map(|row| row.read(&shared)).collect::<Result<_, D::Error>>()
        };
        Ok(Self { mine: read(mine)?, others: read(others)? })
    }
}

/// A summary of what waits for your approval.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct GetToApprove {}

/// What waits for the word of whoever looks, in short: it is shown beside every screen.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct ToApprove {
    pub count: u32,
    /// Those with the nearest deadline, at most [`ToApprove::FIRST`].
    pub first: Vec<PostLine>,
}

impl ToApprove {
    pub const FIRST: usize = 5;
}

/// A post that waits for somebody's word.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Request {
    pub line: PostLine,
    pub approval: Approval,
    /// The names of the steps that are open.
    pub steps: Vec<String>,
    /// The nearest deadline of an open step.
    pub deadline: Option<Timestamp>,
    pub overdue: bool,
    /// Who signed it off, and when.
    pub by: String,
    pub at: Timestamp,
    /// Whoever looks has decided about an earlier text of it, or about another time and is asked again.
    pub seen_before: bool,
}

/// A post, and the version of it that was looked at.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Looked {
    pub post: PostId,
    pub read: u32,
}

/// Gives the same review decision on each of these posts.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ReviewPosts {
    /// 1 to [`ReviewPosts::POSTS_MAX`].
    pub posts: Vec<Looked>,
    pub verdict: Verdict,
    /// Required where changes are requested and where chains are overridden.
    pub note: String,
}

impl ReviewPosts {
    pub const POSTS_MAX: usize = 100;
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Reviewed {
    pub decided: Vec<PostId>,
    /// Those about which nothing could be said, and why.
    pub left: Vec<Left>,
    /// Of one post alone.
    pub undo: Option<u64>,
}

/// Withdraws your decision on a post.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct WithdrawReview {
    pub post: PostId,
}

/// Names a deputy who decides for you until a given time, where a chain asks for you by name.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct GoAway {
    pub until: Timestamp,
    pub deputy: PersonId,
}

/// Ends your absence now.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ComeBack {}
