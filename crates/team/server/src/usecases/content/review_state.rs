//! Posts with their deliveries and reviewers. Read-only. Whether they may go out is in [`super::clearance`].

use std::collections::{BTreeMap, BTreeSet};

use domain::account::Account;
use domain::approval::{Approval, Case, Chain, Reach};
use domain::id::{JobId, OrganisationId, PersonId, PostId};
use domain::job::Job;
use domain::post::Post;
use domain::shown::FileTexts;
use domain::team::{Member, Organisation, Right};
use domain::{Key, Record, Scope};
use jiff::Timestamp;
use uuid::Uuid;

use crate::base::ledgers::{of_kind, records};
use crate::base::{App, Result};

#[derive(Debug)]
pub(crate) struct ReviewState {
    pub organisation: Organisation,
    pub members: Vec<Member>,
    pub posts: Vec<Post>,
    jobs: BTreeMap<JobId, Job>,
    /// The posts' accounts and the chains' personas.
    covered: Vec<Record>,
    files: FileTexts,
    now: Timestamp,
}

impl ReviewState {
    pub(crate) async fn load(app: &App, org: OrganisationId, posts: Vec<Uuid>) -> Result<Self> {
        let organisation = app.ledger.organisation(org).await?;
        let keys: Vec<Key> = posts.into_iter().map(PostId::new).map(Key::Post).collect();
        let post = |record| match record {
            Record::Post(post) if !post.deleted => Some(post),
            _ => None,
        };
        let posts: Vec<Post> = records(app, org, &keys).await?.into_iter().filter_map(post).collect();
        let mut keys = BTreeSet::new();
        for post in &posts {
            for target in &post.draft.targets {
                keys.extend([Key::Account(target.account), Key::Job(JobId::of(post.id, target.account))]);
            }
        }
        keys.extend(
            organisation.chains.iter().flat_map(|chain| &chain.text.covers.personas).copied().map(Key::Persona),
        );
        if organisation.chains.iter().any(Chain::looks_for_words) {
            keys.extend(posts.iter().flat_map(|post| FileTexts::keys(&post.draft)));
        }
        let (mut jobs, mut covered, mut texts) = (BTreeMap::new(), Vec::new(), Vec::new());
        for record in records(app, org, &Vec::from_iter(keys)).await? {
            match record {
                Record::Job(job) => drop(jobs.insert(job.id, job)),
                Record::Document(document) => texts.push(document),
                other => covered.push(other),
            }
        }
        let member = |record| if let Record::Member(member) = record { Some(member) } else { None };
        let members = of_kind(app, org, Key::Member(PersonId::new(Uuid::nil())), usize::MAX, member).await?;
        Ok(Self { organisation, members, posts, jobs, covered, files: FileTexts::read(&texts), now: app.clock.now() })
    }

    pub(crate) fn deliveries(&self, post: &Post) -> Vec<(&Account, &Job)> {
        let deliveries = self.covered.iter().filter_map(|record| match record {
            Record::Account(account) => Some((account, self.jobs.get(&JobId::of(post.id, account.id))?)),
            _ => None,
        });
        deliveries.collect()
    }

    /// Whether the member may hold it or mark it as posted. A post of several personas takes all its accounts.
    pub(crate) fn may_change(&self, member: &Member, post: &Post) -> bool {
        let writes = |scope: Scope| member.holds(scope) && !member.only_sees(scope);
        let has_accounts = || self.deliveries(post).iter().all(|(account, _)| writes(account.owners.scope_for(member)));
        member.may(Right::Content, &self.organisation.roles)
            && writes(post.scope())
            && (!matches!(post.scope(), Scope::Joint(_)) || has_accounts())
    }

    /// The members whose decision it waits for, each with the id of their step. Guests are left out.
    pub(crate) fn awaited(&self, post: &Post) -> Vec<(PersonId, String)> {
        self.judge(post, |case| {
            let standing = case.standing();
            let members = self.members.iter().filter(|member| member.is_active() && !member.role.is_outside());
            let members = members.filter(|member| member.holds_with(post.scope(), &self.organisation.roles));
            let awaited = members.filter(|_| standing.approval == Approval::Waiting).filter_map(|member| {
                let open = case.open_to(member.person);
                let step = open.last().filter(|_| standing.lacks(member.person, &open))?;
                Some((member.person, step.to_string()))
            });
            awaited.collect()
        })
    }

    pub(crate) fn judge<T>(&self, post: &Post, read: impl FnOnce(&Case<'_>) -> T) -> T {
        let mut reach = Reach::default();
        for record in &self.covered {
            match record {
                Record::Account(account) if post.draft.targets.iter().any(|target| target.account == account.id) => {
                    reach.networks.insert(account.network);
                }
                Record::Persona(persona) => reach.speaks(persona, &post.draft),
                _ => {}
            }
        }
        let members: BTreeMap<PersonId, &Member> = self.members.iter().map(|member| (member.person, member)).collect();
        read(&Case::of(&self.organisation.chains, post, &reach, &members, self.now).showing(&self.files))
    }
}
